"""What `scripts/codegen` does with a damaged snapshot, and with one that lacks a part of a released package."""

import json
import shutil

import pytest
from weaviate_codegen import repository
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.installed import newest_snapshot

from tests.codegen.rest.support import SNAPSHOTS, snapshot
from tests.support.pages import blocks
from tests.support.paths import ROOT

KINDS = ("openapi", "graphql", "messages")
OLDEST = [min(SNAPSHOTS.glob(f"{kind}-*.json")).name for kind in KINDS]
NEWEST = [newest_snapshot(kind).name for kind in KINDS]


@pytest.fixture
def snapshots(tmp_path, monkeypatch):
    monkeypatch.setattr(repository, "ROOT", tmp_path)
    monkeypatch.setattr(repository, "RETAINED", {})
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
        ("openapi", {"paths": {"/meta": {"get": {}}}}, KeyError),
        ("graphql", {"weaviate": "next"}, ValueError),
        ("messages", {"facts": {"SearchRequest.limit": 30}}, AttributeError),
    ],
)
def test_a_snapshot_that_crashes_the_generator_is_named(snapshots, kind, damage, error):
    file = snapshots / newest_snapshot(kind).name
    file.write_text(json.dumps(json.loads(file.read_bytes()) | damage))

    with pytest.raises(error, match=f"may be damaged: {file.name}$"):
        repository.main([])


@pytest.fixture
def after_removals(snapshots):
    """The snapshots, with a newest one that lacks an operation, its model, another model's field, and a parameter."""
    document = snapshot("1.39")
    del document["paths"]["/meta"]
    del document["components"]["schemas"]["Meta"]
    del document["components"]["schemas"]["Tenant"]["properties"]["activityStatus"]
    document["paths"]["/replication/replicate/list"]["get"]["parameters"].pop()
    (snapshots / "openapi-1.99.json").write_text(json.dumps(document))
    return snapshots


def test_the_example_of_the_guide_retains_each_kind_of_part(after_removals, monkeypatch):
    examples = blocks(ROOT / "docs" / "development" / "changes.md", ("py",))
    (example,) = [lines for _, lines in examples if lines[0].startswith("RETAINED")]
    names = {}
    exec("\n".join(example), names)
    assert repository.rest_document(after_removals) != snapshot("1.39")

    monkeypatch.setattr(repository, "RETAINED", names["RETAINED"])

    assert repository.rest_document(after_removals) == snapshot("1.39")


@pytest.mark.parametrize(
    ("model", "field"), [("SearchNearTextRequest", "certainty"), ("ObjectsGetResponse", "deprecations")]
)
def test_a_field_inside_all_of_is_retained_by_the_position_of_its_item(snapshots, monkeypatch, model, field):
    newest = snapshot("1.39")
    del newest["components"]["schemas"][model]["allOf"][1]["properties"][field]
    (snapshots / "openapi-1.99.json").write_text(json.dumps(newest))
    keys = ("components", "schemas", model, "allOf", "1", "properties", field)
    monkeypatch.setattr(repository, "RETAINED", {keys: "1.39"})

    assert repository.rest_document(snapshots) == snapshot("1.39")


def test_a_retained_item_of_a_list_joins_the_new_ones(snapshots, monkeypatch):
    def parameters(document):
        return document["paths"]["/objects"]["get"]["parameters"]

    def statuses(document):
        return document["components"]["schemas"]["Tenant"]["properties"]["activityStatus"]["enum"]

    newest = snapshot("1.39")
    old_parameter, old_status = parameters(newest).pop(), statuses(newest).pop()
    parameters(newest).append(new_parameter := {"in": "query", "name": "fresh", "schema": {"type": "string"}})
    statuses(newest).append("TEPID")
    (snapshots / "openapi-1.99.json").write_text(json.dumps(newest))
    retained = {
        ("paths", "/objects", "get", "parameters", old_parameter["$ref"]): "1.39",
        ("components", "schemas", "Tenant", "properties", "activityStatus", "enum", old_status): "1.39",
    }
    monkeypatch.setattr(repository, "RETAINED", retained)

    merged = repository.rest_document(snapshots)

    assert old_parameter in parameters(merged)
    assert new_parameter in parameters(merged)
    assert {old_status, "TEPID"} < set(statuses(merged))


@pytest.mark.parametrize(
    ("keys", "message"),
    [
        (("paths", "/meta", "get"), "#/components/schemas/Meta has no target"),
        (("paths", "/mta", "get"), "has no key '/mta' there .*openapi-1.39.json"),
        (("paths", "/replication/replicate/list", "get", "parameters"), "still exists: name only what was removed"),
        (("components", "schemas", "Tenant"), "still exists"),
        (("components", "schemas", "Meta", "properties", "version"), "'Meta' was removed as a whole"),
        (("paths", "/objects", "get", "parameters", "tenant"), "only .*parameters/CommonTenantParameterQuery"),
    ],
)
def test_an_entry_that_is_incomplete_misspelled_or_too_wide_is_refused(after_removals, monkeypatch, keys, message):
    monkeypatch.setattr(repository, "RETAINED", {keys: "1.39"})

    with pytest.raises(CodegenError, match=message):
        repository.rest_document(after_removals)
