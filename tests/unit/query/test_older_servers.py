"""Hybrid searches with modules on a server before 1.38.3, which would run them for all candidates."""

import pytest

import weaviate
from tests.support.server_versions import VersionStandIn
from tests.support.stand_ins import URL, ScriptedLocalMode
from weaviate.local import echo_generator, word_reranker


def ask(version, modules):
    server = ScriptedLocalMode(VersionStandIn(version).answer, generator=echo_generator, reranker=word_reranker)
    with weaviate.Client(URL, transport=server, additional_config=weaviate.Config(query_api="graphql")) as client:
        for number, title in enumerate(["sea", "sea salt", "the deep sea", "bread"]):
            client.data_object.create({"title": title}, "Article", vector=[1, number])
        query = client.query.get("Article", ["title"]).with_hybrid("sea", vector=[1, 0]).with_limit(3)
        rows = modules(query).do()["data"]["Get"]["Article"]
    return rows, [request.content.decode() for request in server.requests if request.target == "/v1/graphql"]


@pytest.mark.parametrize(
    "modules",
    [
        lambda query: query.with_generate("About {title}"),
        lambda query: query.with_generate("About {title}", "Compare"),
        lambda query: query.with_rerank("title", "salt"),
        lambda query: query.with_rerank("title", "salt").with_generate("About {title}").with_additional("score"),
    ],
)
def test_modules_run_after_the_search_and_give_the_same_rows(modules):
    expected, (_,) = ask("1.39.0", modules)

    rows, (search, later) = ask("1.30.0", modules)

    assert (rows, len(rows)) == (expected, 3)
    assert "About" not in search
    assert "rerank" not in search
    assert "hybrid" not in later
