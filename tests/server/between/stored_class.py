"""A class on a server, as another program sees it. That program uses plain requests."""

import time
from uuid import uuid4

from tests.support.stand_ins import exchange_with
from weaviate.util import generate_uuid5 as uuid_of


class StoredClass:
    """The class exists during a `with` block. A subclass gives it `definitions` and a method `fill`.

    The last definition is that of the class itself. The others are the targets of its references.
    """

    def __init__(self, transport):
        self.transport = transport
        self.name = f"Test{uuid4().hex}"
        self.tenant = None

    def __enter__(self):
        self.fill()
        return self

    def __exit__(self, *_):
        self.drop()

    def send(self, method, path, body=None):
        status, content = exchange_with(self.transport)(method, f"/v1{path}", body)
        assert status < 300, (method, path, status, content)
        return content

    def change_schema(self, path, body):
        self.send("POST", path, body)

    def create(self, without=None):
        """Create the classes. `add_property` adds the property `without` later."""
        for definition in self.definitions():
            properties = [item for item in definition["properties"] if item["name"] != without]
            self.change_schema("/schema", definition | {"properties": properties})
            if self.tenant:
                self.change_schema(f"/schema/{definition['class']}/tenants", [{"name": self.tenant}])

    def add_property(self, name):
        [item] = [item for item in self.definitions()[-1]["properties"] if item["name"] == name]
        self.change_schema(f"/schema/{self.name}/properties", item)

    def drop(self):
        for definition in reversed(self.definitions()):
            self.send("DELETE", f"/schema/{definition['class']}")

    def beacon(self, number):
        return f"weaviate://localhost/{self.name}/{uuid_of(number)}"

    def put(self, uuid, values, **vectors):
        time.sleep(0.001)  # each version needs an update time of its own
        properties = {name: value for name, value in values.items() if value is not None}
        item = {"class": self.name, "id": uuid, "properties": properties, "tenant": self.tenant, **vectors}
        [stored] = self.send("POST", "/batch/objects", {"objects": [item]})
        assert not stored["result"].get("errors"), stored

    def delete(self, uuid):
        parameters = f"?tenant={self.tenant}" if self.tenant else ""
        self.send("DELETE", f"/objects/{self.name}/{uuid}{parameters}")
