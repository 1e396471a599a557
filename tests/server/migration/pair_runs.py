"""Migrate a drawn pair, and check the rule: `apply` ends with the wanted class and equal data, or deletes nothing."""

import time
from contextlib import suppress

from tests.server.migration.class_pairs import IDLE_TENANT, UNNAMED
from tests.server.migration.two_models import DIMENSIONS
from tests.support.copied_library import contents
from tests.support.definitions import classes_like, uid
from tests.support.servers import wait_until_writable
from weaviate import Tenant, TenantActivityStatus
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.migration.migration_plan import HARMS

FINISHED = "finished"

OBJECTS_ON_ONE_NODE = 3

EXPECTED_WARNINGS = "Weaviate returns or counts expired"


def check_migration(client, pair, count=OBJECTS_ON_ONE_NODE):
    """Return `FINISHED`, or the error with which `apply` refused. Raise `AssertionError` if it broke the rule.

    Each class or tenant gets `count` objects.
    """
    try:
        create_classes(client, pair)
        store_objects(client, pair, count)
        before = {each["class"]: stored_objects(client, each["class"]) for each in pair.stored}
        outcome = migrate(client, pair)
        for wanted in pair.wanted:
            check_class(client, pair, wanted, before[wanted["class"]], outcome)
        if outcome == FINISHED:
            assert len(classes_like(client, pair.prefix)) == len(pair.wanted), "a copy or a checkpoint is left"
        return outcome
    finally:
        for name in classes_like(client, pair.prefix):
            client.schema.delete_class(name)


# Arrange


def create_classes(client, pair):
    """Create the classes as users come by them: named vectors beside an unnamed one come later."""
    for definition in pair.stored:
        first = definition | {"properties": [item for item in definition["properties"] if not comes_later(item)]}
        later_vectors = first.pop("vectorConfig", None) if "vectorizer" in first else None
        client.schema.create_class(first)
        wait_until_node_has(client, definition["class"], "class")
        if later_vectors:
            add_vectors(client, definition["class"], later_vectors)
    for definition in pair.stored:
        for item in filter(comes_later, definition["properties"]):
            client.schema.property.create(definition["class"], item)
        if pair.tenants:
            client.schema.add_class_tenants(definition["class"], pair.tenants)


def add_vectors(client, name, vectors):
    client.schema.update_config(name, {"vectorConfig": vectors})
    wait_until_node_has(client, name, "vectorConfig")
    wait_until_writable(client, name)


def wait_until_node_has(client, name, key):
    """Wait until the client's node has a class with this key. It learns of a change after the cluster's leader."""
    give_up = time.monotonic() + 120
    while True:
        with suppress(UnexpectedStatusCodeException):  # the node does not know the class yet
            if client.rest.schema.objects_get(name, consistency=False).to_dict().get(key):
                return
        assert time.monotonic() < give_up, f"the node does not get the key {key} of {name}"
        time.sleep(0.01)


def comes_later(item):
    """Return True if a property needs another class, or may need the module of a named vector."""
    return item["name"] == "link" or "moduleConfig" in item


def store_objects(client, pair, count):
    """Store all objects twice, because a reference needs its target."""
    for is_linked in (False, True):
        objects = [
            draw_object(pair, definition, tenant, number, uid((number + 1) % count) if is_linked else None)
            for definition in pair.stored
            for tenant in pair.tenants or [None]
            for number in range(count)
        ]
        for result in client.rest.batch.objects_create(body={"objects": objects}, consistency_level="ALL"):
            assert not result.to_dict()["result"].get("errors"), result
    if pair.has_deleted_book:
        client.data_object.delete(uid(0), pair.book, consistency_level="ALL")


def draw_object(pair, definition, tenant, number, link_target):
    def vector():
        return [pair.random.randint(1, 9) / 8 for _ in range(DIMENSIONS)]

    values = {"title": f"volume {number} of {tenant}"}
    if definition["class"] == pair.book:
        values |= {"body": "tides", "pages": number, "due": "2090-01-01T00:00:00Z", "cover": {"color": "red"}}
    link = by_name(definition["properties"]).get("link")
    if link and link_target:
        values["link"] = [{"beacon": f"weaviate://localhost/{link['dataType'][0]}/{link_target}"}]
    item = {"class": definition["class"], "id": uid(number), "properties": values}
    if tenant:
        item["tenant"] = tenant
    if "vectorizer" in definition:
        item["vector"] = vector()
    if "vectorConfig" in definition:
        item["vectors"] = {name: vector() for name in definition["vectorConfig"]}
    return item


# Act


def migrate(client, pair):
    """Apply the wanted classes, in one run or two. Return `FINISHED` or the text of the error."""
    if pair.late_property:
        apply(client, pair, switch=False)
        client.schema.property.create(pair.book, pair.late_property)
    if pair.has_idle_tenant:
        for definition in pair.stored:
            client.schema.update_class_tenants(definition["class"], [Tenant(IDLE_TENANT, TenantActivityStatus.COLD)])
    return apply(client, pair, switch=True)


def apply(client, pair, *, switch):
    harms = [f"{each['class']}.{harm}" for each in pair.wanted for harm in HARMS]
    try:
        client.schema.apply(
            {"classes": pair.wanted},
            drop=pair.drops,
            alias=pair.may_use_alias,
            accept=["writers", *harms],
            switch=switch,
            confirm=lambda _: True,
            progress=False,
        )
    except (MigrationError, UnexpectedStatusCodeException) as error:
        return str(error)
    return FINISHED


# Assert


def check_class(client, pair, wanted, before, outcome):
    """Check one class. After an error, it has either its original objects, or is migrated in full."""
    name = wanted["class"]
    assert client.schema.exists(name), f"{name} is gone: {outcome}"
    after = stored_objects(client, name)
    definition = client.schema.get(name)
    is_replaced = definition["invertedIndexConfig"].get("indexNullState")
    if outcome != FINISHED and not is_replaced:
        assert after == before, f"{name} has lost data: {outcome}"
        return
    replaced = pair.replaced_vectors if name == pair.book else set()
    assert without_vectors(after, replaced) == without_vectors(before, replaced), f"{name} has other data: {outcome}"
    check_settings(wanted | {"class": definition["class"]}, definition, name)
    assert set(definition.get("vectorConfig", ())) == set(wanted.get("vectorConfig", ())), f"{name} has other vectors"
    if name == pair.book and pair.late_property:
        assert "late" in by_name(definition["properties"]), "the late property is gone"


def stored_objects(client, name):
    """Return the properties and the vectors of each object of a class, by its tenant and uuid."""
    found = contents(client, [name])
    del found[name]
    found.pop((name, "tenants"), None)
    return {
        (tenant, uuid): (item["properties"], {UNNAMED: item.get("vector")} | item.get("vectors", {}))
        for (_, tenant, uuid), item in found.items()
    }


def without_vectors(objects, names):
    return {
        key: (properties, {name: vectors[name] for name in vectors.keys() - names})
        for key, (properties, vectors) in objects.items()
    }


def check_settings(wanted, stored, path):
    """Check that a stored definition has every wanted setting. The server adds defaults, and may sort properties."""
    if isinstance(wanted, dict):
        for key, value in wanted.items():
            assert key in stored, f"{path} lacks {key}"
            check_settings(value, stored[key], f"{path}.{key}")
    elif isinstance(wanted, list) and isinstance(wanted[0], dict):
        check_settings(by_name(wanted), by_name(stored), path)
    else:
        assert stored == wanted, f"{path} is {stored}, not {wanted}"


def by_name(properties):
    return {item["name"]: item for item in properties}
