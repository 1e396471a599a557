"""Reads JSON documents from files and servers."""

import argparse
import asyncio
import ipaddress
import json
import ssl
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit
from urllib.request import getproxies

import httpx2

from weaviate._core.python_schema import is_python_schema, load_python_schema
from weaviate._core.terminal import HEADER_HELP, read_header, read_variable
from weaviate.version import __version__
from weaviate_codegen.errors import CodegenError, StatusError

TOTAL_SECONDS = 60.0
MAX_BYTES = 64 * 2**20
MAX_REASON = 300
"""The maximum number of characters to show of a server's error message."""

_HEADERS = {
    "Accept": "application/json",
    "Content-Type": "application/json",
    "User-Agent": f"weaviate-typed/{__version__}",
}

_FILE_HINT = (
    ". For a file of local mode, run `weaviate schema show --url FILE --json > schema.json`, "
    "then `weaviate-codegen classes --schema schema.json`"
)


@dataclass(frozen=True, slots=True)
class Access:
    """The headers for a server, with its API key, and the certificate authority to trust."""

    headers: tuple[tuple[str, str], ...] = field(default=(), repr=False)
    ca: Path | None = None


def add_source_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the options of commands that send requests to a server."""
    parser.add_argument("--api-key-env", metavar="NAME", help="environment variable with the server's API key")
    parser.add_argument("--header", metavar="'NAME: VALUE'", action="append", default=[], help=HEADER_HELP)
    parser.add_argument("--ca", metavar="FILE", type=Path, help="certificate authority to trust")


def access(args: argparse.Namespace) -> Access:
    """Read the options of `add_source_arguments`."""
    headers: list[tuple[str, str]] = []
    if args.api_key_env is not None:
        try:
            headers.append(("Authorization", f"Bearer {read_variable(args.api_key_env)}"))
        except ValueError as error:
            raise CodegenError(f"--api-key-env: {error}") from None
    for position, text in enumerate(args.header, start=1):
        try:
            header = read_header(text)
        except ValueError as error:
            raise CodegenError(f"--header: {error}") from None
        if header is None:
            raise CodegenError(f"--header: number {position} does not have the form 'Name: value'")
        headers.append(header)
    return Access(tuple(headers), args.ca)


def is_url(source: str) -> bool:
    """Return True if `source` is a URL and not a file."""
    return source.lower().startswith(("http://", "https://"))


def endpoint(url: str, path: str) -> str:
    """Return the URL of a path such as "/v1/meta" on a server. A URL that ends with ".json" is returned unchanged.

    Raises an error if the URL is invalid, or has credentials, a query or a fragment.
    """
    if "@" in url:
        raise CodegenError("the URL must not contain credentials: give them with --api-key-env or --header")
    try:
        parts = urlsplit(url)
        valid = is_url(url) and bool(parts.hostname) and parts.port != 0
    except ValueError:
        valid = False
    if not valid:
        hint = _FILE_HINT if url.endswith((".db", ".sqlite", ".sqlite3")) else ""
        raise CodegenError(f"expected a URL such as http://localhost:8080{hint}", url)
    if "?" in url or "#" in url:
        raise CodegenError("expected a URL without a query", url)
    return url if url.endswith(".json") else url.rstrip("/").removesuffix("/v1") + path


def read_json(path: str | Path) -> Any:
    """Read a JSON file."""
    try:
        content = Path(path).read_bytes()
    except OSError as error:
        raise CodegenError(f"cannot read: {error.strerror or error}", path) from error
    return _decoded(content, str(path))


def read_schema_source(source: str) -> Any:
    """Read a schema from a JSON file, or import it from "package.module:name"."""
    if not is_python_schema(source):
        return read_json(source)
    try:
        return load_python_schema(source)
    except ValueError as error:
        raise CodegenError(str(error)) from error


def fetch_json(url: str, access: Access = Access()) -> Any:
    """Send a GET request and return the JSON response."""
    return _decoded(_request("GET", url, access), url)


def post_json(url: str, payload: object, access: Access = Access()) -> Any:
    """Send a JSON document and return the JSON response."""
    return _decoded(_request("POST", url, access, json.dumps(payload).encode()), url)


def _request(method: str, url: str, access: Access, body: bytes | None = None) -> bytes:
    """Send a request and return the response body. Redirects are not followed, so credentials reach no other server."""
    try:
        verify = True if access.ca is None else ssl.create_default_context(cafile=access.ca)
    except OSError as error:
        raise CodegenError(f"--ca: not a certificate authority: {error}", access.ca) from error

    async def exchange() -> tuple[httpx2.Response, bytes]:
        content = bytearray()
        async with (
            asyncio.timeout(TOTAL_SECONDS),
            httpx2.AsyncClient(
                headers=_HEADERS, verify=verify, timeout=None, trust_env=not _needs_no_proxy(url)
            ) as client,
            client.stream(method, url, headers=access.headers, content=body) as response,
        ):
            async for part in response.aiter_bytes():
                content += part
                if len(content) > MAX_BYTES:
                    raise CodegenError(f"the response is longer than {MAX_BYTES} bytes", url)
        return response, bytes(content)

    try:
        response, content = asyncio.run(exchange())
    except TimeoutError as error:
        raise CodegenError(f"timed out after {TOTAL_SECONDS:g} seconds", url) from error
    except httpx2.ConnectError as error:
        advice = ". Give the file of its certificate authority with --ca" if "issuer certificate" in str(error) else ""
        raise CodegenError(f"cannot connect to the server: {error}{advice}", url) from error
    except httpx2.HTTPError as error:
        raise CodegenError(f"request failed: {error}", url) from error
    if response.status_code == 200:
        return content
    raise StatusError(_refusal(response, content), url, response.status_code)


def _needs_no_proxy(url: str) -> bool:
    """Return True if the URL's host is an IP address in a network that NO_PROXY lists, such as 10.0.0.0/8.

    httpx2 only matches host names and single addresses.
    """
    networks: list[ipaddress.IPv4Network | ipaddress.IPv6Network] = []
    for entry in getproxies().get("no", "").split(","):
        with suppress(ValueError):
            networks.append(ipaddress.ip_network(entry.strip().strip("[]"), strict=False))
    try:
        address = ipaddress.ip_address(urlsplit(url).hostname or "")
    except ValueError:
        return False
    return any(address in network for network in networks)


def _refusal(response: httpx2.Response, content: bytes) -> str:
    reason = " ".join(_reason(content).split())[:MAX_REASON]
    text = f"the server answered {response.status_code} {response.reason_phrase}{reason and f' ({reason})'}"
    if response.status_code in {401, 403}:
        return f"{text}: give credentials with --api-key-env or --header"
    if response.is_redirect:
        return f"{text}: redirects are not followed, use the URL {response.headers.get('location')}"
    return text


def _reason(content: bytes) -> str:
    """Return the messages of an error response: `{"message": "..."}` or `{"error": [{"message": "..."}]}`."""
    try:
        body = json.loads(content)
        return "; ".join(str(error["message"]) for error in body.get("error") or [body])
    except AttributeError, KeyError, TypeError, ValueError, RecursionError:
        return ""


def _decoded(content: bytes, where: str) -> Any:
    try:
        return json.loads(content)
    except (ValueError, RecursionError) as error:
        raise CodegenError(f"not valid JSON: {error}", where) from error
