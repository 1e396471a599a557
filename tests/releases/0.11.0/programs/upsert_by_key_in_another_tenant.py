"""In another tenant, an upsert creates a read object under its own uuid despite `uuid=`, so references find it."""

import runpy
from pathlib import Path

import weaviate

Note = runpy.run_path(str(Path(__file__).parents[1] / "library.py"))["Note"]

client = weaviate.Client(":memory:")
client.schema.create_class({"class": "Note", "multiTenancyConfig": {"enabled": True}})
client.schema.add_class_tenants(Note, ["north", "south"])
uuid = client.data_object.create(Note(text="tides"), tenant="north")
notes = list(client.data_object.iterate(Note, tenant="north"))

client.batch.update_objects(Note, notes, uuid=Note.text, upsert=True, tenant="south")

uuids = [str(note.uuid) for note in client.data_object.iterate(Note, tenant="south")]
assert uuids == [uuid], uuids
