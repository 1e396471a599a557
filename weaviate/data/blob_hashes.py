"""Keeps the value of a `blobHash` property from being hashed twice.

The server takes a blob for such a property, and stores and returns only its SHA-256 hash. That hash is valid base64. So
if a program writes it back, the server takes it for a new blob, and the hash of the real blob is lost.

An update can leave the hash out, which keeps the stored one. A write of a whole object can't keep it, and warns.
"""

from __future__ import annotations

import re
from functools import lru_cache
from typing import TYPE_CHECKING, cast

from weaviate.types import TypedClass
from weaviate.warnings import warn_caller

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate.classes.record import Model
    from weaviate.types import AnyDict


def is_blob_hash(value: object) -> bool:
    """Return True if the value of a `blobHash` property is a hash that was read, and not a blob."""
    return isinstance(value, str) and re.fullmatch("[0-9a-f]{64}", value) is not None


def hash_warning(name: str) -> str:
    """Return the warning that a write has a hash for the `blobHash` property `name`."""
    return (
        f"{name} has a hash in place of its blob, and Weaviate hashes it again. "
        "Give the blob, or change the object with an update, which keeps the stored hash."
    )


def warn_of_read_hashes(data_object: object, properties: AnyDict) -> None:
    """Warn if `data_object` is a typed object that was read, and the `properties` of its write still have a hash."""
    kind: type = type(data_object)
    for name in _hashed_properties(kind):
        from weaviate.classes.record import origin_of

        was_read = origin_of(cast("Model", data_object)).was_read
        if was_read and is_blob_hash(properties.get(name)):
            warn_caller(hash_warning(name))


@lru_cache(maxsize=1000)
def _hashed_properties(kind: type) -> Sequence[str]:
    """Return the `blobHash` properties if `kind` is a typed class. A batch asks this for each object."""
    if not issubclass(kind, TypedClass):
        return ()
    from weaviate.classes.record import properties_of

    declared = properties_of(cast("type[Model]", kind))
    return [name for name, item in declared.items() if item.data_types() == ["blobHash"]]
