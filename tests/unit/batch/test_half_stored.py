"""Writes that meet a property which is being added. The error texts are those of Weaviate 1.39."""

from uuid import UUID

import pytest

import weaviate
from tests.support.stand_ins import URL, ScriptedLocalMode, answer
from tests.unit.batch.fault_server import FaultServer, batch_on
from weaviate import Retry, UnexpectedStatusCodeException, WeaviateErrorRetryConf
from weaviate._core.objects import ObjectContent
from weaviate._server.error_texts import is_half_stored, waits_for
from weaviate.exceptions import BatchError
from weaviate.migration.objects.object_access import ObjectAccess

IDS = [str(UUID(int=number)) for number in range(4)]
NO_BUCKET = "inverted indices props: add indexed null state: no bucket for prop 'k' null found"
OF_NEW = f"update inverted indices: put {NO_BUCKET}"
OF_STORED = f"update inverted indices: delete {NO_BUCKET}"
OF_CREATE = f'put object: import into index a: put local object: shard="s": store object in LSM store: {OF_NEW}'
OF_UPDATE = f'msg:repo.merge code:500 err:merge into index a: update local object: shard="s": {OF_STORED}'
OF_DELETE = f'delete from index "a": delete local object: shard="s": delete object from bucket: put {NO_BUCKET}'


class AddsProperty(FaultServer):
    """A server that stores the first object with an error, and accepts it when it comes again."""

    def __init__(self, error):
        super().__init__()
        self.error = error

    def _store(self, item):
        is_first = not self.objects
        result = super()._store(item)
        failed = {"status": "FAILED", "errors": {"error": [{"message": self.error}]}}
        return result | {"result": failed} if is_first else result


@pytest.fixture(params=["REST", "messages"])
def run(request):
    def send(server, retries=None):
        settings = {"batch_size": 100, "dynamic": False, "callback": None, "weaviate_error_retries": retries}
        batch = batch_on(server, retry=Retry(), use_messages=request.param == "messages", **settings)
        for number, uuid in enumerate(IDS):
            batch.add_data_object({"n": number}, "Article", uuid, [1.0, 2.0])
        batch.flush()
        return batch

    return send


@pytest.mark.parametrize("error", [OF_NEW, OF_STORED])
@pytest.mark.parametrize(
    "retries", [None, WeaviateErrorRetryConf(3), WeaviateErrorRetryConf(3, errors_to_include=["no bucket"])]
)
def test_a_half_stored_object_is_reported_and_never_sent_again(run, error, retries):
    server = AddsProperty(error)

    (item,) = run(server, retries).failed_objects

    assert (item.uuid, item.stored, server.sent) == (IDS[0], None, [IDS])
    assert item.reason.startswith(error)
    assert "half stored" in item.reason


@pytest.mark.parametrize("form", ["{}", 'conflict "{}"', 'conflict "{}": <nil>'])  # replicas, of 1.39 and of 1.33
def test_an_object_whose_vector_the_index_has_rejected_is_never_sent_again(run, form):
    server = AddsProperty(form.format("insert to multi vector index: addMultiBatch called on non-multivector index"))

    (item,) = run(server, WeaviateErrorRetryConf(3)).failed_objects

    assert (item.uuid, item.stored, server.sent) == (IDS[0], None, [IDS])


def test_a_passing_error_of_the_vector_index_says_that_a_second_write_repairs_nothing(run):
    server = AddsProperty("insert to multi vector index: failed to put v_mv_mappings: store is read-only")

    assert "does not repair it" in run(server).failed_objects[0].reason


def test_the_other_objects_of_the_request_need_no_lookup(run):
    server = AddsProperty(OF_NEW)

    batch = run(server)

    assert (batch.snapshot().stored, len(server.lines)) == (3, 1)


def test_a_value_that_quotes_the_error_is_still_retried(run):
    server = AddsProperty(f"invalid date property 'day' on class 'Article': the given value is '{OF_NEW}'")

    assert run(server, WeaviateErrorRetryConf(3)).failed_objects == []


@pytest.mark.parametrize(("text", "is_half"), [(OF_CREATE, True), (OF_UPDATE, True), (OF_DELETE, False)])
def test_the_error_of_a_single_write_says_how_to_repair_the_object(text, is_half):
    error = UnexpectedStatusCodeException("Write", answer(500, {"error": [{"message": text}]}))

    assert ("half stored" in str(error), "data_object.update" in str(error)) == (is_half, is_half)
    assert is_half_stored(text) == is_half


def test_the_error_of_a_replica_gets_no_retries_of_a_restart():
    of_restart = 'cannot achieve consistency level "ALL": read error'

    assert waits_for(of_restart) > 0
    assert waits_for(f"{of_restart}: {OF_NEW}") == 0


@pytest.mark.parametrize("upsert", [False, True])
def test_an_update_does_not_send_a_half_stored_object_again_after_a_restart(upsert):
    def fail_and_restart(request, send):
        if request.method == "PATCH":
            probes.append(answer(503))
            return answer(500, {"error": [{"message": OF_UPDATE}]})
        return probes.pop() if probes and request.target.endswith("/ready") else send(request)

    probes = []
    server = ScriptedLocalMode(fail_and_restart)
    client = weaviate.Client(URL, transport=server)
    client.data_object.create({"n": 0}, "Article", IDS[0])

    with pytest.raises(BatchError, match="half stored") as raised:
        client.batch.update_objects("Article", [{"id": IDS[0], "n": 1}], upsert=upsert)

    (item,) = raised.value.failed

    assert (item.stored, item.attempts) == (None, 1)
    assert [each.method for each in server.requests].count("PATCH") == 1


class Transfer:
    """Rejects each object once, with its error."""

    listed_vectors = None

    def __init__(self, errors):
        self.errors, self.sent = errors, []

    def write(self, bodies, level):
        self.sent.append([body["id"] for body in bodies])
        errors, self.errors = self.errors, {}
        return errors
        yield


LINKED = {"class": "Article", "properties": [{"name": "next", "dataType": ["Article"]}]}
CONTENT = ObjectContent({"next": [{"beacon": f"weaviate://localhost/Article/{IDS[3]}"}]}, {})


def test_a_migration_does_not_retry_a_half_stored_object_without_its_references():
    transfer = Transfer({IDS[0]: OF_NEW, IDS[1]: "invalid cref: no object with id"})
    flow = ObjectAccess(LINKED, None, transfer=transfer).write(dict.fromkeys(IDS[:2], CONTENT))

    with pytest.raises(StopIteration) as end:
        next(flow)

    assert (end.value.value, transfer.sent) == ({IDS[0]: OF_NEW}, [IDS[:2], [IDS[1]]])


def test_a_refill_does_not_create_a_half_stored_object_again():
    flow = ObjectAccess(LINKED, None).create(IDS[0], CONTENT)
    next(flow)

    with pytest.raises(UnexpectedStatusCodeException, match="half stored"):
        flow.send(answer(500, {"error": [{"message": OF_CREATE}]}))
