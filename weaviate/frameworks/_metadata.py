"""Store, read, filter and count the metadata of any loader. docs/recipes/open-keys-and-names.md explains it.

The stores for frameworks use this module, and projects copy it as `metadata.py`. So it imports only public names.
The names and values of the properties are a stored format: after a change, filters miss the objects that exist.
"""

import hashlib
import json
import math
import re
import threading
import warnings
from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import UTC, date, datetime
from functools import partial
from typing import Any, NamedTuple

from weaviate import Client
from weaviate.classes import Condition, Model, any_of, extra_properties, with_extra_properties
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.warnings import WeaviateWarning

Scalar = str | float | bool

PLAIN_KEY = re.compile(r"[a-z][a-z0-9_]{0,59}")
RESERVED_ENDINGS = ("_searchable", "_rangeable", "_temp", "__meta_count")
COMPARISONS = ("Equal", "NotEqual", "LessThan", "LessThanEqual", "GreaterThan", "GreaterThanEqual")
LIST_OPERATORS = ("ContainsAny", "ContainsAll", "ContainsNone")
MAX_VALUES = 10_000  # the most results that a server returns by default
MATCHES_NOTHING: dict[str, Any] = {"path": ["id"], "operator": "ContainsAny", "valueTextArray": []}
CREATING = threading.RLock()  # the server merges two definitions of a property that arrive at once
WARN_CALLER_OF_ROW = partial(warnings.warn, category=WeaviateWarning, stacklevel=4)


class Change(NamedTuple):
    """A value that is not stored as it was given. `stored` is None if the value was left out."""

    key: object
    given: object
    stored: object


class Metadata:
    """The metadata of one class, which must exist. Keep this object, because it caches the class's properties.

    `warn` gets the text of each warning.
    """

    def __init__(self, client: Client, model: type[Model], *, warn: Callable[[str], None] = WARN_CALLER_OF_ROW) -> None:
        self._client = client
        self._model = model
        self._warn = warn
        self._properties: dict[str, Mapping[str, Any]] = {}
        self._names: dict[str, str] = {}
        self._vectorizers: set[str] = set()
        self._read_class()

    def name(self, key: str) -> str:
        """Return the name of a key's property. Sends no request."""
        key = _text(key)
        if key not in self._names:
            self._names[key] = self._new_name(key)
        return self._names[key]

    def _new_name(self, key: str) -> str:
        if PLAIN_KEY.fullmatch(key) and not key.endswith(RESERVED_ENDINGS):
            with suppress(ValueError):  # raised for a reserved name, and for a declared property
                with_extra_properties(self._model(), {key: None})
                return key
        words = "_".join(re.findall(r"[a-z][a-z0-9]*", key.lower()))
        digest = hashlib.sha256(key.encode()).hexdigest()
        return f"{words[:40] or 'key'}_{digest[:8]}"

    def row(self, obj: Model, metadata: Mapping[Any, object]) -> tuple[dict[str, Any], list[Change]]:
        """Return a row to write, and the values that were changed or left out. Creates the properties of new keys."""
        values: dict[str, object] = {}
        changes: list[Change] = []
        for key, given in metadata.items():
            name = self.name(key)
            stored = self._stored_value(key, given)
            if name in values:  # as for the keys 1 and "1"
                stored = None
            if stored is not None:
                values[name] = stored
            if stored is None or repr(stored) != repr(given):
                changes.append(Change(key, given, stored))
        return with_extra_properties(obj, values), changes

    def read(self, hit: Model) -> dict[str, Any]:
        """Return the stored metadata of an object, under the loader's keys."""
        values: dict[str, Any] = {}
        for name, value in extra_properties(hit).items():
            key = (self._property(name) or {}).get("description", "")
            values[key if self.name(key) == name else name] = value
        return values

    def where(self, key: str, operator: str, value: object) -> Condition[Any]:
        """Return a filter. It matches only objects that have a stored value for the key, even if it is a negation."""
        if operator not in COMPARISONS + LIST_OPERATORS:
            raise ValueError(f"{operator!r} is no operator: use one of {', '.join(COMPARISONS + LIST_OPERATORS)}")
        items = _items(value) if operator in LIST_OPERATORS else [value]
        data_type = self.data_type(key)
        if data_type is None or (operator == "ContainsAny" and not items):
            return any_of([MATCHES_NOTHING])  # any_of turns a dict into a filter that has & and |
        kind = data_type.removesuffix("[]")
        values = [_filter_value(key, item, kind) for item in items]
        if not values:
            raise ValueError(f"{operator} needs at least one value for the key {key!r}")

        def compare(comparison: str, operand: object) -> dict[str, Any]:
            return {"path": [self.name(key)], "operator": comparison, f"value{kind.title()}": operand}

        if operator not in ("NotEqual", "ContainsNone"):
            return any_of([compare(operator, values if operator in LIST_OPERATORS else values[0])])
        # Alone, NotEqual also matches an object whose value was left out, and a delete would remove that object.
        # The two ranges match only objects that have a value.
        condition: Condition[Any] = any_of([compare("LessThan", values[0]), compare("GreaterThan", values[0])])
        for item in values:
            condition &= compare("NotEqual", item)
        return condition

    def count(self, key: str, where: Condition[Any] | None = None, tenant: str | None = None) -> dict[Scalar, int]:
        """Return the number of objects for each value of a key, for up to 10,000 different values."""
        data_type = self.data_type(key)
        if data_type is None:
            return {}
        query = self._client.query.aggregate(self._model).with_group_by_filter([self.name(key)])
        if tenant is not None:
            query.with_tenant(tenant)
        groups: list[Any] = query.with_where(where).with_limit(MAX_VALUES).do()
        parse = str if data_type.startswith("text") else json.loads  # the server names each group with a text
        return {parse(group.grouped_by.value): group.count for group in groups}

    def data_type(self, key: str) -> str | None:
        """Return the data type of a key, or None if nobody has had the key."""
        found = self._property(self.name(key))
        if found is None:
            return None
        if found.get("description", "") != _text(key):
            raise ValueError(
                f"the property {found['name']} was not created for the key {key!r:.80}, so it may hold other values "
                "or compare words: rename the key, or load the documents into a new class"
            )
        return str(found["dataType"][0])

    def _stored_value(self, key: str, given: object) -> object:
        """Return a value in the data type of its key, or None if it is empty or does not fit."""
        items = [item for item in map(_scalar, _items(given)) if item is not None]
        if not items:
            return None
        data_type = self.data_type(key) or self._create(key, items, is_list=_is_list(given))
        converted = [_converted(item, data_type.removesuffix("[]")) for item in items]
        if None in converted:
            return None
        if data_type.endswith("[]"):
            return converted
        return converted[0] if len(converted) == 1 else None

    def _create(self, key: str, items: list[Scalar], *, is_list: bool) -> str:
        """Create the property of a key, and return its data type. Another worker may have chosen that type."""
        kinds = {_kind(item) for item in items}
        kind = kinds.pop() if len(kinds) == 1 else "text"
        definition: dict[str, Any] = {
            "name": self.name(key),
            "description": _text(key),
            "dataType": [f"{kind}[]" if is_list else kind],
            "moduleConfig": {vectorizer: {"skip": True} for vectorizer in self._vectorizers},
        }
        if kind == "text":
            definition |= {"tokenization": "field", "indexSearchable": False}
        try:
            with CREATING:
                self._client.schema.property.create(self._model, definition)
        except UnexpectedStatusCodeException:
            if self.data_type(key) is None:
                raise
        data_type = self.data_type(key)
        if data_type is None:
            raise RuntimeError(f"the server does not list the new property {self.name(key)} yet: try again")
        if not data_type.startswith("text") and self._properties[self.name(key)].get("tokenization"):
            self._warn(
                f"two processes added the key {key!r:.80} at once, and its {data_type} got a tokenization. The server "
                "can't restore a backup of this class: recreate it from an export, or load the documents again"
            )
        return data_type

    def _property(self, name: str) -> Mapping[str, Any] | None:
        """Return the definition of a property. A miss is never cached, because other workers add keys too."""
        if name.lower() not in self._properties:
            self._read_class()
        return self._properties.get(name.lower())

    def _read_class(self) -> None:
        definition: Mapping[str, Any] = self._client.schema.get(self._model)
        named = [module for vector in definition.get("vectorConfig", {}).values() for module in vector["vectorizer"]]
        self._vectorizers = {definition.get("vectorizer") or "none", *named} - {"none"}
        # A class can't have two names that differ only in case.
        self._properties |= {each["name"].lower(): each for each in definition.get("properties") or ()}


def is_empty(value: object) -> bool:
    """Return True for a value that `row` leaves out under any key, such as None, a blank text or `[]`."""
    return all(_scalar(item) is None for item in _items(value))


def _is_list(value: object) -> bool:
    return isinstance(value, list | tuple | set | frozenset)


def _items(value: Any) -> list[object]:
    """Return the items of a list, or a single value as the only item."""
    return list(value) if _is_list(value) else [value]


def _text(value: object) -> str:
    """Return a text that UTF-8 can encode. A parser of mails keeps invalid bytes as surrogates, which it can't."""
    text = value if isinstance(value, str) else str(value)  # str() would give the name of a `(str, Enum)` member
    return text.encode(errors="backslashreplace").decode()


def _scalar(value: object) -> Scalar | None:
    """Return a value as a boolean, a number or a text, or None if it is empty."""
    if value is None or isinstance(value, bool):
        return value
    if isinstance(value, float) and not math.isfinite(value):
        return None
    if isinstance(value, int | float) and abs(value) <= 2**53:  # the server would round a larger integer
        return value + 0  # turns -0.0 into 0.0, because some servers sort it below all other numbers
    if isinstance(value, datetime) and value.tzinfo:
        with suppress(OverflowError):  # some programs write the year 1 for "no date", and UTC may be before that
            value = value.astimezone(UTC)  # in one time zone, the texts sort as the times do
    if isinstance(value, date):
        return value.isoformat()
    if issubclass(type(value), dict | list):
        with suppress(TypeError, ValueError):  # JSON has no keys such as dates, and no list that contains itself
            value = json.dumps(value, ensure_ascii=False, default=str) if value else ""
    return _text(value).strip() or None  # a filter can't see white space at the ends


def _kind(value: Scalar) -> str:
    if isinstance(value, str):
        return "text"
    return "boolean" if isinstance(value, bool) else "number"


def _converted(value: Scalar, kind: str) -> Scalar | None:
    """Return a value as another kind, or None if that would lose something. So "7" becomes 7, but "007" doesn't."""
    if _kind(value) == kind:
        return value
    if kind == "text":
        return json.dumps(value)
    with suppress(ValueError):
        parsed = _scalar(json.loads(str(value)))
        if parsed is not None and _kind(parsed) == kind and json.dumps(parsed) == value:
            return parsed
    return None


def _filter_value(key: str, given: object, kind: str) -> Scalar:
    """Refuse a value that a write would change, except for a date. As texts, 10 would be less than 5."""
    if _is_list(given):
        raise ValueError(
            f"a comparison of the key {key!r:.80} can't hold the list {given!r:.80}: give one item, "
            "or use an operator for several values, such as ContainsAny"
        )
    value = _scalar(given)
    if value is None or _kind(value) != kind or not (value == given or isinstance(given, date)):
        raise ValueError(
            f"the key {key!r:.80} has the type {kind}, and can't hold {given!r:.80}: filter by a value as it is stored"
        )
    return value
