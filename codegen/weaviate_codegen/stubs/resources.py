"""The resources of `TypedClient`, such as `client.query`, as one type checker sees them.

`_typing/tables.pyi` explains how a method joins its signature, the check for a tenant, and a table of the user's stub.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, NamedTuple

from weaviate_codegen.stubs.methods import Methods
from weaviate_codegen.stubs.signatures import Checker, overloads
from weaviate_codegen.stubs.tenant_checks import NEEDS_TENANT, tenant_checks
from weaviate_codegen.wrapping import wrap

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from weaviate_codegen.stubs.signatures import Signature, Sources


class Resource(NamedTuple):
    """The modules of a resource, blocking and for asyncio, the attribute that holds it, and its type parameters.

    Stubs give these parameters by position, so a new one comes last and has a default.
    """

    modules: tuple[str, str]
    place: str
    parameters: str = "_KnownName"


_NAMES = "_KnownName, _Untenanted, _Reference"
RESOURCES = {
    "Backup": Resource(("backup.backup", "aio.backup"), "Client.backup"),
    "Batch": Resource(("batch.crud_batch", "aio.batch"), "Client.batch", f"{_NAMES}, _Writes, _Deletes, _Updates"),
    "Cluster": Resource(("cluster.cluster", "aio.cluster"), "Client.cluster"),
    "Reference": Resource(("data.references.crud_references", "aio.data"), "DataObject.reference", _NAMES),
    "DataObject": Resource(
        ("data.crud_data", "aio.data"),
        "Client.data_object",
        f"{_NAMES}, _Writes, _Objects, _Iterations, _Exports",
    ),
    "Query": Resource(("gql.query", "aio.query"), "Client.query", "_State, _Gets, _Aggregates, _Selections"),
    "Property": Resource(("schema.properties.crud_properties", "aio.schema"), "Schema.property"),
    "Schema": Resource(("schema.crud_schema", "aio.schema"), "Client.schema"),
}

_TABLES = {
    "Batch.add_data_object": "_Writes",
    "Batch.delete_objects": "_Deletes",
    "Batch.update_objects": "_Updates",
    "DataObject.create": "_Writes",
    "DataObject.export": "_Exports",
    "DataObject.get": "_Objects",
    "DataObject.get_by_id": "_Objects",
    "DataObject.iterate": "_Iterations",
    "DataObject.replace": "_Writes",
    "DataObject.update": "_Writes",
    "Query.aggregate": "_Aggregates",
    "Query.get": "_Gets",
}
"""The type parameter through which a method gets its table."""

VARIABLES = (
    """\
_State = TypeVar("_State", bound=queries.TenantMissing, covariant=True)
_KnownName = TypeVar("_KnownName", bound=str)
_Vector = TypeVar("_Vector", bound=str)
"""
    + "".join(
        f'{name} = TypeVar("{name}")\n' for name in ("_Checks", "_Client", "_Reference", "_String", "_Untenanted")
    )
    + "".join(f'{name} = TypeVar("{name}", covariant=True)\n' for name in sorted({*_TABLES.values(), "_Selections"}))
)


def resource_classes(sources: Sources, checker: Checker) -> Iterator[str]:
    """Yield the lines of the checks for tenants, and of the resources and the client, blocking and for asyncio."""
    checks: dict[str, _Callable] = {}
    for key in NEEDS_TENANT:
        name, method = key.split(".")
        definition = sources.methods(RESOURCES[name].modules[0], name)[method][-1]
        # Messages show this name. pyright infers a lambda from the member of a union that is last in the alphabet.
        title = f"AddTenantTo{_title(key).removeprefix('DataObject')}"
        checks[key] = _Callable(title, tenant_checks(definition, key, checker), checker)
        yield from checks[key].lines()
    for prefix in "", "Async":
        for name in RESOURCES:
            yield from _resource(name, prefix, sources, checks, checker)
        yield from _client(prefix, sources, checker)


@dataclass(frozen=True, slots=True)
class _Callable:
    """A class whose `__call__` has these overloads."""

    name: str
    signatures: Sequence[Signature]
    checker: Checker

    @property
    def arguments(self) -> str:
        """Its type arguments in brackets. pyright puts a class without any before the other members of a union."""
        words = set(re.findall(r"\w+", " ".join(map(str, self.signatures))))
        used = [name for name in ("_State", *_NAMES.split(", ")) if name in words]
        used = used or ["_KnownName"] * (self.checker is Checker.PYRIGHT)
        return f"[{', '.join(used)}]" if used else ""

    def __str__(self) -> str:
        return self.name + self.arguments

    def lines(self) -> Iterator[str]:
        yield f"\nclass {self.name}{f'(Generic{self.arguments})' if self.arguments else ''}:"
        yield from overloads([replace(each, name="__call__") for each in self.signatures], self.checker)


def _resource(
    name: str, prefix: str, sources: Sources, checks: Mapping[str, _Callable], checker: Checker
) -> Iterator[str]:
    """Yield the signatures of a resource's methods, its class, and its class for a client that has a tenant."""
    resource, writer = RESOURCES[name], Methods(name, prefix, checker)
    definitions = sources.methods(resource.modules[bool(prefix)], f"{prefix}{name}")
    methods = {f"{name}.{method}": writer.signatures(each) for method, each in definitions.items()}
    joined = {
        key: _Callable(prefix + _title(key), signatures, checker)
        for key, signatures in methods.items()
        if key in _TABLES or key in checks
    }
    for signature in joined.values():
        yield from signature.lines()

    checked = f"{prefix}Checked{name}"
    yield "\n" + wrap(f"class {checked}({prefix}{name}, Generic[{resource.parameters}]):")
    yield from _inner_resources(name, f"{prefix}Checked")
    for key, signatures in methods.items():
        yield from _union(key, joined[key], checks.get(key)) if key in joined else overloads(signatures, checker)
        if key == "Batch.configure":
            yield from overloads([replace(each, name="__call__") for each in signatures], checker)

    if needing := [key for key in joined if key in checks]:
        yield "\n" + wrap(f"class {prefix}Ready{name}({checked}[{resource.parameters}]):")
        yield from _inner_resources(name, f"{prefix}Ready")
        for key in needing:
            yield from _union(key, joined[key], None)


def _inner_resources(name: str, prefix: str) -> Iterator[str]:
    for inner, resource in RESOURCES.items():
        owner, attribute = resource.place.split(".")
        if owner == name:
            yield f"    {attribute}: {prefix}{inner}[{resource.parameters}]"


def _union(key: str, signature: _Callable, tenant_check: _Callable | None) -> Iterator[str]:
    """Yield a method as the union of all that a call must fit, and the docstring that editors show for it."""
    members = [str(each) for each in (signature, tenant_check, _TABLES.get(key)) if each]
    if key == "Query.get" and signature.checker is Checker.PYRIGHT:  # see `WrittenNames` in for_pyright.pyi
        members.append("_Selections")
    yield wrap(f"    {key.partition('.')[2]}: {' | '.join(members)}")
    if signature.checker is not Checker.MYPY:
        yield f'    """{signature.signatures[0].summary}"""'


def _title(key: str) -> str:
    """Return a name such as "BatchAddReference" for "Batch.add_reference"."""
    resource, method = key.split(".")
    return resource + method.title().replace("_", "")


def _client(prefix: str, sources: Sources, checker: Checker) -> Iterator[str]:
    rest = f"{prefix}RestT_co"
    options = sources.methods("client", "BaseClient")["with_options"][-1]
    with_tenant = options.required_keyword("tenant", "str").on("queries.HasTenantClient[_Client]")
    without_tenant = options.required_keyword("tenant", "str | None").on("queries.HasTypedClient[_Client]")
    yield f"\nclass {prefix}CheckedClient({prefix}Client[{rest}]):"
    yield f"    def __rest__(self, api: {rest}, /) -> {rest}: ..."
    yield from overloads(
        [with_tenant.typed("_Client"), without_tenant.typed("_Client"), options.without("tenant")], checker
    )
