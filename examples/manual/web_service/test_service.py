"""A test of `service.py`. Its fixtures `client` and `url` are in the `conftest.py` of docs/guides/testing.md."""

from collections.abc import Iterator

import pytest
from fastapi.testclient import TestClient
from library import TypedClient
from service import app


@pytest.fixture
def browser(client: TypedClient, url: str, monkeypatch: pytest.MonkeyPatch) -> Iterator[TestClient]:
    monkeypatch.setenv("WEAVIATE_URL", url)
    with TestClient(app) as browser:
        yield browser


def test_a_new_article_is_found(browser: TestClient) -> None:
    tides = {"title": "Tides", "word_count": 300}
    browser.post("/articles", json=tides)

    assert browser.get("/search", params={"words": "tides"}).json() == [tides]
