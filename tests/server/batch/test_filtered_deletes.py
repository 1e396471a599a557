"""A delete reaches exactly what its caller means: beside a writer, by a uuid alone, and with a narrow key."""

import threading
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import date

import pytest

import weaviate
from tests.server.roles_guide import SETTINGS
from tests.support.definitions import prop, stored, uid
from tests.support.expiring_classes import NO_CLEAN_UP, create, typed
from tests.support.filtered_writes import where
from tests.support.servers import since
from weaviate.rbac import Permissions

pytestmark = pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms")

OUTDATED = where("version", "NotEqual", 2)


def test_a_negation_reaches_objects_without_a_value_and_uuids_in_any_spelling(client, make_class):
    name = make_class(prop("version", "int"))
    versions = {uid(1): 1, uid(2): 2, uid(3): None, "aBcDeFaB-0000-4000-8000-00000000000c": 1}
    objects = [{"class": name, "id": uuid, "properties": {"version": each}} for uuid, each in versions.items()]
    client.rest.batch.objects_create(body={"objects": objects})

    assert client.batch.delete_objects(name, OUTDATED, dry_run=True)["results"]["matches"] == 3
    answer = client.batch.delete_objects(name, OUTDATED, output="verbose")

    assert [*stored(client, name)] == [uid(2)]
    assert answer["results"]["successful"] == len(answer["results"]["objects"]) == 3
    assert answer["match"]["where"]["operator"] == "NotEqual"


@pytest.mark.stress
@pytest.mark.parametrize("has_keys", [False, True], ids=["new objects", "the same objects again"])
@pytest.mark.parametrize("version", since("1.30", usually=["1.39"]))
def test_a_negation_deletes_no_object_that_is_being_imported(server, version, has_keys):
    url, stop = server(version).url, threading.Event()

    def write(name):
        rounds = 0
        with weaviate.Client(url) as writer:
            while not stop.is_set():
                rounds += 1
                ids = [{"id": uid(n if has_keys else 100 * rounds + n)} for n in range(100)]
                objects = [{"class": name, "properties": {"version": 2}, "vector": [1, rounds], **each} for each in ids]
                writer.rest.batch.objects_create(body={"objects": objects})

    with weaviate.Client(url) as client, ThreadPoolExecutor(1) as pool:
        name = f"Versioned{has_keys}"
        client.schema.create_class({"class": name, "properties": [prop("version", "int")], "vectorIndexType": "flat"})
        writing = pool.submit(write, name)
        end, lost = time.monotonic() + 6, 0
        try:
            while time.monotonic() < end:
                lost += client.batch.delete_objects(name, OUTDATED)["results"]["successful"]
        finally:
            stop.set()
        writing.result()

    assert lost == 0


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
class TestAUuidWithoutAClass:
    @pytest.fixture(autouse=True)
    def _only_these_classes(self, client):
        client.schema.delete_all()  # the server rejects such a delete while a class has tenants

    def test_it_is_refused_if_two_classes_have_it(self, client, name):
        for kind in "Customer", "Invoice":
            client.data_object.create({"n": 1}, name + kind, uid(1))

        with pytest.raises(ValueError, match=f"{name}Customer and {name}Invoice each have .* pass class_name"):
            client.data_object.delete(uid(1))

        assert all(client.data_object.exists(uid(1), name + kind) for kind in ("Customer", "Invoice"))

    def test_it_is_refused_if_two_classes_have_it_in_a_tenant(self, client, make_class):
        names = [make_class(prop("n", "int"), multiTenancyConfig={"enabled": True}) for _ in range(2)]
        for name in names:
            client.schema.add_class_tenants(name, ["anna"])
            client.data_object.create({"n": 1}, name, uid(1), tenant="anna")

        with pytest.raises(ValueError, match="pass class_name"):
            client.data_object.delete(uid(1), tenant="anna")

        assert all(client.data_object.exists(uid(1), name, tenant="anna") for name in names)

    def test_it_is_deleted_from_the_one_class_that_has_it_and_from_its_versions(self, client, name):
        for suffix, number in ("Customer", 1), ("Customer_v2", 1), ("Invoice", 2):
            client.data_object.create({"n": number}, name + suffix, uid(number))

        client.data_object.delete(uid(1))

        assert not client.data_object.exists(uid(1), f"{name}Customer")
        assert client.data_object.exists(uid(2), f"{name}Invoice")


@pytest.mark.parametrize("version", since("1.39", usually=["1.39"]))
def test_a_key_that_can_t_query_by_a_filter_deletes_by_dates_and_negations(server, version):
    url = server(version, env=SETTINGS).url
    properties = [prop("until", "date"), prop("version", "int")]
    definition = {"class": "Ticket", "properties": properties, "multiTenancyConfig": {"enabled": True}}
    ticket = typed(definition)
    with weaviate.Client(url, weaviate.AuthApiKey("root-key")) as admin:
        admin.schema.create_class(definition)
        admin.schema.add_class_tenants("Ticket", ["anna"])
        values = [{"until": f"{year}-12-31T00:00:00Z", "version": 1} for year in (2020, 2050, 9999)]
        objects = [{"class": "Ticket", "tenant": "anna", "properties": each} for each in values]
        admin.rest.batch.objects_create(body={"objects": objects})
        admin.roles.create("desk", [Permissions.data("Ticket", tenant="anna", read=True, delete=True)])
        key = admin.users.create("desk")
        admin.users.assign_roles("desk", "desk")

        with weaviate.Client(url, weaviate.AuthApiKey(key)) as desk:
            filters = [ticket.until < date(2030, 1, 1), ticket.version != 2]
            answers = [desk.batch.delete_objects(ticket, each, tenant="anna") for each in filters]

    assert [each["results"]["successful"] for each in answers] == [1, 2]


@pytest.mark.parametrize("version", since("1.35", usually=["1.39"]))
def test_a_page_of_expired_objects_hides_no_far_date_from_a_delete(server, version):
    with weaviate.Client(server(version, env=NO_CLEAN_UP).url) as client:
        memory = create(client)
        name = memory.__collection__
        client.schema.property.create(name, prop("due", "date"))
        expired = [{"until": "2000-01-01T00:00:00Z", "due": "2000-01-01T00:00:00Z"}] * 150
        for values in expired, [{"due": "9999-12-31T00:00:00Z"}]:
            client.rest.batch.objects_create(body={"objects": [{"class": name, "properties": each} for each in values]})
        overdue = {"path": ["due"], "operator": "LessThan", "valueDate": "2030-01-01T00:00:00Z"}

        assert client.batch.delete_objects(name, overdue)["results"]["successful"] == 150
