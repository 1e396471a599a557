"""The record of a page has all that the tests read, and no prose."""

from tests.docs import cheat_sheet, projects
from tests.releases.record import reduced
from tests.support.pages import PAGES, blocks
from tests.support.paths import ROOT

CHEAT_SHEET = ROOT / "docs" / "cheat-sheet.md"


def recorded(page, folder):
    record = folder / page.name
    record.write_text(reduced(page), "utf-8")
    return record


def code_of(page, *kinds):
    return [code for _, code in blocks(page, kinds)]


def test_each_page_keeps_its_examples(tmp_path):
    for page in PAGES:
        assert code_of(recorded(page, tmp_path), "python") == code_of(page, "python"), page


def test_the_tutorial_keeps_its_steps(tmp_path):
    record = recorded(projects.TUTORIAL, tmp_path)

    assert list(projects.steps(record)) == list(projects.steps(projects.TUTORIAL))


def test_the_cheat_sheet_keeps_its_rows_its_schema_and_its_command(tmp_path):
    record = recorded(CHEAT_SHEET, tmp_path)

    assert list(cheat_sheet.calls(record)) == list(cheat_sheet.calls(CHEAT_SHEET))
    assert code_of(record, "json", "sh") == code_of(CHEAT_SHEET, "json", "sh")


def test_of_the_prose_only_the_option_that_chooses_a_module_stays(tmp_path):
    example = "```python\nimport library\n```\n"
    page = tmp_path / "guide.md"
    page.write_text(f"# Guide\n\nGenerate with `--client`.\n\n```python no-run\nexit()\n```\n\n{example}")

    assert reduced(page) == f"<!-- The page mentions `--client`. -->\n\n{example}"
