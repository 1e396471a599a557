"""`weaviate copy`: copy classes, tenants, objects and references to another server."""

from __future__ import annotations

from functools import partial
from itertools import islice
from typing import TYPE_CHECKING, NamedTuple

from weaviate.arguments import class_name_of, target_of
from weaviate.class_parts import has_tenants, replication_factor, vectorizers, without_named_vectors
from weaviate.cli.class_definitions import as_allowed, differences, names_of_hashes, portable
from weaviate.cli.connection_options import UsageError
from weaviate.cli.object_rows import NewObject, new_object
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.schema.crud_schema import Tenant, TenantActivityStatus
from weaviate.schema.definitions import references_of, without_references
from weaviate.types import is_object

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterator, Sequence

    from weaviate.cli.object_writer import ObjectWriter
    from weaviate.cli.run_report import RunReport
    from weaviate.client import Client
    from weaviate.types import JsonObject

_PAGE = 1_000
"""The number of objects that are compared at once, without their vectors."""

_PAGE_WITH_VECTORS = 200
_TENANTS_PER_REQUEST = 1_000

_ACTIVE = frozenset({TenantActivityStatus.HOT, TenantActivityStatus.ACTIVE})
_INACTIVE = frozenset({TenantActivityStatus.COLD, TenantActivityStatus.INACTIVE})


class CopiedClass(NamedTuple):
    """A class with the names of its references, and of its properties with hashes of blobs."""

    name: str
    references: list[str]
    hashes: list[str]


class ServerCopy:
    """Copies what the target lacks, and what changed at the source after it was copied."""

    def __init__(self, source: Client, target: Client, writer: ObjectWriter, report: RunReport) -> None:
        self._source = source
        self._target = target
        self._writer = writer
        self._report = report

    def create_classes(self, class_names: Sequence[str] | None, *, any_definition: bool) -> list[JsonObject]:
        """Create these or all classes at the target unless they exist. Return their definitions at the source.

        Raises `UsageError` if an existing class is different.
        """
        definitions = self._definitions(class_names)
        existing: dict[str, JsonObject] = {item["class"]: item for item in self._target.schema.get()["classes"] or ()}
        names = {*existing, *(item["class"] for item in definitions)}
        is_replicated = any(replication_factor(item) > 1 for item in definitions)
        nodes = len(self._target.cluster.get_nodes_status()) if is_replicated else 1
        modules: JsonObject = self._target.get_meta().get("modules") or {}
        missing: list[JsonObject] = []
        for definition in definitions:
            _check_references(definition, names)
            wanted = portable(definition, nodes, modules)
            if wanted["class"] not in existing:
                missing.append(wanted)
            elif not any_definition:
                _check_same(wanted, existing[wanted["class"]])
            for module in vectorizers(definition):
                if module not in modules:
                    text = f"the target has no {module}, so new objects there need to bring their vectors"
                    self._report.say(f"{wanted['class']}: {text}")
        self._create(missing)
        return definitions

    def _create(self, definitions: Sequence[JsonObject]) -> None:
        """Create classes. References, and named vectors beside one without a name, can only be added afterwards."""
        schema = self._target.schema
        for definition in definitions:
            self._send(schema.create_class, without_references(without_named_vectors(definition)))
        for definition in definitions:
            name: str = definition["class"]
            for reference in references_of(definition):
                schema.property.create(name, reference)
            if without_named_vectors(definition).keys() != definition.keys():
                named = {"class": name, "vectorConfig": definition["vectorConfig"]}
                self._send(partial(schema.update_config, name), named)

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

    def _definitions(self, class_names: Sequence[str] | None) -> list[JsonObject]:
        definitions: dict[str, JsonObject] = {
            item["class"]: item for item in self._source.schema.get()["classes"] or ()
        }
        if class_names is None:
            return list(definitions.values())
        names = [class_name_of(name) for name in class_names]
        for name in names:
            if name not in definitions:
                raise UsageError(f"--class: the source has no class {name}, it has {', '.join(definitions) or 'none'}")
        return [definitions[name] for name in dict.fromkeys(names)]

    def copy_objects(self, definition: JsonObject) -> None:
        """Copy the objects of a class that both servers have, with its tenants."""
        name: str = definition["class"]
        references = [item["name"] for item in references_of(definition)]
        copied = CopiedClass(name, references, names_of_hashes(definition))
        for property_name in copied.hashes:
            self._report.say(f"{name}.{property_name} stays empty: the server has only the hashes of these blobs")
        if not has_tenants(definition):
            self._write(copied, None)
            return
        tenants = self._source.schema.get_class_tenants(name)
        is_active = self._create_tenants(name, tenants)
        for tenant in tenants:
            if tenant.name in is_active:
                self._copy_tenant(copied, tenant, is_active_at_target=is_active[tenant.name])

    def _create_tenants(self, name: str, tenants: Sequence[Tenant]) -> dict[str, bool]:
        """Create the tenants that the target lacks. Return for all that can be read if they are active there."""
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
        return {tenant.name: existing.get(tenant.name, tenant).activity_status in _ACTIVE for tenant in readable}

    def _copy_tenant(self, copied: CopiedClass, tenant: Tenant, *, is_active_at_target: bool) -> None:
        """Copy the objects of a tenant. If it is inactive, it is active at both ends for the time of the copy."""
        is_active = tenant.activity_status in _ACTIVE
        try:
            if not is_active:
                _set_status(self._source, copied.name, tenant, TenantActivityStatus.HOT)
            if not is_active_at_target:
                _set_status(self._target, copied.name, tenant, TenantActivityStatus.HOT)
            self._write(copied, tenant.name)
        finally:
            if not is_active:
                _set_status(self._source, copied.name, tenant, TenantActivityStatus.COLD)
                _set_status(self._target, copied.name, tenant, TenantActivityStatus.COLD)

    def _write(self, copied: CopiedClass, tenant: str | None) -> None:
        activity = copied.name if tenant is None else f"{copied.name}, tenant {tenant}"
        self._writer.write(self._new_objects(copied, tenant), activity)

    def _new_objects(self, copied: CopiedClass, tenant: str | None) -> Iterator[NewObject]:
        for item in self._changed_objects(copied, tenant):
            for name in copied.hashes:
                item["properties"].pop(name, None)
            yield new_object(item, tenant)

    def _changed_objects(self, copied: CopiedClass, tenant: str | None) -> Iterator[JsonObject]:
        """Yield the objects that the target lacks, or stored before their last change at the source.

        Both servers list objects in the order of their uuids. Pages without vectors show which objects are needed,
        until the target has no more. An interrupted copy stored the first ones, so the rest is not compared.
        """
        name, after = copied.name, None
        while stored := _page(self._target, name, tenant, after):
            page = _page(self._source, name, tenant, after)
            if not page:
                return
            end: str = min(page[-1]["id"], stored[-1]["id"])
            known = {item["id"]: item for item in stored}
            compared = [item for item in page if item["id"] <= end]
            changed = {
                item["id"] for item in compared if not _is_copied(item, known.get(item["id"]), copied.references)
            }
            self._report.unchanged += len(compared) - len(changed)
            if changed:
                for item in self._with_vectors(name, tenant, after):
                    if item["id"] > end:
                        break
                    if item["id"] in changed:
                        yield item
            after = end
        yield from self._with_vectors(name, tenant, after)

    def _with_vectors(self, name: str, tenant: str | None, after: str | None) -> Iterator[JsonObject]:
        return self._source.data_object.iterate(
            name, tenant=tenant, include=["vector"], batch_size=_PAGE_WITH_VECTORS, after=after
        )


def _page(client: Client, name: str, tenant: str | None, after: str | None) -> list[JsonObject]:
    return list(islice(client.data_object.iterate(name, tenant=tenant, batch_size=_PAGE, after=after), _PAGE))


def _check_references(definition: JsonObject, names: Collection[str]) -> None:
    """Raise `UsageError` if the class refers to others than `names`."""
    name = definition["class"]
    for reference in references_of(definition):
        for target in reference["dataType"]:
            if target not in names:
                raise UsageError(f"{name}.{reference['name']} refers to {target}: add --class {target}")


def _check_same(wanted: JsonObject, existing: JsonObject) -> None:
    """Raise `UsageError` if the definitions are different."""
    if found := list(differences(wanted, existing)):
        raise UsageError(
            f"{wanted['class']} has another definition at the target: {'; '.join(found)}. "
            "Delete it there, or add --any-definition to copy the objects into it"
        )


def _is_copied(item: JsonObject, stored: JsonObject | None, references: Sequence[str]) -> bool:
    """Return True if the target has an object with its references, and wrote it after its last change."""
    return (
        stored is not None
        and stored["lastUpdateTimeUnix"] >= item["lastUpdateTimeUnix"]
        and all(_targets(item, name) == _targets(stored, name) for name in references)
    )


def _targets(item: JsonObject, name: str) -> list[str]:
    """Return the uuids that a property refers to."""
    return [target_of(reference["beacon"])[1] for reference in item["properties"].get(name) or ()]


def _set_status(client: Client, name: str, tenant: Tenant, status: TenantActivityStatus) -> None:
    client.schema.update_class_tenants(name, [Tenant(tenant.name, status)])
