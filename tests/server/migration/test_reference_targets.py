"""A refill begins only while the tenants that its references lead to are available."""

import pytest

import weaviate
from tests.support.definitions import ONE, TWO, prop, stored
from tests.support.indexes import assert_searchable, drawn_vector
from tests.support.servers import since
from tests.support.shared_servers import WITH_USERS
from weaviate import Tenant, TenantActivityStatus
from weaviate.exceptions import MigrationError
from weaviate.rbac import Permissions

pytestmark = pytest.mark.not_for("file", "reopened", "http_without_graphql", reason="the checks are the same there")

TENANTS = ["anna", "ben"]
NULL_STATES = {"invertedIndexConfig": {"indexNullState": True}}
REFUSAL = "Book stays, because it refers to the tenant anna of .*Author"


class Library:
    """Each tenant has a book that refers to an author. A book could also refer to an editor."""

    def __init__(self, client, prefix, **tenancy):
        self.client = client
        self.book = f"{prefix}Book"
        self.author = f"{prefix}Author"
        self.editor = f"{prefix}Editor"
        by = {"name": "by", "dataType": [self.author, self.editor]}
        for name, properties in {self.author: [], self.editor: [], self.book: [prop("pages", "text"), by]}.items():
            settings = {"multiTenancyConfig": {"enabled": True, **tenancy}}
            client.schema.create_class({"class": name, "properties": properties, **settings})
            client.schema.add_class_tenants(name, TENANTS)
        for tenant in TENANTS:
            book = {"pages": "7", "by": [{"beacon": f"weaviate://localhost/{self.author}/{TWO}"}]}
            client.data_object.create({}, self.author, TWO, tenant=tenant)
            client.data_object.create(book, self.book, ONE, drawn_vector(tenant), tenant=tenant)

    def refill(self, settings=None, *, switch=True):
        wanted = {"class": self.book, "properties": [prop("pages", "int")], **(settings or {})}
        self.client.schema.apply(wanted, alias=False, accept=["writers"], switch=switch)

    def set_anna(self, name, status):
        self.client.schema.update_class_tenants(name, [Tenant("anna", status)])

    def books(self):
        """Return the pages and the number of references of each tenant's book."""
        books = [stored(self.client, self.book, tenant=tenant)[ONE] for tenant in TENANTS]
        return [(book["pages"], len(book.get("by") or ())) for book in books]

    def assert_searchable(self):
        for tenant in TENANTS:
            assert_searchable(self.client, self.book, tenant)


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_class_stays_until_the_tenant_that_it_refers_to_is_active(client, name):
    library = Library(client, name)
    library.refill(switch=False)
    library.set_anna(library.author, TenantActivityStatus.COLD)
    library.set_anna(library.editor, TenantActivityStatus.COLD)  # which stays so, because no book refers to an editor

    with pytest.raises(MigrationError, match=REFUSAL):
        library.refill()
    assert library.books() == [("7", 1), ("7", 1)]
    library.set_anna(library.author, TenantActivityStatus.HOT)
    library.refill()

    assert library.books() == [(7, 1), (7, 1)]
    library.assert_searchable()


@pytest.mark.since("1.30")
def test_a_tenant_that_is_activated_on_use_stops_no_refill(client, name):
    library = Library(client, name, autoTenantActivation=True)
    library.refill(switch=False)
    library.set_anna(library.author, TenantActivityStatus.COLD)

    library.refill()

    assert library.books() == [(7, 1), (7, 1)]
    library.assert_searchable()


def test_references_to_a_deleted_tenant_are_left_out(client, name):
    library = Library(client, name)
    library.refill(switch=False)
    client.schema.remove_class_tenants(library.author, ["anna"])

    library.refill()

    assert library.books() == [(7, 0), (7, 1)]
    library.assert_searchable()


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_class_that_indexes_null_states_stays_until_a_deleted_tenant_is_added(client, name):
    library = Library(client, name)
    library.refill(NULL_STATES, switch=False)
    client.schema.remove_class_tenants(library.author, ["anna"])

    with pytest.raises(MigrationError, match=REFUSAL):
        library.refill(NULL_STATES)
    client.schema.add_class_tenants(library.author, ["anna"])
    library.refill(NULL_STATES)

    assert library.books() == [(7, 0), (7, 1)]
    library.assert_searchable()


@pytest.mark.parametrize("version", since("1.30", usually=["1.30", "1.39"]))
def test_tenants_that_a_role_hides_do_not_count_as_deleted(server, version):
    url = server(version, WITH_USERS).url
    everything = {"create": True, "read": True, "update": True, "delete": True}
    permissions = [
        Permissions.classes("*", **everything),
        Permissions.data("*", **everything),
        Permissions.tenants("Book*", **everything),
    ]
    with weaviate.Client(url, weaviate.AuthApiKey("root-key")) as admin:
        library = Library(admin, "")
        admin.roles.create("deploy", permissions)
        key = admin.users.create("deploy")
        admin.users.assign_roles("deploy", "deploy")

    with weaviate.Client(url, weaviate.AuthApiKey(key)) as library.client:
        assert library.client.schema.get_class_tenants("Author") == []
        library.refill(NULL_STATES)

        assert library.books() == [(7, 1), (7, 1)]
