"""Replace a query's unknown arguments with placeholders of the right type, so that the builder can check the rest."""

from __future__ import annotations

import re
from functools import cache
from typing import TYPE_CHECKING, Any

from weaviate.cli.check.bounds import spend
from weaviate.cli.check.known_values import HOLE, Computed, is_unknown
from weaviate.connect.repeatable import STRING_OR_COMMENT
from weaviate.gql.argument_checker import default_checker
from weaviate.gql.where import VALUE_KEYS
from weaviate.types import is_list_or_tuple, is_object

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

ABOUT_STAND_IN = re.compile("standin|__typename", re.IGNORECASE)
"""Matches error messages that a placeholder (a stand-in) caused. These messages name its value or its type."""

_STEPS_OF_AN_ENTRY = 10
"""The steps that each argument costs. They pay in advance for the builder's work, which is not counted."""
_SELECTIONS = frozenset({"field", "gql_query", "properties"})
_NAMES = {
    "class_name": "the class",
    "gql_query": "a part of the text",
    **dict.fromkeys(("field", "path", "properties"), "a property"),
}
_BY_VECTOR_NAME = {"vectors": "Vector", "weights": "Float"}
"""The type of the values in the dicts whose keys are names of vectors."""
_ALIASES = {"str": "String", "Media": "String", "int": "Int", "float": "Float", "bool": "Boolean"}


class NoStandInError(Exception):
    """No placeholder is available for an unknown argument, so the call can't be replayed."""


class _StandInText(str):
    __slots__ = ()


class _StandInInt(int):
    pass


class _StandInFloat(float):
    pass


class StandIns:
    """Replaces the unknown values in the arguments of one call with placeholders (stand-ins) of the right type.

    Unknown arguments and dict entries are numbered from 0. If the number is in `omitted`, the value becomes None.
    """

    def __init__(self, numbers: Iterator[int], omitted: Collection[int] = ()) -> None:
        self._numbers, self._omitted = numbers, omitted
        self.holes = 0
        self.hidden: list[str] = []
        """Descriptions of the unknown parts that limit the check, such as "the class", "a property" or "a filter"."""
        self.hides_syntax = False
        """True if a part of a GraphQL text is computed, outside of its strings."""

    def entry(self, key: str, value: Any, types: str | None = None) -> Any:
        """Return the value of an argument or dict entry, with its unknown parts replaced by placeholders.

        `types` is the parameter's type annotation. By default, the type of `key` in the generated tables is used.
        """
        spend(_STEPS_OF_AN_ENTRY)
        if is_unknown(value):
            self.holes += 1
            if self.holes - 1 in self._omitted:
                return None
        return self._filled(key, value, types or _types_of_keys().get(key, "String"))

    def _filled(self, key: str, value: Any, types: str) -> Any:
        if is_unknown(value):
            return self._stand_in(key, types)
        if isinstance(value, Computed):
            self.hidden += [_NAMES[key]] if key in _NAMES else []
            self.hides_syntax |= key in _SELECTIONS and HOLE in re.sub(STRING_OR_COMMENT, "", value)
            return _StandInText(value.replace(HOLE, self._word()))
        if is_list_or_tuple(value):
            item = "Float" if "Vector" in types else re.sub(r"Sequence|[\[\]]", "", types)
            items = [self._filled(key, each, item) for each in value]
            return tuple(items) if isinstance(value, tuple) else items
        if not is_object(value):
            return value
        try:
            # The operator decides which keys a filter needs.
            if any(isinstance(name, Computed) for name in value) or is_unknown(value.get("operator")):
                raise NoStandInError  # noqa: TRY301
            if key == "weights" and "ByName" in types and any(map(is_list_or_tuple, value.values())):
                raise NoStandInError  # noqa: TRY301 - a placeholder can't have the right number of query vectors
            return {name: self.entry(name, item, _BY_VECTOR_NAME.get(key)) for name, item in value.items()}
        except NoStandInError:
            if "Where" not in types:
                raise
            return self._stand_in(key, types)

    def _stand_in(self, key: str, types: str) -> Any:
        if key in _NAMES or "Where" in types or "AnyDict" in types:
            self.hidden.append(_NAMES.get(key) or ("a filter" if "Where" in types else "a dict"))
        if key in _SELECTIONS and key != "gql_query":
            return "__typename"
        number = next(self._numbers)
        by_type: dict[str, Any] = {name: choices[0] for name, choices in default_checker().tables.ENUMS.items()} | {
            "String": _StandInText(self._word()),
            "Int": _StandInInt(number),
            "Float": _StandInFloat(1 / (1 + number)),
            "Boolean": True,
            "Vector": [0.5],
            "UUID": "00000000-0000-0000-0000-000000000001",
            "Where": {"path": [self._word()], "operator": "Equal", "valueText": self._word()},
        }
        for name in re.split(r"\s*\|\s*", types):
            if (inner := re.fullmatch(r"(?:Sequence)?\[(\w+)\]", name)) is not None:
                return [self._stand_in(key, inner[1])]
            if _ALIASES.get(name, name) in by_type:
                return by_type[_ALIASES.get(name, name)]
        raise NoStandInError

    def _word(self) -> str:
        """Return a unique placeholder name, so that two unknown filters or aliases don't look equal."""
        return f"standIn{next(self._numbers)}"


@cache
def _types_of_keys() -> dict[str, str]:
    """Return the type of each key of all GraphQL input objects, in one dict.

    A key may have different types in different inputs. A wrong choice causes an error that names the placeholder, and
    such errors are ignored.
    """
    tables = default_checker().tables
    inputs = [item for name in sorted(tables.INPUTS, reverse=True) for item in tables.INPUTS[name].items()]
    types = {key: type_.replace("!", "") for key, type_ in inputs}
    types = {key: tables.SCALARS.get(type_, type_) for key, type_ in types.items()} | {"id": "UUID", "vector": "Vector"}
    return types | {key: types[plain].rpartition("|")[2] for key, plain in VALUE_KEYS.items() if key != plain}
