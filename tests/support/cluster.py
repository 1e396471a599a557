"""A simulated cluster, as a client sees it through one node: replicas that differ, lost nodes, roles, and a start.

The statuses and texts are those of three nodes of Weaviate 1.39 with roles.
"""

import json
import re
from dataclasses import dataclass, replace
from functools import partial
from urllib.parse import parse_qsl

from graphql import parse, print_ast

from tests.support.stand_ins import ScriptedLocalMode, answer
from weaviate._core.arguments import release_numbers
from weaviate.connect import Deadline, Response
from weaviate.connect.protobuf import decode, encode

CLASS, ALIAS = "Note", "Memo"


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
    def loads_whole_objects(self):
        """True for a GraphQL cursor that selects the vector. Any other query loses values in some layout of shards."""
        return re.search(r"\bafter:.*_additional.*\bvector\b", self.body.get("query", "")) is not None

    @property
    def is_write(self):
        return self.is_one_of(WRITES) and not self.body.get("dryRun")


ONE_OBJECT = r"(GET|HEAD) /objects/.+"
LIST, QUERY = "GET /objects", "Search|POST /graphql"
DELETION = "BatchDelete|DELETE /batch/objects"
WRITES = r"Batch\w+|(POST|PUT|PATCH|DELETE) /(objects|batch)(?!/validate).*"
NODES, READY = "GET /nodes.*", "GET /.well-known/ready"
SHARDS = "GET /schema/{className}/shards"
NO_HOST = 'resolve node name "node3" to host'

WITH_PARTIAL_REPAIR = ("1.24.26", "1.30.23", "1.35.23", "1.38.6", "")
"""Versions that repair a replica with only the values that a query has loaded, or that are not known to do better."""


class ClusterNode(ScriptedLocalMode):
    """The node that a client talks to. `own` is its replica of the class, and `majority` that of the other nodes.

    The node is stale if it gets a local transport of its own for the majority. A test sets these attributes:

    * `nodes` is the size of the cluster, and `lost` the number of nodes that are down.
    * `lists_lost_nodes` says whether the cluster still reports them, as unavailable.
    * `key` is the name of the client's role in `LACKS`.
    * `is_starting` lets `while_loading` answer first.
    * `version` is the version that the node reports, if it is not that of local mode. Before 1.38, the node
      follows no alias in the status of nodes, or at the start of a batch's reference.
    * `missed` has the uuids whose last write a third replica has missed. A read at QUORUM or ALL repairs them. If the
      version is one of `WITH_PARTIAL_REPAIR`, a query erases their values there instead, and they join `emptied`.

    `lose_shard` takes away a shard that has no replica.
    """

    nodes, lost, lists_lost_nodes = 3, 0, True
    key, is_starting = None, False
    version = None

    def __init__(self, majority=None, tenant=None, **options):
        super().__init__(**options)
        self.tenant, self.asked = tenant, []
        self.away = {}
        self.missed, self.emptied = set(), set()
        self.own = Replica(self.local, tenant)
        self.majority = Replica(majority, tenant) if majority else self.own

    def script(self, request, send):
        asked = Asked.of(request)
        self.asked.append(asked)
        if refusal := self.outage(asked) or self._without_enough_replicas(asked) or forbidden(asked, self.key):
            return refusal
        if self.is_starting and (early := self.while_loading(request)):
            return early
        if self.away and (failure := self._without_shard(asked, request)):
            return failure
        if self.majority is not self.own:
            send = partial(self._with_stale_replica, asked)
        is_old = self.version and release_numbers(self.version) < (1, 38)
        response = self._without_aliases(asked, request, send) if is_old else send(request)
        if self.missed and asked.level in {"QUORUM", "ALL"} and response.status_code < 300:
            self._repair_third_replica(asked, request)
        if self.version is not None and asked.path == "/meta":
            return replace(response, content=json.dumps(response.json() | {"version": self.version}).encode())
        return self._of_all_nodes(response) if asked.is_one_of(NODES) and response.status_code == 200 else response

    def outage(self, asked):
        """Return the response to a request that does not reach the node, or None. A subclass knows when that is."""
        return None

    def while_loading(self, request):
        return while_starting(Asked.of(request))

    def lose_shard(self, uuids, refusals=3):
        """Stop the only node that has these objects. Lists, queries and deletes by a filter silently leave them out.

        Other requests that need the node fail. After `refusals` of them, it is back: only a call that waits sees that.
        """
        self.away = {uuid: item for uuid, item in self.own.objects().items() if uuid in uuids}
        self._refusals_left = refusals
        for uuid in self.away:
            self.own.ask("DELETE", f"/objects/{CLASS}/{uuid}")

    def restore_shard(self):
        while self.away:
            uuid, (properties, vector) = self.away.popitem()
            self.own.put(uuid, properties, vector)

    def _without_shard(self, asked, request):
        names_lost_object = any(uuid in f"{asked.path} {asked.body}" for uuid in self.away)
        if asked.kind == SHARDS:
            failure = error(asked, 500, f"shard aBcDeF: {NO_HOST}")
        elif not names_lost_object or asked.is_one_of(f"{QUERY}|Aggregate|{DELETION}"):
            return None
        elif asked.is_one_of("Batch.*|POST /batch/.*"):
            failure = item_errors(asked, NO_HOST)
        else:
            failure = answer(500) if request.method == "HEAD" else error(asked, 500, NO_HOST)
        self._refusals_left -= 1
        if not self._refusals_left:
            self.restore_shard()
        return failure

    def _without_aliases(self, asked, request, send):
        """Take an alias for a missing class in the two requests in which servers before 1.38 do."""
        if asked.kind == "POST /batch/references":
            return answer(200, [self._add_reference(item, request, send) for item in asked.body["references"]])
        name = asked.path.rpartition("/")[2]
        if asked.is_one_of("GET /nodes/.+") and not self.own.has_class(name):
            return error(asked, 404, f'class "{name}" not found')
        return send(request)

    def _add_reference(self, reference, request, send):
        name = reference["from"].split("/")[3]
        if not self.own.has_class(name):
            return failed(f'source class "{name}" not found in schema')
        (result,) = send(replace(request, content=json.dumps([reference]).encode())).json()
        return result

    def _without_enough_replicas(self, asked):
        level = asked.level or ("QUORUM" if asked.is_one_of(ONE_OBJECT) else "ONE")
        # A dry run leaves out a node that is down. Other requests at ALL fail until the cluster has noticed it.
        may_be_lost = {"ONE": 2, "QUORUM": 1, "ALL": 1 if asked.body.get("dryRun") else 0}[level]
        return error(asked, 500, f'cannot achieve consistency level "{level}"') if self.lost > may_be_lost else None

    def _with_stale_replica(self, asked, request):
        """Answer lists and queries from the stale replica, at any level. Other requests have QUORUM by default."""
        if asked.is_one_of(f"{LIST}|{QUERY}") or (asked.level == "ONE" and not asked.is_write):
            response = self.own.send(request)
            if asked.is_one_of(QUERY) and asked.level in {"QUORUM", "ALL"}:  # repairs only what it has listed
                self._repair(uuid for uuid in self.own.objects() if uuid.encode() in response.content)
            return response
        before = self.majority.objects()
        response = self.majority.send(request)
        after = self.majority.objects()
        self._repair(uuid for uuid in before | after if before.get(uuid) != after.get(uuid))
        if asked.is_one_of(ONE_OBJECT):
            self._repair([asked.path.rpartition("/")[2]])
        return response

    def _repair(self, uuids):
        newest = self.majority.objects()
        for uuid in list(uuids):
            if uuid in newest:
                properties, vector = newest[uuid]
                # Local mode refuses a reference to an object that it lacks, and no call reads references from a list.
                self.own.put(uuid, {name: value for name, value in properties.items() if name != "next"}, vector)
            else:
                self.own.ask("DELETE", f"/objects/{CLASS}/{uuid}?tenant={self.tenant or ''}")

    def _repair_third_replica(self, asked, request):
        if asked.is_one_of(ONE_OBJECT):
            self.missed.discard(asked.path.rpartition("/")[2])
        elif asked.is_one_of(QUERY):
            results = self.own.send(replace(request, content=_selecting_uuids(asked))).content
            repaired = {uuid for uuid in self.missed if uuid.encode() in results}
            self.missed -= repaired
            if self.version in WITH_PARTIAL_REPAIR and not asked.loads_whole_objects:
                self.emptied |= repaired

    def _of_all_nodes(self, response):
        (node,) = response.json()["nodes"]
        lost = node | {"status": "UNAVAILABLE", "shards": None}
        nodes = [node] * (self.nodes - self.lost) + [lost] * (self.lost if self.lists_lost_nodes else 0)
        return answer(200, {"nodes": [each | {"name": f"node{number}"} for number, each in enumerate(nodes, 1)]})


def _selecting_uuids(asked):
    """Return the body of a query that has the same results, and selects their uuids."""
    if asked.kind == "Search":
        return encode("SearchRequest", asked.body | {"metadata": {"uuid": True}})
    (operation,) = parse(asked.body["query"]).definitions
    roots = [root for root in operation.selection_set.selections if root.name.value == "Get"]
    classes = [each for root in roots for each in root.selection_set.selections]
    fields = [
        f"class{number}: {each.name.value}({' '.join(map(print_ast, each.arguments))}) {{ _additional {{ id }} }}"
        for number, each in enumerate(classes)
        if each.arguments
    ]
    return json.dumps({"query": f"{{ Get {{ {' '.join(fields)} }} }}"}).encode()


class Replica:
    """The objects of the class in one local server. They are written and read without the client."""

    def __init__(self, local, tenant):
        self._local, self._tenant = local, tenant

    def send(self, request):
        return self._local.send(request, Deadline())

    def has_class(self, name):
        return any(each["class"] == name for each in self.ask("GET", "/schema")["classes"])

    def put(self, uuid, properties, vector):
        item = {"class": CLASS, "id": uuid, "tenant": self._tenant, "properties": properties, "vector": vector}
        self.ask("POST", "/batch/objects", {"objects": [item]})

    def objects(self):
        """Return the properties and the vector of each object."""
        found = self.ask("GET", f"/objects?class={CLASS}&include=vector&limit=1000&tenant={self._tenant or ''}")[
            "objects"
        ]
        return {each["id"]: (each["properties"], each.get("vector")) for each in found}

    def ask(self, method, path, body=None):
        response = self._local.server.answer(method, f"/v1{path}", None if body is None else json.dumps(body).encode())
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
    return answer(200, [item | failed(message) for item in items])


def failed(message):
    return {"result": {"errors": {"error": [{"message": message}]}, "status": "FAILED"}}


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
LACKS = {
    "role": {"GET /(schema|aliases).*": "read_collections [[Domain: collections, Collection: Note]]"},
    "app": _LACKS_AS_APPLICATION,
    "viewer": _LACKS_AS_APPLICATION | {DELETION: f"delete_data {_ALL_OBJECTS}", WRITES: f"update_data {_ALL_OBJECTS}"},
    # These two requests check the permission for all tenants, whichever they name. Their messages don't.
    "own": _LACKS_AS_APPLICATION | {f"{LIST}|DELETE /batch/objects": f"read_data {_ALL_OBJECTS}"},
}
_FORBIDDEN = "rbac: authorization, forbidden action: user 'application' has insufficient permissions to "


def forbidden(asked, key):
    """Return the response to a request for which the key lacks a permission, or None."""
    if key is None:
        return None
    for kinds, permission in LACKS[key].items():
        if asked.is_one_of(kinds):
            refusal = _FORBIDDEN + permission
            return item_errors(asked, refusal) if asked.kind == "BatchObjects" else error(asked, 403, refusal)
    if asked.path == "/aliases":
        return answer(200, {"aliases": []})
    if asked.path == f"/aliases/{ALIAS}":
        return error(asked, 403, f"{_FORBIDDEN}read_aliases [[Domain: aliases, Collection: *, Alias: Memo]]")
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
