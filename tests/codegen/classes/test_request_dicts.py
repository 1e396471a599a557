"""A service takes `ArticleWhere` and `ArticleSort` in a request, with today's module and that of the last release."""

import json
import re
from typing import Annotated, get_args

import pytest
from fastapi import FastAPI, Query
from fastapi.testclient import TestClient
from pydantic import BaseModel, TypeAdapter, ValidationError
from weaviate_codegen.cli import main

import weaviate
from tests.releases.releases import LAST
from tests.support.paths import ROOT
from tests.support.tools import generated_module, load_module

SCHEMA = ROOT / "tests" / "releases" / "library.schema.json"
NOON = "2026-01-01T12:00:00Z"
LONG = {"path": ["wordCount"], "operator": "GreaterThan", "valueInt": 100}
BY_RACHEL = {"path": ["hasAuthors", "Author", "name"], "operator": "Equal", "valueText": "Rachel"}


@pytest.fixture(scope="module", params=["released", "--client", "--strict"])
def library(request, tmp_path_factory):
    if request.param.startswith("--"):
        file = tmp_path_factory.mktemp("generated") / "library.py"
        main(["classes", request.param, "--schema", str(SCHEMA), "--out", str(file)])
    else:
        file = LAST / "library.py"
    return load_module(file, "library_of_a_service")


@pytest.fixture(scope="module")
def service(library):
    client = weaviate.Client(":memory:")
    client.schema.create(str(SCHEMA))
    for title, words in ("Tides", 300), ("Waves", 200), ("Foam", 5):
        client.data_object.create({"title": title, "wordCount": words}, "Article")
    app = FastAPI()

    class Search(BaseModel):
        where: library.ArticleWhere | None = None
        sort: list[library.ArticleSort]

    @app.post("/search")
    def search(search: Search):
        query = client.query.get("Article", ["title"]).with_where(search.where).with_sort(search.sort)
        return [row["title"] for row in query.do()["data"]["Get"]["Article"]]

    @app.post("/echo")
    def echo(where: library.ArticleWhere) -> library.ArticleWhere:
        return where

    with client:
        yield TestClient(app)


def test_a_filter_and_a_sort_from_a_request_work_in_a_query(service):
    where = {"operator": "Or", "operands": [LONG, BY_RACHEL]}

    assert service.post("/search", json={"where": where, "sort": [{"path": ["wordCount"]}]}).json() == [
        "Waves",
        "Tides",
    ]
    assert service.post("/echo", json=where).json() == where


def test_a_wrong_filter_is_the_fault_of_the_request(service):
    response = service.post("/search", json={"where": LONG | {"path": ["wordCont"]}, "sort": []})

    (error,) = response.json()["detail"]
    assert (response.status_code, error["loc"]) == (422, ["body", "where"])
    assert "has no property wordCont" in error["msg"]


def test_the_openapi_document_describes_them(service):
    schemas = service.get("/openapi.json").json()["components"]["schemas"]

    where = schemas["ArticleWhere-Input"]
    assert where["anyOf"][-1]["properties"]["operands"]["items"] == {"$ref": "#/components/schemas/ArticleWhere-Input"}
    assert "hasAuthors (reference): Who wrote it." in where["description"]
    assert 'title (text of words): The "title"' in schemas["ArticleSort"]["description"]
    assert schemas["ArticleSort"]["properties"]["order"]["enum"] == ["asc", "desc"]


@pytest.mark.parametrize(
    "where",
    [
        {"path": ["len(title)"], "operator": "LessThan", "valueInt": 5},
        {"path": ["_creationTimeUnix"], "operator": "GreaterThan", "valueDate": "2026-01-01T00:00:00Z"},
        {"path": ["tags"], "operator": "ContainsAny", "valueTextArray": ["sea"]},
        {"path": "rating", "operator": "IsNull", "valueBoolean": True},
        {"operator": "Not", "operands": [BY_RACHEL]},
        {"path": ["title"], "operator": "ContainsAny", "valueText": ["the", "sea"]},
        {"path": ["title"], "operator": "Like", "valueText": "the"},
        {"path": ["isbn"], "operator": "Equal", "valueText": "the"},
        {"path": ["details.pages"], "operator": "Equal", "valueInt": 1},
    ],
)
def test_a_right_filter_passes_unchanged(library, where):
    assert TypeAdapter(library.ArticleWhere).validate_json(json.dumps(where)) == where


@pytest.mark.parametrize(
    ("given", "returned"),
    [
        ({"path": ["word_count"], "valueInt": 1}, {"path": ["wordCount"], "valueInt": 1}),
        (BY_RACHEL | {"path": ["has_authors", "Author", "name"]}, BY_RACHEL),
        ({"path": ["len(has_authors)"], "valueNumber": 2.0}, {"path": ["len(hasAuthors)"], "valueInt": 2}),
        ({"path": ["additional", "id"], "valueText": "a"}, {"path": ["id"], "valueText": "a"}),
        ({"path": "creation_time", "valueText": NOON}, {"path": ["_creationTimeUnix"], "valueDate": NOON}),
    ],
)
def test_a_filter_is_returned_with_the_names_and_keys_of_the_server(library, given, returned):
    where = {"operator": "Not", "operands": [given | {"operator": "Equal"}]}

    assert TypeAdapter(library.ArticleWhere).validate_python(where)["operands"] == [returned | {"operator": "Equal"}]


def test_a_sort_takes_the_names_of_results(library):
    assert TypeAdapter(library.ArticleSort).validate_python({"path": ["word_count"]}) == {"path": ["wordCount"]}


def test_property_names_can_be_query_parameters(library):
    app = FastAPI()

    @app.get("/")
    def echo(first: library.ArticleProperty, more: Annotated[list[library.ArticleProperty], Query()]):
        return [first, *more]

    assert TestClient(app).get("/?first=title&more=tags").json() == ["title", "tags"]


@pytest.mark.parametrize("library", ["released", "--client"], indirect=True)
def test_a_program_with_a_stub_can_list_the_property_names(library):
    assert get_args(library.AuthorProperty) == ("born", "name")


def nested(depth):
    where = LONG
    for _ in range(depth):
        where = {"operator": "And", "operands": [where]}
    return where


@pytest.mark.parametrize(
    ("name", "content", "message"),
    [
        ("ArticleWhere", [LONG], "valid dictionary"),
        ("ArticleWhere", {}, "needs the key 'operator'"),
        ("ArticleWhere", LONG | {"operator": "Above"}, "is 'Above'"),
        ("ArticleWhere", LONG | {"limit": 3}, "has no key 'limit': its keys are [^`]*$"),
        ("ArticleWhere", LONG | {"valueInt": "many"}, "must be int"),
        ("ArticleWhere", LONG | {"path": ["title"]}, "takes valueText, not valueInt"),
        ("ArticleWhere", {"operator": "And", "operands": [LONG, 1]}, r"operands\[1\] must be a dict"),
        ("ArticleWhere", BY_RACHEL | {"path": ["hasAuthors", "Author", "age"]}, "Author has no property age"),
        ("ArticleWhere", nested(2_000), "nested too deeply"),
        ("ArticleWhere", LONG | {"path": ["zzz"]}, "the properties of Article are .*wordCount"),
        ("ArticleWhere", LONG | {"valueInt": [1, 2]}, "give one value, or use ContainsAny"),
        ("ArticleWhere", LONG | {"operator": "ContainsAny"}, "put the value in a list"),
        ("ArticleWhere", LONG | {"operator": "Like"}, "Like is for texts.*use one of Equal"),
        ("ArticleWhere", LONG | {"path": ["len(rating)"]}, "has no length"),
        ("ArticleWhere", LONG | {"path": ["details"]}, "filters can't compare"),
        ("ArticleWhere", {"operator": "Not", "operands": [LONG, LONG]}, "combine them with And or Or"),
        ("ArticleWhere", {"operator": "Equal", "operands": [LONG]}, "use And or Or"),
        ("ArticleWhere", BY_RACHEL | {"valueText": "The"}, "one word that is not a stopword"),
        ("ArticleWhere", BY_RACHEL | {"path": ["hasAuthors.name"]}, "A path through a reference is"),
        ("ArticleWhere", BY_RACHEL | {"path": ["rating", "Author", "name"]}, "rating is not a reference"),
        ("AuthorWhere", {"path": ["name"], "operator": "IsNull", "valueBoolean": True}, "no index for IsNull"),
        ("AuthorWhere", LONG | {"path": ["len(name)"]}, "no index for len"),
        ("ArticleProperty", "has_authors", "should be .*'wordCount'"),
        ("ArticleSort", {"path": ["tags[0]"]}, "did you mean 'tags'"),
        ("ArticleSort", {"order": "asc"}, "needs the key 'path'"),
        ("ArticleSort", {"path": ["title"], "order": "up"}, "is 'up'"),
        ("ArticleSort", {"path": ["hasAuthors"]}, "don't sort by uuids or references"),
    ],
)
def test_a_wrong_one_is_a_validation_error(library, name, content, message):
    with pytest.raises(ValidationError) as caught:
        TypeAdapter(getattr(library, name)).validate_python(content)

    assert re.search(message, caught.value.errors()[0]["msg"])


def test_a_path_can_lead_to_a_class_that_the_module_lacks(tmp_path):
    article = {"class": "Article", "properties": [{"name": "hasAuthors", "dataType": ["Author"]}]}
    made = generated_module(tmp_path / "made.py", {"classes": [article]}, "--client")

    where = TypeAdapter(made.ArticleWhere)

    assert where.validate_python(BY_RACHEL) == BY_RACHEL
