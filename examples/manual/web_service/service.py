"""A FastAPI service for the classes of the guides, with one client for all requests.

Copy it next to your generated `library.py`. Create the classes when you deploy, and then start the service:

    weaviate-typed schema apply library.py --url http://localhost:8080
    WEAVIATE_URL=http://localhost:8080 uvicorn service:app
"""

import os
from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager
from typing import Annotated

from fastapi import Depends, FastAPI, Request
from library import Article, AsyncTypedClient
from pydantic import BaseModel


@asynccontextmanager
async def lifespan(app: FastAPI) -> AsyncGenerator[None]:
    async with AsyncTypedClient(os.environ["WEAVIATE_URL"]) as client:
        app.state.weaviate = client
        yield


async def shared_client(request: Request) -> AsyncTypedClient:
    client: AsyncTypedClient = request.app.state.weaviate
    return client


Client = Annotated[AsyncTypedClient, Depends(shared_client)]
app = FastAPI(lifespan=lifespan)


class Summary(BaseModel):
    title: str
    word_count: int


@app.post("/articles")
async def add_article(client: Client, summary: Summary) -> str:
    return await client.data_object.create(summary, Article)


@app.get("/search")
async def search(client: Client, words: str) -> list[Summary]:
    return await client.query.get(Article).with_bm25(words).with_limit(10).into(Summary).do()
