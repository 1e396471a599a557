"""Each file of the releases is stored once, and each release still has exactly the files that it wrote."""

import pytest

from tests.releases.releases import RECORDS, Release
from tests.releases.repeats import LIST, own_files, store_once


@pytest.fixture
def record(tmp_path):
    """Return a function that records a release with these files."""

    def record(version, files):
        folder = tmp_path / version
        for name, data in files.items():
            folder.joinpath(name).parent.mkdir(parents=True, exist_ok=True)
            folder.joinpath(name).write_bytes(data)
        store_once(tmp_path)
        return folder

    return record


def read(folder):
    return {name: path.read_bytes() for name, path in Release(folder).files.items()}


def listed(folder):
    return folder.joinpath(LIST).read_text("utf-8").splitlines()[1:]


def test_a_repeated_file_becomes_a_line_that_names_its_first_release(record):
    record("0.9.0", {"pages/batch.md": b"same", "public.txt": b"old"})
    record("0.10.0", {"pages/batch.md": b"same", "public.txt": b"newer"})

    folder = record("0.11.0", {"pages/batch.md": b"same", "public.txt": b"newest"})

    assert list(own_files(folder)) == ["public.txt"]
    assert listed(folder) == ["0.9.0/pages/batch.md"]
    assert read(folder) == {"pages/batch.md": b"same", "public.txt": b"newest"}


def test_a_release_lacks_the_files_that_it_did_not_write(record):
    record("0.1.0", {"kept.md": b"kept", "dropped.md": b"dropped"})

    folder = record("0.2.0", {"kept.md": b"kept"})

    assert read(folder) == {"kept.md": b"kept"}


def test_other_line_ends_make_another_file(record):
    record("0.1.0", {"public.txt": b"name\n"})

    folder = record("0.2.0", {"public.txt": b"name\r\n"})

    assert read(folder) == {"public.txt": b"name\r\n"}


def test_a_list_with_the_line_ends_of_windows_is_read(record):
    record("0.1.0", {"public.txt": b"name"})
    folder = record("0.2.0", {"public.txt": b"name"})

    folder.joinpath(LIST).write_bytes(folder.joinpath(LIST).read_bytes().replace(b"\n", b"\r\n"))

    assert read(folder) == {"public.txt": b"name"}


def test_a_file_that_is_recorded_again_replaces_its_line(record):
    record("0.1.0", {"imports.jsonl": b"one input"})
    record("0.2.0", {"imports.jsonl": b"one input"})

    folder = record("0.2.0", {"imports.jsonl": b"two inputs"})

    assert listed(folder) == []
    assert read(folder) == {"imports.jsonl": b"two inputs"}


def test_a_restored_folder_has_the_repeated_files_too(record, tmp_path):
    record("0.1.0", {"pages/strict/library.py": b"same"})
    folder = record("0.2.0", {"pages/strict/library.py": b"same", "public.txt": b"own"})

    restored = Release(folder).restore(tmp_path / "restored")

    assert {name: path.read_bytes() for name, path in own_files(restored).items()} == read(folder)


def test_no_file_of_the_releases_is_missing_or_stored_twice():
    stored = set(RECORDS.values())
    different = {(name.partition("/")[2], path.read_bytes()) for name, path in RECORDS.items()}

    assert len(stored) == len(different), "run python tests/releases/repeats.py"
