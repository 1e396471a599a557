"""Start, use and stop an embedded server, with a script instead of its binary."""

import asyncio
import json
import multiprocessing
import os
import signal
import socket
import subprocess
import sys
import threading
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import replace
from http.server import HTTPServer
from pathlib import Path

import httpx2
import pytest

import weaviate
from tests.support.stand_ins import runs_embedded_server
from tests.support.tools import environment
from tests.support.web_servers import QuietHandler, running
from weaviate.embedded import EmbeddedDB, EmbeddedOptions, process
from weaviate.embedded.ports import free_ports
from weaviate.exceptions import WeaviateConnectionError, WeaviateStartUpError

pytestmark = pytest.mark.tools

ANONYMOUS = "AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED"
KEYS = "AUTHENTICATION_APIKEY_ALLOWED_KEYS"
FAKE = Path(__file__).with_name("fake_server.py")


@pytest.fixture
def binary(tmp_path, monkeypatch):
    """An executable file that behaves like the server."""
    path = tmp_path / "weaviate"
    path.write_text(f"#!{sys.executable} -I\n{FAKE.read_text()}")
    path.chmod(0o755)
    monkeypatch.setenv("WEAVIATE_BINARY", str(path))
    return path


@pytest.fixture
def options(tmp_path):
    return EmbeddedOptions(
        persistence_data_path=str(tmp_path / "data"), binary_path=str(tmp_path / "cache"), port=0, grpc_port=0
    )


def pid_of(options):
    """Return the process id of the server."""
    return int(Path(options.persistence_data_path, "pid").read_text())


def is_running(pid):
    try:
        os.kill(pid, 0)
        # Where nobody waits for orphans, one that has ended stays as a zombie.
        return sys.platform != "linux" or Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except OSError:
        return False


def wait_for_the_end_of(pid):
    give_up = time.monotonic() + 20
    while is_running(pid):
        assert time.monotonic() < give_up, f"{pid} is still there"
        time.sleep(0.01)


@runs_embedded_server
@pytest.mark.each_commit
def test_a_client_starts_and_stops_the_server(binary, options):
    with weaviate.Client(embedded_options=options) as client:
        assert client._connection.embedded_db.options is options
        pid = pid_of(options)

        assert is_running(pid)
        assert client.is_ready()
        assert client.schema.get() == {"classes": []}

    assert not is_running(pid)
    assert "the server has begun" in Path(options.persistence_data_path, "weaviate-embedded.log").read_text()


@runs_embedded_server
def test_the_server_ends_with_a_client_that_was_not_closed(binary, options):
    client = weaviate.Client(embedded_options=options)
    pid = pid_of(options)

    del client

    wait_for_the_end_of(pid)


@runs_embedded_server
def test_the_server_ends_although_a_forked_process_goes_on(binary, options):
    client = weaviate.Client(embedded_options=options)
    pid = pid_of(options)
    child = os.fork()
    if child == 0:
        signal.pause()
        os._exit(0)

    closing = threading.Thread(target=client.close, daemon=True)
    closing.start()
    closing.join(20)
    os.kill(child, signal.SIGKILL)
    os.waitpid(child, 0)

    assert not closing.is_alive()
    assert not is_running(pid)


@runs_embedded_server
def test_invalid_arguments_start_nothing(binary, options, monkeypatch):
    monkeypatch.setenv("WEAVIATE_BINARY", str(binary))

    with pytest.raises(TypeError, match="additional_config"):
        weaviate.Client(embedded_options=options, additional_config=5)
    with pytest.raises(ValueError, match="content-length"):
        weaviate.Client(embedded_options=options, additional_headers={"content-length": "5"})

    assert {path.name for path in Path(options.persistence_data_path).glob("*")} <= {"weaviate-embedded.key"}


@runs_embedded_server
def test_a_server_that_has_ended_is_started_again(binary, options):
    with weaviate.Client(embedded_options=options) as client:
        first = pid_of(options)
        os.kill(first, signal.SIGKILL)
        client._connection._transport.database.process.wait(20)

        assert client.schema.get() == {"classes": []}
        assert pid_of(options) != first
        assert Path(options.persistence_data_path, "weaviate-embedded.log.1").exists()


@runs_embedded_server
def test_a_closed_client_does_not_start_the_server(binary, options):
    client = weaviate.Client(embedded_options=options, additional_config=weaviate.Config(retry=None))
    client.close()
    client.close()

    assert not client.is_ready()
    with pytest.raises(WeaviateConnectionError):
        client.get_meta()


@runs_embedded_server
def test_the_environment_of_the_server(binary, options, monkeypatch):
    monkeypatch.setenv("QUERY_DEFAULTS_LIMIT", "7")
    options.additional_env_vars = {"ENABLE_MODULES": "", "LOG_LEVEL": "debug"}

    with weaviate.Client(embedded_options=options):
        settings = json.loads(Path(options.persistence_data_path, "environment.json").read_text())

    expected = {
        "AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED": "false",
        "CLUSTER_ADVERTISE_ADDR": "127.0.0.1",
        "CLUSTER_BIND_ADDR": "127.0.0.1",
        "CLUSTER_HOSTNAME": "Embedded_at_0",
        "DISABLE_TELEMETRY": "true",
        "ENABLE_MODULES": "",
        "GO_PROFILING_DISABLE": "true",
        "LOG_LEVEL": "debug",
        "PERSISTENCE_DATA_PATH": options.persistence_data_path,
        "QUERY_DEFAULTS_LIMIT": "7",
    }
    assert {name: settings.get(name) for name in expected} == expected
    ports = [value for name, value in settings.items() if name.endswith("_PORT")]
    assert len(set(ports)) == 5
    assert int(settings["CLUSTER_DATA_BIND_PORT"]) == int(settings["CLUSTER_GOSSIP_BIND_PORT"]) + 1


def environment_of(options):
    """Start a server, and return the environment variables that it gets."""
    with weaviate.Client(embedded_options=options):
        return json.loads(Path(options.persistence_data_path, "environment.json").read_text())


@runs_embedded_server
def test_graphql_is_on_unless_the_user_turns_it_off(binary, options, monkeypatch):
    monkeypatch.setenv("DISABLE_GRAPHQL", "true")
    assert environment_of(options)["DISABLE_GRAPHQL"] == "true"

    monkeypatch.delenv("DISABLE_GRAPHQL")
    assert environment_of(options)["DISABLE_GRAPHQL"] == "false"

    options.additional_env_vars = {"DISABLE_GRAPHQL": "true"}
    assert environment_of(options)["DISABLE_GRAPHQL"] == "true"


@runs_embedded_server
@pytest.mark.parametrize(
    "own",
    [
        {"CLUSTER_BASIC_AUTH_USERNAME": "ann", "CLUSTER_BASIC_AUTH_PASSWORD": "secret"},
        {"CLUSTER_BASIC_AUTH_USERNAME": "ann"},
        {"RAFT_JOIN": "node1,node2"},
    ],
)
def test_own_settings_for_web_pages_and_clusters_win(binary, options, own):
    options.private = False
    options.additional_env_vars = {**own, "CORS_ALLOW_ORIGIN": "*"}

    settings = environment_of(options)

    assert settings["CORS_ALLOW_ORIGIN"] == "*"
    assert {name: value for name, value in settings.items() if "BASIC_AUTH" in name or name == "RAFT_JOIN"} == own


@runs_embedded_server
def test_each_folder_keeps_its_own_key_whatever_the_environment_says(binary, options, monkeypatch, tmp_path):
    monkeypatch.setenv(ANONYMOUS, "true")
    elsewhere = replace(options, persistence_data_path=tmp_path / "other")

    first, again, other = map(environment_of, [options, options, elsewhere])

    assert first[ANONYMOUS] == "false"
    assert first[KEYS] == again[KEYS] != other[KEYS]


def key_file(options):
    return Path(options.persistence_data_path, "weaviate-embedded.key")


@pytest.mark.skipif(sys.platform == "win32", reason="needs modes and locks of files")
def test_programs_that_start_at_once_get_one_key_that_only_the_user_can_read(options):
    with ThreadPoolExecutor(8) as pool:
        [key] = set(pool.map(lambda _: EmbeddedDB(options).api_key, range(8)))

    assert json.loads(key_file(options).read_text()) == {"format": 1, "key": key}
    assert key_file(options).stat().st_mode & 0o777 == 0o600


@pytest.mark.skipif(sys.platform == "win32", reason="needs modes of files")
def test_a_copied_key_of_format_1_is_used_and_closed_to_other_users(options):
    key_file(options).parent.mkdir()
    key_file(options).write_text('{"format": 1, "key": "q7Xc"}')
    key_file(options).chmod(0o644)

    assert EmbeddedDB(options).api_key == "q7Xc"
    assert key_file(options).stat().st_mode & 0o777 == 0o600


@pytest.mark.parametrize("content", ['{"format": 2, "key": "q7Xc"}', '{"format": 1, "key": ""}', '{"form', "[]"])
def test_a_key_that_can_not_be_read_names_the_way_out(options, content):
    key_file(options).parent.mkdir()
    key_file(options).write_text(content)

    with pytest.raises(WeaviateStartUpError, match="weaviate-embedded.key is damaged, .*: delete it"):
        weaviate.Client(embedded_options=options)


def test_a_private_server_takes_no_other_credentials(options):
    with pytest.raises(ValueError, match="has its own API key: omit auth_client_secret, or pass .*private=False"):
        weaviate.Client(embedded_options=options, auth_client_secret=weaviate.AuthApiKey("key"))


@runs_embedded_server
@pytest.mark.parametrize(
    ("private", "own", "anonymous", "keys"),
    [
        (False, {}, "true", None),
        (True, {ANONYMOUS: "true"}, "true", None),
        (True, {"AUTHENTICATION_APIKEY_ENABLED": "on", KEYS: "mine"}, "false", "mine"),
        (True, {"AUTHENTICATION_APIKEY_ENABLED": "true", KEYS: "mine", ANONYMOUS: "true"}, "true", "mine"),
        (True, {"AUTHENTICATION_OIDC_ENABLED": "true"}, "false", None),
    ],
)
def test_the_user_can_say_who_may_log_in(binary, options, private, own, anonymous, keys):
    options.private, options.additional_env_vars = private, own

    settings = environment_of(options)

    assert (settings[ANONYMOUS], settings.get(KEYS)) == (anonymous, keys)
    assert not key_file(options).exists()


@runs_embedded_server
def test_the_folders_may_be_path_objects(binary, tmp_path):
    options = EmbeddedOptions(tmp_path / "data", tmp_path / "cache", port=0)

    assert environment_of(options)["PERSISTENCE_DATA_PATH"] == str(tmp_path / "data")


@runs_embedded_server
@pytest.mark.parametrize("folder", ["home/data", "~/data"], ids=["new", "stored by 0.24.0"])
def test_a_tilde_is_the_home_folder_unless_the_data_is_in_a_folder_of_that_name(binary, tmp_path, monkeypatch, folder):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("HOME", str(tmp_path / "home"))
    is_stored = folder.startswith("~")
    if is_stored:
        (tmp_path / folder).mkdir(parents=True)

    with weaviate.Client(embedded_options=EmbeddedOptions("~/data", "~/cache", port=0)):
        settings = json.loads((tmp_path / folder / "environment.json").read_text())

    assert settings["PERSISTENCE_DATA_PATH"] == str(tmp_path / folder)
    assert (tmp_path / "~").exists() == is_stored


@runs_embedded_server
def test_a_tilde_before_the_name_of_no_user_is_part_of_the_name(binary, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    settings = environment_of(EmbeddedOptions("~scratch", tmp_path / "cache", port=0))

    assert settings["PERSISTENCE_DATA_PATH"] == str(tmp_path / "~scratch")


@runs_embedded_server
def test_two_servers_with_the_default_grpc_port(binary, options):
    with socket.create_server(("", 0)) as taken:
        options.grpc_port = taken.getsockname()[1]
        with weaviate.Client(embedded_options=options):
            settings = json.loads(Path(options.persistence_data_path, "environment.json").read_text())

    assert settings["GRPC_PORT"] not in {"0", str(options.grpc_port)}


@runs_embedded_server
@pytest.mark.parametrize("behavior", ["", "old"])
@pytest.mark.parametrize("names_port", [True, False])
def test_the_server_of_the_same_folder_is_joined(binary, options, names_port, behavior):
    options.additional_env_vars = {"FAKE": behavior}
    with weaviate.Client(embedded_options=options) as first:
        started = first._connection.embedded_db
        second = EmbeddedDB(replace(options, port=started.port if names_port else 0))
        second.start()

        assert (second.url, second.api_key, second.process) == (started.url, started.api_key, None)
        second.stop()
        assert started.is_running()


@runs_embedded_server
@pytest.mark.parametrize("names_port", [True, False])
def test_programs_that_start_at_once_share_one_server(binary, options, names_port):
    if names_port:
        [options.port] = free_ports(1)
    databases = [EmbeddedDB(options) for _ in range(4)]

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(EmbeddedDB.start, databases))

    [owner] = [database for database in databases if database.process]
    assert all(database.is_running() for database in databases)
    assert {database.url for database in databases} == {owner.url}
    owner.stop()


@runs_embedded_server
def test_asyncio_clients_that_chose_their_ports_before_any_start_share_one_server(binary, options):
    async def main():
        first, second = (weaviate.AsyncClient(embedded_options=options) for _ in range(2))
        async with first, second:
            assert await second.schema.get() == {"classes": []}
            assert repr(second) == repr(first)

    asyncio.run(main())


@runs_embedded_server
def test_a_client_with_port_0_follows_its_server_to_the_port_of_a_later_program(binary, options):
    with weaviate.Client(embedded_options=options):
        joined = weaviate.Client(embedded_options=options)

    with joined, weaviate.Client(embedded_options=options):
        pid = pid_of(options)

        assert joined.schema.get() == {"classes": []}
        assert pid_of(options) == pid


@runs_embedded_server
def test_a_client_that_has_joined_starts_the_server_after_the_first_has_left(binary, options):
    with weaviate.Client(embedded_options=options):
        second = weaviate.Client(embedded_options=options)

    with second:
        assert second.schema.get() == {"classes": []}
        assert is_running(pid_of(options))


@runs_embedded_server
@pytest.mark.parametrize(
    ("change", "advice"), [({"private": False}, "with the folder's key"), ({"port": 6666}, r"to join it, pass .*port=")]
)
def test_the_server_of_the_same_folder_is_not_joined_with_other_options(binary, options, change, advice):
    with weaviate.Client(embedded_options=options), pytest.raises(WeaviateStartUpError, match=advice):
        weaviate.Client(embedded_options=replace(options, **change))


@runs_embedded_server
@pytest.mark.parametrize("private", [True, False])
@pytest.mark.parametrize("by_variable", [True, False])
def test_the_server_of_another_folder_is_not_joined(binary, options, tmp_path, monkeypatch, private, by_variable):
    monkeypatch.setattr("weaviate.embedded.database.SECONDS_TO_RELEASE", 0.1)
    [options.port], options.private = free_ports(1), private
    other = replace(options, persistence_data_path=tmp_path / "other")
    if by_variable:
        other = replace(options, additional_env_vars={"PERSISTENCE_DATA_PATH": str(tmp_path / "other")})

    with weaviate.Client(embedded_options=options), pytest.raises(WeaviateStartUpError, match=r"Options\(port=0\)"):
        weaviate.Client(embedded_options=other)


@runs_embedded_server
def test_another_folder_gets_a_server_of_its_own_by_port_0(binary, options, tmp_path):
    other = replace(options, persistence_data_path=tmp_path / "other")

    with weaviate.Client(embedded_options=options) as first, weaviate.Client(embedded_options=other) as second:
        assert first._connection.url != second._connection.url
        assert pid_of(options) != pid_of(other)


@pytest.fixture
def stranger(monkeypatch):
    """Return a function that runs another server on a port, and gives the keys that this server receives."""
    monkeypatch.setattr("weaviate.embedded.database.SECONDS_TO_RELEASE", 0.1)
    keys = []

    class Handler(AlwaysReady):
        def do_GET(self):
            keys.extend(self.headers.get_all("Authorization", []))
            super().do_GET()

        do_OPTIONS = do_GET

    def listen(port):
        stack.enter_context(running(HTTPServer(("127.0.0.1", port), Handler)))
        return keys

    with ExitStack() as stack:
        yield listen


@runs_embedded_server
def test_a_server_that_takes_the_port_during_the_start_gets_no_key(binary, options, stranger, monkeypatch):
    received = []
    monkeypatch.setattr("weaviate.embedded.database.renew_reservation", lambda port: received.append(stranger(port)))

    with pytest.raises(WeaviateStartUpError, match="(?i)address already in use"):
        weaviate.Client(embedded_options=options)

    assert received == [[]]


@runs_embedded_server
def test_a_server_that_takes_the_port_later_gets_no_key(binary, options, stranger):
    with weaviate.Client(embedded_options=options, additional_config=weaviate.Config(retry=None)) as closed:
        joined = weaviate.Client(embedded_options=options)
    keys = stranger(closed._connection.embedded_db.port)

    with joined, pytest.raises(WeaviateStartUpError, match="another program has taken port"):
        joined.schema.get()
    with pytest.raises(WeaviateConnectionError, match="the client is closed"):
        closed.schema.get()

    assert keys == []


@runs_embedded_server
def test_an_asyncio_client_with_its_own_transport_sends_no_key_to_another_server(binary, options, stranger):
    [options.port] = free_ports(1)
    keys = stranger(options.port)
    client = weaviate.AsyncClient(embedded_options=options, transport=httpx2.AsyncHTTPTransport())

    with pytest.raises(WeaviateStartUpError, match="another program has taken port"):
        asyncio.run(client.connect())

    assert keys == []


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux is known to keep such a port")
@runs_embedded_server
def test_no_other_program_gets_the_chosen_ports_before_the_server_listens(binary, options):
    chosen = [EmbeddedDB(options).port, int(environment_of(options)["RAFT_PORT"])]

    for port in chosen:
        with socket.socket() as other, pytest.raises(OSError, match="Address already in use"):
            other.bind(("127.0.0.1", port))


class AlwaysReady(QuietHandler):
    def do_GET(self):
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()


@runs_embedded_server
@pytest.mark.parametrize("has_run", [False, True])
def test_a_server_that_took_the_chosen_port_is_not_used(binary, options, monkeypatch, has_run):
    monkeypatch.setattr("weaviate.embedded.database.SECONDS_TO_RELEASE", 0.1)
    database = EmbeddedDB(options)
    if has_run:
        database.start()
        database.stop()
    start = database.ensure_running if has_run else database.start

    with (
        running(HTTPServer(("127.0.0.1", database.port), AlwaysReady)),
        pytest.raises(WeaviateStartUpError, match=f"another program has taken port {database.port}"),
    ):
        start()

    start()
    assert is_running(pid_of(options))
    database.stop()


@runs_embedded_server
def test_a_start_waits_until_a_killed_server_has_closed_the_port(binary, options):
    database = EmbeddedDB(options)
    killed = socket.create_server(("127.0.0.1", database.port))
    threading.Timer(0.2, killed.close).start()

    database.start()

    assert is_running(pid_of(options))
    database.stop()


@runs_embedded_server
def test_a_second_start_keeps_the_running_server(binary, options):
    database = EmbeddedDB(options)
    database.start()
    first = database.process

    database.start()

    assert database.process is first
    database.stop()


@runs_embedded_server
def test_a_server_that_ends_at_start(binary, options):
    options.additional_env_vars = {"FAKE": "die"}

    with pytest.raises(WeaviateStartUpError) as caught:
        weaviate.Client(embedded_options=options)

    assert "the embedded server ended with exit code 7" in str(caught.value)
    assert str(caught.value).endswith("weaviate-embedded.log, and ends with:\nthe server has begun\n")


@runs_embedded_server
def test_a_server_that_does_not_become_ready(options, tmp_path, monkeypatch):
    silent = tmp_path / "silent"
    silent.write_text("#!/bin/sh\nexec sleep 60\n")
    silent.chmod(0o755)
    monkeypatch.setenv("WEAVIATE_BINARY", str(silent))
    monkeypatch.setattr("weaviate.embedded.database.SECONDS_TO_START", 0.2)
    database = EmbeddedDB(options)

    with pytest.raises(WeaviateStartUpError, match="was not ready after 0 s"):
        database.start()

    assert database.process.poll() is not None


@runs_embedded_server
def test_a_start_is_repeated_if_a_port_is_in_use(binary, options):
    options.additional_env_vars = {"FAKE": "taken"}

    with weaviate.Client(embedded_options=options) as client:
        assert client.is_ready()


@runs_embedded_server
def test_a_server_that_ignores_sigterm_is_killed(binary, options, monkeypatch, tmp_path):
    quick = tmp_path / "process.py"
    quick.write_text(Path(process.__file__).read_text().replace("SECONDS_TO_STOP = 10.0", "SECONDS_TO_STOP = 0.1"))
    monkeypatch.setattr(process, "__file__", str(quick))
    options.additional_env_vars = {"FAKE": "stubborn"}
    client = weaviate.Client(embedded_options=options)
    pid = pid_of(options)

    client.close()

    assert not is_running(pid)


PROGRAM = """
import os, signal, sys, weaviate
options = weaviate.EmbeddedOptions(persistence_data_path={data!r}, port=0, grpc_port=0)
client = weaviate.Client(embedded_options=options)
print("started", client._connection._transport.database.process.pid, flush=True)
{then}
"""


def program(options, then):
    source = PROGRAM.format(data=options.persistence_data_path, then=then)
    return subprocess.Popen([sys.executable, "-c", source], env=environment(), stdout=subprocess.PIPE, text=True)


@pytest.mark.parametrize(
    "then", ["", "sys.exit(3)", "raise KeyboardInterrupt", "os.kill(os.getpid(), signal.SIGKILL)", "os._exit(0)"]
)
@runs_embedded_server
def test_the_server_ends_with_the_process(then, binary, options):
    process = program(options, f"sys.stderr.close(); {then}")
    process.communicate(timeout=60)

    wait_for_the_end_of(pid_of(options))


@pytest.mark.skipif(sys.platform != "linux", reason="needs PR_SET_PDEATHSIG")
@runs_embedded_server
def test_the_server_ends_with_its_parent_process(binary, options):
    database = EmbeddedDB(options)
    database.start()
    pid = pid_of(options)

    database.process.kill()

    wait_for_the_end_of(pid)
    database.stop()


@runs_embedded_server
def test_a_forked_child_does_not_stop_the_server(binary, options):
    with weaviate.Client(embedded_options=options) as client:
        pid = os.fork()
        if pid == 0:
            client.close()
            os._exit(0)
        os.waitpid(pid, 0)

        assert client.is_ready()
        assert is_running(pid_of(options))


@runs_embedded_server
def test_start_in_a_forked_child_uses_the_server_of_its_parent(binary, options):
    database = EmbeddedDB(options)
    database.start()
    pid = pid_of(options)
    child = multiprocessing.get_context("fork").Process(target=database.start)

    child.start()
    child.join()

    assert child.exitcode == 0
    assert pid_of(options) == pid
    assert is_running(pid)
    database.stop()


@runs_embedded_server
def test_a_pickled_client_uses_the_server_but_does_not_stop_it(binary, options):
    import pickle

    with weaviate.Client(embedded_options=options) as client:
        copy = pickle.loads(pickle.dumps(client))
        assert copy.is_ready()
        copy.close()

        assert client.is_ready()


@pytest.mark.parametrize(
    ("hostname", "host"),
    [("127.0.0.1", "127.0.0.1"), ("localhost", "127.0.0.1"), ("0.0.0.0", "127.0.0.1"), ("127.0.0.2", "127.0.0.2")],
)
def test_the_url_of_the_server(hostname, host):
    assert EmbeddedDB(EmbeddedOptions(hostname=hostname, port=6666)).url == f"http://{host}:6666"


def test_invalid_arguments(options):
    with pytest.raises(TypeError, match="embedded_options must be EmbeddedOptions, dict was given"):
        weaviate.Client(embedded_options={})
    with pytest.raises(TypeError, match="pass either url"):
        weaviate.Client("http://localhost:8080", embedded_options=options)
    with pytest.raises(TypeError, match="pass either url"):
        weaviate.Client(path="library.db", embedded_options=options)


def test_a_missing_binary(options, monkeypatch, tmp_path):
    monkeypatch.setenv("WEAVIATE_BINARY", str(tmp_path / "nowhere"))

    with pytest.raises(
        WeaviateStartUpError, match="WEAVIATE_BINARY must be the path of an executable file, it is '.*nowhere'"
    ):
        EmbeddedDB(options).start()


@runs_embedded_server
def test_a_folder_that_cannot_be_created(binary, options):
    options.persistence_data_path = "/dev/null/data"

    with pytest.raises(WeaviateStartUpError, match="can't create the folder /dev/null/data of the embedded server"):
        EmbeddedDB(options).start()


def test_a_platform_without_a_server(options, monkeypatch):
    monkeypatch.delenv("WEAVIATE_BINARY", raising=False)
    monkeypatch.setattr("platform.system", lambda: "Windows")

    with pytest.raises(WeaviateStartUpError, match="Weaviate has no binary for Windows .*':memory:'"):
        EmbeddedDB(options).start()


@runs_embedded_server
def test_the_steps_of_a_start_can_be_called_as_in_v3(binary, options):
    database = EmbeddedDB(options)

    database.check_supported_platform()
    database.ensure_paths_exist()
    database.ensure_weaviate_binary_exists()
    database.start()
    database.wait_till_listening()

    assert Path(options.persistence_data_path).is_dir()
    assert database.is_listening()
    database.stop()


@runs_embedded_server
def test_a_failed_start_has_no_key_of_a_provider_in_its_frames(binary, options, tmp_path, monkeypatch):
    options.additional_env_vars = {"OPENAI_APIKEY": "s3cr3t"}
    monkeypatch.setattr(sys, "executable", str(tmp_path / "missing"))

    with pytest.raises(WeaviateStartUpError) as caught:
        weaviate.Client(embedded_options=options)

    frames = traceback.walk_tb(caught.value.__cause__.__traceback__)
    assert [frame.f_code.co_name for frame, _ in frames if "s3cr3t" in repr(frame.f_locals)] == []


@pytest.mark.usefixtures("binary")
@pytest.mark.parametrize(("folder", "is_logged"), [("other", True), ("data", False)])
def test_an_overridden_folder_is_logged(options, tmp_path, folder, is_logged, monkeypatch, caplog):
    (tmp_path / folder).mkdir()
    monkeypatch.setenv("PERSISTENCE_DATA_PATH", str(tmp_path / folder))
    database = EmbeddedDB(options)

    database.start()
    database.stop()

    assert ("because of PERSISTENCE_DATA_PATH" in caplog.text) == is_logged
