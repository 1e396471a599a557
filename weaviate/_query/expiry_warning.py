"""The stage by which local mode warns of a query that gets expired objects from a server, once there are any."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from weaviate._core.definitions import expiry_filter
from weaviate._query.class_stage import request_of
from weaviate._query.conditions import property_of, signed_conditions
from weaviate._query.staged_query import INVALID_QUERY, answer_to
from weaviate._server.hidden_expiry import current_definition, may_return_expired
from weaviate.gql.document import fields_of
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from weaviate._query.staged_query import StagedQuery, StageFlow
    from weaviate.types import JsonObject


def with_expiry_warning(query: StagedQuery) -> StageFlow[JsonObject]:
    """Warn about each class that a query reads without the rule of `LivingObjects`, and without a filter of its own."""
    with suppress(*INVALID_QUERY):
        for request in [
            request_of(query, root, node) for root, node in query.classes() if root.name.value != "Explore"
        ]:
            definition = yield from current_definition(query.context.connection, request.class_name, {})
            if not (start := expiry_filter(definition)) or request.declared is not None or request.needs_class:
                continue
            bounds = [pair for pair in signed_conditions(request.where) if property_of(pair[0]) == start]
            has_filter = any(("Less" if is_negated else "Greater") in each["operator"] for each, is_negated in bounds)
            selected = {each.name.value for each in fields_of(request.given)}
            if not has_filter and may_return_expired(definition, request.kind, request.arguments, selected):
                Warnings.expired_objects_read(request.class_name)
    return (yield from answer_to(query))
