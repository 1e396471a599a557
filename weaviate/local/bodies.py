"""Decode request bodies and check the JSON types in them.

A shape describes the expected types of a body. Shapes are generated from the OpenAPI document. As on the server, null
matches every shape, and fields without a shape are not checked.
"""

from collections.abc import Callable, Mapping
from math import hypot
from typing import Any

import orjson
from weaviate_rest.shapes import BODIES, SCHEMAS, Shape

from weaviate._core.arguments import FLOAT32_MAX
from weaviate.local.exchange import router
from weaviate.local.json_values import excerpt
from weaviate.types import is_list, is_object

NUMBERS = frozenset({int, float})


def body_shape(method: str, template: str) -> Shape | None:
    """Return the shape of an operation's request body, or None if it has none."""
    return BODIES.get(f"{method} {template}")


def decode(content: bytes, shape: Shape) -> Any:
    """Decode a JSON body. Raises status 400 for invalid JSON and for a value that does not fit the shape."""
    try:
        body = orjson.loads(content)
    except orjson.JSONDecodeError as error:
        raise router(400, f"the request body is not valid JSON: {error}") from error
    if shape in ("Class", "Property"):
        body = _with_known_keys(body, shape)
    try:
        _check(body, shape)
    except WrongType as error:
        raise router(400, f"wrong type in the request body: {error}") from error
    return body


def _with_known_keys(value: Any, shape: Shape) -> Any:
    """Normalize the case of the keys in a JSON value to the spelling in `shape`, recursively.

    Servers accept keys in any case, and langchain-weaviate relies on that.
    """
    while isinstance(shape, str) and shape in SCHEMAS:
        shape = SCHEMAS[shape]
    if isinstance(shape, list) and is_list(value):
        return [_with_known_keys(item, shape[0]) for item in value]
    if not (isinstance(shape, dict) and is_object(value)):
        return value
    known = {name.lower(): name for name in shape}
    members = ((known.get(name.lower(), name), member) for name, member in value.items())
    return {name: _with_known_keys(member, shape.get(name) or shape.get("*", "any")) for name, member in members}


class WrongType(Exception):
    """A value in a request body has the wrong JSON type. `path` is the location of the value in the body."""

    def __init__(self, wanted: str, value: Any) -> None:
        super().__init__(wanted, value)
        self.wanted = wanted
        self.value = value
        self.path = ""

    def __str__(self) -> str:
        return f"{self.path.lstrip('.') or 'the body'} must be {self.wanted}, {excerpt(self.value)} was given"


def _check(value: Any, shape: Shape) -> None:
    """Raise `WrongType` for the first value that does not match `shape`."""
    if value is None:
        return
    while isinstance(shape, str) and shape not in _TYPES:
        shape = SCHEMAS[shape]
    if isinstance(shape, str):
        wanted, fits = _TYPES[shape]
        if not fits(value):
            raise WrongType(wanted, value)
    elif isinstance(shape, list):
        if not is_list(value):
            raise WrongType("a list", value)
        for position, item in enumerate(value):
            _check_member(item, shape[0], position)
    else:
        if not is_object(value):
            raise WrongType("an object", value)
        for name, member in value.items():
            _check_member(member, shape.get(name) or shape.get("*", "any"), name)


def _check_member(value: Any, shape: Shape, name: object) -> None:
    """Check a list item or an object's field. On an error, add its index or key `name` to the error's path."""
    try:
        _check(value, shape)
    except WrongType as error:
        error.path = f".{name}{error.path}"
        raise


def _is_vector(value: Any) -> bool:
    """Return True for a list of numbers that float32 can hold."""
    return (
        is_list(value)
        and NUMBERS.issuperset(map(type, value))
        and (hypot(*value) <= FLOAT32_MAX or all(abs(each) <= FLOAT32_MAX for each in value))
    )


def _is_any_vector(value: Any) -> bool:
    return _is_vector(value) or (is_list(value) and all(map(_is_vector, value)))


_TYPES: Mapping[str, tuple[str, Callable[[Any], bool]]] = {
    "any": ("a value", lambda _value: True),
    "boolean": ("a boolean", lambda value: isinstance(value, bool)),
    "integer": ("an integer", lambda value: type(value) is int),
    "number": ("a number", lambda value: type(value) in NUMBERS),
    "string": ("a string", lambda value: isinstance(value, str)),
    # These replace two generated shapes. `C11yVector` would be checked slowly, and `Vector` would allow any value.
    "C11yVector": ("a list of float32 numbers", _is_vector),
    "Vector": ("a list of float32 numbers, or a list of such lists", _is_any_vector),
}
