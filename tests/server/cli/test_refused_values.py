"""The commands refuse values that would harm an index of a real server, and name the option that accepts them."""

import json
import warnings

import pytest

import weaviate
from tests.support.definitions import ONE, TWO, declare, prop, stored, typed
from tests.support.servers import NEWEST
from weaviate.cli.command_line import main
from weaviate.exceptions import MigrationError

pytestmark = pytest.mark.starts_server(NEWEST)

HARMS = {
    "blank-text": (prop("value", "text[]", tokenization="field"), [""]),
    "far-date": (prop("value", "date"), "9999-12-31T00:00:00Z"),
}


@pytest.fixture
def url(server):
    url = server(NEWEST).url
    yield url
    with weaviate.Client(url) as client:
        client.schema.delete_class("RefusedOffer")


def offers(url):
    with weaviate.Client(url) as client:
        return stored(client, "RefusedOffer")


@pytest.mark.parametrize("word", HARMS)
def test_a_copy_leaves_out_the_objects_that_would_harm_its_target(url, word, tmp_path, capsys):
    item, value = HARMS[word]
    path = str(tmp_path / "offers.db")
    with weaviate.Client(path=path) as local:
        local.schema.create_class({"class": "RefusedOffer", "properties": [item]})
        local.with_options(repairs=False).data_object.create({"value": value}, "RefusedOffer", ONE)
        local.data_object.create({}, "RefusedOffer", TWO)
    copy = ["copy", "--from", path, "--to", url]

    assert (main(copy), offers(url)) == (1, {TWO: {}})
    errors = capsys.readouterr().err
    assert f"If you mean it, use --accept {word}" in errors
    assert "copied 1 object" in errors
    assert (main([*copy, "--accept", word]), offers(url)) == (0, {ONE: {"value": value}, TWO: {}})


@pytest.mark.parametrize("word", HARMS)
def test_an_import_fails_such_a_row(url, word, tmp_path, capsys):
    item, value = HARMS[word]
    path = tmp_path / "offers.jsonl"
    path.write_text(json.dumps({"id": ONE, "value": value}))
    with weaviate.Client(url) as client:
        client.schema.create_class({"class": "RefusedOffer", "properties": [item]})
    command = ["import", str(path), "--class", "RefusedOffer", "--url", url]

    assert (main(command), offers(url)) == (1, {})
    assert f"If you mean it, use --accept {word}" in capsys.readouterr().err
    assert (main([*command, "--accept", word]), offers(url)) == (0, {ONE: {"value": value}})


def test_a_schema_change_stops_before_it_indexes_a_blank_text(url, tmp_path, capsys):
    item, value = HARMS["blank-text"]
    path = tmp_path / "schema.json"
    path.write_text(json.dumps({"class": "RefusedOffer", "properties": [item]}))
    with weaviate.Client(url) as client:
        client.schema.create_class({"class": "RefusedOffer", "properties": typed(value="text[]", old="int")})
        client.data_object.create({"value": value}, "RefusedOffer", ONE)
    command = ["schema", "apply", str(path), "--url", url, "--yes", "--no-alias", "--accept", "writers"]
    command += ["--drop", "RefusedOffer.old"]  # which needs a copy, unlike a new tokenization

    assert main(command) == 1
    assert "If you mean it, use --accept blank-text" in capsys.readouterr().err
    assert (main([*command, "--accept", "blank-text"]), offers(url)) == (0, {ONE: {"value": value}})


@pytest.mark.parametrize(
    ("item", "value"),
    [
        (declare("value", "object", *typed(latitude="text", longitude="text")), {"latitude": "1", "longitude": "2"}),
        (declare("value", "object[]", *typed(beacon="text", label="text")), [{"beacon": "north", "label": "weak"}]),
    ],
)
def test_a_copy_leaves_out_a_nested_object_that_its_target_would_misread(url, item, value, tmp_path):
    path = str(tmp_path / "offers.db")
    with weaviate.Client(path=path) as local, warnings.catch_warnings(action="ignore"):
        local.schema.create_class({"class": "RefusedOffer", "properties": [item]})
        local.with_options(repairs=False).data_object.create({"value": value}, "RefusedOffer", ONE)
        local.data_object.create({}, "RefusedOffer", TWO)

    assert (main(["copy", "--from", path, "--to", url]), offers(url)) == (1, {TWO: {}})


def test_a_schema_change_keeps_the_third_field_that_makes_a_pair_of_texts_readable(url):
    pair = typed(latitude="text", longitude="text")
    spot = declare("spot", "object", *pair, prop("street", "text"))
    options = {"accept": ["writers"], "alias": False}
    with weaviate.Client(url) as client:
        client.schema.create_class({"class": "RefusedOffer", "properties": [spot, prop("old", "int")]})
        client.data_object.create({"spot": {"latitude": "1", "longitude": "2", "street": None}}, "RefusedOffer", ONE)
        before = offers(url)

        client.schema.apply({"class": "RefusedOffer", "properties": [spot]}, drop=["RefusedOffer.old"], **options)
        without_street = {"class": "RefusedOffer", "properties": [declare("spot", "object", *pair)]}
        with pytest.raises(MigrationError, match="RefusedOffer is unchanged"):
            client.schema.apply(without_street, drop=["RefusedOffer.spot.street"], **options)

    assert offers(url) == before
