"""Detect stale objects: objects of a deleted class that come back in a new class with the same name.

A node that crashes while it deletes a multi-tenant class keeps the files of some tenants, and the recreated class opens
them. These objects have the old values and the old indexes, so even one that equals its copy answers queries wrongly.
https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/index.go#L3249-L3304

A stale object was created before its copy, and any other object of the recreated class after it. But two nodes may have
set these times, so a small difference proves nothing. Recent objects are recognized by their exact creation times
instead.
"""

from collections.abc import Mapping

import orjson

from weaviate._core.definitions import has_tenants
from weaviate._server.catalog import read_inventory
from weaviate.connect.flow import Flow
from weaviate.exceptions import MigrationError
from weaviate.migration.checkpoints import CheckpointKeeper, read_record, store_record
from weaviate.types import JsonObject

_RECORD_UUID = "00000000-0000-4000-8000-000000000003"
"""An optional object of the checkpoint class. It is a stored format.

Its state has the creation times of the `recent` objects, and the tenant that stale objects were `found_in`, or None.
"""

_CLOCK_SKEW_MILLISECONDS = 60_000

_RECENT_PER_TENANT = 10
"""The number of recent objects to remember for each tenant. A few are enough, since all of them come back together."""


class StaleObjectError(MigrationError):
    """A recreated class has objects of the class that was deleted."""


class StaleObjectCheck:
    """Checks that a refilled class has no objects of the deleted class."""

    def __init__(self, keeper: CheckpointKeeper, *, is_in_process: bool) -> None:
        self._keeper = keeper
        self._order = keeper.state.order
        self.are_possible = self._order.refills and has_tenants(self._order.definition) and not is_in_process
        """False without tenants, where new shards get new names, and in local mode, which deletes in one step."""
        self._recent: dict[str, dict[str, int]] = {}
        """The creation times of objects that the source got shortly before they were copied, by tenant and uuid."""

    def note(self, original: JsonObject, copy: JsonObject, tenant: str | None) -> None:
        """Remember the creation time of a source object that is about as new as its copy.

        If such an object comes back after the delete, its age does not show that it is stale. The exact time does.
        """
        if not self.are_possible or _is_clearly_older(original, copy):
            return
        if original["creationTimeUnix"] == copy["creationTimeUnix"]:  # a test has frozen the clock of local mode
            return
        recent = self._recent.setdefault(tenant or "", {})
        if len(recent) < _RECENT_PER_TENANT or original["id"] in recent:
            recent[original["id"]] = original["creationTimeUnix"]

    def save(self) -> Flow[None]:
        """Store the remembered creation times for later runs, before the source is deleted."""
        if self._recent:
            yield from self._store(found_in=None)

    def resume(self) -> Flow[None]:
        """Load what earlier runs have stored, and raise `StaleObjectError` if they found stale objects in the class.

        Programs may have replaced these objects since then, but the old indexes are still there. So the error repeats
        until the user deletes the class. The refill then starts over.
        """
        if not self.are_possible or not (stored := (yield from read_record(self._keeper.name, _RECORD_UUID))):
            return
        record = orjson.loads(stored["properties"]["state"])
        self._recent = record["recent"]
        if record["found_in"] is None:
            return
        classes = (yield from read_inventory()).classes
        if not self._order.is_copy(classes.get(self._order.copy)):
            return
        if has_tenants(classes.get(self._order.name, {})):  # a class from auto-schema has none
            raise self._error(record["found_in"])
        yield from self._keeper.restart_refill()
        yield from self._store(found_in=None)

    def check(
        self, found: Mapping[str, JsonObject], copies: Mapping[str, JsonObject], tenant: str | None
    ) -> Flow[None]:
        """Raise `StaleObjectError` if one of the objects `found` in the recreated class is from the deleted class."""
        if not self.are_possible:
            return
        recent = self._recent.get(tenant or "", {})
        for uuid in found.keys() & copies.keys():
            if _is_clearly_older(found[uuid], copies[uuid]) or found[uuid]["creationTimeUnix"] == recent.get(uuid):
                yield from self._store(found_in=tenant)
                raise self._error(tenant)

    def _store(self, *, found_in: str | None) -> Flow[None]:
        return store_record(self._keeper.name, {"recent": self._recent, "found_in": found_in}, _RECORD_UUID)

    def _error(self, tenant: str | None) -> StaleObjectError:
        name = self._order.name
        return StaleObjectError(
            f"{name} has got objects and indexes of the deleted class in the tenant {tenant}, and perhaps in others. A "
            f"node that crashes during a delete leaves them. Keep {self._order.copy}, which has all objects from "
            f"before the switch. If programs have written to {name} since then, pause them and save these writes. With "
            f"all nodes up, call schema.delete_class({name!r}) and apply the schema again. Then repeat the saved writes"
        )


def _is_clearly_older(item: JsonObject, copy: JsonObject) -> bool:
    return bool(copy["creationTimeUnix"] - item["creationTimeUnix"] > _CLOCK_SKEW_MILLISECONDS)
