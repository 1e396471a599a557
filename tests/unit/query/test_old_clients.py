"""What a client remembers saves requests, and changes no answer. Only a nested field is trusted for a minute."""

from contextlib import suppress

import pytest
from hypothesis import HealthCheck, Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, rule

import weaviate
from tests.support.proxy import FAULTS, Proxy
from tests.support.stand_ins import URL
from weaviate.exceptions import QueryValueError, UnexpectedStatusCodeException, WeaviateBaseError

NAMES = st.sampled_from(["Book", "Film"])
QUERIES = [
    "Get { %s { title } }",
    "Get { %s { title year } }",
    "Get { %s { details { isbn } } }",
    'Get { %s(tenant: "ann") { title } }',
    "Get { %s(nearVector: {vector: [1, 2, 3]}) { title } }",
    "Get { %s(nearVector: {vector: [1, 0]}, limit: 2, mmr: {limit: 1, balance: 0.5}) { title } }",
    'Get { %s { _additional { generate(singleResult: {prompt: "{title}"}) { singleResult } } } }',
    "Aggregate { %s { year { mean } } }",
]


def definition(name, nested="isbn"):
    details = {"name": "details", "dataType": ["object"], "nestedProperties": [{"name": nested, "dataType": ["text"]}]}
    return {"class": name, "vectorizer": "none", "properties": [{"name": "title", "dataType": ["text"]}, details]}


def outcome(client, text):
    try:
        return client.query.raw(text)
    except WeaviateBaseError as error:
        return type(error), str(error)


class OldAndNewClient(RuleBasedStateMachine):
    @initialize(query=st.sampled_from(QUERIES), has_graphql=st.booleans())
    def start(self, query, has_graphql):
        self.proxy = Proxy()
        self.proxy.has_graphql = has_graphql
        self.old, self.other = self.proxy.client(retry=None), self.proxy.client()
        self.other.schema.create({"classes": [definition("Book"), definition("Song")]})
        self.texts = [f"{{ {query % 'Book'} }}"]
        self.has_asked_for_isbn = False

    def schema(self, own):
        return (self.old if own else self.other).schema

    @rule(name=NAMES, own=st.booleans(), nested=st.sampled_from(["isbn", "ean"]), filled=st.booleans())
    def a_class_is_created_anew(self, name, own, nested, filled):
        self.schema(own).delete_class(name)
        self.schema(own).create_class(definition(name, nested))
        if not own and nested != "isbn" and self.has_asked_for_isbn:
            self.proxy.clock.sleep(60)
        if filled:
            self.other.data_object.create({"title": "Tides", "details": {nested: "1"}}, name, vector=[1, 0])

    @rule(name=NAMES, own=st.booleans())
    def a_property_is_added(self, name, own):
        with suppress(UnexpectedStatusCodeException):
            self.schema(own).property.create(name, {"name": "year", "dataType": ["int"]})

    @rule(name=NAMES, own=st.booleans())
    def a_class_is_deleted(self, name, own):
        self.schema(own).delete_class(name)

    @rule(
        fault=st.none() | st.sampled_from(sorted(FAULTS.keys() - {"silent"})),
        has_graphql=st.booleans(),
        passes_connect=st.booleans(),
    )
    def the_proxy_changes(self, fault, has_graphql, passes_connect):
        self.proxy.break_messages(fault)
        self.proxy.has_graphql, self.proxy.passes_connect = has_graphql, passes_connect

    @rule(fault=st.sampled_from(sorted(FAULTS)), path=st.sampled_from(["/v1", "/v1/grpc-web", "/v1/schema"]))
    def the_proxy_fails_during_a_query(self, fault, path):
        before, self.proxy.before = self.proxy.before, lambda request: fault if path in request.target else None
        outcome(self.old, self.texts[-1])
        self.proxy.before = before

    @rule(seconds=st.sampled_from([1, 45, 1000]))
    def time_passes(self, seconds):
        self.proxy.clock.sleep(seconds)

    @rule(query=st.sampled_from(QUERIES), name=NAMES)
    def another_query_is_asked(self, query, name):
        self.texts = [self.texts[-1], f"{{ {query % name} }}"]

    @invariant()
    def both_clients_answer_the_same(self):
        for text in self.texts:
            self.has_asked_for_isbn |= "isbn" in text
            assert outcome(self.old, text) == outcome(self.proxy.client(retry=None), text)

    def teardown(self):
        if hasattr(self, "proxy"):
            self.proxy.close()


TestOldAndNewClient = OldAndNewClient.TestCase
TestOldAndNewClient.settings = settings(
    max_examples=15,
    phases=[Phase.generate],
    stateful_step_count=15,
    deadline=None,
    database=None,
    suppress_health_check=list(HealthCheck),
)


def nothing(client, *selected):
    return client.query.get("Book", list(selected)).with_bm25("nothing").do()


def test_only_one_class_is_fetched_for_a_misspelled_property(proxy):
    message = nothing(proxy.client(), "titel")["errors"][0]["message"]

    assert "Did you mean 'title'" in message
    assert proxy.asked() == {"Search": 1, "Book": 2, "meta": 1}  # before the query, and for its error


def test_a_definition_is_remembered_until_it_expires_or_the_client_changes_the_schema(proxy):
    client, fetched = proxy.client(), []

    for step in (dict, dict, lambda: proxy.clock.sleep(60), dict, lambda: client.schema.delete_class("Film")):
        step()
        nothing(client, "title")
        fetched.append(proxy.asked()["Book"])

    assert fetched == [2, 0, 2, 0, 2]  # before the query, and to check the names of its empty result


def test_another_key_does_not_see_what_was_remembered(proxy):
    client = weaviate.Client(URL, transport=proxy, additional_config=weaviate.Config(query_api="search"))
    nothing(client, "title")
    proxy.before = lambda request: "403" if "/schema" in request.target else None
    proxy.asked()

    other = client.with_options(headers={"authorization": "Bearer other"})

    assert "errors" not in nothing(other, "title")
    assert proxy.asked()["Book"] == 2
    assert "title" not in nothing(other, "titel")["errors"][0]["message"]


@pytest.mark.parametrize("fault", ["404", "503", "closed", "page"])
def test_a_look_up_that_fails_leaves_the_reason_of_the_server_and_no_unchecked_none(proxy, fault):
    client = proxy.client(choice="search")
    proxy.before = lambda request: fault if "/schema" in request.target else None

    assert "multi-tenancy" in client.query.get("Book", ["n"]).with_tenant("ann").do()["errors"][0]["message"]
    with pytest.raises(WeaviateBaseError):
        client.query.get("Book", ["details { isnb }"]).do()


def test_validation_by_the_schema_follows_changes_by_others(proxy):
    client = weaviate.Client(URL, transport=proxy, additional_config=weaviate.Config(validation="schema"))
    nothing(client, "n")

    proxy.client().schema.delete_class("Book")
    proxy.client().schema.create_class(definition("Book"))

    with pytest.raises(QueryValueError, match="Cannot query field 'n'"):
        nothing(client, "n")
