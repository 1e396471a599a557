"""An array of shape (1, n) is stored and searched by as its index needs it."""

import numpy as np
import pytest

INDEX = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
MULTI = INDEX | {"vectorIndexConfig": {"multivector": {"enabled": True}}}


@pytest.mark.since("1.30")
@pytest.mark.parametrize("config", [{"tokens": MULTI}, {"tokens": MULTI, "one": INDEX}], ids=["only", "mixed"])
def test_a_multi_vector_with_one_row_stays_one(client, make_class, config):
    name = make_class({"name": "title", "dataType": ["text"]}, vectorConfig=config)
    near, far = np.array([[1.0, 2.0]]), np.array([[2.0, 1.0]])
    client.data_object.create({"title": "far"}, name, vector=dict.fromkeys(config, far))
    with client.batch as batch:
        uuid = batch.add_data_object({"title": "near"}, name, vector=dict.fromkeys(config, near))

    def search(vector, target):
        target = {"targetVectors": [target]} if len(config) > 1 else {}
        query = (
            client.query.get(name, ["title"]).with_additional("distance").with_near_vector({"vector": vector} | target)
        )
        return query.do()["data"]["Get"][name], client.query.multi_get([query]).do()["data"]["Get"][name]

    stored = client.data_object.get_by_id(uuid, class_name=name, with_vector=True)["vectors"]
    assert stored == {target: [[1, 2]] if target == "tokens" else [1, 2] for target in config}
    for target, vector in stored.items():
        assert search(near, target) == search(vector, target)
        assert [row["title"] for row in search(near, target)[0]] == ["near", "far"]
