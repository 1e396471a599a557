"""The resources of `TypedClient`, such as `client.query`, as one type checker sees them.

`_typing/tables.pyi` explains how a method joins its signature, the check for a tenant, and a table of the user's stub.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from weaviate_codegen.stubs.methods import Methods
from weaviate_codegen.stubs.signatures import Checker, Signature, Sources, overloads, quoted
from weaviate_codegen.stubs.tenant_checks import FOR_DECORATORS, needs_tenant, tenant_checks
from weaviate_codegen.wrapping import wrap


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
    '_Check = TypeVar("_Check", covariant=True, default=Never)',
    '_Usable = TypeVar("_Usable", contravariant=True, default=NeedsNoTenant)',
    *(f'{name} = TypeVar("{name}", bound=str)' for name in ("_KnownName", "_Vector")),
    *(f'{name} = TypeVar("{name}")' for name in _INVARIANT),
    *(f'{name} = TypeVar("{name}", covariant=True)' for name in _COVARIANT),
]
_NAMED_NEVER = """\
TYPE_CHECKING_WITH_PYREFLY = False
if TYPE_CHECKING_WITH_PYREFLY:
    ResultForThatClass = TypeVar("ResultForThatClass", default=Never)
else:
    type ResultForThatClass = Never"""
"""`NoResult`, with a name for editors. pyrefly shows no alias, and ty does not solve a variable behind a decorator."""


def resource_classes(sources: Sources, checker: Checker) -> Iterator[str]:
    """Yield the lines of the resources and the client, blocking and for asyncio."""
    if checker is Checker.OTHERS:
        yield "TYPE_CHECKING = False  # ty and pyrefly take this name for True. jedi sees the real methods."
        yield _NAMED_NEVER
    for name in RESOURCES:
        yield from _ResourceWriter(name, sources, checker).lines()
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
        if any(each.self_type for each in self.signatures):
            return "[_Usable]"
        words = set(re.findall(r"\w+", " ".join(map(str, self.signatures))))
        used = [name for name in ("_State", *_NAMES.split(", "), "_Result") if name in words]
        used = used or ["_KnownName"] * (self.checker is Checker.PYRIGHT)
        return f"[{', '.join(used)}]" if used else ""

    def __str__(self) -> str:
        return self.name + self.parameters.replace("_Result", self.result)

    def lines(self) -> Iterator[str]:
        yield f"\nclass {self.name}(Method{f', Generic{self.parameters}' if self.parameters else ''}):"
        own = (each.on(re.sub(r"^\w+", self.name, each.self_type)) for each in self.signatures)
        calls = [replace(each, name="__call__", docstring="") for each in own]
        yield from overloads(calls, self.checker)
        if self.checker is Checker.OTHERS:  # editors show the docstring of an implementation for all overloads
            yield "    def __call__(self, *args, **options):"
            yield quoted(f"{self.signatures[-1].call}\n\n{self.signatures[-1].summary}", indent=8)


class _ResourceWriter:
    """Writes the classes of one resource. A key such as "Batch.add_reference" stands for a method."""

    def __init__(self, name: str, sources: Sources, checker: Checker) -> None:
        self._name, self._checker = name, checker
        self._real = {
            prefix: {f"{name}.{method}": each for method, each in sources.methods(module, prefix + name).items()}
            for prefix, module in zip(_PREFIXES, RESOURCES[name].modules, strict=True)
        }
        self._methods = {
            prefix: {key: Methods(name, prefix, checker).signatures(each) for key, each in real.items()}
            for prefix, real in self._real.items()
        }
        needing = [key for key, each in self._real[""].items() if needs_tenant(each)]
        self._has_tenants = bool(needing)
        self._checks = {key: self._tenant_check(key) for key in needing if checker is not Checker.OTHERS}
        self._unions = {key: self._signatures(key) for key in self._real[""] if key in self._checks or self._table(key)}

    def lines(self) -> Iterator[str]:
        """Yield the members of the unions, then the resource for both clients."""
        signatures = {each.name: each for both in self._unions.values() for each in both.values()}
        for member in *self._checks.values(), *signatures.values():
            yield from member.lines()
        for prefix in _PREFIXES:
            if self._checker is Checker.PYRIGHT:
                yield from self._views(prefix)
            yield from self._checked(prefix)
            if self._has_tenants:
                yield from self._ready(prefix)

    def _table(self, key: str) -> str | None:
        """Return the table of a method. In ty and pyrefly, one without results would check nothing."""
        table = _TABLES.get(key)
        return None if self._checker is Checker.OTHERS and table in _WITHOUT_RESULTS else table

    def _tenant_check(self, key: str) -> _Callable:
        signatures = tenant_checks(self._real[""][key], self._checker)
        if self._checker is Checker.MYPY and key in _TABLES:
            signatures.insert(0, FOR_DECORATORS)
        # Messages show this name.
        return _Callable(f"AddTenantTo{_title(key).removeprefix('DataObject')}", signatures, self._checker)

    def _signatures(self, key: str) -> dict[str, _Callable]:
        """Return the signature of a method for both clients. They share a class if `await` is the only difference."""
        blocking, awaited = (self._methods[prefix][key] for prefix in _PREFIXES)
        names = {prefix: prefix + _title(key) for prefix in _PREFIXES}
        if self._checker is Checker.OTHERS:  # pyrefly sorts a union by name, and shows only its last member in editors
            names = {prefix: re.sub("(?<=.)([A-Z])", r"_\1", name).lower() for prefix, name in names.items()}
        result, *other_results = {each.returns for each in blocking}
        if other_results or awaited != [replace(each, is_async=True) for each in blocking]:
            return {
                prefix: _Callable(name, self._methods[prefix][key], self._checker) for prefix, name in names.items()
            }
        shared = _Callable(names[""], [replace(each, returns="_Result") for each in blocking], self._checker)
        return {"": replace(shared, result=result), "Async": replace(shared, result=f"tables.Awaited[{result}]")}

    def _views(self, prefix: str) -> Iterator[str]:
        """Yield the classes through which pyright sees the real methods outside of calls. See `for_pyright.pyi`."""
        for key in self._unions:
            yield f"\nclass {prefix}Real{_title(key)}(InCalls[_Result, _Check, _Usable], {prefix}{self._name}):"
            yield f"    __call__ = {prefix}{self._name}{'[TypedClass]' * self._has_tenants}.{key.partition('.')[2]}"

    def _checked(self, prefix: str) -> Iterator[str]:
        base, parameters = prefix + self._name, RESOURCES[self._name].parameters
        usable = ", _Usable" * (self._has_tenants and self._checker is not Checker.MYPY)
        if self._has_tenants and self._checker is Checker.OTHERS:
            base += "[_Usable]"
        yield "\n" + wrap(f"class {prefix}Checked{self._name}({base}, Generic[{parameters}{usable}]):")
        body = list(self._inner_resources(f"{prefix}Checked", usable))
        for key, signatures in self._methods[prefix].items():
            if key in self._unions:
                body += self._union(key, prefix, self._checks.get(key))
            else:
                own = [each.replaced("Usable_contra", "_Usable") for each in signatures]
                body += overloads(own, self._checker, is_override=True)
            if key == "Batch.configure":
                body += overloads([replace(each, name="__call__") for each in signatures], self._checker)
        yield from body or ["    ..."]
        if self._unions and self._checker is Checker.OTHERS:  # jedi can't call a union
            yield f"\nif not TYPE_CHECKING:\n    class {prefix}Checked{self._name}({prefix}{self._name}): ..."

    def _ready(self, prefix: str) -> Iterator[str]:
        """Yield the class for a client that has a tenant."""
        start = f"class {prefix}Ready{self._name}({prefix}Checked{self._name}[{RESOURCES[self._name].parameters}"
        if self._checker is not Checker.MYPY:
            yield "\n" + wrap(f"{start}, TypedClass]): ...")
            return
        yield "\n" + wrap(f"{start}]):")
        yield from self._inner_resources(f"{prefix}Ready")
        for key in self._checks:
            yield from self._union(key, prefix, None)

    def _inner_resources(self, prefix: str, usable: str = "") -> Iterator[str]:
        for inner, resource in RESOURCES.items():
            owner, attribute = resource.place.split(".")
            if owner == self._name:
                yield f"    {attribute}: {prefix}{inner}[{resource.parameters}{usable}]"

    def _union(self, key: str, prefix: str, tenant_check: _Callable | None) -> Iterator[str]:
        """Yield a method as the union of all that a call must fit, and the docstring that editors show for it.

        pyright sorts a union by name. It infers a lambda from the last member, and explains only that member's errors
        in full. So `Also` comes before the signature, and `Table` after it. For mypy, the signature comes last, as
        `FOR_DECORATORS` explains.
        """
        method, members = self._real[prefix][key][-1], [str(self._unions[key][prefix])]
        if tenant_check and self._checker is Checker.MYPY:
            members.append(f"Also[{tenant_check}]")
        if table := self._table(key):
            if key == "Query.get" and self._checker is Checker.PYRIGHT:  # see `WrittenNames` in for_pyright.pyi
                table += " | _Selections"
            members.append(f"Also[{table}]" if table in _WITHOUT_RESULTS else f"Table[{table}]")
        docstring = f"{method.call}\n\n{method.docstring}"
        if self._checker is Checker.MYPY:
            yield wrap(f"    {method.name}: {' | '.join([*members[1:], members[0]])}")
        elif self._checker is Checker.PYRIGHT:
            arguments = " | ".join(members) + (f", Also[{tenant_check}], _Usable" if tenant_check else "")
            yield wrap(f"    {method.name}: Checked[{prefix}Real{_title(key)}[{arguments}]]")
            yield quoted(docstring, indent=4)
        else:
            yield wrap(f"    {method.name}: {' | '.join(members)}")  # inside an `if`, pyrefly finds no docstring
            yield quoted(docstring, indent=4)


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
