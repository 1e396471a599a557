"""What `scripts/codegen` does with a damaged snapshot."""

import json
import shutil

import pytest
from weaviate_codegen import repository
from weaviate_codegen.installed import newest_snapshot

from tests.codegen.rest.support import SNAPSHOTS

KINDS = ("openapi", "graphql", "messages")
OLDEST = [min(SNAPSHOTS.glob(f"{kind}-*.json")).name for kind in KINDS]
NEWEST = [newest_snapshot(kind).name for kind in KINDS]


@pytest.fixture
def snapshots(tmp_path, monkeypatch):
    monkeypatch.setattr(repository, "ROOT", tmp_path)
    return shutil.copytree(SNAPSHOTS, tmp_path / "codegen" / "snapshots")


@pytest.mark.parametrize("content", [b"{", b"\xff", b"[]", b"{}"], ids=["cut", "binary", "list", "empty"])
@pytest.mark.parametrize("name", OLDEST + NEWEST)
def test_a_damaged_snapshot_is_named(snapshots, capsys, name, content):
    (snapshots / name).write_bytes(content)

    assert repository.main([]) == 1

    error, note = capsys.readouterr().err.splitlines()
    assert f"(at {snapshots / name}" in error
    assert note.endswith(f"may be damaged: {name}")


@pytest.mark.parametrize(
    ("kind", "damage", "error"),
    [
        ("openapi", {"paths": {"/meta": {"get": {"responses": {}}}}}, KeyError),
        ("graphql", {"weaviate": "next"}, ValueError),
        ("messages", {"facts": {"SearchRequest.limit": 30}}, AttributeError),
    ],
)
def test_a_snapshot_that_crashes_the_generator_is_named(snapshots, kind, damage, error):
    file = snapshots / newest_snapshot(kind).name
    file.write_text(json.dumps(json.loads(file.read_bytes()) | damage))

    with pytest.raises(error, match=f"may be damaged: {file.name}$"):
        repository.main([])
