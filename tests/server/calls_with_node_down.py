"""The last part of `ledger_on_cluster`: with one node of three down, each call works at QUORUM.

These are the calls that weaviate-client 4 can make then, by its names. Each has a class of its own, so that none
repairs a replica for another. Jobs go to a node that has missed all objects of their class.
"""

import time
from uuid import UUID

from weaviate.exceptions import WeaviateBaseError

LEVEL = {"consistency_level": "QUORUM"}
CURRENT, DOWN, STALE = range(3)
SLOW = 20
"""A call that takes more seconds has waited for the node."""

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


def _fill_classes(deployment):
    kinds = {"number": "int", "word": "text", "cites": "Source"}
    properties = [{"name": name, "dataType": [kind]} for name, kind in kinds.items()]
    settings = {"vectorizer": "none", "properties": properties, "replicationConfig": {"factor": 3}}
    deployment.create_classes([{"class": name, **settings} for name in CLASSES.values()])
    cites = [{"beacon": f"weaviate://localhost/Source/{SOURCE}"}]

    def fill(calls):
        with deployment.client(CURRENT) as client, client.batch as batch:
            for name in (CLASSES[call] for call in calls):
                for number in NUMBERS:
                    batch.add_data_object(
                        {"number": number, "word": "tide", "cites": cites}, name, UUIDS[number], [1, number]
                    )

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
