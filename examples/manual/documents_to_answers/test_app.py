"""Tests for the project of docs/recipes/documents-to-answers.md. Each test has a new server in memory."""

import os
from collections.abc import Iterator

import pytest
from app import app
from fastapi.testclient import TestClient

TIDES = ["The moon causes the tides.", "Spring tides are the highest tides.", "Sailors use tables."]
BREAD = ["Yeast raises bread.", "Knead the dough."]


def put(browser: TestClient, source: str, paragraphs: list[str]) -> None:
    upload = {"title": source, "text": "\n\n".join(paragraphs)}
    assert browser.put(f"/documents/{source}", json=upload).json() == len(paragraphs)


def found(browser: TestClient, words: str) -> dict[str, set[str]]:
    matches = browser.get("/search", params={"words": words}).json()
    return {match["source"]: set(match["passages"]) for match in matches}


@pytest.fixture
def browser(monkeypatch: pytest.MonkeyPatch) -> Iterator[TestClient]:
    monkeypatch.setenv("WEAVIATE_URL", os.environ.get("TEST_WEAVIATE_URL", ""))
    with TestClient(app) as browser:
        put(browser, "tides.md", TIDES)
        put(browser, "bread.md", BREAD)
        yield browser


def test_a_search_finds_the_best_chunks_of_each_document(browser: TestClient) -> None:
    assert list(found(browser, "tides").items()) == [("tides.md", set(TIDES[:2])), ("bread.md", set(BREAD))]


def test_a_shorter_document_loses_its_old_chunks(browser: TestClient) -> None:
    put(browser, "tides.md", ["Tides come twice a day."])

    assert found(browser, "tides") == {"tides.md": {"Tides come twice a day."}, "bread.md": set(BREAD)}


def test_emptied_and_removed_documents_are_not_found(browser: TestClient) -> None:
    put(browser, "tides.md", [])
    browser.delete("/documents/bread.md")

    assert found(browser, "tides") == {}


def test_the_answer_comes_from_the_documents(browser: TestClient) -> None:
    answer = browser.get("/answer", params={"question": "What causes tides?"}).json()

    assert "moon" in answer["text"].lower()
    assert "tides.md" in answer["sources"]
