"""Find out if the replicas of a class agree, and let the server repair them.

A list of objects comes from one replica, and a count from one or from the majority. Three requests ask all of them,
or at the level QUORUM a majority, which has each write that a majority has acknowledged:

* The dry run of a batch delete at ALL finds the objects that any replica has:
  https://github.com/weaviate/weaviate/blob/v1.24.26/usecases/replica/finder.go#L130
* A query at ALL tells for each object that it lists if all replicas have the same version.
* Reading an object at ALL gives all replicas its newest version.
"""

from __future__ import annotations

from collections import Counter
from functools import partial
from itertools import product
from typing import TYPE_CHECKING, NamedTuple, TypeAlias, TypeVar

from weaviate._core.arguments import release_numbers
from weaviate._core.definitions import has_tenants, replication_factor, section
from weaviate._server.catalog import read_nodes
from weaviate.connect import operations
from weaviate.connect.flow import Pause
from weaviate.connect.operations import decode_object
from weaviate.exceptions import WeaviateBaseError

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject

T = TypeVar("T")

DryRun: TypeAlias = "Callable[[JsonObject], Flow[JsonObject]]"
"""Takes a filter, and returns the `results` of a verbose dry run. Raises `ComparisonRefusedError`."""

_FIRST_THAT_ASKS_ALL = (1, 24, 26)
"""The oldest release whose dry run is known to ask all replicas."""

_REPAIR_PAUSES = (0.0, 0.2, 1.0)
"""A repair fails while another program writes the same object."""

_FIRST_UUID = "00000000-0000-0000-0000-000000000000"
_UUID_DIGITS = 32
_DIGITS_BEFORE_HYPHENS = frozenset({8, 12, 16, 20})

_MOST_SPELLINGS = 8
"""A prefix with more spellings drops the unused ones before it is split. Each letter doubles their number."""

_MOST_USED_SPELLINGS = 256
"""This bounds the size of a filter, and the number of requests for a prefix."""


class ReplicasUnknownError(WeaviateBaseError):
    """The replicas of a class can't be compared. `may_pass` is True if a node that returns would change that."""

    def __init__(self, message: str = "", *, may_pass: bool = False) -> None:
        super().__init__(message)
        self.may_pass = may_pass


class ComparisonRefusedError(ReplicasUnknownError):
    """The client lacks a permission, or the server a feature, that the comparison of replicas needs."""


class Replica(NamedTuple):
    """A shard on one node."""

    shard: str
    status: str
    is_compressed: bool = False
    queue: int = 0
    node: str = ""


class Found(NamedTuple):
    """The result of a dry run. A read-only shard lists one "" in place of its uuids.

    If `is_cut` is True, there may be more matches than `total` and `uuids` say.
    """

    total: int
    uuids: list[str]
    is_cut: bool


def read_replicas(name: str, *, only_healthy: bool = True) -> Flow[list[Replica] | None]:
    """Return the shards of a class on all nodes that answer, or None if the caller's role may not read them.

    A node that answers calls itself unhealthy for a while after it has lost contact with another one.
    """
    if (nodes := (yield from read_nodes(name))) is None:
        return None
    # The request succeeds while nodes are down. Servers list these as UNAVAILABLE or TIMEOUT, without shards:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/nodes.go#L75-L94
    return [
        Replica(
            item["name"],
            item["vectorIndexingStatus"],
            bool(item.get("compressed")),
            item.get("vectorQueueLength") or 0,
            node.get("name") or "",
        )
        for node in nodes
        if node.get("status") == "HEALTHY" or not only_healthy
        for item in node.get("shards") or ()
    ]


def on_all_nodes(definition: JsonObject, version: str, comparison: Flow[T]) -> Flow[T | None]:
    """Run a comparison if a class has replicas. Raises `ReplicasUnknownError` unless all answer, before and after.

    A dry run leaves out nodes that are down, silently.
    """
    if replication_factor(definition) == 1:
        return None
    check_version(definition["class"], version)
    yield from check_nodes(definition, "ALL")
    try:
        result = yield from comparison
    except WeaviateBaseError:
        yield from check_nodes(definition, "ALL")  # a node that left is the better explanation
        raise
    yield from check_nodes(definition, "ALL")
    return result


def check_version(name: str, version: str) -> None:
    """Raise `ComparisonRefusedError` if the dry run of a server may ask only one replica."""
    if release_numbers(version) < _FIRST_THAT_ASKS_ALL:
        raise ComparisonRefusedError(f"the replicas of {name} can't be compared on Weaviate {version}: upgrade it")


class Answering(NamedTuple):
    """The nodes that have loaded replicas. `is_complete` is True if no replica is missing."""

    nodes: frozenset[str]
    is_complete: bool


def check_nodes(definition: JsonObject, level: str, tenant: str | None = None) -> Flow[Answering]:
    """Raise `ReplicasUnknownError` unless each shard, or that of a tenant, has enough replicas for QUORUM or ALL."""
    name, factor = definition["class"], replication_factor(definition)
    needed = factor if level == "ALL" else factor // 2 + 1
    for seconds in _REPAIR_PAUSES:  # nodes create shards one after the other
        yield Pause(seconds)
        replicas = yield from read_replicas(name, only_healthy=level == "ALL")
        if replicas is None:
            raise ComparisonRefusedError(f"comparing the replicas of {name} needs the permission read_nodes (verbose)")
        loaded = [each for each in replicas if each.status != "LOADING" and tenant in {None, each.shard}]
        fewest = min(Counter(each.shard for each in loaded).values(), default=0)
        if fewest >= needed or (not loaded and has_tenants(definition)):  # inactive tenants are not listed
            return Answering(frozenset(each.node for each in loaded), fewest >= factor)
    amount = "not all" if needed == factor else f"fewer than {needed} of the"
    raise ReplicasUnknownError(
        f"{amount} {factor} replicas of {name} answer: try again when all nodes are healthy", may_pass=True
    )


def check_level(name: str, tenant: str | None, level: str) -> Flow[None]:
    """Raise unless enough replicas answer a read. This needs no permission for nodes, but asks only one shard."""
    response = yield operations.objects_class_head.build(name, _FIRST_UUID, consistency_level=level, tenant=tenant)
    if response.status_code >= 500:
        raise ReplicasUnknownError(
            f"too few replicas of {name} answer for {level}: try again when all nodes are healthy", may_pass=True
        )


def dry_run_by_rest(name: str, tenant: str | None, level: str, where: JsonObject) -> Flow[JsonObject]:
    """With its first three arguments, this is a `DryRun`."""
    body = {"dryRun": True, "output": "verbose", "match": {"class": name, "where": where}}
    response = yield operations.batch_objects_delete.build(body=body, consistency_level=level, tenant=tenant)
    if response.status_code == 403:
        raise ComparisonRefusedError(
            f"comparing the replicas of {name} needs the permission delete_data, for a dry run"
        )
    return section(decode_object(response, f"Find the objects on the replicas of {name}"), "results")


class _Prefix(NamedTuple):
    """The first digits of some uuids, in each way that they may be written.

    A REST batch indexes a uuid as it was given, for example in upper case, and filters compare it byte by byte:
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/objects.go#L167-L176
    """

    digits: int = 0
    spellings: tuple[str, ...] = ("", "{", "urn:uuid:")

    def longer(self, digit: str) -> _Prefix:
        """Return the prefix with one more digit."""
        separators = ("-", "") if self.digits in _DIGITS_BEFORE_HYPHENS else ("",)
        cases = dict.fromkeys((digit, digit.upper()))
        return _Prefix(self.digits + 1, tuple(map("".join, product(self.spellings, separators, cases))))

    def where(self) -> JsonObject:
        """Return the REST filter for these uuids. One filter has all spellings, so that no object counts twice."""
        operands = [{"path": ["id"], "operator": "Like", "valueText": f"{each}*"} for each in self.spellings]
        return operands[0] if len(operands) == 1 else {"operator": "Or", "operands": operands}


class MatchesOnAnyReplica:
    """Finds the matches of a filter that any replica has, in parts that fit into the response to a dry run.

    A response lists at most QUERY_MAXIMUM_RESULTS objects, and servers may stop counting one object later. So a full
    response is split by the next digit of the uuids. The methods raise `ReplicasUnknownError` if that does not help.
    Without `dry_run`, the REST API asks all replicas.
    """

    def __init__(
        self, name: str, tenant: str | None, where: JsonObject | None = None, dry_run: DryRun | None = None
    ) -> None:
        self._name = name
        self._dry_run = dry_run or partial(dry_run_by_rest, name, tenant, "ALL")
        self._where = where
        self._waiting = [_Prefix()]
        self._largest_total = 0

    def next_part(self) -> Flow[Found | None]:
        """Return all matches in the next range of uuids, or None after the last range."""
        while self._waiting:
            prefix = self._waiting.pop()
            found = yield from self._find(prefix)
            self._largest_total = max(self._largest_total, found.total)
            is_one_object = prefix.digits == _UUID_DIGITS and found.total == 1 and bool(found.uuids)
            if not found.is_cut or is_one_object:
                return found
            yield from self._split(prefix)
        return None

    def count(self) -> Flow[int]:
        """Return the number of matches, in place of their parts. This also works while shards are read-only."""
        total = 0
        while (found := (yield from self.next_part())) is not None:
            total += found.total
        if total < self._largest_total:
            raise ReplicasUnknownError(
                f"the replicas of {self._name} can't be compared: they have at least {self._largest_total:,} objects, "
                f"but filters by uuid find {total:,}. Pause the programs that write to it, then try again"
            )
        return total

    def _split(self, prefix: _Prefix) -> Flow[None]:
        if prefix.digits == _UUID_DIGITS:
            raise ReplicasUnknownError(
                f"the replicas of {self._name} can't be compared: a dry run for the uuid {prefix.spellings[0]} does "
                "not list all that it counts"
            )
        if len(prefix.spellings) > _MOST_SPELLINGS:
            prefix = yield from self._with_used_spellings(prefix)
        if prefix.spellings:
            self._waiting += [prefix.longer(digit) for digit in "0123456789abcdef"]

    def _with_used_spellings(self, prefix: _Prefix) -> Flow[_Prefix]:
        used: list[str] = []
        for spelling in prefix.spellings:
            found = yield from self._find(_Prefix(prefix.digits, (spelling,)))
            if found.total:
                used.append(spelling)
        if len(used) > _MOST_USED_SPELLINGS:
            raise ReplicasUnknownError(
                f"the replicas of {self._name} can't be compared: the uuids that begin with {used[0]} were written in "
                f"more than {_MOST_USED_SPELLINGS} spellings. Import these objects again, with uuids in lower case"
            )
        return _Prefix(prefix.digits, tuple(used))

    def _filter(self, prefix: _Prefix) -> JsonObject:
        if prefix.digits and self._where is not None:
            return {"operator": "And", "operands": [self._where, prefix.where()]}
        if prefix.digits:
            return prefix.where()
        # Servers refuse a batch delete without a filter, so "all objects" is a filter that every uuid matches:
        # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/batch_delete.go#L138-L140
        return self._where or {"path": ["id"], "operator": "GreaterThanEqual", "valueText": _FIRST_UUID}

    def _find(self, prefix: _Prefix) -> Flow[Found]:
        results = yield from self._dry_run(self._filter(prefix))
        objects: list[JsonObject] = results.get("objects") or []
        total: int = results.get("matches") or 0
        # A read-only shard counts its matches, but lists one error in their place:
        # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_batch_delete.go#L34-L38
        uuids = [item.get("id") or "" for item in objects]
        is_full = 0 < (results.get("limit") or 0) <= total
        lacks_uuids = all(uuids) and total > len(uuids)
        return Found(total, uuids, is_full or lacks_uuids)


def repair_by_reading(name: str, tenant: str | None, uuids: Sequence[str], level: str) -> Flow[dict[str, str]]:
    """Give the replicas that a level asks the newest version of some objects. Return the reasons where that fails."""
    failed = dict.fromkeys(uuids, "")
    for seconds in _REPAIR_PAUSES:
        if failed:
            yield Pause(seconds)
        for uuid in list(failed):
            response = yield operations.objects_class_get.build(name, uuid, consistency_level=level, tenant=tenant)
            if response.status_code in {200, 404}:
                del failed[uuid]
            else:
                failed[uuid] = response.text.strip()
    return failed
