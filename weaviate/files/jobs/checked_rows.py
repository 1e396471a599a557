"""Runs the rules for writes on the rows of an import. A refusal fails its row."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

from weaviate._write import rules
from weaviate._write.marks import READ
from weaviate._write.write import model_of
from weaviate.files.sources.base_source import ROW_ERRORS
from weaviate.types import TypedClass

if TYPE_CHECKING:
    from collections.abc import Iterator

    from weaviate._write.write import Target, Write
    from weaviate.connect.flow import Flow
    from weaviate.files.plan.row_reader import ReadPart


def marked_rows(read: ReadPart) -> Iterator[tuple[int, Write]]:
    """Yield the position and the write of each row to which a rule may apply. An update checks its patches later."""
    request = read.destination.plan.request
    if request.patches:
        return
    items = read.part.items
    for position, (values, uuid, vector) in enumerate(read.entries):
        if values.__class__ is dict:
            item: Any = items[position] if items else None
            model = model_of(item, None) if _was_read(item) else None  # the planner creates what a new object needs
            if write := rules.marked("import", model, uuid, values, vector, item):
                yield position, write


def _was_read(item: object) -> bool:
    return isinstance(item, TypedClass) and bool(cast("Any", item)._origin.was_read)


def check_rows(target: Target, read: ReadPart) -> Flow[None]:
    """Correct the rows of a chunk, and put an error in place of the properties of each that is refused."""
    writes = list(marked_rows(read))
    if read.destination.reader.uuids.has_key:
        yield from target.read_ahead([write for _, write in writes if write.marks & READ and write.vector is None])
    for position, write in writes:
        uuid = read.entries[position][1]
        try:
            yield from rules.check(target, write)
        except ROW_ERRORS as error:
            read.entries[position] = error, uuid, None
        else:
            read.entries[position] = write.values, uuid, write.vector
