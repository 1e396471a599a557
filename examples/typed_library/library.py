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
    "Author",
    "verify",
]


class ArticleDetails(wv.Nested):
    """The value of Article.details."""

    isbn: wv.Text = wv.Text("isbn")
    price: wv.Number = wv.Number("price")


class _ArticleDetailsNestedPath(wv.NestedPath[wv.R, ArticleDetails]):
    """Article.details in a query."""

    isbn: wv.Text
    price: wv.Number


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


class _ArticleProperties(wv.Properties):
    additional = wv.LenientAdditional[typing.Never]()
    details: _ArticleDetailsNestedProperty = _ArticleDetailsNestedProperty("details", ArticleDetails)
    has_authors: wv.Reference[Author] = wv.Reference("hasAuthors", "Author")
    """Who wrote it."""
    published_at: wv.Date = wv.Date("publishedAt")
    tags: wv.TextList = wv.TextList("tags")
    title: wv.Text = wv.Text("title")
    word_count: wv.Int = wv.Int("wordCount")


class Article(_ArticleProperties, wv.Model):
    """A written work."""

    __collection__ = "Article"
    additional = wv.LenientAdditional[typing.Never]()
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "description": "A written work.",
        "properties": {
            "hasAuthors": {"description": "Who wrote it."},
            "tags": {"tokenization": "field"},
            "wordCount": {"indexRangeFilters": true}
        },
        "vectorizer": "none"
    }"""

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Article, typing.Never]:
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
    lives_at: wv.Geo = wv.Geo("livesAt")
    name: wv.Text = wv.Text("name")
    """Full name."""


class Author(_AuthorProperties, wv.Model):
    """A person who writes."""

    __collection__ = "Author"
    additional = wv.LenientAdditional[typing.Never]()
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "description": "A person who writes.",
        "properties": {"name": {"description": "Full name."}},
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


verify = wv.Verifier(
    Article,
    Author,
)
