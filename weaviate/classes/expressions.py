"""Properties in queries: what can be selected, filtered, sorted and aggregated.

`R` is the class that a query is for. It stays the same behind references, so that type checkers refuse properties of
other classes.
"""

from __future__ import annotations

import datetime
from typing import TYPE_CHECKING, Any, Generic, NamedTuple, NoReturn, TypeVar

if TYPE_CHECKING:
    from collections.abc import Callable

    from graphql.language import SelectionNode

    from weaviate.types import SequenceNotStr

R = TypeVar("R")
T = TypeVar("T")
T_co = TypeVar("T_co", covariant=True)
Target_contra = TypeVar("Target_contra", contravariant=True)


class Condition(Generic[R]):
    """A filter, such as `Article.word_count > 1000`.

    `&` and `|` join filters and `~` negates one. They bind tighter than comparisons: `(a > 1) & (b == 2)`.
    """

    __slots__ = ("content",)

    def __init__(self, content: dict[str, Any]) -> None:
        self.content = content

    def __and__(self, other: Condition[R]) -> Condition[R]:
        return self._join("And", other)

    def __or__(self, other: Condition[R]) -> Condition[R]:
        return self._join("Or", other)

    def __invert__(self) -> Condition[R]:
        """Negate the filter. Servers before 1.33 refuse it."""
        return Condition({"operator": "Not", "operands": [self.content]})

    def __bool__(self) -> NoReturn:
        raise TypeError("a filter has no truth value: join filters with & and |, each comparison in parentheses")

    def __repr__(self) -> str:
        return f"<Condition {self.content}>"

    def _join(self, operator: str, other: Condition[R]) -> Condition[R]:
        if not isinstance(other, Condition):  # pyright: ignore[reportUnnecessaryIsInstance]
            return NotImplemented
        operands = [
            operand
            for side in (self.content, other.content)
            for operand in (side["operands"] if side["operator"] == operator else (side,))
        ]
        return Condition({"operator": operator, "operands": operands})


class Ordering(Generic[R]):
    """A sort order, such as `Article.title.asc()`."""

    __slots__ = ("content",)

    def __init__(self, content: dict[str, Any]) -> None:
        self.content = content


class Step(Generic[R, Target_contra]):
    """A reference followed to one of its classes."""

    __slots__ = ("_collection", "_reference", "_with_typename")

    def __init__(self, reference: Selectable[R], collection: str, *, with_typename: bool = False) -> None:
        self._reference = reference
        self._collection = collection
        self._with_typename = with_typename

    def path(self) -> list[str]:
        """Return the path for filters, up to the class."""
        return [*self._reference.path(), self._collection]

    def wrap(self, node: SelectionNode) -> SelectionNode:
        """Return the selection of `node` behind the reference."""
        from weaviate.gql.document import fragment_node

        fragment = fragment_node(self._collection, [node])
        selections = [field("__typename"), fragment] if self._with_typename else [fragment]
        reference = field(self._reference.name, *selections)
        step = self._reference.step
        return reference if step is None else step.wrap(reference)


class Selectable(Generic[R]):
    """A property that a query can select. `filter_key` is the key of its values in filters."""

    __slots__ = ("_node", "filter_key", "name", "step")

    def __init__(self, name: str, step: Step[Any, Any] | None = None, filter_key: str = "") -> None:
        self.name = name
        self.step = step
        self.filter_key = filter_key
        self._node: SelectionNode | None = None

    def node(self) -> SelectionNode:
        """Return the selection, inside the references that lead to the property."""
        node = self._node
        if node is None:
            node = self.field()
            if self.step is not None:
                node = self.step.wrap(node)
            self._node = node
        return node

    def field(self) -> SelectionNode:
        """Return the selection of the property itself."""
        return field(self.name)

    def path(self) -> list[str]:
        """Return the path for filters and sorting."""
        return [self.name] if self.step is None else [*self.step.path(), self.name]

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {'.'.join(self.path())}>"


class Filterable(Selectable[R]):
    """A property that filters can search for missing values."""

    __slots__ = ()

    def __eq__(self, value: object, /) -> NoReturn:
        raise TypeError(f"{self.name} can't be compared by ==: use .is_null(), or .contains_any([...]) for a list")

    __hash__ = object.__hash__

    def is_null(self, value: bool = True) -> Condition[R]:
        """Match objects without a value, or with one if `value` is False. The class needs `indexNullState`."""
        return self._condition("IsNull", "valueBoolean", value)

    def _condition(self, operator: str, key: str, value: Any) -> Condition[R]:
        return Condition({"path": self.path(), "operator": operator, key: value})

    def _contains(self, operator: str, values: SequenceNotStr[Any]) -> Condition[R]:
        if isinstance(values, (str, bytes)) or not hasattr(values, "__iter__"):
            raise TypeError(f"{self.name}: {operator} takes a list of values, {values!r} was given: use [{values!r}]")
        return self._condition(operator, self.filter_key, list(values))


class Sized(Filterable[R]):
    """A property with a length."""

    __slots__ = ()

    @property
    def length(self) -> Comparable[R, int]:
        """The number of characters or items, for filters. The class needs `indexPropertyLength`."""
        return Comparable(f"len({self.name})", self.step, "valueInt")


class Comparable(Filterable[R], Generic[R, T]):
    """A property that can be sorted by, and compared by Python's operators."""

    __slots__ = ()

    def __eq__(self, value: T, /) -> Condition[R]:  # type: ignore[override]  # pyright: ignore[reportIncompatibleMethodOverride]
        return self._compare("Equal", value)

    def __ne__(self, value: T, /) -> Condition[R]:  # type: ignore[override]  # pyright: ignore[reportIncompatibleMethodOverride]
        return self._compare("NotEqual", value)

    def __lt__(self, value: T, /) -> Condition[R]:
        return self._compare("LessThan", value)

    def __le__(self, value: T, /) -> Condition[R]:
        return self._compare("LessThanEqual", value)

    def __gt__(self, value: T, /) -> Condition[R]:
        return self._compare("GreaterThan", value)

    def __ge__(self, value: T, /) -> Condition[R]:
        return self._compare("GreaterThanEqual", value)

    __hash__ = object.__hash__

    def contains_any(self, values: SequenceNotStr[T]) -> Condition[R]:
        """Match objects whose value is one of these."""
        return self._contains("ContainsAny", values)

    def asc(self) -> Ordering[R]:
        """Sort by this property, smallest value first."""
        return Ordering({"path": self.path(), "order": "asc"})

    def desc(self) -> Ordering[R]:
        """Sort by this property, largest value first."""
        return Ordering({"path": self.path(), "order": "desc"})

    def _compare(self, operator: str, value: T) -> Condition[R]:
        if value is None:
            raise TypeError(f"{self.name} can't be compared with None: use .is_null() or .is_null(False)")
        return self._condition(operator, self.filter_key, value)


class TextExpression(Comparable[R, str], Sized[R]):
    """A text in a query."""

    __slots__ = ()

    def like(self, pattern: str) -> Condition[R]:
        """Match a pattern. `*` stands for any characters, `?` for one."""
        return self._condition("Like", "valueText", pattern)

    def boost(self, factor: float) -> str:
        """Return the property for `with_bm25` and `with_hybrid`, with its score multiplied by `factor`."""
        return f"{self.name}^{factor:g}"

    @property
    def agg(self) -> TextMetrics[R]:
        """The metrics of this property for `client.query.aggregate`."""
        return TextMetrics(self.name)


class IntExpression(Comparable[R, int]):
    """An int in a query."""

    __slots__ = ()

    @property
    def agg(self) -> NumberMetrics[R]:
        """The metrics of this property for `client.query.aggregate`."""
        return NumberMetrics(self.name)


class NumberExpression(Comparable[R, float]):
    """A float in a query."""

    __slots__ = ()

    @property
    def agg(self) -> NumberMetrics[R]:
        """The metrics of this property for `client.query.aggregate`."""
        return NumberMetrics(self.name)


class BooleanExpression(Comparable[R, bool]):
    """A bool in a query."""

    __slots__ = ()

    @property
    def agg(self) -> BooleanMetrics[R]:
        """The metrics of this property for `client.query.aggregate`."""
        return BooleanMetrics(self.name)


class DateExpression(Comparable[R, datetime.datetime]):
    """A datetime in a query."""

    __slots__ = ()

    @property
    def agg(self) -> DateMetrics[R]:
        """The metrics of this property for `client.query.aggregate`."""
        return DateMetrics(self.name)


class ListExpression(Sized[R], Generic[R, T]):
    """A list in a query."""

    __slots__ = ()

    def contains_any(self, values: SequenceNotStr[T]) -> Condition[R]:
        """Match lists that contain at least one of these values."""
        return self._contains("ContainsAny", values)

    def contains_all(self, values: SequenceNotStr[T]) -> Condition[R]:
        """Match lists that contain all of these values."""
        return self._contains("ContainsAll", values)

    def contains_none(self, values: SequenceNotStr[T]) -> Condition[R]:
        """Match lists that contain none of these values. Needs server 1.33."""
        return self._contains("ContainsNone", values)


class GeoExpression(Filterable[R]):
    """Geographic coordinates in a query."""

    __slots__ = ()

    def within(self, metres: float, latitude: float, longitude: float) -> Condition[R]:
        """Match coordinates within a distance of a point."""
        point = {"latitude": latitude, "longitude": longitude}
        return self._condition(
            "WithinGeoRange", "valueGeoRange", {"geoCoordinates": point, "distance": {"max": metres}}
        )

    def field(self) -> SelectionNode:
        """Return the selection of both coordinates."""
        return field(self.name, field("latitude"), field("longitude"))


class PhoneExpression(Selectable[R]):
    """A phone number in a query."""

    __slots__ = ()

    def field(self) -> SelectionNode:
        """Return the selection of all parts of the number."""
        parts = ("input", "defaultCountry", "countryCode", "national", "internationalFormatted", "nationalFormatted")
        return field(self.name, *map(field, (*parts, "valid")))


def field(name: str, *selections: SelectionNode) -> SelectionNode:
    """Return a GraphQL field."""
    from weaviate.gql.document import field_node

    return field_node(name, selections or None)


class Occurrence(NamedTuple):
    """A text, and the number of objects that have it."""

    value: str
    occurs: int


class Metric(Generic[R, T_co]):
    """A metric of one property in an aggregate query. `row[metric]` returns its value."""

    __slots__ = ("_decode", "_limit", "key", "property")

    def __init__(
        self, property: str, key: str, decode: Callable[[Any], T_co] | None = None, *, limit: int | None = None
    ) -> None:
        self.property = property
        self.key = key
        self._decode = decode
        self._limit = limit

    def node(self) -> SelectionNode:
        """Return the selection of the metric."""
        if self.key != "topOccurrences":
            return field(self.property, field(self.key))
        from weaviate.gql.argument_checker import int_value
        from weaviate.gql.document import argument_node, field_node

        limit = () if self._limit is None else (argument_node("limit", int_value(self._limit, "limit")),)
        return field(self.property, field_node(self.key, [field("value"), field("occurs")], arguments=limit))

    def value(self, raw: Any) -> Any:
        """Return the Python value for the server's JSON."""
        return raw if raw is None or self._decode is None else self._decode(raw)


class _MetricField(Generic[T]):
    """An attribute of `Metrics` that creates a `Metric`."""

    def __init__(self, key: str, decode: Callable[[Any], T]) -> None:
        self._key = key
        self._decode = decode

    def __get__(self, instance: Metrics[R], owner: object) -> Metric[R, T]:
        return Metric(instance.property, self._key, self._decode)


class Metrics(Generic[R]):
    """The metrics that properties of every type have."""

    __slots__ = ("property",)

    def __init__(self, property: str) -> None:
        self.property = property

    count = _MetricField("count", int)
    type = _MetricField("type", str)


class TextMetrics(Metrics[R]):
    """The metrics of a text."""

    __slots__ = ()

    def top_occurrences(self, limit: int | None = None) -> Metric[R, list[Occurrence]]:
        """Return the most frequent texts."""
        return Metric(self.property, "topOccurrences", _occurrences, limit=limit)


class NumberMetrics(Metrics[R]):
    """The metrics of a number."""

    __slots__ = ()

    sum = _MetricField("sum", float)
    minimum = _MetricField("minimum", float)
    maximum = _MetricField("maximum", float)
    mean = _MetricField("mean", float)
    median = _MetricField("median", float)
    mode = _MetricField("mode", float)


class BooleanMetrics(Metrics[R]):
    """The metrics of a bool. Percentages are between 0 and 1."""

    __slots__ = ()

    total_true = _MetricField("totalTrue", int)
    total_false = _MetricField("totalFalse", int)
    percentage_true = _MetricField("percentageTrue", float)
    percentage_false = _MetricField("percentageFalse", float)


class DateMetrics(Metrics[R]):
    """The metrics of a datetime."""

    __slots__ = ()

    minimum = _MetricField("minimum", datetime.datetime.fromisoformat)
    maximum = _MetricField("maximum", datetime.datetime.fromisoformat)
    median = _MetricField("median", datetime.datetime.fromisoformat)
    mode = _MetricField("mode", datetime.datetime.fromisoformat)


def _occurrences(raw: Any) -> list[Occurrence]:
    return [Occurrence(item.get("value", ""), item.get("occurs", 0)) for item in raw]
