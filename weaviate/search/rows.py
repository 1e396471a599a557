"""Selections: the properties to request, and the objects that GraphQL returns for the rows of a reply."""

from __future__ import annotations

from dataclasses import replace
from itertools import zip_longest
from typing import TYPE_CHECKING, Any, TypeAlias

from weaviate.exceptions import GraphQLRequiredError, QueryTypeError, QueryValueError
from weaviate.search.additional_fields import AdditionalFields
from weaviate.search.fields import Selection, select, select_from
from weaviate.search.replies import FoundObject
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping, Sequence

    from weaviate.connect.protobuf import messages
    from weaviate.search.fields import Field
    from weaviate.types import JsonObject

Row: TypeAlias = "Sequence[FoundObject]"
"""One object in the replies to all messages of a query. It is empty where a reply does not have it."""

_WHOLE = frozenset(
    {
        *("__typename", "latitude", "longitude"),
        *("countryCode", "defaultCountry", "input", "international", "internationalFormatted"),
        *("national", "nationalFormatted", "valid"),
    }
)
"""Fields of geo coordinates and phone numbers, which a message can only request as a whole."""

_TYPES = {"geoValue": "GeoCoordinatesObj", "phoneValue": "PhoneNumberObj"}
_GROUP_FIELDS = frozenset({"__typename", "count", "groupedBy", "hits", "id", "maxDistance", "minDistance"})


class ClassSelection:
    """The selected fields of one class.

    It may take several messages; `size` says how many. Each can ask for the references of a property to one class only,
    as in `... on Author {} ... on Publisher {}`. A nested object with a capital in its names is requested as a whole,
    which leaves out blobs, so that its other fields are requested again.
    """

    def __init__(
        self, class_name: str, selection: Selection, *, type_name: str = "", is_reference: bool = False
    ) -> None:
        self._type = type_name or class_name
        self._is_reference = is_reference
        self._properties: dict[str, list[Field]] = {}
        self._references: list[_References] = []
        fields = selection.of(class_name).fields
        self._additional = {
            field.key: field.selection for field in fields if field.name == "_additional" and field.selection
        }
        selections = list(self._additional.values())
        self.additional = AdditionalFields(selections, self._type, is_reference=is_reference) if selections else None
        self._names = {field.key: field.name for field in fields}
        self._empty: JsonObject = dict.fromkeys(self._names)
        self._has_aliases = any(field.key != field.name for field in fields)
        self._computed = [(field.key, read) for field in fields if (read := self._column(field, class_name))]
        self._again = {
            name: small
            for name, fields in self._properties.items()
            if any(map(_has_capital, fields)) and (small := _without_capitals(fields))
        }
        self.size = max(_distribute(self._references), 2 if self._again else 1)

    @property
    def classes(self) -> set[str]:
        """Return the classes that the references lead to, at any depth."""
        return {name for references in self._references for name in references.classes}

    def request(self, number: int) -> tuple[messages.PropertiesRequest, messages.MetadataRequest]:
        """Return the properties and the metadata to request with the message of this number."""
        properties: messages.PropertiesRequest = {}
        metadata: messages.MetadataRequest = {}
        if number == 0:
            properties = _properties_request(self._properties)
            if self.additional is not None:
                metadata = self.additional.request()
        elif number == 1 and self._again:
            properties["objectProperties"] = [_object_request(*item) for item in self._again.items()]
        found = [request for references in self._references if (request := references.request(number)) is not None]
        if found:
            properties["refProperties"] = found
            if not self._is_reference:
                _share_metadata(found)
        return properties, metadata

    def read(self, rows: Sequence[Row]) -> list[JsonObject]:
        """Return the objects as GraphQL does, but with packed vectors. See `convert_vectors`."""
        empty = self._empty
        objects = [empty | row[0].values for row in rows]
        if self._has_aliases or sum(map(len, objects)) > len(empty) * len(rows):  # modules and boosts add some
            objects = [{key: row[0].values.get(name) for key, name in self._names.items()} for row in rows]
        for key, read in self._computed:
            for values, row in zip(objects, rows, strict=True):
                values[key] = read(row)
        return objects

    def _column(self, field: Field, class_name: str) -> Callable[[Row], Any] | None:
        """Note what to request for a field. Return its reader, or None if replies have the value as it is."""
        name, selection = field.name, field.selection
        if name == "__typename":
            return lambda _: self._type
        if selection is None:
            self._properties.setdefault(name, [])
            return None
        if name == "_additional" and (additional := self.additional) is not None:
            number = list(self._additional).index(field.key)
            return lambda row: additional.read(row[0].metadata, number)
        if selection.by_class:
            self._references.append(_References(name, selection))
            return self._references[-1].read
        if all(item.name == "__typename" for item in selection.fields):
            return lambda _: None  # it has a value for objects only: for references GraphQL gives null as well
        self._properties.setdefault(name, []).extend(selection.fields)

        def read_nested(row: Row) -> Any:
            value, kind = row[0].values.get(name), row[0].kinds.get(name)
            if name in self._again and len(row) > 1:
                value = _united(value, row[1].values.get(name))
            type_name = f"{class_name}{name}{_TYPES[kind]}" if kind else f"{class_name}_{name}_object"
            return _selected_fields(selection, value, type_name)

        return read_nested


class _References:
    """The references of a property by class. `start` is the number of the first message that requests them."""

    def __init__(self, name: str, selection: Selection) -> None:
        self.name = name
        self._targets = {name: ClassSelection(name, selection, is_reference=True) for name in selection.by_class}
        self.classes = {*self._targets}.union(*(target.classes for target in self._targets.values()))
        self.is_nested = any(target.classes for target in self._targets.values())
        self.start = 0
        self.size = sum(target.size for target in self._targets.values())

    def request(self, number: int) -> messages.RefPropertiesRequest | None:
        """Return the references to request with the message of this number, None for none."""
        number -= self.start
        for class_name, target in self._targets.items():
            if 0 <= number < target.size:
                properties, metadata = target.request(number)
                return {
                    "referenceProperty": self.name,
                    "targetCollection": class_name,
                    "properties": properties,
                    "metadata": {**metadata, "uuid": True},
                }
            number -= target.size
        return None

    def read(self, row: Row) -> list[JsonObject] | None:
        """Return the referenced objects, ordered by class as in GraphQL. None if the object has no such property."""
        found: list[JsonObject] | None = None
        start = self.start
        for class_name, target in self._targets.items():
            parts = [part.references.get(self.name) for part in row[start : start + target.size]]
            start += target.size
            if any(part is not None for part in parts):
                rows = list(zip_longest(*(part or () for part in parts), fillvalue=FoundObject()))
                if others := {item.class_name for part in parts for item in part or ()} - {class_name}:
                    raise QueryValueError(f"{self.name} refers to objects of {min(others)}, never of {class_name}")
                found = (found or []) + target.read(rows)
        return found


def _distribute(references: Sequence[_References]) -> int:
    """Choose the message that requests each property, and return the number of messages.

    If an object is reached in several ways that ask for different references of it, servers lose some at random. So a
    property with nested references shares a message with such properties only that lead to other classes.
    """
    names: set[str] = set()
    classes: set[str] = set()
    size = 1
    for item in sorted(references, key=lambda item: item.is_nested):
        if item.name in names or (item.is_nested and item.classes & classes):
            item.start = size
        names.add(item.name)
        classes |= item.classes
        size = max(size, item.start + item.size)
    return size


def _share_metadata(references: Iterable[Any]) -> None:
    """Ask for the same metadata of all references to a class: servers give an object that is reached in several ways
    only what one of them asks for."""
    by_class: dict[str, list[JsonObject]] = {}

    def collect(requests: Iterable[JsonObject]) -> None:
        for request in requests:
            by_class.setdefault(request["targetCollection"], []).append(request)
            collect(request["properties"].get("refProperties", ()))

    collect(references)
    for requests in by_class.values():
        vectors = {name: None for request in requests for name in request["metadata"].get("vectors", ())}
        shared = {key: value for request in requests for key, value in request["metadata"].items()}
        if vectors:
            shared["vectors"] = list(vectors)
        for request in requests:
            request["metadata"] = shared


class GroupSelection:
    """The selected fields of `_additional { group }`."""

    def __init__(self, field: Field, class_name: str, path: list[str]) -> None:
        self._fields = field.fields
        for item in self._fields:
            if item.name not in _GROUP_FIELDS:
                raise QueryTypeError(f"_additional.group has no field {item.name!r}")
        self._type = f"{class_name}AdditionalGroup"
        self._path = path
        selections = [item.selection for item in self._fields if item.name == "hits" and item.selection is not None]
        if any(selection != selections[0] for selection in selections):
            raise GraphQLRequiredError("a second _additional.group.hits")
        self.hits = (
            ClassSelection(class_name, selections[0].of_any(), type_name=f"{self._type}Hits") if selections else None
        )

    def read(self, number: int, result: JsonObject, rows: Sequence[Row]) -> JsonObject:
        """Return the group with this number. `rows` has its objects."""
        values = {
            "id": number,
            "count": result["numberOfObjects"],
            "groupedBy": {"path": self._path, "value": result["name"]},
            "hits": [] if self.hits is None else self.hits.read(rows),
            "maxDistance": result["maxDistance"],
            "minDistance": result["minDistance"],
        }
        return select(self._fields, self._type, lambda field: self._value(field, values[field.name]))

    def _value(self, field: Field, value: Any) -> Any:
        if field.name != "groupedBy" or field.selection is None:
            return value
        return select_from(value, field.selection.fields, f"{self._type}GroupedBy")


def _properties_request(properties: Mapping[str, list[Field]]) -> messages.PropertiesRequest:
    """Return the request for properties and their selected fields."""
    names: list[str] = []
    objects: list[messages.ObjectPropertiesRequest] = []
    for name, fields in properties.items():
        if all(field.name in _WHOLE for field in fields) or any(map(_has_capital, fields)):
            names.append(name)
        else:
            objects.append(_object_request(name, fields))
    return {"nonRefProperties": names, "objectProperties": objects}


def _has_capital(field: Field) -> bool:
    """Return True if a nested name begins with a capital. Servers make it small in requests, and find nothing."""
    return field.name[0].isupper() or (field.selection is not None and any(map(_has_capital, field.selection.fields)))


def _without_capitals(fields: Iterable[Field]) -> list[Field]:
    """Return the fields that can be requested by name, at any depth."""
    small: list[Field] = []
    for field in fields:
        if field.name[0].isupper() or field.name == "__typename":
            continue
        if field.selection is None:
            small.append(field)
        elif inner_fields := _without_capitals(field.selection.fields):
            small.append(replace(field, selection=Selection(tuple(inner_fields))))
    return small


def _object_request(name: str, fields: Iterable[Field]) -> messages.ObjectPropertiesRequest:
    """Return the request for the fields of a nested object, at any depth."""
    plain: dict[str, None] = {}
    nested: dict[str, list[Field]] = {}
    for field in fields:
        if field.selection is not None:
            nested.setdefault(field.name, []).extend(field.selection.fields)
        elif field.name != "__typename":
            plain[field.name] = None
    objects = [_object_request(*item) for item in nested.items()]
    return {"propName": name, "primitiveProperties": list(plain), "objectProperties": objects}


def _united(value: Any, rest: Any) -> Any:
    """Return a nested object or a list of them with the fields of both, at any depth."""
    if is_list(value) and is_list(rest):
        return list(map(_united, value, rest))
    if is_object(value) and is_object(rest):
        return value | {key: _united(value.get(key), item) for key, item in rest.items()}
    return value if rest is None else rest


def _selected_fields(selection: Selection, value: Any, type_name: str) -> Any:
    """Return the selected fields of an object, or of each object in a list."""
    if value is None:
        return None
    if is_list(value):
        return [_selected_fields(selection, item, type_name) for item in value]
    if not is_object(value):
        raise QueryValueError(f"a property with the value {value!r:.80} has no subfields: remove its selection")

    def value_of(field: Field) -> Any:
        inner = value.get(field.name)
        if field.selection is None:
            return inner
        return _selected_fields(field.selection, inner, f"{type_name.removesuffix('_object')}_{field.name}_object")

    return select(selection.fields, type_name, value_of)
