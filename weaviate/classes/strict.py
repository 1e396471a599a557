"""The building blocks of modules that `weaviate-codegen classes --strict` writes. `strict.pyi` has their types."""

from typing import Any, Self

from weaviate.classes import additional, record, relations
from weaviate.classes.relations import Object, ObjectList, Reference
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

__all__ = [
    "Additional",
    "Blob",
    "BlobHash",
    "Boolean",
    "BooleanList",
    "Date",
    "DateList",
    "Geo",
    "Int",
    "IntList",
    "Model",
    "Nested",
    "NestedPath",
    "Number",
    "NumberList",
    "Object",
    "ObjectList",
    "Path",
    "Phone",
    "Reference",
    "Search",
    "Selected",
    "Text",
    "TextList",
    "Uuid",
    "UuidList",
    "Via",
    "Words",
]

Search = Selected = Via = Any
Words = Text


class _Erased:
    """Ignores its type arguments, which are for type checkers only."""

    __slots__ = ()

    def __class_getitem__(cls, arguments: object) -> type[Self]:
        return cls


class Model(_Erased, record.Model):
    """The base of the typed classes in a `--strict` module. An instance is one object of a Weaviate class."""

    __strict__ = True


class Nested(record.Nested):
    """The base of the classes that `--strict` generates for nested objects, the values of `object` properties."""

    __strict__ = True


class Path(_Erased, relations.Path[Any]):
    """The base of the path classes that `--strict` generates, one for each class that a cross-reference leads to.

    `Article.has_authors.on(Author)` returns an instance. Its attributes are the query expressions for the properties of
    `Author`, for use in a query for `Article`.
    """


class NestedPath(_Erased):
    """The base of generated classes that declare a nested object's properties in queries, for type checkers only."""


class Additional(_Erased, additional.Additional[Any]):
    """The descriptor for `additional` on a `--strict` class, which gives access to the uuid, distance and so on."""
