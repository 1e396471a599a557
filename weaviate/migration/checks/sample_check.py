"""Verify a copy a second time, by reading a sample of its objects by uuid.

A copy is made from the server's list of objects, and compared through that list. Whatever the list leaves out is then
missing on both sides, so they look equal. A read by uuid does not depend on the list.
"""

from collections.abc import Iterable, Mapping
from heapq import nsmallest
from typing import NamedTuple
from zlib import crc32

from weaviate._core.definitions import reference_targets, replication_factor
from weaviate.connect.flow import Flow, concurrently
from weaviate.migration.objects.object_access import ObjectAccess, fingerprint
from weaviate.migration.objects.object_transfer import ObjectTransfer
from weaviate.migration.objects.value_conversion import LossyValueError, ObjectConverter
from weaviate.types import JsonObject

type Place = tuple[str | None, str]
"""The tenant and the uuid of an object."""

SAMPLE_SIZE = 32
_REQUESTS_AT_ONCE = 8

MISREAD = "the server lists objects without some of their values or vectors"
"""The cause of the differences that a `SampleCheck` finds, for messages."""


class _Versions(NamedTuple):
    """The update time and the fingerprint of an original, and the fingerprint of the copy that was equal to it."""

    time: int | None
    original: int | None
    copy: int | None


class SampleCheck:
    """Keeps a sample of the objects that a comparison has found equal, and compares them again by uuid.

    Only the very same versions are compared again, so neither a write nor a stale replica counts as a difference. An
    object that is gone does not count either: the first comparison decides whether objects exist.
    """

    def __init__(self) -> None:
        self._equal: dict[str | None, dict[str, _Versions]] = {}

    def note(
        self,
        tenant: str | None,
        uuids: Iterable[str],
        originals: Mapping[str, JsonObject],
        copies: Mapping[str, JsonObject],
    ) -> None:
        """Record that the originals with these uuids were found equal to their copies."""
        known = self._equal.get(tenant, {})
        equal = set(uuids)
        self._equal[tenant] = {
            uuid: _versions(originals[uuid], copies[uuid]) if uuid in equal else known[uuid]
            for uuid in sample({*known, *equal})
        }

    def read_originals(self, source: JsonObject, size: int = SAMPLE_SIZE) -> Flow[dict[Place, JsonObject]]:
        """Read up to `size` objects of the sample from the source, and return those that have not changed since.

        The objects are taken from each tenant in turn, so that a large tenant can't fill the sample.
        """
        turns = {(tenant, uuid): turn for tenant, known in self._equal.items() for turn, uuid in enumerate(known)}
        places = nsmallest(size, turns, key=lambda place: (turns[place], _rank(place[0] or "")))
        return _run_all({place: self._read_original(source, *place) for place in places})

    def differences(
        self,
        originals: Mapping[Place, JsonObject],
        converter: ObjectConverter,
        target: JsonObject,
        listed_by: ObjectTransfer | None = None,
    ) -> Flow[dict[Place, str]]:
        """Compare originals with their copies in the class `target`, and describe each difference by tenant and uuid.

        The copies are read by uuid. With `listed_by`, they are read from the list instead, as a refill will read them.
        """
        flows: dict[Place, Flow[str | None]] = {}
        for (tenant, uuid), original in originals.items():
            access = ObjectAccess(target, tenant, transfer=listed_by)
            flows[tenant, uuid] = self._compare(original, converter, access, is_listed=listed_by is not None)
        return _run_all(flows)

    def _read_original(self, source: JsonObject, tenant: str | None, uuid: str) -> Flow[JsonObject | None]:
        versions = self._equal[tenant][uuid]
        access = ObjectAccess(source, tenant, transfer=ObjectTransfer.as_json(None))  # fingerprints need no vectors
        original = yield from access.get(uuid)
        if original is None or original.get("lastUpdateTimeUnix") != versions.time:
            return None
        if fingerprint(original) != versions.original:  # some servers keep the time when references change
            listed = yield from access.listed([uuid])
            if fingerprint(listed.get(uuid)) != versions.original:
                return None
        return original

    def _compare(
        self, original: JsonObject, converter: ObjectConverter, target: ObjectAccess, *, is_listed: bool
    ) -> Flow[str | None]:
        uuid = original["id"]
        versions = self._equal[target.tenant][uuid]
        copy = (yield from target.listed([uuid])).get(uuid) if is_listed else (yield from target.get(uuid))
        if copy is None or fingerprint(copy) != versions.copy:
            return None
        try:
            content = converter.convert(original)
        except LossyValueError as error:
            return str(error)
        names = target.differences(copy, content)
        # If both reads have the same references, the first comparison has judged them, and knows which can't be copied.
        # Replicas can have other references in spite of the same update time.
        if fingerprint(original) == versions.original or replication_factor(converter.old) > 1:
            names -= reference_targets(converter.new).keys()
        return f"its copy differs in {', '.join(sorted(names))}" if names else None


def sample(names: Iterable[str]) -> list[str]:
    """Return up to `SAMPLE_SIZE` of these uuids or tenants, chosen by their hashes.

    Each run chooses the same ones, so a run that has failed the check can't pass it by being repeated.
    """
    return nsmallest(SAMPLE_SIZE, names, key=_rank)


def _rank(name: str) -> tuple[int, str]:
    return crc32(name.encode()), name


def _versions(original: JsonObject, copy: JsonObject) -> _Versions:
    return _Versions(original.get("lastUpdateTimeUnix"), fingerprint(original), fingerprint(copy))


def _run_all[T](flows: Mapping[Place, Flow[T | None]]) -> Flow[dict[Place, T]]:
    results = (yield from concurrently([*flows.values()], _REQUESTS_AT_ONCE)) if flows else []
    return {place: result for place, result in zip(flows, results, strict=True) if result is not None}
