"""Finds a queued object of the caller's batch that would undo a call, so that the call can send it first."""

from __future__ import annotations

import weakref
from contextvars import ContextVar
from typing import TYPE_CHECKING, Any

from weaviate._core.uuids import is_uuid, read_uuid
from weaviate.types import TypedClass

if TYPE_CHECKING:
    from weaviate.connect.base_connection import BaseConnection

OPEN_BLOCKS: ContextVar[tuple[Any, ...]] = ContextVar("weaviate_batch_blocks", default=())
"""See `batch.blocks`."""

BLOCKS = weakref.WeakKeyDictionary["BaseConnection", "weakref.ref[Any]"]()
"""The blocks of the batch of each client."""


def engine_holding(connection: BaseConnection, target: Any, tenant: str | None) -> Any:
    """Return the caller's engine if it has yet to store `target`, which is a uuid or a typed object. Otherwise None."""
    own = BLOCKS.get(connection)
    # The block may be that of another client, such as the original of `with_options`.
    for reference in (own, *(block.blocks for block in OPEN_BLOCKS.get() if block.levels)):
        blocks = reference and reference()
        engine = blocks and blocks.overtaken(None)
        if engine and (uuid := uuid_in(target)) and engine.queue.has_object(uuid, tenant):
            return engine
    return None


def uuid_in(target: Any) -> str | None:
    """Return a uuid in its usual spelling, or the uuid of a typed object. None for anything else."""
    if isinstance(target, TypedClass):
        from weaviate.classes.record import knows_uuid, uuid_of

        typed: Any = target
        target = uuid_of(typed) if knows_uuid(typed) else None
    return read_uuid(target) if is_uuid(target) else None
