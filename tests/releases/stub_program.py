"""Calls that mypy accepts with the stub of every release that had one. It is checked, and not run."""

from library import TypedClient


def search(client: TypedClient, name: str) -> None:
    articles = client.query.get("Article", ["title"])
    articles.with_hybrid("sea", properties=[name])
    articles.with_hybrid("sea", properties=[f"{name}^2", "title^1.5"])
    client.query.aggregate("Article").with_hybrid("sea", properties=[name])
