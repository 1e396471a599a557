"""`weaviate-typed check` takes linear time, and skips a file that is too much for it. The programs are model-written."""

import json
import os
from pathlib import Path
from textwrap import indent

import pytest

from weaviate.cli.check import bounds, project_files

HEAD = 'import weaviate\nclient = weaviate.Client("http://localhost:8080")\nFIELDS = ["title"]\nresults = []\n'
WRONG = 'client.query.get("Article", ["title"]).with_limt(1).do()\n'
DOUBLED_FILTER = 'w = {"operator": "And", "operands": [w, w]}\n'
QUERIES = """\
where = {"path": ["year"], "operator": "Equal", "valueInt": 2020}
query = client.query.get("Article", FIELDS).with_where(where)
response = query.with_limit(3).do()
results.append(response)
print(FIELDS, response["data"])
"""


@pytest.fixture(autouse=True)
def few_steps(tmp_path, monkeypatch):
    """Steps are counted, so a lower limit shows the same in less time."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(bounds, "MOST_STEPS", 100_000)
    monkeypatch.setattr(project_files, "MOST_NODES", 20_000)


@pytest.mark.parametrize(
    "code",
    [
        pytest.param(QUERIES * 60, id="at the top"),
        pytest.param("def main():\n" + indent(QUERIES * 60, "    "), id="in one function"),
        pytest.param("for name in names():\n" + indent(QUERIES * 60, "    "), id="in one loop"),
        pytest.param(f"try:\n{indent(QUERIES, '    ')}except OSError:\n    pass\n" * 60, id="each in a try"),
        pytest.param(f"if is_wanted():\n{indent(QUERIES, '    ')}" * 60, id="each in a branch"),
        pytest.param(f"{QUERIES}for name in FIELDS:\n    show(name)\n" * 60, id="each with a loop"),
        pytest.param(f"{QUERIES}if 'errors' in response:\n    raise SystemExit\n" * 60, id="each with a guard"),
        pytest.param("".join(f"def f{n}():\n{indent(QUERIES, '    ')}" for n in range(60)), id="each in a function"),
    ],
)
@pytest.mark.stress
def test_a_query_takes_few_steps_however_many_others_its_file_has(command, code):
    Path("app.py").write_text(HEAD + code)

    finished = command("check", "app.py")

    assert (finished.err, finished.out.splitlines()[0]) == (
        "",
        "0 findings. Queries checked: 60 whole, 0 in part, 0 not at all.",
    )


@pytest.mark.parametrize(
    ("code", "reason"),
    [
        pytest.param('client.query.get("A", "b")' + ".with_limit(1)" * 600 + ".do()\n", "too deeply", id="chain"),
        pytest.param("x = " + "[" * 300 + "]" * 300, "does not parse", id="brackets"),
        pytest.param("s = [1]\n" + "s = [s, s]\n" * 40 + 'client.query.get("A", s).do()', "steps", id="pairs"),
        pytest.param("s = 'a'\n" + "s = s + s\n" * 40 + 'client.query.get("A", s).do()', "steps", id="sums"),
        pytest.param("s = [1]\n" + "s = [*s, *s]\n" * 40 + 'client.query.get("A", s).do()', "steps", id="stars"),
        pytest.param("s = [1]\n" + "s.extend(s)\n" * 40 + 'client.query.get("A", s).do()', "steps", id="extend"),
        pytest.param("s = 'a'\n" + "s = f'{s}{s}'\n" * 40 + 'client.query.get("A", s).do()', "steps", id="f-strings"),
        pytest.param(f"w = {{}}\n{DOUBLED_FILTER * 12}client.query.get('A').with_where(w).do()", "steps", id="filter"),
        pytest.param("a = b\n" * 5_000, "more than 20,000 nodes", id="dense"),
        pytest.param("#" * 2_000_000, "more than 2,000,000 characters", id="large"),
    ],
)
@pytest.mark.stress
def test_a_file_beyond_a_limit_is_named_and_the_others_are_checked(command, code, reason):
    Path("odd.py").write_text(HEAD + code)
    Path("usual.py").write_text(HEAD + WRONG)

    finished = command("check", ".")

    [note] = [line for line in finished.err.splitlines() if line.startswith("odd.py")]
    assert "skipped" in note
    assert reason in note
    assert (finished.status, finished.out[:11]) == (1, "usual.py:5:")
    assert "Skipped files or parts of files: 1." in finished.out


@pytest.mark.skipif(os.name == "nt", reason="needs symbolic links and named pipes")
def test_a_loop_of_links_and_a_pipe_are_named(command):
    Path("loop.py").symlink_to("loop.py")
    os.mkfifo("pipe.py")
    Path("usual.py").write_text(HEAD + WRONG)

    finished = command("check", ".")

    assert [line.partition(": skipped")[0] for line in finished.err.splitlines()[:2]] == ["loop.py", "pipe.py"]
    assert finished.out.startswith("usual.py:5:")


def test_a_carriage_return_in_a_cell_ends_a_line(command):
    cell = {"cell_type": "code", "source": [HEAD + "x = 1\r" * 3 + WRONG]}
    Path("tour.ipynb").write_text(json.dumps({"cells": [cell]}))

    assert command("check", ".").out.startswith("tour.ipynb:cell 1:8: GetBuilder has no method with_limt")
