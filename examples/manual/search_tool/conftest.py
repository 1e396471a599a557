"""The fixture for examples/recipes/search-tool.md. The model must never see the draft or the second customer."""

import os
from collections.abc import Iterator

import library
import pytest
from library import Article, TypedClient
from tools import ArticleTools, embed

ROWS = [
    ("acme", "Tides", "The moon causes the tides. " * 20, "sea", 12, "published"),
    ("acme", "Bread", "Yeast raises the dough.", "food", 3, "published"),
    ("acme", "Waves", "Wind causes waves.", "sea", 5, "draft"),
    ("globex", "Currents", "Tides cause currents.", "sea", 8, "published"),
]


@pytest.fixture
def tools() -> Iterator[ArticleTools]:
    with TypedClient(os.environ.get("TEST_WEAVIATE_URL", ":memory:")) as client:
        client.schema.delete_class(Article)
        client.schema.ensure(library)
        for tenant, title, body, topic, minutes, status in ROWS:
            article = Article(title=title, body=body, topic=topic, reading_time=minutes, status=status)
            client.data_object.create(article, vector=embed([body])[0], tenant=tenant)
        yield ArticleTools(client, "acme")
