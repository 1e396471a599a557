"""What filters and aggregates make of line breaks, time zones and dates before 1970."""

import pytest

from tests.support import local_mode
from tests.support.definitions import prop, rows_in

LANDING = "1969-07-20T20:17:40Z"
SINKING = "1912-04-15T02:20:00-03:00"


def test_the_wildcards_of_like_match_a_space_but_no_line_break(client, make_class):
    name = make_class(prop("title", "text", tokenization="field"))
    for title in "two\nlines", "two lines":
        client.data_object.create({"title": title}, name)
    where = {"path": ["title"], "operator": "Like", "valueText": "*lines"}

    assert rows_in(client.query.get(name, ["title"]).with_where(where).do()) == [{"title": "two lines"}]


def test_an_aggregate_of_all_objects_keeps_the_time_zone_only_in_a_list(client, make_class):
    name = make_class(prop("day", "date"), prop("days", "date[]"))
    client.data_object.create({"day": SINKING, "days": [SINKING]}, name)

    rows = rows_in(client.query.aggregate(name).with_fields("day { minimum } days { minimum }").do())

    assert rows == [{"day": {"minimum": "1912-04-15T05:20:00Z"}, "days": {"minimum": SINKING}}]


@pytest.mark.not_for(*local_mode.BACK_ENDS, reason="it follows a version without the bug")
def test_a_sort_finds_the_last_date_before_1970_where_the_maximum_is_empty(client, make_class, back_end):
    name = make_class(prop("day", "date"))
    for day in LANDING, SINKING:
        client.data_object.create({"day": day}, name)

    [metrics] = rows_in(client.query.aggregate(name).with_fields("day { maximum }").do())
    last = client.query.get(name, ["day"]).with_sort({"path": ["day"], "order": "desc"}).with_limit(1)

    assert metrics["day"]["maximum"] == (LANDING if back_end.version >= "1.38" else "")
    assert rows_in(last.do()) == [{"day": LANDING}]
