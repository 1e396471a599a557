"""Rerank and generate by messages, for exactly the objects that a search has found.

In a search, servers run modules before they drop objects beyond a distance, and one text that fails takes all others of
its message with it. These messages name their objects by uuid, so the search text is not embedded again.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, TypeAlias

from weaviate._core.definitions import properties_by_name, reference_targets, section
from weaviate._server.catalog import read_class
from weaviate.connect.flow import concurrently
from weaviate.connect.message_api import RefusedCall
from weaviate.search.filters import uuid_filter
from weaviate.search.generative import add_generated, prompt_properties
from weaviate.search.replies import inner_list, search

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Sequence

    from weaviate.connect.flow import Flow
    from weaviate.connect.message_tables import MessageTables
    from weaviate.search.replies import FoundObject
    from weaviate.types import AnyDict, JsonObject


Hit: TypeAlias = "tuple[str, FoundObject]"
"""A result, and the uuid of the object that modules read for it. For a group, that is its first object."""

_AT_ONCE = 10
"""As many generations as a server runs at the same time for one query."""

_ALL = {"returnAllNonrefProperties": True}


class ModuleCalls:
    """Calls modules for objects of one class. `scope` has class and tenant, `selected` the properties of the query."""

    def __init__(self, scope: AnyDict, selected: AnyDict, tables: MessageTables) -> None:
        self._tables = tables
        self._scope = scope
        self._selected = selected

    def rerank(self, hits: list[Hit], rerank: AnyDict) -> Flow[list[Hit]]:
        """Add the scores of the reranker, and return the hits by score. Objects that were deleted since are missing."""
        reply = yield from self._search(dict(hits), rerank=rerank, properties=with_properties({}, [rerank["property"]]))
        scores = {result.uuid: result.metadata.get("rerankScore", 0) for result in reply["results"]}
        kept = [hit for hit in hits if hit[0] in scores]
        for uuid, result in kept:
            result.add_metadata(rerankScore=scores[uuid], rerankScorePresent=True)
        return sorted(kept, key=lambda hit: -scores[hit[0]])

    def generate_for_each(self, hits: list[Hit], single: AnyDict) -> Flow[None]:
        """Add a text or an error to each hit."""
        names = prompt_properties(single["prompt"])
        plain: Collection[str] = self._selected.get("nonRefProperties", ())
        if not all(name in plain for name in names):
            plain = yield from self._plain_names([hits[0][0]])
        properties, unknown = yield from self._inputs(names, plain)
        # Servers refuse unknown properties before they call the model only if these are requested.
        message = {"generative": {"single": single}, "properties": with_properties(properties, unknown)}
        yield from concurrently([self._generate(hit, message) for hit in hits], _AT_ONCE)

    def _generate(self, hit: Hit, message: JsonObject) -> Flow[None]:
        uuid, result = hit
        try:
            found = (yield from self._search([uuid], **message))["results"]
        except RefusedCall as refused:
            add_generated(result, single={}, error=generation_error(refused))
        else:
            error = None if found else f"the object {uuid} was deleted before its text was generated"
            add_generated(result, single=found[0].generated if found else {}, error=error)

    def generate_for_all(self, hits: list[Hit], grouped: AnyDict) -> Flow[None]:
        """Add the text about all hits, or an error, to the first one."""
        stored = yield from self._search(dict(hits), properties=_ALL)
        values = {result.uuid: result.values for result in stored["results"]}
        objects = [values[uuid] for uuid in dict(hits) if uuid in values]
        if not objects:
            add_generated(hits[0][1], error="the objects were deleted before their text was generated")
            return
        message = yield from self.grouped_task(grouped, objects[0])
        if examples := distinguishing(objects):
            message["boost"] = ordering_boost(objects, examples)
            message["properties"] = with_properties(message["properties"], examples)
        try:
            reply = yield from self._search(values, **message)
        except RefusedCall as refused:
            reply = {"generativeError": generation_error(refused)}
        add_grouped(hits[0][1], reply)

    def grouped_task(self, grouped: AnyDict, plain: Collection[str] | None = None) -> Flow[JsonObject]:
        """Return the fields of a message for a grouped task: `generative`, and the `properties` that it reads."""
        if plain is None:
            plain = yield from self._plain_names()
        given = inner_list(section(grouped, "properties"), "values")
        properties, unknown = yield from self._inputs(given or sorted(plain), plain)
        if known := [name for name in given if name not in unknown]:  # GraphQL ignores the others
            grouped, unknown = {**grouped, "properties": {"values": known}}, []
        return {"generative": {"grouped": grouped}, "properties": with_properties(properties, unknown)}

    def _plain_names(self, uuids: Collection[str] = ()) -> Flow[Collection[str]]:
        """Return the properties that are neither references nor blobs. It needs no permission to read the schema."""
        reply = yield from self._search(uuids, properties=_ALL)
        return [name for result in reply["results"] for name in result.values]

    def _inputs(self, names: list[str], plain: Collection[str]) -> Flow[tuple[JsonObject, list[str]]]:
        """Return the request for the properties that a module reads, and the names that the class does not have.

        Servers add them to the reply as plain values otherwise. For nested objects and references that fails, after the
        model was called. See `extractPropertiesForModules` in
        https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/grpc/v1/parse_search_request.go
        """
        references = {item["referenceProperty"]: item for item in self._selected.get("refProperties", ())}
        others = [name for name in names if name not in plain and name not in references]
        if others:
            definition = yield from read_class(self._scope["collection"], suggest=False)
            for name, targets in reference_targets(definition).items():
                only_uuids = {"targetCollection": targets[0], "properties": {}, "metadata": {"uuid": True}}
                references.setdefault(name, {"referenceProperty": name, **only_uuids})
            others = [name for name in others if name not in properties_by_name(definition)]
        request = {"refProperties": [references[name] for name in names if name in references]}
        return with_properties(request, [name for name in names if name in plain]), others

    def _search(self, uuids: Collection[str], **more: AnyDict) -> Flow[JsonObject]:
        """Send a message for these objects, or for any one object."""
        which = {"limit": len(uuids), "filters": uuid_filter(list(uuids))} if uuids else {"limit": 1}
        return search({**self._scope, **which, "metadata": {"uuid": True}, **more}, self._tables)


def with_properties(request: AnyDict, names: Iterable[str], references: Iterable[AnyDict] = ()) -> JsonObject:
    """Return a request for properties that has these too."""
    objects = {item["propName"] for item in request.get("objectProperties", ())}
    plain = dict.fromkeys([*request.get("nonRefProperties", ()), *(name for name in names if name not in objects)])
    present = request.get("refProperties", [])
    more = [item for item in references if item not in present]
    return {**request, "nonRefProperties": list(plain), "refProperties": [*present, *more]}


def generation_error(refused: RefusedCall) -> str:
    """Return the reason why a text failed. Raises the refusal if the search failed, or if the class has no module."""
    if str(refused).startswith("explorer: "):
        raise refused
    return str(refused)


def add_grouped(result: FoundObject, reply: JsonObject) -> None:
    """Add the text of a grouped task, or its error, to a result. Replies leave out an empty text."""
    if "generativeError" in reply:
        add_generated(result, error=reply["generativeError"])
    else:
        add_generated(result, grouped=reply["generativeGroupedResults"] or {"values": [{"result": ""}]})


# Hand objects to a generative module in a given order.
#
# A message can't combine sorting and generation, and a filter for uuids has the order of insertion. But servers apply a
# boost before they call modules, so a boost that scores each object by its place restores any order. Its filters see
# only strings, numbers and booleans among the properties, no uuid:
# https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/boost_scorer.go


_VALUE_FIELDS: dict[type[Any], str] = {str: "valueText", bool: "valueBoolean", int: "valueNumber", float: "valueNumber"}


def distinguishing(objects: Sequence[JsonObject]) -> JsonObject:
    """Return few and short properties that tell objects apart, each with one of its values."""
    examples = {name: value for item in objects for name, value in item.items() if type(value) in _VALUE_FIELDS}
    chosen: JsonObject = {}
    distinct = 1
    for name in sorted(examples, key=lambda name: (sum(len(str(item.get(name))) for item in objects), name)):
        count = len({tuple(map(item.get, (*chosen, name))) for item in objects})
        if count > distinct:
            chosen[name], distinct = examples[name], count
    return chosen


def ordering_boost(objects: Sequence[JsonObject], examples: JsonObject) -> JsonObject:
    """Return a boost that puts objects into this order. `examples` is the result of `distinguishing`.

    A boost has 20 conditions at most, so there is one for each binary digit of the score.
    """
    kinds = dict.fromkeys(tuple(map(item.get, examples)) for item in objects)
    filters = [_joined("AND", list(map(_equals, examples, values, examples.values()))) for values in reversed(kinds)]
    weights = [2**digit for digit in range((len(filters) - 1).bit_length())]
    conditions = [
        {"weight": weight, "filter": _joined("OR", [item for score, item in enumerate(filters) if score & weight])}
        for weight in weights
    ]
    return {"weight": 1, "depth": len(objects), "conditions": conditions}


def _equals(name: str, value: Any, example: Any) -> JsonObject:
    if value is not None:
        return _compared(name, "EQUAL", value)
    # Boosts have no IsNull. A missing value is neither equal nor unequal to another.
    return _joined("NOT", [_joined("OR", [_compared(name, "EQUAL", example), _compared(name, "NOT_EQUAL", example)])])


def _compared(name: str, operator: str, value: object) -> JsonObject:
    return {"operator": f"OPERATOR_{operator}", "target": {"property": name}, _VALUE_FIELDS[type(value)]: value}


def _joined(operator: str, filters: list[JsonObject]) -> JsonObject:
    return {"operator": f"OPERATOR_{operator}", "filters": filters}
