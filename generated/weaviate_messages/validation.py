# Made by `weaviate-codegen messages`. Not to be edited: run it again instead.
"""Checks messages as strictly as their description allows. A server ignores what it does not know."""

import base64
import re
from collections.abc import Mapping, Sequence
from typing import cast

from .tables import ENUMS, MESSAGES, ONE_OF

_INTEGERS = {
    "int32": range(-(2**31), 2**31),
    "int64": range(-(2**63), 2**63),
    "uint32": range(2**32),
    "uint64": range(2**64),
}


def check_message(name: str, message: object) -> None:
    """Raise `ValueError` if a message of this type has an unknown field, an unknown enum value or a wrong type.

    >>> check_message("SearchRequest", {"collection": "Article", "limit": 5})
    >>> check_message("SearchRequest", {"colection": "Article"})
    Traceback (most recent call last):
        ...
    ValueError: SearchRequest has no field 'colection'
    """
    _check(name, message, name)


def _check(kind: str, value: object, place: str) -> None:
    if kind.endswith("?"):
        if value is not None:
            _check(kind[:-1], value, place)
    elif kind in MESSAGES:
        _check_fields(kind, value, place)
    elif kind.startswith("["):
        if not isinstance(value, (list, tuple)):
            raise _wrong(value, "a list", place)
        for index, item in enumerate(cast("Sequence[object]", value)):
            _check(kind[1:-1], item, f"{place}[{index}]")
    elif kind.startswith("{"):
        for key, item in _object(value, place).items():
            _check(kind[1:-1], item, f"{place}[{key!r}]")
    elif not _is_valid(kind, value):
        raise _wrong(value, f"one of {', '.join(ENUMS[kind])}" if kind in ENUMS else kind, place)


def _check_fields(name: str, value: object, place: str) -> None:
    fields = MESSAGES[name]
    groups: dict[str, str] = {}
    for key, item in _object(value, place).items():
        if key not in fields:
            raise ValueError(f"{place} has no field {key!r}")
        group = ONE_OF.get(name, {}).get(key)
        if group is not None and groups.setdefault(group, key) != key:
            raise ValueError(f"{place} has both {groups[group]!r} and {key!r}, but only one of them is allowed")
        _check(fields[key], item, f"{place}.{key}")


def _is_valid(kind: str, value: object) -> bool:
    if kind in ENUMS:
        return value in ENUMS[kind]
    if kind in _INTEGERS:
        if kind.endswith("64") and isinstance(value, str):
            return bool(re.fullmatch(r"-?[0-9]+", value)) and int(value) in _INTEGERS[kind]
        return type(value) is int and value in _INTEGERS[kind]
    if kind in {"double", "float"}:
        return type(value) in {int, float} or value in ("NaN", "Infinity", "-Infinity")
    if kind == "bytes":
        return isinstance(value, bytes) or (isinstance(value, str) and _is_base64(value))
    if kind == "null":
        return value is None
    return isinstance(value, {"bool": bool, "json": Mapping, "string": str}[kind])


def _is_base64(text: str) -> bool:
    try:
        base64.b64decode(text, validate=True)
    except ValueError:
        return False
    return True


def _object(value: object, place: str) -> Mapping[str, object]:
    if not isinstance(value, Mapping):
        raise _wrong(value, "an object", place)
    return cast("Mapping[str, object]", value)


def _wrong(value: object, expected: str, place: str) -> ValueError:
    return ValueError(f"{place} must be {expected}, not {value!r}")
