"""The tutorial and the recipes work as they are written. tests/server/test_tutorial.py runs them on real servers."""

import shutil

import pytest

from tests.docs import projects
from tests.support.paths import ROOT

NIGHTLY_SYNC = projects.RECIPES / "nightly-sync.md"


@pytest.mark.tools
@pytest.mark.parametrize(
    "page",
    [
        projects.TUTORIAL,
        projects.RECIPES / "documents-to-answers.md",
        projects.RECIPES / "search-tool.md",
        NIGHTLY_SYNC,
    ],
    ids=lambda page: page.stem,
)
def test_the_commands_of_a_page_print_what_it_shows(page, tmp_path):
    if page == NIGHTLY_SYNC:
        shutil.copytree(ROOT / "examples", tmp_path / "examples")

    projects.follow(page, tmp_path)


def test_quoted_code_is_in_its_file():
    quoted = [file for file in projects.files(NIGHTLY_SYNC) if projects.is_quoted(file.name)]

    assert quoted
    assert [file.text for file in quoted if file.text not in (ROOT / file.name).read_text()] == []
