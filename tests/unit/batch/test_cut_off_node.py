"""A delete through a node that has lost its cluster destroys nothing that the plain request would keep."""

import pytest

import weaviate
from tests.support.cluster import CLASS, DELETION, READY, without_leader
from tests.support.stand_ins import URL, answer
from tests.unit.conditions.calls import FIRST, TIDES
from tests.unit.conditions.faults import BEFORE, TWO, NodeWithFaults
from weaviate.exceptions import UnexpectedStatusCodeException

REST, MESSAGE = "DELETE /batch/objects", "BatchDelete"


class Node(NodeWithFaults):
    """Answers messages from its own replica, even without a leader. `readiness` is the status of that check."""

    has_leader = True
    readiness = 200

    def __init__(self, *, has_replicas=True):
        super().__init__(set(), has_replicas=has_replicas, restarts_at=0)
        self.client = weaviate.Client(URL, transport=self, additional_config=weaviate.Config(retry=None))
        self.begin(set())

    def outage(self, asked):
        if asked.kind == READY:
            return answer(self.readiness)
        return without_leader(asked) if asked.needs_leader and not self.has_leader else None

    def steps(self):
        return [asked.kind for asked in self.asked if asked.is_one_of(f"{DELETION}|{READY}")]


@pytest.mark.usefixtures("clock")
@pytest.mark.parametrize("options", [{}, {"all": True}, {"exact": True}, {"dry_run": True}], ids=str)
@pytest.mark.parametrize("readiness", [404, 503])  # a proxy may hide the endpoint
def test_a_delete_through_a_cut_off_node_fails(options, readiness):
    node = Node()
    node.has_leader = False
    node.readiness = readiness

    with pytest.raises(UnexpectedStatusCodeException, match="failed to execute query"):
        node.client.batch.delete_objects(CLASS, TIDES, **options)

    assert node.objects() == BEFORE


def test_readiness_is_checked_between_the_dry_run_and_the_delete():
    node = Node()

    node.client.batch.delete_objects(CLASS, FIRST)

    assert node.steps() == [MESSAGE, READY, MESSAGE]
    assert node.objects() == {TWO: BEFORE[TWO]}


@pytest.mark.parametrize("readiness", [403, 404, 500, 503])
def test_a_node_that_is_not_ready_deletes_if_it_has_a_leader(readiness):
    node = Node()
    node.readiness = readiness  # as while the container of a model is down

    node.client.batch.delete_objects(CLASS, FIRST)

    assert node.steps() == [MESSAGE, READY, REST, MESSAGE]
    assert node.objects() == {TWO: BEFORE[TWO]}


def test_a_node_that_is_not_ready_answers_a_dry_run_if_it_has_a_leader():
    node = Node()
    node.readiness = 503

    preview = node.client.batch.delete_objects(CLASS, FIRST, dry_run=True)

    assert node.steps() == [MESSAGE, READY, REST]
    assert preview["results"]["matches"] == 1


@pytest.mark.parametrize("dry_run", [True, False])
def test_a_class_without_replicas_needs_no_check(dry_run):
    node = Node(has_replicas=False)

    node.client.batch.delete_objects(CLASS, FIRST, dry_run=dry_run)

    assert node.steps() == [MESSAGE]
