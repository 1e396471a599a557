"""Get: which messages a query takes, and what comes of their replies."""

import math
import struct

import pytest

from tests.support.messages import found, message_for, row, translate
from tests.support.stand_ins import answer
from weaviate.connect.message_api import RefusedCall, ReplyTooLargeError
from weaviate.exceptions import GraphQLRequiredError

NEAR = "nearVector: {vector: [1, 0.5]"


@pytest.mark.parametrize(
    ("arguments", "limit"),
    [
        ("", 100),
        ("(limit: 5)", 5),
        ("(offset: 3)", None),
        ("(autocut: 1)", None),
        ("(limit: -1)", None),
        ("(offset: 0, limit: 7)", 7),
        (f"({NEAR}}})", 100),
    ],
)
def test_limits_are_those_of_graphql(arguments, limit):
    assert message_for(f"{{ Get {{ Article{arguments} {{ title }} }} }}").get("limit") == limit


def test_a_threshold_without_a_limit_gives_all_objects_within():
    pages = [found(*[{}] * size) for size in (100, 1000, 1234)]

    answer, messages = translate(f"{{ Get {{ Article({NEAR}, distance: 0.2}}) {{ title }} }} }}", *pages)

    assert [message["limit"] for message in messages] == [100, 1000, 10_000]
    assert len(answer["data"]["Get"]["Article"]) == 1234


@pytest.mark.parametrize(
    ("vector", "threshold"),
    [("[[1, 0.5]]", {"distance": 0.5}), ("[1, 0.5]", {"certainty": 0.75})],
)
def test_the_certainty_of_a_multi_vector_is_sent_as_a_distance(vector, threshold):
    near = message_for(f"{{ Get {{ A(nearVector: {{vector: {vector}, certainty: 0.75}}, limit: 5) {{ n }} }} }}")[
        "nearVector"
    ]

    assert {key: near[key] for key in ("certainty", "distance") if key in near} == threshold


def test_autocut_keeps_the_order_of_objects_within_a_threshold():
    first, second = (found(*(row({"n": {"intValue": int(text)}}, id=text) for text in order)) for order in ("21", "12"))

    query = f"{{ Get {{ A({NEAR}, distance: 0.2}}, autocut: 1, offset: 3) {{ n }} }} }}"
    answer, messages = translate(query, first, second)

    assert [message.get("offset") for message in messages] == [3, None]
    assert messages[1]["filters"]["valueTextArray"] == {"values": ["2", "1"]}
    assert answer["data"]["Get"]["A"] == [{"n": 2}, {"n": 1}]


def test_a_reply_that_is_too_large_is_fetched_in_parts():
    too_large = ReplyTooLargeError(answer(413))
    hits = found(*(row({}, id=text, distance=int(text) / 8, distancePresent=True) for text in "312"))
    parts = [
        found(
            *(row({"n": {"intValue": int(text)}}, id=text, vectorBytes=struct.pack("<f", int(text))) for text in part)
        )
        for part in ("3", "2")
    ]

    result, messages = translate(
        f"{{ Get {{ A({NEAR}}}, limit: 3) {{ n _additional {{ vector distance }} }} }} }}",
        *(too_large, hits, parts[0], too_large, found(), parts[1]),
    )

    assert [message.get("filters", {}).get("valueTextArray") for message in messages] == [
        None,
        None,
        *({"values": uuids} for uuids in (["3"], ["1", "2"], ["1"], ["2"])),
    ]
    assert result["data"]["Get"]["A"] == [  # object 1 was deleted in the meantime
        {"n": number, "_additional": {"vector": [number], "distance": number / 8}} for number in (3, 2)
    ]


def test_a_vector_search_is_sorted_by_a_second_message():
    hits = found(*(row({"n": {"intValue": int(text)}}, id=text) for text in "231"))
    order = found(*(row({"n": {"intValue": int(text)}}, id=text) for text in "123"))

    answer, messages = translate(
        f'{{ Get {{ Article({NEAR}}}, limit: 2, offset: 1, sort: {{path: "n"}}) {{ n }} }} }}', hits, order
    )

    assert messages[0]["limit"] == 3
    assert "sortBy" not in messages[0]
    assert messages[1]["sortBy"][0] == {"path": ["n"], "ascending": True}
    assert messages[1]["filters"]["valueTextArray"] == {"values": ["2", "3", "1"]}
    assert answer["data"]["Get"]["Article"] == [{"n": 2}, {"n": 3}]


def test_a_reranker_has_the_last_word_on_the_order_of_a_page():
    hits = found(
        *(
            row({"n": {"intValue": int(text)}}, id=text, rerankScore=int(text), rerankScorePresent=True)
            for text in "231"
        )
    )
    order = found(*(row({"n": {"intValue": int(text)}}, id=text) for text in "123"))
    rerank = '_additional { rerank(property: "n", query: "x") { score } }'

    answer, messages = translate(
        f'{{ Get {{ Article({NEAR}}}, limit: 2, offset: 1, sort: {{path: "n"}}) {{ n {rerank} }} }} }}',
        hits,
        order,
        hits,
    )

    assert [item["filters"]["valueTextArray"]["values"] for item in messages if "rerank" in item] == [["2", "3"]]
    assert [item["n"] for item in answer["data"]["Get"]["Article"]] == [3, 2]


def test_a_reranker_has_the_last_word_on_sorted_objects_with_generated_texts():
    reranked = found(*(row({"n": {"intValue": int(text)}}, id=text) for text in "21"))
    fields = 'generate(singleResult: {prompt: "{n}"}) { singleResult } rerank(property: "n", query: "x") { score }'

    answer, messages = translate(f'{{ Get {{ A(sort: {{path: "n"}}) {{ n _additional {{ {fields} }} }} }} }}', reranked)

    assert [("rerank" in item, "generative" in item) for item in messages] == [(True, False), *[(False, True)] * 2]
    assert [item["n"] for item in answer["data"]["Get"]["A"]] == [2, 1]


@pytest.mark.parametrize(("fusion", "expected"), [("rankedFusion", {"distance": None}), ("relativeScoreFusion", None)])
def test_additional_fields_without_a_value_are_null_as_a_whole_but_for_ranked_fusion(fusion, expected):
    answer, _ = translate(
        f'{{ Get {{ A(hybrid: {{query: "x", fusionType: {fusion}}}) {{ _additional {{ distance }} }} }} }}', found({})
    )

    assert answer["data"]["Get"]["A"] == [{"_additional": expected}]


def test_infinite_distances_are_null():
    hit = row({}, distance=math.inf, distancePresent=True, certaintyPresent=True)

    answer, _ = translate(f"{{ Get {{ A({NEAR}}}) {{ n _additional {{ distance certainty }} }} }} }}", found(hit))

    assert answer["data"]["Get"]["A"] == [{"n": None, "_additional": None}]


def test_references_to_several_classes_take_a_message_for_each():
    text = "{ Get { Article { title by { ... on Author { name } ... on Publisher { city } __typename } } } }"
    author = {"targetCollection": "Author", "nonRefProps": {"fields": {"name": {"textValue": "Le Guin"}}}}
    publisher = {"targetCollection": "Publisher", "nonRefProps": {"fields": {"city": {"textValue": "Rome"}}}}

    answer, (first, second) = translate(
        text,
        found(row({"title": {"textValue": "Dune"}}, references={"by": [author]}, id="1")),
        found(row({}, references={"by": [publisher]}, id="1")),
    )

    assert first["properties"]["refProperties"][0]["targetCollection"] == "Author"
    assert second["properties"]["refProperties"][0]["targetCollection"] == "Publisher"
    assert second["filters"]["valueTextArray"] == {"values": ["1"]}
    assert answer["data"]["Get"]["Article"] == [
        {
            "by": [{"name": "Le Guin", "__typename": "Author"}, {"city": "Rome", "__typename": "Publisher"}],
            "title": "Dune",
        }
    ]


def test_nested_references_of_two_properties_are_asked_for_one_by_one():
    inner = "{ ... on Author { friend { ... on Author { name } } } }"

    _, messages = translate(f"{{ Get {{ Article {{ editor {inner} writer {inner} }} }} }}", found({}))

    requested = [[item["referenceProperty"] for item in message["properties"]["refProperties"]] for message in messages]
    assert requested == [["editor"], ["writer"]]


def test_an_object_that_is_gone_before_the_second_message_keeps_its_values():
    text = "{ Get { Article { title by { ... on Author { name } ... on Publisher { city } } } } }"

    answer, _ = translate(text, found(row({"title": {"textValue": "Dune"}}, id="1")), found())

    assert answer["data"]["Get"]["Article"] == [{"by": None, "title": "Dune"}]


def test_a_failed_generation_gives_the_objects_and_the_error():
    text = '{ Get { Article { title _additional { generate(singleResult: {prompt: "x"}) { singleResult error } } } } }'

    answer, messages = translate(text, found({"title": {"textValue": "Dune"}}), RefusedCall("no more words"))

    assert "generative" not in messages[0]
    assert "generative" in messages[1]
    (article,) = answer["data"]["Get"]["Article"]
    assert article == {"_additional": {"generate": {"error": "no more words", "singleResult": None}}, "title": "Dune"}


def test_a_refused_query_leaves_the_others_their_data():
    answer, _ = translate("{ Get { A { t } B { t } } }", RefusedCall("tenant not found: 'x'"), found({}))

    assert answer["data"]["Get"] == {"A": None, "B": [{"t": None}]}
    assert answer["errors"][0]["message"] == "tenant not found: 'x'"
    assert answer["errors"][0]["path"] == ["Get", "A"]


@pytest.mark.parametrize(
    ("query", "name"),
    [
        ("A { _additional { distnace } }", "distnace"),
        (
            f'A({NEAR}}} groupBy: {{path: ["t"], groups: 1, objectsPerGroup: 1}}) {{ _additional {{ group {{ size }} }} }}',
            "size",
        ),
    ],
)
def test_a_misspelled_additional_field_is_named(query, name):
    answer, messages = translate(f"{{ Get {{ {query} }} }}")

    assert f"has no field '{name}'" in answer["errors"][0]["message"]
    assert messages == []


def test_the_properties_of_a_boost_are_requested_too():
    message = message_for(
        """{ Get { A(bm25: {query: "x"}, boost: {weight: 0.5, conditions: [
            {filter: {path: ["color"], operator: Equal, valueText: "x"}, weight: 2}
            {timeDecay: {property: "at", scale: "7d", curve: gauss, decay: 0.25}}
            {propertyValue: {property: "likes", modifier: log1p}}
        ]}) { t } } }"""
    )

    assert message["properties"] == {"nonRefProperties": ["t", "color", "at", "likes"]}
    assert message["boost"]["weight"] == 0.5
    assert message["boost"]["conditions"][1] == {
        "timeDecay": {"property": "at", "scale": "7d", "curve": "DECAY_CURVE_GAUSS", "decayValue": 0.25}
    }


def test_diversity_is_a_part_of_the_vector_search():
    near = message_for(f"{{ Get {{ A({NEAR}}}, mmr: {{limit: 2, balance: 0.5}}) {{ t }} }} }}")["nearVector"]

    assert near["selection"] == {"mmr": {"limit": 2, "balance": 0.5}}


@pytest.mark.parametrize(
    ("query", "clause"),
    [
        ('Get { A(ask: {question: "?"}) { t } }', "ask"),
        ("Get { A(group: {type: merge, force: 0.1}) { t } }", "group"),
        ('Get { A(nearText: {concepts: ["x"], autocorrect: true}) { t } }', "nearText.autocorrect"),
        ("Get { A { _additional { classification { id } } } }", "_additional.classification"),
        ("Explore(nearVector: {vector: [1]}) { beacon }", "Explore"),
    ],
)
def test_what_has_no_equivalent_is_refused_before_anything_is_sent(query, clause):
    with pytest.raises(GraphQLRequiredError, match=clause):
        translate(f"{{ Get {{ First {{ t }} }} {query} }}" if query.startswith("Explore") else f"{{ {query} }}")


def test_vectors_are_sent_as_32_bit_floats():
    vectors = message_for(f"{{ Get {{ Article({NEAR}}}) {{ title }} }} }}")["nearVector"]["vectors"]

    assert vectors == [{"vectorBytes": struct.pack("<2f", 1, 0.5), "type": "VECTOR_TYPE_SINGLE_FP32"}]


def test_keyword_and_vector_parts_of_a_hybrid_search_are_weighed():
    assert message_for('{ Get { A(hybrid: {query: "x", alpha: 0.25}) { t } } }')["hybridSearch"] == {
        "query": "x",
        "useAlphaParam": True,
        "alphaParam": 0.25,
    }
