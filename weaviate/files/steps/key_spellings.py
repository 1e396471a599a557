"""Finds existing objects whose uuid was derived from another spelling of their key or their class name.

A derived uuid depends on the exact text of both. But the key 101 comes back from an export as 101.0, and an alias is a
second name for a class. New objects must keep getting the uuids that released versions derive. So each row is also
looked up under its other possible uuids. Some uuids can't be guessed, for example in a copy of a class. A sample of the
stored objects reveals that case. The job then searches for the keys of new rows, and stops before a duplicate.

Limits:

* That check does not cover `uuid="content"`.
* With `uuid="content"`, a row with 1 finds an object that was stored with 1.0 only if the sample has such a float.
* If uuids can't be looked up in bulk, as in an update from a generator, only the spellings of the sample are tried.
"""

from __future__ import annotations

import re
from contextlib import suppress
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import data_type_of, section
from weaviate._core.uuids import CONTENT, derived_uuid, is_blank, is_uuid
from weaviate._server.catalog import FIRST_WITH_ALIASES, is_hidden, read_aliases
from weaviate._server.error_texts import is_tenant_missing
from weaviate.data.tenant_list import TenantPager
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateBaseError, WeaviateGraphQLError
from weaviate.files.import_report import Note
from weaviate.files.steps.job_context import Step
from weaviate.files.steps.older_uuids import FormerRows, OlderUuids, may_have_former_rows, report_unread
from weaviate.files.values.cell_formats import ShownCell
from weaviate.files.values.conversions import NUMBER_TYPES, shortened

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from weaviate.connect.flow import Flow
    from weaviate.files.steps.destination import Destination, ReadPart
    from weaviate.files.steps.job_context import JobContext
    from weaviate.types import JsonObject

_SAMPLED_OBJECTS = 20
_WHOLE_NUMBER = re.compile(r"(0|-?[1-9]\d{0,14})(?:\.0+)?", re.ASCII)


class KeySpellings:
    """Computes the uuids under which a class may have stored the object for a key. Call `learn` first.

    `other_names` are the real name and the aliases of the class, except the name that the caller used. `sample` holds
    the uuid and the key of a few stored objects. `strays` are those of them that their key does not lead to.
    """

    def __init__(self, job: JobContext, destination: Destination) -> None:
        plan = destination.plan
        self._destination = destination
        self._job = job
        self._column = plan.names.uuid or ""
        self._property = plan.names.property_of(self._column) if self._column else None
        known = plan.properties.get(self._property or "")
        self._data_type: str | None = data_type_of(known) if known else None
        self._forms: list[tuple[str, bool]] = []
        self.other_names: list[str] = []
        self.sample: list[tuple[str, Any]] = []
        self.strays: list[tuple[str, Any]] = []
        self.contents: dict[str, JsonObject] = {}
        """For `uuid="content"`, the properties of a few stored objects, by uuid. Only read if the class has numbers."""
        self.saw_no_objects = False
        """True if the sample has shown that the class or tenant was empty."""
        self.tries_unseen = True
        """False if only the spellings of the sampled objects are worth a look-up."""

    def learn(self) -> Flow[None]:
        """Read a sample of the stored objects, and the aliases of the class.

        If the server does not allow these reads, report a note and continue, because the writes can still succeed.
        """
        try:
            if self._column or self._has_numbers_in_content():
                self.saw_no_objects = not (yield from self._read_sample())
                if self.saw_no_objects:
                    return
            yield from self._read_names()
        except WeaviateBaseError as error:
            report_unread(self._job, error)

    def _has_numbers_in_content(self) -> bool:
        """Return True if uuids depend on how the source spells numbers. Cells have the spelling of their property."""
        plan = self._destination.plan
        has_numbers = any(data_type_of(item) in NUMBER_TYPES for item in plan.properties.values())
        return has_numbers and plan.request.uuid == CONTENT and not plan.layout.has_cells

    def unseen_uuid(self) -> str | None:
        """Return a uuid that a sampled object would have under another spelling of its key or its class name.

        Examples of other spellings are 101.0 for the key 101, and an alias of the class. Returns None if no sampled
        object has more than one possible uuid. For `uuid="content"`, any uuid will do if the rows may have floats.
        """
        plan = self._destination.plan
        if self.contents and (
            plan.layout.is_cut or any(type(it.first) in {int, float} for it in plan.columns.values())
        ):
            return next(iter(self.contents))
        for uuid, key in self.sample:
            candidates = self._derived(key, self._forms)
            if len(candidates) > 1:
                for other in candidates:
                    if other != uuid:
                        return other
        return None

    def keep_seen(self) -> None:
        """Keep only the spellings of class name and key (101 or 101.0) that give the uuid of a sampled object.

        That saves requests if uuids can't be looked up in bulk. If the sample is empty, all spellings are kept.
        """
        self.tries_unseen = False
        if self.sample:
            self._forms = [
                form for form in self._forms if any(self._derived(key, [form]) == [uuid] for uuid, key in self.sample)
            ]

    def _read_names(self) -> Flow[None]:
        """Read the aliases of the class, and list each combination of a class name and a number format to try."""
        name = self._destination.class_name
        definition = self._destination.plan.definition
        aliases: dict[str, str] = {}
        try:
            aliases = yield from read_aliases(FIRST_WITH_ALIASES)
        except UnexpectedStatusCodeException as error:
            if not is_hidden(error):
                raise
        own = (definition or {}).get("class") or aliases.get(name, name)
        self.other_names = sorted({own, *(alias for alias, target in aliases.items() if target == own)} - {name})
        self._forms = [(each, as_float) for each in (name, *self.other_names) for as_float in (False, True)]

    def _read_sample(self) -> Flow[bool]:
        """Read the uuids and keys of a few objects into `sample`. Return False if there are no stored objects."""
        name, tenant = self._destination.class_name, self._destination.tenant
        properties = [self._property or ""] if self._column else None
        pager = TenantPager(self._job.connection, name, tenant, _SAMPLED_OBJECTS, properties)
        try:
            objects = yield from pager.page("")
        except (UnexpectedStatusCodeException, WeaviateGraphQLError) as error:
            if is_tenant_missing(str(error)):
                return False
            if getattr(error, "status_code", None) in {404, 405, 422}:  # single objects may still be found
                return True
            raise
        if not self._column:
            self.contents.update((item["id"], section(item, "properties")) for item in objects)
        keys = ((item["id"], section(item, "properties").get(self._property or "")) for item in objects)
        self.sample = [(uuid, key) for uuid, key in keys if not is_blank(key)]
        return bool(objects)

    def uuids_of(self, key: Any) -> list[str]:
        """Return the uuids under which the object with this key may be stored, possibly including the default uuid."""
        if key is None or not self._forms:
            return []
        if isinstance(key, ShownCell):  # 0.23.0 read 02134 as 2134, and a merged cell as empty
            return self.uuids_of(key.saved) + self.uuids_of(str(key)) if key.saved else []
        if isinstance(key, str) and self._destination.plan.layout.is_file:
            key = key.strip()
        return self._derived(key, self._forms)

    def _derived(self, key: Any, forms: Sequence[tuple[str, bool]]) -> list[str]:
        """Derive a uuid from the key for each form. A form is a class name, and whether to write 101 as 101.0.

        Only whole numbers have both spellings. In a text property, "1" and "1.0" are different keys.
        """
        is_number = not isinstance(key, str) or self._data_type in NUMBER_TYPES
        if is_number and (whole := _WHOLE_NUMBER.fullmatch(str(key))):
            return [derived_uuid(f"{whole[1]}.0" if as_float else whole[1], name) for name, as_float in forms]
        return [derived_uuid(key, name) for name, as_float in forms if not as_float]

    def check(self, parts: Sequence[ReadPart], older: OlderUuids) -> Flow[None]:
        """Raise `ValueError` if a row has the key of a sampled object, and would be stored under another uuid.

        Call this again for later rows as long as there are `strays`. If most sampled objects are strays, the user gets
        a note even if no row has their keys.
        """
        rows = list(self._keys([read for read in parts if read.destination is self._destination]))
        if not rows:
            return
        self.strays = self.strays or (yield from self._find_strays(rows, older))
        items: list[object] = [item for read in parts for item in read.part.items[:1]]
        item = items[0] if items else dict[str, Any]()
        by_key = {self._comparable(value): (given, value, uuid) for given, value, uuid in rows}
        for uuid, key in [*self.strays, *(yield from self._with_same_keys(rows, older))]:
            row = by_key.get(self._comparable(key))
            if row and uuid not in {row[2], *self.uuids_of(row[0])}:
                if self._is_duplicate(row[1], key):
                    raise ValueError(self._describe(uuid, key, item))
                self._job.say(Note(self._describe(*self.strays[0], item)))
        if 2 * len(self.strays) > len(self.sample):
            self._job.say(Note(self._describe(*self.strays[0], item)))

    def _with_same_keys(self, rows: Sequence[tuple[Any, Any, str]], older: OlderUuids) -> Flow[list[tuple[str, Any]]]:
        """Return the objects that have the key of a new row. Only a class whose sample has strays pays for that."""
        if not (self.strays and self._stays_beside() and self._property and self._data_type):
            return []
        uuids = [[uuid, *self.uuids_of(given)] for given, _, uuid in rows]
        existing = yield from older.find([(self._destination, some) for some in uuids])
        keys = [value for (_, value, _), some in zip(rows, uuids, strict=True) if existing.isdisjoint(some)]
        found = yield from self._job.look_up.with_keys(self._destination, self._property, self._data_type, keys)
        new = set(map(self._comparable, keys))
        return [(uuid, key) for uuid, key in found.items() if self._comparable(key) in new]

    def _stays_beside(self) -> bool:
        """Other sources count an unnamed `id` from 1 too, and a sync deletes the older object."""
        request = self._destination.plan.request
        return bool(request.uuid) and request.creates and request.delete_missing is None

    def _is_duplicate(self, value: Any, stored: Any) -> bool:
        """Return True if a row whose key is like a stored one is sure to leave two objects for one key."""
        return self._stays_beside() and (self._data_type != "text" or value == stored)

    def _find_strays(self, rows: Sequence[tuple[Any, Any, str]], older: OlderUuids) -> Flow[list[tuple[str, Any]]]:
        """Return the sampled objects whose keys lead to no stored object. `rows` show how the source spells keys."""
        sampled = {uuid for uuid, _ in self.sample}
        stored = {self._comparable(key): uuid for uuid, key in self.sample}
        matched = {
            stored[key]: [uuid, *self.uuids_of(given)]
            for given, value, uuid in rows
            if (key := self._comparable(value)) in stored
        }
        suspects = dict(matched)
        # Check all sampled objects only if stored keys give the same uuids as the rows. A stored date, or the number 7
        # for "007", does not show how the rows spell the key.
        are_alike = (given == value or {*self.uuids_of(given)} & {*self.uuids_of(value)} for given, value, _ in rows)
        if self._data_type != "date" and all(are_alike):
            suspects = {uuid: self.uuids_of(key) for uuid, key in self.sample if not is_uuid(key)} | matched
        suspects = {uuid: candidates for uuid, candidates in suspects.items() if sampled.isdisjoint(candidates)}
        existing = yield from older.find([(self._destination, candidates) for candidates in suspects.values()])
        return [(uuid, key) for uuid, key in self.sample if uuid in suspects and existing.isdisjoint(suspects[uuid])]

    def _keys(self, parts: Sequence[ReadPart]) -> Iterator[tuple[Any, Any, str]]:
        """Yield three values for each valid row with a key: the key as given, the key as it is stored, and the uuid."""
        request = self._destination.plan.request
        for read in parts:
            for position, (values, uuid, _) in enumerate(read.entries):
                row = read.part.rows[position]
                if request.uses_own_uuid(read.part.given(position)):
                    continue  # its own uuid may find an object that its key does not lead to
                if not (isinstance(values, Exception) or is_blank(given := row.get(self._column))):
                    yield given, values.get(self._property, given), uuid

    def _comparable(self, key: Any) -> object:
        """Normalize a key, so that different spellings of the same date or number are equal."""
        text = str(key).strip()
        with suppress(ValueError):
            if self._data_type == "date":
                moment = datetime.fromisoformat(text)
                return moment.replace(tzinfo=moment.tzinfo or UTC)
            if self._data_type in NUMBER_TYPES:
                return float(text)
        whole = _WHOLE_NUMBER.fullmatch(text)
        return whole[1] if whole else text

    def _key_in(self, item: object) -> str:
        """Return the Python source that reads the key from a row like `item`, such as `row["isbn"]`, for a message."""
        if hasattr(item, "__getitem__"):
            is_path = self._column in self._destination.plan.edits.found_paths
            keys = self._column.split(".") if is_path else [self._column]
            return "row" + "".join(f'["{key}"]' for key in keys)
        spelling = self._column.replace("_", "").casefold()  # the column of a typed object has the server's name
        names = [name for name in dir(item) if name.replace("_", "").casefold() == spelling and name[0] != "_"]
        attribute = names[0] if names and self._column not in names else self._column
        return f"row.{attribute}"

    def _describe(self, uuid: str, key: Any, item: object) -> str:
        name = self._destination.class_name
        creates = self._destination.plan.request.creates
        effect = "become duplicates" if creates else "are not found"
        return (
            f"{name} has objects whose uuids are not derived from {self._column} as this call derives them, such as "
            f"{uuid} with the {self._property} {shortened(key)}. Rows with such keys {effect}. This happens if the "
            "objects were created with random uuids, after a copy from another class, or if keys are spelled in "
            "another way. Give each row the uuid of its object: "
            f'for a copy, uuid=lambda row: generate_uuid5({self._key_in(item)}, "FormerName"). '
            f'To add the rows anyway, write "{name}" there, or name no key.'
        )


class OtherUuids(Step):
    """Gives rows the uuids under which their objects are already stored, and reports those that it can't find."""

    def __init__(self, job: JobContext) -> None:
        super().__init__(job)
        self._older = OlderUuids(job)
        self._former_rows = FormerRows(job, self._older)
        self._unchecked: KeySpellings | None = None  # set as long as rows must pass its check

    def applies_to(self, destination: Destination) -> bool:
        return bool(destination.reader.uuids.spellings or self._unchecked) or may_have_former_rows(destination)

    def wants(self, read: ReadPart) -> bool:
        return bool(read.older or self._unchecked) or may_have_former_rows(read.destination)

    def run(self, parts: list[ReadPart]) -> Flow[list[ReadPart]]:
        if self._unchecked and parts:
            yield from self._unchecked.check(parts, self._older)
            if not self._unchecked.strays:
                self._unchecked = None
        yield from self._older.restore(parts)
        yield from self._former_rows.check(parts)
        return parts

    def learn(self, destination: Destination) -> Flow[None]:
        """Find out under which other uuids the class may have the rows, and set `destination.spellings`."""
        plan = destination.plan
        is_derived = plan.derives_uuids or plan.request.uuid == CONTENT or plan.request.key_parts
        if not (is_derived and destination.may_have_objects) or destination.spellings:
            return
        spellings = KeySpellings(self._job, destination)
        yield from spellings.learn()
        other = spellings.unseen_uuid()
        # Without bulk lookups, each additional spelling would cost a request for each row.
        if self._job.is_eager or (other and not (yield from self._job.look_up.finds_in_bulk(destination, other))):
            spellings.keep_seen()
        destination.use_spellings(spellings, was_empty=spellings.saw_no_objects)
        if spellings.sample:
            self._unchecked = spellings
