"""The stores of the package, and the copies that users made of 0.22.0, open each other's classes.

test_stores.py runs this file with the frameworks, and with the release's modules `langchain_store` and
`haystack_store`. All cases are model-written.
"""

import re
import time
from pathlib import Path

import haystack_store
import langchain_store
import pytest
from haystack import Document, Pipeline
from haystack.core.errors import DeserializationError
from langchain_core.embeddings import DeterministicFakeEmbedding
from shared import IDS, METADATA, TEXTS, recorded_requests

from weaviate.frameworks import haystack, langchain

UPGRADE_NOTES = Path(__file__).parents[2] / "docs" / "upgrading.md"
EMBEDDING = DeterministicFakeEmbedding(size=4)
EAST = [1.0, 0.0, 0.0, 0.0]
FILES = [{"source": "report.pdf"}, {"source": "2025/report.pdf"}]

# For each kind of key and value, a filter and the positions in METADATA that match.
FILTERS = [
    ({"page": 3}, [0]),
    ({"page": {"GreaterThan": 5}}, [2]),
    ({"Content-Type": "text/html", "id": 7, "text": "other"}, [1]),
    ({"modDate": "D:20240615"}, [0]),
    ({"tags": "2013", "date": "2025-01-02", "source": "docs/sea.md"}, [2]),
    ({"sent": "2025-01-02T01:04:00Z"}, [4]),
    ({"": "no key"}, [5]),
    ({"page": None}, [3, 4, 5, 6, 7]),
]


def in_both_directions(copy, package):
    return pytest.mark.parametrize(
        ("writer", "reader"), [(copy, package), (package, copy)], ids=["copy_writes", "package_writes"]
    )


def stored(client, class_name):
    """Return a class and its objects, without the marks that format 2 adds."""
    objects = client.data_object.get(class_name=class_name, with_vector=True)["objects"]
    for properties in (each["properties"] for each in objects):
        properties["metadata_keys"] = [name for name in properties.get("metadata_keys", ()) if ":" not in name]
    return client.schema.get(class_name), [(each["id"], each["properties"], each["vector"]) for each in objects]


@in_both_directions(langchain_store, langchain)
def test_langchain_reads_filters_and_replaces_what_the_other_version_wrote(client, class_name, writer, reader):
    writer.TypedVectorStore(client, class_name, EMBEDDING).add_texts(TEXTS, METADATA, ids=IDS)
    before = stored(client, class_name)

    store = reader.TypedVectorStore(client, class_name, EMBEDDING)

    found = [(each.id, each.page_content, each.metadata) for each in store.get_by_ids(IDS)]
    assert repr(found) == repr(list(zip(IDS, TEXTS, METADATA, strict=True)))
    june = " June " if reader is langchain else "June"  # the copy can't see white space at the ends
    for filter, positions in [*FILTERS, ({"moddate": june}, [0])]:
        assert {each.id for each in store.similarity_search("x", 10, filter=filter)} == {IDS[at] for at in positions}
    store.add_texts(TEXTS, METADATA, ids=IDS)
    assert stored(client, class_name) == before


@in_both_directions(haystack_store, haystack)
def test_haystack_reads_and_deletes_what_the_other_version_wrote(place, class_name, writer, reader):
    given = [Document(id, text, meta=meta, embedding=EAST) for id, text, meta in zip(IDS, TEXTS, METADATA, strict=True)]
    first = writer.TypedDocumentStore(class_name=class_name, **place)
    with first.client:
        first.write_documents(given)

    store = reader.TypedDocumentStore(class_name=class_name, **place)

    with store.client:
        assert {each.id: each for each in store.filter_documents()} == {each.id: each for each in given}
        assert store.delete_by_filter({"field": "meta.Content-Type", "operator": "==", "value": "text/html"}) == 1


def test_both_versions_create_the_same_class_and_objects(client, class_name):
    langchain_store.TypedVectorStore(client, class_name, EMBEDDING).add_texts(TEXTS, METADATA, ids=IDS)
    of_the_copy = stored(client, class_name)
    client.schema.delete_class(class_name)

    langchain.TypedVectorStore(client, class_name, EMBEDDING).add_texts(TEXTS, METADATA, ids=IDS)

    assert stored(client, class_name) == of_the_copy


@pytest.mark.parametrize("seconds", [0, 61], ids=["at once", "after a minute"])
def test_a_running_store_finds_the_misfits_that_an_older_release_writes(client, class_name, monkeypatch, seconds):
    store = langchain.TypedVectorStore(client, class_name, EMBEDDING)
    store.add_texts(["eels"], [{"page": 1, "sent": "2024-01-02"}], ids=["a"])
    assert store.similarity_search("x", filter={"page": "iv"}) == []
    older = langchain_store.TypedVectorStore(client, class_name, EMBEDDING)
    older.add_texts(["tides", "salt"], [{"page": "iv", "sent": "2025-03"}, {"page": 2}], ids=["b", "c"])
    clock = time.monotonic
    monkeypatch.setattr(time, "monotonic", lambda: clock() + seconds)

    for filter in ({"page": "iv"}, {"sent": {"GreaterThan": "2025-01-01"}}):
        assert [each.id for each in store.similarity_search("x", filter=filter)] == ["b"]
    store.delete(filter={"page": "iv"})
    assert [each.id for each in store.get_by_ids(["a", "b", "c"])] == ["a", "c"]


def test_after_a_minute_the_documents_of_an_older_release_cost_no_further_searches(client, class_name, monkeypatch):
    store = langchain.TypedVectorStore(client, class_name, EMBEDDING)
    store.add_texts(["eels"], [{"page": 0}], ids=["a"])
    store.similarity_search("x", filter={"page": 0})
    texts = [str(page) for page in range(1, 100)]
    older = langchain_store.TypedVectorStore(client, class_name, EMBEDDING)
    older.add_texts(texts, [{"page": int(text)} for text in texts])
    clock = time.monotonic
    monkeypatch.setattr(time, "monotonic", lambda: clock() + 61)
    store.similarity_search("x", filter={"page": -1})

    with recorded_requests() as requests:
        found = store.similarity_search("x", filter={"page": 7})

    assert ([each.page_content for each in found], len(requests)) == (["7"], 1)


# The upgrade notes


def run_the_notes(function, *arguments):
    """Call a function that the upgrade notes define."""
    [code] = (each for each in re.findall(r"(?s)```py\n(.*?)```", UPGRADE_NOTES.read_text("utf-8")) if function in each)
    names = {}
    exec(code, names)
    return names[function](*arguments)


def test_a_pipeline_that_the_copy_saved_loads_with_the_copy_or_as_the_notes_say(place, class_name):
    store = haystack_store.TypedDocumentStore(class_name=class_name, **place)
    with store.client:
        store.write_documents([Document(id="eels", embedding=EAST)])
    pipeline = Pipeline()
    pipeline.add_component("retriever", haystack_store.TypedEmbeddingRetriever(store))
    saved = pipeline.dumps()

    def search(loaded):
        retriever = loaded.get_component("retriever")
        with retriever.document_store.client:
            documents = loaded.run({"query_embedding": EAST})["retriever"]["documents"]
        return type(retriever.document_store), [each.id for each in documents]

    with pytest.raises(DeserializationError, match="haystack_store"):
        Pipeline.loads(saved, allowed_modules=[haystack.__name__])
    assert search(Pipeline.loads(saved, allowed_modules=["haystack_store"])) == (type(store), ["eels"])
    assert search(run_the_notes("load_pipeline", saved)) == (haystack.TypedDocumentStore, ["eels"])


def test_a_class_in_which_the_copy_mixed_tenants_is_refused(client, class_name):
    acme = client.with_options(tenant="acme")
    langchain_store.TypedVectorStore(acme, class_name, EMBEDDING).add_texts(["eels"], ids=["a"])

    with pytest.raises(ValueError, match="has no tenants"):
        langchain.TypedVectorStore(acme, class_name, EMBEDDING)

    assert client.schema.get(class_name)["multiTenancyConfig"]["enabled"] is False
    assert len(langchain.TypedVectorStore(client, class_name, EMBEDDING).get_by_ids(["a"])) == 1


def test_the_notes_find_no_damaged_key_in_a_healthy_class(client, class_name):
    langchain_store.TypedVectorStore(client, class_name, EMBEDDING).add_texts(TEXTS, METADATA, ids=IDS)

    assert run_the_notes("damaged_keys", client, class_name) == []


def test_the_notes_find_the_keys_that_a_copy_wrote_after_the_class_was_recreated(client, class_name):
    worker = langchain_store.TypedVectorStore(client, class_name, EMBEDDING)
    worker.add_texts(["eels", "tides"], FILES, ids=["a", "b"])
    client.schema.delete_class(class_name)
    langchain_store.TypedVectorStore(client, class_name, EMBEDDING)
    worker.add_texts(["eels", "tides"], FILES, ids=["a", "b"])

    store = langchain.TypedVectorStore(client, class_name, EMBEDDING)

    assert run_the_notes("damaged_keys", client, class_name) == ["source"]
    with pytest.raises(ValueError, match="load the documents into a new class"):
        store.delete(filter=FILES[0])
    with pytest.raises(ValueError, match="load the documents into a new class"):
        store.add_texts(["salt"], FILES[:1])
    assert [each.metadata for each in store.get_by_ids(["a", "b"])] == FILES
