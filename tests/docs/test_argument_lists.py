"""The docstring of an everyday call has one entry for each argument, with its default."""

import asyncio
import inspect
import json
import re
from operator import attrgetter

import pytest

import weaviate
from weaviate._core.arguments import REQUIRED
from weaviate.classes.expressions import Comparable, ListExpression
from weaviate.classes.queries import TypedGet
from weaviate.classes.relations import ReferenceExpression
from weaviate.files.sources import FileOptions
from weaviate.gql.get import GetBuilder
from weaviate.gql.searches import HybridOptions, SearchOptions

CLAUSES = ["with_bm25", "with_hybrid", "with_limit", "with_near_vector", "with_offset", "with_sort", "with_where"]
CALLS_OF_A_CLIENT = [
    "batch.delete_objects",
    "batch.import_objects",
    "data_object.create",
    "data_object.delete",
    "data_object.get_by_id",
    "data_object.iterate",
    "data_object.replace",
    "data_object.update",
    "query.get",
    "schema.ensure",
    "with_options",
]
OTHER_METHODS = [
    *(getattr(query, clause) for query in (GetBuilder, TypedGet) for clause in CLAUSES),
    Comparable.contains_any,
    ListExpression.contains_any,
    ReferenceExpression.on,
]
OPTIONS = {"import_objects": FileOptions, "with_hybrid": HybridOptions, "with_near_vector": SearchOptions}
"""The keywords that a method takes as `**options`."""


def entries_of(docstring):
    """Return the name and the text of each item such as "* `limit`: 1 or more"."""
    items = re.findall(r"^\* `(\w+)`: (.*(?:\n  .*)*)", docstring, re.MULTILINE)
    return [(name, " ".join(text.split())) for name, text in items]


def defaults_of(method):
    """Return the default of each argument. It is None for the keywords in `**options`."""
    defaults = {name: each.default for name, each in inspect.signature(method).parameters.items() if name != "self"}
    if "options" in defaults:
        del defaults["options"]
        defaults |= dict.fromkeys(OPTIONS[method.__name__].__annotations__)
    return defaults


def assert_arguments_are_explained(method):
    entries, defaults = entries_of(inspect.getdoc(method)), defaults_of(method)

    assert sorted(name for name, _ in entries) == sorted(defaults)
    for name, text in entries:
        default = defaults[name]
        if default is inspect.Parameter.empty or default is REQUIRED:
            assert "Default:" not in text, name
        elif default is None or default is ...:  # the entry says what happens without the argument
            assert "Default: " in text, name
        else:
            written = f'"{default}"' if isinstance(default, str) else default
            assert f"Default: {written}." in text, name


@pytest.mark.parametrize("call", CALLS_OF_A_CLIENT)
def test_a_call_of_a_client_explains_its_arguments(call):
    with weaviate.Client(":memory:") as client:
        assert_arguments_are_explained(attrgetter(call)(client))


@pytest.mark.parametrize("call", CALLS_OF_A_CLIENT)
def test_a_call_of_an_async_client_explains_its_arguments(call):
    async def check():
        async with weaviate.AsyncClient(":memory:") as client:
            assert_arguments_are_explained(attrgetter(call)(client))

    asyncio.run(check())


@pytest.mark.parametrize("method", OTHER_METHODS, ids=attrgetter("__qualname__"))
def test_a_clause_or_a_filter_explains_its_arguments(method):
    assert_arguments_are_explained(method)


@pytest.mark.parametrize(
    ("clause", "argument"),
    [
        ("with_bm25", "minimum_match"),
        ("with_bm25", "search_operator"),
        ("with_hybrid", "alpha"),
        ("with_hybrid", "combine"),
        ("with_hybrid", "fusion_type"),
        ("with_hybrid", "minimum_match"),
        ("with_hybrid", "search_operator"),
    ],
)
def test_a_default_that_the_server_chooses_changes_no_score(clause, argument):
    text = dict(entries_of(inspect.getdoc(getattr(GetBuilder, clause))))[argument]
    default = json.loads(re.search(r"Default: (\S+)\.( |$)", text)[1])
    index = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}
    vector_search = {"vector": [1.0, 0.2], "target": ["cover", "plot"]} if clause == "with_hybrid" else {}

    with weaviate.Client(":memory:") as client:
        client.schema.create_class({"class": "Book", "vectorConfig": {"cover": index, "plot": index}})
        for number, title in enumerate(["spring tides", "tides", "bread"]):
            client.data_object.create({"title": title}, "Book", vector={"cover": [number, 1.0], "plot": [1.0, number]})

        def scores(**given):
            query = client.query.get("Book", ["title"]).with_additional("score")
            return getattr(query, clause)("spring tides", **vector_search, **given).do()["data"]["Get"]["Book"]

        assert len(scores()) > 1
        assert scores(**{argument: default}) == scores()
