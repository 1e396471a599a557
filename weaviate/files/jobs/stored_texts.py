"""Reads the stored sources and vectors of `embed`, and decides if the vectors of unchanged texts can be used again."""

from __future__ import annotations

import math
from functools import partial
from itertools import chain
from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import expiry_filter, properties_by_name, section, vectors_by_name
from weaviate._core.objects import vectors_of
from weaviate._server.error_texts import is_tenant_missing
from weaviate._server.objects import Pager
from weaviate._server.patience import Patience
from weaviate.connect.message_api import RefusedCall
from weaviate.data.arrow_columns import ArrowColumns, unpacked
from weaviate.data.object_messages import search_objects
from weaviate.exceptions import WeaviateBaseError

if TYPE_CHECKING:
    from collections.abc import Collection

    from weaviate._server.declared_vectors import DeclaredVector
    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.files.jobs.uuid_look_up import UuidLookUp
    from weaviate.files.plan.row_reader import Destination
    from weaviate.types import JsonObject

LOOK_UP_ROWS = 1000

_ROUNDING = 0.03
"""The share of its length by which a vector may differ without a reason. 16-bit floats stay below that."""


class StoredTexts:
    """Reads whole objects by their uuids."""

    def __init__(self, connection: BaseConnection, look_up: UuidLookUp) -> None:
        self._connection = connection
        self._look_up = look_up
        self._patience = Patience(connection, "the import")

    def read(self, destination: Destination, uuids: Collection[str]) -> Flow[dict[str, JsonObject]]:
        """Return the objects that exist, by uuid."""
        if not (uuids and destination.may_have_objects):
            return {}
        read = partial(self._read, destination, sorted(uuids))
        try:
            return {item["id"]: item for item in (yield from self._patience.retry_flow(read, destination.class_name))}
        except WeaviateBaseError as error:
            if not is_tenant_missing(str(error)):
                raise
            return {}

    def _read(self, destination: Destination, uuids: list[str]) -> Flow[list[JsonObject]]:
        from weaviate.search.filters import uuid_filter

        name, tenant, definition = destination.class_name, destination.tenant, destination.plan.definition
        if definition and not expiry_filter(definition):  # a search hides expired objects
            properties = list(properties_by_name(definition).values())
            columns = ArrowColumns(properties, list(vectors_by_name(definition)), definition)
            which: Any = {
                "collection": name,
                "tenant": tenant or "",
                "limit": len(uuids),
                "filters": uuid_filter(uuids),
            }
            try:
                _, found = yield from search_objects(self._connection.apis, name, columns, which)
            except RefusedCall:  # as for a missing tenant, or a low QUERY_MAXIMUM_RESULTS
                found = None
            if found is not None:
                return unpacked(found)
        existing = yield from self._look_up.find([(destination, uuids)])
        pager = Pager(name, tenant, LOOK_UP_ROWS, vectors=self._look_up.listed_vectors)
        return (yield from pager.listed(sorted(existing[destination]), "vector"))


def reusable_vectors(
    vector: DeclaredVector, stored: Collection[JsonObject], wanted: Collection[str]
) -> Flow[dict[str, list[Any]]]:
    """Return vectors for those `wanted` texts that one of the `stored` objects has, unless the model has changed.

    To find that out, up to three texts are embedded again. The oldest write shows a former model, even if other objects
    already have the new one. The newest write shows a program that changes texts without `embed`. The longest text
    shows another limit of tokens.
    """
    objects = sorted(stored, key=lambda item: item.get("lastUpdateTimeUnix", 0))
    pairs = [(vector.text(section(item, "properties")), vector.found_in(vectors_of(item))) for item in objects]
    known: list[tuple[str, list[Any]]] = [(text, old) for text, old in pairs if text and text in wanted and old]
    if not known:
        return {}
    sample = [known[0], known[-1], max(known, key=lambda pair: len(pair[0]))]
    fresh = yield from vector.compute(text for text, _ in sample)
    tolerance = _ROUNDING
    difference = max(_difference(old, fresh[text]) for text, old in sample)
    if difference > tolerance:
        # A quantized model differs from itself by up to 20% in another batch. So measure that, in a full batch.
        texts = list(dict.fromkeys(text for text, _ in [*sample, *known]))
        if len(texts) > len(fresh):
            again = yield from vector.compute(texts[: max(vector.embed.batch_size, len(fresh))])
            tolerance = max(tolerance, 2 * max(_difference(fresh[text], again[text]) for text in fresh))
            fresh = again
    return fresh if difference > tolerance or math.isinf(tolerance) else dict(known) | fresh


def _difference(old: list[Any], new: list[Any]) -> float:
    """Return the distance of two vectors or multi-vectors, as a share of the length of the first."""
    old, new = (list(chain(*each)) if each and isinstance(each[0], list) else each for each in (old, new))
    if not old or len(old) != len(new):
        return math.inf
    return math.dist(old, new) / (math.hypot(*old) or 1)


def is_carried(vector: DeclaredVector, given: Any, text: str | None, stored: JsonObject | None) -> bool:
    """Return True if a row has the stored vector with another text, as in an edited export."""
    if stored is None or vector.text(section(stored, "properties")) == text:
        return False
    return _difference(vector.found_in(vectors_of(stored)) or [], vector.fitted(given)) < 1e-5
