"""`weaviate import` and `weaviate export`."""

import codecs
import csv
import json
import signal
import subprocess
import sys
import threading
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from typing import Any

import openpyxl
import pytest
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

import weaviate
from tests.support import copied_library, local_mode
from tests.support.copied_library import UUIDS
from tests.support.definitions import typed
from tests.support.stand_ins import sends_signals, serving
from tests.unit.cli.commands import Command
from weaviate.connect.transport import Request, Response
from weaviate.local.server import Server

ARTICLE = {
    "class": "Article",
    "properties": typed(
        title="text", wordCount="int", rating="number", isNew="boolean", published="date", tags="text[]", next="Article"
    ),
}


@pytest.fixture
def library(tmp_path: Path) -> Path:
    """A file with the class Article."""
    path = tmp_path / "library.db"
    with weaviate.Client(path=path) as client:
        client.schema.create_class(ARTICLE)
    return path


@pytest.fixture(scope="module")
def server() -> Iterator[weaviate.Client]:
    with local_mode.serving({}) as url, weaviate.Client(url) as client:
        yield client


def articles(library: Path, name: str = "Article") -> list[Any]:
    with weaviate.Client(path=library) as client:
        return list(client.data_object.iterate(name, include=["vector"]))


def test_a_csv_file_takes_its_types_from_the_class(command: Command, library: Path, tmp_path: Path) -> None:
    file = tmp_path / "articles.csv"
    file.write_text(
        "key;title;wordCount;rating;isNew;published;tags;next;embedding\r\n"
        f'{UUIDS[1]};"Tides; Waves";300.0;4.5;TRUE;2024-01-31;"[""a""]";{UUIDS[2]};[1, 2]\r\n'
        f"{UUIDS[2]};12;;;;2024-01-31T10:00:00.123456789+02:00;;;\r\n\r\n",
        "utf-8-sig",
    )

    done = command("import", file, "--class", "article", "--uuid", "key", "--vector", "embedding", "--url", library)

    assert done.status == 0, done.err
    assert done.err.startswith("imported 2 objects in ")
    first, second = articles(library)
    assert (first["id"], first["vector"], second["id"]) == (UUIDS[1], [1, 2], UUIDS[2])
    assert first["properties"].pop("next")[0]["beacon"] == f"weaviate://localhost/Article/{UUIDS[2]}"
    assert first["properties"] == {
        "title": "Tides; Waves",
        "wordCount": 300,
        "rating": 4.5,
        "isNew": True,
        "published": "2024-01-31T00:00:00Z",
        "tags": ["a"],
    }
    assert second["properties"] == {"title": "12", "published": "2024-01-31T10:00:00.123456789+02:00"}


@pytest.mark.parametrize(("options", "year"), [([], 1999), (["--no-detect-types"], "1999")])
def test_a_csv_file_without_a_class_has_the_types_of_its_cells(
    command: Command, library: Path, tmp_path: Path, options: list[str], year: object
) -> None:
    file = tmp_path / "songs.csv"
    file.write_text("title,year\nSea,1999\n")

    command("import", file, "--class", "Song", "--url", library, *options)

    assert [item["properties"] for item in articles(library, "Song")] == [{"title": "Sea", "year": year}]


def test_bad_rows_are_reported_with_their_lines(command: Command, library: Path, tmp_path: Path) -> None:
    file, failed = tmp_path / "articles.csv", tmp_path / "failed.jsonl"
    file.write_text('title,wordCount,rating\n"two\nlines",1,2\nTides,many,3\nWaves,1\n"a"b,1,1\nFoam,4,5\n', newline="")

    done = command("import", file, "--class", "Article", "--url", library, "--failed", failed)

    assert done.status == 1
    *reasons, summary = done.err.splitlines()
    assert reasons == [
        "not stored: line 4: wordCount is 'many', expected int",
        "not stored: line 5: 2 cells in a file with 3 columns",
        "not stored: line 6: not CSV: ',' expected after '\"'",
    ]
    assert summary.endswith(f", 3 failed (see {failed})")
    assert sorted(item["properties"]["title"] for item in articles(library)) == ["Foam", "two\nlines"]


@pytest.mark.parametrize("options", [["--uuid", "key", "--vector", "embedding"], ["--uuid", "content"], []])
def test_failed_objects_can_be_corrected_and_imported(
    command: Command, library: Path, tmp_path: Path, options: list[str]
) -> None:
    """One row is refused before it is sent, one by the server."""
    file, failed = tmp_path / "articles.jsonl", tmp_path / "failed.jsonl"
    given: dict[str, Any] = {"key": UUIDS[1], "embedding": [1.0, 2.0]} if "key" in options else {}
    file.write_text(json.dumps({"title": 5, "wordCount": 1, **given}) + "\n{\n", newline="")
    arguments = ("--class", "Article", "--url", library, *options)

    first = command("import", file, "--failed", failed, *arguments)
    corrected = (
        failed.read_text().replace(":5,", ':"Tides",').replace(r'"{\n"', json.dumps({"title": "Waves", **given}))
    )
    file.write_text(corrected)
    second = command("import", file, *arguments)

    summary = second.err.splitlines()[-1]
    assert (first.status, second.status) == (1, 0)
    assert summary.startswith("imported 1 object in" if given else "imported 2 objects in")  # both have one key
    assert summary.endswith(", 1 replaced by later rows") == bool(given)


def test_objects_refer_to_each_other(command: Command, library: Path, tmp_path: Path) -> None:
    file = tmp_path / "articles.jsonl"
    rows = [{"id": UUIDS[1], "next": UUIDS[2]}, {"id": UUIDS[2], "next": [UUIDS[1], UUIDS[2]]}]
    file.write_text("\n".join(map(json.dumps, rows)))

    for _ in range(2):
        assert command("import", file, "--class", "Article", "--url", library).status == 0

    found = [[each["beacon"][-36:] for each in item["properties"]["next"]] for item in articles(library)]
    assert found == [[UUIDS[2]], [UUIDS[1], UUIDS[2]]]


def test_tenants(command: Command, library: Path, tmp_path: Path) -> None:
    file, out = tmp_path / "notes.jsonl", tmp_path / "out.jsonl"
    file.write_text('{"text": "Buy bread"}\n')
    with weaviate.Client(path=library) as client:
        client.schema.create_class({"class": "Note", "multiTenancyConfig": {"enabled": True}})
        client.schema.add_class_tenants("Note", [weaviate.Tenant("ada")])

    command("import", file, "--class", "Note", "--tenant", "ada", "--url", library)
    command("export", "--class", "Note", "--tenant", "ada", "--url", library, "--out", out)

    assert json.loads(out.read_text())["text"] == "Buy bread"


def test_a_property_called_vector(command: Command, library: Path, tmp_path: Path) -> None:
    file, out = tmp_path / "arrows.jsonl", tmp_path / "out.jsonl"
    file.write_text('{"vector": "north", "direction": [0, 1]}\n')
    with weaviate.Client(path=library) as client:
        client.schema.create_class({"class": "Arrow", "properties": [{"name": "vector", "dataType": ["text"]}]})

    imported = command("import", file, "--class", "Arrow", "--vector", "direction", "--url", library)
    refused = command("export", "--class", "Arrow", "--out", out, "--url", library)
    exported = command("export", "--class", "Arrow", "--no-vectors", "--out", out, "--url", library)

    assert (imported.status, refused.status, exported.status) == (0, 2, 0)
    assert "Arrow has a property called vector" in refused.err
    assert json.loads(out.read_text())["vector"] == "north"


@pytest.mark.tools
def test_standard_input_and_output(library: Path) -> None:
    command = [sys.executable, "-m", "weaviate"]
    options = ["--class", "Article", "--url", str(library)]
    rows = f'{{"id":"{UUIDS[1]}","title":"Tides","vector":[1.5,2.5]}}\n'

    subprocess.run([*command, "import", "-", *options], input=rows, text=True, check=True)
    done = subprocess.run([*command, "export", *options, "--out=-", "--vectors"], capture_output=True, text=True)

    assert done.stdout == rows


@pytest.mark.tools
@sends_signals
def test_ctrl_c_ends_an_import_with_the_summary(library: Path) -> None:
    """The command has reported a broken line and waits for more input when it is interrupted."""
    command = [sys.executable, "-m", "weaviate", "import", "-", "--class", "Article", "--url", str(library)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        assert process.stdin and process.stderr
        process.stdin.write('{"title": "Tides"}\n' * 150 + "{\n")
        process.stdin.flush()
        broken = process.stderr.readline()
        process.send_signal(signal.SIGINT)
        process.wait(60)
        summary = process.stderr.read()

    assert (process.returncode, broken.partition(": not JSON")[0]) == (130, "not stored: line 151")
    assert summary.startswith("imported 150 objects in ")
    assert len(articles(library)) == 150


@pytest.mark.tools
@sends_signals
def test_ctrl_c_while_the_server_does_not_answer(tmp_path: Path) -> None:
    server, is_sent, is_over = Server(), threading.Event(), threading.Event()

    def respond(request: Request) -> Response:
        if request.target.endswith("/BatchObjects"):
            is_sent.set()
            is_over.wait()
        return server.respond(request)

    file = tmp_path / "articles.jsonl"
    file.write_text('{"title": "Tides"}\n' * 3)
    with serving(respond) as url:
        command = [sys.executable, "-m", "weaviate", "import", str(file), "--class", "Article", "--url", url]
        with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as process:
            try:
                assert is_sent.wait(60)
                process.send_signal(signal.SIGINT)
                _, error = process.communicate(timeout=60)
            finally:
                process.kill()
                is_over.set()

    assert process.returncode == 130
    assert error.splitlines()[-1].startswith("imported 0 objects in ")
    assert error.endswith(", 3 more were not confirmed\n")


def test_a_filter(command: Command, library: Path, tmp_path: Path) -> None:
    with weaviate.Client(path=library) as client:
        client.batch.import_objects([{"wordCount": number} for number in range(10)], "Article")
    where = '{"path": ["wordCount"], "operator": "LessThan", "valueInt": 3}'

    done = command("export", "--class", "Article", "--url", library, "--where", where, "--out", tmp_path / "few.csv")

    assert done.err.startswith("exported 3 objects in ")
    assert len((tmp_path / "few.csv").read_text().splitlines()) == 4


def test_the_summary_of_an_export_says_if_it_lacks_the_vectors(command: Command, library: Path, tmp_path: Path) -> None:
    with weaviate.Client(path=library) as client:
        client.data_object.create({"title": "Tides"}, "Article", vector=[1, 2])
    export = ("export", "--class", "Article", "--url", library, "--out")

    for_people, with_vectors = command(*export, tmp_path / "out.csv", "--spreadsheet"), command(*export, "-")

    assert for_people.err.endswith(" s, without vectors (add --vectors to keep them)\n")
    assert with_vectors.err.endswith(" s\n")
    assert json.loads(with_vectors.out)["vector"] == [1, 2]


def test_a_filter_by_a_whole_text(command: Command, library: Path) -> None:
    with weaviate.Client(path=library) as client:
        client.batch.import_objects([{"title": "a.pdf"}, {"title": "b.pdf"}], "Article")
    where = '{"path": ["title"], "operator": "Equal", "valueText": "a.pdf"}'

    done = command("export", "--class", "Article", "--url", library, "--where", where, "--exact", "--out", "-")

    assert done.err.startswith("exported 1 object in ")


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["import", "a.pdf"], "a.pdf must end in .csv, .tsv, .txt, .json, .jsonl, .xlsx or .parquet"),
        (["import", "missing.csv"], "the file missing.csv does not exist"),
        (["import", "a.csv", "--failed", "./a.csv"], "--failed must not be the file that is read"),
        (["import", __file__, "--rename", "title"], "must end in"),
        (["import", "-", "--rename", "title"], "--rename must have the form OLD=NEW, 'title' was given"),
        (["export", "--out", "a.jsonl", "--spreadsheet"], "--spreadsheet is for files in .csv"),
        (["export", "--out", "a.txt"], "a.txt must end in .parquet"),
        (["export", "--out", "a.csv", "--where", "title=Tides"], "--where is not JSON"),
        (["export", "--out", "a.csv", "--exact"], "--exact is for the texts of a filter"),
    ],
)
def test_wrong_arguments(command: Command, library: Path, arguments: list[str], message: str) -> None:
    done = command(*arguments, "--class", "Article", "--url", library)

    assert done.status == 2
    assert message in done.err


def test_an_unclear_file_names_the_option(command: Command, library: Path, tmp_path: Path) -> None:
    file = tmp_path / "articles.csv"
    file.write_text("title;rating\nTides;1.200\n")

    refused = command("import", file, "--class", "Article", "--url", library)
    imported = command("import", file, "--class", "Article", "--url", library, "--decimal", ",")

    assert (refused.status, imported.status) == (1, 0)
    assert refused.err.endswith("Give the decimal mark of the file: --decimal ,\n")
    assert [item["properties"]["rating"] for item in articles(library)] == [1200]


def test_what_is_not_obvious_is_said(command: Command, library: Path, tmp_path: Path) -> None:
    file = tmp_path / "articles.csv"
    file.write_text("id,title,wordCont\n7,Tides,300\n")

    done = command("import", file, "--class", "Article", "--url", library)

    first, second, summary = done.err.splitlines()
    assert first.startswith("id has no uuids: they are derived from its values, which are stored as sourceId.")
    assert second.startswith("Article has no property wordCont (did you mean 'wordCount'?).")
    assert second.endswith("wordCont number")
    assert summary.startswith("imported 1 object in ")


def test_rows_that_exist_can_be_skipped(command: Command, tmp_path: Path) -> None:
    file = tmp_path / "songs.csv"
    options = ("--class", "Song", "--url", tmp_path / "new.db", "--uuid", "title", "--if-exists", "skip")
    file.write_text("title\nSea\nSalt\n")
    command("import", file, *options)
    file.write_text("title\nSea\nSalt\nWind\n")

    done = command("import", file, *options)

    assert (done.status, "imported 1 object" in done.err, "2 skipped" in done.err) == (0, True, True), done.err


def test_a_dry_run_stores_nothing(command: Command, tmp_path: Path) -> None:
    file, library = tmp_path / "songs.csv", tmp_path / "new.db"
    file.write_text("Song Title,year\n" + "Sea,1999\n" * 9 + "Sea\n")
    options = ("--class", "Song", "--url", library, "--detect-types", "--dry-run")

    done = command("import", file, *options)

    lines = done.out.splitlines()
    assert lines[:2] == ["Song Title -> songTitle (text)", "year -> year (int)"]
    assert json.loads(lines[2]) | {"id": ""} == {"id": "", "songTitle": "Sea", "year": 1999}
    assert len(lines) == 7
    assert "checked 9 objects" in done.err
    assert "line 11: 1 cells in a file with 2 columns" in done.err
    assert (done.status, library.exists()) == (1, False)


def test_a_dry_run_shows_a_map_with_numbers_as_keys(command: Command, tmp_path: Path) -> None:
    pa, parquet = pytest.importorskip("pyarrow"), pytest.importorskip("pyarrow.parquet")
    file = tmp_path / "songs.parquet"
    parquet.write_table(pa.table({"charts": pa.array([[(1, "sea")]], pa.map_(pa.int64(), pa.string()))}), file)

    done = command("import", file, "--class", "Song", "--url", tmp_path / "new.db", "--dry-run")

    assert json.loads(done.out.splitlines()[-1])["charts"] == {"1": "sea"}


@pytest.mark.tools
def test_csv_from_standard_input(library: Path) -> None:
    command = [sys.executable, "-m", "weaviate", "import", "-", "--class", "Article", "--url", str(library)]
    rows = "".join(f"Tides;{number}\n" for number in range(3000))

    subprocess.run(command, input=f"title;wordCount\n{rows}", text=True, check=True)

    assert len(articles(library)) == 3000


def test_failed_rows_are_kept_whatever_is_wrong_with_them(command: Command, library: Path, tmp_path: Path) -> None:
    file, failed = tmp_path / "articles.jsonl", tmp_path / "failed.jsonl"
    number = 10**25
    file.write_text(f'{{"title": "\\ud800"}}\n{{"title": "Tides", "wordCount": {number}}}\n{{"title": "Foam"}}\n')

    done = command("import", file, "--class", "Article", "--url", library, "--failed", failed)

    assert done.err.splitlines()[-1].endswith(f", 2 failed (see {failed})")
    assert sorted(json.loads(line)["title"] for line in failed.read_text().splitlines()) == ["Tides", "\ud800"]
    assert [item["properties"] for item in articles(library)] == [{"title": "Foam"}]


def test_a_corrected_line_that_was_no_json(command: Command, library: Path, tmp_path: Path) -> None:
    file, failed = tmp_path / "articles.jsonl", tmp_path / "failed.jsonl"
    file.write_text('{"title": "Foam"}\n{"title": "Tides"\n')
    options = ("--class", "Article", "--url", library)

    command("import", file, "--failed", failed, *options)
    failed.write_text(failed.read_text().replace(r"Tides\"", r"Tides\"}"))

    assert command("import", failed, *options).status == 0
    assert sorted(item["properties"]["title"] for item in articles(library)) == ["Foam", "Tides"]


def test_an_export_for_spreadsheets(command: Command, library: Path, tmp_path: Path) -> None:
    """Excel reads a mark, and computes texts that start like formulas."""
    titles = ["=1+1", "+31 20 1234567", "-5 degrees", "@home", "Café"]
    with weaviate.Client(path=library) as client:
        client.batch.import_objects([{"title": title, "rating": -5} for title in titles], "Article")
    options = ("--class", "Article", "--url", library)

    command("export", *options, "--out", tmp_path / "plain.csv", "--raw")
    command("export", *options, "--out", tmp_path / "excel.csv", "--spreadsheet")

    plain, excel = (
        list(csv.DictReader((tmp_path / name).read_text("utf-8").splitlines())) for name in ("plain.csv", "excel.csv")
    )
    assert {row["title"] for row in plain} == set(titles)
    assert {row["title"] for row in excel} == {"'=1+1", "'+31 20 1234567", "'-5 degrees", "'@home", "Café"}
    assert {row["rating"] for row in excel} == {"-5"}
    assert (tmp_path / "excel.csv").read_bytes().startswith(codecs.BOM_UTF8)


def test_an_excel_file_has_texts_and_no_formulas(command: Command, library: Path, tmp_path: Path) -> None:
    rows = [{"title": title, "rating": 4.5, "tags": ["a"]} for title in ("=1+1", "Café\x01", "+31")]
    with weaviate.Client(path=library) as client:
        client.batch.import_objects(rows, "Article")
    file, options = tmp_path / "articles.xlsx", ("--class", "Article", "--url", library)

    exported = command("export", *options, "--out", file)
    sheet = openpyxl.load_workbook(file).active
    imported = command("import", *options, file)

    assert (exported.status, imported.status) == (0, 0), exported.err + imported.err
    assert {(row[1].value, row[1].data_type) for row in sheet.iter_rows(min_row=2)} == {
        ("=1+1", "s"),
        ("Café_x0001_", "s"),
        ("+31", "s"),
    }
    assert [item["properties"]["rating"] for item in articles(library)] == [4.5] * 3


def test_control_characters_do_not_reach_the_terminal(command: Command, library: Path, tmp_path: Path) -> None:
    file = tmp_path / "articles.csv"
    file.write_text("title,\x1b[31m\nTides,red\n")

    done = command("import", file, "--class", "Article", "--url", library)

    assert "\x1b" not in done.err


@pytest.mark.parametrize("ending", ["jsonl", "csv", "parquet"])
def test_every_data_type_references_and_named_vectors(command: Command, tmp_path: Path, ending: str) -> None:
    """Parquet has dates in UTC, without the nanoseconds."""
    library, file = tmp_path / "library.db", tmp_path / f"books.{ending}"
    options = ("--class", "CopiedBook", "--url", library)
    with weaviate.Client(path=library) as client:
        copied_library.create(client)
    before = articles(library, "CopiedBook")

    exported = command("export", *options, "--vectors", "--out", file)
    with weaviate.Client(path=library) as client:
        for item in before:
            client.data_object.delete(item["id"], "CopiedBook")
    imported = command("import", *options, file)

    assert (exported.status, imported.status) == (0, 0), exported.err + imported.err
    after = articles(library, "CopiedBook")
    if ending == "parquet":
        assert after[0]["properties"]["a_date"] == "2019-12-31T22:00:00.123456Z"
        after[0]["properties"]["a_date"] = before[0]["properties"]["a_date"]
    kept = ("id", "properties", "vectors")
    assert [[item.get(key) for key in kept] for item in after] == [[item.get(key) for key in kept] for item in before]


# Every value survives an export and an import


FLOATS = st.floats(width=32, allow_nan=False, allow_infinity=False)
TEXTS = st.text(st.characters(exclude_categories=["Cs"]))
MOMENTS = st.datetimes(datetime(1, 1, 2), datetime(9999, 12, 30))
DATES = MOMENTS.map(lambda moment: f"{moment.isoformat()}Z")
VALUES = {
    "text": TEXTS,
    "int": st.integers(-(2**53), 2**53),
    "number": st.floats(allow_nan=False, allow_infinity=False),
    "boolean": st.booleans(),
    "date": DATES,
    "uuid": st.uuids().map(str),
    "text[]": st.lists(TEXTS),
    "number[]": st.lists(FLOATS),
    "date[]": st.lists(DATES),
    "geoCoordinates": st.fixed_dictionaries({"latitude": FLOATS, "longitude": FLOATS}),
    "object": st.fixed_dictionaries({}, optional={"a": TEXTS, "b": st.integers(-5, 5)}),
}
NESTED = [{"name": "a", "dataType": ["text"]}, {"name": "b", "dataType": ["int"]}]
PROPERTIES = [
    {"name": f"p{index}", "dataType": [name], **({"nestedProperties": NESTED} if name == "object" else {})}
    for index, name in enumerate(VALUES)
]
OBJECTS = st.fixed_dictionaries({}, optional={f"p{index}": values for index, values in enumerate(VALUES.values())})


@pytest.mark.filterwarnings("ignore:.* has a date (before|after) ")
@pytest.mark.parametrize("ending", ["jsonl", "csv", "parquet"])
@given(rows=st.lists(st.tuples(OBJECTS, st.lists(FLOATS, min_size=2, max_size=2)), max_size=5))
@example(rows=[({"p0": "\r"}, [0.0, 0.0])])
@example(rows=[({"p4": "2263-01-01T00:00:00Z"}, [0.0, 0.0])])
@example(rows=[({"p9": {"latitude": 0.0, "longitude": 9007200328482816.0}}, [0.0, 0.0])])
@settings(max_examples=10, suppress_health_check=[HealthCheck.function_scoped_fixture])
def test_an_export_can_be_imported(
    command: Command,
    server: weaviate.Client,
    tmp_path: Path,
    ending: str,
    rows: list[tuple[dict[str, Any], list[float]]],
) -> None:
    file, url = tmp_path / f"objects.{ending}", server._connection.url
    for name in ("Old", "New"):
        server.schema.delete_class(name)
        server.schema.create_class({"class": name, "properties": PROPERTIES})
    for properties, vector in rows:
        server.with_options(accept=["far-date"]).data_object.create(properties, "Old", vector=vector)

    exported = command("export", "--class", "Old", "--url", url, "--out", file, "--vectors")
    imported = command("import", file, "--class", "New", "--url", url, "--accept", "far-date")

    assert (exported.status, imported.status) == (0, 0), exported.err + imported.err
    old, new = (
        {item["id"]: item for item in server.data_object.iterate(name, include=["vector"])} for name in ("Old", "New")
    )
    assert new.keys() == old.keys()
    for uuid, item in old.items():
        expected = item["properties"]
        if ending == "csv":  # an empty cell is no value
            expected = {name: value for name, value in expected.items() if value != ""}
        assert new[uuid]["properties"] == expected
        assert new[uuid]["vector"] == item["vector"]


def test_an_import_that_skips_objects_says_if_they_lack_their_references(command, tmp_path):
    uuid = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
    file, database = tmp_path / "pages.json", str(tmp_path / "site.db")
    file.write_text(json.dumps([{"id": uuid, "parent": [uuid]}]))
    with weaviate.Client(path=database) as client:
        client.schema.create_class({"class": "Page", "properties": [{"name": "parent", "dataType": ["Page"]}]})
        client.data_object.create({}, "Page", uuid)

    finished = command("import", str(file), "--class", "Page", "--url", database, "--if-exists", "skip")

    assert finished.status == 0
    assert "Skipped objects of Page lack references" in finished.err
