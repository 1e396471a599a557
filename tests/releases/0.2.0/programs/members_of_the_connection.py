"""A program makes resources of its own, uses members of the connection, and searches by keywords without a vector."""

import weaviate
from weaviate.batch import Batch
from weaviate.data import DataObject

client = weaviate.Client(":memory:")
connection = client._connection

connection.pause(0)
connection.drive(connection.wait_until_ready(1))
assert connection.has_message_api is True

for use_messages in (False, True):
    with Batch(connection, use_messages=use_messages) as batch:
        uuid = batch.add_data_object({"title": "Tides"}, "Book")
    assert DataObject(connection, use_messages=use_messages).exists(uuid, "Book")

assert "hybrid" in client.query.get("Book", ["title"]).with_hybrid("Tides", alpha=0, vector=[]).build()
