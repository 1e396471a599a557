"""Save the classes that a migration replaces, as files for `weaviate schema apply` and `weaviate import`."""

from __future__ import annotations

from itertools import count
from pathlib import Path
from typing import IO, TYPE_CHECKING

import orjson

from weaviate.alias_mark import under_alias
from weaviate.class_parts import ABOUT, NAMED_VECTOR, section
from weaviate.exceptions import MigrationError
from weaviate.migration import schema_calls
from weaviate.migration.migration_plan import LOG
from weaviate.migration.object_access import ObjectAccess

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate.connect.flow import Flow
    from weaviate.migration.checkpoints import CopyOrder
    from weaviate.types import JsonObject


def write_backup(path: Path, orders: Sequence[CopyOrder]) -> Flow[None]:
    """Write the objects of the sources, whose tenants must be active. An existing backup is never replaced."""
    numbered = (path.with_suffix(f".{number}.jsonl") for number in count(2))
    target = path
    while target.exists() or target.with_suffix(".schema.json").exists():
        target = next(numbered)
    part, schema = Path(f"{target}.part"), target.with_suffix(".schema.json")
    definitions: list[JsonObject] = []
    try:
        with part.open("wb") as file:
            for order in orders:
                source = yield from schema_calls.read_class(order.source)
                definitions.append(under_alias(source) | {"class": order.name})
                for tenant in (yield from schema_calls.active_tenants(source)):
                    yield from _write_objects(ObjectAccess(source, tenant), order.name, file)
        schema.write_bytes(orjson.dumps({"classes": definitions}) + b"\n")
        part.replace(target)
    finally:
        part.unlink(missing_ok=True)
    LOG.info("Saved %s in %s and %s.", ", ".join(order.name for order in orders), target, schema)
    LOG.info("To restore: weaviate schema apply %s --url URL, then weaviate import %s --url URL", schema, target)


def _write_objects(access: ObjectAccess, name: str, file: IO[bytes]) -> Flow[None]:
    after = ""
    while page := (yield from access.page(after, vectors=True)):
        file.writelines(orjson.dumps(_row(item, name, access.tenant)) + b"\n" for item in page.values())
        after = max(page)


def _row(item: JsonObject, name: str, tenant: str | None) -> JsonObject:
    row = {"id": item["id"], **section(item, "properties")}
    if item.get("vector"):
        if "vector" in row:
            raise MigrationError(f"a backup can't save {name}, which has a property called vector: use `weaviate copy`")
        row["vector"] = item["vector"]
    row |= {NAMED_VECTOR + key: vector for key, vector in section(item, "vectors").items()}
    times = {key: item.get(key) for key in ("creationTimeUnix", "lastUpdateTimeUnix")}
    return row | {ABOUT: {"class": name, "tenant": tenant, **times}}
