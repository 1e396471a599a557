"""Save the classes that a migration replaces, as files for `weaviate schema apply` and `weaviate import`."""

import os
from collections.abc import Iterable, Sequence
from functools import partial
from itertools import count
from pathlib import Path

import orjson

from weaviate._core.definitions import ABOUT, UNNAMED, dropped_vectors, omit, section, without_dropped_vectors
from weaviate._core.marks import under_alias
from weaviate._core.objects import as_row, vector_column, vectors_of
from weaviate._server import schema_calls
from weaviate._server.shard_check import ShardCheck
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow, blocking
from weaviate.exceptions import MigrationError
from weaviate.migration.checkpoints import CopyOrder
from weaviate.migration.migration_plan import LOG
from weaviate.migration.objects.object_access import ObjectAccess
from weaviate.migration.objects.object_transfer import ObjectTransfer
from weaviate.types import JsonObject


def write_backup(
    connection: BaseConnection, path: Path, orders: Sequence[CopyOrder], transfer: ObjectTransfer
) -> Flow[None]:
    """Write the objects of the source classes to a JSON Lines file, and their definitions to a .schema.json file.

    Only active tenants are saved. An existing file is never replaced: the new file gets a number, as in `old.2.jsonl`.
    """
    target = yield from blocking(_unused_path, path)
    part = Path(f"{target}.part")
    schema = target.with_suffix(".schema.json")
    definitions: list[JsonObject] = []
    try:
        yield from blocking(part.write_bytes, b"")
        for order in orders:
            source = yield from schema_calls.read_class(order.source)
            definitions.append(under_alias(without_dropped_vectors(source)) | {"class": order.name})
            for tenant in (yield from schema_calls.active_tenants(source)):
                shards = ShardCheck(connection, order.source, tenant, source)
                access = ObjectAccess(source, tenant, transfer=transfer)
                yield from _write_objects(access, shards, order.name, part, dropped_vectors(source))
        yield from blocking(schema.write_bytes, orjson.dumps({"classes": definitions}) + b"\n")
        yield from blocking(part.replace, target)
    except BaseException:
        part.unlink(missing_ok=True)
        raise
    LOG.info("Saved %s in %s and %s.", ", ".join(order.name for order in orders), target, schema)
    LOG.info("To restore: weaviate schema apply %s --url URL, then weaviate import %s --url URL", schema, target)


def _unused_path(path: Path) -> Path:
    numbered = (path.with_suffix(f".{number}.jsonl") for number in count(2))
    target = path
    while target.exists() or target.with_suffix(".schema.json").exists():
        target = next(numbered)
    return target


def _write_objects(
    access: ObjectAccess, shards: ShardCheck, name: str, part: Path, dropped: Iterable[str]
) -> Flow[None]:
    left_out = [vector_column(each) for each in dropped]
    after = ""
    while page := (yield from shards.read(partial(access.page, after, vectors=True))):
        after = max(page)
        rows = [omit(_row(item, name, access.tenant), *left_out) for item in page.values()]
        yield from blocking(_append, part, rows)


def _append(part: Path, rows: list[JsonObject]) -> None:
    with part.open("r+b") as file:  # if the file was deleted, "ab" would silently start an incomplete one
        file.seek(0, os.SEEK_END)
        file.writelines(orjson.dumps(row) + b"\n" for row in rows)


def _row(item: JsonObject, name: str, tenant: str | None) -> JsonObject:
    if UNNAMED in vectors_of(item) and "vector" in section(item, "properties"):
        raise MigrationError(f"a backup can't save {name}, which has a property called vector: use `weaviate copy`")
    times = {key: item.get(key) for key in ("creationTimeUnix", "lastUpdateTimeUnix")}
    return as_row(item) | {ABOUT: {"class": name, "tenant": tenant, **times}}
