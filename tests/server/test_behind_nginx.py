"""A v3 program behind nginx, on a server without GraphQL: the answers and the provider calls that GraphQL has."""

import shutil
import subprocess
from collections import Counter
from contextlib import contextmanager

import pytest

import weaviate
from tests.search import modules
from tests.server.rag_program import run
from tests.support.servers import NEWEST_CACHED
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
@pytest.mark.starts_server(NEWEST_CACHED)
def test_a_v3_program_imports_searches_reranks_and_generates(server, providers, passed, tmp_path):
    address, calls = providers
    settings = modules.environment(address)
    config = weaviate.Config(query_api="graphql")
    with weaviate.Client(server(NEWEST_CACHED, settings).url, additional_config=config) as client:
        calls.clear()
        expected, expected_calls = run(client, address), Counter(calls)
    upstream = server(NEWEST_CACHED, settings | {"DISABLE_GRAPHQL": "true"}).url

    with nginx(upstream, RULES[passed], tmp_path) as url, weaviate.Client(url, startup_period=30) as client:
        calls.clear()
        answers = run(client, address)

    assert answers[:-1] == expected[:-1]
    assert "vector lengths don't match" in answers[-1]["errors"][0]["message"]
    assert Counter(calls) == expected_calls
    assert ["errors" in answer for answer in answers] == [False] * (len(answers) - 1) + [True]
