"""The second request for objects that a query reaches by several paths: when it is sent, and if it fails."""

import json
import re

import pytest

from tests.server.graphs import help_desk
from tests.server.graphs.help_desk import AUTHOR_AND_ASSIGNEE, TEAM, link, person, tickets
from tests.support.definitions import rows, rows_in, uid
from tests.support.stand_ins import DisguisedLocalMode, answer
from weaviate.exceptions import WeaviateTimeoutError
from weaviate.warnings import WeaviateWarning


class LosesTeams(DisguisedLocalMode):
    """Returns no team for an assignee. `for_people(query)` may return another response to a query of people."""

    def __init__(self):
        super().__init__()
        self.queries = []
        self.for_people = lambda _query: None

    def script(self, request, send):
        response = super().script(request, send)
        if request.target != "/v1/graphql":
            return response
        query = json.loads(request.content)["query"]
        self.queries.append(query)
        if "DeskTicket" not in query:
            return self.for_people(query) or response
        body = response.json()
        for row in rows_in(body):
            for assignee in row.get("assignee", ()):
                assignee["team"] = None
        return answer(200, body)


@pytest.fixture
def faulty():
    return LosesTeams()


@pytest.fixture
def client(faulty):
    with faulty.client(query_api="graphql", retry=None) as client:
        help_desk.fill(client)
        yield client


def test_one_more_request_brings_the_lost_references(client, faulty):
    assert rows(tickets(client, *AUTHOR_AND_ASSIGNEE)) == help_desk.authors_and_assignees()
    assert len(faulty.queries) == 2


def test_paths_that_share_no_object_need_no_second_request(client, faulty):
    found = rows(tickets(client, person("author", "name"), person("tester", TEAM)))

    assert found[0] == {"author": [{"name": "person 0"}], "tester": [help_desk.team_of(6)]}
    assert len(faulty.queries) == 1


@pytest.mark.parametrize(
    ("fields", "repairs"), [(AUTHOR_AND_ASSIGNEE, False), ([person("author", TEAM), person("tester", TEAM)], True)]
)
def test_a_query_is_sent_as_it_is_without_repairs_or_if_its_paths_agree(client, faulty, fields, repairs):
    query = tickets(client.with_options(repairs=repairs), *fields)

    query.do()

    assert faulty.queries == [query.build()]


def time_out(_query):
    raise WeaviateTimeoutError("timed out")


@pytest.mark.parametrize(
    "for_people",
    [
        lambda _: answer(403, {"error": [{"message": "forbidden"}]}),
        lambda _: answer(200, {"errors": [{"message": "the shard is not available"}]}),
        lambda _: answer(200, {"data": {"Get": {"DeskPerson": []}}}),
        time_out,
    ],
    ids=["forbidden", "error", "expired", "timeout"],
)
def test_targets_that_cannot_be_read_again_keep_the_first_answer_with_a_warning(client, faulty, for_people):
    plain = tickets(client.with_options(repairs=False), *AUTHOR_AND_ASSIGNEE).do()
    faulty.for_people = for_people

    with pytest.warns(WeaviateWarning, match="references of a DeskPerson that a query reaches by several paths"):
        assert tickets(client, *AUTHOR_AND_ASSIGNEE).do() == plain


def test_more_targets_than_the_server_returns_at_once_are_read_in_parts(client, faulty):
    refusal = answer(200, {"errors": [{"message": "query maximum results exceeded"}]})
    faulty.for_people = lambda query: refusal if int(re.search(r"limit: ?(\d+)", query)[1]) > 4 else None

    assert rows(tickets(client, *AUTHOR_AND_ASSIGNEE)) == help_desk.authors_and_assignees()


def test_two_rows_with_the_same_target_share_no_list(client):
    client.data_object.create({"assignee": link("DeskPerson", 1)}, "DeskTicket", uid(9))
    first, *_, last = rows(tickets(client, *AUTHOR_AND_ASSIGNEE))

    first["assignee"][0]["team"].clear()

    assert last["assignee"] == [help_desk.team_of(1)]
