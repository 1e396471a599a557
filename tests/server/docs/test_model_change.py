"""Each section of the recipe "Change the embedding model" works as printed, and leaves the vectors of the new model."""

import runpy

import pytest

import weaviate
from tests.docs import projects
from tests.server.docs.model_change import create_articles, follow_section, serving_vectors, start_project
from tests.server.text_model import MODULE
from tests.support.servers import NEWEST
from tests.support.tools import run_python
from tests.typing import checkers
from weaviate.local import HashingVectorizer, serve

pytestmark = pytest.mark.tools

OLD_MODEL, NEW_MODEL = HashingVectorizer(), HashingVectorizer(1024)
WITHOUT_GRAPHQL = {"DISABLE_GRAPHQL": "true"}
STORE_AGAIN = """
import sys
from last_writer import connect, store
from library import Article

with connect(sys.argv[1]) as client:
    assert store(client, list(client.data_object.iterate(Article))) == 5
"""


def articles(client):
    return list(client.data_object.iterate("Article", include=["vector"]))


def check_own_vectors(folder, url):
    start_project(folder)
    projects.run(projects.command_for_a_server(projects.TUTORIAL), folder, url)

    follow_section("Your own vectors", folder, url)
    run_python("-c", STORE_AGAIN, url, cwd=folder, check=True)

    with weaviate.Client(url) as client:
        stored = articles(client)
    assert len(stored) == 5
    for item in stored:
        assert item["vectors"] == {"large": pytest.approx(NEW_MODEL.vector(item["properties"]["title"]))}
        assert "vector" not in item


def check_types(folder, *programs):
    assert [message for message in checkers.mypy(folder, *programs) if message.is_error] == []


def test_own_vectors_in_local_mode(tmp_path):
    with serve(grpc_port=None) as local:
        check_own_vectors(tmp_path, local.url)

    check_types(tmp_path, "schema.py", "fill.py", "compare.py", "last_writer.py")


@pytest.mark.starts_server(NEWEST)
def test_own_vectors_on_a_server(server, tmp_path):
    check_own_vectors(tmp_path, server(NEWEST, WITHOUT_GRAPHQL).url)


def test_a_module_embeds_each_article_once(tmp_path):
    texts = []

    def embed(given):
        texts.extend(given)
        return OLD_MODEL(given)

    start_project(tmp_path)
    with serve(grpc_port=None, vectorizer=embed) as local, weaviate.Client(local.url) as client:
        create_articles(client, tmp_path, "text2vec-openai", model="text-embedding-3-small")
        texts.clear()

        follow_section("A vectorizer module", tmp_path, local.url)

        assert client.schema.get("Article")["moduleConfig"]["text2vec-openai"]["model"] == "text-embedding-3-large"
        assert (len(articles(client)), sum("long journey" in text for text in texts)) == (5, 1)
    check_types(tmp_path, "schema.py", "try_model.py")


def change_a_file(folder):
    start_project(folder)
    with weaviate.Client(path=folder / "articles.db", vectorizer=OLD_MODEL) as client:
        create_articles(client, folder, MODULE)
    follow_section("A local file", folder)
    return runpy.run_path(folder / "embed_again.py")["embed_again"]


def test_a_local_file(tmp_path):
    embed_again = change_a_file(tmp_path)

    with weaviate.Client(path=tmp_path / "articles-large.db", vectorizer=OLD_MODEL) as client:
        assert [len(item["vector"]) for item in articles(client)] == [1024] * 5
        client.schema.apply({"class": "Article", "vectorConfig": {"default": {"vectorizer": {MODULE: {}}}}})
        embed_again(client, "Article")
        assert [len(item["vectors"]["default"]) for item in articles(client)] == [256] * 5
    check_types(tmp_path, "try_file.py")


@pytest.mark.starts_server(NEWEST)
def test_a_copy_of_a_file_names_the_way_to_the_vectors_of_the_server(server, tmp_path):
    embed_again = change_a_file(tmp_path)
    with serving_vectors(NEW_MODEL) as model:
        url = server(NEWEST, {**WITHOUT_GRAPHQL, "ENABLE_MODULES": MODULE, "TRANSFORMERS_INFERENCE_API": model}).url

        command = "-m", "weaviate", "copy", "--from", tmp_path / "articles.db", "--to", url
        copied = run_python(*command, check=False)
        run_python(*command, "--accept", "vectors", check=True)
        with weaviate.Client(url) as client:
            embed_again(client, "Article")
            answer = client.query.get("Article", ["slug"]).with_near_text("eels").with_limit(1).do()

    assert copied.returncode == 1
    assert "Article: the vectors come from local mode" in copied.stderr
    assert answer == {"data": {"Get": {"Article": [{"slug": "eels"}]}}}
