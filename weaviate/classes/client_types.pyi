"""All that the stubs of `weaviate-codegen classes --client` import, beside the names of `weaviate.classes`.

Users commit those stubs, so keep each name that the stubs of the last release use.
"""

from weaviate_graphql import arguments

from weaviate.async_client import AsyncRestT_co
from weaviate.classes._typing import by_checker as checker
from weaviate.classes._typing import checks, dicts, queries, tables
from weaviate.classes._typing.by_checker import COMPUTED, Computed, NoResult, Unlisted
from weaviate.classes._typing.generated import resources as resources  # jedi ignores `__all__`
from weaviate.classes._typing.rest import AsyncRest, Rest
from weaviate.client import RestT_co
from weaviate.gql.get import LinkTo
from weaviate.types import UUID, SequenceNotStr

__all__ = [
    "COMPUTED",
    "UUID",
    "AsyncRest",
    "AsyncRestT_co",
    "Computed",
    "LinkTo",
    "NoResult",
    "Rest",
    "RestT_co",
    "SequenceNotStr",
    "Unlisted",
    "arguments",
    "checker",
    "checks",
    "dicts",
    "queries",
    "resources",
    "tables",
]
