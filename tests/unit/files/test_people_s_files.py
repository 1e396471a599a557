"""`client.batch.import_objects(path)`: files as people save them give the same objects as clean ones."""

import codecs
import gzip
import json
import logging
import re
import warnings

import pandas as pd
import pytest

import weaviate
from tests.support.client_fixtures import local_client
from tests.support.definitions import typed
from tests.support.stand_ins import client_behind
from weaviate.connect.transport import Response
from weaviate.util import generate_uuid5

ID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
BOOK = {
    "class": "Book",
    "vectorizer": "none",
    "properties": typed(
        title="text", pages="int", price="number", isSold="boolean", printedAt="date", topics="text[]", sequel="Book"
    ),
}
WAVES = {"title": "Waves", "price": 12.5}
SALT = {"title": "Salt", "price": 1200}


client = local_client(BOOK)


@pytest.fixture
def stored(client, tmp_path):
    """Import a file and return the properties of its objects, by title."""

    def run(name, content, class_name="Book", **options):
        path = tmp_path / name
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
        result = client.batch.import_objects(path, class_name, **options)
        assert result.failed == []
        found = [item["properties"] for item in client.data_object.iterate(class_name)]
        return sorted(found, key=lambda item: item.get("title", ""), reverse=True)

    return run


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("excel.csv", "title,price\r\nWaves,12.5\r\nSalt,1200\r\n".encode("utf-8-sig")),
        ("german.csv", "title;price\r\nWaves;12,50\r\nSalt;1.200\r\n"),
        ("french.csv", "title;price\r\nWaves;12,5\r\nSalt;1\u202f200\r\n"),
        ("tabs.tsv", "title\tprice\nWaves\t12.5\nSalt\t1200\n"),
        ("pipes.txt", "title|price\nWaves|12.5\nSalt|1200\n"),
        ("unicode.csv", "title\tprice\r\nWaves\t12.5\r\nSalt\t1200\r\n".encode("utf-16")),
        ("unmarked.csv", "title,price\nWaves,12.5\nSalt,1200\n".encode("utf-16-le")),
        ("packed.csv.gz", gzip.compress(b"title,price\nWaves,12.5\nSalt,1200\n")),
        ("separator-line.csv", "sep=;\r\ntitle;price\r\nWaves;12.5\r\nSalt;1200\r\n"),
        ("comments.csv", "# from the till\n# in euros\ntitle,price\nWaves,12.5\nSalt,1200\n"),
        ("title.csv", "Stock,\n,\ntitle,price,topics\nWaves,12.5,\nSalt,1200,\n"),
        ("blank-rows.csv", "title,price\n,\nWaves,12.5\n  \nSalt,1200\n,\n,,\n"),
        ("spaces.csv", "title, price\nWaves, 12.5\nSalt, 1200\n"),
        ("capitals.csv", "TITLE,Price\nWaves,12.5\nSalt,1200\n"),
        ("pandas.csv", ",title,price\n0,Waves,12.5\n7,Salt,1200.0\n"),
        ("old-mac.csv", "title,price\rWaves,12.5\rSalt,1200\r"),
        ("empty-column.csv", "title,price,\nWaves,12.5,\nSalt,1200,\n"),
        ("lines.jsonl", '{"Title": "Waves", "price": "12.5"}\n\n{"Title": "Salt", "price": 1200}\n'),
        ("list.json", '[{"title": "Waves", "price": 12.5},\n {"title": "Salt", "price": 1200}]\n'),
        ("indented.json", json.dumps([WAVES, SALT], indent=2)),
        ("one-after-the-other.json", f"{json.dumps(WAVES, indent=1)}\n{json.dumps(SALT, indent=1)}\n"),
        (
            "powershell.jsonl",
            codecs.BOM_UTF16_LE + f"{json.dumps(WAVES)}\r\n{json.dumps(SALT)}\r\n".encode("utf-16-le"),
        ),
    ],
)
def test_the_same_objects_as_from_a_clean_file(stored, name, content):
    assert stored(name, content) == [WAVES, SALT]


def test_a_given_separator_wins_over_the_line_that_names_one(stored):
    assert stored("stock.csv", "sep=;\ntitle|price\nWaves|12.5\n", separator="|") == [WAVES]


def test_advice_counts_the_line_that_names_the_separator(stored):
    content = "sep=;\nStock;March\ntitle;price;pages\nWaves;12.5;\nSalt;1200;\nSea;4;3\n"
    with pytest.raises(ValueError, match=r"line 2 has 2 cells and line 3 has 3.*skip_lines=2"):
        stored("stock.csv", content, "Stock")

    assert stored("stock.csv", content, "Stock", skip_lines=2)[0] == WAVES


def test_excel_files(client, tmp_path):
    frame = pd.DataFrame(
        {"Title": ["Waves"], "Page Count": [90], "price": [12.5], "printedAt": [pd.Timestamp("2024-03-25")]}
    )
    with pd.ExcelWriter(tmp_path / "books.xlsx") as file:
        frame.to_excel(file, sheet_name="Stock", index=False)
        frame.to_excel(file, sheet_name="Sold", index=False)

    client.batch.import_objects(tmp_path / "books.xlsx", "Novel", sheet="Stock")

    (novel,) = client.data_object.iterate("Novel")
    assert novel["properties"] == {
        "title": "Waves",
        "pageCount": 90,
        "price": 12.5,
        "printedAt": "2024-03-25T00:00:00Z",
    }
    types = {item["name"]: item["dataType"][0] for item in client.schema.get("Novel")["properties"]}
    assert types == {"title": "text", "pageCount": "number", "price": "number", "printedAt": "date"}


def test_values_as_databases_and_pandas_write_them(stored):
    rows = stored(
        "dump.csv",
        "title,isSold,printedAt,pages,topics\n"
        "e,t,2024-03-25 10:30:00+00,90,\"['sea', 'wind']\"\n"
        "d,FALSE ,2024-03-25 10:30:00 UTC,90.0,\"['sea' 'wind']\"\n"
        'c,0,25.03.2024,NULL,"[""sea""]"\n'
        "b,,\\N,NaN,\n"
        "\\N,yes,2024/03/25,NA,None\n",
    )

    noon = "2024-03-25T10:30:00Z"
    assert rows == [
        {"title": "e", "isSold": True, "printedAt": noon, "pages": 90, "topics": ["sea", "wind"]},
        {"title": "d", "isSold": False, "printedAt": noon, "pages": 90, "topics": ["sea", "wind"]},
        {"title": "c", "isSold": False, "printedAt": "2024-03-25T00:00:00Z", "topics": ["sea"]},
        {"title": "b"},
        {"isSold": True, "printedAt": "2024-03-25T00:00:00Z"},
    ]


@pytest.mark.parametrize("action", ["always", "error"])
@pytest.mark.parametrize("class_name", ["Book", "Novel"])
@pytest.mark.parametrize(
    ("cell", "topics"),
    [
        (r"['Europe\/Oslo' 'C:\dir']", ["Europe\\/Oslo", "C:\\dir"]),
        (r"['a\\/b', 'it\'s\n\u00e9\N{EN DASH}\x41\101']", ["a\\/b", "it's\n\u00e9\N{EN DASH}AA"]),
        (r"['\777', '\8', r'\d\777']", ["\u01ff", "\\8", "\\d\\777"]),
    ],
)
def test_backslashes_in_a_list_are_read_as_python_reads_them(cell, topics, class_name, action, stored):
    with warnings.catch_warnings(record=True, action=action) as caught:
        rows = stored("books.csv", f'title,topics\nWaves,"{cell}"\n', class_name, detect_types=True)

    assert (rows, caught) == ([{"title": "Waves", "topics": topics}], [])


@pytest.mark.parametrize(
    "cell",
    [
        r"[{zone:'Europe\/Oslo'}]",
        r"[b'\u00e9\777']",
        r"[f'\{1if 2 else 3}']",
        "[1 . or 2]",
        "[{[1]}]",
        "[01, 02]",
        "[10-20, 30-40]",
        "['by the\nsea']",
    ],
)
def test_a_cell_that_only_resembles_a_list_stays_text(cell, stored):
    with warnings.catch_warnings(record=True, action="always") as caught:
        rows = stored("notes.csv", f'title,note\nWaves,"{cell}"\n', "Novel", detect_types=True)

    assert (rows, caught) == ([{"title": "Waves", "note": cell}], [])


def test_null_in_a_column_of_texts(stored, caplog):
    """It can be a name."""
    content = "title,topics\nNULL,\nWaves,NULL\n"

    assert stored("a.csv", content) == [{"title": "Waves"}, {"title": "NULL"}]
    assert "title has NULL in line 2, which is stored as a text. If it means no value: null='NULL'" in caplog.text


def test_vectors_as_numpy_prints_them(client, tmp_path):
    (tmp_path / "books.csv").write_text('title,Vector\nWaves,"[ 0.5 -1.\n  2. ]"\n')

    client.batch.import_objects(tmp_path / "books.csv", "Book")

    (book,) = client.data_object.iterate("Book", include=["vector"])
    assert (book["properties"], book["vector"]) == ({"title": "Waves"}, [0.5, -1, 2])


@pytest.mark.parametrize(
    ("name", "content", "value"),
    [
        ("a.csv", "id,title\n7,Waves\nx,Salt\n", "7"),
        ("a.csv", "ID,title\n7,Waves\nx,Salt\n", "7"),
        ("a.jsonl", '{"id": 7, "title": "Waves"}\n{"id": "x", "title": "Salt"}\n', "7"),
        ("a.jsonl", '{"_id": 7, "title": "Waves"}\n{"_id": 8, "title": "Salt"}\n', 7),
    ],
)
def test_an_id_that_is_no_uuid(client, stored, name, content, value):
    for _ in range(2):
        rows = stored(name, content, "Novel")

    assert rows[0] == {"title": "Waves", "sourceId": value}
    assert client.data_object.get_by_id(generate_uuid5(7, "Novel"), class_name="Novel")["properties"] == rows[0]
    assert len(rows) == 2


def test_an_id_gets_the_name_of_the_user(stored):
    assert stored("a.csv", "id,title\n7,Waves\n", rename={"id": "number"}) == [{"title": "Waves", "number": "7"}]


def test_another_column_as_uuid(client, stored):
    rows = stored("a.csv", "isbn,title\n978-1,Waves\n", uuid="ISBN")

    assert rows == [{"title": "Waves", "isbn": "978-1"}]
    assert client.data_object.exists(generate_uuid5("978-1", "Book"), "Book")


def test_an_id_that_is_missing_after_uuids(client, tmp_path):
    (tmp_path / "a.csv").write_text(f"id,title\n{ID},Waves\n7,Salt\n,Foam\n")

    result = client.batch.import_objects(tmp_path / "a.csv", "Book", raise_on_error=False)

    assert "line 3: id is '7', expected a uuid, as in the first row" in result.failed[0].reason
    assert result.stored == 2
    assert client.data_object.get_by_id(ID, class_name="Book")["properties"] == {"title": "Waves"}


def test_uuids_of_the_content_depend_on_the_names_in_the_file(client, tmp_path):
    """A class that was filled by an earlier version gets no second copy of its objects."""
    (tmp_path / "a.csv").write_text("Title,price\nWaves,12.5\n")

    client.batch.import_objects(tmp_path / "a.csv", "Book", uuid="content")
    client.batch.import_objects([{"Title": "Waves", "price": 12.5}], "Book", uuid="content")

    assert len(list(client.data_object.iterate("Book"))) == 1


def test_references_are_uuids_or_lists(client, stored):
    client.data_object.create({}, "Book", ID)

    rows = stored("a.csv", f'title,sequel\nWaves,{ID}\nSalt,"[""{ID}""]"\n')[:2]

    assert [item["sequel"][0]["beacon"] for item in rows] == [f"weaviate://localhost/Book/{ID}"] * 2


def test_a_beacon_keeps_its_class_although_another_target_has_a_part_of_that_name(client, stored):
    classes = ["Author", "AuthorGroup", "CoAuthor"]
    review = {"class": "Review", "properties": [{"name": "by", "dataType": classes}]}
    client.schema.create({"classes": [*({"class": name} for name in classes), review]})
    for name in classes:
        client.data_object.create({}, name, ID)
    beacons = [f"weaviate://localhost/{name}/{ID}" for name in classes]

    rows = stored("a.csv", "by\n" + "\n".join(beacons), "Review")

    assert sorted(row["by"][0]["beacon"] for row in rows) == sorted(beacons)


def test_names_of_columns_become_names_of_properties(stored, caplog):
    rows = stored("a.csv", "Show Number,First-Name,Prénom,URL path,Price (EUR)\n1,Ann,Zoë,/a,5\n", "Show")

    assert rows == [{"showNumber": 1, "firstName": "Ann", "prenom": "Zoë", "urlPath": "/a", "priceEUR": 5}]
    assert "'Show Number' as showNumber" in caplog.text


def test_new_properties_are_logged_with_similar_ones(stored, caplog):
    stored("a.csv", "title,isSolt\nWaves,true\n")

    assert (
        "Book has no property isSolt (did you mean 'isSold'?). Data types of new properties: isSolt boolean"
        in caplog.text
    )


def test_types_of_a_new_class(client, stored, caplog):
    content = (
        "count,weight,fresh,day,tags,zip,phone,code,key,empty\n"
        f'1200,"0,5",true,2024-03-25,"[\'a\']",90210,+31201234567,007,{ID},\n'
        f'7,"1,25",false,2024-03-26,[],10115,0201234567,123,{ID},\n'
    )

    (first, _) = stored("a.csv", content, "Parcel", detect_types=True)

    types = {item["name"]: item["dataType"][0] for item in client.schema.get("Parcel")["properties"]}
    assert types == {
        "count": "int",
        "weight": "number",
        "fresh": "boolean",
        "day": "date",
        "tags": "text[]",
        **dict.fromkeys(["zip", "phone", "code", "key", "empty"], "text"),
    }
    assert {first["weight"], first["zip"]} <= {0.5, 1.25, "90210", "10115"}
    assert "count int, weight number" in caplog.text


def test_a_list_with_commas_is_no_number(stored):
    """Another column has decimal points, so the commas are not decimal marks."""
    rows = stored("a.csv", 'size,parts\n1.5,"3,3"\n2.5,"7,1"\n', "Parcel", detect_types=True)

    assert sorted(row["parts"] for row in rows) == ["3,3", "7,1"]


def test_types_of_new_properties(client, stored):
    stored("a.csv", "title,stock\nWaves,12\n", detect_types=True)

    assert client.schema.get("Book")["properties"][-1]["dataType"] == ["int"]


def test_columns_of_a_new_class_are_texts_on_request(stored):
    assert stored("a.csv", "count\n7\n", "Parcel", detect_types=False) == [{"count": "7"}]


def test_long_keys_keep_their_digits(stored):
    rows = [{"title": "Waves", "post": 1745638291234567891}, {"title": "Salt", "post": 7}]

    assert [row["post"] for row in stored("a.json", json.dumps(rows), "Post")] == ["1745638291234567891", "7"]


@pytest.mark.parametrize("name", ["a.json", "a.csv"])
def test_large_numbers_as_servers_write_them(stored, name):
    """A server writes the float 5.204742730520986e+16 as a whole number that no float has exactly."""
    content = '[{"price": 52047427305209860}]' if name == "a.json" else "price\n52047427305209860\n"

    assert [float(row["price"]) for row in stored(name, content)] == [5.204742730520986e16]


@pytest.mark.parametrize(
    ("content", "options", "message"),
    [
        ("title\nCafé\n".encode("cp1252"), {}, r"^line 2 is not UTF-8.*encoding='cp1252' for 'Café'"),
        ("title\n", {"encoding": "utf9"}, "'utf9' is not the name of an encoding"),
        ("title,a,b\n,,\n", {"separator": "--"}, "the separator must be one character"),
        ("title;price\nWaves;1.200\nSalt;4\n", {}, r"price is 1.200 in line 2.*decimal=','$"),
        ("title;price\nWaves;1.2\nSalt;1,5\n", {}, r"decimal point in line 2 \(1.2\).*comma in line 3 \(1,5\)"),
        ("By,Ann\nname,cost,size\nWaves,1,2\nSalt,1,2\n", {}, r"line 1 has 2 cells and line 2 has 3.*skip_lines=1$"),
        ("Book,,Stock,\nname,cost,size,sold\nWaves,1,2,t\n", {}, r"column 2 has no name.*skip_lines=1$"),
        ("title,\nWaves,deep\n", {}, r"column 2 has no name in the header, but 'deep' in line 2.*rename="),
        ("Waves,yes,yes\nSalt,no,yes\n", {}, r"line 1 has 'yes' in several columns.*columns=\['name1', 'name2'\]$"),
        ("名前,%\na,b\n", {}, r"no property can be called '名前' or '%'.*rename="),
        ("Waves,4\nSalt,5\n", {}, r"'4' can't be the name of a property.*columns=\['name1', 'name2'\]$"),
        (b"PK\x03\x04", {}, "is a ZIP archive: unpack it"),
        ("First Name,firstName\na,b\n", {}, "'First Name' and 'firstName' are both the property firstName"),
        ("title\nWaves\n", {"rename": {"name": "title"}}, "has no column 'name', it has title"),
        ("a,b\nc,d\n", {"columns": ["title"], "rename": {"b": "price"}}, "has no column 'title'. It has a, b"),
        ("title\nWaves\n", {"uuid": "isbn"}, "has no column 'isbn', it has title"),
    ],
)
def test_an_unclear_file_is_refused_before_the_first_row(client, tmp_path, content, options, message):
    (tmp_path / "a.csv").write_bytes(content if isinstance(content, bytes) else content.encode())

    with pytest.raises(ValueError, match=message):
        client.batch.import_objects(tmp_path / "a.csv", "Book", **options)

    assert list(client.data_object.iterate("Book")) == []


@pytest.mark.parametrize(
    ("content", "options", "expected"),
    [
        ("title\nCafé\n".encode("cp1252"), {"encoding": "cp1252"}, {"title": "Café"}),
        ("title;price\nWaves;1.200\n", {"decimal": ","}, {"title": "Waves", "price": 1200}),
        ("title;price\nWaves;1.200\n", {"decimal": "."}, {"title": "Waves", "price": 1.2}),
        ("By,Ann\ntitle,price,pages\nWaves,1,2\n", {"skip_lines": 1}, {"title": "Waves", "price": 1, "pages": 2}),
        ("title~price\nWaves~1\n", {"separator": "~"}, {"title": "Waves", "price": 1}),
        ("名前\nWaves\n", {"rename": {"名前": "title"}}, {"title": "Waves"}),
        ("title,pages\nWaves,4\nNULL,NULL\n", {"null": "NULL"}, {"title": "Waves", "pages": 4}),
        ("Waves,4\n", {"columns": ["title", "pages"]}, {"title": "Waves", "pages": 4}),
        ("title,\nWaves,4\n", {"rename": {"column 2": "pages"}}, {"title": "Waves", "pages": 4}),
    ],
)
def test_an_option_settles_it(stored, content, options, expected):
    assert stored("a.csv", content, **options) == [expected]


@pytest.mark.parametrize(
    ("row", "reason"),
    [
        ("a,03/04/2024,,", "printedAt is '03/04/2024', expected a date such as 2024-03-25"),
        ("a,,9007199254740993,", "pages is '9007199254740993', expected at most 9007199254740992"),
        ("a,,1.23457E+11,", "pages is '1.23457E\\+11', expected int"),
        ("a,,many,", "pages is 'many', expected int"),
        ("a,,,sea", "topics is 'sea', expected a list such as"),
        ("a,,,[0.1 ... 0.9]", "topics is .*, expected a list such as"),
        ('"a', "the quote that opens in line 2 is not closed, so lines 2 to 3 were not read"),
    ],
)
def test_a_bad_value_fails_its_row_alone(client, tmp_path, row, reason):
    (tmp_path / "a.csv").write_text(f"title,printedAt,pages,topics\n{row}\nWaves,2024-03-25,5,[]\n")

    result = client.batch.import_objects(tmp_path / "a.csv", "Book", raise_on_error=False)

    assert re.search(f"line 2: .*{reason}", result.failed[0].reason)
    assert result.stored == (0 if "quote" in reason else 1)


def test_parquet_files_follow_the_same_rules(client, tmp_path):
    frame = pd.DataFrame({"id": [7, 8], "Show Number": [1, 2], "price": [0.5, float("nan")], "isSold": ["t", "f"]})
    frame.index = [5, 6]
    frame.to_parquet(tmp_path / "a.parquet")

    client.batch.import_objects(tmp_path / "a.parquet", "Book")

    found = client.data_object.get_by_id(generate_uuid5(8, "Book"), class_name="Book")
    assert found["properties"] == {"sourceId": 8, "showNumber": 2, "isSold": False}


def test_functions_get_the_rows_of_the_file(client, tmp_path):
    (tmp_path / "a.jsonl").write_text('{"Title": "Waves", "size": 2}\n')

    client.batch.import_objects(
        tmp_path / "a.jsonl", "Book", uuid=lambda row: generate_uuid5(row["Title"]), vector=lambda row: [row["size"], 1]
    )

    book = client.data_object.get_by_id(generate_uuid5("Waves"), class_name="Book", with_vector=True)
    assert (book["properties"], book["vector"]) == ({"title": "Waves", "size": 2}, [2, 1])


def test_a_user_who_may_not_read_the_schema(tmp_path):
    def respond(request, send):
        return Response(403, {}, b"") if "/schema" in request.target else send(request)

    (tmp_path / "a.jsonl").write_text('{"title": "Waves"}\n')
    with client_behind(respond) as client:
        result = client.batch.import_objects(tmp_path / "a.jsonl", "Book")

    assert result.stored == 1


def test_asyncio(tmp_path, caplog):
    import asyncio

    (tmp_path / "a.csv").write_text("id,Count\n7,5\n")
    caplog.set_level(logging.WARNING, "weaviate")

    async def run():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.batch.import_objects(tmp_path / "a.csv", "Parcel", detect_types=True)
            return await client.data_object.get_by_id(generate_uuid5(7, "Parcel"), class_name="Parcel")

    assert asyncio.run(run())["properties"] == {"sourceId": 7, "count": 5}
    assert "id has no uuids" in caplog.text


@pytest.mark.parametrize(
    "first", ["Waves,4,,sea", "Waves,,,sea", "Waves,-4.5,a,sea", "Waves,?,a,sea", "Waves,Sea,a,sea"]
)
def test_the_error_for_a_file_without_a_header_names_the_option_that_reads_it(books, first):
    path = books.file("books.csv", f"{first}\nSalt,5,b,food\n")

    with pytest.raises(ValueError, match=r"no header.*columns= \(--columns\)"):
        books.load(path)
    books.load(path, columns=["title", "price", "shelf", "topic"])

    assert books.column("title") == ["Salt", "Waves"]
