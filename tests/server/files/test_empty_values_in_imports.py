"""An empty value fails no row of an import, and decides no nested data type."""

import pytest

from tests.support.definitions import typed

pytestmark = pytest.mark.same_on_all_versions

MISSING = "missing"


@pytest.fixture
def load(client, make_class):
    """Imports values as the column `meta` of one class, and returns what is stored for them."""
    name = make_class(*typed(position="int"))

    def run(*values):
        rows = [{"position": position, "meta": value} for position, value in enumerate(values)]
        assert client.batch.import_objects(rows, name, uuid="position").failed == []
        stored = {item["properties"]["position"]: item["properties"] for item in client.data_object.iterate(name)}
        return [stored[position].get("meta", MISSING) for position in range(len(values))]

    return run


@pytest.mark.parametrize("empty", [{}, [{}], {"size": None}, {"size": []}, {"size": {}}, [None]], ids=str)
def test_a_column_of_empty_values_leaves_its_type_to_a_later_import(load, empty):
    assert load(empty, empty) == [MISSING, MISSING]
    assert load({"size": 9.5}) == [{"size": 9.5}]


@pytest.mark.parametrize("empty", [None, [], {}, [{}]], ids=str)
def test_an_empty_field_leaves_its_type_to_a_later_import(load, empty):
    for _ in "new property", "existing property":
        assert load({"size": empty}, {"name": "a", "size": empty}) == [{}, {"name": "a"}]
    assert load({"size": 9.5}) == [{"size": 9.5}]


@pytest.mark.parametrize(("empty", "filled"), [([], {"size": 1}), ({}, ["a"]), ({}, "a"), ([], 9.5)], ids=str)
def test_an_empty_value_of_another_type_is_missing(load, empty, filled):
    for _ in "new property", "existing property":
        assert load(empty, filled, empty) == [MISSING, filled, MISSING]


@pytest.mark.parametrize("values", [[[]], [{}, {"size": 1}], [[{}, {"size": 1}]], [{"n": []}, {"n": [1]}]], ids=str)
def test_an_empty_value_is_stored_if_it_has_a_type(load, values):
    assert load(*values) == values


@pytest.mark.since("1.30")  # 1.24 rejects a nested null
@pytest.mark.parametrize("latitude", [52.123456789, "52.1 N"])
def test_an_object_is_not_reduced_to_what_the_server_reads_as_coordinates(load, latitude):
    [stored] = load({"latitude": latitude, "longitude": 4.25, "altitude": None})

    assert stored["latitude"] == latitude


@pytest.mark.since("1.30")  # 1.24 rejects a nested null
@pytest.mark.parametrize("more", [{}, {"altitude": None}], ids=str)
def test_missing_coordinates_leave_the_class_readable(load, more):
    places = [{"latitude": north, "longitude": east, **more} for north, east in [(1.5, 2.5), (1.5, None), (None, None)]]

    assert load(*places)[1:] == [{"latitude": 1.5}, {}]


def test_blank_coordinates_fail_alone_and_leave_the_others_numbers(client, make_class):
    name = make_class(vectorizer="none")
    place = {"latitude": 47.25, "longitude": 9.5}
    rows = [{"place": {"latitude": "", "longitude": ""}}, {"place": place}]

    result = client.batch.import_objects(rows, name, raise_on_error=False)

    assert (result.read, len(result.failed)) == (2, 1)
    assert [item["properties"] for item in client.data_object.iterate(name)] == [{"place": place}]
