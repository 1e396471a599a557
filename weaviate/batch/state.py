"""The members that `Batch` and `AsyncBatch` share: access to the failures, the queue and the settings."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Generic, Self, TypeVar

from weaviate._core.arguments import consistency_value
from weaviate._core.hints import version_4_hints
from weaviate.batch._engine.blocks import Block, Blocks
from weaviate.batch._engine.thread_engine import ThreadEngine
from weaviate.batch.payloads import Kind
from weaviate.batch.results import BatchSnapshot, FailedItem
from weaviate.batch.settings import BatchSettings
from weaviate.connect.connection import BaseConnection
from weaviate.types import ConsistencyLevel, JsonObject

if TYPE_CHECKING:
    from weaviate.batch._engine.task_engine import TaskEngine
    from weaviate.gql.argument_checker import LevelName

EngineT = TypeVar("EngineT", bound="ThreadEngine | TaskEngine")

SEE_FAILED = "See batch.failed_objects and batch.failed_references for what was not stored."
_NOT_ADDED = f"{SEE_FAILED} The item of this call was not added. It is listed there until you add it again."


class BatchState(Generic[EngineT]):
    """The base class of `Batch` and `AsyncBatch`. It finds the engine (the queue and its sender) of the caller."""

    __slots__ = ("__dict__", "__weakref__", "_block")  # the batches of all blocks share one `__dict__`

    _blocks: Blocks[EngineT]
    _block: Block | None

    if not TYPE_CHECKING:
        __getattr__ = version_4_hints(
            "batch",
            add_object="batch.add_data_object",
            fixed_size="batch.configure(batch_size=..., dynamic=False)",
            rate_limit="batch.configure(objects_per_minute=...)",
            stream="`with client.batch as batch`",
        )

    @property
    def _engine(self) -> EngineT:
        return self._blocks.engine(self._block)

    def _end_idle_workers(self) -> None:
        self._blocks.end_idle_workers()

    def _settings_for_copy(self) -> Callable[[BatchState[Any]], None]:
        """Return a function that copies the settings from `configure` to a new batch, as `with_options` needs.

        The new batch also shares the rate limiter for `objects_per_minute` with this batch.
        """
        settings = self._blocks.configured
        engine = self._engine
        is_default = settings.creation_time == default_creation_time(engine.connection)

        def apply(batch: BatchState[Any]) -> None:
            connection = batch._engine.connection
            own = replace(settings, creation_time=default_creation_time(connection)) if is_default else settings
            batch._blocks = Blocks(engine.with_settings(own, connection))

        return apply

    @property
    def failed_objects(self) -> list[FailedItem]:
        """The objects that were not stored, or may not have been.

        In and after a `with` block, the list has the failures of that block and of the blocks that ran inside it. Code
        that has opened no block sees the failures of all blocks. The next outermost `with` block discards the failures
        that you have read here or received in a `BatchError`.
        """
        return self._blocks.results(self._block).read("object")

    @property
    def failed_references(self) -> list[FailedItem]:
        """The references that were not stored, or may not have been. See `failed_objects`."""
        return self._blocks.results(self._block).read("reference")

    @property
    def number_errors(self) -> int:
        """The number of failed objects and references. This marks the failures as read, as `failed_objects` does."""
        return self._blocks.results(self._block).read_number()

    def snapshot(self) -> BatchSnapshot:
        """Return how many items were added, stored, failed and so on since the outermost `with` block began.

        >>> with client.batch as batch:
        ...     waves = batch.add_data_object(Article(title="Waves"))
        >>> batch.snapshot().stored
        1
        """
        return self._blocks.results(self._block).counts()

    def num_objects(self) -> int:
        """Return the number of objects in the queue.

        >>> batch = client.batch.configure(batch_size=None)
        >>> waves = batch.add_data_object(Article(title="Waves"))
        >>> batch.num_objects()
        1
        """
        return self._engine.queue.waiting("object")

    def num_references(self) -> int:
        """Return the number of references in the queue.

        >>> client.batch.num_references()
        0
        """
        return self._engine.queue.waiting("reference")

    @property
    def shape(self) -> tuple[int, int]:
        """The number of objects and the number of references in the queue."""
        return self.num_objects(), self.num_references()

    def is_empty_objects(self) -> bool:
        """Return True if there are no objects in the queue.

        >>> client.batch.is_empty_objects()
        True
        """
        return self.num_objects() == 0

    def is_empty_references(self) -> bool:
        """Return True if there are no references in the queue.

        >>> client.batch.is_empty_references()
        True
        """
        return self.num_references() == 0

    def pop_object(self, index: int = -1) -> JsonObject:
        """Remove an object from the queue and return it, by default the last one.

        >>> batch = client.batch.configure(batch_size=None)
        >>> waves = batch.add_data_object(Article(title="Waves"))
        >>> batch.pop_object()["properties"]
        {'title': 'Waves'}
        """
        return self._engine.queue.pop("object", index).json

    def pop_reference(self, index: int = -1) -> JsonObject:
        """Remove a reference from the queue and return it, by default the last one.

        >>> batch = client.batch.configure(batch_size=None)
        >>> batch.add_reference(uuid, Article, Article.has_authors, author_uuid, Author)
        >>> batch.pop_reference()["to"]
        'weaviate://localhost/Author/...'
        """
        return self._engine.queue.pop("reference", index).json

    def empty_objects(self) -> None:
        """Remove all objects from the queue.

        >>> batch = client.batch.configure(batch_size=None)
        >>> waves = batch.add_data_object(Article(title="Waves"))
        >>> batch.empty_objects()
        >>> batch.num_objects()
        0
        """
        self._engine.queue.clear("object")

    def empty_references(self) -> None:
        """Remove all references from the queue.

        >>> batch = client.batch.configure(batch_size=None)
        >>> batch.add_reference(uuid, Article, Article.has_authors, author_uuid)
        >>> batch.empty_references()
        >>> batch.num_references()
        0
        """
        self._engine.queue.clear("reference")

    @property
    def settings(self) -> BatchSettings:
        """The current settings of the batch, with one attribute for each argument of `configure`."""
        return self._blocks.settings(self._block)

    @property
    def batch_size(self) -> int | None:
        """The number of items in a request, or None if you send requests manually. You can assign to it."""
        return self.settings.batch_size

    @batch_size.setter
    def batch_size(self, value: int | None) -> None:
        self._resize(value, dynamic=self.dynamic and value is not None)

    @property
    def dynamic(self) -> bool:
        """True if the number of items in a request adapts to the server's speed. You can assign to it.

        An assignment has no effect if `batch_size` is None.
        """
        return self.settings.dynamic

    @dynamic.setter
    def dynamic(self, value: bool) -> None:
        if self.batch_size is not None:
            self._resize(self.batch_size, dynamic=value)

    def _resize(self, batch_size: int | None, *, dynamic: bool) -> None:
        engine = self._blocks.change(self._block, batch_size=batch_size, dynamic=dynamic)
        engine.use(engine.settings)
        engine.send_full()

    @property
    def creation_time(self) -> float:
        """The number of seconds that a request should take at most, if `dynamic` is True. You can assign to it."""
        return self.settings.creation_time

    @creation_time.setter
    def creation_time(self, value: float) -> None:
        self._blocks.change(self._block, creation_time=value)
        self._engine.sizer.rescale(value)
        self._engine.send_full()

    @property
    def timeout_retries(self) -> int:
        """The number of retries after a timeout. You can assign to it."""
        return int(self.settings.timeout_retries)

    @timeout_retries.setter
    def timeout_retries(self, value: int) -> None:
        self._blocks.change(self._block, timeout_retries=value)

    @property
    def connection_error_retries(self) -> int:
        """The number of retries after a connection error or a transient status such as 503. You can assign to it."""
        return int(self.settings.connection_error_retries)

    @connection_error_retries.setter
    def connection_error_retries(self, value: int) -> None:
        self._blocks.change(self._block, connection_error_retries=value)

    @property
    def consistency_level(self) -> str | None:
        """The consistency level of all requests of the batch. You can assign to it."""
        return self.settings.consistency_level

    @consistency_level.setter
    def consistency_level(self, value: ConsistencyLevel | LevelName | str | None) -> None:
        self._blocks.change(self._block, consistency_level=consistency_value(value))

    @property
    def recommended_num_objects(self) -> int | None:
        """The number of objects that currently fills a request, or None if `batch_size` is None."""
        return None if self.batch_size is None else self._engine.sizer.size("object")

    @property
    def recommended_num_references(self) -> int | None:
        """The number of references that currently fills a request, or None if `batch_size` is None."""
        return None if self.batch_size is None else self._engine.sizer.size("reference")

    def start(self) -> Self:
        """Allow requests again after `shutdown`. A `with` block calls this.

        >>> client.batch.shutdown()
        >>> batch = client.batch.start()
        """
        self._engine.start()
        return self

    def _raise_before_adding(
        self, engine: EngineT, kind: Kind, name: str, uuid: str, tenant: str | None, payload: bytes, *keys: object
    ) -> None:
        """Raise the pending error of an earlier request or callback, and record the item being added as failed.

        Adding an item with one of `keys` later removes that failure. Nothing is raised or recorded if a `BatchError` at
        the end of the block will report the earlier failures.
        """
        try:
            self._raise_errors(engine, _NOT_ADDED)
        except Exception as error:
            reason = f"not sent, because the call that added it raised an earlier error ({type(error).__name__})"
            engine.queue.refuse(kind, name, uuid, tenant, payload, reason, *keys)
            raise

    def _raise_errors(self, engine: EngineT, hint: str = SEE_FAILED) -> None:
        """Raise the first pending error of an earlier request or callback, with `hint` added to its message.

        Inside a `with` block that has `raise_on_error`, errors of requests are discarded instead, because a
        `BatchError` reports their items at the end of the block.
        """
        if engine.errors and engine.settings.raise_on_error and self._blocks.is_in_block(engine):
            engine.drop_request_errors()
        engine.raise_errors(hint)


def default_creation_time(connection: BaseConnection) -> float:
    """Return the default for `creation_time`: a tenth of the read timeout, but at most 2 seconds."""
    return min(connection.timeouts.read / 10, 2.0)
