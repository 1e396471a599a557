"""Reads, counts, updates and deletes by drawn typed filters reach the objects that plain Python selects."""

import pytest

from tests.server.classes.drawn_filters import differences

pytestmark = [
    pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms"),
    pytest.mark.filterwarnings("ignore:Weaviate can count a few old versions"),  # before 1.37. The count is checked
]


@pytest.mark.parametrize("seed", range(3))
def test_every_call_reaches_the_objects_that_a_typed_filter_means(client, back_end, seed):
    assert differences(client, back_end.version, seed, filters=8) == []
