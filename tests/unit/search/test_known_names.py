"""The check of a query's names reads the server's modules only for a name that needs them."""

import pytest

from tests.support.stand_ins import Clock, ScriptedLocalMode, answer, connection_over
from weaviate.gql.document import parse_document
from weaviate.gql.validation import ServerClasses
from weaviate.search.known_names import KnownNames

TITLE = "{Get{Article{title}}}"
ANSWER = "{Get{Article{title _additional{answer{result}}}}}"


class Check:
    def __init__(self, *modules):
        article = {"class": "Article", "properties": [{"name": "title", "dataType": ["text"]}]}
        self.clock = Clock()
        self.server = ScriptedLocalMode(answers={"/v1/schema/Article": answer(200, article)})
        self.enable(*modules)
        self.connection = connection_over(self.server, clock=self.clock)
        self.connection.server_version = "1.39.0"
        self.names = KnownNames(self.connection.apis)

    def enable(self, *modules):
        self.server.answers["/v1/meta"] = answer(200, {"version": "1.39.0", "modules": dict.fromkeys(modules, "")})

    def __call__(self, text):
        """Return the number of errors, and True if the check has read the modules."""
        self.server.requests.clear()
        errors = self.connection.run(self.names.errors(parse_document(text)))
        return len(errors), any(request.target == "/v1/meta" for request in self.server.requests)


def test_a_query_of_properties_leaves_the_fields_of_modules_known():
    check = Check("qna-openai")

    assert [check(TITLE), check(ANSWER), check("{Get{Article{tilte}}}")] == [(0, False), (0, True), (1, True)]


def test_the_field_of_a_module_is_unknown_once_that_is_off():
    check = Check("qna-openai")
    check(ANSWER)
    check.enable()
    check.clock.sleep(61)

    assert check(ANSWER) == (1, True)


@pytest.mark.parametrize(("text", "reads_modules"), [(TITLE, False), (ANSWER, True)])
def test_an_expired_check_builds_no_schema_for_an_unchanged_class(text, reads_modules, monkeypatch):
    check = Check("qna-openai")
    check(text)
    check.clock.sleep(61)
    monkeypatch.delattr(ServerClasses, "build")

    assert check(text) == (0, reads_modules)
    assert check.server.requests
