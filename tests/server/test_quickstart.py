"""The quickstart and the README run the same on every back end."""

import subprocess
import sys
from pathlib import Path

import pytest

import weaviate
from tests.docs.test_examples import blocks, shown_output

pytestmark = pytest.mark.tools

ROOT = Path(__file__).parents[2]
QUICKSTART = ROOT / "examples" / "quickstart.py"


def story(where):
    """What the quickstart prints after its first line, which says where it runs."""
    finished = subprocess.run([sys.executable, QUICKSTART, where], capture_output=True, text=True, check=False)
    assert finished.returncode == 0, finished.stderr
    return finished.stdout.split("\n", 1)[1]


@pytest.fixture(scope="session")
def told_in_memory():
    return story(":memory:")


@pytest.mark.not_for("file", "reopened", reason="the example takes a URL or :memory:")
def test_the_story_is_the_same_everywhere(address, told_in_memory):
    told = story(address)

    assert told == told_in_memory
    assert "Imported 3 objects, 0 failed" in told
    assert "-> A history of bread (2500 words)\n   -> Tides of the North Sea (1200 words)" in told


@pytest.mark.not_for("file", "reopened", reason="the README takes a URL or :memory:")
def test_the_readme_prints_what_it_shows(address, capsys):
    for line, code in blocks(ROOT / "README.md"):
        program = "\n".join(code).replace('":memory:"', repr(address))
        try:
            exec(program, {"__name__": "__main__"})
        finally:
            with weaviate.Client(address) as client:
                for name in ("Article", "Report"):
                    client.schema.delete_class(name)
        shown = list(shown_output(code))
        assert capsys.readouterr().out.splitlines() == shown or not shown, f"README.md:{line}"
