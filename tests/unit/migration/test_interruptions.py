"""A migration survives a crash, an error or another program's write at each of its requests."""

from contextlib import suppress
from itertools import count
from uuid import UUID

import pytest

import weaviate
from tests.support.definitions import ONE, THREE, TWO
from tests.support.migrations import (
    CONVERTED,
    FORBIDDEN,
    OLD,
    WANTED,
    Crash,
    OldServer,
    Scene,
    crash_at,
    each_way,
    once,
)
from weaviate import Tenant, TenantActivityStatus
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException, WeaviateBaseError


def scenes(way, tenant=None):
    """Yield a new scene for each write of a migration, with its number."""
    whole = Scene(way, tenant)
    whole.apply()
    assert whole.writes > 10
    return ((Scene(way, tenant), number) for number in range(1, whole.writes + 1))


def crash_from(scene, number):
    def crash(_):
        if scene.writes >= number:
            raise Crash

    with suppress(Crash):
        scene.apply(crash)


@pytest.mark.exhaustive
@each_way
@pytest.mark.parametrize("tenant", [pytest.param(None, marks=pytest.mark.each_commit), "a"])
def test_the_next_run_completes_after_a_crash_at_any_write(way, tenant):
    for scene, number in scenes(way, tenant):
        crash_from(scene, number)

        scene.apply()

        assert scene.objects() == CONVERTED, number
        assert scene.is_tidy(), number
        assert not tenant or scene.tenants() == {"a": "HOT", "z": "COLD"}, number


@pytest.mark.exhaustive
@each_way
def test_what_is_acknowledged_between_a_crash_and_the_next_run_stays(way):
    for scene, number in scenes(way):
        crash_from(scene, number)
        written = {uuid: ({"note": "new"}, [7.0]) for uuid in (ONE, THREE) if scene.put(uuid, 7)}

        scene.apply()

        assert scene.objects() == CONVERTED | written, number
        assert scene.is_tidy(), number


@each_way
def test_a_program_that_writes_after_every_request_loses_nothing(way):
    scene, expected, numbers = Scene(way), dict(CONVERTED), count(10)
    strays = count()

    def write(_):
        number = next(numbers)
        if not scene.client.schema.exists("Article") and next(strays) >= 3:
            return  # it has won the free name three times
        for uuid in (ONE, str(UUID(int=number))):
            if scene.put(uuid, number):
                expected[uuid] = {"note": "new"}, [number]
        earlier = str(UUID(int=number - 3))
        with suppress(UnexpectedStatusCodeException):
            if number % 2 and scene.client.data_object.exists(earlier, class_name="Article"):
                scene.client.data_object.delete(earlier, "Article")
                del expected[earlier]

    scene.apply(after=write, accept=[] if way == "moved alias" else ["writers"])

    assert scene.objects() == expected
    assert scene.is_tidy()


@pytest.mark.parametrize("refused", ["POST /v1/aliases", "POST /v1/batch", "switch", "DELETE /v1/schema/Article "])
def test_after_an_error_the_class_takes_writes_and_its_tenants_are_as_before(refused):
    scene = Scene("new alias", "a")

    with pytest.raises(WeaviateBaseError, match="forbidden"):
        scene.apply(lambda text: FORBIDDEN if refused in text else None)

    scene.client.data_object.delete(TWO, "Article", tenant="a")
    assert scene.objects() == {ONE: ({"words": "1"}, [1.0])}
    assert scene.tenants() == {"a": "HOT", "z": "COLD"}


def test_after_ctrl_c_the_class_takes_writes_and_the_old_schema_removes_the_copy():
    scene = Scene("new alias")

    def interrupt():
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        scene.apply(after=once("READONLY", interrupt))

    assert scene.put(THREE, 3)
    assert "delete Article_v2" in str(scene.client.schema.apply(OLD))
    assert [item["class"] for item in scene.client.schema.get()["classes"]] == ["Article"]


@each_way
def test_tenants_that_change_while_the_class_is_read_only_are_followed(way):
    scene = Scene(way, "a")

    def change_tenants():
        scene.client.schema.add_class_tenants(scene.source, [Tenant("b")])
        scene.client.data_object.create({"words": "3"}, "Article", THREE, [3.0], tenant="b")
        scene.client.schema.remove_class_tenants(scene.source, ["z"])
        scene.client.schema.update_class_tenants(scene.source, [Tenant("a", TenantActivityStatus.COLD)])

    scene.apply(after=once("switch", change_tenants))

    assert scene.tenants() == {"a": "COLD", "b": "HOT"}
    assert scene.objects("b") == {THREE: ({"words": 3}, [3.0])}


def test_a_second_run_takes_over_and_the_first_one_stops():
    scene = Scene("refill")

    with pytest.raises(MigrationError, match="another run has taken over"):
        scene.apply(after=once("/batch/", lambda: scene.client.schema.apply(WANTED, alias=False, switch=False)))
    scene.client.schema.apply(WANTED, alias=False)

    assert scene.objects() == CONVERTED
    assert scene.is_tidy()


def test_the_copy_stays_if_someone_replaces_the_class_meanwhile():
    scene = Scene("new alias")

    def replace():
        scene.client.schema.delete_class("Article")
        scene.client.schema.create_class(OLD)

    with pytest.raises(MigrationError, match="was replaced"):
        scene.apply(after=once("/batch/", replace))

    assert len(list(scene.client.data_object.iterate("Article_v2"))) == 2
    assert "deleted or replaced" in scene.client.schema.diff(WANTED).obstacles[0]


def test_a_copy_that_differs_from_what_was_written_stops_the_switch():
    scene = Scene("new alias")

    with pytest.raises(MigrationError, match=f"{ONE}: the server stored another value for words"):
        scene.apply(after=once("/batch/", lambda: scene.client.data_object.update({"words": 5}, "Article_v2", ONE)))

    assert scene.objects()[ONE] == ({"words": "1"}, [1.0])


@pytest.mark.exhaustive
def test_another_schema_can_be_applied_after_a_crash_at_any_write():
    for scene, number in scenes("refill"):
        crash_from(scene, number)

        scene.client.schema.apply(OLD, alias=False, accept=["Article.filters"])

        assert scene.objects() == {ONE: ({"words": "1"}, [1.0]), TWO: ({"words": "2"}, [2.0])}, number
        assert len(scene.client.schema.get()["classes"]) == 1, number
        assert scene.put(THREE, 3), number


@pytest.mark.parametrize("name", ["Article_migration", "Article_v2", "Article"])
def test_a_class_that_a_crash_left_without_an_index_is_created_again(name, monkeypatch):
    monkeypatch.setattr("weaviate._server.schema_calls._INDEX_PAUSES", [0])
    server = OldServer()
    client = weaviate.Client(":memory:", transport=server)
    client.data_object.create({"words": "1"}, "Article")
    server.name = name
    with pytest.raises(Crash):
        client.schema.apply(WANTED)
    server.has_crashed = True

    client.schema.apply(WANTED)

    assert [item["properties"] for item in client.data_object.iterate("Article")] == [{"words": 1}]


def test_a_refill_resumes_in_the_middle_of_a_tenant(monkeypatch):
    monkeypatch.setattr("weaviate.migration.objects.object_transfer.PAGE_SIZE", 1)
    scene = Scene("refill", "a")
    crash_at(scene, f'"class":"Article","id":"{TWO}"')
    assert list(scene.objects()) == [ONE]

    scene.apply()

    assert (scene.objects(), scene.is_tidy()) == (CONVERTED, True)
