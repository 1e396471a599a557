"""The storage of one class in local mode: its definition, its tenants and their objects."""

import random
import string
from array import array
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from weaviate._core.definitions import (
    data_type_of,
    has_searchable_index,
    has_tenants,
    is_multi_vector,
    is_reference,
    properties_by_name,
)
from weaviate._core.tokenization import Analyzer, stopwords_of
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import mapping
from weaviate.local.modules import TEXT_VECTORIZERS
from weaviate.local.storage.columns import MultiVector, float32s
from weaviate.local.storage.partition import Partition, StoredObject, tokens_of
from weaviate.types import is_list

ONLY = ""
"""The tenant name under which a class without multi-tenancy keeps its partition."""
SHARD_LETTERS = string.ascii_letters + string.digits


class NoPartition(Refusal):
    """The error for a request's tenant: it is missing, unknown or inactive, or the class has no multi-tenancy."""


@dataclass(slots=True)
class History:
    """Facts about a class's past that are not in its definition.

    The defaults apply to classes that were created by version 0.3 or earlier of this package.
    """

    text_rule: int = 1
    """The rule for embedded texts: see `vectorizer.text_of`. It never changes, so that all vectors stay comparable."""
    late_properties: dict[str, dict[str, list[int]]] = field(default_factory=dict[str, dict[str, list[int]]])
    """By property and tenant: the next document number and the time when the property was added to the class."""


class Collection:
    """A Weaviate class in local mode, with its tenants and their objects.

    `document` is the class definition, as `/v1/schema` returns it. Call `changed` after every change to `document`.
    """

    def __init__(self, document: dict[str, Any]) -> None:
        self.document = document
        self.history = History()
        self.activated: set[str] = set()
        """The tenants that the current request has activated automatically by using them."""
        self.partitions: dict[str, Partition] = {}
        self.tenants: dict[str, str] = {}
        """The status of each tenant: HOT or COLD."""

    @property
    def name(self) -> str:
        """The name of the class."""
        return str(self.document["class"])

    def changed(self) -> None:
        """Clear the cached values and filter indexes that depend on the class definition.

        Call this after it changes.
        """
        for name in ("properties", "searchable", "geo_properties", "references", "vector_indexes"):
            self.__dict__.pop(name, None)
        for partition in self.partitions.values():
            partition.indexes.clear()

    @cached_property
    def properties(self) -> dict[str, dict[str, Any]]:
        """The properties by name."""
        return properties_by_name(self.document)

    def require_property(self, name: str) -> dict[str, Any]:
        """Return the definition of a property. Raises `Refusal` if the class has no such property."""
        if name not in self.properties:
            raise Refusal(f"class '{self.name}' has no property '{name}'")
        return self.properties[name]

    def require_reference(self, name: str) -> dict[str, Any]:
        """Return the definition of a cross-reference property. Raises `Refusal` if it is missing or not a reference."""
        if not is_reference(self.require_property(name)):
            raise Refusal(f"property '{name}' is not a reference")
        return self.properties[name]

    @cached_property
    def searchable(self) -> dict[str, dict[str, Any]]:
        """The definitions of the properties that are indexed for keyword search, by name."""
        return {name: each for name, each in self.properties.items() if has_searchable_index(each)}

    def stopwords(self, name: str) -> frozenset[str]:
        """Return the stopwords of a text property. The set is empty unless its tokenization is `word`."""
        definition = self.properties[name]
        has_words = definition["tokenization"] == "word"
        return stopwords_of(definition, self.document["invertedIndexConfig"]) if has_words else frozenset()

    @cached_property
    def geo_properties(self) -> list[str]:
        """The names of the properties with coordinates."""
        return [name for name, each in self.properties.items() if data_type_of(each) == "geoCoordinates"]

    @cached_property
    def references(self) -> list[str]:
        """The names of the properties that are references."""
        return [name for name, each in self.properties.items() if is_reference(each)]

    def classification(self, stored: StoredObject) -> dict[str, Any] | None:
        """Return an object's classification metadata, or None if it was not classified.

        The metadata is stored in the cross-references that the classification added.
        """
        found = {
            name: reference["classification"]
            for name in self.references
            for reference in stored.properties.get(name, ())
            if "classification" in reference
        }
        if not found:
            return None
        return {"basedOn": None, "classifiedFields": sorted(found), **next(iter(found.values()))}

    @cached_property
    def vector_indexes(self) -> dict[str, dict[str, Any]]:
        """`vectorIndexType` and `vectorIndexConfig` by the vector's name. The default vector has the empty name."""
        defined: dict[str, dict[str, Any]] = self.document.get("vectorConfig") or {}
        named = {name: index for name, index in defined.items() if "vectorIndexConfig" in index}  # others were dropped
        return {"": self.document, **named} if "vectorIndexType" in self.document else named

    @property
    def searched_vectors(self) -> list[str]:
        """The vector names to search if a query has no target: the default vector, or else all named vectors."""
        return [""] if "" in self.vector_indexes else list(self.vector_indexes)

    @property
    def vectorized(self) -> dict[str, str]:
        """Maps the name of each vector that is computed from text to its vectorizer module."""
        modules = {"": self.document.get("vectorizer") or "none"}
        modules |= {name: next(iter(index["vectorizer"])) for name, index in self.vector_indexes.items() if name}
        return {name: module for name, module in modules.items() if module.startswith(TEXT_VECTORIZERS)}

    def is_multi_vector(self, name: str) -> bool:
        """Return True if the vector `name` is configured as a multi-vector."""
        return is_multi_vector(self.vector_indexes.get(name, {}))

    def checked_vector(self, name: str, given: Sequence[Any]) -> array[float]:
        """Convert a non-empty vector to float32.

        Raises `Refusal` if it is a multi-vector and its index is not, or vice versa.
        """
        if is_list(given[0]) == self.is_multi_vector(name):
            return MultiVector.of(given) if is_list(given[0]) else float32s(given)
        if is_list(given[0]):
            raise Refusal(
                f"vector {name or 'default'} must be a list of numbers: multi-vectors need multivector.enabled"
            )
        raise Refusal(f"vector {name} is a multi-vector: it must be a list of lists of numbers")

    @property
    def time_to_live(self) -> Mapping[str, Any]:
        """The class's `objectTtlConfig`, or an empty mapping if its objects don't expire."""
        settings = mapping(self.document.get("objectTtlConfig"))
        return settings if settings.get("enabled") else {}

    @property
    def unindexed_vectors(self) -> frozenset[str]:
        """The names of the vectors that are stored without an index."""
        return frozenset(
            name for name, index in self.vector_indexes.items() if index["vectorIndexConfig"].get("skip") is True
        )

    @property
    def multi_tenancy(self) -> Mapping[str, Any]:
        """The settings of multi-tenancy, empty for a class without it."""
        return mapping(self.document["multiTenancyConfig"]) if self.multi_tenant else {}

    @property
    def multi_tenant(self) -> bool:
        """True if each tenant has its own objects."""
        return has_tenants(self.document)

    def check_multi_tenant(self) -> None:
        """Raise `Refusal` if the class does not have multi-tenancy."""
        if not self.multi_tenant:
            raise Refusal(f"class {self.name} has no multi-tenancy: create it with multiTenancyConfig.enabled")

    @property
    def makes_tenants(self) -> bool:
        """True if the class has `autoTenantCreation`, so a tenant is created with its first object."""
        return bool(self.multi_tenancy.get("autoTenantCreation"))

    def new_shard_names(self) -> str:
        """Return random shard names for a class without multi-tenancy, joined by commas."""
        count = int(self.document["shardingConfig"]["actualCount"])
        return ",".join("".join(random.choices(SHARD_LETTERS, k=12)) for _ in range(count))  # noqa: S311

    def active_partitions(self) -> list[Partition]:
        """Return all partitions, except the partitions of inactive tenants."""
        return [each for tenant, each in self.partitions.items() if self.tenants.get(tenant, "HOT") == "HOT"]

    def partition(self, tenant: str) -> Partition:
        """Return the partition with a tenant's objects. `tenant` must be "" for a class without multi-tenancy.

        Activates an inactive tenant if the class has `autoTenantActivation`. Raises `NoPartition` if the tenant is not
        usable.
        """
        if not self.multi_tenant:
            if tenant:
                raise NoPartition(f"class {self.name} has no multi-tenancy, but the request has the tenant '{tenant}'")
            return self.partitions[ONLY]
        if not tenant:
            raise NoPartition(f"class {self.name} has multi-tenancy: the request needs a tenant")
        if tenant not in self.tenants:
            raise NoPartition(f"class {self.name} has no tenant '{tenant}'")
        if self.tenants[tenant] != "HOT":
            if not self.multi_tenancy.get("autoTenantActivation"):
                raise NoPartition(f"tenant '{tenant}' of class {self.name} is not active: set its status to HOT")
            self.tenants[tenant] = "HOT"
            self.activated.add(tenant)
        return self.partitions[tenant]

    def count_lost_texts(self, partition: Partition, old: StoredObject, new: StoredObject | None) -> bool:
        """Add the texts that an update or delete removes to `partition.left`. Return True if there were any.

        `new` is None for a delete. On the server, removed texts still count in the average lengths that BM25 uses,
        until it compacts its files. A text that replaces another text counts with the old text's length. Only for
        document number 0 do both texts count:
        https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/lsmkv/memtable.go#L599-L608
        """
        successor = new.properties if new is not None and new.document == old.document else dict[str, Any]()
        lost = False
        for name, definition in self.searchable.items():
            text = old.properties.get(name)
            if not text or successor.get(name) == text:
                continue
            analyzer = Analyzer.of(definition)
            before, after = tokens_of(text, analyzer), tokens_of(successor.get(name), analyzer)
            if before and before != after:
                uncounted = len(after) if old.document else 0
                texts, total = partition.left.get(name, (0, 0))
                partition.left[name] = texts + (not uncounted), total + len(before) - uncounted
                lost = True
        return lost
