"""The endpoints that describe the server: `/v1`, `/v1/meta`, `/v1/nodes` and `/v1/.well-known`."""

from typing import Any

from weaviate.connect.startup import LOCAL_MODE_HEADER
from weaviate.local.exchange import VERSION, LocalRequest, LocalResponse, Refusal
from weaviate.local.modules import MODULE, module_names
from weaviate.local.server_settings import ServerState
from weaviate.local.storage.collection import Collection

_TAG = "https://docs.weaviate.io/weaviate/api/rest#tag"
LINKS = (
    ("/meta", "Meta information about this instance/cluster", None),
    (
        "/meta",
        "Edition and license state of this instance (part of /v1/meta)",
        "https://docs.weaviate.io/deploy/enterprise",
    ),
    ("/schema", "view complete schema", f"{_TAG}/schema"),
    ("/schema{/:className}", "CRUD schema", f"{_TAG}/schema"),
    ("/objects{/:id}", "CRUD objects", f"{_TAG}/objects"),
    ("/classifications{/:id}", "trigger and view status of classifications", f"{_TAG}/classifications"),
    ("/.well-known/live", "check if Weaviate is live (returns 200 on GET when live)", f"{_TAG}/well-known"),
    ("/.well-known/ready", "check if Weaviate is ready (returns 200 on GET when ready)", f"{_TAG}/well-known"),
    (
        "/.well-known/openid-configuration",
        "view link to openid configuration (returns 404 on GET if no openid is configured)",
        f"{_TAG}/well-known",
    ),
)


def root(server: ServerState, request: LocalRequest) -> LocalResponse:  # noqa: ARG001 - all handlers have the same arguments
    """Handle GET /v1: return links to the main endpoints."""
    links = [
        {"href": f"/v1{path}", "name": name} | ({"documentationHref": url} if url else {}) for path, name, url in LINKS
    ]
    return LocalResponse(200, {"links": links})


def meta(server: ServerState, request: LocalRequest) -> LocalResponse:  # noqa: ARG001
    """Handle GET /v1/meta: return the version and modules, with a header that identifies local mode."""
    return LocalResponse(200, information(server), {LOCAL_MODE_HEADER: "true"})


def information(server: ServerState) -> dict[str, Any]:
    """Return the body of `/v1/meta`.

    Its modules stand for the configured features: backups, and the user's vectorizer, generator and reranker.
    """
    modules: dict[str, Any] = {}
    if server.settings.backups is not None:
        modules["backup-filesystem"] = {"backupsPath": server.settings.backups}
    if server.vectorizer is not None:
        modules[MODULE] = {"function": server.vectorizer.name, "isDefault": server.vectorizer.is_default}
    if server.generator is not None:
        modules |= {name: {"function": server.generator.name} for name in module_names("generative")}
    if server.reranker is not None:
        modules["reranker-local"] = {"function": server.reranker.name}
    return {
        "grpcMaxMessageSize": 104858000,
        "hostname": server.settings.hostname,
        "modules": modules,
        "version": VERSION,
    }


def probe(server: ServerState, request: LocalRequest) -> LocalResponse:  # noqa: ARG001
    """Handle GET /v1/.well-known/live and /v1/.well-known/ready. Always returns 200."""
    return LocalResponse(200)


def openid(server: ServerState, request: LocalRequest) -> LocalResponse:  # noqa: ARG001
    """Handle GET /v1/.well-known/openid-configuration. Returns 404, because local mode has no OpenID Connect."""
    return LocalResponse(404)


def nodes(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle GET /v1/nodes and /v1/nodes/{className}: describe the only node, and optionally its shards."""
    output = request.query.get("output") or "minimal"
    if output not in ("minimal", "verbose"):
        raise Refusal(f"output must be minimal or verbose, {output!r} was given")
    collections = list(server.store.collections.values())
    if "className" in request.path and output == "verbose":  # only then does the server look at the class
        collections = [server.store.require(request.path["className"], 404)]
    node: dict[str, Any] = {
        "batchStats": {"queueLength": 0, "ratePerSecond": 0},
        "name": server.settings.node,
        "operationalMode": "ReadWrite",
        "shards": None,
        "status": "HEALTHY",
        "version": VERSION,
    }
    if output == "verbose":
        shards = [shard for collection in collections for shard in _shards_of(collection)]
        objects = sum(shard["objectCount"] for shard in shards)
        node.update(shards=shards or None, stats={"objectCount": objects, "shardCount": len(shards)})
    return LocalResponse(200, {"nodes": [node]})


def _shards_of(collection: Collection) -> list[dict[str, Any]]:
    """Describe the shards of a class for `/v1/nodes`. Shards of inactive tenants are left out."""
    return [
        {
            "asyncReplicationStatus": [],
            "class": collection.name,
            "compressed": False,
            "loaded": True,
            "name": shard,
            "numberOfReplicas": 1,
            "objectCount": counts[shard],
            "replicationFactor": 1,
            "vectorIndexingStatus": status,
            "vectorQueueLength": 0,
        }
        for partition in collection.active_partitions()
        for counts in [partition.counts()]
        for shard, status in partition.shards.items()
    ]
