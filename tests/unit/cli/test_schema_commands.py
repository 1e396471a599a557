"""`weaviate schema diff` and `weaviate schema apply`."""

import io
import json
import runpy
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as generate

import weaviate
from tests.support.stand_ins import answer, serving
from weaviate.local import serve
from weaviate.local.server import Server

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


def test_a_harm_stops_apply_even_with_yes_and_both_commands_print_the_options_to_paste(command):
    properties = [{"name": "title", "dataType": ["text"], "tokenization": "trigram"}]
    wanted = {"class": "Article", "properties": properties, "invertedIndexConfig": {"indexTimestamps": True}}
    Path("wanted.json").write_text(json.dumps(wanted))
    options = "--accept Article.filters --accept Article.times"

    refused = command("schema", "apply", "wanted.json", "--url", "a.db", "--yes")
    plan = command("schema", "diff", "wanted.json", "--url", "a.db")
    applied = command("schema", "apply", "wanted.json", "--url", "a.db", "--yes", *options.split())

    assert (refused.status, plan.status, applied.status) == (1, 1, 0)
    assert refused.err.endswith(f"If you mean that, pass {options}\n")
    assert plan.out.endswith(f"\nIf you mean that, pass {options}\n")


def test_an_unknown_word_of_accept_is_an_error_of_usage(command):
    result = command("schema", "apply", "wanted.json", "--url", "a.db", "--accept", "all")

    assert result.status == 2
    assert "--accept takes replicas, writers, empty-rq, blank-text, far-date, no-expiry, Class.expire" in result.err


@pytest.mark.parametrize(("answer", "status"), [("y\n", 0), ("\n", 1), ("", 2)])
def test_apply_asks(command, monkeypatch, answer, status):
    monkeypatch.setattr("sys.stdin", io.StringIO(answer))

    assert command("schema", "apply", *ARGUMENTS).status == status
    assert ("words" in objects("a.db")[0][0]) == (status == 0)


def test_yes_does_not_confirm_a_copy_that_the_plan_did_not_have(command):
    server = Server("a.db")

    def respond(request):
        if "/index/" in request.target:
            return answer(400 if "/title/" in request.target else 404, {})
        return answer(200, {}) if request.target.endswith("/indexes") else server.respond(request)

    title = {"name": "title", "dataType": ["text"], "tokenization": "field"}
    Path("wanted.json").write_text(json.dumps({"class": "Article", "properties": [title]}))
    with serving(respond) as url, weaviate.Client(url) as client:
        finished = command("schema", "apply", "wanted.json", "--url", url, "--yes")

        assert client.schema.get("Article")["class"] == "Article"
    server.close()
    assert (finished.status, "copy" in finished.out, "without --yes" in finished.err) == (1, False, True)


@pytest.mark.stress
@pytest.mark.each_commit
def test_apply_prints_a_write_without_a_response_and_has_status_0(command):
    server, failures = Server("a.db"), [answer(504)]

    def respond(request):
        is_batch = "/batch/objects" in request.target or request.target.endswith("BatchObjects")
        return failures.pop() if failures and is_batch else server.respond(request)

    with serving(respond) as url:
        finished = command("schema", "apply", *ARGUMENTS, "--url", url, "--yes")
    server.close()

    assert finished.status == 0
    assert "Some requests for Article got no response" in finished.out
    assert objects("a.db") == [({"words": 12}, [1.0, 2.0])]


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


def test_the_question_offers_a_backup(command, monkeypatch):
    monkeypatch.setattr("sys.stdin", io.StringIO("b\n"))

    finished = command("schema", "apply", *ARGUMENTS)

    assert (finished.status, finished.out.count("Apply this plan?"), finished.err) == (0, 1, "")
    assert "weaviate import backup.jsonl" in finished.out
    assert json.loads(Path("backup.jsonl").read_text())["title"] == "Tides"


def test_no_switch_says_how_to_finish(command):
    before = objects("a.db")

    finished = command("schema", "apply", *ARGUMENTS, "--yes", "--no-switch")

    assert (finished.status, objects("a.db")) == (0, before)
    assert finished.out.endswith("run the command without --no-switch to finish.\n")


def test_other_commands_know_the_class_by_its_old_name(command):
    command("schema", "apply", *ARGUMENTS, "--yes")

    shown = command("schema", "show", "--json", "--url", "a.db").out
    command("copy", "--from", "a.db", "--to", "b.db")
    again = command("copy", "--from", "b.db", "--to", "a.db", "--class", "Article")

    assert '"class": "Article"' in shown
    assert "Article_v2" not in shown
    assert objects("b.db") == objects("a.db")
    assert again.out == "Copy checked, 1 object: all are equal at the target.\n"


def test_typed_classes_are_generated_and_verified_under_the_old_name(command):
    command("schema", "apply", *ARGUMENTS, "--yes")

    with serve(path="a.db", grpc_port=None) as server, weaviate.Client(server.url) as client:
        generate(["classes", "--url", server.url, "--out", "made.py"])
        made = runpy.run_path("made.py")

        assert made["verify"](client) == []
    assert "Article_v2" not in Path("made.py").read_text()


def want_ttl(**ttl):
    until = {"name": "until", "dataType": ["date"]}
    settings = {"enabled": True, "deleteOn": "until", **ttl}
    Path("wanted.json").write_text(json.dumps({"class": "Article", "properties": [until], "objectTtlConfig": settings}))


def test_a_time_to_live_without_its_duration_is_refused(command):
    want_ttl(timeToLive=60)

    applied = command("schema", "apply", "wanted.json", "--url", "a.db", "--yes")

    assert (applied.status, applied.out) == (1, "")
    assert "'defaultTtl', in seconds" in applied.err


def test_an_error_says_which_changes_took_effect(command):
    want_ttl(defaultTtl=1.5)

    applied = command("schema", "apply", "wanted.json", "--url", "a.db", "--yes")

    assert applied.status == 1
    assert "These changes of Article took effect: add until (date)." in applied.err
