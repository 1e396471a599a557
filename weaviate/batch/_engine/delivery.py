"""Send the items of a batch: retry failed requests, split large ones, and look up items whose outcome is unknown.

The code consists of generators that do no I/O and start no threads. `weaviate.connect.flow` runs them in a thread or in
an asyncio task.

A late write is a request that has timed out for the client, but that a stalled node may still carry out.
"""

import logging
import math
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any, cast

from weaviate._gaps.index_gaps import checks_indexes
from weaviate._server.catalog import ClassNotLoadedError
from weaviate._server.error_texts import LONG_WAITS, is_after_storing, is_upload_cut, lacks_node
from weaviate._server.patience import (
    PROBE_SECONDS,
    Patience,
    may_be_restart,
    may_be_stored,
    seconds_before,
    took_too_long,
)
from weaviate._server.written_vectors import needs_class_for_unnamed, takes_default_name
from weaviate._write import held_writes
from weaviate._write.held_writes import HeldWrite
from weaviate.batch._engine.chunks import Chunk, Result
from weaviate.batch._engine.items import (
    SENT,
    Item,
    batch_request,
    drop_stray_vectors,
    fit_single_rows,
    in_rounds,
    lacks_target,
    leave_out_references,
    stop_holding,
)
from weaviate.batch._engine.key_renewal import renew, renew_if_refused, renew_provider_keys
from weaviate.batch._engine.outcomes import (
    Answer,
    Rejections,
    all_stored,
    failed_result,
    item_results,
    outdated,
    unloaded_classes,
)
from weaviate.batch._engine.queue import ItemQueue
from weaviate.batch._engine.row_rewrites import RowRewrites, unrepaired_gaps
from weaviate.batch._engine.silence import SilenceCheck
from weaviate.batch._engine.sizing import Sizer
from weaviate.batch._engine.source_aliases import follow_aliases, from_class, mark_if_alias_moved
from weaviate.batch._engine.unclear_outcomes import (
    LOOKUPS_AT_ONCE,
    count_references,
    has_object,
    has_timed_out,
    log_late_write,
    may_land_late,
    reference_of,
    watch_seconds,
)
from weaviate.batch.settings import BatchSettings, DefaultRetries
from weaviate.connect.connection import BaseConnection
from weaviate.connect.fallback import Fallback
from weaviate.connect.flow import Pause, Steps, Together, respond
from weaviate.connect.message_api import is_from_message_api, may_have_stored, needs_rest
from weaviate.connect.operations import message_call, unexpected_status
from weaviate.connect.retry import SLOW_SECONDS, TRANSIENT_STATUSES, Outcome, RetryPolicy, will_pass
from weaviate.connect.transport import Response, Timeouts, extend_message, mark_sent_earlier
from weaviate.exceptions import (
    AuthenticationFailedException,
    ResponseCannotBeDecodedException,
    UnexpectedStatusCodeException,
    WeaviateBaseError,
    WeaviateConnectionError,
    WeaviateTimeoutError,
    item_error,
)

type SendError = WeaviateConnectionError | UnexpectedStatusCodeException | ResponseCannotBeDecodedException

NO_RETRIES = RetryPolicy(None)

_LOG = logging.getLogger("weaviate")


_RETRIED_STATUSES = TRANSIENT_STATUSES | frozenset(range(500, 600))

_LOOK_UP_SECONDS = 10.0
"""The time that the lookups for one request may take together, even if the read timeout is shorter."""

_DOUBLED = "stored twice: the server carried out a request after it had timed out and was sent again"

_CHANGED = "stored, but not found as it was sent: another writer, or a request that had timed out, may have changed it"

_TIMEOUT = "If the vectorizer or the network is slow, raise timeout_config of the client, or lower batch_size"

_READ_TIMEOUT = (
    "The upload was cut off after {:.0f} s. Weaviate stops receiving after its option --read-timeout, 30 s by default: "
    "raise it, or lower num_workers"
)

_WRITE_TIMEOUT = (
    "The connection was lost after {:.0f} s. Weaviate drops responses after its option --write-timeout, 60 s by "
    "default: send smaller batches, or raise it"
)


@dataclass(slots=True)
class _Reply:
    """A successful response to a chunk, and what the steps of `Delivery._read` have made of it so far."""

    chunk: Chunk
    response: Response
    answers: list[Answer]
    unanswered: list[Item]
    rejected: dict[Item, str] = field(default_factory=dict["Item", str])
    """The items that need a remedy, with their errors."""
    repeated: set[Item] = field(default_factory=set["Item"])
    """The items whose answers are not final, because they are sent again."""
    unresolved: set[str] = field(default_factory=set[str])
    """The class names that may be aliases, because their lookup has failed."""
    again: Mapping[Item, int] = field(default_factory=dict["Item", int])
    """The items to retry as they are, with the number of backoff waits that their errors allow."""
    following: list[Chunk] = field(default_factory=list[Chunk])
    """The chunks that must be sent next, in reverse order."""

    @classmethod
    def of(cls, chunk: Chunk, response: Response) -> _Reply:
        """Pair the items of a chunk with their results. Items that were given up meanwhile get no answer."""
        answers: list[Answer] = []
        unanswered: list[Item] = []
        for item, result in zip(chunk.items, item_results(response, chunk.items), strict=True):
            if result is None:
                unanswered.append(item)
            elif item.state is SENT:
                answers.append((item, result, item_error(result)))
        return cls(chunk, response, answers, unanswered)

    def accepted(self) -> list[Item]:
        """Return the items whose answers have no error."""
        return [item for item, _, reason in self.answers if reason is None]

    def errors(self) -> list[tuple[Item, str]]:
        """Return the items whose answers have an error, each with its message."""
        return [(item, reason) for item, _, reason in self.answers if reason is not None]

    def withdraw(self, items: Iterable[Item]) -> None:
        """Drop the answers of these items, so that no later step sees them."""
        withdrawn = set(items)
        self.answers = [answer for answer in self.answers if answer[0] not in withdrawn]

    def collect_rejected(self) -> None:
        """Fill `rejected`. An object gets no remedy if a later one with its uuid is stored."""
        replaced = set(outdated(self.chunk.items))
        self.rejected = {item: reason for item, reason in self.errors() if item not in replaced}

    def repeat(self, items: Collection[Item]) -> Chunk:
        """Take items out of `rejected`, and return the chunk for their next attempt."""
        self.repeated.update(items)
        self.rejected = {item: reason for item, reason in self.rejected.items() if item not in self.repeated}
        return replace(self.chunk, items=list(items), rejections=self.chunk.rejections + 1)


class Delivery:
    """Sends items that were taken from the queue, until each is stored, has failed, or is back in the queue.

    `until` is a deadline, at which items without a result return to the queue. `keep_results=True` makes sure that
    `Result.by_item` is filled. `patience` waits for a server that restarts. If it is None, only the configured retries
    apply.
    """

    def __init__(
        self,
        connection: BaseConnection,
        queue: ItemQueue,
        sizer: Sizer,
        settings: BatchSettings,
        retries: RetryPolicy,
        *,
        until: float | None = None,
        keep_results: bool = False,
        patience: Patience | None = None,
    ) -> None:
        self._connection = connection
        self._queue = queue
        self._sizer = sizer
        self._settings = settings
        self._retries = retries
        self._until = until
        self._patience = patience
        self._read_all = keep_results or settings.has_own_callback
        self._result = Result()
        self._items: list[Item] = []
        self._sent_early: set[Item] = set()
        self._threatened: dict[Item, float] = {}
        self._late_objects: dict[Item, list[Item]] = {}
        self._rejections = Rejections(sizer, settings.weaviate_error_retries, may_wait=retries.settings is not None)

    def run(self, items: list[Item]) -> Steps[Result]:
        """Send the items, in one request if possible, and return the outcome after all retries."""
        self._items = items
        most = self._sizer.most(items[0].kind)
        chunks = [chunk for part in reversed(self._first_rounds(items)) for chunk in Chunk(part).parts(most)]
        while chunks:
            chunk = chunks.pop()
            if chunk.items and chunk.items[0].sender and len(parts := chunk.by_credentials()) > 1:
                chunks += parts  # callers who shared a key have got different new ones
                continue
            if chunk.check_at is None and self._is_too_large(chunk):
                chunks += chunk.halves()  # another request of this size was too large
                continue
            yield from self._pace(chunk)
            chunk.items = _in_flight(chunk.items)
            following = (yield from self._attempt(chunk)) if chunk.items else []
            for next_chunk in following:
                if next_chunk.is_new_attempt:
                    for item in next_chunk.items:
                        item.attempts += 1
            chunks += following
        return self._result

    def _first_rounds(self, items: list[Item]) -> list[list[Item]]:
        """Split objects that refer to each other into requests.

        A job first tries them all in one, because their targets exist already if the job is run again. It does not if
        two objects have the same uuid but other targets. The server could then refuse only the first, whose second
        attempt would change their order.
        """
        rounds = in_rounds(items)
        is_job = bool(self._queue.deferrable)
        if len(rounds) > 1 and is_job and not _changes_targets(items):
            self._sent_early = set(items).difference(rounds[0])
            return [items]
        return rounds

    def _attempt(self, chunk: Chunk) -> Steps[list[Chunk]]:
        """Send a chunk, and handle any error. Return the chunks that must be sent next, in reverse order."""
        self._act_for(chunk)
        started = self._connection.clock()
        try:
            try:
                if (yield from self._finish_held_writes(chunk)) and self._is_too_large(chunk):
                    return chunk.halves()
                if chunk.items:
                    yield from self._prepare(chunk)
            except UnexpectedStatusCodeException as error:
                if (yield from renew_if_refused(self._connection, chunk, cast("Response", error.response))):
                    return [chunk]
                raise
            started = self._connection.clock()
            return (yield from self._send(chunk)) if chunk.items else []
        except WeaviateBaseError as error:
            # The error may also come from the login, or from a lookup. References then stay doubtful.
            lost = _transient_error(error)
            if lost is None:
                self._give_up(chunk, error)
                return []
        return (yield from self._retry(chunk, lost, self._connection.clock() - started))

    def _is_too_large(self, chunk: Chunk) -> bool:
        return len(chunk.items) > 1 and chunk.size > self._sizer.max_bytes

    def _finish_held_writes(self, chunk: Chunk) -> Steps[bool]:
        """Correct or remove the objects that have yet to pass the rules. Return True if there were any."""
        items = {item.held: item for item in chunk.items if item.held}
        connection = self._limited_connection(self._until)
        for group in held_writes.in_groups(each for each in items if not each.has_passed_rules):
            yield from connection.steps(held_writes.finish(connection, group, self._settings.consistency_level))
            self._stop_holding(chunk, {each: items[each] for each in group if each.refusal or not connection.embeds})
        if connection.embeds:
            yield from self._embed_held_writes(chunk, connection)
        return bool(items)

    def _embed_held_writes(self, chunk: Chunk, connection: BaseConnection) -> Steps[None]:
        from weaviate._write import held_embeddings  # other clients don't load `Embed`

        items = {item.held: item for item in chunk.items if item.held}
        for group in held_embeddings.by_class(items):
            if error := (yield from held_embeddings.embed(connection, group)):
                self._result.errors.append(error)
            self._stop_holding(chunk, {each: items[each] for each in group})

    def _stop_holding(self, chunk: Chunk, items: Mapping[HeldWrite, Item]) -> None:
        """Encode each held object as it is now, or remove it from the chunk if it was refused."""
        for held, item in items.items():
            if held.refusal is not None:
                self._queue.mark_failed([item], held.refusal)
                continue
            try:
                stop_holding(item, held.write)
            except (TypeError, ValueError) as error:  # as for a model's vector with NaN
                self._queue.mark_failed([item], str(error))
        chunk.items = _in_flight(chunk.items)

    def _prepare(self, chunk: Chunk) -> Steps[None]:
        """Make the lookups that are needed before a chunk is sent, and remove the items that must not be sent."""
        if chunk.items[0].attempts > 1:
            self._queue.mark_failed(outdated(self._items), "not sent again: a later object with its uuid was stored")
            chunk.items = _in_flight(chunk.items)
        if chunk.items and chunk.check_at is not None:
            yield from self._check_late_writes(chunk, chunk.check_at)
        if chunk.items and chunk.items[0].kind == "reference":
            yield from self._drop_references(chunk)
            return
        if unclear := [item for item in chunk.items if item.form.has_single_row]:
            yield from self._limited_connection(self._until).steps(fit_single_rows(unclear))
        if needs_class_for_unnamed(self._connection.apis):
            yield from self._limited_connection(self._until).steps(drop_stray_vectors(chunk.items))
        if self._queue.cuts and chunk.items and self._until is None:
            yield from self._queue.cuts.look_before(self._connection, chunk.items)

    def _send(self, chunk: Chunk) -> Steps[list[Chunk]]:
        """Send a chunk once. Return the chunks that must be sent next, in reverse order."""
        apis = self._connection.apis
        sources = chunk.take_sources()
        items = [from_class(item, sources) for item in chunk.items] if sources else chunk.items
        as_message = chunk.fallback.failure is None and apis.has_messages and not self._read_all
        as_message = as_message and all(item.form.is_message for item in items)
        connection = self._limited_connection(self._until)
        started = connection.clock()
        self._sizer.first_sent_at = min(self._sizer.first_sent_at, started)
        # Ask now, because a late write may land while the response is on its way.
        self._threatened = self._queue.late.threatened(chunk.items, started)
        self._late_objects |= {item: self._queue.late.overwriting(item, started) for item in self._threatened}
        try:
            request = batch_request(
                items,
                self._settings.consistency_level,
                as_message=as_message,
                names_vectors=takes_default_name(apis),
            )
            response = yield from connection.steps(respond(request), batch_size=len(chunk.items))
        except ResponseCannotBeDecodedException as error:  # the response exceeds `max_response_bytes`
            _mark_doubtful(chunk.items)
            return self._split(chunk, error)
        except WeaviateBaseError as error:
            self._expect_late_write(chunk, error, connection.clock() - started)
            if as_message and isinstance(error, WeaviateConnectionError):
                chunk.fallback = chunk.fallback.after(apis, error)
            raise
        except BaseException as error:
            self._note_interruption(chunk, error)
            raise
        seconds = connection.clock() - started
        if sources and response.status_code == 200:
            has_moved = yield from mark_if_alias_moved(self._limited_connection(self._until), chunk.items, sources)
            if has_moved:
                return [chunk]
        if (yield from renew_if_refused(self._connection, chunk, response)):
            return [chunk]
        if as_message and needs_rest(response, len(chunk.items)) and not self._took_too_long(response, seconds):
            return (yield from self._send_by_rest(chunk, response))
        if as_message:
            chunk.fallback = chunk.fallback.after(apis, response)
        return (yield from self._receive(chunk, response, seconds))

    def _note_interruption(self, chunk: Chunk, error: BaseException) -> None:
        """Record that a request has ended without a response. After Ctrl-C or a cancellation, log that it was cut."""
        _mark_doubtful(chunk.items)
        if self._queue.cuts and not isinstance(error, (Exception, GeneratorExit)):
            self._queue.cuts.warn(chunk.items)

    def _receive(self, chunk: Chunk, response: Response, seconds: float) -> Steps[list[Chunk]]:
        """Handle a response by its status code, and return the chunks that must be sent next.

        `seconds` is the duration of the request, which dynamic batching uses to adapt the batch size. Halving a chunk
        after status 413, or after the server has cut off the upload, does not count as a retry.
        """
        status = response.status_code
        if 200 <= status < 300:
            if self._patience:
                self._patience.saw_response()
            chunk.fallback.report_success(self._connection.apis)
            following = yield from self._read(chunk, response)
            has_refused_aliases = any(each.sources for each in following)
            # The server rejects items quickly, so the duration of such a request must not increase the batch size.
            if not (self._rejections.waits or chunk.rejections or has_refused_aliases):
                self._sizer.succeeded(chunk.items[0].kind, len(chunk.items), chunk.size, seconds, self._connection)
            return following
        rejection = unexpected_status(response, chunk.context)
        if status == 413:
            return self._split(chunk, rejection)
        is_cut = is_upload_cut(response)
        if is_cut and len(chunk.items) > 1 and self._took_too_long(response, seconds):
            self._sizer.too_slow(chunk.size, seconds)
            return chunk.halves()
        if is_cut:
            extend_message(rejection, _READ_TIMEOUT.format(seconds))
        if is_cut or will_pass(response, _RETRIED_STATUSES):
            self._expect_late_write(chunk, rejection, seconds)
            return (yield from self._retry(chunk, rejection, seconds))
        self._give_up(chunk, rejection)
        return []

    def _send_by_rest(self, chunk: Chunk, response: Response) -> Steps[list[Chunk]]:
        """Resend a chunk over REST after the gRPC API rejected it as a whole. REST returns a result for each item."""
        chunk.fallback = Fallback(response)
        if may_have_stored(response):
            _mark_doubtful(chunk.items)
        if chunk.items[0].kind == "reference":
            yield from self._drop_references(chunk)
        if not chunk.items:
            return []
        return (yield from self._send(chunk))

    def _read(self, chunk: Chunk, response: Response) -> Steps[list[Chunk]]:
        """Record the result of each item in a successful response, and return the chunks that must be sent next.

        Items are sent again if the response has no result for them, or if they were rejected with a transient error.
        """
        needs_check = self._queue.cuts and self._queue.cuts.in_doubt(chunk.items)
        if not (self._read_all or needs_check) and all_stored(chunk.items, response):
            self._retries.refund(1)
            self._sizer.missed_lookups = 0
            return self._mark_stored(chunk.items)
        reply = _Reply.of(chunk, response)
        # An item is stored if it has no error after both checks.
        yield from self._check_silence(reply)
        yield from self._check_indexes(reply)
        self._record_stored(reply)
        # These refusals come from the way that an item was sent. The user learns only of its next attempt.
        self._defer_references(reply)
        self._wait_for_targets(reply)
        yield from self._follow_aliases(reply)
        # The first remedy that fits a rejected item takes it. An item without a remedy has failed.
        reply.collect_rejected()
        yield from self._renew_provider_keys(reply)
        self._halve_refused_groups(reply)
        yield from self._choose_retries(reply)
        self._record_final(reply)
        # These come last because they may wait.
        yield from self._retry_rejected(reply)
        yield from self._retry_unanswered(reply)
        return reply.following

    def _check_silence(self, reply: _Reply) -> Steps[None]:
        """Correct the answers in which a missing error does not prove that the item was stored."""
        silence = SilenceCheck(self._limited_connection, self._end_of_look_ups(), self._settings, self._sizer)
        reply.answers = yield from silence.corrected(reply.answers)

    def _check_indexes(self, reply: _Reply) -> Steps[None]:
        """Give an error to each stored object that stays out of an index after a cut."""
        failed = yield from self._repair_cut(reply.accepted())
        checked: list[Answer] = []
        for answer in reply.answers:
            item, result, _ = answer
            reason = failed.get(item)
            checked.append(answer if reason is None else (item, failed_result(item, result, reason), reason))
        reply.answers = checked

    def _record_stored(self, reply: _Reply) -> None:
        """Mark the items without an error as stored, and those whose error arose after storing as doubtful."""
        reply.following += self._mark_stored(reply.accepted())
        _mark_doubtful(item for item, reason in reply.errors() if is_after_storing(reason))
        if any(lacks_node(reason) for _, reason in reply.errors()):
            self._connection.outages.note()

    def _defer_references(self, reply: _Reply) -> None:
        """Resend the objects that were refused for a missing target, without the references that a job adds later."""
        deferrable = self._queue.deferrable
        unlinked = [
            item
            for item, reason in reply.errors()
            if leave_out_references(item, deferrable.get(item.class_name, ()), reason)
        ]
        if not unlinked:
            return
        replaced = set(unlinked).intersection(outdated(reply.chunk.items))
        self._queue.mark_stored(replaced)  # a later object has replaced them
        reply.withdraw(unlinked)
        reply.following.append(replace(reply.chunk, items=unlinked))

    def _wait_for_targets(self, reply: _Reply) -> None:
        """Resend after their targets the objects that were sent together with one, and refused for a missing one."""
        early = self._sent_early
        refused = [item for item, reason in reply.errors() if item in early and lacks_target(reason, item.refers_to)]
        early.difference_update(refused)
        reply.withdraw(refused)
        reply.following += [replace(reply.chunk, items=part) for part in reversed(in_rounds(refused)) if part]

    def _follow_aliases(self, reply: _Reply) -> Steps[None]:
        """Resend from their classes the references that were refused because they start from an alias."""
        connection = self._limited_connection(self._until)
        reply.answers, redirected, reply.unresolved = yield from follow_aliases(connection, reply.chunk, reply.answers)
        reply.following += redirected

    def _renew_provider_keys(self, reply: _Reply) -> Steps[None]:
        """Resend the items whose key a provider has rejected, if there is a new key."""
        if with_new_key := (yield from renew_provider_keys(self._connection, reply.chunk, reply.rejected)):
            reply.following.append(replace(reply.repeat(with_new_key), is_renewed=True))

    def _halve_refused_groups(self, reply: _Reply) -> None:
        """Resend in halves the objects that a provider may have refused for the text of only one of them."""
        if together := self._rejections.refused_together(reply.rejected):
            reply.following += reply.repeat(together).parts((len(together) + 1) // 2)

    def _choose_retries(self, reply: _Reply) -> Steps[None]:
        """Choose the rejected items that are sent again as they are."""
        unloaded = yield from unloaded_classes(self._connection, reply.rejected)
        earlier = reply.chunk.rejections
        reply.again = self._rejections.worth_repeating(reply.rejected, earlier, unloaded | reply.unresolved)
        reply.repeated.update(reply.again)

    def _record_final(self, reply: _Reply) -> None:
        """Mark the rejected items that are not sent again as failed, and add the answers to the result."""
        final = [answer for answer in reply.answers if answer[0] not in reply.repeated]
        status = reply.response.status_code
        for item, _, reason in final:
            if reason is not None:
                self._queue.mark_failed([item], reason, status, called_back=self._settings.has_own_callback)
        if reply.answers:
            self._retries.refund(1)
            self._result.by_item |= {item.sequence: result for item, result, _ in reply.answers}
        self._result.add_final(final)

    def _retry_rejected(self, reply: _Reply) -> Steps[None]:
        if reply.again:
            reply.following += yield from self._send_again(reply.chunk, reply.again)

    def _retry_unanswered(self, reply: _Reply) -> Steps[None]:
        if reply.unanswered:
            error = ResponseCannotBeDecodedException(reply.chunk.context, reply.response)
            reply.following += yield from self._retry(replace(reply.chunk, items=reply.unanswered), error)

    def _send_again(self, chunk: Chunk, again: Mapping[Item, int]) -> Steps[list[Chunk]]:
        """Back off if the rejections are transient, and return the chunks in which to resend the rejected items.

        `again` maps each item to the number of backoff waits that its error allows. 0 means a retry without a wait.
        """
        chunk = replace(chunk, items=list(again), rejections=chunk.rejections + 1)
        retry = self._connection.retry_policy.settings
        waits = max(again.values())
        if retry is None or not waits:
            return [chunk]
        self._rejections.waits += 1
        seconds = seconds_before(self._rejections.waits, retry)
        _LOG.info("%d item(s) of a batch were rejected for now: sending them again in %.1f s", len(again), seconds)
        if not (yield from self._pause(seconds)):
            return []
        yield from self._renew_for_retry(chunk)
        if waits < LONG_WAITS:
            return [chunk]
        self._sizer.failed(chunk.items[0].kind)
        # Send halves, because the whole chunk may exceed the rate limit no matter how long we wait.
        return chunk.parts((len(again) + 1) // 2)

    def _mark_stored(self, items: Sequence[Item]) -> list[Chunk]:
        """Mark the items that the server has accepted as stored, except items that a late write may still affect.

        A late write is an earlier request that has timed out, but that the server may still carry out. Return a list
        with one chunk of the items that it may affect, which are looked up later. The list is empty if there are none.
        """
        threatened = {item: self._threatened[item] for item in items if item in self._threatened}
        self._queue.mark_stored([item for item in items if item not in threatened] if threatened else items)
        self._rejections.saw_stored(items)
        for item in threatened:
            item.doubtful = True
            item.is_acknowledged = True
        return [Chunk(list(threatened), check_at=max(threatened.values()))] if threatened else []

    def _pause(self, seconds: float) -> Steps[bool]:
        """Wait for `seconds`, and return True.

        If the deadline of the delivery comes first, put its unfinished items back into the queue, and return False.
        """
        left = self._seconds_left()
        yield Pause(min(seconds, left))
        if seconds >= left:
            self._queue.put_back(self._items)
        return seconds < left

    def _seconds_left(self) -> float:
        return math.inf if self._until is None else max(0.0, self._until - self._connection.clock())

    def _pace(self, chunk: Chunk) -> Steps[None]:
        """Wait until the rate limit `objects_per_minute` allows this chunk to be sent."""
        rate = self._settings.objects_per_minute
        objects = _in_flight(chunk.items)
        if rate is not None and objects and objects[0].kind == "object":
            wait = self._sizer.pacer.reserve(60 * len(objects) / rate, self._connection.clock(), self._seconds_left())
            if wait:
                yield from self._pause(wait)

    def _retry(self, chunk: Chunk, error: SendError, seconds: float = 0.0) -> Steps[list[Chunk]]:
        """Back off after a failed request, and return the chunk to send again, in halves if it took too long.

        Return an empty list if the retries are used up, which marks the items as failed, or if the deadline has passed.
        `seconds` is how long the request ran before it failed.
        """
        was_slow = self._record_failure(chunk, error, seconds)
        wait = self._next_wait(chunk, error)
        if wait is None:
            if isinstance(error, WeaviateTimeoutError) and error.sent and self._seconds_left():
                extend_message(error, _TIMEOUT)
            self._give_up(replace(chunk, items=list(chunk.whole or chunk.items)), error)
            return []
        if not (yield from self._pause(wait)):
            return []
        yield from self._wait_for_restart(chunk, error)
        yield from self._renew_for_retry(chunk)
        if was_slow and chunk.items and chunk.items[0].kind == "object":
            # Finding an object proves nothing while a late write can overwrite it, so such an object is sent again.
            threatened = self._queue.late.threatened(chunk.items, self._connection.clock())
            yield from self._look_up([item for item in _in_flight(chunk.items) if item not in threatened])
        if chunk.items and self._took_too_long(_outcome_of(error), seconds):
            return (yield from self._shrink(chunk, error, seconds))
        return [chunk]

    def _record_failure(self, chunk: Chunk, error: SendError, seconds: float) -> bool:
        """Record what a failed request may have stored. Return True if it timed out, or lost its connection late."""
        if any(item.held for item in chunk.items):  # the request was a read, and nothing has been sent
            return False
        if may_be_stored(error):
            is_refusal = getattr(error, "status_code", None) == 503 and seconds < SLOW_SECONDS
            _mark_doubtful(chunk.items, is_refusal=is_refusal)
        was_slow = has_timed_out(error, seconds)
        if was_slow and not isinstance(error, WeaviateTimeoutError):
            extend_message(error, _WRITE_TIMEOUT.format(seconds))
        if was_slow or not isinstance(error, WeaviateConnectionError):
            self._sizer.failed(chunk.items[0].kind)
        return was_slow

    def _expect_late_write(self, chunk: Chunk, error: WeaviateBaseError, seconds: float) -> None:
        """Watch and log the request of a chunk if it has timed out after `seconds`, so that it may still land."""
        if may_land_late(error, seconds):
            self._queue.late.expect(chunk.items, self._connection.clock() + watch_seconds(self._connection))
            log_late_write([item.class_name for item in chunk.items], [item.uuid for item in chunk.items])

    def _took_too_long(self, outcome: Outcome, seconds: float) -> bool:
        return took_too_long(outcome, seconds, self._connection.timeouts.read)

    def _shrink(self, chunk: Chunk, error: SendError, seconds: float) -> Steps[list[Chunk]]:
        """Return the halves of a chunk that took too long. They stay messages if possible, because JSON is larger."""
        if chunk.fallback.failure is _outcome_of(error) and (yield from self._do_messages_arrive()):
            chunk.fallback = Fallback()
        # If lookups have found some of its items, the request did arrive. The rest goes out together, as in v3.
        if len(chunk.items) == 1 or 0 < len(_in_flight(chunk.items)) < len(chunk.items):
            return [chunk]
        self._sizer.too_slow(chunk.size, seconds)
        return replace(chunk, whole=chunk.whole or chunk.items).halves()

    def _do_messages_arrive(self) -> Steps[bool]:
        """Send an empty batch, to tell a slow link from a proxy that drops all messages."""
        seconds = min(self._connection.timeouts.connect, self._seconds_left())
        connection = self._limited_connection(self._connection.clock() + seconds)
        with suppress(WeaviateBaseError):
            return is_from_message_api((yield from connection.steps(respond(message_call("BatchObjects", {})))))
        return False

    def _act_for(self, chunk: Chunk) -> None:
        """Use the credentials of a chunk's items for the next requests."""
        if sender := chunk.items[-1].sender:
            self._connection = sender.authorized(self._connection)

    def _renew_for_retry(self, chunk: Chunk) -> Steps[None]:
        """Call the functions for credentials again after a wait. If they fail, the earlier results may still work."""
        chunk.is_renewed = False
        if chunk.items and self._connection.kept_headers:
            with suppress(AuthenticationFailedException):
                yield from renew(self._connection, chunk.items, keeps_login=True)
            if len(chunk.by_credentials()) == 1:
                self._act_for(chunk)

    def _check_late_writes(self, chunk: Chunk, at: float) -> Steps[None]:
        """Wait until the time `at`, when no late write is expected any more, and look up the items of the chunk.

        A late write is an earlier request that has timed out, but that the server may still carry out. Only the items
        that it has overwritten stay in the chunk, and are sent again.
        """
        yield from self._pause(max(0.0, at - self._connection.clock()))
        if chunk.items[0].kind == "object":
            yield from self._look_up(_in_flight(chunk.items))
        else:
            yield from self._look_up_references(_in_flight(chunk.items), may_be_doubled=True)
        yield from self._keep_newer_writes(_in_flight(chunk.items))
        chunk.items = _in_flight(chunk.items)
        chunk.check_at = None

    def _keep_newer_writes(self, changed: list[Item]) -> Steps[None]:
        """Give a result to each acknowledged item that has changed on the server, unless a late write has changed it.

        That is the case only if the server has exactly the object that timed out. Any other object, or none, comes from
        a newer write, which stays. A missing reference is reported, because other references can hide the cause.
        """
        late_objects = dict.fromkeys(late for item in changed for late in self._late_objects[item])
        found = yield from self._find(list(late_objects))
        for item in _in_flight(changed):
            answers = {found[late] for late in self._late_objects[item]}
            if True in answers:
                item.is_acknowledged = False  # it must be sent again
            elif item.kind == "object" and None not in answers:
                self._queue.mark_stored([item])
            else:
                self._queue.mark_failed([item], _CHANGED)

    def _wait_for_restart(self, chunk: Chunk, error: SendError) -> Steps[None]:
        """Before the last retry, wait for the server to come back if it is down.

        The first time that the server is found down, the chunk gets all its retries again. This applies only if the
        program uses the default number of retries.
        """
        if isinstance(error, WeaviateTimeoutError):
            used = chunk.timeouts
            allowed = self._settings.timeout_retries
        else:
            used = chunk.connection_errors
            allowed = self._settings.connection_error_retries
        is_last_default_retry = used == allowed and isinstance(allowed, DefaultRetries)
        if not (self._patience and is_last_default_retry and may_be_restart(error)):
            return
        while _in_flight(chunk.items):
            is_down = yield from self._limited_connection(self._until).steps(self._patience.is_down())
            if not is_down:
                return
            if not chunk.saw_restart:  # reset the retries only once, because the chunk may be what crashes the server
                chunk.timeouts = 0
                chunk.connection_errors = 0
                chunk.saw_restart = True
            if not (yield from self._pause(PROBE_SECONDS)):
                chunk.items = []  # `_pause` has put them back into the queue

    def _next_wait(self, chunk: Chunk, error: SendError) -> float | None:
        """Count a failed attempt. Return the seconds to wait before the next retry, or None if no retry is left."""
        if isinstance(error, WeaviateTimeoutError):
            chunk.timeouts += 1
            exhausted = chunk.timeouts > self._settings.timeout_retries
        else:
            chunk.connection_errors += 1
            exhausted = chunk.connection_errors > self._settings.connection_error_retries
        outcome = _outcome_of(error)
        number = chunk.timeouts + chunk.connection_errors
        wait = None if exhausted else self._retries.wait_before(number, outcome)
        if wait is None and not exhausted:
            extend_message(error, self._retries.budget_note())
        # A failed gRPC message falls back to the REST API once, even if retries are disabled.
        if exhausted and number == 1 and outcome is chunk.fallback.failure:
            return 0.0
        return wait

    def _split(self, chunk: Chunk, error: SendError) -> list[Chunk]:
        """Split a chunk that was too large into two halves by bytes. A chunk with a single item fails instead."""
        if len(chunk.items) == 1:
            self._give_up(chunk, error)
            return []
        self._sizer.too_large(chunk.size)
        return Chunk(chunk.items).halves()

    def _give_up(self, chunk: Chunk, error: WeaviateBaseError) -> None:
        """Mark the items of a chunk as failed, and record the error so that the user's next call raises it.

        The error is recorded only if at least one of the items is still in flight. Inside a `with` block that has
        `raise_on_error`, the recorded error is discarded later, and the end of the block raises `BatchError` instead.
        """
        # If the block has already given up on the items, the error would be raised in an unrelated later block.
        if _in_flight(chunk.items):
            self._result.errors.append(error)
        if any(item.doubtful for item in chunk.items):
            mark_sent_earlier(error)
        self._queue.mark_failed(chunk.items, str(error), getattr(error, "status_code", None))

    def _look_up(self, objects: list[Item]) -> Steps[None]:
        """Look up objects that a failed request may have stored. Mark each object that is found as stored.

        All lookups together take at most one read timeout, or 10 s if that is longer. Objects that were not looked up
        by then count as missing. If several objects have the same uuid and any is not found, all objects with that uuid
        count as missing, so that the last object wins.
        """
        found = yield from self._find(objects)
        missing = {item.key for item in objects if not found[item]}
        stored = [item for item in objects if item.key not in missing]
        gaps = yield from self._repair_cut(stored)
        for item, reason in gaps.items():
            self._queue.mark_failed([item], reason)
        self._queue.mark_stored([item for item in stored if item not in gaps])

    def _repair_cut(self, stored: list[Item]) -> Steps[dict[Item, str]]:
        """Write the stored objects anew that a cut may have left out of an index. Return the failures."""
        cuts = self._queue.cuts
        if not (cuts and (items := cuts.latest_in_doubt(stored))):
            return {}
        if not checks_indexes(self._connection):
            cuts.warn(stored)
            return {}
        if self._until is not None:  # a deadline would cut off the repair too, but it can't harm a search
            cuts.warn(stored)
            return (yield from unrepaired_gaps(self._limited_connection(self._until), items))
        level = self._settings.consistency_level
        rewrites = RowRewrites(self._connection, cuts, level, self._patience, self._expect_late_write)
        return (yield from rewrites.run(items))

    def _find(self, objects: list[Item]) -> Steps[dict[Item, bool | None]]:
        """Return for each object whether the server has it with the content that was sent, or None if unknown."""
        end = self._end_of_look_ups()
        found = yield Together([self._is_stored(item, end) for item in objects], LOOKUPS_AT_ONCE)
        return dict(zip(objects, found, strict=True))

    def _wait_until_final(self, items: list[Item]) -> Steps[None]:
        """Wait until no late write can overwrite these items. Before that, finding them proves nothing."""
        now = self._connection.clock()
        if ends := self._queue.late.threatened(items, now, by_duplicates=False):
            yield from self._pause(max(ends.values()) - now)

    def _end_of_look_ups(self) -> float:
        return self._connection.clock() + min(
            max(self._connection.timeouts.read, _LOOK_UP_SECONDS), self._seconds_left()
        )

    def _is_stored(self, item: Item, until: float) -> Steps[bool | None]:
        if self._connection.clock() >= until:
            return None
        return (yield from has_object(self._limited_connection(until), item, self._settings.consistency_level))

    def _drop_references(self, chunk: Chunk) -> Steps[None]:
        """Check the references of a chunk, and remove each reference that must not be sent.

        A reference that an earlier attempt has stored is marked as stored, because sending it again would duplicate it.
        A reference fails if its source object or target object was not stored.
        """
        doubtful = [item for item in chunk.items if item.doubtful]
        # If a reference went out twice, one copy on the server does not show that the other request is over.
        sent_twice = [item for item in doubtful if item.attempts > 2]
        ends = self._queue.late.threatened(sent_twice, self._connection.clock())
        if ends:
            yield from self._pause(max(0.0, max(ends.values()) - self._connection.clock()))
        yield from self._look_up_references(doubtful, may_be_doubled=bool(ends))
        now = self._connection.clock()
        late = self._queue.late.threatened(_in_flight(doubtful), now)
        # A late write may still store the missing references, so wait for half of the watch and look them up again.
        held = max(late.values(), default=now) - watch_seconds(self._connection) / 2 - now
        if held > 0 and (yield from self._pause(held)):
            yield from self._look_up_references(_in_flight(doubtful))
        for item in _in_flight(doubtful):
            item.doubtful = item in late
        for item in _in_flight(chunk.items):
            if missing := self._queue.missing_end(item):
                self._queue.mark_failed([item], f"not sent, because {missing} was not stored")
        chunk.items = _in_flight(chunk.items)

    def _look_up_references(self, items: list[Item], *, may_be_doubled: bool = False) -> Steps[None]:
        """Look up references on the server. Mark each reference that is found as stored.

        Equal references are counted: if the server has one copy, only one item is marked. With `may_be_doubled=True`, a
        resent reference fails if the server has more copies than this delivery contains.
        """
        yield from self._wait_until_final(items)
        if not _in_flight(items):
            return
        connection = self._limited_connection(self._until)
        left = yield from count_references(connection, items, self._settings.consistency_level)
        doubled = left - Counter(map(reference_of, self._items)) if may_be_doubled else Counter[Any]()
        for item in items:
            reference = reference_of(item)
            if doubled[reference] and item.attempts > 1:
                self._queue.mark_failed([item], _DOUBLED)
            elif left[reference] > 0:
                self._queue.mark_stored([item])
            left[reference] -= 1

    def _limited_connection(self, until: float | None) -> BaseConnection:
        """Return a copy of the connection that does not retry, and whose timeouts end at the deadline `until`."""
        timeouts = self._connection.timeouts
        if until is not None:
            left = max(0.001, until - self._connection.clock())
            total = left if timeouts.total is None else min(left, timeouts.total)
            timeouts = Timeouts(min(timeouts.connect, left), min(timeouts.read, left), total)
        return self._connection.with_options(timeouts=timeouts, retry=NO_RETRIES)


def _changes_targets(items: Sequence[Item]) -> bool:
    """Return True if two objects have the same uuid, and refer to different objects."""
    uuids = {item.uuid for item in items}
    versions = {(item.uuid, frozenset(item.refers_to)) for item in items}
    return len(versions) > len(uuids)


def _in_flight(items: Sequence[Item]) -> list[Item]:
    """Return the items that are still in flight: they have no result, and were not given up or put back."""
    return [item for item in items if item.state is SENT]


def _mark_doubtful(items: Iterable[Item], *, is_refusal: bool = False) -> None:
    """Mark items as doubtful: the server may or may not have stored them."""
    for item in items:
        item.was_only_refused = is_refusal and (item.was_only_refused or not item.doubtful)
        item.doubtful = True
        item.is_bare = False


def _outcome_of(error: SendError) -> Outcome:
    return error if isinstance(error, WeaviateConnectionError) else cast("Response", error.response)


def _transient_error(error: WeaviateBaseError) -> SendError | None:
    """Return the error if it is transient, so that a retry may help. Otherwise return None."""
    if isinstance(error, (ClassNotLoadedError, WeaviateConnectionError)):
        return error
    if isinstance(error, UnexpectedStatusCodeException):
        return error if will_pass(cast("Response", error.response), _RETRIED_STATUSES) else None
    return None
