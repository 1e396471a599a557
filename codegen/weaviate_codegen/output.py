"""Writes generated files: all of them or none, and never over files that were written by hand."""

from __future__ import annotations

import ast
import json
import os
import shutil
import subprocess
import sys
import tempfile
from contextlib import contextmanager
from dataclasses import dataclass
from importlib import metadata
from pathlib import Path
from typing import TYPE_CHECKING

from weaviate_codegen.errors import CodegenError

if TYPE_CHECKING:
    from collections.abc import Generator, Iterable, Mapping

Files = dict[str, bytes]
"""The content of a package's files by their relative paths, with forward slashes."""

_START = "# Made by `"


def header(subcommand: str) -> str:
    """The first line of every generated module. It names no server version, so that an upgrade changes few files."""
    return f"{_START}weaviate-codegen {subcommand}`. Not to be edited: run it again instead.\n"


@dataclass(frozen=True, slots=True)
class Difference:
    """The differences between a folder and the generated files. False if there are none."""

    missing: tuple[str, ...] = ()
    extra: tuple[str, ...] = ()
    changed: tuple[str, ...] = ()

    def __bool__(self) -> bool:
        return bool(self.missing or self.extra or self.changed)

    def lines(self, prefix: str = "") -> list[str]:
        """Return a line for each file: "missing", "extra" or "differs", and its path."""
        named = [("missing", self.missing), ("extra", self.extra), ("differs", self.changed)]
        return [f"{what:<8} {prefix}{name}" for what, names in named for name in names]


def read_tree(folder: Path) -> Files:
    """Read all files of a folder, without Python's caches and the line ends that git and tools write on Windows."""
    if not folder.is_dir():
        return {}
    found = (path for path in sorted(folder.rglob("*")) if path.is_file() and "__pycache__" not in path.parts)
    return {path.relative_to(folder).as_posix(): read_source(path) for path in found}


def read_source(path: Path) -> bytes:
    """Read a file with the line ends of Unix."""
    return path.read_bytes().replace(b"\r\n", b"\n")


def compare(folder: Path, files: Mapping[str, bytes]) -> Difference:
    """Compare a folder with the files that it should have."""
    found = read_tree(folder)
    return Difference(
        missing=tuple(sorted(files.keys() - found.keys())),
        extra=tuple(sorted(found.keys() - files.keys())),
        changed=tuple(sorted(name for name in files.keys() & found.keys() if files[name] != found[name])),
    )


def outdated(folder: Path, files: Mapping[str, bytes], api: tuple[str, ...]) -> list[str]:
    """Return a line for each difference in the files that describe the server's API. Their paths start with `api`.

    The other files, comments and docstrings depend on the version of this program.
    """
    found = read_tree(folder)
    all_differences = compare(folder, files)
    changed = (name for name in all_differences.changed if _code(found[name]) != _code(files[name]))
    parts = (all_differences.missing, all_differences.extra, changed)
    difference = Difference(*(tuple(name for name in names if name.startswith(api)) for names in parts))
    if all_differences and not difference:
        sys.stderr.write(
            f"{folder}: up to date, but written by another version of weaviate-codegen, or edited. "
            "To update it, run the command without --check\n"
        )
    return difference.lines(f"{folder}/")


def _code(source: bytes) -> str:
    """Return the code of a module without comments, docstrings, and the underscores in names of methods."""
    try:
        tree = ast.parse(source)
    except (SyntaxError, ValueError):
        return ""
    for node in ast.walk(tree):
        if isinstance(node, (ast.Module, ast.ClassDef, ast.FunctionDef, ast.AsyncFunctionDef)):
            node.body = [each for each in node.body if not _is_text(each)]
        # Until 0.3.0, names of operations were split before digits: `bm_25`.
        if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)):
            node.name = node.name.replace("_", "")
        elif isinstance(node, ast.ImportFrom) and node.module:
            node.module = node.module.replace("_", "")
    return ast.dump(tree)


def _is_text(statement: ast.stmt) -> bool:
    return isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant)


def replace_folder(folder: Path, files: Mapping[str, bytes]) -> None:
    """Replace a folder by these files in one step. If anything fails, it stays as it was."""
    folder = folder.absolute()
    _only_generated(folder)
    with _failing_as(folder):
        folder.parent.mkdir(parents=True, exist_ok=True)
        workshop = Path(tempfile.mkdtemp(prefix=f".{folder.name}-", dir=folder.parent))
    try:
        with _failing_as(folder):
            new, old = workshop / "new", workshop / "old"
            for name, content in files.items():
                path = new / name
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_bytes(content)
            if folder.exists():
                folder.rename(old)
            try:
                new.rename(folder)
            except OSError:
                if old.exists():
                    old.rename(folder)
                raise
    finally:
        shutil.rmtree(workshop, ignore_errors=True)


def replace_file(path: Path, content: bytes) -> None:
    """Write a file completely or not at all."""
    path = path.absolute()
    with _failing_as(path):
        path.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.NamedTemporaryFile(prefix=f".{path.name}-", dir=path.parent, delete=False) as file:
            new = Path(file.name)
            file.write(content)
        try:
            new.chmod(0o644)
            new.replace(path)
        except OSError:
            new.unlink(missing_ok=True)
            raise


def check_package_name(folder: Path) -> None:
    """Raise an error if Python could not import a package with this folder's name."""
    name = folder.absolute().name
    if not name.isidentifier():
        raise CodegenError(f"the folder becomes a package, and {name!r} cannot be imported", folder)


def _only_generated(folder: Path) -> None:
    """Raise an error if a folder has files that this program did not write."""
    nearest = next(path for path in (folder, *folder.parents) if path.exists())
    if not nearest.is_dir():
        raise CodegenError("expected a folder, found a file", nearest)
    for name, content in read_tree(folder).items():
        if not content.startswith(_START.encode()) and (content or not name.endswith("py.typed")):
            raise CodegenError(
                f"the folder has a file that was not generated, {name!r}: choose another folder or move the file",
                folder,
            )


@contextmanager
def _failing_as(path: Path) -> Generator[None]:
    try:
        yield
    except OSError as error:
        raise CodegenError(f"cannot write: {error.strerror or error}", path) from error


def format_files(files: Files) -> Files:
    """Format Python files as `format_folder` does."""
    with tempfile.TemporaryDirectory(prefix="weaviate-codegen-") as folder:
        for name, content in files.items():
            Path(folder, name).write_bytes(content)
        format_folder(Path(folder))
        return read_tree(Path(folder))


def format_folder(folder: Path) -> None:
    """Sort and remove imports and format the code, independent of any configuration around it."""
    ruff = _ruff()
    for command in (
        ["check", "--fix-only", "--select", "I,F401,TC005", "--config", 'lint.isort.known-first-party=["weaviate"]'],
        ["format", "--line-length", "120", "--config", "format.skip-magic-trailing-comma=true"],
    ):
        done = subprocess.run(  # noqa: S603 - our own tool on our own folder
            [ruff, *command, "--isolated", "--no-cache", "--quiet", "--target-version", "py311", str(folder)],
            capture_output=True,
            encoding="utf-8",
            check=False,
        )
        if done.returncode:
            raise CodegenError(f"ruff cannot format the generated code: {' '.join(done.stderr.split())}")


def _ruff() -> str:
    """Return the path of the installed ruff, independent of PATH."""
    for file in metadata.files("ruff") or ():
        if file.stem == "ruff" and file.parent.name in {"bin", "Scripts"}:
            return str(Path(os.fspath(file.locate())).resolve())
    raise CodegenError("the package ruff has no executable")


# Python source code, with a line for each entry, so that a change of one entry is a change of one line


def constant(name: str, type_: str, value: str, meaning: str) -> str:
    """Return the definition of a constant with its description."""
    return f'{name}: Final[{type_}] = {value}\n"""{meaning}"""\n'


def table(entries: Mapping[str, str], depth: int = 0) -> str:
    """Return a dict of strings as source code."""
    return braces({key: json.dumps(value) for key, value in entries.items()}, depth)


def braces(entries: Mapping[str, str], depth: int = 0) -> str:
    """Return a dict as source code. The values are source code already."""
    if not entries:
        return "{}"
    indent = "    " * depth
    return "{\n" + "".join(f"{indent}    {json.dumps(key)}: {text},\n" for key, text in entries.items()) + f"{indent}}}"


def strings(values: Iterable[str], depth: int = 0) -> str:
    """Return a tuple of strings as source code."""
    indent = "    " * depth
    return "(\n" + "".join(f"{indent}    {json.dumps(value)},\n" for value in values) + f"{indent})"
