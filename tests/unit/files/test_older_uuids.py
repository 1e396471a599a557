"""A row finds the object that it gave under another uuid, and never takes the object of another row."""

import json
from uuid import uuid4

import openpyxl
import pandas as pd
import pydantic
import pytest

from tests.support.stand_ins import client_behind
from weaviate import classes as wv
from weaviate.util import generate_uuid5


class Book(wv.Model):
    __collection__ = "Book"

    title: wv.Text = wv.Text("title")
    word_count: wv.Int = wv.Int("wordCount")


class Memo(pydantic.BaseModel):
    uuid: str
    title: str
    draft: str = ""


def store(books, content):
    """Store an object under the uuid of its content, as 0.23.0 did."""
    uuid = generate_uuid5(json.dumps(sorted(content.items()), separators=(",", ":")), "Book//")
    return books.client.data_object.create(content, "Book", uuid)


def merged(books, *groups, heading="shelf"):
    """Return a sheet with a shelf and its titles for each group. The cells of a shelf are merged."""
    book = openpyxl.Workbook()
    book.active.append([heading, "title"])
    for shelf, *titles in groups:
        first = book.active.max_row + 1
        for title in titles:
            book.active.append([shelf, title])
        if len(titles) > 1:
            book.active.merge_cells(f"A{first}:A{book.active.max_row}")
    book.save(books.folder / "a.xlsx")
    return books.folder / "a.xlsx"


def places(books):
    return sorted((values.get("shelf", ""), values["title"]) for values, _ in books.contents().values())


def test_a_row_with_a_merged_cell_completes_the_object_that_lacked_its_value(books):
    uuids = {store(books, {"shelf": "A", "title": "Tides"}), store(books, {"title": "Salt"})}

    for _ in range(2):
        books.load(merged(books, ["A", "Tides", "Salt"]), uuid="content")

        assert (books.objects().keys(), places(books)) == (uuids, [("A", "Salt"), ("A", "Tides")])


def test_an_object_that_one_row_has_completed_is_not_replaced_by_another(books):
    store(books, {"title": "Salt"})
    books.load(merged(books, ["A", "Tides", "Salt"]), uuid="content")

    books.load(merged(books, ["B", "Foam", "Salt"]), uuid="content")

    assert places(books) == [("A", "Salt"), ("A", "Tides"), ("B", "Foam"), ("B", "Salt")]


def test_a_row_with_a_merged_cell_leaves_the_object_of_a_row_whose_cell_is_empty(books):
    store(books, {"title": "Salt"})

    books.load(merged(books, ["A", "Tides", "Salt"], [None, "Salt"]), uuid="content")

    assert places(books) == [("", "Salt"), ("A", "Salt"), ("A", "Tides")]


def uuid_of_place(row):
    return generate_uuid5(f"{row['shelf']}/{row['title']}")


def padded(books, *shelves):
    """Return a sheet with a book on each shelf, whose number is shown with five digits."""
    book = openpyxl.Workbook()
    book.active.append(["shelf", "title"])
    for shelf in shelves:
        book.active.append([shelf, "Salt"])
        book.active.cell(book.active.max_row, 1).number_format = "00000"
    book.save(books.folder / "a.xlsx")
    return books.folder / "a.xlsx"


@pytest.mark.parametrize("shelf", ["", "501"], ids=["merged", "padded"])
def test_a_row_that_a_function_gave_another_uuid_is_refused_until_its_object_is_deleted(books, shelf):
    books.create(shelf="text", title="text")
    row = {"shelf": shelf or None, "title": "Salt"}
    uuid = books.client.data_object.create(row, "Book", uuid_of_place(row))
    sheet = padded(books, 7, 501) if shelf else merged(books, ["A", "Tides", "Salt"])

    with pytest.raises(ValueError, match=f"line 3 would be stored twice: the object {uuid}"):
        books.load(sheet, uuid=uuid_of_place)
    assert books.objects().keys() == {uuid}

    books.client.data_object.delete(uuid, "Book")
    for _ in range(2):
        books.load(sheet, uuid=uuid_of_place)
        assert len(books.objects()) == 2


def test_a_function_gives_new_rows_with_merged_cells_their_uuids_in_one_call_each(books):
    books.load(merged(books, [None, "Salt"]), uuid=uuid_of_place)
    uuids = [*books.objects(), *(str(uuid4()) for _ in range(2))]
    left = iter(uuids)

    books.load(merged(books, [None, "Salt"], ["A", "Tides", "Salt"]), uuid=lambda _: next(left))

    assert books.objects().keys() == set(uuids)


def test_rows_that_share_a_merged_id_are_stored_once_each(books):
    for _ in range(2):
        books.load(merged(books, ["A", "Tides", "Salt"], heading="id"))

        assert books.column("title") == ["Salt", "Tides"]


def test_a_row_with_a_merged_id_is_refused_if_it_is_stored_without_one(books):
    books.create(sourceId="text", title="text")
    uuid = books.client.data_object.create({"title": "Salt"}, "Book")

    with pytest.raises(ValueError, match=f"line 3 would be stored twice: the object {uuid}"):
        books.load(merged(books, ["A", "Tides", "Salt"], heading="id"))

    assert books.column("title") == ["Salt"]


@pytest.mark.parametrize("was_imported", [False, True])
@pytest.mark.parametrize("container", [list, iter, pd.DataFrame])
def test_a_column_that_is_listed_by_its_property_is_part_of_the_content(books, container, was_imported):
    books.create(title="text", wordCount="int")
    earlier = {store(books, {"title": "Tides"})} if was_imported else set()
    rows = [{"title": "Tides", "word_count": count, "note": "left out"} for count in (1, 2, 3)]

    for some in rows, rows[::-1], rows[1:]:
        books.client.batch.import_objects(container(some), Book, uuid="content", columns=["title", "wordCount"])

        assert books.column("wordCount") == [1, 2, 3]
        assert earlier <= books.objects().keys()


def test_a_quoted_text_does_not_replace_the_same_text_without_quotes(books):
    books.load(books.file("a.tsv", "term\tlanguage\nsea salt\ten\n"), uuid="content")

    books.load(books.file("a.tsv", 'term\tlanguage\n"sea salt"\ten\n'), uuid="content", quoting=False)

    assert books.column("term") == ['"sea salt"', "sea salt"]


def test_a_row_does_not_replace_one_that_lacks_a_column_or_has_a_null(books):
    books.load([{"title": "a", "note": "NULL"}], uuid="content")

    books.load([{"title": "a", "note": "NULL"}], uuid="content", columns=["title"])
    books.load([{"title": "a", "note": "NULL"}], uuid="content", null="NULL")

    assert books.column("note") == ["NULL", None]


def test_rows_that_share_an_id_stay_apart_if_the_class_has_one_of_them(books):
    books.load(books.file("a.csv", "id,item\n7,lamp\n8,desk\n"))

    books.load(books.file("a.csv", "id,item\n7,floor lamp\n7,bulb\n8,desk\n9,chair\n9,mat\n"), if_exists="replace")

    assert books.column("item") == ["bulb", "chair", "desk", "floor lamp", "mat"]


def test_a_key_that_looks_like_a_uuid_leaves_the_object_with_that_uuid_alone(books):
    ticket = books.client.data_object.create({"text": "The pump leaks"}, "Book")

    for _ in range(2):
        books.load(books.file("a.csv", f"source,text\nMAIL-17,Call back\n{ticket},Order a seal\n"), uuid="source")

    assert books.column("text") == ["Call back", "Order a seal", "The pump leaks"]


@pytest.mark.parametrize("container", [list, iter, pd.DataFrame])
def test_the_columns_id_and_vector_in_capitals_are_read_as_in_a_file(books, container):
    books.load(books.file("a.csv", 'ID,label,Vector\nP-1,bolt,"[1,0]"\n'))
    of_file = books.contents()

    books.load(container([{"ID": "P-1", "label": "bolt", "Vector": [1.0, 0.0]}]))

    assert books.contents() == of_file
    assert books.types().keys() == {"sourceId", "label"}


@pytest.mark.parametrize("container", [list, iter, pd.DataFrame])
def test_a_column_id_that_the_class_has_as_a_property_is_refused_without_a_key(books, container):
    books.create(iD="text")

    with pytest.raises(ValueError, match=r"""uuid="ID"\. To add the rows anyway: rename=\{'ID': 'iD'\}"""):
        books.load(container([{"ID": "P-1"}]))

    assert books.objects() == {}


@pytest.mark.parametrize(
    ("column", "options", "count"),
    [("ID", {"uuid": "ID"}, 1), ("ID", {"uuid": "content"}, 1), ("ID", {"rename": {"ID": "iD"}}, 2), ("iD", {}, 2)],
)
def test_a_property_id_can_be_a_key_or_a_plain_value(books, column, options, count):
    books.create(iD="text", sourceId="text")

    for _ in range(2):
        books.load([{column: "P-1"}], **options)

    assert len(books.objects()) == count


@pytest.mark.parametrize("container", [list, iter])
@pytest.mark.parametrize("target", ["Book", Book])
def test_columns_that_leave_out_the_uuid_of_a_model_are_refused(books, target, container):
    books.create(title="text")
    memos = container([Memo(uuid=str(uuid4()), title="Tides")])

    with pytest.raises(ValueError, match=r"""uuid="uuid"\. To add new ones: rename=\{'uuid': None\}"""):
        books.client.batch.import_objects(memos, target, columns=["title"])

    assert books.objects() == {}


@pytest.mark.parametrize(("options", "count"), [({"uuid": "uuid"}, 1), ({"rename": {"uuid": None}}, 2)])
def test_an_option_says_whether_the_uuid_of_a_model_is_its_key(books, options, count):
    memos = [Memo(uuid=str(uuid4()), title="Tides", draft="private")]

    for _ in range(2):
        books.load(memos, columns=["title"], **options)

    assert [values for values, _ in books.contents().values()] == [{"title": "Tides"}] * count


def test_a_property_uuid_can_be_left_out(books):
    books.create(title="text", uuid="text")

    books.load([Memo(uuid=str(uuid4()), title="Tides")], columns=["title"])

    assert books.column("title") == ["Tides"]


def test_other_rows_are_not_looked_up():
    targets = []

    def respond(request, send):
        targets.append(request.target.rpartition("/")[2])
        return send(request)

    with client_behind(respond) as client:
        client.data_object.create({"title": "a"}, "Book")
        targets.clear()
        client.batch.import_objects([{"title": "b", "vector": [1.0]}], "Book", uuid="content")

    assert [target for target in targets if not target.startswith("nodes")] == ["Book", "aliases", "BatchObjects"]
