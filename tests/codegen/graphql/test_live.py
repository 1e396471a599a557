"""`weaviate-codegen graphql --url`, with a small HTTP server and with real servers."""

import json
import urllib.request
from contextlib import contextmanager

import pytest
from graphql import build_schema, get_introspection_query, introspection_from_schema, validate
from graphql import parse as parse_query
from weaviate_codegen import source
from weaviate_codegen.graphql.document import from_introspection, read, read_all
from weaviate_codegen.graphql.introspection import parse

from tests.codegen.graphql.support import DATA, SNAPSHOTS, differences, facts, generate, introspection, shuffled
from tests.support.web_servers import QuietHandler, WebServer, running
from weaviate.gql.server_schema import ServerFeatures, build_server_schema


class Requests(list):
    """What was asked: method, path, headers and parsed body."""

    @property
    def query(self):
        return next(body["query"] for _, path, _, body in self if path == "/v1/graphql")


@contextmanager
def serving(graphql, meta=(200, {"version": "1.39.0"})):
    """A server that answers `/v1/meta` and `/v1/graphql`; yields its address and what it was asked."""
    requests = Requests()

    class Handler(QuietHandler):
        def respond(self):
            requests.append((self.command, self.path, dict(self.headers), json.loads(self.read_body() or "null")))
            status, answer = (
                meta if self.path == "/v1/meta" else graphql(len(requests)) if callable(graphql) else graphql
            )
            text = answer if isinstance(answer, bytes) else json.dumps(answer).encode()
            headers = [("Location", "http://127.0.0.1:1/elsewhere")] if status == 302 else []
            self.answer(status, text, *headers)

        do_GET = do_POST = respond

    with running(WebServer(Handler)) as server:
        yield server.url, requests


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_server_gives_the_canonical_document_and_twice_the_same_bytes(tmp_path):
    def answer(request_number):
        return 200, shuffled(introspection("1.39-library"), seed=request_number)

    with serving(answer) as (url, _):
        for name in ("one", "two"):
            assert generate("--url", url, "--out", tmp_path / name, "--document", tmp_path / f"{name}.json") == 0

    assert (tmp_path / "one.json").read_bytes() == (tmp_path / "two.json").read_bytes()
    for path in (tmp_path / "one").iterdir():
        assert path.read_bytes() == (tmp_path / "two" / path.name).read_bytes()


INTROSPECTION_OF_2016 = """
    type Query { schema: Schema }
    type Schema { types: [Type!]! queryType: Type! mutationType: Type subscriptionType: Type directives: [Directive!]! }
    type Directive { name: String! description: String locations: [String!]! args: [InputValue!]! }
    type Type {
      kind: String! name: String description: String ofType: Type interfaces: [Type!] possibleTypes: [Type!]
      fields(includeDeprecated: Boolean): [Field!] enumValues(includeDeprecated: Boolean): [EnumValue!]
      inputFields: [InputValue!]
    }
    type Field { name: String! description: String args: [InputValue!]! type: Type! isDeprecated: Boolean! deprecationReason: String }
    type InputValue { name: String! description: String type: Type! defaultValue: String }
    type EnumValue { name: String! description: String isDeprecated: Boolean! deprecationReason: String }
"""


def test_the_query_asks_for_nothing_that_came_after_2016(tmp_path):
    with serving((200, introspection("1.39-library"))) as (url, requests):
        generate("--url", url, "--out", tmp_path / "queries")

    query = requests.query.replace("__", "")  # names of its own, so that graphql-core's newer ones do not answer
    schema = build_schema(INTROSPECTION_OF_2016, assume_valid=True)
    assert [error.message for error in validate(schema, parse_query(query))] == []


def test_credentials_and_headers_are_sent(tmp_path, monkeypatch):
    monkeypatch.setenv("MY_KEY", "secret")

    with serving((200, introspection("1.39-library"))) as (url, requests):
        arguments = ("--url", url, "--api-key-env", "MY_KEY", "--header", "X-Team: search")
        assert generate(*arguments, "--out", tmp_path / "queries") == 0

    assert [path for _, path, _, _ in requests] == ["/v1/meta", "/v1/graphql"]
    assert all(headers["Authorization"] == "Bearer secret" for _, _, headers, _ in requests)
    assert all(headers["X-Team"] == "search" for _, _, headers, _ in requests)


@pytest.mark.parametrize(
    ("status", "refusal", "version", "note"),
    [
        (
            422,
            "no graphql provider present",
            "1.32.4",
            "no classes: using the installed description of Weaviate 1.32\n",
        ),
        (422, "graphql api is disabled", "1.33.0", "GraphQL is off on this server"),
        (410, "graphql api is not available", "1.99.0", "For what 1.99 adds, give its message definitions"),
    ],
)
def test_a_server_without_introspection_gets_the_types_of_its_version(tmp_path, capsys, status, refusal, version, note):
    with serving((status, {"error": [{"message": refusal}]}), (200, {"version": version})) as (url, _):
        assert generate("--url", url, "--out", tmp_path / "queries") == 0

    assert note in capsys.readouterr().err
    assert ("ContainsNone" in (tmp_path / "queries" / "tables.py").read_text()) is (version >= "1.33")


GRAPHQL_FAILURES = {
    "another refusal": ((422, {"error": [{"message": "query cannot be empty"}]}), "query cannot be empty"),
    "an older implementation": (
        (200, {"data": None, "errors": [{"message": 'Cannot query field "x"'}]}),
        'refused the introspection: Cannot query field "x"',
    ),
    "no credentials": ((401, {"error": []}), "401 Unauthorized: give credentials with --api-key-env or --header"),
    "a redirect": ((302, b""), "redirects are not followed"),
    "a page of a proxy": ((200, b"<html></html>"), "not valid JSON"),
    "half an answer": (
        (200, json.dumps(introspection("1.39-library")).encode()[:5000]),
        "not valid JSON",
    ),
    "another answer": ((200, {"data": {}}), "not an introspection"),
    "a schema without types": (
        (200, {"data": {"__schema": {"types": [], "queryType": {"name": "Q"}, "directives": []}}}),
        "incomplete introspection",
    ),
}


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize(("graphql", "reason"), GRAPHQL_FAILURES.values(), ids=GRAPHQL_FAILURES)
def test_an_answer_that_is_none_gives_one_message_and_leaves_the_output_alone(tmp_path, capsys, graphql, reason):
    out = tmp_path / "queries"
    with serving((200, introspection("1.24-library"))) as (url, _):
        assert generate("--url", url, "--out", out) == 0
    before = {path.name: path.read_bytes() for path in out.iterdir()}
    capsys.readouterr()

    with serving(graphql) as (url, _):
        assert generate("--url", url, "--out", out) == 1

    message = capsys.readouterr().err
    assert reason in message
    assert message.startswith("weaviate-codegen graphql: ")
    assert message.count("\n") == 1
    assert f"(at {url}/v1/graphql)" in message
    assert {path.name: path.read_bytes() for path in out.iterdir()} == before


@pytest.mark.parametrize(
    ("meta", "reason"),
    [
        ((200, {"hostname": "x"}), "/v1/meta names no version: is this a Weaviate server?"),
        ((200, []), "/v1/meta names no version: is this a Weaviate server?"),
        ((404, {}), "the server answered 404"),
        ((503, b"down"), "the server answered 503"),
    ],
)
def test_a_server_that_does_not_say_what_it_is_is_not_asked_further(tmp_path, capsys, meta, reason):
    with serving((200, introspection("1.39-library")), meta) as (url, requests):
        assert generate("--url", url, "--out", tmp_path / "queries") == 1

    assert reason in capsys.readouterr().err
    assert [path for _, path, _, _ in requests] == ["/v1/meta"]
    assert not (tmp_path / "queries").exists()


def test_a_server_that_cannot_be_reached_is_named(tmp_path, capsys):
    with serving((200, {})) as (url, _):
        pass

    assert generate("--url", url, "--out", tmp_path / "queries") == 1

    message = capsys.readouterr().err
    assert "cannot connect to the server" in message
    assert f"{url}/v1/meta" in message


def test_an_answer_without_end_is_cut_off(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr(source, "MAX_BYTES", 1000)

    with serving((200, introspection("1.39-library"))) as (url, _):
        assert generate("--url", url, "--out", tmp_path / "queries") == 1

    assert "longer than 1000 bytes" in capsys.readouterr().err


KEPT = {document.version: document for document in read_all(SNAPSHOTS)}

SCALARS = ["text", "int", "number", "boolean", "date", "uuid", "blob", "geoCoordinates", "phoneNumber"]
LISTS = ["text[]", "int[]", "number[]", "boolean[]", "date[]", "uuid[]"]
ODD_SCHEMA = [
    {"class": "Empty"},
    {
        "class": "Every_type",
        "properties": [{"name": f"p{number}", "dataType": [kind]} for number, kind in enumerate(SCALARS + LISTS)]
        + [{"name": name, "dataType": ["text"]} for name in ("meta", "groupedBy", "class", "on", "__x")],
    },
    {
        "class": "R",
        "vectorConfig": {name: {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"} for name in ("title", "Body_2")},
        "multiTenancyConfig": {"enabled": True},
        "properties": [
            *(
                {"name": name, "dataType": ["Empty", "R"]}
                for name in ("_foo", "a1b", "has_author", "_1x", "fooBar", "e_")
            ),
            {
                "name": "objects",
                "dataType": ["object[]"],
                "nestedProperties": [
                    {
                        "name": "one",
                        "dataType": ["object"],
                        "nestedProperties": [{"name": "ids", "dataType": ["uuid[]"]}],
                    },
                    {"name": "number", "dataType": ["number[]"]},
                    {"name": "day", "dataType": ["date"]},
                ],
            },
        ],
    },
]


def exchange(url, path, payload=None):
    body = None if payload is None else json.dumps(payload).encode()
    request = urllib.request.Request(url + path, body, {"Content-Type": "application/json"})
    with urllib.request.urlopen(request, timeout=30) as answer:
        return json.load(answer)


def create(url, classes):
    for class_ in classes:
        exchange(url, "/v1/schema", class_)


@pytest.mark.parametrize("version", KEPT)
def test_a_real_server_gives_the_kept_document_and_the_schema_that_is_built_for_it(server, tmp_path, capsys, version):
    library = json.loads((DATA / "library.schema.json").read_text())
    running = server(version, env={"CLUSTER_HOSTNAME": "without-classes"})  # no other test asks for this one
    assert generate("--url", running.url, "--out", tmp_path / "first") == 0
    assert "the server has no classes" in capsys.readouterr().err

    create(running.url, library["classes"])

    for name in ("one", "two"):
        arguments = ("--url", running.url, "--out", tmp_path / name, "--document", tmp_path / f"{name}.json")
        assert generate(*arguments) == 0

    assert read(tmp_path / "one.json").facts.items() <= KEPT[version].facts.items()
    assert (tmp_path / "one.json").read_bytes() == (tmp_path / "two.json").read_bytes()
    for path in (tmp_path / "one").iterdir():
        assert path.read_bytes() == (tmp_path / "two" / path.name).read_bytes()
        assert path.read_bytes() == (tmp_path / "first" / path.name).read_bytes()

    create(running.url, ODD_SCHEMA)
    said = exchange(running.url, "/v1/graphql", {"query": get_introspection_query(descriptions=False)})
    features = ServerFeatures.from_meta(exchange(running.url, "/v1/meta"))
    built = build_server_schema(exchange(running.url, "/v1/schema"), features, exact=True)
    assert differences(facts({"data": introspection_from_schema(built)}), facts(said)) == {}
    assert from_introspection(parse(said, "server", version)).classes == len(library["classes"] + ODD_SCHEMA)


@pytest.mark.starts_server("1.39")
def test_a_server_without_graphql(server, tmp_path, capsys):
    running = server("1.39", env={"DISABLE_GRAPHQL": "true"})

    assert generate("--url", running.url, "--out", tmp_path / "first") == 0

    assert "GraphQL is off on this server" in capsys.readouterr().err
