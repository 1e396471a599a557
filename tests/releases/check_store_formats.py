"""The samples of the stores' formats open whole. test_stores.py runs this file with the frameworks."""

import tarfile
from pathlib import Path

import pytest
from stored_documents import CLASS, DOCUMENTS

import weaviate
from weaviate.frameworks.langchain import TypedVectorStore

FORMATS = Path(__file__).with_name("formats")
FILTERS = [
    ({"page": 3}, {"plain"}),
    ({"page": "iv"}, {"misfit"}),
    ({"page": {"GreaterThan": 5}}, {"converted"}),
    ({"page": {"NotEqual": 3}}, {"misfit", "converted"}),
    ({"source": "a.pdf"}, {"plain", "misfit"}),
    ({"sent": {"GreaterThan": "2025-01-01"}}, {"plain", "misfit"}),
    ({"Content-Type": "text/html"}, {"plain"}),
    ({"author": ""}, {"converted"}),
]
each_format = pytest.mark.parametrize("number", [1, 2])


class East:
    def embed_query(self, _):
        return [1.0, 0.0]

    def embed_documents(self, texts):
        return [self.embed_query(text) for text in texts]


def open_sample(number, folder):
    with tarfile.open(FORMATS / f"stores-{number}.tar.xz") as packed:
        packed.extractall(folder, filter="data")
    return weaviate.Client(path=folder / "store.db")


def stored(client):
    return client.schema.get(CLASS), [(each["id"], each["properties"]) for each in client.data_object.iterate(CLASS)]


@each_format
def test_a_sample_has_all_documents_and_answers_filters(number, tmp_path):
    with open_sample(number, tmp_path) as client:
        before = stored(client)
        store = TypedVectorStore(client, CLASS, East())

        found = [(each.id, each.page_content, each.metadata) for each in store.get_by_ids(list(DOCUMENTS))]
        assert found == [(id, f"text of {id}", metadata) for id, metadata in DOCUMENTS.items()]
        for filter, ids in FILTERS:
            assert {each.id for each in store.similarity_search("x", filter=filter)} == ids, filter
        assert stored(client) == before


@each_format
def test_a_delete_reaches_the_value_that_did_not_fit(number, tmp_path):
    with open_sample(number, tmp_path) as client:
        store = TypedVectorStore(client, CLASS, East())

        store.delete(filter={"source": "a.pdf"})

        assert [each.id for each in store.get_by_ids(list(DOCUMENTS))] == ["converted", "bare"]


def test_documents_that_are_written_again_get_format_2(tmp_path):
    with open_sample(1, tmp_path / "1") as client, open_sample(2, tmp_path / "2") as sample:
        texts = [f"text of {id}" for id in DOCUMENTS]

        TypedVectorStore(client, CLASS, East()).add_texts(texts, list(DOCUMENTS.values()), ids=list(DOCUMENTS))

        assert stored(client) == stored(sample)
