"""An object that was read and is written back whole keeps its own vectors, and erases no value unasked."""

import pytest

import weaviate
from tests.support.definitions import TWO, stored, typed
from tests.support.tools import generated_module
from weaviate.exceptions import BatchError
from weaviate.util import generate_uuid5

TICKET = {"class": "Ticket", "vectorizer": "none", "properties": typed(key="text", longText="text", scan="blob")}
EMBEDDED = {"class": "Embedded", "vectorizer": "text2vec-openai", "properties": typed(key="text")}
FIRST = generate_uuid5("first", "Ticket")


@pytest.fixture
def desk(tmp_path):
    return generated_module(tmp_path / "desk.py", {"classes": [TICKET, EMBEDDED]})


@pytest.fixture
def client(client, desk):
    client.schema.ensure(TICKET)
    rows = [{"key": key, "longText": "Charged twice"} for key in ("first", "second")]
    client.batch.import_objects(rows, desk.Ticket, uuid="key", vector=[[1, 0], [1, 0]])
    return client


@pytest.fixture
def ticket(client, desk):
    return client.data_object.get_by_id(FIRST, class_name=desk.Ticket)


def overwrite(client, objects, vector=None):
    with client.batch as batch:
        for each in list(objects):
            batch.add_data_object(each, uuid=each.uuid, vector=vector)


def test_objects_that_were_read_without_their_vectors_keep_them(client, desk):
    overwrite(client, client.data_object.iterate(desk.Ticket))

    assert list(stored(client, "Ticket", "vector").values()) == [[1, 0], [1, 0]]


def test_a_selection_does_not_erase_the_other_properties(client, desk):
    before = stored(client, "Ticket")

    with pytest.raises((ValueError, BatchError), match="would erase longText"):
        overwrite(client, client.query.get(desk.Ticket, [desk.Ticket.key]).do(), vector=[0, 1])

    assert stored(client, "Ticket") == before


@pytest.mark.parametrize("options", [{}, {"if_exists": "skip"}])
def test_an_import_by_key_keeps_the_vector(client, desk, ticket, options):
    client.batch.import_objects([ticket], desk.Ticket, uuid=desk.Ticket.key, **options)

    assert stored(client, "Ticket", "vector")[FIRST] == [1, 0]


@pytest.mark.parametrize(("vector", "expected"), [([0, 1], [0, 1]), ([], None)])
def test_a_given_vector_wins_and_an_empty_one_removes_the_stored_one(client, ticket, vector, expected):
    overwrite(client, [ticket], vector=vector)

    assert client.data_object.get_by_id(FIRST, class_name="Ticket", with_vector=True).get("vector") == expected


def test_a_vectorizer_embeds_a_changed_text_again(desk):
    with weaviate.Client(":memory:", vectorizer=lambda texts: [[1, "second" in text] for text in texts]) as client:
        client.schema.ensure(EMBEDDED)
        client.data_object.create(desk.Embedded(key="first"), uuid=TWO)
        [read] = client.data_object.iterate(desk.Embedded, include=["vector"])
        read.key = "second"

        overwrite(client, [read])

        assert stored(client, "Embedded", "vector") == {TWO: [1, 1]}


def test_a_new_object_gets_no_vector_of_the_one_that_it_replaces(client, desk):
    with client.batch as batch:
        batch.add_data_object(desk.Ticket(uuid=FIRST, key="first"))

    assert not client.data_object.get_by_id(FIRST, class_name="Ticket", with_vector=True).get("vector")


def test_a_class_that_was_missing_a_moment_ago_keeps_its_vectors(desk):
    with weaviate.Client(":memory:") as client:
        with (
            client.batch as batch
        ):  # the length of a hash makes a rule look for the class, which auto-schema then creates
            batch.add_data_object({"key": "first", "longText": "0" * 64}, "Ticket", FIRST, [1, 0])

        overwrite(client, client.data_object.iterate(desk.Ticket))

        assert stored(client, "Ticket", "vector") == {FIRST: [1, 0]}


def test_an_object_that_never_had_a_vector_is_saved_without_a_warning(client, desk):
    uuid = client.data_object.create(desk.Ticket(key="third"))
    ticket = client.data_object.get_by_id(uuid, class_name=desk.Ticket)
    ticket.long_text = "Solved"

    overwrite(client, [ticket])

    assert stored(client, "Ticket")[uuid] == {"key": "third", "longText": "Solved"}


def test_results_that_lack_only_an_unused_blob_get_new_vectors_without_a_warning(client, desk):
    before = stored(client, "Ticket")

    overwrite(client, client.query.get(desk.Ticket).do(), vector=[0, 1])

    assert stored(client, "Ticket") == before
    assert stored(client, "Ticket", "vector")[FIRST] == [0, 1]


def test_an_object_whose_original_is_gone_needs_no_uuid(client, ticket):
    client.data_object.delete(ticket)

    with client.batch as batch:
        uuid = batch.add_data_object(ticket)

    assert stored(client, "Ticket")[uuid]["key"] == "first"


def test_update_objects_keeps_the_vector_and_the_unselected_properties(client, desk):
    hit = client.query.get(desk.Ticket, [desk.Ticket.key]).with_where(desk.Ticket.key == "first").first()
    hit.key = "renamed"

    client.batch.update_objects(desk.Ticket, [hit])

    assert stored(client, "Ticket")[FIRST] == {"key": "renamed", "longText": "Charged twice"}
    assert stored(client, "Ticket", "vector")[FIRST] == [1, 0]
