"""`schema.apply` under the conditions of `test_calls_under_conditions.py`. Its class needs a refill.

A migration works on several classes, and its heartbeat sends requests by the clock. So it has no row in that table.
"""

import asyncio
import re

import pytest

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.support.cluster import ALIAS, CLASS, LIST, NO_HOST, SHARDS, Asked, error, item_errors
from tests.support.definitions import typed
from tests.support.stand_ins import URL, AsyncTransport, answer, disguised
from tests.unit.conditions.faults import BEFORE, FAULTS, ONE, NodeWithFaults
from weaviate.exceptions import WeaviateBaseError

COPY = f"{CLASS}_v2"
WANTED = {"class": CLASS, "properties": typed(number="number")}

OUTLASTED = ["tenant", "inactive", "429", "restart", "starting", "election", "shards", "shards+away", "shards+leaves"]
NARROW_KEYS = ["role", "app", "viewer", "own"]
WITH_REPLICAS = ["stale", "down"]
"""This node has replicas of only one class. `migration/test_real_server_behavior.py` has these conditions."""


class MigratingNode(NodeWithFaults):
    """The shard that goes away belongs to the class `lost_class`. Its object comes back with its old timestamps."""

    def __init__(self, conditions, lost_class=CLASS):
        super().__init__(conditions, has_replicas=False, restarts_at=30)
        self.conditions, self.lost_class = conditions, lost_class
        self.refusals_left = 0
        self.own.ask("DELETE", f"/aliases/{ALIAS}")

    def lose_shard(self, _uuids, refusals=3):
        self.refusals_left = refusals

    def outage(self, asked):
        if refusal := super().outage(asked):
            return refusal
        text = f"{asked.path} {asked.body}"
        needs_shard = asked.kind == SHARDS or ONE in asked.path or (asked.is_write and ONE in text)
        if not (self.refusals_left and needs_shard and class_in(text) == self.lost_class):
            return None
        self.refusals_left -= 1
        if asked.is_one_of("POST /batch/.*"):
            return item_errors(asked, NO_HOST)
        return error(asked, 500, f"shard aBcDeF: {NO_HOST}")

    def script(self, request, send):
        response = super().script(request, send)
        is_list = Asked.of(request).kind == LIST and response.status_code == 200
        if is_list and self.refusals_left and class_in(request.target) == self.lost_class:
            listed = [item for item in response.json()["objects"] if item["id"] != ONE]
            return disguised(answer(200, {"objects": listed}))
        return response

    def apply(self, *, is_asyncio=False, **options):
        connect, transport = (blocking_client, AsyncTransport(self)) if is_asyncio else (weaviate.Client, self)
        with connect(url=URL, transport=transport, additional_config=weaviate.Config(query_api="graphql")) as client:
            self.begin(self.conditions)
            client.schema.apply(WANTED, **options)

    def types_of_number(self):
        """Return the data type of the changed property in each class. The class of a checkpoint has None."""
        return {
            each["class"]: next((item["dataType"] for item in each["properties"] if item["name"] == "number"), None)
            for each in self.own.ask("GET", "/schema")["classes"]
        }


def class_in(text):
    """Return the first class that the text of a request names, or None."""
    found = re.search(rf"{CLASS}\w*", text)
    return found and found[0]


@pytest.fixture(autouse=True)
def _waits_take_no_time(monkeypatch):
    sleep = asyncio.sleep
    monkeypatch.setattr(asyncio, "sleep", lambda _: sleep(0))
    monkeypatch.setitem(weaviate.connect.Connection.__init__.__kwdefaults__, "sleep", lambda _: None)
    monkeypatch.setattr("weaviate._server.shard_check._TRUSTED_SECONDS", 600)  # the same requests on a slow machine
    monkeypatch.setattr("weaviate._server.shard_check._LATE_SECONDS", 600)
    monkeypatch.setattr("weaviate.migration.jobs.run_lease._HEARTBEAT_SECONDS", 600)
    monkeypatch.setattr("weaviate.migration.checkpoints._RECENT_SECONDS", 600)


@pytest.mark.parametrize("is_asyncio", [False, True], ids=["blocking", "asyncio"])
@pytest.mark.parametrize("column", OUTLASTED)
@pytest.mark.exhaustive
def test_a_migration_outlasts_a_fault(column, is_asyncio):
    node = MigratingNode(set(column.split("+")))

    node.apply(is_asyncio=is_asyncio)

    assert node.objects() == BEFORE
    assert node.types_of_number() == {CLASS: ["number"]}


@pytest.mark.parametrize("is_asyncio", [False, True], ids=["blocking", "asyncio"])
@pytest.mark.exhaustive
def test_a_migration_outlasts_status_503_but_keeps_the_copy_since_a_delete_may_still_land(is_asyncio, caplog):
    node = MigratingNode({"503"})

    node.apply(is_asyncio=is_asyncio)

    assert node.objects() == BEFORE
    assert node.types_of_number() == {CLASS: ["number"], COPY: ["number"]}
    assert f"{COPY} is kept, because a request to delete" in caplog.text


@pytest.mark.parametrize("key", NARROW_KEYS)
def test_a_key_that_lacks_a_permission_leaves_the_class_as_it_was(key):
    node = MigratingNode({key})

    with pytest.raises(WeaviateBaseError, match="permission"):
        node.apply()

    assert node.objects() == BEFORE
    assert node.types_of_number()[CLASS] == ["int"]


@pytest.mark.parametrize("lost_class", [CLASS, COPY])
@pytest.mark.exhaustive
def test_a_migration_loses_nothing_before_whichever_list_a_shard_goes_away(lost_class):
    healthy = MigratingNode({"shards"})
    healthy.apply(accept=["writers"])
    moments = [number for number, asked in enumerate(healthy.asked, 1) if asked.kind == LIST]
    assert moments

    for moment in moments:
        node = MigratingNode({"shards"}, lost_class)
        node.leaves_at = moment

        node.apply(accept=["writers"])

        assert node.objects() == BEFORE, moment
        assert node.types_of_number() == {CLASS: ["number"]}, moment


def test_each_fault_is_covered():
    columns = [*OUTLASTED, "503", *NARROW_KEYS, *WITH_REPLICAS]

    assert {each for column in columns for each in column.split("+")} == {*FAULTS}
