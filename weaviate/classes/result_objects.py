"""Create the objects of a result class that has code of its own, and so may convert values itself.

The class is called once for each row, with converted values. The first row with evidence that the class expects stored
values gets one more call, with these. A field to which the class then gives its type gets stored values from there on.
A row is repeated beyond that only if it has no usable object yet.
"""

from collections.abc import Callable
from typing import Any

from weaviate.classes.result_calls import Call, Row


class ObjectFactory:
    """Calls one result class for the rows of one response, and remembers which fields it converts itself."""

    def __init__(self, result_class: Any) -> None:
        self._class = result_class
        self._stored: set[str] = set()
        """The fields that get their stored values."""
        self._certain: set[str] = set()
        """Those of them that go on getting stored values after a row in which the class does not convert them."""
        self._has_compared = False

    def create(self, read_row: Callable[[], Row]) -> Any:
        """Return the object for a row. Each call reads the row anew, because a class may change values in place."""
        row = read_row()
        if not row.converted and not row.errors:
            return self._class(**row.stored)
        call = Call(self._class, row, self._stored)

        if call.error is not None:
            call, needed = call.retry(read_row)
            self._remember(call, certain=needed | (call.typed & row.ambiguous))
            self._has_compared |= not call.in_question

        if not self._has_compared and call.in_question:
            self._has_compared = True
            call = self._choose(call, Call(self._class, read_row(), call.stored | call.in_question))

        only_tried = row.ambiguous - self._stored
        if misread := call.stored - call.typed - self._certain - only_tried:
            # The class has computed with a value such as "open" where it expects `Status.OPEN`.
            self._stored -= misread
            call = Call(self._class, read_row(), self._stored)
        return call.finish()

    def _choose(self, first: Call, second: Call) -> Call:
        """Return `second` if the class has given a stored value its type, as later rows get such values too."""
        second.typed -= second.empty - first.stored
        typed = second.typed - first.stored
        if not typed:
            return first
        differing = {key for key in typed if repr(second.values[key]) != repr(first.values[key])}
        overridden = first.replaced - differing  # may be no conversion, as in `min(total, CAP)`
        self._remember(second, certain=(typed & second.row.ambiguous) - overridden)
        return second

    def _remember(self, call: Call, *, certain: set[str]) -> None:
        """Keep what a call has shown about the fields that the class converts itself."""
        still_certain = self._certain & call.stored
        self._stored -= call.row.converted.keys()  # for the fields of this row, the call replaces what was known
        self._stored |= call.typed
        self._stored |= still_certain | certain
        # This row shows nothing about these, but a class that converts one field likely converts them too.
        self._stored |= call.row.missing_amounts_and_days
        self._certain |= certain
