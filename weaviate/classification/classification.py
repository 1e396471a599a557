"""`client.classification`: start classifications, and watch their progress."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from weaviate._core.arguments import get_valid_uuid
from weaviate.classification.config_builder import ConfigBuilder, get_classification
from weaviate.connect.connection import Connection
from weaviate.exceptions import WeaviateConnectionError
from weaviate.types import UUID

if TYPE_CHECKING:
    from weaviate import responses


class Classification:
    """Start classifications, and check their status."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    def schedule(self) -> ConfigBuilder:
        """Return a builder for a classification. Its `do()` starts it.

        >>> classification = (
        ...     client.classification.schedule()
        ...     .with_type("knn")
        ...     .with_k(1)
        ...     .with_class_name(Article)
        ...     .with_based_on_properties(["title"])
        ...     .with_classify_properties(["hasAuthors"])
        ...     .with_wait_for_completion()
        ...     .do()
        ... )
        >>> classification["status"]
        'completed'
        """
        return ConfigBuilder(self._connection, self)

    def get(self, classification_uuid: UUID) -> responses.Classification:
        """Return a classification's settings and status.

        >>> client.classification.get(classification_uuid)["status"]
        'completed'
        """
        return cast(
            "responses.Classification", self._connection.run(get_classification(get_valid_uuid(classification_uuid)))
        )

    def is_complete(self, classification_uuid: UUID) -> bool:
        """Return True if a classification has completed. Returns False if the server can't be reached.

        >>> client.classification.is_complete(classification_uuid)
        True
        """
        return self._has_status(classification_uuid, "completed")

    def is_failed(self, classification_uuid: UUID) -> bool:
        """Return True if a classification has failed. Returns False if the server can't be reached.

        >>> client.classification.is_failed(classification_uuid)
        False
        """
        return self._has_status(classification_uuid, "failed")

    def is_running(self, classification_uuid: UUID) -> bool:
        """Return True if a classification is running. Returns False if the server can't be reached.

        >>> client.classification.is_running(classification_uuid)
        False
        """
        return self._has_status(classification_uuid, "running")

    def _has_status(self, classification_uuid: UUID, status: str) -> bool:
        try:
            return bool(self.get(classification_uuid).get("status") == status)
        except WeaviateConnectionError:
            return False
