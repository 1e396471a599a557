"""The fields of the user's result classes, in one form for all kinds of classes."""

from __future__ import annotations

import dataclasses
import dis
from collections.abc import Collection, Iterable, MutableSequence, Sequence
from types import FunctionType, NoneType
from typing import Annotated, Any, NamedTuple, get_args, get_origin, get_type_hints

from weaviate.classes.result_values import options_of
from weaviate.exceptions import QueryTypeError

_MARKS = ("model_validate", "__dataclass_fields__", "__attrs_attrs__", "__required_keys__", "_field_defaults")
"""An attribute of each kind of result class: pydantic model, dataclass, attrs class, TypedDict and NamedTuple."""


class Field(NamedTuple):
    """A field of a result class. `key` is the field's keyword in the constructor.

    With `has_default`, the constructor can do without the field. That includes the optional keys of a TypedDict.
    """

    name: str
    key: str
    annotation: Any
    has_default: bool

    @property
    def allows_none(self) -> bool:
        """True if None is a valid value."""
        return any(option in (NoneType, Any, object) for option in options_of(self.annotation))

    @property
    def container(self) -> Any:
        """The field's container type, such as `list` or `set`, or None if the field holds a single value."""
        return next((found for option in options_of(self.annotation) if (found := _container(option))), None)

    @property
    def needs_list(self) -> bool:
        """True if the annotation has only containers, unlike `str | list[str]`."""
        options = [option for option in options_of(self.annotation) if option is not NoneType]
        return bool(options) and all(map(_container, options))

    @property
    def types(self) -> list[Any]:
        """The types that the field's value may have, except None. For a container, these are the types of its items."""
        inner = [(get_args(item) or (Any,))[0] if _container(item) else item for item in options_of(self.annotation)]
        return [option for item in inner for option in options_of(item) if option is not NoneType]


def is_result_class(kind: object) -> bool:
    """Return True for a pydantic model, a dataclass, an attrs class, a TypedDict or a NamedTuple."""
    return isinstance(kind, type) and any(hasattr(kind, mark) for mark in _MARKS)


def fields_of(kind: Any) -> list[Field]:
    """Return the fields that the constructor of a result class takes."""
    if not is_result_class(kind):
        raise QueryTypeError(
            "into takes a pydantic model, a dataclass or an attrs class, or else a TypedDict or a NamedTuple, "
            f"{kind!r} was given"
        )
    if hasattr(kind, "model_validate"):
        kind.model_rebuild()
        fields = kind.model_fields.items()
        return [Field(name, _alias(item) or name, item.annotation, not item.is_required()) for name, item in fields]
    try:
        hints = get_type_hints(kind, include_extras=True)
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
    if hasattr(kind, "__attrs_attrs__"):
        return _attrs_fields(kind, hints)
    if hasattr(kind, "__required_keys__"):
        return [_key_field(name, hint, is_required=name in kind.__required_keys__) for name, hint in hints.items()]
    return [Field(name, name, hints.get(name, Any), name in kind._field_defaults) for name in kind._fields]


def assigned_names(kind: type) -> frozenset[str]:
    """Return the attributes that the `__post_init__` of a result class assigns, also in methods that it calls.

    A frozen class assigns with `object.__setattr__(self, "name", value)`, so its strings count too.
    """
    assigned: set[str] = set()
    methods = ["__post_init__", "__attrs_post_init__"]
    for name in methods:  # the list grows
        for method in (vars(base).get(name) for base in kind.__mro__):
            if isinstance(method, FunctionType):
                code = method.__code__
                assigned |= {each.argval for each in dis.get_instructions(code) if each.opname == "STORE_ATTR"}
                if "__setattr__" in code.co_names:
                    assigned |= {each for each in code.co_consts if isinstance(each, str)}
                methods += [each for each in code.co_names if each not in methods]
    return frozenset(assigned)


def _attrs_fields(kind: Any, hints: dict[str, Any]) -> list[Field]:
    """Return the fields of an attrs class. A field with a converter takes any value."""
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


def _key_field(name: str, hint: Any, *, is_required: bool) -> Field:
    """Return the field for a key of a TypedDict.

    The annotation decides over `is_required`, because Python overlooks `NotRequired` in annotations that are strings.
    """
    origin = get_origin(hint)
    qualifier = getattr(origin, "_name", None)  # of typing or of typing_extensions
    if qualifier in {"Required", "NotRequired"}:
        return _key_field(name, get_args(hint)[0], is_required=qualifier == "Required")
    if qualifier == "ReadOnly" or origin is Annotated:
        return _key_field(name, get_args(hint)[0], is_required=is_required)
    return Field(name, name, hint, not is_required)


def _alias(field: Any) -> str | None:
    choices = getattr(field.validation_alias, "choices", [field.validation_alias])
    return next((choice for choice in choices if isinstance(choice, str)), None)


def _container(annotation: Any) -> Any:
    origin = get_origin(annotation) or annotation
    if origin in (Iterable, Collection, MutableSequence) and any(map(is_result_class, get_args(annotation))):
        return list  # with other items, a text or an array may fit as it is
    return list if origin is Sequence else origin if origin in (list, tuple, set, frozenset) else None
