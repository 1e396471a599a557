"""Descriptions of server versions: made from introspections, stored, and merged."""

import json

import pytest
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.graphql import document as documents
from weaviate_codegen.graphql.document import Document, merge
from weaviate_codegen.graphql.introspection import parse, version_in

from tests.codegen.graphql.support import (
    SNAPSHOTS,
    changed,
    introspection,
    named,
    recorded,
    renamed,
    shuffled,
    types_of,
    written,
)


def document(answer, version="1.39"):
    return documents.from_introspection(parse(answer, "test", version))


@pytest.mark.parametrize(
    "server", ["1.24-library", "1.24-modules", "1.30-library", "1.30-modules", "1.39-library", "1.39-modules"]
)
def test_the_kept_documents_hold_what_the_servers_said(tmp_path, server):
    made = documents.read(recorded(tmp_path, server))
    kept = documents.read(SNAPSHOTS / f"graphql-{made.version}.json")

    assert made.facts.items() <= kept.facts.items()
    assert made.names.items() <= kept.names.items()


def test_a_kept_document_is_read_back_as_it_is():
    path = SNAPSHOTS / "graphql-1.39.json"

    assert documents.read(path).to_bytes() == path.read_bytes()


@pytest.mark.parametrize("seed", range(3))
def test_the_servers_order_does_not_matter(seed):
    answer = introspection("1.39-library")

    assert document(shuffled(answer, seed)).to_bytes() == document(answer).to_bytes()


def test_names_of_classes_do_not_matter():
    answer = introspection("1.39-modules")

    other = renamed(answer, {"Media": "GetObjectsWhereInpObj", "Note": "Aggregate"})

    assert document(other).facts == document(answer).facts


def test_a_class_that_is_called_like_a_scalar_is_compared_like_any_other():
    answer = renamed(introspection("1.39-modules"), {'"Media"': '"_String"'})
    for root in ("GetObjectsObj", "AggregateObjectsObj"):
        named(types_of(answer)[root]["fields"], "_String")["name"] = "String"
    other = renamed(answer, {'"AggregateMedia"': '"AggregateString"'})

    assert document(other).facts == document(introspection("1.39-modules")).facts


def test_an_alias_is_no_further_class():
    def add_alias(types):
        for root in ("GetObjectsObj", "AggregateObjectsObj"):
            fields = types[root]["fields"]
            fields.append({**named(fields, "Author"), "name": "Writer"})

    answer = introspection("1.39-library")

    assert document(changed(answer, add_alias)).to_bytes() == document(answer).to_bytes()


def test_descriptions_and_envelopes_do_not_matter():
    answer = introspection("1.39-minimal")
    described = changed(answer, lambda types: types["Note"].update(description="A note"))

    assert document(described["data"]).to_bytes() == document(answer).to_bytes()


def test_facts_name_no_class_and_no_property():
    text = document(introspection("1.39-library")).to_bytes().decode()

    assert not any(name in text for name in ("Article", "Author", "Journal", "wordCount", "title_vector"))


def test_facts_are_written_as_paths_and_types():
    facts = document(introspection("1.39-library")).facts

    assert facts["Get.sort"] == "[{}]"
    assert facts["Get.sort.order"] == "<asc|desc>"
    assert facts["Get.groupBy.path"] == "[String]!"
    assert facts["Get.where.operands.operands"] == "[^Get.where.operands]"
    assert facts["Get.nearVector.vector"] == "scalar"
    assert facts["_additional.group.hits.*"] == "property"
    assert facts["_additional.vectors.*"] == "scalar"
    assert facts["AggregateProperty.text.topOccurrences(limit)"] == "Int"
    assert facts["ExploreResult.beacon"] == "String"


def set_type(types, owner, field, name, kind="inputFields"):
    named(types[owner][kind], field)["type"] = {"kind": "SCALAR", "name": name, "ofType": None}


def drop(types, owner, field, kind):
    types[owner][kind].remove(named(types[owner][kind], field))


def add_argument(types, class_name, argument):
    string = {"kind": "SCALAR", "name": "String", "ofType": None}
    named(types["GetObjectsObj"]["fields"], class_name)["args"].append(
        {"name": argument, "type": string, "defaultValue": None}
    )


DIFFERENCES = {
    "a field of another type": (
        lambda types: set_type(types, "GetObjectsAuthorGroupInpObj", "force", "Int"),
        "Get.group.force is Int",
    ),
    "a field that may be null": (
        lambda types: set_type(types, "GetObjectsAuthorGroupByInpObj", "groups", "Int"),
        "Get.groupBy.groups is Int",
    ),
    "a field that is missing": (
        lambda types: drop(types, "GetObjectsJournalHybridInpObj", "alpha", "inputFields"),
        "Get.hybrid.alpha is missing",
    ),
    "an argument that is missing": (
        lambda types: named(types["GetObjectsObj"]["fields"], "Author")["args"].pop(0),
        "Get.after is missing",
    ),
    "an argument that nobody knows": (
        lambda types: add_argument(types, "Journal", "nearSmell"),
        "Get.nearSmell is String",
    ),
    "a value of an enum": (
        lambda types: drop(types, "AggregateObjectsCategoryWhereOperatorEnum", "Like", "enumValues"),
        "Aggregate.where.operands.operator is <",
    ),
    "a field of a result": (
        lambda types: drop(types, "JournalAdditional", "queryProfile", "fields"),
        "_additional.queryProfile is missing",
    ),
    "a result of another type": (
        lambda types: set_type(types, "AuthorAdditionalGroup", "count", "Float", "fields"),
        "_additional.group.count is Float",
    ),
    "an aggregation of another type": (
        lambda types: set_type(types, "AggregateJournalMetaObject", "count", "Float", "fields"),
        "AggregateResult.meta.count is Float",
    ),
}


@pytest.mark.parametrize(("change", "fact"), DIFFERENCES.values(), ids=DIFFERENCES)
def test_classes_that_differ_in_a_way_that_is_not_understood_stop_the_run(change, fact):
    answer = changed(introspection("1.39-library"), change)

    with pytest.raises(CodegenError, match="differs from the classes before it") as caught:
        document(answer)
    assert fact in str(caught.value)


def test_properties_of_one_kind_that_differ_stop_the_run():
    answer = changed(
        introspection("1.39-library"),
        lambda types: set_type(types, "AggregateArticlebodyObj", "count", "Float", "fields"),
    )

    with pytest.raises(CodegenError, match=r"class Article has two shapes of AggregateProperty\.text\.count"):
        document(answer)


def test_a_property_of_an_unknown_kind_stops_the_run():
    def make_unknown(types):
        types["AggregateNotebodyObj"]["fields"] = [named(types["AggregateNotebodyObj"]["fields"], "count")]

    with pytest.raises(CodegenError, match="the aggregated property body is of an unknown kind with the fields count"):
        document(changed(introspection("1.39-minimal"), make_unknown))


@pytest.mark.parametrize("root", ["Get", "Aggregate"])
def test_another_servers_schema_is_told_apart(root):
    answer = changed(introspection("1.39-minimal"), lambda types: drop(types, "WeaviateObj", root, "fields"))

    with pytest.raises(CodegenError, match=f"its query has no field {root}"):
        document(answer)


def test_a_type_that_is_named_and_not_described_stops_the_run():
    answer = introspection("1.39-minimal")
    types = answer["data"]["__schema"]["types"]
    types.remove(types_of(answer)["NoteAdditional"])

    with pytest.raises(CodegenError, match="the type 'NoteAdditional' is used but missing"):
        document(answer)


def test_types_without_their_parts_stop_the_run():
    answer = changed(introspection("1.39-minimal"), lambda types: types["NoteAdditional"].pop("fields"))

    with pytest.raises(CodegenError, match="incomplete introspection"):
        document(answer)


@pytest.mark.parametrize(
    ("text", "version"),
    [
        ("introspection-1.39-library.json", "1.39"),
        ("1.24.26", "1.24"),
        ("v1.31.0-rc.0", "1.31"),
        ("graphql.json", None),
    ],
)
def test_versions_are_found_in_names(text, version):
    assert version_in(text) == version


@pytest.mark.parametrize(
    "content",
    [
        {"weaviate": "1.39", "classes": "2", "facts": {}},
        {"weaviate": 1.39, "classes": 2, "facts": {}},
        {"weaviate": "1.39", "classes": 2, "facts": {"Get.limit": 1}},
        {"weaviate": "1.39", "classes": 2, "facts": []},
        {"weaviate": "1.39", "classes": 2, "facts": {}},
    ],
)
def test_a_damaged_document_is_refused(tmp_path, content):
    path = written(tmp_path, "graphql-1.39.json", content)

    with pytest.raises(CodegenError, match="not a stored document"):
        documents.read(path)


def test_a_document_is_a_line_per_fact():
    made = document(introspection("1.39-minimal"))

    lines = made.to_bytes().decode().splitlines()
    assert len(lines) == len(made.facts) + len(made.names) + 8
    assert json.loads(made.to_bytes()) == {"weaviate": "1.39", "classes": 1, "facts": made.facts, "names": made.names}


def test_a_union_outside_of_properties_stops_the_run():
    def make_union(types):
        types["NoteAdditionalClassification"]["kind"] = "UNION"

    with pytest.raises(CodegenError, match=r"_additional\.classification is a union"):
        document(changed(introspection("1.39-minimal"), make_union))


def test_a_class_in_get_alone_stops_the_run():
    answer = changed(
        introspection("1.39-library"), lambda types: drop(types, "AggregateObjectsObj", "Author", "fields")
    )

    with pytest.raises(CodegenError, match="Get and Aggregate differ in classes"):
        document(answer)


def stored(version, facts, classes=2):
    return Document(version, classes, facts, f"{version}.json")


def test_a_fact_is_known_since_the_first_version_that_has_it():
    merged = merge([stored("1.30", {"Get.a": "Int", "Get.b": "Int"}), stored("1.9", {"Get.a": "Int"})])

    assert merged.versions == ("1.9", "1.30")
    assert merged.facts["Get.a"].since == "1.9"
    assert merged.facts["Get.b"].since == "1.30"


def test_a_fact_that_the_newest_version_lacks_is_kept_with_its_last_version():
    merged = merge([stored("1.24", {"Get.a": "Int"}), stored("1.30", {"Get.a": "Int"}), stored("1.39", {})])

    assert merged.facts["Get.a"].until == "1.30"


def test_the_newest_type_holds_and_the_earlier_ones_are_noted():
    merged = merge([stored("1.24", {"Get.a": "[Float]!"}), stored("1.30", {"Get.a": "scalar"})])

    assert merged.facts["Get.a"].type == "scalar"
    assert merged.facts["Get.a"].types == {"1.24": "[Float]!", "1.30": "scalar"}


def test_values_of_an_enum_are_united_with_their_versions():
    merged = merge([stored("1.24", {"Get.a": "<x|y>"}), stored("1.30", {"Get.a": "<w|y>"})])

    assert merged.facts["Get.a"].type == "<w|x|y>"
    assert merged.facts["Get.a"].values == {"w": "1.30", "x": "1.24", "y": "1.24"}
    assert merged.facts["Get.a"].types == {}


def test_servers_of_one_version_may_differ_in_what_modules_tenants_and_replicas_bring():
    plain = {"Get.limit": "Int", "Get.tenant": "String"}
    modules = {"Get.limit": "Int", "Get.nearText": "{}", "Get.nearText.concepts": "[String]!"}
    spelling = {**modules, "Get.nearText.autocorrect": "Boolean"}

    merged = merge([stored("1.39", plain), stored("1.39", modules), stored("1.39", spelling)])

    assert merged.facts.keys() == plain.keys() | spelling.keys()
    assert merged.facts["Get.nearText"].condition == "modules"
    assert merged.facts["Get.tenant"].condition == "multi-tenancy"
    assert merged.facts["Get.limit"].condition is None


def test_a_newer_version_that_was_looked_at_without_modules_does_not_end_what_they_bring():
    merged = merge([stored("1.24", {"Get.nearText": "{}", "Get.nearText.limit": "Int"}), stored("1.39", {})])

    assert merged.facts["Get.nearText"].until is None
    assert merged.facts["Get.nearText.limit"].until is None


def test_known_documents_add_what_depends_on_classes_and_modules():
    known = [stored("1.30", {"Get.limit": "Int", "Get.tenant": "String"}), stored("1.39", {"Get.nearText": "{}"})]

    merged = merge([stored("1.39", {"Get.limit": "Int"})], known)

    assert merged.facts.keys() == {"Get.limit", "Get.nearText", "Get.tenant"}
    assert merged.versions == ("1.30", "1.39")


def test_a_server_is_right_about_itself_and_newer_versions_are_left_out():
    known = [stored("1.30", {"Get.limit": "Float"}), stored("1.39", {"Get.boost": "Float"})]

    merged = merge([stored("1.30", {"Get.limit": "Int"})], known)

    assert {path: fact.type for path, fact in merged.facts.items()} == {"Get.limit": "Int"}


@pytest.mark.parametrize(
    ("one", "other", "path"),
    [
        ({"Get.limit": "Int"}, {"Get.limit": "Float"}, "Get.limit"),
        ({"Get.limit": "Int"}, {}, "Get.limit"),
        ({}, {"Get.limit": "Int"}, "Get.limit"),
        ({"Get.nearText.concepts": "[String]"}, {"Get.nearText.concepts": "[String]!"}, "Get.nearText.concepts"),
        (
            {"_additional.vectors": "{}", "_additional.vectors.*": "scalar"},
            {"_additional.vectors": "{}"},
            "_additional.vectors.*",
        ),
    ],
)
def test_servers_of_one_version_that_differ_otherwise_stop_the_run(one, other, path):
    with pytest.raises(CodegenError, match="this server differs from 1.39.json") as caught:
        merge([stored("1.39", one), stored("1.39", other)])
    assert path in str(caught.value)


def test_names_of_types_have_placeholders_for_what_users_choose():
    names = document(introspection("1.39-library")).names

    assert names["Get.sort"] == "GetObjects{class}SortInpObj"
    assert names["Get.hybrid.fusionType"] == "FusionEnum"
    assert names["AggregateProperty.text.topOccurrences"] == "Aggregate{class}{text}TopOccurrencesObj"
    assert names["Property.phoneNumber"] == "{class}{phoneNumber}PhoneNumberObj"
    assert names["_additional.vectors.*"] == "{class}{vector}NearVectorVectorScalar"


def test_a_name_is_left_out_if_the_class_could_be_in_two_places():
    names = document(renamed(introspection("1.39-minimal"), {"Note": "Sort"})).names

    assert "Get.sort" not in names
    assert names["Get.group"] == "GetObjects{class}GroupInpObj"
