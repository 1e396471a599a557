"""The classes of the matrix, their stored objects, and the containers in which a call gets its objects."""

import dataclasses
import random
from functools import cache
from itertools import chain
from typing import Any, NamedTuple

import pandas
import pyarrow
import pydantic

from tests.server.text_model import MODULE, vector_of
from tests.support.definitions import typed
from tests.support.real_values import TEXTS, in_turn
from weaviate.classes import with_extra_properties
from weaviate.util import generate_uuid5

_OWN = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
_OF_TITLE = {"vectorizer": {MODULE: {"properties": ["heading", "title"]}}, "vectorIndexType": "hnsw"}
_VECTOR_SETTINGS = {
    "Plain": {"vectorizer": "none"},
    "Named": {"vectorConfig": {"a": _OWN, "b": _OWN}},
    "Multi": {"vectorConfig": {"m": _OWN | {"vectorIndexConfig": {"multivector": {"enabled": True}}}}},
    "Computed": {"vectorConfig": {"a": _OWN, "computed": _OF_TITLE}},
}
TYPES = dict.fromkeys(["sku", "title", "heading", "note", "kept"], "text") | {"wordCount": "int"}
_PROPERTIES = typed(**TYPES, embedding="number[]")
_SHAPES = {
    f"Matrix{kind}{suffix}": {"multiTenancyConfig": {"enabled": bool(suffix)}, "properties": _PROPERTIES, **settings}
    for kind, settings in _VECTOR_SETTINGS.items()
    for suffix in ("", "Shared")
}


def stored_definition(shape, name):
    """Return a class as the server has it, with a cross-reference to itself."""
    return _SHAPES[shape] | {"class": name, "properties": [*_PROPERTIES, *typed(links=name)]}


EXTRA_KEY = "remark"
"""The property that the server's classes have beyond the generated module. Only an "extra row" writes it."""

CLASSES = {
    **{name: stored_definition(name, name) for name in _SHAPES},
    **{f"{name}Original": shape | {"class": f"{name}Original"} for name, shape in _SHAPES.items()},
}
"""The classes of the generated module. Those for `with_class_name` lack the cross-reference."""

TITLES = ["red fox", "red fox", "red fox cub", "owl"]
NUMBERS = range(len(TITLES))


class Stored(NamedTuple):
    """An object. The unnamed vector has the name ""."""

    values: dict
    vectors: dict


class Data:
    """The values of a cell, in plain Python. Each tenant starts with four objects, and the call is for `tenant`.

    A renamed class has two `twins` with the same uuids: the class that it was made from, and another renamed one.
    """

    def __init__(self, cell):
        self.cell = cell
        self.texts = random.Random(repr(cell)).choices(TEXTS, k=len(NUMBERS))
        self.kind = next((kind for kind in _VECTOR_SETTINGS if kind.lower() in cell.vector), "Plain")
        self.tenants = [None] if cell.tenant == "none" else ["north", "south"]
        self.tenant = self.tenants[0]
        self.read_from = "south" if cell.tenant == "read from another" else self.tenant
        self.shape = f"Matrix{self.kind}{'Shared' if self.tenant else ''}"
        self.twins = [f"{self.shape}Original", f"{self.shape}Sibling"] if cell.model == "renamed" else []
        self.class_name = f"{self.shape}Renamed" if self.twins else self.shape

    def uuid(self, number, tenant=None):
        """Return the uuid for an object's key. It differs in the tenant that is read, so that an ignored `uuid=` shows."""
        is_other = tenant == self.read_from == "south" and self.cell.uuid not in {"own", "id"}
        return generate_uuid5(f"k{number}", "Other" if is_other else self.class_name)

    def old_objects(self, twin=""):
        """Return the objects of each tenant ahead of the call. Those of a twin differ in one value."""
        return {
            tenant: {self.uuid(number, tenant): self.old(number, tenant, twin) for number in NUMBERS}
            for tenant in self.tenants
        }

    def old(self, number, tenant, twin=""):
        kept = f"{twin}{tenant} {number} {random.Random(f'{self.class_name} {number}').choice(TEXTS)}"
        values = {"sku": f"k{number}", "title": TITLES[number], "note": "old", "kept": kept}
        return Stored(values | {"wordCount": number}, self._vectors(number, 1.0) | self.computed_vectors(values))

    def computed_vectors(self, values):
        """Return the vector that the class's vectorizer gives these values, if it has one."""
        return {"computed": vector_of(values.get("title") or values["heading"])} if self.kind == "Computed" else {}

    def edits(self, number):
        """Return the values that the program gives an object."""
        if self.cell.state == "only read":
            return {}
        values = {"title": f"{in_turn(self.texts, number)} {number}", "note": "n/a"}
        if "column" in self.cell.vector:
            values["embedding"] = [number + 1.0, 2.0]
        if self.cell.container == "extra row":
            values[EXTRA_KEY] = in_turn(self.texts, number + 1)
        if self.cell.option == "drop Python name":
            values["word_count"] = 77
        return values

    def new_vectors(self, number):
        """Return the vectors that the call passes for an object."""
        vectors = self._vectors(number, 2.0)
        match self.cell.vector:
            case "none" | "computed":
                return {}
            case "named columns":
                return dict.fromkeys("ab", vectors["a"])
            case "one named":
                return {"a": vectors["a"]}
        return vectors

    def _vectors(self, number, version):
        first, second = [number + 1.0, version], [version, number + 5.0]
        return {
            "Plain": {"": first},
            "Named": {"a": first, "b": second},
            "Multi": {"m": [first, second]},
            "Computed": {"a": first},
        }[self.kind]


def as_argument(vectors):
    return vectors.get("", vectors)


def value_of(item, name):
    return item.get("properties", item)[name] if isinstance(item, dict) else getattr(item, name)


def plain(item):
    """Return the uuid and the `Stored` of a typed object, of a dict of the REST API, or of a table's row."""
    if not isinstance(item, dict):
        values = item.to_dict()
        item = values.pop("_additional") | {"properties": values}
    elif "properties" not in item:
        vectors = {name.removeprefix("vectors."): value for name, value in item.items() if name.startswith("vectors.")}
        item = item | {"properties": {name: item.get(name) for name in TYPES}, "vectors": vectors}
    values = {name: value for name, value in item["properties"].items() if value not in (None, [])}
    values.pop("embedding", None)  # only the vector that it gives is compared
    if "links" in values:
        values["links"] = [link["beacon"].rpartition("/")[2] for link in values["links"]]
    vectors = {"": item.get("vector")} | (item.get("vectors") or {})
    return item["id"], Stored(values, {name: vector for name, vector in vectors.items() if vector})


# Containers


def read_object(container, client, model, uuid, tenant):
    """Read an object in the way that `container` names."""
    class_ = model if container.startswith("typed") else model.__name__
    if container == "typed by id":
        return client.data_object.get_by_id(uuid, class_name=model, tenant=tenant)
    if container.endswith("query"):
        query = client.query.get(class_, [model.sku] if class_ is model else ["sku"]).with_additional("id")
        found = (query.with_tenant(tenant) if tenant else query).do()
        found = found if class_ is model else found["data"]["Get"][class_]
    elif container.endswith("iterate"):
        found = client.data_object.iterate(class_, include=["vector"], tenant=tenant)
    else:
        found = chain(*client.data_object.export(class_, vectors=True, tenant=tenant, parallel=1))
    by_uuid = {str(each.uuid) if class_ is model else each.get("_additional", each)["id"]: each for each in found}
    return by_uuid[uuid]


def edit(item, values):
    if isinstance(item, dict):
        item.get("properties", item).update(values)
    else:
        for name, value in values.items():
            setattr(item, name, value)


def new_object(container, model, row):
    """Return a dict in its container. The rows of a table stay dicts."""
    if container == "typed new":
        return model(**row)
    if container == "extra row":
        declared = {name: value for name, value in row.items() if name != EXTRA_KEY}
        return with_extra_properties(model(**declared), {EXTRA_KEY: row[EXTRA_KEY]})
    if container.startswith(("pydantic", "dataclass")):
        return _own_class(container, tuple(row))(**row)
    return row


@cache
def _own_class(container, names):
    if container == "dataclass":
        own = dataclasses.make_dataclass("Row", names)
    else:
        own = pydantic.create_model("Row", **dict.fromkeys(names, (Any, ...)))
    own.__reduce__ = lambda row: (new_object, (container, None, vars(row)))  # other processes can't import the class
    return own


def collected(container, rows, folder):
    """Return rows as the table or file that `container` names, or else as they are."""
    path = folder / f"rows.{container}"
    match container:
        case "arrow":
            return pyarrow.Table.from_pylist(rows)
        case "dataframe":
            return pandas.DataFrame(rows)
        case "jsonl":
            pandas.DataFrame(rows).to_json(path, orient="records", lines=True)
        case "csv":
            pandas.DataFrame(rows).to_csv(path, index=False)
        case "parquet":
            pandas.DataFrame(rows).to_parquet(path, index=False)
        case _:
            return rows
    return path
