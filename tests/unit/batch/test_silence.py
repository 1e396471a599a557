"""Items without an error, in a response where one error may stand for many."""

from uuid import UUID

import pytest

from tests.support.stand_ins import answer, connection_over
from tests.unit.batch.fault_server import FaultServer, batch_on
from weaviate import Retry, WeaviateErrorRetryConf
from weaviate.batch import Batch

IDS = [str(UUID(int=number)) for number in range(3000)]
READ_ONLY = "store is read-only due to: resource pressure"


class Shards(FaultServer):
    """A server whose shard with the even uuids has one error for its part of a request, and stores none of it."""

    def __init__(self, error=READ_ONLY, *, times=1000, may_read=True):
        super().__init__()
        self.error, self.times, self.may_read = error, times, may_read
        self.before_batch = self._begin
        self._is_first = True

    @property
    def look_ups(self):
        return [line for line in self.lines if "/v1/objects/" in line]

    @property
    def looked_up(self):
        return {uuid for uuid in IDS[:10] if any(uuid in line for line in self.look_ups)}

    def send(self, request, deadline):
        if self.may_read or request.method == "POST":
            return super().send(request, deadline)
        self.lines.append(f"{request.method} {request.target}")
        return answer(403)

    def _begin(self, items):
        self._is_first = True
        self.times -= 1

    def _store(self, item):
        uuid = item.get("id") or item["from"].split("/")[4]
        if self.times < 0 or UUID(uuid).int % 2:
            return super()._store(item)
        is_first, self._is_first = self._is_first, False
        failed = {"status": "FAILED", "errors": {"error": [{"message": self.error}]}}
        return item | {"result": failed if is_first else {"status": "SUCCESS"}}


@pytest.fixture(params=["REST", "messages"])
def run(request):
    """Sends objects in requests of 100, and returns the batch."""

    def send(server, uuids, tenant=None, **settings):
        defaults = {"batch_size": 100, "dynamic": False, "callback": None}
        batch = batch_on(server, retry=Retry(), use_messages=request.param == "messages", **defaults | settings)
        for number, uuid in enumerate(uuids):
            batch.add_data_object({"n": number}, "Article", uuid, tenant=tenant)
        batch.flush()
        return batch

    return send


def failures(batch):
    return {item.uuid: item.stored for item in batch.failed_objects}


@pytest.mark.parametrize("error", [READ_ONLY, "Unable to load shard a: broken", "a wording of a later version"])
def test_only_what_is_found_as_it_was_sent_counts_as_stored_and_nothing_is_sent_twice(run, error):
    server = Shards(error)
    server.objects["Article", None, IDS[2]] = {"class": "Article", "id": IDS[2], "properties": {"n": -1}}

    batch = run(server, IDS[:6], consistency_level="ALL")

    assert failures(batch) == {IDS[0]: False, IDS[2]: False, IDS[4]: False}
    assert all(item.reason.startswith(error) for item in batch.failed_objects)
    assert (batch.snapshot().stored, len(server.batches)) == (3, 1)
    assert all("consistency_level=ALL" in line for line in server.look_ups)


def test_the_reason_names_the_disk_and_the_memory_and_what_to_do(run):
    (reason,) = {item.reason for item in run(Shards(), IDS[:4]).failed_objects}

    assert all(word in reason for word in ("disk", "memory", "update_class_shard"))


def test_without_the_permission_to_read_the_others_are_unknown(run):
    server = Shards(may_read=False)

    batch = run(server, IDS[:100])

    assert failures(batch) == {IDS[0]: False} | dict.fromkeys(IDS[1:100])
    assert len(server.look_ups) <= 4


@pytest.mark.parametrize(("repairs", "expected"), [(True, {IDS[0]: False, IDS[2]: None}), (False, {IDS[0]: False})])
def test_after_an_unknown_error_only_a_client_without_repairs_trusts_what_it_can_t_look_up(repairs, expected):
    connection = connection_over(Shards("a wording of a later version", may_read=False))
    connection.repairs = repairs
    batch = Batch(connection).configure(batch_size=100, dynamic=False, callback=None)

    for uuid in IDS[:4:2]:
        batch.add_data_object({}, "Article", uuid)
    batch.flush()

    assert failures(batch) == expected


@pytest.mark.parametrize("is_same_request", [False, True], ids=["a later request", "the same request"])
def test_without_repairs_a_missing_object_ends_the_trust_in_silence(is_same_request):
    server = Shards("a wording of a later version")
    connection = connection_over(server)
    connection.repairs = False
    batch = Batch(connection).configure(batch_size=100, dynamic=False, callback=None)

    for part in [IDS[:8:2]] if is_same_request else [IDS[:4:2], IDS[4:8:2]]:
        for uuid in part:
            batch.add_data_object({}, "Article", uuid)
        batch.flush()
        server.may_read = False

    assert failures(batch).keys() == {*IDS[:8:2]}


def test_a_tenant_has_one_shard_and_needs_no_look_up(run):
    server = Shards()

    batch = run(server, IDS[:10:2], tenant="anna")

    assert (failures(batch), server.look_ups) == (dict.fromkeys(IDS[:10:2], False), [])


@pytest.mark.stress
def test_a_full_disk_does_not_cost_a_request_for_each_row(run):
    server = Shards()

    batch = run(server, IDS[::2])

    assert (batch.snapshot().stored, len(batch.failed_objects)) == (0, 1500)
    assert len(server.look_ups) <= 1004


@pytest.mark.parametrize(
    ("error", "settings"),
    [("shard is not ready", {}), (READ_ONLY, {"weaviate_error_retries": WeaviateErrorRetryConf(1)})],
)
def test_missing_objects_are_sent_again_with_the_one_that_has_the_error(run, error, settings):
    server = Shards(error, times=1)

    batch = run(server, IDS[:6], **settings)

    assert (failures(batch), len(server.objects)) == ({}, 6)
    assert [uuid for uuids in server.sent[1:] for uuid in uuids] == IDS[:6:2]


@pytest.mark.parametrize(
    "error", ["invalid text property 'a': store is read-only", "OpenAI API failed with status: 401"]
)
def test_an_error_of_one_item_costs_no_request(run, error):
    server = Shards(error)

    batch = run(server, [IDS[0], IDS[1], IDS[3]])

    assert (failures(batch), len(server.lines)) == ({IDS[0]: False}, 1)


@pytest.mark.filterwarnings("ignore:Dep002")
def test_an_object_that_the_shard_skipped_for_a_later_one_with_its_uuid_fails_with_that_one(server):
    refused = {"status": "FAILED", "errors": {"error": [{"message": "new node has a vector with length 1"}]}}
    server._store = lambda item: item | {"result": refused if item["properties"] else {"status": "SUCCESS"}}
    batch = batch_on(server, batch_size=None)
    for properties in ({}, {"n": 1}):
        batch.add_data_object(properties, "Article", IDS[0])

    assert [each["result"] for each in batch.create_objects()] == [refused, refused]


def test_a_callback_gets_the_corrected_results(run):
    results = []

    run(Shards(), IDS[:4], callback=results.extend)

    assert [(each["id"], each["result"]["status"]) for each in results] == [
        (IDS[0], "FAILED"),
        (IDS[1], "SUCCESS"),
        (IDS[2], "FAILED"),
        (IDS[3], "SUCCESS"),
    ]


@pytest.mark.parametrize(
    ("may_read", "expected"), [(True, {0: False, 2: False}), (False, {0: False, 1: None, 2: None})]
)
def test_references_are_looked_up_too(run, may_read, expected):
    server = Shards(times=0)
    batch = run(server, IDS[:3])
    server.times, server.may_read = 1, may_read

    for uuid in IDS[:3]:
        batch.add_reference(uuid, "Article", "next", IDS[0], "Article")
    batch.flush()

    assert {UUID(item.uuid).int: item.stored for item in batch.failed_references} == expected


class CountedShards(Shards):
    """A server that says that the class has `count` shards. With None, it refuses to say."""

    def __init__(self, count):
        super().__init__()
        self.count = count

    def send(self, request, deadline):
        if "/v1/schema/" not in request.target:
            return super().send(request, deadline)
        if self.count is None:
            return answer(500)
        return answer(200, {"class": "Article", "shardingConfig": {"actualCount": self.count}})


@pytest.mark.parametrize(("count", "later"), [(1, []), (2, IDS[2:6:2]), (None, IDS[2:6:2])])
def test_in_a_class_with_one_shard_only_the_objects_before_the_error_are_looked_up(run, count, later):
    server = CountedShards(count)

    batch = run(server, [IDS[1], *IDS[:6:2]])

    assert (failures(batch), server.looked_up) == (dict.fromkeys(IDS[:6:2], False), {IDS[1], *later})


def test_the_shard_of_one_tenant_says_nothing_about_other_tenants_and_classes():
    server = Shards()
    batch = batch_on(server, batch_size=100, dynamic=False, callback=None)

    batch.add_data_object({}, "Article", IDS[0], tenant="anna")
    batch.add_data_object({}, "Article", IDS[1], tenant="ben")
    batch.add_data_object({}, "Author", IDS[3], tenant="anna")
    batch.flush()

    assert (failures(batch), server.looked_up) == ({IDS[0]: False}, {IDS[3]})


def test_once_an_object_was_missing_an_unknown_error_leaves_unchecked_objects_in_doubt(run):
    server = Shards("a wording of a later version")
    batch = run(server, IDS[:4:2])
    server.may_read = False

    for uuid in IDS[4:8:2]:
        batch.add_data_object({}, "Article", uuid)
    batch.flush()

    assert failures(batch)[IDS[6]] is None


def test_after_many_missing_objects_the_others_are_unknown_without_a_look_up(run, monkeypatch):
    monkeypatch.setattr("weaviate.batch._engine.silence.MAX_MISSED_LOOKUPS", 2)
    server = Shards()

    batch = run(server, IDS[:12:2], batch_size=3)

    assert list(failures(batch).values()) == [False, False, False, False, None, None]
    assert len(server.look_ups) == 2


class LosesRepeats(Shards):
    """A server that rejects references to `IDS[0]`, and silently drops one that it has `most` times."""

    def __init__(self, most):
        super().__init__(times=0)
        self.most = most

    def _store(self, item):
        if item.get("to", "").endswith(IDS[0]):
            return item | {"result": {"status": "FAILED", "errors": {"error": [{"message": self.error}]}}}
        if "to" in item and self.references.total() >= self.most:
            return item | {"result": {"status": "SUCCESS"}}
        return super()._store(item)


@pytest.mark.parametrize("most", [0, 1, 2, 3])
def test_equal_references_are_counted(run, most):
    server = LosesRepeats(most)
    batch = run(server, [IDS[1]], consistency_level="ALL")

    for target in IDS[0], IDS[1], IDS[1], IDS[1]:
        batch.add_reference(IDS[1], "Article", "next", target, "Article")
    batch.flush()

    assert [item.stored for item in batch.failed_references] == [False] * (4 - most)
    assert all("consistency_level=ALL" in line for line in server.look_ups)


def test_once_a_reference_was_missing_an_unknown_error_leaves_unchecked_references_in_doubt(run):
    server = LosesRepeats(most=0)
    server.error = "a wording of a later version"
    batch = run(server, [IDS[1]])

    for may_read in True, False:
        server.may_read = may_read
        for target in IDS[:2]:
            batch.add_reference(IDS[1], "Article", "next", target, "Article")
        batch.flush()

    assert batch.failed_references[-1].stored is None


def test_an_unknown_error_beside_a_shard_s_refusal_leaves_unchecked_objects_in_doubt():
    errors = {IDS[0]: READ_ONLY, IDS[2]: "a wording of a later version"}
    server = Shards(may_read=False)

    def store(item):
        failed = {"status": "FAILED", "errors": {"error": [{"message": errors.get(item["id"])}]}}
        return item | {"result": failed if item["id"] in errors else {"status": "SUCCESS"}}

    server._store = store
    batch = batch_on(server, batch_size=100, dynamic=False, callback=None)
    for uuid, tenant in zip(IDS[:4], ["anna", "anna", "ben", "ben"], strict=True):
        batch.add_data_object({}, "Article", uuid, tenant=tenant)
    batch.flush()

    assert failures(batch) == {IDS[0]: False, IDS[1]: False, IDS[2]: False, IDS[3]: None}


def test_references_before_and_after_the_refusal_of_a_tenant_s_shard_are_reported(run):
    batch = run(LosesRepeats(most=0), [IDS[1]], tenant="anna")

    for target in IDS[1], IDS[0], IDS[3]:
        batch.add_reference(IDS[1], "Article", "next", target, "Article", tenant="anna")
    batch.flush()

    assert [item.stored for item in batch.failed_references] == [False] * 3


def test_objects_are_looked_up_after_a_response_that_left_none_in_doubt(run):
    assert failures(run(Shards(), [IDS[1], IDS[3], IDS[0], IDS[2]], batch_size=2, callback=list)) == {
        IDS[0]: False,
        IDS[2]: False,
    }
