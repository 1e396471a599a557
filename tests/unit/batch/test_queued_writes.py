"""A write that waits in the queue of a block does not undo a later call of the same program."""

import asyncio
from concurrent.futures import ThreadPoolExecutor

import pytest

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.support.definitions import ONE, THREE, TWO, prop, stored
from tests.support.stand_ins import URL, AsyncTransport, ScriptedLocalMode
from weaviate.exceptions import ObjectAlreadyExistsException

PROPERTIES = [prop("step", "int"), prop("next", "Task")]
EVERY_TASK = {"path": ["step"], "operator": "GreaterThanEqual", "valueInt": 0}

LATER_CALLS = {
    "update": (lambda client: client.data_object.update({"step": 2}, "Task", ONE), [2]),
    "replace": (lambda client: client.data_object.replace({"step": 2}, "Task", ONE), [2]),
    "upsert": (lambda client: client.data_object.replace({"step": 2}, "Task", ONE, upsert=True), [2]),
    "delete": (lambda client: client.data_object.delete(ONE, "Task"), []),
    "import": (lambda client: client.batch.import_objects([{"id": ONE, "step": 2}], "Task"), [2]),
    "rows": (lambda client: client.batch.update_objects("Task", [{"id": ONE, "step": 2}]), [2]),
    "upserted rows": (lambda client: client.batch.update_objects("Task", [{"id": ONE, "step": 2}], upsert=True), [2]),
    "update by filter": (lambda client: client.batch.update_objects("Task", {"step": 2}, where=EVERY_TASK), [2]),
    "delete by filter": (lambda client: client.batch.delete_objects("Task", EVERY_TASK), []),
}
each_later_call = pytest.mark.parametrize(("call", "expected"), LATER_CALLS.values(), ids=LATER_CALLS)


@pytest.fixture
def server():
    return ScriptedLocalMode()


@pytest.fixture
def admin(server):
    with weaviate.Client(URL, transport=server) as client:
        client.schema.create_class({"class": "Task", "properties": PROPERTIES})
        client.schema.create_class({"class": "Note", "properties": PROPERTIES[:1]})
        client.alias.create("Todo", "Task")
        client.data_object.create({"step": 0}, "Task", ONE)
        yield client


@pytest.fixture(params=["blocking", "asyncio"])
def client(request, server, admin):
    if request.param == "blocking":
        yield admin
    else:
        with blocking_client(url=URL, transport=AsyncTransport(server)) as client:
            yield client


def steps(admin):
    return [each["step"] for each in stored(admin, "Task").values()]


@each_later_call
@pytest.mark.parametrize("queued_as", ["Task", "Todo"])
def test_the_later_call_wins(client, admin, call, expected, queued_as):
    with client.batch as batch:
        batch.add_data_object({"step": 1}, queued_as, ONE)
        call(client)

    assert steps(admin) == expected


@each_later_call
def test_the_later_call_of_a_copy_of_the_client_wins(admin, call, expected):
    with admin.batch as batch:
        batch.add_data_object({"step": 1}, "Task", ONE)
        call(admin.with_options(timeout=30))

    assert steps(admin) == expected


@each_later_call
def test_the_later_call_wins_outside_of_a_block(admin, call, expected):
    copy = admin.with_options(timeout=30)

    copy.batch.add_data_object({"step": 1}, "Task", ONE)
    call(copy)
    copy.batch.flush()

    assert steps(admin) == expected


@each_later_call
def test_the_later_call_wins_in_the_block_of_a_thread(admin, call, expected):
    def work():
        with admin.batch as batch:
            batch.add_data_object({"step": 1}, "Task", ONE)
            call(admin)

    with admin.batch, ThreadPoolExecutor() as pool:
        pool.submit(work).result()

    assert steps(admin) == expected


def test_a_delete_by_an_alias_reaches_objects_that_are_queued_under_its_class(client, admin):
    with client.batch as batch:
        batch.add_data_object({"step": 1}, "Task", TWO)
        client.batch.delete_objects("Todo", EVERY_TASK)

    assert steps(admin) == []


def test_a_create_finds_its_uuid_taken_by_a_queued_object(client):
    with client.batch as batch:
        batch.add_data_object({"step": 1}, "Task", TWO)

        with pytest.raises(ObjectAlreadyExistsException):
            client.data_object.create({"step": 2}, "Task", TWO)


@pytest.mark.parametrize(
    "remove",
    [
        lambda data: data.reference.delete(ONE, "next", ONE, "Task", "Task"),
        lambda data: data.reference.update(ONE, "next", [], "Task", "Task"),
        lambda data: data.replace({"step": 0}, "Task", ONE),
    ],
)
def test_a_queued_reference_does_not_come_back(client, admin, remove):
    with client.batch as batch:
        batch.add_reference(ONE, "Task", "next", ONE, "Task")
        remove(client.data_object)

    assert not stored(admin, "Task")[ONE].get("next")


def test_calls_for_other_objects_and_classes_leave_the_queue_alone(client):
    with client.batch as batch:
        batch.add_data_object({"step": 1}, "Note", TWO)
        client.data_object.create({"step": 1}, "Note", THREE)
        client.data_object.delete(THREE, "Note")
        client.batch.import_objects([{"id": THREE, "step": 2}], "Note")
        client.batch.delete_objects("Task", EVERY_TASK)

        assert batch.num_objects() == 1


def test_a_queue_of_another_class_costs_repeated_deletes_no_request(client, server):
    def requests_of_a_second_delete():
        client.batch.delete_objects("Task", EVERY_TASK)
        server.requests.clear()
        client.batch.delete_objects("Task", EVERY_TASK)
        return len(server.requests)

    alone = requests_of_a_second_delete()
    with client.batch as batch:
        batch.add_data_object({"step": 1}, "Note")

        assert requests_of_a_second_delete() == alone


def test_a_manual_batch_can_queue_the_new_objects_before_it_deletes_the_old_ones(client, admin):
    client.batch.configure(batch_size=None)

    client.batch.add_data_object({"step": 1}, "Task", ONE)
    client.batch.delete_objects("Task", EVERY_TASK)
    client.batch.flush()

    assert steps(admin) == [1]


def test_a_blocking_call_in_the_block_of_an_asyncio_client_does_not_wait_for_it(admin, server):
    async def main():
        async with weaviate.AsyncClient(URL, transport=AsyncTransport(server)) as client, client.batch as batch:
            await batch.add_data_object({"step": 1}, "Note", ONE)
            admin.data_object.delete(ONE, "Task")

    asyncio.run(main())

    assert (steps(admin), len(stored(admin, "Note"))) == ([], 1)
