"""Find the objects that a vector index lacks, because the connection of their write was closed.

The server stores such an object, skips its index, and later ignores every write that has the same vectors:
https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_batch_objects.go#L270-L275

A *gap* is a stored object that an index does not have at all. The cut also leaves the few objects that the index was
linking at that moment without their links. `index_searches` has the searches that show both.

Nothing here writes. `weaviate.batch._engine.row_rewrites` closes gaps with a call's own rows, and `index_repair` with
patches.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import AbstractContextManager, suppress
from dataclasses import replace
from functools import partial
from itertools import islice
from typing import TYPE_CHECKING, Any, Literal

from weaviate._core.arguments import batched
from weaviate._core.definitions import expiry_filter, has_several_shards, replication_factor
from weaviate._core.terminal import progress_bar
from weaviate._gaps.index_queue import IndexQueue, UnconfirmedGapsError
from weaviate._server.schema_calls import read_class
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow, Pause
from weaviate.connect.retry import RetryPolicy
from weaviate.exceptions import WeaviateBaseError
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate._gaps.index_searches import ClassSearches, VectorIndex


type Occasion = Literal["import", "job", "call"]
"""The caller of a check: "import" for imports and batches, "job" for copies and migrations, "call" for repair_index."""

CHECK_ERRORS = (WeaviateBaseError, KeyError, TypeError, ValueError)
"""The errors of a check that gets no answer, or an unexpected one."""

_UUIDS_PER_ROUND = 20_000

_SHORT_SECONDS = 10.0
"""The shortest read timeout for the checks and repairs that the client makes on its own."""

_POLL_SECONDS = 1.0

_QUIET_SECONDS = 5.0
"""How long objects must stay out of an index to count as missing, unless the client saw their write being cut off.

The request that writes them may still be waiting behind others.
"""

ISOLATED = "it is stored, but it is parted from the rest of an hnsw graph. Rebuild the index"
_LOG = logging.getLogger("weaviate")


def may_have_gaps(connection: BaseConnection) -> bool:
    """Return True if an index can lack a stored object. Local mode stores an object and its vector in one step."""
    return not connection.apis.is_local_mode


def checks_indexes(connection: BaseConnection) -> bool:
    """Return True if the client may check indexes on its own: on a real server, with `repairs` turned on."""
    return connection.repairs and may_have_gaps(connection)


def checking_connection[ConnectionT: BaseConnection](connection: ConnectionT) -> ConnectionT:
    """Return a connection for checking and repairing indexes: without retries, and with a minimum read timeout.

    A shorter timeout could cut off the writes of the repair.
    """
    timeouts = replace(connection.timeouts, read=max(connection.timeouts.read, _SHORT_SECONDS))
    return connection.with_options(timeouts=timeouts, retry=RetryPolicy(None))


def repair_call(name: str, tenant: str | None) -> str:
    """Return the text of the call that repairs the indexes of a class or tenant, for messages to the user."""
    arguments = repr(name) if tenant is None else f"{name!r}, tenant={tenant!r}"
    return f"schema.repair_index({arguments})"


def log_gaps(name: str, tenant: str | None, cause: str, level: int = logging.WARNING) -> None:
    """Log that vector searches may miss objects of a class, and name the call that repairs that."""
    _LOG.log(level, "Vector searches may miss objects of %s: call %s. %s", name, repair_call(name, tenant), cause)


def _once[T](attempt: Callable[[], Flow[T]]) -> Flow[T]:
    return attempt()


class IndexGaps:
    """Checks the vector and geo indexes of one class or tenant. Each method raises one of `CHECK_ERRORS` if it fails.

    `definition` saves the lookup of the class. `run` gets a function for each request, and may retry it.
    """

    def __init__(
        self,
        connection: BaseConnection,
        name: str,
        tenant: str | None,
        occasion: Occasion,
        *,
        definition: JsonObject | None = None,
        run: Callable[[Callable[[], Flow[Any]]], Flow[Any]] | None = None,
    ) -> None:
        self._connection = connection
        self._name = name
        self._tenant = tenant
        self._occasion = occasion
        self._run = run or _once
        self._definition: JsonObject = definition or {}
        self._searches: ClassSearches
        self._queue: IndexQueue
        self._indexes: list[VectorIndex] | None = None

    @property
    def class_name(self) -> str:
        """The name of the class. After the first check, it is no alias."""
        return self._name

    def indexes(self) -> Flow[list[VectorIndex]]:
        """Return the vector and geo indexes to check. The first call looks up the class.

        A class with replicas is checked only for `repair_index`. A closed connection does not stop the writes to
        replicas, and a replica that lags would seem to lack objects.
        """
        from weaviate._gaps.index_searches import ClassSearches, indexes_of  # it loads graphql-core

        if self._indexes is None:
            definition = self._definition = self._definition or (yield from self._run(partial(read_class, self._name)))
            self._name = definition["class"]  # an alias may move
            # Filters rightly miss the rows of an import that have failed, and objects that have expired.
            doubts_filter = self._occasion != "import" and not expiry_filter(definition)
            self._searches = ClassSearches(
                self._connection, self._name, self._tenant, self._run, doubts_filter=doubts_filter
            )
            may_wait = self._occasion != "import"
            self._queue = IndexQueue(self._name, self._tenant, self._connection.clock, self._run, may_wait=may_wait)
            is_checked = self._occasion == "call" or replication_factor(definition) == 1
            self._indexes = indexes_of(definition, self._searches) if is_checked else []
        return self._indexes

    def has_any(self, uuids: Sequence[str], vectors: JsonObject) -> Flow[bool]:
        """Return True if an index seems to lack one of the objects, which need not exist.

        An object that another program is just writing can seem to be missing too. `vectors` maps the name of each
        vector to any value of it. That saves reading one to search by.
        """
        for index in (yield from self.indexes()):
            if index.filter_shows_gaps and (yield from index.lacks_any(uuids, vectors.get(index.name))):
                with suppress(UnconfirmedGapsError):
                    yield from self._queue.wait()
                return True
        return False

    def has_all(self, uuids: Sequence[str], vector: Any) -> Flow[bool]:
        """Return True if the class has a single vector index, and that index has all these objects.

        `vector` is any value to search by. False does not mean that an object is missing: `find` tells that.
        """
        shown = [index for index in (yield from self.indexes()) if index.filter_shows_gaps]
        return len(shown) == 1 and (yield from shown[0].has_all(uuids, vector))

    def shows_all(self, uuids: Sequence[str]) -> Flow[bool]:
        """Return True if every index finds all of a few stored objects, in one search. After False, call `find`."""
        for index in (yield from self.indexes()):
            if index.filter_shows_gaps and not (yield from index.shows_all(uuids)):
                return False
        return True

    def looks_whole(self, uuids: Collection[str]) -> Flow[bool]:
        """Return True if the cheapest searches find all these objects in every index. After False, call `find`."""
        yield from self.indexes()
        if len(uuids) <= self._searches.most:
            return (yield from self.shows_all(list(uuids)))
        rest = iter(uuids)
        some = list(islice(rest, self._searches.most))  # these give a vector, with which the others are only counted
        while some and not (yield from self.has_any(some, {})):
            some = list(islice(rest, _UUIDS_PER_ROUND))
        return not some

    def find(self, uuids: Collection[str], *, were_cut: bool = False) -> Flow[list[str]]:
        """Return those of the stored objects that an index lacks.

        Some kinds of index need a search for each object. They are checked only for `repair_index`, and with
        `were_cut`, which says that the write of these objects was cut off.
        """
        return missing_from_any((yield from self._find_by_index(uuids, were_cut=were_cut)))

    def without_links(self, uuids: Collection[str]) -> Flow[list[str]]:
        """Return those of the objects that an hnsw index has, but that searches miss. Only a small class is checked.

        A crash can end the commit log of an index after its last nodes, and before their links. `find` does not notice
        that, because the nodes exist.
        """
        missed: list[str] = []
        for index in self._probed_graphs((yield from self.indexes())):
            if 0 < len(uuids) < self._searches.most and (suspects := (yield from index.without_links(list(uuids)))):
                yield Pause(_POLL_SECONDS)  # another program may be writing them
                missed += yield from index.without_links(suspects)
        return list(dict.fromkeys(missed))

    def with_neighbors(self, missing: Sequence[str], uuids: Collection[str]) -> Flow[list[str]]:
        """Return the `missing` objects, and those of `uuids` that were written by the same requests.

        A request that is cut off can leave any of its objects without links in an hnsw graph. The objects of one
        request have the same update time, unless somebody has written them since.
        """
        if not (missing and any(index.is_graph for index in (yield from self.indexes()))):
            return list(missing)
        cut_times = set((yield from self._searches.update_times(missing)).values())
        neighbors: list[str] = []
        for some in batched(uuids, _UUIDS_PER_ROUND):
            times = yield from self._searches.update_times(some)
            neighbors += [uuid for uuid, time in times.items() if time in cut_times]
        return list(dict.fromkeys([*neighbors, *missing]))

    def probe(self, uuids: Sequence[str]) -> Flow[tuple[set[str], set[str]]]:
        """Search each hnsw index for each object by its own vector. Return two sets of uuids.

        The first has the objects that their search misses. The second has the members of the isolated components in
        which searches have ended.
        """
        missed: set[str] = set()
        isolated: set[str] = set()
        for index in self._probed_graphs((yield from self.indexes())):
            yield from self._queue.wait()
            yield from index.find_main_component(uuids)
            probes = yield from index.probe_after_cut(uuids)
            missed.update(uuid for uuid, probe in probes.items() if probe.is_missed)
            isolated.update(member for probe in probes.values() for member in probe.isolated)
        return missed, isolated

    def isolated(self, uuids: Sequence[str]) -> Flow[set[str]]:
        """Return the members of the isolated components of hnsw graphs in which searches for these objects end.

        That is the second result of `probe`, but much faster if an index lacks many of the objects.
        """
        isolated: set[str] = set()
        for index in self._probed_graphs((yield from self.indexes())):
            yield from self._queue.wait()
            isolated |= yield from index.isolated_near(uuids)
        return isolated

    def _probed_graphs(self, indexes: Iterable[VectorIndex]) -> list[VectorIndex]:
        """Return the hnsw indexes in which an object can be checked by a search for its own vector.

        Return [] for a class with several shards. The results of the other shards would hide that a search has ended in
        an isolated component.
        """
        if self._tenant is None and has_several_shards(self._definition):
            return []
        return [index for index in indexes if index.is_graph]

    def _find_by_index(self, uuids: Collection[str], *, were_cut: bool) -> Flow[dict[VectorIndex, list[str]]]:
        gaps: dict[VectorIndex, list[str]] = {}
        if not uuids:
            return gaps
        for index in (yield from self.indexes()):
            if index.filter_shows_gaps or were_cut or self._occasion == "call":
                gaps[index] = yield from self._find_gaps(index, uuids, _POLL_SECONDS if were_cut else _QUIET_SECONDS)
        return gaps

    def _find_gaps(self, index: VectorIndex, uuids: Collection[str], quiet_seconds: float) -> Flow[list[str]]:
        missing: list[str] = []
        with self._bar("Checking", len(uuids)) as advance:
            for some in batched(uuids, _UUIDS_PER_ROUND if index.filter_shows_gaps else self._searches.most):
                found = yield from index.missing(some)
                if found and not missing:
                    yield from self._queue.wait(index, found)  # an import that can't wait saves the other pages
                missing += found
                advance(len(some))
        return (yield from self._confirmed(index, list(dict.fromkeys(missing)), quiet_seconds))

    def _still_missing(self, index: VectorIndex, uuids: Sequence[str]) -> Flow[list[str]]:
        """Return the objects that an index lacks although they were just written again."""
        return (yield from self._confirmed(index, (yield from index.missing(uuids)), _POLL_SECONDS))

    def _confirmed(self, index: VectorIndex, missing: list[str], quiet_seconds: float) -> Flow[list[str]]:
        """Check the `missing` objects again after a pause, and return those that the index really lacks.

        An object also looks missing while another request is between storing and indexing it. So the check is repeated
        until no vector is queued, and no further object appears. An object whose update time has changed is left out,
        because a busy writer can make it look missing each time.
        """
        while missing:
            yield from self._queue.wait(index, missing)
            first_times = yield from self._searches.update_times(missing)
            yield Pause(quiet_seconds)
            before = len(missing)
            missing = yield from index.missing(missing)
            times = yield from self._searches.update_times(missing)
            missing = [uuid for uuid in missing if times.get(uuid) == first_times.get(uuid)]
            if len(missing) == before and (yield from self._queue.is_empty()):
                break
        return missing

    def _bar(self, verb: str, total: int) -> AbstractContextManager[Callable[[int], None]]:
        return progress_bar(f"{verb} {self._name}", total, wanted=None if total and self._occasion == "call" else False)


def missing_from_any(gaps: Mapping[VectorIndex, Sequence[str]]) -> list[str]:
    """Return the uuids that at least one index lacks, each once."""
    return list(dict.fromkeys(uuid for each in gaps.values() for uuid in each))
