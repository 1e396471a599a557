"""Classes with every data type, named vectors, references and tenants, for tests of `weaviate copy`."""

from collections.abc import Sequence
from typing import Any

import weaviate
from weaviate import Tenant, TenantActivityStatus

CLASSES = ("CopiedAuthor", "CopiedBook", "CopiedNote")
UUIDS = [f"0000000{number}-1111-4111-8111-000000000001" for number in range(10)]

VALUES = {
    "text": "Tides",
    "int": 5,
    "number": 1.5,
    "boolean": True,
    "date": "2020-01-01T00:00:00.123456789+02:00",
    "uuid": UUIDS[9],
    "text[]": ["a", ""],
    "int[]": [1, -2],
    "number[]": [1.5, 2],
    "boolean[]": [True, False],
    "date[]": ["2020-01-01T00:00:00Z"],
    "uuid[]": [UUIDS[9]],
    "geoCoordinates": {"latitude": 1.5, "longitude": -2.25},
    "phoneNumber": {"input": "+49 171 1234567"},
    "blob": "YQ==",
    "object": {"a": "x", "many": [{"b": 1}, {}]},
}
"""A value of each data type."""


def create(client: weaviate.Client) -> None:
    """Create the classes with three objects, and a tenant that is inactive."""
    client.schema.create({"classes": [_author(), _book(), _note()]})
    client.data_object.create({"name": "Ann"}, "CopiedAuthor", UUIDS[1], [0.1, 0.2])
    properties = {_name(data_type): value for data_type, value in VALUES.items()}
    client.data_object.create(properties, "CopiedBook", UUIDS[2], {"one": [0.1, 0.2], "two": [1, 2, 3]})
    client.data_object.create({}, "CopiedBook", UUIDS[3], {"two": [3, 2, 1]})
    for uuid in (UUIDS[3], UUIDS[2], UUIDS[3]):
        client.data_object.reference.add(UUIDS[1], "wrote", uuid, "CopiedAuthor", "CopiedBook")
    client.data_object.reference.add(UUIDS[2], "by", UUIDS[1], "CopiedBook", "CopiedAuthor")
    client.schema.add_class_tenants("CopiedNote", [Tenant("ada"), Tenant("bob"), Tenant("cleo")])
    client.data_object.create({"text": "for ada"}, "CopiedNote", UUIDS[4], [1, 2], tenant="ada")
    client.data_object.create({"text": "for bob"}, "CopiedNote", UUIDS[4], [3, 4], tenant="bob")
    client.schema.update_class_tenants("CopiedNote", [Tenant("bob", TenantActivityStatus.COLD)])


def contents(client: weaviate.Client, classes: Sequence[str] = CLASSES) -> dict[Any, Any]:
    """Return the definitions, the tenants and the objects of classes. Inactive tenants are activated for it."""
    found: dict[Any, Any] = {}
    for name in classes:
        definition = found[name] = client.schema.get(name)
        tenants: list[Tenant | None] = [None]
        if definition["multiTenancyConfig"]["enabled"]:
            tenants = sorted(client.schema.get_class_tenants(name), key=lambda tenant: tenant.name)
            found[name, "tenants"] = tenants
            client.schema.update_class_tenants(name, [Tenant(tenant.name) for tenant in tenants])
        for tenant in tenants:
            tenant_name = tenant and tenant.name
            for item in client.data_object.iterate(name, tenant=tenant_name, include=["vector"]):
                del item["creationTimeUnix"], item["lastUpdateTimeUnix"]
                found[name, tenant_name, item["id"]] = item
        if tenants != [None]:
            client.schema.update_class_tenants(name, tenants)
    return found


def _author() -> dict[str, Any]:
    return {
        "class": "CopiedAuthor",
        "description": "People",
        "properties": [
            {"name": "name", "dataType": ["text"], "tokenization": "field", "indexFilterable": False},
            {"name": "wrote", "dataType": ["CopiedBook"]},
        ],
        "vectorIndexConfig": {"distance": "dot", "ef": 50},
        "invertedIndexConfig": {"indexNullState": True, "stopwords": {"preset": "none"}},
    }


def _book() -> dict[str, Any]:
    nested = [
        {"name": "a", "dataType": ["text"]},
        {"name": "many", "dataType": ["object[]"], "nestedProperties": [{"name": "b", "dataType": ["int"]}]},
    ]
    properties: list[dict[str, Any]] = [
        {
            "name": _name(data_type),
            "dataType": [data_type],
            **({"nestedProperties": nested} if data_type == "object" else {}),
        }
        for data_type in VALUES
    ]
    return {
        "class": "CopiedBook",
        "properties": [*properties, {"name": "by", "dataType": ["CopiedAuthor"]}],
        "vectorConfig": {
            "one": {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"},
            "two": {"vectorizer": {"none": {}}, "vectorIndexType": "flat"},
        },
    }


def _note() -> dict[str, Any]:
    return {
        "class": "CopiedNote",
        "multiTenancyConfig": {"enabled": True},
        "properties": [{"name": "text", "dataType": ["text"]}],
    }


def _name(data_type: str) -> str:
    return "a_" + data_type.replace("[]", "_list")
