"""A small library with all data types: how a release writes it, and everything that a client reads of it.

The archives of all releases have what `read` returned then, so its keys and queries must stay.
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import TYPE_CHECKING, Any
from uuid import UUID

if TYPE_CHECKING:
    import weaviate

SCHEMA = Path(__file__).with_name("library.schema.json")
CLASSES = ("Article", "Author", "Note", "Shelf")
TENANTS = {"Note": ("anna", "bert")}


def uuid(number: int) -> str:
    return str(UUID(int=number))


def fill(client: weaviate.Client) -> None:
    """Create the classes and their objects."""
    client.schema.create(str(SCHEMA))
    client.schema.add_class_tenants("Note", _tenants("anna", "bert"))
    create = client.data_object.create
    create({"name": "Rachel Carson", "born": "1907-05-27T00:00:00Z"}, "Author", uuid(1), vector=[0.5, 0.25])
    create({"name": 'Jürgen 🌊\n"Ωmega" \\ \u0000'}, "Author", uuid(2), vector=[-1e-7, 3.4e37])
    create({}, "Author", uuid(3))
    for number in range(20, 32):
        create({"place": f"Room {number}", "meters": number / 8}, "Shelf", uuid(number), vector=[number, 1])
    create(_article(), "Article", uuid(10), vector={"title": [1, 0, 0], "body": [0.1, 0.2]})
    rounding = client.with_options(accept=["rounded-integer"]).data_object
    rounding.create({"title": "Tides", "wordCount": 9007199254740993}, "Article", uuid(11), vector={"title": [0, 1, 0]})
    create({"title": "", "tags": [], "wordCount": None}, "Article", uuid(12))
    create({"title": "Gone"}, "Article", uuid(13))
    client.data_object.delete(uuid(13), "Article")
    client.data_object.update({"subtitle": "Moon and sea"}, "Article", uuid(11))
    create({"text": "for Anna"}, "Note", uuid(40), tenant="anna")
    create({"text": "for Bert"}, "Note", uuid(41), tenant="bert")


def write(client: weaviate.Client) -> None:
    """Change what a release stored: add, change and delete an object, and add a property, a class and a tenant."""
    client.data_object.create({"title": "New", "isbn": "1"}, "Article", uuid(14), vector={"title": [0, 0, 1]})
    client.data_object.update({"title": "Ebb and flow"}, "Article", uuid(11))
    client.data_object.delete(uuid(12), "Article")
    client.schema.create_class({"class": "Added", "properties": [{"name": "name", "dataType": ["text"]}]})
    client.data_object.create({"name": "new"}, "Added", uuid(50))
    client.schema.add_class_tenants("Note", _tenants("carl"))
    client.data_object.create({"text": "for Bert"}, "Note", uuid(42), tenant="bert")


def _tenants(*names: str) -> list[Any]:
    from weaviate.schema import Tenant

    return [Tenant(name) for name in names]


def _article() -> dict[str, Any]:
    return {
        "title": "The Sea Around Us",
        "subtitle": "Ein Buch über das Meer",
        "isbn": "978-0195147018",
        "wordCount": 90_000,
        "rating": 4.7,
        "inPrint": True,
        "published": "1951-07-02T10:00:00.123456789+02:00",
        "key": "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11",
        "cover": "iVBORw0KGgo=",
        "place": {"latitude": 52.36, "longitude": 4.9},
        "phone": {"input": "020 1234567", "defaultCountry": "nl"},
        "tags": ["sea", "tides", "Ωcean"],
        "counts": [1, -2, 3],
        "ratings": [0.1, -2.5e-8],
        "flags": [True, False],
        "dates": ["2024-02-29T00:00:00Z"],
        "keys": ["6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"],
        "details": {"pages": 230, "printer": {"city": "New York"}},
        "editions": [{"year": 1951}, {"year": 2018, "note": "paperback"}],
        "hasAuthors": [{"beacon": f"weaviate://localhost/Author/{uuid(number)}"} for number in (1, 2)],
        "related": [{"beacon": f"weaviate://localhost/{name}/{uuid(n)}"} for name, n in (("Author", 1), ("Shelf", 20))],
    }


def read(client: weaviate.Client) -> dict[str, Any]:
    """Return the schema, all objects with their vectors, and the answers to queries."""
    found = {"schema": client.schema.get(), "objects": objects(client)}
    found["tenants"] = sorted(
        [each.name, each.activity_status.value] for each in client.schema.get_class_tenants("Note")
    )
    found["answers"] = {text: client.query.raw(f"{{ {text} }}") for text in QUERIES}
    return json.loads(json.dumps(found))


def objects(client: weaviate.Client) -> dict[str, Any]:
    """Return all objects by uuid."""
    pages = [
        client.data_object.get(class_name=name, with_vector=True, limit=100, **({"tenant": tenant} if tenant else {}))
        for name in CLASSES
        for tenant in TENANTS.get(name, (None,))
    ]
    return {each["id"]: each for page in pages for each in page["objects"]}


ID = "_additional { id }"
QUERIES = (
    f'Get {{ Article(where: {{path: ["title"], operator: Like, valueText: "*sea*"}}) {{ title {ID} }} }}',
    f'Get {{ Article(where: {{path: ["wordCount"], operator: GreaterThan, valueInt: 5}}) {{ {ID} }} }}',
    f'Get {{ Article(where: {{path: ["published"], operator: LessThan, valueDate: "1960-01-01T00:00:00Z"}}) {{ {ID} }} }}',
    f'Get {{ Article(where: {{path: ["tags"], operator: ContainsAny, valueText: ["TIDES"]}}) {{ {ID} }} }}',
    f'Get {{ Article(where: {{path: ["subtitle"], operator: IsNull, valueBoolean: true}}) {{ {ID} }} }}',
    f'Get {{ Article(where: {{path: ["len(title)"], operator: Equal, valueInt: 5}}) {{ {ID} }} }}',
    f'Get {{ Article(where: {{path: ["hasAuthors", "Author", "name"], operator: Equal, valueText: "Rachel Carson"}}) {{ {ID} }} }}',
    f'Get {{ Article(where: {{path: ["place"], operator: WithinGeoRange, valueGeoRange: {{geoCoordinates: {{latitude: 52, longitude: 5}}, distance: {{max: 90000}}}}}}) {{ {ID} }} }}',
    "Get { Article { title details { pages printer { city } } hasAuthors { ... on Author { name } } phone { internationalFormatted } } }",
    'Get { Article(nearVector: {vector: [0, 1, 0], targetVectors: ["title"]}) { _additional { id distance } } }',
    f'Get {{ Article(bm25: {{query: "sea tides"}}) {{ {ID} }} }}',
    "Get { Shelf(nearVector: {vector: [25, 2]}, limit: 3) { place _additional { id distance vector } } }",
    f'Get {{ Shelf(sort: [{{path: ["meters"], order: desc}}], limit: 2, offset: 1) {{ {ID} }} }}',
    f'Get {{ Note(tenant: "bert") {{ text {ID} }} }}',
    "Aggregate { Shelf { meta { count } meters { mean maximum sum } } }",
)
"""Queries as text, since a query builder may add what a later server needs."""
