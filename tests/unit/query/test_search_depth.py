"""The requests of a search with a depth, and the warnings for pages and counts that a server cuts."""

import httpx
import pytest

import weaviate
from tests.support.definitions import rows_in, typed, uid
from tests.support.stand_ins import HIDDEN_CLASS, client_of
from weaviate.exceptions import QueryTypeError, QueryValueError

SEARCH = {"query": "printer", "vector": [1.0, 0.0]}
OPEN = {"path": ["status"], "operator": "Equal", "valueText": "open"}
TICKET = httpx.Response(200, json={"class": "Ticket"})


@pytest.fixture(scope="module")
def client():
    """120 tickets with equal keyword scores. The lower its number, the nearer a ticket is to the search."""
    with weaviate.Client(":memory:") as client:
        rows = [{"subject": "printer", "status": "open", "n": n, "vector": [1.0, n / 50]} for n in range(120)]
        client.batch.import_objects(rows, "Ticket")
        yield client


def tickets(client, **more):
    return client.query.get("Ticket", ["n"]).with_hybrid(**SEARCH, **more)


def reply(rows, root="Get"):
    return httpx.Response(200, json={"data": {root: {"Ticket": rows}}})


def hits(*scores):
    return reply([{"_additional": {"id": uid(n), "score": score}} for n, score in scores])


def objects(*numbers):
    return reply([{"n": n, "_additional": {"_uuid": uid(n)}} for n in numbers])


def test_only_the_objects_of_the_page_are_read_and_equal_scores_are_ordered_by_uuid():
    client, server = client_of(hits((5, "0.9"), (3, "0.5"), (2, "0.5"), (1, "0.5")), objects(2, 1), definition=TICKET)

    answer = tickets(client, depth=500).with_where(OPEN).with_limit(2).with_offset(1).do()

    search, read = (request.read().decode().replace('\\"', "") for request in server.requests)
    assert answer == {"data": {"Get": {"Ticket": [{"n": 1}, {"n": 2}]}}}
    assert "limit:500" in search
    assert "{_additional{id score}}" in search
    assert [word for word in ("depth", "offset") if word in search] == []
    assert [n for n in (1, 2, 3, 5) if uid(n) in read] == [1, 2]
    assert "hybrid" not in read
    assert "valueText:open" in read


def hits_with(name, *values):
    return reply([{name: value, "_additional": {"id": uid(n), "score": "0.5"}} for n, value in enumerate(values)])


def test_a_sorted_page_takes_the_same_two_requests_and_the_server_sorts_nothing():
    definition = httpx.Response(200, json={"class": "Ticket", "properties": typed(n="number", price="number")})
    client, server = client_of(hits_with("price", None, 7, 2, 7), objects(3, 1), definition=definition)

    answer = tickets(client, depth=500).with_sort({"path": ["price"], "order": "desc"}).with_limit(2).do()

    search, read = (request.read().decode() for request in server.requests)
    assert rows_in(answer) == [{"n": 1}, {"n": 3}]
    assert "{price _additional{id score}}" in search
    assert "sort" not in search + read


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ([None, 10, 9.5], [2, 1, 0]),
        ([None, "2024-01-01T00:00:00Z", "2024-01-01T05:00:00+06:00"], [2, 1, 0]),
        (["B", "a", None], [2, 1, 0]),
        ([True, False, None], [2, 1, 0]),
        ([["B"], ["a", "b"], None], [2, 1, 0]),
        ([None, None, None], [0, 1, 2]),
    ],
)
def test_the_values_show_their_type_to_a_key_that_may_not_read_the_class(values, expected):
    client, _ = client_of(hits_with("value", *values), objects(0, 1, 2), definition=HIDDEN_CLASS)

    answer = tickets(client, depth=500).with_sort({"path": ["value"]}).do()

    assert [row["n"] for row in rows_in(answer)] == expected


def test_the_path_of_a_sort_selects_no_other_field():
    client, server = client_of(definition=HIDDEN_CLASS)

    with pytest.raises(QueryValueError, match="give the name of a property"):
        tickets(client, depth=500).with_sort({"path": ["n secret"]}).do()
    assert server.requests == []


@pytest.mark.parametrize("search", ["bm25", "hybrid"])
def test_the_refusal_of_a_sorted_search_names_the_depth(search):
    client, server = client_of(definition=HIDDEN_CLASS)
    query = getattr(client.query.get("Ticket", ["n"]), f"with_{search}")("printer").with_sort({"path": ["n"]})

    with pytest.raises(QueryValueError, match=rf"needs a depth for with_sort, as in with_{search}\(..., depth=1000"):
        query.do()
    assert server.requests == []


def test_an_object_that_is_gone_before_the_second_request_is_left_out():
    client, _ = client_of(hits((1, "0.9"), (2, "0.8")), objects(2), definition=TICKET)

    answer = tickets(client, depth=500).with_additional("score").do()

    assert answer["data"]["Get"]["Ticket"] == [{"n": 2, "_additional": {"score": "0.8"}}]


def test_an_empty_page_and_a_page_of_uuids_take_one_request():
    client, server = client_of(hits((1, "0.9")), hits((1, "0.9")), definition=TICKET)
    only_uuids = client.query.get("Ticket").with_additional("id").with_hybrid(**SEARCH, depth=500)

    assert tickets(client, depth=500).with_offset(1).do()["data"]["Get"]["Ticket"] == []
    assert only_uuids.do()["data"]["Get"]["Ticket"] == [{"_additional": {"id": uid(1)}}]
    assert len(server.requests) == 2


def test_a_document_can_have_a_depth_beside_other_queries_with_aliases_and_fragments(client):
    search = 'hybrid: {query: "printer", vector: [1.0, 0.0], depth: 110}'
    text = f"""{{
        Get {{ last: Ticket({search}, offset: 109) {{ ...number }} first: Ticket(limit: 1, where: {{
            path: ["n"], operator: Equal, valueNumber: 0}}) {{ ...number }} }}
        Aggregate {{ Ticket({search}, objectLimit: 105) {{ all: meta {{ count }} }} }}
    }} fragment number on Ticket {{ number: n }}"""

    for each in client, client.with_options(repairs=False):
        data = each.query.raw(text)["data"]
        assert data["Get"]["first"] == [{"number": 0}]
        assert [list(row) for row in data["Get"]["last"]] == [["number"]]
        assert data["Aggregate"] == {"Ticket": [{"all": {"count": 105}}]}


def test_the_error_of_a_search_has_the_path_of_the_users_query(client):
    answer = client.query.aggregate("Ticket").with_hybrid(**SEARCH, depth=10_001).with_meta_count().do()

    assert answer["data"] == {"Aggregate": {"Ticket": None}}
    assert [error["path"] for error in answer["errors"]] == [["Aggregate", "Ticket"]]


def test_schema_validation_accepts_a_depth_and_still_checks_the_search():
    client = weaviate.Client(":memory:", additional_config=weaviate.Config(validation="schema"))
    client.data_object.create({"subject": "printer"}, "Ticket", vector=[1.0, 0.0])
    count = client.query.aggregate("Ticket").with_meta_count()

    answer = count.with_hybrid(**SEARCH, fusion_type="rankedFusion", depth=10).do()

    assert answer["data"]["Aggregate"]["Ticket"] == [{"meta": {"count": 1}}]
    assert client.query.get("Ticket", ["subject"]).with_bm25("printer", depth=10).do()["data"]["Get"]["Ticket"]
    with pytest.raises(QueryValueError, match="has no property subjekt"):
        count.copy().with_hybrid(**SEARCH, properties=["subjekt"], depth=10).do()


@pytest.mark.parametrize(
    ("name", "add"),
    [
        ("after", lambda query: query.with_after(uid(1))),
        ("groupBy", lambda query: query.with_group_by(["status"], 2, 2)),
        ("mmr", lambda query: query.with_mmr(3)),
    ],
)
def test_clauses_that_do_not_fit_a_depth_raise_before_anything_is_sent(name, add):
    client, server = client_of(definition=HIDDEN_CLASS)

    with pytest.raises(QueryValueError, match=f"depth can't be combined with {name}: "):
        add(tickets(client, depth=500)).do()
    assert server.requests == []


@pytest.mark.parametrize(("method", "value"), [("with_bm25", "desk"), ("with_near_vector", [1.0, 0.0])])
def test_a_second_search_beside_a_depth_raises_before_anything_is_sent(method, value):
    client, server = client_of(definition=HIDDEN_CLASS)

    with pytest.raises(QueryValueError, match="the server runs only one search"):
        getattr(tickets(client, depth=500), method)(value).do()
    assert server.requests == []


def test_a_depth_is_a_positive_integer_or_none(client):
    assert tickets(client, depth=None).build() == tickets(client).build()
    with pytest.raises(QueryValueError, match=r"hybrid\.depth is 0"):
        tickets(client, depth=0)
    with pytest.raises(QueryTypeError, match=r"hybrid\.depth must be int"):
        client.query.raw('{Get{Ticket(hybrid:{query:"printer" depth:1.5}){n}}}')


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_depth_that_the_server_has_cut_in_silence_warns():
    client, _ = client_of(hits(*((n, "1") for n in range(10_000))))

    with pytest.warns(UserWarning, match="has the depth 20,000, but the server returned only 10,000"):
        client.query.get("Ticket").with_additional("id").with_hybrid("printer", alpha=0, depth=20_000).do()


def test_a_keyword_search_is_sent_to_its_depth_for_every_page():
    client, server = client_of(hits((3, "0.9"), (2, "0.5"), (1, "0.5")), objects(2), definition=TICKET)

    answer = client.query.get("Ticket", ["n"]).with_bm25("printer", depth=500).with_offset(2).with_limit(5).do()

    search, _ = (request.read().decode().replace('\\"', "") for request in server.requests)
    assert answer == {"data": {"Get": {"Ticket": [{"n": 2}]}}}
    assert "Ticket(limit:500 bm25:{query:printer})" in search


def test_the_depth_of_a_keyword_search_is_checked_like_that_of_a_hybrid_search(client):
    query = client.query.get("Ticket", ["n"])
    with_depth = query.copy().with_bm25("printer", depth=5)

    assert query.copy().with_bm25("printer", depth=None).build() == query.copy().with_bm25("printer").build()
    assert query.copy().with_argument("bm25", {"query": "printer", "depth": 5}).build() == with_depth.build()
    assert len(client.query.raw(with_depth.build())["data"]["Get"]["Ticket"]) == 5
    with pytest.raises(QueryValueError, match=r"bm25\.depth is 0"):
        query.with_bm25("printer", depth=0)
    with pytest.raises(QueryValueError, match="depth can't be combined with groupBy"):
        with_depth.with_group_by(["status"], 2, 2).do()


def test_a_hybrid_aggregate_warns_unless_its_count_shows_that_nothing_was_cut(client):
    search = client.query.aggregate("Ticket").with_hybrid(**SEARCH)
    search.copy().with_meta_count().with_object_limit(100).do()
    client.query.aggregate("Ticket").with_hybrid("desk", alpha=0, vector=[1.0, 0.0]).with_meta_count().do()

    for query in search.copy().with_meta_count(), search.copy().with_fields("n { mean }"):
        with pytest.warns(UserWarning, match="only the best 100 results"):
            query.do()
