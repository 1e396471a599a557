"""The commands say what became of every row and value."""

import json

import pytest

import weaviate

ID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"


@pytest.fixture
def options(tmp_path):
    with weaviate.Client(path=tmp_path / "a.db") as client:
        types = {"title": "text", "pages": "int", "key": "uuid", "printed": "date"}
        properties = [{"name": name, "dataType": [kind]} for name, kind in types.items()]
        client.schema.create_class({"class": "Book", "properties": properties})
    return "--class", "Book", "--url", tmp_path / "a.db"


@pytest.mark.parametrize("dry", [[], ["--dry-run"]])
def test_the_summary_counts_every_row(command, options, tmp_path, dry):
    (tmp_path / "a.csv").write_text("title,pages\na,1\n,\na,2\nb,many\nc,3\n")

    summary = command("import", tmp_path / "a.csv", *options, "--uuid", "title", *dry).err.splitlines()[-1]

    assert "ed 2 objects in " in summary
    assert " s, 1 replaced by later rows, 1 skipped, 1 failed" in summary


def test_corrected_rows_with_a_repeated_id_replace_no_other(command, options, tmp_path):
    file, failed = tmp_path / "a.csv", tmp_path / "failed.jsonl"
    file.write_text("id,pages,key\n7,1,\n7,many,\n7,3,wrong\n")

    first = command("import", file, *options, "--failed", failed)
    failed.write_text(failed.read_text().replace('"many"', "2").replace('"wrong"', "null"))
    second = command("import", failed, *options)

    assert "not stored: line 4: " in first.err
    assert second.status == 0
    rows = command("export", *options, "--out", "-").out.splitlines()
    assert sorted(json.loads(row)["pages"] for row in rows) == [1, 2, 3]


@pytest.mark.stress
@pytest.mark.each_commit
def test_thousands_of_failures_are_all_kept(command, options, tmp_path):
    file, failed = tmp_path / "a.csv", tmp_path / "failed.jsonl"
    file.write_text("pages,key\n" + "many,\n1,wrong\n" * 1100 + "1,\n")

    summary = command("import", file, *options, "--failed", failed).err.splitlines()[-1]

    assert (summary[:17], len(failed.read_text().splitlines())) == ("imported 1 object", 2200)


@pytest.mark.parametrize(
    ("ending", "properties", "message", "status"),
    [
        ("csv", {"title": ""}, "title is an empty string", 0),
        ("xlsx", {"title": ""}, "title is an empty string", 0),
        ("xlsx", {"title": "a" * 40_000}, "title exceeds the 32,767 characters", 1),
        ("parquet", {"printed": "2024-03-25T10:00:00.123456789Z"}, "printed is written in UTC, with at most micro", 0),
    ],
)
def test_what_a_format_can_t_hold_is_reported(command, options, tmp_path, ending, properties, message, status):
    with weaviate.Client(path=options[-1]) as client:
        client.data_object.create(properties, "Book", ID)

    done = command("export", *options, "--out", tmp_path / f"out.{ending}")

    files = 1 if ending == "parquet" else 2  # the others have their schema beside them
    assert f"object {ID}: {message}" in done.err
    assert (done.status, len(list(tmp_path.glob("out.*")))) == (status, 0 if status else files)


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_export_that_leaves_no_file_claims_no_objects(command, options, tmp_path):
    with weaviate.Client(path=options[-1]) as client:
        client.batch.import_objects([{"title": "a"}] * 1000, "Book")
        client.data_object.create({"title": "a" * 40_000}, "Book", "ffffffff-ffff-ffff-ffff-ffffffffffff")

    done = command("export", *options, "--out", tmp_path / "out.xlsx")

    assert "out.xlsx was not written" in done.err
    assert "exported" not in done.err
