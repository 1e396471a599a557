"""Calls that mypy accepts with the stub of the last release. It is checked, and not run."""

from collections.abc import Callable
from typing import ParamSpec, TypeVar

from library import ArticleGet, TypedClient

Query = TypeVar("Query", bound=ArticleGet)
P = ParamSpec("P")


def search(client: TypedClient, name: str) -> None:
    articles = client.query.get("Article", ["title"])
    articles.with_hybrid("sea", properties=[name])
    articles.with_hybrid("sea", properties=[f"{name}^2", "title^1.5"])
    client.query.aggregate("Article").with_hybrid("sea", properties=[name])


def with_keywords(query: Query) -> Query:
    return query.with_bm25("sea", ["title"])


def retry(function: Callable[P, str]) -> Callable[P, str]:
    return function


def create(client: TypedClient) -> str:
    return retry(client.data_object.create)({"title": "Tides"}, "Article")
