"""The cost of an import for the client, next to weaviate-client 3.26.7. `bench_server.py` has version 4.

`batch_client.py` measures CPU time per object and the growth of the peak of memory, in processes of its own; rounds of
both clients alternate. The server echoes what it gets as Weaviate does, and takes little time.
"""

import http.client
from contextlib import ExitStack
from itertools import product
from pathlib import Path
from statistics import median
from typing import NamedTuple

from benchmarks.harness import ROOT, Case, environment, installed, print_table, run_rounds, stub_server

ROUNDS = 7


class Import(NamedTuple):
    """What is imported: see `batch_client.py`."""

    kind: str
    dimensions: int
    items: int
    workers: int = 1


CASES = {
    "no vector": Import("list", 0, 20_000),
    "768 floats, list": Import("list", 768, 4_000),
    "768 floats, numpy": Import("numpy", 768, 4_000),
    "1536 floats, list": Import("list", 1536, 2_000),
    "references": Import("references", 0, 20_000),
}
SLOW_MS = 20
SLOW_CASES = {
    "no vector, 1 worker": Import("list", 0, 4_000),
    "no vector, 4 workers": Import("list", 0, 8_000, 4),
    "768 floats, 4 workers": Import("list", 768, 4_000, 4),
}


def main() -> None:
    """Print two tables: with a server that answers at once, and with one that takes a while for each request."""
    clients = {"ours": environment("bench"), "v3": environment("v3")}
    print(f"microseconds per object, median of {ROUNDS} rounds; growth of the peak in MB; most requests at once")
    measure(CASES, clients, delay_ms=0)
    print(f"\nwith a server that takes {SLOW_MS} ms for each request of 100 objects")
    measure(SLOW_CASES, clients, delay_ms=SLOW_MS)


def measure(cases: dict[str, Import], clients: dict[str, Path], delay_ms: int) -> None:
    """Run each case with each client, on servers of their own, and print medians and how many times ours they are."""
    numpy = installed("numpy")
    program = ROOT / "benchmarks" / "batch_client.py"
    with ExitStack() as servers:
        urls: dict[tuple[str, str], str] = {}
        runs: dict[tuple[str, str], Case] = {}
        for name, client in product(cases, clients):
            url = urls[name, client] = servers.enter_context(stub_server(delay_ms))
            command: list[str | Path] = [clients[client], "-I", program, url, *map(str, cases[name]), numpy]
            runs[name, client] = Case(f"{name} ({client})", command)
        run_rounds(list(runs.values()), ROUNDS)
        medians = {key: _medians(case) for key, case in runs.items()}
        rows = [
            [
                name,
                client,
                f"{medians[name, client].cpu:.1f}",
                f"{medians[name, client].cpu / medians[name, 'ours'].cpu:.1f}",
                f"{medians[name, client].wall:.1f}",
                f"{medians[name, client].peak:.1f}",
                most_at_once(urls[name, client]),
            ]
            for name, client in runs
        ]
    print_table(["", "client", "CPU", "of ours", "wall", "peak", "at once"], rows)


def most_at_once(url: str) -> str:
    """How many requests the server had at once."""
    connection = http.client.HTTPConnection(url.removeprefix("http://"))
    connection.request("GET", "/most")
    answer = connection.getresponse().read().decode()
    connection.close()
    return answer


class Cost(NamedTuple):
    """What a process printed of itself."""

    cpu: float
    wall: float
    peak: float


def _medians(case: Case) -> Cost:
    return Cost(*(median(values) for values in zip(*(map(float, text.split()) for text in case.printed), strict=True)))


if __name__ == "__main__":
    main()
