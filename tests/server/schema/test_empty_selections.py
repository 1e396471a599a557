"""An empty list never means "all"."""

import pytest


@pytest.mark.parametrize("repairs", [True, False])
def test_removing_no_tenants_keeps_all_objects(client, make_class, repairs):
    name = make_class(multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, ["ada"])
    uuid = client.data_object.create({}, name, tenant="ada")

    for nothing in [], (), set(), iter(()):
        client.with_options(repairs=repairs).schema.remove_class_tenants(name, nothing)
    for nothing in [], ():
        with pytest.raises(ValueError, match="list of tenants is empty"):
            client.with_options(repairs=repairs).rest.schema.tenants_delete(name, body=nothing)

    assert client.data_object.exists(uuid, name, tenant="ada")
