"""Recall after each call that may update a class with RQ, beside that of a class that was created directly."""

from functools import cache

import pytest

import weaviate
from tests.server.migration import rq_cases
from tests.server.migration.rq_cases import HARMLESS, TOLERANCE, WARNED, WARNING, Case, warns
from tests.support.pages import blocks
from tests.support.paths import ROOT
from tests.support.servers import since
from tests.support.shared_servers import WITH_USERS
from weaviate.rbac import Permissions
from weaviate.warnings import WeaviateWarning

pytestmark = pytest.mark.parametrize("version", since("1.38"))

SEED = 1


@pytest.fixture
def url(server, version):
    return server(version, {"CLUSTER_HOSTNAME": "recall"}).url


@cache
def direct_recall(url):
    recall = rq_cases.direct_recall(url, SEED)
    assert recall >= 0.9
    return recall


def is_whole(case):
    expected = direct_recall(case.url)
    return case.lasting_recall(expected) >= expected - TOLERANCE


@pytest.mark.parametrize(("call", "shape"), rq_cases.pairs(HARMLESS))
def test_a_call_keeps_the_recall_and_does_not_warn(url, call, shape):
    with Case(url, shape, SEED) as case:
        assert not warns(call, case)
        assert is_whole(case)


@pytest.mark.parametrize(("call", "shape"), rq_cases.pairs(WARNED))
def test_an_update_that_costs_recall_warns(url, call, shape):
    with Case(url, shape, SEED) as case:
        assert warns(call, case) or is_whole(case)


@pytest.mark.parametrize("shape", ["empty", "empty tenant", "empty named"])
def test_an_update_of_an_empty_index_is_refused_and_costs_no_recall(url, shape):
    with Case(url, shape, SEED) as case:
        case.create()
        before = case.client.schema.get(case.name)

        with pytest.raises(ValueError, match=WARNING):
            case.client.schema.update_config(case.name, {"description": "new"})
        with pytest.raises(weaviate.exceptions.MigrationError, match=WARNING):
            case.client.schema.apply(case.wanted | {"description": "new"})

        assert case.client.schema.get(case.name) == before
        assert is_whole(case)


def test_an_index_that_stays_empty_is_updated_on_request(url):
    with Case(url, "empty", SEED) as case:
        case.create()

        case.client.with_options(accept=["empty-rq"]).schema.update_config(case.name, {"description": "new"})
        case.client.schema.apply(case.wanted | {"description": "newer"}, accept=["empty-rq"])

        assert case.client.schema.get(case.name)["description"] == "newer"


@pytest.mark.parametrize("shape", ["empty", "empty named"])
def test_an_empty_index_is_updated_on_a_server_with_async_indexing(server, version, shape):
    with Case(server(version, env={"ASYNC_INDEXING": "true"}).url, shape, SEED) as case:
        assert not warns(rq_cases.update_config, case)

        assert case.client.schema.get(case.name)["description"] == "new"
        assert case.lasting_recall(1) >= 1 - TOLERANCE


def test_deactivating_an_empty_tenant_protects_it(url):
    with Case(url, "empty tenant", SEED) as case:
        case.create()
        schema = case.client.schema

        schema.update_class_tenants(case.name, [weaviate.Tenant("empty", weaviate.TenantActivityStatus.COLD)])
        schema.update_config(case.name, {"description": "new"})
        schema.update_class_tenants(case.name, [weaviate.Tenant("empty", weaviate.TenantActivityStatus.HOT)])

        assert is_whole(case)


def test_the_steps_of_the_manual_detect_and_heal_the_damage(url):
    detect, heal = ("\n".join(code) for _, code in blocks(ROOT / "docs/operations/compression.md", ("py",)))
    with Case(url, "empty", SEED) as case:

        def run(step):
            names = {"client": case.client}
            exec(step.replace("Article", case.name), names)
            return names

        case.create()
        case.client.with_options(accept=["empty-rq"]).schema.update_config(case.name, {"description": "new"})
        assert not is_whole(case)
        assert run(detect)["found"] <= 6

        run(heal)

        assert run(detect)["found"] >= 18
        assert is_whole(case)


@pytest.fixture
def schema_client(server, version, emptied_servers):
    """A client that may change classes, but read neither objects nor nodes."""
    url = server(version, WITH_USERS).url
    with weaviate.Client(url, weaviate.AuthApiKey("root-key")) as root:
        root.roles.create("deploy", Permissions.classes("*", create=True, read=True, update=True))
        key = root.users.create("deploy")
        root.users.assign_roles("deploy", "deploy")
        with weaviate.Client(url, weaviate.AuthApiKey(key)) as client:
            yield client


NOTE = {"class": "Note", "vectorizer": "none", **rq_cases.index(rq=rq_cases.ON)}


@pytest.mark.parametrize("has_tenants", [False, True])
def test_update_config_needs_no_permission_to_read_data(schema_client, has_tenants):
    schema_client.schema.create_class(NOTE | {"multiTenancyConfig": {"enabled": has_tenants}})

    schema_client.schema.update_config("Note", {"description": "new"})

    assert schema_client.schema.get("Note")["description"] == "new"


def test_the_refusal_needs_no_permission_to_write_data(server, version, schema_client):
    with weaviate.Client(server(version, WITH_USERS).url, weaviate.AuthApiKey("root-key")) as root:
        root.roles.add_permissions("deploy", Permissions.data("*", read=True))
    schema_client.schema.create_class({"class": "Note", "vectorConfig": {"first": rq_cases.named(rq=rq_cases.ON)}})

    with pytest.raises(ValueError, match=WARNING):
        schema_client.schema.update_config("Note", {"description": "new"})


def test_without_that_permission_a_new_class_has_rq_off_and_turning_it_on_warns(schema_client):
    schema = schema_client.schema
    wanted = NOTE | {"vectorConfig": {"second": rq_cases.named()}}

    schema.apply(wanted)
    schema.ensure(wanted)
    assert not schema.get("Note")["vectorIndexConfig"]["rq"]["enabled"]

    with pytest.warns(WeaviateWarning, match=f"{WARNING}.* no values that you may read"):
        schema.apply(wanted)
    assert schema.get("Note")["vectorIndexConfig"]["rq"]["enabled"]
