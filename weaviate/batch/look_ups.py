"""Looks up the items of a request whose outcome is unclear."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, Any, TypeAlias, cast

from weaviate._core.arguments import target_of
from weaviate._server.objects import get_object, is_stored, object_exists
from weaviate.connect.flow import Together
from weaviate.exceptions import WeaviateBaseError
from weaviate.types import is_list

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from weaviate.batch.queue import Item
    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow, Steps
    from weaviate.types import JsonObject

Source: TypeAlias = tuple[str, str, str | None]

LOOKUPS_AT_ONCE = 4
"""The number of objects that are looked up at the same time after an unclear outcome."""


def has_object(connection: BaseConnection, item: Item, consistency_level: str | None) -> Steps[bool]:
    """Return True if the server has an object as it was sent, and False if it does not or if the look-up fails."""
    try:
        exists = object_exists(item.uuid, item.class_name, consistency_level=consistency_level, tenant=item.tenant)
        if not (yield from connection.steps(exists)):
            return False
        return (yield from connection.steps(is_stored(item.json, consistency_level)))
    except (WeaviateBaseError, AttributeError, TypeError):  # no response, or one that is not an object
        return False


def find_references(connection: BaseConnection, items: list[Item], consistency_level: str | None) -> Steps[list[Item]]:
    """Return the references that the server has."""
    sources = {_source(item): item for item in items}
    look_ups = [connection.steps(_properties(item, consistency_level)) for item in sources.values()]
    found = yield Together(look_ups, LOOKUPS_AT_ONCE)
    return _stored_references(items, dict(zip(sources, found, strict=True)))


def _stored_references(references: Sequence[Item], sources: Mapping[Source, JsonObject]) -> list[Item]:
    """Return the references that are in the properties of their source objects.

    References are a list, not a set: if an object has a reference once, only one of several equal ones is stored.
    """
    found: list[Item] = []
    used: Counter[tuple[Any, ...]] = Counter()
    for item in references:
        source = _source(item)
        name = cast("str", item.json["from"]).rpartition("/")[2]
        reference = (*source, name, item.target)
        if used[reference] < _count(sources[source].get(name[0].lower() + name[1:]), item.target or (None, "")):
            used[reference] += 1
            found.append(item)
    return found


def _source(reference: Item) -> Source:
    """Return the object that a reference starts from."""
    return reference.class_name, reference.uuid, reference.tenant


def _properties(item: Item, consistency_level: str | None) -> Flow[JsonObject]:
    stored = yield from get_object(item.uuid, item.class_name, consistency_level=consistency_level, tenant=item.tenant)
    return (stored or {}).get("properties") or {}


def _count(references: Any, target: tuple[str | None, str]) -> int:
    """Return how many references of a property point to the target."""
    return sum(_points_to(str(item.get("beacon")), *target) for item in references) if is_list(references) else 0


def _points_to(beacon: str, class_name: str | None, uuid: str) -> bool:
    try:
        found_class, found = target_of(beacon)
    except ValueError:
        return False
    return found == uuid and (class_name is None or found_class in {None, class_name})
