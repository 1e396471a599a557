"""`create` after a lost response: it succeeded if the server has the same object."""

import datetime
import uuid

import numpy
import pytest

from tests.support.stand_ins import UUID, ScriptedTransport, answer, connection_over
from weaviate.config import Retry
from weaviate.data import DataObject
from weaviate.exceptions import (
    ObjectAlreadyExistsException,
    UnexpectedStatusCodeException,
    WeaviateConnectionError,
    WeaviateTimeoutError,
)

OTHER = "00000001-1111-4111-8111-000000000001"
TAKEN = answer(422, {"error": [{"message": f"id '{UUID}' already exists"}]})
LOST = [WeaviateConnectionError("reset"), WeaviateTimeoutError("slow"), answer(503), answer(502)]


def stored(properties, **more):
    return {"class": "Article", "id": UUID, "properties": properties, "vectorWeights": None, **more}


def objects_over(*script, retry=None):
    transport = ScriptedTransport(script)
    return DataObject(connection_over(transport, retry=retry or Retry())), transport


@pytest.mark.parametrize("fault", LOST)
def test_it_succeeded_if_the_server_has_the_same_object(fault):
    objects, transport = objects_over(fault, TAKEN, answer(200, stored({"title": "Tides"}, vector=[0.1])))

    created = objects.create({"title": "Tides"}, "Article", UUID, vector=[0.1], consistency_level="ONE", tenant="t")

    assert created == UUID
    assert [f"{request.method} {request.target}" for request in transport.requests] == [
        "POST /v1/objects?consistency_level=ONE",
        "POST /v1/objects?consistency_level=ONE",
        f"GET /v1/objects/Article/{UUID}?consistency_level=ONE&include=vector&tenant=t",
    ]


@pytest.mark.parametrize("there", [answer(200, stored({"title": "Currents"})), answer(404)])
def test_it_failed_if_the_server_has_another_object(there):
    objects, _ = objects_over(LOST[0], TAKEN, there, answer(403))

    with pytest.raises(ObjectAlreadyExistsException) as caught:
        objects.create({"title": "Tides"}, "Article", UUID)
    assert str(caught.value) == UUID


def test_an_error_of_the_comparison_is_raised():
    objects, _ = objects_over(LOST[0], TAKEN, answer(403))

    with pytest.raises(UnexpectedStatusCodeException) as caught:
        objects.create({}, "Article", UUID)
    assert caught.value.status_code == 403


def test_without_a_retry_there_is_no_comparison():
    objects, transport = objects_over(TAKEN)

    with pytest.raises(ObjectAlreadyExistsException):
        objects.create({}, "Article", UUID)
    assert len(transport.requests) == 1


def test_a_create_without_a_uuid_is_not_retried():
    objects, transport = objects_over(LOST[0])

    with pytest.raises(WeaviateConnectionError):
        objects.create({}, "Article")
    assert len(transport.requests) == 1


BEACON = {"beacon": f"weaviate://localhost/Person/{OTHER}", "href": f"/v1/objects/Person/{OTHER}"}
PHONE = {"input": "020 1234567", "defaultCountry": "NL", "internationalFormatted": "+31 20 123 4567", "valid": True}
PLACE = {"latitude": 1.1234568, "longitude": 2}
SAME = [
    ("text", {}, {}),
    ("text", {"a": None}, {}),
    ("text", {"A": "x"}, {"a": "x"}),
    ("number", {"a": 5}, {"a": 5.0}),
    ("int", {"a": 2**53 + 1}, {"a": 2**53}),
    ("boolean[]", {"a": [True, False]}, {"a": [True, False]}),
    ("number[]", {"a": numpy.array([0.1, 2])}, {"a": [0.1, 2]}),
    ("uuid[]", {"a": [uuid.UUID(UUID), UUID.upper().replace("-", "")]}, {"a": [UUID, UUID]}),
    ("date", {"a": datetime.datetime(2024, 1, 1, tzinfo=datetime.UTC)}, {"a": "2024-01-01T00:00:00Z"}),
    ("geoCoordinates", {"a": {"latitude": 1.123456789, "longitude": 2}}, {"a": PLACE}),
    ("phoneNumber", {"a": {"input": "020 1234567", "defaultCountry": "nl"}}, {"a": PHONE}),
    ("object[]", {"a": [{"id": UUID.upper(), "y": None}]}, {"a": [{"id": UUID, "y": None}]}),
    ("text[]", {"a": []}, {"a": []}),
    ("Person", {"a": [{"beacon": f"weaviate://localhost/{OTHER}"}]}, {"a": [BEACON]}),
    ("Person", {"a": [{"beacon": f"weaviate://localhost/Person/{OTHER}"}]}, {"a": [BEACON]}),
]
DIFFERENT = [
    ("int", {}, {"a": 1}),
    ("int", {"a": 1}, {}),
    ("text[]", {}, {"a": []}),
    ("text", {"a": "x"}, {"a": "y"}),
    ("text", {"a": UUID.upper()}, {"a": UUID}),
    ("text", {"a": "2024-01-01T00:00:00+00:00"}, {"a": "2024-01-01T00:00:00Z"}),
    ("date", {"a": "2024-01-01T01:00:00+01:00"}, {"a": "2024-01-01T00:00:00Z"}),
    ("date", {"a": "yesterday"}, {"a": "today"}),
    ("int", {"a": "1"}, {"a": 1}),
    ("boolean", {"a": 1}, {"a": True}),
    ("int", {"a": False}, {"a": 0}),
    ("int", {"a": 1700000000000}, {"a": 1700000000001}),
    ("int[]", {"a": [1, 2]}, {"a": [1]}),
    ("int", {"a": [1]}, {"a": 1}),
    ("int[]", {"a": [1, 2]}, {"a": [2, 1]}),
    ("object", {"a": {"x": 1}}, {"a": {"x": 2}}),
    ("object", {"a": {"x": 1}}, {"a": {"x": 1, "removed": 2}}),
    ("object[]", {"a": [{"x": {}}]}, {"a": [{"x": {"removed": 2}}]}),
    ("object", {"a": {"latitude": 1.123456789, "longitude": 2}}, {"a": PLACE}),
    ("geoCoordinates", {"a": {"latitude": 1.1, "longitude": 2}}, {"a": PLACE}),
    ("phoneNumber", {"a": {"input": "020 1234567", "defaultCountry": "de"}}, {"a": PHONE}),
    ("uuid", {"a": OTHER}, {"a": UUID}),
    ("Person", {"a": [{"beacon": f"weaviate://localhost/{UUID}"}]}, {"a": [BEACON]}),
    ("Person", {"a": [{"beacon": f"weaviate://localhost/Company/{OTHER}"}]}, {"a": [BEACON]}),
]


def counts_as_stored(sent, kept, definition, vector=None):
    transport = ScriptedTransport([LOST[0], TAKEN, answer(200, kept), answer(200, definition)])
    objects = DataObject(connection_over(transport, retry=Retry()).accepting(["rounded-integer"]))
    try:
        return objects.create(sent, "Article", UUID, vector=vector) == UUID
    except ObjectAlreadyExistsException:
        return False


def class_with(data_type):
    nested = [{"name": "id", "dataType": ["uuid"]}]
    return {"properties": [{"name": "a", "dataType": [data_type], "nestedProperties": nested}]}


@pytest.mark.parametrize(("data_type", "sent", "kept"), SAME)
def test_properties_that_the_server_normalized_are_the_same(data_type, sent, kept):
    assert counts_as_stored(sent, stored(kept), class_with(data_type))


@pytest.mark.parametrize(("data_type", "sent", "kept"), DIFFERENT)
def test_other_properties_are_different(data_type, sent, kept):
    assert not counts_as_stored(sent, stored(kept), class_with(data_type))


OWN, COMPUTED = {"vectorizer": {"none": {}}}, {"vectorizer": {"text2vec-openai": {}}}


@pytest.mark.parametrize(
    ("definition", "sent", "kept", "same"),
    [
        ({"vectorizer": "text2vec-openai"}, None, {"vector": [1.0]}, True),
        ({"vectorizer": "none"}, None, {"vector": [1.0]}, False),
        ({}, [0.123456789, 2], {"vector": [0.12345679, 2]}, True),
        ({}, [0.1], {"vector": [0.2]}, False),
        ({}, [0.1], {"vector": [0.1, 0.2]}, False),
        ({}, [0.1], {}, False),
        ({"vectorConfig": {"a": OWN}}, [0.1], {"vectors": {"a": [0.1]}}, True),
        ({"vectorConfig": {"a": OWN, "b": COMPUTED}}, {"a": [0.1]}, {"vectors": {"a": [0.1], "b": [1.0]}}, True),
        ({"vectorConfig": {"a": OWN, "b": OWN}}, {"a": [0.1]}, {"vectors": {"a": [0.1], "b": [1.0]}}, False),
        ({}, {"a": [[0.1], [0.123456789]]}, {"vectors": {"a": [[0.1], [0.12345679]]}}, True),
        ({}, {"a": [0.1]}, {"vectors": {"b": [0.1]}}, False),
        ({}, {"a": [0.1]}, {"vector": [0.1]}, False),
    ],
)
def test_vectors_are_compared_as_32_bit_floats_except_those_of_a_vectorizer(definition, sent, kept, same):
    assert counts_as_stored({}, stored({}, **kept), definition, sent) is same
