"""A user's generated package gets the client's refusal of an empty selection."""

import pytest

from tests.support.stand_ins import client_of


def test_no_generated_package_sends_an_empty_list_of_tenants(rest_packages):
    for package in rest_packages.values():
        client, server = client_of(rest=package.module.RestApi)

        with pytest.raises(ValueError, match="erase the objects of all tenants"):
            client.rest.schema.tenants_delete("Note", body=[])

        assert server.requests == []
