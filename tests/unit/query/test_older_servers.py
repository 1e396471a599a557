"""Hybrid searches with modules on a server before 1.38.3, which would run them for all candidates."""

from dataclasses import replace

import pytest

import weaviate
from tests.support.stand_ins import URL
from weaviate.local import LocalTransport, echo_generator, word_reranker


class Server(LocalTransport):
    """Local mode that reports another version, and keeps its GraphQL queries."""

    def __init__(self, version):
        super().__init__(generator=echo_generator, reranker=word_reranker)
        self.version, self.queries = version, []

    def send(self, request, deadline):
        response = super().send(request, deadline)
        if request.target == "/v1/graphql":
            self.queries.append(request.content.decode())
        if request.target == "/v1/meta":
            return replace(response, content=response.content.replace(b"1.39.0", self.version.encode()))
        return response


def ask(version, modules):
    server = Server(version)
    with weaviate.Client(URL, transport=server, additional_config=weaviate.Config(query_api="graphql")) as client:
        for number, title in enumerate(["sea", "sea salt", "the deep sea", "bread"]):
            client.data_object.create({"title": title}, "Article", vector=[1, number])
        query = client.query.get("Article", ["title"]).with_hybrid("sea", vector=[1, 0]).with_limit(3)
        return modules(query).do()["data"]["Get"]["Article"], server.queries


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
