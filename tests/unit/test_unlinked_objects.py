"""The requests by which imports and migrations add references whose targets were missing, and their interruptions."""

import json
import re
from dataclasses import replace
from uuid import UUID

import pytest

import weaviate
from tests.support.cluster import Asked, item_errors
from tests.support.definitions import prop
from tests.support.migrations import FORBIDDEN, Crash
from tests.support.stand_ins import ScriptedLocalMode, answer
from weaviate.exceptions import MigrationError

ONE, TWO, DELETED = (str(UUID(int=number)) for number in (1, 2, 3))
PAGE = {
    "class": "Page",
    "invertedIndexConfig": {"indexNullState": True},
    "properties": [prop("title", "text"), prop("rank", "int"), prop("parent", "Page")],
}
RETYPED = PAGE | {"properties": [prop("title", "text"), prop("rank", "number"), prop("parent", "Page")]}
ROOT = {"id": TWO, "title": "root"}


def child(*parents):
    return {"id": ONE, "title": "child", "parent": list(parents)}


def client_with_pages(server, definition=PAGE):
    client = weaviate.Client(":memory:", transport=server)
    client.schema.create_class(definition)
    return client


def parents_of_child(client):
    properties = client.data_object.get_by_id(ONE, class_name="Page")["properties"]
    return [each["beacon"][-36:] for each in properties.get("parent", ())]


def reference_requests(server):
    return [request.method for request in server.requests if "references" in request.target.lower()]


def test_references_to_stored_objects_go_with_their_object():
    server = ScriptedLocalMode()
    client = client_with_pages(server)
    client.batch.import_objects([ROOT], "Page", uuid="id")

    client.batch.import_objects([child(TWO, TWO)], "Page", uuid="id")

    assert parents_of_child(client) == [TWO, TWO]
    assert reference_requests(server) == []


@pytest.mark.parametrize(("has_index", "method"), [(True, "PUT"), (False, "POST")])
def test_a_later_target_takes_one_request_and_no_second_embedding(has_index, method):
    embedded = []

    def vectorize(texts):
        embedded.extend(texts)
        return [[1.0, len(text)] for text in texts]

    server = ScriptedLocalMode(vectorizer=vectorize)
    settings = {"vectorizer": "text2vec-openai", "invertedIndexConfig": {"indexNullState": has_index}}
    client = client_with_pages(server, PAGE | settings)

    client.batch.import_objects([child(TWO), ROOT], "Page", uuid="id")

    assert parents_of_child(client) == [TWO]
    assert reference_requests(server) == [method]
    assert len(embedded) == 2


def test_a_row_whose_references_are_refused_fails_with_them():
    client = client_with_pages(ScriptedLocalMode(answers={"/references/parent": FORBIDDEN}))

    result = client.batch.import_objects([child(TWO), ROOT], "Page", uuid="id", raise_on_error=False)

    assert "stored without its references, because the server refused them" in result.failed[0].reason
    (failed,) = result.failed
    assert (result.stored, failed.index, failed.stored) == (1, 0, None)
    assert failed.object["parent"] == [{"beacon": f"weaviate://localhost/Page/{TWO}"}]


@pytest.mark.parametrize("parent", [TWO, DELETED])
def test_references_that_are_added_later_have_the_consistency_level_of_the_import(parent):
    server = ScriptedLocalMode()
    client = client_with_pages(server)
    client.batch.configure(consistency_level="ALL")

    client.batch.import_objects([child(parent), ROOT], "Page", uuid="id")

    assert {Asked.of(request).level for request in server.requests if "references" in request.target} == {"ALL"}


def test_a_row_fails_if_the_server_refuses_one_of_its_references_to_missing_objects():
    def refuse_the_last(request, send):
        asked = Asked.of(request)
        if not asked.is_one_of("POST /batch/references"):
            return send(request)
        *accepted, _ = asked.body["references"]
        stored = send(replace(request, content=json.dumps(accepted).encode()))
        return answer(200, [*stored.json(), item_errors(asked, "the disk is full").json()[-1]])

    client = client_with_pages(ScriptedLocalMode(refuse_the_last))

    result = client.batch.import_objects([child(TWO, DELETED), ROOT], "Page", uuid="id", raise_on_error=False)

    assert re.search("stored without its references.*the disk is full", result.failed[0].reason)
    assert (result.stored, [item.uuid for item in result.failed]) == (1, [ONE])


def test_a_reference_that_a_tenant_refuses_over_rest_fails_its_row():
    client = client_with_pages(ScriptedLocalMode(), PAGE | {"multiTenancyConfig": {"enabled": True}})
    client.schema.add_class_tenants("Page", [weaviate.Tenant("ada")])
    client.batch.configure(callback=lambda _results: None)  # a callback needs the results of the REST API

    result = client.batch.import_objects([child(DELETED), ROOT], "Page", uuid="id", tenant="ada", raise_on_error=False)

    assert "stored without a reference" in result.failed[0].reason
    assert (result.stored, [item.uuid for item in result.failed]) == (1, [ONE])


def test_a_missing_target_in_another_class_still_fails_its_row():
    client = client_with_pages(ScriptedLocalMode())
    client.schema.create_class({"class": "Site"})
    client.schema.property.create("Page", prop("site", "Site"))

    result = client.batch.import_objects(
        [child(TWO) | {"site": [DELETED]}, ROOT], "Page", uuid="id", raise_on_error=False
    )

    (failed,) = result.failed
    assert (result.stored, failed.stored) == (1, False)
    assert failed.object.keys() == {"title", "parent", "site"}


@pytest.mark.parametrize("parents", [[DELETED, TWO], [ONE, DELETED]])
@pytest.mark.parametrize("last_request", [1, 2, 3, 4])
def test_a_migration_that_is_run_again_removes_the_stand_ins(parents, last_request):
    seen = []

    def crash_in_refill(request, send):
        if len(seen) == last_request:
            raise Crash
        is_refill = "/Page/" in request.target or b"localhost/Page/" + ONE.encode() + b"/" in (request.content or b"")
        if is_refill and "references" in request.target:
            seen.append(request)
        return send(request)

    server = ScriptedLocalMode()
    client = client_with_pages(server)
    client.batch.import_objects([child(*parents), ROOT], "Page", uuid="id")
    crashing = ScriptedLocalMode(crash_in_refill)
    crashing.local = server.local
    with pytest.raises(Crash):
        weaviate.Client(":memory:", transport=crashing).schema.apply(RETYPED)

    client.schema.apply(RETYPED)

    assert parents_of_child(client) == parents


def test_a_refill_keeps_a_reference_that_another_program_has_added():
    def add_in_refill(request, send):
        response = send(request)
        is_batch = Asked.of(request).is_one_of("BatchObjects|POST /batch/objects")
        if is_batch and b"Page_v2" not in request.content and other.data_object.exists(ONE, "Page"):
            other.data_object.reference.add(ONE, "parent", ONE, "Page", "Page")
        return response

    server = ScriptedLocalMode(add_in_refill)
    other = client_with_pages(server.local)
    other.batch.import_objects([child(TWO, DELETED), ROOT], "Page", uuid="id")

    with pytest.raises(MigrationError, match="other programs wrote to it while it was filled"):
        weaviate.Client(":memory:", transport=server).schema.apply(RETYPED)

    assert parents_of_child(other) == [ONE, TWO, DELETED]
