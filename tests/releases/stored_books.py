"""The objects of the samples in formats/, and how a release writes each kind of file. See `write_formats.py`."""

import json
import subprocess
import sys
from pathlib import Path

import weaviate

TYPES = {
    "title": "text",
    "pages": "int",
    "price": "number",
    "inPrint": "boolean",
    "published": "date",
    "tags": "text[]",
    "place": "geoCoordinates",
    "sequel": "Book",
}
SHELF = {"name": "shelf", "dataType": ["object"], "nestedProperties": [{"name": "row", "dataType": ["int"]}]}
BOOK = {
    "class": "Book",
    "vectorizer": "none",
    "properties": [*({"name": name, "dataType": [kind]} for name, kind in TYPES.items()), SHELF],
}
ONE, TWO, THREE = (f"00000000-0000-0000-0000-00000000000{number}" for number in (1, 2, 3))
BOOKS = {
    ONE: ({"title": "=SUM(A1)", "pages": 7}, [1.0, 0.0]),
    TWO: ({"title": "'Tis 007", "tags": ["-1"]}, None),
    THREE: (
        {
            "title": 'Ebbe, Flut\n"Ωmega" 🌊',
            "pages": 2**40,
            "price": 1.125,
            "inPrint": False,
            "published": "1951-07-02T10:00:00Z",
            "tags": ["sea", "a|b"],
            "place": {"latitude": 52.5, "longitude": 4.25},
            "shelf": {"row": 2},
            "sequel": [{"beacon": f"weaviate://localhost/Book/{ONE}"}],
        },
        [0.5, -0.25],
    ),
}
"""The properties and the vector of each object."""

TENANTS = ("anna", "bert")
WITH_TENANTS = BOOK | {"multiTenancyConfig": {"enabled": True}}


def create_class(client, tenants=()):
    client.schema.create_class(WITH_TENANTS if tenants else BOOK)
    if tenants:
        client.schema.add_class_tenants("Book", [weaviate.Tenant(name) for name in tenants])


def write_local_file(tenants=()):
    with weaviate.Client(path="library.db") as client:
        create_class(client, tenants)
        for tenant in tenants or [None]:
            for uuid, (properties, vector) in BOOKS.items():
                client.data_object.create(properties, "Book", uuid, vector, tenant=tenant)


def _run(*arguments, status=0):
    command = [sys.executable, "-m", "weaviate", *arguments, "--url", "library.db"]
    assert subprocess.run(command, check=False).returncode == status


def write_exports():
    write_local_file()
    for suffix in "csv", "jsonl", "parquet", "xlsx":
        _run("export", "--class", "Book", "--vectors", "--schema", "--out", f"books.{suffix}")
    _run("export", "--class", "Book", "--vectors", "--spreadsheet", "--out", "books-spreadsheet.csv")


def write_backup():
    write_local_file(TENANTS)
    without_price = [item for item in BOOK["properties"] if item["name"] != "price"]
    Path("wanted.json").write_text(json.dumps({"classes": [WITH_TENANTS | {"properties": without_price}]}))
    _run("schema", "apply", "wanted.json", "--drop", "Book.price", "--yes", "--backup", "books.jsonl")


def write_failed_rows():
    """Import an export into a tenant that does not exist, so that every row fails."""
    write_local_file(TENANTS)
    _run("export", "--class", "Book", "--tenant", "anna", "--vectors", "--out", "export.jsonl")
    _run("import", "export.jsonl", "--class", "Book", "--tenant", "carl", "--failed", "books.jsonl", status=1)


def write_failed_rows_without_keys():
    """Import two files by their content. One has a price that is no number, and one a vector that is too long."""
    properties = [item for item in BOOK["properties"] if item["name"] in {"title", "price", "sequel"}]
    with weaviate.Client(path="library.db") as client:
        client.schema.create_class({"class": "Book", "properties": properties})
        client.data_object.create({"title": "Tides"}, "Book", ONE, [1, 2])
    Path("books.csv").write_text("Title,price\nTides,1.5\nEels,many\n")
    Path("sequels.csv").write_text(f"Title,sequel,vector\nEels,{ONE},[1 2 7.5]\n")
    for source, failed in ("books.csv", "failed.jsonl"), ("sequels.csv", "failed-sequels.jsonl"):
        _run("import", source, "--class", "Book", "--uuid", "content", "--failed", failed, status=1)


def write_position():
    """Save the position of a tenant's export after its first object."""
    write_local_file(TENANTS)
    with (
        weaviate.Client(path="library.db") as client,
        client.data_object.export("Book", tenant="anna", batch_size=1) as export,
    ):
        next(export)
        Path("books.position").write_text(export.position)
