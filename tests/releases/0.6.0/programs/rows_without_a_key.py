"""Each row with an empty key is stored and counted, and None removes a value beside the option `null`."""

import weaviate

client = weaviate.Client(":memory:")
rows = [{"slug": slug, "title": title} for slug, title in [("shop", "Shop"), ("", "Home"), ("", "Help")]]

result = client.batch.import_objects(rows, "Page", uuid="slug")
client.batch.update_objects("Page", [{"slug": "shop", "title": None}], uuid="slug", null="-")

assert (result.stored, result.without_key, result.rows_without_key) == (3, 2, (1, 2)), result
titles = {each["properties"].get("title") for each in client.data_object.iterate("Page")}
assert titles == {None, "Home", "Help"}, titles
