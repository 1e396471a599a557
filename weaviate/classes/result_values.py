"""Give a value of a query the type that an annotation of the user's result class names."""

import datetime
import uuid
from collections import deque
from collections.abc import Mapping, Sequence
from decimal import Decimal
from enum import Enum, EnumType
from types import NoneType, UnionType
from typing import Annotated, Any, Final, Literal, LiteralString, NewType, TypeVar, Union, cast, get_args, get_origin

from weaviate._core.arguments import with_lists
from weaviate.types import is_mapping

_LARGEST_EXACT_FLOAT = 2**53
_SCALARS = (str, int, float)
_COLLECTIONS: tuple[type[Any], ...] = (list, tuple, set, frozenset, deque)
_PROMOTED: dict[type, tuple[type, ...]] = {float: (int,), complex: (int, float)}
"""As for type checkers, an int is a float, and both are complex numbers."""


class MismatchError(TypeError):
    """A value does not have the type of its annotation, and can't be converted to it."""

    def __init__(self, options: list[Any], value: object) -> None:
        names = [each.__name__ if isinstance(each, type) else str(each) for each in options if each is not NoneType]
        super().__init__(f"{' or '.join(names or ['None']).replace('typing.', '')}, but the value is {value!r:.80}")


def options_of(annotation: Any) -> list[Any]:
    """Return the members of a union, or else the annotation alone. Aliases, `NewType` and `Annotated` are unwrapped."""
    origin, arguments = get_origin(annotation), get_args(annotation)
    if origin in (Union, UnionType):
        return [option for item in arguments for option in options_of(item)]
    if origin is Literal and None in arguments:
        return [annotation, NoneType]
    if origin in (Annotated, Final):
        return options_of(arguments[0])
    if isinstance(annotation, NewType):
        return options_of(annotation.__supertype__)
    alias = cast("Any", origin or annotation)
    if type(alias).__name__ == "TypeAliasType":  # of typing or of typing_extensions
        try:
            return options_of(_aliased(alias, arguments))
        except NameError:  # the statement `type` may name what is imported only for type checkers
            return [Any]
    return [NoneType if annotation is None else str if annotation is LiteralString else annotation]


def _aliased(alias: Any, arguments: tuple[Any, ...]) -> Any:
    """Return what an alias stands for, with `arguments` in place of its type parameters."""
    value, parameters = alias.__value__, alias.__type_params__
    if not arguments or not all(isinstance(each, TypeVar) for each in parameters):
        return value
    given = dict(zip(parameters, arguments, strict=False))
    if isinstance(value, TypeVar):
        return given.get(value, value)
    used = getattr(value, "__parameters__", ()) if get_origin(value) else ()
    return value[tuple(given.get(each, each) for each in used)] if used else value


def converted(value: Any, options: list[Any]) -> Any:
    """Return a value as one of the types `options`, which `options_of` lists. Raises `MismatchError`.

    If the value already has one of the types, the result is the same object. Otherwise it has the first type to which
    the value can be converted.
    """
    if type(value) in options:
        return value
    results: list[Any] = []
    errors: list[MismatchError] = []
    for option in options:
        try:
            results.append(_as_type(value, option))
        except MismatchError as error:  # of an item
            errors.append(error)
        except ArithmeticError, TypeError, ValueError:
            continue
        else:
            if results[-1] is value:
                return value
    if results:
        return results[0]
    raise errors[0] if errors else MismatchError(options, value)


def _as_type(value: Any, option: Any) -> Any:
    """Return a value as one type. Raises `ValueError` or `ArithmeticError` if that is impossible."""
    if type(value) in _SCALARS and (option is Decimal or isinstance(option, EnumType)):  # saves time
        return _as_scalar(value, option)
    kind, arguments = (option, ()) if isinstance(option, type) else (get_origin(option) or option, get_args(option))
    if kind is datetime.date and isinstance(value, datetime.datetime):  # which is a subclass of date
        return value.date()
    if hasattr(kind, "__required_keys__"):  # a TypedDict, for which a reader has filled a dict
        return _as_scalar(value, dict)
    if kind is Literal:
        return _as_literal(value, arguments)
    if not _can_be_checked(kind) or (kind is Sequence and hasattr(value, "tolist")):  # arrays are typed as sequences
        return value
    if arguments and not _are_item_types(kind, arguments):
        arguments = ()
    if is_mapping(value) or (hasattr(value, "to_dict") and kind in (dict, Mapping)):
        return _as_mapping(value, kind, arguments)
    if type(value) in _COLLECTIONS or (kind in _COLLECTIONS and hasattr(value, "tolist")):
        return _as_collection(value, kind, arguments)
    return _as_scalar(value, kind)


def _can_be_checked(kind: Any) -> bool:
    """Return False for `Any`, and for what `isinstance` refuses, such as type variables and forward references.

    Also return False for pydantic's markers such as `EmailStr`, which type checkers see as plain types.
    """
    try:
        isinstance(None, kind)
    except TypeError:
        return False
    is_marker = kind.__module__.startswith("pydantic.") and kind.__init__ is object.__init__
    return kind is not object and not is_marker


def _are_item_types(kind: Any, arguments: tuple[Any, ...]) -> bool:
    """Return True if the arguments of a generic type are known to describe its items, one by one.

    Those of a protocol can mean anything. So can an unpacked one, as in `tuple[str, *Rest]`.
    """
    if kind is tuple:
        return not any(map(_is_unpacked, arguments))
    return kind.__module__ in {"builtins", "collections", "collections.abc"}


def _is_unpacked(argument: Any) -> bool:
    return getattr(argument, "__unpacked__", False) or getattr(get_origin(argument), "_name", None) == "Unpack"


def _as_literal(value: Any, choices: tuple[Any, ...]) -> Any:
    for choice in choices:
        plain = choice.value if isinstance(choice, Enum) and not isinstance(value, Enum) else choice
        if isinstance(value, (str, bytes, int, float, Enum, NoneType)) and _is_equal(value, plain):
            return value if type(value) is type(choice) else choice
    raise ValueError


def _is_equal(value: object, other: object) -> bool:
    """Compare as `==` does, except that True is not 1."""
    return value == other and isinstance(value, bool) == isinstance(other, bool)


def _as_mapping(value: Any, kind: type[Any], arguments: tuple[Any, ...]) -> Any:
    """Return a dict with converted values. A nested object, coordinates or a phone number become the server's JSON."""
    given: Any = value if is_mapping(value) else value.to_dict()
    if not isinstance(given, kind):
        raise ValueError  # noqa: TRY004 - `converted` tries the next type
    if len(arguments) != 2:
        return given
    keys, values = map(options_of, arguments)
    pairs = [(converted(key, keys), converted(item, values)) for key, item in given.items()]
    return given if all(map(_are_same, pairs, given.items())) else dict(pairs)


def _as_collection(value: Any, kind: type[Any], arguments: tuple[Any, ...]) -> Any:
    """Return a list, tuple or set with converted items. A vector may come as an array."""
    given = value if type(value) in _COLLECTIONS else with_lists(value)
    fitting = [each for each in _COLLECTIONS if isinstance(each(), kind)]
    if not fitting or type(given) not in _COLLECTIONS:
        raise ValueError
    if kind is tuple and arguments and arguments[-1] is not ...:
        items = [converted(item, options_of(argument)) for item, argument in zip(given, arguments, strict=True)]
    else:
        options = options_of(arguments[0] if arguments else Any)
        items = [converted(item, options) for item in given]
    return given if type(given) in fitting and _are_same(items, given) else fitting[0](items)


def _are_same(items: Any, others: Any) -> bool:
    return all(item is other for item, other in zip(items, others, strict=True))


def _as_scalar(value: Any, kind: type[Any]) -> Any:
    if isinstance(value, kind) or type(value) in _PROMOTED.get(kind, ()):
        return value
    plain = str(value) if isinstance(value, uuid.UUID) else value
    if issubclass(kind, Enum):
        return kind(plain)
    if issubclass(kind, Decimal) and type(plain) in _SCALARS:
        return kind(str(plain))  # 19.99, not the binary fraction of the float
    if issubclass(kind, int) and type(plain) is float and plain.is_integer():
        if abs(plain) > _LARGEST_EXACT_FLOAT:  # the server has rounded it
            raise ValueError
        plain = int(plain)
    if type(plain) in _SCALARS and issubclass(kind, type(plain)) and kind is not bool:
        return kind(plain)
    raise ValueError
