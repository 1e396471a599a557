"""Type checkers still understand the modules and stubs that the releases generated.

The start of a checker is slow, so each one runs once, for the programs of all tests.
"""

import shutil
from functools import cache

import pytest

from tests.releases.releases import HERE, RECORDS, RELEASES, distinct, releases_with
from tests.typing import checkers

pytestmark = pytest.mark.tools

TYPED_PROGRAM = HERE.joinpath("typed_program.py").read_text()
STUB_PROGRAM = HERE.joinpath("stub_program.py").read_text()
CHECKED_PROGRAM = HERE.joinpath("checked_program.py").read_text()
MISTAKES = {number: line for number, line in enumerate(CHECKED_PROGRAM.splitlines(), 1) if line.endswith("# mistake")}


def library_in(folder):
    """Return the generated module of a folder such as "0.6.0/pages", and its stub if it has one."""
    module, stub = f"{folder}/library.py", f"{folder}/library.pyi"
    return [RECORDS[module], RECORDS[stub]] if stub in RECORDS else [RECORDS[module]]


def save_program(target, text, folder, name="checked"):
    """Save a program with the `library` of a release's folder, and return the file's name."""
    origin = folder.replace("/", "_").replace(".", "_")
    for file in library_in(folder):
        shutil.copy(file, target / f"library_{origin}{file.suffix}")
    program = target / f"{name}_{origin}.py"
    program.write_text(text.replace("from library ", f"from library_{origin} "))
    return program.name


def of_each_release(target):
    for folder in distinct([release.version for release in RELEASES], library_in):
        yield save_program(target, TYPED_PROGRAM, folder, "typed")
        stub = RECORDS.get(f"{folder}/library.pyi")
        has_query_types = stub is not None and "ArticleGet" in stub.read_text("utf-8")
        if has_query_types:
            yield save_program(target, STUB_PROGRAM, folder, "stub")


def with_checks(target):
    for folder in "0.6.0/pages", "0.6.0/pages/strict", "0.8.0/pages/strict", "0.9.0/pages/strict":
        yield save_program(target, CHECKED_PROGRAM, folder)


def with_pages(target):
    yield save_program(target, CHECKED_PROGRAM.replace("published_at", "published"), "0.7.0")
    yield save_program(target, CHECKED_PROGRAM, "0.7.0/pages/strict")


def without_a_stub(target):
    folders = [f"{release.version}/pages/one_file" for release in releases_with("pages/one_file/library.py")]
    for folder in distinct(folders, library_in):
        yield save_program(target, CHECKED_PROGRAM, folder)


CHECKERS = {
    of_each_release: ["mypy"],
    with_checks: ["mypy", "basedpyright"],
    with_pages: ["mypy", "basedpyright", "ty", "pyrefly"],
    without_a_stub: ["mypy", "basedpyright", "ty", "pyrefly"],
}
"""The groups of programs, each with its checkers."""


@pytest.fixture(scope="module")
def check(tmp_path_factory):
    """Return a function that gives the files of a group, and all messages that are not about another group."""

    @cache
    def run(checker):
        pytest.importorskip(checker)
        folder = tmp_path_factory.mktemp(checker)
        groups = {file: group for group in CHECKERS if checker in CHECKERS[group] for file in group(folder)}
        return groups, getattr(checkers, checker)(folder, *groups)

    def check(checker, group):
        groups, messages = run(checker)
        files = [file for file in groups if groups[file] is group]
        return files, [message for message in messages if message.file in files or message.file not in groups]

    return check


def errors_in(messages):
    return {(message.file, message.line): message.text for message in messages if message.is_error}


def places(files, lines):
    return {(file, line) for file in files for line in lines}


def test_mypy_accepts_the_generated_classes_of_each_release(check):
    _, messages = check("mypy", of_each_release)

    assert messages == []


@pytest.mark.parametrize("checker", CHECKERS[with_checks])
def test_stubs_that_keep_their_checks_accept_right_calls_and_report_mistakes(checker, check):
    files, messages = check(checker, with_checks)

    errors = errors_in(messages)
    assert errors.keys() == places(files, MISTAKES), errors


@pytest.mark.parametrize("checker", CHECKERS[with_pages])
def test_stubs_with_pages_accept_right_calls_and_know_typed_results(checker, check):
    of_results = [number for number, line in MISTAKES.items() if "hit.titel" in line]

    files, messages = check(checker, with_pages)

    errors = errors_in(messages)
    assert places(files, of_results) <= errors.keys() <= places(files, MISTAKES), errors


@pytest.mark.parametrize("checker", CHECKERS[without_a_stub])
def test_a_module_without_a_stub_accepts_right_calls_and_reports_mistakes_in_typed_ones(checker, check):
    by_name = {number for number, line in MISTAKES.items() if '"Arti' in line}  # only a stub checks these

    files, messages = check(checker, without_a_stub)

    errors = errors_in(messages)
    assert errors.keys() == places(files, MISTAKES.keys() - by_name), errors
