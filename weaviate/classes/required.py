"""The rule for required properties, which `weaviate-codegen classes --required` declares.

Servers know no such rule. So the client checks each write to a typed class, and each value that a program reads.
Only None and a missing key count as no value. An empty text, list or nested object is a value.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from weaviate._core.arguments import property_name_of
from weaviate._core.value_errors import RefusedValueError
from weaviate.classes.property import TypedProperty
from weaviate.exceptions import ResultValueError
from weaviate.types import is_list_or_tuple, is_mapping


def is_or_has_required(property_: TypedProperty) -> bool:
    """Return True for a required property, and for a nested object with a required property at any depth."""
    return property_.is_required or bool(_checked_inside(property_))


def _checked_inside(property_: TypedProperty) -> Sequence[TypedProperty]:
    """Return the properties of a nested object that are required, or have required ones."""
    return getattr(getattr(property_, "kind", None), "_checked", ())


def required_paths(checked: Sequence[TypedProperty]) -> list[str]:
    """Return the required properties by the server's names, such as "title" and "details.isbn"."""
    paths = [item.name for item in checked if item.is_required]
    return paths + [f"{item.name}.{inner}" for item in checked for inner in required_paths(_checked_inside(item))]


def check_values(checked: Sequence[TypedProperty], values: Mapping[str, Any], *, is_update: bool = False) -> None:
    """Raise `ValueError` if the values of a write, by the server's names, leave a required property without a value.

    `checked` are the properties of the class for which `is_or_has_required` is True.
    An update may leave out properties. But it replaces a nested object as a whole, so that must be complete.
    """
    if any(item.name not in values for item in checked):  # servers store the key "Title" as `title`
        values = {property_name_of(str(key)): value for key, value in values.items()}
    for property_ in checked:
        if not is_update:
            _check_value(property_, values.get(property_.name), _write_error)
        elif property_.name in values:
            _check_value(property_, values[property_.name], removal_error)


def _check_value(property_: TypedProperty, value: Any, error: Callable[[TypedProperty], ValueError]) -> None:
    if value is None and property_.is_required:
        raise error(property_)
    if nested := _checked_inside(property_):
        for item in _nested_objects(value):
            for inner in nested:
                _check_value(inner, item.get(inner.name), _write_error)


def _nested_objects(value: Any) -> Iterator[Mapping[str, Any]]:
    """Yield the nested objects of a value as they are sent. A dict may hold typed objects and arrays too."""
    if is_mapping(value):
        yield value
    elif is_list_or_tuple(value):
        for item in value:
            yield from _nested_objects(item)
    elif convert := getattr(value, "to_dict", None) or getattr(value, "tolist", None):
        yield from _nested_objects(convert())


def _write_error(property_: TypedProperty) -> ValueError:
    return RefusedValueError(f"{_rule(property_)}, but the object has no value for it: give it one")


def removal_error(property_: TypedProperty) -> ValueError:
    """Create the error for an update or an assignment that sets a required property to None."""
    return RefusedValueError(f"{_rule(property_)}, so it can't be None: give it a value, or leave it out")


def read_error(property_: TypedProperty, uuid: str | None) -> ResultValueError:
    """Create the error for reading a required property that has no value. `uuid` is that of the object, if known."""
    subject = "this object" if uuid is None else f"the object {uuid}"
    message = f"{_rule(property_)}, but {subject} has no value for it: give it one, or remove it from --required"
    if property_.data_type == "int":
        message += ". GraphQL also returns no value for an int of more than 32 bits, which get_by_id can read"
    return ResultValueError(message)


def _rule(property_: TypedProperty) -> str:
    return f"{property_.owner}.{property_.attribute} is required"
