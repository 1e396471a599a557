"""The back ends that the tests of `tests/server` run on, and the rules that choose them for a test.

`back_ends_for` gives all back ends of a test. `parts.py` then says which command runs each of them.
docs/development/tests.md shows the table.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Literal

from tests.support import local_mode, servers
from tests.support.servers import CLOUD_SETTINGS, FIRST_WITHOUT_GRAPHQL, NEWEST, ONLY

if TYPE_CHECKING:
    import pytest

NO_GRAPHQL = {"DISABLE_GRAPHQL": "true"}


@dataclass(frozen=True)
class BackEnd:
    """A server, and the client that a test uses with it."""

    server: str
    """The name that the marks `not_for` and `not_on` take. It stands for both clients."""

    version: str
    """The version that the server has. For local mode, the version that it behaves like."""

    family: Literal["older", "newer", "local"]
    """Older servers answer queries only by GraphQL. Of these, only 1.37 has aliases and expiry."""

    client: Literal["blocking", "asyncio"]
    """For "asyncio", the fixture `client` is an `AsyncClient` behind a blocking facade, so tests stay blocking."""

    env: Mapping[str, str] = field(hash=False)
    """The settings of the server, beyond those that all test servers have."""

    @property
    def name(self) -> str:
        """The name in the id of a test. With it, `not_for` leaves out only the asyncio client of a server."""
        return f"{self.server}_asyncio" if self.is_asyncio else self.server

    @property
    def is_asyncio(self) -> bool:
        return self.client == "asyncio"

    @property
    def is_local(self) -> bool:
        return self.family == "local"


# fmt: off
TABLE = (
    #       server                       version             family   client      settings
    BackEnd("1.24",                      "1.24",             "older", "blocking", {}),
    BackEnd("1.30",                      "1.30",             "older", "blocking", {}),
    BackEnd("1.37",                      "1.37",             "older", "blocking", {}),
    BackEnd("1.39",                      "1.39",             "newer", "blocking", {}),
    BackEnd(NEWEST,                      NEWEST,             "newer", "blocking", {}),
    BackEnd(f"{NEWEST}_without_graphql", NEWEST,             "newer", "blocking", NO_GRAPHQL),
    BackEnd("1.39",                      "1.39",             "newer", "asyncio",  {}),
    BackEnd(NEWEST,                      NEWEST,             "newer", "asyncio",  {}),
    BackEnd(f"{NEWEST}_cloud",           NEWEST,             "newer", "blocking", CLOUD_SETTINGS),
    BackEnd("memory",                    local_mode.VERSION, "local", "blocking", {}),
    BackEnd("file",                      local_mode.VERSION, "local", "blocking", {}),
    BackEnd("reopened",                  local_mode.VERSION, "local", "blocking", {}),
    BackEnd("http",                      local_mode.VERSION, "local", "blocking", {}),
    BackEnd("http_without_graphql",      local_mode.VERSION, "local", "blocking", NO_GRAPHQL),
    BackEnd("file",                      local_mode.VERSION, "local", "asyncio",  {}),
)
# fmt: on

BY_NAME = {row.name: row for row in TABLE}
if ONLY and ONLY < FIRST_WITHOUT_GRAPHQL:  # a later version is `NEWEST`, and has its rows
    BY_NAME[ONLY] = BackEnd(ONLY, ONLY, "older", "blocking", {})

FILES_FOR_CLOUD = (
    "data/test_default_vector.py",
    "data/test_export.py",
    "data/test_objects.py",
    "files/test_updates.py",
    "gql/test_queries.py",
    "schema/test_tenants.py",
)


def versions_for(test: pytest.Item) -> list[str]:
    """Return the versions that the marks of a test admit, oldest first."""
    versions = list(servers.VERSIONS)
    for mark in test.iter_markers("since"):
        versions = [version for version in versions if version in servers.since(*mark.args, **mark.kwargs)]
    for mark in test.iter_markers("only"):
        versions = [version for version in versions if version in mark.args]
    if test.get_closest_marker("same_on_all_versions"):
        versions = [version for version in versions if version == versions[0] or version >= local_mode.VERSION]
    return versions


def back_ends_for(test: pytest.Function) -> list[BackEnd]:
    """Return the back ends that `scripts/test --all` runs a test on."""
    admitted = [row for row in BY_NAME.values() if _admits(test, row)]
    return [row for row in admitted if not _is_covered(row, {each.name for each in admitted})]


def _admits(test: pytest.Function, row: BackEnd) -> bool:
    versions = versions_for(test)
    if row.version not in versions:
        return False
    if any(row.server in mark.args or row.name in mark.args for mark in test.iter_markers("not_for")):
        return False
    # Only the fixture `connect`, which `client` uses, can hand out another client or a key.
    if (row.is_asyncio or row.env == CLOUD_SETTINGS) and "connect" not in test.fixturenames:
        return False
    if row.is_local:
        return True
    # The two clients differ in the same way on every version, so the newest one is enough.
    if row.is_asyncio:
        return row.version == versions[-1] and row.version >= "1.39"
    if row.env == CLOUD_SETTINGS:
        return _suits_cloud(test)
    # 1.39 is too much like the newest version to repeat a slow test.
    if row.version == "1.39" and NEWEST != "1.39" and NEWEST in versions:
        return not _is_slow(test)
    return True


def _suits_cloud(test: pytest.Function) -> bool:
    # `url_with` gives a URL without the key that this server requires.
    if "url_with" in test.fixturenames:
        return False
    # Each search first waits for the index there, so only quick tests of the everyday calls run.
    return not _is_slow(test) and any(test.path.match(f"server/{file}") for file in FILES_FOR_CLOUD)


def _is_slow(test: pytest.Function) -> bool:
    is_stressful = test.get_closest_marker("stress") and not test.get_closest_marker("each_commit")
    return bool(is_stressful) or hasattr(test.obj, "hypothesis")


def _is_covered(row: BackEnd, admitted: set[str]) -> bool:
    """Return True if one other back end tests the server of this row, and another one tests the blocking client."""
    if row.name == NEWEST:
        return {f"{NEWEST}_asyncio", f"{NEWEST}_without_graphql"} <= admitted
    if row.name == "file":
        return {"file_asyncio", "reopened"} <= admitted
    return False
