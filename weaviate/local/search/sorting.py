"""Sort objects by properties, and check offset, limit and cursor."""

from __future__ import annotations

from itertools import islice
from operator import attrgetter
from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import is_reference
from weaviate._core.tokenization import lower_case
from weaviate.local.errors import Refusal
from weaviate.local.jsonvalues import excerpt, parse_uuid
from weaviate.local.objects.property_values import nanoseconds
from weaviate.local.search.sort_scans import scan_for
from weaviate.local.storage.sort_order import SortKey, sort
from weaviate.types import is_list

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping, Sequence
    from collections.abc import Set as AbstractSet

    from weaviate.local.storage.collection import Collection
    from weaviate.local.storage.partition import Partition, StoredObject

BY_ID = SortKey("_id", attrgetter("id"))
BY_INSERTION = SortKey("", attrgetter("document"))
METADATA: Mapping[str, Callable[[StoredObject], Any]] = {
    "id": BY_ID.value,
    "_id": BY_ID.value,
    "_creationTimeUnix": lambda stored: stored.created,
    "_lastUpdateTimeUnix": lambda stored: stored.updated,
}
COMPARED: Mapping[str, Callable[[Any], Any]] = {
    # The server ignores case:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/sorter/basic_comparators.go#L76
    "text": lower_case,
    "date": nanoseconds,
    # It compares these as pairs of numbers, the longitude first:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/sorter/comparable_value_extractor.go#L200-L206
    "geoCoordinates": lambda value: (value["longitude"], value["latitude"]),
    "phoneNumber": lambda value: (value["countryCode"], value["national"]),
}


def sort_keys(collection: Collection, wanted: Iterable[tuple[Sequence[str], str]]) -> list[SortKey]:
    """Return the keys for some paths and orders. Properties without an order have none."""
    # An unknown order is no error on the server:
    # "listing" in tests/local/recordings/objects.json
    return [
        SortKey(path[0], value, order == "desc", scan_for(collection.properties.get(path[0])))
        for path, order in dict.fromkeys((tuple(path), order) for path, order in wanted)  # a repetition changes nothing
        if (value := _key_of(collection, path))
    ]


def _key_of(collection: Collection, path: Sequence[str]) -> Callable[[StoredObject], Any] | None:
    """Return the key for one path, None if its values have no order."""
    if len(path) != 1:
        raise Refusal(f"the path to sort by must be one property, {excerpt(path)} was given")
    name = path[0]
    if name in METADATA:
        return METADATA[name]
    definition = collection.require_property(name)
    base = definition["dataType"][0].removesuffix("[]")
    if is_reference(definition) or base == "uuid":
        raise Refusal(f"can't sort by '{name}': its data type is {definition['dataType'][0]}")
    return None if base == "object" else _key_of_values(name, COMPARED.get(base, lambda value: value))


def _key_of_values(name: str, compared: Callable[[Any], Any]) -> Callable[[StoredObject], Any]:
    """Return a key that puts missing values and empty lists first, and compares lists item by item."""

    def key(stored: StoredObject) -> tuple[Any, ...]:
        value = stored.properties.get(name)
        if value is None:
            return ()
        return tuple(map(compared, value)) if is_list(value) else (compared(value),)

    return key


def first_sorted(
    partition: Partition, keys: Sequence[SortKey], count: int, allowed: AbstractSet[int] | None = None
) -> list[StoredObject]:
    """Return the first objects in an order. Equal ones come by id, or by insertion if there is a filter."""
    if allowed is None:
        return list(islice(partition.ordered((*keys, BY_ID)), count))
    if len(allowed) * 20 < len(partition.documents):
        return sort(partition.inserted(allowed), keys)[:count]
    return list(islice((each for each in partition.ordered((*keys, BY_INSERTION)) if each.document in allowed), count))


def check_cursor(after: str | None, limit: int | None, offset: int, *, alone: bool = True) -> str | None:
    """Return the id after which a page begins, empty for the first page, None without a cursor.

    `alone` is False if there are other arguments that can't stand beside a cursor.
    """
    if after is None:
        return None
    if limit is None or offset > 0 or not alone:
        raise Refusal("after needs a limit, and can't be used with offset, where, sort or a search")
    return parse_uuid(after) if after else ""


def check_page(offset: int, limit: int, maximum: int) -> None:
    """Refuse a page beyond QUERY_MAXIMUM_RESULTS."""
    if offset + limit > maximum:
        raise Refusal(
            f"query maximum results exceeded: offset {offset} and limit {limit} go beyond the setting"
            f" QUERY_MAXIMUM_RESULTS '{maximum}'. Use the cursor after for the rest"
        )
