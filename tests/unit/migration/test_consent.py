"""A change that harms stored objects is refused before any change, until `accept` has the words of the error."""

import asyncio
import json
import re
from datetime import UTC, datetime, timedelta

import pytest

import weaviate
from tests.support.definitions import ONE, TWO, typed
from tests.support.migrations import BEFORE_REFILL, Crash
from tests.support.stand_ins import ScriptedLocalMode, answer
from tests.support.tools import generated_module
from weaviate import Tenant, TenantActivityStatus
from weaviate.exceptions import MigrationError

DAY = 86_400
TIMESTAMPS = {"invertedIndexConfig": {"indexTimestamps": True}}
TENANTS = {"multiTenancyConfig": {"enabled": True}}
BY_CREATION = {"objectTtlConfig": {"enabled": True, "deleteOn": "_creationTimeUnix", "defaultTtl": DAY}}
RETYPED = {"properties": typed(units="number")}


def code(**settings):
    return {"properties": [{"name": "code", "dataType": ["text"], **settings}]}


def by_date(seconds):
    return {"objectTtlConfig": {"enabled": True, "deleteOn": "placed", "defaultTtl": seconds}}


def order(name="Order", **settings):
    properties = [*code(tokenization="field")["properties"], *typed(units="int", placed="date")]
    return {"class": name, "vectorizer": "none", "properties": properties, **settings}


class Shop(ScriptedLocalMode):
    """A server for orders. `refusals` maps a part of a request's target or body to its response, or to an error."""

    def __init__(self):
        super().__init__(vectorizer=lambda texts: [[len(text), 1.0] for text in texts])
        self.refusals = {}
        self.client = weaviate.Client(":memory:", transport=self)

    def script(self, request, send):
        text = f"{request.method} {request.target} {(request.content or b'').decode(errors='replace')}"
        refusal = next((each for part, each in self.refusals.items() if part in text), None)
        if refusal is Crash:
            self.refusals = {"": Crash}
            raise Crash
        return refusal or send(request)

    def fill(self, name="Order", tenant=None):
        placed = datetime.now(UTC) - timedelta(days=2)
        for uuid, text in [(ONE, "A-1"), (TWO, "1-A")]:
            values = {"code": text, "units": 2, "placed": placed}
            self.client.data_object.create(values, name, uuid, [7.0, 7.0], tenant=tenant)

    def with_orders(self, name="Order", **settings):
        self.client.schema.create_class(order(name, **settings))
        self.fill(name)
        return self.client

    def contents(self):
        schema = self.client.schema.get()
        return schema, [
            list(self.client.data_object.iterate(each["class"], include=["vector"])) for each in schema["classes"]
        ]


@pytest.fixture
def shop():
    return Shop()


def words_to_paste(text):
    return json.loads(re.search(r"If you mean that, pass accept=(\[.*\])$", str(text))[1])


HARMS = [
    ({}, by_date(30), "expire"),
    (by_date(30 * DAY), by_date(DAY), "expire"),
    ({}, {"vectorizer": "text2vec-openai"}, "vectors"),
    ({}, code(tokenization="word"), "filters"),
    ({}, code(textAnalyzer={"asciiFold": True}), "filters"),
    ({}, code(indexSearchable=False), "filters"),
    ({}, {"properties": typed(units="text")}, "filters"),
    ({}, {"vectorIndexConfig": {"skip": True}}, "filters"),
    (TIMESTAMPS, RETYPED, "times"),
    ({}, TIMESTAMPS, "times"),
    (BY_CREATION, RETYPED, "ttl"),
]


@pytest.mark.parametrize(("settings", "change", "word"), HARMS)
def test_a_harm_is_refused_before_any_change_and_the_words_of_the_error_allow_it(shop, settings, change, word):
    client = shop.with_orders(**settings)
    wanted = {"classes": [{"class": "Other"}, {"class": "Order", **change}]}
    before = shop.contents()

    with pytest.raises(MigrationError, match="^nothing was changed") as caught:
        client.schema.apply(wanted, confirm=lambda _: True)

    assert shop.contents() == before
    assert words_to_paste(caught.value) == words_to_paste(client.schema.diff(wanted)) == [f"Order.{word}"]
    assert client.schema.apply(wanted, accept=words_to_paste(caught.value))
    assert not client.schema.apply(wanted)


@pytest.mark.parametrize(("settings", "change"), [case[:2] for case in HARMS])
def test_an_empty_class_needs_no_consent(shop, settings, change):
    shop.client.schema.create_class(order(**settings))

    assert shop.client.schema.apply({"class": "Order", **change})
    assert not shop.client.schema.diff({"class": "Order", **change})


@pytest.mark.parametrize(
    ("settings", "change", "options"),
    [
        ({}, by_date(30 * DAY), {}),
        (by_date(3 * DAY), by_date(4 * DAY), {}),
        (TIMESTAMPS, BY_CREATION, {}),
        (TIMESTAMPS, {"invertedIndexConfig": {"indexTimestamps": False}}, {}),
        ({}, RETYPED, {}),
        ({}, {"properties": [{"name": "units", "dataType": ["int"], "indexRangeFilters": True}]}, {}),
        ({}, {"properties": [{"name": "units", "dataType": ["text"], "tokenization": "field"}]}, {}),
        ({}, code(indexFilterable=False), {}),
        (code(tokenization="word"), code(tokenization="field"), {}),
        (code(indexFilterable=False, indexSearchable=False), code(indexFilterable=True, tokenization="trigram"), {}),
        ({}, {"invertedIndexConfig": {"stopwords": {"additions": ["order"]}}}, {}),
        ({}, {}, {"drop": ["Order.code"]}),
        ({}, {"properties": typed(sku="text")}, {"rename": {"Order.code": "sku"}}),
    ],
)
def test_a_harmless_change_needs_no_consent(shop, settings, change, options):
    client = shop.with_orders(**settings)

    assert client.schema.apply({"class": "Order", **change}, **options)

    assert len(list(client.data_object.iterate("Order"))) == 2


def test_values_that_an_old_worker_wrote_under_a_former_name_move_without_consent(shop):
    client = shop.with_orders()
    wanted = {"class": "Order", "properties": typed(sku="text")}
    client.schema.property.create("Order", {"name": "sku", "dataType": ["text"], "tokenization": "lowercase"})

    client.schema.apply(wanted, rename={"Order.code": "sku"})

    assert client.data_object.get_by_id(ONE, class_name="Order")["properties"]["sku"] == "A-1"


def test_the_error_has_all_words_also_those_that_were_given(shop):
    shop.with_orders("Cache", **BY_CREATION)
    client = shop.with_orders(**TIMESTAMPS)
    wanted = {"classes": [{"class": "Cache", **RETYPED}, {"class": "Order", **code(tokenization="word")}]}

    with pytest.raises(MigrationError) as caught:
        client.schema.apply(wanted, accept=["writers", "Order.times"])

    assert words_to_paste(caught.value) == ["Cache.ttl", "Order.filters", "Order.times", "writers"]


def test_a_word_covers_only_its_class(shop):
    shop.with_orders("Cache", **BY_CREATION)
    client = shop.with_orders(**BY_CREATION)
    wanted = {"classes": [{"class": "Cache", **RETYPED}, {"class": "Order", **RETYPED}]}
    before = shop.contents()

    with pytest.raises(ValueError, match=r"needs Class\.ttl in place of 'ttl'.*Cache, Order"):
        client.schema.apply(wanted, accept="ttl")
    with pytest.raises(MigrationError, match=r"\(Order\.ttl\)"):
        client.schema.apply(wanted, accept="Cache.ttl")

    assert shop.contents() == before


@pytest.mark.parametrize("accept", ["times", "ttl", "order.times", iter(["Order.times"])])
def test_one_wanted_class_needs_no_name_and_ttl_covers_the_times(shop, accept):
    assert shop.with_orders(**TIMESTAMPS).schema.apply({"class": "Order", **RETYPED}, accept=accept)


@pytest.mark.parametrize(
    ("word", "text"),
    [
        ("Order.all", "accept takes replicas, writers, empty-rq, blank-text, far-date, no-expiry, Class.expire"),
        ("Order.writers", "'Order.writers' was given"),
        ("Ordr.times", "no class Ordr, it has Order"),
    ],
)
def test_a_word_without_a_meaning_is_an_error(shop, word, text):
    with pytest.raises(ValueError, match=text):
        shop.client.schema.diff(order(), accept=[word])


@pytest.mark.parametrize("accept", ["times", "Order.times", "Order_v2.times"])
def test_a_definition_from_the_server_takes_either_name_of_a_migrated_class(shop, accept):
    client = shop.with_orders()
    client.schema.apply({"class": "Order", **RETYPED})
    wanted = client.schema.get("Order")
    wanted["invertedIndexConfig"]["indexTimestamps"] = True

    assert client.schema.apply(wanted, accept=accept)


def test_the_plan_names_values_that_can_not_be_converted_beside_a_harm(shop):
    plan = shop.with_orders(**TIMESTAMPS).schema.diff({"class": "Order", "properties": typed(code="int")})

    assert "values have to be corrected" in plan.obstacles[1]
    assert words_to_paste(plan) == ["Order.times"]


# Classes that only look empty


def test_an_inactive_tenant_may_have_objects_and_stays_inactive(shop):
    client = shop.client
    client.schema.create_class(order(**TENANTS))
    client.schema.add_class_tenants("Order", ["ada", "bob"])
    shop.fill(tenant="bob")
    client.schema.update_class_tenants("Order", [Tenant("bob", TenantActivityStatus.COLD)])

    plan = client.schema.diff({"class": "Order", **code(tokenization="word"), **by_date(30)})

    assert words_to_paste(plan) == ["Order.expire", "Order.filters"]
    assert client.schema.get_class_tenant("Order", "bob").activity_status == "COLD"


def test_a_tenant_that_the_key_may_not_list_may_have_objects(shop):
    shop.client.schema.create_class(order(**TENANTS))
    permission = {"action": "read_tenants", "tenants": {"collection": "*", "tenant": "ada"}}
    own_info = {"username": "app", "roles": [{"name": "app", "permissions": [permission]}]}
    shop.refusals = {"/users/own-info": answer(200, own_info), "/authz/roles": answer(403, {})}

    assert words_to_paste(shop.client.schema.diff({"class": "Order", **by_date(30)})) == ["Order.expire"]


def test_a_class_that_the_key_may_not_read_may_have_objects(shop):
    client = shop.with_orders()
    forbidden = answer(403, {"error": [{"message": "forbidden"}]})
    shop.refusals = dict.fromkeys(["graphql", "grpc", "/objects"], forbidden)

    assert words_to_paste(client.schema.diff({"class": "Order", **by_date(30)})) == ["Order.expire"]


# Other callers


def test_typed_classes_need_consent_too_and_ensure_does_no_harm(shop, tmp_path):
    client = shop.with_orders()
    module = generated_module(tmp_path / "shop.py", {"classes": [order(**by_date(30))]})
    before = shop.contents()

    with pytest.warns(UserWarning, match="objectTtlConfig"):
        client.schema.ensure(module)
    with pytest.raises(MigrationError, match=r'accept=\["Order\.expire"\]'):
        client.schema.apply(module)

    assert shop.contents() == before


def test_the_async_client_needs_consent_too():
    async def change():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.schema.create_class(order())
            await client.data_object.create({"placed": "2020-01-01T00:00:00Z"}, "Order")
            with pytest.raises(ValueError, match="schema.apply"):
                await client.schema.update_config("Order", by_date(30))
            with pytest.raises(MigrationError, match=r"Order\.expire"):
                await client.schema.apply(order(**by_date(30)))
            return await client.schema.apply(order(**by_date(30)), accept="expire")

    assert asyncio.run(change())


# Interrupted migrations


def test_an_unfinished_copy_needs_consent_again_and_is_continued_with_it(shop):
    client = shop.with_orders()
    wanted = {"class": "Order", **code(tokenization="word")}
    client.schema.apply(wanted, accept="filters", switch=False)

    with pytest.raises(MigrationError, match="Order may be read-only") as caught:
        client.schema.apply(wanted)
    plan = client.schema.apply(wanted, accept=words_to_paste(caught.value))

    assert "continue the unfinished copy Order_v2" in str(plan)


def test_an_unfinished_copy_is_abandoned_without_consent(shop):
    client = shop.with_orders(**TIMESTAMPS)
    before = shop.contents()
    client.schema.apply({"class": "Order", **RETYPED}, accept="times", switch=False)

    client.schema.apply(order(**TIMESTAMPS))

    assert shop.contents() == before


def test_an_interrupted_switch_finishes_without_consent(shop):
    client = shop.with_orders(**BY_CREATION)
    wanted = {"class": "Order", "vectorizer": "text2vec-openai", **code(tokenization="word")}
    shop.refusals = {BEFORE_REFILL: Crash}
    with pytest.raises(Crash):
        client.schema.apply(wanted, alias=False, accept=["filters", "ttl", "vectors"])
    shop.refusals = {}

    client.schema.apply(wanted, alias=False)

    assert [each["class"] for each in client.schema.get()["classes"]] == ["Order"]
    assert len(list(client.data_object.iterate("Order"))) == 2
