"""What a migration demands of replicas. `weaviate._server.replicas` explains how they are compared."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from weaviate._core.arguments import count_text
from weaviate._core.definitions import replication_factor
from weaviate._server import replicas, schema_calls
from weaviate.data.reconciliation import consistent_uuids
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.migration.object_access import ObjectAccess

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject


class ReplicaError(MigrationError):
    """Replicas differ, or can't be compared. `may_pass` is True if a node that returns would change that."""

    may_pass = False

    def __init__(self, message: str = "", failed: Mapping[tuple[str | None, str], str] | None = None) -> None:
        super().__init__(f"{message}. --accept replicas takes the objects of one replica instead", failed)
        self.reason = message.partition(". ")[0]


class Replicas:
    """Compares replicas. With `is_accepted`, what stays different is no error."""

    def __init__(self, connection: BaseConnection, *, is_accepted: bool = False) -> None:
        self._connection = connection
        self._is_accepted = is_accepted

    def repair(self, definition: JsonObject, tenants: Sequence[str | None] = ()) -> Flow[None]:
        """Give all replicas of a class that takes writes, or of some tenants, the newest version of each object."""
        try:
            yield from self._for_each_tenant(definition, tenants, self._repair)
        except (ReplicaError, UnexpectedStatusCodeException):
            if not self._is_accepted:
                raise

    def check(self, definition: JsonObject) -> Flow[None]:
        """Raise `ReplicaError` unless all replicas of a read-only class have the same objects."""
        if not self._is_accepted:
            yield from self._for_each_tenant(definition, (), self._check)

    def _for_each_tenant(
        self,
        definition: JsonObject,
        tenants: Sequence[str | None],
        compare: Callable[[ObjectAccess], Flow[dict[str, str]]],
    ) -> Flow[None]:
        if replication_factor(definition) == 1:
            return
        failed: dict[tuple[str | None, str], str] = {}
        try:
            yield from replicas.check_nodes(definition, self._connection.server_version)
            for tenant in tenants or (yield from schema_calls.active_tenants(definition)):
                reasons = yield from compare(ObjectAccess(definition, tenant))
                failed |= {(tenant, uuid): reason for uuid, reason in reasons.items()}
            yield from replicas.check_nodes(definition, self._connection.server_version)
        except replicas.ReplicasUnknownError as unknown:
            error = ReplicaError(unknown.message)
            error.may_pass = unknown.may_pass
            raise error from None
        if failed:
            raise ReplicaError(
                f"the replicas of {definition['class']} differ in {count_text(len(failed))}, and the server does not "
                "decide which is right. Write or delete them again at the consistency level ALL, then apply the "
                "schema again",
                failed,
            )

    def _repair(self, access: ObjectAccess) -> Flow[dict[str, str]]:
        consistent = partial(consistent_uuids, self._connection, access.name, access.tenant)
        try:
            return (yield from replicas.repair(access.name, access.tenant, None, consistent))
        except replicas.ReplicasUnknownError:  # a shard that the user made read-only may need no repair
            return (yield from self._check(access))

    def _check(self, access: ObjectAccess) -> Flow[dict[str, str]]:
        """The replicas are equal if none has more objects than one lists, and they agree on all of these."""
        total, listed, equal = (yield from replicas.find_on_any(access.name, access.tenant)).total, 0, 0
        while page := (yield from access.next_page(vectors=False)):
            listed += len(page)
            equal += len((yield from consistent_uuids(self._connection, access.name, access.tenant, [*page])))
        if not total == listed == equal:
            raise ReplicaError(
                f"the replicas of {access.name} differ: they agree on {equal:,} of {count_text(total)}. Pause the "
                "programs that write to it, then apply the schema again"
            )
        return {}
