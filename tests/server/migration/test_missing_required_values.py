"""`verify`, `schema.diff` and `schema.apply` say if stored objects lack a required property."""

import asyncio
import itertools
import uuid

import pytest

import weaviate
from tests.support import local_mode
from tests.support.definitions import declare
from tests.support.tools import generated_module

pytestmark = [
    pytest.mark.same_on_all_versions,
    pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms"),
]

LAST = "ffffffff-ffff-4fff-8fff-ffffffffffff"
WAYS_OUT = r"batch\.update_objects, or generate the module with a --required that leaves the property out"
NUMBERS = itertools.count()


def letter(*properties, **settings):
    return {"class": "Letter", "vectorizer": "none", "properties": [declare("title", "text"), *properties], **settings}


@pytest.fixture
def module_for(tmp_path):
    def module_for(definition, *required):
        path = tmp_path / f"letters_{next(NUMBERS)}.py"
        return generated_module(path, definition, *(f"--required={name}" for name in required))

    return module_for


@pytest.fixture
def client(connect):
    with connect() as client:
        yield client
        client.schema.delete_class("Letter")


def test_a_new_required_property_is_reported_until_the_objects_have_it(client, module_for):
    client.schema.create_class(letter())
    client.data_object.create({"title": "Dear Anna"}, "Letter", LAST)
    module = module_for(letter(declare("likes", "int")), "Letter.*")
    message = rf"Letter\.likes is required, but stored objects lack it, such as {LAST}\. .*{WAYS_OUT}"

    assert "Letter.likes is required" in str(client.schema.diff(module))
    with pytest.warns(UserWarning, match=message):
        assert client.schema.apply(module)
    with pytest.warns(UserWarning, match=message):
        assert not client.schema.apply(module)
    (line,) = module.verify(client)
    assert line.startswith("Letter.likes is required, but stored objects lack it")

    client.batch.update_objects(module.Letter, module.Letter(likes=0), all_objects=True)

    assert module.verify(client) == []
    assert client.schema.apply(module).classes == ()


@pytest.mark.only(local_mode.VERSION)
def test_a_typed_class_and_a_list_are_checked_like_their_module(client, module_for):
    client.schema.create_class(letter())
    client.data_object.create({"title": "Dear Anna"}, "Letter", LAST)
    module = module_for(letter(declare("likes", "int")), "Letter.likes")

    plans = [str(client.schema.diff(wanted)) for wanted in (module, module.Letter, [module.Letter])]

    assert ["Letter.likes is required" in plan for plan in plans] == [True, True, True]


def test_ensure_warns_only_in_the_call_that_adds_a_required_property(client, module_for):
    client.schema.create_class(letter())
    client.data_object.create({"title": "Dear Anna"}, "Letter", LAST)
    module = module_for(letter(declare("likes", "int"), declare("optional", "int")), "Letter.likes")

    with pytest.warns(UserWarning, match=rf"Letter\.likes is required, but .*{LAST}\. .*{WAYS_OUT}") as warned:
        client.schema.ensure(module)
    client.schema.ensure(module)

    assert len(warned) == 1
    assert len(client.schema.get("Letter")["properties"]) == 3


def test_a_class_without_objects_gains_a_required_property_in_silence(client, module_for):
    client.schema.create_class(letter())
    module = module_for(letter(declare("likes", "int")), "Letter.*")

    client.schema.apply(module)

    assert module.verify(client) == []


@pytest.mark.parametrize(
    ("kind", "values"),
    [
        ("int", [-(2**40), 0, 7]),
        ("number", [-0.5, 0, 1e30]),
        ("date", ["1900-01-01T00:00:00Z", "2030-01-01T00:00:00Z"]),
    ],
)
def test_one_object_among_many_is_found_if_it_lacks_a_number_or_date(client, module_for, kind, values):
    module = module_for(letter(declare("rank", kind)), "Letter.rank")
    client.schema.apply(module)
    with client.batch as batch:
        for number, value in zip(range(150), itertools.cycle(values)):
            batch.add_data_object({"rank": value}, "Letter", uuid.UUID(int=number + 1))
    assert module.verify(client) == []

    client.data_object.create({"title": "Dear Anna"}, "Letter", LAST)

    (line,) = module.verify(client)
    assert line.startswith("Letter.rank is required, but it is missing in 1 stored object. ")
    with pytest.warns(UserWarning, match="missing in 1 stored object"):
        client.schema.apply(module)


def test_empty_values_and_absent_nested_objects_lack_nothing(client, module_for):
    stops = declare("stops", "object[]", declare("city", "text"), declare("street", "text"))
    definition = letter(declare("tags", "text[]"), declare("sent", "boolean"), stops)
    module = module_for(definition, "Letter.title", "Letter.tags", "Letter.sent", "Letter.stops.city")
    client.schema.apply(module)
    empty = {"title": "", "tags": [], "sent": False}
    client.data_object.create(empty, "Letter")
    client.batch.import_objects([empty | {"stops": [{"city": "Oslo"}]}], "Letter")
    assert module.verify(client) == []

    client.data_object.create(empty | {"stops": [{"city": "Oslo"}, {"street": "Kai"}]}, "Letter", LAST)

    (line,) = module.verify(client)
    assert line.startswith(f"Letter.stops.city is required, but stored objects lack it, such as {LAST}")


def test_a_renamed_property_brings_its_values_along(client, module_for):
    client.schema.create_class(letter(declare("hearts", "int")))
    client.data_object.create({"title": "Dear Anna", "hearts": 3}, "Letter", LAST)
    module = module_for(letter(declare("likes", "int")), "Letter.*")

    plan = client.schema.diff(module, rename={"Letter.hearts": "likes"})

    assert plan
    assert "is required" not in str(plan)


def test_the_message_names_the_tenant(client, module_for):
    module = module_for(letter(multiTenancyConfig={"enabled": True}), "Letter.title")
    client.schema.apply(module)
    client.schema.add_class_tenants("Letter", ["anna", "ben"])
    client.data_object.create({"title": "Dear Ben"}, "Letter", tenant="anna")
    client.data_object.create({}, "Letter", LAST, tenant="ben")

    (line,) = module.verify(client)

    assert f"such as {LAST} in the tenant ben." in line


def test_the_async_client_reports_the_same(client, module_for):
    module = module_for(letter(), "Letter.title")

    async def verify():
        async with weaviate.AsyncClient(":memory:") as other:
            await other.schema.apply(module)
            await other.data_object.create({}, "Letter", LAST)
            return await module.verify(other)

    client.schema.apply(module)
    client.data_object.create({}, "Letter", LAST)

    assert asyncio.run(verify()) == module.verify(client) != []
