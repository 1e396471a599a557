"""Installed next to weaviate-client 4, this package shares a server with it, and is the server for its tests.

The tests in application/ run in the environment of `scripts/install beside`, where `weaviate` is the official client.
"""

import os
import re
import subprocess
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.support.paths import ROOT
from tests.support.servers import NEWEST
from tests.support.web_servers import free_port

PYTHON = ROOT / ".venv-beside" / "bin" / "python"
APPLICATION = Path(__file__).with_name("application")
ON_ANY_SERVER = ("check_both_clients.py", "check_official_client.py")


def run(*command, cwd, **env):
    kept = {name: os.environ[name] for name in ("PATH", "HOME", "TMPDIR") if name in os.environ}
    done = subprocess.run(command, cwd=cwd, env=kept | env, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def run_tests(beside_wheel):
    """Install the wheel of beside/, and return a function that runs pytest with it."""
    if not PYTHON.exists():
        pytest.skip("weaviate-client 4 is not installed: run scripts/install beside")
    folder = beside_wheel.parent
    options = ("--no-index", "--no-deps", "--no-compile", "--force-reinstall", "--disable-pip-version-check")
    run(PYTHON, "-m", "pip", "install", *options, beside_wheel, cwd=folder)
    run(PYTHON, "-m", "pip", "check", cwd=folder)
    return lambda *files, cwd=APPLICATION, **env: run(PYTHON, "-m", "pytest", *files, cwd=cwd, **env)


@contextmanager
def command(module, *arguments):
    """Run a server of the installed package, and return its HTTP port and its gRPC port."""
    words = [PYTHON, "-I", "-m", f"weaviate_typed.{module}", "--port", "0", "--grpc-port", "0", *arguments]
    with subprocess.Popen(words, stdout=subprocess.PIPE, text=True, env={}) as process:
        try:
            yield " ".join(re.search(r"ready at \S+:(\d+) .*gRPC port (\d+)", process.stdout.readline()).groups())
        finally:
            process.terminate()
    assert process.returncode == 0


def test_the_fixtures_and_the_context_manager(run_tests):
    assert "passed" in run_tests("check_fixtures.py")


def test_the_examples_of_the_guide_to_testing(run_tests, tmp_path):
    guide = (ROOT / "docs" / "switching" / "moving-from-v4.md").read_text()
    for name, code in re.findall(r"```py\n# (\S+)\n(.*?)```", guide, re.DOTALL):
        (tmp_path / name).write_text(code)

    assert "2 passed" in run_tests(cwd=tmp_path)


@pytest.mark.usefixtures("run_tests")
def test_the_example_with_both_clients(tmp_path):
    page = (ROOT / "docs" / "switching" / "moving-from-v4.md").read_text()
    [code] = re.findall(r"```py\n(?!# )(.*?)```", page, re.DOTALL)

    with command("local") as ports:
        port, grpc_port = ports.split()
        code = code.replace("8080", port).replace(
            "connect_to_local()", f"connect_to_local('localhost', {port}, {grpc_port})"
        )
        assert run(PYTHON, "-c", code, cwd=tmp_path) == "{'title': 'Tides'}\n"


def test_both_clients_on_the_local_server(run_tests, tmp_path):
    with command("local", "--path", tmp_path / "library.db") as ports:
        assert "passed" in run_tests(*ON_ANY_SERVER, WEAVIATE_PORTS=ports)


@pytest.fixture(scope="module")
def without_graphql(server):
    """The URL and the gRPC port of a real server."""
    grpc_port = str(free_port())
    return server(NEWEST, {"DISABLE_GRAPHQL": "true", "GRPC_PORT": grpc_port}).url, grpc_port


@pytest.mark.starts_server(NEWEST)
def test_both_clients_on_a_server_without_graphql(run_tests, without_graphql):
    url, grpc_port = without_graphql

    assert "passed" in run_tests(*ON_ANY_SERVER, WEAVIATE_PORTS=f"{url.rpartition(':')[2]} {grpc_port}")


@pytest.mark.starts_server(NEWEST)
def test_the_official_client_needs_one_port_of_a_server_behind_the_gateway(run_tests, without_graphql):
    with command("gateway", "--upstream", without_graphql[0]) as ports:
        assert "passed" in run_tests("check_official_client.py", WEAVIATE_PORTS=ports)
