"""Tasks of `weaviate.ray` on real servers. `tests/packaging/test_ray.py` runs them on a cluster."""

from types import SimpleNamespace

import pyarrow as pa
import pytest
from ray import cloudpickle

import weaviate
from tests.support.declared_models import Model, assert_vectors_fit
from tests.support.servers import NEWEST
from weaviate import Tenant
from weaviate.ray import WeaviateDatasink, WeaviateDatasource
from weaviate.util import generate_uuid5

# Ray has many deprecation warnings about its own code.
pytestmark = [pytest.mark.large_package, pytest.mark.filterwarnings("ignore::DeprecationWarning")]


@pytest.mark.since("1.24", usually=["1.24", NEWEST])
@pytest.mark.each_commit
def test_a_tenant_s_objects_are_written_and_read_by_tasks(weaviate_server):
    few = {"path": ["number"], "operator": "LessThan", "valueInt": 50}
    with weaviate.Client(weaviate_server.url) as client:
        client.schema.create_class(
            {
                "class": "RayArticle",
                "properties": [{"name": "number", "dataType": ["int"]}],
                "multiTenancyConfig": {"enabled": True},
                "vectorIndexConfig": {"skip": True},
            }
        )
        client.schema.add_class_tenants("RayArticle", [Tenant("a"), Tenant("b")])
        rows = pa.table({"number": range(2500), "v": [[number, 0.5] for number in range(2500)]})
        sink = WeaviateDatasink(client, "RayArticle", vector="v", tenant="a")

        written = sink.write([rows], SimpleNamespace(task_idx=0))
        tasks = WeaviateDatasource(client, "RayArticle", vectors=True, tenant="a").get_read_tasks(8)
        read = pa.concat_tables([block for task in tasks for block in task()])
        (matches,) = WeaviateDatasource(client, "RayArticle", where=few, tenant="a").get_read_tasks(8)
        (nothing,) = WeaviateDatasource(client, "RayArticle", tenant="b").get_read_tasks(8)

        assert (written.stored, len(tasks), read.num_rows) == (2500, 3, 2500)
        vectors = dict(zip(read["number"].to_pylist(), read["vector"].to_pylist(), strict=False))
        assert vectors == {number: [number, 0.5] for number in range(2500)}
        assert sum(block.num_rows for block in matches()) == 50
        assert list(nothing()) == []
        client.schema.delete_class("RayArticle")


@pytest.mark.only(NEWEST)
def test_a_task_chooses_columns_and_takes_nested_values(weaviate_server):
    rows = pa.Table.from_pylist([{"notes": "x", "hit": {"key": "a", "title": "Tides", "v": [0.5, 1.0]}}])
    with weaviate.Client(weaviate_server.url) as client:
        sink = WeaviateDatasink(client, "RayHit", uuid="hit.key", vector="hit.v", columns=["hit.title"])

        sink.on_write_start(rows.schema)
        sink.write([rows], SimpleNamespace(task_idx=0))

        (found,) = client.data_object.iterate("RayHit", include=["vector"])
        assert (found["id"], found["properties"]) == (generate_uuid5("a", "RayHit"), {"title": "Tides"})
        assert (found.get("vector") or found["vectors"]["default"]) == [0.5, 1.0]
        misspelled = WeaviateDatasink(client, "RayHit", rename={"hit.titel": None})
        misspelled.on_write_start(rows.schema)
        with pytest.raises(ValueError, match=r"rename='hit\.titel' is not a column"):
            misspelled.write([rows], SimpleNamespace(task_idx=0))
        client.schema.delete_class("RayHit")


@pytest.mark.only(NEWEST)
def test_a_task_erases_stored_values_only_on_request(weaviate_server):
    prices = pa.table({"sku": ["a"], "price": [2]})
    with weaviate.Client(weaviate_server.url) as client:
        client.batch.import_objects([{"sku": "a", "price": 1, "name": "Kelp"}], "RayOffer", uuid="sku")

        with pytest.raises(ValueError, match="would erase name"):
            WeaviateDatasink(client, "RayOffer", uuid="sku").write([prices], SimpleNamespace(task_idx=0))
        sink = WeaviateDatasink(client, "RayOffer", uuid="sku", if_exists="replace")
        sink.write([prices], SimpleNamespace(task_idx=0))

        assert [each["properties"] for each in client.data_object.iterate("RayOffer")] == [{"sku": "a", "price": 2}]
        with pytest.raises(ValueError, match='if_exists must be "replace" or None'):
            WeaviateDatasink(client, "RayOffer", if_exists="skip")
        client.schema.delete_class("RayOffer")


@pytest.mark.only(NEWEST)
def test_a_task_embeds_with_the_model_of_its_client(weaviate_server):
    embed = {"RayChunk": weaviate.Embed(Model(), ["title", "text"])}
    rows = pa.table({"doc": ["a", "b"], "title": ["Sea", None], "text": ["tides", "flour"]})
    with weaviate.Client(weaviate_server.url, embed=embed) as client:
        sink = cloudpickle.loads(cloudpickle.dumps(WeaviateDatasink(client, "RayChunk", uuid="doc")))

        for _ in range(2):
            sink.write([rows], SimpleNamespace(task_idx=0))

        assert len(assert_vectors_fit(client, "RayChunk", ["title", "text"])) == 2
        with pytest.raises(TypeError, match="delete_missing"):
            WeaviateDatasink(client, "RayChunk", delete_missing="all")
        client.schema.delete_class("RayChunk")
