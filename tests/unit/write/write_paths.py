"""One class with one object, and each call and container by which a program can write to it."""

from __future__ import annotations

import json
from collections.abc import Callable
from contextlib import ExitStack
from typing import Any, NamedTuple

import pandas as pd
import pydantic

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.support.definitions import ONE, TWO, declare, prop, typed
from tests.support.stand_ins import URL, AsyncTransport, DisguisedLocalMode

MODULE = "text2vec-openai"
OWN = [9, 9]
LINES = [{"label": "tea", "remark": "urgent"}]
BEFORE = {"title": "tides", "note": "salary", "lines": LINES}


def computed_from(*sources):
    settings = {"properties": [*sources], "vectorizeClassName": False}
    return {"vectorizer": {MODULE: settings}, "vectorIndexType": "hnsw"}


ITEM = {
    "class": "Item",
    "properties": [
        *typed(title="text", note="text", count="int", day="date", scan="blobHash", place="geoCoordinates"),
        prop("codes", "text[]", tokenization="field"),
        declare("lines", "object[]", *typed(label="text", remark="text")),
    ],
    "vectorConfig": {
        "own": {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"},
        "head": computed_from("title"),
        "body": computed_from("note"),
    },
}


def embed(texts):
    return [[float(len(text)), 1.0] for text in texts]


class Scene(ExitStack):
    """A server with the object `ONE`. `client` takes it for a real one, and `other` is in local mode."""

    def __init__(self, model, folder, definition=ITEM, *, is_async=False, version=None):
        super().__init__()
        self.model, self.folder = model, folder
        self.server = DisguisedLocalMode(vectorizer=embed, production_schema=True)
        self.server.version = version
        self.other = weaviate.Client(":memory:", transport=self.server.local)
        self.other.schema.create_class(definition)
        self.other.data_object.create(BEFORE, "Item", ONE, {"own": OWN})
        if is_async:
            self.client = self.enter_context(blocking_client(url=URL, transport=AsyncTransport(self.server)))
        else:
            self.client = self.server.client()

    def state(self):
        """Return the class, and its objects by uuid."""
        objects = self.other.data_object.iterate("Item", include=["vector"])
        return self.other.schema.get("Item"), {each["id"]: each for each in objects}


# Containers. Each returns the class and the data of a call.


def changed(item, values):
    for name, value in values.items():
        setattr(item, name, value)
    return item


def as_model(scene, values):
    return scene.model, pydantic.create_model("Row", **dict.fromkeys(values, (Any, None)))(**values)


def as_read(scene, values):
    return scene.model, changed(scene.other.data_object.get_by_id(ONE, class_name=scene.model), values)


def as_selected(scene, values):
    [item] = scene.other.query.get(scene.model, [scene.model.title, scene.model.lines.label]).do()
    item.lines.reverse()
    item.lines.append(type(item.lines[0])(label="cups"))
    return scene.model, changed(item, values)


def as_file(scene, values):
    path = scene.folder / "items.jsonl"
    path.write_text(json.dumps({"id": ONE, **values}, default=lambda moment: moment.isoformat()))
    return "Item", path


CONTAINERS = {
    "dict": lambda _, values: ("Item", values),
    "dict for a typed class": lambda scene, values: (scene.model, values),
    "model": as_model,
    "new object": lambda scene, values: (scene.model, scene.model(**values)),
    "read object": as_read,
    "selected object": as_selected,
    "dataframe": lambda _, values: ("Item", pd.DataFrame([{"id": ONE, **values}])),
    "file": as_file,
}
TABLES = {"dataframe", "file"}
OBJECTS = {"new object", "read object", "selected object"}
TYPED = OBJECTS | {"dict for a typed class", "model"}


# Calls


class Path(NamedTuple):
    """`write(client, class, data, vector)` writes the object `uuid`. `kind` is what the rules call that."""

    kind: str
    write: Callable[..., object]
    uuid: str = ONE

    @property
    def takes_tables(self):
        return self.kind in {"import", "bulk patch"}


def for_job(vector):
    """Return the argument `vector` of a single write as a job takes it."""
    if isinstance(vector, weaviate.Embed):
        return {"own": vector}
    return None if vector is None else lambda _: vector


def rows_and_key(data):
    is_table = isinstance(data, pd.DataFrame) or hasattr(data, "suffix")
    return (data, "id") if is_table else ([data], lambda _: ONE)


def in_block(client, name, data, vector, uuid=ONE):
    with client.batch(batch_size=10, raise_on_error=True) as batch:
        batch.add_data_object(data, name, uuid, vector)


def by_import(client, name, data, vector, **options):
    rows, key = rows_and_key(data)
    client.batch.import_objects(rows, name, vector=for_job(vector), **({"uuid": key, "if_exists": "replace"} | options))


def by_rows(client, name, data, vector, *, upsert=False):
    rows, key = rows_and_key(data)
    client.batch.update_objects(name, rows, uuid=key, vector=for_job(vector), upsert=upsert)


def by_filter(client, name, data, vector):
    where = {"path": ["id"], "operator": "Equal", "valueText": ONE}
    client.batch.update_objects(name, data, where=where, vector=for_job(vector))


PATHS = {
    "create": Path("create", lambda c, name, data, vector: c.data_object.create(data, name, TWO, vector), TWO),
    "replace": Path("replace", lambda c, name, data, vector: c.data_object.replace(data, name, ONE, vector)),
    "replace or create": Path(
        "replace", lambda c, name, data, vector: c.data_object.replace(data, name, ONE, vector, upsert=True)
    ),
    "block": Path("add", in_block),
    "import": Path("import", by_import),
    "update": Path("patch", lambda c, name, data, vector: c.data_object.update(data, name, ONE, vector)),
    "update of rows": Path("bulk patch", by_rows),
    "upsert of rows": Path("bulk patch", lambda *arguments: by_rows(*arguments, upsert=True)),
    "update by a filter": Path("filter patch", by_filter),
}
