"""The workaround for a vector search with a sort over GraphQL."""

from weaviate._core import server_faults
from weaviate._query.class_request import ADDITIONAL, ClassRequest, Rows, merged_roots
from weaviate._query.conditions import sort_key, without_index
from weaviate._query.look_ups import LookUps, NoAnswerError
from weaviate._query.page_selection import PageSelection, share_profile
from weaviate._query.separate_searches import Ask, SeparateSearch, answer_apart
from weaviate._query.staged_query import StagedQuery, StageFlow, answer_to
from weaviate._query.workaround import Workaround
from weaviate.search.fields import document_of
from weaviate.search.thresholds import asks_for_all
from weaviate.types import JsonObject


class NearestOfShards(Workaround[StagedQuery, JsonObject]):
    """Sort only the nearest objects of a class with several shards. Search messages do that by themselves.

    Symptom: the server sorts the nearest objects of all shards, and only then applies the limit. So it returns objects
    that are not among the nearest of the class.
    Remedy: search without the sort, and let the server sort the objects that were found. That is right for one shard
    too, so it also serves if the class can't be read.
    Cost: a lookup of the class definition once a minute. With several shards, a second request, but no embedding.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/index.go#L2729-L2731
    """

    name = "a sorted vector search in several shards"
    faults = (server_faults.NEAREST_OF_SHARDS,)
    triggers = frozenset({"sort"})

    def applies(self, query: StagedQuery) -> bool:
        if self.server.connection.apis.is_local_mode or not any(_sorts_nearest(each) for _, each in query.classes()):
            return False
        self._roots, classes = merged_roots(document_of(query.roots()), {}, None)
        self._searches = [SeparateSearch(root, request) for root, request in classes if _sorts_nearest(request)]
        return True

    def run(self, query: StagedQuery) -> StageFlow[JsonObject]:
        apart: list[SeparateSearch] = []
        for search in self._searches:
            if (yield from _may_have_shards(query, search.request.class_name)):
                apart += [search]
        if not apart:
            return (yield from answer_to(query))
        ask = query.asking(self.name)
        return (yield from answer_apart(apart, self._roots, ask, lambda search: _sorted_rows(search, ask)))


def _sorts_nearest(request: ClassRequest) -> bool:
    """Return True for a sorted vector search that has no tenant, and whose limit counts objects."""
    arguments = request.arguments
    is_plain = not request.has_groups and "tenant" not in arguments
    return request.kind == "Get" and request.is_sorted_search and is_plain and not asks_for_all(arguments)


def _may_have_shards(query: StagedQuery, class_name: str) -> StageFlow[bool]:
    try:
        return (yield from LookUps(query, "Get", class_name).has_several_shards())
    except NoAnswerError:
        return True


def _sorted_rows(search: SeparateSearch, ask: Ask) -> StageFlow[Rows]:
    request = search.request
    selection = PageSelection(request, {})
    unsorted = request.changed(sort=None).with_fields([selection.hit_field])
    if request.offset > 0:  # the server sorts the nearest objects up to the end of the page
        size = request.limit or len((yield from search.send(unsorted.keeping().changed(offset=0), ask)))
        unsorted = unsorted.changed(offset=None, limit=request.offset + size)
    nearest = yield from search.send(unsorted, ask)
    hits = [row[ADDITIONAL.key] for row in nearest]
    if not hits:
        return []
    share_profile(hits)
    by_uuid = {hit["id"]: hit for hit in hits}
    found = selection.objects_query.for_uuids(list(by_uuid), request.where)
    keys = without_index([*request.keys, sort_key("_id")])  # the last key gives ties a fixed order
    page = found.changed(sort=keys, offset=request.offset or None)
    objects = yield from search.send(page, ask)
    return selection.joined([by_uuid[selection.uuid_of(row)] for row in objects], objects)
