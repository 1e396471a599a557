"""One-line summaries of REST operations, for the docstrings of `client.rest`.

Snapshots contain no text from the server, so their operations are described here. These summaries take precedence, so
that a server and its snapshot generate the same code. Any other operation gets the summary from the server's document.
"""

from __future__ import annotations

import textwrap
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from weaviate_codegen.rest.names import OperationName


def summary(name: OperationName, served: Mapping[str, Any]) -> str:
    """Return the first line of an operation's docstring, or "". `served` is the server's original OpenAPI document."""
    operation = served.get("paths", {}).get(name.path, {}).get(name.method.lower(), {})
    text = _OF_SNAPSHOTS.get(name.operation_id) or str(operation.get("summary") or "")
    line = textwrap.shorten(safe_text(text), 105, placeholder=" ...")
    return line if not line or line.endswith(".") else f"{line}."


def safe_text(text: str) -> str:
    """Replace double quotes, backslashes and unprintable characters, so that text is safe inside a docstring."""
    return "".join(char if char.isprintable() else " " for char in text).replace("\\", "/").replace('"', "'")


_OF_SNAPSHOTS = {
    "activateUser": "Let a deactivated user authenticate again",
    "addPermissions": "Extend a role by more permissions",
    "aggregate": "Count the objects of a class, in total or by group",
    "aliases.create": "Give a class a second name",
    "aliases.delete": "Delete an alias and keep its class",
    "aliases.get": "Return all aliases, or those of one class",
    "aliases.get.alias": "Return an alias with its class",
    "aliases.update": "Point an alias to another class",
    "applyReplicationScalePlan": "Carry out a plan that changes the replication factor",
    "approveRebalancePlan": "Approve the plan that evens out the replicas of the nodes",
    "assignRoleToGroup": "Give roles to the members of a group",
    "assignRoleToUser": "Give roles to a user",
    "backups.cancel": "Stop a running backup",
    "backups.create": "Start a backup",
    "backups.create.status": "Return the status of a backup",
    "backups.list": "Return the backups in a storage",
    "backups.restore": "Start to restore a backup",
    "backups.restore.cancel": "Stop a running restore",
    "backups.restore.status": "Return the status of a restore",
    "batch.objects.create": "Create or replace many objects",
    "batch.objects.delete": "Delete the objects that match a filter",
    "batch.references.create": "Add many cross-references",
    "cancelReplication": "Stop a replica movement",
    "classifications.get": "Return the status of a classification",
    "classifications.post": "Start to classify objects",
    "cluster.get.statistics": "Return the Raft state of each node",
    "createNamespace": "Add a namespace to the cluster",
    "createRebalancePlan": "Start to plan how to even out the replicas of the nodes",
    "createRole": "Create a role from a name and permissions",
    "createUser": "Create a database user, and return its API key",
    "deactivateUser": "Stop a user from authenticating",
    "deleteAllReplications": "Cancel and remove all replica movements",
    "deleteNamespace": "Remove a namespace from the cluster",
    "deleteRebalancePlan": "Remove the plan that evens out the replicas of the nodes",
    "deleteReplication": "Cancel and remove a replica movement",
    "deleteRole": "Delete a role, and take it from its users and groups",
    "deleteUser": "Delete a database user with its API key",
    "distributedTasks.get": "Return the background tasks of the cluster",
    "export.cancel": "Stop a running export",
    "export.create": "Start an export that the server writes to a storage",
    "export.status": "Return the status of an export",
    "exportUsers": "Return the database users with the hashes of their API keys",
    "forceDeleteReplications": "Remove replica movements without cleaning up after them",
    "getCollectionShardingState": "Return the nodes that hold each shard of a class",
    "getGroups": "Return the names of the groups that have roles",
    "getGroupsForRole": "Return the groups with a role",
    "getNamespace": "Return one namespace",
    "getOwnInfo": "Return the name, groups and roles of the caller",
    "getRebalancePlan": "Return the plan that evens out the replicas of the nodes",
    "getReplicationScalePlan": "Return a plan that changes the replication factor of a class",
    "getRole": "Return a role with its permissions",
    "getRoles": "Return all roles with their permissions",
    "getRolesForGroup": "Return the roles of a group",
    "getRolesForUser": "Return the roles of a database user or an OIDC user",
    "getRolesForUserDeprecated": "Return the roles of a user of any type",
    "getUserInfo": "Return one database user",
    "getUsersForRole": "Return the users with a role, and their types",
    "getUsersForRoleDeprecated": "Return the names of the users with a role",
    "graphql.batch": "Send several GraphQL queries",
    "graphql.post": "Send one GraphQL query",
    "hasPermission": "Return True if a role grants a permission",
    "importUsers": "Create exported database users, who keep their API keys",
    "listAllUsers": "Return all database users",
    "listNamespaces": "Return all namespaces",
    "listReplication": "Return the replica movements",
    "mcp.delete": "End a session of the Model Context Protocol",
    "mcp.post": "Send a message of the Model Context Protocol",
    "meta.get": "Return the server's version and modules",
    "nodes.get": "Return the status of all nodes",
    "nodes.get.class": "Return the status of the nodes for one class",
    "objects.class.delete": "Delete an object by class and uuid",
    "objects.class.get": "Return an object by class and uuid",
    "objects.class.head": "Check that a class has an object. Raises for status 404",
    "objects.class.patch": "Change some properties of an object",
    "objects.class.put": "Replace all properties and vectors of an object",
    "objects.class.references.create": "Add a cross-reference to a property",
    "objects.class.references.delete": "Remove a cross-reference from a property",
    "objects.class.references.put": "Replace the cross-references of a property",
    "objects.create": "Store a new object",
    "objects.delete": "Delete an object by its uuid alone",
    "objects.get": "Return an object by its uuid alone",
    "objects.head": "Check that any class has an object. Raises for status 404",
    "objects.list": "Return a page of objects",
    "objects.patch": "Change some properties of an object, by its uuid alone",
    "objects.references.create": "Add a cross-reference, by the object's uuid alone",
    "objects.references.delete": "Remove a cross-reference, by the object's uuid alone",
    "objects.references.update": "Replace cross-references, by the object's uuid alone",
    "objects.update": "Replace an object by its uuid alone",
    "objects.validate": "Check an object against the schema without storing it",
    "removePermissions": "Take permissions away from a role",
    "replicate": "Start to copy or move a shard replica to another node",
    "replicationDetails": "Return the status of a replica movement",
    "resumeNamespace": "Put a suspended namespace back into service",
    "revokeRoleFromGroup": "Take roles away from a group",
    "revokeRoleFromUser": "Take roles away from a user",
    "rotateUserApiKey": "Replace the API key of a user, and return the new one",
    "schema.dump": "Return the definitions of all classes (collections)",
    "schema.objects.create": "Create a class (collection)",
    "schema.objects.delete": "Delete a class with its objects",
    "schema.objects.get": "Return the definition of a class",
    "schema.objects.index.cancel": "Stop building an index of a property",
    "schema.objects.index.rebuild": "Build an index of a property again",
    "schema.objects.index.upsert": "Build an index of a property, or change its settings",
    "schema.objects.indexes.get": "Return the status of the property indexes of a class",
    "schema.objects.properties.add": "Extend a class by a property",
    "schema.objects.properties.delete": "Drop an index of a property",
    "schema.objects.properties.tokenize": "Split a string into tokens as a property does",
    "schema.objects.shards.get": "Return the shards of a class with their status",
    "schema.objects.shards.update": "Make a shard writable or read-only",
    "schema.objects.update": "Change the settings of a class",
    "schema.objects.vectors.delete": "Drop the index of a named vector",
    "search.bm25": "Search a class by keywords",
    "search.hybrid": "Search a class by keywords and by meaning",
    "search.nearObject": "Search a class for objects that are similar to a stored one",
    "search.nearText": "Search a class by meaning",
    "search.nearVector": "Search a class by a vector",
    "setUserExpiration": "Set or clear the time at which the API key of a user expires",
    "stopRebalancePlan": "Stop planning how to even out the replicas of the nodes",
    "suspendNamespace": "Take a namespace out of service",
    "tenant.exists": "Check that a class has a tenant. Raises for status 404",
    "tenants.create": "Add tenants to a class",
    "tenants.delete": "Delete tenants with their objects",
    "tenants.get": "Return the tenants of a class",
    "tenants.get.one": "Return one tenant of a class",
    "tenants.update": "Set the activity status of tenants",
    "tokenize": "Split a string into tokens",
    "updateNamespace": "Change the settings of a namespace",
    "weaviate.root": "List links to the main endpoints",
    "weaviate.wellknown.liveness": "Check that the server process responds",
    "weaviate.wellknown.readiness": "Check that the server can take requests",
    "well-known.openid-configuration": "Return the identity provider and client id for OIDC authentication",
}
