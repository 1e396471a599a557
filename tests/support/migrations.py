"""A small migration whose requests a test can intercept, and servers on which it goes wrong."""

import json
import re
import threading
from dataclasses import replace

import pytest

import weaviate
from tests.support.definitions import ONE, TWO
from tests.support.stand_ins import Clock, ScriptedLocalMode, answer, connection_over
from weaviate import Tenant, TenantActivityStatus
from weaviate.connect.transport import Response
from weaviate.exceptions import MigrationError
from weaviate.local import LocalTransport
from weaviate.schema import Schema

OLD = {"class": "Article", "properties": [{"name": "words", "dataType": ["text"]}]}
WANTED = {"class": "Article", "properties": [{"name": "words", "dataType": ["int"]}]}
CONVERTED = {ONE: ({"words": 1}, [1.0]), TWO: ({"words": 2}, [2.0])}
FORBIDDEN = Response(403, {}, b'{"error": [{"message": "forbidden"}]}')
each_way = pytest.mark.parametrize("way", ["new alias", "moved alias", "refill", "alias to class"])


class Crash(BaseException):
    """The process is gone: no further request arrives."""


class Scene:
    """A class with two objects, the client of another program, and a migration whose writes can be intercepted."""

    def __init__(self, way, tenant=None):
        self.server, self.lock = LocalTransport(), threading.Lock()
        self.client = weaviate.Client(":memory:", transport=self.server)
        self.alias, self.tenant, self.writes = way.endswith("alias"), tenant, 0
        self.source = "Article" if way in {"new alias", "refill"} else "Article_v2"
        self.client.schema.create_class(OLD | {"class": self.source, "multiTenancyConfig": {"enabled": bool(tenant)}})
        if self.source != "Article":
            self.client.rest.aliases.create(body={"alias": "Article", "class": self.source})
        if tenant:
            self.client.schema.add_class_tenants(self.source, [Tenant(tenant), Tenant("z", TenantActivityStatus.COLD)])
        for number, uuid in enumerate([ONE, TWO], 1):
            self.client.data_object.create({"words": str(number)}, "Article", uuid, [number], tenant=tenant)

    def apply(self, before=lambda _: None, after=lambda _: None, **options):
        """Migrate. Both functions get each write as text, and `before` may answer it."""
        self.before, self.after = before, after
        return weaviate.Client(":memory:", transport=self).schema.apply(WANTED, alias=self.alias, **options)

    def send(self, request, deadline):
        if request.method == "GET" or "graphql" in request.target or "grpc" in request.target:
            return self.server.send(request, deadline)
        with self.lock:
            self.writes += 1
            text = f"{request.method} {request.target} {(request.content or b'').decode()}"
            response = self.before(text) or self.server.send(request, deadline)
            self.after(text)
            return response

    def close(self):
        pass

    def objects(self, tenant=None):
        items = self.client.data_object.iterate("Article", include=["vector"], tenant=tenant or self.tenant)
        return {item["id"]: (item["properties"], item.get("vector")) for item in items}

    def tenants(self):
        return {tenant.name: tenant.activity_status for tenant in self.client.schema.get_class_tenants("Article")}

    def put(self, uuid, number):
        """Write an object as an import does, and return True if that was acknowledged."""
        item = {"class": "Article", "id": uuid, "properties": {"note": "new"}, "vector": [number]}
        return not self.client.rest.batch.objects_create(body={"objects": [item]})[0].to_dict()["result"].get("errors")

    def is_tidy(self):
        aliases = [item.alias for item in self.client.rest.aliases.get().aliases]
        is_alone = len(self.client.schema.get()["classes"]) == 1 and aliases == ["Article"] * self.alias
        return is_alone and not self.client.schema.diff(WANTED)


def once(part, action):
    """Return a function that runs an action at the first write that has this text."""
    actions = [action]

    def intercept(text):
        if part in text and actions:
            actions.pop()()

    return intercept


class OldServer(ScriptedLocalMode):
    """Weaviate 1.24, whose client crashes while a class is created: the class is listed, but has no index."""

    name, is_broken, has_crashed = "", False, False

    def script(self, request, send):
        is_named = f'"class":"{self.name}"'.encode() in (request.content or b"")
        if request.target == "/v1/meta":
            return Response(200, {}, b'{"version": "1.24.26"}')
        if self.is_broken and (is_named or request.target == f"/v1/schema/{self.name}/shards"):
            return Response(500, {}, b'{"error": [{"message": "non-existing index"}]}')
        response = send(request)
        if request.method == "DELETE" and request.target == f"/v1/schema/{self.name}" and self.has_crashed:
            self.is_broken = False
        if request.target == "/v1/schema" and is_named and response.status_code == 200 and not self.has_crashed:
            self.is_broken = True
            raise Crash
        return response


UNCHANGED = {ONE: ({"words": "1"}, [1.0]), TWO: ({"words": "2"}, [2.0])}
TALLY = "00000000-0000-4000-8000-000000000004"
# The checkpoints that are written at these moments contain these texts.
BEFORE_READ_ONLY = r"is_read_only\":true"
BEFORE_SWITCH = r"phase\":\"switch"
BEFORE_REFILL = r"phase\":\"refill"
AFTER_REFILL = rf"refilled_to\":[\"\",\"{TWO}"


def classes(scene):
    return sorted(item["class"] for item in scene.client.schema.get()["classes"])


def crash_at(scene, part, **options):
    """Run a migration whose process is gone from the first write with this text on."""
    crashed = []

    def crash(text):
        if crashed or part in text:
            crashed.append(text)
            raise Crash

    with pytest.raises(Crash):
        scene.apply(crash, **options)


class Remote(Scene):
    """A server whose pauses take no time. `respond` stands in front of local mode."""

    def __init__(self, way="new alias"):
        super().__init__(way)
        self.lines = []

    def apply(self, wanted=WANTED, after=lambda _: None, **options):
        self.before, self.after = lambda _: None, after
        connection = connection_over(self)
        connection.server_version, connection.apis.choice = "1.39.0", "graphql"
        return Schema(connection).apply(wanted, alias=self.alias, **options)

    def send(self, request, deadline):
        line, send = f"{request.method} {request.target}", super().send
        if not self.lines or self.lines[-1] != line:
            self.lines.append(line)
        return self.respond(line, request.content or b"", lambda **changes: send(replace(request, **changes), deadline))


class Worker(Clock):
    """A process with a connection to the server of a scene. Its pauses take no time, and call `on_poll`."""

    def __init__(self, scene, script=None, on_poll=lambda: None, retry=None):
        super().__init__()
        self.scene, self.on_poll, self.retry = scene, on_poll, retry
        self.network = ScriptedLocalMode(script)
        self.network.local = scene.server

    def sleep(self, seconds):
        super().sleep(seconds)
        if seconds == 1:
            self.on_poll()

    def apply(self, wanted=WANTED, **options):
        connection = connection_over(self.network, clock=self, retry=self.retry)
        connection.server_version, connection.apis.choice = "1.39.0", "graphql"
        return Schema(connection).apply(wanted, alias=self.scene.alias, **options)


def kill_at(scene, part):
    crashed = []

    def crash(request, send):
        if crashed or part in f"{request.method} {request.target} {(request.content or b'').decode()}":
            crashed.append(request)
            raise Crash
        return send(request)

    with pytest.raises(Crash):
        Worker(scene, crash).apply()


def hiding(key, *names, since=""):
    """Return a script that leaves an object or tenant out of the lists of these classes, from some request on."""
    begun = []

    def script(request, send):
        if since.encode() in (request.content or b""):
            begun.append(request)
        response = send(request)
        is_list = any(re.search(f"class={name}(&|$)|/{name}/tenants$", request.target) for name in names)
        if not (begun and is_list and request.method == "GET" and response.status_code == 200):
            return response
        body = json.loads(response.content)
        items = body if isinstance(body, list) else body["objects"]
        items[:] = [item for item in items if key not in (item.get("id"), item.get("name"))]
        return replace(response, content=json.dumps(body).encode())

    return script


class RefusedIndex(Remote):
    """A server that refuses to build the index of `words`. For a property that it lacks, it has this status."""

    def __init__(self, status=404):
        super().__init__()
        self.status = status

    def respond(self, line, body, send):
        if line.startswith("PUT") and "/index/" in line:
            return answer(400 if "/words/" in line else self.status, {"error": [{"message": "refused"}]})
        return answer(200, {}) if line.endswith("/indexes") else send()

    def plan(self, wanted):
        plans = []
        with pytest.raises(MigrationError, match="not confirmed"):
            self.apply(wanted, confirm=plans.append)
        return plans[0].classes[0]


TOKENIZED = {"class": "Article", "properties": [OLD["properties"][0] | {"tokenization": "field"}]}
