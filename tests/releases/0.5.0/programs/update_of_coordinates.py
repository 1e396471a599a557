"""An update reads a string with three decimals as a fraction."""

import weaviate

client = weaviate.Client(":memory:")
client.batch.import_objects([{"code": "BER", "latitude": 52.5}], "Station", uuid="code")
client.batch.update_objects("Station", [{"code": "BER", "latitude": "52.520"}], uuid="code")

(station,) = client.data_object.iterate("Station")
assert station["properties"] == {"code": "BER", "latitude": 52.52}, station
