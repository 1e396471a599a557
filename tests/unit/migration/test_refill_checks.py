"""The checks before a refill stop a run that could not bring the class back, and no other run."""

import pytest

from tests.support.definitions import ONE, THREE, prop
from tests.support.migrations import (
    BEFORE_READ_ONLY,
    CONVERTED,
    FORBIDDEN,
    UNCHANGED,
    WANTED,
    Crash,
    Scene,
    Worker,
    classes,
    once,
)
from tests.support.stand_ins import answer
from weaviate.exceptions import MigrationError

each_refill = pytest.mark.parametrize("way", ["refill", "alias to class"])


def error(status, message):
    return answer(status, {"error": [{"message": message}]})


def creates_article(request):
    return request.target == "/v1/schema" and b'"class":"Article"' in (request.content or b"")


def linked_scene():
    """Return a refill of articles, one of which refers to an author in its tenant."""
    scene = Scene("refill", "a")
    client = scene.client
    client.schema.create_class({"class": "Author", "multiTenancyConfig": {"enabled": True}})
    client.schema.add_class_tenants("Author", ["a"])
    client.schema.property.create("Article", prop("by", "Author"))
    client.data_object.create({}, "Author", THREE, tenant="a")
    client.data_object.reference.add(ONE, "by", THREE, "Article", "Author", tenant="a")
    return scene


@each_refill
@pytest.mark.parametrize(
    "rejection",
    [error(422, "no such tokenizer"), error(422, "property 'words' already exists"), FORBIDDEN],
    ids=["invalid", "something else exists", "forbidden"],
)
def test_a_class_whose_successor_is_rejected_stays_and_takes_writes(way, rejection):
    scene = Scene(way)
    worker = Worker(scene, lambda request, send: rejection if creates_article(request) else send(request))

    with pytest.raises(MigrationError, match="Article stays, because it could not be created again"):
        worker.apply()

    assert scene.objects() == UNCHANGED
    assert scene.put(THREE, 3)


@each_refill
@pytest.mark.parametrize(
    ("status", "message"),
    [
        (422, "init sharding state: could not find enough weaviate nodes for replication: 2 available, 3 requested"),
        (422, "leadership lost while committing log"),
        (422, "rpc error: code = Unavailable desc = connection refused"),
        (502, "bad gateway"),
    ],
)
def test_a_run_outlasts_an_outage_during_the_check(way, status, message):
    failures = [error(status, message)] * 2
    scene = Scene(way)

    def fail_twice(request, send):
        return failures.pop() if failures and creates_article(request) else send(request)

    Worker(scene, fail_twice).apply()

    assert not failures
    assert scene.objects() == CONVERTED
    assert scene.is_tidy()


def test_the_limit_of_collections_does_not_stop_a_class_whose_delete_makes_room():
    scene = Scene("refill")

    def allow_three_classes(request, send):
        if creates_article(request) and len(classes(scene)) == 3:
            return error(422, "maximum number of collections (3) reached")
        return send(request)

    Worker(scene, allow_three_classes).apply()

    assert scene.objects() == CONVERTED


@pytest.mark.parametrize("tenant", [None, "a"])
def test_the_next_run_fills_a_class_that_the_check_created_because_the_name_had_just_become_free(tenant):
    scene = Scene("refill", tenant)
    delete_late = once('POST /v1/schema {"class":"Article",', lambda: scene.client.schema.delete_class("Article"))

    with pytest.raises(MigrationError, match=r"Article was replaced.*All objects are in Article_v2"):
        scene.apply(delete_late)
    scene.apply()

    assert scene.objects() == CONVERTED
    assert scene.is_tidy()


def test_a_class_stays_if_the_target_of_its_references_is_deleted_during_the_run():
    scene = linked_scene()
    before = scene.objects()

    with pytest.raises(MigrationError, match="Article stays, because it refers to Author, which was deleted"):
        scene.apply(once(BEFORE_READ_ONLY, lambda: scene.client.schema.delete_class("Author")))

    assert scene.objects() == before


@pytest.mark.parametrize("path", ["/v1/schema/Author", "/v1/schema/Author/tenants"])
def test_a_target_that_may_not_be_read_stops_no_run(path):
    scene = linked_scene()
    before, _ = scene.objects()[ONE]

    Worker(scene, lambda request, send: FORBIDDEN if request.target == path else send(request)).apply()

    after, _ = scene.objects()[ONE]
    assert after == before | {"words": 1}


def test_a_run_resumes_after_it_has_deleted_a_class_that_another_copied_class_refers_to():
    scene = Scene("refill")
    pages, about = prop("pages", "text"), prop("about", "Article")
    scene.client.schema.create_class({"class": "Note", "vectorizer": "none", "properties": [pages, about]})
    beacons = [{"beacon": f"weaviate://localhost/Article/{ONE}"}]
    scene.client.data_object.create({"pages": "7", "about": beacons}, "Note")
    notes = {"class": "Note", "properties": [prop("pages", "int")]}
    both = {"classes": [WANTED, notes]}

    def crash_without_article(request, send):
        if creates_article(request) and not scene.client.schema.exists("Article"):
            raise Crash
        return send(request)

    with pytest.raises(Crash):
        Worker(scene, crash_without_article).apply(both)
    with pytest.raises(MigrationError, match="about refers to Article, whose migration was interrupted"):
        Worker(scene).apply(notes)
    Worker(scene).apply(both)

    found = scene.client.query.get("Note", ["pages", "about { ... on Article { words } }"]).do()
    assert found["data"]["Get"]["Note"] == [{"pages": 7, "about": [{"words": 1}]}]
    assert scene.objects() == CONVERTED
