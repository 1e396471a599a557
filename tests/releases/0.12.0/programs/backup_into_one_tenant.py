"""The client of one tenant imports a backup, and gets the objects of all its tenants."""

import weaviate

client = weaviate.Client(":memory:")
properties = [{"name": "owner", "dataType": ["text"]}, {"name": "draft", "dataType": ["text"]}]
client.schema.create_class({"class": "Note", "multiTenancyConfig": {"enabled": True}, "properties": properties})
client.schema.add_class_tenants("Note", ["anna", "ben"])
for tenant in ("anna", "ben"):
    client.data_object.create({"owner": tenant}, "Note", tenant=tenant)
client.schema.apply({"class": "Note"}, drop=["Note.draft"], backup="old.jsonl")

anna = client.with_options(tenant="anna")
anna.batch.import_objects("old.jsonl", "Note")

owners = sorted(each["properties"]["owner"] for each in anna.data_object.iterate("Note"))
assert owners == ["anna", "ben"], owners
