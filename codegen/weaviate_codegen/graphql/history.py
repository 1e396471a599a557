"""Reconstructs the GraphQL facts of server versions that have no snapshot.

Two snapshots only show that something changed between them. `ARRIVALS` records the version of each change.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from weaviate_codegen.graphql.document import Document, enum_values, with_values
from weaviate_codegen.graphql.introspection import Facts, parent
from weaviate_codegen.installed import version_numbers


@dataclass(frozen=True, slots=True)
class Arrival:
    """A change between two snapshots: from `version` on, the matching paths have the type of the later snapshot.

    `pattern` matches the end of a path, or of "path=value" for a value of an enum. `type_before` is the earlier type,
    or None if the path is new. `why` documents the entry.
    """

    version: str
    pattern: str
    why: str
    type_before: str | None = None


ARRIVALS = (
    Arrival("1.25", r"hybrid\.searches", "nearText and nearVector as parts of a hybrid search"),
    Arrival("1.26", r"\.(targets|vectorPerTarget)", "searches in several named vectors"),
    Arrival("1.26", r"^(Get|Aggregate).*nearVector\.vector", "optional, because of vectorPerTarget", "[Float]!"),
    Arrival("1.26", r"^_additional\.generate.+", "options and results of providers; the enabled modules say which"),
    Arrival("1.27", r"hybrid\.maxVectorDistance", "a threshold for the vector part of a hybrid search"),
    Arrival("1.29", r"^Explore\.nearVector\.vector", "multi-vectors need a custom scalar", "[Float]!"),
    Arrival("1.29", r"(nearVector|hybrid)\.vector|vectors\.\*", "multi-vectors need a custom scalar", "[Float]"),
    Arrival("1.33", r"operator=ContainsNone", "a new filter operator"),
    Arrival("1.37", r"^_additional\.queryProfile", "the profiling of queries"),
    Arrival("1.40", r"^_additional\.generate(\(\w+\))?\.(digitalocean|meta)\b.*", "patches added them: 1.39.2, 1.39.3"),
)
"""The known changes, oldest first. An unlisted new path arrives with its parent, or else with its first snapshot."""


def document_at(version: str, snapshots: Sequence[Document]) -> Document:
    """Return the document for any server version. `snapshots` must be sorted, oldest first.

    A version between two snapshots is reconstructed with `ARRIVALS`. One outside their range gets the nearest snapshot.
    """
    wanted = version_numbers(version)
    after = next((each for each in snapshots if version_numbers(each.version) >= wanted), snapshots[-1])
    before = next((each for each in reversed(snapshots) if version_numbers(each.version) <= wanted), after)
    if before is after:
        return after
    facts = dict(before.facts)
    for path, type_ in sorted(after.facts.items()):
        is_orphan = parent(path) in after.facts and parent(path) not in facts
        if type_ != facts.get(path) and not is_orphan and (found := _type_at(wanted, path, before.facts, after.facts)):
            facts[path] = found
    names = {path: name for path, name in sorted((after.names | before.names).items()) if path in facts}
    return Document(version, 0, dict(sorted(facts.items())), after.where, names)


def _type_at(version: tuple[int, ...], path: str, before: Facts, after: Facts) -> str | None:
    """Return the type of a path in which two snapshots differ, or None if the version between them lacks it."""
    if values := enum_values(before.get(path, "")):
        for value in enum_values(after[path]):
            if any(version_numbers(each.version) <= version for each in _arrivals(f"{path}={value}")):
                values.append(value)
        return with_values(before[path], values)
    arrivals = _arrivals(path)
    for arrival in arrivals:
        if version < version_numbers(arrival.version):
            return arrival.type_before
    came_with_parent = parent(path) in after and parent(path) not in before
    return after[path] if arrivals or came_with_parent else before.get(path)


def _arrivals(place: str) -> list[Arrival]:
    return [arrival for arrival in ARRIVALS if re.search(f"({arrival.pattern})$", place)]
