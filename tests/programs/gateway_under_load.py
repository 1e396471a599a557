"""Three users keep 200 connections to a gateway busy, which is restarted halfway. For Linux, with a real 1.39.

python -m tests.programs.gateway_under_load --minutes 5
"""

import argparse
import asyncio
import random
import re
import sys
import time
from collections import Counter
from pathlib import Path

import aiohttp

from tests.gateway import users
from tests.gateway.process import gateway_process
from tests.support import servers
from tests.support.servers import NEWEST


async def use(port, number, end, pause, counts):
    user, chance = list(users.CLASSES)[number % 3], random.Random(number)
    async with aiohttp.ClientSession(headers={"authorization": f"Bearer {user}"}) as session:
        while time.monotonic() < end:
            await asyncio.sleep(chance.uniform(0, 2 * pause))
            ((query, expected),) = chance.choices(users.queries(user), [95, 1, 1, 1, 1, 1])
            try:
                async with session.post(f"http://127.0.0.1:{port}/v1/graphql", json={"query": query}) as response:
                    text = await response.text()
            except aiohttp.ClientConnectorError:
                counts["refused while the port was closed"] += 1
            except aiohttp.ClientError:
                counts["cut"] += 1
            else:
                counts["right" if expected in text else "wrong"] += 1
                counts["with a name of another user"] += bool(users.foreign_names(user, query, text))


def megabytes(pid):
    """Return the resident memory of a process and its children."""
    children = Path(f"/proc/{pid}/task/{pid}/children").read_text().split()
    own = int(re.search(r"VmRSS:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())[1]) // 1024
    return own + sum(map(megabytes, children))


def watch(process, seconds):
    sizes = [time.sleep(seconds / 6) or megabytes(process.pid) for _ in range(6)]
    print("memory in MB:", *sizes)
    process.terminate()


async def run(upstream, given):
    counts = Counter({"cut": 0, "wrong": 0})
    seconds, options = given.minutes * 60, ["--no-access-log", f"--workers={given.workers}"]

    def restart(first, port):
        watch(first, seconds / 2)
        assert first.wait() == 0
        with gateway_process(upstream, *options, f"--port={port}") as (second, _):
            watch(second, seconds / 2)
            assert second.wait() == 0

    with gateway_process(upstream, *options) as (first, port):
        end = time.monotonic() + seconds
        callers = (use(port, number, end, given.pause, counts) for number in range(200))
        await asyncio.gather(asyncio.to_thread(restart, first, port), *callers)
    print(dict(counts))
    return bool(counts["cut"] or counts["wrong"] or counts["with a name of another user"])


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=float, default=5)
    parser.add_argument("--workers", type=int, default=2)
    parser.add_argument("--pause", type=float, default=1, help="mean seconds between the requests of a connection")
    arguments = parser.parse_args()
    with servers.temporary(NEWEST, users.SETTINGS) as server:
        users.create(server.url)
        sys.exit(asyncio.run(run(server.url, arguments)))
