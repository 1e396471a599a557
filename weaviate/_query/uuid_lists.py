"""Sends a filter in parts after a proxy has refused its lists of uuids with status 413.

As in a batch, a refused request is halved, and the remaining parts are kept that small. Each object can match only one
part, and does so exactly if it matches the whole filter.
"""

import math
import re
from collections.abc import Callable, Generator
from typing import Any

from weaviate._query.conditions import combined, condition, conditions, listed, no_object, property_of, replaced
from weaviate.connect.message_api import exceeds_message_size
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.types import JsonObject

_UUID = re.compile(r"[0-9a-fA-F-]{32,36}")


def in_parts[Step, T](where: Any, send: Callable[[Any], Generator[Step, Any, T]]) -> Generator[Step, Any, list[T]]:
    """Run the flow `send(where)`, and halve the filter as often as it is too large. Return the result of each part."""
    results: list[T] = []
    waiting = [where]
    most_uuids: int | None = None
    while waiting:
        part = waiting.pop()
        if most_uuids is not None and len(_uuids_in(part)) > most_uuids:
            waiting += reversed(_halves(part))
            continue
        try:
            results.append((yield from send(part)))
        except Exception as error:
            if not needs_parts(part, error):
                raise
            most_uuids = math.ceil(len(_uuids_in(part)) / 2)
            waiting.append(part)
    return results


def needs_parts(where: Any, error: BaseException) -> bool:
    """Return True if an error or its cause says that a request was too large, and its filter can be halved.

    Status 413 from the server's message API does not count. It can mean the reply to a delete that was carried out.
    """
    refusal = error if isinstance(error, UnexpectedStatusCodeException) else error.__cause__
    if not (isinstance(refusal, UnexpectedStatusCodeException) and refusal.status_code == 413):
        return False
    return not exceeds_message_size(refusal.response.text) and len(_uuids_in(where)) > 1


def has_at_most(number: int, where: JsonObject) -> bool:
    """Return True if a filter can match at most `number` objects, because it lists their uuids."""
    return _matches_only_listed(where) and len(_uuids_in(where)) <= number


def _halves(where: JsonObject) -> list[JsonObject]:
    """Split a filter in two: one for the matches with the lower half of its uuids, and one for the others."""
    uuids = _uuids_in(where)
    middle = uuids[len(uuids) // 2]
    if _matches_only_listed(where):
        return [
            _with_uuids(where, lambda uuid: _digits(uuid) < middle),
            _with_uuids(where, lambda uuid: _digits(uuid) >= middle),
        ]
    # Half of an exclusion would match the other half, so each part gets a range. The index compares uuids as written.
    lower = _with_uuids(where, lambda uuid: uuid < middle)
    upper = _with_uuids(where, lambda uuid: uuid >= middle)
    return [
        combined("And", lower, condition("_id", "LessThan", valueText=middle)),
        combined("And", upper, condition("_id", "GreaterThanEqual", valueText=middle)),
    ]


def _uuids_in(where: Any) -> list[str]:
    """Return the uuids that a filter lists, sorted.

    If only listed objects can match, the spellings of a uuid count as one. Otherwise each is kept as written, because
    `_halves` then splits the filter by a range over the written form.
    """
    written = {uuid for clause in conditions(where) for uuid in _listed_uuids(clause)}
    if written and _matches_only_listed(where):
        return sorted(set(map(_digits, written)))
    return sorted(written)


def _matches_only_listed(where: JsonObject) -> bool:
    """Return True if an object can't match unless one of the filter's lists has its uuid."""
    operands = listed(where.get("operands"))
    if where["operator"] == "And":
        return any(map(_matches_only_listed, operands))
    if where["operator"] == "Or":
        return all(map(_matches_only_listed, operands))
    return where == no_object() or (where["operator"] == "ContainsAny" and bool(_listed_uuids(where)))


def _with_uuids(where: JsonObject, is_kept: Callable[[str], bool]) -> JsonObject:
    """Return the filter with only some of the uuids in its lists."""
    replacements: list[tuple[JsonObject, JsonObject]] = []
    for clause in filter(_listed_uuids, conditions(where)):
        if kept := list(filter(is_kept, _listed_uuids(clause))):
            shorter = condition("_id", clause["operator"], valueText=kept)
        elif clause["operator"] == "ContainsAny":
            shorter = no_object()
        else:
            shorter = combined("Not", no_object())
        replacements.append((clause, shorter))
    result: JsonObject = replaced(where, replacements)
    return result


def _listed_uuids(clause: JsonObject) -> list[str]:
    """Return the values of a condition that lists uuids of the filtered class, or [] for any other condition."""
    if property_of(clause) not in {"_id", "id"} or clause.get("operator") not in {"ContainsAny", "ContainsNone"}:
        return []
    values = listed(clause.get("valueText") or clause.get("valueString"))
    return values if all(isinstance(each, str) and _UUID.fullmatch(each) for each in values) else []


def _digits(uuid: str) -> str:
    return uuid.replace("-", "").lower()
