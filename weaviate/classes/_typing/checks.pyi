"""How a clause learns what it takes: the last type parameter of a query is a `Checks`, which it reads through `self`.

The stub of a schema has a subclass of `Checks` for each class. It joins the names of that class to the `Arguments` of a
generated package, the installed one or that of `--api`.
"""

# The variables of `Checks` are in no member, and `Takes...` only finds out types.
# mypy: disable-error-code="assignment, misc"
# pyright: reportInvalidTypeVarUse=false, reportIncompatibleVariableOverride=false

from typing import Any, Generic, Protocol, TypeVar

from weaviate.gql.ranking_arguments import Boost
from weaviate.types import AnyDict

_Names_co = TypeVar("_Names_co", covariant=True)
_Arguments_co = TypeVar("_Arguments_co", covariant=True)
_Self_co = TypeVar("_Self_co", covariant=True)
_Row_contra = TypeVar("_Row_contra", contravariant=True)
_Tag_contra = TypeVar("_Tag_contra", contravariant=True)
_Where = TypeVar("_Where")
_Where_co = TypeVar("_Where_co", covariant=True)
_Unfit = TypeVar("_Unfit")
_Property = TypeVar("_Property")
_Sort = TypeVar("_Sort")
_Text = TypeVar("_Text")
_Keywords = TypeVar("_Keywords")
_Boost = TypeVar("_Boost")
_Vector = TypeVar("_Vector")
_T = TypeVar("_T")
_U = TypeVar("_U")
_V = TypeVar("_V")
_W = TypeVar("_W")

class Unchecked(str):
    """Only the result of `unchecked(name)` is one."""

    __slots__ = ()

class Method:
    """The base of the callables that stand for a method."""

    __name__: str
    __qualname__: str
    def __call__(self, *args: Any, **options: Any) -> Any: ...

class Checks(Protocol[_Names_co, _Arguments_co]):
    """Its subclasses are protocols without members too, so each fits the others.

    That is why a checked query passes for a `TypedGet[Article]`, and the other way around. With `Any` as the default of
    the parameter, clauses would take anything after such an annotation.
    """

class Nothing: ...

class NoChecks(Checks[Nothing, Nothing], Protocol):
    """The clauses take any name and dict, as on a plain client."""

class Names(Generic[_Where, _Unfit, _Property, _Sort, _Text, _Keywords]):
    """What the clauses take that depends on the class."""

    where: _Where
    unfit: _Unfit
    property: _Property
    sort: _Sort
    text: _Text
    keywords: _Keywords
    hybrid_keywords: _Keywords
    boost: Boost | AnyDict

class StrictNames(
    Names[_Where, _Unfit, _Property, _Sort, _Text, _Keywords],
    Generic[_Where, _Unfit, _Property, _Sort, _Text, _Keywords, _Boost],
):
    """The names of a class in a `--strict` module."""

    boost: _Boost

class _AnyText(Protocol):
    """Any string. Beside `str` itself, editors would not offer the literals of a union."""

    def casefold(self) -> str: ...

class LenientNames(Names[_Where, _Unfit, _Property, _Sort, _Text, _Keywords]):
    """The names of a class in a module without `--strict`."""

    hybrid_keywords: _Keywords | _AnyText
    is_lenient: None

class LenientClassNames(LenientNames[_Where, _Unfit, _Property, _Sort, _Text, _Keywords | _AnyText]):
    """The same for a typed class, whose clauses take any name and dict.

    A keyword may have any boost, as in "title^1.5", so no list of literals has all keywords.
    """

    is_lenient_class: None

class Query(Protocol[_Self_co, _Names_co, _Arguments_co]):
    """The `self` of a clause. The first parameter stands for `Self`, which can't be used beside such an annotation."""

    def __same__(self) -> _Self_co: ...
    def __checks__(self) -> Checks[_Names_co, _Arguments_co]: ...

# The `self` of the clauses that select more or change the scores. They change the type of a `--strict` query.

class Adds(Protocol[_Self_co, _Names_co, _Arguments_co]):
    def __added__(self) -> _Self_co: ...
    def __checks__(self) -> Checks[_Names_co, _Arguments_co]: ...

class Generates(Protocol[_Self_co, _Names_co, _Arguments_co]):
    def __generated__(self) -> _Self_co: ...
    def __checks__(self) -> Checks[_Names_co, _Arguments_co]: ...

class Reranks(Protocol[_Self_co, _Names_co, _Arguments_co]):
    def __reranked__(self) -> _Self_co: ...
    def __checks__(self) -> Checks[_Names_co, _Arguments_co]: ...

class SearchesKeywords(Protocol[_Self_co, _Names_co, _Arguments_co]):
    def __by_keywords__(self) -> _Self_co: ...
    def __checks__(self) -> Checks[_Names_co, _Arguments_co]: ...

class Groups(Protocol[_Self_co, _Names_co, _Arguments_co]):
    def __grouped__(self) -> _Self_co: ...
    def __checks__(self) -> Checks[_Names_co, _Arguments_co]: ...

# The same for such a query without a stub

class _Selected(Protocol):
    def __selected__(self) -> None: ...

class SelectedAdds(Adds[_Self_co, Nothing, Nothing], Protocol[_Self_co, _Text]):
    def __text__(self, text: _Text, /) -> _Text: ...

class SelectedGenerates(_Selected, Generates[_Self_co, Nothing, Nothing], Protocol): ...
class SelectedReranks(_Selected, Reranks[_Self_co, Nothing, Nothing], Protocol): ...
class SelectedSearchesKeywords(_Selected, SearchesKeywords[_Self_co, Nothing, Nothing], Protocol): ...
class SelectedGroups(_Selected, Groups[_Self_co, Nothing, Nothing], Protocol): ...

class Widens(Protocol[_Row_contra, _Tag_contra, _Self_co]):
    """A class of a `--strict` module, which adds a tag to the selection of a row."""

    def __widen__(self, row: _Row_contra, tag: _Tag_contra, /) -> _Self_co: ...

class AdditionalOf(Protocol[_T]):
    """An additional value of a class, or an expression that may be one."""

    _owner: _T
    _is_property: None

# Members of `Names`

class Lenient(Protocol):
    is_lenient: None

class LenientClass(Protocol):
    is_lenient_class: None

class LenientProperty(Lenient, Protocol[_T]):
    property: _T

class TakesWhere(Protocol[_Where_co]):
    @property
    def where(self) -> _Where_co: ...

class TakesUnfit(Protocol[_T]):
    unfit: _T

class TakesProperty(Protocol[_T]):
    property: _T

class TakesSort(Protocol[_T]):
    sort: _T

class TakesText(Protocol[_T]):
    text: _T

class TakesKeywords(Protocol[_T]):
    keywords: _T

class TakesHybridKeywords(Protocol[_T]):
    hybrid_keywords: _T

class TakesBoost(Protocol[_T]):
    boost: _T

# Members of `Arguments`

class TakesNearVector(Protocol[_T, _Vector]):
    near_vector: _T
    vector_name: _Vector

class TakesNearText(Protocol[_T, _Vector]):
    near_text: _T
    vector_name: _Vector

class TakesNearObject(Protocol[_T, _Vector]):
    near_object: _T
    vector_name: _Vector

class TakesNearImage(Protocol[_T, _Vector]):
    near_image: _T
    vector_name: _Vector

class TakesAsk(Protocol[_T]):
    ask: _T

class TakesOperator(Protocol[_T]):
    search_operator: _T

class TakesHybrid(Protocol[_Vector, _T, _U, _V, _W]):
    vector_name: _Vector
    targets: _T
    hybrid_search: _U
    search_operator: _V
    fusion_type: _W

class TakesAdditional(Protocol[_T, _U]):
    additional_name: _T
    additional_object: _U

class TakesProvider(Protocol[_T, _U]):
    provider: _T
    provider_options: _U

class TakesGetArgument(Protocol[_T]):
    get_argument: _T

class TakesAggregateArgument(Protocol[_T]):
    aggregate_argument: _T
