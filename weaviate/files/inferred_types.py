"""Refuses values that don't fit a data type which the import inferred from other rows.

The user did not choose such a type, so nothing is converted to it. Servers would change some values too: they add
hyphens to a checksum in a `uuid`, and drop the other fields of geo coordinates and phone numbers.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, TypeAlias

from weaviate._core.definitions import properties_by_name
from weaviate._core.uuids import CANONICAL_UUID
from weaviate.files.dates import is_instant
from weaviate.files.numbers import loses_digits
from weaviate.files.value_types import ValueType
from weaviate.types import is_list_or_tuple, is_object

if TYPE_CHECKING:
    from collections.abc import Callable

    from weaviate.files.values import Reader
    from weaviate.types import JsonObject

Test: TypeAlias = "Callable[[Any], object]"

_JSON = frozenset[type]({str, int, float, bool, list, dict})
"""Values of other types, such as datetimes, are left to the encoder and the server."""

_PYTHON_TYPES: dict[str, set[type]] = {
    "text": {str},
    "blob": {str},
    "int": {int, float},
    "number": {int, float},
    "boolean": {bool},
}
_STRING_TESTS: dict[str, Test] = {"uuid": CANONICAL_UUID.fullmatch, "date": is_instant}
_FIELDS = {"geoCoordinates": {"latitude", "longitude"}, "phoneNumber": {"input", "defaultCountry"}}


def expected_type(data_type: str | None) -> str:
    """Return the rule and the fix for a value that does not fit."""
    rule = f"{data_type} like the first rows" if data_type else "a value that auto-schema stores unchanged"
    return f"{rule}: create the class before the import, with a data type that holds all values, such as text"


def checked(test: Test, expected: str, read: Reader | None = None) -> Reader:
    """Return a reader that raises `ValueError` for the values that fail a test."""

    def check(value: Any) -> Any:
        if not test(value):
            raise ValueError(expected)
        return read(value) if read else value

    return check


def always_fits(kind: type, data_type: str | None, *, keeps_digits: bool) -> bool:
    """Return True if values of a Python type need no test."""
    return kind in _PYTHON_TYPES.get(data_type or "", ()) and not (keeps_digits and kind is int)


def fit_test(definition: JsonObject | None, *, keeps_digits: bool) -> Test:
    """Return a test for the values that a property stores unchanged. Without a definition, the first value decides."""
    if definition is None:
        return _FirstValue(keeps_digits=keeps_digits).fits
    data_type: str = definition["dataType"][0]
    if data_type.endswith("[]"):
        return _list_test(definition | {"dataType": [data_type[:-2]]}, keeps_digits=keeps_digits)
    if data_type == "object":
        return _object_test(definition, keeps_digits=keeps_digits)
    if data_type in _FIELDS:
        return lambda value: value.keys() <= _FIELDS[data_type] if is_object(value) else value.__class__ not in _JSON
    if data_type in _STRING_TESTS:
        test = _STRING_TESTS[data_type]
        return lambda value: test(value) if isinstance(value, str) else value.__class__ not in _JSON
    others = _JSON.difference(_PYTHON_TYPES.get(data_type, _JSON))
    if keeps_digits and int not in others:
        return lambda value: not loses_digits(value) if value.__class__ is int else value.__class__ not in others
    return lambda value: value.__class__ not in others


def _list_test(item: JsonObject, *, keeps_digits: bool) -> Test:
    test = fit_test(item, keeps_digits=keeps_digits)
    plain = {kind for kind in _JSON if always_fits(kind, item["dataType"][0], keeps_digits=keeps_digits)}

    def fits(value: Any) -> bool:
        if value.__class__ is list or is_list_or_tuple(value):
            return plain.issuperset(map(type, value)) or all(map(test, value))
        if not plain and getattr(value, "ndim", 0) == 1:  # strings in an array of numpy
            return all(map(test, value))
        return value.__class__ not in _JSON

    return fits


def _object_test(definition: JsonObject, *, keeps_digits: bool) -> Test:
    tests = {name: fit_test(item, keeps_digits=keeps_digits) for name, item in properties_by_name(definition).items()}

    def fits(value: Any) -> bool:
        if value.__class__ is not dict and not is_object(value):
            return value.__class__ not in _JSON
        for name, field in value.items():
            if name not in tests:
                tests[name] = fit_test(None, keeps_digits=keeps_digits)
            if not tests[name](field):
                return False
        return True

    return fits


class _FirstValue:
    """A property or nested property that auto-schema adds when its first value arrives."""

    def __init__(self, *, keeps_digits: bool) -> None:
        self._keeps_digits = keeps_digits
        self._test: Test | None = None

    def fits(self, value: Any) -> object:
        if self._test is None:
            values = ValueType(keeps_digits=False, depth=1)
            values.add([value])
            if values.resembles_uuids:
                return False
            if (definition := values.definition()) is None:
                return True
            self._test = fit_test(definition, keeps_digits=self._keeps_digits)
        return self._test(value)
