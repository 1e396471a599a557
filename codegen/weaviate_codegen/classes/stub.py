"""`--client`: the stub file that type checkers read in place of the module. It also declares `TypedClient`."""

from __future__ import annotations

import hashlib
import json
import re
from dataclasses import replace
from typing import TYPE_CHECKING

from weaviate_codegen.classes.api_package import api_import, api_of, check_api, rest_types
from weaviate_codegen.classes.class_settings import stored_name
from weaviate_codegen.classes.module import class_sources, is_strict, literal, module, read_module
from weaviate_codegen.classes.module_check import differences
from weaviate_codegen.classes.signatures import Sources
from weaviate_codegen.classes.stub_dicts import Dicts, is_plain, kind_of
from weaviate_codegen.classes.stub_methods import READY, Methods
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.output import header, replace_file

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Sequence
    from pathlib import Path

    from weaviate_codegen.classes.schema import Class
    from weaviate_codegen.classes.signatures import Signature

_TOP = '''\
"""Typed classes and `TypedClient`. Type checkers and editors read this file, Python reads the module beside it."""

# The methods take less than those that they override, and comparing each pair of overloads would take minutes.
# mypy: ignore-errors
# pyright: basic, reportIncompatibleMethodOverride=false, reportIncompatibleVariableOverride=false
# pyright: reportOverlappingOverload=false, reportInvalidTypeVarUse=false, reportPrivateImportUsage=false
# pyright: reportRedeclaration=false, reportGeneralTypeIssues=false
# ruff: noqa: PGH004
# ruff: noqa
# fmt: off

import datetime
import typing

from weaviate import classes as wv
from weaviate.classes.stub_types import dicts, queries
'''
_STRICT_IMPORT = "from weaviate.classes.stub_types import selected\n"
_IMPORTS = {
    "collections.abc": ("Coroutine", "Sequence"),
    "os": ("PathLike",),
    "typing_extensions": ("ReadOnly", "TypedDict", "TypeVar"),
    "weaviate.async_client": ("AsyncClient", "AsyncRestT_co"),
    "weaviate.classes": ("COMPUTED", "BuiltDict", "BuiltNames", "Computed", "Selection"),
    "weaviate.client": ("Client", "RestT_co"),
    "weaviate.gql.get": ("LinkTo",),
    "weaviate.types": ("UUID", "PydanticModel", "SequenceNotStr"),
}
_RESOURCES = {
    "Backup": ("backup.backup", "aio.backup", "Client.backup"),
    "Batch": ("batch.crud_batch", "aio.batch", "Client.batch"),
    "Cluster": ("cluster.cluster", "aio.cluster", "Client.cluster"),
    "Reference": ("data.references.crud_references", "aio.data", "DataObject.reference"),
    "DataObject": ("data.crud_data", "aio.data", "Client.data_object"),
    "Query": ("gql.query", "aio.query", "Client.query"),
    "Property": ("schema.properties.crud_properties", "aio.schema", "Schema.property"),
    "Schema": ("schema.crud_schema", "aio.schema", "Client.schema"),
}
"""The modules of each resource, blocking and for asyncio, and the attribute that holds it."""

_VARIABLES = """\
_State = _TypeVar_("_State", bound=queries.TenantMissing, covariant=True)
_ReadyClass = _TypeVar_("_ReadyClass", contravariant=True)
_Result = _TypeVar_("_Result", covariant=True)
_Rows = _TypeVar_("_Rows", contravariant=True)
_AnyState = _TypeVar_("_AnyState", bound=queries.TenantMissing, default=typing.Any)
_SameClass = _TypeVar_("_SameClass", bound=wv.Model)
_SameClassWithoutTenants = _TypeVar_("_SameClassWithoutTenants", bound=queries.NeedsNoTenant)
_Vector = _TypeVar_("_Vector", bound=str)
_Checks = _TypeVar_("_Checks")
"""
_PARAMETERS = "_State, _ReadyClass"
"""Those of a resource: whether its client has a tenant, and the classes that it takes without `tenant=`."""
_LONGEST_LIST = 1500
"""The characters that fit into a message beside the rest, on a screen of 24 lines."""
_DEFINITIONS = ("ClassDefinition", "PropertyDefinition", "SchemaDefinition")
_CLIENTS = ("AsyncTenantClient", "AsyncTypedClient", "TenantClient", "TypedClient")


def write_module(
    out: Path, classes: Sequence[Class], *, with_client: bool, api: str | None = None, strict: bool = False
) -> None:
    """Write the module, and its stub. A module that has a stub keeps it, because an outdated one would hide it."""
    if is_strict(read_module(out)) or strict:  # reading refuses a file that was not generated
        classes = [replace(item, is_strict=True) for item in classes]
    beside = out.with_suffix(".pyi")
    if with_client := with_client or api is not None or _is_generated(beside):
        earlier = api_of(read_module(beside) or "")
        if api := api or earlier:
            check_api(api, beside)
        replace_file(beside, stub(classes, api).encode())
    replace_file(out, module(classes, with_client=with_client, api=api).encode())


def check_module(
    out: Path, classes: Sequence[Class], *, with_client: bool, api: str | None = None, strict: bool = False
) -> list[str]:
    """Return a line for each difference between the schema and the module, or its stub."""
    old, beside = read_module(out), out.with_suffix(".pyi")
    lines = [f"missing  {out}"] if old is None else differences(old, module(classes))
    if old is not None and strict and not is_strict(old):
        lines.append(f"{out} was generated without --strict")
    if lines or not (with_client or api or _is_generated(beside)):
        return lines
    text = read_module(beside)
    if text is None:
        return [f"missing  {beside}"]
    return [] if _digest(classes) in text and api in {None, api_of(text)} else [f"differs  {beside}"]


def _is_generated(path: Path) -> bool:
    return path.is_file() and path.read_bytes().startswith(header("classes").rstrip().encode())


def _digest(classes: Sequence[Class]) -> str:
    """Return a line that changes with what a stub says about the schema, and not with the generator's version."""
    facts = [
        (item.name, item.vectors, item.multi_tenant, sorted((each.attribute, each.type) for each in part.properties))
        for item in classes
        for part in item.parts
    ]
    required = [
        (part.identifier, each.name)
        for item in classes
        for part in item.parts
        for each in part.properties
        if each.is_required
    ]
    return f"# Schema: {hashlib.sha256(repr([*facts, *required]).encode()).hexdigest()[:16]}\n"


def stub(classes: Sequence[Class], api: str | None = None) -> str:
    """Return the source code of the stub. `api` is the package with the types of queries, or None for the installed."""
    if taken := sorted({each.identifier for item in classes for each in item.parts} & set(_CLIENTS)):
        raise CodegenError(f"--client needs the name {taken[0]}, which a class has: leave it out of the schema's file")
    sources, dicts = Sources(), Dicts(classes)
    for home, names in _IMPORTS.items():
        for name in names:
            sources.imported(home, name)
    parts = [part for item in classes for part in class_sources(item, is_stub=True)]
    parts.append(_VARIABLES)
    parts += dicts.sections()
    parts.append("\n".join([*_schema_names(classes, dicts), dicts.any_input()]) + "\n")
    parts += ["\n".join(_resources(name, sources, classes, dicts)) + "\n" for name in _RESOURCES]
    parts += ["\n".join(_clients(prefix, sources)) + "\n" for prefix in ("", "Async")]
    body = "\n".join(parts)
    used = set(re.findall(r"\b_\w+_\b", body))
    imports = "".join(sorted(f"{line}\n" for name, line in sources.imports.items() if name in used))
    if any(item.is_strict for item in classes):
        imports = _STRICT_IMPORT + imports
    return f"{header('classes')}{_digest(classes)}{_TOP}{api_import(api)}{imports}{rest_types(api)}\n{body}"


def _schema_names(classes: Sequence[Class], dicts: Dicts) -> Iterator[str]:
    references = (
        stored_name(each.name) for item in classes for each in item.properties if kind_of(each) == "reference"
    )
    taken = {each.identifier for item in classes for each in item.parts}
    yield "verify: wv.Verifier"
    yield f"_KnownName: typing.TypeAlias = {literal(item.name for item in classes)}"
    yield "_KnownClass: typing.TypeAlias = _KnownName | type[wv.Model]"
    without = literal(item.name for item in classes if not item.multi_tenant)
    yield f"_ClassWithoutTenants: typing.TypeAlias = {without} | type[queries.NeedsNoTenant]"
    yield '_NeedsTenant = _TypeVar_("_NeedsTenant", _KnownName, queries.NoTenant)'
    yield f"_KnownSelection: typing.TypeAlias = {_known_selection(classes)}"
    choices = [f"{literal([item.name])} | {dicts.name(item, 'Property')}" for item in classes]
    choices += ["bytes", "int"]  # a variable needs at least two
    yield f'_ClassAndProperties = _TypeVar_("_ClassAndProperties", {", ".join(choices)})'
    vectors = literal(["", *(name for item in classes for name in item.vectors)])
    yield f"_KnownVector: typing.TypeAlias = {vectors}"
    yield f"_ReferenceName: typing.TypeAlias = {literal(references)}"
    yield from (f"{name}: typing.TypeAlias = dicts.{name}[_KnownName]" for name in _DEFINITIONS if name not in taken)


def _known_selection(classes: Sequence[Class]) -> str:
    """Return the type with which mypy reports a wrong selection. To name the wrong item, it lists all right ones."""
    names = literal(stored_name(each.name) for item in classes for each in item.properties if is_plain(each))
    if len(names) > _LONGEST_LIST:
        return "_Sequence_[queries.UnknownClassOrProperty] | _Sequence_[_LinkTo_]"
    return f"_Sequence_[{names} | _LinkTo_]"


def _resources(name: str, sources: Sources, classes: Sequence[Class], dicts: Dicts) -> Iterator[str]:
    """Yield a resource for both clients.

    Each method for objects is in a base class, which the clients share where they can. pyright takes minutes to
    compare such overloads with an overridden method, but does not compare base classes.
    """
    written: dict[tuple[Signature, ...], str] = {}
    for prefix in "", "Async":
        owner, methods = f"_{prefix}{name}", Methods(name, prefix, classes, dicts)
        bases: list[str] = []
        lines = list(_attributes(name, prefix, _PARAMETERS))
        for method, definitions in sources.methods(_RESOURCES[name][bool(prefix)], f"{prefix}{name}").items():
            if for_objects := methods.for_objects(definitions):
                signatures, arguments = _for_both_clients(for_objects)
                if signatures not in written:
                    written[signatures] = owner + method.title().replace("_", "")
                    yield from _base(written[signatures], arguments, signatures)
                bases.append(f"{written[signatures]}[{', '.join([_PARAMETERS, *arguments.values()])}]")
            else:
                others = methods.for_others(definitions)
                lines += _method(others)
                lines += _method([replace(each, name="__call__") for each in others if method == "configure"])
        yield f"class {owner}({', '.join([*bases, f'{owner}_', f'typing.Generic[{_PARAMETERS}]'])}):"
        yield from lines or ["    pass"]


def _for_both_clients(signatures: Sequence[Signature]) -> tuple[tuple[Signature, ...], dict[str, str]]:
    """Return overloads with variables where the two clients differ, and the value of each variable."""
    first, arguments = signatures[0], dict[str, str]()
    if rows := re.search(r"_(Async)?Objects_", str(first)):
        arguments["_Rows"] = rows[0]
        signatures = [each.replaced(rows[0], "_Rows") for each in signatures]
    if all(each.returns == first.returns for each in signatures):
        awaited = f"_Coroutine_[typing.Any, typing.Any, {first.returns}]"
        arguments["_Result"] = awaited if first.is_async else first.returns
        signatures = [replace(each, returns="_Result", is_async=False) for each in signatures]
    return tuple(signatures), arguments


def _base(name: str, variables: Collection[str], signatures: Sequence[Signature]) -> Iterator[str]:
    """Yield a class with one method. Editors find the docstring of the client only for a method that overrides it."""
    ready = f"{name}[queries.Ready, typing.Any{', typing.Any' * len(variables)}]"
    overloads = [replace(each, self_type=ready) if each.self_type == READY else each for each in signatures]
    first, second, *others = _method(overloads)
    yield f"class {name}(typing.Generic[{', '.join([_PARAMETERS, *variables])}]):"
    yield from (first, second.removesuffix("...") + json.dumps(signatures[0].docstring), *others)


def _attributes(owner: str, prefix: str, arguments: str) -> Iterator[str]:
    for name, (_, _, place) in _RESOURCES.items():
        if place.startswith(f"{owner}."):
            # mypy spells out the arguments for each overload that doesn't fit, and queries need no list of classes.
            # With `Any` in its place, mypy 2.5 takes the overloads for ambiguous, and a query is `Any`.
            given = f"{arguments.partition(',')[0]}, str" if name == "Query" else arguments
            yield f"    {place.partition('.')[2]}: _{prefix}{name}[{given}]"


def _method(signatures: Sequence[Signature]) -> Iterator[str]:
    for signature in signatures:
        if len(signatures) > 1:
            yield "    @typing.overload"
        yield f"    {signature}"


def _clients(prefix: str, sources: Sources) -> Iterator[str]:
    rest = f"[_{prefix}RestT_co_]"
    options = sources.methods("client", "BaseClient")["with_options"][-1]
    yield f"class {prefix}TypedClient(_{prefix}Client_{rest}):"
    yield f'    """`weaviate.{prefix}Client`, whose calls are checked against the schema."""'
    yield from _attributes("Client", prefix, "queries.TenantMissing, _ClassWithoutTenants")
    yield f"    rest: _{prefix}Rest_"
    yield f"    def __rest__(self, api: _{prefix}RestT_co_, /) -> _{prefix}RestT_co_: ..."
    with_tenant = options.required_keyword("tenant", "str").typed(f"{prefix}TenantClient{rest}")
    without_tenant = options.required_keyword("tenant", "str | None").typed(f"{prefix}TypedClient{rest}")
    yield from _method([with_tenant, without_tenant, options.without("tenant")])
    yield f"\nclass {prefix}TenantClient({prefix}TypedClient{rest}):"
    yield '    """The result of `client.with_options(tenant=...)`, for annotations."""'
    yield from _attributes("Client", prefix, "queries.Ready, _KnownClass")
