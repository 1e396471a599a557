"""`client.alias`."""

import pytest

from tests.support.servers import before
from weaviate.alias import Alias
from weaviate.exceptions import ServerTooOldError, UnexpectedStatusCodeException

TITLE = {"name": "title", "dataType": ["text"]}


@pytest.mark.since("1.32")
def test_an_alias_is_created_switched_and_deleted(client, make_class):
    old, new = make_class(TITLE), make_class(TITLE)
    name = f"Of{old}"
    client.data_object.create({"title": "new"}, new)

    client.alias.create(name, old)
    assert client.alias.get(name) == Alias(name, old)
    assert client.query.get(name, ["title"]).do()["data"]["Get"][name] == []

    client.alias.update(name, new)
    assert (client.alias.get_all(old), client.alias.get_all(new)) == ([], [Alias(name, new)])
    assert client.query.get(name, ["title"]).do()["data"]["Get"][name] == [{"title": "new"}]

    client.alias.delete(name)
    client.alias.delete(name)
    assert not client.alias.exists(name)
    assert client.schema.exists(new)


@pytest.mark.since("1.32")
def test_a_class_is_no_alias(client, make_class):
    name = make_class()

    assert client.alias.get(name) is None
    with pytest.raises(UnexpectedStatusCodeException, match=f"Create alias {name}"):
        client.alias.create(name, name)
    with pytest.raises(UnexpectedStatusCodeException, match=f"Update alias {name}"):
        client.alias.update(name, name)


@pytest.mark.only(*before("1.32"))
def test_an_old_server_names_the_version_that_is_needed(client):
    with pytest.raises(ServerTooOldError, match=r"client\.alias needs Weaviate 1\.32 or newer, the server is 1\."):
        client.alias.exists("Article")
