"""Nested objects of only `latitude` and `longitude`, which a server takes for coordinates when it reads them."""

from decimal import Decimal

import pytest

from tests.support.definitions import declare, prop, rows, stored, typed
from tests.support.stand_ins import DisguisedLocalMode, answer

TEXTS = {"latitude": "48.75", "longitude": "11.125"}
NUMBERS = {"latitude": 47.25, "longitude": 9.5}
WITH_STREET = TEXTS | {"street": "Mill Lane"}
PLACE = declare("place", "object", *typed(latitude="number", longitude="number"))
HUT = {"class": "Hut", "properties": [prop("name", "text"), PLACE]}
FAILURE = "creating object value: proto: invalid type: *models.GeoCoordinates expected map[string]interface{}"


@pytest.fixture
def server():
    return DisguisedLocalMode(vectorizer=lambda texts: [[1, 0] for _ in texts])


@pytest.fixture
def remote(server):
    """A client that takes its server for a real one."""
    with server.client(retry=None) as client:
        yield client


def import_places(client, *places, **options):
    rows = [{"n": n, "place": place} for n, place in enumerate(places)]
    return client.batch.import_objects(rows, "Hut", raise_on_error=False, **options)


def stored_places(client):
    return [values["place"] for values in sorted(stored(client, "Hut").values(), key=lambda values: values["n"])]


def test_an_import_adds_a_third_field_to_a_pair_of_texts(remote):
    import_places(remote, WITH_STREET, TEXTS)

    assert stored_places(remote) == [WITH_STREET, TEXTS | {"street": None}]


def test_a_pair_of_texts_fails_its_row_if_the_property_has_no_third_field(remote):
    result = import_places(remote, TEXTS)

    assert "--rename place.latitude=latitude --rename place.longitude=longitude" in result.failed[0].reason
    assert len(result.failed) == 1
    assert not remote.schema.exists("Hut")


def test_a_failed_pair_of_texts_leaves_no_property_that_rejects_the_corrected_row(remote):
    result = import_places(remote, TEXTS)

    assert "as texts" in result.failed[0].reason

    import_places(remote, NUMBERS)

    assert stored_places(remote) == [NUMBERS]


@pytest.mark.parametrize("texts", [TEXTS, {"latitude": "", "longitude": ""}, NUMBERS | {"latitude": "n/a"}], ids=str)
@pytest.mark.parametrize("step", [1, -1])
def test_a_pair_of_texts_among_numbers_fails_alone(remote, texts, step):
    result = import_places(remote, *[NUMBERS, texts][::step])

    assert (result.read, len(result.failed)) == (2, 1)
    assert stored_places(remote) == [NUMBERS]


@pytest.mark.parametrize("other", [{}, NUMBERS | {"longitude": "9.5"}], ids=str)
def test_failed_pairs_decide_no_type_although_the_import_creates_the_class(remote, other):
    given = [{"n": 0, "code": 7}, {"code": "A", "place": NUMBERS | {"latitude": ""}}, {"n": 1, "place": other}]
    result = remote.batch.import_objects(given, "Hut", raise_on_error=False)

    assert "as texts" in result.failed[0].reason
    assert "place" not in [each["name"] for each in remote.schema.get("Hut")["properties"]]


def test_the_advised_renames_store_the_texts_as_properties(remote):
    import_places(remote, TEXTS, rename={"place.latitude": "latitude", "place.longitude": "longitude"})

    assert list(stored(remote, "Hut").values()) == [{"n": 0, **TEXTS}]


def test_a_pair_of_decimals_becomes_coordinates(client):
    import_places(client, {"latitude": Decimal("52.5"), "longitude": Decimal("4.25")})

    types = {each["name"]: each["dataType"] for each in client.schema.get("Hut")["properties"]}
    assert types["place"] == ["geoCoordinates"]


def test_a_pair_of_lists_is_not_stored_as_an_object_that_nobody_could_read(remote):
    result = import_places(remote, {"latitude": [52.0, 53.5], "longitude": [4.0, 5.5]}, None)

    (failed,) = result.failed
    assert "latitude" in failed.reason
    assert list(stored(remote, "Hut").values()) == [{"n": 1}]


def test_local_mode_refuses_a_pair_of_texts_too(client):
    result = import_places(client, WITH_STREET, TEXTS)

    assert (result.read, len(result.failed)) == (2, 1)
    assert "Hut.place" in result.failed[0].reason
    assert stored_places(client) == [WITH_STREET]


def test_local_mode_stores_a_pair_of_numbers_without_a_warning(client):
    client.schema.create_class(HUT)

    uuid = client.data_object.create({"place": NUMBERS}, "Hut")

    assert stored(client, "Hut") == {uuid: {"place": NUMBERS}}


@pytest.fixture
def query(server, remote):
    """A query for a pair of numbers, which a search message can't return."""
    remote.schema.create_class(HUT)
    remote.data_object.create({"name": "Refuge", "place": NUMBERS}, "Hut")
    server.answers["/Search"] = answer(500, {"code": "unknown", "message": FAILURE})
    return remote.query.get("Hut", ["place { latitude longitude }"])


def test_graphql_answers_the_query_for_a_pair_of_numbers(query):
    assert rows(query) == [{"place": NUMBERS}]


def test_a_search_by_text_is_not_repeated_because_its_embedding_costs_money(server, query):
    failed = query.with_near_text({"concepts": ["lighthouse"]}).do()

    assert "GeoCoordinates" in failed["errors"][0]["message"]
    assert sum(b"lighthouse" in (request.content or b"") for request in server.requests) == 1
