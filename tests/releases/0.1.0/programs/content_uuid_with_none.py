"""With `uuid="content"`, an object with a None has a uuid of its own."""

import weaviate

client = weaviate.Client(":memory:")
client.batch.import_objects([{"title": "Tides", "subtitle": None}], "Book", uuid="content", progress=False)

uuids = [each["id"] for each in client.data_object.get(class_name="Book")["objects"]]
assert uuids == ["41eee1dc-fc64-5e04-ae66-44e5d4bb437d"], uuids
