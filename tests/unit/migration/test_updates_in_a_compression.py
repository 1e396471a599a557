"""A class update that meets the training of a compression."""

import json

import pytest

from tests.support.migrations import OLD, Remote
from tests.support.stand_ins import answer
from weaviate.exceptions import MigrationError

READ_ONLY = "store is read-only due to: update vector index config"
WITH_SQ = OLD | {"vectorIndexConfig": {"sq": {"enabled": True}}}


class RefusedUpdates(Remote):
    """A server that refuses a number of updates with this message."""

    def __init__(self, message, refusals):
        super().__init__()
        self.message = message
        self.refusals = refusals
        self.updates = []

    def respond(self, line, body, send):
        if line == "PUT /v1/schema/Article":
            self.updates.append(json.loads(body))
            if len(self.updates) <= self.refusals:
                return answer(422, {"error": [{"message": self.message}]})
        return send()


@pytest.mark.parametrize(("refusals", "logged"), [(2, 0), (50, 1)])
def test_a_long_wait_is_logged_once(caplog, refusals, logged):
    scene = RefusedUpdates(f"vector index config update: {READ_ONLY}", refusals)

    scene.apply(OLD | {"description": "new"})

    assert scene.client.schema.get("Article")["description"] == "new"
    assert caplog.text.count("The update of Article waits") == logged


def test_an_update_that_never_reaches_the_named_vectors_is_an_error_and_leaves_the_compression_on():
    scene = RefusedUpdates(f"vector index configs update: {READ_ONLY}", refusals=100)

    with pytest.raises(MigrationError, match="did not update the named vectors of Article: restart it"):
        scene.apply(WITH_SQ)

    assert ["sq" in update["vectorIndexConfig"] for update in scene.updates] == [True, True, False, True]
