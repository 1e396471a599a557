"""The README, the tutorial and the guides work on the releases from 1.40 on. Each page starts on an empty server."""

import json

import pytest
from weaviate_codegen.cli import main as codegen

import weaviate
from tests.docs import projects
from tests.server.released import guide_models
from tests.support.pages import (
    ADDRESS,
    blocks,
    create_classes_of_the_guides,
    follow_a_guide,
    provide_library,
    uses_library,
)
from tests.support.paths import ROOT
from tests.support.tools import run_python

pytestmark = [pytest.mark.tools, pytest.mark.since("1.40")]


def uses_a_server(page):
    return any(ADDRESS.search(line) for _, code in blocks(page) for line in code)


BACKUPS_AND_EXPORTS = ROOT / "docs" / "operations" / "backups.md"
GUIDES = [page for page in [*sorted(ROOT.glob("docs/guides/*.md")), BACKUPS_AND_EXPORTS] if uses_a_server(page)]


@pytest.fixture(scope="module")
def models_url():
    with guide_models.serving_models() as url:
        yield url


@pytest.fixture
def url(released, models_url):
    settings = guide_models.server_settings(models_url)
    settings["ENABLE_MODULES"] += ",backup-filesystem"
    return released(**settings)


def test_the_readme_prints_what_it_shows(url, tmp_path):
    done = run_python(ROOT / "scripts" / "run_readme.py", url, cwd=tmp_path)

    assert done.returncode == 0, done.stderr


def test_the_tutorial_prints_what_it_shows(url, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    projects.save_files(projects.TUTORIAL, tmp_path)
    assert codegen([]) == 0

    projects.run(projects.command_for_a_server(projects.TUTORIAL), tmp_path, url)


@pytest.mark.parametrize("page", GUIDES, ids=lambda path: path.name)
def test_a_guide_prints_what_it_shows(page, url, models_url, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    if uses_library(page):
        schema = tmp_path / "passages.schema.json"
        schema.write_text(json.dumps(guide_models.passages_schema(models_url)))
        provide_library(tmp_path, monkeypatch, schema)
        with weaviate.Client(url) as client:
            create_classes_of_the_guides(client, schema)

    follow_a_guide(page, url, capsys)
