"""The parts of a server's description that the generator can't translate, and what it does without them.

A translation calls `omit` for such a part and goes on. The commands collect these calls with `allowed`, and print them.
Elsewhere `omit` raises, so `scripts/codegen` writes all of the built-in packages or nothing.
"""

import json
from collections.abc import Generator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from weaviate_codegen.errors import CodegenError

_KEY = "x-omitted"
_lines: ContextVar[list[str] | None] = ContextVar("omissions", default=None)


@contextmanager
def allowed() -> Generator[list[str]]:
    """Allow omissions in a block. The list gets a line for each."""
    lines: list[str] = []
    with _lines.set(lines):
        yield lines


def are_allowed() -> bool:
    """Return True inside of `allowed`."""
    return _lines.get() is not None


def omit(outcome: str, reason: CodegenError) -> None:
    """Report an outcome such as "Left out GET /things". Raises `reason` unless omissions are allowed."""
    _report(f"{outcome}: {reason.message}", reason)


def keep_installed_type(name: str) -> None:
    """Report that a field keeps its installed type, because the client can't use it as `Any`."""
    omit(f"Used the installed type of {name}, in place of Any", CodegenError("the client needs it"))


def stored(document: bytes) -> bytes:
    """Return a JSON document with the omissions so far, so that its readers learn what it lacks."""
    if not (lines := _lines.get()):
        return document
    return (json.dumps(json.loads(document) | {_KEY: lines}, indent=1, ensure_ascii=False) + "\n").encode()


def recall(document: Mapping[str, Any], where: object) -> None:
    """Report the omissions that a stored document was written with."""
    for line in document.get(_KEY, ()):
        _report(line, CodegenError(f"the document is incomplete. {line}", where))


def _report(line: str, error: CodegenError) -> None:
    lines = _lines.get()
    if lines is None:
        raise error
    if line not in lines:
        lines.append(line)
