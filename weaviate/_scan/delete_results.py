"""Read and correct the counts and entries in the response to a batch delete, which has the format of the REST API."""

from weaviate._core.definitions import section
from weaviate._core.hints import with_advice
from weaviate._core.uuids import uuid_text
from weaviate._server.error_texts import lacks_resources
from weaviate.exceptions import item_error
from weaviate.types import JsonObject

FAILED_SHARD: JsonObject = {"uuid": b"", "successful": False, "error": "shard is read-only or unavailable"}
"""The reply entry that represents a failed shard when the server gives no reason."""


def rest_result(item: JsonObject) -> JsonObject:
    """Convert the entry for one object from the format of the message API to the format of the REST API."""
    named = {"id": uuid_text(int.from_bytes(item["uuid"]))} if item["uuid"] else {}
    if item["successful"]:
        return named | {"status": "SUCCESS"}
    return {"errors": {"error": [{"message": item["error"]}]}, **named, "status": "FAILED"}


def count_of(answer: JsonObject, key: str) -> int:
    return section(answer, "results").get(key) or 0


def objects_of(answer: JsonObject) -> list[JsonObject]:
    return section(answer, "results").get("objects") or []


def deleted_objects(answer: JsonObject) -> list[JsonObject]:
    return [item for item in objects_of(answer) if item.get("status") == "SUCCESS"]


def untried(answer: JsonObject) -> int:
    """Return the number of matches that were neither deleted nor failed, because they lie beyond the server's limit."""
    return count_of(answer, "matches") - count_of(answer, "successful") - count_of(answer, "failed")


def is_capped(answer: JsonObject) -> bool:
    """Return True if there may be more matches than a response says.

    From 1.39.7 on, the server stops counting at its limit plus one:
    https://github.com/weaviate/weaviate/blob/v1.41.3/adapters/repos/db/batch.go#L272-L282
    """
    return 0 < count_of(answer, "limit") == count_of(answer, "matches") - 1


def _attempted(answer: JsonObject) -> int:
    """Return the number of matches that the server tried to delete in one request, which is at most its limit."""
    return min(count_of(answer, "matches"), count_of(answer, "limit") or count_of(answer, "matches"))


def _is_shard_failure(item: JsonObject) -> bool:
    """Return True if an entry reports the failure of a whole shard. The shard may have no matching objects."""
    return not item.get("id") and item.get("status") != "SUCCESS"


def with_failed_shards(answer: JsonObject) -> JsonObject:
    """Return the response with `failed` corrected to the number of objects that could not be deleted.

    The server counts a read-only shard as a single failure, and does not count a shard that fails to load.
    """
    objects = [_with_advice(item) for item in objects_of(answer)]
    failed = _attempted(answer) - count_of(answer, "successful")
    if any(map(_is_shard_failure, objects)):
        objects = [item for item in objects if failed or not _is_shard_failure(item)]
    elif count_of(answer, "limit") and failed > count_of(answer, "failed"):
        objects.append(_shard_failure())
    elif not objects:
        return answer
    else:
        failed = count_of(answer, "failed")
    return answer | {"results": section(answer, "results") | {"failed": failed, "objects": objects or None}}


def _shard_failure() -> JsonObject:
    return _with_advice(rest_result(FAILED_SHARD))


def _with_advice(item: JsonObject) -> JsonObject:
    """Return the entry with advice added to its error, if the error says that the server lacks resources."""
    reason = item_error({"result": item})
    if reason is None or not lacks_resources(reason):
        return item
    return item | {"errors": {"error": [{"message": with_advice(reason)}]}}


def with_remaining_failed(answer: JsonObject) -> JsonObject:
    """Return the last response of a repeated deletion, with all remaining matches counted as failed.

    If the last request had failures, the matches beyond the server's limit were never tried. A response without
    failures is returned unchanged.
    """
    if not count_of(answer, "failed"):
        return answer
    failed = count_of(answer, "matches") - count_of(answer, "successful")
    return answer | {"results": section(answer, "results") | {"failed": failed}}


def with_deleted(answer: JsonObject, number: int, objects: list[JsonObject]) -> JsonObject:
    """Return the response with the objects that earlier requests have deleted added to its counts and its list."""
    totals: JsonObject = {key: count_of(answer, key) + number for key in ("matches", "successful")}
    if objects:
        totals["objects"] = objects + objects_of(answer)
    return answer | {"results": section(answer, "results") | totals}


def joined(answers: list[JsonObject]) -> JsonObject:
    """Return one response for the parts of a filter. Like the server, it lists no more objects than the limit."""
    totals: JsonObject = {
        key: sum(count_of(each, key) for each in answers) for key in ("failed", "matches", "successful")
    }
    entries = [item for each in answers for item in objects_of(each)]
    objects = [item for item in entries if not _is_shard_failure(item)]
    if limit := max(count_of(each, "limit") for each in answers):
        totals["limit"] = limit
        objects = objects[:limit]
    if any(map(is_capped, answers)):  # the sum would look like an exact number
        totals["matches"] = limit + 1
    totals["objects"] = [*objects, *filter(_is_shard_failure, entries)] or None
    return answers[-1] | {"results": section(answers[-1], "results") | totals}


def with_unlisted(answer: JsonObject, preview: JsonObject) -> JsonObject:
    """Return the response with the matches that the dry run `preview` counted but did not list.

    A deletion by the listed uuids does not see these matches. They are beyond the server's limit or in a failed shard.
    Matches in a failed shard are also counted as failed.
    """
    listed = sum(not _is_shard_failure(item) for item in objects_of(preview))
    failed = max(0, _attempted(preview) - listed) if listed < len(objects_of(preview)) else 0
    failures = [_shard_failure()] if failed else []
    totals: JsonObject = {
        "matches": count_of(answer, "matches") + max(0, count_of(preview, "matches") - listed),
        "failed": count_of(answer, "failed") + failed,
        "objects": objects_of(answer) + failures or None,
    }
    return answer | {"results": section(answer, "results") | totals}


def with_vanished(answer: JsonObject, preview: JsonObject) -> JsonObject:
    """Return the response of a delete, with the objects that an earlier, failed request has deleted counted too.

    These objects matched in the dry run `preview`, but no longer matched in the REST request that returned `answer`.
    """
    number = max(0, count_of(preview, "matches") - count_of(answer, "matches"))
    listed = {None, *(item.get("id") for item in objects_of(answer))}
    vanished = [item | {"status": "SUCCESS"} for item in objects_of(preview) if item.get("id") not in listed]
    return with_deleted(answer, number, vanished[:number])
