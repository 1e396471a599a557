"""`examples/search_service` with 1,200 notes: its nightly sync, and all pages of its searches.

The same tests run on local mode and on the newest server. Only the vectorizer is a stand-in on this machine.
"""

import asyncio
import csv
import json
import random
from collections import Counter
from contextlib import ExitStack
from datetime import UTC, datetime, timedelta
from itertools import count
from pathlib import Path
from urllib.parse import urlencode

import pytest
from fastapi.testclient import TestClient

import weaviate
from examples.search_service import sync
from examples.search_service.notes import Note
from examples.search_service.service import DEPTH, app, new_client
from tests.support.providers import serving_provider
from tests.support.servers import NEWEST, WITHOUT_GRAPHQL
from tests.support.stand_ins import answer
from weaviate.exceptions import BatchError, WriteRefusedError
from weaviate.local import HashingVectorizer, serve
from weaviate.util import key_uuid

# On a real server, the class has the stand-in's module in place of the example's, which the service notices.
pytestmark = pytest.mark.filterwarnings("ignore:schema.ensure left .* from text2vec-ollama to text2vec-openai")

SCHEMA = Path(sync.__file__).with_name("notes.schema.json")
TOPICS = ("printer", "invoice", "login")
ROWS = [
    {
        "source": f"{number}.pdf" if number else "a.pdf",
        "title": f"{TOPICS[number % 3]} case {number}",
        "body": f"the {TOPICS[number % 3]} fails " + "again " * (number % 7),
    }
    for number in range(1200)
]


class Provider:
    """An embedding model that records its texts."""

    def __init__(self):
        self.texts = []

    def embed(self, texts):
        self.texts += texts
        return [list(vector) for vector in HashingVectorizer(32)(texts)]

    def respond(self, request):
        return answer(200, {"embeddings": self.embed(json.loads(request.content)["input"])})


@pytest.fixture(scope="module")
def provider():
    return Provider()


REAL = [pytest.param(name, marks=pytest.mark.starts_server(name[:4])) for name in (NEWEST, WITHOUT_GRAPHQL)]


@pytest.fixture(scope="module", params=[pytest.param("local_mode", marks=pytest.mark.stress), *REAL])
def client(request, provider):
    """A client of the server that the example finds in its environment. The server has the class."""
    definition = json.loads(SCHEMA.read_text())
    with ExitStack() as stack:
        if request.param == "local_mode":
            url = stack.enter_context(serve(vectorizer=provider.embed, grpc_port=None)).url
        else:
            no_graphql = json.dumps(request.param == WITHOUT_GRAPHQL)
            server = request.getfixturevalue("server")
            url = server(request.param[:4], {"ENABLE_MODULES": "text2vec-ollama", "DISABLE_GRAPHQL": no_graphql}).url
            address = stack.enter_context(serving_provider(provider.respond))
            vectorizer = {"text2vec-ollama": {"apiEndpoint": address, "properties": ["title", "body"]}}
            definition["vectorConfig"]["meaning"]["vectorizer"] = vectorizer
            del definition["moduleConfig"]
        stack.enter_context(pytest.MonkeyPatch.context()).setenv("WEAVIATE_URL", url)
        client = stack.enter_context(weaviate.Client(url))
        client.schema.create_class(definition)
        yield client


@pytest.fixture(scope="module")
def run_sync(client, tmp_path_factory):
    def run(customer, rows):
        path = tmp_path_factory.mktemp("sync") / "notes.csv"
        with path.open("w", newline="") as file:
            writer = csv.DictWriter(file, ROWS[0])
            writer.writeheader()
            writer.writerows(rows)
        result = asyncio.run(sync.main(customer, path))
        return result.created, result.updated, result.deleted

    return run


@pytest.fixture(scope="module")
def browser(client):
    """A browser of the service, in which the customer anna has all rows, with tags."""
    tagged = [row | {"tags": ["closed"] if number % 4 else ["open", "urgent"]} for number, row in enumerate(ROWS)]
    client.batch.import_objects(tagged, "Note", uuid="source", tenant="anna")
    with TestClient(app) as browser:
        yield browser


def notes_of(client, customer):
    return {note["id"]: note for note in client.data_object.iterate("Note", tenant=customer)}


def all_pages(browser, customer="anna", **search):
    hits = []
    for page in count(1):
        found = browser.get(f"/{customer}/search", params=search | {"page": page, "limit": 100}).json()["hits"]
        if not found:
            return hits
        assert len(hits) % 100 == 0, "only the last page is short"
        hits += found


@pytest.mark.parametrize(("tag", "total"), [("", DEPTH), ("open", 300)])
def test_pages_total_and_facets_agree(browser, client, tag, total):
    hits = all_pages(browser, words="printer", tag=tag)
    first = browser.get("/anna/search", params={"words": "printer", "tag": tag}).json()

    notes = notes_of(client, "anna")
    tags = Counter(each for hit in hits for each in notes[hit["id"]]["properties"]["tags"])
    assert len({hit["id"] for hit in hits}) == len(hits) == total
    assert first == {"hits": hits[:10], "total": total, "tags": tags}
    assert sum("printer" in hit["title"] for hit in hits) == (100 if tag else 400)
    assert [hit["relevance"] for hit in hits] == sorted((hit["relevance"] for hit in hits), reverse=True)


def test_sorted_pages_have_the_hits_of_the_search_with_undated_notes_last(browser, client):
    days = [datetime(2024, 1, 1, tzinfo=UTC) + timedelta(number * 7 % 150) for number in range(150)]
    rows = [row | {"writtenAt": day if day.day % 5 else None} for row, day in zip(ROWS, days, strict=False)]
    client.batch.import_objects(rows, "Note", uuid="source", tenant="emil")
    dates = {uuid: note["properties"].get("writtenAt") for uuid, note in notes_of(client, "emil").items()}
    dated = sorted(filter(None, dates.values()))
    undated = [None] * (len(dates) - len(dated))

    for sort, expected in {"oldest": dated + undated, "newest": dated[::-1] + undated}.items():
        hits = all_pages(browser, "emil", words="printer", sort=sort)

        assert [dates[hit["id"]] for hit in hits] == expected
        assert {hit["id"] for hit in hits} == dates.keys()


def test_a_distance_leaves_out_notes_that_are_about_something_else(browser):
    search = {"words": "printer", "max_distance": 0.6}

    hits = all_pages(browser, **search)

    assert 0 < len(hits) == browser.get("/anna/search", params=search).json()["total"] < DEPTH


@pytest.mark.parametrize("route", ["search?words=a", "notes/6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"])
def test_an_unknown_customer_gets_404(browser, route):
    response = browser.get(f"/nobody/{route}")

    assert (response.status_code, response.json()) == (404, {"detail": "Not Found"})


TEXTS = [
    *("printer", "the printer fails", "", " ", "\n", "the", "&", "*", '"', "\\", "{title}", "\x00", "\ud800", "É🌊"),
    *("x" * 5000, "tenant not found", "weaviate://localhost/Note/1"),
]
TIMES = [
    *("2024-03-31T09:00:00Z", "2024-03-31T09:00:00", "2024-03-31", "2024-02-30", "1970-01-01T00:00:00+23:59"),
    *("0001-01-01", "9999-12-31", "0001-01-01T00:00:00+14:00", "9999-12-31T23:59:59-14:00"),
]
NUMBERS = [1, 2, 100, 1000, 0, -1, 0.5, 1e-300, 2**31, 10**30, float("nan"), float("inf")]
ANYTHING = [*TEXTS, *TIMES, *NUMBERS, None, True, [], [None], [[]], {}, {"\ud800": 1}]
TAGS = [[], ["open", "open"], *([text] for text in TEXTS)]
DRAFT = {"title": TEXTS, "body": TEXTS, "tags": TAGS, "written_at": TIMES}
SEARCH = {
    "words": TEXTS,
    "tag": TEXTS,
    "since": TIMES,
    "max_distance": NUMBERS,
    "sort": ["relevance", "oldest", "newest"],
    "page": NUMBERS,
    "limit": NUMBERS,
}


def drawn_values(draw, choices, *required):
    """Most values have the right type, so that they get past FastAPI."""
    names = [name for name in choices if draw.random() < (0.97 if name in required else 0.35)]
    return {name: draw.choice(choices[name] if draw.random() < 0.9 else ANYTHING) for name in names}


def drawn_request(draw, uuids):
    """Return a method, a URL and a body."""
    customer = draw.choice(["fritz"] * 20 + ["nobody", "a b"])
    note = f"/{customer}/notes/{draw.choice([*uuids[-8:], key_uuid('Note', 'missing'), '7'])}"
    search = urlencode(drawn_values(draw, SEARCH, "words"), errors="surrogatepass")
    requests = [
        ("POST", "/fritz/notes", json.dumps(drawn_values(draw, DRAFT, "title", "body"))),
        ("PATCH", note, json.dumps(drawn_values(draw, {"tags": TAGS}, "tags"))),
        ("GET", note, None),
        ("GET", f"/{customer}/search?{search}", None),
    ]
    return draw.choices(requests, weights=[3, 2, 1, 6])[0]


@pytest.mark.parametrize("seed", range(3))
def test_no_drawn_request_gives_status_500(browser, seed):
    draw, statuses = random.Random(seed), Counter()
    uuids = [browser.post("/fritz/notes", json={"title": "Printer", "body": "It fails"}).json()]

    for _ in range(150):
        method, url, body = drawn_request(draw, uuids)
        # The browser raises each exception that the service would answer with 500.
        response = browser.request(method, url, content=body, headers={"content-type": "application/json"})
        statuses[response.status_code] += 1
        if method == "POST" and response.is_success:
            uuids.append(response.json())

    assert statuses.keys() == {200, 204, 404, 422}


@pytest.mark.usefixtures("browser")
def test_a_sync_with_an_unchanged_file_writes_nothing_and_embeds_nothing(run_sync, client, provider):
    before = notes_of(client, "anna")
    provider.texts.clear()

    assert run_sync("anna", ROWS) == (0, 0, 0)

    assert provider.texts == []
    assert notes_of(client, "anna") == before  # with the times of their last writes


def test_a_sync_adds_updates_and_deletes_and_embeds_only_new_texts(run_sync, browser, client, provider):
    run_sync("ben", ROWS[:4])
    browser.post("/ben/notes", json={"title": "By hand", "body": "Not in the file"})
    browser.patch(f"/ben/notes/{key_uuid('Note', '1.pdf')}", json={"tags": ["open"]})
    provider.texts.clear()
    edited = [ROWS[1] | {"body": "solved"}, ROWS[2], ROWS[3], ROWS[4]]

    assert run_sync("ben", edited) == (1, 1, 1)

    notes = {note["properties"].get("source"): note["properties"] for note in notes_of(client, "ben").values()}
    assert notes.keys() == {"1.pdf", "2.pdf", "3.pdf", "4.pdf", None}
    assert (notes["1.pdf"]["body"], notes["1.pdf"]["tags"]) == ("solved", ["open"])
    assert sorted("solved" in text for text in provider.texts) == [False, True]


@pytest.mark.parametrize(("rows", "problem"), [([], "no row"), ([ROWS[1], ROWS[1]], "the key of another row")])
def test_a_sync_of_a_damaged_file_deletes_nothing(run_sync, client, rows, problem):
    run_sync("dora", ROWS[:4])

    with pytest.raises(WriteRefusedError, match=problem):
        run_sync("dora", rows)

    assert len(notes_of(client, "dora")) == 4


def test_a_sync_takes_long_texts(run_sync, client):
    rows = ROWS[:2]
    edited = [row | {"body": "x" * 140_000} for row in rows]

    assert [run_sync("cleo", each) for each in (rows, edited, edited)] == [(2, 0, 0), (0, 2, 0), (0, 0, 0)]
    assert len(notes_of(client, "cleo")) == 2


@pytest.fixture
def sync_in_memory(tmp_path, monkeypatch):
    """Sync a file with this content, and return the source, title and body of each stored note."""
    monkeypatch.delenv("WEAVIATE_URL", raising=False)

    async def run(content):
        (tmp_path / "notes.csv").write_bytes(content)
        async with new_client() as client:
            await client.schema.ensure(Note)
            own = client.with_options(tenant="anna")
            await sync.sync(own, tmp_path / "notes.csv")
            return [(note.source, note.title, note.body) async for note in own.data_object.iterate(Note)]

    return lambda content: asyncio.run(run(content))


@pytest.mark.parametrize(("separator", "encoding"), [(",", "utf-8"), (";", "utf-8-sig"), ("\t", "utf-16")])
def test_a_sync_rejects_a_row_whose_cells_are_shifted(sync_in_memory, separator, encoding):
    content = "Source,title,body\nb.pdf,Bread,Flour\na.pdf,Tides,The moon, the sun\n".replace(",", separator)

    with pytest.raises(BatchError, match="4 cells in a file with 3 columns"):
        sync_in_memory(content.encode(encoding))


@pytest.mark.parametrize(
    "content",
    [
        b"source;title;body\r\nk.pdf;NULL;Wind, and string\r\n",
        b"source\ttitle\tbody\nk.pdf\tNULL\tWind, and string\n",
        b'\xef\xbb\xbfSource, TITLE ,Body \nk.pdf,NULL,"Wind, and string"\n',
        b'Our notes\n\nsource,title,body\nk.pdf,NULL,"Wind, and string"\n,,\n',
        b'body,title,source\n"Wind, and string",NULL,k.pdf\n',
        "source\ttitle\tbody\r\nk.pdf\tNULL\tWind, and string\r\n".encode("utf-16"),
    ],
    ids=["semicolons", "tabs", "capitals and spaces", "a title", "another order", "UTF-16"],
)
def test_a_sync_reads_a_file_as_people_save_it(sync_in_memory, content):
    assert sync_in_memory(content) == [("k.pdf", "NULL", "Wind, and string")]


@pytest.mark.parametrize(
    ("content", "problem"),
    [
        (b"source,title,bdoy\nk.pdf,Kites,Wind\n", "bdoy"),
        (b"Quelle,Titel,Text\nk.pdf,Kites,Wind\n", "no column 'source'"),
    ],
)
def test_a_sync_names_a_wrong_column(sync_in_memory, content, problem):
    with pytest.raises((BatchError, ValueError), match=problem):
        sync_in_memory(content)
