"""The same objects, with every data type, in five layouts on three nodes."""

import random
import time
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from types import ModuleType

import weaviate
from tests.programs.three_nodes import ThreeNodes
from tests.support.blocking_facade import blocking_client
from tests.support.definitions import declare, typed, uid
from tests.support.tools import generated_module

TYPES = {
    "n": "int",
    "stars": "int",
    "large": "int",
    "price": "number",
    "sold": "boolean",
    "topic": "text",
    "document": "text",
    "title": "text",
    "day": "date",
    "owner": "uuid",
    "image": "blob",
    "tags": "text[]",
    "sizes": "int[]",
    "prices": "number[]",
    "flags": "boolean[]",
    "days": "date[]",
    "owners": "uuid[]",
    "place": "geoCoordinates",
    "phone": "phoneNumber",
    "part": "object",
    "parts": "object[]",
    "makers": "Maker",
}
NESTED = {"label": "text", "amount": "int", "words": "text[]"}
WORDS = ["sea", "tide", "salt", "bread", "eel", "reef", "kelp", "wave"]
MAKERS = [uid(1000 + number) for number in range(6)]
TENANT = "shop"

CLASSES = {
    "OneShard": {"shardingConfig": {"desiredCount": 1}},
    "ThreeShards": {},
    "Tenants": {"multiTenancyConfig": {"enabled": True}},
    "Replicas": {"replicationConfig": {"factor": 3}},
}
NAMED_VECTORS = {
    "flat": {"vectorizer": {"none": {}}, "vectorIndexType": "flat"},
    "multi": {
        "vectorizer": {"none": {}},
        "vectorIndexType": "hnsw",
        "vectorIndexConfig": {"multivector": {"enabled": True}},
    },
}
LAYOUTS = {
    "local shard": "OneShard",
    "remote shard": "OneShard",
    "three shards": "ThreeShards",
    "remote tenant": "Tenants",
    "replicas": "Replicas",
}
CLIENTS = ["default", "graphql", "asyncio"]


def draw_vector(draw):
    return [draw.randint(-512, 512) / 256 for _ in range(4)]


def draw_value(draw, data_type):
    if data_type.endswith("[]"):
        items = [draw_value(draw, data_type.removesuffix("[]")) for _ in range(draw.randint(1, 3))]
        return [item for position, item in enumerate(items) if item not in items[:position]]
    by_type = {
        "int": draw.randint(-2, 6),
        "number": draw.randint(-8, 40) / 4,
        "boolean": draw.random() < 0.4,
        "text": draw.choice(WORDS),
        "date": f"2024-03-{draw.randint(1, 28):02}T10:00:00Z",
        "uuid": uid(draw.randint(0, 5)),
        "blob": "aGVsbG8=",
        "geoCoordinates": {"latitude": draw.randint(4, 240) / 4, "longitude": draw.randint(4, 240) / 4},
        "phoneNumber": {"input": f"+1 202 555 01{draw.randint(10, 99)}"},
        "object": {"label": draw.choice(WORDS), "amount": draw.randint(0, 9), "words": draw.sample(WORDS, 2)},
        "Maker": [{"number": number} for number in draw.sample(range(len(MAKERS)), draw.randint(1, 2))],
    }
    return by_type[data_type]


def draw_row(n):
    draw = random.Random(n)
    optional = {name: draw_value(draw, data_type) for name, data_type in TYPES.items() if draw.random() < 0.85}
    return optional | {
        "n": n,
        "large": 2**30 + n,
        "topic": draw.choice(WORDS[:4]),
        "document": f"d{n % 15}",
        "title": " ".join(draw.sample(WORDS, 3)),
        "id": uid(n),
        "vector": draw_vector(draw),
        "flat": draw_vector(draw),
        "multi": [draw_vector(draw), draw_vector(draw)],
    }


def draw_rows():
    """Return fewer than the 100 objects that a search ranks, so that every search has one right answer."""
    return [draw_row(n) for n in range(90)]


def definition_of(class_name):
    properties = [
        declare(name, data_type, *typed(**NESTED)) if "object" in data_type else declare(name, data_type)
        for name, data_type in TYPES.items()
    ]
    indexes = {"vectorIndexType": "hnsw", "invertedIndexConfig": {"indexNullState": True}}
    return {"class": class_name, "properties": properties, **indexes, **CLASSES[class_name]}


def rest_object(row, class_name, vector_names):
    values = {name: row[name] for name in TYPES if name in row}
    if "makers" in row:
        values["makers"] = [
            {"beacon": f"weaviate://localhost/Maker/{MAKERS[each['number']]}"} for each in row["makers"]
        ]
    return {
        "class": class_name,
        "id": row["id"],
        "properties": values,
        "vector": row["vector"],
        "vectors": {name: row[name] for name in vector_names},
        "tenant": TENANT if class_name == "Tenants" else None,
    }


def wait_for_schema(nodes):
    """Wait until every node has applied the changes so far. Nodes apply them in order, so a last class proves it."""
    name = f"Last{time.monotonic_ns()}"
    give_up = time.monotonic() + 300
    with nodes.http() as http:
        last = {"class": name, "properties": typed(n="int"), "multiTenancyConfig": {"enabled": True}}
        http.post(f"{nodes.urls[0]}/v1/schema", json=last).raise_for_status()
        for url in nodes.urls:
            while not http.get(f"{url}/v1/schema/{name}", headers={"consistency": "false"}).is_success:
                assert time.monotonic() < give_up, f"{url} lacks the newest class"
                time.sleep(0.1)


def fill(nodes, rows, vector_names):
    """Store the rows in each class, by plain requests."""
    with nodes.http() as http:
        http.base_url = f"{nodes.urls[0]}/v1"

        def store(objects):
            response = http.post("/batch/objects?consistency_level=ALL", json={"objects": objects})
            for item in response.raise_for_status().json():
                assert not item["result"].get("errors"), item["result"]

        http.post("/schema", json={"class": "Maker", "properties": typed(number="int")}).raise_for_status()
        wait_for_schema(nodes)
        created = [http.post("/schema", json=definition_of(name)).raise_for_status().json() for name in CLASSES]
        wait_for_schema(nodes)
        if vector_names:  # only an update can put them beside the unnamed vector
            for definition in created:
                changed = definition | {"vectorConfig": NAMED_VECTORS}
                http.put(f"/schema/{definition['class']}", json=changed).raise_for_status()
        http.post("/schema/Tenants/tenants", json=[{"name": TENANT}]).raise_for_status()
        wait_for_schema(nodes)
        wait_until_writable(http)
        store([{"class": "Maker", "id": uuid, "properties": {"number": n}} for n, uuid in enumerate(MAKERS)])
        for name in CLASSES:
            store([rest_object(row, name, vector_names) for row in rows])


def wait_until_writable(http):
    """Wait for the shards, which stay read-only a little beyond an update of their class."""
    give_up = time.monotonic() + 300
    while "READONLY" in http.get("/nodes?output=verbose").text:
        assert time.monotonic() < give_up, "a shard stays read-only"
        time.sleep(0.1)


def url_for(nodes, class_name, *, is_remote):
    """Return the URL of a node that has a shard of the class, or with `is_remote`, of one that has none."""
    with nodes.http() as http:
        statuses = http.get(f"{nodes.urls[0]}/v1/nodes?output=verbose").json()["nodes"]
    for node in statuses:
        has_shard = any(shard["class"] == class_name for shard in node.get("shards") or ())
        if has_shard != is_remote:
            return nodes.urls[int(node["name"].removeprefix("weaviate-"))]
    raise AssertionError(f"no node fits {class_name}: {statuses}")


@dataclass
class FilledCluster:
    """`clients` has a client for each pair of `LAYOUTS` and `CLIENTS`, and `module` has the typed classes."""

    version: str
    nodes: ThreeNodes
    rows: list
    vector_names: list
    module: ModuleType
    clients: dict


def connect(url, kind):
    config = weaviate.Config(query_api="graphql" if kind == "graphql" else "auto")
    make = blocking_client if kind == "asyncio" else weaviate.Client
    return make(url=url, additional_config=config)


@contextmanager
def filled_cluster(version, folder, settings=None):
    """Start three nodes on free ports, and store the objects."""
    settings = {"BACKUP_FILESYSTEM_PATH": folder / "backups", "DISK_USE_READONLY_PERCENTAGE": "0", **(settings or {})}
    rows = draw_rows()
    vector_names = list(NAMED_VECTORS) if version >= "1.31" else []
    with ThreeNodes(version, folder, offset=None, settings=settings) as nodes, ExitStack() as opened:
        fill(nodes, rows, vector_names)
        clients = {}
        for layout, class_name in LAYOUTS.items():
            url = url_for(nodes, class_name, is_remote="remote" in layout)
            for kind in CLIENTS:
                client = opened.enter_context(connect(url, kind))
                clients[layout, kind] = client.with_options(tenant=TENANT) if "tenant" in layout else client
        module = generated_module(folder / "cluster_models.py", client.schema.get())
        yield FilledCluster(version, nodes, rows, vector_names, module, clients)
