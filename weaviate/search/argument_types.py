"""Check the types of query arguments against the generated GraphQL tables, as the server's GraphQL API does.

Without this check, a gRPC message would silently truncate a number or treat a value as another type. Unknown keys and
enum values are checked later, by `Content`.
"""

from collections.abc import Callable, Mapping
from functools import cache
from typing import Any

from weaviate.exceptions import QueryTypeError
from weaviate.gql.argument_checker import default_checker
from weaviate.search.fields import SelectedField
from weaviate.types import is_list, is_object

type _Check = Callable[[Any, str], None]

_LARGEST_FLOAT = 1.7976931348623157e308
_SCALARS: dict[str, tuple[str, Callable[[Any], bool]]] = {
    "Boolean": ("true or false", lambda value: type(value) is bool),
    "Float": ("a finite number", lambda value: type(value) in {int, float} and abs(value) <= _LARGEST_FLOAT),
    "Int": ("a whole number of 32 bits", lambda value: type(value) is int and -(2**31) <= value < 2**31),
    "String": ("a string", lambda value: isinstance(value, str)),
    "[Float]": ("a list of numbers", is_list),  # the items are checked when the vector is packed
}
_CHECKED_BY_FILTERS = frozenset({"IntOrList", "TextOrList", "DateOrList"})
"""Types that `filters.py` checks instead. It accepts 64-bit integers, and converts values if nothing is lost."""


def check_query(root: str, query: SelectedField) -> None:
    """Raise `QueryTypeError` if a class query, or a field that it selects, has an invalid argument.

    `root` is "Get" or "Aggregate", and `query` is the field of the class below that root.
    """
    check_arguments(root, query.arguments)
    _check_fields(query)


def check_arguments(root: str, arguments: Mapping[str, Any]) -> None:
    """Raise `QueryTypeError` if an argument of a class query has the wrong type. `root` is "Get" or "Aggregate"."""
    tables = default_checker().tables
    _check_keys(arguments, tables.GET_ARGUMENTS if root == "Get" else tables.AGGREGATE_ARGUMENTS, "")


def _check_fields(parent: SelectedField) -> None:
    """Check the arguments of all fields below `parent`, and that `_additional` fields have subfields where needed."""
    additional = default_checker().tables.ADDITIONAL
    selection = parent.selection
    for field in () if selection is None else selection.every_field():
        known = additional.get(field.name) if parent.name == "_additional" else None
        if known is not None and (known.selection is None) != (field.selection is None):
            rule = "has no subfields" if known.selection is None else "needs a selection of subfields"
            raise QueryTypeError(f"_additional.{field.name} {rule}")
        if field.arguments:
            types: Mapping[str, str] = {}
            if known:
                types = known.arguments
            elif field.name == "topOccurrences":
                types = {"limit": "Int"}
            new = field.tables.additions.get("Rerank", ()) if field.name == "rerank" else ()
            if unknown := field.arguments.keys() - {*types, *new}:
                raise QueryTypeError(f"{field.name} has no argument {min(unknown)!r}")
            _check_keys(field.arguments, types, f"{field.name}.")
        if field.selection is not None:
            _check_fields(field)


def _check_keys(given: Mapping[str, Any], types: Mapping[str, str], prefix: str) -> None:
    for key, value in given.items():
        if value is not None and key in types:
            _check_for(types[key])(value, prefix + key)


def check_value(value: Any, type_: str, path: str) -> None:
    """Raise `QueryTypeError` if `value` does not have the type `type_`, such as "Where" or "[String]".

    `type_` is written as in the generated tables. `path` names the value in the error message.
    """
    _check_for(type_)(value, path)


@cache
def _check_for(type_: str) -> _Check:
    """Return a function that checks a value against a type of the tables. An unknown type accepts every value."""
    tables = default_checker().tables
    type_ = type_.removesuffix("!")
    if type_ in _SCALARS:
        return _scalar_check(*_SCALARS[type_])
    if type_ in tables.INPUTS or type_[0] == "{":
        return _object_check(type_, tables.INPUTS.get(type_, {}))
    if type_ in tables.SCALARS and type_ not in _CHECKED_BY_FILTERS:
        return _check_for(tables.SCALARS[type_])
    if type_.startswith("[Float]|"):
        return _check_for("[Float]")
    if "[" in type_:  # "[String]" or "Float|[Float]"
        return _list_check(_check_for(type_.partition("|")[0].strip("[!]")))
    return lambda _value, _path: None


def _scalar_check(expected: str, fits: Callable[[Any], bool]) -> _Check:
    def check(value: Any, path: str) -> None:
        if not fits(value):
            raise _type_error(path, expected, value)

    return check


def _list_check(check_item: _Check) -> _Check:
    def check(value: Any, path: str) -> None:
        for item in value if is_list(value) else [value]:  # GraphQL accepts a single value as a list
            check_item(item, path)

    return check


def _object_check(type_: str, types: Mapping[str, str]) -> _Check:
    required = [key for key, inner in types.items() if inner[-1] == "!"]

    def check(value: Any, path: str) -> None:
        if not is_object(value):
            raise _type_error(path, "an object", value)
        is_map = type_[0] == "{"
        key_types = dict.fromkeys(value, type_[1:-1]) if is_map else types
        _check_keys(value, key_types, f"{path}.")
        for key in required:
            if value.get(key) is None:
                raise QueryTypeError(f"{path} needs the key {key!r}")

    return check


def _type_error(path: str, expected: str, value: Any) -> QueryTypeError:
    return QueryTypeError(f"{path} must be {expected}, {value!r:.80} was given")
