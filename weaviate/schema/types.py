"""Types of class definitions, from the OpenAPI document, for completion in editors."""

from typing import Any, TypeAlias, TypeVar

from weaviate_rest import definitions, settings

# Without names, a cross-reference must be able to lead to any class.
_Targets = TypeVar("_Targets", bound=str, default=str)

ClassDefinition: TypeAlias = definitions.ClassDefinition
InvertedIndexConfig: TypeAlias = definitions.InvertedIndexConfig
MultiTenancyConfig: TypeAlias = definitions.MultiTenancyConfig
NestedPropertyDefinition: TypeAlias = definitions.NestedPropertyDefinition
PropertyDefinition: TypeAlias = definitions.PropertyDefinition
ReplicationConfig: TypeAlias = definitions.ReplicationConfig
VectorConfig: TypeAlias = definitions.VectorConfig

CheckedDefinition: TypeAlias = settings.Class[_Targets]
"""A class definition in which type checkers report unknown keys and values.

Its type parameter is a `Literal` of the class names that cross-references may point to. Without it, checkers accept
any data type, because it could be the name of a class.
"""

ClassSettings: TypeAlias = settings.Class[Any]
PropertySettings: TypeAlias = settings.Property[Any]

CLASS_KEYS = frozenset(ClassDefinition.__annotations__)
PROPERTY_KEYS = frozenset(PropertyDefinition.__annotations__)
