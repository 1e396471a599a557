"""A user's project: a schema, the module that is generated from it, and what a program sees of that module."""

import inspect
import io
import json
from contextlib import redirect_stderr, redirect_stdout
from datetime import UTC, datetime
from typing import NamedTuple, get_args, get_origin

from weaviate_codegen.cli import main

import weaviate
from tests.support.tools import load_module
from weaviate.classes import Nested

EXPIRY = {"enabled": True, "deleteOn": "_creationTimeUnix", "defaultTtl": 86400, "filterExpiredObjects": True}
SECTIONS_OF_A_SERVER = {
    "invertedIndexConfig": {"indexTimestamps": True},
    "multiTenancyConfig": {"enabled": False},
    "replicationConfig": {"factor": 1},
}
"""Every class of a server has these sections, and so do some that people write."""

_SAMPLES = {str: "text", int: 1, float: 0.5, bool: True, datetime: datetime(2026, 1, 2, tzinfo=UTC)}


class Run(NamedTuple):
    status: int
    output: str


class Attribute(NamedTuple):
    """`place` is the property that an attribute writes, with the server's names, such as "Order.item.unitPrice"."""

    place: str
    is_required: bool


class Project:
    def __init__(self, folder):
        self.schema = folder / "schema.json"
        self.module = folder / "regenerated.py"

    def run(self, *options):
        with redirect_stdout(io.StringIO()) as output, redirect_stderr(output):
            status = main(["classes", f"--out={self.module}", *options])
        return Run(status, output.getvalue())

    def generate(self, classes, *options):
        self.schema.write_text(json.dumps({"classes": classes}))
        return self.run(f"--schema={self.schema}", *options)

    def files(self):
        """Return the contents of the module and its stub by their suffixes."""
        return {path.suffix: path.read_bytes() for path in self.module.parent.glob("regenerated.py*")}

    def attributes(self):
        """Return each `Attribute` by the path that a program writes, such as "Order.item.unit_price"."""
        found = {}
        for kind in vars(load_module(self.module)).values():
            if hasattr(kind, "__collection__"):
                found.update(_attributes(kind, kind.__name__, kind.__collection__))
        return found

    def required(self):
        return {attribute.place for attribute in self.attributes().values() if attribute.is_required}


def _attributes(kind, path, place):
    """Give each argument of a constructor a value, and see which property gets it."""
    for name, parameter in inspect.signature(kind).parameters.items():
        is_required = parameter.default is not None
        value = _sample(parameter.annotation) if is_required else None
        for written in kind(**{name: value}).to_dict():
            yield f"{path}.{name}", Attribute(f"{place}.{written}", is_required)
            if nested := _nested_type(parameter.annotation):
                yield from _attributes(nested, f"{path}.{name}", f"{place}.{written}")


def _sample(annotation):
    if get_origin(annotation) is list:
        return []
    return _SAMPLES.get(annotation) or annotation()


def _nested_type(annotation):
    """Return the class of nested objects in an annotation such as `list[OrderItem] | None`, or None."""
    while get_args(annotation):
        annotation = get_args(annotation)[0]
    return annotation if issubclass(annotation, Nested) else None


def as_on_a_server(classes):
    """Return class definitions with a server's spellings and defaults."""
    with weaviate.Client(":memory:") as client:
        client.schema.create({"classes": classes})
        return client.schema.get()["classes"]
