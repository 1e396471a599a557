"""Finds the objects of `uuid="content"` whose whole numbers were spelled in another way, as 1.0 in place of 1.

One empty cell makes pandas turn a column of integers into floats. The uuid of a row depends on that spelling, and must
stay what released versions derive. So a row is also looked up under the uuids of its other spellings.
"""

from __future__ import annotations

from itertools import islice, product
from typing import TYPE_CHECKING, TypeAlias

from weaviate.files.values.cell_formats import LARGEST_INT

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from weaviate.files.plan.content_uuids import ContentUuids
    from weaviate.types import JsonObject

Spelling: TypeAlias = "Mapping[str, type[int | float]]"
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
        whole = [name for name, value in content.items() if _is_whole(value)]
        fractions: dict[str, type[int | float]] = {
            name: float for name, value in content.items() if type(value) is float
        }
        combinations = islice(product((int, float), repeat=len(whole)), _MOST_TRIES)
        spellings = (fractions | dict(zip(whole, types, strict=True)) for types in combinations)
        for spelling in (*self._seen, *spellings):
            if uuid in self._uuids(_respelled(content, spelling)):
                return fractions | {name: spelling.get(name, _kind(content[name])) for name in whole}
        return None

    def uuids(self, content: JsonObject) -> list[str]:
        """Return the uuids of the other spellings of a row's content. For most rows, the list is empty."""
        whole: Spelling = {name: _kind(value) for name, value in content.items() if _is_whole(value)}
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


def _is_whole(value: object) -> bool:
    """Return True for a number that has the same value as an integer and as a float."""
    if type(value) is int:
        return abs(value) <= LARGEST_INT
    return type(value) is float and value.is_integer() and abs(value) <= LARGEST_INT


def _kind(number: float) -> type[int | float]:
    return type(number)


def _respelled(content: JsonObject, spelling: Spelling) -> JsonObject:
    return content | {name: kind(content[name]) for name, kind in spelling.items() if _is_whole(content.get(name))}
