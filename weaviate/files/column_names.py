"""Decides which property, uuid or vector each column holds, from its name."""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass, field, replace
from difflib import get_close_matches
from typing import TYPE_CHECKING

from weaviate._core.arguments import PROPERTY_NAME
from weaviate._core.definitions import ABOUT, NAMED_VECTOR
from weaviate.files.import_report import FileError, Note

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    from weaviate.types import JsonObject

UUID_COLUMN = "id"

KEPT_ID = "sourceId"
"""The property that keeps the column `id` if it has no uuids."""

ALL_NAMED = "*"
"""In place of the name of a vector, for the column `vectors`, whose values have vectors by their names."""

UUID_NAMES = ("id", "_id")
_VECTOR = "vector"
_PANDAS_INDEX = re.compile(r"column 1|Unnamed: 0|__index_level_\d+__")
_UNNAMED = re.compile(r"column \d+|Unnamed: \d+")
_SHOWN_NAMES = 5
_RESERVED = frozenset({"id", "_id", "_additional"})


def property_name(name: str) -> str | None:
    """Return the name of a column as a property has it: `Show Number` becomes `showNumber`. None if it has no letters.

    Accents are removed. Other scripts have no such form.
    """
    if PROPERTY_NAME.fullmatch(name):
        return name[0].lower() + name[1:]
    plain = "".join(letter for letter in unicodedata.normalize("NFKD", name) if not unicodedata.combining(letter))
    if any(letter.isalnum() and not letter.isascii() for letter in plain):
        return None
    words = re.findall(r"\w+", plain, re.ASCII)
    if not words:
        return None
    first = words[0].lower() if words[0].isupper() else words[0][0].lower() + words[0][1:]
    found = first + "".join(word.capitalize() if name.isupper() else word[0].upper() + word[1:] for word in words[1:])
    return found if PROPERTY_NAME.fullmatch(found) else None


def name_key(name: str) -> str:
    """Return what two spellings of a name have in common: spaces and case don't matter."""
    return (property_name(name) or name).casefold()


@dataclass(frozen=True, slots=True)
class PropertyKey:
    """`uuid=Ticket.number`: the key is the column that holds this property, under its `name` or its `attribute`."""

    name: str
    attribute: str

    def column(self, names: Collection[str], renamed: Mapping[str, str]) -> str:
        """Return the column that holds the property, or the name of the property if there is none."""
        spellings = {name_key(self.name), name_key(self.attribute)}
        found = [name for name in names if name_key(renamed.get(name) or str(name)) in spellings]
        return found[0] if found and self.name not in found else self.name


@dataclass(frozen=True, slots=True)
class ColumnRoles:
    """Options of the user for the columns of a source.

    `uuid`: the column with the uuids, None for `id`, or "" for none. `vectors`: the column of each vector, or None for
    `vector` and `vectors.NAME`. `renamed`: the new names of columns. `in_python`: the properties of a typed class by
    their names in Python. `key`: the property that the user gave in place of the column `uuid`.
    `selected`: the option `columns`, or None. `dropped`: the columns that `rename` maps to None.
    """

    uuid: str | None
    vectors: Mapping[str, str] | None
    renamed: Mapping[str, str]
    in_python: Mapping[str, str] = field(default_factory=dict[str, str])
    key: PropertyKey | None = None
    selected: Sequence[str] | None = None
    dropped: Collection[str] = ()

    def all_columns(self) -> list[str]:
        """Return every column or path that an option names."""
        key = [self.uuid] if self.uuid else []
        return [*key, *(self.vectors or {}).values(), *(self.selected or ()), *self.renamed, *self.dropped]

    def resolved(self, names: Collection[str]) -> ColumnRoles:
        """Return the same with the names that the file has. Raises `FileError` for columns that it lacks."""
        renamed = {_existing(names, old, "rename"): new for old, new in self.renamed.items()}
        for old, new in renamed.items():
            if not PROPERTY_NAME.fullmatch(new) or new in _RESERVED:
                raise FileError(
                    f"{new!r} can't be a property: it must be letters, digits and _", "rename", {old: "name"}
                )
        uuid = self.uuid and _existing(names, self.uuid, "uuid")
        vectors = self.vectors
        if vectors is not None:
            vectors = {name: _existing(names, column, "vector") for name, column in vectors.items()}
        dropped = {_existing(names, name, "rename") for name in self.dropped}
        return ColumnRoles(uuid, vectors, renamed, self.in_python, None, self.selected, dropped)


def _existing(names: Collection[str], wanted: str, option: str) -> str:
    if wanted in names or not names:
        return wanted
    found = [name for name in names if name_key(name) == name_key(wanted)]
    if len(found) != 1:
        raise FileError(f"{option}: the file has no column {wanted!r}, it has {', '.join(names)}")
    return found[0]


class ColumnNames:
    """Maps names of columns to the uuid, a vector, or a property.

    In files, `ID` and `Vector` count like `id` and `vector`. Programs have always stored them as properties.
    `nested`: the columns that were moved out of nested values. Their names are paths.
    """

    def __init__(
        self,
        names: Collection[str],
        properties: Mapping[str, JsonObject],
        roles: ColumnRoles,
        nested: Collection[str] = (),
        *,
        is_file: bool,
    ) -> None:
        if roles.key:
            roles = replace(roles, uuid=roles.key.column(names, roles.renamed))
        self._roles = roles.resolved(names if is_file else ())
        self._nested = nested
        self._selected_keys = {
            name_key(spelling)
            for name in map(str, roles.selected or ())
            for spelling in (name, roles.in_python.get(name, name))
        }
        names = [name for name in names if name not in self._roles.dropped]
        self._names, self._is_file = frozenset(names), is_file
        self.properties = properties
        self._known = {name_key(name): name for name in reversed(list(properties))}
        candidates = [*UUID_NAMES, *(name for name in names if self._is_called(name, UUID_NAMES)), f"{ABOUT}.id"]
        self._id = next((name for name in candidates if name in names), None)
        self.uuid = self._id if self._roles.uuid is None else self._roles.uuid or None

    def _is_called(self, name: str, wanted: Collection[str]) -> bool:
        """Return True if a column has one of these names, and is no property that exists."""
        spelling = name.strip().lower() if self._is_file else name
        return spelling in wanted and property_name(name) not in self.properties

    def may_be_uuid(self, name: str) -> bool:
        """Return True for columns with keys, whose values stay as they are written."""
        return name == self.uuid or self._is_called(name, UUID_NAMES)

    def is_spare_id(self, name: str) -> bool:
        """Return True for a column `id` that is not the key, and goes to `sourceId` though the user did not say so."""
        is_id = name != self.uuid and name.strip().lower() in UUID_NAMES
        return is_id and not self.is_renamed(name) and self.property_of(name) == KEPT_ID

    def named_columns(self) -> list[tuple[str, str]]:
        """Return the columns that the user has named, each after its argument."""
        vectors = [("vector", column) for column in (self._roles.vectors or {}).values()]
        return [*vectors, ("uuid", self._roles.uuid)] if self._roles.uuid else vectors

    def vectors_of(self, name: str) -> list[str]:
        """Return the names of the vectors that a column holds. The one without a name is ""."""
        if self._roles.vectors is not None:
            return [vector for vector, column in self._roles.vectors.items() if column == name]
        plain = name.removeprefix(f"{ABOUT}.")
        if self.is_renamed(name) or name in self._roles.dropped:
            return []
        if plain.startswith(NAMED_VECTOR) and plain != NAMED_VECTOR:
            return [plain.removeprefix(NAMED_VECTOR)]
        if _VECTOR in self._names and _VECTOR not in self.properties:
            return [""] * (name == _VECTOR)
        is_vector = _VECTOR not in self.properties and self._is_called(name, [_VECTOR])
        return [""] * (is_vector or name == f"{ABOUT}.{_VECTOR}")

    def is_renamed(self, name: str) -> bool:
        return name in self._roles.renamed

    def is_dropped(self, name: str) -> bool:
        """Return True if `rename` maps a column to None."""
        return name in self._roles.dropped

    def is_excluded(self, name: str) -> bool:
        """Return True if `columns` or `rename` excludes a column from the properties. It may be a key or vector."""
        if self.is_dropped(name):
            return True
        if not self._selected_keys or self.is_renamed(name):
            return False
        return name_key(name) not in self._selected_keys

    def is_free(self, name: str) -> bool:
        """Return True for a column that is not the key, not renamed, and no property of the class."""
        return name != self.uuid and not self.is_renamed(name) and self.property_of(name) not in self.properties

    def property_of(self, name: str) -> str | None:
        """Return the property that holds a column, or None if no property can have such a name."""
        if name in self._roles.renamed:
            return self._roles.renamed[name]
        if name in self._nested:
            name = name.rpartition(".")[2]
        found = property_name(name)
        if found in UUID_NAMES or (name == (self.uuid or self._id) and name.strip().lower() in UUID_NAMES):
            return KEPT_ID
        if found not in self.properties:
            found = self._roles.in_python.get(name) or self._known.get(name_key(name), found)
        return None if found in _RESERVED else found

    def resembling(self, name: str) -> str | None:
        """Return the property of the class that a new one may stand for, such as wordCount for word_count."""
        plain = {known.replace("_", "").casefold(): known for known in self.properties}
        close = get_close_matches(name.replace("_", "").casefold(), plain, 1, 0.8)
        return plain[close[0]] if close and plain[close[0]] != name else None


def is_unnamed(name: str) -> bool:
    """Return True for columns without a name."""
    return bool(_UNNAMED.fullmatch(name))


def is_pandas_index(name: str) -> bool:
    """Return True for the names that pandas gives to an index without one. It is one if it has whole numbers."""
    return bool(_PANDAS_INDEX.fullmatch(name))


def check_names(targets: Mapping[str, str | None], *, is_table: bool) -> None:
    """Raise `FileError` for columns that can't be properties.

    `targets`: the property of each column. `is_table`: all of them are in each row.
    """
    bad = [name for name, target in targets.items() if target is None][:_SHOWN_NAMES]
    if bad and is_table and any(name[:1].isdigit() for name in bad):
        raise FileError(
            f"{bad[0]!r} can't be the name of a property: rename it. If it is a value, because the file has no header, "
            "give the names of all columns",
            "columns",
            ["name1", "name2"],
        )
    if bad:
        raise FileError(
            f"no property can be called {' or '.join(map(repr, bad))}, because names have letters from a to z, digits "
            "and _. Rename",
            "rename",
            {name: "name" if len(bad) == 1 else f"name{index}" for index, name in enumerate(bad, 1)},
        )
    columns: dict[str | None, str] = {}
    for name, target in targets.items():
        if is_table and target in columns:
            raise FileError(
                f"the columns {columns[target]!r} and {name!r} are both the property {target}. Rename one",
                "rename",
                {name: f"{target}2"},
            )
        columns[target] = name


def renaming_notes(targets: Mapping[str, str | None]) -> list[Note]:
    """Return a note on the columns whose property has a name that users don't expect, such as dESCRIPTION."""
    changed = [
        f"{name!r} as {target}"
        for name, target in targets.items()
        if target and (target.lower() != name.lower() or (target != name and target[1:2].isupper()))
    ]
    return [Note(f"columns are stored under other names: {', '.join(changed)}")] if changed else []
