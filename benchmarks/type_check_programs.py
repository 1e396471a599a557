"""The schema and the programs for the benchmarks of type checkers: ten everyday calls, each written in three ways.

In a call, `#` stands for the number of its class. `TENANT` and `.WITH_TENANT` stay only if that class has tenants.
"""

CALLS = 30
PROPERTIES = {
    "title": "text",
    "body": "text",
    "note": "text",
    "words": "int",
    "rank": "int",
    "price": "number",
    "active": "boolean",
    "published": "date",
    "tags": "text[]",
    "source": "uuid",
    "place": "geoCoordinates",
}

TYPED = """
query = client.query.get(Thing#, [Thing#.title#, Thing#.words#]).WITH_TENANT
print(query.with_where(Thing#.words# > 1000).with_limit(10).do()[0].title#)

query = client.query.get(Thing#, [Thing#.title#]).WITH_TENANT.with_near_text("sea", target="meaning#")
print(query.with_additional(Thing#.additional.distance).with_limit(5).do()[0].additional.distance)

query = client.query.get(Thing#).WITH_TENANT.with_bm25("sea", [Thing#.title#, Thing#.body#])
print([hit.body# for hit in query.with_where((Thing#.price# < 9.5) & (Thing#.rank# == 1)).do()])

query = client.query.get(Thing#, [Thing#.price#]).WITH_TENANT
print(query.with_sort(Thing#.price#.desc()).with_offset(20).with_limit(20).do()[0].price#)

print(client.query.aggregate(Thing#).WITH_TENANT.with_where(Thing#.rank# > 3).with_meta_count().do())

print(client.data_object.create(Thing#(title#="The Sea", words#=900, tags#=["sea"]), TENANT))

client.data_object.update(Thing#(words#=901), uuid=uuid, TENANT)

print(client.data_object.get_by_id(uuid, class_name=Thing#, with_vector=True, TENANT))

print([thing.title# for thing in client.data_object.iterate(Thing#, TENANT)])

with client.batch as batch:
    batch.add_data_object(Thing#(title#="Tides", price#=1.5), uuid=uuid, TENANT)
"""

STRINGS = """
query = client.query.get("Thing#", ["title#", "words#"]).WITH_TENANT
found = query.with_where({"path": ["words#"], "operator": "GreaterThan", "valueInt": 1000}).with_limit(10).do()
print(found["data"]["Get"]["Thing#"][0]["title#"])

query = client.query.get("Thing#", ["title#"]).WITH_TENANT
near = query.with_near_text({"concepts": ["sea"], "targetVectors": ["meaning#"]})
print(near.with_additional(["distance"]).with_limit(5).do()["data"]["Get"]["Thing#"][0]["_additional"])

query = client.query.get("Thing#", ["body#"]).WITH_TENANT.with_bm25("sea", ["title#", "body#"])
found = query.with_where({"operator": "And", "operands": [
    {"path": ["price#"], "operator": "LessThan", "valueNumber": 9.5},
    {"path": ["rank#"], "operator": "Equal", "valueInt": 1},
]}).do()
print([hit["body#"] for hit in found["data"]["Get"]["Thing#"]])

query = client.query.get("Thing#", ["price#"]).WITH_TENANT
found = query.with_sort({"path": ["price#"], "order": "desc"}).with_offset(20).with_limit(20).do()
print(found["data"]["Get"]["Thing#"][0]["price#"])

query = client.query.aggregate("Thing#").WITH_TENANT
print(query.with_where({"path": ["rank#"], "operator": "GreaterThan", "valueInt": 3}).with_meta_count().do())

print(client.data_object.create({"title#": "The Sea", "words#": 900, "tags#": ["sea"]}, "Thing#", TENANT))

client.data_object.update({"words#": 901}, "Thing#", uuid, TENANT)

print(client.data_object.get_by_id(uuid, class_name="Thing#", with_vector=True, TENANT))

print([thing["properties"] for thing in client.data_object.iterate("Thing#", TENANT)])

with client.batch as batch:
    batch.add_data_object({"title#": "Tides", "price#": 1.5}, "Thing#", uuid=uuid, TENANT)
"""

VERSION_4 = """
things = client.collections.use("Thing#").WITH_TENANT
long = Filter.by_property("words#").greater_than(1000)
found = things.query.fetch_objects(filters=long, limit=10, return_properties=["title#", "words#"])
print(found.objects[0].properties["title#"])

found = client.collections.use("Thing#").WITH_TENANT.query.near_text(
    "sea", target_vector="meaning#", limit=5, return_properties=["title#"], return_metadata=MetadataQuery(distance=True)
)
print(found.objects[0].metadata.distance)

things = client.collections.use("Thing#").WITH_TENANT
cheap = Filter.by_property("price#").less_than(9.5) & Filter.by_property("rank#").equal(1)
found = things.query.bm25("sea", query_properties=["title#", "body#"], filters=cheap)
print([hit.properties["body#"] for hit in found.objects])

found = client.collections.use("Thing#").WITH_TENANT.query.fetch_objects(
    sort=Sort.by_property("price#", ascending=False), offset=20, limit=20, return_properties=["price#"]
)
print(found.objects[0].properties["price#"])

things = client.collections.use("Thing#").WITH_TENANT
print(things.aggregate.over_all(filters=Filter.by_property("rank#").greater_than(3), total_count=True))

print(client.collections.use("Thing#").WITH_TENANT.data.insert({"title#": "The Sea", "words#": 900, "tags#": ["sea"]}))

client.collections.use("Thing#").WITH_TENANT.data.update(uuid, {"words#": 901})

print(client.collections.use("Thing#").WITH_TENANT.query.fetch_object_by_id(uuid, include_vector=True))

print([thing.properties["title#"] for thing in client.collections.use("Thing#").WITH_TENANT.iterator()])

with client.batch.fixed_size() as batch:
    batch.add_object("Thing#", {"title#": "Tides", "price#": 1.5}, uuid=uuid, TENANT)
"""


def schema(classes: int) -> dict[str, object]:
    """Classes with eleven properties, a cross-reference and a named vector. No two of them share a name."""
    return {"classes": [_definition(number, classes) for number in range(classes)]}


def program(style: str, classes: int) -> str:
    """A program in the style "typed", "strings" or "v4". Its calls are spread evenly over all classes."""
    numbers = _used_classes(classes)
    if style == "v4":
        head = "from weaviate import WeaviateClient as Client\n"
        head += "from weaviate.classes.query import Filter, MetadataQuery, Sort\n"
    else:
        head = "from library import TypedClient as Client\n"
    if style == "typed":
        head += f"from library import {', '.join(f'Thing{number}' for number in sorted(set(numbers)))}\n"
    calls = {"typed": TYPED, "strings": STRINGS, "v4": VERSION_4}[style].strip().split("\n\n")
    return head + "".join(_function(index, calls[index % len(calls)], number) for index, number in enumerate(numbers))


def last_used_class(classes: int) -> int:
    """The number of the program's class without tenants that comes last in the module, which sorts them by name."""
    return max((number for number in _used_classes(classes) if not _has_tenants(number)), key=str)


def _used_classes(classes: int) -> list[int]:
    return [call * (classes - 1) // (CALLS - 1) for call in range(CALLS)]


def _has_tenants(number: int) -> bool:
    return number % 4 == 3


def _definition(number: int, classes: int) -> dict[str, object]:
    types = PROPERTIES | {"related": f"Thing{(number + 4) % classes // 4 * 4}"}  # a target has no tenants
    return {
        "class": f"Thing{number}",
        "multiTenancyConfig": {"enabled": _has_tenants(number)},
        "vectorConfig": {f"meaning{number}": {"vectorizer": {"text2vec-openai": {}}, "vectorIndexType": "hnsw"}},
        "properties": [{"name": f"{name}{number}", "dataType": [kind]} for name, kind in types.items()],
    }


def _function(index: int, call: str, number: int) -> str:
    call = call.replace(".WITH_TENANT", '.with_tenant("anna")' if _has_tenants(number) else "")
    call = call.replace(", TENANT", ', tenant="anna"' if _has_tenants(number) else "")
    body = call.replace("#", str(number)).replace("\n", "\n    ")
    return f"\n\ndef call_{index}(client: Client, uuid: str) -> None:\n    {body}\n"
