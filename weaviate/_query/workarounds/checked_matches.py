"""Checks the matches of a write against their stored values. Also has the workaround for line breaks in Like."""

from collections.abc import Sequence
from dataclasses import replace

from weaviate._core import server_faults
from weaviate._core.server_faults import Fault
from weaviate._core.tokenization import Analyzer, like_pattern
from weaviate._query.class_request import ClassRequest
from weaviate._query.conditions import FIRST_WITH_NOT, by_uuids, combined, negation, signed_conditions, sort_key
from weaviate._query.exact_texts import ExactFilter, TextCondition, compared_clauses, first_text
from weaviate._query.look_ups import FEW, LookUps, NoAnswerError, uuids_of
from weaviate._query.staged_query import StageFlow
from weaviate._query.stored_texts import owner_definition, rows_with_texts, with_expiry_and_uuid
from weaviate._query.workaround import Workaround, WorkaroundFlow, refusal, rows_of
from weaviate.search.thresholds import MOST_RESULTS
from weaviate.types import JsonObject, is_text


def without_wrong_matches(
    server: LookUps, request: ClassRequest, checked: Sequence[TextCondition], fault: Fault
) -> StageFlow[ClassRequest]:
    """Return a delete or update that is restricted to the matches whose stored values really satisfy its filter.

    The client evaluates the `checked` conditions, and the server all others. If one query can't list the matches, the
    write is marked as provisional, so that the caller sends it in parts, each of which is checked. If a lookup fails,
    the write stays as it is. That is logged.
    """
    if not checked:
        return request
    try:
        right, wrong, is_complete = yield from _matches(server, request, ExactFilter(request.where, checked))
    except NoAnswerError as error:
        server.say_once(server.reason, f"the check for {server.reason} has failed: {error}", is_warning=False)
        return request
    is_part = request.among is not None
    if not (is_complete or is_part):
        request = replace(request, is_provisional=True)
    if not wrong:
        return request
    if is_part and not right and len(wrong) >= FEW:  # they may fill each request, so a delete would miss the others
        raise refusal(fault, checked[0].path[-1])
    if not is_complete and server.release >= FIRST_WITH_NOT:
        return request.changed(where=combined("And", request.where, negation(by_uuids(wrong))))
    if is_complete or is_part:
        return request.changed(where=combined("And", request.where, by_uuids(right)))
    return request


def _matches(
    server: LookUps, request: ClassRequest, exact: ExactFilter
) -> StageFlow[tuple[list[str], list[str], bool]]:
    """Read the matches of a write. Return (uuids that satisfy `exact`, uuids that don't, True if all were read)."""
    limit = len(request.among) if request.among else MOST_RESULTS
    order = [sort_key("_id")]  # `LookUps.all_rows` explains the sort
    rows, is_complete = yield from rows_with_texts(server, exact.selection, request.where, limit, sort=order)
    uuids = uuids_of(rows)
    right, follow_up = exact.decide(dict(zip(uuids, rows, strict=True)))
    if follow_up is not None:
        others = yield from server.rows(with_expiry_and_uuid(server, []), where=follow_up, limit=len(rows), sort=order)
        right += uuids_of(others)
    return right, sorted({*uuids} - {*right}), is_complete


class _WholePattern(TextCondition):
    """A Like condition on a text with the tokenization "field", evaluated so that wildcards match line breaks too."""

    def matches(self, row: JsonObject) -> bool:
        analyzer = Analyzer.of(self.definition)
        (pattern,) = analyzer.patterns("".join(self.values))
        fits = like_pattern(pattern, spans_lines=True).fullmatch
        return any(fits(token) for text in self.texts(row) for token in analyzer.tokens(text))


class LineBreaks(Workaround):
    """Keep a delete or update by Not(Like) from wrongly matching the texts that have a line break.

    Symptom: wildcards match no line break, which only the tokenization "field" keeps. Such a text matches the Not.
    Remedy: read the texts of the matches, and leave out those that fit the pattern. With `exact=False`, the
    filter keeps the server's meaning, by which the stores of `frameworks/` find the texts with a line break.
    Cost: one lookup of the class definition. For such a text, the client also reads the matches.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/like_regexp.go
    """

    name = "line breaks in a negated Like"
    faults = (server_faults.LINE_BREAKS,)
    kinds = frozenset({"Write"})
    triggers = frozenset({"Like"})

    def applies(self, request: ClassRequest) -> bool:
        signed = signed_conditions(request.where)
        is_negated = any(is_negated and clause["operator"] == "Like" for clause, is_negated in signed)
        return is_negated and request.text_check is not None

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        checked: list[TextCondition] = []
        for clause in compared_clauses(request.where, self.triggers):
            if not is_text(first_text(clause)):  # the server reports it
                continue
            owner = yield from owner_definition(self.server, clause)
            text = _WholePattern(clause, owner, frozenset([first_text(clause)]))
            if not (text.is_split or text.is_nested):
                checked.append(text)
        request = yield from without_wrong_matches(self.server, request, checked, server_faults.LINE_BREAKS)
        return (yield from rows_of(request))
