"""Searches with a distance or certainty, and the limits that both query APIs need for them."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate.types import is_object

if TYPE_CHECKING:
    from collections.abc import Mapping

MOST_RESULTS = 10_000
"""The default of QUERY_MAXIMUM_RESULTS."""

FIRST_STEP = 100
"""Servers search this many objects first. Fewer results are complete."""

FIRST_STEP_WITH_EMBEDDING = 1200
"""Each step embeds the search text again, so the first covers all that GraphQL returns without a limit."""


def has_threshold(arguments: Mapping[str, Any]) -> bool:
    """Return True if arguments have a search with a distance or certainty. 0 is no certainty, as servers see it."""
    searches = (near for name, near in arguments.items() if name.startswith("near") and is_object(near))
    return any(near.get("distance") is not None or near.get("certainty") for near in searches)


def asks_for_all(arguments: Mapping[str, Any]) -> bool:
    """Return True if arguments have a search with a distance or certainty, and no limit."""
    limit = arguments.get("limit")
    return (limit is None or limit < 0) and has_threshold(arguments)


def needs_embedding(arguments: Mapping[str, Any]) -> bool:
    """Return True if arguments have a search by a text or by media."""
    return any(name.startswith("near") and name not in {"nearObject", "nearVector"} for name in arguments)
