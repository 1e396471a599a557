"""A typed query without a limit, an offset or a search returns all of its matches, or raises."""

import pytest

import weaviate
from tests.support.definitions import prop, rows
from tests.support.expiring_classes import typed
from tests.support.servers import NEWEST
from tests.support.stand_ins import DisguisedLocalMode
from weaviate.exceptions import QueryValueError

PROPERTIES = [prop("n", "int"), prop("active", "boolean")]
DEFINITION = {"class": "Member", "vectorizer": "none", "properties": PROPERTIES}
Member = typed(DEFINITION)


def store(client, name, numbers):
    members = [{"n": n, "active": n % 4 > 0, "vector": [1, n / 100]} for n in numbers]
    assert not client.batch.import_objects(members, name).failed


def numbers(members):
    return [member.n for member in members]


def test_a_list_has_all_matches_and_other_queries_keep_their_limit(client, make_class):
    name = make_class(*PROPERTIES)
    member = typed(DEFINITION | {"class": name})
    store(client, name, range(160))
    everyone, active = client.query.get(member), client.query.get(member).with_where(member.active == True)  # noqa: E712

    assert sorted(numbers(everyone.do())) == list(range(160))
    assert sorted(numbers(active.do())) == [n for n in range(160) if n % 4]
    assert numbers(everyone.copy().with_sort(member.n.desc()).do()) == list(range(159, -1, -1))
    both = client.query.multi_get([everyone.copy().with_alias("everyone"), active]).do()
    assert [len(each) for each in both] == [160, 120]

    assert len(everyone.copy().with_limit(100).do()) == 100
    assert len(everyone.copy().with_near_vector([1, 0]).do()) == 100
    assert len(rows(client.query.get(name, ["n"]))) == 100


@pytest.mark.parametrize("api", ["graphql", "auto"])
def test_a_list_that_reaches_the_maximum_of_the_server_raises(server, api):
    url = server(NEWEST, env={"QUERY_MAXIMUM_RESULTS": "120"}).url
    with weaviate.Client(url, additional_config=weaviate.Config(query_api=api)) as client:
        client.schema.delete_class("Member")
        client.schema.create_class(DEFINITION)
        store(client, "Member", range(119))
        assert len(client.query.get(Member).do()) == 119

        store(client, "Member", range(119, 130))
        with pytest.raises(QueryValueError, match="120 or more matches.* with_limit.* data_object.iterate"):
            client.query.get(Member).do()


@pytest.mark.parametrize(("size", "requests"), [(99, 1), (100, 3), (150, 3)])
def test_only_a_list_that_fills_the_default_limit_takes_more_requests(size, requests):
    server = DisguisedLocalMode()
    client = server.client()
    client.schema.create_class(DEFINITION)
    store(client, "Member", range(size))
    server.requests.clear()

    assert len(client.query.get(Member).do()) == size
    assert len(server.requests) == requests


def test_a_model_runs_once_for_each_object_of_a_list_and_never_for_more_than_100():
    prompts = []

    def generate(prompt):
        prompts.append(prompt)
        return "Hello"

    with weaviate.Client(":memory:", generator=generate) as client:
        client.schema.create_class(DEFINITION)
        client.batch.import_objects([{"n": n, "name": "Ada"} for n in range(100)], "Member")
        query = client.query.get(Member).with_generate("Greet {name}")
        assert len(query.do()) == len(prompts) == 100

        store(client, "Member", [100])
        with pytest.raises(QueryValueError, match="would call a model for 101 or more objects.* with_limit"):
            query.do()
        assert len(prompts) == 100
