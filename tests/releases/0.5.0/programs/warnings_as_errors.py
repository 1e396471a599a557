"""An import of new keys and a delete by words are right, so they pass with warnings as errors."""

import warnings

import weaviate

client = weaviate.Client(":memory:")
client.data_object.create({"slug": "first", "text": "Nice article"}, "Comment")
spam = {"path": ["text"], "operator": "ContainsAny", "valueTextArray": ["lottery", "casino"]}

with warnings.catch_warnings():
    warnings.simplefilter("error")
    client.batch.import_objects([{"slug": "second", "text": "Win the lottery now"}], "Comment", uuid="slug")
    result = client.batch.delete_objects("Comment", spam)

assert result["results"]["successful"] == 1, result
