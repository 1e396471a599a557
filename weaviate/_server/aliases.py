"""Find the class behind an alias. Servers do that for objects and reads, but not for changes of a class or backups.

Nothing is remembered, because an alias can move at any time.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import reference_targets
from weaviate._core.marks import marked_alias, under_alias
from weaviate.connect import operations
from weaviate.connect.operations import object_or_none, unexpected_status

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping, Sequence

    from weaviate.connect.flow import Flow
    from weaviate.connect.operations import Operation
    from weaviate.connect.transport import Response
    from weaviate.types import JsonObject

FIRST_WITH_ALIASES = (1, 32)

_UNKNOWN = re.compile("not found|not exist")


def resolve(name: str) -> Flow[str]:
    """Return the class that an alias leads to. Any other name is returned as it is."""
    response = yield operations.aliases_get_alias.build(name)
    if response.status_code == 403:  # a role that may read the class learns its name from the definition
        response = yield operations.schema_objects_get.build(name)
    if response.status_code == 429 or response.status_code >= 500:
        raise unexpected_status(response, f"Check if {name} is an alias")
    found = object_or_none(response) if response.status_code == 200 else None
    return (found or {}).get("class") or name


def resolve_all(names: Iterable[str]) -> Flow[dict[str, str]]:
    """Return the class for each name."""
    classes: dict[str, str] = {}
    for name in dict.fromkeys(names):
        classes[name] = yield from resolve(name)
    return classes


def is_unknown_class(response: Response) -> bool:
    """Return True for the response of a server that does not follow an alias."""
    return response.status_code == 404 or (response.status_code == 422 and bool(_UNKNOWN.search(response.text)))


def send_to_class(name: str, build: Callable[[str], Operation[Any]]) -> Flow[Response]:
    """Send the operation for a class. If the server does not find an alias, send it for the class behind that."""
    response = yield build(name)
    if not is_unknown_class(response) or (stored := (yield from resolve(name))) == name:
        return response
    return (yield build(stored))


def with_aliases(schema: Mapping[str, Any], names: Iterable[str]) -> Flow[JsonObject]:
    """Return a schema that also lists those of `names` that are aliases."""
    classes: dict[str, JsonObject] = {item.get("class", ""): item for item in schema.get("classes") or ()}
    for name, stored in (yield from resolve_all([name for name in names if name not in classes])).items():
        if stored in classes:
            classes[name] = classes[stored] | {"class": name}
    return {"classes": list(classes.values())}


def as_programs_know(classes: Sequence[JsonObject]) -> Flow[dict[str, JsonObject]]:
    """Return classes by their stored names. Their definitions have the name of the alias that `schema.apply` made.

    A class that references lead to keeps its name, because these can't lead to an alias.
    """
    referenced = {name for item in classes for names in reference_targets(item).values() for name in names}
    known: dict[str, JsonObject] = {}
    for item in classes:
        name, alias = item["class"], marked_alias(item)
        holds = alias is not None and name not in referenced and (yield from resolve(alias)) == name
        known[name] = under_alias(item) | {"class": alias if holds else name}
    return known
