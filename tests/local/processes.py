"""Runs `python -m weaviate.local` in tests."""

import re
import subprocess
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass

from tests.support.tools import environment

READY = re.compile(r"Weaviate 1\.41\.3 in local mode is ready at (http://\S+) \((.+)\)\n")


@dataclass
class Served:
    """A running server. `where` is the end of its first line of output."""

    process: subprocess.Popen[str]
    url: str
    where: str


def command(*arguments: str) -> list[str]:
    return [sys.executable, "-m", "weaviate.local", *arguments]


@contextmanager
def serving(*arguments: str, env: Mapping[str, str] | None = None) -> Iterator[Served]:
    """Run a server on a free port, and kill it at the end."""
    process = subprocess.Popen(
        command("--port", "0", *arguments), stdout=subprocess.PIPE, env=environment(env), text=True
    )
    assert process.stdout is not None
    try:
        line = process.stdout.readline()
        ready = READY.fullmatch(line)
        assert ready is not None, f"it printed {line!r} and ended with {process.poll()}"
        yield Served(process, ready[1], ready[2])
    finally:
        process.kill()
        process.wait()
        process.stdout.close()


def run(*arguments: str, env: Mapping[str, str] | None = None) -> subprocess.CompletedProcess[str]:
    """Run the command until it ends by itself."""
    return subprocess.run(command(*arguments), capture_output=True, env=environment(env), text=True, timeout=120)
