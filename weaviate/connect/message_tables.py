"""The generated descriptions of messages: the installed ones, or those of `Client(api=...)`."""

from __future__ import annotations

from functools import cache, cached_property
from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import release_numbers

if TYPE_CHECKING:
    from collections.abc import Mapping

    from weaviate.connect.generated_api import PicklableModule

_TRANSLATED = (1, 39, 0)
"""The server version whose messages `weaviate.search` translates by hand. Later fields go by their generated names."""


class MessageTables:
    """The tables of one generated package, loaded at their first use. Compared and hashed by identity."""

    def __init__(self, package: PicklableModule | None) -> None:
        self._package = package

    def __reduce__(self) -> tuple[Any, ...]:
        return message_tables, (self._package,)

    @cached_property
    def fields(self) -> Mapping[str, Mapping[str, str]]:
        """The type of each field of each message."""
        return dict(self._modules().tables.MESSAGES)

    @cached_property
    def numbers(self) -> Mapping[str, Mapping[str, int]]:
        """The number of each field of a message, and of each value of an enum."""
        return dict(self._modules().numbers.NUMBERS)

    @cached_property
    def enums(self) -> Mapping[str, tuple[str, ...]]:
        """The values of each enum."""
        return dict(self._modules().tables.ENUMS)

    @cached_property
    def groups(self) -> Mapping[str, Mapping[str, str]]:
        """The group of each field that excludes the other fields of its group."""
        return dict(self._modules().tables.ONE_OF)

    @cached_property
    def since(self) -> Mapping[str, str]:
        """The first server version that has a field or value, such as "BM25.searchOperator", unless all have it."""
        return dict(self._modules().tables.SINCE)

    @cached_property
    def additions(self) -> Mapping[str, frozenset[str]]:
        """The fields and values that are newer than the translation of queries, by their message or enum."""
        later = {place for place, since in INSTALLED.since.items() if release_numbers(since) > _TRANSLATED}
        if self is INSTALLED and not later:
            return {}
        known = {f"{owner}.{name}" for owner, names in INSTALLED.numbers.items() for name in names} - later
        return {
            owner: new
            for owner, names in self.numbers.items()
            if (new := frozenset(name for name in names if f"{owner}.{name}" not in known))
        }

    def is_addition(self, word: str) -> bool:
        """Return True if a word of a query stands for any of the `additions`."""
        return any(spells(word, name) for names in self.additions.values() for name in names)

    def is_known(self, place: str, version: str) -> bool:
        """Return True if a server of this version knows a field or value. All do if the version is unknown."""
        since = self.since.get(place)
        return since is None or not version or release_numbers(version) >= release_numbers(since)

    def _modules(self) -> Any:
        import weaviate_messages

        return weaviate_messages if self._package is None else self._package.module


def spells(word: object, name: str) -> bool:
    """Return True if a word of a query stands for a field or value: "NotLike" for OPERATOR_NOT_LIKE."""
    parts = name.lower().split("_")
    return str(word).lower().replace("_", "") in ("".join(parts[start:]) for start in range(len(parts)))


@cache
def message_tables(package: PicklableModule | None) -> MessageTables:
    """Return the tables of a package of `weaviate-codegen messages`, or the installed ones for None."""
    return MessageTables(package)


INSTALLED = message_tables(None)
