"""Keeps keys, tokens and passwords out of the local variables of tracebacks, which tools such as Sentry report.

A secret passes through many variables on its way to the socket, also in other libraries. So the frames that handle
requests are replaced as a whole, by frames that have the same file, line and name, and no variables.
`frame.clear()` would not do: it can't clear a running frame, and it would close a generator that another thread runs.
"""

import sys
from collections.abc import Iterator
from types import FrameType, FunctionType, TracebackType
from typing import cast

_PACKAGE = __name__.partition(".")[0]
_HANDLERS = (
    *(f"{_PACKAGE}.{name}." for name in ("connect", "client", "batch._engine.senders", "embedded", "gateway")),
    *("httpx2.", "httpcore2.", "httpx.", "httpcore.", "h11.", "h2.", "anyio.", "aiohttp.", "asyncio.", "ssl."),
)
"""The modules and packages that handle credentials or requests."""


class HiddenSecrets:
    """A context manager that calls `hide_secrets` with any error of its block."""

    def __enter__(self) -> None:
        pass

    def __exit__(self, _kind: object, error: BaseException | None, _traceback: object) -> None:
        if error is not None:
            hide_secrets(error)


def hide_secrets(error: BaseException) -> None:
    """Remove the variables of the frames that handle requests from an error and its causes."""
    pending: list[BaseException | None] = [error]
    seen: set[int] = set()
    while pending:
        each = pending.pop()
        if each is not None and id(each) not in seen:
            seen.add(id(each))
            each.with_traceback(_without_secrets(each.__traceback__))
            pending += each.__cause__, each.__context__
            if isinstance(each, BaseExceptionGroup):
                pending += cast("BaseExceptionGroup[BaseException]", each).exceptions


def _without_secrets(traceback: TracebackType | None) -> TracebackType | None:
    entries: list[tuple[FrameType, int, int]] = []
    is_hidden = False
    while traceback is not None:
        frame, instruction, line = traceback.tb_frame, traceback.tb_lasti, traceback.tb_lineno or 0
        module = f"{frame.f_globals.get('__name__')}."
        is_hidden = module.startswith(_HANDLERS) or (is_hidden and _is_helper(module))
        if is_hidden:
            frame, instruction = _blank_copy(frame, line), 0
        entries.append((frame, instruction, line))
        traceback = traceback.tb_next
    for entry in reversed(entries):
        traceback = TracebackType(traceback, *entry)
    return traceback


def _is_helper(module: str) -> bool:
    """Return True for a module that has secrets only if its caller passes them."""
    return module.startswith(f"{_PACKAGE}._core.") or module.partition(".")[0] in sys.stdlib_module_names


def _blank_copy(frame: FrameType, line: int) -> FrameType:
    """Return the frame of a generator that never starts, and that seems to be at the same place."""

    def blank() -> Iterator[None]:
        yield

    given = frame.f_code
    code = blank.__code__.replace(
        co_filename=given.co_filename, co_name=given.co_name, co_qualname=given.co_qualname, co_firstlineno=max(line, 0)
    )
    copy: FrameType = FunctionType(code, frame.f_globals)().gi_frame
    return copy
