"""Local mode refuses, applies or ignores each change of a class as the recorded server does."""

import json
import lzma
import re

import pytest

import weaviate
from tests.support.stand_ins import exchange_with
from weaviate.local import LocalTransport

from .changed_settings import CLASSES, RECORDING, flat, outcomes

DIFFERENCES = {
    r"^tenants: replicationConfig.factor: 2": "a second replica needs production_schema",
    r'bigram\.(skip|vectorizeClassName): "left out"': "local mode does not know the defaults of modules",
    r"^(hfresh|named with module|multi-vector): .*(rq.bits|ksim): -1": "servers take nonsense here",
}
"""The changes with another outcome, and why."""


@pytest.fixture(scope="module")
def recorded():
    return json.loads(lzma.decompress(RECORDING.read_bytes()))


def compared(name, found):
    """Return the outcomes of a class without the known differences."""
    return {change: each for change, each in found.items() if not re.search("|".join(DIFFERENCES), f"{name}: {change}")}


@pytest.mark.parametrize("name", CLASSES)
@pytest.mark.exhaustive
def test_each_change_has_the_outcome_that_it_has_on_the_server(name, recorded):
    server = LocalTransport(production_schema="dynamic" in name or "module" in name)

    found = compared(name, outcomes(exchange_with(server), name))

    assert "refused" in found.values()
    assert found == compared(name, recorded[name])


def test_a_production_schema_gets_no_more_replicas_in_place():
    exchange = exchange_with(LocalTransport(production_schema=True))
    _, stored = exchange("POST", "/v1/schema", {"class": "Article", "replicationConfig": {"factor": 2}})

    statuses = [exchange("PUT", "/v1/schema/Article", stored | {"replicationConfig": {"factor": n}})[0] for n in (3, 2)]

    assert statuses == [422, 200]


def test_another_type_of_index_for_a_named_vector_is_refused(exchange):
    vector = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
    _, stored = exchange("POST", "/v1/schema", {"class": "Article", "vectorConfig": {"body": vector}})
    changes = {"description": "Tides", "vectorConfig": {"body": vector | {"vectorIndexType": "flat"}}}

    assert exchange("PUT", "/v1/schema/Article", stored | changes)[0] == 422
    assert exchange("GET", "/v1/schema/Article")[1] == stored


@pytest.mark.parametrize(
    ("index", "change"),
    [
        ("hnsw", {"invertedIndexConfig": {"indexNullState": True}}),
        ("hnsw", {"shardingConfig": {"virtualPerPhysical": 64}}),
        ("hfresh", {"vectorIndexConfig": {"replicas": 5}}),
    ],
)
def test_the_way_out_that_a_refusal_names_works(client, index, change):
    client.schema.create_class({"class": "Article", "vectorIndexType": index})

    with pytest.raises(weaviate.UnexpectedStatusCodeException, match=r"client\.schema\.apply"):
        client.schema.update_config("Article", change)
    client.schema.apply({"class": "Article", **change})

    assert flat(change).items() <= flat(client.schema.get("Article")).items()
