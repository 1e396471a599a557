"""The methods of `TypedClient`: those of the client, with strict enums, and overloads for the classes of a schema."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from weaviate_codegen.classes.module import literal

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Sequence

    from weaviate_codegen.classes.schema import Class
    from weaviate_codegen.classes.signatures import Signature
    from weaviate_codegen.classes.stub_dicts import Dicts

_FILE = "str | _PathLike_[str]"
_ONLY_MYPY = "queries.OnlyMypy"
_ROUGH_STRING, _ROUGH_DICT = "_Sequence_[typing.Never]", "queries.Either | queries.Or"
"""Types that mypy finds similar to any string or dict, and that accept none. See `checked_queries.pyi`."""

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
    "Schema.exists": ("class_name", "_ClassName_"),
    "Property.create": ("schema_property", _FILE, "dicts.PropertyDefinition[_KnownName]"),
}
"""A parameter, and its type in each overload. pyright names the wrong key of a dict that is alone in the last one."""


@dataclass(frozen=True, slots=True)
class Group:
    """Classes with the same named vectors and tenancy. They share the overloads that don't depend on properties."""

    variable: str
    classes: Sequence[Class]

    @property
    def objects(self) -> str:
        """The type of their objects."""
        return " | ".join(item.identifier for item in self.classes)

    @property
    def names(self) -> str:
        """The type of their names and typed classes."""
        return f"{literal(item.name for item in self.classes)} | type[{self.objects}]"


class Methods:
    """Writes the methods of one resource. `owner` is its class in the stub, which is generic in `_State`."""

    def __init__(self, resource: str, owner: str, groups: Sequence[Group], dicts: Dicts) -> None:
        self._resource, self._owner, self._groups, self._name = resource, owner, groups, dicts.name
        self._prefix = "Async" if owner.startswith("_Async") else ""
        self._classes = [item for group in groups for item in group.classes]

    def overloads(self, definitions: Sequence[Signature]) -> list[Signature]:
        """Return the signatures of a method, or none if it stays as it is."""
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
            "DataObject.delete": self._by_class,
            "DataObject.exists": self._by_class,
            "Reference.add": self._reference,
            "Reference.delete": self._reference,
            "Reference.update": self._reference,
            "Batch.add_reference": self._reference,
            "Batch.add_data_object": self._write,
            "Batch.delete_objects": self._many,
            "Batch.update_objects": self._updates,
            "Batch.import_objects": self._by_class,
        }
        key = f"{self._resource}.{definitions[0].name}"
        declared, method = list(definitions[:-1] or definitions), _strict(definitions[-1])
        if key in writers:
            last = _last_resort(method, is_query=self._resource == "Query")
            return [*_for_computed_names([*map(_strict, declared)]), *writers[key](method), last]
        if key in _DEFINITIONS:
            name, *types = _DEFINITIONS[key]
            rough = method.typed(
                **{"class_name": f"_KnownClass | {_ROUGH_STRING}", name: f"{types[-1]} | {_ROUGH_DICT}"}
            )
            exact = [method.typed(**{name: type_}) for type_ in types]
            return [*exact, replace(rough, self_type=_ONLY_MYPY)] if len(exact) > 1 else exact
        changed = [_strict(each) for each in declared]
        return [] if changed == declared else changed

    def _query(self, method: Signature) -> Iterator[Signature]:
        is_get = method.name == "get"
        builder = f"queries.{self._prefix}{method.name.title()}"
        parts = ("Row" if is_get else "Metrics", "Where", "Filter", "Names", *["Sort", "Texts"] * is_get, "Keywords")
        for group in self._groups:  # first, or pyright compares typed properties with the names of each class
            item, model = group.classes[0], group.variable
            types = ", ".join([_state(item), model, literal(item.vectors), *[model] * is_get])
            selected = f"_Sequence_[wv.Selectable[{model}]] | wv.Selectable[{model}] | None"
            yield method.typed(f"{builder}Objects[{types}]", class_name=f"type[{model}]", properties=selected)
        for item in self._classes:
            name, one = literal([item.name]), f"{self._name(item, 'Property')} | _LinkTo_"
            types = ", ".join([_state(item), name, *(self._name(item, part) for part in parts), literal(item.vectors)])
            yield method.typed(f"{builder}[{types}]", class_name=name, properties=f"_Sequence_[{one}] | {one} | None")

    def _write(self, method: Signature) -> Iterator[Signature]:
        is_change = method.name in {"replace", "update"}
        by_name = (
            method.typed(uuid="_UUID_").required_up_to("uuid") if is_change else method.required_up_to("class_name")
        )
        others = "_PydanticModel_" + " | str" * (self._resource == "DataObject")
        for group in self._groups:
            typed = method.without("class_name").typed(data_object=group.objects, vector=_vectors(group.classes[0]))
            yield from [typed] if is_change else self._with_tenant(typed, group.classes[0])  # it may know its tenant
            other = by_name.typed(data_object=others, class_name=group.names, vector=_vectors(group.classes[0]))
            yield from self._with_tenant(other, group.classes[0])
        for item in self._classes:
            data = self._name(item, "Input")
            name = f"{literal([item.name])} | type[{item.identifier}]"
            yield from self._with_tenant(by_name.typed(data_object=data, class_name=name, vector=_vectors(item)), item)

    def _get(self, method: Signature) -> Iterator[Signature]:
        one = method.typed(uuid="_UUID_").required_up_to("uuid")
        for item, name, result, _ in self._readings():
            yield from self._with_tenant(one.typed(f"{result} | None", class_name=name), item)
            if method.name == "get":
                page = f"list[{result}]" if name.startswith("type[") else f"dicts.Page[{result}] | None"
                yield from self._with_tenant(method.typed(page, uuid="None", class_name=name), item)

    def _many(self, method: Signature) -> Iterator[Signature]:
        optional = " | None" * method.type_of("where").endswith("None")
        for item, name, result, where in self._readings():
            types = {"where": where + optional, "vectors": f"bool | _Sequence_[{literal(item.vectors)}]"}
            if not name.startswith("type["):
                types["properties"] = f"_Sequence_[{self._name(item, 'Names')}] | None"
            returns = method.returns.replace("typing.Any", result)
            yield from self._with_tenant(method.typed(returns, class_name=name, **types), item)

    def _updates(self, method: Signature) -> Iterator[Signature]:
        """Typed objects may know their tenant, so the call needs none."""
        for _, name, result, where in self._readings():
            changes = method.type_of("changes").replace("_A_", result if name.startswith("type[") else "wv.Model")
            yield method.typed(class_name=name, changes=changes, where=f"{where} | None")

    def _readings(self) -> Iterator[tuple[Class, str, str, str]]:
        """Yield the ways to name a class, each with the types of its objects and filters."""
        for item in self._classes:
            stored = f"dicts.Stored[{self._name(item, 'Stored')}, {self._name(item, 'Vectors')}]"
            yield item, literal([item.name]), stored, self._name(item, "Where")
        for group in self._groups:
            yield group.classes[0], f"type[{group.variable}]", group.variable, f"wv.Condition[{group.variable}]"

    def _by_class(self, method: Signature) -> Iterator[Signature]:
        for group in self._groups:
            typed = method.typed(class_name=group.names).required_up_to("class_name")
            yield from self._with_tenant(typed, group.classes[0])

    def _reference(self, method: Signature) -> Iterator[Signature]:
        source = method.parameters[0].name
        name = source.replace("uuid", "class_name")
        yield method.typed(**{source: "wv.Model"})  # it may know its tenant
        if method.type_of(name).endswith("None"):
            yield method.typed(**{name: "None"})
        for group in self._groups:
            typed = method.typed(**{name: group.names}).required_up_to(name)
            yield from self._with_tenant(typed, group.classes[0], name)

    def _with_tenant(self, method: Signature, item: Class, name: str = "class_name") -> Iterator[Signature]:
        """A multi-tenant class needs a tenant from the call or from the client."""
        if not item.multi_tenant:
            yield method
            return
        yield method.required_keyword("tenant", "str")
        yield replace(method, self_type=f"{self._owner}[queries.Ready]")
        subject = name if method.type_of(name) else "data_object"
        if method.type_of("data_object") or "type[" in method.type_of(subject):
            yield method.typed(**{subject: f"queries.NeedsTenant[{method.type_of(subject)}]"})  # for pyright's error
        positions = [each.name for each in method.parameters if not each.is_keyword]
        if "tenant" in positions and (self._resource == "Batch" or len(positions) < 5):  # programs pass it by position
            yield method.typed(tenant="str").required_up_to("tenant")


def _last_resort(method: Signature, *, is_query: bool) -> Signature:
    """Return an overload for all classes, with which mypy names the wrong argument of a call that fits no other.

    mypy reports the errors of the first overload that fits if literals are strings and type arguments are ignored.
    """
    method = replace(method, self_type=_ONLY_MYPY)
    if is_query:
        return method.typed(
            "queries.UnknownClassOrProperty",
            class_name=f"_KnownName | {_ROUGH_STRING}",
            properties="_Sequence_[_KnownProperty | _LinkTo_] | None",
        )
    subject, *classes = (each.name for each in method.parameters if "class_name" in each.name)
    types = {name: f"{method.type_of(name)} | {_ROUGH_STRING}" for name in (*_ENUMS, *classes)}
    types[subject] = f"queries.FittingClass | {_ROUGH_STRING} | type[typing.Never]"  # so that it accepts no call
    if method.type_of("data_object"):
        types |= {"data_object": f"_KnownProperties | {_ROUGH_DICT}", "vector": "dicts.Vectors[_KnownVector] | None"}
    if method.name in {"get", "get_by_id"}:  # optional parameters come before the class
        return method.typed(**types).required_keyword(subject, types[subject])
    return method.typed(**types).required_up_to(subject)


def _for_computed_names(declared: Sequence[Signature]) -> list[Signature]:
    """Return the client's own signatures for a class name, which take only `unchecked(name)` here."""
    by_name = [each for each in declared if re.search(r"\b(str|_KnownClass)\b", each.type_of("class_name"))]
    return [
        each.typed(
            class_name="queries.UncheckedNameOrWrongDict" + " | None" * each.type_of("class_name").endswith("None")
        )
        for each in by_name
    ]


def _strict(method: Signature) -> Signature:
    types = {item.name: item.type.replace("_ClassName_", "_KnownClass") for item in method.parameters}
    enums = {name: re.sub(r"\bstr\b", type_, types[name]) for name, type_ in _ENUMS.items() if name in types}
    return method.typed(**types | enums)


def _state(item: Class) -> str:
    return "_State" if item.multi_tenant else "queries.Ready"


def _vectors(item: Class) -> str:
    """In a class that has both kinds, "" is the vector without a name."""
    unnamed = [""] if item.settings.get("vectorIndexType") or not item.vectors else []
    return f"dicts.Vectors[{literal([*item.vectors, *unnamed])}] | None"
