# Made by `weaviate-codegen classes`. Not to be edited: run it again instead.
# Schema: 5050305cc7e2e9e1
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

from typing_extensions import ReadOnly as _ReadOnly_, TypedDict as _TypedDict_, TypeVar as _TypeVar_

from weaviate import classes as wv
from weaviate.classes.client_types import UUID as _UUID_, LinkTo as _LinkTo_, SequenceNotStr as _SequenceNotStr_
from weaviate.classes.client_types import AsyncRestT_co as _AsyncRestT_co_, RestT_co as _RestT_co_
from weaviate.classes.client_types import COMPUTED as _COMPUTED_, Computed as _Computed_, Unlisted as _Unlisted_
from weaviate.classes.client_types import NoResult as _NoResult_
from weaviate.classes.client_types import checker, checks, dicts, queries, resources, tables
from weaviate.classes.client_types import arguments as _api_
from weaviate.classes.client_types import AsyncRest as _AsyncRest_, Rest as _Rest_

class _NoteProperties(wv.Properties):
    additional = wv.strict.Additional["Note", typing.Literal["meaning"]]()
    body: wv.strict.Words[typing.Literal["Note.body"], _NoteProperties] = ...
    digest: wv.strict.Words[typing.Literal["Note.digest"], _NoteProperties] = ...
    """A hash of the note's row in that file."""
    source: wv.strict.Words[typing.Literal["Note.source"], _NoteProperties] = ...
    """The key of the note in the customer's file."""
    tags: wv.strict.TextList[typing.Literal["Note.tags"], _NoteProperties] = ...
    title: wv.strict.Words[typing.Literal["Note.title"], _NoteProperties] = ...

class Note(_NoteProperties, wv.strict.Model[wv.strict.Selected, wv.strict.Search]):
    """A note of one customer."""

    __collection__ = "Note"
    additional = wv.strict.Additional["Note", typing.Literal["meaning"]]()
    __multi_tenant__ = True
    __vectors__ = ("meaning",)
    uuid: wv.ObjectUuid = ...

    @classmethod
    def __checks__(cls) -> _Note_Checks: ...

    @classmethod
    def __tenant__(cls) -> str: ...

    @classmethod
    def __vector_names__(cls) -> wv.VectorNames[Note, typing.Literal["meaning"]]:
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

_Note_TextEnds: typing.TypeAlias = typing.Literal["body", "digest", "source", "tags", "title"]
_Note_IntEnds: typing.TypeAlias = typing.Literal["len(body)", "len(digest)", "len(source)", "len(tags)", "len(title)"]
_Note_NullEnds: typing.TypeAlias = typing.Literal["body", "digest", "source", "tags", "title"]
_Note_Vectors = _TypedDict_("_Note_Vectors", {"meaning": list[float]})

NoteProperty: typing.TypeAlias = typing.Literal["body", "digest", "source", "tags", "title"]
_Note_Names: typing.TypeAlias = typing.Literal["body", "digest", "source", "tags", "title"]
_Note_Texts: typing.TypeAlias = typing.Literal["body", "digest", "source", "tags", "title"]
_Note_Keywords: typing.TypeAlias = typing.Literal[
    "body", "digest", "source", "tags", "title", "body^2", "body^3", "body^4", "body^5", "body^10", "digest^2",
    "digest^3", "digest^4", "digest^5", "digest^10", "source^2", "source^3", "source^4", "source^5", "source^10",
    "tags^2", "tags^3", "tags^4", "tags^5", "tags^10", "title^2", "title^3", "title^4", "title^5", "title^10",
]
NoteNearImage: typing.TypeAlias = _api_.NearImage[typing.Literal["meaning"]]
NoteNearObject: typing.TypeAlias = _api_.NearObject[typing.Literal["meaning"]]
NoteNearText: typing.TypeAlias = _api_.NearText[typing.Literal["meaning"]]
NoteNearVector: typing.TypeAlias = _api_.NearVector[typing.Literal["meaning"]]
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
        class _Note_Operands(_api_.Combined[_Note_Comparison]): ...
        class _Note_Filter(dicts.Unfit): ...

else:
    class _Note_Operands(_api_.Operands):
        operands: _Sequence_[NoteWhere | dicts.Untyped]
    _Note_Paths: typing.TypeAlias = _Note_NullPaths | _Note_TextPaths | _Note_IntPaths | _Note_DatePaths
    class _Note_AnyFilter(_api_.AnyFilter, total=False):
        path: list[_Note_Paths]
        operands: list[_Note_AnyFilter]
    class _Note_Filter(_Note_AnyFilter, dicts.Unfit): ...

NoteData = _TypedDict_(
    "NoteData",
    {
        "body": str | None,
        "digest": str | None,
        "source": str | None,
        "tags": _SequenceNotStr_[str] | None,
        "title": str | None,
    },
    total=False,
)
_Note_Input = _TypedDict_(
    "_Note_Input",
    {
        "body": _ReadOnly_[str | None],
        "digest": _ReadOnly_[str | None],
        "source": _ReadOnly_[str | None],
        "tags": _ReadOnly_[_SequenceNotStr_[str] | None],
        "title": _ReadOnly_[str | None],
    },
    total=False,
)
NoteRow = _TypedDict_(
    "NoteRow",
    {
        "body": str | None,
        "digest": str | None,
        "source": str | None,
        "tags": list[str] | None,
        "title": str | None,
        "_additional": _api_.Additional[_Note_Vectors],
        "__typename": str,
    },
)
_Note_Stored = _TypedDict_("_Note_Stored", {"body": str, "digest": str, "source": str, "tags": list[str], "title": str})
_Note_Metrics = _TypedDict_(
    "_Note_Metrics",
    {
        "body": _api_.TextMetrics,
        "digest": _api_.TextMetrics,
        "source": _api_.TextMetrics,
        "tags": _api_.TextMetrics,
        "title": _api_.TextMetrics,
        "meta": dicts.Count,
        "groupedBy": _api_.GroupedBy,
    },
)

NoteWhere: typing.TypeAlias = _Note_Comparison | _Note_Operands | dicts.ComputedFilter
class _Note_BoostCondition(dicts.BoostCondition[NoteWhere, _Note_Names]): ...
class _Note_Boost(dicts.Boost[_Note_BoostCondition]): ...
class _Note_Checks(
    checks.Checks[
        checks.StrictNames[NoteWhere, _Note_Filter, _Note_Names, NoteSort, _Note_Texts, _Note_Keywords, _Note_Boost],
        _api_.Arguments[typing.Literal["meaning"]],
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

_KnownName: typing.TypeAlias = typing.Literal["Note"]
_KnownClass: typing.TypeAlias = _KnownName | type[wv.Model]
_MultiTenantName: typing.TypeAlias = typing.Literal["Note"]
_NameWithoutTenants: typing.TypeAlias = typing.Never
_ReferenceName: typing.TypeAlias = typing.Never
_KnownVector: typing.TypeAlias = typing.Literal["", "meaning"]
_KnownSelection: typing.TypeAlias = _Sequence_[typing.Literal["body", "digest", "source", "tags", "title"] | _LinkTo_]
ClassDefinition: typing.TypeAlias = dicts.ClassDefinition[_KnownName]
PropertyDefinition: typing.TypeAlias = dicts.PropertyDefinition[_KnownName]
SchemaDefinition: typing.TypeAlias = dicts.SchemaDefinition[_KnownName]
verify: wv.Verifier
_KnownProperties = _TypedDict_(
    "_KnownProperties",
    {
        "body": _ReadOnly_[str | None],
        "digest": _ReadOnly_[str | None],
        "source": _ReadOnly_[str | None],
        "tags": _ReadOnly_[_SequenceNotStr_[str] | None],
        "title": _ReadOnly_[str | None],
    },
    total=False,
)

_ClassAndProperties = _TypeVar_("_ClassAndProperties", typing.Literal["Note"] | NoteProperty, bytes, int)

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
        self, class_name: _Unlisted_, *args: _Any_, _: _Unlisted_ = _COMPUTED_, __: _Unlisted_ = _COMPUTED_,
        ___: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(self, class_name: str, properties: None = ..., **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], properties: checker.NameSelection[NoteProperty | dicts.Selected],
        **options: _Any_,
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
        self, class_name: str, properties: checker.BuiltNames[_Computed_] | _Computed_, *, _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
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
        self, data_object: _Any_, class_name: _Unlisted_, *args: _Any_, _: _Unlisted_ = _COMPUTED_,
        __: _Unlisted_ = _COMPUTED_, ___: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, data_object: _Note_Input, class_name: typing.Literal["Note"], uuid: _Any_ = ...,
        vector: dicts.Vectors[typing.Literal["meaning"]] | None = ..., *args: _Any_, **options: _Any_,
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
        vector: dicts.Vectors[_KnownVector] | None = ..., *args: _Any_, _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, *args: _Any_, vector: checker.BuiltDict[_Computed_], _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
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
        self, class_name: _Unlisted_, *args: _Any_, _: _Unlisted_ = _COMPUTED_, __: _Unlisted_ = _COMPUTED_,
        ___: _Unlisted_ = _COMPUTED_, **options: _Any_,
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
        self, class_name: str, where: checker.BuiltDict[_Computed_], *args: _Any_, _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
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
        self, class_name: _Unlisted_, *args: _Any_, _: _Unlisted_ = _COMPUTED_, __: _Unlisted_ = _COMPUTED_,
        ___: _Unlisted_ = _COMPUTED_, **options: _Any_,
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
        self, class_name: str, *args: _Any_, where: checker.BuiltDict[_Computed_] | None, _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> _NoResult_: ...
    @_overload_
    def __call__(self, *args: checker.AnyArgument, **options: checker.AnyArgument) -> _NoResult_: ...

class _Gets(checks.Method, typing.Generic[_State]):
    @_overload_
    def __call__(self, *, _: _Never_) -> _Any_: ...
    @_overload_
    def __call__(
        self, class_name: _Unlisted_, *args: _Any_, _: _Unlisted_ = _COMPUTED_, __: _Unlisted_ = _COMPUTED_,
        ___: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> tables.GetBuilder: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], *args: _Any_, **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], properties: checker.WrittenNames[NoteProperty] = ...,
        **options: _Any_,
    ) -> NoteGet[_State]: ...
    @_overload_
    def __call__(
        self, class_name: checker.ByChecker[_Never_, _KnownName | checker.Rough],
        properties: _KnownSelection | None = None, **options: _Any_,
    ) -> checker.ByChecker[tables.GetBuilder, queries.UnknownClassOrProperty]: ...
    @_overload_
    def __call__(
        self, class_name: _MultiTenantName, properties: checker.BuiltNames[_Computed_] | _Computed_, *,
        _: _Computed_ = _COMPUTED_, __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> queries.UncheckedGet[_State]: ...
    @_overload_
    def __call__(
        self, class_name: str, properties: checker.BuiltNames[_Computed_] | _Computed_, *, _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> tables.GetBuilder: ...
    @_overload_
    def __call__(self, *args: checker.AnyArgument, **options: checker.AnyArgument) -> tables.GetBuilder: ...

class _Aggregates(checks.Method, typing.Generic[_State]):
    @_overload_
    def __call__(self, *, _: _Never_) -> _Any_: ...
    @_overload_
    def __call__(
        self, class_name: _Unlisted_, *args: _Any_, _: _Unlisted_ = _COMPUTED_, __: _Unlisted_ = _COMPUTED_,
        ___: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> tables.AggregateBuilder: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(self, class_name: typing.Literal["Note"], **options: _Any_) -> NoteAggregate[_State]: ...
    @_overload_
    def __call__(self, *args: checker.AnyArgument, **options: checker.AnyArgument) -> tables.AggregateBuilder: ...
    @_overload_
    def __call__(
        self, class_name: checker.UnknownClassOrWrongProperties, **options: _Any_,
    ) -> checker.ByChecker[tables.AggregateBuilder, queries.UnknownClassOrProperty]: ...

class _Objects(checks.Method, typing.Generic[_Pages]):
    @_overload_
    def __call__(self, *, _: _Never_) -> _Any_: ...
    @_overload_
    def __call__(
        self, uuid: _Any_ = ..., additional_properties: _Any_ = ..., with_vector: _Any_ = ..., class_name: None = ...,
        *args: _Any_, **options: _Any_,
    ) -> tables.JsonObject | None: ...
    @_overload_
    def __call__(
        self, uuid: _Any_ = ..., additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
        class_name: _Unlisted_ = ..., *args: _Any_, _: _Unlisted_ = _COMPUTED_, __: _Unlisted_ = _COMPUTED_,
        ___: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> tables.JsonObject | None: ...
    @_overload_
    def __call__(self, *args: _Any_, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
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
        self, uuid: _Any_ = ..., additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
        class_name: checker.UnknownClassOrWrongProperties = ..., *args: _Any_, **options: _Any_,
    ) -> tables.JsonObject | None: ...
    @_overload_
    def __call__(self, *args: checker.AnyArgument, **options: checker.AnyArgument) -> tables.JsonObject | None: ...

class _Iterations(checks.Method):
    @_overload_
    def __call__(self, *, _: _Never_) -> _Any_: ...
    @_overload_
    def __call__(
        self, class_name: _Unlisted_, *args: _Any_, _: _Unlisted_ = _COMPUTED_, __: _Unlisted_ = _COMPUTED_,
        ___: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> tables.Iterator[tables.JsonObject]: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], *, where: NoteWhere | None = ...,
        properties: _Sequence_[_Note_Names] | None = ..., **options: _Any_,
    ) -> tables.Iterator[_Note_Object]: ...
    @_overload_
    def __call__(
        self, class_name: checker.UnknownClassOrWrongProperties, **options: _Any_,
    ) -> tables.Iterator[_Any_]: ...
    @_overload_
    def __call__(
        self, class_name: str, *, where: checker.BuiltDict[_Computed_] | None, _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> tables.Iterator[_Any_]: ...
    @_overload_
    def __call__(
        self, class_name: str, *, properties: checker.BuiltNames[_Computed_], _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> tables.Iterator[_Any_]: ...
    @_overload_
    def __call__(
        self, *args: checker.AnyArgument, **options: checker.AnyArgument,
    ) -> tables.Iterator[tables.JsonObject]: ...

class _Exports(checks.Method):
    @_overload_
    def __call__(self, *, _: _Never_) -> _Any_: ...
    @_overload_
    def __call__(
        self, class_name: _Unlisted_, *args: _Any_, _: _Unlisted_ = _COMPUTED_, __: _Unlisted_ = _COMPUTED_,
        ___: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> tables.Export[tables.JsonObject]: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], *, where: NoteWhere | None = ...,
        properties: _Sequence_[_Note_Names] | None = ..., vectors: bool | _Sequence_[typing.Literal["meaning"]] = ...,
        **options: _Any_,
    ) -> tables.Export[_Note_Object]: ...
    @_overload_
    def __call__(self, class_name: checker.UnknownClassOrWrongProperties, **options: _Any_) -> tables.Export[_Any_]: ...
    @_overload_
    def __call__(
        self, class_name: str, *, where: checker.BuiltDict[_Computed_] | None, _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> tables.Export[_Any_]: ...
    @_overload_
    def __call__(
        self, class_name: str, *, properties: checker.BuiltNames[_Computed_], _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> tables.Export[_Any_]: ...
    @_overload_
    def __call__(
        self, *args: checker.AnyArgument, **options: checker.AnyArgument,
    ) -> tables.Export[tables.JsonObject]: ...

class _AsyncGets(checks.Method, typing.Generic[_State]):
    @_overload_
    def __call__(self, *, _: _Never_) -> _Any_: ...
    @_overload_
    def __call__(
        self, class_name: _Unlisted_, *args: _Any_, _: _Unlisted_ = _COMPUTED_, __: _Unlisted_ = _COMPUTED_,
        ___: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> tables.AsyncGetBuilder: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], *args: _Any_, **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], properties: checker.WrittenNames[NoteProperty] = ...,
        **options: _Any_,
    ) -> AsyncNoteGet[_State]: ...
    @_overload_
    def __call__(
        self, class_name: checker.ByChecker[_Never_, _KnownName | checker.Rough],
        properties: _KnownSelection | None = None, **options: _Any_,
    ) -> checker.ByChecker[tables.AsyncGetBuilder, queries.UnknownClassOrProperty]: ...
    @_overload_
    def __call__(
        self, class_name: _MultiTenantName, properties: checker.BuiltNames[_Computed_] | _Computed_, *,
        _: _Computed_ = _COMPUTED_, __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> queries.AsyncUncheckedGet[_State]: ...
    @_overload_
    def __call__(
        self, class_name: str, properties: checker.BuiltNames[_Computed_] | _Computed_, *, _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> tables.AsyncGetBuilder: ...
    @_overload_
    def __call__(self, *args: checker.AnyArgument, **options: checker.AnyArgument) -> tables.AsyncGetBuilder: ...

class _AsyncAggregates(checks.Method, typing.Generic[_State]):
    @_overload_
    def __call__(self, *, _: _Never_) -> _Any_: ...
    @_overload_
    def __call__(
        self, class_name: _Unlisted_, *args: _Any_, _: _Unlisted_ = _COMPUTED_, __: _Unlisted_ = _COMPUTED_,
        ___: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> tables.AsyncAggregateBuilder: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(self, class_name: typing.Literal["Note"], **options: _Any_) -> AsyncNoteAggregate[_State]: ...
    @_overload_
    def __call__(self, *args: checker.AnyArgument, **options: checker.AnyArgument) -> tables.AsyncAggregateBuilder: ...
    @_overload_
    def __call__(
        self, class_name: checker.UnknownClassOrWrongProperties, **options: _Any_,
    ) -> checker.ByChecker[tables.AsyncAggregateBuilder, queries.UnknownClassOrProperty]: ...

class _AsyncObjects(checks.Method, typing.Generic[_Pages]):
    @_overload_
    def __call__(self, *, _: _Never_) -> _Any_: ...
    @_overload_
    def __call__(
        self, uuid: _Any_ = ..., additional_properties: _Any_ = ..., with_vector: _Any_ = ..., class_name: None = ...,
        *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[tables.JsonObject | None]: ...
    @_overload_
    def __call__(
        self, uuid: _Any_ = ..., additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
        class_name: _Unlisted_ = ..., *args: _Any_, _: _Unlisted_ = _COMPUTED_, __: _Unlisted_ = _COMPUTED_,
        ___: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> tables.Awaited[tables.JsonObject | None]: ...
    @_overload_
    def __call__(self, *args: _Any_, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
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
        self, uuid: _Any_ = ..., additional_properties: _Any_ = ..., with_vector: _Any_ = ...,
        class_name: checker.UnknownClassOrWrongProperties = ..., *args: _Any_, **options: _Any_,
    ) -> tables.Awaited[tables.JsonObject | None]: ...
    @_overload_
    def __call__(
        self, *args: checker.AnyArgument, **options: checker.AnyArgument,
    ) -> tables.Awaited[tables.JsonObject | None]: ...

class _AsyncIterations(checks.Method):
    @_overload_
    def __call__(self, *, _: _Never_) -> _Any_: ...
    @_overload_
    def __call__(
        self, class_name: _Unlisted_, *args: _Any_, _: _Unlisted_ = _COMPUTED_, __: _Unlisted_ = _COMPUTED_,
        ___: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> tables.AsyncIterator[tables.JsonObject]: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], *, where: NoteWhere | None = ...,
        properties: _Sequence_[_Note_Names] | None = ..., **options: _Any_,
    ) -> tables.AsyncIterator[_Note_Object]: ...
    @_overload_
    def __call__(
        self, class_name: checker.UnknownClassOrWrongProperties, **options: _Any_,
    ) -> tables.AsyncIterator[_Any_]: ...
    @_overload_
    def __call__(
        self, class_name: str, *, where: checker.BuiltDict[_Computed_] | None, _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> tables.AsyncIterator[_Any_]: ...
    @_overload_
    def __call__(
        self, class_name: str, *, properties: checker.BuiltNames[_Computed_], _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> tables.AsyncIterator[_Any_]: ...
    @_overload_
    def __call__(
        self, *args: checker.AnyArgument, **options: checker.AnyArgument,
    ) -> tables.AsyncIterator[tables.JsonObject]: ...

class _AsyncExports(checks.Method):
    @_overload_
    def __call__(self, *, _: _Never_) -> _Any_: ...
    @_overload_
    def __call__(
        self, class_name: _Unlisted_, *args: _Any_, _: _Unlisted_ = _COMPUTED_, __: _Unlisted_ = _COMPUTED_,
        ___: _Unlisted_ = _COMPUTED_, **options: _Any_,
    ) -> tables.AsyncExport[tables.JsonObject]: ...
    @_overload_
    def __call__(self, class_name: type[wv.Model], **options: _Any_) -> _NoResult_: ...
    @_overload_
    def __call__(
        self, class_name: typing.Literal["Note"], *, where: NoteWhere | None = ...,
        properties: _Sequence_[_Note_Names] | None = ..., vectors: bool | _Sequence_[typing.Literal["meaning"]] = ...,
        **options: _Any_,
    ) -> tables.AsyncExport[_Note_Object]: ...
    @_overload_
    def __call__(
        self, class_name: checker.UnknownClassOrWrongProperties, **options: _Any_,
    ) -> tables.AsyncExport[_Any_]: ...
    @_overload_
    def __call__(
        self, class_name: str, *, where: checker.BuiltDict[_Computed_] | None, _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> tables.AsyncExport[_Any_]: ...
    @_overload_
    def __call__(
        self, class_name: str, *, properties: checker.BuiltNames[_Computed_], _: _Computed_ = _COMPUTED_,
        __: _Computed_ = _COMPUTED_, ___: _Computed_ = _COMPUTED_, **options: _Any_,
    ) -> tables.AsyncExport[_Any_]: ...
    @_overload_
    def __call__(
        self, *args: checker.AnyArgument, **options: checker.AnyArgument,
    ) -> tables.AsyncExport[tables.JsonObject]: ...

class TypedClient(resources.CheckedClient[_RestT_co_]):
    """`weaviate.Client`, whose calls are checked against the schema."""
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
    """The result of `client.with_options(tenant=...)`, for annotations."""
    batch: resources.ReadyBatch[_KnownName, _NameWithoutTenants, _ReferenceName, _Writes, _Deletes, _Updates]
    data_object: resources.ReadyDataObject[
        _KnownName, _NameWithoutTenants, _ReferenceName, _Writes, _Objects[None], _Objects[tables.WithPages],
        _Iterations, _Exports,
    ]
    query: resources.CheckedQuery[
        queries.Ready, _Gets[queries.Ready], _Aggregates[queries.Ready], _Selections[queries.Ready],
    ]

class AsyncTypedClient(resources.AsyncCheckedClient[_AsyncRestT_co_]):
    """`weaviate.AsyncClient`, whose calls are checked against the schema."""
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
    """The result of `client.with_options(tenant=...)`, for annotations."""
    batch: resources.AsyncReadyBatch[_KnownName, _NameWithoutTenants, _ReferenceName, _Writes, _Deletes, _Updates]
    data_object: resources.AsyncReadyDataObject[
        _KnownName, _NameWithoutTenants, _ReferenceName, _Writes, _AsyncObjects[None], _AsyncObjects[tables.WithPages],
        _AsyncIterations, _AsyncExports,
    ]
    query: resources.AsyncCheckedQuery[
        queries.Ready, _AsyncGets[queries.Ready], _AsyncAggregates[queries.Ready], _Selections[queries.Ready],
    ]
