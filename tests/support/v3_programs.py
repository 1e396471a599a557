"""Loads the v3 programs of tests/data/typing/v3, and runs a program with the published client of version 3."""

import inspect
import os
import subprocess
from pathlib import Path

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


def run_with_version_3(url):
    """Run tests/local/v3_program.py with weaviate-client 3. Without that package, skip the test."""
    python = Path(os.environ.get("WEAVIATE_V3_PYTHON") or ROOT / ".venv-v3" / "bin" / "python")
    if not python.exists():
        pytest.skip("weaviate-client 3 is not installed: run scripts/install v3, or set WEAVIATE_V3_PYTHON")
    command = [python, "-I", ROOT / "tests" / "local" / "v3_program.py", url]
    environ = {name: os.environ[name] for name in ("PATH", "HOME") if name in os.environ}
    return subprocess.run(command, env=environ, capture_output=True, text=True, check=False)
