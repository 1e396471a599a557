"""Nothing crosses between tenants that have equal uuids and share a client: no row, no error, and no cached lookup."""

from itertools import cycle

import pytest

from tests.server.combinations.tenant_owner import DEFINITION
from tests.server.combinations.tenant_runs import (
    CACHING_QUERIES,
    SETTINGS,
    WORKERS,
    check_cached_lookups,
    check_tenants_at_once,
)
from tests.server.combinations.workbench import MEMORY, on_real_servers, workbench
from tests.support.stand_ins import DisguisedLocalMode


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize(("workers", "settings"), list(zip(cycle(WORKERS), SETTINGS)), ids=str)
def test_each_tenant_sees_what_it_wrote(workers, settings):
    check_tenants_at_once(MEMORY, workers, settings, seed=f"{workers} {settings}", rounds=1)


@on_real_servers
@pytest.mark.parametrize("workers", WORKERS)
def test_each_tenant_sees_what_it_wrote_on_a_server(server, version, env, workers):
    check_tenants_at_once(server(version, env).url, workers, {}, seed=version, rounds=2)


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_lookup_is_cached_for_one_tenant():
    transport = DisguisedLocalMode()  # the client makes these lookups only for a real server
    with transport.client() as client:
        check_cached_lookups(client, transport.requests, ["range", "groups"])


@on_real_servers
def test_a_lookup_is_cached_for_one_tenant_on_a_server(server, version, env):
    with workbench(server(version, env).url, [DEFINITION]) as bench:
        check_cached_lookups(bench.admin, bench.wire.requests, CACHING_QUERIES)
