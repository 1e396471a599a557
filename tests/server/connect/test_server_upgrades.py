"""Running clients outlast an upgrade of their server, the end of its GraphQL API, and a rollback."""

import itertools
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress

import pytest

import weaviate
from tests.support import servers
from tests.support.back_ends import NO_GRAPHQL
from tests.support.definitions import prop, uid
from tests.support.expiring_classes import typed
from tests.support.indexes import assert_searchable, drawn_vector
from tests.support.servers import NEWEST
from weaviate.exceptions import WeaviateBaseError

STEPS = [("1.39", {}), ("1.39", NO_GRAPHQL), ("1.37", {}), ("1.39", {}), (NEWEST, {}), (NEWEST, NO_GRAPHQL)]
ENTRY = {
    "class": "Entry",
    "vectorizer": "none",
    "vectorIndexType": "flat",
    "properties": [prop("number", "int"), prop("value", "int")],
}
Entry = typed(ENTRY)
CREATED = 1
UPDATED = 5_000_000_000
ABSENT = "absent"


class Ledger:
    """Writes entries, and records the values that each may have: only one if its last write was acknowledged."""

    def __init__(self):
        self.allowed = {}
        self._numbers = itertools.count()

    def write_entry(self, client):
        """Create an entry. Update two of three entries, and delete one of three."""
        number = next(self._numbers)
        uuid = uid(number)
        entry = Entry(uuid=uuid, number=number, value=CREATED)
        writes = [
            (CREATED, lambda: client.data_object.create(entry, vector=drawn_vector(number))),
            (UPDATED, lambda: client.data_object.update(Entry(uuid=uuid, value=UPDATED))),
            (ABSENT, lambda: client.data_object.delete(uuid, Entry)),
        ]
        self.allowed[number] = {ABSENT}
        for value, write in writes[: 1 + number % 3]:
            self.allowed[number].add(value)
            write()
            self.allowed[number] = {value}

    def write_singly(self, client, stop):
        while not stop.wait(0.05):
            with suppress(WeaviateBaseError):  # a single call does not wait for the server
                self.write_entry(client)

    def write_in_bulk(self, client, stop):
        def entries():
            while not stop.wait(0.05):
                number = next(self._numbers)
                self.allowed[number] = {CREATED}
                yield Entry(uuid=uid(number), number=number, value=CREATED)

        client.batch.configure(batch_size=5, dynamic=False)
        assert not client.batch.import_objects(entries(), Entry, vector=lambda each: drawn_vector(each.number)).failed

    @contextmanager
    def writing(self, clients):
        """Keep single writes and an import going with each client."""
        stop = threading.Event()
        with ThreadPoolExecutor(2 * len(clients)) as pool:
            writes = self.write_singly, self.write_in_bulk
            writers = [pool.submit(write, client, stop) for client in clients for write in writes]
            try:
                time.sleep(1)  # so that the restart meets requests in flight
                yield
            finally:
                stop.set()
        for writer in writers:
            writer.result()

    def lost(self, stored):
        return [number for number, values in self.allowed.items() if stored.get(number, ABSENT) not in values]


def values_of(entries):
    return {entry.number: entry.value for entry in entries}


def check_answers(client, stored):
    updated = {number: value for number, value in stored.items() if value == UPDATED}
    newest = sorted(stored.items(), reverse=True)[:10]

    assert values_of(client.data_object.iterate(Entry, where=Entry.value > CREATED)) == updated
    assert client.query.get(Entry).with_where(Entry.value > CREATED).count() == len(updated)
    assert values_of(client.query.get(Entry).with_sort(Entry.number.desc()).with_limit(10).do()) == dict(newest)


@pytest.mark.starts_server("1.37")
def test_no_acknowledged_write_is_lost_and_old_clients_answer_as_new_ones(cached_release, tmp_path):
    steps = [servers.options(cached_release(version), tmp_path, env) for version, env in STEPS]
    ledger = Ledger()
    with ExitStack() as stack:
        database = servers.start("1.37", tmp_path).database
        stack.callback(database.stop)
        clients = [stack.enter_context(weaviate.Client(database.url))]
        clients[0].schema.create_class(ENTRY)

        for options in steps:
            with ledger.writing(clients):
                database.stop()
                database.options = options
                database.start()
            new_client = stack.enter_context(weaviate.Client(database.url))
            clients.append(new_client)
            for client in clients * 3:
                ledger.write_entry(client)

            stored = values_of(new_client.data_object.iterate(Entry))
            assert new_client.get_meta()["version"] == options.version
            assert ledger.lost(stored) == []
            for client in clients:
                check_answers(client, stored)

        new_client.schema.repair_index(Entry)  # a restart can cut off a single write
        assert_searchable(new_client, "Entry")
