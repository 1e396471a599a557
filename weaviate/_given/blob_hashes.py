"""Keeps the value of a `blobHash` property from being hashed twice.

The server takes a blob for such a property, and stores and returns only its SHA-256 hash. That hash is valid base64. So
if a program writes it back, the server takes it for a new blob, and the hash of the real blob is lost.

The rule "hashed-twice" refuses that. An update leaves out a hash that the object already has.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, cast

from weaviate._core.definitions import omit
from weaviate._write.values import is_blob_hash
from weaviate.types import TypedClass

if TYPE_CHECKING:
    from weaviate.classes.record import Model


def unchanged_hashes(typed: Model) -> list[str]:
    """Return the `blobHash` properties of a typed object that still have the hash that was read."""
    from weaviate.classes.record import origin_of, payload_of
    from weaviate.classes.record_writes import given_values

    if not origin_of(typed).was_read:
        return []
    kind: type = type(typed)
    values = omit(payload_of(typed), *given_values(typed))
    return [name for name in _hashed_properties(kind) if is_blob_hash(values.get(name))]


@lru_cache(maxsize=1000)
def _hashed_properties(kind: type) -> Sequence[str]:
    """Return the `blobHash` properties if `kind` is a typed class. A batch asks this for each object."""
    if not issubclass(kind, TypedClass):
        return ()
    from weaviate.classes.record import properties_of

    declared = properties_of(cast("type[Model]", kind))
    return [name for name, item in declared.items() if item.data_types() == ["blobHash"]]
