"""What the server's error for a single item means: whether the item may be stored, and whether the cause will pass.

Servers give only a text. That of a vectorizer has the status and the message of its provider.
"""

from __future__ import annotations

import random
import re
from typing import TYPE_CHECKING

from weaviate.connect.retry import backoff

if TYPE_CHECKING:
    from weaviate.config import Retry

LONG_WAITS = 8
"""Retries for a rate limit or a restart. By default they take about two minutes, twice the window of most limits."""

SHORT_WAITS = 2
"""Retries for a provider's error that the object itself or a wrong address may have caused."""

_AFTER_STORING = re.compile(
    r"insert to (multi )?vector index|inconsistent vector lengths|^(target vector|geo prop) |prop-specific indices"
    r"|inverted ind|in hashtree|end store object|queue not found|unexpected error occurred|context (deadline|canceled)"
    r"|enough replicas|^replica "
)
_STATUS = re.compile(r"(?:with status|\(status|StatusCode):? (\d{3})\b")
_BUSY_STATUSES = frozenset({429, 502, 503, 529})
# A server that has just started takes requests before it has loaded its classes:
# https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/batch.go#L76
_NOT_READY = re.compile(
    r"could not find index for class|shard is not ready|is shutting down|already shut or dropped|leader not found"
    r"|store not open|rate limit exceeded and will not refresh|wait for rate limit quota"
)
_NO_CONNECTION = re.compile(r"send POST request.*(connection refused|connection reset|EOF)")
_USED_UP = re.compile(r"limit: 0\b|(per|/) ?(day|month)|daily|monthly", re.IGNORECASE)
_NO_CREDIT = re.compile(r"quota|credit|balance", re.IGNORECASE)
# Google and Azure also call their limits per minute a quota.
_SOON = re.compile(r"per[ _]?min|(retry|try again) (in|after|later)|check quota|rate-limits", re.IGNORECASE)


def is_after_storing(reason: str) -> bool:
    """Return True for errors that servers can report after storing an item, because an index or another node failed."""
    return _AFTER_STORING.search(reason) is not None


def waits_for(reason: str) -> int:
    """Return how often to wait and send an item again. It is 0 for a wrong value or key, and for a used-up quota."""
    if reason.startswith("invalid "):  # quotes the value, which may be any text
        return 0
    found = _STATUS.search(reason)
    if found is None:
        return LONG_WAITS if _NOT_READY.search(reason) else SHORT_WAITS if _NO_CONNECTION.search(reason) else 0
    status = int(found[1])
    if status == 429 and (_USED_UP.search(reason) or (_NO_CREDIT.search(reason) and not _SOON.search(reason))):
        return 0
    return LONG_WAITS if status in _BUSY_STATUSES else SHORT_WAITS if status == 408 or status >= 500 else 0


def seconds_before(number: int, retry: Retry) -> float:
    """Return the wait before a retry of rejected items. With a batch's default settings, it grows from 1 to 32 s."""
    return backoff(number, retry.base / 2, 4 * retry.cap) * random.uniform(0.9, 1.0)  # noqa: S311 - spreads workers
