"""The builder of `client.classification.schedule()`."""

from __future__ import annotations

import operator
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, Self, TypeVar

from weaviate._core.arguments import check_type, class_name_of, type_name
from weaviate.classes.expressions import Condition
from weaviate.connect import operations
from weaviate.connect.connection import Connection
from weaviate.connect.flow import Flow, Pause
from weaviate.connect.operations import decode_object, expect
from weaviate.exceptions import ResponseCannotBeDecodedException
from weaviate.gql.where import rest_where
from weaviate.types import AnyDict, ClassName, JsonObject

if TYPE_CHECKING:
    from weaviate.gql.argument_checker import Where

POLL_SECONDS = 2.0

_REQUIRED = {
    "type": "with_type",
    "class": "with_class_name",
    "basedOnProperties": "with_based_on_properties",
    "classifyProperties": "with_classify_properties",
}

SelfConfig = TypeVar("SelfConfig", bound="BaseConfigBuilder")


class BaseConfigBuilder:
    """The members that `ConfigBuilder` and `AsyncConfigBuilder` share: all but `do`."""

    def __init__(self) -> None:
        self._config: JsonObject = {}
        self._wait = False

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {self._config}>"

    def __copy__(self) -> Self:
        fork = object.__new__(type(self))
        vars(fork).update(vars(self), _config=dict(self._config))
        return fork

    def _snapshot(self, _call: str) -> Self:
        return self.__copy__()

    def with_type(self: SelfConfig, classification_type: str) -> SelfConfig:
        """Set the type: "knn", "zeroshot", or a type of a module.

        >>> builder = client.classification.schedule().with_type("knn")
        """
        self._config["type"] = check_type(classification_type, str, "classification_type")
        return self

    def with_k(self: SelfConfig, k: int) -> SelfConfig:
        """Set the number of neighbors that the type "knn" compares.

        >>> builder = client.classification.schedule().with_k(3)
        """
        try:
            return self.with_settings({"k": operator.index(k)})
        except TypeError:
            raise TypeError(f"k must be int, {type(k).__name__} was given") from None

    def with_class_name(self: SelfConfig, class_name: ClassName) -> SelfConfig:
        """Set the class whose objects are classified.

        >>> builder = client.classification.schedule().with_class_name(Article)
        """
        self._config["class"] = class_name_of(class_name)
        return self

    def with_classify_properties(self: SelfConfig, classify_properties: Sequence[str]) -> SelfConfig:
        """Set the properties to fill in.

        >>> builder = client.classification.schedule().with_classify_properties(["hasAuthors"])
        """
        self._config["classifyProperties"] = _names(classify_properties, "classify_properties")
        return self

    def with_based_on_properties(self: SelfConfig, based_on_properties: Sequence[str]) -> SelfConfig:
        """Set the properties to compare.

        >>> builder = client.classification.schedule().with_based_on_properties(["title"])
        """
        self._config["basedOnProperties"] = _names(based_on_properties, "based_on_properties")
        return self

    def with_source_where_filter(self: SelfConfig, where_filter: Where | AnyDict | Condition[Any]) -> SelfConfig:
        """Filter the objects to classify.

        >>> builder = client.classification.schedule().with_source_where_filter(Article.word_count > 1000)
        """
        return self._filter("sourceWhere", where_filter)

    def with_training_set_where_filter(self: SelfConfig, where_filter: Where | AnyDict | Condition[Any]) -> SelfConfig:
        """Filter the objects that the classification learns from.

        >>> builder = client.classification.schedule().with_training_set_where_filter(Article.word_count < 1000)
        """
        return self._filter("trainingSetWhere", where_filter)

    def with_target_where_filter(self: SelfConfig, where_filter: Where | AnyDict | Condition[Any]) -> SelfConfig:
        """Filter the objects that the classification may choose as targets of cross-references.

        >>> builder = client.classification.schedule().with_target_where_filter(Author.name.like("R*"))
        """
        return self._filter("targetWhere", where_filter)

    def with_wait_for_completion(self: SelfConfig) -> SelfConfig:
        """Make `do()` wait until the classification has completed or failed.

        >>> builder = client.classification.schedule().with_wait_for_completion()
        """
        self._wait = True
        return self

    def with_settings(self: SelfConfig, settings: AnyDict) -> SelfConfig:
        """Add settings that are specific to the classification type, such as `{"k": 3}` for "knn".

        >>> builder = client.classification.schedule().with_settings({"k": 3})
        """
        if not isinstance(settings, Mapping):  # pyright: ignore[reportUnnecessaryIsInstance]
            raise TypeError(f"settings must be a dict, {type_name(settings)} was given")
        return self._merge("settings", settings)

    def _filter(self, key: str, where_filter: Any) -> Self:
        return self._merge("filters", {key: {} if where_filter == {} else rest_where(where_filter, "where_filter")})

    def _merge(self, key: str, more: AnyDict) -> Self:
        self._config[key] = {**self._config.get(key, {}), **more}
        return self


class ConfigBuilder(BaseConfigBuilder):
    """A builder that configures and starts a classification. Every `with_*` method changes the builder and returns it.

    Filters have the same form as in queries: `{"path": ["name"], "operator": "Equal", "valueText": "x"}`.
    """

    def __init__(self, connection: Connection, classification: object) -> None:  # noqa: ARG002 - v3 has the argument
        super().__init__()
        self._connection = connection

    def do(self) -> JsonObject:
        """Start the classification, and return it with its status.

        >>> builder = client.classification.schedule().with_type("knn").with_k(1).with_class_name(Article)
        >>> builder = builder.with_based_on_properties(["title"]).with_classify_properties(["hasAuthors"])
        >>> classification_uuid = builder.do()["id"]

        Raises `ValueError` if a required setting is missing.
        """
        _check_complete(self._config)
        return self._connection.run(_start_classification(self._config, wait=self._wait))


def _check_complete(config: JsonObject) -> None:
    for key, method in _REQUIRED.items():
        if not config.get(key):
            raise ValueError(f"the classification has no {key}: call {method}")
    if config["type"] == "knn" and "k" not in config.get("settings", {}):
        raise ValueError("the classification of type knn has no k: call with_k")


def _names(names: Sequence[str], argument: str) -> list[str]:
    check_type(names, (list, tuple), argument)
    return [check_type(name, str, f"each of {argument}") for name in names]


def get_classification(uuid: str) -> Flow[JsonObject]:
    """Fetch a classification's settings and status."""
    response = yield operations.classifications_get.build(uuid)
    return decode_object(expect(response, "Get classification", 200), "Get classification")


def _start_classification(config: JsonObject, *, wait: bool) -> Flow[JsonObject]:
    """Start a classification. With `wait`, return it when it is no longer running."""
    operation = operations.classifications_post.build(body=config)
    response = yield operations.amended(operation, path="/classifications")  # the OpenAPI document has "/" at its end
    current = decode_object(expect(response, "Start classification", 201), "Start classification")
    if not wait:
        return current
    if "id" not in current:
        raise ResponseCannotBeDecodedException("Start classification", response)
    while (current := (yield from get_classification(current["id"]))).get("status") == "running":
        yield Pause(POLL_SECONDS)
    return current
