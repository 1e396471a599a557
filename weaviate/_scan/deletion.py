"""Batch deletes by a filter: which objects they reach, and which API sends them."""

from __future__ import annotations

import logging
import math
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from typing import TYPE_CHECKING, Any, cast

from weaviate._core.arguments import check_type
from weaviate._core.definitions import has_several_shards, omit, replication_factor, section
from weaviate._scan.delete_results import (
    FAILED_SHARD,
    count_of,
    deleted_objects,
    is_capped,
    joined,
    objects_of,
    rest_result,
    untried,
    with_deleted,
    with_failed_shards,
    with_remaining_failed,
    with_unlisted,
    with_vanished,
)
from weaviate._server.catalog import Catalog, ClassReads, find_class_for_query
from weaviate._server.error_texts import has_no_delete_reply, is_forbidden
from weaviate._server.patience import Patience, may_be_stored, may_pass
from weaviate._server.replicas import compares_for_writes
from weaviate._server.shard_check import ShardCheck
from weaviate.connect import operations
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.encoding import encode_json
from weaviate.connect.fallback import Fallback
from weaviate.connect.flow import Flow
from weaviate.connect.message_api import (
    MessagesUnavailableError,
    RefusedCall,
    ReplyTooLargeError,
    call,
    may_have_stored,
)
from weaviate.connect.operations import decode_object, expect, unexpected_status
from weaviate.connect.retry import will_pass
from weaviate.connect.startup import READY
from weaviate.connect.transport import Response
from weaviate.exceptions import QueryTypeError, QueryValueError, UnexpectedStatusCodeException, WeaviateBaseError
from weaviate.types import JsonObject
from weaviate.warnings import warn_caller

if TYPE_CHECKING:
    from weaviate._query.exact_texts import TextCheck
    from weaviate._scan.object_reader import WriteTargets

_CONTEXT = "Delete in batch"
_LOG = logging.getLogger("weaviate")

_NO_TIME: JsonObject = {"deletionTimeUnixMilli": -62_135_596_800_000}
"""The timestamp in the response to a dry run: the year 1."""


@dataclass(frozen=True)
class Deletion:
    """A batch delete by a filter. Results have the format of the REST response, whichever API is used.

    Each deletion needs a timestamp. A replica that missed a deletion restores the objects unless the deletion is newer
    than they are. The message API uses the server's clock. The REST API uses the timestamp in the request and defaults
    to the year 1, so the client always sends a timestamp:
    https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/batch_delete.go#L68-L97

    Replicas compare these times only with the `deletionStrategy` TimeBasedResolution, which is not the default in 1.30.
    That version also repairs replicas in the background only with `asyncEnabled`.
    """

    connection: BaseConnection
    class_name: str
    where: Any
    output: str
    tenant: str | None
    consistency_level: str | None
    text_check: TextCheck | None = None
    """The check that refuses the deletion if words and whole texts select different objects, or None for no check."""
    checked: Sequence[str] | None = None
    """The uuids of all matches, if a workaround has listed them."""
    may_list: bool = False
    """True during the first request, when the deletion can still start over and delete by a list of uuids."""
    class_reads: ClassReads = field(default_factory=ClassReads)

    def run(self, *, dry_run: bool, repeat: bool | None, exact: bool | None) -> Flow[JsonObject]:
        """Check the arguments, and delete the objects that match.

        `repeat` continues past the server's limit until no object matches. None does so if the first request was cut.
        `exact` compares texts as whole values.
        """
        from weaviate._query.exact_texts import NeedsListError, TextCheck
        from weaviate._query.match_finder import TextReader
        from weaviate._query.query_api import QueryApi
        from weaviate.gql.where import rest_where  # imports of objects need no graphql-core

        check_type(dry_run, bool, "dry_run")
        if check_type(self.output, str, "output") not in ("minimal", "verbose"):
            raise ValueError(f'output must be "minimal" or "verbose", {self.output!r} was given')
        given = replace(self, where=rest_where(self.where))
        if exact is None and "by-words" in self.connection.accepted:
            exact = False
        if exact is None or check_type(exact, bool, "exact"):
            reader = partial(TextReader, self.connection, QueryApi(self.connection), self.class_name, self.tenant)
            given = replace(given, text_check=TextCheck(reader))
        yield from self._read_ahead()
        with suppress(NeedsListError):
            flow = replace(given, may_list=True)._run_checked(dry_run=dry_run, repeat=repeat, exact=exact)
            return (yield from self.class_reads.share(self.connection.apis, flow))
        flow = given._run_checked(dry_run=dry_run, repeat=repeat, exact=exact)
        return (yield from self.class_reads.share(self.connection.apis, flow))

    def _read_ahead(self) -> Flow[None]:
        """Fetch the class definition and the server's limit concurrently. A delete over the message API needs both."""
        from weaviate._scan.dry_runs import class_on_node, deletion_limit

        if self._may_avoid_leader:
            limit = deletion_limit(self.connection, self.class_name, self.tenant)
            yield from self.class_reads.read_ahead(self.connection, class_on_node(self.class_name), limit)

    def _run_checked(self, *, dry_run: bool, repeat: bool | None, exact: bool | None) -> Flow[JsonObject]:
        if (targets := (yield from self._targets_to_list(repeat=repeat, exact=exact))) is not None:
            return (yield from self._delete_listed(targets, dry_run=dry_run, repeat=repeat))
        if repeat and not dry_run:
            return (yield from self.repeated())
        if dry_run:
            right, _ = yield from self._with_workarounds()
            preview = yield from right._dry_run()
            if is_capped(preview) and self.connection.repairs:
                preview = yield from right._with_all_matches(preview)
            return self._with_original_filter(preview, right)
        # The first request is no job, so that a small delete fails within its timeout, and needs no check of shards.
        answer = yield from self.once()
        is_cut = count_of(answer, "successful") > 0 and untried(answer) > 0
        if repeat is not None or not (is_cut and self.connection.repairs):
            return answer
        rest = yield from self._continued.repeated()
        return with_deleted(rest, count_of(answer, "successful"), deleted_objects(answer))

    def _with_all_matches(self, preview: JsonObject) -> Flow[JsonObject]:
        """Return the response of a dry run with the number of all matches, in place of the server's capped one."""
        from weaviate._query.query_api import QueryApi

        capped = count_of(preview, "matches")
        try:
            number = yield from QueryApi(self.connection).count(
                self.class_name, self.tenant, _without_array_keys(self.where)
            )
        except WeaviateBaseError as error:
            if getattr(error, "status_code", None) != 403 and not is_forbidden(str(error)):
                raise
            warn_caller(
                f"The dry run found at least {capped:,} objects of {self.class_name}, and the server stops counting "
                "there. To count all matches, the API key needs the permissions of a query"
            )
            return preview
        return preview | {"results": section(preview, "results") | {"matches": max(number, capped)}}

    def once(self) -> Flow[JsonObject]:
        """Delete the matching objects, up to the server's limit for one request."""
        right, is_provisional = yield from self._with_workarounds()
        if right.checked is not None:
            return (yield from self._delete_checked(right, right.checked))
        if not is_provisional:
            answer = yield from right._send()
            return self._with_original_filter(answer, right)
        # A provisional filter could wrongly match an object that is written later, so restrict it to known uuids.
        preview = yield from replace(right, output="verbose")._dry_run()
        uuids = [item["id"] for item in objects_of(preview) if item.get("id")]
        checked, _ = yield from self._with_workarounds(among=uuids)
        answer = yield from checked._send()
        if count_of(answer, "matches") < len(uuids):
            answer = yield from self._delete_odd_uuids(right, answer, uuids)
        return self._with_original_filter(with_unlisted(answer, preview), checked)

    def _delete_checked(self, right: Deletion, uuids: Sequence[str]) -> Flow[JsonObject]:
        """Delete only those matches of `right` whose `uuids` a workaround has checked.

        The filter alone could also reach an object that has got matching words since that check.
        """
        from weaviate._query.conditions import by_uuids, combined
        from weaviate.gql.where import rest_where

        where = _without_array_keys(right.where)
        operands = where["operands"] if where["operator"] == "And" else [where]  # a filter's depth has a limit
        named = rest_where(combined("And", *operands, by_uuids(uuids)))
        sent = replace(right, where=named)
        answer = yield from sent._send()
        if count_of(answer, "matches") < len(uuids):
            answer = yield from self._delete_odd_uuids(right, answer, list(uuids))
        return self._with_original_filter(answer, sent)

    @property
    def _continued(self) -> Deletion:
        """This deletion for the requests after the first, which check only the texts that they are about to delete."""
        text_check = self.text_check and self.text_check._replace(is_continued=True)
        return replace(self, text_check=text_check, may_list=False)

    def _delete_odd_uuids(self, right: Deletion, answer: JsonObject, listed: list[str]) -> Flow[JsonObject]:
        """Delete, one by one, the `listed` objects whose uuids are indexed in a spelling that no filter finds.

        Another program has written these uuids in mixed case or in braces. Only objects that still match the filter of
        `right` are deleted. Return `answer` with these objects added.
        """
        from weaviate._objects.objects import delete_object
        from weaviate._query.conditions import by_uuids, combined, conditions, every_object, has_doubtful_index

        # Only a filter by uuids can check the matches of a doubtful index.
        if count_of(answer, "failed") or any(map(has_doubtful_index, conditions(self.where))):
            return answer
        # An object that is being written is not yet in the index of uuids, in any spelling.
        indexed = yield from self._list(combined("And", _without_array_keys(right.where), every_object()))
        remaining = indexed.intersection(listed)
        if not remaining:
            return answer
        odd = sorted(remaining - (yield from self._list(by_uuids(remaining))))
        for uuid in odd:
            yield from delete_object(
                uuid, self.class_name, consistency_level=self.consistency_level, tenant=self.tenant
            )
        shown = [{"id": uuid, "status": "SUCCESS"} for uuid in odd if self.output == "verbose"]
        return with_deleted(answer, len(odd), shown)

    def _list(self, where: JsonObject) -> Flow[set[str]]:
        """Return the uuids of the objects that match `where`, as a dry run lists them."""
        from weaviate.gql.where import rest_where

        preview = yield from replace(self, where=rest_where(where), output="verbose")._dry_run()
        return {item["id"] for item in objects_of(preview) if item.get("id")}

    def _class_with_replicas(self) -> Flow[JsonObject | None]:
        """Return the class definition if the client must check the matches against stale replicas, or else None.

        The server deletes an object everywhere if it matches on any replica that is asked, even by an outdated value:
        https://github.com/weaviate/weaviate/blob/v1.41.3/usecases/replica/finder.go#L203-L218
        """
        from weaviate._query.conditions import conditions
        from weaviate._scan.reconciliation import hides_replicas, refused_write

        is_by_uuids = all(each["path"] in (["id"], ["_id"]) for each in conditions(self.where))
        if is_by_uuids or self.consistency_level == "ONE" or not compares_for_writes(self.connection):
            return None
        try:
            definition = yield from find_class_for_query(self.class_name)
        except UnexpectedStatusCodeException as error:
            if may_pass(error):
                raise
            is_accepted = "stale-replica" in self.connection.accepted
            if not is_accepted and (yield from hides_replicas(self.connection, self.class_name, self.tenant)):
                raise refused_write(f"the key lacks the permission read_collections for {self.class_name}") from None
            return None
        return definition if replication_factor(definition or {}) > 1 else None

    def _targets_to_list(self, *, repeat: bool | None, exact: bool | None) -> Flow[WriteTargets | None]:
        """Return a reader that lists the objects to delete, or None if the filter can be sent to the server.

        The client lists the objects if whole texts must be compared, or if the class has replicas, because any of them
        may be stale.
        """
        from weaviate._scan.object_reader import WriteTargets

        patience = Patience(self.connection, "the deletion", needs_response=not repeat, retries_timeouts=True)

        def run[T](step: Callable[[], Flow[T]]) -> Flow[T]:
            return patience.retry_flow(step, self.class_name) if repeat or exact else step()  # only a job waits

        replicated = yield from run(self._class_with_replicas)
        is_exact = exact or not self.may_list
        if not (is_exact or replicated):
            return None
        targets = WriteTargets(
            self.connection,
            self.class_name,
            where=_without_array_keys(self.where),
            exact=exact,
            tenant=self.tenant,
            consistency_level=self.consistency_level or "QUORUM",  # the server's default for a deletion
            patience=patience,
            deletes=True,
            definition=replicated,
        )
        return targets if replicated or (yield from run(targets.exact_filter)) is not None else None

    def _delete_listed(self, targets: WriteTargets, *, dry_run: bool, repeat: bool | None) -> Flow[JsonObject]:
        """Delete the objects that `targets` lists, page by page."""
        from weaviate._query.conditions import no_object
        from weaviate.search.thresholds import MOST_RESULTS

        # This request matches no object. It returns the server's limit, and raises for an unknown tenant.
        nothing = replace(self, where=no_object())
        empty_answer = partial(nothing._empty_answer, dry_run=dry_run)
        answer = yield from targets.patience.retry_flow(empty_answer, self.class_name)
        is_unlimited = (repeat is None or repeat) and not dry_run
        most = math.inf if is_unlimited else (count_of(answer, "limit") or MOST_RESULTS)
        totals = {"failed": 0, "matches": 0, "successful": 0}
        objects: list[JsonObject] = []
        while uuids := (yield from targets.next_uuids()):
            room = int(min(len(uuids), most - totals["matches"]))
            totals["matches"] += len(uuids)
            if room > 0:
                page = yield from self._delete_page(targets, uuids[:room], dry_run=dry_run)
                totals["failed"] += count_of(page, "failed")
                totals["successful"] += count_of(page, "successful")
                objects += objects_of(page)
        results = section(answer, "results") | totals | {"objects": objects or None}
        return self._with_original_filter(answer | {"results": results}, nothing)

    def _empty_answer(self, *, dry_run: bool) -> Flow[JsonObject]:
        """Return the response for a filter that matches no object."""
        if self._may_avoid_leader:
            preview = yield from self._dry_run()
            return preview if dry_run else preview | _now() | {"dryRun": False}
        return (yield from self._request(dry_run=dry_run))

    def _delete_page(self, targets: WriteTargets, uuids: list[str], *, dry_run: bool) -> Flow[JsonObject]:
        """Delete one page of matches, with retries. The counts include what a failed attempt has deleted."""
        from weaviate._query.conditions import by_uuids
        from weaviate.gql.where import rest_where

        attempts: list[Flow[JsonObject]] = []

        def attempt() -> Flow[JsonObject]:
            attempts.append(self._delete_targets(targets, uuids, dry_run=dry_run))
            return attempts[-1]

        answer = yield from targets.patience.retry_flow(partial(targets.shards.read, attempt), self.class_name)
        if len(attempts) == 1 or dry_run or count_of(answer, "matches") == len(uuids):
            return answer
        # An object that no longer matched was either deleted, or changed by another program.
        remaining = replace(self, where=rest_where(by_uuids(uuids)), output="verbose")
        left = yield from targets.patience.retry_flow(remaining._dry_run, self.class_name)
        number = max(0, len(uuids) - count_of(left, "matches") - count_of(answer, "successful"))
        listed = {item.get("id") for item in objects_of(answer) + objects_of(left)}
        deleted = [{"id": uuid, "status": "SUCCESS"} for uuid in uuids if uuid not in listed]
        # A read-only shard does not list its objects, so the uuids are known only if their number agrees.
        if self.output == "verbose" and len(deleted) == number:
            return with_deleted(answer, number, deleted)
        return with_deleted(answer, number, [])

    def _delete_targets(self, targets: WriteTargets, uuids: list[str], *, dry_run: bool) -> Flow[JsonObject]:
        """Delete the objects with these uuids, which `targets` has listed.

        The request also includes the filter that found the candidates. This spares objects that another program has
        changed so that they no longer match that filter. A filter on a cross-reference is not included.
        """
        from weaviate._query.conditions import by_uuids
        from weaviate.gql.where import rest_where

        # A filter on a reference may depend on an object that an earlier page has deleted, so only uuids are sent.
        wider = None if targets.reads_ahead else targets.candidates
        if wider is None:
            deletion = replace(self, where=rest_where(by_uuids(uuids)))
        else:
            deletion, _ = yield from replace(self, where=wider, text_check=None)._with_workarounds(among=uuids)
        if dry_run:
            return (yield from deletion._dry_run())
        answer = yield from deletion._send()
        if count_of(answer, "matches") < len(uuids):
            answer = yield from self._delete_odd_uuids(replace(self, where=wider or self.where), answer, uuids)
        return answer

    def _with_workarounds(self, among: Sequence[str] | None = None) -> Flow[tuple[Deletion, bool]]:
        """Return a deletion whose filter has the workarounds for server bugs, and True if the filter is provisional.

        A provisional filter may wrongly match an object that is written later, so the caller must list the matches
        first, and delete them by uuid. `among` restricts the filter to the objects with these uuids.
        """
        from weaviate._query.conditions import no_object
        from weaviate._query.query_api import QueryApi
        from weaviate._query.word_filters import word_clauses
        from weaviate._scan.dry_runs import class_on_node
        from weaviate.gql.where import rest_where

        where = _without_array_keys(self.where)
        queries = QueryApi(self.connection)
        if self._may_avoid_leader:  # the deletion reads the class anyway, so the workarounds need no stale one
            yield from Catalog.of(self.connection).learn(self.class_name, class_on_node(self.class_name))
        try:
            right = yield from queries.write_filter(
                self.class_name, self.tenant, where, among, text_check=self.text_check, may_list=self.may_list
            )
        except QueryValueError:
            # This raises the usual error for an unknown class or a wrong filter. The server would reject stop words.
            probe = replace(self, where=rest_where(no_object())) if word_clauses(where) else self
            yield from probe._request(dry_run=True)
            raise
        deletion = self if right.where is where else replace(self, where=rest_where(right.where))
        if right.warning:
            yield from deletion._dry_run()  # an invalid filter raises here, before the warning
            warn_caller(right.warning)
        if right.checked is not None:
            deletion = replace(deletion, checked=right.checked)
        return deletion, right.is_provisional

    def _with_original_filter(self, answer: JsonObject, sent: Deletion) -> JsonObject:
        """Return the response with the user's filter in `match.where`, instead of the rewritten filter of `sent`."""
        if sent.where is self.where:
            return answer
        return answer | {"match": section(answer, "match") | {"where": _as_echoed(self.where)}}

    def _request(self, *, dry_run: bool = False) -> Flow[JsonObject]:
        """Send the deletion over the REST API, with a timestamp from the client's clock.

        Falls back to the message API if the server returns 403 for a tenant, because the API key may have permissions
        for only this tenant.
        """
        match = {"class": self.class_name, "where": self.where}
        body: JsonObject = {"match": match, "output": self.output, "dryRun": dry_run}
        response = yield operations.batch_objects_delete.build(
            body=body if dry_run else body | _now(), consistency_level=self.consistency_level, tenant=self.tenant
        )
        # To check the filter, the REST API requires read access to all tenants. A message needs only this tenant:
        # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/batch_delete.go#L195-L199
        if response.status_code == 403 and self.tenant is not None and self.connection.apis.allows_messages:
            answer = body | _now() | {"results": (yield from self._by_message_after_403(response, dry_run=dry_run))}
        else:
            answer = decode_object(expect(response, _CONTEXT, 200), _CONTEXT)
        return answer if dry_run else with_failed_shards(answer)

    def _by_message_after_403(self, forbidden: Response, *, dry_run: bool) -> Flow[JsonObject]:
        """Delete over the message API after the REST API returned 403, and return the `results` of the response.

        `forbidden` is the 403 response. Errors are converted to the exceptions that the REST API would cause.
        """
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
        """Send the deletion over the message API, and return the `results` in the format of the REST API."""
        message = self._message() | {"dryRun": dry_run}
        try:
            reply = yield from call("BatchDelete", message)
        except RefusedCall as error:
            if not has_no_delete_reply(str(error)):
                raise
            # The tenant's only shard has failed, so nothing was deleted. A non-verbose reply still has the counts.
            reply = yield from call("BatchDelete", message | {"verbose": False})
            reply["objects"] = [FAILED_SHARD] if reply["failed"] else []
        results = self._results(reply)
        if reply["matches"] > reply["successful"] and not reply["failed"]:  # only then does a reply show the limit
            results["limit"] = reply["successful"]
        return self._as_dry_run(results) if dry_run else results

    def _as_dry_run(self, results: JsonObject) -> JsonObject:
        """Convert the `results` of a dry run by message, in which matches count as successful, to those of REST."""
        listed = [omit(item, "errors") | {"status": "DRYRUN"} for item in objects_of({"results": results})]
        shown = listed if self.output == "verbose" else []
        return results | {"successful": 0, "failed": 0, "objects": shown or None}

    @property
    def _may_avoid_leader(self) -> bool:
        from weaviate._scan.dry_runs import may_avoid_leader

        return may_avoid_leader(self.connection)

    def _send_in_parts(self, send: Callable[[Deletion], Flow[JsonObject]]) -> Flow[JsonObject]:
        """Run `send` for this deletion. If its lists of uuids are too large, join the responses for their parts."""
        from weaviate._query.uuid_lists import in_parts
        from weaviate.gql.where import rest_where

        whole = _without_array_keys(self.where)

        def send_part(part: JsonObject) -> Flow[JsonObject]:
            return send(self if part is whole else replace(self, where=rest_where(part)))

        answers = yield from in_parts(whole, send_part)
        if len(answers) == 1:
            return answers[0]
        return joined(answers) | {"match": section(answers[0], "match") | {"where": _as_echoed(self.where)}}

    def _dry_run(self) -> Flow[JsonObject]:
        """Send the deletion as a dry run, without workarounds."""
        return self._send_in_parts(Deletion._dry_run_whole)

    def _dry_run_whole(self) -> Flow[JsonObject]:
        """Send the deletion as a dry run without rewriting its filter, if possible without the leader of a cluster."""
        from weaviate._scan.dry_runs import class_on_node

        definition = (yield from class_on_node(self.class_name)) if self._may_avoid_leader else None
        fallback, frame = yield from self._frame_for_message(definition)
        if frame is not None:
            has_replicas = replication_factor(definition or {}) > 1
            fallback, preview = yield from self._dry_run_by_message(frame, has_replicas=has_replicas)
            if preview is not None:
                return preview
        preview = yield from self._request(dry_run=True)
        fallback.report_success(self.connection.apis)
        return preview

    def _frame_for_message(self, definition: JsonObject | None) -> Flow[tuple[Fallback, JsonObject | None]]:
        """Return a `Fallback`, and the fields of a REST response that the message API omits, such as the limit.

        The fields are None if the caller must use the REST API, which might answer differently, for example with an
        error for the filter.
        """
        from weaviate._scan.dry_runs import deletion_limit, fits_class

        if not (definition and self._may_avoid_leader):
            return Fallback(), None
        if not (yield from fits_class(_without_array_keys(self.where), definition)):
            return Fallback(), None
        fallback, limit = yield from deletion_limit(self.connection, self.class_name, self.tenant)
        if not limit:
            return fallback, None
        match = {"class": definition["class"], "where": _as_echoed(self.where)}
        return fallback, _NO_TIME | {"dryRun": True, "match": match, "output": self.output, "results": {"limit": limit}}

    def _dry_run_by_message(self, frame: JsonObject, *, has_replicas: bool) -> Flow[tuple[Fallback, JsonObject | None]]:
        """Return a `Fallback`, and the response of a dry run, or None if the REST API must answer."""
        from weaviate._scan.dry_runs import try_dry_run

        message = self._message() | {"verbose": self.output == "verbose"}
        fallback, reply = yield from try_dry_run(self.connection, message)
        if reply is None or reply["successful"] != min(reply["matches"], count_of(frame, "limit")):
            return fallback, None  # a shard has failed, or the cached limit is stale
        # This check comes last, because a node can lose its leader while the dry run waits for the other nodes.
        if has_replicas and (yield from _may_be_cut_off()):
            return fallback, None
        return fallback, frame | {"results": frame["results"] | self._as_dry_run(self._results(reply))}

    def _send(self) -> Flow[JsonObject]:
        """Send the deletion without workarounds, in parts if a proxy refuses its lists of uuids."""
        from weaviate._query.conditions import by_uuids, combined, conditions
        from weaviate._query.uuid_lists import needs_parts
        from weaviate.gql.where import rest_where

        where = _without_array_keys(self.where)
        try:
            return (yield from self._send_whole())
        except UnexpectedStatusCodeException as error:
            if not needs_parts(where, error):
                raise
        # The matches are listed first, so that all parts together keep the server's limit. A filter on a reference is
        # then left out, because it may depend on an object that an earlier part deletes.
        preview = yield from replace(self, output="verbose")._dry_run()
        matches = by_uuids(item["id"] for item in objects_of(preview) if item.get("id"))
        has_references = any(len(each["path"]) > 1 for each in conditions(where))
        listed = replace(self, where=rest_where(matches if has_references else combined("And", where, matches)))
        answer = yield from listed._send_in_parts(Deletion._send_whole)
        return self._with_original_filter(with_unlisted(answer, preview), listed)

    def _send_whole(self) -> Flow[JsonObject]:
        """Send the deletion as one request, without rewriting its filter.

        The message API comes first, because it uses the server's clock and needs no leader. If it can't stand in for
        the REST API, that API checks the filter with a dry run, or deletes the objects itself if no clock matters.
        """
        from weaviate._scan.dry_runs import class_on_node

        apis = self.connection.apis
        if not apis.has_messages or not self.connection.repairs:
            return (yield from self._request())
        needs_class = apis.choice != "search" or self._may_avoid_leader
        definition = (yield from class_on_node(self.class_name)) if needs_class else None
        # The timestamp only matters for a class with several replicas. A message is safe if the class can't be read.
        has_replicas = definition is None or replication_factor(definition) > 1
        fallback, frame = yield from self._frame_for_message(definition)
        if frame is not None:
            if apis.messages_arrive and not (has_replicas or has_several_shards(definition or {})):
                return (yield from self._send_to_one_shard(frame))
            fallback, preview = yield from self._dry_run_by_message(frame, has_replicas=has_replicas)
            if preview is not None:
                return (yield from self._send_message(preview))
        if has_replicas or apis.choice == "search":
            return (yield from self._send_message((yield from self._request(dry_run=True))))
        answer = yield from self._request()
        fallback.report_success(apis)
        return answer

    def _send_to_one_shard(self, frame: JsonObject) -> Flow[JsonObject]:
        """Send the deletion as a message without a dry run. A single shard that refuses it has deleted nothing."""
        try:
            reply = yield from call("BatchDelete", self._message())
        except MessagesUnavailableError as error:
            if isinstance(error, ReplyTooLargeError) or may_have_stored(error.response):
                raise unexpected_status(error.response, _CONTEXT) from None
            return (yield from self._request())
        except RefusedCall, QueryTypeError, QueryValueError, UnexpectedStatusCodeException:
            return (yield from self._request())
        results = frame["results"] | self._results(reply)
        attempted = reply["successful"] + reply["failed"]
        if 0 < attempted < reply["matches"] or attempted > results["limit"]:  # the cached limit may be stale
            results["limit"] = attempted
        return with_failed_shards(frame | _now() | {"dryRun": False, "results": results})

    def _send_message(self, preview: JsonObject) -> Flow[JsonObject]:
        """Send the deletion over the message API, or over the REST API if the message fails.

        `preview` is the response of a dry run. It has `match` and `limit`, which a reply lacks, and shows what a
        message without a reply has deleted.
        """
        try:
            fallback, reply = yield from Fallback.attempt(self.connection.apis, call("BatchDelete", self._message()))
        except RefusedCall, QueryTypeError, QueryValueError:
            # The server also returns an error if one shard has failed, after it has deleted from the other shards.
            fallback = Fallback()
            reply = None
        if reply is not None:
            results = section(preview, "results") | self._results(reply)
            return with_failed_shards(preview | _now() | {"dryRun": False, "results": results})
        answer = yield from self._request()
        fallback.report_success(self.connection.apis)
        return with_vanished(answer, preview)

    def repeated(self) -> Flow[JsonObject]:
        """Repeat the deletion until no object matches, or until no match can be deleted. Return the totals."""
        deleted: list[JsonObject] = []
        number = 0
        patience = Patience(self.connection, "the deletion", retries_timeouts=True)
        shards = ShardCheck(self.connection, self.class_name, self.tenant)
        deletion = self
        earlier_matches = 0
        while True:
            answer = yield from patience.retry_flow(partial(deletion._once_or_log, shards), self.class_name)
            deletion = self._continued
            matches = count_of(answer, "matches")
            # A fixed response would never end the loop. A capped count stays the same too, but leaves one untried.
            is_stuck = matches == earlier_matches and untried(answer) > 1
            should_continue = 0 < count_of(answer, "successful") < matches and not is_stuck
            earlier_matches = matches
            if not should_continue and (yield from patience.retry_flow(shards.check, self.class_name)) == "present":
                return with_deleted(with_remaining_failed(answer), number, deleted)
            number += count_of(answer, "successful")
            deleted += deleted_objects(answer)

    def _once_or_log(self, shards: ShardCheck) -> Flow[JsonObject]:
        """Run `once`. If its response is lost, log that the totals of a repeated deletion may be too low."""
        yield from shards.require()
        try:
            return (yield from self.once())
        except WeaviateBaseError as error:
            if may_pass(error) and may_be_stored(error):
                _LOG.warning("the deletion can't count what a failed request may have deleted: %s", error)
            raise

    def _message(self) -> JsonObject:
        from weaviate.search.filters import deletion_message

        # The message always asks for a verbose reply, because even the minimal output lists the objects that failed.
        return deletion_message(self.class_name, self.tenant, self.consistency_level, _without_array_keys(self.where))

    def _results(self, reply: JsonObject) -> JsonObject:
        """Convert a reply of the message API to the `results` of a REST response."""
        shown = [item for item in reply["objects"] if self.output == "verbose" or not item["successful"]]
        counts = {key: reply[key] for key in ("failed", "matches", "successful")}
        return counts | {"objects": [rest_result(item) for item in shown] or None}


def _may_be_cut_off() -> Flow[bool]:
    """Return True if the node may have lost contact with its cluster, because it does not report that it is ready.

    Such a node has no leader. It takes its own replica for a quorum (see docs/reference/server-bugs.md), so a delete
    over the message API would select objects by their stale values. The REST API is safe, because it fails without a
    leader.

    A node also seems cut off for a few seconds during an election, and behind a proxy that hides its `ready` path.
    """
    response: Response = yield READY
    return response.status_code != 200


def _without_array_keys(where: JsonObject) -> JsonObject:
    """Convert a REST filter to the format of queries, which has lists in `valueText` instead of `valueTextArray`."""
    if "operands" in where:
        return where | {"operands": [_without_array_keys(operand) for operand in where["operands"]]}
    return {key.removesuffix("Array"): value for key, value in where.items()}


def _as_echoed(where: JsonObject) -> JsonObject:
    """Return a REST filter as a response repeats it, with None for the `path` or `operands` that it lacks."""
    if "operands" in where:
        return where | {"operands": [_as_echoed(operand) for operand in where["operands"]], "path": None}
    return where | {"operands": None}


def _now() -> JsonObject:
    return {"deletionTimeUnixMilli": time.time_ns() // 10**6}
