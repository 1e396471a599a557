"""Each check before a delete of a migration, in a situation that only this check can notice."""

import pytest

from tests.support.definitions import ONE, THREE, TWO, prop, stored
from tests.support.migrations import (
    BEFORE_READ_ONLY,
    CONVERTED,
    FORBIDDEN,
    WANTED,
    Scene,
    classes,
    crash_at,
    once,
)
from weaviate.exceptions import MigrationError, WeaviateBaseError

LAST_DELETE = "DELETE /v1/schema/Article_v2"
each_kind_of_class = pytest.mark.parametrize("tenant", [None, "a"])


# Before the switch


def test_a_comparison_that_found_changes_is_followed_by_another():
    scene = Scene("new alias")

    def finish_a_write_in_flight():
        scene.client.schema.update_class_shard("Article", "READY")
        scene.put(ONE, 7)
        scene.client.schema.update_class_shard("Article", "READONLY")

    first = once(BEFORE_READ_ONLY, lambda: scene.put(THREE, 3))
    second = once(THREE, finish_a_write_in_flight)

    scene.apply(after=lambda text: first(text) or second(text))

    assert scene.objects()[ONE] == ({"note": "new"}, [7.0])


def create_again(scene, name, objects, **changes):
    """Replace a class with one that has the same definition, and these objects."""
    definition = scene.client.schema.get(name) | changes
    definition.pop("shardingConfig", None)
    scene.client.schema.delete_class(name)
    scene.client.schema.create_class(definition)
    if scene.tenant:
        scene.client.schema.add_class_tenants(name, [scene.tenant, "z"])
    for uuid, (properties, vector) in objects.items():
        scene.client.data_object.create(properties, name, uuid, vector, tenant=scene.tenant)


def test_the_copy_does_not_follow_a_source_that_was_replaced():
    scene = Scene("new alias")

    with pytest.raises(MigrationError, match="Article was replaced while it was copied"):
        scene.apply(after=once("/batch/", lambda: create_again(scene, "Article", {})))

    assert stored(scene.client, "Article_v2").keys() == {ONE, TWO}


def test_accepted_writers_do_not_stop_a_refill():
    scene = Scene("refill")

    scene.apply(after=once(BEFORE_READ_ONLY, lambda: scene.put(ONE, 7)), accept=["writers"])

    assert scene.objects()[ONE] == ({"note": "new"}, [7.0])


def test_a_reference_to_the_class_does_not_stop_a_refill():
    scene = Scene("refill")
    scene.client.schema.create_class({"class": "Book", "properties": [prop("cites", "Article")]})

    scene.apply()

    assert scene.objects() == CONVERTED


@pytest.mark.parametrize("refused", ["DELETE /v1/objects/", "DELETE /v1/schema/Article_v2/tenants"])
def test_a_delete_that_the_copy_refuses_stops_the_run(refused):
    scene = Scene("new alias", "a")
    scene.apply(switch=False)
    scene.client.data_object.delete(ONE, "Article", tenant="a")
    scene.client.schema.remove_class_tenants("Article", ["z"])

    with pytest.raises(WeaviateBaseError, match="forbidden"):
        scene.apply(lambda text: FORBIDDEN if refused in text else None)


def test_a_class_whose_tenants_are_empty_is_changed():
    scene = Scene("moved alias", "a")
    scene.client.schema.remove_class_tenants("Article_v2", ["a"])

    scene.apply()

    assert scene.is_tidy()


# The old class behind an alias


def with_writable_old_class(tenant=None, **options):
    """Return a migration that has crashed before its last delete. A restart has made the old class writable."""
    scene = Scene("moved alias", tenant)
    crash_at(scene, LAST_DELETE, **options)
    scene.client.schema.update_class_shard("Article_v2", "READY")
    return scene


def assert_kept(scene, reason=""):
    with pytest.raises(MigrationError, match=f"{reason}.*Delete Article_v2 once"):
        scene.apply(accept=["writers"])
    assert "Article_v2" in classes(scene)


@each_kind_of_class
@pytest.mark.parametrize(("words", "vector"), [("2", [9.0]), ("9", [2.0]), ("no number", [2.0])])
def test_an_old_class_with_the_only_copy_of_a_value_is_kept(tenant, words, vector):
    scene = with_writable_old_class(tenant)

    scene.client.data_object.replace({"words": words}, "Article_v2", TWO, vector, tenant=tenant)

    assert_kept(scene, "may have been used")


@pytest.mark.parametrize("tenant", ["z", "new"])
def test_an_old_class_with_the_only_object_of_another_tenant_is_kept(tenant):
    scene = with_writable_old_class("a")
    scene.client.schema.add_class_tenants("Article_v2", [tenant])

    scene.client.data_object.create({"words": "1"}, "Article_v2", ONE, [1.0], tenant=tenant)

    assert_kept(scene)


def test_an_old_class_with_the_only_copy_of_a_new_property_is_kept():
    scene = with_writable_old_class()

    scene.client.data_object.update({"note": "new"}, "Article_v2", TWO)

    assert_kept(scene)


def test_an_old_class_is_compared_beyond_its_first_page(monkeypatch):
    monkeypatch.setattr("weaviate.migration.objects.object_transfer.PAGE_SIZE", 1)
    scene = with_writable_old_class()

    scene.client.data_object.create({}, "Article_v2", THREE)

    assert_kept(scene)


@each_kind_of_class
def test_an_old_class_is_deleted_if_its_successor_has_equal_or_later_versions(tenant):
    scene = with_writable_old_class(tenant)
    scene.client.data_object.update({"words": 7}, "Article", ONE, tenant=tenant)

    scene.apply()

    assert scene.is_tidy()


def test_a_dropped_property_does_not_keep_the_old_class():
    scene = Scene("moved alias")
    scene.put(THREE, 3)
    allow_writes = once("clean up", lambda: scene.client.schema.update_class_shard("Article_v2", "READY"))

    scene.apply(after=allow_writes, drop=["Article.note"])

    assert scene.is_tidy()


def test_later_versions_prove_nothing_in_a_successor_with_other_settings():
    scene = with_writable_old_class()
    scene.client.data_object.update({"words": 7}, "Article", ONE)

    scene.client.schema.update_config("Article_v3", {"vectorIndexConfig": {"ef": 9}})

    assert_kept(scene)


def test_a_read_only_class_with_tenants_in_place_of_the_old_class_is_kept():
    scene = with_writable_old_class("a")

    create_again(scene, "Article_v2", {ONE: ({"words": "9"}, [1.0])})
    scene.client.schema.update_class_shard("Article_v2", "READONLY")

    assert_kept(scene)


# A successor that someone has created again


@each_kind_of_class
@pytest.mark.parametrize(("way", "successor"), [("moved alias", "Article_v3"), ("refill", "Article")])
class TestReplacedSuccessor:
    def test_with_all_objects_it_ends_the_migration(self, way, successor, tenant):
        scene = Scene(way, tenant)
        crash_at(scene, LAST_DELETE)
        create_again(scene, successor, CONVERTED)

        scene.apply()

        assert scene.is_tidy()

    def test_with_another_vector_it_proves_nothing(self, way, successor, tenant):
        scene = Scene(way, tenant)
        crash_at(scene, LAST_DELETE)

        create_again(scene, successor, CONVERTED | {TWO: ({"words": 2}, [9.0])})

        assert_kept(scene, "the class that was filled")


# A class that takes the name of the copy after another run has finished

AUTO_SCHEMA = "This property was generated by Weaviate's auto-schema feature"


@pytest.mark.parametrize(
    ("description", "words", "vector", "alias", "is_kept"),
    [
        (AUTO_SCHEMA, 1, [1.0], None, False),
        (AUTO_SCHEMA, 9, [1.0], None, True),
        (AUTO_SCHEMA, 1, [9.0], None, True),
        (AUTO_SCHEMA, 1, [1.0], "Draft", True),
        (None, 1, [1.0], None, True),
    ],
    ids=["leftover", "other value", "other vector", "behind an alias", "of the user"],
)
def test_an_overtaken_run_deletes_only_its_own_leftover(description, words, vector, alias, is_kept):
    scene = Scene("refill")

    def overtake():
        scene.client.schema.apply(WANTED, alias=False)
        scene.client.schema.create_class(WANTED | {"class": "Article_v2", "description": description})
        scene.client.data_object.create({"words": words}, "Article_v2", ONE, vector)
        create_again(scene, "Article", CONVERTED)  # newer objects are no proof
        if alias:
            scene.client.rest.aliases.create(body={"alias": alias, "class": "Article_v2"})

    assert not scene.apply(after=once(BEFORE_READ_ONLY, overtake))

    assert ("Article_v2" in classes(scene)) == is_kept


def test_all_pages_of_a_class_that_took_the_name_are_saved_with_their_vectors(monkeypatch):
    monkeypatch.setattr("weaviate.migration.objects.object_transfer.PAGE_SIZE", 1)
    scene = Scene("new alias")

    scene.apply(after=once("DELETE /v1/schema/Article ", lambda: scene.put(TWO, 7) and scene.put(THREE, 8)))

    assert stored(scene.client, "Article", "vector") == {ONE: [1.0], TWO: [7.0], THREE: [8.0]}
