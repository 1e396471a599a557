"""Decide by plain requests whether a wrong answer is the fault of the server or of the client."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import TYPE_CHECKING

from tests.search.aggregate_calls import Count
from tests.search.calls import Call, PlainDryRun, uuids_of
from tests.search.plain_answers import Contents, Row, conditions, filter_for
from tests.search.search_calls import SearchWalk

if TYPE_CHECKING:
    from tests.search.stage import Answer, Stage

WORSE = "worse than plain"
WRONG = "wrong, as plain is"
OTHERWISE_WRONG = "wrong in another way than plain"
ESCAPED_SORT = "known: a sort by escaped texts"

LEFT_OUT = "was left out of a request"
"""A part of the warning about a skipped workaround. The other workarounds may then shift which objects are wrong."""


def blame(stage: Stage, call: Call, ours: Answer) -> tuple[str, str]:
    """Return the outcome of a read that is not right, and a text that explains it."""
    if ours.problem and call.is_announced(ours.problem, ours.warned):
        return "warned", f"the call {ours}"
    contents = call.seen(stage.contents())
    if stage.url and _is_sorted_as_escaped(call, ours, contents):
        return ESCAPED_SORT, f"the call {ours}"
    contents = replace(contents, sorts_escaped=bool(stage.url) and not contents.has_shards)
    plain = stage.plain_answer(call.plain(contents) if _lacks_workaround(ours) else call.best_plain(contents))
    listings = _plain_listings(stage, call)
    by_filter = frozenset[str]().union(*(each.wrong_objects for each in listings))
    disputed = by_filter.union(plain.wrong_objects if plain else ())
    is_same = (
        bool(plain and plain.result == ours.result)
        or is_explained(call, ours, _misjudged(stage, call, ours, disputed), contents, contents)
        or _is_explained_by_search(stage, call, ours, by_filter)
    )
    if is_same and plain and plain.is_right:
        # Two faults of the server have canceled out, as an object too many and a missing one do in a count.
        shown = [*listings, stage.plain_answer(call.plain_search(contents))]
        if (search := call.plain_search(contents)) and contents.rows != stage.contents().rows:
            # Or the fault has struck only expired objects, as an offset does that skips them.
            living = filter_for(contents.matches(call.where).values())
            of_living = replace(search, sent_where=living, names_living=isinstance(call, SearchWalk))
            shown.append(stage.plain_answer(of_living))
        plain = next((each for each in shown if each and each.problem), plain)
    if is_same and plain and plain.is_right and isinstance(call, Count):
        plain = replace(plain, problem=call.problem(plain.result, contents, contents))  # by the same standard
    return outcome_of(ours, plain, is_same=is_same), f"the call {ours}; the plain request {plain or 'does not exist'}"


def _is_sorted_as_escaped(call: Call, ours: Answer, contents: Contents) -> bool:
    """Return True if an answer would be right if sorts were meant to compare escaped texts, as servers do."""
    return not ours.error and not call.problem(ours.result, replace(contents, sorts_escaped=True), contents)


def _plain_listings(stage: Stage, call: Call) -> list[Answer]:
    """Return the objects that plain requests find for the filter of a call, and for each of its conditions."""
    listing = call.listing(stage.contents())
    parts = [replace(listing, where=each) for each in conditions(listing.where) if each is not listing.where]
    return [stage.answer(each, stage.other) for each in (listing, *parts)]


def _misjudged(stage: Stage, call: Call, ours: Answer, disputed: frozenset[str]) -> list[frozenset[str]]:
    """Return the sets of objects that the server may have misjudged for a call. Plain requests misjudge `disputed`."""
    contents = stage.contents()
    choices = [disputed]
    if disputed:
        # A workaround may put some of these objects right. A page or a count does not show which.
        remaining = stage.answer(replace(call.listing(contents), way="built")).wrong_objects
        choices += [disputed & ours.wrong_objects, disputed & remaining]
    if call.where and call.seen(contents).expired:
        expired = _misjudged_expired(stage, call.where)
        choices += [each | expired for each in choices]
    return list(dict.fromkeys(choices))


def _misjudged_expired(stage: Stage, where: Row) -> set[str]:
    """Return the expired objects that the server's filter gets wrong. They count, and take places on pages."""
    contents = stage.contents()
    listed = stage.answer(PlainDryRun(where=where), stage.other)
    if listed.error:
        return set()
    return (set(uuids_of(listed.result)) ^ contents.matches(where).keys()) & contents.expired


def is_explained(
    call: Call, answer: Answer, choices: Iterable[frozenset[str]], before: Contents, after: Contents
) -> bool:
    """Return True if an answer would be right if the server misjudged just one of these sets of objects."""
    if answer.error:
        return False
    problems = (call.problem(answer.result, replace(before, misjudged=each), after) for each in choices if each)
    return any(not problem or call.is_announced(problem, answer.warned) for problem in problems)


def _is_explained_by_search(stage: Stage, call: Call, ours: Answer, disputed: frozenset[str]) -> bool:
    """Return True if the plain search finds the same objects once its filter is as right as that of the client.

    A search that the server gets wrong has other wrong objects after a workaround has repaired its filter.
    """
    contents = call.seen(stage.contents())
    search = call.plain_search(contents)
    if search is None or ours.error:
        return False
    has_rule = contents.rows != stage.contents().rows
    for misjudged in _misjudged(stage, call, ours, disputed):
        matches = replace(contents, misjudged=misjudged).matches(call.where)
        listed = filter_for(matches.values()) if call.where or has_rule else None
        names_living = has_rule and isinstance(call, SearchWalk)
        found = stage.answer(replace(search, sent_where=listed, names_living=names_living), stage.other)
        # A hybrid aggregate may ignore its filter, and so count expired objects too.
        known = stage.contents() if isinstance(call, Count) else contents
        problem = found.error or call.problem_given(ours.result, found.result, known)
        if not problem or call.is_announced(problem, ours.warned):
            return True
    return False


def _lacks_workaround(answer: Answer) -> bool:
    return any(LEFT_OUT in text for text in answer.warned)


def outcome_of(ours: Answer, plain: Answer | None, *, is_same: bool) -> str:
    """Return the outcome of an answer that is not right.

    `is_same` is True if plain requests get all of its wrong objects wrong too. Without that, only `LEFT_OUT` excuses.
    """
    if plain and plain.is_right:
        return WORSE
    if ours.error:
        is_deliberate = not ours.error.startswith(_CRASHES)
        return "refused" if is_deliberate else WORSE
    if not is_same and not _lacks_workaround(ours):
        return OTHERWISE_WRONG
    return "warned" if ours.warned else WRONG


_CRASHES = ("AssertionError", "AttributeError", "IndexError", "KeyError", "NameError", "RecursionError", "TypeError")
