"""The example of the whole chain runs on a real server. Local mode has no OpenAPI document to generate from."""

import pytest

import weaviate
from tests.support.paths import ROOT
from tests.support.servers import NEWEST
from tests.support.tools import run_python

pytestmark = [pytest.mark.tools, pytest.mark.starts_server(NEWEST)]


def class_names(url):
    with weaviate.Client(url) as client:
        return {each["class"] for each in client.schema.get()["classes"]}


def test_the_builder_and_gql_get_the_same_answer_through_a_generated_package(server):
    url = server(NEWEST).url
    names_before = class_names(url)

    done = run_python("-W", "error", "-m", "examples.whole_chain", url, cwd=ROOT)

    assert done.returncode == 0, done.stderr
    model, text, from_builder, from_gql = done.stdout.splitlines()[-4:]
    assert "Queries: the server's GraphQL schema" in done.stderr
    assert model.startswith(f"model: Meta {NEWEST}.")
    assert text.startswith("query: {Get{Example_")
    assert (from_builder, from_gql) == ("do: [{'title': 'Tides'}]", "gql: [{'title': 'Tides'}]")
    assert class_names(url) == names_before
