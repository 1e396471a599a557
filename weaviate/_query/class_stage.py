"""The stage that applies the workarounds to each class of a query, and sends the rewritten requests together."""

from __future__ import annotations

from contextlib import closing
from dataclasses import replace
from functools import lru_cache
from typing import TYPE_CHECKING, Any, NamedTuple, cast

from graphql import EnumValueNode, FieldNode, ListValueNode, ObjectValueNode

from weaviate._core.definitions import section
from weaviate._core.server_faults import DATE_KEYS, may_have_far_date, warn_of_far_dates
from weaviate._query.class_request import HIDDEN, ClassRequest, rows_of
from weaviate._query.conditions import listed, operators_in
from weaviate._query.look_ups import LookUpError, LookUps
from weaviate._query.query_nodes import with_selections
from weaviate._query.staged_query import INVALID_QUERY, log_workaround
from weaviate.connect.flow import intercept
from weaviate.gql.document import field_node, fields_of, key_of, query_document
from weaviate.gql.searches import warn_of_unused_weights
from weaviate.search.argument_types import check_arguments
from weaviate.search.fields import entries
from weaviate.types import is_list, is_object
from weaviate.warnings import warn_caller

if TYPE_CHECKING:
    from collections.abc import Generator, Sequence

    from graphql import ValueNode

    from weaviate._core.server_faults import Release
    from weaviate._query.class_request import Kind, Rows, Workaround, WorkaroundFlow
    from weaviate._query.staged_query import StagedQuery, StageFlow
    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import FlowStep
    from weaviate.types import JsonObject


class _EnabledWorkarounds(NamedTuple):
    """The workarounds that are enabled for one kind of request and one server version.

    `triggers` has the words that make any of these workarounds relevant to a query, such as "sort" or "IsNull".
    """

    workarounds: tuple[type[Workaround], ...]
    triggers: frozenset[str]


@lru_cache(maxsize=64)
def _enabled_workarounds(
    workarounds: tuple[type[Workaround], ...], kind: str, release: Release, *, repairs: bool
) -> _EnabledWorkarounds:
    chosen = tuple(
        each
        for each in workarounds
        if kind in each.kinds and (repairs or not each.is_optional) and (not each.fault or each.fault.is_in(release))
    )
    return _EnabledWorkarounds(chosen, frozenset[str]().union(*(each.triggers for each in chosen)))


class ForEachClass:
    """A stage that runs a chain of workarounds on each class of a query.

    Each workaround receives the request that the previous workaround has yielded.
    """

    def __init__(self, *workarounds: type[Workaround]) -> None:
        self.workarounds = workarounds

    def __call__(self, query: StagedQuery) -> StageFlow[JsonObject] | None:
        """Return the flow that answers a query with workarounds, or None if the query triggers no workaround."""
        connection = query.context.connection
        text = query.written_text
        if text is not None and not self._may_apply_to(text, connection):
            return None
        parts: list[_ClassPart] = []
        try:
            for root, node in query.classes():
                if text is not None:  # builders have warned already
                    for name, value in entries(node.arguments or (), {}).items():
                        _warn_of_far_dates(value)
                        warn_of_unused_weights(name, value)
                enabled = self._enabled_workarounds(root.name.value, connection)
                if node.name.value in (query.expiring or ()) or _has_trigger(root.name.value, node, enabled.triggers):
                    parts.append(_ClassPart(query, request_of(query, root, node), enabled.workarounds, key_of(root)))
        except INVALID_QUERY:
            return None
        return _answer(query, parts) if parts else None

    def applies_to_filter(self, kind: Kind, where: JsonObject, connection: BaseConnection) -> bool:
        """Return True if the filter of an iteration, export, delete or update triggers a workaround."""
        return not self._enabled_workarounds(kind, connection).triggers.isdisjoint(operators_in(where))

    def rewrite_filter(self, query: StagedQuery, request: ClassRequest) -> StageFlow[tuple[ClassRequest, str]]:
        """Apply the workarounds to a "Read" or "Write" request, without sending the request itself.

        Return the rewritten request, and a warning about skipped workarounds. The warning is "" if none was skipped.
        """
        connection = query.context.connection
        part = _ClassPart(query, request, self._enabled_workarounds(request.kind, connection).workarounds, request.kind)
        with closing(part.flow()) as flow:
            rewritten = cast("ClassRequest", (yield from _until_request(flow)))
        if rewritten.reasons:
            document = query_document(field_node(request.kind, [rewritten.node()]))
            log_workaround(document, " and ".join(rewritten.reasons), connection)
        return rewritten, part.warning()

    def _enabled_workarounds(self, kind: str, connection: BaseConnection) -> _EnabledWorkarounds:
        return _enabled_workarounds(self.workarounds, kind, connection.apis.release, repairs=connection.repairs)

    def _may_apply_to(self, text: str, connection: BaseConnection) -> bool:
        """Return False if the query text shows that this stage has nothing to do, so it need not be parsed.

        Return True if the text has a word that makes a workaround relevant, such as "sort", or seems to have a date
        that overflows the server's index, or weights.
        """
        kinds = [kind for kind in ("Aggregate", "Get") if kind in text]
        has_trigger = any(
            word in text for kind in kinds for word in self._enabled_workarounds(kind, connection).triggers
        )
        return has_trigger or may_have_far_date(text) or "weights" in text


def request_of(query: StagedQuery, root: FieldNode, node: FieldNode) -> ClassRequest:
    """Build the `ClassRequest` for a class field. Raises `QueryTypeError` for arguments of the wrong type."""
    arguments = {name: value for name, value in entries(node.arguments or (), {}).items() if value is not None}
    check_arguments(root.name.value, arguments)
    # `bm25` in an aggregate is an extension of this client, so it is checked by the rules for `Get`.
    check_arguments("Get", {"bm25": arguments.get("bm25")})
    required = query.required_properties(key_of(node))
    declared = query.expiring.get(node.name.value) if query.expiring else None
    return ClassRequest(cast("Kind", root.name.value), node, arguments, required=required, declared=declared)


def _has_trigger(kind: str, node: FieldNode, triggers: frozenset[str]) -> bool:
    """Return True if a class field uses one of the `triggers`.

    A trigger is a word that makes a workaround relevant: an argument, a key of a `near...` search, a filter operator,
    or `topOccurrences`. The trigger "offset" counts only if the field also has a filter, and the keys of a search don't
    count in a `Get` with a limit.
    """
    if "topOccurrences" in triggers and _selects_top_occurrences(node):
        return True
    if not node.arguments:
        return False
    arguments = {each.name.value: each.value for each in node.arguments}
    if "where" not in arguments:
        arguments.pop("offset", None)
    elif _has_operator(arguments["where"], triggers):
        return True
    if not triggers.isdisjoint(arguments):
        return True
    if kind == "Get" and "limit" in arguments:
        return False
    searches = [value for name, value in arguments.items() if name.startswith("near")]
    return any(each.name.value in triggers for near in searches for each in getattr(near, "fields", ()))


def _selects_top_occurrences(node: FieldNode) -> bool:
    return any(each.name.value == "topOccurrences" for parent in fields_of(node) for each in fields_of(parent))


def _has_operator(where: ValueNode, operators: frozenset[str]) -> bool:
    if isinstance(where, ListValueNode):
        return any(_has_operator(operand, operators) for operand in where.values)
    if not isinstance(where, ObjectValueNode):
        return False
    for each in where.fields:
        if isinstance(each.value, EnumValueNode) and each.value.value in operators:
            return True
        if each.name.value == "operands" and _has_operator(each.value, operators):
            return True
    return False


def _warn_of_far_dates(value: Any) -> None:
    """Search query arguments recursively, and warn about filter dates that overflow the server's index."""
    if not is_object(value):
        return
    for key, item in value.items():
        if key in DATE_KEYS:
            warn_of_far_dates(item, f"where.{key}")
        elif not key.startswith("vector"):
            for each in listed(item):
                _warn_of_far_dates(each)


class _SkippedError(Exception):
    """A workaround can't continue, because one of its lookups, such as a count or a class definition, has failed."""

    def __init__(self, workaround: type[Workaround], problem: str) -> None:
        super().__init__(problem)
        self.workaround = workaround


class _ClassPart:
    """The request for one class of a document, and the state of the workarounds that run on the request."""

    def __init__(
        self, query: StagedQuery, request: ClassRequest, workarounds: Sequence[type[Workaround]], root_key: str
    ) -> None:
        self.request = request
        self.path = [root_key, key_of(request.given)]
        tenant = request.arguments.get("tenant")
        self.server = LookUps(query, request.kind, request.class_name, tenant)
        self._workarounds = workarounds
        self._left_out: set[type[Workaround]] = set()
        self._last: tuple[ClassRequest, Rows] | None = None

    def flow(self) -> WorkaroundFlow:
        """Run the chain of workarounds. Yield each request that is ready to send, and return the final rows.

        If a lookup fails, the chain starts again. It uses the current class definition if the cached definition was
        stale. Otherwise it skips the workaround whose lookup failed.
        """
        self._last = None
        while True:
            try:
                usable = [each for each in self._workarounds if each not in self._left_out]
                return (yield from self._run(usable, self.request))
            except _SkippedError as error:
                was_stale = yield from self.server.read_class_again()
                if not was_stale:
                    self._left_out.add(error.workaround)
                    self.server.skipped[error.workaround.name] = str(error)

    def warning(self) -> str:
        """Return the warning about skipped workarounds, or "". The caller emits it only if the request succeeds."""
        if not (skipped := self.server.skipped):
            return ""
        cause = next(iter(skipped.values())).rstrip(".")
        return (
            f"The workaround for {' and '.join(skipped)} was left out of a request for {self.request.class_name}, so "
            f"Weaviate may find other objects than you mean. Cause: {cause}. "
            "Config(repairs=False) turns workarounds and this warning off."
        )

    def _run(self, workarounds: Sequence[type[Workaround]], request: ClassRequest) -> WorkaroundFlow:
        """Return the flow of the first workaround that applies, or a flow that sends the request if none does."""
        for position, kind in enumerate(workarounds, 1):
            if (workaround := kind(self.server)).applies(request):
                return self._run_one(workaround, request, workarounds[position:])
        return self._send(request)

    def _send(self, request: ClassRequest) -> WorkaroundFlow:
        """Yield a request and return its rows. If it equals the previous request, reuse the previous rows.

        This avoids a duplicate request when the chain starts again after a failed lookup.
        """
        if self._last is not None:
            previous, previous_rows = self._last
            if (previous.arguments, previous.hidden) == (request.arguments, request.hidden):
                return previous_rows
        rows = yield from rows_of(request)
        self._last = request, rows
        return rows

    def _run_one(
        self, workaround: Workaround, request: ClassRequest, later: Sequence[type[Workaround]]
    ) -> WorkaroundFlow:
        """Run one workaround, and pass each request that it yields through the `later` workarounds."""

        def answer(step: FlowStep | StagedQuery | ClassRequest) -> Generator[Any, Any, Any]:
            if not isinstance(step, ClassRequest):
                return (yield step)
            if step is not request:
                step = replace(step, reasons=(*request.reasons, workaround.name))
            rows = yield from self._run(later, step)
            self.server.reason = workaround.name
            return rows

        self.server.reason = workaround.name
        try:
            return (yield from intercept(workaround.run(request), answer))
        except LookUpError as error:
            raise _SkippedError(type(workaround), str(error)) from None


def _until_request(flow: WorkaroundFlow, rows: Rows | None = None) -> StageFlow[ClassRequest | Rows]:
    """Advance a flow until it yields a `ClassRequest` or ends. Return that request, or the flow's final rows.

    `rows` answers the request that the flow yielded last, and is None to start the flow. All other steps, such as
    lookups, are passed on to the caller.
    """
    try:
        step = flow.send(rows)
        while not isinstance(step, ClassRequest):
            try:
                reply = yield step
            except Exception as error:  # noqa: BLE001 - raised again, unless the flow handles it
                step = flow.throw(error)
            else:
                step = flow.send(reply)
    except StopIteration as stop:
        result: Rows = stop.value
        return result
    return step


def _answer(query: StagedQuery, parts: Sequence[_ClassPart]) -> StageFlow[JsonObject]:
    """Answer a query with workarounds.

    If the answer has errors, retry once in two cases: a cached class definition was stale, or a workaround selected a
    property without checking its data type. A query that may have called a paid model is not retried.
    """
    answer = yield from _attempt(query, parts)
    # A paid query must not run twice. An answer without data shows that the server has not run the query.
    if answer.get("errors") and not (answer.get("data") and query.is_paid()):
        is_worth_repeating = False
        for part in parts:
            is_worth_repeating |= yield from part.server.prepare_retry()
        if is_worth_repeating:
            answer = yield from _attempt(query, parts)
    return answer


def _attempt(query: StagedQuery, parts: Sequence[_ClassPart]) -> StageFlow[JsonObject]:
    """Send the first requests of all classes as one document. Then let the workarounds of each class finish."""
    flows = [part.flow() for part in parts]
    requests: list[ClassRequest] = []
    for flow in flows:
        first_request = yield from _until_request(flow)
        requests.append(cast("ClassRequest", first_request))
    answer: JsonObject = yield _with_requests(query, parts, requests)
    for part, flow in zip(parts, flows, strict=True):
        root_key, key = part.path
        root = section(answer.get("data"), root_key)
        if not is_list(root.get(key)):
            continue
        root[key], errors = yield from _finish(query, part, flow, root[key])
        if errors:
            answer["errors"] = [*listed(answer.get("errors")), *errors]
        elif warning := part.warning():
            warn_caller(warning, UserWarning)
    return answer


def _with_requests(query: StagedQuery, parts: Sequence[_ClassPart], requests: Sequence[ClassRequest]) -> StagedQuery:
    """Return a query in which the rewritten requests replace the class fields that the user wrote."""
    pairs = zip(parts, requests, strict=True)
    changed = {id(part.request.given): request.node() for part, request in pairs if request.reasons}
    if not changed:
        return query
    roots = [with_selections(root, (changed.get(id(each), each) for each in fields_of(root))) for root in query.roots()]
    reasons = dict.fromkeys(reason for request in requests for reason in request.reasons)
    return query.with_roots(roots, " and ".join(reasons))


def _finish(
    query: StagedQuery, part: _ClassPart, flow: WorkaroundFlow, rows: Rows
) -> StageFlow[tuple[Rows | None, list[Any]]]:
    """Give the first rows to the workarounds of a class, and send their follow-up requests until they are done.

    Return (the final rows without hidden fields, []), or (None, errors) if a follow-up request fails.
    """
    root_key, key = part.path
    following = yield from _until_request(flow, rows)
    while isinstance(following, ClassRequest):
        alias = None if root_key == following.kind else root_key
        root = field_node(following.kind, [following.node()], alias=alias)
        answer: JsonObject = yield query.with_roots([root], " and ".join(following.reasons) or "a failed look-up")
        if answer.get("errors"):
            return None, listed(answer["errors"])
        rows = listed(section(answer.get("data"), root_key).get(key))
        following = yield from _until_request(flow, rows)
    objects = [row for row in following if is_object(row)]
    hidden_keys = {name for row in objects[:1] for name in row if name.startswith(HIDDEN)}
    for name in hidden_keys:
        for row in objects:
            row.pop(name, None)
    return following, []
