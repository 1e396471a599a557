"""The rules for values tell a harmful value from one that only looks like it, or that stands beside it."""

import json

import numpy as np
import pytest

import weaviate
from tests.support.client_fixtures import scripted_client
from tests.support.definitions import ONE, declare, prop, stored, typed
from tests.support.stand_ins import DisguisedLocalMode
from tests.support.tools import generated_module
from weaviate.exceptions import BatchError, UnexpectedStatusCodeException

BIG = 2**60 + 1
FAR = "9999-12-31T00:00:00Z"
HASH = "ab" * 32
PEAK = {"latitude": 1.5, "longitude": 2.5, "height": 3.5}
PING = {"beacon": "north", "label": "weak"}
SITE = {
    "class": "Site",
    "properties": [
        *typed(title="text", place="geoCoordinates", scan="blobHash", counts="int[]", sizes="number[]", day="date"),
        prop("code", "text", tokenization="field"),
        prop("alias", "text", tokenization="field"),
        prop("ranged", "date", indexFilterable=False, indexRangeFilters=True),
        prop("twins", "Site"),
        declare("peak", "object", *typed(latitude="number", longitude="number", height="number")),
        declare("spot", "object", *typed(latitude="text", longitude="text", street="text")),
        declare("pings", "object[]", *typed(beacon="text", href="text", label="text")),
        declare("ping", "object", *typed(beacon="text", label="text")),
        declare("box", "object", *typed(label="text", count="int"), declare("lid", "object", *typed(count="int"))),
    ],
}


@pytest.fixture
def server():
    return DisguisedLocalMode()


client = scripted_client(SITE)


def create(client, values):
    client.data_object.create(values, "Site", ONE)
    return stored(client, "Site")[ONE]


def created_with(server, part):
    (body,) = [each.content for each in server.requests if each.method == "POST" and part in each.content]
    return body


@pytest.mark.parametrize(
    ("values", "refusal"),
    [
        ({"box": {"lid": {"count": BIG}}}, r"Site\.box\.lid\.count is"),
        ({"title": "Alp", "place": PEAK}, "would lose 'height'"),
        ({"peak": {"latitude": 1.5, "longitude": None}}, r"Site\.peak has only a latitude"),
        ({"ping": PING, "spot": {"latitude": "52N", "longitude": "4E"}}, r"Site\.spot has only a latitude"),
        ({"ping": PING, "pings": [{"beacon": "east"}, PING]}, r"Site\.pings has a field 'beacon'"),
        ({"pings": [{"beacon": "north", "href": "/north"}]}, "lose 'href'"),
        ({"code": ""}, "has a blank text"),
        ({"ranged": FAR}, "match this object by chance"),
        ({"scan": HASH}, "a hash in place of its blob"),
    ],
)
def test_a_harmful_value_is_refused(client, values, refusal):
    with pytest.raises(ValueError, match=refusal):
        client.data_object.create(values, "Site")

    assert stored(client, "Site") == {}


def test_a_refusal_that_cannot_be_accepted_names_no_word(client):
    with pytest.raises(ValueError, match=r"leave one out$"):
        create(client, {"title": "Alp", "Title": "Peak"})


def test_none_is_no_second_spelling(client):
    assert create(client, {"title": None, "Title": "Alp"}) == {"title": "Alp"}


def test_a_number_may_be_a_rounded_integer(client):
    found = create(client, {"peak": {"height": BIG}, "sizes": np.array([BIG])})

    assert (float(found["peak"]["height"]), float(found["sizes"][0])) == (float(BIG), float(BIG))


def test_a_nested_object_may_have_more_fields_than_a_place(client):
    assert create(client, {"place": None, "peak": PEAK}) == {"peak": PEAK}


def test_a_place_may_have_an_empty_third_field(client):
    assert create(client, {"place": PEAK | {"height": None}}) == {"place": {"latitude": 1.5, "longitude": 2.5}}


@pytest.mark.parametrize(
    "values",
    [
        {"ping": PING},
        {"pings": [PING, {"label": "none"}]},
        {"pings": [{"beacon": "north", "href": f"/v1/objects/Site/{ONE}"}], "ping": PING},
        {"spot": {"latitude": "52N", "longitude": "4E", "street": "Mill Lane"}, "ping": PING},
        {"spot": {"latitude": "52N"}},
    ],
    ids=str,
)
def test_a_nested_object_that_the_server_reads_whole_is_stored(client, values):
    assert create(client, values) == values


def test_nested_objects_with_a_beacon_may_have_empty_other_fields(client):
    assert create(client, {"pings": [PING | {"label": None}]})["pings"][0]["beacon"] == "north"


def test_nested_objects_with_only_a_beacon_are_stored(client):
    assert create(client, {"pings": ({"beacon": "north"},)}) == {"pings": [{"beacon": "north"}]}


@pytest.mark.parametrize(
    "values", [{"place": {"latitude": "52N", "longitude": "4E"}}, {"twins": [PING]}, {"pings": ["a", PING]}], ids=str
)
def test_a_value_that_does_not_fit_its_property_gets_the_error_of_the_server(client, values):
    with pytest.raises(UnexpectedStatusCodeException, match="422"):
        create(client, values)


def test_a_text_may_be_a_hash_beside_a_blob(client):
    assert create(client, {"title": HASH, "scan": "dGlkZXM="})["title"] == HASH


def test_a_replacement_with_the_stored_hash_does_not_erase_it(client):
    before = create(client, {"scan": "dGlkZXM="})

    with pytest.raises(ValueError, match="a hash in place of its blob"):
        client.data_object.replace(before, "Site", ONE)

    assert stored(client, "Site") == {ONE: before}


def test_whole_floats_are_sent_as_integers_in_lists_and_nested_objects(client, server):
    found = create(client, {"counts": [1.0, 2.0**53], "box": {"label": "a", "count": 3.0}})

    assert b".0" not in created_with(server, b'"counts":[')
    assert found == {"counts": [1, 2**53], "box": {"label": "a", "count": 3}}


def test_a_block_sends_only_whole_floats_as_integers_and_leaves_the_dict_alone(server):
    values = {"a": 3.0, "b": -3.0, "c": 0.0, "d": -0.0, "e": 1e300, "f": 3.5, "g": [2.0], "h": "1.0"}

    with server.client(query_api="graphql") as client, client.batch as batch:
        batch.add_data_object(values, "Sample")

    [request] = [each for each in server.requests if each.target.startswith("/v1/batch")]
    [sent] = json.loads(request.content)["objects"]
    assert list(map(repr, sent["properties"].values())) == ["3", "-3", "0", "-0.0", "1e+300", "3.5", "[2]", "'1.0'"]
    assert repr(values["a"]) == "3.0"


def test_a_huge_float_and_a_negative_zero_are_sent_as_floats(client, server):
    create(client, {"sizes": [1.0, 1e300, -0.0]})

    sizes = json.loads(created_with(server, b'"sizes":['))["properties"]["sizes"]
    assert list(map(repr, sizes)) == ["1", "1e+300", "-0.0"]


def test_a_stored_blank_text_excuses_no_other(client):
    before = create(client.with_options(accept=["blank-text"]), {"code": ""})

    with pytest.raises(ValueError, match=r"Site\.alias has a blank text"):
        client.data_object.update({"code": "", "alias": ""}, "Site", ONE)

    assert stored(client, "Site") == {ONE: before}


def test_a_block_does_not_read_the_object_of_a_dict_to_excuse_its_value(client):
    values = create(client.with_options(accept=["far-date"]), {"day": FAR})

    with pytest.raises(BatchError, match="far-date"), client.batch as batch:
        batch.add_data_object(values, "Site", ONE)


def test_a_far_date_without_an_index_is_stored_beside_the_date_of_an_expiry(client):
    expiry = {"enabled": True, "deleteOn": "until", "defaultTtl": 0}
    properties = [prop("until", "date"), prop("founded", "date", indexFilterable=False)]
    client.schema.create_class({"class": "Club", "properties": properties, "objectTtlConfig": expiry})

    client.data_object.create({"founded": FAR}, "Club", ONE)

    assert stored(client, "Club") == {ONE: {"founded": FAR}}


def test_local_mode_refuses_a_blank_text():
    client = weaviate.Client(":memory:")
    client.schema.create_class(SITE)

    with pytest.raises(ValueError, match="blank-text"):
        create(client, {"code": ""})


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    path = tmp_path_factory.mktemp("sites") / "coded_sites.py"
    return generated_module(path, {"classes": [SITE]}, "--required=Site.code").Site


class TestATypedClassThatRequiresAText:
    def test_an_import_fails_the_row_that_has_it_blank_and_leaves_another_blank_text_out(self, client, site):
        with pytest.raises(BatchError, match=r"Site\.code has a blank text"):
            client.batch.import_objects([{"code": " ", "alias": "a"}, {"code": "b", "alias": " "}], site)

        assert list(stored(client, "Site").values()) == [{"code": "b"}]

    def test_an_update_fails_the_row_that_has_it_blank(self, client, site):
        before = create(client, {"code": "a"})

        with pytest.raises(BatchError, match=r"Site\.code has a blank text"):
            client.batch.update_objects(site, [{"id": ONE, "code": " "}])

        assert stored(client, "Site") == {ONE: before}

    def test_an_import_leaves_out_the_blank_text_of_a_property_that_it_lacks(self, client, site):
        client.schema.property.create("Site", prop("newer", "text", tokenization="field"))

        client.batch.import_objects([{"code": "b", "newer": " "}], site)

        assert list(stored(client, "Site").values()) == [{"code": "b"}]

    def test_a_blank_text_is_refused_before_its_class_is_created(self, server, site):
        client = server.client()

        with pytest.raises(ValueError, match="has a blank text"):
            client.data_object.create(site(code=""))

        assert not client.schema.exists("Site")
