"""Dispatch encoded requests of the message API, and implement the methods `Aggregate` and `TenantsGet`."""

import time
from collections.abc import Callable, Mapping
from math import nan

from weaviate._core.arguments import property_name_of
from weaviate._core.definitions import base_type_of, data_type_of, is_reference
from weaviate.connect.protobuf import decode, encode
from weaviate.local.exchange import Refusal
from weaviate.local.messages.batch_methods import answer_batch_delete, answer_batch_objects, answer_batch_references
from weaviate.local.messages.search_arguments import SEARCHES, int64, search_arguments
from weaviate.local.messages.search_method import answer_search
from weaviate.local.search.aggregation import NUMBERS, ObjectMetrics, Statistics, aggregate
from weaviate.local.search.near import Near
from weaviate.local.server_settings import ServerState
from weaviate.local.storage.collection import Collection
from weaviate.types import JsonObject

# The method `Aggregate`: counts and statistics.


FIGURES = {
    "int": ("count", *NUMBERS),
    "number": ("count", *NUMBERS),
    "date": ("count", "minimum", "maximum", "median", "mode"),
    "boolean": ("count", "totalTrue", "totalFalse", "percentageTrue", "percentageFalse"),
    "text": ("count",),
    "reference": ("pointingTo",),
}
"""The statistics for each kind of property. Servers return them on request for numbers and dates, otherwise always."""


def answer_aggregate(server: ServerState, request: JsonObject) -> JsonObject:
    """Answer an `AggregateRequest`."""
    collection = server.store.require(request["collection"])
    arguments = {**search_arguments(request, collection, server.store), "limit": request["limit"]}
    for name in arguments.keys() & SEARCHES:
        if len(Near(name, arguments[name]).targets) > 1:
            raise Refusal(f"aggregates with {name} search a single vector, several target vectors was given")
        # Without a search, the server ignores `objectLimit` in messages. GraphQL rejects it.
        arguments["objectLimit"] = request["objectLimit"]
    wanted: dict[str, JsonObject] = {
        property_name_of(each["property"]): each[kind]
        for each in request["aggregations"]
        for kind in each.keys() & FIGURES
    }
    if request["groupBy"] is None:
        (whole,) = aggregate(server, collection, arguments, wanted)
        return {"singleResult": _result_of(whole, wanted, counted=request["objectsCount"])}
    arguments["groupBy"] = [request["groupBy"]["property"]]
    groups = [
        {**_result_of(each, wanted, counted=True), "groupedBy": _grouped_by(collection, **each.grouped_by)}
        for each in aggregate(server, collection, arguments, wanted)
        if each.grouped_by is not None
    ]
    return {"groupedResults": {"groups": groups}} if groups else {}


def _result_of(aggregated: ObjectMetrics, wanted: Mapping[str, JsonObject], *, counted: bool) -> JsonObject:
    """Build an aggregate result with the object count (0 unless `counted`) and the `wanted` properties' statistics."""
    found = [{"property": name, **_figures_of(aggregated.statistics(name), asked)} for name, asked in wanted.items()]
    return {
        "objectsCount": len(aggregated.objects) if counted else 0,
        "aggregations": {"aggregations": found} if found else None,
    }


def _figures_of(statistics: Statistics, asked: JsonObject) -> JsonObject:
    """Return a property's statistics as `{kind: statistics}`, such as `{"int": {...}}`.

    The kind comes from the property's data type in the schema, not from the request `asked`.
    """
    definition = statistics.definition
    kind = "reference" if is_reference(definition) else base_type_of(definition)
    if kind not in FIGURES:
        raise Refusal(f"can't aggregate '{definition['name']}': its data type is {data_type_of(definition)}")
    names = [name for name in FIGURES[kind] if asked.get(name) or kind not in ("int", "number", "date")]
    figures = {name: statistics.figure(name) for name in names}
    figures["type"] = statistics.figure("type") if asked.get("type") else ""
    if kind == "int":
        whole = ("sum", "mode", "minimum", "maximum")
        figures |= {name: int64(figures[name]) for name in whole if figures.get(name) is not None}
    elif kind == "boolean":
        # Without objects, percentages are NaN in messages, and null in GraphQL.
        figures = {name: nan if value is None else value for name, value in figures.items()}
    elif kind == "text" and (items := statistics.figure("topOccurrences", asked.get("topOccurencesLimit"))):
        figures["topOccurences"] = {"items": items}  # the server's spelling
    return {kind: figures}


def _grouped_by(collection: Collection, path: list[str], value: str) -> JsonObject:
    """Build a group's `groupedBy` field, with `value` as a number, boolean or text.

    Integers become floats, as on servers.
    """
    match base_type_of(collection.properties[path[0]]):
        case "int" | "number":
            return {"path": path, "number": float(value)}
        case "boolean":
            return {"path": path, "boolean": value == "true"}
        case _:
            return {"path": path, "text": value}


# Dispatch by the name of the method, and the method `TenantsGet`.


def answer_message(server: ServerState, method: str, content: bytes) -> bytes:
    """Decode a request for one of `METHODS`, and return the encoded reply. The caller must hold the store's lock."""
    started = time.perf_counter()
    try:
        request = decode(f"{method}Request", content)
    except ValueError as error:
        raise Refusal(str(error)) from error
    reply = METHODS[method](server, request)
    return encode(f"{method}Reply", {"took": time.perf_counter() - started, **reply})


def _answer_tenants_get(server: ServerState, request: JsonObject) -> JsonObject:
    """List the tenants of a class with their statuses. If the request names tenants, list only those that exist."""
    collection = server.store.require(request["collection"])
    collection.check_multi_tenant()
    if "names" in request and not request["names"]["values"]:
        raise Refusal("the list of tenant names is empty: name at least one, or leave it out")
    names = request["names"]["values"] if "names" in request else collection.tenants
    return {
        "tenants": [
            {"name": name, "activityStatus": f"TENANT_ACTIVITY_STATUS_{collection.tenants[name]}"}
            for name in names
            if name in collection.tenants
        ]
    }


METHODS: Mapping[str, Callable[[ServerState, JsonObject], JsonObject]] = {
    "Aggregate": answer_aggregate,
    "BatchDelete": answer_batch_delete,
    "BatchObjects": answer_batch_objects,
    "BatchReferences": answer_batch_references,
    "Search": answer_search,
    "TenantsGet": _answer_tenants_get,
}
