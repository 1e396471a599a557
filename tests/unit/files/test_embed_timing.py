"""Rows go out while a slow model or source works, and a fast model does not wait for the server. Time is simulated."""

import inspect
import json
from dataclasses import dataclass

import pytest

import weaviate
from tests.support.definitions import typed
from tests.support.simulated_time import SimulatedTasks, SimulatedThreads, finish
from tests.support.stand_ins import URL
from tests.unit.files.inputs import written
from weaviate.local import LocalTransport

BOOK = {"class": "Book", "properties": typed(title="text")}


def titled(count):
    return [{"title": f"t{number}"} for number in range(count)]


async def done(result):
    """Return the result of a call of either client."""
    return await result if inspect.isawaitable(result) else result


class Link:
    """The transport of an asyncio client. Each request takes `seconds`. `writes` has the size of each finished write."""

    def __init__(self, time):
        self.server = LocalTransport()
        self.seconds = 0.01
        self.writes = []
        self._time = time

    async def send(self, request, deadline):
        await self._time.sleep(self.seconds)
        response = self.server.send(request, deadline)
        if "/batch/objects" in request.target:
            self.writes.append(len(json.loads(request.content)["objects"]))
        elif "/objects" in request.target and request.method in {"POST", "PATCH"} and response.status_code < 300:
            self.writes.append(1)
        return response

    async def close(self):
        pass


@dataclass
class BlockingLink:
    link: Link

    def send(self, request, deadline):
        return finish(self.link.send(request, deadline))

    def close(self):
        pass


class Job:
    """Imports and updates. At each call of the model, it notes the time, and how many paid vectors are not stored."""

    def __init__(self, *, is_blocking):
        self.is_blocking = is_blocking
        self.time = SimulatedThreads() if is_blocking else SimulatedTasks()
        self.link = Link(self.time)
        self.paid = 0
        self.times = []
        self.unsaved = []

    def embed(self, *, seconds, batch_size, interrupts_after=None):
        async def model(texts):
            if self.paid == interrupts_after:
                raise KeyboardInterrupt
            self.times.append(self.time.now)
            await self.time.sleep(seconds)
            self.unsaved.append(self.paid - sum(self.link.writes))
            self.paid += len(texts)
            return [[1.0, len(text)] for text in texts]

        function = (lambda texts: finish(model(texts))) if self.is_blocking else model
        return weaviate.Embed(function, "title", batch_size=batch_size)

    def run(self, call, rows, settings=None, **options):
        async def program():
            client = await self._connect()
            await done(client.schema.create_class(BOOK))
            if settings:
                client.batch.configure(**settings)
            try:
                if call == "import":
                    return await done(client.batch.import_objects(rows, "Book", uuid="title", **options))
                return await done(client.batch.update_objects("Book", rows, uuid="title", upsert=True, **options))
            except KeyboardInterrupt as error:
                return error.result
            finally:
                await done(client.close())

        return self.time.run(program())

    async def _connect(self):
        config = weaviate.Config(query_api="graphql")  # batches are then JSON, which the link can read
        if self.is_blocking:
            client = weaviate.Client(URL, transport=BlockingLink(self.link), additional_config=config)
            client._connection.has_user_transport = False  # so that imports send from a thread, as they do over HTTP
        else:
            client = weaviate.AsyncClient(URL, transport=self.link, additional_config=config)
            await client.connect()
        return client


@pytest.fixture(params=["blocking", "asyncio"])
def job(request):
    job = Job(is_blocking=request.param == "blocking")
    yield job
    job.link.server.close()


@pytest.mark.parametrize("form", ["generator", "pandas", "csv"])
@pytest.mark.parametrize(("call", "options"), [("import", {}), ("import", {"if_exists": "skip"}), ("update", {})])
def test_a_job_that_is_killed_in_a_slow_model_has_stored_the_earlier_calls(job, tmp_path, form, call, options):
    job.run(call, written(titled(24), form, tmp_path), vector=job.embed(seconds=1, batch_size=4), **options)

    assert job.unsaved == [0] * 6
    assert sum(job.link.writes) == 24


def test_local_mode_stores_the_rows_of_a_slow_model_before_its_next_call():
    time = SimulatedThreads()
    stored = []

    async def program():
        def model(texts):
            stored.append(len(list(client.data_object.iterate("Book"))))
            time.now += 1
            return [[1.0]] * len(texts)

        with weaviate.Client(":memory:") as client:
            client.schema.create_class(BOOK)
            client.batch.import_objects(titled(12), "Book", vector=weaviate.Embed(model, "title", batch_size=4))

    time.run(program())

    assert stored == [0, 4, 8]


def test_a_fast_model_fills_the_requests_to_a_distant_server(job):
    job.link.seconds = 0.2

    job.run("import", titled(200), {"batch_size": 50, "dynamic": False}, vector=job.embed(seconds=0.001, batch_size=2))

    assert job.link.writes == [50] * 4


def test_short_calls_add_up_to_an_early_request(job):
    job.run("import", titled(9), vector=job.embed(seconds=0.1, batch_size=1))

    assert job.link.writes == [3, 3, 3]


@pytest.mark.parametrize("job", ["blocking"], indirect=True)
def test_ctrl_c_waits_for_a_slow_link_to_store_every_paid_vector(job):
    job.link.seconds = 2.5  # longer than other imports wait after Ctrl-C

    result = job.run("import", titled(500), vector=job.embed(seconds=0, batch_size=64, interrupts_after=128))

    assert result.stored == sum(job.link.writes) == job.paid == 128


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_model_of_an_update_waits_only_for_the_first_row(job):
    job.link.seconds = 0.2

    result = job.run("update", titled(40), vector=job.embed(seconds=0, batch_size=1))

    assert job.times[-1] == job.times[1]
    assert result.created == 40


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_update_sends_more_than_one_turn_during_a_call_of_the_model(job):
    job.run("update", titled(121), vector=job.embed(seconds=60, batch_size=120), parallel=1)

    assert job.unsaved == [0, 0]
    assert sum(job.link.writes) == 121


def test_the_updates_of_a_slow_generator_are_written_as_they_come(job):
    stored = []

    async def after_a_second(row):
        await job.time.sleep(1)
        stored.append(sum(job.link.writes))
        return row

    def rows():
        for row in titled(20):
            yield finish(after_a_second(row))

    async def async_rows():
        for row in titled(20):
            yield await after_a_second(row)

    job.run("update", rows() if job.is_blocking else async_rows())

    assert stored == list(range(20))


@pytest.mark.parametrize("call", ["import", "update"])
def test_objects_per_minute_paces_the_model(job, call):
    job.run(call, titled(15), {"objects_per_minute": 30}, vector=job.embed(seconds=0, batch_size=5))

    assert [each - job.times[0] for each in job.times] == pytest.approx([0, 10, 20])
