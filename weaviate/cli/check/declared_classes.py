"""Read typed classes, pydantic models, dataclasses and attrs classes from their source. None of it is run."""

import ast
import os
import re
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path
from typing import Any, cast

from weaviate import classes as wv
from weaviate.classes.property import TypedProperty
from weaviate.cli.check.declared_types import DeclaredAlias, DeclaredTypes, Many, argument, last_name, unquoted
from weaviate.cli.check.known_values import Defined
from weaviate.cli.check.project_files import Scope, body_of

_DECORATORS = frozenset({"dataclass", "define", "frozen", "mutable"})
_PLAIN_BASES = frozenset({"ABC", "BaseModel", "Generic", "object"})
_NO_FIELDS = frozenset({"ClassVar", "InitVar", "KW_ONLY"})
_SPECIFIERS = frozenset({"Field", "field", "ib"})
_OWN_OUTPUT = frozenset({"model_dump", "model_serializer", "to_dict"})
_OWN_INPUT = frozenset({"__getattr__", "field_validator", "model_validator", "root_validator", "validator"})


@dataclass(frozen=True)
class DeclaredField:
    """A field of a pydantic model, dataclass or attrs class, as declared in the source.

    `read_as` and `written_as` are the field's input and output aliases, or its name if it has no alias. They are None
    if the alias can't be determined. `written_as` is also None if the field is excluded from the model's output.
    """

    name: str
    place: str
    read_as: str | None
    written_as: str | None
    default: ast.expr | None
    inner: Scope | None
    """The class of the field's value or of its items, if the project defines that class."""
    is_computed: bool = False
    """True for a method with pydantic's decorator `computed_field`."""


@dataclass
class DeclaredModel:
    """A pydantic model, a dataclass or an attrs class, with all that it inherits."""

    scope: Scope
    name: str = ""
    fields: dict[str, DeclaredField] = field(default_factory=dict[str, DeclaredField])
    is_pydantic: bool = False
    uses_camel_case: bool = False
    hooks: set[str] = field(default_factory=set[str])
    """The names of the model's methods and of their decorators."""

    @property
    def has_own_output(self) -> bool:
        """True if the model customizes its serialization, for example with `model_dump` or `model_serializer`."""
        return bool(self.hooks & _OWN_OUTPUT)

    @property
    def has_own_input(self) -> bool:
        """True if the model has a validator or a `__getattr__`, which may supply the value of any field."""
        return bool(self.hooks & _OWN_INPUT)

    @property
    def converts_input(self) -> bool:
        """True if the model has its own `model_validate` or a model-level validator, which could replace its input."""
        return bool(self.hooks & {"model_validate", "model_validator", "root_validator"})


class DeclaredClasses:
    """Reads and caches the typed classes and the models (pydantic, dataclass, attrs) in a project's source."""

    def __init__(self, types: DeclaredTypes) -> None:
        self._types = types
        self.typed = cache(self._typed)
        self.model = cache(self._model)

    def _typed(self, scope: Scope) -> type[wv.Model] | None:
        """Rebuild a generated typed class from its source, or return None if `scope` is not a typed class.

        Only names, references and nested objects are reproduced. All other properties become `Text`.
        """
        bases: list[ast.expr] = getattr(scope.node, "bases", [])
        if len(bases) != 2 or not re.match(r"wv\.(strict\.)?Model\b", base := ast.unparse(bases[1])):
            return None
        declared, collection = self._types.of(scope, bases[0]), _assigned(scope, "__collection__")
        if not isinstance(declared, Defined) or not isinstance(collection, ast.Constant):
            return None
        own = {"additional": wv.Additional[Any](), **self._properties(declared.scope)}
        kind: Any = type(_name_of(scope), (type(_name_of(declared.scope), (wv.Properties,), own), wv.Model), {})
        kind.__collection__, kind.__strict__ = str(collection.value), "strict" in base
        result: type[wv.Model] = kind
        return result

    def required(self, scope: Scope) -> list[str]:
        """Return the Python names of the required properties of the typed class `scope`."""
        declared = self._types.of(scope, cast("ast.ClassDef", scope.node).bases[0])
        names: list[str] = []
        for statement in body_of(declared.scope.node) if isinstance(declared, Defined) else ():
            match statement:
                case ast.AnnAssign(target=ast.Name(id=attribute), value=ast.Call(keywords=keywords)):
                    names += [attribute for each in keywords if each.arg == "required"]
                case _:
                    pass
        return names

    def _properties(self, scope: Scope) -> dict[str, TypedProperty]:
        found: dict[str, TypedProperty] = {}
        for statement in body_of(scope.node):
            match statement:
                case ast.AnnAssign(target=ast.Name(id=attribute), value=ast.Name(id=other)) if other in found:
                    found[attribute] = found[other]
                case ast.AnnAssign(
                    target=ast.Name(id=attribute), value=ast.Call(args=[ast.Constant(value=str(name)), *others])
                ):
                    found[attribute] = self._property(scope, name, others)
                case _:
                    pass
        return found

    def _property(self, scope: Scope, name: str, arguments: list[ast.expr]) -> TypedProperty:
        if targets := [str(each.value) for each in arguments if isinstance(each, ast.Constant)]:
            return wv.Reference[Any](name, *targets)
        nested = self._types.of(scope.parent or scope, arguments[0]) if arguments else None
        if isinstance(nested, Defined):
            return wv.Object[Any](name, type(_name_of(nested.scope), (wv.Nested,), self._properties(nested.scope)))
        return wv.Text(name)

    def beside(self, scope: Scope) -> Iterator[Scope]:
        """Yield all typed classes that are defined in the same module as the class `scope`."""
        return (each for each in (scope.parent or scope).children if self.typed(each))

    def _model(self, scope: Scope) -> DeclaredModel | None:
        """Read the fields of a pydantic model, dataclass or attrs class from its source, including inherited fields.

        Return None if `scope` is not a class, or if a base class or the alias generator can't be analyzed.
        """
        node = scope.node
        model = self._inherited(scope, node) if isinstance(node, ast.ClassDef) else None
        if model is None or not isinstance(node, ast.ClassDef):
            return None
        if generators := _alias_generators(node):
            if generators != {"to_camel"}:
                return None
            model.uses_camel_case = True
        has_fields = model.is_pydantic or bool(_DECORATORS.intersection(map(last_name, node.decorator_list)))
        for statement in node.body:
            if isinstance(statement, (ast.FunctionDef, ast.AsyncFunctionDef)):
                model.hooks |= {statement.name, *map(last_name, statement.decorator_list)}
                if computed := _computed_field(scope, statement):
                    model.fields[computed.name] = computed
            elif has_fields and isinstance(statement, ast.AnnAssign) and (found := self._field(scope, statement)):
                model.fields[found.name] = found
        if model.uses_camel_case:
            model.fields = {name: _in_camel_case(item) for name, item in model.fields.items()}
        return model

    def _inherited(self, scope: Scope, node: ast.ClassDef) -> DeclaredModel | None:
        model = DeclaredModel(scope, node.name)
        for base in reversed(node.bases):
            found = self._types.of(scope.parent or scope, base.value if isinstance(base, ast.Subscript) else base)
            if not isinstance(found, Defined) and last_name(base) in _PLAIN_BASES:
                model.is_pydantic |= last_name(base) == "BaseModel"
                continue
            inherited = self.model(found.scope) if isinstance(found, Defined) and found.scope is not scope else None
            if inherited is None:
                return None
            model.fields |= inherited.fields
            model.hooks |= inherited.hooks
            model.is_pydantic |= inherited.is_pydantic
            model.uses_camel_case |= inherited.uses_camel_case
        return model

    def _field(self, scope: Scope, statement: ast.AnnAssign) -> DeclaredField | None:
        name, hint, default = last_name(statement.target), unquoted(statement.annotation), statement.value
        if name.startswith("_") or name == "model_config" or last_name(hint) in _NO_FIELDS:
            return None
        around = scope.parent or scope
        alias = self._types.of(around, hint)
        parts = [*ast.walk(alias.node if isinstance(alias, DeclaredAlias) else hint), default]
        options: dict[str | None, ast.expr] = {}
        for call in parts:
            if isinstance(call, ast.Call) and last_name(call) in _SPECIFIERS:
                options |= {keyword.arg: keyword.value for keyword in call.keywords}
                if call is default:
                    default = argument(call, 0, "default")
        default = default or options.get("default") or options.get("default_factory") or options.get("factory")
        default = None if isinstance(default, ast.Constant) and default.value is ... else default
        # `require` and `pick` name a property, which type checkers see. Another function may return a `Field`.
        is_clear = None not in options and not (default is statement.value and isinstance(default, ast.Call))
        is_read = is_clear and "init" not in options
        is_written = is_clear and not {"exclude", "exclude_if"} & options.keys()
        inner = self._types.annotated(around, hint)
        return DeclaredField(
            name,
            _place_of(scope, statement),
            _text(options.get("validation_alias") or options.get("alias"), name) if is_read else None,
            _text(options.get("serialization_alias") or options.get("alias"), name) if is_written else None,
            default,
            inner.scope if isinstance(inner, (Defined, Many)) else None,
        )


def _computed_field(scope: Scope, method: ast.FunctionDef | ast.AsyncFunctionDef) -> DeclaredField | None:
    """Return the field that a method with `@computed_field` adds to a model's output, or None for another method."""
    decorator = next((each for each in method.decorator_list if last_name(each) == "computed_field"), None)
    if decorator is None:
        return None
    options = {keyword.arg: keyword.value for keyword in decorator.keywords} if isinstance(decorator, ast.Call) else {}
    written_as = None if options.keys() & {None, "exclude_if"} else _text(options.get("alias"), method.name)
    return DeclaredField(method.name, _place_of(scope, method), None, written_as, None, None, is_computed=True)


def _place_of(scope: Scope, statement: ast.stmt) -> str:
    return scope.source.place(statement.lineno).removeprefix(f"{Path.cwd()}{os.sep}")


def _name_of(scope: Scope) -> str:
    return getattr(scope.node, "name", "")


def _assigned(scope: Scope, name: str) -> ast.expr | None:
    return next((each.value for each in scope.changes.get(name, ()) if isinstance(each, ast.Assign)), None)


def _text(alias: ast.expr | None, name: str) -> str | None:
    if alias is None:
        return name
    return alias.value if isinstance(alias, ast.Constant) and isinstance(alias.value, str) else None


def _alias_generators(node: ast.ClassDef) -> set[str]:
    """Return the names of the `alias_generator` functions in a pydantic model's config, or {""} if it is computed."""
    settings: list[ast.AST] = [*node.keywords]
    for statement in node.body:
        text = ast.unparse(statement) if isinstance(statement, (ast.Assign, ast.AnnAssign, ast.ClassDef)) else ""
        if text.startswith(("model_config", "class Config")):
            if "**" in text or not re.match(r"class Config:|model_config[^=]*= ([\w.]*ConfigDict\(|\{)", text):
                return {""}
            settings.append(statement)
    found = (re.findall(r"alias_generator\W+([\w.]*)", ast.unparse(each)) for each in settings)
    return {name.rpartition(".")[2] for names in found for name in names}


def _in_camel_case(item: DeclaredField) -> DeclaredField:
    camel = re.sub(r"(?<=[0-9A-Za-z])_([0-9A-Za-z])", lambda found: found[1].upper(), item.name)
    read_as, written_as = (camel if name == item.name else name for name in (item.read_as, item.written_as))
    return replace(item, read_as=read_as, written_as=written_as)
