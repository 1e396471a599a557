"""`Config(vectors="numpy")`: every call that reads vectors returns float32 arrays with the numbers of the lists."""

import numpy as np
import pytest

import weaviate
from weaviate.display import AnswerTable

pytestmark = pytest.mark.same_on_all_versions

FIRST, SECOND = [0.1, -2.5, 1 / 3], [1, 0, 3e-9]


@pytest.fixture
def arrays(connect):
    client = connect(additional_config=weaviate.Config(vectors="numpy", raise_graphql_errors=True))
    yield client
    client.schema.delete_class("InArrays")


def assert_array(vector, numbers):
    np.testing.assert_array_equal(vector, np.array(numbers, np.float32), strict=True)
    assert vector.flags.writeable


def objects_read_in_every_way(data, uuid):
    pages = [
        [data.get_by_id(uuid, class_name="InArrays", with_vector=True)],
        data.get(class_name="InArrays", with_vector=True)["objects"],
        data.iterate("InArrays", include=["vector"]),
        data.export("InArrays", vectors=True).to_dicts(),
    ]
    return [next(item for item in page if item["id"] == uuid) for page in pages]


def test_vectors_of_objects_and_references(arrays):
    types = {"title": "text", "vector": "number[]", "cites": "InArrays"}
    properties = [{"name": name, "dataType": [kind]} for name, kind in types.items()]
    arrays.schema.create_class({"class": "InArrays", "properties": properties})
    cited = arrays.data_object.create({"title": "b"}, "InArrays", vector=SECOND)
    uuid = arrays.data_object.create({"title": "a", "vector": [0.5]}, "InArrays", vector=FIRST)
    arrays.data_object.reference.add(uuid, "cites", cited, "InArrays", "InArrays")

    selection = "vector _additional { own: vector } cites { ... on InArrays { _additional { vector } } }"

    row, _ = arrays.query.get("InArrays", selection).with_near_vector({"vector": FIRST}).do()["data"]["Get"]["InArrays"]

    assert (type(row["vector"]), row["vector"]) == (list, [0.5])
    assert_array(row["_additional"]["own"], FIRST)
    assert_array(row["cites"][0]["_additional"]["vector"], SECOND)
    for item in objects_read_in_every_way(arrays.data_object, uuid):
        assert_array(item["vector"], FIRST)


def test_vectors_in_groups(arrays):
    arrays.data_object.create({"title": "a"}, "InArrays", vector=FIRST)
    query = arrays.query.get("InArrays", "_additional { vector group { hits { _additional { vector } } } }")

    (group,) = query.with_near_vector({"vector": FIRST}).with_group_by(["title"], 1, 1).do()["data"]["Get"]["InArrays"]

    assert_array(group["_additional"]["group"]["hits"][0]["_additional"]["vector"], FIRST)


@pytest.mark.since("1.30")
def test_named_vectors_and_multi_vectors(arrays):
    plain = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
    named = {"one": plain, "unset": plain, "many": {**plain, "vectorIndexConfig": {"multivector": {"enabled": True}}}}
    arrays.schema.create_class({"class": "InArrays", "vectorConfig": named})
    uuid = arrays.data_object.create({"title": "a"}, "InArrays", vector={"one": FIRST, "many": [FIRST, SECOND]})

    answer = arrays.query.raw("{ Get { InArrays { _additional { vectors { one many unset } } } } }")

    for item in (
        answer["data"]["Get"]["InArrays"][0]["_additional"],
        *objects_read_in_every_way(arrays.data_object, uuid),
    ):
        assert_array(item["vectors"]["one"], FIRST)
        assert_array(item["vectors"]["many"], [FIRST, SECOND])
        assert item["vectors"].get("unset") is None


def test_a_table_shows_an_array_like_a_list(arrays):
    arrays.data_object.create({"title": "a"}, "InArrays", vector=FIRST * 2)
    objects = arrays.data_object.get(class_name="InArrays", with_vector=True)
    rows = arrays.query.get("InArrays").with_additional("vector").do()

    for answer in (objects, rows):
        assert "[0.1, -2.5, 0.3333, 0.1, -2.5, … 6 in all]" in AnswerTable(answer)._repr_html_()
