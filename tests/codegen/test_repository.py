"""`scripts/codegen`: the committed packages, the lock file, and `--check`."""

import hashlib
import json
import os
import shutil

import pytest
from weaviate_codegen import repository
from weaviate_codegen.output import header, read_tree

from tests.codegen.rest.support import ROOT, SHIPPED, SNAPSHOTS, snapshot
from tests.support.paths import copy_sources
from tests.support.tools import run_python

pytestmark = pytest.mark.tools


@pytest.fixture
def checkout(tmp_path, monkeypatch):
    """A copy of the folders that the generator reads and writes. The REST package, which takes seconds, is not made."""
    shutil.copytree(SNAPSHOTS, tmp_path / "codegen" / "snapshots")
    for name in ("generated", "weaviate"):
        copy_sources(ROOT / name, tmp_path / name)
    monkeypatch.setattr(repository, "ROOT", tmp_path)
    monkeypatch.setattr(repository, "generate", lambda document: read_tree(ROOT / "generated" / "weaviate_rest"))
    return tmp_path


def run(capsys, *arguments):
    """The status of `scripts/codegen`, and the lines that it prints."""
    capsys.readouterr()
    return repository.main(arguments), capsys.readouterr().out.splitlines()


def test_the_committed_packages_are_up_to_date_whatever_the_hash_seed():
    environment = os.environ | {"PYTHONHASHSEED": "1", "PYTHONPATH": str(ROOT / "codegen")}

    done = run_python("-m", "weaviate_codegen.repository", "--check", env=environment)

    assert (done.returncode, done.stdout, done.stderr) == (0, "", "")


def test_the_lock_names_every_source_result_and_tool():
    lock = json.loads((SNAPSHOTS / "lock.json").read_text(encoding="utf-8"))

    sources = {path.name: path.read_bytes() for path in SNAPSHOTS.iterdir() if path.name != "lock.json"}
    assert {name: facts["sha256"] for name, facts in lock["sources"].items()} == {
        name: hashlib.sha256(content).hexdigest() for name, content in sources.items()
    }
    assert all(facts["server"] for facts in lock["sources"].values())
    assert lock["sources"][f"openapi-{SHIPPED}.json"]["server"] == snapshot(SHIPPED)["info"]["version"]
    assert lock["results"].keys() == {f"generated/weaviate_{name}" for name in ("graphql", "messages", "rest")}
    assert lock["tools"] == {"openapi-python-client": "0.29.1", "ruff": "0.17.5"}


def test_check_lists_what_differs_and_a_run_repairs_it(checkout, capsys):
    package = checkout / "generated" / "weaviate_rest"
    (package / "types.py").write_text(header("rest") + "changed = 1\n", encoding="utf-8")
    (package / "models" / "tenant.py").unlink()
    (package / "models" / "more.py").write_text(header("rest"), encoding="utf-8")
    (checkout / "generated" / "other").mkdir()
    (checkout / "codegen" / "snapshots" / "lock.json").unlink()

    assert run(capsys, "--check") == (
        1,
        [
            "missing  generated/weaviate_rest/models/tenant.py",
            "extra    generated/weaviate_rest/models/more.py",
            "differs  generated/weaviate_rest/types.py",
            "extra    generated/other",
            "missing  codegen/snapshots/lock.json",
        ],
    )
    (checkout / "generated" / "other").rmdir()
    assert run(capsys) == (0, [])
    assert run(capsys, "--check") == (0, [])


def test_the_rest_package_is_made_from_the_newest_version(checkout, monkeypatch):
    versions = []

    def generate(document):
        versions.append(document["info"]["version"])
        return {"__init__.py": b'"""An empty package."""\n'}

    monkeypatch.setattr(repository, "generate", generate)
    shutil.copy(SNAPSHOTS / "openapi-1.24.json", checkout / "codegen" / "snapshots" / "openapi-1.4.json")

    repository.run(checkout, check=True)

    assert versions == [snapshot(SHIPPED)["info"]["version"]]
