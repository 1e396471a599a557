# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from ..models.distributed_tasks import DistributedTasks
    from ..operation import Transport


class DistributedTasksApi:
    """Operations with the tag `distributed_tasks`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def get(self) -> DistributedTasks:
        """Return the background tasks of the cluster.

        `GET /tasks`
        """
        from ..api.distributed_tasks.distributed_tasks_get import build

        return self._transport.execute(build())
