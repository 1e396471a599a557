"""An error about named vectors shows the argument and the names of the class, and following it works."""

import re

import pytest

import weaviate

pytestmark = [
    pytest.mark.since("1.31"),
    pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms"),
]

OWN = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
UUID = "00000000-0000-0000-0000-000000000001"
NAMES = "are 'content', 'heading'"
VECTOR = [0.5, 1.0]


@pytest.fixture
def client(connect):
    client = connect(additional_config=weaviate.Config(raise_graphql_errors=True))
    client.batch.configure(raise_on_error=True, callback=None)
    return client


@pytest.fixture
def chunk(client, make_class):
    name = make_class({"name": "text", "dataType": ["text"]}, vectorConfig={"content": OWN, "heading": OWN})
    client.data_object.create({"text": "tides"}, name, UUID, {"content": [1.0, 1.0]})
    return name


ROW = {"text": "waves"}
WRITES = {
    "import": lambda client, name, vector: client.batch.import_objects([ROW | {"id": UUID}], name, vector=[vector]),
    "function": lambda client, name, vector: client.batch.import_objects(
        [ROW | {"id": UUID}], name, vector=lambda _: vector, if_exists="replace"
    ),
    "update rows": lambda client, name, vector: client.batch.update_objects(name, [{"id": UUID}], vector=[vector]),
    "create": lambda client, name, vector: client.data_object.create(ROW, name, vector=vector),
    "replace": lambda client, name, vector: client.data_object.replace(ROW, name, UUID, vector=vector),
    "update": lambda client, name, vector: client.data_object.update(ROW, name, UUID, vector=vector),
}


@pytest.mark.parametrize("write", WRITES)
def test_a_write(client, chunk, write):
    error = ValueError if write in ("import", "update rows") else weaviate.WeaviateBaseError  # lists are checked first
    for wrong in VECTOR, {"contnet": VECTOR}:
        with pytest.raises(error, match=re.escape('vector={"name": ...}')) as caught:
            WRITES[write](client, chunk, wrong)
        assert NAMES in str(caught.value)

    WRITES[write](client, chunk, {"content": VECTOR})

    assert {"content": VECTOR} in [item["vectors"] for item in client.data_object.iterate(chunk, include=["vector"])]


@pytest.mark.parametrize(
    ("vectors", "problem"),
    [
        ([VECTOR, VECTOR], "has no unnamed vector"),
        ({"contnet": [VECTOR, VECTOR]}, "has no vector named 'contnet'"),
        ({"default": [VECTOR, VECTOR]}, "has no vector named 'default'"),
        ([[VECTOR, VECTOR], [VECTOR]], 'multi-vectors need a name: pass them as vector={"name": ...}'),
        ({"content": [VECTOR, [1.0]]}, "vector['content'][0] has 2 and vector['content'][1] has 1"),
    ],
)
def test_an_import_of_unfit_vectors_changes_nothing(client, chunk, vectors, problem):
    with pytest.raises(ValueError, match=re.escape(problem)):
        client.batch.import_objects([{"source": "a"}, {"source": "b"}], chunk, vector=vectors)

    assert [item["name"] for item in client.schema.get(chunk)["properties"]] == ["text"]
    assert [item["id"] for item in client.data_object.iterate(chunk)] == [UUID]


SEARCHES = {
    "vector": lambda query, **target: query.with_near_vector({"vector": VECTOR}, **target),
    "object": lambda query, **target: query.with_near_object({"id": UUID}, **target),
    "hybrid": lambda query, **target: query.with_hybrid("tides", vector=VECTOR, **target),
}


@pytest.mark.parametrize("search", SEARCHES)
def test_a_search(client, chunk, search, back_end):
    mistakes = [{}, {"target": "contnet"}]
    if search == "object" and back_end.version < "1.38":
        mistakes = [{}]  # GraphQL answers an unknown name as it answers an object that lacks this vector
    for wrong in mistakes:
        with pytest.raises(weaviate.WeaviateBaseError, match="target=") as caught:
            SEARCHES[search](client.query.get(chunk, "text"), **wrong).do()
        assert NAMES in str(caught.value)

    found = SEARCHES[search](client.query.get(chunk, "text"), target="content").do()

    assert found["data"]["Get"][chunk] == [{"text": "tides"}]
