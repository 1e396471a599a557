"""A half-stored object equals its original, so a migration must not take it for a copied one."""

import pytest

from tests.support.definitions import ONE, TWO
from tests.support.half_stored import half_storing
from tests.support.migrations import BEFORE_REFILL, CONVERTED, UNCHANGED, Scene, Worker
from tests.support.stand_ins import answer
from weaviate.exceptions import MigrationError


def failure(scene, script, **options):
    with pytest.raises(MigrationError) as raised:
        Worker(scene, script).apply(**options)
    return raised.value


@pytest.mark.parametrize("tenant", [None, "anna"])
def test_a_half_stored_copy_is_removed_so_that_the_next_run_writes_it_anew(tenant):
    scene = Scene("new alias", tenant)

    error = failure(scene, half_storing("Article_v2", ONE))

    assert list(error.failed) == [(tenant, ONE)]
    assert "half stored" in str(error)
    assert scene.objects() == UNCHANGED
    assert [item["id"] for item in scene.client.data_object.iterate("Article_v2", tenant=tenant)] == [TWO]
    Worker(scene).apply()
    assert scene.objects() == CONVERTED


def test_a_copy_whose_vector_the_index_has_rejected_is_removed_too():
    scene = Scene("new alias")
    reason = "insert to vector index: insert doc id 1 to vector index: Distance not supported yet {}"

    error = failure(scene, half_storing("Article_v2", ONE, error=reason))

    assert error.failed == {(None, ONE): reason}
    assert [item["id"] for item in scene.client.data_object.iterate("Article_v2")] == [TWO]


def test_an_outage_after_the_write_does_not_hide_a_half_stored_copy():
    half_store, outages = half_storing("Article_v2", ONE), [answer(500)]

    def script(request, send):
        is_read_back = request.target.startswith(f"/v1/objects/Article_v2/{TWO}")
        return outages.pop() if is_read_back and outages else half_store(request, send)

    error = failure(Scene("new alias"), script)

    assert (list(error.failed), outages) == ([(None, ONE)], [])


@pytest.mark.parametrize("way", ["new alias", "refill"])
def test_a_half_stored_copy_stays_while_a_delete_of_the_source_may_still_land(way):
    scene = Scene(way)
    half_store, held_deletes = half_storing("Article_v2", ONE, turn=2), []

    def script(request, send):
        if (request.method, request.target) != ("DELETE", "/v1/schema/Article"):
            return half_store(request, send)
        if not held_deletes:  # a restart makes the source writable, so the object is changed and copied again
            scene.client.schema.update_class_shard("Article", "READY")
            scene.client.data_object.update({"words": "7"}, "Article", ONE)
        held_deletes.append(request)
        return answer(504)

    error = failure(scene, script, accept=["writers"])
    scene.client.schema.delete_class("Article")  # the proxy lets the delete through

    assert "half stored" in error.failed[None, ONE]
    copies = {item["id"]: item["properties"] for item in scene.client.data_object.iterate("Article_v2")}
    assert copies == {ONE: {"words": 7}, TWO: {"words": 2}}


@pytest.mark.parametrize("tenant", [None, "anna"])
def test_a_refill_stores_the_other_objects_and_then_reports_the_half_stored_one(tenant, caplog):
    scene = Scene("refill", tenant)

    error = failure(scene, half_storing("Article", ONE))

    assert list(error.failed) == [(tenant, ONE)]
    assert "Article has the new schema" in str(error)
    assert "call data_object.update twice" in str(error)
    assert f"half stored: {ONE}" in caplog.text
    assert scene.objects() == CONVERTED
    assert scene.is_tidy()


def test_a_refill_says_how_to_repair_an_object_whose_vector_was_not_indexed():
    scene = Scene("refill")
    reason = "insert to vector index: insert doc id 1 to vector index: add batch of 1 vectors: not enough memory"

    error = failure(scene, half_storing("Article", ONE, error=reason))

    assert "call schema.repair_index" in error.failed[None, ONE]
    assert scene.objects() == CONVERTED


def test_a_refill_beside_a_writer_reports_a_half_stored_object_too():
    scene = Scene("refill")
    half_store = half_storing("Article", ONE)

    def script(request, send):
        if BEFORE_REFILL.encode() in (request.content or b""):
            scene.put(TWO, 9)  # from now on, the refill creates one object at a time
        return half_store(request, send)

    error = failure(scene, script, accept=["writers"])

    assert "half stored" in error.failed[None, ONE]
    assert scene.objects()[ONE] == CONVERTED[ONE]
