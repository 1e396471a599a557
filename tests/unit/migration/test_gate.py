"""A migration deletes nothing that it has not proved, and a known harm stops it."""

import json
import re
from contextlib import suppress
from pathlib import Path

import pytest

import weaviate
from tests.support.definitions import ONE, THREE, TWO
from tests.support.migrations import (
    AFTER_REFILL,
    BEFORE_READ_ONLY,
    BEFORE_SWITCH,
    CONVERTED,
    FORBIDDEN,
    OLD,
    UNCHANGED,
    WANTED,
    Scene,
    classes,
    crash_at,
    each_way,
    once,
)
from weaviate import Tenant
from weaviate.connect.transport import Response
from weaviate.exceptions import MigrationError, WeaviateBaseError


def test_only_the_gate_can_delete():
    folder = Path(weaviate.__file__).parent / "migration"
    deletes = {
        (path.name, call)
        for path in folder.rglob("*.py")
        for call in re.findall(
            r"(?:operations|schema_calls)\.\w*delete\w*|import.*\bdelete_(?:class|alias)|\"DELETE\"", path.read_text()
        )
        if path.name != "gate.py"
    }

    assert not deletes


@pytest.mark.parametrize("way", ["refill", "alias to class"])
@pytest.mark.parametrize("kind", ["changed", "deleted"])
def test_writers_stop_a_refill_until_they_pause(way, kind):
    scene = Scene(way)
    writes = {"changed": lambda: scene.put(ONE, 7), "deleted": lambda: scene.client.data_object.delete(ONE, "Article")}

    with pytest.raises(MigrationError, match=f"1 {kind}.*--accept writers.*takes writes. The copy Article_v. stays"):
        scene.apply(after=once(BEFORE_READ_ONLY, writes[kind]))

    assert scene.put(THREE, 3)
    expected = scene.objects() | {TWO: CONVERTED[TWO]}
    scene.apply()
    assert scene.objects() == expected
    assert scene.is_tidy()


@pytest.mark.parametrize("moment", [BEFORE_READ_ONLY, AFTER_REFILL])
def test_new_objects_on_one_node_do_not_stop_a_refill(moment):
    scene = Scene("refill")

    scene.apply(after=once(moment, lambda: scene.put(THREE, 3)))

    assert scene.objects().keys() == {ONE, TWO, THREE}


@pytest.mark.parametrize("kind", ["changed", "deleted"])
def test_after_writes_during_a_refill_the_copy_stays_until_they_are_accepted(kind):
    scene = Scene("refill")
    writes = {"changed": lambda: scene.put(ONE, 7), "deleted": lambda: scene.client.data_object.delete(ONE, "Article")}

    for after in (once(AFTER_REFILL, writes[kind]), lambda _: None):
        with pytest.raises(MigrationError, match=f"while it was filled.*1 {kind}.*Article_v2 is kept"):
            scene.apply(after=after)

    assert scene.objects()[TWO] == CONVERTED[TWO]
    assert len(list(scene.client.data_object.iterate("Article_v2"))) == 2
    scene.apply(accept=["writers"])
    assert scene.is_tidy()


def create_again(scene, name):
    """Empty a class as programs do: its definition has the marks, and an import brings the same uuid."""
    definition = scene.client.schema.get(name)
    scene.client.schema.delete_class(name)
    scene.client.schema.create_class({key: value for key, value in definition.items() if key != "shardingConfig"})
    if scene.tenant:
        scene.client.schema.add_class_tenants(name, [Tenant(scene.tenant), Tenant("z")])
    scene.client.data_object.create({"words": 1}, name, ONE, [1.0], tenant=scene.tenant)


def uuids(scene, name):
    return [item["id"] for item in scene.client.data_object.iterate(name, tenant=scene.tenant)]


@pytest.mark.parametrize("tenant", [None, "a"])
@pytest.mark.parametrize("moment", ["during the refill", "during the clean-up", "between two runs"])
def test_the_copy_stays_if_the_refilled_class_was_replaced_and_fills_the_next_one(tenant, moment):
    scene = Scene("refill", tenant)
    if moment == "between two runs":
        crash_at(scene, "DELETE /v1/schema/Article_v2")
        create_again(scene, "Article")
    part = {"during the refill": f'\\"{TWO}', "during the clean-up": "clean up"}.get(moment, "never")

    with pytest.raises(MigrationError, match="not the class that was filled"):
        scene.apply(after=once(part, lambda: create_again(scene, "Article")), accept=["writers"])

    assert uuids(scene, "Article_v2") == [ONE, TWO]
    scene.client.schema.delete_class("Article")
    with pytest.raises(MigrationError, match="Article was deleted"):
        scene.apply()
    scene.apply(accept=["writers"])
    assert scene.objects() == CONVERTED
    assert scene.is_tidy()


@pytest.mark.parametrize("tenant", [None, "a"])
@pytest.mark.parametrize("by", ["its definition", "auto-schema"])
def test_the_old_class_stays_if_the_class_behind_the_alias_was_replaced(tenant, by):
    scene = Scene("moved alias", tenant)
    crash_at(scene, "DELETE /v1/schema/Article_v2")
    if by == "auto-schema":
        scene.client.schema.delete_class("Article_v3")
        scene.client.data_object.create({"words": 3}, "Article_v3")
    else:
        create_again(scene, "Article_v3")

    with pytest.raises(MigrationError, match="Article_v2 is kept, because Article_v3 may not be the class"):
        scene.apply(accept=["writers", "replicas", "ttl"])

    assert uuids(scene, "Article_v2") == [ONE, TWO]


@each_way
@pytest.mark.parametrize("tenant", [None, "a"])
def test_a_copy_that_is_replaced_after_its_comparison_is_filled_again(way, tenant):
    scene = Scene(way, tenant)

    scene.apply(after=once(BEFORE_SWITCH, lambda: create_again(scene, classes(scene)[-1])), accept=["writers"])

    assert scene.objects() == CONVERTED


@pytest.mark.parametrize("way", ["moved alias", "refill"])
def test_a_class_with_tenants_is_recognized_after_programs_have_used_it(way):
    scene = Scene(way, "a")
    crash_at(scene, "DELETE /v1/schema/Article_v2")
    scene.client.data_object.delete(ONE, "Article", tenant="a")
    scene.client.schema.update_class_tenants("Article", [Tenant("a", "COLD")])

    scene.apply(accept=["writers"])

    assert scene.is_tidy()
    assert scene.tenants() == {"a": "COLD", "z": "COLD"}


def test_deletes_may_be_lost_if_auto_schema_took_the_name():
    scene = Scene("new alias")
    delete = once(BEFORE_READ_ONLY, lambda: scene.client.data_object.delete(ONE, "Article"))
    take_name = once("DELETE /v1/schema/Article ", lambda: scene.put(THREE, 3))

    with pytest.raises(MigrationError, match="has the new schema.*may be lost"):
        scene.apply(after=lambda text: delete(text) or take_name(text))

    assert scene.objects().keys() == {TWO, THREE}


class LateOverwrite(Scene):
    """Auto-schema takes the name. After its object was saved, a restart allows writes, and the object changes."""

    is_saved = is_overwritten = False

    def send(self, request, deadline):
        if self.is_saved and not self.is_overwritten and (request.method, request.target) == ("GET", "/v1/schema"):
            self.client.schema.update_class_shard("Article", "READY")
            self.is_overwritten = self.put(THREE, 9)
        self.is_saved |= "/batch/" in request.target and THREE.encode() in request.content
        return super().send(request, deadline)


def test_a_late_overwrite_in_a_class_that_took_the_name_is_kept():
    scene = LateOverwrite("new alias")

    scene.apply(after=once("DELETE /v1/schema/Article ", lambda: scene.put(THREE, 3)))

    assert scene.is_overwritten
    assert scene.objects() == CONVERTED | {THREE: ({"note": "new"}, [9.0])}


def test_a_vector_that_changes_during_the_copy_is_kept():
    scene = Scene("new alias")

    scene.apply(after=once("/batch/", lambda: scene.client.data_object.replace({"words": "1"}, "Article", ONE, [9.0])))

    assert scene.objects()[ONE] == ({"words": 1}, [9.0])


@each_way
def test_what_someone_does_to_the_copy_does_not_reach_the_class(way):
    scene = Scene(way)

    def spoil():
        copy = classes(scene)[-1]
        scene.client.data_object.replace({"words": 1}, copy, ONE, [9.0])
        scene.client.data_object.delete(TWO, copy)
        scene.client.data_object.create({}, copy, THREE)

    scene.apply(after=once(BEFORE_READ_ONLY, spoil))

    assert scene.objects() == CONVERTED


def test_a_shard_that_takes_writes_again_is_compared_again():
    scene = Scene("new alias")

    def restart_and_write():
        scene.client.schema.update_class_shard("Article", "READY")
        scene.put(THREE, 3)

    scene.apply(after=once(BEFORE_SWITCH, restart_and_write))

    assert scene.objects().keys() == {ONE, TWO, THREE}


@pytest.mark.parametrize("moment", ["during the run", "between two runs"])
@pytest.mark.parametrize(
    "change",
    [{"description": "New"}, {"vectorIndexConfig": {"ef": 9}}, {"vectorConfig": {"b": {"vectorizer": {"none": {}}}}}],
)
def test_a_later_change_of_the_source_is_kept(moment, change):
    scene = Scene("new alias")

    if moment == "during the run":
        with pytest.raises(MigrationError, match="Article was changed after the plan"):
            scene.apply(after=once("/batch/", lambda: scene.client.schema.update_config("Article", change)))
    else:
        scene.apply(switch=False)
        scene.client.schema.update_config("Article", change)
    scene.apply()

    assert not scene.client.schema.diff({"class": "Article", "vectorizer": "none", **change})
    assert (classes(scene), scene.objects()) == (["Article_v2"], CONVERTED)


def test_a_setting_of_the_copy_that_the_plan_does_not_name_stops_the_switch():
    scene = Scene("new alias")
    change = once("/batch/", lambda: scene.client.schema.update_config("Article_v2", {"vectorIndexConfig": {"ef": 9}}))

    with pytest.raises(MigrationError, match="ef is 9, not -1"):
        scene.apply(after=change)

    assert scene.objects() == UNCHANGED


@pytest.mark.parametrize("wanted", [WANTED, OLD])
@pytest.mark.parametrize("moment", ["during the run", "between two runs"])
def test_a_class_of_the_user_with_the_name_of_the_copy_is_left_alone(wanted, moment):
    scene = Scene("new alias")

    def replace_copy():
        scene.client.schema.delete_class("Article_v2")
        scene.client.schema.create_class(WANTED | {"class": "Article_v2"})
        scene.client.data_object.create({"words": 3}, "Article_v2", THREE)

    if moment == "during the run":
        with pytest.raises(MigrationError, match="replaced by another class"):
            scene.apply(after=once(BEFORE_READ_ONLY, replace_copy))
    else:
        scene.apply(switch=False)
        replace_copy()
    scene.client.schema.apply(wanted)

    assert [item["id"] for item in scene.client.data_object.iterate("Article_v2")] == [THREE]
    assert scene.objects() == (CONVERTED if wanted == WANTED else UNCHANGED)


def test_a_class_with_tenants_that_a_program_created_after_a_crash_is_not_taken_for_the_source():
    scene = Scene("new alias", "a")
    crash_at(scene, "DELETE /v1/schema/Article ")
    scene.client.schema.delete_class("Article")
    scene.client.schema.create_class(OLD | {"multiTenancyConfig": {"enabled": True}})
    scene.client.schema.add_class_tenants("Article", [Tenant("a")])

    with pytest.raises(MigrationError, match="another program has created Article"):
        scene.apply()
    scene.client.schema.delete_class("Article")
    scene.apply()

    assert scene.objects() == CONVERTED


def test_an_old_class_that_was_written_after_the_switch_is_kept():
    scene = Scene("moved alias")
    crash_at(scene, "DELETE /v1/schema/Article_v2")
    scene.client.schema.update_class_shard("Article_v2", "READY")
    scene.client.data_object.create({}, "Article_v2", THREE)

    with pytest.raises(MigrationError, match="Article_v2 is kept"):
        scene.apply()

    assert classes(scene) == ["Article_v2", "Article_v3"]


@pytest.mark.parametrize(("way", "successor"), [("moved alias", "Article_v3"), ("refill", "Article")])
def test_a_successor_that_was_replaced_and_got_the_same_uuids_from_elsewhere_proves_nothing(way, successor):
    scene = Scene(way)
    crash_at(scene, "DELETE /v1/schema/Article_v2")
    definition, uuids = (
        scene.client.schema.get(successor),
        [each["id"] for each in scene.client.data_object.iterate(successor)],
    )
    scene.client.schema.delete_class(successor)
    scene.client.schema.create_class(definition)
    for uuid in uuids:
        scene.client.data_object.create({}, successor, uuid)

    with pytest.raises(MigrationError, match="not (be )?the class that was filled"):
        scene.apply()

    assert "Article_v2" in classes(scene)


def test_a_later_update_does_not_stand_for_a_write_to_the_old_class():
    scene = Scene("moved alias")
    crash_at(scene, "DELETE /v1/schema/Article_v2")
    scene.client.schema.update_class_shard("Article_v2", "READY")
    scene.client.data_object.update({"words": "5"}, "Article_v2", ONE)
    scene.client.data_object.update({}, "Article", ONE, vector=[7])

    with pytest.raises(MigrationError, match=r"Article_v2 is kept.*Keep Article_v3, which has the later writes"):
        scene.apply()

    assert classes(scene) == ["Article_v2", "Article_v3"]


def test_a_read_only_class_of_the_user_with_the_name_of_the_old_one_is_kept():
    scene = Scene("moved alias")
    crash_at(scene, "DELETE /v1/schema/Article_v2")
    scene.client.schema.delete_class("Article_v2")
    scene.client.data_object.create({}, "Article_v2", THREE)
    scene.client.schema.update_class_shard("Article_v2", "READONLY")

    with pytest.raises(MigrationError, match="Article_v2 is kept"):
        scene.apply()

    assert classes(scene) == ["Article_v2", "Article_v3"]
    assert scene.client.schema.get_class_shards("Article_v2")[0]["status"] == "READONLY"


def test_the_old_class_is_kept_if_the_alias_was_moved_back():
    scene = Scene("moved alias")

    with pytest.raises(MigrationError, match="Article_v2 is kept, because Article no longer leads to Article_v3"):
        scene.apply(
            after=once("clean up", lambda: scene.client.rest.aliases.update("Article", body={"class": "Article_v2"}))
        )

    assert scene.objects() == UNCHANGED
    assert scene.put(THREE, 3)


def test_a_new_reference_to_the_class_stops_the_switch_to_an_alias():
    scene = Scene("new alias")
    book = {"class": "Book", "properties": [{"name": "cites", "dataType": ["Article"]}]}

    with pytest.raises(MigrationError, match="Book refers to Article now"):
        scene.apply(after=once(BEFORE_SWITCH, lambda: scene.client.schema.create_class(book)))

    assert scene.objects() == UNCHANGED


@pytest.mark.parametrize("refused", ['{"objects":[{"class":"Book_v2"', "PUT /v1/schema/Book/shards", "PUT /v1/aliases"])
def test_no_class_is_switched_until_all_have_passed(refused):
    scene = Scene("new alias")
    scene.client.data_object.create({"words": "1"}, "Book")
    scene.before, scene.after = lambda text: FORBIDDEN if refused in text else None, lambda _: None

    with pytest.raises(WeaviateBaseError, match="forbidden"):
        weaviate.Client(":memory:", transport=scene).schema.apply({"classes": [WANTED, WANTED | {"class": "Book"}]})

    assert scene.objects() == UNCHANGED
    assert scene.put(THREE, 3)


def test_a_value_that_does_not_fit_leaves_no_copy():
    scene = Scene("new alias")
    scene.client.data_object.create({"words": "n/a"}, "Article")

    with pytest.raises(MigrationError, match="can't be converted"):
        scene.apply()

    assert scene.writes == 0


@pytest.mark.parametrize("moment", ["POST /v1/schema ", '"class":"Article_v2"', "/batch/"])
def test_a_run_that_another_one_overtakes_leaves_nothing_behind(moment):
    scene = Scene("refill")

    plan = scene.apply(once(moment, lambda: scene.client.schema.apply(WANTED, alias=False)))

    assert not plan
    assert scene.objects() == CONVERTED
    assert scene.is_tidy()


def test_of_two_runs_at_the_same_instant_one_says_so():
    scene = Scene("new alias")

    with pytest.raises(MigrationError, match="another run has just begun"):
        scene.apply(once("POST /v1/schema ", lambda: scene.client.schema.apply(WANTED, switch=False)))


@pytest.mark.parametrize(("way", "limit"), [("new alias", 2), ("alias to class", 3)])
def test_the_limit_of_collections_shows_before_the_switch(way, limit):
    scene = Scene(way)
    refusal = Response(429, {}, b'{"errorCode": "USAGE_LIMIT_EXCEEDED", "limit": "collections"}')

    with pytest.raises(MigrationError, match="needs two more"):
        scene.apply(
            lambda text: refusal if text.startswith("POST /v1/schema ") and len(classes(scene)) >= limit else None
        )

    assert (classes(scene), scene.objects()) == ([scene.source], UNCHANGED)


@each_way
def test_without_the_switch_the_class_stays_in_use_and_the_same_call_finishes(way):
    scene = Scene(way, "a")

    scene.apply(switch=False)
    assert (scene.objects(), scene.tenants()) == (UNCHANGED, {"a": "HOT", "z": "COLD"})
    scene.client.data_object.delete(ONE, "Article", tenant="a")
    scene.apply(lambda text: FORBIDDEN if "/batch/" in text and "_v" in text else None)  # nothing is copied again

    assert scene.objects() == {TWO: CONVERTED[TWO]}
    assert scene.is_tidy()


def test_the_old_class_is_kept_as_a_way_back_also_after_a_crash():
    scene = Scene("moved alias")
    crash_at(scene, "clean up", keep_old=True)

    scene.apply()
    scene.client.rest.aliases.update("Article", body={"class": "Article_v2"})

    assert scene.objects() == UNCHANGED
    assert scene.put(THREE, 3)


def test_a_backup_has_all_tenants_and_the_times(tmp_path):
    scene = Scene("moved alias", "a")
    created = scene.client.data_object.get_by_id(ONE, class_name="Article", tenant="a")["creationTimeUnix"]
    scene.client.schema.update_class_tenants("Article", [Tenant("a", "COLD")])

    scene.apply(backup=tmp_path / "old.jsonl")

    first, _ = map(json.loads, (tmp_path / "old.jsonl").read_text().splitlines())
    about = {"class": "Article", "tenant": "a", "creationTimeUnix": created, "lastUpdateTimeUnix": created}
    assert first == {"id": ONE, "words": "1", "vector": [1.0], "_additional": about}


def test_a_tenant_that_was_read_only_stays_so():
    scene = Scene("new alias", "a")
    scene.client.schema.update_class_tenants("Article", [Tenant("z")])
    scene.client.schema.update_class_shard("Article", "READONLY", "a")

    with suppress(WeaviateBaseError):
        scene.apply(lambda text: FORBIDDEN if BEFORE_SWITCH in text else None)
    scene.apply()

    statuses = {shard["name"]: shard["status"] for shard in scene.client.schema.get_class_shards("Article")}
    assert statuses == {"a": "READONLY", "z": "READY"}
