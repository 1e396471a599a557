"""The settings of a batch, and the size of its requests."""

import pytest

from tests.support.stand_ins import Clock, ScriptedTransport, answer, connection_over
from tests.unit.batch.fault_server import FaultServer, batch_on
from weaviate import ConsistencyLevel, WeaviateErrorRetryConf
from weaviate.batch import Batch
from weaviate.exceptions import UnexpectedStatusCodeException

ID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"


def batch_over(transport=None, timeout=(2, 60)):
    return Batch(connection_over(transport or ScriptedTransport(), clock=Clock(), timeout=timeout))


def test_defaults_are_those_of_v3():
    batch = batch_over()

    assert (batch.batch_size, batch.dynamic, batch.creation_time) == (50, True, 2.0)
    assert (batch.timeout_retries, batch.connection_error_retries, batch.consistency_level) == (3, 3, None)
    assert (batch.recommended_num_objects, batch.recommended_num_references) == (50, 50)
    assert (batch.shape, batch.is_empty_objects(), batch.is_empty_references()) == ((0, 0), True, True)
    assert batch_over(timeout=(2, 5)).creation_time == 0.5


@pytest.mark.parametrize(
    ("arguments", "error"),
    [
        *(
            ({name: value}, TypeError)
            for name in ("batch_size", "num_workers", "timeout_retries")
            for value in (1.5, "1", True)
        ),
        *(({name: 0}, ValueError) for name in ("batch_size", "num_workers", "creation_time", "max_bytes")),
        *(({name: -1}, ValueError) for name in ("timeout_retries", "connection_error_retries", "creation_time")),
        ({"creation_time": "1"}, TypeError),
        ({"creation_time": True}, TypeError),
        ({"creation_time": float("nan")}, ValueError),
        ({"dynamic": 1}, TypeError),
        ({"raise_on_error": "no"}, TypeError),
        ({"batch_size": None, "dynamic": True}, TypeError),
        ({"callback": "print"}, TypeError),
        ({"weaviate_error_retries": 3}, TypeError),
        ({"consistency_level": "SOME"}, ValueError),
    ],
)
def test_wrong_settings_change_nothing(arguments, error):
    batch = batch_over().configure(7, dynamic=False)

    with pytest.raises(error):
        batch.configure(**arguments)
    assert (batch.batch_size, batch.dynamic) == (7, False)


@pytest.mark.parametrize(
    ("arguments", "error"),
    [
        ({"number_retries": 0}, ValueError),
        ({"number_retries": True}, TypeError),
        ({"number_retries": 1.0}, TypeError),
        ({"errors_to_include": ["a"], "errors_to_exclude": ["b"]}, ValueError),
        ({"errors_to_include": []}, ValueError),
        ({"errors_to_include": "a"}, TypeError),
        ({"errors_to_exclude": [1]}, TypeError),
    ],
)
def test_wrong_retries_of_rejected_items(arguments, error):
    with pytest.raises(error):
        WeaviateErrorRetryConf(**arguments)


@pytest.mark.parametrize(
    ("conf", "reason", "admitted"),
    [
        (WeaviateErrorRetryConf(), "anything", True),
        (WeaviateErrorRetryConf(errors_to_include=["only"]), "read-only disk", True),
        (WeaviateErrorRetryConf(errors_to_include=["only"]), "no such class", False),
        (WeaviateErrorRetryConf(errors_to_exclude=["class"]), "no such class", False),
        (WeaviateErrorRetryConf(errors_to_exclude=[]), "no such class", True),
    ],
)
def test_which_rejected_items_are_retried(conf, reason, admitted):
    assert conf.admits(reason) is admitted


def test_settings_can_be_changed_one_by_one():
    batch = batch_over()

    batch.batch_size = 5
    batch.dynamic = False
    batch.consistency_level = ConsistencyLevel.QUORUM
    batch.timeout_retries, batch.connection_error_retries = 1, 2
    assert (batch.batch_size, batch.dynamic, batch.consistency_level) == (5, False, "QUORUM")
    assert (batch.timeout_retries, batch.connection_error_retries) == (1, 2)

    batch.batch_size = None
    batch.dynamic = True
    assert (batch.dynamic, batch.recommended_num_objects) == (False, None)
    for name, value in (("batch_size", 0), ("timeout_retries", -1), ("creation_time", 0), ("consistency_level", "x")):
        with pytest.raises(ValueError):
            setattr(batch, name, value)


def test_a_smaller_size_sends_full_batches():
    transport = ScriptedTransport([answer(200, [{"result": {"status": "SUCCESS"}}] * 4)])
    batch = batch_over(transport)
    for _ in range(4):
        batch.add_data_object({}, "Article")

    batch.batch_size = 4

    assert len(transport.requests) == 1
    assert batch.snapshot().stored == 4


def test_items_can_be_removed_from_the_queue():
    batch = batch_over()
    for number in range(3):
        batch.add_data_object({"n": number}, "Article", vector=[number])
        batch.add_reference(ID, "Article", "by", ID, "Author")

    assert batch.pop_object()["properties"] == {"n": 2}
    assert batch.pop_object(0)["vector"] == [0]
    assert batch.pop_object()["properties"] == {"n": 1}
    assert batch.pop_reference(1)["to"] == f"weaviate://localhost/Author/{ID}"
    assert batch.shape == (0, 2)
    batch.empty_references()
    with pytest.raises(IndexError):
        batch.pop_reference()
    with pytest.raises(IndexError):
        batch.pop_object()
    assert batch.snapshot().added == batch.snapshot().pending == 0


def test_objects_can_be_emptied():
    batch = batch_over()
    batch.add_data_object({}, "Article")

    batch.empty_objects()

    assert (batch.shape, batch.flush()) == ((0, 0), None)


def test_a_failed_request_halves_the_size():
    batch = batch_on(FaultServer("500"))
    batch.add_data_object({}, "Article")

    with pytest.raises(UnexpectedStatusCodeException):
        batch.flush()

    assert (batch.recommended_num_objects, batch.recommended_num_references) == (25, 50)


def test_another_creation_time_rescales():
    batch = batch_over()
    batch.creation_time = 1
    assert (batch.recommended_num_objects, batch.recommended_num_references) == (25, 25)
