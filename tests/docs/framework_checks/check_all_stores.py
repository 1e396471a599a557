"""What holds between the stores, between their tenants, and after `close`. All cases are model-written."""

import importlib
import re
from itertools import takewhile
from pathlib import Path

import pytest
from haystack import Document, Pipeline
from haystack.components.writers import DocumentWriter
from haystack.document_stores.errors import DocumentStoreError
from langchain_core.embeddings import DeterministicFakeEmbedding
from llama_index.core.schema import TextNode
from llama_index.core.vector_stores.types import VectorStoreQuery
from llama_index.core.vector_stores.utils import node_to_metadata_dict
from shared import recorded_requests

import weaviate
from weaviate.frameworks import _bounds, haystack, langchain, llama_index

EMBEDDING = DeterministicFakeEmbedding(size=4)
EAST = [1.0, 0.0, 0.0, 0.0]


def test_llama_index_reads_what_langchain_wrote(client, class_name):
    langchain.TypedVectorStore(client, class_name, EMBEDDING).add_texts(["eels"], [{"page": 3}], ids=["a"])

    [node] = llama_index.TypedVectorStore(client, class_name).query(VectorStoreQuery(EAST)).nodes

    assert (node.node_id, node.text, node.metadata) == ("a", "eels", {"page": 3})


def test_haystack_sees_the_blank_values_that_llama_index_wrote(place, class_name):
    store = haystack.TypedDocumentStore(class_name=class_name, **place)
    nodes = [TextNode(id_="blank", metadata={"author": ""}, embedding=EAST), TextNode(id_="none", embedding=EAST)]
    llama_index.TypedVectorStore(store.client, class_name).add(nodes)

    store.delete_by_filter({"field": "meta.author", "operator": "==", "value": None})

    assert [each.id for each in store.filter_documents()] == ["blank"]
    store.close()


# Costs


@pytest.mark.parametrize("filter", [{"source": "a.pdf"}, {"page": 1}], ids=["text", "number"])
def test_a_delete_reads_the_class_once(client, class_name, filter):
    store = langchain.TypedVectorStore(client, class_name, EMBEDDING)
    store.add_texts(["eels", "salt"], [{"source": "a.pdf", "page": 1}, {"source": "b.pdf", "page": 2}], ids=["a", "b"])

    with recorded_requests() as requests:
        store.delete(filter=filter)

    assert [each.id for each in store.get_by_ids(["a", "b"])] == ["b"]
    assert requests.count(("GET", f"/v1/schema/{class_name}")) == 1, requests


def test_a_write_reads_the_class_once_before_its_batch(client, class_name):
    store = langchain.TypedVectorStore(client, class_name, EMBEDDING)
    store.add_texts(["eels"], [{"page": 1}])

    with recorded_requests() as requests:
        store.add_texts(["salt"], [{"page": 2}])

    before_batch = list(takewhile(lambda request: "batch" not in request[1].lower(), requests))
    assert before_batch.count(("GET", f"/v1/schema/{class_name}")) == 1, requests


@pytest.mark.parametrize(
    ("filter", "operator"),
    [({"source": "a.pdf"}, "ContainsAny"), ({"page": {"LessThan": 2}}, "LessThan"), ({"page": 1}, "ContainsAny")],
)
def test_a_filter_asks_the_index_of_its_key_only_for_its_values(client, class_name, monkeypatch, filter, operator):
    store = langchain.TypedVectorStore(client, class_name, EMBEDDING)
    store.add_texts(["eels", "salt"], [{"source": "a.pdf", "page": 1}, {"source": ["b", "c"], "page": "iv"}])
    sent, any_of = [], _bounds.any_of
    monkeypatch.setattr(_bounds, "any_of", lambda parts: sent.extend(parts) or any_of(parts))

    assert [each.page_content for each in store.similarity_search("x", filter=filter)] == ["eels"]

    assert [each["operator"] for each in sent if isinstance(each, dict) and each["path"] == [*filter]] == [operator]


def test_a_text_that_sorts_below_all_printable_ones_is_found(client, class_name):
    store = langchain.TypedVectorStore(client, class_name, EMBEDDING)
    store.add_texts(["eels", "salt"], [{"source": "a.pdf"}, {"source": "\x00\x01a.pdf"}])

    assert [each.page_content for each in store.similarity_search("x", filter={"source": "\x00\x01a.pdf"})] == ["salt"]


# Tenants


def test_each_call_of_langchain_stays_in_the_tenant_of_its_client(client, class_name):
    acme = langchain.TypedVectorStore(client.with_options(tenant="acme"), class_name, EMBEDDING)
    globex = langchain.TypedVectorStore(client.with_options(tenant="globex"), class_name, EMBEDDING)
    acme.add_texts(["eels", "tides"], [{"page": 1}] * 2, ids=["a", "b"])

    assert globex.get_by_ids(["a"]) == globex.similarity_search("eels") == []
    assert globex.similarity_search("eels", alpha=0.5) == globex.max_marginal_relevance_search("eels") == []
    globex.add_texts(["salt"], [{"page": 1}], ids=["a"])
    globex.delete(filter={"page": 1})
    assert [each.page_content for each in acme.get_by_ids(["a", "b"])] == ["eels", "tides"]


def test_each_call_of_llama_index_stays_in_the_tenant_of_its_client(client, class_name):
    acme = llama_index.TypedVectorStore(client.with_options(tenant="acme"), class_name)
    globex = llama_index.TypedVectorStore(client.with_options(tenant="globex"), class_name)
    acme.add([TextNode(id_="a", text="eels", embedding=EAST)])

    assert globex.get_nodes() == globex.query(VectorStoreQuery(EAST)).nodes == []
    globex.clear()
    assert acme.query(VectorStoreQuery(EAST)).ids == ["a"]


def test_each_call_of_haystack_stays_in_its_tenant_and_a_saved_store_keeps_it(place, class_name):
    acme = haystack.TypedDocumentStore(class_name=class_name, tenant="acme", **place)
    acme.write_documents([Document(id="a", meta={"owner": "acme"}, embedding=EAST)])
    acme.close()
    globex = haystack.TypedDocumentStore(class_name=class_name, tenant="globex", **place)

    assert (globex.count_documents(), globex.get_metadata_field_unique_values("owner")) == (0, ([], 0))
    globex.delete_all_documents()
    with pytest.raises(ValueError, match="all tenants"):
        globex.delete_all_documents(recreate_index=True)
    globex.close()

    loaded = haystack.TypedDocumentStore.from_dict(acme.to_dict())
    assert loaded.get_metadata_field_unique_values("owner") == (["acme"], 1)
    loaded.close()


@pytest.mark.parametrize(("first", "second", "text"), [(None, "acme", "has no tenants"), ("acme", None, "has tenants")])
def test_a_store_and_its_class_must_agree_about_tenants(client, class_name, first, second, text):
    langchain.TypedVectorStore(client.with_options(tenant=first), class_name, EMBEDDING)

    with pytest.raises(ValueError, match=text):
        langchain.TypedVectorStore(client.with_options(tenant=second), class_name, EMBEDDING)


def test_a_tenant_is_told_only_its_own_keys(place, class_name):
    acme = haystack.TypedDocumentStore(class_name=class_name, tenant="acme", **place)
    globex = haystack.TypedDocumentStore(class_name=class_name, tenant="globex", **place)
    acme.write_documents([Document(meta={"Merger Price": 3, "page": 1})])

    assert globex.get_metadata_fields_info() == {}
    globex.write_documents([Document(meta={"page": 2})])
    assert globex.get_metadata_fields_info() == {"page": {"type": "number"}}
    assert acme.get_metadata_fields_info().keys() == {"Merger Price", "page"}
    acme.close()
    globex.close()


# Calls that must not pass in silence


def test_recreate_index_raises_for_an_alias_that_it_can_not_delete(place, class_name):
    store = haystack.TypedDocumentStore(class_name=class_name, **place)
    alias = f"Alias{class_name}"
    store.client.alias.create(alias, class_name)
    behind = haystack.TypedDocumentStore(class_name=alias, **place)

    with pytest.raises(DocumentStoreError, match="is an alias"):
        behind.delete_all_documents(recreate_index=True)

    store.client.alias.delete(alias)
    behind.close()
    store.close()


@pytest.mark.parametrize("where", [{"path": ["a"], "operator": "Equal"}, {"operator": "Or", "operands": [{}]}])
def test_langchain_refuses_a_where_filter_but_not_its_words_as_keys(client, class_name, where):
    store = langchain.TypedVectorStore(client, class_name, EMBEDDING)

    with pytest.raises(ValueError, match="no where filter"):
        store.similarity_search("eels", filter=where)

    metadata = {"path": "a.pdf", "operator": "Equal"}
    store.add_texts(["eels"], [metadata])
    assert len(store.similarity_search("eels", filter=metadata)) == 1


def test_the_recipe_moves_objects_in_the_forms_of_the_official_stores(place, class_name, tmp_path, monkeypatch):
    page = Path(__file__).parents[3] / "docs" / "recipes" / "langchain-and-haystack.md"
    for name, code in re.findall(r"(?s)```py\n# (\w+\.py)\n(.*?)```", page.read_text("utf-8")):
        tmp_path.joinpath(name).write_text(code)
    monkeypatch.syspath_prepend(tmp_path)
    store = haystack.TypedDocumentStore(class_name=class_name, **place)
    client = store.client
    node = TextNode(id_="node", text="salt", metadata={"page": 3}, embedding=EAST)
    nodes = llama_index.TypedVectorStore(client, class_name)

    for framework, properties, target in [
        ("langchain", {"text": "eels", "page": 1}, class_name),
        ("haystack", {"_original_id": "document", "content": "tides", "page": 2}, store),
        ("llama_index", {"text": "salt", **node_to_metadata_dict(node, remove_text=True)}, nodes),
    ]:
        client.data_object.create(properties, f"Old{class_name}", vector=EAST)
        importlib.import_module(f"move_{framework}").move(client, f"Old{class_name}", target)
        client.schema.delete_class(f"Old{class_name}")

    found = sorted((each.metadata["page"], each.text, each.embedding) for each in nodes.get_nodes())
    assert found == [(1, "eels", EAST), (2, "tides", EAST), (3, "salt", EAST)]
    assert nodes.get_nodes(["node", "document"])[0] == node
    store.close()


# close


@pytest.mark.parametrize("path", ["notes.db", ":memory:"])
def test_a_closed_store_finds_its_documents_from_another_folder(tmp_path, monkeypatch, path):
    monkeypatch.chdir(tmp_path)
    store = haystack.TypedDocumentStore(path=path)
    store.write_documents([Document(id="eels")])
    store.close()
    tmp_path.joinpath("other").mkdir()
    monkeypatch.chdir("other")

    assert (store.count_documents(), store.to_dict()["init_parameters"]["path"]) == (1, path)
    store.close()


@pytest.mark.parametrize("is_file", [False, True])
async def test_a_store_works_on_after_one_of_its_pipelines_was_closed(tmp_path, haystack_store, is_file):
    store = haystack.TypedDocumentStore(path=tmp_path / "notes.db") if is_file else haystack_store
    writing = Pipeline()
    writing.add_component("writer", DocumentWriter(store))
    reading = Pipeline()
    reading.add_component("retriever", haystack.TypedEmbeddingRetriever(store))
    writing.run({"documents": [Document(id="eels", embedding=EAST)]})

    await writing.close_async()
    found = reading.run({"query_embedding": EAST})["retriever"]["documents"]
    client = store.client
    reading.close()

    assert [each.id for each in found] == ["eels"]
    if is_file:
        with pytest.raises(weaviate.exceptions.WeaviateBaseError, match="closed"):
            client.schema.get()
