"""`weaviate-typed check` finds the mistakes in a program's queries, and nothing else. The programs are model-written."""

import json
import re
from pathlib import Path
from textwrap import dedent

import pytest

import weaviate
from tests.support import local_mode
from tests.unit.cli.check_programs import MISTAKES, RIGHT_PROGRAMS

TYPES = {"title": "text", "year": "int", "published": "date", "author": "Author"}
CLASSES = [
    {"class": "Article", "properties": [{"name": name, "dataType": [kind]} for name, kind in TYPES.items()]},
    {"class": "Author", "properties": [{"name": "name", "dataType": ["text"]}]},
    {"class": "Note", "multiTenancyConfig": {"enabled": True}, "properties": [{"name": "text", "dataType": ["text"]}]},
]
PRELUDE = """
import weaviate
client = weaviate.Client("http://localhost:8080")
RECENT = {"path": ["year"], "operator": "GreaterThan", "valueInt": 2020}
TIDES = {"path": ["title"], "operator": "Equal", "valueText": "Tides"}
"""


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write({"schema.json": json.dumps({"classes": CLASSES})})


def write(files):
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(dedent(text))


def cases(text):
    """Programs, each below a line `## its name`."""
    parts = re.split(r"(?m)^## (.*)\n", text)[1:]
    programs = {name: PRELUDE + code for name, code in zip(parts[::2], parts[1::2], strict=True)}
    programs |= {f"{name}, in long blocks": lengthened(code) for name, code in programs.items()}
    return [pytest.param(code, id=name) for name, code in programs.items()]


def lengthened(code):
    """Add a large statement to the module and to each function. Only parts of such blocks are followed."""
    filler = f"filler = {[0] * 700}\n"
    return re.sub(r"(?m)^( *)(?:async )?def .*:\n", rf"\g<0>\1    {filler}", code) + filler


def notebook(*cells):
    return json.dumps({"cells": [{"cell_type": kind, "source": text.splitlines(True)} for kind, text in cells]})


@pytest.mark.parametrize("code", cases(MISTAKES))
def test_each_mistake_is_reported_at_its_line(command, code):
    write({"app.py": code})
    marks = [(number, line.partition("# ! ")[2]) for number, line in enumerate(code.splitlines(), 1) if "# ! " in line]

    finished = command("check", "app.py", "--schema", "schema.json")

    findings = finished.out.splitlines()[:-1]
    assert (finished.status, len(findings)) == (1, len(marks)), finished.out
    for finding, (number, message) in zip(findings, marks, strict=True):
        assert re.match(rf"app\.py:{number}: .*{message}", finding)


@pytest.mark.parametrize("code", cases(RIGHT_PROGRAMS))
def test_a_right_program_has_no_findings(command, code):
    write({"app.py": code})

    finished = command("check", "app.py", "--schema", "schema.json")

    assert finished.status == 0, finished.out
    assert all(
        re.match(r"app\.py:[\d, ]+: (checked in part|not checked): ", line) for line in finished.err.splitlines()
    )
    assert "0 whole, 0 in part, 0 not at all" not in finished.out


def test_a_format_string_reads_no_attribute(command):
    code = """client.query.get("Article", ["{0.link_on}".format(weaviate.LinkTo("secret", "B", ["c"]))]).do()"""
    write({"app.py": PRELUDE + code})

    assert "secret" not in command("check", "app.py", "--schema", "schema.json").out


def test_the_summary_says_how_much_was_checked(command):
    code = """
    client.query.get("Article", "title").with_bm25(ask()).with_limit(count()).do()
    client.query.get("Article", "title").with_where(where()).do()
    client.query.get(name(), "title").do()
    client.query.raw(text())
    """
    write({"app.py": PRELUDE + dedent(code)})

    assert command("check", ".").out.splitlines() == [
        "0 findings. Queries checked: 1 whole, 2 in part, 1 not at all.",
        "Classes and properties were not checked: add --url or --schema.",
    ]


def test_each_query_that_was_not_checked_whole_is_listed_with_its_reason(command):
    code = """
    client.query.get("Article", "title").with_bm25(ask()).do()
    client.query.get(name(), "title").do()
    client.query.get("Article", fields()).with_where(where()).do()
    client.query.get(name(), "year").do()
    show(client.query.get("Article", "title"))
    client.query.raw(text())
    """
    write({"app.py": PRELUDE + dedent(code)})

    brief, verbose = command("check", "app.py"), command("check", "app.py", "--verbose")

    assert brief.err.splitlines() == [
        "app.py:8, 10: checked in part: the class is computed",
        "app.py:9: checked in part: a property is computed, a filter is computed",
        "app.py:11: checked in part: other code may finish it",
        "app.py:12: not checked: an argument of raw is computed",
    ]
    assert verbose.err.splitlines()[:2] == [
        "app.py:8: checked in part: the class is computed",
        '    client.query.get(name(), "title").do()',
    ]
    assert (verbose.status, verbose.out) == (0, brief.out)


def test_calls_of_other_libraries_are_not_counted(command):
    code = """
    request.query.get("page")
    request.query.get("tags", ["a"]).copy()
    User.query.get(1).with_parent(owner)
    WeaviateSource.query.get(key).to_dict()
    mock.query.get("Article").with_near_text().do.return_value = {}
    chain = client.query.get().with_limit()
    db.query.raw("select 1")
    s3.delete_objects(Bucket="b", Delete={"Objects": []})
    """
    write({"app.py": PRELUDE + dedent(code)})

    assert command("check", ".").out.startswith("0 findings. Queries checked: 0 whole, 0 in part, 0 not at all.")


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_query_with_very_many_branches_is_checked_in_part(command):
    branches = "".join(f"    if a{n}:\n        query.with_limit({n + 1})\n" for n in range(40))
    write({"app.py": f'def f():\n    query = client.query.get("Article", "titel")\n{branches}    query.do()'})

    assert "1 finding. Queries checked: 0 whole, 1 in part" in command("check", ".", "--schema", "schema.json").out


@pytest.mark.parametrize(
    ("imports", "fields"),
    [
        ("from shop.names import FIELDS", "FIELDS"),
        ("from .names import FIELDS as SELECTED", "SELECTED"),
        ("from . import names", "names.FIELDS"),
        ("import shop.names", "shop.names.FIELDS"),
        ("from shop import FIELDS", "FIELDS"),
        ("from shop.names import *", "FIELDS"),
        ("from shop.names import Field", "[Field.TITLE.value]"),
    ],
)
def test_constants_are_followed_through_imports_without_running_them(command, imports, fields):
    write(
        {
            "src/shop/__init__.py": "from .names import FIELDS",
            "src/shop/names.py": 'open("ran", "w")\nFIELDS = ["titel"]\nclass Field(Enum):\n    TITLE = "titel"',
            "src/shop/search.py": f'{imports}\ndef search(client):\n    client.query.get("Article", {fields}).do()',
        }
    )

    finished = command("check", "src/shop/search.py", "--schema", "schema.json")

    assert finished.out.startswith(f"{Path('src/shop/search.py')}:3: Cannot query field 'titel'")
    assert not Path("ran").exists()


def test_the_cells_of_a_notebook_are_one_program(command):
    cells = [
        ("markdown", "# Tour"),
        ("code", '%pip install x\nfiles = !ls\nFIELDS = ["titel"]'),
        ("code", "%%bash\nls -l /tmp | wc"),
        ("code", "def unfinished("),
        ("code", '\nawait client.query.get("Article", FIELDS).do()'),
    ]
    write({"tour.ipynb": notebook(*cells)})

    finished = command("check", ".", "--schema", "schema.json")

    assert finished.out.startswith("tour.ipynb:cell 5:2: Cannot query field 'titel'")
    assert re.fullmatch(r"tour\.ipynb:cell 4:1: skipped, .*\n", finished.err)


def test_broken_files_are_named_and_environments_are_left_out(command):
    wrong = 'client.query.get("Article", "title").with_limit(0).do()'
    write({"old.py": "\nprint 'x'", "empty.ipynb": "[]", "env/pyvenv.cfg": "", "env/a.py": wrong, ".tox/a.py": wrong})
    Path("binary.py").write_bytes(b"\xff\x00")

    finished = command("check", ".")

    assert finished.status == 0
    assert sorted(line.partition(": skipped")[0] for line in finished.err.splitlines()) == [
        "binary.py",
        "empty.ipynb",
        "old.py:2",
    ]


def test_a_server_gives_the_same_finding_as_validation_at_run_time(command):
    write({"app.py": 'client.query.get("Article", "title").with_sort({"path": ["yaer"]}).do()'})
    with local_mode.serving({}) as url:
        with weaviate.Client(url, additional_config=weaviate.Config(validation="schema")) as client:
            client.schema.create("schema.json")
            with pytest.raises(ValueError, match="no property yaer") as raised:
                client.query.get("Article", "title").with_sort({"path": ["yaer"]}).do()

        finished = command("check", "app.py", "--url", url)

    assert str(raised.value).endswith(finished.out.splitlines()[0].removeprefix("app.py:1: "))


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["nope.py"], "nope.py does not exist"),
        ([".", "--schema", "nope.json"], "nope.json"),
        ([".", "--schema", "other.json"], "needs its name"),
        ([".", "--schema", "types.json"], "class definitions"),
        ([".", "--url", ":memory:"], "has no classes"),
        ([".", "--url", ":memory:", "--schema", "schema.json"], "not allowed with"),
    ],
)
def test_an_error_has_status_2(command, arguments, message):
    write({"other.json": "{}", "types.json": '{"class": "A", "properties": [{"name": "a", "dataType": 1}]}'})

    finished = command("check", *arguments)

    assert (finished.status, finished.out) == (2, "")
    assert message in finished.err


def test_the_guide_shows_what_the_command_prints(command):
    page = (Path(__file__).parents[3] / "docs" / "switching" / "check.md").read_text("utf-8")
    line, *shown = page.partition("```console\n")[2].partition("```")[0].splitlines()
    article = [{"name": "title", "dataType": ["text"]}, {"name": "wordCount", "dataType": ["int"]}]
    write(
        {
            "search.py": page.partition("```python no-run\n")[2].partition("```")[0],
            "schema.json": json.dumps({"class": "Article", "properties": article}),
        }
    )

    assert command(*line.split()[2:]).out.splitlines() == shown
