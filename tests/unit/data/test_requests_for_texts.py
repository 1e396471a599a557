"""The requests of `iterate(properties=...)`, and those of the warning before a write by a text."""

import warnings
from uuid import UUID

import httpx
import pytest

import weaviate
from tests.support.stand_ins import NO_MESSAGES, URL, ScriptedLocalMode, client_by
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


@pytest.mark.parametrize("operator", ["Equal", "Like"])
def test_the_warning_reads_only_a_sample_of_long_texts(operator):
    text = "draft " + "x" * 2000
    client, exchanges = filled("word", [text] * 300)
    where = {"path": ["source"], "operator": operator, "valueText": "draft" if operator == "Equal" else "*draft*"}

    with warnings.catch_warnings(action="ignore"):
        assert client.batch.delete_objects("File", where)["results"]["successful"] == 300

    assert sum(response.content.count(text.encode()) for _, response in exchanges) == 100


def test_the_sample_of_short_texts_is_larger():
    client, _ = filled("word", ["a.pdf"] * 300 + ["b.pdf"])

    with pytest.warns(UserWarning, match="also matches objects whose source is 'b.pdf'"):
        client.batch.delete_objects("File", A_PDF, dry_run=True)


def test_a_deletion_by_words_warns_once_and_deletes_as_in_v3():
    client, _ = filled("word", ["a.pdf", "b.pdf", "c.pdf"])

    with warnings.catch_warnings(record=True, action="always") as caught:
        answer = client.batch.delete_objects("File", A_PDF, all=True)

    assert (len(caught), answer["results"]["successful"]) == (1, 3)


@pytest.mark.parametrize("status", [404, 500])
def test_a_deletion_gets_no_warning_if_its_class_can_t_be_read(status):
    deleted = {"results": {"matches": 1, "successful": 1}}

    def respond(request):
        return httpx.Response(200, json=deleted) if request.method == "DELETE" else httpx.Response(status)

    client, _ = client_by(respond)

    assert client.batch.delete_objects("File", A_PDF) == deleted
