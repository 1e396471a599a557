"""Decides which computed vectors a patch must change, for `update`, `update_objects` and local mode.

The server decides this by comparing the old and the new texts, and has these bugs:

* It compares before it removes the properties that are set to null, so a removed text stays in the vector.
* In a patch with a tenant, it does not find the old object, and always computes a new vector.
* It may compare texts that are not a source of the named vector.
* It does not compare sources that are not texts.
* It keeps the old vector if nothing is left to embed.
* It reads stored dates and uuids as strings, so a patch embeds them, unlike a write of the whole object.

The workarounds are to empty a text before removing it, and to send the stored vectors with the patch. The last three
bugs have none: it would have to write values that the caller did not give, and could undo another writer's change.
https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/merge.go#L247
https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/modules/compare.go#L113
"""

from __future__ import annotations

import logging
from contextlib import suppress
from functools import lru_cache, partial
from typing import TYPE_CHECKING, Any

import orjson

from weaviate._core.arguments import DEFAULT_VECTOR, property_name_of
from weaviate._core.definitions import (
    UNNAMED,
    data_type_of,
    module_of,
    module_settings,
    properties_by_name,
    section,
    vector_title,
    vectors_by_name,
)
from weaviate._core.objects import ObjectContent, differences, vector_fields, vectors_of
from weaviate._server.catalog import Catalog, when_loaded
from weaviate._server.error_texts import is_failed_embedding
from weaviate._server.objects import get_object
from weaviate.connect.encoding import encode_json
from weaviate.data.blank_texts import exposed_properties
from weaviate.data.objects import update_object
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateBaseError, WeaviateTimeoutError
from weaviate.warnings import warn_caller

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator, Mapping

    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.connect.server_apis import ServerApis
    from weaviate.data.object_origin import Sent
    from weaviate.types import JsonObject

_TEXTS = frozenset({"text", "string", "text[]", "string[]"})
_READ_AS_TEXTS = frozenset({"date", "date[]", "uuid", "uuid[]"})
_LOG = logging.getLogger("weaviate")

_INVISIBLE_TEXT = "\N{ZERO WIDTH SPACE}"
"""A placeholder without words that the server does not trim, so it does not run into `BLANK_TEXT`."""


class ReadRefusedError(Exception):
    """An object was not patched, because the client lacks the permission to read it. Call `stop_reading`, and retry."""


class KeptVectors:
    """Patches the objects of a class, and keeps each computed vector unless its source properties change.

    `definition` is None if the client may not read the class. `computed` has the settings of each vector that a
    vectorizer computes, by name. `never_blank` names the properties whose keyword index a blank text would damage.
    """

    def __init__(self, class_name: str, definition: JsonObject | None, never_blank: Collection[str] = ()) -> None:
        self._name = class_name
        self._never_blank = never_blank
        self._definition = definition or {}
        self._properties = properties_by_name(self._definition)
        vectors = vectors_by_name(self._definition).items()
        self.computed = {
            name: settings for name, settings in vectors if module_of(settings) not in {"none", "ref2vec-centroid"}
        }
        self._can_read = True
        self._warned: set[str] = set()

    def stop_reading(self) -> None:
        """Stop reading objects before patching them, and warn that the server alone now decides when to vectorize."""
        self._warn(
            f"Without the permissions to read the class {self._name} and its objects, its vectorizer may embed "
            "unchanged texts again, replace your own vectors, and keep a removed text in the vector. "
            "Give your role the permissions read_collections and read_data."
        )
        self._can_read = False

    def warn(self, body: JsonObject) -> None:
        """Warn if the patch `body` may leave a wrong vector despite the workarounds. Each warning is issued once."""
        values: JsonObject = body["properties"]
        if not self._definition and ("tenant" in body or any(value is None for value in values.values())):
            self.stop_reading()
        for text in self.unseen_sources(body):
            self._warn(text)

    def unseen_sources(self, body: JsonObject) -> Iterator[str]:
        """Yield a message for each source in the patch `body` that is not a text, if the server ignores its change."""
        for vector in self._left_to_server(body):
            listed = module_settings(self.computed[vector]).get("properties") or ()
            for name, value in body["properties"].items():
                is_unseen = value is None or (name in listed and "tenant" not in body)
                if is_unseen and not self._is_text(name, value) and self._is_source(name, value, vector):
                    yield (
                        f"{self._name}.{name} is part of a vector, but the server embeds again only for a changed "
                        "text, so the vector keeps the old value. Delete these objects, and import them again."
                    )

    def embedded_dates(self, body: JsonObject | None = None) -> Iterator[str]:
        """Yield a message if the patch `body`, or else any patch of a text, makes the server embed dates or uuids."""
        values: JsonObject = body["properties"] if body else {}
        for vector in self._left_to_server(body) & self.computed_from(values) if body else self.computed:
            names = [
                name
                for name in self._properties
                if self._data_type(name) in _READ_AS_TEXTS and not self._is_skipped(name, vector)
            ]
            if any(values.get(name) is None for name in names) and not self._listed_sources(vector):
                yield (
                    f"When an update changes a text of {self._name}, the server also embeds the stored dates and uuids "
                    f"({', '.join(names)}), unlike for a new object. To prevent that, create these properties with "
                    f'"moduleConfig": {{"{module_of(self.computed[vector])}": {{"skip": True}}}}. In a class that has '
                    "objects, pass their values in the update too, or use data_object.replace."
                )

    def removes_source(self, body: JsonObject) -> bool:
        """Return True if the patch `body` removes a text that would stay in a vector."""
        removed = {name: None for name, value in body["properties"].items() if value is None}
        texts = {name: None for name in removed if self._is_text(name, None)}
        return bool(self._left_to_server(body) & self.computed_from(texts))

    def needless_vectors(self, body: JsonObject) -> Iterator[str]:
        """Yield a message for each vector that the plain patch `body` replaces, although it has none of its sources."""
        values: JsonObject = body["properties"]
        has_text = any(value is not None and self._is_text(name, value) for name, value in values.items())
        for vector in (self._left_to_server(body) if values else self.computed.keys()) - self.computed_from(values):
            if not vectors_of(body).keys() & {vector} and self._is_provoked(vector, body, changes_text=has_text):
                yield (
                    f"The server can compute {vector_title(vector)} of {self._name} again although its sources are "
                    "unchanged. That costs an embedding, and replaces a vector of your own. batch.update_objects "
                    "avoids it."
                )

    def _warn(self, text: str) -> None:
        if text not in self._warned:
            self._warned.add(text)
            warn_caller(text)

    def patch(
        self,
        apis: ServerApis,
        body: JsonObject,
        references: Mapping[str, list[JsonObject]],
        level: str | None,
        sent: Sent | None = None,
    ) -> Flow[None]:
        """Patch an object, with workarounds in the cases where the server would vectorize wrongly.

        In these cases the object is read first, and vectors that the server would replace are sent along. Removing
        a source text takes two patches: the first empties the text, and the second sets it to null. `level` is the
        consistency level. Raises `ReadRefusedError` if the first read returns 403.
        """
        try:
            needs_read = self._can_read and self._needs_workaround(body)
            stored = (yield from _read(body, level)) if needs_read else None
        except UnexpectedStatusCodeException as error:
            if error.status_code == 403:
                raise ReadRefusedError from error
            raise
        if stored is None:
            yield from update_object(apis, body, references, level, sent)
        else:
            # The server also embeds the class name for a new object without text.
            yield from self.patch_stored(apis, body, references, level, sent, stored, self._name)

    def patch_stored(
        self,
        apis: ServerApis,
        body: JsonObject,
        references: Mapping[str, list[JsonObject]],
        level: str | None,
        sent: Sent | None,
        stored: JsonObject,
        filler: str,
    ) -> Flow[None]:
        """Patch the object `stored`, which was just read. `filler` stands in for the last text of a vector."""
        values = body["properties"]
        server_vectors = self._left_to_server(body)
        changed = self._changed(values, stored)
        stale = {each for each in server_vectors if any(self._is_source(name, values[name], each) for name in changed)}
        removed = [name for name in changed if values[name] is None and self._data_type(name) in _TEXTS]
        after = section(stored, "properties") | values
        blanks = {name: self._placeholder(name, stale, after, filler) for name in removed if stale}
        first = body | {"properties": values | blanks}
        changes_text = bool(blanks) or self.changes_text(values, stored)
        kept = [each for each in server_vectors - stale if self._is_provoked(each, body, changes_text=changes_text)]
        if blanks:
            yield from update_object(apis, _with_vectors(first, stored, kept), {}, level)
            found = yield from self._check_kept(apis, first, stored, kept, level)
            body = body | {"properties": dict.fromkeys(blanks)}
            kept = [*server_vectors] if "tenant" in body or apis.is_local_mode else []  # these would embed again
            stored = found or ((yield from _read_if_possible(body, level)) if kept else {})
        yield from update_object(apis, _with_vectors(body, stored, kept), references, level, sent)
        yield from self._check_kept(apis, body, stored, kept, level)

    def _check_kept(
        self, apis: ServerApis, body: JsonObject, stored: JsonObject, kept: Collection[str], level: str | None
    ) -> Flow[JsonObject]:
        """Check if the `kept` vectors of `stored`, sent with `body`, undid another writer's. Return what was read.

        With a tenant, an empty patch then embeds the object again. Otherwise only a changed text would, and writing one
        could undo a change too. The patch is stored by now, so no failure is raised.
        """
        sent = {name: vector for name, vector in vectors_of(stored).items() if name in kept}
        found = (yield from _read_if_possible(body, level)) if sent else {}
        old, new = section(stored, "properties"), section(found, "properties")
        theirs = {
            name: new.get(name) for name in {*old, *new} - {*body["properties"]} if old.get(name) != new.get(name)
        }
        if not any(vectors_of(found).get(name) == sent[name] for name in self.computed_from(theirs) & sent.keys()):
            return found
        if "tenant" in body:
            with suppress(WeaviateBaseError):
                yield from update_object(apis, body | {"properties": {}}, {}, level)
                return {}
        _LOG.warning(
            "Another writer changed a text of %s %s during an update, so the object has the vector of the former text. "
            "Delete the object, and store it again.",
            self._name,
            body["id"],
        )
        return found

    def changes_text(self, values: JsonObject, stored: JsonObject) -> bool:
        """Return True if `values` give the object `stored` a new text. A removal does not count."""
        changed = self._changed(values, stored)
        return any(values[name] is not None and self._is_text(name, values[name]) for name in changed)

    def _is_provoked(self, vector: str, body: JsonObject, *, changes_text: bool) -> bool:
        """Return True if the server computes `vector` again for a patch that changes none of its sources."""
        return "tenant" in body or (changes_text and (vector != UNNAMED or bool(self._listed_sources(vector))))

    def changes_source(self, values: JsonObject, stored: JsonObject) -> bool:
        """Return True if writing `values` to the object `stored` changes a source property of a computed vector."""
        changed = self._changed(values, stored)
        return any(self._is_source(name, values[name], vector) for name in changed for vector in self.computed)

    def computed_from(self, values: JsonObject) -> set[str]:
        """Return the names of the vectors that a vectorizer computes from one of these values."""
        vectors: set[str] = set()
        for name, value in values.items():
            vectors.update(vector for vector in self.computed if self._is_source(name, value, vector))
        if DEFAULT_VECTOR in vectors:  # that vector is read under both names
            vectors.add(UNNAMED)
        return vectors

    def _placeholder(self, name: str, vectors: Collection[str], after: JsonObject, filler: str) -> Any:
        """Return a placeholder to write to the text property `name` before removing it, to recompute `vectors`.

        The placeholder is normally an empty string or list. If a vector would have no source text left, the server
        keeps the old vector, or the model provider rejects the request. The placeholder is then `filler`. `after`
        holds the object's properties after the patch.
        """
        is_last = any(
            self._is_source(name, None, vector)
            and not module_settings(self.computed[vector]).get("vectorizeClassName")
            and not any(value and self._is_source(other, value, vector) for other, value in after.items())
            for vector in vectors
        )
        texts = [filler] if is_last else []
        if self._data_type(name).endswith("[]"):
            return texts
        return "".join(texts) or (_INVISIBLE_TEXT if name in self._never_blank else "")

    def _left_to_server(self, body: JsonObject) -> set[str]:
        """Return the names of the computed vectors that the patch `body` does not supply, and leaves to the server."""
        given = vectors_of(body).keys()
        # The unnamed vector of a patch stands for the only named vector of a class.
        supplies_only_vector = UNNAMED in given and len(vectors_by_name(self._definition)) == 1
        if supplies_only_vector or not (given or body["properties"]):
            return set()
        return self.computed.keys() - given

    def _needs_workaround(self, body: JsonObject) -> bool:
        """Return True if a patch triggers a server bug that recomputes a vector needlessly or leaves it stale."""
        for vector in self._left_to_server(body):
            for name, value in body["properties"].items():
                if self._is_source(name, value, vector):
                    if value is None:  # the removed text would stay in the vector
                        return True
                elif self._is_provoked(vector, body, changes_text=self._is_text(name, value)):
                    return True
            if "tenant" in body:
                return True
        return False

    def _changed(self, values: JsonObject, stored: JsonObject) -> set[str]:
        """Return the names in `values` that differ from the stored object. Removing an empty text is not a change."""
        wanted = ObjectContent.of(orjson.loads(encode_json({"properties": values}, "changes")))
        found = ObjectContent.of(stored)
        unequal = differences(wanted, found, self._definition) & values.keys()
        return {name for name in unequal if values[name] is not None or found.properties.get(name) not in ("", [])}

    def _listed_sources(self, vector: str) -> list[str]:
        """Return the source properties that a vector's settings list, including the fields of multimodal models."""
        settings = module_settings(self.computed[vector]).items()
        return [
            name for key, names in settings if key == "properties" or key.endswith("Fields") for name in names or ()
        ]

    def _is_source(self, name: str, value: Any, vector: str) -> bool:
        """Return True if the property `name` is an input of the vectorizer of `vector`."""
        if listed := self._listed_sources(vector):
            return name in listed
        return self._is_text(name, value) and not self._is_skipped(name, vector)

    def _is_skipped(self, name: str, vector: str) -> bool:
        settings = section(section(self._properties.get(name, {}), "moduleConfig"), module_of(self.computed[vector]))
        return settings.get("skip") is True  # servers ignore "true" and 1

    def _is_text(self, name: str, value: Any) -> bool:
        """Return True for a text property. For a property that is not in the class yet, guess from `value`."""
        if name in self._properties:
            return self._data_type(name) in _TEXTS
        return value is None or isinstance(value, (str, list, tuple))

    def _data_type(self, name: str) -> str:
        return data_type_of(self._properties[name]) if name in self._properties else ""


def update_one(
    connection: BaseConnection,
    body: JsonObject,
    references: Mapping[str, list[JsonObject]],
    level: str | None,
    sent: Sent | None,
    class_name: object,
) -> Flow[None]:
    """Patch an object for `data_object.update`. Only a patch that removes a source text gets a workaround.

    If a read or the embedding for that workaround fails, the plain patch is sent, and the reason is logged.
    """
    apis, name = connection.apis, body["class"]
    plain = partial(update_object, apis, body, references, level, sent)
    if not (connection.repairs and apis.has_modules) or apis.is_local_mode or apis.peer.expects_fixed_requests:
        return (yield from plain())
    body = body | {"properties": {property_name_of(key): value for key, value in body["properties"].items()}}
    model = type(sent.model) if sent else class_name
    declared = _declared(model) if isinstance(model, type) else None
    if declared:
        log_once([*declared.unseen_sources(body), *declared.embedded_dates(body)])
    removes = "vector" not in body and any(value is None for value in body["properties"].values())
    if not (declared.removes_source(body) if declared else removes):
        log_once(declared.needless_vectors(body) if declared else ())
        return (yield from plain())
    try:
        definition = yield from _definition(Catalog.of(connection), name)
        vectors = KeptVectors(name, definition, exposed_properties(connection, definition, None))
        stored = (yield from _read(body, level)) if vectors.removes_source(body) else None
    except WeaviateTimeoutError:  # a single call fails within its timeout
        raise
    except WeaviateBaseError:
        definition = stored = None
    if stored is None:
        yield from plain()
        if definition is None:
            log_once([_stays(name, "could not read the class or the object (read_collections, read_data)")])
        return None
    log_once(vectors.embedded_dates(body))
    try:
        # A cancelled call leaves the filler stored, and no job reports that. So it must not be a word.
        yield from vectors.patch_stored(apis, body, references, level, sent, stored, _INVISIBLE_TEXT)
    except UnexpectedStatusCodeException as error:
        needs_embedding = "tenant" in body or vectors.changes_text(body["properties"], stored)
        if needs_embedding or not is_failed_embedding(str(error)):
            raise
        yield from plain()
        log_once([_stays(name, "got an error from the vectorizer, which may lack its API key")])
    return None


def log_embedded_dates(definition: JsonObject) -> None:
    """Log if updates will embed the dates or uuids of a new class. Later, only a copy of the class can prevent that."""
    log_once(KeptVectors(definition["class"], definition).embedded_dates())


def log_once(texts: Iterable[str]) -> None:
    """Log each message once in a process. They are no warnings, because right programs can get them too."""
    for text in texts:
        _log(text)


@lru_cache(maxsize=1000)
def _log(text: str) -> None:
    _LOG.warning("%s", text)


def _stays(class_name: str, reason: str) -> str:
    return (
        f"An update set a property of {class_name} to None. If a vectorizer has embedded that text, it stays in the "
        f"vector, because the client {reason}."
    )


def _definition(catalog: Catalog, name: str) -> Flow[JsonObject | None]:
    """Return a recent definition of a class. If the lookup is refused or fails, don't repeat it for a minute."""
    if catalog.recall(("unreadable", name)).is_current:
        return None
    definition = None
    with suppress(UnexpectedStatusCodeException):
        definition = yield from catalog.recent_class(name)
    if definition is None:
        catalog.keep(("unreadable", name), value=True)
    return definition


@lru_cache(maxsize=1000)
def _declared(model: type) -> KeptVectors | None:
    """Return the vectors of a typed class, or None if it leaves a vectorizer to the server's default."""
    from weaviate.classes.class_definition import definition_of
    from weaviate.classes.record import Model

    definition = definition_of(model) if issubclass(model, Model) else {}
    vectors = vectors_by_name(definition).values()
    is_known = vectors and all(each.get("vectorizer") for each in vectors)
    return KeptVectors(definition["class"], definition) if is_known else None


def _with_vectors(body: JsonObject, stored: JsonObject, names: Collection[str]) -> JsonObject:
    kept = {name: vector for name, vector in vectors_of(stored).items() if name in names}
    return body | vector_fields(kept | vectors_of(body))


def _read(body: JsonObject, level: str | None) -> Flow[JsonObject | None]:
    read = get_object(body["id"], body["class"], include="vector", consistency_level=level, tenant=body.get("tenant"))
    return when_loaded(body["class"], read)


def _read_if_possible(body: JsonObject, level: str | None) -> Flow[JsonObject]:
    try:
        return (yield from _read(body, level)) or {}
    except WeaviateBaseError:
        return {}
