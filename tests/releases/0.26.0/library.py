# Made by `weaviate-codegen classes`. Not to be edited: run it again instead.
# pyright: standard, reportIncompatibleMethodOverride=false
# pyrefly: ignore-errors
# ty: ignore[incompatible-attribute-override, incompatible-mutable-override, invalid-base, unused-ignore-comment]
"""Typed classes, one for each class of a Weaviate schema."""

from __future__ import annotations

import typing

from weaviate import classes as wv

__all__ = [
    "Article",
    "ArticleDetails",
    "ArticleDetailsPrinter",
    "ArticleEditions",
    "Author",
    "Note",
    "Shelf",
    "verify",
]


class ArticleDetailsPrinter(wv.Nested):
    """The value of Article.details.printer."""

    city: wv.Text = wv.Text("city")


class ArticleDetails(wv.Nested):
    """The value of Article.details."""

    pages: wv.Int = wv.Int("pages")
    printer: wv.Object[ArticleDetailsPrinter] = wv.Object("printer", ArticleDetailsPrinter)


class ArticleEditions(wv.Nested):
    """The value of Article.editions."""

    note: wv.Text = wv.Text("note")
    year: wv.Int = wv.Int("year")


class _ArticleDetailsPrinterNestedPath(wv.NestedPath[wv.R, ArticleDetailsPrinter]):
    """Article.details.printer in a query."""

    city: wv.Text


class _ArticleDetailsNestedPath(wv.NestedPath[wv.R, ArticleDetails]):
    """Article.details in a query."""

    pages: wv.Int
    printer: _ArticleDetailsPrinterNestedPath[wv.R]


class _ArticleEditionsNestedPath(wv.NestedPath[wv.R, ArticleEditions]):
    """Article.editions in a query."""

    note: wv.Text
    year: wv.Int


class _ArticleDetailsNestedProperty(wv.Object[ArticleDetails]):
    """The property Article.details."""

    if typing.TYPE_CHECKING:

        @typing.overload
        def __get__(self, instance: None, owner: type[wv.R], /) -> _ArticleDetailsNestedPath[wv.R]: ...
        @typing.overload
        def __get__(self, instance: wv.Behind[wv.R], owner: object, /) -> _ArticleDetailsNestedPath[wv.R]: ...
        @typing.overload
        def __get__(self, instance: object, owner: object, /) -> ArticleDetails | None: ...
        def __get__(self, instance: typing.Any, owner: object, /) -> typing.Any: ...


class _ArticleEditionsNestedProperty(wv.ObjectList[ArticleEditions]):
    """The property Article.editions."""

    if typing.TYPE_CHECKING:

        @typing.overload
        def __get__(self, instance: None, owner: type[wv.R], /) -> _ArticleEditionsNestedPath[wv.R]: ...
        @typing.overload
        def __get__(self, instance: wv.Behind[wv.R], owner: object, /) -> _ArticleEditionsNestedPath[wv.R]: ...
        @typing.overload
        def __get__(self, instance: object, owner: object, /) -> list[ArticleEditions] | None: ...
        def __get__(self, instance: typing.Any, owner: object, /) -> typing.Any: ...


class _ArticleProperties(wv.Properties):
    additional = wv.LenientAdditional[typing.Literal["body", "title"]]()
    counts: wv.IntList = wv.IntList("counts")
    cover: wv.Blob = wv.Blob("cover")
    dates: wv.DateList = wv.DateList("dates")
    details: _ArticleDetailsNestedProperty = _ArticleDetailsNestedProperty("details", ArticleDetails)
    editions: _ArticleEditionsNestedProperty = _ArticleEditionsNestedProperty("editions", ArticleEditions)
    flags: wv.BooleanList = wv.BooleanList("flags")
    has_authors: wv.Reference[Author] = wv.Reference("hasAuthors", "Author")
    """Who wrote it."""
    in_print: wv.Boolean = wv.Boolean("inPrint")
    isbn: wv.Text = wv.Text("isbn")
    key: wv.Uuid = wv.Uuid("key")
    keys: wv.UuidList = wv.UuidList("keys")
    phone: wv.Phone = wv.Phone("phone")
    place: wv.Geo = wv.Geo("place")
    published: wv.Date = wv.Date("published")
    rating: wv.Number = wv.Number("rating")
    ratings: wv.NumberList = wv.NumberList("ratings")
    related: wv.Reference[Author | Shelf] = wv.Reference("related", "Author", "Shelf")
    subtitle: wv.Text = wv.Text("subtitle")
    tags: wv.TextList = wv.TextList("tags")
    title: wv.Text = wv.Text("title")
    """The "title\""""
    word_count: wv.Int = wv.Int("wordCount")


class Article(_ArticleProperties, wv.Model):
    """A written work."""

    __collection__ = "Article"
    additional = wv.LenientAdditional[typing.Literal["body", "title"]]()
    __vectors__ = ("body", "title")
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "description": "A written work.",
        "invertedIndexConfig": {"indexNullState": true, "indexPropertyLength": true, "indexTimestamps": true},
        "properties": {
            "hasAuthors": {"description": "Who wrote it."},
            "isbn": {"indexFilterable": true, "indexSearchable": false, "tokenization": "field"},
            "rating": {"indexRangeFilters": true},
            "subtitle": {"tokenization": "whitespace"},
            "title": {"description": "The \"title\""}
        },
        "vectorConfig": {
            "body": {"vectorIndexType": "flat", "vectorizer": {"none": {}}},
            "title": {"vectorIndexType": "hnsw", "vectorizer": {"none": {}}}
        }
    }"""

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Article, typing.Literal["body", "title"]]:
        return wv.VectorNames()

    @classmethod
    def behind(cls, step: wv.Step[wv.R, Article], /) -> _ArticlePath[wv.R]:
        """The properties of Article behind a reference."""
        return _ArticlePath[wv.R].behind(step)


class _ArticlePath(_ArticleProperties, wv.Path[wv.R]):
    """The properties of Article behind a reference."""


class _AuthorProperties(wv.Properties):
    additional = wv.LenientAdditional[typing.Never]()
    born: wv.Date = wv.Date("born")
    name: wv.Text = wv.Text("name")


class Author(_AuthorProperties, wv.Model):
    """An object of Author."""

    __collection__ = "Author"
    additional = wv.LenientAdditional[typing.Never]()
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "vectorizer": "none"
    }"""

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Author, typing.Never]:
        return wv.VectorNames()

    @classmethod
    def behind(cls, step: wv.Step[wv.R, Author], /) -> _AuthorPath[wv.R]:
        """The properties of Author behind a reference."""
        return _AuthorPath[wv.R].behind(step)


class _AuthorPath(_AuthorProperties, wv.Path[wv.R]):
    """The properties of Author behind a reference."""


class _NoteProperties(wv.Properties):
    additional = wv.LenientAdditional[typing.Never]()
    text: wv.Text = wv.Text("text")


class Note(_NoteProperties, wv.Model):
    """An object of Note."""

    __collection__ = "Note"
    additional = wv.LenientAdditional[typing.Never]()
    __multi_tenant__ = True
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "multiTenancyConfig": {"enabled": true},
        "vectorizer": "none"
    }"""

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Note, typing.Never]:
        return wv.VectorNames()

    @classmethod
    def behind(cls, step: wv.Step[wv.R, Note], /) -> _NotePath[wv.R]:
        """The properties of Note behind a reference."""
        return _NotePath[wv.R].behind(step)


class _NotePath(_NoteProperties, wv.Path[wv.R]):
    """The properties of Note behind a reference."""


class _ShelfProperties(wv.Properties):
    additional = wv.LenientAdditional[typing.Never]()
    meters: wv.Number = wv.Number("meters")
    place: wv.Text = wv.Text("place")


class Shelf(_ShelfProperties, wv.Model):
    """An object of Shelf."""

    __collection__ = "Shelf"
    additional = wv.LenientAdditional[typing.Never]()
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "shardingConfig": {"desiredCount": 3},
        "vectorIndexConfig": {"distance": "l2-squared"},
        "vectorizer": "none"
    }"""

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Shelf, typing.Never]:
        return wv.VectorNames()

    @classmethod
    def behind(cls, step: wv.Step[wv.R, Shelf], /) -> _ShelfPath[wv.R]:
        """The properties of Shelf behind a reference."""
        return _ShelfPath[wv.R].behind(step)


class _ShelfPath(_ShelfProperties, wv.Path[wv.R]):
    """The properties of Shelf behind a reference."""


verify = wv.Verifier(
    Article,
    Author,
    Note,
    Shelf,
)


def __getattr__(name: str) -> typing.Any:
    """Return `TypedClient` and the other names that the stub file beside this module declares."""
    return wv.client_name(globals(), name)


def __dir__() -> list[str]:
    return sorted({*globals(), *__all__})


__all__ += list(wv.client_names(globals()))  # pyright: ignore[reportUnsupportedDunderAll]
