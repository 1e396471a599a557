"""What the manual advises for mocks, vcrpy, respx and pytest-httpx, with the real tools."""

import asyncio
import re
from unittest.mock import MagicMock, create_autospec

import httpx
import pytest
import respx
import vcr

import weaviate
from tests.support.loopback import Loopback, respond
from tests.support.paths import ROOT

pytestmark = [pytest.mark.large_package, pytest.mark.each_commit]

GUIDE = (ROOT / "docs" / "reference" / "connections.md").read_text("utf-8")
KEY = weaviate.AuthApiKey("key")
REAL, MOCKED = {"hostname": "real"}, {"hostname": "mocked"}


def advised(tool, column):
    (row,) = [line for line in GUIDE.splitlines() if line.startswith(f"| {tool} |")]
    return eval(row.split("|")[column].strip(" `"), {"httpx": httpx})


def get_meta_blocking(url, tool=None):
    with weaviate.Client(url, KEY, transport=tool and advised(tool, 2)) as client:
        return client.get_meta()


def get_meta_asyncio(url, tool=None):
    async def ask():
        async with weaviate.AsyncClient(url, KEY, transport=tool and advised(tool, 3)) as client:
            return await client.get_meta()

    return asyncio.run(ask())


@pytest.fixture(params=[get_meta_blocking, get_meta_asyncio])
def get_meta(request):
    return request.param


@pytest.fixture
def server():
    with Loopback(respond(b'{"hostname": "real"}')) as server:
        yield server


def test_a_mock_with_a_spec_has_the_methods_that_an_autospec_lacks():
    assert hasattr(MagicMock(spec=weaviate.Client).query, "get")
    assert not hasattr(MagicMock(spec=weaviate.Client), "queries")
    assert not hasattr(create_autospec(weaviate.Client).query, "get")


def test_vcrpy(get_meta, server, tmp_path, monkeypatch):
    (use_cassette,) = re.findall(r"`(vcr\.use_cassette.*?)`", GUIDE)
    monkeypatch.chdir(tmp_path)
    with eval(use_cassette, {"vcr": vcr}):
        get_meta(server.url)
    server.behaviours = [respond(b'{"hostname": "changed"}')]

    with eval(use_cassette, {"vcr": vcr}):
        assert get_meta(server.url) == REAL
    assert "Bearer" not in (tmp_path / "search.yaml").read_text("utf-8")


def test_respx(get_meta, server):
    with respx.mock() as routes:
        routes.route().respond(json=MOCKED)

        assert get_meta(server.url, "respx") == MOCKED
        assert get_meta(server.url) == REAL


def test_pytest_httpx(get_meta, server, httpx_mock):
    httpx_mock.add_response(json=MOCKED, is_reusable=True)

    assert get_meta(server.url, "pytest-httpx before 1.0") == MOCKED
    assert get_meta(server.url) == MOCKED
