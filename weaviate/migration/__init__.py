"""Schema changes that keep the data: `client.schema.ensure`, `client.schema.diff` and `client.schema.apply`.

`plan` compares a wanted schema with the server's schema, `jobs` carries the plan out, and `steps` changes each class.
Every delete is in `gate`. docs/development/architecture.md has a picture of the steps.

If the server can't make a change in place, the class is replaced. The modules use these terms for that:

* The *source* is the class that has the objects at the start.
* The *copy* is a new class with the wanted definition, such as `Article_v2`. It receives the converted objects.
* The *switch* takes the source out of use. Usually, the name that programs use becomes an alias of the copy.
* A *refill* is the switch without an alias: the class is deleted, created again, and filled from the copy.
* The *successor* is the class that has the objects in the end: the copy, or the refilled class.
* The *kept* class is the source after a switch with `keep_old`. See `kept_class`.
* A *conflicting* class is one that another program creates, usually by auto-schema, while the name is free. `gate`
  calls it a stray class.
* The *checkpoint* is the state of the migration. It is stored on the server, so that a later run can resume.
* A *lease* lets one run at a time work on a checkpoint. See `run_lease`.
* The *tally* counts the objects of the verified copy, and those that a refill reads from it. See `tally`.
* A *mark* is a word in a class definition that shows that a migration created the class. See `_core/marks.py`.
"""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.migration.migration_plan import ClassPlan, MigrationPlan, SchemaChange
else:
    __getattr__, __dir__ = lazy_names(__name__, migration_plan=["ClassPlan", "MigrationPlan", "SchemaChange"])

__all__ = ["ClassPlan", "MigrationPlan", "SchemaChange"]
