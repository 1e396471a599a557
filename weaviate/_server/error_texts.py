"""Recognize the server's errors. Servers give only a text, and that of a vectorizer has the words of its provider.

Callers ask these predicates and read no text themselves. `tests/server/test_error_texts.py` provokes the errors on
real servers, except those that take a cluster. `weaviate.connect` handles errors of the connection, such as overload.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from weaviate._core.error_causes import (
    LACK_OF_RESOURCES,
    NO_INDEX,
    READ_ONLY,
    TENANT_NOT_ACTIVE,
    TENANT_NOT_FOUND,
    class_lookup_failure,
)

if TYPE_CHECKING:
    from weaviate.connect.transport import Response
    from weaviate.exceptions import HasStatusAndBody

LONG_WAITS = 8
"""Retries for a rate limit or a restart. By default they take about two minutes, twice the window of most limits."""

SHORT_WAITS = 2
"""Retries for a provider's error that the object itself or a wrong address may have caused."""

RACES = 3
"""Retries for a write that lost the race for its class. They need no wait."""


# Objects, classes and tenants


def is_uuid_taken(text: str, uuid: str) -> bool:
    """Return True if an object was not created because one with this uuid exists."""
    return _has(rf"\bid \W*{uuid}\W* already exists", text)


def is_name_taken(text: str) -> bool:
    """Return True if a class or tenant was not created because it exists.

    From 1.30 on, that is also the error of a write whose auto-schema lost the race for its class to another write.
    """
    return _has(r"\b(class|tenant)( name)?( \S+)? already exists", text)


def is_unknown_class(response: HasStatusAndBody) -> bool:
    """Return True if a change of a class did not find it, as happens for the name of an alias."""
    # Servers answer 404 to an update of the class, but 422 to a new property or a delete of tenants.
    return response.status_code == 404 or (response.status_code == 422 and _has("not found|not exist", response.text))


def is_not_in_schema(text: str) -> bool:
    """Return True if an object was refused for its class or a property, which auto-schema would have created."""
    return _has("no such prop|not found in schema", text)


def is_tenant_missing(text: str) -> bool:
    """Return True if a class does not have the tenant of a request."""
    return _has(TENANT_NOT_FOUND, text)


def takes_no_tenant(text: str) -> bool:
    """Return True if a request names a tenant for a class without multi-tenancy."""
    return _has("multi-tenancy disabled|but the request has the tenant", text)


def is_target_missing(text: str, uuid: str) -> bool:
    """Return True if a reference was refused because the object with this uuid does not exist."""
    return uuid in text and _has("not found|does not exist|no object with id", text)


def has_no_index(text: str) -> bool:
    """Return True if a node has a class in its schema, and has not loaded or created its data."""
    return _has(NO_INDEX, text)


def is_missing_on_a_node(text: str) -> bool:
    """Return True if the status of the nodes says that one of them does not have a class."""
    return _has(r"class \S+ not found", text)


def is_class_missing(text: str, name: str = r"\S+") -> bool:
    """Return True if a batch delete or a message did not find a class. A starting node also says that of an alias."""
    is_missing = _has(class_lookup_failure(name), text)
    return is_missing and not is_forbidden(text)


def is_forbidden(text: str) -> bool:
    """Return True if the role of the client lacks a permission. GraphQL says that with status 200."""
    return "forbidden action" in text


def may_lack_alias(text: str) -> bool:
    """Return True if a write did not find its class, and could not create it. A starting node says that of an alias."""
    is_missing = _has(r"(?<!target )class \S+ not (found|present) in schema", text)  # not the target of a reference
    return is_missing or _has(r"auto-schema: create collection: .*forbidden action", text)


def class_of_hidden_alias(text: str) -> str | None:
    """Return the class that the refusal to read an alias names."""
    found = re.search(r"Domain: aliases, Collection: (\w+), Alias: ", text)
    return found[1] if found else None


def lacks_node(text: str) -> bool:
    """Return True if a write failed because a node that has its shard did not answer."""
    return _has("enough replicas|cannot achieve consistency level|resolve node name|send http request", text)


def has_too_many_classes(text: str) -> bool:
    """Return True if a class was not created because the server has reached its limit."""
    return _has("maximum number of collections|USAGE_LIMIT_EXCEEDED", text)


def is_after_storing(text: str) -> bool:
    """Return True for errors that servers can report after storing an item, because an index or another node failed."""
    return _has(
        r"insert to (multi )?vector index|inconsistent vector lengths|^(target vector|geo prop) |prop-specific indices"
        r"|inverted ind|in hashtree|end store object|queue not found|unexpected error occurred"
        r"|context (deadline|canceled)|enough replicas|^replica ",
        text,
    )


# Errors in a batch that stand for more items than they name. Servers report the other items as stored.
#
# * Before 1.40, a shard that is read-only or does not load has one error for all its objects or references, which its
#   first one gets. With replicas, each gets it:
#   https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_batch_objects.go#L37-L39
#   https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_batch_references.go#L32-L34
#   https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_lazyloader.go#L265-L268
# * 1.30 does so for any failure to get a shard. If it can't get the status of tenants, one error stands for the class:
#   https://github.com/weaviate/weaviate/blob/v1.30.23/adapters/repos/db/index.go#L940-L945
# * After a panic, 1.24 and 1.30 fail the first objects of the class in place of those of the shard:
#   https://github.com/weaviate/weaviate/blob/v1.30.23/adapters/repos/db/index.go#L972-L990
# * Of several objects with one uuid, a shard writes only the last, and the others succeed even if that one fails.
# * In a batch delete, all versions have one failure without a uuid for a shard that is read-only or out of reach:
#   https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_batch_delete.go#L34-L38
#   A shard that does not load panics, and is missing from the response.
#
# A lack of memory for the batch fails the whole request. Usage limits, indexes and their queues name each item.

_OF_ONE_ITEM = (
    # values and names
    r"^invalid |^(nested )?property |^'[^']*' is |^object has an empty class|^auto-schema|not present in schema"
    r"|no such prop|forbidden action"
    # tenants and references
    rf"|multi-tenancy|{TENANT_NOT_ACTIVE}|object with id|^(source|target)\b|^reference property is not"
    # vectors
    r"|vector with length|vector lengths|vector dimensions|insert to (multi )?vector index|named vector"
    r"|does not have configuration for vector|multiple vectors"
    # vectorizers
    r"|vectoriz|^update (reference )?vector|(?i:api[ _-]?key)|rate limit"
)


def is_shard_refusal(text: str) -> bool:
    """Return True if a shard has refused its whole part of a batch, because it is read-only or does not load."""
    return _has(f"^({READ_ONLY}|(memory pressure: cannot|Unable to|acquiring permit to) load shard)", text)


def concerns_one_item(text: str) -> bool:
    """Return True if an error in a batch is known to say nothing about other items. False for every new wording."""
    if is_shard_refusal(text):
        return False
    known = is_name_taken, is_not_in_schema, is_tenant_missing, has_no_index, lacks_node, provider_status
    return _has(_OF_ONE_ITEM, text) or any(is_known(text) for is_known in known)


def is_of_storage(text: str) -> bool:
    """Return True if an error has a word of the layers below validation: shards, their files, and the cluster."""
    return _has(
        r"(?i)shard|\bstor(e|age)|index|bucket|segment|lsm|queue|disk|memory|file|space|read.only|shut|tenant|node"
        r"|replica|leader|raft|rpc|query|context|time(d )?out|unexpected error",
        text,
    )


def lacks_resources(text: str) -> bool:
    """Return True for the errors of a write that a full disk or full memory causes."""
    return not text.startswith("invalid ") and _has(LACK_OF_RESOURCES, text)


def has_no_delete_reply(text: str) -> bool:
    """Return True if a message has deleted what it could, and has no verbose reply because a shard has failed."""
    return text.startswith("batch delete reply")


# Queries


def alias_in_filter(text: str) -> str | None:
    """Return the name under which GraphQL looked for the properties of a filter in vain. It may be an alias."""
    found = re.search(r'class "([A-Z]\w*)" does not exist in schema', text)
    return found[1] if found else None


def graphql_refusal(response: Response) -> str | None:
    """Return why the GraphQL API answers no queries of this client, None if it does."""
    # A server without classes also answers 422, and /meta does not tell that the API is off. So the text decides.
    if response.status_code in {410, 422} and "graphql api is " in response.text:  # 410 on clusters with namespaces
        return "the GraphQL API is off"
    if response.status_code == 403 and "due to GraphQL introspection" in response.text:
        return "the GraphQL API needs the permission to read all classes"
    return None


def lower_limit(refused: int, error: object) -> int | None:
    """Return the limit to try after an error for one above QUERY_MAXIMUM_RESULTS. None for other errors.

    The limits include the offset. The REST API and servers before 1.39 don't name their maximum. It is not
    remembered, because a number that is out of date would cut results off.
    """
    found = re.search(r"(?s)query maximum results exceeded(?:.*QUERY_MAXIMUM_RESULTS '(\d+)')?", str(error))
    if found is None:
        return None
    return (int(found[1]) if found[1] and int(found[1]) < refused else refused // 2) or None


# Providers, and nodes that start or stop

_STATUS = r"(?:with status|\(status|StatusCode|embed API error):? (\d{3})\b"
"""The ways in which the modules of 1.24 to 1.40 write the status of their provider."""

_IMPLIED_STATUSES = {
    r"Ollama API failed with error: server busy": 503,
    r"Ollama API failed with error: .*(context length|too (long|large))": 400,
    r"failed with error code: (REQUEST_LIMIT_EXCEEDED|RESOURCE_EXHAUSTED)": 429,  # Databricks
    r"failed with error code: TEMPORARILY_UNAVAILABLE": 503,
    r"failed with error code: INTERNAL_ERROR": 500,
    r"failed with error code: (BAD_REQUEST|INVALID_PARAMETER_VALUE)": 400,
    r"send POST request.*(connection refused|connection reset|EOF|TLS handshake timeout|dial tcp)": 500,
}
"""Texts without a status: these two modules leave it out if the provider explains its error, or there was none."""

# A server that has just started takes requests before it has loaded its classes:
# https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/batch.go#L76
_NOT_READY = (
    "shard is not ready|is shutting down|already shut or dropped|leader not found|store not open"
    "|rate limit exceeded and will not refresh|wait for rate limit quota"
    "|auto-schema: create collection: .*alias name .+ already exists"  # the leader has the alias, and this node not yet
)
_USED_UP = r"(?i)limit: 0\b|(per|/)[ _]?(day|month)|daily|monthly"
_NO_CREDIT = r"(?i)quota|credit|balance"
# Google and Azure also call their limits per minute a quota.
_SOON = r"(?i)per[ _]?min|(retry|try again) (in|after|later)|check quota|rate-limits|requests_per_base_model"


def provider_status(text: str) -> int | None:
    """Return the status with which a vectorizer's provider refused a request. None for errors of the server itself."""
    if found := re.search(_STATUS, text):
        return int(found[1])
    return next((status for pattern, status in _IMPLIED_STATUSES.items() if _has(pattern, text)), None)


def waits_for(text: str) -> int:
    """Return how often to wait and send an item again. It is 0 for a wrong value or key, and for a used-up quota."""
    if text.startswith("invalid "):  # quotes the value, which may be any text
        return 0
    status = provider_status(text)
    if status is None:
        return LONG_WAITS if has_no_index(text) or _has(_NOT_READY, text) else 0
    if status == 429 and (_has(_USED_UP, text) or (_has(_NO_CREDIT, text) and not _has(_SOON, text))):
        return 0
    return LONG_WAITS if status in {429, 502, 503, 529} else SHORT_WAITS if status == 408 or status >= 500 else 0


def is_refused_for_content(text: str) -> bool:
    """Return True if a provider may have refused a group of texts for one of them, such as one that is too long."""
    is_of_account = _has(r"(?i)api[ _-]?(key|token)|credential|billing|quota|credit|balance", text)  # Google says 400
    return not text.startswith("invalid ") and provider_status(text) in {400, 413, 422} and not is_of_account


def _has(pattern: str, text: str) -> bool:
    return re.search(pattern, text) is not None
