"""Local mode gives equal answers by GraphQL and by messages, for the queries for which a real server did."""

import gzip
import json
from array import array

import orjson
import pytest

from tests.programs.explore import RECORDINGS
from tests.search import library
from tests.search.comparison import Server, difference
from tests.support.stand_ins import exchange_with
from weaviate.local import serve

WITH_MODULES = "Scene"


def comparable(answer):
    """Local mode's GraphQL has keys in the order of the query, and more digits in the distances of groups."""
    return json.loads(json.dumps(answer, sort_keys=True), parse_float=lambda text: array("f", [float(text)])[0])


@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")
@pytest.mark.stress
def test_both_apis_give_equal_answers():
    recorded = [query for query, *_ in orjson.loads(gzip.decompress(RECORDINGS.read_bytes()))]
    queries = [query for query in recorded if WITH_MODULES not in query]

    with serve(grpc_port=None, production_schema=True) as running:
        library.load(exchange_with(running.url), "")
        server = Server(running.url)
        found = {
            query: difference(comparable(server.ask_graphql(query)), comparable(server.ask_messages(query)))
            for query in queries
        }

    assert {query: text for query, text in found.items() if text} == {}
    assert len(found) > 100
