"""The local server rejects browsers under a foreign host name, and answers programs under any name."""

import http.client
import json

import pytest

import weaviate
from weaviate.local import serve

CHROME = "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36"
BROWSERS = {
    "a write": {"Origin": "http://site.example"},
    "a read over http": {"User-Agent": CHROME},
    "a read over https": {"Sec-Fetch-Site": "same-origin", "Sec-Fetch-Mode": "cors"},
    "a page that imitates Node": {"User-Agent": "node", "Accept-Language": "*", "Connection": "keep-alive"},
}
PROGRAMS = {
    "curl": {"User-Agent": "curl/8.5.0", "Accept": "*/*"},
    "requests": {"User-Agent": "python-requests/2.32.3", "Connection": "keep-alive"},
    "Node": {"User-Agent": "node", "Accept-Language": "*", "Connection": "keep-alive", "Sec-Fetch-Mode": "cors"},
    "Deno": {"User-Agent": "Deno/2.1.0", "Accept-Language": "*"},
    "PowerShell": {"User-Agent": "Mozilla/5.0 (Windows NT 10.0; Microsoft Windows 10.0.19045; en-US) PowerShell/7.4.0"},
}


@pytest.fixture(scope="module")
def server():
    with serve(grpc_port=None, allowed_hosts=["Dev.Example"]) as running:
        yield running


def ask(server, host, headers, method="GET", path="/v1/schema"):
    connection = http.client.HTTPConnection("127.0.0.1", server.port)
    connection.request(method, path, None, {"Host": host, **headers})
    response = connection.getresponse()
    answer = response.status, json.loads(response.read() or "null")
    connection.close()
    return answer


@pytest.mark.parametrize("host", ["site.example:8080", "localhost.example", "127.0.0.1.example", "a.dev.example", "["])
@pytest.mark.parametrize("browser", BROWSERS)
def test_a_browser_is_rejected_under_a_foreign_name(server, browser, host):
    assert ask(server, host, BROWSERS[browser])[0] == 403


def test_the_request_has_no_effect_and_the_error_names_the_option(server):
    with weaviate.Client(server.url) as client:
        client.schema.create_class({"class": "Note"})

        _, body = ask(server, "site.example:8080", BROWSERS["a write"], "DELETE", "/v1/schema/Note")

        assert client.schema.exists("Note")
    assert "--allow-host site.example, or call serve(allowed_hosts=['site.example'])" in body["message"]


@pytest.mark.parametrize(
    "host", ["localhost:80", "LOCALHOST.", "app.localhost", "127.0.0.1", "[::1]:80", "dev.example:1"]
)
def test_a_browser_may_use_local_and_allowed_names(server, host):
    assert ask(server, host, {"User-Agent": CHROME})[0] == 200


@pytest.mark.parametrize("program", PROGRAMS)
def test_a_program_may_use_any_name(server, program):
    assert ask(server, "host.docker.internal:8080", PROGRAMS[program])[0] == 200


@pytest.mark.parametrize("names", ["dev.example", ["http://dev.example"], ["*"], [""], [5]])
def test_allowed_hosts_must_be_a_list_of_names(names):
    with pytest.raises((TypeError, ValueError), match="allowed.host"), serve(allowed_hosts=names):
        pass
