"""Compares the keys of rows with those of stored objects, whose uuids may not come from their keys."""

import re
from array import array
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any, NamedTuple

from weaviate._core.arguments import batched, plain_key
from weaviate._core.definitions import (
    data_type_of,
    own_vector_names,
    properties_by_name,
    section,
    vector_title,
    vectors_by_name,
    without_dropped_vectors,
)
from weaviate._core.objects import vectors_in, vectors_of
from weaviate._core.uuids import PackedUuids, is_blank
from weaviate._objects.expired_objects import ExpiringClass
from weaviate._write.imported_rows import filled_values
from weaviate.connect.flow import Flow
from weaviate.files.plan.import_plan import ImportPlan
from weaviate.files.plan.row_uuids import CompoundKeyReader
from weaviate.files.rows import SURVEYED_ROWS
from weaviate.files.steps.job_context import JobContext
from weaviate.files.values.conversions import NUMBER_TYPES
from weaviate.types import JsonObject

WHOLE_NUMBER = re.compile(r"(0|-?[1-9]\d{0,14})(?:\.0+)?", re.ASCII)


class StoredKey:
    """The key of a plan's rows, as a class stores it. `types` has the data type of each property, or "" if unknown."""

    def __init__(self, plan: ImportPlan) -> None:
        self.column = plan.names.uuid or ""
        self.compound = CompoundKeyReader(plan, plan.request.key_parts) if plan.request.key_parts else None
        names = self.compound.names if self.compound else [plan.names.property_of(self.column) or ""]
        self.types = {name: data_type_of(plan.properties[name]) if name in plan.properties else "" for name in names}
        self.name, self.data_type = ("key", "") if self.compound else next(iter(self.types.items()))

    def of(self, values: JsonObject) -> Any:
        """Return the key among the properties of a row or an object, or None. A compound key is one text."""
        with suppress(ValueError):
            return self.compound.text(values) if self.compound else plain_key(values.get(self.name))
        return None

    def comparable(self, key: Any) -> object:
        """Normalize a key, so that different spellings of the same date or number are equal."""
        text = str(key).strip()
        with suppress(ValueError):
            if self.data_type == "date":
                moment = datetime.fromisoformat(text)
                return moment.replace(tzinfo=moment.tzinfo or UTC)
            if self.data_type in NUMBER_TYPES:
                return float(text)
        whole = WHOLE_NUMBER.fullmatch(text)
        return whole[1] if whole else text

    def hash_of(self, values: JsonObject) -> int | None:
        """Return a hash of the key among these properties, or None if they have no key."""
        key = self.of(values)
        if is_blank(key):
            return None
        if self.compound or self.data_type == "text":  # "1" and "1.0" are different texts
            return hash(str(key))
        key = self.comparable(str(key).lower() if self.data_type == "uuid" else key)
        return hash(key if isinstance(key, datetime) else str(key))  # the numbers -1 and -2 have the same hash


class Loss(NamedTuple):
    """The object `uuid` has the key of a row that goes to `row_uuid`, and `values` that this row lacks."""

    uuid: str
    row_uuid: str
    values: list[str]


class _Row(NamedTuple):
    uuid: str
    given: frozenset[str]


class RowKeys:
    """Remembers the keys of a sync's rows, to find the objects that it would delete although they have a row.

    `definition` is the class before the job, or {} if the API key may not read it. A row that has all its values
    replaces such an object without a loss. Each other row takes 24 bytes.
    """

    def __init__(self, job: JobContext, definition: JsonObject) -> None:
        self._job = job
        self._definition = without_dropped_vectors(definition)
        self._vectors = own_vector_names(self._definition) if definition else []
        self._has_one_vector = len(vectors_by_name(self._definition)) == 1
        self._all = {*properties_by_name(definition), *map(vector_title, self._vectors)}
        self._embedded = [vector.name for vector in job.request.declared.vectors] if job.request.declared else []
        self._key: tuple[ImportPlan, StoredKey] | None = None
        self._rows = defaultdict[frozenset[str], tuple["array[int]", PackedUuids]](lambda: (array("q"), PackedUuids()))
        """The hashes of the keys and the uuids of the rows, by the values that they give."""

    def _stored_key(self) -> StoredKey:
        plan = self._job.main.plan  # a stream changes it
        if self._key is None or self._key[0] is not plan:
            self._key = plan, StoredKey(plan)
        return self._key[1]

    def add(self, uuid: str, values: JsonObject, written: Iterable[str], vector: Any) -> None:
        """Note a row with the key among its `values`. It sets or removes the properties `written`, and has `vector`."""
        key = self._stored_key()
        vectors = [*vectors_in(vector), *self._embedded]
        if vectors and self._has_one_vector:  # that vector has several names
            vectors = self._vectors
        given = frozenset([*key.types, *written, *map(vector_title, vectors)])
        if self._all and given >= self._all:
            return
        if (found := key.hash_of(values)) is not None:
            hashes, uuids = self._rows[given]
            hashes.append(found)
            uuids.extend([uuid])

    def losses(self, missing: Sequence[str]) -> Flow[list[Loss]]:
        """Return those of the `missing` objects that have the key of a row, and values that it lacks."""
        return (yield from self._losses((yield from self._rows_of(missing))))

    def with_other_values(self, uuids: Collection[str]) -> Flow[set[str]]:
        """Return those objects of the rows that have a value which can't come from the source."""
        columns = frozenset(filter(None, self._job.main.reader.properties.values()))
        rows: dict[str, _Row] = {}
        for given, (_, row_uuids) in self._rows.items():
            with_defaults = given | columns  # a new object also gets the unset fields of a model
            rows |= {uuid: _Row(uuid, with_defaults) for uuid in row_uuids if uuid in uuids}
        return {loss.uuid for loss in (yield from self._losses(rows))}

    def _losses(self, rows: Mapping[str, _Row]) -> Flow[list[Loss]]:
        """Compare objects with `rows`, which has the row of each by the object's uuid."""
        job = self._job
        expiring = ExpiringClass.of(job.connection, job.main.tenant, job.level, job.request.given_class)
        losses: list[Loss] = []
        for uuids in batched(sorted(rows), SURVEYED_ROWS):
            lacking = set[str]().union(*(self._all - rows[uuid].given for uuid in uuids))
            vectors = [name for name in self._vectors if vector_title(name) in lacking]
            shown = (yield from expiring.shown(uuids)) if expiring else set(uuids)
            objects = yield from self._read(sorted(shown), lacking, vectors)
            for uuid, item in sorted(objects.items()):
                stored = {*filled_values(item), *map(vector_title, vectors_of(item).keys() & vectors)}
                if lost := sorted(stored - rows[uuid].given):
                    losses.append(Loss(uuid, rows[uuid].uuid, lost))
        return losses

    def _rows_of(self, missing: Sequence[str]) -> Flow[dict[str, _Row]]:
        """Read the keys of these objects. Return by their uuids the rows that have the same keys."""
        if not self._rows:
            return {}
        key = self._stored_key()
        if self._definition and not self._all >= key.types.keys():  # the class did not store the key
            return {}
        by_hash = defaultdict[int | None, list[str]](list)
        for uuids in batched(missing, SURVEYED_ROWS):
            for uuid, item in (yield from self._read(uuids, key.types, ())).items():
                by_hash[key.hash_of(section(item, "properties"))].append(uuid)
        return {
            uuid: _Row(row_uuid, given)
            for given, (hashes, row_uuids) in self._rows.items()
            for found, row_uuid in zip(hashes, row_uuids, strict=True)
            for uuid in by_hash.get(found, ())
        }

    def _read(
        self, uuids: Sequence[str], names: Collection[str], vectors: Collection[str]
    ) -> Flow[dict[str, JsonObject]]:
        """Return the objects that still exist by their uuids, with at least these properties and vectors."""
        from weaviate.files.steps.stored_values import Found, StoredValues  # other jobs need no graphql-core

        job = self._job
        found = Found({}, set(uuids))
        if uuids and job.main.plan.definition:
            properties = properties_by_name(job.main.plan.definition).keys() & names
            found = yield from StoredValues(job, properties, vectors).read(uuids)
        alone = yield from job.look_up.read_each(job.main, sorted(found.unclear), include="vector" if vectors else None)
        return {uuid.lower(): item for uuid, item in (found.objects | alone).items() if item}
