"""Fill a class that was created again from its copy, while other programs write to it.

What these write is newer than the copy, so only missing objects are written. The position is saved after each page, so
that a later run does not bring back what was deleted behind it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate.class_parts import has_tenants, reference_targets
from weaviate.connect.flow import Together
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.migration import schema_calls
from weaviate.migration.object_access import ObjectAccess

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow, Steps
    from weaviate.migration.checkpoints import CheckpointKeeper
    from weaviate.migration.value_conversion import ObjectContent
    from weaviate.types import JsonObject

_REQUESTS_AT_ONCE = 4


class ClassRefill:
    """Brings the objects of the copy, which has this definition, back under the name of the class."""

    def __init__(self, connection: BaseConnection, keeper: CheckpointKeeper, copy: JsonObject) -> None:
        self._steps = connection.steps
        self._keeper = keeper
        self._order = keeper.state.order
        self._copy = copy
        self._target = copy | {"class": self._order.name}
        self._references = reference_targets(copy)

    def prepare(self) -> Flow[None]:
        """Give the new class its tenants and named vectors."""
        yield from schema_calls.add_vectors(self._order.name, self._copy)
        yield from schema_calls.set_tenants(self._target, (yield from schema_calls.read_tenants(self._copy)), "HOT")

    def run(self, advance: Callable[[int], None]) -> Steps[None]:
        """Write all objects that are not back yet."""
        if not has_tenants(self._copy):
            yield from self._fill(None, advance)
        for tenant in sorted((yield from self._steps(schema_calls.read_tenants(self._copy)))):
            if tenant >= self._keeper.state.refilled_to[0]:
                yield from self._fill_tenant(tenant, advance)

    def _fill_tenant(self, tenant: str, advance: Callable[[int], None]) -> Steps[None]:
        """Fill a tenant, which other programs may remove or deactivate at any time."""
        try:
            yield from self._fill(tenant, advance)
            yield from self._steps(self._link_within(tenant))
        except (UnexpectedStatusCodeException, MigrationError):
            status = (yield from self._steps(schema_calls.read_tenants(self._target))).get(tenant)
            if status is None:
                return
            if status != "COLD":
                raise
            inactive = sorted({tenant, *self._keeper.state.inactive_tenants})
            yield from self._steps(self._keeper.save(inactive_tenants=inactive))
            yield from self._steps(schema_calls.set_tenants(self._target, [tenant], "HOT"))
            yield from self._fill_tenant(tenant, advance)

    def _fill(self, tenant: str | None, advance: Callable[[int], None]) -> Steps[None]:
        copy, target = ObjectAccess(self._copy, tenant), ObjectAccess(self._target, tenant)
        last_tenant, after = self._keeper.state.refilled_to
        after = after if last_tenant == (tenant or "") else ""
        while page := (yield from self._steps(copy.page(after, vectors=True))):
            yield from self._fill_page({uuid: copy.content(item) for uuid, item in page.items()}, target)
            after = max(page)
            yield from self._steps(self._keeper.save(refilled_to=(tenant or "", after)))
            advance(len(page))

    def _fill_page(self, objects: Mapping[str, ObjectContent], target: ObjectAccess) -> Steps[None]:
        present = yield from self._steps(target.read(objects))
        missing = {uuid: content for uuid, content in objects.items() if uuid not in present}
        newer = {
            uuid for uuid, item in present.items() if target.differences(item, objects[uuid]) - self._references.keys()
        }
        if newer and not self._keeper.state.is_contended:
            yield from self._steps(self._keeper.save(is_contended=True))
        if self._keeper.state.is_contended:
            # A batch would replace what was written since the read above. Single requests are slower, but don't.
            requests = [self._steps(target.create(uuid, content)) for uuid, content in missing.items()]
            created = yield Together(requests, _REQUESTS_AT_ONCE)
            newer |= {uuid for uuid, is_created in zip(missing, created, strict=True) if not is_created}
        else:
            self._check(target, (yield from self._steps(target.write(missing))))
        if self._references:
            stored = yield from self._steps(target.read(objects.keys() - newer))
            self._check(target, (yield from self._steps(target.link(objects, stored))))

    def _link_within(self, tenant: str) -> Flow[None]:
        """Add the references between the objects of a tenant that were refused, because their target was not back."""
        if not any(self._order.name in targets for targets in self._references.values()):
            return
        copy, target, after = ObjectAccess(self._copy, tenant), ObjectAccess(self._target, tenant), ""
        while page := (yield from copy.page(after, vectors=False)):
            objects = {uuid: copy.content(item) for uuid, item in page.items()}
            self._check(target, (yield from target.link(objects, (yield from target.read(objects)))))
            after = max(page)

    def _check(self, target: ObjectAccess, failed: Mapping[str, str]) -> None:
        if failed:
            raise MigrationError(
                f"{target.name} is incomplete, because the server refused objects. All are safe in "
                f"{self._order.copy}: remove the cause, then apply the schema again",
                {(target.tenant, uuid): reason for uuid, reason in failed.items()},
            )
