"""The files of `weaviate/classes/_typing/generated`: the clauses and the clients, once for each type checker."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import TYPE_CHECKING

from weaviate_codegen.stubs import clauses
from weaviate_codegen.stubs.methods import Methods
from weaviate_codegen.stubs.signatures import Checker, Sources, overloads

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping
    from pathlib import Path

    from weaviate_codegen.output import Files

RESOURCES = {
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

_HEADER = "# Made by `scripts/codegen`. Not to be edited: change the source and run it again.\n"
_TOP = '''\
"""{docstring}"""

# The methods take less than those that they override, and comparing each pair of overloads would take minutes.
# mypy: ignore-errors
'''
_CHOICE = '''\
"""Each type checker reads its own file. `by_checker.pyi` explains the conditions."""

from typing import Final

MYPY: Final = False
TYPE_CHECKING_WITH_PYREFLY: Final = False

if MYPY:
    if not TYPE_CHECKING_WITH_PYREFLY:
        from {0}_for_mypy import *
elif TYPE_CHECKING_WITH_PYREFLY or "ty" == "ty":
    from {0}_for_others import *
else:
    from {0}_for_pyright import *
'''
_TYPING = "weaviate.classes._typing"
_IMPORTS = {
    "collections.abc": "Sequence",
    "os": "PathLike",
    "typing": "Any Generic Literal Never ParamSpec Self TypeVar Unpack overload",
    "weaviate.aio.typed_queries": "AsyncTypedAggregate AsyncTypedGet",
    "weaviate.async_client": "AsyncClient AsyncRestT_co",
    "weaviate.classes.expressions": "Filterable Selectable Sized UseHasWordsOrFieldTokenization",
    "weaviate.classes.queries": "OtherText Row Selection TypedAggregate TypedGet",
    "weaviate.classes.record": "A Model Ref",
    "weaviate.client": "Client RestT_co",
    "weaviate.gql.searches": "HybridFusion",
    "weaviate.types": "UUID JsonObject PydanticModel SequenceNotStr",
    f"{_TYPING}.checks": "Unchecked",
    _TYPING: "checks dicts entries queries selections",
    f"{_TYPING}.for_{{checker}}": (
        "COMPUTED Additions AnySort BuiltDict BuiltNames BuiltNamesOr ByChecker Computed Either NameSelection NoTypo "
        "Or Rough UnknownClassOrWrongPropertiesOrNoTenant Unpacked Untyped Variable"
    ),
    f"{_TYPING}.for_pyright": (
        "ComputedDict ComputedDictsOr ComputedNamesOr FilterWithComputedOperator OperandsWithComputedOperator "
        "SortWithComputedOrder"
    ),
}
"""The names that overloads may use, beside those of the real signatures."""

_PARAMETERS = "_State, _ReadyClass, _Page"
"""Those of a resource: whether its client has a tenant, the classes that it takes without `tenant=`, and its page."""

_VARIABLES = """\
_State = TypeVar("_State", bound=queries.TenantMissing, covariant=True)
_ReadyClass = TypeVar("_ReadyClass", contravariant=True)
_Page = TypeVar("_Page", covariant=True)
_ClassWithoutTenants = TypeVar("_ClassWithoutTenants", bound=queries.NeedsNoTenant)
_Tenancy = TypeVar("_Tenancy", bound=queries.TenantMissing)
_P = ParamSpec("_P")
"""
_STRINGS = ("KnownName", "KnownVector", "Name", "Vector")
_OTHER_VARIABLES = (
    *("Checks", "Client", "Input", "KnownProperties", "KnownSelection", "Metrics", "MultiTenant"),
    *("Object", "Property", "Reference", "Row", "Selected", "Where"),
)


def generate(weaviate: Path, aio: Mapping[str, bytes]) -> Files:
    """Return the files for the package in the folder `weaviate`. `aio` has the new files of its folder `aio`."""

    def read(path: str) -> bytes:
        return aio[path.removeprefix("aio/")] if path.startswith("aio/") else weaviate.joinpath(path).read_bytes()

    texts = {"__init__.py": '"""The client and its clauses, as each type checker sees them."""\n'}
    for name, write in ("clauses", _clauses), ("clients", _clients):
        texts[f"{name}.pyi"] = _CHOICE.format(f"{_TYPING}.generated.{name}")
        texts |= {f"{name}_for_{checker.value}.pyi": write(Sources(read), checker) for checker in Checker}
    return {name: (_HEADER + text).encode() for name, text in texts.items()}


def _clauses(sources: Sources, checker: Checker) -> str:
    lines = [clauses.VARIABLES.rstrip(), *clauses.clause_classes(sources, checker)]
    return _module(
        "The clauses of queries. The clause table of the generator has their forms.", lines, sources, checker
    )


def _clients(sources: Sources, checker: Checker) -> str:
    lines = [
        _VARIABLES.rstrip(),
        *(f'_{name} = TypeVar("_{name}", bound=str)' for name in _STRINGS),
        *(f'_{name} = TypeVar("_{name}")' for name in _OTHER_VARIABLES),
    ]
    for prefix in "", "Async":
        for name in RESOURCES:
            lines += _resource(name, prefix, sources, checker)
        lines += _client(prefix, sources, checker)
    return _module("The clients and their resources. `entries.pyi` explains the pages.", lines, sources, checker)


def _resource(name: str, prefix: str, sources: Sources, checker: Checker) -> Iterator[str]:
    resource = "entries.Resource[_State, _Page], " * (checker is Checker.MYPY)
    yield f"\nclass {prefix}Checked{name}({prefix}{name}, {resource}Generic[{_PARAMETERS}]):"
    for inner, (_, _, place) in RESOURCES.items():
        if place.startswith(f"{name}."):
            yield f"    {place.partition('.')[2]}: {prefix}Checked{inner}[{_PARAMETERS}]"
    methods = Methods(name, prefix, checker)
    for method, definitions in sources.methods(RESOURCES[name][bool(prefix)], f"{prefix}{name}").items():
        signatures = methods.signatures(definitions)
        yield from overloads(signatures, checker)
        if method == "configure":
            yield from overloads([replace(each, name="__call__") for each in signatures], checker)


def _client(prefix: str, sources: Sources, checker: Checker) -> Iterator[str]:
    rest = f"{prefix}RestT_co"
    options = sources.methods("client", "BaseClient")["with_options"][-1]
    with_tenant = options.required_keyword("tenant", "str").on("entries.HasTenantClient[_Client]")
    without_tenant = options.required_keyword("tenant", "str | None").on("entries.HasTypedClient[_Client]")
    yield f"\nclass {prefix}CheckedClient({prefix}Client[{rest}]):"
    yield f"    def __rest__(self, api: {rest}, /) -> {rest}: ..."
    yield from overloads(
        [with_tenant.typed("_Client"), without_tenant.typed("_Client"), options.without("tenant")], checker
    )


def _module(docstring: str, lines: Iterable[str], sources: Sources, checker: Checker) -> str:
    """Return a stub with these lines, which imports the names that they use."""
    body = "\n".join(lines) + "\n"
    homes = sources.homes | {
        name: home.format(checker=checker.value) for home, names in _IMPORTS.items() for name in names.split()
    }
    used = set(re.findall(r"(?<![\w.])\w+", re.sub(r'(?s)""".*?"""', "", body)))
    imports = sorted(
        f"import {name}\n" if home == name else f"from {home} import {name}\n"
        for name, home in homes.items()
        if name in used
    )
    return f"{_TOP.format(docstring=docstring)}\n{''.join(imports)}\n{body}"
