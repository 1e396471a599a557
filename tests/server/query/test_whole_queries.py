"""Each part of a query has its effect, or the call says why not."""

from contextlib import suppress

import pytest

from tests.support.definitions import prop, rows
from tests.support.expiring_classes import typed
from weaviate._core.arguments import release_numbers
from weaviate.exceptions import QueryValueError


def groups(query):
    [found] = query.do()["data"]["Aggregate"].values()
    return found


def test_a_path_through_a_class_that_the_reference_does_not_lead_to_is_refused(client, make_class):
    person, firm = make_class(prop("age", "int")), make_class(prop("age", "int"))
    letter = make_class(prop("title", "text"), prop("author", person))
    ada = client.data_object.create({"age": 36}, person)
    uuid = client.data_object.create(
        {"title": "a", "author": [{"beacon": f"weaviate://localhost/{person}/{ada}"}]}, letter
    )
    adult = {"path": ["author", person, "age"], "operator": "GreaterThan", "valueInt": 18}
    wrong = {**adult, "path": ["author", firm, "age"]}
    titled = {"path": ["title"], "operator": "Equal", "valueText": "a"}

    assert rows(client.query.get(letter, ["title"]).with_where(adult)) == [{"title": "a"}]
    for where in wrong, {"operator": "Or", "operands": [wrong, titled]}:
        for call in (
            client.query.get(letter, ["title"]).with_where(where).do,
            client.query.aggregate(letter).with_meta_count().with_where(where).do,
            lambda where=where: list(client.data_object.iterate(letter, where=where)),
            lambda where=where: client.batch.update_objects(letter, {"title": "b"}, where=where),
        ):
            with pytest.raises(QueryValueError, match=f"leads to {person}"):
                call()
    has_not = release_numbers(client.get_meta()["version"]) >= (1, 33)
    with pytest.raises(QueryValueError, match=f"leads to {person}"):
        client.batch.delete_objects(letter, {"operator": "Not", "operands": [wrong]} if has_not else wrong)
    assert client.data_object.get_by_id(uuid, class_name=letter)["properties"]["title"] == "a"


def test_a_group_by_an_unknown_name_is_refused_and_one_without_objects_is_empty(client, make_class):
    name = make_class(prop("title", "text"), prop("topic", "text"))
    client.data_object.create({"title": "sea"}, name)
    query = client.query.aggregate(name).with_meta_count()

    assert groups(query.copy().with_group_by_filter(["topic"])) == []
    for wrong in "titel", "Title":
        with pytest.raises(QueryValueError, match=f"has no property {wrong}, did you mean 'title'"):
            query.copy().with_group_by_filter([wrong]).do()
    with suppress(QueryValueError):  # over search messages, the server reports the name
        assert "errors" in client.query.get(name, ["title"]).with_bm25("sea").with_group_by(["titel"], 2, 2).do()


@pytest.mark.parametrize("offset", [0, 10, 120, 150])
def test_a_typed_query_with_an_offset_returns_all_further_matches(client, make_class, offset):
    name = make_class(prop("n", "int"))
    client.batch.import_objects([{"n": n} for n in range(150)], name)
    model = typed(client.schema.get(name))

    found = client.query.get(model).with_sort(model.n.asc()).with_offset(offset).do()

    assert [each.n for each in found] == [*range(offset, 150)]
    assert len(client.query.get(model).with_where(model.n >= 0).with_offset(offset).do()) == 150 - offset
    assert len(client.query.get(model).with_offset(offset).with_limit(10).do()) == min(10, 150 - offset)


def test_a_hybrid_aggregate_keeps_its_object_limit(client, make_class):
    name = make_class(prop("title", "text"))
    lamps = [{"title": "red lamp" if n < 20 else "blue desk", "vector": [1.0, n / 10]} for n in range(40)]
    client.batch.import_objects(lamps, name)
    query = client.query.aggregate(name).with_hybrid("red", vector=[0.0, 1.0], alpha=0.5)

    assert groups(query.with_object_limit(5).with_meta_count()) == [{"meta": {"count": 5}}]
