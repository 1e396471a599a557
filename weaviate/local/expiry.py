"""The time to live of objects (`objectTtlConfig`).

https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/ttl/config.go
"""

from collections.abc import Mapping
from typing import Any

from weaviate._core.definitions import has_any_index
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import objects
from weaviate.local.objects.property_values import nanoseconds
from weaviate.local.server_settings import Settings
from weaviate.local.storage.partition import StoredObject
from weaviate.local.storage.store import Store

CREATED, UPDATED = "_creationTimeUnix", "_lastUpdateTimeUnix"


def ttl_settings(
    given: Mapping[str, Any], document: dict[str, Any], server: Settings, *, is_new: bool
) -> dict[str, Any]:
    """Validate the `objectTtlConfig` in `given`, and return it with defaults filled in.

    If the time to live counts from the creation or update time, this turns on `indexTimestamps` in `document`, the
    class definition. An existing class must already have that index.
    """
    name, seconds = (given.get("deleteOn") or "").strip(), given.get("defaultTtl") or 0
    flags = {key: bool(given.get(key)) for key in ("enabled", "filterExpiredObjects")}
    if flags["enabled"] and name in (CREATED, UPDATED):
        if seconds < server.minimum_ttl:
            raise Refusal(f"defaultTtl must be at least {server.minimum_ttl:g} seconds, {seconds} was given")
        if not is_new and not document["invertedIndexConfig"].get("indexTimestamps"):
            raise Refusal(f"a time to live by {name} needs a class with invertedIndexConfig.indexTimestamps")
        document["invertedIndexConfig"]["indexTimestamps"] = True
    elif flags["enabled"] and not any(
        (each["name"], each["dataType"]) == (name, ["date"]) and has_any_index(each)
        for each in objects(document["properties"])
    ):
        raise Refusal(f"deleteOn must be {CREATED}, {UPDATED} or a date property with an index, '{name}' was given")
    return {"defaultTtl": seconds, "deleteOn": name, **flags}


def has_expired(stored: StoredObject, settings: Mapping[str, Any], now: int) -> bool:
    """Return True if an object's time to live has passed. An object that lacks the `deleteOn` date never expires."""
    name: str = settings["deleteOn"]
    if name in (CREATED, UPDATED):
        start = stored.created if name == CREATED else stored.updated
    elif name in stored.properties:
        start = nanoseconds(stored.properties[name]) // 10**6
    else:
        return False
    return start + 1000 * int(settings["defaultTtl"]) <= now


def delete_expired(store: Store, interval: float) -> None:
    """Delete the expired objects of active tenants, at most once in `interval` seconds."""
    collections = [each for each in store.collections.values() if each.time_to_live]
    if not collections or (now := store.now()) < store.next_expiry:
        return
    store.next_expiry = now + int(1000 * interval)
    for collection in collections:
        settings = collection.time_to_live
        for tenant, partition in collection.partitions.items():
            if collection.tenants.get(tenant, "HOT") != "HOT":
                continue
            for id in [id for id, stored in partition.objects.items() if has_expired(stored, settings, now)]:
                if store.journal.is_read_only:
                    partition.remove(id)
                elif partition.is_writable(id):
                    store.remove(collection, tenant, id)
