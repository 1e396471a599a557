"""What the stub of a schema tells the client about its classes, so that calls can name a class in a string.

A resource, such as `client.query`, has a page as its last type parameter. The stub declares that page as a subclass of
`Schema` and of up to eight places, from `First` to `Eighth`. Each place has the entry of one class. A method has
overloads for each place, which read the entry through `self`. Checkers drop those whose place the page lacks.

A larger schema has several pages, and its resources are unions with one member for each page. A call must fit all
members. Each one checks the classes of its own page, and returns `Never` for those that are `Elsewhere`.

Generated stubs use these classes, so their parameters never change. A new fact gets a new class.
"""

# pyright: reportInvalidTypeVarUse=false

from typing import Generic, ParamSpec, Protocol, TypeVar

_State = TypeVar("_State")
_Name = TypeVar("_Name")
_Selected = TypeVar("_Selected")
_Row = TypeVar("_Row")
_Metrics = TypeVar("_Metrics")
_Checks = TypeVar("_Checks")
_Where = TypeVar("_Where")
_Property = TypeVar("_Property")
_Vector = TypeVar("_Vector")
_Object = TypeVar("_Object")
_Input = TypeVar("_Input")
_MultiTenant = TypeVar("_MultiTenant")
_Reference = TypeVar("_Reference")
_T_co = TypeVar("_T_co", covariant=True)
_State_co = TypeVar("_State_co", covariant=True)
_P = ParamSpec("_P")

# The entry of a class is a subclass of these three. `_State` says if the class still needs a tenant on this client.

class Queried(Generic[_State, _Name, _Selected, _Row, _Metrics, _Checks]):
    """The types for `query.get` and `query.aggregate`."""

class Read(Generic[_State, _Name, _Where, _Property, _Vector, _Object]):
    """The types for the calls that read stored objects or take a filter."""

class Written(Generic[_State, _Name, _Input, _Vector]):
    """The types for the calls that write an object."""

# Pages

class Resource(Generic[_State_co, _T_co]):
    """A resource with its state and its page."""

class Schema(Generic[_Name, _MultiTenant, _Reference, _Vector, _Input, _Selected]):
    """The names of all classes together. `_MultiTenant` has those of the multi-tenant classes."""

class OneOfSeveral:
    """A page of a schema that has several."""

class Elsewhere(OneOfSeveral, Generic[_Name]):
    """The names of the classes on other pages."""

class First(Generic[_T_co]): ...
class Second(Generic[_T_co]): ...
class Third(Generic[_T_co]): ...
class Fourth(Generic[_T_co]): ...
class Fifth(Generic[_T_co]): ...
class Sixth(Generic[_T_co]): ...
class Seventh(Generic[_T_co]): ...
class Eighth(Generic[_T_co]): ...

class Completes(Protocol[_P]):
    """A page has the parameters of `query.get` from which pyright takes the completions for one class."""

    def __get_by_name__(self, *args: _P.args, **kwargs: _P.kwargs) -> None: ...

# The `self` of `with_options`, whose results are classes of the stub

class HasTenantClient(Protocol[_T_co]):
    def __with_tenant__(self) -> _T_co: ...

class HasTypedClient(Protocol[_T_co]):
    def __without_tenant__(self) -> _T_co: ...
