"""Decode request bodies and check the JSON types in them.

A shape is the name of a JSON type, a list with the shape of its items, or a dict with the shapes of its members. The
member `*` stands for all names. Null fits every shape, and members without a shape are not checked, as on the server.
"""

from __future__ import annotations

from math import hypot
from typing import TYPE_CHECKING, Any, TypeAlias

import orjson

from weaviate.local.errors import router
from weaviate.local.jsonvalues import excerpt
from weaviate.local.storage.columns import FLOAT32_MAX
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

Shape: TypeAlias = "str | list[Shape] | dict[str, Shape]"
NUMBERS = frozenset({int, float})


def decode(content: bytes, shape: Shape) -> Any:
    """Decode a JSON body. Raises status 400 for invalid JSON and for a value that does not fit the shape."""
    try:
        body = orjson.loads(content)
    except orjson.JSONDecodeError as error:
        raise router(400, f"the request body is not valid JSON: {error}") from error
    try:
        _check(body, shape)
    except WrongType as error:
        raise router(400, f"wrong type in the request body: {error}") from error
    return body


class WrongType(Exception):
    """A JSON value of another type than its place needs."""

    def __init__(self, wanted: str, value: Any) -> None:
        super().__init__(wanted, value)
        self.wanted = wanted
        self.value = value
        self.path = ""

    def __str__(self) -> str:
        return f"{self.path.lstrip('.') or 'the body'} must be {self.wanted}, got {excerpt(self.value)}"


def _check(value: Any, shape: Shape) -> None:
    """Raise `WrongType` for the first value that does not fit."""
    if value is None:
        return
    if isinstance(shape, str):
        if not TYPES[shape](value):
            raise WrongType(shape, value)
    elif isinstance(shape, list):
        if not is_list(value):
            raise WrongType("a list", value)
        for position, item in enumerate(value):
            _check_member(item, shape[0], position)
    else:
        if not is_object(value):
            raise WrongType("an object", value)
        every = shape.get("*")
        for name, inner in shape.items() if every is None else dict.fromkeys(value, every).items():
            _check_member(value.get(name), inner, name)


def _check_member(value: Any, shape: Shape, name: object) -> None:
    """Check a part of a list or an object, and name it in the error."""
    try:
        _check(value, shape)
    except WrongType as error:
        error.path = f".{name}{error.path}"
        raise


def _is_vector(value: Any) -> bool:
    """Return True for a list of numbers that float32 can hold."""
    return (
        is_list(value)
        and NUMBERS.issuperset(map(type, value))
        and (hypot(*value) <= FLOAT32_MAX or all(abs(each) <= FLOAT32_MAX for each in value))
    )


STRING, BOOLEAN, INTEGER, NUMBER = "a string", "a boolean", "an integer", "a number"
VECTOR, VECTORS = "a list of float32 numbers", "a list of float32 numbers, or a list of such lists"
TYPES: Mapping[str, Callable[[Any], bool]] = {
    STRING: lambda value: isinstance(value, str),
    BOOLEAN: lambda value: isinstance(value, bool),
    INTEGER: lambda value: type(value) is int,
    NUMBER: lambda value: type(value) in NUMBERS,
    VECTOR: _is_vector,
    VECTORS: lambda value: _is_vector(value) or (is_list(value) and all(map(_is_vector, value))),
}

NESTED_PROPERTY: dict[str, Shape] = {
    **dict.fromkeys(("name", "description", "tokenization"), STRING),
    **dict.fromkeys(("indexFilterable", "indexSearchable", "indexRangeFilters"), BOOLEAN),
    "dataType": [STRING],
}
NESTED_PROPERTY["nestedProperties"] = [NESTED_PROPERTY]
PROPERTY: Shape = {**NESTED_PROPERTY, "indexInverted": BOOLEAN}
CLASS: Shape = {
    **dict.fromkeys(("class", "description", "vectorizer", "vectorIndexType"), STRING),
    "properties": [PROPERTY],
    "vectorConfig": {"*": {"vectorIndexType": STRING}},
    "multiTenancyConfig": dict.fromkeys(("enabled", "autoTenantCreation", "autoTenantActivation"), BOOLEAN),
    "replicationConfig": {"factor": INTEGER, "asyncEnabled": BOOLEAN, "deletionStrategy": STRING},
    "invertedIndexConfig": {
        **dict.fromkeys(("indexNullState", "indexPropertyLength", "indexTimestamps"), BOOLEAN),
        "bm25": {"b": NUMBER, "k1": NUMBER},
        "cleanupIntervalSeconds": INTEGER,
        "stopwords": {"preset": STRING, "additions": [STRING], "removals": [STRING]},
    },
}
TENANTS: Shape = [{"name": STRING, "activityStatus": STRING}]
TENANT_NAMES: Shape = [STRING]
SHARD_STATUS: Shape = {"status": STRING}
ALIAS: Shape = {"alias": STRING, "class": STRING}

OBJECT: Shape = {
    **dict.fromkeys(("class", "id", "tenant"), STRING),
    **dict.fromkeys(("creationTimeUnix", "lastUpdateTimeUnix"), INTEGER),
    "vector": VECTOR,
    "vectors": {"*": VECTORS},
}
REFERENCE: Shape = {"beacon": STRING, "class": STRING}
REFERENCES: Shape = [REFERENCE]

WHERE: dict[str, Shape] = {
    "operator": STRING,
    "path": [STRING],
    "valueGeoRange": {"geoCoordinates": {"latitude": NUMBER, "longitude": NUMBER}, "distance": {"max": NUMBER}},
}
for _name, _type in {
    **dict.fromkeys(("valueText", "valueString", "valueDate"), STRING),
    "valueInt": INTEGER,
    "valueNumber": NUMBER,
    "valueBoolean": BOOLEAN,
}.items():
    WHERE.update({_name: _type, f"{_name}Array": [_type]})
WHERE["operands"] = [WHERE]

BATCH_OBJECTS: Shape = {"objects": [OBJECT], "fields": [STRING]}
BATCH_REFERENCES: Shape = [{"from": STRING, "to": STRING, "tenant": STRING}]
BATCH_DELETE: Shape = {
    "match": {"class": STRING, "where": WHERE},
    "dryRun": BOOLEAN,
    "output": STRING,
    "deletionTimeUnixMilli": INTEGER,
}
BACKUP: Shape = {"id": STRING, "include": [STRING], "exclude": [STRING]}
CLASSIFICATION: Shape = {
    "class": STRING,
    "type": STRING,
    "basedOnProperties": [STRING],
    "classifyProperties": [STRING],
    "filters": dict.fromkeys(("sourceWhere", "targetWhere", "trainingSetWhere"), WHERE),
}
GRAPHQL: Shape = {"query": STRING, "operationName": STRING}
GRAPHQL_BATCH: Shape = [GRAPHQL]
