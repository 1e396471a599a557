"""Rows that refer to earlier rows, in an import from a generator and in an upsert."""

import json
from itertools import pairwise

import pytest

import weaviate
from tests.support.definitions import prop, uid
from tests.support.expiring_classes import typed
from tests.support.stand_ins import NO_MESSAGES, URL, ScriptedLocalMode
from tests.unit.files.inputs import FORMS, OBJECT_FORMS, written

DEFINITION = {
    "class": "Category",
    "vectorizer": "none",
    "multiTenancyConfig": {"enabled": True},
    "properties": [prop("name", "text"), prop("parent", "Category")],
}
Category = typed(DEFINITION)
CHAIN = {uid(0): []} | {uid(number): [uid(number - 1)] for number in range(1, 10)}
MISSING = uid(99)


def with_class(client):
    client.schema.create_class(DEFINITION)
    client.schema.add_class_tenants(Category, ["north", "south"])
    return client.with_options(tenant="north")


@pytest.fixture
def client(either_client):
    return with_class(either_client)


def rows_of(parents):
    return [{"id": uuid, "name": "tools", "parent": targets} for uuid, targets in parents.items()]


def stored_parents(client, tenant="north"):
    categories = client.data_object.iterate(Category, tenant=tenant)
    return {str(each.uuid): [str(target.uuid) for target in each.parent or ()] for each in categories}


@pytest.mark.parametrize("form", ["dicts", *OBJECT_FORMS])
def test_a_generator_stores_a_chain(client, form, tmp_path):
    rows = written(rows_of(CHAIN), form, tmp_path, Category)

    result = client.batch.import_objects(iter(rows), Category)

    assert result.stored == len(CHAIN)
    assert stored_parents(client) == CHAIN


@pytest.mark.parametrize("either_client", ["asyncio"], indirect=True)
def test_an_async_generator_stores_a_chain(client):
    async def rows():
        for row in rows_of(CHAIN):
            yield row

    client.batch.import_objects(rows(), Category)

    assert stored_parents(client) == CHAIN


def test_a_generator_reports_the_positions_of_an_orphan_and_of_an_invalid_row(client):
    rows = rows_of(CHAIN)
    rows.insert(3, {"id": "no uuid"})
    rows.insert(6, {"id": uid(50), "parent": [MISSING]})

    result = client.batch.import_objects(iter(rows), Category, raise_on_error=False)

    assert result.read == 12
    assert [item.index for item in result.failed] == [3, 6]
    assert stored_parents(client) == CHAIN


@pytest.mark.parametrize("form", FORMS + OBJECT_FORMS)
def test_an_upsert_creates_a_chain(client, form, tmp_path):
    rows = written(rows_of(CHAIN), form, tmp_path, Category)

    result = client.batch.update_objects(Category, rows, upsert=True)

    assert (result.created, result.updated) == (len(CHAIN), 0)
    assert stored_parents(client) == CHAIN


def test_an_upsert_copies_a_chain_that_was_only_read(client):
    client.batch.import_objects(rows_of(CHAIN), Category)
    categories = list(client.data_object.iterate(Category))

    client.batch.update_objects(Category, categories, upsert=True, tenant="south")

    assert stored_parents(client, "south") == CHAIN


def test_an_upsert_gives_stored_objects_new_parents(client):
    client.batch.import_objects([{"id": uid(number), "name": "old"} for number in (3, 6, 9)], Category)

    result = client.batch.update_objects(Category, rows_of(CHAIN), upsert=True)

    assert (result.created, result.updated) == (7, 3)
    assert stored_parents(client) == CHAIN


def test_a_row_that_waits_for_its_parent_does_not_undo_a_later_row(client):
    rows = rows_of(CHAIN) + rows_of({uid(9): [uid(0)]})

    client.batch.update_objects(Category, rows, upsert=True)

    assert stored_parents(client) == CHAIN | {uid(9): [uid(0)]}


def test_an_upsert_reports_an_orphan_and_rows_that_refer_to_each_other(client):
    hopeless = {uid(50): [MISSING], uid(51): [uid(52)], uid(52): [uid(51)]}

    result = client.batch.update_objects(Category, rows_of(hopeless | CHAIN), upsert=True, raise_on_error=False)

    assert result.matches == 13
    assert [item.uuid for item in result.failed] == list(hopeless)
    assert stored_parents(client) == CHAIN


@pytest.mark.parametrize("upsert", [True, False])
def test_a_row_whose_target_no_earlier_row_creates_is_sent_once(upsert):
    server = ScriptedLocalMode()
    client = with_class(weaviate.Client(URL, transport=server))
    client.data_object.create({}, Category, uid(1))

    result = client.batch.update_objects(Category, rows_of({uid(1): [MISSING]}), upsert=upsert, raise_on_error=False)

    assert (result.matches, len(result.failed)) == (1, 1)
    assert sum(MISSING.encode() in (request.content or b"") for request in server.requests) == 1


def test_an_upsert_reports_the_descendants_of_an_orphan(client):
    result = client.batch.update_objects(
        Category, rows_of(CHAIN | {uid(0): [MISSING]}), upsert=True, raise_on_error=False
    )

    assert (result.matches, len(result.failed)) == (10, 10)


def test_an_upsert_does_not_repeat_a_child_that_fails_for_another_reason():
    server = ScriptedLocalMode()
    client = with_class(weaviate.Client(URL, transport=server))
    for number in 0, 1:
        client.data_object.create({}, Category, uid(number), vector=[1, 2])
    parent, child = rows_of({uid(0): [], uid(1): [uid(0)]})
    child |= {"name": "saws", "vector": [1, 2, 3]}

    result = client.batch.update_objects(Category, [parent, child], upsert=True, raise_on_error=False)

    assert (result.matches, len(result.failed)) == (2, 1)
    assert sum(b"saws" in (request.content or b"") for request in server.requests) == 1


def test_a_skipping_import_looks_up_the_children_of_one_parent_together():
    def requests_for(count):
        server = ScriptedLocalMode()
        client = with_class(weaviate.Client(URL, transport=server))
        root = Category(name="root")
        children = [Category(name=f"child {number}", parent=[]) for number in range(count)]
        for child in children:
            child.parent.append(root)

        client.batch.import_objects([root, *children], Category, uuid="name", if_exists="skip")

        assert stored_parents(client) == {str(root.uuid): []} | {str(each.uuid): [str(root.uuid)] for each in children}
        return len(server.requests)

    assert requests_for(40) == requests_for(2)


def typed_chain(count):
    """Return objects with given uuids, of which each refers to the one before it."""
    chain = [Category(uuid=uid(number), name=f"level {number}", parent=[]) for number in range(count)]
    for parent, child in pairwise(chain):
        child.parent.append(parent)
    return chain


def test_a_skipping_import_looks_up_a_chain_with_given_uuids_together():
    def requests_for(count):
        server = ScriptedLocalMode()
        client = with_class(weaviate.Client(URL, transport=server))

        client.batch.import_objects(typed_chain(count), Category, if_exists="skip")

        assert stored_parents(client) == dict(list(CHAIN.items())[:count])
        return len(server.requests)

    assert requests_for(10) == requests_for(3)


def batch_sizes(server):
    batches = [each for each in server.requests if each.method == "POST" and "/batch/objects" in each.target]
    return [len(json.loads(each.content)["objects"]) for each in batches]


def test_a_generator_sends_a_chain_that_exists_in_one_request():
    server = ScriptedLocalMode()
    client = with_class(weaviate.Client(URL, transport=server, additional_config=NO_MESSAGES))
    client.batch.import_objects(rows_of(CHAIN), Category)
    server.requests.clear()

    result = client.batch.import_objects(iter(rows_of(CHAIN)), Category)

    assert (result.stored, batch_sizes(server)) == (10, [10])


def test_repeated_rows_do_not_split_a_chain_that_exists():
    server = ScriptedLocalMode()
    client = with_class(weaviate.Client(URL, transport=server, additional_config=NO_MESSAGES))
    rows = rows_of(CHAIN)
    client.batch.import_objects(rows, Category)
    server.requests.clear()

    result = client.batch.import_objects(iter(rows + rows[3:5]), Category)

    assert (result.stored, result.replaced, batch_sizes(server)) == (10, 2, [12])


def test_the_later_of_two_rows_with_the_same_new_parent_stays(client):
    rows = rows_of(CHAIN)

    result = client.batch.import_objects(iter([*rows, rows[5] | {"name": "saws"}]), Category)

    assert result.failed == []
    assert stored_parents(client) == CHAIN
    assert client.data_object.get_by_id(uid(5), class_name=Category).name == "saws"


def test_a_generator_extends_a_stored_chain(client):
    client.batch.import_objects(rows_of(CHAIN)[:5], Category)

    result = client.batch.import_objects(iter(rows_of(CHAIN)), Category)

    assert result.stored == len(CHAIN)
    assert stored_parents(client) == CHAIN


def test_a_generator_repeats_only_the_rows_that_came_too_early_and_only_once():
    server = ScriptedLocalMode()
    client = with_class(weaviate.Client(URL, transport=server, additional_config=NO_MESSAGES))
    rows = rows_of({uid(0): [], uid(1): [uid(0)], uid(2): [MISSING], uid(3): [uid(2)]})

    result = client.batch.import_objects(iter(rows), Category, raise_on_error=False)

    assert (result.read, len(result.failed)) == (4, 2)
    assert batch_sizes(server) == [4, 2]


def test_a_generator_does_not_repeat_a_child_that_fails_for_another_reason():
    server = ScriptedLocalMode()
    client = with_class(weaviate.Client(URL, transport=server, additional_config=NO_MESSAGES))
    client.data_object.create({}, Category, uid(0), vector=[1, 2])
    parent, child = rows_of({uid(0): [], uid(1): [uid(0)]})
    rows = iter([parent, child | {"vector": [1, 2, 3]}])

    result = client.batch.import_objects(rows, Category, if_exists="replace", raise_on_error=False)

    assert (result.read, len(result.failed)) == (2, 1)
    assert batch_sizes(server) == [2]


def test_the_later_of_two_rows_of_a_generator_stays(client):
    rows = rows_of(CHAIN) + rows_of({uid(9): []})

    result = client.batch.import_objects(iter(rows), Category)

    assert result.failed == []
    assert stored_parents(client) == CHAIN | {uid(9): []}


def test_a_block_sends_no_object_before_its_target():
    server = ScriptedLocalMode()
    client = with_class(weaviate.Client(URL, transport=server, additional_config=NO_MESSAGES))

    with client.batch as batch:
        batch.add_data_object(Category(), uuid=uid(0))
        batch.add_data_object(Category(parent=[uid(0)]), uuid=uid(1))

    assert batch_sizes(server) == [1, 1]
