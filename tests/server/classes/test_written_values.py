"""Every write of a typed class takes the values that its constructor takes, and stores the same."""

import dataclasses
import json
from collections import UserString
from datetime import UTC, date, datetime
from decimal import Decimal
from types import SimpleNamespace
from uuid import uuid4

import numpy as np
import pydantic
import pytest
from weaviate_codegen.cli import main as codegen

from tests.support.definitions import prop
from tests.support.stand_ins import UUID
from tests.support.tools import load_module
from weaviate.exceptions import BatchError

pytestmark = pytest.mark.same_on_all_versions

PRICE, DAY, MIDNIGHT = Decimal("19.99"), date(2024, 1, 2), datetime(2024, 1, 2, tzinfo=UTC)


class LazyText(UserString):
    """A text whose letters are `str`, like those of a lazy translation."""

    def __iter__(self):
        return iter(self.data)


@pytest.fixture
def shop(client, make_class, tmp_path):
    """The typed classes `Product` and `Maker`, with one stored object of each."""
    fields = [prop("listPrice", "number"), prop("day", "date")]
    maker = make_class(prop("name", "text"), vectorizer="none")
    product = make_class(
        *(prop("price", "number"), prop("prices", "number[]"), prop("stock", "int"), prop("photo", "blob")),
        *(prop("releasedOn", "date"), prop("days", "date[]"), prop("tags", "text[]"), prop("madeBy", maker)),
        *(prop("isNew", "boolean"), prop("sizes", "int[]"), prop("flags", "boolean[]")),
        prop("offer", "object") | {"nestedProperties": fields},
        prop("offers", "object[]") | {"nestedProperties": fields},
        vectorizer="none",
    )
    schema, out = tmp_path / "schema.json", tmp_path / "shop.py"
    schema.write_text(json.dumps({"classes": [client.schema.get(maker), client.schema.get(product)]}))
    assert codegen(["classes", "--strict", f"--schema={schema}", f"--out={out}"]) == 0
    module = load_module(out, f"shop_{uuid4().hex}")
    made = SimpleNamespace(Product=getattr(module, product), Maker=getattr(module, maker))
    made.Offer = getattr(module, f"{product}Offer")
    made.maker = made.Maker(name="Acme")
    client.data_object.create(made.maker)
    client.batch.configure(raise_on_error=True, callback=None)
    return made


def assigned(client, model, row):
    stored = client.data_object.get_by_id(UUID, class_name=model)
    for name, value in row.items():
        setattr(stored, name, value)
    client.data_object.update(stored)


def created(client, model, row):
    client.data_object.delete(UUID, model)
    client.data_object.create(row, model, UUID)


def in_a_batch(client, model, row):
    with client.batch as batch:
        batch.add_data_object(row, model, UUID)


def imported(client, model, rows):
    client.batch.import_objects(rows, model, uuid=lambda _: UUID)


def as_dataclass(row):
    return dataclasses.make_dataclass("Row", row)(**row)


def as_pydantic(row):
    return pydantic.create_model("Row", **dict.fromkeys(row, (object, ...)))(**row)


TYPED_WRITES = {
    "constructor": lambda client, model, row: client.data_object.replace(model(uuid=UUID, **row)),
    "assignment": assigned,
}
DICT_WRITES = {
    "create": created,
    "update": lambda client, model, row: client.data_object.update(row, model, UUID),
    "replace": lambda client, model, row: client.data_object.replace(row, model, UUID),
    "batch": in_a_batch,
    "import a list": lambda client, model, row: imported(client, model, [row]),
    "import a stream": lambda client, model, row: imported(client, model, iter([row])),
    "import a dataclass": lambda client, model, row: imported(client, model, [as_dataclass(row)]),
    "create a pydantic model": lambda client, model, row: created(client, model, as_pydantic(row)),
    "import a pydantic model": lambda client, model, row: imported(client, model, [as_pydantic(row)]),
    "update rows": lambda client, model, row: client.batch.update_objects(model, [row | {"id": UUID}]),
    "update all": lambda client, model, row: client.batch.update_objects(model, row, all_objects=True),
}
WRITES = TYPED_WRITES | DICT_WRITES


def stored_by(writes, client, shop, row):
    """Yield the name of each write, and the object that it makes of an empty one."""
    for name, write in writes.items():
        client.data_object.replace({}, shop.Product, UUID, upsert=True)
        write(client, shop.Product, dict(row))
        yield name, client.data_object.get_by_id(UUID, class_name=shop.Product)


def test_decimals_dates_bytes_and_sets(client, shop):
    row = {
        **{"price": PRICE, "prices": [PRICE, 5], "stock": Decimal("3.0"), "photo": b"\x00\xff"},
        **{"released_on": DAY, "days": (DAY, MIDNIGHT), "tags": {"tool"}},
        "offer": shop.Offer(list_price=PRICE, day=DAY),
    }

    for name, found in stored_by(WRITES, client, shop, row):
        assert (found.price, found.prices, found.stock, found.photo) == (19.99, [19.99, 5], 3, b"\x00\xff"), name
        assert (found.released_on, found.days, found.tags) == (MIDNIGHT, [MIDNIGHT, MIDNIGHT], ["tool"]), name
        assert (found.offer.list_price, found.offer.day) == (19.99, MIDNIGHT), name


def test_scalars_and_arrays_of_numpy(client, shop):
    scores = np.array([0.25, 0.75], dtype=np.float32)
    scalars = {"stock": scores.argmax(), "price": scores.max(), "is_new": scores.min() > 0.5}
    arrays = {"prices": scores, "sizes": np.arange(2), "flags": scores > 0.5, "tags": np.array(["tool"])}

    for name, found in stored_by(WRITES, client, shop, scalars | arrays):
        assert (found.stock, found.price, found.is_new) == (1, 0.75, False), name
        assert (found.prices, found.sizes, found.flags) == ([0.25, 0.75], [0, 1], [False, True]), name
        assert found.tags == ["tool"], name


def test_a_text_that_is_no_str_is_not_split_into_letters(client, shop):
    writes = [write for name, write in WRITES.items() if "pydantic" not in name]  # pydantic has its own error

    for write in writes:
        client.data_object.replace({}, shop.Product, UUID, upsert=True)

        with pytest.raises((TypeError, BatchError), match="tags must be a list of str, LazyText was given"):
            write(client, shop.Product, {"tags": LazyText("Garden")})

    with pytest.raises(TypeError, match="ContainsAny takes a list"):
        shop.Product.tags.contains_any(LazyText("Garden"))


def test_values_inside_nested_dicts(client, shop):
    offer = {"list_price": PRICE, "day": DAY}

    for name, found in stored_by(DICT_WRITES, client, shop, {"offer": offer, "offers": [offer]}):
        assert [(each.list_price, each.day) for each in (found.offer, *found.offers)] == [(19.99, MIDNIGHT)] * 2, name
    assert offer == {"list_price": PRICE, "day": DAY}


@pytest.mark.stress
@pytest.mark.each_commit
def test_each_form_of_a_reference(client, shop):
    uuid = shop.maker.uuid

    for targets in [shop.Maker.ref(uuid)], (shop.maker,), [uuid], [str(uuid)], {uuid}:
        for name, found in stored_by(WRITES, client, shop, {"made_by": targets}):
            assert [each.uuid for each in found.made_by] == [uuid], (name, targets)


def test_a_dict_still_takes_the_json_of_the_server(client, shop):
    beacon = {"beacon": f"weaviate://localhost/{shop.Maker.__collection__}/{shop.maker.uuid}"}
    row = {"releasedOn": "2024-01-02T00:00:00Z", "photo": "AP8=", "madeBy": [beacon]}

    for name, found in stored_by(DICT_WRITES, client, shop, row):
        assert (found.released_on, found.photo, found.made_by[0].uuid) == (MIDNIGHT, b"\x00\xff", shop.maker.uuid), name


def test_a_dict_gets_the_errors_of_the_constructor(client, shop):
    wrong = {
        "price must be a finite float": {"price": Decimal("NaN")},
        "stock must be int, Decimal was given": {"stock": PRICE},
        "made_by must be a list": {"made_by": shop.maker},
        "made_by leads to .*, not to": {"made_by": [shop.Product.ref(UUID)]},
    }

    for text, row in wrong.items():
        with pytest.raises(TypeError, match=text):
            shop.Product(**row)
        with pytest.raises(TypeError, match=text):
            client.data_object.create(row, shop.Product)


def test_a_wrong_reference_fails_only_its_row_of_an_import(client, shop):
    client.batch.configure(raise_on_error=False, callback=None)
    targets = shop.Product.ref(UUID), shop.Maker(name="never written"), shop.maker

    result = client.batch.import_objects([{"made_by": [each]} for each in targets], shop.Product)

    assert (result.read, len(result.failed)) == (3, 2)
    assert result.stored == 1
    assert "leads to" in result.failed[0].reason
    assert "write it first" in result.failed[1].reason


def test_a_uuid_from_the_content_is_the_same_for_each_form_of_a_reference(client, shop):
    for target in str(shop.maker.uuid), shop.Maker.ref(shop.maker.uuid), shop.maker:
        client.batch.import_objects([{"price": PRICE, "made_by": [target]}], shop.Product, uuid="content")

    assert len(list(client.data_object.iterate(shop.Product))) == 1


def test_filters_take_decimals_and_dates(client, shop):
    product = shop.Product
    client.data_object.create(product(price=PRICE, prices=[PRICE], released_on=DAY))
    client.data_object.create(product(price=5, prices=[5]))

    for where in product.price == PRICE, product.prices.contains_any([PRICE]), product.released_on >= DAY:
        assert [each.price for each in client.query.get(product).with_where(where).do()] == [19.99]
    assert client.batch.delete_objects(product, product.price > Decimal("5.5"))["results"]["successful"] == 1
