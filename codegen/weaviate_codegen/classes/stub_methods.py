"""The methods of `TypedClient`: those of the client, with strict enums, and overloads for the classes of a schema.

A method has an overload for a computed class name, generic ones for typed classes, some for the name of each class, one
for errors, and one for each other argument that may be computed.
"""

from __future__ import annotations

import re
from dataclasses import replace
from typing import TYPE_CHECKING

from weaviate_codegen.classes.module import literal
from weaviate_codegen.classes.signatures import Parameter

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Sequence

    from weaviate_codegen.classes.schema import Class
    from weaviate_codegen.classes.signatures import Signature
    from weaviate_codegen.classes.stub_dicts import Dicts

READY = "(ready)"
"""Stands for the type of `self` on a client that has a tenant."""

_FILE = "str | _PathLike_[str]"
_ONLY_MYPY, _ONLY_PYRIGHT = "queries.OnlyMypy", "queries.OnlyPyright"
_ROUGH_STRING, _ROUGH_DICT = "queries.Rough", "queries.Either | queries.Or"
"""Types that mypy finds similar to any string or dict, and that accept none. See `search_clauses.pyi`."""

_GUARDS = tuple(Parameter("_" * n, "_Computed_", "_COMPUTED_", is_keyword=True) for n in (1, 2, 3))
"""See `computed.pyi`. pyright reports the overload with the fewest wrong arguments, so with three it picks another."""

_BY_WORDS = "_UseHasWordsOrFieldTokenization_"
"""The kind of a filter that compares a text by `==` in a `--strict` module."""

_VECTORS = "dicts.Vectors[_KnownVector] | None"
_ENUMS = {
    "backend": "dicts.Backend",
    "consistency_level": "dicts.Level",
    "from_property_name": "_ReferenceName",
    "output": "dicts.Output",
    "status": "dicts.ShardStatus",
}
"""What takes the place of `str` in the parameters of all methods."""

_DEFINITIONS = {
    "Schema.create": ("schema", f"dicts.StoredSchema | {_FILE}", "dicts.SchemaDefinition[_KnownName]"),
    "Schema.create_class": ("schema_class", f"dicts.StoredDefinition | {_FILE}", "dicts.ClassDefinition[_KnownName]"),
    "Schema.update_config": ("config", "dicts.StoredDefinition", "dicts.ClassDefinition[_KnownName]"),
    "Property.create": ("schema_property", _FILE, "dicts.PropertyDefinition[_KnownName]"),
}
"""A parameter, and its type in each overload. pyright names the wrong key of a dict that is alone in the last one."""


class Methods:
    """Writes the methods of one resource. `prefix` is "Async" or ""."""

    def __init__(self, resource: str, prefix: str, classes: Sequence[Class], dicts: Dicts) -> None:
        self._resource, self._prefix, self._classes, self._name = resource, prefix, classes, dicts.name
        self._has_tenants = any(item.multi_tenant for item in classes)

    def for_objects(self, definitions: Sequence[Signature]) -> list[Signature]:
        """Return the signatures of a method that reads or writes the objects of a class, or none for the others."""
        writers: dict[str, Callable[[Signature], Iterator[Signature]]] = {
            "Query.get": self._query,
            "Query.aggregate": self._query,
            "DataObject.create": self._write,
            "DataObject.update": self._write,
            "DataObject.replace": self._write,
            "DataObject.get": self._get,
            "DataObject.get_by_id": self._get,
            "DataObject.iterate": self._many,
            "DataObject.export": self._many,
            "DataObject.delete": self._of_any_class,
            "DataObject.exists": self._of_any_class,
            "Reference.add": self._reference,
            "Reference.delete": self._reference,
            "Reference.update": self._reference,
            "Batch.add_reference": self._reference,
            "Batch.add_data_object": self._write,
            "Batch.delete_objects": self._many,
            "Batch.update_objects": self._updates,
            "Batch.import_objects": self._import,
        }
        if not (writer := writers.get(f"{self._resource}.{definitions[0].name}")):
            return []
        implementation = definitions[-1].replaced(f", {_BY_WORDS}]", "]")  # `_with_exact` allows it again
        method, by_name = _strict(implementation), implementation.typed(definitions[-2:][0].returns)
        dicts = ("data_object", "vector") if method.type_of("data_object") else ("where", "properties")
        computed = list(_computed(by_name, *dicts))
        first = [each for each in computed if each.type_of("class_name") == "_Computed_"]  # `unchecked(name)` fits all
        last = [form for each in computed if each not in first for form in self._of_written_class(each)]
        if self._resource == "Query" and method.name == "get":
            last.append(_for_editors(method))
        return [*first, *writer(method), _last_resort(method, is_query=self._resource == "Query"), *last]

    def for_others(self, definitions: Sequence[Signature]) -> list[Signature]:
        """Return the signatures of any other method, or none if it stays as it is."""
        key = f"{self._resource}.{definitions[0].name}"
        declared, method = list(definitions[:-1] or definitions), _strict(definitions[-1])
        if key in _DEFINITIONS:
            name, *types = _DEFINITIONS[key]
            rough = method.typed(
                **{"class_name": f"_KnownClass | {_ROUGH_STRING}", name: f"{types[-1]} | {_ROUGH_DICT}"}
            )
            exact = [method.typed(**{name: type_}) for type_ in types]
            return [*exact, replace(rough, self_type=_ONLY_MYPY), *_computed(definitions[-1], name)]
        changed = [_strict(each) for each in declared]
        if changed == declared or key == "Schema.exists":
            return []
        if method.type_of("backend"):
            changed = [each.typed(backend=f"dicts.Backend | {_ROUGH_STRING}") for each in changed]
        return [*changed, *(signature for each in declared for signature in _computed(each))]

    def _query(self, method: Signature) -> Iterator[Signature]:
        kind, selected = method.name.title(), "_Selection_[_SameClass] | None"
        typed = f"wv.{self._prefix}Typed{kind}"
        types = "_SameClass, _Vector" + ", _SameClass, typing.Never" * (kind == "Get")
        if kind == "Get" and any(item.is_strict for item in self._classes):
            yield from self._selecting(method)
        # These are first, or pyright compares typed properties with the names of each class.
        for model, state in ("CheckedClassWithTenants", "_State"), ("CheckedClass", "queries.Ready"):
            class_name = f"queries.{model}[_SameClass, _Vector, _Checks]"
            yield method.typed(f"{typed}[{types}, {state}, _Checks]", class_name=class_name, properties=selected)
        yield method.typed(f"{typed}[_SameClass]", class_name="type[_SameClass]", properties=selected)
        for item in self._classes:
            yield self._by_name(method, item).typed(properties=f"queries.Selection[{self._name(item, 'Selected')}]")
        if kind == "Get":
            for item in self._classes:  # see `Selection` in checked_queries.pyi
                one = self._by_name(method, item).required("properties", f"{self._name(item, 'OneSelected')} | None")
                yield replace(one, self_type=_ONLY_PYRIGHT)

    def _by_name(self, method: Signature, item: Class) -> Signature:
        builder = self._name(item, self._prefix + method.name.title())
        state = "_State" if item.multi_tenant else "queries.Ready"
        return method.typed(f"{builder}[{state}]", class_name=literal([item.name]))

    def _selecting(self, method: Signature) -> Iterator[Signature]:
        """Yield the overloads of `get` that read the selection, for the classes of a `--strict` module."""
        found = "selected.Owner, selected.Tag, selected.Result"
        for suffix, state in [("WithTenants", "_State")] * self._has_tenants + [("", "queries.Ready")]:
            types = f"_SameClass, _Vector, selected.Result, typing.Never, {state}, _Checks"
            query = f"selected.{self._prefix}SelectedGet[{types}]"
            default = f"selected.HasDefault{suffix}[_SameClass, _Vector, _Checks, selected.Result]"
            yield method.typed(query, class_name=default, properties="None")
            selects = f"selected.Selects{suffix}[_SameClass, _Vector, _Checks, {found}]"
            yield method.typed(query, class_name=selects).required(
                "properties", "selected.Items[selected.Owner, selected.Tag]"
            )

    def _write(self, method: Signature) -> Iterator[Signature]:
        method = method.typed(vector=_VECTORS)
        typed, by_name = method.without("class_name"), method.required_up_to("class_name")
        if method.name in {"replace", "update"}:
            by_name = method.typed(uuid="_UUID_").required_up_to("uuid")
        else:
            yield typed.typed(data_object="queries.NeedsNoTenant")
            typed = replace(typed, self_type=READY)
            yield method.without("class_name").typed(data_object="wv.Model").required_keyword("tenant", "str | None")
        yield typed.typed(data_object="wv.Model")  # what is changed may know its tenant
        others = "_PydanticModel_" + " | str" * (method.name != "add_data_object")
        yield from self._of_any_class(by_name.typed(data_object=others, class_name="_KnownClass"))
        for item in self._classes:
            types = {"data_object": self._name(item, "Input"), "vector": _vectors(item)}
            yield from self._of_class(by_name.typed(**types), item)
        # This dict has all properties of the schema. In a generic method, mypy would infer from each of them.
        known = by_name.typed(data_object="_KnownProperties")
        yield known.typed(class_name="type[queries.NeedsNoTenant]")
        yield from self._with_tenant(known.typed(class_name="type[wv.Model]"))

    def _get(self, method: Signature) -> Iterator[Signature]:
        one, page = method.typed(uuid="_UUID_").required_up_to("uuid"), method.typed(uuid="None")
        for form, returns in [(one, "_SameClass | None"), *[(page, "list[_SameClass]")] * (method.name == "get")]:
            yield from self._of_typed_class(form.typed(returns).required_keyword("class_name", "type[_SameClass]"))
        for item in self._classes:
            yield from self._of_class(one.typed(f"{self._name(item, 'Object')} | None"), item)
            if method.name == "get":
                yield from self._of_class(page.typed(f"dicts.Page[{self._name(item, 'Object')}] | None"), item)

    def _many(self, method: Signature) -> Iterator[Signature]:
        for form in self._with_exact(_for_typed_class(method)):
            yield from self._of_typed_class(form)
        for item in self._classes:
            types = {
                "where": self._name(item, "Where") + " | None" * method.type_of("where").endswith("None"),
                "vectors": f"bool | _Sequence_[{literal(item.vectors)}]",
                "properties": f"_Sequence_[{self._name(item, 'Names')}] | None",
            }
            yield from self._of_class(
                method.typed(method.returns.replace("typing.Any", self._name(item, "Object")), **types), item
            )

    def _with_exact(self, method: Signature) -> Iterator[Signature]:
        """Yield a method for a typed class. For a `--strict` module, also yield its form for `exact=True`."""
        yield method
        if any(item.is_strict for item in self._classes):
            where = method.type_of("where").replace("_Condition_[_SameClass]", f"_Condition_[_SameClass, {_BY_WORDS}]")
            yield method.typed(where=where).required_keyword("exact", "typing.Literal[True]")

    def _updates(self, method: Signature) -> Iterator[Signature]:
        """Typed objects may know their tenant, so the call needs none."""
        yield from self._with_exact(_for_typed_class(method))
        changes = method.type_of("changes").replace("_A_", "wv.Model")
        method = method.typed(uuid=method.type_of("uuid").replace("_A_", "typing.Any"))
        for item in self._classes:
            yield method.typed(
                class_name=literal([item.name]), changes=changes, where=f"{self._name(item, 'Where')} | None"
            )

    def _import(self, method: Signature) -> Iterator[Signature]:
        by_property = method.required_keyword("uuid", "_Selectable_[_SameClass]")
        yield from self._of_any_class(method.required("class_name", "_KnownClass").typed(uuid="_UuidSource_"))
        yield from self._of_typed_class(by_property.typed(class_name="type[_SameClass]"))
        yield by_property.typed(class_name="_KnownName", uuid="_Selectable_[typing.Any]")

    def _reference(self, method: Signature) -> Iterator[Signature]:
        source = method.parameters[0].name
        yield method.typed(**{source: "wv.Model"})  # it may know its tenant
        yield from self._of_any_class(method, source.replace("uuid", "class_name"))

    def _of_class(self, method: Signature, item: Class) -> Iterator[Signature]:
        named = method.typed(class_name=literal([item.name]))
        yield from self._with_tenant(named) if item.multi_tenant else [named]

    def _of_any_class(self, method: Signature, name: str = "class_name") -> Iterator[Signature]:
        """Without a class, an object may know its tenant."""
        yield method.typed(**{name: method.type_of(name).replace("_KnownClass", "_ReadyClass")})
        yield from self._given_tenant(method.required(name, "_KnownClass"))

    def _of_typed_class(self, method: Signature) -> Iterator[Signature]:
        """`method` is generic in `_SameClass`."""
        yield method.replaced("_SameClass", "_SameClassWithoutTenants")
        yield from self._with_tenant(method)

    def _with_tenant(self, method: Signature) -> Iterator[Signature]:
        """A multi-tenant class needs a tenant from the call or from the client."""
        if self._has_tenants:
            yield replace(method, self_type=READY)
        yield from self._given_tenant(method)

    def _given_tenant(self, method: Signature) -> Iterator[Signature]:
        if not self._has_tenants:
            return
        yield method.required_keyword("tenant", "str | None")
        positions = [each.name for each in method.parameters if not each.is_keyword]
        if "tenant" in positions and (self._resource == "Batch" or len(positions) < 5):  # programs pass it by position
            yield method.required_up_to("tenant")

    def _of_written_class(self, method: Signature) -> Iterator[Signature]:
        """Let an overload for another computed argument ask for the tenant, unless objects may know theirs."""
        if self._resource == "Query":
            if tenants := [item.name for item in self._classes if item.multi_tenant]:
                yield method.typed(f"queries.{self._prefix}UncheckedGet[_State]", class_name=literal(tenants))
        elif self._has_tenants and method.type_of("class_name") and method.name != "update_objects":
            optional = " | None" * method.type_of("class_name").endswith("None")
            method = method.typed(class_name=f"_ReadyClass | type[wv.Model] | queries.ClassOf[_NeedsTenant]{optional}")
            method = method.optional("tenant", "str | None | queries.TenantOf[_NeedsTenant]", "queries.NO_TENANT")
        yield method


def _for_typed_class(method: Signature) -> Signature:
    types = {each.name: each.type.replace("_A_", "_SameClass") for each in method.parameters}
    types["where"] = types.get("where", "").replace("_Condition_[typing.Any]", "_Condition_[_SameClass]")
    if "properties" in types:
        types["properties"] = types["properties"].replace("_Selectable_[typing.Any]", "_Selectable_[_SameClass]")
    return method.typed(
        method.returns.replace("typing.Any", "_SameClass"), **types | {"class_name": "type[_SameClass]"}
    )


def _last_resort(method: Signature, *, is_query: bool) -> Signature:
    """Return an overload for all classes, with which checkers name the wrong argument of a call that fits no other.

    mypy reports the errors of the first overload that fits if literals are strings and type arguments are ignored.
    """
    if is_query:
        return replace(method, self_type=_ONLY_MYPY).typed(
            "queries.UnknownClassOrProperty",
            class_name=f"_KnownName | {_ROUGH_STRING}",
            properties="_KnownSelection | None",
        )
    subject, *classes = (each.name for each in method.parameters if "class_name" in each.name)
    types = {name: f"{method.type_of(name)} | {_ROUGH_STRING}" for name in (*_ENUMS, *classes)}
    # With this type it accepts no call.
    types[subject] = f"queries.UnknownClassOrWrongPropertiesOrNoTenant | {_ROUGH_STRING} | type[typing.Never]"
    if method.type_of("data_object"):
        types |= {"data_object": f"_KnownProperties | {_ROUGH_DICT}", "vector": _VECTORS}
    return method.typed(**types).required(subject, types[subject])


def _for_editors(method: Signature) -> Signature:
    """Return the overload of `get` from which pyright takes completions and errors.

    It solves the variable with the names of the given class. Right calls fit an earlier overload.
    """
    types = {"class_name": "_ClassAndProperties", "properties": "_Sequence_[_ClassAndProperties] | _ClassAndProperties"}
    completing = method.typed("queries.UnknownClassOrProperty", **types).required_up_to("properties")
    return replace(completing, self_type=_ONLY_PYRIGHT)


def _computed(method: Signature, *dicts: str) -> Iterator[Signature]:
    """Yield an overload for each name that the stub checks, and each of these dicts and lists, which takes it computed.

    The other arguments are checked as on a plain client, because they depend on the class.
    """
    strict = _strict(method)
    for item in method.parameters:
        is_class = item.name == "class_name" and item.type != "None"
        if not is_class and item.name not in dicts and item.type == strict.type_of(item.name):
            continue
        kind = "_BuiltDict_[_Computed_]" if item.name in dicts else "_Computed_"
        if item.name == "properties" or item.type.startswith("_Sequence_"):
            kind = "_BuiltNames_[_Computed_]" + " | _Computed_" * (method.name not in {"export", "iterate"})
        form = method.required(item.name, kind)
        if item.name == "data_object":  # an empty dict fits, though it is not computed
            form = form.typed(vector=_VECTORS)
        if item.name != "class_name":  # the class may be a typed one
            form = form.typed(method.returns.replace("_JsonObject_", "typing.Any"))
        yield form.with_keywords(_GUARDS)


def _strict(method: Signature) -> Signature:
    types = {item.name: item.type.replace("_ClassName_", "_KnownClass") for item in method.parameters}
    enums = {
        name: re.sub(r"(_ConsistencyLevel_ \| )?\bstr\b", type_, types[name])
        for name, type_ in _ENUMS.items()
        if name in types
    }
    return method.typed(**types | enums)


def _vectors(item: Class) -> str:
    """In a class that has both kinds, "" is the vector without a name."""
    unnamed = [""] if item.settings.get("vectorIndexType") or not item.vectors else []
    return f"dicts.Vectors[{literal([*item.vectors, *unnamed])}] | None"
