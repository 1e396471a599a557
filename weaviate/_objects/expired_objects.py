"""The rule "expired means gone" for the calls of the REST API, which knows no expiry: reads, and writes of one uuid.

Only a typed class has the rule. `_query/workarounds/living_objects.py` applies it to queries.
"""

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from weaviate._core.arguments import class_name_of
from weaviate._core.definitions import section
from weaviate._core.time_to_live import TimeToLive
from weaviate._server.hidden_expiry import Expiry, current_expiry, declared_expiry, expiry_for
from weaviate._server.objects import get_object
from weaviate._server.patience import may_pass
from weaviate.connect import operations
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.connect.message_api import MessagesUnavailableError, RefusedCall, call
from weaviate.connect.operations import decode_object, unexpected_status
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateBaseError, WeaviateGraphQLError
from weaviate.types import ClassName, JsonObject


class ExpiredObjectError(WeaviateBaseError):
    """An expired object has the uuid of a write, and the client can't remove it safely."""

    @classmethod
    def of(cls, uuid: str, cause: object) -> ExpiredObjectError:
        """Create the error for the object `uuid`. `cause` says what is missing."""
        return cls(
            f"The object {uuid} seems to have expired, but it is still stored, and can't be removed safely. "
            f"{str(cause).rstrip('.')}. Delete it by its uuid, or overwrite it with batch.import_objects."
        )


def living_objects(
    objects: list[JsonObject],
    class_name: ClassName | None,
    tenant: str | None,
    connection: BaseConnection,
    *,
    fresh: bool = False,
) -> Flow[list[JsonObject]]:
    """Return the objects of the REST API that a read of a class may show.

    The client knows the server's clock only to a second. A query decides on the objects that expire in that second.
    """
    expiry = yield from expiry_for(class_name, connection, objects, fresh=fresh)
    if expiry is None or class_name is None:
        return objects
    living = [item for item in objects if not expiry.covers(item)]
    if doubtful := [item["id"] for item in filter(expiry.at_most.covers, living)]:
        with suppress(WeaviateBaseError):
            shown = yield from ExpiringClass(connection, class_name, tenant).shown(doubtful)
            hidden = set(doubtful) - shown
            return [item for item in living if item["id"] not in hidden]
    return living


@dataclass(frozen=True)
class ExpiringClass:
    """A typed class that hides its expired objects, with the tenant and the consistency level of a call."""

    connection: BaseConnection
    model: ClassName
    tenant: str | None
    level: str | None = None

    @classmethod
    def of(
        cls, connection: BaseConnection, tenant: str | None, level: str | None, *subjects: Any
    ) -> ExpiringClass | None:
        """Return the class of a call if it has the rule, or None. `subjects` are the call's object and class."""
        for subject in subjects:
            if declared_expiry(subject, connection) is not None:
                model: Any = subject if isinstance(subject, type) else subject.__class__
                return cls(connection, model, tenant, level)
        return None

    def has(self, uuid: str) -> Flow[bool]:
        """Return True if `get_by_id` would return an object."""
        found = yield from get_object(uuid, self._name, consistency_level=self.level, tenant=self.tenant)
        return found is not None and bool(
            (yield from living_objects([found], self.model, self.tenant, self.connection))
        )

    def dates(self) -> Flow[list[str]]:
        """Return the properties that a query must select, so that the server hides the expired objects."""
        expiry = yield from self._expiry()
        return expiry.dates if expiry else []

    def shown(self, uuids: Sequence[str]) -> Flow[set[str]]:
        """Return the `uuids` that a query finds. The server decides by its own clock and its current duration."""
        from weaviate._query.query_api import QueryApi  # most calls need no graphql-core

        dates = yield from self.dates()
        return (yield from QueryApi(self.connection).among(self._name, self.tenant, uuids, selected=dates))

    def make_room(self, uuid: str, check: Callable[[], object] = lambda: None, *, dry_run: bool = False) -> Flow[bool]:
        """Remove the object with a uuid if it has expired. Return True if no object has the uuid afterward.

        `check` runs before the removal, and can prevent it with an error.
        Raises `ExpiredObjectError` if an object stays although it seems to have expired.
        """
        try:
            found = yield from self._read(uuid)
        except UnexpectedStatusCodeException as error:
            if may_pass(error):
                raise
            return False  # the key may only write, or the write creates the tenant
        if found is None:
            return True
        expiry = yield from self._expiry()
        if expiry is None or not expiry.at_most.covers(found):
            return False
        try:
            # The cached duration may be stale, and a proxy may have sent its own date. So the server must agree.
            if (yield from self.shown([uuid])):
                return False
            check()
            if dry_run or (yield from self._delete_unless_renewed(found, expiry)):
                return True
        except (UnexpectedStatusCodeException, WeaviateGraphQLError) as error:
            if may_pass(error):
                raise
            is_forbidden = getattr(error, "status_code", None) == 403
            cause = "Your role needs the permission delete_data" if is_forbidden else error
            raise ExpiredObjectError.of(uuid, cause) from error
        now = yield from self._read(uuid)  # another writer may have been quicker
        if now is not None and expiry.date_of(now) == expiry.date_of(found):
            raise ExpiredObjectError.of(uuid, f"A delete by its {expiry.start} did not reach it")
        return now is None

    def make_room_for_replacement(self, uuid: str) -> Flow[None]:
        """Remove an expired object before an upsert replaces it, so that its creation time and vectors are not kept.

        If the object can't be removed, the replacement renews it, unless it expires by its creation time. Only then is
        `ExpiredObjectError` raised.
        """
        try:
            yield from self.make_room(uuid)
        except ExpiredObjectError:
            if self._start == "_creationTimeUnix":
                raise

    def is_renewed_by(self, properties: JsonObject) -> bool:
        """Return True if an update of these properties gives an object a new time to live."""
        return self._start in {*properties, "_lastUpdateTimeUnix"}

    def raise_if_still_expired(self, replaced: JsonObject) -> Flow[None]:
        """Raise `ExpiredObjectError` if an object that was just replaced has expired by its creation time.

        A replacement keeps that time. It has only changed an object that counts as gone, so no read must come first.
        """
        if self._start != "_creationTimeUnix" or "creationTimeUnix" not in replaced:
            return
        expiry = yield from self._expiry()
        if expiry is None or expiry.unconfirmed or not expiry.covers(replaced):
            return
        with suppress(WeaviateBaseError):
            if (yield from self.shown([replaced["id"]])):  # the cached duration was stale
                return
        raise ExpiredObjectError(
            f"The object {replaced['id']} of {self._name} has expired by its creation time, so it stays hidden after "
            "a replacement. To store it anew, pass upsert=True, with a key that may read and delete objects."
        )

    @property
    def _name(self) -> str:
        return class_name_of(self.model)

    @property
    def _declared(self) -> JsonObject:
        return declared_expiry(self.model, self.connection) or {}

    @property
    def _start(self) -> str | None:
        ttl = TimeToLive.of(self._declared)
        return ttl.start if ttl else None

    def _expiry(self) -> Flow[Expiry | None]:
        return current_expiry(self.connection, self._name, self._declared)

    def _read(self, uuid: str) -> Flow[JsonObject | None]:
        """Read an object from a majority of its replicas at least, because one may have missed a renewal."""
        level = None if self.level == "ONE" else self.level
        return get_object(uuid, self._name, consistency_level=level, tenant=self.tenant)

    def _delete_unless_renewed(self, item: JsonObject, expiry: Expiry) -> Flow[bool]:
        """Delete an object if it still has the date with which it was read. Return True if it was deleted.

        Servers have no atomic conditional write. A delete by a filter comes closest: it checks and deletes in one
        request, as the server's own clean-up does. An overwrite would miss the renewals of a whole round trip.
        https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_batch_delete.go#L168
        """
        from weaviate._query.conditions import by_uuids, combined, condition
        from weaviate.gql.where import rest_where

        same_date = condition(expiry.start, "Equal", valueDate=expiry.date_of(item))
        where = combined("And", by_uuids([item["id"]]), same_date)
        # Replicas compare times, so the deletion must lie between the old object and the new one.
        deleted_at = max(item["lastUpdateTimeUnix"] + 1, self.connection.apis.server_clock.now()[0] - 1)
        body = {"match": {"class": self._name, "where": rest_where(where)}, "deletionTimeUnixMilli": deleted_at}
        response = yield operations.batch_objects_delete.build(
            body=body, consistency_level=self.level, tenant=self.tenant
        )
        if response.status_code == 403 and self.connection.apis.allows_messages:
            return (yield from self._delete_by_message(where))
        return bool(section(decode_object(response, "Delete an expired object"), "results").get("successful"))

    def _delete_by_message(self, where: JsonObject) -> Flow[bool]:
        """Delete over the message API, which also accepts a key that has permissions for only one tenant."""
        from weaviate.search.filters import deletion_message

        try:
            reply = yield from call("BatchDelete", deletion_message(self._name, self.tenant, self.level, where))
        except MessagesUnavailableError as error:
            raise unexpected_status(error.response, "Delete an expired object") from None
        except RefusedCall as error:
            raise WeaviateGraphQLError([{"message": str(error)}]) from None
        return bool(reply["successful"])
