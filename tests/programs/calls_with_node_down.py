"""Make each call on three nodes of which one is down.

    python -m tests.programs.calls_with_node_down VERSION [SCENARIO...]
    python -m tests.programs.calls_with_node_down VERSION --unreplicated [--jobs NAME...] [--faults FAULT...]

All calls start in the first second after a follower or the leader was killed or frozen, before the cluster has noticed
it. Each is made twice at once: by a default client, and with `repairs=False` and no progress bar. The first may take
twice the time of the second, plus a second. Every job must finish. Reads of one replica must not wait at all.
Deletions need the leader with `repairs=False`, so their second call is a bare message, as weaviate-client 4 sends it.
An exact delete compares the replicas, for which the server itself waits 30 seconds for a frozen node.
At the end, the objects are written again. After `schema.repair_index`, a vector search on each node must find them.

With `--unreplicated`, the classes have no replicas, and a node is shut down, killed or frozen at drawn moments of each
job. A job must reach all objects, or say that it failed. `schema.apply` must lose none, even if it fails and is repeated
with `accept=["writers"]`. A vector search must find what a job has written. See `drawn_outages.py`. The job `RayRead`
needs Ray.

`failed_calls` is the last part of `ledger_on_cluster`. It checks the results at QUORUM, after the cluster has noticed
the loss. Its calls are those that weaviate-client 4 can make then, by its names. Each has a class of its own, so that
none repairs a replica for another. Jobs go to a node that has missed all objects of their class.
"""

import argparse
import logging
import sys
import tempfile
import threading
import time
import warnings
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from functools import partial
from typing import NamedTuple
from uuid import UUID

import weaviate
from tests.programs import unreplicated_jobs
from tests.programs.drawn_outages import FAULTS, check_outages, node_away
from tests.programs.three_nodes import NODES, ThreeNodes
from tests.support.indexes import assert_searchable
from weaviate.connect import message_api
from weaviate.exceptions import WeaviateBaseError
from weaviate.search.filters import deletion_message

LEVEL = {"consistency_level": "QUORUM"}
CURRENT, DOWN, STALE = range(3)
SLOW = 20
"""A call that takes more seconds has waited for the node."""

REPLICA_WAIT = 30
"""The seconds for which the server waits for a frozen replica, in the dry run of a delete or for the nodes' status."""

SOURCE = str(UUID(int=1))
NUMBERS = range(1, 7)
UUIDS = {number: str(UUID(int=number << 120)) for number in (*NUMBERS, 7)}
FIRST, NEW = UUIDS[1], UUIDS[7]
BEFORE = dict.fromkeys(NUMBERS, ("tide", 1))
"""The word and the number of references of each object."""

ADDED, CHANGED = BEFORE | {7: ("gull", 0)}, BEFORE | {1: ("gull", 1)}
LINKED, UNLINKED = BEFORE | {1: ("tide", 2)}, BEFORE | {1: ("tide", 0)}
GULL = {"number": 7, "word": "gull"}


def up_to(number):
    return {"path": ["number"], "operator": "LessThanEqual", "valueInt": number}


def above(number):
    return {each: values for each, values in BEFORE.items() if each > number}


def numbers(objects):
    return sorted(each["properties"]["number"] for each in objects)


def in_block(client, add):
    with client.batch as batch:
        add(batch)


def data_of(query):
    answer = query.do()
    if answer.get("errors"):
        raise WeaviateBaseError(str(answer["errors"]))
    return answer["data"]


def found(name, query):
    return [each["number"] for each in data_of(query.with_consistency_level("QUORUM"))["Get"][name]]


def get(client, name):
    return client.query.get(name, ["number"]).with_limit(1)


def count(client, name):
    return data_of(client.query.aggregate(name).with_meta_count())["Aggregate"][name][0]["meta"]["count"]


# Each call with its result: the objects that the class has afterwards, or what it returns.

CALLS = {
    "data.insert": (lambda c, name: c.data_object.create(GULL, name, NEW, **LEVEL), ADDED),
    "data.update": (lambda c, name: c.data_object.update({"word": "gull"}, name, FIRST, **LEVEL), CHANGED),
    "data.replace": (
        lambda c, name: c.data_object.replace({"number": 1, "word": "tide"}, name, FIRST, **LEVEL),
        UNLINKED,
    ),
    "data.delete_by_id": (lambda c, name: c.data_object.delete(FIRST, name, **LEVEL), above(1)),
    "data.delete_many": (lambda c, name: c.batch.delete_objects(name, up_to(2)), above(2)),
    "data.exists": (lambda c, name: c.data_object.exists(FIRST, name, **LEVEL), True),
    "data.reference_add": (
        lambda c, name: c.data_object.reference.add(FIRST, "cites", SOURCE, name, "Source", **LEVEL),
        LINKED,
    ),
    "data.reference_replace": (
        lambda c, name: c.data_object.reference.update(FIRST, "cites", [SOURCE] * 2, name, "Source", **LEVEL),
        LINKED,
    ),
    "data.reference_delete": (
        lambda c, name: c.data_object.reference.delete(FIRST, "cites", SOURCE, name, "Source", **LEVEL),
        UNLINKED,
    ),
    "batch.add_object": (lambda c, name: in_block(c, lambda batch: batch.add_data_object(GULL, name, NEW)), ADDED),
    "batch.add_reference": (
        lambda c, name: in_block(c, lambda batch: batch.add_reference(FIRST, name, "cites", SOURCE, "Source")),
        LINKED,
    ),
    "query.fetch_object_by_id": (
        lambda c, name: numbers([c.data_object.get_by_id(FIRST, class_name=name, **LEVEL)]),
        [1],
    ),
    "query.fetch_objects": (lambda c, name: found(name, get(c, name).with_where(up_to(1))), [1]),
    "query.bm25": (lambda c, name: found(name, get(c, name).with_bm25("tide").with_where(up_to(1))), [1]),
    "query.near_vector": (lambda c, name: found(name, get(c, name).with_near_vector({"vector": [1, 2]})), [2]),
    "query.near_object": (lambda c, name: found(name, get(c, name).with_near_object({"id": FIRST})), [1]),
    "query.hybrid": (lambda c, name: found(name, get(c, name).with_hybrid("tide", 1, [1, 2])), [2]),
    "aggregate.over_all": (count, len(NUMBERS)),
}
JOBS = {
    "data.insert_many": (lambda c, name: c.batch.import_objects([GULL | {"id": NEW}], name), ADDED),
    "data.exists, then insert": (
        lambda c, name: c.batch.import_objects(
            [GULL | {"id": each} for each in UUIDS.values()], name, if_exists="skip"
        ),
        ADDED,
    ),
    "data.update in a loop": (lambda c, name: c.batch.update_objects(name, [{"id": FIRST, "word": "gull"}]), CHANGED),
    "data.update, or else insert": (
        lambda c, name: c.batch.update_objects(name, [{"id": FIRST, "word": "gull"}, GULL | {"id": NEW}], upsert=True),
        CHANGED | {7: ADDED[7]},
    ),
    "data.update of matches": (lambda c, name: c.batch.update_objects(name, {"word": "gull"}, where=up_to(1)), CHANGED),
    "data.delete_many in a loop": (lambda c, name: c.batch.delete_objects(name, up_to(5), all=True), above(5)),
    "iterator": (lambda c, name: numbers(c.data_object.iterate(name, **LEVEL)), [*NUMBERS]),
    "query.fetch_objects in pages": (
        lambda c, name: numbers(c.data_object.iterate(name, where=up_to(5), **LEVEL)),
        [1, 2, 3, 4, 5],
    ),
    "iterator, for an export": (lambda c, name: numbers(c.data_object.export(name, **LEVEL).to_dicts()), [*NUMBERS]),
}
CLASSES = {call: f"Call{number}" for number, call in enumerate(CALLS | JOBS)}


def failed_calls(deployment, *, kills):
    """Make each call while a node is stopped or killed, and return what went wrong by the name of the call."""
    cluster = deployment.cluster
    _fill_classes(deployment)
    if kills:
        cluster.kill(DOWN)
    else:
        cluster.stop(DOWN)
    cluster.wait_for_leader([CURRENT, STALE])
    with deployment.client(CURRENT) as current, deployment.client(STALE) as stale:
        problems = {call: _problem(deployment, stale if call in JOBS else current, call) for call in JOBS | CALLS}
    return {call: problem for call, problem in problems.items() if problem}


def _definition(name):
    kinds = {"number": "int", "word": "text", "cites": "Source"}
    properties = [{"name": name, "dataType": [kind]} for name, kind in kinds.items()]
    vectors = {"vectorizer": "none", "vectorIndexType": "flat"}  # a cut write can leave an hnsw node unlinked
    return {"class": name, "properties": properties, "replicationConfig": {"factor": 3}, **vectors}


def _add_objects(client, names):
    cites = [{"beacon": f"weaviate://localhost/Source/{SOURCE}"}]
    with client.batch as batch:
        for name in names:
            for number in NUMBERS:
                values = {"number": number, "word": "tide", "cites": cites}
                batch.add_data_object(values, name, UUIDS[number], [1, number])


def _fill_classes(deployment):
    deployment.create_classes([_definition(name) for name in CLASSES.values()])

    def fill(calls):
        with deployment.client(CURRENT) as client:
            _add_objects(client, [CLASSES[call] for call in calls])

    fill(CALLS)
    deployment.cluster.stop(STALE)
    deployment.cluster.wait_for_leader([CURRENT, DOWN])
    fill(JOBS)
    time.sleep(5)  # the other nodes retry their writes for some seconds
    deployment.cluster.start(STALE)
    deployment.cluster.wait_until_healthy()


def _problem(deployment, client, call):
    (make, expected), start = (CALLS | JOBS)[call], time.monotonic()
    try:
        result = make(client, deployment.name_of(CLASSES[call]))
    except WeaviateBaseError as error:
        return repr(error)
    if (seconds := time.monotonic() - start) > SLOW:
        return f"took {seconds:.0f} s"
    if isinstance(expected, dict):
        result = _stored(deployment.cluster, CLASSES[call])
    return None if result == expected else f"{result} in place of {expected}"


def _stored(cluster, name):
    """Read the objects of a class with plain requests."""
    stored = {}
    with cluster.http() as http:
        for number, uuid in UUIDS.items():
            response = http.get(f"{cluster.urls[CURRENT]}/v1/objects/{name}/{uuid}", params=LEVEL)
            if response.status_code != 404:
                properties = response.raise_for_status().json()["properties"]
                stored[number] = properties["word"], len(properties.get("cites") or ())
    return stored


# The first second after the loss of a node

SCENARIOS = ("killed-follower", "frozen-follower", "killed-leader", "frozen-leader")
SHARDED = "Sharded"
"""A class with three shards, for all calls that only read."""

TIDE = {"path": ["word"], "operator": "Equal", "valueText": "tide"}


def by_number(order):
    return {"path": ["number"], "order": order}


def negated_count(client, name):
    return data_of(client.query.aggregate(name).with_meta_count().with_where(up_to(1) | {"operator": "NotEqual"}))


READS = {
    "ascending sort": lambda c, name: data_of(get(c, name).with_sort(by_number("asc"))),
    "short last page": lambda c, name: data_of(get(c, name).with_sort(by_number("desc")).with_limit(4).with_offset(4)),
    "filter with an offset": lambda c, name: data_of(get(c, name).with_where(TIDE).with_offset(2)),
    "filter without a match": lambda c, name: data_of(get(c, name).with_where(up_to(0))),
    "negated count": negated_count,
    "raw count": lambda c, name: c.query.raw(f"{{ Aggregate {{ {name} {{ meta {{ count }} }} }} }}")["data"],
    "iterate": lambda c, name: [*c.data_object.iterate(name, include=["vector"])],
    "iterate with a filter": lambda c, name: [*c.data_object.iterate(name, where=up_to(5))],
    "iterate some properties": lambda c, name: [*c.data_object.iterate(name, properties=["word"])],
    "export": lambda c, name: c.data_object.export(name, progress=False).to_dicts(),
    "exact export": lambda c, name: c.data_object.export(name, where=TIDE, exact=True, progress=False).to_dicts(),
}
"""The calls that need only the node that they talk to."""

COUNTS = ("aggregate.over_all", "raw count")
"""The calls that wait a minute for the lost node with `repairs=False`, so their second call counts on one replica."""

JOBS_WITH_PROGRESS = {
    "export with progress": lambda c, name, progress: c.data_object.export(name, progress=progress).to_dicts(),
    "update of all objects": lambda c, name, progress: c.batch.update_objects(
        name, {"word": "gull"}, all_objects=True, progress=progress
    ),
}
MORE_JOBS = {
    "exact delete": lambda c, name: c.batch.delete_objects(name, TIDE, exact=True, all=True),
    "verbose delete": lambda c, name: c.batch.delete_objects(name, up_to(2), "verbose"),
    "dry run": lambda c, name: c.batch.delete_objects(name, up_to(2), dry_run=True),
}
DELETIONS = ("data.delete_many", "data.delete_many in a loop", *MORE_JOBS)
WRITES = [call for call, (_, expected) in (CALLS | JOBS).items() if isinstance(expected, dict)]
OWN_CLASSES = {call: f"Call{number}" for number, call in enumerate([*WRITES, *MORE_JOBS, "update of all objects"])}


class Timing(NamedTuple):
    start: float
    seconds: float
    error: WeaviateBaseError | None

    def __str__(self):
        return f"{self.seconds:5.1f} s{'!' if self.error else ' '}"


def _timed_calls(*, repairs):
    """Return a function for each call, which takes a client and the name of a class."""
    checked = {call: make for call, (make, _) in (CALLS | JOBS).items()}
    with_progress = {call: partial(make, progress=repairs) for call, make in JOBS_WITH_PROGRESS.items()}
    calls = READS | with_progress | checked | MORE_JOBS
    if repairs:
        return calls
    return calls | dict.fromkeys(COUNTS, _count_on_one_replica) | dict.fromkeys(DELETIONS, _delete_by_message)


def _count_on_one_replica(client, name):
    return data_of(client.query.aggregate(name).with_meta_count().with_limit(1))


def _delete_by_message(client, name):
    with suppress(message_api.RefusedCall):
        client._connection.run(message_api.call("BatchDelete", deletion_message(name, None, "QUORUM", up_to(1))))


def _timed(make, client, name, may_start):
    may_start.wait()
    start = time.monotonic()
    try:
        make(client, name)
    except WeaviateBaseError as error:
        return Timing(start, time.monotonic() - start, error)
    return Timing(start, time.monotonic() - start, None)


def _time_calls(url, fault):
    """Start all calls within the context manager `fault`. Return the timings of each, with and without repairs.

    Both versions of a call use the same class, because the order in which a node asks replicas depends on the class.
    """
    with ExitStack() as stack:
        waiting = {}
        for repairs in (True, False):
            for call, make in _timed_calls(repairs=repairs).items():
                client = stack.enter_context(weaviate.Client(url, additional_config=weaviate.Config(repairs=repairs)))
                client.batch.configure(callback=None, raise_on_error=True, **LEVEL)
                waiting.setdefault(call, []).append(partial(_timed, make, client, OWN_CLASSES.get(call, SHARDED)))
        pool = stack.enter_context(ThreadPoolExecutor(2 * len(waiting)))
        may_start = threading.Event()
        stack.callback(may_start.set)  # if the fault fails, no thread waits forever
        running = {call: [pool.submit(each, may_start) for each in pair] for call, pair in waiting.items()}
        with fault:
            lost_at = time.monotonic()
            may_start.set()
            timings = {call: [each.result() for each in pair] for call, pair in running.items()}
    last_start = max(each.start for pair in timings.values() for each in pair)
    print(f"  {2 * len(timings)} calls started within {last_start - lost_at:.1f} s")
    return timings


def _leader(cluster):
    with cluster.http() as http:
        statistics = http.get(f"{cluster.urls[0]}/v1/cluster/statistics").json()["statistics"]
    return int(statistics[0]["leaderId"].removeprefix("weaviate-"))


def _reset_objects(cluster):
    cluster.wait_until_healthy()
    cluster.wait_for_leader(NODES)
    with weaviate.Client(cluster.urls[0]) as client:
        client.batch.configure(callback=None, raise_on_error=True, consistency_level="ALL")
        _add_objects(client, [SHARDED, *OWN_CLASSES.values()])
        for name in OWN_CLASSES.values():
            client.batch.delete_objects(name, up_to(7) | {"operator": "Equal"})


def _slow_or_failed(call, default, plain, *, is_frozen):
    """Return what is wrong with the timings of a call, or "". Most single calls may fail if they need the node."""
    if default.error and (call not in CALLS or call in {*COUNTS, *DELETIONS}):
        return repr(default.error)
    if call in {*COUNTS, *DELETIONS}:  # a count first waits for all replicas, and an exact delete compares them
        server_wait = REPLICA_WAIT if is_frozen and call == "exact delete" else 0
        return "waits for the lost node" if default.seconds > plain.seconds + server_wait + SLOW else ""
    if default.seconds > 2 * plain.seconds + 1:
        return "much slower than with repairs=False"
    return "waits for the lost node" if call in READS and default.seconds > SLOW else ""


def check_scenario(cluster, scenario):
    """Print the times of all calls in a scenario, and return the number of calls that are slow or fail."""
    print(f"{scenario}: seconds by default and with repairs=False, and ! for an error", flush=True)
    _reset_objects(cluster)
    leader = _leader(cluster)
    asked, follower = (node for node in NODES if node != leader)
    is_frozen = "frozen" in scenario
    fault = node_away(cluster, leader if "leader" in scenario else follower, "freeze" if is_frozen else "kill")
    timings = _time_calls(cluster.urls[asked], fault)
    problems = {call: _slow_or_failed(call, *pair, is_frozen=is_frozen) for call, pair in timings.items()}
    for call, (default, plain) in timings.items():
        print(f"  {call:30} {default} {plain} {problems[call]}", flush=True)
    return sum(map(bool, problems.values()))


def _check_searches(cluster):
    """Write the objects again, and repair and search each replica of the classes whose writes have met the faults."""
    _reset_objects(cluster)
    for url in cluster.urls:
        with weaviate.Client(url) as client:
            for name in OWN_CLASSES.values():
                client.schema.repair_index(name)
                assert_searchable(client, name)


def main():
    jobs = {kind.__name__: kind for kind in unreplicated_jobs.JOBS}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    parser.add_argument("scenarios", nargs="*", help=f"some of {', '.join(SCENARIOS)}. The default is all")
    parser.add_argument("--unreplicated", action="store_true", help="run jobs on classes without replicas instead")
    parser.add_argument("--jobs", nargs="+", choices=jobs, default=[*jobs], help="with --unreplicated: only these")
    parser.add_argument("--faults", nargs="+", choices=FAULTS, default=FAULTS, help="with --unreplicated: only these")
    parser.add_argument("--outages", type=int, default=20, help="with --unreplicated: the number for each job")
    parser.add_argument("--first", type=int, default=0, help="with --unreplicated: the first seed")
    arguments = parser.parse_args()
    if arguments.unreplicated and arguments.scenarios:
        parser.error("--unreplicated draws its outages, and takes no scenario")
    if unknown := set(arguments.scenarios) - set(SCENARIOS):
        parser.error(f"unknown scenario {unknown.pop()}")
    warnings.simplefilter("ignore")
    logging.disable()
    if arguments.unreplicated:
        kinds = [jobs[name] for name in arguments.jobs]
        sys.exit(bool(check_outages(arguments.version, kinds, arguments.faults, arguments.outages, arguments.first)))
    with tempfile.TemporaryDirectory() as folder, ThreeNodes(arguments.version, folder) as cluster:
        with weaviate.Client(cluster.urls[_leader(cluster)]) as client:  # a follower may lag behind its own changes
            client.schema.create_class({"class": "Source", "replicationConfig": {"factor": 3}})
            client.data_object.create({}, "Source", SOURCE, consistency_level="ALL")
            client.schema.create_class(_definition(SHARDED) | {"shardingConfig": {"desiredCount": 3}})
            for name in OWN_CLASSES.values():
                client.schema.create_class(_definition(name) | {"shardingConfig": {"desiredCount": 1}})
            _reset_objects(cluster)
            for call, make in _timed_calls(repairs=True).items():  # loads the client's modules before any is timed
                make(client, OWN_CLASSES.get(call, SHARDED))
        problems = sum(check_scenario(cluster, scenario) for scenario in arguments.scenarios or SCENARIOS)
        print(f"{problems} calls are slow or fail", flush=True)
        _check_searches(cluster)
    sys.exit(bool(problems))


if __name__ == "__main__":
    main()
