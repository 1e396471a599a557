"""What an import reads of the stored objects before it replaces them, on each server and over each API."""

from datetime import UTC, datetime

import pytest

import weaviate
from tests.support.definitions import declare, prop, stored, typed, uid
from tests.support.expiring_classes import NO_CLEAN_UP, create, store, uuid_of
from tests.support.servers import NEWEST
from weaviate.connect.http import HttpTransport

pytestmark = pytest.mark.not_for("file", "reopened", reason="the same as other forms")

VALUES = [
    (prop("count", "int"), 2**40),
    (prop("sold", "boolean"), False),
    (prop("price", "number"), 0.1),
    (prop("tags", "text[]"), ["R&D", '27"']),
    (prop("printed", "date"), datetime(2024, 3, 25, 12, 0, 0, 250000, UTC)),
    (prop("image", "blob"), "cGljdHVyZQ=="),
    (prop("place", "geoCoordinates"), {"latitude": 52.5, "longitude": 13.25}),
    (prop("phone", "phoneNumber"), {"input": "+31 20 1234567"}),
    (declare("shelf", "object", *typed(room="text", row="int")), {"room": "Hall", "row": 2**40}),
]
EMPTY = {item["name"]: None for item, _ in VALUES}
ROW = {"id": 1, "title": "Tides"} | {item["name"]: value for item, value in VALUES}


@pytest.fixture
def book(make_class):
    return make_class(*typed(sourceId="int", title="text"), *(item for item, _ in VALUES), vectorizer="none")


def test_a_value_of_any_type_is_not_erased(client, book):
    client.batch.import_objects([ROW], book, uuid="id")
    before = stored(client, book)

    for name in EMPTY:
        with pytest.raises(ValueError, match=f"a row would erase {name} of"):
            client.batch.import_objects([{key: ROW[key] for key in ROW if key != name}], book, uuid="id")

    assert stored(client, book) == before


def test_a_nested_field_is_not_erased(client, book):
    client.batch.import_objects([ROW], book, uuid="id")
    before = stored(client, book)

    with pytest.raises(ValueError, match=r"a row would erase shelf\.room of"):
        client.batch.import_objects([ROW | {"shelf": {"row": 1}}], book, uuid="id")

    assert stored(client, book) == before


def test_a_stored_pair_of_coordinates_in_a_nested_object_is_replaced(client, make_class):
    hut = make_class(declare("place", "object", *typed(latitude="number", longitude="number", street="text")))
    rows = [{"id": uid(1), "place": {"latitude": 47.25, "longitude": 9.5}}]

    assert [client.batch.import_objects(rows, hut).stored for _ in range(2)] == [1, 1]


def test_equal_values_of_all_types_make_no_other_record(client, book):
    for _ in range(2):
        client.batch.import_objects([ROW], book)

    with pytest.raises(ValueError, match="but another count"):
        client.batch.import_objects([ROW | {"count": 2**40 + 1}], book)


def test_references_and_vectors_are_not_erased_in_a_tenant(client, make_class):
    author = make_class(*typed(name="text"), vectorizer="none")
    own = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
    book = make_class(
        *typed(title="text", author=author), vectorConfig={"cover": own}, multiTenancyConfig={"enabled": True}
    )
    client.schema.add_class_tenants(book, ["north", "south"])
    client.data_object.create({"name": "Ada"}, author, uid(9))
    row, vector = {"id": uid(1), "title": "Tides", "author": [uid(9)]}, {"cover": [[1, 2]]}
    client.batch.import_objects([row], book, vector=vector, tenant="north")

    with pytest.raises(ValueError, match="erase author of"):
        client.batch.import_objects([{"id": uid(1), "title": "Rays"}], book, vector=vector, tenant="north")
    with pytest.raises(ValueError, match="erase the vector cover of"):
        client.batch.import_objects([row], book, tenant="north")

    assert client.batch.import_objects([{"id": uid(1)}], book, tenant="south").stored == 1


@pytest.mark.since("1.32")
def test_an_import_by_an_alias_is_refused_too(client, name):
    client.batch.import_objects([{"id": uid(1), "title": "Tides", "pages": 7}], name)
    client.alias.create(f"{name}Alias", name)

    with pytest.raises(ValueError, match="erase title of"):
        client.batch.import_objects([{"id": uid(1), "pages": 8}], f"{name}Alias")


@pytest.mark.only(NEWEST)
@pytest.mark.not_for("memory", reason="the server needs settings")
def test_an_expired_object_has_nothing_to_lose(url_with):
    with weaviate.Client(url_with(NO_CLEAN_UP)) as client:
        memory = create(client)
        store(client, memory, [1, 2], expired=[1])

        client.batch.import_objects([{"id": str(uuid_of(1)), "n": 7}], memory)
        with pytest.raises(ValueError, match="a row would erase"):
            client.batch.import_objects([{"id": str(uuid_of(2)), "n": 7}], memory)


@pytest.mark.only(NEWEST)
@pytest.mark.not_for("memory", f"{NEWEST}_asyncio", reason="the test counts at the blocking HTTP transport")
def test_the_requests_of_imports(client, make_class, monkeypatch):
    name = make_class(*typed(sku="text", note="text"), vectorizer="none", vectorIndexType="flat")
    client.schema.property.create(name, prop("similar", name))
    rows = [{"sku": f"s{number}"} for number in range(2000)]
    whole = [row | {"note": None, "similar": None, "vector": None} for row in rows]
    send = HttpTransport.send
    requests = []
    monkeypatch.setattr(HttpTransport, "send", lambda *given: requests.append(given[1].target) or send(*given))

    def reads_of(rows, **options):
        requests.clear()
        client.batch.import_objects(rows, name, uuid="sku", **options)
        return sum("Batch" not in each and "/batch/" not in each for each in requests)

    assert reads_of(rows) == 2  # the class, and a sample that shows it to be empty
    assert reads_of(rows[:100], if_exists="replace") == 3  # also the aliases
    assert reads_of(whole[:100]) == 3
    assert reads_of(rows[:100]) == 5
    assert reads_of(rows) == 7  # for each 1,000 rows, a query and the class for its reference
