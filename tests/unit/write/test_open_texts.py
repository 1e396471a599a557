"""What it takes to keep a hash in an open key. `test_extra_properties.py` has each write on real servers."""

from uuid import UUID

import pytest

from tests.support.definitions import ONE, stored
from tests.support.stand_ins import answer
from tests.unit.write.write_paths import MODULE, Scene
from weaviate._core.definitions import properties_by_name, section
from weaviate.classes import with_extra_properties
from weaviate.exceptions import BatchError, UnexpectedStatusCodeException

MD5 = "d41d8cd98f00b204e9800998ecf8427e"


@pytest.fixture
def scene(model, tmp_path):
    with Scene(model, tmp_path) as scene:
        yield scene


def row(scene, **values):
    return with_extra_properties(scene.model(title="tides"), values)


def properties(scene):
    return properties_by_name(scene.other.schema.get("Item"))


def test_a_vectorizer_skips_the_new_text_but_no_list_with_other_texts(scene):
    scene.other.schema.delete_class("Item")
    scene.other.schema.create_class({"class": "Item", "vectorizer": MODULE})

    scene.client.data_object.create(row(scene, md5=MD5, tags=[MD5, "sea"], file={"md5": MD5}), "Item")

    settings = {name: section(section(item, "moduleConfig"), MODULE) for name, item in properties(scene).items()}
    assert [name for name in settings if settings[name].get("skip")] == ["md5"]


def test_later_writes_take_no_further_request(scene):
    scene.client.data_object.create(row(scene, md5=MD5), scene.model)
    scene.server.requests.clear()

    scene.client.data_object.create(row(scene, md5=MD5), scene.model)

    assert [each.target for each in scene.server.requests] == ["/v1/objects"]


def test_the_requests_of_an_import_do_not_grow_with_its_rows(scene):
    def lookups(key, count):
        scene.server.requests.clear()
        scene.client.batch.import_objects([row(scene, **{key: MD5}) for _ in range(count)], scene.model)
        return sum("/schema" in each.target for each in scene.server.requests)

    assert lookups("first", 1) >= lookups("second", 30)


def test_a_dry_run_creates_no_property(scene):
    scene.client.batch.update_objects(scene.model, [row(scene, md5=MD5)], uuid=lambda _: ONE, dry_run=True)

    assert "md5" not in properties(scene)


def test_a_nested_field_that_has_just_become_a_text_takes_a_hash(scene):
    for file in {"md5": MD5}, {"tag": "new"}, {"tag": MD5}:
        uuid = scene.client.data_object.create(row(scene, file=file), scene.model)

    assert stored(scene.other, "Item")[uuid]["file"] == {"tag": MD5}


@pytest.mark.parametrize(
    ("value", "path"), [(lambda text: text, "file"), (lambda text: {"tag": text}, "file.tag")], ids=["key", "field"]
)
def test_a_write_that_a_uuid_would_respell_stores_no_object_and_no_property(scene, value, path):
    scene.other.data_object.create({"file": value(str(UUID(MD5)))}, "Item")
    before = scene.state()

    with pytest.raises(ValueError, match=f"has made Item.{path} a uuid"):
        scene.client.data_object.create(row(scene, file=value(MD5), md5=MD5), scene.model)

    assert scene.state() == before


def test_a_new_key_creates_no_class(scene):
    scene.client.data_object.create(row(scene, md5=MD5), scene.model)

    assert ("POST", "/v1/schema") not in [(each.method, each.target) for each in scene.server.requests]


def test_a_write_stops_with_the_error_of_a_server_that_fails_to_create_its_key(scene):
    scene.server.answers = {"/v1/schema/Item/properties": answer(400)}

    with pytest.raises(UnexpectedStatusCodeException, match="400"):
        scene.client.data_object.create(row(scene, md5=MD5), scene.model)

    assert list(stored(scene.other, "Item")) == [ONE]


def test_a_missing_class_needs_the_typed_class(scene):
    scene.other.schema.delete_class("Item")

    with pytest.raises(ValueError, match="change the text of md5. Pass the typed class"):
        scene.client.data_object.create(row(scene, md5=MD5), "Item")
    uuid = scene.client.data_object.create(row(scene, md5=MD5), scene.model)

    assert stored(scene.other, "Item")[uuid]["md5"] == MD5


def test_a_key_that_the_server_rejects_fails_only_its_row(scene):
    scene.client.data_object.create(row(scene, filehash=MD5), scene.model)

    with pytest.raises(BatchError, match="fileHash can't be created") as raised:
        scene.client.batch.import_objects([row(scene, fileHash=MD5), row(scene, filehash=MD5)], scene.model)

    assert raised.value.result.stored == 1


def test_a_key_that_may_not_read_the_class_is_not_refused(scene):
    scene.client.data_object.create(row(scene, md5=MD5), scene.model)
    scene.server.answers = {"/v1/schema": answer(403)}

    with scene.server.client() as client:
        uuid = client.data_object.create(row(scene, md5=MD5), scene.model)

    assert stored(scene.other, "Item")[uuid]["md5"] == MD5
