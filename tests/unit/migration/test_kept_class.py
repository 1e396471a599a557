"""A write that began before the switch can reach the old class after it. A kept class must still reject that write."""

import logging
from dataclasses import replace
from functools import partial
from types import SimpleNamespace

import pytest

import weaviate
from tests.support.migrations import CONVERTED, FORBIDDEN, OLD, UNCHANGED, WANTED, Scene, Worker, classes, kill_at, once
from tests.support.stand_ins import answer
from weaviate.exceptions import MigrationError
from weaviate.local import serve
from weaviate.migration.steps.kept_class import seconds_in_flight, was_moved_back

KEPT = "Article_v2"
BOTH = {"classes": [WANTED, WANTED | {"class": "Book"}]}


def statuses(scene, name):
    return {shard["status"] for shard in scene.client.schema.get_class_shards(name)}


def scene_with_books():
    scene = Scene("moved alias")
    scene.client.schema.create_class(OLD | {"class": "Book_v2"})
    scene.client.alias.create("Book", "Book_v2")
    return scene


def at_first_poll(action):
    return partial(once("", action), "")


class Switch(Worker):
    """A migration that records when it moves the alias, and when it makes the old class writable."""

    def __init__(self, scene, nodes=1, on_poll=lambda: None):
        super().__init__(scene, self.respond, on_poll)
        self.nodes, self.moved_at, self.thawed_at = nodes, None, None

    def respond(self, request, send):
        if request.method == "PUT" and request.target == "/v1/aliases/Article":
            self.moved_at = self()
        if b'"READY"' in (request.content or b""):
            self.thawed_at = self()
        if request.target.startswith("/v1/nodes?"):
            return answer(200, {"nodes": [{"status": "HEALTHY"}] * self.nodes}) if self.nodes else FORBIDDEN
        return send(request)


@pytest.mark.parametrize(("nodes", "seconds"), [(1, 5), (3, 15), (None, 15)])
def test_the_kept_class_becomes_writable_only_after_the_writes_in_flight(nodes, seconds):
    run = Switch(Scene("moved alias"), nodes)

    plan = run.apply(keep_old=True)

    assert run.thawed_at - run.moved_at == seconds
    assert f"After the switch, the run waits for {seconds} seconds" in " ".join(plan.classes[0].effects)
    assert statuses(run.scene, KEPT) == {"READY"}


@pytest.mark.parametrize(
    ("settings", "version"),
    [
        ({"vectorizer": "text2vec-openai"}, (1, 39, 0)),
        ({"vectorConfig": {"plot": {"vectorizer": {"text2vec-openai": {}}}}}, (1, 39, 0)),
        ({"vectorizer": "none"}, (1, 34, 20)),
    ],
)
def test_a_vectorizer_or_an_older_cluster_gets_a_minute(settings, version):
    assert seconds_in_flight(OLD | settings, version, is_cluster=True) == 60


def test_a_cluster_gets_the_short_wait_from_1_35_on():
    assert seconds_in_flight(OLD, (1, 35), is_cluster=True) == 15


def test_a_run_that_deletes_the_old_class_does_not_wait():
    run = Switch(Scene("moved alias"), nodes=3)

    plan = run.apply()

    assert run() == run.moved_at
    assert "waits" not in str(plan)


def test_local_mode_over_http_does_not_wait(monkeypatch):
    monkeypatch.delattr("weaviate.migration.steps.kept_class.seconds_in_flight")
    with serve(grpc_port=None) as server, weaviate.Client(server.url) as client:
        client.schema.create_class(OLD | {"class": KEPT})
        client.alias.create("Article", KEPT)

        plan = client.schema.apply(WANTED, keep_old=True)

    assert "waits" not in str(plan)
    assert "batch" not in str(plan)


def test_the_waits_of_two_classes_do_not_add_up():
    run = Switch(scene_with_books(), nodes=3)

    run.apply(BOTH, keep_old=True)

    assert run() - run.moved_at == 15


def test_a_failed_poll_changes_nothing(caplog):
    class FailingPolls(Switch):
        def respond(self, request, send):
            is_poll = self.moved_at is not None and (request.method, request.target) == ("GET", "/v1/aliases/Article")
            return answer(503) if is_poll else super().respond(request, send)

    run = FailingPolls(Scene("moved alias"))

    with caplog.at_level(logging.WARNING):
        run.apply(keep_old=True)

    assert run.thawed_at - run.moved_at == 5
    assert "failed" not in caplog.text


def test_moving_the_alias_back_ends_the_wait():
    scene = Scene("moved alias")
    run = Switch(scene, nodes=3, on_poll=lambda: scene.client.alias.update("Article", KEPT))

    run.apply(keep_old=True)

    assert run.thawed_at - run.moved_at == 1
    assert (scene.objects(), statuses(scene, KEPT)) == (UNCHANGED, {"READY"})


def test_a_class_whose_alias_is_moved_back_does_not_wait_for_another_class():
    def go_back():
        scene.client.alias.update("Book", "Book_v2")
        seen.append(statuses(scene, "Book"))

    scene, seen = scene_with_books(), []

    Switch(scene, on_poll=go_back).apply(BOTH, keep_old=True)

    assert seen == [{"READONLY"}] + [{"READY"}] * 4


@pytest.mark.parametrize("tenant", [None, "a"])
def test_the_new_class_can_be_given_up_during_the_wait(tenant):
    def give_up():
        scene.client.alias.update("Article", KEPT)
        scene.client.schema.delete_class("Article_v3")

    scene = Scene("moved alias", tenant)

    Switch(scene, on_poll=at_first_poll(give_up)).apply(keep_old=True)

    assert (scene.objects(), classes(scene)) == (UNCHANGED, [KEPT])
    scene.client.data_object.create({"words": "three"}, "Article", tenant=tenant)


def test_a_change_of_the_kept_class_during_the_wait_stays():
    scene = Scene("new alias")
    Worker(scene).apply(OLD | {"invertedIndexConfig": {"indexNullState": True}})  # the class gets an alias mark
    describe = partial(scene.client.schema.update_config, KEPT, {"description": "Keep until May"})

    Switch(scene, on_poll=at_first_poll(describe)).apply(keep_old=True)

    assert scene.client.schema.get(KEPT)["description"] == "Keep until May"


@pytest.mark.parametrize("name", ["Article", "Book"])
def test_a_class_that_was_read_only_takes_no_writes_during_the_wait(name):
    scene, seen = scene_with_books(), set()
    scene.client.schema.update_class_shard(f"{name}_v2", "READONLY")

    Switch(scene, on_poll=lambda: seen.update(statuses(scene, name))).apply(BOTH, keep_old=True)

    assert seen == {"READONLY"}


def test_a_read_only_class_that_replaces_the_alias_takes_no_writes_during_the_wait():
    scene, seen = Scene("alias to class"), []
    scene.client.schema.update_class_shard(KEPT, "READONLY")

    Switch(scene, on_poll=lambda: seen.append(statuses(scene, "Article"))).apply(keep_old=True)

    assert seen[-1] == {"READONLY"}


def test_a_resumed_run_keeps_the_old_class_and_waits_even_if_the_killed_run_had_no_keep_old():
    scene = Scene("moved alias")
    kill_at(scene, f"DELETE /v1/schema/{KEPT}")
    seen = []

    Switch(scene, on_poll=lambda: seen.append(statuses(scene, KEPT))).apply(keep_old=True)

    assert seen[-1] == {"READONLY"}
    assert (classes(scene), statuses(scene, KEPT)) == ([KEPT, "Article_v3"], {"READY"})


def test_a_resumed_refill_that_keeps_its_copy_does_not_wait(caplog):
    scene = Scene("refill")
    kill_at(scene, "DELETE /v1/schema/Article ")

    with caplog.at_level(logging.INFO, "weaviate"):
        Switch(scene).apply()

    assert "Article_v2 is kept, because" in caplog.text
    assert "stays read-only" not in caplog.text


def press_ctrl_c():
    raise KeyboardInterrupt


def test_an_interrupted_wait_leaves_the_kept_class_read_only_until_the_next_run():
    scene = Scene("moved alias")
    with pytest.raises(KeyboardInterrupt, match=f"kept class {KEPT} may be read-only"):
        Switch(scene, on_poll=press_ctrl_c).apply(keep_old=True)
    assert statuses(scene, KEPT) == {"READONLY"}

    Switch(scene).apply()

    assert (scene.objects(), statuses(scene, KEPT)) == (CONVERTED, {"READY"})
    assert classes(scene) == [KEPT, "Article_v3"]


def test_the_next_run_does_not_wait_for_a_kept_class_that_is_gone():
    scene = Scene("moved alias")
    with pytest.raises(KeyboardInterrupt):
        Switch(scene, on_poll=press_ctrl_c).apply(keep_old=True)
    scene.client.schema.delete_class(KEPT)
    run = Switch(scene, nodes=3)
    started = run()

    run.apply()

    assert run() - started < 5
    assert classes(scene) == ["Article_v3"]


def test_going_back_during_the_wait_of_the_next_run_leaves_the_kept_class_as_it_was(caplog):
    def go_back():
        if "stays read-only for up to" in caplog.text:  # before that, the run pauses to take over
            scene.client.alias.update("Article", KEPT)

    scene = Scene("moved alias")
    with pytest.raises(KeyboardInterrupt):
        Switch(scene, on_poll=press_ctrl_c).apply(keep_old=True)
    before = scene.client.schema.get(KEPT)

    with caplog.at_level(logging.INFO, "weaviate"):
        Switch(scene, on_poll=go_back).apply()

    assert scene.client.schema.get(KEPT) == before
    assert (scene.objects(), statuses(scene, KEPT)) == (UNCHANGED, {"READY"})


def gone_back_after_ctrl_c():
    scene = Scene("moved alias")
    with pytest.raises(KeyboardInterrupt):
        Switch(scene, on_poll=press_ctrl_c).apply(keep_old=True)
    scene.client.alias.update("Article", KEPT)
    return scene


def test_the_next_run_does_not_wait_if_the_alias_is_back():
    scene = gone_back_after_ctrl_c()
    run = Switch(scene, nodes=3)
    started = run()

    run.apply(OLD)

    assert run() - started < 15
    assert (scene.objects(), statuses(scene, KEPT)) == (UNCHANGED, {"READY"})
    assert classes(scene) == [KEPT, "Article_v3"]


def test_after_going_back_from_an_interrupted_wait_the_same_schema_is_migrated_again():
    scene = gone_back_after_ctrl_c()

    Switch(scene).apply(keep_old=True)

    assert scene.objects() == CONVERTED
    assert scene.client.schema.diff(WANTED).classes == ()


def test_after_going_back_from_an_interrupted_wait_the_old_schema_makes_the_kept_class_writable():
    scene = gone_back_after_ctrl_c()

    plan = scene.client.schema.apply(OLD)

    assert f"make {KEPT} writable, to which the alias was moved back" in plan.classes[0].changes[0].text
    assert (scene.objects(), statuses(scene, KEPT)) == (UNCHANGED, {"READY"})


def test_a_refilled_class_does_not_count_as_gone_back_to():
    scene = Scene("refill")
    kill_at(scene, "DELETE /v1/schema/Article_v2")

    (plan,) = scene.client.schema.diff(WANTED).classes

    assert plan.changes[0].text.startswith("finish the interrupted switch")


@pytest.mark.parametrize(("phase", "expected"), [("switch", False), ("clean up", True)])
def test_an_alias_of_the_old_class_counts_as_moved_back_only_after_the_switch(phase, expected):
    checkpoint = SimpleNamespace(phase=phase, order=SimpleNamespace(name="Article", source=KEPT))
    inventory = SimpleNamespace(resolve={"Article": KEPT}.get)

    assert was_moved_back(checkpoint, inventory) is expected


def test_without_the_new_class_the_user_makes_the_kept_class_writable():
    scene = gone_back_after_ctrl_c()
    schema = scene.client.schema
    schema.delete_class("Article_v3")

    with pytest.raises(MigrationError, match="delete Article_migration too"):
        Switch(scene).apply(OLD)
    schema.delete_class("Article_migration")
    schema.update_class_shard(KEPT, "READY")

    assert (scene.objects(), statuses(scene, KEPT)) == (UNCHANGED, {"READY"})
    assert not schema.diff(OLD)


@pytest.mark.parametrize(
    ("version", "replicas", "is_named"),
    [
        ("1.35.23", 1, True),
        ("1.38.9", 1, True),
        ("1.38.10", 1, False),
        ("1.39.0", 1, True),
        ("1.39.0", 3, False),
        ("1.40.0", 1, False),
    ],
)
def test_the_plan_names_the_batches_that_a_read_only_class_loses(version, replicas, is_named):
    def script(request, send):
        if request.target == "/v1/meta":
            return answer(200, {"version": version})
        response = send(request)
        if request.target != "/v1/schema":
            return response
        (stored,) = response.json()["classes"]
        return answer(200, {"classes": [stored | {"replicationConfig": {"factor": replicas}}]})

    plans = []

    with pytest.raises(MigrationError, match="not confirmed"):
        Worker(Scene("moved alias"), script).apply(confirm=plans.append)

    assert ("Pause other clients that send batches" in str(plans[0])) == is_named


@pytest.mark.parametrize("keep_old", [True, False])
def test_a_node_that_still_follows_the_old_alias_does_not_fail_the_run(keep_old):
    def stale_alias(request, send):
        is_by_alias = (request.method, request.target) == ("GET", "/v1/schema/Article")
        return send(replace(request, target=f"/v1/schema/{KEPT}") if is_by_alias else request)

    scene = Scene("moved alias")

    Worker(scene, stale_alias).apply(keep_old=keep_old)

    assert scene.objects() == CONVERTED
