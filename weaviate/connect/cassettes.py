"""Keep the vcrpy cassettes of users' tests playing, although they lack the requests of a check that is newer.

vcrpy raises an exception for a request that it has not recorded. A check treats that as a proxy's refusal.

By default, vcrpy tells requests apart only by their method and URL, and plays each response once. So a check could use
up the response of a later call, or get the rows of another query. Its requests therefore have a URL of their own in a
program that has imported vcrpy. Servers ignore the extra parameter.
"""

from __future__ import annotations

import logging
import sys
from typing import TYPE_CHECKING, TypeVar

from weaviate.connect import operations
from weaviate.connect.flow import intercept

if TYPE_CHECKING:
    from weaviate.connect.flow import Flow, FlowStep
    from weaviate.connect.transport import Response

T = TypeVar("T")

_LOG = logging.getLogger("weaviate")


def cassette_errors() -> tuple[type[Exception], ...]:
    """Return the exception for a request that a cassette lacks, or nothing if the program does not use vcrpy."""
    error = getattr(sys.modules.get("vcr.errors"), "CannotOverwriteExistingCassetteException", None)
    return (error,) if error else ()


def unless_unrecorded(check: Flow[T]) -> Flow[T | None]:
    """Run a check, and return its result. Return None if a cassette lacks one of its requests."""
    if not cassette_errors():
        return (yield from check)
    try:
        return (yield from intercept(check, _with_own_url))
    except cassette_errors() as error:
        _LOG.info("A check is skipped, because the cassette lacks its request: %s", error)
        return None


def _with_own_url(step: FlowStep) -> Flow[Response]:
    if isinstance(step, operations.Operation):
        step = operations.amended(step, query={"check": True})
    return (yield step)
