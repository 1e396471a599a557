"""Small inputs for `import_objects`, all model-written, and what the installed version makes of each.

    python tests/releases/import_inputs.py tests/releases/0.23.0

writes imports.jsonl into that folder. `record.py` does it. After you add an input, run it with the last release.
"""

import gzip
import json
import logging
import os
import sys
import tempfile
import warnings
from contextlib import redirect_stderr, redirect_stdout
from dataclasses import dataclass
from datetime import UTC, date, datetime
from decimal import Decimal
from io import StringIO
from pathlib import Path
from uuid import UUID

import numpy as np
import openpyxl
import pandas as pd
import polars as pl
import pyarrow as pa
import pyarrow.parquet as pq

import weaviate

HERE = Path(__file__).resolve().parent
A, B = (f"0a000000-0000-0000-0000-00000000000{letter}" for letter in "ab")
CHECKSUM = "0123456789abcdef" * 2
NOON = datetime(2024, 3, 25, 12, tzinfo=UTC)


class Input:
    """`source` returns what is imported. `has` lists the properties of the class, if it exists: "title:text"."""

    def __init__(self, source, has="", **options):
        self.source, self.options = source, options
        self.properties = [{"name": name, "dataType": [kind]} for name, kind in (it.split(":") for it in has.split())]


def text(content, has="", *, name="a.csv", **options):
    def write():
        Path(name).write_bytes(content if isinstance(content, bytes) else content.encode())
        return name

    return Input(write, has, **options)


def detected(content, **options):
    return text(content, detect_types=True, **options)


def lines(*rows, has="", **options):
    return text("".join(json.dumps(row) + "\n" for row in rows), has, name="a.jsonl", **options)


def sheet(*rows, has="", **options):
    def write():
        book = openpyxl.Workbook(write_only=True)
        page = book.create_sheet("Stock")
        for row in rows:
            page.append(row)
        book.save("a.xlsx")
        return "a.xlsx"

    return Input(write, has, **options)


def parquet(columns, has="", *, exported=None, **options):
    """`exported` has the settings of the class that the file was exported from, and its properties as in `has`."""

    def write():
        table = pa.table(columns)
        if exported:
            definition = {"class": "Old", **exported, "properties": Input(None, exported["properties"]).properties}
            table = table.replace_schema_metadata({"weaviate.schema": json.dumps({"classes": [definition]})})
        pq.write_table(table, "a.parquet")
        return "a.parquet"

    return Input(write, has, **options)


def dicts(*rows, has="", **options):
    return Input(lambda: list(rows), has, **options)


def stream(*rows, has="", **options):
    return Input(lambda: iter(rows), has, **options)


def table(kind, columns, has="", **options):
    return Input(lambda: kind(columns), has, **options)


@dataclass
class Row:
    title: str
    pages: int | None = None


LAYOUTS = {
    "commas": text("title,pages\nTides,90\nBread,12\n"),
    "semicolons": text("title;pages\nTides;90\n"),
    "tabs": text("title\tpages\nTides\t90\n", name="a.tsv"),
    "pipes": text("title|pages\nTides|90\n", name="a.txt"),
    "given separator": text("title~pages\nTides~90\n", separator="~"),
    "separator line": text("sep=;\r\ntitle;pages\r\nTides;90\r\n"),
    "byte-order mark": text("title,pages\r\nCafé,90\r\n".encode("utf-8-sig")),
    "UTF-16": text("title\tpages\r\nCafé\t90\r\n".encode("utf-16")),
    "cp1252": text("title\nCafé\n".encode("cp1252")),
    "given cp1252": text("title\nCafé\n".encode("cp1252"), encoding="cp1252"),
    "gzip": text(gzip.compress(b"title,pages\nTides,90\n"), name="a.csv.gz"),
    "line ends of old Macs": text("title,pages\rTides,90\r"),
    "quoted line break": text('title,pages\n"Tides\nand ""waves""",90\n'),
    "spaces after commas": text("title, pages\nTides, 90\n"),
    "comments": text("# from the till\n# in euros\ntitle,pages\nTides,90\nBread,12\n"),
    "blank rows": text("title,pages\n,\nTides,90\n  \n,\n"),
    "ragged rows": text("title,pages\nTides,90\nBread\nSalt,1,2\nFoam,3\nWind,4\n"),
    "open quote": text('title,pages\nTides,90\n"Bread,12\nSalt,4\n'),
    "empty last column": text("title,pages,\nTides,90,\n"),
    "index of pandas": text(",title\n0,Tides\n1,Bread\n"),
    "only a header": text("title,pages\n"),
    "no header": text("Tides,90\n", columns=["title", "pages"]),
    "skipped lines": text("By,Ann\ntitle,pages,town\nTides,90,Bonn\n", skip_lines=1),
    "one column": text("title\nTides\nBread\n"),
    "one column, a few commas": text("title\nTides\nBread\nSalt, fine\nFoam\nWind\n"),
    "one column, uneven semicolons": text("tags\nsea;tide\nbread\nsalt;fine;white\n"),
    "one column that the class has": text("tags\nsea;tide\nbread;flour\n", "tags:text"),
    "one column of names": text("name\nSmith, John\nDoe, Jane\n"),
    "word above semicolons": text("Kundenliste\nName;Stadt;Land\nAnn;Bonn;DE\nBen;Graz;AT\n"),
    "word above two columns": text("Kunden\nName;Stadt\n" + "".join(f"Ann{n};Bonn\n" for n in range(5))),
    "one column of two pairs": text("tags\nsea;tide\nbread;flour\n"),
    "one column of positions": text("place\n" + "52.5;4.25\n" * 6),
    "word above tabs": text("Customers\nname\ttown\nAnn\tBonn\nBen\tGraz\n", name="a.tsv"),
    "word above pipes": text("Customers\nname|town|land\nAnn|Bonn|DE\nBen|Graz|AT\n"),
    "word above commas": text("Customers\nname,town\nAnn,Bonn\n"),
    "word above numbers": text("Stock\ntitle;pages\nTides;90\n"),
    "word above known columns": text("Stock\ntitle;town\nTides;Bonn\n", "title:text town:text"),
    "words above semicolons": text("Customer list\nname;town;land\nAnn;Bonn;DE\nBen;Graz;AT\n"),
    "date above semicolons": text("Stock of 25.03.2024\ntitle;town\nTides;Bonn\n"),
    "title above a gap": text("Stock\n\ntitle;town\nTides;Bonn\n"),
    "title with separators": text("Stock,,\n,,\ntitle,pages,town\nTides,90,Bonn\n"),
    "bare quotes in tabs": text('n\tsays\n1\t"Hi" you\n2\tplain\n', name="a.tsv"),
    "quotes that join lines": text('n\tsays\n2\t"a\n3\tb"\n', name="a.tsv"),
    "names with spaces": text("Show Number,First-Name,Prénom,Price (EUR)\n1,Ann,Zoë,5\n"),
    "names in capitals": text("TITLE,URL\nTides,/a\n"),
    "known names in capitals": text("TITLE,Page Count\nTides,90\n", "title:text pageCount:int"),
    "names in another script": text("名前\nTides\n"),
    "renamed": text("名前\nTides\n", rename={"名前": "title"}),
    "a name twice": text("title,title\nTides,Bread\n"),
}

CELLS = {
    "whole numbers": detected("v\n1\n-20\n"),
    "fractions": detected("v\n1\n2.5\n1e3\n"),
    "leading zeros": detected("v\n007\n12\n"),
    "long keys": detected("v\n89014103211118510721\n"),
    "postal codes and phones": detected("zip,phone\n90210,3120123\n"),
    "booleans": detected("v,w\ntrue,t\nFALSE,f\n"),
    "days": detected("v\n2024-03-25\n25.03.2024\n"),
    "instants": detected("v\n2024-03-25 10:30:00+02:00\n"),
    "instants without detection": text("v\n2024-03-25T10:30:00Z\n"),
    "days with slashes": detected("v\n03/04/2024\n"),
    "lists": detected("v,w\n\"['sea', 'tide']\",[0.5 1.5]\n"),
    "nulls among numbers": detected("v,w\n1,a\nNA,b\n,c\n"),
    "uuids": detected(f"v\n{A}\n"),
    "decimal commas": detected("v;w\n12,50;a\n0,5;b\n"),
    "thousands beside decimal commas": detected("v;w\n1.200;12,50\n"),
    "thousands with commas": detected('v,w\n"1,200",12.5\n'),
    "thousands or a fraction": detected("v;w\n1.200;a\n4;b\n"),
    "given decimal comma": detected("v;w\n1.200;a\n", decimal=","),
    "three decimals": detected("v,w\n1.125,a\n"),
    "quoted prices": detected('v,w\n"1,99",a\n"2,49",b\n"3,95",c\n'),
    "quoted prices with a zero": detected('v,w\n"1,99",a\n"2,50",b\n'),
    "quoted lists among numbers": detected('v,w\n"2,4",a\n3,b\n2,c\n'),
    "quoted lists beside points": detected('v,w\n"3,3",1.5\n"7,1",2.5\n'),
    "for an int": text("v,w\n90,a\n90.0,b\nmany,c\nNULL,d\n", "v:int"),
    "for a number": text("v;w\n1,250;a\n0,5;b\n", "v:number"),
    "for a boolean": text("v\nyes\n0\nmaybe\n", "v:boolean"),
    "for a date": text('v\n2024/03/25\n"March 25, 2024"\n03/04/2024\n', "v:date"),
    "Unix time for a date": text("v\n1711010100\n", "v:date"),
    "for a list": text('v\n"[""sea""]"\nsea\n', "v:text[]"),
    "for coordinates": text('v\n"{""latitude"": 52.5, ""longitude"": 4.25}"\n', "v:geoCoordinates"),
    "NULL as a text": text("v,w\nNULL,a\n"),
    "given null": text("v,w\nNULL,a\n", null="NULL"),
    "null of databases": text("v,w\n\\N,a\n"),
    "vector": text('title,vector\nTides,"[0.5, 1]"\n'),
    "given vector": text("title,emb\nTides,[0.5 1.]\n", vector="emb"),
    "references": text(f"id,next\n{A},{B}\n{B},\n", "next:Book"),
}

KEYS = {
    "uuids": text(f"id,title\n{A},Tides\n{B.upper()},Bread\n"),
    "a uuid twice": text(f"id,title\n{A},Tides\n{A},Bread\n"),
    "a number after uuids": text(f"id,title\n{A},Tides\n7,Bread\n"),
    "numbers": text("id,title\n7,Tides\n8,Bread\n"),
    "ID in capitals": text("ID,title\n7,Tides\n"),
    "an id twice": text("id,price\nA1,10\nB2,20\nA1,11\n"),
    "an id three times": lines(*({"id": 7, "price": price} for price in (10, 11, 12))),
    "a named id twice": text("id,price\nA1,10\nA1,11\n", uuid="id"),
    "named column": text("isbn,title\n978-1,Tides\n978-1,Waves\n", uuid="isbn"),
    "named column with spaces": text("isbn,title\n 978-1 ,Tides\n", uuid="isbn"),
    "named column of uuids": text(f"key,title\n{A},Tides\n", uuid="key"),
    "named property of uuids": dicts({"key": A, "title": "Tides"}, has="key:text title:text", uuid="key"),
    "content of a file": text("Title,pages\nTides,90\n", uuid="content"),
    "content of typed cells": text("title,pages\nTides,90\n", "title:text pages:int", uuid="content"),
    "content of JSON": lines({"title": "Tides", "pages": 5.0, "note": None}, has="pages:int", uuid="content"),
    "content of dicts": dicts({"title": "Tides", "note": None, "tags": ["a"]}, uuid="content"),
    "content of a dataframe": table(pd.DataFrame, {"title": ["a", "b"], "pages": [5, None]}, uuid="content"),
    "content of a sheet": sheet(["title", "pages"], ["Tides", 90], uuid="content"),
    "_id": lines({"_id": 7, "title": "Tides"}),
    "numbers in dicts": dicts({"id": 7, "title": "Tides"}),
    "named key in dicts": dicts({"sku": "A-1", "price": 1.5}, uuid="sku"),
    "numbers in a dataframe": table(pd.DataFrame, {"id": [7, 8], "title": ["a", "b"]}),
    "numbers in a sheet": sheet(["id", "title"], [7, "Tides"]),
    "numbers in Parquet": parquet({"id": [7, 8], "title": ["a", "b"]}),
    "UUID objects": dicts({"id": UUID(A), "title": "Tides"}),
    "a function": dicts({"pages": 10}, uuid=lambda row: UUID(int=row["pages"])),
}

JSON = {
    "lines": lines({"title": "Tides", "pages": 90, "sold": True}, {"title": "Bread"}),
    "a list": text('[{"v": 1},\n {"v": 2}]', name="a.json"),
    "two lists": text('[{"v": 1}]\n[{"v": 2}]', name="a.json"),
    "one object": text('{"title": "Tides", "authors": [{"name": "Ann"}]}', name="a.json"),
    "an envelope": text('{"total": 2, "data": [{"v": 1}, {"v": 2}]}', name="a.json"),
    "a broken line": text('{"v": 1}\n{"v": \n{"v": 3}\n', name="a.jsonl"),
    "nested objects": lines({"shelf": {"row": 2, "name": "top"}}),
    "lists": lines({"tags": ["sea"], "sizes": [1, 2]}),
    "an empty list first": lines({"sizes": []}, {"sizes": [7]}),
    "null first": lines({"v": None, "w": 1}, {"v": 2.5, "w": 2}),
    "a number before strings": lines({"v": 1776}, {"v": "Tides"}),
    "number strings": lines({"v": "1.10"}, {"v": "007"}),
    "number strings for a number": lines({"v": "12.5"}, {"v": "1,234.50"}, has="v:number"),
    "decimal commas for a number": lines({"v": "1,250"}, {"v": "0,5"}, has="v:number"),
    "long integers": lines({"v": 1745638291234567891}, {"v": 7}),
    "integers beyond 64 bits": lines({"v": 89014103211118510721}),
    "instants": lines({"v": "2024-03-25T10:00:00Z"}),
    "an instant before a word": lines({"v": "2024-03-25T10:00:00Z"}, {"v": "soon"}),
    "checksums": lines({"v": CHECKSUM}),
    "coordinates": lines({"v": {"latitude": 52.5, "longitude": 4.25}}),
    "saved results": lines({"title": "Tides", "_additional": {"id": A, "vector": [1, 2]}}),
}

EXCEL = {
    "types": sheet(["a", "b", "c", "d", "e"], ["Tides", 90, 12.5, True, date(2024, 3, 25)]),
    "a title": sheet(["Stock"], [], ["title", "pages", "town"], ["Tides", 90, "Bonn"]),
    "three decimals": sheet(["v", "w"], [1.125, "3,4"]),
    "texts like numbers": sheet(["v", "w"], ["1.10", "007"]),
    "a number as text": sheet(["v"], [1], ["2"], [3]),
    "a number as text, detected": sheet(["v"], [1], ["2"], [3], detect_types=True),
    "a fraction as text, detected": sheet(["v"], [1.125], ["2.5"], detect_types=True),
    "a code among numbers, detected": sheet(["v"], [1], ["007"], detect_types=True),
    "a word among numbers": sheet(["v"], [1], ["many"]),
    "a postal code": sheet(["zip"], [90210], ["01067"]),
    "a text like a list": sheet(["tags"], ['["sea"]']),
    "numbers with zip in the name": sheet(["unzippedSize"], [1200], [7]),
    "lists of an export": sheet(["id", "tags", "sizes"], [A, '["sea","tide"]', "[1.5,2.0]"]),
    "lists, detected": sheet(["tags"], ["['sea']"], detect_types=True),
    "numbers for a text": sheet(["v"], [90], [12.5], has="v:text"),
    "texts for a number": sheet(["v"], ["12.5"], [3], has="v:number"),
    "gaps": sheet(["v", "w"], [1, None], [None, None], [None, "a"]),
}

PARQUET = {
    "types": parquet({"a": ["x"], "b": [90], "c": [0.5], "d": [True], "e": [NOON], "f": [date(2024, 3, 25)]}),
    "NaN": parquet({"v": [0.5, float("nan")], "w": [1, 2]}),
    "lists and structs": parquet({"tags": [["sea"]], "shelf": [{"row": 2}]}),
    "decimals": parquet({"v": [Decimal("12.50")]}),
    "vectors": parquet({"title": ["a"], "vector": pa.array([[0.5, 1]], pa.list_(pa.float32(), 2))}),
    "strings for types": parquet({"v": ["12"], "w": ["t"]}, "v:int w:boolean"),
    "decimal commas for a number": parquet({"v": ["1,250", "0,5"]}, "v:number"),
    "an export": parquet({"id": [A], "pages": [90]}, exported={"properties": "pages:int"}),
    "an export with another type": parquet({"price": [12.0]}, exported={"properties": "price:text"}),
    "an export after pandas": parquet({"id": [A, B], "pages": [90.0, None]}, exported={"properties": "pages:int"}),
    "an export with fractions": parquet({"id": [A], "pages": [0.5]}, exported={"properties": "pages:int"}),
    "an export without a column": parquet({"title": ["a"]}, exported={"properties": "title:text internal:text"}),
    "a column of an export with a vectorizer": parquet(
        {"title": ["a"]}, exported={"vectorizer": "text2vec-hash", "properties": "title:text body:text"}
    ),
}

PROGRAMS = {
    "dicts": dicts({"title": "Tides", "pages": 90, "price": 0.5, "sold": True, "note": None}),
    "a generator": stream({"title": "Tides"}, {"title": "Bread", "pages": 12}),
    "dataclasses": dicts(Row("Tides", 90), Row("Bread")),
    "datetimes": dicts({"v": NOON}),
    "nested objects": dicts({"shelf": {"row": 2}, "tags": ["sea"]}),
    "vectors": dicts({"title": "a", "vector": [1.0, 2.0]}, {"title": "b", "vector": np.array([3.0, 4.0])}),
    "given vector": stream({"title": "a", "emb": [1.0, 2.0]}, vector="emb"),
    "names with spaces": dicts({"Unit Price": 1.5}),
    "a number before strings": dicts({"v": 1776}, {"v": "Tides"}),
    "checksums": dicts({"v": CHECKSUM}),
    "no object": dicts({"v": 1}, "Tides"),
    "NaN": dicts({"v": 1.5}, {"v": float("nan")}),
    "number strings for a number": dicts({"v": "12.5"}, {"v": "1,234.50"}, has="v:number"),
    "decimal commas for a number": dicts({"v": "1,250"}, {"v": "0,5"}, has="v:number"),
    "decimal commas of a generator": stream({"v": "1,250"}, {"v": "0,5"}, has="v:number"),
    "thousands or a fraction": dicts({"v": "1,250"}, has="v:number"),
    "a decimal comma after a whole number": dicts({"v": 1}, {"v": "0,5"}, has="v:number"),
    "pandas": table(pd.DataFrame, {"title": ["a", None], "price": [0.5, None], "pages": [1, 2]}),
    "pandas, timestamps": table(pd.DataFrame, {"v": pd.to_datetime(["2024-03-25", None]), "w": [1, 2]}),
    "pandas, floats for an int": table(pd.DataFrame, {"v": [5, None], "w": ["a", "b"]}, "v:int"),
    "pandas, named index": Input(lambda: pd.DataFrame({"title": ["a"]}, pd.Index([7], name="row"))),
    "pandas, decimal commas": table(pd.DataFrame, {"v": ["1,250", "0,5", "2,375"]}, "v:number"),
    "polars": table(pl.DataFrame, {"title": ["a", None], "pages": [1, 2], "tags": [["sea"], ["salt"]]}),
    "Arrow": table(pa.table, {"title": ["a"], "at": [NOON], "vector": [[0.5, 1.0]]}),
    "Arrow, bytes": table(pa.table, {"cover": [b"\0\1"]}),
    "Arrow, a stream": Input(lambda: pa.table({"pages": [1, 2]}).to_reader(max_chunksize=1)),
}

_KINDS = {
    "csv": LAYOUTS,
    "cells": CELLS,
    "keys": KEYS,
    "json": JSON,
    "excel": EXCEL,
    "parquet": PARQUET,
    "python": PROGRAMS,
}
INPUTS = {f"{kind}: {name}": each for kind, inputs in _KINDS.items() for name, each in inputs.items()}


def outcome(client, given):
    """Import into the class Book. Return the data types, the objects and the failed rows, or that the import stops."""
    if given.properties and not client.schema.exists("Book"):
        client.schema.create_class({"class": "Book", "properties": given.properties})
    client.batch.configure(raise_on_error=False)
    try:
        with warnings.catch_warnings(action="ignore"):
            result = client.batch.import_objects(given.source(), "Book", **given.options)
    except ValueError:
        return "stops"
    exists = client.schema.exists("Book")
    properties = (client.schema.get("Book")["properties"] or ()) if exists else ()
    objects = client.data_object.iterate("Book", include=["vector"]) if exists else ()
    # A content uuid can depend on the description that an import gives to a property. That of auto-schema has a time.
    described = (item for item in properties if "description" in item and "auto-schema" not in item["description"])
    descriptions = {item["name"]: item["description"] for item in described}
    return {
        **({"descriptions": descriptions} if descriptions else {}),
        "types": {item["name"]: item["dataType"][0] for item in properties},
        "objects": sorted(map(_described, objects), key=lambda item: json.dumps(item, sort_keys=True)),
        "failed": len(result.failed),
    }


def _described(item):
    """Return an object as one dict, without a random uuid."""
    uuid = {} if UUID(item["id"]).version == 4 else {"id": item["id"]}
    return uuid | item["properties"] | ({"vector": item["vector"]} if item.get("vector") else {})


def record(file):
    """Write what the installed version makes of each input."""
    logging.disable(logging.WARNING)
    found = []
    with tempfile.TemporaryDirectory() as folder, redirect_stdout(StringIO()), redirect_stderr(StringIO()):
        os.chdir(folder)
        for name, given in INPUTS.items():
            with weaviate.Client(":memory:") as client:
                found.append(json.dumps([name, outcome(client, given)], ensure_ascii=False, sort_keys=True) + "\n")
        os.chdir(HERE)
    file.write_text("".join(found), "utf-8")


if __name__ == "__main__":
    record(Path(sys.argv[1]).resolve() / "imports.jsonl")
