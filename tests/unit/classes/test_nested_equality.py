"""Nested objects are equal if their values are, however they were made or read."""

import copy
from datetime import UTC, datetime, timedelta, timezone
from decimal import Decimal

import pytest

from tests.support.definitions import ONE, declare, typed
from tests.support.tools import generated_module

NOON = datetime(2026, 1, 2, 12, tzinfo=UTC)
SCAN = declare("scan", "object", *typed(at="date"))
EVENTS = declare("events", "object[]", SCAN, *typed(kind="text", at="date", fees="number[]", code="uuid"))


@pytest.fixture(scope="module", params=[[], ["--strict"]], ids=["plain", "strict"])
def post(request, tmp_path_factory):
    path = tmp_path_factory.mktemp("post") / "post_office.py"
    definition = {"class": "Parcel", "properties": [EVENTS]}
    return generated_module(path, definition, "--required=Parcel.events.kind", *request.param)


@pytest.fixture
def client(client, post):
    client.schema.ensure(post)
    return client


def read_events(client, post):
    return client.data_object.get_by_id(ONE, class_name=post.Parcel).events


def test_a_nested_object_equals_itself_after_it_was_stored(client, post):
    event = post.ParcelEvents(kind="sent", at=NOON, scan=post.ParcelEventsScan(at=NOON))

    client.data_object.create(post.Parcel(events=[event], uuid=ONE))

    assert event in read_events(client, post)
    assert event in client.query.get(post.Parcel, [post.Parcel.events]).first().events


def test_a_date_is_equal_in_every_time_zone(post):
    in_paris = NOON.astimezone(timezone(timedelta(hours=1)))

    assert post.ParcelEvents(at=NOON) == post.ParcelEvents(at=in_paris)


def test_other_values_and_other_types_differ(post):
    event = post.ParcelEvents(at=NOON)

    assert event != post.ParcelEvents(at=NOON + timedelta(seconds=1))
    assert event != post.ParcelEvents(at=NOON, fees=[])
    assert event != post.ParcelEventsScan(at=NOON)
    assert event != event.to_dict()


def test_a_value_that_was_appended_equals_the_value_that_it_is_stored_as(post):
    event = post.ParcelEvents(fees=[])

    event.fees.append(Decimal("0.1"))

    assert event == post.ParcelEvents(fees=[0.1])
    assert event == copy.copy(event)


def test_an_invalid_value_that_was_appended_does_not_raise(post):
    event = post.ParcelEvents(fees=[])

    event.fees.append("free")

    assert event != post.ParcelEvents(fees=[])


def test_a_property_that_was_not_selected_counts_as_none(client, post):
    event = post.ParcelEvents(kind="sent", at=NOON)
    client.data_object.create(post.Parcel(events=[event]))
    query = client.query.get(post.Parcel, [post.Parcel.events.only(post.ParcelEvents.at)])

    assert query.first().events == query.first().events == [post.ParcelEvents(at=NOON)]
    assert event not in query.first().events


def test_a_missing_required_property_does_not_raise(client, post):
    client.data_object.create({"events": [{"at": NOON}]}, "Parcel", ONE)

    found = client.query.get(post.Parcel, [post.Parcel.events]).first().events

    assert found == read_events(client, post)
    assert post.ParcelEvents(kind="sent", at=NOON) not in found


@pytest.mark.parametrize("name", ["at", "code", "fees", "scan"])
def test_a_value_of_another_type_than_in_the_module_does_not_raise(client, post, name):
    client.schema.delete_class("Parcel")
    client.data_object.create({"events": [{name: 1}, {name: 1}, {name: 2}]}, "Parcel", ONE)

    first, same, other = read_events(client, post)

    assert first == same
    assert first != other
