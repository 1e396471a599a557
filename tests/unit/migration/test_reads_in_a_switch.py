"""A refill creates its class first, and the tenants second. In between, the server finds no tenant."""

import pytest

import weaviate
from tests.support.definitions import ONE
from tests.support.migrations import Scene, once
from weaviate.exceptions import (
    TenantNotFoundError,
    UnexpectedStatusCodeException,
    WeaviateBaseError,
    WeaviateGraphQLError,
)

READS = {
    "get": lambda client: client.query.get("Article", ["words"]).do(),
    "aggregate": lambda client: client.query.aggregate("Article").with_meta_count().do(),
    "get_by_id": lambda client: client.data_object.get_by_id(ONE, class_name="Article"),
    "list": lambda client: client.data_object.get(class_name="Article"),
    "exists": lambda client: client.data_object.exists(ONE, "Article"),
    "iterate": lambda client: list(client.data_object.iterate("Article")),
}


def errors_of(scene, tenant):
    config = weaviate.Config(raise_graphql_errors=True)
    client = weaviate.Client(":memory:", transport=scene.server, additional_config=config).with_options(tenant=tenant)
    errors = {}
    for call, read in READS.items():
        with pytest.raises(WeaviateBaseError) as raised:
            read(client)
        errors[call] = raised.value
    return errors


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("way", ["refill", "alias to class"])
def test_only_a_tenant_that_does_not_exist_is_called_missing(way):
    scene = Scene(way, tenant="anna")
    seen = {}

    def read():
        seen.update({tenant: errors_of(scene, tenant) for tenant in ("anna", "z", "nobody")})

    scene.apply(before=once("POST /v1/schema/Article/tenants", read))

    assert all(isinstance(error, TenantNotFoundError) for error in seen["nobody"].values())
    for error in (*seen["anna"].values(), *seen["z"].values()):
        assert type(error) in {UnexpectedStatusCodeException, WeaviateGraphQLError}
        assert "is being migrated" in str(error)
    assert isinstance(seen["anna"]["get"], WeaviateGraphQLError)
    assert seen["anna"]["get_by_id"].status_code == 422
    assert all(isinstance(error, TenantNotFoundError) for error in errors_of(scene, "nobody").values())
