"""Runs mypy and basedpyright, both strict, on programs in a folder."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).parents[2]
PATHS = [str(ROOT), str(ROOT / "generated")]


class Message(NamedTuple):
    file: str
    line: int
    is_error: bool
    text: str


def mypy(folder: Path, *files: str, cache: Path = ROOT / ".mypy_cache" / "programs") -> list[Message]:
    options = ["--strict", "--follow-imports=silent", "--output=json", f"--cache-dir={cache}"]
    found = [json.loads(line) for line in _run(folder, "mypy", *options, *files).splitlines() if line]
    return [
        Message(Path(item["file"]).name, item["line"], item["severity"] == "error", item["message"]) for item in found
    ]


def basedpyright(folder: Path, *files: str) -> list[Message]:
    unused = dict.fromkeys(("reportUnusedExpression", "reportUnusedImport", "reportUnusedVariable"), False)
    settings = {"typeCheckingMode": "strict", "extraPaths": PATHS, **unused}
    folder.joinpath("pyrightconfig.json").write_text(json.dumps(settings))
    printed = _run(folder, "basedpyright", "--outputjson", "--pythonpath", sys.executable, *files)
    return [
        Message(
            Path(item["file"]).name,
            item["range"]["start"]["line"] + 1,
            item["severity"] != "information",
            item["message"],
        )
        for item in json.loads(printed)["generalDiagnostics"]
    ]


def _run(folder: Path, *command: str) -> str:
    environ = os.environ | {"MYPYPATH": os.pathsep.join(PATHS)}
    done = subprocess.run(
        [sys.executable, "-m", *command], cwd=folder, env=environ, capture_output=True, encoding="utf-8"
    )
    assert done.returncode in (0, 1), done.stdout + done.stderr
    return done.stdout
