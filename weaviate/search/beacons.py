"""Search near an object of another class. Messages take only a uuid, and look for it in the class that is searched."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import target_of
from weaviate._core.definitions import UNNAMED, section
from weaviate._core.objects import vectors_of
from weaviate._server.objects import get_object
from weaviate.exceptions import QueryValueError, UnexpectedStatusCodeException
from weaviate.types import is_list

if TYPE_CHECKING:
    from weaviate.connect.flow import Flow
    from weaviate.search.fields import Field
    from weaviate.types import JsonObject


def foreign_object(query: Field) -> tuple[str, str] | None:
    """Return the class and the uuid in the beacon of `nearObject`, if that is another class than the query's."""
    near = query.arguments.get("nearObject")
    if not near or near.get("id") or not near.get("beacon"):
        return None
    try:
        class_name, uuid = target_of(near["beacon"])
    except ValueError as error:
        raise QueryValueError(f"nearObject.beacon is {near['beacon']!r}: {error}") from None
    return (class_name, uuid) if class_name and class_name != query.name else None


def by_vector_of(query: Field, class_name: str, uuid: str) -> Flow[Field]:
    """Return the query with a search by the vector of an object in place of `nearObject`."""
    arguments = dict(query.arguments)
    near = {key: value for key, value in arguments.pop("nearObject").items() if key not in {"beacon", "id"}}
    try:
        found = yield from get_object(uuid, class_name, include="vector", tenant=arguments.get("tenant"))
    except UnexpectedStatusCodeException as error:
        if error.status_code != 422:
            raise
        raise QueryValueError(f"nearObject: {error}") from None
    if found is None:
        raise QueryValueError(f"nearObject: vector not found, because {class_name} has no object {uuid}")
    given: Any = section(near, "targets").get("targetVectors") or near.get("targetVectors") or []
    names: list[str] = given if is_list(given) else [given]
    if names:
        near["vectorPerTarget"] = {name: [_vector(found, name)] * names.count(name) for name in names}
    else:
        near["vector"] = _vector(found, None)
    return replace(query, arguments={**arguments, "nearVector": near})


def _vector(found: JsonObject, name: str | None) -> Any:
    vectors = vectors_of(found)
    if (unnamed := vectors.pop(UNNAMED, None)) and name in {None, "default"}:
        return unnamed
    if name is None and len(vectors) == 1:
        (name,) = vectors
    if name is None or name not in vectors:
        fix = f"name one of {', '.join(vectors)} in targetVectors" if vectors else "it has none of that name"
        raise QueryValueError(f"nearObject: vector {name or 'default'!r} not found in object {found['id']}: {fix}")
    return vectors[name]
