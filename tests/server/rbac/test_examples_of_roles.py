"""The examples in the docstrings of `client.roles` and `client.users` print what they show."""

import pytest

import weaviate
from tests.support.docstring_examples import docstrings_with_examples, run_example
from tests.support.servers import NEWEST
from tests.support.shared_servers import WITH_USERS
from weaviate.rbac import Permissions

DOCSTRINGS = [each for each in docstrings_with_examples("weaviate/rbac") if "client." in each.text]


@pytest.mark.usefixtures("emptied_servers")
@pytest.mark.parametrize("docstring", DOCSTRINGS, ids=str)
def test_the_example_of_a_docstring_prints_what_it_shows(server, docstring):
    with weaviate.Client(server(NEWEST, WITH_USERS).url, weaviate.AuthApiKey("root-key")) as client:
        client.roles.create("reader", Permissions.data("Article", read=True))
        client.users.create("anna")
        client.users.assign_roles("anna", "reader")
        client.users.groups.assign_roles("staff", "reader")

        report = run_example(docstring, {"client": client})

    assert not report, report
