"""An export has a sole vector named `default` twice. Its twin `vector` is no property, and no stale embedding."""

import pytest

import weaviate
from tests.unit.files.inputs import IDS, Library
from weaviate.local import HashingVectorizer

A, B = IDS[:2]
DEFAULT = {"default": {"vectorizer": {"text2vec-openai": {}}, "vectorIndexType": "hnsw"}}
WRITES = {
    "import": lambda client, rows, **options: client.batch.import_objects(rows, "Book", **options),
    "update": lambda client, rows, **options: client.batch.update_objects("Book", rows, **options),
}


@pytest.fixture
def faq(tmp_path):
    with weaviate.Client(":memory:", vectorizer=HashingVectorizer()) as client:
        client.schema.create_class({"class": "Book", "vectorConfig": DEFAULT})
        client.data_object.create({"text": "tides of the north sea"}, "Book", A)
        client.data_object.create({"text": "how to bake bread"}, "Book", B)
        yield Library(client, tmp_path)


def exported(faq):
    return faq.client.data_object.export("Book", vectors=True).to_pandas()


def vectors(faq):
    return [item["vector"] for item in faq.objects().values()]


def without_column(faq):
    return exported(faq).drop(columns=["vectors.default"]).assign(text="how to bake bread")


def as_file(faq):
    frame = without_column(faq)
    frame.assign(vector=[each.tolist() for each in frame["vector"]]).to_csv(faq.folder / "a.csv", index=False)
    return faq.folder / "a.csv"


EDITS = {
    "dropped column": without_column,
    "emptied column": lambda faq: without_column(faq).assign(**{"vectors.default": None}),
    "file": as_file,
    "generator": lambda faq: iter(without_column(faq).to_dict("records")),
    "objects": lambda faq: [
        item | {"vectors": {}, "properties": {"text": "how to bake bread"}} for item in faq.objects().values()
    ],
}


@pytest.mark.parametrize("edit", EDITS)
@pytest.mark.parametrize("write", WRITES)
def test_a_changed_text_is_embedded_again(faq, write, edit, caplog):
    bread = vectors(faq)[1]

    WRITES[write](faq.client, EDITS[edit](faq))

    assert vectors(faq) == [pytest.approx(bread)] * 2
    assert caplog.text == ""


def test_an_update_ignores_the_twin_in_the_result_of_a_query(faq):
    rows = faq.client.query.get("Book", ["text"]).with_additional(["id", "vector"]).do()["data"]["Get"]["Book"]
    bread = vectors(faq)[1]

    faq.client.batch.update_objects("Book", [row | {"text": "how to bake bread"} for row in rows])

    assert vectors(faq) == [pytest.approx(bread)] * 2


@pytest.mark.parametrize("write", WRITES)
def test_own_vectors_and_a_named_column_are_stored(faq, write, caplog):
    before = vectors(faq)

    WRITES[write](faq.client, without_column(faq), vector="vector")
    WRITES[write](faq.client, [{"id": B, "text": "new", "vector": before[0]}])

    assert (vectors(faq), caplog.text) == ([pytest.approx(before[0])] * 2, "")


def test_an_import_without_objects_to_compare_says_that_it_embeds_nothing(faq, caplog):
    faq.client.schema.create_class({"class": "Copy", "vectorConfig": DEFAULT})

    faq.client.batch.import_objects(without_column(faq), "Copy")

    assert "drop that column too" in caplog.text


@pytest.mark.parametrize("vector", [{"default": "vectors.default"}, "vectors.default", "vector"])
@pytest.mark.parametrize("write", WRITES)
def test_the_other_column_is_no_property(faq, write, vector):
    WRITES[write](faq.client, exported(faq), vector=vector)

    assert list(faq.types()) == ["text"]


def test_the_twin_is_no_property_beside_computed_vectors(faq, caplog):
    tides = vectors(faq)[0]

    faq.load(without_column(faq), vector=lambda _: tides)

    assert list(faq.types()) == ["text"]
    assert "vector is left out" in caplog.text


def test_the_twin_of_a_renamed_vector_column_is_left_out(books):
    own = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
    books.client.schema.create_class({"class": "Former", "vectorConfig": {"default": own}})
    books.client.schema.create_class({"class": "Book", "vectorConfig": {"body": own, "title": own}})
    uuid = books.client.data_object.create({"text": "tides"}, "Former", vector={"default": [0.5, 1]})
    frame = books.client.data_object.export("Former", vectors=True).to_pandas()

    books.load(frame.rename(columns={"vectors.default": "vectors.body"}))

    assert books.objects()[uuid]["vectors"] == {"body": [0.5, 1]}
