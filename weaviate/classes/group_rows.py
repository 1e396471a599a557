"""Give the typed result for a group the selected properties of its best hit.

The server returns null for the properties of a group's own row. So they are also selected in the hits when the query is
sent, and copied from the first hit. `build()` and the hits show only what the program selected.
"""

from collections.abc import Iterable, Sequence

from graphql import FieldNode, SelectionNode

from weaviate._core.definitions import omit, section
from weaviate.gql.document import field_node, fields_of, key_of
from weaviate.types import JsonObject

_ADDITIONAL = "_additional"


def best_hit_selection(selections: Sequence[SelectionNode], *, has_distance: bool) -> SelectionNode:
    """Return the field that selects in the hits of a group what `selections` select in its row.

    Hits have only some additional values. `has_distance` is False for a keyword or hybrid search, whose hits all have
    the distance 0.
    """
    names = {"id", "vector", "distance"} if has_distance else {"id", "vector"}
    properties = [node for node in _fields(selections) if node.name.value not in {_ADDITIONAL, "__typename"}]
    additional = [node for node in _below(selections, _ADDITIONAL) if node.name.value in names]
    hits = field_node("hits", [*properties, field_node(_ADDITIONAL, additional or [field_node("id")])])
    return field_node(_ADDITIONAL, [field_node("group", [hits])])


def with_best_hit(row: JsonObject, selections: Sequence[SelectionNode], *, has_distance: bool) -> JsonObject:
    """Return a copy of a group's row with the values of its first hit. `selections` are those of the program."""
    additional = section(row, _ADDITIONAL)
    group = section(additional, "group")
    if not group.get("hits"):
        return row
    best = group["hits"][0]
    about_best = section(best, _ADDITIONAL) if has_distance else omit(section(best, _ADDITIONAL), "distance")
    additional = {key: about_best.get(key, value) for key, value in additional.items()}
    if hit_fields := _below(selections, _ADDITIONAL, "group", "hits"):
        additional["group"] = {**group, "hits": [_selected(hit, hit_fields) for hit in group["hits"]]}
    elif _below(selections, _ADDITIONAL, "group"):
        additional["group"] = omit(group, "hits")
    else:
        del additional["group"]
    return {**{key: best.get(key, value) for key, value in row.items()}, _ADDITIONAL: additional}


def _selected(hit: JsonObject, fields: Sequence[FieldNode]) -> JsonObject:
    """Return a hit without the properties and additional values that were selected only for the group's row."""
    kept = {key_of(node): hit[key_of(node)] for node in fields if key_of(node) in hit}
    if additional := kept.get(_ADDITIONAL):
        kept[_ADDITIONAL] = _selected(additional, _below(fields, _ADDITIONAL))
    return kept


def _below(selections: Iterable[SelectionNode], *path: str) -> list[FieldNode]:
    """Return the subfields at the end of a path of field names."""
    found = _fields(selections)
    for name in path:
        found = [inner for node in found if node.name.value == name for inner in fields_of(node)]
    return found


def _fields(selections: Iterable[SelectionNode]) -> list[FieldNode]:
    return [node for node in selections if isinstance(node, FieldNode)]
