# Made by `weaviate-codegen classes`. Not to be edited: run it again instead.
# Schema: 4ed40c0d45790cb0
# The types of a schema take less than those that they override, on purpose.
# mypy: ignore-errors
# pyright: basic, reportIncompatibleMethodOverride=false, reportIncompatibleVariableOverride=false
# pyright: reportOverlappingOverload=false, reportInvalidTypeVarUse=false, reportPrivateImportUsage=false
# pyright: reportRedeclaration=false, reportGeneralTypeIssues=false, reportMissingModuleSource=false
# pyrefly: ignore-errors
# ty: ignore
# ruff: noqa: PGH004
# ruff: noqa
# fmt: off
"""Typed classes and `TypedClient`. Type checkers and editors read this file, Python reads the module beside it."""

import datetime
import typing
from collections.abc import Sequence as _Sequence_
from typing import Any as _Any_, Never as _Never_, overload as _overload_
from typing import ReadOnly as _ReadOnly_, TypedDict as _TypedDict_, TypeVar as _TypeVar_

from weaviate import classes as wv
from weaviate.classes.client_types import UUID as _UUID_, LinkTo as _LinkTo_, SequenceNotStr as _SequenceNotStr_
from weaviate.classes.client_types import AsyncRestT_co as _AsyncRestT_co_, RestT_co as _RestT_co_
from weaviate.classes.client_types import COMPUTED as _COMPUTED_, Computed as _Computed_, Unlisted as _Unlisted_
from weaviate.classes.client_types import NoResult as _NoResult_
from weaviate.classes.client_types import checker, checks, dicts, queries, resources, tables
from weaviate.classes.client_types import arguments as _api_
from weaviate.classes.client_types import AsyncRest as _AsyncRest_, Rest as _Rest_

class ArticleDetails(wv.strict.Nested):
    """The value of Article.details."""

    isbn: wv.Text = ...
    price: wv.Number = ...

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
            instance: wv.strict.HasSelected[
                typing.Literal["Article.details"]
            ] | wv.strict.HasSelected[_ArticleProperties],
            owner: object,
            /,
        ) -> ArticleDetails | None: ...

class _ArticleProperties(wv.Properties):
    additional = wv.strict.Additional["Article", typing.Never]()
    details: _ArticleDetailsNestedProperty = ...
    has_authors: wv.strict.Reference[Author, typing.Literal["Article.has_authors"]] = ...
    published_at: wv.strict.Date[typing.Literal["Article.published_at"], _ArticleProperties] = ...
    section: wv.strict.Text[typing.Literal["Article.section"], _ArticleProperties] = ...
    slug: wv.strict.Text[typing.Literal["Article.slug"], _ArticleProperties] = ...
    tags: wv.strict.TextList[typing.Literal["Article.tags"], _ArticleProperties] = ...
    title: wv.strict.Words[typing.Literal["Article.title"], _ArticleProperties] = ...
    word_count: wv.strict.Int[typing.Literal["Article.word_count"], _ArticleProperties] = ...

class Article(_ArticleProperties, wv.strict.Model[wv.strict.Selected, wv.strict.Search]):
    """An object of Article."""

    __collection__ = "Article"
    additional = wv.strict.Additional["Article", typing.Never]()
    uuid: wv.ObjectUuid = ...

    @classmethod
    def __checks__(cls) -> _Article_Checks: ...

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Article, typing.Never]:
        ...

    @classmethod
    def behind(cls, step: wv.strict.Step[wv.R, Article, wv.strict.Via], /) -> _ArticlePath[wv.R, wv.strict.Via]:
        """The properties of Article behind a reference."""
        ...

    if typing.TYPE_CHECKING:

        @classmethod
        def __tag__(cls) -> wv.strict.Tags[Article, _ArticleProperties | wv.strict.Id]: ...
        @classmethod
        def __default__(cls) -> Article[_ArticleProperties | wv.strict.Id, wv.strict.AllScores]: ...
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
    born: wv.strict.Date[typing.Literal["Author.born"], _AuthorProperties] = ...
    lives_at: wv.strict.Geo[typing.Literal["Author.lives_at"], _AuthorProperties] = ...
    name: wv.strict.Words[typing.Literal["Author.name"], _AuthorProperties] = ...

class Author(_AuthorProperties, wv.strict.Model[wv.strict.Selected, wv.strict.Search]):
    """An object of Author."""

    __collection__ = "Author"
    additional = wv.strict.Additional["Author", typing.Never]()
    uuid: wv.ObjectUuid = ...

    @classmethod
    def __checks__(cls) -> _Author_Checks: ...

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Author, typing.Never]:
        ...

    @classmethod
    def behind(cls, step: wv.strict.Step[wv.R, Author, wv.strict.Via], /) -> _AuthorPath[wv.R, wv.strict.Via]:
        """The properties of Author behind a reference."""
        ...

    if typing.TYPE_CHECKING:

        @classmethod
        def __tag__(cls) -> wv.strict.Tags[Author, _AuthorProperties | wv.strict.Id]: ...
        @classmethod
        def __default__(cls) -> Author[_AuthorProperties | wv.strict.Id, wv.strict.AllScores]: ...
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
    title: wv.strict.Words[typing.Literal["Book.title"], _BookProperties] = ...

class Book(_BookProperties, wv.strict.Model[wv.strict.Selected, wv.strict.Search]):
    """An object of Book."""

    __collection__ = "Book"
    additional = wv.strict.Additional["Book", typing.Literal["cover", "plot"]]()
    __vectors__ = ("cover", "plot")
    uuid: wv.ObjectUuid = ...

    @classmethod
    def __checks__(cls) -> _Book_Checks: ...

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Book, typing.Literal["cover", "plot"]]:
        ...

    @classmethod
    def behind(cls, step: wv.strict.Step[wv.R, Book, wv.strict.Via], /) -> _BookPath[wv.R, wv.strict.Via]:
        """The properties of Book behind a reference."""
        ...

    if typing.TYPE_CHECKING:

        @classmethod
        def __tag__(cls) -> wv.strict.Tags[Book, _BookProperties | wv.strict.Id]: ...
        @classmethod
        def __default__(cls) -> Book[_BookProperties | wv.strict.Id, wv.strict.AllScores]: ...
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
    text: wv.strict.Words[typing.Literal["Note.text"], _NoteProperties] = ...

class Note(_NoteProperties, wv.strict.Model[wv.strict.Selected, wv.strict.Search]):
    """An object of Note."""

    __collection__ = "Note"
    additional = wv.strict.Additional["Note", typing.Never]()
    __multi_tenant__ = True
    uuid: wv.ObjectUuid = ...

    @classmethod
    def __checks__(cls) -> _Note_Checks: ...

    @classmethod
    def __tenant__(cls) -> str: ...

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Note, typing.Never]:
        ...

    @classmethod
    def behind(cls, step: wv.strict.Step[wv.R, Note, wv.strict.Via], /) -> _NotePath[wv.R, wv.strict.Via]:
        """The properties of Note behind a reference."""
        ...

    if typing.TYPE_CHECKING:

        @classmethod
        def __tag__(cls) -> wv.strict.Tags[Note, _NoteProperties | wv.strict.Id]: ...
        @classmethod
        def __default__(cls) -> Note[_NoteProperties | wv.strict.Id, wv.strict.AllScores]: ...
        @classmethod
        def __select__(
            cls, tag: wv.strict.Tags[Note, wv.strict.Tag], /
        ) -> Note[wv.strict.Tag, wv.strict.AllScores]: ...
        @classmethod
        def __stored__(
            cls, tag: wv.strict.Tags[Note, wv.strict.Tag], /
        ) -> Note[wv.strict.Tag | wv.strict.Stored, wv.strict.NoScores]: ...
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

_State = _TypeVar_("_State", bound=queries.TenantMissing)
_AnyState = _TypeVar_("_AnyState", bound=queries.TenantMissing, default=typing.Any)
_Vector = _TypeVar_("_Vector", bound=str)
_Pages = _TypeVar_("_Pages")

_Article_TextEnds: typing.TypeAlias = typing.Literal["section", "slug", "tags", "title"]
_Article_IntEnds: typing.TypeAlias = typing.Literal[
    "hasAuthors", "len(section)", "len(slug)", "len(tags)", "len(title)", "wordCount",
]
_Article_DateEnds: typing.TypeAlias = typing.Literal["publishedAt"]
_Article_NullEnds: typing.TypeAlias = typing.Literal[
    "hasAuthors", "publishedAt", "section", "slug", "tags", "title", "wordCount",
]
_Article_Vectors = _TypedDict_("_Article_Vectors", {})
_ArticleDetails_Data = _TypedDict_("_ArticleDetails_Data", {"isbn": str | None, "price": float | None}, total=False)
_ArticleDetails_Input = _TypedDict_(
    "_ArticleDetails_Input", {"isbn": _ReadOnly_[str | None], "price": _ReadOnly_[float | None]}, total=False,
)
_ArticleDetails_Row = _TypedDict_("_ArticleDetails_Row", {"isbn": str | None, "price": float | None})
_ArticleDetails_Stored = _TypedDict_("_ArticleDetails_Stored", {"isbn": str, "price": float})

_Author_TextEnds: typing.TypeAlias = typing.Literal["name"]
_Author_IntEnds: typing.TypeAlias = typing.Literal["len(name)"]
_Author_DateEnds: typing.TypeAlias = typing.Literal["born"]
_Author_GeoEnds: typing.TypeAlias = typing.Literal["livesAt"]
_Author_NullEnds: typing.TypeAlias = typing.Literal["born", "livesAt", "name"]
_Author_Vectors = _TypedDict_("_Author_Vectors", {})
_Author_Linked = _TypedDict_(
    "_Author_Linked",
    {
        "born": str | None,
        "livesAt": dicts.GeoCoordinates | None,
        "name": str | None,
        "_additional": _api_.Additional[_Author_Vectors],
        "__typename": str,
    },
)

_Book_TextEnds: typing.TypeAlias = typing.Literal["title"]
_Book_IntEnds: typing.TypeAlias = typing.Literal["len(title)"]
_Book_NullEnds: typing.TypeAlias = typing.Literal["title"]
_Book_Vectors = _TypedDict_("_Book_Vectors", {"cover": list[float], "plot": list[float]})

_Note_TextEnds: typing.TypeAlias = typing.Literal["text"]
_Note_IntEnds: typing.TypeAlias = typing.Literal["len(text)"]
_Note_NullEnds: typing.TypeAlias = typing.Literal["text"]
_Note_Vectors = _TypedDict_("_Note_Vectors", {})

ArticleProperty: typing.TypeAlias = typing.Literal["publishedAt", "section", "slug", "tags", "title", "wordCount"]
_Article_Names: typing.TypeAlias = typing.Literal[
    "details", "hasAuthors", "publishedAt", "section", "slug", "tags", "title", "wordCount",
]
_Article_Texts: typing.TypeAlias = typing.Literal["section", "slug", "tags", "title"]
_Article_Keywords: typing.TypeAlias = typing.Literal[
    "section", "slug", "tags", "title", "section^2", "section^3", "section^4", "section^5", "section^10", "slug^2",
    "slug^3", "slug^4", "slug^5", "slug^10", "tags^2", "tags^3", "tags^4", "tags^5", "tags^10", "title^2", "title^3",
    "title^4", "title^5", "title^10",
]
ArticleNearImage: typing.TypeAlias = _api_.NearImage[typing.Never]
ArticleNearObject: typing.TypeAlias = _api_.NearObject[typing.Never]
ArticleNearText: typing.TypeAlias = _api_.NearText[typing.Never]
ArticleNearVector: typing.TypeAlias = _api_.NearVector[typing.Never]
_Article_Steps: typing.TypeAlias = typing.Literal["hasAuthors", "Author"]
_Article_NullPaths: typing.TypeAlias = _Article_NullEnds | _Author_NullEnds | _Article_Steps
_Article_TextPaths: typing.TypeAlias = (
    _Article_TextEnds | _Author_TextEnds | typing.Literal["id", "_id", "_creationTimeUnix", "_lastUpdateTimeUnix"]
    | _Article_Steps
)
_Article_IntPaths: typing.TypeAlias = _Article_IntEnds | _Author_IntEnds | _Article_Steps
_Article_DatePaths: typing.TypeAlias = (
    _Article_DateEnds | _Author_DateEnds | typing.Literal["_creationTimeUnix", "_lastUpdateTimeUnix"] | _Article_Steps
)
_Article_GeoPaths: typing.TypeAlias = _Author_GeoEnds | _Article_Steps
class ArticleSort(_api_.Sort[_Article_Names]): ...
class _Article_TextListFilter(_api_.TextListFilter[_Article_TextPaths]): ...
class _Article_IntListFilter(_api_.IntListFilter[_Article_IntPaths]): ...
class _Article_DateListFilter(_api_.DateListFilter[_Article_DatePaths]): ...
class _Article_NullFilter(_api_.NullFilter[_Article_NullPaths]): ...
_Article_Comparison: typing.TypeAlias = (
    _api_.TextFilter[_Article_TextPaths] | _api_.StringFilter[_Article_TextPaths] | _Article_TextListFilter
    | _api_.IntFilter[_Article_IntPaths] | _Article_IntListFilter | _api_.DateFilter[_Article_DatePaths]
    | _Article_DateListFilter | _api_.GeoFilter[_Article_GeoPaths] | _Article_NullFilter
)

AuthorProperty: typing.TypeAlias = typing.Literal["born", "name"]
_Author_Names: typing.TypeAlias = typing.Literal["born", "livesAt", "name"]
_Author_Texts: typing.TypeAlias = typing.Literal["name"]
_Author_Keywords: typing.TypeAlias = typing.Literal["name", "name^2", "name^3", "name^4", "name^5", "name^10"]
AuthorNearImage: typing.TypeAlias = _api_.NearImage[typing.Never]
AuthorNearObject: typing.TypeAlias = _api_.NearObject[typing.Never]
AuthorNearText: typing.TypeAlias = _api_.NearText[typing.Never]
AuthorNearVector: typing.TypeAlias = _api_.NearVector[typing.Never]
_Author_Steps: typing.TypeAlias = typing.Never
_Author_NullPaths: typing.TypeAlias = _Author_NullEnds
_Author_TextPaths: typing.TypeAlias = (
    _Author_TextEnds | typing.Literal["id", "_id", "_creationTimeUnix", "_lastUpdateTimeUnix"]
)
_Author_IntPaths: typing.TypeAlias = _Author_IntEnds
_Author_DatePaths: typing.TypeAlias = _Author_DateEnds | typing.Literal["_creationTimeUnix", "_lastUpdateTimeUnix"]
_Author_GeoPaths: typing.TypeAlias = _Author_GeoEnds
class AuthorSort(_api_.Sort[_Author_Names]): ...
class _Author_TextListFilter(_api_.TextListFilter[_Author_TextPaths]): ...
class _Author_IntListFilter(_api_.IntListFilter[_Author_IntPaths]): ...
class _Author_DateListFilter(_api_.DateListFilter[_Author_DatePaths]): ...
class _Author_NullFilter(_api_.NullFilter[_Author_NullPaths]): ...
_Author_Comparison: typing.TypeAlias = (
    _api_.TextFilter[_Author_TextPaths] | _api_.StringFilter[_Author_TextPaths] | _Author_TextListFilter
    | _api_.IntFilter[_Author_IntPaths] | _Author_IntListFilter | _api_.DateFilter[_Author_DatePaths]
    | _Author_DateListFilter | _api_.GeoFilter[_Author_GeoPaths] | _Author_NullFilter
)

BookProperty: typing.TypeAlias = typing.Literal["title"]
_Book_Names: typing.TypeAlias = typing.Literal["title"]
_Book_Texts: typing.TypeAlias = typing.Literal["title"]
_Book_Keywords: typing.TypeAlias = typing.Literal["title", "title^2", "title^3", "title^4", "title^5", "title^10"]
BookNearImage: typing.TypeAlias = _api_.NearImage[typing.Literal["cover", "plot"]]
BookNearObject: typing.TypeAlias = _api_.NearObject[typing.Literal["cover", "plot"]]
BookNearText: typing.TypeAlias = _api_.NearText[typing.Literal["cover", "plot"]]
BookNearVector: typing.TypeAlias = _api_.NearVector[typing.Literal["cover", "plot"]]
_Book_Steps: typing.TypeAlias = typing.Never
_Book_NullPaths: typing.TypeAlias = _Book_NullEnds
_Book_TextPaths: typing.TypeAlias = (
    _Book_TextEnds | typing.Literal["id", "_id", "_creationTimeUnix", "_lastUpdateTimeUnix"]
)
_Book_IntPaths: typing.TypeAlias = _Book_IntEnds
_Book_DatePaths: typing.TypeAlias = typing.Literal["_creationTimeUnix", "_lastUpdateTimeUnix"]
class BookSort(_api_.Sort[_Book_Names]): ...
class _Book_TextListFilter(_api_.TextListFilter[_Book_TextPaths]): ...
class _Book_IntListFilter(_api_.IntListFilter[_Book_IntPaths]): ...
class _Book_DateListFilter(_api_.DateListFilter[_Book_DatePaths]): ...
class _Book_NullFilter(_api_.NullFilter[_Book_NullPaths]): ...
_Book_Comparison: typing.TypeAlias = (
    _api_.TextFilter[_Book_TextPaths] | _api_.StringFilter[_Book_TextPaths] | _Book_TextListFilter
    | _api_.IntFilter[_Book_IntPaths] | _Book_IntListFilter | _api_.DateFilter[_Book_DatePaths] | _Book_DateListFilter
    | _Book_NullFilter
)

NoteProperty: typing.TypeAlias = typing.Literal["text"]
_Note_Names: typing.TypeAlias = typing.Literal["text"]
_Note_Texts: typing.TypeAlias = typing.Literal["text"]
_Note_Keywords: typing.TypeAlias = typing.Literal["text", "text^2", "text^3", "text^4", "text^5", "text^10"]
NoteNearImage: typing.TypeAlias = _api_.NearImage[typing.Never]
NoteNearObject: typing.TypeAlias = _api_.NearObject[typing.Never]
NoteNearText: typing.TypeAlias = _api_.NearText[typing.Never]
NoteNearVector: typing.TypeAlias = _api_.NearVector[typing.Never]
_Note_Steps: typing.TypeAlias = typing.Never
_Note_NullPaths: typing.TypeAlias = _Note_NullEnds
_Note_TextPaths: typing.TypeAlias = (
    _Note_TextEnds | typing.Literal["id", "_id", "_creationTimeUnix", "_lastUpdateTimeUnix"]
)
_Note_IntPaths: typing.TypeAlias = _Note_IntEnds
_Note_DatePaths: typing.TypeAlias = typing.Literal["_creationTimeUnix", "_lastUpdateTimeUnix"]
class NoteSort(_api_.Sort[_Note_Names]): ...
class _Note_TextListFilter(_api_.TextListFilter[_Note_TextPaths]): ...
class _Note_IntListFilter(_api_.IntListFilter[_Note_IntPaths]): ...
class _Note_DateListFilter(_api_.DateListFilter[_Note_DatePaths]): ...
class _Note_NullFilter(_api_.NullFilter[_Note_NullPaths]): ...
_Note_Comparison: typing.TypeAlias = (
    _api_.TextFilter[_Note_TextPaths] | _api_.StringFilter[_Note_TextPaths] | _Note_TextListFilter
    | _api_.IntFilter[_Note_IntPaths] | _Note_IntListFilter | _api_.DateFilter[_Note_DatePaths] | _Note_DateListFilter
    | _Note_NullFilter
)

if checker.MYPY:
    if not checker.TYPE_CHECKING_WITH_PYREFLY:
        class _Article_Operands(_api_.Combined[_Article_Comparison]): ...
        class _Article_Filter(dicts.Unfit): ...

        class _Author_Operands(_api_.Combined[_Author_Comparison]): ...
        class _Author_Filter(dicts.Unfit): ...

        class _Book_Operands(_api_.Combined[_Book_Comparison]): ...
        class _Book_Filter(dicts.Unfit): ...

        class _Note_Operands(_api_.Combined[_Note_Comparison]): ...
        class _Note_Filter(dicts.Unfit): ...

else:
    class _Article_Operands(_api_.Operands):
        operands: _Sequence_[ArticleWhere | dicts.Untyped]
    _Article_Paths: typing.TypeAlias = (
        _Article_NullPaths | _Article_TextPaths | _Article_IntPaths | _Article_DatePaths | _Article_GeoPaths
    )
    class _Article_AnyFilter(_api_.AnyFilter, total=False):
        path: list[_Article_Paths]
        operands: list[_Article_AnyFilter]
    class _Article_Filter(_Article_AnyFilter, dicts.Unfit): ...

    class _Author_Operands(_api_.Operands):
        operands: _Sequence_[AuthorWhere | dicts.Untyped]
    _Author_Paths: typing.TypeAlias = (
        _Author_NullPaths | _Author_TextPaths | _Author_IntPaths | _Author_DatePaths | _Author_GeoPaths
    )
    class _Author_AnyFilter(_api_.AnyFilter, total=False):
        path: list[_Author_Paths]
        operands: list[_Author_AnyFilter]
    class _Author_Filter(_Author_AnyFilter, dicts.Unfit): ...

    class _Book_Operands(_api_.Operands):
        operands: _Sequence_[BookWhere | dicts.Untyped]
    _Book_Paths: typing.TypeAlias = _Book_NullPaths | _Book_TextPaths | _Book_IntPaths | _Book_DatePaths
    class _Book_AnyFilter(_api_.AnyFilter, total=False):
        path: list[_Book_Paths]
        operands: list[_Book_AnyFilter]
    class _Book_Filter(_Book_AnyFilter, dicts.Unfit): ...

    class _Note_Operands(_api_.Operands):
        operands: _Sequence_[NoteWhere | dicts.Untyped]
    _Note_Paths: typing.TypeAlias = _Note_NullPaths | _Note_TextPaths | _Note_IntPaths | _Note_DatePaths
    class _Note_AnyFilter(_api_.AnyFilter, total=False):
        path: list[_Note_Paths]
        operands: list[_Note_AnyFilter]
    class _Note_Filter(_Note_AnyFilter, dicts.Unfit): ...

ArticleData = _TypedDict_(
    "ArticleData",
    {
        "details": _ArticleDetails_Data | None,
        "hasAuthors": _Sequence_[dicts.Beacon | dict[str, str]] | None,
        "publishedAt": str | datetime.date | None,
        "section": str | None,
        "slug": str | None,
        "tags": _SequenceNotStr_[str] | None,
        "title": str | None,
        "wordCount": int | None,
    },
    total=False,
)
_Article_Input = _TypedDict_(
    "_Article_Input",
    {
        "details": _ReadOnly_[_ArticleDetails_Input | None],
        "hasAuthors": _ReadOnly_[_Sequence_[dicts.Beacon | dict[str, str]] | None],
        "publishedAt": _ReadOnly_[str | datetime.date | None],
        "section": _ReadOnly_[str | None],
        "slug": _ReadOnly_[str | None],
        "tags": _ReadOnly_[_SequenceNotStr_[str] | None],
        "title": _ReadOnly_[str | None],
        "wordCount": _ReadOnly_[int | None],
    },
    total=False,
)
ArticleRow = _TypedDict_(
    "ArticleRow",
    {
        "details": _ArticleDetails_Row | None,
        "hasAuthors": list[_Author_Linked] | None,
        "publishedAt": str | None,
        "section": str | None,
        "slug": str | None,
        "tags": list[str] | None,
        "title": str | None,
        "wordCount": int | None,
        "_additional": _api_.Additional[_Article_Vectors],
        "__typename": str,
    },
)
_Article_Stored = _TypedDict_(
    "_Article_Stored",
    {
        "details": _ArticleDetails_Stored,
        "hasAuthors": list[dicts.Beacon],
        "publishedAt": str,
        "section": str,
        "slug": str,
        "tags": list[str],
        "title": str,
        "wordCount": int,
    },
)
_Article_Metrics = _TypedDict_(
    "_Article_Metrics",
    {
        "details": dicts.Metrics,
        "hasAuthors": _api_.ReferenceMetrics,
        "publishedAt": _api_.DateMetrics,
        "section": _api_.TextMetrics,
        "slug": _api_.TextMetrics,
        "tags": _api_.TextMetrics,
        "title": _api_.TextMetrics,
        "wordCount": _api_.NumberMetrics,
        "meta": dicts.Count,
        "groupedBy": _api_.GroupedBy,
    },
)

AuthorData = _TypedDict_(
    "AuthorData",
    {
        "born": str | datetime.date | None,
        "livesAt": dicts.GeoCoordinates | wv.GeoCoordinates | None,
        "name": str | None,
    },
    total=False,
)
_Author_Input = _TypedDict_(
    "_Author_Input",
    {
        "born": _ReadOnly_[str | datetime.date | None],
        "livesAt": _ReadOnly_[dicts.GeoCoordinates | wv.GeoCoordinates | None],
        "name": _ReadOnly_[str | None],
    },
    total=False,
)
AuthorRow = _TypedDict_(
    "AuthorRow",
    {
        "born": str | None,
        "livesAt": dicts.GeoCoordinates | None,
        "name": str | None,
        "_additional": _api_.Additional[_Author_Vectors],
        "__typename": str,
    },
)
_Author_Stored = _TypedDict_("_Author_Stored", {"born": str, "livesAt": dicts.GeoCoordinates, "name": str})
_Author_Metrics = _TypedDict_(
    "_Author_Metrics",
    {
        "born": _api_.DateMetrics,
        "livesAt": dicts.Metrics,
        "name": _api_.TextMetrics,
        "meta": dicts.Count,
        "groupedBy": _api_.GroupedBy,
    },
)

BookData = _TypedDict_("BookData", {"title": str | None}, total=False)
_Book_Input = _TypedDict_("_Book_Input", {"title": _ReadOnly_[str | None]}, total=False)
BookRow = _TypedDict_(
    "BookRow", {"title": str | None, "_additional": _api_.Additional[_Book_Vectors], "__typename": str},
)
_Book_Stored = _TypedDict_("_Book_Stored", {"title": str})
_Book_Metrics = _TypedDict_(
    "_Book_Metrics", {"title": _api_.TextMetrics, "meta": dicts.Count, "groupedBy": _api_.GroupedBy},
)

NoteData = _TypedDict_("NoteData", {"text": str | None}, total=False)
_Note_Input = _TypedDict_("_Note_Input", {"text": _ReadOnly_[str | None]}, total=False)
NoteRow = _TypedDict_(
    "NoteRow", {"text": str | None, "_additional": _api_.Additional[_Note_Vectors], "__typename": str},
)
_Note_Stored = _TypedDict_("_Note_Stored", {"text": str})
_Note_Metrics = _TypedDict_(
    "_Note_Metrics", {"text": _api_.TextMetrics, "meta": dicts.Count, "groupedBy": _api_.GroupedBy},
)

ArticleWhere: typing.TypeAlias = _Article_Comparison | _Article_Operands | dicts.ComputedFilter
class _Article_BoostCondition(dicts.BoostCondition[ArticleWhere, _Article_Names]): ...
class _Article_Boost(dicts.Boost[_Article_BoostCondition]): ...
class _Article_Checks(
    checks.Checks[
        checks.StrictNames[
            ArticleWhere, _Article_Filter, _Article_Names, ArticleSort, _Article_Texts, _Article_Keywords,
            _Article_Boost,
        ],
        _api_.Arguments[typing.Never],
    ],
    typing.Protocol,
): ...
ArticleGet: typing.TypeAlias = queries.GetByName[_AnyState, typing.Literal["Article"], ArticleRow, _Article_Checks]
AsyncArticleGet: typing.TypeAlias = queries.AsyncGetByName[
    _AnyState, typing.Literal["Article"], ArticleRow, _Article_Checks,
]
ArticleAggregate: typing.TypeAlias = queries.AggregateByName[
    _AnyState, typing.Literal["Article"], _Article_Metrics, _Article_Checks,
]
AsyncArticleAggregate: typing.TypeAlias = queries.AsyncAggregateByName[
    _AnyState, typing.Literal["Article"], _Article_Metrics, _Article_Checks,
]
_Article_Object: typing.TypeAlias = dicts.Stored[_Article_Stored, _Article_Vectors]

AuthorWhere: typing.TypeAlias = _Author_Comparison | _Author_Operands | dicts.ComputedFilter
class _Author_BoostCondition(dicts.BoostCondition[AuthorWhere, _Author_Names]): ...
class _Author_Boost(dicts.Boost[_Author_BoostCondition]): ...
class _Author_Checks(
    checks.Checks[
        checks.StrictNames[
            AuthorWhere, _Author_Filter, _Author_Names, AuthorSort, _Author_Texts, _Author_Keywords, _Author_Boost,
        ],
        _api_.Arguments[typing.Never],
    ],
    typing.Protocol,
): ...
AuthorGet: typing.TypeAlias = queries.GetByName[_AnyState, typing.Literal["Author"], AuthorRow, _Author_Checks]
AsyncAuthorGet: typing.TypeAlias = queries.AsyncGetByName[
    _AnyState, typing.Literal["Author"], AuthorRow, _Author_Checks,
]
AuthorAggregate: typing.TypeAlias = queries.AggregateByName[
    _AnyState, typing.Literal["Author"], _Author_Metrics, _Author_Checks,
]
AsyncAuthorAggregate: typing.TypeAlias = queries.AsyncAggregateByName[
    _AnyState, typing.Literal["Author"], _Author_Metrics, _Author_Checks,
]
_Author_Object: typing.TypeAlias = dicts.Stored[_Author_Stored, _Author_Vectors]

BookWhere: typing.TypeAlias = _Book_Comparison | _Book_Operands | dicts.ComputedFilter
class _Book_BoostCondition(dicts.BoostCondition[BookWhere, _Book_Names]): ...
class _Book_Boost(dicts.Boost[_Book_BoostCondition]): ...
class _Book_Checks(
    checks.Checks[
        checks.StrictNames[BookWhere, _Book_Filter, _Book_Names, BookSort, _Book_Texts, _Book_Keywords, _Book_Boost],
        _api_.Arguments[typing.Literal["cover", "plot"]],
    ],
    typing.Protocol,
): ...
BookGet: typing.TypeAlias = queries.GetByName[_AnyState, typing.Literal["Book"], BookRow, _Book_Checks]
AsyncBookGet: typing.TypeAlias = queries.AsyncGetByName[_AnyState, typing.Literal["Book"], BookRow, _Book_Checks]
BookAggregate: typing.TypeAlias = queries.AggregateByName[
    _AnyState, typing.Literal["Book"], _Book_Metrics, _Book_Checks,
]
AsyncBookAggregate: typing.TypeAlias = queries.AsyncAggregateByName[
    _AnyState, typing.Literal["Book"], _Book_Metrics, _Book_Checks,
]
_Book_Object: typing.TypeAlias = dicts.Stored[_Book_Stored, _Book_Vectors]

NoteWhere: typing.TypeAlias = _Note_Comparison | _Note_Operands | dicts.ComputedFilter
class _Note_BoostCondition(dicts.BoostCondition[NoteWhere, _Note_Names]): ...
class _Note_Boost(dicts.Boost[_Note_BoostCondition]): ...
class _Note_Checks(
    checks.Checks[
        checks.StrictNames[NoteWhere, _Note_Filter, _Note_Names, NoteSort, _Note_Texts, _Note_Keywords, _Note_Boost],
        _api_.Arguments[typing.Never],
    ],
    typing.Protocol,
): ...
NoteGet: typing.TypeAlias = queries.GetByName[_AnyState, typing.Literal["Note"], NoteRow, _Note_Checks]
AsyncNoteGet: typing.TypeAlias = queries.AsyncGetByName[_AnyState, typing.Literal["Note"], NoteRow, _Note_Checks]
NoteAggregate: typing.TypeAlias = queries.AggregateByName[
    _AnyState, typing.Literal["Note"], _Note_Metrics, _Note_Checks,
]
AsyncNoteAggregate: typing.TypeAlias = queries.AsyncAggregateByName[
    _AnyState, typing.Literal["Note"], _Note_Metrics, _Note_Checks,
]
_Note_Object: typing.TypeAlias = dicts.Stored[_Note_Stored, _Note_Vectors]

_KnownName: typing.TypeAlias = typing.Literal["Article", "Author", "Book", "Note"]
_KnownClass: typing.TypeAlias = _KnownName | type[wv.Model]
_MultiTenantName: typing.TypeAlias = typing.Literal["Note"]
_NameWithoutTenants: typing.TypeAlias = typing.Literal["Article", "Author", "Book"]
_ReferenceName: typing.TypeAlias = typing.Literal["hasAuthors"]
_KnownVector: typing.TypeAlias = typing.Literal["", "cover", "plot"]
_KnownSelection: typing.TypeAlias = _Sequence_[
    typing.Literal["publishedAt", "section", "slug", "tags", "title", "wordCount", "born", "name", "text"] | _LinkTo_
]
ClassDefinition: typing.TypeAlias = dicts.ClassDefinition[_KnownName]
PropertyDefinition: typing.TypeAlias = dicts.PropertyDefinition[_KnownName]
SchemaDefinition: typing.TypeAlias = dicts.SchemaDefinition[_KnownName]
verify: wv.Verifier
_ArticleDetails_Known = _TypedDict_(
    "_ArticleDetails_Known", {"isbn": str | None, "price": dicts.Number | None}, total=False,
)
_KnownProperties = _TypedDict_(
    "_KnownProperties",
    {
        "details": _ReadOnly_[_ArticleDetails_Known | None],
        "hasAuthors": _ReadOnly_[_SequenceNotStr_[dicts.Target] | None],
        "has_authors": _ReadOnly_[_SequenceNotStr_[dicts.Target] | None],
        "publishedAt": _ReadOnly_[str | datetime.date | None],
        "published_at": _ReadOnly_[str | datetime.date | None],
        "section": _ReadOnly_[str | None],
        "slug": _ReadOnly_[str | None],
        "tags": _ReadOnly_[_SequenceNotStr_[str] | None],
        "title": _ReadOnly_[str | None],
        "wordCount": _ReadOnly_[int | None],
        "word_count": _ReadOnly_[int | None],
        "born": _ReadOnly_[str | datetime.date | None],
        "livesAt": _ReadOnly_[dicts.GeoCoordinates | wv.GeoCoordinates | None],
        "lives_at": _ReadOnly_[dicts.GeoCoordinates | wv.GeoCoordinates | None],
        "name": _ReadOnly_[str | None],
        "text": _ReadOnly_[str | None],
    },
    total=False,
)

_ClassAndProperties = _TypeVar_(
    "_ClassAndProperties", typing.Literal["Article"] | ArticleProperty, typing.Literal["Author"] | AuthorProperty,
    typing.Literal["Book"] | BookProperty, typing.Literal["Note"] | NoteProperty, bytes, int,
)

class _Selections(checks.Method, typing.Generic[_State]):
    @_overload_
    def __call__(self, *, _: _Never_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: type[tables.HasOwner[tables.Owner]], properties: tables.Items[tables.Owner, tables.Tag],
        **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], *args: _Any_, **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: _Unlisted_, *args: _Any_, _1: _Unlisted_ = _COMPUTED_, _2: _Unlisted_ = _COMPUTED_,
        _3: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(self, class_name: str, properties: None = ..., **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Article"],
        properties: checker.NameSelection[ArticleProperty | dicts.Selected], **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Author"], properties: checker.NameSelection[AuthorProperty | dicts.Selected],
        **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Book"], properties: checker.NameSelection[BookProperty | dicts.Selected],
        **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], properties: checker.NameSelection[NoteProperty | dicts.Selected],
        **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Article"], *properties: *tuple[ArticleProperty | dicts.Selected],
        **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Article"], *, properties: ArticleProperty | dicts.Selected, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Author"], *properties: *tuple[AuthorProperty | dicts.Selected],
        **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Author"], *, properties: AuthorProperty | dicts.Selected, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Book"], *properties: *tuple[BookProperty | dicts.Selected], **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Book"], *, properties: BookProperty | dicts.Selected, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], *properties: *tuple[NoteProperty | dicts.Selected], **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], *, properties: NoteProperty | dicts.Selected, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: str, properties: checker.BuiltNames[_Computed_] | _Computed_, *, _1: _Computed_ = _COMPUTED_,
        _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: _ClassAndProperties, properties: _Sequence_[_ClassAndProperties] | _ClassAndProperties,
    ) -> _NoResult_: ...

class _Writes(checks.Method):
    @_overload_
    def __call__(self, *, _: _Never_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, data_object: tables.NoDict, class_name: _KnownClass = ..., uuid: _Any_ = ...,
        vector: dicts.Vectors[_KnownVector] | None = ..., *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, data_object: _Any_, class_name: _Unlisted_, *args: _Any_, _1: _Unlisted_ = _COMPUTED_,
        _2: _Unlisted_ = _COMPUTED_, _3: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, data_object: _Article_Input, class_name: typing.Literal["Article"], uuid: _Any_ = ...,
        vector: dicts.Vectors[typing.Literal[""]] | None = ..., *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, data_object: _Author_Input, class_name: typing.Literal["Author"], uuid: _Any_ = ...,
        vector: dicts.Vectors[typing.Literal[""]] | None = ..., *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, data_object: _Book_Input, class_name: typing.Literal["Book"], uuid: _Any_ = ...,
        vector: dicts.Vectors[typing.Literal["cover", "plot"]] | None = ..., *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, data_object: _Note_Input, class_name: typing.Literal["Note"], uuid: _Any_ = ...,
        vector: dicts.Vectors[typing.Literal[""]] | None = ..., *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, data_object: _KnownProperties, class_name: type[wv.Model], uuid: _Any_ = ...,
        vector: dicts.Vectors[_KnownVector] | None = ..., *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, data_object: checker.ByChecker[_KnownProperties, _KnownProperties | checker.Either | checker.Or],
        class_name: checker.UnknownClassOrWrongProperties, uuid: _Any_ = ...,
        vector: dicts.Vectors[_KnownVector] | None = ..., *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, data_object: checker.BuiltDict[_Computed_], class_name: _Any_, uuid: _Any_ = ...,
        vector: dicts.Vectors[_KnownVector] | None = ..., *args: _Any_, _1: _Computed_ = _COMPUTED_,
        _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, *args: _Any_, vector: checker.BuiltDict[_Computed_], _1: _Computed_ = _COMPUTED_,
        _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(self, *args: checker.AnyArgument, **options: checker.AnyArgument) -> _NoResult_: ...

class _Deletes(checks.Method):
    @_overload_
    def __call__(self, *, _: _Never_) -> _NoResult_: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], *args: _Any_, **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: _Unlisted_, *args: _Any_, _1: _Unlisted_ = _COMPUTED_, _2: _Unlisted_ = _COMPUTED_,
        _3: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Article"], where: ArticleWhere, *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Author"], where: AuthorWhere, *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Book"], where: BookWhere, *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], where: NoteWhere, *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: checker.UnknownClassOrWrongProperties, *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: str, where: checker.BuiltDict[_Computed_], *args: _Any_, _1: _Computed_ = _COMPUTED_,
        _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(self, *args: checker.AnyArgument, **options: checker.AnyArgument) -> _NoResult_: ...

class _Updates(checks.Method):
    @_overload_
    def __call__(self, *, _: _Never_) -> _NoResult_: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], *args: _Any_, **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: _Unlisted_, *args: _Any_, _1: _Unlisted_ = _COMPUTED_, _2: _Unlisted_ = _COMPUTED_,
        _3: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Article"], *args: _Any_, where: ArticleWhere | None = ..., **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Author"], *args: _Any_, where: AuthorWhere | None = ..., **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Book"], *args: _Any_, where: BookWhere | None = ..., **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], *args: _Any_, where: NoteWhere | None = ..., **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: checker.UnknownClassOrWrongProperties, *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: str, *args: _Any_, where: checker.BuiltDict[_Computed_] | None, _1: _Computed_ = _COMPUTED_,
        _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(self, *args: checker.AnyArgument, **options: checker.AnyArgument) -> _NoResult_: ...

class _Gets(checks.Method, typing.Generic[_State]):
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(self, *, _: _Never_) -> _Any_: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: _Unlisted_, *args: _Any_, _1: _Unlisted_ = _COMPUTED_, _2: _Unlisted_ = _COMPUTED_,
            _3: _Unlisted_ = _COMPUTED_, **options: _Any_,
        ) -> tables.GetBuilder: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: _Unlisted_, *args: _Any_, **options: _Any_,
        ) -> tables.GetBuilder: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], *args: _Any_, **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Article"], properties: checker.WrittenNames[ArticleProperty] = ...,
        **options: _Any_,
    ) -> ArticleGet[queries.Ready]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Author"], properties: checker.WrittenNames[AuthorProperty] = ...,
        **options: _Any_,
    ) -> AuthorGet[queries.Ready]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Book"], properties: checker.WrittenNames[BookProperty] = ...,
        **options: _Any_,
    ) -> BookGet[queries.Ready]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], properties: checker.WrittenNames[NoteProperty] = ...,
        **options: _Any_,
    ) -> NoteGet[_State]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: checker.ByChecker[_Never_, _KnownName | checker.Rough],
            properties: _KnownSelection | None = None, **options: _Any_,
        ) -> checker.ByChecker[tables.GetBuilder, queries.UnknownClassOrProperty]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: _MultiTenantName, properties: checker.BuiltNames[_Computed_] | _Computed_, *,
            _1: _Computed_ = _COMPUTED_, _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
        ) -> queries.UncheckedGet[_State]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: _MultiTenantName,
            properties: checker.BuiltNames[_Computed_] | _Computed_, **options: _Any_,
        ) -> queries.UncheckedGet[_State]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: str, properties: checker.BuiltNames[_Computed_] | _Computed_, *,
            _1: _Computed_ = _COMPUTED_, _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
        ) -> tables.GetBuilder: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: str, properties: checker.BuiltNames[_Computed_] | _Computed_,
            **options: _Any_,
        ) -> tables.GetBuilder: ...
    @_overload_
    def __call__(self, *args: checker.AnyArgument, **options: checker.AnyArgument) -> tables.GetBuilder: ...

class _Aggregates(checks.Method, typing.Generic[_State]):
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(self, *, _: _Never_) -> _Any_: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: _Unlisted_, *args: _Any_, _1: _Unlisted_ = _COMPUTED_, _2: _Unlisted_ = _COMPUTED_,
            _3: _Unlisted_ = _COMPUTED_, **options: _Any_,
        ) -> tables.AggregateBuilder: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: _Unlisted_, *args: _Any_, **options: _Any_,
        ) -> tables.AggregateBuilder: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(self, class_name: typing.Literal["Article"], **options: _Any_) -> ArticleAggregate[queries.Ready]: ...
    @_overload_
    def __call__(self, class_name: typing.Literal["Author"], **options: _Any_) -> AuthorAggregate[queries.Ready]: ...
    @_overload_
    def __call__(self, class_name: typing.Literal["Book"], **options: _Any_) -> BookAggregate[queries.Ready]: ...
    @_overload_
    def __call__(self, class_name: typing.Literal["Note"], **options: _Any_) -> NoteAggregate[_State]: ...
    @_overload_
    def __call__(self, *args: checker.AnyArgument, **options: checker.AnyArgument) -> tables.AggregateBuilder: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: checker.UnknownClassOrWrongProperties, **options: _Any_,
        ) -> checker.ByChecker[tables.AggregateBuilder, queries.UnknownClassOrProperty]: ...

class _Objects(checks.Method, typing.Generic[_Pages]):
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(self, *, _: _Never_) -> _Any_: ...
    @_overload_
    def __call__(
        self, uuid: _Any_ = ..., additional_properties: _Any_ = ..., with_vector: _Any_ = ..., class_name: None = ...,
        *args: _Any_, **options: _Any_,
    ) -> tables.JsonObject | None: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, uuid: _Any_ = ..., additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
            class_name: _Unlisted_ = ..., *args: _Any_, _1: _Unlisted_ = _COMPUTED_, _2: _Unlisted_ = _COMPUTED_,
            _3: _Unlisted_ = _COMPUTED_, **options: _Any_,
        ) -> tables.JsonObject | None: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, uuid: _Any_ = ..., additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
            class_name: _Unlisted_ = ..., *args: _Any_, **options: _Any_,
        ) -> tables.JsonObject | None: ...
    @_overload_
    def __call__(self, *args: _Any_, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, uuid: _UUID_, additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
        class_name: typing.Literal["Article"] = ..., *args: _Any_, **options: _Any_,
    ) -> _Article_Object | None: ...
    @_overload_
    def __call__(
        self: _Objects[tables.WithPages], uuid: None = ..., additional_properties: _Any_ = ...,
        with_vector: _Any_ = ..., class_name: typing.Literal["Article"] = ..., *args: _Any_, **options: _Any_,
    ) -> dicts.Page[_Article_Object] | None: ...
    @_overload_
    def __call__(
        self, uuid: _UUID_, additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
        class_name: typing.Literal["Author"] = ..., *args: _Any_, **options: _Any_,
    ) -> _Author_Object | None: ...
    @_overload_
    def __call__(
        self: _Objects[tables.WithPages], uuid: None = ..., additional_properties: _Any_ = ...,
        with_vector: _Any_ = ..., class_name: typing.Literal["Author"] = ..., *args: _Any_, **options: _Any_,
    ) -> dicts.Page[_Author_Object] | None: ...
    @_overload_
    def __call__(
        self, uuid: _UUID_, additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
        class_name: typing.Literal["Book"] = ..., *args: _Any_, **options: _Any_,
    ) -> _Book_Object | None: ...
    @_overload_
    def __call__(
        self: _Objects[tables.WithPages], uuid: None = ..., additional_properties: _Any_ = ...,
        with_vector: _Any_ = ..., class_name: typing.Literal["Book"] = ..., *args: _Any_, **options: _Any_,
    ) -> dicts.Page[_Book_Object] | None: ...
    @_overload_
    def __call__(
        self, uuid: _UUID_, additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
        class_name: typing.Literal["Note"] = ..., *args: _Any_, **options: _Any_,
    ) -> _Note_Object | None: ...
    @_overload_
    def __call__(
        self: _Objects[tables.WithPages], uuid: None = ..., additional_properties: _Any_ = ...,
        with_vector: _Any_ = ..., class_name: typing.Literal["Note"] = ..., *args: _Any_, **options: _Any_,
    ) -> dicts.Page[_Note_Object] | None: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, uuid: _Any_ = ..., additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
            class_name: checker.UnknownClassOrWrongProperties = ..., *args: _Any_, **options: _Any_,
        ) -> tables.JsonObject | None: ...
    @_overload_
    def __call__(self, *args: checker.AnyArgument, **options: checker.AnyArgument) -> tables.JsonObject | None: ...

class _Iterations(checks.Method):
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(self, *, _: _Never_) -> _Any_: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: _Unlisted_, *args: _Any_, _1: _Unlisted_ = _COMPUTED_, _2: _Unlisted_ = _COMPUTED_,
            _3: _Unlisted_ = _COMPUTED_, **options: _Any_,
        ) -> tables.Iterator[tables.JsonObject]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: _Unlisted_, *args: _Any_, **options: _Any_,
        ) -> tables.Iterator[tables.JsonObject]: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Article"], *, where: ArticleWhere | None = ...,
        properties: _Sequence_[_Article_Names] | None = ..., **options: _Any_,
    ) -> tables.Iterator[_Article_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Author"], *, where: AuthorWhere | None = ...,
        properties: _Sequence_[_Author_Names] | None = ..., **options: _Any_,
    ) -> tables.Iterator[_Author_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Book"], *, where: BookWhere | None = ...,
        properties: _Sequence_[_Book_Names] | None = ..., **options: _Any_,
    ) -> tables.Iterator[_Book_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], *, where: NoteWhere | None = ...,
        properties: _Sequence_[_Note_Names] | None = ..., **options: _Any_,
    ) -> tables.Iterator[_Note_Object]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: checker.UnknownClassOrWrongProperties, **options: _Any_,
        ) -> tables.Iterator[_Any_]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: str, *, where: checker.BuiltDict[_Computed_] | None, _1: _Computed_ = _COMPUTED_,
            _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
        ) -> tables.Iterator[_Any_]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: str, *, where: checker.BuiltDict[_Computed_] | None,
            **options: _Any_,
        ) -> tables.Iterator[_Any_]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: str, *, properties: checker.BuiltNames[_Computed_], _1: _Computed_ = _COMPUTED_,
            _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
        ) -> tables.Iterator[_Any_]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: str, *, properties: checker.BuiltNames[_Computed_], **options: _Any_,
        ) -> tables.Iterator[_Any_]: ...
    @_overload_
    def __call__(
        self, *args: checker.AnyArgument, **options: checker.AnyArgument,
    ) -> tables.Iterator[tables.JsonObject]: ...

class _Exports(checks.Method):
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(self, *, _: _Never_) -> _Any_: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: _Unlisted_, *args: _Any_, _1: _Unlisted_ = _COMPUTED_, _2: _Unlisted_ = _COMPUTED_,
            _3: _Unlisted_ = _COMPUTED_, **options: _Any_,
        ) -> tables.Export[tables.JsonObject]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: _Unlisted_, *args: _Any_, **options: _Any_,
        ) -> tables.Export[tables.JsonObject]: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Article"], *, where: ArticleWhere | None = ...,
        properties: _Sequence_[_Article_Names] | None = ..., vectors: bool | _Sequence_[typing.Never] = ...,
        **options: _Any_,
    ) -> tables.Export[_Article_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Author"], *, where: AuthorWhere | None = ...,
        properties: _Sequence_[_Author_Names] | None = ..., vectors: bool | _Sequence_[typing.Never] = ...,
        **options: _Any_,
    ) -> tables.Export[_Author_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Book"], *, where: BookWhere | None = ...,
        properties: _Sequence_[_Book_Names] | None = ...,
        vectors: bool | _Sequence_[typing.Literal["cover", "plot"]] = ..., **options: _Any_,
    ) -> tables.Export[_Book_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], *, where: NoteWhere | None = ...,
        properties: _Sequence_[_Note_Names] | None = ..., vectors: bool | _Sequence_[typing.Never] = ...,
        **options: _Any_,
    ) -> tables.Export[_Note_Object]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: checker.UnknownClassOrWrongProperties, **options: _Any_,
        ) -> tables.Export[_Any_]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: str, *, where: checker.BuiltDict[_Computed_] | None, _1: _Computed_ = _COMPUTED_,
            _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
        ) -> tables.Export[_Any_]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: str, *, where: checker.BuiltDict[_Computed_] | None,
            **options: _Any_,
        ) -> tables.Export[_Any_]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: str, *, properties: checker.BuiltNames[_Computed_], _1: _Computed_ = _COMPUTED_,
            _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
        ) -> tables.Export[_Any_]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: str, *, properties: checker.BuiltNames[_Computed_], **options: _Any_,
        ) -> tables.Export[_Any_]: ...
    @_overload_
    def __call__(
        self, *args: checker.AnyArgument, **options: checker.AnyArgument,
    ) -> tables.Export[tables.JsonObject]: ...

class _AsyncGets(checks.Method, typing.Generic[_State]):
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(self, *, _: _Never_) -> _Any_: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: _Unlisted_, *args: _Any_, _1: _Unlisted_ = _COMPUTED_, _2: _Unlisted_ = _COMPUTED_,
            _3: _Unlisted_ = _COMPUTED_, **options: _Any_,
        ) -> tables.AsyncGetBuilder: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: _Unlisted_, *args: _Any_, **options: _Any_,
        ) -> tables.AsyncGetBuilder: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], *args: _Any_, **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Article"], properties: checker.WrittenNames[ArticleProperty] = ...,
        **options: _Any_,
    ) -> AsyncArticleGet[queries.Ready]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Author"], properties: checker.WrittenNames[AuthorProperty] = ...,
        **options: _Any_,
    ) -> AsyncAuthorGet[queries.Ready]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Book"], properties: checker.WrittenNames[BookProperty] = ...,
        **options: _Any_,
    ) -> AsyncBookGet[queries.Ready]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], properties: checker.WrittenNames[NoteProperty] = ...,
        **options: _Any_,
    ) -> AsyncNoteGet[_State]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: checker.ByChecker[_Never_, _KnownName | checker.Rough],
            properties: _KnownSelection | None = None, **options: _Any_,
        ) -> checker.ByChecker[tables.AsyncGetBuilder, queries.UnknownClassOrProperty]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: _MultiTenantName, properties: checker.BuiltNames[_Computed_] | _Computed_, *,
            _1: _Computed_ = _COMPUTED_, _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
        ) -> queries.AsyncUncheckedGet[_State]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: _MultiTenantName,
            properties: checker.BuiltNames[_Computed_] | _Computed_, **options: _Any_,
        ) -> queries.AsyncUncheckedGet[_State]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: str, properties: checker.BuiltNames[_Computed_] | _Computed_, *,
            _1: _Computed_ = _COMPUTED_, _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
        ) -> tables.AsyncGetBuilder: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: str, properties: checker.BuiltNames[_Computed_] | _Computed_,
            **options: _Any_,
        ) -> tables.AsyncGetBuilder: ...
    @_overload_
    def __call__(self, *args: checker.AnyArgument, **options: checker.AnyArgument) -> tables.AsyncGetBuilder: ...

class _AsyncAggregates(checks.Method, typing.Generic[_State]):
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(self, *, _: _Never_) -> _Any_: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: _Unlisted_, *args: _Any_, _1: _Unlisted_ = _COMPUTED_, _2: _Unlisted_ = _COMPUTED_,
            _3: _Unlisted_ = _COMPUTED_, **options: _Any_,
        ) -> tables.AsyncAggregateBuilder: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: _Unlisted_, *args: _Any_, **options: _Any_,
        ) -> tables.AsyncAggregateBuilder: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Article"], **options: _Any_,
    ) -> AsyncArticleAggregate[queries.Ready]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Author"], **options: _Any_,
    ) -> AsyncAuthorAggregate[queries.Ready]: ...
    @_overload_
    def __call__(self, class_name: typing.Literal["Book"], **options: _Any_) -> AsyncBookAggregate[queries.Ready]: ...
    @_overload_
    def __call__(self, class_name: typing.Literal["Note"], **options: _Any_) -> AsyncNoteAggregate[_State]: ...
    @_overload_
    def __call__(self, *args: checker.AnyArgument, **options: checker.AnyArgument) -> tables.AsyncAggregateBuilder: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: checker.UnknownClassOrWrongProperties, **options: _Any_,
        ) -> checker.ByChecker[tables.AsyncAggregateBuilder, queries.UnknownClassOrProperty]: ...

class _AsyncObjects(checks.Method, typing.Generic[_Pages]):
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(self, *, _: _Never_) -> _Any_: ...
    @_overload_
    def __call__(
        self, uuid: _Any_ = ..., additional_properties: _Any_ = ..., with_vector: _Any_ = ..., class_name: None = ...,
        *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[tables.JsonObject | None]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, uuid: _Any_ = ..., additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
            class_name: _Unlisted_ = ..., *args: _Any_, _1: _Unlisted_ = _COMPUTED_, _2: _Unlisted_ = _COMPUTED_,
            _3: _Unlisted_ = _COMPUTED_, **options: _Any_,
        ) -> tables.Awaited[tables.JsonObject | None]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, uuid: _Any_ = ..., additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
            class_name: _Unlisted_ = ..., *args: _Any_, **options: _Any_,
        ) -> tables.Awaited[tables.JsonObject | None]: ...
    @_overload_
    def __call__(self, *args: _Any_, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, uuid: _UUID_, additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
        class_name: typing.Literal["Article"] = ..., *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[_Article_Object | None]: ...
    @_overload_
    def __call__(
        self: _AsyncObjects[tables.WithPages], uuid: None = ..., additional_properties: _Any_ = ...,
        with_vector: _Any_ = ..., class_name: typing.Literal["Article"] = ..., *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[dicts.Page[_Article_Object] | None]: ...
    @_overload_
    def __call__(
        self, uuid: _UUID_, additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
        class_name: typing.Literal["Author"] = ..., *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[_Author_Object | None]: ...
    @_overload_
    def __call__(
        self: _AsyncObjects[tables.WithPages], uuid: None = ..., additional_properties: _Any_ = ...,
        with_vector: _Any_ = ..., class_name: typing.Literal["Author"] = ..., *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[dicts.Page[_Author_Object] | None]: ...
    @_overload_
    def __call__(
        self, uuid: _UUID_, additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
        class_name: typing.Literal["Book"] = ..., *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[_Book_Object | None]: ...
    @_overload_
    def __call__(
        self: _AsyncObjects[tables.WithPages], uuid: None = ..., additional_properties: _Any_ = ...,
        with_vector: _Any_ = ..., class_name: typing.Literal["Book"] = ..., *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[dicts.Page[_Book_Object] | None]: ...
    @_overload_
    def __call__(
        self, uuid: _UUID_, additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
        class_name: typing.Literal["Note"] = ..., *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[_Note_Object | None]: ...
    @_overload_
    def __call__(
        self: _AsyncObjects[tables.WithPages], uuid: None = ..., additional_properties: _Any_ = ...,
        with_vector: _Any_ = ..., class_name: typing.Literal["Note"] = ..., *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[dicts.Page[_Note_Object] | None]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, uuid: _Any_ = ..., additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
            class_name: checker.UnknownClassOrWrongProperties = ..., *args: _Any_, **options: _Any_,
        ) -> tables.Awaited[tables.JsonObject | None]: ...
    @_overload_
    def __call__(
        self, *args: checker.AnyArgument, **options: checker.AnyArgument,
    ) -> tables.Awaited[tables.JsonObject | None]: ...

class _AsyncIterations(checks.Method):
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(self, *, _: _Never_) -> _Any_: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: _Unlisted_, *args: _Any_, _1: _Unlisted_ = _COMPUTED_, _2: _Unlisted_ = _COMPUTED_,
            _3: _Unlisted_ = _COMPUTED_, **options: _Any_,
        ) -> tables.AsyncIterator[tables.JsonObject]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: _Unlisted_, *args: _Any_, **options: _Any_,
        ) -> tables.AsyncIterator[tables.JsonObject]: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Article"], *, where: ArticleWhere | None = ...,
        properties: _Sequence_[_Article_Names] | None = ..., **options: _Any_,
    ) -> tables.AsyncIterator[_Article_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Author"], *, where: AuthorWhere | None = ...,
        properties: _Sequence_[_Author_Names] | None = ..., **options: _Any_,
    ) -> tables.AsyncIterator[_Author_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Book"], *, where: BookWhere | None = ...,
        properties: _Sequence_[_Book_Names] | None = ..., **options: _Any_,
    ) -> tables.AsyncIterator[_Book_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], *, where: NoteWhere | None = ...,
        properties: _Sequence_[_Note_Names] | None = ..., **options: _Any_,
    ) -> tables.AsyncIterator[_Note_Object]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: checker.UnknownClassOrWrongProperties, **options: _Any_,
        ) -> tables.AsyncIterator[_Any_]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: str, *, where: checker.BuiltDict[_Computed_] | None, _1: _Computed_ = _COMPUTED_,
            _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
        ) -> tables.AsyncIterator[_Any_]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: str, *, where: checker.BuiltDict[_Computed_] | None,
            **options: _Any_,
        ) -> tables.AsyncIterator[_Any_]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: str, *, properties: checker.BuiltNames[_Computed_], _1: _Computed_ = _COMPUTED_,
            _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
        ) -> tables.AsyncIterator[_Any_]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: str, *, properties: checker.BuiltNames[_Computed_], **options: _Any_,
        ) -> tables.AsyncIterator[_Any_]: ...
    @_overload_
    def __call__(
        self, *args: checker.AnyArgument, **options: checker.AnyArgument,
    ) -> tables.AsyncIterator[tables.JsonObject]: ...

class _AsyncExports(checks.Method):
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(self, *, _: _Never_) -> _Any_: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: _Unlisted_, *args: _Any_, _1: _Unlisted_ = _COMPUTED_, _2: _Unlisted_ = _COMPUTED_,
            _3: _Unlisted_ = _COMPUTED_, **options: _Any_,
        ) -> tables.AsyncExport[tables.JsonObject]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: _Unlisted_, *args: _Any_, **options: _Any_,
        ) -> tables.AsyncExport[tables.JsonObject]: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Article"], *, where: ArticleWhere | None = ...,
        properties: _Sequence_[_Article_Names] | None = ..., vectors: bool | _Sequence_[typing.Never] = ...,
        **options: _Any_,
    ) -> tables.AsyncExport[_Article_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Author"], *, where: AuthorWhere | None = ...,
        properties: _Sequence_[_Author_Names] | None = ..., vectors: bool | _Sequence_[typing.Never] = ...,
        **options: _Any_,
    ) -> tables.AsyncExport[_Author_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Book"], *, where: BookWhere | None = ...,
        properties: _Sequence_[_Book_Names] | None = ...,
        vectors: bool | _Sequence_[typing.Literal["cover", "plot"]] = ..., **options: _Any_,
    ) -> tables.AsyncExport[_Book_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], *, where: NoteWhere | None = ...,
        properties: _Sequence_[_Note_Names] | None = ..., vectors: bool | _Sequence_[typing.Never] = ...,
        **options: _Any_,
    ) -> tables.AsyncExport[_Note_Object]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: checker.UnknownClassOrWrongProperties, **options: _Any_,
        ) -> tables.AsyncExport[_Any_]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: str, *, where: checker.BuiltDict[_Computed_] | None, _1: _Computed_ = _COMPUTED_,
            _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
        ) -> tables.AsyncExport[_Any_]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: str, *, where: checker.BuiltDict[_Computed_] | None,
            **options: _Any_,
        ) -> tables.AsyncExport[_Any_]: ...
    if checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty":
        @_overload_
        def __call__(
            self, class_name: str, *, properties: checker.BuiltNames[_Computed_], _1: _Computed_ = _COMPUTED_,
            _2: _Computed_ = _COMPUTED_, _3: _Computed_ = _COMPUTED_, **options: _Any_,
        ) -> tables.AsyncExport[_Any_]: ...
    else:
        @_overload_
        def __call__(
            self: checker.AnyArgument, class_name: str, *, properties: checker.BuiltNames[_Computed_], **options: _Any_,
        ) -> tables.AsyncExport[_Any_]: ...
    @_overload_
    def __call__(
        self, *args: checker.AnyArgument, **options: checker.AnyArgument,
    ) -> tables.AsyncExport[tables.JsonObject]: ...

class TypedClient(resources.CheckedClient[_RestT_co_]):
    """`weaviate.Client`, whose calls are checked against the schema.

    For a generated module `library` with the class `Article`::

        with library.TypedClient(":memory:") as client:
            client.schema.ensure(library)
            client.data_object.create(Article(title="Tides", word_count=1200))
            articles = client.query.get(Article).with_where(Article.word_count > 1000).do()
    """
    backup: resources.CheckedBackup[_KnownName]
    cluster: resources.CheckedCluster[_KnownName]
    schema: resources.CheckedSchema[_KnownName]
    batch: resources.CheckedBatch[_KnownName, _NameWithoutTenants, _ReferenceName, _Writes, _Deletes, _Updates]
    data_object: resources.CheckedDataObject[
        _KnownName, _NameWithoutTenants, _ReferenceName, _Writes, _Objects[None], _Objects[tables.WithPages],
        _Iterations, _Exports,
    ]
    query: resources.CheckedQuery[
        queries.TenantMissing, _Gets[queries.TenantMissing], _Aggregates[queries.TenantMissing],
        _Selections[queries.TenantMissing],
    ]
    rest: _Rest_
    def __with_tenant__(self) -> TenantClient[_RestT_co_]: ...
    def __without_tenant__(self) -> TypedClient[_RestT_co_]: ...

class TenantClient(TypedClient[_RestT_co_]):
    """The result of `client.with_options(tenant=...)`, for annotations.

    For a generated module `library` with the multi-tenant class `Note`::

        acme: library.TenantClient = client.with_options(tenant="acme")
        notes = acme.query.get(Note).do()
    """
    batch: resources.ReadyBatch[_KnownName, _NameWithoutTenants, _ReferenceName, _Writes, _Deletes, _Updates]
    data_object: resources.ReadyDataObject[
        _KnownName, _NameWithoutTenants, _ReferenceName, _Writes, _Objects[None], _Objects[tables.WithPages],
        _Iterations, _Exports,
    ]
    query: resources.CheckedQuery[
        queries.Ready, _Gets[queries.Ready], _Aggregates[queries.Ready], _Selections[queries.Ready],
    ]

class AsyncTypedClient(resources.AsyncCheckedClient[_AsyncRestT_co_]):
    """`weaviate.AsyncClient`, whose calls are checked against the schema.

    For a generated module `library` with the class `Article`::

        async with library.AsyncTypedClient(":memory:") as client:
            await client.schema.ensure(library)
            await client.data_object.create(Article(title="Tides", word_count=1200))
            articles = await client.query.get(Article).with_where(Article.word_count > 1000).do()
    """
    backup: resources.AsyncCheckedBackup[_KnownName]
    cluster: resources.AsyncCheckedCluster[_KnownName]
    schema: resources.AsyncCheckedSchema[_KnownName]
    batch: resources.AsyncCheckedBatch[_KnownName, _NameWithoutTenants, _ReferenceName, _Writes, _Deletes, _Updates]
    data_object: resources.AsyncCheckedDataObject[
        _KnownName, _NameWithoutTenants, _ReferenceName, _Writes, _AsyncObjects[None], _AsyncObjects[tables.WithPages],
        _AsyncIterations, _AsyncExports,
    ]
    query: resources.AsyncCheckedQuery[
        queries.TenantMissing, _AsyncGets[queries.TenantMissing], _AsyncAggregates[queries.TenantMissing],
        _Selections[queries.TenantMissing],
    ]
    rest: _AsyncRest_
    def __with_tenant__(self) -> AsyncTenantClient[_AsyncRestT_co_]: ...
    def __without_tenant__(self) -> AsyncTypedClient[_AsyncRestT_co_]: ...

class AsyncTenantClient(AsyncTypedClient[_AsyncRestT_co_]):
    """The result of `client.with_options(tenant=...)`, for annotations.

    For a generated module `library` with the multi-tenant class `Note`::

        acme: library.AsyncTenantClient = client.with_options(tenant="acme")
        notes = await acme.query.get(Note).do()
    """
    batch: resources.AsyncReadyBatch[_KnownName, _NameWithoutTenants, _ReferenceName, _Writes, _Deletes, _Updates]
    data_object: resources.AsyncReadyDataObject[
        _KnownName, _NameWithoutTenants, _ReferenceName, _Writes, _AsyncObjects[None], _AsyncObjects[tables.WithPages],
        _AsyncIterations, _AsyncExports,
    ]
    query: resources.AsyncCheckedQuery[
        queries.Ready, _AsyncGets[queries.Ready], _AsyncAggregates[queries.Ready], _Selections[queries.Ready],
    ]
