"""Read, write and compare the objects of one class or tenant, for migrations and `weaviate copy`."""

from collections import Counter
from collections.abc import Collection, Mapping
from functools import partial
from typing import NamedTuple

import orjson

from weaviate._core.arguments import reference_source, target_of
from weaviate._core.definitions import omit, reference_targets, replication_factor, section, vectors_by_name
from weaviate._core.hints import with_advice
from weaviate._core.objects import ObjectContent, differences, vector_fields
from weaviate._objects.late_references import Unlinked, has_stand_ins, is_batch_enough, link_before_batch
from weaviate._server.catalog import send_when_loaded
from weaviate._server.error_texts import (
    concerns_one_item,
    hides_after_rewrite,
    is_half_stored,
    is_target_missing,
    is_tenant_missing,
    is_uuid_taken,
    takes_no_tenant,
)
from weaviate._server.objects import Pager
from weaviate._server.shard_check import ShardCheck
from weaviate.connect import operations
from weaviate.connect.flow import Divisible, Flow, ResponseCutError
from weaviate.connect.operations import decode_list, decode_object, expect, object_or_none, unexpected_status
from weaviate.exceptions import item_error
from weaviate.migration.objects.object_transfer import PAGE_SIZE, ListObjects, ObjectTransfer
from weaviate.migration.objects.value_conversion import ObjectConverter
from weaviate.types import JsonObject

_MAX_SINGLE_READS = 20
"""The largest number of objects that `read` fetches with one request each. More objects are read from a list."""


class Pairs(NamedTuple):
    """The objects of two classes in the same range of uuids, for a comparison page by page.

    `last` is the last uuid of the range. `is_end` is True if neither class listed any objects after it.
    """

    originals: dict[str, JsonObject]
    copies: dict[str, JsonObject]
    last: str
    is_end: bool

    @classmethod
    def of(cls, originals: dict[str, JsonObject], copies: dict[str, JsonObject], limit: int) -> Pairs | None:
        """Trim two pages that start at the same cursor to the range of uuids that both cover.

        `limit` is the page size. Returns None if both pages are empty.
        """
        ends = [max(page) for page in (originals, copies) if page]
        if not ends:
            return None
        last = min(ends)
        first, second = ({uuid: item for uuid, item in page.items() if uuid <= last} for page in (originals, copies))
        is_end = last == max(ends) and max(len(originals), len(copies)) < limit
        return cls(first, second, last, is_end)

    @property
    def surplus(self) -> list[str]:
        """The uuids of the copies without an original."""
        return sorted(self.copies.keys() - self.originals.keys())


class ObjectAccess:
    """Reads, writes and compares the objects of a class, or of one tenant of a class.

    `after` is the uuid after which `next_page` starts. `write` and `link` return the reason for each uuid that failed.
    `read`, `listed` and pages with vectors need a `transfer`, which has the workaround for lists without named vectors.
    With `shards`, a list raises instead of leaving out the objects of a node that is down.
    """

    def __init__(
        self,
        definition: JsonObject,
        tenant: str | None,
        after: str = "",
        *,
        transfer: ObjectTransfer | None = None,
        shards: ShardCheck | None = None,
    ) -> None:
        self.name: str = definition["class"]
        self.tenant = tenant
        vectors = vectors_by_name(definition)
        self._converter = ObjectConverter(definition, definition, {name: name for name in vectors}, {})
        self.definition = definition
        self._references = reference_targets(definition)
        self.level = "ALL" if replication_factor(definition) > 1 else None
        self._may_list_vectors = transfer is not None
        self._transfer = transfer or ObjectTransfer.as_json(None)
        self._pager = Pager(self.name, tenant, PAGE_SIZE, after, vectors=self._transfer.listed_vectors)
        self._vectors = [*vectors]
        self._shards = shards

    @property
    def limit(self) -> int:
        """The maximum number of objects in a page."""
        return self._pager.limit

    def page(self, after: str, *, vectors: bool) -> Flow[dict[str, JsonObject]]:
        """Return the page of objects after the uuid `after`, keyed and sorted by uuid. Pass "" for the first page."""
        return self._list(partial(self._pager.page, after), vectors=vectors)

    def _list(self, list_objects: ListObjects, *, vectors: bool) -> Flow[dict[str, JsonObject]]:
        assert self._may_list_vectors or not vectors, "a list with vectors needs a transfer"
        read = partial(self._transfer.read, self._pager, self._vectors if vectors else None, list_objects)
        items = yield from (self._shards.read(read) if self._shards else read())
        return {item["id"]: item for item in items}

    def next_page(self, *, vectors: bool) -> Flow[dict[str, JsonObject]]:
        """Return the next page of objects and advance the cursor. An empty page means that all objects were read."""
        page = yield from self.page(self._pager.after, vectors=vectors)
        self._pager.after = max(page, default=self._pager.after)
        return page

    def next_pairs(self, copy: ObjectAccess, *, vectors: bool) -> Flow[Pairs | None]:
        """Return the next objects of this class, paired with the objects of `copy` in the same range of uuids.

        Returns None when both classes have been read to the end.
        """
        originals = yield from self.page(self._pager.after, vectors=vectors)
        copies = yield from copy.page(self._pager.after, vectors=vectors)
        if pairs := Pairs.of(originals, copies, min(self.limit, copy.limit)):
            self._pager.after = pairs.last
        return pairs

    def read(self, uuids: Collection[str]) -> Flow[dict[str, JsonObject]]:
        """Return the objects with these uuids, including their vectors. Objects that don't exist are left out.

        The uuids should come from a single page.
        """
        found: dict[str, JsonObject] = {}
        if len(uuids) <= _MAX_SINGLE_READS:
            level = "ONE" if self.level else None  # read a single replica, as a list does
            for uuid in uuids:
                response = yield operations.objects_class_get.build(
                    self.name, uuid, include="vector", consistency_level=level, tenant=self.tenant
                )
                if response.status_code == 404:
                    # A starting node also returns 404 for objects that exist. Fall back to a list, which fails there.
                    break
                found[uuid] = decode_object(response, f"Get object {uuid} of class {self.name}")
            else:
                return found
        return (yield from self.listed(uuids))

    def listed(self, uuids: Collection[str]) -> Flow[dict[str, JsonObject]]:
        """Read the objects with these uuids from the list endpoint, including their vectors."""
        return self._list(partial(self._pager.listed, sorted(uuids)), vectors=True)

    def get(self, uuid: str) -> Flow[JsonObject | None]:
        """Read an object with its vectors by uuid, from one replica. Unlike `read`, never fall back to the list.

        Returns None if the object or its tenant is not found, or if a role or a proxy refuses the request. It also
        returns None if the response is cut off, or is empty because a vector has NaN.
        """
        yield Divisible()
        try:
            response = yield operations.objects_class_get.build(
                self.name, uuid, include="vector", consistency_level="ONE" if self.level else None, tenant=self.tenant
            )
        except ResponseCutError:
            return None
        expect(response, f"Get object {uuid} of class {self.name}", 200, 400, 403, 404, 405, 422)
        return object_or_none(response) if response.status_code == 200 else None

    def exists(self, uuid: str) -> Flow[bool]:
        """Return True if one replica has the object. Unlike `get`, raise if the request is refused or cut off."""
        response = yield operations.objects_class_get.build(
            self.name, uuid, consistency_level="ONE" if self.level else None, tenant=self.tenant
        )
        expect(response, f"Get object {uuid} of class {self.name}", 200, 404)
        return response.status_code == 200

    def content(self, item: JsonObject) -> ObjectContent:
        """Return the properties and vectors of an object of this class, normalized for comparing and writing."""
        return self._converter.convert(item)

    def differences(self, item: JsonObject, wanted: ObjectContent) -> set[str]:
        """Return the names of the properties and vectors in which the stored object `item` differs from `wanted`."""
        stored = self.content(item)
        if stored == wanted:
            return set()
        names = differences(wanted, stored, self.definition)
        # For a copy, an empty list is equal to a missing property.
        old = stored.properties
        new = wanted.properties
        return names - {name for name in old | new if old.get(name, []) == new.get(name, []) == []}

    def unequal(
        self, objects: Mapping[str, ObjectContent], stored: Mapping[str, JsonObject]
    ) -> Flow[dict[str, ObjectContent]]:
        """Return the items of `objects` that are missing from `stored`, or differ in a value, a vector or a reference.

        The order of references counts. In a tenant, missing references to deleted objects are ignored.
        """
        found: dict[str, ObjectContent] = {}
        for uuid, content in objects.items():
            names = self.differences(stored[uuid], content) if uuid in stored else {"id"}
            if names and self.tenant is not None and names <= self._references.keys():
                storable = yield from self._without_dangling(content, stored[uuid])
                names = self.differences(stored[uuid], storable)
            if names:
                found[uuid] = content
        return found

    def write(self, objects: Mapping[str, ObjectContent]) -> Flow[dict[str, str]]:
        """Create or replace objects, and return the reason for each uuid that failed.

        In a class with cross-references, a rejected object is retried without its references. `link` adds them later.
        A half-stored object is not retried. The transfer keeps a record of it.
        """
        failed = yield from self._write_batches(objects)
        again = [uuid for uuid, reason in failed.items() if not hides_after_rewrite(reason)]
        if again and self._references:
            unlinked = {uuid: self._unlinked(objects[uuid]) for uuid in again}
            failed = omit(failed, *again) | (yield from self._write_batches(unlinked))
        return failed

    def write_verified(
        self, objects: Mapping[str, ObjectContent]
    ) -> Flow[tuple[dict[str, JsonObject], dict[str, str]]]:
        """Create or replace objects with their references, then read them back and compare them.

        Returns the objects as they were read back, and the reason for each uuid that failed or was stored differently.
        """
        failed = yield from self.write(objects)
        stored = yield from self.read(objects.keys() - failed.keys())
        if self._references:
            unlinked = {uuid: item for uuid, item in stored.items() if self.differences(item, objects[uuid])}
            if unlinked:
                failed |= yield from self.link(objects, unlinked)
                stored |= yield from self.read(unlinked)
        unequal = yield from self.unequal(objects, stored)
        for uuid, content in unequal.items():
            names = ", ".join(sorted(self.differences(stored[uuid], content))) if uuid in stored else ""
            if names:
                failed.setdefault(uuid, f"the server stored another value for {names}")
            else:
                failed.setdefault(uuid, "it is missing after it was written")
        return stored, failed

    def create(self, uuid: str, content: ObjectContent) -> Flow[bool]:
        """Create an object unless its uuid exists, and return True if it was created.

        If the server rejects the object, it is retried without its references, as in `write`.
        """
        body = self._body(uuid, content)
        response = yield operations.objects_create.build(body=body, consistency_level=self.level)
        if response.status_code == 422 and is_uuid_taken(response.text, uuid):
            return response.attempts > 1  # after a retry, the first attempt may have created the object
        if response.status_code != 200 and is_half_stored(response.text):
            self._note_half_stored({uuid: str(unexpected_status(response, "Create object"))})
        elif response.status_code != 200 and self._unlinked(content) != content:
            return (yield from self.create(uuid, self._unlinked(content)))
        expect(response, f"Create object {uuid} of class {self.name}", 200)
        return True

    def link(self, objects: Mapping[str, ObjectContent], stored: Mapping[str, JsonObject]) -> Flow[dict[str, str]]:
        """Add the cross-references that stored objects lack, and put the references in the order that `objects` has.

        A stored object that also differs in other values is left alone. Returns the reason for each uuid that failed.
        """
        unlinked = {
            uuid: self.content(item)
            for uuid, item in stored.items()
            if (names := self.differences(item, objects[uuid])) and names <= self._references.keys()
        }
        indexed = [self._to_replace(uuid, content, objects[uuid]) for uuid, content in unlinked.items()]
        results = yield from link_before_batch(indexed, self.level)
        failed: dict[str, str] = {}
        missing: list[tuple[str, str, str]] = []
        for uuid, result in zip(unlinked, results, strict=True):
            if result.error:
                failed[uuid] = f"it lacks its references, because {result.error}"
                continue
            for name in self._references:
                lacking = _without(_beacons(objects[uuid], name), _beacons(unlinked[uuid], name))
                missing += [(uuid, name, beacon) for beacon in result.rest.get(name, lacking)]
        self._note_half_stored(failed)
        failed |= yield from self._add_references(missing)
        for uuid, item in (yield from self.read(unlinked)).items():
            for name in self._references:
                wanted = _beacons(objects[uuid], name)
                found = _beacons(self.content(item), name)
                absent = _without(wanted, found)
                ordered = _without(wanted, absent)
                if ordered != found and len(ordered) == len(found):
                    failed |= yield from self._replace_references(uuid, name, ordered)
        return failed

    def _to_replace(self, uuid: str, stored: ObjectContent, wanted: ObjectContent) -> Unlinked:
        """Return the reference properties of an object that must be replaced as a whole, so that they are indexed.

        A property to which other programs have added references is left out, because these references must stay.
        """
        beacons: dict[str, list[str]] = {}
        if is_batch_enough(self.definition):
            return Unlinked(self.definition, self.tenant, uuid, beacons)
        for name in self._references:
            old = _beacons(stored, name)
            new = _beacons(wanted, name)
            has_others = _without(old, new) and not has_stand_ins(self.name, uuid, old, new)
            if new and new != old and not has_others:
                beacons[name] = new
        return Unlinked(self.definition, self.tenant, uuid, beacons)

    def _add_references(self, missing: list[tuple[str, str, str]]) -> Flow[dict[str, str]]:
        """Add references, each given as (uuid, property name, beacon), and return the reason for each uuid that failed.

        The batch endpoint accepts a reference to a missing object, except in a multi-tenant class. There, the reference
        is skipped and does not count as a failure. So is a reference to a deleted tenant.
        """
        if not missing:
            return {}
        body = [
            self._with_tenant({"from": reference_source(uuid, self.name, name), "to": beacon})
            for uuid, name, beacon in missing
        ]
        response = yield operations.batch_references_create.build(body=body, consistency_level=self.level)
        errors = map(item_error, decode_list(response, f"Add references to class {self.name}"))
        return {
            uuid: f"{name}: {error}"
            for (uuid, name, beacon), error in zip(missing, errors, strict=True)
            if error and not (is_target_missing(error, target_of(beacon)[1]) or is_tenant_missing(error))
        }

    def _replace_references(self, uuid: str, name: str, beacons: list[str]) -> Flow[dict[str, str]]:
        response = yield operations.objects_class_references_put.build(
            self.name,
            uuid,
            name,
            body=[{"beacon": each} for each in beacons],
            consistency_level=self.level,
            tenant=self.tenant,
        )
        if response.status_code == 200:
            return {}
        failed = {uuid: with_advice(f"{name} can't be put in order: {response.text.strip()}")}
        self._note_half_stored(failed)
        return failed

    def _note_half_stored(self, failed: Mapping[str, str]) -> None:
        self._transfer.half_stored.note(self.name, self.tenant, failed)

    def _without_dangling(self, content: ObjectContent, stored: JsonObject) -> Flow[ObjectContent]:
        """Return `content` without the references that `stored` lacks and whose targets were deleted.

        The server rejects such references in a multi-tenant class, so they can't be copied.
        """
        properties = dict(content.properties)
        for name in self._references:
            for beacon in set(_beacons(content, name)) - set(_beacons(self.content(stored), name)):
                if (yield from self._is_deleted(beacon, self._references[name])):
                    properties[name] = [item for item in properties[name] if item["beacon"] != beacon]
        return ObjectContent(properties, content.vectors)

    def _is_deleted(self, beacon: str, classes: list[str]) -> Flow[bool]:
        owner, uuid = target_of(beacon)
        candidates = [owner] if owner else classes  # a beacon without a class may mean any target of the property
        for name in candidates:
            get = partial(operations.objects_class_get.build, name, uuid)
            response = yield from send_when_loaded(name, get(tenant=self.tenant))
            if response.status_code != 200 and takes_no_tenant(response.text):
                response = yield from send_when_loaded(name, get())
            if response.status_code == 200 or not (response.status_code == 404 or is_tenant_missing(response.text)):
                return False
        return True

    def _write_batches(self, objects: Mapping[str, ObjectContent]) -> Flow[dict[str, str]]:
        bodies = [self._body(uuid, content) for uuid, content in objects.items()]
        failed = yield from self._transfer.write(bodies, self.level)
        if cause := next((reason for reason in failed.values() if not concerns_one_item(reason)), None):
            # The error is not about a single object, so the objects without an error may not be stored either.
            unconfirmed = {uuid: content for uuid, content in objects.items() if uuid not in failed}
            stored = yield from self.read(unconfirmed)
            unequal = yield from self.unequal(unconfirmed, stored)
            failed |= dict.fromkeys(unequal, cause)
        return failed

    def _body(self, uuid: str, content: ObjectContent) -> JsonObject:
        body: JsonObject = {"class": self.name, "id": uuid, "properties": content.properties}
        return self._with_tenant(body | vector_fields(content.vectors))

    def _with_tenant(self, body: JsonObject) -> JsonObject:
        return body if self.tenant is None else body | {"tenant": self.tenant}

    def _unlinked(self, content: ObjectContent) -> ObjectContent:
        linked = [name for name in self._references if content.properties.get(name)]
        return ObjectContent(omit(content.properties, *linked), content.vectors)


def fingerprint(item: JsonObject | None) -> int | None:
    """Return a hash that changes whenever an object changes, even if the object was read without its vectors.

    The hash covers the update time, which changes with the vectors. It also covers the properties, because some servers
    keep the update time when references change. Returns None if `item` is None.
    """
    if item is None:
        return None
    properties = orjson.dumps(section(item, "properties"), None, orjson.OPT_SORT_KEYS)
    return hash((item.get("lastUpdateTimeUnix"), properties))


def _beacons(content: ObjectContent, name: str) -> list[str]:
    return [item["beacon"] for item in content.properties.get(name, ())]


def _without(beacons: list[str], removed: list[str]) -> list[str]:
    """Return `beacons` in order, with one occurrence removed for each item of `removed`.

    For example, `_without(["a", "b", "a"], ["a"])` is `["b", "a"]`.
    """
    left = Counter(removed)
    rest = list[str]()
    for beacon in beacons:
        left[beacon] -= 1
        if left[beacon] < 0:
            rest.append(beacon)
    return rest
