"""A dry run fails for the nested values that make a real run fail, and its advice works."""

import json

import pytest

import weaviate
from tests.support import local_mode
from weaviate.cli.command_line import main


@pytest.fixture(scope="module")
def url():
    with local_mode.serving({}) as url:
        yield url


@pytest.fixture
def run(url, tmp_path, capsys):
    """Return a function that imports one row, and returns the exit status and the messages."""
    properties = [{"name": "name", "dataType": ["text"]}, {"name": "sizes", "dataType": ["number[]"]}]
    with weaviate.Client(url) as client:
        client.schema.delete_all()
        client.schema.create_class({"class": "Place", "properties": properties})

    def run(row, *options):
        file = tmp_path / "places.jsonl"
        file.write_text(json.dumps({"name": "Bonn", **row}) + "\n")
        status = main(["import", str(file), "--class", "Place", "--url", url, *options])
        return status, capsys.readouterr().err

    return run


@pytest.mark.parametrize(
    ("row", "path"),
    [
        ({"geometry": {"type": "Line", "coordinates": [[7, 50], [8, 51]]}}, "geometry.coordinates"),
        ({"parts": [{"corners": [[1, 2]]}]}, "parts"),
        ({"address": {"city": "Bonn", "zip-code": "53111"}}, "address.zip-code"),
        ({"sizes": [[1, 2]]}, "sizes"),
        ({"sizes": [1, None]}, "sizes"),
    ],
)
def test_a_value_that_no_data_type_holds(run, row, path):
    status, messages = run(row, "--dry-run")

    assert status == run(row)[0] == 1
    assert f"out: --rename {path}=" in messages
    assert run(row, "--dry-run", "--rename", f"{path}=")[0] == run(row, "--rename", f"{path}=")[0] == 0


@pytest.mark.parametrize("value", [{"de": "Bonn"}, ["Bonn"]])
def test_a_container_for_a_text(run, value):
    status, messages = run({"name": value}, "--dry-run")

    assert status == run({"name": value})[0] == 1
    assert "expected text" in messages


def test_empty_values_that_are_left_out_fail_nothing(run):
    row = {"address": {"city": "Bonn", "zip-code": None, "lines": [[]]}}

    assert run(row, "--dry-run")[0] == run(row)[0] == 0
