"""Dry runs of a batch delete that don't need the leader of a cluster.

The REST API asks the leader for the class, and waits a minute if the leader has just stopped. The message API uses the
definition that the node has. But it accepts filters that the REST API rejects, such as a text for a number, and its
reply lacks the server's limit. This module closes both gaps.
https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/objects/batch_delete.go#L139
"""

import re
from contextlib import suppress

from weaviate._core.definitions import base_type_of, properties_by_name, reference_targets
from weaviate._query.conditions import no_object
from weaviate._server.catalog import Catalog, find_class
from weaviate._server.error_texts import maximum_results
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.fallback import Fallback
from weaviate.connect.flow import Flow
from weaviate.connect.message_api import RefusedCall, call
from weaviate.exceptions import QueryTypeError, QueryValueError, UnexpectedStatusCodeException
from weaviate.gql.where import COMBINING_OPERATORS, KEYS_BY_DATA_TYPE, TEXT_KEYS
from weaviate.search.fields import translated
from weaviate.search.filters import filter_message
from weaviate.types import JsonObject, is_list

_FIRST_THAT_NAMES_ITS_LIMIT = (1, 39)
_HIGHEST_LIMIT = 2**31 - 1
_LIMIT_KEY = "setting", "QUERY_MAXIMUM_RESULTS"


def may_avoid_leader(connection: BaseConnection) -> bool:
    """Return True if a batch delete and its dry run may go over the message API alone."""
    apis = connection.apis
    return apis.release >= _FIRST_THAT_NAMES_ITS_LIMIT and apis.has_messages and connection.repairs


def class_on_node(name: str) -> Flow[JsonObject | None]:
    """Return the definition of a class without asking the leader, or None if the node lacks it or refuses."""
    with suppress(UnexpectedStatusCodeException):
        return (yield from find_class(name, from_leader=False))
    return None


def fits_class(where: JsonObject, definition: JsonObject) -> Flow[bool]:
    """Return True if each value of a validated filter has the type of its property, so both APIs read it the same way.

    False does not mean that the filter is wrong, only that the REST API must check it.
    """
    classes: dict[str, JsonObject | None] = {definition["class"]: definition}
    filters = [where]
    while filters:
        part = filters.pop()
        if "operands" in part:
            if part["operator"] not in COMBINING_OPERATORS:
                return False
            filters += part["operands"]
            continue
        owner = yield from _owner(part["path"], definition, classes)
        if owner is None or not _fits_property(part, owner):
            return False
    return True


def _owner(path: list[str], definition: JsonObject, classes: dict[str, JsonObject | None]) -> Flow[JsonObject | None]:
    """Return the class that a path leads to, or None if a step is unknown. Adds the classes on the way to `classes`."""
    if len(path) < 3:
        return definition if len(path) == 1 else None
    reference, target, *rest = path
    if target not in reference_targets(definition).get(reference, ()):
        return None
    if target not in classes:
        classes[target] = yield from class_on_node(target)
    following = classes[target]
    return None if following is None else (yield from _owner(rest, following, classes))


def _fits_property(clause: JsonObject, definition: JsonObject) -> bool:
    keys = clause.keys() - {"operator", "path"}
    if len(keys) != 1:
        return False
    (key,) = keys
    name = clause["path"][-1]
    value = clause[key]
    if is_list(value) and not clause["operator"].startswith("Contains"):
        return False
    if name in {"_id", "id"}:
        return key in TEXT_KEYS
    if name in {"_creationTimeUnix", "_lastUpdateTimeUnix"}:
        # The REST API compares a text as it is, and a message needs it as a date.
        return key == "valueDate" or (key in TEXT_KEYS and re.fullmatch("[1-9][0-9]{0,12}", str(value)) is not None)
    length = re.fullmatch(r"len\((\w+)\)", name)
    known = properties_by_name(definition).get(length[1] if length else name)
    if known is None:
        return False
    if clause["operator"] == "IsNull":
        return key == "valueBoolean" and not length
    if length or name in reference_targets(definition):
        return key == "valueInt"
    return key in KEYS_BY_DATA_TYPE.get(base_type_of(known), ())


def try_dry_run(connection: BaseConnection, message: JsonObject) -> Flow[tuple[Fallback, JsonObject | None]]:
    """Send a deletion message as a dry run, and return a `Fallback` and the reply.

    The reply is None after any refusal. The caller then asks the REST API, whose errors have the usual status and text.
    """
    try:
        return (yield from Fallback.attempt(connection.apis, call("BatchDelete", message | {"dryRun": True})))
    except RefusedCall, QueryTypeError, QueryValueError, UnexpectedStatusCodeException:
        return Fallback(), None


def deletion_limit(connection: BaseConnection, name: str, tenant: str | None) -> Flow[tuple[Fallback, int | None]]:
    """Look up the most objects that the server deletes in one request. Return a `Fallback`, and that limit or None.

    Without the leader, a node names that setting only in the error for a search with a higher limit. It is cached.
    """
    catalog = Catalog.of(connection)
    cached = catalog.recall(_LIMIT_KEY)
    if cached.is_current:
        return Fallback(), cached.value
    nothing = translated("where", no_object(), filter_message)
    search = {"collection": name, "tenant": tenant, "filters": nothing, "limit": _HIGHEST_LIMIT, "uses127Api": True}
    try:
        fallback, _ = yield from Fallback.attempt(connection.apis, call("Search", search))
    except (RefusedCall, UnexpectedStatusCodeException) as error:
        if limit := maximum_results(error):
            catalog.keep(_LIMIT_KEY, limit)
        return Fallback(), limit
    return fallback, None
