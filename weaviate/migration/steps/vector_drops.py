"""Drop named vectors in place.

The server deletes the index at once, and rejects writes with that vector. It then removes the values in the background.
Only when all shards are done does the vector leave the class, so that its name can be used again.
https://github.com/weaviate/weaviate/blob/v1.41.3/usecases/schema/property.go#L254-L333
"""

from collections.abc import Callable, Collection

from weaviate._core.definitions import (
    dropped_vectors,
    module_of,
    properties_by_name,
    section,
    vector_title,
    vectorizers,
    vectors_by_name,
    without_dropped_vectors,
)
from weaviate._server import empty_rq, schema_calls
from weaviate.connect.flow import Flow, Pause
from weaviate.migration import gate
from weaviate.migration.definitions.wanted_schema import WantedClass
from weaviate.migration.migration_plan import LOG, ApplyOptions
from weaviate.types import JsonObject

_FIRST_VERSION = (1, 40)
"""Weaviate 1.39 has the endpoint only as an experiment, which is off by default."""

_DAMAGES_RQ = "The class is copied, because a drop in place can damage the empty index with RQ of {}."

_POLL_SECONDS = 1.0
_MOST_SECONDS = 600
"""The longest wait for the end of a drop. The server repeats a failed attempt only after 15 minutes."""


def vectors_to_drop(wanted: WantedClass, stored: JsonObject) -> list[str]:
    """Return the named vectors of a stored class that `wanted` drops, unless the server is dropping them already."""
    return sorted(wanted.drops & section(without_dropped_vectors(stored), "vectorConfig").keys())


def why_drop_needs_copy(
    stored: JsonObject, planned: JsonObject, version: tuple[int, ...], options: ApplyOptions
) -> Flow[str | None]:
    """Return the reason why vectors of a class can't be dropped in place, or None if they can. Changes nothing."""
    if version < _FIRST_VERSION:
        return "From Weaviate 1.40 on, a named vector is dropped without a copy."
    if options.keep_old or options.backup is not None:
        return "A drop in place would save no values, so the class is copied for --keep-old and --backup."
    if modules := _orphaned_modules(stored, planned):
        return (
            f"The class is copied, because a drop in place would leave the settings for {min(modules)} in its "
            "properties, and the server could then restore no backup of it."
        )
    if (yield from _has_inactive_tenants(stored)):
        return "The class is copied, because a drop in place would not reach its inactive tenants."
    if not (yield from gate.can_drop_vectors(stored["class"])):
        return "The class is copied, because the server does not drop vectors in place."
    if added := empty_rq.rq_vectors(planned) - vectors_by_name(stored).keys():  # the drop comes after them
        return _DAMAGES_RQ.format(vector_title(min(added)))
    if index := (yield from empty_rq.endangered_index(stored, planned)):
        return _DAMAGES_RQ.format(vector_title(index.vector) + index.place)
    return None


def _orphaned_modules(stored: JsonObject, planned: JsonObject) -> set[str]:
    """Return the modules that lose their last vector, and for which properties have settings.

    No update can remove these settings, and the server rejects them in a new or restored class.
    """
    lost = set(vectorizers(stored)) - set(vectorizers(without_dropped_vectors(planned)))
    return {name for item in properties_by_name(stored).values() for name in section(item, "moduleConfig")} & lost


def describe_drop(vectors: Collection[str], stored: JsonObject) -> str:
    """Return the warning for a plan that drops these vectors of the class `stored` in place.

    Updates of objects can fail meanwhile. The server copies an object's own vectors into a patch, including a dropped
    one, and then finds no index for it:
    https://github.com/weaviate/weaviate/blob/v1.41.3/usecases/objects/merge.go#L273-L290
    """
    declared = vectors_by_name(stored)
    has_own = any(module_of(declared[vector]) == "none" for vector in vectors)
    blocks_updates = has_own and declared.keys() - set(vectors)
    return (
        f"Searches and writes with {' or '.join(map(vector_title, vectors))} fail at once. The values are discarded, "
        "and only a backup keeps them. A server takes half a minute or more to remove them, and the run waits for that."
    ) + (" Until then, an update that changes another vector can fail too." if blocks_updates else "")


def drop_vectors(name: str, wanted: WantedClass) -> Flow[None]:
    """Make the server begin to drop the vectors that the class `name` still has."""
    stored = yield from schema_calls.read_class(name)
    for vector in vectors_to_drop(wanted, stored):
        yield from gate.drop_vector(name, vector)


class DropWait:
    """Waits until dropped vectors have left a class. The time limit also holds if `run` is repeated after an outage."""

    def __init__(self, name: str, vectors: frozenset[str], clock: Callable[[], float]) -> None:
        self._name = name
        self._vectors = vectors
        self._clock = clock
        self._give_up = clock() + _MOST_SECONDS

    def run(self) -> Flow[None]:
        """Wait for the end of the drop. If that takes too long, only log it: the server finishes the drop by itself."""
        while True:
            stored = yield from schema_calls.read_class(self._name)
            left = sorted(self._vectors & dropped_vectors(stored).keys())
            if not left:
                return
            if self._clock() >= self._give_up or (yield from _has_inactive_tenants(stored)):
                break
            yield Pause(_POLL_SECONDS)
        LOG.warning(
            "The server is still removing %s from the objects of %s, and reaches a tenant only while it is active. "
            "Until it has finished, reads can return the values, and no new vector can have that name.",
            " and ".join(map(vector_title, left)),
            self._name,
        )


def _has_inactive_tenants(stored: JsonObject) -> Flow[bool]:
    tenants = yield from schema_calls.read_tenants(stored)
    return any(status != "HOT" for status in tenants.values())
