"""The fixture `weaviate_local` for the tests of applications."""

import tomllib
from pathlib import Path

import pytest

from tests.support.tools import environment, run_python

pytestmark = pytest.mark.tools

TESTS = """
import pytest


@pytest.mark.anyio
@pytest.mark.parametrize("anyio_backend", ["asyncio"])
@pytest.mark.parametrize("weaviate_local_options", [{"generator": str.upper}])
async def test_asyncio(weaviate_local_async):
    await weaviate_local_async.data_object.create({"title": "Tides"}, "Article")
    query = weaviate_local_async.query.get("Article").with_additional("vector").with_generate("On {title}")
    (found,) = (await query.do())["data"]["Get"]["Article"]
    assert found["_additional"] == {"vector": [], "generate": {"singleResult": "ON TIDES", "error": None}}


def test_first(weaviate_local):
    weaviate_local.schema.create_class({"class": "Article"})
    test_first.client = weaviate_local


def test_second_is_fresh(weaviate_local):
    assert weaviate_local.schema.get() == {"classes": []}
    assert weaviate_local is not test_first.client
"""


@pytest.mark.each_commit
def test_each_test_has_an_empty_server(tmp_path: Path) -> None:
    (tmp_path / "test_application.py").write_text(TESTS)
    plugin = ["-p", "weaviate.pytest_plugin", "-p", "anyio.pytest_plugin"]
    environ = environment({"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"})

    run = run_python("-m", "pytest", "-q", "-W", "error", "-p", "no:cacheprovider", *plugin, cwd=tmp_path, env=environ)

    assert run.returncode == 0, run.stdout
    assert "3 passed" in run.stdout


def test_pytest_finds_it() -> None:
    project = tomllib.loads(Path(__file__).parents[2].joinpath("pyproject.toml").read_text("utf-8"))["project"]

    assert project["entry-points"]["pytest11"] == {"weaviate": "weaviate.pytest_plugin"}


def test_the_plugin_does_not_import_the_client() -> None:
    program = "import sys, weaviate.pytest_plugin; print('weaviate.client' in sys.modules)"

    run = run_python("-c", program, env=environment())

    assert run.stdout == "False\n"
