"""The oracle for queries. The right results are those of the same query just before and just after the event.

A result can break these rules:

    twice    an object appears twice
    limit    there are more rows than the limit
    short    there are fewer rows than in both right results
    missing  an untouched object of both right results is missing
    mixed    a row is no version of its object
    hidden   the same, but the wrong values are all None
    filter   a row does not satisfy the filter
    group    a hit is in the wrong group
    order    the rows are not in the order of the sort
    total    a count or a metric is neither of the right ones
    error    the query raises an error, although no request has failed
"""

from functools import partial
from math import inf

import weaviate
from tests.server.between.events import FAILURES, EventTransport, Trial, attempt
from tests.server.between.read_cases import Total
from tests.support.stand_ins import URL


def read_trials(case, posts):
    """Run a query without an event, and then yield a `Trial` for each event before each of its requests."""
    run = partial(attempt, posts.transport, partial(case.run, posts), is_warm=case.is_warm)
    quiet = run()
    assert quiet.result and not quiet.warnings, quiet
    assert not broken_rules(case, posts, quiet.result, [quiet.result]), quiet

    for failure in FAILURES:
        for position in quiet.positions:
            outcome = run({position: failure})
            broken = set() if outcome.error else broken_rules(case, posts, outcome.result, [quiet.result])
            yield Trial(failure.__name__, position, outcome, broken)

    positions = [1, *quiet.gaps] if case.is_warm else quiet.gaps
    if not positions:
        return
    returned = list(posts.originals) if isinstance(case, Total) else [row["number"] for row in quiet.result]
    with weaviate.Client(URL, transport=EventTransport(posts.transport)) as reader:
        for write in posts.writes(returned):
            right = right_results(case, posts, write, reader)
            for position in positions:
                outcome = run({position: partial(posts.apply, write)})
                if position in outcome.positions:
                    broken = {"error"} if outcome.error else broken_rules(case, posts, outcome.result, right, write)
                    yield Trial(write.name, position, outcome, broken)
                    posts.undo(write)


def right_results(case, posts, write, reader):
    """Return the results without and with a write. The write comes first, because its first undo can reorder ties."""
    posts.apply(write)
    after = case.run(posts, reader)
    assert not broken_rules(case, posts, after, [after], write), (write.name, after)
    posts.undo(write)
    return [case.run(posts, reader), after]


def broken_rules(case, posts, result, right, write=None):
    if isinstance(case, Total):
        return set() if result in right else {"total"}
    versions = [version_of(row, posts, write) for row in result]
    return {*faults_of_page(case, result, right, write), *faults_of_values(case, result, versions)}


def version_of(row, posts, write):
    """Return the stored values that have the text of a row."""
    is_new = write and write.values and write.values["text"] == row["text"]
    return write.values if is_new else posts.originals[row["number"]]


def faults_of_page(case, rows, right, write):
    numbers = {row["number"] for row in rows}
    expected = set.intersection(*({row["number"] for row in each} for each in right))
    if write:
        expected.discard(write.number)
    if len(numbers) < len(rows):
        yield "twice"
    if case.limit and len(rows) > case.limit:
        yield "limit"
    if len(rows) < min(map(len, right)):
        yield "short"
    if expected - numbers:
        yield "missing"


def faults_of_values(case, rows, versions):
    sort_keys = []
    for row, stored in zip(rows, versions, strict=True):
        wrong = [row[name] for name in row.keys() & stored.keys() if not is_same(row[name], stored[name])]
        if wrong:
            yield "hidden" if all(value is None for value in wrong) else "mixed"
        value = stored[case.field] if row.get(case.field) is None else row[case.field]
        if not satisfies_filter(case, value):
            yield "filter"
        if case.group and row["group"] != row[case.group]:
            yield "group"
        sort_keys.append((-inf if case.sort == "desc" else inf) if value is None else value)
    if case.sort and sort_keys != sorted(sort_keys, reverse=case.sort == "desc"):
        yield "order"


def is_same(found, stored):
    return found == stored or (found is None and stored == [])


def satisfies_filter(case, value):
    if case.is_null:
        return value is None
    return case.above is None or (value is not None and value > case.above)
