"""Deletions and counts in the minute after a node has stopped, when requests for that node get no response."""

import pytest

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.support.cluster import ALIAS, CLASS, Asked
from tests.support.stand_ins import URL, AsyncTransport, answer
from tests.unit.conditions.calls import FIRST, TIDES, Note, NoteOfTenant
from tests.unit.conditions.faults import BEFORE, ONE, TWO, NodeWithFaults
from weaviate.connect.base_connection import BaseConnection
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateTimeoutError


class NodeWithLostLeader(NodeWithFaults):
    """Lets the time pass that a client waits for a request that needs the leader, or all replicas."""

    is_leader_lost = True

    def __init__(self, clock, conditions, *, has_replicas):
        super().__init__(set(conditions), has_replicas=has_replicas, restarts_at=0)
        self._clock = clock

    def send(self, request, deadline):
        asked = Asked.of(request)
        if self.is_leader_lost and (asked.needs_leader or asked.needs_all_replicas):
            self._clock.sleep(deadline.within(deadline.read))
            raise WeaviateTimeoutError("timed out")
        return super().send(request, deadline)


@pytest.fixture
def clock(clock, monkeypatch):
    for connection in (BaseConnection, *BaseConnection.__subclasses__()):
        defaults = connection.__init__.__kwdefaults__ or {}
        if "clock" in defaults:
            monkeypatch.setitem(defaults, "clock", clock)
    return clock


@pytest.fixture(params=["blocking", "asyncio"])
def connect(request, clock):
    """Return a function that creates a node and a new client for it."""
    clients = []

    def connect(*conditions, has_replicas=True, **settings):
        node = NodeWithLostLeader(clock, conditions, has_replicas=has_replicas)
        create, transport = (
            (weaviate.Client, node) if request.param == "blocking" else (blocking_client, AsyncTransport(node))
        )
        manager = create(url=URL, transport=transport, additional_config=weaviate.Config(retry=None, **settings))
        clients.append(manager)
        client = manager.__enter__()
        return client.with_options(tenant=node.tenant), node

    yield connect
    for manager in clients:
        manager.__exit__(None, None, None)


BY_REFERENCE = {"path": ["next", CLASS, "number"], "operator": "Equal", "valueInt": 2}
DELETIONS = {
    "plain": (CLASS, FIRST, {}),
    "all": (CLASS, FIRST, {"all": True}),
    "exact": (CLASS, TIDES, {"exact": True}),
    "verbose": (CLASS, TIDES, {"output": "verbose"}),
    "dry run": (CLASS, FIRST, {"dry_run": True, "output": "verbose"}),
    "exact dry run": (CLASS, TIDES, {"dry_run": True, "exact": True}),
    "alias": (ALIAS, FIRST, {}),
    "reference": (CLASS, BY_REFERENCE, {}),
    "typed": (Note, Note.number == 1, {}),
}


@pytest.mark.parametrize(("conditions", "has_replicas"), [((), True), ((), False), (("tenant",), True)])
@pytest.mark.parametrize("deletion", DELETIONS)
def test_a_deletion_needs_no_leader(connect, clock, deletion, conditions, has_replicas):
    name, where, options = DELETIONS[deletion]
    client, node = connect(*conditions, has_replicas=has_replicas)
    name = NoteOfTenant if name is Note and node.tenant else name

    results = client.batch.delete_objects(name, where, **options)["results"]

    assert (results["matches"], results["limit"], clock.slept) == (1, 10_000, [])
    assert node.objects() == (BEFORE if options.get("dry_run") else {TWO: BEFORE[TWO]})


@pytest.mark.parametrize("has_replicas", [True, False])
@pytest.mark.parametrize("dry_run", [True, False])
def test_a_deletion_by_message_has_the_response_of_the_rest_api(connect, has_replicas, dry_run):
    where = {"operator": "And", "operands": [FIRST, TIDES]}
    client, _ = connect(has_replicas=has_replicas)
    plain, node = connect(has_replicas=has_replicas, repairs=False)
    node.is_leader_lost = False

    ours, expected = (each.batch.delete_objects(ALIAS, where, "verbose", dry_run) for each in (client, plain))

    assert ours["results"]["objects"] == [{"id": ONE, "status": "DRYRUN" if dry_run else "SUCCESS"}]
    assert ours.pop("deletionTimeUnixMilli") == pytest.approx(expected.pop("deletionTimeUnixMilli"), abs=600_000)
    assert ours == expected


@pytest.mark.parametrize("has_replicas", [True, False])
@pytest.mark.parametrize(
    "wrong",
    [
        {"path": ["number"], "operator": "Equal", "valueText": "1"},
        {"path": ["number"], "operator": "Equal", "valueNumber": 1.0},
        {"path": ["next", CLASS, "number"], "operator": "Equal", "valueText": "2"},
        {"path": ["numbr"], "operator": "Equal", "valueInt": 1},
    ],
)
def test_a_filter_that_the_rest_api_rejects_is_never_sent_as_a_message(connect, has_replicas, wrong):
    client, node = connect(has_replicas=has_replicas)
    node.is_leader_lost = False

    with pytest.raises(UnexpectedStatusCodeException, match="status code: 422"):
        client.batch.delete_objects(CLASS, {"operator": "Or", "operands": [FIRST, wrong]})

    assert "BatchDelete" not in {each.kind for each in node.asked}
    assert node.objects() == BEFORE


def test_a_deletion_without_a_dry_run_is_not_repeated_if_its_reply_is_lost(connect, monkeypatch):
    client, node = connect(has_replicas=False)
    send = node.send

    def lose_reply(request, deadline):
        response = send(request, deadline)
        return answer(502) if request.target.endswith("BatchDelete") else response

    monkeypatch.setattr(node, "send", lose_reply)

    with pytest.raises(UnexpectedStatusCodeException, match="status code: 502"):
        client.batch.delete_objects(CLASS, FIRST)


def number_in(result):
    (groups,) = result["data"]["Aggregate"].values()
    return groups[0]["meta"]["count"]


COUNTS = {
    "builder": lambda client: number_in(client.query.aggregate(CLASS).with_meta_count().do()),
    "alias": lambda client: number_in(client.query.aggregate(ALIAS).with_meta_count().do()),
    "typed": lambda client: client.query.aggregate(Note).with_meta_count().do()[0].count,
    "raw": lambda client: number_in(client.query.raw("{ Aggregate { Note { meta { count } } } }")),
}


@pytest.mark.parametrize("api", ["auto", "graphql"])
@pytest.mark.parametrize("count", COUNTS)
def test_a_count_waits_two_seconds_for_a_lost_node(connect, clock, count, api):
    client, _ = connect(query_api=api)

    assert (COUNTS[count](client), clock.slept) == (2, [2.0])


def test_a_count_of_a_tenant_waits_two_seconds_for_a_lost_node(connect, clock):
    client, _ = connect("tenant")

    assert (COUNTS["builder"](client), clock.slept) == (2, [2.0])


def test_a_slow_count_does_not_turn_messages_off(connect):
    client, node = connect()

    for _ in range(3):
        COUNTS["builder"](client)

    assert "POST /graphql" not in {each.kind for each in node.asked}


def test_a_count_asks_all_replicas_while_they_respond(connect):
    client, node = connect()
    node.is_leader_lost = False
    node.begin(set())

    COUNTS["builder"](client)

    assert [each.needs_all_replicas for each in node.asked] == [False, True]  # the lookup of the class, and the count


def test_a_count_without_repairs_waits_for_a_lost_node(connect):
    client, _ = connect(repairs=False)

    with pytest.raises(WeaviateTimeoutError):
        COUNTS["builder"](client)
