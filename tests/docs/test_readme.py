"""The examples of the README that need generated types, its `Article`, and its tables of speed and of pages."""

import json
import re
import subprocess
import sys
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen

from benchmarks import recorded_runs
from tests.docs import projects
from tests.support.pages import LIBRARY_SCHEMA, blocks, shown_output
from tests.support.paths import ROOT
from tests.support.tools import run_python
from tests.typing import checkers

README = ROOT / "README.md"
FIRST_SCREEN, TYPED, SWITCH = (code for _, code in blocks(README, ("py",)))


@pytest.fixture
def library(tmp_path, monkeypatch):
    """Start in an empty folder, and take the README's steps up to its command for types."""
    [(_, schema)] = blocks(README, ("json",))
    [[command]] = (code for _, code in blocks(README, ("sh",)) if code[0].startswith("weaviate-codegen classes"))

    monkeypatch.chdir(tmp_path)
    Path("library.schema.json").write_text("\n".join(schema))
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.delitem(sys.modules, "library", raising=False)
    assert codegen(command.split()[1:]) == 0


def test_the_line_that_switches_is_the_one_that_the_tests_of_the_installation_run():
    assert [SWITCH] == [code for _, code in blocks(ROOT / "docs" / "switching" / "moving-from-v3.md", ("py",))]


def test_the_typed_search_prints_what_it_shows(library, capsys):
    capsys.readouterr()

    exec("\n".join(TYPED), {})

    assert capsys.readouterr().out.splitlines() == list(shown_output(TYPED))


def test_the_first_screen_shows_the_query_of_the_typed_search():
    *query, _empty, _typo, _wrong_type = FIRST_SCREEN

    assert query == [line.strip() for line in TYPED[-3:-1]]


@pytest.mark.tools
@pytest.mark.parametrize("check", [checkers.mypy, checkers.basedpyright])
def test_type_checkers_accept_the_program_and_find_each_mistake_that_the_readme_names(library, check):
    program, last_line = "\n".join(TYPED), len(TYPED)
    [(typo, name), (text, number)] = re.findall(r"`([^`]+)` for `([^`]+)`", README.read_text("utf-8"))
    programs = {
        "search.py": program,
        "first_screen.py": "\n".join([program, *FIRST_SCREEN[-2:]]),
        "typo.py": program.replace(name, typo),
        "wrong_type.py": program.replace(number, text),
    }
    for file, code in programs.items():
        Path(file).write_text(code)

    errors = {(message.file, message.line) for message in check(Path.cwd(), *programs) if message.is_error}

    assert errors == {
        ("first_screen.py", last_line + 1),
        ("first_screen.py", last_line + 2),
        ("typo.py", last_line),
        ("wrong_type.py", last_line - 1),
    }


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


def json_of(page):
    [(_, schema)] = blocks(page, ("json",))
    return json.loads("\n".join(schema))


def variable_of(code, name):
    namespace = {}
    exec(code, namespace)
    return namespace[name]


def classes_of_the_first_pages():
    """Yield the class definitions of the README, the tutorial, the cheat sheet and the guide to classes."""
    yield json_of(README)
    yield from variable_of(projects.files(projects.TUTORIAL)[0].text, "SCHEMA")
    yield from json_of(ROOT / "docs" / "cheat-sheet.md")["classes"]
    (_, first_example), *_ = blocks(ROOT / "docs" / "guides" / "schema.md")
    yield variable_of("\n".join(first_example).partition("client = ")[0], "article")


def settings_of(definition):
    return {key: value for key, value in definition.items() if key != "properties"}


def properties_of(definition):
    return {each["name"]: each for each in definition["properties"]}


def test_the_classes_of_the_first_pages_differ_from_those_of_the_guides_only_by_fewer_properties():
    of_the_guides = {each["class"]: each for each in json.loads(LIBRARY_SCHEMA.read_text())["classes"]}

    for definition in classes_of_the_first_pages():
        whole = of_the_guides[definition["class"]]

        assert settings_of(definition) == settings_of(whole)
        assert properties_of(definition).items() <= properties_of(whole).items()


def test_each_article_of_the_first_pages_has_the_properties_of_the_readme():
    of_the_readme, *others = (each for each in classes_of_the_first_pages() if each["class"] == "Article")

    assert [properties_of(of_the_readme).keys() <= properties_of(each).keys() for each in others] == [True] * 3


def test_the_table_of_speed_has_the_recorded_figures():
    runs = {path.stem: json.loads(path.read_text()) for path in ROOT.glob("benchmarks/results/*.json")}
    benchmarks_page = (ROOT / "benchmarks" / "README.md").read_text("utf-8")
    readme = README.read_text("utf-8")

    assert "| a count |" in readme
    assert recorded_runs.with_summary(readme.replace("| a count |", "| outdated |"), runs, benchmarks_page) == readme


def test_the_navigation_of_the_site_begins_with_the_pages_to_start_with():
    table = "".join(line for line in README.read_text("utf-8").splitlines() if line.startswith("|"))
    listed = re.findall(r"\]\(docs/(.*?)\.md", table)
    to_start_with = [page for page in listed if page.startswith("guides/") or "/" not in page]
    groups = blocks(ROOT / "docs" / "index.md", ("{toctree}",))
    navigation = [line for _, group in groups for line in group if line and not line.startswith(":")]

    assert listed[0] == "tutorial"
    assert navigation[: len(to_start_with)] == to_start_with
    assert set(listed) <= set(navigation)
