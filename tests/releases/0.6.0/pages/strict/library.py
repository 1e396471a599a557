# Made by `weaviate-codegen classes`. Not to be edited: run it again instead.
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


class ArticleDetails(wv.strict.Nested):
    """The value of Article.details."""

    isbn: wv.Text = wv.Text("isbn")
    price: wv.Number = wv.Number("price")


class _ArticleDetailsNestedPath(wv.strict.NestedPath[wv.R, ArticleDetails, wv.strict.Via]):
    """Article.details in a query."""

    isbn: wv.strict.Words[typing.Literal["Article.details.isbn"], _ArticleProperties]
    price: wv.strict.Number[typing.Literal["Article.details.price"], _ArticleProperties]


class _ArticleDetailsNestedProperty(wv.strict.Object[ArticleDetails]):
    """The property Article.details."""

    if typing.TYPE_CHECKING:

        @typing.overload
        def __get__(
            self, instance: None, owner: type[wv.R], /
        ) -> _ArticleDetailsNestedPath[wv.R, typing.Literal["Article.details"] | wv.strict.Id]: ...
        @typing.overload
        def __get__(
            self, instance: wv.strict.Behind[wv.R, wv.strict.Via], owner: object, /
        ) -> _ArticleDetailsNestedPath[wv.R, typing.Literal["Article.details"] | wv.strict.Via]: ...
        @typing.overload
        def __get__(
            self,
            instance: wv.strict.HasSelected[typing.Literal["Article.details"]] | wv.strict.HasSelected[_ArticleProperties],
            owner: object,
            /,
        ) -> ArticleDetails | None: ...
        def __get__(self, instance: typing.Any, owner: object, /) -> typing.Any: ...


class _ArticleProperties(wv.Properties):
    additional = wv.strict.Additional["Article", typing.Never]()
    details: _ArticleDetailsNestedProperty = _ArticleDetailsNestedProperty("details", ArticleDetails)
    has_authors: wv.strict.Reference[Author, typing.Literal["Article.has_authors"]] = wv.strict.Reference(
        "hasAuthors",
        "Author",
    )
    """Who wrote it."""
    published_at: wv.strict.Date[typing.Literal["Article.published_at"], _ArticleProperties] = wv.strict.Date(
        "publishedAt",
    )
    tags: wv.strict.TextList[typing.Literal["Article.tags"], _ArticleProperties] = wv.strict.TextList("tags")
    title: wv.strict.Words[typing.Literal["Article.title"], _ArticleProperties] = wv.strict.Words("title")
    word_count: wv.strict.Int[typing.Literal["Article.word_count"], _ArticleProperties] = wv.strict.Int("wordCount")


class Article(_ArticleProperties, wv.strict.Model[wv.strict.Selected]):
    """A written work."""

    __collection__ = "Article"
    additional = wv.strict.Additional["Article", typing.Never]()
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "description": "A written work.",
        "properties": {"hasAuthors": {"description": "Who wrote it."}, "tags": {"tokenization": "field"}},
        "vectorizer": "none"
    }"""

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Article, typing.Never]:
        return wv.VectorNames()

    @classmethod
    def behind(cls, step: wv.strict.Step[wv.R, Article, wv.strict.Via], /) -> _ArticlePath[wv.R, wv.strict.Via]:
        """The properties of Article behind a reference."""
        return _ArticlePath[wv.R, wv.strict.Via].behind(step)

    if typing.TYPE_CHECKING:

        @classmethod
        def __tag__(cls) -> wv.strict.Tags[Article, _ArticleProperties | wv.strict.Id]: ...
        @classmethod
        def __default__(cls) -> Article[_ArticleProperties | wv.strict.Id]: ...
        @classmethod
        def __select__(cls, tag: wv.strict.Tags[Article, wv.strict.Tag], /) -> Article[wv.strict.Tag]: ...
        def __widen__(
            self, row: Article[wv.strict.Before], tag: wv.strict.Of[wv.strict.Tag], /
        ) -> Article[wv.strict.Before | wv.strict.Tag]: ...
        def __generated__(self) -> Article[wv.strict.Selected | wv.strict.Generate]: ...
        def __reranked__(self) -> Article[wv.strict.Selected | wv.strict.Rerank]: ...
        def __linked__(self, tag: typing.Literal["Article.has_authors"], /) -> Author[wv.strict.Selected]: ...


class _ArticlePath(_ArticleProperties, wv.strict.Path[wv.R, wv.strict.Via, _ArticleProperties]):
    """The properties of Article behind a reference."""


class _AuthorProperties(wv.Properties):
    additional = wv.strict.Additional["Author", typing.Never]()
    born: wv.strict.Date[typing.Literal["Author.born"], _AuthorProperties] = wv.strict.Date("born")
    lives_at: wv.strict.Geo[typing.Literal["Author.lives_at"], _AuthorProperties] = wv.strict.Geo("livesAt")
    name: wv.strict.Words[typing.Literal["Author.name"], _AuthorProperties] = wv.strict.Words("name")
    """Full name."""


class Author(_AuthorProperties, wv.strict.Model[wv.strict.Selected]):
    """A person who writes."""

    __collection__ = "Author"
    additional = wv.strict.Additional["Author", typing.Never]()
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
    def behind(cls, step: wv.strict.Step[wv.R, Author, wv.strict.Via], /) -> _AuthorPath[wv.R, wv.strict.Via]:
        """The properties of Author behind a reference."""
        return _AuthorPath[wv.R, wv.strict.Via].behind(step)

    if typing.TYPE_CHECKING:

        @classmethod
        def __tag__(cls) -> wv.strict.Tags[Author, _AuthorProperties | wv.strict.Id]: ...
        @classmethod
        def __default__(cls) -> Author[_AuthorProperties | wv.strict.Id]: ...
        @classmethod
        def __select__(cls, tag: wv.strict.Tags[Author, wv.strict.Tag], /) -> Author[wv.strict.Tag]: ...
        def __widen__(
            self, row: Author[wv.strict.Before], tag: wv.strict.Of[wv.strict.Tag], /
        ) -> Author[wv.strict.Before | wv.strict.Tag]: ...
        def __generated__(self) -> Author[wv.strict.Selected | wv.strict.Generate]: ...
        def __reranked__(self) -> Author[wv.strict.Selected | wv.strict.Rerank]: ...


class _AuthorPath(_AuthorProperties, wv.strict.Path[wv.R, wv.strict.Via, _AuthorProperties]):
    """The properties of Author behind a reference."""


verify = wv.Verifier(
    Article,
    Author,
)


def __getattr__(name: str) -> typing.Any:
    """Return `TypedClient` and the other names that the stub file beside this module declares."""
    return wv.client_name(globals(), name)
