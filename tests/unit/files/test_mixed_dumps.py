"""A dump merges no tenants or classes in silence, and one row does not decide what is stored of another."""

import json

import pytest

from tests.support.definitions import stored, typed, uid
from tests.unit.files.inputs import ARROW_FORMS, written
from weaviate.exceptions import BatchError

WHOLE_OBJECTS = ["dicts", "generator", "jsonl"]
TABLES = ["pandas", "polars", "parquet", *ARROW_FORMS]


def whole(number, class_name="Book", **more):
    return {"class": class_name, "id": uid(number), "properties": {"title": f"Volume {number}"}, **more}


@pytest.fixture
def with_tenants(books):
    definition = {"class": "Book", "properties": typed(title="text"), "multiTenancyConfig": {"enabled": True}}
    books.client.schema.create_class(definition)
    books.client.schema.add_class_tenants("Book", ["north"])
    return books


@pytest.mark.parametrize(
    ("form", "advice"),
    [
        *((form, "each class and tenant separately") for form in WHOLE_OBJECTS),
        *((form, "only the rows of one tenant") for form in TABLES),
    ],
)
def test_a_merge_of_tenants_is_named_before_the_first_write(with_tenants, tmp_path, form, advice):
    dump = written([whole(1, tenant="south"), whole(2, tenant="north")], form, tmp_path)
    if form == "generator":  # it shows the merge only with its second row
        dump = iter([whole(2, tenant="north"), whole(1, tenant="south")])

    with pytest.raises(ValueError, match=advice):
        with_tenants.load(dump, tenant="north")

    assert not with_tenants.client.data_object.exists(uid(1), "Book", tenant="north")


@pytest.mark.parametrize("form", WHOLE_OBJECTS)
def test_the_dump_of_one_tenant_can_go_to_another(with_tenants, tmp_path, form):
    dump = written([whole(1, tenant="south"), whole(2, tenant="south")], form, tmp_path)

    assert with_tenants.load(dump, tenant="north").stored == 2


@pytest.mark.parametrize("form", [*WHOLE_OBJECTS, *TABLES])
def test_a_merge_of_classes_is_named_before_it_happens(books, form):
    books.create(title="text")
    dump = written([whole(1), whole(2, "Draft")], form, books.folder)

    with pytest.raises(ValueError, match=r"(each|one) class"):
        books.load(dump)

    assert uid(2) not in books.objects()


def test_objects_of_two_tenants_are_merged_as_the_refusal_says(with_tenants):
    with pytest.raises(ValueError, match='several tenants, such as north and south.* remove their key "tenant"'):
        with_tenants.load([whole(1, tenant="north"), whole(2, tenant="south")], tenant="north")

    assert with_tenants.load([whole(1), whole(2)], tenant="north").stored == 2


def test_with_the_tenant_of_a_client_the_objects_of_another_fail_one_by_one(with_tenants):
    batch = with_tenants.client.with_options(tenant="north").batch

    with pytest.raises(BatchError):
        batch.import_objects([whole(1, tenant="north"), whole(2, tenant="south")], "Book", raise_on_error=True)

    assert list(stored(with_tenants.client, "Book", tenant="north")) == [uid(1)]


@pytest.mark.parametrize("form", WHOLE_OBJECTS)
def test_a_class_without_tenants_takes_no_objects_of_two_tenants(books, form):
    books.create(title="text")
    dump = written([whole(1, tenant="north"), whole(2, tenant="south")], form, books.folder)

    with pytest.raises(ValueError, match="several tenants, such as north and south, which would all go to Book"):
        books.load(dump)

    assert uid(2) not in books.objects()


def test_objects_of_two_classes_are_merged_as_the_refusal_says(books):
    with pytest.raises(ValueError, match='several classes, such as Book and Draft.* give them all the same "class"'):
        books.load([whole(1), whole(2, "Draft")])

    books.load([whole(1), whole(2)])

    assert books.column("title") == ["Volume 1", "Volume 2"]


@pytest.mark.parametrize("form", WHOLE_OBJECTS)
def test_two_classes_can_merge_into_a_third(books, form):
    books.load(written([whole(1, "Novel"), whole(2, "Draft")], form, books.folder))

    assert books.column("title") == ["Volume 1", "Volume 2"]


@pytest.mark.parametrize("form", WHOLE_OBJECTS)
@pytest.mark.parametrize("step", [1, -1])
def test_a_whole_object_keeps_its_vector_beside_a_flat_row(books, form, step):
    rows = [whole(1, vector=[1, 2]), {"id": uid(2), "title": "Flat", "vector": [3, 4]}]

    books.load(written(rows[::step], form, books.folder))

    assert books.contents() == {uid(1): ({"title": "Volume 1"}, [1, 2]), uid(2): ({"title": "Flat"}, [3, 4])}


@pytest.mark.parametrize("form", [*WHOLE_OBJECTS, *TABLES])
def test_a_new_vector_wins_over_the_one_that_was_read(books, form):
    row = {"id": uid(1), "title": "Tides", "vector": [3, 4], "_additional": {"vector": [1, 2]}}

    books.load(written([row], form, books.folder))

    assert books.contents() == {uid(1): ({"title": "Tides"}, [3, 4])}


@pytest.mark.parametrize("form", WHOLE_OBJECTS)
def test_an_invalid_first_vector_fails_only_its_row(books, form):
    result = books.load(written([whole(1, vector=["one", 2]), whole(2, vector=[3, 4])], form, books.folder))

    assert len(result.failed) == 1
    assert books.contents() == {uid(2): ({"title": "Volume 2"}, [3, 4])}


@pytest.mark.parametrize("form", ["jsonl", *TABLES])
def test_a_record_that_resembles_an_object_keeps_its_other_keys(books, form):
    record = {"class": "Atlas", "shelf": "top", "properties": {"weight": 1.5}}

    books.load(written([{"id": uid(1), **record}], form, books.folder))

    assert books.contents() == {uid(1): (record, None)}


def test_an_object_with_its_creation_time_may_have_an_added_key(books):
    books.load(books.file("dump.json", json.dumps([whole(1, creationTimeUnix=1, remark="checked")])))

    assert books.contents() == {uid(1): ({"title": "Volume 1"}, None)}


@pytest.mark.parametrize("form", ["csv", "xlsx", "pandas"])
def test_uuids_inside_a_text_are_left_out_only_on_request(books, form):
    rows = written([{"title": "Tides", "_additional": str({"id": uid(1)})}], form, books.folder)

    with pytest.raises(ValueError, match="its uuids and vectors can't be read") as raised:
        books.load(rows)
    books.load(rows, rename=raised.value.note.value)
    books.load(written([{"title": "Eels", "_additional": str({"distance": 0.5})}], form, books.folder))

    assert books.column("title") == ["Eels", "Tides"]
