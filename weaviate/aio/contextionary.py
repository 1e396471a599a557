# Made by `scripts/codegen`. Not to be edited: change the source and run it again.
# Source: contextionary/crud_contextionary.py
# pyright: reportPrivateUsage=false
"""`client.contextionary`: the vocabulary of the module text2vec-contextionary."""

from __future__ import annotations

from weaviate._core.arguments import check_type
from weaviate.connect.connection import AsyncConnection
from weaviate.contextionary.crud_contextionary import _concept, _extend
from weaviate.types import JsonObject


class AsyncContextionary:
    """Read and extend the concepts (words) that the module text2vec-contextionary knows."""

    def __init__(self, connection: AsyncConnection) -> None:
        self._connection = connection

    async def extend(self, concept: str, definition: str, weight: float = 1.0) -> None:
        """Add a concept, or change it. `definition` uses known words, `weight` is between 0.0 and 1.0."""
        check_type(concept, str, "concept")
        check_type(definition, str, "definition")
        if not 0.0 <= check_type(weight, float, "weight") <= 1.0:
            raise ValueError(f"weight must be between 0.0 and 1.0, {weight} was given")
        await self._connection.run(_extend({"concept": concept, "definition": definition, "weight": weight}))

    async def get_concept_vector(self, concept: str) -> JsonObject:
        """Return the vector of a concept, and its nearest neighbors."""
        return await self._connection.run(_concept(check_type(concept, str, "concept")))
