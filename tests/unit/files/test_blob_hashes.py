"""What each write does with the hash that was read from a `blobHash` property."""

import json

import pytest

from tests.support.definitions import ONE, TWO, prop, stored
from tests.support.expiring_classes import typed
from tests.unit.files.inputs import ARROW_FORMS, FORMS, OBJECT_FORMS, written
from weaviate.exceptions import BatchError

DEFINITION = {
    "class": "Photo",
    "vectorizer": "none",
    "properties": [prop("title", "text"), prop("image", "blobHash"), prop("width", "int")],
}
Photo = typed(DEFINITION)
BLOB = "cGljdHVyZQ=="
REFUSAL = "image has a hash in place of its blob, and Weaviate would hash it again"
OTHER_HASH = "ab" * 32


@pytest.fixture
def client(either_client):
    either_client.schema.create_class(DEFINITION)
    either_client.data_object.create({"title": "old", "image": BLOB}, Photo, ONE)
    return either_client


@pytest.fixture
def photo(client):
    return client.data_object.get_by_id(ONE, class_name=Photo)


def write_whole(client, call, photo):
    """Store a typed object under the uuid `TWO`."""
    photo.uuid = TWO
    match call:
        case "create":
            client.data_object.create(photo)
        case "replace":
            client.data_object.replace(photo, upsert=True)
        case "batch":
            with client.batch as batch:
                batch.add_data_object(photo)
        case "import":
            client.batch.import_objects([photo], Photo)
        case "upsert":
            client.batch.update_objects(Photo, [photo], upsert=True)


@pytest.mark.parametrize("call", ["create", "replace", "batch", "import", "upsert"])
def test_a_whole_write_of_a_read_object_is_refused_and_the_blob_helps(client, photo, call):
    with pytest.raises((ValueError, BatchError), match=REFUSAL):
        write_whole(client, call, photo)
    assert list(stored(client, "Photo")) == [ONE]

    photo.image = BLOB
    write_whole(client, call, photo)

    photos = stored(client, "Photo")
    assert photos[TWO] == photos[ONE]


def test_a_read_object_without_a_hash_is_replaced_without_a_warning(client, photo):
    photo.title = photo.image
    photo.image = None

    client.data_object.replace(photo)

    assert stored(client, "Photo") == {ONE: {"title": photo.title}}


def test_updates_of_a_read_object_keep_the_hash(client, photo):
    client.batch.update_objects(Photo, photo, all_objects=True)
    photo.title = "new"
    client.data_object.update(photo)
    photo.width = 640
    client.batch.update_objects(Photo, [photo], upsert=True)

    assert stored(client, "Photo") == {ONE: {"title": "new", "width": 640, "image": photo.image}}


@pytest.mark.parametrize("form", [*FORMS, *ARROW_FORMS, "dataclass", "pydantic"])
def test_an_update_of_rows_leaves_out_a_hash_and_sends_a_blob(client, photo, form, tmp_path):
    client.data_object.create({"title": "old"}, Photo, TWO)
    rows = [{"id": ONE, "title": "new", "image": photo.image}, {"id": TWO, "title": "new", "image": BLOB}]

    client.batch.update_objects("Photo", written(rows, form, tmp_path))

    assert list(stored(client, "Photo").values()) == [{"title": "new", "image": photo.image}] * 2


def test_an_update_by_a_filter_leaves_out_a_hash(client, photo):
    client.batch.update_objects("Photo", {"title": "new", "image": photo.image}, all_objects=True)

    assert stored(client, "Photo") == {ONE: {"title": "new", "image": photo.image}}


def test_an_update_fails_a_row_with_another_hash(client, photo):
    rows = [{"id": ONE, "title": "new", "digest": OTHER_HASH}]

    with pytest.raises(BatchError, match=REFUSAL) as raised:
        client.batch.update_objects(Photo, rows, rename={"digest": "image"})

    assert (raised.value.result.updated, len(raised.value.result.failed)) == (0, 1)
    assert stored(client, "Photo") == {ONE: {"title": "old", "image": photo.image}}


def test_an_update_without_the_column_of_hashes_keeps_the_hash(client, photo):
    client.batch.update_objects(Photo, [{"id": ONE, "title": "new", "image": photo.image}], rename={"image": None})

    assert stored(client, "Photo") == {ONE: {"title": "new", "image": photo.image}}


def test_an_update_from_an_export_with_its_schema_keeps_the_hash(client, photo, tmp_path):
    path = written([{"id": ONE, "title": "new", "image": photo.image}], "jsonl", tmp_path)
    (tmp_path / "rows.jsonl.schema.json").write_text(json.dumps({"classes": [DEFINITION]}))

    client.batch.update_objects(Photo, path)

    assert stored(client, "Photo") == {ONE: {"title": "new", "image": photo.image}}


def test_an_update_by_a_filter_refuses_a_hash_that_a_typed_object_was_given(client, photo):
    photo.image = OTHER_HASH

    for changes in photo, Photo(image=OTHER_HASH):
        with pytest.raises(BatchError, match=REFUSAL):
            client.batch.update_objects(Photo, changes, all_objects=True)


def test_an_upsert_creates_no_object_of_a_row_with_a_hash(client, photo):
    with pytest.raises(BatchError, match=REFUSAL):
        client.batch.update_objects(Photo, [{"id": TWO, "title": "new", "image": photo.image}], upsert=True)

    assert list(stored(client, "Photo")) == [ONE]


@pytest.mark.parametrize("form", FORMS + OBJECT_FORMS)
def test_an_import_fails_a_row_with_a_hash(client, photo, form, tmp_path):
    rows = written([{"id": ONE, "title": "new", "image": photo.image}], form, tmp_path, Photo)

    with pytest.raises(BatchError, match=REFUSAL):
        client.batch.import_objects(rows, Photo)

    assert stored(client, "Photo") == {ONE: {"title": "old", "image": photo.image}}


def test_an_import_fails_only_a_hash_that_it_does_not_skip(client, photo):
    client.batch.import_objects([{"id": ONE, "image": photo.image}], Photo, if_exists="skip")

    with pytest.raises(BatchError, match=REFUSAL) as raised:
        client.batch.import_objects([{"id": TWO, "image": photo.image}], Photo, if_exists="skip")

    assert len(raised.value.result.failed) == 1
    assert list(stored(client, "Photo")) == [ONE]


def test_an_import_stores_the_rows_beside_those_with_a_hash(client, photo):
    rows = ({"image": BLOB if number < 60 else photo.image} for number in range(120))

    with pytest.raises(BatchError, match=REFUSAL) as raised:
        client.batch.import_objects(rows, Photo)

    assert (raised.value.result.stored, len(raised.value.result.failed)) == (60, 60)
    assert {values["image"] for values in stored(client, "Photo").values()} == {photo.image}


def test_the_import_of_an_export_does_not_erase_the_hash_that_it_leaves_out(client, photo, tmp_path):
    path = written([{"id": ONE, "title": "new", "image": photo.image}], "jsonl", tmp_path)
    (tmp_path / "rows.jsonl.schema.json").write_text(json.dumps({"classes": [DEFINITION]}))

    with pytest.raises(ValueError, match="a row would erase image"):
        client.batch.import_objects(path, Photo)

    assert stored(client, "Photo") == {ONE: {"title": "old", "image": photo.image}}


@pytest.mark.parametrize(("image", "is_export"), [(None, False), ("b3RoZXI=", True)])
def test_an_import_erases_a_hash_on_purpose_or_with_another_blob(client, photo, tmp_path, image, is_export):
    path = written([{"id": ONE, "title": "new", "image": image}], "jsonl", tmp_path)
    if is_export:
        (tmp_path / "rows.jsonl.schema.json").write_text(json.dumps({"classes": [DEFINITION]}))

    client.batch.import_objects(path, Photo)

    new = stored(client, "Photo")[ONE].get("image")
    assert new != photo.image
    assert bool(new) is is_export


@pytest.mark.parametrize("is_import", [True, False])
def test_the_null_of_a_database_dump_is_no_blob(client, photo, tmp_path, is_import):
    rows = [{"id": ONE, "width": 640, "image": BLOB}, {"id": TWO, "width": r"\N", "image": r"\N"}]
    path = written(rows, "csv", tmp_path)

    if is_import:
        client.batch.import_objects(path, Photo, if_exists="replace")
    else:
        client.batch.update_objects(Photo, path, upsert=True)

    assert [values.get("image") for values in stored(client, "Photo").values()] == [photo.image, None]
