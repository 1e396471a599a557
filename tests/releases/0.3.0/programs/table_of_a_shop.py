"""The table of the guide to the command line is read without an option for its decimal mark."""

from pathlib import Path

import weaviate

Path("articles.csv").write_text("id;Title;Word Count;price\n1;Tides;1.200;12,50\n2;Baking bread;800;7,00\n")
client = weaviate.Client(":memory:")
client.batch.import_objects("articles.csv", "Product", detect_types=True, progress=False)

counts = sorted(each["properties"]["wordCount"] for each in client.data_object.iterate("Product"))
assert counts == [800, 1200], counts
