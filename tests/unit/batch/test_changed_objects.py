"""A batch changes some objects before it sends them. The server still gets all their values, vectors and references."""

import json

import pytest

import weaviate
from tests.support.client_fixtures import scripted_client
from tests.support.definitions import ONE, THREE, TWO, prop, stored, uid
from tests.support.stand_ins import META, URL, ScriptedLocalMode, answer
from tests.unit.batch.fault_server import batch_on
from weaviate.exceptions import BatchError, UnexpectedStatusCodeException

PLAIN = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
SMALL, LARGE = [1.0, 0.0], [0.0, 1.0]
BOTH = {"": SMALL, "large": LARGE}


@pytest.fixture
def server():
    return ScriptedLocalMode()


client = scripted_client(query_api="graphql")


def objects_of(request):
    return json.loads(request.content)["objects"]


# Objects that refer to later rows


@pytest.fixture(params=["rest", "messages"])
def batch(request, server):
    return batch_on(server, use_messages=request.param == "messages", dynamic=False)


def create_pages(client, **settings):
    client.schema.create_class({"class": "Page", "properties": [prop("n", "int")], **settings})
    client.schema.property.create("Page", prop("parent", "Page"))
    client.schema.property.create("Page", prop("next", "Page"))


def link(uuid):
    return [{"beacon": f"weaviate://localhost/Page/{uuid}"}]


def targets(client, name="parent", tenant=None):
    pages = stored(client, "Page", tenant=tenant)
    return {uuid: [each["beacon"][-36:] for each in page.get(name, ())] for uuid, page in pages.items()}


def test_a_row_that_refers_to_a_later_one_keeps_its_values_and_references(client, batch):
    create_pages(client)
    client.data_object.create({"n": 3}, "Page", THREE)
    rows = [{"id": ONE, "n": 1, "parent": link(TWO), "next": link(THREE)}, {"id": TWO, "n": 2, "next": link(THREE)}]

    result = batch.import_objects(rows, "Page")

    assert (result.stored, result.failed) == (2, [])
    assert [page["n"] for page in stored(client, "Page").values()] == [1, 2, 3]
    assert targets(client) == {ONE: [TWO], TWO: [], THREE: []}
    assert targets(client, "next") == {ONE: [THREE], TWO: [THREE], THREE: []}


@pytest.mark.parametrize(
    ("settings", "vector", "part", "expected"),
    [
        ({}, [SMALL, LARGE], "vector", SMALL),
        ({"vectorConfig": {"large": PLAIN}}, {"large": [LARGE, SMALL]}, "vectors", {"large": LARGE}),
    ],
    ids=["unnamed", "named"],
)
def test_a_row_that_refers_to_a_later_one_keeps_its_vector(client, batch, settings, vector, part, expected):
    create_pages(client, **settings)

    batch.import_objects([{"id": ONE, "n": 1, "parent": link(TWO)}, {"id": TWO, "n": 2}], "Page", vector=vector)

    assert stored(client, "Page", part)[ONE] == expected


def test_a_row_that_refers_to_a_later_one_keeps_the_digits_that_a_message_would_round(client, server):
    create_pages(client)
    rows = [{"id": ONE, "n": 1, "parent": link(TWO)}, {"id": TWO, "n": 2}]

    client.batch.import_objects(rows, "Page", vector=[[0.123456789012, 1.0], SMALL])

    first, again = [objects_of(request)[0] for request in server.requests if request.target == "/v1/batch/objects"]
    assert again == first | {"properties": {"n": 1}}


def test_a_row_that_refers_to_a_later_one_keeps_its_tenant(client, batch):
    create_pages(client, multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants("Page", [weaviate.Tenant("ada")])

    batch.import_objects([{"id": ONE, "n": 1, "parent": link(TWO)}, {"id": TWO, "n": 2}], "Page", tenant="ada")

    assert targets(client, tenant="ada") == {ONE: [TWO], TWO: []}


def test_a_row_that_refers_to_a_later_one_does_not_replace_a_later_row_with_its_uuid(client, batch):
    create_pages(client)
    rows = [{"id": ONE, "n": 1, "parent": link(TWO)}, {"id": TWO, "n": 2}, {"id": ONE, "n": 3}]

    result = batch.import_objects(rows, "Page")

    assert (result.stored, result.replaced, result.failed) == (2, 1, [])
    assert stored(client, "Page") == {ONE: {"n": 3}, TWO: {"n": 2}}


def test_a_row_with_references_that_fails_for_another_reason_is_sent_once(client, batch):
    create_pages(client)
    client.data_object.create({"n": 2}, "Page", TWO, SMALL)

    with pytest.raises(BatchError, match="dimensions must match") as raised:
        batch.import_objects([{"id": ONE, "n": 1, "parent": link(TWO)}], "Page", vector=[[1.0, 2.0, 3.0]])
    result = raised.value.result

    assert [(item.uuid, item.attempts) for item in result.failed] == [(ONE, 1)]


def test_a_row_is_not_sent_again_because_another_one_refers_to_a_later_row(client, batch):
    create_pages(client)
    client.schema.create_class({"class": "Author"})
    client.schema.property.create("Page", prop("author", "Author"))
    nobody = [{"beacon": f"weaviate://localhost/Author/{uid(9)}"}]
    rows = [{"id": ONE, "parent": link(THREE)}, {"id": TWO, "author": nobody}, {"id": THREE, "n": 3}]
    batch.configure(weaviate_error_retries=weaviate.WeaviateErrorRetryConf(1))

    with pytest.raises(BatchError, match="2 of 3 objects were stored") as raised:
        batch.import_objects(rows, "Page")
    result = raised.value.result

    assert [(item.uuid, item.attempts) for item in result.failed] == [(TWO, 2)]


def test_a_row_fails_if_its_reference_to_a_later_one_is_rejected(client, server):
    create_pages(client)
    rejection = {"result": {"status": "FAILED", "errors": {"error": [{"message": "the disk is full"}]}}}
    server.answers["/v1/batch/references"] = answer(200, [rejection])

    with pytest.raises(BatchError, match="the disk is full") as raised:
        client.batch.import_objects([{"id": ONE, "parent": link(TWO)}, {"id": TWO, "n": 2}], "Page")
    result = raised.value.result

    assert [item.uuid for item in result.failed] == [ONE]


# Objects with an unnamed vector and a named one


@pytest.fixture
def client_of(server):
    """Return a client of a server with this version that accepts each batch. `Page` has only the vector `large`."""

    def accept_batches(request, send):
        if request.target != "/v1/batch/objects":
            return send(request)
        return answer(200, [item | {"result": {"status": "SUCCESS"}} for item in objects_of(request)])

    def connect(version):
        server.answers["/v1/meta"] = answer(200, META | {"version": version}, date="Thu, 01 Jan 2026 00:00:00 GMT")
        server.script = accept_batches
        client = weaviate.Client(URL, transport=server)
        client.schema.create_class({"class": "Page", "vectorConfig": {"large": PLAIN}})
        return client

    return connect


def sent_vectors(server):
    return [(item.get("vector"), item.get("vectors")) for item in objects_of(server.requests[-1])]


@pytest.mark.parametrize(
    ("version", "expected"),
    [
        ("1.24.26", (SMALL, {"large": LARGE})),
        ("1.30.23", (None, {"large": LARGE})),
        ("1.39.0", (None, {"default": SMALL, "large": LARGE})),
    ],
)
def test_no_server_gets_an_unnamed_vector_that_would_replace_the_only_named_one(client_of, server, version, expected):
    with client_of(version) as client, client.batch as batch:
        batch.add_data_object({}, "Page", ONE, SMALL)
        batch.add_data_object({}, "Page", TWO, BOTH)

    assert sent_vectors(server) == [(SMALL, None), expected]


def test_an_older_server_gets_both_vectors_for_another_class(client_of, server):
    with client_of("1.30.23") as client, client.batch as batch:
        batch.add_data_object({}, "Page", ONE, BOTH)
        batch.add_data_object({}, "Other", TWO, BOTH)

    assert sent_vectors(server) == [(None, {"large": LARGE}), (SMALL, {"large": LARGE})]


def test_a_property_named_vectors_is_not_taken_for_named_vectors(client_of, server):
    properties = {"sizes": [1], "vectors": {"large": 2}}

    with client_of("1.30.23") as client, client.batch as batch:
        batch.add_data_object(properties, "Page", ONE, SMALL)

    assert [(item["properties"], item["vector"]) for item in objects_of(server.requests[-1])] == [(properties, SMALL)]


def test_an_older_server_gets_no_object_with_both_vectors_if_its_class_is_not_known(client_of, server):
    with client_of("1.30.23") as client:
        server.answers["/v1/schema/Other"] = answer(400)
        client.batch.add_data_object({}, "Other", ONE, BOTH)

        with pytest.raises(UnexpectedStatusCodeException, match="Get class Other"):
            client.batch.flush()

    assert server.requests[-1].target == "/v1/schema/Other"
