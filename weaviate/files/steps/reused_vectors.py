"""Compares the rows of a repeated job with their stored objects, so that only changes are embedded and written."""

import math
import struct
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

import orjson

from weaviate._core.arguments import get_vector, has_rows
from weaviate._core.definitions import (
    ABOUT,
    UNNAMED,
    omit,
    replication_factor,
    section,
    vectors_by_name,
    without_dropped_vectors,
)
from weaviate._core.objects import (
    ObjectContent,
    differences,
    vector_argument,
    vector_column,
    vector_fields,
    vectors_in,
    vectors_of,
)
from weaviate._gaps.index_gaps import CHECK_ERRORS, IndexGaps, checks_indexes
from weaviate._given.typed_objects import typed_object
from weaviate._server.declared_vectors import DeclaredVector
from weaviate._server.patience import may_pass
from weaviate.connect.encoding import encode_json
from weaviate.connect.flow import Flow
from weaviate.files.import_report import ROW_ERRORS, Note
from weaviate.files.rows import in_pages
from weaviate.files.steps.destination import ReadPart
from weaviate.files.steps.job_context import JobContext
from weaviate.types import JsonObject

_FEW_ROWS = 200
"""The vectors of fewer rows take less time than the request that fetches only those that are needed."""


@dataclass(slots=True)
class RowVectors:
    """The declared vectors of a row of an import or an update, and the object that the row stands for.

    * `texts`: the text of each declared vector that the row lacks, unless that text is blank.
    * `found`: the vectors that need no further call of the model. They may be packed as bytes.
    * `kept`: the names of those among them that the row's own object has already.
    """

    stored: JsonObject | None
    texts: dict[str, str]
    found: JsonObject = field(default_factory=dict[str, Any])
    kept: set[str] = field(default_factory=set[str])


@dataclass(slots=True, kw_only=True)
class _Row(RowVectors):
    """A valid row of an import. With `is_equal`, its object is known to have the same properties and the same text."""

    read: ReadPart
    position: int
    uuid: str
    is_equal: bool = False


class _Unread(NamedTuple):
    """Stands for the vector of an object that was read without it."""

    uuid: str


def may_count_vectors(job: JobContext, rows: int) -> bool:
    """Return True if a lookup should leave the vectors out, because a count in the index can show that they exist."""
    request, main = job.request, job.main
    stored = vectors_by_name(without_dropped_vectors(main.plan.definition or {}))
    has_only_declared = request.vector is None and len(stored) == len(request.given_vectors.declared) == 1
    may_count = main.counts_vectors and checks_indexes(job.connection)
    return rows >= _FEW_ROWS and has_only_declared and may_count and may_skip_writes(job)


def may_skip_writes(job: JobContext) -> bool:
    """Return False if an equal row must renew a time to live, or reach a replica that was not read."""
    if job.block:  # its unsent items may change an object after the lookup
        return False
    definition = job.main.plan.definition or {}
    return not section(definition, "objectTtlConfig").get("enabled") and replication_factor(definition) == 1


class VectorReuse:
    """Gives rows the stored vectors of their texts, and finds the rows that need no write."""

    def __init__(self, job: JobContext) -> None:
        self._job = job
        self._vectors = list(job.request.given_vectors.declared.values())
        self._can_check_index = True

    def compare(self, parts: Sequence[ReadPart]) -> Flow[list[ReadPart]]:
        """Return the rows of one lookup in their order. Those that equal their objects are in parts of their own."""
        rows = [row for read in parts for row in self._rows_of(read)]
        is_indexed = any(read.lacks_vectors for read in parts) and (yield from self._read_needed_vectors(rows))
        for page in in_pages(rows):
            for vector in self._vectors:
                yield from find_vectors(vector, page)
        unchanged = [row for row in rows if self._is_unchanged(row)] if self._needs_no_write else []
        if unchanged and not is_indexed:
            is_indexed = yield from self.is_indexed(rows)
        if not is_indexed:
            unchanged = []  # only the row's write closes a gap, and its neighbors may lack their links
        numbers = {row.read.numbers[row.position] for row in unchanged}
        _add_found_vectors(rows, numbers)
        return list(_split(parts, numbers, is_indexed=is_indexed))

    def _read_needed_vectors(self, rows: Sequence[_Row]) -> Flow[bool]:
        """Read the vectors that check the model, or that a changed row can use. Count the others in their index.

        Return True if the index has them all. Otherwise read them too, because an object may have no vector.
        """
        (vector,) = self._vectors
        for row in rows:
            if row.stored and row.read.lacks_vectors and (text := vector.text(row.stored["properties"])):
                row.is_equal = text == row.texts.get(vector.name) and self._is_equal(row)
                row.stored = row.stored | vector_fields({vector.name: _Unread(row.uuid)})
        if not (needed := _needed_objects(vector, rows)):
            return False  # every row has a new text
        yield from self._read_whole(rows, needed)
        vectors = {row.uuid: each for row in rows if row.stored and (each := vector.found_in(vectors_of(row.stored)))}
        unread = {uuid for uuid, each in vectors.items() if isinstance(each, _Unread)}
        if not unread:
            return False
        if origin := next((each for uuid, each in vectors.items() if uuid not in unread), None):
            with suppress(*CHECK_ERRORS):
                if (yield from self._gaps().has_all(list(vectors), as_numbers(origin))):
                    return True
        self._job.main.stop_counting_vectors()
        yield from self._read_whole(rows, unread)
        return False

    def _read_whole(self, rows: Sequence[_Row], uuids: Collection[str]) -> Flow[None]:
        """Read these objects again with their vectors. Their properties come along, because they may have changed."""
        from weaviate.files.steps.stored_values import read_whole_objects  # other imports need no graphql-core

        found = yield from read_whole_objects(self._job, uuids, uuids)
        for row in rows:
            if row.uuid in uuids:
                row.stored, row.is_equal = found.objects.get(row.uuid), False

    def _rows_of(self, read: ReadPart) -> Iterator[_Row]:
        if read.stored is None:
            return
        for position, (values, uuid, own) in enumerate(read.entries):
            if not isinstance(values, Exception):
                given = vectors_in(own)
                try:
                    texts = {each.name: each.text(values) for each in self._vectors if each.found_in(given) is None}
                except TypeError:  # the queue for `Embed` fails this row
                    continue
                filled = {name: text for name, text in texts.items() if text}
                yield _Row(read.stored.get(uuid), filled, read=read, position=position, uuid=uuid)

    @property
    def _needs_no_write(self) -> bool:
        """False if an equal row must be written all the same, or must call an `Embed` of the import itself."""
        given = self._job.request.given_vectors
        return may_skip_writes(self._job) and given.embeds.keys() == given.declared.keys()

    def _is_unchanged(self, row: _Row) -> bool:
        """Return True if writing a row would leave its object as it is."""
        return len(row.kept) == len(row.texts) and (row.is_equal or self._is_equal(row))

    def _is_equal(self, row: _Row) -> bool:
        """Compare a row with its object, apart from the kept vectors. An earlier row with its key may change that."""
        read, stored = row.read, row.stored
        if stored is None or (read.repeats and read.repeats[row.position]):
            return False
        values, _, own = read.entries[row.position]
        kept_names = [name for each in self._vectors if each.name in row.kept for name in each.names]
        other_vectors = omit(vectors_of(stored), *kept_names)
        if own is None and not other_vectors and _are_identical(values, stored["properties"]):  # the usual case
            return True
        with suppress(*ROW_ERRORS):  # the row fails when it is sent
            vectors = {name: get_vector(each) for name, each in vectors_in(own).items() if each is not None}
            wanted = {"properties": orjson.loads(encode_json(values, "properties")), **vector_fields(vectors)}
            old = ObjectContent(stored["properties"], {name: as_numbers(it) for name, it in other_vectors.items()})
            return not differences(ObjectContent.of(wanted), old, read.destination.plan.definition or {})
        return False

    def is_indexed(self, rows: Sequence[RowVectors]) -> Flow[bool]:
        """Return True if no killed run has left one of the objects out of an index. A failed check proves nothing."""
        job = self._job
        objects = {row.stored["id"].lower(): row.stored for row in rows if row.stored and vectors_of(row.stored)}
        if not (objects and checks_indexes(job.connection)):
            return True
        if not self._can_check_index:
            return False
        any_vectors = {name: as_numbers(each) for name, each in vectors_of(next(iter(objects.values()))).items()}
        try:
            return not (yield from self._gaps().has_any(list(objects), any_vectors))
        except CHECK_ERRORS as error:
            self._can_check_index = may_pass(error)
            return False

    def _gaps(self) -> IndexGaps:
        main = self._job.main
        return IndexGaps(self._job.connection, main.class_name, main.tenant, "import", definition=main.plan.definition)


def _needed_objects(vector: DeclaredVector, rows: Sequence[_Row]) -> set[str]:
    """Return the uuids of the objects whose vectors must be read before the rows can be compared and written."""
    name = vector.name
    needed = {row.uuid for row in rows if row.stored and name not in row.texts}
    for page in in_pages(rows):
        stored = list(_wanted_texts(vector, page).values())
        reused = {row.texts.get(name) for row in page if not row.is_equal}
        used = [*_sample_of(stored), *(each for each in stored if each.text in reused)]
        needed.update(each.vector.uuid for each in used if isinstance(each.vector, _Unread))
    return needed


def find_vectors(vector: DeclaredVector, rows: Sequence[RowVectors], *, is_dry: bool = False) -> Flow[None]:
    """Find a vector for each row that lacks it. Any object with its text will do: a new paragraph shifts later keys.

    A dry run embeds nothing, so it takes the model to be the same.
    """
    name = vector.name
    own = _wanted_texts(vector, rows)
    if not own:
        return
    is_same_model, computed = (True, {}) if is_dry else (yield from check_model(vector, list(own.values())))
    known = {each.text: each.vector for each in own.values() if not isinstance(each.vector, _Unread)}
    by_text: Mapping[str, Any] = known if is_same_model else computed
    for row in (row for row in rows if name in row.texts):
        text = row.texts[name]
        if is_same_model and (stored := own.get(id(row))) and stored.text == text:
            row.found[name] = stored.vector
            row.kept.add(name)
        elif by_text.get(text):
            row.found[name] = by_text[text]


def _wanted_texts(vector: DeclaredVector, rows: Sequence[RowVectors]) -> dict[int, StoredText]:
    """Return the objects that have the text of any of the rows, by the `id` of their own row."""
    wanted = {row.texts.get(vector.name) for row in rows}
    return {id(row): each for row in rows if (each := _stored_text(vector, row.stored)) and each.text in wanted}


def _stored_text(vector: DeclaredVector, item: JsonObject | None) -> StoredText | None:
    """Return the text and the vector of a stored object, if it has both."""
    if item is None:
        return None
    text, numbers = vector.text(item["properties"]), vector.found_in(vectors_of(item))
    return StoredText(text, numbers, int(item.get("lastUpdateTimeUnix", 0))) if text and numbers else None


def _are_identical(values: JsonObject, stored: JsonObject) -> bool:
    """Return True if properties are equal without a conversion. For Python, True equals 1."""
    return values == stored and all(type(value) is type(stored[name]) for name, value in values.items())


def _add_found_vectors(rows: Sequence[_Row], unchanged: Collection[int]) -> None:
    """Give the rows that will be written the vectors that were found for them."""
    for row in rows:
        if row.found and row.read.numbers[row.position] not in unchanged:
            row.read.add_vectors(row.position, {name: as_numbers(vector) for name, vector in row.found.items()})


def _split(parts: Sequence[ReadPart], unchanged: Collection[int], *, is_indexed: bool) -> Iterator[ReadPart]:
    """Yield the rows of each chunk whose numbers are `unchanged`, and then its others."""
    for read in parts:
        compared = replace(read, stored=None, is_indexed=is_indexed and read.stored is not None)
        flags = [number in unchanged for number in read.numbers]
        if any(flags):
            yield replace(compared.where(flags), is_unchanged=True)
        if not all(flags):
            yield compared.where([not flag for flag in flags])


def drop_unnamed_columns(job: JobContext, read: ReadPart, declared: Iterable[DeclaredVector]) -> None:
    """Remove the declared vectors from a chunk, unless `vector=` names them. They may be of a former text or model."""
    if job.request.vector is not None or not read.destination.reader.vector_columns:
        return
    names = [name for vector in declared for name in vector.names]
    for position, (values, uuid, own) in enumerate(read.entries):
        vectors = {name: vector for name, vector in vectors_in(own).items() if vector is not None}
        kept = omit(vectors, *names)
        if len(kept) < len(vectors):
            read.change(position, values, uuid, vector_argument(kept))
            if not (read.part.items and typed_object(read.part.items[position])):  # `vector=` can't name its vectors
                job.say(_note(read, vectors))


def _note(read: ReadPart, names: Collection[str]) -> Note:
    """Return the note with the argument that names all of a row's vectors."""
    known = read.destination.reader.vector_columns
    columns = {name: known.get(name, vector_column(name)).removeprefix(f"{ABOUT}.") for name in sorted(names)}
    text = (
        "the rows have vectors, but embed= computes them anew. If they come from that model and these texts, "
        "save the embeddings by naming their columns"
    )
    return Note(text, "vector", columns[UNNAMED] if columns.keys() == {UNNAMED} else columns)


_ROUNDING = 0.03
"""The share of its length by which a vector may differ without a reason. 16-bit floats stay below that."""


class StoredText(NamedTuple):
    """The text of a stored object, and its vector, which may be packed as bytes."""

    text: str
    vector: Any
    update_time: int


def check_model(vector: DeclaredVector, stored: Sequence[StoredText]) -> Flow[tuple[bool, dict[str, list[Any]]]]:
    """Embed up to three stored texts again. Return True if the model is the same, and the new vectors by their texts.

    People change their model and repeat the import, and nothing is stored about the model. The result is not
    remembered, because an interrupted change leaves a class with the vectors of both models.
    """
    by_time = sorted(stored, key=lambda each: each.update_time)
    sample = _sample_of([each for each in stored if not isinstance(each.vector, _Unread)])
    if not sample:  # another program has just deleted its objects
        return False, {}
    first = yield from vector.compute(each.text for each in sample)
    difference = max(_difference(as_numbers(each.vector), first[each.text]) for each in sample)
    if difference <= _ROUNDING:
        return True, first
    # A quantized model differs from itself by up to 20% in another batch. So measure that noise, in a full batch.
    texts = list(dict.fromkeys(each.text for each in [*sample, *by_time]))[: vector.embed.batch_size]
    if len(texts) <= len(first) or math.isinf(difference):
        return False, first
    second = yield from vector.compute(texts)
    noise = max(_difference(first[text], second[text]) for text in first)
    return difference <= 2 * noise < math.inf, second


def _sample_of(stored: Sequence[StoredText]) -> list[StoredText]:
    """Return the objects by which the model is checked.

    The oldest write shows a former model, even if other objects already have the new one. The newest write shows a
    program that changes texts without `embed`. The longest text shows another limit of tokens.
    """
    by_time = sorted(stored, key=lambda each: each.update_time)
    return by_time and [by_time[0], by_time[-1], max(by_time, key=lambda each: len(each.text))]


def as_numbers(vector: Any) -> list[Any]:
    """Return a stored vector or multi-vector as lists of numbers. `read_floats` would load numpy to shorten them."""
    if isinstance(vector, bytes):
        return list(struct.unpack(f"<{len(vector) // 4}f", vector))
    return list(map(as_numbers, vector)) if isinstance(vector[0], bytes) else list(vector)


def _difference(old: list[Any], new: list[Any]) -> float:
    """Return the distance of two vectors or multi-vectors, as a share of the length of the first."""
    old, new = _flat(old), _flat(new)
    if not old or len(old) != len(new):
        return math.inf
    return math.dist(old, new) / (math.hypot(*old) or 1)


def _flat(vector: list[Any]) -> list[float]:
    return [number for row in vector for number in row] if has_rows(vector) else vector
