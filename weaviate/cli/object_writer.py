"""The objects that commands write: their form as rows of files, and their way into batches."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from typing import TYPE_CHECKING, Any, NamedTuple, TypeAlias

from weaviate._core.arguments import target_of
from weaviate._core.definitions import ABOUT, NAMED_VECTOR, UNNAMED, references_of
from weaviate._core.objects import vector_column, vectors_of
from weaviate.exceptions import WeaviateBaseError

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator

    from weaviate.cli.run_report import RunReport
    from weaviate.client import Client
    from weaviate.types import JsonObject, VectorInput


# Objects as rows of files: `id`, the properties, and `vector` or `vectors.NAME`, as in `data_object.export`.


Row: TypeAlias = dict[str, Any]

VECTOR = "vector"


class NewObject(NamedTuple):
    """An object to write. References are lists such as `[{"beacon": "weaviate://localhost/Author/<uuid>"}]`."""

    class_name: str
    tenant: str | None
    uuid: str
    properties: JsonObject
    vector: VectorInput | None


def new_object(item: JsonObject, tenant: str | None) -> NewObject:
    """Return an object of the REST API as a new object. Lists of objects don't name the tenant."""
    vectors = vectors_of(item)
    vector: Any = vectors.get(UNNAMED) if vectors.keys() <= {UNNAMED} else vectors
    return NewObject(item["class"], tenant, item["id"], item.get("properties") or {}, vector)


def row_of(item: NewObject) -> Row:
    """Return an object as a row."""
    row: Row = {"id": item.uuid, **item.properties}
    if isinstance(item.vector, Mapping):
        row.update({vector_column(name): vector for name, vector in item.vector.items()})
    elif item.vector is not None:
        row[VECTOR] = item.vector
    return row


def columns_of(definition: JsonObject, *, vectors: bool) -> list[str]:
    """Return the columns of the objects of a class."""
    properties: list[JsonObject] = definition.get("properties") or []
    columns = ["id", *(item["name"] for item in properties)]
    if vectors and definition.get("vectorIndexType"):
        columns.append(VECTOR)
    if vectors:
        columns += [NAMED_VECTOR + name for name in definition.get("vectorConfig") or ()]
    return columns


def failed_row(item: NewObject, error: str) -> Row:
    """Return a row for an object that was not stored. `weaviate import` takes its class and tenant from it."""
    return {**row_of(item), ABOUT: {"class": item.class_name, "tenant": item.tenant, "error": error}}


# Write many objects with their vectors, references and tenants, and report those that were not stored.


Key: TypeAlias = tuple[str, str | None, str]
"""Class, tenant and uuid of an object."""

_WORKERS = 4
"""The number of requests at the same time."""

_PART = 50_000
_LINKED_PART = 2_000
_MOST_FAILURES = 1_000


class ObjectWriter:
    """Writes objects in batches. An object that exists is replaced, so that writing twice does no harm.

    References are sent after the object that they start from. The object that they lead to may come later, except
    with tenants: their references are left to the caller.

    `definition` returns the definition of a class, or None if it does not exist. `references` returns the definitions
    of its reference properties.
    """

    def __init__(self, client: Client, report: RunReport, objects_per_minute: float | None = None) -> None:
        self._batch = client.batch.configure(
            batch_size=100, num_workers=_WORKERS, callback=None, objects_per_minute=objects_per_minute
        )
        self._schema = client.schema
        self._report = report
        self.definition: Callable[[str], JsonObject | None] = cache(self._read_definition)
        self.references: Callable[[str], list[JsonObject]] = cache(self._read_references)

    def write(self, objects: Iterable[NewObject], activity: str) -> None:
        """Store objects and report the failed ones. Raises errors after which it makes no sense to go on."""
        remaining = iter(objects)
        while self._write_part(remaining, activity):
            pass

    def _write_part(self, objects: Iterator[NewObject], activity: str) -> int:
        """Store some of the objects and return their number. Failed and linked ones stay in memory until the end."""
        linked: dict[Key, NewObject] = {}
        count = 0
        try:
            with self._batch as batch:
                batch._engine.wait_as_import()  # pyright: ignore[reportPrivateUsage]
                for item in objects:
                    self._add(item, linked)
                    self._report.advance(activity)
                    count += 1
                    if count == _PART or len(linked) == _LINKED_PART:
                        break
                    if count % _MOST_FAILURES == 0 and batch.number_errors >= _MOST_FAILURES:
                        break
                batch.flush()
                self._report_failures(linked)
        except BaseException:
            self._report_failures(linked, is_early=True)
            raise
        return count

    def _add(self, item: NewObject, linked: dict[Key, NewObject]) -> None:
        """Add an object to the batch, and its references."""
        references = [each["name"] for each in self.references(item.class_name) if item.properties.get(each["name"])]
        properties = item.properties
        if references:
            properties = {name: value for name, value in properties.items() if name not in references}
        try:
            targets = [(name, *target_of(each["beacon"])) for name in references for each in item.properties[name]]
            self._batch.add_data_object(properties, item.class_name, item.uuid, item.vector, item.tenant)
        except (TypeError, ValueError) as error:
            if isinstance(error, WeaviateBaseError):  # an earlier request failed for good
                raise
            self._report.fail(failed_row(item, str(error)), f"{item.class_name} {item.uuid}: {error}")
            return
        if targets:
            linked[item[:3]] = item
        for name, to_class, to_uuid in targets if item.tenant is None else ():
            self._batch.add_reference(item.uuid, item.class_name, name, to_uuid, to_class, item.tenant)

    def _report_failures(self, linked: dict[Key, NewObject], *, is_early: bool = False) -> None:
        """Report each object that was not stored, or not with all of its references.

        If the command ends early, the batch gives up what waits for an answer. Such items have no status.
        """
        reported: set[Key] = set()
        for failed in [*self._batch.failed_objects, *self._batch.failed_references]:
            key = failed.class_name, failed.tenant, failed.uuid
            if failed.kind == "reference" and key in reported:
                continue
            reported.add(key)
            item = linked.get(key) or new_object(failed.item, failed.tenant)
            row = failed_row(item, failed.reason)
            if is_early and failed.status is None:
                self._report.leave(row)
            else:
                self._report.fail(row, f"{failed.class_name} {failed.uuid}: {failed.reason}")

    def _read_definition(self, class_name: str) -> JsonObject | None:
        return self._schema.get(class_name) if self._schema.exists(class_name) else None

    def _read_references(self, class_name: str) -> list[JsonObject]:
        return references_of(self.definition(class_name) or {})
