"""Make the copy of a class equal to its source, while other programs write to the source."""

from __future__ import annotations

from typing import TYPE_CHECKING

import orjson

from weaviate.arguments import count_text
from weaviate.class_parts import has_tenants, properties_by_name, section
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.migration import schema_calls
from weaviate.migration.checkpoints import is_source_in_use
from weaviate.migration.object_access import ObjectAccess
from weaviate.migration.value_conversion import LossyValueError, ObjectConverter

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from weaviate.connect.flow import Flow
    from weaviate.migration.checkpoints import CheckpointKeeper, CopyOrder
    from weaviate.migration.value_conversion import ObjectContent
    from weaviate.types import JsonObject

_MOST_FAILURES = 10_000

_MOST_REFUSALS = 100
"""If the server refuses so many objects of a page, the cause is not in them: a vectorizer may lack its key."""


class ClassMirror:
    """Copies what is new or changed, and deletes what is gone.

    Times can't tell what is copied: an object may change between the read and the write of its copy. So the first round
    of a run compares contents, and remembers a fingerprint of each verified object. Later rounds read only the source,
    and without vectors.
    """

    def __init__(self, keeper: CheckpointKeeper, version: tuple[int, ...]) -> None:
        self._keeper = keeper
        self._version = version
        self._order = keeper.state.order
        self._converter = ObjectConverter({}, {}, {}, {})
        self._fingerprints: dict[str | None, dict[str, int | None]] = {}
        """For the objects of the copy, by tenant and uuid. None if it is not verified."""
        self._failed: dict[tuple[str | None, str], str] = {}

    def catch_up(self, advance: Callable[[int], None]) -> Flow[int]:
        """Run a round, and return the number of changes. Raises `MigrationError` for objects that can't be copied."""
        yield from self._follow_properties()
        changes = 0
        for tenant in (yield from self._follow_tenants()):
            try:
                changes += yield from self._follow_objects(tenant, advance)
            except UnexpectedStatusCodeException:
                if tenant is None or (yield from schema_calls.read_tenants(self._converter.old)).get(tenant) == "HOT":
                    raise
                changes += 1  # it was removed or deactivated just now, which the next round sees
        self._raise_failures()
        return changes

    def has_all_tenants(self) -> Flow[bool]:
        """Return True if the source has the tenants of the last round, and all are active."""
        tenants = yield from schema_calls.read_tenants(self._converter.old)
        return tenants == {tenant: "HOT" for tenant in self._fingerprints if tenant}

    def shards(self) -> Flow[list[str]]:
        """Return the shards of the source that can take writes."""
        tenants = yield from schema_calls.read_tenants(self._order.definition | {"class": self._order.source})
        shards = self._keeper.state.shards | tenants
        return [name for name, status in shards.items() if (status == "HOT" if tenants else status != "READONLY")]

    def _follow_properties(self) -> Flow[None]:
        order = self._order
        source = yield from schema_calls.read_class(order.source)
        copy = yield from adopt_properties(source, order)
        self._converter = ObjectConverter(source, copy, order.kept_vectors, order.renames, order.drops)

    def _follow_tenants(self) -> Flow[list[str | None]]:
        """Give the copy the tenants of the source. All stay active, because only then they can be read-only."""
        source, copy = self._converter.old, self._converter.new
        if not has_tenants(source):
            return [None]
        tenants = yield from schema_calls.read_tenants(source)
        if inactive := {name for name, status in tenants.items() if status != "HOT"}:
            yield from self._keeper.save(inactive_tenants=sorted({*inactive, *self._keeper.state.inactive_tenants}))
            yield from schema_calls.set_tenants(source, inactive, "HOT")
        yield from schema_calls.set_tenants(copy, tenants, "HOT")
        if removed := (yield from schema_calls.read_tenants(copy)).keys() - tenants.keys():
            yield from self._check_source()
            yield from schema_calls.delete_tenants(self._order.copy, sorted(removed))
            self._fingerprints = {name: known for name, known in self._fingerprints.items() if name not in removed}
        return [*sorted(tenants)]

    def _follow_objects(self, tenant: str | None, advance: Callable[[int], None]) -> Flow[int]:
        source, copy = ObjectAccess(self._converter.old, tenant), ObjectAccess(self._converter.new, tenant)
        is_first = tenant not in self._fingerprints
        if is_first:
            self._fingerprints[tenant] = dict.fromkeys((yield from copy.uuids()))
        known = self._fingerprints[tenant]
        deleted, after, changes = set(known), "", 0
        while page := (yield from source.page(after, vectors=is_first)):
            deleted.difference_update(page)
            if changed := [uuid for uuid, item in page.items() if known.get(uuid) != _fingerprint(item)]:
                objects = page if is_first else (yield from source.read(changed))
                yield from self._copy(objects, tenant)
                changes += len(changed)
            after = max(page)
            advance(len(page))
            if len(page) < source.limit and not self._keeper.state.is_read_only:
                deleted = {uuid for uuid in deleted if uuid < after}
                break  # while a program adds ascending uuids, no page is empty
        if deleted:
            yield from self._check_source()
            yield from copy.delete(deleted)
            for uuid in deleted:
                del known[uuid]
        return changes + len(deleted)

    def _copy(self, objects: Mapping[str, JsonObject], tenant: str | None) -> Flow[None]:
        names = properties_by_name(self._converter.old).keys()
        if any(section(item, "properties").keys() - names for item in objects.values()):
            yield from self._follow_properties()
        copy, known = ObjectAccess(self._converter.new, tenant), self._fingerprints[tenant]
        contents, failed = convert_all(self._converter, objects)
        unverified = yield from copy.read([uuid for uuid in contents if known.get(uuid, 0) is None])
        for uuid, item in unverified.items():
            if not copy.differences(item, contents[uuid]):
                del contents[uuid]
        if not self._keeper.state.is_contended and any(uuid in known for uuid in contents):
            yield from self._keeper.save(is_contended=True)
        yield from self._keeper.check()
        refused = yield from copy.write_verified(contents)
        failed |= refused
        known.update({uuid: None if uuid in failed else _fingerprint(item) for uuid, item in objects.items()})
        self._failed |= {(tenant, uuid): reason for uuid, reason in failed.items()}
        if len(self._failed) >= _MOST_FAILURES or len(refused) >= _MOST_REFUSALS:
            self._raise_failures("at least ")

    def _check_source(self) -> Flow[None]:
        """Make sure that what is missing was deleted from the source, and is not missing from a class in its place."""
        yield from self._keeper.check()
        catalog = yield from schema_calls.read_catalog(self._version)
        if not (yield from is_source_in_use(self._keeper.state, catalog)):
            raise MigrationError(f"{self._order.source} was replaced while it was copied: apply the schema again")

    def _raise_failures(self, qualifier: str = "") -> None:
        if self._failed:
            count = qualifier + count_text(len(self._failed))
            raise MigrationError(
                f"{self._order.name} is unchanged, because {count} can't be copied. Remove the cause, "
                "then apply the schema again",
                self._failed,
            )


def adopt_properties(source: JsonObject, order: CopyOrder) -> Flow[JsonObject]:
    """Add the properties to the copy that were added to the source after the plan. Return the copy's definition."""
    copy = yield from schema_calls.read_class(order.copy)
    known = {*properties_by_name(copy), *order.renames, *order.drops}
    if added := [item for name, item in properties_by_name(source).items() if name not in known]:
        yield from schema_calls.add_properties(order.copy, added)
        copy = yield from schema_calls.read_class(order.copy)
    return copy


def convert_all(
    converter: ObjectConverter, objects: Mapping[str, JsonObject]
) -> tuple[dict[str, ObjectContent], dict[str, str]]:
    """Return the converted objects, and the reasons for the others."""
    contents: dict[str, ObjectContent] = {}
    failed: dict[str, str] = {}
    for uuid, item in objects.items():
        try:
            contents[uuid] = converter.convert(item)
        except LossyValueError as error:
            failed[uuid] = str(error)
    return contents, failed


def _fingerprint(item: JsonObject) -> int:
    """The time shows new vectors. The properties show changed references, for which some servers keep the time."""
    properties = orjson.dumps(section(item, "properties"), None, orjson.OPT_SORT_KEYS)
    return hash((item.get("lastUpdateTimeUnix"), properties))
