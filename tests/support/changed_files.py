"""Choose the long tests, the programs and the mutation subjects for the files that differ from the branch main.

`scripts/test --changed` runs the tests, and prints the other commands. tests/checks.toml says what a file needs.
"""

import argparse
import re
import subprocess
import tomllib
from pathlib import PurePosixPath

from tests.support.paths import ROOT

CHECKS = tomllib.loads(ROOT.joinpath("tests/checks.toml").read_text("utf-8"))
SUBJECTS = tomllib.loads(ROOT.joinpath("tests/mutation/subjects.toml").read_text("utf-8"))["subjects"]


def changed_files(checkout=ROOT):
    """Return the files that changed since this branch left main, whether they are committed or not."""

    def git(*arguments):
        return subprocess.run(["git", *arguments], cwd=checkout, stdout=subprocess.PIPE, encoding="utf-8", check=True)

    branches = git("for-each-ref", "--format=%(refname)", "refs/heads/main", "refs/remotes/origin/main").stdout.split()
    changed = git("diff", "-z", "--name-only", "--no-renames", "--merge-base", branches[0] if branches else "HEAD")
    new = git("ls-files", "-z", "--others", "--exclude-standard")
    return sorted(filter(None, (changed.stdout + new.stdout).split("\0")))


def matches(files, pattern):
    return any(PurePosixPath(file).full_match(pattern) for file in files)


def checks_for(files):
    return [check for check in CHECKS.values() if any(matches(files, pattern) for pattern in check["files"])]


def long_tests_for(files):
    """Return the files and folders of tests. None of them lies in another."""
    chosen = {path for check in checks_for(files) for path in check.get("tests", ())}
    for file in files:
        if matches([file], "tests/**/*.py") and ROOT.joinpath(file).exists():
            chosen.update(_tests_that_use(PurePosixPath(file)))
    return sorted(path for path in chosen if not any(path.startswith(f"{other}/") for other in chosen))


def _tests_that_use(file):
    """Return a test file itself, the folder of a conftest.py, or the test files that import a helper."""
    if file.name.startswith("test_"):
        return [str(file)]
    if file.name == "conftest.py":
        return [str(file.parent)]
    package = _module_of(file.parent)
    an_import = re.compile(rf"from {package}(\.{file.stem} import| import (\([^)]*|.*)\b{file.stem}\b)")
    tests = [path for path in ROOT.glob("tests/**/test_*.py") if an_import.search(path.read_text("utf-8"))]
    return [path.relative_to(ROOT).as_posix() for path in tests]


def _module_of(file):
    return str(file).removeprefix("codegen/").removesuffix(".py").removesuffix("/__init__").replace("/", ".")


def commands_for(files):
    """Return the commands that take too long to run unasked, under a line that says when they are needed."""
    commands = {}
    for check in checks_for(files):
        programs = [f"python -m tests.programs.{each}" for each in check.get("programs", ())]
        if lines := programs + check.get("commands", []):
            commands[check["about"]] = lines
    modules = {_module_of(file) for file in files}
    for name, subject in SUBJECTS.items():
        if modules & subject["code"].keys():
            commands[subject["about"]] = [f"scripts/mutate {name}"]
    return commands


def main():
    parser = argparse.ArgumentParser(prog="python -m tests.support.changed_files", description=__doc__)
    parser.add_argument("files", nargs="*", help="paths from the root of the checkout; by default the changed files")
    parser.add_argument("--tests", action="store_true", help="print the paths of the long tests instead")
    arguments = parser.parse_args()
    files = arguments.files or changed_files()
    if arguments.tests:
        print(*long_tests_for(files))
        return
    for about, lines in commands_for(files).items():
        print(f"\n# If you changed {about}:", *lines, sep="\n")


if __name__ == "__main__":
    main()
