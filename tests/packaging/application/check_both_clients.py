"""v3 code and langchain-weaviate in one program, on one server."""

import pytest
import weaviate_typed
from langchain_core.embeddings import Embeddings
from langchain_weaviate import WeaviateVectorStore
from weaviate_typed.local import HashingVectorizer

from weaviate.classes.query import Filter

TIDES, BREAD, OCTOPUSES = "the tides of the sea", "a history of bread", "octopuses in the sea"


class Words(Embeddings):
    def embed_documents(self, texts):
        return HashingVectorizer()(texts)

    def embed_query(self, text):
        return HashingVectorizer().vector(text)


def texts(documents):
    return [each.page_content for each in documents]


def create_class(official, name, **settings):
    """The store's own class has no vector settings, so from Weaviate 1.40 on, it takes no vectors."""
    properties = [{"name": "text", "dataType": ["text"]}]
    official.collections.create_from_dict({"class": name, "vectorizer": "none", "properties": properties, **settings})


@pytest.fixture
def store(official, name):
    create_class(official, name)
    store = WeaviateVectorStore(official, name, "text", embedding=Words())
    store.add_texts([TIDES, BREAD, OCTOPUSES], metadatas=[{"year": 1951}, {"year": 1960}, {"year": 2001}])
    return store


def test_each_finds_what_the_other_wrote(store, name, ports):
    with weaviate_typed.Client(f"http://127.0.0.1:{ports['port']}") as client:
        client.data_object.create({"text": "a lighthouse"}, name, vector=Words().embed_query("a lighthouse"))
        found = client.query.get(name, ["text", "year"]).with_bm25("bread").do()

    assert found == {"data": {"Get": {name: [{"text": BREAD, "year": 1960}]}}}
    assert texts(store.similarity_search("lighthouse", k=1)) == ["a lighthouse"]


def test_langchain_searches_filters_and_deletes(store):
    store.delete(store.add_texts(["history of bread"]))

    assert texts(store.as_retriever(search_kwargs={"k": 1}).invoke("history of bread")) == [BREAD]
    assert texts(store.similarity_search("sea", filters=Filter.by_property("year").greater_than(1990))) == [OCTOPUSES]
    assert texts(store.max_marginal_relevance_search("tides sea", k=2, lambda_mult=0)) == [TIDES, BREAD]


def test_langchain_keeps_tenants_apart(official, name):
    create_class(official, name, multiTenancyConfig={"enabled": True})
    store = WeaviateVectorStore(official, name, "text", embedding=Words(), use_multi_tenancy=True)
    store.add_texts([TIDES], tenant="first")
    store.add_texts([BREAD], tenant="second")

    assert texts(store.similarity_search("sea", tenant="second")) == [BREAD]
