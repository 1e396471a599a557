"""Types of class definitions, from the OpenAPI document: for completion in editors, and to find misspelled keys."""

from typing import TypeAlias

from weaviate_rest import definitions

ClassDefinition: TypeAlias = definitions.ClassDefinition
InvertedIndexConfig: TypeAlias = definitions.InvertedIndexConfig
MultiTenancyConfig: TypeAlias = definitions.MultiTenancyConfig
NestedPropertyDefinition: TypeAlias = definitions.NestedPropertyDefinition
PropertyDefinition: TypeAlias = definitions.PropertyDefinition
ReplicationConfig: TypeAlias = definitions.ReplicationConfig
VectorConfig: TypeAlias = definitions.VectorConfig

CLASS_KEYS = frozenset(ClassDefinition.__annotations__)
PROPERTY_KEYS = frozenset(PropertyDefinition.__annotations__)
NESTED_PROPERTY_KEYS = frozenset(NestedPropertyDefinition.__annotations__)
SETTINGS_KEYS = {
    "invertedIndexConfig": frozenset(InvertedIndexConfig.__annotations__),
    "multiTenancyConfig": frozenset(MultiTenancyConfig.__annotations__),
    "replicationConfig": frozenset(ReplicationConfig.__annotations__),
}
