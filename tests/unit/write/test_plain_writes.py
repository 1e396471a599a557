"""Writes of ordinary values in plain dicts run no rule, and send the requests that 0.23.0 sent."""

import json

import pytest

from tests.support.definitions import ONE, TWO, typed
from tests.support.stand_ins import DisguisedLocalMode

VALUES = {
    "title": 'R&D on 27" screens',
    "words": 1_700_000_000_000,
    "price": 12.5,
    "open": True,
    "day": "2024-06-01T00:00:00Z",
    "tags": ["sea", "salt"],
    "details": {"isbn": "978-3", "pages": 90},
}
CHANGES = {"title": "Tides", "words": 3}
ARTICLE = {"class": "Article", "properties": VALUES, "vector": [0.5, 1.5]}
IN_0_23 = [
    ("POST", "/v1/objects", ARTICLE | {"id": ONE}),
    ("PATCH", f"/v1/objects/Article/{ONE}", {"class": "Article", "properties": {"words": 2}, "id": ONE}),
    ("PATCH", f"/v1/objects/Article/{ONE}", {"class": "Article", "properties": CHANGES, "id": ONE}),
    ("POST", "/v1/batch/objects", {"fields": ["ALL"], "objects": [ARTICLE | {"id": TWO}]}),
]


def requests_of_plain_writes(**options):
    server = DisguisedLocalMode(**options)
    server.client().schema.create_class({"class": "Article", "vectorizer": "none", "properties": typed(title="text")})
    client = server.client(query_api="graphql")
    server.requests.clear()

    client.data_object.create(VALUES, "Article", ONE, [0.5, 1.5])
    client.data_object.update({"words": 2}, "Article", ONE)
    client.data_object.update(CHANGES, "Article", ONE)
    with client.batch(batch_size=10) as batch:
        batch.add_data_object(VALUES, "Article", TWO, [0.5, 1.5])

    return [(each.method, each.target, each.content and json.loads(each.content)) for each in server.requests]


def test_create_update_and_a_block_send_what_they_sent_before():
    assert requests_of_plain_writes() == IN_0_23


def test_on_a_server_with_modules_the_first_update_of_a_text_also_reads_the_class():
    requests = requests_of_plain_writes(vectorizer=lambda texts: [[1.0, 0.0] for _ in texts])

    assert requests == [*IN_0_23[:2], ("GET", "/v1/schema/Article", None), *IN_0_23[2:]]


@pytest.mark.parametrize("values", [{"digest": "ab" * 32}, {"note": ""}, {"price": 2.0}, {"serial": 2**60}], ids=str)
def test_a_block_reads_the_class_at_most_once_for_values_that_only_look_harmful(values):
    server = DisguisedLocalMode()
    properties = typed(digest="text", note="text", price="number", serial="int")
    server.client().schema.create_class({"class": "Article", "properties": properties})
    client = server.client(query_api="graphql")
    server.requests.clear()

    with client.batch(batch_size=100) as batch:
        for _ in range(20):
            batch.add_data_object(values, "Article")

    assert [each.method for each in server.requests] in (["POST"], ["GET", "POST"])
    assert client.query.aggregate("Article").with_meta_count().do()["data"]["Aggregate"]["Article"] == [
        {"meta": {"count": 20}}
    ]
