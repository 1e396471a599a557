"""`columns=`, `rename=` and paths of nested values work for every source, and no option is ignored silently."""

import copy
import json

import openpyxl
import pandas as pd
import polars as pl
import pyarrow as pa
import pyarrow.parquet as pq
import pydantic
import pytest

from tests.unit.files.inputs import written
from weaviate.cli.command_line import main
from weaviate.util import generate_uuid5

ID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
TYPED = ["dicts", "generator", "jsonl", "parquet", "pandas", "polars", "arrow", "stream"]
ALL = [*TYPED, "csv", "xlsx"]
PEOPLE = [{"name": "Ada", "team": "Engines", "salary": "high"}]
HITS = [
    {"_index": "books", "_id": "a", "_source": {"title": "Tides", "year": "MM", "embedding": [0.5, 1.0]}},
    {"_index": "books", "_id": "b", "_source": {"title": "Bread", "year": "MMI", "embedding": [1.0, 0.5]}},
]


def source(books, kind, rows):
    path = books.folder / f"rows.{kind}"
    if kind == "jsonl":
        path.write_text("\n".join(map(json.dumps, rows)))
    elif kind == "parquet":
        pq.write_table(pa.Table.from_pylist(rows), path)
    elif kind == "csv":
        pd.DataFrame(rows).to_csv(path, index=False)
    elif kind == "xlsx":
        workbook = openpyxl.Workbook()
        for cells in [rows[0].keys(), *(row.values() for row in rows)]:
            workbook.active.append(list(cells))
        workbook.save(path)
    elif kind == "stream":
        return pa.Table.from_pylist(rows).to_reader()
    else:
        makers = {"dicts": list, "generator": iter, "pandas": pd.DataFrame, "polars": pl.DataFrame}
        return makers.get(kind, pa.Table.from_pylist)(rows)
    return path


def properties(books):
    return sorted((found for found, _ in books.contents().values()), key=lambda found: str(sorted(found.items())))


@pytest.mark.parametrize("kind", ALL)
@pytest.mark.parametrize("options", [{"columns": ["name", "team"]}, {"rename": {"salary": None}}])
def test_a_column_is_left_out(books, kind, options):
    books.load(source(books, kind, PEOPLE), **options)

    assert properties(books) == [{"name": "Ada", "team": "Engines"}]
    assert books.types() == {"name": "text", "team": "text"}


@pytest.mark.parametrize("kind", ALL)
def test_an_update_changes_only_the_chosen_columns(books, kind):
    books.load([{"id": ID, "name": "A", "team": "Looms", "salary": "low"}])

    books.client.batch.update_objects("Book", source(books, kind, [{"id": ID, **PEOPLE[0]}]), columns=["name"])

    assert properties(books) == [{"name": "Ada", "team": "Looms", "salary": "low"}]


def test_an_update_by_filter_changes_only_the_chosen_columns(books):
    books.load([{"name": "A", "salary": "low"}])

    books.client.batch.update_objects("Book", PEOPLE[0], all_objects=True, columns=["name"])

    assert properties(books) == [{"name": "Ada", "salary": "low"}]


def test_the_uuid_and_the_vector_stay_unless_they_are_dropped(books):
    rows = [{"id": ID, "vector": [1.0, 0.5], **PEOPLE[0]}]

    books.load(rows, columns=["name"])
    books.load(rows, columns=["team"], rename={"id": None, "vector": None})

    contents = books.contents()
    assert contents.pop(ID) == ({"name": "Ada"}, [1.0, 0.5])
    assert list(contents.values()) == [({"team": "Engines"}, None)]


@pytest.mark.parametrize("kind", ["dicts", "jsonl", "csv"])
def test_a_dropped_column_can_be_the_key(books, kind):
    for _ in range(2):
        books.load(source(books, kind, PEOPLE), uuid="name", rename={"name": None, "salary": None})

    assert books.contents() == {generate_uuid5("Ada", "Book"): ({"team": "Engines"}, None)}


def test_a_column_that_no_property_can_hold_does_not_fail_its_row(books):
    rows = [{"name": "Ada", "grid": [[1], [2]], "名前": "A"}]

    books.load(source(books, "jsonl", rows), columns=["name"])

    assert properties(books) == [{"name": "Ada"}]


def test_columns_still_names_the_columns_of_a_file_without_a_header(books):
    books.load(books.file("words.csv", "word\ntide\n"), columns=["word"], skip_lines=0)
    books.load(books.file("old.csv", "a,b\nsea,x\n"), columns=["word", "b"], skip_lines=1)

    assert books.column("word") == ["sea", "tide", "word"]


@pytest.mark.parametrize("kind", TYPED)
def test_a_nested_vector_moves_out_of_its_object(books, kind):
    rows = copy.deepcopy(HITS)

    books.load(source(books, kind, rows), vector="_source.embedding", rename={"_source.year": None, "_index": None})

    expected = ({"sourceId": "a", "_source": {"title": "Tides"}}, [0.5, 1.0])
    assert books.contents()[generate_uuid5("a", "Book")] == expected
    (nested,) = [item for item in books.client.schema.get("Book")["properties"] if item["name"] == "_source"]
    assert [item["name"] for item in nested["nestedProperties"]] == ["title"]
    assert rows == HITS


@pytest.mark.parametrize("kind", TYPED)
def test_nested_values_become_properties_and_the_key(books, kind):
    rows = source(books, kind, HITS[:1])

    books.load(rows, uuid="_source.title", columns=["_source.title"], rename={"_source.year": "printed"})

    assert books.contents() == {generate_uuid5("Tides", "Book"): ({"title": "Tides", "printed": "MM"}, None)}


@pytest.mark.parametrize("kind", ["jsonl", "parquet"])
def test_points_of_qdrant_with_named_vectors(books, kind):
    points = [{"id": 7, "payload": {"zip-code": "53111"}, "vector": {"dense": [0.5, 1.0], "small": [1.0]}}]
    vectors = {"dense": "vector.dense", "small": "vector.small"}

    books.load(source(books, kind, points), vector=vectors, rename={"payload.zip-code": "zip"})

    (found,) = books.objects().values()
    assert (found["properties"], found["vectors"]) == ({"sourceId": 7, "zip": "53111"}, points[0]["vector"])
    assert books.types().keys() == {"sourceId", "zip"}


def test_records_of_pinecone_and_chroma(books):
    pinecone = [{"id": "a", "values": [0.5, 1.0], "sparse_values": {"indices": [1]}, "metadata": {"genre": "sea"}}]
    chroma = {"ids": ["b"], "embeddings": [[1.0, 0.5]], "metadatas": [{"genre": "food"}], "uris": [None]}

    books.load(source(books, "parquet", pinecone), vector="values", columns=["metadata.genre"])
    books.load(pd.DataFrame(chroma), uuid="ids", vector="embeddings", columns=["metadatas.genre"])

    assert books.contents() == {
        generate_uuid5("a", "Book"): ({"genre": "sea"}, [0.5, 1.0]),
        generate_uuid5("b", "Book"): ({"genre": "food"}, [1.0, 0.5]),
    }


@pytest.mark.parametrize("kind", ["dicts", "jsonl", "parquet"])
def test_a_column_with_the_dotted_name_wins(books, kind):
    books.load(source(books, kind, [{"a.b": 1, "a": {"b": "nested"}}]), rename={"a.b": "c"})

    assert properties(books) == [{"c": 1, "a": {"b": "nested"}}]


def test_a_table_may_lack_a_nested_vector_in_some_rows(books):
    table = pa.Table.from_pylist([{"name": "a", "more": None}, {"name": "b", "more": {"v": [1.0]}}])

    books.load(table, vector="more.v")

    assert sorted(books.contents().values(), key=str) == [({"name": "a"}, None), ({"name": "b"}, [1.0])]


def test_functions_and_failed_rows_get_the_whole_row(books):
    books.create(title="text", year="int")
    rows = [HITS[0], {"_source": {"title": "Salt", "year": 2000, "embedding": [1.0]}}]

    result = books.load(
        source(books, "jsonl", rows),
        vector=lambda row: row["_source"]["embedding"],
        columns=["_source.title", "_source.year"],
        rename={"_id": None},
    )

    assert list(books.contents().values()) == [({"title": "Salt", "year": 2000}, [1.0])]
    assert [item.object for item in result.failed] == [HITS[0]]


def test_the_advice_for_other_uuids_reads_a_nested_key(books):
    books.load([{"id": ID, "title": "Tides"}])

    with pytest.raises(ValueError, match=r'row\["_source"\]\["title"\]'):
        books.client.batch.import_objects(HITS, "Book", uuid="_source.title", columns=["_source.title"])


def test_an_upsert_writes_a_nested_value_of_a_pydantic_model(books):
    class Row(pydantic.BaseModel):
        id: str
        meta: dict

    books.load([{"id": ID, "name": "A"}])

    books.client.batch.update_objects("Book", [Row(id=ID, meta={"name": "Ada"})], upsert=True, columns=["meta.name"])

    assert properties(books) == [{"name": "Ada"}]


@pytest.mark.parametrize("kind", ALL)
def test_null_applies_to_every_source(books, kind):
    books.load(source(books, kind, [{"name": "Ada", "team": "-"}, {"name": "Bo", "team": "Looms"}]), null="-")

    assert properties(books) == [{"name": "Ada"}, {"name": "Bo", "team": "Looms"}]


@pytest.mark.parametrize("kind", ["jsonl", "parquet", "pandas"])
@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"columns": ["name", "yaer"]}, "columns: .* no column 'yaer'"),
        ({"columns": ["more.c"]}, "no column 'more.c'"),
        ({"rename": {"yaer": None}}, "rename: .* no column 'yaer'"),
        ({"vector": "more.c"}, "vector: .* no column 'more.c'"),
        ({"columns": ["name", "more.name"]}, "are both the property name"),
    ],
)
def test_an_option_that_cannot_apply_raises_before_anything_is_written(books, kind, options, message):
    with pytest.raises(ValueError, match=message):
        books.load(source(books, kind, [{"name": "Ada", "year": "2000", "more": {"name": "A"}}]), **options)

    assert not books.client.schema.exists("Book")


@pytest.mark.parametrize("kind", ["dicts", "jsonl", "parquet"])
def test_strings_that_detect_types_does_not_convert_are_logged(books, kind, caplog):
    books.load(source(books, kind, [{"name": "Ada", "year": "2000"}]), detect_types=True)

    assert properties(books) == [{"name": "Ada", "year": "2000"}]
    assert "year is stored as text" in caplog.text
    assert "name is stored as text" not in caplog.text


@pytest.mark.parametrize("kind", ["dicts", "jsonl", "parquet", "pandas"])
def test_skip_lines_for_another_source_is_a_line_in_the_log(books, kind, caplog):
    assert books.load(source(books, kind, PEOPLE), skip_lines=1).stored == len(PEOPLE)
    assert "no row is skipped, because skip_lines=1 is only for CSV and Excel" in caplog.text


def test_rows_key_for_dicts_that_have_this_key_is_a_line_in_the_log(books, caplog):
    assert books.load([{"data": PEOPLE}], rows_key="data").stored == 1
    assert "rows_key='data' is ignored" in caplog.text


@pytest.mark.parametrize("kind", ["dicts", "jsonl", "parquet"])
def test_options_without_an_effect_are_accepted(books, kind):
    harmless = {"separator": ";", "quoting": False, "encoding": "utf-8", "sheet": 2, "skip_lines": 0, "null": ""}

    books.load(source(books, kind, PEOPLE), columns=[*PEOPLE[0], "optional"], detect_types=True, **harmless)

    assert properties(books) == PEOPLE


def test_dicts_may_lack_a_named_key_which_is_logged(books, caplog):
    books.load(PEOPLE, columns=["name", "nickname"], rename={"salry": None})

    assert properties(books) == [{"name": "Ada"}]
    assert "no column 'nickname'" in caplog.text
    assert "no column 'salry'" in caplog.text


@pytest.mark.parametrize("kind", ["csv", "xlsx"])
def test_a_misspelled_choice_does_not_turn_the_header_into_a_row(books, kind):
    with pytest.raises(ValueError, match=r"the line with name, team, salary looks like a header.* 'salry'"):
        books.load(source(books, kind, PEOPLE), columns=["name", "team", "salry"])

    assert not books.client.schema.exists("Book")


def test_a_row_below_the_header_may_have_the_name_of_a_column(books):
    books.load(books.file("a.csv", "name,team,salary\nAda,team,100\n"), columns=["name", "team"])

    assert properties(books) == [{"name": "Ada", "team": "team"}]


def test_a_first_row_that_looks_like_a_header_is_stored_on_request(books):
    books.load(books.file("a.csv", "Ada,team\nBen,solo\n"), columns=["name", "team"], skip_lines=0)

    assert books.column("name") == ["Ada", "Ben"]


@pytest.mark.parametrize("kind", TYPED)
def test_an_unknown_name_beside_all_columns_is_logged(books, kind, caplog):
    books.load(source(books, kind, PEOPLE), columns=["name", "team", "salary", "nickname"])

    assert properties(books) == PEOPLE
    assert "no column 'nickname'" in caplog.text


@pytest.mark.parametrize("kind", TYPED)
def test_a_misspelled_choice_does_not_replace_objects_with_empty_ones(books, kind):
    rows = [{"id": ID, "name": "Ada"}]
    books.load(rows)

    with pytest.raises(ValueError, match="no column 'nmae'"):
        books.load(source(books, kind, rows), columns=["nmae"])

    assert properties(books) == [{"name": "Ada"}]


def test_the_command_takes_paths_and_drops_columns(books, capsys):
    path = books.file("search.json", json.dumps({"hits": {"hits": HITS}}))
    options = "--rows-key hits.hits --vector _source.embedding --columns _source.title,_index --rename _index="

    main(["import", str(path), "--class", "Book", "--url", str(books.folder / "a.db"), "--dry-run", *options.split()])

    first = next(line for line in capsys.readouterr().out.splitlines() if line.startswith("{"))
    assert json.loads(first) == {"id": generate_uuid5("a", "Book"), "title": "Tides", "vector": [0.5, 1.0]}


def test_failed_rows_are_imported_with_the_options_of_their_first_file(books):
    books.file("book.json", json.dumps({"class": "Book", "properties": [{"name": "year", "dataType": ["int"]}]}))
    failed, folder = books.folder / "failed.jsonl", books.folder
    options = ["--class", "Book", "--url", str(folder / "a.db"), "--schema", str(folder / "book.json")]
    options += ["--skip-lines", "1", "--columns", "year", "--detect-types"]
    assert main(["import", str(books.file("a.csv", "list\nyear,x\nMM,1\n")), *options, "--failed", str(failed)]) == 1

    failed.write_text(failed.read_text().replace('"MM"', "2000"))

    assert main(["import", str(failed), *options]) == 0


@pytest.mark.parametrize("kind", ["csv", "xlsx"])
@pytest.mark.parametrize("columns", [["taem"], ["name", "taem"], ["name", "taem", "salary", "city"]])
def test_a_misspelled_choice_from_a_header_is_named_before_any_write(books, kind, columns):
    with pytest.raises(ValueError, match="no column 'taem', did you mean 'team'"):
        books.load(source(books, kind, PEOPLE), columns=columns, detect_types=True)

    assert not books.client.schema.exists("Book")


def test_an_import_without_a_valid_row_creates_no_class(books):
    result = books.load(books.file("a.csv", "1,2,3\n4,5,6\n"), columns=["a", "b"], detect_types=True)

    assert (len(result.failed), books.client.schema.exists("Book")) == (2, False)


@pytest.mark.parametrize("form", [list, iter])
def test_an_import_without_a_valid_row_adds_no_property(books, form):
    books.create(pages="int")

    result = books.load(form([{"pages": "many", "cover": b"\x00"}] * 2))

    assert (len(result.failed), books.types()) == (2, {"pages": "int"})


def test_a_valid_row_after_invalid_ones_gets_its_property(books):
    books.create(pages="int")

    books.load({"pages": pages, "cover": b"\x00"} for pages in ["many"] * 120 + [7])

    assert books.types() == {"pages": "int", "cover": "blob"}


@pytest.mark.parametrize("kind", ["dicts", "jsonl", "pandas"])
def test_null_may_be_the_empty_string(books, kind):
    books.load(source(books, kind, [{"name": "a", "price": 9.5}, {"name": "b", "price": ""}]), null="")

    assert properties(books) == [{"name": "a", "price": 9.5}, {"name": "b"}]


def test_columns_can_be_an_iterator(books):
    books.client.batch.import_objects(PEOPLE, "Book", columns=iter(["name"]))

    assert [item["properties"] for item in books.client.data_object.iterate("Book")] == [{"name": "Ada"}]


def test_empty_columns_are_refused(books):
    with pytest.raises(ValueError, match="columns is empty"):
        books.client.batch.import_objects(PEOPLE, "Book", columns=[])

    assert not books.client.schema.exists("Book")


@pytest.mark.parametrize("null", [["NULL", "n/a"], -999])
def test_null_must_be_a_string_or_nan(books, null):
    with pytest.raises(TypeError, match="null must be one string"):
        books.client.batch.import_objects(PEOPLE, "Book", null=null)
    books.client.batch.import_objects(PEOPLE, "Book", null=float("nan"))


@pytest.mark.parametrize("form", ["dicts", "generator", "dataclass"])
def test_a_misspelled_drop_is_refused_before_its_column_is_stored(books, form):
    rows = [{"team": "Engines", "salary": 100}]

    with pytest.raises(ValueError, match="rename drops 'salry'") as raised:
        books.load(written(rows, form, books.folder), rename={"salry": None})
    books.load(written(rows, form, books.folder), rename=raised.value.note.value)

    assert [item["properties"] for item in books.objects().values()] == [{"team": "Engines"}]


def test_a_misspelled_drop_is_refused_when_a_later_row_of_a_stream_has_the_column(books):
    rows = ({"team": "Sails"} | ({"salary": 100} if number > 1100 else {}) for number in range(1110))

    with pytest.raises(ValueError, match="rename drops 'salry'"):
        books.load(rows, rename={"salry": None})

    assert set(books.column("salary")) == {None}


@pytest.mark.parametrize(
    "rename", [{"email2": None}, {"password": None}, {"internal_id": None}, {"notes": None, "note": "note"}]
)
def test_a_column_that_only_some_sources_have_can_be_dropped_beside_a_similar_one(books, rename):
    row = {"email": "a@example.org", "passport": "none", "external_id": "7", "note": "new"}

    assert books.load([row], rename=rename).stored == 1
