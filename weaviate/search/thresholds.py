"""Recognize vector searches with a distance or certainty threshold, and define the limits that they are sent with.

To return all objects within a threshold, the client repeats the search with growing limits, in GraphQL and in gRPC.
"""

from collections.abc import Mapping
from typing import Any

from weaviate.types import is_object

DEFAULT_LIMIT = 100
"""The limit that GraphQL applies to a query without `limit`, `offset` and `autocut`."""

MOST_RESULTS = 10_000
"""The default of the server's setting QUERY_MAXIMUM_RESULTS."""

FIRST_STEP = 100
"""The number of objects that the server searches first. If fewer are within the threshold, the result is complete."""

FIRST_STEP_WITH_EMBEDDING = 1200
"""The first limit for a search by text or media.

Each repeated search embeds the text again, so this limit already covers all that GraphQL returns without a limit.
"""

THRESHOLD_LIMITS = (FIRST_STEP, 1000, MOST_RESULTS, 10 * MOST_RESULTS, 100 * MOST_RESULTS)
"""The growing limits to try in a search for all objects within a distance.

The server rejects a limit above its QUERY_MAXIMUM_RESULTS.
"""


def has_threshold(arguments: Mapping[str, Any]) -> bool:
    """Return True if the arguments have a `near...` search with a distance or certainty.

    A certainty of 0 does not count, because the server treats it as not set.
    """
    searches = (near for name, near in arguments.items() if name.startswith("near") and is_object(near))
    return any(near.get("distance") is not None or near.get("certainty") for near in searches)


def asks_for_all(arguments: Mapping[str, Any]) -> bool:
    """Return True if a query asks for all objects within a distance or certainty: its limit is missing or negative."""
    limit = arguments.get("limit")
    return (limit is None or limit < 0) and has_threshold(arguments)


def needs_embedding(arguments: Mapping[str, Any]) -> bool:
    """Return True if the arguments have a `near...` search by text or media, which the server must embed first."""
    return any(name.startswith("near") and name not in {"nearObject", "nearVector"} for name in arguments)
