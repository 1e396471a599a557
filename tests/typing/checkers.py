"""Runs type checkers on programs in a folder: mypy and both pyrights in strict mode, ty and pyrefly as they come."""

import json
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

from tests.support.shared_work import locked

ROOT = Path(__file__).parents[2]
PATHS = [str(ROOT), str(ROOT / "generated")]


class Message(NamedTuple):
    file: str
    line: int
    is_error: bool
    text: str


def mypy(folder: Path, *files: str, cache: Path = ROOT / ".mypy_cache") -> list[Message]:
    """Use the options and cache of scripts/lint. With any other option, mypy would check the whole package again."""
    options = ["--output=json", f"--cache-dir={cache}"]
    cache.mkdir(exist_ok=True)
    with locked(cache / "tests.lock"):  # runs take turns, because their modules have equal names
        printed = _run(ROOT, "mypy", *options, *(str(folder / file) for file in files), MYPYPATH=str(folder))
    found = [json.loads(line) for line in printed.splitlines() if line]
    return [
        Message(Path(item["file"]).name, item["line"], item["severity"] == "error", item["message"]) for item in found
    ]


def basedpyright(folder: Path, *files: str) -> list[Message]:
    unused = {"reportUnusedExpression": False, "reportUnusedImport": False, "reportUnusedVariable": False}
    return _strict_pyright("basedpyright", folder, files, unused)


def pyright(folder: Path, *files: str) -> list[Message]:
    """Run Microsoft's pyright, with all strict rules. It uses the Node.js that basedpyright installs."""
    return _strict_pyright("pyright", folder, files, {})


def _strict_pyright(program: str, folder: Path, files: tuple[str, ...], rules: dict[str, bool]) -> list[Message]:
    settings = {"typeCheckingMode": "strict", "extraPaths": PATHS, **rules}
    folder.joinpath("pyrightconfig.json").write_text(json.dumps(settings))
    # Without --outputjson, the package pyright would ask PyPI for a newer version.
    printed = _run(folder, program, "--outputjson", "--pythonpath", sys.executable, *files)
    return [
        Message(
            Path(item["file"]).name,
            item["range"]["start"]["line"] + 1,
            item["severity"] != "information",
            item["message"],
        )
        for item in json.loads(printed)["generalDiagnostics"]
    ]


def ty(folder: Path, *files: str) -> list[Message]:
    paths = [f"--extra-search-path={path}" for path in PATHS]
    printed = _run(folder, "ty", "check", f"--python={sys.executable}", "--output-format=concise", *paths, *files)
    found = re.findall(r"(?m)^(\S+):(\d+):\d+: (\w+)(\[.*)", printed)
    return [Message(Path(file).name, int(line), severity != "info", text) for file, line, severity, text in found]


def pyrefly(folder: Path, *files: str) -> list[Message]:
    folder.joinpath("pyrefly.toml").write_text(f"search-path = {json.dumps(['.', *PATHS])}")
    options = [f"--python-interpreter-path={sys.executable}", "--output-format=json"]
    return [
        Message(
            Path(item["path"]).name,
            item["line"],
            item["name"] != "reveal-type",
            f"[{item['name']}] {item['description']}",
        )
        for item in json.loads(_run(folder, "pyrefly", "check", *options, *files))["errors"]
    ]


def _run(folder: Path, *command: str, **variables: str) -> str:
    environ = os.environ | variables
    done = subprocess.run(
        [sys.executable, "-m", *command], cwd=folder, env=environ, capture_output=True, encoding="utf-8"
    )
    assert done.returncode == 0 or (done.returncode == 1 and done.stdout), done.stdout + done.stderr
    return done.stdout
