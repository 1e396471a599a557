"""A stand-in for one node of a cluster: local mode behind a network, with the faults of some conditions.

The statuses and texts are those of three nodes of Weaviate 1.39 with roles.
"""

import json
import re
from collections import Counter
from dataclasses import dataclass
from typing import NamedTuple
from urllib.parse import parse_qsl
from uuid import UUID

from tests.support.stand_ins import answer
from weaviate.connect import Response
from weaviate.connect.protobuf import decode, encode
from weaviate.exceptions import WeaviateConnectionError
from weaviate.local import LocalTransport

CLASS, ALIAS, TENANT = "Note", "Memo", "anna"
ONE, TWO, NEW = (str(UUID(int=number)) for number in (1, 2, 3))

FAULTS = {
    "tenant": "the class has tenants",
    "inactive": "the tenant is not active",
    "role": "the key may not read the class or its alias",
    "app": "the key may read classes, and do anything with objects",
    "viewer": "the key may read classes and objects",
    "own": "the key may read one class, and do anything with the objects of one tenant",
    "429": "the provider refuses three times",
    "503": "a proxy refuses the first request of each kind, so the look-ups and also the write",
    "restart": "twenty connections are refused, from the call's last request on",
    "starting": "the node has not loaded its classes and aliases, until it gets some request for the sixth time",
    "stale": "the node has missed two writes: it lacks the first object, and has a draft of the second",
    "down": "one of the other two nodes is down",
    "election": "the leader has stopped, so the first three requests that need it fail",
}
RATE_LIMIT = "connection to Cohere failed with status: 429 error: too many requests"


def embedding(title):
    return [1.0, float(title.lower().count("tides"))]


class Stored(NamedTuple):
    """An object. `vector` is None if it is the embedding of the title."""

    title: str
    links: tuple[str, ...] = ()
    vector: list[float] | None = None


BEFORE = {ONE: Stored("Tides", (TWO,)), TWO: Stored("Waves")}
DRAFT = "Draft"


@dataclass
class Asked:
    """A request. Its `kind` is the method of a message, or such as "GET /objects/{className}/{id}"."""

    kind: str
    path: str
    body: dict
    level: str | None
    is_from_leader: bool

    @classmethod
    def of(cls, request):
        path, _, query = request.target.removeprefix("/v1").partition("?")
        if path.startswith("/grpc-web/"):
            kind = path.rpartition("/")[2]
            body = decode(f"{kind}Request", request.content)
            level = re.search("ONE|QUORUM|ALL", body.get("consistencyLevel") or "")
            return cls(kind, path, body, level and level[0], is_from_leader=False)
        body = json.loads(request.content or "{}")
        body = body if isinstance(body, dict) else {"references": body}
        in_text = re.search(r"consistencyLevel: *(\w+)", body.get("query", ""))
        level = in_text[1] if in_text else dict(parse_qsl(query)).get("consistency_level")
        kind = f"{request.method} {request.template.removeprefix('/v1')}"
        return cls(kind, path, body, level, is_from_leader=("consistency", "false") not in request.headers)

    def is_one_of(self, kinds):
        return re.fullmatch(kinds, self.kind) is not None

    @property
    def needs_leader(self):
        """True for some of the requests that a node can't answer alone: those that jobs send."""
        if self.is_one_of("GET /(schema|aliases).*"):
            return self.is_from_leader
        return self.is_one_of("BatchObjects|(POST|DELETE) /batch/objects|PATCH .*")

    @property
    def needs_all_replicas(self):
        """True for a count of all objects. With any other argument than a tenant, a node counts on one replica."""
        if self.kind == "POST /graphql":
            return re.search(r"Aggregate\W+\w+(\(tenant: *\S+\))?\s*{\s*meta", self.body["query"]) is not None
        given = {name for name, value in self.body.items() if value}
        return self.kind == "Aggregate" and given <= {"collection", "objectsCount", "tenant"}

    @property
    def is_write(self):
        return self.is_one_of(WRITES) and not self.body.get("dryRun")


ONE_OBJECT = r"(GET|HEAD) /objects/.+"
LIST, QUERY = "GET /objects", "Search|POST /graphql"
DELETION = "BatchDelete|DELETE /batch/objects"
WRITES = r"Batch\w+|(POST|PUT|PATCH|DELETE) /(objects|batch)(?!/validate).*"
NODES, READY = "GET /nodes.*", "GET /.well-known/ready"


class Node(LocalTransport):
    """The node that a client talks to. Its local server has what the majority of the replicas have."""

    only_forwards = True

    def __init__(self, conditions, *, has_replicas, restarts_at):
        super().__init__(vectorizer=self._embed)
        self.tenant = TENANT if conditions & {"tenant", "inactive", "own"} else None
        self.asked, self.embeddings = [], 0
        self._has_replicas, self._restarts_at = has_replicas, restarts_at
        self._conditions, self._refused = set(), set()
        self._majority = Replica(self.server, self.tenant, BEFORE)
        self._stale = None
        if "stale" in conditions:
            server = LocalTransport(vectorizer=lambda texts: list(map(embedding, texts))).server
            self._stale = Replica(server, self.tenant, {TWO: Stored(DRAFT)})
        if "inactive" in conditions:
            self._majority.set_status("COLD")

    def begin(self, conditions):
        """Let the faults begin, after a client has connected."""
        self._conditions, self.asked, self.embeddings = conditions, [], 0

    def objects(self):
        """End the faults, and return what the majority has."""
        if "inactive" in self._conditions:
            self._majority.set_status("HOT")
        self._conditions = set()
        return self._majority.objects()

    def _embed(self, texts):
        self.embeddings += 1
        if "429" in self._conditions and self.embeddings <= 3:
            raise RuntimeError(RATE_LIMIT)
        return list(map(embedding, texts))

    def send(self, request, deadline):
        asked = Asked.of(request)
        self.asked.append(asked)
        if refusal := self._outage(asked) or forbidden(asked, self._conditions):
            return refusal
        if self._is_starting and (early := while_starting(asked)):
            return early
        if self._stale:
            response = self._with_stale_replica(asked, request)
        else:
            response = super().send(request, deadline)
        return self._of_three_nodes(asked, response) if self._has_replicas else response

    def close(self):
        """Stay open, so that the objects can be read afterwards."""

    @property
    def _is_starting(self):
        """Only a call that waits sees the end, however many other requests it makes."""
        repeats = Counter((each.kind, each.path, each.is_from_leader) for each in self.asked)
        return "starting" in self._conditions and max(repeats.values()) < 6

    def _outage(self, asked):
        if "restart" in self._conditions and 0 <= len(self.asked) - self._restarts_at < 20:
            refused = WeaviateConnectionError("connection refused")
            refused.sent = False
            raise refused
        if "503" in self._conditions and asked.kind != READY and (asked.kind, asked.is_write) not in self._refused:
            self._refused.add((asked.kind, asked.is_write))
            return answer(503)
        if "election" in self._conditions and asked.needs_leader and sum(a.needs_leader for a in self.asked) <= 3:
            return without_leader(asked)
        # A dry run leaves out a node that is down. Other requests at ALL fail until the cluster has noticed it.
        if "down" in self._conditions and asked.level == "ALL" and not asked.body.get("dryRun"):
            return error(asked, 500, 'cannot achieve consistency level "ALL"')
        return None

    def _with_stale_replica(self, asked, request):
        """Answer lists and queries from the stale replica, at any level. Other requests have QUORUM by default."""
        if asked.is_one_of(f"{LIST}|{QUERY}") or (asked.level == "ONE" and not asked.is_write):
            response = self._stale.send(request)
            if asked.is_one_of(QUERY) and asked.level in {"QUORUM", "ALL"}:  # repairs only what it has listed
                self._repair(uuid for uuid in self._stale.objects() if uuid.encode() in response.content)
            return response
        before = self._majority.objects()
        response = self._majority.send(request)
        after = self._majority.objects()
        self._repair(uuid for uuid in before | after if before.get(uuid) != after.get(uuid))
        if asked.is_one_of(ONE_OBJECT):
            self._repair([asked.path.rpartition("/")[2]])
        return response

    def _repair(self, uuids):
        newest = self._majority.objects()
        for uuid in list(uuids):
            # Local mode refuses a reference to an object that it lacks, and no call reads references from a list.
            self._stale.put(uuid, newest[uuid]._replace(links=()) if uuid in newest else None)

    def _of_three_nodes(self, asked, response):
        if response.status_code == 200 and asked.kind == "GET /schema/{className}":
            definition = response.json()
            return answer(200, definition | {"replicationConfig": definition["replicationConfig"] | {"factor": 3}})
        if response.status_code == 200 and asked.is_one_of(NODES):
            (node,) = response.json()["nodes"]
            last = {"status": "UNAVAILABLE", "shards": None} if "down" in self._conditions else {}
            return answer(200, {"nodes": [node, node | {"name": "node2"}, node | {"name": "node3"} | last]})
        return response


class AsyncNode:
    only_forwards = True

    def __init__(self, node):
        self._node = node

    async def send(self, request, deadline):
        return self._node.send(request, deadline)

    async def close(self):
        pass


class Replica:
    """A local server with the class, its alias and some objects. It is written and read without the client."""

    def __init__(self, server, tenant, objects):
        self._server, self._tenant = server, tenant
        kinds = {"title": "text", "number": "int", "next": CLASS}
        properties = [{"name": name, "dataType": [kind]} for name, kind in kinds.items()]
        settings = {"vectorizer": "text2vec-cohere", "multiTenancyConfig": {"enabled": bool(tenant)}}
        self._ask("POST", "/schema", {"class": CLASS, "properties": properties, **settings})
        self._ask("POST", "/aliases", {"alias": ALIAS, "class": CLASS})
        if tenant:
            self._ask("POST", f"/schema/{CLASS}/tenants", [{"name": tenant}])
        for uuid, stored in reversed(objects.items()):  # the first refers to the second
            self.put(uuid, stored)

    def send(self, request):
        return self._server.answer(
            request.method, request.target, request.content, dict(request.headers).get("content-type", "")
        )

    def set_status(self, status):
        self._ask("PUT", f"/schema/{CLASS}/tenants", [{"name": self._tenant, "activityStatus": status}])

    def put(self, uuid, stored):
        if stored is None:
            self._ask("DELETE", f"/objects/{CLASS}/{uuid}?tenant={self._tenant or ''}")
            return
        links = [{"beacon": f"weaviate://localhost/{CLASS}/{target}"} for target in stored.links]
        properties = {"title": stored.title, "number": UUID(uuid).int} | ({"next": links} if links else {})
        item = {"class": CLASS, "id": uuid, "tenant": self._tenant, "properties": properties}
        self._ask("POST", "/batch/objects", {"objects": [item | {"vector": stored.vector or embedding(stored.title)}]})

    def objects(self):
        found = {}
        for each in self._ask("GET", f"/objects?class={CLASS}&include=vector&tenant={self._tenant or ''}")["objects"]:
            title, links = each["properties"]["title"], each["properties"].get("next") or ()
            vector = None if each["vector"] == embedding(title) else each["vector"]
            found[each["id"]] = Stored(title, tuple(link["beacon"][-36:] for link in links), vector)
        return found

    def _ask(self, method, path, body=None):
        response = self._server.answer(method, f"/v1{path}", None if body is None else json.dumps(body).encode())
        assert response.status_code < 300, response.text
        assert '"errors"' not in response.text, response.text
        return response.json() if response.content else None


def error(asked, status, message):
    if not asked.path.startswith("/grpc-web/"):
        return answer(status, {"error": [{"message": message}]})
    if status == 403:
        return answer(403, {"code": "permission_denied", "message": message})
    return answer(500, {"code": "unknown", "message": message})


def item_errors(asked, message):
    """Return the response to a batch in which each item has failed."""
    items = asked.body.get("objects") or asked.body["references"]
    if asked.path.startswith("/grpc-web/"):
        reply = encode(f"{asked.kind}Reply", {"errors": [{"index": n, "error": message} for n in range(len(items))]})
        return Response(200, {"content-type": "application/proto"}, reply)
    result = {"errors": {"error": [{"message": message}]}, "status": "FAILED"}
    return answer(200, [item | {"result": result} for item in items])


NO_LEADER = "failed to execute query: rpc error: code = Canceled desc = grpc: the client connection is closing"


def without_leader(asked):
    """Return the response to a request that was waiting for the old leader when the cluster chose a new one."""
    if asked.kind == "BatchObjects":
        return item_errors(asked, NO_LEADER)
    if asked.kind == "DELETE /batch/objects":
        return error(asked, 422, f"validate: failed to get class: {CLASS}: {NO_LEADER}")
    if asked.is_one_of("PATCH .*"):
        return error(asked, 422, f"msg:{NO_LEADER} code:400 err:invalid object: {NO_LEADER}")
    return error(asked, 500, NO_LEADER)


# Keys

_LACKS_AS_APPLICATION = {
    NODES: "read_nodes [[Domain: nodes, Verbosity: verbose]]",
    r"GET /schema/.*/(shards|tenants/.+)": "read_tenants [[Domain: tenants, Collection: Note, Tenant: *]]",
}
_ALL_OBJECTS = "[[Domain: data, Collection: Note, Tenant: *, Object: *]]"
_LACKS = {
    "role": {"GET /(schema|aliases).*": "read_collections [[Domain: collections, Collection: Note]]"},
    "app": _LACKS_AS_APPLICATION,
    "viewer": _LACKS_AS_APPLICATION | {DELETION: f"delete_data {_ALL_OBJECTS}", WRITES: f"update_data {_ALL_OBJECTS}"},
    # These two requests check the permission for all tenants, whichever they name. Their messages don't.
    "own": _LACKS_AS_APPLICATION | {f"{LIST}|DELETE /batch/objects": f"read_data {_ALL_OBJECTS}"},
}
_FORBIDDEN = "rbac: authorization, forbidden action: user 'application' has insufficient permissions to "


def forbidden(asked, conditions):
    """Return the response to a request for which the key lacks a permission, or None."""
    (key,) = conditions & _LACKS.keys() or [None]
    if key is None:
        return None
    for kinds, permission in _LACKS[key].items():
        if asked.is_one_of(kinds):
            refusal = _FORBIDDEN + permission
            return item_errors(asked, refusal) if asked.kind == "BatchObjects" else error(asked, 403, refusal)
    if asked.path == "/aliases":
        return answer(200, {"aliases": []})
    if asked.path == f"/aliases/{ALIAS}":
        return error(asked, 403, f"{_FORBIDDEN}read_aliases [[Domain: aliases, Collection: Note, Alias: Memo]]")
    if key == "own" and asked.kind == "POST /graphql":
        return error(asked, 403, f"due to GraphQL introspection, this role needs more: {_FORBIDDEN}read_collections")
    return None


# A node that is starting

_NO_INDEX = "could not find index for class Note. It might have been deleted in the meantime"
_ALIAS_EXISTS = "auto-schema: create collection: rpc error: code = Internal desc = alias name Memo already exists"
_EARLY_ERRORS = {
    # The kind of request: its status and text for the class, and those for the alias if they differ.
    "Search|Aggregate|BatchDelete": [(500, "could not find class {} in schema")],
    "POST /graphql": [(422, "no graphql provider present, this is most likely because no schema is present")],
    "GET /nodes/.+": [(404, 'class "{}" not found')],
    "POST /objects/validate": [(422, 'invalid object: class "{}" not found in schema')],
    "POST /objects": [
        (500, "put object: import into non-existing index for Note"),
        (500, f"invalid object: {_ALIAS_EXISTS}"),
    ],
    "DELETE /batch/objects": [
        (500, "batch delete objects: cannot find index for class Note"),
        (422, "validate: failed to get class: Memo"),
    ],
    "(POST|DELETE) /objects/.*/references/.*": [
        (422, 'msg:collection not found code:400 err:collection "{}" not found in schema')
    ],
    "DELETE /objects/.*": [(500, "could not delete object from vector repo: delete from non-existing index for {}")],
}


def while_starting(asked):
    """Return the response of a node that is starting, or None if the leader answers. Each node resolves aliases."""
    is_alias = ALIAS in f"{asked.path} {asked.body}"
    for kinds, errors in _EARLY_ERRORS.items():
        if asked.is_one_of(kinds):
            status, text = errors[-1 if is_alias else 0]
            return error(asked, status, text.format(ALIAS if is_alias else CLASS))
    if asked.kind == READY:
        return answer(503)
    if asked.is_one_of("BatchObjects|POST /batch/objects"):
        return item_errors(asked, _ALIAS_EXISTS if is_alias else _NO_INDEX)
    if asked.is_one_of("BatchReferences|POST /batch/references"):
        return item_errors(asked, f'source class "{ALIAS}" not found in schema' if is_alias else _NO_INDEX)
    if asked.is_one_of(r"\w+ /objects.*"):
        return answer(404)
    if asked.kind == "GET /schema/{className}" and (is_alias or not asked.is_from_leader):
        return answer(404)
    return None
