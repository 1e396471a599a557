"""From Weaviate 1.40 on, `schema.apply` drops a named vector in place. The server takes 30 seconds to end a drop."""

import re

import httpx
import pytest
from weaviate_codegen.cli import main as generate

import weaviate
from tests.server import text_model
from tests.support.definitions import classes_like, prop, rows, stored, uid
from tests.support.servers import since
from weaviate.exceptions import WeaviateBaseError

pytestmark = pytest.mark.parametrize("version", since("1.40"))

OWN = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
EMBEDDED = OWN | {"vectorizer": {text_model.MODULE: {}}}
TENANTS = {"multiTenancyConfig": {"enabled": True}}
KEPT = {uid(n): {"new": [2, n]} for n in range(5)}


@pytest.fixture(scope="module")
def model_settings():
    with text_model.serving_model() as settings:
        yield settings | {"ENABLE_MODULES": f"{text_model.MODULE},backup-filesystem"}


@pytest.fixture
def url(server, version, model_settings):
    return server(version, model_settings).url


@pytest.fixture
def client(url):
    with weaviate.Client(url) as connected:
        connected.schema.delete_all()
        yield connected


def wanted(name, *vectors, **settings):
    properties = [prop("n", "int"), prop("title", "text")]
    return {"class": name, "properties": properties, "vectorConfig": dict.fromkeys(vectors, OWN)} | settings


def fill(client, definition, tenants=(), vectors=("old", "new")):
    name = definition["class"]
    client.schema.apply(definition)
    if tenants:
        client.schema.add_class_tenants(name, [*tenants])
    for tenant in tenants or [None]:
        for n in range(5):
            given = {vector: [2 if vector == "new" else 1, n] for vector in vectors}
            client.data_object.create({"n": n, "title": "sea"}, name, uid(n), given, tenant=tenant)


def vectors_of(client, name, tenant=None):
    objects = client.data_object.get(class_name=name, with_vector=True, tenant=tenant)["objects"]
    return {each["id"]: each.get("vectors") or {} for each in objects}


def nearest(client, name, vector, tenant=None):
    query = client.query.get(name, ["n"]).with_near_vector([2, 4], target=vector)
    return [row["n"] for row in rows(query.with_tenant(tenant) if tenant else query)]


def costs(plan):
    return {change.takes for each in plan.classes for change in each.changes}


@pytest.mark.stress
def test_classes_of_each_shape_lose_their_vectors_in_place(client, url, tmp_path):
    fill(client, wanted("Plain", "old", "new"))
    fill(client, wanted("Shops", "old", "new", **TENANTS), ["anna", "ben"])
    fill(client, wanted("Last", "old"), vectors=["old"])
    fill(client, wanted("Mixed", "old", "new", vectorizer="none"))
    fill(client, wanted("Embedded", vectorConfig={"old": EMBEDDED, "new": EMBEDDED}))
    fill(client, wanted("Aliased", "old", "new"))
    client.schema.apply(wanted("Aliased", "old", "new", invertedIndexConfig={"indexNullState": True}))
    fill(client, wanted("Changed", "old", "new"))
    changed = wanted("Changed", "new", "third", description="Changed")
    changed["properties"].append(prop("year", "int"))
    classes = [wanted("Plain", "new"), wanted("Shops", "new", **TENANTS), wanted("Last"), changed]
    classes += [wanted("Mixed", "new", vectorizer="none"), wanted("Aliased", "new")]
    classes += [wanted("Embedded", vectorConfig={"new": EMBEDDED})]
    schema, drop = {"classes": classes}, [f"{each['class']}.old" for each in classes]
    before = classes_like(client, "")

    plan = client.schema.apply(schema, drop=drop)

    assert costs(plan) == {"call"}
    assert classes_like(client, "") == before
    assert not client.schema.diff(schema, drop=drop).classes
    assert not any("old" in each.get("vectorConfig", {}) for each in client.schema.get()["classes"])
    assert vectors_of(client, "Last") == {uuid: {} for uuid in KEPT}
    assert client.schema.get("Changed")["vectorConfig"].keys() == {"new", "third"}
    places = [("Shops", "anna"), ("Shops", "ben")]
    places += [(name, None) for name in ("Plain", "Mixed", "Embedded", "Aliased", "Changed")]
    for name, tenant in places:
        assert vectors_of(client, name, tenant) == KEPT
        assert nearest(client, name, "new", tenant) == [4, 3, 2, 1, 0]
    exported = client.data_object.export("Plain", vectors=True).to_dicts()
    assert {item["id"]: item["vectors"] for item in exported} == KEPT
    assert generate(["classes", "--url", url, "--out", str(tmp_path / "library.py")]) == 0
    assert set(re.findall(r'"(old|new)"', (tmp_path / "library.py").read_text())) == {"new"}

    # The name is free, also for another length, and the old values don't come back.
    for definition in wanted("Plain", "old", "new"), wanted("Last", "old"):
        name = definition["class"]
        assert costs(client.schema.apply(definition)) == {"call"}
        client.data_object.update({}, name, uid(0), vector={"old": [1, 2, 3]})
        found = {uuid: each["old"] for uuid, each in vectors_of(client, name).items() if "old" in each}
        assert found == {uid(0): [1, 2, 3]}
        assert rows(client.query.get(name, ["n"]).with_near_vector([1, 2, 3], target="old")) == [{"n": 0}]


def test_a_backup_can_be_restored_after_the_last_vector_of_a_module_was_dropped(client):
    fill(client, wanted("Note", vectorConfig={"old": EMBEDDED, "new": OWN}))
    client.schema.apply(wanted("Note", "new"), drop=["Note.old"])
    (name,) = classes_like(client, "Note")

    client.backup.create("dropped", "filesystem", wait_for_completion=True)
    client.schema.delete_all()
    client.backup.restore("dropped", "filesystem", wait_for_completion=True)

    assert vectors_of(client, name) == KEPT


def test_an_interrupted_drop_is_named_and_the_next_plan_has_the_rest(client, url):
    class RefusesTheSecondDrop(httpx.HTTPTransport):
        def handle_request(self, request):
            if request.url.path.endswith("/vectors/older/index"):
                return httpx.Response(403, json={"error": [{"message": "forbidden"}]})
            return super().handle_request(request)

    fill(client, wanted("Note", "old", "older", "new"))
    changed, drop = wanted("Note", "new"), ["Note.old", "Note.older"]
    with weaviate.Client(url, transport=RefusesTheSecondDrop()) as limited, pytest.raises(WeaviateBaseError) as caught:
        limited.schema.apply(changed, drop=drop)
    assert "These changes of Note took effect: drop the vector old with its values." in caught.value.__notes__

    (plan,) = client.schema.diff(changed, drop=drop).classes

    assert [(change.takes, change.text) for change in plan.changes] == [
        ("call", "drop the vector older with its values")
    ]


def test_the_plan_and_the_error_say_that_a_drop_holds_up_updates_of_another_vector(client, url):
    fill(client, wanted("Note", "old", "new"))
    (plan,) = client.schema.diff(wanted("Note", "new"), drop=["Note.old"]).classes
    httpx.delete(f"{url}/v1/schema/Note/vectors/old/index").raise_for_status()

    with pytest.raises(WeaviateBaseError, match=r"dropping the vector old.*data_object\.replace"):
        client.data_object.update({"n": 7}, "Note", uid(0), vector={"new": [2, 9]})
    client.data_object.update({"n": 7}, "Note", uid(1))
    client.data_object.replace({"n": 7}, "Note", uid(0), vector={"new": [2, 9]})

    assert "an update that changes another vector can fail too" in plan.effects[0]
    assert vectors_of(client, "Note")[uid(0)] == {"new": [2, 9]}


@pytest.mark.parametrize("name", ["Note", "Other"])
def test_the_vector_stays_if_the_server_rejects_another_change(client, name):
    fill(client, wanted("Note", "old", "new"))
    fill(client, wanted("Other", "new"), vectors=["new"])
    classes = {each: wanted(each, "new") for each in ("Note", "Other")}
    classes[name]["invertedIndexConfig"] = {"bm25": {"b": 7}}

    with pytest.raises(WeaviateBaseError, match="BM25"):
        client.schema.apply({"classes": [*classes.values()]}, drop=["Note.old"])

    assert len(nearest(client, "Note", "old")) == 5


def test_a_preview_and_a_run_without_the_switch_drop_nothing(client):
    fill(client, wanted("Note", "old", "new"))

    assert "call     drop the vector old" in str(client.schema.diff(wanted("Note", "new"), drop=["Note.old"]))
    client.schema.apply(wanted("Note", "new"), drop=["Note.old"], switch=False)
    client.schema.apply(wanted("Note", "new"))

    assert len(nearest(client, "Note", "old")) == 5


def test_inactive_tenants_lose_the_vector_by_a_copy(client):
    fill(client, wanted("Note", "old", "new", **TENANTS), ["anna", "ben"])
    client.schema.update_class_tenants("Note", [weaviate.Tenant("ben", weaviate.TenantActivityStatus.COLD)])

    plan = client.schema.apply(wanted("Note", "new", **TENANTS), drop=["Note.old"])

    assert "would not reach its inactive tenants" in plan.classes[0].effects[0]
    client.schema.update_class_tenants("Note", [weaviate.Tenant("ben", weaviate.TenantActivityStatus.HOT)])
    assert vectors_of(client, "Note", "ben") == KEPT


def test_the_wait_ends_when_a_tenant_is_deactivated(client, url, caplog):
    class DeactivatesBen(httpx.HTTPTransport):
        def handle_request(self, request):
            if request.url.path.endswith("/vectors/old/index"):
                client.schema.update_class_tenants("Note", [weaviate.Tenant("ben", weaviate.TenantActivityStatus.COLD)])
            return super().handle_request(request)

    fill(client, wanted("Note", "old", "new", **TENANTS), ["anna", "ben"])

    with weaviate.Client(url, transport=DeactivatesBen()) as other:
        other.schema.apply(wanted("Note", "new", **TENANTS), drop=["Note.old"])

    assert "still removing the vector old from the objects of Note" in caplog.text
    assert not client.schema.diff(wanted("Note", "new", **TENANTS))


def test_a_backup_gets_the_dropped_values(client, tmp_path):
    fill(client, wanted("Note", "old", "new"))

    client.schema.apply(wanted("Note", "new"), drop=["Note.old"], backup=tmp_path / "old.jsonl")

    assert (tmp_path / "old.jsonl").read_text().count('"vectors.old"') == 5
    assert stored(client, "Note", "vectors") == KEPT


@pytest.mark.stress
def test_a_kept_class_has_the_dropped_values(client):
    fill(client, wanted("Note", "old", "new"))
    client.schema.apply(wanted("Note", "old", "new", invertedIndexConfig={"indexNullState": True}))

    client.schema.apply(wanted("Note", "new"), drop=["Note.old"], keep_old=True)

    assert len(nearest(client, "Note_v2", "old")) == 5
    assert vectors_of(client, "Note") == KEPT


def test_a_begun_copy_is_continued(client, tmp_path):
    fill(client, wanted("Note", "old", "new"))
    client.schema.apply(wanted("Note", "new"), drop=["Note.old"], switch=False, backup=tmp_path / "old.jsonl")

    plan = client.schema.apply(wanted("Note", "new"), drop=["Note.old"])

    assert "continue the unfinished copy Note_v2" in str(plan)
    assert (classes_like(client, "Note"), vectors_of(client, "Note")) == (["Note_v2"], KEPT)


def test_a_proxy_without_the_endpoint_gets_a_copy(client, url):
    class LacksTheEndpoint(httpx.HTTPTransport):
        def handle_request(self, request):
            return httpx.Response(405) if "/vectors/" in request.url.path else super().handle_request(request)

    fill(client, wanted("Note", "old", "new"))

    with weaviate.Client(url, transport=LacksTheEndpoint()) as other:
        other.schema.apply(wanted("Note", "new"), drop=["Note.old"])

    assert (classes_like(client, "Note"), vectors_of(client, "Note")) == (["Note_v2"], KEPT)


@pytest.mark.parametrize(
    ("before", "after", "drop"),
    [
        ({}, {"invertedIndexConfig": {"indexNullState": True}}, ["Note.old"]),
        ({"vectorizer": "none"}, {}, ["Note.old", "Note.vector"]),
    ],
    ids=["another change", "the unnamed vector"],
)
def test_one_copy_makes_all_changes(client, before, after, drop):
    fill(client, wanted("Note", "old", "new", **before))

    assert costs(client.schema.apply(wanted("Note", "new", **after), drop=drop)) == {"copy"}

    assert vectors_of(client, "Note") == KEPT


def test_an_empty_index_with_rq_is_spared(client):
    compressed = OWN | {"vectorIndexConfig": {"rq": {"enabled": True}}}
    fill(client, wanted("Note", vectorConfig={"old": OWN, "new": compressed}), vectors=["old"])

    plan = client.schema.diff(wanted("Note", vectorConfig={"new": compressed}), drop=["Note.old"])

    assert costs(plan) == {"copy"}
    assert "can damage the empty index with RQ of the vector new" in plan.classes[0].effects[0]


def test_a_new_index_with_rq_is_spared(client):
    compressed = OWN | {"vectorIndexConfig": {"rq": {"enabled": True}}}
    fill(client, wanted("Note", "old"), vectors=["old"])

    plan = client.schema.diff(wanted("Note", vectorConfig={"new": compressed}), drop=["Note.old"])

    assert "can damage the empty index with RQ of the vector new" in plan.classes[0].effects[0]


@pytest.mark.stress
def test_an_empty_index_with_rq_that_is_dropped_stops_no_other_change(client):
    compressed = OWN | {"vectorIndexConfig": {"rq": {"enabled": True}}}
    fill(client, wanted("Note", vectorConfig={"old": compressed, "new": OWN}), vectors=["new"])

    plan = client.schema.apply(wanted("Note", "new", description="Changed"), drop=["Note.old"])

    assert costs(plan) == {"call"}
    assert client.schema.get("Note")["vectorConfig"].keys() == {"new"}
    assert vectors_of(client, "Note") == KEPT
