"""Loads the v3 programs of tests/data/typing/v3."""

import inspect

import pytest

from tests.support.paths import ROOT
from tests.support.tools import load_module

PROGRAMS = sorted((ROOT / "tests" / "data" / "typing" / "v3").glob("*.py"))


def functions(*names):
    """Every function that takes a client, of all programs or of these."""
    for path in [path for path in PROGRAMS if not names or path.stem in names]:
        module = load_module(path, f"v3_{path.stem}")
        for name, function in inspect.getmembers(module, inspect.isfunction):
            if "client" in inspect.signature(function).parameters:
                yield pytest.param(function, id=f"{path.stem}-{name}")


def create_classes(client):
    """Create the classes that the programs expect."""
    text = {"dataType": ["text"]}
    client.schema.create_class({"class": "Author", "properties": [{"name": "name", **text}]})
    client.schema.create_class(
        {
            "class": "Article",
            "properties": [
                {"name": "title", **text},
                {"name": "body", **text},
                {"name": "tags", "dataType": ["text[]"]},
                {"name": "location", "dataType": ["geoCoordinates"]},
                {"name": "hasAuthor", "dataType": ["Author"]},
                {"name": "wordCount", "dataType": ["int"]},
            ],
        }
    )
