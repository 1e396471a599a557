"""Filters and sort orders of typed classes, such as `Article.word_count > 1000` and `Article.title.asc()`."""

from __future__ import annotations

from functools import reduce
from typing import TYPE_CHECKING, Any, Generic, NoReturn, TypeVar

from weaviate.classes.property_paths import R

if TYPE_CHECKING:
    from collections.abc import Iterable


class UseHasWordsOrFieldTokenization:
    """In a `--strict` module, marks a filter with `==` or `!=` on a text that the server compares by words.

    Write `has_words(...)` if you mean that. To compare whole values, give the property `"tokenization": "field"`,
    or pass `exact=True` to `delete_objects`, `update_objects`, `iterate` or `export`.
    """


class Plain(UseHasWordsOrFieldTokenization):
    """Marks a filter that has no word-based `==` or `!=` on a text.

    It subclasses the marker for word-based filters, so that a combination of both kinds counts as word-based.
    """


if TYPE_CHECKING:
    import typing_extensions

    Kind = typing_extensions.TypeVar("Kind", bound=UseHasWordsOrFieldTokenization, default=Plain)
    Kind_co = typing_extensions.TypeVar("Kind_co", bound=UseHasWordsOrFieldTokenization, covariant=True, default=Plain)
else:
    Kind = TypeVar("Kind")
    Kind_co = TypeVar("Kind_co", covariant=True)


class Condition(Generic[R, Kind_co]):
    """A filter, such as `Article.word_count > 1000`. In annotations, write `Condition[Article]`.

    `&` and `|` join filters and `~` negates one. They bind tighter than comparisons: `(a > 1) & (b == 2)`. A parameter
    of type `Condition[Article, UseHasWordsOrFieldTokenization]` also accepts filters with `==` on a text that the
    server compares by words.
    """

    __slots__ = ("content",)

    if not TYPE_CHECKING:

        def __class_getitem__(cls, parameters: Any) -> Any:
            """Allow `Condition[Article]`. Python has defaults for type parameters only from 3.13 on."""
            given = parameters if isinstance(parameters, tuple) else (parameters,)
            return super().__class_getitem__((*given, Plain) if len(given) == 1 else given)

    def __init__(self, content: dict[str, Any]) -> None:
        self.content = content

    def __and__(self, other: Condition[R, Kind]) -> Condition[R, Kind_co | Kind]:
        return self._join("And", other)

    def __or__(self, other: Condition[R, Kind]) -> Condition[R, Kind_co | Kind]:
        return self._join("Or", other)

    def __invert__(self) -> Condition[R, Kind_co]:
        """Negate the filter. Servers before 1.33 reject negated filters."""
        return Condition({"operator": "Not", "operands": [self.content]})

    def __bool__(self) -> NoReturn:
        raise TypeError("a filter has no truth value: join filters with & and |, each comparison in parentheses")

    def __repr__(self) -> str:
        return f"<Condition {self.content}>"

    def _join(self, operator: str, other: Condition[R, Kind]) -> Condition[R, Kind_co | Kind]:
        if not isinstance(other, Condition):  # pyright: ignore[reportUnnecessaryIsInstance]
            return NotImplemented
        operands = [
            operand
            for side in (self.content, other.content)
            for operand in (side["operands"] if side["operator"] == operator else (side,))
        ]
        return Condition({"operator": operator, "operands": operands})


def all_of(conditions: Iterable[Condition[R, Kind] | None]) -> Condition[R, Kind] | None:
    """Combine filters with And, skipping None. If no filter is left, return None, which `with_where` ignores."""
    given = [condition for condition in conditions if condition is not None]
    return reduce(lambda first, second: first & second, given) if given else None


def any_of(conditions: Iterable[Condition[R, Kind] | None]) -> Condition[R, Kind]:
    """Combine filters with Or, skipping None. Raises `ValueError` if no filter is left, since nothing would match."""
    given = [condition for condition in conditions if condition is not None]
    if not given:
        raise ValueError("any_of needs at least one filter: with none, no object matches, so skip the query")
    return reduce(lambda first, second: first | second, given)


class Ordering(Generic[R]):
    """A sort order, such as `Article.title.asc()`."""

    __slots__ = ("content",)

    def __init__(self, content: dict[str, Any]) -> None:
        self.content = content
