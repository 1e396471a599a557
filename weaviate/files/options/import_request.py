"""The arguments of an import, or of an update from rows."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, fields
from difflib import get_close_matches
from functools import lru_cache
from math import isnan
from typing import TYPE_CHECKING, Any, NamedTuple, cast

from weaviate._core.arguments import (
    CANONICAL_UUID,
    check_minimum,
    check_type,
    get_valid_uuid,
    tenant_name_of,
    type_name,
)
from weaviate._core.definitions import NAMED_VECTOR
from weaviate._core.uuids import CONTENT, is_uuid
from weaviate._given.typed_objects import typed_object
from weaviate._server.declared_vectors import DeclaredClass
from weaviate._server.embed import text_names
from weaviate._write.write import Kind
from weaviate.batch.settings import BatchSettings
from weaviate.files.import_report import ROW_ERRORS, FileError, Note
from weaviate.files.options import FileOptions, IfExists, UuidSource, VectorSource
from weaviate.files.options.given_vectors import GivenVectors
from weaviate.files.values.column_names import KEPT_ID, UUID_COLUMN, ColumnRoles, CompoundKey, PropertyKey, typed_column
from weaviate.files.values.date_formats import is_date_format
from weaviate.types import ClassName, TypedClass, is_list_or_tuple, is_mapping

if TYPE_CHECKING:
    from weaviate._given.row_names import RowNames
    from weaviate.classes.expressions import Selectable
    from weaviate.classes.record import Model

_IMPORT_ARGUMENTS = (
    "uuid",
    "vector",
    "tenant",
    "if_exists",
    "progress",
    "total",
    "objects_per_minute",
    "raise_on_error",
    "delete_missing",
)

_OTHER_NAMES = {
    "tenant": ["namespace", "partition"],
    "if_exists": [
        *("on_conflict", "on_duplicate", "if_not_exists", "exist_ok", "mode", "write_mode", "upsert"),
        *("skip_existing", "skip_duplicates", "ignore_existing", "ignore_conflicts", "ignore_duplicates"),
        *("overwrite", "overwrite_existing", "replace", "replace_existing", "update_existing"),
    ],
    "uuid": [
        *("id", "uid", "guid", "key", "primary_key", "pk", "unique_key", "index_col"),
        *("object_id", "object_uuid", "doc_id", "document_id", "row_id"),
    ],
    "vector": ["embedding", "embed", "emb", "vec"],
    "null": ["na", "na_value", "missing_value", "null_value"],
    "rename": ["mapping", "column_mapping", "column_map", "field_mapping", "field_map", "property_mapping"],
    "columns": ["usecols", "use_cols", "cols", "names", "fields", "properties", "select", "include"],
    "drop": ["exclude"],
    "dry_run": ["dry", "preview", "simulate", "validate_only", "check_only"],
    "where": ["filter"],
    "limit": ["nrows", "max_rows"],
    "ttl": ["time_to_live", "expires_at", "expires_in"],
    "vectorizer": ["vector_config", "vector_index_type"],
}
"""The names that other libraries have for each instruction. An import has no argument for the last six."""

_COMMON_ADVICE = {"consistency_level": ": set it with client.batch.configure(consistency_level=...)"}
_IMPORT_ADVICE = _COMMON_ADVICE | {
    "if_exists": ', did you mean \'if_exists\'? It takes "replace" or "skip"',
    "vector": ': pass the vectors as vector=embeddings, or named vectors as vector={"name": embeddings}',
    "drop": ': to leave out a column, pass rename={"name": None}',
    "dry_run": ": to check a file without writing, run `weaviate-typed import --dry-run`",
    "where": ": pass only the rows that you want to store",
    "limit": ": pass only the rows that you want to store",
    "ttl": ": set the time to live in the objectTtlConfig of the class",
    "vectorizer": ": set it in the definition of the class",
}

_WORD = re.compile(r"[A-Z]{2,}s?(?![a-z])|[A-Z]?[a-z]+|[A-Z]")
_QUALIFIERS = frozenset({"column", "columns", "col", "field", "key", "name", "names", "id", "fn", "properties"})
"""Words that end a keyword without changing its subject, as in `id_column`."""


class RowPolicy(NamedTuple):
    """The rules by which a job reads its rows. The defaults are an import's, and `UPDATE_POLICY` has an update's."""

    kind: Kind = "import"
    has_whole_rows: bool = True
    """A row is all of its object: it needs the required values, has the texts for `embed`, and keeps its vectors."""
    needs_key: bool = False
    """A row without a key fails, whatever the arguments say."""
    stores_keys: bool = True
    """A key gets a new property, also in an existing class."""
    reads_changes: bool = False
    """A typed object knows its changes and its uuid, so its row has only its key and vectors."""
    expects_named_vectors: bool = False
    """A column `vectors` has named vectors, even if the class has none."""
    doubts_new_properties: bool = False
    """The class is always looked up. A property that it lacks gets a note, or fails its row if names are checked."""
    reports_unclear_numbers: bool = False
    """A number such as 1.200 always gets a note. In Python objects, it fails only its own row."""
    is_eager: bool = False
    """The rows of a stream are looked up without waiting for more rows."""


UPDATE_POLICY = RowPolicy(
    kind="bulk patch",
    has_whole_rows=False,
    needs_key=True,
    stores_keys=False,
    reads_changes=True,
    expects_named_vectors=True,
    doubts_new_properties=True,
    reports_unclear_numbers=True,
    is_eager=True,
)


@dataclass(frozen=True, slots=True)
class ImportRequest:
    """The arguments of an import, or of an update from rows.

    `class_name` is empty if each row has to name its class, as the rows in a file of failed objects do.
    """

    class_name: str
    uuid: UuidSource | PropertyKey | CompoundKey = None
    vector: VectorSource = None
    tenant: str | None = None
    options: FileOptions = field(default_factory=FileOptions)
    given_class: ClassName | None = None
    """The class as the user gave it. A typed class knows the properties for the fields of pydantic models."""
    is_tenant_implied: bool = False
    """True if the call names no tenant and uses the client's. Objects that were read from another tenant then fail."""
    if_exists: IfExists | None = None
    policy: RowPolicy = field(default_factory=RowPolicy)
    creates: bool = True
    """False for an update without `upsert`, which creates no objects."""
    delete_missing: object = None
    """The scope in which the job deletes the objects that its source lacks."""
    declared: DeclaredClass | None = None
    """The vectors that the client's `embed` computes for the rows that have none."""

    row_names: RowNames | None = None
    """Maps the keys of rows to the properties of a typed class, and checks them. None without a typed class."""
    is_strict: bool = False
    """True with `validation="schema"`."""
    is_local: bool = False
    """True in local mode, which can read back every value that it stores."""

    given_vectors: GivenVectors = field(init=False)
    """The lists, the matrices and each `Embed` in `vector`."""
    typed_columns: Mapping[str, str] = field(init=False)
    """The server's name of each typed property in `columns`, by its Python name if that differs."""

    def __post_init__(self) -> None:
        uuid = cast("object", self.uuid)
        if not (uuid is None or callable(uuid) or isinstance(uuid, (str, Mapping, PropertyKey, CompoundKey))):
            raise TypeError(
                "uuid must be the name of a key or column, a list of such names, or a function that takes an object, "
                f"{type(self.uuid).__name__} was given: add each uuid to its row, or return it from a function"
            )
        if isinstance(self.options.get("columns"), Iterator):  # the option is read many times
            object.__setattr__(self, "options", {**self.options, "columns": self._columns()})
        declared = self.declared.vectors if self.declared and self.policy.has_whole_rows else ()
        object.__setattr__(self, "given_vectors", GivenVectors(self.vector, declared))
        object.__setattr__(self, "typed_columns", _typed_columns(self._columns(), self.given_class or self.class_name))
        if self.if_exists not in {None, "replace", "skip"}:
            raise ValueError(
                f'if_exists must be "replace" or "skip", {self.if_exists!r} was given. '
                "To change only some values, use batch.update_objects(..., upsert=True)"
            )

    @property
    def defers_vectors(self) -> bool:
        """True if the user's `vector` function gets a row only later: after a look-up, or as the `text` of `Embed`."""
        if any(callable(embed.text) for embed in self.given_vectors.embeds.values()):
            return True
        return self.if_exists == "skip" and callable(self.vector)

    @property
    def keeps_values_of_empty_cells(self) -> bool:
        """True in an update that is no sync. Imports and syncs make an object match its row."""
        return self.policy.reads_changes and self.delete_missing is None

    @property
    def has_functions(self) -> bool:
        """True if the user passed a function as `uuid` or as `vector`."""
        return callable(self.uuid) or callable(self.vector)

    @property
    def key_parts(self) -> Sequence[str]:
        """The columns or properties of a compound key. Other keys have none."""
        return self.uuid.names if isinstance(self.uuid, CompoundKey) else ()

    @property
    def embedded_names(self) -> list[str]:
        """The columns or properties whose texts an `Embed` of the call or of the client reads."""
        declared = [source for vector in (self.declared.vectors if self.declared else ()) for source in vector.sources]
        return [*declared, *(name for embed in self.given_vectors.embeds.values() for name in text_names(embed))]

    def finds_by_key(self, typed: Any) -> bool:
        """Return True if an update finds a typed object by the key that `uuid=` names, and not by its own uuid.

        An object that was read or written is first looked for under its own uuid.
        """
        from weaviate.classes.record import given_uuid, knows_uuid
        from weaviate.classes.record_writes import is_only_skipped

        if self.uuid in (None, UUID_COLUMN, CONTENT) or callable(self.uuid):
            return False
        return not knows_uuid(typed) or given_uuid(typed) is not None or is_only_skipped(typed)

    def uses_own_uuid(self, item: object) -> bool:
        """Return True for a typed object whose row in an update needs no key."""
        knows_changes = self.policy.reads_changes and isinstance(item, TypedClass)
        return knows_changes and not (callable(self.uuid) or self.finds_by_key(item))

    def may_get_new_uuid(self, typed: Any) -> bool:
        """Return False if the program gave an object its uuid, and no argument of the import can override that."""
        from weaviate.classes.record import given_uuid

        return given_uuid(typed) is None or self.uuid is not None or bool(self.options)

    def may_be_target(self, item: object) -> bool:
        """Return True for a typed object that must get its uuid now, because the next object may refer to it."""
        typed = None if self.policy.reads_changes else typed_object(item)
        return typed is not None and refers_to_itself(type(typed)) and self.may_get_new_uuid(typed)

    def compute(self, item: Any) -> tuple[Any, Any]:
        """Call the user's `uuid` and `vector` functions for a row, and return both results.

        A result is None if there is no such function, or if the vector is computed later. If a function raises an
        error that fails only this row, the exception is returned in place of the uuid.
        """
        try:
            vector = self.vector(item) if callable(self.vector) and self.if_exists != "skip" else None
            uuid = self.uuid(item) if callable(self.uuid) else None
            is_ready = uuid is None or (uuid.__class__ is str and CANONICAL_UUID.fullmatch(uuid))
            if not is_ready:
                uuid = _uuid_from_function(uuid)
        except ROW_ERRORS as error:
            return error, None
        return uuid, vector

    @property
    def in_python(self) -> Mapping[str, str]:
        """The server's name of each property of a typed class, by its Python name.

        If the class is given by its name, only the typed properties in `columns` are known.
        """
        return self.row_names.in_python if self.row_names else self.typed_columns

    @property
    def roles(self) -> ColumnRoles:
        """The options `uuid`, `vector`, `columns` and `rename`, in one normalized form."""
        key = self.uuid if isinstance(self.uuid, PropertyKey) else None
        rename = self.options.get("rename") or {}
        renamed = {old: new for old, new in rename.items() if new is not None}
        dropped = [old for old, new in rename.items() if new is None]
        # A Python name selects the column under both of its property's names.
        selected = [typed.attribute if (typed := typed_column(column)) else column for column in self._columns()]
        return ColumnRoles(
            uuid=self._key_column(),
            vectors=self._vector_columns(),
            renamed=renamed,
            in_python=self.in_python,
            key=key,
            selected=selected or None,
            dropped=dropped,
            declared=self.row_names.declared if self.row_names else (),
        )

    @property
    def chooses_vectors(self) -> bool:
        """True if the call names its vectors, or drops a column of vectors. It then gets no others unasked."""
        dropped = map(str, self.roles.dropped)
        return self.vector is not None or any(name == "vector" or name.startswith(NAMED_VECTOR) for name in dropped)

    def _columns(self) -> list[Any]:
        columns = self.options.get("columns")
        return [] if columns is None else list(columns)

    def _key_column(self) -> str | None:
        """Return the column that `uuid` names, "" if uuids come from no column, or None for the default column."""
        if isinstance(self.uuid, PropertyKey):
            return self.uuid.name
        if self.uuid == CONTENT or callable(self.uuid) or isinstance(self.uuid, CompoundKey):
            return ""
        return self.uuid

    def _vector_columns(self) -> Mapping[str, str] | None:
        """Return the columns that `vector` names, by vector name, or None for the default columns."""
        vector: object = self.vector
        if vector is None:
            return None
        if is_mapping(vector):
            return {name: column for name, column in vector.items() if isinstance(column, str)}
        return {"": vector} if isinstance(vector, str) else {}


def _uuid_from_function(value: Any) -> str:
    try:
        return get_valid_uuid(value)
    except (TypeError, ValueError) as error:
        advice = 'For a key of several properties, pass their names, as in uuid=["doc", "position"]'
        raise type(error)(f"{error}. {advice}") from None


def _typed_columns(columns: list[object], class_name: ClassName) -> dict[str, str]:
    """Check the typed properties in `columns`, and return their names on the server by their other names in Python."""
    typed = [column for column in columns if hasattr(column, "_property")]
    if not typed:
        return {}
    from weaviate._given.row_names import check_column, column_spellings

    for column in typed:
        check_column(column, class_name)
    return {attribute: name for name, attribute in map(column_spellings, typed) if attribute != name}


def lacks_kept_id(class_name: object) -> bool:
    """Return True for a typed class without the property `sourceId`, which stores a column `id`."""
    if not (isinstance(class_name, type) and issubclass(class_name, TypedClass)):
        return False
    from weaviate.classes.record import find_property

    return find_property(cast("Any", class_name), KEPT_ID) is None


def uuid_source(uuid: object, class_name: ClassName) -> UuidSource | PropertyKey | CompoundKey:
    """Normalize the argument `uuid`: a typed property such as `Article.isbn` becomes a `PropertyKey`.

    Other values are returned unchanged. Raises if the property does not belong to the class.
    """
    if is_list_or_tuple(uuid):
        return _key_of_parts([uuid_source(part, class_name) for part in uuid])
    if isinstance(uuid, str) and not uuid:  # as from an unset variable of a shell
        raise ValueError('uuid is an empty text: name the key, as in uuid="isbn", or leave it out')
    if uuid is None or isinstance(uuid, str) or not hasattr(type(uuid), "path"):
        return cast("UuidSource", uuid)
    from weaviate._given.row_names import key_property

    found = key_property(uuid, class_name)
    return PropertyKey(found.name, found.attribute)


def _key_of_parts(parts: list[object]) -> str | PropertyKey | CompoundKey:
    if not parts:
        raise ValueError('uuid is an empty list: name the properties of the key, as in uuid=["doc", "position"]')
    keys = [part for part in parts if isinstance(part, (str, PropertyKey)) and not is_uuid(part)]
    if len(keys) < len(parts):
        raise TypeError(
            "a list in uuid must name the properties of the key: add each uuid to its row, or return it from a function"
        )
    if len(keys) == 1:
        return keys[0]
    return CompoundKey(tuple(key if isinstance(key, str) else key.name for key in keys))


def check_options(options: FileOptions) -> None:
    """Raise `FileError` or `TypeError` if an option is unknown, or has an invalid value."""
    check_keywords(options)
    if (decimal := options.get("decimal")) not in {None, ".", ","}:
        raise FileError(f"the decimal mark must be . or , and not {decimal!r}", "decimal", ",")
    if (order := options.get("date_order")) not in {None, "dmy", "mdy"}:
        raise FileError(f"the order of day and month must be dmy or mdy, and not {order!r}", "date_order", "dmy")
    if (lines := options.get("skip_lines") or 0) < 0:
        raise FileError(f"the number of lines before the header must be 0 or more, and not {lines}", "skip_lines", 0)
    if (lines := options.get("skip_footer") or 0) < 0:
        raise FileError(f"the number of rows below the table must be 0 or more, and not {lines}", "skip_footer", 0)
    _check_date_format(options.get("date_format"))
    if not isinstance(between := cast("object", options.get("list_separator")), str | None):
        raise TypeError(f'list_separator must be one string, such as ",", {between!r:.80} was given')
    null = cast("object", options.get("null"))
    is_nan = isinstance(null, float) and isnan(null)  # has its effect, because NaN is never stored
    if not (is_nan or isinstance(null, str | None)):
        raise TypeError(f'null must be one string, such as "NULL", {null!r:.80} was given')
    rename: object = options.get("rename") or {}
    if not (is_mapping(rename) and all(isinstance(new, str | None) for new in rename.values())):
        raise TypeError(
            f"rename must be a dict of columns and their properties, or None to drop one: {rename!r} was given"
        )


def _check_date_format(form: object) -> None:
    if form is not None and not (isinstance(form, str) and is_date_format(form)):
        text = f"the format of dates must be one of strptime with a year, and not {form!r:.80}. Example"
        raise FileError(text, "date_format", "%d/%m/%y")


@lru_cache(maxsize=1000)
def refers_to_itself(kind: type[Model]) -> bool:
    """Return True if a typed class has a cross-reference to itself."""
    from weaviate.classes.record import properties_of

    return any(item.is_reference and kind.__collection__ in item.data_types() for item in properties_of(kind).values())


@dataclass(frozen=True, slots=True)
class UpdateArguments:
    """The arguments of `Batch.update_objects`, and the settings of the batch that apply to it."""

    class_name: ClassName
    changes: Any
    where: Any
    exact: bool | None
    all_objects: bool
    uuid: UuidSource | Selectable[Any] | Sequence[str | Selectable[Any]]
    vector: VectorSource
    upsert: bool
    tenant: str | None
    dry_run: bool
    parallel: int
    progress: bool | None
    raise_on_error: bool
    consistency_level: str | None
    settings: BatchSettings
    options: FileOptions
    block: Any = None
    say: Callable[[Note], None] | None = None
    """Takes the notes of a command, which also reports the failed rows itself."""
    declared: DeclaredClass | None = None
    delete_missing: object = None

    def __post_init__(self) -> None:
        if self.exact is not None:
            check_type(self.exact, bool, "exact")
        for name in ("all_objects", "upsert", "dry_run"):
            check_type(getattr(self, name), bool, name)
        check_minimum(self.parallel, "parallel", 1)
        check_type(tenant_name_of(self.tenant), str | None, "tenant")
        internal = {"consistency_level", "settings", "options", "block", "say", "declared"}  # no keywords
        check_keywords(self.options, [each.name for each in fields(self) if each.name not in internal])
        if self.where is not None:  # if a misspelled key were ignored, the filter would match more objects
            from weaviate.gql.argument_checker import default_checker  # imports need no graphql-core
            from weaviate.gql.where import where_node

            where_node(self.where, default_checker("schema"))
        self._check_selection()

    def _check_selection(self) -> None:
        """Raise `TypeError` unless the arguments say in one way which objects get which values."""
        kind = type_name(self.changes)
        is_one = is_mapping(self.changes) or typed_object(self.changes) is not None
        if self.where is not None and self.all_objects:
            raise TypeError("where and all_objects=True can't be used together")
        if is_one and self.has_rows:
            raise TypeError("say which objects to update: where=..., all_objects=True, or a list of rows with uuids")
        if not is_one and not self.has_rows:
            raise TypeError(f"with where or all_objects, changes must be one dict of new values, {kind} was given")
        if is_one and (self.upsert or self.uuid is not None):
            raise TypeError("upsert and uuid are for rows: a filter finds only objects that exist")
        if self.delete_missing is not None and not self.upsert:
            raise TypeError("delete_missing makes a class match its rows, so it needs rows and upsert=True")
        if self.exact and self.has_rows:
            raise TypeError("exact=True is for the texts of where: rows find their objects by uuid")
        if isinstance(self.changes, bytes):
            raise TypeError(f"changes must be a dict, rows, a dataframe or a path, {kind} was given")

    @property
    def has_rows(self) -> bool:
        """True if `changes` has a row for each object, and False if all matches get the same new values."""
        return self.where is None and not self.all_objects


# Rejects an unknown keyword of an import or an update, and names the argument that the caller may have meant.


def check_keywords(options: Mapping[str, object], update_arguments: Collection[str] = ()) -> None:
    """Raise `TypeError` for any unknown keyword of an import, or of an update if its other arguments are given."""
    call, advice = ("update_objects", _COMMON_ADVICE) if update_arguments else ("import_objects", _IMPORT_ADVICE)
    known = [*FileOptions.__annotations__, *(update_arguments or _IMPORT_ARGUMENTS)]
    for keyword in options:
        if keyword not in known:
            meant = _meaning(keyword, known)
            hint = f", did you mean {meant!r}?" if meant in known else ""
            raise TypeError(f"{call} has no argument {keyword!r}{advice.get(meant or keyword, hint)}")


def _meaning(keyword: str, known: Collection[str]) -> str | None:
    """Return the key of `_OTHER_NAMES` or the `known` argument that an unknown keyword resembles, or None."""
    words = [word.lower() for word in _WORD.findall(keyword)]
    subject = words[:-1] if words and words[-1] in _QUALIFIERS else words
    spellings = {"_".join(words), "_".join(subject)}
    spellings |= {spelling.removesuffix("s") for spelling in spellings}
    for meant, names in _OTHER_NAMES.items():
        if not spellings.isdisjoint([meant, *names]):
            return meant
    return next(iter(get_close_matches("_".join(words), known, n=1)), None)
