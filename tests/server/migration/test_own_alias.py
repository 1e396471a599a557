"""After `schema.apply` has made a name an alias, programs use that name as before."""

from uuid import uuid4

import pytest

import weaviate
from tests.support.definitions import ONE, classes_like, stored, typed
from tests.support.servers import NEWEST, wait_until_writable
from weaviate import Tenant, TenantActivityStatus

pytestmark = pytest.mark.since("1.32")


@pytest.fixture
def article(client, name):
    client.schema.create_class({"class": name, "properties": typed(words="text")})
    client.data_object.create({"words": "7"}, name, ONE)
    client.schema.apply({"class": name, "properties": typed(words="int")})
    assert classes_like(client, name) == [f"{name}_v2"]
    return name


@pytest.mark.not_for("reopened", reason="a file forgets that it is read-only")
def test_the_class_is_found_changed_deleted_and_created_again(client, article):
    schema = client.schema

    schema.property.create(article, {"name": "pages", "dataType": ["int"]})
    schema.update_config(article, {"invertedIndexConfig": {"bm25": {"b": 0.5}, "stopwords": {"removals": ["a"]}}})
    wait_until_writable(client, article)
    schema.update_class_shard(article, "READONLY")

    assert schema.contains({"class": article, "properties": typed(words="int", pages="int")})
    assert schema.get(article)["invertedIndexConfig"]["bm25"]["b"] == 0.5
    assert [shard["status"] for shard in schema.get_class_shards(article)] == ["READONLY"]
    schema.delete_class(article)
    schema.create_class({"class": article})
    assert classes_like(client, article) == [article]


def test_an_alias_of_the_user_is_not_deleted_through_even_after_it_was_moved(client, name):
    client.schema.create_class({"class": f"{name}_v2"})
    client.rest.aliases.create(body={"alias": name, "class": f"{name}_v2"})
    client.schema.apply({"class": name, "vectorIndexType": "flat"})

    with pytest.raises(ValueError, match=f"nothing was deleted: {name} is an alias of the class {name}_v3"):
        client.schema.delete_class(name)

    assert client.schema.get(name)["class"] == f"{name}_v3"


def test_a_cleanup_may_delete_a_class_and_then_the_name_of_its_alias(client, name):
    client.schema.create_class({"class": f"{name}_v2"})
    client.rest.aliases.create(body={"alias": name, "class": f"{name}_v2"})

    client.schema.delete_class(f"{name}_v2")
    client.schema.delete_class(name)

    assert not client.schema.exists(name)


def test_no_tenant_is_removed_and_no_time_to_live_is_set_through_an_alias_of_the_user(client, name):
    client.schema.create_class({"class": f"{name}_v2", "multiTenancyConfig": {"enabled": True}})
    client.rest.aliases.create(body={"alias": name, "class": f"{name}_v2"})
    client.schema.add_class_tenants(name, ["a"])
    ttl = {"enabled": True, "deleteOn": "_creationTimeUnix", "defaultTtl": 60}

    with pytest.raises(weaviate.UnexpectedStatusCodeException, match=f"nothing is deleted through it: use {name}_v2"):
        client.schema.remove_class_tenants(name, ["a"])
    with pytest.raises(weaviate.UnexpectedStatusCodeException, match=f"nothing is deleted through it: use {name}_v2"):
        client.with_options(accept=["no-expiry"]).schema.update_config(name, {"objectTtlConfig": ttl})

    assert client.schema.get_class_tenants(name) == [Tenant("a")]
    assert not client.schema.get(name).get("objectTtlConfig", {}).get("enabled")


def test_tenants_are_added_changed_and_removed(client, name):
    client.schema.create_class({"class": name, "multiTenancyConfig": {"enabled": True}})
    client.schema.apply({"class": name, "vectorIndexType": "flat"})

    client.schema.add_class_tenants(name, [Tenant("a"), Tenant("b")])
    client.schema.update_class_tenants(name, [Tenant("a", TenantActivityStatus.COLD)])
    client.schema.remove_class_tenants(name, ["b"])

    assert client.schema.get_class_tenants(name) == [Tenant("a", TenantActivityStatus.COLD)]


def test_an_edited_definition_moves_the_alias_and_no_alias_ends_it(client, article):
    wanted = client.schema.get(article)
    wanted["properties"][0]["dataType"] = ["number"]

    client.schema.apply(wanted)
    assert (classes_like(client, article), client.schema.exists(f"{article}_v2")) == ([f"{article}_v3"], False)
    client.schema.apply(wanted, alias=False)

    assert classes_like(client, article) == [article]
    assert not client.schema.get(article)["invertedIndexConfig"]["stopwords"]["removals"]
    assert stored(client, article) == {ONE: {"words": 7}}


def test_backups_from_before_and_after_the_change_are_restored(client, name):
    before, after, without = (uuid4().hex for _ in range(3))
    client.schema.create_class({"class": f"{name}Other"})
    client.data_object.create({"words": "7"}, name, ONE)
    client.backup.create(before, "filesystem", name, wait_for_completion=True)
    client.schema.apply({"class": name, "properties": typed(words="int")})

    client.backup.create(after, "filesystem", name, wait_for_completion=True)
    others = client.backup.create(without, "filesystem", exclude_classes=name, wait_for_completion=True)["classes"]

    assert [each for each in others if each.startswith(name)] == [f"{name}Other"]
    for backup, words in {after: 7, before: "7"}.items():
        client.schema.delete_class(name)
        client.backup.restore(backup, "filesystem", name, wait_for_completion=True)
        assert stored(client, name) == {ONE: {"words": words}}


def test_graphql_filters_work(server):
    where = '(where: {path: ["words"], operator: Equal, valueInt: 7})'
    text = f"""{{Get {{a: Aliased{where} {{words}} b: Aliased {{words}} ...More}}
        Aggregate {{Aliased{where} {{meta {{count}}}}}}}} fragment More on GetObjectsObj {{Aliased{where} {{words}}}}"""
    with weaviate.Client(server(NEWEST).url, additional_config=weaviate.Config(query_api="graphql")) as client:
        client.data_object.create({"words": "7"}, "Aliased")
        client.schema.apply({"class": "Aliased", "properties": typed(words="int")})

        answer = client.query.raw(text)

        client.schema.delete_class("Aliased")
    rows = {key: [{"words": 7}] for key in ("a", "b", "Aliased")}
    assert answer == {"data": {"Get": rows, "Aggregate": {"Aliased": [{"meta": {"count": 1}}]}}}
