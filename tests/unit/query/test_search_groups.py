"""The requests and warnings of a keyword search that is grouped by a number, and the rows of typed groups."""

import dataclasses

import httpx
import pytest

import weaviate
from tests.support.definitions import prop, uid
from tests.support.paths import SCHEMA
from tests.support.stand_ins import client_of
from tests.typing.typed_library import Article, Author
from weaviate.exceptions import QueryValueError
from weaviate.local import ProductionWarning

CHUNK = httpx.Response(200, json={"class": "Chunk", "properties": [prop("text", "text"), prop("page", "int")]})
FORBIDDEN = httpx.Response(403, json={"error": [{"message": "forbidden"}]})


def reply(*rows):
    return httpx.Response(200, json={"data": {"Get": {"Chunk": rows}}})


def grouped(client, by):
    return client.query.get("Chunk").with_bm25("tides").with_group_by([by], 2, 2).with_additional("group { count }")


def counts(query):
    return [row["_additional"]["group"]["count"] for row in query.do()["data"]["Get"]["Chunk"]]


def test_the_client_groups_a_search_by_a_number():
    results = ({"page": page, "_additional": {"id": uid(n)}} for n, page in enumerate([4, 7, 4, 9, 4]))
    client, _ = client_of(reply(*results), definition=CHUNK)

    assert counts(grouped(client, "page")) == [2, 1]


def test_groups_that_would_pay_for_every_result_are_refused_with_a_way_that_works():
    client, _ = client_of(reply(), definition=CHUNK)

    with pytest.raises(QueryValueError, match="Store its value in a text or uuid property"):
        grouped(client, "page").with_generate("Sum up {text}").do()


def test_no_groups_warn_if_the_class_may_not_be_read():
    client, _ = client_of(reply(), reply({"_additional": {"id": uid(0)}}), definition=FORBIDDEN)

    with pytest.warns(UserWarning, match="groups of a keyword or hybrid search was left out"):
        assert counts(grouped(client, "page")) == []


@pytest.mark.filterwarnings("error")
def test_a_search_without_results_does_not_warn_if_the_class_may_not_be_read():
    client, _ = client_of(reply(), definition=FORBIDDEN)

    assert counts(grouped(client, "text")) == []


def test_a_hybrid_search_is_not_embedded_again_to_decide_on_a_warning():
    client, server = client_of(reply(), definition=FORBIDDEN)

    client.query.get("Chunk", ["text"]).with_hybrid("tides").with_group_by(["text"], 2, 2).do()

    assert "hybrid" not in server.bodies[-1]["query"]


def test_a_key_that_may_not_follow_the_reference_gets_the_plain_answer_and_a_warning():
    definition = httpx.Response(200, json={"class": "Chunk", "properties": [prop("document", "Document")]})
    client, _ = client_of(FORBIDDEN, reply(), definition=definition)

    with pytest.warns(UserWarning, match="groups of a keyword or hybrid search was left out"):
        assert counts(grouped(client, "document")) == []


def test_the_client_groups_by_a_large_integer_and_warns_about_one_in_a_list():
    with weaviate.Client(":memory:", additional_config=weaviate.Config(query_api="graphql")) as client:
        properties = [prop("text", "text"), prop("time", "int"), prop("times", "int[]")]
        client.schema.create_class({"class": "Chunk", "properties": properties})
        for time in 2**40, None:
            client.data_object.create({"text": "tides", "time": time, "times": time and [time, 1]}, "Chunk")

        assert counts(grouped(client, "time")) == [1]
        with pytest.warns(UserWarning, match="integers beyond 32 bits"):
            assert counts(grouped(client, "times")) == [1]


def test_local_mode_warns_if_it_gets_the_search_without_the_workaround(client):
    client.data_object.create({"text": "tides", "page": 1}, "Chunk")

    with pytest.warns(ProductionWarning, match="finds no groups") as caught:
        assert counts(grouped(client.with_options(repairs=False), "page")) == [1]

    assert caught[0].filename == __file__


@pytest.fixture(params=["auto", "graphql"])
def library(request):
    """Three articles, in the order of their scores and distances. Ada wrote the first two."""
    with weaviate.Client(":memory:", additional_config=weaviate.Config(query_api=request.param)) as client:
        client.schema.create(SCHEMA)
        ada, bob = Author(name="Ada"), Author(name="Bob")
        for author in ada, bob:
            client.data_object.create(author)
        for n, (title, author) in enumerate([("Tides", ada), ("Spring tides", ada), ("The lowest neap tides", bob)]):
            article = Article(title=title, word_count=n, has_authors=[author])
            client.data_object.create(article, uuid=uid(n), vector={"body_vector": [1, n]})
        yield client


def test_a_typed_group_is_its_best_hit(library):
    query = library.query.get(Article, [Article.title, Article.has_authors.on(Author).name])

    best = query.with_bm25("tides").with_group_by([Article.has_authors], 5, 5).do()

    assert [(row.title, row.has_authors[0].name, str(row.uuid)) for row in best] == [
        ("Tides", "Ada", uid(0)),
        ("The lowest neap tides", "Bob", uid(2)),
    ]
    assert best[0].additional.group is None


def test_the_hits_of_a_typed_group_have_only_their_own_selection(library):
    query = library.query.get(Article).with_near_vector([1, 0], target="body_vector")
    query.with_additional([Article.additional.distance, Article.additional.group(Article.word_count)])

    first, second = query.with_group_by([Article.has_authors], 5, 5).do()

    assert (first.title, second.title) == ("Tides", "The lowest neap tides")
    assert second.additional.distance == second.additional.group.hits[0].additional.distance > 0
    assert [hit.word_count for hit in first.additional.group.hits] == [0, 1]
    assert first.additional.group.hits[0].to_dict().keys() == {"wordCount", "_additional"}


def test_a_typed_group_becomes_an_object_of_a_result_class(library):
    @dataclasses.dataclass
    class Hit:
        id: str
        title: str

    query = library.query.get(Article).with_hybrid("tides", vector=[1, 0], target="body_vector")

    hits = query.with_group_by([Article.has_authors], 5, 1).into(Hit).do()

    assert hits == [Hit(uid(0), "Tides"), Hit(uid(2), "The lowest neap tides")]


def test_the_value_of_a_group_by_a_reference_is_its_beacon(library):
    query = library.query.get(Article, [Article.has_authors, Article.additional.group(Article.title)])
    counts = library.query.aggregate(Article).with_group_by_filter([Article.has_authors]).with_meta_count()

    rows = query.with_bm25("tides").with_group_by([Article.has_authors], 5, 1).do()

    beacons = [f"weaviate://localhost/Author/{row.has_authors[0].uuid}" for row in rows]
    assert [row.additional.group[Article.has_authors] for row in rows] == beacons
    assert [row[Article.has_authors] for row in counts.do()] == beacons


@pytest.fixture(params=["auto", "graphql"])
def paying(request):
    """A client whose models record their calls in `calls`, with one chunk."""
    calls = []

    def embed(texts):
        calls.append(texts)
        return [[1.0, 0.0] for _ in texts]

    def generate(prompt):
        calls.append(prompt)
        return "short"

    def rerank(query, texts):
        calls.append(query)
        return [1.0 for _ in texts]

    config = weaviate.Config(query_api=request.param)
    with weaviate.Client(
        ":memory:", vectorizer=embed, generator=generate, reranker=rerank, additional_config=config
    ) as client:
        properties = [prop("text", "text"), prop("page", "int"), prop("place", "geoCoordinates"), prop("next", "Chunk")]
        client.schema.create_class({"class": "Chunk", "vectorizer": "text2vec-openai", "properties": properties})
        client.data_object.create({"text": "tides", "page": 1}, "Chunk", uid(0))
        calls.clear()
        yield client, calls


@pytest.mark.parametrize(
    "ask",
    [
        lambda client: grouped(client, "next").with_generate("Shorten {text}"),
        lambda client: grouped(client, "page").with_generate(grouped_task="Sum up"),
        lambda client: grouped(client, "page").with_rerank("text", "tides"),
        lambda client: grouped(client, "text").copy().with_group_by(["text", "page"], 2, 2).with_generate("Say {text}"),
        lambda client: client.query.get("Chunk", ["text"]).with_hybrid("tides").with_group_by(["place"], 2, 2),
    ],
    ids=["generate", "grouped task", "rerank", "two properties", "embed"],
)
def test_a_search_that_can_have_no_groups_calls_no_model(paying, ask):
    client, calls = paying

    with pytest.raises(QueryValueError, match="Store its value in a text or uuid property"):
        ask(client).do()

    assert calls == []


def test_groups_by_a_misspelled_property_fail_and_call_no_model(paying):
    client, calls = paying

    answer = grouped(client, "txt").with_generate("Shorten {text}").do()

    assert "txt" in answer["errors"][0]["message"]
    assert calls == []


def test_groups_by_a_text_call_the_model_although_it_was_a_number_a_moment_ago(paying):
    client, calls = paying
    assert counts(grouped(client, "page")) == [1]
    client.rest.schema.objects_delete("Chunk")
    client.rest.schema.objects_create(body={"class": "Chunk", "vectorizer": "none"})
    client.rest.objects.create(body={"class": "Chunk", "properties": {"text": "tides", "page": "iv"}})

    assert counts(grouped(client, "page").with_generate("Shorten {text}")) == [1]
    assert calls == ["Shorten tides"]
