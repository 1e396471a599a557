"""Migrations on local mode behind stand-ins for what only real servers have: replicas, slow indexes, roles, races."""

import json
import re
import time
from dataclasses import replace
from uuid import UUID

import httpx
import pytest

from tests.support.definitions import ONE, THREE, TWO
from tests.support.migrations import (
    BEFORE_READ_ONLY,
    CONVERTED,
    OLD,
    TOKENIZED,
    UNCHANGED,
    WANTED,
    RefusedIndex,
    Remote,
    Scene,
    classes,
    once,
)
from tests.support.stand_ins import answer, client_of
from weaviate.exceptions import MigrationError


class Cluster(Remote):
    """Three replicas. Local mode is the one that lists objects, and `newer` has what only the others have.

    A dry run counts at most `limit` plus one. Filters know a uuid only by its entry in `spellings`, if it has one.
    """

    def __init__(self, way="new alias", newer=(), nodes=3, repairs=True):
        super().__init__(way)
        self.newer, self.nodes, self.repairs = dict(newer), nodes, repairs
        self.limit = 10_000
        self.spellings = {}

    def respond(self, line, body, send):
        uuid = line.removeprefix("GET /v1/objects/Article/").partition("?")[0]
        if uuid in self.newer and "consistency_level=ALL" in line:
            if not self.repairs or not self.put(uuid, self.newer[uuid]):
                return answer(500, {"error": [{"message": "read repair error"}]})
            del self.newer[uuid]
        if line.startswith("DELETE /v1/batch"):
            return self.find_on_any(json.loads(body))
        for_one_node = re.sub(rb"isConsistent|consistencyLevel: ?ALL", b"", body).replace(b'"factor":3', b'"factor":1')
        response = send(content=for_one_node or None)
        if line.startswith("GET /v1/nodes"):
            return answer(200, {"nodes": response.json()["nodes"] * self.nodes})
        if b"isConsistent" in body:
            assert b"ALL" in body
            ((name, rows),) = response.json()["data"]["Get"].items()
            if b"ContainsAny" in body:
                rows = [row for row in rows if row["_additional"]["id"] not in self.spellings]
            for row in rows:
                row["_additional"]["isConsistent"] = name != "Article" or row["_additional"]["id"] not in self.newer
            return answer(200, {"data": {"Get": {name: rows}}})
        return replace(response, content=response.content.replace(b'"factor":1', b'"factor":3'))

    def find_on_any(self, body):
        assert body["dryRun"] is True
        name, where = body["match"]["class"], body["match"]["where"]
        patterns = [each["valueText"] for each in where.get("operands", [where]) if each["operator"] == "Like"]
        prefixes = tuple(pattern.removesuffix("*") for pattern in patterns) or ("",)
        uuids = {item["id"] for item in self.client.data_object.iterate(name)} | set(
            self.newer if name == "Article" else ()
        )
        found = [{"id": uuid} for uuid in sorted(uuids) if self.spellings.get(uuid, uuid).startswith(prefixes)]
        is_read_only = self.client.schema.get_class_shards(name)[0]["status"] == "READONLY"
        objects = [{}] if is_read_only else found[: self.limit]
        results = {"matches": min(len(found), self.limit + 1), "limit": self.limit, "objects": objects}
        return answer(200, {"results": results})


FAR = str(UUID(int=2**127))


@pytest.mark.parametrize("uuid", [ONE, FAR], ids=["overwritten", "added"])
@pytest.mark.parametrize("moment", ["POST /v1/schema", BEFORE_READ_ONLY])
def test_a_write_that_only_other_replicas_have_is_kept(uuid, moment):
    scene = Cluster()

    scene.apply(after=once(moment, lambda: scene.newer.update({uuid: 7})))

    assert scene.objects() == CONVERTED | {uuid: ({"note": "new"}, [7.0])}


def test_replicas_that_the_user_made_read_only_have_to_be_equal():
    scene = Cluster(newer={FAR: 7})
    scene.client.schema.update_class_shard("Article", "READONLY")

    with pytest.raises(MigrationError, match="they agree on 2 of 3 objects"):
        scene.apply()
    scene.newer.clear()
    scene.apply()

    assert scene.objects() == CONVERTED


def test_a_stale_object_stops_the_run_although_a_second_query_calls_it_consistent():
    class ReportsOneStaleObject(Cluster):
        def respond(self, line, body, send):
            self.newer = {ONE if b"ContainsAny" in body else TWO: 7}
            return super().respond(line, body, send)

    scene = ReportsOneStaleObject()
    scene.client.schema.update_class_shard("Article", "READONLY")

    with pytest.raises(MigrationError, match="the replicas of Article differ"):
        scene.apply()


LETTERS = [f"{digit}bcdefab-cdef-4abc-8def-abcdefabcdef" for digit in "0abcde"]
SPELLINGS = {
    "lower case": str,
    "upper case": str.upper,
    "mixed case": str.title,
    "braces": "{{{}}}".format,
}


def large_cluster(spell):
    """Return a cluster with eight objects, whose dry runs stop counting at four."""
    scene = Cluster()
    scene.limit = 3
    for uuid in LETTERS:
        scene.put(uuid, 1)
    scene.spellings = {uuid: spell(uuid) for uuid in LETTERS if spell(uuid) != uuid}
    return scene


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("spelling", SPELLINGS)
def test_a_class_with_more_objects_than_a_dry_run_counts_is_changed(spelling, monkeypatch):
    monkeypatch.setattr("weaviate.migration.objects.object_transfer.PAGE_SIZE", 3)
    scene = large_cluster(SPELLINGS[spelling])

    scene.apply()

    assert scene.objects().keys() == {ONE, TWO, *LETTERS}


@pytest.mark.parametrize("spelling", SPELLINGS)
@pytest.mark.parametrize(
    ("uuid", "text"),
    [(LETTERS[1], "agree on 7 of 8"), (f"f{LETTERS[1][1:]}", "agree on 8 of 9")],
    ids=["overwritten", "added"],
)
def test_replicas_that_differ_beyond_what_a_dry_run_counts_stop_the_run(spelling, uuid, text):
    scene = large_cluster(SPELLINGS[spelling])
    scene.newer[uuid] = 7
    scene.spellings[uuid] = SPELLINGS[spelling](uuid)
    scene.client.schema.update_class_shard("Article", "READONLY")

    with pytest.raises(MigrationError, match=text):
        scene.apply()


@pytest.mark.stress
@pytest.mark.each_commit
def test_objects_that_no_prefix_finds_stop_the_run():
    scene = large_cluster("({})".format)

    with pytest.raises(MigrationError, match="at least 4 objects, but filters by uuid find 2"):
        scene.apply()


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_dry_run_that_is_always_full_stops_the_run():
    scene = Cluster()
    scene.find_on_any = lambda _: answer(200, {"results": {"matches": 4, "limit": 3, "objects": [{}]}})

    with pytest.raises(MigrationError, match="can't be compared"):
        scene.apply()


def test_objects_are_written_to_all_replicas():
    scene = Cluster("refill")

    scene.apply()

    writes = [line for line in scene.lines if line.startswith("POST /v1/batch")]
    assert writes == ["POST /v1/batch/objects?consistency_level=ALL"] * 2


@pytest.mark.parametrize(
    ("cluster", "text"),
    [({"newer": {FAR: 7}, "repairs": False}, "differ in 1 object"), ({"nodes": 2}, "not all 3 replicas")],
)
def test_replicas_that_may_differ_stop_the_run_unless_that_is_accepted(cluster, text):
    scene = Cluster(**cluster)

    with pytest.raises(MigrationError, match=f"{text}.*--accept replicas"):
        scene.apply(accept=["writers", "ttl"])
    assert scene.objects() == UNCHANGED
    scene.apply(accept=["replicas"])

    assert scene.objects() == CONVERTED


def test_a_missing_replica_of_one_shard_stops_the_run_although_another_shard_has_all():
    class LacksOneReplica(Cluster):
        def respond(self, line, body, send):
            response = super().respond(line, body, send)
            if not line.startswith("GET /v1/nodes"):
                return response
            nodes = response.json()["nodes"]
            for node in nodes[:2]:
                shards = node["shards"] or []
                node["shards"] = shards + [shard | {"name": "second"} for shard in shards]
            return answer(200, {"nodes": nodes})

    scene = LacksOneReplica()

    with pytest.raises(MigrationError, match="not all 3 replicas"):
        scene.apply()

    assert scene.objects() == UNCHANGED


def test_new_objects_on_several_nodes_stop_a_refill_before_writes_are_refused():
    scene = Cluster("refill")

    with pytest.raises(MigrationError, match="1 added.*--accept writers"):
        scene.apply(after=once("/batch/", lambda: scene.put(THREE, 3)))

    assert not any(line.startswith("PUT /v1/schema/Article/shards") for line in scene.lines)


class SlowIndex(Remote):
    """The copy is indexed after some requests for its status, and compressed after an update."""

    polls, trains = 20, True

    def respond(self, line, body, send):
        if not line.startswith("GET /v1/nodes/"):
            assert line != "DELETE /v1/schema/Article" or self.polls <= 0
            return send()
        content, is_copy = send().json(), "_v2" in line
        (shard,) = content["nodes"][0]["shards"]
        shard["compressed"] = not is_copy or (self.trains and "PUT /v1/schema/Article_v2" in self.lines)
        self.polls -= is_copy
        if is_copy and self.polls > 0:
            shard["vectorIndexingStatus"] = "INDEXING"
        return answer(200, content)


def test_the_switch_waits_for_the_index():
    scene = SlowIndex()

    scene.apply()

    assert scene.polls <= 0
    assert "PUT /v1/schema/Article_v2" not in scene.lines  # an update would sort the properties


def test_the_switch_needs_the_compression_that_the_source_has():
    scene = SlowIndex()
    scene.client.schema.update_config("Article", {"vectorIndexConfig": {"pq": {"enabled": True}}})
    scene.trains = False

    with pytest.raises(MigrationError, match="does not compress"):
        scene.apply()
    scene.trains, scene.lines = True, []
    scene.apply()

    assert scene.lines.index("PUT /v1/schema/Article_v2") < scene.lines.index("DELETE /v1/schema/Article")


class DefaultQuantization(Remote):
    def respond(self, line, body, send):
        if line != "POST /v1/schema" or b'"skipDefaultQuantization":false' not in body:
            return send()
        definition = json.loads(body)
        definition["vectorIndexConfig"]["rq"]["enabled"] = True
        return send(content=json.dumps(definition).encode())


@pytest.mark.parametrize("way", ["new alias", "refill"])
def test_the_default_compression_of_the_server_does_not_reach_an_older_class(way):
    scene = DefaultQuantization(way)
    wanted = scene.client.schema.get("Article") | WANTED

    scene.apply(wanted)

    assert not scene.client.schema.get("Article")["vectorIndexConfig"]["rq"]["enabled"]
    assert not scene.client.schema.diff(wanted)


@pytest.mark.parametrize(
    ("status", "takes", "names_setting"), [(404, "call", False), (400, "copy", True), (403, "call", True)]
)
def test_a_plan_finds_out_if_the_server_builds_indexes_in_place(status, takes, names_setting):
    scene = RefusedIndex(status)

    plan = scene.plan(TOKENIZED)

    assert (plan.changes[0].takes, "RUNTIME_REINDEX_ENABLED=true" in str(plan)) == (takes, names_setting)
    assert not any("/words/" in line for line in scene.lines)


def test_an_index_is_deleted_in_place_where_none_can_be_built():
    wanted = {"class": "Article", "properties": [OLD["properties"][0] | {"indexFilterable": False}]}

    assert RefusedIndex(400).plan(wanted).changes[0].takes == "call"


def test_a_copy_in_place_of_a_refused_change_of_an_index_is_confirmed_anew():
    scene, plans = RefusedIndex(), []

    with pytest.raises(MigrationError, match=r"searchable index of Article.words \(400 .*refused.*confirm="):
        scene.apply(TOKENIZED)
    assert classes(scene) == ["Article"]
    scene.apply(TOKENIZED, confirm=lambda plan: not plans.append(plan))

    assert [plan.classes[0].changes[0].takes for plan in plans] == ["call", "copy"]
    assert scene.client.schema.get("Article")["properties"][0]["tokenization"] == "field"


def role(pattern, without=()):
    actions = [
        f"{verb}_{kind}"
        for verb in ("create", "read", "update", "delete")
        for kind in ("collections", "data", "aliases")
    ]
    permissions = [{"action": action, action.partition("_")[2]: {"collection": pattern}} for action in actions]
    permissions.append({"action": "read_roles", "roles": {"role": "*", "scope": "all"}})
    return {"name": pattern, "permissions": [item for item in permissions if item["action"] not in without]}


class Roles(Remote):
    def __init__(self, own, *others):
        super().__init__()
        self.answers = {"GET /v1/users/own-info": {"roles": [own]}, "GET /v1/authz/roles": [own, *others]}

    def respond(self, line, body, send):
        return answer(200, self.answers[line]) if line in self.answers else send()


@pytest.mark.parametrize(
    ("roles", "name"),
    [
        ([role("*"), role("Article*"), role("Book")], "Article_v2"),
        ([role("*"), role("Article")], "Article"),
        ([role("Article*")], "Article"),
        ([role("*", without=["read_aliases"])], "Article"),
        ([role("*", without=["read_roles"])], "Article"),
    ],
)
def test_the_class_keeps_its_name_if_an_alias_may_break_roles_or_references(roles, name):
    scene = Roles(*roles)

    scene.apply()

    assert (classes(scene), scene.objects()) == ([name], CONVERTED)


def test_an_alias_moves_also_for_a_caller_that_may_not_read_roles(caplog):
    scene = Roles(role("*", without=["read_roles"]))
    scene.client.schema.apply({"class": "Article", "vectorIndexType": "flat"})

    scene.apply()

    assert (classes(scene), scene.objects()) == (["Article_v3"], CONVERTED)
    assert "A role that names Article_v2 needs" in caplog.text


def test_a_missing_permission_shows_before_any_change():
    scene = Roles(role("*", without=["update_aliases"]))

    with pytest.raises(MigrationError, match="add update_aliases for Article_v2"):
        scene.apply()

    assert scene.writes == 0


class HiddenClass(Remote):
    """Auto-schema creates Article at the same instant as the alias, which hides it. Local mode calls it Hidden."""

    def respond(self, line, body, send):
        if not self.client.schema.exists("Hidden") and line != "GET /v1/aliases":
            return send()
        method, target = line.split()
        if method != "GET" and target.split("/")[2:4] == ["schema", "Article"]:
            return send(target=target.replace("Article", "Hidden"))
        response = send(content=body.replace(b'"class":"Article"', b'"class":"Hidden"') or None)
        return replace(response, content=response.content.replace(b'"Hidden"', b'"Article"'))


def test_of_two_writes_at_the_switch_the_later_one_wins():
    scene = HiddenClass()

    def write_to_both():
        for uuid in (ONE, TWO):
            scene.client.data_object.create({"words": "5"}, "Hidden", uuid, [5.0])
        scene.client.data_object.replace({"words": 6}, "Article", ONE, [6.0])

    scene.apply(after=once("PUT /v1/aliases/Article ", write_to_both))

    assert scene.objects() == {ONE: ({"words": 6}, [6.0]), TWO: ({"words": 5}, [5.0])}
    assert scene.is_tidy()


def test_an_object_that_was_written_again_in_the_hidden_class_wins():
    scene = HiddenClass()

    def write_in_turn():
        scene.client.data_object.create({"words": "5"}, "Hidden", ONE, [5.0])
        time.sleep(0.002)  # the times of objects are in milliseconds
        scene.client.data_object.replace({"words": 6}, "Article", ONE, [6.0])
        time.sleep(0.002)
        scene.client.data_object.replace({"words": "7"}, "Hidden", ONE, [7.0])

    scene.apply(after=once("PUT /v1/aliases/Article ", write_in_turn))

    assert scene.objects()[ONE] == ({"words": 7}, [7.0])


def test_only_the_part_of_a_query_that_failed_for_an_alias_is_asked_again():
    error = {"path": ["Get", "Article"], "message": 'class "Article" does not exist in schema'}
    client, server = client_of(
        httpx.Response(200, json={"data": {"Get": {"Article": None, "Book": [{"a": 1}]}}, "errors": [error]}),
        httpx.Response(200, json={"alias": "Article", "class": "Article_v2"}),
        httpx.Response(200, json={"data": {"Get": {"Article": [{"a": 2}]}}}),
        definition=httpx.Response(404),
    )

    result = client.query.raw("{Get {Article {a} Book {a}}}")

    assert result == {"data": {"Get": {"Article": [{"a": 2}], "Book": [{"a": 1}]}}}
    assert "Article:Article_v2{a}Book:Book@skip(if:true){a}" in "".join(server.bodies[-1]["query"].split())


class LateFollower(Remote):
    """A node that has not heard of the new alias yet."""

    def respond(self, line, body, send):
        is_unknown = line == "GET /v1/schema/Article" and "Article" not in classes(self)
        return answer(404, {}) if is_unknown else send()


def test_a_run_finishes_on_a_node_that_learns_of_the_alias_late():
    scene = LateFollower()

    scene.apply()

    assert (classes(scene), scene.objects()) == (["Article_v2"], CONVERTED)


class WritableReplica(Remote):
    """Another node reports a shard as ready, and takes a write when the comparison has passed its uuid."""

    catches_up, is_writable = False, True

    def respond(self, line, body, send):
        response = send()
        if line.startswith("GET /v1/nodes/") and self.is_writable:
            return replace(response, content=response.content.replace(b"READONLY", b"READY"))
        is_frozen = any(each.startswith("PUT /v1/schema/Article/shards") for each in self.lines)
        if self.catches_up and self.is_writable and is_frozen and f"after={TWO}" in line:
            self.is_writable = False
            write_despite_read_only(self, ONE)
        return response


def write_despite_read_only(scene, uuid):
    scene.client.schema.update_class_shard("Article", "READY")
    assert scene.put(uuid, 7)
    scene.client.schema.update_class_shard("Article", "READONLY")


def test_a_replica_that_stays_writable_stops_the_switch():
    scene = WritableReplica()

    with pytest.raises(MigrationError, match="does not stay read-only"):
        scene.apply()

    assert scene.objects() == UNCHANGED


def test_a_comparison_counts_only_if_all_replicas_were_read_only_from_its_start():
    scene = WritableReplica()
    scene.catches_up = True

    scene.apply()

    assert scene.objects()[ONE] == ({"note": "new"}, [7.0])


class LateWrite(Remote):
    """A class that auto-schema created gets a write after its objects were saved in the copy."""

    is_due = False

    def respond(self, line, body, send):
        if (
            line.startswith("POST /v1/batch")
            and THREE.encode() in body
            and not self.client.data_object.exists(THREE, "Article_v2")
        ):
            self.is_due = True
        elif self.is_due and line == "GET /v1/schema":
            self.is_due = False
            write_despite_read_only(self, FAR)
        return send()


def test_a_late_write_to_a_class_that_took_the_name_is_kept():
    scene = LateWrite()

    scene.apply(after=once("DELETE /v1/schema/Article ", lambda: scene.put(THREE, 3)))

    assert scene.objects().keys() == {ONE, TWO, THREE, FAR}


def test_one_error_of_a_read_only_shard_is_the_reason_for_all_objects_that_it_refused():
    refused = {"status": "FAILED", "errors": {"error": [{"message": "store is read-only due to: resource pressure"}]}}
    results = answer(200, [{"result": refused}, {"result": {"status": "SUCCESS"}}])

    with pytest.raises(MigrationError) as caught:
        Scene("new alias").apply(before=lambda text: results if text.startswith("POST /v1/batch/objects") else None)

    assert {uuid for (_, uuid), reason in caught.value.failed.items() if "read-only" in reason} == {ONE, TWO}


class ShardWithoutStatus(Remote):
    """Weaviate 1.40.0-dev, if the node with the shard of the recreated class does not have that class yet."""

    def respond(self, line, body, send):
        response = send()
        if line == "GET /v1/schema/Article/shards" and "DELETE /v1/schema/Article" in self.lines:
            return answer(200, [{"name": shard["name"]} for shard in response.json()])
        return response


def test_a_refill_goes_on_if_a_new_shard_has_no_status_yet():
    scene = ShardWithoutStatus("refill")

    scene.apply()

    assert scene.objects() == CONVERTED
