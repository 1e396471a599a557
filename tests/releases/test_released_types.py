"""Type checkers still understand the modules and stubs that the last release generated.

The start of a checker is slow, so each one runs once, for the programs of all tests.
"""

import shutil
from functools import cache

import pytest

from tests.releases.releases import HERE, LAST
from tests.typing import checkers

pytestmark = pytest.mark.tools

CHECKED_PROGRAM = HERE.joinpath("checked_program.py").read_text()
MISTAKES = {number: line for number, line in enumerate(CHECKED_PROGRAM.splitlines(), 1) if line.endswith("# mistake")}
PROGRAMS = {
    "typed": (HERE.joinpath("typed_program.py").read_text(), LAST),
    "stub": (HERE.joinpath("stub_program.py").read_text(), LAST),
    "plain": (CHECKED_PROGRAM.replace("published_at", "published"), LAST),
    "strict": (CHECKED_PROGRAM, LAST / "pages" / "strict"),
    "one_file": (CHECKED_PROGRAM, LAST / "pages" / "one_file"),
}
"""The text of each program, and the folder of the `library` that it imports."""


def save_program(name, target):
    """Save a program with its `library`, and return the file's name."""
    text, folder = PROGRAMS[name]
    for file in folder.glob("library.py*"):
        shutil.copy(file, target / f"library_{name}{file.suffix}")
    program = target / f"use_{name}.py"
    program.write_text(text.replace("from library ", f"from library_{name} "))
    return program.name


@pytest.fixture(scope="module")
def check(tmp_path_factory):
    """Return a function that gives all messages of a checker that are not about another program."""

    @cache
    def run(checker):
        pytest.importorskip(checker)
        folder = tmp_path_factory.mktemp(checker)
        return getattr(checkers, checker)(folder, *(save_program(name, folder) for name in PROGRAMS))

    def check(checker, program):
        others = {f"use_{name}.py" for name in PROGRAMS if name != program}
        return [message for message in run(checker) if message.file not in others]

    return check


def errors_in(messages):
    return {(message.file, message.line): message.text for message in messages if message.is_error}


def places(program, lines):
    return {(f"use_{program}.py", line) for line in lines}


@pytest.mark.parametrize("program", ["typed", "stub"])
def test_mypy_accepts_a_program_with_its_generated_classes(program, check):
    assert check("mypy", program) == []


@pytest.mark.parametrize("program", ["plain", "strict"])
@pytest.mark.parametrize("checker", ["mypy", "basedpyright"])
def test_a_stub_accepts_right_calls_and_reports_mistakes(checker, program, check):
    errors = errors_in(check(checker, program))

    assert errors.keys() == places(program, MISTAKES), errors


@pytest.mark.parametrize("program", ["plain", "strict"])
@pytest.mark.parametrize("checker", ["ty", "pyrefly"])
def test_the_other_checkers_accept_right_calls_of_a_stub_and_know_typed_results(checker, program, check):
    of_results = [number for number, line in MISTAKES.items() if "hit.titel" in line]

    errors = errors_in(check(checker, program))

    assert places(program, of_results) <= errors.keys() <= places(program, MISTAKES), errors


@pytest.mark.parametrize("checker", ["mypy", "basedpyright", "ty", "pyrefly"])
def test_a_module_without_a_stub_accepts_right_calls_and_reports_mistakes_in_typed_ones(checker, check):
    by_name = {number for number, line in MISTAKES.items() if '"Arti' in line}  # only a stub checks these

    errors = errors_in(check(checker, "one_file"))

    assert errors.keys() == places("one_file", MISTAKES.keys() - by_name), errors
