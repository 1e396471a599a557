"""Generated modules: their settings, their names, and the stub of `--client`. tests/typing checks what it declares."""

import ast
import json
import re
import sys
from pathlib import Path

import pytest
from pydantic import TypeAdapter, ValidationError
from weaviate_codegen.cli import main
from weaviate_graphql import tables

import weaviate
from tests.support.tools import load_module

ODD = json.loads(Path(__file__).parents[2].joinpath("data", "typing", "odd.schema.json").read_text())
LIBRARY = Path(__file__).parents[2] / "data" / "introspection" / "library.schema.json"
SNAPSHOT = Path(__file__).parents[3] / "codegen" / "snapshots" / "graphql-1.24.json"
URL = {"name": "URL", "dataType": ["text"], "tokenization": "field", "description": 'A """ \\ ü'}
PAGE = {"class": "Page", "vectorIndexConfig": {"distance": "dot"}, "properties": [URL]}


@pytest.fixture
def generate(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def generate(schema, *options):
        Path("schema.json").write_text(json.dumps(schema))
        return main(["classes", "--schema", "schema.json", "--out", "made.py", *options])

    return generate


def load():
    return load_module("made.py")


def test_a_module_creates_the_class_of_its_file(generate):
    generate(PAGE)

    with weaviate.Client(":memory:") as by_module, weaviate.Client(":memory:") as by_file:
        by_module.schema.apply(load())
        by_file.schema.create_class(PAGE)

        assert by_module.schema.get() == by_file.schema.get()
        assert load().verify(by_file) == []
        assert generate(by_file.schema.get(), "--check") == 0


def test_verify_and_check_find_other_settings(generate, capsys):
    other = {"class": "Page", "properties": [URL | {"tokenization": "word"}]}
    generate(PAGE)

    with weaviate.Client(":memory:") as client:
        client.schema.create_class(other)
        assert load().verify(client) == [
            "Page.uRL has the tokenization word on the server, field here",
            "Page has the distance cosine on the server, dot here",
        ]
    assert generate(other, "--check") == 1
    assert 'uRL.tokenization is "word" in the schema, "field" in the module' in capsys.readouterr().out


def test_check_finds_another_distance_than_the_default_of_the_module(generate, capsys):
    generate({"class": "Page", "properties": [URL]})
    with weaviate.Client(":memory:") as client:
        client.schema.create_class(PAGE)
        stored = client.schema.get()

    assert generate(stored, "--check") == 1
    assert 'distance is "dot" in the schema, "cosine" in the module' in capsys.readouterr().out


def test_acronyms_have_their_name(generate):
    generate(ODD)

    error = load().Exception(self="a", url="b", html_body="c", x_axis=1)

    assert (error.self, error.url, error.html_body) == ("a", "b", "c")
    assert repr(error) == "Exception(self='a', url='b', html_body='c', x_axis=1.0)"


def test_the_client_adds_two_functions_and_its_names_to_the_module(generate):
    generate(ODD)
    plain = Path("made.py").read_text()

    generate(ODD, "--client")

    getter, lister, names = ast.parse(Path("made.py").read_text().removeprefix(plain)).body
    assert (getter.name, lister.name, names.target.id) == ("__getattr__", "__dir__", "__all__")
    assert (load().TypedClient, load().AsyncTypedClient) == (weaviate.Client, weaviate.AsyncClient)


def test_the_module_exports_the_public_names_of_the_stub(generate, monkeypatch):
    generate(ODD, "--client")
    body, module = ast.parse(Path("made.pyi").read_bytes()).body, load()

    names = {node.name for node in body if isinstance(node, ast.ClassDef)}
    names |= {node.target.id for node in body if isinstance(node, ast.AnnAssign)}
    names |= {node.targets[0].id for node in body if isinstance(node, ast.Assign)}

    assert {"ExceptionWhere", "ExceptionRow_", "TenantClient"} <= names
    monkeypatch.setitem(sys.modules, "made", module)
    imported = {}
    exec("from made import *", imported)
    assert imported.keys() - {"__builtins__"} == {name for name in names if name[0] != "_"}
    assert not hasattr(module, "ExceptionWhereData")
    assert not hasattr(module, "OtherWhere")


def test_the_stub_imports_only_what_one_module_of_ours_keeps_for_it(generate):
    generate(ODD, "--client")
    kept = ast.parse(Path(weaviate.__file__).with_name("classes").joinpath("client_types.pyi").read_bytes())
    imports = [node for node in ast.parse(Path("made.pyi").read_bytes()).body if isinstance(node, ast.ImportFrom)]

    ours = {(node.module, each.name) for node in imports if "weaviate" in node.module for each in node.names}

    allowed = {("weaviate.classes.client_types", name) for name in ast.literal_eval(kept.body[-1].value)}
    assert ours - allowed == {("weaviate", "classes")}


def test_pydantic_validates_the_dicts_of_a_class(generate):
    generate(json.loads(LIBRARY.read_text()), "--client")
    module = load()
    data = TypeAdapter(module.ArticleData)
    right = {"title": None, "tags": ["sea"], "chapters": [{"firstPage": 1}], "hasAuthors": [{"beacon": "b"}]}

    assert data.validate_python(right) == right == module.ArticleData(**right)
    assert data.json_schema()["properties"]["wordCount"]["anyOf"][0] == {"type": "integer"}
    assert TypeAdapter(module.ArticleRow).validate_python({"_additional": {"id": "a"}}) == {"_additional": {"id": "a"}}
    for wrong in {"isAdmin": True}, {"wordCount": "many"}, {"details": {"isbm": "9"}}:
        with pytest.raises(ValidationError):
            data.validate_python(wrong)
    with pytest.raises(ValidationError, match="'title'"):
        TypeAdapter(module.ArticleProperty).validate_python("hasAuthors")
    for name in "ArticleNearText", "ClassDefinition":
        assert TypeAdapter(getattr(module, name) | None).validate_python({"any": "dict"}) == {"any": "dict"}


def test_the_types_of_queries_are_the_builders(generate):
    generate(PAGE, "--client")

    assert isinstance(weaviate.Client(":memory:").query.get("Page"), load().PageGet)
    assert load().AsyncPageAggregate.__name__ == "AsyncAggregateBuilder"


def test_the_stub_follows_the_module(generate, capsys):
    generate(ODD)
    assert generate(ODD, "--client", "--check") == 1
    generate(ODD, "--client")
    old = Path("made.pyi").read_bytes()

    generate(PAGE)

    assert generate(PAGE, "--client", "--check") == 0
    Path("made.pyi").write_bytes(old)
    assert generate(PAGE, "--check") == 1
    assert capsys.readouterr().out == "missing  made.pyi\ndiffers  made.pyi\n"


def test_a_stub_that_was_not_generated_is_left_alone(generate):
    Path("made.pyi").write_text("mine: int\n")

    assert (generate(PAGE, "--client"), generate(PAGE)) == (1, 0)
    assert Path("made.pyi").read_text() == "mine: int\n"


def test_a_stub_keeps_its_package_and_check_knows_it(generate):
    main(["graphql", "--introspection", str(SNAPSHOT), "--out", "app/my_api/graphql"])
    generate(PAGE, "--client")

    assert generate(PAGE, "--api", "app.my_api", "--check") == 1
    assert (generate(PAGE, "--api", "app.my_api"), generate(PAGE)) == (0, 0)
    assert "from app.my_api.graphql import arguments" in Path("made.pyi").read_text()
    assert (generate(PAGE, "--check"), generate(PAGE, "--api", "app.my_api", "--check")) == (0, 0)


@pytest.mark.parametrize(
    ("api", "advice"),
    [("./old_api", "the name that programs import"), ("no_api", "was not found"), ("old_api", "was not found")],
)
def test_a_package_without_types_is_refused(generate, capsys, api, advice):
    Path("old_api/graphql").mkdir(parents=True)

    assert generate(PAGE, "--api", api) == 1
    assert advice in capsys.readouterr().err
    assert list(Path().glob("made.*")) == []


def test_the_stub_of_a_large_schema_does_not_make_mypy_list_all_properties(generate):
    names = [{"name": f"property{number}", "dataType": ["text"]} for number in range(200)]

    generate({"class": "Wide", "properties": names}, "--client")

    (selection,) = re.findall(r"(?m)^_KnownSelection: .*", Path("made.pyi").read_text())
    assert "property0" not in selection


@pytest.mark.stress
@pytest.mark.each_commit
def test_no_name_of_the_server_is_written_in_a_stub_of_the_package():
    providers = set(tables.INPUTS["GenerateSingleResult"]) - {"debug", "prompt"}
    of_the_server = {*tables.ENUMS["WhereOperator"], *providers, *tables.ADDITIONAL}
    # strict.pyi repeats the attributes of additional.py, which are Python's names and not the server's.
    paths = [path for path in Path(weaviate.__file__).parent.rglob("*.pyi") if path.name != "strict.pyi"]
    stubs = [ast.parse(path.read_bytes()) for path in paths]
    # An object of the REST API has keys with the names of some additional fields.
    statements = [node for stub in stubs for node in stub.body if getattr(node, "name", "") != "Stored"]
    nodes = [node for statement in statements for node in ast.walk(statement)]
    literals = [node for node in nodes if isinstance(node, ast.Subscript) and ast.unparse(node.value) == "Literal"]

    words = {word for node in literals for word in re.findall(r"\w+", ast.unparse(node.slice))}
    keys = {ast.unparse(node.target) for node in nodes if isinstance(node, ast.AnnAssign)}

    assert "totalResults" in words
    assert "beacon" in keys
    assert (words | keys) & of_the_server == set()


def test_a_strict_module_has_its_clients_and_no_stub(generate):
    generate(PAGE, "--strict")

    made = load()

    assert made.TypedClient is made.TenantClient is weaviate.Client
    assert made.AsyncTypedClient is made.AsyncTenantClient is weaviate.AsyncClient
    assert {"TypedClient", "PageProperty", "PageSort", "PageWhere"} <= set(made.__all__)
    assert not Path("made.pyi").exists()
    assert generate(PAGE, "--check") == 0


@pytest.mark.parametrize("option", ["--strict", "--client"])
def test_dir_lists_the_clients_for_completion_in_notebooks(generate, option):
    generate(PAGE, option)

    assert {"Page", "PageWhere", "TypedClient", "__name__"} <= set(dir(load()))


def test_the_classes_of_a_strict_module_keep_their_names(generate):
    generate({"classes": [PAGE, {"class": "PageWhere"}, {"class": "TenantClient"}]}, "--strict")

    made = load()

    assert [made.PageWhere.__collection__, made.TenantClient.__collection__] == ["PageWhere", "TenantClient"]
    assert [name for name in made.__all__ if made.__all__.count(name) > 1 or not hasattr(made, name)] == []
    with pytest.raises(ValidationError, match="titel"):
        TypeAdapter(made.PageWhere_).validate_python({"path": ["titel"], "operator": "Equal", "valueText": "a"})
