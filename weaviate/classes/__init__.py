"""Helpers for typed classes, and the building blocks of the modules that `weaviate-codegen classes` writes."""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING, Any

from weaviate.classes.additional import Additional, MultiVectorAdditional
from weaviate.classes.expressions import Condition, Ordering, R, Selectable, Step, all_of, any_of
from weaviate.classes.property import GeoCoordinates, PhoneNumber
from weaviate.classes.record import Model, Nested, Properties, Ref, VectorNames
from weaviate.classes.relations import Object, ObjectList, Path, Reference
from weaviate.classes.result_classes import pick, require
from weaviate.classes.scalars import (
    Blob,
    BlobHash,
    Boolean,
    BooleanList,
    Date,
    DateList,
    Geo,
    Int,
    IntList,
    Number,
    NumberList,
    Phone,
    Text,
    TextList,
    Uuid,
    UuidList,
)
from weaviate.classes.typed_client import client_name, unchecked
from weaviate.classes.verify import Verifier, differences
from weaviate.version import V4_NAME

if TYPE_CHECKING:
    from weaviate.aio.typed_queries import AsyncTypedAggregate, AsyncTypedGet
    from weaviate.classes.queries import Aggregated, TypedAggregate, TypedGet

__all__ = [
    "Additional",
    "Aggregated",
    "AsyncTypedAggregate",
    "AsyncTypedGet",
    "Blob",
    "BlobHash",
    "Boolean",
    "BooleanList",
    "Condition",
    "Date",
    "DateList",
    "Geo",
    "GeoCoordinates",
    "Int",
    "IntList",
    "Model",
    "MultiVectorAdditional",
    "Nested",
    "Number",
    "NumberList",
    "Object",
    "ObjectList",
    "Ordering",
    "Path",
    "Phone",
    "PhoneNumber",
    "Properties",
    "R",
    "Ref",
    "Reference",
    "Selectable",
    "Step",
    "Text",
    "TextList",
    "TypedAggregate",
    "TypedGet",
    "Uuid",
    "UuidList",
    "VectorNames",
    "Verifier",
    "all_of",
    "any_of",
    "client_name",
    "differences",
    "pick",
    "require",
    "unchecked",
]

if not TYPE_CHECKING:  # type checkers would accept any name

    def __getattr__(name: str) -> Any:
        if name in __all__:  # the queries load graphql-core
            home = "..aio.typed_queries" if name.startswith("Async") else ".queries"
            return getattr(import_module(home, __name__), name)
        if name in {"config", "data", "init", "query"}:
            raise AttributeError(V4_NAME.format(f"{__name__}.{name}"))
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
