"""A CSV export has no formulas, and every format gives each text back exactly."""

import csv
import io
import random
from pathlib import Path

import openpyxl
import pandas as pd
import polars as pl
import pytest

import weaviate
from tests.support.definitions import typed
from tests.support.real_values import TEXTS
from weaviate.util import generate_uuid5

URL = ("--url", "library.db")
PIECES = [
    *"=+-@'\";,\t\r\n |\\\0\ufeff\u2028\x85",
    *("\r\n", "''", ";=", "\n-", "SUM(A1)", "1", "007", "1.5", "true", "NULL", "\\N", "[1]", "{", "Total", "Note:"),
    *("2024-03-25", "text", "_x000D_", "é🌊", '{"escaped":["text"]}'),
]
PACKAGES = [{"name": "@scope/tool", "text": "- one\n- two", "size": -5}, {"name": "plain", "text": "'=kept", "size": 7}]


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def store(rows, **options):
    with weaviate.Client(path="library.db") as client:
        properties = typed(name="text", text="text", size="int", tags="text[]")
        client.schema.create_class({"class": "Note", "properties": properties})
        client.batch.import_objects(rows, "Note", **options)


def stored(name):
    with weaviate.Client(path="library.db") as client:
        return {item["id"]: item["properties"] for item in client.data_object.iterate(name)}


def drawn_text(chance):
    """Return a text that is not empty, which a cell can't tell from no value."""
    if chance.random() < 0.1:
        return chance.choice([text for text in TEXTS if text])
    return "".join(chance.choices(PIECES, k=chance.randint(1, 5)))


def cells(path, separator):
    lines = io.StringIO(Path(path).read_bytes().decode("utf-8-sig"), newline="")
    return [cell for row in csv.reader(lines, delimiter=separator) for cell in row]


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.exhaustive) for seed in (1, 2))])
@pytest.mark.parametrize(
    ("path", "options"),
    [
        ("a.csv", []),
        ("a.csv", ["--spreadsheet"]),
        ("a.csv", ["--raw"]),
        ("a.xlsx", []),
        ("a.jsonl", []),
        ("a.parquet", []),
    ],
    ids=["csv", "spreadsheet", "raw", "xlsx", "jsonl", "parquet"],
)
def test_drawn_texts_come_back_exactly_and_start_no_formula(command, path, options, seed):
    chance = random.Random(seed)
    rows = [{"name": drawn_text(chance), "text": drawn_text(chance), "tags": [drawn_text(chance)]} for _ in range(150)]
    store({**row, "id": generate_uuid5(number)} for number, row in enumerate(rows))

    exported = command("export", "--class", "Note", "--out", path, *URL, *options)
    imported = command("import", path, "--class", "Copy", *URL)

    assert (exported.status, imported.status) == (0, 0), exported.err + imported.err
    assert stored("Copy") == {generate_uuid5(number): row for number, row in enumerate(rows)}
    if path == "a.csv" and "--raw" not in options:
        assert [cell for cell in cells(path, ",") if cell.startswith(tuple("=+-@\t\r"))] == []
        assert [cell for cell in cells(path, ";") if cell.startswith(tuple("=+-@"))] == []


def test_only_an_export_with_escapes_has_the_column_for_them_and_numbers_have_none(command):
    store(PACKAGES)
    only_plain = '{"path": ["size"], "operator": "Equal", "valueInt": 7}'

    command("export", "--class", "Note", "--out", "all.csv", *URL)
    command("export", "--class", "Note", "--out", "plain.csv", "--where", only_plain, *URL)

    assert {"_additional", "'@scope/tool", "'- one\n'- two", "-5"} <= set(cells("all.csv", ","))
    assert "_additional" not in cells("plain.csv", ",")


def test_raw_is_only_for_csv_files(command):
    store(PACKAGES)

    assert command("export", "--class", "Note", "--out", "a.xlsx", "--raw", *URL).status == 2


def dicts(path):
    with Path(path).open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


def saved_as(name, path):
    frame = pd.read_csv(path)[::-1]
    if name.endswith(".xlsx"):
        book = openpyxl.Workbook()
        for row in [list(frame), *frame.astype(object).fillna("").to_numpy().tolist()]:
            book.active.append(row)
        book.save(name)
    elif name.endswith(".jsonl"):
        frame.to_json(name, orient="records", lines=True)
    elif name.endswith(".parquet"):
        frame.to_parquet(name, index=False)
    else:
        frame.to_csv(name, sep=";", index=False)
    return name


LOADERS = {
    "csv": dicts,
    "generator": lambda path: iter(dicts(path)),
    "pandas": lambda path: pd.read_csv(path).drop(columns="tags"),
    "polars": pl.read_csv,
    **{name: lambda path, name=name: saved_as(name, path) for name in ("b.csv", "b.xlsx", "b.jsonl", "b.parquet")},
}


@pytest.mark.parametrize("key", ["name", lambda row: generate_uuid5(row["name"], "Note")], ids=["column", "function"])
@pytest.mark.parametrize("load", LOADERS.values(), ids=LOADERS)
def test_an_export_that_another_program_has_loaded_keeps_its_texts_and_keys(command, load, key):
    store(PACKAGES, uuid="name")
    before = stored("Note")
    command("export", "--class", "Note", "--out", "a.csv", *URL)

    with weaviate.Client(path="library.db") as client:
        client.batch.import_objects(load("a.csv"), "Note", uuid=key, rename={"id": None})

    assert stored("Note") == before


def test_an_update_and_its_model_get_the_restored_texts(command):
    store(PACKAGES, uuid="name")
    before = stored("Note")
    command("export", "--class", "Note", "--out", "a.csv", *URL)
    rows = dicts("a.csv")
    embedded = []

    def model(texts):
        embedded.extend(texts)
        return [[1.0, 0.0]] * len(texts)

    with weaviate.Client(path="library.db") as client:
        client.batch.update_objects("Note", rows, vector=weaviate.Embed(model, lambda row: row["name"]))

    assert (stored("Note"), sorted(embedded)) == (before, ["@scope/tool", "plain"])
    assert rows == dicts("a.csv")


@pytest.mark.parametrize("mark", ["", "escaped", '{"escaped": "text"}', '{"escaped": ["name"]}', '["escaped"]'])
def test_an_apostrophe_stays_unless_the_row_names_its_column(mark):
    store([{"text": "'=kept", "_additional": mark}])

    assert list(stored("Note").values()) == [{"text": "'=kept"}]


@pytest.mark.parametrize("path", ["a.csv", "a.xlsx"])
def test_the_schema_beside_an_export_is_that_of_the_latest_one(command, path):
    store([{"name": "12", "size": 9, "tags": ["tea"]}])
    with weaviate.Client(path="library.db") as client:
        client.data_object.create({"name": 5}, "Other")

    command("export", "--class", "Other", "--out", path, *URL)
    command("export", "--class", "Note", "--out", path, *URL)
    command("import", path, "--class", "Copy", *URL)

    assert stored("Copy") == stored("Note")


def test_json_lines_replace_the_schema_that_an_earlier_export_left_beside_them(command):
    store([{"name": "12", "size": 9}])
    with weaviate.Client(path="library.db") as client:
        client.data_object.create({"name": 5}, "Other")

    command("export", "--class", "Other", "--out", "a.jsonl", "--schema", *URL)
    command("export", "--class", "Note", "--out", "a.jsonl", *URL)
    command("import", "a.jsonl", "--class", "Copy", *URL)

    assert stored("Copy") == stored("Note")


@pytest.mark.parametrize(
    ("file", "options", "status"),
    [
        ("a.csv", ["--schema"], 1),
        ("a.csv", ["--schema", "--accept", "format"], 0),
        ("a.csv", [], 0),
        ("a.jsonl", ["--schema"], 0),
    ],
)
def test_an_export_with_its_schema_fails_if_an_import_would_lose_a_value(command, file, options, status):
    store([{"name": "a", "text": ""}])

    done = command("export", "--class", "Note", "--out", file, *options, *URL)

    assert (done.status, "add --accept format" in done.err) == (status, bool(status))
