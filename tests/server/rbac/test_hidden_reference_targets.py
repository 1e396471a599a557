"""A key that may not read each class that a cross-reference leads to can't tell where a beacon without a class leads."""

import pytest

import weaviate
from tests.server.roles_guide import SETTINGS
from tests.support.definitions import ONE, TWO
from tests.support.servers import NEWEST
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.rbac import Permissions


def test_a_delete_removes_the_reference_that_names_the_class_and_no_other(server):
    url = server(NEWEST, SETTINGS).url
    with weaviate.Client(url, weaviate.AuthApiKey("root-key")) as admin:
        grant = {"class": "Grant", "properties": [{"name": "holders", "dataType": ["Inventor", "Firm"]}]}
        admin.schema.create({"classes": [{"class": "Inventor"}, {"class": "Firm"}, grant]})
        admin.data_object.create({}, "Inventor", ONE)
        admin.data_object.create({}, "Grant", TWO)
        admin.data_object.reference.add(TWO, "holders", ONE, "Grant", "Inventor")
        with pytest.warns(DeprecationWarning, match="to_class_name"):
            admin.data_object.reference.add(TWO, "holders", ONE, "Grant")
        permissions = [
            each
            for name in ("Grant", "Inventor")
            for each in (Permissions.data(name, read=True, update=True), Permissions.classes(name, read=True))
        ]
        admin.roles.create("clerk", permissions)
        key = admin.users.create("clerk")
        admin.users.assign_roles("clerk", "clerk")

        with weaviate.Client(url, weaviate.AuthApiKey(key)) as clerk:
            clerk.data_object.reference.delete(TWO, "holders", ONE, "Grant", "Inventor")
            with pytest.raises(UnexpectedStatusCodeException, match="needs the permission read_data"):
                clerk.data_object.reference.delete(TWO, "holders", ONE, "Grant", "Inventor")

        stored = admin.data_object.get_by_id(TWO, class_name="Grant")["properties"]["holders"]
    assert [each["beacon"] for each in stored] == [f"weaviate://localhost/{ONE}"]
