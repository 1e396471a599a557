"""An import reads every record batch of an Arrow table, also after it has searched the table for a valid row."""

import pyarrow as pa

import weaviate
from tests.support.definitions import typed


def test_no_row_is_lost_after_a_batch_of_invalid_rows():
    # The import creates the property `hash` itself, but only if a row is valid.
    batches = [pa.record_batch({"pages": [pages], "hash": ["ab" * 16]}) for pages in ("many", "1", "2")]
    with weaviate.Client(":memory:") as client:
        client.schema.create_class({"class": "Book", "properties": typed(pages="int")})

        result = client.batch.import_objects(pa.Table.from_batches(batches), "Book", raise_on_error=False)

        assert (result.read, len(result.failed)) == (3, 1)
        assert sorted(item["properties"]["pages"] for item in client.data_object.iterate("Book")) == [1, 2]
