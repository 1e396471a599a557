"""A typed class refuses a vector whose shape its index rejects, in every write and before any request."""

import numpy as np
import pandas as pd
import pytest

from tests.support.definitions import ONE, TWO, stored, typed
from tests.support.stand_ins import DisguisedLocalMode
from tests.support.tools import generated_module
from weaviate import Embed
from weaviate.classes import with_class_name
from weaviate.exceptions import BatchError

OWN = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
MULTI = OWN | {"vectorIndexConfig": {"multivector": {"enabled": True}}}
VECTORS = {
    "Poem": {"vectorConfig": {"body": OWN, "tokens": MULTI}},
    "Verse": {"vectorConfig": {"tokens": MULTI}},
    "Plain": {"vectorizer": "none"},
    "Late": {"vectorConfig": {"tokens": OWN | {"vectorizer": {"text2multivec-jinaai": {}}}}},
}
SCHEMA = [{"class": name, "properties": typed(title="text"), **vectors} for name, vectors in VECTORS.items()]
FLAT, ROWS = [1.0, 2.0], [[1.0, 2.0], [3.0, 4.0]]


def in_block(client, *arguments, **options):
    with client.batch as batch:
        batch.add_data_object(*arguments, **options)


def raise_first(result):
    for failed in result.failed:
        raise ValueError(failed.reason)


def read(client, model):
    found = client.data_object.get_by_id(ONE, class_name=model)
    found.title = "new"
    return found


WRITES = {
    "create": lambda c, model, v: c.data_object.create(model(title="new"), uuid=TWO, vector=v),
    "create a dict": lambda c, model, v: c.data_object.create({"title": "new"}, model, TWO, v),
    "replace": lambda c, model, v: c.data_object.replace({"title": "new"}, model, ONE, v),
    "upsert": lambda c, model, v: c.data_object.replace(model(title="new"), uuid=TWO, vector=v, upsert=True),
    "update": lambda c, model, v: c.data_object.update(read(c, model), vector=v),
    "update by a dict": lambda c, model, v: c.data_object.update({"title": "new"}, model, ONE, v),
    "block": lambda c, model, v: in_block(c, model(title="new"), vector=v),
    "block of dicts": lambda c, model, v: in_block(c, {"title": "new"}, model, vector=v),
    "import": lambda c, model, v: raise_first(c.batch.import_objects([{"title": "new"}], model, vector=[v])),
    "import by a name": lambda c, model, v: raise_first(
        c.batch.import_objects([model(title="new")], model.__collection__, vector=lambda _: v)
    ),
    "update_objects": lambda c, model, v: raise_first(
        c.batch.update_objects(model, [{"id": ONE, "title": "new"}], vector=lambda _: v)
    ),
}
each_write = pytest.mark.parametrize("write", WRITES.values(), ids=WRITES)


@pytest.fixture(scope="module")
def poems(tmp_path_factory):
    return generated_module(tmp_path_factory.mktemp("shapes") / "shaped_poems.py", {"classes": SCHEMA})


@pytest.fixture
def server():
    return DisguisedLocalMode()


@pytest.fixture
def client(server):
    client = server.client()
    for definition in SCHEMA[:3]:
        client.schema.create_class(definition)
        client.data_object.create({"title": "old"}, definition["class"], ONE)
    server.requests.clear()
    return client


@each_write
@pytest.mark.parametrize(
    ("name", "vector", "text"),
    [
        ("Poem", {"body": [FLAT]}, "the vector body of Poem must be a list of numbers"),
        ("Poem", {"body": np.array(ROWS)}, "the vector body of Poem must be a list of numbers"),
        ("Poem", {"body": FLAT, "tokens": FLAT}, "the vector tokens of Poem is a multi-vector"),
        ("Poem", {"tokens": np.array(FLAT)}, "the vector tokens of Poem is a multi-vector"),
        ("Verse", FLAT, "the vector of Verse is a multi-vector"),
        ("Plain", ROWS, "vector (of Plain )?must be a list of numbers|multi-vectors need a name"),
    ],
)
def test_a_wrong_shape_is_not_sent(client, server, poems, write, name, vector, text):
    with pytest.raises((ValueError, BatchError), match=text):
        write(client, getattr(poems, name), vector)

    assert [each.target for each in server.requests if b"new" in (each.content or b"")] == []


@each_write
@pytest.mark.parametrize(
    "vector",
    [
        {"body": FLAT, "tokens": ROWS},
        {"body": np.array([FLAT]), "tokens": np.array([FLAT])},
        {"body": np.array([[1.0], [2.0]]), "tokens": np.array(ROWS)},
        {"body": pd.Series(FLAT), "tokens": pd.Series([np.array(row) for row in ROWS])},
    ],
    ids=["lists", "one row", "a column and an array", "series"],
)
def test_a_right_shape_is_stored(client, poems, write, vector):
    write(client, poems.Poem, vector)

    assert [each["body"] for each in stored(client, "Poem", "vectors").values() if each] == [FLAT]


def test_an_import_fails_only_the_row_whose_model_returns_a_wrong_shape(client, poems):
    embed = Embed(lambda texts: [ROWS if text == "long" else FLAT for text in texts], "title")

    with pytest.raises(BatchError) as raised:
        client.batch.import_objects([{"title": "short"}, {"title": "long"}], poems.Plain, vector=embed)

    result = raised.value.result
    assert (result.stored, ["must be a list of numbers" in each.reason for each in result.failed]) == (1, [True])


def test_validate_reports_a_wrong_shape(client, poems):
    result = client.data_object.validate({"title": "new"}, poems.Poem, TWO, {"body": ROWS})

    assert (result["valid"], "must be a list of numbers" in result["error"][0]["message"]) == (False, True)


def test_a_module_that_computes_multi_vectors_needs_no_setting_for_them(client, poems):
    with pytest.raises(ValueError, match="the vector tokens of Late is a multi-vector"):
        client.data_object.create({}, poems.Late, vector={"tokens": FLAT})


def test_a_class_with_another_name_keeps_its_shapes(client, poems):
    with pytest.raises(ValueError, match="the vector body of Song must be"):
        client.data_object.create({}, with_class_name(poems.Poem, "Song"), vector={"body": ROWS})
