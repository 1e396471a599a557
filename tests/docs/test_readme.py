"""The examples of the README that need generated types, and its table of pages."""

import re
import subprocess
import sys
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen

from tests.support.pages import blocks, shown_output
from tests.support.paths import ROOT
from tests.support.tools import run_python
from tests.typing import checkers

README = ROOT / "README.md"
TYPED, SWITCH = (code for _, code in blocks(README, ("py",)))


@pytest.fixture
def library(tmp_path, monkeypatch):
    """Start in an empty folder, and take the README's steps up to its command for types."""
    [(_, schema)] = blocks(README, ("json",))
    [[command]] = (code for _, code in blocks(README, ("sh",)) if code[-1].startswith("weaviate-codegen"))

    monkeypatch.chdir(tmp_path)
    Path("library.schema.json").write_text("\n".join(schema))
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.delitem(sys.modules, "library", raising=False)
    assert codegen(command.split()[1:]) == 0


def test_the_line_that_switches_is_the_one_that_the_tests_of_the_installation_run():
    assert [SWITCH] == [code for _, code in blocks(ROOT / "docs" / "switching" / "installing-beside.md", ("py",))]


def test_the_typed_search_prints_what_it_shows(library, capsys):
    capsys.readouterr()

    exec("\n".join(TYPED[:-1]), {})  # the last line has the typo

    assert capsys.readouterr().out.splitlines() == list(shown_output(TYPED))


@pytest.mark.tools
@pytest.mark.parametrize("check", [checkers.mypy, checkers.basedpyright])
def test_type_checkers_find_the_mistake_in_the_last_line(library, check):
    Path("program.py").write_text("\n".join(TYPED))

    assert {message.line for message in check(Path.cwd(), "program.py") if message.is_error} == {len(TYPED)}


@pytest.mark.tools
def test_pytest_runs_in_the_folder_of_the_new_project_without_our_plugins(library):
    Path("test_ready.py").write_text("def test_ready(weaviate_local):\n    assert weaviate_local.is_ready()\n")

    done = subprocess.run([sys.executable, "-m", "pytest", "-p", "no:timeout"], capture_output=True, text=True)

    assert "1 passed" in done.stdout, done.stdout + done.stderr
    assert done.returncode == 0


@pytest.mark.tools
def test_the_check_of_a_release_runs_both_examples_in_an_empty_folder(tmp_path):
    [(_, version_3)] = blocks(README)

    done = run_python(ROOT / "scripts" / "run_readme.py", cwd=tmp_path)

    assert done.returncode == 0, done.stderr
    assert done.stdout.splitlines() == [*shown_output(TYPED), *shown_output(version_3)]


def test_the_navigation_of_the_site_begins_with_the_pages_to_start_with():
    table = "".join(line for line in README.read_text("utf-8").splitlines() if line.startswith("|"))
    listed = re.findall(r"\]\(docs/(.*?)\.md", table)
    (_, first_group), *_ = blocks(ROOT / "docs" / "index.md", ("{toctree}",))

    assert listed[0] == "tutorial"
    assert [line for line in first_group if line and not line.startswith(":")] == listed
