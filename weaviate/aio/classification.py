# Made by `scripts/codegen`. Not to be edited: change the source and run it again.
# Source: classification/config_builder.py, classification/classification.py
# pyright: reportPrivateUsage=false
"""`client.classification`: start classifications, and watch their progress."""

from __future__ import annotations

import operator
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, Self, cast

from weaviate._core.arguments import check_type, class_name_of, get_valid_uuid, type_name
from weaviate.classification.config_builder import _REQUIRED, _names, _start_classification, get_classification
from weaviate.exceptions import WeaviateConnectionError
from weaviate.gql.where import rest_where

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate import responses
    from weaviate.classes.expressions import Condition
    from weaviate.connect.connection import AsyncConnection
    from weaviate.gql.argument_checker import Where
    from weaviate.types import UUID, AnyDict, ClassName, JsonObject


class AsyncConfigBuilder:
    """A builder that configures and starts a classification. Every `with_*` method changes the builder and returns it.

    Filters have the same form as in queries: `{"path": ["name"], "operator": "Equal", "valueText": "x"}`.
    """

    def __init__(self, connection: AsyncConnection, classification: object) -> None:
        self._connection = connection
        self._config: JsonObject = {}
        self._wait = False

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {self._config}>"

    def __copy__(self) -> Self:
        fork = object.__new__(type(self))
        vars(fork).update(vars(self), _config=dict(self._config))
        return fork

    def with_type(self, classification_type: str) -> Self:
        """Set the type: "knn", "zeroshot", or a type of a module."""
        self._config["type"] = check_type(classification_type, str, "classification_type")
        return self

    def with_k(self, k: int) -> Self:
        """Set the number of neighbors that the type "knn" compares."""
        try:
            return self.with_settings({"k": operator.index(k)})
        except TypeError:
            raise TypeError(f"k must be int, {type(k).__name__} was given") from None

    def with_class_name(self, class_name: ClassName) -> Self:
        """Set the class whose objects are classified."""
        self._config["class"] = class_name_of(class_name)
        return self

    def with_classify_properties(self, classify_properties: Sequence[str]) -> Self:
        """Set the properties to fill in."""
        self._config["classifyProperties"] = _names(classify_properties, "classify_properties")
        return self

    def with_based_on_properties(self, based_on_properties: Sequence[str]) -> Self:
        """Set the properties to compare."""
        self._config["basedOnProperties"] = _names(based_on_properties, "based_on_properties")
        return self

    def with_source_where_filter(self, where_filter: Where | AnyDict | Condition[Any]) -> Self:
        """Filter the objects to classify."""
        return self._filter("sourceWhere", where_filter)

    def with_training_set_where_filter(self, where_filter: Where | AnyDict | Condition[Any]) -> Self:
        """Filter the objects that the classification learns from."""
        return self._filter("trainingSetWhere", where_filter)

    def with_target_where_filter(self, where_filter: Where | AnyDict | Condition[Any]) -> Self:
        """Filter the objects that the classification may choose as targets of cross-references."""
        return self._filter("targetWhere", where_filter)

    def with_wait_for_completion(self) -> Self:
        """Make `do()` wait until the classification has completed or failed."""
        self._wait = True
        return self

    def with_settings(self, settings: AnyDict) -> Self:
        """Add settings that are specific to the classification type, such as `{"k": 3}` for "knn"."""
        if not isinstance(settings, Mapping):  # pyright: ignore[reportUnnecessaryIsInstance]
            raise TypeError(f"settings must be a dict, {type_name(settings)} was given")
        return self._merge("settings", settings)

    async def do(self) -> JsonObject:
        """Start the classification, and return it with its status.

        Raises `ValueError` if a required setting is missing.
        """
        for key, method in _REQUIRED.items():
            if not self._config.get(key):
                raise ValueError(f"the classification has no {key}: call {method}")
        if self._config["type"] == "knn" and "k" not in self._config.get("settings", {}):
            raise ValueError("the classification of type knn has no k: call with_k")
        return await self._connection.run(_start_classification(self._config, wait=self._wait))

    def _filter(self, key: str, where_filter: Any) -> Self:
        return self._merge("filters", {key: {} if where_filter == {} else rest_where(where_filter, "where_filter")})

    def _merge(self, key: str, more: AnyDict) -> Self:
        self._config[key] = {**self._config.get(key, {}), **more}
        return self


class AsyncClassification:
    """Start classifications, and check their status."""

    def __init__(self, connection: AsyncConnection) -> None:
        self._connection = connection

    def schedule(self) -> AsyncConfigBuilder:
        """Return a builder for a classification. Its `do()` starts it."""
        return AsyncConfigBuilder(self._connection, self)

    async def get(self, classification_uuid: UUID) -> responses.Classification:
        """Return a classification's settings and status."""
        return cast(
            "responses.Classification",
            await self._connection.run(get_classification(get_valid_uuid(classification_uuid))),
        )

    async def is_complete(self, classification_uuid: UUID) -> bool:
        """Return True if a classification has completed. Returns False if the server can't be reached."""
        return await self._has_status(classification_uuid, "completed")

    async def is_failed(self, classification_uuid: UUID) -> bool:
        """Return True if a classification has failed. Returns False if the server can't be reached."""
        return await self._has_status(classification_uuid, "failed")

    async def is_running(self, classification_uuid: UUID) -> bool:
        """Return True if a classification is running. Returns False if the server can't be reached."""
        return await self._has_status(classification_uuid, "running")

    async def _has_status(self, classification_uuid: UUID, status: str) -> bool:
        try:
            return bool((await self.get(classification_uuid)).get("status") == status)
        except WeaviateConnectionError:
            return False
