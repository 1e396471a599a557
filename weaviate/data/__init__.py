"""Single objects: create, read, update, delete."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.data import replication as replication
    from weaviate.data.crud_data import DataObject
    from weaviate.data.replication import ConsistencyLevel
else:
    __getattr__, __dir__ = lazy_names(__name__, crud_data=["DataObject"], replication=["ConsistencyLevel"])

__all__ = ["ConsistencyLevel", "DataObject"]
