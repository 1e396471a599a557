"""Create the objects of a result class that has code of its own, and so may convert values itself.

The class is called once for each row, with converted values. The first row with evidence that the class expects stored
values gets one more call, with these. A field to which the class then gives its type gets stored values from there on.
A row is repeated beyond that only if it has no usable object yet.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate.classes.result_calls import Call

if TYPE_CHECKING:
    from collections.abc import Callable

    from weaviate.classes.result_calls import Row


class ObjectFactory:
    """Calls one result class for the rows of one response, and remembers which fields it converts itself."""

    def __init__(self, result_class: Any) -> None:
        self._class = result_class
        self._stored: set[str] = set()
        """The fields that get their stored values."""
        self._needed: set[str] = set()
        """The fields for whose converted values the class has raised."""
        self._unseen: set[str] = set()
        """Amounts and days that have been None so far. A class that converts other fields likely converts these too."""
        self._overridden: set[str] = set()
        """The fields that got the same new value in both calls. That may be no conversion, as in `min(total, CAP)`."""
        self._has_compared = False

    def create(self, read_row: Callable[[], Row]) -> Any:
        """Return the object for a row. Each call reads the row anew, because a class may change values in place."""
        row = read_row()
        if not row.converted and not row.errors:
            return self._class(**row.stored)
        call = Call(self._class, row, self._stored | self._unseen)
        if call.error is not None:
            call = self._retry(call, read_row)
        in_question = set[str]() if self._has_compared else (call.replaced | row.ambiguous) - call.stored
        if any(key in call.replaced or row.stored[key] != 0 for key in in_question):  # 0 is the same in every unit
            call = self._compare(call, Call(self._class, read_row(), call.stored | in_question))
        may_stay_stored = self._needed | (row.ambiguous - self._unseen - self._overridden)
        if misread := call.stored - call.typed - may_stay_stored:
            # The class has computed with a value such as "open" where it expects `Status.OPEN`.
            self._stored -= misread
            call = Call(self._class, read_row(), call.typed | self._stored)
        self._stored |= call.typed
        self._unseen -= row.converted.keys()
        return call.finish()

    def _retry(self, failed: Call, read_row: Callable[[], Row]) -> Call:
        """Return a call that works with the other form of the values in question. Otherwise raise the first error."""
        row, blamed = failed.row, failed.blamed
        likely = (failed.stored ^ blamed) | (row.ambiguous - blamed)
        tried = [failed.stored]
        for stored in (likely, set(row.converted)):
            if stored in tried:
                continue
            tried.append(stored)
            call = Call(self._class, read_row(), stored)
            # Another form of a value must not evade a check that has rejected the value.
            if call.error is None and (failed.got_wrong_type or blamed <= call.typed):
                self._needed |= stored & blamed if stored is likely else stored
                self._has_compared |= not call.replaced - stored
                self._remember(call)
                return call
        raise failed.cause

    def _compare(self, first: Call, second: Call) -> Call:
        """Return `second` if the class has given a stored value its type, with another result than in `first`."""
        self._has_compared = True
        second.typed -= {key for key in second.typed - first.stored if second.is_empty(key)}
        if typed := second.typed - first.stored:
            self._remember(second)
        differing = {key for key in typed if repr(second.values[key]) != repr(first.values[key])}
        self._overridden = (typed & first.replaced) - differing
        return second if differing else first

    def _remember(self, call: Call) -> None:
        row = call.row
        self._stored = (self._stored - row.converted.keys()) | call.typed | self._needed
        self._unseen = {
            field.key for field in row.fields if field.may_be_ambiguous and row.stored.get(field.key) is None
        }
