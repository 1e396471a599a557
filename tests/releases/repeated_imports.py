"""Sources that a release has imported, by key and by content, and whether today's import stores them a second time.

    PYTHONPATH=RELEASE:RELEASE/generated python tests/releases/repeated_imports.py record FILE [--keys] [--url URL]
    python tests/releases/repeated_imports.py check FILE [--url URL]

`record` imports each source into a class of its own, and writes the classes and objects to FILE. With `--keys`, it
takes `KEY_SOURCES`, as 0.25.0 did for formats/imports-of-keys.jsonl. `check` imports and syncs the sources again, and
exits with 1 if that stores an object twice, or deletes one. It first restores from FILE the classes that are missing.
Without `--url`, both work in memory, so `check tests/releases/formats/imports.jsonl` needs no old release.
All sources are model-written.
"""

from __future__ import annotations

import argparse
import json
import logging
import re
import sys
import tempfile
import warnings
from collections import Counter
from contextlib import chdir, redirect_stderr
from dataclasses import dataclass
from datetime import date
from enum import Enum, Flag
from hashlib import md5
from io import StringIO
from math import nan
from pathlib import Path
from uuid import UUID

import openpyxl
import pandas as pd
import polars as pl
import pyarrow as pa
import pydantic

import weaviate
from weaviate import classes as wv
from weaviate.exceptions import BatchError

if __package__:
    from tests.releases.import_inputs import INPUTS, A, B, Input, dicts, lines, parquet, sheet, stream, table, text
else:  # the folder of a release has its own package `tests`
    from import_inputs import INPUTS, A, B, Input, dicts, lines, parquet, sheet, stream, table, text

UP = object()
"""A cell that is merged with the one above."""


def shown(*rows, has="", **options):
    """Return a sheet with merged cells, in which whole numbers have the format 00000."""

    def write():
        book = openpyxl.Workbook()
        page = book.active
        for row in rows:
            page.append([None if value is UP else value for value in row])
        for number, row in enumerate(rows, 1):
            for column, value in enumerate(row, 1):
                if type(value) is int:
                    page.cell(number, column).number_format = "00000"
                elif value is not UP and (below := _merged_below(rows, number, column)):
                    page.merge_cells(None, number, column, number + below, column)
        book.save("a.xlsx")
        return "a.xlsx"

    return Input(write, has, **options)


def _merged_below(rows, number, column):
    later = [row[column - 1] is UP for row in rows[number:]]
    return [*later, False].index(False)


class Post(pydantic.BaseModel):
    sku: str
    tags: set[str]


@dataclass
class Part:
    sku: str
    weight: float


class Reading(wv.Model):
    __collection__ = "Reading"
    __settings__ = "{}"

    sku: wv.Text = wv.Text("sku")
    station: wv.Text = wv.Text("station")
    water_level: wv.Int = wv.Int("waterLevel")


READINGS = [{"sku": f"A{level}", "station": "Pier", "water_level": level} for level in (310, 340, 365)]
READING = "sku:text station:text waterLevel:int"
PLAIN = {"sku": ["A1", "B2"], "title": ["Tides", "Bread"]}

SOURCES = {
    "texts": text("sku,title\nA1,Tides\nB2,Bread\n"),
    "numbers in a new class": text("sku,price,sold\n101,1.50,true\n102,20,false\n"),
    "leading zeros": text("sku,zip\n007,02134\n012,80202\n"),
    "capitals": text("sku,NAME,QTY\nA1,Tea,2\n"),
    "a header with spaces": text("sku,In Stock\nA1,yes\n", "sku:text in_stock:text"),
    "a header with underscores": text("sku,word_count\nA1,5\n", "sku:text wordCount:int"),
    "years as names": text("sku,2019,2020\nA1,5,6\n", rename={"2019": "first", "2020": "second"}),
    "amounts": text('sku,price\nA1,"$1,200.50"\nB2,12.5\n', "sku:text price:number"),
    "percentages": text("sku,share\nA1,12%\nB2,0.5\n", "sku:text share:number"),
    "thousands": text("sku,people\nA1,12.000\nB2,3.500\n", "sku:text people:int"),
    "thousands beside euros": text("sku\tprice\nA1\t1.200\nB2\t3,50 €\n", "sku:text price:number"),
    "decimal commas": text("sku;price\nA1;1.200\nB2;3,50\n", "sku:text price:number"),
    "American dates": text("sku,day\nA1,3/25/2024\nB2,2024-03-04\n", "sku:text day:date"),
    "German dates": text("sku,day\nA1,04.03.2024\nB2,25.03.2024\n", "sku:text day:date"),
    "month first with dots": text("sku,day\nA1,04.03.2024\nB2,03.25.2024\n", "sku:text day:date"),
    "lists with bars": text('sku,tags\nA1,sea|tide\nB2,"[""salt""]"\n', "sku:text tags:text[]"),
    "lists with commas": text('sku,tags\nA1,"sea, tide"\nB2,salt\n', "sku:text tags:text[]"),
    "placeholders": text("sku,price\nA1,-\nB2,n/a\nC3,2\n", "sku:text price:number"),
    "a total": text("sku,price\nA1,1\nB2,2\nTotal,3\n", "sku:text price:number"),
    "a title": text("Stock,March\nsku,title\nA1,Tides\nB2,Bread\n", "sku:text title:text"),
    "a title in a new class": text("Stock,March\nsku,price\nA1,5\nB2,6\n"),
    "apostrophes of an export": text(f"id,sku,note\n{A},A1,'=SUM(A1)\n"),
    "nulls of a database": text("sku,note\nA1,\\N\nB2,x\n"),
    "quotes as characters": text('sku\tterm\nA1\t"sea salt"\n', name="a.tsv", quoting=False),
    "UTF-16": text("sku\ttitle\r\nÄ1\tCafé\r\n".encode("utf-16")),
    "cp1252": text("sku,title\nÄ1,Café\n".encode("cp1252"), encoding="cp1252"),
    "a key like a uuid": text(f"sku,title\nA1,Tides\n{A},Bread\n"),
    "a sheet": sheet(["sku", "price", "day", "sold"], ["A1", 1.5, date(2024, 3, 25), True]),
    "escapes in a sheet": sheet(["sku", "note"], ["A1", "one_x000D_two"]),
    "merged cells": shown(["sku", "region"], ["A1", "North"], ["B2", UP], ["C3", UP]),
    "merged cells with capitals": shown(["sku", "Sales Region", "Land"], ["A1", "North", "UK"], ["B2", UP, UP]),
    "merged dates": shown(["sku", "day"], ["A1", date(2024, 3, 25)], ["B2", UP]),
    "padded numbers": shown(["sku", "zip"], [17, 2134], [18, 80202]),
    "padded numbers for texts": shown(["sku", "zip"], [17, 2134], has="sku:text zip:text"),
    "padded numbers for ints": shown(["sku", "zip"], [17, 2134], has="sku:int zip:int"),
    "padded numbers in a list": shown(["sku", "zips"], ["A1", 2134], has="sku:text zips:text[]"),
    "numbers in JSON": lines({"sku": 101, "price": 5.0, "note": None}, {"sku": 102, "price": 1.5}),
    "JSON with long keys": lines({"sku": 89014103211118510721, "title": "Tides"}),
    "JSON with other names": lines({"sku": "A1", "word_count": 5, "NAME": "Tea"}, has="sku:text wordCount:int"),
    "JSON with amounts": lines({"sku": "A1", "price": "1,234.50"}, has="sku:text price:number"),
    "wrapped JSON": text('{"sku": "A1", "lines": [{"n": 1}, {"n": 2}]}', name="a.json"),
    "Parquet": parquet(PLAIN | {"pages": [90.0, None]}),
    "dicts": dicts({"sku": "A1", "Title": "Tides", "note": None, "shelf": {"row": 2}}),
    "dicts with ID": dicts({"sku": "A1", "ID": "P-1"}),
    "dicts with a number as Id": dicts({"sku": "A1", "Id": 7}),
    "dicts with Vector": dicts({"sku": "A1", "Vector": [1.0, 2.0]}),
    "a generator with null": stream({"sku": "A1", "note": "NULL"}, null="NULL"),
    "a nested column": dicts({"sku": "A1", "payload": {"city": "Bonn"}}, columns=["sku", "payload.city"]),
    "a column by its property": dicts(*READINGS, has=READING, columns=["sku", "waterLevel"], typed=Reading),
    "rows that were one object": dicts(*READINGS, has=READING, columns=["station", "waterLevel"], typed=Reading),
    "dataclasses": dicts(Part("A1", 2.0), Part("B2", 0.5)),
    "models with sets": dicts(Post(sku="A1", tags={"sea", "salt", "tide"})),
    "pandas": table(pd.DataFrame, PLAIN | {"pages": [90, None]}),
    "pandas with ID": table(pd.DataFrame, PLAIN | {"ID": [7, 8]}),
    "pandas with an index": Input(lambda: pd.DataFrame(PLAIN).set_index("sku")),
    "polars": table(pl.DataFrame, PLAIN | {"note": [None, "x"]}),
    "Arrow": table(pa.table, PLAIN | {"vector": [[0.5, 1.0], [1.0, 0.5]]}),
}

CASES = {f"{name}, by key": (source, "sku") for name, source in SOURCES.items()}
CASES |= {f"{name}, by content": (source, "content") for name, source in SOURCES.items()}
CASES |= {f"{name}, by content": (source, "content") for name, source in INPUTS.items() if "uuid" not in source.options}


class Plan(str, Enum):  # unlike a `StrEnum`, it prints its name
    FREE = "free"
    PRO = "pro"


class Offer(pydantic.BaseModel):
    sku: Plan
    weight: float


def members(kind):
    return [{"sku": member, "title": member.name} for member in kind]


HASHES = [md5(title.encode(), usedforsecurity=False).hexdigest() for title in ("Salt", "Bread")]
GAPS = {"sku": ["A1", "B2"], "price": [1.5, nan], "pages": [90, None]}

KEY_SOURCES = {
    "members of texts": dicts(*members(Plan)),
    "members in a generator": stream(*members(Plan)),
    "members of a plain Enum": dicts(*members(Enum("Size", {"SMALL": "s", "LARGE": "l"}))),
    "members of numbers": dicts(*members(Enum("Level", ["LOW", "HIGH"], type=int))),
    "members of a Flag": dicts(*members(Flag("Right", ["READ", "WRITE"]))),
    "members in dataclasses": dicts(Part(Plan.FREE, 0.5), Part(Plan.PRO, 2.0)),
    "members in models": dicts(Offer(sku="free", weight=0.5), Offer(sku="pro", weight=2)),
    "members in pandas": table(pd.DataFrame, {"sku": list(Plan), "title": ["Tides", "Bread"]}),
    "MD5 keys": text("sku,title\n{},Salt\n{},Bread\n".format(*HASHES)),
    "MD5 keys in dicts": dicts(*({"sku": key, "title": key[:4]} for key in HASHES)),
    "MD5 keys in pandas": table(pd.DataFrame, PLAIN | {"sku": HASHES}),
    "uuid keys": text(f"sku,title\n{A},Tides\n{B},Bread\n"),
    "uuid keys in dicts": dicts({"sku": UUID(A), "title": "Tides"}, {"sku": UUID(B), "title": "Bread"}),
    "reserved names": text("ID,sku,Max_Temp\n17,A1,21.5\n18,B2,19\n"),
    "reserved names in dicts": dicts({"ID": 17, "sku": "A1", "Max_Temp": 21.5}),
    "reserved names in pandas": table(pd.DataFrame, PLAIN | {"ID": [17, 18], "MAX_TEMP": [21.5, 19]}),
    "a digit first in pandas": table(pd.DataFrame, PLAIN | {"52 Week Low": [None, 4.5]}),
    "whole prices in a sheet": sheet(["sku", "price"], ["A1", 12], ["B2", 20]),
    "whole keys in a sheet": sheet(["sku", "price"], [101, 12], [102, None]),
    "NaN in pandas": table(pd.DataFrame, GAPS),
    "NaN in polars": table(pl.DataFrame, GAPS),
    "NaN in Parquet": parquet(GAPS),
    "NaN in records": Input(lambda: pd.DataFrame(GAPS).to_dict("records")),
}
"""The keys, names and values whose rules have changed after 0.25.0."""

KEY_CASES = {f"{name}, by key": (source, "sku") for name, source in KEY_SOURCES.items()}
KEY_CASES |= {f"{name}, by content": (source, "content") for name, source in KEY_SOURCES.items()}
CASES |= KEY_CASES


def class_name_of(case):
    """Return the class of a case. Derived uuids depend on its name."""
    return "Again" + "".join(re.findall(r"[A-Za-z0-9]+", case.title()))


def run_import(client, case):
    """Import the source of a case. Return the number of failed rows, or the message of a refusal."""
    source, key = CASES[case]
    options = dict(source.options)
    typed = options.pop("typed", None)
    target = wv.with_class_name(typed, class_name_of(case)) if typed else class_name_of(case)
    with warnings.catch_warnings(action="ignore"), redirect_stderr(StringIO()):
        try:
            return len(client.batch.import_objects(source.source(), target, uuid=key, progress=False, **options).failed)
        except BatchError as error:
            return len(error.failed)
        except ValueError as error:
            return str(error)


def run_syncs(client, case):
    """Sync the source of one of `KEY_CASES` with each call that takes its key. Return the number of deleted objects."""
    source, key = CASES[case]
    name, options = class_name_of(case), {"uuid": key, "delete_missing": "all", "progress": False}
    deleted = client.batch.import_objects(source.source(), name, **options).deleted
    if key != "content":
        deleted += client.batch.update_objects(name, source.source(), upsert=True, **options).deleted
    return deleted


def stored_objects(client, name):
    objects = client.data_object.iterate(name, include=["vector"]) if client.schema.exists(name) else ()
    return {item["id"]: [item["properties"], item.get("vector")] for item in objects}


def record(client, case):
    """Import a source for the first time. Return what it has stored, or None if it has derived no uuids."""
    name = class_name_of(case)
    source, _ = CASES[case]
    if any(item["dataType"][0][0].isupper() for item in source.properties):  # the target class has another name
        return None
    if source.properties:
        client.schema.create_class({"class": name, "properties": source.properties})
    failed = run_import(client, case)
    objects = stored_objects(client, name)
    if not objects or any(UUID(uuid).version == 4 for uuid in objects):
        return None
    return {"properties": _definitions(client.schema.get(name)["properties"]), "objects": objects, "failed": failed}


def _definitions(properties):
    """Return the definitions of properties without their default settings."""
    definitions = []
    for item in properties:
        definitions.append({"name": item["name"], "dataType": item["dataType"]})
        if item.get("description") and "auto-schema" not in item["description"]:
            definitions[-1]["description"] = item["description"]
        if item.get("nestedProperties"):
            definitions[-1]["nestedProperties"] = _definitions(item["nestedProperties"])
    return definitions


def repeat(client, case, before):
    """Import a source again, twice. Return "same", "more rows", "refused: ..." or "TWICE: ...".

    Those of `KEY_CASES` are synced too. It counts as "TWICE" if that deletes an object.

    "more rows" means that the source now gives objects that the release had failed to store, or had merged.
    """
    name = class_name_of(case)
    definition = {"class": name, "properties": before["properties"]}
    if not client.schema.exists(name):
        client.schema.create_class(definition)
        for uuid, (properties, vector) in before["objects"].items():
            client.data_object.create(properties, name, uuid, vector)
    failed = run_import(client, case)
    run_import(client, case)
    deleted = run_syncs(client, case) if case in KEY_CASES else 0
    after = stored_objects(client, name)
    with weaviate.Client(":memory:") as empty:
        empty.schema.create_class(definition)
        run_import(empty, case)
        row_count = len(stored_objects(empty, name))
    if deleted or len(after) > max(row_count, len(before["objects"])) or not after.keys() >= before["objects"].keys():
        return f"TWICE: {[properties for properties, _ in after.values()]}"
    if isinstance(failed, str):
        return f"refused: {failed}"
    if failed > before["failed"]:
        return f"refused: {failed} rows have failed"
    return "same" if len(after) == len(before["objects"]) else "more rows"


def read_record(file):
    return dict(map(json.loads, file.read_text("utf-8").splitlines()))


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("step", choices=["record", "check"])
    parser.add_argument("file", type=lambda name: Path(name).resolve())
    parser.add_argument("--keys", action="store_true", help="record KEY_SOURCES, and not the others")
    parser.add_argument("--url", default=":memory:", help="a server for this program alone")
    arguments = parser.parse_args()
    logging.disable(logging.WARNING)
    with tempfile.TemporaryDirectory() as folder, chdir(folder), weaviate.Client(arguments.url) as client:
        if arguments.step == "record":
            cases = [case for case in CASES if (case in KEY_CASES) == arguments.keys]
            found = [(case, before) for case in cases if (before := record(client, case))]
            arguments.file.write_text("".join(json.dumps(each, ensure_ascii=False) + "\n" for each in found), "utf-8")
            print(f"{len(found)} of {len(cases)} imports by {weaviate.__file__} have stored objects")
            return 0
        outcomes = {case: repeat(client, case, before) for case, before in read_record(arguments.file).items()}
    for case, outcome in outcomes.items():
        if outcome != "same":
            print(f"{case}: {outcome}")
    counts = Counter(outcome.partition(":")[0] for outcome in outcomes.values())
    print(dict(counts))
    return 1 if counts["TWICE"] else 0


if __name__ == "__main__":
    sys.exit(main())
