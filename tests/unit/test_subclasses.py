"""Resources have type parameters for checkers. At run time, they mix with a user's generic classes in any order."""

from typing import Generic, TypeVar, get_origin

import pytest

from weaviate.aio.batch import AsyncBatch
from weaviate.aio.data import AsyncDataObject, AsyncReference
from weaviate.aio.query import AsyncQuery
from weaviate.batch import Batch
from weaviate.data import DataObject
from weaviate.data.references import Reference
from weaviate.gql import Query

T = TypeVar("T")
RESOURCES = [DataObject, Reference, Query, AsyncDataObject, AsyncReference, AsyncQuery]
BATCHES = [Batch, AsyncBatch]


@pytest.mark.parametrize("resource", RESOURCES)
def test_generic_can_come_before_a_resource(resource):
    class Repository(Generic[T], resource): ...

    assert get_origin(Repository[int]) is Repository


@pytest.mark.parametrize("resource", RESOURCES + BATCHES)
def test_generic_after_a_resource_still_counts_its_arguments(resource):
    class Repository(resource, Generic[T]): ...

    assert get_origin(Repository[int]) is Repository
    with pytest.raises(TypeError, match="Too many arguments"):
        Repository[int, str]


@pytest.mark.parametrize("resource", RESOURCES + BATCHES)
def test_a_resource_takes_a_type_argument(resource):
    class Own(resource[str]): ...

    assert Own.__bases__ == (resource,)
