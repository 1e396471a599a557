"""Generative search and reranking, by GraphQL and by messages."""

import re

import pytest

import weaviate
from weaviate.local import echo_generator, serve

ARTICLES = [{"title": "Bread & salt", "year": 1962}, {"title": "The sea", "tags": ["a", "b"]}, {"title": "Sea tides"}]
TASK = 'generate(groupedResult: {task: "Compare", properties: ["title"]}) {groupedResult}'
RERANK = 'rerank(property: "title", query: "sea tides") { score }'


def articles(client):
    for number, article in enumerate(ARTICLES):
        client.data_object.create(article, "Article", vector=[1, number])
    return client.query.get("Article", ["title"]).with_near_vector({"vector": [1, 0]})


def additional(query, name):
    return [(row["_additional"] or {}).get(name) for row in query.do()["data"]["Get"]["Article"]]


@pytest.fixture(params=["graphql", "search"])
def served(request):
    config = weaviate.Config(query_api=request.param)
    with serve(grpc_port=None) as server, weaviate.Client(server.url, additional_config=config) as client:
        yield client


@pytest.fixture
def query(served):
    return articles(served)


def test_a_server_returns_the_filled_prompts(query):
    generated = additional(query.with_limit(2).with_generate("Explain {title}", "Compare"), "generate")

    assert [each["singleResult"] for each in generated] == ["Explain Bread & salt", "Explain The sea"]
    assert generated[0]["groupedResult"] == (
        r'Compare: [{"title":"Bread \u0026 salt","year":"1962"},{"tags":"[\"a\",\"b\"]","title":"The sea"}]'
    )


def test_a_task_gets_the_chosen_properties(query):
    generated = additional(query.with_generate(grouped_task="When?", grouped_properties=["year"]), "generate")

    assert generated[0]["groupedResult"] == 'When?: [{"year":"1962"}]'


def test_reranking_sorts_the_page(query):
    rows = query.with_limit(2).with_additional(RERANK).do()["data"]["Get"]["Article"]

    assert [(row["title"], row["_additional"]["rerank"]) for row in rows] == [
        ("The sea", [{"score": 0.5}]),
        ("Bread & salt", [{"score": 0}]),
    ]


@pytest.mark.parametrize(
    ("arguments", "error"),
    [
        ('property: "title"', "needs a query"),
        ('property: "title", query: " "', "needs a query"),
        ('property: "tags", query: "sea"', r"has the type text\[\]"),
        ('property: "year", query: "sea"', "has the type number"),
        ('property: "missing", query: "sea"', "no property 'missing'"),
    ],
)
def test_a_rerank_needs_a_query_and_a_text(served, arguments, error):
    articles(served)

    (found,) = served.query.raw(f"{{Get {{Article {{_additional {{rerank({arguments}) {{score}}}}}}}}}}")["errors"]

    assert re.search(error, found["message"])


def first_group(client, search, module):
    articles(client)
    group_by = 'groupBy: {path: ["title"], groups: 1, objectsPerGroup: 1}'
    fields = f"_additional {{group {{hits {{title}}}} {module}}}"
    (row,) = client.query.raw(f"{{Get {{Article({search}, {group_by}) {{{fields}}}}}}}")["data"]["Get"]["Article"]
    return row["_additional"]


@pytest.mark.parametrize(
    ("search", "objects"),
    [
        ('bm25: {query: "sea tides"}', '[{"title":"Sea tides"},{"title":"The sea"}]'),
        ('hybrid: {query: "sea tides", vector: [1, 2]}', '[{"title":"Sea tides"}]'),
        ("nearVector: {vector: [1, 2]}", '[{"title":"Sea tides"}]'),
    ],
)
def test_only_a_keyword_search_runs_its_task_before_it_groups(served, search, objects):
    assert first_group(served, search, TASK)["generate"] == {"groupedResult": f"Compare: {objects}"}


@pytest.mark.parametrize(
    ("search", "title", "score"),
    [
        ('bm25: {query: "bread salt sea"}', "Sea tides", 1),
        ('hybrid: {query: "bread salt sea", vector: [1, 0]}', "Bread & salt", 0),
    ],
)
def test_only_a_keyword_search_reranks_before_it_groups(served, search, title, score):
    assert first_group(served, search, RERANK) == {"group": {"hits": [{"title": title}]}, "rerank": [{"score": score}]}


def test_the_task_of_a_grouped_keyword_search_ignores_the_order_of_the_reranker(served):
    group = first_group(served, 'bm25: {query: "bread salt tides"}', f"{RERANK} {TASK}")

    assert group["group"]["hits"] == [{"title": "Sea tides"}]
    assert group["generate"]["groupedResult"] == r'Compare: [{"title":"Bread \u0026 salt"},{"title":"Sea tides"}]'


def test_an_object_without_the_property_has_an_error_of_its_own():
    query = articles(weaviate.Client(":memory:", generator=echo_generator))

    first, second, _ = additional(query.with_generate("In {year}"), "generate")

    assert first == {"singleResult": "In 1962", "error": None}
    assert second["singleResult"] is None
    assert "'year'" in second["error"]


@pytest.mark.parametrize(
    ("functions", "message"),
    [
        ({}, "pass a function as reranker="),
        ({"reranker": lambda query, texts: [1]}, "for each of 3 texts"),
        ({"reranker": lambda query, texts: 1 / 0}, "ZeroDivisionError"),
        ({"reranker": lambda query, texts: map(len, texts)}, "pass a function as generator="),
        ({"reranker": lambda query, texts: map(len, texts), "generator": len}, "must return a string, not int"),
    ],
)
def test_a_missing_or_failing_function_is_named(functions, message):
    query = articles(weaviate.Client(":memory:", **functions))

    assert message in str(query.with_additional(RERANK).with_generate("{title}").do())


def test_wrong_arguments_are_refused_at_once():
    with pytest.raises(TypeError, match="generator must be a function, str was given"):
        weaviate.Client(":memory:", generator="a-model")
    with pytest.raises(TypeError, match="reranker is only for local mode"):
        weaviate.Client("http://127.0.0.1:1", reranker=max)
