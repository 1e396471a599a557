"""Before a delete, a sample is read by uuid, because the list of objects can't prove a copy that was made from it."""

import re
from dataclasses import replace
from functools import partial
from uuid import UUID

import orjson
import pytest

import weaviate
from tests.support.migrations import OLD, WANTED
from tests.support.stand_ins import Clock, ScriptedLocalMode, ScriptedTransport, answer, connection_over
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException, WeaviateConnectionError
from weaviate.migration.checks.sample_check import SampleCheck
from weaviate.migration.objects.value_conversion import ObjectConverter
from weaviate.schema import Schema

FIRST = str(UUID(int=1))


class PoorList(ScriptedLocalMode):
    """A server whose list lacks a key of the objects, if the request contains `poor`. `near` has no such bug."""

    def __init__(self, poor, key="vector", counts=None):
        super().__init__()
        self.poor, self.key = poor, key
        self.events = {}
        """What happens before the first request whose target contains a text."""
        self.near = weaviate.Client(":memory:", transport=self.local)
        self.near.schema.create_class(OLD | {"multiTenancyConfig": {"enabled": bool(counts)}})
        if counts:
            self.near.schema.add_class_tenants("Article", [*counts])
        with self.near.batch as batch:
            for tenant, count in (counts or {None: 3}).items():
                for number in range(1, count + 1):
                    batch.add_data_object({"words": "1"}, "Article", UUID(int=number), [1.0], tenant)

    def script(self, request, send):
        for text in [text for text in self.events if text in request.target]:
            self.events.pop(text)()
        response = send(request)
        if request.method == "GET" and request.target.startswith("/v1/objects?") and self.poor in request.target + "&":
            page = orjson.loads(response.content)
            for item in page.get("objects") or ():
                item.pop(self.key, None)
                item["properties"].pop(self.key, None)
            return replace(response, content=orjson.dumps(page))
        return response

    def apply(self, **options):
        Schema(connection_over(self)).apply(WANTED, **options)

    def sampled(self):
        return sorted(each.target for each in self.requests if each.target.startswith("/v1/objects/Article/"))

    def first(self, tenant=None):
        item = self.near.data_object.get_by_id(FIRST, class_name="Article", with_vector=True, tenant=tenant)
        return item["properties"], item.get("vector")


@pytest.mark.parametrize("key", ["vector", "words"])
@pytest.mark.parametrize("alias", [True, False])
def test_what_the_list_leaves_out_stops_each_run_until_the_list_is_right(key, alias):
    server = PoorList("class=Article", key)

    for _ in range(2):
        with pytest.raises(MigrationError, match=f"(?s)Article is unchanged.*{FIRST}: its copy differs in {key}"):
            server.apply(alias=alias)
        assert server.first() == ({"words": "1"}, [1.0])
    server.poor = "never"
    server.apply(alias=alias)

    assert server.first() == ({"words": 1}, [1.0])


def test_a_poor_list_of_the_copy_stops_only_a_refill():
    server = PoorList("class=Article_v2&")

    with pytest.raises(MigrationError, match="Article is unchanged, because the server lists"):
        PoorList("class=Article_v2&").apply(alias=False)
    server.apply()

    assert server.first() == ({"words": 1}, [1.0])


def test_a_large_tenant_does_not_hide_a_small_one():
    server = PoorList("tenant=small", counts={"large": 100, "small": 1})

    with pytest.raises(MigrationError, match=f"{FIRST} of tenant small"):
        server.apply()


@pytest.mark.parametrize("alias", [True, False])
def test_the_sample_is_read_while_the_class_takes_writes(alias):
    server = PoorList("never")

    server.apply(alias=alias)

    requests = [f"{request.method} {request.target}" for request in server.requests]
    frozen = next(number for number, each in enumerate(requests) if each.startswith("PUT /v1/schema/Article/shards/"))
    assert any(each.startswith(f"GET /v1/objects/Article/{FIRST}") for each in requests[:frozen])
    assert not any(each.startswith(f"GET /v1/objects/Article_v2/{FIRST}") for each in requests[frozen:])


def test_each_run_reads_the_same_32_objects_and_not_the_first_ones():
    first, second = (PoorList("never", counts={"ada": 45}) for _ in range(2))

    first.apply(switch=False)
    second.apply(switch=False)

    assert len(first.sampled()) == 32
    assert first.sampled() == second.sampled()
    assert any(str(UUID(int=number)) in target for target in first.sampled() for number in range(33, 46))


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_sample_is_spread_over_the_tenants_whatever_their_names_are():
    server = PoorList("never", counts={f"user{number:02}": 2 for number in range(36)})

    server.apply(switch=False)

    tenants = {target.rpartition("tenant=")[2] for target in server.sampled()}
    assert len(server.sampled()) == len(tenants) == 32
    assert max(tenants) > "user31"


@pytest.mark.parametrize("name", ["Article", "Article_v2"])
@pytest.mark.parametrize("write", ["replace", "delete"])
def test_a_write_during_the_sample_is_no_difference(name, write):
    server = PoorList("never")
    writes = {
        "replace": lambda: server.near.data_object.replace({}, name, FIRST, [2.0]),
        "delete": lambda: server.near.data_object.delete(FIRST, name),
    }
    server.events[f"/v1/objects/Article/{FIRST}"] = writes[write]

    server.apply(switch=False)

    assert not server.events


def test_a_value_that_only_the_sample_shows_and_that_can_not_be_converted_stops_the_run():
    server = PoorList("class=Article", "words")
    server.near.data_object.replace({"words": "many"}, "Article", FIRST, vector=[])

    with pytest.raises(MigrationError, match=f"{FIRST}: .*many"):
        server.apply()


@pytest.mark.parametrize("status", [200, 400, 403, 404, 405, 422])
def test_a_read_by_uuid_that_is_refused_or_empty_does_not_stop_the_run(status):
    server = PoorList("never")
    server.answers["/v1/objects/Article/"] = answer(status)

    server.apply()

    assert server.first() == ({"words": 1}, [1.0])


def test_a_read_by_uuid_that_fails_stops_the_run():
    server = PoorList("never")
    server.answers["/v1/objects/Article/"] = answer(401)

    with pytest.raises(UnexpectedStatusCodeException):
        server.apply()

    assert server.first() == ({"words": "1"}, [1.0])


def test_an_object_that_is_too_large_for_the_link_is_left_out_of_the_sample():
    server, clock = PoorList("never"), Clock()

    def cut_after_a_minute():
        clock.sleep(60)
        error = WeaviateConnectionError("the connection was closed")
        error.received = 1000
        raise error

    server.events[f"/v1/objects/Article/{FIRST}"] = cut_after_a_minute

    Schema(connection_over(server, clock=clock)).apply(WANTED, switch=False)

    assert len(server.sampled()) == 3


def with_authors(server):
    """Let the first article refer to an author. Return the class that the articles migrate to."""
    by = {"name": "by", "dataType": ["Author"]}
    server.near.data_object.create({}, "Author", FIRST)
    server.near.schema.property.create("Article", by)
    server.near.data_object.reference.add(FIRST, "by", FIRST, "Article", "Author")
    return WANTED | {"properties": [*WANTED["properties"], by]}


def test_references_that_the_list_leaves_out_stop_the_run():
    server = PoorList("class=Article", "by")
    wanted = with_authors(server)

    with pytest.raises(MigrationError, match="its copy differs in by"):
        Schema(connection_over(server)).apply(wanted)


def test_a_reference_that_is_added_without_a_new_update_time_is_no_difference():
    server = PoorList("never")
    wanted, serve = with_authors(server), server.script

    def with_one_time(request, send):
        response = serve(request, send)
        return replace(response, content=re.sub(rb'(?<="lastUpdateTimeUnix":)\d+', b"1", response.content))

    server.script = with_one_time
    link = partial(server.near.data_object.reference.add, FIRST, "by", FIRST, "Article", "Author")
    server.events[f"/v1/objects/Article/{FIRST}"] = link

    Schema(connection_over(server)).apply(wanted, switch=False)

    assert not server.events


# The check alone, with the responses of replicas and of several pages.

LINK = {"by": [{"beacon": f"weaviate://localhost/Author/{FIRST}"}]}


def article(properties, time=1):
    return {"id": FIRST, "class": "Article", "lastUpdateTimeUnix": time, "properties": properties}


def differences(listed, responses, factor=1):
    """Return what the check finds for an object whose copy has no references, and the targets of its requests."""
    by = {"name": "by", "dataType": ["Author"]}
    definition = {"class": "Article", "properties": [by], "replicationConfig": {"factor": factor}}
    transport = ScriptedTransport([answer(200, body) for body in [*responses, article({})]])
    run, check = connection_over(transport).run, SampleCheck()
    check.note("ada", [FIRST], {FIRST: listed}, {FIRST: article({})})
    check.note("ada", [], {}, {})  # a later page
    originals = run(check.read_originals(definition))
    found = run(check.differences(originals, ObjectConverter(definition, definition, {}, {}), definition))
    return list(found.values()), [request.target for request in transport.requests]


@pytest.mark.parametrize(("factor", "expected"), [(1, ["its copy differs in by"]), (2, [])])
def test_replicas_may_differ_in_references_and_only_one_is_read(factor, expected):
    found, targets = differences(article({}), [article(LINK), {"objects": [article({})]}], factor)

    assert found == expected
    assert ("consistency_level=ONE" in targets[0]) == (factor > 1)


def test_references_that_the_first_comparison_has_let_go_are_no_difference():
    found, targets = differences(article(LINK), [article(LINK)])

    assert found == []
    assert [target.partition("?")[0] for target in targets] == [f"/v1/objects/Article/{FIRST}"] * 2


def test_another_version_is_not_compared():
    found, targets = differences(article({}), [article(LINK, time=2)])

    assert (found, len(targets)) == ([], 1)
