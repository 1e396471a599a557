"""A change that harms stored objects is refused before any change, until `accept` has the words of the error."""

import asyncio
import json
import re
from datetime import UTC, datetime, timedelta

import pytest

import weaviate
from tests.support.cluster import CLASS, ClusterNode
from tests.support.definitions import ONE, TWO, prop, typed
from tests.support.migrations import BEFORE_REFILL, Crash
from tests.support.server_versions import VersionStandIn
from tests.support.stand_ins import URL, ScriptedLocalMode, answer, disguised
from tests.support.tools import generated_module
from weaviate import Tenant, TenantActivityStatus
from weaviate.exceptions import MigrationError, WeaviateBaseError

DAY = 86_400
TIMESTAMPS = {"invertedIndexConfig": {"indexTimestamps": True}}
TENANTS = {"multiTenancyConfig": {"enabled": True}}
BY_CREATION = {"objectTtlConfig": {"enabled": True, "deleteOn": "_creationTimeUnix", "defaultTtl": DAY}}
RETYPED = {"properties": typed(units="number")}
SKIP = {"vectorIndexConfig": {"skip": True}}
FORBIDDEN = answer(403, {"error": [{"message": "forbidden"}]})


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

    def let_list_tenants(self, pattern):
        permission = {"action": "read_tenants", "tenants": {"collection": "Order", "tenant": pattern}}
        own_info = {"username": "app", "roles": [{"name": "app", "permissions": [permission]}]}
        self.refusals = {"/users/own-info": answer(200, own_info), "/authz/roles": answer(403, {})}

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
    ({}, SKIP, "filters"),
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


@pytest.mark.parametrize("accept", ["times", "ttl", "order.times", ["Order.times"]])
def test_one_wanted_class_needs_no_name_and_ttl_covers_the_times(shop, accept):
    accept = accept if isinstance(accept, str) else iter(accept)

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


def test_the_plan_keeps_its_other_effects_and_says_what_the_accepted_harms_do(shop):
    wanted = {"class": "Order", **code(tokenization="word", textAnalyzer={"asciiFold": True})}
    client = shop.with_orders(**BY_CREATION)

    (refused,), (accepted,) = (client.schema.diff(wanted, accept=words).classes for words in ([], ["filters", "ttl"]))

    harm = (
        "filters and deletes compare code by its tokens (word), and can match other objects; "
        "filters and deletes ignore the accents in code, and can match more objects"
    )
    assert refused.obstacles[0] == f"{harm} (Order.filters)"
    assert refused.obstacles[1].startswith("the time to live (TTL) counts from _creationTimeUnix, which a copy sets")
    assert refused.effects
    assert accepted.effects == (
        *refused.effects,
        f"After the change, {harm}.",
        "The time to live (TTL) of each object starts again.",
    )


@pytest.mark.parametrize(
    ("settings", "change", "options", "words"),
    [
        ({}, {"properties": typed(units="text")}, {"drop": ["Order.code"]}, ["filters"]),
        (
            {},
            {"properties": [prop("sku", "text", tokenization="word")]},
            {"rename": {"Order.code": "sku"}},
            ["filters"],
        ),
        (code(tokenization="word"), RETYPED, {}, []),
        (code(textAnalyzer={"asciiFold": True}), {"description": "new"}, {}, []),
        (code(indexSearchable=False), {"description": "new"}, {}, []),
        (code(tokenization="field", indexSearchable=False), code(tokenization="word", indexFilterable=False), {}, []),
        (SKIP, {"description": "new"}, {}, []),
        ({}, {"vectorizer": "text2vec-openai"}, {"keep_old": True}, []),
    ],
)
def test_only_what_changes_for_stored_objects_needs_consent(shop, settings, change, options, words):
    plan = shop.with_orders(**settings).schema.diff({"class": "Order", **change}, **options)

    assert plan.classes[0].unaccepted == tuple(f"Order.{word}" for word in words)


def test_consent_to_an_expiry_adds_no_effect(shop):
    client, wanted = shop.with_orders(), {"class": "Order", **by_date(30)}

    assert (
        client.schema.diff(wanted, accept="expire").classes[0].effects == client.schema.diff(wanted).classes[0].effects
    )


def test_a_number_that_becomes_a_text_is_split_into_words(shop):
    (obstacle,) = shop.with_orders().schema.diff({"class": "Order", "properties": typed(units="text")}).obstacles

    assert "compare units by its tokens (word)" in obstacle


def test_a_backup_saves_the_vectors_that_a_vectorizer_replaces(shop, tmp_path):
    wanted = {"class": "Order", "vectorizer": "text2vec-openai"}

    assert shop.with_orders().schema.apply(wanted, backup=tmp_path / "orders.jsonl")


# Named vectors


def vectors(**skips):
    own = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
    return {"vectorConfig": {name: own | {"vectorIndexConfig": {"skip": skip}} for name, skip in skips.items()}}


@pytest.fixture
def named(shop):
    """A client whose class has two named vectors, and an object."""
    shop.client.schema.create_class({"class": "Order", **vectors(cover=False, plot=False)})
    shop.client.data_object.create({}, "Order", vector={"cover": [1, 2], "plot": [3, 4]})
    return shop.client


def test_a_stored_vector_needs_consent_to_lose_its_index_under_any_name_and_a_new_one_does_not(named):
    renamed = named.schema.diff({"class": "Order", **vectors(story=True)}, rename={"Order.plot": "story"})
    added = named.schema.diff({"class": "Order", **vectors(story=True)})

    assert renamed.obstacles == ("Order: searches can't use the vector story, which has no index (Order.filters)",)
    assert not added.obstacles


def test_a_vector_that_is_computed_anew_needs_consent_to_lose_its_index(named):
    computed = {"vectorizer": {"text2vec-openai": {}}, **SKIP}

    plan = named.schema.diff({"class": "Order", "vectorConfig": {"plot": computed}}, accept="vectors")

    assert words_to_paste(plan) == ["Order.filters", "Order.vectors"]


def test_the_refusal_names_each_vector_that_a_vectorizer_replaces(named):
    computed = dict.fromkeys(["cover", "plot"], {"vectorizer": {"text2vec-openai": {}}})

    (obstacle,) = named.schema.diff({"class": "Order", "vectorConfig": computed}).obstacles

    assert "the values that you stored in the vector cover and the vector plot are discarded" in obstacle


def test_update_config_changes_skip_of_no_stored_vector(named):
    before = named.schema.get()

    with pytest.raises(
        ValueError, match=r'^Order was not changed.* the vector plot .*, and accept=\["Order.filters"]$'
    ):
        named.schema.update_config("Order", vectors(plot=True))

    assert named.schema.get() == before


def test_update_config_adds_a_vector_without_an_index(named):
    named.schema.update_config("Order", vectors(story=True))

    assert named.schema.get("Order")["vectorConfig"]["story"]["vectorIndexConfig"]["skip"]


def test_update_config_gives_no_index_to_stored_objects(shop):
    client = shop.with_orders(**SKIP)

    with pytest.raises(ValueError, match=r"which copies the class$"):
        client.schema.update_config("Order", {"vectorIndexConfig": {"skip": False}})


# Nested texts


def details(tokenization, name="code", **more):
    nested = [*typed(note="text", size="int"), prop(name, "text", tokenization=tokenization, **more)]
    return {"class": "Part", "properties": [prop("details", "object", nestedProperties=nested)]}


class Parts(ScriptedLocalMode):
    """A server of `version` with one part. `nested_filters` is its response to a filter on `details.code`."""

    def __init__(self, nested_filters=None, version="1.38.0"):
        self.nested_filters, self.release = nested_filters, VersionStandIn(version)
        super().__init__()
        config = weaviate.Config(query_api="graphql")
        self.client = weaviate.Client(URL, transport=self, additional_config=config).with_options(retry=False)
        self.client.schema.create_class(details("field"))
        self.client.data_object.create({"details": {"code": "A-1"}}, "Part")

    def script(self, request, send):
        is_nested = request.target == "/v1/graphql" and b"details.code" in request.content
        return (is_nested and self.nested_filters) or self.release.answer(request, send)


COUNTED = answer(200, {"data": {"Aggregate": {"Part": [{"meta": {"count": 0}}]}}})


@pytest.mark.parametrize(
    ("response", "version", "words"),
    [
        (COUNTED, "1.38.0", ("Part.filters",)),
        (FORBIDDEN, "1.38.0", ("Part.filters",)),
        (None, "1.38.0", ()),
        (FORBIDDEN, "1.37.14", ()),
    ],
    ids=["has them", "does not say", "lacks them", "too old"],
)
def test_a_nested_tokenization_needs_consent_if_the_server_may_have_nested_filters(response, version, words):
    assert Parts(response, version).client.schema.diff(details("word")).classes[0].unaccepted == words


def test_the_refusal_names_each_change_of_a_text_and_of_a_renamed_nested_text():
    client = Parts(COUNTED).client
    client.schema.property.create("Part", prop("title", "text", tokenization="field"))
    wanted = details("word", "sku", textAnalyzer={"asciiFold": True})
    del wanted["properties"][0]["nestedProperties"][0]
    wanted["properties"].append(prop("title", "text", tokenization="word"))

    plan = client.schema.diff(wanted, rename={"Part.details.code": "sku"}, drop=["Part.details.note"])

    assert plan.classes[0].obstacles == (
        "filters and deletes compare title by its tokens (word), and can match other objects; "
        "filters and deletes compare details.code by its tokens (word), and can match other objects; "
        "filters and deletes ignore the accents in details.code, and can match more objects (Part.filters)",
    )


def test_a_nested_text_that_becomes_a_number_needs_no_consent():
    wanted = {"class": "Part", "properties": [prop("details", "object", nestedProperties=typed(code="int"))]}

    assert Parts(COUNTED).client.schema.diff(wanted).classes[0].unaccepted == ()


def test_an_outage_is_no_reason_to_ask_for_consent_to_a_nested_tokenization():
    with pytest.raises(WeaviateBaseError, match="503"):
        Parts(answer(503)).client.schema.diff(details("word"))


# Classes that only look empty


@pytest.mark.parametrize("change", [SKIP, by_date(30)])
def test_each_active_tenant_is_read(shop, change):
    client = shop.client
    for name in "Empty", "Order":
        client.schema.create_class(order(name, **TENANTS))
        client.schema.add_class_tenants(name, ["ada", "bob"])
    shop.fill(tenant="bob")
    shop.refusals = {"/v1/graphql": FORBIDDEN, "grpc": FORBIDDEN}

    client.schema.update_config("Empty", change)
    with pytest.raises(ValueError, match="Order was not changed"):
        client.schema.update_config("Order", change)


@pytest.mark.parametrize(("change", "word"), [(by_date(30), "expire"), (code(tokenization="word"), "filters")])
def test_a_count_of_objects_wins_over_an_empty_list(shop, change, word):
    client = shop.with_orders()
    shop.refusals = {"GET /v1/objects?": answer(200, {"objects": []})}

    assert words_to_paste(client.schema.diff({"class": "Order", **change})) == [f"Order.{word}"]


def test_a_change_without_a_harm_lists_no_objects(shop):
    client = shop.with_orders()
    shop.requests.clear()

    assert client.schema.diff({"class": "Order", "description": "new"})

    assert not [request for request in shop.requests if request.target.startswith("/v1/objects")]


@pytest.mark.parametrize(("settings", "tenants"), [({}, "ada"), (TENANTS, "*")])
def test_a_key_that_sees_all_of_an_empty_class_needs_no_consent(shop, settings, tenants):
    shop.client.schema.create_class(order(**settings))
    shop.let_list_tenants(tenants)

    shop.client.schema.update_config("Order", SKIP)

    assert shop.client.schema.get("Order")["vectorIndexConfig"]["skip"]


class RealNode(ClusterNode):
    """A node that the client does not take for local mode, where it checks no shards."""

    version = "1.39.0"  # later servers skip no shard

    def script(self, request, send):
        return disguised(super().script(request, send))


def test_a_shard_that_is_away_may_have_objects():
    node = RealNode(production_schema=True)
    node.own.ask("POST", "/schema", order(CLASS, shardingConfig={"desiredCount": 3}))
    node.own.put(ONE, {"code": "A-1"}, [1, 2])
    node.lose_shard([ONE], refusals=100)
    client = weaviate.Client(URL, transport=node).with_options(retry=False)

    with pytest.raises(WeaviateBaseError, match="shard"):
        client.schema.update_config(CLASS, SKIP)

    assert not client.schema.get(CLASS)["vectorIndexConfig"]["skip"]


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
    shop.let_list_tenants("ada")

    assert words_to_paste(shop.client.schema.diff({"class": "Order", **by_date(30)})) == ["Order.expire"]
    for change in SKIP, by_date(30):
        with pytest.raises(ValueError, match="Order was not changed"):
            shop.client.schema.update_config("Order", change)


def test_a_class_that_the_key_may_not_read_may_have_objects(shop):
    client = shop.with_orders()
    shop.refusals = dict.fromkeys(["graphql", "grpc", "/objects"], FORBIDDEN)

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
