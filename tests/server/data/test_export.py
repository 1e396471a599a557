"""Exports of every data type, of filters and tenants, and of a class that others write to."""

import random
from uuid import UUID

import pytest

import weaviate
from tests.support.servers import CLOUD
from weaviate.schema import Tenant

NAMED = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}
PROPERTIES = {
    "title": "text",
    "tags": "text[]",
    "words": "int",
    "sizes": "int[]",
    "price": "number",
    "prices": "number[]",
    "isOpen": "boolean",
    "flags": "boolean[]",
    "day": "date",
    "days": "date[]",
    "key": "uuid",
    "keys": "uuid[]",
    "place": "geoCoordinates",
    "call": "phoneNumber",
    "photo": "blob",
}
KEY = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
FULL = {
    "title": "Tides",
    "tags": ["sea", ""],
    "words": 2**40,
    "sizes": [-1, 2**40],
    "price": 2,
    "prices": [1.0, 2.5, -1e30],
    "isOpen": False,
    "flags": [True, False],
    "day": "2024-05-06T07:08:09.123456789+02:00",
    "days": ["2024-05-06T07:08:09Z"],
    "key": KEY,
    "keys": [KEY],
    "place": {"latitude": 1.1, "longitude": -2.2},
    "call": {"input": "+49 30 1234567"},
    "photo": "aGFsbG8=",
    "part": {"size": 2**40, "inner": [{"days": ["2024-05-06T07:08:09Z"]}, {}]},
}
EMPTY = {name: [] for name, kind in PROPERTIES.items() if kind.endswith("[]")}
EVERYTHING = {"path": ["id"], "operator": "NotEqual", "valueText": str(UUID(int=99))}


def properties():
    inner = {"name": "inner", "dataType": ["object[]"], "nestedProperties": [{"name": "days", "dataType": ["date[]"]}]}
    nested = [{"name": "size", "dataType": ["int"]}, inner]
    plain = [{"name": name, "dataType": [kind]} for name, kind in PROPERTIES.items()]
    return [*plain, {"name": "part", "dataType": ["object"], "nestedProperties": nested}]


def by_id(objects):
    return sorted(objects, key=lambda item: item["id"])


@pytest.mark.parametrize("form", ["to_arrow", "to_polars"])
@pytest.mark.same_on_all_versions
def test_an_exported_table_can_be_imported(client, make_class, form):
    name, copy = (make_class(*properties(), vectorConfig={"a": NAMED, "b": NAMED}) for _ in range(2))
    full = FULL | {"day": "2024-05-06T07:08:09.123456Z"}  # tables have microseconds in UTC
    client.data_object.create(full, name, uuid=UUID(int=1), vector={"a": [0.1, 2], "b": [0.3]})
    client.data_object.create({"words": 1}, name, uuid=UUID(int=2), vector={"b": [0.4]})
    client.schema.property.create(name, {"name": "next", "dataType": [name]})
    client.schema.property.create(copy, {"name": "next", "dataType": [name]})
    client.data_object.reference.add(UUID(int=1), "next", UUID(int=2), name, name)

    client.batch.import_objects(getattr(client.data_object.export(name, vectors=True), form)(), copy)

    original, copied = (
        [
            (item["id"], item["properties"], item["vectors"])
            for item in by_id(client.data_object.iterate(each, include=["vector"]))
        ]
        for each in (name, copy)
    )
    assert copied == original


@pytest.mark.parametrize("where", [None, EVERYTHING], ids=["all", "filter"])
@pytest.mark.parametrize("has_references", [False, True], ids=["values", "references"])
def test_objects_are_those_of_iterate(client, make_class, where, has_references):
    name = make_class(*properties(), vectorConfig={"a": NAMED, "b": NAMED})
    client.data_object.create(FULL, name, uuid=UUID(int=1), vector={"a": [0.1, 2], "b": [0.3]})
    client.data_object.create({"words": 1} | EMPTY, name, uuid=UUID(int=2), vector={"b": [0.4]})
    client.data_object.create({}, name, uuid=UUID(int=3))
    if has_references:
        client.schema.property.create(name, {"name": "next", "dataType": [name]})
        client.data_object.create({}, name, uuid=UUID(int=77))
        for target in (UUID(int=2), UUID(int=77)):
            client.data_object.reference.add(UUID(int=1), "next", target, name, name)
        client.data_object.delete(UUID(int=77), name)
    expected = list(client.data_object.iterate(name, include=["vector"]))
    assert len(expected) == 3

    objects = client.data_object.export(name, where=where, vectors=True).to_dicts()
    table = client.data_object.export(name, where=where, vectors=True).to_arrow()

    assert by_id(objects) == expected
    first, second, third = table.sort_by("id").to_pylist()
    assert first["words"] == 2**40
    assert first["vectors.a"] == pytest.approx([0.1, 2])
    assert second["vectors.a"] is None
    assert second["vectors.b"] == pytest.approx([0.4])
    assert set(third.values()) == {None, str(UUID(int=3))}


@pytest.mark.since("1.30")
@pytest.mark.parametrize("where", [None, EVERYTHING], ids=["all", "filter"])
@pytest.mark.parametrize("inner_type", ["text", "blob"])
def test_unusual_values_are_those_of_iterate_on_every_page(client, back_end, make_class, where, inner_type):
    nested = [{"name": "Content", "dataType": [inner_type]}, {"name": "tags", "dataType": ["text[]"]}]
    name = make_class(*properties(), {"name": "file", "dataType": ["object"], "nestedProperties": nested})
    unusual = [
        {},
        FULL,
        EMPTY,
        {"title": "", "words": 0, "price": 5e20, "place": {"latitude": 0, "longitude": 0}},
        {"words": 2**63 - 1},
        {"sizes": [2**62, 2**63 - 1]},
        {"part": {"size": 2**63 - 1}},
        # The REST API of local mode has `"valid": false` in an invalid number. That of a real server leaves it out.
        {"call": {"input": "030 123456" if back_end.name.startswith("http") else "123", "defaultCountry": "de"}},
        {"file": {"Content": "aGFsbG8=", "tags": []}},
        {"file": {}},
    ]
    rounding = client.with_options(accept=["rounded-integer"])
    for number, values in enumerate(unusual, 1):
        rounding.data_object.create(values, name, uuid=UUID(int=number), vector=[0.1, number])

    objects = client.data_object.export(name, where=where, vectors=True, batch_size=1, parallel=1).to_dicts()

    assert by_id(objects) == list(client.data_object.iterate(name, include=["vector"]))


@pytest.mark.parametrize("where", [None, EVERYTHING], ids=["all", "filter"])
@pytest.mark.same_on_all_versions
def test_a_class_without_objects(client, make_class, where):
    name = make_class({"name": "words", "dataType": ["int"]})

    table = client.data_object.export(name, where=where, vectors=True).to_arrow()

    assert (table.column_names, len(table)) == (["id", "words", "vector"], 0)


@pytest.mark.since("1.30")
@pytest.mark.not_for(CLOUD, reason="hfresh takes multi-vectors only with muvera")
def test_multi_vectors(client, make_class):
    multi = {
        "vectorizer": {"none": {}},
        "vectorIndexType": "hnsw",
        "vectorIndexConfig": {"multivector": {"enabled": True}},
    }
    name = make_class(vectorConfig={"words": multi})
    client.data_object.create({}, name, uuid=UUID(int=1), vector={"words": [[1, 2], [3, 4], [5, 6]]})
    client.data_object.create({}, name, uuid=UUID(int=2))

    export = client.data_object.export(name, vectors=["words"])
    table = client.data_object.export(name, vectors=["words"]).to_arrow()

    assert [item.get("vectors") for item in by_id(export.to_dicts())] == [{"words": [[1, 2], [3, 4], [5, 6]]}, None]
    assert table["vectors.words"].to_pylist() == [[[1, 2], [3, 4], [5, 6]], None]


@pytest.mark.parametrize("where", [None, {"path": ["words"], "operator": "LessThan", "valueInt": 3}])
def test_objects_of_a_tenant(client, make_class, where):
    name = make_class({"name": "words", "dataType": ["int"]}, multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, [Tenant("one"), Tenant("two")])
    for number in range(5):
        tenant = "one" if number % 2 else "two"
        client.data_object.create({"words": number}, name, vector=[number], tenant=tenant)

    found = client.data_object.export(name, tenant="two", where=where, vectors=True).to_dicts()

    assert {(item["properties"]["words"], *item["vector"]) for item in found} == {(0, 0), (2, 2)} | (
        set() if where else {(4, 4)}
    )


@pytest.mark.stress
@pytest.mark.parametrize("where", [None, {"path": ["number"], "operator": "GreaterThan", "valueInt": 0}])
def test_objects_that_stay_are_exported_once_while_others_are_written(client, make_class, where):
    name = make_class({"name": "number", "dataType": ["int"]}, shardingConfig={"desiredCount": 2})
    uuids = [str(UUID(int=random.Random(number).getrandbits(128))) for number in range(400)]
    staying, leaving, coming = uuids[:200], uuids[200:300], uuids[300:]
    client.batch.import_objects([{"uuid": uuid, "number": 1} for uuid in staying + leaving], name, uuid="uuid")
    found = []

    for batch in client.data_object.export(name, where=where, batch_size=20):
        found += [item["id"] for item in batch]
        for _ in range(min(3, len(leaving))):
            client.data_object.create({"number": 1}, name, uuid=coming.pop())
            client.data_object.delete(leaving.pop(), name)

    assert [found.count(uuid) for uuid in staying] == [1] * len(staying)
    assert len(set(found)) == len(found)


@pytest.mark.not_for("memory", "file", "reopened", reason="there is no environment inside the process")
@pytest.mark.parametrize("where", [None, {"path": ["number"], "operator": "GreaterThanEqual", "valueNumber": 0}])
def test_a_server_that_returns_fewer_objects_at_once(url_with, where):
    near = {"vector": [1, 0], "distance": 1}
    with weaviate.Client(url_with({"QUERY_MAXIMUM_RESULTS": "150"})) as client:
        client.schema.delete_class("Few")
        with client.batch as batch:
            for number in range(400):
                batch.add_data_object({"number": number}, "Few", vector=[1, number])

        exported = client.data_object.export("Few", where=where, vectors=True, batch_size=1000).to_dicts()
        with pytest.warns(UserWarning, match="QUERY_MAXIMUM_RESULTS"):
            found = client.query.get("Few", ["number"]).with_near_vector(near).do()["data"]["Get"]["Few"]

    assert sorted(item["properties"]["number"] for item in exported) == list(range(400))
    assert len(found) in {100, 150}  # servers before 1.39 don't name their maximum
