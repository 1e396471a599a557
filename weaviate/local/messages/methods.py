"""The methods of the message API: an encoded request in, an encoded reply out."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING

from weaviate.connect.protobuf import decode, encode
from weaviate.local.errors import Refusal
from weaviate.local.messages.aggregate_method import answer_aggregate
from weaviate.local.messages.batch_methods import answer_batch_delete, answer_batch_objects, answer_batch_references
from weaviate.local.messages.search_method import answer_search

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from weaviate.local.server import Server
    from weaviate.types import JsonObject


def answer_message(server: Server, method: str, content: bytes) -> bytes:
    """Answer a call of one of `METHODS`. The caller holds the lock of the store."""
    started = time.perf_counter()
    try:
        request = decode(f"{method}Request", content)
    except ValueError as error:
        raise Refusal(str(error)) from error
    reply = METHODS[method](server, request)
    return encode(f"{method}Reply", {"took": time.perf_counter() - started, **reply})


def _answer_tenants_get(server: Server, request: JsonObject) -> JsonObject:
    """List the tenants of a class: all, or those of the given names that exist."""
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


METHODS: Mapping[str, Callable[[Server, JsonObject], JsonObject]] = {
    "Aggregate": answer_aggregate,
    "BatchDelete": answer_batch_delete,
    "BatchObjects": answer_batch_objects,
    "BatchReferences": answer_batch_references,
    "Search": answer_search,
    "TenantsGet": _answer_tenants_get,
}
