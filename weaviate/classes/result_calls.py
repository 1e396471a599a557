"""One call of a result class: its arguments, and what the class did with them."""

import datetime
import re
from collections import deque
from collections.abc import Callable, Sequence
from decimal import Decimal
from typing import Any, Protocol

_COLLECTIONS = (list, tuple, set, frozenset, deque)
_MISSING = object()


class ResultField(Protocol):
    """A field of a result class."""

    key: str
    """The field's keyword in the constructor."""
    attribute: str
    """The field's name on an object."""

    @property
    def may_be_ambiguous(self) -> bool:
        """True if the annotation names `Decimal` or `date`."""
        ...

    def converted(self, value: Any) -> Any:
        """Return a value with the type of the field's annotation. Raises `TypeError` if that is impossible."""


class Row:
    """The arguments for one object, by keyword.

    A stored value that does not fit its annotation also has an entry in `converted`, or else in `errors`.
    """

    def __init__(self, fields: Sequence[ResultField]) -> None:
        self.fields = fields
        self.stored: dict[str, Any] = {}
        self.converted: dict[str, Any] = {}
        self.errors: dict[str, Exception] = {}
        self.ambiguous: set[str] = set()
        """The fields with more than one likely conversion: an int may count cents, and a day depends on the zone."""

    @property
    def missing_amounts_and_days(self) -> set[str]:
        """The fields that have no value in this row, and may be ambiguous in another."""
        return {field.key for field in self.fields if field.may_be_ambiguous and self.stored.get(field.key) is None}

    def add_converted(self, key: str, value: Any) -> None:
        """Add the converted form of a stored value."""
        self.converted[key] = value
        for old, new in zip(_items(self.stored[key]), _items(value), strict=False):
            if type(new) is datetime.date or (type(old) is int and isinstance(new, Decimal)):
                self.ambiguous.add(key)


class Call:
    """Calls a class with the converted values of a row, except for the fields in `stored`."""

    def __init__(self, result_class: Any, row: Row, stored: set[str]) -> None:
        self._class = result_class
        self.row = row
        self.stored = stored & row.converted.keys()
        self.error: Exception | None = None
        self.values: dict[str, Any] = {}
        """The object's value for each field whose stored value does not fit the annotation."""
        self.typed: set[str] = set()
        """The fields that got a stored value, and to which the class has given the type of their annotation."""
        self._fields = {each.key: each for each in row.fields if each.key in row.converted or each.key in row.errors}
        self._given = row.stored | row.converted | {key: row.stored[key] for key in self.stored}
        self._given_items = {key: _items(self._given[key]) for key in self._fields}
        try:
            self._object = result_class(**self._given)
        except Exception as error:  # noqa: BLE001 - raised later, unless the class works with the stored values
            self.error = error
        else:
            self.values = {key: getattr(self._object, each.attribute, _MISSING) for key, each in self._fields.items()}
            self.typed = {key for key in self.stored if not self._is_kept(key) and self._fits(key)}

    @property
    def replaced(self) -> set[str]:
        """The convertible fields that the class has assigned, or changed in place."""
        return {key for key in self.values if key in self.row.converted and not self._is_kept(key)}

    @property
    def in_question(self) -> set[str]:
        """The converted fields for which there is a sign that the class expects the stored value."""
        replaced, ambiguous = self.replaced - self.stored, self.row.ambiguous - self.stored
        is_telling = replaced or any(self.row.stored[key] != 0 for key in ambiguous)  # 0 is the same in every unit
        return replaced | ambiguous if is_telling else set()

    @property
    def empty(self) -> set[str]:
        """The fields in which the object has None or no items. That fits an annotation, but shows no conversion."""
        return {key for key, value in self.values.items() if all(item is None for item in _items(value))}

    @property
    def got_wrong_type(self) -> bool:
        """True for the errors that code raises for an unexpected type. With any other error, it rejects a value."""
        return isinstance(self.error, (AttributeError, TypeError))

    @property
    def blamed(self) -> set[str]:
        """The convertible fields whose type the error names, or else all of them."""
        words = set(re.findall(r"\w+", str(self.error)))
        keys = set(self.row.converted)
        return {key for key in keys if any(type(item).__name__ in words for item in self._given_items[key])} or keys

    @property
    def cause(self) -> Exception:
        """The error to report. If the class got a wrong type, a value that can't be converted is the likely cause."""
        assert self.error is not None
        return next(iter(self.row.errors.values()), self.error) if self.got_wrong_type else self.error

    def retry(self, read_row: Callable[[], Row]) -> tuple[Call, set[str]]:
        """Repeat a failed call with the other form of the blamed values, or else with all values as they are stored.

        Return the call that works, and the fields whose stored values it needs. If none works, raise the first error.
        """
        blamed, every = self.blamed, set(self.row.converted)
        likely = (self.stored ^ blamed) | (self.row.ambiguous - blamed)
        tried = [self.stored]
        for stored, needed in ((likely, likely & blamed), (every, every)):
            if stored in tried:
                continue
            tried.append(stored)
            call = Call(self._class, read_row(), stored)
            # Another form of a value must not evade a check that has rejected the value.
            if call.error is None and (self.got_wrong_type or blamed <= call.typed):
                return call, needed
        raise self.cause

    def finish(self) -> Any:
        """Return the object, in which each field that got a stored value has the type of its annotation."""
        if self.error is not None:
            raise self.cause
        for key in (*self.row.errors, *self.stored):
            field, value = self._fields[key], self.values[key]
            if self._is_kept(key):
                if key in self.row.errors:
                    raise self.row.errors[key]
                self._assign(field.attribute, self.row.converted[key])
            elif value is not _MISSING and (fitting := field.converted(value)) is not value:
                self._assign(field.attribute, fitting)
        return self._object

    def _is_kept(self, key: str) -> bool:
        value = self.values[key]
        return value is self._given[key] and list(map(id, _items(value))) == list(map(id, self._given_items[key]))

    def _fits(self, key: str) -> bool:
        value = self.values[key]
        try:
            return value is _MISSING or self._fields[key].converted(value) is value
        except TypeError:
            return False

    def _assign(self, name: str, value: Any) -> None:
        made: Any = self._object
        if hasattr(made, "_field_defaults"):  # a NamedTuple, whose `_replace` runs no code of a subclass
            self._object = made._replace(**{name: value})
            getattr(self._object, "__dict__", {}).update(getattr(made, "__dict__", {}))
            return
        object.__setattr__(made, name, value)  # also for a frozen class
        if getattr(made, name) is not value:  # a property has converted it a second time
            raise TypeError(f"{type(made).__name__}.{name} does not have the type of its annotation")


def _items(value: Any) -> list[Any]:
    """Return the items of a collection, or else the value alone."""
    return list(value) if type(value) in _COLLECTIONS else [value]
