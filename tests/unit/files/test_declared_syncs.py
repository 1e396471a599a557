"""Repeated imports with `embed=`: the check of the model, damaged indexes, replicas, failures, and their requests."""

import asyncio
import json
import math

import pytest

import weaviate
from tests.support.cluster import ClusterNode
from tests.support.cut_writes import DamagedIndex, is_batch, refusing, skip_waits
from tests.support.declared_models import Model, ProviderDownError, assert_vectors_fit, chunk_class, vector_of
from tests.support.stand_ins import URL, ScriptedLocalMode, answer
from weaviate import Config, Embed
from weaviate.exceptions import WeaviateBaseError
from weaviate.local import LocalTransport
from weaviate.util import key_uuid


def some_rows(count):
    return [{"doc": f"d{number}", "text": f"text {number}"} for number in range(count)]


def connect(server, function, name="Chunk", **config):
    embed = {name: Embed(function, "text")}
    return weaviate.Client(URL, transport=server, embed=embed, additional_config=Config(**config))


def writes(server):
    return sum(
        is_batch(each.target) and each.method == "POST" and "Delete" not in each.target for each in server.requests
    )


def shifted(share, seed):
    """Return a model whose vectors differ from the usual ones by about this share."""

    def function(texts):
        pairs = [zip(vector_of(text), vector_of(seed(texts) + text), strict=True) for text in texts]
        return [[usual + share * other for usual, other in pair] for pair in pairs]

    return function


class TestTheCheckOfTheModel:
    ROWS = (
        *some_rows(150),
        {"doc": "long", "text": "a text that is longer than the others"},
        {"doc": "z", "text": "z"},
    )

    def paid_and_stale(self, before, after):
        """Import with one model and then with another. Count its texts, and the vectors that it would not give."""
        server, texts = ScriptedLocalMode(), []
        connect(server, before).batch.import_objects(self.ROWS, "Chunk", uuid="doc")
        client = connect(server, lambda some: texts.extend(some) or after(some))
        client.batch.import_objects(self.ROWS, "Chunk", uuid="doc")
        objects = client.data_object.iterate("Chunk", include=["vector"])
        return len(texts), sum(math.dist(it["vector"], after([it["properties"]["text"]])[0]) > 0.01 for it in objects)

    @pytest.mark.parametrize(
        "changed",
        [
            Model("new "),
            lambda texts: Model()([text[:20] for text in texts]),
            shifted(0.05, lambda _: "prefix"),
        ],
        ids=["another model", "another limit of tokens", "a small change, as by a prefix"],
    )
    def test_a_change_leaves_no_old_vector(self, changed):
        assert self.paid_and_stale(Model(), changed)[1] == 0

    def test_rounding_costs_only_the_sample(self):
        assert self.paid_and_stale(Model(), shifted(0.01, lambda _: "16 bits"))[0] <= 3

    def test_the_noise_of_a_quantized_model_costs_one_more_batch(self):
        noisy = shifted(0.09, lambda texts: f"batch of {len(texts)}")
        assert self.paid_and_stale(noisy, noisy)[0] <= 3 + 64

    def test_a_model_that_fails_in_the_check_is_not_called_again(self):
        server, model = ScriptedLocalMode(), Model()
        rows = [{"doc": "a", "text": "raises"}]
        connect(server, lambda texts: list(map(vector_of, texts))).batch.import_objects(rows, "Chunk", uuid="doc")
        with pytest.raises(ProviderDownError) as caught:
            connect(server, model).batch.import_objects(rows, "Chunk", uuid="doc")
        assert (model.paid(), len(caught.value.result.failed)) == (["raises"], 1)


class TestAKilledRun:
    @pytest.fixture(autouse=True)
    def _no_waits(self, monkeypatch):
        skip_waits(monkeypatch)

    def filled(self, count):
        server, model = DamagedIndex(chunk_class(vectorIndexType="flat")), Model()
        client = connect(server, model, query_api="graphql")
        client.batch.import_objects(some_rows(count), "Chunk", uuid="doc")
        model.paid()
        server.requests.clear()
        return server, client, model

    @pytest.mark.parametrize(
        "count", [3, pytest.param(250, marks=pytest.mark.stress), pytest.param(1040, marks=pytest.mark.stress)]
    )
    def test_the_last_rows_become_searchable_without_their_embeddings(self, count):
        server, client, model = self.filled(count)
        server.gaps.add(key_uuid("Chunk", f"d{count - 1}"))

        client.batch.import_objects(some_rows(count), "Chunk", uuid="doc")

        assert (server.gaps, server.patched()) == (set(), [])
        assert len(model.paid()) <= 6
        assert_vectors_fit(client, "Chunk")

    @pytest.mark.stress
    @pytest.mark.each_commit
    def test_only_the_vectors_that_check_the_model_are_downloaded(self):
        server, client, _ = self.filled(250)
        server.exchanges.clear()
        rows = [*some_rows(249), {"doc": "d249", "text": "edited"}]

        client.batch.import_objects(rows, "Chunk", uuid="doc")

        assert sum(
            response.content.count(b'"vector":[')
            for request, response in server.exchanges
            if "graphql" in request.target
        ) in {2, 3}
        assert (writes(server), len(server.searches())) == (1, 1)
        assert_vectors_fit(client, "Chunk")

    def test_a_healthy_index_gets_no_write(self):
        server, client, _ = self.filled(3)
        client.batch.import_objects(some_rows(3), "Chunk", uuid="doc")
        assert writes(server) == 0

    def test_rows_are_written_if_the_index_can_not_be_checked(self):
        server, client, _ = self.filled(3)
        server.fault = refusing("POST", "nearVector")
        client.batch.import_objects(some_rows(3), "Chunk", uuid="doc")
        assert writes(server) == 1


class TestReplicas:
    @pytest.fixture
    def node(self):
        """A node whose replica has missed the last write of d0, and the creation of d2."""
        node = ClusterNode(LocalTransport(production_schema=True), production_schema=True)
        for replica, texts in (node.own, ["text 0", "text 1"]), (node.majority, ["newer", "text 1", "text 2"]):
            replica.ask("POST", "/schema", chunk_class("Note", replicationConfig={"factor": 3}))
            for number, text in enumerate(texts):
                replica.put(key_uuid("Note", f"d{number}"), {"doc": f"d{number}", "text": text}, vector_of(text))
        return node

    def test_a_row_that_equals_a_stale_replica_is_written(self, node):
        connect(node, Model(), "Note").batch.import_objects(some_rows(2), "Note", uuid="doc")
        assert node.majority.objects()[key_uuid("Note", "d0")] == (some_rows(1)[0], vector_of("text 0"))

    def test_a_sync_deletes_an_object_that_the_nodes_replica_lacks(self, node):
        client = connect(node, Model(), "Note")
        assert client.batch.import_objects(some_rows(2), "Note", uuid="doc", delete_missing="all").deleted == 1
        assert node.majority.objects().keys() == {key_uuid("Note", "d0"), key_uuid("Note", "d1")}

    def test_an_update_takes_the_other_source_from_the_majority(self, node):
        client = weaviate.Client(URL, transport=node, embed={"Note": Embed(Model(), ["title", "text"])})
        client.batch.update_objects("Note", [{"doc": "d0", "title": "Sea"}], uuid="doc")
        assert node.majority.objects()[key_uuid("Note", "d0")][1] == vector_of("Sea\nnewer")


class TestAFailedDelete:
    def sync(self, client):
        return client.batch.import_objects(some_rows(2), "Chunk", uuid="doc", delete_missing="all")

    @pytest.fixture
    def server(self):
        server = ScriptedLocalMode()
        connect(server, Model()).batch.import_objects(some_rows(5), "Chunk", uuid="doc")
        return server

    def test_a_read_only_shard_raises_and_the_next_import_finishes(self, server):
        client = connect(server, Model())
        client.schema.update_class_shard("Chunk", "READONLY")
        with pytest.raises(WeaviateBaseError, match="could not delete 3 objects.*Repeat the import") as caught:
            self.sync(client)
        assert (caught.value.result.stored, caught.value.result.deleted) == (2, 0)

        client.schema.update_class_shard("Chunk", "READY")
        assert self.sync(client).deleted == 3

    def test_a_refused_request_raises_with_the_result(self, server):
        def refuse_deletes(request, send):
            is_delete = request.method == "DELETE" or "BatchDelete" in request.target
            return answer(403, {"error": [{"message": "forbidden"}]}) if is_delete else send(request)

        server.script = refuse_deletes
        with pytest.raises(WeaviateBaseError, match="forbidden") as caught:
            self.sync(connect(server, Model()))
        assert (caught.value.result.stored, caught.value.result.deleted) == (2, 0)


def test_a_class_with_a_time_to_live_renews_equal_rows_with_their_stored_vectors():
    server, model = ScriptedLocalMode(), Model()
    client = connect(server, model)
    expiry = {"enabled": True, "deleteOn": "_lastUpdateTimeUnix", "defaultTtl": 3600}
    client.schema.create_class(chunk_class(objectTtlConfig=expiry))
    for _ in range(2):
        client.batch.import_objects(some_rows(10), "Chunk", uuid="doc")
    assert len(model.paid()) <= 13
    assert writes(server) == 2


def test_one_lookup_serves_the_rule_against_erasing_and_the_vectors():
    def requests_of(rows):
        server = ScriptedLocalMode()
        client = connect(server, Model())
        client.schema.create_class(chunk_class())
        client.batch.import_objects(rows, "Chunk", uuid="doc")
        server.requests.clear()
        client.batch.import_objects(rows, "Chunk", uuid="doc")
        return [each.target for each in server.requests]

    whole = [row | {"title": "Sea", "position": 0} for row in some_rows(5)]
    assert requests_of(some_rows(5)) == requests_of(whole)


def test_a_sync_of_a_stream_with_asyncio_awaits_the_model():
    model = Model()

    async def awaited(texts):
        await asyncio.sleep(0)
        return model(texts)

    async def stream(count):
        for row in some_rows(count):
            yield row

    async def main():
        async with weaviate.AsyncClient(":memory:", embed={"Chunk": Embed(awaited, "text")}) as client:
            for count in 120, 100:
                model.paid()
                result = await client.batch.import_objects(stream(count), "Chunk", uuid="doc", delete_missing="all")
            return result

    result = asyncio.run(main())
    assert (result.stored, result.deleted) == (100, 20)
    assert len(model.paid()) <= 3


@pytest.mark.parametrize("options", [{}, {"detect_types": True}])
@pytest.mark.parametrize("is_declared", [True, False])
def test_detection_leaves_the_sources_of_a_model_texts(tmp_path, is_declared, options):
    path = tmp_path / "wines.csv"
    path.write_text("sku,Name,Year,price\na,Rioja,2019,7.5\nb,Barolo,2016,21.5\n")
    embed = Embed(Model(), ["name", "year"] if is_declared else ["Name", "Year"])
    with weaviate.Client(":memory:", embed={"Wine": embed} if is_declared else None) as client:
        client.batch.import_objects(path, "Wine", uuid="sku", vector=None if is_declared else embed, **options)
        objects = assert_vectors_fit(client, "Wine", ["name", "year"])
    assert {item["properties"]["price"] for item in objects} == {7.5, 21.5}


@pytest.mark.parametrize("key", ["role", "app", "own"])
def test_a_key_with_few_permissions_gets_its_vectors(key):
    node = ClusterNode()
    node.own.ask("POST", "/schema", chunk_class("Note"))
    node.key = key
    client = connect(node, Model(), "Note")
    for _ in range(2):
        client.batch.import_objects(some_rows(3), "Note", uuid="doc", if_exists="replace")
    client.data_object.create({"text": "single"}, "Note")
    with client.batch as batch:
        batch.add_data_object({"text": "added"}, "Note")

    stored = node.own.objects().values()
    assert [vector for _, vector in stored] == [vector_of(values["text"]) for values, _ in stored]
    assert len(stored) == 5


class TestTheCountsOfAnImport:
    def counts(self, client, rows, **options):
        result = client.batch.import_objects(rows, "Chunk", **options)
        return result.created, result.updated, result.unchanged

    def test_with_a_declared_model_each_stored_row_has_one(self):
        client = connect(ScriptedLocalMode(), Model())
        rows = some_rows(5)
        assert self.counts(client, rows[:4], uuid="doc") == (4, 0, 0)
        rows[0]["text"], rows[1]["text"] = "changed", "rejected"

        result = client.batch.import_objects(rows, "Chunk", uuid="doc", raise_on_error=False)

        assert (result.created, result.updated, result.unchanged) == (1, 1, 2)
        assert (result.read, len(result.failed)) == (5, 1)

    def test_a_lookup_that_is_refused_gives_none(self):
        server = DamagedIndex(chunk_class(vectorIndexType="flat"))
        client = connect(server, Model(), query_api="graphql")
        self.counts(client, some_rows(2), uuid="doc")
        server.fault = lambda request: (
            answer(403) if "graphql" in request.target or request.target.startswith("/v1/objects") else None
        )

        assert self.counts(client, some_rows(2), uuid="doc", if_exists="replace") == (None, None, None)

    def test_without_a_model_only_new_objects_are_known(self):
        client = weaviate.Client(URL, transport=ScriptedLocalMode())

        assert self.counts(client, some_rows(2), uuid="doc") == (2, 0, 0)
        assert self.counts(client, some_rows(3), uuid="doc") == (None, None, None)
        assert self.counts(client, some_rows(4), uuid="doc", if_exists="skip") == (1, 0, 0)
        assert self.counts(client, some_rows(2)) == (2, 0, 0)


class TestAnUpdateByKey:
    def test_only_changed_values_are_sent(self):
        server = ScriptedLocalMode()
        client = connect(server, Model())
        rows = [row | {"position": 0} for row in some_rows(3)]
        client.batch.import_objects(rows, "Chunk", uuid="doc")
        rows[0]["position"] = 1

        client.batch.update_objects("Chunk", rows, uuid="doc", upsert=True)

        patches = [json.loads(each.content) for each in server.requests if each.method == "PATCH"]
        assert [(each["properties"], "vector" in each or "vectors" in each) for each in patches] == [
            ({"position": 1}, False)
        ]

    @pytest.mark.parametrize("position", [0, 1], ids=["equal", "with another number"])
    def test_a_row_whose_kept_vector_the_index_lacks_raises_before_any_delete(self, monkeypatch, position):
        skip_waits(monkeypatch)
        server = DamagedIndex(chunk_class(vectorIndexType="flat"))
        client = connect(server, Model(), query_api="graphql")
        client.batch.import_objects([row | {"position": 0} for row in some_rows(4)], "Chunk", uuid="doc")
        server.gaps.add(key_uuid("Chunk", "d1"))
        rows = [row | {"position": position} for row in some_rows(3)]

        with pytest.raises(WeaviateBaseError, match=r"miss 1 skipped object.*schema\.repair_index") as caught:
            client.batch.update_objects("Chunk", rows, uuid="doc", upsert=True, delete_missing="all")
        assert caught.value.result.deleted == 0

        client.schema.repair_index("Chunk")
        assert client.batch.update_objects("Chunk", rows, uuid="doc", upsert=True, delete_missing="all").deleted == 1

    def test_a_row_that_equals_a_stale_replica_is_written(self):
        node = ClusterNode(LocalTransport(production_schema=True), production_schema=True)
        uuid = key_uuid("Note", "d0")
        for replica, text in (node.own, "text 0"), (node.majority, "newer"):
            replica.ask("POST", "/schema", chunk_class("Note", replicationConfig={"factor": 3}))
            replica.put(uuid, {"doc": "d0", "text": text}, vector_of(text))

        connect(node, Model(), "Note").batch.update_objects("Note", some_rows(1), uuid="doc")

        assert node.majority.objects()[uuid] == (some_rows(1)[0], vector_of("text 0"))
