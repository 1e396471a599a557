"""`schema.ensure` adds missing classes and properties, and changes nothing that exists."""

import warnings
from concurrent.futures import ThreadPoolExecutor

import pytest

import weaviate
from tests.support.definitions import ONE, classes_like, stored, typed
from tests.support.indexes import assert_searchable, drawn_vector
from tests.support.local_mode import IN_PROCESS
from tests.support.servers import wait_until_writable
from weaviate.util import parse_version_string

pytestmark = pytest.mark.filterwarnings("error:schema.ensure")

OWN_VECTOR = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}


def types(client, name):
    return {item["name"]: item["dataType"][0] for item in client.schema.get(name)["properties"]}


def nested(**kinds):
    return {"name": "details", "dataType": ["object"], "nestedProperties": typed(**kinds)}


@pytest.mark.not_for(*IN_PROCESS, reason="several clients need a URL")
def test_workers_create_classes_that_refer_to_each_other_and_add_properties_at_once(client, name, weaviate_url):
    other = f"{name}Other"
    first = [
        {"class": name, "properties": typed(title="text", cites=name, by=other)},
        {"class": other, "properties": typed(wrote=name)},
    ]
    later = {"class": other, "properties": typed(a="text", b="int")}

    def start(wanted):
        with weaviate.Client(weaviate_url) as worker:
            worker.schema.ensure(wanted)

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(start, [{"classes": first}] * 4))
        list(pool.map(start, [later] * 4))

    assert types(client, name) == {"title": "text", "cites": name, "by": other}
    assert types(client, other) == {"wrote": name, "a": "text", "b": "int"}
    assert len(client.schema.get(other)["properties"]) == 3


def test_other_differences_stay_and_are_named_in_one_warning(client, name):
    old = {"class": name, "description": "Old", "properties": [*typed(words="text"), nested(isbn="text")]}
    client.schema.ensure(old | {"vectorConfig": {"body": OWN_VECTOR}})
    client.data_object.create({"words": "12"}, name, ONE)
    before = client.schema.get(name)
    wanted = {
        "class": name,
        "description": "New",
        "properties": [*typed(words="int", title="text"), nested(isbn="text", pages="int")],
        "vectorConfig": {"body": OWN_VECTOR, "heading": OWN_VECTOR},
    }

    with pytest.warns(UserWarning, match="schema.apply") as caught:
        client.schema.ensure(wanted)

    after = client.schema.get(name)
    (warning,) = caught
    for text in ["convert words from text to int", "add details.pages", "add the vector heading", "description"]:
        assert text in str(warning.message)
    assert after["properties"].pop()["name"] == "title"
    assert (after, stored(client, name), classes_like(client, name)) == (before, {ONE: {"words": "12"}}, [name])


def test_what_the_server_has_in_addition_is_no_difference(client, name):
    properties = [*typed(title="text"), nested(isbn="text", pages="int")]
    client.schema.ensure({"class": name, "properties": properties, "vectorConfig": {"a": OWN_VECTOR, "b": OWN_VECTOR}})
    before = client.schema.get(name)

    client.schema.ensure({"class": name, "properties": [nested(isbn="text")], "vectorConfig": {"a": OWN_VECTOR}})

    assert client.schema.get(name) == before


@pytest.mark.same_on_all_versions
def test_an_old_worker_gets_a_renamed_property_back_empty_and_a_repeated_apply_moves_its_values(client, name):
    old = {"class": name, "properties": typed(title="text")}
    new = {"class": name, "properties": typed(headline="text")}
    client.schema.ensure(old)
    client.schema.apply(new, rename={f"{name}.title": "headline"})
    wait_until_writable(client, name)

    client.schema.ensure(old)
    client.schema.ensure(new)

    assert (types(client, name), len(classes_like(client, name))) == ({"headline": "text", "title": "text"}, 1)
    client.data_object.create({"title": "Tides"}, name, ONE, drawn_vector(ONE))
    client.schema.apply(new, rename={f"{name}.title": "headline"})
    assert stored(client, name) == {ONE: {"headline": "Tides"}}
    assert_searchable(client, name)


@pytest.mark.since("1.30")
def test_async_replication_is_a_difference_only_if_the_server_stores_it(client, name):
    client.schema.create_class({"class": name, "replicationConfig": {"factor": 1}})
    wanted = {"class": name, "replicationConfig": {"factor": 1, "asyncEnabled": True}}
    is_derived = parse_version_string(client.get_meta()["version"]) >= (1, 38)

    assert ("asyncEnabled" in str(client.schema.diff(wanted))) != is_derived

    client.schema.apply(wanted)
    client.schema.ensure(wanted)  # a warning is an error here
    assert client.schema.get(name)["replicationConfig"]["asyncEnabled"] != is_derived


def test_a_name_that_a_migration_has_taken_is_refused(client, name):
    old, new = f"{name}_v1", f"{name}_v2"
    client.schema.ensure({"class": old, "properties": typed(page="int")})
    client.schema.apply({"class": old, "properties": typed(page="number")})
    if client.schema.get(old)["class"] != new:
        pytest.skip("the server has no aliases, so the class was refilled")

    with pytest.raises(ValueError, match=f"{new} is not a class of its own: schema.apply made it for {old}"):
        client.schema.ensure({"class": new, "properties": typed(page="number", title="text")})
    assert [item["name"] for item in client.schema.get(old)["properties"]] == ["page"]
    with warnings.catch_warnings(action="error"):
        client.schema.ensure({"class": old, "properties": typed(page="number")})
        client.schema.ensure(client.schema.get(old))
        referring = {"class": f"{name}_notes", "properties": [{"name": "about", "dataType": [new]}]}
        client.schema.ensure({"classes": [{"class": new, "properties": typed(page="number")}, referring]})
