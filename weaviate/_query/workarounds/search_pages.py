"""Warnings for searches whose pages can repeat or skip results. `search_depth.py` warns about deep hybrid pages."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core import server_faults
from weaviate._query.workaround import Workaround
from weaviate.search.thresholds import asks_for_all

if TYPE_CHECKING:
    from weaviate._query.class_request import ClassRequest


class AutocutPage(Workaround):
    """Warn about a search that has both autocut and an offset.

    Symptom: the server looks for jumps in the scores separately in each request, so each page is cut at a different
    place.
    Remedy: none without changing the request.
    https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/explorer.go#L441-L448
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/index.go#L2286-L2287
    """

    name = "pages with autocut"
    fault = server_faults.AUTOCUT_PAGE
    kinds = frozenset({"Get"})
    triggers = frozenset({"autocut"})
    is_optional = False

    def applies(self, request: ClassRequest) -> bool:
        return request.arguments.get("autocut", 0) > 0 and _is_later_page(request)


class GroupPage(Workaround):
    """Warn of a search with groups and an offset.

    Symptom: the server forms the groups of each page from a different set of objects, so the pages repeat and skip
    groups.
    Remedy: none without changing the request.
    https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/hybrid_group_by.go#L24
    """

    name = "pages of groups"
    fault = server_faults.GROUP_PAGE
    kinds = frozenset({"Get"})
    triggers = frozenset({"groupBy"})
    is_optional = False

    def applies(self, request: ClassRequest) -> bool:
        return "groupBy" in request.arguments and _is_later_page(request)


def _is_later_page(request: ClassRequest) -> bool:
    """Return True for a search with an offset above 0.

    Return False for a search that has a distance or certainty and no limit, because it returns all objects within that
    threshold instead of a page.
    """
    return request.offset > 0 and bool(request.searches) and not asks_for_all(request.arguments)
