"""A delete or update by a filter reaches the objects that match on a quorum, whatever one replica has."""

import math
from dataclasses import replace

import pytest

import weaviate
from tests.support.cluster import CLASS, DELETION, NODES, QUERY, READY, Asked, error, while_starting
from tests.support.stand_ins import URL, answer, disguised
from tests.unit.conditions.faults import BEFORE, DRAFT, ONE, TWO, NodeWithFaults
from weaviate.connect.protobuf import decode, encode
from weaviate.exceptions import WeaviateBaseError, WriteRefusedError

DRAFTS = {"path": ["title"], "operator": "Equal", "valueText": DRAFT}
FIRST = {"path": ["number"], "operator": "Equal", "valueInt": 1}
CLUSTERS = {
    "all nodes are up": set(),
    "a node is down": {"down"},
    "the key may not read the nodes": {"app"},
    "a node is down, which the key may not read": {"app", "down"},
}


@pytest.fixture(autouse=True)
def pauses_take_no_time(clock, monkeypatch):
    monkeypatch.setitem(weaviate.connect.Connection.__init__.__kwdefaults__, "sleep", clock.sleep)
    monkeypatch.setitem(weaviate.connect.Connection.__init__.__kwdefaults__, "clock", clock)


def with_consistency(response, *, is_consistent):
    """Add the value that only the rows of a class with replicas have."""
    reply = decode("SearchReply", response.content)
    for row in reply["results"]:
        row["metadata"] |= {"isConsistent": is_consistent, "isConsistentPresent": True}
    return replace(response, content=encode("SearchReply", reply))


class Node(NodeWithFaults):
    """Lacks the first object, and has a draft of the second. A deletion joins its matches with those of the others."""

    def __init__(self, *conditions, has_replicas=True):
        conditions = {*conditions, "stale"} if has_replicas else set(conditions)
        super().__init__(conditions, has_replicas=has_replicas, restarts_at=0)
        self.client = weaviate.Client(URL, transport=self)
        self.begin(conditions)

    def script(self, request, send):
        response = disguised(super().script(request, send))
        if self.nodes == 1 or Asked.of(request).kind != "Search" or response.status_code != 200:
            return response
        return with_consistency(response, is_consistent=True) if Asked.of(request).level == "ONE" else response

    def _with_stale_replica(self, asked, request):
        # The tests' filters match on one side at most, so that side's response is the joined one.
        has_draft = any(properties["title"] == DRAFT for properties, _ in self.own.objects().values())
        if asked.is_one_of(DELETION) and DRAFT in str(asked.body) and has_draft:
            response = self.own.send(request)
            if TWO not in self.own.objects():
                self.majority.ask("DELETE", f"/objects/{CLASS}/{TWO}")
            return response
        return super()._with_stale_replica(asked, request)


@pytest.fixture(params=CLUSTERS.values(), ids=CLUSTERS)
def node(request):
    return Node(*request.param)


class TestWithStaleReplica:
    @pytest.mark.parametrize("options", [{}, {"all": True}, {"exact": False}, {"dry_run": True}], ids=str)
    def test_a_delete_spares_what_matches_only_there(self, node, options):
        assert node.client.batch.delete_objects(CLASS, DRAFTS, **options)["results"]["matches"] == 0
        assert node.objects() == BEFORE

    def test_a_delete_reaches_what_it_lacks(self, node):
        assert node.client.batch.delete_objects(CLASS, FIRST)["results"]["successful"] == 1
        assert node.objects().keys() == {TWO}

    def test_a_delete_by_a_text_reaches_what_it_lacks(self, node):
        node.client.batch.delete_objects(CLASS, DRAFTS | {"valueText": BEFORE[ONE].title})

        assert node.objects().keys() == {TWO}

    def test_an_update_spares_what_matches_only_there(self, node):
        node.client.batch.update_objects(CLASS, {"title": "Old"}, where=DRAFTS)

        assert node.objects() == BEFORE

    def test_an_update_reaches_what_it_lacks(self, node):
        node.client.batch.update_objects(CLASS, {"title": "Old"}, where=FIRST)

        assert node.objects()[ONE].title == "Old"


def test_the_plain_request_deletes_what_matches_only_on_the_stale_replica():
    node = Node()

    node.client.with_options(repairs=False).batch.delete_objects(CLASS, DRAFTS)

    assert node.objects().keys() == {ONE}


def test_a_small_delete_takes_two_queries_to_confirm_its_matches():
    node = Lagging()
    node.client.batch.delete_objects(CLASS, FIRST, dry_run=True)  # it learns the server's limit
    node.asked.clear()

    node.client.batch.delete_objects(CLASS, FIRST)

    limit = ["GET /schema/{className}", "BatchDelete", READY]
    comparison = ["GET /nodes/{className}", "HEAD /objects/{className}/{id}", "BatchDelete", "Search"]
    confirmation = ["GET /nodes/{className}", "GET /schema/{className}", "Search", "Search"]
    deletion = ["BatchDelete", READY, "BatchDelete"]
    kinds = [asked.kind for asked in node.asked]
    assert kinds == [*limit, "GET /schema/{className}", *comparison, *confirmation, *deletion]


@pytest.mark.parametrize("job", ["delete", "update"])
def test_a_write_in_a_tenant_asks_only_for_the_status_of_its_shard(job):
    node = Node("tenant")
    batch = node.client.with_options(tenant=node.tenant).batch

    if job == "delete":
        batch.delete_objects(CLASS, FIRST)
    else:
        batch.update_objects(CLASS, {"title": "Old"}, where=FIRST)

    listed = {each.target for each in node.requests if each.target.startswith("/v1/nodes/")}
    assert listed == {f"/v1/nodes/{CLASS}?output=verbose&shardName={node.tenant}"}
    assert node.objects().get(ONE) != BEFORE[ONE]


def test_a_delete_waits_for_a_replica_that_is_listed_but_does_not_answer_yet():
    node = Node()

    def outage(asked):
        checks = [each for each in node.asked if each.kind.startswith("HEAD")]
        if len(checks) > 2 or asked.level != "ALL":
            return None
        return answer(500) if asked in checks else pytest.fail("a comparison would leave that replica out")

    node.outage = outage

    node.client.batch.delete_objects(CLASS, DRAFTS)

    assert node.objects() == BEFORE


class Lagging(Node):
    """The draft lands on this replica late, after the comparison. `turns` says which of the next queries it gets."""

    def __init__(self, *conditions, turns=(), failed_repairs=0):
        self.turns, self.failed_repairs, self.has_draft = iter(turns), failed_repairs, False
        super().__init__(*conditions)
        self._repair([ONE, TWO])

    def _with_stale_replica(self, asked, request):
        is_list = asked.is_one_of(QUERY) and DRAFT in str(asked.body)
        if not self.has_draft and (is_list or asked.is_write):
            self.has_draft = True
            self.own.put(TWO, {"title": DRAFT, "number": 2}, [1.0, 0.0])
        if is_list and not next(self.turns, True):
            return self.majority.send(request)
        if is_list and self.failed_repairs:
            self.failed_repairs -= 1
            return with_consistency(self.own.send(request), is_consistent=False)
        response = super()._with_stale_replica(asked, request)
        is_compared = asked.is_one_of(QUERY) and asked.level is not None
        return with_consistency(response, is_consistent=True) if is_compared else response


@pytest.mark.parametrize(
    "write",
    [
        lambda batch: batch.delete_objects(CLASS, DRAFTS, exact=False),
        lambda batch: batch.delete_objects(CLASS, DRAFTS, exact=True),
        lambda batch: batch.update_objects(CLASS, {"title": "Old"}, where=DRAFTS, exact=False),
    ],
    ids=["delete", "exact delete", "update"],
)
class TestAReplicaThatTheComparisonHasMissed:
    @pytest.mark.parametrize("conditions", CLUSTERS.values(), ids=CLUSTERS)
    def test_adds_no_match(self, write, conditions):
        node = Lagging(*conditions)

        write(node.client.batch)

        assert node.has_draft
        assert node.objects() == BEFORE

    @pytest.mark.parametrize("turns", [[True, False], [False, True]], ids=["first", "second"])
    def test_adds_no_match_behind_a_load_balancer(self, write, turns):
        node = Lagging(turns=turns)

        write(node.client.batch)

        assert node.objects() == BEFORE

    def test_adds_no_match_while_its_repair_fails(self, write):
        node = Lagging(failed_repairs=3)

        write(node.client.batch)

        assert node.objects() == BEFORE

    def test_stops_the_write_if_it_is_never_repaired(self, write):
        node = Lagging(failed_repairs=math.inf)

        with pytest.raises(WeaviateBaseError, match="don't agree on the matches"):
            write(node.client.batch)

        assert node.objects() == BEFORE


def test_a_delete_confirms_its_matches_if_a_starting_node_hides_the_class_from_the_comparison():
    node = Node()

    def outage(asked):
        has_begun = any(each.kind == READY for each in node.asked)
        is_hidden = has_begun and asked.kind == "GET /schema/{className}"
        return error(asked, 403, "rbac: forbidden action") if is_hidden else None

    node.outage = outage

    with pytest.warns(UserWarning, match="come from one replica"):
        node.client.batch.delete_objects(CLASS, DRAFTS, exact=False)

    assert node.objects() == BEFORE


class Returning(Node):
    """A stale node behind a load balancer. It returns after the first comparison, and then answers the queries."""

    is_back = False

    def _with_stale_replica(self, asked, request):
        self.is_back |= asked.is_one_of(QUERY) and asked.level is None
        if self.is_back and asked.kind == "Aggregate":
            return self.own.send(request)
        return super()._with_stale_replica(asked, request) if self.is_back else self.majority.send(request)


@pytest.mark.parametrize(("where", "titles"), [(DRAFTS, ["Tides", "Waves"]), (FIRST, ["Old", "Waves"])])
def test_a_key_that_sees_no_nodes_gets_no_matches_from_one_that_returns(where, titles):
    node = Returning("app")

    node.client.batch.update_objects(CLASS, {"title": "Old"}, where=where)

    assert [each.title for each in node.objects().values()] == titles


def test_a_key_that_sees_no_nodes_waits_while_its_own_node_is_starting():
    node = Node("app")

    def outage(asked):
        is_starting = sum(each.kind == READY for each in node.asked) < 3
        if is_starting and (asked.level == "ALL" or asked.kind == READY):
            return answer(503 if asked.kind == READY else 500)
        return pytest.fail("a quorum may leave this node out") if is_starting and asked.level == "QUORUM" else None

    node.outage = outage

    node.client.batch.update_objects(CLASS, {"title": "Old"}, where=DRAFTS)

    assert node.objects() == BEFORE


class TestAKeyThatMayNotDelete:
    def node(self, **options):
        node = Node(**options)
        node.outage = lambda asked: error(asked, 403, "rbac: forbidden action") if asked.is_one_of(DELETION) else None
        return node

    def test_gets_a_refusal_before_it_updates_a_class_with_replicas(self):
        node = self.node()

        with pytest.raises(WriteRefusedError, match=r'permission delete_data.*accept=\["stale-replica"\]'):
            node.client.batch.update_objects(CLASS, {"title": "Old"}, where=DRAFTS)

        assert node.objects() == BEFORE

    def test_may_accept_the_matches_of_one_replica(self):
        node = self.node()
        client = node.client.with_options(accept=["stale-replica"])

        with pytest.warns(UserWarning, match="come from one replica"):
            client.batch.update_objects(CLASS, {"title": "Old"}, where=FIRST | {"operator": "GreaterThanEqual"})

        assert [each.title for each in node.objects().values()] == ["Tides", "Old"]

    def test_updates_a_class_without_replicas(self):
        node = self.node(has_replicas=False)

        node.client.batch.update_objects(CLASS, {"title": "Old"}, where=FIRST)

        assert node.objects()[ONE].title == "Old"


@pytest.mark.parametrize(
    "write",
    [
        lambda batch, where: batch.delete_objects(CLASS, where, exact=False),
        lambda batch, where: batch.update_objects(CLASS, {"title": "Old"}, where=where, exact=False),
    ],
    ids=["delete", "update"],
)
class TestAKeyThatMayNotReadTheClass:
    def test_gets_a_refusal_if_the_class_has_replicas(self, write):
        node = Node("role")

        with pytest.raises(WriteRefusedError, match=r'permission read_collections.*accept=\["stale-replica"\]'):
            write(node.client.batch, DRAFTS)

        assert node.objects() == BEFORE

    @pytest.mark.parametrize("readiness", [200, 503])
    def test_does_not_take_the_error_of_a_starting_node_for_a_class_without_replicas(self, write, readiness):
        node = Node("role")

        def outage(asked):
            if asked.kind == READY:
                return answer(readiness)
            is_first = sum(each.level == "ONE" for each in node.asked) == 1
            return while_starting(asked) if asked.level == "ONE" and is_first else None

        node.outage = outage

        with pytest.raises(WeaviateBaseError, match=r"not ready|stale-replica"):
            write(node.client.batch, DRAFTS)

        assert node.objects() == BEFORE

    @pytest.mark.filterwarnings("ignore:The objects come from one replica")
    def test_may_accept_outdated_matches(self, write):
        node = Node("role")

        write(node.client.with_options(accept=["stale-replica"]).batch, DRAFTS)

        assert node.objects().get(TWO) != BEFORE[TWO]

    def test_writes_to_a_class_without_replicas(self, write):
        node = Node("role", has_replicas=False)

        write(node.client.batch, FIRST)

        assert node.objects().get(ONE) != BEFORE[ONE]


def test_a_class_without_replicas_is_read_once_and_not_compared():
    node = Node(has_replicas=False)
    node.client.batch.delete_objects(CLASS, FIRST, dry_run=True)
    node.asked.clear()

    node.client.batch.delete_objects(CLASS, FIRST)

    assert [asked.kind for asked in node.asked] == ["GET /schema/{className}", "BatchDelete"]


def test_a_delete_by_uuids_compares_nothing():
    node = Node()

    node.client.batch.delete_objects(CLASS, {"path": ["id"], "operator": "ContainsAny", "valueTextArray": [ONE]})

    assert node.objects().keys() == {TWO}
    assert not any(asked.is_one_of(NODES) for asked in node.asked)
