"""`weaviate-codegen messages`: descriptions of .proto files, the package made of them, and the checks in it."""

import importlib
import json
import re
import runpy
import sys
import typing

import httpx2
import pytest
from weaviate_codegen import messages
from weaviate_codegen.cli import main
from weaviate_codegen.errors import CodegenError
from weaviate_messages import tables
from weaviate_messages.validation import check_message

import weaviate
from tests.codegen.rest.support import SNAPSHOTS, install
from weaviate.version import install_command

HEAD = 'syntax = "proto3";\npackage weaviate.v1;\n'
SERVICE = """
import "v1/base.proto";
import "google/protobuf/struct.proto";
service Weaviate {
  rpc Search(SearchRequest) returns (SearchReply) {};
  rpc Stream(stream Unused) returns (stream Unused) {};
}
message Unused {}
message SearchRequest {
  // a comment
  message Nothing {}
  oneof target { string near_text = 1; bytes near_vector = 2; }
  optional Level consistency_level = 3;
  repeated SearchRequest operands = 4;
  google.protobuf.Struct extra = 5;
  Nothing nothing = 6;
}
message SearchReply { map<string, Value> fields = 1; int64 count = 20; double took = 3; }
"""
BASE = """
import "google/protobuf/struct.proto";
enum Level { LEVEL_UNSPECIFIED = 0; LEVEL_ONE = 1; }
message Value { google.protobuf.NullValue null_value = 12; repeated uint32 sizes = 13; }
"""
FACTS = {
    "Level.LEVEL_ONE": "1",
    "Level.LEVEL_UNSPECIFIED": "0",
    "Search": "SearchRequest SearchReply",
    "SearchReply.count": "20 int64",
    "SearchReply.fields": "1 {Value}",
    "SearchReply.took": "3 double",
    "SearchRequest.consistencyLevel": "3 Level?",
    "SearchRequest.extra": "5 json",
    "SearchRequest.nearText": "1 string target",
    "SearchRequest.nearVector": "2 bytes target",
    "SearchRequest.nothing": "6 SearchRequestNothing",
    "SearchRequest.operands": "4 [SearchRequest]",
    "Stream": "[Unused] [Unused]",
    "Value.nullValue": "12 null",
    "Value.sizes": "13 [uint32]",
}


def proto(folder, service=SERVICE, base=BASE):
    """A folder as grpc/proto in the server's source code."""
    (folder / "proto" / "v1").mkdir(parents=True, exist_ok=True)
    (folder / "proto" / "v1" / "weaviate.proto").write_text(HEAD + service)
    (folder / "proto" / "v1" / "base.proto").write_text(HEAD + base)
    return folder / "proto"


def generate(*arguments, version="1.39.0"):
    return main(["messages", "--version", version, *map(str, arguments)])


@pytest.fixture
def package(tmp_path):
    """The package of the small .proto files above."""
    yield install(messages.generate([messages.Description("1.39.0", FACTS)]), tmp_path, "small_messages")
    sys.path.remove(str(tmp_path))


# Descriptions


def test_a_description_has_what_the_methods_over_http_use(tmp_path):
    kept = tmp_path / "messages.json"

    assert generate("--proto", proto(tmp_path), "--document", kept) == 0

    assert json.loads(kept.read_text()) == {"weaviate": "1.39.0", "facts": FACTS}
    assert messages.read(kept).to_bytes() == kept.read_bytes()


@pytest.mark.stress
@pytest.mark.each_commit
def test_check_lists_what_differs_and_changes_nothing(tmp_path, capsys):
    out, kept = tmp_path / "my_messages", tmp_path / "messages.json"
    arguments = ("--proto", proto(tmp_path), "--out", out, "--document", kept)
    assert generate(*arguments) == 0
    assert generate(*arguments, "--check") == 0
    (out / "tables.py").unlink()
    kept.write_text("{}")
    capsys.readouterr()

    assert generate(*arguments, "--check") == 1

    assert capsys.readouterr().out.splitlines() == [f"missing  {out}/tables.py", f"differs  {kept}"]
    assert kept.read_text() == "{}"


@pytest.mark.tools
def test_a_bad_source_gives_one_message_and_leaves_the_output_alone(tmp_path, capsys):
    out = tmp_path / "my_messages"
    assert generate("--proto", proto(tmp_path), "--out", out) == 0
    before = {path.name: path.read_bytes() for path in out.iterdir()}
    capsys.readouterr()

    assert generate("--proto", proto(tmp_path, service="message {"), "--out", out) == 1

    message = capsys.readouterr().err
    assert message.startswith("weaviate-codegen messages: ")
    assert "v1/weaviate.proto:3:9: Expected message name." in message
    assert message.count("\n") == 1
    assert {path.name: path.read_bytes() for path in out.iterdir()} == before


UNTYPED = {
    "a type of protobuf's own": ("google.protobuf.Any", "the field x has the unsupported type .google.protobuf.Any"),
    "another encoding": ("repeated sint32", "the field x has the unsupported type TYPE_SINT32"),
    "a map of numbers": ("map<int32, string>", "the keys of the map x are TYPE_INT32"),
    "a map of such values": ("map<string, fixed64>", "has the unsupported type TYPE_FIXED64"),
    "a name in lowercase": ("lower", "the type .weaviate.v1.lower is not supported"),
    "names that are equal without dots": ("SearchRequestNothing", "would have the same name SearchRequestNothing"),
}
OTHERS = 'import "google/protobuf/any.proto"; enum Level { A = 0; } message lower {} message SearchRequestNothing {}'


@pytest.mark.tools
@pytest.mark.parametrize(("type_", "reason"), UNTYPED.values(), ids=UNTYPED)
def test_a_field_that_the_client_cannot_encode_is_any_and_is_named(tmp_path, capsys, type_, reason):
    source = proto(tmp_path, base=f"{OTHERS} message Value {{ {type_} x = 1; bool y = 2; }}")

    assert generate("--proto", source, "--out", tmp_path / "made") == 0

    (line,) = (line for line in capsys.readouterr().err.splitlines() if "Typed Value.x as Any" in line)
    assert reason in line
    assert "class Value(TypedDict, total=False):\n    y: Bool\n    x: Any\n" in (tmp_path / "made/types.py").read_text()
    assert runpy.run_path(tmp_path / "made" / "tables.py")["MESSAGES"]["Value"] == {"y": "bool"}
    with pytest.raises(CodegenError, match=re.escape(reason)):
        messages.compile_files(source, "1.39.0")


@pytest.mark.tools
def test_odd_methods_and_names_leave_the_rest_usable(tmp_path, capsys, monkeypatch):
    base = """
    import "google/protobuf/empty.proto";
    service Idle {}
    service More { rpc Ping(google.protobuf.Empty) returns (Value) {}; }
    enum Level { A = 0; LESS = -1; }
    message Mapping { map<string, string> names = 1; }
    message Value { oneof None { Mapping mapping = 1; string from = 2; } string odd = 3 [json_name = "a-b"]; }
    """
    monkeypatch.syspath_prepend(tmp_path)

    assert generate("--proto", proto(tmp_path, base=base), "--out", tmp_path / "odd_messages") == 0

    assert capsys.readouterr().err.splitlines()[-2:] == [
        "  Left out the method Ping: the type .google.protobuf.Empty is not supported",
        "  Left out Value.odd: the field odd has the unsupported JSON name 'a-b'",
    ]
    made = importlib.import_module("odd_messages")
    made.validation.check_message("Value", {"mapping": {"names": {"a": "b"}}})
    assert typing.get_type_hints(made.types.Value) == {"from": str, "mapping": made.types.MappingMessage}
    assert made.numbers.NUMBERS["Level"]["LESS"] == -1


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        (["--out", "x"], "expected the folder grpc/proto of Weaviate's source code"),
        (["--out", "my-messages"], "'my-messages' cannot be imported"),
        ([], "nothing to do: give --out, --document or both"),
        (["--out", "x", "--version", "1.39"], "expected three numbers, such as 1.39.0"),
    ],
)
def test_arguments_that_do_not_fit(tmp_path, capsys, arguments, reason):
    assert generate("--proto", tmp_path, *arguments) == 1

    assert reason in capsys.readouterr().err


def test_without_the_extra_the_message_names_it(tmp_path, capsys, monkeypatch):
    monkeypatch.setitem(sys.modules, "grpc_tools", None)

    assert generate("--proto", proto(tmp_path), "--out", tmp_path / "x") == 1

    assert f"the package grpc_tools is missing: {install_command('messages')}" in capsys.readouterr().err


@pytest.mark.parametrize("content", [[], {}, {"weaviate": "1.39.0"}, {"weaviate": "1.39.0", "facts": {}}])
def test_a_damaged_description_is_refused(tmp_path, content):
    (tmp_path / "messages.json").write_text(json.dumps(content))

    with pytest.raises(CodegenError, match="not a description of messages"):
        messages.read(tmp_path / "messages.json")


# The package


def test_versions_say_since_when_something_is_there():
    older = messages.Description("1.38.10", FACTS)
    newer = messages.Description("1.39.0", FACTS | {"Level.LEVEL_ALL": "2", "SearchReply.took": "3 float"})

    files = messages.generate([newer, older])

    assert '    "LEVEL_ALL",  # since 1.39.0\n' in files["types.py"].decode()
    scope = {"__name__": "tables"}
    exec(files["tables.py"], scope)
    assert scope["VERSIONS"] == ("1.38.10", "1.39.0")
    assert scope["SINCE"] == {"Level.LEVEL_ALL": "1.39.0"}
    assert scope["MESSAGES"]["SearchReply"]["took"] == "float"


def test_the_first_version_with_messages_over_http_is_there():
    assert tables.VERSIONS[0] == "1.38.3"
    assert tables.SINCE["SearchOperatorOptionsOperator.OPERATOR_AND_CROSS"] == "1.38.8"
    assert tables.METHODS["Search"] == ("SearchRequest", "SearchReply")
    assert {"Aggregate", "BatchDelete", "BatchObjects", "BatchReferences"} <= tables.METHODS.keys()


def test_descriptions_hold_facts_only():
    for path in SNAPSHOTS.glob("messages-*.json"):
        assert messages.read(path).to_bytes() == path.read_bytes()


# Validation


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("SearchRequest", {}),
        ("SearchRequest", {"nearText": "sea", "consistencyLevel": "LEVEL_ONE", "operands": [{"nothing": {}}]}),
        ("SearchRequest", {"nearVector": "AACAPw==", "extra": {"any": [1, None]}, "operands": ()}),
        ("SearchReply", {"fields": {"a": {"nullValue": None, "sizes": [0]}}, "count": "-9223372036854775808"}),
        ("SearchReply", {"took": 1, "count": 5}),
        ("SearchRequest", {"nearVector": b"sea"}),
        ("SearchReply", {"took": "NaN"}),
    ],
)
def test_valid_messages(package, name, message):
    package.validation.check_message(name, message)


@pytest.mark.parametrize(
    ("name", "message", "reason"),
    [
        ("SearchRequest", {"colour": 1}, "SearchRequest has no field 'colour'"),
        ("SearchRequest", {"near_text": "sea"}, "SearchRequest has no field 'near_text'"),
        ("SearchRequest", {"operands": [{}, {"x": 1}]}, r"SearchRequest.operands\[1\] has no field 'x'"),
        ("SearchRequest", {"consistencyLevel": "ONE"}, "must be one of LEVEL_ONE, LEVEL_UNSPECIFIED, not 'ONE'"),
        ("SearchRequest", {"consistencyLevel": 1}, "must be one of"),
        ("SearchRequest", {"nearText": "sea", "nearVector": ""}, "both 'nearText' and 'nearVector'"),
        ("SearchRequest", {"nearText": None}, "SearchRequest.nearText must be string, not None"),
        ("SearchRequest", {"nearVector": "sea!"}, "must be bytes"),
        ("SearchRequest", {"operands": {}}, "must be a list"),
        ("SearchRequest", {"extra": []}, "must be json"),
        ("SearchRequest", [], "SearchRequest must be an object"),
        ("SearchReply", {"count": 2**63}, "must be int64, not 9"),
        ("SearchReply", {"count": "9223372036854775808"}, "must be int64"),
        ("SearchReply", {"took": True}, "must be double"),
        ("SearchReply", {"fields": {"a": {"sizes": [-1]}}}, r"SearchReply.fields\['a'\].sizes\[0\] must be uint32"),
        ("SearchReply", {"fields": {"a": {"nullValue": "NULL_VALUE"}}}, "must be null"),
    ],
)
def test_invalid_messages(package, name, message, reason):
    with pytest.raises(ValueError, match=reason):
        package.validation.check_message(name, message)


def test_messages_of_the_shipped_description():
    check_message("SearchRequest", {"collection": "Article", "limit": 5, "metadata": {"uuid": True}})

    with pytest.raises(ValueError, match="SearchRequest.metadata has no field 'id'"):
        check_message("SearchRequest", {"collection": "Article", "metadata": {"id": True}})


# A real server

ID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
PROPERTIES = {"title": "Sea", "words": 5, "rating": 0.5, "tags": ["a"], "born": "2026-12-17T00:00:00Z", "read": True}
REQUESTS = {
    "BatchObjects": {
        "objects": [
            {
                "collection": "Book",
                "uuid": ID,
                "vectorBytes": "AACAPw==",
                "properties": {"nonRefProperties": PROPERTIES},
            },
            {"collection": "Book", "uuid": "no uuid", "properties": {}},
        ],
        "consistencyLevel": "CONSISTENCY_LEVEL_ALL",
    },
    "BatchReferences": {
        "references": [{"fromCollection": "Book", "fromUuid": ID, "name": "next", "toCollection": "Book", "toUuid": ID}]
    },
    "Search": {
        "collection": "Book",
        "uses127Api": True,
        "limit": 5,
        "filters": {"operator": "OPERATOR_EQUAL", "target": {"property": "words"}, "valueInt": "5"},
        "nearVector": {"vectors": [{"vectorBytes": "AACAPw==", "type": "VECTOR_TYPE_SINGLE_FP32"}]},
        "metadata": {"uuid": True, "vector": True, "distance": True, "creationTimeUnix": True},
        "properties": {
            "nonRefProperties": list(PROPERTIES),
            "refProperties": [{"referenceProperty": "next", "targetCollection": "Book", "metadata": {"uuid": True}}],
        },
    },
    "Aggregate": {
        "collection": "Book",
        "objectsCount": True,
        "aggregations": [
            {"property": "words", "int": {"mean": True, "sum": True}},
            {"property": "title", "text": {"topOccurences": True, "topOccurencesLimit": 2}},
            {"property": "read", "boolean": {"percentageTrue": True, "totalTrue": True}},
        ],
    },
    "BatchDelete": {
        "collection": "Book",
        "verbose": True,
        "filters": {"operator": "OPERATOR_EQUAL", "target": {"property": "title"}, "valueText": "Sea"},
    },
}


@pytest.mark.starts_server("1.39")
def test_a_real_server_answers_as_described(server):
    url = server("1.39").url
    with weaviate.Client(url) as client:
        client.schema.create_class({"class": "Book", "properties": [{"name": "next", "dataType": ["Book"]}]})
        replies = {name: call(url, name, request) for name, request in REQUESTS.items()}
        client.schema.delete_class("Book")

    assert [error["index"] for error in replies["BatchObjects"]["errors"]] == [1]
    (book,) = replies["Search"]["results"]
    assert book["metadata"]["id"] == ID
    assert book["properties"]["nonRefProps"]["fields"]["words"] == {"numberValue": 5}
    assert replies["Aggregate"]["singleResult"]["objectsCount"] == "1"
    assert replies["BatchDelete"]["successful"] == "1"


def call(url, method, message):
    """Send a message, and check it and the reply."""
    request, reply = tables.METHODS[method]
    check_message(request, message)
    answer = httpx2.post(
        f"{url}/v1/grpc-web/weaviate.v1.Weaviate/{method}",
        json=message,
        headers={"Connect-Protocol-Version": "1"},
        timeout=30,
    )
    assert answer.status_code == 200, answer.text
    check_message(reply, answer.json())
    return answer.json()
