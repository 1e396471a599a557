"""No key shows in an error of a command, or in a repr."""

from contextlib import suppress

import pytest
from weaviate_codegen import cli

import weaviate
from tests.unit.connect.loopback import Loopback, respond
from weaviate.cli.command_line import main


@pytest.mark.parametrize("key", ["q7Xc2LmP9vRt4KzW", "Q7XC2LMP9VRT4KZW", "my-secret"])
@pytest.mark.parametrize(
    ("command", "line"),
    [
        (main, "schema show --url {url} --api-key {key}"),
        (main, "schema show --url {url} --api-key-env={key}"),
        (main, "schema show --url {url} --token={key}"),
        (main, "schema --api-key {key} show --url {url}"),
        (main, "copy --from {url} --to {url} --api-key {key}"),
        (cli.main, "classes --url {url} --out a.py --api-key {key}"),
        (cli.main, "classes --url {url} --out a.py --password {key}"),
    ],
)
def test_a_key_in_the_wrong_place_is_not_repeated(command, line, key, capsys):
    with Loopback(respond(status=404)) as server, suppress(SystemExit):
        command(line.format(url=server.url, key=key).split())

    error = capsys.readouterr().err
    assert error
    assert key not in error


@pytest.mark.parametrize(
    "value",
    [
        weaviate.EmbeddedOptions(additional_env_vars={"OPENAI_APIKEY": "q7Xc"}),
        weaviate.AuthApiKey("q7Xc"),
        weaviate.AuthBearerToken("q7Xc", refresh_token="q7Xc"),
        weaviate.AuthClientPassword("anna", "q7Xc"),
        weaviate.AuthClientCredentials("q7Xc"),
    ],
)
def test_no_repr_has_a_key(value):
    assert "q7Xc" not in repr(value)
