"""What counts toward the half of a class that `delete_missing` may delete unasked."""

import pytest

import weaviate
from tests.support.cluster import ClusterNode
from tests.support.definitions import stored, typed
from tests.support.stand_ins import URL
from weaviate.exceptions import BatchError, WriteRefusedError

NOTE = {"class": "Note", "vectorizer": "none", "properties": typed(number="int", size="int", ends="date")}


def rows(count, first=0):
    return [{"number": number} for number in range(first, first + count)]


def with_20_notes(uuid):
    client = weaviate.Client(":memory:")
    client.schema.create_class(NOTE)
    client.batch.import_objects(rows(20), "Note", uuid=uuid)
    return client


def sync(client, source, uuid="number", **options):
    return client.batch.import_objects(source, "Note", uuid=uuid, delete_missing="all", **options)


def numbers(client):
    return sorted(each["number"] for each in stored(client, "Note").values())


def test_without_a_key_all_rows_may_change_if_the_class_keeps_half_its_size():
    client = with_20_notes("content")

    assert sync(client, rows(10, first=20), "content").deleted == 20

    assert numbers(client) == [*range(20, 30)]


def test_without_a_key_the_class_does_not_shrink_further():
    client = with_20_notes("content")

    with pytest.raises(WriteRefusedError, match="shrink Note from 20 objects to 9"):
        sync(client, rows(9), "content")

    assert numbers(client) == [*range(20)]


@pytest.mark.parametrize("uuid", ["number", "content"])
def test_a_failed_row_may_stand_for_a_missing_object(uuid):
    client = with_20_notes(uuid)
    source = rows(9) if uuid == "number" else rows(9, first=20)

    with pytest.raises(BatchError, match="correct these rows"):
        sync(client, [*source, {"number": 9, "size": "many"}], uuid)

    assert numbers(client)[:20] == [*range(20)]


def test_a_refused_replacement_takes_its_new_objects_back_and_counts_no_delete():
    client = with_20_notes("number")

    with pytest.raises(WriteRefusedError, match="delete 20 of the 20 objects of Note") as caught:
        sync(client, rows(20, first=20), if_exists="replace")

    assert (numbers(client), caught.value.result.deleted) == ([*range(20)], 0)


def test_an_empty_source_gets_the_call_that_empties_the_class():
    client = with_20_notes("number")

    with pytest.raises(WriteRefusedError, match=r"all 20 objects .* call batch\.delete_objects"):
        sync(client, [])

    assert numbers(client) == [*range(20)]


@pytest.mark.filterwarnings("ignore:.*expired objects:weaviate.warnings.ProductionWarning")
def test_expired_objects_do_not_count():
    client = weaviate.Client(URL, transport=ClusterNode(production_schema=True))
    expiry = {"enabled": True, "deleteOn": "ends", "defaultTtl": 0, "filterExpiredObjects": True}
    client.schema.create_class(NOTE | {"objectTtlConfig": expiry})
    source = [row | {"ends": f"{2100 if row['number'] < 8 else 2020}-01-01T00:00:00Z"} for row in rows(20)]
    client.batch.import_objects(source, "Note", uuid="number")

    with pytest.raises(WriteRefusedError, match="delete 5 of the 8 objects"):
        sync(client, source[:3])
    sync(client, source[:4])

    assert numbers(client) == [*range(4)]
