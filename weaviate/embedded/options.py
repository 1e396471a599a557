"""The options of embedded mode."""

import os
import re
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from weaviate._core.arguments import check_type
from weaviate.exceptions import WeaviateEmbeddedInvalidVersion

# Read once, at import, as v3 does. Unlike other programs, v3 uses the XDG folders themselves, not a folder in them.
DEFAULT_BINARY_PATH = os.environ.get("XDG_CACHE_HOME") or str(Path.home() / ".cache" / "weaviate-embedded")
DEFAULT_PERSISTENCE_DATA_PATH = os.environ.get("XDG_DATA_HOME") or str(Path.home() / ".local" / "share" / "weaviate")
LATEST = "latest"


class DefaultVersion(str):
    """The default version for new data folders. The type distinguishes it from the same version set by the user."""

    __slots__ = ()


DEFAULT_VERSION = DefaultVersion("1.41.3")

LATEST_PATCHES = {"1.39.0": "1.39.18"}
"""The releases that open the folders of former default versions. An upgrade can't skip a minor version."""

RELEASE = re.compile(r"\d+\.\d+\.\d+(?:-(?:rc|beta|alpha)\.\d+)?")


@dataclass
class EmbeddedOptions:
    """Options of a Weaviate server that runs as a child process of the client.

    `version` is a release such as "1.41.3" or "1.41.0-rc.0", "latest", or the URL of a .tar.gz or .zip archive with the
    binary. By default, a data folder is opened by the version that wrote it, and a new one by 1.41.3. A folder of
    1.39.0 goes to 1.39.18, and one that another client wrote needs `version` once. If the environment variable
    `WEAVIATE_BINARY` is set, that binary runs instead.
    Port 0 picks a free port, or the port at which the folder's server already runs.
    If `grpc_port` is in use, for example by another embedded server, the server takes a free port.
    `additional_env_vars` override the environment variables that the server gets by default.

    By default, the server requires the API key in the file `weaviate-embedded.key` of its data folder, which only you
    can read. Clients with the same folder find the key there, and share one server. If `additional_env_vars` turn on
    API keys, OIDC or anonymous access, these take the place of that key. With `private=False`, anyone who can reach
    the gRPC port can read and change the data. That port listens on all network interfaces.

    A forked process uses its parent's server, and does not stop it. If any other program has the port, the client
    raises `WeaviateStartUpError`.
    """

    # The constructor takes path objects too. The attributes are `str | Any`, so that programs can read them as `str`.
    persistence_data_path: str | Any = DEFAULT_PERSISTENCE_DATA_PATH
    binary_path: str | Any = DEFAULT_BINARY_PATH
    version: str = DEFAULT_VERSION
    port: int = 8079
    hostname: str = "127.0.0.1"
    additional_env_vars: dict[str, str] | None = field(default=None, repr=False)  # has the keys of providers
    grpc_port: int = 50060
    private: bool = field(default=True, kw_only=True)

    if TYPE_CHECKING:

        def __init__(
            self,
            persistence_data_path: str | os.PathLike[str] = ...,
            binary_path: str | os.PathLike[str] = ...,
            version: str = ...,
            port: int = ...,
            hostname: str = ...,
            additional_env_vars: dict[str, str] | None = ...,
            grpc_port: int = ...,
            *,
            private: bool = ...,
        ) -> None: ...

    def __post_init__(self) -> None:
        release_tag(self.version)
        check_type(self.private, bool, "private")


def release_tag(version: str) -> str | None:
    """Return the tag of a release, such as "v1.39.0", or None for "latest" and URLs."""
    check_type(version, str, "version")
    if RELEASE.fullmatch(version):
        return f"v{version}"
    url = urlsplit(version)
    if version == LATEST or (url.scheme in {"http", "https"} and url.path.endswith((".tar.gz", ".zip"))):
        return None
    raise WeaviateEmbeddedInvalidVersion(version)


parse_version = release_tag  # the name in v3
