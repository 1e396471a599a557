"""Properties in queries: what can be selected, filtered, sorted and aggregated.

`R` is the class that a query is for. It stays the same behind references, so that type checkers refuse properties of
other classes.
"""

# Properties offer editors only what programs use, so the modules of this package share private members.
# pyright: reportPrivateUsage=false

from __future__ import annotations

import datetime
import uuid
from decimal import Decimal
from functools import reduce
from typing import TYPE_CHECKING, Any, Generic, Literal, NoReturn, Protocol, TypeAlias, TypeVar, overload

from weaviate.classes.metrics import METRICS, BooleanMetrics, DateMetrics, IntMetrics, NumberMetrics, TextMetrics
from weaviate.classes.metrics import Metric as Metric  # noqa: PLC0414
from weaviate.classes.metrics import Metrics as Metrics  # noqa: PLC0414
from weaviate.classes.metrics import Occurrence as Occurrence  # noqa: PLC0414
from weaviate.classes.property import PhoneNumber
from weaviate.exceptions import QueryValueError

if TYPE_CHECKING:
    from collections.abc import Iterable

    from graphql.language import SelectionNode

    from weaviate.classes.property import GeoCoordinates, TypedProperty
    from weaviate.types import JsonObject, SequenceNotStr

R = TypeVar("R")
T = TypeVar("T")
T_co = TypeVar("T_co", covariant=True)
Target_contra = TypeVar("Target_contra", contravariant=True)

Boosted: TypeAlias = Any
"""A `str` such as "title^2". With that type, mypy would refuse it among the names that a class has."""


class UseHasWordsOrFieldTokenization:
    """In a `--strict` module, marks a filter with `==` or `!=` on a text that the server compares by words.

    Write `has_words(...)` if you mean that. To compare whole values, give the property `"tokenization": "field"`.
    """


class Plain(UseHasWordsOrFieldTokenization):
    """Marks all other filters. It is a subclass, so that joining both kinds gives the base."""


if TYPE_CHECKING:
    import typing_extensions

    Kind = typing_extensions.TypeVar("Kind", bound=UseHasWordsOrFieldTokenization, default=Plain)
    Kind_co = typing_extensions.TypeVar("Kind_co", bound=UseHasWordsOrFieldTokenization, covariant=True, default=Plain)
else:
    Kind = TypeVar("Kind")
    Kind_co = TypeVar("Kind_co", covariant=True)


class Condition(Generic[R, Kind_co]):
    """A filter, such as `Article.word_count > 1000`. In annotations, write `Condition[Article]`.

    `&` and `|` join filters and `~` negates one. They bind tighter than comparisons: `(a > 1) & (b == 2)`.
    A parameter of type `Condition[Article, UseHasWordsOrFieldTokenization]` takes `==` on words too.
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
        """Negate the filter. Servers before 1.33 refuse it."""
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
    """Join filters by "and", leaving out those that are None. Without any, return None, which `with_where` ignores."""
    given = [condition for condition in conditions if condition is not None]
    return reduce(lambda first, second: first & second, given) if given else None


def any_of(conditions: Iterable[Condition[R, Kind] | None]) -> Condition[R, Kind]:
    """Join filters by "or", leaving out those that are None. `ValueError` without any, since no object would match."""
    given = [condition for condition in conditions if condition is not None]
    if not given:
        raise ValueError("any_of needs at least one filter: with none, no object matches, so skip the query")
    return reduce(lambda first, second: first | second, given)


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
        return [*self._reference._path(), self._collection]

    def path_to(self, name: str) -> list[str]:
        """Return the path of a property after this step."""
        return [*self.path(), name]

    def describe(self) -> str:
        """Return where such a property is, for errors."""
        return "behind a reference"

    def wrap(self, node: SelectionNode) -> SelectionNode:
        """Return the selection of `node` behind the reference."""
        from weaviate.gql.document import fragment_node

        fragment = fragment_node(self._collection, [node])
        selections = [field("__typename"), fragment] if self._with_typename else [fragment]
        reference = field(self._reference._name, *selections)
        step = self._reference._step
        return reference if step is None else step.wrap(reference)


class NestedStep(Step[R, Any]):
    """The step from a nested object to its properties."""

    __slots__ = ()

    def __init__(self, owner: Selectable[R]) -> None:
        super().__init__(owner, "")

    def path_to(self, name: str) -> list[str]:
        """Return the path with a dot: `["details.isbn"]`."""
        *references, owner = self._reference._path()
        return [*references, f"{owner}.{name}"]

    def describe(self) -> str:
        """Return where such a property is, for errors."""
        return "in a nested object"

    def wrap(self, node: SelectionNode) -> SelectionNode:
        """Return the selection of `node` in the nested object."""
        owner, step = field(self._reference._name, node), self._reference._step
        return owner if step is None else step.wrap(owner)


class Selectable(Generic[R]):
    """A property that a query can select."""

    __slots__ = ("_filter_key", "_name", "_property", "_selection", "_step")

    # Only for type checkers, which refuse a property or a value of another class in `with_additional`.
    _owner: R
    _is_property: Any

    def __init__(self, name: str, step: Step[Any, Any] | None = None, filter_key: str = "") -> None:
        self._name = name
        self._step = step
        self._filter_key = filter_key
        self._property: TypedProperty | None = None
        self._selection: SelectionNode | None = None

    def _node(self) -> SelectionNode:
        """Return the selection, inside the references that lead to the property."""
        node = self._selection
        if node is None:
            node = self._field()
            if self._step is not None:
                node = self._step.wrap(node)
            self._selection = node
        return node

    def _field(self) -> SelectionNode:
        """Return the selection of the property itself."""
        return field(self._name)

    def _path(self) -> list[str]:
        """Return the path for filters and sorting."""
        return [self._name] if self._step is None else self._step.path_to(self._name)

    @property
    def name(self) -> str:
        """The name of the property on the server."""
        return self._name

    def path(self) -> list[str]:
        """Return the path of the property, as the dicts of filters have it."""
        return self._path()

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {'.'.join(self._path())}>"

    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> Any:
            """Return members by the names that they had up to version 0.3.0, without an underscore."""
            if name in {"field", "filter_key", "kind", "node", "step", "targets"}:
                return getattr(self, f"_{name}")
            return object.__getattribute__(self, name)


def own_name(property_: Selectable[Any], use: str) -> str:
    """Return the name of a property. Raises `QueryValueError` for a nested or referenced one: a name can't tell it."""
    if property_._step is not None:
        place = f"{'.'.join(property_._path())} is {property_._step.describe()}"
        raise QueryValueError(f"{place}, and {use} takes only properties of the class itself")
    return property_._name


def _refuse_nested(property_: Selectable[Any], reason: str) -> None:
    if isinstance(property_._step, NestedStep):
        name = ".".join(property_._path())
        raise QueryValueError(f"{name} is in a nested object, and {reason}: store it in a property of the class")


class HasValue(Protocol[T_co]):
    """A property or additional value whose Python type is `T_co`."""

    def _value(self) -> T_co: ...


class Value(Selectable[R], Generic[R, T]):
    """A value of type `T` that can only be selected."""

    __slots__ = ()

    if TYPE_CHECKING:

        def _value(self) -> T: ...


class Filterable(Selectable[R]):
    """A property that filters can search for missing values."""

    __slots__ = ()

    def __eq__(self, value: object, /) -> NoReturn:
        raise TypeError(f"{self._name} can't be compared by ==: use .is_null(), or {self._comparisons()}")

    __hash__ = object.__hash__

    def _comparisons(self) -> str:
        """Return what to write in place of `==`."""
        return ".contains_any([...])"

    def is_null(self, value: bool = True) -> Condition[R]:
        """Match objects without a value, or with one if `value` is False. The class needs `indexNullState`."""
        return self._condition("IsNull", "valueBoolean", value)

    def _condition(self, operator: str, key: str, value: Any) -> Condition[R]:
        return Condition({"path": self._path(), "operator": operator, key: value})

    def _contains(self, operator: str, values: SequenceNotStr[Any]) -> Condition[R]:
        if isinstance(values, (str, bytes)) or not hasattr(values, "__iter__"):
            raise TypeError(f"{self._name}: {operator} takes a list of values, {values!r} was given: use [{values!r}]")
        return self._condition(operator, self._filter_key, list(values))


class Sized(Filterable[R]):
    """A property with a length."""

    __slots__ = ()
    _is_property: Literal[True]

    @property
    def length(self) -> Comparable[R, int]:
        """The number of characters or items, for filters. The class needs `indexPropertyLength`."""
        _refuse_nested(self, "servers have no filter by its length")
        return Comparable(f"len({self._name})", self._step, "valueInt")


class Sortable(Filterable[R]):
    """A property that can be sorted by.

    Each kind names this base again. Otherwise mypy takes a dict of different kinds for one of `object`.
    """

    __slots__ = ()

    def asc(self) -> Ordering[R]:
        """Sort by this property, smallest value first."""
        return self._ordering("asc")

    def desc(self) -> Ordering[R]:
        """Sort by this property, largest value first."""
        return self._ordering("desc")

    def _ordering(self, order: str) -> Ordering[R]:
        _refuse_nested(self, "servers can't sort by it")  # 1.39 and 1.40 take the path, and leave the order as it is
        return Ordering({"path": self._path(), "order": order})


class Comparable(Sortable[R], Generic[R, T]):
    """A property that can be compared by Python's operators."""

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

    def contains_none(self, values: SequenceNotStr[T]) -> Condition[R]:
        """Match objects whose value is none of these. Needs server 1.33."""
        return self._contains("ContainsNone", values)

    def _compare(self, operator: str, value: T) -> Condition[R]:
        if value is None:
            raise TypeError(f"{self._name} can't be compared with None: use .is_null() or .is_null(False)")
        return self._condition(operator, self._filter_key, value)

    if TYPE_CHECKING:

        def _value(self) -> T: ...


class UuidExpression(Comparable[R, uuid.UUID | str], Sortable[R]):
    """A uuid in a query."""

    __slots__ = ()

    if TYPE_CHECKING:

        def _value(self) -> uuid.UUID: ...


class TextExpression(Comparable[R, str], Sortable[R], Sized[R]):
    """A text in a query."""

    __slots__ = ()

    def like(self, pattern: str) -> Condition[R]:
        """Match a pattern. `*` stands for any characters, `?` for one."""
        return self._condition("Like", "valueText", pattern)

    def has_words(self, text: str) -> Condition[R]:
        """Match texts that have all words of `text`, in any order. The tokenization says what a word is.

        This is what servers do for `==`. With the tokenization "field", the whole value is one word.
        """
        return self._compare("Equal", text)

    def contains_all(self, values: SequenceNotStr[str]) -> Condition[R]:
        """Match texts that have all of these words."""
        return self._contains("ContainsAll", values)

    def boost(self, factor: float) -> Boosted:
        """Return the property for `with_bm25` and `with_hybrid`, with its score multiplied by `factor`."""
        return f"{own_name(self, 'boost')}^{factor:g}"

    @property
    def agg(self) -> TextMetrics[R]:
        """The metrics of this property for `client.query.aggregate`."""
        return TextMetrics(own_name(self, "an aggregate"))


class IntExpression(Comparable[R, int], Sortable[R]):
    """An int in a query."""

    __slots__ = ()
    _is_property: Literal[True]

    @property
    def agg(self) -> IntMetrics[R]:
        """The metrics of this property for `client.query.aggregate`."""
        return IntMetrics(own_name(self, "an aggregate"))


class NumberExpression(Comparable[R, float], Sortable[R]):
    """A float in a query."""

    __slots__ = ()
    _is_property: Literal[True]

    @property
    def agg(self) -> NumberMetrics[R]:
        """The metrics of this property for `client.query.aggregate`."""
        return NumberMetrics(own_name(self, "an aggregate"))


class BooleanExpression(Comparable[R, bool], Sortable[R]):
    """A bool in a query."""

    __slots__ = ()
    _is_property: Literal[True]

    @property
    def agg(self) -> BooleanMetrics[R]:
        """The metrics of this property for `client.query.aggregate`."""
        return BooleanMetrics(own_name(self, "an aggregate"))


class DateExpression(Comparable[R, datetime.datetime], Sortable[R]):
    """A datetime in a query."""

    __slots__ = ()
    _is_property: Literal[True]

    @property
    def agg(self) -> DateMetrics[R]:
        """The metrics of this property for `client.query.aggregate`."""
        return DateMetrics(own_name(self, "an aggregate"))


class _ListMetrics:
    """The attribute `agg` of a list, which has the metrics of its items."""

    @overload
    def __get__(self, instance: ListExpression[R, str], owner: object) -> TextMetrics[R]: ...
    @overload
    def __get__(self, instance: ListExpression[R, bool], owner: object) -> BooleanMetrics[R]: ...
    @overload
    def __get__(self, instance: ListExpression[R, int], owner: object) -> IntMetrics[R]: ...
    @overload
    def __get__(self, instance: ListExpression[R, float], owner: object) -> NumberMetrics[R]: ...
    @overload
    def __get__(self, instance: ListExpression[R, datetime.datetime], owner: object) -> DateMetrics[R]: ...
    def __get__(self, instance: ListExpression[R, Any] | None, owner: object) -> Any:
        return self if instance is None else METRICS[instance._filter_key](own_name(instance, "an aggregate"))


class ListExpression(Sized[R], Generic[R, T]):
    """A list in a query. `<`, `<=`, `>` and `>=` match lists that have such an item."""

    __slots__ = ()

    agg = _ListMetrics()
    """The metrics of all items for `client.query.aggregate`."""

    def __lt__(self, value: T, /) -> Condition[R]:
        return self._condition("LessThan", self._filter_key, value)

    def __le__(self, value: T, /) -> Condition[R]:
        return self._condition("LessThanEqual", self._filter_key, value)

    def __gt__(self, value: T, /) -> Condition[R]:
        return self._condition("GreaterThan", self._filter_key, value)

    def __ge__(self, value: T, /) -> Condition[R]:
        return self._condition("GreaterThanEqual", self._filter_key, value)

    def like(self: ListExpression[R, str], pattern: str) -> Condition[R]:
        """Match lists with a text that fits a pattern. `*` stands for any characters, `?` for one."""
        return self._condition("Like", "valueText", pattern)

    def has_words(self: ListExpression[R, str], text: str) -> Condition[R]:
        """Match lists whose texts have all words of `text` between them. The tokenization says what a word is."""
        return self._condition("Equal", "valueText", text)

    def boost(self: ListExpression[R, str], factor: float) -> Boosted:
        """Return the property for `with_bm25` and `with_hybrid`, with its score multiplied by `factor`."""
        return f"{own_name(self, 'boost')}^{factor:g}"

    def contains_any(self, values: SequenceNotStr[T]) -> Condition[R]:
        """Match lists that contain at least one of these values."""
        return self._contains("ContainsAny", values)

    def contains_all(self, values: SequenceNotStr[T]) -> Condition[R]:
        """Match lists that contain all of these values."""
        return self._contains("ContainsAll", values)

    def contains_none(self, values: SequenceNotStr[T]) -> Condition[R]:
        """Match lists that contain none of these values. Needs server 1.33."""
        return self._contains("ContainsNone", values)

    if TYPE_CHECKING:

        def _value(self) -> list[T]: ...


class UuidListExpression(ListExpression[R, uuid.UUID | str]):
    """A list of uuids in a query."""

    __slots__ = ()

    if TYPE_CHECKING:

        def _value(self) -> list[uuid.UUID]: ...  # type: ignore[override]


class GeoExpression(Filterable[R]):
    """Geographic coordinates in a query."""

    __slots__ = ()
    _is_property: Literal[True]

    def within(self, metres: float, latitude: float, longitude: float) -> Condition[R]:
        """Match coordinates within a distance of a point."""
        point = {"latitude": latitude, "longitude": longitude}
        return self._condition(
            "WithinGeoRange", "valueGeoRange", {"geoCoordinates": point, "distance": {"max": metres}}
        )

    def _comparisons(self) -> str:
        return ".within(metres, latitude, longitude)"

    def _field(self) -> SelectionNode:
        """Return the selection of both coordinates."""
        return field(self._name, field("latitude"), field("longitude"))

    if TYPE_CHECKING:

        def _value(self) -> GeoCoordinates: ...


class PhoneExpression(Value[R, PhoneNumber]):
    """A phone number in a query."""

    __slots__ = ()
    _is_property: Literal[True]

    def _field(self) -> SelectionNode:
        """Return the selection of all parts of the number."""
        parts = ("input", "defaultCountry", "countryCode", "national", "internationalFormatted", "nationalFormatted")
        return field(self._name, *map(field, (*parts, "valid")))


def field(name: str, *selections: SelectionNode) -> SelectionNode:
    """Return a GraphQL field."""
    from weaviate.gql.document import field_node

    return field_node(name, selections or None)


def group_value(property_: Selectable[Any], group: JsonObject | None) -> Any:
    """Return the Python value that a group has in common. Servers send it as a string, whatever the data type is."""
    name = own_name(property_, "a group")
    if group is None or (group.get("path") or [name]) != [name]:
        raise KeyError(f"the results are not grouped by {name}")
    value = group["value"]
    if property_._filter_key == "valueBoolean":
        return value == "true"
    if property_._filter_key == "valueInt":
        return int(Decimal(value))  # large ones have an exponent
    decode = None if property_._property is None else property_._property.codec.decode
    return value if decode is None else decode(value)
