"""The signatures of `TypedClient`: those of the client, with strict enums, and with overloads for typed classes.

They know no single class. `_typing/tables.pyi` explains what checks a class name in a string.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from weaviate_codegen.stubs.signatures import Checker, Signature
from weaviate_codegen.stubs.tenant_checks import needs_tenant

_TENANCIES = ("WithoutTenants", "queries.Ready"), ("WithTenants", "_State")

_KNOWN_CLASS = "_KnownName | type[Model]"
_FILE = "str | PathLike[str]"
_SELECTION = "selections.Owner, selections.Tag, selections.Result"
_ENUMS = {
    "backend": "dicts.Backend",
    "consistency_level": "dicts.Level",
    "from_property_name": "_Reference",
    "output": "dicts.Output",
    "status": "dicts.ShardStatus",
}
"""The type that takes the place of `str` in the parameters of all methods."""

_DEFINITIONS = {
    "Schema.create": ("schema", f"dicts.StoredSchema | {_FILE}", "dicts.SchemaDefinition[_KnownName]"),
    "Schema.create_class": ("schema_class", f"dicts.StoredDefinition | {_FILE}", "dicts.ClassDefinition[_KnownName]"),
    "Schema.update_config": ("config", "dicts.StoredDefinition", "dicts.ClassDefinition[_KnownName]"),
    "Property.create": ("schema_property", _FILE, "dicts.PropertyDefinition[_KnownName]"),
}
"""A parameter, and its type in each overload. pyright names the wrong key of a dict that is alone in the last one."""


class Methods:
    """Writes the methods of one resource for one checker. `prefix` is "Async" or ""."""

    def __init__(self, resource: str, prefix: str, checker: Checker) -> None:
        self._resource, self._prefix, self._checker = resource, prefix, checker

    def signatures(self, definitions: Sequence[Signature]) -> list[Signature]:
        """Return the overloads of a method, or none if it stays as it is."""
        key = f"{self._resource}.{definitions[0].name}"
        writers: dict[str, Callable[[Signature], Iterator[Signature]]] = {
            "Query.get": self._query,
            "Query.aggregate": self._query,
            "DataObject.create": self._write,
            "DataObject.update": self._write,
            "DataObject.replace": self._write,
            "DataObject.get": self._get,
            "DataObject.get_by_id": self._get,
            "DataObject.iterate": self._read_all,
            "DataObject.export": self._read_all,
            "Batch.add_data_object": self._write,
            "Batch.delete_objects": self._change_all,
            "Batch.update_objects": self._change_all,
            "Batch.import_objects": self._import,
        }
        if self._checker is Checker.OTHERS and needs_tenant(definitions):
            written = _from_real_overloads(key, definitions)
        elif key in writers:
            written = list(writers[key](definitions[-1]))
        elif self._checker is Checker.OTHERS:  # these check no name
            written = []
        elif key in _DEFINITIONS:
            written = self._definition(definitions[-1], *_DEFINITIONS[key])
        else:
            written = self._with_strict_names(definitions) if key != "Schema.exists" else []
        if self._checker is Checker.OTHERS:
            written = [each.replaced("NoResult", "ResultForThatClass") for each in written]
        return [replace(each, docstring=definitions[-1].docstring) for each in written]

    # The methods that have no table

    def _with_strict_names(self, definitions: Sequence[Signature]) -> list[Signature]:
        declared = list(definitions[-1:] if needs_tenant(definitions) else definitions[:-1] or definitions)
        if [_strict(each) for each in declared] == declared:
            return []
        return [*map(self._strict, declared), *(form for each in declared for form in self._computed(each))]

    def _definition(self, method: Signature, name: str, *types: str) -> list[Signature]:
        """Return the overloads of a method that takes the definition of a class or a property as `name`."""
        strict = _strict(method)
        exact = [strict.typed(**{name: type_}) for type_ in types]
        if self._checker is Checker.MYPY:
            exact.append(strict.typed(class_name=f"{_KNOWN_CLASS} | Rough", **{name: f"{types[-1]} | Either | Or"}))
        if self._checker is Checker.PYRIGHT and len(method.parameters) == 1:  # so no class name is computed
            return [*exact[:-1], strict.typed(**{name: "ComputedDict[Computed]"}), exact[-1]]
        return [*exact, *self._computed(method), self._built(method, name)]

    def _import(self, method: Signature) -> Iterator[Signature]:
        by_property = method.required_keyword("uuid", "Selectable[A]")
        yield self._strict(method.typed(class_name="ClassName", uuid="UuidSource"))
        yield by_property.typed(class_name="type[A]")
        yield by_property.typed(class_name="_KnownName", uuid="Selectable[Any]")
        yield method.typed(class_name="Computed").for_computed(self._checker)

    # The methods whose table checks a class name

    def _write(self, method: Signature) -> Iterator[Signature]:
        no_model = method.type_of("data_object").removesuffix(" | Model")
        by_name = method.typed(data_object=no_model, class_name="ClassName").required_up_to("class_name")
        if method.name in {"replace", "update"}:
            by_name = by_name.typed(uuid="UUID").required_up_to("uuid")
        yield self._with_enums(method.without("class_name").typed(data_object="Model"))
        yield self._with_enums(by_name)
        yield from self._computed(method)
        yield self._built(method, "data_object")

    def _change_all(self, method: Signature) -> Iterator[Signature]:
        yield self._with_enums(_for_typed_class(method))
        by_name = method.replaced("A", "Model" if method.type_of("changes") else "Any").typed(class_name="str")
        yield self._with_enums(
            by_name.replaced("Condition[Model]", "Condition[Any]").replaced("Selectable[Model]", "Selectable[Any]")
        )
        yield from self._computed(method, *_ENUMS)

    # The methods whose table also has the result for a class name

    def _query(self, method: Signature) -> Iterator[Signature]:
        typed = list(self._typed_query(method))
        by_name = _left_to_table(method.typed(properties="Properties | None"))
        # Before the others, this saves time. But editors show the first overload, so that stays a typed one.
        start = int(self._checker is Checker.PYRIGHT or (self._checker is Checker.OTHERS and method.name == "get"))
        yield from (*typed[:start], by_name, *typed[start:])

    def _typed_query(self, method: Signature) -> Iterator[Signature]:
        kind, selected = method.name.title(), "Selection[A] | None"
        typed = f"{self._prefix}Typed{kind}"
        types = "A, _Vector" + ", A, Never" * (kind == "Get")
        if kind == "Get":
            yield from self._selecting(method)
        for suffix, state in _TENANCIES:
            class_name = self._class(f"queries.CheckedClass{suffix}[A, _Vector, _Checks]")
            yield method.typed(f"{typed}[{types}, {state}, _Checks]", class_name=class_name, properties=selected)
        yield method.typed(f"{typed}[A]", class_name="type[A]", properties=selected)

    def _selecting(self, method: Signature) -> Iterator[Signature]:
        """Yield the overloads of `get` that read the selection, for the classes of a `--strict` module."""
        for suffix, state in _TENANCIES:
            query = f"selections.{self._prefix}QueryBeforeDo[A, _Vector, selections.Result, Never, {state}, _Checks]"
            selects = self._class(f"selections.Selects{suffix}[A, _Vector, _Checks, {_SELECTION}]")
            items = "selections.Items[selections.Owner, selections.Tag]"
            yield method.typed(query, class_name=selects).required("properties", items)
            default = f"selections.HasDefault{suffix}[A, _Vector, _Checks, selections.Result]"
            yield method.typed(query, class_name=self._class(default), properties="None")

    def _get(self, method: Signature) -> Iterator[Signature]:
        typed = [method.typed("A | None", uuid="UUID").required_up_to("uuid")]
        if method.name == "get":
            typed.append(method.typed("list[A]", uuid="None"))
        typed = [each.required_keyword("class_name", "type[A]") for each in typed]
        yield from self._typed_or_by_name(typed, typed, method)

    def _read_all(self, method: Signature) -> Iterator[Signature]:
        typed = _for_typed_class(method)
        selects = self._class(f"selections.SelectsStored[A, _Vector, {_SELECTION}]")
        selecting = typed.typed(typed.returns.replace("[A]", "[selections.Result]"), class_name=selects)
        selecting = selecting.required_keyword("properties", "selections.ItemList[selections.Owner, selections.Tag]")
        forms = [selecting, typed]
        yield from self._typed_or_by_name(forms, [method.typed(typed.returns, class_name="type[A]")], method)

    def _typed_or_by_name(
        self, typed: Sequence[Signature], lenient: Sequence[Signature], method: Signature
    ) -> Iterator[Signature]:
        """Yield the overloads of a read. `lenient` has the forms for a typed class and a computed enum value."""
        by_name = _left_to_table(method)
        forms = [*typed, by_name]
        if self._checker is Checker.MYPY:  # `unchecked(name)` fits a typed class too
            yield by_name.typed(class_name="Computed").required("class_name", "Computed")
        yield from map(self._with_enums, forms)
        for each in *lenient, by_name:
            yield from self._computed(each, *_ENUMS)

    # Strict and computed arguments

    def _class(self, protocol: str) -> str:
        """Return the type of a class that fits a protocol. In pyright, `unchecked(name)` would fit the protocol."""
        return f"type[{protocol}]" if self._checker is Checker.PYRIGHT else protocol

    def _strict(self, method: Signature) -> Signature:
        """Let a method take only known class names and enum values."""
        names = [each.name for each in method.parameters if "ClassName" in each.type]
        return self._with_enums(self._rough(method.replaced("ClassName", _KNOWN_CLASS), names))

    def _with_enums(self, method: Signature) -> Signature:
        return method if self._checker is Checker.OTHERS else self._rough(_with_enums(method), list(_ENUMS))

    def _rough(self, method: Signature, names: Sequence[str]) -> Signature:
        """Let mypy name the wrong value of these parameters. `for_mypy.pyi` explains `Rough`."""
        if self._checker is not Checker.MYPY:
            return method
        return method.typed(**{name: f"{method.type_of(name)} | Rough" for name in names})

    def _computed(self, method: Signature, *only: str) -> Iterator[Signature]:
        """Yield an overload for each checked name, or for `only` these, which takes that name computed.

        The other arguments are checked as on a plain client.
        """
        strict = method if self._checker is Checker.OTHERS else _strict(method)
        for item in method.parameters:
            if item.type != strict.type_of(item.name) and (not only or item.name in only):
                kind = "BuiltNames[Computed] | Computed" if item.type.startswith("Sequence") else "Computed"
                yield method.required(item.name, kind).for_computed(self._checker)

    def _built(self, method: Signature, name: str) -> Signature:
        """Return the overload that takes a dict in a variable as `name`."""
        return method.required(name, "BuiltDict[Computed]").for_computed(self._checker)


def _from_real_overloads(key: str, definitions: Sequence[Signature]) -> list[Signature]:
    """Return the overloads of a method for ty and pyrefly, or none if the real ones serve."""
    *declared, method = definitions
    if method.type_of("data_object"):  # an object with its class name, as in v3
        return [*declared, method.typed(data_object="Model", class_name="str").required_up_to("class_name")]
    if key in {"DataObject.delete", "DataObject.exists"}:
        return [form for each in declared for form in _with_level_by_position(each)]
    if key.startswith("DataObject."):
        typed = [_with_own_filters(each) for each in declared if each.self_type]
        return [*typed, _left_to_table(method)]
    return []


def _with_level_by_position(method: Signature) -> Iterator[Signature]:
    """Yield overloads with which ty and pyrefly check a consistency level that follows a typed class."""
    yield _with_enums(method)
    if any(each.default for each in method.parameters):
        yield method.required_keyword("consistency_level", "str")
    if not method.self_type:
        yield method.required("class_name", "str")


def _with_own_filters(method: Signature) -> Signature:
    """Let `iterate` and `export` take only the filters and properties of their class, on a `TenantClient` too."""
    if method.name.startswith("get"):
        return method
    return method.typed(**{"**options": re.sub(r"^Unpack\[(\w+)\]$", r"Unpack[\1[A]]", method.type_of("**options"))})


def _left_to_table(method: Signature) -> Signature:
    """Return the overload for a class name, whose result comes from the table."""
    optional = " | None" * method.type_of("class_name").endswith("None")
    return replace(method.typed("NoResult", class_name=f"str{optional}"), is_async=False)


def _for_typed_class(method: Signature) -> Signature:
    method = method.replaced("Condition[Any]", "Condition[A]")
    method = method.replaced("Selectable[Any]", "Selectable[A]")
    return method.typed(method.returns.replace("Any", "A"), class_name="type[A]")


def _strict(method: Signature) -> Signature:
    return _with_enums(method.replaced("ClassName", _KNOWN_CLASS))


def _with_enums(method: Signature) -> Signature:
    enums = {name: re.sub(r"^(\w+ \| )*str\b", type_, method.type_of(name)) for name, type_ in _ENUMS.items()}
    return method.typed(**enums)
