"""The messages `GenerativeSearch` and `Rerank`, and their parts of a reply."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate.local.errors import Refusal
from weaviate.local.jsonvalues import mapping
from weaviate.local.search.generation import PLACEHOLDER, generate, rerank

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate.local.search.generation import ResultT
    from weaviate.local.search.grouping import RowGroup
    from weaviate.local.search.result_rows import Row
    from weaviate.local.server import Server
    from weaviate.local.storage.collection import Collection
    from weaviate.types import JsonObject


class ModuleCalls:
    """The module options of a `SearchRequest`. Clients for servers before 1.27 use other fields for texts."""

    def __init__(self, request: JsonObject) -> None:
        self.rerank: JsonObject | None = request["rerank"]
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
        """Return the properties that the modules read. Servers return them, whether they are asked for or not."""
        names: list[str] = [self.rerank["property"]] if self.rerank else []
        if self.generate:
            names += PLACEHOLDER.findall(self.generate["singleResult"].get("prompt") or "")
            if self.generate["groupedResult"].get("task") is not None:
                names += self.generate["groupedResult"]["properties"] or collection.properties
        return [name.strip() for name in names]

    def apply(self, server: Server, results: Sequence[ResultT]) -> Sequence[ResultT]:
        """Rerank and generate."""
        if self.rerank is not None:
            results = rerank(server, results, self.rerank)
        return generate(server, results, self.generate) if self.generate else results

    def extend_result(self, message: JsonObject, row: Row) -> JsonObject:
        """Return a `SearchResult` with score and text."""
        metadata: JsonObject = dict(message["metadata"])
        if row.rerank_score is not None:
            metadata |= {"rerankScore": row.rerank_score, "rerankScorePresent": True}
        text = self._reply(row, "singleResult")
        if text and self.has_old_fields:
            metadata |= {"generative": text["result"], "generativePresent": True}
        generative = {"values": [text]} if self.generate and not self.has_old_fields else None
        return {**message, "metadata": metadata, "generative": generative}

    def group_fields(self, group: RowGroup) -> JsonObject:
        """Return score and text of a `GroupByResult`."""
        score = None if group.rerank_score is None else {"score": group.rerank_score}
        return {"rerank": score, "generative": self._reply(group, "singleResult") or None}

    def reply_fields(self, results: Sequence[Row | RowGroup], *, has_groups: bool) -> JsonObject:
        """Return the text of the grouped task as a `SearchReply` has it."""
        if not results or not (text := self._reply(results[0], "groupedResult")):
            return {}
        if self.has_old_fields or has_groups:
            return {"generativeGroupedResult": text["result"]}
        return {"generativeGroupedResults": {"values": [text]}}

    def _reply(self, result: Row | RowGroup, name: str) -> JsonObject:
        """Return a `GenerativeReply`. It has no field for errors, so one failure fails the search."""
        generated = (result.generated or {}).get(name)
        if generated is None:
            return {}
        if generated.error:
            raise Refusal(generated.error)
        debug = {"fullPrompt": generated.prompt} if self.generate[name].get("debug") else None
        return {"result": generated.text, "debug": debug}
