"""A class: its definition, its tenants and their objects."""

from __future__ import annotations

import random
import string
from dataclasses import dataclass, field
from functools import cached_property
from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import has_tenants, is_multi_vector, is_reference, properties_by_name
from weaviate._core.tokenization import Analyzer, stopwords_of
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import mapping
from weaviate.local.modules import TEXT_VECTORIZERS
from weaviate.local.storage.columns import MultiVector, float32s
from weaviate.local.storage.partition import tokens_of
from weaviate.types import is_list

if TYPE_CHECKING:
    from array import array
    from collections.abc import Mapping, Sequence

    from weaviate.local.storage.partition import Partition, StoredObject

ONLY = ""
"""The tenant name under which a class without multi-tenancy keeps its partition."""
SHARD_LETTERS = string.ascii_letters + string.digits

FEW_WORDS = 3
"""A server finds an unchanged text equal only if two Go maps list its words in the same order. With more different
words than these, that is unlikely: https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/analyzer.go#L187
"""


class NoPartition(Refusal):
    """The tenant of a request is missing, unknown or inactive, or the class has no multi-tenancy."""


@dataclass(slots=True)
class History:
    """What the definition of a class does not tell. The defaults are those of classes from versions up to 0.3."""

    text_rule: int = 1
    """The rule for embedded texts: see `vectorizer.text_of`. It never changes, so old and new vectors fit together."""
    late_properties: dict[str, dict[str, list[int]]] = field(default_factory=dict[str, dict[str, list[int]]])
    """By property and tenant: the next document number and the time when the property was added."""


class Collection:
    """A class. `document` is its definition, as `/v1/schema` shows it. Call `changed` after every change of it."""

    def __init__(self, document: dict[str, Any]) -> None:
        self.document = document
        self.history = History()
        self.activated: set[str] = set()
        """The tenants that the running request has activated by using them."""
        self.partitions: dict[str, Partition] = {}
        self.tenants: dict[str, str] = {}
        """The status of each tenant: HOT or COLD."""

    @property
    def name(self) -> str:
        """The name of the class."""
        return str(self.document["class"])

    def changed(self) -> None:
        """Drop all that was derived from the definition."""
        for name in ("properties", "searchable", "geo_properties", "references", "vector_indexes"):
            self.__dict__.pop(name, None)
        for partition in self.partitions.values():
            partition.indexes.clear()

    @cached_property
    def properties(self) -> dict[str, dict[str, Any]]:
        """The properties by name."""
        return properties_by_name(self.document)

    def require_property(self, name: str) -> dict[str, Any]:
        """Return a property, or refuse the request."""
        if name not in self.properties:
            raise Refusal(f"class '{self.name}' has no property '{name}'")
        return self.properties[name]

    def require_reference(self, name: str) -> dict[str, Any]:
        """Return a property that is a reference, or refuse the request."""
        if not is_reference(self.require_property(name)):
            raise Refusal(f"property '{name}' is not a reference")
        return self.properties[name]

    @cached_property
    def searchable(self) -> dict[str, dict[str, Any]]:
        """The properties that keyword searches look into, by name."""
        return {name: each for name, each in self.properties.items() if each["indexSearchable"]}

    def stopwords(self, name: str) -> frozenset[str]:
        """Return the words that searches in a text property ignore. There are none unless its tokens are words."""
        definition = self.properties[name]
        has_words = definition["tokenization"] == "word"
        return stopwords_of(definition, self.document["invertedIndexConfig"]) if has_words else frozenset()

    @cached_property
    def geo_properties(self) -> list[str]:
        """The names of the properties with coordinates."""
        return [name for name, each in self.properties.items() if each["dataType"][0] == "geoCoordinates"]

    @cached_property
    def references(self) -> list[str]:
        """The names of the properties that are references."""
        return [name for name, each in self.properties.items() if is_reference(each)]

    def classification(self, stored: StoredObject) -> dict[str, Any] | None:
        """Return what a classification says about an object. It is stored in the references that it added."""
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
        """The names of the vectors that a search compares if it names none."""
        return [""] if "" in self.vector_indexes else list(self.vector_indexes)

    @property
    def vectorized(self) -> dict[str, str]:
        """The vectors that are made from texts: their vectorizers by name."""
        modules = {"": self.document.get("vectorizer") or "none"}
        modules |= {name: next(iter(index["vectorizer"])) for name, index in self.vector_indexes.items() if name}
        return {name: module for name, module in modules.items() if module.startswith(TEXT_VECTORIZERS)}

    def is_multi_vector(self, name: str) -> bool:
        """Return True if objects have several vectors under a name."""
        return is_multi_vector(self.vector_indexes.get(name, {}))

    def checked_vector(self, name: str, given: Sequence[Any]) -> array[float]:
        """Convert a vector or a multi-vector that is not empty. It must be of the kind that its index takes."""
        if is_list(given[0]) == self.is_multi_vector(name):
            return MultiVector.of(given) if is_list(given[0]) else float32s(given)
        if is_list(given[0]):
            raise Refusal(
                f"vector {name or 'default'} must be a list of numbers: multi-vectors need multivector.enabled"
            )
        raise Refusal(f"vector {name} is a multi-vector: it must be a list of lists of numbers", 500)

    @property
    def time_to_live(self) -> Mapping[str, Any]:
        """The settings of expiry, empty for a class whose objects don't expire."""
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
        """Refuse a request about the tenants of a class that can't have any."""
        if not self.multi_tenant:
            raise Refusal(f"class {self.name} has no multi-tenancy: create it with multiTenancyConfig.enabled")

    @property
    def makes_tenants(self) -> bool:
        """True if tenants are created with their first object."""
        return bool(self.multi_tenancy.get("autoTenantCreation"))

    def new_shard_names(self) -> str:
        """Return random names for the shards of a class without multi-tenancy."""
        count = int(self.document["shardingConfig"]["actualCount"])
        return ",".join("".join(random.choices(SHARD_LETTERS, k=12)) for _ in range(count))  # noqa: S311

    def active_partitions(self) -> list[Partition]:
        """Return all partitions but those of inactive tenants."""
        return [each for tenant, each in self.partitions.items() if self.tenants.get(tenant, "HOT") == "HOT"]

    def partition(self, tenant: str) -> Partition:
        """Return the partition of a tenant, or the only one. Raises `NoPartition`."""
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
        """Count the texts that are lost when an object is replaced or deleted. Returns False if there are none.

        On the server, lost texts still count in the average lengths that BM25 uses, until it compacts its files. A text
        that takes the place of another counts with the length of that one. Only in the first document both count, also
        if the text is unchanged:
        https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/lsmkv/memtable.go#L599-L608
        """
        successor = new.properties if new is not None and new.document == old.document else dict[str, Any]()
        lost = False
        for name, definition in self.searchable.items():
            text = old.properties.get(name)
            if not text or (old.document and successor.get(name) == text):
                continue
            analyzer = Analyzer.of(definition)
            before, after = tokens_of(text, analyzer), tokens_of(successor.get(name), analyzer)
            if before and (before != after or len(set(before)) > FEW_WORDS):
                uncounted = len(after) if old.document else 0
                texts, total = partition.left.get(name, (0, 0))
                partition.left[name] = texts + (not uncounted), total + len(before) - uncounted
                lost = True
        return lost
