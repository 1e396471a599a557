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

_FILE = "str | _PathLike_[str]"
_ONLY_MYPY = "queries.OnlyMypy"
_ROUGH_STRING, _ROUGH_DICT = "queries.Rough", "queries.Either | queries.Or"
"""Types that mypy finds similar to any string or dict, and that accept none. See `checked_queries.pyi`."""

_GUARDS = tuple(Parameter("_" * n, "_Computed_", "_COMPUTED_", is_keyword=True) for n in (1, 2, 3))
"""See `computed.pyi`. pyright reports the overload with the fewest wrong arguments, so with three it picks another."""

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
    """Writes the methods of one resource. `owner` is its class in the stub, which is generic in `_State`."""

    def __init__(self, resource: str, owner: str, classes: Sequence[Class], dicts: Dicts) -> None:
        self._resource, self._owner, self._classes, self._name = resource, owner, classes, dicts.name
        self._prefix = "Async" if owner.startswith("_Async") else ""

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
            by_name = definitions[-1].typed(declared[-1].returns)
            last = _last_resort(method, is_query=self._resource == "Query")
            dicts = ("data_object", "vector") if method.type_of("data_object") else ("where", "properties")
            computed = list(_computed(by_name, *dicts))
            first = [
                each for each in computed if each.type_of("class_name") == "_Computed_"
            ]  # `unchecked(name)` fits all
            return [*first, *writers[key](method), last, *(each for each in computed if each not in first)]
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
        # These are first, or pyright compares typed properties with the names of each class.
        for model, state in ("queries.ClassWithTenants", "_State"), ("_WithVectorNames_", "queries.Ready"):
            yield method.typed(
                f"{typed}[{types}, {state}]", class_name=f"{model}[_SameClass, _Vector]", properties=selected
            )
        yield method.typed(f"{typed}[_SameClass]", class_name="type[_SameClass]", properties=selected)
        for item in self._classes:
            one, state = self._name(item, "Selected"), "_State" if item.multi_tenant else "queries.Ready"
            builder = f"{self._name(item, self._prefix + kind)}[{state}]"
            yield method.typed(builder, class_name=literal([item.name]), properties=f"_Sequence_[{one}] | {one} | None")

    def _write(self, method: Signature) -> Iterator[Signature]:
        method = method.typed(vector=_VECTORS)
        typed, by_name = method.without("class_name"), method.required_up_to("class_name")
        if method.name in {"replace", "update"}:
            by_name = method.typed(uuid="_UUID_").required_up_to("uuid")
        else:
            yield typed.typed(data_object="queries.NeedsNoTenant")
            typed = replace(typed, self_type=self._ready)
            yield method.without("class_name").typed(data_object="wv.Model").required_keyword("tenant", "str | None")
        yield typed.typed(data_object="wv.Model")  # what is changed may know its tenant
        yield from self._of_any_class(
            by_name.typed(data_object="_PydanticModel_" + " | str" * (method.name != "add_data_object"))
        )
        yield from self._of_typed_class(by_name.typed(data_object="_KnownProperties", class_name="type[_SameClass]"))
        for item in self._classes:
            types = {"data_object": self._name(item, "Input"), "vector": _vectors(item)}
            yield from self._of_class(by_name.typed(**types), item)

    def _get(self, method: Signature) -> Iterator[Signature]:
        one, page = method.typed(uuid="_UUID_").required_up_to("uuid"), method.typed(uuid="None")
        for form, returns in [(one, "_SameClass | None"), *[(page, "list[_SameClass]")] * (method.name == "get")]:
            yield from self._of_typed_class(form.typed(returns).required_keyword("class_name", "type[_SameClass]"))
        for item in self._classes:
            yield from self._of_class(one.typed(f"{self._name(item, 'Object')} | None"), item)
            if method.name == "get":
                yield from self._of_class(page.typed(f"dicts.Page[{self._name(item, 'Object')}] | None"), item)

    def _many(self, method: Signature) -> Iterator[Signature]:
        yield from self._of_typed_class(_for_typed_class(method))
        for item in self._classes:
            types = {
                "where": self._name(item, "Where") + " | None" * method.type_of("where").endswith("None"),
                "vectors": f"bool | _Sequence_[{literal(item.vectors)}]",
                "properties": f"_Sequence_[{self._name(item, 'Names')}] | None",
            }
            yield from self._of_class(
                method.typed(method.returns.replace("typing.Any", self._name(item, "Object")), **types), item
            )

    def _updates(self, method: Signature) -> Iterator[Signature]:
        """Typed objects may know their tenant, so the call needs none."""
        yield _for_typed_class(method)
        changes = method.type_of("changes").replace("_A_", "wv.Model")
        for item in self._classes:
            yield method.typed(
                class_name=literal([item.name]), changes=changes, where=f"{self._name(item, 'Where')} | None"
            )

    def _by_class(self, method: Signature) -> Iterator[Signature]:
        if method.type_of("uuid").endswith("_Model_"):
            yield method.typed(class_name="None")  # an object may know its tenant
        yield from self._of_any_class(method.required_up_to("class_name"))

    def _reference(self, method: Signature) -> Iterator[Signature]:
        source = method.parameters[0].name
        name = source.replace("uuid", "class_name")
        yield method.typed(**{source: "wv.Model"})  # it may know its tenant
        if method.type_of(name).endswith("None"):
            yield method.typed(**{name: "None"})
        yield from self._of_any_class(method.required_up_to(name), name)

    @property
    def _ready(self) -> str:
        return f"{self._owner}[queries.Ready]"

    def _of_class(self, method: Signature, item: Class) -> Iterator[Signature]:
        named = method.typed(class_name=literal([item.name]))
        yield from self._with_tenant(named) if item.multi_tenant else [named]

    def _of_any_class(self, method: Signature, name: str = "class_name") -> Iterator[Signature]:
        yield method.typed(**{name: "_ClassWithoutTenants"})
        yield from self._with_tenant(method.typed(**{name: "_KnownClass"}))

    def _of_typed_class(self, method: Signature) -> Iterator[Signature]:
        """`method` is generic in `_SameClass`."""
        types = {
            item.name: re.sub(r"\b_SameClass\b", "_SameClassWithoutTenants", item.type) for item in method.parameters
        }
        yield method.typed(re.sub(r"\b_SameClass\b", "_SameClassWithoutTenants", method.returns), **types)
        yield from self._with_tenant(method)

    def _with_tenant(self, method: Signature) -> Iterator[Signature]:
        """A multi-tenant class needs a tenant from the call or from the client."""
        if not any(item.multi_tenant for item in self._classes):
            return
        yield method.required_keyword("tenant", "str | None")
        yield replace(method, self_type=self._ready)
        positions = [each.name for each in method.parameters if not each.is_keyword]
        if "tenant" in positions and (self._resource == "Batch" or len(positions) < 5):  # programs pass it by position
            yield method.required_up_to("tenant")


def _for_typed_class(method: Signature) -> Signature:
    types = {each.name: each.type.replace("_A_", "_SameClass") for each in method.parameters}
    types["where"] = types.get("where", "").replace("_Condition_[typing.Any]", "_Condition_[_SameClass]")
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
            properties="_Sequence_[_KnownProperty | _LinkTo_] | None",
        )
    subject, *classes = (each.name for each in method.parameters if "class_name" in each.name)
    types = {name: f"{method.type_of(name)} | {_ROUGH_STRING}" for name in (*_ENUMS, *classes)}
    # With this type it accepts no call.
    types[subject] = f"queries.UnknownClassOrWrongPropertiesOrNoTenant | {_ROUGH_STRING} | type[typing.Never]"
    if method.type_of("data_object"):
        types |= {"data_object": f"_KnownProperties | {_ROUGH_DICT}", "vector": _VECTORS}
    return method.typed(**types).required(subject, types[subject])


def _computed(method: Signature, *dicts: str) -> Iterator[Signature]:
    """Yield an overload for each name that the stub checks, and each of these dicts and lists, which takes it computed.

    The other arguments are checked as on a plain client, because they depend on the class.
    """
    strict = _strict(method)
    for item in method.parameters:
        if item.name != "class_name" and item.name not in dicts and item.type == strict.type_of(item.name):
            continue
        kinds = ["_BuiltDict_[_Computed_]" if item.name in dicts else "_Computed_"]
        if item.name == "properties" or item.type.startswith("_Sequence_"):
            kinds = ["_BuiltNames_[_Computed_]", *["_Computed_"] * (method.name != "export")]
        for kind in kinds:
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
