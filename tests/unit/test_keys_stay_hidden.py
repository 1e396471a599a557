"""No output shows a key, or the escape codes of a row."""

import traceback
from contextlib import suppress

import httpx
import pytest
from weaviate_codegen import cli

import weaviate
from tests.support.loopback import Loopback, respond
from tests.support.stand_ins import UUID, client_by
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
        (main, "schema show --url {url} --header X-OpenAI-Api-Key: {key}"),
        (main, "schema show --url {url} --header=Authorization: Bearer {key}"),
        (main, "schema show --url {url} -H X-Key:{key}"),
        (main, "schema apply --url {url} --header X-Key: {key}"),
        (main, "import --url {url} --class Article --header X-Key: {key}"),
        (main, "copy --from {url} --to {url} --to-header X-Key {key}"),
        (main, "schema show --url anna:{key}@localhost:8080"),
        (main, "schema show --url {url} http://anna:{key}@localhost:8080"),
        (cli.main, "classes --url {url} --out a.py --header X-Key: {key}"),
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


def test_the_error_for_a_url_without_a_scheme_has_no_password():
    with pytest.raises(ValueError, match="Use 'http://localhost:8080'") as caught:
        weaviate.Client("anna:q7Xc@localhost:8080")

    assert "q7Xc" not in str(caught.value)


ROW = "\x1b[2J\x9b0m\rAll objects were stored"
REFUSAL = [{"message": f"invalid date {ROW}"}]


def quote_the_row(request):
    """Answer as a real server does, which repeats a wrong value as it is."""
    if request.url.path == "/v1/batch/objects":
        return httpx.Response(200, json=[{"id": UUID, "result": {"status": "FAILED", "errors": {"error": REFUSAL}}}])
    if request.url.path == "/v1/graphql":
        return httpx.Response(200, json={"errors": REFUSAL})
    if request.method == "GET":
        return httpx.Response(200, json={"class": "Day", "properties": [{"name": "day", "dataType": ["text"]}]})
    return httpx.Response(422, json={"error": REFUSAL})


def add_in_a_block(client, **settings):
    with client.batch(**settings) as batch:
        batch.add_data_object({"day": ROW}, "Day", UUID)


@pytest.mark.parametrize(
    "call",
    [
        add_in_a_block,
        lambda client: add_in_a_block(client, callback=None, raise_on_error=True),
        lambda client: client.batch.import_objects([{"day": ROW}], "Day"),
        lambda client: client.batch.update_objects("Day", [{"id": UUID, "day": ROW}]),
        lambda client: client.data_object.create({"day": ROW}, "Day"),
        lambda client: client.query.get("Day", ["day"]).do(),
    ],
)
def test_what_is_printed_logged_warned_of_or_raised_has_no_escape_codes(call, capsys, caplog, recwarn):
    client, _ = client_by(quote_the_row)
    shown = []

    try:
        call(client)
    except weaviate.WeaviateBaseError as error:
        shown += traceback.format_exception_only(error)

    text = "".join([*shown, *capsys.readouterr(), *caplog.messages, *(str(each.message) for each in recwarn)])
    assert "All objects were stored" in text
    assert text.replace("\n", "").isprintable()
