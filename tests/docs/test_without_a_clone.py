"""Once the package is on an index, no instruction for users needs a clone."""

import ast
import re

import pytest

from tests.support.pages import PAGES
from tests.support.paths import ROOT
from weaviate import version

FOR_USERS = [page for page in PAGES if page.parent.name != "development" and page.name != "CONTRIBUTING.md"]
NEEDS_A_CLONE = re.compile(
    r"""
    (?i:\bclone\b) | \bcheckout\b | git\+ | \bscripts/ | SOURCE` | <!--\ index
    | (?:pip\ install|pip\ wheel|uv\ add|poetry\ add) [^`]* [ "] (?:\.|\./beside|\w*SOURCE) (?![\w/])
    | weaviate_typed\w*-\d
    """,
    re.VERBOSE,
)
NO_INSTRUCTION = re.compile(r"<!-- without a clone -->|scripts/bench|scripts/docs|Contributors start in a clone.*")
"""A mark that readers don't see, the commands that made our figures and the site, and a line for contributors."""


@pytest.fixture(autouse=True)
def on_index(monkeypatch):
    monkeypatch.setattr(version, "ON_INDEX", True)


@pytest.mark.parametrize("page", FOR_USERS, ids=lambda page: page.relative_to(ROOT).as_posix())
def test_a_page_needs_no_clone(page):
    text = NO_INSTRUCTION.sub("", version.with_install_commands(page.read_text("utf-8")))

    assert [line for line in text.splitlines() if NEEDS_A_CLONE.search(line)] == []


def test_the_first_screen_keeps_its_two_commands():
    readme = version.with_install_commands((ROOT / "README.md").read_text("utf-8"))

    assert re.findall(r"scripts/\w+", readme.split("Why choose it")[0]) == ["scripts/quickstart", "scripts/test"]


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


@pytest.mark.parametrize(
    ("written", "published"),
    [
        ("pip install . mypy", "pip install weaviate-typed mypy"),
        ('pip install ".[model,plot]"', 'pip install "weaviate-typed[model,plot]"'),
        ('pip install "./beside[arrow]"', 'pip install "weaviate-typed-beside[arrow]"'),
        ("`uv add SOURCE`", "`uv add weaviate-typed`"),
        ("`poetry add BESIDE_SOURCE`", "`poetry add weaviate-typed-beside`"),
        ("Run `it`<!-- clone --> there<!-- index: -->.", "Run `it`."),
        ("Run it <!-- clone -->there<!-- index: anywhere -->.", "Run it anywhere."),
    ],
)
def test_sources_become_names_and_marked_text_is_replaced(written, published):
    assert NEEDS_A_CLONE.search(written)
    assert version.with_install_commands(written) == published


@pytest.mark.parametrize("text", ["pip install ./wheels/other.whl\n", "Write `<!-- clone -->A<!-- index: B -->`"])
def test_other_paths_and_quoted_marks_stay(text):
    assert version.with_install_commands(text) == text
