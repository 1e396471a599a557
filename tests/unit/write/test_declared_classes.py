"""A typed write without `ensure` creates what its class declares, but only where auto-schema would create something."""

from concurrent.futures import ThreadPoolExecutor

import pytest

import weaviate
from tests.support.definitions import ONE, prop, stored, typed
from tests.support.stand_ins import DisguisedLocalMode, answer
from tests.support.tools import generated_module
from weaviate._core.definitions import properties_by_name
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


def test_nothing_is_created_if_auto_schema_is_off(site):
    missing = answer(422, {"error": [{"message": 'invalid object: class "Page" not found in schema'}]})
    server = DisguisedLocalMode(answers={"/v1/objects": missing})

    with pytest.raises(WeaviateBaseError, match="not found in schema"):
        server.client().data_object.create(site.Page(path="docs"))

    assert not server.client().schema.exists("Page")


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
