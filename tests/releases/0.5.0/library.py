# Made by `weaviate-codegen classes`. Not to be edited: run it again instead.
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


class _ArticleProperties(wv.Properties):
    additional = wv.Additional[typing.Literal["body", "title"]]()
    counts: wv.IntList = wv.IntList("counts")
    cover: wv.Blob = wv.Blob("cover")
    dates: wv.DateList = wv.DateList("dates")
    details: wv.Object[ArticleDetails] = wv.Object("details", ArticleDetails)
    editions: wv.ObjectList[ArticleEditions] = wv.ObjectList("editions", ArticleEditions)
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
    __vectors__ = ("body", "title")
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
    additional = wv.Additional[typing.Never]()
    born: wv.Date = wv.Date("born")
    name: wv.Text = wv.Text("name")


class Author(_AuthorProperties, wv.Model):
    """An object of Author."""

    __collection__ = "Author"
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
    additional = wv.Additional[typing.Never]()
    text: wv.Text = wv.Text("text")


class Note(_NoteProperties, wv.Model):
    """An object of Note."""

    __collection__ = "Note"
    __multi_tenant__ = True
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
    additional = wv.Additional[typing.Never]()
    meters: wv.Number = wv.Number("meters")
    place: wv.Text = wv.Text("place")


class Shelf(_ShelfProperties, wv.Model):
    """An object of Shelf."""

    __collection__ = "Shelf"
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
