"""Clients with a file after a fork: only the parent process can use it, and its writes are safe."""

import os
import signal
import sqlite3
from pathlib import Path

import pytest

import weaviate
from tests.support.tools import environment, run_python

pytestmark = [pytest.mark.tools, pytest.mark.skipif(not hasattr(os, "fork"), reason="this platform has no fork")]

START = """
import gc, os, signal, sys, weaviate
from weaviate.exceptions import WeaviateBaseError

path = sys.argv[1]
client = weaviate.Client(path=path)

def write(first):
    for number in range(first, first + 10):
        client.data_object.create({"n": number}, "Article", f"{number:08d}-1111-4111-8111-000000000001", vector=[1, 2])

write(0)
"""
KILL = "os.kill(os.getpid(), signal.SIGKILL)"


def run_and_kill(program: str, path: Path) -> str:
    """Run a program that kills itself at its end, and return its output."""
    done = run_python("-c", f"{START}{program}\n{KILL}", str(path), env=environment(), timeout=300)
    assert done.returncode == -signal.SIGKILL, done.stderr
    return done.stdout


def numbers_in(path: Path) -> list[int]:
    """Return the numbers that were written to a file, and check the file."""
    with weaviate.Client(path=str(path)) as client:
        found = [each["properties"]["n"] for each in client.data_object.get(class_name="Article", limit=100)["objects"]]
    with sqlite3.connect(path) as connection:
        assert connection.execute("PRAGMA integrity_check").fetchall() == [("ok",)]
    connection.close()
    return found


@pytest.mark.each_commit
def test_writes_of_three_forked_children_are_refused(tmp_path: Path) -> None:
    path = tmp_path / "library.db"
    output = run_and_kill(
        r"""
for child in (1, 2, 3):
    if os.fork() == 0:
        try:
            write(100 * child)
        except WeaviateBaseError as error:
            os.write(1, f"{error}\n".encode())
        sys.exit()
write(10)
for child in (1, 2, 3):
    os.wait()
write(20)
""",
        path,
    )

    refusals = output.splitlines()
    assert len(refusals) == 3
    assert all(f"{path} was opened before this process was forked" in line for line in refusals)
    assert numbers_in(path) == list(range(30))


@pytest.mark.parametrize(
    "child",
    [
        "sys.exit()",
        "client.close(); sys.exit()",
        "del client; gc.collect(); sys.exit()",
        "weaviate.Client(path=path)",
    ],
    ids=["exit", "close", "garbage collection", "open again"],
)
def test_the_end_of_a_child_does_not_affect_the_file(child: str, tmp_path: Path) -> None:
    path = tmp_path / "library.db"

    run_and_kill(
        f"""
if os.fork() == 0:
    try:
        {child}
    finally:
        sys.exit()
os.wait()
write(10)
""",
        path,
    )

    assert numbers_in(path) == list(range(20))


def test_a_child_can_open_another_file(tmp_path: Path) -> None:
    path = tmp_path / "library.db"

    run_and_kill(
        """
if os.fork() == 0:
    client = weaviate.Client(path=f"{path}.child")
    write(50)
    client.close()
    sys.exit()
os.wait()
""",
        path,
    )

    assert numbers_in(path) == list(range(10))
    assert numbers_in(tmp_path / "library.db.child") == list(range(50, 60))
