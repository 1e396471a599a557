"""Rows that refer to earlier rows, in an import from a generator and in an upsert."""

import pytest

import weaviate
from tests.support.definitions import prop, uid
from tests.support.expiring_classes import typed
from tests.support.stand_ins import URL, ScriptedLocalMode, answer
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

    with pytest.warns(UserWarning, match="2 of 12 objects"):
        result = client.batch.import_objects(iter(rows), Category)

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

    with pytest.warns(UserWarning, match="3 of 13 objects were not updated"):
        result = client.batch.update_objects(Category, rows_of(hopeless | CHAIN), upsert=True)

    assert [item.uuid for item in result.failed] == list(hopeless)
    assert stored_parents(client) == CHAIN


@pytest.mark.parametrize(
    ("upsert", "answers", "attempts"),
    [(True, {}, 2), (False, {}, 1), (True, {MISSING: answer(422, {"error": [{"message": "invalid"}]})}, 1)],
    ids=["missing target", "no upsert", "another error"],
)
def test_only_an_upsert_with_a_missing_target_is_sent_again(upsert, answers, attempts):
    server = ScriptedLocalMode(answers=answers)
    client = with_class(weaviate.Client(URL, transport=server))
    client.data_object.create({}, Category, uid(1))

    with pytest.warns(UserWarning, match="1 of 1 object"):
        client.batch.update_objects(Category, rows_of({uid(1): [MISSING]}), upsert=upsert)

    assert sum(MISSING.encode() in (request.content or b"") for request in server.requests) == attempts
