"""An object that was read can be written back with the blank text or the far date that it has already."""

import pytest

from tests.support.definitions import ONE, TWO, prop, stored
from tests.support.expiring_classes import typed
from tests.support.stand_ins import DisguisedLocalMode
from weaviate.exceptions import BatchError

OFFER = {
    "class": "Offer",
    "properties": [prop("code", "text", tokenization="field"), prop("until", "date"), prop("price", "int")],
}
VALUES = {"code": "", "until": "9999-12-31T00:00:00Z"}


def replace(client, offer, uuid):
    client.data_object.replace(offer, uuid=uuid, upsert=True)


def in_block(client, offer, uuid):
    with client.batch as batch:
        batch.add_data_object(offer, uuid=uuid)


def by_import(client, offer, uuid):
    client.batch.import_objects([offer], type(offer), uuid=lambda _: uuid)


pytestmark = pytest.mark.parametrize("write", [replace, in_block, by_import])


@pytest.fixture
def client():
    client = DisguisedLocalMode().client()
    client.schema.create_class(OFFER)
    client.with_options(accept=["blank-text", "far-date"]).data_object.create(VALUES, "Offer", ONE)
    return client


@pytest.fixture
def offer(client):
    return client.data_object.get_by_id(ONE, class_name=typed(OFFER))


def test_the_object_keeps_these_values(client, offer, write):
    offer.price = 5

    write(client, offer, ONE)

    assert stored(client, "Offer") == {ONE: VALUES | {"price": 5}}


def test_a_copy_is_refused(client, offer, write):
    with pytest.raises((ValueError, BatchError), match=r"blank-text|far-date"):
        write(client, offer, TWO)

    assert stored(client, "Offer") == {ONE: VALUES}


def test_a_value_that_another_program_has_since_corrected_is_refused(client, offer, write):
    client.data_object.replace({"code": "A1"}, "Offer", ONE)

    with pytest.raises((ValueError, BatchError), match=r"blank-text|far-date"):
        write(client, offer, ONE)

    assert stored(client, "Offer") == {ONE: {"code": "A1"}}
