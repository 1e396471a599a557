"""The fields of the user's result classes, in one form for all kinds of classes."""

import dataclasses
import inspect
from collections.abc import Collection, Iterable, Mapping, MutableSequence, Sequence
from types import FunctionType, MemberDescriptorType, NoneType
from typing import Annotated, Any, NamedTuple, get_args, get_origin, get_type_hints

from weaviate._core.objects import EXTRA_KEYS_IN_RESULTS
from weaviate.classes.result_values import options_of
from weaviate.exceptions import QueryTypeError
from weaviate.types import is_list_or_tuple, is_object

_MARKS = ("model_validate", "__dataclass_fields__", "__attrs_attrs__", "__required_keys__", "_field_defaults")
"""An attribute of each kind of result class: pydantic model, dataclass, attrs class, TypedDict and NamedTuple."""

_ABSTRACT = (Iterable, Collection, MutableSequence)

_HOOKS = ("__new__", "__init__", "__post_init__", "__attrs_post_init__", "__setattr__", "__getattribute__")
"""The methods in which a class can replace the value of a field."""

_EARLY_VALIDATORS = ("function-before", "function-wrap", "function-plain")
"""Pydantic's names for the validators that see a value before its type is checked."""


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

    @property
    def has_plain_items(self) -> bool:
        """True if the result classes of the field are TypedDicts or NamedTuples, or in an abstract collection.

        A class may fill such a field itself, from the typed objects.
        """
        is_abstract = any(get_origin(option) in _ABSTRACT for option in options_of(self.annotation))
        return is_abstract or all(issubclass(kind, (dict, tuple)) for kind in self.types if is_result_class(kind))


def is_result_class(kind: object) -> bool:
    """Return True for a pydantic model, a dataclass, an attrs class, a TypedDict or a NamedTuple."""
    return isinstance(kind, type) and any(hasattr(kind, mark) for mark in _MARKS)


def fields_of(kind: Any) -> list[Field]:
    """Return the fields that the constructor of a result class takes."""
    if not is_result_class(kind):
        advice = f": call to_dict() on each result. {EXTRA_KEYS_IN_RESULTS}" if kind is dict else ""
        raise QueryTypeError(
            "into takes a pydantic model, a dataclass or an attrs class, or else a TypedDict or a NamedTuple, "
            f"{kind!r} was given{advice}"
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
    hints = {name: Any if _names_descriptor(kind, name, hint) else hint for name, hint in hints.items()}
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


def _names_descriptor(kind: Any, name: str, hint: Any) -> bool:
    """Return True if an annotation describes a field's descriptor and not its value, as `Mapped[str]` does."""
    member = inspect.getattr_static(kind, name, None)
    # `Mapped` has `__set__` only for type checkers. At run time, it is a base of the descriptor.
    bases = type(member).__mro__ if inspect.isdatadescriptor(member) else ()
    origins = [get_origin(option) or option for option in options_of(hint)]
    return any(origin in bases or hasattr(origin, "__set__") for origin in origins)


def has_own_code(kind: Any) -> bool:
    """Return False if it is certain that a result class keeps its values as they are, or leaves them to pydantic."""
    if type(kind).__call__ is not type.__call__ and not hasattr(kind, "__required_keys__"):
        return True
    if hasattr(kind, "__pydantic_validator__"):
        return getattr(kind, "__pydantic_custom_init__", False) or _validates_early(kind.__pydantic_core_schema__)
    if any(item.validator for item in getattr(kind, "__attrs_attrs__", ())):
        return True
    # The class that NamedTuple generates can't have a constructor of its own, but its subclasses can.
    bases = [base for base in kind.__mro__ if base not in (object, dict, tuple)]
    members: list[Mapping[str, Any]] = [vars(base) for base in bases if "_field_defaults" not in vars(base)]
    if any(name in each and not _is_generated(each[name]) for each in members for name in _HOOKS):
        return True
    defaults = [each.get(item.name) for item in fields_of(kind) for each in members]
    return any(inspect.isdatadescriptor(each) and not isinstance(each, MemberDescriptorType) for each in defaults)


def _is_generated(method: object) -> bool:
    """Return True for a method that dataclasses or attrs wrote. A wrong False only costs time."""
    if not isinstance(method, FunctionType):
        return False
    code = method.__code__
    is_of_attrs = code.co_filename.startswith("<attrs generated") or method.__module__ == "attr._make"
    return is_of_attrs or code.co_qualname.startswith("__create_fn__.")


def _validates_early(schema: object) -> bool:
    if is_object(schema):
        kind = schema.get("type")
        return (isinstance(kind, str) and kind in _EARLY_VALIDATORS) or any(map(_validates_early, schema.values()))
    return is_list_or_tuple(schema) and any(map(_validates_early, schema))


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
    if origin in _ABSTRACT and any(map(is_result_class, get_args(annotation))):
        return list  # with other items, a text or an array may fit as it is
    return list if origin is Sequence else origin if origin in (list, tuple, set, frozenset) else None
