"""Drawn imports and updates with `Embed`: their classes, arguments, rows and containers."""

import random

import pyarrow as pa
import pyarrow.parquet as pq

from tests.support.definitions import typed
from tests.support.real_values import TEXTS, in_turn
from tests.unit.files.inputs import written

_PROPERTIES = typed(key="text", text="text", head="text", pages="int")
_OWN = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}
CLASSES = {
    "EmbedPlain": {"class": "EmbedPlain", "vectorizer": "none", "properties": _PROPERTIES},
    "EmbedNamed": {"class": "EmbedNamed", "vectorConfig": {"a": _OWN, "b": _OWN}, "properties": _PROPERTIES},
}
TEXT_OF = {"": "text", "a": "text", "b": "head"}
"""The property that each vector embeds. The unnamed vector has the name ""."""

INVALID = "many"
"""A number of pages that makes its row fail."""

REJECTED = "!"
"""The provider has no vector for a text that ends in this way."""

TABLES = ["pandas", "arrow", "arrow reader", "csv", "parquet"]
_CONTAINERS = ["dicts", "reused dict", "typed", "typed generator", "pydantic", "reused pydantic", "jsonl", *TABLES]

# These numbers of rows lie around the sizes of chunks, of batches, and of lookups.
_SIZES = [1, 2, 7, 49, 50, 51, 63, 64, 65, 99, 100, 101, 128, 129, 201]
_LARGE_SIZES = [999, 1001, 1100]


class ProviderError(Exception):
    pass


class Case:
    """One job. It gets `rows`, and `before` has the values of the objects that exist ahead of it, by their keys."""

    def __init__(self, seed):
        draw = random.Random(seed)
        self._draw_call(draw)
        self._draw_embeds(draw)
        self.size = draw.choice(_LARGE_SIZES if draw.random() < 0.03 else _SIZES)
        self.rows = self._draw_rows(draw)
        self.before = self._draw_old_objects(draw) if self.class_exists else {}

    def __repr__(self):
        return ", ".join(f"{name}={value!r}" for name, value in vars(self).items() if name not in {"rows", "before"})

    def _draw_call(self, draw):
        self.client = draw.choice(["blocking", "asyncio"])
        self.container = draw.choice([*_CONTAINERS, "async generator" if self.client == "asyncio" else "generator"])
        self.is_typed = self.container.startswith("typed")
        self.call = draw.choices(["import", "import missing", "update", "upsert"], weights=[6, 6, 4, 3])[0]
        self.is_update = self.call in {"update", "upsert"}
        self.class_exists = self.is_update or self.is_typed or draw.random() < 0.6
        self.tenant = draw.choice([None, None, None, "north"])
        # With "swap", a dropped column has the name of the embedded property.
        self.option = "none" if self.is_typed else draw.choice(["none", "none", "columns", "rename", "swap"])
        self.request_size = draw.choice([7, 50, 50, 64])

    def _draw_embeds(self, draw):
        self.vectors = draw.choice([[""], [""], ["a"], ["a", "b"]])
        self.class_name = "EmbedPlain" if self.vectors == [""] else "EmbedNamed"
        self.batch_sizes = {name: draw.choice([1, 3, 49, 50, 51, 64, 64, 100, 256]) for name in self.vectors}
        self.text_as = "property" if self.option == "swap" else draw.choice(["column", "property", "function"])
        self.returns = draw.choice(["list", "generator", "coroutine" if self.client == "asyncio" else "list"])
        self.failing_call = draw.choice([None, None, 1, 2, 3, 5])
        self.error = draw.choice([ProviderError, ValueError, TimeoutError, ConnectionError, KeyError])

    def _draw_rows(self, draw):
        """Return rows whose texts all differ, unless they are blank. Most cases lack each kind of odd row."""
        repeated, blank, rejected = (draw.choice([0, 0, share]) for share in (0.2, 0.2, 0.05))
        invalid = draw.choice([0, 0.1]) if self.class_exists and not self.is_typed else 0

        def text(name, number):
            if number and draw.random() < blank:
                return draw.choice([None, "", " "])
            return f"{name} {in_turn(TEXTS, number)} {number}{REJECTED if draw.random() < rejected else ''}"

        rows = []
        for number in range(self.size):
            key = draw.randint(0, number) if draw.random() < repeated else number
            pages = INVALID if draw.random() < invalid else number
            rows.append({"key": f"k{key}", "text": text("text", number), "head": text("head", number), "pages": pages})
        return rows

    def _draw_old_objects(self, draw):
        share = draw.choice([0.9, 1] if self.is_update else [0, 0.3])
        keys = [f"k{number}" for number in range(self.size) if draw.random() < share]
        return {key: {"key": key, "text": f"old text {key}", "head": f"old head {key}", "pages": -1} for key in keys}

    def keywords(self):
        """Return the keywords of the call, except `vector`."""
        of_call = {"import missing": {"if_exists": "skip"}, "upsert": {"upsert": True}}
        of_option = {
            "columns": {"columns": ["key", "text", "head", "pages"]},
            "rename": {"rename": {"Body": "text"}},
            "swap": {"rename": {"Body": "text", "text": None}},
        }
        return {"uuid": "key", "tenant": self.tenant} | of_call.get(self.call, {}) | of_option.get(self.option, {})

    def text_argument(self, vector, model):
        """Return the argument `text` of a vector's `Embed`."""
        column = self._column_of(TEXT_OF[vector])
        if self.text_as == "function":
            return lambda row: row[column] if isinstance(row, dict) else getattr(row, column)
        return column if self.text_as == "column" else getattr(model, TEXT_OF[vector])

    def source(self, model, folder):
        """Return the rows in a new container."""
        dropped = {"columns": {"note": "dropped"}, "swap": {"text": "dropped"}}.get(self.option, {})
        rows = [{self._column_of(name): value for name, value in row.items()} | dropped for row in self.rows]
        if self.container in TABLES and any(row["pages"] == INVALID for row in rows):  # a column has one type
            rows = [row | {"pages": str(row["pages"])} for row in rows]
        return _in_container(rows, self.container, model, folder)

    def _column_of(self, name):
        return "Body" if name == "text" and self.option in {"rename", "swap"} else name


def _in_container(rows, container, model, folder):
    match container:
        case "typed generator":
            return (model(**row) for row in rows)
        case "reused dict":
            return _reusing({}, rows)
        case "reused pydantic":
            [item] = written(rows[:1], "pydantic", folder)
            return _reusing(item, rows)
        case "async generator":
            return _async_generator(_reusing({}, rows))
        case "parquet":
            path = folder / "rows.parquet"
            pq.write_table(pa.Table.from_pylist(rows), path, row_group_size=60)
            return path
    return written(rows, container, folder, model)


def _reusing(item, rows):
    """Yield the same dict or object again and again, with the values of each row."""
    values = item if isinstance(item, dict) else vars(item)
    for row in rows:
        values.update(row)
        yield item


async def _async_generator(items):
    for item in items:
        yield item
