"""Data for the templates: models and operations, with the Python expressions that read and write their values.

The generated code reads leniently: null counts as missing, and a value of an unexpected type is returned unchanged.
"""

from __future__ import annotations

import textwrap
import unicodedata
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from openapi_python_client.parser.properties import LiteralEnumProperty, ModelProperty
from openapi_python_client.parser.properties.list_property import ListProperty

from weaviate_codegen.errors import CodegenError
from weaviate_codegen.rest.summaries import safe_text

if TYPE_CHECKING:
    from openapi_python_client.parser.openapi import Endpoint
    from openapi_python_client.parser.properties.protocol import PropertyProtocol
    from openapi_python_client.parser.properties.schemas import Class

    from weaviate_codegen.rest.names import OperationName

_PLAIN = frozenset({"str", "int", "float", "bool", "Any"})
# Names that a generated function uses itself.
_FUNCTION_NAMES = frozenset({"body", "build", "parse", "Operation"})
# Names that a model, or the code that attrs writes for it, uses itself.
_MEMBERS = frozenset({"additional_properties", "from_dict", "to_dict", "NEW_DICT", "NOTHING", "UNSET"})
# For the range 2XX, and for an operation that declares only errors, such as one that needs a license.
_USUAL_SUCCESS = (200, 201, 202, 204)


@dataclass(frozen=True, slots=True)
class FieldView:
    """A property of a model. `read` and `write` are the Python expressions that convert it from and to JSON."""

    name: str
    python_name: str
    type: str
    required: bool
    read: str
    write: str
    documentation: str

    @property
    def always(self) -> bool:
        """True if the property cannot be `UNSET`."""
        return self.required and self.type != "Any" and not self.type.endswith(" | Unset")


@dataclass(frozen=True, slots=True)
class ModelView:
    """A model with its fields and additional properties. `models` and `enums` are (module, class) pairs to import.

    `circular_models` lead back to this model. Their import waits for a call, because two threads could load such
    modules at the same moment, and one would use the other's before it has ended.
    """

    name: str
    fields: tuple[FieldView, ...]
    additional_type: str
    additional_read: str
    additional_write: str
    models: tuple[tuple[str, str], ...]
    enums: tuple[tuple[str, str], ...]
    circular_models: tuple[tuple[str, str], ...] = ()


@dataclass(frozen=True, slots=True)
class ParameterView:
    """A parameter of an operation."""

    name: str
    python_name: str
    type: str
    required: bool


@dataclass(frozen=True, slots=True)
class AnswerView:
    """The success responses of an operation that have the same body type.

    `read` is the Python expression that parses the body. `typed` is True if type checkers can infer its type.
    """

    statuses: tuple[int, ...]
    type: str
    read: str
    typed: bool


@dataclass(frozen=True, slots=True)
class OperationView:
    """An operation, as the templates of its module and its facade need it.

    `body` is the annotation of the request body, and `body_model` is the model class of the body or its items, or "".
    `models_read` and `models_named` are (module, class) pairs to import: for parsing responses, and for annotations.
    """

    name: OperationName
    path: tuple[ParameterView, ...]
    query: tuple[ParameterView, ...]
    headers: tuple[ParameterView, ...]
    body: str | None
    body_model: str
    body_required: bool
    answers: tuple[AnswerView, ...]
    models_read: tuple[tuple[str, str], ...]
    models_named: tuple[tuple[str, str], ...]

    @property
    def success(self) -> tuple[int, ...]:
        """The statuses that mean success."""
        return tuple(sorted(status for answer in self.answers for status in answer.statuses))

    @property
    def returns(self) -> str:
        """The return type of `parse`."""
        return " | ".join(sorted({answer.type for answer in self.answers}, key=lambda name: (name == "None", name)))


def model_views(models: Iterable[ModelProperty]) -> dict[str, ModelView]:
    """Return the template data of the models, by their class names."""
    views = {view.name: view for view in map(_model_view, models)}
    for name, view in views.items():
        circular = tuple(each for each in view.models if name in _reached_from(each[1], views))
        others = tuple(each for each in view.models if each not in circular)
        views[name] = replace(view, models=others, circular_models=circular)
    return views


def _reached_from(start: str, views: Mapping[str, ModelView]) -> set[str]:
    """Return the name of a model, and those of all models that it refers to, also through others."""
    reached: set[str] = set()
    waiting = [start]
    while waiting:
        name = waiting.pop()
        if name in views and name not in reached:
            reached.add(name)
            waiting += [other for _, other in (*views[name].models, *views[name].circular_models)]
    return reached


def _model_view(model: ModelProperty) -> ModelView:
    properties = properties_of(model)
    more = model.additional_properties
    needed = [*properties, *([more] if more is not None else [])]
    fields = tuple(_field(item) for item in properties)
    _check_names(fields)
    return ModelView(
        name=model.class_info.name,
        fields=fields,
        additional_type="Any" if more is None else type_of(more),
        additional_read="value" if more is None else _read(more, "value"),
        additional_write="value" if more is None else _write(more, "value"),
        models=_classes(needed, ModelProperty, apart_from=model.class_info),
        enums=_classes(needed, LiteralEnumProperty),
    )


def properties_of(model: ModelProperty) -> list[PropertyProtocol]:
    """Return the properties of a model, sorted by name."""
    return sorted([*(model.required_properties or ()), *(model.optional_properties or ())], key=name_of)


def documentation_of(item: PropertyProtocol) -> str:
    """Return the description of a property as the text of a docstring, or ""."""
    text = "" if item.description is None else item.description.get_untrusted_value()
    return "\n    ".join(textwrap.wrap(safe_text(text), 110, break_long_words=False, break_on_hyphens=False))


def operation_view(endpoint: Endpoint, name: OperationName) -> OperationView:
    """Return the template data of an operation."""
    groups: dict[tuple[str, str, bool], list[int]] = {}
    results: list[PropertyProtocol] = []
    declared: set[int] = set()
    for response in endpoint.responses.patterns:  # a single status comes before a range
        first, last = response.status_code.range or (0, 0)
        statuses = {first} if first == last else set(_USUAL_SUCCESS) - declared
        if first // 100 != 2 or not statuses:
            continue
        declared |= statuses
        if response.source["attribute"] == "None":
            kind = ("None", "None", True)
        else:
            results.append(response.prop)
            typed = isinstance(response.prop, ModelProperty) or type_of(response.prop) == "Any"
            kind = (type_of(response.prop), _read_answer(response.prop, name.operation_id), typed)
        groups.setdefault(kind, []).extend(statuses)
    if not groups:
        groups["None", "None", True] = list(_USUAL_SUCCESS)
    body = endpoint.bodies[0].prop if endpoint.bodies else None
    parameters = [*endpoint.query_parameters, *endpoint.header_parameters]
    named = [*results, *parameters, *([body] if body is not None else [])]
    view = OperationView(
        name=name,
        path=tuple(_parameter(item) for item in endpoint.path_parameters),
        query=tuple(_parameter(item) for item in sorted(endpoint.query_parameters, key=name_of)),
        headers=tuple(_parameter(item) for item in sorted(endpoint.header_parameters, key=name_of)),
        body=None if body is None else _body_type(body),
        body_model="".join(model for _, model in _classes([] if body is None else [body], ModelProperty)),
        body_required=body is not None and body.required,
        answers=tuple(AnswerView(tuple(sorted(group)), *kind) for kind, group in sorted(groups.items())),
        models_read=_classes(results, ModelProperty),
        models_named=tuple(sorted({*_classes(named, ModelProperty), *_classes(named, LiteralEnumProperty)})),
    )
    _check_names([*view.path, *view.query, *view.headers])
    return view


def _check_names(items: Iterable[FieldView | ParameterView]) -> None:
    """Raise an error if the templates can't write the fields of a model, or the parameters of an operation."""
    owners: dict[str, str] = {}
    for item in items:
        name, python_name = item.name, item.python_name
        if not name.isprintable() or '"' in name or "\\" in name:
            raise CodegenError(f"the name {name!r} needs escapes, which the templates do not have")
        if isinstance(item, FieldView) and python_name in _MEMBERS:
            raise CodegenError(f"the property {name!r} would replace {python_name!r} of the model")
        # Python normalizes names in source code, but not in strings.
        if not python_name.isidentifier() or not unicodedata.is_normalized("NFKC", python_name):
            raise CodegenError(f"{name!r} has no name in Python")
        if python_name in owners:
            raise CodegenError(f"{owners[python_name]!r} and {name!r} would both be called {python_name}")
        owners[python_name] = name


def _field(item: PropertyProtocol) -> FieldView:
    kind = type_of(item)
    if not item.required or isinstance(item, ListProperty):
        kind += " | Unset" if kind != "Any" else ""
    taken = f'take("{name_of(item)}", None)'
    return FieldView(
        name=name_of(item),
        python_name=item.python_name,
        type=kind,
        required=item.required,
        read=_read(item, f"present({taken})")
        if item.required
        else f"UNSET if (value := {taken}) is None else {_read(item, 'value')}",
        write=_write(item, f"self.{item.python_name}"),
        documentation=documentation_of(item),
    )


def _parameter(item: PropertyProtocol) -> ParameterView:
    kind = f"Sequence[{type_of(item.inner_property)}]" if isinstance(item, ListProperty) else type_of(item)
    name = f"{item.python_name}_" if item.python_name in _FUNCTION_NAMES else str(item.python_name)
    return ParameterView(name_of(item), name, kind, item.required)


def type_of(item: PropertyProtocol) -> str:
    """Return the Python type of a property."""
    if isinstance(item, ListProperty):
        return f"list[{type_of(item.inner_property)}]"
    if isinstance(item, ModelProperty | LiteralEnumProperty):
        return item.class_info.name
    name = item.get_base_type_string().as_unembedded_code()
    if name not in _PLAIN:
        raise CodegenError(f"the property {name_of(item)!r} has the type {name!r}, which the templates do not support")
    return name


def _body_type(item: PropertyProtocol) -> str:
    if isinstance(item, ListProperty):
        return f"Sequence[{_body_type(item.inner_property)}]"
    return f"{type_of(item)} | Mapping[str, Any]" if isinstance(item, ModelProperty) else type_of(item)


def _read(item: PropertyProtocol, source: str) -> str:
    if isinstance(item, ModelProperty):
        return f"read_model({source}, {item.class_info.name}.from_dict)"
    if isinstance(item, ListProperty) and _holds_models(item):
        return f"read_list({source}, lambda item: {_read(item.inner_property, 'item')})"
    return source


def _read_answer(item: PropertyProtocol, operation_id: str) -> str:
    if isinstance(item, ModelProperty):
        return f'{item.class_info.name}.from_dict(expect("{operation_id}", status, value, dict))'
    if isinstance(item, ListProperty):
        return _read(item, f'expect("{operation_id}", status, value, list)')
    return "value"


def _write(item: PropertyProtocol, source: str) -> str:
    return f"write({source})" if _holds_models(item) else source


def _holds_models(item: PropertyProtocol) -> bool:
    return any(isinstance(inner, ModelProperty) for inner in _nested(item))


def _nested(item: PropertyProtocol) -> Iterator[PropertyProtocol]:
    yield item
    if isinstance(item, ListProperty):
        yield from _nested(item.inner_property)


def _classes(
    items: Iterable[PropertyProtocol],
    kind: type[ModelProperty | LiteralEnumProperty],
    *,
    apart_from: Class | None = None,
) -> tuple[tuple[str, str], ...]:
    found: set[tuple[str, str]] = set()
    for item in items:
        for inner in _nested(item):
            if isinstance(inner, kind) and inner.class_info != apart_from:
                found.add((inner.class_info.module_name, inner.class_info.name))
    return tuple(sorted(found))


def name_of(item: PropertyProtocol) -> str:
    """Return the name that a property has on the server."""
    name = item.name
    return name if isinstance(name, str) else name.get_untrusted_value()
