"""A query can select a part of a nested value. Writing that part back must not erase the rest."""

import pytest

from tests.support.definitions import ONE, TWO, declare, stored, typed
from tests.support.tools import generated_module
from weaviate.exceptions import BatchError

FIELDS = typed(label="text", remark="text", size="int")
ORDER = {
    "class": "Order",
    "properties": [*typed(code="text"), declare("lines", "object[]", *FIELDS), declare("gift", "object", *FIELDS)],
}
BAG = {"class": "Bag", "properties": typed(code="text")}
TEA = {"label": "tea", "remark": "urgent"}


@pytest.fixture(scope="module")
def order(tmp_path_factory):
    return generated_module(tmp_path_factory.mktemp("shop") / "parted_shop.py", {"classes": [ORDER]}).Order


@pytest.fixture
def client(client):
    client.schema.create_class(ORDER)
    client.data_object.create({"code": "a", "lines": [{"label": "cups"}]}, "Order", ONE)
    client.data_object.create({"code": "b", "lines": [TEA]}, "Order", TWO)
    return client


@pytest.mark.parametrize("is_changed", [False, True])
def test_an_update_by_a_filter_fails_only_the_matches_that_would_lose_fields(client, order, is_changed):
    first = client.query.get(order, [order.lines.label]).with_where(order.code == "a").first()
    if is_changed:
        first.lines = [*first.lines]

    with pytest.raises(BatchError, match="would erase remark") as raised:
        client.batch.update_objects(order, first, all_objects=True)

    assert [each.uuid for each in raised.value.result.failed] == [TWO]
    assert stored(client, "Order")[TWO]["lines"] == [TEA]


def test_a_list_that_is_assigned_without_reading_it_replaces_the_stored_one(client, order):
    second = client.query.get(order, [order.lines.label]).with_where(order.code == "b").first()
    second.lines = []

    client.data_object.update(second)

    assert stored(client, "Order")[TWO] == {"code": "b", "lines": []}


def test_a_whole_write_does_not_erase_the_unselected_fields_of_a_nested_object(client, order):
    client.data_object.update({"gift": TEA}, "Order", TWO)
    second = client.query.get(order, [order.code, order.lines, order.gift.label]).with_where(order.code == "b").first()

    with pytest.raises((BatchError, ValueError), match=r"would erase gift\.remark"), client.batch as batch:
        batch.add_data_object(second, uuid=TWO)

    assert stored(client, "Order")[TWO]["gift"] == TEA


def test_a_whole_write_of_all_fields_passes_although_some_are_empty(client, order):
    with client.batch as batch:
        for each in client.query.get(order).do():
            each.code = "c"
            batch.add_data_object(each, uuid=each.uuid)

    assert [each["code"] for each in stored(client, "Order").values()] == ["c", "c"]


def test_a_selected_field_counts_for_an_item_that_lacks_it(client, order):
    client.data_object.update({"lines": [TEA, {"label": "cups"}]}, "Order", TWO)
    second = client.query.get(order, [order.lines.label, order.lines.remark]).with_where(order.code == "b").first()
    second.lines.reverse()

    client.data_object.update(second)

    assert [line.get("remark") for line in stored(client, "Order")[TWO]["lines"]] == [None, "urgent"]


def test_the_field_of_a_new_item_does_not_stand_for_those_of_the_items_that_were_read(client, order):
    second = client.query.get(order, [order.lines.label]).with_where(order.code == "b").first()
    second.lines.append(type(second.lines[0])(label="cups", remark="later"))

    with pytest.raises(ValueError, match="would erase remark"):
        client.data_object.update(second)

    assert stored(client, "Order")[TWO]["lines"] == [TEA]


def test_an_unselected_field_that_is_stored_as_none_is_nothing_to_lose(client, order):
    client.data_object.update({"lines": [{"label": "cups", "remark": None}, {"label": "mugs"}]}, "Order", ONE)
    first = client.query.get(order, [order.lines.label]).with_where(order.code == "a").first()
    first.lines.reverse()

    client.data_object.update(first)

    assert stored(client, "Order")[ONE]["lines"] == [{"label": "mugs"}, {"label": "cups"}]


class TestDeeperLists:
    @pytest.fixture
    def crate(self, client, tmp_path):
        boxes = declare("boxes", "object[]", *typed(label="text"), declare("lines", "object[]", *FIELDS))
        crate = {"class": "Crate", "properties": [boxes, {"name": "holds", "dataType": ["Order", "Crate", "Bag"]}]}
        client.schema.create_class(BAG)
        client.schema.create_class(crate)
        client.data_object.create({}, "Crate", TWO)
        holds = [{"beacon": f"weaviate://localhost/{target}"} for target in (f"Order/{ONE}", f"Crate/{TWO}")]
        client.data_object.create({"boxes": [{"label": "a", "lines": [TEA]}], "holds": holds}, "Crate", ONE)
        return generated_module(tmp_path / "crated_shop.py", {"classes": [ORDER, BAG, crate]})

    def test_a_selected_field_does_not_stand_for_a_deeper_one_of_its_name(self, client, crate):
        kind = crate.Crate
        found = client.query.get(kind, [kind.boxes.label, kind.boxes.lines.remark]).with_where(kind.uuid == ONE).first()
        found.boxes.append(found.boxes[0])

        with pytest.raises(ValueError, match=r"would erase lines\.label\. "):
            client.data_object.update(found)

    def test_an_update_does_not_erase_the_references_to_an_unselected_class(self, client, crate):
        kind = crate.Crate
        found = client.query.get(kind, [kind.holds.on(crate.Order).code]).with_where(kind.uuid == ONE).first()
        found.holds.append(found.holds[0])

        with pytest.raises(ValueError, match=r"would erase Crate\. "):
            client.data_object.update(found)

    def test_an_update_keeps_the_references_to_several_selected_classes(self, client, crate):
        kind = crate.Crate
        fields = [kind.holds.on(crate.Order).code, kind.holds.on(kind).boxes]
        found = client.query.get(kind, fields).with_where(kind.uuid == ONE).first()
        found.holds.append(found.holds[0])

        client.data_object.update(found)

        assert {each["beacon"][-36:] for each in stored(client, "Crate")[ONE]["holds"]} == {ONE, TWO}

    @pytest.mark.parametrize(("emptied", "changed"), [("boxes", "holds"), ("holds", "boxes")])
    def test_an_emptied_list_excuses_no_other(self, client, crate, emptied, changed):
        kind = crate.Crate
        fields = [kind.boxes.label, kind.holds.on(crate.Order).code]
        found = client.query.get(kind, fields).with_where(kind.uuid == ONE).first()
        getattr(found, emptied).clear()
        getattr(found, changed).append(getattr(found, changed)[0])

        with pytest.raises(ValueError, match=f"{changed} has only what a query selected"):
            client.data_object.update(found)

    def test_a_deeper_field_that_is_stored_as_none_is_nothing_to_lose(self, client, crate):
        kind = crate.Crate
        client.data_object.update({"boxes": [{"lines": [{"label": "tea", "remark": None}]}]}, "Crate", ONE)
        found = client.query.get(kind, [kind.boxes.lines.label]).with_where(kind.uuid == ONE).first()
        found.boxes.append(found.boxes[0])

        client.data_object.update(found)

        assert stored(client, "Crate")[ONE]["boxes"] == [{"lines": [{"label": "tea"}]}] * 2
