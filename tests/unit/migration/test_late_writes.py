"""A proxy holds back one write of a migration, and delivers it after the migration has ended."""

import re
import threading
import time
from contextlib import suppress

import pytest

from tests.support.definitions import ONE, TWO
from tests.support.migrations import (
    AFTER_REFILL,
    CONVERTED,
    FORBIDDEN,
    OLD,
    WANTED,
    Crash,
    Scene,
    Worker,
    classes,
    each_way,
    kill_at,
)
from tests.support.stand_ins import answer
from weaviate import Retry, Tenant
from weaviate.connect.transport import Deadline
from weaviate.exceptions import MigrationError, WeaviateBaseError, WeaviateConnectionError, WeaviateTimeoutError

DELETE_OF_CLASS = "DELETE /v1/schema/Article "
FREEZE = 'PUT /v1/schema/Article/shards/a {"status":"READONLY"}'
RISK = "They would undo"


def text_of(request):
    return f"{request.method} {request.target} {(request.content or b'').decode()}"


def is_write(request):
    return request.method != "GET" and "graphql" not in request.target


def is_heartbeat(request):
    return request.method == "PATCH" and request.target.endswith("2")


class Proxy:
    """Holds back the first write for which `is_chosen(request)` is true.

    The run that sent it "times out", "is killed", or "stalls" until another run has finished and the write has landed.
    """

    def __init__(self, scene, is_chosen, fate, monkeypatch):
        self.scene, self.is_chosen, self.fate, self.monkeypatch = scene, is_chosen, fate, monkeypatch
        self.held, self.errors, self.edited = None, [], None
        self.lock = threading.RLock()

    def __call__(self, request, send):
        with self.lock:  # the other threads of the run share its fate
            if self.held and self.fate == "is killed":
                raise Crash
            if self.held or not is_write(request) or not self.is_chosen(request):
                return send(request)
            self.held = request
            if self.fate == "times out":
                raise WeaviateTimeoutError("no response")
            if self.fate == "is killed":
                raise Crash
            later = time.time() + 60
            self.monkeypatch.setattr(time, "time", lambda: later)
            return self.finish_and_deliver()

    def migrate(self, script=None):
        try:
            Worker(self.scene, script).apply()
        except WeaviateBaseError as error:
            self.errors.append(" ".join([str(error), *getattr(error, "__notes__", ())]))

    def finish_and_deliver(self):
        """Let another run finish if the name does not lead to the new class yet. Edit its objects, and deliver."""
        scene = self.scene
        if self.fate != "times out" or "has the new schema" not in "".join(self.errors):
            self.migrate()
        scene.client.data_object.replace({"words": 7}, "Article", ONE, [7.0], tenant=scene.tenant)
        self.edited = scene.objects()
        return scene.server.send(self.held, Deadline())

    def run(self):
        with suppress(Crash):
            self.migrate(self)
        if self.held and self.fate != "stalls":
            self.finish_and_deliver()


def holding(scene, part, fate, monkeypatch):
    proxy = Proxy(scene, lambda request: part in text_of(request), fate, monkeypatch)
    proxy.run()
    assert proxy.held
    return proxy


def uuids_by_class(scene):
    """Return the uuids in each class that has the tenant of the scene."""
    found = {}
    for name in classes(scene):
        with suppress(WeaviateBaseError):
            found[name] = {item["id"] for item in scene.client.data_object.iterate(name, tenant=scene.tenant)}
    return found


def takes_writes(scene):
    with suppress(WeaviateBaseError):
        return bool(scene.client.data_object.create({}, "Article", tenant=scene.tenant))
    return False


def writes_of(way, tenant):
    """Return each write of a migration as a function that recognizes it: by its kind, and its number among these."""

    def kind_of(request):
        if is_heartbeat(request):
            return None
        return request.method, request.template, b"Incomplete" in (request.content or b"")

    def chooser(kind, number):
        seen = []

        def is_chosen(request):
            seen.append(kind_of(request))
            return seen.count(kind) == number

        return is_chosen

    rehearsal = Worker(Scene(way, tenant))
    rehearsal.apply()
    kinds = [kind for request in rehearsal.network.requests if is_write(request) and (kind := kind_of(request))]
    # The request for the free name is repeated for as long as the delete takes, so the numbers are limited.
    numbers = {kind: min(kinds.count(kind), 20 if kind[0] == "PATCH" else 6) for kind in kinds}
    return [chooser(kind, number) for kind, last in numbers.items() for number in range(1, last + 1)]


@pytest.mark.exhaustive
@each_way
@pytest.mark.parametrize("tenant", [None, "a"])
@pytest.mark.parametrize("fate", ["times out", "is killed", "stalls"])
def test_whichever_write_lands_late_nothing_is_lost_in_silence(way, tenant, fate, monkeypatch, caplog):
    held = 0
    for is_chosen in writes_of(way, tenant):
        caplog.clear()
        scene = Scene(way, tenant)
        proxy = Proxy(scene, is_chosen, fate, monkeypatch)

        proxy.run()

        if proxy.held is None:
            continue
        held += 1
        write = text_of(proxy.held)[:200]
        assert any(uuids >= {ONE, TWO} for uuids in uuids_by_class(scene).values()), write
        said = " ".join([*proxy.errors, *caplog.messages])
        if DELETE_OF_CLASS in write and way == "refill":
            assert "Article_v2 is kept" in caplog.text
            continue
        if scene.objects() != proxy.edited:
            assert re.search("would undo|may undo", said), write
        if not takes_writes(scene):
            assert "apply the schema again, which undoes it" in said, write
            Worker(scene).apply()
            assert takes_writes(scene), write
    assert held > 15


@pytest.mark.parametrize("fate", ["times out", "is killed", "stalls"])
def test_the_copy_of_a_refill_is_kept_while_a_delete_of_the_class_may_land(fate, monkeypatch, caplog):
    scene = Scene("refill")

    proxy = holding(scene, DELETE_OF_CLASS, fate, monkeypatch)

    assert uuids_by_class(scene)["Article_v2"] == {ONE, TWO}
    assert "schema.delete_class('Article_v2')" in caplog.text
    assert len(proxy.errors) == (fate == "stalls")


def test_it_is_not_kept_for_a_delete_that_the_server_has_refused():
    scene, refusals = Scene("refill"), [answer(429)]

    def refuse_once(request, send):
        return refusals.pop() if refusals and DELETE_OF_CLASS in text_of(request) else send(request)

    Worker(scene, refuse_once).apply()

    assert (refusals, scene.objects(), scene.is_tidy()) == ([], CONVERTED, True)


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_late_delete_does_not_hit_an_alias_and_so_the_stalled_run_reports_no_loss(monkeypatch):
    scene = Scene("new alias")

    proxy = holding(scene, DELETE_OF_CLASS, "stalls", monkeypatch)

    assert (proxy.errors, scene.objects()) == ([], proxy.edited)


@pytest.mark.parametrize("way", ["new alias", "refill"])
def test_giving_up_keeps_the_copy_while_a_delete_of_the_class_may_land(way):
    scene = Scene(way)
    kill_at(scene, DELETE_OF_CLASS)

    Worker(scene).apply(OLD)

    assert uuids_by_class(scene) == {"Article": {ONE, TWO}, "Article_v2": {ONE, TWO}}


@pytest.mark.parametrize("way", ["new alias", "refill"])
def test_a_run_reports_no_success_if_its_delete_lands_while_it_verifies_the_copy_again(way):
    scene, held = Scene(way), []
    failure = answer(500, {"error": [{"message": "boom"}]})

    def script(request, send):
        if not held and text_of(request).startswith(DELETE_OF_CLASS):
            held.append(request)
            for shard in scene.client.schema.get_class_shards("Article"):  # as in a restart of the node
                scene.client.schema.update_class_shard("Article", "READY", shard["name"])
            return failure
        if len(held) == 1 and request.method == "PUT" and "READONLY" in text_of(request):
            held.append(request)
            scene.client.schema.delete_class("Article")
            return failure
        return send(request)

    with pytest.raises(MigrationError, match=r"Article was deleted or replaced while it was copied\. Keep Article_v2"):
        Worker(scene, script).apply()

    assert uuids_by_class(scene)["Article_v2"] == {ONE, TWO}


def test_a_run_that_resumes_after_the_delete_has_landed_leaves_nothing_behind():
    scene = Scene("refill")
    kill_at(scene, AFTER_REFILL)

    Worker(scene).apply()

    assert (scene.objects(), scene.is_tidy()) == (CONVERTED, True)


@pytest.mark.parametrize("fate", ["times out", "is killed"])
def test_the_next_run_frees_a_tenant_that_a_late_request_has_made_read_only(fate, monkeypatch):
    scene = Scene("refill", "a")
    proxy = holding(scene, FREEZE, fate, monkeypatch)
    assert "apply the schema again, which undoes it" in proxy.errors[0]

    Worker(scene).apply()

    assert (takes_writes(scene), scene.is_tidy(), scene.tenants()) == (True, True, {"a": "HOT", "z": "COLD"})


def test_a_run_that_was_taken_over_freezes_no_further_tenant_and_frees_the_last_one(monkeypatch):
    scene, freezes, later = Scene("refill", "a"), [], time.time() + 60
    scene.client.schema.update_class_tenants("Article", [Tenant("z")])

    def stall(request, send):
        if request.content == b'{"status":"READONLY"}':
            freezes.append(request)
            with suppress(MigrationError):
                Worker(scene).apply()
            Worker(scene).apply()
            monkeypatch.setattr(time, "time", lambda: later)
        return send(request)

    Worker(scene, stall).apply()

    statuses = {shard["status"] for shard in scene.client.schema.get_class_shards("Article")}
    assert (len(freezes), statuses, scene.is_tidy()) == (1, {"READY"}, True)


class LostCheckpoint:
    """Once requests with each of some texts have come in turn, the run stalls, and its checkpoint can't be read."""

    def __init__(self, monkeypatch, *parts):
        self.monkeypatch, self.parts = monkeypatch, list(parts)

    def __call__(self, request, send):
        if not self.parts and "GET /v1/objects/Article_migration/" in text_of(request):
            return answer(500)
        if self.parts and self.parts[0] in text_of(request):
            self.parts.pop(0)
            later = time.time() + 60
            self.monkeypatch.setattr(time, "time", lambda: later)
        return send(request)


def test_a_stalled_run_that_can_not_tell_whether_it_was_taken_over_writes_nothing(monkeypatch):
    scene = Scene("new alias")
    worker = Worker(scene, LostCheckpoint(monkeypatch, "POST /v1/aliases"))

    with pytest.raises(WeaviateBaseError, match="500"):
        worker.apply()

    assert not [request for request in worker.network.requests if request.method == "PUT"]


def test_it_still_makes_a_class_writable_again(monkeypatch):
    scene = Scene("moved alias")
    script = LostCheckpoint(monkeypatch, "PUT /v1/aliases/Article ", "GET /v1/schema/Article_v2/shards")

    with pytest.raises(WeaviateBaseError, match="500"):
        Worker(scene, script).apply(keep_old=True)

    assert [shard["status"] for shard in scene.client.schema.get_class_shards("Article_v2")] == ["READY"]


def failing_once(failure, then=()):
    """Return a script that ends the first batch with `failure`, and the next requests with those of `then`."""
    waiting = [failure, *then]

    def script(request, send):
        has_begun = len(waiting) <= len(then)
        if not waiting or request.method == "PATCH" or not (has_begun or "/batch/" in request.target):
            return send(request)
        outcome = waiting.pop(0)
        if isinstance(outcome, Exception):
            raise outcome
        return outcome

    return script


@pytest.mark.parametrize("accept", [[], ["writers"]])
@pytest.mark.parametrize(
    "failure", [WeaviateTimeoutError("late"), WeaviateConnectionError("cut"), answer(502), answer(504)]
)
def test_a_run_with_an_unanswered_batch_finishes_and_says_what_may_be_undone(failure, accept, caplog):
    scene = Scene("new alias")

    plan = Worker(scene, failing_once(failure)).apply(accept=accept)

    (warning,) = [record.message for record in caplog.records if RISK in record.message]
    assert re.search(r"was carried out.* for Article got no response.*\(POST /batch/objects\)", warning)
    assert re.search("Wait a minute.*If a proxy", warning)
    assert (bool(plan), scene.objects(), scene.is_tidy()) == (True, CONVERTED, True)


def test_the_warning_names_each_copied_class_and_no_other(caplog):
    scene = Scene("new alias")
    scene.client.schema.create_class(OLD | {"class": "Book"})
    wanted = {"classes": [WANTED, WANTED | {"class": "Book"}, {"class": "Shelf"}]}

    Worker(scene, failing_once(answer(504))).apply(wanted)

    assert "requests for Article, Book got no response" in caplog.text


def test_the_warning_names_a_request_that_ran_beside_others(monkeypatch, caplog):
    holding(Scene("refill"), DELETE_OF_CLASS, "times out", monkeypatch)

    assert "may still carry them out (DELETE /schema/{className})" in caplog.text


def test_a_run_whose_requests_were_all_answered_logs_no_warning(caplog):
    Worker(Scene("new alias")).apply()

    assert "was carried out" not in caplog.text


def test_a_run_that_fails_after_an_unanswered_batch_names_it_in_the_error():
    with pytest.raises(WeaviateBaseError, match="(?s)403.*requests for Article got no response"):
        Worker(Scene("new alias"), failing_once(answer(504), then=[FORBIDDEN] * 3)).apply()


@pytest.mark.parametrize(("seconds", "is_risk"), [(0, False), (30, True)])
def test_status_503_is_the_timeout_of_a_proxy_only_if_it_took_long(caplog, seconds, is_risk):
    fail = failing_once(answer(503))

    def script(request, send):
        response = fail(request, send)
        if response.status_code == 503:
            worker.sleep(seconds)
        return response

    worker = Worker(Scene("new alias"), script)
    worker.apply()

    assert (RISK in caplog.text) == is_risk


def partial_upload():
    error = WeaviateConnectionError("cut")
    error.is_partial = True
    return error


@pytest.mark.parametrize("failure", [partial_upload(), answer(408)])
def test_a_batch_whose_upload_was_not_completed_is_no_risk(failure, caplog):
    scene = Scene("new alias")

    Worker(scene, failing_once(failure)).apply()

    assert (scene.objects(), scene.is_tidy()) == (CONVERTED, True)
    assert RISK not in caplog.text


def test_a_batch_that_ended_with_the_server_is_no_risk(caplog):
    scene, refused = Scene("new alias"), WeaviateConnectionError("refused")
    refused.sent = False

    Worker(scene, failing_once(WeaviateConnectionError("cut"), then=[refused])).apply()

    assert (scene.objects(), scene.is_tidy()) == (CONVERTED, True)
    assert RISK not in caplog.text


def test_a_server_that_has_stopped_does_not_explain_a_timeout(caplog):
    refused = WeaviateConnectionError("refused")
    refused.sent = False

    Worker(Scene("new alias"), failing_once(WeaviateTimeoutError("late"), then=[refused])).apply()

    assert RISK in caplog.text


def failing_until_probed(status, readiness):
    """Return a script that answers batches with `status`, until the client has asked whether the server is ready."""
    probes = [answer(readiness)]

    def script(request, send):
        if probes and request.target.endswith("/ready"):
            return probes.pop()
        return answer(status) if probes and "/batch/" in request.target else send(request)

    return script


@pytest.mark.parametrize("readiness", [500, 503])
def test_a_batch_that_a_proxy_has_cut_is_no_risk_if_the_server_was_down(readiness, caplog):
    scene = Scene("new alias")

    Worker(scene, failing_until_probed(502, readiness), retry=Retry()).apply()

    assert (scene.objects(), scene.is_tidy()) == (CONVERTED, True)
    assert RISK not in caplog.text


@pytest.mark.parametrize(("status", "readiness"), [(502, 200), (504, 503)])
def test_it_is_a_risk_if_the_server_was_up_or_the_proxy_has_stopped_waiting(status, readiness, caplog):
    Worker(Scene("new alias"), failing_until_probed(status, readiness), retry=Retry()).apply()

    assert RISK in caplog.text


@pytest.mark.parametrize("part", ["GET /v1/objects?after=&class=Article_v2", "PATCH /v1/objects/"])
def test_an_unanswered_read_or_checkpoint_is_no_risk(part, caplog):
    scene, failures = Scene("new alias"), [answer(504)]

    def time_out_once(request, send):
        is_chosen = part in text_of(request) and "Article_v2" in classes(scene) and not is_heartbeat(request)
        return failures.pop() if failures and is_chosen else send(request)

    Worker(scene, time_out_once).apply()

    assert (failures, scene.objects(), scene.is_tidy()) == ([], CONVERTED, True)
    assert RISK not in caplog.text
