"""Faults of the server: it gives the wrong result, and local mode the right one with a warning."""

import warnings

import pytest

from tests.local.conftest import prop, uid
from weaviate.local import ProductionWarning

pytestmark = pytest.mark.only("1.39")
PLACE = {"latitude": 52, "longitude": 4}
ALL = {"path": ["n"], "operator": "GreaterThanEqual", "valueInt": 0}


@pytest.fixture
def name(client, make_class):
    properties = [prop("n", "int"), prop("odd", "int"), prop("at", "date"), prop("place", "geoCoordinates")]
    name = make_class(*properties, invertedIndexConfig={"indexNullState": True})
    for n in (3, 2, 1, 0):
        values = {"n": n, "odd": n if n % 2 else None, "at": "2024-01-01T00:00:00Z", "place": PLACE}
        client.data_object.create(values, name, uid(n))
    return name


@pytest.fixture
def check(back_end):
    def check(ask, *, right, on_server):
        with warnings.catch_warnings(record=True, action="always") as caught:
            result = ask()
        assert result == (right if back_end.is_local else on_server)
        assert any(each.category is ProductionWarning for each in caught) == (back_end.is_local and right != on_server)

    return check


@pytest.fixture
def numbers(client, name):
    def numbers(where, limit=10, sort=()):
        query = client.query.get(name, ["n"]).with_where(where).with_limit(limit)
        for each in sort:
            query = query.with_sort({"path": [each], "order": "asc"})
        return [row["n"] for row in query.do()["data"]["Get"][name]]

    return numbers


def test_a_page_of_a_range(check, numbers):
    check(lambda: numbers(ALL, 2), right=[3, 2], on_server=[1, 0])
    check(lambda: numbers(ALL, 2, ["n"]), right=[0, 1], on_server=[0, 1])
    check(lambda: numbers({"operator": "And", "operands": [ALL, ALL]}, 2), right=[3, 2], on_server=[3, 2])


def test_a_sort_with_missing_values(check, numbers):
    check(lambda: numbers(ALL, 4, ["odd"]), right=[2, 0, 1, 3], on_server=[1, 3])
    check(lambda: numbers(ALL, 4, ["odd", "_id"]), right=[0, 2, 1, 3], on_server=[0, 2, 1, 3])


def test_a_property_that_was_added_later(client, name, check, numbers):
    client.schema.property.create(name, prop("late", "text"))
    client.data_object.create({"n": 4}, name)
    is_null = {"path": ["late"], "operator": "IsNull", "valueBoolean": True}

    check(lambda: numbers(is_null), right=[3, 2, 1, 0, 4], on_server=[4])
    has_no_value = {"operator": "Not", "operands": [is_null | {"valueBoolean": False}]}
    check(lambda: numbers(has_no_value), right=[3, 2, 1, 0, 4], on_server=[3, 2, 1, 0, 4])


def test_a_far_date(check, numbers):
    before = {"path": ["at"], "operator": "LessThan", "valueDate": "9999-12-31T00:00:00Z"}

    check(lambda: numbers(before), right=[3, 2, 1, 0], on_server=[])


def test_a_batch_delete_by_geo_coordinates(client, name, check):
    area = {"geoCoordinates": PLACE, "distance": {"max": 100}}
    where = {"path": ["place"], "operator": "WithinGeoRange", "valueGeoRange": area}

    check(lambda: client.batch.delete_objects(name, where)["results"]["matches"], right=4, on_server=0)


def test_an_aggregate_grouped_by_a_reference(client, name, check):
    client.schema.property.create(name, prop("cites", name))
    client.data_object.reference.add(uid(1), "cites", uid(2), name, name)
    query = client.query.aggregate(name).with_where(ALL).with_group_by_filter(["cites"]).with_meta_count()

    check(lambda: "errors" in query.do(), right=False, on_server=True)


def test_a_filtered_sort_with_a_far_date(client, name, check, numbers):
    with warnings.catch_warnings(action="ignore"):
        client.data_object.update({"at": "9999-12-31T00:00:00Z"}, name, uid(3))

    check(lambda: numbers(ALL, 4, ["at"]).index(3), right=3, on_server=0)


def test_a_boost_with_a_distance(client, make_class, check):
    name = make_class(prop("n", "int"))
    for n, vector in enumerate([[1, 0], [1, 0.1], [0, 1]]):
        client.data_object.create({"n": n}, name, vector=vector)

    def boosted(limit):
        query = client.query.get(name, ["n"]).with_near_vector({"vector": [1, 0], "distance": 0.5}).with_limit(limit)
        result = query.with_boost({"conditions": [{"propertyValue": {"property": "n"}}], "weight": 1}).do()
        return [row["n"] for row in result["data"]["Get"][name]]

    check(lambda: boosted(2), right=[1, 0], on_server=[1])
    check(lambda: boosted(3), right=[1, 0], on_server=[1, 0])


def test_a_batch_that_adds_to_an_empty_list_of_references(client, name, check, numbers):
    client.schema.property.create(name, prop("cites", name))
    client.data_object.reference.update(uid(1), "cites", [], name, name)

    def add_and_find():
        client.batch.configure(batch_size=None, dynamic=False, callback=None)
        client.batch.add_reference(uid(1), name, "cites", uid(2), name)
        client.batch.create_references()
        return numbers({"path": ["cites"], "operator": "Equal", "valueInt": 1})

    check(add_and_find, right=[1], on_server=[])


def test_references_from_a_tenant_to_a_class_without_tenants(client, name, make_class, check):
    note = make_class(prop("about", name), multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(note, ["anna"])
    client.data_object.create({}, note, uid(9), tenant="anna")
    client.data_object.reference.add(uid(9), "about", uid(2), note, name, tenant="anna")
    query = client.query.get(note, f"about {{ ... on {name} {{ n }} }}").with_tenant("anna")

    check(lambda: query.do()["data"]["Get"][note], right=[{"about": [{"n": 2}]}], on_server=None)
