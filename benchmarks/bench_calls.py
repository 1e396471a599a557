"""The cost of single calls, next to weaviate-client 3.26.7: one thread, eight threads, asyncio, and a new client.

The server answers at once, so only the client is measured. Rounds of both clients alternate with rounds of httpcore2,
the HTTP engine of ours, which sends ready-made requests. No client that uses it can cost less.
"""

import json
from statistics import median

from benchmarks.harness import Case, environment, print_table, run_rounds, stub_server

ROUNDS = 9

_PRELUDE = """
import json, random, sys, threading, time, warnings
server = sys.argv[1]
random.seed(1)
uuid = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
vector = [random.random() for _ in range(768)]

def one_thread(call, count=400):
    for _ in range(100):
        call()
    walls, cpu = [], time.process_time()
    for _ in range(count):
        started = time.perf_counter()
        call()
        walls.append(time.perf_counter() - started)
    return sorted(walls)[count // 2] * 1e6, (time.process_time() - cpu) / count * 1e6
"""
_CLIENT = """
import weaviate
warnings.simplefilter("ignore")
objects = weaviate.Client(server).data_object
get_by_id = lambda: objects.get_by_id(uuid, class_name="Article")
calls = {
    "create": lambda: objects.create({"title": "Tides"}, "Article", uuid=uuid),
    "create with 768 floats": lambda: objects.create({"title": "Tides"}, "Article", uuid=uuid, vector=vector),
    "get_by_id": get_by_id,
    "exists": lambda: objects.exists(uuid, "Article"),
}

def threads(number, total=1600):
    def work():
        for _ in range(total // number):
            get_by_id()
    crew = [threading.Thread(target=work) for _ in range(number)]
    started, cpu = time.perf_counter(), time.process_time()
    for each in crew:
        each.start()
    for each in crew:
        each.join()
    return (time.perf_counter() - started) / total * 1e6, (time.process_time() - cpu) / total * 1e6

results = {name: one_thread(call) for name, call in calls.items()}
results["get_by_id, all calls of 1 thread"] = threads(1)
results["get_by_id, all calls of 8 threads"] = threads(8)
results["Client(url), warm"] = one_thread(lambda: weaviate.Client(server), 30)
print(json.dumps(results))
"""
_ASYNCIO = """
import asyncio
import weaviate
from weaviate.config import Config, ConnectionConfig
blocking = weaviate.Client(server).data_object
config = Config(connection_config=ConnectionConfig(session_pool_maxsize=100))

def cpu_of_blocking(count=100):
    started = time.process_time()
    for _ in range(count):
        blocking.get_by_id(uuid, class_name="Article")
    return (time.process_time() - started) / count

async def cpu(objects, in_flight, count=200):
    async def work():
        for _ in range(count // in_flight):
            await objects.get_by_id(uuid, class_name="Article")
    started = time.process_time()
    await asyncio.gather(*(work() for _ in range(in_flight)))
    return (time.process_time() - started) / count

async def main():
    async with weaviate.AsyncClient(server, additional_config=config) as client:
        ratios = {1: [], 10: [], 100: []}
        for _ in range(12):
            for in_flight, found in ratios.items():
                found.append(await cpu(client.data_object, in_flight) / cpu_of_blocking())
    return {in_flight: sorted(found)[6] for in_flight, found in ratios.items()}

print(json.dumps(asyncio.run(main())))
"""
_ENGINE = """
import httpcore2
host, port = server.removeprefix("http://").split(":")
connection = httpcore2.HTTPConnection(httpcore2.Origin(b"http", host.encode(), int(port)))

def sender(method, target, body=None):
    headers = {"host": f"{host}:{port}", "content-type": "application/json"}
    if body is not None:
        headers["content-length"] = str(len(body))
    url = httpcore2.URL(scheme="http", host=host, port=int(port), target=target)
    request = httpcore2.Request(method, url, headers=headers, content=body)

    def send():
        response = connection.handle_request(request)
        response.read()
        response.close()
    return send

body = {"class": "Article", "id": uuid, "properties": {"title": "Tides"}}
calls = {
    "create": sender("POST", "/v1/objects", json.dumps(body).encode()),
    "create with 768 floats": sender("POST", "/v1/objects", json.dumps(body | {"vector": vector}).encode()),
    "get_by_id": sender("GET", f"/v1/objects/Article/{uuid}"),
    "exists": sender("HEAD", f"/v1/objects/Article/{uuid}"),
}
print(json.dumps({name: one_thread(call) for name, call in calls.items()}))
"""


def main() -> None:
    """Print a row for each call: microseconds of ours, v3 and httpcore2, and the ratios."""
    ours, v3 = environment("bench"), environment("v3")
    programs = {
        "ours": (ours, _CLIENT),
        "v3": (v3, _CLIENT),
        "httpcore2": (ours, _ENGINE),
        "asyncio": (ours, _ASYNCIO),
    }
    with stub_server() as url:
        cases = {
            name: Case(name, [python, "-I", "-c", _PRELUDE + code, url]) for name, (python, code) in programs.items()
        }
        run_rounds(list(cases.values()), ROUNDS)
    runs = {name: [json.loads(text) for text in case.printed] for name, case in cases.items()}
    asyncio = runs.pop("asyncio")
    rows: list[list[str]] = []
    for call in runs["ours"][0]:
        times = {
            name: [median(values) for values in zip(*(run[call] for run in of_client), strict=True)]
            for name, of_client in runs.items()
            if call in of_client[0]
        }
        row = [call, *(f"{times[name][0]:.0f}" if name in times else "" for name in runs)]
        rows.append([*row, *(f"{mine / theirs:.2f}" for mine, theirs in zip(times["ours"], times["v3"], strict=True))])
    print(f"p50 in microseconds, median of {ROUNDS} rounds; all calls: wall time by their number")
    print_table(["", *runs, "ours / v3", "CPU"], rows)
    one, eight = (f"get_by_id, all calls of {number}" for number in ("1 thread", "8 threads"))
    growth = {name: median(run[eight][0] / run[one][0] for run in runs[name]) for name in ("ours", "v3")}
    print(f"a call of 8 threads by one of 1: ours {growth['ours']:.2f}, v3 {growth['v3']:.2f}")
    ratios = ", ".join(f"{median(run[number] for run in asyncio):.2f} with {number}" for number in asyncio[0])
    print(f"CPU of get_by_id of AsyncClient by that of Client: {ratios} in flight")


if __name__ == "__main__":
    main()
