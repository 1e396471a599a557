"""What scripts and schedulers do to a command: files of an earlier run, repeated options, and signals."""

import json
import os
import signal
import stat
import subprocess
import sys
import threading
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path

import pytest

import weaviate
from tests.support.definitions import typed
from tests.support.stand_ins import not_on_windows, sends_signals, serving
from tests.support.tools import environment
from weaviate import Tenant, TenantActivityStatus
from weaviate.local.server import Server

ARTICLE = {"class": "Article", "properties": typed(title="text", words="int")}
EXPORT = ["export", "--class", "Article", "--url", "library.db"]
IMPORT = ["import", "rows.csv", "--class", "Article", "--url", "library.db"]

has_unix_files = not_on_windows("files have no modes, links need a privilege, and there is no /dev")


@pytest.fixture(autouse=True)
def _library(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("rows.csv").write_text("title,words\nCurrents,2\n")
    with weaviate.Client(path="library.db") as client:
        client.schema.create_class(ARTICLE)
        client.data_object.create({"title": "Tides"}, "Article")


# An export over an existing file.


@has_unix_files
@pytest.mark.parametrize(("ending", "mode"), [("jsonl", 0o600), ("csv", 0o664), ("parquet", 0o400), ("xlsx", 0o640)])
def test_an_export_keeps_the_mode_of_the_file(command, ending, mode):
    out = Path(f"out.{ending}")
    out.touch()
    out.chmod(mode)

    done = command(*EXPORT, "--out", out)

    assert done.status == 0, done.err
    assert out.stat().st_size > 0
    assert stat.S_IMODE(out.stat().st_mode) == mode


@has_unix_files
@pytest.mark.parametrize("target_exists", [True, False])
def test_an_export_follows_a_symbolic_link(command, target_exists):
    target = Path("monday")
    if target_exists:
        target.write_text("old")
    Path("latest.jsonl").symlink_to(target)

    command(*EXPORT, "--out", "latest.jsonl")

    assert Path("latest.jsonl").is_symlink()
    assert json.loads(target.read_text())["title"] == "Tides"


@has_unix_files
def test_a_failed_export_keeps_the_file_behind_a_symbolic_link(command):
    Path("monday").write_text("old")
    Path("latest.jsonl").symlink_to("monday")

    done = command(*EXPORT, "--tenant", "nobody", "--out", "latest.jsonl")

    assert done.status == 1
    assert Path("latest.jsonl").read_text() == "old"


@has_unix_files
def test_an_import_refuses_a_named_pipe_before_it_waits_for_it(command):
    os.mkfifo("rows.jsonl")

    done = command("import", "rows.jsonl", "--class", "Note", "--url", "rows.db")

    assert done.status != 0
    assert "rows.jsonl is a pipe" in done.err


@has_unix_files
@pytest.mark.parametrize("out", ["pipe.jsonl", "link.jsonl"])
def test_an_export_writes_to_a_named_pipe_and_does_not_replace_it(command, out):
    os.mkfifo("pipe.jsonl")
    Path("link.jsonl").symlink_to("pipe.jsonl")

    with open(os.open("pipe.jsonl", os.O_RDONLY | os.O_NONBLOCK), "rb") as pipe:
        command(*EXPORT, "--out", out)
        received = pipe.read()

    assert Path(out).is_fifo()
    assert json.loads(received)["title"] == "Tides"


# The file of `--failed`.


def test_a_clean_run_says_that_the_failed_rows_are_from_an_earlier_run(command):
    Path("failed.jsonl").write_text('{"words": "many"}\n')

    done = command(*IMPORT, "--failed", "failed.jsonl")

    assert done.status == 0
    assert "nothing failed. failed.jsonl is from an earlier run" in done.err
    assert Path("failed.jsonl").read_text() == '{"words": "many"}\n'


@pytest.mark.parametrize("name", ["missing.jsonl", "empty.jsonl"])
def test_a_clean_run_says_nothing_about_a_file_without_rows(command, name):
    Path("empty.jsonl").touch()

    done = command(*IMPORT, "--failed", name)

    assert done.status == 0
    assert name not in done.err


@has_unix_files
@pytest.mark.tools
def test_the_log_of_a_script_is_not_taken_for_failed_rows():
    log = Path("script.log")
    log.write_text("started\n")
    words = [sys.executable, "-m", "weaviate", *IMPORT, "--failed", "/dev/stdout"]

    with log.open("a") as output:
        subprocess.run(words, stdout=output, stderr=output, env=environment(), check=True)

    assert log.read_text().startswith("started\nimported 1 object")


# Repeated options.


def with_title(title):
    return ["--where", json.dumps({"path": ["title"], "operator": "Equal", "valueText": title})]


def test_the_last_value_of_a_repeated_option_counts(command):
    done = command(*EXPORT, "--out", "unused.jsonl", "--out", "-", *with_title("Tides"))

    assert (done.status, json.loads(done.out)["title"]) == (0, "Tides")
    assert "warning: --out is repeated, and only its last value counts" in done.err


def test_an_export_with_several_filters_has_only_the_objects_that_match_all(command):
    neither = command(*EXPORT, "--out", "-", *with_title("Currents"), *with_title("Tides"))
    both = command(*EXPORT, "--out", "-", *with_title("Tides"), *with_title("tides"))

    assert (neither.status, neither.out) == (0, "")
    assert (both.status, json.loads(both.out)["title"]) == (0, "Tides")


@pytest.mark.parametrize(
    "words",
    [
        [*IMPORT, "--uuid", "content", "--if-exists", "replace", "--if-exists", "skip"],
        [*IMPORT, "--timeout", "5", "--timeout", "6"],
        ["schema", "show", "--url", "other.db", "--url", "library.db"],
    ],
    ids=["first the default", "in a group", "of an action"],
)
def test_each_kind_of_option_warns_if_it_is_repeated(command, words):
    done = command(*words)

    assert done.status == 0
    assert done.err.count(f"{words[-2]} is repeated") == 1


def test_options_that_lose_no_value_do_not_warn(command):
    done = command(*IMPORT, "--class", "Article", "--rename", "title=name", "--rename", "words=")

    assert done.status == 0
    assert "repeated" not in done.err


# Signals.


def test_a_command_leaves_the_handler_of_sigterm_as_it_was(command):
    before = signal.getsignal(signal.SIGTERM)

    command(*IMPORT)

    assert signal.getsignal(signal.SIGTERM) is before


def test_a_command_runs_in_another_thread(command):
    with ThreadPoolExecutor() as pool:
        assert pool.submit(command, *IMPORT).result().status == 0


PROGRAM = """
import signal, sys
from weaviate.cli.command_line import main

signal.signal(signal.SIGTERM, signal.SIG_DFL)
signal.signal(signal.SIGHUP, signal.{at_hangup})
sys.exit(main())
"""
"""The command, with handlers that don't depend on how the tests were started."""


class SignalingServer:
    """Local mode that signals a command while that waits for a response. `client` gets no signals."""

    def __init__(self, server, client):
        self._server = server
        self.client = client

    def run(self, words, number, *moments, at_hangup="SIG_DFL"):
        """Run a command that ends with the server's URL, and return its status.

        Each of the `moments` is a function that returns True for the request at which the next signal is due.
        """
        waiting = list(moments)
        process = Future()
        lock = threading.Lock()

        def respond(request):
            with lock:
                response = self._server.respond(request)
                if waiting and waiting[0](request):
                    waiting.pop(0)
                    process.result().send_signal(number)
            return response

        with serving(respond) as url:
            program = [sys.executable, "-c", PROGRAM.format(at_hangup=at_hangup)]
            process.set_result(subprocess.Popen([*program, *words, url], env=environment()))
            status = process.result().wait()
        assert not waiting
        return status


@pytest.fixture
def signaling():
    server = Server()
    with serving(server.respond) as url, weaviate.Client(url) as client:
        client.schema.create_class(ARTICLE | {"multiTenancyConfig": {"enabled": True}})
        client.schema.add_class_tenants("Article", ["anna"])
        client.data_object.create({"title": "Tides"}, "Article", tenant="anna")
        yield SignalingServer(server, client)


def during_the_export(_request):
    return Path("out.jsonl.part").exists()


def contains(text):
    return lambda request: text in (request.content or b"")


EXPORT_OF_ANNA = ["export", "--class", "Article", "--tenant", "anna", "--out", "out.jsonl", "--url"]


@sends_signals
@pytest.mark.tools
@pytest.mark.parametrize("name", ["SIGTERM", "SIGHUP"])
def test_a_terminated_export_leaves_only_the_old_file(signaling, name):
    Path("out.jsonl").write_text("old")

    status = signaling.run(EXPORT_OF_ANNA, signal.Signals[name], during_the_export)

    assert status == -signal.Signals[name]
    assert {path.name: path.read_text() for path in Path().glob("out.*")} == {"out.jsonl": "old"}


@sends_signals
@pytest.mark.tools
def test_an_export_under_nohup_goes_on(signaling):
    status = signaling.run(EXPORT_OF_ANNA, signal.SIGHUP, during_the_export, at_hangup="SIG_IGN")

    assert status == 0
    assert "Tides" in Path("out.jsonl").read_text()


@sends_signals
@pytest.mark.tools
def test_a_copy_that_is_terminated_twice_deactivates_the_tenant_again(signaling):
    inactive = [Tenant("anna", TenantActivityStatus.COLD)]
    signaling.client.schema.update_class_tenants("Article", inactive)

    status = signaling.run(["copy", "--to", "copy.db", "--from"], signal.SIGTERM, contains(b"HOT"), contains(b"COLD"))

    assert status == -signal.SIGTERM
    assert signaling.client.schema.get_class_tenants("Article") == inactive


@sends_signals
@pytest.mark.tools
def test_a_terminated_import_saves_its_failed_rows(signaling):
    Path("rows.csv").write_text("title,words\nWaves,many\nCurrents,2\n")
    words = ["import", "rows.csv", "--class", "Article", "--tenant", "anna", "--failed", "failed.jsonl", "--url"]

    status = signaling.run(words, signal.SIGTERM, contains(b"Currents"))

    assert status == -signal.SIGTERM
    assert "Waves" in Path("failed.jsonl").read_text()
