"""`client.contextionary`: the vocabulary of the module text2vec-contextionary."""

from weaviate._core.arguments import check_type
from weaviate.connect.connection import Connection
from weaviate.connect.flow import Flow
from weaviate.connect.operations import Operation, decode_object, expect
from weaviate.connect.transport import Response
from weaviate.types import JsonObject


class Contextionary:
    """Read and extend the concepts (words) that the module text2vec-contextionary knows."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    def extend(self, concept: str, definition: str, weight: float = 1.0) -> None:
        """Add a concept, or change it. `definition` uses known words, `weight` is between 0.0 and 1.0.

        >>> client.contextionary.extend("neap", "a weak tide")
        """
        check_type(concept, str, "concept")
        check_type(definition, str, "definition")
        if not 0.0 <= check_type(weight, float, "weight") <= 1.0:
            raise ValueError(f"weight must be between 0.0 and 1.0, {weight} was given")
        self._connection.run(_extend({"concept": concept, "definition": definition, "weight": weight}))

    def get_concept_vector(self, concept: str) -> JsonObject:
        """Return the vector of a concept, and its nearest neighbors.

        >>> words = client.contextionary.get_concept_vector("tide")["individualWords"]
        """
        return self._connection.run(_concept(check_type(concept, str, "concept")))


def _extend(body: JsonObject) -> Flow[None]:
    response = yield _operation("POST", "extensions", body=body)
    expect(response, f"Extend text2vec-contextionary{_why_missing(response)}", 200)


def _concept(concept: str) -> Flow[JsonObject]:
    response = yield _operation("GET", "concepts/{concept}", {"concept": concept})
    return decode_object(response, f"Get concept of text2vec-contextionary{_why_missing(response)}")


def _why_missing(response: Response) -> str:
    if response.status_code != 404:
        return ""
    return ", which needs that module, and a server with /v1/modules: Weaviate 1.38.16 and 1.39.6 removed these routes"


def _operation(
    method: str, path: str, path_values: dict[str, str] | None = None, body: object = None
) -> Operation[object]:
    """Build an operation for an endpoint of the module. These endpoints are not in the server's OpenAPI document."""
    return Operation(
        operation_id=f"text2vec-contextionary {method} {path}",
        method=method,
        path=f"/modules/text2vec-contextionary/{path}",
        path_values=path_values or {},
        query={},
        headers={},
        body=body,
        success=(200,),
        parse=lambda _status, value: value,
    )
