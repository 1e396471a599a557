"""Decides what an update must do to the vectors that a vectorizer computes. This module sends no requests.

After a write, a vector is the user's own, or the one that a new object with those values would get. Single updates,
bulk updates and local mode all ask `VectorRules`. `kept_vectors` sends the patches, and `vector_notices` words what
can't be corrected.

The server compares the old and the new texts to decide whether it embeds an object again, and has these bugs:

* It compares before it removes the properties that are set to null, so a removed text stays in the vector.
* In a patch with a tenant, older releases don't find the old object, and always embed (`TENANT_PATCH_EMBEDS`).
* It may compare texts that are not a source of the vector. Since the fix of `WRONG_SOURCES_COMPARED`, only a
  vector of multi2vec-bind is affected.
* It keeps the old vector if nothing is left to embed.
* It does not compare sources that are not texts. Since the same fix, it misses only a removed value.
* It reads stored dates and uuids as strings, so a patch embeds them, unlike a write of the whole object.

A bulk update empties a text before removing it, and sends the stored vectors with the patch. A single update refuses
to remove a text, and `own_vectors` keeps its vectors. Both refuse to leave nothing to embed, and to remove a text of a
multimodal vector. The last two bugs have no workaround in a patch: it would have to write values that the caller did
not give, and could undo another writer's change. So an update that is sure to leave a former value in a vector is
refused.
https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/merge.go#L247
https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/modules/compare.go#L113
https://github.com/weaviate/weaviate/blob/v1.41.3/usecases/modules/compare.go#L152
"""

from collections.abc import Collection
from operator import length_hint
from typing import Any, NamedTuple

import orjson

from weaviate._core.arguments import DEFAULT_VECTOR
from weaviate._core.definitions import (
    UNNAMED,
    data_type_of,
    has_index,
    module_of,
    module_settings,
    properties_by_name,
    section,
    vectors_by_name,
    without_dropped_vectors,
)
from weaviate._core.objects import ObjectContent, differences, vectors_of
from weaviate._core.server_faults import TENANT_PATCH_EMBEDS, WRONG_SOURCES_COMPARED
from weaviate.connect.encoding import encode_json
from weaviate.types import JsonObject

_TEXTS = frozenset({"text", "string", "text[]", "string[]"})
_BLOBS = frozenset({"blob", "blobHash"})

_INVISIBLE_TEXT = "\N{ZERO WIDTH SPACE}"
"""The placeholder for the tokenization "field", which does not trim it. So it does not run into `BLANK_TEXT`."""


def _embeds_only_texts(release: tuple[int, ...]) -> bool:
    """Return True for a release that embeds no listed number, and that also sends an empty text to the provider.

    https://github.com/weaviate/weaviate/blob/v1.33.0/usecases/modulecomponents/vectorizer/object_texts.go
    """
    return () < release < (1, 33)


def _is_filled(value: object) -> bool:
    """Return False for None, and for an empty text or list. Unlike `bool`, this accepts a numpy array, and 0."""
    return value is not None and length_hint(value, 1) > 0


def always_embeds(body: JsonObject, release: tuple[int, ...]) -> bool:
    """Return True if a server of this release computes each vector that the patch lacks, whatever the patch changes."""
    return "tenant" in body and TENANT_PATCH_EMBEDS.is_in(release)


class PatchPlan(NamedTuple):
    """The plan for the patches of one stored object.

    `placeholders` has a value for each text that is emptied first, and removed by a second patch. `kept` names the
    vectors whose sources stay the same. `sent_back` names those of them that the server would compute again.
    """

    placeholders: JsonObject
    kept: set[str]
    sent_back: set[str]


def indexed_vectors(definition: JsonObject) -> set[str]:
    """Return the named vectors of a class that have an index."""
    vectors = section(definition, "vectorConfig")
    return {name for name in vectors if has_index(section(vectors, name))}


class VectorRules:
    """Knows what the computed vectors of a class are made of, and what a server does to them in a patch.

    `computed` has the settings of each vector that a vectorizer computes, by name. A *source* is a property that the
    vectorizer embeds. `never_blank` names the properties whose keyword index a blank text would damage. `indexed`
    has the named vectors that have an index.
    """

    def __init__(self, class_name: str, definition: JsonObject, never_blank: Collection[str] = ()) -> None:
        self.class_name = class_name
        self._definition = definition
        self._never_blank = never_blank
        self._properties = properties_by_name(definition)
        vectors = vectors_by_name(without_dropped_vectors(definition)).items()
        self.indexed = indexed_vectors(definition)
        self.computed = {
            name: settings for name, settings in vectors if module_of(settings) not in {"none", "ref2vec-centroid"}
        }

    # What the vectors are made of

    def computed_from(self, values: JsonObject) -> set[str]:
        """Return the names of the vectors that a vectorizer computes from one of these values."""
        vectors: set[str] = set()
        for name, value in values.items():
            vectors.update(vector for vector in self.computed if self._is_source(name, value, vector))
        if DEFAULT_VECTOR in vectors:  # that vector is read under both names
            vectors.add(UNNAMED)
        return vectors

    def outdated(self, values: JsonObject, stored: JsonObject) -> set[str]:
        """Return the computed vectors of the object `stored` whose sources a write of `values` changes."""
        return self.computed_from(self._changes(values, stored))

    def _changes(self, values: JsonObject, stored: JsonObject) -> JsonObject:
        """Return the items of `values` that differ from the stored object. Removing an empty text is not a change."""
        wanted = ObjectContent.of(orjson.loads(encode_json({"properties": values}, "changes")))
        found = ObjectContent.of(stored)
        unequal = differences(wanted, found, self._definition)
        return {
            name: value
            for name, value in values.items()
            if name in unequal and (value is not None or found.properties.get(name) not in ("", []))
        }

    def _is_source(self, name: str, value: Any, vector: str) -> bool:
        if listed := self._listed_sources(vector):
            return name in listed
        return self._is_text(name, value) and not self._is_skipped(name, vector)

    def _listed_sources(self, vector: str) -> list[str]:
        """Return the source properties that a vector's settings list, including the fields of multimodal models."""
        settings = module_settings(self.computed[vector]).items()
        return [
            name for key, names in settings if key == "properties" or key.endswith("Fields") for name in names or ()
        ]

    def _listed_properties(self, vector: str) -> list[str]:
        """Return the sources that a vector lists as `properties`, which are the ones that newer servers compare."""
        return module_settings(self.computed[vector]).get("properties") or []

    def _computed_from_blobs(self, values: JsonObject) -> set[str]:
        """Return the vectors that list no sources, and so embed a blob among these values as if it were a text."""
        blobs = [name for name, value in values.items() if value is not None and self._data_type(name) in _BLOBS]
        unlisted = [vector for vector in self.computed if not self._listed_sources(vector)]
        return {vector for vector in unlisted for name in blobs if not self._is_skipped(name, vector)}

    def _is_skipped(self, name: str, vector: str) -> bool:
        by_module = section(self._properties.get(name), "moduleConfig")
        settings = section(by_module, module_of(self.computed[vector]))
        return settings.get("skip") is True  # servers ignore "true" and 1

    def _has_text(self, values: JsonObject) -> bool:
        return any(value is not None and self._is_text(name, value) for name, value in values.items())

    def _is_text(self, name: str, value: Any) -> bool:
        """Return True for a text property. For a property that is not in the class yet, guess from `value`."""
        if name in self._properties:
            return self._data_type(name) in _TEXTS
        return value is None or isinstance(value, (str, list, tuple))

    def _data_type(self, name: str) -> str:
        return data_type_of(self._properties[name]) if name in self._properties else ""

    # What a server does with the plain patch `body`

    def left_to_server(self, body: JsonObject) -> set[str]:
        """Return the names of the computed vectors that the patch does not supply, and leaves to the server."""
        given = vectors_of(body).keys()
        # The unnamed vector of a patch stands for the only named vector of a class.
        supplies_only_vector = UNNAMED in given and len(vectors_by_name(self._definition)) == 1
        if supplies_only_vector or not (given or body["properties"]):
            return set()
        return self.computed.keys() - given

    def keeps_removed_text(self, body: JsonObject) -> bool:
        """Return True if the patch removes a text that would stay in a vector."""
        values: JsonObject = body["properties"]
        removed = {name: None for name, value in values.items() if value is None and self._is_text(name, None)}
        return bool(self.left_to_server(body) & self.computed_from(removed))

    def emptied_vectors(self, body: JsonObject) -> list[str]:
        """Return the named vectors that the server deletes, because the patch empties every source that they list."""
        if len(vectors_by_name(self._definition)) < 2:  # the server keeps an only vector
            return []
        empty = {name for name, value in body["properties"].items() if value is not None and not _is_filled(value)}
        return [
            vector
            for vector in sorted(self.left_to_server(body) & self.indexed)
            if (listed := self._listed_properties(vector))
            and empty.issuperset(listed)
            and module_settings(self.computed[vector]).get("vectorizeClassName") is False
        ]

    def textless_vectors(self, body: JsonObject, stored: JsonObject, release: tuple[int, ...]) -> set[str]:
        """Return the vectors that the server leaves as they are, because the patch sets their last text to "".

        Without the values of `stored`, return those for which that is possible.
        """
        if _embeds_only_texts(release):
            return set()
        values: JsonObject = body["properties"]
        emptied = {name: "" for name, value in values.items() if isinstance(value, str) and not value}
        filled = {name: value for name, value in (section(stored, "properties") | values).items() if _is_filled(value)}
        return {
            vector
            for vector in self.left_to_server(body) & self.computed_from(emptied) - self.computed_from(filled)
            if module_settings(self.computed[vector]).get("vectorizeClassName") is False
            and module_of(self.computed[vector]).startswith("text2vec")
        }

    def embeds_again(self, body: JsonObject, stored: JsonObject, release: tuple[int, ...]) -> bool:
        """Return True if a server of this release is sure to compute each vector whose sources the patch changes."""
        changes = self._changes(body["properties"], stored)
        new_texts = {name: value for name, value in changes.items() if _is_filled(value) and self._is_text(name, value)}
        outdated = self.left_to_server(body) & self.computed_from(changes)
        embedded = self.computed_from(new_texts)
        if () < release < (1, 30):  # 1.24 embeds only for a changed source, even with a tenant
            return outdated <= embedded
        if always_embeds(body, release) or outdated <= embedded:
            return True
        if not embedded:  # no source gets a new text
            return False
        return all(self._compares_all_texts(each, release) for each in outdated - embedded)

    def needless_vectors(self, body: JsonObject, stored: JsonObject | None, release: tuple[int, ...]) -> list[str]:
        """Return the vectors that the server computes again, although the patch changes none of their sources.

        Without the object `stored`, return those for which that is possible.
        """
        values: JsonObject = body["properties"]
        at_risk = self.left_to_server(body) if values else self.computed.keys() - vectors_of(body).keys()
        changes = {} if stored is None else self._changes(values, stored)
        needless: list[str] = []
        for vector in sorted(at_risk - self.computed_from(changes) - self._computed_from_blobs(changes)):
            others = {name: value for name, value in values.items() if not self._is_source(name, value, vector)}
            if self._is_embedded_anyway(vector, body, release, changes_text=self._has_text(others)):
                needless.append(vector)
        return needless

    def ignored_sources(self, body: JsonObject, release: tuple[int, ...]) -> list[str]:
        """Return the sources in the patch that a server of this release embeds, but whose change it misses."""
        sees_changes = always_embeds(body, release) or not WRONG_SOURCES_COMPARED.is_in(release)
        ignored: list[str] = []
        for vector in sorted(self.left_to_server(body)):
            listed = self._listed_properties(vector)
            for name, value in body["properties"].items():
                is_unseen = value is None or (name in listed and not sees_changes)
                is_embedded = self._data_type(name) in _BLOBS or not _embeds_only_texts(release)
                if (
                    is_unseen
                    and is_embedded
                    and not self._is_text(name, value)
                    and self._is_source(name, value, vector)
                ):
                    ignored.append(name)
        return ignored

    def _is_embedded_anyway(
        self, vector: str, body: JsonObject, release: tuple[int, ...], *, changes_text: bool
    ) -> bool:
        """Return True if the server computes `vector` again for a patch that changes none of its sources."""
        return always_embeds(body, release) or (changes_text and self._compares_all_texts(vector, release))

    def _compares_all_texts(self, vector: str, release: tuple[int, ...]) -> bool:
        """Return True if a change of any text makes a server of this release compute `vector` again."""
        if WRONG_SOURCES_COMPARED.is_in(release):
            return vector != UNNAMED or bool(self._listed_sources(vector))
        return (
            module_of(self.computed[vector]) == "multi2vec-bind"
        )  # the other multimodal modules name only their fields

    # What the client sends instead

    def needs_workaround(self, body: JsonObject, release: tuple[int, ...]) -> bool:
        """Return True if the plain patch could compute a vector needlessly, or leave a removed value in it."""
        for vector in self.left_to_server(body):
            if always_embeds(body, release):
                return True
            for name, value in body["properties"].items():
                if self._is_source(name, value, vector):
                    if value is None:
                        return True
                elif self._is_embedded_anyway(vector, body, release, changes_text=self._is_text(name, value)):
                    return True
        return False

    def plan(self, body: JsonObject, stored: JsonObject, release: tuple[int, ...]) -> PatchPlan:
        """Decide how to patch the object `stored` on a server of this release."""
        changes = self._changes(body["properties"], stored)
        vectors = self.left_to_server(body)
        outdated = vectors & self.computed_from(changes)
        after = section(stored, "properties") | body["properties"]
        placeholders = {
            name: self._placeholder(name, outdated, after)
            for name, value in changes.items()
            if outdated and value is None and self._data_type(name) in _TEXTS
        }
        changes_text = bool(placeholders) or self._has_text(changes)
        kept = vectors - outdated - self._computed_from_blobs(changes)
        sent_back = {each for each in kept if self._is_embedded_anyway(each, body, release, changes_text=changes_text)}
        return PatchPlan(placeholders, kept, sent_back)

    def _placeholder(self, name: str, vectors: Collection[str], after: JsonObject) -> Any:
        """Return a placeholder to write to the text property `name` before removing it, to recompute `vectors`.

        The placeholder is normally an empty string or list. If a vector would have no source text left, the server
        keeps the old vector, or the model provider rejects the request. The placeholder is then the class name, which
        the server also embeds for a new object without text. `after` holds the object's properties after the patch.

        A text without tokens won't do: the server leaves its entries in the null and length indexes when it is removed.
        https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/delta_analyzer.go#L169
        """
        is_last = any(
            self._is_source(name, None, vector)
            and not module_settings(self.computed[vector]).get("vectorizeClassName")
            and not any(_is_filled(value) and self._is_source(other, value, vector) for other, value in after.items())
            for vector in vectors
        )
        lacks_tokens = len(self.class_name) < 3 and self._properties[name].get("tokenization") == "trigram"
        filler = self.class_name * 3 if lacks_tokens else self.class_name
        if self._data_type(name).endswith("[]"):
            return [filler] if is_last else []
        if is_last:
            return filler
        return _INVISIBLE_TEXT if name in self._never_blank else ""

    def removed_parts(self, body: JsonObject) -> list[str]:
        """Return the texts that the patch removes from a multimodal vector. Such a model embeds each text apart."""
        settings = [module_settings(self.computed[vector]) for vector in self.left_to_server(body)]
        fields = {name for each in settings for name in each.get("textFields") or ()}
        return [name for name, value in body["properties"].items() if value is None and name in fields]

    def raced_vectors(
        self, values: JsonObject, kept: Collection[str], before: JsonObject, after: JsonObject
    ) -> set[str]:
        """Return the vectors that may not fit the object, because another writer changed it during a patch.

        `before` and `after` are the object as it was read around the patch, which wrote `values`. `kept` names the
        vectors that the patch should not have changed.
        """
        old, new = section(before, "properties"), section(after, "properties")
        others = {name: new.get(name) for name in {*old, *new} - {*values} if old.get(name) != new.get(name)}
        from_others, from_patch = self.computed_from(others), self.computed_from(values)
        old_vectors, new_vectors = vectors_of(before), vectors_of(after)
        raced: set[str] = set()
        for name in self.computed.keys() & new_vectors.keys():
            has_changed = old_vectors.get(name) != new_vectors[name]
            if name in kept and has_changed:  # it is the other writer's, and may lack what the patch wrote
                is_raced = name in from_patch
            elif name in from_others:  # it may be the patch's, and lack what the other writer wrote
                is_raced = True
            else:  # the other writer may have sent the old vector back, over the new one of the patch
                is_raced = bool(others) and name in from_patch and name not in kept and not has_changed
            if is_raced:
                raced.add(name)
        return raced
