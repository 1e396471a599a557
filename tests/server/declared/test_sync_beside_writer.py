"""Drawn syncs lose no value of a program that creates and edits the same keys meanwhile."""

import random
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest

from tests.support.declared_models import Model, assert_vectors_fit
from weaviate import Embed
from weaviate.exceptions import ObjectAlreadyExistsException, ObjectNotFoundError
from weaviate.util import key_uuid

SIZE = 200


class Writer:
    """Sets the property `owned` of drawn keys. `values` has the last acknowledged value of each.

    A server acknowledges two creations of one uuid that arrive together, and keeps only one. So the writer creates an
    object only until the sync has embedded its row, which happens after the lookup and just before the write.
    """

    def __init__(self, client, name, owned, seed):
        self.client, self.name, self.owned, self.draw = client, name, owned, random.Random(seed)
        self.values, self.embedded = {}, set()
        self.lock, self.has_ended = threading.Lock(), threading.Event()

    def write(self, doc):
        value, uuid = f"edit {self.draw.random()}", key_uuid(self.name, doc)
        with suppress(ObjectAlreadyExistsException):
            if doc not in self.embedded:
                self.client.data_object.create({"doc": doc, self.owned: value}, self.name, uuid)
        with suppress(ObjectNotFoundError):
            self.client.data_object.update({self.owned: value}, self.name, uuid)
            self.values[doc] = value

    def run(self):
        while not self.has_ended.wait(0.001):
            with self.lock:
                self.write(f"d{self.draw.randrange(SIZE)}")

    def model(self, texts):
        with self.lock:
            self.write(texts[-1])
            self.embedded.update(texts)
        return Model()(texts)


@pytest.mark.stress
@pytest.mark.since("1.30")  # 1.24 rejects a patch of an object without a vector, in a class that has vectors
@pytest.mark.not_for("memory", "file")  # two clients of local mode share no objects
@pytest.mark.parametrize("owned", ["title", "note"], ids=["in the class", "added by auto-schema"])
@pytest.mark.parametrize("seed", range(3))
def test_a_sync_beside_a_writer_of_the_same_keys(declare, connect, class_name, seed, owned):
    draw, writer = random.Random(seed), Writer(connect(), class_name, owned, seed)
    client = declare(Embed(writer.model, "text", batch_size=20))
    rows = [{"doc": f"d{number}", "position": number, "text": f"d{number}"} for number in range(SIZE)]
    rows = [row | {"title": None} for row in rows] if owned == "note" else rows
    stale = [row | {"text": "old"} for row in draw.sample(rows, SIZE // 3)]
    writer.client.batch.import_objects(stale, class_name, uuid="doc")
    draw.shuffle(rows)

    with ThreadPoolExecutor(1) as pool:
        writing = pool.submit(writer.run)
        try:
            client.batch.update_objects(class_name, iter(rows), uuid="doc", upsert=True, delete_missing="all")
        finally:
            writer.has_ended.set()
    writing.result()

    stored = {item["properties"]["doc"]: item["properties"] for item in assert_vectors_fit(client, class_name)}
    assert {doc: values[owned] for doc, values in stored.items() if owned in values} == writer.values
    assert {doc: values["text"] for doc, values in stored.items()} == {row["doc"]: row["text"] for row in rows}
