"""A typed write removes the expired object that has its uuid, and never one that lives."""

import time
from dataclasses import replace
from email.utils import formatdate

import pytest

import weaviate
from tests.support.cluster import DELETION, Asked, error
from tests.support.expiring_classes import DAY, create, store, uuid_of
from tests.support.messages import reply_with
from tests.support.stand_ins import URL, ScriptedLocalMode, answer
from weaviate.exceptions import ObjectAlreadyExistsException, UnexpectedStatusCodeException
from weaviate.local.server_settings import Settings

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")

READ, REST_DELETE = "GET /objects/.+", "DELETE /batch/objects"


class Memories(ScriptedLocalMode):
    """Local mode that `client` takes for a real server. In the tenants "a" and "b", 0 has expired, and 1 lives.

    `before` maps a kind of request to a function that runs first, and may return the response.
    `now` is the clock of the header Date. `start` is the date or timestamp at which objects expire.
    """

    def __init__(self, now=time.time, start="until"):
        super().__init__(settings=Settings(expiry_interval=DAY, minimum_ttl=0))
        self.now = now
        self.direct = weaviate.Client(URL, transport=self.local)
        self.model = create(self.direct, start, multiTenancyConfig={"enabled": True})
        self.direct.schema.add_class_tenants(self.model, ["a", "b"])
        for tenant in "ab":
            store(self.direct, self.model, [0, 1], {0}, tenant=tenant)
        self.before, self.asked = {}, []
        config = weaviate.Config(query_api="search", retry=None)
        self.client = weaviate.Client(URL, transport=self, additional_config=config)

    def script(self, request, send):
        asked = Asked.of(request)
        self.asked.append(asked)
        for kinds, action in self.before.items():
            if asked.is_one_of(kinds) and (response := action(asked)):
                return response
        response = send(request)
        headers = {
            "content-type": response.headers.get("content-type", ""),
            "date": formatdate(self.now(), usegmt=True),
        }
        return replace(response, headers=headers)

    def create(self, number, **options):
        self.client.data_object.create(self.model(n=9), uuid=uuid_of(number), tenant="a", **options)

    def upsert(self, number, **options):
        rows = [{"id": str(uuid_of(number)), "text": "new"}]
        return self.client.batch.update_objects(self.model, rows, upsert=True, tenant="a", **options)

    def numbers(self):
        """Return `n` of the objects that "a" has stored. Those of "b" must be as they were."""
        name = self.model.__collection__
        found = {tenant: self.direct.data_object.get(class_name=name, tenant=tenant)["objects"] for tenant in "ab"}
        assert [item["properties"]["n"] for item in found["b"]] == [0, 1]
        return [item["properties"].get("n") for item in found["a"]]

    def deletions(self):
        return [asked for asked in self.asked if asked.is_one_of(DELETION)]


def status(code):
    return lambda asked: error(asked, code, "forbidden action" if code == 403 else "refused")


@pytest.fixture(params=["key for all tenants", "key for one tenant"])
def memories(request):
    memories = Memories()
    if request.param == "key for one tenant":
        memories.before[REST_DELETE] = status(403)
    return memories


def test_the_expired_object_gives_way_at_the_consistency_level_of_the_write(memories):
    memories.create(0, consistency_level="ALL")

    assert memories.numbers() == [9, 1]
    assert {asked.level for asked in memories.asked if asked.is_one_of(f"{READ}|{DELETION}")} == {"ALL"}
    assert memories.asked[-2].is_one_of(DELETION)


def test_a_living_object_stays(memories):
    with pytest.raises(ObjectAlreadyExistsException, match="not known to have expired"):
        memories.create(1)
    assert memories.upsert(1).updated == 1

    assert (memories.numbers(), memories.deletions()) == ([0, 1], [])


def test_a_dry_run_removes_nothing(memories):
    assert [memories.upsert(number, dry_run=True).created for number in (0, 1)] == [1, 0]
    assert memories.deletions() == []


def test_an_object_that_is_renewed_just_before_the_delete_stays(memories):
    memories.before[DELETION] = lambda _: store(memories.direct, memories.model, [0], tenant="a")

    assert memories.upsert(0).updated == 1
    assert memories.numbers() == [0, 1]


def test_an_object_that_the_server_still_shows_stays(memories):
    memories.client.data_object.exists(uuid_of(0), memories.model, tenant="a")
    longer = {"objectTtlConfig": {"defaultTtl": 2 * 86_400}}
    memories.direct.schema.update_config(memories.model.__collection__, longer)

    assert memories.upsert(0).updated == 1
    assert (memories.numbers(), memories.deletions()) == ([0, 1], [])


def test_a_living_object_stays_although_a_query_misses_it(memories):
    memories.before["Search"] = lambda _: reply_with("SearchReply", {})

    assert [memories.upsert(1, dry_run=dry_run).updated for dry_run in (True, False)] == [1, 1]
    assert (memories.numbers(), memories.deletions()) == ([0, 1], [])


def test_a_module_from_before_expiry_was_turned_off_removes_nothing(memories):
    memories.direct.schema.update_config(memories.model.__collection__, {"objectTtlConfig": {"enabled": False}})

    with pytest.raises(ObjectAlreadyExistsException):
        memories.create(0)

    assert (memories.numbers(), memories.deletions()) == ([0, 1], [])


def test_another_writer_may_remove_the_object_first(memories):
    name = memories.model.__collection__
    memories.before[DELETION] = lambda _: memories.direct.data_object.delete(uuid_of(0), name, tenant="a")

    memories.create(0)

    assert memories.numbers() == [9, 1]


def test_the_deletion_is_later_than_the_object_so_that_no_replica_restores_it():
    memories = Memories()
    old = memories.direct.data_object.get_by_id(uuid_of(0), class_name=memories.model.__collection__, tenant="a")
    ahead = old | {"lastUpdateTimeUnix": old["lastUpdateTimeUnix"] + 3_600_000}
    memories.before[READ] = lambda _: answer(200, ahead)

    memories.create(0)

    (deletion,) = memories.deletions()
    assert deletion.body["deletionTimeUnixMilli"] == ahead["lastUpdateTimeUnix"] + 1


def test_the_deletion_is_not_ahead_of_the_server_s_clock_so_that_no_replica_drops_the_new_object():
    second = int(time.time()) + 3600
    started = time.monotonic()
    memories = Memories(now=lambda: second)

    memories.create(0)

    (deletion,) = memories.deletions()
    assert -1 <= deletion.body["deletionTimeUnixMilli"] - 1000 * second <= 1000 * (time.monotonic() - started)


def test_the_deletion_is_before_the_millisecond_in_which_the_new_object_may_be_stored(monkeypatch):
    memories, now = Memories(), int(time.time() + 3600) * 1000
    monkeypatch.setattr("weaviate.connect.server_clock.ServerClock.now", lambda _: (now, now))

    memories.create(0)

    assert memories.deletions()[0].body["deletionTimeUnixMilli"] == now - 1


@pytest.mark.parametrize(
    ("before", "text"),
    [
        ({DELETION: status(403)}, "permission delete_data"),
        ({REST_DELETE: status(422)}, "422.*refused"),
        ({REST_DELETE: status(403), "BatchDelete": status(500)}, "refused"),
        ({REST_DELETE: status(403), "BatchDelete": lambda _: answer(404, {})}, "404"),
        ({REST_DELETE: lambda _: answer(200, {"results": {"successful": 0}})}, "by its until did not reach it"),
    ],
)
def test_an_object_that_can_not_be_removed_is_named_as_expired(before, text):
    memories = Memories()
    memories.before = before

    with pytest.raises(ObjectAlreadyExistsException, match=f"(?s)seems to have expired.*{text}"):
        memories.create(0)

    assert memories.numbers() == [0, 1]


@pytest.mark.parametrize("kinds", [READ, DELETION])
def test_a_passing_failure_is_no_answer(kinds):
    memories = Memories()
    memories.before[kinds] = status(503)

    with pytest.raises(UnexpectedStatusCodeException, match="503"):
        memories.create(0)


def test_a_key_that_may_not_read_removes_nothing():
    memories = Memories()
    memories.before[READ] = status(403)

    with pytest.raises(ObjectAlreadyExistsException):
        memories.create(0)

    assert sum(asked.is_write for asked in memories.asked) == 1


def test_a_replacement_with_upsert_removes_the_expired_object_first(memories):
    memories.client.data_object.replace(memories.model(uuid=uuid_of(0), n=9), upsert=True, tenant="a")

    assert memories.numbers() == [9, 1]
    assert memories.deletions()


def test_it_does_not_keep_the_vector_of_the_expired_object(memories):
    name = memories.model.__collection__

    memories.client.data_object.replace({"text": "sea"}, memories.model, uuid_of(0), upsert=True, tenant="a")

    new = memories.direct.data_object.get_by_id(uuid_of(0), class_name=name, with_vector=True, tenant="a")
    assert (new["properties"], new.get("vector")) == ({"text": "sea"}, None)


def test_it_renews_an_object_that_can_not_be_removed():
    memories = Memories()
    memories.before[DELETION] = status(403)

    memories.client.data_object.replace(memories.model(uuid=uuid_of(0), n=9), vector=[1, 0], upsert=True, tenant="a")

    assert memories.numbers() == [9, 1]


def test_it_fails_if_that_object_would_stay_expired_by_its_creation_time():
    memories = Memories(now=lambda: time.time() + 3600, start="_creationTimeUnix")
    memories.before[DELETION] = status(403)

    with pytest.raises(weaviate.WeaviateBaseError, match="seems to have expired.* permission delete_data"):
        memories.client.data_object.replace(memories.model(uuid=uuid_of(0), n=9), upsert=True, tenant="a")

    assert memories.numbers() == [0, 1]
