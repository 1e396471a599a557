"""Local mode refuses, applies or ignores each change of a class as the recorded servers do."""

import json
import lzma
import re

import pytest

import weaviate
from tests.support.stand_ins import exchange_with
from weaviate.local import LocalTransport

from .changed_settings import CLASSES, RECORDINGS, flat, outcomes

DIFFERENCES = {
    r'filterStrategy: "pathseer"': "later servers have it",
    r"^(hfresh|named with module): .*multivector": "1.39 ignores it, and local mode takes it as later servers do",
    r"^tenants: replicationConfig.factor: 2": "a second replica needs production_schema",
    r'bigram\.(skip|vectorizeClassName): "left out"': "local mode does not know the defaults of modules",
    r'^modules: properties.0.dataType: "left out"': "servers fail, and report success",
    r"^(hfresh|named with module|multi-vector): .*(rq.bits|rq.rescoreLimit|ksim): -1": "servers take nonsense here",
}
"""The changes with another outcome, and why."""


@pytest.fixture(scope="module")
def recorded():
    files = sorted(RECORDINGS.glob("changed_settings-*.json.xz"))
    assert files
    return [json.loads(lzma.decompress(file.read_bytes())) for file in files]


def compared(name, found):
    """Return the outcomes of a class without the known differences."""
    return {change: each for change, each in found.items() if not re.search("|".join(DIFFERENCES), f"{name}: {change}")}


@pytest.mark.parametrize("name", CLASSES)
@pytest.mark.exhaustive
def test_each_change_has_the_outcome_that_it_has_on_servers(name, recorded):
    server = LocalTransport(production_schema="dynamic" in name or "module" in name)

    found = compared(name, outcomes(exchange_with(server), name))

    assert "refused" in found.values()
    for each in recorded:
        assert found == compared(name, each[name])


def test_a_production_schema_gets_no_more_replicas_in_place():
    exchange = exchange_with(LocalTransport(production_schema=True))
    _, stored = exchange("POST", "/v1/schema", {"class": "Article", "replicationConfig": {"factor": 2}})

    statuses = [exchange("PUT", "/v1/schema/Article", stored | {"replicationConfig": {"factor": n}})[0] for n in (3, 2)]

    assert statuses == [422, 200]


def test_another_type_of_index_for_a_named_vector_voids_the_whole_update(exchange):
    vector = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
    _, stored = exchange("POST", "/v1/schema", {"class": "Article", "vectorConfig": {"body": vector}})
    changes = {"description": "Tides", "vectorConfig": {"body": vector | {"vectorIndexType": "flat"}}}

    assert exchange("PUT", "/v1/schema/Article", stored | changes)[0] == 200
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
