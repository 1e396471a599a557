"""Each link of a Markdown file leads to a file and its heading. So does each page or heading that a message names."""

import re

import pytest

from tests.support.links import headings_of, leads_somewhere, links_of, pages_named_in
from tests.support.paths import ROOT

MANUAL = ROOT / "docs"
FOLDERS = (
    ".github",
    "benchmarks",
    "beside",
    "codegen",
    "docs",
    "examples",
    "generated",
    "scripts",
    "tests",
    "weaviate",
)
BETWEEN_STRING_PARTS = re.compile(r"""["']\n +f?["']""")
QUOTED_HEADING = re.compile(r'"([^"\n]+)"\s+in\s+(?:the\s+manual|`?docs/([\w/-]+\.md))')


def markdown_files():
    """Return all Markdown files, except those that earlier releases have recorded."""
    below_root = [path for name in FOLDERS for path in (ROOT / name).rglob("*.md")]
    return [*ROOT.glob("*.md"), *(path for path in below_root if not path.is_relative_to(ROOT / "tests" / "releases"))]


def is_heading(heading, page):
    """Return True if a page of the manual has this heading. If `page` is empty, any page may have it."""
    return any(heading in headings_of(path) for path in MANUAL.glob(page or "**/*.md"))


@pytest.fixture(scope="module")
def source():
    """The code that writes messages. A string that spans several lines is joined."""
    paths = [*ROOT.glob("weaviate/**/*.py"), *ROOT.glob("codegen/**/*.py")]
    return BETWEEN_STRING_PARTS.sub("", "".join(path.read_text("utf-8") for path in paths))


@pytest.mark.stress
@pytest.mark.each_commit
def test_each_link_leads_to_a_file_and_its_heading():
    links = [(page, link) for page in markdown_files() for link in links_of(page)]

    broken = [f"{page.relative_to(ROOT)}: {link}" for page, link in links if not leads_somewhere(page, link)]

    assert (ROOT / "README.md", "generated/weaviate_graphql/types.py") in links
    assert not broken, "\n".join(broken)


def test_each_page_that_a_message_or_a_docstring_names_exists(source):
    named = pages_named_in(source)

    assert {"cheat-sheet.md", "reference/server-bugs.md"} <= named
    assert [page for page in named if not (MANUAL / page).is_file()] == []


def test_each_heading_that_a_message_or_a_docstring_quotes_exists(source):
    quoted = set(QUOTED_HEADING.findall(source))

    assert {"Slow queries", "Empty indexes with RQ", "Restore one tenant"} <= {heading for heading, _ in quoted}
    assert [(heading, page) for heading, page in quoted if not is_heading(heading, page)] == []


def test_missing_files_and_headings_are_found_outside_of_code(tmp_path):
    page = tmp_path / "page.md"
    page.write_text(
        "# Use `first()`\n"
        "[right](page.md#use-first), [no file](gone.md), [no heading](#comment), `calls[0](inline)`\n"
        "```python\n# comment\ncalls[0](fenced)\n```\n"
    )

    assert [link for link in links_of(page) if not leads_somewhere(page, link)] == ["gone.md", "#comment"]
