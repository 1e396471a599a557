"""A typed filter by `uuid` finds an object by the text that created it."""

from uuid import UUID

import pytest

from tests.support.definitions import prop
from tests.support.expiring_classes import typed

UUIDS = [UUID(f"abcdef0{page}-1111-4111-8111-00000000000a") for page in range(3)]
SPELLINGS = [
    str,
    lambda key: key.hex,
    lambda key: str(key).upper(),
    lambda key: f"{{{key}}}",
    lambda key: key.urn,
    lambda key: f"weaviate://localhost/{key}",
]
DIGESTS = [key.hex for key in UUIDS]


@pytest.fixture
def chunk(client, name):
    """A class with three pages. Each refers to the page before it."""
    definition = {"class": name, "vectorizer": "none", "properties": [prop("page", "int"), prop("follows", name)]}
    client.schema.create_class(definition)
    chunk = typed(definition)
    for page, key in enumerate(DIGESTS):
        follows = [DIGESTS[page - 1]] if page else None
        client.data_object.create(chunk(uuid=key, page=page, follows=follows), vector=[1, page])
    return chunk


def pages(client, chunk, where=None):
    return sorted(each.page for each in client.query.get(chunk).with_where(where).do())


def test_each_spelling_finds_its_object(client, chunk):
    for spell in SPELLINGS:
        key = spell(UUIDS[0])

        assert pages(client, chunk, chunk.uuid == key) == [0], key
        assert pages(client, chunk, chunk.uuid != key) == [1, 2], key
        assert pages(client, chunk, chunk.uuid.contains_any([key, UUIDS[2]])) == [0, 2], key
        assert pages(client, chunk, chunk.follows.on(chunk).uuid == key) == [1], key


@pytest.mark.since("1.33")
def test_negations_leave_the_object_out(client, chunk):
    assert pages(client, chunk, ~(chunk.uuid == DIGESTS[0])) == [1, 2]
    assert pages(client, chunk, chunk.uuid.contains_none(DIGESTS[:2])) == [2]


def test_writes_by_a_filter_reach_the_objects(client, chunk):
    client.batch.update_objects(chunk, {"page": 9}, where=chunk.uuid == DIGESTS[0])
    client.batch.delete_objects(chunk, chunk.uuid.contains_any(DIGESTS[1:]))

    assert pages(client, chunk) == [9]


def test_a_delete_spares_the_object_that_it_excludes(client, chunk):
    client.batch.delete_objects(chunk, chunk.uuid != DIGESTS[1])

    assert pages(client, chunk) == [1]


def test_a_filter_keeps_the_given_spelling_because_another_program_may_have_stored_it(client, chunk):
    for where in chunk.uuid == DIGESTS[0], chunk.uuid != DIGESTS[0], chunk.uuid.contains_any(DIGESTS):
        assert DIGESTS[0] in client.query.get(chunk).with_where(where).build()


@pytest.mark.since("1.38")
def test_a_boost_refuses_the_filter_by_its_own_name(client, chunk):
    boost = {"conditions": [{"filter": chunk.uuid == DIGESTS[2]}], "weight": 0.9}

    with pytest.raises(ValueError, match="can't match by id"):
        client.query.get(chunk).with_near_vector({"vector": [1, 0]}).with_boost(boost)
