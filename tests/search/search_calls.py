"""The calls that return the results of a search: its pages, its groups, and all objects within a distance."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import Any

from tests.search.calls import STILL_ESCAPED, Call, Get, uuids_of
from tests.search.plain_answers import Contents, Row, numbers_of, set_problem
from tests.search.searches import Search
from tests.support.real_values import LARGE_INTS, escaped


@dataclass(frozen=True, kw_only=True)
class SearchCall(Get):
    search: Search

    def matches(self, contents: Contents) -> dict[str, Row]:
        return self.search.matches(self.where, contents)

    def _start(self, contents: Contents) -> str:
        return f"{self.search.preparation(contents)}{self._get()}\n"


@dataclass(frozen=True, kw_only=True)
class DepthWalk(SearchCall):
    """All pages of one ranking, with its total and its facets. The plain request reads the ranking as one page."""

    depth: int
    pages: int
    group: str | None = None

    def simpler(self) -> Iterator[Call]:
        yield from super().simpler()
        if self.group:
            yield replace(self, group=None)

    def seen(self, contents: Contents) -> Contents:
        return contents if self.way == "plain" else contents.living

    def code(self, contents: Contents) -> str:
        get = f"{self._start(contents)}query.with_additional('score')\n"
        if self.way == "plain":
            return f"{get}result = {{'rows': plain(client, query{self.search.code()}.with_limit({self.depth}))}}"
        search = self.search.code(depth=self.depth)
        limit = min(len(self.matches(contents)), self.depth) // self.pages + 1
        code = (
            f"{get}query{search}\n"
            "result = {'rows': []}\n"
            f"for offset in range(0, {limit * self.pages}, {limit}):\n"
            f"    result['rows'] += {self.way}(client, query.with_limit({limit}).with_offset(offset))\n"
            f"query.with_limit({self.depth}).with_offset({limit * self.pages})  # the server may find too many\n"
            f"result['rows'] += {self.way}(client, query)\n"
            f"{self._query('aggregate(NAME)')}\n"
            f"query{search}.with_meta_count()\n"
            f"result['total'] = {self.way}(client, query)[0]['meta']['count']"
        )
        if self.group:
            facets = f"query.copy().with_group_by_filter([{self.group!r}])"
            facets += "" if self.way == "typed" else ".with_fields('groupedBy { value }')"
            code += f"\nresult['facets'] = {self.way}(client, {facets})"
        return code

    def wrong_objects(self, result: Any, before: Contents, after: Contents) -> set[str]:
        found = set(uuids_of(result["rows"]))
        matches = self.matches(before).keys()
        return found ^ matches if len(found) < self.depth else found - matches

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        matches, found = self.matches(before), uuids_of(result["rows"])
        if problem := set_problem(found, matches, before, is_whole=len(matches) <= self.depth):
            return problem
        most = min(len(matches), self.depth)
        expired = len(before.expired & matches.keys())
        if not most - expired <= len(found) <= most:
            return f"has another length: {len(found)}, not {most}"
        scores = [float(row["_additional"]["score"]) for row in result["rows"]]
        if any(later > earlier + 1e-6 for earlier, later in pairwise(scores)):
            return f"is not in order: {numbers_of(found, before)}"
        if result.get("total", len(found)) != len(found):
            return f"has another total: {result.get('total')}, but its pages have {len(found)} objects"
        if "facets" in result:
            facets = {float(each["groupedBy"]["value"]): each["meta"]["count"] for each in result["facets"]}
            counted = Counter(matches[key][self.group] for key in found if self.group in matches[key])
            if facets != counted:
                return f"has other facets: {facets}, not {dict(counted)}"
        rows = [row | {"_additional": {"id": row["_additional"]["id"]}} for row in result["rows"]]
        return self._rows_problem(rows, before)


@dataclass(frozen=True, kw_only=True)
class SearchWalk(SearchCall):
    """All pages of a search without a depth. Together they have each match once."""

    pages: int

    def plain_search(self, contents: Contents) -> Call | None:
        return self.plain(contents)

    def problem_given(self, result: Any, found: Any, contents: Contents) -> str | None:
        def living(rows: list[Row]) -> list[Row]:
            return [row for row in rows if row["_additional"]["id"] not in contents.expired]

        return None if living(result) == living(found) else "has other pages"

    def code(self, contents: Contents) -> str:
        limit = len(self.matches(contents)) // self.pages + 1
        return (
            f"{self._start(contents)}query{self.search.code()}\n"
            "result = []\n"
            f"for offset in range(0, {limit * self.pages}, {limit}):\n"
            f"    result += {self.way}(client, query.with_limit({limit}).with_offset(offset))"
        )

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        return self._walk_problem(result, self.matches(before), before)


@dataclass(frozen=True, kw_only=True)
class Nearby(SearchCall):
    """All results of a search, such as the objects within a distance. Only the plain request and a boosted one have a limit."""

    boost: Row | None = None
    """A filter for the objects that rank higher."""

    def plain_search(self, contents: Contents) -> Call | None:
        """GraphQL has no boost, which only changes the order here."""
        return self.boost and replace(self, way="plain", boost=None)

    def problem_given(self, result: Any, found: Any, contents: Contents) -> str | None:
        expired = {key: row for key, row in self.matches(contents).items() if key in contents.expired}
        return self._walk_problem(result, expired | {key: contents.rows[key] for key in uuids_of(found)}, contents)

    def code(self, contents: Contents) -> str:
        query = f"query{self.search.code()}"
        if self.boost:
            query += f".with_boost({{'conditions': [{{'filter': {self.boost}}}]}})"
        if self.boost or self.way == "plain":
            query += f".with_limit({_room_for_all(contents)})"
        return f"{self._start(contents)}result = {self.way}(client, {query})"

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        return self._walk_problem(result, self.matches(before), before)


@dataclass(frozen=True, kw_only=True)
class Groups(SearchCall):
    """All results of a search, grouped by a property. An object without a value may be in no group."""

    group: str

    def best_plain(self, contents: Contents) -> Call | None:
        return self.plain_search(contents)

    def plain_search(self, contents: Contents) -> Call | None:
        kind = Groups if self._is_grouped_by_server(contents) else Ungrouped
        returned = () if self.search.kind == "near_vector" else tuple(self._in_hits())
        return kind(**vars(self) | {"way": "plain", "returned": returned})

    def _is_grouped_by_server(self, contents: Contents) -> bool:
        return self.search.kind == "near_vector" or contents.properties[self.group]["dataType"] in (["date"], ["text"])

    def problem_given(self, result: Any, found: Any, contents: Contents) -> str | None:
        return self._groups_problem(result, self._found(found, contents), contents)

    def code(self, contents: Contents) -> str:
        room = _room_for_all(contents)
        query = (
            f"query{self.search.code()}.with_group_by([{self.group!r}], {room}, {room}).with_limit({room})"
            f".with_additional('group {{ groupedBy {{ value }} count hits {{ {' '.join(self._in_hits())} _additional {{ id }} }} }}')"
        )
        return f"{self._start(contents)}result = [row['_additional']['group'] for row in {self.way}(client, {query})]"

    def _may_lack_large_ints(self, contents: Contents) -> bool:
        """The hits of a typed query have no workaround either."""
        return self.way == "plain" or contents.uses_graphql

    def _in_hits(self) -> list[str]:
        return sorted({"n", self.group})

    def _grouped(self, uuids: Any, contents: Contents) -> list[str]:
        """Return the uuids without those of the objects that need no group."""
        # The client forms the groups of a keyword or hybrid search from rows, in which GraphQL has no large integers.
        unseen = LARGE_INTS if contents.uses_graphql and not self._is_grouped_by_server(contents) else []
        rows = contents.rows
        return [key for key in uuids if key not in rows or rows[key].get(self.group, "") not in ["", *unseen]]

    def _found(self, result: Any, contents: Contents) -> list[str]:
        return self._grouped(uuids_of([hit for group in result for hit in group["hits"]]), contents)

    def wrong_objects(self, result: Any, before: Contents, after: Contents) -> set[str]:
        return set(self._found(result, before)) ^ set(self._grouped(self.matches(before), before))

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        wanted = self._grouped(self.matches(before), before)
        return self._groups_problem(result, wanted, before)

    def _groups_problem(self, result: Any, wanted: list[str], before: Contents) -> str | None:
        matches = {key: before.rows[key] for key in wanted}
        if problem := set_problem(self._found(result, before), matches, before):
            return problem
        seen = set()
        for group in result:
            keys = self._grouped(uuids_of(group["hits"]), before)
            values = {matches[key][self.group] for key in keys}
            if len(values) > 1 or values & seen:
                return f"has other groups: one has {numbers_of(keys, before)}, with the values {sorted(values)}"
            if group["count"] != len(group["hits"]):
                return f"has another count: {group['count']} for {len(group['hits'])} hits"
            for key, hit in zip(uuids_of(group["hits"]), group["hits"], strict=True):
                if not all(
                    self._is_same(name, hit[name], before.rows[key].get(name), before) for name in self._in_hits()
                ):
                    return f"has another hit: {hit}"
            seen |= values
        return self._names_problem(result, before)

    def _names_problem(self, result: Any, contents: Contents) -> str | None:
        """Say what is wrong with the names of groups by a text. A plain request may escape them."""
        if contents.properties[self.group]["dataType"] != ["text"]:
            return None
        names = [group["groupedBy"]["value"] or "" for group in result if group["hits"]]
        texts = [group["hits"][0][self.group] or "" for group in result if group["hits"]]
        if names == texts:
            return None
        if names == [escaped(text) for text in texts]:
            return None if self.way == "plain" else STILL_ESCAPED
        return f"has other names of groups: {names}, not {texts}"


@dataclass(frozen=True, kw_only=True)
class Ungrouped(Groups):
    """The search of `Groups` without its groups. The result is one group with all hits."""

    def code(self, contents: Contents) -> str:
        query = f"query{self.search.code()}.with_limit({_room_for_all(contents)})"
        return f"{self._start(contents)}result = [{{'hits': {self.way}(client, {query})}}]"

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        matches = {key: before.rows[key] for key in self._grouped(self.matches(before), before)}
        return set_problem(self._found(result, before), matches, before)


def _room_for_all(contents: Contents) -> int:
    return min(len(contents.rows) + 10, contents.maximum_results)
