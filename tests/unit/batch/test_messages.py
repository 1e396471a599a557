"""Items sent as messages, and when the REST API gets them instead."""

import json
import struct
from array import array
from decimal import Decimal

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.support.messages import STORED, batch_and_server, objects_of, reply_with
from tests.support.messages import given as without_defaults
from tests.support.stand_ins import answer, no_matches
from weaviate.connect.protobuf import decode
from weaviate.exceptions import UnauthorizedException, UnexpectedStatusCodeException

IDS = [f"00000000-0000-0000-0000-00000000000{digit}" for digit in range(4)]
MESSAGES, REST = "/v1/grpc-web/weaviate.v1.Weaviate/BatchObjects", "/v1/batch/objects"
REFUSED = answer(500, {"code": "unknown", "message": "tenant missing"})


def rest_results(request):
    if request.method != "POST":
        return answer(404) if request.method == "GET" else no_matches(request)
    objects = json.loads(request.content)["objects"]
    return answer(200, [{**item, "result": {"status": "SUCCESS"}} for item in objects])


def add(batch, *ids, **arguments):
    for id in ids:
        batch.add_data_object({"n": 1}, "Article", id, **arguments)


def paths(server):
    """Return the paths of the batches, without lookups and flushes of the index."""
    sent = [each for each in server.requests if each.method == "POST"]
    return [request.target.partition("?")[0] for request in sent]


def test_a_message(capsys):
    batch, server = batch_and_server(STORED, consistency_level="ALL")

    add(batch, IDS[0], vector=[0.5, 1.0], tenant="a")
    add(batch, IDS[1], vector={"title": np.array([0.5, 1])})
    batch.flush()

    (request,) = server.requests
    message = without_defaults(decode("BatchObjectsRequest", request.content))
    properties = {"nonRefProperties": {"n": 1}}
    assert message == {
        "objects": [
            {
                "collection": "Article",
                "properties": properties,
                "uuid": IDS[0],
                "tenant": "a",
                "vectorBytes": struct.pack("<2f", 0.5, 1),
            },
            {
                "collection": "Article",
                "properties": properties,
                "uuid": IDS[1],
                "vectors": [{"name": "title", "vectorBytes": struct.pack("<2f", 0.5, 1)}],
            },
        ],
        "consistencyLevel": "CONSISTENCY_LEVEL_ALL",
    }
    assert (request.target, batch.snapshot().stored) == (MESSAGES, 2)


@pytest.mark.parametrize("length", [0, 50, 200, 20_000])
def test_plain_values_arrive_alike_with_and_without_a_list_beside_them(length):
    batch, server = batch_and_server(STORED)
    plain = {"text": "é" * length, "int": -3, "number": 0.5, "yes": True, "no": False, "none": None}

    batch.add_data_object(plain, "Article", IDS[0])
    batch.add_data_object(plain | {"pair": (1, 2)}, "Article", IDS[1])
    batch.flush()

    objects = decode("BatchObjectsRequest", server.requests[-1].content)["objects"]
    assert [each["properties"]["nonRefProperties"] for each in objects] == [plain, plain | {"pair": [1, 2]}]


def test_references_are_messages_too(capsys):
    errors = [{"index": 1, "error": "no object with id"}]
    batch, server = batch_and_server(reply_with("BatchObjectsReply", {"errors": errors}))
    batch.configure(dynamic=False, consistency_level="ONE", raise_on_error=False)

    batch.add_reference(IDS[0], "article", "by", IDS[1], "Author", "a")
    with pytest.warns(DeprecationWarning, match="to_object_class_name"):
        batch.add_reference(IDS[2], "Article", "by", IDS[3])
    batch.flush()

    (request,) = server.requests
    message = without_defaults(decode("BatchReferencesRequest", request.content))
    assert request.target == MESSAGES.replace("Objects", "References")
    assert message == {
        "references": [
            {
                "fromCollection": "Article",
                "fromUuid": IDS[0],
                "name": "by",
                "toCollection": "Author",
                "toUuid": IDS[1],
                "tenant": "a",
            },
            {"fromCollection": "Article", "fromUuid": IDS[2], "name": "by", "toUuid": IDS[3]},
        ],
        "consistencyLevel": "CONSISTENCY_LEVEL_ONE",
    }
    source = f"weaviate://localhost/Article/{IDS[2]}/by"
    (failed,) = batch.failed_references
    assert (failed.reason, failed.item) == (
        "no object with id",
        {"from": source, "to": f"weaviate://localhost/{IDS[3]}"},
    )
    assert capsys.readouterr().out == f"{source} was not stored: no object with id\n"


def test_errors_belong_to_their_objects():
    errors = [{"index": 2, "error": "invalid third"}, {"error": "invalid first"}]  # zeros may be left out
    batch, _ = batch_and_server(reply_with("BatchObjectsReply", {"errors": errors}))

    add(batch, *IDS, vector=[0.1, 2], tenant="a")
    batch.flush()

    failed = {item.uuid: (item.reason, item.stored, item.attempts) for item in batch.failed_objects}
    assert failed == {IDS[0]: ("invalid first", False, 1), IDS[2]: ("invalid third", False, 1)}
    assert batch.failed_objects[0].item == {
        "class": "Article",
        "properties": {"n": 1},
        "id": IDS[0],
        "tenant": "a",
        "vector": [0.1, 2],
    }
    assert batch.snapshot().stored == 2


def test_the_default_callback_prints_errors(capsys):
    batch, _ = batch_and_server(reply_with("BatchObjectsReply", {"errors": [{"index": 1, "error": "invalid date"}]}))
    batch.configure(dynamic=False, raise_on_error=False)

    add(batch, *IDS)
    batch.flush()

    assert capsys.readouterr().out == f"{IDS[1]} was not stored: invalid date\n"


def test_a_refused_message_is_sent_by_rest_which_names_the_errors():
    batch, server = batch_and_server(REFUSED, rest_results, STORED)

    add(batch, *IDS, vector=[0.5])
    batch.flush()
    add(batch, *IDS)
    batch.flush()

    assert paths(server) == [MESSAGES, REST, MESSAGES]
    assert json.loads(server.requests[1].content)["objects"][0]["vector"] == [0.5]
    assert batch.snapshot().stored == 8


def test_missing_permissions_raise_the_error_of_rest():
    errors = [{"index": index, "error": "rbac: authorization, forbidden action: ..."} for index in range(4)]
    batch, _ = batch_and_server(reply_with("BatchObjectsReply", {"errors": errors}), answer(403, {}))

    add(batch, *IDS)

    with pytest.raises(UnexpectedStatusCodeException) as error:
        batch.flush()
    assert error.value.status_code == 403


@pytest.mark.parametrize(
    "other",
    [answer(404, {"code": 404, "message": "path was not found"}), answer(500, b"no handler"), answer(200, {})],
)
def test_without_the_message_api_everything_goes_to_rest(other):
    batch, server = batch_and_server(other, rest_results)

    for _ in range(2):
        add(batch, *IDS)
        batch.flush()

    assert paths(server) == [MESSAGES, REST, REST]
    assert batch.snapshot().stored == 8


def test_an_import_finds_out_once_that_there_is_no_message_api():
    batch, server = batch_and_server(answer(404, {}), rest_results)

    for _ in range(2):
        batch.import_objects([{"n": 1}], "Article")

    assert paths(server) == [MESSAGES, REST, REST]


def test_messages_that_are_too_large_are_halved():
    too_large = answer(429, {"code": "resource_exhausted", "message": "max buffer size (9) exceeded"})
    batch, server = batch_and_server(too_large, STORED)

    add(batch, *IDS)
    batch.flush()

    assert [len(decode("BatchObjectsRequest", request.content)["objects"]) for request in server.requests] == [4, 2, 2]
    assert paths(server) == [MESSAGES] * 3


def test_a_server_that_is_busy_gets_the_message_again():
    batch, server = batch_and_server(answer(503, {"code": "unavailable", "message": "read-only"}), STORED)

    add(batch, *IDS)
    batch.flush()

    assert paths(server) == [MESSAGES] * 2
    assert batch.snapshot().stored == 4


def test_refused_credentials_raise_the_error_of_rest():
    refused = answer(500, {"code": "unknown", "message": "extract auth: unauthorized: invalid api key"})
    batch, _ = batch_and_server(refused, answer(401, {"code": 401, "message": "unauthorized: invalid api key"}))

    add(batch, *IDS)

    with pytest.raises(UnauthorizedException) as error:
        batch.flush()
    assert error.value.json == {"code": 401, "message": "unauthorized: invalid api key"}


def test_callers_who_use_the_results_get_those_of_rest():
    results = []
    batch, server = batch_and_server(rest_results)

    add(batch, IDS[0], vector=[0.1])
    with pytest.warns(DeprecationWarning):
        results += batch.create_objects()
    batch.configure(callback=results.extend)
    add(batch, IDS[1], vector=[0.1])
    batch.flush()

    assert paths(server) == [REST, REST]
    assert [(item["id"], item["vector"]) for item in results] == [(IDS[0], [0.1]), (IDS[1], [0.1])]


@pytest.mark.parametrize(
    "vector",
    [
        [1, 2.0],
        (1, 2),
        [Decimal(1), 2],
        [np.float32(1), np.int64(2)],
        np.array([1, 2]),
        np.array([1, 2], dtype="float16"),
        array("f", [1, 2]),
    ],
    ids=repr,
)
def test_all_kinds_of_numbers_make_the_same_vector(vector):
    batch, server = batch_and_server(STORED)

    add(batch, IDS[0], vector=vector)
    batch.flush()

    assert objects_of(server)[0]["vectorBytes"] == struct.pack("<2f", 1, 2)


@given(st.lists(st.floats(-(2.0**126), 2.0**126, width=32) | st.sampled_from([0.0, 1.0]), min_size=1))
def test_vectors_arrive_exactly(numbers):
    batch, server = batch_and_server(STORED)

    add(batch, IDS[0], vector=numbers)
    batch.flush()

    (item,) = objects_of(server)
    assert np.frombuffer(item["vectorBytes"], "<f4").tolist() == numbers


@pytest.mark.parametrize(
    "vector",
    [[], {"a": [np.array([0.5]), np.array([1.5])]}, {"a": [[0.5], [1.5]]}, {}, [0.5, 3e38]],
    ids=repr,
)
def test_vectors_that_messages_lack_are_sent_by_rest(vector):
    batch, server = batch_and_server(rest_results)

    add(batch, IDS[0])
    add(batch, IDS[1], vector=vector)
    batch.flush()

    assert paths(server) == [REST]


@pytest.mark.parametrize(
    "vector",
    [
        [0.5, float("nan")],
        [float("inf")],
        [0.5, -1e39],
        [0.5, 10**400],
        [True, 0.5],
        [0.5, False],
        [0.5, np.True_],
        ["a"],
        [0.5, [1]],
        np.array([np.nan]),
    ],
    ids=repr,
)
def test_what_is_not_a_vector_is_refused(vector):
    batch, _ = batch_and_server()

    with pytest.raises((TypeError, ValueError)):
        add(batch, IDS[0], vector=vector)


@pytest.mark.parametrize("version", ["1.38.2", "1.24.0", ""])
def test_older_servers_get_rest(version):
    batch, server = batch_and_server(rest_results, version=version)

    add(batch, *IDS)
    batch.flush()

    assert paths(server) == [REST]


@pytest.mark.parametrize("place", range(6))
@pytest.mark.parametrize("number", [np.inf, -np.inf, np.nan])
def test_an_array_with_a_number_that_is_not_finite_is_not_sent(number, place):
    batch, server = batch_and_server(STORED)
    vector = np.full(6, 0.5, "float32")
    vector[place] = number

    with pytest.raises(ValueError, match="vector"):
        add(batch, IDS[0], vector=vector)
    batch.flush()

    assert server.requests == []


def test_a_reference_is_looked_up_if_a_proxy_may_have_passed_it_on():
    source = {"id": IDS[0], "properties": {"cites": [{"beacon": f"weaviate://localhost/Article/{IDS[1]}"}]}}
    batch, server = batch_and_server(answer(500, b"<html>"), answer(200, source))

    batch.add_reference(IDS[0], "Article", "cites", IDS[1], "Article")
    batch.flush()

    assert [request.method for request in server.requests] == ["POST", "GET"]
    assert batch.failed_references == []
