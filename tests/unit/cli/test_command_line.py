"""Arguments of the `weaviate` command, connections, errors, and `weaviate schema show`."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

import weaviate
from tests.support import local_mode
from tests.support.loopback import Loopback, respond, server_context, silence
from tests.support.tools import run_python
from tests.unit.cli.commands import Command, Finished


@pytest.fixture
def library(tmp_path: Path) -> Path:
    path = tmp_path / "library.db"
    with weaviate.Client(path=path) as client:
        properties = [{"name": "title", "dataType": ["text"]}, {"name": "wordCount", "dataType": ["int"]}]
        client.schema.create_class({"class": "Article", "properties": properties})
        client.schema.create_class({"class": "Note", "multiTenancyConfig": {"enabled": True}})
    return path


def test_schema_show(command: Command, library: Path) -> None:
    done = command("schema", "show", "--url", library)

    assert (done.status, done.err) == (0, "")
    assert done.out == "Article\n  title      text\n  wordCount  int\n\nNote (tenants)\n"


def test_schema_show_as_json(command: Command, library: Path) -> None:
    done = command("schema", "show", "--url", library, "--json", "--class", "Article")

    with weaviate.Client(path=library) as client:
        assert json.loads(done.out) == client.schema.get("Article")


@pytest.fixture
def url_with_key() -> Iterator[str]:
    """A server that needs the API key "secret"."""
    settings = {"AUTHENTICATION_APIKEY_ENABLED": "true", "AUTHENTICATION_APIKEY_ALLOWED_KEYS": "secret"}
    with local_mode.serving(settings) as url:
        yield url


@pytest.mark.parametrize("options", [["--api-key-env", "MY_KEY"], ["--header", "Authorization: Bearer $MY_KEY"]])
def test_secrets_come_from_the_environment(
    command: Command, url_with_key: str, monkeypatch: pytest.MonkeyPatch, options: list[str]
) -> None:
    monkeypatch.setenv("MY_KEY", "secret")

    assert command("schema", "show", "--url", url_with_key, *options).status == 0
    refused = command("schema", "show", "--url", url_with_key)
    assert (refused.status, refused.err.endswith(". Give an API key with --api-key-env\n")) == (1, True)


def test_a_wrong_key_is_called_rejected(command: Command, url_with_key: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MY_KEY", "outdated")

    refused = command("schema", "show", "--url", url_with_key, "--api-key-env", "MY_KEY")

    assert (refused.status, "The server rejected the API key" in refused.err) == (1, True)
    assert "Give an API key" not in refused.err
    assert "outdated" not in refused.err


def test_each_server_of_a_copy_gets_its_own_key(
    command: Command, url_with_key: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("MY_KEY", "secret")
    with weaviate.Client(url_with_key, auth_client_secret=weaviate.AuthApiKey("secret")) as client:
        client.data_object.create({"title": "Tides"}, "Article")

    done = command("copy", "--from", url_with_key, "--from-api-key-env", "MY_KEY", "--to", tmp_path / "copy.db")

    assert done.status == 0, done.err


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ([], "the following arguments are required: COMMAND. See weaviate --help"),
        (["schema", "show"], "the following arguments are required: --url. See weaviate schema show --help"),
        (
            ["schema", "show", "--url", "localhost:8080"],
            "localhost:8080 is neither a URL nor a file: use http://localhost",
        ),
        (["schema", "show", "--url", "missing.db"], "missing.db does not exist: give a URL such as"),
        (
            ["schema", "show", "--url", "http://h", "--api-key-env", "NOT_SET"],
            "environment variable NOT_SET is not set",
        ),
        (["schema", "show", "--url", "http://h", "--header", "secret"], "--header must have the form 'Name: value'"),
        (["schema", "show", "--url", "library.db", "--header", "A: b"], "are for servers, library.db is a local file"),
        (["copy", "--from", "a.db", "--to", "a.db"], "--from and --to are the same"),
    ],
)
def test_wrong_arguments(command: Command, arguments: list[str], message: str) -> None:
    done = command(*arguments)

    assert (done.status, done.out) == (2, "")
    assert message in done.err
    assert done.err.count("\n") == 1


def test_the_advice_on_certificates_names_the_options_of_the_command(command: Command, library: Path) -> None:
    with Loopback(respond(), tls=server_context()) as server:
        url = server.url.replace("http:", "https:")

        assert "certificate authority with --ca, or" in command("schema", "show", "--url", url).err
        assert "authority with --from-ca or --to-ca, or" in command("copy", "--from", library, "--to", url).err
        assert "authorities of --ca from 'no.pem'" in command("schema", "show", "--url", url, "--ca", "no.pem").err


def test_a_server_that_does_not_answer(command: Command) -> None:
    done = command("schema", "show", "--url", "http://127.0.0.1:9")

    assert done.status == 1
    assert done.err.startswith("weaviate schema: ")
    assert done.err.count("\n") == 1


@pytest.mark.tools
def test_the_module_runs(library: Path) -> None:

    done = run_python("-m", "weaviate", "schema", "show", "--url", str(library))

    assert (done.returncode, done.stderr) == (0, "")
    assert done.stdout.startswith("Article\n")


@pytest.fixture
def weaviate_cli(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Install a package like weaviate-cli 2, which prints its arguments."""
    info = tmp_path / "weaviate_cli-2.2.0.dist-info"
    info.mkdir()
    (info / "METADATA").write_text("Metadata-Version: 2.1\nName: weaviate-cli\nVersion: 2.2.0\n")
    (info / "entry_points.txt").write_text("[console_scripts]\nweaviate = printing_cli:main\n")
    (tmp_path / "printing_cli.py").write_text("def main(args, prog_name):\n    print(prog_name, *args)\n")
    monkeypatch.syspath_prepend(tmp_path)


@pytest.mark.usefixtures("weaviate_cli")
@pytest.mark.parametrize("line", ["ping", "schema import schema.json", "data import data.json", "--config-file=c ping"])
def test_commands_of_weaviate_cli_still_run(command: Command, line: str) -> None:
    assert command(*line.split()) == Finished(0, f"weaviate {line}\n", "")


@pytest.mark.usefixtures("weaviate_cli")
def test_other_commands_are_ours(command: Command, library: Path) -> None:
    assert command("schema", "show", "--url", library).out.startswith("Article\n")


def test_commands_of_weaviate_cli_say_how_to_install_it(command: Command) -> None:
    done = command("schema", "import", "schema.json")

    assert (done.status, done.out) == (2, "")
    assert "schema import is a command of weaviate-cli 2, which is not installed: pip install --no-deps" in done.err


@pytest.mark.stress
def test_the_timeout_option_ends_the_wait_for_a_silent_server(command: Command) -> None:
    with Loopback(silence) as server:
        finished = command("schema", "show", "--url", server.url, "--timeout", 1)

    assert "the total timeout of 3 s" in finished.err or "within 1.0 s" in finished.err


@pytest.mark.parametrize("seconds", ["0", "nan", "inf"])
def test_a_timeout_must_be_a_positive_number(command: Command, seconds: str) -> None:
    finished = command("schema", "show", "--url", ":memory:", "--timeout", seconds)

    assert f"--timeout must be a number of seconds greater than 0, {seconds} was given" in finished.err


def test_t_is_short_for_tenant_although_there_is_timeout(command: Command, tmp_path: Path) -> None:
    database, rows = tmp_path / "notes.db", tmp_path / "notes.jsonl"
    rows.write_text('{"title": "Tides"}')
    with weaviate.Client(path=database) as client:
        client.schema.create_class({"class": "Note", "multiTenancyConfig": {"enabled": True}})
        client.schema.add_class_tenants("Note", [weaviate.Tenant("jo")])

    command("import", rows, "--class", "Note", "--url", database, "--t", "jo")

    assert "Tides" in command("export", "--class", "Note", "--out", "-", "--url", database, "--t=jo").out
