"""Wait for writes in flight after a switch, before an old class that is kept with `keep_old` becomes writable again.

The server resolves an alias when a request arrives, but checks for a read-only shard only when it stores the object. So
a write can reach the old class long after the alias has moved. A writable class would store and acknowledge that write,
and the new class would lack it. No request shows whether a write is in flight, so every such run waits.
"""

from collections.abc import Callable, Mapping

from weaviate._core.definitions import vectorizers
from weaviate._server import schema_calls
from weaviate._server.catalog import Inventory, resolve
from weaviate.connect.flow import Flow, Pause
from weaviate.migration.checkpoints import SERVER_ERRORS, Checkpoint, CopyOrder
from weaviate.migration.migration_plan import LOG
from weaviate.types import JsonObject

_VALIDATION_SECONDS = 5
"""The time that a server gets to validate a large batch, which includes a lookup for each cross-reference."""

_RETRY_SECONDS = 15
"""The time in which a node gives up a write that another node refuses. Its nine pauses add up to at most 11.3 seconds.

https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/clients/client.go#L125-L150
"""

_FIRST_WITH_SHORT_RETRIES = (1, 35)

_TIMEOUT_SECONDS = 60
"""The server's default for `--write-timeout`, after which it sends no response. Before 1.35, a node retries as long."""

_POLL_SECONDS = 1.0


def seconds_in_flight(definition: JsonObject, version: tuple[int, ...], *, is_cluster: bool) -> int:
    """Return how long a write to a class can take from its arrival at the server until it reaches its shard."""
    if vectorizers(definition):
        return _TIMEOUT_SECONDS
    if not is_cluster:
        return _VALIDATION_SECONDS
    return _RETRY_SECONDS if version >= _FIRST_WITH_SHORT_RETRIES else _TIMEOUT_SECONDS


class KeptClassWait:
    """Times how long a kept class stays read-only, so that writes in flight fail. Without `begin`, there is no wait."""

    def __init__(self, order: CopyOrder, clock: Callable[[], float]) -> None:
        self._order = order
        self._clock = clock
        self._ends_at: float | None = None

    def begin(self, version: tuple[int, ...], switched_at: float) -> Flow[None]:
        """Begin to wait. The time counts from `switched_at`, so that the waits of several classes don't add up."""
        order = self._order
        is_cluster = yield from schema_calls.may_have_several_nodes()
        seconds = seconds_in_flight(order.source_definition, version, is_cluster=is_cluster)
        self._ends_at = switched_at + seconds
        LOG.info(
            "%s is switched. The kept class %s stays read-only for up to %d seconds, to reject writes in flight.",
            order.name,
            order.source,
            seconds,
        )

    def is_over(self) -> Flow[bool]:
        """Return True if the time is up, or if the alias was moved back, so that the kept class needs its writes."""
        if self._ends_at is None or self._clock() >= self._ends_at:
            return True
        try:
            return (yield from resolve(self._order.name)) == self._order.source
        except SERVER_ERRORS:  # this lookup can only shorten the wait
            return False


def was_moved_back(checkpoint: Checkpoint, inventory: Inventory) -> bool:
    """Return True if the user has gone back to the kept class after the switch of an interrupted run."""
    order = checkpoint.order
    if checkpoint.phase != "clean up" or order.source == order.name:
        return False
    return inventory.resolve(order.name) == order.source


def wait_for_any(waits: Mapping[str, KeptClassWait]) -> Flow[str]:
    """Wait until one of the waits is over, and return its key. So each class becomes writable as early as it can."""
    while True:
        for name, wait in waits.items():
            if (yield from wait.is_over()):
                return name
        yield Pause(_POLL_SECONDS)
