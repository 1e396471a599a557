"""What a real server answered, replayed: the messages for a query, and the answer made of their replies.

`python -m tests.programs.explore --record` records it again, which a change of the messages makes necessary.
"""

import gzip

import orjson
import pytest

from tests.programs.explore import RECORDINGS
from tests.search.comparison import answer_recorded, difference


@pytest.mark.exhaustive
def test_messages_and_answers_are_those_of_a_real_server():
    recordings = orjson.loads(gzip.decompress(RECORDINGS.read_bytes()))

    for query, graphql, exchanges in recordings:
        assert difference(graphql, answer_recorded(query, exchanges)) is None, query
    assert len(recordings) > 100
