"""Ctrl-C ends a wait although the system does not: on Windows, or if the signal arrives just before the wait."""

import _thread
import itertools
import os
import sys
import threading
from contextlib import contextmanager
from types import SimpleNamespace

import pytest

import weaviate
from tests.support.stand_ins import answer, serving, wait_for_reader_of_pipe
from weaviate.cli.command_line import main
from weaviate.local.server import Server

UUID = "00000000-0000-0000-0000-000000000001"


@contextmanager
def ctrl_c_after(event, give_in):
    """Press Ctrl-C during the block. If that does not end it, `give_in` ends what it waits for, and the test fails."""
    is_over, was_stuck = threading.Event(), threading.Event()

    def press():
        if event.wait(60) and not is_over.wait(0.2):
            _thread.interrupt_main()
        if not is_over.wait(20):
            was_stuck.set()
        give_in()

    thread = threading.Thread(target=press)
    try:
        thread.start()
        yield
    finally:
        is_over.set()
        thread.join()
        assert not was_stuck.is_set()


class StallingServer:
    """Without `may_answer`, it answers only requests for the schema, and searches."""

    def __init__(self):
        self._server = Server()
        self.may_answer, self.has_stalled = threading.Event(), threading.Event()
        self.may_answer.set()

    def respond(self, request):
        is_answered = "/schema" in request.target or request.target.endswith(("/Search", "/graphql"))
        if not is_answered and not self.may_answer.is_set():
            self.has_stalled.set()
            self.may_answer.wait()
        return self._server.respond(request)


def update(client, _server):
    return lambda: client.batch.update_objects("Article", [{"id": UUID, "title": "Moon"}], progress=False)


def shutdown(client, server):
    client.batch.configure(batch_size=1, dynamic=False, num_workers=2, callback=None)
    client.batch.add_data_object({"title": "Moon"}, "Article")
    assert server.has_stalled.wait(60)
    return client.batch.shutdown


def free_connection(client, server):
    threading.Thread(target=client.is_live).start()
    assert server.has_stalled.wait(60)
    return client.get_meta


@pytest.mark.parametrize("prepare", [update, shutdown, free_connection])
def test_a_wait_for_other_threads(prepare):
    server = StallingServer()
    config = weaviate.Config(connection_config=weaviate.ConnectionConfig(session_pool_maxsize=1))
    with serving(server.respond) as url, weaviate.Client(url, additional_config=config) as client:
        client.data_object.create({"title": "Tides"}, "Article", UUID)
        server.may_answer.clear()
        call = prepare(client, server)

        with pytest.raises(KeyboardInterrupt), ctrl_c_after(server.has_stalled, server.may_answer.set):
            call()


def test_an_interrupted_export_waits_for_no_restart_and_can_go_on():
    server, earlier = StallingServer(), set(threading.enumerate())
    is_down, refused = threading.Event(), []

    def respond(request):
        response = server.respond(request)
        if is_down.is_set():
            refused.append(request.target)
            return answer(503, retry_after="0")
        return response

    def go_down():
        is_down.set()
        server.may_answer.set()

    with serving(respond) as url, weaviate.Client(url) as client:
        client.data_object.create({"title": "Tides"}, "Article", UUID)
        server.may_answer.clear()
        export = client.data_object.export("Article", parallel=1)

        with pytest.raises(KeyboardInterrupt), ctrl_c_after(server.has_stalled, go_down):
            export.to_dicts()
        for thread in set(threading.enumerate()) - earlier:
            if thread.name == "weaviate-read":
                thread.join()
        is_down.clear()

        assert not any("/ready" in target for target in refused)
        assert len(export.to_dicts()) == 1


@pytest.mark.parametrize("interrupted", [1, 2])
def test_an_export_loses_no_batch_if_the_interrupt_comes_while_it_starts_a_read(monkeypatch, interrupted):
    start, calls = threading.Thread.start, itertools.count(1)

    def start_or_interrupt(thread):
        if thread.name == "weaviate-read" and next(calls) == interrupted:
            raise KeyboardInterrupt
        start(thread)

    with weaviate.Client(":memory:") as client:
        stored = [client.data_object.create({"title": "Tides"}, "Article") for _ in range(3)]
        monkeypatch.setattr(threading.Thread, "start", start_or_interrupt)
        with client.data_object.export("Article", batch_size=1, parallel=1, progress=False) as export:
            position = export.position

            with pytest.raises(KeyboardInterrupt):
                next(export)

            assert export.position == position
            uuids = [item["id"] for batch in export for item in batch]

    assert sorted(uuids) == sorted(stored)


def test_a_wait_for_standard_input(monkeypatch, tmp_path):
    (reader, writer), is_opened = os.pipe(), threading.Event()

    def fileno():
        is_opened.set()
        return reader

    monkeypatch.setattr(sys, "stdin", SimpleNamespace(fileno=fileno))
    with ctrl_c_after(is_opened, lambda: os.close(writer)):
        status = main(["import", "-", "--class", "Article", "--url", str(tmp_path / "library.db")])
    wait_for_reader_of_pipe()
    os.close(reader)

    assert status == 130
