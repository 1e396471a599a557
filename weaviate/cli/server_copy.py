"""`weaviate copy`: copy classes, tenants, objects and references to another server."""

from __future__ import annotations

from contextlib import ExitStack, contextmanager
from functools import partial
from itertools import islice
from typing import TYPE_CHECKING, NamedTuple

from weaviate._core.arguments import class_name_of
from weaviate._core.definitions import (
    has_tenants,
    omit,
    properties_by_name,
    reference_targets,
    references_of,
    replication_factor,
    section,
    vectorizers,
    without_named_vectors,
    without_properties,
    without_references,
)
from weaviate._core.marks import is_later_version, marked_alias, split_version
from weaviate._server.aliases import as_programs_know, resolve, with_aliases
from weaviate._server.catalog import read_inventory
from weaviate._server.schema_calls import create_alias
from weaviate.cli.class_definitions import as_allowed, differences, names_of_hashes, portable
from weaviate.cli.connection_options import UsageError, connection_of
from weaviate.cli.object_copy import ClassEnd, CopyCheck, ObjectCopy, Written
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.migration.object_access import ObjectAccess
from weaviate.schema.crud_schema import Tenant, TenantActivityStatus
from weaviate.types import is_object

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Generator, Mapping, Sequence

    from weaviate.cli.object_writer import ObjectWriter
    from weaviate.cli.run_report import RunReport
    from weaviate.client import Client
    from weaviate.types import JsonObject

_TENANTS_PER_REQUEST = 1_000

_ACTIVE = frozenset({TenantActivityStatus.HOT, TenantActivityStatus.ACTIVE})
_INACTIVE = frozenset({TenantActivityStatus.COLD, TenantActivityStatus.INACTIVE})


class _Part(NamedTuple):
    """A class under its names at both ends, or one of its tenants, with what this run wrote there."""

    source: str
    target: str
    tenant: Tenant | None
    written: Written


class ServerCopy:
    """Copies what the target lacks, or has differently."""

    def __init__(self, source: Client, target: Client, writer: ObjectWriter, report: RunReport) -> None:
        self._source = source
        self._target = target
        self._writer = writer
        self._report = report
        self._inactive: set[tuple[str, str]] = set()
        """The classes and names of the tenants that are inactive at the target."""
        self._surplus_tenants: list[tuple[str, str]] = []

    def create_classes(self, class_names: Sequence[str] | None, *, any_definition: bool) -> dict[str, JsonObject]:
        """Create these or all classes at the target unless they exist. Return them by their names at the source.

        Raises `UsageError` if an existing class is different.
        """
        schema = self._target.schema.get()
        classes = self._definitions(class_names, {item["class"] for item in schema["classes"] or ()})
        definitions, wanted_names = list(classes.values()), [item["class"] for item in classes.values()]
        found = connection_of(self._target).run(with_aliases(schema, wanted_names))
        existing: dict[str, JsonObject] = {item["class"]: item for item in found["classes"]}
        names = {*existing, *wanted_names}
        is_replicated = any(replication_factor(item) > 1 for item in definitions)
        nodes = len(self._target.cluster.get_nodes_status()) if is_replicated else 1
        modules: JsonObject = self._target.get_meta().get("modules") or {}
        unfinished: list[JsonObject] = []
        for definition in definitions:
            _check_references(definition, names)
            wanted = portable(definition, nodes, modules)
            stored = existing.get(wanted["class"])
            if stored is None or self._is_unfinished(wanted, stored):
                unfinished.append(wanted)
            elif not any_definition:
                _check_same(wanted, stored)
            for module in vectorizers(definition):
                if module not in modules:
                    text = f"the target has no {module}, so new objects there need to bring their vectors"
                    self._report.say(f"{wanted['class']}: {text}")
        self._create(unfinished, existing)
        self._create_aliases({name for name, item in classes.items() if item["class"] == name})
        return classes

    def _is_unfinished(self, wanted: JsonObject, stored: JsonObject) -> bool:
        """Return True if a class is as an interrupted `_create` leaves it. Tenants and objects come after that."""
        references, vectors = _to_add(wanted, stored)
        begun = without_properties(without_named_vectors(wanted) if vectors else wanted, references)
        if not (references or vectors) or differences(begun, stored):
            return False
        if has_tenants(stored):
            return not self._target.schema.get_class_tenants(stored["class"])
        return not connection_of(self._target).run(ObjectAccess(stored, None).page("", vectors=False))

    def _create(self, definitions: Sequence[JsonObject], existing: Mapping[str, JsonObject]) -> None:
        """Create classes, or finish those that exist."""
        schema = self._target.schema
        for definition in definitions:
            if definition["class"] not in existing:
                self._send(schema.create_class, without_references(without_named_vectors(definition)))
        for definition in definitions:
            name: str = definition["class"]
            references, vectors = _to_add(definition, existing.get(name, {}))
            for reference in references.values():
                schema.property.create(name, reference)
            if vectors:
                self._send(partial(schema.update_config, name), {"class": name, "vectorConfig": vectors})

    def _send(self, send: Callable[[JsonObject], None], definition: JsonObject) -> None:
        """Send a definition. If the target does not allow an index or a compression, it gets to choose its own."""
        try:
            send({**definition})
        except UnexpectedStatusCodeException as error:
            refusal = error.json if is_object(error.json) else {}
            changed = as_allowed(definition, refusal)
            if changed == definition:
                raise
            kind = "compression" if refusal["restriction"] == "compression" else "vector index"
            allowed = ", ".join(refusal["allowed"])
            self._report.say(f"{definition['class']}: the target allows only {allowed} as {kind}, and uses its default")
            self._send(send, changed)

    def _definitions(self, class_names: Sequence[str] | None, at_target: Collection[str]) -> dict[str, JsonObject]:
        """Return the classes by their names at the source. Each has the name that it gets at the target."""
        source = connection_of(self._source)
        known = source.run(as_programs_know(self._source.schema.get()["classes"] or []))
        if class_names is None:  # an earlier copy under the stored name is continued
            return {
                name: item | {"class": name}
                if name in at_target and not self._target.schema.exists(item["class"])
                else item
                for name, item in known.items()
            }
        referenced = {name for item in known.values() for names in reference_targets(item).values() for name in names}
        chosen: dict[str, JsonObject] = {}
        for given in map(class_name_of, class_names):
            name = given if given in known else source.run(resolve(given))
            if name not in known:
                raise UsageError(f"--class: the source has no class {given}, it has {', '.join(known) or 'none'}")
            chosen[name] = known[name] | {"class": name if name in referenced else given}
        return chosen

    def _create_aliases(self, names: Collection[str]) -> None:
        """Keep "Article" working where a class is copied as "Article_v2": without a mark, or for its references."""
        if all(split_version(name)[1] == 1 for name in names):
            return
        source, target = (connection_of(each).run(read_inventory()) for each in (self._source, self._target))
        for alias, name in source.aliases.items():
            if name in names and is_later_version(name, alias) and alias not in {*target.classes, *target.aliases}:
                try:
                    connection_of(self._target).run(create_alias(alias, name))
                except UnexpectedStatusCodeException as error:
                    self._report.say(f"{name} lacks its alias {alias} at the target: {error}")

    def copy_objects(self, classes: Mapping[str, JsonObject], *, delete: bool, overwrite: bool) -> CopyCheck:
        """Copy the tenants and objects of classes that both servers have, and then check them all."""
        for definition in classes.values() if delete else ():
            _check_no_foreign_alias(self._target, definition["class"])
        parts = [part for name, definition in classes.items() for part in self._parts(name, definition)]
        for part in parts:
            with self._opened(part) as objects:
                objects.write(self._writer, overwrite=overwrite)
        result = CopyCheck()
        for part in parts:
            with self._opened(part) as objects:
                objects.check(result, delete=delete)
        for name, tenant in self._surplus_tenants:
            if delete:
                self._target.schema.remove_class_tenants(name, [tenant])
                self._report.say(f"{name}: deleted the tenant {tenant}, which the source does not have")
            else:
                result.surplus_tenants += 1
        return result

    def _parts(self, source: str, definition: JsonObject) -> list[_Part]:
        target = definition["class"]
        for property_name in names_of_hashes(definition):
            self._report.say(f"{target}.{property_name} stays empty: the server has only the hashes of these blobs")
        if not has_tenants(definition):
            return [_Part(source, target, None, Written())]
        tenants = self._create_tenants(target, self._source.schema.get_class_tenants(source))
        return [_Part(source, target, tenant, Written()) for tenant in tenants]

    def _create_tenants(self, name: str, tenants: Sequence[Tenant]) -> list[Tenant]:
        """Create the tenants that the target lacks. Return all that can be read."""
        for tenant in tenants:
            if tenant.activity_status not in _ACTIVE | _INACTIVE:
                status = tenant.activity_status.value
                self._report.skip(
                    f"tenant {tenant.name} of {name} is offloaded ({status}): activate it, then copy again"
                )
        readable = [tenant for tenant in tenants if tenant.activity_status in _ACTIVE | _INACTIVE]
        existing = {tenant.name: tenant for tenant in self._target.schema.get_class_tenants(name)}
        missing = iter([tenant for tenant in readable if tenant.name not in existing])
        while part := list(islice(missing, _TENANTS_PER_REQUEST)):
            self._target.schema.add_class_tenants(name, part)
        statuses = {tenant.name: tenant for tenant in readable} | existing
        self._inactive |= {(name, key) for key, tenant in statuses.items() if tenant.activity_status not in _ACTIVE}
        for surplus in sorted(existing.keys() - {tenant.name for tenant in tenants}):
            self._surplus_tenants.append((name, surplus))
        return readable

    @contextmanager
    def _opened(self, part: _Part) -> Generator[ObjectCopy]:
        """Make an inactive tenant active for a while: at both ends, and in the classes that its references lead to."""
        tenant = part.tenant.name if part.tenant else None
        source, target = ClassEnd(self._source, part.source, tenant), ClassEnd(self._target, part.target, tenant)
        with ExitStack() as stack:
            if part.tenant is not None:
                key = part.tenant.name
                if part.tenant.activity_status not in _ACTIVE:
                    _activate(stack, self._source, part.source, key)
                    self._inactive.add((part.target, key))
                elif (part.target, key) in self._inactive:
                    self._target.schema.update_class_tenants(part.target, [Tenant(key)])
                    self._inactive.remove((part.target, key))
                for name in {part.target}.union(*reference_targets(target.definition).values()):
                    if (name, key) in self._inactive:
                        _activate(stack, self._target, name, key)
            yield ObjectCopy(source, target, self._report, part.written)


def _to_add(wanted: JsonObject, stored: JsonObject) -> tuple[JsonObject, JsonObject]:
    """Return by name what a class lacks and no new class takes: references, and vectors beside one without a name."""
    references = omit({item["name"]: item for item in references_of(wanted)}, *properties_by_name(stored))
    is_later = not any(section(each, "vectorConfig") for each in (without_named_vectors(wanted), stored))
    return references, section(wanted, "vectorConfig") if is_later else {}


def _check_references(definition: JsonObject, names: Collection[str]) -> None:
    """Raise `UsageError` if the class refers to others than `names`."""
    name = definition["class"]
    for reference in references_of(definition):
        for target in reference["dataType"]:
            if target not in names:
                raise UsageError(f"{name}.{reference['name']} refers to {target}: add --class {target}")


def _check_no_foreign_alias(target: Client, name: str) -> None:
    stored: JsonObject = target.schema.get(name)
    if name not in {stored["class"], marked_alias(stored)}:
        raise UsageError(
            f"--delete: {name} is an alias of {stored['class']} at the target, without the mark of schema apply. "
            "Nothing is deleted through it: leave --delete out, or delete the alias"
        )


def _check_same(wanted: JsonObject, existing: JsonObject) -> None:
    """Raise `UsageError` if the definitions are different."""
    if found := differences(wanted, existing):
        raise UsageError(
            f"{wanted['class']} has another definition at the target: {'; '.join(found)}. "
            "Delete it there, or add --any-definition to copy the objects into it"
        )


def _activate(stack: ExitStack, client: Client, name: str, tenant: str) -> None:
    stack.callback(_deactivate, client, name, tenant)
    client.schema.update_class_tenants(name, [Tenant(tenant)])


def _deactivate(client: Client, name: str, tenant: str) -> None:
    deactivate = partial(client.schema.update_class_tenants, name, [Tenant(tenant, TenantActivityStatus.COLD)])
    try:
        deactivate()
    except KeyboardInterrupt:  # the next run would not know that the tenant was inactive
        deactivate()
        raise
