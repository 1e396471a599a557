"""`data_object.iterate` with a filter, and the calls that know a class by its alias."""

from uuid import UUID

import pytest

import weaviate

EVEN = {"path": ["isEven"], "operator": "Equal", "valueBoolean": True}
PROPERTIES = {"name": "number", "dataType": ["int"]}, {"name": "isEven", "dataType": ["boolean"]}


def fill(client, name, count):
    rows = (
        {"id": weaviate.util.generate_uuid5(number), "number": number, "isEven": number % 2 == 0, "vector": [number, 1]}
        for number in range(count)
    )
    client.batch.import_objects(rows, name)
    return name


@pytest.mark.parametrize("include", [None, ["vector"], ["vector", "classification"]])
def test_matches_come_as_they_do_without_a_filter(client, make_class, include):
    name = fill(client, make_class(*PROPERTIES), 30)
    even = [each for each in client.data_object.iterate(name, include=include) if each["properties"]["isEven"]]

    matches = list(client.data_object.iterate(name, where=EVEN, include=include, batch_size=4))
    rest = list(client.data_object.iterate(name, where=EVEN, include=include, after=even[9]["id"]))

    assert (len(matches), matches, rest) == (15, even, even[10:])


@pytest.mark.stress
@pytest.mark.since("1.40")
def test_more_matches_than_a_query_returns(weaviate_server):
    with weaviate.Client(weaviate_server.url) as client:
        name = "ManyMatches"
        client.schema.create_class({"class": name, "vectorIndexConfig": {"skip": True}})
        client.batch.import_objects(({"isEven": number >= 50} for number in range(10_550)), name)

        uuids = [UUID(each["id"]) for each in client.data_object.iterate(name, where=EVEN)]

        client.schema.delete_class(name)
    assert (len(uuids), uuids) == (10_500, sorted(set(uuids)))


def test_the_errors_for_pages_of_a_filter_name_it(connect, make_class):
    client = connect(additional_config=weaviate.Config(raise_graphql_errors=True))
    name = fill(client, make_class(*PROPERTIES), 2)
    by_cursor = client.query.get(name, "number").with_where(EVEN).with_limit(1).with_after(UUID(int=1))
    by_offset = client.query.get(name, "number").with_where(EVEN).with_limit(10).with_offset(20_000)

    for query in (by_cursor, by_offset):
        with pytest.raises(weaviate.WeaviateBaseError, match=r"data_object\.iterate\(class_name, where="):
            query.do()


@pytest.mark.since("1.32")
def test_objects_have_their_class_also_by_an_alias(client, make_class):
    name = fill(client, make_class(*PROPERTIES), 6)
    client.alias.create(f"{name}Alias", name)

    matches = list(client.data_object.iterate(f"{name}Alias", where=EVEN))
    batches = list(client.data_object.export(f"{name}Alias", vectors=True, batch_size=2))

    client.alias.delete(f"{name}Alias")
    assert [each["class"] for objects in (matches, *batches) for each in objects] == [name] * 9


@pytest.mark.since("1.32")
def test_contains_knows_an_alias_as_exists_does(client, make_class):
    name = make_class(*PROPERTIES)
    client.alias.create(f"{name}Alias", name)
    wanted = {"class": f"{name}Alias", "properties": list(PROPERTIES)}

    assert (client.schema.exists(f"{name}Alias"), client.schema.contains(wanted)) == (True, True)
    assert not client.schema.contains(wanted | {"properties": [{"name": "title"}]})
    client.alias.delete(f"{name}Alias")
