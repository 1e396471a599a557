"""Write metadata as JSON, and read it back with its types.

Loaders return values that JSON would change or refuse, such as tuples and dates. Such a value is written with the name
of its type, as in `{"$type": "date", "value": "2025-01-02"}`.
"""

import json
import math
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from datetime import date, datetime, time
from decimal import Decimal
from numbers import Integral, Real
from operator import methodcaller
from pathlib import Path
from typing import Any, NamedTuple, cast
from uuid import UUID

TYPE = "$type"


class TextForm(NamedTuple):
    """The conversion of one type of value to a text, and back."""

    type: type[object]
    write: Callable[[Any], str]
    read: Callable[[str], object]


TEXT_FORMS = {
    "datetime": TextForm(datetime, methodcaller("isoformat"), datetime.fromisoformat),  # before its base, date
    "date": TextForm(date, date.isoformat, date.fromisoformat),
    "time": TextForm(time, time.isoformat, time.fromisoformat),
    "bytes": TextForm(bytes, bytes.hex, bytes.fromhex),
    "decimal": TextForm(Decimal, str, Decimal),
    "path": TextForm(Path, str, Path),
    "uuid": TextForm(UUID, str, UUID),
}
CONTAINERS: dict[str, type[Any]] = {"tuple": tuple, "set": set, "frozenset": frozenset}


def to_json(metadata: Mapping[Any, object]) -> str:
    """Return metadata as JSON. Raises `TypeError` for a value that would not come back."""
    return json.dumps(_encoded(metadata, "metadata"))


def from_json(text: str) -> dict[Any, Any]:
    """Return the metadata that `to_json` was given."""
    metadata: dict[Any, Any] = json.loads(text, object_hook=_decoded)
    return metadata


def _encoded(value: object, place: str) -> object:
    """Return a value as JSON can hold it. `place` names the value in an error."""
    if value is None or isinstance(value, bool | str):
        return value
    if isinstance(value, Integral):  # the numbers of numpy too
        return int(value)
    if isinstance(value, Real) and (math.isnan(value) or float(value) == value):
        number = float(value)
        return number if math.isfinite(number) else {TYPE: "float", "value": str(number)}
    if isinstance(value, Mapping):
        return _encoded_mapping(cast("Mapping[object, object]", value), place)
    if isinstance(value, list):
        return _encoded_items(cast("list[object]", value), place)
    for name, container in CONTAINERS.items():
        if isinstance(value, container):
            return {TYPE: name, "value": _encoded_items(cast("Iterable[object]", value), place)}
    return _encoded_as_text(value, place)


def _encoded_items(items: Iterable[object], place: str) -> list[object]:
    return [_encoded(item, f"{place}[{index}]") for index, item in enumerate(items)]


def _encoded_mapping(mapping: Mapping[object, object], place: str) -> object:
    pairs = [(_encoded(key, f"a key of {place}"), _encoded(item, f"{place}[{key!r}]")) for key, item in mapping.items()]
    if all(isinstance(key, str) and key != TYPE for key in mapping):
        return dict(pairs)
    return {TYPE: "dict", "value": pairs}


def _encoded_as_text(value: object, place: str) -> object:
    name = next((name for name, form in TEXT_FORMS.items() if isinstance(value, form.type)), None)
    if name is not None:
        form = TEXT_FORMS[name]
        # A subclass may hold more than its base can read, as do the nanoseconds and the NaT of pandas.
        with suppress(ValueError):
            text = form.write(value)
            if form.write(form.read(text)) == text:
                return {TYPE: name, "value": text}
    raise TypeError(
        f"{place} is {value!r:.80}, and this {type(value).__name__} can't be stored as JSON: "
        "convert it to a text, number, list or dict, or remove it"
    )


def _decoded(stored: dict[str, Any]) -> object:
    if TYPE not in stored:
        return stored
    name, value = stored[TYPE], stored["value"]
    if name == "dict":
        return dict(value)
    if name == "float":
        return float(value)
    return CONTAINERS[name](value) if name in CONTAINERS else TEXT_FORMS[name].read(value)
