"""A cluster of three real servers on loopback, whose nodes can be killed and started again."""

import os
import socket
import subprocess
import tempfile
import time
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import NamedTuple

import httpx

from tests.support import servers
from tests.support.providers import ALLOWED_HOSTS
from weaviate.embedded.ports import free_ports, renew_reservation

NODES = range(3)
ROOT_KEY, APPLICATION_KEY = "root-key", "application-key"
WITH_ROLES = servers.with_roles({"root": ROOT_KEY, "application": APPLICATION_KEY})
"""The settings for two users. The user "application" has no role yet."""


class Ports(NamedTuple):
    """The ports of a node. It also listens on the ports that follow `gossip` and `raft`."""

    http: int
    grpc: int
    profiling: int
    gossip: int
    raft: int

    @classmethod
    def fixed(cls, node, offset):
        single, pair = offset + node, offset + 2 * node
        return cls(8090 + single, 50251 + single, 6260 + single, 7900 + pair, 8500 + pair)

    @classmethod
    def free(cls):
        return cls(*free_ports(3), gossip=free_ports(2)[0], raft=free_ports(2)[0])

    def reserve(self):
        """Keep the ports for a minute from programs and connections that ask for any free one."""
        for port in (*self, self.gossip + 1, self.raft + 1):
            renew_reservation(port)


class ThreeNodes:
    """Runs while its `with` block does. Clusters with different `offset`s, in tens, can run at the same time.

    Tests pass `offset=None`, which takes free ports. Those of a node that is down stay reserved for a minute.
    """

    def __init__(self, version, folder, offset=0, settings=None):
        pattern = f"weaviate-v{servers.release_for(version)}-*"
        self.binary = next(path for path in Path(servers.DEFAULT_BINARY_PATH).glob(pattern) if os.access(path, os.X_OK))
        self.folder, self.processes = Path(folder), {}
        self.ports = [Ports.free() if offset is None else Ports.fixed(node, offset) for node in NODES]
        self.settings = settings or {}
        self.root_key = ROOT_KEY if ROOT_KEY in self.settings.get("AUTHENTICATION_APIKEY_ALLOWED_KEYS", "") else None
        self.urls = [f"http://127.0.0.1:{ports.http}" for ports in self.ports]

    def __enter__(self):
        try:
            for node in NODES:
                self.start(node)
                time.sleep(3)
                self.wait_for_gossip(node)
            self.wait_until_healthy()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        for node in self.processes:
            self.kill(node)

    def start(self, node):
        ports, neighbor = self.ports[node], self.ports[0 if node else 1]
        ports.reserve()
        settings = {
            "API_BASED_MODULES_DISABLED": "true",
            "AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED": "true",
            "CLUSTER_ADVERTISE_ADDR": "127.0.0.1",
            "CLUSTER_ADVERTISE_PORT": ports.gossip,
            "CLUSTER_DATA_BIND_PORT": ports.gossip + 1,
            "CLUSTER_GOSSIP_BIND_PORT": ports.gossip,
            "CLUSTER_HOSTNAME": f"weaviate-{node}",
            "CLUSTER_IN_LOCALHOST": "true",
            "CLUSTER_JOIN": f"localhost:{neighbor.gossip}" if self.processes else "",
            "DISABLE_GRAPHQL": "false",
            "DISABLE_TELEMETRY": "true",
            "GO_PROFILING_PORT": ports.profiling,
            "GRPC_PORT": ports.grpc,
            "LOG_LEVEL": "warning",
            "PERSISTENCE_DATA_PATH": self.folder / str(node),
            "RAFT_BOOTSTRAP_EXPECT": 3,
            "RAFT_INTERNAL_RPC_PORT": ports.raft + 1,
            "RAFT_JOIN": ",".join(f"weaviate-{each}:{self.ports[each].raft}" for each in NODES),
            "RAFT_PORT": ports.raft,
            **ALLOWED_HOSTS,
            **self.settings,
        }
        command = [self.binary, "--scheme", "http", "--host", "127.0.0.1", "--port", str(ports.http)]
        with (self.folder / f"{node}.log").open("ab") as log:
            env = {name: str(value) for name, value in settings.items()}
            self.processes[node] = subprocess.Popen(command, env=env, stdout=log, stderr=log)

    def wait_for_gossip(self, node):
        """Wait until other nodes can join this one. On 1.30, a node exits if it tries that too early."""
        for _ in range(600):
            self.check_running()
            with suppress(OSError), socket.create_connection(("127.0.0.1", self.ports[node].gossip), timeout=1):
                return
            time.sleep(0.1)

    def kill(self, node):
        self.processes[node].kill()
        self.processes[node].wait()
        self.ports[node].reserve()

    def stop(self, node):
        self.processes[node].terminate()
        self.processes[node].wait()
        self.ports[node].reserve()

    def http(self):
        """Return a plain HTTP client that may do everything."""
        headers = {"authorization": f"Bearer {self.root_key}"} if self.root_key else {}
        return httpx.Client(trust_env=False, timeout=60, headers=headers)

    def check_running(self):
        for node, process in self.processes.items():
            if process.poll() is not None:
                log = (self.folder / f"{node}.log").read_text(errors="replace")
                start = max(log.rfind("panic:"), log.rfind("fatal error:"), 0) or -2000
                raise RuntimeError(f"node {node} has ended with status {process.returncode}:\n{log[start:][:2000]}")

    def wait_for_leader(self, nodes):
        """Wait until these nodes can read the schema again, which needs a new leader if the old one has left."""
        with self.http() as http:
            for _ in range(60):
                with suppress(httpx.TimeoutException):  # a request for the old leader may never get a response
                    if all(http.get(f"{self.urls[node]}/v1/schema", timeout=2).is_success for node in nodes):
                        return
                time.sleep(0.5)
        raise TimeoutError(f"the cluster has no leader: see the logs in {self.folder}")

    def wait_until_healthy(self):
        with self.http() as http:
            for _ in range(360):
                with suppress(httpx.HTTPError):
                    for url in self.urls:
                        http.get(f"{url}/v1/.well-known/ready").raise_for_status()
                    views = [http.get(f"{url}/v1/nodes").raise_for_status().json()["nodes"] for url in self.urls]
                    if [node["status"] for view in views for node in view] == ["HEALTHY"] * 9:
                        return
                self.check_running()
                time.sleep(0.5)
        raise TimeoutError(f"the cluster is not healthy: see the logs in {self.folder}")


@contextmanager
def server_or_cluster(version, settings, *, three_nodes):
    """Run a server or a cluster, and yield its URL."""
    if three_nodes:
        with tempfile.TemporaryDirectory() as folder, ThreeNodes(version, folder, settings=settings) as cluster:
            yield cluster.urls[1]
    else:
        with servers.temporary(version, settings) as server:
            yield server.url
