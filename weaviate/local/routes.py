"""Maps methods and paths of the REST API to their handlers."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from urllib.parse import unquote

from weaviate.local import backups, batch, knn, meta
from weaviate.local.exchange import LocalRequest, LocalResponse, Refusal, ServerError, lacking, router
from weaviate.local.graphql import query_handlers
from weaviate.local.objects import object_handlers
from weaviate.local.schema import schema_handlers
from weaviate.local.server_settings import ServerState


@dataclass(frozen=True, slots=True)
class Route:
    """An operation of the REST API, with its handler.

    `required` is False if the OpenAPI document makes the body optional.
    """

    method: str
    template: str
    handler: Callable[[ServerState, LocalRequest], LocalResponse]
    required: bool = True


_REFERENCES = "/references/{propertyName}"

ROUTES = (
    Route("GET", "/", meta.root),
    Route("GET", "/meta", meta.meta),
    Route("GET", "/.well-known/live", meta.probe),
    Route("GET", "/.well-known/ready", meta.probe),
    Route("GET", "/.well-known/openid-configuration", meta.openid),
    Route("GET", "/nodes", meta.nodes),
    Route("GET", "/nodes/{className}", meta.nodes),
    Route("GET", "/schema", schema_handlers.list_classes),
    Route("POST", "/schema", schema_handlers.create_class),
    Route("GET", "/schema/{className}", schema_handlers.get_class),
    Route("DELETE", "/schema/{className}", schema_handlers.delete_class),
    Route("PUT", "/schema/{className}", schema_handlers.update_class),
    Route("POST", "/schema/{className}/properties", schema_handlers.add_property),
    Route("DELETE", "/schema/{className}/properties/{propertyName}/index/{indexName}", schema_handlers.delete_index),
    Route("POST", "/schema/{className}/properties/{propertyName}/tokenize", schema_handlers.tokenize_property),
    Route("DELETE", "/schema/{className}/vectors/{vectorIndexName}/index", schema_handlers.drop_vector),
    Route("POST", "/tokenize", schema_handlers.tokenize),
    Route("GET", "/schema/{className}/shards", schema_handlers.list_shards),
    Route("PUT", "/schema/{className}/shards/{shardName}", schema_handlers.update_shard),
    Route("POST", "/schema/{className}/tenants", schema_handlers.create_tenants),
    Route("PUT", "/schema/{className}/tenants", schema_handlers.update_tenants),
    Route("DELETE", "/schema/{className}/tenants", schema_handlers.delete_tenants),
    Route("GET", "/schema/{className}/tenants", schema_handlers.list_tenants),
    Route("HEAD", "/schema/{className}/tenants/{tenantName}", schema_handlers.get_tenant),
    Route("GET", "/schema/{className}/tenants/{tenantName}", schema_handlers.get_tenant),
    Route("GET", "/aliases", schema_handlers.list_aliases),
    Route("POST", "/aliases", schema_handlers.create_alias),
    Route("GET", "/aliases/{aliasName}", schema_handlers.get_alias),
    Route("PUT", "/aliases/{aliasName}", schema_handlers.update_alias),
    Route("DELETE", "/aliases/{aliasName}", schema_handlers.delete_alias),
    Route("POST", "/objects", object_handlers.create),
    Route("GET", "/objects", object_handlers.list_objects),
    Route("POST", "/objects/validate", object_handlers.validate),
    *(
        route
        for template in ("/objects/{id}", "/objects/{className}/{id}")
        for route in (
            Route("GET", template, object_handlers.get),
            Route("HEAD", template, object_handlers.head),
            Route("DELETE", template, object_handlers.delete),
            Route("PUT", template, object_handlers.replace),
            Route("PATCH", template, object_handlers.update, required=False),
            Route("POST", template + _REFERENCES, object_handlers.add_reference),
            Route("PUT", template + _REFERENCES, object_handlers.replace_references),
            Route("DELETE", template + _REFERENCES, object_handlers.delete_reference),
        )
    ),
    Route("POST", "/batch/objects", batch.add_objects),
    Route("DELETE", "/batch/objects", batch.delete_objects),
    Route("POST", "/batch/references", batch.add_references),
    Route("POST", "/backups/{backend}", backups.create),
    Route("GET", "/backups/{backend}", backups.list_all),
    Route("GET", "/backups/{backend}/{id}", backups.status),
    Route("DELETE", "/backups/{backend}/{id}", backups.cancel),
    Route("POST", "/backups/{backend}/{id}/restore", backups.restore),
    Route("GET", "/backups/{backend}/{id}/restore", backups.restore_status),
    Route("DELETE", "/backups/{backend}/{id}/restore", backups.cancel_restore),
    Route("POST", "/classifications", knn.create),
    Route("GET", "/classifications/{id}", knn.get),
    Route("POST", "/graphql", query_handlers.query),
    Route("POST", "/graphql/batch", query_handlers.query_batch),
)

UNSUPPORTED = {
    r"/replication/.*": "replication",
    r"/users/.*|/experimental/(export|import)-db-users": "users",
    r"/authz/.*": "roles",
    r"/namespaces(/.*)?": "namespaces",
    r"/export/.*": "exports",
    r"/cluster/statistics": "cluster statistics",
    r"/tasks": "distributed tasks",
    r"/mcp": "the Model Context Protocol",
    r"/(search|aggregate)/.*": "searches by the REST API",
    r"/schema/[^/]+/(indexes|properties/[^/]+/index/.*)": "changes of indexes",
}
"""Operations of a real server that local mode does not have."""

OPERATIONS: dict[str, dict[str, Route]] = {}
for _route in ROUTES:
    OPERATIONS.setdefault(_route.template, {})[_route.method] = _route
PARAMETER = re.compile(r"\{(\w+)\}")
TEMPLATES = tuple(OPERATIONS)
PATHS = re.compile("|".join(f"(?P<t{n}>{PARAMETER.sub('([^/]+)', each)})" for n, each in enumerate(TEMPLATES)))
"""Matches the path of any route. The group that matches is named `t<n>`, where n is the index in `TEMPLATES`."""


def find_route(method: str, path: str) -> tuple[Route, Mapping[str, str]]:
    """Return the route for a request, and the values of its path parameters. `path` is the part after `/v1`."""
    path = path.rstrip("/") or "/"
    match = PATHS.fullmatch(path)
    if match is None or match.lastgroup is None:
        _check_supported(path)
        raise router(404, f"path /v1{path} was not found")
    template = TEMPLATES[int(match.lastgroup[1:])]
    routes = OPERATIONS[template]
    if method not in routes:
        _check_supported(path)
        raise (
            ServerError(200)
            if method == "OPTIONS"
            else router(405, f"{method} is not allowed, but {', '.join(routes)}")
        )
    names = PARAMETER.findall(template)
    first = PATHS.groupindex[match.lastgroup]
    values = match.groups()[first : first + len(names)]
    return routes[method], {name: unquote(value) for name, value in zip(names, values, strict=True)}


def _check_supported(path: str) -> None:
    for pattern, what in UNSUPPORTED.items():
        if re.fullmatch(pattern, path):
            raise Refusal(lacking(what))
