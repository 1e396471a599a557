"""Types of class definitions, from the OpenAPI document: for completion in editors, and to find misspelled keys."""

from typing import TypeAlias

from weaviate_rest import definitions

ClassDefinition: TypeAlias = definitions.ClassDefinition

CLASS_KEYS = frozenset(definitions.ClassDefinition.__annotations__)
PROPERTY_KEYS = frozenset(definitions.PropertyDefinition.__annotations__)
NESTED_PROPERTY_KEYS = frozenset(definitions.NestedPropertyDefinition.__annotations__)
SETTINGS_KEYS = {
    "invertedIndexConfig": frozenset(definitions.InvertedIndexConfig.__annotations__),
    "multiTenancyConfig": frozenset(definitions.MultiTenancyConfig.__annotations__),
    "replicationConfig": frozenset(definitions.ReplicationConfig.__annotations__),
}
