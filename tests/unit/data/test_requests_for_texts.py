"""The requests of `iterate(properties=...)`, and those of the check before a write by a text."""

from uuid import UUID

import httpx
import pytest

import weaviate
from tests.support.stand_ins import NO_MESSAGES, URL, ScriptedLocalMode, client_by
from weaviate.exceptions import QueryValueError
from weaviate.local.server_settings import Settings

A_PDF = {"path": ["source"], "operator": "Equal", "valueText": "a.pdf"}


def filled(tokenization, sources, **config):
    recorder = ScriptedLocalMode()
    client = weaviate.Client(URL, transport=recorder, additional_config=weaviate.Config(**config))
    source = {"name": "source", "dataType": ["text"], "tokenization": tokenization}
    client.schema.create_class({"class": "File", "properties": [source, {"name": "body", "dataType": ["text"]}]})
    rows = [{"id": UUID(int=number), "source": each, "body": "unwanted"} for number, each in enumerate(sources)]
    client.batch.import_objects(rows, "File")
    recorder.exchanges.clear()
    return client, recorder.exchanges


@pytest.mark.parametrize("options", [{}, {"where": A_PDF, "exact": True}], ids=["all", "exact"])
def test_only_the_chosen_properties_are_transferred(options):
    client, exchanges = filled("word", ["a.pdf"] * 5, query_api="search")

    found = list(client.data_object.iterate("File", properties=["source"], batch_size=2, **options))

    assert [each["id"] for each in found] == [str(UUID(int=number)) for number in range(5)]
    assert not any(b"unwanted" in response.content for _, response in exchanges)


def test_deletions_by_a_field_read_only_the_class_and_only_once():
    client, exchanges = filled("field", ["a.pdf", "b.pdf"], query_api="graphql")
    client.schema.create_class({"class": "Other"})  # which outdates what the import has read
    exchanges.clear()

    for _ in range(2):
        client.batch.delete_objects("File", A_PDF, dry_run=True)

    assert [request.method for request, _ in exchanges] == ["GET", "DELETE", "DELETE"]


def test_each_request_of_a_repeated_deletion_reads_the_class_anew():
    recorder = ScriptedLocalMode(settings=Settings(maximum_results=2))
    client = weaviate.Client(URL, transport=recorder, additional_config=NO_MESSAGES)
    client.schema.create_class({"class": "File", "invertedIndexConfig": {"indexNullState": True}})
    client.batch.import_objects([{"source": "a.pdf", "page": number} for number in range(3)], "File")
    recorder.requests.clear()

    client.batch.delete_objects("File", {"path": ["source"], "operator": "IsNull", "valueBoolean": False}, all=True)

    assert [request.method for request in recorder.requests] == ["GET", "DELETE", "GET", "DELETE"]


def on_source(operator, value):
    return A_PDF | {"operator": operator, "valueText": value}


@pytest.mark.parametrize(
    ("where", "number"),
    [(on_source("Equal", "draft one"), 101), (on_source("Like", "draft*"), 102), (on_source("Like", "*draft*"), 0)],
    ids=["a sample and an aggregate", "a sample and both ends", "letters within a word"],
)
def test_a_dry_run_reads_few_of_many_texts(where, number):
    client, exchanges = filled("word", ["draft one"] * 300)

    assert client.batch.delete_objects("File", where, dry_run=True)["results"]["matches"] == 300

    assert sum(response.content.count(b"draft one") for _, response in exchanges[:-1]) == number


def test_the_texts_of_a_suffix_are_read_in_one_page_and_without_the_star():
    client, exchanges = filled("word", [f"p{number}.pdf" for number in range(1100)], query_api="graphql")

    assert client.batch.delete_objects("File", on_source("Like", "*.pdf"), dry_run=True)["results"]["matches"] == 1100

    _sample, _count, page = (request.content for request, _ in exchanges if request.target == "/v1/graphql")
    assert b"pdf" in page
    assert b"*" not in page


@pytest.mark.parametrize("query_api", ["auto", "graphql"])
def test_a_small_deletion_by_words_takes_one_query_more_than_one_by_a_field(query_api):
    def requests(tokenization):
        client, exchanges = filled(tokenization, ["a.pdf", "notes.txt"], query_api=query_api)
        assert client.batch.delete_objects("File", A_PDF)["results"]["successful"] == 1
        return len(exchanges)

    assert requests("word") == requests("field") + 1


@pytest.mark.parametrize("status", [404, 500])
def test_a_deletion_that_can_t_be_checked_needs_exact_false(status):
    deleted = {"results": {"matches": 1, "successful": 1}}

    def respond(request):
        return httpx.Response(200, json=deleted) if request.method == "DELETE" else httpx.Response(status)

    client, _ = client_by(respond)

    with pytest.raises(QueryValueError, match=r"can't check which objects of File .* pass exact=False"):
        client.batch.delete_objects("File", A_PDF)
    assert client.batch.delete_objects("File", A_PDF, exact=False) == deleted
