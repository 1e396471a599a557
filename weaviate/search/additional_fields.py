"""`_additional`: the metadata to request for it, and its value in a row."""

from __future__ import annotations

from math import isfinite
from typing import TYPE_CHECKING, Any, cast

import orjson

from weaviate._core.hints import with_regeneration
from weaviate.exceptions import GraphQLRequiredError, QueryTypeError
from weaviate.search.fields import select, select_from
from weaviate.search.generative import generate_reader
from weaviate.search.new_fields import new_metadata_reader, new_metadata_request
from weaviate.search.replies import certainty_of, inner_list, number_text, packed_vector

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from weaviate.connect.protobuf import messages
    from weaviate.search.fields import Field, Selection
    from weaviate.types import AnyDict, JsonObject

_STORED = frozenset({"creationTimeUnix", "id", "lastUpdateTimeUnix", "vector", "vectors"})
_FOUND = frozenset({"distance", "explainScore", "isConsistent", "queryProfile", "score"})
_SCORES = frozenset({"explainScore", "score"})
_GRAPHQL_ONLY = frozenset(
    {"answer", "classification", "featureProjection", "interpretation", "nearestNeighbors", "semanticPath"}
    | {"spellCheck", "summary", "tokens"}
)


class AdditionalFields:
    """The selected fields below `_additional` of one class. With aliases, it can be selected several times."""

    def __init__(self, selections: Sequence[Selection], class_name: str, *, is_reference: bool) -> None:
        self._type = f"{class_name}Additional"
        self._parts = [selection.of_any().fields for selection in selections]
        self._fields = [field for part in self._parts for field in part]
        self._readers = [
            {field.key: _reader(field, self._type) for field in part if field.name != "__typename"}
            for part in self._parts
        ]
        never_null = _STORED if is_reference else _STORED | _SCORES
        self.is_never_null = not never_null.isdisjoint(field.name for field in self._fields)

    def only(self, name: str) -> Field | None:
        """Return the field of that name, for fields of which a message has one."""
        found = [field for field in self._fields if field.name == name]
        for field in found[1:]:
            if field.arguments != found[0].arguments or (name == "group" and field.selection != found[0].selection):
                raise GraphQLRequiredError(f"a second _additional.{name}")
        return found[0] if found else None

    def request(self) -> messages.MetadataRequest:
        """Return the metadata to request."""
        request: JsonObject = {}
        for field in self._fields:
            name = field.name
            if name == "vectors" and field.selection is not None:
                names = [item.name for item in field.selection.fields if item.name != "__typename"]
                request["vectors"] = [*request.get("vectors", ()), *names]
            elif name == "certainty":
                request |= {"certainty": True, "distance": True}
            elif name in _STORED or name in _FOUND:
                request["uuid" if name == "id" else name] = True
            else:
                request |= new_metadata_request(field)
        return cast("messages.MetadataRequest", request)

    def read(self, metadata: AnyDict, number: int = 0) -> JsonObject | None:
        """Return the value of one selection, which is null if the server has no value for any field of them all."""
        values = {key: read(metadata) for key, read in self._readers[number].items()}
        may_be_null = not self.is_never_null and all(value is None for value in values.values())
        if may_be_null and all(read(metadata) is None for readers in self._readers for read in readers.values()):
            return None
        if len(values) == len(self._parts[number]):
            return values
        return select(self._parts[number], self._type, lambda field: values[field.key])


def _reader(field: Field, type_name: str) -> Callable[[AnyDict], Any]:
    fields = field.fields
    match field.name:
        case "vectors":
            return _vectors_reader(fields, f"{type_name}Vectors")
        case "generate":
            return generate_reader(fields, type_name.removesuffix("Additional"))
        case "rerank":
            return _rerank_reader(fields, f"{type_name}Reranker")
        case name if name in _READERS:
            return _READERS[name]
        case _ if (read := new_metadata_reader(field)) is not None:
            return read
        case name if name in _GRAPHQL_ONLY:
            raise GraphQLRequiredError(f"_additional.{name}")
        case name:
            raise QueryTypeError(with_regeneration(f"_additional has no field {name!r}"))


def _vectors_reader(fields: Sequence[Field], type_name: str) -> Callable[[AnyDict], Any]:
    def read(metadata: AnyDict) -> JsonObject:
        vectors = {vector["name"]: packed_vector(vector) for vector in inner_list(metadata, "vectors")}
        return select_from(vectors, fields, type_name)

    return read


def _rerank_reader(fields: Sequence[Field], type_name: str) -> Callable[[AnyDict], Any]:
    def read(metadata: AnyDict) -> list[JsonObject] | None:
        if not metadata.get("rerankScorePresent"):
            return None
        return [select_from({"score": metadata.get("rerankScore", 0)}, fields, type_name)]

    return read


def _when_present(
    name: str, convert: Callable[[Any], Any] = lambda value: value, zero: Any = 0
) -> Callable[[AnyDict], Any]:
    """Return a reader for a value with a flag. Messages leave out the value `zero`."""
    flag = f"{name}Present"
    return lambda metadata: convert(metadata.get(name, zero)) if metadata.get(flag) else None


def _finite(number: float) -> float | None:
    """Return None for the infinite distance of an object without the vector."""
    return number if isfinite(number) else None


_distance = _when_present("distance", _finite)


def _certainty(metadata: AnyDict) -> float | None:
    distance = _distance(metadata) if metadata.get("certaintyPresent") else None
    return None if distance is None else certainty_of(distance)


def _query_profile(metadata: AnyDict) -> str | None:
    profile = metadata.get("queryProfile")
    return None if profile is None else orjson.dumps(profile["shards"], option=orjson.OPT_SORT_KEYS).decode()


_READERS: dict[str, Callable[[AnyDict], Any]] = {
    "certainty": _certainty,
    "creationTimeUnix": _when_present("creationTimeUnix", str),
    "distance": _distance,
    "explainScore": _when_present("explainScore", zero=""),
    "group": lambda metadata: metadata.get("group"),
    "id": lambda metadata: metadata.get("id") or None,
    "isConsistent": _when_present("isConsistent", zero=False),
    "lastUpdateTimeUnix": _when_present("lastUpdateTimeUnix", str),
    "queryProfile": _query_profile,
    "score": _when_present("score", number_text),
    "vector": lambda metadata: metadata.get("vectorBytes", b""),
}
