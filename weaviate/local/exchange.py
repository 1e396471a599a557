"""A request as handlers see it, and their answer."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from weaviate.local.errors import Refusal, invalid

if TYPE_CHECKING:
    from collections.abc import Mapping

CONSISTENCY_LEVELS = ("ONE", "QUORUM", "ALL")


@dataclass(frozen=True, slots=True)
class LocalResponse:
    """A status and a JSON body, None for an empty body."""

    status: int
    body: Any = None
    headers: Mapping[str, str] = field(default_factory=dict[str, str])


@dataclass(frozen=True, slots=True)
class LocalRequest:
    """The parameters of the path, the parameters of the query, and the decoded body."""

    path: Mapping[str, str]
    query: Mapping[str, str]
    body: Any = None

    def integer(self, name: str) -> int | None:
        """Return an integer of the query, or None if it is missing."""
        text = self.query.get(name)
        if not text:
            return None
        digits = text.removeprefix("-").removeprefix("+")
        if not (digits.isascii() and digits.isdigit() and -(2**63) <= int(text) < 2**63):
            raise invalid(601, f"{name} must be an integer, '{text}' was given")
        return int(text)

    def listed(self, name: str) -> list[str]:
        """Return a list of the query, whose items are separated by commas."""
        text = self.query.get(name, "")
        return text.split(",") if text else []

    @property
    def tenant(self) -> str:
        """The tenant of the query, "" if it is missing."""
        return self.query.get("tenant", "")

    def check_consistency(self) -> None:
        """Check that the consistency level exists. With one node, all levels are equal."""
        level = self.query.get("consistency_level")
        if level and level not in CONSISTENCY_LEVELS:
            raise Refusal(f"consistency_level must be one of {', '.join(CONSISTENCY_LEVELS)}, '{level}' was given", 400)
