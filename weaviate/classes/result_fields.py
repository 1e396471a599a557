"""The fields of pydantic models, dataclasses and attrs classes, in one form."""

from __future__ import annotations

import dataclasses
from collections.abc import Sequence
from types import NoneType, UnionType
from typing import Annotated, Any, NamedTuple, Union, get_args, get_origin, get_type_hints

from weaviate.exceptions import QueryTypeError


class Field(NamedTuple):
    """A field of a result class. `key` is its name for the constructor."""

    name: str
    key: str
    annotation: Any
    has_default: bool

    @property
    def allows_none(self) -> bool:
        """True if None is a valid value."""
        return any(option in (NoneType, Any, object) for option in _options(self.annotation))

    @property
    def container(self) -> Any:
        """The class that holds the values, such as `list`, or None if the field has a single one."""
        return next((found for option in _options(self.annotation) if (found := _container(option))), None)

    @property
    def types(self) -> list[Any]:
        """The types that the value may have, or the items of a list, without None."""
        inner = [(get_args(item) or (Any,))[0] if _container(item) else item for item in _options(self.annotation)]
        return [option for item in inner for option in _options(item) if option is not NoneType]


def is_result_class(kind: object) -> bool:
    """Return True for a pydantic model, a dataclass or an attrs class."""
    marks = ("model_validate", "__dataclass_fields__", "__attrs_attrs__")
    return isinstance(kind, type) and any(hasattr(kind, mark) for mark in marks)


def fields_of(kind: Any) -> list[Field]:
    """Return the fields that the constructor of a result class takes."""
    if not is_result_class(kind):
        raise QueryTypeError(f"into takes a pydantic model, a dataclass or an attrs class, {kind!r} was given")
    if hasattr(kind, "model_validate"):
        kind.model_rebuild()
        fields = kind.model_fields.items()
        return [Field(name, _alias(item) or name, item.annotation, not item.is_required()) for name, item in fields]
    try:
        hints = get_type_hints(kind)
    except NameError as error:
        raise QueryTypeError(
            f"the annotations of {kind.__name__} can't be read, {error}: define or import it at the top of the module"
        ) from None
    if dataclasses.is_dataclass(kind):
        return [
            Field(item.name, item.name, hints[item.name], item.default is not item.default_factory)  # or both MISSING
            for item in dataclasses.fields(kind)
            if item.init
        ]
    import attrs

    return [
        Field(
            item.name,
            item.alias,
            Any if item.converter else hints.get(item.name, Any),
            item.default is not attrs.NOTHING,
        )
        for item in attrs.fields(kind)
        if item.init
    ]


def _alias(field: Any) -> str | None:
    choices = getattr(field.validation_alias, "choices", [field.validation_alias])
    return next((choice for choice in choices if isinstance(choice, str)), None)


def _options(annotation: Any) -> list[Any]:
    origin, arguments = get_origin(annotation), get_args(annotation)
    if origin is Annotated:
        return _options(arguments[0])
    return [option for item in arguments for option in _options(item)] if origin in (Union, UnionType) else [annotation]


def _container(annotation: Any) -> Any:
    origin = get_origin(annotation) or annotation
    return list if origin is Sequence else origin if origin in (list, tuple, set, frozenset) else None
