"""The manual's advice works, for bugs and limits of the server that the client leaves alone."""

import pytest

import weaviate
from tests.support import local_mode
from tests.support.definitions import prop, rows, stored, uid
from tests.support.pages import blocks
from tests.support.paths import ROOT
from tests.support.tools import generated_module
from weaviate.cli.command_line import main
from weaviate.exceptions import UnexpectedStatusCodeException

pytestmark = pytest.mark.not_for(*local_mode.BACK_ENDS, reason="the advice is for real servers")

LENGTHS = {"indexPropertyLength": True}
SHARDS = {"desiredCount": 3}


def fill(client, name, objects):
    for number, values in enumerate(objects):
        client.data_object.create(values, name, uid(number), vector=[1, number])


def matches(client, name, path, operator, length):
    where = {"path": [path], "operator": operator, "valueInt": length}
    return [row["_additional"]["id"] for row in rows(client.query.get(name).with_additional("id").with_where(where))]


@pytest.mark.only("1.24")
def test_an_object_without_a_vector_can_be_replaced(client, make_class):
    name = make_class(prop("title", "text"))
    fill(client, name, [{"title": "Tides"}])
    client.data_object.create({"title": "Eels"}, name, uid(1))

    with pytest.raises(UnexpectedStatusCodeException, match="vector with length 0"):
        client.data_object.update({"title": "Owls"}, name, uid(1))
    client.data_object.replace({"title": "Bees"}, name, uid(1))

    assert stored(client, name)[uid(1)] == {"title": "Bees"}


@pytest.mark.only("1.24", "1.30", "1.37")
@pytest.mark.parametrize(("data_type", "old", "new"), [("text[]", ["sea"], ["sea", "moon"]), ("text", "", "?")])
def test_an_object_that_is_created_again_has_its_new_length(client, make_class, back_end, data_type, old, new):
    name = make_class(prop("value", data_type), invertedIndexConfig=LENGTHS)
    fill(client, name, [{"value": old}])
    client.data_object.update({"value": new}, name, uid(0))
    uuid = uid(1) if back_end.version < "1.37" else uid(0)

    client.data_object.delete(uid(0), name)
    client.data_object.create({"value": new}, name, uuid, vector=[1, 0])

    assert matches(client, name, "len(value)", "Equal", len(old)) == []
    assert matches(client, name, "len(value)", "Equal", len(new)) == [uuid]


@pytest.mark.only("1.24")
def test_a_count_above_zero_finds_a_reference_to_a_missing_target(client, make_class):
    name = make_class(prop("title", "text"), invertedIndexConfig={"indexNullState": True})
    client.schema.property.create(name, prop("parent", name))
    orphan = {"id": uid(0), "title": "Eels", "parent": [{"beacon": f"weaviate://localhost/{name}/{uid(9)}"}]}

    client.batch.import_objects([orphan, {"id": uid(1), "title": "Owls"}], name, uuid="id")

    assert matches(client, name, "parent", "GreaterThan", 0) == [uid(0)]


@pytest.mark.only("1.24", "1.30")
def test_a_length_above_zero_matches_no_missing_value(client, make_class):
    name = make_class(prop("error", "text"), invertedIndexConfig=LENGTHS)
    fill(client, name, [{"error": "timeout"}, {"error": ""}, {}])

    assert matches(client, name, "len(error)", "GreaterThan", 0) == [uid(0)]


@pytest.mark.only("1.37")
def test_a_copy_of_a_text_without_escaped_characters_is_sorted_rightly(client, make_class):
    name = make_class(prop("title", "text"), prop("copy", "text"))
    fill(client, name, [{"title": title, "copy": title.replace("&", "")} for title in ("Home & Garden", "Home 2")])

    def sorted_by(key):
        query = client.query.get(name, ["title"]).with_sort({"path": [key], "order": "asc"})
        return [row["title"] for row in rows(query)]

    assert sorted_by("title") == ["Home 2", "Home & Garden"]
    assert sorted_by("copy") == ["Home & Garden", "Home 2"]


@pytest.mark.only("1.37")
def test_several_shards_sort_by_a_list_with_none_in_place_of_an_empty_one(client, make_class):
    name = make_class(prop("tags", "text[]"), shardingConfig=SHARDS)
    fill(client, name, [{"tags": tags} for tags in [["sea"], None, ["moon"]] * 4])

    found = rows(client.query.get(name, ["tags"]).with_sort({"path": ["tags"], "order": "asc"}))

    assert [row["tags"] for row in found] == [None] * 4 + [["moon"]] * 4 + [["sea"]] * 4


@pytest.mark.only("1.37")
def test_with_a_group_for_each_value_of_a_list_no_hit_is_missing(client, make_class):
    name = make_class(prop("tags", "text[]"))
    fill(client, name, [{"tags": ["b"]}, {"tags": ["a", "b"]}])

    def counts(groups):
        query = client.query.get(name).with_near_vector({"vector": [1, 0]}).with_group_by(["tags"], groups, 10)
        found = [row["_additional"]["group"] for row in rows(query.with_additional("group{groupedBy{value} count}"))]
        return {group["groupedBy"]["value"]: group["count"] for group in found}

    assert counts(groups=1) == {"b": 1}
    assert counts(groups=2) == {"a": 1, "b": 2}


@pytest.mark.only("1.24", "1.37")
def test_the_example_of_a_consistency_level_runs_on_a_class_without_replicas(client, make_class, tmp_path):
    page = ROOT / "docs" / "reference" / "query-rules.md"
    [example] = (text for _, code in blocks(page) if "with_consistency_level" in (text := "\n".join(code)))
    name = make_class(prop("title", "text"))
    fill(client, name, [{"title": "Tides"}])
    module = generated_module(tmp_path / "without_replicas.py", client.schema.get(name))
    names = {"client": client, "Article": getattr(module, name)}

    exec(example, names)

    assert [article.title for article in names["articles"]] == ["Tides"]


@pytest.mark.only("1.30")
def test_a_property_with_a_reserved_suffix_is_copied_after_a_rename(client, name, weaviate_url, tmp_path, capsys):
    client.schema.create_class({"class": name, "properties": [prop("max_temp", "int")]})
    fill(client, name, [{"max_temp": 31}])
    copy = ["copy", "--class", name, "--from", weaviate_url, "--to", str(tmp_path / "new.db")]
    assert main(copy) == 1
    assert "max_temp" in capsys.readouterr().err

    client.schema.apply({"class": name, "properties": [prop("maxTemp", "int")]}, rename={f"{name}.max_temp": "maxTemp"})

    assert main(copy) == 0
    with weaviate.Client(path=tmp_path / "new.db") as target:
        assert stored(target, name) == {uid(0): {"maxTemp": 31}}


@pytest.mark.starts_server("1.39")
def test_references_without_a_class_name_are_copied_before_the_classes_with_tenants(server, tmp_path):
    url = server("1.39", {"AUTOSCHEMA_ENABLED": "false"}).url  # a shared server may have classes with tenants
    links = [{"about": [{"beacon": f"weaviate://localhost/{uid(99)}"}]}] * 30
    with weaviate.Client(path=tmp_path / "old.db") as source:
        source.data_object.create({"title": "Tides"}, "Book", uid(99))
        about = {"name": "about", "dataType": ["Book", "Review"]}
        source.schema.create_class({"class": "Review", "properties": [about]})
        fill(source, "Review", links)
        source.schema.create_class({"class": "Note", "multiTenancyConfig": {"enabled": True}})
        reviews = stored(source, "Review")
    copy = ["copy", "--from", str(tmp_path / "old.db"), "--to", url]

    assert main([*copy, "--class", "Book", "--class", "Review"]) == 0
    assert main([*copy, "--class", "Note"]) == 0

    with weaviate.Client(url) as target:
        assert stored(target, "Review") == reviews
