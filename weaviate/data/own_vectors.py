"""Keeps `update` from replacing a program's own vectors in a class that has a vectorizer.

With tenants or named vectors, the server embeds again although no source changes. Sending the stored vector back would
prevent that, but it takes a read, and can undo the vector of another writer. So it is done only where it is needed.

An index holds the vectors of one model. So one update in a minute shows for the whole class whether the server's
vector is the stored one. If it is, other updates are plain patches.
"""

from __future__ import annotations

from math import dist, hypot
from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import omit, section
from weaviate._core.objects import vector_fields, vectors_of
from weaviate._server.catalog import Catalog
from weaviate._server.error_texts import is_wrong_vector_length
from weaviate._write.vectors import computed_patch
from weaviate._write.write import Write
from weaviate.data.kept_vectors import Update
from weaviate.data.objects import update_object
from weaviate.data.vector_notices import ignored_sources, log_each_once
from weaviate.exceptions import UnexpectedStatusCodeException

if TYPE_CHECKING:
    from collections.abc import Mapping

    from weaviate._write.write import Target
    from weaviate.connect.flow import Flow
    from weaviate.data.object_origin import Sent
    from weaviate.types import JsonObject

_NOISE = 0.05
"""The part of a vector's length by which two embeddings of one text may differ."""


def update_one(
    target: Target, body: JsonObject, references: Mapping[str, list[JsonObject]], sent: Sent | None
) -> Flow[None]:
    """Send the patch of `data_object.update`."""
    apis, level = target.connection.apis, target.level
    plain = update_object(apis, body, references, level, sent)

    def write() -> Write:
        return Write(body["id"], body["properties"], vectors_of(body), None, 0)

    if not (patch := (yield from computed_patch(target, write()))):
        return (yield from plain)
    rules, named = patch
    log_each_once(ignored_sources(rules, named, apis.release))
    needless = rules.needless_vectors(named, apis.release)
    catalog, key = Catalog.of(target.connection), ("has own vectors", target.class_name, *needless)
    known = catalog.recall(key)
    if not needless or (known.is_current and not known.value):
        return (yield from plain)
    before = (yield from target.stored(write())) or {}
    if not vectors_of(before).keys() & needless:
        return (yield from plain)
    update = Update(apis, body | {"properties": named["properties"]}, references, level, sent, {})
    if known.value:
        return (yield from update.send_with_vectors(rules, before, needless))
    try:
        yield from plain
    except UnexpectedStatusCodeException as error:
        if not is_wrong_vector_length(str(error)):
            raise
        catalog.keep(key, value=True)
        return (yield from update.send_with_vectors(rules, before, needless))
    after = (yield from target.stored(write())) or {}
    old, new = vectors_of(before), vectors_of(after)
    comparable = (old.keys() & new.keys() & {*needless}) - rules.outdated(section(after, "properties"), before)
    replaced = {name: old[name] for name in comparable if _differ(old[name], new[name])}
    if comparable:
        catalog.keep(key, value=bool(replaced))
    if replaced:
        computed = {name: vector for name, vector in new.items() if name in rules.computed}
        place = omit(body, "vector", "vectors") | {"properties": {}}
        yield from update_object(apis, place | vector_fields(computed | replaced), {}, level)


def _differ(old: list[Any], new: list[Any]) -> bool:
    if len(old) != len(new):
        return True
    if isinstance(old[0], list):
        return any(map(_differ, old, new))
    return dist(old, new) > _NOISE * hypot(*old)
