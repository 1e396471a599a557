"""A vector is stored under the name that it was given for, or the write is refused."""

import asyncio
import json
from contextlib import nullcontext

import numpy as np
import pytest

import weaviate
from tests.search.program_parts import generated_class
from tests.support.definitions import prop, uid
from tests.support.servers import before, wait_until_writable
from tests.support.stand_ins import URL, ScriptedLocalMode
from weaviate.exceptions import BatchError, UnexpectedStatusCodeException
from weaviate.local import ProductionWarning

pytestmark = pytest.mark.not_for("file", "reopened", "http_without_graphql", reason="the same as other forms")

LARGE = {"large": {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}}
FIRST, OLD, NEW = [0.0, 0.0, 1.0], [1.0, 0.0, 0.0], [0.0, 1.0, 0.0]
BOTH = {"": OLD, "large": NEW}


def columns(vector):
    return {name: [each] for name, each in vector.items()}


def add_to_batch(client, name, vector):
    with client.batch as batch:
        batch.add_data_object({}, name, uid(0), vector)


def create(client, name, vector):
    client.data_object.delete(uid(0), name)
    client.data_object.create({}, name, uid(0), vector)


def import_row(client, name, vector):
    client.batch.import_objects([{"id": uid(0), "n": 1}], name, vector=columns(vector))


WRITES = {
    "create": create,
    "replace": lambda client, name, vector: client.data_object.replace({}, name, uid(0), vector),
    "upsert": lambda client, name, vector: client.data_object.replace({}, name, uid(0), vector, upsert=True),
    "update": lambda client, name, vector: client.data_object.update({}, name, uid(0), vector),
    "batch": add_to_batch,
    "import": import_row,
    "update_objects": lambda client, name, vector: client.batch.update_objects(
        name, [{"id": uid(0)}], vector=columns(vector)
    ),
}
EACH_WRITE = pytest.mark.parametrize("write", WRITES.values(), ids=WRITES)


@pytest.fixture
def strict(client):
    """A client whose batches raise for a failed object."""
    own = client.with_options()
    own.batch.configure(raise_on_error=True)
    return own


@pytest.fixture
def only_large(client, make_class):
    name = make_class(prop("n", "int"), vectorConfig=LARGE)
    client.data_object.create({}, name, uid(0), {"large": FIRST})
    return name


def vectors_in(client, name):
    found = client.data_object.get_by_id(uid(0), class_name=name, with_vector=True) or {}
    return {"": found.get("vector"), "large": found.get("vectors", {}).get("large")}


@pytest.mark.since("1.31")
@EACH_WRITE
def test_an_unnamed_vector_does_not_replace_the_only_named_one(strict, only_large, write):
    with pytest.raises((BatchError, UnexpectedStatusCodeException), match="vector.*default"):
        write(strict, only_large, BOTH)

    assert vectors_in(strict, only_large)["large"] in (FIRST, None)


@pytest.mark.only(*before("1.31"))
@EACH_WRITE
def test_an_older_server_keeps_the_only_named_vector(strict, only_large, write, back_end):
    write(strict, only_large, BOTH)

    unnamed = OLD if back_end.version == "1.24" else None  # 1.24 stores it without an index
    assert vectors_in(strict, only_large) == {"": unnamed, "large": NEW}


@pytest.mark.only("1.30")
@EACH_WRITE
def test_the_experimental_class_with_both_kinds_keeps_both(url_with, write):
    url = url_with({"EXPERIMENTAL_BACKWARDS_COMPATIBLE_NAMED_VECTORS": "true"})
    with weaviate.Client(url) as client:
        client.batch.configure(raise_on_error=True)
        client.schema.delete_all()
        client.schema.create_class({"class": "Article", "vectorizer": "none", "properties": [prop("n", "int")]})
        client.schema.update_config("Article", {"vectorConfig": LARGE})
        wait_until_writable(client, "Article")
        client.data_object.create({}, "Article", uid(0), {"": FIRST, "large": FIRST})

        write(client, "Article", BOTH)

        assert vectors_in(client, "Article") == BOTH


@pytest.mark.since("1.30")
@EACH_WRITE
@pytest.mark.parametrize("vector", [{"": NEW}, {"": NEW, "large": NEW}], ids=["alone", "equal"])
def test_an_unnamed_vector_stands_for_the_only_named_one_if_it_contradicts_none(strict, only_large, write, vector):
    write(strict, only_large, vector)

    assert vectors_in(strict, only_large) == {"": None, "large": NEW}


@pytest.mark.since("1.31")
@EACH_WRITE
@pytest.mark.parametrize("convert", [list, np.array], ids=["list", "array"])
def test_a_class_with_both_kinds_keeps_both(strict, make_class, write, convert):
    name = make_class(prop("n", "int"), vectorizer="none")
    strict.schema.update_config(name, {"vectorConfig": LARGE})
    wait_until_writable(strict, name)
    strict.data_object.create({}, name, uid(0), {"": FIRST, "large": FIRST})

    write(strict, name, {key: convert(vector) for key, vector in BOTH.items()})

    assert vectors_in(strict, name) == BOTH


@pytest.mark.since("1.31")
@pytest.mark.parametrize("write", [WRITES["replace"], import_row], ids=["replace", "import"])
def test_the_error_says_what_to_leave_out(strict, only_large, write):
    with pytest.raises((BatchError, UnexpectedStatusCodeException), match="has no unnamed vector.* Leave it out"):
        write(strict, only_large, BOTH)


@pytest.mark.since("1.31")
def test_a_validation_and_a_failed_item_show_the_refusal(client, only_large):
    assert not client.data_object.validate({}, only_large, uid(0), BOTH)["valid"]

    with pytest.raises(BatchError) as raised:
        client.batch.import_objects([{"n": 1}], only_large, vector=columns(BOTH))

    (failed,) = raised.value.result.failed
    assert (failed.item["vector"], failed.item["vectors"]) == (OLD, {"large": NEW})


@pytest.mark.since("1.30")
def test_the_plain_request_has_the_fault(client, only_large, back_end):
    body = {"class": only_large, "id": uid(0), "vector": OLD, "vectors": {"large": NEW}}

    with pytest.warns(ProductionWarning, match="as 'large'") if back_end.is_local else nullcontext():
        client.rest.batch.objects_create(body={"objects": [body]})

    assert vectors_in(client, only_large)["large"] == (NEW if back_end.is_local else OLD)


@pytest.mark.since("1.30")
def test_a_given_vector_replaces_the_one_that_an_object_was_read_with(client, only_large):
    model = generated_class(json.dumps(client.schema.get(only_large)))
    read = client.data_object.get_by_id(uid(0), class_name=model, with_vector=True)
    client.data_object.delete(uid(0), only_large)

    client.batch.update_objects(model, [read], vector=[NEW], upsert=True)

    assert vectors_in(client, only_large)["large"] == NEW


@pytest.mark.since("1.30")
@pytest.mark.parametrize("as_rows", [False, True], ids=["objects", "rows"])
@pytest.mark.parametrize("vector", [[NEW], lambda _: NEW], ids=["list", "function"])
def test_an_import_with_new_vectors_replaces_those_of_its_rows(client, only_large, as_rows, vector):
    read = list(client.data_object.iterate(only_large, include=["vector"]))
    if as_rows:
        read = client.data_object.export(only_large, vectors=True).to_dicts()

    assert not client.batch.import_objects(read, only_large, vector=vector).failed

    assert vectors_in(client, only_large)["large"] == NEW


def test_a_writer_from_before_the_drop_of_the_unnamed_vector_is_refused_without_a_lookup():
    server = ScriptedLocalMode()
    admin, writer = weaviate.Client(":memory:", transport=server.local), weaviate.Client(URL, transport=server)
    admin.schema.create_class({"class": "Article", "vectorizer": "none"})
    admin.schema.update_config("Article", {"vectorConfig": LARGE})
    import_row(writer, "Article", BOTH)
    admin.schema.delete_class("Article")
    admin.schema.create_class({"class": "Article", "vectorConfig": LARGE})
    server.requests.clear()

    with pytest.raises(UnexpectedStatusCodeException, match="no unnamed vector"):
        writer.data_object.create({}, "Article", uid(0), BOTH)

    assert server.requests[0].method == "POST"


def test_an_asyncio_client_has_the_rule():
    async def write():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.schema.create_class({"class": "Article", "vectorConfig": LARGE})
            await client.data_object.create({}, "Article", uid(0), BOTH)

    with pytest.raises(UnexpectedStatusCodeException, match="no unnamed vector"):
        asyncio.run(write())
