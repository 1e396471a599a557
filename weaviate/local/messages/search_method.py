"""The method `Search` of the message API: list or search objects, optionally in groups."""

import time
from collections.abc import Sequence

from weaviate._core import server_faults
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import mapping
from weaviate.local.messages.boosting import Boosting
from weaviate.local.messages.returned_fields import ReturnedFields, all_values
from weaviate.local.messages.search_arguments import SEARCHES, search_arguments
from weaviate.local.search.generation import PLACEHOLDER, ResultT, check_rerank, generate, rerank
from weaviate.local.search.grouping import RowGroup, group_by_property, group_by_words
from weaviate.local.search.near import Near, diversify, has_certainty
from weaviate.local.search.object_search import ObjectSearch, ReturnedNames
from weaviate.local.search.result_rows import Row
from weaviate.local.search.sorting import check_page
from weaviate.local.server_settings import ServerState
from weaviate.local.storage.collection import Collection
from weaviate.types import JsonObject

HIT_METADATA = ("uuid", "vector", "vectors", "distance")
"""The metadata that the objects of groups have."""


def answer_search(server: ServerState, request: JsonObject) -> JsonObject:
    """Answer a `SearchRequest`."""
    return SearchCall(server, request).reply()


class SearchCall:
    """One call of the method `Search`. The constructor validates the `SearchRequest`, and `reply` runs it."""

    def __init__(self, server: ServerState, request: JsonObject) -> None:
        self.server = server
        self.request = request
        self.collection = server.store.require(request["collection"])
        self.offset: int = request["offset"]
        self.limit: int = request["limit"] or server.settings.default_limit
        check_page(self.offset, self.limit, server.settings.maximum_results)
        self.arguments = search_arguments(request, self.collection, server.store)
        field = next((field for field in SEARCHES if request.get(field) is not None), "")
        self.kind = field.removesuffix("Search")
        """The key of the search in `arguments`, such as "bm25". Empty for a listing without a search."""
        if self.kind and request["sortBy"]:
            raise Refusal(f"sorting cannot be combined with search: the results of {self.kind} are in its own order")
        self.modules = ModuleOptions(request, self.collection)
        if self.modules.generate and request["sortBy"]:
            raise Refusal("sorting cannot be combined with search: a generative search takes no sort")
        self.near = Near(self.kind, self.arguments.get(self.kind, {}))
        selection: JsonObject = request.get(field, {}).get("selection") or {}
        self.mmr: JsonObject | None = selection.get("mmr")
        self.metadata: JsonObject = dict(request["metadata"] or {})
        if not has_certainty(self.collection, self.near):
            self.metadata["certainty"] = False
        self.too_far: list[Row] = []

    def reply(self) -> JsonObject:
        """Run the search, and return the `SearchReply`."""
        started = time.perf_counter()
        if self.request["groupBy"] is None:
            returned = self.returned_fields(self.metadata)
            rows = self.modules.apply(self.server, self.rows())
            reply = self.modules.reply_fields(rows, has_groups=False)
            reply["results"] = [self.modules.extend_result(returned.result(row), row) for row in rows]
        else:
            reply = self.grouped_reply(self.request["groupBy"])
        if self.metadata.get("queryProfile"):
            reply["queryProfile"] = self.profile(time.perf_counter() - started)
        return reply

    def returned_fields(self, metadata: JsonObject) -> ReturnedFields:
        """Return the fields to include in each result.

        These are the requested properties, the properties that reranking and generation read, and `metadata`.
        """
        returned = ReturnedFields(self.server.store, self.collection, self.request["properties"], metadata)
        used = map(self.collection.require_property, self.modules.used_properties(self.collection))
        returned.values = all_values(used) | returned.values
        return returned

    def search(self, offset: int, limit: int, group_by: JsonObject | None = None) -> Sequence[Row | RowGroup]:
        """Return a page of the results in the order of the search."""
        request = self.request
        sort = [{"path": each["path"], "order": "asc" if each["ascending"] else "desc"} for each in request["sortBy"]]
        page = {"offset": offset, "limit": limit, "after": request["after"] or None, "autocut": request["autocut"]}
        selected = {"id" if name == "uuid" else name for name, wanted in self.metadata.items() if wanted}
        arguments = {**self.arguments, **page, "sort": sort, "groupBy": group_by}
        search = ObjectSearch(self.server, self.collection, arguments, selected)
        names = self.returned_fields({}).values.keys()
        results = search.results(ReturnedNames(in_row=names))
        self.too_far = search.too_far
        return results

    def rows(self) -> list[Row]:
        """Return the requested page of results.

        A boost is applied before pagination, and MMR selects within the page.
        """
        boost, end = self.request["boost"], self.offset + self.limit
        boosting = None if boost is None else Boosting(boost, self.collection, self.server.store)
        by_distance = self.kind.startswith("near")
        if boosting is not None and boosting.weight:
            depth = max(end, min(boosting.depth, self.server.settings.maximum_results))
            candidates = [each for each in self.search(0, depth) if isinstance(each, Row)]
            rows = boosting.rescore(candidates, by_distance=by_distance)[self.offset : end]
            by_distance = False
            is_moved = [each.stored for each in rows] != [each.stored for each in candidates[self.offset : end]]
            if is_moved or (len(candidates) > 1 and self.metadata.get("score")):
                for name in self.hidden_properties(boosting):
                    self.server.store.note_fault(server_faults.BOOST_PROPERTY, name)
            self.note_late_threshold(boosting, candidates, rows)
        elif self.mmr is not None and self.kind == "hybrid":  # with MMR, the server ranks up to the end of the page
            rows = [each for each in self.search(0, end) if isinstance(each, Row)][self.offset :]
        else:
            rows = [each for each in self.search(self.offset, self.limit) if isinstance(each, Row)]
        if self.mmr is None:
            return rows
        limit: int = self.mmr["limit"] or 0
        if not 1 <= limit <= self.limit:
            raise Refusal(f"MMR limit must be at least 1 and at most the query limit {self.limit}, {limit} was given")
        target = (self.near.targets or self.collection.searched_vectors)[0]
        return diversify(rows, target, limit, self.mmr["balance"] or 0.0, by_distance=by_distance)

    def hidden_properties(self, boosting: Boosting) -> list[str]:
        """Return the properties that the boost reads, but that a real server's boost would not see.

        Because of a server bug, a boost sees only the returned properties, except in a pure keyword search.
        """
        if self.kind == "bm25" or self.near.argument.get("alpha") == 0:
            return []
        return sorted((boosting.read & self.collection.properties.keys()) - self.returned_fields({}).values.keys())

    def note_late_threshold(self, boosting: Boosting, candidates: list[Row], page: list[Row]) -> None:
        """Record a warning if the server bug `BOOST_THRESHOLD` would change this page.

        A real server also boosts objects beyond the distance threshold of a vector search, and removes them later.
        """
        if self.too_far and not self.hidden_properties(boosting):
            boosted = boosting.rescore([*candidates, *self.too_far], by_distance=True)[self.offset :][: self.limit]
            near = {each.stored.id for each in candidates}
            if [each.stored for each in boosted if each.stored.id in near] != [each.stored for each in page]:
                self.server.store.note_fault(server_faults.BOOST_THRESHOLD)

    def groups(self, group_by: JsonObject) -> list[RowGroup]:
        """Run the search, and return its results in groups, as `group_by` specifies."""
        if not self.kind.startswith("near"):
            return group_by_words(self.rows(), group_by, self.collection, is_hybrid=self.kind == "hybrid")
        if self.mmr is not None or self.request["boost"] is not None:
            return group_by_property(self.rows(), group_by, self.collection)
        return [each for each in self.search(self.offset, self.limit, group_by) if isinstance(each, RowGroup)]

    def grouped_reply(self, message: JsonObject) -> JsonObject:
        """Run a search with `groupBy`, and return the reply.

        Each object includes the property that it is grouped by.
        """
        if not self.kind or len(message["path"]) != 1:
            raise Refusal(f"groupBy needs a search, and a path of one property, {message['path']} was given")
        returned = self.returned_fields({name: self.metadata[name] for name in HIT_METADATA if name in self.metadata})
        returned.values = all_values([self.collection.require_property(message["path"][0])]) | returned.values
        groups = self.modules.apply(self.server, self.groups({**message, "groups": message["numberOfGroups"]}))
        results = [
            {
                **self.modules.group_fields(group),
                "name": group.value,
                "minDistance": min(group.distances),
                "maxDistance": max(group.distances),
                "numberOfObjects": len(group.hits),
                "objects": [returned.result(row) for row in group.hits],
            }
            for group in groups
        ]
        return {"groupByResults": results, **self.modules.reply_fields(groups, has_groups=True)}

    def profile(self, seconds: float) -> JsonObject:
        """Build the reply's `QueryProfile`. It has only the total time, because local mode lacks the server's steps."""
        parts = {"": ["object"], "bm25": ["keyword"], "hybrid": ["vector", "keyword"]}.get(self.kind, ["vector"])
        searches = {part: {"details": {"total_took": f"{seconds * 1000:.3f}ms"}} for part in parts}
        shards = self.collection.partition(self.request["tenant"]).shards
        return {"shards": [{"name": name, "node": self.server.settings.node, "searches": searches} for name in shards]}


# The messages `GenerativeSearch` and `Rerank`, and their parts of a reply.


class ModuleOptions:
    """The rerank and generative options of a `SearchRequest`. Runs them, and builds their fields of the reply.

    Clients for servers before 1.27 use older fields for prompts and generated texts.
    """

    def __init__(self, request: JsonObject, collection: Collection) -> None:
        self.rerank: JsonObject | None = request["rerank"]
        if self.rerank is not None:
            check_rerank(collection, self.rerank)
        self.has_old_fields = not request["uses127Api"]
        self.generate: dict[str, JsonObject] = {}
        if (message := request["generative"]) is None:
            return
        if self.has_old_fields:
            single = {"prompt": message["singleResponsePrompt"] or None}
            grouped = {"task": message["groupedResponseTask"] or None, "properties": message["groupedProperties"]}
        else:
            single, grouped = mapping(message["single"]), mapping(message["grouped"])
            grouped = {**grouped, "properties": mapping(grouped.get("properties")).get("values")}
        self.generate = {"singleResult": single, "groupedResult": grouped}

    def used_properties(self, collection: Collection) -> list[str]:
        """Return the properties that reranking and generation read. Servers return them even if not requested."""
        names: list[str] = [self.rerank["property"]] if self.rerank else []
        if self.generate:
            names += PLACEHOLDER.findall(self.generate["singleResult"].get("prompt") or "")
            if self.generate["groupedResult"].get("task") is not None:
                names += self.generate["groupedResult"]["properties"] or collection.properties
        return [name.strip() for name in names]

    def apply(self, server: ServerState, results: Sequence[ResultT]) -> Sequence[ResultT]:
        """Rerank the results and add generated texts to them, if the request asks for that."""
        if self.rerank is not None:
            results = rerank(server, results, self.rerank)
        return generate(server, results, self.generate) if self.generate else results

    def extend_result(self, message: JsonObject, row: Row) -> JsonObject:
        """Return the `SearchResult` message with the row's rerank score and generated text added."""
        metadata: JsonObject = dict(message["metadata"])
        if row.rerank_score is not None:
            metadata |= {"rerankScore": row.rerank_score, "rerankScorePresent": True}
        text = self._reply(row, "singleResult")
        if text and self.has_old_fields:
            metadata |= {"generative": text["result"], "generativePresent": True}
        generative = {"values": [text]} if self.generate and not self.has_old_fields else None
        return {**message, "metadata": metadata, "generative": generative}

    def group_fields(self, group: RowGroup) -> JsonObject:
        """Return the rerank score and the generated text of a group, as fields of a `GroupByResult`."""
        score = None if group.rerank_score is None else {"score": group.rerank_score}
        return {"rerank": score, "generative": self._reply(group, "singleResult") or None}

    def reply_fields(self, results: Sequence[Row | RowGroup], *, has_groups: bool) -> JsonObject:
        """Return the `SearchReply` field with the text generated for the grouped task, or `{}` if there is none."""
        if not results or not (text := self._reply(results[0], "groupedResult")):
            return {}
        if self.has_old_fields or has_groups:
            return {"generativeGroupedResult": text["result"]}
        return {"generativeGroupedResults": {"values": [text]}}

    def _reply(self, result: Row | RowGroup, name: str) -> JsonObject:
        """Return a result's `GenerativeReply` for `name`, "singleResult" or "groupedResult", or `{}` if there is none.

        The message has no field for errors, so a failed generation raises `Refusal` and fails the whole search.
        """
        generated = (result.generated or {}).get(name)
        if generated is None:
            return {}
        if generated.error:
            raise Refusal(generated.error)
        debug = {"fullPrompt": generated.prompt} if self.generate[name].get("debug") else None
        return {"result": generated.text, "debug": debug}
