"""The manual's advice works, for bugs and limits of the server that the client leaves alone."""

import re

import httpx2
import pytest

import weaviate
from tests.support import local_mode
from tests.support.definitions import declare, prop, rows, stored, uid
from tests.support.pages import blocks
from tests.support.paths import ROOT
from tests.support.servers import NEWEST, WITHOUT_GRAPHQL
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


def test_an_instant_is_one_group_and_one_value_if_dates_are_in_utc(client, make_class):
    noon, noon_in_paris, evening = "2024-03-01T12:00:00Z", "2024-03-01T13:00:00+01:00", "2024-03-01T20:00:00Z"
    name = make_class(prop("zoned", "date"), prop("utc", "date"))
    dates = [(noon, noon)] * 2 + [(noon_in_paris, noon)] * 2 + [(evening, evening)] * 3
    fill(client, name, [{"zoned": zoned, "utc": utc} for zoned, utc in dates])

    def aggregated(key):
        query = client.query.aggregate(name).with_group_by_filter([key]).with_meta_count()
        return sorted(row["meta"]["count"] for row in rows(query))

    def searched(key):
        query = client.query.get(name).with_near_vector({"vector": [1, 0]}).with_group_by([key], 10, 10)
        return sorted(row["_additional"]["group"]["count"] for row in rows(query.with_additional("group{count}")))

    # Without a filter, the server takes the mode from an index, which has no time zones.
    every_date = {"path": ["utc"], "operator": "GreaterThanEqual", "valueDate": noon}
    modes = rows(client.query.aggregate(name).with_where(every_date).with_fields("zoned{mode} utc{mode}"))

    assert aggregated("zoned") == searched("zoned") == [2, 2, 3]
    assert aggregated("utc") == searched("utc") == [3, 4]
    assert modes == [{"zoned": {"mode": evening}, "utc": {"mode": noon}}]


def test_nested_objects_keep_their_fields_if_none_is_named_beacon(client, make_class):
    def class_with(field):
        name = make_class(declare("buoys", "object[]", prop(field, "text"), prop("depth", "int")))
        fill(client.with_options(repairs=False), name, [{"buoys": [{field: "north", "depth": 12}]}])
        return name

    with_beacon, with_signal = class_with("beacon"), class_with("signal")

    whole = {"buoys": [{"signal": "north", "depth": 12}]}
    assert client.data_object.get_by_id(uid(0), class_name=with_beacon)["properties"] == {
        "buoys": [{"beacon": "north"}]
    }
    assert client.data_object.get_by_id(uid(0), class_name=with_signal)["properties"] == whole
    assert rows(client.query.get(with_signal, ["buoys{signal depth}"])) == [whole]


class Proxy(httpx2.HTTPTransport):
    """Can block the requests for class definitions. `has_shard_error` is True once a shard has lacked a null index."""

    has_shard_error = False

    def __init__(self, *, blocks_schema):
        super().__init__()
        self.blocks_schema = blocks_schema

    def handle_request(self, request):
        if self.blocks_schema and request.url.path.startswith("/v1/schema"):
            return httpx2.Response(403)
        response = super().handle_request(request)
        self.has_shard_error |= re.search(rb"shard.*indexNullState", response.read()) is not None
        return response


@pytest.mark.since("1.37")
@pytest.mark.not_for(WITHOUT_GRAPHQL, reason="only GraphQL returns null for a large integer")
@pytest.mark.parametrize(("blocks_schema", "nulls"), [(True, [0, 1]), (False, [0])])
def test_a_large_integer_is_not_null_if_the_class_can_be_read(client, make_class, weaviate_url, blocks_schema, nulls):
    name = make_class(prop("n", "int"), prop("_at", "int"), invertedIndexConfig={"indexNullState": True})
    fill(client, name, [{"n": 0}, {"n": 1, "_at": 1_709_251_200_123}, {"n": 2, "_at": 5}])
    is_null = {"path": ["_at"], "operator": "IsNull", "valueBoolean": True}
    proxy = Proxy(blocks_schema=blocks_schema)

    with weaviate.Client(
        weaviate_url, transport=proxy, additional_config=weaviate.Config(query_api="graphql")
    ) as reader:
        found = rows(reader.query.get(name, ["n"]).with_where(is_null))

    assert sorted(row["n"] for row in found) == nulls


@pytest.mark.since("1.37")
@pytest.mark.parametrize(("blocks_schema", "has_null_index"), [(True, False), (True, True), (False, False)])
def test_an_ascending_sort_causes_no_shard_error(client, make_class, weaviate_url, blocks_schema, has_null_index):
    """A cluster retries the error of a shard on another node for about 8 seconds."""
    name = make_class(prop("n", "int"), invertedIndexConfig={"indexNullState": has_null_index})
    fill(client, name, [{"n": 2}, {}, {"n": 1}])
    proxy = Proxy(blocks_schema=blocks_schema)

    with weaviate.Client(weaviate_url, transport=proxy) as reader:
        found = rows(reader.query.get(name, ["n"]).with_sort({"path": ["n"], "order": "asc"}))

    assert [row["n"] for row in found] == [1, 2, None]
    assert not proxy.has_shard_error


@pytest.mark.since("1.24", usually=["1.24", "1.37"])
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


@pytest.mark.starts_server(NEWEST)
def test_references_without_a_class_name_are_copied_before_the_classes_with_tenants(server, tmp_path):
    url = server(NEWEST, {"AUTOSCHEMA_ENABLED": "false"}).url  # a shared server may have classes with tenants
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
