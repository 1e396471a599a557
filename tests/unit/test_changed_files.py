"""`scripts/test --changed` chooses checks that exist, and no program is forgotten."""

import re
import subprocess

import pytest

from tests.support.changed_files import CHECKS, changed_files, commands_for, long_tests_for
from tests.support.paths import ROOT

PROGRAMS = {path.stem: path.read_text("utf-8") for path in ROOT.glob("tests/programs/*.py")}


@pytest.mark.parametrize("name", CHECKS)
def test_an_entry_names_files_tests_and_options_that_exist(name):
    check = CHECKS[name]

    missing = [path for path in check["files"] + check.get("tests", []) if not any(ROOT.glob(path))]
    for line in check.get("programs", ()):
        source = PROGRAMS[line.split()[0]]
        missing += [option for option in re.findall(r"--[\w-]+", line) if f'"{option}"' not in source]

    assert missing == [], f"correct [{name}] in tests/checks.toml"
    assert check.keys() <= {"about", "commands", "files", "programs", "tests"}
    assert ("about" in check) == ("programs" in check or "commands" in check)


def test_each_program_has_an_entry():
    named = {line.split()[0] for check in CHECKS.values() for line in check.get("programs", ())}

    assert {name for name, source in PROGRAMS.items() if "__main__" in source} == named, "add it to tests/checks.toml"


def test_a_source_file_gets_its_tests_programs_and_mutation_subjects():
    files = ["weaviate/batch/_engine/delivery.py"]

    commands = [line for lines in commands_for(files).values() for line in lines]

    assert "tests/server/batch" in long_tests_for(files)
    assert {"python -m tests.programs.timeout_histories 3000", "scripts/mutate batches"} <= set(commands)
    assert "scripts/mutate diff" not in commands


def test_the_generators_have_mutation_subjects_too():
    assert ["scripts/mutate diff"] in commands_for(["codegen/weaviate_codegen/diff.py"]).values()


@pytest.mark.parametrize(
    ("files", "tests"),
    [
        (["LICENSE", "tests/unit/test_deleted.py"], []),
        (["tests/unit/test_nesting.py"], ["tests/unit/test_nesting.py"]),
        (["tests/local/conftest.py", "tests/local/test_expiry.py"], ["tests/local"]),
        (["tests/support/changed_files.py"], ["tests/unit/test_changed_files.py"]),
    ],
)
def test_a_file_of_the_tests_gets_the_tests_that_use_it(files, tests):
    assert long_tests_for(files) == tests


def test_a_helper_that_is_imported_as_a_module_gets_its_tests_too():
    assert "tests/packaging/test_ray.py" in long_tests_for(["tests/support/local_mode.py"])


def test_the_changes_of_a_branch_count_whether_they_are_committed_or_not(tmp_path):
    def git(*arguments):
        settings = ["-c", "user.name=Ada", "-c", "user.email=ada@example.com", "-c", "commit.gpgsign=false"]
        subprocess.run(["git", *settings, *arguments], cwd=tmp_path, check=True, capture_output=True)

    def commit(*names):
        for name in names:
            tmp_path.joinpath(name).write_text(name)
        git("add", ".")
        git("commit", "--message", "Add files")

    git("init", "--initial-branch", "main")
    commit("same", "edited", "old name")
    git("branch", "work")
    commit("later on main")
    git("switch", "work")
    git("mv", "old name", "new name")
    commit("committed")
    tmp_path.joinpath("edited").write_text("new text")
    tmp_path.joinpath("untracked").touch()

    assert changed_files(tmp_path) == ["committed", "edited", "new name", "old name", "untracked"]
