"""Messages carry the query that was asked, or it is refused before anything is sent."""

import asyncio

import pytest

import weaviate
from tests.support.messages import found, message_for, row, translate
from tests.support.stand_ins import URL
from weaviate.connect.transport import ThreadTransport
from weaviate.exceptions import GraphQLRequiredError

WHERE = '(where: {path: ["n"], operator: Equal, %s}) { n }'
NEAR = "nearVector: {vector: [1, 0]}"
GROUPS = f'{NEAR}, groupBy: {{path: "n", groups: 1, objectsPerGroup: 1}}'


@pytest.mark.parametrize(
    ("query", "reason"),
    [
        ("(limit: 4294967297) { n }", "limit must be a whole number of 32 bits"),
        pytest.param(f"(offset: {'9' * 5000}) {{ n }}", "offset must be", id="5000 digits"),
        ('(limit: "1") { n }', "limit must be"),
        ("(limit: 1, limit: 2) { n }", "limit is given twice"),
        (WHERE % "valueInt: 1.5", "whole number"),
        (WHERE % "valueInt: 1, operands: []", "both operands and path"),
        (WHERE.replace("where:", "boost: {conditions: {filter:") % "valueNumber: true}}", "a finite number"),
        (WHERE % "valueInt: true", "whole number"),
        (WHERE % f"valueInt: [{2**64 + 1}]", "64 bits"),
        (WHERE % "valueBoolean: 2", "true or false"),
        (WHERE % "valueNumber: 1e999", "finite"),
        (WHERE % "valueText: 1", "strings"),
        (WHERE % 'valueInt: 1, valueText: "2"', "give one value"),
        ('(where: {path: ["n", "other"], operator: Equal, valueInt: 1}) { n }', "a class and a property"),
        ('(hybrid: {query: "w", alpha: "1"}) { n }', "hybrid.alpha must be a finite number"),
        ("(nearVector: {vector: [[1, 2], [3], [4, 5, 6]]}) { n }", "one length"),
        ('(nearVector: {vector: [1, "2"]}) { n }', "32-bit float"),
        ("(nearVector: {vector: [1], vectorPerTarget: {a: [2]}}) { n }", "give one of them"),
        ("(nearVector: {vectorPerTarget: 1}) { n }", "must be an object"),
        ('(nearText: {concepts: "x", moveTo: {concepts: "y"}}) { n }', "needs the key 'force'"),
        ('(nearObject: {beacon: "x"}) { n }', "nearObject.beacon"),
        (f"({NEAR}, mmr: {{limit: 4294967297}}) {{ n }}", "mmr.limit"),
        ("{ n(limit: 1) }", "n has no argument 'limit'"),
        ("{ n @hide title }", "@hide"),
        ("{ _additional { id { x } } }", "no subfields"),
        ("{ _additional { generate(singleResult: {prompt: 1}) { error } } }", "prompt must be a string"),
    ],
)
def test_what_a_message_would_change_is_refused(query, reason):
    answer, messages = translate(f"{{ Get {{ Book{query} }} }}")

    assert reason in answer["errors"][0]["message"]
    assert messages == []


@pytest.mark.parametrize(
    "query",
    [
        f'({GROUPS}, sort: {{path: "n"}}) {{ n }}',
        f"({GROUPS}) {{ _additional {{ a: group {{ id }} b: group {{ count }} }} }}",
        '{ _additional { a: rerank(property: "a") { score } b: rerank(property: "b") { score } } }',
        '(hybrid: {searches: {nearText: {concepts: "x", moveTo: {force: 1, objects: {id: "1"}}}}}) { n }',
    ],
)
def test_what_a_message_would_drop_needs_graphql(query):
    with pytest.raises(GraphQLRequiredError):
        translate(f"{{ Get {{ Book{query} }} }}")


@pytest.mark.parametrize("value", ["4294967297", "4294967297.0", '"4294967297"'])
def test_a_whole_number_in_another_form_is_still_a_filter(value):
    assert message_for(f"{{ Get {{ Book{WHERE % f'valueInt: {value}'} }} }}")["filters"]["valueInt"] == 2**32 + 1


@pytest.mark.parametrize("path", ["_creationTimeUnix", "_lastUpdateTimeUnix"])
def test_a_filter_on_a_time_keeps_its_milliseconds(path):
    where = f'{{path: ["{path}"], operator: Equal, valueText: "1700000000123"}}'

    message = message_for(f"{{ Get {{ Book(where: {where}) {{ n }} }} }}")

    assert message["filters"]["valueText"] == "2023-11-14T22:13:20.123Z"


def test_additional_can_be_selected_twice():
    text = "{ Get { Book { a: _additional { x: id } b: _additional { x: distance } } } }"

    answer, (message,) = translate(text, found(row({}, id="1")))

    assert message["metadata"] == {"uuid": True, "distance": True}
    assert answer["data"]["Get"]["Book"] == [{"a": {"x": "1"}, "b": {"x": None}}]


def doubling(body):
    levels = (f"fragment f{n} on Book {{ {body.replace('NEXT', f'...f{n + 1}')} }}" for n in range(40))
    return f"{{ Get {{ Book {{ ...f0 }} }} }} fragment f40 on Book {{ n }} {' '.join(levels)}"


def test_a_fragment_is_resolved_once():
    assert message_for(doubling("NEXT NEXT"))["properties"] == {"nonRefProperties": ["n"]}


def test_fragments_that_double_through_references_are_refused(proxy):
    answer = proxy.client(choice="search").query.raw(doubling("a: next { NEXT } b: next { NEXT }"))

    assert list(answer) == ["errors"]
    assert "more than 10000 fields" in translate(doubling("a { NEXT } b { NEXT }"))[0]["errors"][0]["message"]


@pytest.mark.parametrize("selected", ["n ... on Film { title }", "title { latitude }"])
def test_a_selection_that_does_not_fit_the_class_is_an_error(proxy, selected):
    assert list(proxy.client(choice="search").query.raw(f"{{ Get {{ Book {{ {selected} }} }} }}")) == ["errors"]


def test_a_beacon_of_another_class_is_searched_by_its_vector(proxy):
    client = proxy.client(choice="search")
    uuid = client.data_object.create({}, "Reader", vector=[1, 3])
    query = client.query.get("Book", ["n"]).with_near_object({"beacon": f"weaviate://localhost/Reader/{uuid}"})

    assert query.with_limit(2).do()["data"]["Get"]["Book"] == [{"n": 3}, {"n": 2}]
    client.data_object.delete(uuid, "Reader")
    assert "vector not found" in query.do()["errors"][0]["message"]


def test_every_message_of_a_query_has_the_tenant(proxy):
    client = proxy.client(choice="search")
    client.schema.create_class({"class": "Note", "vectorizer": "none", "multiTenancyConfig": {"enabled": True}})
    client.schema.add_class_tenants("Note", [weaviate.Tenant("ann")])
    for n, title in enumerate("bdac"):
        client.data_object.create({"title": title}, "Note", vector=[1, n], tenant="ann")
    query = client.query.get("Note", ["title"]).with_tenant("ann").with_near_vector({"vector": [1, 0]})

    answer = query.with_sort({"path": ["title"]}).with_offset(1).with_limit(3).with_generate("{title}!", "All").do()

    generated = [item["_additional"]["generate"] for item in answer["data"]["Get"]["Note"]]
    assert [item["singleResult"] for item in generated] == ["b!", "c!", "d!"]
    assert generated[0]["groupedResult"] == 'All: [{"title":"b"},{"title":"c"},{"title":"d"}]'
    assert len(proxy.calls) == 4


def test_reranking_an_unknown_property_costs_nothing_and_blames_no_filter(proxy):
    query = proxy.client().query.get("Book", ["n"]).with_additional('rerank(property: "titel", query: "x") { score }')

    message = query.do()["errors"][0]["message"]

    assert ("titel" in message, "filter" in message, proxy.calls) == (True, False, [])


def test_asyncio_generates_a_text_for_each_object(proxy):
    async def ask():
        config = weaviate.Config(query_api="search")
        async with weaviate.AsyncClient(URL, transport=ThreadTransport(proxy), additional_config=config) as client:
            return await client.query.get("Book", ["n"]).with_sort({"path": ["n"]}).with_generate("{title}").do()

    rows = asyncio.run(ask())["data"]["Get"]["Book"]

    assert [item["_additional"]["generate"]["singleResult"] for item in rows] == ["T", "TT", "TTT", "TTTT"]


def test_a_hybrid_search_moves_to_concepts():
    near = '{concepts: "x", moveTo: {force: 1, concepts: "y"}}'

    message = message_for(f"{{ Get {{ Book(hybrid: {{searches: {{nearText: {near}}}}}) {{ n }} }} }}")

    assert message["hybridSearch"]["nearText"]["moveTo"]["concepts"] == ["y"]


def test_the_largest_count_is_sent():
    message = message_for(f"{{ Get {{ Book({NEAR}, mmr: {{limit: 2147483647}}) {{ n }} }} }}")

    assert message["nearVector"]["selection"]["mmr"]["limit"] == 2**31 - 1
