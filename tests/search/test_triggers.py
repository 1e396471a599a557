"""The `triggers` of each workaround are complete: a client that asks all workarounds sends and says the same."""

import inspect
import time
import warnings
from collections import Counter
from contextlib import contextmanager
from itertools import product

import pytest

from tests.search import program_parts
from tests.search.calls import Call
from tests.search.drawn_classes import Abilities
from tests.search.histories import draw_case
from tests.search.stage import Stage
from tests.support.definitions import prop, typed, uid
from tests.support.simulated_time import clients_with
from tests.support.stand_ins import DisguisedLocalMode
from weaviate._query import class_stage
from weaviate._query.stages import FOR_EACH_CLASS, STAGES
from weaviate._query.workaround import ForWholeQuery
from weaviate.exceptions import WeaviateBaseError

VERSIONS = ["1.24.26", "1.30.23", "1.37.14", "1.39.0", "1.41.3"]
IN_EACH_TEXT = "{"


@contextmanager
def still_world(*, asks_all):
    """Stop the clocks, so that two runs send the same bytes. Only a sleep moves them."""
    now = [1_800_000_000.0]
    with clients_with(lambda: now[0]) as patch:
        patch.setattr(time, "time", lambda: now[0])
        patch.setattr(time, "time_ns", lambda: int(now[0]) * 10**9)
        patch.setattr(time, "sleep", lambda seconds: now.insert(0, now[0] + seconds))
        patch.setattr(class_stage, "_enabled", inspect.unwrap(class_stage._enabled))  # without its cache
        if asks_all:
            patch.setattr(class_stage, "_triggers_in", lambda *_: {IN_EACH_TEXT})
            patch.setattr(class_stage, "_triggers_in_filter", lambda _: {IN_EACH_TEXT})
            for workaround in FOR_EACH_CLASS.workarounds:
                patch.setattr(workaround, "triggers", workaround.triggers | {IN_EACH_TEXT})
            for stage in STAGES:
                if isinstance(stage, ForWholeQuery):
                    patch.setattr(stage.workaround, "triggers", frozenset())
        yield


def server_of(version):
    server = DisguisedLocalMode(production_schema=True)
    server.version = version
    return server


def taken_requests(server):
    """Return the requests since the last call. A job's threads send them in any order, and share checks of shards."""
    sent = [each for each in server.requests if not each.target.endswith("/shards")]
    requests = Counter((each.method, each.target, each.content) for each in sent)
    server.requests.clear()
    return requests


def assert_same_with_all_workarounds(run):
    """`run` yields a call's text and its effects, for each of its calls."""
    with still_world(asks_all=False):
        by_triggers = list(run())
    with still_world(asks_all=True):
        by_all = list(run())

    for ours, theirs in zip(by_triggers, by_all, strict=True):
        assert ours == theirs
    assert by_all


def test_each_workaround_for_a_class_has_a_trigger():
    assert [each for each in FOR_EACH_CLASS.workarounds if not each.triggers] == []


class DisguisedStage(Stage):
    def __init__(self, case, version):
        self.stand_in = server_of(version)
        super().__init__(None, case, Abilities(version))

    def connect(self):
        return self.stand_in.client(query_api=self.query_api)


@pytest.mark.stress
@pytest.mark.parametrize(("seed", "version"), list(enumerate(VERSIONS * 2)))
def test_drawn_calls_skip_no_workaround_that_applies(seed, version):
    case = draw_case(seed, Abilities(version, has_own_process=False, mostly_searches=seed % 3 == 1))

    def run():
        stage = DisguisedStage(case, version)
        for step in case.steps:
            if isinstance(step, Call):
                answer = stage.answer(step)
                yield step, taken_requests(stage.stand_in), answer.error, answer.warned
            else:
                stage.change(step)

    assert_same_with_all_workarounds(run)


# Drawn calls seldom have a rare trigger without a common one. So these tables give each trigger a call of its own.

NOTE = {
    "class": "Note",
    "vectorizer": "none",
    "vectorIndexType": "flat",
    "invertedIndexConfig": {"indexNullState": True, "indexPropertyLength": True, "indexTimestamps": True},
    "properties": [
        *typed(title="text", day="text", stars="int", added="date", place="geoCoordinates", parent="Note"),
        prop("label", "text", tokenization="field"),
    ],
}
SHAPES = {
    "one shard": {},
    "three shards": {"shardingConfig": {"desiredCount": 3}},
    "expiry": {"objectTtlConfig": {"enabled": True, "deleteOn": "added", "filterExpiredObjects": True}},
}
PLACE = {"latitude": 52.5, "longitude": 4.5}


def where(path, operator, **value):
    return {"path": path.split("."), "operator": operator, **value}


THREE_STARS = where("stars", "Equal", valueInt=3)
COMPARED = {
    "title": {"valueText": "sea tides"},
    "day": {"valueText": "2020-01-05"},
    "stars": {"valueInt": 3},
    "added": {"valueDate": "2400-01-01T00:00:00Z"},
    "_creationTimeUnix": {"valueDate": "2000-01-01T00:00:00Z"},
    "len(title)": {"valueInt": 0},
    "parent": {"valueInt": 0},
    "id": {"valueText": uid(1)},
}
COMPARISONS = ["Equal", "NotEqual", "LessThan", "LessThanEqual", "GreaterThan", "GreaterThanEqual"]
LISTS = ["ContainsAll", "ContainsAny", "ContainsNone"]
NEGATED = [
    THREE_STARS,
    where("stars", "NotEqual", valueInt=3),
    where("id", "Equal", valueText=uid(1)),
    where("len(title)", "Equal", valueInt=3),
    where("label", "Like", valueText="s*"),
]
FILTERS = [
    *(where(path, operator, **value) for (path, value), operator in product(COMPARED.items(), COMPARISONS)),
    *(where("title", operator, valueText=["sea", "tides"]) for operator in LISTS),
    *(where("id", operator, valueText=[uid(1)]) for operator in LISTS),
    *(where(path, operator, valueInt=[0]) for path, operator in product(["len(title)", "parent"], LISTS)),
    *(where(path, "IsNull", valueBoolean=value) for path, value in product(["stars", "parent"], [False, True])),
    where("len(title)", "IsNull", valueBoolean=True),
    where("title", "Like", valueText="se*"),
    where("parent.Person.stars", "Equal", valueInt=3),
    where("place", "WithinGeoRange", valueGeoRange={"geoCoordinates": PLACE, "distance": {"max": 1000}}),
    *({"operator": "Not", "operands": [each]} for each in NEGATED),
    *({"operator": each, "operands": [{"operator": each, "operands": NEGATED[2:4]}]} for each in ["And", "Or"]),
]
NEAR = "nearVector: {vector: [1, 2]}"
WITHIN = ["nearVector: {vector: [1, 2], distance: 0.5}", "nearVector: {vector: [1, 2], certainty: 0.5}"]
KEYWORDS = 'bm25: {query: "sea"}'
HYBRID = 'hybrid: {query: "sea", vector: [1, 2]}'
BOOST = 'boost: {conditions: [{propertyValue: {property: "stars"}}]}'
GROUPS = 'groupBy: {path: ["title"], groups: 2, objectsPerGroup: 2}'
HITS = "_additional {group {hits {stars}}}"
SORTS = ['{path: ["stars"], order: asc}', '{path: ["stars"], order: desc}', '[{path: ["stars"]}, {path: ["day"]}]']
RANGE = 'where: {path: ["stars"], operator: LessThan, valueInt: 3}'
GETS = [
    *((f"{search} {page}", "title") for search in [NEAR, *WITHIN, KEYWORDS, HYBRID] for page in ["", "limit: -1"]),
    *((f"{search} limit: 2 offset: 120", "title") for search in [NEAR, *WITHIN, KEYWORDS, HYBRID]),
    *((f"{search} {BOOST} limit: 2", "title") for search in ["", NEAR, *WITHIN]),
    *((f"{search} {GROUPS} {page}", HITS) for search in [NEAR, KEYWORDS] for page in ["", "limit: 2 offset: 2"]),
    *((f"sort: {keys} {more}", "title") for keys in SORTS for more in ["", "limit: 2 offset: 2", RANGE, NEAR]),
    (f"{NEAR} autocut: 1 limit: 2 offset: 2", "title"),
    ('hybrid: {query: "sea", vector: [1, 2], depth: 5} limit: 2', "title"),
    ("limit: 2", '_additional {generate(groupedResult: {task: "Sum up", properties: ["day"]}) {groupedResult}}'),
    ("limit: 2", "_additional {vector}"),
    ("limit: 2 consistencyLevel: ALL", "title"),
]
AGGREGATES = [
    *((f"{search} {more}", "meta {count}") for search in [*WITHIN, HYBRID] for more in ["", "objectLimit: 200"]),
    (f"{NEAR} objectLimit: 5", "meta {count}"),
    (KEYWORDS, "meta {count}"),
    *((f'groupBy: ["title"] {more}', "meta {count} groupedBy {value}") for more in ["", "limit: 2"]),
    ("limit: 2", "title {topOccurrences(limit: 2) {value occurs}}"),
    ("limit: 2", "stars {mean}"),
]


def calls_of(client):
    """Yield a description and a function for each call."""
    notes, count = client.query.get("Note", ["title"]), client.query.aggregate("Note").with_meta_count()
    for each in FILTERS:
        query = notes.copy().with_where(each)
        yield f"a list by {each}", query.do
        yield f"a first page by {each}", query.copy().with_limit(2).do
        yield f"a list with an offset by {each}", query.copy().with_offset(2).do
        yield f"a sorted list by {each}", query.copy().with_sort({"path": ["title"]}).do
        yield f"a text by {each}", lambda query=query: client.query.raw(query.build())
        yield f"a count by {each}", count.copy().with_where(each).do
        yield f"an iteration by {each}", lambda each=each: list(client.data_object.iterate("Note", where=each))
        yield f"a delete by {each}", lambda each=each: client.batch.delete_objects("Note", each, dry_run=True)
    for root, fields in {"Get": GETS, "Aggregate": AGGREGATES}.items():
        for arguments, selection in fields:
            text = f"{{{root} {{Note({arguments}) {{{selection}}}}}}}"
            yield text, lambda text=text: client.query.raw(text)
    model = program_parts.typed_class(client, "Note")
    for each in model.title == "sea", model.title != "sea", model.stars == 3:
        yield f"typed rows by {each}", client.query.get(model, [model.title]).with_where(each).with_limit(1).do
        yield f"a typed count by {each}", client.query.get(model).with_where(each).count
        yield f"a typed delete by {each}", lambda each=each: client.batch.delete_objects(model, each, dry_run=True)


@pytest.mark.stress
@pytest.mark.parametrize(
    ("version", "shape"),
    [
        ("1.24.26", "one shard"),
        ("1.30.23", "three shards"),
        ("1.37.14", "expiry"),
        ("1.39.0", "one shard"),
        ("1.41.3", "three shards"),
        ("1.42.0", "one shard"),
    ],
)
def test_a_call_with_one_trigger_skips_no_workaround_that_applies(version, shape):
    def run():
        server = server_of(version)
        client = server.client()
        client.schema.create_class(NOTE | SHAPES[shape])
        for n, title in enumerate(["sea", "Sea", "sea tides", "tides sea", "land"]):
            note = {"title": title, "day": f"2020-01-0{n + 3}", "added": "2040-01-01T00:00:00Z", "place": PLACE}
            client.data_object.create(note | {"stars": n or None}, "Note", uid(n), vector=[1, n])
        for description, call in calls_of(client):
            with warnings.catch_warnings(record=True, action="always") as caught:
                try:
                    call()
                except (WeaviateBaseError, ValueError) as error:
                    warnings.warn(str(error), stacklevel=1)
            yield description, taken_requests(server), [str(each.message) for each in caught]

    assert_same_with_all_workarounds(run)
