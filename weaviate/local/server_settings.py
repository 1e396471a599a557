"""The local server's settings, which may come from the environment, and the state that its handlers get."""

import socket
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from weaviate.local.exchange import Refusal
from weaviate.local.json_values import seconds_of
from weaviate.local.modules import ModuleFunction
from weaviate.local.storage.store import Store
from weaviate.local.vectorizer import Vectorizer

VARIABLES = """\
environment variables:
  QUERY_DEFAULTS_LIMIT                     objects per page, default: 10
  QUERY_DEFAULTS_LIMIT_GRAPHQL             results per query, default: 100
  QUERY_MAXIMUM_RESULTS                    highest offset plus limit, default: 10000
  CLUSTER_HOSTNAME                         name of the node, default: that of this machine
  BACKUP_FILESYSTEM_PATH                   folder for backups, default: no backups
  AUTHENTICATION_APIKEY_ENABLED            default: false
  AUTHENTICATION_APIKEY_ALLOWED_KEYS       API keys, separated by commas
  AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED  default: true, unless API keys are enabled
  DISABLE_GRAPHQL                          default: false
  OBJECTS_TTL_DELETE_SCHEDULE              when expired objects are deleted, default: @every 1m
  OBJECTS_TTL_MINIMUM_DEFAULT_TTL          shortest time to live, default: 1m
  PERSISTENCE_DATA_PATH                    folder for the data, default: memory
"""


@dataclass(frozen=True, slots=True)
class Settings:
    """Settings of the local server, with the defaults of a real server.

    `backups` is the folder for backups, or None to disable backups. `keys` are the valid API keys. `anonymous` allows
    requests without a key. In-process clients need no key.
    """

    default_limit: int = 10
    default_query_limit: int = 100
    maximum_results: int = 10000
    node: str = "node1"
    hostname: str = "http://127.0.0.1:8080"
    backups: str | None = None
    keys: frozenset[str] = field(default=frozenset(), repr=False)
    anonymous: bool = True
    has_graphql: bool = True
    expiry_interval: float = 60
    minimum_ttl: float = 60
    """The shortest allowed time to live. This and `expiry_interval` are in seconds."""
    production_schema: bool = False
    """True to accept classes with replication, a dynamic index or any module."""

    @classmethod
    def from_environment(cls, environ: Mapping[str, str], url: str) -> Settings:
        """Return the settings of a server at `url`. Raises `ValueError` for invalid variables."""
        keys = frozenset(environ.get("AUTHENTICATION_APIKEY_ALLOWED_KEYS", "").split(",")) - {""}
        with_keys = _is_enabled(environ, "AUTHENTICATION_APIKEY_ENABLED")
        if with_keys and not keys:
            raise ValueError("AUTHENTICATION_APIKEY_ENABLED needs keys in AUTHENTICATION_APIKEY_ALLOWED_KEYS")
        return cls(
            default_limit=_number(environ, "QUERY_DEFAULTS_LIMIT", 10),
            default_query_limit=_number(environ, "QUERY_DEFAULTS_LIMIT_GRAPHQL", 100),
            maximum_results=_number(environ, "QUERY_MAXIMUM_RESULTS", 10000),
            node=environ.get("CLUSTER_HOSTNAME") or socket.gethostname(),
            hostname=url,
            expiry_interval=_seconds(environ.get("OBJECTS_TTL_DELETE_SCHEDULE", "").removeprefix("@every ")),
            minimum_ttl=_seconds(environ.get("OBJECTS_TTL_MINIMUM_DEFAULT_TTL", "")),
            has_graphql=not _is_enabled(environ, "DISABLE_GRAPHQL"),
            backups=environ.get("BACKUP_FILESYSTEM_PATH") or None,
            keys=keys if with_keys else frozenset(),
            anonymous=not with_keys or _is_enabled(environ, "AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED"),
        )


def _is_enabled(environ: Mapping[str, str], name: str) -> bool:
    """Return True if a boolean environment variable is on. As on the server, unknown values mean off."""
    # "yes" is not among the words that the server knows:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/entities/config/helpers.go#L16-L23
    return environ.get(name, "").lower() in ("on", "enabled", "1", "true")


def _number(environ: Mapping[str, str], name: str, default: int) -> int:
    """Return an environment variable as an integer, or `default` if it is not set."""
    text = environ.get(name) or str(default)
    try:
        return int(text)
    except ValueError:
        raise ValueError(f"{name} must be a whole number, it is {text!r}") from None


def _seconds(duration: str) -> float:
    """Convert a duration such as "1h" to seconds. Return 60 for anything else, such as a cron schedule."""
    try:
        return seconds_of(duration)
    except Refusal:
        return 60


def data_file(environ: Mapping[str, str]) -> str | None:
    """Return the path of the data file in the folder PERSISTENCE_DATA_PATH, or None if that variable is not set.

    Creates the folder if it does not exist.
    """
    folder = environ.get("PERSISTENCE_DATA_PATH")
    if not folder:
        return None
    Path(folder).mkdir(parents=True, exist_ok=True)
    return str(Path(folder, "weaviate-local.db"))


@dataclass(eq=False)
class ServerState:
    """The state that handlers get: settings, stored data, and the user's functions that take the place of modules."""

    settings: Settings
    store: Store
    vectorizer: Vectorizer | None
    generator: ModuleFunction | None
    reranker: ModuleFunction | None
    queries: Any = None
    """The GraphQL handler's `Queries`. graphql-core is slow to import, so the first query creates it."""
