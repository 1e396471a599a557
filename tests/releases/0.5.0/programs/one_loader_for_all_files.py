"""A loader passes the same options for all its files. `null` removes no value, and `skip_lines` loses no JSON row."""

from pathlib import Path

import weaviate

client = weaviate.Client(":memory:")
client.batch.import_objects([{"sku": key, "note": "fragile", "stock": 1} for key in "AB"], "Item", uuid="sku")
Path("shop.csv").write_text("Stock list of March\nsku,note,stock\nA,-,2\n")
Path("web.json").write_text('[{"sku": "B", "note": "-", "stock": 2}]')

for name in "shop.csv", "web.json":
    client.batch.update_objects("Item", name, uuid="sku", null="-", skip_lines=1)

items = [each["properties"] for each in client.data_object.iterate("Item")]
assert [(item["stock"], "note" in item) for item in items] == [(2, True), (2, True)], items
