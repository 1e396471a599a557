"""Which vectors a typed object brings along when an import or an upsert copies it."""

import pytest

from tests.server.text_model import MODULE, vector_of, vectors_of
from tests.support.client_fixtures import scripted_client
from tests.support.definitions import ONE, prop
from tests.support.expiring_classes import typed
from tests.support.stand_ins import ScriptedLocalMode, answer
from weaviate.exceptions import BatchError

OLD, NEW = [1.0, 2.0, 3.0, 4.0], [5.0, 6.0, 7.0, 8.0]


@pytest.fixture
def server():
    return ScriptedLocalMode(vectorizer=vectors_of)


client = scripted_client()


def definition(module, *names):
    """Return a class whose vectors have these names, or with the unnamed vector."""
    named = {name: {"vectorizer": {module: {}}, "vectorIndexType": "flat"} for name in names}
    return {
        "class": "Reply",
        "multiTenancyConfig": {"enabled": True},
        "properties": [prop("text", "text"), prop("votes", "int")],
        **({"vectorConfig": named} if names else {"vectorizer": module}),
    }


def read_reply(client, module, *names):
    """Create the class, and return an object from the north whose vectors are all `OLD`."""
    client.schema.create_class(definition(module, *names))
    client.schema.add_class_tenants("Reply", ["north", "south"])
    client.data_object.create({"text": "yes"}, "Reply", ONE, dict.fromkeys(names, OLD) or OLD, tenant="north")
    (reply,) = client.data_object.iterate(typed(definition(module, *names)), include=["vector"], tenant="north")
    return reply


def vectors_in_south(client):
    (item,) = client.data_object.iterate("Reply", include=["vector"], tenant="south")
    named = item.get("vectors") or {}
    return [named[name] for name in sorted(named)] or [item["vector"]]


with_one_vector = pytest.mark.parametrize("names", [[], ["default"], ["body"]], ids=str)


@with_one_vector
@pytest.mark.parametrize("is_saved", [False, True])
def test_an_upsert_embeds_an_edited_text(client, names, is_saved):
    reply = read_reply(client, MODULE, *names)
    reply.text = "no"
    if is_saved:
        client.data_object.update(reply)

    client.batch.update_objects("Reply", [reply], upsert=True, tenant="south")

    assert vectors_in_south(client) == [vector_of("no")]


@pytest.mark.parametrize(("module", "name", "value"), [(MODULE, "votes", 1), ("none", "text", "no")])
def test_an_upsert_keeps_a_vector_that_is_not_computed_from_the_edit(client, module, name, value):
    reply = read_reply(client, module)
    setattr(reply, name, value)

    client.batch.update_objects("Reply", [reply], upsert=True, tenant="south")

    assert vectors_in_south(client) == [OLD]


@with_one_vector
@pytest.mark.parametrize("by_name", [False, True])
def test_an_upsert_keeps_the_vector_that_was_written_with_the_edited_text(client, names, by_name):
    reply = read_reply(client, MODULE, *names)
    reply.text = "no"
    client.data_object.update(reply, vector={names[0]: NEW} if by_name and names else NEW)

    client.batch.update_objects("Reply", [reply], upsert=True, tenant="south")

    assert vectors_in_south(client) == [NEW]


def test_a_write_renews_only_its_own_vector_and_takes_a_copy_of_it(client):
    reply = read_reply(client, "none", "body", "topic")
    buffer = list(NEW)
    client.data_object.update(reply, vector={"body": buffer})
    buffer.reverse()

    client.batch.import_objects([reply], "Reply", tenant="south")

    assert vectors_in_south(client) == [NEW, OLD]


def test_the_unnamed_vector_does_not_renew_a_named_one_beside_it(client):
    read_reply(client, "none")
    client.schema.update_config("Reply", {"vectorConfig": definition("none", "body")["vectorConfig"]})
    client.data_object.update({}, "Reply", ONE, {"body": OLD}, tenant="north")
    (reply,) = client.data_object.iterate(typed(client.schema.get("Reply")), include=["vector"], tenant="north")
    client.data_object.update(reply, vector=NEW)

    client.batch.import_objects([reply], "Reply", tenant="south")

    (item,) = client.data_object.iterate("Reply", include=["vector"], tenant="south")
    assert (item["vector"], item["vectors"]) == (NEW, {"body": OLD})


def test_a_write_renews_a_vector_whose_name_the_typed_class_lacks(client):
    read_reply(client, "none", "body")
    (reply,) = client.data_object.iterate(typed(definition("none")), include=["vector"], tenant="north")
    client.data_object.update(reply, vector={"body": NEW})

    client.batch.import_objects([reply], "Reply", tenant="south")

    assert vectors_in_south(client) == [NEW]


def test_an_import_stores_the_vector_that_an_earlier_import_gave(client):
    reply = read_reply(client, "none")
    client.batch.import_objects([reply], "Reply", uuid=lambda item: item.uuid, vector=[NEW], tenant="north")

    client.batch.import_objects([reply], "Reply", tenant="south")

    assert vectors_in_south(client) == [NEW]


def test_an_import_keeps_a_vector_that_only_an_outdated_typed_class_takes_for_computed(client):
    read_reply(client, "none")
    outdated = typed(definition(MODULE))
    replies = list(client.data_object.iterate(outdated, include=["vector"], tenant="north"))

    client.batch.import_objects(replies, outdated, tenant="south")

    assert vectors_in_south(client) == [OLD]


def test_the_removal_of_a_source_text_stays_unsaved_if_only_its_placeholder_was_written(client, server):
    reply = read_reply(client, MODULE)
    reply.text = None
    server.answers['"text":null'] = answer(422)
    with pytest.raises(BatchError):
        client.batch.update_objects("Reply", [reply], tenant="north")
    server.answers.clear()

    client.batch.update_objects("Reply", [reply], tenant="north")

    assert client.data_object.get_by_id(ONE, class_name="Reply", tenant="north")["properties"] == {}


@pytest.mark.parametrize("module", ["none", MODULE])
@pytest.mark.parametrize("vector", [None, NEW])
@pytest.mark.parametrize("call", ["create", "upsert", "batch"])
def test_a_copy_gets_the_own_vectors_that_were_read(client, module, vector, call):
    reply = read_reply(client, module)
    client.data_object.replace(reply, upsert=True)

    if call == "create":
        client.data_object.create(reply, vector=vector, tenant="south")
    elif call == "upsert":
        client.data_object.replace(reply, vector=vector, tenant="south", upsert=True)
    else:
        with client.batch as batch:
            batch.add_data_object(reply, vector=vector, tenant="south")

    [copied] = client.data_object.iterate("Reply", include=["vector"], tenant="south")
    assert copied["vector"] == (vector or (OLD if module == "none" else vector_of("reply yes")))
