"""Completions and signatures: of the language servers of basedpyright, ty and pyrefly, and of jedi in Jupyter."""

import json
import re
import sys
from pathlib import Path

import jedi
import pytest
from weaviate_codegen.cli import main as codegen

from tests.support.language_servers import SERVERS, started

pytestmark = pytest.mark.large_package

ROOT = Path(__file__).parents[2]
ROW_OF_A_TABLE = r"\*\*options: Any|[ (]\.\.\.[,)]|_ClassAndProperties|-> NoResult|_: Never\)"
"""A signature from the user's stub. Editors list these after those of the method."""
PROGRAM = """\
import weaviate
from tests.typing.typed_library import Article, ArticleDetails, Author
from library import Category, TypedClient
def complete(client: weaviate.Client, typed: TypedClient, row: Article) -> None:
    Article.|class
    row.|object
    Article.has_authors.on(Author).|behind
    Article.additional.|additional
    Article(|constructor
    client.query.get("Article", ["title"]).with_where({"|where
    client.query.get("Article", ["title"]).with_where({"operator": "|operator
    client.query.get("Article", ["title"]).with_near_text({"|near text
    client.schema.create_class({"|class definition
    client.classification.schedule().with_source_where_filter({"|filter of a classification
    client.schema.create_class({"class": "A", "vectorIndexConfig": {"|index settings
    client.schema.create_class({"class": "A", "moduleConfig": {"text2vec-openai": {"|vectorizer settings
    client.get_meta()["|meta
    client.query.get(Article).with_near_text("a", target="|vector names
    Article.title.|text property
    Article.has_authors.|reference
    typed.query.get("|class names
    typed.query.get("Category", ["|selection
    typed.query.get("Category").with_where({"path": ["|path
    typed.query.get("Category").with_where({"operator": "Or", "operands": [{"path": ["|operand
    typed.query.get("Category").with_sort({"path": ["|sort
    typed.query.get("Category").with_additional(["|additional fields
    typed.query.get("Category").with_where({"|checked filter
    typed.query.get("Category").do()["data"]["Get"]["|response
    typed.query.get("Category").do()["data"]["Get"]["Category"][0]["|row
    typed.query.get(Category).with_where({"path": ["|path of a typed class
    typed.query.get(Category).with_bm25("a", ["|keywords of a typed class
    typed.query.get(Category).with_additional("|additional fields of a typed class
    typed.query.get(Category).with_generate("a", provider="openai", options={"|options of a provider
"""
OFFERED = {
    "class": {"title", "word_count", "has_authors", "additional"},
    "object": {"title", "word_count", "to_dict"},
    "behind": {"name", "rating", "born"},
    "additional": {"id", "distance", "creation_time", "vectors"},
    "constructor": {"title=", "word_count=", "has_authors="},
    "where": {"path", "operator", "operands", "valueText"},
    "operator": {"Equal", "GreaterThan", "ContainsAny"},
    "near text": {"concepts", "certainty", "moveTo"},
    "filter of a classification": {"path", "operator", "operands", "valueText"},
    "class definition": {"class", "properties", "vectorizer"},
    "index settings": {"distance", "efConstruction", "pq"},
    "vectorizer settings": {"model", "dimensions"},
    "meta": {"version", "modules"},
    "operand": {"name", "rank"},
    "sort": {"name", "rank"},
    "additional fields": {"id", "distance"},
    "path": {"name", "rank"},
    "checked filter": {"path", "operator", "valueInt"},
    "path of a typed class": {"name", "rank"},
    "additional fields of a typed class": {"id", "distance"},
    "options of a provider": {"temperature", "maxTokens"},
}
ONLY = {
    "text property": {"agg", "asc", "boost", "desc", "is_null", "length", "like", "name", "path"}
    | {"contains_all", "contains_any", "contains_none", "has_words"},
    "reference": {"count", "is_null", "name", "on", "path"},
    "vector names": {"body_vector", "title_vector"},
    "class names": {"Article", "Author", "Category", "Journal"},
    "selection": {"Category", "name", "rank"},  # the type that finds the properties has the class too
    "response": {"Category"},
    "row": {"name", "rank"},
    "keywords of a typed class": {"name", *(f"name^{factor}" for factor in (2, 3, 4, 5, 10))},
}


def closed(line):
    """The line with the closing quote and brackets that editors add. pyright completes nothing in an open list."""
    pairs, closing = {"(": ")", "[": "]", "{": "}"}, ""
    for char in line:
        closing = pairs[char] + closing if char in pairs else closing.removeprefix(char)
    return line + '"' * (line.count('"') % 2) + closing


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """A folder with the module `library` and its stub."""
    path, schema = tmp_path_factory.mktemp("program"), ROOT / "tests/data/introspection/library.schema.json"
    codegen(["classes", "--client", "--schema", str(schema), "--out", str(path / "library.py")])
    codegen(["classes", "--client", "--strict", "--schema", str(schema), "--out", str(path / "strict_library.py")])
    paths, python = json.dumps([str(ROOT), str(ROOT / "generated")]), json.dumps(sys.executable)
    path.joinpath("pyrightconfig.json").write_text(f'{{"extraPaths": {paths}}}')
    path.joinpath("ty.toml").write_text(f"[environment]\npython = {python}\nextra-paths = {paths}")
    path.joinpath("pyrefly.toml").write_text(f"python-interpreter-path = {python}\nsearch-path = {paths}")
    return path


@pytest.fixture(scope="module")
def server(folder):
    with started("basedpyright", folder) as server:
        yield server


@pytest.fixture(scope="module", params=SERVERS)
def any_server(request, folder):
    if request.param == "basedpyright":
        yield request.getfixturevalue("server")
    else:
        with started(request.param, folder) as server:
            yield server


def ask_at_the_end(server, method, path, line):
    """Open a strict program that ends with this line, and ask about the place where its user is typing."""
    start = 'from strict_library import Article, TypedClient\nclient = TypedClient(":memory:")\n'
    document = {"uri": path.as_uri(), "languageId": "python", "version": 1, "text": start + closed(line)}
    path.write_text(document["text"])
    server.notify("textDocument/didOpen", {"textDocument": document})
    position = {"line": 2, "character": len(line)}
    return server.ask(f"textDocument/{method}", {"textDocument": {"uri": document["uri"]}, "position": position})


@pytest.mark.parametrize(
    "line", ["Article.", 'client.query.get(Article, [Article.title]).with_bm25("a").do()[0].'], ids=["class", "result"]
)
def test_every_editor_completes_properties(line, any_server, folder):
    answer = ask_at_the_end(any_server, "completion", folder / f"properties_{len(line)}.py", line)

    items = answer["items"] if isinstance(answer, dict) else answer
    assert {"title", "additional"} <= {item["label"] for item in items}


@pytest.mark.parametrize(
    ("line", "first"),
    [
        ("client.query.get(Article, ", r"class_name: (type\[)?Selects"),
        ("client.data_object.create(", "data_object: Model"),
        ("client.query.get(Article).with_where(", r"content: .*Condition\[Article"),
    ],
)
def test_every_editor_shows_the_usual_call_first_and_documents_each(line, first, any_server, folder):
    shown = ask_at_the_end(any_server, "signatureHelp", folder / f"signature_{line.encode().hex()}.py", line)

    signatures = shown["signatures"]
    assert re.search(first, signatures[0]["label"])
    assert not re.search(r"\b_+:", signatures[shown.get("activeSignature") or 0]["label"])
    undocumented = [each["label"] for each in signatures if not each.get("documentation")]
    assert [label for label in undocumented if not re.search(ROW_OF_A_TABLE, label)] == []


@pytest.mark.parametrize("query", ["Article", '"Article"'], ids=["class", "name"])
@pytest.mark.parametrize("clause", ["with_where", "and_where", "with_sort", "with_ask", "with_boost", "with_group_by"])
def test_no_signature_of_a_clause_has_a_dummy_parameter(query, clause, server, folder):
    assert signatures_with_dummies(server, folder, f"client.query.get({query}).{clause}(") == []


@pytest.mark.parametrize("method", ["create", "create_class"])
def test_no_signature_for_a_new_class_has_a_dummy_parameter(method, server, folder):
    assert signatures_with_dummies(server, folder, f"client.schema.{method}(") == []


def signatures_with_dummies(server, folder, line):
    shown = ask_at_the_end(server, "signatureHelp", folder / f"dummies_{line.encode().hex()}.py", line)
    labels = [each["label"] for each in shown["signatures"]]
    assert len(labels) > 1
    return [label for label in labels if re.search(r"\b_+:", label)]


@pytest.mark.parametrize("place", OFFERED | ONLY)
def test_completions(place, server, folder):
    lines = PROGRAM.splitlines()
    number = next(index for index, line in enumerate(lines) if line.endswith(f"|{place}"))
    line = lines[number].partition("|")[0]
    uri = (folder / f"completion_{number}.py").as_uri()
    text = "\n".join([*lines[:4], closed(line)])
    document = {"uri": uri, "languageId": "python", "version": 1, "text": text}

    server.notify("textDocument/didOpen", {"textDocument": document})
    answer = server.ask(
        "textDocument/completion",
        {"textDocument": {"uri": uri}, "position": {"line": 4, "character": len(line)}},
    )

    items = answer["items"] if isinstance(answer, dict) else answer
    labels = {item["label"].strip('"') for item in items}
    if place in ONLY:
        assert {label for label in labels if label[0] != "_" and label[-1] != "="} == ONLY[place]
    else:
        assert OFFERED[place] <= labels


HOVERED = {
    'typed.query.get(Article).with_hybrid("a")': "weight of the vector search",
    'typed.query.get(Article).with_near_text("a")': "Search by meaning",
    'typed.query.get("Article").with_where(None)': "match a filter",
    'typed.query.get("Article").with_bm25("a")': "Search by keywords",
    'typed.query.get("Article").do()': "Send the query",
    'typed.query.aggregate("Article").with_near_vector([1])': "Search by vector",
    'typed.query.get("Article")': "Create a query",
    'typed.data_object.create({}, "Article")': "Create an object",
    "typed.data_object.iterate(Article)": "Iterate over",
    'typed.batch.delete_objects(Article, Article.title == "a")': "Delete the objects",
}


def test_hover_shows_docstrings_on_a_typed_client(server, folder):
    uri, lines = (folder / "hover.py").as_uri(), [*PROGRAM.splitlines()[:4], *(f"    {call}" for call in HOVERED)]
    document = {"uri": uri, "languageId": "python", "version": 1, "text": "\n".join(lines)}
    server.notify("textDocument/didOpen", {"textDocument": document})

    def shown(number):
        position = {"line": number, "character": lines[number].rindex("(") - 1}
        return server.ask("textDocument/hover", {"textDocument": {"uri": uri}, "position": position})["contents"]

    assert [call for n, (call, text) in enumerate(HOVERED.items(), 4) if text not in shown(n)["value"]] == []


@pytest.mark.parametrize(
    ("resource", "offered"), [("query", {"get", "aggregate", "multi_get", "raw"}), ("data_object.reference", {"add"})]
)
def test_jupyter_completes_a_client_of_the_same_cell(resource, offered):
    cell = f'import weaviate\nclient = weaviate.Client(":memory:")\nclient.{resource}.'

    names = {item.name for item in jedi.Script(cell).complete()}

    assert offered <= names
    assert not names & {"func", "attrname", "lock"}
