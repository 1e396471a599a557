"""Where the manual says to export a class, delete it and import it again, that keeps its vectors and settings."""

import re

import pytest

from tests.support.definitions import prop, rows, stored, uid
from tests.support.pages import PAGES
from weaviate.cli.command_line import main

pytestmark = [
    pytest.mark.since("1.35", usually=["1.39"]),
    pytest.mark.not_for("memory", "file", "reopened", reason="the command needs a URL"),
]

INSTRUCTION = re.compile(r"(?i)\bexport\b.*, delete (it|the class), and import")
LINES = [line for page in PAGES for line in page.read_text().splitlines() if INSTRUCTION.search(line)]
OCCASIONS = ["restore a backup", "the update time", "the named vector"]
HARBOR = {"latitude": 53.5, "longitude": 10}
NUMBERS = [1, 2, 3]


@pytest.fixture
def places(client, make_class):
    """A class with settings that an import can't guess from the objects."""
    name = make_class(
        prop("code", "text", tokenization="field"),
        prop("number", "int"),
        prop("place", "geoCoordinates"),
        vectorizer="none",
        vectorIndexConfig={"distance": "l2-squared"},
        invertedIndexConfig={"indexNullState": True, "indexTimestamps": True},
    )
    client.schema.property.create(name, prop("parent", name))
    for number in NUMBERS:
        values = {"code": f"R&D {number}", "number": number, "place": HARBOR}
        client.data_object.create(values, name, uid(number), vector=[1, number])
    return name


@pytest.fixture
def follow(client, places, weaviate_url, tmp_path):
    """Follow the instruction for an occasion, with the options that it names."""

    def run(occasion):
        [line] = (line for line in LINES if occasion in line)
        options = re.findall(r"--\w+", INSTRUCTION.search(line)[0])
        file, common = str(tmp_path / "places.jsonl"), ["--class", places, "--url", weaviate_url]
        assert main(["export", "--out", file, *options, *common]) == 0
        client.schema.delete_class(places)
        assert main(["import", file, *common]) == 0

    return run


def found(client, name, where):
    return sorted(row["number"] for row in rows(client.query.get(name, ["number"]).with_where(where)))


def test_each_instruction_of_the_manual_is_tried():
    assert len(LINES) == len(OCCASIONS)


@pytest.mark.parametrize("occasion", OCCASIONS)
def test_settings_values_and_vectors_stay(client, places, follow, occasion):
    def content():
        return client.schema.get(places), stored(client, places), stored(client, places, "vector")

    before = content()

    follow(occasion)

    nearest = rows(client.query.get(places, ["number"]).with_near_vector({"vector": [1, 0]}))
    assert content() == before
    assert [row["number"] for row in nearest] == NUMBERS


@pytest.mark.not_for("http", "http_without_graphql", reason="local mode does not have the bug")
def test_a_geo_filter_finds_restored_objects_again(client, places, follow):
    circle = {"geoCoordinates": HARBOR, "distance": {"max": 1000}}
    nearby = {"path": ["place"], "operator": "WithinGeoRange", "valueGeoRange": circle}
    client.backup.create(places, "filesystem", include_classes=places, wait_for_completion=True)
    client.schema.delete_class(places)
    client.backup.restore(places, "filesystem", wait_for_completion=True)

    follow("restore a backup")

    assert found(client, places, nearby) == NUMBERS


def test_filters_find_a_reference_from_a_batch_and_its_update_time(client, places, follow):
    with client.batch as batch:
        batch.add_reference(uid(1), places, "parent", uid(2), places)

    follow("the update time")

    updated = str(client.data_object.get_by_id(uid(1), class_name=places)["lastUpdateTimeUnix"])
    assert 1 in found(client, places, {"path": ["_lastUpdateTimeUnix"], "operator": "Equal", "valueText": updated})
    assert found(client, places, {"path": ["parent"], "operator": "IsNull", "valueBoolean": True}) == [2, 3]
