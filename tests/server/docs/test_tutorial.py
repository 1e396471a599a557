"""The tutorial and the recipe for documents, on a server with the settings of the tutorial's `docker run`."""

import re
from importlib import import_module

import pytest

from tests.docs import projects
from tests.search import modules
from tests.support.pages import blocks, provide_library
from tests.support.paths import ROOT
from tests.support.servers import NEWEST
from tests.support.tools import run_python

pytestmark = pytest.mark.tools

DOCUMENTS = projects.RECIPES / "documents-to-answers.md"
SERVERS = [
    pytest.param(version, settings, marks=pytest.mark.starts_server(version), id=name)
    for name, version, settings in [
        (NEWEST, NEWEST, {}),
        ("without_graphql", NEWEST, {"DISABLE_GRAPHQL": "true"}),
    ]
]


def start(server, version, settings):
    """Return the URL of a server like the container. It keeps its own folder, and has only one module."""
    in_docker = dict(re.findall(r"(?m)^ +-e (\w+)=(\S+)", projects.TUTORIAL.read_text()))
    del in_docker["PERSISTENCE_DATA_PATH"]
    return server(
        version, {**in_docker, **settings, "ENABLE_MODULES": "generative-mistral", "MISTRAL_APIKEY": "none"}
    ).url


def generate(folder):
    run_python("-m", "weaviate_codegen.cli", cwd=folder, check=True)


@pytest.mark.parametrize(("version", "settings"), SERVERS)
def test_the_program_of_the_tutorial_prints_what_it_shows(server, version, settings, tmp_path):
    projects.save_files(projects.TUTORIAL, tmp_path)
    generate(tmp_path)

    projects.run(projects.command_for_a_server(projects.TUTORIAL), tmp_path, start(server, version, settings))


@pytest.mark.parametrize(("version", "settings"), SERVERS)
def test_the_tests_of_the_recipe_pass(server, version, settings, tmp_path):
    projects.save_files(DOCUMENTS, tmp_path)
    schema, module = tmp_path / "schema.py", '"generative-openai": {}'
    assert module in schema.read_text()
    url, calls = start(server, version, settings), []

    with modules.serving(calls) as provider:
        # The module of OpenAI would download a tokenizer from the internet, whatever its baseURL is.
        schema.write_text(schema.read_text().replace(module, f'"generative-mistral": {{"baseURL": "{provider}"}}'))
        generate(tmp_path)
        projects.run(projects.command_for_a_server(DOCUMENTS), tmp_path, url, OPENAI_API_KEY="")

    assert calls == ["generate"]


@pytest.mark.parametrize(("version", "settings"), SERVERS)
def test_the_tests_of_the_search_tool_pass(server, version, settings, tmp_path):
    page = projects.EXAMPLE_RECIPES / "search-tool.md"
    projects.save_files(page, tmp_path)
    generate(tmp_path)

    projects.run(projects.command_for_a_server(page), tmp_path, start(server, version, settings))


@pytest.mark.starts_server(NEWEST)
def test_the_example_for_weaviate_cloud_logs_in_with_its_key(server, tmp_path, monkeypatch):
    keys = {"ENABLED": "true", "ALLOWED_KEYS": "secret", "USERS": "anna"}
    settings = {f"AUTHENTICATION_APIKEY_{name}": value for name, value in keys.items()}
    url = server(NEWEST, {**settings, "AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED": "false"}).url
    monkeypatch.setenv("WEAVIATE_API_KEY", "secret")
    provide_library(tmp_path, monkeypatch)
    namespace = {"library": import_module("library")}
    [(_, code)] = blocks(ROOT / "docs" / "guides" / "connecting.md", ("python no-run",))

    exec(re.sub(r"https://[\w.-]+", url, "\n".join(code)), namespace)

    with namespace["client"] as client:
        assert client.schema.get() == {"classes": []}
