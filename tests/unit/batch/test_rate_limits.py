"""Rate limits of providers and restarts: what is sent again after a wait, and the pace of a batch."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.stand_ins import Clock
from tests.unit.batch.fault_server import FaultServer, _result, batch_on
from weaviate import WeaviateErrorRetryConf
from weaviate.config import Retry

ID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
PROVIDER = "connection to Cohere failed with status: "
LIMIT = f"{PROVIDER}429 error: slow down"


class Limited(FaultServer):
    """Rejects objects for so many seconds, and those of requests with more than `most` always."""

    def __init__(self, reason=LIMIT, seconds=0, most=10**9):
        super().__init__()
        self.clock, self.reason, self.seconds, self.most = Clock(), reason, seconds, most
        self.start, self.times = self.clock(), []
        self.before_batch = lambda items: self.times.extend([self.elapsed] * len(items))

    @property
    def elapsed(self):
        return self.clock() - self.start

    def _store(self, item):
        is_rejected = self.elapsed < self.seconds or len(self.batches[-1]) > self.most
        return _result(item, self.reason) if is_rejected else super()._store(item)

    def batch(self, **settings):
        return batch_on(self, clock=self.clock, **{"retry": Retry(), "callback": None} | settings)


def send(batch, count, **options):
    return batch.import_objects([{"n": number} for number in range(count)], "Article", raise_on_error=False, **options)


@pytest.mark.parametrize("use_messages", [False, True])
@pytest.mark.parametrize(
    ("reason", "seconds"),
    [
        (LIMIT, 100),
        (f"{PROVIDER}429 error: Quota exceeded, limit: 15. Please retry in 26s.", 100),
        (f"{PROVIDER}503", 100),
        ("failed to parse vectorization response (status 429): invalid character '<'", 100),
        ("request rate limit exceeded and will not refresh in time", 100),
        ("could not find index for class Article. It might have been deleted in the meantime", 100),
        ("fail with status 500: out of memory", 2),
        ("send POST request: dial tcp 127.0.0.1:9: connect: connection refused", 2),
    ],
)
def test_an_import_outlasts_what_passes(reason, seconds, use_messages):
    server = Limited(reason, seconds)

    result = send(server.batch(use_messages=use_messages), 300)

    assert (result.stored, result.failed, len(server.objects)) == (300, [], 300)
    assert sum(time >= seconds for time in server.times) == 300  # no embedding is paid twice


@pytest.mark.parametrize(
    "reason",
    [
        f"{PROVIDER}401 error: invalid api token",
        f"{PROVIDER}400 error: API key not valid",
        f"{PROVIDER}429 error: You exceeded your current quota",
        f"{PROVIDER}429 error: this key is limited to 1000 calls / month",
        f"{PROVIDER}429 error: Quota exceeded, limit: 0. Please retry in 26s.",
        f"invalid integer property 'n': the given value is '{LIMIT}'",
        "invalid date property 'd': the given value is 'failed to execute query: leader not found'",
        "invalid date array property 'd': invalid date array value: [failed to execute query: not the leader]",
    ],
)
def test_what_lasts_fails_at_once(reason):
    server = Limited(reason, 1)

    result = send(server.batch(), 10)

    assert ([item.reason for item in result.failed], server.times) == ([reason] * 10, [0] * 10)


@pytest.mark.parametrize(
    "settings", [{"retry": None}, {"weaviate_error_retries": WeaviateErrorRetryConf(errors_to_exclude=["429"])}]
)
def test_the_waits_can_be_turned_off(settings):
    server = Limited(seconds=1)

    assert (send(server.batch(**settings), 10).stored, server.elapsed) == (0, 0)


class Strict(FaultServer):
    """Rejects all objects of a request that has one of these numbers."""

    def __init__(self, refused, status=400, text="the text is too long"):
        super().__init__()
        self.refused, self.reason = set(refused), f"{PROVIDER}{status} error: {text}"

    def _store(self, item):
        is_rejected = any(each["properties"]["n"] in self.refused for each in self.batches[-1])
        return _result(item, self.reason) if is_rejected else super()._store(item)


@pytest.mark.parametrize("reply", [(400,), (413,), (500, "input (902 tokens) is too large to process")])
def test_one_text_that_a_provider_refuses_fails_one_object(reply):
    server = Strict([0, 1, 77, 299], *reply)

    with batch_on(server, callback=None) as batch:
        for number in range(300):
            batch.add_data_object({"n": number}, "Article")

    assert sorted(item.object["n"] for item in batch.failed_objects) == [0, 1, 77, 299]
    assert (len(server.objects), len(server.batches) < 50) == (296, True)


def test_a_provider_that_refuses_every_text_gets_few_extra_requests():
    server = Strict(range(1000))

    result = send(batch_on(server, callback=None, batch_size=100, dynamic=False), 1000)

    assert (len(result.failed), len(server.batches)) == (1000, 10 + 64)


def test_a_limit_that_does_not_pass_is_waited_for_once_and_the_next_one_again():
    server = Limited(seconds=10**6)
    with server.batch() as batch:
        for _ in range(500):
            batch.add_data_object({}, "Article")
    assert (batch.number_errors, 100 < server.elapsed < 130) == (500, True)

    for server.seconds in (0, 150):
        with batch:
            batch.add_data_object({}, "Article")

    assert len(server.objects) == 2


@pytest.mark.parametrize("dynamic", [False, True])
def test_requests_become_small_enough_for_the_limit(dynamic):
    seen, server = [], Limited(most=10)

    result = send(server.batch(batch_size=100, dynamic=dynamic, callback=seen.extend), 200)

    assert result.stored == 200
    assert [item["properties"]["n"] for item in seen] == list(range(200))


def test_after_a_rate_limit_the_batch_slows_down():
    with Limited(seconds=2).batch(batch_size=100) as batch:
        batch.add_data_object({}, "Article")

    assert batch.recommended_num_objects == 25


def test_a_flush_that_runs_out_of_time_keeps_the_objects_in_order():
    server = Limited(seconds=10)
    batch = server.batch()
    for number in range(8):
        batch.add_data_object({"n": number}, "Article", ID)

    assert (batch.flush(timeout=5), server.elapsed) == (8, pytest.approx(5))
    batch.flush()

    assert server.objects["Article", None, ID]["properties"] == {"n": 7}


def test_the_halves_of_a_request_that_was_too_large_keep_their_order():
    server = FaultServer(max_bytes=150)

    with batch_on(server) as batch:
        for number in range(4):
            batch.add_data_object({"n": number}, "Article", ID)

    assert [items[0]["properties"]["n"] for items in server.batches if len(items) == 1] == [0, 1, 2, 3]
    assert server.objects["Article", None, ID]["properties"] == {"n": 3}


@pytest.mark.parametrize("settings", [{}, {"batch_size": 500, "dynamic": False}, {"batch_size": None}])
def test_objects_per_minute_spreads_an_import(settings):
    server = Limited()

    send(server.batch(**settings), 1000, objects_per_minute=600)

    assert server.times == [number // 10 for number in range(1000)]


def test_overlapping_blocks_share_the_pace():
    server = Limited()
    batch = server.batch(objects_per_minute=30)

    def request(_):
        with batch:
            batch.add_data_object({}, "Article")

    with batch, ThreadPoolExecutor(1) as pool:
        list(pool.map(request, range(3)))

    assert server.times == [0, 2, 4]


@pytest.mark.parametrize(("rate", "error"), [(0, ValueError), (float("nan"), ValueError), ("60", TypeError)])
def test_a_wrong_pace_is_refused(rate, error):
    with pytest.raises(error, match="objects_per_minute must be"):
        Limited().batch(objects_per_minute=rate)
