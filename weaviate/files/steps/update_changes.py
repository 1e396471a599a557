"""Converts the rows of `batch.update_objects` to patches.

Rows are read as in an import, with these differences:

* None removes a property, and so does a blank text that the server can't index.
* An empty cell and the text that `null=` names remove a property in a sync, and otherwise leave it unchanged.
* An unset field of a pydantic model and an unchanged field of a typed object also leave the property unchanged.
* A computed field is written only if all fields of its model are set, and the class has a property for it.
* The key column is written to an existing object only if the class has a property for it. If the rows have an `id`
  column in addition to the key column, that `id` is never written to an existing object.
* `sourceId` is written only if the class has that property, or if the update creates the class.
* A property that the class lacks is reported. For a typed class or with `validation="schema"`, the row fails.
"""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from typing import Any

from weaviate._core.arguments import get_valid_uuid
from weaviate._core.definitions import (
    ABOUT,
    UNNAMED,
    dropped_vectors,
    has_only_default_vector,
    omit,
    properties_by_name,
    section,
    vectors_by_name,
)
from weaviate._core.hints import did_you_mean
from weaviate._core.objects import EXTRA_KEYS_ADVICE, ColumnVector, ExtraRow, vector_fields, vectors_of
from weaviate._core.server_faults import harmed_by_blank_texts
from weaviate._core.tokenization import has_blank_text
from weaviate._core.value_errors import RefusedValueError
from weaviate._given.computed_fields import computed_columns, takes_computed
from weaviate._given.object_tenants import check_tenant, tenant_of
from weaviate._given.typed_checks import check_declared
from weaviate._given.typed_objects import Sent, model_of, whole_values
from weaviate._given.user_models import is_pydantic, model_properties
from weaviate._objects import objects
from weaviate._objects.expired_objects import ExpiringClass
from weaviate._objects.kept_vectors import KeptVectors
from weaviate._server.catalog import ClassLookUp
from weaviate._server.embed import Embed, single_embeds, text_name, text_names
from weaviate._write.values import blank_is_none
from weaviate.files.import_report import ROW_ERRORS, Note
from weaviate.files.options.given_vectors import text_column
from weaviate.files.plan.row_reader import RowReader
from weaviate.files.rows import detached
from weaviate.files.sinks.patches import Change
from weaviate.files.steps.destination import ReadPart
from weaviate.files.steps.job_context import JobContext
from weaviate.files.values.column_names import ALL_NAMED, EXTRA_COLUMN
from weaviate.files.values.conversions import named_vectors
from weaviate.types import JsonObject, is_list_or_tuple, is_mapping


class Changes:
    """Builds a `Change` for each row of an update. `tenant` is the call's argument, not the client's default."""

    def __init__(self, job: JobContext, tenant: str | None) -> None:
        self._request = job.request
        self._tenant = tenant
        self._job = job
        self._main = job.main
        self._definition = definition = job.main.plan.definition
        self._known = properties_by_name(definition or {})
        is_hidden = definition is None and job.main.may_have_objects
        self.definition: JsonObject | None = None if is_hidden else (definition or {"properties": []})
        """The class, which has no properties if it does not exist. None if the client may not read it."""
        never_blank = harmed_by_blank_texts(definition or {}, job.connection.apis.release)
        self.vectors = KeptVectors(job.request.class_name, self.definition, never_blank)
        self._blank_is_none = blank_is_none(job.target_of(job.main), definition)

    def of_part(self, read: ReadPart) -> list[Change]:
        """Return a change for each row. The change for an invalid row has `error` set."""
        part = read.part
        embedded = {name: self._sources_of(embed) for name, embed in self._request.given_vectors.embeds.items()}
        found: list[Change] = []
        for position, number in enumerate(read.numbers):
            item = part.items[position] if part.items else part.rows[position]
            try:
                change = self._of_row(read, position, item)
            except (*ROW_ERRORS, InterruptedError) as error:
                given = item if part.items else read.destination.reader.readable(item)
                place = {"class": self._request.class_name, "id": read.entries[position][1] or self._own_uuid(item)}
                body = place | {"tenant": self._request.tenant, "properties": given}
                change = Change(number, body, {}, error=error)
            if self._request.creates:
                subjects = self._request.given_class, change.typed
                expiring = ExpiringClass.of(self._job.connection, change.body.get("tenant"), self._job.level, *subjects)
                change = change._replace(expiring=expiring)
            found.append(change._replace(line=part.lines[position] if part.lines else None, embedded=embedded))
        return found

    def for_matches(self, read: ReadPart) -> Change:
        """Return the change that all matches of a filter share. `read` has the new values as its only row.

        Raises for a value that no match would get, such as "" for a number.
        """
        (change,) = self.of_part(read)
        if change.error:
            raise change.error
        reader, names = read.destination.reader, read.destination.plan.names
        others = {EXTRA_COLUMN, *reader.vector_columns.values()}
        for name, value in omit(read.part.rows[0], *others).items():
            if not (value is None or names.is_excluded(name) or reader.properties.get(name) in read.entries[0][0]):
                raise RefusedValueError(
                    f"no property takes {value!r:.80} as {name}: correct it, or give None to remove one"
                )
        return change

    def _of_row(self, read: ReadPart, position: int, item: Any) -> Change:
        """Return the change for the row at `position` in `read`. Raise if the row is invalid."""
        request = self._request
        number = read.numbers[position]
        values, uuid, vector = read.entries[position]
        tenant = tenant_of(self._tenant, request.tenant, item.__class__)
        tenant = check_tenant(item, tenant) if self._tenant is None else tenant
        if isinstance(values, Exception):
            raise values
        model = model_of(item, request.given_class)
        check_declared(model, vector=vector)
        if sent := Sent.of(item):
            if (read.part.sent_at(position) or sent).revision != sent.revision:
                self._refuse_late_change()
            return self._of_typed(number, sent, uuid, vector, tenant)
        values = detached(values)
        blanks = self._blanks_in(values)
        references = {name: _beacons(name, it) for name, it in values.items() if self._is_reference(read, name, it)}
        uuid = get_valid_uuid(uuid)
        creation = objects.object_body(values | references, request.class_name, uuid, _plain_vector(vector), tenant)
        if blanks:
            creation["properties"] = omit(creation["properties"], *blanks)
        properties, vectors = self._patch_values(read, position, item, creation, blanks)
        extra_names = list(section(read.part.rows[position], EXTRA_COLUMN))
        self._check_names(omit(properties, *extra_names), is_closed=self._main.plan.is_closed)
        check_declared(model, properties, is_update=True)
        if self._main.plan.is_closed and request.creates and not request.is_strict:  # a new object gets defaults too
            self._check_names(omit(creation["properties"], *extra_names), is_closed=False)
        if self._definition is not None and "vector" in properties.keys() - self._known.keys():
            raise TypeError(f"vector must be a list of numbers or an array, {properties['vector']!r:.80} was given")
        body = omit(creation, "vector", "vectors") | {
            "properties": omit(properties, *references),
            **vector_fields(vectors),
        }
        replaced_references = {name: references[name] for name in references if name in properties}
        extra_row = item if type(item) is ExtraRow else None
        return Change(number, body, replaced_references, creation=creation, extra_row=extra_row)

    def _refuse_late_change(self) -> None:
        """Raise if the update can't take a typed object that the program has changed since it was read."""
        if self._request.given_vectors.embeds:
            raise ValueError("the object was changed while it waited for its vector: update it again")
        if self._request.delete_missing is not None:
            raise ValueError("the object was changed after the sync had taken it: make a new object for each row")

    def _of_typed(self, number: int, sent: Sent, uuid: str, vector: Any, tenant: str | None) -> Change:
        """Return the change for a typed object. `uuid` comes from its key, and is "" without one."""
        from weaviate.classes.record_writes import refuse_if_moved, uuids_to_try

        request = self._request
        typed = sent.model
        if request.tenant is None or request.uuid is None:
            refuse_if_moved(typed, request.tenant)
        *own_uuids, uuid = uuids_to_try(typed, tenant, uuid) if request.uses_own_uuid(typed) else [uuid]
        body, patch = objects.typed_update_body(typed, request.class_name, uuid, _plain_vector(vector), tenant)
        if not request.creates:  # an upsert may create the whole object, which only its response shows
            patch.refuse(typed)
        body |= {"properties": self._typed_patch(body["properties"])}
        change = Change(number, body, patch.references, sent, own_uuids=own_uuids, patch=patch)
        self._check_names(change.whole_body["properties"], is_closed=request.is_strict)
        check_declared(type(typed), body["properties"], is_update=True)
        return change

    def _own_uuid(self, item: Any) -> str:
        """Return the uuid of a typed object that needs no key, or "" for other rows."""
        if not self._request.uses_own_uuid(item):
            return ""
        from weaviate.classes.record import knows_uuid, uuid_of

        return uuid_of(item) if knows_uuid(item) else ""

    def _patch_values(
        self, read: ReadPart, position: int, item: Any, creation: JsonObject, blanks: list[str]
    ) -> tuple[JsonObject, JsonObject]:
        """Return the properties and the vectors that a row writes to an existing object.

        `creation` is the body that would create the object. It may have more values, such as a model's defaults.
        """
        reader = read.destination.reader
        row: JsonObject = read.part.rows[position]
        computed, unset = self._columns_of_model(item, row)
        places = {name: place for name, place in reader.properties.items() if place and name in row}
        removed = dict.fromkeys([*read.removed_properties(position), *blanks])
        plan = read.destination.plan
        keys = (name for name in places if plan.columns[name].is_key)
        known = plan.properties if plan.creates_class else self._known
        only_created = {name for name in keys if places[name] not in known or plan.names.is_spare_id(name)}
        only_created |= {name for name in places.keys() & computed if not self._takes_computed(places[name])}
        skipped = [place for name, place in places.items() if name in unset or name in only_created]
        properties = omit(removed | creation["properties"], *skipped)
        return properties, omit(vectors_of(creation), *self._vectors_left_out(reader, row, unset))

    def _vectors_left_out(self, reader: RowReader, row: JsonObject, unset: set[str]) -> list[str]:
        # A row from a query result has the vectorizer's vector for the old text. That stale vector is not sent back.
        echoed = {*self.vectors.rules.computed} if ABOUT in row else set[str]()
        if echoed and has_only_default_vector(self._definition):
            echoed.add(UNNAMED)
        # An unset field keeps the stored text, so the vector of its default is only for a new object.
        left_out = [
            name
            for name, embed in self._request.given_vectors.embeds.items()
            if unset
            and any(
                text_name(each) and text_column(each, row, reader.properties, self._request.in_python) in unset
                for each in single_embeds(embed)
            )
        ]
        for name, column in reader.vector_columns.items():
            if column in unset or (name in echoed and column.startswith(ABOUT)):
                left_out += named_vectors(row[column]) if name == ALL_NAMED else [name]
        return left_out

    def _columns_of_model(self, item: Any, row: JsonObject) -> tuple[set[str], set[str]]:
        """Return the columns of an upsert's row that a pydantic model has computed, and those of its unset fields."""
        request = self._request
        if not (request.creates and is_pydantic(item)):
            return set(), set()
        computed = self._columns_of(computed_columns(item, request.given_class).values(), row)
        given = self._columns_of(model_properties(item, request.given_class, only_given=True), row)
        return computed, row.keys() - given - computed

    def _takes_computed(self, name: str) -> bool:
        """Return True if the class has a property for a computed field, or if this upsert creates the class."""
        class_name = self._request.given_class or self._request.class_name
        found = ClassLookUp(self._definition, may_exist=True)
        return self._main.plan.creates_class or takes_computed(name, class_name, found)

    def _columns_of(self, keys: Iterable[str], row: JsonObject) -> set[str]:
        """Return the columns of a row that come from these keys of a model's dump."""
        request = self._request
        given = set(keys)
        # The row spells a property as `rename` does.
        given |= {name for name in request.options.get("rename") or () if request.in_python.get(name) in given}
        return {name for name in row if name in given or name.partition(".")[0] in given}

    def _typed_patch(self, values: JsonObject) -> JsonObject:
        """Return the changes of a typed object as the patch of a row has them. Such an object is not read as a row."""
        missing = self._null_texts_in(values)
        if self._request.keeps_values_of_empty_cells:
            return omit(values | dict.fromkeys(self._blanks_in(values)), *missing)
        return values | dict.fromkeys([*self._blanks_in(values), *missing])

    def _null_texts_in(self, values: JsonObject) -> list[str]:
        """Return the properties that have the text which `null=` names."""
        return [name for name, value in values.items() if self._main.plan.edits.is_null(value)]

    def _blanks_in(self, values: JsonObject) -> list[str]:
        """Return the properties with a blank text that counts as None."""
        return [name for name in self._blank_is_none if isinstance(it := values.get(name), str) and has_blank_text(it)]

    def _is_reference(self, read: ReadPart, name: str, value: Any) -> bool:
        """Return True if a value is a list of cross-references.

        The server appends the references in a patch. The client sends them separately and replaces the stored
        references, so that an update is idempotent.
        """
        if name in read.destination.plan.properties:
            return name in read.destination.reader.references and is_list_or_tuple(value)
        return is_list_or_tuple(value) and any(is_mapping(item) and "beacon" in item for item in value)

    def _check_names(self, properties: JsonObject, *, is_closed: bool) -> None:
        """Report properties that the class lacks, because auto-schema would add a misspelled name permanently.

        With `is_closed`, an unknown top-level property raises `ValueError` instead. An unknown nested property raises
        only if `validation="schema"` is set in addition.
        """
        if self._definition is None or self._main.plan.creates_class:
            return
        for path, known in _unknown_names(properties, self._known):
            is_nested = "." in path
            if path in self._main.plan.inferred and not self._main.plan.is_closed:
                continue  # the plan's notes have already reported this property
            hint = did_you_mean(path.rpartition(".")[2], known) or "."
            problem = f"{self._request.class_name} has no property {path!r}{hint}"
            if is_closed and (self._request.is_strict or not is_nested):
                advice = "Correct the name, leave the field out, or add the property to the class"
                if isinstance(self._request.given_class, type) and not is_nested:
                    advice += f". {EXTRA_KEYS_ADVICE}"
                raise ValueError(f"{problem} {advice}")
            self._job.say(Note(f"{problem} The server adds what is missing"))

    def creation(self, change: Change) -> JsonObject:
        """Return the body that an upsert sends if the object is missing. Unlike the patch, it may have defaults."""
        body = _creation_body(change, self._definition or {}, self.vectors)
        if change.typed:
            values = body["properties"]
            body |= {"properties": omit(values, *self._null_texts_in(values), *self._blanks_in(values))}
        check_declared(model_of(change.typed, self._request.given_class), body["properties"])
        if self._request.is_strict:
            extra_names = change.extra_row.extra_names if change.extra_row else ()
            self._check_names(omit(body["properties"], *extra_names), is_closed=True)
        return body

    def _sources_of(self, embed: Embed) -> list[str]:
        """Return the properties whose texts an `Embed` reads. It may name one by its column, or as Python does."""
        if not text_names(embed):
            return []
        places = self._main.reader.properties
        sources: list[str] = []
        for each in single_embeds(embed):
            name = str(text_name(each))
            with suppress(ValueError):  # a typed object has no columns
                name = places[text_column(each, places, places, self._request.in_python)] or name
            sources.append(self._request.in_python.get(name, name))
        return sources


def _unknown_names(
    values: Mapping[str, Any], known: Mapping[str, JsonObject], prefix: str = ""
) -> Iterator[tuple[str, list[str]]]:
    """Yield the path of each value that has no property in `known`, and the valid names at that level of nesting.

    An unknown key of a nested object is skipped if its value is None. `prefix` is the path of the enclosing nested
    object, such as "address.".
    """
    for name, value in values.items():
        if name not in known:
            if value is not None or not prefix:
                yield f"{prefix}{name}", list(known)
        elif nested := properties_by_name(known[name]):
            items = value if is_list_or_tuple(value) else [value]
            for item in filter(is_mapping, items):
                yield from _unknown_names(item, nested, f"{prefix}{name}.")


def _creation_body(change: Change, definition: JsonObject, kept: KeptVectors) -> JsonObject:
    """Return the body that creates the object. For a typed object, it has all properties, changed or not."""
    body = change.creation or change.body
    if change.typed is None:
        return body
    from weaviate.classes.record_writes import current_vectors, given_values

    whole = objects.object_body(whole_values(change.typed), body["class"], body["id"], None, body.get("tenant"))
    properties = {name: value for name, value in whole["properties"].items() if value is not None}
    vectors = vectors_of(body)
    supplies_only_vector = UNNAMED in vectors and len(vectors_by_name(definition)) == 1
    if not supplies_only_vector:
        outdated = kept.rules.computed_from(given_values(change.typed))
        vectors = omit(current_vectors(change.typed, outdated), *dropped_vectors(definition)) | vectors
    return whole | {"properties": properties} | vector_fields(vectors)


def _plain_vector(vector: Any) -> Any:
    """Return a copy of a vector, or of a dict of named vectors, in a format that single-object writes accept."""
    if is_mapping(vector):
        return {name: _plain_vector(each) for name, each in vector.items() if each is not None} or None
    return vector.tolist() if isinstance(vector, ColumnVector) else detached(vector)


def _beacons(name: str, items: Any) -> list[JsonObject]:
    """Return references as `{"beacon": ...}` dicts, or raise `ValueError` if an item is not a beacon.

    This check runs before the patch is sent, so an invalid reference leaves the whole object unchanged.
    """
    beacons = [item.get("beacon") if is_mapping(item) else item for item in items]
    for item, beacon in zip(items, beacons, strict=True):
        if not isinstance(beacon, str) or "://" not in beacon:
            raise RefusedValueError(
                f'the reference {item!r:.80} in {name} is not a beacon: give "weaviate://localhost/CLASS/UUID", '
                "or leave the property out to keep its references"
            )
    return [{"beacon": beacon} for beacon in beacons]
