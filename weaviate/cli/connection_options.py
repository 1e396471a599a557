"""The options of the `weaviate` command that say where a server is and how to log in."""

from __future__ import annotations

import argparse
import math
import re
from pathlib import Path
from typing import TYPE_CHECKING

from weaviate._core.terminal import HEADER_HELP, read_header, read_variable

if TYPE_CHECKING:
    from weaviate.client import Client
    from weaviate.connect.connection import Connection

_TITLES = {"": "access to the server", "from": "access to the server of --from", "to": "access to the server of --to"}
_HOST_AND_PORT = re.compile(r"[\w.-]+:\d+", re.ASCII)


class UsageError(Exception):
    """The arguments of a command are wrong. Nothing was read or written."""


def add_connection_options(parser: argparse.ArgumentParser, side: str = "") -> None:
    """Add the options for one server. `side` is "from" or "to" if a command has two."""
    prefix = f"--{side}-" if side else "--"
    group = parser.add_argument_group(_TITLES[side])
    group.add_argument(f"{prefix}api-key-env", metavar="NAME", help="environment variable with the API key")
    group.add_argument(
        f"{prefix}header",
        metavar="'NAME: VALUE'",
        action="append",
        default=[],
        help=HEADER_HELP,
    )
    group.add_argument(f"{prefix}ca", metavar="FILE", help="certificate authority to trust")
    group.add_argument(
        f"{prefix}timeout",
        metavar="SECONDS",
        type=float,
        help="longest wait without progress (default: 10 to connect, 60 to read)",
    )


def connect(
    place: str, args: argparse.Namespace, side: str = "", *, must_exist: bool = False, is_read_only: bool = False
) -> Client:
    """Return a client for `place`, a URL or a local-mode file, with the options of `add_connection_options`.

    `side`: "from" or "to", if the command connects to two servers.
    `must_exist`: raise `UsageError` if the file does not exist.
    `is_read_only`: if the file does not exist, use an empty in-memory database and don't create the file.
    """
    from weaviate.auth import AuthApiKey
    from weaviate.client import Client

    prefix = f"{side}_" if side else ""
    option = f"--{side}-" if side else "--"
    key_variable: str | None = getattr(args, f"{prefix}api_key_env")
    headers: list[str] = getattr(args, f"{prefix}header")
    timeout: float | None = getattr(args, f"{prefix}timeout")
    if timeout is not None and not 0 < timeout < math.inf:
        raise UsageError(f"{option}timeout must be a number of seconds greater than 0, {timeout:g} was given")
    if not _is_url(place):
        if key_variable or headers:
            raise UsageError(f"{option}api-key-env and {option}header are for servers, {place} is a local file")
        if must_exist and not Path(place).is_file():
            raise UsageError(
                f"{place} does not exist: give a URL such as http://localhost:8080 or a file of local mode"
            )
        return Client(":memory:") if is_read_only and not Path(place).exists() else Client(path=place)
    key = None if key_variable is None else AuthApiKey(_variable(key_variable, f"{option}api-key-env"))
    return Client(
        place.rstrip("/").removesuffix("/v1"),
        auth_client_secret=key,
        timeout_config=timeout or (10, 60),
        additional_headers=dict(_header(text, f"{option}header") for text in headers),
        verify=getattr(args, f"{prefix}ca") or True,
        trust_env=True,
        startup_period=None,
    )


def _is_url(place: str) -> bool:
    if _HOST_AND_PORT.fullmatch(place):
        raise UsageError(f"{place} is neither a URL nor a file: use http://{place}")
    return "://" in place or place == ":memory:"


def _header(text: str, option: str) -> tuple[str, str]:
    try:
        header = read_header(text)
    except ValueError as error:
        raise UsageError(f"{option}: {error}") from None
    if header is None:
        raise UsageError(f"{option} must have the form 'Name: value'")  # the text may contain a secret
    return header


def _variable(name: str, option: str) -> str:
    try:
        return read_variable(name)
    except ValueError as error:
        raise UsageError(f"{option}: {error}") from None


def connection_of(client: Client) -> Connection:
    """Return the connection that runs flows for a client."""
    return client._connection  # pyright: ignore[reportPrivateUsage]
