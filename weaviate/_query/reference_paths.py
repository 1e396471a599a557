"""The paths of cross-references that a query selects.

This selection has three paths, two of which lead to the same class:

    author { ... on Person { name } }
    assignee { ... on Person { team { ... on Team { name } } } }

    keys                  classes             references
    ("author",)           ("Person",)         {}
    ("assignee",)         ("Person",)         {"team": [("Team", {})]}
    ("assignee", "team")  ("Person", "Team")  {}
"""

from collections.abc import Iterator
from typing import NamedTuple

from weaviate._query.class_request import ADDITIONAL
from weaviate.search.fields import FRAGMENT, SelectedField

type References = dict[str, list[tuple[str, References]]]
"""The selected cross-references of a class. Each property lists its target classes, with their own references."""

_STORED_METADATA = frozenset({"creationTimeUnix", "id", "lastUpdateTimeUnix", "vector"})


class Metadata(NamedTuple):
    """The stored values that are selected in `_additional`: fields such as `id`, and the names in `vectors`."""

    fields: frozenset[str] = frozenset()
    vectors: frozenset[str] = frozenset()

    def union(self, other: Metadata) -> Metadata:
        return Metadata(self.fields | other.fields, self.vectors | other.vectors)


class ReferencePath(NamedTuple):
    """A path from a row to the referenced objects of one class, which are its targets."""

    keys: tuple[str, ...]
    """The keys that lead from a row of the answer to the targets."""
    classes: tuple[str, ...]
    """The class after each cross-reference."""
    fragment: SelectedField
    """The fragment, such as `... on Person`, that selects the fields of the targets."""
    references: References
    metadata: Metadata

    @property
    def class_name(self) -> str:
        """The class of the targets."""
        return self.classes[-1]

    @property
    def depth(self) -> int:
        """The number of cross-references between a row and the targets."""
        return len(self.classes)

    @property
    def starts_at_hits(self) -> bool:
        """True if the path starts at the hits of a group, and not at a row of the answer."""
        return len(self.keys) > self.depth


def reference_paths(
    parent: SelectedField, keys: tuple[str, ...] = (), classes: tuple[str, ...] = ()
) -> Iterator[ReferencePath]:
    """Yield all paths below a field, including those in the hits of groups. `keys` and `classes` lead to the field."""
    for field in parent.fields:
        if field.selection is None:
            continue
        if name := target_class(field):
            yield ReferencePath(keys, (*classes, name), field, _references(field), _metadata(field))
            yield from reference_paths(field, keys, (*classes, name))
        else:
            yield from reference_paths(field, (*keys, field.key), classes)


def target_class(field: SelectedField) -> str | None:
    """Return the class of a fragment. Return None for the fragment of a nested object, and for any other field."""
    if field.name.startswith(FRAGMENT) and not field.name.endswith("_object"):
        return field.name.removeprefix(FRAGMENT)
    return None


def merge_repeated[F: SelectedField](parent: F) -> F:
    """Return a copy in which a field or fragment that is selected twice appears once, with the subfields of both.

    Unlike `ClassRequest.merged`, this keeps the order and the fragments, and leaves invalid fields to the server.
    """
    if parent.selection is None:
        return parent
    merged: dict[object, SelectedField] = {}
    for position, field in enumerate(parent.fields):
        identity = position if field.arguments else (field.key, field.name)
        if earlier := merged.get(identity):
            merged[identity] = field.with_fields([*earlier.fields, *field.fields])
        else:
            merged[identity] = field
    return parent.with_fields(map(merge_repeated, merged.values()))


def _references(fragment: SelectedField) -> References:
    references: References = {}
    for field in fragment.fields:
        for inner in field.fields:
            if name := target_class(inner):
                references.setdefault(field.name, []).append((name, _references(inner)))
    return references


def _metadata(fragment: SelectedField) -> Metadata:
    selected = [inner for field in fragment.fields if field.name == ADDITIONAL.name for inner in field.fields]
    vectors = [inner.name for field in selected if field.name == "vectors" for inner in field.fields]
    return Metadata(_STORED_METADATA.intersection(field.name for field in selected), frozenset(vectors))
