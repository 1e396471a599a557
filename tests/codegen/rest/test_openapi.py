"""Conversion and correction of the server's OpenAPI document."""

import json
import random

import pytest
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.rest import patches
from weaviate_codegen.rest.openapi import canonical, dumps
from weaviate_codegen.rest.swagger import convert, schema

from tests.codegen.rest.support import VERSIONS, operation, snapshot, swagger, with_schema

SCHEMAS = [
    ({"type": "string", "description": "prose", "example": "x", "x-omitempty": True}, {"type": "string"}),
    ({"type": "integer", "format": "int64", "minimum": 1}, {"type": "integer", "format": "int64", "minimum": 1}),
    ({"$ref": "#/definitions/A"}, {"$ref": "#/components/schemas/A"}),
    ({"$ref": "#/definitions/A", "type": "object", "description": "x"}, {"$ref": "#/components/schemas/A"}),
    (
        {"$ref": "#/definitions/A", "x-nullable": True},
        {"allOf": [{"$ref": "#/components/schemas/A"}], "nullable": True},
    ),
    ({"type": "string", "x-nullable": True}, {"type": "string", "nullable": True}),
    ({"type": "string", "x-nullable": False}, {"type": "string"}),
    ({"type": ["string", "null"], "format": "date-time"}, {"type": "string", "format": "date-time", "nullable": True}),
    ({"type": "string", "x-deprecated": True}, {"type": "string", "deprecated": True}),
    ({"type": "string", "enum": ["b", "a"]}, {"type": "string", "enum": ["b", "a"]}),
    (
        {"type": "array", "items": {"$ref": "#/definitions/A"}},
        {"type": "array", "items": {"$ref": "#/components/schemas/A"}},
    ),
    (
        {"type": "object", "additionalProperties": {"type": "object"}},
        {"type": "object", "additionalProperties": {"type": "object"}},
    ),
    ({"type": "object", "additionalProperties": True}, {"type": "object", "additionalProperties": True}),
    (
        {
            "type": "object",
            "required": ["a"],
            "properties": {"a": {"type": "boolean"}, "description": {"type": "string"}},
        },
        {
            "type": "object",
            "required": ["a"],
            "properties": {"a": {"type": "boolean"}, "description": {"type": "string"}},
        },
    ),
    (
        {"allOf": [{"$ref": "#/definitions/A"}, {"properties": {"b": {"type": "string"}}}]},
        {"allOf": [{"$ref": "#/components/schemas/A"}, {"properties": {"b": {"type": "string"}}}]},
    ),
]


@pytest.mark.parametrize(("source", "expected"), SCHEMAS)
def test_schemas(source, expected):
    assert schema(source, "/definitions/X") == expected


def test_a_whole_operation():
    body = {"in": "body", "name": "thing", "required": True, "schema": {"$ref": "#/definitions/Thing"}}
    parameters = [
        {"in": "path", "name": "id", "type": "string", "required": True, "format": "uuid", "description": "prose"},
        {"in": "query", "name": "tenants", "type": "array", "items": {"type": "string"}, "required": False},
        {"$ref": "#/parameters/Limit"},
        {"in": "header", "name": "consistency", "type": "boolean", "default": True},
        body,
    ]
    document = swagger(
        {
            "/things/{id}": {
                "put": operation(parameters=parameters, schema={"$ref": "#/definitions/Thing"}, deprecated=True)
            }
        },
        {"Thing": {"type": "object", "properties": {"a": {"type": "string"}}}},
        parameters={"Limit": {"in": "query", "name": "limit", "type": "integer", "format": "int64"}},
    )

    converted = convert(document)

    content = {"application/json": {"schema": {"$ref": "#/components/schemas/Thing"}}}
    assert converted["paths"]["/things/{id}"]["put"] == {
        "operationId": "things.get",
        "tags": ["things"],
        "deprecated": True,
        "parameters": [
            {"in": "path", "name": "id", "required": True, "schema": {"type": "string", "format": "uuid"}},
            {
                "in": "query",
                "name": "tenants",
                "explode": False,
                "schema": {"type": "array", "items": {"type": "string"}},
            },
            {"$ref": "#/components/parameters/Limit"},
            {"in": "header", "name": "consistency", "schema": {"type": "boolean", "default": True}},
        ],
        "requestBody": {"required": True, "content": content},
        "responses": {"200": {"description": "", "content": content}},
    }
    assert converted["components"]["parameters"] == {
        "Limit": {"in": "query", "name": "limit", "schema": {"type": "integer", "format": "int64"}}
    }


def test_security():
    document = swagger(
        security=[{}, {"oidc": []}],
        securityDefinitions={
            "oidc": {"type": "oauth2", "flow": "implicit", "authorizationUrl": "http://x", "description": "d"}
        },
    )

    converted = convert(document)

    assert converted["security"] == [{}, {"oidc": []}]
    assert converted["components"]["securitySchemes"] == {
        "oidc": {"type": "oauth2", "flows": {"implicit": {"authorizationUrl": "http://x", "scopes": {}}}}
    }


def with_parameter(value):
    return swagger({"/things": {"get": operation(parameters=[value])}})


def with_operation(**values):
    return swagger({"/things": {"get": operation() | values}})


GET = "/paths/~1things/get"

# (document, what the message says, where it points)
REFUSED = [
    (swagger(swagger="1.2"), "expected a Swagger 2.0 document", "/"),
    ({"openapi": "3.0.3", "info": {"version": "1.39.0"}, "paths": {}}, "found OpenAPI 3.0.3", "/"),
    ({"data": {"__schema": {}}}, "found no `swagger` version", "/"),
    (swagger(webhooks={}), "unknown key 'webhooks'", "/webhooks"),
    (swagger(basePath="/v2"), "expected the base path /v1, found '/v2'", "/basePath"),
    (swagger(info={"title": "x"}), "expected the server's version, found None", "/info/version"),
    (swagger(info={"version": 'x"\nimport os'}), "expected the server's version", "/info/version"),
    (swagger(paths=[]), "expected an object, found list", "/paths"),
    (swagger({"/a/{b}": {"trace": {}}}), "unknown key 'trace'", "/paths/~1a~1{b}/trace"),
    (with_operation(callbacks={}), "unknown key 'callbacks'", f"{GET}/callbacks"),
    (with_operation(parameters={}), "expected an array, found dict", f"{GET}/parameters"),
    (with_operation(responses=None), "expected an object, found NoneType", f"{GET}/responses"),
    (
        with_operation(responses={"200": {"content": {}}}),
        "unknown key 'content'",
        f"{GET}/responses/200/content",
    ),
    (
        with_parameter({"in": "formData", "name": "f", "type": "file"}),
        "a parameter in 'formData'",
        f"{GET}/parameters/0",
    ),
    (with_parameter({"in": "query", "name": "q", "type": "object"}), "of type 'object'", f"{GET}/parameters/0"),
    (with_parameter({"in": "query", "type": "string"}), "a parameter needs a name", f"{GET}/parameters/0"),
    (with_parameter({"in": "body", "name": "b"}), "a request body needs `schema`", f"{GET}/parameters/0"),
    (
        with_parameter(
            {"in": "query", "name": "q", "type": "array", "items": {"type": "string"}, "collectionFormat": "multi"}
        ),
        "a list in the format 'multi'",
        f"{GET}/parameters/0/collectionFormat",
    ),
    (
        with_parameter({"in": "query", "name": "q", "type": "array", "items": {"type": "boolean"}}),
        "a list that has no strings or numbers",
        f"{GET}/parameters/0",
    ),
    (
        swagger({"/things": {"get": operation(parameters=[{"in": "body", "name": "b", "schema": {}}] * 2)}}),
        "a second request body",
        f"{GET}/parameters/1",
    ),
    (with_schema({"oneOf": []}), "unknown key 'oneOf'", "/definitions/Thing/oneOf"),
    (
        with_schema({"discriminator": "kind"}),
        "unknown key 'discriminator'",
        "/definitions/Thing/discriminator",
    ),
    (with_schema({"type": "file"}), "unsupported type 'file'", "/definitions/Thing/type"),
    (with_schema({"type": ["string", "integer"]}), "unsupported type [", "/definitions/Thing/type"),
    (with_schema({"type": ["null"]}), "unsupported type [", "/definitions/Thing/type"),
    (with_schema({"type": "array"}), "an array needs `items`", "/definitions/Thing"),
    (
        with_schema({"properties": {"a/b": {"type": "blob"}}}),
        "unsupported type 'blob'",
        "/definitions/Thing/properties/a~1b/type",
    ),
    (with_schema({"$ref": "other.json#/A"}), "expected a reference to #/definitions/", "/definitions/Thing/$ref"),
    (
        swagger(securityDefinitions={"key": {"type": "apiKey", "in": "header", "name": "X"}}),
        "a security scheme of type 'apiKey'",
        "/securityDefinitions/key",
    ),
]


@pytest.mark.parametrize(
    ("document", "message", "where"), REFUSED, ids=[f"{where} {message}" for _, message, where in REFUSED]
)
def test_what_is_not_known_is_refused(document, message, where):
    with pytest.raises(CodegenError) as caught:
        convert(document)

    assert message in caught.value.message
    assert caught.value.where == where


CORRECTIONS = [
    ({"type": "number", "format": "int64"}, {"type": "integer", "format": "int64"}),
    ({"type": "number", "format": "uint64"}, {"type": "integer", "format": "uint64"}),
    ({"type": "number", "format": "int"}, {"type": "integer", "format": "int"}),
    ({"type": "number", "format": "float32"}, {"type": "number", "format": "float32"}),
    ({"type": "object"}, {}),
    ({"type": "object", "x-nullable": True}, {}),
    ({"type": "object", "additionalProperties": {"type": "object"}}, {"type": "object", "additionalProperties": {}}),
    ({"properties": {"a": {}}}, {"type": "object", "properties": {"a": {}}}),
    ({"format": "boolean"}, {}),
    ({"format": "object"}, {}),
    ({"type": "string", "format": "uuid"}, {"type": "string", "format": "uuid"}),
    ({"type": "string", "default": "x"}, {"type": "string"}),
    ({"type": "string", "default": None}, {"type": "string"}),
    ({"type": "string", "enum": ["b", "a", "b"]}, {"type": "string", "enum": ["a", "b"]}),
    ({"type": "string", "enum": ["b", None]}, {"type": "string", "enum": ["b"], "nullable": True}),
    (
        {"type": "object", "properties": {}, "required": ["b", "a"]},
        {"type": "object", "properties": {}, "required": ["a", "b"]},
    ),
    ({"type": "object", "properties": {}, "required": []}, {"type": "object", "properties": {}}),
    ({"type": "array", "items": {"type": "object"}}, {"type": "array", "items": {}}),
]


@pytest.mark.parametrize(("source", "expected"), CORRECTIONS)
def test_corrected_schemas(source, expected):
    document = canonical(swagger(definitions={"Thing": source}))

    assert document["components"]["schemas"]["Thing"] == expected


@pytest.mark.parametrize(
    ("path", "method", "given", "identifier", "tag"),
    [
        ("/things", "get", {"operationId": "things.get", "tags": ["things", "more"]}, "things.get", "things"),
        ("/aliases", "get", {"operationId": "aliases.get", "tags": ["schema"]}, "aliases.get", "aliases"),
        ("/schema", "get", {"operationId": "aliases.get", "tags": ["schema"]}, "aliases.get", "schema"),
        ("/tasks", "get", {"operationId": "distributedTasks.get", "tags": ["tasks"]}, "distributedTasks.get", "tasks"),
        ("/.well-known/live", "get", {"operationId": "weaviate.live"}, "weaviate.live", "well-known"),
        ("/", "get", {"operationId": "weaviate.root"}, "weaviate.root", "meta"),
        (
            "/.well-known/openid-configuration",
            "get",
            {"tags": ["well-known"]},
            "well-known.openid-configuration",
            "well-known",
        ),
        ("/a/{id}", "post", {}, "a.id.post", "a"),
        ("/", "get", {}, "get", "meta"),
    ],
)
def test_every_operation_has_an_id_and_one_tag(path, method, given, identifier, tag):
    document = canonical(swagger({path: {method: given | {"responses": {"200": {"description": ""}}}}}))

    found = document["paths"][path][method]
    assert (found["operationId"], found["tags"]) == (identifier, [tag])


def test_an_answer_to_head_has_no_body():
    document = canonical(swagger({"/things": {"head": operation(schema={"type": "string"})}}))

    assert document["paths"]["/things"]["head"]["responses"] == {"200": {"description": ""}}


def test_parameters_are_in_order_wherever_they_are_declared():
    parameters = [{"$ref": "#/parameters/Z"}, {"in": "query", "name": "b", "type": "string"}]
    shared = {"Z": {"in": "query", "name": "a", "type": "string"}}

    document = canonical(swagger({"/things": {"get": operation(parameters=parameters)}}, parameters=shared))

    assert [item.get("name") for item in document["paths"]["/things"]["get"]["parameters"]] == [None, "b"]


def test_a_dangling_reference_is_told_with_its_place():
    document = swagger(definitions={"Thing": {"properties": {"other": {"$ref": "#/definitions/Gone"}}}})

    with pytest.raises(CodegenError, match="#/components/schemas/Gone has no target") as caught:
        canonical(document)

    assert caught.value.where == "/components/schemas/Thing/properties/other/$ref"


def test_a_dangling_reference_to_a_parameter_is_told_with_its_place():
    document = swagger({"/things": {"get": operation(parameters=[{"$ref": "#/parameters/Gone"}])}})

    with pytest.raises(CodegenError, match="has no target") as caught:
        canonical(document)

    assert caught.value.where == "/paths/~1things/get/parameters/0/$ref"


def test_an_enumeration_of_numbers_is_refused():
    with pytest.raises(CodegenError) as caught:
        canonical(swagger(definitions={"Thing": {"type": "integer", "enum": [1, 2]}}))

    assert caught.value.where == "/components/schemas/Thing/enum"


@pytest.mark.parametrize("version", VERSIONS)
def test_a_canonical_document_stays_as_it_is(version):
    document = snapshot(version)

    assert canonical(document) == document
    assert dumps(document).encode() == dumps(canonical(document)).encode()


@pytest.mark.parametrize("version", VERSIONS)
def test_a_snapshot_holds_facts_only(version):
    def prose(node, names):
        if isinstance(node, dict):
            for key, value in node.items():
                if key in {"summary", "example", "externalDocs", "default"} and not names:
                    yield key
                if key == "description" and not names and value:
                    yield value
                yield from prose(value, names=key == "properties")
        elif isinstance(node, list):
            for value in node:
                yield from prose(value, names=False)

    assert list(prose(snapshot(version), names=False)) == []


def shuffled(node, chance):
    """The same document with the members of its objects, and of the lists that are sets, in another order."""
    if isinstance(node, dict):
        keys = list(node)
        chance.shuffle(keys)
        return {
            key: chance.sample(node[key], len(node[key]))
            if key in {"enum", "required"} and isinstance(node[key], list)
            else shuffled(node[key], chance)
            for key in keys
        }
    return [shuffled(item, chance) for item in node] if isinstance(node, list) else node


RICH = swagger(
    {
        "/things": {
            "get": operation(
                "things.get", parameters=[{"in": "query", "name": name, "type": "string"} for name in "cab"]
            )
        },
        "/other": {
            "get": operation("other.get"),
            "delete": operation("other.delete", schema={"$ref": "#/definitions/Thing"}),
        },
    },
    {
        "Thing": {
            "type": "object",
            "required": ["b", "a", "c"],
            "properties": {name: {"type": "string", "enum": ["z", "y", "x"]} for name in "cabde"},
        }
    },
)


@pytest.mark.parametrize("seed", range(5))
def test_the_order_of_the_source_does_not_matter(seed):
    assert dumps(canonical(shuffled(RICH, random.Random(seed)))) == dumps(canonical(RICH))


def test_the_order_of_parameters_does_not_matter():
    other = json.loads(json.dumps(RICH))
    other["paths"]["/things"]["get"]["parameters"].reverse()

    assert dumps(canonical(other)) == dumps(canonical(RICH))


def test_what_servers_send_beyond_their_document_is_added():
    document = canonical(swagger())

    assert document["components"]["schemas"]["ErrorResponse"]["properties"]["message"] == {"type": "string"}


@pytest.mark.parametrize(
    ("version", "added"),
    [
        ("1.37.14", False),
        ("1.38.0-rc.0", False),
        ("1.38.0", True),
        ("1.38.1", True),
        ("1.40.0-dev", True),
        ("2.0.0", True),
    ],
)
def test_an_addition_is_made_from_its_version_on(version, added):
    definitions = {"ReplicationConfig": {"type": "object", "properties": {"factor": {"type": "integer"}}}}

    document = canonical(swagger(definitions=definitions, info={"title": "Weaviate", "version": version}))

    assert ("asyncEnabled" in document["components"]["schemas"]["ReplicationConfig"]["properties"]) is added


@pytest.mark.parametrize(
    ("definitions", "message"),
    [
        ({"ErrorResponse": {"type": "object"}}, "ErrorResponse is missing"),
        (
            {"ErrorResponse": {"properties": {"code": {"type": "integer"}}}},
            "ErrorResponse already has the property 'code'",
        ),
    ],
)
def test_an_addition_whose_target_changed_stops_the_run(definitions, message):
    with pytest.raises(CodegenError, match=message) as caught:
        canonical(swagger(definitions=definitions))

    assert "patches.py" in caught.value.message
    assert caught.value.where == "/components/schemas/ErrorResponse/properties"


def test_every_addition_says_why():
    assert all(patch.why for patch in patches.PATCHES)
