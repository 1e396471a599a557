"""Follows a page that builds a project, as its reader would.

A block whose first line names a file, as `# main.py` does, is saved. `# main.py, continued` adds to the file.
The commands of ```console blocks run in a shell, and must print what the page shows. `EXAMPLES` stands for the
folder examples/. ```sh blocks don't run, because they install packages or start servers.
"""

import os
import re
import shlex
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

from tests.support.pages import blocks
from tests.support.paths import ROOT
from tests.support.shared_work import locked

TUTORIAL = ROOT / "docs" / "tutorial.md"
RECIPES = ROOT / "docs" / "recipes"
EXAMPLE_RECIPES = ROOT / "examples" / "recipes"
ADDRESS = "http://localhost:8080"
FILE_NAME = re.compile(r"# (\S+\.\w+)(, continued)?")
MYPY_CACHE = ROOT / ".mypy_cache" / "projects"
"""Shared by the projects in this environment, so that mypy reads the client and its libraries only once."""


class File(NamedTuple):
    name: str
    text: str
    is_continued: bool


class Command(NamedTuple):
    line: str
    output: list[str]


def steps(page):
    """Yield the files and the commands of a page, in order."""
    for number, code in blocks(page, ("py", "toml", "console")):
        if named := FILE_NAME.fullmatch(code[0]):
            text = "\n".join(code[1:] if named[2] else code) + "\n"
            yield File(named[1], text, is_continued=bool(named[2]))
            continue
        assert code[0].startswith("$ "), f"{page}:{number} names no file and no command"
        for command in re.split(r"(?m)^\$ ", "\n".join(code))[1:]:
            line, *output = command.splitlines()
            yield Command(line, output)


def files(page):
    return [step for step in steps(page) if isinstance(step, File)]


def save(file, folder):
    path = folder / file.name
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"{path.read_text()}\n\n{file.text}" if file.is_continued else file.text)


def run(command, folder, url=ADDRESS, **variables):
    """Run a command with the programs of this environment, and compare what it prints with the page."""
    inherited = {name: value for name, value in os.environ.items() if not re.match("PYTEST_|.*WEAVIATE_URL", name)}
    path = os.pathsep.join([str(Path(sys.executable).parent), os.environ["PATH"]])
    environ = inherited | {"PATH": path, "COLUMNS": "80", "NO_COLOR": "1", **variables}
    line = command.line.replace(ADDRESS, url).replace("EXAMPLES", shlex.quote(str(ROOT / "examples")))

    with ExitStack() as stack:
        if line.startswith("mypy --strict") and "PATH" not in variables:
            MYPY_CACHE.mkdir(parents=True, exist_ok=True)
            stack.enter_context(locked(MYPY_CACHE / "tests.lock"))  # the modules of projects have equal names
            environ["MYPY_CACHE_DIR"] = str(MYPY_CACHE)
        done = subprocess.run(
            line, shell=True, cwd=folder, env=environ, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
        )

    assert without_times(done.stdout.splitlines()) == without_times(command.output), f"$ {line}\n{done.stdout}"
    assert bool(done.returncode) == any(": error: " in shown for shown in command.output), line


def save_files(page, folder):
    """Save the files that a page shows, and those that it copies from the examples."""
    for step in steps(page):
        if isinstance(step, File):
            save(step, folder)
        elif step.line.startswith("cp EXAMPLES/"):
            run(step, folder)


def without_times(lines):
    return [re.sub(r" in [\d.]+s.*", "", line) for line in lines]


def follow(page, folder, left_out=(), **variables):
    """Take all steps of a page, except the commands that need a real server or start with one of `left_out`."""
    for step in steps(page):
        if isinstance(step, File):
            save(step, folder)
        elif ADDRESS not in step.line and not step.line.startswith(left_out):
            run(step, folder, **variables)


def command_for_a_server(page):
    [command] = (step for step in steps(page) if isinstance(step, Command) and ADDRESS in step.line)
    return command
