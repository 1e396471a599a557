"""`python -m weaviate.gateway` in front of a real server without GraphQL, with clients that speak GraphQL."""

import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import httpx
import pytest
from gql import Client, gql
from gql.dsl import DSLQuery, DSLSchema, dsl_gql
from gql.transport.httpx import HTTPXTransport

from tests.support.paths import ROOT
from tests.support.servers import NEWEST, ServerFactory
from tests.support.v3_programs import run_with_version_3
from tests.support.web_servers import free_port

pytestmark = pytest.mark.tools

COMMAND = [sys.executable, "-m", "weaviate.gateway"]
READY = re.compile(r"The GraphQL gateway for (http://\S+) is ready at (http://127\.0\.0\.1:\d+)\n")


@contextmanager
def gateway_for(upstream: str) -> Iterator[tuple[subprocess.Popen[str], str]]:
    """Start the command on a free port, and return the process and its URL."""
    command = [*COMMAND, "--upstream", f"{upstream}/v1/", "--port", "0"]  # with or without /v1
    with subprocess.Popen(command, cwd=ROOT, stdout=subprocess.PIPE, text=True) as process:
        try:
            ready = READY.fullmatch(process.stdout.readline())
            assert ready is not None
            assert ready[1] == upstream
            yield process, ready[2]
        finally:
            process.kill()


@pytest.fixture(scope="module")
def url(server: ServerFactory) -> Iterator[str]:
    """A gateway to a server that no other test uses."""
    with gateway_for(server(NEWEST, {"DISABLE_GRAPHQL": "true", "CLUSTER_HOSTNAME": "gateway"}).url) as (_, url):
        yield url


@pytest.fixture
def library(url: str) -> Iterator[httpx.Client]:
    """A client of the gateway, and three books."""
    with httpx.Client(base_url=url, timeout=60) as client:
        properties = [{"name": "title", "dataType": ["text"]}]
        client.post("/v1/schema", json={"class": "Book", "vectorizer": "none", "properties": properties})
        for number, title in enumerate(["Tides", "Octopuses", "Bread"]):
            book = {"class": "Book", "properties": {"title": title}, "vector": [number, 1]}
            assert client.post("/v1/objects", json=book).status_code == 200
        yield client
        client.delete("/v1/schema/Book")


@pytest.mark.starts_server(NEWEST)
@pytest.mark.each_commit
def test_plain_http(library: httpx.Client) -> None:
    nearest = {"query": "{Get {Book(nearVector: {vector: [2, 1]}, limit: 1) {title}}}"}
    count = {"query": "{Aggregate {Book {meta {count}}}}"}

    assert library.post("/v1/graphql", json=nearest).json() == {"data": {"Get": {"Book": [{"title": "Bread"}]}}}
    assert library.post("/v1/graphql/batch", json=[count]).json() == [
        {"data": {"Aggregate": {"Book": [{"meta": {"count": 3}}]}}}
    ]
    assert library.get("/v1/schema/Book").json()["class"] == "Book"
    assert library.get("/v1/schema/Nothing").status_code == 404


@pytest.mark.starts_server(NEWEST)
def test_variables_of_all_types_apply(library: httpx.Client) -> None:
    library.post("/v1/schema/Book/properties", json={"name": "isbn", "dataType": ["text"]})
    text = """query ($where: GetObjectsBookWhereInpObj!, $after: String) {
        Get { Book(where: $where, after: $after) { title isbn } }
    }"""
    where = {"path": ["title"], "operator": "ContainsAny", "valueText": ["Bread", "Cake"]}

    given = library.post("/v1/graphql", json={"query": text, "variables": {"where": where}})
    missing = library.post("/v1/graphql", json={"query": text})

    assert given.json() == {"data": {"Get": {"Book": [{"title": "Bread", "isbn": None}]}}}
    assert "$where has no value" in missing.json()["errors"][0]["message"]


@pytest.mark.starts_server(NEWEST)
def test_many_queries_at_once(library: httpx.Client) -> None:
    query = {"query": '{Get {Book(where: {path: "title", operator: Equal, valueText: "Tides"}) {title}}}'}

    with ThreadPoolExecutor(8) as threads:
        answers = list(threads.map(lambda _: library.post("/v1/graphql", json=query).json(), range(40)))

    assert answers == [{"data": {"Get": {"Book": [{"title": "Tides"}]}}}] * 40


@pytest.mark.starts_server(NEWEST)
def test_a_gql_client_fetches_the_schema(library: httpx.Client) -> None:
    transport = HTTPXTransport(f"{library.base_url}/v1/graphql")

    with Client(transport=transport, fetch_schema_from_transport=True) as session:
        schema = DSLSchema(session.client.schema)
        books = schema.GetObjectsObj.Book(limit=1, sort=[{"path": ["title"]}]).select(schema.Book.title)
        built = session.execute(dsl_gql(DSLQuery(schema.WeaviateObj.Get.select(books))))
        written = gql("query Books($title: String!) {Get {Book(bm25: {query: $title}) {title}}}")
        written.variable_values = {"title": "tides"}
        found = session.execute(written)

    assert built == {"Get": {"Book": [{"title": "Bread"}]}}
    assert found == {"Get": {"Book": [{"title": "Tides"}]}}


@pytest.mark.starts_server(NEWEST)
def test_a_program_for_weaviate_client_3(url: str) -> None:
    done = run_with_version_3(url)

    assert (done.returncode, done.stdout.splitlines()[-1:]) == (0, ["done"]), done.stderr


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT])
def test_a_gateway_without_a_server_says_so_and_ends_cleanly(number: int) -> None:
    upstream = f"http://127.0.0.1:{free_port()}"

    with gateway_for(upstream) as (process, url):
        response = httpx.get(f"{url}/v1/meta")
        process.send_signal(number)

        assert process.wait(timeout=60) == 0
    assert response.status_code == 502
    assert f"can't connect to {upstream}" in response.json()["error"][0]["message"]


@pytest.mark.parametrize(
    ("upstream", "message"),
    [
        ("localhost:8080", "the URL of the upstream server must look like http://host:port"),
        ("http://user:secret@localhost:8080", "each request brings its own credentials"),
    ],
)
def test_why_it_does_not_start(upstream: str, message: str) -> None:
    done = subprocess.run([*COMMAND, "--upstream", upstream], cwd=ROOT, capture_output=True, text=True, check=False)

    assert (done.returncode, done.stdout) == (1, "")
    assert message in done.stderr
    assert "secret" not in done.stderr
