"""Each sample in formats/ opens, whole. `test_checkpoints.py` has the checkpoints."""

import shutil
import tarfile
from pathlib import Path

import pytest

import weaviate
from tests.releases import stored_books
from tests.releases.releases import FORMATS
from tests.releases.repeated_imports import CASES, KEY_CASES, SOURCES, class_name_of, read_record, repeat
from tests.releases.stored_books import BOOKS, ONE, TENANTS, THREE, TWO
from tests.releases.write_formats import SAMPLES
from tests.support.definitions import typed
from weaviate.cli.command_line import main
from weaviate.embedded import EmbeddedDB, EmbeddedOptions

IMPORTS = read_record(FORMATS / "imports.jsonl")
KEY_IMPORTS = read_record(FORMATS / "imports-of-keys.jsonl")
REFUSED = {
    "thousands": "decimal=",
    "thousands beside euros": "decimal=",
    "month first with dots": "date_order=",
    "a total": "skip_footer=",
}
"""The sources that the last release has read by a guess, and the option that their refusal names."""


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def books(client, tenant=None):
    """Return the properties and the vector of each object, as `BOOKS` has them."""
    found = {}
    for item in client.data_object.iterate("Book", include=["vector"], tenant=tenant):
        for link in item["properties"].get("sequel", ()):
            del link["href"]
        found[item["id"]] = item["properties"], item.get("vector")
    return found


def test_every_sample_is_committed():
    assert [name for name in SAMPLES if not FORMATS.joinpath(name).exists()] == []


def test_a_local_file_of_format_1_opens():
    with tarfile.open(FORMATS / "local-1.tar.xz") as packed:
        packed.extractall(filter="data")

    with weaviate.Client(path="library.db") as client:
        assert books(client) == BOOKS


@pytest.mark.parametrize("has_class", [False, True], ids=["new class", "existing class"])
@pytest.mark.parametrize("suffix", ["csv", "jsonl", "parquet", "xlsx"])
def test_an_export_of_format_1_gives_its_objects(client, suffix, has_class):
    if has_class:
        stored_books.create_class(client)

    client.batch.import_objects(FORMATS / "export-1" / f"books.{suffix}", "Book")

    assert books(client) == BOOKS


def test_an_export_of_format_1_for_spreadsheets_keeps_its_apostrophes(client):
    stored_books.create_class(client)

    client.batch.import_objects(FORMATS / "export-1" / "books-spreadsheet.csv", "Book")

    assert books(client) == BOOKS | {ONE: ({"title": "'=SUM(A1)", "pages": 7}, [1.0, 0.0])}


@pytest.mark.parametrize("sample", ["position-1", "position-2"])
def test_a_saved_position_resumes_its_export(sample):
    stored_books.write_local_file(TENANTS)
    position = FORMATS.joinpath(sample, "books.position").read_text()

    with weaviate.Client(path="library.db") as client:
        rest = client.data_object.export("Book", tenant="anna", resume=position).to_dicts()

    assert sorted(row["id"] for row in rest) == [TWO, THREE]


def test_a_position_of_format_2_is_refused_in_another_tenant():
    stored_books.write_local_file(TENANTS)
    position = FORMATS.joinpath("position-2", "books.position").read_text()

    with weaviate.Client(path="library.db") as client, pytest.raises(ValueError, match="an export of Book/bert"):
        client.data_object.export("Book", tenant="bert", resume=position)


def test_an_embedded_server_keeps_its_key_of_format_1():
    sample = FORMATS / "embedded-key-1" / "weaviate-embedded.key"
    copy = Path(shutil.copy(sample, "."))

    database = EmbeddedDB(EmbeddedOptions(persistence_data_path=".", binary_path=".", port=0))

    assert database.api_key == "sample-key"
    assert copy.read_bytes() == sample.read_bytes()


def test_a_backup_of_a_migration_restores_the_class_and_its_tenants():
    shutil.copytree(FORMATS / "backup", "backup")

    assert main(["schema", "apply", "backup/books.schema.json", "--yes", "--url", "library.db"]) == 0
    with weaviate.Client(path="library.db") as client:
        client.schema.add_class_tenants("Book", TENANTS)
    assert main(["import", "backup/books.jsonl", "--url", "library.db"]) == 0

    with weaviate.Client(path="library.db") as client:
        assert [books(client, tenant) for tenant in TENANTS] == [BOOKS, BOOKS]


def test_failed_rows_go_to_the_tenant_that_they_name():
    with weaviate.Client(path="library.db") as client:
        stored_books.create_class(client, ["carl"])

    assert main(["import", str(FORMATS / "failed" / "books.jsonl"), "--url", "library.db"]) == 0

    with weaviate.Client(path="library.db") as client:
        assert books(client, "carl") == BOOKS


def test_corrected_failed_rows_of_format_2_get_the_content_uuids_of_their_source():
    with weaviate.Client(path="library.db") as client:
        client.schema.create_class({"class": "Book", "properties": typed(title="text", price="number")})
    sample = FORMATS / "failed-2"
    Path("failed.jsonl").write_text((sample / "failed.jsonl").read_text().replace('"many"', "2"))
    Path("books.csv").write_text((sample / "books.csv").read_text().replace("many", "2"))

    for name in "failed.jsonl", "books.csv":
        assert main(["import", name, "--class", "Book", "--uuid", "content", "--url", "library.db"]) == 0

    with weaviate.Client(path="library.db") as client:
        assert sorted(properties["title"] for properties, _ in books(client).values()) == ["Eels", "Tides"]


def test_a_failed_row_of_format_2_that_is_spelled_unlike_its_source_gets_the_uuid_of_the_source():
    with weaviate.Client(path="library.db") as client:
        client.schema.create_class({"class": "Book", "properties": typed(title="text", sequel="Book")})
        client.data_object.create({"title": "Tides"}, "Book", ONE, [1, 2])
    sample = FORMATS / "failed-2"
    Path("failed.jsonl").write_text((sample / "failed-sequels.jsonl").read_text().replace(",7.5]", "]"))
    Path("books.csv").write_text((sample / "sequels.csv").read_text().replace(" 7.5]", "]"))

    for name in "failed.jsonl", "books.csv":
        assert main(["import", name, "--class", "Book", "--uuid", "content", "--url", "library.db"]) == 0

    with weaviate.Client(path="library.db") as client:
        assert sorted(properties["title"] for properties, _ in books(client).values()) == ["Eels", "Tides"]


def test_the_last_release_has_imported_many_sources_by_key_and_by_content():
    both = [name for name in SOURCES if {f"{name}, by key", f"{name}, by content"} <= IMPORTS.keys()]

    assert len(both) >= 50
    assert len(set(map(class_name_of, CASES))) == len(CASES)


@pytest.mark.parametrize("case", KEY_CASES)
def test_what_0_25_0_has_imported_is_imported_and_synced_without_a_second_object_or_property(client, case):
    before = KEY_IMPORTS[case]

    assert repeat(client, case, before) in {"same", "more rows"}
    names = {item["name"] for item in client.schema.get(class_name_of(case))["properties"]}
    assert names - {item["name"] for item in before["properties"]} <= {"sku", "column52WeekLow"}


@pytest.mark.parametrize("case", IMPORTS)
def test_repeating_an_import_of_the_last_release_stores_no_object_twice(client, case):
    outcome = repeat(client, case, IMPORTS[case])

    if option := REFUSED.get(case.rpartition(", by ")[0]):
        assert outcome.startswith("refused: ")
        assert option in outcome
    else:
        assert outcome in {"same", "more rows"}
