"""Make the notes of a customer match a CSV file: add new rows, update changed ones, and delete the missing ones.

    WEAVIATE_URL=http://localhost:8080 python -m examples.search_service.sync anna notes.csv

The file has the columns source, title and body, and `source` is the key. An empty cell leaves its value as it is.
Run it as often as you like: an unchanged row is neither written nor embedded. What users have added in the service is
left alone: the tags of a note, and the notes without a source.
"""

import asyncio
import sys
from pathlib import Path

from weaviate.batch.results import UpdateResult

from .notes import AsyncTenantClient, Note
from .service import new_client


async def sync(client: AsyncTenantClient, path: Path) -> UpdateResult:
    """Write the differences between a file and the stored notes. After an error, the next run writes the rest."""
    from_the_file = Note.source.is_null(False)
    return await client.batch.update_objects(Note, path, uuid=Note.source, upsert=True, delete_missing=from_the_file)


async def main(customer: str, path: Path) -> UpdateResult:
    """Sync the notes of one customer on the server of the service."""
    async with new_client() as client:
        return await sync(client.with_options(tenant=customer), path)


if __name__ == "__main__":
    print(asyncio.run(main(sys.argv[1], Path(sys.argv[2]))))
