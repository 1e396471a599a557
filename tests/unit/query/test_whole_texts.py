"""What whole values cost, and what keeps them right beside other programs and with a wrong declaration."""

import pytest

import weaviate
from tests.support.definitions import prop, stored, uid
from tests.support.expiring_classes import typed
from tests.support.stand_ins import DisguisedLocalMode, answer
from weaviate.exceptions import QueryValueError, WeaviateGraphQLError
from weaviate.local.server_settings import Settings
from weaviate.warnings import WeaviateWarning

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")

PROPERTIES = [prop("n", "int"), prop("key", "text", tokenization="field"), prop("state", "text")]
JOB = {"class": "Job", "vectorizer": "none", "properties": PROPERTIES}
SPLIT_JOB = JOB | {"properties": [prop("n", "int"), prop("key", "text"), prop("state", "text")]}
Job = typed(JOB)
DONE = {"path": ["state"], "operator": "Equal", "valueText": "Done"}
each_api = pytest.mark.parametrize("query_api", ["auto", "graphql"])


class Jobs(DisguisedLocalMode):
    """A server with a job for each text, which is its key and its state. `direct` is the client of another program."""

    def __init__(self, texts, definition=JOB, **options):
        super().__init__(**options)
        self.direct = weaviate.Client(":memory:", transport=self.local)
        self.fill(texts, definition)
        self.newcomer_before = None

    def fill(self, texts, definition):
        self.direct.schema.create_class(definition)
        rows = [{"id": uid(n), "n": n, "key": text, "state": text} for n, text in enumerate(texts)]
        self.direct.batch.import_objects(rows, "Job")

    def script(self, request, send):
        if len(self.requests) == self.newcomer_before:
            self.direct.data_object.create({"state": "Not done", "n": 0}, "Job", uid(9999))
        return super().script(request, send)

    def requests_of(self, call):
        self.requests.clear()
        call()
        return len(self.requests)

    def states(self):
        return [job["state"] for job in stored(self.direct, "Job").values()]


CALLS = {
    "list": lambda client, where: client.query.get(Job).with_where(where).with_limit(5).do(),
    "search": lambda client, where: client.query.get(Job).with_where(where).with_bm25("done").with_limit(5).do(),
    "count": lambda client, where: client.query.get(Job).with_where(where).count(),
    "iterate": lambda client, where: list(client.data_object.iterate(Job, where=where)),
    "update": lambda client, where: client.batch.update_objects(Job, {"n": 7}, where=where),
    "delete": lambda client, where: client.batch.delete_objects(Job, where),
}


@each_api
@pytest.mark.parametrize("call", CALLS.values(), ids=CALLS)
def test_equality_on_a_field_takes_no_more_requests_than_its_dict(query_api, call):
    def requests(where):
        server = Jobs(["Done", "Not done"])
        client = server.client(query_api=query_api)
        return [server.requests_of(lambda: call(client, where)) for _ in range(2)]

    assert requests(Job.key == "Done") == requests(DONE | {"path": ["key"]})


@each_api
def test_a_count_by_a_field_is_one_request_also_for_a_new_client(query_api):
    server = Jobs(["Done", "Not done"])
    client = server.client(query_api=query_api)

    assert server.requests_of(client.query.get(Job).with_where(Job.key == "Done").count) == 1


@each_api
@pytest.mark.parametrize("where", [Job.key == "Done", Job.key != "Done", Job.key.contains_any(["Done"])], ids=str)
def test_a_list_by_a_field_takes_the_requests_of_one_by_a_number(query_api, where):
    def requests(where):
        server = Jobs(["Done", "Not done"])
        query = server.client(query_api=query_api).query.get(Job).with_where(where).with_limit(5)
        return [server.requests_of(query.do) for _ in range(2)]

    assert requests(where) == requests(Job.n == 0)
    assert requests(where)[1] == 1


@each_api
def test_equality_on_words_reads_the_class_once_and_then_checks_its_own_rows(query_api):
    server = Jobs(["Done", "Done", "Done", "Open"])
    client = server.client(query_api=query_api)
    query = client.query.get(Job, [Job.n]).with_where(Job.state == "Done").with_limit(2)

    assert [server.requests_of(query.do) for _ in range(2)] == [2, 1]
    assert server.requests_of(query.count) == 2
    assert server.requests_of(query.with_offset(2).do) == 2


@each_api
@pytest.mark.parametrize("depth", [None, 2])
def test_a_hybrid_search_whose_rows_have_the_text_takes_the_requests_of_one_by_a_number(query_api, depth):
    def requests(where):
        server = Jobs(["Done", "Done", "Not yet done"])
        query = server.client(query_api=query_api).query.get(Job).with_where(where).with_limit(2)
        query.with_hybrid("done", alpha=0, depth=depth).do()
        return server.requests_of(query.do)

    assert requests(Job.state == "Done") == requests(Job.n < 2)


@each_api
def test_has_words_reads_the_class_only_for_a_text_that_may_have_only_stop_words(query_api):
    def requests(where):
        server = Jobs(["The end", "Done"])
        query = server.client(query_api=query_api).query.get(Job, [Job.state]).with_where(where).with_limit(5)
        return [server.requests_of(query.do) for _ in range(2)]

    assert requests(Job.state.has_words("the end")) == requests(Job.n == 0) == [1, 1]
    assert requests(Job.state.has_words("the")) == [2, 1]


@each_api
def test_a_small_delete_by_equality_on_words_takes_one_query_more_than_one_by_a_field(query_api):
    def requests(where):
        server = Jobs(["Done", "Open"])
        client = server.client(query_api=query_api)
        return server.requests_of(lambda: client.batch.delete_objects(Job, where))

    assert requests(Job.state == "Done") == requests(Job.key == "Done") + 1


WRITES = {
    "delete": lambda client, where: client.batch.delete_objects(Job, where),
    "update": lambda client, where: client.batch.update_objects(Job, {"state": "Closed"}, where=where, parallel=1),
}


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("number", [2, 4], ids=["listed", "beyond the sample"])
@pytest.mark.parametrize(
    "where",
    [Job.state == "Done", DONE, DONE | {"operator": "Like", "valueText": "Do*"}],
    ids=["typed", "Equal", "Like"],
)
@pytest.mark.parametrize("write", WRITES.values(), ids=WRITES)
def test_a_write_spares_the_first_other_text_whenever_it_arrives(write, where, number, monkeypatch):
    monkeypatch.setattr("weaviate._query.stored_texts._SAMPLE", 3)
    settings = Settings(maximum_results=3) if write is WRITES["delete"] else Settings()  # a delete then has two rounds

    def states_after(newcomer_before):
        server = Jobs(["Done"] * number, settings=settings)
        client = server.client(query_api="graphql")
        server.requests.clear()
        server.newcomer_before = newcomer_before
        try:
            write(client, where)
        except QueryValueError:
            assert "Not done" in server.states()
            return None, len(server.requests)
        return server.states(), len(server.requests)

    states, requests = states_after(None)

    assert "Done" not in states
    for moment in range(1, requests + 1):
        states, _ = states_after(moment)
        assert states is None or ("Not done" in states and "Done" not in states), moment


@pytest.mark.filterwarnings("ignore:.*as it was written in a REST batch")
@pytest.mark.parametrize("where", [Job.state == "Done", DONE], ids=["typed", "dict"])
def test_a_checked_delete_answers_as_the_plain_one_and_reaches_a_uuid_in_mixed_case(where):
    def deleted(**options):
        server = Jobs(["Done", "Open"])
        written = {"class": "Job", "id": "aBcDeF00-0000-4000-8000-000000000000", "properties": {"state": "Done"}}
        server.direct.rest.batch.objects_create(body={"objects": [written]})
        result = server.client(**options).batch.delete_objects(Job, where)
        return result["match"], result["results"], server.states()

    assert deleted() == deleted(repairs=False)
    assert deleted()[2] == ["Open"]


@pytest.mark.filterwarnings("ignore:.*as it was written in a REST batch")
def test_a_delete_that_lists_its_matches_reaches_a_uuid_in_mixed_case():
    server = Jobs(["Done", "Not done"])
    written = {"class": "Job", "id": "aBcDeF00-0000-4000-8000-000000000000", "properties": {"state": "Done"}}
    server.direct.rest.batch.objects_create(body={"objects": [written]})

    result = server.client().batch.delete_objects(Job, DONE, exact=True)

    assert (result["results"]["successful"], server.states()) == (2, ["Not done"])


@each_api
def test_a_list_and_a_delete_notice_that_a_declared_field_is_split(query_api):
    server = Jobs(["Done", "Not done"], SPLIT_JOB)

    assert len(server.client(query_api=query_api).query.get(Job).with_where(Job.key == "Done").do()) == 1
    server.client(query_api=query_api).batch.delete_objects(Job, Job.key == "Done")
    assert server.states() == ["Not done"]


def test_a_count_is_right_once_the_client_has_seen_that_a_declared_field_is_split():
    client = Jobs(["Done", "Not done"], SPLIT_JOB).client()
    client.query.get(Job).with_where(Job.key == "Done").do()
    client.schema.create_class({"class": "Other"})  # which makes every cached class stale

    assert client.query.get(Job).with_where(Job.key == "Done").count() == 1
    assert client.query.get(Job).with_where(Job.key != "Done").count() == 1


def test_a_count_is_right_after_ensure_has_found_that_a_declared_field_is_split():
    client = Jobs(["Done", "Not done"], SPLIT_JOB).client()
    with pytest.warns(WeaviateWarning, match="schema.apply"):
        client.schema.ensure(Job)

    assert client.query.get(Job).with_where(Job.key == "Done").count() == 1


def test_a_delete_notices_at_once_that_another_program_has_recreated_the_class_with_words():
    server = Jobs(["Open"])
    client = server.client()
    client.batch.delete_objects(Job, Job.key == "Done")
    server.direct.schema.delete_class("Job")
    server.fill(["Done", "Not done"], SPLIT_JOB)

    client.batch.delete_objects(Job, Job.key == "Done")

    assert server.states() == ["Not done"]


def test_a_key_that_may_only_delete_does_so_by_a_declared_field_and_not_by_words():
    server = Jobs(["Done", "Not done"])
    forbidden = answer(403, {"error": [{"message": "forbidden"}]})
    server.answers = {"/v1/schema/Job": forbidden, "/v1/graphql": forbidden}
    client = server.client(query_api="graphql")

    for where in (Job.state == "Done", DONE):
        with pytest.raises(QueryValueError, match="403"):
            client.batch.delete_objects(Job, where)
    client.batch.delete_objects(Job, Job.key == "Done")

    assert server.states() == ["Not done"]


def test_a_refusal_for_lack_of_a_permission_asks_for_that_permission():
    server = Jobs(["Done", "Not done"])
    forbidden = answer(403, {"error": [{"message": "rbac: authorization, forbidden action: user 'app'"}]})
    server.answers = {"/v1/schema/Job": forbidden, "/v1/graphql": forbidden}

    with pytest.raises(QueryValueError, match="or let the key read the class and its data"):
        server.client(query_api="graphql").batch.delete_objects(Job, Job.state == "Done")


def test_equality_on_a_nested_text_needs_the_tokenization_field():
    nested = [prop("mail", "text"), prop("code", "text", tokenization="field")]
    definition = {"class": "Ticket", "properties": [prop("meta", "object", nestedProperties=nested)]}
    ticket = typed(definition)
    client = weaviate.Client(":memory:")
    client.schema.create_class(definition)

    with pytest.raises(QueryValueError, match=r"meta\.mail can't be compared as a whole value.*has_words"):
        client.query.get(ticket).with_where(ticket.meta.mail == "a@b.org").do()
    with pytest.raises(WeaviateGraphQLError, match="Filters on nested properties need"):  # it reaches local mode
        client.query.get(ticket).with_where(ticket.meta.code == "a-b").do()
