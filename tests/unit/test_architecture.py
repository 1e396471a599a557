"""Imports point one way, in the checkout and in the wheel, and the check would notice if one didn't."""

import re
import shutil
import subprocess
import sys

import pytest

from tests.support import architecture
from tests.support.architecture import source_folders
from tests.support.paths import ROOT, copy_sources


def test_the_map_of_the_code_has_every_folder_of_tests():
    lines = (ROOT / "docs" / "development" / "architecture.md").read_text("utf-8").splitlines()
    mapped = {line.split()[0] for line in lines if line.startswith("    tests/")}

    folders = {f"tests/{file.relative_to(ROOT).parts[1]}/" for file in ROOT.glob("tests/*/**/*.py")}

    assert mapped == folders


@pytest.mark.stress
@pytest.mark.each_commit
def test_nothing_imports_from_a_conftest_or_from_a_test_file():
    """Shared code belongs in tests/support, or in a module beside the tests that use it."""
    statement = re.compile(r"^ *(?:from [\w.]+ import|import) (?:\([^)]*\)|.*)", re.MULTILINE)
    imports = [
        (file.name, it) for file in ROOT.glob("tests/**/*.py") for it in statement.findall(file.read_text("utf-8"))
    ]

    found = [(name, it) for name, it in imports if re.search(r"\b(conftest|test_\w+)\b", it)]

    # This one is in a program that runs in the checkout of a release.
    assert found == [("write_formats.py", "from tests.unit.migration import test_interruptions as old")]


@pytest.mark.exhaustive
def test_no_modules_import_each_other_in_a_circle():
    """Generated models are as recursive as the server's description. They import each other only in a call."""
    modules = [each for each in architecture.read(source_folders()) if "weaviate_rest/models/" not in each.path]

    assert architecture.import_circle(modules) == []


@pytest.mark.stress
@pytest.mark.each_commit
def test_annotations_make_no_new_circle():
    known = {
        "weaviate.classes.record",  # `Model.additional` gives models
        "weaviate.exceptions",  # an error carries the result of an import, and the checks of arguments raise errors
    }
    modules = [
        module
        if module.name in known or module.path.endswith("/__init__.py")
        else architecture.with_annotations(module)
        for module in architecture.read({name: source_folders()[name] for name in ("weaviate", "weaviate_codegen")})
    ]

    assert architecture.import_circle(modules) == []


def test_a_circle_through_a_lazy_import_is_noticed(tmp_path):
    (tmp_path / "a.py").write_text("from weaviate import b")
    (tmp_path / "b.py").write_text("def f():\n    from weaviate.a import g")

    circle = architecture.import_circle(architecture.read({"weaviate": tmp_path}))

    assert set(circle) == {"weaviate.a", "weaviate.b"}


@pytest.mark.stress
@pytest.mark.each_commit
def test_threads_can_import_at_the_same_moment():
    modules = [module for module in architecture.read(source_folders()) if "weaviate_codegen/" not in module.path]

    assert architecture.unsafe_in_threads(modules) == []


def test_imports_that_can_fail_in_threads_are_noticed(tmp_path):
    (tmp_path / "__init__.py").write_text("from weaviate.a import f")
    (tmp_path / "a.py").write_text("def e():\n    import graphql\ndef f():\n    from graphql.language import parse")
    (tmp_path / "b.py").write_text("import graphql\nimport graphql.type\nimport_module('pyarrow.fs')")

    assert architecture.unsafe_in_threads(architecture.read({"weaviate": tmp_path})) == [
        "these wait for each other: weaviate, weaviate.a",
        "weaviate/a.py imports graphql.language before its package",
        "weaviate/b.py imports pyarrow.fs before its package",
    ]


WRONG_IMPORTS = {
    "weaviate/data/a.py": ("import weaviate_rest.models", "weaviate.data.a -> weaviate_rest.models"),
    "weaviate/data/b.py": ("import weaviate_codegen", "weaviate.data.b -> weaviate_codegen"),
    "weaviate/connect/a.py": ("def f():\n    from .._server import aliases", "weaviate.connect.a -> weaviate._server"),
    "weaviate/gql/a.py": ("if TYPE_CHECKING:\n    import weaviate.search", "weaviate.gql.a -> weaviate.search"),
    "weaviate/gql/b.py": ("from weaviate import Client", "weaviate.gql.b -> weaviate "),
    "weaviate/_core/a.py": ("import socket", "weaviate._core.a -> socket"),
    "weaviate/local/a.py": ("import httpx2", "weaviate.local.a -> httpx2"),
    "weaviate/files/values/a.py": ("import weaviate.files.plan", "weaviate.files.values.a -> weaviate.files.plan"),
    "weaviate/files/plan/a.py": ("import weaviate.files.sources", "weaviate.files.plan.a -> weaviate.files.sources"),
    "weaviate/files/sinks/a.py": ("import weaviate.files.plan", "weaviate.files.sinks.a -> weaviate.files.plan"),
    "weaviate/files/sinks/b.py": ("import weaviate.files.rows", "weaviate.files.sinks.b -> weaviate.files.rows"),
    "weaviate/files/steps/a.py": ("import weaviate.files.sources", "weaviate.files.steps.a -> weaviate.files.sources"),
    "weaviate/helpers.py": ("", "weaviate.helpers"),
    "weaviate_rest/a.py": ("from weaviate.types import UUID", "weaviate_rest.a -> weaviate.types"),
    "weaviate_graphql/a.py": ("import weaviate_rest", "weaviate_graphql.a -> weaviate_rest"),
    "weaviate_codegen/a.py": ("from weaviate.gql import get", "weaviate_codegen.a -> weaviate.gql.get"),
}


@pytest.mark.tools
def test_the_linter_names_each_wrong_import(tmp_path):
    for name, folder in source_folders().items():
        copy_sources(folder, tmp_path / name)
    shutil.copy(ROOT / ".importlinter", tmp_path)
    for name, (source, _) in WRONG_IMPORTS.items():
        tmp_path.joinpath(name).write_text(source)
    command = [sys.executable, "-c", "from importlinter.cli import lint_imports_command as main; main()", "--no-cache"]

    linted = subprocess.run(command, cwd=tmp_path, capture_output=True, encoding="utf-8", check=False)

    report = " ".join(linted.stdout.split())
    assert linted.returncode == 1
    assert [edge for _, edge in WRONG_IMPORTS.values() if edge not in report] == []
