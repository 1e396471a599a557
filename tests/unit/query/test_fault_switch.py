"""`fixed=` of a `Fault` turns off its workaround, its warning, and the warning of local mode."""

from dataclasses import replace

import pytest

from tests.support.definitions import typed
from tests.support.stand_ins import DisguisedLocalMode
from weaviate._core import server_faults
from weaviate._query.stages import FOR_EACH_CLASS, STAGES
from weaviate._query.workaround import ForWholeQuery


def test_every_optional_workaround_has_a_fault():
    for_whole_query = [stage.workaround for stage in STAGES if isinstance(stage, ForWholeQuery)]

    assert [
        each for each in (*FOR_EACH_CLASS.workarounds, *for_whole_query) if each.is_optional and not each.fault
    ] == []


@pytest.mark.parametrize(
    ("name", "clause"),
    [
        ("RANGE_PAGE", lambda query: query.with_where({"path": ["n"], "operator": "GreaterThan", "valueNumber": 0})),
        ("KEYWORD_PAGE", lambda query: query.with_bm25("sea").with_offset(1)),
    ],
)
def test_a_fixed_bug_gives_no_warning(weaviate_local, monkeypatch, name, clause):
    for n in (3.5, 2.5, 1.5):
        weaviate_local.data_object.create({"n": n, "title": "sea"}, "Article")
    query = clause(weaviate_local.query.get("Article", ["n"]).with_limit(1))
    with pytest.warns(UserWarning, match="repeat and skip"):
        answer = query.do()

    monkeypatch.setattr(server_faults, name, replace(getattr(server_faults, name), fixed=((1, 39),)))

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
        ("UNDERSCORE_NAME", "graphql", '(sort: {path: ["_rank"], order: asc}) { _rank }', b"asc"),
    ],
)
@pytest.mark.parametrize(("fixed", "is_added"), [((1, 39), False), ((1, 99), True)])
def test_nothing_is_added_to_a_request_for_a_fixed_bug(monkeypatch, name, api, query, added, fixed, is_added):
    server = DisguisedLocalMode()
    client = server.client(query_api=api, raise_graphql_errors=True)
    properties = typed(title="text", topic="text", stars="int", _rank="int")
    client.schema.create_class(
        {"class": "Note", "properties": properties, "invertedIndexConfig": {"indexNullState": True}}
    )
    client.data_object.create({"title": "sea", "topic": "tides", "stars": 3, "_rank": 1}, "Note", vector=[1, 0])
    monkeypatch.setattr(server_faults, name, replace(getattr(server_faults, name), fixed=(fixed,)))

    client.query.raw(f"{{ Get {{ Note{query} }} }}")

    assert (server.requests[-1].content.count(added) > 1) == is_added
