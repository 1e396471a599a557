"""Imports make of each input what the releases made of it. Where these differ, this file says which is right."""

import json

import pytest

import weaviate
from tests.releases.imports.import_inputs import INPUTS, A, outcome
from tests.releases.releases import releases_with

RECORDED = {
    release.version: dict(map(json.loads, release.files["imports.jsonl"].read_text("utf-8").splitlines()))
    for release in releases_with("imports.jsonl")
}


def stored(types, *objects, failed=0):
    return {"types": types, "objects": list(objects), "failed": failed}


# Each entry has the reason, the right result or the release that has it, and the inputs.
VERDICTS = [
    (
        "many lines of equal width are a table, and tabs are never part of a cell",
        "0.3.0",
        ["csv: word above semicolons", "csv: word above two columns", "csv: word above tabs", "csv: word above pipes"],
    ),
    (
        "a header may repeat a name, and earlier releases refused the file",
        stored({"title": "text", "title_2": "text"}, {"title": "Tides", "title_2": "Bread"}),
        ["csv: a name twice"],
    ),
    ("a title of several words is no more doubtful than one word", "0.3.0", ["csv: words above semicolons"]),
    (
        "0.3.0 took the first value for the header, and lost it",
        "0.4.0",
        [
            "csv: one column, uneven semicolons",
            "csv: one column that the class has",
            "csv: one column of two pairs",
            "csv: one column of positions",
        ],
    ),
    (
        "the file is ambiguous, and the guess of 0.3.0 could lose rows",
        "0.4.0",
        ["csv: one column of names", "csv: quotes that join lines", "json: an envelope"],
    ),
    (
        "0.3.0 failed or dropped good rows",
        "0.4.0",
        [
            "csv: bare quotes in tabs",
            "cells: references",
            "keys: numbers in dicts",
            "keys: named key in dicts",
            "json: two lists",
            "python: names with spaces",
            "python: number strings for a number",
            "python: pandas, floats for an int",
        ],
    ),
    (
        "a data type has to hold all values, not only the first",
        "0.4.0",
        [
            "json: an empty list first",
            "json: a number before strings",
            "json: an instant before a word",
            "python: a number before strings",
        ],
    ),
    (
        "0.3.0 changed a value",
        "0.4.0",
        [
            "cells: quoted lists among numbers",
            "cells: Unix time for a date",
            "json: integers beyond 64 bits",
            "json: checksums",
            "python: checksums",
            "excel: three decimals",
            "excel: texts like numbers",
        ],
    ),
    ("an id that repeats may be no key, so no row is lost", "0.4.0", ["keys: an id twice", "keys: an id three times"]),
    ("a query's uuid and vector belong to the object", "0.4.0", ["json: saved results"]),
    ("the vector is no property too", "0.4.0", ["python: vectors", "python: Arrow"]),
    ("bytes are no text to search in", "0.4.0", ["python: Arrow, bytes"]),
    ("an export brings its data types", "0.4.0", ["parquet: an export", "parquet: an export after pandas"]),
    (
        "the definition in a file counts only for columns that fit it",
        "0.3.0",
        [
            "parquet: an export with another type",
            "parquet: an export with fractions",
            "parquet: an export without a column",
            "parquet: a column of an export with a vectorizer",
        ],
    ),
    (
        "one number that is stored as text does not make the others texts",
        "0.3.0",
        ["excel: a number as text", "excel: a number as text, detected", "excel: a fraction as text, detected"],
    ),
    ("an export writes lists as JSON", "0.3.0", ["excel: lists of an export"]),
    ("in other sheets, a text cell is a text", "0.4.0", ["excel: a text like a list"]),
    (
        "either reading is a guess, and a data type can't be changed later",
        "stops",
        ["cells: quoted prices", "python: thousands or a fraction"],
    ),
    (
        "0,5 shows the decimal mark of its column, as in a CSV file. 1,250 was stored as 1250, or failed",
        stored({"v": "number"}, {"v": 0.5}, {"v": 1.25}),
        [
            "json: decimal commas for a number",
            "parquet: decimal commas for a number",
            "python: decimal commas for a number",
            "python: decimal commas of a generator",
        ],
    ),
    (
        "the same in a dataframe",
        stored({"v": "number"}, {"v": 0.5}, {"v": 1.25}, {"v": 2.375}),
        ["python: pandas, decimal commas"],
    ),
    (
        "the same after a number",
        stored({"v": "number"}, {"v": 0.5}, {"v": 1}),
        ["python: a decimal comma after a whole number"],
    ),
    (
        "a number cell is a number, whatever its column is called",
        stored({"unzippedSize": "int"}, {"unzippedSize": 1200}, {"unzippedSize": 7}),
        ["excel: numbers with zip in the name"],
    ),
    (
        "the class has the property, and filters need its value",
        stored({"key": "text", "title": "text"}, {"id": A, "key": A, "title": "Tides"}),
        ["keys: named property of uuids"],
    ),
]
RIGHT = {name: right for _, right, names in VERDICTS for name in names}


@pytest.fixture(scope="module")
def shared_client():
    with weaviate.Client(":memory:") as client:
        client.batch.configure(callback=None)
        yield client


@pytest.fixture
def client(shared_client, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shared_client.schema.delete_all()
    return shared_client


def right_result(name):
    results = [each[name] for each in RECORDED.values()]
    if name not in RIGHT:
        assert all(each == results[0] for each in results), "the releases differ: add a verdict"
        return results[0]
    right = RIGHT[name]
    return RECORDED[right][name] if right in list(RECORDED) else right


def test_each_release_has_read_each_input():
    assert len(INPUTS) >= 150
    assert {"0.3.0", "0.4.0"} <= RECORDED.keys()
    assert all(each.keys() == INPUTS.keys() for each in RECORDED.values())
    assert RIGHT.keys() <= INPUTS.keys()


@pytest.mark.parametrize("name", INPUTS)
def test_an_input_gives_the_right_objects(client, name):
    assert outcome(client, INPUTS[name]) == right_result(name)


def has_only_keys(result):
    return result != "stops" and not result["failed"] and {"id" in item for item in result["objects"]} == {True}


REPEATABLE = [
    (version, name)
    for version, results in RECORDED.items()
    for name, result in results.items()
    if name.startswith("keys: ") and has_only_keys(result) and name != "keys: named property of uuids"
]


@pytest.mark.parametrize(("version", "name"), REPEATABLE)
def test_repeating_the_import_of_a_release_changes_nothing(client, version, name):
    before = RECORDED[version][name]
    properties = [{"name": name, "dataType": [kind]} for name, kind in before["types"].items()]
    client.schema.create_class({"class": "Book", "properties": properties})
    for item in before["objects"]:
        client.data_object.create({name: item[name] for name in item.keys() - {"id"}}, "Book", item["id"])

    assert outcome(client, INPUTS[name]) == before
