"""Imports point one way, in the checkout and in the wheel, and the check would notice if one didn't."""

from graphlib import TopologicalSorter
from pathlib import Path

import pytest

from tests import architecture

ROOT = Path(__file__).parents[2]


def source_folders():
    generated = {name: ROOT / "generated" / name for name in architecture.GENERATED}
    return {
        "weaviate": ROOT / "weaviate",
        **generated,
        "weaviate_codegen": ROOT / "codegen" / "weaviate_codegen",
    }


@pytest.mark.slow
def test_the_checkout():
    assert architecture.violations(architecture.read(source_folders())) == []


def test_no_modules_import_each_other_in_a_circle():
    assert architecture.import_circle(architecture.read(source_folders())) == []


def test_no_further_folders_import_each_other():
    # v3 has ConsistencyLevel in `data`, exports send queries, and typed classes are part of both.
    as_one = dict.fromkeys(["classes", "gql", "search"], "data")
    imported = {}
    for module in architecture.read({"weaviate": source_folders()["weaviate"]}):
        own = as_one.get(module.room, module.room)
        rooms = {name.split(".")[1] for name in module.loads if name.startswith("weaviate.")}
        imported.setdefault(own, set()).update({as_one.get(room, room) for room in rooms} - {own})

    order = list(TopologicalSorter(imported).static_order())

    assert order.index("connect") < order.index("files") < order.index("batch")


def test_a_circle_through_a_lazy_import_is_noticed(tmp_path):
    (tmp_path / "a.py").write_text("from weaviate import b")
    (tmp_path / "b.py").write_text("def f():\n    from weaviate.a import g")

    circle = architecture.import_circle(architecture.read({"weaviate": tmp_path}))

    assert set(circle) == {"weaviate.a", "weaviate.b"}


def test_every_seam_is_there_and_is_one():
    modules = {module.path: module for module in architecture.read(source_folders())}

    for seam in architecture.SEAMS:
        assert any(name.partition(".")[0] in architecture.GENERATED for name in modules[seam].imports), seam


@pytest.mark.parametrize(
    ("path", "source", "complaint"),
    [
        ("weaviate/data/a.py", "import weaviate_rest.models", "through a seam"),
        ("weaviate/data/a.py", "def f():\n    from weaviate_graphql import tables", "through a seam"),
        ("weaviate/data/a.py", "import weaviate_codegen", "nothing imports codegen"),
        ("weaviate_rest/a.py", "from weaviate_codegen import cli", "nothing imports codegen"),
        ("weaviate_rest/api/a.py", "from weaviate.types import UUID", "stands on its own"),
        ("weaviate_rest/api/a.py", "import http.client", "no input or output"),
        ("weaviate_graphql/a.py", "import weaviate_rest", "stands on its own"),
        ("weaviate_codegen/a.py", "from weaviate.gql import printer", "weaviate.version alone"),
        ("weaviate_codegen/a.py", "from weaviate_graphql import tables", "weaviate.version alone"),
        ("weaviate/types.py", "from weaviate.connect import transport", "types stands below"),
        ("weaviate/types.py", "from .connect import transport", "types stands below"),
        ("weaviate/connect/a.py", "from ..data.b import C", "connect stands below"),
        ("weaviate/data/a.py", "if TYPE_CHECKING:\n    import weaviate_rest", "through a seam"),
        ("weaviate/gql/a.py", "from weaviate import local", "gql stands below"),
        ("weaviate/gql/a.py", "import weaviate", "gql stands below"),
        ("weaviate/gql/a.py", "from weaviate import Client", "gql stands below"),
        ("weaviate/client.py", "from urllib.request import urlopen", "input and output"),
        ("weaviate/local/b.py", "import httpx2", "only connect imports an HTTP library"),
    ],
)
def test_a_wrong_import_is_noticed(tmp_path, path, source, complaint):
    files = {
        "weaviate/connect/http.py": "import httpcore2, socket",
        "weaviate/connect/operations.py": "from weaviate_rest import RestApi",
        "weaviate/exceptions.py": "if TYPE_CHECKING:\n    from httpx import URL\n    from weaviate.client import Client",
        "weaviate/local/__init__.py": "import sqlite3\nfrom weaviate.gql.server_schema import x",
        "weaviate/gql/server_schema.py": "import graphql",
        "weaviate/types.py": "import uuid",
        "weaviate/client.py": "from weaviate.local import LocalTransport\nfrom . import types",
        "weaviate_rest/a.py": "from .types import UNSET",
        "weaviate_codegen/a.py": "from weaviate.version import install_command",
    }
    assert found(tmp_path / "right", files) == []

    (violation,) = found(tmp_path / "wrong", files | {path: source})

    assert complaint in violation


def found(root, files):
    for name, source in files.items():
        file = root / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(source)
    return architecture.violations(architecture.read({name: root / name for name in architecture.PACKAGES}))
