"""Data for the template of `checked.pyi`: the bodies of requests as TypedDicts, and the operations that take them."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from keyword import iskeyword
from typing import TYPE_CHECKING

from openapi_python_client.parser.properties import LiteralEnumProperty, ModelProperty
from openapi_python_client.parser.properties.list_property import ListProperty

from weaviate_codegen.rest.names import pascal_case
from weaviate_codegen.rest.view import OperationView, documentation_of, name_of, properties_of, type_of

if TYPE_CHECKING:
    from openapi_python_client.parser.properties.protocol import PropertyProtocol


@dataclass(frozen=True, slots=True)
class KeyView:
    """A key of a TypedDict."""

    name: str
    type: str
    documentation: str


@dataclass(frozen=True, slots=True)
class DictView:
    """The TypedDict of a model.

    `odd_keys` are the keys that are not valid Python names, such as "class". The template declares them in a base
    class, with the functional syntax of TypedDict.
    """

    name: str
    keys: tuple[KeyView, ...]
    odd_keys: tuple[KeyView, ...]


@dataclass(frozen=True, slots=True)
class Overloads:
    """The overloads of one operation in `checked.pyi`. They differ in the type of the request body.

    `written` takes a dict literal and checks its keys. `computed` takes a model or a dict in a variable, whose keys are
    not checked. `unpacked` lets mypy accept a dict literal that unpacks another dict: `{"id": "a", **more}`.
    """

    written: OperationView
    computed: OperationView
    unpacked: OperationView | None
    """None if the body is a list."""


@dataclass(frozen=True, slots=True)
class TagView:
    """The operations of a tag that have a body with known keys."""

    name: str
    class_name: str
    operations: tuple[Overloads, ...]


class CheckedBodies:
    """Builds the data for `checked.pyi`.

    `tags` has the operations whose request body has known keys, grouped by tag. `dicts` has a TypedDict for each model
    in those bodies, including nested models.
    """

    def __init__(self, models: Iterable[ModelProperty], views: Iterable[OperationView]) -> None:
        # A property that refers to a model may be a copy from before the model got its fields.
        self._fields = {str(model.class_info.name): properties_of(model) for model in models}
        self._needed: list[str] = []
        by_tag: dict[str, list[Overloads]] = {}
        for view in sorted(views, key=lambda view: (view.name.tag, view.name.function)):
            if overloads := self._overloads(view):
                by_tag.setdefault(view.name.tag, []).append(overloads)
        self.tags = [TagView(tag, f"{pascal_case(tag)}Api", tuple(found)) for tag, found in by_tag.items()]
        self.dicts = [self._dict(name) for name in self._needed]  # it grows while it is read
        self.dicts.sort(key=lambda each: each.name)

    def _overloads(self, view: OperationView) -> Overloads | None:
        model = view.body_model
        if view.body is None or not self._fields.get(model):
            return None
        keys = self._dict_name(model)
        if view.body.startswith("Sequence["):
            written, computed = f"Sequence[{model} | {keys}]", f"Sequence[{model} | {keys} | BuiltDict[Computed]]"
            return Overloads(replace(view, body=written), replace(view, body=computed), None)
        # Beside a model, mypy would not name the wrong key of a TypedDict.
        written, computed = f"{keys} | Either | Or", f"{model} | BuiltDict[Computed]"
        return Overloads(replace(view, body=written), replace(view, body=computed), replace(view, body="Unpacked"))

    def _dict_name(self, model: str) -> str:
        if model not in self._needed:
            self._needed.append(model)
        return f"_{model}Dict"

    def _dict(self, model: str) -> DictView:
        """Return the TypedDict of a model. Every key also accepts None: the server treats null as a missing key."""
        types = [(item, self._type(item)) for item in self._fields[model]]
        keys = [
            KeyView(name_of(item), type_ if type_ == "Any" else f"{type_} | None", documentation_of(item))
            for item, type_ in types
        ]
        plain = tuple(key for key in keys if key.name.isidentifier() and not iskeyword(key.name))
        return DictView(model, plain, tuple(key for key in keys if key not in plain))

    def _type(self, item: PropertyProtocol) -> str:
        if isinstance(item, ListProperty):
            inner = self._type(item.inner_property)
            return "Any" if inner == "float" else f"_List[{inner}]"  # a vector may be an array of numpy
        if isinstance(item, ModelProperty):
            name = item.class_info.name
            return f"{self._dict_name(name)} | Mapping[str, Any] | {name}" if self._fields.get(name) else "Any"
        if isinstance(item, LiteralEnumProperty):
            return f"{type_of(item)} | _Text"  # editors offer the values, and a computed one passes
        return "_Text" if type_of(item) == "str" else type_of(item)
