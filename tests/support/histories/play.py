"""Make the calls of a history, with `Client` in threads or with `AsyncClient` in tasks."""

import inspect
import logging.handlers
import random
import warnings
from collections import Counter
from contextlib import contextmanager
from dataclasses import dataclass

import weaviate
from tests.support.histories.calls import READ_TIMEOUT, TARGETS, TENANTS, History, first_value
from tests.support.histories.network import SINGLE_WRITE, BlockingNetwork, Landing, Network
from tests.support.simulated_time import SimulatedTasks, SimulatedThreads
from tests.support.stand_ins import URL
from weaviate.exceptions import WeaviateBaseError
from weaviate.local import LocalTransport


@dataclass
class Outcome:
    """A history that was played. `stored` has the value, the note and the references of each object at the end."""

    history: History
    landings: list[Landing]
    stored: dict
    log: str


class Stage:
    """A server in local mode, on which one history after the other is played."""

    def __init__(self):
        self._server = LocalTransport()
        self._client = weaviate.Client(URL, transport=self._server)
        self._client.schema.create_class({"class": "Target"})
        for target in TARGETS:
            self._client.data_object.create({}, "Target", target)
        types = {"value": "int", "note": "int", "links": "Target"}
        properties = [{"name": name, "dataType": [data_type]} for name, data_type in types.items()]
        self._client.schema.create_class({"class": "Doc", "properties": properties})
        self._client.schema.create_class(
            {"class": "TenantDoc", "properties": properties, "multiTenancyConfig": {"enabled": True}}
        )
        self._client.schema.add_class_tenants("TenantDoc", [weaviate.Tenant(name) for name in TENANTS])

    def close(self):
        self._client.close()

    def play(self, history, *, in_threads, may_be_late):
        with self._client.batch as batch:
            for tenant, uuid in history.places:
                batch.add_data_object({"value": first_value(uuid)}, history.class_name, uuid, tenant=tenant)
        time = SimulatedThreads() if in_threads else SimulatedTasks()
        network = Network(self._server, time, history, may_be_late=may_be_late)
        with _seeded_jitter(history.seed), _logged() as records, warnings.catch_warnings(action="ignore"):
            time.run(_Programs(history, time, network).run())
        stored = {place: self._read(history.class_name, *place) for place in history.places}
        return Outcome(history, network.landings, stored, "\n".join(record.getMessage() for record in records))

    def _read(self, class_name, tenant, uuid):
        found = self._client.data_object.get_by_id(uuid, class_name=class_name, tenant=tenant)
        properties = found["properties"] if found else {}
        links = Counter(link["beacon"].split("/")[-1] for link in properties.pop("links", []))
        return {**properties, **links}


@contextmanager
def _seeded_jitter(seed):
    state = random.getstate()
    random.seed(seed)
    try:
        yield
    finally:
        random.setstate(state)


@contextmanager
def _logged():
    handler = logging.handlers.BufferingHandler(10_000)
    handler.setLevel(logging.WARNING)
    logging.getLogger("weaviate").addHandler(handler)
    try:
        yield handler.buffer
    finally:
        logging.getLogger("weaviate").removeHandler(handler)


async def _done(result):
    """Return the result of a call of either client."""
    return await result if inspect.isawaitable(result) else result


class _Programs:
    def __init__(self, history, time, network):
        self._history = history
        self._name = history.class_name
        self._time = time
        self._network = network
        self._in_threads = isinstance(time, SimulatedThreads)

    async def run(self):
        main, other = await self._connect(), await self._connect()
        copy, hasty = main.with_options(timeout=READ_TIMEOUT), main.with_options(retry=False)
        clients = {"main": main, "copy": copy, "hasty": hasty, "other": other}
        for client in clients.values():
            client.batch.configure(batch_size=2, dynamic=False, callback=None, num_workers=self._history.num_workers)
        running = [self._time.start(self._make(call, clients[call.client])) for call in self._history.calls]
        for each in running:
            await self._time.join(each)
        for each in self._network.held:
            await self._time.join(each)
        for client in copy, hasty, main, other:
            await _done(client.close())

    async def _connect(self):
        # With "graphql", batches are JSON, which the network can read.
        config = weaviate.Config(query_api="graphql", total_timeout=self._history.total_timeout)
        options = {"timeout_config": READ_TIMEOUT, "additional_config": config}
        if self._in_threads:
            return weaviate.Client(URL, transport=BlockingNetwork(self._network), **options)
        client = weaviate.AsyncClient(URL, transport=self._network, **options)
        await client.connect()
        return client

    async def _make(self, call, client):
        await self._time.sleep(call.start)
        call.busy.append((self._time.now, self._time.now))
        make = {"block": self._block, "import": self._import, "update": self._update, "single": self._single}
        try:
            failed = await make[call.kind](call, client)
            call.failed = [self._network.write_of(each.item) for each in failed]
        except WeaviateBaseError:
            call.failed = call.writes
        call.busy.append((self._time.now, self._time.now))

    async def _block(self, call, client):
        try:
            if self._in_threads:
                with client.batch as batch:
                    await self._fill(batch, call)
            else:
                async with client.batch as batch:
                    await self._fill(batch, call)
        except WeaviateBaseError:
            if not batch.failed_objects and not batch.failed_references:
                raise
        return batch.failed_objects + batch.failed_references

    async def _fill(self, batch, call):
        for writes in call.rounds:
            for write in writes:
                if write.kind == "put":
                    added = batch.add_data_object({"value": write.value}, self._name, write.uuid, tenant=call.tenant)
                else:
                    added = batch.add_reference(write.uuid, self._name, "links", write.value, "Target", call.tenant)
                await _done(added)
                call.added.append(write)
            await _done(batch.flush())
            call.busy.append((self._time.now, self._time.now + call.sleep))
            await self._time.sleep(call.sleep)

    async def _import(self, call, client):
        options = {"tenant": call.tenant, "progress": False, "if_exists": "replace", "raise_on_error": False}
        result = await _done(client.batch.import_objects(_rows(call), self._name, **options))
        return result.failed

    async def _update(self, call, client):
        result = await _done(client.batch.update_objects(self._name, _rows(call), tenant=call.tenant, progress=False))
        return result.failed

    async def _single(self, call, client):
        (write,) = call.writes
        SINGLE_WRITE.set(write)
        objects, uuid, value, tenant = client.data_object, write.uuid, write.value, call.tenant
        if write.kind in {"put", "upsert"}:
            result = objects.replace({"value": value}, self._name, uuid, tenant=tenant, upsert=write.kind == "upsert")
        elif write.kind == "delete":
            result = objects.delete(uuid, self._name, tenant=tenant)
        elif write.kind == "unlink":
            result = objects.reference.delete(uuid, "links", value, self._name, "Target", tenant=tenant)
        else:
            name = "value" if write.kind == "set" else "note"
            result = objects.update({name: value}, self._name, uuid, tenant=tenant)
        await _done(result)
        return []


def _rows(call):
    return [{"id": write.uuid, "value": write.value} for write in call.writes]
