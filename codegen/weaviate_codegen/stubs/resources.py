"""The resources of `TypedClient`, such as `client.query`, as one type checker sees them.

`_typing/tables.pyi` explains how a method joins its signature, the check for a tenant, and a table of the user's stub.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, NamedTuple

from weaviate_codegen.stubs.methods import Methods
from weaviate_codegen.stubs.signatures import Checker, overloads
from weaviate_codegen.stubs.tenant_checks import FOR_DECORATORS, NEEDS_TENANT, tenant_checks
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


_PREFIXES = ("", "Async")
_NAMES = "_KnownName, _Untenanted, _Reference"
RESOURCES = {
    "Backup": Resource(("backup.backup", "aio.backup"), "Client.backup"),
    "Batch": Resource(("batch.crud_batch", "aio.batch"), "Client.batch", f"{_NAMES}, _Writes, _Deletes, _Updates"),
    "Cluster": Resource(("cluster.cluster", "aio.cluster"), "Client.cluster"),
    "Reference": Resource(("data.references.crud_references", "aio.data"), "DataObject.reference", _NAMES),
    "DataObject": Resource(
        ("data.crud_data", "aio.data"),
        "Client.data_object",
        f"{_NAMES}, _Writes, _Objects, _Pages, _Iterations, _Exports",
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
    "DataObject.get": "_Pages",
    "DataObject.get_by_id": "_Objects",
    "DataObject.iterate": "_Iterations",
    "DataObject.replace": "_Writes",
    "DataObject.update": "_Writes",
    "Query.aggregate": "_Aggregates",
    "Query.get": "_Gets",
}
"""The type parameter through which a method gets its table."""

_WITHOUT_RESULTS = ("_Deletes", "_Updates", "_Writes")

_INVARIANT = ("_Checks", "_Client", "_Reference", "_String", "_Untenanted")
_COVARIANT = sorted({*_TABLES.values(), "_Result", "_Selections"})
VARIABLES = [
    '_State = TypeVar("_State", bound=queries.TenantMissing, covariant=True)',
    *(f'{name} = TypeVar("{name}", bound=str)' for name in ("_KnownName", "_Vector")),
    *(f'{name} = TypeVar("{name}")' for name in _INVARIANT),
    *(f'{name} = TypeVar("{name}", covariant=True)' for name in _COVARIANT),
]


def resource_classes(sources: Sources, checker: Checker) -> Iterator[str]:
    """Yield the lines of the checks for tenants, and of the resources and the client, blocking and for asyncio."""
    checks: dict[str, _Callable] = {}
    for key in NEEDS_TENANT:
        name, method = key.split(".")
        definition = sources.methods(RESOURCES[name].modules[0], name)[method][-1]
        # Messages show this name.
        title = f"AddTenantTo{_title(key).removeprefix('DataObject')}"
        signatures = tenant_checks(definition, key, checker)
        if checker is Checker.MYPY and key in _TABLES:
            signatures.insert(0, FOR_DECORATORS)
        checks[key] = _Callable(title, signatures, checker)
        yield from checks[key].lines()
    for name in RESOURCES:
        yield from _resource(name, sources, checks, checker)
    for prefix in _PREFIXES:
        yield from _client(prefix, sources, checker)


@dataclass(frozen=True, slots=True)
class _Callable:
    """A class whose `__call__` has these overloads. If they return `_Result`, `result` is the type for that."""

    name: str
    signatures: Sequence[Signature]
    checker: Checker
    result: str = "_Result"

    @property
    def parameters(self) -> str:
        """Its type parameters in brackets. pyright puts a class without any before the other members of a union."""
        words = set(re.findall(r"\w+", " ".join(map(str, self.signatures))))
        used = [name for name in ("_State", *_NAMES.split(", "), "_Result") if name in words]
        used = used or ["_KnownName"] * (self.checker is Checker.PYRIGHT)
        return f"[{', '.join(used)}]" if used else ""

    def __str__(self) -> str:
        return self.name + self.parameters.replace("_Result", self.result)

    def lines(self) -> Iterator[str]:
        yield f"\nclass {self.name}(Method{f', Generic{self.parameters}' if self.parameters else ''}):"
        yield from overloads([replace(each, name="__call__") for each in self.signatures], self.checker)


def _resource(name: str, sources: Sources, checks: Mapping[str, _Callable], checker: Checker) -> Iterator[str]:
    """Yield the signatures of a resource's methods, and its classes for both clients."""
    blocking, awaited = (_methods(name, prefix, sources, checker) for prefix in _PREFIXES)
    pairs = {
        key: _signatures(key, blocking[key], awaited[key], checker)
        for key in blocking
        if key in _TABLES or key in checks
    }
    for signature in {each.name: each for pair in pairs.values() for each in pair}.values():
        yield from signature.lines()
    for index, (prefix, methods) in enumerate(zip(_PREFIXES, (blocking, awaited), strict=True)):
        yield from _classes(name, prefix, methods, {key: pair[index] for key, pair in pairs.items()}, checks, checker)


def _methods(name: str, prefix: str, sources: Sources, checker: Checker) -> dict[str, list[Signature]]:
    definitions = sources.methods(RESOURCES[name].modules[bool(prefix)], f"{prefix}{name}")
    writer = Methods(name, prefix, checker)
    return {f"{name}.{method}": writer.signatures(each) for method, each in definitions.items()}


def _signatures(
    key: str, blocking: list[Signature], awaited: list[Signature], checker: Checker
) -> tuple[_Callable, _Callable]:
    """Return the signature of a method for both clients. They share a class if `await` is the only difference."""
    name, async_name = _title(key), f"Async{_title(key)}"
    if checker is Checker.OTHERS:  # pyrefly sorts a union by name too, and shows only its last member in editors
        name, async_name = (re.sub("(?<=.)([A-Z])", r"_\1", each).lower() for each in (name, async_name))
    result, *other_results = {each.returns for each in blocking}
    if other_results or awaited != [replace(each, is_async=True) for each in blocking]:
        return _Callable(name, blocking, checker), _Callable(async_name, awaited, checker)
    shared = _Callable(name, [replace(each, returns="_Result", is_async=False) for each in awaited], checker)
    return replace(shared, result=result), replace(shared, result=f"tables.Awaited[{result}]")


def _classes(
    name: str,
    prefix: str,
    methods: Mapping[str, list[Signature]],
    joined: Mapping[str, _Callable],
    checks: Mapping[str, _Callable],
    checker: Checker,
) -> Iterator[str]:
    """Yield the class of a resource, and its class for a client that has a tenant. `joined` methods are unions."""
    checked, parameters = f"{prefix}Checked{name}", RESOURCES[name].parameters
    yield "\n" + wrap(f"class {checked}({prefix}{name}, Generic[{parameters}]):")
    body = list(_inner_resources(name, f"{prefix}Checked"))
    for key, signatures in methods.items():
        if key in joined:
            body += _union(key, joined[key], checks.get(key))
        else:
            body += overloads(signatures, checker, is_override=True)
        if key == "Batch.configure":
            body += overloads([replace(each, name="__call__") for each in signatures], checker)
    yield from body or ["    ..."]

    if needing := [key for key in joined if key in checks]:
        yield "\n" + wrap(f"class {prefix}Ready{name}({checked}[{parameters}]):")
        yield from _inner_resources(name, f"{prefix}Ready")
        for key in needing:
            yield from _union(key, joined[key], None)


def _inner_resources(name: str, prefix: str) -> Iterator[str]:
    for inner, resource in RESOURCES.items():
        owner, attribute = resource.place.split(".")
        if owner == name:
            yield f"    {attribute}: {prefix}{inner}[{resource.parameters}]"


def _union(key: str, signature: _Callable, tenant_check: _Callable | None) -> Iterator[str]:
    """Yield a method as the union of all that a call must fit, and the docstring that editors show for it.

    pyright sorts a union by name. It infers a lambda from the last member, and explains only that member's errors in
    full. So `Also` comes before the signature, and `Table` after it. For mypy, the signature comes last, as
    `FOR_DECORATORS` explains.
    """
    members, table = [str(signature)], _TABLES.get(key)
    if tenant_check:
        members.append(f"Also[{tenant_check}]")
    if key == "Query.get" and signature.checker is Checker.PYRIGHT:  # see `WrittenNames` in for_pyright.pyi
        members.append(f"Table[{table} | _Selections]")
    elif table and table not in _WITHOUT_RESULTS:
        members.append(f"Table[{table}]")
    elif table and signature.checker is not Checker.OTHERS:  # there, it would check nothing
        members.append(f"Also[{table}]")
    if signature.checker is Checker.MYPY:
        members.append(members.pop(0))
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
    forms = [with_tenant.typed("_Client"), without_tenant.typed("_Client"), options.without("tenant")]
    yield from overloads(forms, checker, is_override=True)
