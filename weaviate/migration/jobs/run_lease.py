"""Let one run at a time copy a class, when several processes apply a schema at once.

The server creates a class for only one caller, so the run that creates the checkpoint class goes first. While that run
works, it sends a heartbeat. Other runs wait until the checkpoint is deleted or released, or the heartbeat stops.

A lease only keeps runs out of each other's way. A run that has stalled can lose it, so each step still checks who
owns the checkpoint.
"""

import threading
from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from uuid import uuid4

from weaviate._core.marks import CHECKPOINT_UUID, checkpoint_class
from weaviate._server import schema_calls
from weaviate._server.catalog import Inventory, read_inventory
from weaviate._server.objects import get_object
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Blocking, Detached, Flow, Pause, Steps
from weaviate.connect.retry import RetryPolicy
from weaviate.exceptions import WeaviateBaseError
from weaviate.migration.checkpoints import create_record, has_checkpoint_class, read_record, write_record
from weaviate.migration.migration_plan import LOG
from weaviate.types import JsonObject

# The three constants below are a stored format.
_HEARTBEAT_UUID = "00000000-0000-4000-8000-000000000002"

_LEASED = "leased run"
"""The start of the name of an owner that sends a heartbeat."""

_NOBODY = "nobody"

_HEARTBEAT_SECONDS = 2.0
_JOIN_SECONDS = 2.0
_POLL_SECONDS = 1.0

_DEAD_SECONDS = 10
"""The time without a heartbeat after which a run counts as dead."""

_WATCHED_POLLS = 5
"""The number of polls before the timestamp of a heartbeat is trusted. Nodes and proxies can have different clocks."""

_ELECTION_SECONDS = 1.0
_ELECTION_TRIPS = 4


class RunLease:
    """Lets one call of `schema.apply` work on checkpoints, while other calls wait. `owner` is its name in them.

    Local mode in this process needs no heartbeat, because no other process can reach it.
    """

    def __init__(self, connection: BaseConnection) -> None:
        self._connection = connection.with_options(retry=RetryPolicy(None))
        self._is_shared = not connection.is_in_process
        prefix = _LEASED if self._is_shared else "run"
        self.owner = f"{prefix} {uuid4().hex}"
        self._held: frozenset[str] = frozenset()
        self._dead_owners: set[str] = set()

    def wait_for_others(self, names: Sequence[str], inventory: Inventory) -> Flow[Inventory]:
        """Wait until no other run works on these classes, and return the server's classes at that time."""
        for name in names:
            if (yield from self.is_taken(name, inventory)):
                LOG.warning("Another run is changing %s. Waiting until it ends, or its heartbeat stops.", name)
                yield from self._wait(name, inventory)
                inventory = yield from read_inventory(inventory.version)
        return inventory

    def is_taken(self, name: str, inventory: Inventory) -> Flow[bool]:
        """Return True if another run has the lease for a class, and is not known to be dead."""
        return self._is_shared and self._is_alive((yield from _read_owner(name, inventory)))

    def can_wait(self, name: str, inventory: Inventory) -> Flow[bool]:
        """Return True if the checkpoint of a class has no owner, or one that sends a heartbeat.

        Waiting for any other owner could last forever, because nothing shows whether it is still running.
        """
        owner = yield from _read_owner(name, inventory)
        return owner == _NOBODY or (self._is_shared and owner.startswith(_LEASED))

    def election_seconds(self, round_trip: float) -> float:
        """Return how long a run waits after it has claimed a checkpoint, before it checks that it is the owner.

        Within that time, all other runs that saw the same free checkpoint have written their names too.
        """
        return _ELECTION_SECONDS + _ELECTION_TRIPS * round_trip if self._is_shared else 0.0

    def hold(self, name: str) -> Flow[None]:
        """Begin the heartbeat for a class whose checkpoint this run owns."""
        if not self._is_shared:
            return
        self._held |= {name}
        yield from create_record(name, {"state": self.owner}, _HEARTBEAT_UUID)

    def kept_during[T](self, work: Steps[T]) -> Steps[T]:
        """Run `work` with a heartbeat, then release the checkpoints that are left.

        The heartbeat has a thread or task of its own, because one request to a vectorizer can take minutes.
        """
        if not self._is_shared:
            return (yield from work)
        is_over = threading.Event()
        has_stopped = threading.Event()
        try:
            yield Detached(self._beat(is_over, has_stopped), 0)
            result = yield from work
        except GeneratorExit:
            is_over.set()
            raise
        except BaseException:
            yield from self._end(is_over, has_stopped)
            raise
        yield from self._end(is_over, has_stopped)
        return result

    def _is_alive(self, owner: str) -> bool:
        return owner.startswith(_LEASED) and owner not in {self.owner, *self._dead_owners}

    def _wait(self, name: str, inventory: Inventory) -> Flow[None]:
        last_sign = None
        silent_polls = 0
        while self._is_alive(owner := (yield from _read_owner(name, inventory))):
            heartbeat = None if owner == _starting(name) else (yield from read_record(name, _HEARTBEAT_UUID))
            silent_polls = silent_polls + 1 if (owner, heartbeat) == last_sign else 0
            last_sign = owner, heartbeat
            silent_seconds = silent_polls * _POLL_SECONDS
            if heartbeat is not None and silent_polls >= _WATCHED_POLLS:
                age = yield from self._age(name, heartbeat)
                silent_seconds = max(silent_seconds, age)
            if silent_seconds >= _DEAD_SECONDS:
                LOG.warning(
                    "The run that was changing %s has stopped. If a proxy still holds one of its writes, that may "
                    "undo later changes to objects and tenants.",
                    name,
                )
                self._dead_owners.add(owner)
                return
            yield Pause(_POLL_SECONDS)

    def _age(self, name: str, heartbeat: JsonObject) -> Flow[float]:
        """Return the seconds since the owner last wrote its heartbeat or the checkpoint, by the server's clock.

        The result is a lower bound.
        """
        # A run that has just taken over has written the checkpoint, but no heartbeat yet.
        checkpoint = (yield from read_record(name)) or heartbeat
        last_sign: int = max(heartbeat["lastUpdateTimeUnix"], checkpoint["lastUpdateTimeUnix"])
        now, _ = self._connection.apis.server_clock.now()
        return (now - last_sign) / 1000

    def _beat(self, is_over: threading.Event, has_stopped: threading.Event) -> Steps[None]:
        try:
            while not (yield Blocking(partial(is_over.wait, _HEARTBEAT_SECONDS))):
                for name in self._held:
                    with suppress(WeaviateBaseError):  # the work meets the same error, and handles it
                        yield from self._connection.steps(write_record(name, {"state": uuid4().hex}, _HEARTBEAT_UUID))
        finally:
            has_stopped.set()

    def _end(self, is_over: threading.Event, has_stopped: threading.Event) -> Steps[None]:
        is_over.set()
        held, self._held = self._held, frozenset()
        for name in held:
            with suppress(WeaviateBaseError):  # the next run then waits for the missing heartbeats
                yield from self._connection.steps(self._release(name))
        yield Blocking(partial(has_stopped.wait, _JOIN_SECONDS))

    def _release(self, name: str) -> Flow[None]:
        stored = yield from get_object(CHECKPOINT_UUID, checkpoint_class(name))
        if stored is not None and stored["properties"]["owner"] == self.owner:
            yield from write_record(name, {"owner": _NOBODY})


def _read_owner(name: str, inventory: Inventory) -> Flow[str]:
    """Return the owner of the checkpoint of a class."""
    if not has_checkpoint_class(name, inventory):
        return _NOBODY
    is_readable = not (yield from schema_calls.is_half_created(checkpoint_class(name), inventory))
    if is_readable and (stored := (yield from read_record(name))):
        return str(stored["properties"]["owner"])
    inventory = yield from read_inventory(inventory.version)
    return _starting(name) if has_checkpoint_class(name, inventory) else _NOBODY


def _starting(name: str) -> str:
    """Return a placeholder for the owner of a checkpoint class that has been created, but is still empty."""
    return f"{_LEASED} for {name}"
