"""`help(weaviate.Client)` is enough to create a client, typed clients have examples, and help leads to the manual."""

import ast
import asyncio
import inspect
import pydoc
import re
from pathlib import Path
from textwrap import dedent

import pytest
from weaviate_codegen.cli import main as codegen

import weaviate
from tests.docs.cheat_sheet import evaluate
from tests.support.paths import ROOT
from tests.support.tools import generated_module
from weaviate.aio.query import AsyncQuery
from weaviate.cli.command_line import main as command
from weaviate.gql import Query
from weaviate.local import serve

HELP = inspect.getdoc(weaviate.Client) or ""
TITLE = {"name": "title", "dataType": ["text"]}
CLASSES = [
    {"class": "Article", "properties": [TITLE, {"name": "wordCount", "dataType": ["int"]}]},
    {"class": "Note", "properties": [TITLE], "multiTenancyConfig": {"enabled": True}},
]


def test_each_argument_has_a_line_of_its_own():
    explained = re.findall(r"^\* `(\w+)`: \w", HELP, re.MULTILINE)

    assert sorted(explained) == sorted(inspect.signature(weaviate.Client).parameters)


def test_it_names_only_what_is_public():
    public = {f"weaviate.{name}" for name in weaviate.__all__} | {"weaviate.connect.Transport"}

    assert set(re.findall(r"weaviate(?:\.\w+)+", HELP)) <= public


@pytest.mark.parametrize(("resource", "prefix"), [(Query, ""), (AsyncQuery, "Async")], ids=["blocking", "asyncio"])
@pytest.mark.parametrize(
    ("method", "argument"),
    [
        ("get", "class_name: str | type[A]"),
        ("get", "properties: Properties | Selection[A] | None = None"),
        ("aggregate", "class_name: str | type[A]"),
        ("multi_get", "get_builder: Sequence[{0}GetBuilder] | Sequence[{0}TypedGet[A]]"),
    ],
)
def test_the_help_of_a_query_method_shows_real_types(resource, prefix, method, argument):
    shown = pydoc.plain(pydoc.render_doc(getattr(resource, method)))

    assert argument.format(prefix) in shown.replace("'", "")
    assert "Any" not in shown


@pytest.mark.parametrize("main", [command, codegen], ids=["weaviate-typed", "weaviate-codegen"])
def test_in_a_clone_the_help_of_a_command_names_its_manual_in_one_piece(main, capsys, monkeypatch):
    monkeypatch.setenv("COLUMNS", "20")

    with pytest.raises(SystemExit):
        main(["--help"])

    [folder] = re.findall(r"The manual is in (.*) \(", capsys.readouterr().out)
    assert Path(folder).samefile(ROOT / "docs")


@pytest.fixture(scope="module")
def library(tmp_path_factory):
    path = tmp_path_factory.mktemp("help") / "helped_library.py"
    return generated_module(path, {"classes": CLASSES}, "--strict", "--client")


@pytest.fixture(params=["of the package", "of the user"])
def docstrings(request, library):
    """The docstrings that editors find in a stub, by class."""
    stub = Path(library.__file__).with_suffix(".pyi")
    if request.param == "of the package":
        stub = ROOT / "weaviate" / "classes" / "_typing" / "generated" / "clients.pyi"
    classes = [node for node in ast.parse(stub.read_bytes()).body if isinstance(node, ast.ClassDef)]
    return {node.name: ast.get_docstring(node) for node in classes}


def last_example(docstring):
    return dedent(docstring.rpartition("::")[2]).strip()


@pytest.mark.parametrize("name", ["TypedClient", "AsyncTypedClient"])
def test_help_and_editors_show_the_same_typed_example_and_it_runs(library, docstrings, name):
    example = last_example(inspect.getdoc(getattr(library, name)))
    names = {"library": library, "Article": library.Article}

    asyncio.run(evaluate(example, names))

    assert [article.title for article in names["articles"]] == ["Tides"]
    assert last_example(docstrings[name]) == example


def test_the_examples_of_the_clients_for_a_tenant_run(library, docstrings):
    async def titles_from(name, client):
        names = {"library": library, "Note": library.Note, "client": client}
        await evaluate(last_example(docstrings[name]), names)
        return [note.title for note in names["notes"]]

    async def titles_with_asyncio(url):
        async with library.AsyncTypedClient(url) as client:
            return await titles_from("AsyncTenantClient", client)

    with serve(grpc_port=None) as server, library.TypedClient(server.url) as client:
        client.schema.ensure(library)
        client.schema.add_class_tenants(library.Note, ["acme"])
        client.data_object.create(library.Note(title="Buy tea"), tenant="acme")

        assert asyncio.run(titles_from("TenantClient", client)) == ["Buy tea"]
        assert asyncio.run(titles_with_asyncio(server.url)) == ["Buy tea"]
