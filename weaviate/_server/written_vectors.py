"""Fit the vectors of an object to its class and to the server's version, before the object is written."""

from collections.abc import Collection
from typing import Any

from weaviate._core.arguments import SingleRow
from weaviate._core.definitions import UNNAMED, multi_vector_names, omit, vectors_by_name
from weaviate._core.objects import has_rival_vectors
from weaviate._core.server_faults import UNNAMED_FOR_NAMED
from weaviate._server.catalog import visible_class
from weaviate.connect.flow import Flow
from weaviate.connect.server_apis import ServerApis
from weaviate.types import JsonObject

_FIRST_WITH_DEFAULT_NAME = (1, 31)


# A named vector that is given as an array with one row can be a vector or a multi-vector. Only the class definition
# decides which. The client can't simply try one form first, because servers store the object before the vector index
# rejects the vector.


def with_rows(body: JsonObject, names: Collection[str]) -> JsonObject:
    """Return a copy of an object in which each flat vector in `names` is wrapped as a multi-vector with one row."""
    vectors: dict[str, list[Any]] = body["vectors"]
    flat = [name for name in names if vectors.get(name) and not isinstance(vectors[name][0], list)]
    return {**body, "vectors": vectors | {name: [vectors[name]] for name in flat}}


def fit_vectors(body: JsonObject, apis: ServerApis) -> Flow[JsonObject]:
    """Return an object in which each `SingleRow` vector has become a multi-vector, if the class expects one.

    A `SingleRow` is a vector that was given as an array with one row. The class is looked up only for that, and for
    `without_stray_vector`.
    """
    if "vectors" in body and SingleRow in map(type, body["vectors"].values()):
        body = with_rows(body, multi_vector_names((yield from visible_class(body["class"]))))
    if needs_class_for_unnamed(apis) and has_rival_vectors(body):
        body = without_stray_vector(body, (yield from visible_class(body["class"])))
    return body


# An unnamed vector can replace the only named one (`UNNAMED_FOR_NAMED`). `with_vector_names` prevents that without a
# lookup. But 1.30 refuses the name `default` even in a class with both kinds, and 1.24 fails after storing the object.


def takes_default_name(apis: ServerApis) -> bool:
    """Return True if objects should be sent `with_vector_names`."""
    return apis.release >= _FIRST_WITH_DEFAULT_NAME


def needs_class_for_unnamed(apis: ServerApis) -> bool:
    """Return True if objects should be sent `without_stray_vector`."""
    return UNNAMED_FOR_NAMED.is_in(apis.release) and not takes_default_name(apis)


def without_stray_vector(body: JsonObject, definition: JsonObject | None) -> JsonObject:
    """Return an object without its unnamed vector, if it also has the vector for the only name in its class."""
    names = list(vectors_by_name(definition or {}))
    has_only_named = len(names) == 1 and names[0] != UNNAMED
    if has_only_named and body["vectors"].get(names[0]):
        return omit(body, "vector")
    return body
