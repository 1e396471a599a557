"""Read, write and verify the objects of one class or tenant during a migration."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, Any

import orjson

from weaviate.arguments import reference_source, target_of
from weaviate.class_parts import (
    UNNAMED,
    module_of,
    omit,
    reference_targets,
    replication_factor,
    section,
    vectors_by_name,
)
from weaviate.connect import operations
from weaviate.connect.operations import decode_list, decode_object, expect
from weaviate.connect.server_apis import ServerApis
from weaviate.data.objects import next_objects
from weaviate.data.uuid_ranges import uuid_number, uuid_text
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.migration.value_conversion import ObjectContent, ObjectConverter

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping

    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject

_PAGE = 500
_BATCH = 100

_FEW = 20
"""Up to this number of objects of a page are read one by one."""


class ObjectAccess:
    """The objects of a class, or of one of its tenants. Methods that write return the reason for each failed uuid."""

    def __init__(self, definition: JsonObject, tenant: str | None) -> None:
        self.name: str = definition["class"]
        self.tenant = tenant
        vectors = vectors_by_name(definition)
        self._converter = ObjectConverter(definition, definition, {name: name for name in vectors}, {})
        self._computed = {name for name, vector in vectors.items() if module_of(vector) != "none"}
        self._references = reference_targets(definition)
        self._level = "ALL" if replication_factor(definition) > 1 else None
        self.limit = _PAGE

    def page(self, after: str, *, vectors: bool) -> Flow[dict[str, JsonObject]]:
        """Return the next objects by uuid, in order. The first ones follow ""."""
        include = "vector" if vectors else None
        while True:
            try:
                items = yield from next_objects(self.name, after, limit=self.limit, include=include, tenant=self.tenant)
            except UnexpectedStatusCodeException as error:
                if (lower := ServerApis.lower_limit(self.limit, error)) is None:
                    raise
                self.limit = lower
            else:
                return {item["id"]: item for item in items}

    def uuids(self) -> Flow[list[str]]:
        """Return all uuids."""
        found: list[str] = []
        while page := (yield from self.page(found[-1] if found else "", vectors=False)):
            found += page
        return found

    def read(self, uuids: Collection[str]) -> Flow[dict[str, JsonObject]]:
        """Return those of the objects of one page that exist, with their vectors."""
        found: dict[str, JsonObject] = {}
        if len(uuids) <= _FEW:
            for uuid in uuids:
                response = yield operations.objects_class_get.build(
                    self.name, uuid, include="vector", tenant=self.tenant
                )
                if response.status_code != 404:
                    found[uuid] = decode_object(response, f"Get object {uuid} of class {self.name}")
            return found
        first, last = uuid_number(min(uuids)), max(uuids)
        after = uuid_text(first - 1) if first else ""
        while after < last and (page := (yield from self.page(after, vectors=True))):
            found |= page
            after = max(page)
        return {uuid: found[uuid] for uuid in uuids if uuid in found}

    def content(self, item: JsonObject) -> ObjectContent:
        """Return the content of an object of this class."""
        return self._converter.convert(item)

    def differences(self, item: JsonObject, wanted: ObjectContent) -> set[str]:
        """Return the names of the properties and vectors that a stored object does not have as wanted."""
        stored = self.content(item)
        if stored == wanted:
            return set()
        vectors = omit(stored.vectors, *(self._computed - wanted.vectors.keys()))
        pairs = (stored.properties, wanted.properties), (vectors, wanted.vectors)
        return {name or "vector" for old, new in pairs for name in old | new if old.get(name, []) != new.get(name, [])}

    def write(self, objects: Mapping[str, ObjectContent]) -> Flow[dict[str, str]]:
        """Create or replace objects. Those whose references are refused are stored without, for `link` to add."""
        failed = yield from self._write_batches(objects)
        if failed and self._references:
            failed = yield from self._write_batches({uuid: self._unlinked(objects[uuid]) for uuid in failed})
        return failed

    def write_verified(self, objects: Mapping[str, ObjectContent]) -> Flow[dict[str, str]]:
        """Create or replace objects with their references, and read them back."""
        failed = yield from self.write(objects)
        written = [uuid for uuid in objects if uuid not in failed]
        stored = yield from self.read(written)
        failed |= {uuid: "it is missing after it was written" for uuid in written if uuid not in stored}
        for uuid, item in stored.items():
            if names := self.differences(item, objects[uuid]) - self._references.keys():
                failed[uuid] = f"the server stored another value for {', '.join(sorted(names))}"
        return (yield from self.link(objects, stored)) | failed

    def create(self, uuid: str, content: ObjectContent) -> Flow[bool]:
        """Create an object like `write`, unless it exists. Return True if it was created."""
        body = self._body(uuid, content)
        response = yield operations.objects_create.build(body=body, consistency_level=self._level)
        if response.status_code == 422 and "already exists" in response.text:
            return response.attempts > 1
        if response.status_code != 200 and self._unlinked(content) != content:
            return (yield from self.create(uuid, self._unlinked(content)))
        expect(response, f"Create object {uuid} of class {self.name}", 200)
        return True

    def link(self, objects: Mapping[str, ObjectContent], stored: Mapping[str, JsonObject]) -> Flow[dict[str, str]]:
        """Add the references that stored objects lack.

        A batch of references may lead to missing objects, except with tenants. There, these are left out.
        """
        missing = [
            (uuid, name, beacon)
            for name in self._references
            for uuid, item in stored.items()
            for beacon in (_beacons(objects[uuid], name) - _beacons(self.content(item), name)).elements()
        ]
        if not missing:
            return {}
        body = [
            self._with_tenant({"from": reference_source(uuid, self.name, name), "to": beacon})
            for uuid, name, beacon in missing
        ]
        response = yield operations.batch_references_create.build(body=body, consistency_level=self._level)
        errors = map(_error_of, decode_list(response, f"Add references to class {self.name}"))
        return {
            uuid: f"{name}: {error}"
            for (uuid, name, beacon), error in zip(missing, errors, strict=True)
            if error and not _is_missing_target(error, beacon)
        }

    def delete(self, uuids: Iterable[str]) -> Flow[None]:
        """Delete objects."""
        for uuid in uuids:
            response = yield operations.objects_class_delete.build(
                self.name, uuid, consistency_level=self._level, tenant=self.tenant
            )
            expect(response, f"Delete object {uuid} of class {self.name}", 204, 404)

    def _write_batches(self, objects: Mapping[str, ObjectContent]) -> Flow[dict[str, str]]:
        bodies = [self._body(uuid, content) for uuid, content in objects.items()]
        failed: dict[str, str] = {}
        for start in range(0, len(bodies), _BATCH):
            failed |= yield from self._write_batch(bodies[start : start + _BATCH])
        return failed

    def _write_batch(self, bodies: list[JsonObject]) -> Flow[dict[str, str]]:
        body = operations.encoded(orjson.dumps({"objects": bodies}))
        response = yield operations.batch_objects_create.build(body=body, consistency_level=self._level)
        if response.status_code == 413 and (half := len(bodies) // 2):
            return (yield from self._write_batch(bodies[:half])) | (yield from self._write_batch(bodies[half:]))
        errors = map(_error_of, decode_list(response, f"Write objects to class {self.name}"))
        return {item["id"]: error for item, error in zip(bodies, errors, strict=True) if error}

    def _body(self, uuid: str, content: ObjectContent) -> JsonObject:
        body: JsonObject = {"class": self.name, "id": uuid, "properties": content.properties}
        if UNNAMED in content.vectors:
            body["vector"] = content.vectors[UNNAMED]
        if named := omit(content.vectors, UNNAMED):
            body["vectors"] = named
        return self._with_tenant(body)

    def _with_tenant(self, body: JsonObject) -> JsonObject:
        return body if self.tenant is None else body | {"tenant": self.tenant}

    def _unlinked(self, content: ObjectContent) -> ObjectContent:
        return ObjectContent(omit(content.properties, *self._references), content.vectors)


def _beacons(content: ObjectContent, name: str) -> Counter[str]:
    return Counter(item["beacon"] for item in content.properties.get(name, ()))


def _is_missing_target(error: str, beacon: str) -> bool:
    return target_of(beacon)[1] in error and ("not found" in error or "does not exist" in error)


def _error_of(result: JsonObject) -> str:
    errors: list[Any] = section(section(result, "result"), "errors").get("error") or []
    return "; ".join(str(error.get("message")) for error in errors)
