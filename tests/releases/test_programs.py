"""A program that follows the manual of the last release works today, if need be after a listed upgrade step."""

import runpy
import sys
import tarfile
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen

import weaviate
from tests.releases.breaks import ADVICE, BREAKS
from tests.releases.recorded_programs import failures
from tests.releases.releases import HERE, LAST

PAGES = sorted(page.name for page in LAST.glob("pages/*.md"))


def assert_works(file):
    found = failures(LAST, file, BREAKS)
    assert not found, "\n".join([f"This worked in {LAST.name}/{file}, and does not any more:", *found, ADVICE])


@pytest.mark.tools
@pytest.mark.each_commit
def test_every_name_is_still_there_and_takes_the_same_arguments():
    assert_works("public.txt")


@pytest.mark.stress
@pytest.mark.each_commit
def test_every_rest_operation_model_and_field_is_still_there():
    assert_works("rest.txt")


@pytest.mark.parametrize("page", PAGES)
def test_the_examples_of_its_manual_run_and_print_what_they_show(page):
    assert_works(f"pages/{page}")


@pytest.mark.tools
def test_the_commands_of_its_tutorial_print_what_it_shows():
    assert_works("tutorial.md")


@pytest.mark.stress
@pytest.mark.each_commit
def test_each_line_of_its_cheat_sheet_does_its_task():
    assert_works("cheat-sheet.md")


@pytest.mark.stress
@pytest.mark.each_commit
def test_each_input_of_an_import_gives_the_same_objects():
    assert_works("imports.jsonl")


def test_its_generated_classes_work(monkeypatch):
    monkeypatch.syspath_prepend(LAST)
    monkeypatch.delitem(sys.modules, "library", raising=False)

    runpy.run_path(str(HERE / "typed_program.py"), run_name="__main__")


@pytest.mark.tools
@pytest.mark.parametrize(
    ("module", "options"),
    [
        ("library.py", [f"--schema={HERE}/library.schema.json"]),
        ("pages/one_file/library.py", [f"--schema={LAST}/pages/library.schema.json", "--strict"]),
    ],
    ids=["with a stub", "one file"],
)
def test_its_generated_classes_are_up_to_date_if_the_schema_is_the_same(module, options, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    assert codegen(["classes", *options, f"--out={LAST / module}", "--check"]) == 0


@pytest.fixture
def generated_packages(tmp_path, monkeypatch):
    """Unpack `my_rest`, `my_graphql` and their documents into the current folder, a temporary one."""
    monkeypatch.chdir(tmp_path)
    with tarfile.open(LAST / "packages.tar.xz") as packed:
        packed.extractall(filter="data")


@pytest.mark.tools
def test_its_generated_packages_are_up_to_date_if_the_server_is_the_same(generated_packages):
    (document,) = Path().glob("graphql-*.json")

    assert codegen(["rest", "--spec=openapi.json", "--out=my_rest", "--check"]) == 0
    assert codegen(["graphql", f"--introspection={document}", "--out=my_graphql", "--check"]) == 0


def test_a_client_takes_its_generated_packages(generated_packages, monkeypatch):
    monkeypatch.syspath_prepend(".")
    for name in [name for name in sys.modules if name.partition(".")[0] in ("my_rest", "my_graphql")]:
        monkeypatch.delitem(sys.modules, name)
    import my_graphql
    import my_rest

    with weaviate.Client(":memory:", rest=my_rest.RestApi, query_types=my_graphql) as client:
        client.data_object.create({"title": "Tides"}, "Article")
        query = client.query.get("Article", ["title"]).with_limit(1)

        assert client.rest.schema.objects_get("Article").class_ == "Article"
        assert query.do()["data"]["Get"]["Article"] == [{"title": "Tides"}]
