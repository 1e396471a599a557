"""The limits of the gateway, which keep one request from using up its memory or time."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import asdict, dataclass
from itertools import chain, islice
from typing import Any

from weaviate._core.arguments import check_type
from weaviate.gql.document import STRING_COMMENT_OR_VECTOR
from weaviate.local.http_server import MAX_BODY_BYTES
from weaviate.types import is_list, is_object

_TOKEN = re.compile(rf"{STRING_COMMENT_OR_VECTOR.pattern}|-?\d[\d.]*(?:[eE][+-]?\d+)?|\w+|\.\.\.|[^\s,]", re.DOTALL)


@dataclass(frozen=True, kw_only=True)
class Limits:
    """Limits of the gateway. A request that is too large gets status 413.

    * `max_body_bytes`: the size of any request body.
    * `max_query_bytes`: the size of a body with GraphQL queries.
    * `max_query_tokens`: the number of names, values and brackets in the queries and variables of a request that is
      translated. A string counts as one token, and so does a long vector.
    * `max_connections`: the number of connections from one process to the server. Further requests wait.
    """

    max_body_bytes: int = MAX_BODY_BYTES
    max_query_bytes: int = 2**24
    max_query_tokens: int = 50_000
    max_connections: int = 500

    def __post_init__(self) -> None:
        for name, value in asdict(self).items():
            if check_type(value, int, name) < 1:
                raise ValueError(f"{name} must be at least 1, {value} was given")


def has_more_tokens(limit: int, texts: Iterable[str], variables: Any) -> bool:
    """Return True if the query texts and their variables have more than `limit` tokens. Stops counting at the limit."""
    tokens = chain(chain.from_iterable(map(_TOKEN.finditer, texts)), _values(variables))
    return any(True for _ in islice(tokens, limit, None))


def _values(root: Any) -> Iterator[object]:
    """Yield a JSON value and all values in it, except for the numbers of vectors."""
    waiting = [root]
    while waiting:
        yield (value := waiting.pop())
        if is_object(value):
            waiting += value.values()
        elif is_list(value) and not set(map(type, value)) <= {int, float}:
            waiting += value
