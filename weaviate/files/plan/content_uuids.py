"""Derives the uuids of `uuid="content"` from the class, the tenant and the properties of a row.

A row is also looked up under the uuids that it may have got earlier: from the content that earlier releases hashed,
and with other spellings of whole numbers. One empty cell makes pandas turn 1 into 1.0.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import islice, product

from weaviate._core.arguments import PROPERTY_NAME
from weaviate._core.definitions import ABOUT, omit
from weaviate._core.uuids import derived_uuid
from weaviate.connect.encoding import encode_json
from weaviate.files.dialect import Dialect
from weaviate.files.plan.import_plan import WAS_WHOLE, ImportPlan
from weaviate.files.rows import FLOATS
from weaviate.files.values.cell_formats import LARGEST_INT, ShownCell
from weaviate.files.values.column_names import EXTRA_COLUMN, name_key
from weaviate.types import JsonObject


class ContentUuids:
    """Derives uuids from the content of rows. The content is the dict of properties that is hashed.

    These uuids must never change, because a repeated import relies on them to avoid duplicates.
    """

    def __init__(self, plan: ImportPlan) -> None:
        self._dialect = plan.layout.dialect
        self._properties = properties = plan.property_names()
        self._class_name = plan.request.class_name
        self._tenant = plan.request.tenant
        row_names = plan.request.row_names
        self._references = row_names.references if row_names else set[str]()
        self.hashed_names = _hashed_names(properties, self._dialect)
        definitions = [target.definition or {} for target in plan.property_targets().values()]
        self._integers = {each["name"]: int for each in definitions if each.get("description") == WAS_WHOLE}
        self._has_shown_cells = plan.layout.has_shown_cells
        self._keys = {name: self.hashed_names.get(place, place) for name, place in properties.items() if place}
        respelled = [name for name in listed_in_other_spelling(plan) if name in self._keys]
        # 0.24.0 stored a column under a Python name, and left out the others. 0.23.0 left out all of them.
        left_out = [name for name in respelled if name not in plan.request.in_python] or respelled
        self._left_out = [self._keys[name] for name in left_out]
        unrenamed = self._dialect.former_keys(plan.names.roles.renamed.keys() - plan.request.roles.renamed.keys())
        self._former_keys = {self._keys[name]: key for name, key in unrenamed.items() if name in self._keys}

    def content(self, row: JsonObject, values: JsonObject, *, is_converted: bool) -> JsonObject:
        """Return the dict to hash for a row. `is_converted` is False if `values` has the same values as `row`."""
        content = self._dialect.content(row, values, self._properties) if is_converted else values
        if floats := row.get(f"{ABOUT}.{FLOATS}"):
            content = _respelled(content, dict.fromkeys(floats, float))
        if self._integers:
            content = _respelled(content, self._integers)
        if EXTRA_COLUMN in row:
            content = content | {name: value for name, value in row[EXTRA_COLUMN].items() if value is not None}
        if self._references:
            from weaviate.classes.dict_values import with_target_uuids

            content = content | {name: with_target_uuids(content[name]) for name in self._references & content.keys()}
        if not self.hashed_names:
            return content
        return {self.hashed_names.get(place, place): value for place, value in content.items()}

    def uuid(self, content: JsonObject, class_name: str | None = None) -> str:
        """Return the uuid for this content in the import's tenant. `class_name` replaces the import's class name.

        The order of the keys does not matter. Raises `TypeError` or `ValueError` if the content is not valid JSON.
        """
        try:
            text = encode_json(sorted(content.items()), "properties").decode()
        except TypeError, ValueError:
            encode_json(content, "properties")  # raises the same error, but with the name of the property
            raise
        return derived_uuid(text, f"{class_name or self._class_name}/{self._tenant or ''}/")

    def former(self, row: JsonObject, content: JsonObject) -> JsonObject | None:
        """Return the content that an earlier release hashed for a row, or None if it equals today's `content`.

        * A merged cell of a sheet was empty, except in its first row.
        * A number in a format such as 00000 had no leading zeros.
        * A column was left out if `columns` listed only its property: `water_level` for `waterLevel`.
        * Outside of files, a column kept its name if `rename` spelled it in another way.
        """
        if not (self._has_shown_cells or self._left_out or self._former_keys):
            return None
        former = with_saved_cells(omit(content, *self._left_out), row, self._keys)
        former = {self._former_keys.get(key, key): value for key, value in former.items()}
        return None if former == content else former

    def marked(self, uuids: Iterable[str], former: JsonObject, content: JsonObject) -> list[FormerUuid]:
        """Return the uuids of a former content, each with the properties that only today's `content` has."""
        places = {key: place for place, key in self.hashed_names.items()}
        unhashed = [places.get(key, key) for key in content.keys() - former.keys()]
        marked = list(map(FormerUuid, uuids))
        for uuid in marked:
            uuid.unhashed = unhashed
        return marked


def listed_in_other_spelling(plan: ImportPlan) -> list[str]:
    """Return the columns that `columns` names with more than another case or spacing. Earlier uuids lack them."""
    names, in_python = plan.names, plan.request.in_python
    keys = {name_key(str(spelling)) for name in names.listed for spelling in (name, in_python.get(name, name))}
    listed = [name for name in plan.columns if names.is_listed(name) and not names.is_renamed(name)]
    return [name for name in listed if name_key(str(name)) not in keys]


def with_saved_cells(values: JsonObject, row: JsonObject, keys: Mapping[str, str | None]) -> JsonObject:
    """Return the values of a sheet's row as its cells are saved, not shown. `keys` has the key of each column."""
    saved = {key: cell.saved for name, key in keys.items() if key and isinstance(cell := row.get(name), ShownCell)}
    kept = omit(values, *(key for key, text in saved.items() if not text))
    return kept | {key: text for key, text in saved.items() if isinstance(kept.get(key), str)}


def _hashed_names(properties: Mapping[str, str | None], dialect: Dialect) -> dict[str, str]:
    """Map each property that is hashed under the name of its column, instead of its own name, to that column.

    For example, the column `Title` is stored as `title` but hashed as `Title`, as in all released versions.
    `properties`: the name of the property of each column.
    """
    return {
        place: name
        for name, place in properties.items()
        if place and place != name and PROPERTY_NAME.fullmatch(name) and dialect.is_hashed_by_column(name, place)
    }


class FormerUuid(str):  # noqa: SLOT000 - strings can't have slots
    """The uuid of a former content. `unhashed` are the properties of the row that this content lacks.

    Rows that differ only in these properties had the same uuid, so its object may belong to another row by now.
    """

    unhashed: Collection[str]


type Spelling = Mapping[str, type[int | float]]
"""The type as which each of some properties was hashed."""

_MOST_TRIES = 256
"""The maximum number of spellings that are tried for a sampled object. That covers eight whole numbers."""


class NumberSpellings:
    """Lists the other contents that may have given a row its uuid.

    Trying every combination would multiply the look-ups. So this class learns from a sample which combinations the
    stored objects have.

    `sample`: the properties of some stored objects, by uuid. `class_names`: the names from which uuids may be derived.
    `tries_integers`: also try whole floats as integers if no sampled object has that spelling.
    """

    def __init__(
        self,
        content: ContentUuids,
        sample: Mapping[str, JsonObject],
        class_names: Sequence[str],
        *,
        tries_integers: bool,
    ) -> None:
        self._content = content
        self._class_names = class_names
        self._tries_integers = tries_integers
        self._seen: list[Spelling] = []
        for uuid, properties in sample.items():
            spelling = self._spelling_of(uuid, properties)
            if spelling and spelling not in self._seen:
                self._seen.append(spelling)

    def _spelling_of(self, uuid: str, properties: JsonObject) -> Spelling | None:
        """Return the spelling that gives a stored object its uuid, or None if there is none."""
        hashed_names = self._content.hashed_names
        content = {hashed_names.get(name, name): value for name, value in properties.items() if value is not None}
        whole = _whole_numbers(content)
        fractions: dict[str, type[int | float]] = {
            name: float for name, value in content.items() if type(value) is float
        }
        combinations = islice(product((int, float), repeat=len(whole)), _MOST_TRIES)
        spellings = (fractions | dict(zip(whole, types, strict=True)) for types in combinations)
        for spelling in (*self._seen, *spellings):
            if uuid in self._uuids(_respelled(content, spelling)):
                return fractions | {name: spelling.get(name, kind) for name, kind in whole.items()}
        return None

    def uuids(self, content: JsonObject) -> list[str]:
        """Return the uuids of the other spellings of a row's content. For most rows, the list is empty."""
        whole = _whole_numbers(content)
        uuids: list[str] = []
        tried: list[Spelling] = [whole]
        for spelling in self._spellings(whole):
            types = {name: spelling.get(name, kind) for name, kind in whole.items()}
            if types not in tried:
                tried.append(types)
                uuids += self._uuids(_respelled(content, types))
        return uuids

    def _spellings(self, whole: Spelling) -> Iterator[Spelling]:
        yield from self._seen
        if self._tries_integers and float in whole.values():
            yield dict.fromkeys(whole, int)
            yield from ({name: int} for name in whole)

    def _uuids(self, content: JsonObject) -> list[str]:
        return [self._content.uuid(content, name) for name in self._class_names]


def _whole_numbers(content: JsonObject) -> Spelling:
    """Return the type of each whole number of a row."""
    return {name: int if type(value) is int else float for name, value in content.items() if _is_whole(value)}


def _is_whole(value: object) -> bool:
    """Return True for a number that has the same value as an integer and as a float."""
    if type(value) is int:
        return abs(value) <= LARGEST_INT
    return type(value) is float and value.is_integer() and abs(value) <= LARGEST_INT


def _respelled(content: JsonObject, spelling: Spelling) -> JsonObject:
    return content | {name: kind(content[name]) for name, kind in spelling.items() if _is_whole(content.get(name))}
