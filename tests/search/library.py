"""Classes and objects that the two query APIs are compared on: data of every type, and values at their edges."""

from collections.abc import Callable
from typing import Any, TypeAlias

from tests.support.definitions import prop, uid

Exchange: TypeAlias = Callable[..., tuple[int, Any]]
"""Sends a request, given its method, path and body; returns the status and the decoded answer."""

NESTED = [
    prop("text", "text"),
    prop("number", "number"),
    prop("ints", "int[]"),
    prop("when", "date"),
    prop("data", "blob"),
    prop("inner", "object", nestedProperties=[prop("flag", "boolean"), prop("latitude", "number")]),
    prop("inners", "object[]", nestedProperties=[prop("flag", "boolean"), prop("uuids", "uuid[]")]),
    prop("Price", "number"),
    prop("Size", "object", nestedProperties=[prop("W", "int"), prop("unit", "text"), prop("Days", "date[]")]),
    prop(
        "Parts",
        "object[]",
        nestedProperties=[prop("Name", "text"), prop("inner", "object", nestedProperties=[prop("X", "int")])],
    ),
]
"""Nested names keep their case, unlike those of properties."""

INDEXED = {"indexNullState": True, "indexPropertyLength": True, "indexTimestamps": True}


def index(**config: Any) -> dict[str, Any]:
    return {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw", "vectorIndexConfig": config}


CLASSES: list[dict[str, Any]] = [
    {"class": "Publisher", "vectorIndexType": "hnsw", "properties": [prop("name", "text"), prop("city", "text")]},
    {
        "class": "Author",
        "vectorIndexType": "hnsw",
        "properties": [
            prop("name", "text"),
            prop("born", "date"),
            prop("friend", "Author"),
            prop("publisher", "Publisher"),
        ],
    },
    {
        "class": "Article",
        "invertedIndexConfig": INDEXED,
        "vectorIndexConfig": {"distance": "cosine"},
        "properties": [
            prop("title", "text"),
            prop("Answer", "text"),
            prop("texts", "text[]"),
            prop("count", "int"),
            prop("counts", "int[]"),
            prop("price", "number"),
            prop("prices", "number[]"),
            prop("free", "boolean"),
            prop("frees", "boolean[]"),
            prop("day", "date"),
            prop("days", "date[]"),
            prop("code", "uuid"),
            prop("codes", "uuid[]"),
            prop("data", "blob"),
            prop("place", "geoCoordinates"),
            prop("phone", "phoneNumber"),
            prop("meta", "object", nestedProperties=NESTED),
            prop("metas", "object[]", nestedProperties=NESTED),
            prop("twin", "Article"),
            prop("editor", "Author"),
            {"name": "by", "dataType": ["Author", "Publisher"]},
        ],
    },
    {
        "class": "Photo",
        "properties": [prop("title", "text"), prop("size", "int")],
        "vectorConfig": {
            "near": index(distance="cosine"),
            "far": index(distance="l2-squared"),
            "many": index(distance="cosine", multivector={"enabled": True}),
        },
    },
    {"class": "Star", "vectorIndexConfig": {"distance": "cosine"}, "properties": [prop("size", "int")]},
    {
        "class": "Draft",
        "vectorIndexType": "hnsw",
        "properties": [prop("title", "text"), prop("author", "Author")],
        "multiTenancyConfig": {"enabled": True},
    },
]
SCENE: dict[str, Any] = {
    "class": "Scene",
    "vectorizer": "multi2vec-bind",
    "vectorIndexConfig": {"distance": "cosine"},
    "properties": [
        prop("title", "text"),
        prop("size", "int"),
        prop("place", "geoCoordinates"),
        prop("note", "text"),
        prop("shot", "date"),
        prop("light", "number"),
        {"name": "stage", "dataType": ["object"], "nestedProperties": [prop("name", "text")]},
        prop("by", "Author"),
    ],
}
"""A class that needs the modules of `tests.search.modules`."""

STARS = 1300
"""The number of objects of `Star`: more than GraphQL returns within a distance."""

TENANTS = ["one", "two"]


REFERENCES = ("author", "by", "editor", "friend", "publisher", "twin")
ARTICLES = 16
GONE = 999
"""The number of an author that is referred to, and does not exist any more."""


def beacon(class_name: str, number: int) -> dict[str, str]:
    return {"beacon": f"weaviate://localhost/{class_name}/{uid(number)}"}


def nested(number: int) -> dict[str, Any]:
    return {
        "text": f"nested {number}",
        "number": number / 3,
        "ints": [number, 2**40],
        "when": f"20{number:02}-01-01T00:00:00.123+02:00",
        "data": "aGVsbG8=",
        "inner": {"flag": number % 2 == 0, "latitude": 1.5},
        "inners": [{"flag": True, "uuids": [uid(1), uid(2)]}, {"flag": False}],
        "Price": number * 2.5,
        "Size": {"W": number, "unit": "", "Days": ["2020-01-01T00:00:00Z"]},
        "Parts": [{"Name": "lid", "inner": {"X": 1}}, {"Name": ""}, {"inner": {}}],
    }


EDGES: dict[str, list[Any]] = {
    "title": ["quick brown fox", "", 'say "hi"\n\t\\ \u0007 é 中文 🦊', "the fox and the dog", "fox"],
    "answer": ["Liver", "", "fox"],
    "texts": [["a", "b"], [], [""], ["fox", "dog"]],
    "count": [0, 1, -5, 2**31 - 1, 7],
    "counts": [[1, 2], [], [0], [-(2**31), 3]],
    "price": [0, 1.5, 1e21, 1e-7, 123456789.125, 3],
    "prices": [[1, 2.5], [], [1e20, 1e21, 1e22, -0.0], [0.1]],
    "free": [True, False],
    "frees": [[True, False], []],
    "day": ["2020-01-01T00:00:00Z", "2021-06-01T12:30:00.123456+02:00", "1970-01-01T00:00:00Z"],
    "days": [["2020-01-01T00:00:00Z", "2021-06-01T12:30:00+02:00"], []],
    "code": [uid(1), uid(2)],
    "codes": [[uid(1), uid(2)], []],
    "data": ["aGVsbG8=", "AA=="],
    "place": [
        {"latitude": 52.379, "longitude": 4.9},
        {"latitude": -33.8, "longitude": 151.25},
        {"latitude": 0, "longitude": 0},
    ],
    "phone": [{"input": "+49 171 1234567"}, {"input": "020 1234567", "defaultCountry": "nl"}],
    "meta": [nested(1), {}, {"text": "alone"}],
    "metas": [[nested(2), nested(3)], [], [{"text": "alone"}]],
}
VECTORS = [[1, 0, 0], [0.8, 0.6, 0], [0.1, 0.2, 0.3], [-1, 0, 0], [0.333333, 1e-7, 2.5], [0.1, 0.7, 0.2]]


def objects() -> list[dict[str, Any]]:
    """All objects but those of tenants and of `SCENE`. Every property is missing from some of them."""
    found: list[dict[str, Any]] = []
    for number in range(4):
        found.append(
            {
                "class": "Publisher",
                "id": uid(300 + number),
                "properties": {"name": f"publisher {number}", "city": "Rome"},
            }
        )
    for number in range(5):
        friends = [beacon("Author", 200 + (number + 1) % 5), beacon("Author", GONE)][: 1 + number % 2]
        properties = {
            "name": f"author {number}",
            "born": "1950-01-01T00:00:00Z",
            "friend": friends,
            "publisher": [beacon("Publisher", 300 + number % 4)],
        }
        found.append({"class": "Author", "id": uid(200 + number), "properties": properties, "vector": [number, 1]})
    for number in range(ARTICLES):
        values = {
            name: edges[number % len(edges)]
            for place, (name, edges) in enumerate(EDGES.items())
            if (number + place) % 7
        }
        if number % 3:
            values["by"] = [
                beacon("Publisher", 300 + number % 4),
                beacon("Author", 200 + number % 5),
                beacon("Author", 201),
            ]
            values["editor"] = [beacon("Author", 200 + number % 5)]
            values["twin"] = [beacon("Article", 100 + (number + 1) % ARTICLES)]
        article: dict[str, Any] = {"class": "Article", "id": uid(100 + number), "properties": values}
        if number % 8:
            article["vector"] = VECTORS[number % len(VECTORS)]
        found.append(article)
    for number in range(STARS):
        star = {"class": "Star", "id": uid(10_000 + number), "vector": [1, number / 1000]}
        found.append({**star, "properties": {"size": number}})
    for number in range(6):
        vectors = {"near": VECTORS[number], "far": [number, 0.5], "many": [[number, 1], [0.25, number]]}
        for name in list(vectors)[number % 4 : number % 4 + 1]:
            del vectors[name]
        found.append(
            {
                "class": "Photo",
                "id": uid(400 + number),
                "properties": {"title": f"photo {number}", "size": number},
                "vectors": vectors,
            }
        )
    return found


def drafts(tenant: str) -> list[dict[str, Any]]:
    return [
        {
            "class": "Draft",
            "id": uid(500 + number),
            "tenant": tenant,
            "properties": {"title": f"{tenant} {number}", "author": [beacon("Author", 200 + number)]},
        }
        for number in range(3)
    ]


def scenes() -> list[dict[str, Any]]:
    found = []
    for number in range(12):
        values: dict[str, Any] = {"title": f"scene {'x' * number}", "size": number * 5 % 4, "light": number % 3 / 4}
        if number % 3:
            values |= {
                "note": ["", "fail", "calm", "{size}"][number % 4],
                "shot": f"20{30 - number}-01-01T00:00:00+02:00",
            }
        if number % 2:
            values |= {"stage": {"name": f"stage {number}"}, "by": [beacon("Author", 200)]}
        found.append({"class": "Scene", "id": uid(600 + number), "properties": values})
    return found


def load(exchange: Exchange, modules_url: str) -> None:
    """Fill a server that has no class yet."""
    modules = {
        "multi2vec-bind": {"textFields": ["title"]},
        "generative-mistral": {"baseURL": modules_url},
        "reranker-transformers": {},
    }
    for document in [*CLASSES, {**SCENE, "moduleConfig": modules}]:
        _send(exchange, "/v1/schema", document)
    _send(exchange, "/v1/schema/Draft/tenants", [{"name": tenant} for tenant in TENANTS])
    found = [*objects(), *scenes(), *(draft for tenant in TENANTS for draft in drafts(tenant))]
    references = [
        {
            "from": f"{beacon(item['class'], 0)['beacon'][:-36]}{item['id']}/{name}",
            "to": to["beacon"],
            "tenant": item.get("tenant", ""),
        }
        for item in found
        for name in REFERENCES
        for to in item["properties"].pop(name, ())
    ]
    _send(exchange, "/v1/batch/objects", {"objects": [*found, {"class": "Author", "id": uid(GONE)}]})
    _send(exchange, "/v1/batch/references", references)
    exchange("DELETE", f"/v1/objects/Author/{uid(GONE)}")


def _send(exchange: Exchange, path: str, body: Any) -> None:
    status, answer = exchange("POST", path, body)
    failed = [item for item in answer if item["result"].get("errors")] if path.startswith("/v1/batch") else []
    assert status == 200, answer
    assert not failed, failed[0]
