"""The pages, the total and the facets of a search with a depth, and the warnings for those that servers cut."""

import random
from collections import Counter

import pytest

import weaviate
from tests.support import definitions
from tests.support.definitions import prop, uid
from tests.support.servers import NEWEST, since
from weaviate._core.arguments import release_numbers
from weaviate._core.server_faults import has_change
from weaviate.exceptions import QueryValueError

pytestmark = pytest.mark.not_for("file", "reopened", "http", "http_without_graphql", reason="the same as other forms")
ON_FEWER_SERVERS = pytest.mark.not_for("1.30", NEWEST, reason="the same as the other servers")
OBJECTS = 260
OPEN = {"path": ["status"], "operator": "Equal", "valueText": "open"}
SEARCH = {"query": "printer", "vector": [1.0, 0.5, 0.0, 0.0], "alpha": 0.5}


@pytest.fixture
def name(client, make_class):
    """Tickets of one tenant. Many have equal keyword scores, and 60 have the keyword only in their note."""
    properties = (
        prop("subject", "text"),
        prop("note", "text"),
        prop("status", "text"),
        prop("team", "int"),
        prop("n", "int"),
    )
    name = make_class(*properties, multiTenancyConfig={"enabled": True}, vectorIndexType="flat")
    client.schema.add_class_tenants(name, ["anna"])
    draw = random.Random(1)
    with client.batch(raise_on_error=True) as batch:
        for n in range(OBJECTS):
            texts = {"subject": "printer" + " word" * (n % 9)} if n < 200 else {"subject": "desk", "note": "printer"}
            values = texts | {"status": "closed" if n % 4 == 0 else "open", "team": n % 3, "n": n}
            batch.add_data_object(values, name, uid(n * 97 % OBJECTS), [draw.gauss(0, 1) for _ in range(4)], "anna")
    return name


def ranks_up_to_the_page(client):
    """Return True if both parts of a hybrid search reach the end of its page, and a page beyond the maximum fails."""
    return has_change(release_numbers(client.get_meta()["version"]), ((1, 38, 23), (1, 39, 14), (1, 40, 3)))


def rows(query):
    return definitions.rows(query.with_tenant("anna"))


def pages(query, size, end):
    return [rows(query.copy().with_limit(size).with_offset(offset)) for offset in range(0, end, size)]


def by_score(row):
    return -float(row["_additional"]["score"]), row["_additional"]["id"]


@pytest.mark.stress
@pytest.mark.each_commit
def test_pages_are_the_parts_of_one_ranking_and_the_facets_count_them(client, name):
    tickets = client.query.get(name, ["team", "status"]).with_additional(["id", "score", "explainScore"])
    count = client.query.aggregate(name).with_meta_count()
    searches = [
        (SEARCH, OPEN, 150, 150),
        (SEARCH | {"fusion_type": "rankedFusion"}, None, 1000, OBJECTS),
        (SEARCH | {"alpha": 0, "properties": ["subject"]}, OPEN, 1000, 150),
    ]

    for search, where, depth, expected in searches:
        whole = rows(tickets.copy().with_where(where).with_hybrid(**search).with_limit(depth))
        paged = pages(tickets.copy().with_where(where).with_hybrid(**search, depth=depth), 70, expected + 70)
        total = count.copy().with_where(where).with_hybrid(**search, depth=depth)
        facets = rows(total.copy().with_group_by_filter(["team"]).with_fields("groupedBy { value }"))

        assert [row for page in paged for row in page] == sorted(whole, key=by_score)
        assert rows(total) == [{"meta": {"count": expected}}]
        assert len(whole) == expected
        counts = {int(group["groupedBy"]["value"]): group["meta"]["count"] for group in facets}
        assert counts == Counter(row["team"] for row in whole)


def test_without_a_depth_deep_pages_are_full_and_the_total_is_cut_with_a_warning(client, name, back_end):
    keywords = SEARCH | {"alpha": 0}
    tickets = client.query.get(name, ["team"]).with_hybrid(**keywords).with_limit(20)
    count = client.query.aggregate(name).with_hybrid(**keywords).with_meta_count()
    plain = client.with_options(repairs=False).query.get(name, ["team"]).with_hybrid(**keywords).with_limit(20)

    assert len(rows(tickets.with_offset(90))) == 20
    with pytest.warns(UserWarning, match="only the best 100 results .* depth=1000"):
        total = rows(count.copy())
    with pytest.warns(UserWarning, match="only the best 100 results"):  # the limit hides the sum of the counts
        rows(count.copy().with_group_by_filter(["team"]).with_limit(1))

    is_full = back_end.version == "1.24" or (not back_end.is_local and ranks_up_to_the_page(client))
    assert len(rows(plain.with_offset(90))) == (20 if is_full else 10)
    assert total == [{"meta": {"count": 100}}]


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.since("1.38")
@ON_FEWER_SERVERS
def test_a_distance_autocut_and_a_boost_apply_to_the_whole_ranking(client, name):
    tickets = client.query.get(name, ["team"]).with_additional(["id", "score"])
    near = SEARCH | {"max_vector_distance": 1.0}
    boost = {"conditions": [{"filter": OPEN}], "weight": 0.7}

    for query, search in (
        (tickets, near),
        (tickets.copy().with_autocut(9), SEARCH),
        (tickets.copy().with_boost(boost), SEARCH),
    ):
        whole = rows(query.copy().with_hybrid(**search).with_limit(200))
        paged = pages(query.copy().with_hybrid(**search, depth=200), 70, 210)
        assert [row for page in paged for row in page] == sorted(whole, key=by_score) != []

    within = rows(tickets.with_hybrid(**near, depth=1000).with_limit(1000))
    total = rows(client.query.aggregate(name).with_hybrid(**near, depth=1000).with_meta_count())
    assert 100 < len(within) == total[0]["meta"]["count"] < OBJECTS


@ON_FEWER_SERVERS
def test_keyword_and_hybrid_pages_order_equal_scores_alike_with_a_depth(client, name):
    tickets = client.query.get(name, ["n"])

    ranked = pages(tickets.copy().with_bm25("printer", ["subject"], depth=1000), 5, 20)
    by_hybrid = pages(tickets.with_hybrid("printer", alpha=0, properties=["subject"], depth=1000), 5, 20)

    assert len({row["n"] for page in ranked for row in page}) == 20
    assert by_hybrid == ranked


def test_keyword_pages_are_the_parts_of_one_ranking_and_the_total_counts_them(client, name):
    tickets = client.query.get(name, ["n"]).with_additional(["id", "score"]).with_where(OPEN)
    total = client.query.aggregate(name).with_meta_count().with_where(OPEN)

    for depth, expected in (90, 90), (1000, 195):
        whole = rows(tickets.copy().with_bm25("printer").with_limit(depth))
        paged = pages(tickets.copy().with_bm25("printer", depth=depth), 70, expected + 70)

        assert [row for page in paged for row in page] == sorted(whole, key=by_score)
        assert rows(total.copy().with_bm25("printer", depth=depth)) == [{"meta": {"count": expected}}]
        assert len(whole) == expected


def test_keyword_pages_need_no_target_in_a_class_with_named_vectors(client, make_class):
    own = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}
    name = make_class(prop("subject", "text"), vectorizer=None, vectorConfig={"subject": own, "note": own})
    for n, subject in enumerate(["printer", "printer jam", "desk"]):
        client.data_object.create({"subject": subject}, name, uid(n))

    answer = client.query.get(name, ["subject"]).with_bm25("printer", depth=100).with_offset(1).do()

    assert answer == {"data": {"Get": {name: [{"subject": "printer jam"}]}}}


@ON_FEWER_SERVERS
def test_later_pages_with_autocut_or_groups_are_refused(client, name):
    def queries(client):
        near = client.query.get(name, ["n"]).with_near_vector(SEARCH["vector"]).with_limit(60)
        return near.copy().with_autocut(1), near.with_group_by(["team"], 3, 1).with_additional("group { count }")

    cut, grouped = queries(client)
    plain_cut, _ = queries(client.with_options(repairs=False))

    assert len(rows(cut.with_offset(0))) < 60
    assert len(rows(grouped.with_offset(0))) == 3
    assert rows(plain_cut.with_offset(60))  # although the first page has ended at the jump
    with pytest.raises(QueryValueError, match=r"offset 60 is refused: .* applies autocut to each page"):
        rows(cut.with_offset(60))
    with pytest.raises(QueryValueError, match="groups other objects for each page"):
        rows(grouped.with_offset(1))


@pytest.mark.filterwarnings("ignore:.*as it was written in a REST batch")
def test_a_page_and_the_total_have_objects_whose_uuids_were_written_in_other_spellings(client, make_class):
    name = make_class(prop("subject", "text"), prop("n", "int"), multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, ["anna"])
    spellings = [uid(0xA), uid(0xB).upper(), uid(0xC).replace("-", "")]
    objects = [
        {"class": name, "tenant": "anna", "id": uuid, "properties": {"subject": "printer", "n": n}}
        for n, uuid in enumerate(spellings)
    ]
    client.rest.batch.objects_create(body={"objects": objects})
    search = {"query": "printer", "alpha": 0, "depth": 100}

    assert rows(client.query.get(name, ["n"]).with_hybrid(**search)) == [{"n": 0}, {"n": 1}, {"n": 2}]
    assert rows(client.query.aggregate(name).with_hybrid(**search).with_meta_count()) == [{"meta": {"count": 3}}]


@pytest.mark.parametrize("version", since("1.39", usually=["1.39", NEWEST]))
def test_keywords_that_stop_at_a_lowered_maximum_fail_or_warn_on_the_last_page(server, version):
    with weaviate.Client(server(version, env={"QUERY_MAXIMUM_RESULTS": "110"}).url) as client:
        client.batch.import_objects([{"subject": "printer" if n else "desk"} for n in range(120)], "Ticket")
        tickets = client.query.get("Ticket", ["subject"]).with_limit(100)
        search = tickets.copy().with_hybrid("printer", alpha=0, depth=1000)

        first_page = search.do()
        if ranks_up_to_the_page(client):
            assert "query maximum results exceeded" in str(first_page["errors"])
        else:
            with pytest.warns(UserWarning, match="returned only 110 results"):
                search.with_offset(100).do()
        assert "query maximum results exceeded" in str(tickets.with_bm25("printer", depth=1000).do()["errors"])


def test_a_vector_search_has_one_ranking_for_its_pages_and_its_total(client, name):
    tickets = client.query.get(name, ["n"]).with_where(OPEN)
    expected = rows(tickets.copy().with_near_vector(SEARCH["vector"]).with_limit(25))
    total = client.query.aggregate(name).with_where(OPEN).with_fields("n { count sum }").with_tenant("anna")

    found = pages(tickets.with_near_vector(SEARCH["vector"], depth=25), 10, 40)
    [metrics] = total.with_near_vector(SEARCH["vector"], depth=25).do()["data"]["Aggregate"][name]

    assert found == [expected[:10], expected[10:20], expected[20:], []]
    assert metrics["n"] == {"count": 25, "sum": sum(row["n"] for row in expected)}
