"""Batch operations on the server: delete objects, and wait until vectors are indexed."""

from __future__ import annotations

import math
import time
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from typing import TYPE_CHECKING, Any, cast

from weaviate._core.arguments import check_type, class_name_of
from weaviate._core.definitions import omit, replication_factor, section
from weaviate._core.hints import with_advice
from weaviate._core.uuids import uuid_text
from weaviate._server.catalog import find_class, read_nodes
from weaviate._server.error_texts import has_no_delete_reply, lacks_resources
from weaviate._server.patience import Patience
from weaviate._server.schema_calls import list_shards
from weaviate.connect import operations
from weaviate.connect.encoding import encode_json
from weaviate.connect.fallback import Fallback
from weaviate.connect.flow import Pause
from weaviate.connect.message_api import MessagesUnavailableError, RefusedCall, call
from weaviate.connect.operations import decode_object, expect, unexpected_status
from weaviate.connect.retry import will_pass
from weaviate.exceptions import (
    QueryTypeError,
    QueryValueError,
    UnexpectedStatusCodeException,
    WeaviateConnectionError,
    item_error,
)
from weaviate.warnings import warn_caller

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.connect.transport import Response
    from weaviate.data.object_reader import WriteTargets
    from weaviate.types import JsonObject

POLL_SECONDS = 0.25
_BUSY = frozenset({"INDEXING", "LOADING"})
_CONTEXT = "Delete in batch"

_FAILED_SHARD: JsonObject = {"uuid": b"", "successful": False, "error": "shard is read-only or unavailable"}
"""The entry of a reply for a shard that has failed, where the server does not say why."""


@dataclass(frozen=True)
class Shard:
    """A class, or one tenant of it."""

    class_name: str
    tenant: str | None = None


@dataclass(frozen=True)
class Deletion:
    """A deletion by a filter. All methods return the response of the REST API.

    A replica that missed a deletion brings its objects back unless the deletion has a later time than they have. The
    message takes the server's clock. The REST API takes the time from the request, or else the year 1:
    https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/batch_delete.go#L68-L97
    """

    connection: BaseConnection
    class_name: str
    where: Any
    output: str
    tenant: str | None
    consistency_level: str | None
    warns: bool = True
    """False if the texts of the matches need no check, because they were checked or are compared exactly."""

    def run(self, *, dry_run: bool, repeat: bool, exact: bool) -> Flow[JsonObject]:
        """Check the arguments, and delete the objects that match. `repeat` goes on until none is left."""
        from weaviate.gql.where import refuse_misspelled_keys, rest_where  # imports of objects need no graphql-core

        refuse_misspelled_keys(self.where)
        check_type(dry_run, bool, "dry_run")
        if check_type(self.output, str, "output") not in ("minimal", "verbose"):
            raise ValueError(f'output must be "minimal" or "verbose", {self.output!r} was given')
        given = replace(self, where=rest_where(self.where))
        if check_type(exact, bool, "exact"):
            answer = yield from given._exactly(dry_run=dry_run, repeat=repeat)
            if answer is not None:
                return answer
        if dry_run:
            right, _ = yield from given._with_right_filter()
            return given._as_given((yield from right._request(dry_run=True)), right)
        return (yield from given.repeated() if repeat else given.once())

    def once(self) -> Flow[JsonObject]:
        """Delete as many objects as the server does at once."""
        right, is_provisional = yield from self._with_right_filter()
        if not is_provisional:
            return self._as_given((yield from right._send()), right)
        preview = yield from replace(right, output="verbose")._request(dry_run=True)
        uuids = [item["id"] for item in _objects(preview) if item.get("id")]
        checked, _ = yield from self._with_right_filter(among=uuids)
        answer = yield from checked._send()
        return self._as_given(_with_unlisted(answer, preview), checked)

    def _exactly(self, *, dry_run: bool, repeat: bool) -> Flow[JsonObject | None]:
        """Delete the objects whose whole texts match, page by page. Return None if the filter compares no text."""
        from weaviate._query.conditions import no_object
        from weaviate.data.object_reader import WriteTargets
        from weaviate.search.thresholds import MOST_RESULTS

        patience = Patience(self.connection, "the deletion", needs_response=not repeat)
        # This request deletes nothing. It has the server's limit, and the usual errors for a class or tenant.
        nothing = replace(self, where=no_object())
        answer = yield from patience.retry_flow(partial(nothing._request, dry_run=dry_run), self.class_name)
        targets = WriteTargets(
            self.connection,
            self.class_name,
            where=_without_array_keys(self.where),
            exact=True,
            tenant=self.tenant,
            consistency_level=self.consistency_level or "QUORUM",  # the server's default for a deletion
            patience=patience,
        )
        if (yield from patience.retry_flow(targets.exact_filter, self.class_name)) is None:
            return None
        most = math.inf if repeat and not dry_run else _count(answer, "limit") or MOST_RESULTS
        totals = {"failed": 0, "matches": 0, "successful": 0}
        objects: list[JsonObject] = []
        while uuids := (yield from targets.next_uuids()):
            room = int(min(len(uuids), most - totals["matches"]))
            totals["matches"] += len(uuids)
            if room > 0:
                send = partial(self._delete_targets, targets, uuids[:room], dry_run=dry_run)
                page = yield from patience.retry_flow(send, self.class_name)
                totals["failed"] += _count(page, "failed")
                totals["successful"] += _count(page, "successful")
                objects += _objects(page)
        results = section(answer, "results") | totals | {"objects": objects or None}
        return self._as_given(answer | {"results": results}, nothing)

    def _delete_targets(self, targets: WriteTargets, uuids: list[str], *, dry_run: bool) -> Flow[JsonObject]:
        """Delete some exact matches. The wider filter spares those that another program has changed meanwhile."""
        from weaviate._query.conditions import by_uuids
        from weaviate.gql.where import rest_where

        # Behind a reference, the wider filter may depend on an object of an earlier page, which is deleted now.
        wider = None if targets.reads_ahead else targets.candidates
        if wider is None:
            deletion = replace(self, where=rest_where(by_uuids(uuids)))
        else:
            deletion, _ = yield from replace(self, where=wider, warns=False)._with_right_filter(among=uuids)
        return (yield from deletion._request(dry_run=True) if dry_run else deletion._send())

    def _with_right_filter(self, among: Sequence[str] | None = None) -> Flow[tuple[Deletion, bool]]:
        """Return a deletion that matches the right objects despite faults of the server, and `is_provisional`."""
        from weaviate._query.stages import QueryApi
        from weaviate.gql.where import rest_where

        where = _without_array_keys(self.where)
        queries, warns = QueryApi(self.connection), self.warns and among is None
        try:
            right = yield from queries.write_filter(self.class_name, self.tenant, where, among, warns=warns)
        except QueryValueError:
            yield from self._request(dry_run=True)  # raises the usual error for an unknown class or a wrong filter
            raise
        deletion = self if right.where is where else replace(self, where=rest_where(right.where))
        if right.warning:
            yield from deletion._request(dry_run=True)  # a wrong filter gets its error in place of the warning
            warn_caller(right.warning, UserWarning)
        return deletion, right.is_provisional

    def _as_given(self, answer: JsonObject, sent: Deletion) -> JsonObject:
        """Return a response that has the user's filter, and not the one that was sent."""
        return answer if sent is self else answer | {"match": section(answer, "match") | {"where": self.where}}

    def _request(self, *, dry_run: bool = False) -> Flow[JsonObject]:
        """Delete by the REST API and the client's clock, or by a message if the key is only for this tenant."""
        match = {"class": self.class_name, "where": self.where}
        body: JsonObject = {"match": match, "output": self.output, "dryRun": dry_run}
        response = yield operations.batch_objects_delete.build(
            body=body if dry_run else body | _now(), consistency_level=self.consistency_level, tenant=self.tenant
        )
        # To check the filter, the REST API needs the permission to read all tenants, and a message only this one:
        # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/batch_delete.go#L195-L199
        if response.status_code == 403 and self.tenant is not None and self.connection.apis.allows_messages:
            answer = body | _now() | {"results": (yield from self._in_tenant(response, dry_run=dry_run))}
        else:
            answer = decode_object(expect(response, _CONTEXT, 200), _CONTEXT)
        return answer if dry_run else _with_failed_shards(answer)

    def _in_tenant(self, forbidden: Response, *, dry_run: bool) -> Flow[JsonObject]:
        """Return the results of a message. Its errors are raised as those of the REST API."""
        try:
            return (yield from self._by_message(dry_run=dry_run))
        except RefusedCall as error:
            content = encode_json({"error": [{"message": str(error)}]}, "error")
            raise unexpected_status(replace(forbidden, status_code=500, content=content), _CONTEXT) from None
        except MessagesUnavailableError as error:
            is_blocked = 400 <= error.response.status_code < 500 and not will_pass(error.response)  # as by a proxy
            raise unexpected_status(forbidden if is_blocked else error.response, _CONTEXT) from None
        except UnexpectedStatusCodeException as error:
            raise unexpected_status(cast("Response", error.response), _CONTEXT) from None

    def _by_message(self, *, dry_run: bool) -> Flow[JsonObject]:
        message = self._message() | {"dryRun": dry_run}
        try:
            reply = yield from call("BatchDelete", message)
        except RefusedCall as error:
            if not has_no_delete_reply(str(error)):
                raise
            # The tenant's only shard has failed, so nothing was deleted. The short reply has numbers, but no reason.
            reply = yield from call("BatchDelete", message | {"verbose": False})
            reply["objects"] = [_FAILED_SHARD] if reply["failed"] else []
        results = self._results(reply)
        if reply["matches"] > reply["successful"] and not reply["failed"]:  # only then does a reply show the limit
            results["limit"] = reply["successful"]
        if not dry_run:
            return results
        listed = [omit(item, "errors") | {"status": "DRYRUN"} for item in _objects({"results": results})]
        return results | {"successful": 0, "failed": 0, "objects": (self.output == "verbose" and listed) or None}

    def _send(self) -> Flow[JsonObject]:
        """Send the filter as it is. The deletion has the time of the server if that has messages."""
        if not (yield from self._takes_message()):
            return (yield from self._request())
        # Messages take filters that the REST API refuses, have no statuses for errors, and lack `match` and `limit`.
        preview = yield from self._request(dry_run=True)
        try:
            fallback, reply = yield from Fallback.attempt(self.connection.apis, call("BatchDelete", self._message()))
        except (RefusedCall, QueryTypeError, QueryValueError):
            # Servers also refuse to reply if a shard has failed, after they have deleted in the others.
            fallback, reply = Fallback(), None
        if reply is not None:
            results = section(preview, "results") | self._results(reply)
            return _with_failed_shards(preview | _now() | {"dryRun": False, "results": results})
        answer = yield from self._request()
        fallback.report_success(self.connection.apis)
        return _with_vanished(answer, preview)

    def repeated(self) -> Flow[JsonObject]:
        """Delete until no object matches, or until none of them can be deleted. Returns the totals."""
        deleted: list[JsonObject] = []
        number, patience = 0, Patience(self.connection, "the deletion")
        deletion = self
        while True:
            answer = yield from patience.retry_flow(deletion.once, self.class_name)
            deletion = replace(self, warns=False)
            if not 0 < _count(answer, "successful") < _count(answer, "matches"):
                return _with_deleted(_with_rest_failed(answer), number, deleted)
            number += _count(answer, "successful")
            deleted += [item for item in _objects(answer) if item.get("status") == "SUCCESS"]

    def _takes_message(self) -> Flow[bool]:
        """Without replicas, no clock matters, and the REST API saves a request."""
        apis = self.connection.apis
        if not apis.has_messages or not self.connection.repairs:
            return False
        if apis.choice == "search":
            return True
        definition = None
        with suppress(UnexpectedStatusCodeException):  # a message is right for every class
            definition = yield from find_class(self.class_name, from_leader=False)
        return definition is None or replication_factor(definition) > 1

    def _message(self) -> JsonObject:
        from weaviate.search.filters import deletion_message

        # The message is verbose also for the minimal output, which has the objects that failed.
        return deletion_message(self.class_name, self.tenant, self.consistency_level, _without_array_keys(self.where))

    def _results(self, reply: JsonObject) -> JsonObject:
        shown = [item for item in reply["objects"] if self.output == "verbose" or not item["successful"]]
        counts = {key: reply[key] for key in ("failed", "matches", "successful")}
        return counts | {"objects": [_rest_result(item) for item in shown] or None}


def _without_array_keys(where: JsonObject) -> JsonObject:
    """Return a filter of the REST API as queries have it: with lists in `valueText`, not in `valueTextArray`."""
    if "operands" in where:
        return where | {"operands": [_without_array_keys(operand) for operand in where["operands"]]}
    return {key.removesuffix("Array"): value for key, value in where.items()}


def _now() -> JsonObject:
    return {"deletionTimeUnixMilli": time.time_ns() // 10**6}


def _rest_result(item: JsonObject) -> JsonObject:
    named = {"id": uuid_text(int.from_bytes(item["uuid"]))} if item["uuid"] else {}
    if item["successful"]:
        return named | {"status": "SUCCESS"}
    return {"errors": {"error": [{"message": item["error"]}]}, **named, "status": "FAILED"}


def _count(answer: JsonObject, key: str) -> int:
    return section(answer, "results").get(key) or 0


def _objects(answer: JsonObject) -> list[JsonObject]:
    return section(answer, "results").get("objects") or []


def _attempted(answer: JsonObject) -> int:
    """Return the number of matches that the server took up in one request."""
    return min(_count(answer, "matches"), _count(answer, "limit") or _count(answer, "matches"))


def _is_of_shard(item: JsonObject) -> bool:
    """Return True for an entry that stands for all matches in a shard, even if there are none."""
    return not item.get("id") and item.get("status") != "SUCCESS"


def _with_failed_shards(answer: JsonObject) -> JsonObject:
    """Return a response in which `failed` counts objects.

    Servers count a shard that is read-only as one failure, and leave out one that does not load.
    """
    objects = [_with_advice(item) for item in _objects(answer)]
    failed = _attempted(answer) - _count(answer, "successful")
    if any(map(_is_of_shard, objects)):
        objects = [item for item in objects if failed or not _is_of_shard(item)]
    elif _count(answer, "limit") and failed > _count(answer, "failed"):
        objects.append(_shard_failure())
    elif not objects:
        return answer
    else:
        failed = _count(answer, "failed")
    return answer | {"results": section(answer, "results") | {"failed": failed, "objects": objects or None}}


def _shard_failure() -> JsonObject:
    return _with_advice(_rest_result(_FAILED_SHARD))


def _with_advice(item: JsonObject) -> JsonObject:
    reason = item_error({"result": item})
    if reason is None or not lacks_resources(reason):
        return item
    return item | {"errors": {"error": [{"message": with_advice(reason)}]}}


def _with_rest_failed(answer: JsonObject) -> JsonObject:
    """Return the last response of a repeated deletion. Failures have kept it from the matches beyond the limit."""
    if not _count(answer, "failed"):
        return answer
    failed = _count(answer, "matches") - _count(answer, "successful")
    return answer | {"results": section(answer, "results") | {"failed": failed}}


def _with_deleted(answer: JsonObject, number: int, objects: list[JsonObject]) -> JsonObject:
    """Return a response that also counts and lists what earlier requests have deleted."""
    totals: JsonObject = {key: _count(answer, key) + number for key in ("matches", "successful")}
    if objects:
        totals["objects"] = objects + _objects(answer)
    return answer | {"results": section(answer, "results") | totals}


def _with_unlisted(answer: JsonObject, preview: JsonObject) -> JsonObject:
    """Return a response with the matches and failures for which a verbose dry run had no uuids."""
    listed = sum(not _is_of_shard(item) for item in _objects(preview))
    failed = max(0, _attempted(preview) - listed) if listed < len(_objects(preview)) else 0
    failures = [_shard_failure()] if failed else []
    totals: JsonObject = {
        "matches": _count(answer, "matches") + max(0, _count(preview, "matches") - listed),
        "failed": _count(answer, "failed") + failed,
        "objects": _objects(answer) + failures or None,
    }
    return answer | {"results": section(answer, "results") | totals}


def _with_vanished(answer: JsonObject, preview: JsonObject) -> JsonObject:
    """Return a response with the objects that no longer matched, because a message without a reply deleted them."""
    number = max(0, _count(preview, "matches") - _count(answer, "matches"))
    listed = {None, *(item.get("id") for item in _objects(answer))}
    vanished = [item | {"status": "SUCCESS"} for item in _objects(preview) if item.get("id") not in listed]
    return _with_deleted(answer, number, vanished[:number])


def wait_until_indexed(shards: Sequence[Shard], how_many_failures: int) -> Flow[None]:
    """Poll each class until all nodes have indexed the vectors. Raises after more connection errors in a row."""
    tenants: dict[str, set[str | None]] = {}
    for shard in shards:
        tenants.setdefault(class_name_of(shard.class_name), set()).add(shard.tenant)
    for class_name, names in tenants.items():
        failures = 0
        while True:
            try:
                if (yield from _is_indexed(class_name, names)):
                    break
            except WeaviateConnectionError:
                failures += 1
                if failures > how_many_failures:
                    raise
                yield Pause(2.0**failures)
            else:
                failures = 0
                yield Pause(POLL_SECONDS)


def _is_indexed(class_name: str, tenants: Collection[str | None]) -> Flow[bool]:
    """Ask every node for the queues of a class. None in `tenants` stands for all shards."""
    if (nodes := (yield from read_nodes(class_name))) is None:
        return (yield from _is_indexed_here(class_name, tenants))
    for node in nodes:
        if node.get("status") not in {None, "HEALTHY"}:
            raise WeaviateConnectionError(
                f"node {node.get('name')} is {node['status']}, so it is not known if it has indexed class {class_name}"
            )
        for shard in cast("list[JsonObject]", node.get("shards") or []):
            is_waited_for = None in tenants or shard.get("name") in tenants
            if is_waited_for and (shard.get("vectorQueueLength") or shard.get("vectorIndexingStatus") in _BUSY):
                return False
    return True


def _is_indexed_here(class_name: str, tenants: Collection[str | None]) -> Flow[bool]:
    """Ask one node, for users who may read the class and not the nodes."""
    for tenant in tenants:
        for shard in (yield from list_shards(class_name, tenant)):
            if shard.get("vectorQueueSize") or shard.get("status") in _BUSY:
                return False
    return True
