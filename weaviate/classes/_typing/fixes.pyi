"""Types that exist for the messages of type checkers. A stub can't word a message, so each name says the fix."""

# pyright: reportRedeclaration=false, reportUnnecessaryComparison=false
# ruff: noqa: PLR0133, PYI001

import datetime
import uuid
from decimal import Decimal
from typing import Final, Generic, Protocol, Self, TypeVar

MYPY: Final = False  # `by_checker.pyi` explains these two, and the conditions
TYPE_CHECKING_WITH_PYREFLY: Final = False

# As the type of `self`, this hides an overload from ty and pyrefly. For an argument of the type `Any`, ty would find
# two overloads ambiguous, and no longer check the class of the filter.
if MYPY:  # in mypy, every value fits
    if not TYPE_CHECKING_WITH_PYREFLY:
        class InMypyOrPyright(Protocol): ...

elif TYPE_CHECKING_WITH_PYREFLY or "ty" == "ty":  # in ty and pyrefly, no value fits
    class InMypyOrPyright: ...

else:  # in pyright, every value fits
    class InMypyOrPyright(Protocol): ...

Given = TypeVar("Given", bound=str | float | Decimal | datetime.date | uuid.UUID | None)
"""A wrong value in a comparison. Other values, such as numpy's, keep their own `==`."""

_Expected_co = TypeVar("_Expected_co", covariant=True)
_Given_co = TypeVar("_Given_co", covariant=True)

class Not(Generic[_Given_co]): ...

class ValueMustBe(Generic[_Expected_co, _Given_co]):
    """The result of `==` or `!=` with a value of the wrong type, as in `ValueMustBe[int, Not[str]]`. No call takes it.

    Without it, checkers would try the value's own `==`, and report a `bool`.
    """

    # As with a `bool`, checkers report the argument, and not each operator in it.
    def __and__(self, other: ValueMustBe[object, object], /) -> Self: ...
    def __or__(self, other: ValueMustBe[object, object], /) -> Self: ...
    def __invert__(self) -> Self: ...
    def __bool__(self) -> bool: ...  # without it, pyright ignores the left side of `and`

class PutEachComparisonInParentheses:
    """What a property takes on the left of `&` and `|`, as in `a == "x" & b == "y"`. No value has this type.

    Only mypy names it, and not for an `int`, which has a `&` of its own. As the result of `&`, it would be in every
    message, but checkers would then miss the mistake in some expressions.
    """

class CallAscOrDescOnTheProperty:
    """A member of the union that `with_sort` takes. No value has this type."""
