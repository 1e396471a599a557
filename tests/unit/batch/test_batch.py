"""`client.batch`: what is sent and when, and how failures are reported."""

import types
import uuid
import warnings
from contextlib import suppress

import numpy as np
import pytest
from hypothesis import given
from hypothesis import settings as hypothesis_settings
from hypothesis import strategies as st

from tests.support.stand_ins import ScriptedTransport, answer
from tests.unit.batch.fault_server import FAULTS, LOST, FaultServer, batch_on
from weaviate import ConsistencyLevel
from weaviate.config import Retry
from weaviate.exceptions import BatchError, UnexpectedStatusCodeException, WeaviateBaseError

ID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
OTHER = "00000000-0000-0000-0000-00000000000a"
BEACON = "weaviate://localhost"
pytestmark = pytest.mark.filterwarnings("ignore:Without to_object_class_name")


def add(batch, count, class_name="Article"):
    return [batch.add_data_object({"n": number}, class_name) for number in range(count)]


# Sending


def test_objects_and_references_have_the_form_of_v3(server):
    with batch_on(server, consistency_level=ConsistencyLevel.ALL, callback=lambda results: None) as batch:
        first = batch.add_data_object({"title": "Tides"}, "article")
        second = batch.add_data_object({}, "Article", ID.upper(), [0.5, 1], "reader")
        batch.add_reference(ID, "article", "hasAuthor", OTHER.upper(), "author", "reader")
        batch.add_reference(uuid.UUID(ID), "Article", "hasAuthor", OTHER)

    assert server.lines == [
        "POST /v1/batch/objects?consistency_level=ALL",
        "POST /v1/batch/references?consistency_level=ALL",
    ]
    assert server.batches == [
        [
            {"class": "Article", "properties": {"title": "Tides"}, "id": first},
            {"class": "Article", "properties": {}, "id": ID, "vector": [0.5, 1], "tenant": "reader"},
        ],
        [
            {"from": f"{BEACON}/Article/{ID}/hasAuthor", "to": f"{BEACON}/Author/{OTHER}", "tenant": "reader"},
            {"from": f"{BEACON}/Article/{ID}/hasAuthor", "to": f"{BEACON}/{OTHER}"},
        ],
    ]
    assert uuid.UUID(first).version == 4
    assert second == ID


def test_later_changes_of_the_caller_have_no_effect(server):
    properties, vector = {"tags": ["a"]}, np.array([0.5, 1.5])

    with batch_on(server) as batch:
        batch.add_data_object(properties, "Article", ID, vector)
        properties["tags"].append("b")
        vector[0] = 9
        batch.add_data_object(types.MappingProxyType(properties), "Article", OTHER, {"title": vector})

    first, second = server.batches[0]
    assert (first["properties"], first["vector"]) == ({"tags": ["a"]}, [0.5, 1.5])
    assert (second["properties"], second["vectors"]) == ({"tags": ["a", "b"]}, {"title": [9, 1.5]})


@pytest.mark.parametrize(
    ("arguments", "error", "message"),
    [
        ((None, "Article"), TypeError, "dict"),
        (("tides.json", "Article"), TypeError, "dict"),
        (({}, ""), ValueError, "class_name is empty"),
        (({}, 5), TypeError, "class_name must be str"),
        (({}, "Article", "x"), ValueError, "uuid"),
        (({}, "Article", None, [float("nan")]), ValueError, r"vector\[0\] is nan"),
        (({}, "Article", None, np.ones((2, 2, 2))), TypeError, r"vector\[0\]\[0\] must be a number"),
        (({"score": float("nan")}, "Article", ID), ValueError, rf"object {ID}\.properties\.score: nan"),
        (({"made": {1, 2}}, "Article", ID), TypeError, rf"object {ID}\.properties\.made: .*set"),
    ],
)
def test_a_bad_object_raises_at_once_and_the_others_are_sent(server, arguments, error, message):
    with batch_on(server) as batch:
        add(batch, 2)
        with pytest.raises(error, match=message):
            batch.add_data_object(*arguments)
        add(batch, 1)

    assert len(server.batches[0]) == 3
    assert batch.snapshot().added == batch.snapshot().stored == 3


@pytest.mark.parametrize(
    ("arguments", "error"),
    [
        (("x", "Article", "by", OTHER), ValueError),
        ((ID, "", "by", OTHER), ValueError),
        ((ID, None, "by", OTHER), TypeError),
        ((ID, "A/B", "by", OTHER), ValueError),
        ((ID, "Article", "by/..", OTHER), ValueError),
        ((ID, "Article", 5, OTHER), TypeError),
        ((ID, "Article", "by", "x"), ValueError),
        ((ID, "Article", "by", OTHER, "A b"), ValueError),
    ],
)
def test_a_bad_reference_raises_at_once(server, arguments, error):
    batch = batch_on(server)

    with pytest.raises(error):
        batch.add_reference(*arguments)
    assert batch.snapshot().added == 0


def test_full_batches_are_sent_at_once_and_the_rest_at_the_end(server):
    with batch_on(server, batch_size=3, dynamic=False) as batch:
        counts = []
        for _ in range(7):
            add(batch, 1)
            counts.append((len(server.batches), batch.num_objects()))

    assert counts == [(0, 1), (0, 2), (1, 0), (1, 1), (1, 2), (2, 0), (2, 1)]
    assert list(map(len, server.batches)) == [3, 3, 1]


def test_objects_and_references_fill_a_batch_together(server):
    batch = batch_on(server, batch_size=3, dynamic=False)

    batch.add_reference(ID, "Article", "by", OTHER)
    batch.add_data_object({}, "Article", ID)
    assert (batch.shape, server.lines) == ((1, 1), [])
    batch.add_reference(ID, "Article", "by", OTHER)

    assert server.lines == ["POST /v1/batch/objects"]
    assert batch.shape == (0, 2)
    batch.flush()


def test_a_request_has_at_most_max_bytes(server):
    with batch_on(server, max_bytes=1000) as batch:
        for size in (1, 1, 1, 1, 5, 1):
            batch.add_data_object({"text": "x" * 200 * size}, "Article")

    assert list(map(len, server.batches)) == [3, 1, 1, 1]


def test_flush_sends_the_rest(server):
    batch = batch_on(server, batch_size=10)
    add(batch, 4)

    assert batch.flush() is None
    assert batch.flush() is None

    assert (len(server.batches), batch.num_objects()) == (1, 0)


def test_by_hand_nothing_is_sent_by_itself(server):
    seen = []
    batch = batch_on(server, batch_size=None, dynamic=False, callback=seen.append)
    ids = add(batch, 500)
    batch.add_reference(ids[0], "Article", "by", OTHER, "Author")
    assert server.batches == []

    with pytest.warns(DeprecationWarning, match="Dep002"):
        objects = batch.create_objects()
    with pytest.warns(DeprecationWarning, match="Dep002"):
        references = batch.create_references()

    assert [item["id"] for item in objects] == ids
    assert [item["result"]["status"] for item in references] == ["SUCCESS"]
    assert seen == [objects, references]
    assert (batch.create_objects(), batch.create_references()) == ([], [])


def test_by_hand_errors_are_raised_and_the_items_are_reported():
    batch = batch_on(FaultServer("422"), batch_size=None, dynamic=False)
    add(batch, 2)

    with pytest.warns(DeprecationWarning), pytest.raises(UnexpectedStatusCodeException):
        batch.create_objects()
    assert len(batch.failed_objects) == 2


def test_a_batch_that_is_used_after_its_block_warns_and_works(server):
    with batch_on(server, batch_size=2, dynamic=False) as batch:
        add(batch, 1)

    add(batch, 1)
    with pytest.warns(RuntimeWarning, match="shut down"):
        add(batch, 1)
    add(batch, 2)
    batch.shutdown()
    batch.start()
    add(batch, 2)

    assert len(server.batches) == 4


# Failures


@pytest.mark.parametrize("reference", [False, True])
def test_rejected_items_are_reported(server, reference):
    with pytest.raises(BatchError, match=r"^1 item\(s\) of the batch failed") as caught:
        with batch_on(server) as batch:
            add(batch, 2)
            if reference:
                batch.add_reference(ID, "Article", "by", OTHER, "Author", "reader")
            else:
                batch.add_data_object({"n": 3}, "Nowhere", ID, tenant="reader")

    (failed,) = batch.failed_references if reference else batch.failed_objects
    reason = "no object with id" if reference else LOST
    assert (failed.uuid, failed.tenant, failed.reason, failed.stored, failed.status, failed.attempts) == (
        *(ID, "reader", reason, False, 200),
        1,
    )
    assert failed.item == server.batches[-1][-1]
    assert (batch.snapshot().added, batch.snapshot().stored, batch.number_errors) == (3, 2, 1)
    assert caught.value.failed == [failed]


def test_failures_that_the_program_has_seen_are_not_logged(server, caplog):
    with batch_on(server, batch_size=1, dynamic=False, callback=None) as batch:
        add(batch, 1, "Nowhere")
        assert batch.number_errors == 1
    with batch.configure(callback=None):
        add(batch, 2, "Nowhere")

    assert caplog.messages == ["2 item(s) of the batch failed: see batch.failed_objects and failed_references"]


def test_each_outermost_block_begins_without_failures(server):
    with pytest.raises(BatchError), batch_on(server, raise_on_error=True) as batch:
        add(batch, 1, "Nowhere")
        with pytest.raises(BatchError), batch:
            add(batch, 1, "Nowhere")
        assert batch.number_errors == 2
    with batch:
        add(batch, 1)
        assert batch.failed_objects == []
    with pytest.raises(BatchError) as caught, batch:
        (last,) = add(batch, 1, "Nowhere")

    assert [item.uuid for item in caught.value.failed] == [last]
    assert [item.uuid for item in batch.failed_objects] == [last]
    assert batch.snapshot().added == 1


def test_a_new_block_forgets_only_failures_that_were_read(server):
    batch = batch_on(server, callback=None)
    for number, class_name in enumerate(["Nowhere", "Article", "Nowhere", "Article"]):
        with warnings.catch_warnings(action="ignore"), batch:
            batch.add_data_object({}, class_name, uuid.UUID(int=number))
            if number == 1:
                batch.add_reference(ID, "Article", "by", OTHER)

    assert batch.snapshot().failed == 0
    assert [uuid.UUID(item.uuid).int for item in batch.failed_objects] == [0, 2]
    with batch:
        assert batch.failed_objects == []
        assert batch.number_errors == len(batch.failed_references) == 1
    with batch:
        assert batch.number_errors == 0


def test_the_index_counts_from_the_start_of_the_outermost_block(server):
    batch = batch_on(server, callback=None)
    indexes = []

    for _ in range(2):
        with warnings.catch_warnings(action="ignore"), batch:
            add(batch, 1)
            with batch:
                add(batch, 1, "Nowhere")
        indexes.append([item.index for item in batch.failed_objects])
    add(batch, 1, "Nowhere")
    with warnings.catch_warnings(action="ignore"), batch:
        add(batch, 3)
        add(batch, 1, "Nowhere")

    assert indexes == [[1], [1]]
    assert [item.index for item in batch.failed_objects] == [2, 3]  # the first was added before the last block


def test_the_default_callback_prints_the_first_ten_failures(server, capsys):
    with pytest.raises(BatchError, match="^40 item"), batch_on(server, batch_size=8, dynamic=False) as batch:
        ids = add(batch, 40, "Nowhere")

    assert capsys.readouterr().out.splitlines() == [f"{id} was not stored: {LOST}" for id in ids[:10]]


def test_raise_on_error_raises_all_failures_at_the_end(server):
    with pytest.raises(BatchError, match=rf"^5 item\(s\) of the batch failed, first: {LOST}$") as caught:
        with batch_on(server, batch_size=2, dynamic=False, raise_on_error=True) as batch:
            ids = add(batch, 4, "Nowhere")
            batch.add_reference(OTHER, "Article", "by", ID)

    assert [item.kind for item in caught.value.failed] == ["object"] * 4 + ["reference"]
    assert [item.uuid for item in caught.value.failed] == [*ids, OTHER]


@pytest.mark.parametrize("fault", ["422", "500", "reset", "refused", "timeout", "no list"])
def test_a_call_that_raises_the_error_of_an_earlier_request_names_its_own_object_too(fault):
    server = FaultServer(fault)

    with batch_on(server, batch_size=2, dynamic=False, raise_on_error=False) as batch:
        lost = add(batch, 2)
        with pytest.raises(WeaviateBaseError, match=r"The item of this call was not added\."):
            batch.add_data_object({}, "Article", OTHER)
        add(batch, 2)
        assert [(item.uuid, item.index) for item in batch.failed_objects] == [(lost[0], 0), (lost[1], 1), (OTHER, 2)]

    first, _, last = batch.failed_objects
    assert (first.attempts, first.stored) == (1, False if fault in {"422", "refused"} else None)
    assert (last.attempts, last.stored) == (0, False)
    assert (batch.snapshot().added, batch.snapshot().stored) == (5, 2)


@pytest.mark.parametrize("kind", ["object", "reference"])
def test_an_item_that_is_added_again_after_such_an_error_has_not_failed(kind):
    server = FaultServer("422")
    batch = batch_on(server, batch_size=1, dynamic=False)

    def add_item():
        if kind == "object":
            batch.add_data_object({}, "Article", ID)
        else:
            batch.add_reference(ID, "Article", "by", OTHER)

    (lost,) = add(batch, 1)
    with pytest.raises(UnexpectedStatusCodeException):
        add_item()
    assert [item.uuid for item in [*batch.failed_objects, *batch.failed_references]] == [lost, ID]
    add_item()

    assert [item.uuid for item in batch.failed_objects] == [lost]
    assert len(server.batches) == 2


def test_a_program_that_goes_on_after_errors_finds_every_object_stored_or_named():
    server = FaultServer("422", "", "422")
    batch = batch_on(server, batch_size=5, dynamic=False)

    for number in range(20):
        with suppress(WeaviateBaseError):
            batch.add_data_object({}, "Article", uuid.UUID(int=number))
    with suppress(WeaviateBaseError):
        batch.flush()

    stored = {uuid.UUID(id).int for _, _, id in server.objects}
    named = {uuid.UUID(item.uuid).int for item in batch.failed_objects}
    assert (len(stored), stored | named, stored & named) == (8, set(range(20)), set())


def test_an_exception_in_the_block_is_raised_and_the_rest_is_sent():
    server = FaultServer("500")

    with pytest.raises(ZeroDivisionError), batch_on(server, raise_on_error=True) as batch:
        add(batch, 2)
        raise ZeroDivisionError

    assert len(server.batches) == 1
    assert len(batch.failed_objects) == 2


@pytest.mark.parametrize("interruption", [KeyboardInterrupt, SystemExit])
def test_after_an_interruption_the_items_are_sent_again(server, interruption):
    def interrupt(_):
        server.before_batch = lambda items: None
        raise interruption

    server.before_batch = interrupt
    batch = batch_on(server, batch_size=3, dynamic=False)
    add(batch, 2)
    with pytest.raises(interruption):
        add(batch, 1)
    counts = batch.snapshot()
    assert (counts.added, counts.pending, counts.sent) == (3, 3, 0)

    batch.flush()

    assert server.batches[0] == server.batches[1]
    assert batch.snapshot().stored == 3


# Callbacks


def test_the_callback_gets_the_results_of_each_request(server):
    seen = []

    with batch_on(server, batch_size=2, dynamic=False, callback=seen.append) as batch:
        for number in range(4):
            batch.add_data_object({"n": number}, "Article" if number % 2 else "Nowhere")

    assert [[item["result"]["status"] for item in results] for results in seen] == [["FAILED", "SUCCESS"]] * 2
    assert [item["properties"] for results in seen for item in results] == [{"n": number} for number in range(4)]
    assert batch.number_errors == 2


def test_an_empty_list_reports_no_errors():
    seen, server = [], ScriptedTransport([answer(200, [])])

    with batch_on(server, retry=Retry(), callback=seen.append) as batch:
        add(batch, 3)

    assert (len(server.requests), batch.snapshot().stored, seen) == (1, 3, [[]])


def test_an_error_of_the_callback_is_raised_by_the_next_call(server):
    def fail(_):
        raise ZeroDivisionError

    batch = batch_on(server, batch_size=2, dynamic=False, callback=fail)
    add(batch, 2)
    with pytest.raises(ZeroDivisionError):
        batch.flush()
    add(batch, 2)
    with pytest.raises(ZeroDivisionError):
        batch.add_data_object({}, "Article", ID)

    assert (batch.snapshot().added, batch.snapshot().stored) == (5, 4)
    assert [item.uuid for item in batch.failed_objects] == [ID]


def test_a_callback_may_add_to_the_batch(server):
    more = [OTHER]

    def add_another(_):
        while more:
            batch.add_data_object({}, "Article", more.pop())

    with batch_on(server, batch_size=2, dynamic=False, callback=add_another) as batch:
        add(batch, 2)

    assert [len(items) for items in server.batches] == [2, 1]


# Everything together

steps = st.lists(st.sampled_from(["object", "object", "object", "reference", "flush"]), max_size=25)


@given(steps, st.lists(st.sampled_from(FAULTS), max_size=12), st.integers(1, 5), st.sampled_from([None, Retry()]))
@hypothesis_settings(max_examples=100)
def test_whatever_the_server_does_every_item_is_stored_or_reported(steps, faults, batch_size, retry):
    server, added, references = FaultServer(*faults), [], 0

    with suppress(WeaviateBaseError), batch_on(server, retry=retry, batch_size=batch_size, dynamic=False) as batch:
        for number, step in enumerate(steps):
            with suppress(WeaviateBaseError):
                if step == "flush":
                    batch.flush()
                elif step == "object":
                    added.append(str(uuid.UUID(int=number)))
                    batch.add_data_object({}, "Article", added[-1])
                elif added:
                    references += 1
                    batch.add_reference(added[-1], "Article", f"by{number}", added[0], "Article")
            counts = batch.snapshot()
            assert counts.added == counts.stored + counts.failed + counts.unknown + counts.pending + counts.sent

    there = {uuid for _, _, uuid in server.objects}
    reported = {item.uuid: item.stored for item in batch.failed_objects}
    assert set(added) == there | reported.keys()
    assert not [uuid for uuid, stored in reported.items() if stored is False and uuid in there]
    assert batch.snapshot().added == len(added) + references
    assert batch.snapshot().pending == batch.snapshot().sent == 0
