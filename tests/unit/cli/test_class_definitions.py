"""What `weaviate copy` sends to a server that does not allow every vector index and compression."""

import pytest

from weaviate.cli.class_definitions import as_allowed

HNSW = {"vectorIndexType": "hnsw", "vectorIndexConfig": {"distance": "l2-squared", "ef": 5, "rq": {"enabled": True}}}
FLAT = {"vectorIndexType": "flat", "vectorIndexConfig": {"distance": "dot", "bq": {"enabled": True}}}


def refusal(restriction, *allowed):
    return {"errorCode": "CONFIG_NOT_ALLOWED", "restriction": restriction, "value": "x", "allowed": list(allowed)}


@pytest.mark.parametrize(
    ("definition", "error", "expected"),
    [
        (HNSW, refusal("vector_index_type", "hfresh"), {"vectorIndexConfig": {"distance": "l2-squared"}}),
        (HNSW, refusal("vector_index_type", "flat", "hnsw"), HNSW),
        (
            {"vectorConfig": {"a": {"vectorizer": {"none": {}}, **HNSW}, "b": FLAT}},
            refusal("vector_index_type", "hfresh", "flat"),
            {
                "vectorConfig": {
                    "a": {"vectorizer": {"none": {}}, "vectorIndexConfig": {"distance": "l2-squared"}},
                    "b": FLAT,
                }
            },
        ),
        (
            {"vectorConfig": {"bq": FLAT}},
            refusal("compression", "rq-8"),
            {"vectorConfig": {"bq": {"vectorIndexType": "flat", "vectorIndexConfig": {"distance": "dot"}}}},
        ),
        (HNSW, {"error": [{"message": "class name Article already exists"}], "allowed": None}, HNSW),
        (HNSW, {}, HNSW),
    ],
)
def test_what_is_left_of_a_definition(definition, error, expected):
    assert as_allowed({"class": "Article", **definition}, error) == {"class": "Article", **expected}
