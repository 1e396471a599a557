# Made by `weaviate-codegen classes`. Not to be edited: run it again instead.
# Schema: 56df906df75eff21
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

class ArticleDetailsPrinter(wv.Nested):
    """The value of Article.details.printer."""

    city: wv.Text = ...

class ArticleDetails(wv.Nested):
    """The value of Article.details."""

    pages: wv.Int = ...
    printer: wv.Object[ArticleDetailsPrinter] = ...

class ArticleEditions(wv.Nested):
    """The value of Article.editions."""

    note: wv.Text = ...
    year: wv.Int = ...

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

class _ArticleEditionsNestedProperty(wv.ObjectList[ArticleEditions]):
    """The property Article.editions."""

    if typing.TYPE_CHECKING:

        @typing.overload
        def __get__(self, instance: None, owner: type[wv.R], /) -> _ArticleEditionsNestedPath[wv.R]: ...
        @typing.overload
        def __get__(self, instance: wv.Behind[wv.R], owner: object, /) -> _ArticleEditionsNestedPath[wv.R]: ...
        @typing.overload
        def __get__(self, instance: object, owner: object, /) -> list[ArticleEditions] | None: ...

class _ArticleProperties(wv.Properties):
    additional = wv.LenientAdditional[typing.Literal["body", "title"]]()
    counts: wv.IntList = ...
    cover: wv.Blob = ...
    dates: wv.DateList = ...
    details: _ArticleDetailsNestedProperty = ...
    editions: _ArticleEditionsNestedProperty = ...
    flags: wv.BooleanList = ...
    has_authors: wv.Reference[Author] = ...
    """Who wrote it."""
    in_print: wv.Boolean = ...
    isbn: wv.Text = ...
    key: wv.Uuid = ...
    keys: wv.UuidList = ...
    phone: wv.Phone = ...
    place: wv.Geo = ...
    published: wv.Date = ...
    rating: wv.Number = ...
    ratings: wv.NumberList = ...
    related: wv.Reference[Author | Shelf] = ...
    subtitle: wv.Text = ...
    tags: wv.TextList = ...
    title: wv.Text = ...
    """The "title\""""
    word_count: wv.Int = ...

class Article(_ArticleProperties, wv.Model):
    """A written work."""

    __collection__ = "Article"
    additional = wv.LenientAdditional[typing.Literal["body", "title"]]()
    __vectors__ = ("body", "title")
    uuid: wv.ObjectUuid = ...

    @classmethod
    def __checks__(cls) -> _Article_ClassChecks: ...

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Article, typing.Literal["body", "title"]]:
        ...

    @classmethod
    def behind(cls, step: wv.Step[wv.R, Article], /) -> _ArticlePath[wv.R]:
        """The properties of Article behind a reference."""
        ...

class _ArticlePath(_ArticleProperties, wv.Path[wv.R]):
    """The properties of Article behind a reference."""

class _AuthorProperties(wv.Properties):
    additional = wv.LenientAdditional[typing.Never]()
    born: wv.Date = ...
    name: wv.Text = ...

class Author(_AuthorProperties, wv.Model):
    """An object of Author."""

    __collection__ = "Author"
    additional = wv.LenientAdditional[typing.Never]()
    uuid: wv.ObjectUuid = ...

    @classmethod
    def __checks__(cls) -> _Author_ClassChecks: ...

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Author, typing.Never]:
        ...

    @classmethod
    def behind(cls, step: wv.Step[wv.R, Author], /) -> _AuthorPath[wv.R]:
        """The properties of Author behind a reference."""
        ...

class _AuthorPath(_AuthorProperties, wv.Path[wv.R]):
    """The properties of Author behind a reference."""

class _NoteProperties(wv.Properties):
    additional = wv.LenientAdditional[typing.Never]()
    text: wv.Text = ...

class Note(_NoteProperties, wv.Model):
    """An object of Note."""

    __collection__ = "Note"
    additional = wv.LenientAdditional[typing.Never]()
    __multi_tenant__ = True
    uuid: wv.ObjectUuid = ...

    @classmethod
    def __checks__(cls) -> _Note_ClassChecks: ...

    @classmethod
    def __tenant__(cls) -> str: ...

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Note, typing.Never]:
        ...

    @classmethod
    def behind(cls, step: wv.Step[wv.R, Note], /) -> _NotePath[wv.R]:
        """The properties of Note behind a reference."""
        ...

class _NotePath(_NoteProperties, wv.Path[wv.R]):
    """The properties of Note behind a reference."""

class _ShelfProperties(wv.Properties):
    additional = wv.LenientAdditional[typing.Never]()
    meters: wv.Number = ...
    place: wv.Text = ...

class Shelf(_ShelfProperties, wv.Model):
    """An object of Shelf."""

    __collection__ = "Shelf"
    additional = wv.LenientAdditional[typing.Never]()
    uuid: wv.ObjectUuid = ...

    @classmethod
    def __checks__(cls) -> _Shelf_ClassChecks: ...

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Shelf, typing.Never]:
        ...

    @classmethod
    def behind(cls, step: wv.Step[wv.R, Shelf], /) -> _ShelfPath[wv.R]:
        """The properties of Shelf behind a reference."""
        ...

class _ShelfPath(_ShelfProperties, wv.Path[wv.R]):
    """The properties of Shelf behind a reference."""

_State = _TypeVar_("_State", bound=queries.TenantMissing)
_AnyState = _TypeVar_("_AnyState", bound=queries.TenantMissing, default=typing.Any)
_Vector = _TypeVar_("_Vector", bound=str)
_Pages = _TypeVar_("_Pages")

_Article_TextEnds: typing.TypeAlias = typing.Literal["isbn", "key", "keys", "subtitle", "tags", "title"]
_Article_IntEnds: typing.TypeAlias = typing.Literal[
    "counts", "len(counts)", "len(dates)", "len(flags)", "hasAuthors", "len(isbn)", "len(keys)", "len(ratings)",
    "related", "len(subtitle)", "len(tags)", "len(title)", "wordCount",
]
_Article_NumberEnds: typing.TypeAlias = typing.Literal["rating", "ratings"]
_Article_DateEnds: typing.TypeAlias = typing.Literal["dates", "published"]
_Article_BooleanEnds: typing.TypeAlias = typing.Literal["flags", "inPrint"]
_Article_GeoEnds: typing.TypeAlias = typing.Literal["place"]
_Article_NullEnds: typing.TypeAlias = typing.Literal[
    "counts", "dates", "flags", "hasAuthors", "inPrint", "isbn", "key", "keys", "place", "published", "rating",
    "ratings", "related", "subtitle", "tags", "title", "wordCount",
]
_Article_Vectors = _TypedDict_("_Article_Vectors", {"body": list[float], "title": list[float]})
_ArticleDetailsPrinter_Data = _TypedDict_("_ArticleDetailsPrinter_Data", {"city": str | None}, total=False)
_ArticleDetails_Data = _TypedDict_(
    "_ArticleDetails_Data", {"pages": int | None, "printer": _ArticleDetailsPrinter_Data | None}, total=False,
)
_ArticleEditions_Data = _TypedDict_("_ArticleEditions_Data", {"note": str | None, "year": int | None}, total=False)
_ArticleDetailsPrinter_Input = _TypedDict_(
    "_ArticleDetailsPrinter_Input", {"city": _ReadOnly_[str | None]}, total=False,
)
_ArticleDetails_Input = _TypedDict_(
    "_ArticleDetails_Input",
    {"pages": _ReadOnly_[int | None], "printer": _ReadOnly_[_ArticleDetailsPrinter_Input | None]}, total=False,
)
_ArticleEditions_Input = _TypedDict_(
    "_ArticleEditions_Input", {"note": _ReadOnly_[str | None], "year": _ReadOnly_[int | None]}, total=False,
)
_ArticleDetailsPrinter_Row = _TypedDict_("_ArticleDetailsPrinter_Row", {"city": str | None})
_ArticleDetails_Row = _TypedDict_(
    "_ArticleDetails_Row", {"pages": int | None, "printer": _ArticleDetailsPrinter_Row | None},
)
_ArticleEditions_Row = _TypedDict_("_ArticleEditions_Row", {"note": str | None, "year": int | None})
_ArticleDetailsPrinter_Stored = _TypedDict_("_ArticleDetailsPrinter_Stored", {"city": str})
_ArticleDetails_Stored = _TypedDict_("_ArticleDetails_Stored", {"pages": int, "printer": _ArticleDetailsPrinter_Stored})
_ArticleEditions_Stored = _TypedDict_("_ArticleEditions_Stored", {"note": str, "year": int})

_Author_TextEnds: typing.TypeAlias = typing.Literal["name"]
_Author_IntEnds: typing.TypeAlias = typing.Literal["len(name)"]
_Author_DateEnds: typing.TypeAlias = typing.Literal["born"]
_Author_NullEnds: typing.TypeAlias = typing.Literal["born", "name"]
_Author_Vectors = _TypedDict_("_Author_Vectors", {})
_Author_Linked = _TypedDict_(
    "_Author_Linked",
    {"born": str | None, "name": str | None, "_additional": _api_.Additional[_Author_Vectors], "__typename": str},
)

_Note_TextEnds: typing.TypeAlias = typing.Literal["text"]
_Note_IntEnds: typing.TypeAlias = typing.Literal["len(text)"]
_Note_NullEnds: typing.TypeAlias = typing.Literal["text"]
_Note_Vectors = _TypedDict_("_Note_Vectors", {})

_Shelf_TextEnds: typing.TypeAlias = typing.Literal["place"]
_Shelf_IntEnds: typing.TypeAlias = typing.Literal["len(place)"]
_Shelf_NumberEnds: typing.TypeAlias = typing.Literal["meters"]
_Shelf_NullEnds: typing.TypeAlias = typing.Literal["meters", "place"]
_Shelf_Vectors = _TypedDict_("_Shelf_Vectors", {})

ArticleProperty: typing.TypeAlias = typing.Literal[
    "counts", "cover", "dates", "flags", "inPrint", "isbn", "key", "keys", "published", "rating", "ratings", "subtitle",
    "tags", "title", "wordCount",
]
_Article_Names: typing.TypeAlias = typing.Literal[
    "counts", "cover", "dates", "details", "editions", "flags", "hasAuthors", "inPrint", "isbn", "key", "keys", "phone",
    "place", "published", "rating", "ratings", "related", "subtitle", "tags", "title", "wordCount",
]
_Article_Texts: typing.TypeAlias = typing.Literal["isbn", "subtitle", "tags", "title"]
_Article_Keywords: typing.TypeAlias = typing.Literal[
    "isbn", "subtitle", "tags", "title", "isbn^2", "isbn^3", "isbn^4", "isbn^5", "isbn^10", "subtitle^2", "subtitle^3",
    "subtitle^4", "subtitle^5", "subtitle^10", "tags^2", "tags^3", "tags^4", "tags^5", "tags^10", "title^2", "title^3",
    "title^4", "title^5", "title^10",
]
ArticleNearImage: typing.TypeAlias = _api_.NearImage[typing.Literal["body", "title"]]
ArticleNearObject: typing.TypeAlias = _api_.NearObject[typing.Literal["body", "title"]]
ArticleNearText: typing.TypeAlias = _api_.NearText[typing.Literal["body", "title"]]
ArticleNearVector: typing.TypeAlias = _api_.NearVector[typing.Literal["body", "title"]]
_Article_Steps: typing.TypeAlias = typing.Literal["hasAuthors", "Author", "related", "Shelf"]
_Article_NullPaths: typing.TypeAlias = _Article_NullEnds | _Author_NullEnds | _Shelf_NullEnds | _Article_Steps
_Article_TextPaths: typing.TypeAlias = (
    _Article_TextEnds | _Author_TextEnds | _Shelf_TextEnds
    | typing.Literal["id", "_id", "_creationTimeUnix", "_lastUpdateTimeUnix"] | _Article_Steps
)
_Article_IntPaths: typing.TypeAlias = _Article_IntEnds | _Author_IntEnds | _Shelf_IntEnds | _Article_Steps
_Article_NumberPaths: typing.TypeAlias = _Article_NumberEnds | _Shelf_NumberEnds | _Article_Steps
_Article_DatePaths: typing.TypeAlias = (
    _Article_DateEnds | _Author_DateEnds | typing.Literal["_creationTimeUnix", "_lastUpdateTimeUnix"] | _Article_Steps
)
_Article_BooleanPaths: typing.TypeAlias = _Article_BooleanEnds | _Article_Steps
_Article_GeoPaths: typing.TypeAlias = _Article_GeoEnds | _Article_Steps
class ArticleSort(_api_.Sort[_Article_Names]): ...
class _Article_TextListFilter(_api_.TextListFilter[_Article_TextPaths]): ...
class _Article_IntListFilter(_api_.IntListFilter[_Article_IntPaths]): ...
class _Article_NumberListFilter(_api_.NumberListFilter[_Article_NumberPaths]): ...
class _Article_DateListFilter(_api_.DateListFilter[_Article_DatePaths]): ...
class _Article_BooleanListFilter(_api_.BooleanListFilter[_Article_BooleanPaths]): ...
class _Article_NullFilter(_api_.NullFilter[_Article_NullPaths]): ...
_Article_Comparison: typing.TypeAlias = (
    _api_.TextFilter[_Article_TextPaths] | _api_.StringFilter[_Article_TextPaths] | _Article_TextListFilter
    | _api_.IntFilter[_Article_IntPaths] | _Article_IntListFilter | _api_.NumberFilter[_Article_NumberPaths]
    | _Article_NumberListFilter | _api_.DateFilter[_Article_DatePaths] | _Article_DateListFilter
    | _api_.BooleanFilter[_Article_BooleanPaths] | _Article_BooleanListFilter | _api_.GeoFilter[_Article_GeoPaths]
    | _Article_NullFilter
)

AuthorProperty: typing.TypeAlias = typing.Literal["born", "name"]
_Author_Names: typing.TypeAlias = typing.Literal["born", "name"]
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
class AuthorSort(_api_.Sort[_Author_Names]): ...
class _Author_TextListFilter(_api_.TextListFilter[_Author_TextPaths]): ...
class _Author_IntListFilter(_api_.IntListFilter[_Author_IntPaths]): ...
class _Author_DateListFilter(_api_.DateListFilter[_Author_DatePaths]): ...
class _Author_NullFilter(_api_.NullFilter[_Author_NullPaths]): ...
_Author_Comparison: typing.TypeAlias = (
    _api_.TextFilter[_Author_TextPaths] | _api_.StringFilter[_Author_TextPaths] | _Author_TextListFilter
    | _api_.IntFilter[_Author_IntPaths] | _Author_IntListFilter | _api_.DateFilter[_Author_DatePaths]
    | _Author_DateListFilter | _Author_NullFilter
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

ShelfProperty: typing.TypeAlias = typing.Literal["meters", "place"]
_Shelf_Names: typing.TypeAlias = typing.Literal["meters", "place"]
_Shelf_Texts: typing.TypeAlias = typing.Literal["place"]
_Shelf_Keywords: typing.TypeAlias = typing.Literal["place", "place^2", "place^3", "place^4", "place^5", "place^10"]
ShelfNearImage: typing.TypeAlias = _api_.NearImage[typing.Never]
ShelfNearObject: typing.TypeAlias = _api_.NearObject[typing.Never]
ShelfNearText: typing.TypeAlias = _api_.NearText[typing.Never]
ShelfNearVector: typing.TypeAlias = _api_.NearVector[typing.Never]
_Shelf_Steps: typing.TypeAlias = typing.Never
_Shelf_NullPaths: typing.TypeAlias = _Shelf_NullEnds
_Shelf_TextPaths: typing.TypeAlias = (
    _Shelf_TextEnds | typing.Literal["id", "_id", "_creationTimeUnix", "_lastUpdateTimeUnix"]
)
_Shelf_IntPaths: typing.TypeAlias = _Shelf_IntEnds
_Shelf_NumberPaths: typing.TypeAlias = _Shelf_NumberEnds
_Shelf_DatePaths: typing.TypeAlias = typing.Literal["_creationTimeUnix", "_lastUpdateTimeUnix"]
class ShelfSort(_api_.Sort[_Shelf_Names]): ...
class _Shelf_TextListFilter(_api_.TextListFilter[_Shelf_TextPaths]): ...
class _Shelf_IntListFilter(_api_.IntListFilter[_Shelf_IntPaths]): ...
class _Shelf_NumberListFilter(_api_.NumberListFilter[_Shelf_NumberPaths]): ...
class _Shelf_DateListFilter(_api_.DateListFilter[_Shelf_DatePaths]): ...
class _Shelf_NullFilter(_api_.NullFilter[_Shelf_NullPaths]): ...
_Shelf_Comparison: typing.TypeAlias = (
    _api_.TextFilter[_Shelf_TextPaths] | _api_.StringFilter[_Shelf_TextPaths] | _Shelf_TextListFilter
    | _api_.IntFilter[_Shelf_IntPaths] | _Shelf_IntListFilter | _api_.NumberFilter[_Shelf_NumberPaths]
    | _Shelf_NumberListFilter | _api_.DateFilter[_Shelf_DatePaths] | _Shelf_DateListFilter | _Shelf_NullFilter
)

if checker.MYPY:
    if not checker.TYPE_CHECKING_WITH_PYREFLY:
        class _Article_Operands(_api_.Combined[_Article_Comparison]): ...
        class _Article_Filter(dicts.Unfit): ...

        class _Author_Operands(_api_.Combined[_Author_Comparison]): ...
        class _Author_Filter(dicts.Unfit): ...

        class _Note_Operands(_api_.Combined[_Note_Comparison]): ...
        class _Note_Filter(dicts.Unfit): ...

        class _Shelf_Operands(_api_.Combined[_Shelf_Comparison]): ...
        class _Shelf_Filter(dicts.Unfit): ...

else:
    class _Article_Operands(_api_.Operands):
        operands: _Sequence_[ArticleWhere | dicts.Untyped]
    _Article_Paths: typing.TypeAlias = (
        _Article_NullPaths | _Article_TextPaths | _Article_IntPaths | _Article_NumberPaths | _Article_DatePaths
        | _Article_BooleanPaths | _Article_GeoPaths
    )
    class _Article_AnyFilter(_api_.AnyFilter, total=False):
        path: list[_Article_Paths]
        operands: list[_Article_AnyFilter]
    class _Article_Filter(_Article_AnyFilter, dicts.Unfit): ...

    class _Author_Operands(_api_.Operands):
        operands: _Sequence_[AuthorWhere | dicts.Untyped]
    _Author_Paths: typing.TypeAlias = _Author_NullPaths | _Author_TextPaths | _Author_IntPaths | _Author_DatePaths
    class _Author_AnyFilter(_api_.AnyFilter, total=False):
        path: list[_Author_Paths]
        operands: list[_Author_AnyFilter]
    class _Author_Filter(_Author_AnyFilter, dicts.Unfit): ...

    class _Note_Operands(_api_.Operands):
        operands: _Sequence_[NoteWhere | dicts.Untyped]
    _Note_Paths: typing.TypeAlias = _Note_NullPaths | _Note_TextPaths | _Note_IntPaths | _Note_DatePaths
    class _Note_AnyFilter(_api_.AnyFilter, total=False):
        path: list[_Note_Paths]
        operands: list[_Note_AnyFilter]
    class _Note_Filter(_Note_AnyFilter, dicts.Unfit): ...

    class _Shelf_Operands(_api_.Operands):
        operands: _Sequence_[ShelfWhere | dicts.Untyped]
    _Shelf_Paths: typing.TypeAlias = (
        _Shelf_NullPaths | _Shelf_TextPaths | _Shelf_IntPaths | _Shelf_NumberPaths | _Shelf_DatePaths
    )
    class _Shelf_AnyFilter(_api_.AnyFilter, total=False):
        path: list[_Shelf_Paths]
        operands: list[_Shelf_AnyFilter]
    class _Shelf_Filter(_Shelf_AnyFilter, dicts.Unfit): ...

_AnyWhere: typing.TypeAlias = (
    _api_.TextFilter[str] | _api_.StringFilter[str] | _api_.TextListFilter[str] | _api_.IntFilter[str]
    | _api_.IntListFilter[str] | _api_.NumberFilter[str] | _api_.NumberListFilter[str] | _api_.DateFilter[str]
    | _api_.DateListFilter[str] | _api_.BooleanFilter[str] | _api_.BooleanListFilter[str] | _api_.GeoFilter[str]
    | _api_.NullFilter[str] | dicts.AnyOperands | dicts.ComputedFilter
)
class _LenientArguments(_api_.Arguments[str], typing.Generic[_Vector]):
    vector_name: _Vector

ArticleData = _TypedDict_(
    "ArticleData",
    {
        "counts": _Sequence_[int] | None,
        "cover": str | None,
        "dates": _SequenceNotStr_[str | datetime.date] | None,
        "details": _ArticleDetails_Data | None,
        "editions": _Sequence_[_ArticleEditions_Data] | None,
        "flags": _Sequence_[bool] | None,
        "hasAuthors": _Sequence_[dicts.Beacon | dict[str, str]] | None,
        "inPrint": bool | None,
        "isbn": str | None,
        "key": _UUID_ | None,
        "keys": _SequenceNotStr_[_UUID_] | None,
        "phone": dicts.PhoneInput | dicts.PhoneNumber | wv.PhoneNumber | None,
        "place": dicts.GeoCoordinates | wv.GeoCoordinates | None,
        "published": str | datetime.date | None,
        "rating": float | None,
        "ratings": _Sequence_[float] | None,
        "related": _Sequence_[dicts.Beacon | dict[str, str]] | None,
        "subtitle": str | None,
        "tags": _SequenceNotStr_[str] | None,
        "title": str | None,
        "wordCount": int | None,
    },
    total=False,
)
_Article_Input = _TypedDict_(
    "_Article_Input",
    {
        "counts": _ReadOnly_[_Sequence_[int] | None],
        "cover": _ReadOnly_[str | None],
        "dates": _ReadOnly_[_SequenceNotStr_[str | datetime.date] | None],
        "details": _ReadOnly_[_ArticleDetails_Input | None],
        "editions": _ReadOnly_[_Sequence_[_ArticleEditions_Input] | None],
        "flags": _ReadOnly_[_Sequence_[bool] | None],
        "hasAuthors": _ReadOnly_[_Sequence_[dicts.Beacon | dict[str, str]] | None],
        "inPrint": _ReadOnly_[bool | None],
        "isbn": _ReadOnly_[str | None],
        "key": _ReadOnly_[_UUID_ | None],
        "keys": _ReadOnly_[_SequenceNotStr_[_UUID_] | None],
        "phone": _ReadOnly_[dicts.PhoneInput | dicts.PhoneNumber | wv.PhoneNumber | None],
        "place": _ReadOnly_[dicts.GeoCoordinates | wv.GeoCoordinates | None],
        "published": _ReadOnly_[str | datetime.date | None],
        "rating": _ReadOnly_[float | None],
        "ratings": _ReadOnly_[_Sequence_[float] | None],
        "related": _ReadOnly_[_Sequence_[dicts.Beacon | dict[str, str]] | None],
        "subtitle": _ReadOnly_[str | None],
        "tags": _ReadOnly_[_SequenceNotStr_[str] | None],
        "title": _ReadOnly_[str | None],
        "wordCount": _ReadOnly_[int | None],
    },
    total=False,
)
ArticleRow = _TypedDict_(
    "ArticleRow",
    {
        "counts": list[int] | None,
        "cover": str | None,
        "dates": list[str] | None,
        "details": _ArticleDetails_Row | None,
        "editions": list[_ArticleEditions_Row] | None,
        "flags": list[bool] | None,
        "hasAuthors": list[_Author_Linked] | None,
        "inPrint": bool | None,
        "isbn": str | None,
        "key": str | None,
        "keys": list[str] | None,
        "phone": dicts.PhoneNumber | None,
        "place": dicts.GeoCoordinates | None,
        "published": str | None,
        "rating": float | None,
        "ratings": list[float] | None,
        "related": list[dict[str, typing.Any]] | None,
        "subtitle": str | None,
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
        "counts": list[int],
        "cover": str,
        "dates": list[str],
        "details": _ArticleDetails_Stored,
        "editions": list[_ArticleEditions_Stored],
        "flags": list[bool],
        "hasAuthors": list[dicts.Beacon],
        "inPrint": bool,
        "isbn": str,
        "key": str,
        "keys": list[str],
        "phone": dicts.PhoneNumber,
        "place": dicts.GeoCoordinates,
        "published": str,
        "rating": float,
        "ratings": list[float],
        "related": list[dicts.Beacon],
        "subtitle": str,
        "tags": list[str],
        "title": str,
        "wordCount": int,
    },
)
_Article_Metrics = _TypedDict_(
    "_Article_Metrics",
    {
        "counts": _api_.NumberMetrics,
        "cover": dicts.Metrics,
        "dates": _api_.DateMetrics,
        "details": dicts.Metrics,
        "editions": dicts.Metrics,
        "flags": _api_.BooleanMetrics,
        "hasAuthors": _api_.ReferenceMetrics,
        "inPrint": _api_.BooleanMetrics,
        "isbn": _api_.TextMetrics,
        "key": dicts.Metrics,
        "keys": dicts.Metrics,
        "phone": dicts.Metrics,
        "place": dicts.Metrics,
        "published": _api_.DateMetrics,
        "rating": _api_.NumberMetrics,
        "ratings": _api_.NumberMetrics,
        "related": _api_.ReferenceMetrics,
        "subtitle": _api_.TextMetrics,
        "tags": _api_.TextMetrics,
        "title": _api_.TextMetrics,
        "wordCount": _api_.NumberMetrics,
        "meta": dicts.Count,
        "groupedBy": _api_.GroupedBy,
    },
)

AuthorData = _TypedDict_("AuthorData", {"born": str | datetime.date | None, "name": str | None}, total=False)
_Author_Input = _TypedDict_(
    "_Author_Input", {"born": _ReadOnly_[str | datetime.date | None], "name": _ReadOnly_[str | None]}, total=False,
)
AuthorRow = _TypedDict_(
    "AuthorRow",
    {"born": str | None, "name": str | None, "_additional": _api_.Additional[_Author_Vectors], "__typename": str},
)
_Author_Stored = _TypedDict_("_Author_Stored", {"born": str, "name": str})
_Author_Metrics = _TypedDict_(
    "_Author_Metrics",
    {"born": _api_.DateMetrics, "name": _api_.TextMetrics, "meta": dicts.Count, "groupedBy": _api_.GroupedBy},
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

ShelfData = _TypedDict_("ShelfData", {"meters": float | None, "place": str | None}, total=False)
_Shelf_Input = _TypedDict_(
    "_Shelf_Input", {"meters": _ReadOnly_[float | None], "place": _ReadOnly_[str | None]}, total=False,
)
ShelfRow = _TypedDict_(
    "ShelfRow",
    {"meters": float | None, "place": str | None, "_additional": _api_.Additional[_Shelf_Vectors], "__typename": str},
)
_Shelf_Stored = _TypedDict_("_Shelf_Stored", {"meters": float, "place": str})
_Shelf_Metrics = _TypedDict_(
    "_Shelf_Metrics",
    {"meters": _api_.NumberMetrics, "place": _api_.TextMetrics, "meta": dicts.Count, "groupedBy": _api_.GroupedBy},
)

ArticleWhere: typing.TypeAlias = _Article_Comparison | _Article_Operands | dicts.ComputedFilter
class _Article_Checks(
    checks.Checks[
        checks.LenientNames[
            ArticleWhere, _Article_Filter, _Article_Names, ArticleSort, _Article_Texts, _Article_Keywords,
        ],
        _api_.Arguments[typing.Literal["body", "title"]],
    ],
    typing.Protocol,
): ...
class _Article_ClassChecks(
    checks.Checks[
        checks.LenientClassNames[
            _AnyWhere, _Article_Filter, dicts.ByChecker[_Article_Names, str], ArticleSort, _Article_Texts,
            _Article_Keywords,
        ],
        _LenientArguments[typing.Literal["body", "title"]],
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
class _Author_Checks(
    checks.Checks[
        checks.LenientNames[AuthorWhere, _Author_Filter, _Author_Names, AuthorSort, _Author_Texts, _Author_Keywords],
        _api_.Arguments[typing.Never],
    ],
    typing.Protocol,
): ...
class _Author_ClassChecks(
    checks.Checks[
        checks.LenientClassNames[
            dicts.ByChecker[AuthorWhere | dicts.AnyOperands, _AnyWhere], _Author_Filter,
            dicts.ByChecker[_Author_Names, str], AuthorSort, _Author_Texts, _Author_Keywords,
        ],
        _LenientArguments[typing.Never],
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

NoteWhere: typing.TypeAlias = _Note_Comparison | _Note_Operands | dicts.ComputedFilter
class _Note_Checks(
    checks.Checks[
        checks.LenientNames[NoteWhere, _Note_Filter, _Note_Names, NoteSort, _Note_Texts, _Note_Keywords],
        _api_.Arguments[typing.Never],
    ],
    typing.Protocol,
): ...
class _Note_ClassChecks(
    checks.Checks[
        checks.LenientClassNames[
            dicts.ByChecker[NoteWhere | dicts.AnyOperands, _AnyWhere], _Note_Filter, dicts.ByChecker[_Note_Names, str],
            NoteSort, _Note_Texts, _Note_Keywords,
        ],
        _LenientArguments[typing.Never],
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

ShelfWhere: typing.TypeAlias = _Shelf_Comparison | _Shelf_Operands | dicts.ComputedFilter
class _Shelf_Checks(
    checks.Checks[
        checks.LenientNames[ShelfWhere, _Shelf_Filter, _Shelf_Names, ShelfSort, _Shelf_Texts, _Shelf_Keywords],
        _api_.Arguments[typing.Never],
    ],
    typing.Protocol,
): ...
class _Shelf_ClassChecks(
    checks.Checks[
        checks.LenientClassNames[
            dicts.ByChecker[ShelfWhere | dicts.AnyOperands, _AnyWhere], _Shelf_Filter,
            dicts.ByChecker[_Shelf_Names, str], ShelfSort, _Shelf_Texts, _Shelf_Keywords,
        ],
        _LenientArguments[typing.Never],
    ],
    typing.Protocol,
): ...
ShelfGet: typing.TypeAlias = queries.GetByName[_AnyState, typing.Literal["Shelf"], ShelfRow, _Shelf_Checks]
AsyncShelfGet: typing.TypeAlias = queries.AsyncGetByName[_AnyState, typing.Literal["Shelf"], ShelfRow, _Shelf_Checks]
ShelfAggregate: typing.TypeAlias = queries.AggregateByName[
    _AnyState, typing.Literal["Shelf"], _Shelf_Metrics, _Shelf_Checks,
]
AsyncShelfAggregate: typing.TypeAlias = queries.AsyncAggregateByName[
    _AnyState, typing.Literal["Shelf"], _Shelf_Metrics, _Shelf_Checks,
]
_Shelf_Object: typing.TypeAlias = dicts.Stored[_Shelf_Stored, _Shelf_Vectors]

_KnownName: typing.TypeAlias = typing.Literal["Article", "Author", "Note", "Shelf"]
_KnownClass: typing.TypeAlias = _KnownName | type[wv.Model]
_MultiTenantName: typing.TypeAlias = typing.Literal["Note"]
_NameWithoutTenants: typing.TypeAlias = typing.Literal["Article", "Author", "Shelf"]
_ReferenceName: typing.TypeAlias = typing.Literal["hasAuthors", "related"]
_KnownVector: typing.TypeAlias = typing.Literal["", "body", "title"]
_KnownSelection: typing.TypeAlias = _Sequence_[
    typing.Literal[
        "counts", "cover", "dates", "flags", "inPrint", "isbn", "key", "keys", "published", "rating", "ratings",
        "subtitle", "tags", "title", "wordCount", "born", "name", "text", "meters", "place",
    ]
    | _LinkTo_
]
ClassDefinition: typing.TypeAlias = dicts.ClassDefinition[_KnownName]
PropertyDefinition: typing.TypeAlias = dicts.PropertyDefinition[_KnownName]
SchemaDefinition: typing.TypeAlias = dicts.SchemaDefinition[_KnownName]
verify: wv.Verifier
_ArticleDetailsPrinter_Known = _TypedDict_("_ArticleDetailsPrinter_Known", {"city": str | None}, total=False)
_ArticleDetails_Known = _TypedDict_(
    "_ArticleDetails_Known", {"pages": int | None, "printer": _ArticleDetailsPrinter_Known | None}, total=False,
)
_ArticleEditions_Known = _TypedDict_("_ArticleEditions_Known", {"note": str | None, "year": int | None}, total=False)
_KnownProperties = _TypedDict_(
    "_KnownProperties",
    {
        "counts": _ReadOnly_[_Sequence_[int] | None],
        "cover": _ReadOnly_[str | bytes | None],
        "dates": _ReadOnly_[_SequenceNotStr_[str | datetime.date] | None],
        "details": _ReadOnly_[_ArticleDetails_Known | None],
        "editions": _ReadOnly_[_Sequence_[_ArticleEditions_Known] | None],
        "flags": _ReadOnly_[_Sequence_[bool] | None],
        "hasAuthors": _ReadOnly_[_SequenceNotStr_[dicts.Target] | None],
        "has_authors": _ReadOnly_[_SequenceNotStr_[dicts.Target] | None],
        "inPrint": _ReadOnly_[bool | None],
        "in_print": _ReadOnly_[bool | None],
        "isbn": _ReadOnly_[str | None],
        "key": _ReadOnly_[_UUID_ | None],
        "keys": _ReadOnly_[_SequenceNotStr_[_UUID_] | None],
        "phone": _ReadOnly_[dicts.PhoneInput | dicts.PhoneNumber | wv.PhoneNumber | None],
        "place": _ReadOnly_[dicts.GeoCoordinates | wv.GeoCoordinates | None | str | None],
        "published": _ReadOnly_[str | datetime.date | None],
        "rating": _ReadOnly_[dicts.Number | None],
        "ratings": _ReadOnly_[_Sequence_[dicts.Number] | None],
        "related": _ReadOnly_[_SequenceNotStr_[dicts.Target] | None],
        "subtitle": _ReadOnly_[str | None],
        "tags": _ReadOnly_[_SequenceNotStr_[str] | None],
        "title": _ReadOnly_[str | None],
        "wordCount": _ReadOnly_[int | None],
        "word_count": _ReadOnly_[int | None],
        "born": _ReadOnly_[str | datetime.date | None],
        "name": _ReadOnly_[str | None],
        "text": _ReadOnly_[str | None],
        "meters": _ReadOnly_[dicts.Number | None],
    },
    total=False,
)

_ClassAndProperties = _TypeVar_(
    "_ClassAndProperties", typing.Literal["Article"] | ArticleProperty, typing.Literal["Author"] | AuthorProperty,
    typing.Literal["Note"] | NoteProperty, typing.Literal["Shelf"] | ShelfProperty, bytes, int,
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
        self, class_name: typing.Literal["Note"], properties: checker.NameSelection[NoteProperty | dicts.Selected],
        **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Shelf"], properties: checker.NameSelection[ShelfProperty | dicts.Selected],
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
        self, class_name: typing.Literal["Note"], *properties: *tuple[NoteProperty | dicts.Selected], **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], *, properties: NoteProperty | dicts.Selected, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Shelf"], *properties: *tuple[ShelfProperty | dicts.Selected],
        **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Shelf"], *, properties: ShelfProperty | dicts.Selected, **options: _Any_,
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
        vector: dicts.Vectors[typing.Literal["body", "title"]] | None = ..., *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, data_object: _Author_Input, class_name: typing.Literal["Author"], uuid: _Any_ = ...,
        vector: dicts.Vectors[typing.Literal[""]] | None = ..., *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, data_object: _Note_Input, class_name: typing.Literal["Note"], uuid: _Any_ = ...,
        vector: dicts.Vectors[typing.Literal[""]] | None = ..., *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, data_object: _Shelf_Input, class_name: typing.Literal["Shelf"], uuid: _Any_ = ...,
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
        self, class_name: typing.Literal["Note"], where: NoteWhere, *args: _Any_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Shelf"], where: ShelfWhere, *args: _Any_, **options: _Any_,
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
        self, class_name: typing.Literal["Note"], *args: _Any_, where: NoteWhere | None = ..., **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Shelf"], *args: _Any_, where: ShelfWhere | None = ..., **options: _Any_,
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
        self, class_name: typing.Literal["Note"], properties: checker.WrittenNames[NoteProperty] = ...,
        **options: _Any_,
    ) -> NoteGet[_State]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Shelf"], properties: checker.WrittenNames[ShelfProperty] = ...,
        **options: _Any_,
    ) -> ShelfGet[queries.Ready]: ...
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
    def __call__(self, class_name: typing.Literal["Note"], **options: _Any_) -> NoteAggregate[_State]: ...
    @_overload_
    def __call__(self, class_name: typing.Literal["Shelf"], **options: _Any_) -> ShelfAggregate[queries.Ready]: ...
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
        class_name: typing.Literal["Note"] = ..., *args: _Any_, **options: _Any_,
    ) -> _Note_Object | None: ...
    @_overload_
    def __call__(
        self: _Objects[tables.WithPages], uuid: None = ..., additional_properties: _Any_ = ...,
        with_vector: _Any_ = ..., class_name: typing.Literal["Note"] = ..., *args: _Any_, **options: _Any_,
    ) -> dicts.Page[_Note_Object] | None: ...
    @_overload_
    def __call__(
        self, uuid: _UUID_, additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
        class_name: typing.Literal["Shelf"] = ..., *args: _Any_, **options: _Any_,
    ) -> _Shelf_Object | None: ...
    @_overload_
    def __call__(
        self: _Objects[tables.WithPages], uuid: None = ..., additional_properties: _Any_ = ...,
        with_vector: _Any_ = ..., class_name: typing.Literal["Shelf"] = ..., *args: _Any_, **options: _Any_,
    ) -> dicts.Page[_Shelf_Object] | None: ...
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
        self, class_name: typing.Literal["Note"], *, where: NoteWhere | None = ...,
        properties: _Sequence_[_Note_Names] | None = ..., **options: _Any_,
    ) -> tables.Iterator[_Note_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Shelf"], *, where: ShelfWhere | None = ...,
        properties: _Sequence_[_Shelf_Names] | None = ..., **options: _Any_,
    ) -> tables.Iterator[_Shelf_Object]: ...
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
        properties: _Sequence_[_Article_Names] | None = ...,
        vectors: bool | _Sequence_[typing.Literal["body", "title"]] = ..., **options: _Any_,
    ) -> tables.Export[_Article_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Author"], *, where: AuthorWhere | None = ...,
        properties: _Sequence_[_Author_Names] | None = ..., vectors: bool | _Sequence_[typing.Never] = ...,
        **options: _Any_,
    ) -> tables.Export[_Author_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], *, where: NoteWhere | None = ...,
        properties: _Sequence_[_Note_Names] | None = ..., vectors: bool | _Sequence_[typing.Never] = ...,
        **options: _Any_,
    ) -> tables.Export[_Note_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Shelf"], *, where: ShelfWhere | None = ...,
        properties: _Sequence_[_Shelf_Names] | None = ..., vectors: bool | _Sequence_[typing.Never] = ...,
        **options: _Any_,
    ) -> tables.Export[_Shelf_Object]: ...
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
        self, class_name: typing.Literal["Note"], properties: checker.WrittenNames[NoteProperty] = ...,
        **options: _Any_,
    ) -> AsyncNoteGet[_State]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Shelf"], properties: checker.WrittenNames[ShelfProperty] = ...,
        **options: _Any_,
    ) -> AsyncShelfGet[queries.Ready]: ...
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
    def __call__(self, class_name: typing.Literal["Note"], **options: _Any_) -> AsyncNoteAggregate[_State]: ...
    @_overload_
    def __call__(self, class_name: typing.Literal["Shelf"], **options: _Any_) -> AsyncShelfAggregate[queries.Ready]: ...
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
        class_name: typing.Literal["Note"] = ..., *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[_Note_Object | None]: ...
    @_overload_
    def __call__(
        self: _AsyncObjects[tables.WithPages], uuid: None = ..., additional_properties: _Any_ = ...,
        with_vector: _Any_ = ..., class_name: typing.Literal["Note"] = ..., *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[dicts.Page[_Note_Object] | None]: ...
    @_overload_
    def __call__(
        self, uuid: _UUID_, additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
        class_name: typing.Literal["Shelf"] = ..., *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[_Shelf_Object | None]: ...
    @_overload_
    def __call__(
        self: _AsyncObjects[tables.WithPages], uuid: None = ..., additional_properties: _Any_ = ...,
        with_vector: _Any_ = ..., class_name: typing.Literal["Shelf"] = ..., *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[dicts.Page[_Shelf_Object] | None]: ...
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
        self, class_name: typing.Literal["Note"], *, where: NoteWhere | None = ...,
        properties: _Sequence_[_Note_Names] | None = ..., **options: _Any_,
    ) -> tables.AsyncIterator[_Note_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Shelf"], *, where: ShelfWhere | None = ...,
        properties: _Sequence_[_Shelf_Names] | None = ..., **options: _Any_,
    ) -> tables.AsyncIterator[_Shelf_Object]: ...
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
        properties: _Sequence_[_Article_Names] | None = ...,
        vectors: bool | _Sequence_[typing.Literal["body", "title"]] = ..., **options: _Any_,
    ) -> tables.AsyncExport[_Article_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Author"], *, where: AuthorWhere | None = ...,
        properties: _Sequence_[_Author_Names] | None = ..., vectors: bool | _Sequence_[typing.Never] = ...,
        **options: _Any_,
    ) -> tables.AsyncExport[_Author_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], *, where: NoteWhere | None = ...,
        properties: _Sequence_[_Note_Names] | None = ..., vectors: bool | _Sequence_[typing.Never] = ...,
        **options: _Any_,
    ) -> tables.AsyncExport[_Note_Object]: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Shelf"], *, where: ShelfWhere | None = ...,
        properties: _Sequence_[_Shelf_Names] | None = ..., vectors: bool | _Sequence_[typing.Never] = ...,
        **options: _Any_,
    ) -> tables.AsyncExport[_Shelf_Object]: ...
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
