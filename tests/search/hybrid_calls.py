"""The pages, the total and the facets of a hybrid search with a depth."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import TYPE_CHECKING, Any

from tests.search.calls import Get, uuids_of
from tests.search.drawn_classes import WORDS
from tests.search.plain_answers import numbers_of, set_problem, terms_of

if TYPE_CHECKING:
    from collections.abc import Iterator

    from tests.search.calls import Call
    from tests.search.drawn_calls import Calls
    from tests.search.plain_answers import Contents, Row


@dataclass(frozen=True, kw_only=True)
class HybridWalk(Get):
    """All pages of one ranking, with its total and its facets. The plain request reads the ranking as one page."""

    search: Row
    """The arguments of `with_hybrid`, except the depth."""
    depth: int
    pages: int
    group: str | None = None

    def simpler(self) -> Iterator[Call]:
        yield from super().simpler()
        if self.group:
            yield replace(self, group=None)

    def code(self, contents: Contents) -> str:
        get = f"search = {self.search}\n{self._get()}\nquery.with_additional('score')\n"
        if self.way == "plain":
            return f"{get}result = {{'rows': plain(client, query.with_hybrid(**search).with_limit({self.depth}))}}"
        limit = min(len(self._matches(contents)), self.depth) // self.pages + 1
        code = (
            f"{get}query.with_hybrid(**search, depth={self.depth})\n"
            "result = {'rows': []}\n"
            f"for offset in range(0, {limit * self.pages}, {limit}):\n"
            f"    result['rows'] += {self.way}(client, query.with_limit({limit}).with_offset(offset))\n"
            f"{self._query('aggregate(NAME)')}\n"
            f"query.with_hybrid(**search, depth={self.depth}).with_meta_count()\n"
            f"result['total'] = {self.way}(client, query)[0]['meta']['count']"
        )
        if self.group:
            facets = f"query.with_group_by_filter([{self.group!r}]).with_fields('groupedBy {{ value }}')"
            code += f"\nresult['facets'] = {self.way}(client, {facets})"
        return code

    def _matches(self, contents: Contents) -> dict[str, Row]:
        """A vector search matches every object, so only a search by keywords alone leaves objects out."""
        matches = contents.matches(self.where)
        if self.search["alpha"] > 0:
            return matches
        (name,) = self.search["properties"]
        item = contents.properties[name]
        words = set(terms_of(self.search["query"], item))
        return {key: row for key, row in matches.items() if not words.isdisjoint(terms_of(row.get(name), item))}

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        matches, found = self._matches(before), uuids_of(result["rows"])
        if problem := set_problem(found, matches, before, is_whole=len(matches) <= self.depth):
            return problem
        most = min(len(matches), self.depth)
        expired = len(before.expired & matches.keys())
        if not most - expired <= len(found) <= most:
            return f"has another length: {len(found)}, not {most}"
        scores = [float(row["_additional"].pop("score")) for row in result["rows"]]
        if any(later > earlier + 1e-6 for earlier, later in pairwise(scores)):
            return f"is not in order: {numbers_of(found, before)}"
        if not len(found) <= result.get("total", len(found)) <= min(len(found) + expired, most):
            return f"has another total: {result.get('total')}, but its pages have {len(found)} objects"
        if "facets" in result and not expired:
            facets = {int(each["groupedBy"]["value"]): each["meta"]["count"] for each in result["facets"]}
            counted = Counter(matches[key][self.group] for key in found if self.group in matches[key])
            if facets != counted:
                return f"has other facets: {facets}, not {dict(counted)}"
        return self._rows_problem(result["rows"], before)


def draw_hybrid_walk(calls: Calls, query: Row, returned: tuple[str, ...]) -> HybridWalk | None:
    """Draw a walk, or return None if the class has neither a searchable text nor an exact vector index."""
    draw, server = calls.draw, calls.server
    index = calls.definition["vectorIndexType"]
    # A larger graph can miss an object, and the results of hfresh and of asynchronous indexing lag.
    is_exact = not server.async_indexing and (index == "flat" or (index == "hnsw" and calls.size <= 60))
    texts = [item["name"] for item in calls.filters.properties if item.get("indexSearchable")]
    alphas = [0] * bool(texts) + [1] * is_exact + [0.3, 0.75] * (is_exact and bool(texts))
    if not alphas:
        return None
    search = {
        "query": " ".join(draw.sample(WORDS, 2)),
        "alpha": draw.choice(alphas),
        "vector": [1.0, draw.choice([0.0, 0.5])],
        "properties": draw.sample(texts, min(len(texts), 1)),
        "fusion_type": draw.choice(["rankedFusion", "relativeScoreFusion"]),
    }
    # If the ranking ends among equal scores, 1.24 chooses among those objects at random.
    depths = [1000, 1000, calls.size // 3, calls.size * 2 // 3] if server.since("1.30") else [1000]
    groups = [item["name"] for item in calls.filters.properties if item["dataType"] == ["int"] and item["name"] != "n"]
    return HybridWalk(
        **query,
        returned=returned,
        search=search,
        depth=min(draw.choice(depths), server.maximum_results),
        pages=draw.randint(2, 5),
        group=draw.choice([None, *groups]),
    )
