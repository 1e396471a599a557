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
    "ArticleChapters",
    "ArticleDetails",
    "Author",
    "AuthorAddress",
    "AuthorAddressCity",
    "Category",
    "Journal",
    "verify",
]


class ArticleChapters(wv.Nested):
    """The value of Article.chapters."""

    first_page: wv.Int = wv.Int("firstPage")
    heading: wv.Text = wv.Text("heading")


class ArticleDetails(wv.Nested):
    """The value of Article.details."""

    available: wv.Boolean = wv.Boolean("available")
    isbn: wv.Text = wv.Text("isbn")
    price: wv.Number = wv.Number("price")


class _ArticleChaptersNestedPath(wv.NestedPath[wv.R, ArticleChapters]):
    """Article.chapters in a query."""

    first_page: wv.Int
    heading: wv.Text


class _ArticleDetailsNestedPath(wv.NestedPath[wv.R, ArticleDetails]):
    """Article.details in a query."""

    available: wv.Boolean
    isbn: wv.Text
    price: wv.Number


class _ArticleChaptersNestedProperty(wv.ObjectList[ArticleChapters]):
    """The property Article.chapters."""

    if typing.TYPE_CHECKING:

        @typing.overload
        def __get__(self, instance: None, owner: type[wv.R], /) -> _ArticleChaptersNestedPath[wv.R]: ...
        @typing.overload
        def __get__(self, instance: wv.Behind[wv.R], owner: object, /) -> _ArticleChaptersNestedPath[wv.R]: ...
        @typing.overload
        def __get__(self, instance: object, owner: object, /) -> list[ArticleChapters] | None: ...
        def __get__(self, instance: typing.Any, owner: object, /) -> typing.Any: ...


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
    additional = wv.LenientAdditional[typing.Literal["body_vector", "title_vector"]]()
    body: wv.Text = wv.Text("body")
    chapters: _ArticleChaptersNestedProperty = _ArticleChaptersNestedProperty("chapters", ArticleChapters)
    contact: wv.Phone = wv.Phone("contact")
    cover: wv.Blob = wv.Blob("cover")
    details: _ArticleDetailsNestedProperty = _ArticleDetailsNestedProperty("details", ArticleDetails)
    doi: wv.Uuid = wv.Uuid("doi")
    flags: wv.BooleanList = wv.BooleanList("flags")
    has_authors: wv.Reference[Author] = wv.Reference("hasAuthors", "Author")
    in_category: wv.Reference[Category] = wv.Reference("inCategory", "Category")
    location: wv.Geo = wv.Geo("location")
    mentions: wv.Reference[Article | Author | Category] = wv.Reference("mentions", "Article", "Author", "Category")
    pages: wv.IntList = wv.IntList("pages")
    published: wv.Boolean = wv.Boolean("published")
    published_at: wv.Date = wv.Date("publishedAt")
    related_ids: wv.UuidList = wv.UuidList("relatedIds")
    revisions: wv.DateList = wv.DateList("revisions")
    score: wv.Number = wv.Number("score")
    tags: wv.TextList = wv.TextList("tags")
    title: wv.Text = wv.Text("title")
    weights: wv.NumberList = wv.NumberList("weights")
    word_count: wv.Int = wv.Int("wordCount")


class Article(_ArticleProperties, wv.Model):
    """A written work, with two named vectors"""

    __collection__ = "Article"
    additional = wv.LenientAdditional[typing.Literal["body_vector", "title_vector"]]()
    __vectors__ = ("body_vector", "title_vector")
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "description": "A written work, with two named vectors",
        "properties": {"tags": {"tokenization": "field"}, "title": {"tokenization": "word"}},
        "vectorConfig": {
            "body_vector": {"vectorIndexType": "flat", "vectorizer": {"none": {}}},
            "title_vector": {"vectorIndexType": "hnsw", "vectorizer": {"none": {}}}
        }
    }"""

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Article, typing.Literal["body_vector", "title_vector"]]:
        return wv.VectorNames()

    @classmethod
    def behind(cls, step: wv.Step[wv.R, Article], /) -> _ArticlePath[wv.R]:
        """The properties of Article behind a reference."""
        return _ArticlePath[wv.R].behind(step)


class _ArticlePath(_ArticleProperties, wv.Path[wv.R]):
    """The properties of Article behind a reference."""


class AuthorAddressCity(wv.Nested):
    """The value of Author.address.city."""

    name: wv.Text = wv.Text("name")
    zip: wv.Text = wv.Text("zip")


class AuthorAddress(wv.Nested):
    """The value of Author.address."""

    city: wv.Object[AuthorAddressCity] = wv.Object("city", AuthorAddressCity)
    number: wv.Int = wv.Int("number")
    street: wv.Text = wv.Text("street")


class _AuthorAddressCityNestedPath(wv.NestedPath[wv.R, AuthorAddressCity]):
    """Author.address.city in a query."""

    zip: wv.Text


class _AuthorAddressNestedPath(wv.NestedPath[wv.R, AuthorAddress]):
    """Author.address in a query."""

    city: _AuthorAddressCityNestedPath[wv.R]
    number: wv.Int
    street: wv.Text


class _AuthorAddressNestedProperty(wv.Object[AuthorAddress]):
    """The property Author.address."""

    if typing.TYPE_CHECKING:

        @typing.overload
        def __get__(self, instance: None, owner: type[wv.R], /) -> _AuthorAddressNestedPath[wv.R]: ...
        @typing.overload
        def __get__(self, instance: wv.Behind[wv.R], owner: object, /) -> _AuthorAddressNestedPath[wv.R]: ...
        @typing.overload
        def __get__(self, instance: object, owner: object, /) -> AuthorAddress | None: ...
        def __get__(self, instance: typing.Any, owner: object, /) -> typing.Any: ...


class _AuthorProperties(wv.Properties):
    additional = wv.LenientAdditional[typing.Never]()
    active: wv.Boolean = wv.Boolean("active")
    address: _AuthorAddressNestedProperty = _AuthorAddressNestedProperty("address", AuthorAddress)
    aliases: wv.TextList = wv.TextList("aliases")
    born: wv.Date = wv.Date("born")
    lives_at: wv.Geo = wv.Geo("livesAt")
    name: wv.Text = wv.Text("name")
    """Full name"""
    orcid: wv.Uuid = wv.Uuid("orcid")
    phone: wv.Phone = wv.Phone("phone")
    portrait: wv.Blob = wv.Blob("portrait")
    rating: wv.Number = wv.Number("rating")


class Author(_AuthorProperties, wv.Model):
    """A person who writes"""

    __collection__ = "Author"
    additional = wv.LenientAdditional[typing.Never]()
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "description": "A person who writes",
        "invertedIndexConfig": {"indexNullState": true, "indexPropertyLength": true, "indexTimestamps": true},
        "properties": {
            "address": {"nestedProperties": {"city": {"nestedProperties": {"zip": {"tokenization": "field"}}}}},
            "name": {"description": "Full name"}
        }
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


class _CategoryProperties(wv.Properties):
    additional = wv.LenientAdditional[typing.Never]()
    name: wv.Text = wv.Text("name")
    rank: wv.Int = wv.Int("rank")


class Category(_CategoryProperties, wv.Model):
    """A subject heading"""

    __collection__ = "Category"
    additional = wv.LenientAdditional[typing.Never]()
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "description": "A subject heading",
        "properties": {"name": {"tokenization": "field"}}
    }"""

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Category, typing.Never]:
        return wv.VectorNames()

    @classmethod
    def behind(cls, step: wv.Step[wv.R, Category], /) -> _CategoryPath[wv.R]:
        """The properties of Category behind a reference."""
        return _CategoryPath[wv.R].behind(step)


class _CategoryPath(_CategoryProperties, wv.Path[wv.R]):
    """The properties of Category behind a reference."""


class _JournalProperties(wv.Properties):
    additional = wv.LenientAdditional[typing.Never]()
    founded: wv.Date = wv.Date("founded")
    issn: wv.Text = wv.Text("issn")
    issues_per_year: wv.Int = wv.Int("issuesPerYear")
    title: wv.Text = wv.Text("title")


class Journal(_JournalProperties, wv.Model):
    """A periodical, one tenant per publisher"""

    __collection__ = "Journal"
    additional = wv.LenientAdditional[typing.Never]()
    __multi_tenant__ = True
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "description": "A periodical, one tenant per publisher",
        "multiTenancyConfig": {"enabled": true},
        "properties": {"issn": {"tokenization": "field"}}
    }"""

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Journal, typing.Never]:
        return wv.VectorNames()

    @classmethod
    def behind(cls, step: wv.Step[wv.R, Journal], /) -> _JournalPath[wv.R]:
        """The properties of Journal behind a reference."""
        return _JournalPath[wv.R].behind(step)


class _JournalPath(_JournalProperties, wv.Path[wv.R]):
    """The properties of Journal behind a reference."""


verify = wv.Verifier(
    Article,
    Author,
    Category,
    Journal,
)
