"""Draws two classes with wide, sparse and linked objects, usually in several tenants that share their uuids."""

import random
from copy import copy
from dataclasses import dataclass
from uuid import UUID

from tests.server.text_model import MODULE
from tests.support.definitions import declare, prop
from tests.support.servers import wait_until_writable

BOOK = "RestoredBook"
AUTHOR = "RestoredAuthor"
DIMENSIONS = 4

LINKS = {
    "no": {},
    "forward": {BOOK: AUTHOR},
    "backward": {AUTHOR: BOOK},
    "own": {BOOK: BOOK},
    "mutual": {BOOK: AUTHOR, AUTHOR: BOOK},
}
"""The classes that have the cross-reference `to`, with its target."""

TEXTS = ["plain words", "007", 'a,b;"c"\nd', " pad ", "null", "NaN", "[1]", "true", "=1+1", "é😀", "1e5", "N/A", "{}"]
DATES = ["2024-03-04T05:06:07Z", "1969-12-31T23:59:59.123Z"]
VALUES = {
    "text": TEXTS,
    "int": [0, -1, 1200, 2**40],
    "number": [0, 1.234, 1e-9, 3, 0.1 + 0.2],
    "boolean": [True, False],
    "date": DATES,
    "uuid": [str(UUID(int=7))],
    "object": [{"count": 0}, {"label": "007", "tags": ["a"]}, {"count": 2, "inner": {"day": DATES[0]}}],
    "blob": ["aGVsbG8=", "1234", "+/+/"],
    "geoCoordinates": [{"latitude": 1.5, "longitude": 0}],
    "phoneNumber": [{"input": "020 1234567", "defaultCountry": "nl"}],
}
"""Values that every format preserves, but that a careless reader would change."""

DATA_TYPES = [*VALUES, "text[]", "int[]", "number[]", "boolean[]", "date[]", "uuid[]", "object[]"]
NESTED = [
    declare("count", "int"),
    declare("inner", "object", declare("day", "date")),
    declare("label", "text"),
    declare("tags", "text[]"),
]
MISLEADING_NAMES = ["uuid", "class", "tenant", "properties", "vectors", "sourceId", "embedding", "error", "_key"]


@dataclass
class Item:
    class_name: str
    tenant: str | None
    uuid: str
    properties: dict
    vectors: dict


@dataclass
class Library:
    """Class definitions and their objects. `tenants` is `[None]` if the classes have none."""

    classes: list[dict]
    tenants: list[str | None]
    links: str
    items: list[Item]

    def create(self, client):
        """Create the classes and their tenants, without objects."""
        client.schema.apply({"classes": self.classes})
        self.add_tenants(client)
        if self.tenants == [None]:
            wait_until_writable(client, BOOK)

    def add_tenants(self, client):
        for name in (BOOK, AUTHOR):
            for tenant in filter(None, self.tenants):
                if not client.schema.tenant_exists(name, tenant):
                    client.schema.add_class_tenants(name, [tenant])

    def fill(self, client):
        """Store the objects. They are written twice, because a cross-reference needs its target."""
        self.damage(client)
        _store(client, self.items, lambda item: item.properties)

    def damage(self, client, *, with_vectors=False):
        """Replace the properties of all objects, and optionally their vectors."""
        items = [_with_other_vectors(item) for item in self.items] if with_vectors else self.items
        _store(client, items, lambda _: {"title": "damaged"})


def _with_other_vectors(item):
    other = copy(item)
    other.vectors = {name: vector[::-1] for name, vector in item.vectors.items()}
    return other


def _store(client, items, properties_of):
    with client.batch(batch_size=500, raise_on_error=True) as batch:
        for item in items:
            batch.add_data_object(properties_of(item), item.class_name, item.uuid, item.vectors, tenant=item.tenant)


def draw_library(seed, *, has_module, books):
    """Draw a library. Its first tenant has `books` books. `has_module` says that the server has a vectorizer."""
    rng = random.Random(seed)
    tenants = rng.choices([[None], ["anna", "ben"], ["anna", "ben", "none"]], weights=[1, 3, 1])[0]
    links = rng.choice(list(LINKS))
    vectors = rng.choice(["unnamed", "named", "both"])
    classes = [
        _draw_class(rng, BOOK, rng.choice([8, 64, 64]), vectors, uses_module=rng.random() < 0.5 and has_module),
        _draw_class(rng, AUTHOR, 3, "unnamed", uses_module=False),
    ]
    uuids = [str(UUID(int=rng.getrandbits(128))) for _ in range(books)]
    shared_uuids = uuids[:6]
    items = []
    for definition in classes:
        name = definition["class"]
        definition["multiTenancyConfig"] = {"enabled": tenants != [None]}
        if name in LINKS[links]:
            definition["properties"].append(prop("to", LINKS[links][name]))
        for tenant in tenants:
            for uuid in uuids if (name, tenant) == (BOOK, tenants[0]) else shared_uuids:
                properties = _draw_properties(rng, definition, shared_uuids) | {"title": f"{name} of {tenant}"}
                if uuid == uuids[0]:
                    properties["rank"] = 1  # the bad days spoil ranks, so each tenant needs one
                items.append(Item(name, tenant, uuid, properties, _draw_vectors(rng, definition)))
    return Library(classes, tenants, links, items)


def _draw_class(rng, name, width, vectors, *, uses_module):
    properties = [prop("title", "text"), _unindexed("rank", "int")]
    properties += [_unindexed(f"p{number}", rng.choice(DATA_TYPES)) for number in range(width)]
    properties += [_unindexed(each, "text") for each in rng.sample(MISLEADING_NAMES, 3)]
    definition = {"class": name, "properties": properties}
    if vectors != "named":
        definition["vectorizer"] = "none"
    if vectors != "unnamed":
        vectorizer = {MODULE: {"properties": ["title"]}} if uses_module else {"none": {}}
        definition["vectorConfig"] = {
            "meaning": {"vectorizer": vectorizer, "vectorIndexType": "hnsw"},
            "optional": {"vectorizer": {"none": {}}, "vectorIndexType": "flat"},
        }
        if uses_module:
            properties.append(prop("secret", "text", moduleConfig={MODULE: {"skip": True}}))
    return definition


def _unindexed(name, data_type):
    """Return a property without indexes, each of which would cost the server a folder for each tenant."""
    nested = NESTED if data_type.startswith("object") else ()
    return declare(name, data_type, *nested) | {"indexFilterable": False, "indexSearchable": False}


def _draw_properties(rng, definition, targets):
    filled = [each for each in definition["properties"] if rng.random() < 0.5]
    return {each["name"]: _draw_value(rng, each["dataType"][0], targets) for each in filled}


def _draw_value(rng, data_type, targets):
    if data_type in (BOOK, AUTHOR):
        chosen = rng.sample(targets, rng.randint(1, 2))
        return [{"beacon": f"weaviate://localhost/{data_type}/{uuid}"} for uuid in chosen]
    if data_type.endswith("[]"):
        return rng.choices(VALUES[data_type.removesuffix("[]")], k=rng.randint(0, 2))
    return rng.choice(VALUES[data_type])


def _draw_vectors(rng, definition):
    names = [name for name in definition.get("vectorConfig", ()) if name != "optional" or rng.random() < 0.5]
    if "vectorizer" in definition:
        names.append("")
    return {name: [rng.random() for _ in range(DIMENSIONS)] for name in names}
