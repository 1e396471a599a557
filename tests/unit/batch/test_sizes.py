"""The sizes of a dynamic batch, on a table of simulated links and servers."""

import math
import random
from dataclasses import dataclass

import pytest

from tests.support.stand_ins import Clock, connection_over
from tests.unit.batch.fault_server import FaultServer
from weaviate.batch import Batch
from weaviate.batch._engine.sizing import MAX_DYNAMIC_SIZE

OBJECT_BYTES = 6200  # 768 floats and a long text
FIRST_WINDOW = 14_600


@dataclass
class Place:
    """A link and a server. The server needs `per_request` seconds, and `per_object` seconds for each object."""

    round_trip: float = 0.0
    bits_per_second: float = math.inf
    per_request: float = 0.001
    per_object: float = 0.001
    read_timeout: float = 60
    first_size: int = 50


class Simulation:
    """A batch whose requests take the time of a place, and up to `jitter` of it more. `seconds` has their durations."""

    def __init__(self, place, jitter=0.0, **settings):
        self.place = place
        self.seconds = []
        self._jitter = jitter
        self._draw = random.Random(1)
        self._window = FIRST_WINDOW
        self._clock = Clock()
        self.server = FaultServer()
        self.server.before_batch = self._take_time
        connection = connection_over(self.server, clock=self._clock, timeout=(10, place.read_timeout))
        connection.apis.latency = 3 * place.round_trip  # TCP, TLS and a request
        self.batch = Batch(connection).configure(place.first_size, **settings)

    @property
    def sizes(self):
        return [len(items) for items in self.server.batches]

    def send(self, count):
        for _ in range(count):
            self.batch.add_data_object({}, "Article")
        self.batch.flush()

    def send_requests(self, number):
        for _ in range(number):
            self.send(self.batch.recommended_num_objects)

    def _take_time(self, items):
        place = self.place
        upload = self._upload_seconds(len(items) * OBJECT_BYTES)
        work = place.per_request + len(items) * place.per_object
        # TCP halves its window for each retransmission timeout in which it has sent nothing.
        idle_timeouts = int((place.round_trip + work) / (place.round_trip + 0.2))
        self._window = max(FIRST_WINDOW, self._window >> idle_timeouts)
        self.seconds.append((upload + work) * self._draw.uniform(1, 1 + self._jitter))
        self._clock.sleep(self.seconds[-1])

    def _upload_seconds(self, size):
        """Send one window in each round trip, and double the window if it was full."""
        transfer = 8 * size / self.place.bits_per_second
        round_trips = 0
        while size > 0:
            sent = min(size, self._window)
            size -= sent
            self._window = max(self._window, 2 * sent)
            round_trips += 1
        return max(round_trips * self.place.round_trip, self.place.round_trip + transfer)


# A place, a number of objects, and the limits for the number of requests, their total seconds, and the last full one's.
TABLE = {
    "loopback": (Place(), 3000, 5, 4, 2),
    "300 ms": (Place(round_trip=0.3), 1200, 5, 7, 4),
    "700 ms": (Place(round_trip=0.7), 1200, 5, 14, 9),
    "2 Mbit/s": (Place(round_trip=0.04, bits_per_second=2e6), 1200, 28, 38, 2),
    "2 Mbit/s at 700 ms": (Place(round_trip=0.7, bits_per_second=2e6), 1200, 8, 50, 12),
    "slow vectorizer": (Place(per_object=0.3), 200, 35, 73, 2),
    "very slow vectorizer": (Place(per_object=35, first_size=1), 10, 10, 420, 42),
    "provider with 2 s for each call": (Place(per_request=2), 1200, 12, 29, 4),
    "provider with 6 s for each call": (Place(per_request=6), 1200, 16, 110, 9),
    "busy node": (Place(per_request=0.2, per_object=0.05), 600, 30, 42, 2),
    "size 1 on loopback": (Place(first_size=1), 1200, 7, 2, 2),
    "size 1 at 700 ms": (Place(round_trip=0.7, first_size=1), 1200, 8, 17, 9),
    "size 1 behind a slow proxy": (Place(per_request=2, first_size=1), 1200, 17, 40, 4),
    "size 1 and a short timeout": (Place(per_request=0.35, read_timeout=4, first_size=1), 120, 10, 4, 1),
    "700 ms and a short timeout": (Place(round_trip=0.7, read_timeout=5), 1200, 20, 25, 2.5),
    "slow vectorizer at 700 ms": (Place(round_trip=0.7, per_object=0.3), 200, 11, 100, 12),
}


@pytest.mark.parametrize("jitter", [0, 0.2])
@pytest.mark.parametrize("row", TABLE)
def test_requests_are_few_and_short(row, jitter):
    place, objects, most_requests, most_seconds, longest_request = TABLE[row]
    simulation = Simulation(place, jitter)

    simulation.send(objects)

    assert len(simulation.sizes) <= most_requests
    assert sum(simulation.seconds) <= most_seconds
    assert simulation.seconds[-2] <= longest_request
    assert max(simulation.seconds) < place.read_timeout
    assert set(simulation.server.lines) == {"POST /v1/batch/objects"}  # any other request could take the connection


@pytest.mark.parametrize(("rate", "size"), [(10, 15), (100, 150), (10**6, MAX_DYNAMIC_SIZE), (0.1, 1)])
def test_the_size_aims_at_the_creation_time(rate, size):
    simulation = Simulation(Place(per_object=1 / rate))

    simulation.send_requests(12)

    assert simulation.sizes[-1] == pytest.approx(size, abs=1)


def test_a_fixed_size_stays():
    simulation = Simulation(Place(), dynamic=False)

    simulation.send(200)

    assert simulation.sizes == [50] * 4


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("round_trip", [0, 0.3])
def test_a_node_gets_smaller_requests_while_it_is_busy(round_trip):
    simulation = Simulation(Place(round_trip=round_trip))
    sizes = []

    for per_object in 0.001, 0.04, 0.001:
        simulation.place.per_object = per_object
        simulation.send_requests(6)
        sizes.append(simulation.batch.recommended_num_objects)

    assert sizes[0] == sizes[2] == MAX_DYNAMIC_SIZE
    assert sizes[1] < 100


def test_a_server_that_slows_down_is_not_taken_for_a_distant_one():
    simulation = Simulation(Place(per_object=0.03))

    for _ in range(50):
        simulation.place.per_object = min(0.3, 1.5 * simulation.place.per_object)
        simulation.send_requests(1)

    assert simulation.sizes[-1] <= 6


def test_the_size_recovers_from_one_object_when_only_latency_is_left():
    simulation = Simulation(Place(per_object=5, first_size=4))
    simulation.send_requests(30)
    simulation.place = Place(per_request=2)

    simulation.send_requests(30)

    assert simulation.sizes[-1] > 100


@pytest.mark.parametrize("jitter", [0, 0.2])
@pytest.mark.parametrize(("latency", "creation_time"), [(0.7, 0.5), (1.4, 2), (2, 2), (6, 2)])
def test_a_batch_stops_shrinking_when_smaller_requests_get_no_faster(latency, creation_time, jitter):
    place = Place(per_request=latency, per_object=creation_time / 200)
    simulation = Simulation(place, jitter, creation_time=creation_time)

    simulation.send_requests(60)

    assert min(simulation.sizes) >= 20
    assert 40 <= simulation.sizes[-1] <= 200


def test_a_flush_of_a_few_objects_leaves_the_size_alone():
    simulation = Simulation(Place(round_trip=0.3))
    simulation.send_requests(4)

    for _ in range(10):
        simulation.send(2)

    assert simulation.batch.recommended_num_objects == MAX_DYNAMIC_SIZE
