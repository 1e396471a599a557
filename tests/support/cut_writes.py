"""Writes whose connection closes while the server works on them: on a real server, and imitated over local mode."""

import json
import re
import time
from contextlib import closing, contextmanager, suppress
from dataclasses import replace
from http.client import HTTPConnection
from random import Random
from unittest.mock import patch
from urllib.parse import parse_qs, urlsplit

import weaviate
from tests.support.definitions import prop, uid
from tests.support.stand_ins import DisguisedLocalMode, answer, disguised
from tests.support.web_servers import QuietHandler, WebServer, running
from weaviate._core.objects import vectors_of
from weaviate.connect.transport import connection_error
from weaviate.exceptions import WeaviateBaseError


def drawn_vectors(count, dimensions=64, seed=1):
    draw = Random(seed).random
    return [[draw() - 0.5 for _ in range(dimensions)] for _ in range(count)]


def is_batch(target):
    return "batch/objects" in target or "BatchObjects" in target


# On a real server


def long_text(number):
    """Return a text that takes the server long enough to store that a test can cut its request in time."""
    return " ".join(f"w{number}x{word}" for word in range(200))


def wait_until_stored(client, name, uuid, tenant=None):
    give_up = time.monotonic() + 120
    while not client.data_object.exists(uuid, class_name=name, tenant=tenant):
        assert time.monotonic() < give_up, f"{uuid} is not stored"


def cut_batch(url, objects, *, waits_for_all=True):
    """Send a batch, and close its connection when the server has begun to store it, as a killed program does.

    A single shard goes on to store all objects. In a cluster, the part for another node may be dropped.
    """
    name, tenant = objects[0]["class"], objects[0].get("tenant")
    with weaviate.Client(url) as client:
        with closing(HTTPConnection(urlsplit(url).netloc)) as link:
            body = json.dumps({"objects": objects})
            link.request("POST", "/v1/batch/objects", body, {"content-type": "application/json"})
            wait_until_stored(client, name, objects[0]["id"], tenant)
        for item in objects if waits_for_all else ():
            wait_until_stored(client, name, item["id"], tenant)


@contextmanager
def cutting_proxy(url, wait=None, status=None):
    """Yield a proxy, whose `requests` lists methods and paths. It cuts the first batch, as soon as `wait` returns.

    Its client then gets `status`, or by default a closed connection. Without `wait`, the proxy cuts nothing.
    """
    waits = [wait] if wait else []

    class Handler(QuietHandler):
        protocol_version = "HTTP/1.1"
        disable_nagle_algorithm = True

        def relay(self):
            proxy.requests.append((self.command, self.path))
            with closing(HTTPConnection(urlsplit(url).netloc)) as link:
                link.request(self.command, self.path, self.read_body(), dict(self.headers))
                if not (waits and is_batch(self.path)):
                    response = link.getresponse()
                    headers = [each for each in response.getheaders() if each[0].lower() == "content-type"]
                    self.answer(response.status, response.read(), *headers)
                    return
                waits.pop()()
            if status:
                self.answer(status, b"")
            self.close_connection = True

        do_GET = do_HEAD = do_POST = do_PUT = do_PATCH = do_DELETE = relay

    with running(WebServer(Handler)) as proxy:
        proxy.requests = []
        yield proxy


# Over local mode

NOTES = {"class": "Note", "vectorizer": "none", "properties": [prop("number", "int")]}
_UUID = r"[0-9a-f-]{36}"


def note_rows(count, start=0):
    vectors = drawn_vectors(start + count, 4)
    return [{"id": uid(number), "number": number, "vector": vectors[number]} for number in range(start, start + count)]


class DamagedIndex(DisguisedLocalMode):
    """A server with only GraphQL, whose vector searches miss objects as those of a real one do after a cut.

    * `gaps`: no search finds these uuids. `unlinked`: only a search with a filter does.
    * `hidden`: without a filter, only a search by its own vector finds each of these uuids.
    * `unlisted`: no filter finds these uuids, as after a crash of the server.
    * `isolated`: the uuids that a search finds if it starts near one of them, or near one of `near_isolated`. The first
      is the node that has begun this isolated component. While it is there, an object of either kind that gets a new
      vector joins it.
    * `queue`: a function that returns the number of queued vectors. Each request for the shards calls it.
    * `fault`: a function that may return a response in place of the server's, or raise.
    * `reindexed`: the uuid of each stored object that a batch has given another vector.
    """

    def __init__(self, definition=NOTES, **options):
        super().__init__(**options)
        self.gaps, self.unlinked, self.near_isolated, self.isolated = set(), set(), set(), []
        self.hidden, self.unlisted = set(), set()
        self.queue = lambda: 0
        self._queue_length = 0
        self.fault = lambda _: None
        self.heals = True
        self.reindexed = []
        self._cuts = []
        self.near = weaviate.Client(":memory:", transport=self.local)
        if definition:
            self.near.schema.create_class(definition)

    def fill(self, rows, name="Note", tenant=None):
        """Store rows with one request, so that they have the same update time."""
        time.sleep(0.002)
        with self._one_update_time(), self.near.batch(batch_size=len(rows), dynamic=False) as batch:
            for row in rows:
                batch.add_data_object({"number": row["number"]}, name, row["id"], row["vector"], tenant=tenant)

    def _one_update_time(self):
        store = self.local.server.store  # it would read its clock for each object
        return patch.object(store, "now", return_value=store.now())

    def cut_next_batch(self, lost, name="Note", error="ConnectionError"):
        """Store the next batch for a class, leave the uuids `lost` out of the index, and close the connection."""
        self._cuts.append((name, lost, error))

    def patched(self):
        """Return the uuid of each patch of a vector or a place."""
        return [re.search(_UUID, each.target)[0] for each in self.requests if _is_repair(each)]

    def batches(self):
        """Return the objects of each batch request."""
        posts = [
            each for each in self.requests if each.method == "POST" and each.target.startswith("/v1/batch/objects")
        ]
        return [json.loads(each.content)["objects"] for each in posts]

    def dry_runs(self):
        """Return the class, the tenant and the listed uuids of each batch delete, which must be a dry run."""
        found = []
        for each in self.requests:
            if each.method == "DELETE" and is_batch(each.target):
                body = json.loads(each.content)
                assert body["dryRun"]
                (tenant,) = parse_qs(urlsplit(each.target).query).get("tenant", [None])
                found.append((body["match"]["class"], tenant, body["match"]["where"].get("valueTextArray", [])))
        return found

    def flushes(self):
        """Return the class and the tenant of each dry run that names objects. No other reaches a shard."""
        return [(name, tenant) for name, tenant, uuids in self.dry_runs() if uuids]

    def searches(self):
        return [each for each in self.requests if re.search(b"near(Vector|Object)", each.content or b"")]

    def script(self, request, send):
        if "grpc-web" in request.target:
            return disguised(answer(404))
        return disguised(self.fault(request) or self._respond(request, send))

    def _respond(self, request, send):
        text = (request.content or b"").decode()
        for uuid in self.unlisted if request.target == "/v1/graphql" and "nearObject" not in text else ():
            text = text.replace(uuid, uid(10**7)).replace(uuid.replace("-", ""), uid(10**7))
            request = replace(request, content=text.encode())
        if request.target == "/v1/graphql" and "Aggregate" in text and "nearVector" in text:
            for uuid in self.gaps:
                text = text.replace(uuid, uid(10**7))
            return send(replace(request, content=text.encode()))
        if request.target == "/v1/graphql" and re.search("near(Vector|Object)|WithinGeoRange", text):
            return self._search(request, send, json.loads(text)["query"])
        if is_batch(request.target) and request.method == "POST":
            return self._store_batch(request, send, json.loads(text)["objects"])
        response = send(request)
        if _is_repair(request) and self.heals:
            self._index_again(re.search(_UUID, request.target)[0])
        if request.method == "GET" and response.status_code == 200:
            return self._with_queue(request, response)
        return response

    def _store_batch(self, request, send, objects):
        """Give all objects one update time, as a server does. Only those with a new vector are indexed again."""
        before = [self._stored_vectors(item) for item in objects]
        with self._one_update_time():
            response = send(request)
        changed = [
            item["id"] for item, old in zip(objects, before, strict=True) if old and old != self._stored_vectors(item)
        ]
        self.reindexed += changed
        if self.heals:
            for uuid in sorted(changed, key=lambda uuid: [uuid] != self.isolated[:1]):  # the old nodes go first
                self._index_again(uuid)
        if self._cuts and self._cuts[0][0] in {item["class"] for item in objects}:
            _, lost, error = self._cuts.pop(0)
            self.gaps.update(lost)
            raise connection_error("the connection was closed", error)
        return response

    def _stored_vectors(self, item):
        if "id" not in item:
            return None
        with suppress(WeaviateBaseError):
            read = self.near.data_object.get_by_id
            return vectors_of(
                read(item["id"], class_name=item["class"], with_vector=True, tenant=item.get("tenant")) or {}
            )
        return None

    def _with_queue(self, request, response):
        """The list of shards shows only that there is a queue. The status of the nodes has its length."""
        if "/shards" in request.target:
            self._queue_length = self.queue()
            busy = {"status": "INDEXING"} if self._queue_length else {}
            on_node = {"per_node_status": {"node1": "INDEXING"}} if busy else {}
            return answer(200, [shard | busy | on_node for shard in response.json()])
        if request.target.startswith("/v1/nodes/") and self._queue_length:
            (node,) = response.json()["nodes"]
            busy = {"vectorIndexingStatus": "INDEXING", "vectorQueueLength": self._queue_length}
            return answer(200, {"nodes": [node | {"shards": [shard | busy for shard in node.get("shards") or ()]}]})
        return response

    def _index_again(self, uuid):
        self.gaps.discard(uuid)
        self.unlinked.discard(uuid)
        self.hidden.discard(uuid)
        self.unlisted.discard(uuid)
        if self.isolated[:1] == [uuid]:  # no search reaches the others any more
            self.unlinked.update(self.isolated[1:])
            self.isolated = []
        elif self.isolated and uuid in self.near_isolated and uuid not in self.isolated:
            self.isolated.append(uuid)

    def _search(self, request, send, query):
        limit = int(re.search(r"limit: ?(\d+)", query)[1])
        unlimited = json.dumps({"query": re.sub(r"limit: ?\d+", "limit: 10000", query)})
        response = send(replace(request, content=unlimited.encode()))
        body = response.json()
        if body.get("errors"):
            return response
        ((name, rows),) = body["data"]["Get"].items()
        origin = re.search(f'nearObject: ?{{ ?id: ?"({_UUID})', query)
        ends_isolated = bool(origin and self.isolated) and (
            origin[1] in self.near_isolated or origin[1] in self.isolated
        )

        def is_found(uuid):
            if "where" in query or uuid in self.gaps:
                return uuid not in self.gaps
            if uuid in self.hidden:
                return bool(origin) and origin[1] == uuid
            return uuid not in self.unlinked and (uuid in self.isolated) == ends_isolated

        return answer(
            200, {"data": {"Get": {name: [row for row in rows if is_found(row["_additional"]["id"])][:limit]}}}
        )


def _is_repair(request):
    return request.method == "PATCH" and bool(re.search(b'"(vectors?|longitude)":', request.content))


def refusing(method, part, status=403):
    """Return a fault of `DamagedIndex` for the requests whose target or body has this text."""

    def fault(request):
        matches = request.method == method and part.encode() in request.target.encode() + (request.content or b"")
        return answer(status, {"error": [{"message": "refused"}]}) if matches else None

    return fault


def skip_waits(monkeypatch):
    """Let a check confirm its gaps at once."""
    monkeypatch.setattr("weaviate._gaps.index_gaps._QUIET_SECONDS", 0.0)
    monkeypatch.setattr("weaviate._gaps.index_gaps._POLL_SECONDS", 0.0)
    monkeypatch.setattr("weaviate._gaps.index_queue._POLL_SECONDS", 0.0)


def crash_after_first_batch(server, lost, name="Note", wait=None):
    """Let a `DamagedIndex` be unavailable for one request after it has stored an object of `lost`, and come back without them.

    With `wait`, no request fails. That function lets the time of the restart pass.
    """

    def fault(_):
        if server.near.schema.exists(name) and server.near.data_object.exists(lost[0], class_name=name):
            server.fault = lambda _: None
            server.gaps.update(lost)
            return wait() if wait else answer(503)
        return None

    server.fault = fault
