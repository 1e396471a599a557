"""The methods of `TypedClient`: those of the client, with strict enums, and overloads for the classes of a schema.

A method for objects has generic overloads for typed classes, some for each place of a page (see `entries.pyi`), one for
errors, and one for each argument that may be computed.
"""

from __future__ import annotations

import re
from dataclasses import replace
from typing import TYPE_CHECKING

from weaviate_codegen.stubs.signatures import Checker, Parameter

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Sequence

    from weaviate_codegen.stubs.signatures import Signature

PLACES = ("First", "Second", "Third", "Fourth", "Fifth", "Sixth", "Seventh", "Eighth")

_READY, _MISSING = "queries.Ready", "queries.TenantMissing"
_TENANCIES = ("WithoutTenants", _READY), ("WithTenants", "_State")
_SCHEMA = ("_KnownName", "_MultiTenant", "_Reference", "_KnownVector", "_KnownProperties", "_KnownSelection")
_QUERIED = "entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]"
_READ = "entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]"
_WRITTEN = "entries.Written[_Tenancy, _Name, _Input, _Vector]"

_SELECTED = "_Selected | dicts.Selected"
_KNOWN_CLASS = "_KnownName | type[Model]"
_FILE = "str | PathLike[str]"
_BY_WORDS = "UseHasWordsOrFieldTokenization"
"""The kind of a filter that compares a text by `==` in a `--strict` module."""

_SELECTS = "A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result"
_VECTORS = "dicts.Vectors[_KnownVector] | None"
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
        written = self._for_objects(definitions, writers[key]) if key in writers else self._for_others(key, definitions)
        written = [self._reading_names(replace(each, docstring=definitions[-1].docstring)) for each in written]
        if self._checker is Checker.MYPY and key in writers:
            # With a plain `self`, mypy would read the names of all classes at each call.
            return [each.on(each.self_type or "object") for each in written]
        return written

    def _for_objects(
        self, definitions: Sequence[Signature], writer: Callable[[Signature], Iterator[Signature]]
    ) -> list[Signature]:
        """Return the overloads of a method that reads or writes the objects of a class."""
        implementation = definitions[-1].replaced(f"A, {_BY_WORDS}", "A").replaced(f"Any, {_BY_WORDS}", "Any")
        method, by_name = _strict(implementation), implementation.typed(definitions[-2:][0].returns)
        dicts = ("data_object", "vector") if method.type_of("data_object") else ("where", "properties")
        computed = list(self._computed(by_name, *dicts))
        of_any_name = [each for each in computed if each.type_of("class_name") == "Computed"]
        others = [form for each in computed if each not in of_any_name for form in self._of_written_class(each)]
        written = list(writer(method))
        start = self._place_of_unchecked(written)
        if self._checker is Checker.OTHERS:  # for these, a written name is computed too
            unchecked = [each.typed(class_name="Unchecked") for each in of_any_name]
            return [*written[:start], *unchecked, *written[start:], *others, *of_any_name]
        written += self._for_errors(method)
        checking = [*written[:start], *of_any_name, *written[start:], *others]
        return [*self._page_mark(method), *checking, *self._for_editors(method)]

    def _page_mark(self, method: Signature) -> Iterator[Signature]:
        """Yield a first overload that tells mypy that the methods of two pages differ. No call reaches it.

        mypy simplifies the union of these methods at each call. Without this overload, it would compare all overloads
        of all pages with each other, which takes a minute for 200 classes.
        """
        if self._checker is Checker.MYPY:
            mark = replace(method, parameters=(Parameter("page", "Never", None, is_keyword=True),), returns="_Page")
            yield mark.on(self._self(page="entries.OneOfSeveral"))

    def _place_of_unchecked(self, written: Sequence[Signature]) -> int:
        """Return the index of the overload for `unchecked(name)`, which must come before all others that take it.

        It fits every name. It also fits the protocols of typed classes, except in pyright. Editors show the first
        overload, so that stays first if it needs typed properties.
        """
        if self._checker is Checker.MYPY:
            return 0
        if self._checker is Checker.OTHERS and self._resource == "Query":
            return 1 if written[0].type_of("properties") else 0
        return next((index for index, each in enumerate(written) if "_Name" in str(each)), len(written))

    def _for_others(self, key: str, definitions: Sequence[Signature]) -> list[Signature]:
        declared, method = list(definitions[:-1] or definitions), _strict(definitions[-1])
        if key in _DEFINITIONS:
            name, *types = _DEFINITIONS[key]
            exact = [method.typed(**{name: type_}) for type_ in types]
            if self._checker is Checker.MYPY:
                exact.append(method.typed(class_name=f"{_KNOWN_CLASS} | Rough", **{name: f"{types[-1]} | Either | Or"}))
            if self._checker is Checker.PYRIGHT and len(method.parameters) == 1:  # so no class name is computed
                return [*exact[:-1], method.typed(**{name: "ComputedDict[Computed]"}), exact[-1]]
            return [*exact, *self._computed(definitions[-1], name)]
        changed = [_strict(each) for each in declared]
        if changed == declared or key == "Schema.exists":
            return []
        if method.type_of("backend"):
            changed = [each.typed(backend="dicts.Backend | Rough") for each in changed]
        return [*changed, *(signature for each in declared for signature in self._computed(each))]

    # The methods for objects

    def _query(self, method: Signature) -> Iterator[Signature]:
        kind, selected = method.name.title(), "Selection[A] | None"
        typed = f"{self._prefix}Typed{kind}"
        types = "A, _Vector" + ", A, Never" * (kind == "Get")
        if kind == "Get":
            yield from self._selecting(method)
        for suffix, state in _TENANCIES:
            class_name = self._class(f"queries.CheckedClass{suffix}[A, _Vector, _Checks]")
            yield method.typed(f"{typed}[{types}, {state}, _Checks]", class_name=class_name, properties=selected)
        yield method.typed(f"{typed}[A]", class_name="type[A]", properties=selected)
        row = "_Row" if kind == "Get" else "_Metrics"
        by_name = method.typed(
            f"queries.{self._prefix}{kind}ByName[_Tenancy, _Name, {row}, _Checks]", class_name="_Name"
        )
        for place in PLACES:
            of_class = by_name.on(self._self(page=f"entries.{place}[{_QUERIED}]"))
            yield of_class.optional("properties", f"NameSelection[{_SELECTED}]", "...")
            if kind == "Get" and self._checker is Checker.PYRIGHT:  # see `NameSelection`
                yield from _with_one_name(of_class)
        yield self._elsewhere(method)

    def _selecting(self, method: Signature) -> Iterator[Signature]:
        """Yield the overloads of `get` that read the selection, for the classes of a `--strict` module."""
        for suffix, state in _TENANCIES:
            query = f"selections.{self._prefix}SelectedGet[A, _Vector, selections.Result, Never, {state}, _Checks]"
            selects = method.typed(query, class_name=self._class(f"selections.Selects{suffix}[{_SELECTS}]"))
            yield selects.required("properties", "selections.Items[selections.Owner, selections.Tag]")
            default = f"selections.HasDefault{suffix}[A, _Vector, _Checks, selections.Result]"
            yield method.typed(query, class_name=self._class(default), properties="None")

    def _write(self, method: Signature) -> Iterator[Signature]:
        method = method.typed(vector=_VECTORS)
        typed, by_name = method.without("class_name"), method.required_up_to("class_name")
        if method.name in {"replace", "update"}:
            by_name = method.typed(uuid="UUID").required_up_to("uuid")
            yield typed.typed(data_object="Model")  # an object that is changed may know its tenant
        else:
            yield typed.typed(data_object="queries.NeedsNoTenant")
            yield from self._with_tenant(typed.typed(data_object="Model"))
        others = "PydanticModel" + f" | {_FILE}" * (method.name != "add_data_object")
        yield from self._of_any_class(by_name.typed(data_object=others, class_name=_KNOWN_CLASS))
        yield from self._by_name(_WRITTEN, by_name.typed(data_object="_Input", vector="dicts.Vectors[_Vector] | None"))
        yield self._elsewhere(by_name)
        # This dict has all properties of the schema. In a generic method, mypy would infer from each of them.
        known = by_name.typed(data_object="_KnownProperties")
        yield known.typed(class_name="type[queries.NeedsNoTenant]")
        yield from self._with_tenant(known.typed(class_name="type[Model]"))

    def _get(self, method: Signature) -> Iterator[Signature]:
        forms = [(method.typed(uuid="UUID").required_up_to("uuid"), "A | None", "_Object | None")]
        if method.name == "get":
            forms.append((method.typed(uuid="None"), "list[A]", "dicts.Page[_Object] | None"))
        for form, typed, _ in forms:
            yield from self._of_typed_class(form.typed(typed).required_keyword("class_name", "type[A]"))
        for form, _, stored in forms:
            yield from self._by_name(_READ, form.typed(stored))
        yield self._elsewhere(method)

    def _many(self, method: Signature) -> Iterator[Signature]:
        for form in _with_exact(_for_typed_class(method)):
            if method.type_of("properties"):
                yield from self._with_selection(form)
            yield from self._of_typed_class(form)
        types = {
            "where": "_Where" + " | None" * method.type_of("where").endswith("None"),
            "vectors": "bool | Sequence[_Vector]",
            "properties": "Sequence[_Property] | None",
        }
        yield from self._by_name(_READ, method.typed(method.returns.replace("Any", "_Object"), **types))
        yield self._elsewhere(method)

    def _with_selection(self, method: Signature) -> Iterator[Signature]:
        """Yield the overloads whose objects know their properties, for the classes of a `--strict` module."""
        method = method.typed(method.returns.replace("[A]", "[selections.Result]"))
        method = method.required_keyword("properties", "selections.ItemList[selections.Owner, selections.Tag]")
        yield method.typed(class_name=self._class(f"selections.SelectsWithoutTenants[{_SELECTS}]"))
        yield from self._with_tenant(method.typed(class_name=self._class(f"selections.Selects[{_SELECTS}]")))

    def _updates(self, method: Signature) -> Iterator[Signature]:
        """Typed objects may know their tenant, so the call needs none."""
        yield from _with_exact(_for_typed_class(method))
        changes = re.sub(r"\bA\b", "Model", method.type_of("changes"))
        by_name = method.replaced("A", "Any").typed(class_name="_Name", changes=changes, where="_Where | None")
        yield from (by_name.on(self._self(page=f"entries.{place}[{_READ}]")) for place in PLACES)
        yield self._elsewhere(method)

    def _import(self, method: Signature) -> Iterator[Signature]:
        by_property = method.required_keyword("uuid", "Selectable[A]")
        yield from self._of_any_class(method.required("class_name", _KNOWN_CLASS).typed(uuid="UuidSource"))
        yield from self._of_typed_class(by_property.typed(class_name="type[A]"))
        yield by_property.typed(class_name="_KnownName", uuid="Selectable[Any]")

    def _reference(self, method: Signature) -> Iterator[Signature]:
        source = method.parameters[0].name
        yield method.typed(**{source: "Model"})  # it may know its tenant
        yield from self._of_any_class(method, source.replace("uuid", "class_name"))

    # Classes and their tenants

    def _by_name(self, entry: str, method: Signature) -> Iterator[Signature]:
        """Yield the overloads for each place of a page. `method` has the variables of `entry`."""
        named = method.typed(class_name="_Name")
        for place in PLACES:
            page = f"entries.{place}[{entry}]"
            yield named.on(self._self(page=page.replace("_Tenancy", _READY)))
            for form in self._given_tenant(named):
                yield form.on(self._self(page=page.replace("_Tenancy", _MISSING)))

    def _elsewhere(self, method: Signature) -> Signature:
        """Return the overload for a class that another page checks."""
        anything = method.typed("Never", **{each.name: "object" for each in method.parameters if "*" not in each.name})
        return replace(anything.typed(class_name="_Name"), is_async=False).on(
            self._self(page="entries.Elsewhere[_Name]")
        )

    def _of_any_class(self, method: Signature, name: str = "class_name") -> Iterator[Signature]:
        """Without a class, an object may know its tenant."""
        yield method.typed(**{name: method.type_of(name).replace(_KNOWN_CLASS, "_ReadyClass")})
        yield from self._given_tenant(method.required(name, _KNOWN_CLASS))

    def _of_typed_class(self, method: Signature) -> Iterator[Signature]:
        """`method` is generic in `A`."""
        yield method.replaced("A", "_ClassWithoutTenants")
        yield from self._with_tenant(method)

    def _with_tenant(self, method: Signature) -> Iterator[Signature]:
        """A multi-tenant class needs a tenant from the call or from the client."""
        yield method.on(self._self(_READY))
        yield from self._given_tenant(method)

    def _given_tenant(self, method: Signature) -> Iterator[Signature]:
        yield method.required_keyword("tenant", "str | None")
        positions = [each.name for each in method.parameters if not each.is_keyword]
        if "tenant" in positions and (self._resource == "Batch" or len(positions) < 5):  # programs pass it by position
            yield method.required_up_to("tenant")

    def _class(self, protocol: str) -> str:
        """Return the type of a class that fits a protocol. In pyright, `unchecked(name)` would fit the protocol."""
        return f"type[{protocol}]" if self._checker is Checker.PYRIGHT else protocol

    def _self(self, state: str = _MISSING, page: str = "object") -> str:
        """Return the type of `self` on a client with this state and page. The default state takes both."""
        if self._checker is Checker.MYPY:  # with the resource's own class, mypy would compare the types twice
            return f"entries.Resource[{state}, {page}]"
        return f"{self._prefix}Checked{self._resource}[{state}, Any, {page}]"

    def _reading_names(self, method: Signature) -> Signature:
        """Let an overload read those names of the whole schema that it uses. Reading the others would cost time."""
        used = set(re.findall(r"\w+", str(method)))
        if used.isdisjoint(_SCHEMA):
            return method
        schema = f"entries.Schema[{', '.join(name if name in used else 'Any' for name in _SCHEMA)}]"
        return method.on(self._self(_READY if method.self_type else _MISSING, schema))

    # Computed arguments and errors

    def _computed(self, method: Signature, *dicts: str) -> Iterator[Signature]:
        """Yield an overload for each checked name, and each of these dicts and lists, which takes it computed.

        The other arguments are checked as on a plain client, because they depend on the class.
        """
        strict = _strict(method)
        for item in method.parameters:
            is_class = item.name == "class_name" and item.type != "None"
            if not is_class and item.name not in dicts and item.type == strict.type_of(item.name):
                continue
            kind = "BuiltDict[Computed]" if item.name in dicts else "Computed"
            if item.name == "properties" or item.type.startswith("Sequence"):
                kind = "BuiltNames[Computed]" + " | Computed" * (method.name not in {"export", "iterate"})
            form = method.required(item.name, kind)
            if item.name == "data_object" and self._checker is not Checker.OTHERS:
                form = form.typed(vector=_VECTORS)  # an empty dict fits, though it is not computed
            if item.name != "class_name":  # the class may be a typed one
                form = form.typed(method.returns.replace("JsonObject", "Any"))
            yield form.for_computed(self._checker)

    def _of_written_class(self, method: Signature) -> Iterator[Signature]:
        """Let an overload for another computed argument ask for the tenant, unless objects may know theirs."""
        asks = method.type_of("class_name") and method.name != "update_objects"
        if self._resource == "Query":
            yield method.typed(f"queries.{self._prefix}UncheckedGet[_State]", class_name="_MultiTenant")
        elif asks and self._checker is Checker.PYRIGHT:
            yield method.on(self._self(_READY))
            optional = " | None" * method.type_of("class_name").endswith("None")
            method = method.typed(class_name=f"_ReadyClass | type[Model] | queries.ClassOrNoTenant{optional}")
            method = method.optional("tenant", "str | None | queries.ClassOrNoTenant", "queries.NO_TENANT")
        yield method

    def _for_errors(self, method: Signature) -> Iterator[Signature]:
        """Yield an overload for all classes, with which checkers name the wrong argument of a call that fits no other.

        mypy reports the errors of the first overload that fits if literals are strings and type arguments are ignored.
        """
        if self._resource == "Query":
            if self._checker is Checker.MYPY:
                types = {"class_name": "_KnownName | Rough", "properties": "_KnownSelection | None"}
                yield method.typed("queries.UnknownClassOrProperty", **types)
            return
        subject, *classes = (each.name for each in method.parameters if "class_name" in each.name)
        types = {name: f"{method.type_of(name)} | Rough" for name in (*_ENUMS, *classes)}
        types[subject] = "UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never]"  # so it accepts no call
        if method.type_of("data_object"):
            rough = " | Either | Or" * (self._checker is Checker.MYPY)
            types |= {"data_object": f"_KnownProperties{rough}", "vector": _VECTORS}
        yield method.typed(**types).required(subject, types[subject])

    def _for_editors(self, method: Signature) -> Iterator[Signature]:
        """Yield the overload of `get` from which pyright takes completions and errors. No right call reaches it."""
        if self._checker is Checker.PYRIGHT and (self._resource, method.name) == ("Query", "get"):
            given = (
                Parameter("*args", "_P.args", None, is_keyword=False),
                Parameter("**kwargs", "_P.kwargs", None, True),
            )
            completing = replace(method, parameters=given, returns="queries.UnknownClassOrProperty")
            yield completing.on(self._self(page="entries.Completes[_P]"))


def _with_one_name(get: Signature) -> Iterator[Signature]:
    """Yield the overloads of `get` for a single property name or None.

    At a positional parameter, pyright completes the names of all overloads together. It skips an unpacked tuple.
    """
    positional = Parameter("*properties", f"*tuple[{_SELECTED} | None]", None, is_keyword=False)
    yield replace(get, parameters=(*get.without("properties").parameters, positional))
    yield get.required_keyword("properties", f"{_SELECTED} | None")


def _with_exact(method: Signature) -> Iterator[Signature]:
    """Yield a method for a typed class, and its form for `exact=True`, which takes `==` on every text."""
    yield method
    where = method.type_of("where").replace("Condition[A]", f"Condition[A, {_BY_WORDS}]")
    yield method.typed(where=where).required_keyword("exact", "Literal[True]")


def _for_typed_class(method: Signature) -> Signature:
    method = method.replaced("Condition[Any]", "Condition[A]")
    method = method.replaced("Selectable[Any]", "Selectable[A]")
    return method.typed(method.returns.replace("Any", "A"), class_name="type[A]")


def _strict(method: Signature) -> Signature:
    method = method.replaced("ClassName", _KNOWN_CLASS)
    enums = {
        name: re.sub(r"(ConsistencyLevel \| )?\bstr\b", type_, method.type_of(name)) for name, type_ in _ENUMS.items()
    }
    return method.typed(**enums)
