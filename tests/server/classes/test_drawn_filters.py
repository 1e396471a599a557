"""Reads, counts, updates and deletes by drawn typed filters reach the objects that plain Python selects."""

import pytest

from tests.search.lowered_thresholds import FOR_TEXTS
from tests.search.program_parts import lowered
from tests.server.classes.drawn_filters import SPLIT_TEXTS, differences
from tests.support.definitions import prop
from tests.support.expiring_classes import typed

pytestmark = [
    pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms"),
    pytest.mark.filterwarnings("ignore:Weaviate can count a few old versions"),  # before 1.37. The count is checked
]


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("seed", range(3))
def test_every_call_reaches_the_objects_that_a_typed_filter_means(client, back_end, seed):
    assert differences(client, back_end.version, seed, filters=8) == []


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("shards", [1, 2])
def test_split_texts_agree_with_python_on_the_paths_of_a_large_class(client, back_end, shards):
    settings = {"columns": SPLIT_TEXTS, "shardingConfig": {"desiredCount": shards}}
    with lowered(FOR_TEXTS):
        assert differences(client, back_end.version, shards, filters=6, objects=50, **settings) == []


def test_a_stop_word_is_a_value_with_the_tokenization_field(client, make_class):
    name = make_class(prop("grade", "text", tokenization="field"))
    model = typed(client.schema.get(name))
    client.batch.import_objects([{"grade": grade} for grade in "abc"], model)
    passed = model.grade.contains_any(["a", "b"])

    assert client.query.get(model).with_where(model.grade == "a").count() == 1
    assert client.query.get(model).with_where(model.grade > "a").count() == 2
    assert [each.grade for each in client.data_object.iterate(model, where=model.grade <= "a")] == ["a"]
    assert sorted(each.grade for each in client.data_object.iterate(model, where=passed)) == ["a", "b"]
    assert client.batch.delete_objects(model, passed)["results"]["successful"] == 2
