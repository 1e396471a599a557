"""`weaviate-typed check` notes the sorts that read every match. The programs are model-written."""

import json
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen

from tests.support.definitions import typed
from tests.support.stand_ins import META, ScriptedLocalMode, answer, serving
from weaviate.connect import Deadline

PROPERTIES = [
    *typed(title="text", netPrice="number", added="date", inStock="int"),
    {"name": "weight", "dataType": ["int"], "indexRangeFilters": True},
    {"name": "views", "dataType": ["int"], "indexFilterable": False},
]
CLASSES = [
    {"class": "Offer", "properties": PROPERTIES},
    {"class": "NullIndexed", "properties": PROPERTIES, "invertedIndexConfig": {"indexNullState": True}},
]
START = """
import os, weaviate
from shop import Offer
CHEAPEST = {"path": ["netPrice"], "order": "asc"}
def read(client, given):
    return client.query."""

SLOW = """
get("Offer", ["title"]).with_sort(CHEAPEST).do()
get("Offer", given).with_sort({"path": ["netPrice"]}).with_limit(given).with_offset(given).do()
get(os.getenv("CLASS", "Offer"), ["title"]).with_sort(CHEAPEST).do()
get("Offer", "title").with_where({"path": ["title"], "operator": "Equal", "valueText": given}).with_sort(CHEAPEST).do()
raw('{Get {Offer(sort: {path: ["netPrice"], order: asc}) {title}}}')
get(Offer).with_sort(CHEAPEST).do()
get(Offer).with_sort(Offer.net_price.asc()).first()
get(Offer).with_sort(Offer.net_price.asc()).do()
get(Offer, [Offer.title]).with_sort([Offer.net_price.asc()]).into(given).do()
get(Offer).with_where((Offer.weight > given) & ~Offer.title.like("a*")).with_sort(Offer.net_price.asc()).do()
""".strip().splitlines()

FAST_OR_UNKNOWN = """
get("NullIndexed", "title").with_sort(CHEAPEST).do()
get("Offer", "title").with_sort([CHEAPEST, {"path": ["title"]}]).do()
get("Offer", "title").with_sort({"path": ["netPrice"], "order": given}).do()
get("Offer", "title").with_sort(CHEAPEST).with_where({"path": ["netPrice"], "operator": "Equal", "valueNumber": 1}).do()
get("Offer", "title").with_sort(CHEAPEST).with_where(given).do()
get("Offer", "title").with_sort(CHEAPEST).with_near_vector({"vector": given}).do()
get("Offer", "title").with_sort(CHEAPEST)
get("Offer", "title").with_sort(CHEAPEST).do()  # weaviate: ignore
get(given, "title").with_sort(CHEAPEST).do()
get(Offer).with_sort(Offer.net_price.desc()).do()
get(Offer).with_sort(Offer.net_price.asc()).count()
get(Offer).with_sort(Offer.title.asc()).do()
get(Offer).with_sort(Offer.weight.asc()).do()
get(Offer).with_sort(Offer.views.asc()).do()
get(Offer).with_sort(Offer.in_stock.asc()).do()
get(Offer).with_sort(Offer.net_price.asc()).with_sort(Offer.added.desc()).do()
get(Offer).with_sort(Offer.net_price.asc()).with_near_vector(given).do()
get(Offer).with_where(Offer.net_price > 5).with_sort(Offer.net_price.asc()).do()
get(Offer).with_where((Offer.weight > 5) & given).with_sort(Offer.net_price.asc()).do()
""".strip().splitlines()


@pytest.fixture
def notes(command, tmp_path, monkeypatch):
    """A function that checks one right query, and returns its notes."""
    monkeypatch.chdir(tmp_path)
    Path("schema.json").write_text(json.dumps({"classes": CLASSES}))

    def check(query, options=("--schema", "schema.json"), generate=()):
        codegen(["classes", "--schema=schema.json", "--out=shop.py", "--required=Offer.inStock", *generate])
        Path("app.py").write_text(START + query)
        finished = command("check", "app.py", *options)
        assert finished.status == 0, finished.out
        assert "0 findings" in finished.out
        return [line for line in finished.err.splitlines() if ": note: " in line]

    return check


@pytest.mark.parametrize("query", SLOW)
def test_a_slow_sort_gets_a_note_that_names_the_index(notes, query):
    (note,) = notes(query)

    assert note.startswith("app.py:6: note: the ascending sort by Offer.netPrice")
    assert "indexRangeFilters on netPrice" in note


@pytest.mark.parametrize("query", FAST_OR_UNKNOWN)
def test_other_sorts_get_no_note(notes, query):
    assert notes(query) == []


@pytest.mark.parametrize(("name", "expected"), [("added", 1), ("in_stock", 0)])
def test_a_strict_class_gets_a_note_only_for_an_optional_property(notes, name, expected):
    assert len(notes(f"get(Offer).with_sort(Offer.{name}.asc()).do()", generate=["--strict"])) == expected


def test_there_is_no_note_without_a_schema(notes):
    assert notes(SLOW[0], options=()) == []


@pytest.mark.parametrize(("version", "expected"), [("1.24.26", []), ("1.30.23", [True]), ("1.39.0", [False])])
def test_the_note_follows_the_version_of_the_server(notes, version, expected):
    answers = {"/v1/meta": answer(200, META | {"version": version}), "/v1/schema": answer(200, {"classes": CLASSES})}
    server = ScriptedLocalMode(answers=answers)

    with serving(lambda request: server.send(request, Deadline())) as url:
        found = notes(SLOW[0], options=("--url", url))

    assert ["on Weaviate 1.37 and newer" in note for note in found] == expected
