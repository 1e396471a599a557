"""Keeps `update` from replacing a program's own vectors in a class that has a vectorizer.

With tenants or named vectors, older servers embed again although no source changes: see `vector_rules`. Sending the
stored vector back would prevent that, but it can undo the vector of another writer. So it is done only in a class that
needs it.

Nothing shows who has computed a stored vector, and one class can have both kinds. So such an update reads its object,
sends the plain patch, and reads again. If the vector has changed, the update restores it, and later updates of the
class send the stored vectors along. An object whose vectors the client has just seen computed gets the patch alone.
The first read also shows whether a source in the patch is a change. If it is, the new vector is the right one.
"""

from collections.abc import Collection, Mapping
from datetime import date
from math import dist, hypot
from typing import Any

from weaviate._core.definitions import section
from weaviate._core.objects import vectors_of
from weaviate._given.typed_objects import Sent
from weaviate._objects.computed_objects import ComputedObjects
from weaviate._objects.kept_vectors import Update
from weaviate._objects.objects import update_object
from weaviate._objects.vector_notices import ignored_sources, log_each_once
from weaviate._server.catalog import Catalog
from weaviate._server.error_texts import is_wrong_vector_length
from weaviate._write.vector_rules import VectorRules, always_embeds
from weaviate._write.vectors import computed_patch
from weaviate._write.write import Target
from weaviate.connect.flow import Flow
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.types import JsonObject

_NOISE = 0.05
"""The part of a vector's length by which two embeddings of one text may differ."""


def update_one(
    target: Target, body: JsonObject, references: Mapping[str, list[JsonObject]], sent: Sent | None
) -> Flow[None]:
    """Send the patch of `data_object.update`."""
    apis = target.connection.apis
    if not (always_embeds(body, apis.release) or any(map(_may_be_text, body["properties"].values()))):
        target.skip_look_up()  # the server embeds nothing, so the class would only decide on a line in the log
    patch = yield from computed_patch(target, body["properties"], vectors_of(body))
    if patch is None:
        yield from update_object(apis, body, references, target.level, sent)
        return
    rules, named = patch
    log_each_once(ignored_sources(rules, named, apis.release))
    update = Update(apis, body | {"properties": named["properties"]}, references, target.level, sent, {})
    computed = ComputedObjects.of(apis)
    is_at_risk = bool(computed.unknown(body, rules.needless_vectors(named, None, apis.release)))
    before = (yield from target.read(body["id"])) if is_at_risk else None
    needless = rules.needless_vectors(named, before, apis.release) if before else []
    if before and vectors_of(before).keys() & computed.unknown(body, needless):
        yield from _send_and_keep(target, update, rules, before, needless)
    else:
        yield from update_object(apis, body, references, target.level, sent)


def _may_be_text(value: object) -> bool:
    return not (value is None or isinstance(value, (int, float, date)))


def _send_and_keep(
    target: Target, update: Update, rules: VectorRules, before: JsonObject, names: Collection[str]
) -> Flow[None]:
    """Patch the object `before`, and keep its vectors `names`, which the server would compute again."""
    catalog = Catalog.of(target.connection)
    key = "has own vectors", target.class_name, *names
    if catalog.recall(key).value:  # of any age, because sending a vector along loses none
        yield from update.send_with_vectors(rules, before, names)
        return
    try:
        yield from update.send_plain()
    except UnexpectedStatusCodeException as error:
        if not is_wrong_vector_length(str(error)):  # else the index has the vectors of another model
            raise
        catalog.keep(key, value=True)
        yield from update.send_with_vectors(rules, before, names)
        return
    if (yield from _restore(target, update, rules, before, names)):
        catalog.keep(key, value=True)


def _restore(
    target: Target, update: Update, rules: VectorRules, before: JsonObject, names: Collection[str]
) -> Flow[bool]:
    """Restore those of the vectors `names` that the update has replaced. Return True if there were any."""
    after = (yield from target.read(update.body["id"])) or {}
    old = vectors_of(before)
    new = vectors_of(after)
    outdated = rules.outdated(section(after, "properties"), before)  # another writer has changed their texts
    comparable = [name for name in names if name in old and name in new and name not in outdated]
    replaced = {name: old[name] for name in comparable if _differ(old[name], new[name])}
    if not replaced:
        ComputedObjects.of(update.apis).note(update.body, comparable)
        return False
    yield from update.restore(rules, after, replaced)
    return True


def _differ(old: list[Any], new: list[Any]) -> bool:
    """Return True if two vectors or multi-vectors can't be embeddings of one text by one model."""
    if len(old) != len(new):
        return True
    if isinstance(old[0], list):
        return any(map(_differ, old, new))
    return dist(old, new) > _NOISE * hypot(*old)
