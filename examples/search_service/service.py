"""A search service for the notes of many customers: tenants, hybrid search and generation, made with FastAPI.

    uvicorn examples.search_service.service:app

It runs in memory, with stand-ins for the models. Set WEAVIATE_URL for a server that has the modules of OpenAI.
`notes.py` and `notes.pyi` come from `weaviate-codegen classes --client --schema notes.schema.json --out notes.py`.
"""

import os
from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, FastAPI, HTTPException, Path, Query, Request
from pydantic import BaseModel

from weaviate.classes import pick, require
from weaviate.local import HashingVectorizer, echo_generator

from . import notes
from .notes import AsyncTenantClient, AsyncTypedClient, Note


class Draft(BaseModel):
    """A note to store."""

    title: str
    body: str
    tags: list[str] = []


class Hit(BaseModel):
    """A note that a search found. Its fields are what the query selects."""

    id: UUID
    title: str
    relevance: float = require(Note.additional.score)


class Source(BaseModel):
    """A note that the model has read. The first one has the answer."""

    title: str
    answer: str | None = pick(Note.additional.generate.grouped)


class Answer(BaseModel):
    """The answer to a question, and the titles of the notes that it is based on."""

    text: str | None
    sources: list[str]


def new_client() -> AsyncTypedClient:
    """Create a client for the server at WEAVIATE_URL, or for one in memory."""
    if url := os.environ.get("WEAVIATE_URL"):
        return AsyncTypedClient(url)
    return AsyncTypedClient(":memory:", vectorizer=HashingVectorizer(), generator=echo_generator)


@asynccontextmanager
async def lifespan(app: FastAPI) -> AsyncGenerator[None]:
    """Share one client between all requests, and create the class at the first start."""
    async with new_client() as client:
        if not await client.schema.exists(Note):
            await client.schema.apply(notes)
        app.state.weaviate = client
        yield


async def customer_client(
    request: Request, customer: Annotated[str, Path(pattern=r"^[A-Za-z0-9_-]{1,64}$")]
) -> AsyncTenantClient:
    """Return a client for the notes of one customer. A real service takes the customer from its authentication."""
    client: AsyncTypedClient = request.app.state.weaviate
    if request.method == "GET" and not await client.schema.tenant_exists(Note, customer):
        raise HTTPException(404, f"{customer} has no notes")
    return client.with_options(tenant=customer)


Client = Annotated[AsyncTenantClient, Depends(customer_client)]
router = APIRouter(prefix="/{customer}")


@router.post("/notes")
async def add_note(client: Client, draft: Draft) -> str:
    """Store a note and return its uuid."""
    return await client.data_object.create(draft, Note)


@router.get("/notes/{uuid}")
async def read_note(client: Client, uuid: UUID) -> Note:
    """Return a whole note."""
    note = await client.data_object.get_by_id(uuid, class_name=Note)
    if note is None:
        raise HTTPException(404, f"there is no note {uuid}")
    return note


@router.get("/search")
async def search(
    client: Client, words: str, tag: str | None = None, limit: Annotated[int, Query(ge=1, le=100)] = 10
) -> list[Hit]:
    """Search by keywords and by meaning."""
    query = client.query.get(Note).with_hybrid(words, properties=[Note.title.boost(2), Note.body], target="meaning")
    return await query.with_where(Note.tags.contains_any([tag]) if tag else None).with_limit(limit).into(Hit).do()


@router.get("/answer")
async def answer(client: Client, question: str) -> Answer:
    """Let a model answer a question from the three notes that fit best."""
    query = client.query.get(Note).with_hybrid(question, target="meaning").with_limit(3)
    sources = await query.with_generate(grouped_task=question, grouped_properties=[Note.body]).into(Source).do()
    return Answer(text=sources[0].answer if sources else None, sources=[source.title for source in sources])


app = FastAPI(lifespan=lifespan)
app.include_router(router)
