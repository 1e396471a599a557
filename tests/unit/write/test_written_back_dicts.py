"""A dict that is read, edited and written back keeps its references and its own vectors as they were."""

from datetime import date
from enum import Enum
from uuid import UUID

import numpy as np
import pydantic
import pytest

from tests.support.definitions import ONE, THREE, TWO, declare, prop, stored
from tests.support.expiring_classes import typed
from tests.support.stand_ins import DisguisedLocalMode, answer
from weaviate.exceptions import UnexpectedStatusCodeException

VECTOR = [1.0, 2.0]
POST = [
    prop("title", "text"),
    prop("tags", "text[]"),
    prop("likes", "int"),
    prop("seen", "date"),
    prop("owner", "uuid"),
    prop("authors", "Writer"),
    prop("cover", "blob"),
    declare("links", "object[]", prop("href", "text")),
]


def link(uuid):
    return {"beacon": f"weaviate://localhost/Writer/{uuid}"}


@pytest.fixture
def server():
    return DisguisedLocalMode()


@pytest.fixture
def client(server):
    client = server.client(retry=None)
    client.schema.create_class({"class": "Writer", "vectorizer": "none"})
    client.schema.create_class({"class": "Post", "vectorizer": "none", "properties": POST})
    for uuid in TWO, THREE:
        client.data_object.create({}, "Writer", uuid)
    values = {"title": "Tides", "likes": 1, "seen": "2026-01-01T00:00:00Z", "owner": TWO, "authors": [link(TWO)]}
    client.data_object.create(values, "Post", ONE, VECTOR)
    return client


def read(client, uuid=ONE):
    return client.data_object.get_by_id(uuid, class_name="Post")["properties"]


def authors(client, uuid=ONE):
    return [each["beacon"][-36:] for each in read(client, uuid)["authors"]]


def vector(client):
    return stored(client, "Post", "vector")[ONE] or None


@pytest.mark.parametrize("container", [list, tuple])
def test_edits_do_not_double_the_references(client, container):
    for likes in 2, 3:
        values = read(client)
        client.data_object.update(values | {"likes": likes, "authors": container(values["authors"])}, "Post", ONE)

    assert (read(client)["likes"], authors(client)) == (3, [TWO])


def test_a_reference_beside_those_that_were_read_is_appended(client):
    values = read(client)
    values["authors"].append(link(THREE))

    client.data_object.update(values, "Post", ONE)

    assert authors(client) == [TWO, THREE]
    assert len(values["authors"]) == 2


def test_a_reference_that_the_program_adds_again_is_appended(client):
    client.data_object.update({"authors": [*read(client)["authors"], link(TWO)]}, "Post", ONE)

    assert authors(client) == [TWO, TWO]


def test_a_property_without_a_new_reference_is_not_sent(server, client):
    client.data_object.update(read(client), "Post", ONE)

    (patch,) = [each for each in server.requests if each.method == "PATCH"]
    assert b"authors" not in patch.content


@pytest.mark.parametrize("change", [{"tags": []}, {"tags": ["moon"]}, {"links": [{"href": "/v1/objects/"}]}], ids=str)
def test_another_list_beside_the_references_is_replaced(client, change):
    client.data_object.update({"tags": ["sea"], "links": [{"href": "/v1/objects/"}, {"href": "/"}]}, "Post", ONE)

    client.data_object.update(read(client) | change, "Post", ONE)

    assert (read(client).items() >= change.items(), authors(client)) == (True, [TWO])


def test_the_references_of_another_object_are_appended(client):
    other = client.data_object.create({"authors": [link(THREE)]}, "Post")

    client.data_object.update(read(client), "Post", other)

    assert authors(client, other) == [THREE, TWO]


def test_an_update_with_a_new_reference_is_one_request(server, client):
    server.requests.clear()

    client.data_object.update({"authors": [link(THREE)]}, "Post", ONE)

    assert [each.method for each in server.requests] == ["PATCH"]
    assert authors(client) == [TWO, THREE]


@pytest.mark.parametrize("change", [{"likes": 2}, {"seen": "2027-01-01T00:00:00Z"}, {"owner": THREE}], ids=str)
def test_a_replacement_keeps_the_own_vector(client, change):
    client.data_object.replace(read(client) | change, "Post", ONE)

    assert (read(client).items() >= change.items(), vector(client)) == (True, VECTOR)


@pytest.mark.parametrize(
    "values",
    [
        {"title": UUID(TWO)},
        {"title": date(2026, 1, 1)},
        {"title": Enum("Topic", {"TIDES": "tides"}).TIDES},
        {"tags": np.array(["sea", "moon"])},
    ],
    ids=["uuid", "date", "enum", "array"],
)
def test_a_value_that_is_sent_as_the_stored_text_keeps_the_own_vector(client, values):
    client.data_object.replace(values, "Post", ONE, VECTOR)

    client.data_object.replace(values | {"likes": 2}, "Post", ONE)

    assert (read(client)["likes"], vector(client)) == (2, VECTOR)


@pytest.mark.parametrize("values", [{"title": "Waves"}, {"Title": "Waves"}, {"title": None}, {"likes": 2}], ids=str)
def test_a_new_or_removed_text_neither_keeps_nor_erases_the_vector_unasked(client, values):
    with pytest.raises(ValueError, match=r"would erase its vector.*vector=\[\] for none"):
        client.data_object.replace(values, "Post", ONE)
    assert (read(client)["title"], vector(client)) == ("Tides", VECTOR)

    client.with_options(accept=["erased-vector"]).data_object.replace(values, "Post", ONE)
    assert vector(client) is None


@pytest.mark.parametrize("change", [{"title": "Waves"}, {"cover": "d2F2ZXM="}], ids=str)
def test_a_new_text_or_blob_is_noticed_behind_a_number(client, change):
    values = {"likes": 1, "title": "Tides", "cover": "dGlkZXM="}
    client.data_object.create(values, "Post", TWO, VECTOR)

    with pytest.raises(ValueError, match="would erase its vector"):
        client.data_object.replace(values | change, "Post", TWO)


def test_the_removal_of_an_empty_text_keeps_the_own_vector(client):
    client.data_object.update({"title": ""}, "Post", ONE)

    client.data_object.replace({"likes": 2}, "Post", ONE)

    assert (read(client), vector(client)) == ({"likes": 2}, VECTOR)


def test_a_number_that_another_program_has_added_to_the_class_keeps_the_own_vector(server, client):
    client.data_object.replace(read(client), "Post", ONE)
    server.client().data_object.update({"views": 1}, "Post", ONE)

    client.data_object.replace(read(client) | {"views": 2}, "Post", ONE)

    assert (read(client)["views"], vector(client)) == (2, VECTOR)


def test_a_vector_with_a_wrong_name_gets_the_error_of_the_server(client):
    with pytest.raises(UnexpectedStatusCodeException, match="typo"):
        client.data_object.replace({"title": "Waves"}, "Post", ONE, {"typo": VECTOR})

    assert (read(client)["title"], vector(client)) == ("Tides", VECTOR)


@pytest.mark.parametrize("given", [[], VECTOR, [3.0, 4.0]], ids=str)
def test_a_new_text_is_written_with_the_vector_that_is_given(client, given):
    client.data_object.replace(read(client) | {"title": "Waves"}, "Post", ONE, given)

    assert (read(client)["title"], vector(client)) == ("Waves", given or None)


Post = typed({"class": "Post", "vectorizer": "none", "properties": POST[:3]})


def as_model(values):
    return pydantic.create_model("Row", **{name: (object, value) for name, value in values.items()})()


@pytest.mark.parametrize("upsert", [False, True])
@pytest.mark.parametrize("make", [dict, as_model, lambda values: Post(**values)], ids=["dict", "model", "typed"])
class TestEachContainer:
    def test_it_keeps_the_own_vector_of_the_same_text(self, client, make, upsert):
        client.data_object.replace(make({"title": "Tides", "likes": 2}), Post, ONE, upsert=upsert)

        assert (read(client), vector(client)) == ({"title": "Tides", "likes": 2}, VECTOR)

    @pytest.mark.parametrize("values", [{"title": "Waves"}, {"title": None}, {"likes": 2}], ids=str)
    def test_it_needs_a_vector_for_another_text(self, client, make, upsert, values):
        item = make(values)
        with pytest.raises(ValueError, match="would erase its vector"):
            client.data_object.replace(item, Post, ONE, upsert=upsert)
        assert (read(client)["title"], vector(client)) == ("Tides", VECTOR)

        for given in [3.0, 4.0], []:
            client.data_object.replace(item, Post, ONE, given, upsert=upsert)
            assert (read(client).get("title"), vector(client)) == (values.get("title"), given or None)


def test_a_key_that_may_not_read_the_class_needs_a_vector_for_another_text(server, client):
    model = typed({"class": "Post", "properties": [prop("title", "text")]})
    server.answers = {"/v1/schema": answer(403)}

    with pytest.raises(ValueError, match="would erase its vector"):
        server.client().data_object.replace({"title": "Waves"}, model, ONE)


def test_without_repairs_a_typed_class_still_keeps_the_own_vector(client):
    client.with_options(repairs=False).data_object.replace({"title": "Tides", "likes": 2}, Post, ONE)

    assert (read(client)["likes"], vector(client)) == (2, VECTOR)


def test_without_repairs_a_replacement_by_the_name_of_the_class_is_one_request(server, client):
    server.requests.clear()

    client.with_options(repairs=False).data_object.replace({"title": "Waves"}, "Post", ONE)

    assert [each.method for each in server.requests] == ["PUT"]


def test_an_upsert_creates_a_built_object_without_a_vector(client):
    client.data_object.replace(Post(uuid=TWO, title="Waves"), upsert=True)

    assert read(client, TWO) == {"title": "Waves"}


def test_a_new_text_of_an_object_without_a_vector_is_written(client):
    uuid = client.data_object.create({"title": "Tides"}, "Post")

    client.data_object.replace({"title": "Waves"}, "Post", uuid)

    assert read(client, uuid) == {"title": "Waves"}


@pytest.mark.parametrize("given", [[], [3.0, 4.0]], ids=str)
def test_a_given_vector_is_written_without_a_read(server, client, given):
    values = read(client)
    server.requests.clear()

    client.data_object.replace(values, "Post", ONE, given)

    assert not any(each.method == "GET" and "/objects" in each.target for each in server.requests)
    assert vector(client) == (given or None)


def test_a_key_that_may_not_read_objects_still_replaces_one(server, client):
    server.answers = {"include=vector": answer(403)}

    client.data_object.replace({"likes": 2}, "Post", ONE)

    assert read(client) == {"likes": 2}
