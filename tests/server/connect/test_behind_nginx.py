"""Programs behind a real nginx, which may block messages, and refuses requests above 1 MB."""

import shutil
import subprocess
from collections import Counter
from contextlib import contextmanager

import pytest

import weaviate
from tests.search import modules
from tests.server.connect.rag_program import run
from tests.support.definitions import stored, typed
from tests.support.indexes import assert_searchable
from tests.support.servers import NEWEST
from tests.support.web_servers import free_port

pytestmark = [pytest.mark.tools, pytest.mark.skipif(not shutil.which("nginx"), reason="nginx is not installed")]

RULES = {
    "all": "",
    "only gRPC-Web": 'if ($content_type !~ "^application/grpc-web") { return 415; }',
    "only gRPC-Web, by closing": 'if ($content_type !~ "^application/grpc-web") { return 444; }',
}


@contextmanager
def nginx(upstream, rule, folder):
    port = free_port()
    kinds = ("client_body", "fastcgi", "proxy", "scgi", "uwsgi")
    (folder / "nginx.conf").write_text(f"""
        daemon off; master_process off; pid nginx.pid; events {{}}
        http {{
            access_log off; proxy_http_version 1.1; {" ".join(f"{kind}_temp_path {kind};" for kind in kinds)}
            server {{
                listen 127.0.0.1:{port};
                location / {{ proxy_pass {upstream}; }}
                location /v1/grpc-web/ {{ {rule} proxy_pass {upstream}; }}
            }}
        }}""")
    with subprocess.Popen(["nginx", "-p", str(folder), "-c", "nginx.conf", "-e", "stderr"]) as process:
        try:
            yield f"http://127.0.0.1:{port}"
        finally:
            process.terminate()


@pytest.mark.parametrize("passed", RULES)
@pytest.mark.starts_server(NEWEST)
def test_a_v3_program_imports_searches_reranks_and_generates(server, providers, passed, tmp_path):
    address, calls = providers
    settings = modules.environment(address)
    config = weaviate.Config(query_api="graphql")
    with weaviate.Client(server(NEWEST, settings).url, additional_config=config) as client:
        calls.clear()
        expected, expected_calls = run(client, address), Counter(calls)
    upstream = server(NEWEST, settings | {"DISABLE_GRAPHQL": "true"}).url

    with nginx(upstream, RULES[passed], tmp_path) as url, weaviate.Client(url, startup_period=30) as client:
        calls.clear()
        answers = run(client, address)

    assert answers[:-1] == expected[:-1]
    assert "vector lengths don't match" in answers[-1]["errors"][0]["message"]
    assert Counter(calls) == expected_calls
    assert ["errors" in answer for answer in answers] == [False] * (len(answers) - 1) + [True]
    with weaviate.Client(upstream) as client:
        assert_searchable(client, "Topic")


@pytest.mark.parametrize("query_api", ["auto", "graphql"])
@pytest.mark.parametrize("spared", ["by an area", "by uuid"])
@pytest.mark.starts_server("1.39")
def test_a_write_whose_uuids_exceed_the_default_limit_reaches_exactly_its_matches(server, spared, query_api, tmp_path):
    basel = {"latitude": 47.56, "longitude": 7.59}
    uuids = [weaviate.util.generate_uuid5(number) for number in range(8000)]
    if spared == "by an area":
        kept = uuids[:20]
        area = {"geoCoordinates": basel, "distance": {"max": 30_000}}
        clause = {"path": ["site"], "operator": "WithinGeoRange", "valueGeoRange": area}
    else:
        kept = uuids[20:]
        clause = {"path": ["id"], "operator": "ContainsAny", "valueText": kept}
    where = {"operator": "Not", "operands": [clause]}
    rows = [{"id": uuid, "site": basel if number < 20 else None} for number, uuid in enumerate(uuids)]
    config = weaviate.Config(query_api=query_api)

    with (
        nginx(server("1.39").url, "", tmp_path) as url,
        weaviate.Client(url, startup_period=30, additional_config=config) as client,
    ):
        client.schema.create_class({"class": "ProxiedDepot", "properties": typed(site="geoCoordinates", note="text")})
        try:
            client.batch.import_objects(rows, "ProxiedDepot")
            update = client.batch.update_objects("ProxiedDepot", {"note": "far"}, where=where, dry_run=True)
            deletion = client.batch.delete_objects("ProxiedDepot", where)
            left = stored(client, "ProxiedDepot")
        finally:
            client.schema.delete_class("ProxiedDepot")

    assert update.matches == deletion["results"]["successful"] == len(uuids) - len(kept)
    assert left.keys() == set(kept)
