"""Schema changes that keep the data: `client.schema.diff` and `client.schema.apply`.

`planning` compares a wanted schema with the server's and returns a plan. `plan_execution` carries it out.
Every delete is in `gate`.
"""

from weaviate.migration.migration_plan import ClassPlan, MigrationPlan, SchemaChange

__all__ = ["ClassPlan", "MigrationPlan", "SchemaChange"]
