"""Joins the results of a search with their objects, for the stages that choose a page's results themselves."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from weaviate._query.class_request import ADDITIONAL, OWN_UUID, ClassRequest
from weaviate._query.workarounds.prompts import move_grouped_result
from weaviate.search.fields import SelectedField, new_field
from weaviate.types import JsonObject

type Additions = Mapping[str, frozenset[str]]
"""The fields that a newer server has added, by the name of their message: see `MessageTables.additions`."""

ID = new_field("id")
_RERANK_SCORE = new_field("score", key="_score")

_SEARCH_VALUES = frozenset({"certainty", "distance", "explainScore", "id", "queryProfile", "score"})
"""The fields of `_additional` whose values come from the search request, not from the request for the objects."""


def share_profile(hits: Sequence[JsonObject]) -> None:
    """Copy the `queryProfile` of the first hit to all hits, because any of them can be the first of a page."""
    if hits and "queryProfile" in hits[0]:
        for hit in hits:
            hit["queryProfile"] = hits[0]["queryProfile"]


class PageSelection:
    """Splits the selection of a `Get` query between the search and the object request, and merges their results.

    `search_values` are the fields of `_additional` that the search returns. These include the new metadata in
    `additions`, which may depend on the search as a score does.
    `objects_query` selects all other fields. A "hit" is the `_additional` of one search result.
    """

    def __init__(self, query: ClassRequest, additions: Additions) -> None:
        from_search = _SEARCH_VALUES.union(additions.get("MetadataResult", ()), additions.get("SearchReply", ()))
        self._from_search = from_search
        self._additional = [field for field in query.fields if field.name == ADDITIONAL.name]
        properties = [field for field in query.fields if field.name != ADDITIONAL.name]
        inner = [item for field in self._additional for item in field.fields]
        self.search_values = [replace(item, key=item.name) for item in inner if item.name in from_search]
        self.needs_objects = bool(properties) or len(self.search_values) < len(inner)
        # Every `_additional` selects the uuid, because the GraphQL API reads only one `_additional` if there are
        # several.
        additional = self._additional or [ADDITIONAL]
        with_uuids = [_for_objects(field, from_search) for field in additional]
        self.hit_key = with_uuids[0].key
        self.objects_query = query.with_fields([*properties, *with_uuids])

    @property
    def hit_field(self) -> SelectedField:
        """The `_additional` field for a search that returns no properties: the uuid and the `search_values`."""
        return ADDITIONAL.with_fields({each.name: each for each in (ID, *self.search_values)}.values())

    @property
    def whole_fields(self) -> list[SelectedField]:
        """The fields for a search that returns whole objects. A row has the search's own values under `hit_key`."""
        of_hit = self.hit_field.fields
        fields = self.objects_query.fields
        return [each.with_fields([*each.fields, *of_hit]) if each.name == ADDITIONAL.name else each for each in fields]

    def uuid_of(self, row: JsonObject) -> str:
        """Return the uuid of a row of `objects_query`."""
        uuid: str = row[self.hit_key][OWN_UUID.key]
        return uuid

    def rows_of_hits(self, hits: Sequence[JsonObject]) -> list[JsonObject]:
        """Build the result rows from the hits alone, for a query that selects only what the search returns.

        A hit is the `_additional` of one search result, with values such as the uuid and the score.
        """
        return self._completed([({field.key: {} for field in self._additional}, hit) for hit in hits])

    def joined(self, hits: Sequence[JsonObject], objects: Sequence[JsonObject]) -> list[JsonObject]:
        """Merge the fetched objects with their hits, and return the rows in the order of the hits or of the reranker.

        A hit is the `_additional` of one search result. A hit whose object was not returned is left out.
        """
        by_uuid = {self.uuid_of(row): row for row in objects}
        pairs = [(by_uuid[hit["id"]], hit) for hit in hits if hit["id"] in by_uuid]
        for key, rerank in self._selected("rerank"):
            _sort_by_reranker(pairs, key, rerank)
        for key, generate in self._selected("generate"):
            if pairs and generate.arguments.get("groupedResult") is not None:
                first_row, _ = pairs[0]
                move_grouped_result([row[key] for row in objects], first_row[key], generate)
        if not self._additional:
            return [{key: value for key, value in row.items() if key != ADDITIONAL.name} for row, _ in pairs]
        return self._completed(pairs)

    def _selected(self, name: str) -> list[tuple[str, SelectedField]]:
        """Return (response key of `_additional`, subfield) for each subfield of `_additional` with the given name."""
        return [(field.key, item) for field in self._additional for item in field.fields if item.name == name]

    def _completed(self, pairs: Sequence[tuple[JsonObject, JsonObject]]) -> list[JsonObject]:
        """Fill each row's `_additional` with exactly the fields that the user selected, and return the rows.

        `pairs` has each row with its hit: the `_additional` of its search result, which supplies values such as the
        score.
        """
        for position, (row, hit) in enumerate(pairs):
            found = {**hit, "queryProfile": None} if position else hit
            for field in self._additional:
                values = {
                    item.key: found.get(item.name) if item.name in self._from_search else row[field.key].get(item.key)
                    for item in field.fields
                }
                # Like a server, return null for an `_additional` without any value.
                row[field.key] = values if any(value is not None for value in values.values()) else None
        return [row for row, _ in pairs]


def _for_objects(additional: SelectedField, from_search: Collection[str]) -> SelectedField:
    """Return the `_additional` field to select in the request for the objects.

    The field omits the values that come from the search request, such as the score and the distance. It adds the uuid
    and the reranker's score, which the client needs to order the rows.
    """
    kept = [item for item in additional.fields if item.name not in from_search]
    scored = [item.with_fields([*item.fields, _RERANK_SCORE]) if item.name == "rerank" else item for item in kept]
    return additional.with_fields([OWN_UUID, *scored])


def _sort_by_reranker(pairs: list[tuple[JsonObject, JsonObject]], key: str, rerank: SelectedField) -> None:
    """Sort (row, hit) pairs in place by the reranker's score, highest first. Ties keep their order.

    Also remove the score field that the client selected for this purpose. `key` is the response key of `_additional`.
    """
    scores: dict[str, float] = {}
    for row, hit in pairs:
        results: list[JsonObject] = row[key].get(rerank.key) or [{}]
        scores[hit["id"]] = results[0].pop(_RERANK_SCORE.key, None) or 0
    pairs.sort(key=lambda pair: -scores[pair[1]["id"]])
