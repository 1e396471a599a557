"""`schema.ensure` beside migrations, other workers and roles."""

import asyncio
import warnings
from contextlib import suppress
from itertools import count

import pytest

import weaviate
from tests.support.definitions import typed
from tests.support.migrations import CONVERTED, FORBIDDEN, OLD, WANTED, Scene, classes, crash_at, each_way
from tests.support.stand_ins import ScriptedLocalMode
from tests.support.tools import generated_module
from weaviate.exceptions import UnexpectedStatusCodeException

pytestmark = pytest.mark.filterwarnings("error")

WITH_TITLE = OLD | {"properties": typed(words="text", title="text")}


def worker(scene, script=None):
    """Return another client of a scene's server, and the list of its requests."""
    network = ScriptedLocalMode(script)
    network.local = scene.server
    client = weaviate.Client(":memory:", transport=network)
    network.requests.clear()
    return client, network.requests


def only_reads_classes(request, send):
    is_allowed = request.method == "GET" and request.target.startswith(("/v1/schema", "/v1/meta", "/v1/.well-known"))
    return send(request) if is_allowed else FORBIDDEN


def test_with_nothing_to_add_any_number_of_classes_takes_two_requests():
    scene = Scene("moved alias")
    wanted = {"classes": [OLD, *({"class": f"Book{number}"} for number in range(5))]}
    scene.client.schema.ensure(wanted)
    client, requests = worker(scene)

    client.schema.ensure(wanted)

    assert [request.target for request in requests] == ["/v1/aliases", "/v1/schema"]


@each_way
def test_the_permission_to_read_classes_is_enough(way):
    client, requests = worker(Scene(way), only_reads_classes)

    client.schema.ensure(OLD)

    assert len(requests) <= 3


@pytest.mark.parametrize("wanted", [WITH_TITLE, {"class": "Book"}])
def test_an_addition_that_the_server_refuses_is_an_error(wanted):
    client, _ = worker(Scene("new alias"), only_reads_classes)

    with pytest.raises(UnexpectedStatusCodeException, match="forbidden"):
        client.schema.ensure(wanted)


@each_way
def test_a_worker_that_starts_after_any_write_of_a_migration_writes_nothing(way):
    scene = Scene(way)
    client, requests = worker(scene)

    def start(_):
        if "Article_migration" in classes(scene):
            with pytest.warns(UserWarning, match="Article: finish its migration"):
                client.schema.ensure(WITH_TITLE)

    scene.apply(after=start)

    assert {request.method for request in requests} == {"GET"}
    assert (scene.objects(), scene.is_tidy()) == (CONVERTED, True)


def test_a_class_is_not_created_if_a_migration_has_freed_its_name_since_the_schema_was_read():
    scene = Scene("alias to class")

    def migrate_meanwhile(request, send):
        if request.target == "/v1/aliases":
            return FORBIDDEN
        if request.target == "/v1/schema/Article":
            crash_at(scene, "Incomplete")
            with suppress(UnexpectedStatusCodeException):
                scene.client.rest.aliases.delete("Article")
        return send(request)

    client, requests = worker(scene, migrate_meanwhile)

    with pytest.warns(UserWarning, match="Article: finish its migration"):
        client.schema.ensure(OLD)

    assert {request.method for request in requests} == {"GET"}


@pytest.mark.parametrize("pages", ["int", "text"])
def test_a_worker_of_another_release_may_come_before_any_request(pages):
    mine = {"class": "Book", "properties": typed(pages="int", cites="Book", isbn="text")}
    theirs = {"class": "Book", "properties": typed(pages=pages, cites="Book")}
    for number in count(2):
        scene, numbers = Scene("new alias"), count(1)

        def overtake(request, send, scene=scene, numbers=numbers, number=number):
            if next(numbers) == number:
                scene.client.schema.ensure(theirs)
            return send(request)

        with warnings.catch_warnings(record=True, action="always") as caught:
            worker(scene, overtake)[0].schema.ensure(mine)

        names = [item["name"] for item in scene.client.schema.get("Book")["properties"]]
        assert sorted(names) == ["cites", "isbn", "pages"], number
        if next(numbers) <= number:
            break
        assert len(caught) == (pages == "text"), number
    assert number > 8


@pytest.mark.parametrize("is_finished", [False, True])
def test_a_reference_to_a_migrating_class_or_an_alias_is_left_out(is_finished):
    scene = Scene("new alias")
    scene.apply(switch=is_finished)
    scene.client.schema.ensure({"class": "Note", "properties": typed(text="text")})

    with pytest.warns(UserWarning, match=r"Note: add about \(Article\)\."):
        scene.client.schema.ensure({"class": "Note", "properties": typed(text="text", about="Article")})

    assert [item["name"] for item in scene.client.schema.get("Note")["properties"]] == ["text"]


def test_a_property_whose_name_has_another_case_on_the_server_does_not_stop_the_start():
    with pytest.warns(UserWarning, match="add wORDS"):
        Scene("new alias").client.schema.ensure(OLD | {"properties": typed(wORDS="text")})


def test_the_asyncio_client_adds_and_warns():
    async def start():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.schema.ensure(WITH_TITLE)
            with pytest.warns(UserWarning, match="convert words from text to int"):
                await client.schema.ensure(WANTED)
            return await client.schema.contains(WITH_TITLE)

    assert asyncio.run(start())


@pytest.mark.parametrize("method", ["ensure", "diff", "apply"])
def test_a_list_of_classes_or_a_python_class_is_refused_with_the_forms_that_work(method):
    class Article: ...

    with weaviate.Client(":memory:") as client:
        for wanted in (Article, [Article], [OLD]):
            with pytest.raises(TypeError, match=r'the module of your typed classes.*\{"classes": \[\.\.\.\]\}'):
                getattr(client.schema, method)(wanted)


@pytest.fixture
def requiring_title(tmp_path):
    return generated_module(tmp_path / "titled_articles.py", WITH_TITLE, "--required=Article.*")


def test_a_required_property_that_exists_takes_no_request(requiring_title):
    scene = Scene("refill")
    scene.client.schema.ensure(WITH_TITLE)
    client, requests = worker(scene)

    client.schema.ensure(requiring_title)

    assert [request.target for request in requests] == ["/v1/aliases", "/v1/schema"]


def test_an_empty_class_gains_a_required_property_without_a_warning(client, requiring_title):
    client.schema.ensure(OLD)

    client.schema.ensure(requiring_title)

    assert not client.schema.diff(WITH_TITLE)


def test_a_required_property_is_added_without_the_permission_to_read_objects(requiring_title, caplog):
    scene = Scene("refill")
    client, _ = worker(scene, lambda request, send: FORBIDDEN if "/objects" in request.target else send(request))

    client.schema.ensure(requiring_title)

    assert not scene.client.schema.diff(WITH_TITLE)
    assert "could not be checked for required properties" in caplog.text
