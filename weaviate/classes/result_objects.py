"""Create objects of a result class that has code of its own, and so may convert values itself.

A field that the class replaces gets the stored value. Every other field gets the value converted to its annotation.
Only calling the class tells which is which: it gets the stored values, and then once more the converted ones that it
left alone. That is done for the first row of each kind. Later rows take one call, which is checked against the first.
"""

from __future__ import annotations

from collections import deque
from itertools import combinations, islice
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol, TypeAlias

if TYPE_CHECKING:
    from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence

_WRONG_FORM = (AttributeError, TypeError)
"""What code raises for a value of a type that it does not expect. With any other error, it rejects the value."""

_MOST_MIXTURES = 254
"""How many mixtures of stored and converted values are tried. These are all that eight fields have."""

_MUTABLE = (list, set, deque)
_SEQUENCES = frozenset({list, tuple, set, frozenset})
_MISSING = object()


class ResultField(Protocol):
    """A field of a result class."""

    key: str
    """The field's keyword in the constructor."""
    attribute: str
    """The field's name on an object."""
    is_choice: bool
    """True for an enum or a `Literal`."""

    def converted(self, value: Any) -> Any:
        """Return a value with the type of the field's annotation. Raises `TypeError` if that is impossible."""


class Row:
    """The arguments for one object, by keyword.

    A stored value that does not fit its annotation also has an entry in `converted`, or else in `errors`.
    """

    __slots__ = ("converted", "errors", "fields", "stored")

    def __init__(self, fields: Sequence[ResultField]) -> None:
        self.fields = fields
        self.stored: dict[str, Any] = {}
        self.converted: dict[str, Any] = {}
        self.errors: dict[str, Exception] = {}


class _Plan(NamedTuple):
    """For one kind of row, the keywords of the fields that get the stored value, and of those that get replaced.

    They differ if a class needs a stored value only to read it, or adjusts a value that it needs converted.
    """

    stored: frozenset[str]
    replaced: frozenset[str]


Plans: TypeAlias = "dict[Hashable, _Plan]"


class _Call(NamedTuple):
    """One call of a result class, with the stored values of `stored`."""

    stored: frozenset[str]
    result: Any = None
    replaced: frozenset[str] = frozenset()
    error: Exception | None = None


def create(result_class: Any, row: Row, read_again: Callable[[], Row], plans: Plans) -> Any:
    """Return the object for a row. `plans` has what earlier rows of the same response have shown, and is updated.

    `read_again` gives new values for each further call, because a class may change its arguments in place.
    """
    if not row.converted:
        return _built(result_class, row, frozenset())[0] if row.errors else result_class(**row.stored)
    kind = _kind_of(row)
    if (plan := plans.get(kind)) is None:
        call = _Trial(result_class, row, read_again).best()
    else:
        planned = _call(result_class, row, plan.stored)
        if planned.error is None and planned.replaced == plan.replaced:
            return planned.result
        call = _Trial(result_class, row, read_again, planned).best()
    if plan is None or call.stored >= plan.stored:  # only a stored value shows for certain that a class replaces it
        plans[kind] = _Plan(call.stored, call.replaced)
    return call.result


def _kind_of(row: Row) -> Hashable:
    """Return a key for what classes commonly branch on: types, choices, signs, and whether a value is empty."""
    parts: list[Hashable] = [row.fields, *row.converted]
    for field in row.fields:
        value: Any = row.stored.get(field.key)
        kind: type = value.__class__
        parts.append(kind)
        if kind in _SEQUENCES:
            is_choice = field.is_choice and field.key in row.converted
            parts.append(frozenset(value) if is_choice and _are_scalars(value) else not value)
        elif kind is str or kind is bool:
            parts.append(value if field.is_choice else not value)
        elif kind is int or kind is float:
            parts.append(value if field.is_choice else (value > 0) - (value < 0))
    return tuple(parts)


def _are_scalars(items: Iterable[object]) -> bool:
    return all(isinstance(item, (str, int, float)) for item in items)


class _Trial:
    """The calls that find out what a class does with one row. No call is made twice."""

    def __init__(self, result_class: Any, row: Row, read_again: Callable[[], Row], known: _Call | None = None) -> None:
        self._class, self._read_again = result_class, read_again
        self._keys = list(row.converted)
        self._choices = frozenset(field.key for field in row.fields if field.is_choice)
        self._calls = {known.stored: known} if known else {}

    def best(self) -> _Call:
        """Return the call whose object is the result. It depends on the row alone."""
        return self._narrowed(self._with_most_stored())

    def _with_most_stored(self) -> _Call:
        """Return a call that works with as many stored values as possible. Raises the class's error if none works."""
        call = self._with(frozenset(self._keys))
        if call.error is None:
            return call
        call = self._any_that_works(call.error)
        for key in self._keys:
            wider = self._with(call.stored | {key})
            if wider.error is None:
                call = wider
            elif not isinstance(wider.error, _WRONG_FORM) and self._takes_anything_for(key, call):
                raise wider.error  # the class checks only stored values, so the converted one just evades the check
        return call

    def _narrowed(self, call: _Call) -> _Call:
        """Return the call in which the fields that the class leaves alone are converted, if the class can take that."""
        # Choices come first: a class may replace another field only once it sees the member of an enum.
        for keys in (self._choices, frozenset(self._keys)):
            narrower = self._with(call.stored - (keys - call.replaced))
            if narrower.error is None:
                replaces_all = narrower.replaced >= call.replaced & call.stored
                if replaces_all or (keys is self._choices and self._knows_only_members(call, narrower)):
                    call = narrower
            elif keys is not self._choices and not isinstance(narrower.error, _WRONG_FORM):
                raise narrower.error
        return call

    def _knows_only_members(self, call: _Call, narrower: _Call) -> bool:
        """Return True if the class treats its stored choices like any foreign value, as `is not Currency.JPY` does."""
        row = self._read_again()
        row.converted.update(dict.fromkeys(call.stored - narrower.stored, object()))
        foreign = _call(self._class, row, narrower.stored)
        return foreign.error is None and foreign.replaced == call.replaced

    def _any_that_works(self, stored_error: Exception) -> _Call:
        call = self._with(frozenset())
        if call.error is None:
            return call
        errors = [call.error, stored_error]
        if repr(call.error) != repr(stored_error):  # otherwise the form of the values is not the cause
            for stored in islice(self._mixtures(), _MOST_MIXTURES):
                call = self._with(stored)
                if call.error is None:
                    return call
                errors.append(call.error)
        raise next((error for error in errors if not isinstance(error, _WRONG_FORM)), errors[0])

    def _mixtures(self) -> Iterator[frozenset[str]]:
        count = len(self._keys)
        for size in sorted(range(1, count), key=lambda size: min(size, count - size)):
            yield from map(frozenset, combinations(self._keys, size))

    def _takes_anything_for(self, key: str, call: _Call) -> bool:
        row = self._read_again()
        row.converted[key] = object()
        return _call(self._class, row, call.stored).error is None

    def _with(self, stored: frozenset[str]) -> _Call:
        if stored not in self._calls:
            self._calls[stored] = _call(self._class, self._read_again(), stored)
        return self._calls[stored]


def _call(result_class: Any, row: Row, stored: frozenset[str]) -> _Call:
    try:
        return _Call(stored, *_built(result_class, row, stored))
    except Exception as error:  # noqa: BLE001 - raised later, unless the class works with another form of the values
        return _Call(stored, error=error)


def _built(result_class: Any, row: Row, stored: frozenset[str]) -> tuple[Any, frozenset[str]]:
    """Call the class. Return its object, and the keys of the values that did not fit, and that it has replaced."""
    values = row.stored | row.converted
    for key in stored:
        values[key] = row.stored[key]
    items = {key: list(values[key]) for key in (*row.converted, *row.errors) if type(values[key]) in _MUTABLE}
    try:
        result = result_class(**values)
    except _WRONG_FORM:
        for error in row.errors.values():  # a value of the wrong type is the likely cause
            raise error from None
        raise

    replaced: list[str] = []
    for field in row.fields:
        key = field.key
        if key not in row.converted and key not in row.errors:
            continue
        value: Any = getattr(result, field.attribute, _MISSING)
        if value is values[key] and (key not in items or _ids(value) == _ids(items[key])):
            if key in row.errors:
                raise row.errors[key]
            if key in stored:
                _assign(result, field, row.converted[key])
            continue
        replaced.append(key)
        got_stored = key in stored or key in row.errors
        if got_stored and value is not _MISSING and (fitting := field.converted(value)) is not value:
            _assign(result, field, fitting)
    return result, frozenset(replaced)


def _ids(items: Iterable[object]) -> list[int]:
    return list(map(id, items))


def _assign(result: object, field: ResultField, value: Any) -> None:
    object.__setattr__(result, field.attribute, value)  # also for a frozen class
    if getattr(result, field.attribute) is not value:  # a property has converted it a second time
        raise TypeError(f"{type(result).__name__}.{field.attribute} does not have the type of its annotation")
