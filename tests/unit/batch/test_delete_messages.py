"""A delete that travels as a message removes each object once, and reports what the server has done."""

import pytest

import weaviate
from tests.support.cluster import CLASS, DELETION, READY, Asked, error
from tests.support.stand_ins import URL, answer
from tests.unit.conditions.calls import FIRST
from tests.unit.conditions.faults import BEFORE, TWO, NodeWithFaults
from weaviate.connect import Response
from weaviate.connect.protobuf import decode, encode
from weaviate.exceptions import UnexpectedStatusCodeException

REST, MESSAGE = "DELETE /batch/objects", "BatchDelete"


class Node(NodeWithFaults):
    """`respond(asked, response)` may replace the response to a deletion. `settings` adds to the class."""

    def __init__(self, *conditions, respond=lambda _asked, response: response, settings=None, **config):
        super().__init__(set(conditions), has_replicas=False, restarts_at=0)
        self._respond, self._settings = respond, settings or {}
        client = weaviate.Client(URL, transport=self, additional_config=weaviate.Config(retry=None, **config))
        self.client = client.with_options(tenant=self.tenant)
        self.begin(set(conditions))

    def script(self, request, send):
        asked, response = Asked.of(request), super().script(request, send)
        if asked.kind == "GET /schema/{className}" and response.status_code == 200:
            return answer(200, response.json() | self._settings)
        return self._respond(asked, response) if asked.is_one_of(DELETION) else response

    def delete(self, **options):
        return self.client.batch.delete_objects(CLASS, FIRST, **options)["results"]

    def deletions(self):
        return [(asked.kind, asked.is_write) for asked in self.asked if asked.is_one_of(DELETION)]


def with_counts(matches, successful, failed=0):
    """Return a function that gives each reply to a message these counts."""

    def respond(asked, response):
        if asked.kind != MESSAGE:
            return response
        reply = decode("BatchDeleteReply", response.content) | {"matches": matches, "successful": successful}
        return Response(200, response.headers, encode("BatchDeleteReply", reply | {"failed": failed}))

    return respond


def without_reply(message):
    """Return a function that lets a verbose deletion by message fail after the server has carried it out."""
    return lambda asked, response: error(asked, 500, message) if asked.body.get("verbose") else response


@pytest.mark.parametrize("settings", [{"shardingConfig": {"actualCount": 2}}, {"replicationConfig": {"factor": 2}}])
def test_what_some_shards_or_replicas_have_deleted_before_an_error_is_counted(settings):
    def respond(asked, response):
        return error(asked, 500, "one has failed") if asked.kind == MESSAGE and asked.is_write else response

    node = Node(respond=respond, settings=settings)

    assert node.delete()["successful"] == 1
    assert node.deletions() == [(MESSAGE, False), (MESSAGE, True), (REST, True)]


def test_one_shard_needs_no_dry_run():
    node = Node()

    assert node.delete()["successful"] == 1
    assert node.deletions() == [(MESSAGE, True)]


def test_without_repairs_the_deletion_is_the_plain_request():
    node = Node(repairs=False)

    node.delete()

    assert node.deletions() == [(REST, True)]


@pytest.mark.parametrize("options", [{"conditions": ["role"]}, {"settings": {"replicationConfig": {"factor": 2}}}])
def test_a_class_that_may_have_replicas_is_deleted_by_the_server_s_clock(options):
    node = Node(*options.get("conditions", ()), settings=options.get("settings"))
    node.answers["Search"] = answer(500, {"code": "unknown", "message": "no limit is named"})

    node.delete()

    assert node.deletions() == [(REST, False), (MESSAGE, True)]


def test_a_deletion_whose_reply_is_too_large_is_not_repeated():
    node = Node(respond=lambda _asked, _response: answer(413))

    with pytest.raises(UnexpectedStatusCodeException, match="413"):
        node.delete()

    assert node.deletions() == [(MESSAGE, True)]


def test_the_rest_api_answers_a_dry_run_that_a_shard_has_failed_in():
    node = Node(respond=with_counts(matches=5, successful=4))

    assert node.delete(dry_run=True)["matches"] == 1
    assert node.objects() == BEFORE


@pytest.mark.parametrize("dry_run", [True, False])
def test_the_rest_api_takes_over_if_a_proxy_blocks_deletions_by_message(dry_run):
    node = Node(settings={"shardingConfig": {"actualCount": 2}})
    node.answers[MESSAGE] = answer(404)

    assert node.delete(dry_run=dry_run)["matches"] == 1
    assert node.objects() == (BEFORE if dry_run else {TWO: BEFORE[TWO]})


@pytest.mark.parametrize(
    ("counts", "limit"),
    [((5, 1), 1), ((5, 2, 1), 3), ((5, 0), 10_000), ((2, 2), 10_000), ((10_001, 10_001), 10_001)],
)
def test_a_reply_that_contradicts_the_cached_limit_corrects_it(counts, limit):
    assert Node(respond=with_counts(*counts)).delete()["limit"] == limit


def node_of_one_tenant(respond):
    """Return a node that deletes by message only after the REST API has refused the key."""
    return Node("own", respond=respond, repairs=False)


@pytest.mark.parametrize(("counts", "limit"), [((5, 3), 3), ((3, 3), None), ((5, 3, 1), None)])
def test_the_key_of_a_tenant_learns_the_limit_only_from_a_reply_that_has_reached_it(counts, limit):
    results = node_of_one_tenant(with_counts(*counts)).delete()

    assert (results["successful"], results.get("limit")) == (3, limit)


def test_the_key_of_a_tenant_gets_the_error_of_a_deletion_that_is_not_repeated():
    node = node_of_one_tenant(without_reply("disk failure"))

    with pytest.raises(UnexpectedStatusCodeException, match="disk failure"):
        node.delete()

    assert node.deletions().count((MESSAGE, True)) == 1


@pytest.mark.parametrize("failed", [0, 1])
def test_the_key_of_a_tenant_is_told_of_a_shard_that_has_failed(failed):
    def respond(asked, response):
        if asked.body.get("verbose"):
            return error(asked, 500, "batch delete reply")
        return with_counts(1, 1 - failed, failed)(asked, response)

    results = node_of_one_tenant(respond).delete()

    assert (results["failed"], [item["status"] for item in results["objects"] or ()]) == (failed, ["FAILED"] * failed)


def test_a_dry_run_on_two_replicas_checks_that_the_node_is_ready():
    node = Node(settings={"replicationConfig": {"factor": 2}})

    node.delete(dry_run=True)

    assert node.asked[-1].kind == READY
