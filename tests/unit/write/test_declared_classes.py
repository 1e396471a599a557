"""A typed write without `ensure` creates what its class declares, but only where auto-schema would create something."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

import weaviate
from tests.support.definitions import ONE, prop, stored, typed
from tests.support.expiring_classes import DAY, definition
from tests.support.expiring_classes import typed as typed_class
from tests.support.stand_ins import DisguisedLocalMode, answer
from tests.support.tools import generated_module
from weaviate._core.definitions import properties_by_name
from weaviate._server.class_creation import CHECKPOINT_MARK, checkpoint_class
from weaviate.classes import with_extra_properties
from weaviate.exceptions import WeaviateBaseError

PATH = prop("path", "text", tokenization="field")
PAGE = {"class": "Page", "vectorizer": "none", "properties": [PATH, *typed(views="int", author="Author")]}
AUTHOR = {"class": "Author", "vectorizer": "none", "properties": typed(name="text")}


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    return generated_module(tmp_path_factory.mktemp("site") / "declared_site.py", {"classes": [PAGE, AUTHOR]})


def types_of(client):
    properties = properties_by_name(client.schema.get("Page"))
    return {name: item.get("tokenization") or item["dataType"][0] for name, item in properties.items()}


def in_block(client, page):
    with client.batch as batch:
        batch.add_data_object(page)


WRITES = {
    "create": lambda client, page: client.data_object.create(page),
    "upsert": lambda client, page: client.data_object.replace(page, uuid=ONE, upsert=True),
    "block": in_block,
    "import": lambda client, page: client.batch.import_objects([page], type(page)),
}
each_write = pytest.mark.parametrize("write", WRITES.values(), ids=WRITES)


@each_write
def test_a_missing_class_is_created_as_declared(client, site, write):
    write(client, site.Page(path="docs/api"))

    assert types_of(client) == {"path": "field", "views": "int"}  # the reference waits for its target


@each_write
def test_auto_schema_guesses_if_that_is_accepted(client, site, write):
    write(client.with_options(accept=["auto-schema"]), site.Page(path="docs/api"))

    assert types_of(client) == {"path": "word"}


def test_a_reference_is_created_with_its_class_if_its_target_exists(client, site):
    client.schema.create_class(AUTHOR)

    client.data_object.create(site.Page(path="docs"))

    assert types_of(client) == {"path": "field", "views": "int", "author": "Author"}


def test_a_property_without_a_value_is_not_added_to_a_class(client, site):
    client.schema.create_class({"class": "Page", "properties": [PATH]})

    client.data_object.create(site.Page(path="docs"))

    assert types_of(client) == {"path": "field"}


def test_a_property_that_another_program_has_added_is_looked_for_once(site):
    server = DisguisedLocalMode()
    client, other = server.client(), server.client()
    client.schema.create_class({"class": "Page", "properties": [PATH]})
    client.data_object.create(site.Page(path="docs"))
    other.schema.property.create("Page", prop("views", "int"))
    for views in range(2):
        client.data_object.create(site.Page(views=views))
    server.requests.clear()

    client.data_object.create(site.Page(views=2))

    assert [each.method for each in server.requests] == ["POST"]


def test_an_update_creates_no_class(client, site):
    with pytest.raises(WeaviateBaseError):
        client.data_object.update(site.Page(uuid=ONE, views=1))

    assert not client.schema.exists("Page")


def test_a_dry_run_adds_no_property(client, site):
    client.schema.create_class({"class": "Page", "properties": [PATH]})
    client.data_object.create({}, "Page", ONE)

    client.batch.update_objects(site.Page, [site.Page(uuid=ONE, views=1)], dry_run=True)

    assert types_of(client) == {"path": "field"}


def test_a_refused_write_leaves_no_class(client, site):
    with pytest.raises(ValueError, match="rounded-integer"):
        client.data_object.create(site.Page(views=2**60 + 1))

    assert not client.schema.exists("Page")


def test_each_write_adds_the_declared_property_that_it_needs(site):
    server = DisguisedLocalMode()
    client = server.client()
    client.schema.create_class({"class": "Page"})
    server.requests.clear()

    client.data_object.create(site.Page(views=1))
    client.data_object.create(site.Page(path="docs/api"))

    assert types_of(client) == {"path": "field", "views": "int"}
    assert ("POST", "/v1/schema") not in [(each.method, each.target) for each in server.requests]


def test_an_open_key_is_left_to_auto_schema(client, site):
    client.schema.create_class({"class": "Page"})

    client.data_object.create(with_extra_properties(site.Page(path="docs"), {"source": "a.pdf"}), site.Page, ONE)

    assert stored(client, "Page") == {ONE: {"path": "docs", "source": "a.pdf"}}


@pytest.mark.parametrize("is_ensured", [False, True])
def test_a_call_by_name_knows_the_time_to_live_of_a_new_class_with_references(is_ensured):
    client = DisguisedLocalMode().client()
    model = typed_class(definition("_lastUpdateTimeUnix", DAY))
    name = model.__collection__
    if is_ensured:
        client.schema.ensure(model)
    client.data_object.create(model(n=1), uuid=ONE)

    with client.batch as batch, pytest.raises(ValueError, match="early-expiry"):
        batch.add_reference(ONE, name, "answers", ONE, name)


def test_nothing_is_created_if_auto_schema_is_off(site):
    missing = answer(422, {"error": [{"message": 'invalid object: class "Page" not found in schema'}]})

    def script(request, send):
        item = json.loads(request.content) if request.target == "/v1/objects" else {}
        return missing if (item.get("class"), item.get("tenant")) == ("Page", "anna") else send(request)

    server = DisguisedLocalMode(script)

    with pytest.raises(WeaviateBaseError, match="not found in schema"):
        server.client().data_object.create(site.Page(path="docs"), tenant="anna")

    assert not server.client().schema.exists("Page")


class Refusing(DisguisedLocalMode):
    """Answers each request that creates something under this path with a status."""

    def __init__(self, status, path="/v1/schema"):
        super().__init__()
        self.status, self.path = status, path
        self.other = weaviate.Client(":memory:", transport=self.local)

    def script(self, request, send):
        is_refused = request.method == "POST" and request.target.startswith(self.path)
        return answer(self.status) if is_refused else super().script(request, send)


@pytest.mark.parametrize("status", [403, 404, 405])
def test_a_class_that_may_not_be_created_is_left_to_the_server_and_tried_once(site, status):
    server = Refusing(status)
    client = server.client()

    client.data_object.create(site.Page(path="docs"))
    client.data_object.create(site.Page(views=1))

    assert len(stored(server.other, "Page")) == 2
    assert [each.method for each in server.requests if each.target.startswith("/v1/schema")].count("POST") == 1


@pytest.mark.parametrize(("status", "is_reference"), [(422, False), (400, True)])
def test_a_property_that_is_rejected_stops_the_write(site, status, is_reference):
    server = Refusing(status, "/v1/schema/Page/properties")
    server.other.schema.create_class(AUTHOR if is_reference else {"class": "Page", "properties": [PATH]})

    with pytest.raises(WeaviateBaseError, match=r"To leave the class to auto-schema.*accept=\[.auto-schema"):
        server.client().data_object.create(site.Page(views=1))

    assert stored(server.other, "Page") == {}


def test_a_name_that_a_migration_has_freed_gets_no_class(site):
    missing = answer(404)
    server = DisguisedLocalMode(answers={"/v1/objects": missing})
    client = server.client()
    client.schema.create_class({"class": checkpoint_class("Page"), "description": CHECKPOINT_MARK})

    with pytest.raises(WeaviateBaseError, match="404"):
        client.data_object.create(site.Page(path="docs"))
    assert not client.schema.exists("Page")

    server.answers = {}
    other = weaviate.Client(":memory:", transport=server.local)
    other.schema.create_class({"class": "Page"})
    client.data_object.create(site.Page(path="docs"))
    assert types_of(client) == {"path": "field"}


def test_a_class_that_the_key_may_not_read_is_taken_to_exist(site):
    server = DisguisedLocalMode()
    other = weaviate.Client(":memory:", transport=server.local)
    other.schema.create_class({"class": "Page", "properties": [PATH]})
    server.answers = {"/v1/schema": answer(403)}

    server.client().data_object.create(site.Page(path="docs"), uuid=ONE)

    assert stored(other, "Page") == {ONE: {"path": "docs"}}


def test_programs_that_start_together_all_store_their_objects(site):
    server = DisguisedLocalMode()

    with ThreadPoolExecutor(4) as threads:
        list(threads.map(lambda views: server.client().data_object.create(site.Page(views=views)), range(4)))

    assert (types_of(server.client()), len(stored(server.client(), "Page"))) == ({"path": "field", "views": "int"}, 4)
