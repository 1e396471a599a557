"""Generated tables that describe the server's protobuf messages: built in, or passed as `Client(api=...)`."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache, cached_property
from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import release_numbers
from weaviate.version import TRANSLATED

if TYPE_CHECKING:
    from weaviate.connect.generated_api import PicklableModule


class MessageTables:
    """The descriptions of the protobuf messages in one generated package. Each table is loaded at its first use.

    Instances are compared and hashed by identity.
    """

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
        """For each message, the name of the protobuf `oneof` group that each of its fields belongs to, if any."""
        return dict(self._modules().tables.ONE_OF)

    @cached_property
    def since(self) -> Mapping[str, str]:
        """The first server version that has a field or enum value, such as "BM25.searchOperator".

        Fields and values that every version has are not listed.
        """
        return dict(self._modules().tables.SINCE)

    @cached_property
    def additions(self) -> Mapping[str, frozenset[str]]:
        """For each message or enum, the fields or values that are newer than the translation of queries into messages.

        That translation is written by hand for one server version. These names come from later server versions.
        """
        later = {place for place, since in INSTALLED.since.items() if release_numbers(since) > TRANSLATED}
        if self is INSTALLED and not later:
            return {}
        known = {f"{owner}.{name}" for owner, names in INSTALLED.numbers.items() for name in names} - later
        return {
            owner: new
            for owner, names in self.numbers.items()
            if (new := frozenset(name for name in names if f"{owner}.{name}" not in known))
        }

    def is_addition(self, word: str) -> bool:
        """Return True if a name in a GraphQL query matches a field or enum value newer than the query translation."""
        return any(spells(word, name) for names in self.additions.values() for name in names)

    def is_known(self, place: str, version: str) -> bool:
        """Return True if a server of this version has a field or enum value, such as "BM25.searchOperator".

        Also return True if the version is unknown ("").
        """
        since = self.since.get(place)
        return since is None or not version or release_numbers(version) >= release_numbers(since)

    def _modules(self) -> Any:
        import weaviate_messages

        return weaviate_messages if self._package is None else self._package.module


def spells(word: object, name: str) -> bool:
    """Return True if a GraphQL name matches the protobuf name of a field or enum value.

    Case, underscores and leading words of `name` are ignored, so "NotLike" matches OPERATOR_NOT_LIKE.
    """
    parts = name.lower().split("_")
    return str(word).lower().replace("_", "") in ("".join(parts[start:]) for start in range(len(parts)))


@cache
def message_tables(package: PicklableModule | None) -> MessageTables:
    """Return the tables of a package of `weaviate-codegen messages`, or the installed ones for None."""
    return MessageTables(package)


INSTALLED = message_tables(None)
