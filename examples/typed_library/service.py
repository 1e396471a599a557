"""A web service with a typed search, made with FastAPI.

WEAVIATE_URL=http://localhost:8080 uvicorn examples.typed_library.service:app
"""

from __future__ import annotations

import os
from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager
from typing import Annotated

from fastapi import Depends, FastAPI, Request
from pydantic import BaseModel

import weaviate

from .library import Article, Author


class Hit(BaseModel):
    """An article in the answer of the service."""

    title: str | None
    authors: list[str]


@asynccontextmanager
async def lifespan(_: FastAPI) -> AsyncGenerator[dict[str, weaviate.AsyncClient]]:
    """Share one client between all requests."""
    async with weaviate.AsyncClient(os.environ["WEAVIATE_URL"]) as client:
        yield {"weaviate": client}


def shared_client(request: Request) -> weaviate.AsyncClient:
    """Return the client that `lifespan` has connected."""
    client: weaviate.AsyncClient = request.state.weaviate
    return client


app = FastAPI(lifespan=lifespan)


@app.get("/search")
async def search(
    client: Annotated[weaviate.AsyncClient, Depends(shared_client)], words: str, limit: int = 10
) -> list[Hit]:
    """Return the articles whose texts have one of the words."""
    query = client.query.get(Article, [Article.title, Article.has_authors.on(Author).name])
    return [
        Hit(title=article.title, authors=[author.name or "?" for author in article.has_authors or ()])
        for article in await query.with_bm25(words).with_limit(limit).do()
    ]
