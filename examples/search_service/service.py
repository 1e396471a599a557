"""A search service for the notes of many customers: tenants, hybrid search, sorted pages and facets, with FastAPI.

    uvicorn examples.search_service.service:app

It runs in memory, with stand-ins for the models. Set WEAVIATE_URL for a server that has the modules of OpenAI.
`sync.py` keeps the notes of a customer in step with a CSV file. This command writes `notes.py`:

    weaviate-codegen classes --strict --schema notes.schema.json --out notes.py
"""

import os
from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager
from datetime import date
from functools import partial
from http import HTTPStatus
from typing import Annotated, Literal
from uuid import UUID

from fastapi import APIRouter, Depends, FastAPI, HTTPException, Path, Query, Request
from fastapi.exceptions import RequestValidationError
from fastapi.responses import JSONResponse
from pydantic import AwareDatetime, BaseModel, Field

from weaviate import exceptions
from weaviate.classes import Condition, all_of, pick, require
from weaviate.local import HashingVectorizer, echo_generator

from . import notes
from .notes import AsyncTenantClient, AsyncTypedClient, Note

DEPTH = 1000
"""The number of notes that a search ranks. All pages, the total and the facets come from this one ranking."""

PROPERTIES = (Note.title.boost(2), Note.body)
"""The properties in which a search looks for keywords."""

TOP_TAGS = Note.tags.agg.top_occurrences(10)

SORTS = {"oldest": Note.written_at.asc(), "newest": Note.written_at.desc()}
"""The sort menu, beside "relevance". A sort covers all ranked notes, and those without a date come last."""

STATUSES: dict[type[Exception], HTTPStatus] = {
    exceptions.ObjectNotFoundError: HTTPStatus.NOT_FOUND,
    exceptions.TenantNotFoundError: HTTPStatus.NOT_FOUND,  # the first note of a customer creates the tenant
    exceptions.ObjectAlreadyExistsException: HTTPStatus.CONFLICT,
    exceptions.QueryKeyError: HTTPStatus.UNPROCESSABLE_CONTENT,
    exceptions.QueryTypeError: HTTPStatus.UNPROCESSABLE_CONTENT,
    exceptions.QueryValueError: HTTPStatus.UNPROCESSABLE_CONTENT,
    exceptions.WriteRefusedError: HTTPStatus.UNPROCESSABLE_CONTENT,
    exceptions.ReadOnlyShardError: HTTPStatus.SERVICE_UNAVAILABLE,
    exceptions.TenantNotActiveError: HTTPStatus.SERVICE_UNAVAILABLE,
    exceptions.WeaviateConnectionError: HTTPStatus.SERVICE_UNAVAILABLE,
}
"""The status for each exception of the client. Any other exception is a bug or a fault, and gives 500."""


class Draft(BaseModel):
    """A note to store."""

    title: str
    body: str
    tags: list[str] = []
    written_at: AwareDatetime | None = None


class Edit(BaseModel):
    """The new tags of a note."""

    tags: list[str]


class Hit(BaseModel):
    """A note that a search found. Its fields are what the query selects."""

    id: UUID
    title: str
    relevance: float = require(Note.additional.score)


class Results(BaseModel):
    """One page of hits, the number of notes on all pages, and how many of them have each of the most frequent tags.

    The total is never higher than `DEPTH`. If it equals `DEPTH`, display it as "1,000 or more".
    """

    hits: list[Hit]
    total: int
    tags: dict[str, int]


class Search(BaseModel):
    """The query parameters of a search. Without `max_distance`, every note is a hit, and only the order differs."""

    words: str
    tag: str | None = None
    since: date | None = None
    max_distance: float | None = Field(None, gt=0, le=2)
    sort: Literal["relevance", "oldest", "newest"] = "relevance"
    page: int = Field(1, ge=1, le=DEPTH)
    limit: int = Field(10, ge=1, le=100)

    @property
    def where(self) -> Condition[Note] | None:
        """The filter of the search. The date has `indexRangeFilters`, so a wide range is cheap."""
        is_tagged = Note.tags.contains_any([self.tag]) if self.tag else None
        is_recent = Note.written_at >= self.since if self.since else None
        return all_of([is_tagged, is_recent])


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
        await client.schema.ensure(notes)
        app.state.weaviate = client
        yield


async def customer_client(
    request: Request, customer: Annotated[str, Path(pattern=r"^[A-Za-z0-9_-]{1,64}$")]
) -> AsyncTenantClient:
    """Return a client for the notes of one customer. A real service takes the customer from its authentication."""
    client: AsyncTypedClient = request.app.state.weaviate
    return client.with_options(tenant=customer)


Client = Annotated[AsyncTenantClient, Depends(customer_client)]
router = APIRouter(prefix="/{customer}")


@router.post("/notes")
async def add_note(client: Client, draft: Draft) -> str:
    """Store a note and return its uuid."""
    return await client.data_object.create(draft, Note)


@router.get("/notes/{uuid}", response_model_exclude={"source"})
async def read_note(client: Client, uuid: UUID) -> Note:
    """Return a whole note."""
    note = await client.data_object.get_by_id(uuid, class_name=Note)
    if note is None:
        raise HTTPException(404, f"there is no note {uuid}")
    return note


@router.patch("/notes/{uuid}", status_code=204)
async def edit_note(client: Client, uuid: UUID, edit: Edit) -> None:
    """Change the tags of a note."""
    await client.data_object.update(edit, Note, uuid)


@router.get("/search")
async def search(client: Client, wanted: Annotated[Search, Query()]) -> Results:
    """Return a page of a search by keywords and by meaning, with the total and the facets of all its pages."""
    query = client.query.get(Note).with_where(wanted.where)
    query = query.with_hybrid(
        wanted.words, properties=PROPERTIES, target="meaning", max_vector_distance=wanted.max_distance, depth=DEPTH
    )
    if wanted.sort != "relevance":
        query = query.with_sort(SORTS[wanted.sort])
    offset = (wanted.page - 1) * wanted.limit
    page = await query.with_offset(offset).with_limit(wanted.limit).into(Hit).page(TOP_TAGS)
    return Results(hits=page.hits, total=page.total, tags=dict(page[TOP_TAGS]))


@router.get("/answer")
async def answer(client: Client, question: str) -> Answer:
    """Let a model answer a question from the three notes that fit best."""
    query = client.query.get(Note).with_hybrid(question, target="meaning").with_limit(3)
    sources = await query.with_generate(grouped_task=question, grouped_properties=[Note.body]).into(Source).do()
    return Answer(text=sources[0].answer if sources else None, sources=[source.title for source in sources])


async def client_error(status: HTTPStatus, _request: Request, error: Exception) -> JSONResponse:
    """Answer an exception with its status. Only the message about a bad value is meant for the caller."""
    detail = str(error) if status == HTTPStatus.UNPROCESSABLE_CONTENT else status.phrase
    return JSONResponse({"detail": detail}, status)


app = FastAPI(lifespan=lifespan)
app.include_router(router)
for kind, status in STATUSES.items():
    app.add_exception_handler(kind, partial(client_error, status))


@app.exception_handler(RequestValidationError)
async def invalid_request(_request: Request, error: RequestValidationError) -> JSONResponse:
    """Answer 422 without the input. FastAPI's own handler repeats it, and fails for NaN or a lone surrogate."""
    problems = [{"loc": each["loc"], "msg": each["msg"]} for each in error.errors()]
    return JSONResponse({"detail": problems}, HTTPStatus.UNPROCESSABLE_CONTENT)
