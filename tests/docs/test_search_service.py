"""The search service of the examples keeps customers apart, searches and generates."""

import re
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen

FOLDER = Path(__file__).parents[2] / "examples" / "search_service"
TIDES = {"title": "Tides", "body": "The moon pulls the sea", "tags": ["sea"], "written_at": "2024-03-31T09:00:00Z"}


@pytest.fixture
def browser(monkeypatch):
    testing = pytest.importorskip("fastapi.testclient")
    from examples.search_service.service import app

    monkeypatch.delenv("WEAVIATE_URL", raising=False)
    with testing.TestClient(app) as browser:
        browser.post("/anna/notes", json={"title": "Bread", "body": "Flour and water"})
        browser.post("/ben/notes", json={"title": "Secret", "body": "The moon is cheese"})
        yield browser


def test_a_customer_finds_only_own_notes(browser):
    uuid = browser.post("/anna/notes", json=TIDES).json()

    hits = browser.get("/anna/search", params={"words": "moon"}).json()["hits"]
    tagged = browser.get("/anna/search", params={"words": "moon", "tag": "sea"}).json()["hits"]
    note = browser.get(f"/anna/notes/{uuid}").json()

    assert [hit["title"] for hit in hits] == ["Tides", "Bread"]
    assert tagged == [{"id": uuid, "title": "Tides", "relevance": 1.0}]
    assert note.pop("additional")["id"] == uuid
    assert note == TIDES
    assert browser.get(f"/ben/notes/{uuid}").status_code == 404
    assert browser.get("/carl/search", params={"words": "moon"}).status_code == 404


def test_hits_and_facets_begin_with_the_given_day(browser):
    browser.post("/anna/notes", json=TIDES)
    browser.post("/anna/notes", json={"title": "Eels", "body": "At new moon", "written_at": "2024-03-30T23:00:00Z"})
    search = {"words": "moon", "since": "2024-03-31"}

    found = browser.get("/anna/search", params=search).json()

    assert [hit["title"] for hit in found.pop("hits")] == ["Tides"]
    assert found == {"total": 1, "tags": {"sea": 1}}


def test_an_edit_is_stored_or_gets_the_status_of_its_error(browser):
    uuid = browser.post("/anna/notes", json=TIDES).json()

    assert browser.patch(f"/anna/notes/{uuid}", json={"tags": ["moon"]}).status_code == 204
    assert browser.patch(f"/anna/notes/{uuid}", json={"tags": [" "]}).status_code == 422
    assert browser.patch(f"/ben/notes/{uuid}", json={"tags": ["mine"]}).status_code == 404
    assert browser.get(f"/anna/notes/{uuid}").json()["tags"] == ["moon"]


def test_its_statuses_are_those_of_the_guide():
    pytest.importorskip("fastapi")
    from examples.search_service.service import STATUSES

    guide = (FOLDER.parents[1] / "docs" / "guides" / "errors.md").read_text()
    rows = re.findall(r"(?m)^\| (.+) \| (\d{3}) \|$", guide)

    in_guide = {name: int(status) for names, status in rows for name in re.findall(r"`(\w+)`", names)}
    assert in_guide == {kind.__name__: status for kind, status in STATUSES.items()}


def test_the_menu_sorts_all_hits(browser):
    browser.post("/anna/notes", json=TIDES)
    browser.post("/anna/notes", json={"title": "Eels", "body": "At sea", "written_at": "2023-01-01T00:00:00Z"})

    def titles(sort):
        hits = browser.get("/anna/search", params={"words": "moon", "sort": sort}).json()["hits"]
        return [hit["title"] for hit in hits]

    assert titles("relevance")[0] == "Tides"
    assert titles("oldest") == ["Eels", "Tides", "Bread"]
    assert titles("newest") == ["Tides", "Eels", "Bread"]


def test_its_program_prints_two_pages_and_the_facets(monkeypatch, capsys):
    pytest.importorskip("fastapi")
    from examples.search_service.__main__ import main

    monkeypatch.delenv("WEAVIATE_URL", raising=False)

    main()

    assert capsys.readouterr().out.splitlines() == ["1 ['Tides'] 2 {'sea': 2}", "2 ['Eels'] 2 {'sea': 2}"]


def test_the_model_reads_the_notes(browser):
    answer = browser.get("/ben/answer", params={"question": "What is the moon?"}).json()

    assert "The moon is cheese" in answer["text"]
    assert answer["sources"] == ["Secret"]


def test_openapi_describes_result_classes_and_typed_classes(browser):
    document = browser.get("/openapi.json").json()

    note = document["paths"]["/{customer}/notes/{uuid}"]["get"]["responses"]["200"]["content"]["application/json"]
    assert document["components"]["schemas"]["Hit"]["required"] == ["id", "title", "relevance"]
    assert note["schema"]["properties"]["tags"]["anyOf"][0] == {"type": "array", "items": {"type": "string"}}


def test_its_types_are_those_of_its_schema():
    assert codegen(["classes", "--check", f"--schema={FOLDER}/notes.schema.json", f"--out={FOLDER}/notes.py"]) == 0
