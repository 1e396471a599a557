"""Decode the payload of a batch item, which is JSON for the REST API or protobuf for the message API.

`weaviate.exceptions` names the results of a batch in annotations, and the results decode payloads with this module.
So this module must not import anything that imports `weaviate.exceptions`, or the imports would form a cycle.
"""

from typing import Literal, TypeAlias

import orjson

from weaviate._core.arguments import beacon_of, reference_source
from weaviate.connect.floats import read_floats
from weaviate.connect.protobuf import decode
from weaviate.types import JsonObject

Kind: TypeAlias = Literal["object", "reference"]


def item_of(payload: bytes, kind: Kind) -> JsonObject:
    """Decode a payload to a dict in the format of the REST API. Vectors from a gRPC message have float32 precision.

    The first byte tells the format, because a `FailedItem` has only its payload. A message never starts with a brace.
    """
    if payload.startswith(b"{"):
        json: JsonObject = orjson.loads(payload)
        return json
    item = decode("BatchObject" if kind == "object" else "BatchReference", payload)
    rest: JsonObject
    if kind == "reference":
        source = reference_source(item["fromUuid"], item["fromCollection"], item["name"])
        rest = {"from": source, "to": beacon_of(item["toUuid"], item["toCollection"])}
    else:
        rest = {"class": item["collection"], "properties": item["properties"]["nonRefProperties"], "id": item["uuid"]}
        if item["vectors"]:
            rest["vectors"] = {vector["name"]: read_floats(vector["vectorBytes"]) for vector in item["vectors"]}
        elif item["vectorBytes"]:
            rest["vector"] = read_floats(item["vectorBytes"])
    return rest | {"tenant": item["tenant"]} if item["tenant"] else rest
