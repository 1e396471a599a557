"""The stand-in for versions of Weaviate: it reports a version, and imitates what is new in the releases from 1.40 on.

No released 1.40 or 1.41 has run in these tests. The newest server that has is a build of August 2026, which calls
itself 1.40.0-dev. Each imitation follows the source that it links to, so a test shows what the client does if that
source was read rightly. `as_released` puts the stand-in before that build, and nothing before any other server.

These changes were read too, and are not imitated. "#N" is https://github.com/weaviate/weaviate/pull/N.

* Which changed properties make an update embed again (#11789). The server decides that inside one write. A proxy could
  only add writes of its own, with other timestamps and more embeddings. So behind the stand-in, a changed number still
  leaves the old vector, although the client no longer warns of it. And a changed text that a named vector does not list
  still replaces that vector, which the client no longer sends back.
* Fixes of which only the title is known: aggregates of references (#13922), the length of empty arrays (#13634), reads
  while a class is created (#13557), and the leader's check of the number of classes.
* Changes whose exact form is unknown: the limit in the reply to a delete (#13103), a link in errors about memory
  mappings (#12738), the distances with which RQ is rejected, and the deadline of search messages.
* New features, which a proxy can't supply: generative providers, rerankers and their check for a query, the options of
  backups, the export and expiry of users, and the action `read_backups`. See docs/operations/new-servers.md.
* Rules whose release is unknown, or of which only the title is known: a patch with a tenant that no longer always
  embeds, the levels that count stopped replicas (#13456), stricter grants of roles (#13775), and the depth of a hybrid
  page (#13405).
* The limit on concurrent searches (#12078), which depends on load. tests/unit/connect/test_overload.py has its answer.

The build already has the named vector of auto-schema (#12620), and the setting that turns GraphQL off.
"""

from __future__ import annotations

import json
import time
from contextlib import closing, contextmanager
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from tests.support.stand_ins import answer, serving
from weaviate._core.arguments import release_numbers
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.http import HttpTransport
from weaviate.connect.message_api import unframed
from weaviate.connect.protobuf import decode, encode
from weaviate.connect.transport import Deadline, Request, Response

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping

    from weaviate.types import JsonObject

    Send = Callable[[Request], Response]

BUILD_OF_AUGUST = "1.40.0-dev"
IMITATED_RELEASE = "1.40.12"
DEFAULT_DELETE_LIMIT = 10_000

CAN_DROP_VECTORS = {
    "DISTRIBUTED_TASKS_SCHEDULER_TICK_INTERVAL_SECONDS": "1",
    "DROP_VECTOR_INDEX_RECONCILE_INTERVAL_SECONDS": "1",
    "ENABLE_EXPERIMENTAL_ALTER_SCHEMA_DROP_VECTOR_INDEX_ENDPOINT": "true",
}
"""The settings that a real server needs behind the stand-in. It has a class without a vector only after a drop."""

_ADDRESS_KEYS = {"apiEndpoint", "baseURL", "endpoint", "endpointURL", "inferenceUrl"}
_DEFAULT_HOSTS = {"http://localhost:11434", "https://api.cohere.ai", "https://api.mistral.ai", "https://api.openai.com"}
"""Those of the modules that tests enable. A real server allows each default only for its own module."""

_HEADERS_OF_ONE_HOP = {
    "accept-encoding",
    "connection",
    "content-encoding",
    "content-length",
    "date",
    "host",
    "transfer-encoding",
}


@dataclass
class VersionStandIn:
    """Answers as a server of `version` does. Its method `answer` is a script for `ScriptedLocalMode`."""

    version: str

    can_drop_vectors: bool = False
    """If False, as for local mode, each class keeps its vector. A test then applies `asks_for_vector` to a request."""

    delete_limit: int = DEFAULT_DELETE_LIMIT
    """The setting QUERY_MAXIMUM_RESULTS of the server behind the stand-in."""

    allowed_hosts: str | None = None
    """The setting MODULES_ALLOWED_BASE_URLS of the server behind the stand-in. None is a release without that rule."""

    shuts_down_during: Callable[[Request], object] | None = None
    """Chooses the requests that run while the server shuts down."""

    def answer(self, request: Request, send: Send) -> Response:
        if release_numbers(self.version) >= (1, 40):
            response = self._answer_as_1_40(request, send)
        else:
            response = send(request)
        if request.target == "/v1/meta" and response.status_code == 200:
            return _with_body(response, response.json() | {"version": self.version})
        return response

    def _answer_as_1_40(self, request: Request, send: Send) -> Response:
        path = request.target.partition("?")[0]
        creates_class = (request.method, path) == ("POST", "/v1/schema")
        updates_class = request.method == "PUT" and path.rpartition("/")[0] == "/v1/schema"
        if (creates_class or updates_class) and (refusal := self._refuse_other_hosts(request)):
            response = refusal
        elif creates_class:
            response = self._create_class(request, send)
        elif updates_class:
            response = _update_class(request, send)
        elif (request.method, path) == ("DELETE", "/v1/batch/objects"):
            response = _with_capped_matches(send(request))
        elif path.endswith("/BatchDelete"):
            response = _with_capped_matches_in_message(send(request), self.delete_limit)
        else:
            response = send(request)
        if self.shuts_down_during and self.shuts_down_during(request):
            return _shutdown_error(request)
        return response

    def _refuse_other_hosts(self, request: Request) -> Response | None:
        """A class may name only a module's default host, or one that the server's settings list with its port.

        The first release with this rule is unknown. Its source is `ValidateCollectionBaseURL`, in
        https://github.com/weaviate/weaviate/tree/main/usecases/modulecomponents
        """
        if self.allowed_hosts is None:
            return None
        allowed = {*_DEFAULT_HOSTS, *map(_origin, self.allowed_hosts.split(","))}
        for key, url in _addresses(json.loads(request.content)):
            if _origin(url) not in allowed:
                return _error(422, f'{key} "{url}" is not allowed: add "{_origin(url)}" to MODULES_ALLOWED_BASE_URLS')
        return None

    def _create_class(self, request: Request, send: Send) -> Response:
        """A class gets only the vectors that it asks for, and DEFAULT_VECTORIZER_MODULE has no effect.

        https://github.com/weaviate/weaviate/pull/13012
        https://docs.weaviate.io/deploy/migration#vector-config-defaults
        """
        definition = json.loads(request.content)
        if _asks_for_unnamed_vector(definition) and not _setting(definition, "vectorizer"):
            return send(_with_body(request, definition | {"vectorizer": "none"}))
        if asks_for_vector(definition) or not self.can_drop_vectors:
            return send(request)
        return _create_class_without_vector(request, send)


# Classes


def asks_for_vector(definition: JsonObject) -> bool:
    """Return True if a class with this definition has a vector on a release from 1.40 on."""
    return _asks_for_unnamed_vector(definition) or bool(_setting(definition, "vectorConfig"))


def _asks_for_unnamed_vector(definition: JsonObject) -> bool:
    has_name = _setting(definition, "vectorizer") or _setting(definition, "vectorIndexType")
    return bool(has_name) or _setting(definition, "vectorIndexConfig") is not None


def _setting(definition: JsonObject, key: str) -> object:
    """Go's JSON decoder ignores the case of keys."""
    return next((value for name, value in definition.items() if name.lower() == key.lower()), None)


def _create_class_without_vector(request: Request, send: Send) -> Response:
    """Create the class with one named vector, and drop that. All later answers about it are the real server's."""
    vectors = {"dropped": {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}}
    created = send(_with_body(request, json.loads(request.content) | {"vectorConfig": vectors}))
    if created.status_code != 200:
        return created
    path = f"/v1/schema/{created.json()['class']}"
    dropped = send(Request("DELETE", f"{path}/vectors/dropped/index", request.headers))
    assert dropped.status_code == 200, f"the server needs the settings CAN_DROP_VECTORS: {dropped.text}"
    give_up = time.monotonic() + 120
    while asks_for_vector((stored := send(Request("GET", path, request.headers))).json()):
        assert time.monotonic() < give_up, f"{path} keeps its vector"
        time.sleep(0.05)
    return stored


def _update_class(request: Request, send: Send) -> Response:
    """An update can't give an unnamed vector to a class without any. The status was read, and the text is ours.

    https://github.com/weaviate/weaviate/pull/13012
    """
    stored = send(Request("GET", request.target, request.headers))
    lacks_vector = stored.status_code == 200 and not asks_for_vector(stored.json())
    if lacks_vector and _asks_for_unnamed_vector(json.loads(request.content)):
        return _error(422, "an update can add only a named vector")
    return send(request)


def _addresses(settings: object) -> Iterator[tuple[str, str]]:
    """Yield each setting of a class definition that has the address of a provider, with that address."""
    for key, value in settings.items() if isinstance(settings, dict) else ():
        if key in _ADDRESS_KEYS and isinstance(value, str) and "://" in value:
            yield key, value
        yield from _addresses(value)


def _origin(url: str) -> str:
    parts = urlsplit(url.strip())
    return f"{parts.scheme}://{parts.netloc.lower()}"


# Deletes


def _with_capped_matches(response: Response) -> Response:
    """A delete stops counting at its limit plus one, also in a dry run.

    https://github.com/weaviate/weaviate/pull/13104
    """
    if response.status_code != 200:
        return response
    body = response.json()
    results = body["results"]
    results["matches"] = min(results["matches"], results["limit"] + 1)
    return _with_body(response, body)


def _with_capped_matches_in_message(response: Response, limit: int) -> Response:
    """The same for a reply of the message API, by Connect or by gRPC-Web. Unlike REST, it does not name the limit."""
    plain = unframed(response)
    if plain.status_code != 200 or decode("BatchDeleteReply", plain.content)["matches"] <= limit:
        return response
    message = plain.content + encode("BatchDeleteReply", {"matches": limit + 1})  # the last value of a field wins
    if plain is response:
        return replace(response, content=message)
    trailers = response.content[5 + len(plain.content) :]
    return replace(response, content=len(message).to_bytes(5) + message + trailers)


# Shutdowns


def _shutdown_error(request: Request) -> Response:
    """The error that replaces the answer of a request which has run. The first release that sends it is unknown.

    https://github.com/weaviate/weaviate/blob/0ebd03dffad98f701fd26d611e8c634a41d0295b/adapters/handlers/rest/inflight_cancel.go
    Later versions of that file answer gRPC-Web in its own form.
    """
    message = "server is shutting down"
    content_type = dict(request.headers).get("content-type", "")
    if content_type.startswith("application/grpc-web"):
        return answer(200, content_type=content_type, grpc_status="14", grpc_message=message)
    return _error(503, message)


def _error(status: int, message: str) -> Response:
    return answer(status, {"error": [{"message": message}]}, content_type="application/json")


def _with_body(message: Request | Response, body: JsonObject) -> Request | Response:
    return replace(message, content=json.dumps(body).encode())


# Before a real server


@contextmanager
def as_released(url: str, settings: Mapping[str, str]) -> Iterator[str]:
    """Yield the URL of the stand-in if the server is the build of August, and otherwise the server's own URL.

    `settings` are the environment variables with which the server was started.
    """
    with closing(HttpTransport(ServerUrl.parse(url))) as transport:

        def send(request: Request) -> Response:
            passed_on = tuple(header for header in request.headers if header[0] not in _HEADERS_OF_ONE_HOP)
            response = transport.send(replace(request, headers=passed_on), Deadline())
            headers = {name: value for name, value in response.headers.items() if name not in _HEADERS_OF_ONE_HOP}
            return replace(response, headers=headers)

        if send(Request("GET", "/v1/meta", ())).json()["version"] != BUILD_OF_AUGUST:
            yield url
            return
        stand_in = VersionStandIn(
            IMITATED_RELEASE,
            can_drop_vectors=True,
            delete_limit=int(settings.get("QUERY_MAXIMUM_RESULTS", DEFAULT_DELETE_LIMIT)),
            allowed_hosts=settings.get("MODULES_ALLOWED_BASE_URLS", ""),
        )
        with serving(lambda request: stand_in.answer(request, send)) as front:
            yield front
