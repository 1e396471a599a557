"""Terminals: output in any encoding, progress bars, and errors of commands that show no key."""

from __future__ import annotations

import argparse
import re
import sys
from contextlib import contextmanager
from itertools import takewhile
from typing import TYPE_CHECKING, Any, NoReturn

from weaviate.types import printable
from weaviate.version import install_command

if TYPE_CHECKING:
    from collections.abc import Callable, Generator, Iterable, Sequence

_SECRET_OPTION = re.compile(r"-[\w-]*(api|key|token|secret|password)[\w-]*", re.IGNORECASE)
_HEADER_OPTION = re.compile(r"-H|-[\w-]*head[\w-]*")
_PASSWORD_IN_URL = re.compile(r"(?:\w+://)?[^/:@]*:(?!//)(.+)@")
_VARIABLE_NAME = re.compile(r"[A-Z]{1,12}\d?(_[A-Z]{0,12}\d?)*")


class CommandParser(argparse.ArgumentParser):
    """A parser whose errors don't repeat the value of an option such as `--api-key`, which ends up in logs."""

    _given: Sequence[str] = ()

    def parse_known_args(self, args: Iterable[str] | None = None, namespace: Any = None) -> Any:  # pyright: ignore[reportIncompatibleMethodOverride]
        """Parse the arguments, and keep them for `without_secrets`."""
        self._given = sys.argv[1:] if args is None else list(args)
        return super().parse_known_args(self._given, namespace)

    def error(self, message: str) -> NoReturn:
        """Print the usage and the error, and exit with status 2."""
        super().error(self.without_secrets(message))

    def without_secrets(self, message: str) -> str:
        """Return an error of this parser as it may be shown."""
        return printable(without_secrets(message, self._given))


def without_secrets(message: str, arguments: Sequence[str], *, are_valid: bool = False) -> str:
    """Return a message with stars in place of the arguments that may be keys.

    Without quotes, `--header Name: key` is two arguments. If they `are_valid`, the key was taken for a file name.
    """
    words = [part for word in arguments for part in (word.split("=", 1) if word.startswith("-") else [word])]
    secrets = [found[1] for word in words if (found := _PASSWORD_IN_URL.match(word))]
    for number, word in enumerate(words, 1):
        values = list(takewhile(lambda each: not each.startswith("--"), words[number:]))
        if _HEADER_OPTION.fullmatch(word) and values and (not are_valid or values[0].endswith(":")):
            secrets += values
        elif _SECRET_OPTION.fullmatch(word) and not are_valid:
            secrets += values[:1]
    for secret in filter(None, secrets):
        message = re.sub(rf"(?<![\w-]){re.escape(secret)}(?![\w-])", "***", message)
    return message


def unset_variable(name: str) -> str:
    """Return the error for an environment variable without a value. A key that was given as its name is not shown."""
    if _VARIABLE_NAME.fullmatch(name):
        return f"the environment variable {name} is not set"
    return "the environment variable is not set: give its name, such as WEAVIATE_API_KEY, and not the key itself"


def escape_unknown_characters() -> None:
    """Let stdout write escapes for what its encoding lacks. On Windows, redirected output has a code page."""
    if getattr(sys.stdout, "errors", None) in {"strict", "surrogateescape"}:
        _reconfigure(errors="backslashreplace")


def write_document(text: str) -> None:
    """Write JSON or another document to stdout, as UTF-8 on every system."""
    _reconfigure(encoding="utf-8", errors="backslashreplace", newline="\n")
    sys.stdout.write(text)


def _reconfigure(**settings: str) -> None:
    if reconfigure := getattr(sys.stdout, "reconfigure", None):  # the streams of notebooks have none
        reconfigure(**settings)


def is_shown(wanted: bool | None) -> bool:
    """Return True if a progress bar is wanted. None means on terminals."""
    return sys.stderr.isatty() if wanted is None else wanted


@contextmanager
def progress_bar(
    title: str, total: int | Callable[[], int | None] | None, *, wanted: bool | None
) -> Generator[Callable[[int], None]]:
    """Show a progress bar, and yield a function that advances it. With None, only on a terminal that has `rich`.

    If `total` takes time to find out, it can be a function, which is only called for a progress bar that is shown.
    """
    if not is_shown(wanted):
        yield lambda _: None
        return
    try:
        from rich import console, progress
    except ImportError as error:
        if wanted:
            raise ImportError(f"progress=True needs the package rich: {install_command('progress')}") from error
        yield lambda _: None
        return
    columns = (
        progress.TextColumn("{task.description}"),
        progress.BarColumn(),
        progress.MofNCompleteColumn(),
        progress.TimeElapsedColumn(),
    )
    with progress.Progress(*columns, console=console.Console(stderr=True)) as bar:
        task = bar.add_task(title, total=total() if callable(total) else total)
        yield lambda count: bar.advance(task, count)
