"""Delete and update by drawn filters on three nodes, through rolling restarts, and compare the results with a ledger.

    python -m tests.programs.filters_on_cluster VERSION SEED [--rounds N] [--plain]

Each writer has a class of its own, and moves its objects between folders, so that a restarted node has outdated ones.
One writer may not read the nodes. Two more may not read their class, or may not delete: they must get refusals.

The last writer also patches single objects. A patch lets a stale replica keep an old value under the newest time, and
no comparison shows that. So that writer's differences don't fail the run, nor do objects that a deletion lists after a
patch. Both are printed.

With `--plain`, the clients have `repairs=False`. The run must then find differences.
"""

import argparse
import logging
import sys
import tempfile
import threading
import time
import warnings
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from random import Random
from uuid import UUID

import httpx

import weaviate
from tests.programs.ledger_on_cluster import Deployment
from tests.programs.three_nodes import APPLICATION_KEY, NODES, ROOT_KEY, ThreeNodes
from tests.support import servers
from tests.support.definitions import prop
from weaviate.exceptions import WeaviateBaseError
from weaviate.rbac import Permissions

FOLDERS = range(12)
PROPERTIES = [prop("folder", "int"), prop("name", "text", tokenization="field"), prop("mark", "int")]
LIMITED = {
    "data": [Permissions.data("*", create=True, read=True, update=True, delete=True)],
    "updates": [Permissions.data("*", create=True, read=True, update=True), Permissions.classes("*", read=True)],
}
"""The permissions of two more users, whose keys are their names."""

USERS = servers.with_roles({"root": ROOT_KEY, "application": APPLICATION_KEY} | {user: user for user in LIMITED})
KEYS = {
    "Moved": ROOT_KEY,
    "WithoutNodes": APPLICATION_KEY,
    "WithoutClass": "data",
    "WithoutDelete": "updates",
    "Patched": ROOT_KEY,
}
TENANTS = {"WithoutClass": "anna"}
"""Without a tenant, the server itself refuses a delete by a key that may not read the class."""


class Writer:
    """Makes drawn calls, each by a drawn node. The objects of a failed call are unknown until they are stored again."""

    def __init__(self, cluster, name, seed, *, repairs):
        self.cluster, self.name, self.random = cluster, name, Random(f"{seed} {name}")
        self.ledger, self.unknown, self.ever_failed = {}, set(), set()
        self.calls, self.wrong, self.merged = Counter(), Counter(), 0
        config = weaviate.Config(repairs=repairs, retry=weaviate.Retry(base=0.1))
        key = weaviate.AuthApiKey(KEYS[name])
        self.tenant = TENANTS.get(name)
        clients = [weaviate.Client(url, key, (2, 10), additional_config=config) for url in cluster.urls]
        self.clients = [client.with_options(tenant=self.tenant) for client in clients]

    def run(self, is_over):
        by_filter = [self.update] * 3 if self.name == "WithoutDelete" else [self.delete, self.dry_run, self.update]
        calls = [self.store] * 4 + by_filter + [self.patch] * 3 * (self.name == "Patched")
        while not is_over.wait(0.1):
            call = self.random.choice(calls) if len(self.ledger) > 30 else self.store
            try:
                call(self.random.choice(self.clients))
            except WeaviateBaseError as error:
                self.calls["refused" if "stale-replica" in str(error) else "failed"] += 1
                self.ever_failed |= self.unknown
            else:
                self.calls[call.__name__] += 1

    def begin(self, uuids):
        """Take objects out of the ledger until `end`, and return their values."""
        self.unknown.update(uuids)
        return {uuid: self.ledger.pop(uuid, None) for uuid in uuids}

    def end(self, objects):
        self.unknown.difference_update(objects)
        self.ledger |= {uuid: values for uuid, values in objects.items() if values}

    def drawn_filter(self):
        """Return a filter, and the uuids that it matches in the ledger."""
        first, second = self.random.sample(FOLDERS, 2)
        where, folders = self.random.choice(
            [
                ({"path": ["folder"], "operator": "Equal", "valueInt": first}, {first}),
                ({"path": ["folder"], "operator": "LessThan", "valueInt": 2}, {0, 1}),
                ({"path": ["folder"], "operator": "ContainsAny", "valueIntArray": [first, second]}, {first, second}),
                ({"path": ["name"], "operator": "Equal", "valueText": f"folder {first}"}, {first}),
            ]
        )
        return where, {uuid for uuid, values in self.ledger.items() if values["folder"] in folders}

    def store(self, client):
        new = [str(UUID(int=self.random.getrandbits(128))) for _ in range(3)]
        uuids = new + self.random.sample(sorted({*self.ledger, *self.unknown, *new}), 3)
        uuids += self.random.sample(sorted(self.ledger), len(self.ledger) // 8)
        folders = {uuid: self.random.choice(FOLDERS) for uuid in uuids}
        objects = {uuid: {"folder": each, "name": f"folder {each}", "mark": 0} for uuid, each in folders.items()}
        self.begin(objects)
        with client.batch.configure(callback=None, raise_on_error=True) as batch:
            for uuid, values in objects.items():
                batch.add_data_object(values, self.name, uuid)
        self.end(objects)

    def patch(self, client):
        ((uuid, values),) = self.begin([self.random.choice(sorted(self.ledger))]).items()
        change = {"mark": values["mark"] + 1}
        client.data_object.update(change, self.name, uuid)
        self.end({uuid: values | change})

    def update(self, client):
        where, meant = self.drawn_filter()
        before, change = self.begin(meant), {"mark": self.random.getrandbits(20)}
        updated = client.batch.update_objects(self.name, change, where=where).updated
        self.end({uuid: values | change for uuid, values in before.items()})
        self.wrong["updates with another count"] += not len(meant) <= updated <= len(meant) + len(self.unknown)

    def dry_run(self, client):
        where, meant = self.drawn_filter()
        self.compare("counted", meant, client.batch.delete_objects(self.name, where, "verbose", dry_run=True))

    def delete(self, client):
        where, meant = self.drawn_filter()
        self.begin(meant)
        answer = client.batch.delete_objects(self.name, where, "verbose", all=self.random.choice([None, True]))
        if not answer["results"]["failed"]:
            self.end(dict.fromkeys(meant))
            self.begin(self.compare("deleted", meant, answer))

    def compare(self, verb, meant, answer):
        """Count the objects that a deletion has wrongly listed or left out, and return their uuids."""
        listed = {item["id"] for item in answer["results"]["objects"] or ()}
        others, missed = (listed - meant) & self.ledger.keys(), meant - listed
        patched = {uuid for uuid in others if self.ledger[uuid]["mark"]}
        self.merged += len(patched)
        self.wrong.update({f"objects wrongly {verb}": len(others - patched), f"matches not {verb}": len(missed)})
        for uuid in others:
            self.show(uuid, f"{verb} {self.ledger[uuid]} by {answer['match']['where']}")
        for uuid in missed:
            self.show(uuid, f"not {verb} by {answer['match']['where']}")
        return others | missed

    def show(self, uuid, difference):
        print(f"{self.name}: {difference}. {self.on_replicas(uuid)}")
        if uuid in self.ever_failed:
            print("  An earlier call for that object has failed, and its request may have landed late")

    def on_replicas(self, uuid):
        """Return the folder, mark and time of an object on each replica. Reads of one node repair nothing."""
        found = []
        with self.cluster.http() as http:
            for node, url in enumerate(self.cluster.urls):
                with suppress(httpx.HTTPError, KeyError, ValueError):
                    place = {"node_name": f"weaviate-{node}", "tenant": self.tenant}
                    item = http.get(f"{url}/v1/objects/{self.name}/{uuid}", params=place, timeout=2).json()
                    found.append(
                        (node, item["properties"]["folder"], item["properties"]["mark"], item["lastUpdateTimeUnix"])
                    )
        return found

    def compare_stored(self):
        with weaviate.Client(self.cluster.urls[0], weaviate.AuthApiKey(ROOT_KEY)) as client:
            objects = client.data_object.iterate(self.name, tenant=self.tenant, consistency_level="ALL")
            stored = {item["id"]: item["properties"] for item in objects}
        known = {*stored, *self.ledger} - self.unknown
        for uuid in known:
            if stored.get(uuid) != self.ledger.get(uuid):
                self.wrong["objects that differ at the end"] += 1
                self.show(uuid, f"{stored.get(uuid)} is stored instead of {self.ledger.get(uuid)}")


def set_up(cluster):
    deployment = Deployment(cluster, is_production=True)
    settings = {"vectorizer": "none", "properties": PROPERTIES, "replicationConfig": {"factor": 3}}
    deployment.create_classes(
        [{"class": name, "multiTenancyConfig": {"enabled": name in TENANTS}, **settings} for name in KEYS]
    )
    with deployment.operator() as client:
        for user, permissions in LIMITED.items():
            client.roles.create(user, permissions)
            client.users.assign_roles(user, user)
        for name, tenant in TENANTS.items():
            client.schema.add_class_tenants(name, [weaviate.Tenant(tenant)])
    time.sleep(2)


def restart_in_turn(cluster, random, rounds):
    for _ in range(rounds):
        for node in random.sample(NODES, len(NODES)):
            cluster.stop(node)
            time.sleep(5)
            cluster.start(node)
            cluster.wait_until_healthy()
            time.sleep(10)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("version")
    parser.add_argument("seed", type=int)
    parser.add_argument("--rounds", type=int, default=2)
    parser.add_argument("--plain", action="store_true")
    arguments = parser.parse_args()
    warnings.simplefilter("ignore")
    logging.disable()
    with tempfile.TemporaryDirectory() as folder, ThreeNodes(arguments.version, folder, settings=USERS) as cluster:
        set_up(cluster)
        writers = [Writer(cluster, name, arguments.seed, repairs=not arguments.plain) for name in KEYS]
        is_over, start = threading.Event(), time.monotonic()
        with ThreadPoolExecutor(len(writers)) as pool:
            running = [pool.submit(writer.run, is_over) for writer in writers]
            try:
                time.sleep(5)
                restart_in_turn(cluster, Random(arguments.seed), arguments.rounds)
            finally:
                is_over.set()
        print(f"{arguments.rounds * len(NODES)} restarts in {time.monotonic() - start:.0f} s")
        for writer, each in zip(writers, running, strict=True):
            each.result()
            writer.compare_stored()
            print(f"{writer.name}: {dict(writer.calls)}, {len(writer.ledger)} objects. Wrong: {dict(+writer.wrong)}")
            print(f"  {writer.merged} objects were wrongly reached after a patch")
    sys.exit(any(writer.wrong.total() for writer in writers if writer.name != "Patched"))


if __name__ == "__main__":
    main()
