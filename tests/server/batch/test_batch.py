"""The batch on servers."""

import json

import httpx
import pytest

import weaviate
from tests.support.indexes import assert_searchable
from tests.support.local_mode import BACK_ENDS, IN_PROCESS
from tests.support.servers import VERSIONS
from weaviate import Shard, Tenant, WeaviateErrorRetryConf
from weaviate import classes as wv
from weaviate.classes import with_class_name
from weaviate.connect.protobuf import decode
from weaviate.exceptions import BatchError, UnexpectedStatusCodeException
from weaviate.util import generate_uuid5, get_valid_uuid

MISSING = "00000000-0000-0000-0000-00000000000a"


class _Properties(wv.Properties):
    number = wv.Int("number")


class Numbered(_Properties, wv.strict.Model):
    __collection__ = "Numbered"
    __settings__ = '{"vectorizer": "none"}'
    additional = wv.strict.Additional()


@pytest.fixture
def articles(make_class):
    return make_class({"name": "title", "dataType": ["text"]}, {"name": "number", "dataType": ["int"]})


def number_of(client, name, tenant=None):
    query = client.query.aggregate(name).with_meta_count()
    return (query.with_tenant(tenant) if tenant else query).do()["data"]["Aggregate"][name][0]["meta"]["count"]


@pytest.mark.parametrize("workers", [1, 4])
@pytest.mark.parametrize("dynamic", [False, True])
@pytest.mark.same_on_all_versions
def test_objects_are_stored(client, articles, workers, dynamic):
    with client.batch(batch_size=20, dynamic=dynamic, num_workers=workers) as batch:
        uuids = [batch.add_data_object({"number": number}, articles, vector=[number, 1]) for number in range(130)]

    assert number_of(client, articles) == 130
    stored = client.data_object.get_by_id(uuids[7], class_name=articles, with_vector=True)
    assert (stored["properties"], stored["vector"]) == ({"number": 7}, [7, 1])
    assert batch.number_errors == 0


def test_requests_can_create_a_class_at_the_same_time(client, make_class):
    name = make_class()
    client.schema.delete_class(name)

    with client.batch(batch_size=10, dynamic=False, num_workers=8) as batch:
        for number in range(160):
            batch.add_data_object({"number": number}, name)

    assert batch.number_errors == 0
    assert number_of(client, name) == 160


def test_references_follow_their_objects(client, make_class):
    name = make_class({"name": "name", "dataType": ["text"]})
    client.schema.property.create(name, {"name": "knows", "dataType": [name]})
    uuids = [generate_uuid5(f"{name} {number}") for number in range(30)]

    with client.batch(batch_size=7, dynamic=False, num_workers=3) as batch:
        for number, uuid in enumerate(uuids):
            batch.add_data_object({"name": str(number)}, name, uuid)
            batch.add_reference(uuid, name, "knows", uuids[number - 1], name)

    assert batch.number_errors == 0
    for number, uuid in enumerate(uuids):
        (reference,) = client.data_object.get_by_id(uuid, class_name=name)["properties"]["knows"]
        assert get_valid_uuid(reference["beacon"]) == uuids[number - 1]


def test_errors_of_items_are_named_and_the_others_are_stored(client, articles):
    with pytest.raises(BatchError, match=r"^1 item\(s\)"), client.batch as batch:
        batch.add_data_object({"number": 1}, articles)
        bad = batch.add_data_object({"number": "one"}, articles)

    assert number_of(client, articles) == 1
    (failed,) = batch.failed_objects
    assert (failed.uuid, failed.stored, failed.attempts) == (bad, False, 1)
    assert "number" in failed.reason


@pytest.mark.parametrize(
    ("objects", "settings"),
    [
        ([({}, [1.0, 2.0]), ({}, [1.0, 2.0, 3.0])], {}),
        ([({}, [1.0, 2.0]), ({}, [1.0, 2.0, 3.0])], {"vectorIndexType": "flat"}),
        ([({"number": "one"}, None), ({}, [1.0])], {}),
        ([({"place": {"latitude": 1}}, None)], {}),
    ],
)
def test_an_object_is_only_said_to_be_missing_if_it_is(client, make_class, objects, settings):
    """Servers can report an error of the vector index for an object that they have stored."""
    properties = [{"name": "number", "dataType": ["int"]}, {"name": "place", "dataType": ["geoCoordinates"]}]
    name = make_class(*properties, **settings)

    with pytest.raises(BatchError), client.batch as batch:
        for item, vector in objects:
            batch.add_data_object(item, name, vector=vector)

    for failed in batch.failed_objects:
        assert failed.stored is None or not client.data_object.exists(failed.uuid, name)


@pytest.mark.since("1.38")
@pytest.mark.not_for(*BACK_ENDS, reason="local mode has no limits and modes")
@pytest.mark.parametrize("api", ["search", "graphql"])
@pytest.mark.parametrize(
    ("setting", "status", "text"),
    [
        (
            {"MAXIMUM_ALLOWED_OBJECTS_COUNT": "5", "REPLICATION_MAXIMUM_FACTOR": "1"},
            429,
            "objects count limit of 5 reached",
        ),
        ({"OPERATIONAL_MODE": "ReadOnly"}, 503, "read-only mode is enabled"),
    ],
)
def test_a_full_or_read_only_server_fails_at_once(url_with, caplog, setting, status, text, api):
    config = weaviate.Config(query_api=api)
    with weaviate.Client(url_with(setting), additional_config=config) as client, caplog.at_level("DEBUG", "weaviate"):
        batch = client.batch.configure(batch_size=20, callback=None)
        for number in range(10):
            batch.add_data_object({"number": number}, "Full")
        with pytest.raises(UnexpectedStatusCodeException, match=text) as caught:
            batch.flush()

    assert (caught.value.status_code, str(caught.value).count(text)) == (status, 1)
    assert {(item.attempts, item.stored) for item in batch.failed_objects} == {(1, False)}
    assert (
        len([record for record in caplog.records if "/Batch" in record.getMessage() or "/batch" in record.getMessage()])
        == 1
    )
    assert batch.recommended_num_objects == 20


@pytest.mark.same_on_all_versions
def test_errors_of_items_are_tried_again_where_that_is_wanted(client, articles):
    retry = WeaviateErrorRetryConf(2, errors_to_include=["number"])
    with client.batch(callback=lambda _: None, weaviate_error_retries=retry) as batch:
        batch.add_data_object({"number": "one"}, articles)

    assert [item.attempts for item in batch.failed_objects] == [3]


def test_a_reference_from_an_object_that_is_not_there(client, articles):
    client.schema.property.create(articles, {"name": "next", "dataType": [articles]})
    with client.batch(callback=lambda _: None) as batch:
        batch.add_reference(MISSING, articles, "next", MISSING, articles)

    counts = batch.snapshot()
    assert counts.stored + counts.failed == 1


@pytest.mark.not_for(*BACK_ENDS, reason="local mode adds the reference without an error, and warns")
def test_a_rejected_reference_that_the_server_has_stored_is_not_reported_as_missing(client, articles):
    client.schema.property.create(articles, {"name": "next", "dataType": [articles]})
    source = client.data_object.create({"next": []}, articles)

    with client.batch(callback=lambda _: None) as batch:
        batch.add_reference(source, articles, "next", source, articles)

    assert client.data_object.get_by_id(source, class_name=articles)["properties"]["next"]
    assert [each.stored for each in batch.failed_references] in ([], [None])


def test_objects_that_were_read_without_their_vectors_keep_them(client, articles):
    numbered = with_class_name(Numbered, articles)
    client.batch.import_objects([{"number": n, "vector": [1, n]} for n in range(120)], articles)

    with client.batch as batch:
        for item in list(client.data_object.iterate(numbered)):
            item.number += 1
            batch.add_data_object(item, uuid=item.uuid)

    found = client.data_object.iterate(articles, include=["vector"])
    assert {each["properties"]["number"]: each["vector"] for each in found} == {n + 1: [1, n] for n in range(120)}


def test_tenants(client, make_class):
    name = make_class({"name": "number", "dataType": ["int"]}, multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, [Tenant("a"), Tenant("b")])

    with client.batch(batch_size=3, callback=None, num_workers=2) as batch:
        for number in range(10):
            batch.add_data_object({"number": number}, name, tenant="ab"[number % 2])
    assert [number_of(client, name, tenant) for tenant in "ab"] == [5, 5]

    with pytest.raises(BatchError), client.batch(callback=None, raise_on_error=True) as batch:
        batch.add_data_object({"number": 1}, name, tenant="c")
        batch.add_data_object({"number": 1}, name, tenant="a")
    assert [item.tenant for item in batch.failed_objects] == ["c"]

    where = {"path": ["number"], "operator": "LessThan", "valueInt": 5}
    assert client.batch.delete_objects(name, where, tenant="b")["results"]["successful"] == 2
    batch.wait_for_vector_indexing()


def test_named_vectors(client, make_class):
    vector = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
    name = make_class({"name": "number", "dataType": ["int"]}, vectorConfig={"first": vector, "second": vector})

    with client.batch as batch:
        uuid = batch.add_data_object({"number": 1}, name, vector={"first": [0.5, 1], "second": [1, 2, 3]})

    stored = client.data_object.get_by_id(uuid, class_name=name, with_vector=True)
    assert stored["vectors"] == {"first": [0.5, 1], "second": [1, 2, 3]}


@pytest.mark.same_on_all_versions
def test_objects_created_by_hand(client, articles):
    batch = client.batch.configure(batch_size=None, dynamic=False)
    batch.add_data_object({"number": 1}, articles)
    batch.add_data_object({"number": 2}, articles, MISSING)

    with pytest.warns(DeprecationWarning, match="Dep002"):
        results = batch.create_objects()

    assert [item["result"]["status"] for item in results] == ["SUCCESS", "SUCCESS"]
    assert results[1]["id"] == MISSING
    assert batch.create_objects() == []


@pytest.mark.parametrize(
    ("where", "deleted"),
    [
        ({"path": ["number"], "operator": "Equal", "valueInt": 3}, 1),
        ({"path": "number", "operator": "ContainsAny", "valueInt": [1, 2, 77]}, 2),
        ({"path": ["title"], "operator": "ContainsAny", "valueText": ["one"]}, 1),
        ({"path": ["title"], "operator": "Like", "valueText": "o*"}, 1),
        (
            {
                "operator": "Or",
                "operands": [
                    {"path": ["number"], "operator": "LessThan", "valueInt": 2},
                    {"path": ["number"], "operator": "GreaterThanEqual", "valueInt": 4},
                ],
            },
            3,
        ),
    ],
)
def test_delete_objects(client, articles, where, deleted):
    given = repr(where)
    with client.batch as batch:
        for number in range(5):
            batch.add_data_object({"number": number, "title": ["none", "one"][number == 1]}, articles)

    found = client.batch.delete_objects(articles, where, output="verbose", dry_run=True)
    assert (found["results"]["matches"], len(found["results"]["objects"])) == (deleted, deleted)
    assert number_of(client, articles) == 5

    assert client.batch.delete_objects(articles, where)["results"]["successful"] == deleted
    assert number_of(client, articles) == 5 - deleted
    assert repr(where) == given


@pytest.mark.since("1.38")
@pytest.mark.not_for(*IN_PROCESS, reason="two clients share a server")
@pytest.mark.parametrize("output", ["minimal", "verbose"])
def test_a_deletion_has_the_same_response_by_both_apis(connect, articles, output):
    either = {"path": ["number"], "operator": "ContainsAny", "valueInt": [1, 2]}
    where = {
        "operator": "Or",
        "operands": [either, {"path": ["id"], "operator": "Equal", "valueText": generate_uuid5(0)}],
    }
    responses = []
    for api in ("graphql", "search"):
        client = connect(additional_config=weaviate.Config(query_api=api))
        rows = [{"id": generate_uuid5(number), "number": number} for number in range(4)]
        client.batch.import_objects(rows, articles)

        responses.append(client.batch.delete_objects(articles, where, output=output))

        assert responses[-1].pop("deletionTimeUnixMilli") > 0
        (responses[-1]["results"]["objects"] or []).sort(key=str)
        assert len(client.data_object.get(class_name=articles)["objects"]) == 1
    assert responses[0] == responses[1]


@pytest.mark.parametrize("workers", [1, 3])
def test_an_object_may_refer_to_one_that_was_added_before_it(client, make_class, workers):
    name = make_class()
    client.schema.property.create(name, {"name": "cites", "dataType": [name]})

    with client.batch(batch_size=7, dynamic=False, num_workers=workers, raise_on_error=True) as batch:
        for _ in range(8):
            uuid = batch.add_data_object({}, name)
            for _ in range(2):
                uuid = batch.add_data_object({"cites": [{"beacon": f"weaviate://localhost/{name}/{uuid}"}]}, name)

    assert number_of(client, name) == 24


def test_deleting_from_a_class_that_is_not_there(client):
    with pytest.raises(UnexpectedStatusCodeException):
        client.batch.delete_objects("Nowhere", {"path": ["n"], "operator": "Equal", "valueInt": 1})


@pytest.mark.parametrize("shards", [None, [Shard("Queued")]], ids=["of the batch", "given"])
@pytest.mark.parametrize("version", VERSIONS)
def test_vectors_are_indexed_after_waiting_for_it(server, version, shards):
    with weaviate.Client(server(version, env={"ASYNC_INDEXING": "true"}).url) as client:
        client.schema.delete_class("Queued")
        with client.batch as batch:
            for number in range(50):
                batch.add_data_object({"number": number}, "Queued", vector=[number, 1])

        batch.wait_for_vector_indexing(shards)

        (shard,) = client.schema.get_class_shards("Queued")
        assert shard["status"] == "READY"
        near = client.query.get("Queued", "number").with_near_vector({"vector": [0, 1]}).with_limit(1)
        assert near.do() == {"data": {"Get": {"Queued": [{"number": 0}]}}}


@pytest.mark.parametrize("version", VERSIONS)
def test_waiting_covers_the_vectors_of_an_upsert_and_skips_a_deleted_class(server, version):
    rows = [{"number": number, "vector": [number, 1]} for number in range(20)]
    with weaviate.Client(server(version, env={"ASYNC_INDEXING": "true"}).url) as client:
        for name in "Deleted", "Upserted":
            client.batch.update_objects(name, rows, uuid="number", upsert=True)
        client.schema.delete_class("Deleted")

        client.batch.wait_for_vector_indexing()

        near = client.query.get("Upserted", "number").with_near_vector({"vector": [0, 1]}).with_limit(1)
        assert near.do() == {"data": {"Get": {"Upserted": [{"number": 0}]}}}


@pytest.mark.same_on_all_versions
def test_an_import_can_be_run_again(client, articles):
    rows = [{"number": number, "embedding": [number, 1]} for number in range(57)] + [{"number": float("inf")}]

    for _ in range(2):
        with pytest.raises(BatchError, match=r"properties\.number: inf") as raised:
            client.batch.import_objects(
                rows, articles, uuid="content", vector=lambda row: row.get("embedding"), progress=False
            )
        result = raised.value.result
        assert (result.read, result.stored, len(result.failed)) == (58, 57, 1)
        assert number_of(client, articles) == 57
    assert_searchable(client, articles)


@pytest.mark.since("1.37")
@pytest.mark.not_for(*IN_PROCESS, reason="a server inside the process takes no settings from the environment")
def test_deleting_more_objects_than_a_server_deletes_at_once(url_with):
    where = {"path": ["number"], "operator": "GreaterThanEqual", "valueInt": 0}

    with weaviate.Client(url_with({"QUERY_MAXIMUM_RESULTS": "100"})) as client:
        client.schema.create_class({"class": "Many", "properties": [{"name": "number", "dataType": ["int"]}]})
        client.batch.import_objects(({"number": number} for number in range(250)), "Many", progress=False)
        found = client.batch.delete_objects("Many", where, dry_run=True, all=True)["results"]
        deleted = client.batch.delete_objects("Many", where, output="verbose", all=True)["results"]

        assert (found["matches"], found["successful"]) == (250, 0)
        assert (deleted["matches"], deleted["successful"], len(deleted["objects"])) == (250, 250, 250)
        assert number_of(client, "Many") == 0


@pytest.mark.since("1.37")
@pytest.mark.not_for(*IN_PROCESS, reason="a server inside the process takes no settings from the environment")
def test_an_exact_deletion_keeps_the_limit_of_the_server_only_on_request(url_with):
    where = {"path": ["source"], "operator": "Equal", "valueText": "a.pdf"}
    with weaviate.Client(url_with({"QUERY_MAXIMUM_RESULTS": "100"})) as client:
        name = "ExactBeyondLimit"
        client.batch.import_objects([{"source": "a.pdf"}] * 210 + [{"source": "b.pdf"}] * 5, name)

        once = client.batch.delete_objects(name, where, exact=True, all=False)["results"]
        rest = client.batch.delete_objects(name, where, exact=True)["results"]

        left = [each["properties"]["source"] for each in client.data_object.iterate(name, properties=["source"])]
        client.schema.delete_class(name)
    assert (once["matches"], once["successful"], rest["successful"], left) == (210, 100, 110, ["b.pdf"] * 5)


class LosesTheFirstAnswer(httpx.HTTPTransport):
    """Sends each request. The answer to the first batch does not arrive in time."""

    def __init__(self):
        super().__init__()
        self.batches = []

    def handle_request(self, request):
        answer = super().handle_request(request)
        if request.url.path.endswith(("/batch/objects", "/BatchObjects")) and answer.status_code == 200:
            is_message = request.url.path.endswith("/BatchObjects")
            body = decode("BatchObjectsRequest", request.content) if is_message else json.loads(request.content)
            if not body["objects"]:  # the client tries the link with it, if the first batch took over a second
                return answer
            self.batches.append([item["uuid" if is_message else "id"] for item in body["objects"]])
            if len(self.batches) == 1:
                answer.read()
                raise httpx.ReadTimeout("timed out")
        return answer


@pytest.mark.parametrize("api", ["graphql", "search"])
@pytest.mark.not_for(*IN_PROCESS, reason="needs a network that loses the answer")
def test_after_a_read_timeout_only_what_is_missing_is_sent_again(weaviate_url, client, articles, api):
    transport = LosesTheFirstAnswer()
    config = weaviate.Config(retry=weaviate.Retry(base=0.001, cap=0.001), query_api=api)

    with weaviate.Client(weaviate_url, transport=transport, additional_config=config) as other:
        batch = other.batch.configure(callback=None)
        for number in range(20):
            batch.add_data_object({"number": number}, articles, vector=[number, 0.1])
        refused = batch.add_data_object({"number": "x"}, articles)
        batch.flush()

    *written_anew, sent_again = transport.batches[1:]  # the objects that were found are written anew for their index
    assert (sent_again, [refused in each for each in written_anew]) == ([refused], [False] * len(written_anew))
    assert [item.uuid for item in batch.failed_objects] == [refused]
    assert number_of(client, articles) == 20
    assert_searchable(client, articles)


VALUES = {
    "text": ["", 'ä\u2028"\\\n\x01'],
    "text[]": [[], ["a", ""]],
    "int": [0, -(2**31), 2**53],
    "int[]": [[], [1, 2**40]],
    "number": [0.1, 1e300, 5],
    "number[]": [[], [0.5, 1]],
    "boolean": [False, True],
    "boolean[]": [[], [True, False]],
    "date": ["2024-05-01T10:11:12.123456789+02:00"],
    "date[]": [[], ["2024-05-01T10:11:12Z"]],
    "uuid": [MISSING],
    "uuid[]": [[], [MISSING]],
    "blob": ["aGVsbG8="],
    "geoCoordinates": [{"latitude": 52.1, "longitude": -4.25}],
    "phoneNumber": [{"input": "020 1234567", "defaultCountry": "nl"}],
    "object": [{"city": "Rome", "rooms": [1, 2]}, {"city": None}],
    "object[]": [[], [{"city": "Rome"}, {"rooms": []}]],
}


@pytest.mark.not_for(*IN_PROCESS, reason="needs a network that loses the answer")
def test_after_a_read_timeout_values_of_all_types_are_recognized(weaviate_url, client, make_class):
    nested = {"nestedProperties": [{"name": "city", "dataType": ["text"]}, {"name": "rooms", "dataType": ["int[]"]}]}
    names = {data_type: data_type.replace("[]", "s") for data_type in VALUES}
    name = make_class(*({"name": n, "dataType": [t], **(nested if "object" in t else {})} for t, n in names.items()))
    properties = {names[data_type]: values[-1] for data_type, values in VALUES.items()}
    properties |= {"uuid": MISSING.upper(), "date": "2024-05-01T10:11:12.500+00:00", "object": {"city": "Rome"}}
    properties |= {"objects": [{"rooms": [1]}], "geoCoordinates": {"latitude": 1 / 3, "longitude": 2}}
    transport, config = LosesTheFirstAnswer(), weaviate.Config(retry=weaviate.Retry(base=0.001, cap=0.001))

    with weaviate.Client(weaviate_url, transport=transport, additional_config=config) as other, other.batch as batch:
        batch.add_data_object(properties, name, vector=[1 / 3, 2])

    # A real server gets two more writes, for its index. An object that was not recognized would be sent again first.
    assert (len(transport.batches), batch.snapshot().stored) in {(1, 1), (3, 1)}
    assert_searchable(client, name)


@pytest.mark.since("1.38")
@pytest.mark.not_for("memory", reason="each client has a server of its own")
@pytest.mark.parametrize("data_type", [*VALUES, "reference", "unknown property"])
def test_objects_are_stored_alike_by_each_api(connect, client, back_end, make_class, data_type, caplog):
    nested = [{"name": "city", "dataType": ["text"]}, {"name": "rooms", "dataType": ["int[]"]}]
    name = make_class({"name": "number", "dataType": ["int"]})
    if data_type == "reference":
        client.schema.property.create(name, {"name": "value", "dataType": [name]})
        client.data_object.create({}, name, MISSING)
    elif data_type in VALUES:
        more = {"nestedProperties": nested} if data_type.startswith("object") else {}
        client.schema.property.create(name, {"name": "value", "dataType": [data_type], **more})
    beacons = [{"beacon": f"weaviate://localhost/{name}/{MISSING}"}]
    values = VALUES.get(data_type, [beacons if data_type == "reference" else ["2024-05-01T10:11:12Z"]])

    stored = []
    for api in ("auto", "graphql"):
        other = client if api == "auto" else connect(additional_config=weaviate.Config(query_api=api))
        with caplog.at_level("DEBUG", "weaviate"), other.batch as batch:
            uuids = [
                batch.add_data_object({"value": value, "number": None}, name, vector=[0.1, -2e-9, 1 / 3])
                for value in values
            ]
        assert batch.failed_objects == []
        found = [client.data_object.get_by_id(uuid, class_name=name, with_vector=True) for uuid in uuids]
        stored.append([(item["properties"], item["vector"]) for item in found])

    assert stored[0] == stored[1]
    if not back_end.is_local:
        sent = [record.getMessage().split()[1] for record in caplog.records if "atch" in record.getMessage()]
        assert sent == ["/grpc-web/weaviate.v1.Weaviate/BatchObjects", "/batch/objects"]


@pytest.mark.since("1.38")
@pytest.mark.not_for("memory", reason="each client has a server of its own")
def test_references_are_stored_alike_by_each_api(connect, client, make_class, back_end, caplog):
    author, publisher, name = make_class(), make_class(), make_class()
    tenants = make_class(multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(tenants, [Tenant("a")])
    for source in (name, tenants):
        client.schema.property.create(source, {"name": "by", "dataType": [author, publisher]})
    ann, press = client.data_object.create({}, author), client.data_object.create({}, publisher)

    outcomes = []
    for api in ("auto", "graphql"):
        with connect(additional_config=weaviate.Config(query_api=api)) as other:
            article, broken = (client.data_object.create({}, name) for _ in range(2))
            report = client.data_object.create({}, tenants, tenant="a")
            batch = other.batch.configure(consistency_level="ALL")
            with caplog.at_level("DEBUG", "weaviate"), pytest.raises(BatchError, match=r"^5 item\(s\)"), batch:
                for target, class_name in [(ann, author), (ann, author), (press, publisher), (MISSING, author)]:
                    batch.add_reference(article, name, "by", target, class_name)
                for tenant in ("a", "nobody", None):
                    batch.add_reference(report, tenants, "by", ann, author, tenant)
                batch.add_reference(MISSING, name, "by", ann, author)
                batch.add_reference(broken, name, "unknown", ann, author)
                batch.add_reference(broken, name, "by", ann, "Nowhere")
            found = [
                client.data_object.get_by_id(article, class_name=name),
                client.data_object.get_by_id(report, class_name=tenants, tenant="a"),
            ]
            failed = [(item.status, item.stored, item.reason, item.item) for item in batch.failed_references]
            outcomes.append(
                str([[item["properties"]["by"] for item in found], failed])
                .replace(article, "article")
                .replace(report, "report")
                .replace(broken, "broken")
            )

    assert outcomes[0] == outcomes[1]
    if not back_end.is_local:
        sent = [record.getMessage().split()[1] for record in caplog.records if "atch" in record.getMessage()]
        assert sent == ["/grpc-web/weaviate.v1.Weaviate/BatchReferences", "/batch/references"]


@pytest.mark.since("1.37")
def test_a_missing_tenant_raises_where_tenants_are_created_automatically(client, make_class):
    tenancy = {"enabled": True, "autoTenantCreation": True}
    name = make_class({"name": "number", "dataType": ["int"]}, multiTenancyConfig=tenancy)
    client.batch.add_data_object({"number": 1}, name, tenant="new")
    client.batch.add_data_object({"number": 1}, name)

    with pytest.raises(UnexpectedStatusCodeException, match="tenant name"):
        client.batch.flush()
    assert [item.tenant for item in client.batch.failed_objects] == ["new", None]
