"""Create, read and delete classes."""

import copy
import json
import re
import types

import httpx
import pytest

import weaviate
from tests.support.stand_ins import client_by, client_of
from weaviate.exceptions import (
    ResponseCannotBeDecodedException,
    SchemaValidationException,
    UnexpectedStatusCodeException,
    WeaviateConnectionError,
)

OK = httpx.Response(200, json={})
ARTICLE = {
    "class": "Article",
    "description": "what somebody wrote",
    "vectorConfig": {"title": {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}},
    "properties": [
        {"name": "title", "dataType": ["text"], "indexRangeFilters": True},
        {"name": "meta", "dataType": ["object"], "nestedProperties": [{"name": "x", "dataType": ["int"]}]},
    ],
}


def test_a_class_is_sent_as_it_is_given():
    client, server = client_of(OK)

    assert client.schema.create_class(ARTICLE) is None

    assert server.lines == ["POST /v1/schema"]
    assert server.bodies == [ARTICLE]


def test_references_are_added_when_the_class_is_there():
    client, server = client_of(OK)
    reference = {"name": "cites", "dataType": ["Article", "book"], "description": "d"}

    client.schema.create_class({**ARTICLE, "class": "article", "properties": [*ARTICLE["properties"], reference]})

    assert server.lines == ["POST /v1/schema", "POST /v1/schema/Article/properties"]
    assert server.bodies == [ARTICLE, {**reference, "dataType": ["Article", "Book"]}]


def test_all_classes_come_before_all_references():
    client, server = client_of(OK)
    author = {"class": "Author", "properties": [{"name": "wrote", "dataType": ["Article"]}]}
    article = {
        "class": "Article",
        "properties": [{"name": "by", "dataType": ["Author"]}, {"name": "n", "dataType": ["int"]}],
    }

    client.schema.create({"classes": [author, article]})

    assert server.lines == [
        "POST /v1/schema",
        "POST /v1/schema",
        "POST /v1/schema/Author/properties",
        "POST /v1/schema/Article/properties",
    ]
    assert server.bodies == [
        {"class": "Author", "properties": []},
        {"class": "Article", "properties": [{"name": "n", "dataType": ["int"]}]},
        {"name": "wrote", "dataType": ["Article"]},
        {"name": "by", "dataType": ["Author"]},
    ]


def test_mappings_of_any_kind_are_taken():
    client, server = client_of(OK)

    client.schema.create_class(
        types.MappingProxyType({"class": "Article", "properties": ({"name": "n", "dataType": ("int",)},)})
    )

    assert server.bodies == [{"class": "Article", "properties": [{"name": "n", "dataType": ["int"]}]}]


@pytest.mark.parametrize("call", ["create_class", "create"])
def test_the_caller_s_definition_stays_as_it_is(call):
    client, _ = client_of(OK)
    definition = {
        "class": "article",
        "properties": [{"name": "by", "dataType": ["author"]}, {"name": "n", "dataType": "int"}],
    }
    given = definition if call == "create_class" else {"classes": [definition]}
    before = copy.deepcopy(given)

    getattr(client.schema, call)(given)

    assert given == before


@pytest.mark.parametrize(
    ("definition", "error"),
    [
        (None, TypeError),
        (["Article"], TypeError),
        ({}, KeyError),
        ({"class": 5}, TypeError),
        ({"class": ""}, ValueError),
        ({"class": "A", "properties": {"name": "x"}}, TypeError),
        ({"class": "A", "properties": ["x"]}, TypeError),
        ({"class": "A", "properties": [{"name": "x", "dataType": [5]}]}, TypeError),
        ({"class": "A", "properties": [{"name": "x", "dataType": [""]}]}, ValueError),
        ({"class": "A", "moduleConfig": {"weight": float("nan")}}, ValueError),
        ({"class": "A", "description": object()}, TypeError),
    ],
)
def test_a_bad_definition_is_refused_before_anything_is_sent(definition, error):
    client, server = client_of(OK)

    with pytest.raises(error):
        client.schema.create_class(definition)
    assert server.requests == []


def test_one_bad_class_keeps_all_of_a_schema_from_being_sent():
    client, server = client_of(OK)

    with pytest.raises(KeyError):
        client.schema.create({"classes": [ARTICLE, {"properties": []}]})
    assert server.requests == []


@pytest.mark.parametrize(
    ("schema", "message"),
    [({}, '"classes" is missing'), ({"class": "Article"}, "to create one class, call schema.create_class")],
)
def test_a_schema_needs_its_classes(schema, message):
    client, server = client_of(OK)

    with pytest.raises(KeyError, match=message):
        client.schema.create(schema)
    assert server.requests == []


MISSPELLED = {
    "class": "Article",
    "propertys": [],
    "multiTenancyConfig": {"enable": True},
    "properties": [
        {"name": "title", "dataType": ["text"], "tokenisation": "word"},
        {"name": "meta", "dataType": ["object"], "nestedProperties": [{"name": "x", "dataType": ["int"], "zzz": 1}]},
    ],
}


def test_all_misspelled_keys_are_named_and_nothing_is_sent():
    client, server = client_of(OK)

    with pytest.raises(ValueError, match="misspelled keys") as raised:
        client.schema.create_class(MISSPELLED)

    assert server.bodies == []
    assert str(raised.value).partition(": ")[2].partition(". ")[0].split("; ") == [
        "'enable' in multiTenancyConfig of class Article (did you mean 'enabled'?)",
        "'tokenisation' in property Article.title (did you mean 'tokenization'?)",
    ]


def test_other_unknown_keys_cause_a_warning_and_are_sent():
    client, server = client_of(OK)
    definition = {"class": "Article", "propertys": [], "properties": MISSPELLED["properties"][1:]}

    with pytest.warns(UserWarning, match="Unknown keys in the schema") as caught:
        client.schema.create_class(definition)

    assert server.bodies == [definition]
    assert str(caught[0].message).partition(": ")[2].partition(". ")[0].split("; ") == [
        "'propertys' in class Article (did you mean 'properties'?)",
        "'zzz' in property Article.meta.x",
    ]
    assert caught[0].filename == __file__


def test_unknown_keys_are_not_reported_without_validation():
    client, server = client_of(OK, additional_config=weaviate.Config(validation="off"))

    client.schema.create_class(MISSPELLED)

    assert server.bodies == [MISSPELLED]


def test_a_class_that_the_server_refuses():
    client, server = client_of(httpx.Response(422, json={"error": [{"message": "class name Article already exists"}]}))

    with pytest.raises(UnexpectedStatusCodeException, match="^Create class Article! .*422.*already exists") as caught:
        client.schema.create_class({**ARTICLE, "properties": [{"name": "by", "dataType": ["Author"]}]})

    assert caught.value.status_code == 422
    assert server.lines == ["POST /v1/schema", "GET /v1/schema"]


REFUSED = httpx.Response(422, json={"error": [{"message": "no class Author"}]})


def test_a_class_stays_if_the_server_refuses_a_reference_and_the_error_names_what_is_missing():
    client, server = client_of(OK, REFUSED)
    references = [{"name": "by", "dataType": ["Author"]}, {"name": "on", "dataType": ["Topic"]}]

    with pytest.raises(UnexpectedStatusCodeException) as caught:
        client.schema.create_class({"class": "Article", "properties": references})

    assert str(caught.value).startswith(
        "Add property by to class Article, which stays without the cross-references by, on! "
    )
    assert "no class Author" in str(caught.value)
    assert caught.value.status_code == 422
    assert server.lines == ["POST /v1/schema", "POST /v1/schema/Article/properties"]


def test_earlier_classes_stay_if_the_server_refuses_a_class_as_in_v3():
    client, server = client_of(OK, REFUSED)

    with pytest.raises(UnexpectedStatusCodeException, match="^Create class Journal!"):
        client.schema.create({"classes": [ARTICLE, {"class": "Journal"}]})

    assert server.lines == ["POST /v1/schema", "POST /v1/schema"]


def test_a_list_of_classes_is_not_one_class():
    client, _ = client_of()

    with pytest.raises(KeyError, match="to create several classes, call schema.create"):
        client.schema.create_class({"classes": [ARTICLE]})


@pytest.mark.parametrize(
    ("call", "line"),
    [
        (lambda schema: schema.exists("article"), "GET /v1/schema/Article"),
        (lambda schema: schema.get("article"), "GET /v1/schema/Article"),
        (lambda schema: schema.get(), "GET /v1/schema"),
    ],
)
def test_requests_without_a_body(call, line):
    client, server = client_of(OK)

    call(client.schema)

    assert server.lines == [line]
    assert server.bodies == [None]


def test_a_delete_asks_afterwards_if_the_name_is_an_alias():
    client, server = client_of(OK, httpx.Response(404), definition=httpx.Response(200, json={"class": "Article"}))

    client.schema.delete_class("article")

    assert server.lines == ["DELETE /v1/schema/Article", "GET /v1/aliases/Article"]
    assert server.bodies == [None, None]


@pytest.mark.parametrize("name", ["../meta", "A/B", "A?x=1", "A#b", "Ä", "A b", "1A"])
@pytest.mark.parametrize("call", ["delete_class", "exists", "get"])
def test_a_name_that_would_be_another_path_is_refused(call, name):
    client, server = client_of(OK)

    with pytest.raises(ValueError, match="className"):
        getattr(client.schema, call)(name)
    assert server.requests == []


@pytest.mark.parametrize("call", ["delete_class", "exists", "get"])
@pytest.mark.parametrize(("name", "error"), [("", ValueError), (5, TypeError), (["A"], TypeError)])
def test_a_class_is_named_by_text(call, name, error):
    client, server = client_of(OK)

    with pytest.raises(error, match="class_name"):
        getattr(client.schema, call)(name)
    assert server.requests == []


def test_get_returns_what_the_server_gave():
    given = {"classes": [{"class": "Article", "properties": None, "new": {"a": 1}}], "maintainer": ""}
    client, _ = client_of(httpx.Response(200, json=given))

    assert client.schema.get() == given
    assert client.schema.get("Article") == given


@pytest.mark.parametrize(("status", "there"), [(200, True), (404, False)])
def test_exists(status, there):
    client, _ = client_of(httpx.Response(status, json={}))

    assert client.schema.exists("Article") is there


def test_exists_needs_no_body():
    assert client_of(httpx.Response(200))[0].schema.exists("Article")


@pytest.mark.parametrize("status", [201, 204, 301, 400, 401, 403, 422, 500, 503])
@pytest.mark.parametrize(
    "call",
    [
        lambda schema: schema.create_class({"class": "A"}),
        lambda schema: schema.create({"classes": [{"class": "A"}]}),
        lambda schema: schema.delete_class("A"),
        lambda schema: schema.exists("A"),
    ],
    ids=["create_class", "create", "delete_class", "exists"],
)
def test_other_statuses_than_v3_s_raise(call, status):
    client, _ = client_of(httpx.Response(status, text="no"))

    with pytest.raises(UnexpectedStatusCodeException) as caught:
        call(client.schema)
    assert caught.value.status_code == status


def test_get_of_a_class_that_there_is_not():
    client, _ = client_of(httpx.Response(404))

    with pytest.raises(
        UnexpectedStatusCodeException, match="^Get class Article, which does not exist! Unexpected status"
    ):
        client.schema.get("Article")


@pytest.mark.parametrize("body", [b"", b"<html>", b"[]", b'{"classes":'])
def test_an_answer_that_is_no_schema(body):
    client, _ = client_of(httpx.Response(200, content=body))

    with pytest.raises(ResponseCannotBeDecodedException, match="^Get schema: "):
        client.schema.get()


@pytest.mark.parametrize(
    ("given", "deleted"),
    [
        ({"classes": [{"class": "A"}, {"class": "B"}]}, ["A", "B"]),
        ({"classes": []}, []),
        ({"classes": None}, []),
        ({}, []),
    ],
)
def test_delete_all(given, deleted):
    def handle(request):
        if request.url.path == "/v1/schema":
            return httpx.Response(200, json=given)
        return httpx.Response(200, json={"class": request.url.path.rpartition("/")[2]})

    client, server = client_by(handle)

    client.schema.delete_all()

    lines = [line for line in server.lines if not line.startswith(("GET /v1/aliases/", "GET /v1/schema/"))]
    assert lines == ["GET /v1/schema", *(f"DELETE /v1/schema/{name}" for name in deleted)]


def test_delete_all_stops_at_what_can_t_be_deleted():
    def handle(request):
        if request.method == "GET":
            return httpx.Response(200, json={"classes": [{"class": "A"}, {"class": "B"}]})
        return httpx.Response(403, json={"error": []})

    client, server = client_by(handle)

    with pytest.raises(UnexpectedStatusCodeException, match="^Delete class A! .*403"):
        client.schema.delete_all()
    assert [line for line in server.lines if line.startswith("DELETE")] == ["DELETE /v1/schema/A"]


def test_a_lost_connection_is_raised_and_nothing_more_is_sent():
    client, server = client_of(httpx.ReadError("reset"))

    with pytest.raises(WeaviateConnectionError, match="POST /schema"):
        client.schema.create({"classes": [{"class": "A"}, {"class": "B"}]})
    assert len(server.requests) == 1


def test_every_request_says_that_it_is_json():
    client, server = client_of(OK)

    client.schema.create_class(ARTICLE)
    client.schema.get()

    assert [request.headers["content-type"] for request in server.requests] == ["application/json"] * 2
    assert json.loads(server.requests[0].content) == ARTICLE


STORED = {
    "classes": [
        {"class": "Article", "properties": [{"name": "title", "dataType": ["text"]}, {"name": "author"}]},
        {"class": "Empty", "properties": None},
        {"class": "Bare"},
    ]
}


def one(name, *properties):
    return {"class": name, "properties": [{"name": item, "dataType": ["int"]} for item in properties]}


@pytest.mark.parametrize(
    ("wanted", "there"),
    [
        (one("Article", "title"), True),
        (one("Article", "Title"), True),
        (one("article", "author", "title"), True),
        (one("Article"), True),
        (one("Article", "words"), False),
        (one("Article", "title", "words"), False),
        (one("Empty"), True),
        (one("Empty", "title"), False),
        (one("Bare"), True),
        (one("Other"), False),
        ({"class": "Other"}, False),
        ({"classes": [one("Article", "title"), one("Empty")]}, True),
        ({"classes": [one("Article", "title"), one("Other")]}, False),
        ({"classes": []}, True),
    ],
)
def test_classes(wanted, there):
    client, server = client_of(httpx.Response(200, json=STORED))

    assert client.schema.contains(wanted) is there
    assert [line for line in server.lines if there or "/aliases/" not in line] == ["GET /v1/schema"]


@pytest.mark.parametrize(
    ("stored", "there"), [(STORED, True), ({"classes": []}, False), ({"classes": None}, False), ({}, False)]
)
def test_any_class_at_all(stored, there):
    client, _ = client_of(httpx.Response(200, json=stored))

    assert client.schema.contains() is there


def test_what_is_wanted_may_stand_in_a_file(tmp_path):
    client, _ = client_of(httpx.Response(200, json=STORED))
    file = tmp_path / "wanted.json"
    file.write_text(json.dumps({"classes": [one("Article", "title")]}))

    assert client.schema.contains(str(file)) is True


@pytest.mark.parametrize(
    ("wanted", "error"),
    [
        ({"properties": []}, SchemaValidationException),
        ({"classes": [{"properties": []}]}, SchemaValidationException),
        ({"class": "Article"}, KeyError),
        ({"class": "Article", "properties": [{}]}, KeyError),
        ({"class": 3, "properties": []}, TypeError),
        (3, TypeError),
        ([], TypeError),
        ("/no/such/file.json", ValueError),
    ],
)
def test_what_can_not_be_looked_for(wanted, error):
    client, _ = client_of(httpx.Response(200, json=STORED))

    with pytest.raises(error):
        client.schema.contains(wanted)


def test_a_schema_that_can_not_be_read():
    client, _ = client_of(httpx.Response(403, json={"error": []}))

    with pytest.raises(UnexpectedStatusCodeException):
        client.schema.contains()


@pytest.mark.parametrize(
    ("given", "correct"), [("str", "text"), ("float", "number"), ("bool[]", "boolean[]"), ("datetime", "date")]
)
def test_a_type_of_python_is_refused_with_the_data_type_to_use(client, given, correct):
    new = {"name": "new", "dataType": [given]}
    client.schema.create_class({"class": "Old"})

    with pytest.raises(SchemaValidationException, match=f"property new: .* use {re.escape(repr(correct))}"):
        client.schema.create_class({"class": "Article", "properties": [new]})
    with pytest.raises(SchemaValidationException, match=f"property new: .* use {re.escape(repr(correct))}"):
        client.schema.property.create("Old", new)

    assert not client.schema.exists("Article")


def test_a_class_may_have_the_name_of_a_python_type(client):
    reference = {"name": "to", "dataType": ["float"]}
    client.schema.create({"classes": [{"class": "Boat", "properties": [reference]}, {"class": "Float"}]})
    client.schema.create_class({"class": "Ship", "properties": [reference]})

    assert client.schema.get("Ship")["properties"][0]["dataType"] == ["Float"]
