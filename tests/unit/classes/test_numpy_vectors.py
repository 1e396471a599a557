"""Typed objects of a client with `Config(vectors="numpy")`."""

import sys
from dataclasses import dataclass

import numpy as np
import pytest

import weaviate
from tests.typing.typed_library import Author


@pytest.fixture
def client():
    with weaviate.Client(":memory:", additional_config=weaviate.Config(vectors="numpy")) as client:
        client.data_object.create({"name": "Ada"}, "Author", vector=[0.5, 2.0])
        yield client


def test_objects_with_arrays_can_be_compared_shown_and_written_as_json(client):
    query = client.query.get(Author, [Author.name, Author.additional.vector])

    (ada,) = query.do()

    assert ada.additional.vector.dtype == np.float32
    assert [ada] == query.do()
    assert "[0.5, 2]" in ada._repr_html_()
    assert vars(ada)["additional"]["vector"] == [0.5, 2.0]


def test_an_object_that_is_written_back_keeps_its_vector(client):
    (ada,) = client.data_object.iterate(Author, include=["vector"])
    ada.name = "Ada L."

    client.data_object.replace(ada, vector=ada.additional.vector)

    (stored,) = client.data_object.iterate(Author, include=["vector"])
    assert (stored.name, stored.additional.vector.tolist()) == ("Ada L.", [0.5, 2.0])


@pytest.mark.parametrize(("annotation", "kind"), [(list[float], list), (np.ndarray, np.ndarray)])
def test_a_result_class_gets_the_type_of_its_field(client, annotation, kind):
    @dataclass
    class Hit:
        vector: annotation

    (hit,) = client.query.get(Author).into(Hit).do()

    assert (type(hit.vector), list(hit.vector)) == (kind, [0.5, 2.0])


def test_the_setting_is_checked_at_once(monkeypatch):
    monkeypatch.setitem(sys.modules, "numpy", None)

    with pytest.raises(ValueError, match="vectors must be one of list, numpy, 'torch' was given"):
        weaviate.Config(vectors="torch")
    with pytest.raises(ImportError, match="pip install numpy"):
        weaviate.Config(vectors="numpy")
