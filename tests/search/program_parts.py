"""The functions that drawn programs call. A printed program includes the source of those that it needs."""

import contextlib
import datetime
import functools
import json
import time
import unittest.mock
import uuid


def uid(number):
    return str(uuid.uuid5(uuid.NAMESPACE_DNS, str(number)))


def vector(number):
    return [1.0, number * 37 % 101 / 101]


def write(client, name, tenant, rows, spell=str.lower):
    """Store objects by a plain REST batch."""
    objects = [
        {"class": name, "id": spell(uid(row["n"])), "vector": vector(row["n"]), "properties": row} for row in rows
    ]
    if tenant:
        objects = [each | {"tenant": tenant} for each in objects]
    for item in client.rest.batch.objects_create(body={"objects": objects}):
        assert not item.result.errors, item.result.errors


def patch(client, name, tenant, rows):
    for row in rows:
        if client.data_object.exists(uid(row["n"]), name, tenant=tenant):
            client.data_object.update(row, name, uid(row["n"]), tenant=tenant)


def remove(client, name, tenant, numbers):
    for number in numbers:
        if client.data_object.exists(uid(number), name, tenant=tenant):
            client.data_object.delete(uid(number), name, tenant=tenant)


def add_index(client, name, changed):
    definition = client.schema.get(name)
    for item in definition["properties"]:
        if item["name"] == changed["name"]:
            item.update(changed)
    client.schema.apply({"classes": [definition]}, alias=False, accept=["ttl"])


def build_index(client, name, changed):
    """Add an index in place, also where `schema.apply` would copy the class."""
    (setting,) = changed.keys() - {"name"}
    index = "filterable" if setting == "indexFilterable" else "rangeFilters"
    client.rest.schema.objects_index_upsert(name, changed["name"], index, body={})
    for _ in range(300):
        (item,) = (each for each in client.schema.get(name)["properties"] if each["name"] == changed["name"])
        report = client.rest.schema.objects_indexes_get(name).to_dict()
        statuses = {each["status"] for prop in report["properties"] for each in prop.get("indexes") or ()}
        if item[setting] and statuses == {"ready"}:
            return
        time.sleep(0.2)
    raise AssertionError(f"the index is not ready: {report}")


def reload_tenant(client, name, tenant):
    for status in ("COLD", "HOT"):
        client.rest.schema.tenants_update(name, body=[{"name": tenant, "activityStatus": status}])


def set_shard(client, name, tenant, status):
    shard = tenant or min(each["name"] for each in client.schema.get_class_shards(name))
    client.schema.update_class_shard(name, status, shard)


def wait_for_vectors(client, name):
    """Wait until an index that is filled in the background has all vectors."""
    for _ in range(600):
        shards = client.schema.get_class_shards(name)  # only 1.24 fills `vectorQueueSize`
        if not any(shard.get("vectorQueueSize") or shard.get("status") == "INDEXING" for shard in shards):
            return
        time.sleep(0.05)
    raise AssertionError("the vector index is not filled")


def lowered(thresholds):
    """Give the client's thresholds other values, until the result is closed."""
    stack = contextlib.ExitStack()
    for name, value in thresholds.items():
        stack.enter_context(unittest.mock.patch(name, value))
    return stack


def without_definitions():
    """Refuse the workarounds the class definition, as a server does for a role that lacks read_collections."""
    from weaviate._server.catalog import Catalog
    from weaviate.connect.transport import Response
    from weaviate.exceptions import UnexpectedStatusCodeException

    def find_class(*_, **__):
        yield from ()
        raise UnexpectedStatusCodeException("Get class", Response(403))

    def keep(catalog, key, *entry, keep=Catalog.keep, **options):
        if not isinstance(key, str):  # an iteration still reads the class, which such a role would never have cached
            keep(catalog, key, *entry, **options)

    refused = {f"weaviate.{name}.find_class": find_class for name in ("_query.look_ups", "_server.hidden_expiry")}
    return lowered(refused | {"weaviate._server.catalog.Catalog.keep": keep})


def wait_for_flush():
    """The server needs PERSISTENCE_MEMTABLES_FLUSH_DIRTY_AFTER_SECONDS=1."""
    time.sleep(3)


def restart():
    input("Restart the server, then press Enter: ")


def expire_up_to(admin, client, name, border):
    """Set the duration so that the objects from before the time `border` have expired, but none written 6 s later."""
    # The client may lag a second behind the server's clock. A case that is being shrunk may have lost its wait.
    seconds = max(int(time.time() - border - 1.5), 0)
    admin.schema.apply({"class": name, "objectTtlConfig": {"defaultTtl": seconds}}, accept="expire")
    client._connection.apis.caches.saw_schema_change()  # it would go on with the duration in its cache for a minute


def tenant_key(admin, name):
    """Return a key for the definition of a class and the objects of its tenant "shop"."""
    from weaviate import AuthApiKey
    from weaviate.rbac import Permissions

    user = f"shop{uuid.uuid4().hex}"
    objects = Permissions.data(name, tenant="shop", create=True, read=True, update=True, delete=True)
    tenant = Permissions.tenants(name, tenant="shop", create=True, read=True)  # for autoTenantCreation
    admin.roles.create(user, [Permissions.classes(name, read=True, update=True), tenant, objects])
    key = admin.users.create(user)
    admin.users.assign_roles(user, user)
    return AuthApiKey(key)


@functools.lru_cache(64)
def generated_class(definition, *required):
    from weaviate_codegen.classes.module import module
    from weaviate_codegen.classes.required import with_required
    from weaviate_codegen.classes.schema import read_schema

    (item,) = classes = with_required(read_schema({"classes": [json.loads(definition)]}, {}), required)
    variables = {"__name__": "drawn"}
    exec(module(classes), variables)
    return variables[item.identifier]


def typed_class(client, name):
    """Return the class of a module that is generated from the server's definition."""
    return generated_class(json.dumps(client.schema.get(name)))


def typed_properties(model, names):
    from weaviate.classes.record import properties_of

    return [getattr(model, properties_of(model)[name].attribute) for name in names]


def stored_form(item):
    """Return a typed object in the form of the REST API."""
    properties = {name: value for name, value in item.to_dict().items() if name != "_additional"}
    return {"id": str(item.uuid), "properties": properties}


def key_of(client, name, tenant, row, key):
    """Return a property of a query's row. GraphQL has null for an integer beyond 32 bits, so REST reads that."""
    if row[key] is None:
        row = client.data_object.get_by_id(row["_additional"]["id"], class_name=name, tenant=tenant)["properties"]
    return row.get(key)


def count_ties(keys, bound):
    """Count the numbers or dates that equal a bound."""
    parse = datetime.datetime.fromisoformat if isinstance(bound, str) else float
    return sum(parse(key) == parse(bound) for key in keys)


def rows_of(answer):
    if answer.get("errors"):
        raise RuntimeError(answer["errors"][0]["message"])
    (by_class,) = answer["data"].values()
    (rows,) = by_class.values()
    return rows


def built(client, query):
    return rows_of(query.do())


def typed(_client, query):
    return [row.to_dict() for row in query.do()]


def raw(client, query):
    return rows_of(client.query.raw(query.build()))


def plain(client, query):
    return rows_of(client.rest.graphql.post(body={"query": query.build()}).to_dict())
