"""WEAVIATE_TYPED_ACCEPT has the words of `accept=`, for the clients that libraries make."""

import asyncio

import pytest

import weaviate
from weaviate.exceptions import QueryValueError

VARIABLE = "WEAVIATE_TYPED_ACCEPT"
HUGE = {"size": 2**53 + 1}
FILE = {"class": "File", "properties": [{"name": "name", "dataType": ["text"]}, {"name": "size", "dataType": ["int"]}]}
MANUAL = {"path": ["name"], "operator": "Equal", "valueText": "manual.pdf"}
WRITES = {
    "delete": lambda client, **exact: client.batch.delete_objects("File", MANUAL, **exact),
    "update": lambda client, **exact: client.batch.update_objects("File", {"name": "old"}, where=MANUAL, **exact),
}


def client_with_files():
    client = weaviate.Client(":memory:")
    client.schema.create_class(FILE)
    for name in "manual.pdf", "manual (1).pdf", "notes.txt":
        client.data_object.create({"name": name}, "File")
    return client


def untouched(client):
    return {each["properties"].get("name") for each in client.data_object.get(class_name="File")["objects"]} - {"old"}


def test_the_variable_is_read_when_a_client_is_made(monkeypatch):
    earlier = client_with_files()
    monkeypatch.setenv(VARIABLE, "blank-text, rounded-integer")
    later = client_with_files()
    monkeypatch.delenv(VARIABLE)

    with pytest.raises(ValueError, match="rounded-integer"):
        earlier.data_object.create(HUGE, "File")
    for client in later, later.with_options(accept=["far-date"]):
        uuid = client.data_object.create(HUGE, "File")
        assert client.data_object.get_by_id(uuid, class_name="File")["properties"] == {"size": 2**53}


def test_the_asyncio_client_reads_it_too(monkeypatch):
    monkeypatch.setenv(VARIABLE, "rounded-integer")

    async def stored():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.schema.create_class(FILE)
            return await client.data_object.get_by_id(await client.data_object.create(HUGE, "File"), class_name="File")

    assert asyncio.run(stored())["properties"] == {"size": 2**53}


def test_an_unknown_word_is_an_error(monkeypatch):
    monkeypatch.setenv(VARIABLE, "far-date,far-dates")

    with pytest.raises(ValueError, match=f"{VARIABLE} takes .*by-words.*'far-dates' was given"):
        weaviate.Client(":memory:")


@pytest.mark.parametrize("write", WRITES)
def test_the_refusal_names_the_word_for_exact_false(monkeypatch, write):
    with pytest.raises(QueryValueError, match=f"{VARIABLE}=by-words"):
        WRITES[write](client_with_files())
    by_option = client_with_files().with_options(accept=["by-words"])
    monkeypatch.setenv(VARIABLE, "by-words")

    for client in by_option, client_with_files():
        WRITES[write](client)
        assert untouched(client) == {"notes.txt"}


@pytest.mark.parametrize("write", WRITES)
def test_an_explicit_exact_wins(monkeypatch, write):
    monkeypatch.setenv(VARIABLE, "by-words")
    client = client_with_files()

    WRITES[write](client, exact=True)

    assert untouched(client) == {"manual (1).pdf", "notes.txt"}
