"""The server drops a duration or an origin that it can't read without an error, so the client refuses it."""

from datetime import timedelta

import pytest

import weaviate
from weaviate.exceptions import QueryValueError


def boost(**durations):
    condition = {"timeDecay": {"property": "publishedAt", "scale": "7d", **durations}}
    with weaviate.Client(":memory:") as client:
        return client.query.get("Article", ["title"]).with_boost({"conditions": [condition]}).build()


@pytest.mark.parametrize("scale", ["4w", "1y", "30 days", "1d12h", "7D", "0d", "-1h", "7"])
def test_a_scale_that_has_no_effect_is_refused(scale):
    with pytest.raises(QueryValueError, match=f"scale is '{scale}', so the server would ignore.*d, h, m, s and ms"):
        boost(scale=scale)


def test_an_offset_that_has_no_effect_is_refused():
    with pytest.raises(QueryValueError, match="offset is '1w', so the server would ignore the offset"):
        boost(offset="1w")


@pytest.mark.parametrize("scale", ["28d", "1.5d", "36h", "1h30m", "500ms"])
@pytest.mark.parametrize("offset", ["0", "0d", "2h"])
def test_durations_of_the_server_are_sent(scale, offset):
    assert f'scale:"{scale}"' in boost(scale=scale, offset=offset)


def test_a_timedelta_is_sent_in_seconds():
    query = boost(scale=timedelta(weeks=1), offset=timedelta(microseconds=5))

    assert 'scale:"604800.000000s"' in query
    assert 'offset:"0.000005s"' in query


@pytest.mark.parametrize("scale", [timedelta(0), timedelta(days=-1)], ids=str)
def test_a_timedelta_that_has_no_effect_is_refused(scale):
    with pytest.raises(QueryValueError, match="scale is .*, so the server would ignore this condition"):
        boost(scale=scale)


def test_an_origin_that_has_no_effect_is_refused():
    with pytest.raises(
        QueryValueError, match=r"origin is '2024-01-01T00:00', so the server would ignore.*Give a datetime"
    ):
        boost(origin="2024-01-01T00:00")


def test_now_is_an_origin():
    assert 'origin:"now"' in boost(origin="now")
