"""The output of a source: a `Layout` with all that it knows, and its rows in chunks."""

from collections.abc import Callable, Collection, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from weaviate._core.definitions import ABOUT
from weaviate._core.uuids import is_blank, is_uuid
from weaviate._given.object_tenants import is_stored_object
from weaviate._given.typed_objects import Sent
from weaviate.batch.results import SkippedRow
from weaviate.files.dialect import Dialect
from weaviate.files.import_report import Note, UuidCounter
from weaviate.files.values.column_survey import Columns
from weaviate.files.values.table_cells import PLAIN_TYPES
from weaviate.types import JsonObject, is_list, is_list_or_tuple, is_object

Line = tuple[int, list[str]]
"""The number of a line and its cells."""

type RowShard = tuple[str, str | None]
"""The class and the tenant that a row of a backup or of a file of failed objects names."""

# Users' files of failed objects have these fields, so they are a stored format. Its format 2 adds the last two.
ASSIGNED_ID = "assignedId"
"""The field of `_additional` that records which uuid a failed row got, because its `id` may not be unique."""

SAVED_ID = "savedId"
"""Beside it, the content uuid of the row as it was saved, if that differs. It shows whether the row was edited."""

FLOATS = "floats"
"""The field of `_additional` with the properties whose whole numbers the source of a failed row hashes as 1.0."""

SURVEYED_ROWS = 1000
"""The number of rows that are surveyed at a time. A source that can be read only once is surveyed this far."""

PART_BYTES = 2**22
"""The approximate limit on the size of the rows that are read at a time or buffered, in bytes.

A Parquet file is read at least one page at a time.
"""

PART_ROWS = 50
"""The number of rows in a part, unless the batch size is smaller. Tables have larger parts."""

WHOLE = "."
"""The value of `rows_key` for a file whose outermost objects are the rows."""

ROWS_UNDER_IDS = Note(
    "the file is one object, but seems to have a row under each key. Save a list of rows, in Python with "
    '[{"id": key, **row} for key, row in data.items()]. If it is one object',
    "rows_key",
    WHOLE,
)

UUID_LEFT_OUT = Note(
    "columns leaves out the field uuid, so each run would add all rows again. To replace the stored objects, pass "
    'uuid="uuid". To add new ones',
    "rename",
    {"uuid": None},
)


class Header(NamedTuple):
    """The column names of a table. A column without a name is named by its position, such as `column 3`.

    `line` is the number of the line with the names. If the file has no header, it is the number of skipped lines, or 0.
    """

    line: int
    names: list[str]
    titles: Sequence[int] = ()
    """The numbers of the lines above the header that were skipped as titles."""
    notes: Sequence[Note] = ()
    cells: Sequence[str] = ()
    """The header as the file has it."""
    rival: int = 0
    """A later line that looks more like the header, or 0."""
    fullest: int = 0
    """The first of the later lines with the most names and no number, if it has more than the header, or 0."""
    units: int = 0
    """The line below the header if it seems to have the units of the columns, or 0."""


class SharedImport(NamedTuple):
    """The shared state of parallel imports of the same data, such as the write tasks of Ray."""

    counter: UuidCounter
    share_inferred: Callable[[set[str]], set[str]]
    """Takes the names of the properties whose types this import infers, and returns those of all the imports."""
    lacks_kept_id: bool
    """True if the rows are for a typed class without `sourceId`. Ray tasks get this in place of the class."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Layout:
    """All that a source tells beside its rows. A source that learns more, as in its survey, makes a new layout."""

    dialect: Dialect
    is_stream: bool = False
    """True for an iterable that can be read only once, so that it can't be surveyed in advance."""
    is_cut: bool = False
    """True if the types of columns are inferred from the first rows only, so later rows may not fit."""
    is_in_memory: bool = False
    """True if the program holds all rows anyway, so that buffering them costs nothing."""
    has_all_columns: bool = False
    """True if no later row can bring a column."""
    has_shown_cells: bool = False
    """True if some value is a `ShownCell`, which earlier releases read in another way."""
    has_removals: bool = False
    """True if None removes a property in an update: in JSON and in Python objects. A table has no other empty cell."""
    has_instances: bool = False
    """True if the `items` of a part may be other objects than dicts, such as typed objects."""
    shards: Collection[RowShard] = ()
    """The classes and tenants that the surveyed rows name, in a backup or a file of failed objects."""
    object_shards: Collection[RowShard] = ()
    """The classes and tenants that the surveyed whole objects name."""
    has_failed_rows: bool = False
    """True for a file that `weaviate import --failed` wrote."""
    applied_options: Collection[str] = ()
    """Those of the options `null`, `skip_lines` and `rows_key` that the source has applied itself."""
    names: Sequence[str] = ()
    """The names of the columns, if all rows have the same columns."""
    index: Collection[str] = ()
    """The columns that are the named index of a dataframe."""
    count: int | None = None
    is_count_partial: bool = False
    """True if `count` has only the surveyed rows."""
    skipped_count: int = 0
    """The number of titles and empty rows among `count`."""
    notes: Sequence[Note] = ()
    classes: Sequence[JsonObject] = ()
    """The class definitions that came with an export: the exported class, then the classes that it refers to."""
    header: Header | None = None
    """The header of a CSV or Excel file."""
    footer: Sequence[Line] = ()
    """The last rows, if they seem to be a total or notes, and no option counts them."""
    merged_cells: Mapping[str, tuple[int, str]] = field(default_factory=dict[str, tuple[int, str]])
    """The line and the value of the first cell that is merged with the one above, by column."""
    unsaved_formulas: Mapping[str, int] = field(default_factory=dict[str, int])
    """The line of the first formula without a result, by column."""
    computed_columns: Collection[str] = ()
    """The columns that come from computed fields of pydantic models, in an update without `upsert`."""
    cells_of: Callable[[str], Any] = dict[str, Any]().get
    """Returns the cells of a table's column, or an example. They have the null fields, which its rows lack."""
    shared: SharedImport | None = None


class Survey(NamedTuple):
    """Takes the values of a source before the first write: by `column`, or as dicts by `add_rows`.

    `add_rows` returns False if no column needs more values.
    """

    column: Columns
    add_rows: Callable[[list[Any]], bool]


@dataclass(slots=True)
class Part:
    """A chunk of consecutive rows from a source. Each row is a dict, or the exception from trying to read it.

    * `lines`: the line number of each row, for files.
    * `items`: the user's original objects, if the rows were converted from objects.
    * `skipped`: the lines that were skipped, such as titles and empty rows.
    * `shard`: the class and the tenant, for rows from a backup or a file of failed objects.
    * `types`: the Python types that occur in each column, for tables.
    * `computed`: the uuid and the vector of each row, if the user's functions were already called.
    * `size`: the approximate size of the rows in bytes, if it is already known.
    * `originals`: the rows as the source has them, if `RowEdits` has edited `rows`.
    * `sent`: the typed objects among the items, by their `id`, with their revisions when they became rows.
    """

    rows: list[Any]
    lines: Sequence[int] = ()
    items: Sequence[Any] = ()
    skipped: Sequence[SkippedRow] = ()
    shard: RowShard | None = None
    types: Mapping[str, Collection[Any]] | None = None
    computed: Sequence[tuple[Any, Any]] = ()
    size: int | None = None
    originals: Sequence[Any] = ()
    sent: Mapping[int, Sent | None] | None = None

    def sent_at(self, position: int) -> Sent | None:
        """Return an item with the revision of its row, or None if it is no typed object."""
        item = self.items[position]
        return (self.sent or {}).get(id(item)) or Sent.of(item)

    def given(self, position: int) -> Any:
        """Return what the user's functions get for a row: its item, or else the row as the source has it."""
        return (self.items or self.originals or self.rows)[position]

    def original_row(self, position: int) -> Any:
        """Return a row as the source has it, before any nested value was moved."""
        return (self.originals or self.rows)[position]


def shard_of(row: Any) -> RowShard | None:
    """Return the class and the tenant that a row of a backup or of a file of failed objects names, or else None.

    After `pandas.json_normalize`, they are in columns such as `_additional.tenant`.
    """
    if not is_object(row):
        return None
    about: JsonObject = row[ABOUT] if is_object(row.get(ABOUT)) else {}
    name, tenant = (about.get(key) or row.get(f"{ABOUT}.{key}") for key in ("class", "tenant"))
    return (name, None if is_blank(tenant) else str(tenant)) if isinstance(name, str) and name else None


def is_whole_object(row: JsonObject) -> bool:
    """Return True for an object as the server returns it: with a class name, a uuid and a dict of properties."""
    return (
        is_stored_object(row)
        and is_object(row["properties"])
        and is_uuid(row["id"])
        and str(row["class"])[:1].isupper()
    )


def dumped_shards(items: Sequence[Any]) -> set[RowShard]:
    """Return the classes and tenants that the whole objects among `items` name, also after `pandas.json_normalize`."""
    named = (item for item in items if item.__class__ is dict and "class" in item and is_uuid(item.get("id")))
    whole = (item for item in named if is_whole_object(item) or any(str(it).startswith("properties.") for it in item))
    return {(str(item["class"]), None if is_blank(item.get("tenant")) else str(item["tenant"])) for item in whole}


def size_of(value: Any) -> int:
    """Estimate the size of a value in bytes, including nested strings, lists and arrays."""
    try:
        return _size_of(value)
    except RecursionError:  # its row fails later
        return 0


def _size_of(value: Any) -> int:
    if isinstance(value, (str, bytes)):
        return len(value)
    if is_list_or_tuple(value):
        return 8 * len(value) if value and type(value[0]) is type(value[-1]) is float else sum(map(_size_of, value))
    if is_object(value):
        return sum(map(_size_of, value.values()))
    size = getattr(value, "nbytes", 8)
    return size if type(size) is int else 8


def detached(value: Any) -> Any:
    """Return a deep copy of a value that is buffered, because a generator may reuse the same dict or array.

    If the value can't be copied deeply, a dict is copied shallowly, and any other value is returned as it is.
    """
    if type(value) in PLAIN_TYPES or isinstance(value, Exception):
        return value
    try:
        return _copy(value)
    except TypeError, RuntimeError:  # it contains itself, or is a tensor with gradients
        return dict(value) if is_object(value) else value


def _copy(value: Any) -> Any:
    if is_plain_value(value):
        return list(value) if is_list(value) else value
    if is_object(value):
        return {name: _copy(item) for name, item in value.items()}
    return deepcopy(value)


def is_plain_value(value: Any) -> bool:
    """Return True for a plain scalar or a list of plain scalars, which need no slow recursive conversion."""
    return type(value) in PLAIN_TYPES or (is_list(value) and PLAIN_TYPES.issuperset(map(type, value)))


def is_plain_row(item: Any) -> bool:
    """Return True for a dict that can be used as a row directly.

    Query results with `_additional`, and whole objects with `properties`, must go through `row_of` instead.
    """
    return item.__class__ is dict and ABOUT not in item and not ("properties" in item and is_stored_object(item))


def is_batch(item: object) -> bool:
    """Return True for an `ObjectBatch`, which exports yield.

    This checks the name of the type, because importing the type would load the query builder.
    """
    return item.__class__.__name__ == "ObjectBatch" and hasattr(item, "to_dicts")


def in_pages[T](items: Sequence[T]) -> list[Sequence[T]]:
    """Split the rows or uuids of a large lookup into equal pages of at least `SURVEYED_ROWS`."""
    pages = max(1, len(items) // SURVEYED_ROWS)
    return [items[len(items) * page // pages : len(items) * (page + 1) // pages] for page in range(pages)]
