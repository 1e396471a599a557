"""A snapshot of a new server version removes only what that server could have shown."""

import json
import shutil

import pytest
from weaviate_codegen.cli import main
from weaviate_codegen.graphql.from_messages import all_documents
from weaviate_codegen.graphql.schema_module import schema_module

from tests.codegen.graphql.support import SNAPSHOTS, generate, introspection, written


@pytest.fixture
def snapshots(tmp_path):
    """The snapshots, with one of a version 1.98 that has no modules and one plain class."""
    folder = shutil.copytree(SNAPSHOTS, tmp_path / "snapshots")
    answer = written(tmp_path, "introspection-1.98.json", introspection("1.39-minimal"))
    assert generate("--introspection", answer, "--document", folder / "graphql-1.98.json") == 0
    return folder


@pytest.mark.stress
def test_what_needs_modules_or_other_classes_stays(snapshots):
    assert schema_module(all_documents(snapshots)) == schema_module(all_documents(SNAPSHOTS))


def test_a_diff_does_not_call_it_removed(snapshots, capsys):
    assert main(["diff", str(snapshots / "graphql-1.98.json")]) == 0
    assert "removed" not in capsys.readouterr().out


@pytest.mark.stress
@pytest.mark.each_commit
def test_what_every_class_has_is_removed(snapshots):
    document = json.loads((snapshots / "graphql-1.98.json").read_text())
    del document["facts"]["Get.autocut"]
    written(snapshots, "graphql-1.98.json", document)

    assert b'Member("autocut", "Int", until=(1, 98))' in schema_module(all_documents(snapshots))


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("version", ["1.97.0", "1.98.0"])
def test_a_field_that_only_messages_have_stays(snapshots, version):
    messages = json.loads((snapshots / "messages-1.39.0.json").read_text())
    messages["facts"]["SearchRequest.ef"] = "900 uint32"
    written(snapshots, f"messages-{version}.json", messages | {"weaviate": version})

    newest = all_documents(snapshots)[-1]

    assert (newest.version, newest.facts["Get.ef"]) == ("1.98", "Int")
