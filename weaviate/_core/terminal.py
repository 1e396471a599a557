"""Terminal helpers: output in any encoding, progress bars, and command-line errors that hide secrets."""

import argparse
import os
import re
import sys
from collections.abc import Callable, Generator, Iterable, Sequence
from contextlib import contextmanager
from itertools import takewhile
from typing import Any, NoReturn

from weaviate.types import printable
from weaviate.version import __version__, install_command, manual_hint, package_name

_SECRET_OPTION = re.compile(r"-[\w-]*(api|key|token|secret|password)[\w-]*", re.IGNORECASE)
_HEADER_OPTION = re.compile(r"-H|-[\w-]*head[\w-]*")
_PASSWORD_IN_URL = re.compile(r"(?:\w+://)?[^/:@]*:(?!//)(.+)@")
_HEADER = re.compile(r"([!#$%&'*+.^_`|~0-9A-Za-z-]+):[ \t]*([^\r\n\0]*)", re.ASCII)
_VARIABLE = re.compile(r"\$(\w+)|\$\{(\w+)\}", re.ASCII)
_VARIABLE_NAME = re.compile(r"[A-Z]{1,12}\d?(_[A-Z]{0,12}\d?)*")

HEADER_HELP = "a header to send; can be repeated. $VARIABLE in the value is read from the environment"


class _StoreLast(argparse.Action):
    """Stores the value of an option that can't be repeated, and warns if that drops an earlier value."""

    def __call__(
        self, parser: argparse.ArgumentParser, namespace: Any, values: Any, option_string: str | None = None
    ) -> None:
        earlier = getattr(namespace, self.dest, self.default)
        if earlier not in (self.default, values):
            sys.stderr.write(f"{parser.prog}: warning: {option_string} is repeated, and only its last value counts\n")
        setattr(namespace, self.dest, values)


class CommandParser(argparse.ArgumentParser):
    """An argument parser that hides the values of options such as `--api-key` in its errors, which may be logged."""

    _given: Sequence[str] = ()

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self.register("action", None, _StoreLast)  # for each argument that names no action

    def parse_known_args(self, args: Iterable[str] | None = None, namespace: Any = None) -> Any:  # pyright: ignore[reportIncompatibleMethodOverride]
        """Parse the arguments, and keep them for `without_secrets`."""
        self._given = sys.argv[1:] if args is None else list(args)
        return super().parse_known_args(self._given, namespace)

    def add_version_option(self) -> None:
        """Add `--version`, which prints the name and the version of the installed package."""
        version = f"{package_name()} {__version__}"
        self.add_argument("--version", action="version", version=version, help="show the package's version and exit")

    def format_help(self) -> str:
        """Return the help, and the folder of the manual. In an epilog, argparse would wrap that path."""
        return f"{super().format_help()}\n{manual_hint()}\n"

    def error(self, message: str) -> NoReturn:
        """Print the usage and the error, and exit with status 2."""
        super().error(self.without_secrets(message))

    def without_secrets(self, message: str) -> str:
        """Return an error message with secret arguments replaced by stars, and with control characters escaped."""
        return printable(without_secrets(message, self._given))


def without_secrets(message: str, arguments: Sequence[str], *, are_valid: bool = False) -> str:
    """Return `message` with stars in place of the command-line arguments that may be secrets.

    The stars replace passwords in URLs, and the values of header options and of options such as `--api-key`.

    `are_valid` means that the arguments were parsed without an error. Then only passwords in URLs and an unquoted
    `--header Name: key` are hidden. The shell splits that header in two, so the parser takes the key for a file name,
    which an error may then show.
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


def read_variable(name: str) -> str:
    """Return the value of an environment variable for a header. Raises `ValueError` if it is not set or not valid.

    The error shows `name` only if it looks like a variable name, because the user may have passed the key itself.
    """
    value = os.environ.get(name, "").strip()
    if not (value.isascii() and value.replace("\t", " ").isprintable()):
        raise ValueError(f"the environment variable {name} contains control characters or non-ASCII characters")
    if value:
        return value
    if _VARIABLE_NAME.fullmatch(name):
        raise ValueError(f"the environment variable {name} is not set")
    raise ValueError(
        "the environment variable is not set: give its name, such as WEAVIATE_API_KEY, and not the key itself"
    )


def read_header(text: str) -> tuple[str, str] | None:
    """Split "Name: value", and replace $VARIABLE and ${VARIABLE} in the value. Return None for a text of another form.

    Raises `ValueError` for a variable that is not set.
    """
    match = _HEADER.fullmatch(text)
    if match is None:
        return None
    return match[1], _VARIABLE.sub(lambda found: read_variable(found[1] or found[2]), match[2].strip())


def escape_unknown_characters() -> None:
    """Make stdout write backslash escapes for characters that its encoding lacks, instead of raising an error.

    This matters on Windows, where redirected output uses a legacy code page.
    """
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
    """Return True if a progress bar should be shown. If `wanted` is None, it is shown when stderr is a terminal."""
    return sys.stderr.isatty() if wanted is None else wanted


@contextmanager
def progress_bar(
    title: str, total: int | Callable[[], int | None] | None, *, wanted: bool | None
) -> Generator[Callable[[int], None]]:
    """Show a progress bar on stderr, and yield a function that advances the bar by a count.

    If `wanted` is None, the bar is shown only on a terminal, and only if `rich` is installed. `total` can be a function
    if it is slow to compute. That function is called only if the bar is shown.
    """
    bar = _rich_progress(wanted=wanted) if is_shown(wanted) else None
    if bar is None:
        yield lambda _: None
        return
    with bar:
        task = bar.add_task(title, total=total() if callable(total) else total)
        yield lambda count: bar.advance(task, count)


def _rich_progress(*, wanted: bool | None) -> Any:
    """Return a `rich.progress.Progress`, or None if rich is missing and nobody asked for a bar."""
    try:
        from rich import console, progress
    except ImportError as error:
        if wanted:
            raise ImportError(f"progress=True needs the package rich: {install_command('progress')}") from error
        return None
    columns = (
        progress.TextColumn("{task.description}"),
        progress.BarColumn(),
        progress.MofNCompleteColumn(),
        progress.TimeElapsedColumn(),
    )
    # rich would send what the program prints to the bar's terminal, even if the user has redirected stdout to a file.
    prints_to_terminal = hasattr(sys.stdout, "isatty") and sys.stdout.isatty()
    return progress.Progress(*columns, console=console.Console(stderr=True), redirect_stdout=prints_to_terminal)
