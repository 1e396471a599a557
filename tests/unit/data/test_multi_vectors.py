"""An array of shape (1, n) is a vector, or a multi-vector with one row: its class decides."""

import json
from functools import partial

import numpy as np
import pytest

from tests.support.stand_ins import ScriptedTransport, answer, connection_over
from weaviate.batch import Batch
from weaviate.data import DataObject
from weaviate.exceptions import UnexpectedStatusCodeException

ID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
CLASS = {"class": "A", "vectorConfig": {"one": {}, "tokens": {"vectorIndexConfig": {"multivector": {"enabled": True}}}}}
STORED = {"create": answer(200, {}), "update": answer(204), "replace": answer(200, {}), "batch": answer(200, [])}
ROW = np.array([[1.0, 2.0]])


def respond(call, request):
    return answer(200, CLASS) if request.target.startswith("/v1/schema") else STORED[call]


def write(call, transport, vector):
    if call == "batch":
        with Batch(connection_over(transport)) as batch:
            batch.add_data_object({}, "A", ID, vector)
    else:
        getattr(DataObject(connection_over(transport)), call)({}, "A", ID, vector=vector)
    body = json.loads(transport.requests[-1].content)
    return body.get("objects", [body])[0]["vectors"]


@pytest.mark.parametrize("call", STORED)
@pytest.mark.parametrize("row", [ROW, ROW[None]])
def test_a_single_row_gets_the_form_of_its_index(call, row):
    transport = ScriptedTransport([partial(respond, call)])

    assert write(call, transport, {"one": row, "tokens": row}) == {"one": [1, 2], "tokens": [[1, 2]]}


@pytest.mark.parametrize("call", ["create", "update", "batch"])
def test_single_vectors_need_no_class(call):
    transport = ScriptedTransport([STORED[call]])

    assert write(call, transport, {"one": ROW[0]}) == {"one": [1, 2]}
    assert len(transport.requests) == 1


@pytest.mark.parametrize("call", STORED)
def test_a_list_of_lists_is_a_multi_vector(call):
    transport = ScriptedTransport([partial(respond, call)])

    assert write(call, transport, {"one": ROW[0], "tokens": [[1, 2]]}) == {"one": [1, 2], "tokens": [[1, 2]]}


@pytest.mark.parametrize("call", STORED)
def test_nothing_is_written_if_the_class_is_not_known(call):
    transport = ScriptedTransport([answer(500)])

    with pytest.raises(UnexpectedStatusCodeException, match="Get class A"):
        write(call, transport, {"tokens": ROW})

    assert [request.method for request in transport.requests] == ["GET"]
