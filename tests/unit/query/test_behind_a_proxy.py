"""Which API a client uses when a proxy fails, and what it sends again."""

from contextlib import nullcontext
from dataclasses import replace

import httpx
import pytest

import weaviate
from tests.support.proxy import FAULTS, first_times, is_message
from tests.support.stand_ins import URL, answer, client_by, client_of
from weaviate._server.error_texts import lower_limit
from weaviate.connect.message_api import unframed
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateBaseError

RERANK = 'rerank(property: "title", query: "PAID") { score }'
PAID = {
    "rerank": lambda query: query.with_additional(RERANK),
    "single": lambda query: query.with_generate(single_prompt="PAID {title}"),
    "grouped": lambda query: query.with_generate(grouped_task="PAID"),
}


def near(client, **threshold):
    return client.query.get("Book", ["n"]).with_near_vector({"vector": [1, 0], **threshold})


def numbers(query):
    return [row["n"] for row in query.do()["data"]["Get"]["Book"]]


def is_paid(request):
    return b"PAID" in (request.content or b"")


@pytest.mark.parametrize("fault", FAULTS)
def test_messages_pause_after_graphql_worked_and_come_back(proxy, fault, caplog):
    caplog.set_level("INFO", "weaviate")
    client = proxy.client()
    proxy.break_messages(fault)
    assert numbers(near(client)) == [0, 1, 2, 3]
    assert "/v1/grpc-web/" in caplog.text
    proxy.asked()
    proxy.break_messages(None)

    near(client).do()
    assert proxy.asked() == {"graphql": 1}
    proxy.clock.sleep(30)
    near(client).do()
    assert proxy.asked() == {"Search": 1}


@pytest.mark.parametrize("retries", [0, 3])
@pytest.mark.parametrize("fault", FAULTS)
def test_batches_go_to_rest(proxy, fault, retries):
    client = proxy.client()
    client.batch.configure(batch_size=100, dynamic=False, timeout_retries=retries, connection_error_retries=retries)
    proxy.break_messages(fault)

    for n in (4, 5):
        proxy.asked()
        client.batch.add_data_object({"n": n}, "Book", vector=[1, n])
        client.batch.flush()

    assert proxy.asked() == {"objects": 1}
    assert numbers(near(client)) == [0, 1, 2, 3, 4, 5]


@pytest.mark.parametrize("fault", ["404", "503", "closed"])
def test_exports_go_to_rest(proxy, fault):
    proxy.break_messages(fault)

    objects = proxy.client().data_object.iterate("Book", include=["vector"])

    assert sorted(item["vector"] for item in objects) == [[1, n] for n in range(4)]


def test_one_failure_does_not_pause_messages_that_have_worked(proxy):
    client = proxy.client()
    near(client).do()
    proxy.before = first_times(1, "500", is_message)

    assert near(client).do() == near(client).do()
    assert proxy.asked() == {"Book": 1, "Search": 3, "graphql": 1}


def test_messages_stay_on_if_graphql_failed_too(proxy):
    client = proxy.client()
    proxy.before = lambda _: "404"
    with pytest.raises(UnexpectedStatusCodeException):
        near(client).do()
    proxy.break_messages(None)
    proxy.asked()

    near(client).do()

    assert proxy.asked() == {"Search": 1}


def test_a_query_that_needs_messages_tries_them_during_a_pause(proxy):
    client = proxy.client()
    proxy.break_messages("404")
    near(client).do()
    diverse = near(client).with_limit(4).with_mmr(2)
    with pytest.raises(UnexpectedStatusCodeException, match="proxy must pass POST requests to /v1/grpc-web/"):
        diverse.do()

    proxy.break_messages(None)

    assert len(numbers(diverse)) == 2


def test_a_query_that_needs_messages_works_with_a_transport_and_in_the_process(proxy):
    with weaviate.Client(URL, transport=proxy) as client, weaviate.Client(":memory:") as local:
        local.data_object.create({"n": 0}, "Book", vector=[1, 0])

        assert [numbers(near(each).with_limit(4).with_mmr(1)) for each in (client, local)] == [[0], [0]]


def test_messages_go_by_grpc_web_if_connect_is_refused(proxy):
    proxy.has_graphql = proxy.passes_connect = False
    client = proxy.client()

    client.batch.add_data_object({"n": 4}, "Book", vector=[1, 4])
    client.batch.flush()

    assert numbers(near(client)) == [0, 1, 2, 3, 4]
    assert proxy.asked() == {"BatchObjects": 2, "Book": 1, "Search": 1}
    assert "multi-tenancy" in near(client).with_tenant("ann").do()["errors"][0]["message"]


def test_a_reply_of_grpc_web_that_is_cut_off_is_no_reply():
    whole = answer(200, b"\0\0\0\0\2ab\x80\0\0\0\x0dgrpc-status:0", content_type="application/grpc-web+proto")
    parts = [replace(whole, content=whole.content[:size]) for size in range(len(whole.content))]

    assert unframed(whole).content == b"ab"
    assert list(map(unframed, parts)) == parts


@pytest.mark.parametrize("choice", ["auto", "graphql", "search"])
@pytest.mark.parametrize("module", PAID)
@pytest.mark.parametrize("fault", ["500", "502", "504", "closed", "silent"])
def test_a_paid_query_that_may_have_run_is_not_sent_again(proxy, choice, module, fault):
    proxy.after = lambda request: fault if is_paid(request) else None

    with pytest.raises(WeaviateBaseError, match="500" if fault == "500" else r"timeout_config.*--write-timeout"):
        PAID[module](near(proxy.client(choice=choice), distance=0.01)).do()

    assert len(proxy.calls) == 1
    assert [request.repeatable for request in proxy.requests if is_paid(request)] == [False]


@pytest.mark.parametrize("line_end", ["\n", "\r"])
def test_a_comment_does_not_hide_that_a_query_is_paid(proxy, line_end):
    proxy.after = lambda request: "502" if is_paid(request) else None
    client = proxy.client(choice="graphql")

    with pytest.raises(WeaviateBaseError, match="not sent again"):
        client.query.raw(f"# books{line_end}{PAID['grouped'](near(client)).build()}")


@pytest.mark.parametrize("choice", ["graphql", "search"])
@pytest.mark.parametrize("module", PAID)
def test_a_paid_query_that_did_not_run_is_sent_again(proxy, choice, module):
    proxy.before = first_times(1, "503", is_paid)

    assert numbers(PAID[module](near(proxy.client(choice=choice)).with_limit(1))) == [0]
    assert len(proxy.calls) == 1


@pytest.mark.parametrize("fault", FAULTS)
def test_a_free_message_finds_out_for_a_paid_one(proxy, fault):
    proxy.break_messages(fault)

    assert numbers(PAID["rerank"](near(proxy.client()))) == [3, 2, 1, 0]
    assert [request.target for request in proxy.requests if is_paid(request)] == ["/v1/graphql"]


def test_a_query_does_not_start_again_by_graphql_after_its_reranker_ran(proxy):
    proxy.before = lambda request: "404" if proxy.calls and is_message(request) else None

    with pytest.raises(UnexpectedStatusCodeException):
        PAID["single"](PAID["rerank"](near(proxy.client(), distance=0.01))).do()

    assert proxy.calls == ["rerank"]


def test_words_in_a_string_do_not_make_a_query_paid(proxy):
    proxy.before = first_times(1, "504", lambda _: True)

    assert numbers(proxy.client(choice="graphql").query.get("Book", ["n"]).with_bm25("generate(x) TT")) == [1]


def test_an_aggregate_is_sent_again(proxy):
    client = proxy.client()
    proxy.before = first_times(1, "504", is_message)

    client.query.aggregate("Book").with_meta_count().do()

    assert proxy.asked() == {"Aggregate": 2, "Book": 1}


@pytest.mark.parametrize(("failures", "reported"), [(1, 0), (99, 1)])
def test_a_reference_whose_look_up_fails_is_not_stored_twice(proxy, failures, reported):
    client = proxy.client()
    client.schema.property.create("Book", {"name": "next", "dataType": ["Book"]})
    uuid = client.data_object.create({}, "Book")
    proxy.after = first_times(1, "504", is_message)
    proxy.before = first_times(failures, "503", lambda request: uuid in request.target)

    client.batch.add_reference(uuid, "Book", "next", uuid, "Book")
    with pytest.raises(UnexpectedStatusCodeException) if reported else nullcontext():
        client.batch.flush()

    proxy.break_messages(None)
    assert len(client.data_object.get_by_id(uuid, class_name="Book")["properties"]["next"]) == 1
    assert len(client.batch.failed_references) == reported


def books(count):
    return httpx.Response(200, json={"data": {"Get": {"Book": [{"n": n} for n in range(count)]}}})


@pytest.mark.parametrize(("first", "expected"), [(99, 99), (100, 150)])
def test_exactly_a_hundred_objects_within_a_distance_may_be_cut_off(first, expected):
    client, _ = client_of(books(first), books(150), definition=httpx.Response(200, json={"class": "Book"}))

    assert len(numbers(near(client, distance=0.5))) == expected


def test_the_error_of_a_second_request_replaces_the_objects_that_were_cut_off():
    failure = {"data": {"Get": {"Book": None}}, "errors": [{"message": "context deadline exceeded"}]}
    client, _ = client_of(books(100), httpx.Response(200, json=failure))

    assert near(client, distance=0.5).do() == failure


@pytest.mark.parametrize(
    ("refused", "error", "lower"),
    [
        (500, "query maximum results exceeded: ... QUERY_MAXIMUM_RESULTS '200'", 200),
        (200, "query maximum results exceeded: ... QUERY_MAXIMUM_RESULTS '200'", 100),
        (500, "query maximum results exceeded", 250),
        (1, "query maximum results exceeded", None),
        (500, "tenant not found", None),
    ],
)
def test_a_refused_limit_is_lowered(refused, error, lower):
    assert lower_limit(refused, error) == lower


@pytest.mark.parametrize("status", [429, 500])
def test_a_failed_look_up_of_an_alias_is_an_error(status):
    def respond(request):
        return httpx.Response(status if "/aliases/" in request.url.path else 200)

    client, _ = client_by(respond)

    with pytest.raises(UnexpectedStatusCodeException, match="Check if Book is an alias"):
        client.schema.delete_class("Book")
