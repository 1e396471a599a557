"""gevent patches the process after the client was imported and used, as under `gunicorn --preload -k gevent`."""

import pytest

from tests.support.tools import run_python

pytestmark = pytest.mark.tools

PRELOADED = """
import warnings
import weaviate
from weaviate.local import LocalTransport

class Network(LocalTransport):
    def send(self, request, deadline):
        wait_for_network()
        return super().send(request, deadline)

def wait_for_network():
    pass

client = weaviate.Client(":memory:", transport=Network())
client.batch.import_objects([{"n": 1}, {"n": 2}], "Article")
client.batch.update_objects("Article", {"n": 3}, all_objects=True)

import gevent, gevent.event, gevent.monkey
with warnings.catch_warnings(action="ignore"):
    gevent.monkey.patch_all()

def wait_for_network():
    gevent.sleep(0)

def count():
    return len(client.data_object.export("Article", parallel=2).to_dicts())
"""

JOBS = """
print(gevent.spawn(client.batch.update_objects, "Article", {"n": 4}, all_objects=True).get().updated, count())
"""

BLOCKS = """
def block():
    with client.batch(batch_size=2, num_workers=2, dynamic=False) as batch:
        for number in range(10):
            batch.add_data_object({"n": number}, "Article")

gevent.joinall([gevent.spawn(block) for _ in range(4)], raise_error=True)
print(count())
"""

FLUSH = """
is_called, may_end = gevent.event.Event(), gevent.event.Event()

def callback(results):
    is_called.set()
    may_end.wait()
    print("stored")

client.batch.configure(batch_size=1, dynamic=False, callback=callback)
gevent.spawn(client.batch.add_data_object, {"n": 5}, "Article")
is_called.wait()
gevent.spawn(may_end.set)
client.batch.flush()
print("flushed")
"""


@pytest.mark.parametrize(
    ("program", "output"),
    [
        pytest.param(JOBS, "2 2", id="updates and exports end"),
        pytest.param(BLOCKS, "42", id="greenlets share a batch with workers"),
        pytest.param(FLUSH, "stored flushed", id="flush waits for the callback of another greenlet"),
    ],
)
def test_after_a_late_patch(program, output):
    pytest.importorskip("gevent")

    done = run_python("-c", PRELOADED + program, timeout=300)

    assert done.stdout.split() == output.split(), done.stderr
