"""The network of a history: it lets some requests time out, and records every write that the server carries out."""

import contextvars
import json
import random
from dataclasses import dataclass

from tests.support.histories.calls import READ_TIMEOUT, Write
from tests.support.simulated_time import finish
from weaviate.connect.transport import Deadline
from weaviate.exceptions import WeaviateTimeoutError

ROUND_TRIP = 0.01

SINGLE_WRITE = contextvars.ContextVar("single_write", default=None)
"""The write of the current call, if that is a single write. Those never time out."""


@dataclass(frozen=True)
class Landing:
    """A write that the server has carried out.

    `is_repeated` means that it had been acknowledged before, and `is_late` that its call had gone on without it.
    """

    write: Write
    time: float
    is_repeated: bool
    is_late: bool

    def __str__(self):
        return f"{self.time:7.2f} {self.write}{' repeated' * self.is_repeated}{' late' * self.is_late}"


class Network:
    """The transport of all asyncio clients.

    A request that times out was stored at once, or never is. With `may_be_late`, most of them land up to 30 s later.
    """

    def __init__(self, server, time, history, *, may_be_late):
        self.landings = []
        self.held = []
        self._server = server
        self._time = time
        self._seed = history.seed
        self._fates = ["stored", "dropped"] + ["late"] * 4 * may_be_late
        bulk_calls = [call for call in history.calls if call.kind != "single"]
        self._writes = {(write.uuid, write.value): write for call in bulk_calls for write in call.writes}

    async def send(self, request, _deadline):
        await self._time.sleep(ROUND_TRIP)
        writes = self._writes_in(request)
        if not writes:
            return self._server.send(request, Deadline())
        # The fate depends on the write alone, so that all versions of the client meet the same timeouts.
        chance = random.Random(f"{self._seed} {writes[0]} {writes[0].sends}")
        times_out = not SINGLE_WRITE.get() and chance.random() < (0.1 if writes[0].sends else 0.35)
        call = writes[0].call
        call.busy.append((self._time.now, self._time.now + READ_TIMEOUT * times_out))
        repeated = [write for write in writes if write.is_acknowledged]
        for write in writes:
            write.sends += 1
        for write in repeated:
            write.repeated_at = write.repeated_at or self._time.now
        if not times_out:
            response, stored = self._carry_out(request, writes, repeated)
            for write in stored:
                write.is_acknowledged = True
            return response
        call.timed_out += writes
        fate = chance.choice(self._fates)
        if fate == "stored":
            self._carry_out(request, writes, repeated)
        elif fate == "late":
            self.held.append(self._time.start(self._land_late(request, writes, repeated, chance.uniform(0, 30))))
        await self._time.sleep(READ_TIMEOUT)
        raise WeaviateTimeoutError("timed out")

    async def close(self):
        pass

    async def _land_late(self, request, writes, repeated, delay):
        call = writes[0].call
        steps = len(call.busy)
        await self._time.sleep(READ_TIMEOUT + delay)
        self._carry_out(request, writes, repeated, is_late=len(call.busy) > steps)

    def _carry_out(self, request, writes, repeated, *, is_late=False):
        """Pass a request to the server. Return its response, and the writes that it has stored."""
        response = self._server.send(request, Deadline())
        if response.status_code >= 300:
            return response, []
        results = response.json() if "/batch/" in request.target else [{}]
        stored = [write for write, each in zip(writes, results, strict=True) if "errors" not in each.get("result", {})]
        self.landings += [Landing(write, self._time.now, write in repeated, is_late) for write in stored]
        return response, stored

    def _writes_in(self, request):
        if request.method in {"GET", "HEAD"} or "graphql" in request.target:
            return []
        if write := SINGLE_WRITE.get():
            return [write]
        body = json.loads(request.content)
        items = body if isinstance(body, list) else body.get("objects", [body])
        return [self.write_of(item) for item in items]

    def write_of(self, item):
        """Return the write of a block, an import or an update that an object or a reference belongs to."""
        if "to" in item:
            return self._writes[item["from"].split("/")[-2], item["to"].split("/")[-1]]
        return self._writes[item["id"], item["properties"]["value"]]


class BlockingNetwork:
    """A network as the transport of blocking clients."""

    def __init__(self, network):
        self._network = network

    def send(self, request, deadline):
        return finish(self._network.send(request, deadline))

    def close(self):
        pass
