"""A column `id` replaces no other record unless the call names it, and a stored object is not imported a second time."""

import re
from itertools import islice
from uuid import uuid4

import pytest

from tests.support.definitions import stored, typed, uid
from tests.support.expiring_classes import typed as typed_class
from tests.unit.files.inputs import ARROW_FORMS, FORMS, written
from weaviate.util import generate_uuid5

BLOG = [{"id": 1, "title": "Kelp"}, {"id": 2, "title": "Tides"}]
WIKI = [{"id": 3, "title": "Krill"}, {"id": 2, "title": "Eels"}]
OTHER_RECORD = 'the same id as the stored object .* but another title.* uuid="content".* if_exists="replace"'
Book = typed_class({"class": "Book", "vectorizer": "none", "properties": typed(title="text")})


@pytest.mark.parametrize("form", [*FORMS, *ARROW_FORMS, "dataclass", "pydantic"])
@pytest.mark.parametrize(
    ("way_out", "titles"),
    [({"uuid": "content"}, ["Eels", "Kelp", "Krill", "Tides"]), ({"if_exists": "replace"}, ["Eels", "Kelp", "Krill"])],
)
def test_a_second_source_that_counts_from_one_is_refused(books, form, way_out, titles):
    books.load(written(BLOG, form, books.folder))

    with pytest.raises(ValueError, match=OTHER_RECORD):
        books.load(written(WIKI, form, books.folder))
    assert books.column("title") == ["Kelp", "Tides"]

    books.load(written(WIKI, form, books.folder), **way_out)
    assert books.column("title") == titles


@pytest.mark.parametrize("form", [*FORMS, *ARROW_FORMS])
def test_the_same_source_can_be_imported_again_also_with_a_new_column(books, form):
    rows = [*BLOG, {"id": 2, "title": "Rays"}]
    for source in rows, rows, [row | {"pages": 7} for row in rows]:
        books.load(written(source, form, books.folder))

    assert (books.column("title"), books.column("pages")) == (["Kelp", "Rays", "Tides"], [7] * 3)


def test_a_named_key_replaces_the_objects_of_the_unnamed_one(books):
    books.load(BLOG)

    books.load(WIKI, uuid="id")

    assert books.objects()[generate_uuid5(2, "Book")]["properties"]["title"] == "Eels"
    assert len(books.objects()) == 3


def test_an_empty_cell_makes_another_record_and_a_missing_column_is_an_erasure(books):
    books.load([{"id": 2, "title": "Tides", "pages": 7}])

    with pytest.raises(ValueError, match=OTHER_RECORD):
        books.load([{"id": 2, "title": None, "pages": 7}])
    with pytest.raises(ValueError, match="would erase title"):
        books.load([{"id": 2, "pages": 7}])

    assert books.column("title") == ["Tides"]


def test_a_rounded_value_another_reference_and_a_first_value_make_no_other_record(books):
    books.create(place="geoCoordinates", note="text", tags="text[]", sequel="Book")
    books.load([{"id": uid(1)}, {"id": uid(2)}])
    place = {"latitude": 52.123456789, "longitude": 4.123456789}  # the server keeps 32 bits
    first, second = ([{"beacon": f"weaviate://localhost/Book/{uid(number)}"}] for number in (1, 2))
    books.load([{"id": 1, "place": place, "note": " ", "tags": [], "sequel": first}])

    books.load([{"id": 1, "place": place, "note": "new", "tags": ["new"], "sequel": second}])

    assert books.objects()[generate_uuid5(1, "Book")]["properties"]["tags"] == ["new"]


def test_a_row_that_can_not_be_sent_fails_alone(books):
    books.load(BLOG)

    result = books.load([{"id": 1, "title": object()}, *WIKI[:1]])

    assert (len(result.failed), books.column("title")) == (1, ["Kelp", "Krill", "Tides"])


def with_a_late_collision():
    return [{"id": number, "title": f"Part {number}"} for number in range(1300, 1, -1)]


@pytest.mark.parametrize("form", ["dicts", "pandas", "csv"])
def test_a_long_source_is_checked_before_its_first_write(either_client, tmp_path, form):
    either_client.batch.import_objects(BLOG, "Book")

    with pytest.raises(ValueError, match=r"--if-exists replace\)$"):
        either_client.batch.import_objects(written(with_a_late_collision(), form, tmp_path), "Book")

    assert len(stored(either_client, "Book")) == len(BLOG)


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_refusal_of_a_stream_says_which_rows_to_leave_out(books):
    books.load(BLOG)
    rows = with_a_late_collision()

    with pytest.raises(ValueError, match=OTHER_RECORD) as raised:
        books.load(iter(rows))
    sent = int(re.search(r"leave out the first ([\d,]+) rows", str(raised.value))[1].replace(",", ""))
    books.load(islice(rows, sent, None), uuid="content")

    assert books.column("title") == sorted(row["title"] for row in BLOG + rows)


def test_a_generator_that_reuses_its_row_is_compared_as_each_row_was(books):
    def rows():
        row = {"tags": []}
        for number in range(3):
            row["id"] = number
            row["tags"][:] = [f"tag {number}"]
            yield row

    for _ in range(2):
        books.load(rows())

    assert books.column("tags") == [["tag 0"], ["tag 1"], ["tag 2"]]


# Copies


@pytest.mark.parametrize("if_exists", [None, "replace"])
@pytest.mark.parametrize(("way_out", "count"), [("uuid", 1), ("content", 2)])
@pytest.mark.parametrize("form", ["dicts", "generator", "pandas", "csv", "xlsx"])
def test_a_dump_with_a_column_uuid_is_not_stored_a_second_time(books, form, way_out, count, if_exists):
    books.create(title="text", uuid="uuid")
    books.load([{"id": uid(1), "title": "Tides"}])
    dump = [{"uuid": uid(1), "title": "Tides"}]

    with pytest.raises(ValueError, match=f'would be stored again under a new uuid.* pass uuid="{way_out}"'):
        books.load(written(dump, form, books.folder), if_exists=if_exists)
    books.load(written(dump, form, books.folder), uuid=way_out, if_exists=if_exists)

    assert books.column("title") == ["Tides"] * count


@pytest.mark.parametrize(("way_out", "count"), [("lambda item: item.uuid", 1), ("lambda _: uuid4()", 2)])
def test_a_typed_object_that_was_read_is_not_stored_a_second_time(books, way_out, count):
    books.client.data_object.create(Book(title="Tides"), vector=[1, 2])
    read = list(books.client.data_object.iterate(Book))

    with pytest.raises(ValueError, match=re.escape(f"pass uuid={way_out}")):
        books.load(read)
    books.load(read, uuid=eval(way_out, {"uuid4": uuid4}))

    assert books.column("title") == ["Tides"] * count
    assert [1, 2] in stored(books.client, "Book", "vector").values()


def test_a_column_with_the_uuids_of_something_else_is_a_property(books):
    books.create(title="text", uuid="uuid")
    for number in 1, 2:
        books.load([{"uuid": uid(number), "title": "Tides"}])

    assert books.column("uuid") == [uid(1), uid(2)]


def test_a_typed_object_that_was_read_from_another_tenant_is_no_second_copy(books):
    books.client.schema.create_class({"class": "Book", "multiTenancyConfig": {"enabled": True}})
    books.client.schema.add_class_tenants("Book", ["north", "south"])
    for tenant in "north", "south":
        books.load([{"id": uid(1), "title": tenant}], tenant=tenant)

    books.load(list(books.client.data_object.iterate(Book, tenant="north")), tenant="south")

    assert sorted(each.title for each in books.client.data_object.iterate(Book, tenant="south")) == ["north", "south"]


def test_a_dump_is_refused_each_time_although_the_first_import_creates_its_properties(books):
    books.create(title="text", uuid="text")
    books.load([{"id": uid(1), "title": "Tides"}])

    for _ in range(2):
        with pytest.raises(ValueError, match="would be stored again"):
            books.load(books.file("a.csv", f"uuid,title,year\n{uid(1)},Tides,2020\n"), detect_types=True)

    assert books.column("title") == ["Tides"]


def test_a_dump_is_refused_also_after_rows_without_a_uuid(books):
    books.create(title="text", uuid="text")
    books.load([{"id": uid(1), "title": "Tides"}])

    with pytest.raises(ValueError, match=f"comes from the stored object {uid(1)}"):
        books.load([{"uuid": uid(2)}, {"uuid": None, "title": "Kelp"}, {"uuid": "b7"}, 7, {"uuid": uid(1)}])

    assert books.column("title") == ["Tides"]


@pytest.mark.parametrize("key", ["", [""], ["title", ""]])
def test_an_empty_name_of_a_key_is_refused(books, key):
    books.load(BLOG)

    with pytest.raises(ValueError, match="uuid is an empty text"):
        books.load(BLOG, uuid=key)

    assert books.column("title") == ["Kelp", "Tides"]
