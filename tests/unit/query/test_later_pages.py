"""The requests for the pages of a search without a depth."""

import json
import re

import pytest

from tests.support.definitions import rows, typed, uid
from tests.support.stand_ins import DisguisedLocalMode, answer
from weaviate import boost
from weaviate import classes as wv
from weaviate.local import echo_generator

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")

VECTOR = [1, 0.5]


class Mail(wv.Model):
    __collection__ = "Mail"
    __vectors__ = ("a", "b")

    additional = wv.Additional()
    body = wv.Text("body")
    n = wv.Int("n")


@pytest.fixture(scope="module")
def server():
    server = DisguisedLocalMode(generator=echo_generator)
    client = server.client()
    own = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}
    definition = {"properties": typed(body="text", n="int"), "vectorConfig": {"a": own, "b": own}}
    client.schema.create_class({"class": "Mail", **definition})
    client.schema.create_class({"class": "OwnMail", "multiTenancyConfig": {"enabled": True}, **definition})
    client.schema.add_class_tenants("OwnMail", ["anna"])
    with client.batch as batch:
        for n in range(300):
            values = {"body": "sea" + " filler" * n, "n": n}
            vectors = {"a": [1, n / 100], "b": [n / 100, 1]}
            batch.add_data_object(values, "Mail", uid(n), vectors)
            batch.add_data_object(values, "OwnMail", uid(n), vectors, "anna")
    return server


@pytest.fixture
def client(server):
    server.answers.clear()
    server.requests.clear()
    return server.client(query_api="graphql")


def queries(server):
    return [json.loads(each.content)["query"] for each in server.requests if each.target == "/v1/graphql"]


def limits(server):
    return [int(limit) for query in queries(server) for limit in re.findall(r"limit:(\d+)", query)]


SEARCHES = {
    "keywords": lambda query: query.with_bm25("sea"),
    "hybrid": lambda query: query.with_hybrid("sea", vector=VECTOR, target="a"),
    "vector": lambda query: query.with_near_vector(VECTOR, target="a"),
    "combined": lambda query: query.with_near_vector(VECTOR, weights={"a": 1, "b": 2}),
    "boost": lambda query: query.with_bm25("sea").with_boost(boost.property_value("n")),
    "filtered": lambda query: query.with_bm25("sea").with_where(Mail.n > 5),
}


@pytest.mark.parametrize("offset", [None, 0])
@pytest.mark.parametrize("search", SEARCHES)
def test_a_first_page_takes_the_requests_of_the_plain_query(server, search, offset):
    def sent(**settings):
        query = SEARCHES[search](server.client(**settings).query.get(Mail)).with_limit(20)
        server.requests.clear()
        (query if offset is None else query.with_offset(offset)).do()
        return [(request.target, request.content) for request in server.requests]

    assert sent() == sent(repairs=False)
    assert len(sent()) == 1


@pytest.mark.parametrize(
    ("search", "offset", "expected"),
    [
        ("keywords", 20, [20, 40]),
        ("keywords", 40, [20, 40, 80]),
        ("keywords", 180, [20, 40, 80, 160, 320, 20]),
        ("hybrid", 80, [20]),
        ("hybrid", 100, [100, 200]),
        ("vector", 180, [20]),
        ("combined", 20, [20, 40]),
    ],
)
def test_a_later_page_takes_a_search_for_each_doubling(server, client, search, offset, expected):
    page = SEARCHES[search](client.query.get(Mail)).with_limit(20).with_offset(offset).do()

    assert (len(page), limits(server)) == (20, expected)


def test_the_page_of_a_tenant_needs_no_filter(server, client):
    query = client.query.get("OwnMail", "n").with_tenant("anna").with_bm25("sea").with_limit(10).with_offset(250)

    assert rows(query) == [{"n": n} for n in range(250, 260)]
    assert not any("where" in query for query in queries(server))


def test_a_page_without_a_limit_has_the_size_that_the_server_gives_it(client):
    assert [mail.n for mail in client.query.get(Mail).with_bm25("sea").with_offset(20).do()] == [*range(20, 30)]


def test_a_model_reads_only_the_objects_of_the_page(server, client):
    page = client.query.get(Mail).with_bm25("sea").with_limit(2).with_offset(4).with_generate("Say {n}").do()

    assert [mail.additional.generate.single for mail in page] == ["Say 4", "Say 5"]
    assert ["generate" in query for query in queries(server)] == [False, False, False, True]


def test_what_a_short_first_page_lacks_is_on_a_later_page(server, client):
    first = [{"_additional": {"id": uid(0)}}]
    server.answers["limit:2)"] = server.answers["limit:2 "] = answer(200, {"data": {"Get": {"Mail": first}}})

    assert [mail.n for mail in client.query.get(Mail).with_bm25("sea").with_limit(2).with_offset(2).do()] == [1, 2]


def test_the_other_classes_of_a_query_keep_their_rows_if_a_page_fails(client):
    page = client.query.get("Mail", "n").with_bm25("sea", ["unknown"]).with_limit(2).with_offset(2)

    result = client.query.multi_get([page, client.query.get("Mail", "n").with_limit(1).with_alias("other")]).do()

    assert result["data"]["Get"] == {"Mail": None, "other": [{"n": 0}]}
    assert len(result["errors"]) == 1


@pytest.mark.parametrize("is_readable", [True, False], ids=["one shard", "the class can't be read"])
def test_a_sorted_vector_search_takes_a_second_request_only_if_it_may_have_shards(server, client, is_readable):
    if not is_readable:
        server.answers["/schema/"] = answer(403)
    nearest = client.query.get(Mail).with_near_vector([1, 0], target="a").with_limit(3)

    assert [mail.n for mail in nearest.with_sort(Mail.n.desc()).do()] == [2, 1, 0]
    assert len(queries(server)) == (1 if is_readable else 2)
