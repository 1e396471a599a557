"""`weaviate copy` reports a half-stored object at each of its writes, because its comparison can't find one."""

from typing import NamedTuple

import pytest

import weaviate
from tests.support.definitions import ONE, TWO, typed
from tests.support.half_stored import half_storing
from tests.support.stand_ins import ScriptedLocalMode, serving
from weaviate.connect import Deadline


class Source(NamedTuple):
    client: weaviate.Client
    url: str


@pytest.fixture
def source():
    server = ScriptedLocalMode()
    client = weaviate.Client(":memory:", transport=server.local)
    client.schema.create_class({"class": "Note", "vectorizer": "none", "properties": typed(body="text", next="Note")})
    client.data_object.create({"body": "second"}, "Note", TWO, [2.0])
    client.data_object.create({"body": "first"}, "Note", ONE, [1.0])
    with serving(lambda request: server.send(request, Deadline())) as url:
        yield Source(client, url)


def copy(command, source, script):
    target = ScriptedLocalMode(script)
    with serving(lambda request: target.send(request, Deadline())) as url:
        return command("copy", "--from", source.url, "--to", url)


@pytest.mark.parametrize("turn", [1, 2], ids=["without its references", "with them"])
def test_an_object_that_is_written_twice_for_its_references(command, source, turn):
    source.client.data_object.reference.add(ONE, "next", TWO, "Note", "Note")

    done = copy(command, source, half_storing("Note", ONE, turn))

    assert done.status == 1
    assert "call data_object.update twice" in done.err


def test_an_object_that_is_written_again_because_it_changed_at_the_source(command, source):
    half_store, edits = half_storing("Note", ONE, turn=2), [{"body": "edited"}]

    def edit_before_the_first_write(request, send):
        if request.target.startswith("/v1/batch/objects") and edits:
            source.client.data_object.update(edits.pop(), "Note", ONE)
        return half_store(request, send)

    done = copy(command, source, edit_before_the_first_write)

    assert done.status == 1
    assert "call data_object.update twice" in done.err
