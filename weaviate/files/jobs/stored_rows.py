"""Stops an import before a row harms a stored object, unless the call has said what happens to objects that exist.

Right and wrong programs send the same rows, so only the stored object can tell them apart. It is read for:

* a row that has no column or key for a property of the class, or for a vector that no vectorizer computes;
* a row whose uuid is derived from a column `id`, which the call has not named as the key.
"""

from __future__ import annotations

import time
from collections import deque
from typing import TYPE_CHECKING, Any, NamedTuple

import orjson

from weaviate._core.arguments import DEFAULT_VECTOR
from weaviate._core.definitions import (
    ABOUT,
    UNNAMED,
    data_type_of,
    is_reference,
    omit,
    own_vector_names,
    properties_by_name,
    reference_targets,
    section,
    vector_title,
    vectors_by_name,
)
from weaviate._core.error_causes import Cause, cause_of
from weaviate._core.objects import ObjectContent, differences, vector_column, vectors_of, without_nulls
from weaviate._core.uuids import is_uuid, read_uuid
from weaviate._server.error_texts import is_tenant_missing
from weaviate.connect.encoding import encode_json
from weaviate.data.object_origin import read_uuid_of
from weaviate.data.tenant_list import TenantPager
from weaviate.exceptions import WeaviateBaseError, WeaviateGraphQLError
from weaviate.files.import_report import FileError
from weaviate.files.jobs.uuid_look_up import is_unanswerable
from weaviate.files.plan.row_reader import ReadPart
from weaviate.files.sources.base_source import PART_BYTES, ROW_ERRORS, SURVEYED_ROWS, size_of
from weaviate.files.sources.object_source import ObjectSource, detached
from weaviate.types import is_mapping

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterator

    from weaviate.connect.flow import Flow
    from weaviate.files.jobs.earlier_rows import EarlierRows
    from weaviate.files.jobs.import_planner import ImportPlanner
    from weaviate.files.plan.import_plan import ImportPlan
    from weaviate.types import JsonObject

_WAITING_SECONDS = 1.0


class _Doubt(NamedTuple):
    """A row that may harm the object with its uuid. `values` is set if the row must not change a stored value."""

    uuid: str
    properties: Collection[str]
    vectors: Collection[str]
    values: JsonObject | None
    is_copy: bool = False
    """True if the row gets a new uuid, although it comes from the object with `uuid`."""


class StoredRows:
    """The stage that holds rows back until their objects were read. It comes before `Embed`, which costs money."""

    def __init__(self, planner: ImportPlanner, earlier: EarlierRows, pass_on: Callable[[ReadPart], None]) -> None:
        request = planner.request
        self.is_on = request.if_exists is None and not request.patches
        self.is_due = False
        """True if `check` should run now."""
        self._planner = planner
        self._earlier = earlier
        self._pass_on = pass_on
        self._held: deque[ReadPart] = deque()
        self._doubts: list[_Doubt] = []
        self._rows = self._bytes = 0
        self._deadline = 0.0
        self._refusal: FileError | None = None

    @property
    def _applies(self) -> bool:
        main = self._planner.main
        is_new = not main.may_have_objects or main.was_empty
        return self.is_on and not is_new

    @property
    def needs_rehearsal(self) -> bool:
        """True if all rows should be checked before the first write.

        A source with the ids of another is imported again with other uuids, which would store its first rows twice.
        """
        planner = self._planner
        source = planner.source
        is_repeatable = not (source.is_cut or source.is_stream or planner.request.has_functions)
        is_long = source.count is None or source.count > SURVEYED_ROWS
        return self._applies and _has_unnamed_key(planner.main.plan) and is_repeatable and is_long

    def add(self, read: ReadPart) -> None:
        """Pass on a chunk of rows, or hold it back."""
        source = self._planner.source
        # A backup is meant to replace what was stored since.
        if read.destination is self._planner.main and self._applies:
            self._doubts += _doubts_about(read) if read.destination.reader.uuids.has_key else _copies_in(read)
        if not self._doubts:
            self._pass_on(read)
            return
        if source.is_stream or self._planner.request.has_functions:  # a generator may reuse its values
            read.entries[-1:] = [(detached(it), uuid, detached(vector)) for it, uuid, vector in read.entries[-1:]]
        if not self._held:
            self._deadline = time.monotonic() + _WAITING_SECONDS
        self._held.append(read)
        self._rows += len(read.entries)
        self._bytes += size_of(read.part.rows) if read.part.size is None else read.part.size
        # The next typed object may refer to a held one, which has no uuid yet.
        has_target = isinstance(source, ObjectSource) and any(map(source.may_be_target, read.part.items))
        is_late = source.is_stream and time.monotonic() > self._deadline
        self.is_due |= self._rows >= SURVEYED_ROWS or self._bytes >= 4 * PART_BYTES or has_target or is_late

    def check(self, *, is_last: bool) -> Flow[None]:
        """Read the objects of the held rows. Raise `FileError` if a row would harm one, or else pass the rows on."""
        if self._refusal:
            raise self._refusal
        if not (self._held and (is_last or self.is_due)):
            return
        try:
            stored = yield from self._read(is_last=is_last)
            for doubt in self._doubts:
                if doubt.uuid not in stored or not (harm := self._harm(doubt, stored[doubt.uuid])):
                    continue
                if not doubt.is_copy:  # a query spells some values in its own way
                    exact = yield from self._planner.look_up.read(self._planner.main, doubt.uuid)
                    harm = self._harm(doubt, stored[doubt.uuid] | {"properties": section(exact, "properties")})
                if harm:
                    raise harm
        except FileError as refusal:
            self._refusal = refusal
            raise
        new = {doubt.uuid for doubt in self._doubts} - stored.keys()
        for read in self._take():
            read.new_uuids = new
            self._pass_on(read)

    def give_up(self, reason: str) -> Iterator[ReadPart]:
        """Yield the held rows as failures."""
        for read in self._take():
            yield ReadPart(
                read.destination, read.part, [(InterruptedError(reason), "", None)] * len(read.entries), read.numbers
            )

    def _take(self) -> Iterator[ReadPart]:
        self._doubts = []
        self._rows = self._bytes = 0
        self.is_due = False
        while self._held:
            yield self._held.popleft()

    def _read(self, *, is_last: bool) -> Flow[dict[str, JsonObject]]:
        """Return the objects of the doubtful rows by uuid, with the values that are in doubt."""
        main = self._planner.main
        definition = main.plan.definition
        if definition is None:
            raise _unreadable(main.class_name, "the key lacks the permission read_collections")
        doubts = self._doubts
        compares = any(doubt.values is not None for doubt in doubts)
        lacking = {name for doubt in doubts for name in doubt.properties}
        properties = lacking
        if compares:  # other references make no other record
            properties |= properties_by_name(definition).keys() - reference_targets(definition).keys()
        vectors = {name for doubt in doubts for name in doubt.vectors}
        try:
            if main.was_empty is None and not is_last:  # one request may save all others
                pager = TenantPager(self._planner.connection, main.class_name, main.tenant, 1, [])
                main.was_empty = not (yield from pager.page(""))
            if main.was_empty:
                return {}
            uuids = [doubt.uuid for doubt in doubts]
            try:
                return (yield from self._queried(uuids, properties, vectors))
            except WeaviateBaseError as error:  # GraphQL may need more permissions
                if not is_unanswerable(error):
                    raise
            return (yield from self._objects(uuids, properties, vectors))
        except WeaviateBaseError as error:
            # The first objects may create the tenant. Otherwise they fail, with the right cause.
            if is_tenant_missing(str(error)) or cause_of(str(error)) is Cause.TENANT_NOT_ACTIVE:
                return {}
            if not is_unanswerable(error):
                raise
            raise _unreadable(main.class_name, str(error)) from error

    def _queried(
        self, uuids: list[str], properties: Collection[str], vectors: Collection[str]
    ) -> Flow[dict[str, JsonObject]]:
        """Do as `_objects` by one query. Without messages, that reader takes a request for each object of a large class."""
        from weaviate._query.conditions import by_uuids
        from weaviate._query.stages import QueryApi
        from weaviate.gql.get import GetQuery

        main = self._planner.main
        known = properties_by_name(main.plan.definition or {})
        ints = {name: known[name] | {"required": False} for name in properties if data_type_of(known[name]) == "int"}

        class ExactQuery(GetQuery[Any]):
            @property
            def _int_properties(self) -> dict[str, dict[str, JsonObject]]:  # GraphQL has null for large ints
                return {main.class_name: ints} if ints else {}

        query = ExactQuery(main.class_name, [_selection(known[name]) for name in sorted(properties)] or None, None)
        query.with_additional(["id", *(f"vectors{{{name}}}" if name else "vector" for name in sorted(vectors))])
        query.with_where(by_uuids(uuids)).with_limit(len(uuids))
        if main.tenant is not None:
            query.with_tenant(main.tenant)
        answer = yield from QueryApi(self._planner.connection).execute(query)
        if answer.get("errors") or not answer.get("data"):
            raise WeaviateGraphQLError(answer.get("errors") or [{"message": "no data"}], answer.get("data"))
        (rows,) = answer["data"]["Get"].values()
        phones = [name for name in properties if data_type_of(known[name]) == "phoneNumber"]
        return {
            row[ABOUT]["id"].lower(): row[ABOUT] | {"properties": without_nulls(omit(row, ABOUT), phones)}
            for row in rows
        }

    def _objects(
        self, uuids: Collection[str], properties: Collection[str], vectors: Collection[str]
    ) -> Flow[dict[str, JsonObject]]:
        from weaviate._query.conditions import by_uuids
        from weaviate.data.object_reader import ObjectReader

        main = self._planner.main
        reader = ObjectReader(
            self._planner.connection,
            main.class_name,
            where=by_uuids(uuids),
            exact=False,
            tenant=main.tenant,
            consistency_level=None,
            batch_size=len(uuids),
            properties=sorted(properties),
            vectors=sorted(vectors) or False,
        )
        reader.use_class(main.plan.definition or {})
        found: dict[str, JsonObject] = {}
        while page := (yield from reader.next_page()):
            found |= {item["id"]: item for item in page}
        return found

    def _harm(self, doubt: _Doubt, stored: JsonObject) -> FileError | None:
        """Return the refusal for a row that would harm its stored object."""
        main = self._planner.main
        if doubt.is_copy:
            return FileError(
                f"a row comes from the stored object {doubt.uuid}, but would be stored again under a new uuid. To "
                'change that object, use batch.update_objects, or pass uuid="uuid" for a column and '
                "uuid=lambda item: item.uuid for typed objects. To store copies, pass uuid=lambda _: uuid4()"
            )
        filled = {name: value for name, value in section(stored, "properties").items() if value not in (None, [])}
        lost = sorted(name for name in doubt.properties if name in filled)
        lost += [vector_title(name) for name in doubt.vectors if name in vectors_of(stored)]
        changed: set[str] = set()
        if doubt.values is not None:
            changed = _changed(doubt.values, filled, main.plan) - {*doubt.properties}
        if not (lost or changed) or self._earlier.was_sent(main, doubt.uuid):  # the last row of a key wins
            return None
        if changed:
            text = (
                f"a row has the same {main.plan.names.uuid} as the stored object {doubt.uuid}, but another "
                f'{min(changed)}. If the rows are other records, add them with uuid="content" (--uuid content). '
                "If they are newer versions"
            )
        else:
            text = (
                f"a row would erase {', '.join(lost)} of the stored object {doubt.uuid}. To change only some values, "
                "use batch.update_objects(..., upsert=True). To replace whole objects"
            )
        return FileError(text, "if_exists", "replace")


def _unreadable(class_name: str, cause: str) -> FileError:
    text = f"rows may replace objects of {class_name} that can't be read ({cause}). To replace them unseen"
    return FileError(text, "if_exists", "replace")


def _selection(definition: JsonObject) -> str:
    """Return the GraphQL that selects the whole value of a property."""
    from weaviate._query.all_properties import SUBFIELDS

    fields = [*SUBFIELDS.get(data_type_of(definition), ()), *map(_selection, properties_by_name(definition).values())]
    if is_reference(definition):
        fields = [f"... on {target} {{{ABOUT} {{id}}}}" for target in definition["dataType"]]
    return f"{definition['name']} {{{' '.join(fields)}}}" if fields else definition["name"]


def _has_unnamed_key(plan: ImportPlan) -> bool:
    return plan.derives_uuids and plan.request.uuid is None


def _changed(values: JsonObject, filled: JsonObject, plan: ImportPlan) -> set[str]:
    """Return the stored properties to which a row gives another value. A new value of an empty property is no loss."""
    given = {name: value for name, value in values.items() if name in filled}
    try:
        given = orjson.loads(encode_json(given, "row"))
    except ROW_ERRORS:  # the row fails when it is sent
        return set()
    if given == filled:
        return set()
    return differences(ObjectContent(given, {}), ObjectContent(filled, {}), plan.definition or {})


def _copies_in(read: ReadPart) -> Iterator[_Doubt]:
    """Yield the uuids that rows without a key come from: those of objects that were read, or of a column `uuid`."""
    plan = read.destination.plan
    if plan.definition is None:
        return
    if "uuid" in plan.columns and plan.names.is_free("uuid"):
        given = (row.get("uuid") for row in read.part.rows if row.__class__ is dict)
        yield from (_Doubt(read_uuid(uuid), (), (), None, is_copy=True) for uuid in given if is_uuid(uuid))
    for item in read.part.items:
        if item.__class__ is not dict and (uuid := read_uuid_of(item, read.destination.tenant)):
            yield _Doubt(uuid, (), (), None, is_copy=True)


def _doubts_about(read: ReadPart) -> Iterator[_Doubt]:
    plan = read.destination.plan
    compares = _has_unnamed_key(plan)
    names = plan.names
    known = properties_by_name(plan.definition or {}).keys()
    dropped = {names.property_of(column) for column in plan.request.roles.dropped}
    own = own_vector_names(plan.definition or {})
    places = read.destination.reader.properties
    lacking_by_columns: dict[tuple[str, ...], set[str]] = {}
    for position, (values, uuid, vector) in enumerate(read.entries):
        if values.__class__ is not dict or uuid in read.new_uuids:
            continue
        row = read.part.rows[position]
        columns = tuple(row)
        if columns not in lacking_by_columns:  # None and an empty cell erase on purpose
            lacking_by_columns[columns] = known - dropped - {places.get(column) for column in columns}
        lacking = lacking_by_columns[columns]
        properties = lacking - values.keys() if lacking else lacking
        vectors = _lacking_vectors(read, own, row, vector) if own else ()
        if properties or vectors or compares or plan.definition is None:
            yield _Doubt(uuid, properties, vectors, values if compares else None)


def _lacking_vectors(read: ReadPart, own: list[str], row: JsonObject, vector: Any) -> list[str]:
    """Return those of the vectors `own` for which a row has neither a value, nor a column, nor an argument."""
    plan = read.destination.plan
    given = plan.request.given_vectors
    covered = set(vector) if is_mapping(vector) else set() if vector is None else {UNNAMED}
    covered.update(given.embeds, given.by_name)
    covered.update(name for name, column in read.destination.reader.vector_columns.items() if column in row)
    covered.update(name for name in (UNNAMED, *own) if plan.names.is_dropped(vector_column(name)))
    if covered.issuperset(own):
        return []
    of_class = vectors_by_name(plan.definition or {})
    if covered and len(of_class) == 1:  # the only vector needs no name
        return []
    if covered - of_class.keys():  # the server may take the unnamed vector and `default` for each other
        covered |= {UNNAMED, DEFAULT_VECTOR}
    return [name for name in own if name not in covered]
