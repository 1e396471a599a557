"""Recognize the requests in which the server uses the escaped form of a text. Local mode uses the text itself."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any
from urllib.parse import parse_qs, urlsplit

from tests.support.real_values import is_missorted

if TYPE_CHECKING:
    from tests.local.random_objects import Request


def has_escaped_names(request: Request) -> bool:
    """Return True for the facets of all objects, and for the groups of a vector search."""
    query = _query_of(request)
    if query.startswith("{Aggregate"):
        return not re.search("(groupBy|hybrid|nearObject|nearVector|where):", query)
    return "groupBy:" in query


def with_names(value: Any, spell: Callable[[str], str], key: str = "") -> Any:
    """Return an answer in which facets and groups have their names in another spelling. That also orders ties."""
    if isinstance(value, dict):
        return {name: with_names(each, spell, name) for name, each in value.items()}
    if isinstance(value, list):
        items = [with_names(each, spell) for each in value]
        return sorted(items, key=lambda item: (-item["occurs"], item["value"])) if key == "topOccurrences" else items
    return spell(value) if key == "value" and isinstance(value, str) else value


def sorts_escaped_texts(request: Request, earlier: list[Request]) -> bool:
    """Return True for a sort by a property whose texts have another order once they are escaped."""
    _, path, _ = request
    names = re.findall(r'path:\["(\w+)"\] order:', _query_of(request))
    for listed in parse_qs(urlsplit(path).query).get("sort", ()):
        names += listed.split(",")
    return any(is_missorted(_written_texts(name, earlier)) for name in names)


def _query_of(request: Request) -> str:
    _, path, body = request
    return body["query"] if path == "/v1/graphql" else ""


def _written_texts(name: str, requests: list[Request]) -> Iterator[str]:
    bodies = [body for _, _, body in requests if isinstance(body, dict)]
    objects = [item for body in bodies for item in body.get("objects", [body]) if "id" in item]
    for item in objects:
        value = item["properties"].get(name)
        yield from (each for each in (value if isinstance(value, list) else [value]) if isinstance(each, str))
