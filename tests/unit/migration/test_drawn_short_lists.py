"""Drawn migrations with crashes: a short list loses nothing that was proved, and a whole list stops no run.

Local mode has one shard and no roles, so only the gate's own rule can notice a short list here.
"""

import random
import threading
from contextlib import suppress

import pytest

from tests.support.definitions import ONE, TWO
from tests.support.migrations import BEFORE_SWITCH, Crash, Scene, Worker, classes, hiding
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.migration.objects import object_access, object_transfer
from weaviate.util import generate_uuid5

pytestmark = pytest.mark.exhaustive

UUIDS = [ONE, TWO, *map(generate_uuid5, range(5))]
WAYS = ["refill", "alias to class", "refill", "new alias", "moved alias"]
FIRST_COPY = "/v1/batch/objects"


@pytest.fixture(autouse=True)
def _small_pages(monkeypatch):
    monkeypatch.setattr(object_access, "PAGE_SIZE", 3)
    monkeypatch.setattr(object_transfer, "PAGE_SIZE", 3)


class DrawnMigration(Scene):
    """A class of three pages. `events` has what happens at a request, counted from the first one with some text."""

    def __init__(self, draw, counts_from):
        super().__init__(draw.choice(WAYS), draw.choice([None, "a"]))
        for uuid in UUIDS[2:]:
            self.client.data_object.create({"words": "3"}, "Article", uuid, [3], tenant=self.tenant)
        self.copy = "Article_v2" if self.source == "Article" else "Article_v3"
        self.counts_from = counts_from.encode()
        self.number = 0
        self.events = {}
        self.has_crashed = False
        self.turn = threading.Lock()
        self.list_all()

    def list_all(self):
        self.respond = lambda request, send: send(request)

    def hide(self, key, names):
        self.respond = hiding(key, *names)

    def crash(self):
        self.has_crashed = True

    def script(self, request, send):
        with self.turn:
            if self.number or self.counts_from in request.target.encode() + (request.content or b""):
                self.number += 1
            if self.number in self.events:
                self.events.pop(self.number)()
            if self.has_crashed:
                raise Crash
            return self.respond(request, send)

    def migrate(self):
        """Apply the schema, and once more after a crash, or if a request of the crashed run may still land."""
        try:
            Worker(self, self.script).apply(accept=["writers"])
        except Crash:
            self.has_crashed = False
            self.migrate()
        except MigrationError as error:
            if "may still be under way" not in str(error):
                raise
            self.migrate()

    def contents(self):
        """Return the tenants and uuids that some class has."""
        found = set()
        for name in set(classes(self)) - {"Article_migration"}:
            tenants = {each.name for each in self.client.schema.get_class_tenants(name)} if self.tenant else {None}
            found |= tenants
            if self.tenant in tenants:
                found |= {item["id"] for item in self.client.data_object.iterate(name, tenant=self.tenant)}
        return found


@pytest.mark.parametrize("seed", range(25))
def test_a_list_that_becomes_short_after_the_proof_loses_nothing(seed):
    draw = random.Random(seed)
    scene = DrawnMigration(draw, BEFORE_SWITCH)
    before = scene.contents()
    hidden = draw.choice(["a", "z", *UUIDS[:2]] if scene.tenant else UUIDS)
    names = draw.choice([[scene.copy], [scene.copy], [scene.source], [scene.copy, "Article"]])
    start = draw.randint(1, 40)
    scene.events[draw.randint(20, 160)] = scene.crash
    scene.events[start] = lambda: scene.hide(hidden, names)
    scene.events[start + draw.randint(10, 300)] = scene.list_all

    for _ in range(2):
        with suppress(MigrationError, UnexpectedStatusCodeException):
            scene.migrate()

    assert scene.contents() == before


@pytest.mark.parametrize("seed", range(15))
def test_deletes_and_a_crash_stop_no_run_whose_lists_are_whole(seed):
    draw = random.Random(seed)
    scene = DrawnMigration(draw, FIRST_COPY)
    kept = draw.sample(UUIDS, len(UUIDS))

    def delete_an_object():
        with suppress(UnexpectedStatusCodeException):  # the class may be read-only or missing
            scene.client.data_object.delete(kept.pop(), "Article", tenant=scene.tenant)

    events = [delete_an_object, delete_an_object, delete_an_object, scene.crash]
    scene.events = dict(zip(draw.sample(range(1, 160), len(events)), events, strict=True))

    scene.migrate()

    assert scene.is_tidy()
    assert scene.objects().keys() >= set(kept)
