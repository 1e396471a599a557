"""`repairs=False` does not choose the API: calls work without GraphQL, and integers keep their 64 bits."""

import pytest

from tests.support.client_fixtures import back_end_client
from tests.support.definitions import prop, rows

pytestmark = pytest.mark.since("1.38")

MILLISECONDS = 1_700_000_000_000
SMALL = {"path": ["number"], "operator": "LessThan", "valueInt": 10}


client = back_end_client(repairs=False)


def test_an_integer_beyond_32_bits_is_returned(client, make_class):
    name = make_class(prop("at", "int"))
    client.data_object.create({"at": MILLISECONDS}, name)

    assert rows(client.query.get(name, ["at"])) == [{"at": MILLISECONDS}]


def test_imports_queries_counts_and_deletes_work(client, make_class):
    name = make_class(prop("number", "int"), vectorizer="none")

    client.batch.import_objects([{"number": number, "vector": [1, number]} for number in range(30)], name)

    assert len(rows(client.query.get(name, ["number"]).with_where(SMALL))) == 10
    assert rows(client.query.get(name, ["number"]).with_near_vector([1, 0]).with_limit(1)) == [{"number": 0}]
    assert client.query.aggregate(name).with_meta_count().do()["data"]["Aggregate"][name] == [{"meta": {"count": 30}}]
    assert len(client.query.raw(f"{{Get {{{name}(limit: 2) {{number}}}}}}")["data"]["Get"][name]) == 2
    assert len(list(client.data_object.iterate(name, where=SMALL))) == 10
    assert client.batch.delete_objects(name, SMALL)["results"]["successful"] == 10
