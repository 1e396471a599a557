"""A delete or update by a filter reaches the objects that match on a quorum, whatever one replica has."""

import pytest

import weaviate
from tests.support.cluster import CLASS, DELETION, NODES, READY
from tests.support.stand_ins import URL, answer, disguised
from tests.unit.conditions.faults import BEFORE, DRAFT, ONE, TWO, NodeWithFaults

pytestmark = pytest.mark.usefixtures("clock")

DRAFTS = {"path": ["title"], "operator": "Equal", "valueText": DRAFT}
FIRST = {"path": ["number"], "operator": "Equal", "valueInt": 1}
CLUSTERS = {"all nodes are up": set(), "a node is down": {"down"}, "the key may not read the nodes": {"app"}}


class Node(NodeWithFaults):
    """Lacks the first object, and has a draft of the second. A deletion joins its matches with those of the others."""

    def __init__(self, *conditions, has_replicas=True):
        conditions = {*conditions, "stale"} if has_replicas else set(conditions)
        super().__init__(conditions, has_replicas=has_replicas, restarts_at=0)
        self.client = weaviate.Client(URL, transport=self)
        self.begin(conditions)

    def script(self, request, send):
        return disguised(super().script(request, send))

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


@pytest.mark.filterwarnings("ignore:Only the replicas that the server chose")
class TestWithStaleReplica:
    @pytest.mark.parametrize("options", [{}, {"all": True}, {"exact": False}, {"dry_run": True}], ids=str)
    def test_a_delete_spares_what_matches_only_there(self, node, options):
        assert node.client.batch.delete_objects(CLASS, DRAFTS, **options)["results"]["matches"] == 0
        assert node.objects() == BEFORE

    def test_a_delete_reaches_what_it_lacks(self, node):
        assert node.client.batch.delete_objects(CLASS, FIRST)["results"]["successful"] == 1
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


def test_a_delete_on_equal_replicas_lists_nothing():
    node = Node()
    node.client.batch.delete_objects(CLASS, FIRST, dry_run=True)  # it learns the server's limit
    node.asked.clear()

    node.client.batch.delete_objects(CLASS, FIRST | {"valueInt": 9})

    comparison = ["GET /nodes/{className}", "HEAD /objects/{className}/{id}", "BatchDelete", "GET /nodes/{className}"]
    deletion = ["GET /schema/{className}", "BatchDelete", READY, "BatchDelete"]
    assert [asked.kind for asked in node.asked] == ["GET /schema/{className}", *comparison, *deletion]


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
