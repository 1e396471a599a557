"""A node crashes while it deletes a class with tenants, and the class that is refilled gets the old objects back."""

from dataclasses import replace

import pytest

import weaviate
from tests.support.definitions import ONE, TWO, uid
from tests.support.migrations import BEFORE_READ_ONLY, OLD, TOKENIZED, WANTED, Crash, classes
from tests.support.stand_ins import ScriptedLocalMode, answer, connection_over
from weaviate import Tenant, TenantActivityStatus
from weaviate.exceptions import MigrationError
from weaviate.schema import Schema

TENANTS = ["east", "west"]
CONVERTED = {tenant: {ONE: 1, TWO: 2} for tenant in TENANTS}
STOP = r"deleted class in the tenant west.*Keep Article_v2.*delete_class\('Article'\)"
DAY = 86_400
MANY = {uid(number): "3" for number in range(1, 12)}
"""More objects than a run remembers for a tenant."""
ADD_TENANTS = "POST /v1/schema/Article/tenants"
FILLED_WEST = r"refilled_to\":[\"west"


class Shops(ScriptedLocalMode):
    """Two tenants. The objects of the last one are `age` seconds old.

    `before` and `after` map a text to an action, which runs at the first request that has this text.
    """

    tick = 1
    """The milliseconds that a request takes."""

    def __init__(self, age):
        self.now = 1_700_000_000_000
        super().__init__(now=lambda: self.now)
        self.before, self.after, self.is_killed = {}, {}, False
        self.client = weaviate.Client(":memory:", transport=self.local)
        self.client.schema.create_class(OLD | {"multiTenancyConfig": {"enabled": True}})
        self.client.schema.add_class_tenants("Article", TENANTS)
        self.put("east", {ONE: "1", TWO: "2"})
        self.shift_clock(DAY)
        self.put("west", {ONE: "1", TWO: "2"})
        self.created = self.now
        self.shift_clock(age)

    def script(self, request, send):
        text = f"{request.method} {request.target} {(request.content or b'').decode()}"
        self.act(self.before, text)
        if self.is_killed:
            raise Crash
        self.now += self.tick
        response = send(request)
        self.act(self.after, text)
        return response

    def act(self, actions, text):
        for part in [part for part in actions if part in text]:
            actions.pop(part)()

    def shift_clock(self, seconds):
        self.now += 1000 * seconds

    def put(self, tenant, words):
        with self.client.batch as batch:
            for uuid, value in words.items():
                batch.add_data_object({"words": value}, "Article", uuid, tenant=tenant)

    def replace_object(self, uuid):
        """Replace an object of the last tenant. The old files then have this creation time."""
        self.put("west", {uuid: "4"})
        self.created = self.now

    def open_old_files(self, words=None):
        """Give the last tenant objects with the original timestamps. By default, their old values don't show."""
        now, self.now = self.now, self.created
        self.put("west", words or {ONE: None, TWO: None})
        self.now = now

    def apply(self, wanted=WANTED, **options):
        connection = connection_over(self)
        connection.server_version, connection.apis.choice = "1.39.0", "graphql"
        return Schema(connection).apply(wanted, alias=False, **options)

    def apply_until(self, part, **options):
        self.before[part] = lambda: setattr(self, "is_killed", True)
        with pytest.raises(Crash):
            self.apply(**options)
        self.is_killed = False

    def words(self, name="Article"):
        read = self.client.data_object.iterate
        return {
            tenant: {item["id"]: item["properties"].get("words") for item in read(name, tenant=tenant)}
            for tenant in TENANTS
        }


each_age = pytest.mark.parametrize("age", [DAY, 1, -5], ids=["old", "recent", "from a clock that is ahead"])


@each_age
@pytest.mark.parametrize("moment", [ADD_TENANTS, FILLED_WEST], ids=["before the refill", "before the comparison"])
def test_every_run_stops_and_keeps_the_copy_until_the_advice_is_followed(age, moment):
    shops = Shops(age)
    shops.after[moment] = shops.open_old_files

    for accept in [], [], ["writers", "replicas"]:
        with pytest.raises(MigrationError, match=STOP):
            shops.apply(accept=accept)
        assert shops.words("Article_v2") == CONVERTED
    shops.client.schema.delete_class("Article")
    shops.apply()

    assert (shops.words(), classes(shops)) == (CONVERTED, ["Article"])


@each_age
def test_a_run_stops_if_the_one_that_deleted_the_class_was_killed_too(age):
    shops = Shops(age)
    shops.apply_until(ADD_TENANTS)
    shops.after[ADD_TENANTS] = shops.open_old_files

    with pytest.raises(MigrationError, match=STOP):
        shops.apply()


@pytest.mark.stress
@pytest.mark.each_commit
@each_age
def test_runs_keep_stopping_after_a_program_has_replaced_the_old_objects(age):
    shops = Shops(age)
    shops.after[ADD_TENANTS] = shops.open_old_files
    with pytest.raises(MigrationError, match=STOP):
        shops.apply()
    shops.put("west", {ONE: 1, TWO: 2})

    with pytest.raises(MigrationError, match=STOP):
        shops.apply(accept=["writers"])
    shops.client.schema.delete_class("Article")
    shops.apply_until(FILLED_WEST)
    shops.apply()

    assert (shops.words(), classes(shops)) == (CONVERTED, ["Article"])


def test_objects_with_the_right_values_stop_a_run_because_their_indexes_are_old():
    shops = Shops(DAY)
    shops.after[ADD_TENANTS] = lambda: shops.open_old_files({ONE: "1", TWO: "2"})

    with pytest.raises(MigrationError, match=STOP):
        shops.apply(TOKENIZED | {"invertedIndexConfig": {"indexTimestamps": True}}, accept="times")


@each_age
def test_an_update_does_not_hide_an_old_object(age):
    def open_and_update():
        shops.open_old_files({ONE: None})
        shops.client.data_object.update({"words": 7}, "Article", ONE, tenant="west")

    shops = Shops(age)
    shops.after[ADD_TENANTS] = open_and_update

    with pytest.raises(MigrationError, match=STOP):
        shops.apply(accept=["writers"])


def test_accepting_the_writers_that_an_earlier_run_reported_does_not_accept_old_objects():
    shops = Shops(DAY)
    shops.after[FILLED_WEST] = lambda: shops.put("west", {ONE: 7})
    with pytest.raises(MigrationError, match="--accept writers"):
        shops.apply()
    shops.open_old_files()

    for _ in range(2):
        with pytest.raises(MigrationError, match=STOP):
            shops.apply(accept=["writers"])
    shops.client.schema.delete_class("Article")
    shops.apply(accept=["writers"])

    assert (shops.words(), classes(shops)) == (CONVERTED, ["Article"])


@each_age
@pytest.mark.parametrize("skew", [0, -30])
def test_a_resumed_run_recognizes_its_own_objects(age, skew):
    shops = Shops(age)
    shops.after[ADD_TENANTS] = lambda: shops.shift_clock(skew)
    shops.apply_until(FILLED_WEST)

    shops.apply()

    assert (shops.words(), classes(shops)) == (CONVERTED, ["Article"])


@each_age
def test_a_write_through_a_node_whose_clock_is_behind_stays(age):
    def write():
        shops.shift_clock(-30)
        shops.put("west", {ONE: 7})

    shops = Shops(age)
    shops.after[ADD_TENANTS] = write

    shops.apply(accept=["writers"])

    assert (shops.words()["west"], classes(shops)) == ({ONE: 7, TWO: 2}, ["Article"])


def test_accepting_writers_does_not_accept_old_objects_in_an_inactive_tenant():
    shops = Shops(DAY)
    shops.after[FILLED_WEST] = lambda: shops.put("west", {ONE: 7})
    with pytest.raises(MigrationError, match="--accept writers"):
        shops.apply()
    shops.open_old_files()
    shops.client.schema.update_class_tenants("Article", [Tenant("west", TenantActivityStatus.COLD)])

    with pytest.raises(MigrationError, match=STOP):
        shops.apply(accept=["writers"])

    assert shops.words("Article_v2") == CONVERTED


def test_no_run_advises_deleting_the_class_once_the_copy_is_gone():
    shops = Shops(DAY)
    shops.after[FILLED_WEST] = lambda: shops.put("west", {ONE: 7})
    with pytest.raises(MigrationError, match="--accept writers"):
        shops.apply()
    shops.open_old_files({TWO: 2})
    with pytest.raises(MigrationError, match=STOP):
        shops.apply(accept=["writers"])
    shops.client.schema.delete_class("Article_v2")

    shops.apply(accept=["writers"])

    assert (shops.words()["west"], classes(shops)) == ({ONE: 7, TWO: 2}, ["Article"])


def test_any_old_object_of_a_large_tenant_stops_a_run():
    shops = Shops(age=0)
    shops.put("west", MANY)
    shops.shift_clock(DAY)
    shops.after[ADD_TENANTS] = lambda: shops.open_old_files({max(MANY): None})

    with pytest.raises(MigrationError, match=STOP):
        shops.apply()


def test_a_recent_object_among_many_old_ones_stops_a_run():
    shops = Shops(age=0)
    shops.put("west", MANY)
    shops.shift_clock(DAY)
    shops.replace_object(max(MANY))
    shops.after[ADD_TENANTS] = lambda: shops.open_old_files({max(MANY): None})

    with pytest.raises(MigrationError, match=STOP):
        shops.apply()


def test_a_recent_object_that_was_replaced_during_the_copy_stops_a_run():
    shops = Shops(age=1)
    shops.put("west", MANY)
    shops.before[BEFORE_READ_ONLY] = lambda: shops.replace_object(ONE)
    shops.after[ADD_TENANTS] = lambda: shops.open_old_files({ONE: None})

    with pytest.raises(MigrationError, match=STOP):
        shops.apply(accept=["writers"])


def test_a_frozen_clock_stops_no_refill():
    shops = Shops(age=0)
    shops.tick = 0

    shops.apply()

    assert (shops.words(), classes(shops)) == (CONVERTED, ["Article"])


def test_a_copy_that_opens_the_files_of_an_earlier_copy_is_made_again():
    def open_files_of_the_copy():
        shops.client.data_object.create({"words": 1}, "Article_v2", ONE, tenant="west")

    shops = Shops(DAY)
    original = shops.words()
    shops.after["POST /v1/schema/Article_v2/tenants"] = open_files_of_the_copy

    with pytest.raises(MigrationError, match="Article_v2 had objects and indexes of a deleted class"):
        shops.apply()
    assert (shops.words(), classes(shops)) == (original, ["Article", "Article_migration"])
    shops.apply()

    assert (shops.words(), classes(shops)) == (CONVERTED, ["Article"])


class ReplicatedShops(Shops):
    """Three replicas. One is missing from the next `outage` lists of nodes, and then comes back with its old files."""

    outage = 0

    def script(self, request, send):
        body = request.content or b""
        if b'"dryRun":true' in body:  # no replica has anything to repair
            return answer(200, {"results": {"matches": 0, "limit": 10_000, "objects": []}})
        assert not (self.outage and "/batch/" in request.target), "this write could overwrite the old objects"
        response = super().script(replace(request, content=body.replace(b'"factor":3', b'"factor":1') or None), send)
        if request.target.startswith("/v1/nodes"):
            return answer(200, {"nodes": response.json()["nodes"] * self.count_nodes()})
        return replace(response, content=response.content.replace(b'"factor":1', b'"factor":3'))

    def count_nodes(self):
        if not self.outage:
            return 3
        self.outage -= 1
        if not self.outage:
            self.open_old_files()
        return 2


def test_the_refill_waits_for_the_crashed_node():
    shops = ReplicatedShops(DAY)
    shops.apply_until(ADD_TENANTS, accept=["replicas"])
    shops.after[ADD_TENANTS] = lambda: setattr(shops, "outage", 12)

    with pytest.raises(MigrationError, match=STOP):
        shops.apply()
