"""The client reads a definition that leaves out index settings as the server does."""

import pytest

import weaviate
from weaviate._core.definitions import has_any_index, has_filterable_index, has_range_index, has_searchable_index

SETTINGS = [
    {"dataType": ["text"]},
    {"dataType": ["text[]"], "indexFilterable": False},
    {"dataType": ["text"], "indexFilterable": False, "indexSearchable": False},
    {"dataType": ["text"], "indexFilterable": None, "indexSearchable": None},
    {"dataType": ["text"], "indexInverted": False},
    {"dataType": ["string"]},
    {"dataType": ["int"]},
    {"dataType": ["int"], "indexInverted": True},
    {"dataType": ["int"], "indexFilterable": False},
    {"dataType": ["date"], "indexFilterable": False, "indexRangeFilters": True},
    {"dataType": ["Article"]},
]


@pytest.mark.parametrize("settings", SETTINGS, ids=str)
def test_a_given_property_has_the_indexes_that_it_gets_when_it_is_stored(settings):
    given = {"name": "value", **settings}
    with weaviate.Client(":memory:") as client:
        client.schema.create_class({"class": "Article", "properties": [given]})
        (stored,) = client.schema.get("Article")["properties"]
    indexes = [stored["indexFilterable"], stored["indexSearchable"], stored["indexRangeFilters"]]

    assert [has_filterable_index(given), has_searchable_index(given), has_range_index(given)] == indexes
    assert has_any_index(given) == any(indexes)
