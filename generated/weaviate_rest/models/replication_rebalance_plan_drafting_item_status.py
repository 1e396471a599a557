# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Literal, TypeAlias

# Newer servers may send other values.
ReplicationRebalancePlanDraftingItemStatus: TypeAlias = Literal["DRAFTING", "FAILED", "REPORTED"] | str
