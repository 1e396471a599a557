"""A key that is renewed while items wait: the batch asks the function again, for the caller of each item."""

import asyncio
import json
from contextlib import nullcontext
from contextvars import ContextVar, copy_context
from inspect import isawaitable
from itertools import count

import httpx
import pytest

import weaviate
from tests.support.stand_ins import URL, UUID, answer, connection_over
from tests.unit.batch.fault_server import FaultServer
from weaviate.batch import Batch
from weaviate.config import Config, Retry
from weaviate.connect.header_functions import check_given_headers

PROVIDER = "connection to Cohere failed with status: 401 error: invalid api token"
GOOGLE = "connection to Google failed with status: 400 error: API key expired. Please renew the API key."
RATE_LIMIT = "connection to Cohere failed with status: 429 error: too many requests"
user = ContextVar("user", default="service")


class Service:
    """A client of either kind, and its server. That gives `refusal`, a status or an item's error, for old keys."""

    def __init__(self, kind, runner):
        self.kind, self.runner = kind, runner
        self.refusal, self.body = 401, ""
        self.is_renewed = False
        self.keys, self.stored = [], []

    def key(self):
        return user.get() if self.is_renewed else "old"

    def connect(self, header="x-key", key=None):
        self.header = header
        self.client = self.kind(
            URL,
            additional_headers={header: key or self.key},
            transport=httpx.MockTransport(self.respond),
            additional_config=Config(retry=Retry(base=1e-6)),
        )
        if self.kind is weaviate.AsyncClient:
            self.call(self.client.connect)
        self.batch = self.client.batch.configure(batch_size=1000, callback=None)

    def respond(self, request):
        if "/batch/" not in request.url.path:
            return httpx.Response(404 if "openid" in request.url.path else 200, json={"version": "1.30.0"})
        key = request.headers[self.header]
        self.keys.append(key)
        names = [item["properties"]["by"] for item in json.loads(request.content)["objects"]]
        if not key.startswith("old"):
            self.stored += [(key, name) for name in names]
            return httpx.Response(200, json=[{"by": name, "result": {"status": "SUCCESS"}} for name in names])
        self.is_renewed = True
        if isinstance(self.refusal, int):
            return httpx.Response(self.refusal, text=self.body)
        return httpx.Response(200, json=[{"result": {"errors": {"error": [{"message": self.refusal}]}}}] * len(names))

    def call(self, method, *arguments, name="service"):
        context = copy_context()
        context.run(user.set, name)
        result = context.run(method, *arguments)
        return self.runner.run(result, context=context) if isawaitable(result) else result

    def add(self, *names):
        for name in names:
            self.call(self.batch.add_data_object, {"by": name}, "Note", name=name)

    def flush(self):
        self.call(self.batch.flush)


@pytest.fixture(params=[weaviate.Client, weaviate.AsyncClient])
def service(request):
    with asyncio.Runner() as runner:
        service = Service(request.param, runner)
        yield service
        service.call(service.client.close)


@pytest.mark.parametrize(
    ("header", "refusal"),
    [
        *(("authorization", refusal) for refusal in (401, 403)),
        *(("x-key", refusal) for refusal in (401, 403, 503, PROVIDER, GOOGLE, RATE_LIMIT)),
    ],
)
def test_users_who_shared_an_outdated_key_each_get_their_own_new_one(service, header, refusal):
    service.connect(header)
    service.refusal = refusal

    service.add("ann", "ann", "ben")
    service.flush()

    assert service.keys == ["old", "ann", "ben"]
    assert service.stored == [("ann", "ann"), ("ann", "ann"), ("ben", "ben")]


@pytest.mark.parametrize("refusal", [403, PROVIDER])
def test_an_import_renews_a_key_that_expires_during_a_request(service, refusal):
    service.connect()
    service.refusal = refusal

    result = service.call(service.batch.import_objects, [{"by": "ann"}] * 3, "Note", name="ann")

    assert (result.stored, service.keys) == (3, ["old", "ann"])


@pytest.mark.parametrize("refusal", [401, PROVIDER])
@pytest.mark.parametrize(("step", "requests"), [(0, 1), (1, 2)], ids=["the same key", "ever new keys"])
def test_a_wrong_key_costs_at_most_one_more_request(service, refusal, step, requests):
    numbers = count(step=step)
    service.connect(key=lambda: f"old-{next(numbers)}")
    service.refusal = refusal
    service.add("ann")

    with pytest.raises(weaviate.UnexpectedStatusCodeException) if refusal == 401 else nullcontext():
        service.flush()

    assert (len(service.keys), len(service.batch.failed_objects)) == (requests, 1)


@pytest.mark.parametrize(("refusal", "body"), [(503, ""), (403, "authorization, forbidden action: create_data")])
def test_a_valid_key_for_weaviate_is_not_replaced_after_its_user_is_gone(service, refusal, body):
    service.connect("authorization", lambda: "admin" if service.is_renewed else "old-guest")
    service.refusal, service.body = refusal, body
    service.add("guest")

    with pytest.raises(weaviate.UnexpectedStatusCodeException):
        service.flush()

    assert set(service.keys) == {"old-guest"}


@pytest.mark.parametrize("look_up", [dict.get, dict.__getitem__])
def test_a_function_that_no_longer_knows_a_user_costs_only_that_user_s_items(service, look_up):
    service.connect(key=lambda: look_up({"ann": "ann"}, user.get()) if service.is_renewed else "old")
    service.refusal = PROVIDER

    service.add("ann", "ben")
    service.flush()

    assert service.stored == [("ann", "ann")]
    assert [failed.reason for failed in service.batch.failed_objects] == [PROVIDER]


def test_the_lookup_before_a_reference_is_resent_gets_the_new_key():
    class Expiring(FaultServer):
        def key(self):
            return "new" if len(self.batches) > 1 else "old"

        def send(self, request, deadline):
            return super().send(request, deadline) if ("authorization", self.key()) in request.headers else answer(401)

    server = Expiring("", "reset")
    batch = Batch(connection_over(server, retry=Retry(), headers=check_given_headers([("authorization", server.key)])))

    batch.add_data_object({}, "Note", UUID)
    batch.add_reference(UUID, "Note", "cites", UUID, "Note")
    batch.flush()

    assert server.references.total() == 1


def test_callers_who_share_a_key_get_their_own_results_in_a_callback_that_may_flush(service):
    seen = []

    def callback(results):
        seen.append((user.get(), [result["by"] for result in results]))
        return service.batch.flush()

    service.connect(key=lambda: "shared")
    service.batch.configure(callback=callback)

    service.add("ann", "ben", "ann")
    service.flush()

    assert service.keys == ["shared"]
    assert seen == [("ann", ["ann", "ann"]), ("ben", ["ben"])]


# The warning. Other warnings are errors in these tests.


def test_a_batch_warns_once_if_each_item_calls_the_function(service):
    service.connect(key=lambda: "key")

    with pytest.warns(UserWarning, match="'x-key' for nearly every item.*import_objects") as caught:
        service.add(*(f"row {number}" for number in range(200)))
    service.flush()

    assert (len(caught), len(service.stored)) == (1, 200)


def test_a_key_as_a_string_is_a_way_out(service):
    service.connect()
    service.batch = service.client.with_options(headers={"x-key": "key"}).batch

    service.add(*(f"row {number}" for number in range(100)))
    service.flush()

    assert len(service.stored) == 100


@pytest.mark.parametrize(("batch_size", "step", "warns"), [(50, 1, True), (50, 0, False), (1, 1, False)])
def test_a_slowly_fed_batch_warns_only_if_new_tokens_split_its_requests(clock, batch_size, step, warns):
    numbers = count(step=step)
    headers = check_given_headers([("x-key", lambda: str(next(numbers)))])
    batch = Batch(connection_over(FaultServer(), clock=clock, headers=headers))

    with (
        pytest.warns(UserWarning, match="cache the token") if warns else nullcontext(),
        batch(batch_size, dynamic=False),
    ):
        for _ in range(100):
            clock.sleep(2)
            batch.add_data_object({}, "Note")

    assert batch.snapshot().stored == 100


def test_a_service_with_a_block_for_each_user_gets_no_warning():
    server = FaultServer()
    batch = Batch(connection_over(server, headers=check_given_headers([("x-key", user.get)])))

    def serve(name):
        user.set(name)
        with batch:
            batch.add_data_object({}, "Note")

    for number in range(100):
        copy_context().run(serve, f"user-{number}")

    assert len(server.objects) == 100
