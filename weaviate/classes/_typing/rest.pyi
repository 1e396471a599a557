"""`client.rest` of a `TypedClient` whose stub was generated without `--api`.

With the installed operations, it checks the bodies. With `api=` or `rest=`, it has the operations of that package.
"""

# pyright: reportOverlappingOverload=false
# mypy: disable-error-code="overload-overlap"

from typing import Protocol, TypeVar, overload

import weaviate_rest
from weaviate_rest import checked

_Api = TypeVar("_Api")

class _ClientWith(Protocol[_Api]):
    """A client with exactly these operations. Those of `api=` are a subclass of the installed ones."""

    def __rest__(self, api: _Api, /) -> _Api: ...

class Rest(checked.RestApi):
    @overload
    def __get__(self, client: _ClientWith[weaviate_rest.RestApi], owner: object, /) -> checked.RestApi: ...
    @overload
    def __get__(self, client: _ClientWith[_Api], owner: object, /) -> _Api: ...

class AsyncRest(checked.AsyncRestApi):
    @overload
    def __get__(self, client: _ClientWith[weaviate_rest.AsyncRestApi], owner: object, /) -> checked.AsyncRestApi: ...
    @overload
    def __get__(self, client: _ClientWith[_Api], owner: object, /) -> _Api: ...
