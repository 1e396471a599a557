"""An import keeps the order of the references that it adds after their object."""

import json
import threading
from itertools import count

import pytest

import weaviate
from tests.support.stand_ins import NO_MESSAGES, URL, ScriptedLocalMode, answer
from weaviate.util import generate_uuid5

PAPER = {"class": "Paper", "vectorizer": "none", "properties": [{"name": "cites", "dataType": ["Paper"]}]}


def test_a_list_that_fills_several_requests_keeps_its_order_with_several_workers():
    source, *targets = map(generate_uuid5, range(7))
    beacons = [f"weaviate://localhost/Paper/{uuid}" for uuid in targets]
    rows = [{"id": source, "cites": [{"beacon": beacon} for beacon in beacons]}, *({"id": uuid} for uuid in targets)]
    numbers, is_overtaken = count(), threading.Event()

    def delay_the_first_references(request, send):
        if "/batch/references" not in request.target:
            return send(request)
        if next(numbers) == 0:
            is_overtaken.wait(0.2)
        response = send(request)
        is_overtaken.set()
        return response

    with weaviate.Client(
        URL, transport=ScriptedLocalMode(delay_the_first_references), additional_config=NO_MESSAGES
    ) as client:
        client.schema.create_class(PAPER)
        client.batch.configure(batch_size=2, dynamic=False, num_workers=3, callback=None)
        result = client.batch.import_objects(rows, "Paper")
        stored = client.data_object.get_by_id(source, class_name="Paper")["properties"]["cites"]

    assert (result.failed, next(numbers) > 1) == ([], True)
    assert [reference["beacon"] for reference in stored] == beacons


def test_a_request_ends_between_two_lists_so_that_workers_need_not_wait_for_each_other():
    uuids = list(map(generate_uuid5, range(7)))
    cites = [{"beacon": f"weaviate://localhost/Paper/{uuid}"} for uuid in uuids[4:]]
    rows = [{"id": uuid, "cites": cites} for uuid in uuids[:4]] + [{"id": uuid} for uuid in uuids[4:]]
    server = ScriptedLocalMode(lambda request, send: send(request))

    with weaviate.Client(URL, transport=server, additional_config=NO_MESSAGES) as client:
        client.schema.create_class(PAPER)
        client.batch.configure(batch_size=4, dynamic=False, callback=None)
        client.batch.import_objects(rows, "Paper")

    sizes = [request.content.count(b'"from"') for request in server.requests if "/batch/references" in request.target]
    assert sizes == [3, 3, 3, 3]


@pytest.mark.parametrize(
    ("reason", "stored"), [("invalid cref: determine shard: tenant not found", 2), ("invalid cref: no beacon", 0)]
)
def test_rows_whose_references_were_checked_before_their_tenant_was_created_are_sent_again(reason, stored):
    first, second = map(generate_uuid5, range(2))
    batches = count()

    def refuse_the_first_batch(request, send):
        if request.method != "POST" or "/batch/objects" not in request.target or next(batches):
            return send(request)
        result = {"status": "FAILED", "errors": {"error": [{"message": reason}]}}
        return answer(200, [item | {"result": result} for item in json.loads(request.content)["objects"]])

    with weaviate.Client(
        URL, transport=ScriptedLocalMode(refuse_the_first_batch), additional_config=NO_MESSAGES
    ) as client:
        client.schema.create_class(PAPER | {"multiTenancyConfig": {"enabled": True}})
        client.schema.add_class_tenants("Paper", ["ada"])
        rows = [{"id": first, "cites": [second]}, {"id": second, "cites": [first]}]
        client.batch.import_objects(rows, "Paper", tenant="ada", raise_on_error=False)
        papers = list(client.data_object.iterate("Paper", tenant="ada"))

    assert [len(paper["properties"]["cites"]) for paper in papers] == [1] * stored
