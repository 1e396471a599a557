"""`fixed=` of a `Fault` turns off its workaround, its warning, and the warning of local mode."""

import inspect
import re
from dataclasses import replace

import pytest

from tests.support.definitions import typed
from tests.support.stand_ins import DisguisedLocalMode
from weaviate._core import server_faults
from weaviate._query import class_stage
from weaviate._query.stages import FOR_EACH_CLASS, STAGES
from weaviate._query.workaround import ForWholeQuery
from weaviate._query.workarounds.by_name import ExpiryByName

WORKAROUNDS = [*FOR_EACH_CLASS.workarounds, *(stage.workaround for stage in STAGES if isinstance(stage, ForWholeQuery))]
WORKAROUNDS += [ExpiryByName]  # only the queries of users pass it
FAULTS = {name: value for name, value in vars(server_faults).items() if isinstance(value, server_faults.Fault)}

ONLY_IN_OWN_REQUESTS = {
    "AscendingSort": {"OLD_VERSIONS"},
    "LargeInts": {"OLD_VERSIONS"},
    "RangePage": {"FAR_DATE", "OLD_VERSIONS"},
    "TiesOfShards": {"SORT_WITHOUT_VALUE"},
    "TiesWithoutFilter": {"OLD_VERSIONS"},
}
"""The faults that a workaround considers only to choose its own requests. It protects no plain request from them."""


def faults_named_in(code):
    source = inspect.getsource(code).replace("harmed_by_underscore", "UNDERSCORE_NAME")
    return FAULTS.keys() & re.findall(r"\w+", source)


def faults_known_to(workaround):
    declared = {name for name, fault in FAULTS.items() if fault in workaround.faults}
    return declared | ONLY_IN_OWN_REQUESTS.get(workaround.__name__, set())


def retire(monkeypatch, name):
    """Do what `fixed=((1, 39),)` in the source of a fault would do."""
    fixed = replace(FAULTS[name], fixed=((1, 39),))
    monkeypatch.setattr(server_faults, name, fixed)
    monkeypatch.setattr(class_stage, "_enabled", inspect.unwrap(class_stage._enabled))  # without its cache
    for each in WORKAROUNDS:
        monkeypatch.setattr(each, "faults", tuple(fixed if fault is FAULTS[name] else fault for fault in each.faults))


def test_every_optional_workaround_has_a_fault():
    assert [each for each in WORKAROUNDS if each.is_optional and not each.faults] == []


@pytest.mark.parametrize("workaround", [each for each in WORKAROUNDS if each.faults])
def test_a_workaround_declares_the_faults_that_its_code_names(workaround):
    module = inspect.getmodule(workaround)
    known_in_module = [faults_known_to(each) for each in WORKAROUNDS if each.__module__ == module.__name__]

    assert faults_named_in(workaround) <= faults_known_to(workaround)
    assert faults_named_in(module) <= set().union(*known_in_module)


@pytest.mark.parametrize(
    ("retired", "is_guarded"),
    [
        (["NULL_REFERENCES"], True),
        (["ZERO_REFERENCES"], True),
        (["NULL_REFERENCES", "ZERO_REFERENCES"], False),
    ],
)
def test_a_delete_keeps_its_guard_until_the_last_of_its_faults_is_fixed(monkeypatch, retired, is_guarded):
    for name in retired:
        retire(monkeypatch, name)
    server = DisguisedLocalMode()
    client = server.client(query_api="graphql")
    client.schema.create_class({"class": "Note", "properties": typed(parent="Note")})

    client.batch.delete_objects("Note", {"path": ["parent"], "operator": "Equal", "valueInt": 0})

    [delete] = [request for request in server.requests if request.method == "DELETE"]
    assert (b"GreaterThan" in delete.content) == is_guarded


def test_a_fixed_bug_gives_no_warning(weaviate_local, monkeypatch):
    for n in (3.5, 2.5, 1.5):
        weaviate_local.data_object.create({"n": n}, "Article")
    above_zero = {"path": ["n"], "operator": "GreaterThan", "valueNumber": 0}
    query = weaviate_local.query.get("Article", ["n"]).with_where(above_zero).with_limit(1)
    with pytest.warns(UserWarning, match="repeat and skip"):
        answer = query.do()

    monkeypatch.setattr(server_faults, "RANGE_PAGE", replace(server_faults.RANGE_PAGE, fixed=((1, 39),)))

    assert query.do() == answer


BOOST = '(bm25: {query: "sea"}, boost: {conditions: [{propertyValue: {property: "stars"}}]}) { title }'
GROUPS = (
    '(hybrid: {query: "sea", vector: [1, 0]}, groupBy: {path: ["topic"], groups: 1, objectsPerGroup: 1})'
    " { _additional { group { hits { stars } } } }"
)


@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")
@pytest.mark.parametrize(
    ("name", "api", "query", "added"),
    [
        ("BOOST_PROPERTY", "auto", BOOST, b"stars"),
        ("BOOST_PROPERTY", "search", BOOST, b"stars"),
        ("HYBRID_GROUPS", "graphql", GROUPS, b"topic"),
        ("GROUP_HITS", "graphql", GROUPS, b"stars"),
    ],
)
@pytest.mark.parametrize(("fixed", "is_added"), [((1, 39), False), ((1, 99), True)])
def test_nothing_is_added_to_a_request_for_a_fixed_bug(monkeypatch, name, api, query, added, fixed, is_added):
    server = DisguisedLocalMode()
    client = server.client(query_api=api, raise_graphql_errors=True)
    properties = typed(title="text", topic="text", stars="int")
    client.schema.create_class(
        {"class": "Note", "properties": properties, "invertedIndexConfig": {"indexNullState": True}}
    )
    client.data_object.create({"title": "sea", "topic": "tides", "stars": 3}, "Note", vector=[1, 0])
    monkeypatch.setattr(server_faults, name, replace(getattr(server_faults, name), fixed=(fixed,)))

    client.query.raw(f"{{ Get {{ Note{query} }} }}")

    assert (server.requests[-1].content.count(added) > 1) == is_added
