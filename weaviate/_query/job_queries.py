"""The interface of `query_api.QueryApi` for a reader of many pages. A stage can use such a reader too."""

from collections.abc import Sequence
from typing import Any, NamedTuple, Protocol

from weaviate._query.exact_texts import TextCheck
from weaviate.connect.flow import Flow
from weaviate.types import JsonObject


class RightFilter(NamedTuple):
    """A user's filter after the workarounds for server bugs have rewritten it.

    If `is_provisional` is True, `where` may wrongly match an object that is written later. A delete or update must then
    list the matches first, and pass their uuids to `QueryApi.write_filter`.

    `warning` is not empty if a workaround was skipped. The caller emits it after the server has accepted the filter.

    `checked` is not None if a workaround has listed all matches. A delete or update must then reach only these uuids.
    """

    where: JsonObject
    is_provisional: bool = False
    warning: str = ""
    checked: Sequence[str] | None = None


class JobQueries(Protocol):
    """Sends the queries of a job through the stages."""

    def read_filter(self, name: str, tenant: str | None, where: JsonObject) -> Flow[RightFilter]:
        """Apply the workarounds to the filter of a read."""
        ...

    def write_filter(
        self,
        name: str,
        tenant: str | None,
        where: JsonObject,
        among: Sequence[str] | None = None,
        *,
        text_check: TextCheck | None = None,
    ) -> Flow[RightFilter]:
        """Apply the workarounds to the filter of a delete or an update."""
        ...

    def count(self, name: str, tenant: str | None, where: Any, *, as_written: bool = False) -> Flow[int]:
        """Return the number of objects that match a filter."""
        ...

    def find(
        self, name: str, tenant: str | None, where: Any, limit: int, properties: Sequence[str] = (), level: str = ""
    ) -> Flow[dict[str, JsonObject]]:
        """Return up to `limit` matches by their uuids."""
        ...
