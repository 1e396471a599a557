"""Answer the search of one class by requests of its own, and add its rows to the answer of the other classes."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace

from weaviate._core.definitions import section
from weaviate._query.class_request import ClassRequest, Rows
from weaviate._query.staged_query import StageFlow
from weaviate.search.argument_types import check_query
from weaviate.search.fields import SelectedField
from weaviate.types import JsonObject, is_object

type Ask = Callable[[Sequence[SelectedField]], StageFlow[JsonObject]]
"""A function that sends the document with the given root fields, and returns its answer."""


class FailedRequestError(Exception):
    """The server returned errors for one of the requests of a search."""

    def __init__(self, answer: JsonObject) -> None:
        super().__init__()
        self.answer = answer


class SeparateSearch:
    """The search of one class, below the field `root`. Raises `QueryTypeError` for an invalid argument."""

    def __init__(self, root: SelectedField, request: ClassRequest) -> None:
        check_query(request.kind, request)
        self.root = root
        self.request = request

    def send(self, request: ClassRequest, ask: Ask) -> StageFlow[Rows]:
        """Send a request of this search by itself, and return its rows. Raises `FailedRequestError`.

        The request keeps the user's response keys, so the paths in its errors match the user's query.
        """
        answer = yield from ask([replace(self.root, name=request.kind).with_fields([request])])
        if answer.get("errors"):
            raise FailedRequestError(answer)
        return list(section(answer.get("data"), self.root.key).get(request.key) or ())

    def added_to(self, answer: JsonObject, flow: StageFlow[Rows | None]) -> StageFlow[JsonObject]:
        """Run `flow`, and return a copy of `answer` that has its rows under this search's key.

        If a request fails, the copy has null and the errors instead. If the request returns no data at all, return its
        own answer. Keys are sorted, as the server sorts them.
        """
        try:
            rows = yield from flow
        except FailedRequestError as failed:
            if not failed.answer.get("data"):
                return failed.answer
            answer = {**answer, "errors": [*(answer.get("errors") or ()), *failed.answer["errors"]]}
            rows = None
        by_class = dict(sorted({**section(answer["data"], self.root.key), self.request.key: rows}.items()))
        return {**answer, "data": dict(sorted({**answer["data"], self.root.key: by_class}.items()))}


def answer_without(
    searches: Iterable[SeparateSearch], roots: Iterable[SelectedField], ask: Ask
) -> StageFlow[JsonObject]:
    """Send the query without the classes of `searches`, and return its answer. Send nothing if no class is left."""
    apart = {id(search.request) for search in searches}
    kept = [(root, root.with_fields(each for each in root.fields if id(each) not in apart)) for root in roots]
    if rest := [left for root, left in kept if left.selection or not root.fields]:
        return (yield from ask(rest))
    return {"data": {}}


def answer_apart[S: SeparateSearch](
    searches: Sequence[S], roots: Iterable[SelectedField], ask: Ask, rows: Callable[[S], StageFlow[Rows]]
) -> StageFlow[JsonObject]:
    """Answer a document: send all other classes in one request, and then add the `rows` of each search."""
    answer = yield from answer_without(searches, roots, ask)
    for search in searches:
        if is_object(answer.get("data")):
            answer = yield from search.added_to(answer, rows(search))
    return answer
