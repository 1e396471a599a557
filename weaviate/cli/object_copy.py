"""The objects of `weaviate copy`: write those that differ at the target, then compare both sides again."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, TypeVar

from weaviate.arguments import count_text
from weaviate.class_parts import omit, reference_targets, replication_factor, section, vectors_by_name
from weaviate.cli.class_definitions import names_of_hashes
from weaviate.cli.connection_options import connection_of
from weaviate.cli.object_rows import NewObject, failed_row, new_object
from weaviate.migration.object_access import ObjectAccess, Pairs
from weaviate.migration.replicas import ReplicaError, Replicas
from weaviate.migration.value_conversion import ObjectConverter

if TYPE_CHECKING:
    from collections.abc import Iterator

    from weaviate.cli.object_writer import ObjectWriter
    from weaviate.cli.run_report import RunReport
    from weaviate.client import Client
    from weaviate.connect.flow import Flow
    from weaviate.migration.value_conversion import ObjectContent
    from weaviate.types import JsonObject

T = TypeVar("T")


@dataclass
class CopyCheck:
    """The numbers of objects that the last comparison found."""

    checked: int = 0
    different: int = 0
    surplus: int = 0
    surplus_tenants: int = 0
    deleted: int = 0
    dangling: int = 0

    def __str__(self) -> str:
        texts = {
            "different (copy again when no program writes to them)": self.different,
            "only at the target (--delete removes them)": self.surplus,
            "of the tenants only at the target (--delete removes them)": self.surplus_tenants,
            "without their references to deleted objects, which tenants can't be given": self.dangling,
        }
        found = [f"{number:,} {text}" for text, number in texts.items() if number] or ["all are equal at the target"]
        deleted = f" Deleted {count_text(self.deleted)} that the source does not have." if self.deleted else ""
        return f"Copy checked, {count_text(self.checked)}: {'; '.join(found)}.{deleted}"


class ClassEnd:
    """A class or one of its tenants, at the source or the target."""

    def __init__(self, client: Client, name: str, tenant: str | None) -> None:
        self.client = client
        self.definition: JsonObject = client.schema.get(name)
        self.objects = ObjectAccess(self.definition, tenant)
        self._connection = connection_of(client)

    def run(self, flow: Flow[T]) -> T:
        """Run a flow on this server."""
        return self._connection.run(flow)

    def doubt_about_replicas(self) -> str | None:
        """Let the server repair replicas that are behind. Return why they may still differ."""
        if replication_factor(self.definition) == 1:
            return None
        replicas = Replicas(self._connection)
        try:
            self.run(replicas.check_nodes(self.definition))
            failed = self.run(replicas.repair_objects(self.objects))
        except ReplicaError as error:
            return error.reason
        return f"the replicas of {self.objects.name} differ in {count_text(len(failed))}" if failed else None


class ObjectCopy:
    """Copies the objects of one class or tenant. It compares contents, as a schema change does."""

    def __init__(self, source: ClassEnd, target: ClassEnd, report: RunReport) -> None:
        self._source = source
        self._target = target
        self._report = report
        self._tenant = source.objects.tenant
        self._references = reference_targets(source.definition).keys()
        self._hashes = names_of_hashes(source.definition)
        vectors = {name: name for name in vectors_by_name(source.definition)}
        self._converter = ObjectConverter(source.definition, source.definition, vectors, {})

    def write(self, writer: ObjectWriter, created: set[str]) -> None:
        """Write what the target lacks or has differently, and add the uuids of the former to `created`."""
        name = self._target.objects.name
        writer.write(self._new_objects(created), name if self._tenant is None else f"{name}, tenant {self._tenant}")

    def check(self, result: CopyCheck, created: set[str], *, delete: bool) -> None:
        """Compare both sides, and complete references, whose targets are all there by now.

        Of the objects that only the target has, those are deleted that this run created, and with `delete` all.
        """
        doubts = [doubt for end in (self._source, self._target) if (doubt := end.doubt_about_replicas())]
        for doubt in doubts:
            self._report.say(f"only one replica is checked, and nothing is deleted: {doubt}")
        target = self._target.objects
        for pairs, contents in self._pages():
            unequal, stored = self._target.run(target.unequal(contents, pairs.copies)), pairs.copies
            if unequal and self._references:
                stored = stored | self._link(pairs, unequal)
                unequal = self._target.run(target.unequal(unequal, stored))
            gone = [uuid for uuid in pairs.surplus if not doubts and (delete or uuid in created)]
            for uuid in gone:
                self._target.client.data_object.delete(uuid, target.name, target.level, self._tenant)
            result.checked += len(contents)
            result.different += len(unequal)
            result.surplus += len(pairs.surplus) - len(gone)
            result.deleted += len(gone)
            if self._references:
                equal = contents.keys() - unequal.keys()
                result.dangling += sum(bool(target.differences(stored[uuid], contents[uuid])) for uuid in equal)

    def _new_objects(self, created: set[str]) -> Iterator[NewObject]:
        for end in (self._source, self._target):
            end.doubt_about_replicas()  # `check` reports what stays
        for pairs, contents in self._pages():
            unequal = self._target.run(self._target.objects.unequal(contents, pairs.copies))
            self._report.unchanged += len(contents) - len(unequal)
            created.update(unequal.keys() - pairs.copies.keys())
            for uuid, content in unequal.items():
                yield self._new_object(pairs.originals[uuid], content)

    def _link(self, pairs: Pairs, unequal: dict[str, ObjectContent]) -> dict[str, JsonObject]:
        """Write the objects again that differ only in references, and return them as they are stored."""
        target = self._target.objects
        unlinked = {
            uuid: target.content(pairs.copies[uuid])._replace(properties=content.properties)
            for uuid, content in unequal.items()
            if uuid in pairs.copies and target.differences(pairs.copies[uuid], content) <= self._references
        }
        stored, failed = self._target.run(target.write_verified(unlinked))
        for uuid, reason in failed.items() if self._tenant else ():  # the writer has reported the others
            row = failed_row(self._new_object(pairs.originals[uuid], unequal[uuid]), reason)
            self._report.fail(row, f"{target.name} {uuid}: {reason}")
        return stored

    def _new_object(self, item: JsonObject, content: ObjectContent) -> NewObject:
        return new_object(item | {"class": self._target.objects.name, "properties": content.properties}, self._tenant)

    def _pages(self) -> Iterator[tuple[Pairs, dict[str, ObjectContent]]]:
        after, limit = "", self._source.objects.limit
        while pairs := Pairs.of(self._page(self._source, after), self._page(self._target, after), limit):
            yield pairs, {uuid: self._converter.convert(item) for uuid, item in pairs.originals.items()}
            after = pairs.last

    def _page(self, end: ClassEnd, after: str) -> dict[str, JsonObject]:
        page = end.run(end.objects.page(after, vectors=True))
        return {
            uuid: item | {"properties": omit(section(item, "properties"), *self._hashes)} for uuid, item in page.items()
        }
