"""Create, read, change and delete classes."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.schema.crud_schema import Schema, Tenant, TenantActivityStatus
    from weaviate.schema.types import CheckedDefinition
else:
    __getattr__, __dir__ = lazy_names(
        __name__, crud_schema=["Schema", "Tenant", "TenantActivityStatus"], types=["CheckedDefinition"]
    )

__all__ = ["CheckedDefinition", "Schema", "Tenant", "TenantActivityStatus"]
