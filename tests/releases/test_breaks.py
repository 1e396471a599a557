"""Each entry of `breaks.toml` has its step on the page for upgrades, marks a real break, and excuses nothing else."""

from dataclasses import replace

import pytest

from tests.releases.breaks import BREAKS, UPGRADE_PAGE, Break, parse_breaks, unannounced
from tests.releases.recorded_programs import failures, needless
from tests.releases.releases import LAST


def test_each_listed_break_has_its_upgrade_step():
    page = UPGRADE_PAGE.read_text("utf-8")

    assert unannounced(BREAKS, page, LAST.name) == [], 'quote an item under "Change your code"'


@pytest.mark.tools
@pytest.mark.each_commit
def test_each_listed_break_is_needed():
    assert needless(LAST, BREAKS) == [], "these programs work without their upgrade steps: delete the entries"


PAGE = """\
```python
import weaviate
client = weaviate.Client("http://localhost:8080")
client.data_object.add({"title": "Tides"}, "Book")
```

```python
print(client.schema.exists("Book"))  # True
```

```python
print(client.is_ready())  # yes
```
"""
RENAMED = Break("Call `create`", "pages/guide.md", "data_object.add(", "data_object.create(")
PRINTED = Break("returns a bool", "pages/guide.md", "# yes", "# True")
UPGRADE = """\
# Upgrade

## Writes

### Change your code

* 1.10.0: `add` is gone. Call `create` instead.
* 1.0.0: Pass a tenant.

### Smaller changes

* 1.10.0: `is_ready` returns a bool.

## Queries

### Change your code

* 1.1.0, silent: Pass a list.
"""


@pytest.fixture
def release(tmp_path):
    """A release whose page has two blocks that break today."""
    tmp_path.joinpath("pages").mkdir()
    tmp_path.joinpath("pages", "guide.md").write_text(PAGE)
    return tmp_path


def test_an_entry_is_read_from_its_table():
    text = '[[break]]\nstep = "returns a bool"\nfile = "pages/guide.md"\nold = "# yes"\nnew = "# True"\n'

    assert parse_breaks(text) == [PRINTED]
    with pytest.raises(AssertionError, match=r"begins with \[\[break\]\]"):
        parse_breaks(text.replace("[[break]]", "[[breaks]]"))


def test_a_broken_block_does_not_hide_the_later_ones(release):
    raised, *printed = failures(release, "pages/guide.md", [])

    assert raised.startswith("the block in line 1: AttributeError")
    assert printed == [
        "the block in line 7: shows ['True'], prints ['False']",
        "the block in line 11: shows ['yes'], prints ['True']",
    ]


def test_a_page_passes_after_its_upgrade_steps_and_the_record_stays(release):
    assert failures(release, "pages/guide.md", [RENAMED, PRINTED]) == []
    assert needless(release, [RENAMED, PRINTED]) == []
    assert release.joinpath("pages", "guide.md").read_text() == PAGE


def test_an_entry_excuses_no_other_block(release):
    assert failures(release, "pages/guide.md", [RENAMED]) == ["the block in line 11: shows ['yes'], prints ['True']"]


def test_an_upgrade_step_that_does_not_work_fails(release):
    wrong = replace(RENAMED, new="data_object.insert(")

    assert "'insert'" in failures(release, "pages/guide.md", [wrong, PRINTED])[0]


def test_an_entry_for_what_still_works_is_needless(release):
    harmless = replace(RENAMED, old="client.is_ready()", new="client.is_live()")

    assert needless(release, [RENAMED, harmless, PRINTED]) == [harmless]


@pytest.mark.parametrize(("old", "count"), [("client.batch", 0), ("print(", 2)])
def test_the_old_text_must_name_one_place(release, old, count):
    with pytest.raises(AssertionError, match=f"has it {count} times"):
        failures(release, "pages/guide.md", [replace(RENAMED, old=old)])


@pytest.mark.parametrize("file", ["stored.tar.xz", "guide.md"])
def test_an_entry_names_a_file_whose_upgrade_is_tested(release, file):
    with pytest.raises(AssertionError, match=f"no upgrade step can be tested for {file}"):
        needless(release, [replace(RENAMED, file=file)])


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_entry_can_remove_a_name_or_change_its_parameters(release):
    names = "client.rest.meta.get(*verbose=)\nmodels.Gone\nmodels.Tenant\n"
    release.joinpath("rest.txt").write_text(names)
    entries = [Break("", "rest.txt", "get(*verbose=)", "get()"), Break("", "rest.txt", "models.Gone", "")]

    assert len(failures(release, "rest.txt", [])) == 2
    assert failures(release, "rest.txt", entries) == []
    assert needless(release, entries) == []


def test_an_entry_can_change_the_result_of_an_import(release):
    old = '["csv: commas", "stops"]'
    release.joinpath("imports.jsonl").write_text(f"{old}\n")

    (failure,) = failures(release, "imports.jsonl", [])
    entry = Break("", "imports.jsonl", old, failure.removeprefix("now: "))

    assert '"title": "Tides"' in entry.new
    assert failures(release, "imports.jsonl", [entry]) == []


@pytest.mark.parametrize(
    ("phrase", "is_announced"),
    [
        ("Call `create` instead", True),
        ("Pass a list", True),  # of a release that has no record yet
        ("returns a bool", False),
        ("Pass a tenant", False),
        ("Call `insert`", False),
        (" ", False),
    ],
)
def test_a_phrase_must_be_in_an_upgrade_step_since_the_recorded_release(phrase, is_announced):
    entry = replace(RENAMED, step=phrase)

    assert unannounced([entry], UPGRADE, "1.0.0") == ([] if is_announced else [entry])
