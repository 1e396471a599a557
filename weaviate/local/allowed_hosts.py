"""Protection from DNS rebinding: the host names under which a browser may use the local server or the gateway.

A site can point its own name at 127.0.0.1. A browser then takes the local server for a part of that site, and lets the
site's pages read and write. Only the Host header shows the difference. Programs are not affected, so they may use any
name, such as that of a container's host.
"""

from collections.abc import Iterable, Mapping
from urllib.parse import urlsplit

import orjson

from weaviate._core.arguments import check_type
from weaviate.connect.network import parse_address
from weaviate.connect.transport import Request, Response


class AllowedHosts:
    """The names that browsers may use: IP addresses, `localhost`, names that end in `.localhost`, and `names`."""

    def __init__(self, names: Iterable[str]) -> None:
        if isinstance(names, str):
            raise TypeError(f"allowed_hosts must be a list of names: pass [{names!r}]")
        self._names = {_check_name(name) for name in names}

    def refusal(self, request: Request) -> Response | None:
        """Return an error response if a browser has sent the request under a foreign name. Otherwise return None."""
        headers = dict(request.headers)
        if "host" not in headers or not _is_from_browser(headers):
            return None
        name = _name_in(headers["host"])
        if self._has(name) or parse_address(name):
            return None
        return _forbidden(f"browsers may not use this server under the name {name!r}", name)

    def refusal_of_page(self, request: Request) -> Response | None:
        """Return an error response if a page of a foreign site has sent the request. Otherwise return None.

        A server needs this check if its responses have CORS headers. Any site can have an IP address as its origin, so
        only a loopback address counts as local here.
        """
        headers = dict(request.headers)
        if "origin" not in headers:
            return None
        name = _name_in(headers["origin"].rpartition("://")[2])
        address = parse_address(name)
        if self._has(name) or (address and address.is_loopback):
            return None
        return _forbidden(f"web pages of {name!r} may not use this server", name)

    def _has(self, name: str) -> bool:
        return name in self._names or name.rpartition(".")[2] == "localhost"


def _forbidden(reason: str, name: str) -> Response:
    message = (
        f"{reason}. To allow it, start the server with --allow-host {name}, or call serve(allowed_hosts=[{name!r}])"
    )
    return Response(403, {"content-type": "application/json"}, orjson.dumps({"code": 403, "message": message}))


def _is_from_browser(headers: Mapping[str, str]) -> bool:
    """Return True if a request has headers that browsers send, and that programs don't send by default."""
    if "origin" in headers or "sec-fetch-site" in headers:
        return True
    # A GET request to a page's own origin has neither of those over http. All browsers have "Gecko" in their name.
    if "Gecko" in headers.get("user-agent", ""):
        return True
    # Some browsers let a page replace User-Agent. A page can't remove Accept-Language or Connection, and can't add
    # Sec-Fetch-Mode. Node's fetch sends all three, and Deno's only the first.
    keeps_alive = headers.get("connection", "").lower() == "keep-alive"
    return "accept-language" in headers and keeps_alive and "sec-fetch-mode" not in headers


def _check_name(host: str) -> str:
    name = _name_in(check_type(host, str, "an allowed host"))
    if not name or "/" in host or "*" in host:
        raise ValueError(f"an allowed host must be a name such as 'dev.example.com', {host!r} was given")
    return name


def _name_in(host: str) -> str:
    """Return the name in a Host header, in lowercase and without a port or a final dot. Return "" if it is invalid."""
    try:
        return (urlsplit(f"//{host}").hostname or "").removesuffix(".")
    except ValueError:
        return ""
