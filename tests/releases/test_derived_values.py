"""Uuids and vectors that are computed from data are a stored format: a repeated import relies on them."""

import json

import pytest

from tests.releases.breaks import BREAKS, upgraded
from tests.releases.import_inputs import INPUTS, outcome
from tests.releases.releases import LAST, releases_with
from weaviate.local import HashingVectorizer
from weaviate.util import generate_uuid5


def results_in(text):
    return dict(map(json.loads, text.splitlines()))


RECORDED = {
    release.name: results_in(release.joinpath("imports.jsonl").read_text("utf-8"))
    for release in releases_with("imports.jsonl")
}
EXPECTED_TODAY = results_in(upgraded(LAST, "imports.jsonl", BREAKS))


def has_only_keys(result):
    return result != "stops" and not result["failed"] and {"id" in item for item in result["objects"]} == {True}


REPEATABLE = [
    (version, name)
    for version, results in RECORDED.items()
    for name, result in results.items()
    if name.startswith("keys: ") and has_only_keys(result)
]


def store_again(client, result):
    """Create the class and the objects that a release's import has left."""
    properties = [{"name": name, "dataType": [kind]} for name, kind in result["types"].items()]
    for item in properties:
        if description := result.get("descriptions", {}).get(item["name"]):
            item["description"] = description
    client.schema.create_class({"class": "Book", "properties": properties})
    for item in result["objects"]:
        client.data_object.create({name: item[name] for name in item.keys() - {"id"}}, "Book", item["id"])


def stored_uuids(client):
    return {item["id"] for item in client.data_object.iterate("Book")}


def test_the_last_release_has_read_each_input():
    assert len(INPUTS) >= 150
    assert RECORDED[LAST.name].keys() == EXPECTED_TODAY.keys() == INPUTS.keys()


@pytest.mark.parametrize(("version", "name"), REPEATABLE)
def test_repeating_the_import_of_a_release_stores_no_object_twice(client, version, name, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    before = RECORDED[version][name]
    store_again(client, before)

    after = outcome(client, INPUTS[name])

    assert stored_uuids(client) == {item["id"] for item in before["objects"]}
    # An input that is read differently on purpose may be refused, or give other values.
    if EXPECTED_TODAY[name] == before:
        assert after == before


def test_a_row_with_many_kinds_of_values_keeps_the_uuid_of_its_content(client):
    row = {"title": "Tides", "pages": 12, "price": 2.5, "tags": ["sea", "Ω"], "open": True}

    client.batch.import_objects([row | {"author": {"name": "Rachel"}}], "Book", uuid="content", progress=False)

    assert stored_uuids(client) == {"02f5ea99-3f35-5aa9-afdd-603ab9e515a6"}


def test_a_large_float_keeps_the_uuid_of_its_content(client):
    client.batch.import_objects([{"name": "Earth", "mass": 5.97e24}], "Book", uuid="content", progress=False)

    assert stored_uuids(client) == {"5afa9051-f186-5d08-b2cd-8e0015d72d00"}  # of 5.97e+24, and not of 5.97e24


def test_a_none_is_no_part_of_the_content(client):
    for row in {"title": "Tides", "subtitle": None}, {"title": "Tides"}:
        client.batch.import_objects([row], "Book", uuid="content", progress=False)

    assert stored_uuids(client) == {"735c97d6-d50a-5f08-bcc4-e0f1ce0766db"}


def test_generate_uuid5_keeps_its_uuids():
    assert generate_uuid5("Tides") == "f812717f-68d5-545b-b586-e3fcc86d6c83"
    assert generate_uuid5({"title": "Tides"}, "Book") == "df23c464-0d81-5bb7-8352-7e67a76d833b"


def test_the_hashing_vectorizer_keeps_its_vectors():
    vector = [-0.11212152786027203, 0.02989907409607255, 0.17939444457643527, 0.07474768524018136]
    vector += [0.0, 0.0, 0.06727291671616321, -0.9717199081223576]

    assert HashingVectorizer(8)(["the tides of the sea"]) == [vector]
