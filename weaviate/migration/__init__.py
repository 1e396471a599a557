"""Schema changes that keep the data: `client.schema.diff` and `client.schema.apply`.

`planning` compares a wanted schema with the server's and returns a plan. `plan_execution` carries it out.
Every delete is in `gate`.
"""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.migration.migration_plan import ClassPlan, MigrationPlan, SchemaChange
else:
    __getattr__, __dir__ = lazy_names(__name__, migration_plan=["ClassPlan", "MigrationPlan", "SchemaChange"])

__all__ = ["ClassPlan", "MigrationPlan", "SchemaChange"]
