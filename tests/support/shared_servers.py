"""The real servers of one test process. Those with common settings serve all files, and are emptied after each."""

import ssl
from collections.abc import Callable, Mapping
from pathlib import Path

import httpx2

from tests.support import servers
from tests.support.expiring_classes import NO_CLEAN_UP

WITH_USERS = servers.with_roles({"root": "root-key"}) | {"AUTHENTICATION_DB_USERS_ENABLED": "true"}
"""The root user can create roles, and users with keys."""

SHARED = [NO_CLEAN_UP | each for each in ({}, {"DISABLE_GRAPHQL": "true"}, WITH_USERS, servers.CLOUD_SETTINGS)]
BUILT_IN_ROLES = {"admin", "read-only", "root", "viewer"}
NO_TLS = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)  # loading the certificates of the system would take time


class RunningServers:
    """Servers by version and settings."""

    def __init__(self) -> None:
        self.by_settings: dict[tuple[str, frozenset[tuple[str, str]]], servers.Server] = {}

    def get(self, version: str, env: Mapping[str, str], new_folder: Callable[[str], Path]) -> servers.Server:
        """Return the server with these settings, and start it if necessary."""
        with_expiry = {**NO_CLEAN_UP, **env}
        settings = with_expiry if with_expiry in SHARED else env
        key = version, frozenset(settings.items())
        if key not in self.by_settings:
            self.by_settings[key] = servers.start(version, new_folder(f"server-{version}-"), settings)
        return self.by_settings[key]

    def empty_shared(self, version: str | None = None) -> None:
        """Delete what tests have left. A server rebuilds the GraphQL schema of all classes at each change of one."""
        for (_, settings), server in self.by_settings.items():
            if dict(settings) in SHARED and version in {None, server.version}:
                _empty(server, dict(settings))

    def stop_unshared(self) -> None:
        """Stop the servers with special settings. Dozens of idle ones would take time and memory."""
        for version, settings in list(self.by_settings):
            if dict(settings) not in SHARED:
                self.by_settings.pop((version, settings)).database.stop()

    def stop(self) -> None:
        while self.by_settings:
            _, server = self.by_settings.popitem()
            server.database.stop()


def _empty(server: servers.Server, settings: Mapping[str, str]) -> None:
    """Use plain requests, which the patches, warnings and logs of a test don't touch."""
    key = settings.get("AUTHENTICATION_APIKEY_ALLOWED_KEYS")
    headers = {"authorization": f"Bearer {key}"} if key else {}
    with httpx2.Client(
        base_url=f"{server.url}/v1", headers=headers, timeout=120, trust_env=False, verify=NO_TLS
    ) as http:
        paths = [f"/schema/{each['class']}" for each in http.get("/schema").json().get("classes") or ()]
        if server.version >= "1.32":
            paths += [f"/aliases/{each['alias']}" for each in http.get("/aliases").json().get("aliases") or ()]
        if "AUTHENTICATION_DB_USERS_ENABLED" in settings:
            users = {each["userId"] for each in http.get("/users/db").json()} - {"root"}
            roles = {each["name"] for each in http.get("/authz/roles").json()} - BUILT_IN_ROLES
            paths += [f"/users/db/{name}" for name in users] + [f"/authz/roles/{name}" for name in roles]
        for path in paths:
            http.delete(path)
