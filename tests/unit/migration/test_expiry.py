"""A plan says how long a new time to live is, and how many stored objects it deletes. No call deletes them unasked."""

import ast
import re
from datetime import UTC, datetime, timedelta

import numpy as np
import pytest

import weaviate
from tests.support.stand_ins import ScriptedLocalMode, answer
from weaviate import Tenant, TenantActivityStatus
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException

DAY = 86_400
PLACED = {"name": "placed", "dataType": ["date"]}
ORDER = {"class": "Order", "vectorizer": "none", "properties": [PLACED, {"name": "paid", "dataType": ["date"]}]}
TENANTS = {"multiTenancyConfig": {"enabled": True, "autoTenantActivation": True}}


class Shop(ScriptedLocalMode):
    """A class of orders that are 0.5 to 9.5 days old, in each tenant. `queries` counts the client's queries."""

    def __init__(self, *tenants, **settings):
        super().__init__()
        self.queries, self.refusal = 0, None
        self.client = weaviate.Client(":memory:", transport=self)
        self.client.schema.create_class(ORDER | settings)
        dates = [datetime.now(UTC) - timedelta(days=days + 0.5) for days in range(10)]
        if tenants:
            self.client.schema.add_class_tenants("Order", tenants)
        for tenant in tenants or [None]:
            self.client.batch.import_objects([{"placed": date, "paid": date} for date in dates], "Order", tenant=tenant)

    def script(self, request, send):
        is_query = "graphql" in request.target or "grpc" in request.target
        self.queries += is_query
        return (is_query and self.refusal) or send(request)

    def plan(self, wanted, repairs=True, **options):
        """Without `repairs`, the client takes a duration that the server miscalculates."""
        return self.client.with_options(repairs=repairs).schema.diff(wanted, **options).classes[0]


def ttl(seconds, start="placed"):
    return {"objectTtlConfig": {"enabled": True, "deleteOn": start, "defaultTtl": seconds}}


@pytest.mark.parametrize(
    ("seconds", "words", "objects"),
    [
        (90, "90 seconds after", 10),
        (0, "0 seconds after", 10),
        (-3600, "1 hour before", 10),
        (7 * DAY, "7 days after", 3),
        (7 * DAY + 1, "604,801 seconds (about 7 days) after", 3),
    ],
)
def test_a_plan_gives_the_duration_and_the_objects_that_expire(seconds, words, objects):
    plan = Shop().plan(ORDER | ttl(seconds))

    assert plan.expiring_objects == objects
    assert plan.effects == (
        f"Each object expires {words} its date in placed. The server deletes {objects} stored objects at once.",
    )


@pytest.mark.parametrize(("change", "objects"), [(ttl(9 * DAY), 1), (ttl(20 * DAY, "paid"), 0)])
def test_a_shorter_duration_and_another_date_are_counted(change, objects):
    plan = Shop(**ttl(20 * DAY)).plan(ORDER | change)

    assert (plan.expiring_objects, len(plan.effects)) == (objects, 1)


@pytest.mark.parametrize("change", [ttl(30 * DAY), {"objectTtlConfig": {"enabled": False}}, {"description": "new"}])
def test_other_changes_count_nothing(change):
    shop = Shop(**ttl(20 * DAY))

    plan = shop.plan(ORDER | change)

    assert (plan.effects, shop.queries) == ((), 0)


def test_a_new_class_has_only_the_duration():
    plan = weaviate.Client(":memory:").schema.diff(ORDER | ttl(90 * DAY))

    assert plan.classes[0].effects == ("Each object expires 90 days after its date in placed.",)


def test_a_renamed_date_is_counted_under_its_old_name():
    wanted = {"class": "Order", "properties": [PLACED | {"name": "since"}]} | ttl(7 * DAY, "since")

    assert Shop().plan(wanted, rename={"Order.placed": "since"}).expiring_objects == 3


def test_nothing_expires_by_the_creation_time_of_a_copy():
    wanted = ORDER | ttl(60, "_creationTimeUnix") | {"invertedIndexConfig": {"indexTimestamps": True}}

    plan = Shop().plan(wanted, accept=["ttl"])

    assert plan.expiring_objects == 0
    assert "the time counts from its copy" in plan.effects[0]


def test_all_active_tenants_are_counted_and_the_others_stay_inactive():
    shop = Shop("a", "b", "z", **TENANTS)
    assert shop.plan(ORDER | ttl(7 * DAY)).expiring_objects == 9
    shop.client.schema.update_class_tenants("Order", [Tenant("z", TenantActivityStatus.COLD)])

    plan = shop.plan(ORDER | ttl(7 * DAY))

    assert plan.expiring_objects is None
    assert "at least 6 stored objects at once: the count leaves out 1 inactive tenant" in plan.effects[0]
    assert shop.client.schema.get_class_tenant("Order", "z").activity_status == "COLD"


@pytest.mark.parametrize(
    ("change", "reason"),
    [
        (ttl(60), "the count failed"),
        (ttl(60, "_lastUpdateTimeUnix"), "the class lacks indexTimestamps"),
        (ttl(10**15), "the duration is too long"),
    ],
)
def test_what_can_not_be_counted_is_unknown(change, reason):
    shop = Shop()
    shop.refusal = answer(403, {"error": [{"message": "forbidden"}]})

    plan = shop.plan(ORDER | change, repairs="too long" not in reason)

    assert plan.expiring_objects is None
    assert f"is unknown: {reason}" in plan.effects[0]


def test_apply_says_what_it_would_delete_and_goes_on_with_consent(recwarn):
    client = Shop().client

    with pytest.raises(MigrationError, match="90 seconds.*deletes 10 stored objects"):
        client.schema.apply(ORDER | ttl(90))
    assert "objectTtlConfig" not in client.schema.get("Order")
    client.schema.apply(ORDER | ttl(90), accept="expire")

    assert client.schema.get("Order")["objectTtlConfig"]["enabled"]
    assert not recwarn


def test_apply_needs_no_consent_if_nothing_expires(recwarn):
    Shop().client.schema.apply(ORDER | ttl(90 * DAY))

    assert not recwarn


def test_a_plan_counts_what_the_server_deletes_for_a_start_before_2001():
    indexed = {"invertedIndexConfig": {"indexTimestamps": True}}
    seconds = int((datetime.now(UTC) - datetime(1997, 1, 1, tzinfo=UTC)).total_seconds())

    plan = Shop(**indexed).plan(ORDER | indexed | ttl(seconds, "_creationTimeUnix"), repairs=False)

    assert plan.expiring_objects == 10


def test_a_duration_that_the_server_miscalculates_needs_consent_also_in_a_copy():
    wanted = ORDER | ttl(1000 * 365 * DAY, "_creationTimeUnix") | {"invertedIndexConfig": {"indexTimestamps": True}}

    (obstacle,) = Shop().plan(wanted, repairs=False, accept="ttl").obstacles

    assert obstacle.endswith("the duration is too long for the server's dates (Order.expire)")


# update_config


def follow_advice(client, error):
    wanted, accept = re.search(r"client\.schema\.apply\((.*), accept=(.*)\)$", str(error)).groups()
    client.schema.apply(ast.literal_eval(wanted), accept=ast.literal_eval(accept))


@pytest.mark.parametrize(
    ("settings", "change", "seconds"),
    [
        ({}, ttl(90), 90),
        ({}, ttl(np.int64(90)), 90),
        ({}, {"objectTTLConfig": {"enabled": True, "deleteOn": "placed", "defaultTTL": 90}}, 90),
        (ttl(20 * DAY), {"objectTtlConfig": {"defaultTtl": 90}}, 90),
        (ttl(20 * DAY, "paid"), ttl(90), 90),
        ({}, ttl(None), 0),
    ],
)
def test_update_config_refuses_to_delete_objects_and_its_advice_does_it(settings, change, seconds):
    client = Shop(**settings).client
    before = client.schema.get()

    with pytest.raises(ValueError, match="Order was not changed.*deletes 10 stored objects") as caught:
        client.schema.update_config("Order", change)
    assert client.schema.get() == before
    follow_advice(client, caught.value)

    assert ttl(seconds)["objectTtlConfig"].items() <= client.schema.get("Order")["objectTtlConfig"].items()


def test_the_advice_of_update_config_works_for_a_migrated_class_with_an_inactive_tenant():
    client = Shop("a", **TENANTS).client
    client.schema.apply({"class": "Order"}, drop=["Order.paid"])
    client.schema.update_class_tenants("Order", [Tenant("a", TenantActivityStatus.COLD)])

    with pytest.raises(ValueError, match="leaves out 1 inactive tenant") as caught:
        client.schema.update_config("Order", ttl(90))
    follow_advice(client, caught.value)

    assert client.schema.get("Order")["objectTtlConfig"]["defaultTtl"] == 90


def test_update_config_leaves_a_missing_index_to_the_error_of_the_server():
    with pytest.raises(UnexpectedStatusCodeException, match="indexTimestamps"):
        Shop().client.schema.update_config("Order", ttl(DAY, "_creationTimeUnix"))


@pytest.mark.parametrize(
    ("change", "requests"),
    [({"description": "new"}, 2), (ttl(30 * DAY), 2), ({"objectTtlConfig": {"enabled": False}}, 2), (ttl(15 * DAY), 3)],
)
def test_update_config_sends_one_count_more_only_for_a_shorter_duration(change, requests):
    shop = Shop(**ttl(20 * DAY))
    shop.client.query.aggregate("Order").with_meta_count().do()
    shop.exchanges.clear()

    shop.client.schema.update_config("Order", change)

    assert len(shop.exchanges) == requests
