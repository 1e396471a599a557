"""`weaviate import`: write the objects of a file, or show what they would be."""

from __future__ import annotations

import sys
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from weaviate.batch.import_rows import read_object, readable
from weaviate.cli.object_rows import NewObject, row_of, vector_columns
from weaviate.cli.run_report import json_line, printable
from weaviate.files.file_survey import ABOUT
from weaviate.files.identity import CONTENT
from weaviate.files.import_file import BadRow, FileRow, ImportFile, StoredRow
from weaviate.files.values import references

if TYPE_CHECKING:
    from argparse import Namespace
    from collections.abc import Iterator

    from weaviate.cli.object_writer import ObjectWriter
    from weaviate.cli.run_report import RunReport
    from weaviate.files.records import FileOptions
    from weaviate.types import JsonObject

_SHOWN_ROWS = 5


@dataclass(frozen=True)
class FileObjects:
    """The objects of a file.

    `class_name`, `tenant`: used unless the row says them, as failed objects do.
    `uuid`: "content" if uuids are derived from the objects.
    """

    file: ImportFile
    class_name: str | None
    tenant: str | None
    uuid: str | None
    writer: ObjectWriter

    def read(self, report: RunReport) -> Iterator[NewObject]:
        """Yield the objects, and report the rows that are none."""
        for row in self.file.rows():
            try:
                yield self._object_of(row)
            except (TypeError, ValueError) as error:
                content: Any = row.properties if isinstance(row, FileRow) else row.content
                if isinstance(content, dict):
                    content = {**readable(content), ABOUT: {"error": str(error)}}
                report.advance(self.class_name or "import")
                report.fail(content, f"line {row.line}: {error}")

    def _object_of(self, row: FileRow | BadRow | StoredRow) -> NewObject:
        """Return a row as an object. Raises `ValueError` or `TypeError` if that is not possible."""
        if isinstance(row, BadRow):
            raise ValueError(row.reason)  # noqa: TRY004
        if isinstance(row, StoredRow):
            return self._stored_object(dict(row.content))
        if self.class_name is None:
            raise ValueError("the class is unknown: give --class")
        return NewObject(self.class_name, self.tenant, row.uuid, row.properties, row.vector)

    def _stored_object(self, row: JsonObject) -> NewObject:
        """Return an object from a list of failed ones. Its columns are those of `row_of`."""
        about: JsonObject = row.pop(ABOUT)
        class_name, tenant = about["class"], about.get("tenant") or self.tenant
        source = vector_columns(row, self.writer.definition(class_name))
        properties, uuid, vector = read_object(row, class_name, tenant, None, source)
        if self.uuid == CONTENT:  # the content may have been corrected
            uuid = read_object(properties, class_name, tenant, CONTENT, None)[1]
        for reference in self.writer.references(class_name):
            if reference["name"] in properties:
                properties[reference["name"]] = references(properties[reference["name"]], reference["dataType"])
        return NewObject(class_name, tenant, uuid, properties, vector)


def open_file(
    args: Namespace, class_name: str | None, writer: ObjectWriter, options: FileOptions, report: RunReport
) -> ImportFile:
    """Read the file once, and say what the user must know about it."""
    definition = writer.definition(class_name) if class_name else None
    if class_name and definition is None:
        report.say(f"{class_name} does not exist, so the server creates it from the data")
    file = ImportFile(
        args.file, class_name, definition, uuid=args.uuid, vector=args.vector, tenant=args.tenant, options=options
    )
    for note in file.plan.notes() if class_name else ():
        report.say(note.for_shell())
    return file


def show_objects(objects: Iterator[NewObject], file: ImportFile, report: RunReport) -> None:
    """Print where each column goes with its data type, and the first objects. Check all others."""
    for line in file.plan.described():
        _print(line)
    for number, item in enumerate(objects):
        if number < _SHOWN_ROWS:
            _print(json_line(readable(row_of(item))).decode().rstrip("\n"))
        report.advance("check")


def _print(line: str) -> None:
    encoding = sys.stdout.encoding or "utf-8"
    sys.stdout.write(printable(line).encode(encoding, "backslashreplace").decode(encoding) + "\n")
