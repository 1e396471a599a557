"""`python -m weaviate.local`: arguments, environment variables, start and end."""

import signal
import socket
from pathlib import Path

import httpx
import pytest

import weaviate
from tests.support.stand_ins import exchange_with
from tests.support.tools import environment, run_python

from .processes import run, serving

pytestmark = pytest.mark.tools


@pytest.mark.each_commit
def test_a_client_can_use_it() -> None:
    with serving() as served, weaviate.Client(served.url) as client:
        client.schema.create_class({"class": "Article"})
        client.data_object.create({"title": "One"}, "Article", vector=[1, 0])
        found = client.query.get("Article", ["title"]).with_near_vector({"vector": [1, 0]}).do()

        assert found == {"data": {"Get": {"Article": [{"title": "One"}]}}}
        assert client.get_meta()["hostname"] == served.url
        assert served.where == "in memory"


def test_browsers_may_use_the_names_of_allow_host() -> None:
    def status_for(name: str) -> int:
        return httpx.get(f"{served.url}/v1/meta", headers={"Host": name, "Origin": f"http://{name}"}).status_code

    with serving("--allow-host", "dev.example") as served:
        assert (status_for("dev.example"), status_for("site.example")) == (200, 403)


def test_weaviate_client_4_is_told_that_there_is_no_grpc() -> None:
    header = {"X-Weaviate-Client": "weaviate-client-python/4.25.1-sync"}
    with serving() as served, weaviate.Client(served.url) as client:
        with pytest.raises(
            weaviate.UnexpectedStatusCodeException, match="weaviate-client 4 needs gRPC: .* --grpc-port"
        ):
            client.with_options(headers=header).get_meta()

    assert "weaviate-client 4 also needs --grpc-port" in " ".join(run("--help").stdout.split())


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT])
def test_signals_stop_it(number: int, tmp_path: Path) -> None:
    path = str(tmp_path / "library.db")
    with serving("--path", path) as served:
        exchange_with(served.url)("POST", "/v1/schema", {"class": "Article"})
        served.process.send_signal(number)

        assert served.process.wait(timeout=60) == 0
        assert served.where == f"in {path}"
        assert sorted(each.name for each in tmp_path.iterdir()) == ["library.db"]

    with weaviate.Client(path=path) as client:
        assert [each["class"] for each in client.schema.get()["classes"]] == ["Article"]


def has_ipv6() -> bool:
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
    except OSError:
        return False
    return True


def test_it_listens_on_loopback_by_default() -> None:
    with serving() as served:
        assert served.url.startswith("http://127.0.0.1:")


@pytest.mark.skipif(not has_ipv6(), reason="this machine has no loopback of IPv6")
def test_an_ipv6_address() -> None:
    with serving("--host", "::1") as served:
        assert served.url.startswith("http://[::1]:")
        assert exchange_with(served.url)("GET", "/v1/meta")[0] == 200


def test_a_port_in_use() -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]

        done = run("--port", str(port))

    assert done.returncode == 1
    assert done.stderr.startswith(f"python -m weaviate.local: can't listen at 127.0.0.1:{port}: ")
    assert done.stderr.count("\n") == 1


@pytest.mark.parametrize(
    ("arguments", "env", "message"),
    [
        (["--port", "70000"], {}, "port must be 0-65535"),
        (["--host", "192.0.2.1"], {}, "can't listen at 192.0.2.1:0: "),
        (
            ["--path", "/nowhere/library.db"],
            {},
            "/nowhere/library.db can't be opened, because the folder /nowhere does not",
        ),
        ([], {"QUERY_MAXIMUM_RESULTS": "many"}, "QUERY_MAXIMUM_RESULTS must be a whole number, it is 'many'"),
        ([], {"PERSISTENCE_DATA_PATH": "/dev/null/x"}, "Not a directory: '/dev/null/x'"),
        ([], {"AUTHENTICATION_APIKEY_ENABLED": "true"}, "needs keys in AUTHENTICATION_APIKEY_ALLOWED_KEYS"),
    ],
)
def test_errors_at_start(arguments: list[str], env: dict[str, str], message: str) -> None:
    port = [] if "--port" in arguments else ["--port", "0"]
    done = run(*port, *arguments, env=env)

    assert (done.returncode, done.stdout) == (1, "")
    assert message in done.stderr
    assert done.stderr.startswith("python -m weaviate.local: ")
    assert done.stderr.count("\n") == 1


def test_environment_variables(tmp_path: Path) -> None:
    env = {
        "QUERY_DEFAULTS_LIMIT": "2",
        "QUERY_MAXIMUM_RESULTS": "5",
        "CLUSTER_HOSTNAME": "node7",
        "PERSISTENCE_DATA_PATH": str(tmp_path / "data"),
        "AUTHENTICATION_APIKEY_ENABLED": "true",
        "AUTHENTICATION_APIKEY_ALLOWED_KEYS": "k1",
    }
    with serving(env=env) as served:
        assert exchange_with(served.url)("GET", "/v1/schema")[0] == 401

        with weaviate.Client(served.url, auth_client_secret=weaviate.AuthApiKey("k1")) as client:
            client.schema.create_class({"class": "Article"})
            for _ in range(3):
                client.data_object.create({}, "Article")

            assert len(client.data_object.get()["objects"]) == 2
            assert "query maximum results exceeded" in str(
                client.query.get("Article", []).with_additional("id").with_limit(6).do()
            )
            assert client.cluster.get_nodes_status()[0]["name"] == "node7"
    assert served.where == f"in {tmp_path / 'data' / 'weaviate-local.db'}"


def test_two_processes_cannot_share_a_file(tmp_path: Path) -> None:
    path = str(tmp_path / "library.db")
    with serving("--path", path) as first:
        second = run("--port", "0", "--path", path)

        assert second.returncode == 1
        assert f"{path} is in use by another process" in second.stderr
        with pytest.raises(weaviate.exceptions.WeaviateConnectionError, match="is in use by another process"):
            weaviate.Client(path=path)
        assert exchange_with(first.url)("POST", "/v1/schema", {"class": "Article"})[0] == 200


def test_codegen_works_with_it(tmp_path: Path) -> None:
    with serving() as served:
        for name in ("Article", "Book"):
            exchange_with(served.url)("POST", "/v1/schema", {"class": name})

        command = ["-m", "weaviate_codegen.cli", "graphql", "--url", served.url]
        made = run_python(*command, "--out", tmp_path / "my_graphql", env=environment())

    assert made.returncode == 0, made.stderr
    assert "NearVector" in (tmp_path / "my_graphql" / "types.py").read_text("utf-8")
