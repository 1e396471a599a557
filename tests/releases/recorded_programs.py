"""Runs the recorded files of a release with today's code, and says what fails."""

import asyncio
import io
import json
import logging
import sys
import tempfile
import warnings
from collections.abc import Iterator, Sequence
from contextlib import chdir, contextmanager, redirect_stdout
from functools import cache
from pathlib import Path

import pytest

import weaviate
from tests.docs import cheat_sheet, projects
from tests.releases.breaks import Break, upgraded
from tests.releases.import_inputs import INPUTS, outcome
from tests.releases.public_names import rest_names
from tests.releases.releases import HERE, lost_names
from tests.support.pages import blocks, serve_with_stand_ins, shown_output, uses_library
from tests.support.tools import environment, run_python


def failures(release: Path, file: str, breaks: Sequence[Break]) -> list[str]:
    """Take the upgrade steps in a copy of a recorded file, run that in an empty folder, and return what fails."""
    run = _run_page if file.startswith("pages/") and file.endswith(".md") else _RUNNERS.get(file)
    assert run, f"no upgrade step can be tested for {file}. breaks.toml says which files an entry can name"
    with tempfile.TemporaryDirectory() as copies, tempfile.TemporaryDirectory() as folder, chdir(folder):
        copy = Path(copies, Path(file).name)
        copy.write_text(upgraded(release, file, breaks), "utf-8")
        return list(run(copy, release))


def needless(release: Path, breaks: Sequence[Break]) -> list[Break]:
    """Return the entries without which their file passes too."""
    found = []
    for entry in breaks:
        others = [other for other in breaks if other is not entry]
        if not failures(release, entry.file, others):
            found.append(entry)
    return found


def _run_page(page: Path, release: Path) -> Iterator[str]:
    """Run the blocks in one namespace, on a new server. A block that fails does not stop the later ones."""
    namespace = {"__name__": "__main__"}
    with _as_in_a_new_program() as monkeypatch, serve_with_stand_ins() as server:
        if uses_library(page):
            _provide_library(page, release / "pages", server.url, monkeypatch)
        for line, code in blocks(page):
            source = "\n" * line + "\n".join(code).replace("http://localhost:8080", server.url)
            try:
                with redirect_stdout(io.StringIO()) as output:
                    # Without `dont_inherit`, the block would get this file's import from `__future__`.
                    exec(compile(source, page, "exec", dont_inherit=True), namespace)
            except Exception as error:
                yield f"the block in line {line}: {_described(error)}"
                continue
            printed, shown = output.getvalue().splitlines(), list(shown_output(code))
            if shown and printed != shown:
                yield f"the block in line {line}: shows {shown}, prints {printed}"
        if isinstance(client := namespace.get("client"), weaviate.Client):
            client.close()


@contextmanager
def _as_in_a_new_program() -> Iterator[pytest.MonkeyPatch]:
    """Let warnings pass, and afterward undo what a page does to the log and to the path of imports."""
    logger = logging.getLogger("weaviate")
    level = logger.level
    with warnings.catch_warnings(action="ignore"), pytest.MonkeyPatch.context() as monkeypatch:
        try:
            yield monkeypatch
        finally:
            logger.setLevel(level)


def _provide_library(page: Path, pages: Path, url: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Let a page import the modules that the release generated, and create their classes."""
    has_a_stub = "--client" in page.read_text("utf-8")
    monkeypatch.syspath_prepend(pages)
    monkeypatch.syspath_prepend(pages / ("strict" if has_a_stub else "one_file"))
    with weaviate.Client(url) as client:
        for module in "library", "passages":
            monkeypatch.delitem(sys.modules, module, raising=False)
            client.schema.create(str(pages / f"{module}.schema.json"))


def _run_tutorial(page: Path, _release: Path) -> Iterator[str]:
    try:
        projects.follow(page, Path.cwd(), left_out=("mypy mistakes.py",))  # the texts of errors may change
    except AssertionError as error:
        yield str(error)


def _run_cheat_sheet(page: Path, _release: Path) -> Iterator[str]:
    with serve_with_stand_ins() as server:
        try:
            cheat_sheet.assert_tasks_are_done(asyncio.run(cheat_sheet.run_page(page, server.url)))
        except Exception as error:
            yield _described(error)


def _check_public_names(names: Path, _release: Path) -> Iterator[str]:
    return _lost(names, _public_names_of_today())


def _check_rest_names(names: Path, _release: Path) -> Iterator[str]:
    return _lost(names, rest_names())


@cache
def _public_names_of_today() -> list[str]:
    return run_python(HERE / "public_names.py", env=environment(), check=True).stdout.splitlines()


def _lost(names: Path, today: list[str]) -> Iterator[str]:
    recorded = [line for line in names.read_text("utf-8").splitlines() if line]
    return (f"{line}, {now}" for line, now in lost_names(recorded, today).items())


def _run_imports(record: Path, _release: Path) -> Iterator[str]:
    with weaviate.Client(":memory:") as client:
        client.batch.configure(callback=None, raise_on_error=False)
        for name, recorded in map(json.loads, record.read_text("utf-8").splitlines()):
            client.schema.delete_all()
            try:
                found = outcome(client, INPUTS[name])
            except Exception as error:
                yield f"{name}: {_described(error)}"
                continue
            if found != recorded:
                yield f"now: {json.dumps([name, found], ensure_ascii=False, sort_keys=True)}"


def _described(error: Exception) -> str:
    return f"{type(error).__name__}: {error}"


_RUNNERS = {
    "tutorial.md": _run_tutorial,
    "cheat-sheet.md": _run_cheat_sheet,
    "public.txt": _check_public_names,
    "rest.txt": _check_rest_names,
    "imports.jsonl": _run_imports,
}
