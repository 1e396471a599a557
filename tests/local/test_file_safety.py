"""Copies of an open file, its lock, and files that can't be written."""

import os
import shutil

import pytest

import weaviate
from tests.support.tools import environment, run_python
from weaviate.local import copy_file


def titles(path):
    with weaviate.Client(path=path) as client:
        return [row["title"] for row in client.query.get("A", ["title"]).do()["data"]["Get"]["A"]]


@pytest.fixture
def path(tmp_path):
    return tmp_path / "a #1.db"


@pytest.fixture
def client(path):
    with weaviate.Client(path=path) as client:
        client.data_object.create({"title": "Tides"}, "A")
        yield client


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_lock_survives_a_copy_of_all_files(client, path, tmp_path_factory):
    shutil.copytree(path.parent, tmp_path_factory.mktemp("copies") / "all")

    second = run_python("-c", "import sys, weaviate; weaviate.Client(path=sys.argv[1])", path, env=environment())

    assert "in use by another process" in second.stderr


def test_a_copy_has_all_writes_before_it_and_replaces_nothing(client, path, tmp_path):
    copy_file(path, tmp_path / "copy.db")
    client.data_object.create({"title": "Later"}, "A")

    with pytest.raises(FileExistsError):
        copy_file(path, tmp_path / "copy.db")
    with pytest.raises(FileNotFoundError):
        copy_file(tmp_path / "typo.db", tmp_path / "other.db")
    assert titles(tmp_path / "copy.db") == ["Tides"]


@pytest.mark.parametrize("was_closed", [True, False])
def test_a_read_only_file_opens_for_reading(client, path, tmp_path_factory, monkeypatch, was_closed):
    if was_closed:
        client.close()
    folder = shutil.copytree(path.parent, tmp_path_factory.mktemp("copies") / "all")
    before = {each: each.read_bytes() for each in folder.iterdir()}
    monkeypatch.setattr(os, "access", lambda *_: False)  # permissions don't stop root

    with weaviate.Client(path=folder / path.name) as reader:
        with pytest.raises(weaviate.UnexpectedStatusCodeException, match="readonly"):
            reader.schema.delete_class("A")
        assert titles(folder / path.name) == ["Tides"]

    assert {each: each.read_bytes() for each in folder.iterdir()} == before


def test_a_file_shrinks_when_a_large_class_is_deleted(client, path):
    client.data_object.create({"text": "x" * 1_000_000}, "Large")

    client.schema.delete_class("Large")

    assert sum(each.stat().st_size for each in path.parent.iterdir()) < 100_000
    client.close()
    assert titles(path) == ["Tides"]
