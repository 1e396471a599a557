"""A sync makes a class match a drawn table, and then its edited copy, from every container."""

from datetime import datetime
from random import Random

import pytest

from tests.server.files.drawn_tables import COLUMNS, CONTAINERS, drawn_table, edited_copy
from tests.support.definitions import typed
from tests.support.tools import generated_module
from weaviate.classes import with_class_name

PROPERTIES = typed(sku="text", **COLUMNS)
NOTE = typed(note="text")

pytestmark = [
    pytest.mark.same_on_all_versions,
    pytest.mark.since("1.30"),  # a create on 1.24 rejects a list of texts of which only some look like dates or uuids
    pytest.mark.not_for("reopened", reason="it closes the file while other requests run"),
]


@pytest.fixture(scope="module")
def models(tmp_path_factory):
    classes = [{"class": "Product", "properties": PROPERTIES}, {"class": "Noted", "properties": PROPERTIES + NOTE}]
    return generated_module(tmp_path_factory.mktemp("syncs") / "drawn_products.py", {"classes": classes})


def stored(client, name):
    return {item["properties"]["sku"]: item for item in client.data_object.iterate(name)}


def values_of(objects):
    values = {sku: filled(item["properties"]) for sku, item in objects.items()}
    for row in values.values():
        if "added" in row:
            row["added"] = datetime.fromisoformat(row["added"])
    return values


def filled(row):
    return {name: value for name, value in row.items() if value is not None}


@pytest.fixture
def check_syncs(client, make_class, models, tmp_path):
    def check(container, seed, *, has_notes):
        name = make_class(*PROPERTIES, *(NOTE if has_notes else ()))
        model = with_class_name(models.Noted if has_notes else models.Product, name)
        random = Random(f"{container} {seed}")
        table = drawn_table(random)
        copy = edited_copy(random, table)

        def sync(rows):
            source = CONTAINERS[container](rows, tmp_path / "products", model)
            result = client.batch.update_objects(name, source, uuid="sku", upsert=True, delete_missing="all")
            assert result.failed == []
            return result

        sync(table)
        first = stored(client, name)
        assert values_of(first) == {row["sku"]: filled(row) for row in table}

        notes = {row["sku"]: {"note": f"about {row['sku']}"} for row in table[::2] if has_notes}
        for sku, note in notes.items():
            client.data_object.update(note, name, first[sku]["id"])
        sync(copy)
        second = stored(client, name)
        assert values_of(second) == {row["sku"]: filled(row) | notes.get(row["sku"], {}) for row in copy}
        assert all(second[sku]["creationTimeUnix"] == first[sku]["creationTimeUnix"] for sku in {*first} & {*second})

        again = sync(copy)
        assert (again.unchanged, again.created, again.deleted) == (len(copy), 0, 0)
        assert stored(client, name) == second

    return check


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("container", CONTAINERS)
def test_a_class_follows_its_source_and_keeps_a_property_of_the_application(check_syncs, container):
    check_syncs(container, 0, has_notes=True)


@pytest.mark.exhaustive
@pytest.mark.parametrize("container", CONTAINERS)
def test_that_holds_for_further_tables_and_for_rows_with_all_properties(check_syncs, container):
    for seed in range(1, 7):
        check_syncs(container, seed, has_notes=seed % 2 == 0)
