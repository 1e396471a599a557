"""Calls with a key that may not list aliases, or may not read objects."""

import pytest

import weaviate
from tests.support.definitions import ONE
from tests.support.stand_ins import ScriptedLocalMode, answer
from weaviate.classes import Model, Verifier
from weaviate.exceptions import QueryValueError, UnexpectedStatusCodeException


def test_validation_follows_aliases_that_the_key_may_not_list():
    def is_list(request):
        return (request.method, request.target) == ("GET", "/v1/aliases")

    hidden = answer(200, {"aliases": []})
    server = ScriptedLocalMode(lambda request, send: hidden if is_list(request) else send(request))
    client = weaviate.Client(":memory:", transport=server, additional_config=weaviate.Config(validation="schema"))
    for name in "Book", "Poem":
        client.schema.create_class({"class": f"{name}V1", "properties": [{"name": "title", "dataType": ["text"]}]})
        client.alias.create(name, f"{name}V1")

    for name in "Book", "Poem", "Book", "Poem":
        assert client.query.get(name, ["title"]).do() == {"data": {"Get": {name: []}}}

    assert sum(map(is_list, server.requests)) == 2
    assert sum(request.target == "/v1/aliases/Book" for request in server.requests) == 1
    with pytest.raises(QueryValueError, match="Cannot query field 'Bok'"):
        client.query.get("Bok", ["title"]).do()


@pytest.mark.parametrize(("status", "remark"), [(403, ", or the key may not read it"), (404, "")])
def test_verify_says_if_the_key_may_not_read_a_class(status, remark):
    class Book(Model):
        __collection__ = "Book"

    server = ScriptedLocalMode(answers={"/v1/schema/Book": answer(status)})

    assert Verifier(Book)(weaviate.Client(":memory:", transport=server)) == [f"Book is not on the server{remark}"]


def test_a_refusal_without_a_body_names_the_permission():
    server = ScriptedLocalMode(lambda request, send: answer(403) if request.method == "HEAD" else send(request))

    with pytest.raises(UnexpectedStatusCodeException, match="needs the permission read_data"):
        weaviate.Client(":memory:", transport=server).data_object.exists(ONE, "Book")
