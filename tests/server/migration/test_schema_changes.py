"""`schema.diff` and `schema.apply`: each kind of change keeps the objects, and leaves nothing else behind."""

import json
import re
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest

import weaviate
from tests.support import servers, worker_changes
from tests.support.definitions import ONE, THREE, TWO, classes_like, stored, typed
from tests.support.indexes import assert_searchable, drawn_vector, missed_by_search
from tests.support.local_mode import IN_PROCESS
from tests.support.servers import NEWEST, wait_until_writable
from weaviate import Tenant, TenantActivityStatus
from weaviate.exceptions import MigrationError, ResponseCannotBeDecodedException, UnexpectedStatusCodeException

OWN_VECTOR = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}


def test_what_the_server_can_change_takes_no_copy(client, name):
    client.schema.apply({"class": name, "properties": typed(title="text")})
    wanted = {
        "class": name,
        "description": "Articles",
        "properties": typed(words="int", cites=name),
        "invertedIndexConfig": {"bm25": {"b": 0.3}, "stopwords": {"additions": ["the", "tide"]}},
        "vectorIndexConfig": {"ef": 77},
    }

    plan = client.schema.apply(wanted)

    definition = client.schema.get(name)
    assert [change.takes for change in plan.classes[0].changes] == ["nothing", *["call"] * 6]
    assert (definition["class"], definition["vectorIndexConfig"]["ef"]) == (name, 77)
    assert {item["name"] for item in definition["properties"]} == {"title", "words", "cites"}
    assert not client.schema.diff(wanted)
    assert str(client.schema.diff(definition)) == "Nothing to change."


def test_an_edited_definition_is_applied_and_all_other_values_stay(client, name, back_end):
    types = typed(title="text", subtitle="text", words="text", day="text", at="date", tags="text[]", key="uuid")
    types += typed(place="geoCoordinates", phone="phoneNumber", image="blob", sizes="number[]", free="boolean")
    details = {"name": "details", "dataType": ["object[]"], "nestedProperties": typed(isbn="text", pages="int")}
    client.schema.create_class({"class": name, "properties": [*types, details]})
    values = {"at": "2026-01-02T03:04:05.120+02:00", "tags": [], "key": TWO, "image": "YQ==", "sizes": [0.1, 1e30]}
    values |= {"place": {"latitude": 54.1, "longitude": 0}, "phone": {"input": "020 1234567", "defaultCountry": "nl"}}
    values |= {"free": False, "details": [{"isbn": "3", "pages": 7}], "day": "2026-10-26"}
    client.data_object.create({"title": "Tides", "subtitle": "x", "words": "1200", **values}, name, ONE, [0.1, 3.0])
    client.data_object.create({}, name, TWO)
    before, wanted = stored(client, name)[ONE], client.schema.get(name)
    title, subtitle, words, day, *_ = wanted["properties"]
    title |= {"name": "headline", "tokenization": "field"}
    words["dataType"], day["dataType"] = ["int"], ["date"]
    wanted["properties"].remove(subtitle)
    wanted["vectorIndexConfig"]["distance"] = "dot"
    wanted["invertedIndexConfig"]["indexNullState"] = True
    options = {"rename": {f"{name}.title": "headline"}, "drop": [f"{name}.subtitle"]}

    plan = client.schema.apply(wanted, **options)

    changed = {"headline": "Tides", "words": 1200, "day": "2026-10-26T00:00:00Z"}
    assert plan.classes[0].objects == 2
    assert stored(client, name)[ONE] == {key: before[key] for key in values} | changed
    assert stored(client, name, "vector") == {ONE: [0.1, 3.0], TWO: None}
    long = client.query.get(name, ["headline"]).with_where(
        {"path": ["words"], "operator": "GreaterThan", "valueInt": 9}
    )
    assert long.do() == {"data": {"Get": {name: [{"headline": "Tides"}]}}}
    assert classes_like(client, name) == [f"{name}_v2" if back_end.version >= "1.32" else name]
    assert not client.schema.get(name).get("description")
    assert not client.schema.apply(wanted, **options)


@pytest.mark.same_on_all_versions
def test_values_that_do_not_fit_stop_the_switch_until_they_are_corrected(client, name):
    client.schema.create_class({"class": name, "properties": typed(words="text")})
    for uuid, words in {ONE: "12", TWO: "many", THREE: "3"}.items():
        client.data_object.create({"words": words}, name, uuid, drawn_vector(uuid))
    wanted = {"class": name, "properties": typed(words="int")}

    with pytest.raises(MigrationError, match=f"{TWO}: words: 'many' can't be converted to int") as caught:
        client.schema.apply(wanted)
    client.data_object.update({"words": "99"}, name, TWO)
    client.data_object.delete(THREE, name)
    client.schema.apply(wanted)

    assert list(caught.value.failed) == [(None, TWO)]
    assert stored(client, name) == {ONE: {"words": 12}, TWO: {"words": 99}}
    assert_searchable(client, name)


@pytest.mark.same_on_all_versions
def test_a_definition_that_the_server_refuses_leaves_nothing_behind(client, name):
    client.schema.create_class({"class": name})

    with pytest.raises(UnexpectedStatusCodeException, match="no-such-module"):
        client.schema.apply({"class": name, "vectorizer": "no-such-module"})

    assert classes_like(client, name) == [name]


def test_the_descriptions_of_auto_schema_are_no_change(client, name):
    client.data_object.create({"title": "Tides", "details": {"pages": 3}}, name)
    of_another_day, count = re.subn(r"(:\d\d) 2\d{3}", r"\1 1999", json.dumps(client.schema.get(name)))

    assert count == 4
    assert not client.schema.diff(json.loads(of_another_day))
    assert client.schema.diff(json.loads(of_another_day.replace("1999", "1999, for titles")))


def compressed(kind, index="hnsw"):
    return {"vectorIndexType": index, "vectorIndexConfig": {kind: {"enabled": True}}}


def change(title, earlier, later, **options):
    return pytest.param(earlier, later, options, id=title)


UNNAMED = {"vectorizer": "none"}
HEADING = {"vectorConfig": {"heading": OWN_VECTOR}}
DEFAULT = {"vectorConfig": {"default": OWN_VECTOR}}
TUNED = {"vectorIndexConfig": {"ef": 77}}
TEXT = {"properties": typed(value="text")}


MULTI = {"vectorConfig": {"heading": OWN_VECTOR | {"vectorIndexConfig": {"multivector": {"enabled": True}}}}}
ODD = [0.1, -3.0, 1e-40, 1e15]


def multi_vector(name, *, enabled):
    """The server's second write of a rejected object succeeds, and a class with a reference always gets one."""
    vector = OWN_VECTOR | {"vectorIndexConfig": {"multivector": {"enabled": enabled}}}
    return {"class": name, "properties": typed(value="text", next=name), "vectorConfig": {"heading": vector}}


@pytest.mark.since("1.30")
@pytest.mark.parametrize(("enabled", "vector"), [(False, [1.0, 2.0]), (True, [[1.0, 2.0], [3.0, 4.0]])])
def test_a_vector_does_not_move_into_an_index_for_another_shape(client, name, enabled, vector):
    client.schema.apply(multi_vector(name, enabled=enabled))
    wait_until_writable(client, name)
    client.data_object.create({"value": "1"}, name, ONE, {"heading": vector})

    for _ in range(2):
        with pytest.raises(MigrationError, match="the vector heading can't be converted"):
            client.schema.apply(multi_vector(name, enabled=not enabled))

    found = client.query.get(name, ["value"]).with_near_vector({"vector": vector, "targetVectors": ["heading"]}).do()
    assert found["data"]["Get"][name] == [{"value": "1"}]


@pytest.mark.since("1.30")
def test_a_vector_that_no_object_has_can_become_a_multi_vector(client, name):
    client.schema.apply(multi_vector(name, enabled=False))
    wait_until_writable(client, name)
    client.data_object.create({"value": "1"}, name, ONE)

    client.schema.apply(multi_vector(name, enabled=True))

    assert not client.schema.diff(multi_vector(name, enabled=True))
    assert client.data_object.exists(ONE, name)


@pytest.mark.since("1.31")
@pytest.mark.parametrize(
    ("settings", "vector"),
    [
        (compressed("rq"), ODD),
        (compressed("bq", "flat"), ODD),
        (DEFAULT, {"default": ODD}),
        ({"vectorConfig": {"heading": OWN_VECTOR, "unused": OWN_VECTOR}}, {"heading": ODD}),
        (UNNAMED | HEADING, {"": ODD, "heading": [1.5]}),
        (MULTI, {"heading": [ODD, ODD]}),
        (MULTI, {"heading": [ODD]}),
    ],
)
def test_a_copy_keeps_each_kind_of_vector_exactly(client, name, settings, vector):
    client.schema.apply({"class": name, **TEXT, **settings})
    wait_until_writable(client, name)
    client.data_object.create({"value": "1"}, name, ONE, vector)
    client.data_object.create({"value": "2"}, name, TWO)
    before = [stored(client, name, key) for key in ("vector", "vectors")]

    client.schema.apply({"class": name, "properties": typed(value="int")})

    assert [stored(client, name, key) for key in ("vector", "vectors")] == before


@pytest.mark.stress
@pytest.mark.not_for(*IN_PROCESS, reason="several clients need a URL")
@pytest.mark.parametrize("kind", worker_changes.CHANGES)
@pytest.mark.same_on_all_versions
def test_workers_that_apply_one_schema_at_once_all_succeed(client, name, weaviate_url, kind):
    schema, options, expected = worker_changes.prepare(client, name, kind, 30)
    together = threading.Barrier(3)

    def start(_):
        with weaviate.Client(weaviate_url) as worker:
            together.wait()
            worker.schema.apply(schema, **options)

    with ThreadPoolExecutor(3) as pool:
        list(pool.map(start, range(3)))

    assert worker_changes.contents(client, name) == expected
    assert len(classes_like(client, name)) == len(schema["classes"])
    assert not client.schema.diff(schema, **options)
    if expected:
        assert_searchable(client, name)


def applied(client, name, *schemas, rename=None, drop=()):
    """Apply schemas in turn, the last one with the options. Return the class without its name, marks and order."""
    *earlier, last = schemas
    for schema in earlier:
        client.schema.apply({"class": name, **schema})
    renames = {f"{name}.{old}": new for old, new in (rename or {}).items()}
    client.schema.apply({"class": name, **last}, rename=renames, drop=[f"{name}.{old}" for old in drop])
    definition = client.schema.get(name)
    definition["invertedIndexConfig"]["stopwords"].pop("removals")
    properties = {item["name"]: item for item in definition["properties"] or ()}
    return definition | {"class": None, "properties": properties}


@pytest.mark.parametrize(
    ("earlier", "later", "options"),
    [
        change("empty index settings", HEADING, HEADING | {"vectorIndexConfig": {}}),
        change("a second named vector", HEADING, {"vectorConfig": {"heading": OWN_VECTOR, "body": {}}}),
        change("the name default", UNNAMED, DEFAULT),
        change("no name for default", DEFAULT, UNNAMED),
        change("a renamed vector", UNNAMED, HEADING, rename={"vector": "heading"}),
        change("a replaced vector", HEADING, UNNAMED, drop=["heading"]),
        change("another index", compressed("bq"), compressed("bq", "flat")),
        change("text to int", TEXT, {"properties": typed(value="int")}),
        change("int to text", {"properties": typed(value="int")}, TEXT),
        change("a renamed property", TEXT, {"properties": typed(note="text")}, rename={"value": "note"}),
        change("a new property", TEXT, {"properties": typed(value="text", day="date", tags="text[]")}),
    ],
)
def test_a_schema_gives_the_same_class_on_an_empty_server_as_after_an_earlier_one(
    client, name, earlier, later, options
):
    assert applied(client, name, earlier, later, **options) == applied(client, f"{name}New", later, **options)


@pytest.mark.since("1.31")
@pytest.mark.parametrize(("earlier", "later"), [(UNNAMED, UNNAMED), (TUNED, TUNED), (HEADING, UNNAMED)])
def test_both_kinds_of_vectors_give_the_same_class_on_an_empty_server(client, name, earlier, later):
    both = later | HEADING

    assert applied(client, name, earlier, both) == applied(client, f"{name}New", both)


@pytest.mark.since("1.30")
def test_another_compression_gives_the_same_class_as_on_an_empty_server(client, name):
    later = compressed("sq")

    assert applied(client, name, compressed("bq"), later) == applied(client, f"{name}New", later)


@pytest.mark.only(*servers.before("1.31"))
@pytest.mark.parametrize("exists", [False, True])
def test_an_old_server_gets_no_class_with_both_kinds_of_vectors(client, name, exists):
    if exists:
        client.schema.apply({"class": name, **UNNAMED})

    with pytest.raises(MigrationError, match="nothing was changed.*move them into vectorConfig"):
        client.schema.apply({"class": name, **UNNAMED, **HEADING})

    assert classes_like(client, name) == [name] * exists


def test_the_vector_gets_a_name_and_then_another_index(client, name):
    client.schema.create_class({"class": name, "vectorIndexConfig": {"distance": "dot"}})
    client.data_object.create({}, name, ONE, [1.0, 2.0])

    client.schema.apply({"class": name, "vectorConfig": {"default": OWN_VECTOR}})
    client.schema.apply({"class": name, "vectorConfig": {"default": {"vectorIndexType": "flat"}, "more": OWN_VECTOR}})

    vector = client.schema.get(name)["vectorConfig"]["default"]
    assert (vector["vectorIndexType"], vector["vectorIndexConfig"]["distance"]) == ("flat", "dot")
    assert stored(client, name, "vectors") == {ONE: {"default": [1.0, 2.0]}}
    assert len(classes_like(client, name)) == 1


@pytest.mark.parametrize("tenant", [None, "a"])
def test_references_to_and_within_a_class_still_work(client, name, tenant):
    book, tenancy = f"{name}Book", {"multiTenancyConfig": {"enabled": bool(tenant)}}
    for each, properties in {name: typed(words="text", cites=name), book: typed(about=name)}.items():
        client.schema.create_class({"class": each, "properties": properties, **tenancy})
        if tenant:
            client.schema.add_class_tenants(each, [Tenant(tenant)])
    first, second, deleted = ({"beacon": f"weaviate://localhost/{name}/{uuid}"} for uuid in (ONE, TWO, THREE))
    client.data_object.create({"words": "3"}, name, THREE, tenant=tenant)
    client.data_object.create({"words": "2"}, name, TWO, tenant=tenant)
    client.data_object.create({"words": "1", "cites": [second, deleted]}, name, ONE, tenant=tenant)
    client.data_object.create({"about": [first]}, book, tenant=tenant)
    client.data_object.delete(THREE, name, tenant=tenant)

    plan = client.schema.apply({"class": name, "properties": typed(words="int")})

    query = client.query.get(book, [f"about {{... on {name} {{words cites {{... on {name} {{words}}}}}}}}"])
    answer = (query.with_tenant(tenant) if tenant else query).do()
    assert answer == {"data": {"Get": {book: [{"about": [{"words": 1, "cites": [{"words": 2}]}]}]}}}
    assert any("created again and filled" in text for text in plan.classes[0].effects)
    assert classes_like(client, name) == [name, book]


def test_an_unfinished_copy_loses_the_objects_and_tenants_whose_absence_the_server_confirms(client, name):
    client.schema.create_class(
        {"class": name, "properties": typed(words="int"), "multiTenancyConfig": {"enabled": True}}
    )
    client.schema.add_class_tenants(name, ["a", "b"])
    for uuid in ONE, TWO, THREE:
        client.data_object.create({"words": 1}, name, uuid, drawn_vector(uuid), tenant="a")
    wanted = {"class": name, "properties": typed(words="text")}
    client.schema.apply(wanted, accept=["filters"], switch=False)
    client.schema.remove_class_tenants(name, ["b"])
    for uuid in TWO, THREE:
        client.data_object.delete(uuid, name, tenant="a")

    client.schema.apply(wanted, accept=["filters", "writers"])

    assert [tenant.name for tenant in client.schema.get_class_tenants(name)] == ["a"]
    assert stored(client, name, tenant="a") == {ONE: {"words": "1"}}
    assert_searchable(client, name, tenant="a")


def test_tenants_keep_their_objects_and_statuses(client, name):
    client.schema.create_class(
        {"class": name, "properties": typed(words="int"), "multiTenancyConfig": {"enabled": True}}
    )
    client.schema.add_class_tenants(name, [Tenant("a"), Tenant("b")])
    client.data_object.create({"words": 1}, name, ONE, tenant="a")
    client.data_object.create({"words": 2}, name, ONE, tenant="b")
    client.schema.update_class_tenants(name, [Tenant("b", TenantActivityStatus.COLD)])

    client.schema.apply({"class": name, "properties": typed(words="text")}, accept="filters")

    statuses = {tenant.name: tenant.activity_status for tenant in client.schema.get_class_tenants(name)}
    assert statuses == {"a": "HOT", "b": "COLD"}
    client.schema.update_class_tenants(client.schema.get(name)["class"], [Tenant("b")])
    assert [stored(client, name, tenant=tenant) for tenant in "ab"] == [{ONE: {"words": "1"}}, {ONE: {"words": "2"}}]


@pytest.mark.since("1.32")
def test_an_alias_becomes_a_class_again_for_a_reference_and_other_aliases_follow(client, name):
    client.schema.create_class({"class": name, "properties": typed(words="text")})
    client.schema.update_config(name, {"vectorConfig": {"more": OWN_VECTOR}})
    wait_until_writable(client, name)
    client.rest.aliases.create(body={"alias": f"{name}Other", "class": name})
    client.data_object.create({"words": "1"}, name, ONE, {"": [1.0], "more": [2.0]})

    client.schema.apply({"class": name, "properties": typed(words="int")})
    client.schema.apply({"classes": [{"class": f"{name}Book", "properties": typed(about=name)}, {"class": name}]})

    (item,) = client.data_object.iterate(f"{name}Other", include=["vector"])
    assert (item["properties"], item["vector"], item["vectors"]) == ({"words": 1}, [1.0], {"more": [2.0]})
    assert classes_like(client, name) == [name, f"{name}Book"]
    assert client.schema.get(f"{name}Book")["properties"][0]["dataType"] == [name]


@pytest.mark.since("1.32")
def test_no_class_can_have_the_name_of_an_alias(client, name):
    client.schema.create_class({"class": f"{name}_v2"})
    client.rest.aliases.create(body={"alias": name, "class": f"{name}_v2"})

    with pytest.raises(UnexpectedStatusCodeException, match="already exists"):
        client.schema.create_class({"class": name})


@pytest.mark.not_for(*IN_PROCESS, reason="other programs need a URL")
def test_a_writer_that_races_for_the_free_name_loses_nothing(client, name, back_end, weaviate_url):
    client.schema.create_class({"class": name, "properties": typed(words="int")})
    acknowledged, stop = [client.data_object.create({"words": 1}, name, vector=drawn_vector(0))], threading.Event()
    refusals = [UnexpectedStatusCodeException]
    if back_end.version == "1.24":
        # If the class is deleted just after a write was validated, the server panics and sends an empty response.
        # https://github.com/weaviate/weaviate/blob/v1.24.26/usecases/objects/add.go#L127-L134
        refusals.append(ResponseCannotBeDecodedException)
    # 1.25 holds a request for a taken name, and retries it every 0.2 s. A faster writer nearly always gets the name.
    # https://github.com/weaviate/weaviate/blob/v1.25.34/cluster/raft_apply_endpoints.go
    pause = 0.25 if back_end.version == "1.25" else 0.01

    def write():
        with weaviate.Client(weaviate_url) as other:
            while not stop.wait(pause):
                vector = drawn_vector(len(acknowledged))
                with suppress(*refusals):
                    acknowledged.append(other.data_object.create({"words": 1}, name, vector=vector))

    with ThreadPoolExecutor() as pool:
        writer = pool.submit(write)
        try:
            client.schema.apply({"class": name, "properties": typed(words="number")})
        finally:
            stop.set()
        writer.result()

    vectors = stored(client, name, "vector")
    assert [uuid for number, uuid in enumerate(acknowledged) if vectors.get(uuid) != drawn_vector(number)] == []
    assert len(classes_like(client, name)) == 1
    assert missed_by_search(client, name).isdisjoint(acknowledged)  # a refused write may be half stored


@pytest.mark.parametrize("tenant", [None, "a"])
@pytest.mark.same_on_all_versions
def test_references_keep_their_order(client, name, tenant):
    tenancy = {"multiTenancyConfig": {"enabled": bool(tenant)}}
    client.schema.create_class({"class": name, "properties": typed(words="text", steps=name), **tenancy})
    if tenant:
        client.schema.add_class_tenants(name, [Tenant(tenant)])
    for uuid in (ONE, TWO, THREE):
        client.data_object.create({}, name, uuid, tenant=tenant)
    for uuid in (THREE, ONE, THREE, TWO, ONE):
        client.data_object.reference.add(TWO, "steps", uuid, name, name, tenant=tenant)
    before = stored(client, name, tenant=tenant)

    client.schema.apply({"class": name, "properties": typed(words="int")})

    assert stored(client, name, tenant=tenant) == before


@pytest.mark.not_for("reopened", reason="a file forgets that it is read-only")
def test_what_the_plan_does_not_name_stays(client, name, back_end):
    details = {"name": "details", "dataType": ["object"], "nestedProperties": typed(isbn="text", pages="int")}
    properties = [*typed(words="text"), details, *typed(least="int", most="int")]
    client.schema.create_class({"class": name, "description": "Articles", "properties": properties})
    isbn = None if back_end.version >= "1.30" else "3"
    values = {"most": 2**63 - 1, "least": -(2**63), "details": {"isbn": isbn, "pages": 1}}
    client.with_options(accept=["rounded-integer"]).data_object.create(values, name, ONE)
    client.schema.update_class_shard(name, "READONLY")
    definition, objects = client.schema.get(name), stored(client, name)

    client.schema.apply({"class": name}, drop=[f"{name}.words"], alias=False)

    assert client.schema.get(name) == definition | {"properties": definition["properties"][1:]}
    assert stored(client, name) == objects
    assert [shard["status"] for shard in client.schema.get_class_shards(name)] == ["READONLY"]


@pytest.mark.since("1.39")
def test_a_plan_has_a_copy_where_the_server_builds_no_indexes_in_place(server):
    wanted = {"class": "NotInPlace", "properties": [{"name": "url", "dataType": ["text"], "tokenization": "field"}]}
    with weaviate.Client(server(NEWEST).url) as client:
        client.schema.create_class({"class": "NotInPlace", "properties": typed(url="text")})

        (plan,) = client.schema.diff(wanted).classes

        client.schema.delete_class("NotInPlace")
    assert (plan.changes[0].takes, "RUNTIME_REINDEX_ENABLED=true" in str(plan)) == ("copy", True)


@pytest.mark.since("1.39")
def test_indexes_of_properties_change_in_place(server):
    old = [{"name": "url", "dataType": ["text"], "indexSearchable": False}, *typed(title="text", words="int")]
    new = [{"tokenization": "field", "indexSearchable": True}, {"indexFilterable": False}, {"indexRangeFilters": True}]
    wanted = {"class": "InPlace", "properties": [item | change for item, change in zip(old, new, strict=True)]}
    with weaviate.Client(server(NEWEST, {"RUNTIME_REINDEX_ENABLED": "true"}).url) as client:
        client.schema.create_class({"class": "InPlace", "properties": old})
        for url in ("docs/intro", "docs/intro/more"):
            client.data_object.create({"url": url, "title": "Tides", "words": 1}, "InPlace")
        before = list(client.data_object.iterate("InPlace"))

        client.schema.apply(wanted)

        where = {"path": ["url"], "operator": "Equal", "valueText": "docs/intro"}
        found = client.query.get("InPlace", ["url"]).with_where(where).do()["data"]["Get"]["InPlace"]
        assert found == [{"url": "docs/intro"}]
        assert list(client.data_object.iterate("InPlace")) == before
        assert not client.schema.diff(wanted)
        client.schema.delete_class("InPlace")


def check_first_index(client, name, setting):
    """Give a property its first index, and check that writes work and that filters find the older objects."""
    note = {"name": "note", "dataType": ["text"], "indexFilterable": False, "indexSearchable": False}
    client.schema.create_class({"class": name, "properties": [note], "invertedIndexConfig": {setting: True}})
    client.data_object.create({"note": "sea"}, name, ONE)
    filters = {
        "indexNullState": {"path": ["note"], "operator": "IsNull", "valueBoolean": False},
        "indexPropertyLength": {"path": ["len(note)"], "operator": "Equal", "valueInt": 3},
    }

    plan = client.schema.apply({"class": name, "properties": [note | {"indexFilterable": True}]}, alias=False)

    client.data_object.create({"note": "bay"}, name, TWO)
    query = client.query.get(name, ["note"]).with_where(filters[setting])
    assert [change.takes for change in plan.classes[0].changes] == ["copy"]
    assert len(client.with_options(repairs=False).query.raw(query.build())["data"]["Get"][name]) == 2


@pytest.mark.parametrize("setting", ["indexNullState", "indexPropertyLength"])
def test_a_first_index_comes_with_those_for_null_and_length(client, name, setting):
    check_first_index(client, name, setting)


@pytest.mark.parametrize("setting", ["indexNullState", "indexPropertyLength"])
def test_a_first_index_takes_a_copy_where_the_server_would_build_it_in_place(server, setting):
    with weaviate.Client(server(NEWEST, {"RUNTIME_REINDEX_ENABLED": "true"}).url) as client:
        check_first_index(client, "FirstIndex", setting)
        client.schema.delete_class("FirstIndex")


@pytest.mark.since("1.39")
def test_a_first_index_of_a_number_needs_no_index_for_length(server):
    year = {"name": "year", "dataType": ["int"], "indexFilterable": False}
    definition = {"class": "FirstNumber", "properties": [year], "invertedIndexConfig": {"indexPropertyLength": True}}
    with weaviate.Client(server(NEWEST, {"RUNTIME_REINDEX_ENABLED": "true"}).url) as client:
        client.schema.create_class(definition)

        plan = client.schema.apply(definition | {"properties": [year | {"indexFilterable": True}]})

        client.data_object.create({"year": 2020}, "FirstNumber")
        client.data_object.create({}, "FirstNumber")
        client.schema.delete_class("FirstNumber")
    assert [change.takes for change in plan.classes[0].changes] == ["call"]


@pytest.mark.since("1.31")
def test_the_vector_default_becomes_the_unnamed_one_while_a_named_one_is_added(client, make_class):
    own = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
    name = make_class({"name": "text", "dataType": ["text"]}, vectorConfig={"default": own})
    uuid = client.data_object.create({"text": "tides"}, name, vector={"default": [1.0, 2.0]})

    client.schema.apply({"class": name, "vectorizer": "none", "vectorConfig": {"heading": own}}, alias=False)

    stored = client.data_object.get_by_id(uuid, class_name=name, with_vector=True)
    assert client.schema.get(name)["vectorConfig"].keys() == {"heading"}
    assert (stored["vector"], stored.get("vectors")) == ([1.0, 2.0], None)


@pytest.mark.since("1.31")
def test_an_unnamed_vector_beside_the_vector_default_is_refused_before_any_change(client, make_class):
    own = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
    name = make_class({"name": "text", "dataType": ["text"]}, vectorConfig={"default": own, "heading": own})
    uuid = client.data_object.create({"text": "tides"}, name, vector={"default": [1.0, 2.0], "heading": [3.0, 4.0]})
    wanted, rename = {"class": name, "vectorizer": "none"}, {f"{name}.heading": "vector"}

    with pytest.raises(weaviate.exceptions.MigrationError, match="both an unnamed vector and one named default"):
        client.schema.apply(wanted, rename=rename, alias=False)
    client.schema.apply(wanted, rename=rename, drop=[f"{name}.default"], alias=False)

    assert client.data_object.get_by_id(uuid, class_name=name, with_vector=True)["vector"] == [3.0, 4.0]


@pytest.mark.since("1.31")
def test_the_plan_says_that_an_unnamed_vector_which_is_still_wanted_is_not_renamed(client, make_class):
    name = make_class({"name": "text", "dataType": ["text"]}, vectorizer="none")
    wanted = {"class": name, "vectorConfig": {"heading": {"vectorizer": {"none": {}}}}}
    rename = {f"{name}.vector": "heading"}

    assert "not renamed to heading" in str(client.schema.diff(wanted | {"vectorizer": "none"}, rename=rename))
    assert "turn the vector into the vector heading" in str(client.schema.diff(wanted, rename=rename))


@pytest.mark.only("1.30")
def test_a_time_to_live_that_the_server_ignores_is_refused_unless_the_objects_may_stay(client, name):
    client.schema.create_class({"class": name, "properties": typed(at="date")})
    client.data_object.create({"at": "2020-01-01T00:00:00Z"}, name)
    ttl = {"objectTtlConfig": {"enabled": True, "deleteOn": "at", "defaultTtl": 30}}

    with pytest.raises(weaviate.exceptions.ServerTooOldError, match="ignores objectTtlConfig"):
        client.schema.update_config(name, ttl)
    with pytest.raises(weaviate.exceptions.ServerTooOldError, match="ignores objectTtlConfig"):
        client.schema.apply({"class": name, **ttl})
    client.with_options(accept=["no-expiry"]).schema.update_config(name, ttl)
    plan = client.schema.diff({"class": name, **ttl}, accept=["no-expiry"])

    assert not plan.obstacles
