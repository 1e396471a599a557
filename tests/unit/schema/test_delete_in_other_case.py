"""`delete_class` holds back its request only if the server lists a class with that name in another case."""

import pytest

from tests.support.stand_ins import DisguisedLocalMode, answer, disguised


def with_faq(version="1.39.0", **settings):
    server = DisguisedLocalMode(answers={"/v1/meta": disguised(answer(200, {"version": version}))})
    client = server.client(retry=None, **settings)
    client.schema.create_class({"class": "Faq"})
    server.requests.clear()
    return client, server


def sent(server, method):
    return [each.target for each in server.requests if each.method == method and each.target.startswith("/v1/schema")]


def answer_reads(server, target, response):
    def script(request, send):
        return disguised(response if (request.method, request.target) == ("GET", target) else send(request))

    server.script = script


@pytest.mark.parametrize("version", ["1.25.0", "1.39.0"])
def test_a_name_in_another_case_is_not_sent(version):
    client, server = with_faq(version)

    with pytest.warns(UserWarning, match=r'nothing was deleted.*delete_class\("Faq"\)'):
        client.schema.delete_class("FAQ")

    assert sent(server, "DELETE") == []


def test_a_release_with_the_fix_gets_no_warning_and_no_request_because_it_may_be_rolled_back():
    client, server = with_faq("1.41.3")

    client.schema.delete_class("FAQ")

    assert sent(server, "DELETE") == []


def test_an_alias_in_another_case_is_not_sent():
    client, server = with_faq()
    client.alias.create("FAQ", "Faq")

    with pytest.raises(ValueError, match="FAQ is an alias of the class Faq"):
        client.schema.delete_class("FAQ")

    assert sent(server, "DELETE") == []


@pytest.mark.parametrize("name", ["Faq", "faq"])
def test_a_class_takes_one_lookup(name):
    client, server = with_faq()

    client.schema.delete_class(name)

    assert sent(server, "GET") == sent(server, "DELETE") == ["/v1/schema/Faq"]


@pytest.mark.parametrize("status", [200, 403, 404, 429, 500])
@pytest.mark.parametrize(("name", "target"), [("Faq", "/v1/schema/Faq"), ("Missing", "/v1/schema")])
def test_a_useless_lookup_does_not_stop_the_delete(name, target, status):
    client, server = with_faq()
    answer_reads(server, target, answer(status))

    client.schema.delete_class(name)

    assert sent(server, "DELETE") == [f"/v1/schema/{name}"]


def test_a_class_that_is_not_listed_is_deleted():
    client, server = with_faq()

    client.schema.delete_class("Missing")

    assert sent(server, "DELETE") == ["/v1/schema/Missing"]


@pytest.mark.parametrize("settings", [{"version": "1.24.26"}, {"repairs": False}])
def test_no_lookup(settings):
    client, server = with_faq(**settings)

    client.schema.delete_class("FAQ")

    assert (sent(server, "GET"), sent(server, "DELETE")) == ([], ["/v1/schema/FAQ"])
