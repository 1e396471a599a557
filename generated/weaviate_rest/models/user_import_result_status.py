# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Literal, TypeAlias

# Newer servers may send other values.
UserImportResultStatus: TypeAlias = Literal["created", "error", "reconciled", "skipped_exists"] | str
