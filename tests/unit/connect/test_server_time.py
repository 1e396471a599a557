"""The client follows the server's clock by the header Date, and is never ahead of it."""

import time
from copy import copy
from email.utils import formatdate

import pytest

from weaviate.connect.server_apis import ServerApis

START = 1_700_000_000


class World:
    """A server whose clock is `ahead` of the client's, a tenth of a second away."""

    def __init__(self):
        self.now, self.ahead = 0.0, START
        self.apis = ServerApis(lambda: self.now)

    def request(self, at):
        self.now = at + 0.1
        self.apis.server_clock.last_date = formatdate(int(at + self.ahead), usegmt=True), at - 0.1, self.now

    def lag(self):
        earliest, latest = self.apis.server_clock.now()
        assert earliest <= 1000 * (self.now + self.ahead) <= latest
        return round(self.now + self.ahead - earliest / 1000, 1)


def test_the_time_goes_on_between_responses():
    world = World()
    world.request(0.7)
    world.now += 30

    assert world.lag() == 0.8


def test_the_response_that_came_soonest_after_a_full_second_counts():
    world, lags = World(), []
    for at in 0.7, 1.2, 1.9, 5.0:
        world.request(at)
        lags.append(world.lag())

    assert lags == [0.8, 0.3, 0.3, 0.1]


@pytest.mark.parametrize("seconds", [-300, 300])
def test_the_next_response_shows_that_the_servers_clock_was_set(seconds):
    world = World()
    world.request(0.0)
    assert world.lag() == 0.1

    world.ahead += seconds
    world.request(1.5)

    assert world.lag() == 0.6


def test_the_own_clock_stands_in_for_a_malformed_date_and_in_a_copy(monkeypatch):
    monkeypatch.setattr(time, "time_ns", lambda: 5 * 10**9)
    world = World()
    world.request(0.0)
    copied = copy(world.apis)
    world.apis.server_clock.last_date = "yesterday", 0, 0

    assert world.apis.server_clock.now() == copied.server_clock.now() == (5000, 5000)
