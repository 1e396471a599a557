"""Convert objects for a changed class. A value is converted only if that loses nothing."""

import re
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from typing import Any

from weaviate._core.arguments import CANONICAL_UUID, PRIMITIVE_TYPES, beacon_of, target_of
from weaviate._core.definitions import (
    base_type_of,
    data_type_of,
    multi_vector_names,
    properties_by_name,
    section,
    vector_title,
)
from weaviate._core.objects import ObjectContent, stored_date, writable_vectors
from weaviate.types import JsonObject, is_list

_LARGEST_INT = 2**53
"""The limit for converting a value to `int`. The server stores numbers as floats, and rounds larger integers."""

# Leading zeros and a plus sign don't match: they are part of postal codes and phone numbers, and would be lost.
_NUMBER = re.compile(r"-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d{1,3})?", re.ASCII)
_BASE64 = re.compile(r"[A-Za-z0-9+/]*={0,2}")


class LossyValueError(ValueError):
    """A value does not fit the new data type of its property, or a vector does not fit its new index."""


@dataclass(frozen=True)
class ObjectConverter:
    """Converts objects of the class `old` to fit the class `new`.

    `vectors` maps the new name of each vector to copy to its old name. Other vectors are left out, and so are those
    that the server is dropping from `old`.
    """

    old: JsonObject
    new: JsonObject
    vectors: Mapping[str, str]
    renames: Mapping[str, str]
    drops: Collection[str] = ()

    def convert(self, item: JsonObject) -> ObjectContent:
        """Return the converted properties and vectors of an object, which is given as the REST API returns it.

        Raises `LossyValueError` if a value can't be converted without loss.
        """
        stored = writable_vectors(item, self.old)
        vectors = {new: stored[old] for new, old in self.vectors.items() if old in stored}
        for name in self._reshaped.intersection(vectors):
            _check_shape(name, vectors[name], is_multi_vector=name in multi_vector_names(self.new))
        return ObjectContent(self._properties(section(item, "properties"), self.old, self.new, ""), vectors)

    @cached_property
    def _reshaped(self) -> set[str]:
        """The new names of the copied vectors for which `multivector.enabled` changes."""
        before = multi_vector_names(self.old)
        after = multi_vector_names(self.new)
        return {new for new, old in self.vectors.items() if (old in before) != (new in after)}

    def _properties(self, values: JsonObject, old_owner: JsonObject, new_owner: JsonObject, prefix: str) -> JsonObject:
        old = properties_by_name(old_owner)
        new = properties_by_name(new_owner)
        result: JsonObject = {}
        nulls: JsonObject = {}
        for name, value in values.items():
            path = prefix + name
            new_name = self.renames.get(path, name)
            if value is None or path in self.drops:
                if prefix and path not in self.drops:  # servers store a null only inside an object
                    nulls[new_name] = None
                continue
            converted = self._value(value, old[name], new[new_name], path) if name in old and new_name in new else value
            if converted is not None and result.setdefault(new_name, converted) != converted:
                raise LossyValueError(f"{new_name} would be both {result[new_name]!r:.80} and {converted!r:.80}")
        return nulls | result

    def _value(self, value: Any, old: JsonObject, new: JsonObject, path: str) -> Any:
        kind = data_type_of(new)
        takes_list = kind.endswith("[]") or kind not in PRIMITIVE_TYPES
        given = value if is_list(value) else [value]
        items = [self._item(item, old, new, path) for item in given]
        if None in items or (len(items) > 1 and not takes_list):
            raise LossyValueError(f"{path}: {value!r:.80} can't be converted to {' or '.join(new['dataType'])}")
        if not items:
            return items if takes_list else None
        return items if takes_list else items[0]

    def _item(self, value: Any, old: JsonObject, new: JsonObject, path: str) -> Any:
        """Convert a single value, or one item of a list, to the new data type. Return None if that would lose data."""
        before = base_type_of(old)
        after = base_type_of(new)
        if after not in PRIMITIVE_TYPES:
            return None if before in PRIMITIVE_TYPES else _reference(value, old["dataType"], new["dataType"])
        if before != after:
            return _CONVERSIONS[after](value) if after in _CONVERSIONS else None
        if after == "object":
            return self._properties(value, old, new, f"{path}.")
        if after == "int" and isinstance(value, (int, float)):
            # The server returns 2**63-1 rounded up, and rejects the rounded number in a write. Clamp it to 64 bits.
            return max(-(2**63), min(int(value), 2**63 - 1))
        if after == "phoneNumber":  # the server computes the other fields
            return {key: value[key] for key in ("input", "defaultCountry") if value.get(key)}
        if after == "date":
            return stored_date(value) or value
        return value


def convert_all(
    converter: ObjectConverter, objects: Mapping[str, JsonObject]
) -> tuple[dict[str, ObjectContent], dict[str, str]]:
    """Convert objects. Return the converted contents by uuid, and the reason for each uuid that can't be converted."""
    contents: dict[str, ObjectContent] = {}
    failed: dict[str, str] = {}
    for uuid, item in objects.items():
        try:
            contents[uuid] = converter.convert(item)
        except LossyValueError as error:
            failed[uuid] = str(error)
    return contents, failed


def _check_shape(name: str, vector: list[Any], *, is_multi_vector: bool) -> None:
    """Raise `LossyValueError` for a single vector in a multi-vector index, or for the reverse.

    Up to 1.39, the server stores such an object before its index rejects the vector. A second write then succeeds, and
    the copy equals the original, although no vector search finds it.
    """
    if is_list(vector[0]) != is_multi_vector:
        raise LossyValueError(
            f"{vector_title(name)} can't be converted to a {'multi-vector' if is_multi_vector else 'single vector'}: "
            "keep its multivector.enabled, and add a vector with another name"
        )


def _reference(value: JsonObject, old: list[str], new: list[str]) -> JsonObject | None:
    """Return a cross-reference for a property whose target classes change, or None if its target is not allowed."""
    name, uuid = target_of(value["beacon"])
    name = name or (old[0] if len(old) == 1 else None)
    return {"beacon": beacon_of(uuid, name)} if name in new or set(old) <= set(new) else None


def _text(value: object) -> str | None:
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, (int, float)):
        return str(value).removesuffix(".0")
    return value if isinstance(value, str) else None


def _number(value: object) -> float | None:
    if isinstance(value, str) and _NUMBER.fullmatch(value):
        return float(value) if Decimal(repr(float(value))) == Decimal(value) else None
    return float(value) if isinstance(value, (int, float)) else None


def _int(value: object) -> int | None:
    number = _number(value)
    return int(number) if number is not None and number.is_integer() and abs(number) <= _LARGEST_INT else None


def _boolean(value: object) -> bool | None:
    return {"true": True, "1": True, "false": False, "0": False}.get((_text(value) or "").lower())


def _uuid(value: object) -> str | None:
    return value.lower() if isinstance(value, str) and CANONICAL_UUID.fullmatch(value.lower()) else None


def _blob(value: object) -> str | None:
    return value if isinstance(value, str) and len(value) % 4 == 0 and _BASE64.fullmatch(value) else None


_CONVERSIONS: Mapping[str, Callable[[object], object]] = {
    "blob": _blob,
    "boolean": _boolean,
    "date": stored_date,
    "int": _int,
    "number": _number,
    "text": _text,
    "uuid": _uuid,
}
