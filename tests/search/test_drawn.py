"""A few drawn classes, histories and calls, checked against plain Python. `explore.py` runs many more."""

import warnings
from random import Random
from typing import get_args, get_type_hints, is_typeddict

import pytest
from weaviate_rest import definitions, settings

from tests.search import program_parts
from tests.search.aggregate_calls import Count
from tests.search.blame import OTHERWISE_WRONG, WORSE
from tests.search.calls import Iterate, Page
from tests.search.causes import warns_of_count_below_plain
from tests.search.drawn_classes import LOCAL_VERSION, NOT_DRAWN, PLACES, Abilities, draw_class
from tests.search.findings import Exploration
from tests.search.histories import CREATE, Case, Step
from tests.search.search_calls import SearchWalk
from tests.search.searches import Search
from tests.search.verdicts import Run
from tests.support.definitions import prop
from tests.support.servers import NEWEST


def assert_no_findings(exploration):
    if exploration.findings:
        pytest.fail("\n".join(exploration.reports(seconds=2)), pytrace=False)
    assert exploration.outcomes["right"] > exploration.outcomes.total() / 2


def test_answers_of_a_server_are_those_of_plain_python(weaviate_server):
    exploration = Exploration(weaviate_server.url, Abilities(weaviate_server.version, has_own_process=False))

    exploration.run(range(3))

    assert_no_findings(exploration)


@pytest.mark.stress
def test_answers_of_local_mode_are_those_of_plain_python():
    exploration = Exploration(None, Abilities(LOCAL_VERSION))

    exploration.run(range(4))

    assert_no_findings(exploration)


@pytest.mark.stress
def test_exact_calls_of_local_mode_are_those_of_plain_python():
    exploration = Exploration(None, Abilities(LOCAL_VERSION, mostly_exact=True))

    exploration.run(range(2))

    assert_no_findings(exploration)


def outcome_of(call, stars, url=None, version=LOCAL_VERSION):
    """Judge a call on 30 objects, of which every third has no stars. `stars` are the settings of that property."""
    properties = [{"name": "n", "dataType": ["int"]}, {"name": "stars", "dataType": ["int"], **stars}]
    rows = [{"n": n, "stars": n % 5} if n % 3 else {"n": n} for n in range(30)]
    return outcome_in(call, properties, rows, url, version)


def outcome_in(call, properties, rows, url, version):
    steps = (
        Step(f"{CREATE}\nTENANT = None", {"properties": properties}),
        Step("write(other, NAME, TENANT, DATA)", rows),
        call,
    )
    case = Case(1_000_000, "auto", has_low_thresholds=True, hides_definitions=False, steps=steps)
    run = Run(case, url, Abilities(version, has_own_process=False), with_local=False)
    assert list(run.steps()) == []
    return run.verdicts[-1].outcome


def test_a_small_class_is_scanned_like_a_large_one(weaviate_server, monkeypatch):
    call = Iterate(where={"path": ["stars"], "operator": "LessThan", "valueInt": 3}, options={"batch_size": 5})
    assert outcome_of(call, {}, weaviate_server.url, weaviate_server.version) == "right"

    monkeypatch.setattr("weaviate._query.match_finder.order_value", lambda value, _: value or 0)

    assert outcome_of(call, {}, weaviate_server.url, weaviate_server.version) == "worse than plain"


@pytest.mark.parametrize("warns", [False, True])
def test_a_known_fault_of_the_server_excuses_no_other_wrong_object(warns, monkeypatch):
    only_range_index = {"indexFilterable": False, "indexRangeFilters": True}
    call = Page(where={"path": ["stars"], "operator": "NotEqual", "valueInt": 3}, limit=100)
    assert outcome_of(call, only_range_index) == "known: NotEqual with only a range index"

    def without_first_row(client, query):
        if warns:
            warnings.warn("something else", stacklevel=1)
        return program_parts.rows_of(query.do())[1:]

    monkeypatch.setattr(program_parts, "built", without_first_row)

    assert outcome_of(call, only_range_index) == OTHERWISE_WRONG


def outcome_on_coast(call, server):
    """Judge a call on 120 objects. Two are in `AREA`, and two others have the word "sea"."""
    types = {"n": "int", "stars": "int", "title": "text", "place": "geoCoordinates"}
    unusual = [{"place": PLACES[0]}] * 2 + [{"title": "sea"}] * 2
    rows = [{"n": n, "stars": n % 110, "title": "land"} | each for n, each in enumerate(unusual + [{}] * 116)]
    return outcome_in(call, list(map(prop, types, types.values())), rows, server.url, server.version)


def counting_one(rows):
    return [row | {"meta": {"count": 1}} for row in rows]


AREA = {
    "path": ["place"],
    "operator": "WithinGeoRange",
    "valueGeoRange": {"geoCoordinates": PLACES[0], "distance": {"max": 1000}},
}
LAND = Search("bm25", {"query": "land"})
SEA = Search("hybrid", {"query": "sea", "alpha": 0.5, "vector": [1.0, 0.0]})


@pytest.mark.only("1.39")
@pytest.mark.parametrize(
    ("call", "spoil", "outcome"),
    [
        pytest.param(Count(search=SEA), counting_one, "warned", id="a count that the server cuts"),
        pytest.param(Count(where=AREA, search=SEA), counting_one, "right", id="a hybrid count with a filter"),
        pytest.param(Count(group="stars"), counting_one, "right", id="more groups than the default limit"),
        pytest.param(SearchWalk(search=LAND, pages=4), lambda rows: rows[1:], "right", id="pages without a depth"),
    ],
)
def test_a_warning_excuses_only_what_the_server_gets_wrong(weaviate_server, monkeypatch, call, spoil, outcome):
    assert outcome_on_coast(call, weaviate_server) == outcome

    monkeypatch.setattr(program_parts, "built", lambda _, query: spoil(program_parts.rows_of(query.do())))

    assert outcome_on_coast(call, weaviate_server) in (OTHERWISE_WRONG, WORSE)


@pytest.mark.parametrize(
    ("count", "warning", "is_excused"),
    [(51, ", with a warning", True), (51, "", False), (76, ", with a warning", False), (29, ", with a warning", False)],
)
def test_a_count_of_old_versions_is_excused_only_with_a_warning_and_below_the_plain_one(count, warning, is_excused):
    plain = "the plain request has other figures: [75], not [30]"
    text = f"the call has other figures: [{count}], not [30]{warning}; {plain}"

    assert warns_of_count_below_plain(text) == is_excused


def described_settings(description, prefix=""):
    """Yield the path of each setting of a generated type, and each of its values if it lists them."""
    for name, hint in get_type_hints(description).items():
        path = prefix + name
        yield path
        if path in NOT_DRAWN:
            continue
        for part in (hint, *get_args(hint)):
            for inner in (part, *get_args(part)):
                if is_typeddict(inner):
                    yield from described_settings(inner, f"{path}.")
            if isinstance(part, str):
                yield f"{path}={part}"


def drawn_settings(value, path=""):
    """Yield the path of each setting in a definition, alone and with its value."""
    if isinstance(value, dict):
        for name, item in value.items():
            inner = f"{path}.{name}" if path else name
            yield inner
            yield from drawn_settings(item, inner)
    elif isinstance(value, list):
        for item in value:
            yield from drawn_settings(item, path)
    else:
        yield f"{path}={value}"


def test_each_setting_of_a_class_is_drawn_or_listed_as_irrelevant():
    described = {
        *described_settings(definitions.ClassDefinition),
        *described_settings(settings.ShardingConfig, "shardingConfig."),
        *(f"vectorIndexType={each}" for each in get_args(get_type_hints(settings.Class)["vectorIndexType"])),
    }
    server = Abilities(NEWEST, async_indexing=True)

    drawn = {"class"}.union(*(drawn_settings(draw_class(Random(seed), server)) for seed in range(300)))

    assert described - drawn == NOT_DRAWN.keys()
