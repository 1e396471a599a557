"""`weaviate schema diff` and `weaviate schema apply`."""

import io
import json
from pathlib import Path

import pytest

import weaviate

LIBRARY = Path(__file__).parents[3] / "examples" / "typed_library"
ARGUMENTS = ("wanted.json", "--url", "a.db", "--rename", "Article.count=words", "--drop", "Article.title")


@pytest.fixture(autouse=True)
def files(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with weaviate.Client(path="a.db") as client:
        client.data_object.create({"title": "Tides", "count": "12"}, "Article", vector=[1.0, 2.0])
    wanted = {"class": "Article", "properties": [{"name": "words", "dataType": ["int"]}]}
    Path("wanted.json").write_text(json.dumps({"classes": [wanted]}))


def objects(path):
    with weaviate.Client(path=path) as client:
        return [
            (item["properties"], item["vector"]) for item in client.data_object.iterate("Article", include=["vector"])
        ]


def test_diff_has_status_1_until_the_schema_is_applied(command):
    before = command("schema", "diff", *ARGUMENTS)
    applied = command("schema", "apply", *ARGUMENTS, "--yes")
    after = command("schema", "diff", *ARGUMENTS)

    assert (before.status, applied.status, after.status) == (1, 0, 0)
    assert before.out.startswith("Article: a copy of 1 object\n")
    assert applied.out == before.out + "Done.\n"
    assert after.out == command("schema", "apply", *ARGUMENTS).out == "Nothing to change.\n"
    assert objects("a.db") == [({"words": 12}, [1.0, 2.0])]


@pytest.mark.parametrize(("answer", "status"), [("y\n", 0), ("\n", 1), ("", 2)])
def test_apply_asks(command, monkeypatch, answer, status):
    monkeypatch.setattr("sys.stdin", io.StringIO(answer))

    assert command("schema", "apply", *ARGUMENTS).status == status
    assert ("words" in objects("a.db")[0][0]) == (status == 0)


@pytest.mark.parametrize("arguments", [["missing.json"], ["a.db"], ["wanted.json", "--rename", "Article.title"]])
def test_an_error_of_diff_has_status_2(command, arguments):
    finished = command("schema", "diff", *arguments, "--url", "a.db")

    assert (finished.status, finished.err.count("\n")) == (2, 1)


def test_all_values_that_do_not_fit_are_listed(command):
    with weaviate.Client(path="a.db") as client:
        uuids = [client.data_object.create({"count": "many"}, "Article") for _ in range(12)]

    finished = command("schema", "apply", *ARGUMENTS, "--yes")

    *lines, last = finished.err.splitlines()
    assert lines == [f"{uuid}: count: 'many' can't be converted to int" for uuid in sorted(uuids)]
    assert "Article is unchanged, because 12 objects can't be copied" in last
    assert finished.status == 1


def test_a_backup_restores_the_old_class_and_replaces_no_other(command):
    before = objects("a.db")
    Path("old.jsonl").write_text("earlier")

    command("schema", "apply", *ARGUMENTS, "--yes", "--backup", "old.jsonl")
    command("schema", "apply", "old.2.schema.json", "--url", "b.db", "--yes")
    command("import", "old.2.jsonl", "--url", "b.db")

    assert objects("b.db") == before != objects("a.db")
    assert Path("old.jsonl").read_text() == "earlier"


def test_a_module_of_typed_classes_is_a_wanted_schema(command):
    command("schema", "apply", LIBRARY / "library.schema.json", "--url", "b.db", "--yes")

    assert command("schema", "diff", LIBRARY / "library.py", "--url", "b.db").out == "Nothing to change.\n"
    assert "add hasAuthors (Author)" in command("schema", "apply", LIBRARY / "library.py", "--url", "a.db", "--yes").out
    assert command("schema", "diff", LIBRARY / "library.py", "--url", "a.db").status == 0
