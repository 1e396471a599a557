"""Typed queries over GraphQL return the ints that `get_by_id` returns, for drawn classes, values and writes."""

import random
from uuid import UUID, uuid4

import pytest

import weaviate
from tests.support import servers
from tests.support.definitions import prop
from tests.support.expiring_classes import typed
from weaviate.warnings import WeaviateWarning

SEEDS = range(16)
OBJECTS = 16
NAMES = ("first", "second", "third")
EDGES = (0, 2**31 - 1, 2**31, -(2**31), -(2**31) - 1, 2**53 - 1, 1 - 2**53, 4 * 10**18, -4 * 10**18)
"""The server rounds ints beyond 53 bits, so the last two are exact as floats."""

VALUES = (
    lambda _: None,
    lambda draw: draw.randint(-100, 100),
    lambda draw: draw.choice([None, draw.randint(-(2**31), 2**31 - 1)]),
    lambda draw: draw.choice([None, 1_767_000_000_000 + draw.randrange(10**9)]),
    lambda draw: draw.choice([None, -(2**31) - draw.randint(1, 2**40)]),
    lambda draw: draw.choice([None, *EDGES]),
    lambda draw: draw.choice([-1, 1]) * draw.getrandbits(draw.randint(1, 53)),
    lambda draw: draw.choice([None, None, 1, 2, 3, 4, 5, 2**40]),
)
"""The kinds of values that a property can have in a tenant."""


def draw_class(draw, version):
    indexes = [{}, {"indexFilterable": False}]
    if version >= "1.26":
        indexes += [{"indexRangeFilters": True}, {"indexRangeFilters": True, "indexFilterable": False}]
    ints = [prop(name, "int", **draw.choice(indexes)) for name in NAMES]
    shards = draw.choice([{}, {"shardingConfig": {"desiredCount": 3}}, {"multiTenancyConfig": {"enabled": True}}])
    return {
        "class": f"Test{uuid4().hex}",
        "vectorizer": "none",
        "invertedIndexConfig": {"indexNullState": draw.choice([True, False])},
        "properties": [prop("rank", "int"), prop("text", "text"), *ints],
        **shards,
    }


def write_objects(draw, client, name, tenant):
    """Store objects, change or delete some of them, and return the uuids of those that are left, by rank."""
    kinds = {key: draw.choice(VALUES) for key in NAMES}
    uuids = [str(UUID(int=draw.getrandbits(128), version=4)) for _ in range(OBJECTS)]

    def values(rank):
        return {"rank": rank, "text": "sea"} | {key: kind(draw) for key, kind in kinds.items()}

    def store(ranks, in_upper_case=()):
        """Send a batch as another client does, which keeps the spelling of a uuid."""
        objects = [
            {
                "class": name,
                "id": uuids[rank].upper() if rank in in_upper_case else uuids[rank],
                "properties": values(rank),
                "vector": [1, draw.random()],
                "tenant": tenant,
            }
            for rank in ranks
        ]
        client.rest.batch.objects_create(body={"objects": objects})

    store(range(OBJECTS), in_upper_case=range(4))
    store(draw.sample(range(OBJECTS), 4))
    for rank in draw.sample(range(OBJECTS), 4):
        client.data_object.update(values(rank), name, uuids[rank], vector=draw.choice([None, [2, rank]]), tenant=tenant)
    for uuid in draw.sample(uuids, 4):
        client.data_object.delete(uuid, name, tenant=tenant)
        uuids.remove(uuid)
    return uuids


def ints_of(objects):
    return [(each.rank, each.first, each.second, each.third) for each in objects]


def check_queries(draw, client, model, uuids):
    stored = [client.data_object.get_by_id(uuid, class_name=model) for uuid in uuids]
    expected = ints_of(stored)

    def query():
        return client.query.get(model).with_limit(OBJECTS)

    assert sorted(ints_of(query().do())) == expected
    assert sorted(ints_of(query().with_near_vector([1, 0]).do())) == expected
    assert sorted(ints_of(query().with_bm25("sea").do())) == expected
    assert ints_of(query().with_sort(model.rank.asc()).with_offset(3).with_limit(5).do()) == expected[3:8]

    one = draw.choice(stored)
    assert ints_of([query().with_where(model.rank == one.rank).first()]) == ints_of([one])

    ascending = sorted(each.first for each in stored if each.first is not None)
    missing = [None] * (len(stored) - len(ascending))
    limit = draw.randint(1, OBJECTS)
    for key, values in (model.first.asc(), ascending + missing), (model.first.desc(), ascending[::-1] + missing):
        assert [each.first for each in query().with_sort(key).with_limit(limit).do()] == values[:limit]


@pytest.mark.parametrize("seed", SEEDS)
def test_typed_queries_return_the_stored_ints(weaviate_server, seed):
    draw = random.Random(seed)
    definition = draw_class(draw, weaviate_server.version)
    name = definition["class"]
    tenants = ["anna", "ben"] if "multiTenancyConfig" in definition else []

    with weaviate.Client(weaviate_server.url, additional_config=weaviate.Config(query_api="graphql")) as client:
        client.schema.create_class(definition)
        try:
            if tenants:
                client.schema.add_class_tenants(name, tenants)
            for tenant in tenants or [None]:
                uuids = write_objects(draw, client, name, tenant)
                check_queries(draw, client.with_options(tenant=tenant), typed(definition), uuids)
        finally:
            client.schema.delete_class(name)


@pytest.mark.starts_server("1.30")
def test_the_versions_of_an_object_with_an_uppercase_uuid_are_not_added_up():
    definition = {"class": "File", "vectorizer": "none", "properties": [prop("size", "int")]}

    def store(size):
        item = {"class": "File", "id": str(UUID(int=0xABC)).upper(), "properties": {"size": size}, "vector": [1, size]}
        client.rest.batch.objects_create(body={"objects": [item]})

    with servers.temporary("1.30") as server, weaviate.Client(server.url) as client:
        client.schema.create_class(definition)
        store(2**40)
        server.database.stop()  # only a version on disk stays readable
        server.database.start()
        store(2**41)

        with pytest.warns(WeaviateWarning, match="overwritten with its uuid in uppercase"):
            assert client.query.get(typed(definition)).first().size is None
