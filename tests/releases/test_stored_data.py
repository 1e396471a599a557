"""What any release stored opens today, and reads the same. If a test fails, read the old format too, or migrate it."""

import json
import tarfile
from pathlib import Path

import pytest

import weaviate
from tests.releases import stored_library
from tests.releases.releases import HERE, LAST, RELEASES
from tests.support.tools import run_python

STORED_DATA = {"stored.tar.xz", "imports.jsonl", "stores"}
UUID = "00000000-0000-0000-0000-00000000000{}".format


@pytest.fixture(params=RELEASES, ids=lambda release: release.name)
def stored(request, tmp_path, monkeypatch):
    """Unpack the files of a release into the current folder, a temporary one. Return what that release read of them."""
    monkeypatch.chdir(tmp_path)
    with tarfile.open(request.param / "stored.tar.xz") as packed:
        packed.extractall(filter="data")
    return json.loads(Path("stored.json").read_text())


def changes(old, new, path=""):
    """Yield the place of each old value that is different now, with both values. New keys are no change."""
    if isinstance(old, dict) and isinstance(new, dict):
        for key, value in old.items():
            yield from changes(value, new.get(key), f"{path}/{key}")
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for index, value in enumerate(old):
            yield from changes(value, new[index], f"{path}/{index}")
    elif old != new:
        yield f"{path} was {old!r}, is {new!r}"


def test_its_file_opens_and_can_be_written(stored):
    with weaviate.Client(path="library.db") as client:
        opened = stored_library.read(client)
        stored_library.write(client)
        written = stored_library.objects(client)
    with weaviate.Client(path="library.db") as client:
        read_again = stored_library.objects(client)

    different = {uuid for uuid, each in written.items() if each != stored["objects"].get(uuid)}
    assert list(changes(stored, stored | opened)) == []
    assert read_again == written
    assert different == {stored_library.uuid(number) for number in (11, 14, 42)}
    assert len(written) == len(stored["objects"]) + 1  # two added, one deleted


def test_its_backup_can_be_restored(stored, monkeypatch):
    monkeypatch.setenv("BACKUP_FILESYSTEM_PATH", "backups")

    with weaviate.Client(":memory:") as client:
        client.backup.restore("everything", "filesystem", wait_for_completion=True)
        restored = stored_library.read(client)

    assert list(changes(stored, stored | restored)) == []


def test_a_file_whose_writer_was_killed_opens_whole(stored):
    acknowledged = stored["acknowledged before the kill"]

    with weaviate.Client(path="killed.db") as client:
        found = client.data_object.get(class_name="Counted", with_vector=True, limit=1000)["objects"]
        numbers = {each["properties"]["number"]: each["vector"] for each in found}

    assert acknowledged >= 50
    assert len(numbers) in (acknowledged, acknowledged + 1)
    assert numbers == {number: [number, 1] for number in range(len(numbers))}


@pytest.mark.tools
def test_the_files_of_an_export_and_of_failed_rows_of_0_2_0_can_be_imported(tmp_path):
    files = {
        "exported.jsonl": f'{{"id":"{UUID(1)}","title":"Tides","vectors.one":[0.5,1]}}\n{{"id":"{UUID(2)}"}}\n',
        "exported.csv": f'id,title,vectors.one,vectors.two\n{UUID(3)},Tides,"[0.5,1]",\n',
        "failed.jsonl": f'{{"id":"{UUID(4)}","title":"Tides","vectors.one":[0.5,1],'
        '"_additional":{"class":"Article","tenant":null,"error":"timeout"}}\n',
    }
    vectors = {name: {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"} for name in ("one", "two")}
    properties = [{"name": "title", "dataType": ["text"]}]
    with weaviate.Client(path=tmp_path / "library.db") as client:
        client.schema.create_class({"class": "Article", "properties": properties, "vectorConfig": vectors})

    for name, text in files.items():
        tmp_path.joinpath(name).write_text(text)
        of_class = [] if name == "failed.jsonl" else ["--class", "Article"]
        run_python("-m", "weaviate", "import", name, *of_class, "--url", "library.db", cwd=tmp_path, check=True)

    with weaviate.Client(path=tmp_path / "library.db") as client:
        found = client.data_object.get(class_name="Article", with_vector=True)["objects"]
    tides = {"title": "Tides"}, {"one": [0.5, 1]}
    assert {each["id"]: (each["properties"], each.get("vectors")) for each in found} == {
        UUID(1): tides,
        UUID(2): ({}, None),
        UUID(3): tides,
        UUID(4): tides,
    }


def test_only_the_last_release_has_more_than_stored_data():
    files = [path.relative_to(HERE) for release in RELEASES if release != LAST for path in release.rglob("*.*")]

    others = [path for path in files if path.parts[1] not in STORED_DATA and path.suffix != ".pyc"]

    assert others == [], "delete these"
