"""What `weaviate-codegen rest` does with the parts of a document that it can't translate."""

import importlib
import itertools
import json
import shutil

import attrs
import pytest
from weaviate_codegen import cli, repository
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.rest.generate import generate
from weaviate_codegen.rest.openapi import canonical

from tests.codegen.rest.support import SHIPPED, SNAPSHOTS, operation, swagger

TEXT = {"type": "string"}
NUMBERS = itertools.count()


def reference(name):
    return {"$ref": f"#/definitions/{name}"}


def with_fields(fields, **definitions):
    return swagger(definitions={"Thing": {"properties": {"name": TEXT, **fields}}, **definitions})


def with_operation(path="/new", **keys):
    return swagger({"/things": {"get": operation()}, path: {"post": operation("things.new") | keys}})


class Echo:
    def execute(self, operation):
        return operation


@pytest.fixture
def run(tmp_path, capsys, monkeypatch):
    """Return the package of a document, and the lines of the output that name what the package lacks."""
    monkeypatch.syspath_prepend(tmp_path)

    def run(document, *options):
        name = f"partial_rest_{next(NUMBERS)}"
        (tmp_path / "spec.json").write_text(json.dumps(document), encoding="utf-8")
        assert cli.main(["rest", "--spec", str(tmp_path / "spec.json"), "--out", str(tmp_path / name), *options]) == 0
        importlib.invalidate_caches()
        importlib.import_module(f"{name}.models")
        return importlib.import_module(name), [line.strip() for line in capsys.readouterr().err.splitlines()[2:]]

    return run


def types_of(model):
    return {field.name: field.type for field in attrs.fields(model) if field.name != "additional_properties"}


@pytest.mark.stress
@pytest.mark.each_commit
def test_each_field_that_cannot_be_translated_is_any_and_is_named(run):
    fields = {
        "union": {"oneOf": [TEXT, {"type": "integer"}]},
        "decimal": {"type": "decimal"},
        "gone": reference("Gone"),
        "remote": {"$ref": "other.json#/definitions/Thing"},
        "mixed": {"enum": ["a", 1]},
        "narrowed": {"allOf": [TEXT, {"maxLength": 5}]},
        "circle": reference("A"),
        "itself": {"allOf": [reference("Thing"), {"properties": {"more": TEXT}}]},
        "twin": {"properties": {"inner": TEXT}},
    }
    others = {"A": reference("B"), "B": reference("C"), "C": reference("B"), "ThingTwin": {"properties": {}}}
    others["Other"] = {"properties": {"twin": reference("ThingTwin")}}

    package, lines = run(with_fields(fields, **others))

    assert types_of(package.models.Thing) == {"name": "str | Unset", **dict.fromkeys(fields, "Any")}
    assert {line.partition(" as Any: ")[0] for line in lines} == {
        *(f"Typed Thing.{name}" for name in fields.keys() - {"circle"}),
        "Typed B",
    }
    values = {name: [name] for name in fields}
    assert package.models.Thing.from_dict(values).to_dict() == values


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_field_keeps_its_type_if_only_a_rule_is_unknown(run):
    fields = {"level": {"type": "integer", "enum": [1, 2]}, "word": {"type": "string", "not": {"enum": ["a"]}}}

    package, lines = run(with_fields(fields | {"id": TEXT | {"readOnly": True}}))

    assert set(types_of(package.models.Thing).values()) == {"int | Unset", "str | Unset"}
    assert sorted(line.partition(":")[0] for line in lines) == [f"Ignored a rule of Thing.{name}" for name in fields]


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_field_without_a_usable_name_is_kept_among_the_additional_properties(run):
    package, lines = run(with_fields({"toDict": TEXT, 'a"b': TEXT}))

    thing = package.models.Thing.from_dict({"name": "n", "toDict": "d", 'a"b': "q"})

    assert (thing.name, thing.additional_properties) == ("n", {"toDict": "d", 'a"b': "q"})
    assert lines == [
        """Left out Thing.a"b: the name 'a"b' needs escapes, which the templates do not have""",
        "Left out Thing.toDict: the property 'toDict' would replace 'to_dict' of the model",
    ]


BODY = {"in": "body", "name": "body", "schema": TEXT}
LEFT_OUT = {
    "a file upload": ({"parameters": [{"in": "formData", "name": "f", "type": "file"}]}, "a parameter in 'formData'"),
    "a download": ({"responses": {"200": {"schema": {"type": "file"}}}}, "a file as the response"),
    "another media type": ({"parameters": [BODY], "consumes": ["text/csv"]}, "a body in text/csv"),
    "a required object": ({"parameters": [{"in": "query", "name": "q", "type": "object", "required": True}]}, "object"),
    "a path without its parameter": ({"path": "/new/{id}"}, "Path parameters do not match"),
    "a name with a space": ({"operationId": "new thing"}, "unexpected characters"),
    "a taken name": ({"path": "/things/new", "operationId": "things_get"}, "would both be called things.things_get"),
}


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize(("keys", "reason"), LEFT_OUT.values(), ids=LEFT_OUT)
def test_an_operation_that_cannot_be_translated_is_left_out_and_is_named(run, keys, reason):
    document = with_operation(**keys)

    package, (line,) = run(document)

    assert line.startswith(f"Left out POST {keys.get('path', '/new')}: ")
    assert reason in line
    assert [name for name in dir(package.RestApi(Echo()).things) if not name.startswith("_")] == ["get"]
    with pytest.raises(CodegenError, match=reason):
        generate(canonical(document))


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_operation_does_without_an_optional_parameter(run):
    many = {"in": "query", "name": "ids", "type": "array", "items": TEXT}
    parameters = [many | {"collectionFormat": "multi"}, many | {"name": "names", "collectionFormat": "csv"}]

    package, lines = run(with_operation(parameters=parameters))

    assert package.RestApi(Echo()).things.new(names=["a"]).query == {"names": ["a"]}
    assert lines == ["Left out the parameter 'ids' of POST /new: unsupported: a list in the format 'multi'"]


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_new_operation_does_not_take_the_name_of_a_known_one(run):
    paths = {path: {"get": operation("meta.get") | {"tags": ["meta"]}} for path in ("/about", "/meta")}

    package, (line,) = run(swagger(paths))

    assert package.RestApi(Echo()).meta.get().path == "/meta"
    assert line.startswith("Left out GET /about: ")


@pytest.mark.stress
@pytest.mark.each_commit
def test_shared_parts_ranges_and_the_names_of_builtins_need_no_omission(run):
    answers = {"204": {"description": ""}, "2XX": {"$ref": "#/responses/Text"}}
    read = operation("filter", responses=answers, tags=["license"])
    item = {"parameters": [{"in": "path", "name": "id", "required": True, **TEXT}], "get": read}
    patched = {"ErrorResponse": {"properties": {"message": TEXT}}}

    package, lines = run(swagger({"/licenses/{id}": item}, patched, responses={"Text": {"schema": TEXT}}))

    sent = package.RestApi(Echo()).license.filter("a")
    assert (lines, sent.path_values, sent.success) == ([], {"id": "a"}, (200, 201, 202, 204))
    assert (sent.parse(201, "made"), sent.parse(204, "")) == ("made", None)


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_stored_document_remembers_what_it_lacks_and_is_no_snapshot(run, tmp_path, capsys, monkeypatch):
    snapshots = shutil.copytree(SNAPSHOTS, tmp_path / "codegen" / "snapshots")
    kept = snapshots / f"openapi-{SHIPPED}.json"
    _, lines = run(with_fields({"price": {"type": "decimal"}}), "--document", str(kept))
    monkeypatch.setattr(repository, "ROOT", tmp_path)

    assert run(json.loads(kept.read_text("utf-8")))[1] == lines
    assert repository.main([]) == 1

    assert "the document is incomplete. Typed Thing.price as Any: unsupported type 'decimal'" in capsys.readouterr().err
    assert not (tmp_path / "generated").exists()
