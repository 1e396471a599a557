"""Sends the patches of `update_objects`.

`update_objects` gets the workarounds that `vector_rules` decides on. A workaround reads the object first. The server
has no conditional write, so another writer can change the object after that read. Each patch is therefore followed by
another read, which shows whether that has happened.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace

from weaviate._core.definitions import omit, section
from weaviate._core.objects import vector_fields, vectors_of
from weaviate._given.typed_objects import Sent
from weaviate._objects import vector_notices
from weaviate._objects.objects import update_object
from weaviate._server.catalog import when_loaded
from weaviate._server.error_texts import RACES, is_half_stored, is_wrong_vector_length
from weaviate._server.objects import get_object
from weaviate._write.vector_rules import PatchPlan, VectorRules, always_embeds
from weaviate.connect.flow import Flow
from weaviate.connect.server_apis import ServerApis
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateBaseError
from weaviate.types import JsonObject
from weaviate.warnings import warn_caller


@dataclass(frozen=True, slots=True)
class Update:
    """The update of one object. For `stored_placeholders`, see `KeptVectors.patch`. The rest is for `update_object`."""

    apis: ServerApis
    body: JsonObject
    references: Mapping[str, list[JsonObject]]
    level: str | None
    sent: Sent | None
    stored_placeholders: JsonObject

    def send_plain(self) -> Flow[None]:
        return update_object(self.apis, self.body, self.references, self.level, self.sent)

    def read(self) -> Flow[JsonObject | None]:
        name, tenant = self.body["class"], self.body.get("tenant")
        read = get_object(self.body["id"], name, include="vector", consistency_level=self.level, tenant=tenant)
        return when_loaded(name, read)

    def send_with_workarounds(self, rules: VectorRules, stored: JsonObject) -> Flow[None]:
        """Patch the object `stored`, which was just read.

        A class can hold the user's vectors from another model. If its index rejects an embedding that only the
        workaround has caused, the plain patch is sent instead.
        """
        plan = rules.plan(self.body, stored, self.apis.release)
        try:
            yield from self._send_plan(rules, plan, stored)
        except UnexpectedStatusCodeException as error:
            caused_embedding = plan.placeholders and not rules.embeds_again(self.body, stored, self.apis.release)
            if not (caused_embedding and is_wrong_vector_length(str(error))):
                raise
            yield from self._send_with_former_lengths(plan.placeholders, stored)
            vector_notices.log_other_length(rules.class_name)

    def send_with_vectors(self, rules: VectorRules, stored: JsonObject, names: Collection[str]) -> Flow[None]:
        """Send one patch with these vectors of the object `stored`, and settle a race with another writer."""
        yield from self._send_plan(rules, PatchPlan({}, set(names), set(names)), stored)

    def restore(self, rules: VectorRules, stored: JsonObject, vectors: JsonObject) -> Flow[None]:
        """Give the object `stored` former vectors back, and settle a race with another writer."""
        # The server would compute each vector that this patch lacks.
        sent = {name: vector for name, vector in vectors_of(stored).items() if name in rules.computed} | vectors
        body: JsonObject = omit(self.body, "vector", "vectors") | {"properties": {}}
        yield from update_object(self.apis, body | vector_fields(sent), {}, self.level)
        found = yield from self._read_again()
        if found and (raced := rules.raced_vectors({}, sent.keys(), stored | vector_fields(sent), found)):
            yield from replace(self, body=body)._settle_race(rules, raced, found)

    def _send_plan(self, rules: VectorRules, plan: PatchPlan, stored: JsonObject) -> Flow[None]:
        values = self.body["properties"] | plan.placeholders
        body = self._body(values, stored, plan.sent_back)
        if plan.placeholders:
            yield from update_object(self.apis, body, {}, self.level)
            self.stored_placeholders.update(plan.placeholders)
        else:
            yield from update_object(self.apis, body, self.references, self.level, self.sent)
        found = yield from self._read_again()
        raced = rules.raced_vectors(values, plan.kept, stored, found) if found else set[str]()
        if plan.placeholders:
            found, raced_later = yield from self._remove(rules, plan.placeholders, found)
            raced |= raced_later
        if raced := raced & rules.left_to_server(self.body):
            yield from self._settle_race(rules, raced, found)

    def _send_with_former_lengths(self, placeholders: JsonObject, stored: JsonObject) -> Flow[None]:
        """Send the plain patch, and restore each vector of the object `stored` whose length has changed since.

        A vector queue, or a flat index of Weaviate 1.30, rejects the wrong length only after the patch is stored. Then
        only the placeholders are left to remove. Sending all values again would add their cross-references twice.
        """
        before, after = vectors_of(stored), vectors_of((yield from self._read_again()))
        replaced = {name for name in before.keys() & after.keys() if len(before[name]) != len(after[name])}
        values: JsonObject = self.body["properties"]
        if replaced:
            self.stored_placeholders.update(placeholders)
            values = dict.fromkeys(placeholders)
        body = self._body(values, stored, replaced)
        yield from update_object(self.apis, body, self.references, self.level, self.sent)

    def _remove(
        self, rules: VectorRules, placeholders: JsonObject, emptied: JsonObject
    ) -> Flow[tuple[JsonObject, set[str]]]:
        """Remove the texts that have placeholders in the object `emptied`. Return the object and its raced vectors."""
        values: JsonObject = dict.fromkeys(placeholders)
        kept = rules.left_to_server(self.body)
        # Another writer may have replaced a placeholder, or the read may have come from a stale replica.
        texts = section(emptied, "properties")
        replaced = {name: None for name in placeholders if texts.get(name) and texts[name] != placeholders[name]}
        raced = rules.computed_from(replaced)
        would_embed = always_embeds(self.body, self.apis.release) or self.apis.is_local_mode
        sent_back = (kept - raced) if would_embed else set[str]()
        body = self._body(values, emptied, sent_back)
        yield from update_object(self.apis, body, self.references, self.level, self.sent)
        found = yield from self._read_again()
        if emptied and found:
            raced |= rules.raced_vectors(values, kept, emptied, found)
        return found, raced

    def _settle_race(self, rules: VectorRules, raced: set[str], found: JsonObject) -> Flow[None]:
        """Have the vectors `raced` of the object `found` computed again if that is safe. Otherwise, log the object.

        Where the server `always_embeds`, a patch without values does that. Elsewhere, only a changed text would, and
        writing a text could undo another change.
        """
        can_embed = always_embeds(self.body, self.apis.release) and not self.apis.is_local_mode
        for _ in range(RACES):
            if not (can_embed and found):
                break
            kept = rules.computed.keys() - raced
            try:
                yield from update_object(self.apis, self._body({}, found, kept), {}, self.level)
            except WeaviateBaseError as error:
                if is_half_stored(str(error)):
                    raise
                break  # the update itself is stored
            before, found = found, (yield from self._read_again())
            if not found:
                break
            if not (raced := rules.raced_vectors({}, kept, before, found)):
                return
        vector_notices.log_race(rules.class_name, self.body["id"])

    def _body(self, values: JsonObject, stored: JsonObject, sent_back: Collection[str]) -> JsonObject:
        """Return a patch of `values`, with the caller's own vectors, and with the vectors `sent_back` of `stored`."""
        vectors = {name: vector for name, vector in vectors_of(stored).items() if name in sent_back}
        return self.body | {"properties": values} | vector_fields(vectors | vectors_of(self.body))

    def _read_again(self) -> Flow[JsonObject]:
        """Return the object after a patch, or {} if it can't be read. That must not fail a patch that is stored."""
        try:
            return (yield from self.read()) or {}
        except WeaviateBaseError:
            return {}


# Bulk updates


class ReadRefusedError(Exception):
    """An object was not patched, because the client lacks the permission to read it. Call `stop_reading`, and retry."""


class KeptVectors:
    """Patches the objects of a bulk update, and keeps each computed vector unless its source properties change.

    `definition` is None if the client may not read the class. For `never_blank`, see `VectorRules`.
    """

    def __init__(self, class_name: str, definition: JsonObject | None, never_blank: Collection[str] = ()) -> None:
        self.rules = VectorRules(class_name, definition or {}, never_blank)
        self._knows_class = bool(definition)
        self._can_read = True

    def stop_reading(self) -> None:
        """Stop reading objects before patching them, and warn that the server alone now decides when to vectorize."""
        if not self._can_read:
            return
        self._can_read = False
        warn_caller(
            f"Without the permissions to read the class {self.rules.class_name} and its objects, its vectorizer may "
            "embed unchanged texts again, replace your own vectors, and keep a removed text in the vector. "
            "Give your role the permissions read_collections and read_data."
        )

    def warn(self, body: JsonObject, release: tuple[int, ...]) -> None:
        """Warn once if the patch `body` may need a workaround, but the client may not read the class."""
        if not self._knows_class and (always_embeds(body, release) or _has_none(body)):
            self.stop_reading()

    def patch(
        self,
        apis: ServerApis,
        body: JsonObject,
        references: Mapping[str, list[JsonObject]],
        level: str | None,
        sent: Sent | None,
        stored_placeholders: JsonObject,
    ) -> Flow[None]:
        """Patch an object, with workarounds in the cases where the server would vectorize wrongly.

        `level` is the consistency level. A placeholder stays in the object if the patch that removes it fails. So each
        is added to the dict `stored_placeholders` once it is stored, and the caller can report it after an error.
        Raises `ReadRefusedError` if the first read returns 403.
        """
        update = Update(apis, body, references, level, sent, stored_placeholders)
        try:
            needs_read = self._can_read and self.rules.needs_workaround(body, apis.release)
            stored = (yield from update.read()) if needs_read else None
        except UnexpectedStatusCodeException as error:
            if error.status_code == 403:
                raise ReadRefusedError from error
            raise
        if stored is None:
            yield from update.send_plain()
        else:
            yield from update.send_with_workarounds(self.rules, stored)


def _has_none(body: JsonObject) -> bool:
    return any(value is None for value in body["properties"].values())
