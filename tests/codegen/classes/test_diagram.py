"""`weaviate-codegen classes --diagram`: Mermaid reads what it writes, and the documentation shows it."""

import json
import re

import mermaidx
import pytest
from weaviate_codegen.cli import main

from tests.support.paths import ROOT

pytestmark = pytest.mark.large_package

LIBRARY = ROOT / "examples" / "typed_library" / "library.schema.json"


@pytest.fixture
def draw(tmp_path):
    """Write the diagram of a schema and return its source."""

    def draw(schema):
        (tmp_path / "schema.json").write_text(json.dumps(schema))
        out = tmp_path / "schema.mmd"
        assert main(["classes", "--schema", str(tmp_path / "schema.json"), "--diagram", str(out)]) == 0
        return out.read_text()

    return draw


def test_the_diagram_of_the_example_has_its_classes_and_references(draw):
    expected = """\
classDiagram
    direction LR
    class Article {
        publishedAt: date
        tags: text[]
        title: text
        wordCount: int
    }
    class Author {
        born: date
        livesAt: geoCoordinates
        name: text
    }
    class ArticleDetails {
        isbn: text
        price: number
    }
    Article *-- ArticleDetails : details
    Article --> Author : hasAuthors
"""

    assert expected in draw(json.loads(LIBRARY.read_text()))


@pytest.mark.tools
def test_mermaid_draws_classes_with_hard_names(draw):
    names = ["Note", "End", "Class", "Namespace", "Click", "A_b", "Z9"]
    properties = [
        {"name": "__bold__", "dataType": ["text[]"]},
        {"name": "class", "dataType": ["int"]},
        {"name": "to", "dataType": [*names, "Missing"]},
        {"name": "end", "dataType": ["object[]"], "nestedProperties": [{"name": "note", "dataType": ["date"]}]},
    ]
    tenants = {"multiTenancyConfig": {"enabled": True}}
    schema = {
        "classes": [{"class": "Note", "properties": properties, **tenants}, *({"class": name} for name in names[1:])]
    }

    picture = mermaidx.render(draw(schema)).svg()

    texts = re.findall(r"<p>(.*?)</p>", picture)
    assert {*names, "Missing", "NoteEnd", "__bold__: text[]", "class: int", "note: date", "to"} <= set(texts)
    assert "«multi-tenant»" in texts


def test_check_finds_a_changed_schema(draw, tmp_path, capsys):
    schema = json.loads(LIBRARY.read_text())
    draw(schema)
    schema["classes"][0]["properties"].append({"name": "email", "dataType": ["text"]})
    (tmp_path / "schema.json").write_text(json.dumps(schema))

    arguments = ["classes", "--schema", str(tmp_path / "schema.json"), "--diagram", str(tmp_path / "schema.mmd")]

    assert main([*arguments, "--check"]) == 1
    assert capsys.readouterr().out == f"differs  {tmp_path / 'schema.mmd'}\n"


def test_it_needs_something_to_write(capsys):
    assert main(["classes", "--schema", str(LIBRARY)]) == 1
    assert "give --out, --diagram or both" in capsys.readouterr().err
