"""`calls_with_node_down --unreplicated`: a node leaves in the middle of jobs on classes without replicas.

One outage meets all jobs. Each job talks to the cluster through a proxy, which holds it before a drawn request. When all
jobs are there, a drawn node is shut down, killed or frozen. Each job goes on at once, or at a drawn time before the
node is back.
"""

import signal
import tempfile
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, nullcontext, suppress
from http.client import HTTPConnection
from pathlib import Path
from random import Random

import weaviate
from tests.programs.three_nodes import NODES, ThreeNodes
from tests.programs.unreplicated_jobs import SETTINGS, RayRead, ReportedFailureError
from tests.support import ray_cluster
from tests.support.web_servers import QuietHandler, WebServer, running
from weaviate.exceptions import WeaviateBaseError

FAULTS = ("stop", "kill", "freeze")

SECONDS_AWAY = 10
"""The cluster notices a killed node after about five seconds. Only then does it leave out that node's shards."""

DOWNLOAD_SECONDS = 0.4
"""The time that a page takes during an outage, as a large one does. A node that has thawed can rejoin meanwhile."""

OUTCOMES = WHOLE, LOUD, SILENT = "whole", "failed loudly", "silent part"


class Forwarder(QuietHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def handle(self):
        with suppress(ConnectionError):  # the client has given up
            super().handle()

    def forward(self):
        body = self.read_body()
        self.server.job.note_request(self.command, self.path)
        self.server.hold(self.path)
        with closing(HTTPConnection("127.0.0.1", self.server.target)) as node:
            node.request(self.command, self.path, body, dict(self.headers))
            response = node.getresponse()
            own = {"content-length", "date", "transfer-encoding"}
            headers = [(name, value) for name, value in response.getheaders() if name.lower() not in own]
            self.server.delay_page(self.path)
            self.answer(response.status, response.read(), *headers)

    do_DELETE = do_GET = do_HEAD = do_PATCH = do_POST = do_PUT = forward


class HeldRun(WebServer):
    """One run of a job, and its proxy to the port `target`. It holds the requests from the step `moment` on.

    Each request is a step, but a series of requests for single objects counts as one. Otherwise, most moments would lie
    in such a series.
    """

    def __init__(self, job, target, moment=None):
        super().__init__(Forwarder)
        self.job, self.target, self.moment = job, target, moment
        self.steps = 0
        self.result = self.error = None
        self.is_held_or_over = threading.Event()
        self.may_go_on = threading.Event()
        self.node_is_back = threading.Event()
        self._was_single = False
        self._lock = threading.Lock()

    @property
    def has_reached_moment(self):
        return self.moment is not None and self.steps >= self.moment

    def hold(self, path):
        if path.startswith(("/v1/.well-known/", "/v1/meta")) or not self.job.has_begun():
            return
        with self._lock:
            is_single = path.startswith("/v1/objects/")
            if not (is_single and self._was_single):
                self.steps += 1
            self._was_single = is_single
        if self.has_reached_moment:
            self.is_held_or_over.set()
            self.may_go_on.wait()
            if self.steps > self.moment and self.job.waits_for_return(path):
                self.node_is_back.wait()

    def delay_page(self, path):
        is_page = path.startswith(("/v1/objects?", "/v1/graphql")) or path.endswith("/Search")
        if is_page and self.has_reached_moment and not self.node_is_back.is_set():
            time.sleep(DOWNLOAD_SECONDS)

    def run(self):
        try:
            with running(self), weaviate.Client(self.url) as client:
                self.result = self.job.run(client, self.url)
        except (ReportedFailureError, WeaviateBaseError) as error:
            self.error = error
        finally:
            self.is_held_or_over.set()

    def outcome(self):
        """Return one of `OUTCOMES`, and the details."""
        if self.error:
            self.job.recover()
        if destroyed := self.job.destroyed():
            return SILENT, f"{destroyed} of {self.job.size} objects are lost"
        if unfound := self.job.missed_by_search():
            return SILENT, f"vector searches miss {len(unfound)} of {self.job.size} objects"
        if self.error:
            return LOUD, " ".join(str(self.error).split())[:200]
        if missed := self.job.missed(self.result):
            return SILENT, f"{missed} of {self.job.size} objects are wrong"
        return WHOLE, ""


def count_steps(cluster, job):
    """Run a job without an outage, and return the number of its steps."""
    job.prepare()
    run = HeldRun(job, cluster.ports[0].http)
    run.run()
    assert run.outcome()[0] == WHOLE, (job.name, run.outcome())
    return run.steps


@contextmanager
def node_away(cluster, node, fault):
    """Take a node away by one of `FAULTS`, until the end of the block."""
    if fault == "freeze":
        cluster.processes[node].send_signal(signal.SIGSTOP)
    elif fault == "kill":
        cluster.kill(node)
    else:
        cluster.stop(node)
    yield
    if fault == "freeze":
        cluster.processes[node].send_signal(signal.SIGCONT)
    else:
        cluster.start(node)


def run_with_outage(cluster, node, fault, delays):
    """Let the runs reach their moments, and take a node away. `delays` has the seconds after which each run goes on."""
    with ThreadPoolExecutor(len(delays)) as pool:
        futures = [pool.submit(run.run) for run in delays]
        try:
            for run in delays:
                run.is_held_or_over.wait()
            for run, delay in delays.items():
                threading.Timer(delay, run.may_go_on.set).start()
            back_at = time.monotonic() + SECONDS_AWAY
            with node_away(cluster, node, fault):
                time.sleep(max(0, back_at - time.monotonic()))
            cluster.wait_until_healthy()
        finally:
            for run in delays:
                run.may_go_on.set()
                run.node_is_back.set()
    for future in futures:
        future.result()
    cluster.wait_for_leader(NODES)


def check_outage(cluster, steps, fault, seed):
    """Print what one outage does to the jobs, and return the outcome of each job that it has met."""
    random = Random(seed)
    lost, asked = random.sample(NODES, 2)
    print(f"seed {seed}: {fault} node {lost}, jobs ask node {asked}", flush=True)
    delays = {}
    for job, count in steps.items():
        job.prepare()
        run = HeldRun(job, cluster.ports[asked].http, moment=random.randint(1, count))
        delays[run] = random.uniform(0, 0.2 if random.random() < 0.25 else SECONDS_AWAY - 1)
    run_with_outage(cluster, lost, fault, delays)
    outcomes = {}
    for run, delay in delays.items():
        outcome, details = run.outcome()
        if run.has_reached_moment:
            outcomes[run.job] = outcome
            moment = f"step {run.moment:2} of {steps[run.job]:2}, {delay:.1f} s later"
            print(f"  {run.job.name:18} {moment}: {outcome} {details}", flush=True)
        else:  # it has needed fewer steps this time
            assert outcome == WHOLE, (run.job.name, details)
    return outcomes


def check_outages(version, kinds, faults, outages, seed):
    """Let each kind of job meet this number of outages, and return how often a job reported success for a part."""
    with (
        tempfile.TemporaryDirectory() as folder,
        ray_cluster.running() if RayRead in kinds else nullcontext(),
        ThreeNodes(version, folder, settings=SETTINGS) as cluster,
        weaviate.Client(cluster.urls[0]) as client,
    ):
        jobs = [kind(client, Path(folder)) for kind in kinds]
        for job in jobs:
            job.create()
        steps = {job: count_steps(cluster, job) for job in jobs}
        counts = {job: Counter() for job in jobs}
        while unfinished := {job: steps[job] for job in jobs if counts[job].total() < outages}:
            fault = faults[seed % len(faults)]
            for job, outcome in check_outage(cluster, unfinished, fault, seed).items():
                counts[job][outcome] += 1
            seed += 1
    for job, count in counts.items():
        print(f"{job.name:18}", ", ".join(f"{count[outcome]:2} {outcome}" for outcome in OUTCOMES))
    return sum(count[SILENT] for count in counts.values())
