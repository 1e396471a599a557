"""After an import, a copy or a migration, filters find objects by their references as they did before."""

import asyncio
import warnings
from uuid import UUID

import pytest

import weaviate
from tests.support.definitions import prop
from tests.support.indexes import assert_searchable, drawn_vector
from weaviate._core.arguments import release_numbers
from weaviate.cli.command_line import main

pytestmark = pytest.mark.not_for("memory", "file", "reopened", reason="the command needs a URL")

INDEXES = {"indexNullState": True, "indexPropertyLength": True, "indexTimestamps": True}
DELETED = 9
PARENTS = {1: [], 2: [1], 3: [8], 4: [8, 1, 8], 5: [DELETED], 6: [6, DELETED, 1], 7: [7], 8: [2]}
"""The targets of each page: none, earlier and later pages, repeated ones, a deleted one, and the page itself."""

EXPECTED = {"null": [1], "not null": [2, 3, 4, 5, 6, 7, 8], "none": [1], "three": [4, 6], "long": [4, 6], "short": [1]}


def uid(number):
    return str(UUID(int=number))


def beacons(name, numbers):
    return [{"beacon": f"weaviate://localhost/{name}/{uid(number)}"} for number in numbers]


def rows(name, parents=PARENTS):
    linked = {number: {"parent": beacons(name, targets)} for number, targets in parents.items() if targets}
    return [{"id": uid(number), "n": number, **linked.get(number, {})} for number in parents]


def found(client, name, where, tenant=None):
    query = client.query.get(name, ["n"]).with_where(where)
    result = (query.with_tenant(tenant) if tenant else query).do()
    return sorted(row["n"] for row in result["data"]["Get"][name])


def answers(client, name, tenant=None):
    filters = {
        "null": {"path": ["parent"], "operator": "IsNull", "valueBoolean": True},
        "not null": {"path": ["parent"], "operator": "IsNull", "valueBoolean": False},
        "none": {"path": ["parent"], "operator": "Equal", "valueInt": 0},
        "three": {"path": ["parent"], "operator": "Equal", "valueInt": 3},
        "long": {"path": ["len(parent)"], "operator": "GreaterThan", "valueInt": 1},
        "short": {"path": ["len(parent)"], "operator": "LessThan", "valueInt": 1},
    }
    return {label: found(client, name, where, tenant) for label, where in filters.items()}


def assert_right_answers(client, name, expected=EXPECTED, tenant=None):
    found = answers(client, name, tenant)
    labels = expected.keys()
    release = release_numbers(client.get_meta()["version"])
    if release < (1, 27, 7):  # these servers take every list for empty, except in counts
        labels &= {"none", "three"}
    elif release < (1, 28, 5) and expected == EXPECTED:  # a list with a missing target is neither null nor not null
        expected = EXPECTED | {"not null": [2, 3, 4, 7, 8]}
    assert {label: found[label] for label in labels} == {label: expected[label] for label in labels}


def parents(client, name, tenant=None):
    stored = [item["properties"] for item in client.data_object.iterate(name, tenant=tenant)]
    return {each["n"]: [UUID(link["beacon"][-36:]).int for link in each.get("parent", ())] for each in stored}


@pytest.fixture
def make_pages(client, make_class):
    def make(**settings):
        name = make_class(prop("n", "int"), prop("rank", "int"), invertedIndexConfig=INDEXES, **settings)
        client.schema.property.create(name, prop("parent", name))
        return name

    return make


@pytest.fixture
def pages(client, make_pages):
    """A class with the objects of `PARENTS`, written by calls that the server indexes rightly."""
    name = make_pages()
    for number in [*PARENTS, DELETED]:
        client.data_object.create({"n": number}, name, uid(number), vector=[1, number])
    for row in rows(name):
        client.data_object.replace(
            {key: row[key] for key in row.keys() - {"id"}}, name, row["id"], vector=[1, row["n"]]
        )
    client.data_object.delete(uid(DELETED), name)
    return name


def change_a_type(client, name):
    definition = client.schema.get(name)
    definition["properties"][1]["dataType"] = ["number"]
    client.schema.apply({"classes": [definition]}, accept="times")


@pytest.mark.parametrize("vectors", [None, [*map(drawn_vector, PARENTS)]], ids=["without vectors", "with vectors"])
def test_an_import_and_its_repetition(client, make_pages, vectors):
    name = make_pages()

    for _ in range(2):
        result = client.batch.import_objects(rows(name), name, uuid="id", vector=vectors)

        assert (result.stored, result.failed) == (8, [])
        assert parents(client, name) == PARENTS
        assert_right_answers(client, name)
    if vectors:
        assert_searchable(client, name)


def test_an_import_and_a_migration_of_objects_of_which_only_one_has_a_vector(client, make_pages):
    name = make_pages()

    result = client.batch.import_objects(rows(name), name, uuid="id", vector=[[1, 2], *[None] * 7])
    change_a_type(client, name)

    assert result.failed == []
    assert parents(client, name) == PARENTS


def test_an_import_with_asyncio(client, make_pages):
    name = make_pages()

    async def run():
        async with weaviate.AsyncClient(client._connection.url) as other:
            await other.batch.import_objects(rows(name), name, uuid="id")

    asyncio.run(run())

    assert parents(client, name) == PARENTS
    assert_right_answers(client, name)


def test_a_refused_row_does_not_replace_a_later_one_with_its_uuid(client, make_pages):
    name = make_pages()
    first = rows(name, {1: [2], 2: []})
    second = rows(name, {1: []})

    result = client.batch.import_objects(first + second, name, uuid="id")

    assert (result.stored, result.replaced, result.failed) == (2, 1, [])
    assert parents(client, name) == {1: [], 2: []}


def test_a_tenant_gets_the_references_whose_targets_exist(client, make_pages):
    name = make_pages(multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, [weaviate.Tenant("ada")])

    result = client.batch.import_objects(rows(name), name, uuid="id", tenant="ada", raise_on_error=False)

    assert "stored without a reference" in result.failed[0].reason
    assert [item.object["n"] for item in result.failed] == [5, 6]
    assert parents(client, name, "ada") == PARENTS | {5: [], 6: [6, 1]}
    assert_right_answers(client, name, {"null": [1, 5], "none": [1, 5]}, "ada")


def test_the_update_time_of_a_page_with_a_later_parent_is_indexed(client, make_pages):
    name = make_pages()

    client.batch.import_objects(rows(name, {1: [2], 2: []}), name, uuid="id")

    updated = client.data_object.get_by_id(uid(1), class_name=name)["lastUpdateTimeUnix"]
    assert 1 in found(client, name, {"path": ["_lastUpdateTimeUnix"], "operator": "Equal", "valueText": str(updated)})


def test_a_copy(client, pages, tmp_path):
    url = client._connection.url
    file = str(tmp_path / "copy.db")
    assert main(["copy", "--from", url, "--to", file, "--class", pages]) == 0
    client.schema.delete_class(pages)

    assert main(["copy", "--from", file, "--to", url]) == 0

    assert parents(client, pages) == PARENTS
    assert_right_answers(client, pages)


def test_a_migration(client, pages):
    change_a_type(client, pages)

    assert parents(client, pages) == PARENTS
    assert_right_answers(client, pages)


@pytest.mark.same_on_all_versions
def test_a_migration_of_a_tenant_with_vectors_and_later_pages(client, make_pages):
    name = make_pages(multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, [weaviate.Tenant("ada")])
    chain = {number: [] for number in range(1, 502)} | {1: [501]}
    client.batch.import_objects(rows(name, chain), name, uuid="id", vector=lambda row: [1, row["n"]], tenant="ada")

    change_a_type(client, name)

    assert parents(client, name, "ada") == chain
    assert_right_answers(client, name, {"not null": [1], "three": []}, "ada")


def test_two_imports_heal_a_class_whose_references_came_from_a_batch(client, make_pages, tmp_path):
    name = make_pages()
    with client.batch as batch:
        for number, targets in PARENTS.items():
            batch.add_data_object({"n": number}, name, uid(number))
            for target in targets:
                batch.add_reference(uid(number), name, "parent", uid(target), name)
    file = tmp_path / "pages.jsonl"
    options = ["--class", name, "--url", client._connection.url]
    assert main(["export", "--out", str(file), "--vectors", *options]) == 0

    assert main(["import", str(file), "--rename", "parent=", *options]) == 0
    assert main(["import", str(file), *options]) == 0

    assert parents(client, name) == PARENTS
    assert_right_answers(client, name)


def test_an_import_that_skips_warns_only_of_an_object_without_its_references(client, make_class):
    name = make_class(prop("n", "int"), invertedIndexConfig=INDEXES)
    client.schema.property.create(name, prop("parent", name))
    client.batch.import_objects(rows(name), name)

    with warnings.catch_warnings(action="error"):
        client.batch.import_objects(rows(name), name, if_exists="skip")
    client.data_object.replace({"n": 3}, name, uid(3))

    with pytest.warns(UserWarning, match=f"lack references that their rows have, such as {uid(3)}"):
        client.batch.import_objects(rows(name), name, if_exists="skip")


@pytest.mark.since("1.30")
def test_the_first_import_of_an_automatically_created_tenant_stores_linked_rows(client, make_pages):
    name = make_pages(multiTenancyConfig={"enabled": True, "autoTenantCreation": True})
    linked = {1: [3], 2: [1], 3: [2, 1]}

    result = client.batch.import_objects(rows(name, linked), name, tenant="new")

    assert (result.failed, parents(client, name, "new")) == ([], linked)
