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
    "ArticleProperty",
    "ArticleSort",
    "ArticleWhere",
    "AsyncTenantClient",
    "AsyncTypedClient",
    "Author",
    "AuthorProperty",
    "AuthorSort",
    "AuthorWhere",
    "Book",
    "BookProperty",
    "BookSort",
    "BookWhere",
    "Note",
    "NoteProperty",
    "NoteSort",
    "NoteWhere",
    "TenantClient",
    "TypedClient",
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
    published_at: wv.strict.Date[typing.Literal["Article.published_at"], _ArticleProperties] = wv.strict.Date(
        "publishedAt",
    )
    section: wv.strict.Text[typing.Literal["Article.section"], _ArticleProperties] = wv.strict.Text("section")
    slug: wv.strict.Text[typing.Literal["Article.slug"], _ArticleProperties] = wv.strict.Text("slug")
    tags: wv.strict.TextList[typing.Literal["Article.tags"], _ArticleProperties] = wv.strict.TextList("tags")
    title: wv.strict.Words[typing.Literal["Article.title"], _ArticleProperties] = wv.strict.Words("title")
    word_count: wv.strict.Int[typing.Literal["Article.word_count"], _ArticleProperties] = wv.strict.Int("wordCount")


class Article(_ArticleProperties, wv.strict.Model[wv.strict.Selected, wv.strict.Search]):
    """An object of Article."""

    __collection__ = "Article"
    additional = wv.strict.Additional["Article", typing.Never]()
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "properties": {
            "publishedAt": {"indexRangeFilters": true},
            "section": {"tokenization": "field"},
            "slug": {"tokenization": "field"},
            "tags": {"tokenization": "field"},
            "wordCount": {"indexRangeFilters": true}
        },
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
        def __default__(cls) -> _Results.Article: ...
        @classmethod
        def __select__(
            cls, tag: wv.strict.Tags[Article, wv.strict.Tag], /
        ) -> Article[wv.strict.Tag, wv.strict.AllScores]: ...
        @classmethod
        def __stored__(
            cls, tag: wv.strict.Tags[Article, wv.strict.Tag], /
        ) -> Article[wv.strict.Tag | wv.strict.Stored, wv.strict.NoScores]: ...
        def __widen__(
            self, row: Article[wv.strict.Before, wv.strict.Next], tag: wv.strict.Of[wv.strict.Tag], /
        ) -> Article[wv.strict.Before | wv.strict.Tag, wv.strict.Next]: ...
        def __generated__(self) -> Article[wv.strict.Selected | wv.strict.Generate, wv.strict.Search]: ...
        def __reranked__(self) -> Article[wv.strict.Selected | wv.strict.Rerank, wv.strict.Search]: ...
        def __by_keywords__(
            self: Article[wv.strict.Before, wv.strict.AfterKeywords[wv.strict.Next]],
        ) -> Article[wv.strict.Before, wv.strict.Next]: ...
        def __grouped__(
            self: Article[wv.strict.Before, wv.strict.AfterGrouping[wv.strict.Next]],
        ) -> Article[wv.strict.Before, wv.strict.Next]: ...
        def __linked__(
            self, tag: typing.Literal["Article.has_authors"], /
        ) -> Author[wv.strict.Selected, wv.strict.NoScores]: ...


class _ArticlePath(_ArticleProperties, wv.strict.Path[wv.R, wv.strict.Via, _ArticleProperties]):
    """The properties of Article behind a reference."""


class _AuthorProperties(wv.Properties):
    additional = wv.strict.Additional["Author", typing.Never]()
    born: wv.strict.Date[typing.Literal["Author.born"], _AuthorProperties] = wv.strict.Date("born")
    lives_at: wv.strict.Geo[typing.Literal["Author.lives_at"], _AuthorProperties] = wv.strict.Geo("livesAt")
    name: wv.strict.Words[typing.Literal["Author.name"], _AuthorProperties] = wv.strict.Words("name")


class Author(_AuthorProperties, wv.strict.Model[wv.strict.Selected, wv.strict.Search]):
    """An object of Author."""

    __collection__ = "Author"
    additional = wv.strict.Additional["Author", typing.Never]()
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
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
        def __default__(cls) -> _Results.Author: ...
        @classmethod
        def __select__(
            cls, tag: wv.strict.Tags[Author, wv.strict.Tag], /
        ) -> Author[wv.strict.Tag, wv.strict.AllScores]: ...
        @classmethod
        def __stored__(
            cls, tag: wv.strict.Tags[Author, wv.strict.Tag], /
        ) -> Author[wv.strict.Tag | wv.strict.Stored, wv.strict.NoScores]: ...
        def __widen__(
            self, row: Author[wv.strict.Before, wv.strict.Next], tag: wv.strict.Of[wv.strict.Tag], /
        ) -> Author[wv.strict.Before | wv.strict.Tag, wv.strict.Next]: ...
        def __generated__(self) -> Author[wv.strict.Selected | wv.strict.Generate, wv.strict.Search]: ...
        def __reranked__(self) -> Author[wv.strict.Selected | wv.strict.Rerank, wv.strict.Search]: ...
        def __by_keywords__(
            self: Author[wv.strict.Before, wv.strict.AfterKeywords[wv.strict.Next]],
        ) -> Author[wv.strict.Before, wv.strict.Next]: ...
        def __grouped__(
            self: Author[wv.strict.Before, wv.strict.AfterGrouping[wv.strict.Next]],
        ) -> Author[wv.strict.Before, wv.strict.Next]: ...


class _AuthorPath(_AuthorProperties, wv.strict.Path[wv.R, wv.strict.Via, _AuthorProperties]):
    """The properties of Author behind a reference."""


class _BookProperties(wv.Properties):
    additional = wv.strict.Additional["Book", typing.Literal["cover", "plot"]]()
    title: wv.strict.Words[typing.Literal["Book.title"], _BookProperties] = wv.strict.Words("title")


class Book(_BookProperties, wv.strict.Model[wv.strict.Selected, wv.strict.Search]):
    """An object of Book."""

    __collection__ = "Book"
    additional = wv.strict.Additional["Book", typing.Literal["cover", "plot"]]()
    __vectors__ = ("cover", "plot")
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "vectorConfig": {
            "cover": {"vectorIndexType": "hnsw", "vectorizer": {"none": {}}},
            "plot": {"vectorIndexType": "hnsw", "vectorizer": {"none": {}}}
        }
    }"""

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Book, typing.Literal["cover", "plot"]]:
        return wv.VectorNames()

    @classmethod
    def behind(cls, step: wv.strict.Step[wv.R, Book, wv.strict.Via], /) -> _BookPath[wv.R, wv.strict.Via]:
        """The properties of Book behind a reference."""
        return _BookPath[wv.R, wv.strict.Via].behind(step)

    if typing.TYPE_CHECKING:

        @classmethod
        def __tag__(cls) -> wv.strict.Tags[Book, _BookProperties | wv.strict.Id]: ...
        @classmethod
        def __default__(cls) -> _Results.Book: ...
        @classmethod
        def __select__(
            cls, tag: wv.strict.Tags[Book, wv.strict.Tag], /
        ) -> Book[wv.strict.Tag, wv.strict.AllScores]: ...
        @classmethod
        def __stored__(
            cls, tag: wv.strict.Tags[Book, wv.strict.Tag], /
        ) -> Book[wv.strict.Tag | wv.strict.Stored, wv.strict.NoScores]: ...
        def __widen__(
            self, row: Book[wv.strict.Before, wv.strict.Next], tag: wv.strict.Of[wv.strict.Tag], /
        ) -> Book[wv.strict.Before | wv.strict.Tag, wv.strict.Next]: ...
        def __generated__(self) -> Book[wv.strict.Selected | wv.strict.Generate, wv.strict.Search]: ...
        def __reranked__(self) -> Book[wv.strict.Selected | wv.strict.Rerank, wv.strict.Search]: ...
        def __by_keywords__(
            self: Book[wv.strict.Before, wv.strict.AfterKeywords[wv.strict.Next]],
        ) -> Book[wv.strict.Before, wv.strict.Next]: ...
        def __grouped__(
            self: Book[wv.strict.Before, wv.strict.AfterGrouping[wv.strict.Next]],
        ) -> Book[wv.strict.Before, wv.strict.Next]: ...


class _BookPath(_BookProperties, wv.strict.Path[wv.R, wv.strict.Via, _BookProperties]):
    """The properties of Book behind a reference."""


class _NoteProperties(wv.Properties):
    additional = wv.strict.Additional["Note", typing.Never]()
    text: wv.strict.Words[typing.Literal["Note.text"], _NoteProperties] = wv.strict.Words("text")


class Note(_NoteProperties, wv.strict.Model[wv.strict.Selected, wv.strict.Search]):
    """An object of Note."""

    __collection__ = "Note"
    additional = wv.strict.Additional["Note", typing.Never]()
    __multi_tenant__ = True
    uuid: wv.ObjectUuid = wv.ObjectUuid()
    __settings__ = r"""{
        "invertedIndexConfig": {"indexNullState": true},
        "multiTenancyConfig": {"enabled": true},
        "vectorizer": "none"
    }"""

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Note, typing.Never]:
        return wv.VectorNames()

    @classmethod
    def behind(cls, step: wv.strict.Step[wv.R, Note, wv.strict.Via], /) -> _NotePath[wv.R, wv.strict.Via]:
        """The properties of Note behind a reference."""
        return _NotePath[wv.R, wv.strict.Via].behind(step)

    if typing.TYPE_CHECKING:

        @classmethod
        def __tag__(cls) -> wv.strict.Tags[Note, _NoteProperties | wv.strict.Id]: ...
        @classmethod
        def __default__(cls) -> _Results.Note: ...
        @classmethod
        def __select__(
            cls, tag: wv.strict.Tags[Note, wv.strict.Tag], /
        ) -> Note[wv.strict.Tag, wv.strict.AllScores]: ...
        @classmethod
        def __stored__(
            cls, tag: wv.strict.Tags[Note, wv.strict.Tag], /
        ) -> Note[wv.strict.Tag | wv.strict.Stored, wv.strict.NoScores]: ...
        @classmethod
        def __tenant__(cls) -> str: ...  # type: ignore[override]  # ty: ignore
        def __widen__(
            self, row: Note[wv.strict.Before, wv.strict.Next], tag: wv.strict.Of[wv.strict.Tag], /
        ) -> Note[wv.strict.Before | wv.strict.Tag, wv.strict.Next]: ...
        def __generated__(self) -> Note[wv.strict.Selected | wv.strict.Generate, wv.strict.Search]: ...
        def __reranked__(self) -> Note[wv.strict.Selected | wv.strict.Rerank, wv.strict.Search]: ...
        def __by_keywords__(
            self: Note[wv.strict.Before, wv.strict.AfterKeywords[wv.strict.Next]],
        ) -> Note[wv.strict.Before, wv.strict.Next]: ...
        def __grouped__(
            self: Note[wv.strict.Before, wv.strict.AfterGrouping[wv.strict.Next]],
        ) -> Note[wv.strict.Before, wv.strict.Next]: ...


class _NotePath(_NoteProperties, wv.strict.Path[wv.R, wv.strict.Via, _NoteProperties]):
    """The properties of Note behind a reference."""


verify = wv.Verifier(
    Article,
    Author,
    Book,
    Note,
)


if typing.TYPE_CHECKING:

    class _Results:
        """Short names for editors. In annotations, write the classes themselves."""

        Article = Article[_ArticleProperties | wv.strict.Id, wv.strict.AllScores]
        Author = Author[_AuthorProperties | wv.strict.Id, wv.strict.AllScores]
        Book = Book[_BookProperties | wv.strict.Id, wv.strict.AllScores]
        Note = Note[_NoteProperties | wv.strict.Id, wv.strict.AllScores]

    AsyncTenantClient = wv.strict.AsyncTenantClient
    """The result of `client.with_options(tenant=...)`, for annotations.

    For a generated module `library` with the multi-tenant class `Note`::

        acme: library.AsyncTenantClient = client.with_options(tenant="acme")
        notes = await acme.query.get(Note).do()
    """
    AsyncTypedClient = wv.strict.AsyncTypedClient
    """`weaviate.AsyncClient`, on which type checkers report a forgotten tenant.

    For a generated module `library` with the class `Article`::

        async with library.AsyncTypedClient(":memory:") as client:
            await client.schema.ensure(library)
            await client.data_object.create(Article(title="Tides", word_count=1200))
            articles = await client.query.get(Article).with_where(Article.word_count > 1000).do()
    """
    TenantClient = wv.strict.TenantClient
    """The result of `client.with_options(tenant=...)`, for annotations.

    For a generated module `library` with the multi-tenant class `Note`::

        acme: library.TenantClient = client.with_options(tenant="acme")
        notes = acme.query.get(Note).do()
    """
    TypedClient = wv.strict.TypedClient
    """`weaviate.Client`, on which type checkers report a forgotten tenant.

    For a generated module `library` with the class `Article`::

        with library.TypedClient(":memory:") as client:
            client.schema.ensure(library)
            client.data_object.create(Article(title="Tides", word_count=1200))
            articles = client.query.get(Article).with_where(Article.word_count > 1000).do()
    """
    ArticleProperty: typing.TypeAlias = typing.Literal["publishedAt", "section", "slug", "tags", "title", "wordCount"]
    ArticleSort: typing.TypeAlias = dict[str, typing.Any]
    ArticleWhere: typing.TypeAlias = dict[str, typing.Any]
    AuthorProperty: typing.TypeAlias = typing.Literal["born", "name"]
    AuthorSort: typing.TypeAlias = dict[str, typing.Any]
    AuthorWhere: typing.TypeAlias = dict[str, typing.Any]
    BookProperty: typing.TypeAlias = typing.Literal["title"]
    BookSort: typing.TypeAlias = dict[str, typing.Any]
    BookWhere: typing.TypeAlias = dict[str, typing.Any]
    NoteProperty: typing.TypeAlias = typing.Literal["text"]
    NoteSort: typing.TypeAlias = dict[str, typing.Any]
    NoteWhere: typing.TypeAlias = dict[str, typing.Any]
else:

    def __getattr__(name: str) -> typing.Any:
        """Return a client, or a type with which pydantic validates a property's name, a sort or a filter."""
        return wv.client_name(globals(), name, has_stub=False)

    def __dir__() -> list[str]:
        return sorted({*globals(), *__all__})
