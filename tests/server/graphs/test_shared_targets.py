"""A query that reaches one object by several paths returns what each path selects."""

from contextlib import contextmanager

import pytest

import weaviate
from tests.server.graphs import help_desk
from tests.server.graphs.help_desk import AUTHOR_AND_ASSIGNEE, TEAM, TICKETS, link, person, tickets
from tests.support import local_mode
from tests.support.definitions import rows, rows_in, uid
from tests.support.servers import NEWEST
from tests.support.shared_servers import WITH_USERS
from weaviate._core.arguments import release_numbers
from weaviate._core.server_faults import CLASSES_IN_HITS, SHARED_TARGET
from weaviate.rbac import Permissions

pytestmark = pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms")


@contextmanager
def filled(client):
    help_desk.fill(client)
    try:
        yield client
    finally:
        for name in reversed(help_desk.CLASSES):
            client.schema.delete_class(name)


@pytest.fixture
def desk(client):
    with filled(client):
        yield client


def test_an_assignee_who_is_also_an_author_has_a_team(desk):
    by_fragments = """
        { Get { DeskTicket(sort: {path: ["number"], order: asc}) { author { ...Name } assignee { ...Team } } } }
        fragment Name on DeskPerson { name }
        fragment Team on DeskPerson { team { ... on DeskTeam { name } } }
    """

    assert rows(tickets(desk, *AUTHOR_AND_ASSIGNEE)) == help_desk.authors_and_assignees()
    assert rows_in(desk.query.raw(by_fragments)) == help_desk.authors_and_assignees()


@pytest.mark.not_for(*local_mode.BACK_ENDS, reason="only servers have the bug")
def test_without_the_workaround_the_server_loses_references(desk):
    query = tickets(desk.with_options(repairs=False), person("author", person("boss", TEAM)))

    teams = [row["author"][0]["boss"][0]["team"] for row in rows(query)[1:]]

    assert (None in teams) == SHARED_TARGET.is_in(release_numbers(desk.get_meta()["version"]))


def test_each_path_gets_its_additional_values(desk):
    query = tickets(desk, person("author", "_additional { vector }"), person("assignee", "_additional { id }"))

    found = [(row["author"][0]["_additional"], row["assignee"][0]["_additional"]) for row in rows(query)]

    assert found == [({"vector": [1, n]}, {"id": uid((n + 1) % TICKETS)}) for n in range(TICKETS)]


def test_a_reference_that_is_selected_twice_has_the_fields_of_both(desk):
    fields = person("author", "name") + person("assignee", TEAM, "team { ... on DeskTeam { size } }")

    found = rows_in(desk.query.raw(f"{{ Get {{ DeskTicket {{ {fields} }} }} }}"))

    teams = sorted((row["assignee"][0]["team"][0] for row in found), key=str)
    assert teams == [{"name": f"team {n}", "size": n} for n in range(TICKETS)]


def test_a_person_and_their_boss_both_have_a_team(desk):
    found = rows(tickets(desk, person("author", TEAM, person("boss", TEAM))))

    expected = [help_desk.team_of(n) | {"boss": [help_desk.team_of(n - 1)] if n else None} for n in range(TICKETS)]
    assert [row["author"][0] for row in found] == expected


def test_the_hits_of_a_group_get_their_references(desk):
    hits = f"_additional {{ group {{ hits {{ number {person('tester', person('boss', TEAM))} }} }} }}"
    query = desk.query.get("DeskTicket", [hits]).with_near_vector({"vector": [1, 0]})

    (row,) = rows(query.with_group_by(["topic"], 1, TICKETS))

    bosses = [hit["tester"][0]["boss"] for hit in row["_additional"]["group"]["hits"]]
    assert bosses == [[help_desk.team_of(TICKETS + n - 1)] for n in range(TICKETS)]


def hits_by_number(client, *fields):
    """Return the hits of a vector search in which each ticket has its own group."""
    query = client.query.get("DeskTicket", [f"_additional {{ group {{ hits {{ {' '.join(fields)} }} }} }}"])
    found = rows(query.with_near_vector({"vector": [1, 0]}).with_group_by(["number"], TICKETS, 1))
    return [hit for row in found for hit in row["_additional"]["group"]["hits"]]


@pytest.fixture
def by_graphql(client, connect, back_end):
    """A client that uses GraphQL if it talks to a real server that has it."""
    if back_end.is_local or "DISABLE_GRAPHQL" in back_end.env:
        return client
    return connect(additional_config=weaviate.Config(query_api="graphql"))


def test_a_hit_that_is_the_target_of_an_earlier_hit_gets_its_references(desk, by_graphql):
    desk.schema.property.create("DeskTicket", {"name": "blocks", "dataType": ["DeskTicket"]})
    desk.data_object.update({"blocks": link("DeskTicket", 1)}, "DeskTicket", uid(0))
    blocked = f"blocks {{ ... on DeskTicket {{ {person('author', 'name')} }} }}"

    hits = hits_by_number(by_graphql, blocked, person("author", TEAM))

    assert [hit["author"] for hit in hits] == [[help_desk.team_of(n)] for n in range(TICKETS)]


def test_a_hit_gets_its_targets_of_all_selected_classes(desk, by_graphql):
    desk.schema.property.create("DeskTicket", {"name": "owners", "dataType": ["DeskPerson", "DeskTeam"]})
    desk.data_object.create({"name": "support"}, "DeskTeam", uid(99))
    desk.data_object.update({"owners": link("DeskTeam", 99)}, "DeskTicket", uid(0))
    owners = "owners { ... on DeskPerson { name } ... on DeskTeam { name } }"

    assert hits_by_number(by_graphql, owners)[0] == {"owners": [{"name": "support"}]}
    if by_graphql is not desk:
        is_lost = hits_by_number(by_graphql.with_options(repairs=False), owners)[0] == {"owners": None}
        assert is_lost == CLASSES_IN_HITS.is_in(release_numbers(desk.get_meta()["version"]))


def test_a_key_needs_no_more_permissions_than_for_the_plain_query(server):
    url = server(NEWEST, env=WITH_USERS).url
    with weaviate.Client(url, weaviate.AuthApiKey("root-key")) as root, filled(root):
        root.roles.create("reader", [Permissions.data("Desk*", read=True)])
        key = root.users.create("reader")
        root.users.assign_roles("reader", "reader")

        with weaviate.Client(url, weaviate.AuthApiKey(key)) as reader:
            query = reader.query.get("DeskTicket", [person("tester", person("boss", TEAM))])
            bosses = [row["tester"][0]["boss"] for row in rows(query)]

    assert bosses == [[help_desk.team_of(TICKETS + n - 1)] for n in range(TICKETS)]
