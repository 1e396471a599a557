"""The calls that take the name of a class, and that the conditions table lacks."""

from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from gql import gql

import weaviate
from tests.server.by_alias.memos import MEMO, definition
from tests.support.cluster import CLASS
from tests.support.definitions import prop
from tests.support.servers import wait_until_writable
from tests.unit.conditions.calls import ADDED, BOTH, FIRST, LINKED, Call, deleted, hits, in_block
from tests.unit.conditions.faults import BEFORE, NEW, ONE, TWO, Stored, embedding
from weaviate import Shard, Tenant, TenantActivityStatus
from weaviate.cli.command_line import main
from weaviate.exceptions import UnexpectedStatusCodeException


def status_of(call, *arguments):
    """Return the status with which the server refuses a call, or None."""
    try:
        call(*arguments)
    except UnexpectedStatusCodeException as error:
        return error.status_code
    return None


# Objects


def listed(c, **options):
    return c.titles(c.data_object.get(class_name=c.name, with_vector=True, limit=1, **options))


def add_reference_by_uuid(c, batch):
    with pytest.warns(DeprecationWarning, match="Without to_object_class_name"):
        batch.add_reference(TWO, c.name, "next", ONE)


LINKED_ROW = {"id": TWO, "title": "Waves", "next": [{"beacon": f"weaviate://localhost/{CLASS}/{ONE}"}]}

OBJECTS = {
    "get:after": Call(lambda c: listed(c, after=ONE), ["Waves"]),
    "get:after_last": Call(lambda c: listed(c, after=NEW), []),
    "get:sort": Call(lambda c: listed(c, offset=1, sort={"properties": ["number"], "order_asc": False}), ["Tides"]),
    "get_by_id:missing": Call(lambda c: c.data_object.get_by_id(NEW, class_name=c.name)),
    "get_by_id:node": Call(lambda c: c.titles(c.data_object.get_by_id(ONE, None, True, c.name, "node1")), ["Tides"]),
    "update:none": Call(
        lambda c: c.client.with_options(accept=["stale-vector"]).data_object.update({"title": None}, c.name, TWO),
        stores=BEFORE | {TWO: Stored("")},
    ),
    "update:missing": Call(lambda c: status_of(c.data_object.update, c.values(), c.name, NEW), 404),
    "delete:missing": Call(lambda c: c.data_object.delete(NEW, c.name)),
    "iterate:ALL": Call(lambda c: len([*c.data_object.iterate(c.name, consistency_level="ALL")]), 2),
    "export:parallel": Call(
        lambda c: c.titles(c.data_object.export(c.name, vectors=True, parallel=2).to_dicts()), BOTH
    ),
    "add_reference:by_uuid": Call(lambda c: in_block(c, add_reference_by_uuid), stores=LINKED),
    "import_objects:reference": Call(
        lambda c: c.batch.import_objects([LINKED_ROW], MEMO, if_exists="replace").stored, 1, LINKED
    ),
    "update_objects:reference": Call(lambda c: c.batch.update_objects(MEMO, [LINKED_ROW]).updated, 1, LINKED),
    "delete_objects:dry_run": Call(lambda c: deleted(c, dry_run=True), 0),
}


# Queries

LEADS_TO_WAVES = {"path": ["next", CLASS, "title"], "operator": "Equal", "valueText": "Waves"}
BY_NUMBER = {"path": ["number"], "order": "asc"}
HAS_TITLE = {"path": ["title"], "operator": "IsNull", "valueBoolean": False}


def titles(c):
    return c.query.get(c.name, ["title"])


def finds(title, narrow):
    """Return the call of a query whose first result has this title."""
    return Call(lambda c: hits(c, narrow(titles(c)).with_limit(1).do()), [title])


def targets(c):
    query = c.query.get(c.name, f"next {{ ... on {CLASS} {{ title }} }}")
    return hits(c, query.with_where(FIRST).do())


def two_queries(c):
    queries = [titles(c).with_where(FIRST).with_alias("first"), titles(c).with_alias("every")]
    return {name: hits(c, found) for name, found in c.query.multi_get(queries).do()["data"]["Get"].items()}


def aggregates(group, narrow):
    """Return the call of an aggregate that has only this group."""
    return Call(lambda c: narrow(c.query.aggregate(c.name)).do(), {"data": {"Aggregate": {MEMO: [group]}}})


def in_session(c, **options):
    tenant = f'tenant: "{c.tenant}"' if c.tenant else ""
    arguments = f'{tenant} where: {{path: ["number"], operator: Equal, valueInt: 1}}'
    with c.graphql.session(**options) as session:
        return session.execute(gql(f"{{ Get {{ {c.name}({arguments}) {{ title }} }} }}"))


QUERIES = {
    "query:where": finds("Tides", lambda query: query.with_where(FIRST)),
    "query:path": finds("Tides", lambda query: query.with_where(LEADS_TO_WAVES)),
    "query:null": finds("Tides", lambda query: query.with_where(HAS_TITLE).with_sort(BY_NUMBER)),
    "query:sort": finds("Waves", lambda query: query.with_sort(BY_NUMBER | {"order": "desc"})),
    "query:after": finds("Waves", lambda query: query.with_after(ONE)),
    "query:near_vector": finds("Waves", lambda query: query.with_near_vector({"vector": embedding("Waves")})),
    "query:near_object": finds("Waves", lambda query: query.with_near_object({"id": TWO})),
    "query:bm25": finds("Waves", lambda query: query.with_bm25("waves")),
    "query:hybrid": finds("Waves", lambda query: query.with_hybrid("waves")),
    "query:targets": Call(targets, ["Waves"]),
    "multi_get:two": Call(two_queries, {"first": ["Tides"], "every": BOTH}),
    "aggregate:count": aggregates({"meta": {"count": 2}}, lambda query: query.with_meta_count()),
    "aggregate:where": aggregates(
        {"number": {"sum": 1}}, lambda query: query.with_where(FIRST).with_fields("number { sum }")
    ),
    "aggregate:groups": aggregates(
        {"groupedBy": {"value": "Tides"}},
        lambda query: query.with_where(FIRST).with_group_by_filter(["title"]).with_fields("groupedBy { value }"),
    ),
    "session": Call(in_session, {"Get": {MEMO: [{"title": "Tides"}]}}),
    "session:with_schema": Call(lambda c: in_session(c, with_schema=True), {"Get": {MEMO: [{"title": "Tides"}]}}),
}


# The class, its shards and its tenants


def freeze_and_thaw(c):
    c.schema.update_class_shard(c.name, "READONLY")
    (frozen,) = c.schema.get_class_shards(c.name)
    c.schema.update_class_shard(c.name, "READY", frozen["name"])
    (thawed,) = c.schema.get_class_shards(c.name)
    return frozen["status"], thawed["status"]


def property_names(c):
    return [each["name"] for each in c.schema.get(c.name)["properties"]]


CLASSES = {
    "schema.exists": Call(lambda c: c.schema.exists(c.name), returns=True),
    "schema.get": Call(property_names, ["title", "number", "next"]),
    "schema.contains": Call(lambda c: c.schema.contains(definition(c.tenant)), returns=True),
    "schema.diff": Call(lambda c: bool(c.schema.diff(definition(c.tenant))), returns=False),
    "schema.ensure": Call(lambda c: c.schema.ensure(definition(c.tenant))),
    "schema.create_class": Call(lambda c: status_of(c.schema.create_class, definition(c.tenant)), 422),
    "schema.update_class_shard": Call(freeze_and_thaw, ("READONLY", "READY")),
    "get_nodes_status": Call(lambda c: len(c.cluster.get_nodes_status(c.name)), 1),
    "get_nodes_status:verbose": Call(lambda c: len(c.cluster.get_nodes_status(c.name, "verbose")[0]["shards"]), 1),
    "wait_for_vector_indexing": Call(lambda c: c.batch.wait_for_vector_indexing()),
    "wait_for_vector_indexing:shard": Call(lambda c: c.batch.wait_for_vector_indexing([Shard(c.name, c.tenant)])),
}

INACTIVE = Tenant("ben", TenantActivityStatus.COLD)
TENANTS = {
    "add_class_tenants": Call(lambda c: c.schema.add_class_tenants(c.name, ["ben"])),
    "update_class_tenants": Call(lambda c: c.schema.update_class_tenants(c.name, [INACTIVE])),
    "get_class_tenants": Call(lambda c: INACTIVE in c.schema.get_class_tenants(c.name), returns=True),
    "get_class_tenant": Call(lambda c: c.schema.get_class_tenant(c.name, "ben"), INACTIVE),
    "tenant_exists": Call(lambda c: c.schema.tenant_exists(c.name, "ben"), returns=True),
    "remove_class_tenants": Call(lambda c: c.schema.remove_class_tenants(c.name, ["ben"])),
    "get_class_tenant:missing": Call(lambda c: c.schema.get_class_tenant(c.name, "ben")),
    "tenant_exists:missing": Call(lambda c: c.schema.tenant_exists(c.name, "ben"), returns=False),
}
"""The life of a second tenant, in this order."""


def update_config(c):
    c.schema.update_config(c.name, {"vectorIndexConfig": {"ef": 50}})
    wait_until_writable(c.client, c.name)
    return c.schema.get(c.name)["vectorIndexConfig"]["ef"]


CHANGES = {
    "create:auto_schema": Call(lambda c: c.data_object.create({"title": "Gulls", "a": 1}, c.name, NEW), NEW, ADDED),
    "import_objects:new_column": Call(
        lambda c: c.batch.import_objects([{"id": NEW, "title": "Gulls", "b": 1}], c.name).stored, 1, ADDED
    ),
    "property.create": Call(lambda c: c.schema.property.create(c.name, prop("c", "int"))),
    "schema.ensure:property": Call(lambda c: c.schema.ensure(definition(c.tenant, d="int"))),
    "schema.get:changed": Call(property_names, ["title", "number", "next", "a", "b", "c", "d"]),
    "schema.update_config": Call(update_config, 50),
}
"""These calls change the class for good, so they come last."""


# The command line


def export_and_import(c, url):
    options = ["--class", c.name, "--url", url, *(["--tenant", c.tenant] if c.tenant else [])]
    with TemporaryDirectory() as folder:
        path = str(Path(folder, "memos.jsonl"))
        export_status = main(["export", "--out", path, "--vectors", "--schema", *options])
        c.data_object.delete(TWO, c.name)
        return export_status, main(["import", path, *options])


def copy_to_file(c, url):
    with TemporaryDirectory() as folder:
        path = str(Path(folder, "memos.db"))
        status = main(["copy", "--from", url, "--to", path, "--class", c.name, "--class", CLASS])
        with weaviate.Client(path=path) as copy:
            return status, c.titles([*copy.data_object.iterate(c.name, include=["vector"], tenant=c.tenant)])


def commands(url):
    return {
        "export and import": Call(lambda c: export_and_import(c, url), (0, 0)),
        "copy": Call(lambda c: copy_to_file(c, url), (0, BOTH)),
        "schema show": Call(lambda c: main(["schema", "show", "--class", c.name, "--url", url]), 0),
    }
