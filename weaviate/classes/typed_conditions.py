"""Filters and sort orders of typed classes, such as `Article.word_count > 1000` and `Article.title.asc()`."""

# Properties offer editors only what programs use, so the modules of this package share private members.
# pyright: reportPrivateUsage=false

from collections.abc import Iterable
from functools import reduce
from typing import Any, Generic, NoReturn, cast

from weaviate._core.arguments import class_name_of, copy_of_containers
from weaviate._core.tokenization import Alternatives, Whole
from weaviate.classes.property import TypedProperty, original_of
from weaviate.classes.property_paths import R, Selectable, first_property
from weaviate.classes.record import Model
from weaviate.exceptions import QueryValueError
from weaviate.types import AnyDict, ClassName, is_list_or_tuple, is_mapping

PARENTHESES = "&, | and ~ bind tighter than a comparison, so put each one in parentheses, as in (a > 1) & (b == 2)"
"""The advice for `a > 1 & b == 2`, which Python reads as `a > (1 & b) == 2`."""


class Condition(Generic[R]):
    """A filter, such as `Article.word_count > 1000`. In annotations, write `Condition[Article]`.

    `&` and `|` join filters and `~` negates one. They bind tighter than comparisons: `(a > 1) & (b == 2)`. One side
    of `&` and `|` can be a filter dict.
    """

    __slots__ = ("_sources", "content")

    def __init__(self, content: dict[str, Any], _sources: tuple[Selectable[Any], ...] = ()) -> None:
        self.content = content
        self._sources = _sources

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickle only the content, because the properties would bring their typed classes along."""
        return Condition, (self.content,)

    def __and__(self, other: Condition[R] | AnyDict) -> Condition[R]:
        return self._join("And", other)

    def __or__(self, other: Condition[R] | AnyDict) -> Condition[R]:
        return self._join("Or", other)

    def __rand__(self, other: AnyDict) -> Condition[R]:
        return _left_operand(other) & self

    def __ror__(self, other: AnyDict) -> Condition[R]:
        return _left_operand(other) | self

    def __invert__(self) -> Condition[R]:
        """Negate the filter. Servers before 1.33 reject negated filters."""
        return Condition({"operator": "Not", "operands": [self.content]}, self._sources)

    def __bool__(self) -> NoReturn:
        raise TypeError("a filter has no truth value: join filters with & and |, each comparison in parentheses")

    def __repr__(self) -> str:
        return f"<Condition {self.content}>"

    def _join(self, operator: str, other: Condition[R] | AnyDict) -> Condition[R]:
        if not isinstance(other, Condition):
            if not is_mapping(other):
                return NotImplemented  # type: ignore[no-any-return]
            other = _from_dict(other)
        operands = [*_operands(self.content, operator), *_operands(other.content, operator)]
        return Condition({"operator": operator, "operands": operands}, self._sources + other._sources)


def _operands(where: dict[str, Any], operator: str) -> list[Any]:
    """Return the operands of a filter that has this operator, or else the filter itself.

    A dict with other keys, or without a list of operands, stays whole, so that the query checks it.
    """
    operands = where.get("operands")
    if len(where) == 2 and where.get("operator") == operator and is_list_or_tuple(operands) and operands:
        return list(operands)
    return [where]


def _from_dict(where: AnyDict) -> Condition[Any]:
    """Wrap a filter dict, because `|` would merge two dicts into one filter."""
    return Condition(copy_of_containers(dict(where)))


def _left_operand(other: object) -> Condition[Any]:
    """Return the filter before `&` or `|`. In `a > 1 & (b == 2)`, Python passes the 1."""
    if is_mapping(other):
        return _from_dict(other)
    advice = "all_of and any_of join filters that may be None" if other is None else PARENTHESES
    raise TypeError(f"{other!r:.80} is not a filter: {advice}")


def _conditions(filters: Iterable[Any]) -> list[Condition[Any]]:
    """Return the filters that are not None, with each dict as a `Condition`."""
    return [_from_dict(each) if is_mapping(each) else each for each in filters if each is not None]


def all_of(conditions: Iterable[Condition[R] | AnyDict | None]) -> Condition[R] | None:
    """Combine typed filters and dicts with And, skipping None. If none is left, return None, which queries ignore.

    >>> from weaviate.classes import all_of
    >>> both = all_of([Article.word_count > 1000, None, Article.section == "nature"])
    >>> client.query.get(Article).with_where(both).count()
    1

    With a dict, a checker may need the list's type: `filters: list[Condition[Article] | dict[str, Any]] = [...]`.
    """
    given = _conditions(conditions)
    return reduce(lambda first, second: first & second, given) if given else None


def any_of(conditions: Iterable[Condition[R] | AnyDict | None]) -> Condition[R]:
    """Combine typed filters and dicts with Or, skipping None. Raises `ValueError` if none is left: nothing matches.

    >>> from weaviate.classes import any_of
    >>> client.query.get(Article).with_where(any_of([Article.word_count > 1000, Article.slug == "tides"])).count()
    2

    Several `==` on one text become one `contains_any`. With a dict, a checker may need the list's type: see `all_of`.
    """
    given = _conditions(conditions)
    if not given:
        raise QueryValueError("any_of needs at least one filter: with none, no object matches, so skip the query")
    groups: dict[object, list[Condition[R]]] = {}
    for position, each in enumerate(given):
        where = each.content if isinstance(each, Condition) else {}  # pyright: ignore[reportUnnecessaryIsInstance]
        is_equal_text = where.get("operator") == "Equal" and isinstance(where.get("valueText"), Whole)
        groups.setdefault(tuple(where["path"]) if is_equal_text else position, []).append(each)
    return reduce(lambda first, second: first | second, map(_as_one, groups.values()))


def _as_one(equalities: list[Condition[R]]) -> Condition[R]:
    """Join `==` on one text. If the server splits the text into words, each condition costs a request."""
    first, *others = equalities
    if not others:
        return first
    texts = Alternatives(each.content["valueText"] for each in equalities)
    sources = tuple(source for each in equalities for source in each._sources)
    return Condition(first.content | {"operator": "ContainsAny", "valueText": texts}, sources)


class Ordering(Generic[R]):
    """A sort order, such as `Article.title.asc()`."""

    __slots__ = ("_sources", "content")

    def __init__(self, content: dict[str, Any], _sources: tuple[Selectable[Any], ...] = ()) -> None:
        self.content = content
        self._sources = _sources

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickle only the content, as a filter does."""
        return Ordering, (self.content,)


def check_own_properties(model: type[Model], arguments: Iterable[object]) -> None:
    """Raise `ValueError` if a filter, a sort order or a property is of another typed class than `model`.

    The server would use the property of `model` that has the same name. Other arguments, such as dicts, pass.
    """
    for argument in arguments:
        for each in argument._sources if isinstance(argument, (Condition, Ordering)) else (argument,):
            found = first_property(cast("Any", each)) if isinstance(each, Selectable) else None
            if found is not None and model._properties.get(found.name) is not found:
                check_owner(found, model, f"{found.owner}.{found.attribute}")


def check_owner(item: TypedProperty, given_class: ClassName, argument: str) -> None:
    """Raise unless a property is of the given class, or of the class from which `with_class_name` made that."""
    bases = given_class.__mro__ if isinstance(given_class, type) else ()
    originals = [original for base in bases if (original := original_of(base))]
    if any(item.belongs_to(class_name_of(owner)) for owner in (given_class, *originals)):
        return
    if isinstance(given_class, type) and item.is_also_named(class_name_of(given_class)):
        return
    advice = f"give a property of {class_name_of(given_class)}"
    if isinstance(given_class, str):
        advice += ". If that class is a result of with_class_name, pass it in place of its name"
    raise ValueError(f"{argument} is of another class: {advice}")
