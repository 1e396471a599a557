"""Both query APIs of a real server: equal answers, and a client that follows the server's settings."""

import time
from contextlib import ExitStack

import pytest

import weaviate
from tests.programs.explore import compare, explored
from tests.search import library, modules
from tests.search.comparison import Server
from tests.support.servers import NEWEST
from tests.support.stand_ins import exchange_with
from weaviate.exceptions import QueryValueError, UnexpectedStatusCodeException

QUERY = "{Get{Article{title}}}"
TASK = 'generate(groupedResult: {task: "Sum up", properties: ["title"]}) {groupedResult}'


@pytest.fixture(scope="module")
def filled(server):
    with modules.serving() as url:
        started = server(NEWEST, modules.environment(url))
        library.load(exchange_with(started.url), url)
        yield Server(started.url)


def test_both_apis_give_equal_answers(filled):
    outcomes = []

    def visit(query):
        if len(outcomes) == 150:
            raise KeyboardInterrupt
        outcomes.append((compare(filled, query), query))

    explored(visit, 1)

    assert [each for each in outcomes if each[0].startswith("different")] == []
    assert sum(outcome.startswith("equal") for outcome, _ in outcomes) > 100


def test_an_object_without_the_multi_vector_is_not_within_a_certainty(filled):
    near = '{vector: [[1, 1], [0, 1]], certainty: 0.25, targetVectors: ["many"]}'
    where = f'{{path: ["id"], operator: LessThanEqual, valueText: "{library.uid(402)}"}}'
    query = f"{{Get {{Photo(nearVector: {near}, where: {where}) {{_additional {{id}}}}}}}}"

    assert len(filled.ask_messages(query)["data"]["Get"]["Photo"]) == 2
    assert compare(filled, query) == "equal"


def first_group(ask, search, module, by="title"):
    group_by = f'groupBy: {{path: ["{by}"], groups: 1, objectsPerGroup: 1}}'
    fields = f"_additional {{group {{hits {{title}}}} {module}}}"
    (row,) = ask(f"{{Get {{Scene({search}, {group_by}) {{{fields}}}}}}}")["data"]["Get"]["Scene"]
    return row["_additional"]


@pytest.mark.parametrize(("page", "count"), [("", 12), ("limit: 3, offset: 1", 3), ("autocut: 1", 1)])
def test_the_task_of_a_grouped_keyword_search_reads_all_results(filled, page, count):
    search = f'bm25: {{query: "scene xx"}} {page}'

    group = first_group(filled.ask_messages, search, TASK)

    assert group["generate"]["groupedResult"].count('"title"') == count
    assert group == first_group(filled.ask_graphql, search, TASK)


def test_the_groups_of_a_keyword_search_outlast_a_failed_task(filled):
    task = 'generate(groupedResult: {task: "fail"}) {error}'

    group = first_group(filled.ask_messages, 'bm25: {query: "scene xx"}', task)

    assert group["group"]["hits"] == [{"title": "scene xx"}]
    assert group["generate"]["error"]


def test_a_grouped_keyword_search_is_refused_if_its_task_has_no_known_property(filled):
    task = 'generate(groupedResult: {task: "Sum up", properties: ["unknown"]}) {error}'

    with pytest.raises(QueryValueError, match="class Scene has no property unknown"):
        first_group(filled.ask_messages, 'bm25: {query: "scene xx"}', task)


def test_a_keyword_search_reranks_before_it_groups(filled):
    search, rerank = 'bm25: {query: "scene xx"}', 'rerank(property: "title", query: "x") {score}'
    best, *_ = filled.ask_graphql(f"{{Get {{Scene({search}) {{title _additional {{{rerank}}}}}}}}}")["data"]["Get"][
        "Scene"
    ]

    for ask in filled.ask_graphql, filled.ask_messages:
        assert first_group(ask, search, rerank)["group"]["hits"] == [{"title": best["title"]}]
        assert first_group(ask, search, "")["group"]["hits"] != [{"title": best["title"]}]


def test_graphql_loses_the_text_of_a_task_if_the_best_result_is_in_no_group(filled):
    search = 'bm25: {query: "scene xxx"}'  # this scene has no note

    assert first_group(filled.ask_graphql, search, TASK, by="note")["generate"] is None
    assert first_group(filled.ask_messages, search, TASK, by="note")["generate"]["groupedResult"].startswith("Sum up")


@pytest.mark.parametrize("rerank", ["", 'rerank(property: "title", query: "x") {score}'])
def test_a_default_client_gets_the_text_that_graphql_loses(filled, rerank):
    with weaviate.Client(filled.url) as client:
        query = client.query.get("Scene").with_bm25("scene xxx").with_group_by(["note"], 1, 1)
        (row,) = query.with_additional(f"group {{id}} {TASK} {rerank}").do()["data"]["Get"]["Scene"]

    assert row["_additional"]["generate"]["groupedResult"].count('"title"') == 12


@pytest.mark.parametrize(("limit", "outcome"), [("", "GraphQL failed"), ("limit: 10", "equal")])
def test_graphql_needs_a_limit_for_relative_scores_within_a_distance(filled, limit, outcome):
    targets = '{combinationMethod: relativeScore, targetVectors: ["near", "many"], weights: {near: 1, many: 2}}'
    vectors = "{near: [0.1, -0.25, 0.1], many: [[[-0.25, 0.1]]]}"
    near = f"{{distance: 1.5, targets: {targets}, vectorPerTarget: {vectors}}}"
    query = f"{{Get {{Photo(nearVector: {near} {limit}) {{title}}}}}}"

    assert filled.ask_messages(query)["data"]["Get"]["Photo"] == [{"title": "photo 5"}, {"title": "photo 3"}]
    assert compare(filled, query) == outcome


@pytest.mark.starts_server(NEWEST)
def test_queries_go_on_while_the_server_switches_its_apis(server, tmp_path):
    settings = tmp_path / "settings.yaml"
    settings.write_text("disable_graphql: false")
    environment = {
        "RUNTIME_OVERRIDES_ENABLED": "true",
        "RUNTIME_OVERRIDES_PATH": str(settings),
        "RUNTIME_OVERRIDES_LOAD_INTERVAL": "20ms",
    }
    url = server(NEWEST, environment).url

    with ExitStack() as clients:
        client, *each = (
            clients.enter_context(weaviate.Client(url, additional_config=weaviate.Config(query_api=choice)))
            for choice in ("auto", "graphql", "search")
        )
        client.data_object.create({"title": "Tides"}, "Article")
        expected = {"data": {"Get": {"Article": [{"title": "Tides"}]}}}
        for graphql, messages in [(True, True), (False, True), (True, False), (True, True), (False, True)]:
            settings.write_text(f"disable_graphql: {not graphql}\ngrpc_web_enabled: {messages}".lower())
            while [answers(other) for other in each] != [graphql, messages]:
                time.sleep(0.02)

            assert client.query.get("Article", ["title"]).do() == expected
            assert client.query.raw(QUERY) == expected


@pytest.mark.starts_server(NEWEST)
def test_replies_and_batches_that_are_too_large_for_a_message_are_split(server):
    url = server(NEWEST, {"DISABLE_GRAPHQL": "true", "GRPC_MAX_MESSAGE_SIZE": "100000"}).url

    with weaviate.Client(url) as client:
        with client.batch(batch_size=200, dynamic=False, raise_on_error=True) as batch:
            for number in range(200):
                batch.add_data_object({"number": number}, "Large", vector=[number, 0.1] * 384)
        query = client.query.get("Large", ["number"]).with_additional(["vector", "distance"])
        rows = query.with_near_vector({"vector": [1.0, 0.0] * 384}).with_limit(100).do()["data"]["Get"]["Large"]

    assert len({row["number"] for row in rows}) == 100
    assert all(row["_additional"]["vector"] == [row["number"], 0.1] * 384 for row in rows)
    distances = [row["_additional"]["distance"] for row in rows]
    assert distances == sorted(distances)


def answers(client):
    try:
        client.query.raw(QUERY)
    except UnexpectedStatusCodeException:
        return False
    return True
