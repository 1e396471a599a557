"""The shortcuts of the workarounds for pages save requests, and change no answer."""

import json
import re

import pytest

from tests.support.client_fixtures import scripted_client
from tests.support.definitions import rows, typed, uid
from tests.support.stand_ins import DisguisedLocalMode, answer
from weaviate import classes as wv
from weaviate.connect import caches
from weaviate.exceptions import ClassNotFoundError

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")

EVEN = {"path": ["rest"], "operator": "Equal", "valueInt": 0}
FROM_TEN = {"path": ["n"], "operator": "GreaterThanEqual", "valueInt": 10}
CLASS = "GET /v1/schema/Offer"


class Offer(wv.Model):
    __collection__ = "Offer"

    additional = wv.Additional()
    n = wv.Int("n", required=True)
    rest = wv.Int("rest", required=True)


def create(server, size=12, shards=1):
    """Create the class, with uuids that descend in the order in which the objects are written."""
    client = server.client()
    client.schema.delete_class("Offer")
    properties = typed(n="int", rest="int")
    client.schema.create_class({"class": "Offer", "properties": properties, "shardingConfig": {"desiredCount": shards}})
    offers = [{"id": uid(size - n), "n": n, "rest": n % 2} for n in range(size)]
    client.batch.import_objects(offers, "Offer", uuid="id")


@pytest.fixture
def server():
    server = DisguisedLocalMode(generator=str.upper)
    create(server)
    return server


client = scripted_client(query_api="graphql")


def sent_for(server, call):
    """Return the text of each query that a call sends, and the method and target of its other requests."""
    server.requests.clear()
    call()
    return [
        json.loads(request.content)["query"] if request.content else f"{request.method} {request.target}"
        for request in server.requests
    ]


def even_page(client, selection="n", offset=1):
    return client.query.get("Offer", selection).with_where(EVEN).with_offset(offset).with_limit(3)


def numbers(query):
    return [row["n"] for row in rows(query)]


@pytest.mark.parametrize("api", ["graphql", "search"])
@pytest.mark.parametrize("selection", ["n", "n _additional { id }", "n more: _additional { key: id }"])
def test_a_page_out_of_uuid_order_is_the_only_request(server, selection, api):
    page = even_page(server.client(query_api=api), selection)
    plain = even_page(server.client(query_api=api, repairs=False), selection).do()
    page.do()  # the first query by name reads the class
    server.requests.clear()

    assert page.do() == plain
    assert len(server.requests) == 1


@pytest.mark.parametrize(("offset", "expected"), [(5, [10]), (6, [])], ids=["one row", "no row"])
def test_a_page_in_uuid_order_is_checked_by_the_class_once_a_minute(server, client, offset, expected):
    page = even_page(client, offset=offset)

    assert [sent_for(server, page.do)[:-1] for _ in range(2)] == [[CLASS], []]
    assert numbers(page) == expected


@pytest.mark.parametrize("selection", ["_additional { distance }", "... on Offer { _additional { distance } }"])
def test_no_uuid_is_added_beside_additional_values_that_can_be_null(server, client, selection):
    text = even_page(client, selection).build()

    assert sent_for(server, lambda: client.query.raw(text))[:2] == [CLASS, text]


def test_a_page_that_calls_a_model_is_sent_once_after_the_class_is_read(server, client):
    create(server, shards=3)
    page = even_page(client, "n _additional { id }").with_generate(single_prompt="{n}")

    look_up, query = sent_for(server, page.do)

    assert look_up == CLASS
    assert 'sort:[{path:["_id"]' in query


def test_without_the_class_only_a_page_in_uuid_order_warns(server, client):
    server.answers["/schema/"] = answer(403)

    assert numbers(even_page(client)) == [2, 4, 6]
    server.requests.clear()
    with pytest.warns(UserWarning, match="The workaround for pages in several shards was left out"):
        assert rows(even_page(client, offset=5)) == [{"n": 10}]

    assert [request.method for request in server.requests] == ["POST", "GET"]


def test_without_the_class_a_first_page_is_quiet_and_looks_it_up_once_a_minute(server, client):
    for n, uuid in (20, uid(20)), (22, uid(22)):
        client.data_object.create({"n": n, "rest": 2}, "Offer", uuid)
    server.answers["/schema/"] = answer(403)
    client = server.client(query_api="graphql")
    filtered = client.query.get(Offer).with_where(Offer.rest == 2).with_limit(2)
    newest = client.query.get(Offer).with_sort(Offer.n.desc()).with_limit(2)

    assert [sent_for(server, query.do).count(CLASS) for query in (filtered, filtered, newest)] == [1, 0, 0]
    assert [offer.n for offer in (*filtered.do(), *newest.do())] == [20, 22, 22, 20]


def test_a_page_before_the_class_exists_does_not_hide_its_shards(server, client):
    server.client().schema.delete_class("Offer")
    newest = client.query.get(Offer).with_sort(Offer.rest.desc()).with_limit(2)
    with pytest.raises(ClassNotFoundError):
        newest.do()
    create(server, shards=3)

    assert '{path:["_id"]' in sent_for(server, newest.do)[-1]


def test_a_first_page_that_no_page_can_follow_is_the_only_request(server):
    create(server, shards=3)
    query = server.client(query_api="graphql").query.get(Offer).with_limit(2)
    short = query.copy().with_where(Offer.n == 3)
    listed = query.with_where({"path": ["id"], "operator": "ContainsAny", "valueText": [uid(1), uid(2)]})

    assert [len(sent_for(server, each.do)) for each in (short, listed)] == [1, 1]


def test_unsorted_pages_of_all_ranges_share_one_sample(server, client):
    def page(lowest):
        return client.query.get("Offer", "n").with_where(FROM_TEN | {"valueInt": lowest}).with_limit(3)

    assert [samples_in(sent_for(server, page(lowest).do)) for lowest in (1, 2)] == [1, 0]


@pytest.mark.parametrize(("offset", "limits"), [(0, [25]), (20, [25, 100]), (100, [25, 100, 400, 20])])
def test_a_page_of_a_pattern_reads_only_the_first_matches(server, client, offset, limits):
    client.batch.import_objects([{"code": f"c{n}"} for n in range(130)], "Part")
    pattern = {"path": ["code"], "operator": "Like", "valueText": "c*"}

    sent = sent_for(server, client.query.get("Part", "code").with_where(pattern).with_limit(20).with_offset(offset).do)

    assert [int(limit) for limit in re.findall(r"limit:(\d+)", "".join(sent))] == limits


def counts_in(sent):
    return sum(each.startswith("{Aggregate") for each in sent)


def test_several_shards_are_counted_once_a_minute(server, client, monkeypatch):
    create(server, shards=3)
    page = even_page(client, offset=5)

    assert counts_in(sent_for(server, page.do)) == 1
    assert len(sent_for(server, page.do)) == 1
    monkeypatch.setattr(caches, "MEMORY_SECONDS", 0)
    assert counts_in(sent_for(server, page.do)) == 1


def test_another_key_counts_for_itself(server, client):
    create(server, shards=3)
    even_page(client, offset=5).do()
    other = client.with_options(headers={"Authorization": "Bearer other"})

    assert counts_in(sent_for(server, even_page(other, offset=5).do)) == 1


def test_a_stale_count_changes_no_page(server, client):
    create(server, shards=3)
    server.answers["Aggregate"] = answer(200, {"data": {"Aggregate": {"Offer": [{"meta": {"count": 10**6}}]}}})
    even_page(client, offset=5).do()
    server.answers.clear()

    assert [numbers(even_page(client, offset=offset)) for offset in (0, 3, 6)] == [[10, 8, 6], [4, 2, 0], []]


def from_ten(client, sorted_by):
    query = client.query.get("Offer", ["n", "rest"]).with_where(FROM_TEN)
    return query.with_sort({"path": [sorted_by], "order": "desc"}).with_limit(3)


def samples_in(sent):
    return sum("limit:400" in each for each in sent)


def test_a_range_sorted_by_another_property_is_sampled_once_a_minute(server, client, monkeypatch):
    create(server, size=20)
    page = from_ten(client, "rest")

    assert [samples_in(sent_for(server, page.do)) for _ in range(2)] == [1, 0]
    monkeypatch.setattr(caches, "MEMORY_SECONDS", 0)
    assert samples_in(sent_for(server, page.do)) == 1


def test_a_slow_range_is_logged_once_and_then_never_sampled(server, client, monkeypatch, caplog):
    create(server, size=400)
    server.answers["offset:9999"] = answer(200, {"data": {"Get": {"Offer": [{"_additional": {"id": uid(1)}}]}}})
    monkeypatch.setattr(caches, "MEMORY_SECONDS", 0)
    page = from_ten(client, "rest")

    assert [samples_in(sent_for(server, page.do)) for _ in range(2)] == [1, 0]
    (line,) = caplog.messages
    assert "at least 10,000 objects" in line
    assert "indexRangeFilters on n" in line
    assert 'See "Slow queries"' in line


def test_an_ascending_sort_of_a_range_is_sent_as_it_is(server, client):
    query = client.query.get("Offer", "n _additional { id }").with_where(FROM_TEN).with_sort({"path": ["n"]})
    query.with_limit(3).do()

    assert sent_for(server, query.do) == [query.build()]


@pytest.mark.parametrize(("operator", "counts"), [("Equal", 0), ("NotEqual", 1)])
def test_only_a_negated_filter_is_counted_for_the_log(server, client, caplog, operator, counts):
    query = (
        client.query.get("Offer", "n")
        .with_where(EVEN | {"operator": operator})
        .with_sort({"path": ["n"], "order": "desc"})
    )

    assert counts_in(sent_for(server, query.do)) == counts
    assert caplog.messages == []


def test_the_look_up_for_the_log_is_one_request_if_it_finds_nothing(server):
    query = server.client().query.get("Offer", "n").with_where(EVEN).with_sort({"path": ["n"], "order": "desc"})
    server.requests.clear()

    query.do()

    # The page, the lookup, and the objects without a value.
    assert [request.target.rpartition("/")[2] for request in server.requests] == ["Offer", "Search", "Search", "Search"]


def test_a_failed_sample_does_not_stop_the_workaround_for_a_sorted_range(server, client):
    create(server, size=20)
    server.answers["limit:400"] = answer(403)

    assert "operator:Or" in sent_for(server, from_ten(client, "rest").do)[-1]


@pytest.mark.parametrize(("size", "expected"), [(60, [59, 58, 57]), (14, [13, 12, 11]), (12, [11, 10]), (2, [])])
def test_the_highest_values_of_a_range_take_one_look_up(server, client, size, expected):
    create(server, size=size)
    page = from_ten(client, "n")

    assert numbers(page) == expected
    assert len(sent_for(server, page.do)) == 2


def test_a_page_is_full_although_the_look_up_has_put_its_end_too_high(server, client):
    create(server, size=60)
    server.answers["offset:3"] = answer(200, {"data": {"Get": {"Offer": [{"n": 59}]}}})

    assert numbers(from_ten(client, "n")) == [59, 58, 57]
