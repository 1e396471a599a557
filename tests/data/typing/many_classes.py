"""Calls for a schema of 20 classes. Checkers flag only the marked lines."""

import asyncio
from collections.abc import Callable
from functools import partial
from typing import Any, ParamSpec, TypeVar, assert_type

import wide
from many import AsyncTypedClient, Thing0, Thing9Row, Thing17, Thing19, Thing19Row, TypedClient

from weaviate.batch import Batch
from weaviate.classes import unchecked
from weaviate.gql.aggregate import AggregateBuilder

P = ParamSpec("P")
T = TypeVar("T")


def names_of_all_classes(client: TypedClient, uuid: str) -> None:
    assert_type(client.query.get("Thing9", ["name9"]).do()["data"]["Get"]["Thing9"][0], Thing9Row)
    assert_type(client.query.get("Thing19", "name19").do()["data"]["Get"]["Thing19"][0], Thing19Row)
    assert_type(client.data_object.create({"name0": "a"}, "Thing0"), str)
    assert_type(next(client.data_object.iterate("Thing8"))["properties"]["name8"], str)
    client.data_object.update({"name19": "a"}, class_name="Thing19", uuid=uuid)
    client.batch.delete_objects("Thing9", {"path": ["name9"], "operator": "Equal", "valueText": "a"})
    client.schema.delete_class("Thing19")
    client.query.get("Thing9", ["name10"]).do()  # mistake
    client.query.get("Thing19", ["name0"]).do()  # mistake
    client.query.get("Thing20", ["name0"])  # mistake
    client.data_object.create({"name0": "a"}, "Thing19")  # mistake
    client.batch.delete_objects("Thing9", {"path": ["name0"], "operator": "Equal", "valueText": "a"})  # mistake


def typed_classes(client: TypedClient) -> list[Thing0]:
    hit = client.query.get(Thing19, [Thing19.name19]).do()[0]
    assert_type(hit.name19, str | None)
    hit.nmae19  # noqa: B018  # everywhere
    client.data_object.create(Thing19(name19="a"))
    return client.query.get(Thing0).with_where(Thing0.name0.like("a*")).do()


def computed_values(client: TypedClient, built: dict[str, Any], names: list[str], name: str) -> None:
    assert_type(client.data_object.create(built, "Thing19"), str)
    client.query.get("Thing9", names).do()["data"]["Get"]["Thing9"][0][name]
    client.query.aggregate(unchecked(name)).with_meta_count().do()["data"]["Aggregate"][name]


async def tenants(client: AsyncTypedClient) -> None:
    await client.data_object.create({"name17": "a"}, "Thing17", tenant="anna")
    await client.with_options(tenant="anna").query.get("Thing17", ["name17"]).do()
    async with client.with_options(tenant="anna").batch as batch:
        assert_type(await batch.add_data_object({"name17": "a"}, "Thing17"), str)
    await client.data_object.create({"name17": "a"}, "Thing17")  # mistake
    await client.query.get(Thing17).do()  # everywhere


def a_schema_with_very_many_properties(client: wide.TypedClient) -> None:
    client.data_object.create({"p500": 1}, wide.Wide)
    client.data_object.create({"p500": 1}, "Wide")
    client.data_object.create({"p501": 1}, "Wide")  # mistake


def a_resource_is_the_usual_one(client: TypedClient) -> Batch:
    with client.batch(batch_size=10) as batch:
        batch.add_data_object({"name9": "a"}, "Thing9")
    return batch


def calls_in_a_loop(client: TypedClient, uuids: list[str], tenant: str) -> None:
    """In a loop, pyright checks a call several times, and keeps what it inferred for the arguments."""
    for uuid in uuids:
        client = client.with_options(tenant=tenant)
        hits = client.query.get(Thing19, [Thing19.name19]).do()
        response = client.query.get("Thing9", ["name9"]).do()
        uuid = client.data_object.create({"name9": hits[0].name19}, "Thing9", uuid)
        assert_type(response["data"]["Get"]["Thing9"][0], Thing9Row)
        client.batch.delete_objects("Thing9", {"path": ["id"], "operator": "Equal", "valueText": uuid})
        client.data_object.create({"name8": "a"}, "Thing9", uuid)  # mistake


def functions_get_their_argument(client: TypedClient) -> None:
    client.batch.import_objects([{"key": "a"}], Thing0, uuid=lambda row: row["key"])
    client.batch.update_objects("Thing0", [{"key": "a"}], uuid=lambda row: row["key"], vector=lambda row: row["v"])


async def methods_are_values(client: TypedClient, uuid: str) -> Callable[[Thing0], str]:
    await asyncio.to_thread(client.data_object.create, Thing17(name17="a"), tenant="anna")
    await asyncio.to_thread(client.data_object.delete, uuid, "Thing0")
    await asyncio.to_thread(client.data_object.get_by_id, uuid, class_name=Thing0)
    partial(client.batch.add_data_object, class_name="Thing0")({"name0": "a"})
    print(client.data_object.create.__name__, client.query.get.__name__)
    return client.data_object.create


def retry(function: Callable[P, T]) -> Callable[P, T]:
    return function


def methods_in_a_decorator(client: TypedClient, uuid: str) -> str:
    retry(client.batch.add_data_object)({"name0": "a"}, "Thing0")
    retry(client.batch.delete_objects)(Thing0, Thing0.name0.like("a*"))
    retry(client.data_object.delete)(uuid, "Thing0")
    retry(client.data_object.get_by_id)(uuid, class_name=Thing0)
    retry(client.query.get)(Thing0).with_limit(1)
    return retry(client.data_object.create)(Thing17(name17="a"), tenant="anna")


def a_uuid_of_unknown_type(client: TypedClient, request: dict[str, Any]) -> None:
    found = client.data_object.get_by_id(request["id"], class_name="Thing0")
    print(found["properties"])  # mistake


def computed_arguments_keep_their_result(client: TypedClient, name: str, names: list[str]) -> None:
    assert_type(client.query.aggregate(unchecked(name)), AggregateBuilder)
    client.query.get("Thing17", names).do()  # everywhere


def one_name_by_keyword(client: TypedClient) -> None:
    assert_type(client.query.get("Thing9", properties="name9").do()["data"]["Get"]["Thing9"][0], Thing9Row)
    assert_type(client.query.get("Thing9", []).do()["data"]["Get"]["Thing9"][0], Thing9Row)
    client.query.get("Thing9", properties="name8").do()  # mistake


def writes_without_a_tenant(client: TypedClient, uuid: str) -> None:
    client.data_object.create(Thing17(name17="a"))  # everywhere
    client.batch.add_data_object(Thing17(name17="a"), uuid=uuid)  # everywhere
    client.batch.import_objects("a.csv", Thing17)  # everywhere
    client.batch.delete_objects(Thing17, Thing17.name17.like("a*"))  # everywhere
    client.data_object.delete(uuid, Thing17)  # everywhere
    client.data_object.update({"name17": "a"}, Thing17, uuid)  # everywhere
    client.data_object.replace({"name17": "a"}, "Thing17", uuid)  # mistake
