"""The sample of export format 2, a CSV file whose formulas are escaped, gives its objects. Never replace the sample."""

import csv

import pytest

from tests.releases.releases import HERE

SAMPLES = HERE / "formats" / "export-2"
NOTES = {
    "00000000-0000-0000-0000-000000000001": {"text": "'=only its own apostrophe", "balance": 7},
    "00000000-0000-0000-0000-000000000002": {"title": "=SUM(A1)", "text": "+1 555 0100", "balance": -5},
    "00000000-0000-0000-0000-000000000003": {"title": "'=kept", "text": "- one\r\n- two\n'- three"},
    "00000000-0000-0000-0000-000000000004": {"title": "@home;'=1;\"+2", "text": "\tÉ 🌊", "tags": ["a;=b", "-c"]},
}


def notes(client):
    return {item["id"]: item["properties"] for item in client.data_object.iterate("Note")}


@pytest.mark.parametrize("name", ["notes.csv", "notes-spreadsheet.csv"])
def test_an_export_of_format_2_gives_its_objects(client, name):
    client.batch.import_objects(SAMPLES / name, "Note")

    assert notes(client) == NOTES


def test_its_rows_give_the_same_texts_after_a_program_has_loaded_them(client):
    client.schema.create(SAMPLES / "notes.csv.schema.json")
    with SAMPLES.joinpath("notes.csv").open(encoding="utf-8", newline="") as file:
        client.batch.import_objects(csv.DictReader(file), "Note", null="")

    assert notes(client) == NOTES
