"""Tenants that share one client: all at once, or one after the other to see what the client remembers."""

import asyncio
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from pathlib import Path

import weaviate
from tests.server.combinations.tenant_owner import DEFINITION, NAME, TENANTS, Owner, done
from tests.server.combinations.workbench import check, messages
from tests.support.definitions import prop, uid
from tests.support.tools import generated_module

WORKERS = ["threads", "tasks"]
SETTINGS = [{}, {"validation": "schema"}, {"query_api": "search"}, {"query_api": "graphql"}]


def settings_for(version, env):
    """Return the settings of clients that a server with this version and environment can answer."""
    is_missing = {"graphql": "DISABLE_GRAPHQL" in env, "search": version < "1.38"}
    return [each for each in SETTINGS if not is_missing.get(each.get("query_api"))]


@cache
def card_class():
    with tempfile.TemporaryDirectory() as folder:
        return generated_module(Path(folder, "isolated_models.py"), DEFINITION).IsolatedCard


def check_tenants_at_once(address, workers, settings, *, seed, rounds):
    """Run an owner for each tenant. The seed fixes their calls, but not how these interleave."""
    config = weaviate.Config(**settings)

    async def with_threads():
        with weaviate.Client(address, additional_config=config) as client:
            await _run_owners(client, _in_threads, seed, rounds)

    async def with_tasks():
        async with weaviate.AsyncClient(address, additional_config=config) as client:
            await _run_owners(client, _in_tasks, seed, rounds)

    with messages() as said:
        asyncio.run(with_threads() if workers == "threads" else with_tasks())
    check("warnings", said.warned, [])


async def _run_owners(client, at_once, seed, rounds):
    card = card_class()
    await done(client.schema.create_class(DEFINITION))
    try:
        await done(client.schema.add_class_tenants(NAME, TENANTS))
        query = client.query.get(card).with_sort(card.rank.asc()).with_limit(20)
        owners = [Owner(client, card, tenant, query, seed) for tenant in TENANTS]
        await at_once([owner.run(rounds) for owner in owners])
        await at_once([owner.do_shared_query() for owner in owners])
        await at_once([owner.do_read_all() for owner in owners])
    finally:
        await done(client.schema.delete_class(NAME))


async def _in_tasks(coroutines):
    async with asyncio.TaskGroup() as group:
        for each in coroutines:
            group.create_task(each)


async def _in_threads(coroutines):
    interval = sys.getswitchinterval()
    sys.setswitchinterval(1e-4)  # threads then also take turns between two requests
    try:
        with ThreadPoolExecutor(len(coroutines)) as pool:
            list(pool.map(asyncio.run, coroutines))
    finally:
        sys.setswitchinterval(interval)


# Cached lookups

CACHING_QUERIES = {
    "range": lambda query: query.with_where({"path": ["rank"], "operator": "LessThan", "valueInt": 9}).with_offset(0),
    "groups": lambda query: query.with_bm25("first").with_group_by(["see"], 2, 1),
    "late property": lambda query: query.with_where({"path": ["late"], "operator": "IsNull", "valueBoolean": True}),
}
"""Queries for which the client remembers a lookup. Only on a real server does the null index lack a late property."""


def check_cached_lookups(client, requests, kinds):
    """Check that a tenant's first query makes all lookups, although the client knows their results for a neighbor.

    A neighbor's result changes an answer only in rare states of the server, so this counts requests instead.
    `requests` is the list that the client's transport appends to.
    """

    def requests_for(kind, tenant):
        requests.clear()
        answer = CACHING_QUERIES[kind](client.query.get(NAME, ["text"]).with_tenant(tenant).with_limit(3)).do()
        assert "errors" not in answer, answer
        return sum(tenant.encode() in (each.content or b"") for each in requests)

    client.schema.create_class(DEFINITION)
    try:
        client.schema.add_class_tenants(NAME, ["north", "south"])
        rows = [{"id": uid(0), "text": "first", "rank": 1}]
        rows += [{"id": uid(number)} for number in range(1, 1002)]  # the client caches counts above 1,000
        for tenant in "north", "south":
            client.batch.import_objects(rows, NAME, tenant=tenant)
            client.data_object.reference.add(uid(0), "see", uid(1), NAME, NAME, tenant=tenant)
        client.schema.property.create(NAME, prop("late", "int"))
        client.query.get(NAME, ["text"]).with_tenant("north").do()  # the first query finds out which API to use
        for kind in kinds:
            first, again, of_neighbor = (requests_for(kind, tenant) for tenant in ("north", "north", "south"))
            assert again < first, f"{kind}: no lookup is cached, so this query tests nothing"
            check(f"{kind}: requests for the second tenant", of_neighbor, first)
    finally:
        client.schema.delete_class(NAME)
