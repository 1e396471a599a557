"""Query types for servers without GraphQL, from their message definitions."""

import json
import runpy
import shutil

import pytest
from weaviate_codegen.graphql.document import read
from weaviate_codegen.graphql.from_messages import all_documents
from weaviate_codegen.graphql.schema_module import schema_module

from tests.codegen.graphql.support import SNAPSHOTS, generate, written

MESSAGES = json.loads((SNAPSHOTS / "messages-1.39.0.json").read_text())["facts"]
SAMPLING = {
    "SearchRequest.sample": "70 Sample",
    "SearchRequest.uses199Api": "103 bool",
    "Sample.size": "1 uint32?",
    "Sample.among": "2 [Filters]",
    "Sample.method": "3 SampleMethod",
    "Sample.otherwise": "4 Sample",
    "Sample.shares": "5 {float}",
    "SampleMethod.SAMPLE_METHOD_UNSPECIFIED": "0",
    "SampleMethod.SAMPLE_METHOD_ROUND_ROBIN": "1",
    "MetadataResult.chance": "30 float",
    "MetadataResult.chancePresent": "31 bool",
}


def newer_server(folder, additions):
    return written(folder, "messages-1.99.0.json", {"weaviate": "1.99.0", "facts": MESSAGES | additions})


def tables_of(folder, additions):
    assert generate("--messages", newer_server(folder, additions), "--out", folder / "queries") == 0
    runpy.run_path(folder / "queries" / "types.py")
    return runpy.run_path(folder / "queries" / "tables.py")


def test_a_new_field_of_the_request_becomes_an_argument(tmp_path):
    tables = tables_of(tmp_path, SAMPLING)

    assert tables["GET_ARGUMENTS"]["sample"] == "Sample"
    assert tables["INPUTS"]["Sample"] == {
        "among": "[Where]", "method": "Method", "otherwise": "Sample", "shares": "Json", "size": "Int",
    }  # fmt: skip
    assert tables["ENUMS"]["Method"] == ("roundRobin",)
    assert "chance" in tables["ADDITIONAL"]
    assert {"uses199Api", "chancePresent"}.isdisjoint({*tables["GET_ARGUMENTS"], *tables["ADDITIONAL"]})


@pytest.mark.parametrize(
    ("value", "enum", "name"),
    [
        ("FiltersOperator.OPERATOR_NOT_LIKE", "WhereOperator", "NotLike"),
        ("CombinationMethod.COMBINATION_METHOD_TYPE_MAX_SCORE", "CombinationMethod", "maxScore"),
        ("ConsistencyLevel.CONSISTENCY_LEVEL_LOCAL_ONE", "ConsistencyLevel", "LOCAL_ONE"),
    ],
)
def test_a_new_value_is_spelled_like_the_others(tmp_path, value, enum, name):
    assert name in tables_of(tmp_path, {value: "99"})["ENUMS"][enum]


def test_messages_give_what_the_introspection_of_the_same_server_has(tmp_path):
    real = read(SNAPSHOTS / "graphql-1.39.json").facts
    facts = {path: type_.replace("|ContainsNone", "") for path, type_ in real.items() if "minimumOr" not in path}
    messages = {key: fact for key, fact in MESSAGES.items() if "CONTAINS_NONE" not in key and "minimumOr" not in key}
    written(tmp_path, "graphql-1.38.json", {"weaviate": "1.38", "classes": 1, "facts": facts})
    written(tmp_path, "messages-1.38.0.json", {"weaviate": "1.38.0", "facts": messages})
    shutil.copy(SNAPSHOTS / "messages-1.39.0.json", tmp_path)

    older, newer = all_documents(tmp_path)

    assert older.facts != newer.facts == real


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_snapshot_of_messages_is_enough_for_the_schema_of_a_new_version(tmp_path):
    snapshots = shutil.copytree(SNAPSHOTS, tmp_path / "snapshots")
    newer_server(snapshots, SAMPLING)

    schema = runpy.run_path(written(tmp_path, "schema.py", schema_module(all_documents(snapshots)).decode()))

    assert schema["Member"]("sample", "GetSample{class}Obj", since=(1, 99)) in schema["MEMBERS"]["Get"]
    assert schema["Member"]("among", "[GetObjects{class}WhereInpObj]") in schema["MEMBERS"]["GetSample{class}Obj"]


def test_another_description_is_refused(tmp_path, capsys):
    assert generate("--messages", SNAPSHOTS / "graphql-1.39.json", "--out", tmp_path / "queries") == 1

    assert "not a description of search messages" in capsys.readouterr().err
