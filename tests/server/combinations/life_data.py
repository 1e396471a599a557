"""The class whose objects have drawn lives, and the calls that write them."""

import copy
import os
from contextlib import contextmanager
from unittest.mock import patch

from tests.server.combinations.life_rules import Place
from tests.server.combinations.workbench import workbench
from tests.support.definitions import declare, typed, uid

NAME = "LifeNote"
_FIELDS = typed(label="text", size="int")
DEFINITION = {
    "class": NAME,
    "vectorizer": "none",
    "multiTenancyConfig": {"enabled": True},
    "properties": [
        *typed(text="text", stars="int", tags="text[]"),
        declare("cover", "object", *_FIELDS),
        declare("parts", "object[]", *_FIELDS),
        declare("links", NAME),
    ],
}
PROPERTIES = [each["name"] for each in DEFINITION["properties"]]
WITHOUT_LINKS = PROPERTIES[:-1]
TENANTS = ["north", "south", "west"]

KEYS = [uid(1), uid(2)]
"""The uuids that every tenant has. References lead to them, so they are never deleted."""

INDEX = uid(9)
"""An object that refers to all `KEYS`. It keeps its vector, which sets the length for the other vectors."""

VECTOR = [1.0, 2.0]


@contextmanager
def life_workbench(address):
    # The oracle judges properties, and the refusal of a new text without a vector would hide what a write stores.
    with patch.dict(os.environ, WEAVIATE_TYPED_ACCEPT="erased-vector"), workbench(address, [DEFINITION]) as bench:
        bench.admin.schema.create_class(DEFINITION)
        bench.admin.schema.add_class_tenants(NAME, TENANTS)
        yield bench


def stored(client):
    """Return the values at each place."""
    return {
        Place(tenant, each["id"]): plain(each["properties"])
        for tenant in TENANTS
        for each in client.data_object.get(class_name=NAME, tenant=tenant, limit=200)["objects"]
    }


def reset(client, draw_value):
    """Leave only `KEYS` and `INDEX` in each tenant, with values that no other object has."""
    links = {KEYS[0]: [], KEYS[1]: KEYS[:1], INDEX: KEYS}
    for place in stored(client):
        if place.uuid not in links:
            client.data_object.delete(place.uuid, NAME, tenant=place.tenant)
    for tenant in TENANTS:
        for uuid, targets in links.items():
            row = {name: draw_value(name) for name in WITHOUT_LINKS}
            row["links"] = [{"beacon": f"weaviate://localhost/{NAME}/{target}"} for target in targets]
            client.data_object.replace(row, NAME, uuid, VECTOR, tenant=tenant, upsert=True)


def plain(value):
    """Return a copy of a value without empty parts, and with references as uuids."""
    if type(value).__name__ == NAME:
        return str(value.uuid)
    if hasattr(value, "to_dict"):
        return plain(value.to_dict())
    if isinstance(value, list):
        return [plain(item) for item in value]
    if isinstance(value, dict) and "beacon" in value:
        return value["beacon"].rpartition("/")[2]
    if isinstance(value, dict):
        return {name: plain(item) for name, item in value.items() if item}
    return value


def typed_value(models, name, value):
    if value and name == "cover":
        return models.LifeNoteCover(**value)
    if value and name == "parts":
        return [models.LifeNoteParts(**item) for item in value]
    return copy.copy(value)


def send(call, client, note, *, uuid=None, vector=None, tenant=None, collect=list):
    """Write an object with one of the calls, and return the errors that it reports."""
    single = {"uuid": uuid, "vector": vector, "tenant": tenant}
    job = {"uuid": uuid and (lambda _: uuid), "vector": vector and [vector], "tenant": tenant}
    match call:
        case "import":
            return client.batch.import_objects(collect([note]), type(note), if_exists="replace", **job).failed
        case "update rows" | "upsert rows":
            return client.batch.update_objects(type(note), collect([note]), upsert=call == "upsert rows", **job).failed
        case "batch":
            with client.batch(callback=None) as batch:
                batch.add_data_object(note, **single)
            return list(batch.failed_objects)
        case "upsert":
            client.data_object.replace(note, upsert=True, **single)
        case _:
            getattr(client.data_object, call)(note, **single)
    return []
