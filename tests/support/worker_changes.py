"""Each kind of schema change, for tests in which several workers apply it at once."""

from uuid import UUID

from tests.support.definitions import typed
from tests.support.indexes import drawn_vector
from tests.support.servers import wait_until_writable

_VECTOR = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
_OLD = {"properties": typed(title="text", words="text", year="int"), "vectorConfig": {"body": _VECTOR}}
_RETYPED = {"properties": typed(words="int")}
CHANGES = {
    "new classes": _OLD,
    "properties": {"properties": typed(a="text", b="int", c="date")},
    "settings": {"description": "New", "properties": typed(a="text"), "invertedIndexConfig": {"bm25": {"b": 0.5}}},
    "vector": {"vectorConfig": {"body": _VECTOR, "heading": _VECTOR}},
    "indexes": {
        "properties": [
            {"name": "title", "dataType": ["text"], "tokenization": "field"},
            {"name": "words", "dataType": ["text"], "indexSearchable": False},
        ]
    },
    "copy": _RETYPED,
    "second copy": _RETYPED,
    "refill": _RETYPED,
    "two copies": _RETYPED,
}


def prepare(client, name, kind, count):
    """Create what a change starts from. Return the schema, the options of `apply`, and the `contents` afterwards."""
    wanted, other = {"class": name, **CHANGES[kind]}, f"{name}Other"
    if kind == "new classes":
        return {"classes": [{"class": other, "properties": typed(about=name)}, wanted]}, {}, {}
    classes = [wanted, wanted | {"class": other}] if kind == "two copies" else [wanted]
    client.schema.apply({"classes": [{"class": each["class"], **_OLD} for each in classes]})
    if kind == "second copy":
        client.schema.apply({"class": name}, drop=[f"{name}.year"])
        wait_until_writable(client, name)
    with client.batch as batch:
        for number in range(1, count + 1):
            batch.add_data_object({"words": str(number)}, name, UUID(int=number), {"body": drawn_vector(number)})
    accept = ["filters"] if kind == "indexes" else []
    convert = int if CHANGES[kind] is _RETYPED else str
    expected = {number: (convert(number), drawn_vector(number)) for number in range(1, count + 1)}
    return {"classes": classes}, {"alias": kind != "refill", "accept": accept}, expected


def contents(client, name):
    items = client.data_object.iterate(name, include=["vector"])
    return {UUID(item["id"]).int: (item["properties"]["words"], item["vectors"]["body"]) for item in items}
