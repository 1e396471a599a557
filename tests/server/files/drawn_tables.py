"""Drawn tables with missing values of every type, their edited copies, and each container that can hold them."""

import csv
import json
import math
from datetime import UTC, datetime, timedelta
from uuid import UUID

import openpyxl
import pandas as pd
import polars as pl
import pyarrow as pa
import pyarrow.parquet as pq
import pydantic

from tests.support.real_values import TEXTS

COLUMNS = {
    "title": "text",
    "stock": "int",
    "price": "number",
    "sold": "boolean",
    "added": "date",
    "maker": "uuid",
    "tags": "text[]",
    "sizes": "int[]",
}
"""The data types of the columns beside the key `sku`."""

_TEXTS = [text for text in TEXTS if text.isprintable()]  # a workbook can't hold control characters
_DRAWS = {
    "text": lambda random: random.choice(_TEXTS),
    "int": lambda random: random.choice([0, -1, random.randrange(10**9)]),
    "number": lambda random: random.choice([0.0, 12.0, random.randrange(-(10**5), 10**5) / 100]),
    "boolean": lambda random: random.random() < 0.5,
    "date": lambda random: datetime(2020, 1, 1, tzinfo=UTC) + timedelta(hours=random.randrange(50_000)),
    "uuid": lambda random: str(UUID(int=random.getrandbits(128), version=4)),
}


def _value(random, column):
    draw = _DRAWS[COLUMNS[column].removesuffix("[]")]
    return [draw(random) for _ in range(random.randint(1, 3))] if COLUMNS[column].endswith("[]") else draw(random)


def _row(random, number):
    return {"sku": f"P-{number}"} | {name: _value(random, name) if random.random() < 0.7 else None for name in COLUMNS}


def drawn_table(random):
    """Return 24 rows. One has all values, and one has only its key."""
    rows = [_row(random, number) for number in range(24)]
    rows[0] |= {name: _value(random, name) for name in COLUMNS}
    rows[1] |= dict.fromkeys(COLUMNS)
    random.shuffle(rows)
    return rows


def edited_copy(random, table):
    """Return a copy with removed and added rows, and in each column an emptied, a filled and a changed cell.

    In some copies, one column has lost all its values.
    """
    kept = [row for row in table if row["sku"] in {"P-0", "P-1"}]
    kept += random.sample([row for row in table if row not in kept], 18)
    rows = [dict(row) for row in kept]
    for name in COLUMNS:
        emptied, changed = random.sample([row for row in rows if row[name] is not None], 2)
        filled = random.choice([row for row in rows if row[name] is None])
        emptied[name], changed[name], filled[name] = None, _value(random, name), _value(random, name)
    rows += [_row(random, number) for number in range(len(table), len(table) + 3)]
    if random.random() < 0.5:
        lost = random.choice(list(COLUMNS))
        rows = [row | {lost: None} for row in rows]
    random.shuffle(rows)
    return rows


# Containers. Each function takes the rows, the path for a file without its extension, and the typed class.


def _cells(rows, cell_of_date):
    def cell(value):
        if isinstance(value, datetime):
            return cell_of_date(value)
        return json.dumps(value) if isinstance(value, list) else value

    return [list(rows[0]), *([cell(value) for value in row.values()] for row in rows)]


def _csv(rows, path, _):
    with path.with_suffix(".csv").open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows(_cells(rows, datetime.isoformat))
    return path.with_suffix(".csv")


def _excel(rows, path, _):
    book = openpyxl.Workbook()
    for cells in _cells(rows, lambda moment: moment.replace(tzinfo=None)):
        book.active.append(cells)
    book.save(path.with_suffix(".xlsx"))
    return path.with_suffix(".xlsx")


def _json_lines(rows, path, _):
    path.with_suffix(".jsonl").write_text("".join(json.dumps(row, default=datetime.isoformat) + "\n" for row in rows))
    return path.with_suffix(".jsonl")


def _with_nan(rows):
    """Return the rows with NaN for every second missing number. A typed column can have both that and null."""
    return [row | {"price": math.nan} if row["price"] is None and place % 2 else row for place, row in enumerate(rows)]


def _parquet(rows, path, _):
    pq.write_table(pa.Table.from_pylist(_with_nan(rows)), path.with_suffix(".parquet"))
    return path.with_suffix(".parquet")


class Product(pydantic.BaseModel):
    sku: str
    title: str | None
    stock: int | None
    price: float | None
    sold: bool | None
    added: datetime | None
    maker: UUID | None
    tags: list[str] | None
    sizes: list[int] | None


CONTAINERS = {
    "CSV": _csv,
    "Excel": _excel,
    "JSON lines": _json_lines,
    "Parquet": _parquet,
    "pandas": lambda rows, *_: pd.DataFrame(rows),
    "pandas with NA": lambda rows, *_: pd.DataFrame(rows).convert_dtypes(),
    "polars": lambda rows, *_: pl.DataFrame(_with_nan(rows)),
    "records": lambda rows, *_: pd.DataFrame(rows).to_dict("records"),
    "typed objects": lambda rows, _, model: [model(**Product(**row).model_dump()) for row in rows],
    "pydantic": lambda rows, *_: [Product(**row) for row in rows],
}
