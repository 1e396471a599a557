"""A batch tells its users apart, wherever their keys come from, and also when it asks for a key again."""

import threading
from concurrent.futures import ThreadPoolExecutor
from contextvars import ContextVar, copy_context
from itertools import count

import pytest

from tests.support.stand_ins import answer, connection_over
from tests.unit.batch.fault_server import FaultServer
from weaviate import Retry
from weaviate.batch import Batch
from weaviate.connect.header_functions import check_given_headers
from weaviate.exceptions import AuthenticationFailedException, WeaviateBaseError

user = ContextVar("user", default="service")


class Service(FaultServer):
    """A batch, and a server that rejects keys that start with "old". `writes` has the key and the user of each object."""

    def __init__(self, key, *plan, clock=None, **more_headers):
        super().__init__(*plan)
        self.writes = []
        self.rejections = 0
        headers = check_given_headers({"authorization": key, **more_headers}.items())
        self.batch = Batch(connection_over(self, clock=clock, retry=Retry(), headers=headers))
        self.batch.configure(batch_size=None, dynamic=False, callback=None)

    def send(self, request, deadline):
        self.headers = dict(request.headers)
        key = self.headers["authorization"]
        if key.startswith("old"):
            self.rejections += 1
            return answer(401)
        self.before_batch = lambda items: self.writes.extend((key, item["properties"]["by"]) for item in items)
        return super().send(request, deadline)

    def add(self, name):
        self.batch.add_data_object({"by": name}, "Note")

    def add_as(self, name, value=None):
        context = copy_context()
        context.run(user.set, value or name)
        context.run(self.add, name)


OWN_KEYS = [("ann", "ann"), ("ben", "ben")]


def in_two_threads(service, local):
    """Add an object as Ann in another thread, and as Ben in this one. Both have the same context variables."""
    with ThreadPoolExecutor(1) as other:
        other.submit(setattr, local, "key", "ann")
        other.submit(copy_context().run, service.add, "ann").result()
    local.key = "ben"
    service.add("ben")


def test_threads_with_equal_context_variables_keep_their_own_keys():
    local = threading.local()
    service = Service(lambda: local.key)

    in_two_threads(service, local)
    service.batch.flush()

    assert service.writes == OWN_KEYS


@pytest.mark.parametrize(("old", "own"), [("old", "nobody"), ("old-{}", "ben")], ids=["shared key", "own keys"])
def test_a_thread_does_not_lend_its_key_when_that_of_another_thread_is_renewed(old, own):
    local = threading.local()
    service = Service(lambda: getattr(local, "key", "nobody") if service.rejections else old.format(local.key))

    in_two_threads(service, local)
    service.batch.flush()

    assert service.writes == [("nobody", "ann"), (own, "ben")]


def test_a_user_may_be_any_object_in_a_context_variable():
    service = Service(lambda: user.get()["key"])

    for name in "ann", "ben":
        service.add_as(name, {"key": name})
    service.batch.flush()

    assert service.writes == OWN_KEYS


def test_users_whose_function_failed_at_first_do_not_share_a_request():
    keys = {}
    service = Service(lambda: keys[user.get()], "503")

    for name in "ann", "ben":
        service.add_as(name)
    keys.update(OWN_KEYS)
    service.batch.flush()

    assert sorted(set(service.writes)) == OWN_KEYS


def test_one_caller_may_become_another_user_after_a_second(clock):
    service = Service(lambda: name, "503", clock=clock)

    for name in "ann", "ben":
        service.add(name)
        clock.sleep(1.5)
    service.batch.flush()

    assert sorted(set(service.writes)) == OWN_KEYS


@pytest.mark.parametrize("fault", ["503", "items fail"])
def test_a_new_key_for_a_provider_leaves_the_key_for_weaviate_alone(fault):
    name = "ann"
    service = Service(lambda: name, fault, provider=lambda: name, unused=lambda: None, empty=lambda: "")
    service.rejection = "connection to Cohere failed with status: 401 error: invalid api token"
    service.add(name)

    name = "admin"
    service.batch.flush()

    assert (service.writes, service.headers["provider"]) == ([("ann", "ann")] * 2, "admin")


@pytest.mark.parametrize("known", ["ann", "ben"])
def test_a_user_whose_key_is_not_renewed_gets_no_other_key(known):
    service = Service(lambda: {known: known}[user.get()] if service.rejections else "old")
    service.add_as("ann")
    service.add_as("ben")

    with pytest.raises(WeaviateBaseError, match="401"):
        copy_context().run(lambda: user.set(known) and service.batch.flush())

    assert service.writes == [(known, known)]


@pytest.mark.parametrize(
    ("rejection", "later_keys"),
    [("invalid text property", ["new"]), ("connection to Cohere failed with status: 401 error: invalid api token", [])],
)
def test_a_rejection_is_final_unless_a_new_key_may_help(rejection, later_keys):
    keys = [*later_keys, "first"]
    service = Service("ann", "items fail", provider=keys.pop)
    service.rejection = rejection

    service.add("ann")
    service.batch.flush()

    assert [failed.reason for failed in service.batch.failed_objects] == [rejection]


def test_if_no_key_is_renewed_the_error_is_that_of_the_function():
    service = Service(lambda: {}[user.get()] if service.rejections else "old")
    service.add_as("ann")

    with pytest.raises(AuthenticationFailedException, match="KeyError"):
        service.batch.flush()


@pytest.mark.parametrize(("names", "key"), [(["ann"], "ann"), (["ann", "ben"], "shared")])
def test_the_lookups_after_a_timeout_have_a_key_that_all_their_users_have(names, key):
    service = Service("service", "timeout", provider=lambda: user.get() if service.batches else "shared")
    keys = set()
    service.before_lookup = lambda _: keys.add(service.headers["provider"])

    for name in names:
        service.add_as(name)
    service.batch.flush()

    assert keys == {key}


def test_a_retry_has_the_earlier_key_if_the_function_fails():
    service = Service("ann", "503", provider=["first"].pop)

    service.add("ann")
    service.batch.flush()

    assert (len(service.objects), service.headers["provider"]) == (1, "first")


def test_the_second_half_of_a_request_is_sent_after_the_first_was_split_by_users():
    service = Service("service", "413", "503", provider=lambda: user.get() if service.batches else "shared")

    for name in "ann", "ben", "cem", "dan":
        service.add_as(name)
    service.batch.flush()

    assert len(service.objects) == 4


def test_a_new_trace_id_is_no_reason_to_send_a_rejected_key_again():
    numbers = count()
    service = Service(lambda: "old", traceparent=lambda: str(next(numbers)))
    service.add("ann")

    with pytest.raises(WeaviateBaseError, match="401"):
        service.batch.flush()

    assert service.rejections == 1


def test_an_object_that_meets_a_rate_limit_is_retried_beside_one_that_gets_a_new_key():
    service = Service("ann", provider=["third", "second", "first"].pop)
    statuses = [401, 429]

    def store(item):
        if not statuses:
            return FaultServer._store(service, item)
        message = f"connection to Cohere failed with status: {statuses.pop(0)} error: no"
        return {"result": {"errors": {"error": [{"message": message}]}}}

    service._store = store
    service.add("ann")
    service.add("ann")
    service.batch.flush()

    assert len(service.objects) == 2


@pytest.mark.parametrize("key", ["old", lambda: "old"], ids=["text", "function"])
def test_a_rejected_key_is_sent_once(key):
    service = Service(key)
    service.add("ann")

    with pytest.raises(WeaviateBaseError, match="401"):
        service.batch.flush()

    assert service.rejections == 1
