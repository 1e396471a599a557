"""Checkers accept the values that writes, filters and boosts take, and reads keep their types."""

import json
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen

from tests.typing import checkers

pytestmark = pytest.mark.tools

TYPES = {
    "price": "number",
    "prices": "number[]",
    "day": "date",
    "days": "date[]",
    "cents": "int",
    "parts": "Product",
    "sizes": "int[]",
    "sold": "boolean",
    "tags": "text[]",
}
FORMS = {"lenient": ["--client"], "strict": ["--strict"], "stubbed": ["--strict", "--client"]}
PROGRAM = """\
from datetime import date, datetime, timedelta
from decimal import Decimal
from typing import Any, assert_type
import numpy as np
from {}_shop import Product, TypedClient
client, price, day = TypedClient(), Decimal("19.99"), date.today()
product = Product(price=price, prices=[price, 1.5], day=day, days=[day])
product.price, product.prices, product.day, product.days = price, [price], day, [day]
assert_type(Product().price, float | None)
assert_type(Product().prices, list[float] | None)
assert_type(Product().day, datetime | None)
assert_type(Product().days, list[datetime] | None)
query = client.query.get(Product, [Product.price, Product.prices, Product.cents])
query.with_where((Product.price < price) & (Product.price == price) & Product.price.contains_any([price]))
query.with_where((Product.prices >= price) & Product.prices.contains_all([price]))
query.with_where(Product.parts.on(Product).prices.contains_any([price]))
assert_type(query.do()[0].prices, list[float] | None)
client.query.aggregate(Product).with_fields(Product.prices.agg.mean)
client.data_object.create(dict(price=price), Product)
client.data_object.update({{"prices": [price], "parts": [product, Product.ref(product.uuid)]}}, Product, product.uuid)
client.data_object.replace({{"price": price, "day": day}}, Product, product.uuid, upsert=True)
client.data_object.replace(product, upsert=True)
scores = np.array([0.25, 0.75], dtype=np.float32)
Product(cents=np.int64(1), price=np.float32(0.5), sold=np.True_, prices=scores, sizes=np.arange(2))
product.cents, product.price, product.sold, product.prices = np.int64(1), np.int64(1), np.True_, [np.float32(0.5)]
week = timedelta(days=7)
query.with_boost({{"conditions": [{{"timeDecay": {{"property": Product.day, "scale": week, "origin": day}}}}]}})
query.with_boost({{"conditions": [{{"timeDecay": {{"property": "day", "scale": "7d", "offset": week}}}}]}})
query.with_boost({{"conditions": [{{"numericDecay": {{"property": Product.price, "origin": 1, "scale": 2}}}}]}})
query.with_boost({{"conditions": [{{"propertyValue": {{"property": Product.cents}}}}]}})
def add_filters(values: list[Any], name: str) -> None:
    for field, value in [(Product.cents, values[0]), (Product.day, values[1]), (Product.sold, values[2])]:
        query.and_where(field == value)
    query.and_where({{"cents": Product.cents, "price": Product.price}}[name] == 0)
    query.with_sort(({{"sold": Product.sold}}.get(name) or Product.cents).asc())
query.with_where(Product.sold and Product.cents > 1)  # mistake
query.with_where(Product.tags and Product.cents > 1)  # mistake
query.with_where(Product.cents == "1")  # mistake
Product(cents=np.float32(0.5))  # mistake
Product(sold=np.int64(1))  # mistake
Product(price=scores)  # mistake
query.with_where(Product.tags == "tea")  # mistake
query.with_where(Product.parts == product)  # mistake
query.with_where((Product.tags == "tea") & (Product.cents > 1))  # mistake
query.with_where((Product.cents > 1) & (Product.parts == product))  # mistake
query.with_where(~Product.sold)  # mistake
Product(price="19.99")  # mistake
Product(prices=["19.99"])  # mistake
Product(day="2024-01-02")  # mistake
Product(cents=price)  # mistake
query.with_where(Product.price < "19.99")  # mistake
query.with_where(Product.prices.contains_any([day]))  # mistake
client.data_object.replace(product, upsert="yes")  # mistake
client.data_object.update(product, upsert=True)  # mistake
"""


@pytest.mark.parametrize("checker", ["mypy", "basedpyright", "ty", "pyrefly"])
def test_only_the_mistakes_are_flagged(checker: str, tmp_path: Path) -> None:
    properties = [{"name": name, "dataType": [data_type]} for name, data_type in TYPES.items()]
    schema = tmp_path / "schema.json"
    schema.write_text(json.dumps({"class": "Product", "properties": properties}))
    for form, options in FORMS.items():
        codegen(["classes", *options, f"--schema={schema}", f"--out={tmp_path / form}_shop.py"])
        (tmp_path / f"{form}.py").write_text(PROGRAM.format(form))
    programs = [f"{form}.py" for form in FORMS]
    mistakes = [number for number, line in enumerate(PROGRAM.splitlines(), 1) if line.endswith("# mistake")]

    errors = [message for message in getattr(checkers, checker)(tmp_path, *programs) if message.is_error]

    assert [error for error in errors if error.line not in mistakes] == []
    assert {(error.file, error.line) for error in errors} == {(name, line) for name in programs for line in mistakes}
