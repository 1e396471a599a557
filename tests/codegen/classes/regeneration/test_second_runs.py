"""What `--check` finds in an existing module, and what the next run keeps of it."""

import pytest

import weaviate
from tests.codegen.classes.regeneration.user_project import EXPIRY, SECTIONS_OF_A_SERVER, Project, as_on_a_server
from tests.support.definitions import declare, prop, text
from weaviate.local import serve


@pytest.fixture
def project(tmp_path):
    return Project(tmp_path)


def part(*properties, **settings):
    """Return the classes of a schema that has only the class Part."""
    return [{"class": "Part", "properties": list(properties), **settings}]


# Settings

TITLE, PRICE = text("title"), prop("price", "number")
PLAIN = part(TITLE, PRICE)
WITH_SETTING = {
    "objectTtlConfig": part(TITLE, PRICE, objectTtlConfig=EXPIRY),
    "indexNullState": part(TITLE, PRICE, invertedIndexConfig={"indexNullState": True}),
    "indexPropertyLength": part(TITLE, PRICE, invertedIndexConfig={"indexPropertyLength": True}),
    "additions": part(TITLE, PRICE, invertedIndexConfig={"stopwords": {"additions": ["bolt"]}}),
    "removals": part(TITLE, PRICE, invertedIndexConfig={"stopwords": {"removals": ["a"]}}),
    "stopwordPresets": part(TITLE, PRICE, invertedIndexConfig={"stopwordPresets": {"fr": ["le"]}}),
    "generative-openai": part(TITLE, PRICE, moduleConfig={"generative-openai": {"model": "small"}}),
    "textAnalyzer": part(TITLE | {"textAnalyzer": {"asciiFold": True}}, PRICE),
    "indexRangeFilters": part(TITLE, PRICE | {"indexRangeFilters": True}),
}


@pytest.mark.parametrize("settings", [{}, {"objectTtlConfig": {"enabled": False}}], ids=str)
def test_check_ignores_what_a_server_keeps_of_an_expiry_that_is_off(project, settings):
    project.generate(part(TITLE, **settings))

    turned_off = as_on_a_server(part(TITLE, objectTtlConfig=EXPIRY | {"enabled": False}))

    assert project.generate(turned_off, "--check") == (0, "")


def test_check_finds_that_the_server_lacks_the_time_to_live_of_a_module_from_a_file(project):
    project.generate(part(TITLE, objectTtlConfig=EXPIRY))

    check = project.generate(as_on_a_server(part(TITLE)), "--check")

    assert check.status == 1
    assert "objectTtlConfig.enabled is null in the schema, true in the module" in check.output


@pytest.mark.parametrize("setting", WITH_SETTING)
def test_check_finds_a_setting_that_was_turned_on_on_the_server(project, setting):
    project.generate(PLAIN)

    check = project.generate(as_on_a_server(WITH_SETTING[setting]), "--check")

    assert check.status == 1
    assert setting in check.output


@pytest.mark.parametrize("was_on", [True, False])
def test_check_finds_a_change_of_expiry_for_a_module_from_the_server(project, was_on):
    expiring = WITH_SETTING["objectTtlConfig"]
    project.generate(as_on_a_server(expiring if was_on else PLAIN))

    check = project.generate(as_on_a_server(PLAIN if was_on else expiring), "--check")

    assert check.status == 1
    assert "Part.objectTtlConfig.filterExpiredObjects" in check.output


@pytest.mark.parametrize("setting", ["indexRangeFilters", "indexFilterable"])
def test_a_file_with_the_sections_of_a_server_is_compared_exactly(project, setting):
    project.generate(part(PRICE, **SECTIONS_OF_A_SERVER))

    check = project.generate(part(PRICE | {setting: True}, **SECTIONS_OF_A_SERVER), "--check")

    assert check == (1, f"Part.properties.price.{setting} is true in the schema, null in the module\n")


@pytest.mark.parametrize("setting", ["textAnalyzer", "stopwordPresets", "additions"])
def test_a_module_from_a_file_passes_against_a_server_that_has_dropped_a_setting(project, setting):
    project.generate(WITH_SETTING[setting])

    assert project.generate(as_on_a_server(PLAIN), "--check") == (0, "")


def test_a_module_from_a_file_fails_against_a_server_without_its_null_index(project):
    project.generate(WITH_SETTING["indexNullState"])

    assert project.generate(as_on_a_server(PLAIN), "--check").status == 1


def test_check_ignores_the_case_of_a_setting_as_servers_do(project):
    project.generate(part(TITLE, PRICE, invertedIndexConfig={"IndexNullState": True}))

    assert project.generate(as_on_a_server(WITH_SETTING["indexNullState"]), "--check") == (0, "")


# Names


def test_the_error_for_a_collision_advises_to_rename_the_newer_property(project):
    project.generate(part(text("doc_id")))
    both = part(text("doc_id"), text("docId"))

    refused = project.generate(both)
    advised = project.generate(both, "--name=Part.docId=other")

    assert "the newer one, with --name Part.docId=NAME or --name Part.doc_id=NAME" in refused.output
    assert "warning" not in advised.output
    assert project.attributes()["Part.doc_id"].place == "Part.doc_id"


def test_renaming_the_older_property_is_refused_because_its_name_would_move(project):
    project.generate(part(text("doc_id")))

    run = project.generate(part(text("doc_id"), text("docId")), "--name=Part.doc_id=other")

    assert run.status != 0
    assert "Part.doc_id was the property 'doc_id', and would now be 'docId'" in run.output
    assert project.attributes()["Part.doc_id"].place == "Part.doc_id"


def test_a_name_moves_without_a_collision_only_on_request_in_both_directions(project):
    project.generate(part(text("iPAddress")))
    both = part(text("iPAddress"), text("ip_address"))

    added = project.generate(both)
    confirmed = project.generate(both, "--name=Part.ip_address=ip_address")
    dropped = project.generate(part(text("iPAddress")))

    assert (added.status != 0, confirmed.status, dropped.status != 0) == (True, 0, True)
    assert "confirm this one with --name Part.ip_address=ip_address" in added.output
    assert "Part.ip_address was the property 'ip_address', and would now be 'iPAddress'" in dropped.output
    assert project.attributes()["Part.ip_address"].place == "Part.ip_address"


def test_a_respelled_property_keeps_its_name_without_a_warning(project):
    project.generate(part(text("doc_id")))

    assert "warning" not in project.generate(part(text("docId"))).output


def test_a_name_that_means_another_property_in_dicts_warns_until_the_advice_is_followed(project):
    classes = part(declare("Details", "object", text("wordCount"), text("word_count")))
    first_name = "--name=Part.Details.word_count=words"

    warned = project.generate(classes, first_name)
    advised = project.generate(classes, first_name, "--name=Part.Details.wordCount=length")

    assert "dicts and dataclasses write the property 'word_count' under that name" in warned.output
    assert "--name Part.Details.wordCount=NAME" in warned.output
    assert advised.status == 0
    assert "warning" not in advised.output


# Options


def test_capitalized_properties_stay_required_from_a_file_and_from_a_server(project):
    classes = part(text("SKU"), TITLE, declare("Size", "object", text("Unit"), text("Note")))
    project.generate(classes, "--required=Part.SKU", "--required=Part.Size.*", "--required=!Part.Size.Note")

    for source in (classes, as_on_a_server(classes), classes):
        assert project.generate(source).status == 0
        assert project.required() == {"Part.sKU", "Part.size.Unit"}


def test_a_class_that_takes_the_name_of_a_nested_type_does_not_take_its_required_properties(project):
    classes = part(declare("size", "object", text("unit")))
    project.generate(classes, "--required=Part.size.unit")

    project.generate([*classes, {"class": "PartSize", "properties": [text("unit")]}])

    assert project.required() == {"Part.size.unit"}
    assert "class PartSize_(" in project.module.read_text()


def add_merge_conflict(project):
    project.module.write_text(project.module.read_text() + "<<<<<<< ours\n=======\n>>>>>>> theirs\n")


@pytest.mark.parametrize(("option", "required"), [("Part.title", {"Part.title"}), ("none", set())])
def test_a_merge_conflict_stops_the_run_until_the_required_properties_are_given(project, option, required):
    project.generate(PLAIN, "--required=Part.title")
    add_merge_conflict(project)
    before = project.files()

    refused = project.generate(PLAIN)

    assert (refused.status, project.files()) == (1, before)
    assert "not valid Python" in refused.output
    assert project.generate(PLAIN, f"--required={option}").status == 0
    assert project.required() == required


def test_a_run_resolves_a_merge_conflict_in_a_module_without_required_properties(project):
    project.generate(PLAIN)
    before = project.files()
    add_merge_conflict(project)

    project.generate(PLAIN)

    assert project.files() == before


@pytest.mark.parametrize(("option", "suffix"), [("--strict", ".py"), ("--client", ".pyi")])
def test_an_option_stays_until_its_file_is_deleted(project, option, suffix):
    project.generate(PLAIN)
    without_option = project.files()
    project.generate(PLAIN, option)
    with_option = project.files()

    project.generate(PLAIN)
    kept = project.files()
    project.module.with_suffix(suffix).unlink()
    project.generate(PLAIN)

    assert kept == with_option != without_option
    assert project.files() == without_option


# Aliases


def test_a_class_that_has_become_an_alias_keeps_its_typed_class(project):
    with serve(grpc_port=None) as server, weaviate.Client(server.url) as client:
        client.schema.create({"classes": part(TITLE)})
        project.run(f"--url={server.url}", "--required=Part.title")
        client.schema.create_class({"class": "PartV2", "properties": [TITLE, PRICE]})
        client.schema.delete_class("Part")
        client.alias.create("Another", "PartV2")
        client.alias.create("Part", "PartV2")

        project.run(f"--url={server.url}")

        assert project.run(f"--url={server.url}", "--check") == (0, "")
    assert project.attributes() == {"Part.title": ("Part.title", True), "Part.price": ("Part.price", False)}
