# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Literal, TypeAlias

# Newer servers may send other values.
SearchReferenceSelectorReturnMetadataItem: TypeAlias = Literal["creationTime", "id", "lastUpdateTime"] | str
