"""Read the result of each item from the response to a batch, of the REST API or the message API."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate.connect.message_api import batch_errors
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate.batch.queue import Item
    from weaviate.connect.transport import Response
    from weaviate.types import JsonObject

_STORED = b'"result":{"status":"SUCCESS"}'


def all_stored(items: Sequence[Item], response: Response) -> bool:
    """Return True if the response says that every item was stored.

    The REST API repeats the objects, so their results are counted without parsing. The message API lists only errors.
    """
    errors = batch_errors(response)
    if errors is not None:
        return not errors
    return response.content.count(_STORED) == len(items) and all(item.plain for item in items)


def item_results(response: Response, items: Sequence[Item]) -> list[JsonObject | None]:
    """Return the result of each item, None where there is none, as in the empty response after a panic.

    An empty list reports no errors, so every item was stored.
    """
    errors = batch_errors(response)
    if errors is not None:
        return _message_results(errors, items)
    try:
        answer: Any = response.json()
    except ValueError:
        answer = None
    if answer == []:
        return [{} for _ in items]
    results = [result if is_object(result) else None for result in answer[: len(items)]] if is_list(answer) else []
    return results + [None] * (len(items) - len(results))


def _message_results(errors: Sequence[JsonObject], items: Sequence[Item]) -> list[JsonObject | None]:
    """Return the result of each item in the form of the REST API, {} for those that were stored."""
    results: list[JsonObject | None] = [{} for _ in items]
    for error in errors:
        index: int = error["index"]
        item = items[index]
        sent = {"id": item.uuid} if item.kind == "object" else item.json
        results[index] = {**sent, "result": {"status": "FAILED", "errors": {"error": [{"message": error["error"]}]}}}
    return results
