"""Make the notes of a customer equal to a CSV file: add new rows, update changed ones, and delete the missing ones.

    WEAVIATE_URL=http://localhost:8080 python -m examples.search_service.sync anna notes.csv

The file has the columns source, title, body and tags. `source` is the key, and `tags` are separated by semicolons.
Run it as often as you like: an unchanged row is neither written nor embedded. Notes without a source are left alone.
"""

import asyncio
import codecs
import csv
import hashlib
import io
import json
import sys
from pathlib import Path
from typing import NamedTuple
from uuid import uuid4

import weaviate
from weaviate.exceptions import BatchError, TenantNotFoundError
from weaviate.util import generate_uuid5

from .notes import AsyncTenantClient, Note
from .service import new_client

COLUMNS = ("source", "title", "body", "tags")

csv.field_size_limit(100_000_000)  # by default, Python rejects a text of more than 131,072 characters


class Changes(NamedTuple):
    """The number of notes that a sync has added, updated and deleted."""

    added: int
    updated: int
    deleted: int


def refuse_extra_cells(path: Path) -> None:
    """Raise ValueError for a row with more cells than the header. An import accepts it if these cells are empty.

    In `a.pdf,Tides,The moon, the sun,` the extra cell is empty, but a comma has moved half of the body into the tags.
    """
    data = path.read_bytes()
    is_utf16 = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    text = data.decode("utf-16" if is_utf16 else "utf-8-sig", errors="replace")
    for separator in ",;\t|":  # only the right one finds the header
        rows = csv.reader(io.StringIO(text, newline=""), delimiter=separator, skipinitialspace=True)
        header = next((row for row in rows if {cell.strip().lower() for cell in row}.issuperset(COLUMNS)), ())
        for row in rows:
            if len(row) > len(header) and any(row):
                raise ValueError(f"line {rows.line_num} of {path} has more cells than the header. Quote its texts")


def read_rows(path: Path) -> list[dict[str, str]]:
    """Return the rows of a file. An import into memory finds its separator and header, as any import does.

    If a file is ambiguous or is not UTF-8, the error names the option to add to the import, such as `encoding=`.
    """
    properties = [{"name": column, "dataType": ["text"], "indexSearchable": False} for column in COLUMNS]
    with weaviate.Client(":memory:") as memory:
        memory.schema.create_class({"class": "Row", "vectorizer": "none", "properties": properties})
        try:
            memory.batch.import_objects(
                path,
                "Row",
                columns=["source"],  # ignore columns that neither this nor `rename` lists
                rename={"title": "title", "body": "body", "tags": "tags"},  # raise ValueError if the header lacks one
                uuid=lambda _: uuid4(),  # keep rows with the same source apart
                vector={},
                null="",  # \N is a text
            )
        except BatchError as error:
            raise ValueError(f"line {error.failed[0].line} of {path} is damaged: {error.failed[0].reason}") from None
        refuse_extra_cells(path)
        return [row["properties"] for row in memory.data_object.iterate("Row")]


def read_notes(path: Path) -> dict[str, Note]:
    """Return the notes of a file by their source. Raises ValueError for a file that looks damaged."""
    notes: dict[str, Note] = {}
    for row in read_rows(path):
        source, title, body, tags = (row.get(column, "") for column in COLUMNS)
        if not source.strip() or source in notes:
            raise ValueError(f"the row {title!r} of {path} needs a source of its own, not {source!r}")
        digest = hashlib.sha256(json.dumps([title, body, tags]).encode()).hexdigest()
        tag_list = [tag.strip() for tag in tags.split(";") if tag.strip()]
        notes[source] = Note(source=source, title=title, body=body, tags=tag_list, digest=digest)
    if not notes:
        raise ValueError(f"{path} has no rows. A sync with it would delete all notes of the customer")
    return notes


def uuid_of(note: Note) -> str:
    """Derive the uuid of a note from its source. `uuid=Note.source` would use a source that is a uuid as it is."""
    return generate_uuid5(note.source, "Note")


async def stored_digests(client: AsyncTenantClient) -> dict[str, str | None]:
    """Return the digest of each stored note by its source. Titles and bodies are not transferred."""
    notes = client.data_object.iterate(Note, properties=[Note.source, Note.digest])
    try:
        return {note.source: note.digest async for note in notes if note.source}
    except TenantNotFoundError:
        return {}  # a new customer


async def sync(client: AsyncTenantClient, path: Path) -> Changes:
    """Write the differences between a file and the stored notes. After an error, the next run writes the rest."""
    wanted = read_notes(path)
    stored = await stored_digests(client)

    new = [note for source, note in wanted.items() if source not in stored]
    changed = [note for source, note in wanted.items() if source in stored and stored[source] != note.digest]
    missing = [source for source in stored if source not in wanted]

    if new:
        await client.batch.import_objects(new, Note, uuid=uuid_of)
    if changed:
        # Unlike an import, an update keeps the vector if the title and the body stay the same.
        await client.batch.update_objects(Note, changed, uuid=uuid_of)
    if missing:
        # exact=True lifts the limit of 10,000 notes whose sources share words with the missing ones.
        deleted = await client.batch.delete_objects(Note, Note.source.contains_any(missing), exact=True, all=True)
        if deleted["results"]["failed"]:
            raise RuntimeError(f"{deleted['results']['failed']} notes were not deleted")
    return Changes(len(new), len(changed), len(missing))


async def main(customer: str, path: Path) -> Changes:
    """Sync the notes of one customer on the server of the service."""
    async with new_client() as client:
        return await sync(client.with_options(tenant=customer), path)


if __name__ == "__main__":
    print(asyncio.run(main(sys.argv[1], Path(sys.argv[2]))))
