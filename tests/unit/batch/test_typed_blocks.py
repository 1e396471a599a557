"""A block stores the rest, and then raises for its failed items."""

from contextlib import suppress

import pydantic
import pytest

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.support.definitions import ONE, THREE, TWO, prop
from tests.support.tools import generated_module
from weaviate.exceptions import BatchError

NODE = {"class": "Node", "vectorizer": "none", "properties": [prop("rank", "int"), prop("links", "Node")]}
RIGHT, TOO_LONG = [1, 0], [1, 0, 0]
FAILURES = {"rejected": ({"rank": 2}, "Node", TWO, TOO_LONG), "refused": ({"rank": 2**53 + 1}, "Node", TWO, RIGHT)}
"""The arguments of an object that the server rejects, and of one that the client refuses."""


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


@pytest.mark.parametrize("settings", [{}, {"callback": len, "raise_on_error": True}, {"batch_size": None}])
@pytest.mark.parametrize("container", ["dict", "typed object", "dict of a typed class", "model"])
def test_the_rest_is_stored_before_the_error(client, Node, container, settings):
    given, class_name = {
        "dict": ({"rank": 2}, "Node"),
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


def add_around(batch, failure):
    batch.add_data_object(*FAILURES[failure])
    batch.add_data_object({"rank": 3}, "Node", THREE, RIGHT)


def has_failed(results):
    return {result["id"]: "errors" in result["result"] for result in results}


@pytest.mark.parametrize("settings", [{}, {"batch_size": 1}, {"batch_size": None}, {"num_workers": 2}], ids=str)
def test_a_refused_value_fails_only_its_object(client, settings):
    with pytest.raises(BatchError, match="rounded-integer") as raised, client.batch(**settings) as batch:
        add_around(batch, "refused")

    assert [(each.uuid, each.stored, each.index) for each in raised.value.failed] == [(TWO, False, 0)]
    assert (rank_of(client, THREE), client.data_object.exists(TWO, "Node")) == (3, False)


@pytest.mark.parametrize("failure", FAILURES)
@pytest.mark.parametrize("settings", [{"callback": None}, {"callback": len}, {"raise_on_error": False}])
def test_a_program_can_choose_to_go_on(client, settings, failure, caplog):
    with client.batch(**settings) as batch:
        add_around(batch, failure)

    assert ([each.uuid for each in batch.failed_objects], rank_of(client, THREE)) == ([TWO], 3)
    assert "1 item(s) of the batch failed" in caplog.text


@pytest.mark.parametrize("failure", FAILURES)
def test_a_callback_gets_each_failure_once(client, failure):
    results = []

    with client.batch(callback=results.extend) as batch:
        add_around(batch, failure)

    assert (len(results), has_failed(results)) == (2, {TWO: True, THREE: False})


@pytest.mark.filterwarnings("ignore:Dep002")
@pytest.mark.parametrize("failure", FAILURES)
def test_results_that_a_call_has_returned_are_not_raised(client, failure):
    with client.batch(batch_size=None) as batch:
        add_around(batch, failure)
        results = batch.create_objects()
        batch.add_reference(TWO, "Node", "links", ONE, "Node")
        [reference] = batch.create_references()

    assert (has_failed(results), "errors" in reference["result"]) == ({TWO: True, THREE: False}, True)


def test_an_outer_block_does_not_raise_what_the_program_has_caught(client, Node):
    with client.batch, pytest.raises(BatchError), client.batch as batch:
        batch.add_data_object(Node(rank=2), vector=TOO_LONG)


@pytest.mark.parametrize("failure", FAILURES)
def test_a_flush_outside_of_a_block_raises_once(client, failure):
    client.batch.add_data_object(*FAILURES[failure])

    with pytest.raises(BatchError):
        client.batch.flush()

    client.batch.add_data_object({"rank": 2}, "Node", vector=RIGHT)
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
