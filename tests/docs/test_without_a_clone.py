"""Only the README and the page on installation say how to install. No other instruction for users needs a clone."""

import ast
import re

import pytest

from tests.support.pages import PAGES
from tests.support.paths import ROOT

FOR_USERS = [page for page in PAGES if page.parent.name != "development" and page.name != "CONTRIBUTING.md"]
README = ROOT / "README.md"
INSTALLATION = ROOT / "docs" / "installation.md"
NEEDS_A_CLONE = re.compile(
    r"""
    (?i:\bclone\b) | \bcheckout\b | git\+ | \bscripts/ | SOURCE`
    | (?:pip\ install|pip\ wheel|uv\ add|poetry\ add) [^`]* [ "] (?:\.|\./beside|\w*SOURCE) (?![\w/])
    | weaviate_typed\w*-\d
    """,
    re.VERBOSE,
)
NO_INSTRUCTION = re.compile(r"scripts/bench|scripts/docs")
"""The commands that made our figures and the site."""


def lines_that_need_a_clone(text):
    return [line for line in NO_INSTRUCTION.sub("", text).splitlines() if NEEDS_A_CLONE.search(line)]


@pytest.mark.parametrize(
    "page", sorted(set(FOR_USERS) - {README, INSTALLATION}), ids=lambda page: page.relative_to(ROOT).as_posix()
)
def test_a_page_needs_no_clone(page):
    assert lines_that_need_a_clone(page.read_text("utf-8")) == []


def test_after_its_step_to_install_the_readme_needs_no_clone():
    beginning, rest = README.read_text("utf-8").split("In your project's folder, save a schema")
    first_screen, _ = beginning.split("## Your first search")

    assert re.findall(r"scripts/\w+", first_screen) == ["scripts/quickstart", "scripts/test"]
    assert lines_that_need_a_clone(rest) == []


def test_no_page_has_hidden_text():
    with_comments = [page.name for page in PAGES if "<!--" in page.read_text("utf-8")]

    assert with_comments == ["performance.md"]  # its comments only mark the generated tables


def test_a_page_that_uses_the_examples_says_how_to_get_them():
    texts = {page.name: page.read_text("utf-8") for page in FOR_USERS if page.name != "installation.md"}

    with_examples = [name for name, text in texts.items() if re.search(r"(?i)\bexamples[/.]\w", text)]

    assert "search-tool.md" in with_examples
    assert [name for name in with_examples if "installation.md#the-examples" not in texts[name]] == []


def test_only_install_command_writes_messages_that_need_a_clone():
    sources = {
        path: path.read_text("utf-8") for name in ("weaviate", "codegen") for path in ROOT.glob(f"{name}/**/*.py")
    }

    found = {
        path
        for path, source in sources.items()
        if "pip install" in source
        for node in ast.walk(ast.parse(source))
        if isinstance(node, ast.Constant) and NEEDS_A_CLONE.search(str(node.value))
    }

    assert found == {ROOT / "weaviate" / "version.py"}
