"""A block that got more than dicts and class names stores the rest, and then raises for its failed items."""

from contextlib import suppress

import pydantic
import pytest

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.support.definitions import ONE, THREE, TWO, prop
from tests.support.tools import generated_module
from weaviate.exceptions import BatchError
from weaviate.warnings import WeaviateWarning

NODE = {"class": "Node", "vectorizer": "none", "properties": [prop("rank", "int"), prop("links", "Node")]}
RIGHT, TOO_LONG = [1, 0], [1, 0, 0]


class Ranked(pydantic.BaseModel):
    rank: int


@pytest.fixture(scope="module")
def Node(tmp_path_factory):
    return generated_module(tmp_path_factory.mktemp("blocks") / "block_nodes.py", {"classes": [NODE]}).Node


@pytest.fixture(params=[weaviate.Client, blocking_client], ids=["blocking", "asyncio"])
def client(request):
    with request.param(url=":memory:") as client:
        client.schema.create_class(NODE)
        client.data_object.create({"rank": 1}, "Node", ONE, RIGHT)
        yield client


def rank_of(client, uuid):
    return client.data_object.get_by_id(uuid, class_name="Node")["properties"]["rank"]


@pytest.mark.parametrize("settings", [{}, {"callback": None}, {"callback": len}, {"batch_size": None}])
@pytest.mark.parametrize("container", ["typed object", "dict of a typed class", "model"])
def test_the_rest_is_stored_before_the_error(client, Node, container, settings):
    given, class_name = {
        "typed object": (Node(rank=2), None),
        "dict of a typed class": ({"rank": 2}, Node),
        "model": (Ranked(rank=2), "Node"),
    }[container]

    def program():
        with client.batch(**settings) as batch:
            batch.add_data_object(given, class_name, TWO, TOO_LONG)
            batch.add_data_object({"rank": 3}, "Node", THREE, RIGHT)

    with pytest.raises(BatchError) as raised:
        program()

    assert [each.uuid for each in raised.value.failed] == [TWO]
    assert rank_of(client, THREE) == 3


def test_a_typed_reference_raises(client, Node):
    with pytest.raises(BatchError), client.batch as batch:
        batch.add_reference(TWO, Node, Node.links, ONE)


def test_a_block_of_dicts_warns_as_in_v3_even_after_a_typed_block(client, Node):
    with client.batch as batch:
        batch.add_data_object(Node(rank=2))

    with pytest.warns(WeaviateWarning, match="1 item"), client.batch as batch:
        batch.add_data_object({"rank": 2}, "Node", vector=TOO_LONG)


def test_a_typed_block_can_choose_to_warn(client, Node):
    with pytest.warns(WeaviateWarning, match="1 item"), client.batch(raise_on_error=False) as batch:
        batch.add_data_object(Node(rank=2), vector=TOO_LONG)


def test_an_outer_block_does_not_raise_what_the_program_has_caught(client, Node):
    with client.batch, pytest.raises(BatchError), client.batch as batch:
        batch.add_data_object(Node(rank=2), vector=TOO_LONG)


def test_a_flush_outside_of_a_block_raises_once(client, Node):
    client.batch.add_data_object(Node(rank=2), vector=TOO_LONG)

    with pytest.raises(BatchError):
        client.batch.flush()

    client.batch.add_data_object({"rank": 2}, "Node", vector=TOO_LONG)
    client.batch.flush()


def test_a_block_raises_for_typed_objects_that_were_queued_before_it(client, Node):
    client.batch.add_data_object(Node(rank=2), vector=TOO_LONG)

    with pytest.raises(BatchError), client.batch:
        pass


# A change that was not stored


def test_an_update_sends_the_change_that_a_block_has_failed_to_store(client, Node):
    node = Node(uuid=ONE, rank=2)
    with suppress(BatchError), client.batch as batch:
        batch.add_data_object(node, vector=TOO_LONG)

    client.data_object.update(node)

    assert rank_of(client, ONE) == 2


def test_that_holds_after_a_stored_write_of_the_same_object(client, Node):
    node = Node(uuid=ONE, rank=2)
    with suppress(BatchError), client.batch as batch:
        batch.add_data_object(node, vector=RIGHT)
        node.rank = 3
        batch.add_data_object(node, vector=TOO_LONG)

    client.data_object.update(node)

    assert rank_of(client, ONE) == 3


def test_an_update_sends_the_change_of_an_object_that_was_removed_from_the_queue(client, Node):
    node = Node(uuid=ONE, rank=2)
    with client.batch as batch:
        batch.add_data_object(node)
        batch.empty_objects()

    client.data_object.update(node)

    assert rank_of(client, ONE) == 2
