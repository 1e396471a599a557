"""A row whose id is "" is stored once, however often it is imported, and an update finds it."""

import weaviate

client = weaviate.Client(":memory:")
for _ in range(3):
    client.batch.import_objects([{"id": "about", "title": "About us"}, {"id": "", "title": "Home"}], "Page")
client.batch.update_objects("Page", [{"id": "", "title": "Start"}])

titles = sorted(each["properties"]["title"] for each in client.data_object.iterate("Page"))
assert titles == ["About us", "Start"], titles
