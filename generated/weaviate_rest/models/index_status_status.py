# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Literal, TypeAlias

# Newer servers may send other values.
IndexStatusStatus: TypeAlias = Literal["cancelled", "failed", "indexing", "partial", "pending", "ready"] | str
