"""What changed between two versions, and what of it breaks."""

import json

import pytest
from weaviate_codegen import cli
from weaviate_codegen.diff import Change, compare_with_installed, diff, diff_facts
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.graphql.document import read_all
from weaviate_codegen.installed import newest_snapshot
from weaviate_codegen.rest.openapi import canonical
from weaviate_codegen.source import Access

from tests.codegen.rest.support import SHIPPED, SNAPSHOTS, VERSIONS, operation, snapshot, swagger

THING = {"$ref": "#/definitions/Thing"}
STRING = {"type": "string"}


def query(name, **values):
    return {"in": "query", "name": name, "type": "string"} | values


def body(schema=None, **values):
    return {"in": "body", "name": "body", "schema": schema or THING} | values


def model(**values):
    """A `Thing` that is neither sent nor received."""
    return swagger(definitions={"Thing": {"type": "object", "properties": {}} | values})


def sent(**values):
    paths = {"/things": {"post": operation("things.create", parameters=[body()])}}
    return swagger(paths, {"Thing": {"type": "object", "properties": {}} | values})


def received(**values):
    return swagger(
        {"/things": {"get": operation(schema=THING)}}, {"Thing": {"type": "object", "properties": {}} | values}
    )


def get(*parameters, **values):
    return swagger(
        {"/things": {"get": operation(parameters=parameters, **values)}},
        {"Thing": {"type": "object", "properties": {}}},
    )


def answers(*statuses):
    return get(responses={status: {"description": ""} for status in statuses})


GET = "`GET /things`"
ERROR = {"$ref": "#/definitions/ErrorResponse"}
NO_OPERATION = swagger({}, {"Thing": {"type": "object", "properties": {}}})
ANSWERS = {"responses": {"200": {"description": ""}, "404": {"description": "", "schema": THING}}}

# (old, new, place, text, breaks)
CHANGES = [
    (NO_OPERATION, get(), GET, "operation added: `things.get`", False),
    (get(), NO_OPERATION, GET, "operation removed: `things.get`", True),
    (get(), get(operationId="things.list"), GET, "id changed from `things.get` to `things.list`", True),
    (get(operationId="all"), get(operationId="all", tags=["more"]), GET, "tag changed from `things` to `more`", True),
    (get(), get(deprecated=True), GET, "operation is deprecated", False),
    (get(), get(query("a")), GET, "query parameter `a` added", False),
    (get(), get(query("a", required=True)), GET, "query parameter `a` added (required)", True),
    (get(query("a")), get(), GET, "query parameter `a` removed", True),
    (get(query("a")), get(query("a", required=True)), f"{GET} query parameter `a`", "is required now", True),
    (get(query("a", required=True)), get(query("a")), f"{GET} query parameter `a`", "is no longer required", False),
    (
        get(query("a")),
        get(query("a", type="integer")),
        f"{GET} query parameter `a`",
        "type changed from string to integer",
        True,
    ),
    (
        get(query("a", enum=["x", "y"])),
        get(query("a", enum=["x"])),
        f"{GET} query parameter `a`",
        "value `y` removed",
        True,
    ),
    (
        get(query("a")),
        get(query("a", enum=["x"])),
        f"{GET} query parameter `a`",
        "only these values are allowed now: `x`",
        True,
    ),
    (get(), get(body()), GET, "request body added", False),
    (get(), get(body(required=True)), GET, "request body added (required)", True),
    (get(body()), get(), GET, "request body removed", True),
    (get(body()), get(body(required=True)), f"{GET} request body", "is required now", True),
    (get(body()), get(body(STRING)), f"{GET} request body", "type changed from `Thing` to string", True),
    (get(), get(**ANSWERS), GET, "response 404 added: `Thing`", False),
    (get(**ANSWERS), get(), GET, "response 404 removed", False),
    (answers("200"), answers("200", "202"), GET, "response 202 added: nothing", True),
    (answers("200", "204"), answers("200"), GET, "response 204 removed", True),
    (sent(), sent(properties={"a": STRING}), "`Thing.a`", "property added: string", False),
    (get(query("a", enum=["x"])), get(query("a")), f"{GET} query parameter `a`", "any value is allowed now", False),
    (get(), get(schema=THING), f"{GET} response 200", "type changed from nothing to `Thing`", True),
    (
        get(**ANSWERS),
        get(responses={"200": {"description": ""}, "404": {"description": "", "schema": STRING}}),
        f"{GET} response 404",
        "type changed from `Thing` to string",
        False,
    ),
    (swagger(), model(), "`Thing`", "model added", False),
    (model(), swagger(), "`Thing`", "model removed", True),
    (model(), model(properties={"a": STRING}), "`Thing.a`", "property added: string", False),
    (sent(), sent(properties={"a": STRING}, required=["a"]), "`Thing.a`", "property added: string (required)", True),
    (
        received(),
        received(properties={"a": STRING}, required=["a"]),
        "`Thing.a`",
        "property added: string (required)",
        False,
    ),
    (model(properties={"a": STRING}), model(), "`Thing.a`", "property removed", True),
    (
        sent(properties={"a": STRING}),
        sent(properties={"a": STRING}, required=["a"]),
        "`Thing.a`",
        "is required now",
        True,
    ),
    (
        received(properties={"a": STRING}),
        received(properties={"a": STRING}, required=["a"]),
        "`Thing.a`",
        "is required now",
        False,
    ),
    (
        received(properties={"a": STRING}, required=["a"]),
        received(properties={"a": STRING}),
        "`Thing.a`",
        "is no longer required",
        True,
    ),
    (
        sent(properties={"a": STRING}, required=["a"]),
        sent(properties={"a": STRING}),
        "`Thing.a`",
        "is no longer required",
        False,
    ),
    (
        model(properties={"a": {"type": "array", "items": {"type": "number"}}}),
        model(properties={"a": {"type": "array", "items": STRING}}),
        "`Thing.a`",
        "type changed from list of number to list of string",
        True,
    ),
    (
        model(properties={"a": STRING}),
        model(properties={"a": {"type": "string", "x-nullable": True}}),
        "`Thing.a`",
        "may be null",
        False,
    ),
    (
        model(properties={"a": STRING}),
        model(properties={"a": {"type": "string", "x-deprecated": True}}),
        "`Thing.a`",
        "property is deprecated",
        False,
    ),
    (
        sent(properties={"a": {"enum": ["x", "y"]}}),
        sent(properties={"a": {"enum": ["x"]}}),
        "`Thing.a`",
        "value `y` removed",
        True,
    ),
    (
        received(properties={"a": {"enum": ["x", "y"]}}),
        received(properties={"a": {"enum": ["x"]}}),
        "`Thing.a`",
        "value `y` removed",
        False,
    ),
    (
        sent(properties={"a": {"enum": ["x"]}}),
        sent(properties={"a": {"enum": ["x", "z", "y"]}}),
        "`Thing.a`",
        "values `y`, `z` added",
        False,
    ),
    (
        received(properties={"a": {"type": "object"}}),
        received(properties={"a": STRING}),
        "`Thing.a`",
        "type changed from anything to string",
        False,
    ),
    (
        received(properties={"a": STRING}),
        received(properties={"a": {"type": "object"}}),
        "`Thing.a`",
        "type changed from string to anything",
        True,
    ),
    (
        sent(properties={"a": STRING}),
        sent(properties={"a": {"type": "object"}}),
        "`Thing.a`",
        "type changed from string to anything",
        False,
    ),
    (
        model(properties={"a": {"type": "array", "items": {"properties": {"b": STRING}}}}),
        model(properties={"a": {"type": "array", "items": {"properties": {}}}}),
        "`Thing.a` item `b`",
        "property removed",
        True,
    ),
    (
        model(additionalProperties={"properties": {"b": STRING}}),
        model(additionalProperties={"properties": {"b": {"type": "integer"}}}),
        "`Thing` value `b`",
        "type changed from string to integer",
        True,
    ),
]


@pytest.mark.parametrize(
    ("old", "new", "place", "text", "breaks"), CHANGES, ids=[f"{place} {text}" for _, _, place, text, _ in CHANGES]
)
def test_one_change(old, new, place, text, breaks):
    assert diff(canonical(old), canonical(new)) == [Change(place, text, breaks=breaks)]


@pytest.mark.parametrize(
    ("use", "old", "new", "text", "breaks"),
    [
        (sent, {"type": "object"}, STRING, "type changed from anything to string", True),
        (received, STRING, STRING | {"enum": ["x"]}, "only these values are allowed now: `x`", False),
        (
            sent,
            {"additionalProperties": STRING},
            {"additionalProperties": True},
            "type changed from map of string to map",
            True,
        ),
        (sent, {"additionalProperties": True}, {"properties": {}}, "type changed from map to object", True),
        (received, {"allOf": [THING]}, {"allOf": [ERROR]}, "type changed from `Thing` to `ErrorResponse`", True),
        (
            received,
            {"allOf": [THING, {"properties": {}}]},
            {"allOf": [THING, ERROR]},
            "type changed from `Thing` & object to `Thing` & `ErrorResponse` & object",
            True,
        ),
    ],
)
def test_a_property_changes_its_type(use, old, new, text, breaks):
    old, new = (canonical(use(properties={"a": schema})) for schema in (old, new))

    assert diff(old, new) == [Change("`Thing.a`", text, breaks)]


@pytest.mark.parametrize(("use", "was", "now"), [(sent, [], ["a"]), (received, ["a"], [])])
def test_a_model_has_the_direction_of_those_that_used_it(use, was, now):
    def document(required, *, is_used):
        found = use(allOf=[{"$ref": "#/definitions/Base"}] if is_used else [ERROR])
        found["definitions"]["Base"] = {"properties": {"a": STRING}, "required": required}
        return canonical(found)

    changes = diff(document(was, is_used=True), document(now, is_used=False))

    assert [change.breaks for change in changes if change.place == "`Base.a`"] == [True]


@pytest.mark.parametrize(
    ("path", "old", "new", "breaks"),
    [
        ("Get.autocut", "Int", None, True),
        ("Get.autocut", "Int", "Boolean", True),
        ("Get.ef", None, "Int", False),
        ("Get.ef", None, "Int!", True),
        ("Get.bm25.language", None, "String!", True),
        ("_additional.shard", None, "String!", False),
        ("Get.bm25.query", "String", "String!", True),
        ("Get.bm25.query", "String!", "String", False),
        ("_additional.id", "String", "String!", False),
        ("_additional.id", "String!", "String", True),
        ("Get.sort.order", "<asc|desc>", "<asc|desc|random>", False),
        ("Get.sort.order", "<asc|desc>", "<asc|random>", True),
        ("SearchRequest.limit", "30 uint32", None, True),
        ("SearchRequest.limit", "30 uint32", "90 uint32", True),
    ],
)
def test_one_change_of_query_types_or_messages(path, old, new, breaks):
    text = "removed" if new is None else f"added: `{new}`" if old is None else f"changed from `{old}` to `{new}`"
    before, after = ({"Get.bm25": "{}"} | ({path: type_} if type_ else {}) for type_ in (old, new))

    assert diff_facts(before, after) == [Change(f"`{path}`", text, breaks)]


def test_a_required_key_of_a_new_argument_breaks_nothing():
    changes = diff_facts({}, {"Get.ask": "{}", "Get.ask.question": "String!"})

    assert [change.breaks for change in changes] == [False, False]


def test_what_an_inline_part_holds_is_compared():
    def combined(name):
        parts = [{"$ref": "#/definitions/ErrorResponse"}, {"properties": {name: STRING}}]
        return canonical(swagger(definitions={"Thing": {"allOf": parts}}))

    assert diff(combined("a"), combined("b")) == [
        Change("`Thing.a`", "property removed", breaks=True),
        Change("`Thing.b`", "property added: string"),
    ]


def command(*arguments):
    return cli.main(["diff", *map(str, arguments)])


def test_breaking_changes_come_first_and_give_status_1(tmp_path, capsys):
    old, new = tmp_path / "old.json", tmp_path / "new.json"
    old.write_text(json.dumps(model(properties={"a": STRING, "z": STRING})), encoding="utf-8")
    changed = model(properties={"b": STRING, "z": {"type": "integer"}})
    changed["info"]["version"] = "1.37.1"
    new.write_text(json.dumps(changed), encoding="utf-8")

    assert command(old, new) == 1

    assert capsys.readouterr().out == (
        "# Weaviate REST API: 1.37.0 -> 1.37.1\n"
        "\n"
        "## Breaking changes (2)\n"
        "\n"
        "- `Thing.a`: property removed\n"
        "- `Thing.z`: type changed from string to integer\n"
        "\n"
        "## Other changes (1)\n"
        "\n"
        "- `Thing.b`: property added: string\n"
    )


def test_additions_alone_give_status_0(tmp_path, capsys):
    old, new = tmp_path / "old.json", tmp_path / "new.json"
    old.write_text(json.dumps(model()), encoding="utf-8")
    new.write_text(json.dumps(model(properties={"a": STRING})), encoding="utf-8")

    assert command(old, new) == 0

    output = capsys.readouterr().out
    assert "Breaking" not in output
    assert "Nothing changed" not in output


def test_a_removal_alone_gives_status_1(tmp_path, capsys):
    document = snapshot(SHIPPED)
    del document["paths"]["/meta"]
    (tmp_path / "new.json").write_text(json.dumps(document), encoding="utf-8")

    assert command(tmp_path / "new.json") == 1

    lines = capsys.readouterr().out.splitlines()
    assert lines[2:] == ["## Breaking changes (1)", "", "- `GET /meta`: operation removed: `meta.get`"]


@pytest.mark.parametrize(
    ("api", "path", "status"),
    [("graphql", "Get.nearText", 0), ("graphql", "Get.autocut", 1), ("messages", "Search", 1)],
)
def test_what_only_modules_add_does_not_count_as_removed(api, path, status, tmp_path):
    document = json.loads(newest_snapshot(api).read_text(encoding="utf-8"))
    if api == "graphql":
        document["facts"] = read_all(SNAPSHOTS)[-1].facts  # the newest snapshot inherits what modules add
    del document["facts"][path]
    (tmp_path / "new.json").write_text(json.dumps(document), encoding="utf-8")

    assert command(tmp_path / "new.json") == status


def test_what_only_an_older_snapshot_shows_does_not_count_as_added(capsys):
    command(SNAPSHOTS / "graphql-1.39.json")

    assert "added" not in capsys.readouterr().out


@pytest.mark.parametrize("sources", [1, 2])
def test_a_server_gets_the_key_and_may_have_what_a_correction_adds(sources, monkeypatch, capsys):
    def fetch_json(url, access):
        assert (url, access.headers) == ("http://localhost:8080/v1/swagger.json", (("Authorization", "Bearer k"),))
        return swagger(definitions={"ErrorResponse": {"properties": {"code": {"type": "integer"}}}})

    monkeypatch.setattr("weaviate_codegen.rest.openapi.fetch_json", fetch_json)
    monkeypatch.setenv("KEY", "k")

    command("--api-key-env", "KEY", *["http://localhost:8080"] * sources)

    old = snapshot(SHIPPED)["info"]["version"] if sources == 1 else "1.37.0"
    output = capsys.readouterr().out
    assert output.startswith(f"# Weaviate REST API: {old} -> 1.37.0\n")
    assert ("Nothing changed." in output) == (sources == 2)


def test_a_canonical_document_is_compared_with_a_servers_own(tmp_path, capsys):
    source, kept = tmp_path / "swagger.json", tmp_path / "kept.json"
    source.write_text(json.dumps(model()), encoding="utf-8")
    cli.main(["rest", "--spec", str(source), "--document", str(kept)])

    assert command(kept, source) == 0

    assert "Nothing changed." in capsys.readouterr().out


@pytest.mark.parametrize("version", VERSIONS)
def test_a_version_does_not_differ_from_itself(version):
    assert diff(snapshot(version), snapshot(version)) == []


def test_known_breaks_between_real_versions(capsys):
    assert command(SNAPSHOTS / "openapi-1.24.json", SNAPSHOTS / "openapi-1.30.json") == 1

    breaking = capsys.readouterr().out.split("## Other")[0]
    assert "- `GET /schema/cluster-status`: operation removed: `schema.cluster.status`" in breaking
    assert "- `Tenant.activityStatus`: value `WARM` removed" in breaking
    assert "- `Vector`: type changed from list of number (float) to anything" in breaking


def test_a_document_that_cannot_be_read(tmp_path, capsys):
    assert command(SNAPSHOTS / "openapi-1.24.json", tmp_path / "nothing.json") == 1

    assert capsys.readouterr().err.startswith("weaviate-codegen diff: cannot read: No such file")


def test_messages_are_compared(capsys):
    assert command(SNAPSHOTS / "messages-1.38.3.json", SNAPSHOTS / "messages-1.39.0.json") == 0

    assert capsys.readouterr().out == (
        "# Weaviate messages: 1.38.3 -> 1.39.0\n"
        "\n"
        "## Other changes (1)\n"
        "\n"
        "- `SearchOperatorOptionsOperator.OPERATOR_AND_CROSS`: added: `3`\n"
    )


def test_query_types_are_compared(capsys):
    assert command(SNAPSHOTS / "graphql-1.24.json", SNAPSHOTS / "graphql-1.30.json") == 1

    breaking, others = capsys.readouterr().out.split("## Other")
    assert "- `Get.nearVector.vector`: changed from `[Float]!` to `scalar`" in breaking
    assert "- `Get.hybrid.maxVectorDistance`: added: `Float`" in others


def test_new_operators_break_nothing():
    assert command(SNAPSHOTS / "graphql-1.30.json", SNAPSHOTS / "graphql-1.39.json") == 0


def test_descriptions_of_different_apis_are_refused(capsys):
    assert command(SNAPSHOTS / "messages-1.39.0.json", SNAPSHOTS / "graphql-1.39.json") == 1

    assert "describes the messages" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("content", "problem"),
    [
        ({"weaviate": "1.39", "facts": []}, "not a stored document"),
        ({"facts": {}}, "not a stored document"),
        ({"weaviate": "1.39", "facts": {}, "x-omitted": ["Left out Search"]}, "incomplete. Left out Search"),
    ],
)
def test_a_damaged_or_incomplete_document_is_refused_by_its_name(tmp_path, content, problem):
    path = tmp_path / "messages.json"
    path.write_text(json.dumps(content))

    with pytest.raises(CodegenError, match=problem) as caught:
        compare_with_installed(str(path), Access(()))

    assert caught.value.where == str(path)


def test_the_newest_query_types_equal_the_installed_ones():
    text, breaks = compare_with_installed(str(newest_snapshot("graphql")), Access(()))

    assert (text.endswith("Nothing changed.\n"), breaks) == (True, False)
