"""Filters, searches and selections on real servers, with strings that are hard to escape."""

import datetime
import random
import string
import uuid

import pytest
from gql import gql

from tests.support.definitions import rows

CLASS = "QueryProbe"
NASTY = [
    "plain",
    'say "hi"',
    "C:\\new\\temp",
    "ends in a backslash\\",
    "two\nlines",
    "tab\tand\rreturn",
    "control \x01\x1f\x7f\x85",
    "🌊 emoji and 👩‍👩‍👧",
    "مرحبا",
    '"}}} {Get{Other{x}}',
    "${x} {{y}} %s",
    "\\u0041 is not decoded",
    '"""block"""',
]
IDS = [str(uuid.UUID(int=number + 1)) for number in range(len(NASTY))]


@pytest.fixture
def client(connect):
    with connect() as client:
        client.schema.delete_class(CLASS)
        client.schema.create_class(
            {
                "class": CLASS,
                "properties": [
                    {"name": "text", "dataType": ["text"], "tokenization": "field"},
                    {"name": "body", "dataType": ["text"]},
                    {"name": "number", "dataType": ["int"]},
                    {"name": "share", "dataType": ["number"]},
                    {"name": "even", "dataType": ["boolean"]},
                    {"name": "made", "dataType": ["date"]},
                    {"name": "key", "dataType": ["uuid"]},
                    {"name": "place", "dataType": ["geoCoordinates"]},
                    {"name": "next", "dataType": [CLASS]},
                ],
            }
        )
        with client.batch as batch:
            for index, (identity, text) in enumerate(zip(IDS, NASTY, strict=True)):
                batch.add_data_object(
                    {
                        "text": text,
                        "body": f"word{index} common",
                        "number": index,
                        "share": index / 4,
                        "even": index % 2 == 0,
                        "made": datetime.datetime(2024, 1, 1 + index, tzinfo=datetime.UTC),
                        "key": uuid.UUID(int=index),
                        "place": {"latitude": float(index), "longitude": 0.0},
                    },
                    CLASS,
                    uuid=identity,
                    vector=[1.0, index / 10, 0.0],
                )
            batch.add_reference(IDS[0], CLASS, "next", IDS[1], CLASS)
        assert batch.number_errors == 0
        yield client
        client.schema.delete_class(CLASS)


def numbers(query) -> list[int]:
    return [row["number"] for row in rows(query)]


def test_every_string_is_stored_and_found_unchanged(client):
    for index, text in enumerate(NASTY):
        where = {"path": ["text"], "operator": "Equal", "valueText": text}

        found = client.query.get(CLASS, ["text"]).with_where(where).do()["data"]["Get"][CLASS]

        assert found == [{"text": text}]
        assert client.data_object.get_by_id(IDS[index], class_name=CLASS)["properties"]["text"] == text


FILTERS = [
    ({"path": ["number"], "operator": "GreaterThan", "valueInt": 9}, [10, 11, 12]),
    ({"path": ["share"], "operator": "LessThanEqual", "valueNumber": 0.25}, [0, 1]),
    ({"path": ["share"], "operator": "Equal", "valueNumber": 1}, [4]),
    ({"path": ["number"], "operator": "ContainsAny", "valueInt": [3, 5]}, [3, 5]),
    ({"path": ["text"], "operator": "ContainsAny", "valueTextArray": [NASTY[2], NASTY[3]]}, [2, 3]),
    ({"path": ["even"], "operator": "Equal", "valueBoolean": False}, [1, 3, 5, 7, 9, 11]),
    (
        {
            "path": ["made"],
            "operator": "GreaterThan",
            "valueDate": datetime.datetime(2024, 1, 11, tzinfo=datetime.UTC),
        },
        [11, 12],
    ),
    ({"path": ["key"], "operator": "Equal", "valueText": uuid.UUID(int=4)}, [4]),
    (
        {
            "path": ["place"],
            "operator": "WithinGeoRange",
            "valueGeoRange": {"geoCoordinates": {"latitude": 1, "longitude": 0}, "distance": {"max": 112_000}},
        },
        [0, 1, 2],
    ),
    (
        {
            "operator": "And",
            "operands": [
                {"path": ["number"], "operator": "LessThan", "valueInt": 4},
                {
                    "operator": "Or",
                    "operands": [
                        {"path": ["even"], "operator": "Equal", "valueBoolean": True},
                        {"path": ["number"], "operator": "Equal", "valueInt": 3},
                    ],
                },
            ],
        },
        [0, 2, 3],
    ),
    ({"path": ["body"], "operator": "Like", "valueText": "word1?"}, [10, 11, 12]),
    ({"path": ["next", CLASS, "number"], "operator": "Equal", "valueInt": 1}, [0]),
    ({"path": ["id"], "operator": "Equal", "valueText": uuid.UUID(IDS[6])}, [6]),
]


def test_filters(client):
    for where, expected in FILTERS:
        assert sorted(numbers(client.query.get(CLASS, ["number"]).with_where(where))) == expected, where


@pytest.mark.since("1.33")
def test_filters_of_newer_servers(client):
    not_small = {"operator": "Not", "operands": [{"path": ["number"], "operator": "LessThan", "valueInt": 11}]}
    none_of = {"path": ["number"], "operator": "ContainsNone", "valueInt": list(range(11))}

    assert sorted(numbers(client.query.get(CLASS, ["number"]).with_where(not_small))) == [11, 12]
    assert sorted(numbers(client.query.get(CLASS, ["number"]).with_where(none_of))) == [11, 12]


def test_pages_and_order(client):
    query = client.query.get

    assert numbers(query(CLASS, "number").with_limit(2).with_offset(3)) == [3, 4]
    assert numbers(query(CLASS, "number").with_sort({"path": ["number"], "order": "desc"}).with_limit(2)) == [12, 11]
    assert numbers(query(CLASS, "number").with_after(IDS[10]).with_limit(5)) == [11, 12]


def test_vector_searches(client):
    near_vector = client.query.get(CLASS, ["number"]).with_near_vector({"vector": [1.0, 0.31, 0.0]}).with_limit(2)
    near_object = client.query.get(CLASS, ["number"]).with_near_object({"id": IDS[5], "distance": 0.001})

    assert numbers(near_vector) == [3, 4] or numbers(near_vector) == [3, 2]
    assert numbers(near_object)[0] == 5


def test_keyword_and_hybrid_searches(client):
    assert numbers(client.query.get(CLASS, ["number"]).with_bm25("word7", ["body"])) == [7]

    hybrid = client.query.get(CLASS, ["number"]).with_hybrid("word7", alpha=0.5, vector=[1.0, 0.7, 0.0])
    assert numbers(hybrid.with_limit(3))[0] == 7


def test_additional_properties_and_references(client):
    answer = (
        client.query.get(CLASS, ["number", f"next {{ ... on {CLASS} {{ number }} }}"])
        .with_additional(["id", "vector", "creationTimeUnix"])
        .with_limit(1)
        .do()
    )

    (row,) = answer["data"]["Get"][CLASS]
    assert row["next"] == [{"number": 1}]
    assert row["_additional"]["id"] == IDS[0]
    assert row["_additional"]["vector"] == [1, 0, 0]
    assert int(row["_additional"]["creationTimeUnix"]) > 0


def test_metadata_is_none_if_no_field_has_a_value(client):
    for selected in "distance", "certainty", ["certainty", "distance"]:
        query = client.query.get(CLASS, ["number"]).with_additional(selected).with_limit(2)
        queries = [query, query.copy().with_bm25("common"), query.copy().with_hybrid("common", 0.5, [1.0, 0.7, 0.0])]

        for answer in [each.do() for each in queries]:
            assert [row["_additional"] for row in answer["data"]["Get"][CLASS]] == [None, None], selected


def test_what_a_reference_leads_to_has_no_metadata_of_the_search(client):
    for selected in "distance", "certainty", "score", "explainScore distance":
        query = client.query.get(CLASS, [f"next {{ ... on {CLASS} {{ number _additional {{ {selected} }} }} }}"])

        answer = query.with_near_object({"id": IDS[0]}).with_limit(1).do()

        assert answer["data"]["Get"][CLASS] == [{"next": [{"number": 1, "_additional": None}]}], selected


@pytest.mark.since("1.37")
def test_a_hybrid_search_by_vector_alone_has_distances_if_nothing_else_is_selected(client):
    query = client.query.get(CLASS, ["number"]).with_hybrid("common", alpha=1, vector=[1.0, 0.0, 0.0]).with_limit(1)

    alone, with_score = (query.copy().with_additional(each).do() for each in ("distance", "distance score"))

    assert alone["data"]["Get"][CLASS] == [{"number": 0, "_additional": {"distance": 0}}]
    assert with_score["data"]["Get"][CLASS] == [{"number": 0, "_additional": {"distance": None, "score": "1"}}]


def test_queries_that_are_written_in_graphql(client):
    text = """
        query Numbers {
            Get { three: QueryProbe(where: {path: ["number"], operator: Equal, valueInt: 3}) { number next { ...Next } } }
            Aggregate { QueryProbe { number { maximum type } } }
        }
        fragment Next on QueryProbe { number }
    """
    expected = {
        "Aggregate": {CLASS: [{"number": {"maximum": len(NASTY) - 1, "type": "int"}}]},
        "Get": {"three": [{"next": None, "number": 3}]},
    }

    assert client.query.raw(text) == {"data": expected}
    with client.graphql.session() as session:
        assert session.execute(gql(text)) == expected


def test_the_answer_holds_the_errors_of_the_server(client):
    answer = client.query.get("NoSuchClass", ["x"]).do()

    assert "NoSuchClass" in answer["errors"][0]["message"]
    assert "data" not in answer


@pytest.mark.parametrize(
    ("stored", "read"),
    [
        (3.0, 3),
        (-0.0, 0),
        (2**53 - 1, 2**53 - 1),
        (1e18, 10**18),
        (2.0**63, 9223372036854776000),
        (-(2.0**63), -(2.0**63)),
        (5e20, 5e20),
        (1e21, 1e21),
    ],
)
def test_whole_numbers_are_int_up_to_64_bits_and_float_beyond(client, stored, read):
    client.data_object.create({"share": stored}, CLASS, uuid=str(uuid.UUID(int=99)), vector=[1.0, 0.0, 0.0])
    query = client.query.get(CLASS, ["share"]).with_where(
        {"path": ["share"], "operator": "Equal", "valueNumber": stored}
    )

    by_rest = client.data_object.get_by_id(str(uuid.UUID(int=99)), class_name=CLASS)["properties"]["share"]
    by_query = next(row["share"] for row in query.do()["data"]["Get"][CLASS])

    assert [(type(each), each) for each in (by_rest, by_query)] == [(type(read), read)] * 2


@pytest.mark.filterwarnings(r'ignore:.* contains \\"')
def test_random_strings_are_stored_and_found_unchanged(client):
    draw = random.Random(20261121)
    kinds = [string.printable, "\\\"'{}[]()$`", "".join(map(chr, range(1, 0x250))), "🌊👩\u200d🚀é中文אب\u2028\ufeff"]
    texts = [
        "x" + "".join(draw.choice(draw.choice(kinds)) for _ in range(draw.randint(1, 40))) + "x" for _ in range(80)
    ]
    identities = [str(uuid.UUID(int=1000 + number)) for number in range(len(texts))]
    with client.batch as batch:
        for identity, text in zip(identities, texts, strict=True):
            batch.add_data_object({"text": text}, CLASS, uuid=identity)
    assert batch.number_errors == 0

    for identity, text in zip(identities, texts, strict=True):
        where = {"path": ["text"], "operator": "Equal", "valueText": text}
        answer = client.query.get(CLASS, ["text"]).with_where(where).with_additional("id").do()

        found = answer["data"]["Get"][CLASS]
        assert {"text": text, "_additional": {"id": identity}} in found


@pytest.mark.since("1.37")
def test_a_text_analyzer_folds_accents(client, make_class):
    name = make_class({"name": "town", "dataType": ["text"], "textAnalyzer": {"asciiFold": True}})
    client.data_object.create({"town": "Málaga"}, name)

    assert client.query.get(name, ["town"]).with_bm25("malaga").do()["data"]["Get"][name] == [{"town": "Málaga"}]
