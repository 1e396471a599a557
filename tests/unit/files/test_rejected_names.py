"""A column whose name servers reject gets a property that they accept."""

import pytest

from tests.unit.files.inputs import FORMS, update, written
from weaviate import classes as wv

NAMES = {
    "52 Week Low": "column52WeekLow",
    "10-K Filed": "column10KFiled",
    "3d_model": "column3d_model",
    "18-24": "column18_24",
    "65+": "column65",
    "1.5 LITER": "column1_5Liter",
    "2019": "year2019",
    "2020": "year2020",
    "ID": "columnId",
    "max_temp": "maxTemp",
    "Min_Temp": "minTemp",
    "AIR_TEMP": "airTemp",
    "24h_temp": "column24hTemp",
    "is_searchable": "isSearchable",
    "x_rangeable": "xRangeable",
    "x_nullState": "xNullState",
    "x_propertyLength": "xPropertyLength",
    "x__meta_count": "xMetaCount",
    "x___del": "xDel",
    "site__Map": "siteMap",
    "db__last_backup_2": "dbLastBackup2",
    "_Additional": "additional",
    "site_map": "site_map",
    "temp_max": "temp_max",
}


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("form", FORMS)
def test_each_source_gives_the_same_names_in_an_import_and_in_a_later_update(books, form, caplog):
    books.load(written([{"sku": "a"} | {name: f"old {name}" for name in NAMES}], form, books.folder), uuid="sku")
    rows = [{"sku": "a"} | {name: f"new {name}" for name in NAMES if name != "ID"}]
    update(books, written(rows, form, books.folder), uuid="sku")

    (stored,) = books.objects().values()
    assert stored["properties"] == {to: f"new {name}" for name, to in NAMES.items()} | {
        "sku": "a",
        "columnId": "old ID",
    }
    assert all(f"{name!r} as {to}" in caplog.text for name, to in NAMES.items() if name != to)


@pytest.mark.parametrize("rows", [[{"max_temp": 7}], [{"low": 1}, {"max_temp": 7}]])
@pytest.mark.parametrize("container", [list, iter])
def test_rows_of_only_integers_get_such_a_name_too(books, rows, container):
    assert not books.load(container(rows)).failed

    assert 7 in books.column("maxTemp")


@pytest.mark.parametrize("form", FORMS)
def test_a_class_keeps_the_names_that_it_has(books, form):
    books.create(sku="text", iD="text", max_Temp="text", column52WeekLow="text")

    books.load(written([{"sku": "a", "ID": "b", "Max_Temp": "c", "52 week low": "d"}], form, books.folder), uuid="sku")

    (stored,) = books.objects().values()
    assert stored["properties"] == {"sku": "a", "iD": "b", "max_Temp": "c", "column52WeekLow": "d"}


class Book(wv.Model):
    __collection__ = "Book"
    __settings__ = "{}"

    sku: wv.Text = wv.Text("sku")
    code: wv.Text = wv.Text("iD")


def test_a_typed_class_keeps_the_names_that_it_declares(books):
    books.client.batch.import_objects([Book(sku="a", code="b")], Book, uuid=Book.sku)

    assert books.types().keys() == {"sku", "iD"}


def test_rename_keeps_a_former_name(books):
    books.load([{"sku": "a", "ID": "b"}], uuid="sku", rename={"ID": "iD"})

    assert books.column("iD") == ["b"]


@pytest.mark.parametrize(
    "cell",
    [
        *("4", "-1.5", "$1 200", "12%", "1e5", "2019", "0a000000-0000-0000-0000-00000000000a"),
        *("2024-03-25", "2024-03", "3/4/24", "25 March 2024", "25-Mar-24", "3/4/2024 10:30", "10:30"),
    ],
)
def test_a_number_or_a_date_in_the_header_stops_the_import(books, cell):
    with pytest.raises(ValueError, match=r"rename=.*columns=|columns=.*rename="):
        books.load(books.file("a.csv", f"Waves,{cell}\nSalt,{cell}\n"))

    assert not books.client.schema.exists("Book")


@pytest.mark.parametrize("header", ["max_temp,maxTemp", "ID,Column ID"])
def test_two_columns_that_would_get_one_property_stop_the_import(books, header):
    with pytest.raises(ValueError, match="are both the property"):
        books.load(books.file("a.csv", f"sku,{header}\na,b,c\n"), uuid="sku")

    assert not books.client.schema.exists("Book")


@pytest.mark.parametrize("form", ["csv", "pandas", "dicts"])
def test_a_column_id_beside_the_key_is_a_property_like_any_other(books, form):
    books.create(sku="text", sourceId="text")

    for value in "A1", "B2", None:
        rows = written([{"sku": "a", "ID": value, "sourceId": "crm"}], form, books.folder)
        books.client.batch.update_objects("Book", rows, uuid="sku", upsert=True, delete_missing="all")

        assert (books.column("columnId"), books.column("sourceId")) == ([value], ["crm"])
