"""What `weaviate-codegen graphql` does with the parts of a schema that it can't translate."""

import importlib
import itertools

import pytest
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.graphql import document

import weaviate
from tests.codegen.graphql.support import changed, generate, introspection, named, written
from tests.support.stand_ins import answer, serving

NUMBERS = itertools.count()


def reference(name, kind="SCALAR"):
    return {"kind": kind, "name": name, "ofType": None}


def arguments(types, class_name):
    return named(types["GetObjectsObj"]["fields"], class_name)["args"]


@pytest.fixture
def run(tmp_path, capsys, monkeypatch):
    """Return the package of a changed schema, and the lines of the output that name what the package lacks."""
    monkeypatch.syspath_prepend(tmp_path)

    def run(change, server="1.39-minimal", *options):
        name = f"partial_queries_{next(NUMBERS)}"
        source = written(tmp_path, "introspection-1.99.json", changed(introspection(server), change))
        assert generate("--introspection", source, "--out", tmp_path / name, *options) == 0
        importlib.invalidate_caches()
        importlib.import_module(f"{name}.types")
        return importlib.import_module(name), [line.strip() for line in capsys.readouterr().err.splitlines()[2:]]

    return run


def test_an_unknown_scalar_takes_any_value(run):
    def add_scalar(types):
        arguments(types, "Note").append({"name": "color", "type": reference("TextGetObjectsNote")})

    package, lines = run(add_scalar)

    assert lines == ["Typed Get.color as Any: Get.color has a custom scalar type"]
    with weaviate.Client(":memory:", query_types=package) as client:
        assert "color:{red:1}" in client.query.get("Note", ["body"]).with_argument("color", {"red": 1}).build()


def test_a_known_argument_with_an_unknown_scalar_keeps_its_installed_type(run):
    def change_limit(types):
        named(arguments(types, "Note"), "limit")["type"] = reference("TextGetObjectsNote")

    package, lines = run(change_limit)

    assert lines == ["Used the installed type of Get.limit, in place of Any: the client needs it"]
    assert package.tables.GET_ARGUMENTS["limit"] == "Int"


def test_a_union_and_a_result_that_contains_itself_are_any(run):
    def add_results(types):
        types["NoteAdditionalGroupGroupedBy"]["kind"] = "UNION"
        for name, type_ in (("either", "NoteAdditionalGroupGroupedBy"), ("next", "NoteAdditionalClassification")):
            field = {"name": name, "args": [], "type": reference(type_, types[type_]["kind"])}
            types["NoteAdditionalClassification"]["fields"].append(field)

    package, lines = run(add_results)

    assert lines[0].startswith("Typed _additional.classification.either as Any: ")
    assert lines[1].startswith("Typed _additional.classification.next as Any: ")
    with weaviate.Client(":memory:", query_types=package) as client:
        query = client.query.get("Note").with_additional("classification { either { a } next { next { id } } }")
    assert "classification{either{a} next{next{id}}}" in query.build()


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_argument_of_some_classes_is_allowed_for_all(run):
    def add_argument(types):
        arguments(types, "Journal").append(named(arguments(types, "Journal"), "group") | {"name": "nearSmell"})

    package, (line,) = run(add_argument, "1.39-library")

    assert line.startswith("Allowed Get.nearSmell for all classes: class Journal differs")
    assert package.tables.INPUTS[package.tables.GET_ARGUMENTS["nearSmell"]].keys() == {"force", "type"}


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_argument_that_the_client_needs_keeps_its_installed_type(run, tmp_path):
    def change_where(types):
        named(arguments(types, "Author"), "where")["type"] = reference("String")

    package, lines = run(change_where, "1.39-library", "--document", tmp_path / "kept.json")

    assert [line.partition(":")[0] for line in lines] == [
        "Typed Get.where as Any",
        "Used the installed type of Get.where, in place of Any",
    ]
    with weaviate.Client(":memory:", query_types=package) as client:
        for body in ("sea", "land"):
            client.data_object.create({"body": body}, "Note")
        query = client.query.get("Note", ["body"]).with_where({"path": "body", "operator": "Equal", "valueText": "sea"})
        assert query.do() == {"data": {"Get": {"Note": [{"body": "sea"}]}}}
    with pytest.raises(CodegenError, match="the document is incomplete. Typed Get.where as Any"):
        document.read(tmp_path / "kept.json")


def test_the_metrics_of_an_unknown_kind_of_property_are_left_out(run):
    def make_unknown(types):
        types["AggregateNotebodyObj"]["fields"] = [named(types["AggregateNotebodyObj"]["fields"], "count")]

    package, (line,) = run(make_unknown)

    assert line.startswith("Left out the metrics of body: ")
    assert "topOccurrences" in package.tables.AGGREGATE_PROPERTY["text"]


def test_types_may_change_their_kind(run):
    def change_kinds(types):
        named(types["GetObjectsNoteSortInpObj"]["inputFields"], "order")["type"] = reference("String")
        named(arguments(types, "Note"), "group")["type"] = reference("Int")
        named(types["NoteAdditional"]["fields"], "classification")["type"] = reference("String")

    package, lines = run(change_kinds)

    assert (lines, package.tables.INPUTS["Sort"]["order"], package.tables.GET_ARGUMENTS["group"]) == (
        [],
        "String",
        "Int",
    )


OTHER_SCHEMA = {"data": {"__schema": {"types": [{"name": "Q", "fields": []}], "queryType": {"name": "Q"}}}}


@pytest.mark.parametrize(
    ("response", "note"),
    [(answer(404), "this server has no GraphQL"), (answer(200, OTHER_SCHEMA), "GraphQL schema has an unknown form")],
)
def test_a_server_without_the_known_schema_gets_the_installed_description(tmp_path, capsys, response, note):
    def respond(request):
        return answer(200, {"version": "1.99.0"}) if request.target == "/v1/meta" else response

    with serving(respond) as url:
        assert generate("--url", url, "--out", tmp_path / "queries") == 0

    assert f"{note}: using the installed description" in capsys.readouterr().err
    assert "class Where(" in (tmp_path / "queries" / "types.py").read_text("utf-8")
