"""`QueryApi`, which sends the queries of users and jobs through the stages."""

from collections.abc import Callable, Sequence
from functools import cached_property, partial
from typing import Any

from weaviate._query.all_properties import stages_for_all_properties
from weaviate._query.class_request import ClassRequest
from weaviate._query.conditions import by_uuids, combined, with_enum_names
from weaviate._query.exact_texts import TextCheck
from weaviate._query.job_queries import RightFilter
from weaviate._query.look_ups import count_limit, uuids_of
from weaviate._query.search_page import answer_ranked_page
from weaviate._query.staged_query import QueryContext, Stage, StagedQuery, answered_by, run_stages
from weaviate._query.stages import AFTER_CLASSES, FOR_EACH_CLASS, STAGES, USER_STAGES, WITHOUT_REPAIRS
from weaviate._query.uuid_lists import in_parts
from weaviate._query.workarounds.whole_repairs import compare_safely
from weaviate._server.catalog import Catalog
from weaviate._server.error_texts import lower_limit
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import WeaviateGraphQLError
from weaviate.gql.builder import ClassQuery
from weaviate.gql.execute import QueryLike, QueryText
from weaviate.gql.get import GetQuery
from weaviate.gql.selection import ALL_PROPERTIES
from weaviate.search.known_names import KnownNames
from weaviate.types import JsonObject


def _run_embedded(run: Callable[[StagedQuery], Flow[JsonObject]], query: StagedQuery) -> Flow[JsonObject]:
    """Embed the search texts of a query, and then run it. All requests of the stages so share one call of the model."""
    from weaviate._query.declared_searches import with_declared_vectors  # other clients don't load `Embed`

    return (yield from run((yield from with_declared_vectors(query))))


class QueryApi:
    """Runs the queries of one client through the stages.

    Jobs such as iterations, exports, deletes and updates also use this class, to apply workarounds to their filters and
    to count and find objects.

    Set `knows_names` if the queries are built from the class's definition. A property without values then can't be a
    misspelled name, so the class is not read again to check it.
    """

    _uuids_at_once = 1000

    def __init__(self, connection: BaseConnection, *, knows_names: bool = False) -> None:
        self._connection = connection
        self._knows_names = knows_names

    @cached_property
    def _context(self) -> QueryContext:
        connection = self._connection
        catalog = Catalog.of(connection)
        names = KnownNames(connection.apis, catalog, only_if_needed=self._knows_names or not connection.repairs)
        return QueryContext(connection, catalog, names, QueryApi)

    def __getstate__(self) -> dict[str, object]:
        return {"_connection": self._connection, "_knows_names": self._knows_names}

    def execute(self, query: QueryLike, operation_name: str | None = None) -> Flow[JsonObject]:
        """Send a user's query through all stages, and return the response: `{"data": ..., "errors": [...]}`."""
        stages: Sequence[Stage] = USER_STAGES if self._connection.repairs else WITHOUT_REPAIRS
        staged = StagedQuery(query, operation_name, self._context)
        staged.is_by_name = not staged.is_typed
        if ALL_PROPERTIES in staged.words:
            stages = stages_for_all_properties(stages)
        run = answer_ranked_page if staged.is_ranked_page else run_stages
        if self._connection.embeds:
            return _run_embedded(partial(run, stages), staged)
        return run(stages, staged)

    def execute_as_list(self, query: QueryLike) -> Flow[JsonObject]:
        """Send a query that stands in for a list of the REST API. Without a limit, it gets the server's default."""
        stages = STAGES if self._connection.repairs else WITHOUT_REPAIRS
        return run_stages(stages, StagedQuery(query, None, self._context))

    # Filters for jobs. `where` must be validated, and have the keys of GraphQL. If no workaround changes the filter,
    # the result holds the same dict.

    def read_filter(self, name: str, tenant: str | None, where: JsonObject) -> Flow[RightFilter]:
        """Apply the workarounds to the filter of an iteration or an export of the class `name`."""
        return self._rewrite_filter(ClassRequest(name, name, {"where": where, "tenant": tenant}, None, kind="Read"))

    def write_filter(
        self,
        name: str,
        tenant: str | None,
        where: JsonObject,
        among: Sequence[str] | None = None,
        *,
        text_check: TextCheck | None = None,
        may_list: bool = False,
    ) -> Flow[RightFilter]:
        """Apply the workarounds to the filter of a delete or an update of the class `name`.

        `among` restricts the filter to the objects with these uuids. The rewritten filter then can't match an object
        that is written later, so the caller can ignore `is_provisional`.

        If a needed lookup fails, a write skips the objects that can't be checked and warns, or raises an error.

        With `text_check`, raise `QueryValueError` if a dict reaches or skips an object only because the server compares
        texts word by word, as `Equal "a.pdf"` matches "b.pdf". With `may_list`, raise `NeedsListError` if a typed
        filter has many candidates and some have other texts.
        """
        if among is not None:
            where = combined("And", where, by_uuids(among))
        arguments = {"where": where, "tenant": tenant}
        request = ClassRequest(name, name, arguments, None, kind="Write", among=among, text_check=text_check)
        request.may_list = may_list and among is None
        return self._rewrite_filter(request)

    def _rewrite_filter(self, request: ClassRequest) -> Flow[RightFilter]:
        if not FOR_EACH_CLASS.applies_to_filter(request, self._connection):
            return RightFilter(request.where)
        # Lookups get the connection and the catalog from a query, so an empty query stands in.
        no_query = StagedQuery(QueryText(""), None, self._context)
        given = with_enum_names(request.where)
        flow = FOR_EACH_CLASS.rewrite_filter(no_query, request.changed(where=given))
        rewritten, warning = yield from answered_by(AFTER_CLASSES, flow)
        where = request.where if rewritten.where is given else rewritten.where
        if rewritten.is_provisional or rewritten.checked is None:
            return RightFilter(where, rewritten.is_provisional, warning)
        if rewritten.checked.where is not rewritten.where:  # a later workaround may have added matches
            return RightFilter(where, is_provisional=True, warning=warning)
        return RightFilter(where, warning=warning, checked=rewritten.checked.uuids)

    # Queries for jobs. They raise `WeaviateGraphQLError` if a query fails. `as_written` skips the workarounds for the
    # class, because the caller knows that the filter needs none.

    def count(self, name: str, tenant: str | None, where: Any, *, as_written: bool = False) -> Flow[int]:
        """Return the number of objects that match a filter, including objects whose time to live has expired.

        `as_written=True` sends the filter without the workarounds for filters.
        """
        from weaviate.gql.aggregate import AggregateQuery

        query = AggregateQuery[Any](name, None).with_meta_count()
        if limit := count_limit(where):
            query = query.with_limit(limit)
        groups = yield from self._rows_in_parts(query, where, tenant, as_written=as_written)
        return sum(group["meta"]["count"] for group in groups)

    def find(
        self, name: str, tenant: str | None, where: Any, limit: int, properties: Sequence[str] = (), level: str = ""
    ) -> Flow[dict[str, JsonObject]]:
        """Return up to `limit` matches as a dict from uuid to row. Each row has the given `properties`.

        The filter is sent unchanged, so the caller must have applied the workarounds to it. With a consistency
        `level`, each row also has `isConsistent`.
        """
        query = GetQuery[Any](name, list(properties) or None, None).with_additional("id")
        if level:
            query.with_additional("isConsistent").with_consistency_level(level)
        rows = yield from self._rows_in_parts(query.with_limit(limit), where, tenant, as_written=True)
        rows = rows[:limit]
        return dict(zip(uuids_of(rows), rows, strict=True))

    def with_uuids(self, query: GetQuery[Any], tenant: str | None, uuids: Sequence[str]) -> Flow[list[JsonObject]]:
        """Run a query for the objects with these uuids, and return its rows. The query must have no filter."""
        return self._rows_in_parts(query.with_limit(len(uuids)), by_uuids(uuids), tenant, as_written=True)

    def among(
        self, name: str, tenant: str | None, uuids: Sequence[str], *, level: str = "", selected: Sequence[str] = ()
    ) -> Flow[set[str]]:
        """Return the subset of `uuids` that exist in the class, according to one replica.

        With a consistency `level`, return only the uuids of objects that the server reports as consistent at that
        level. If the query has `selected` the date of a time to live, the server hides the expired objects.
        """
        found = yield from self.consistency_of(name, tenant, uuids, level, selected)
        return {uuid for uuid, is_consistent in found.items() if is_consistent or not level}

    def consistency_of(
        self, name: str, tenant: str | None, uuids: Sequence[str], level: str, selected: Sequence[str] = ()
    ) -> Flow[dict[str, bool | None]]:
        """Return for each of the `uuids` whether its replicas agree, at the consistency `level`.

        A uuid is left out if the replica that answers lacks the object.
        The values are None if `level` is "", or if the class has no replicas.
        """
        found: dict[str, bool | None] = {}
        while chunk := list(uuids[: self._uuids_at_once]):
            query = GetQuery[Any](name, list(selected) or None, None).with_additional("id").with_limit(len(chunk))
            if level:
                query.with_additional("isConsistent").with_consistency_level(level)
            try:
                rows = yield from self._rows_in_parts(query, by_uuids(chunk), tenant, as_written=True)
            except WeaviateGraphQLError as error:
                if (lower := lower_limit(len(chunk), error)) is None:
                    raise
                self._uuids_at_once = lower
            else:
                found |= {row["_additional"]["id"]: row["_additional"].get("isConsistent") for row in rows}
                uuids = uuids[len(chunk) :]
        return found

    def consistency_after(
        self, name: str, tenant: str | None, after: str, limit: int, level: str
    ) -> Flow[dict[str, bool | None]]:
        """Return whether the replicas agree on each of the next `limit` objects after a uuid. "" is the start."""
        query = GetQuery[Any](name, None, None).with_additional(["id", "isConsistent"]).with_consistency_level(level)
        query.with_limit(limit)
        if after:
            query.with_after(after)
        rows = yield from self._rows(query, tenant, as_written=False)
        return {row["_additional"]["id"]: row["_additional"].get("isConsistent") for row in rows}

    def rows(self, query: ClassQuery[Any], tenant: str | None, where: Any) -> Flow[list[JsonObject]]:
        """Run a query with the filter `where` or None, without the workarounds for filters, and return its rows."""
        if where is None:
            return self._rows(query.copy(), tenant, as_written=True)
        return self._rows_in_parts(query, where, tenant, as_written=True)

    def _rows_in_parts(
        self, query: ClassQuery[Any], where: Any, tenant: str | None, *, as_written: bool
    ) -> Flow[list[JsonObject]]:
        """Return the rows of a query with the filter `where`. If that is too large, join the rows of its parts."""
        parts = yield from in_parts(
            where, lambda part: self._rows(query.copy().with_where(part), tenant, as_written=as_written)
        )
        return [row for rows in parts for row in rows]

    def _rows(self, query: ClassQuery[Any], tenant: str | None, *, as_written: bool) -> Flow[list[JsonObject]]:
        if tenant is not None:
            query = query.with_tenant(tenant)
        staged = StagedQuery(query, None, self._context)
        stages = AFTER_CLASSES if as_written else STAGES
        answer = yield from run_stages((compare_safely, *stages), staged)
        if answer.get("errors") or not answer.get("data"):
            raise WeaviateGraphQLError(answer.get("errors") or [{"message": "no data"}], answer.get("data"))
        return [row for root in answer["data"].values() for rows in root.values() for row in rows]
