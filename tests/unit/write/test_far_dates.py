"""A date outside the years 1678 to 2261 is refused where an index or a time to live would compare it wrongly."""

from datetime import date

import pytest

from tests.support.definitions import ONE, declare, prop, stored, typed
from tests.support.stand_ins import DisguisedLocalMode
from weaviate.exceptions import BatchError

NEVER = "9999-12-31T00:00:00Z"
OFFER = {
    "class": "Offer",
    "properties": [
        *typed(until="date", days="date[]", note="text"),
        prop("unindexed", "date", indexFilterable=False),
        declare("terms", "object", *typed(until="date")),
    ],
}
EXPIRY = {"objectTtlConfig": {"enabled": True, "deleteOn": "until", "defaultTtl": 0}}


def in_block(client, values):
    with client.batch as batch:
        batch.add_data_object(values, "Offer")


WRITES = {
    "create": lambda client, values: client.data_object.create(values, "Offer"),
    "replace": lambda client, values: client.data_object.replace(values, "Offer", ONE),
    "update": lambda client, values: client.data_object.update(values, "Offer", ONE),
    "block": in_block,
    "import": lambda client, values: client.batch.import_objects([values], "Offer"),
    "rows": lambda client, values: client.batch.update_objects("Offer", [{"id": ONE, **values}]),
    "filter": lambda client, values: client.batch.update_objects("Offer", values, all_objects=True),
}


@pytest.fixture
def server():
    client = DisguisedLocalMode().client()
    client.schema.create_class(OFFER)
    return client


@pytest.mark.parametrize(
    "values",
    [
        {"until": "0001-01-01T00:00:00Z"},
        {"Until": "2262-04-11T00:00:00.123456789+02:00"},
        {"until": date.max},
        {"days": ["2024-01-01T00:00:00Z", NEVER]},
        {"days": ["2024-01-01T00:00:00Z"] * 20 + [NEVER]},
        {"unknown": NEVER},
    ],
    ids=lambda values: str(values)[:40],
)
def test_a_far_date_is_refused_in_every_form(server, values):
    with pytest.raises(ValueError, match="filters and deletes would match this object by chance"):
        server.data_object.create(values, "Offer")


@pytest.mark.parametrize(
    "values",
    [{"until": "2262-04-10T00:00:00Z"}, {"note": NEVER}, {"unindexed": NEVER}, {"terms": {"until": NEVER}}],
    ids=str,
)
def test_a_date_that_no_index_gets_wrong_is_stored(server, values):
    server.data_object.create(values, "Offer", ONE)

    assert stored(server, "Offer") == {ONE: values}


def test_local_mode_refuses_a_far_date(client):
    client.schema.create_class(OFFER)

    with pytest.raises(ValueError, match="far-date"):
        client.data_object.create({"until": NEVER}, "Offer", ONE)

    assert stored(client, "Offer") == {}


@pytest.mark.parametrize("is_local", [False, True])
@pytest.mark.parametrize("write", WRITES.values(), ids=WRITES)
def test_a_far_expiry_is_refused_in_a_dict_as_in_a_typed_object(client, write, is_local):
    client = client if is_local else DisguisedLocalMode().client()
    client.schema.create_class(OFFER | EXPIRY)
    client.data_object.create({}, "Offer", ONE)

    with pytest.raises((BatchError, ValueError), match=r"could count as expired.*Store None"):
        write(client, {"until": NEVER})

    assert stored(client, "Offer") == {ONE: {}}


def test_an_update_by_a_filter_is_refused_before_its_first_write_and_in_a_dry_run(server):
    for dry_run in False, True:
        with pytest.raises(ValueError, match="far-date"):
            server.batch.update_objects("Offer", {"until": NEVER}, all_objects=True, dry_run=dry_run)
