"""Rows in each kind of source, and imports of them into local mode, whose counts are checked each time."""

import csv
import json
from dataclasses import make_dataclass
from datetime import datetime
from typing import Any
from uuid import UUID

import openpyxl
import pandas as pd
import polars as pl
import pyarrow as pa
import pyarrow.parquet as pq
import pydantic

from tests.support.definitions import typed


class Library:
    def __init__(self, client, folder):
        self.client, self.folder = client, folder

    def file(self, name, content):
        path = self.folder / name
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
        return path

    def create(self, **types):
        self.client.schema.create_class({"class": "Book", "properties": typed(**types)})

    def load(self, objects, **options):
        result = self.client.batch.import_objects(objects, "Book", raise_on_error=False, **options)
        assert result.read == result.stored + len(result.failed) + result.skipped + result.replaced
        return result

    def objects(self):
        return {item["id"]: item for item in self.client.data_object.iterate("Book", include=["vector"])}

    def contents(self):
        return {uuid: (item["properties"], item.get("vector")) for uuid, item in self.objects().items()}

    def column(self, name):
        return sorted((item["properties"].get(name) for item in self.objects().values()), key=str)

    def types(self):
        return {item["name"]: item["dataType"][0] for item in self.client.schema.get("Book")["properties"]}


FORMS = ["dicts", "generator", "pandas", "polars", "parquet", "jsonl", "csv", "xlsx"]
ARROW_FORMS = ["arrow", "arrow reader"]
OBJECT_FORMS = ["dataclass", "pydantic", "typed"]
IDS = [str(UUID(int=number)) for number in range(1, 5)]
CHECKSUM = "0123456789abcdef0123456789abcdef"


def cell_of(value, form):
    if isinstance(value, datetime):
        return value.replace(tzinfo=None) if form == "xlsx" else value.isoformat()
    return json.dumps(value) if isinstance(value, list) else value


def as_objects(rows, form, model):
    if form == "typed":
        return [model(**{"uuid" if name == "id" else name: value for name, value in row.items()}) for row in rows]
    if form == "dataclass":
        kind = make_dataclass("Row", list(rows[0]))
    else:
        kind = pydantic.create_model("Row", **dict.fromkeys(rows[0], (Any, ...)))
    return [kind(**row) for row in rows]


def written(rows, form, folder, model=None):
    """Return rows with the same keys as a source. The form "typed" needs the typed class `model`."""
    if form in OBJECT_FORMS:
        return as_objects(rows, form, model)
    if form in ARROW_FORMS:
        reader = pa.Table.from_pylist(rows).to_reader(max_chunksize=2)
        return reader.read_all() if form == "arrow" else reader
    in_memory = {"dicts": list, "generator": iter, "pandas": pd.DataFrame, "polars": pl.DataFrame}
    if form in in_memory:
        return in_memory[form](rows)
    path = folder / f"rows.{form}"
    table = [list(rows[0]), *([cell_of(value, form) for value in row.values()] for row in rows)]
    if form == "parquet":
        pq.write_table(pa.Table.from_pylist(rows), path)
    elif form == "jsonl":
        path.write_text("".join(json.dumps(row, default=datetime.isoformat) + "\n" for row in rows))
    elif form == "csv":
        with path.open("w", encoding="utf-8", newline="") as file:
            csv.writer(file).writerows(table)
    else:
        book = openpyxl.Workbook()
        for cells in table:
            book.active.append(cells)
        book.save(path)
    return path


def update(books, rows, **options):
    return books.client.batch.update_objects("Book", rows, **options)
