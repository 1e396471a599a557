"""Calls without a class name don't reach the copy of an unfinished migration."""

import re
from dataclasses import replace

import pytest

import weaviate
from tests.support.definitions import ONE, TWO
from tests.support.migrations import OLD, WANTED
from tests.support.stand_ins import ScriptedLocalMode

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def prefer_the_copy(request, send):
    """Real servers choose by chance among the classes that have a uuid."""
    target = re.sub(f"/objects/({ONE}|{TWO})", r"/objects/Article_v2/\1", request.target)
    return send(replace(request, target=target))


@pytest.fixture
def client():
    with weaviate.Client(":memory:", transport=ScriptedLocalMode(prefer_the_copy)) as client:
        client.data_object.create({}, "Author", TWO)
        client.schema.create_class(OLD)
        client.schema.property.create("Article", {"name": "by", "dataType": ["Author"]})
        for uuid in (ONE, TWO):
            client.data_object.create({"words": "1"}, "Article", uuid)
        client.schema.apply(WANTED, switch=False)
        yield client


def test_a_read_has_the_current_value_before_and_after_the_switch(client):
    client.data_object.update({"words": "2"}, "Article", ONE)

    assert client.data_object.get_by_id(ONE)["properties"]["words"] == "2"
    client.schema.apply(WANTED)
    assert client.data_object.get_by_id(ONE)["properties"]["words"] == 2


def test_a_deleted_object_is_gone_unless_another_class_has_its_uuid(client):
    for uuid in (ONE, TWO):
        client.data_object.delete(uuid, "Article")

    assert (client.data_object.exists(ONE), client.data_object.get_by_id(ONE)) == (False, None)
    assert (client.data_object.exists(TWO), client.data_object.get_by_id(TWO)["class"]) == (True, "Author")


def test_a_new_reference_is_kept(client):
    client.data_object.reference.add(ONE, "by", TWO, to_class_name="Author")

    client.schema.apply(WANTED)

    assert len(client.data_object.get_by_id(ONE, class_name="Article")["properties"]["by"]) == 1


def test_a_class_of_the_user_with_the_name_of_the_copy_is_reached(client):
    client.schema.delete_class("Article_v2")
    client.data_object.create({}, "Article_v2", ONE)

    assert client.data_object.get_by_id(ONE)["class"] == "Article_v2"
