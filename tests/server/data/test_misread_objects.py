"""A server tells the type of a nested object by its fields. A write that it would misread is refused."""

import pytest

from tests.support.definitions import ONE, declare, stored, typed
from tests.support.local_mode import BACK_ENDS

SPOT = declare("spot", "object", *typed(latitude="text", longitude="text", street="text"))
PINGS = declare("pings", "object[]", *typed(beacon="text", label="text"))
TEXTS = {"latitude": "52N", "longitude": "4E"}
PING = {"beacon": "north", "label": "weak"}


@pytest.mark.not_for(*BACK_ENDS, reason="local mode reads such objects as they are")
@pytest.mark.parametrize("declared", [[SPOT, PINGS], []], ids=["declared", "new"])
@pytest.mark.parametrize(
    ("values", "refusal"), [({"spot": TEXTS}, "neither read nor delete"), ({"pings": [PING]}, "lose 'label'")]
)
def test_an_object_that_would_not_come_back_whole_is_refused(client, make_class, declared, values, refusal):
    name = make_class(*declared)

    with pytest.raises(ValueError, match=refusal):
        client.data_object.create(values, name, ONE)

    assert stored(client, name) == {}


@pytest.mark.parametrize(
    "values", [{"spot": TEXTS | {"street": "Mill Lane"}}, {"pings": [PING, {"label": "none"}]}], ids=str
)
def test_an_object_that_only_resembles_one_comes_back_whole(client, make_class, values):
    name = make_class(SPOT, PINGS)

    client.data_object.create(values, name, ONE)

    assert stored(client, name) == {ONE: values}


@pytest.mark.since("1.30")
def test_an_empty_third_field_makes_a_pair_of_texts_readable(client, make_class):
    name = make_class(SPOT)

    client.data_object.create({"spot": TEXTS | {"street": None}}, name, ONE)

    assert TEXTS.items() <= stored(client, name)[ONE]["spot"].items()
