"""Finds the queued writes of the caller's batch that would undo a later call, so that the call can send them first.

A call that has nothing to do with the queue sends nothing. With `batch_size=None`, the program decides when the queue
is sent, as in v3.
"""

from __future__ import annotations

import weakref
from collections.abc import Sequence
from contextvars import ContextVar
from typing import TYPE_CHECKING, Any, cast

from weaviate._core.uuids import is_uuid, read_uuid
from weaviate._server.catalog import FIRST_WITH_ALIASES, Catalog
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Call, Flow, Steps
from weaviate.exceptions import WeaviateBaseError
from weaviate.types import TypedClass

if TYPE_CHECKING:
    from weaviate.classes.record import Model

# Blocks and engines are `Any` here, because they belong to `batch/`, the layer above.

OPEN_BLOCKS: ContextVar[tuple[Any, ...]] = ContextVar("weaviate_batch_blocks", default=())
"""The open blocks of this context, and the most recent block of each batch. A new asyncio task inherits them."""

BLOCKS = weakref.WeakKeyDictionary["BaseConnection", "weakref.ref[Any]"]()
"""The blocks of the batch of each client."""


def engines_with_items(connection: BaseConnection, bound: object = None) -> list[Any]:
    """Return the caller's engines that have unsent items for the server of `connection`.

    The block may be that of another client, such as the original of `with_options`. `bound` is the block of the object
    from `with client.batch as batch`, if the call was made on that object.
    """
    references = [BLOCKS.get(connection), *(block.blocks for block in OPEN_BLOCKS.get() if block.levels)]
    engines: list[Any] = []
    for reference in references:
        blocks = reference() if reference else None
        engine = blocks.overtaken(bound) if blocks else None
        if engine and engine not in engines and _is_same_server(engine.connection, connection):
            engines.append(engine)
    return engines


def _is_same_server(first: BaseConnection, second: BaseConnection) -> bool:
    """A blocking call can't wait for the queue of an asyncio client, so that counts as another server."""
    return type(first) is type(second) and first.url == second.url


def engine_holding(connection: BaseConnection, target: object, tenant: str | None) -> Any:
    """Return the caller's engine that has yet to write to `target`, which is a uuid or a typed object, or else None."""
    for engine in engines_with_items(connection):
        if (uuid := uuid_in(target)) and engine.queue.has_write_to(uuid, tenant):
            return engine
    return None


def send_queued(connection: BaseConnection, target: object, tenant: str | None) -> Steps[None]:
    """Send the caller's batch if it still has a write to `target`, which would otherwise undo the call."""
    if engine := engine_holding(connection, target, tenant):
        engine.start()
        yield Call(engine.flush)  # a coroutine function in an asyncio client


def engines_holding_class(
    connection: BaseConnection, engines: Sequence[Any], class_name: str, tenant: str | None
) -> Flow[list[Any]]:
    """Return those engines that may have yet to write to a class and tenant, also under another name."""
    holding: list[Any] = []
    for engine in engines:
        names: set[str] = engine.queue.class_names(tenant)
        if class_name in names or (names and (yield from _may_have_alias(connection, [class_name, *sorted(names)]))):
            holding.append(engine)
    return holding


def _may_have_alias(connection: BaseConnection, names: Sequence[str]) -> Flow[bool]:
    """Return False if each name is that of a class. An alias can move at any time, so where it leads does not count."""
    if not connection.repairs or connection.apis.release < FIRST_WITH_ALIASES:
        return False
    for name in names:
        try:
            definition = yield from Catalog.of(connection).recent_class(name)
        except WeaviateBaseError:
            return True
        if definition is None or definition["class"] != name:
            return True
    return False


def uuid_in(target: object) -> str | None:
    """Return a uuid in its usual spelling, or the uuid of a typed object. None for anything else."""
    if isinstance(target, TypedClass):
        from weaviate.classes.record import knows_uuid, uuid_of

        typed = cast("Model", target)
        target = uuid_of(typed) if knows_uuid(typed) else None
    return read_uuid(target) if is_uuid(target) else None
