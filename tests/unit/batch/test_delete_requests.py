"""A delete goes on past the server's limit, spares what is being written, and sends few requests."""

import json
from datetime import UTC, date, datetime

import httpx
import pytest

import weaviate
from tests.support.definitions import prop, stored, uid
from tests.support.expiring_classes import definition, typed
from tests.support.filtered_writes import Notes, where
from tests.support.stand_ins import DisguisedLocalMode, answer, client_of
from weaviate.local.server_settings import Settings

ALL = where("n", "GreaterThanEqual", 0)
POST = {
    "class": "Post",
    "properties": [prop("n", "int"), prop("archived", "boolean"), prop("tags", "text[]"), prop("until", "date")],
}
Post = typed(POST)


# The server's limit


@pytest.mark.parametrize("given", [ALL, where("n", "NotEqual", 9)], ids=["a range", "a negation"])
def test_a_delete_goes_on_past_the_limit_and_returns_the_totals(given):
    notes = Notes(["sea"] * 8, settings=Settings(maximum_results=3))

    assert notes.delete(given, output="verbose") == [*range(8)]

    results = notes.result["results"]
    assert (results["matches"], results["successful"], len(results["objects"])) == (8, 8, 8)


def test_all_false_deletes_one_portion():
    notes = Notes(["sea"] * 8, settings=Settings(maximum_results=3))

    assert len(notes.delete(ALL, all=False)) == 3


def test_a_delete_goes_on_although_an_object_of_its_first_portion_has_stopped_matching():
    notes = Notes(["sea"] * 8, settings=Settings(maximum_results=3))
    notes.before_delete_of("NotEqual", lambda: notes.direct.data_object.update({"n": 9}, "Note", uid(0), tenant="a"))

    notes.delete(where("n", "NotEqual", 9))

    assert [*stored(notes.direct, "Note", tenant="a")] == [uid(0)]


@pytest.mark.parametrize(("repairs", "deletes"), [(True, 3), (False, 1)])
def test_a_delete_ends_although_a_mock_always_leaves_matches(repairs, deletes):
    results = {"failed": 0, "limit": 10_000, "matches": 15_000, "successful": 10_000}
    config = weaviate.Config(repairs=repairs, retry=None)
    mocked = httpx.Response(200, json={"results": results})
    client, server = client_of(mocked, definition=httpx.Response(404), additional_config=config)

    client.batch.delete_objects("Note", ALL)

    assert [request.method for request in server.requests].count("DELETE") == deletes


# Objects that are being written


class HalfWrittenNote(Notes):
    """The note 7 is stored without its indexes, so it matches a negation. The first real delete finds it complete."""

    def __init__(self):
        super().__init__(["sea"] * 2)
        self.sent = []

    def script(self, request, send):
        response = super().script(request, send)
        if request.method != "DELETE":
            return response
        body = response.json()
        if not body["dryRun"]:
            self.sent.append(json.loads(request.content)["match"]["where"])
        elif not self.sent:
            body["results"]["matches"] += 1
            body["results"]["objects"].append({"id": uid(7), "status": "DRYRUN"})
        return answer(200, body)


def test_a_negation_is_narrowed_to_the_objects_whose_uuid_is_indexed():
    notes = HalfWrittenNote()

    assert notes.delete(where("n", "NotEqual", 1)) == [0]

    (sent,) = notes.sent
    assert sent["operator"] == "And"
    assert uid(7) not in sent["operands"][-1]["valueTextArray"]


# Typed classes


@pytest.mark.parametrize("property_", [Post.archived, Post.tags], ids=["boolean", "list"])
def test_python_s_and_does_not_drop_a_property_in_silence(property_):
    with pytest.raises(TypeError, match="is not a filter"):
        _ = property_ and (Post.n > 30)


def test_python_s_or_still_chooses_a_sort_key():
    chosen = {"n": Post.n}

    assert (chosen.get("n") or Post.until) is Post.n
    assert (chosen.get("other") or Post.until) is Post.until


def test_an_expiry_that_the_server_would_take_for_the_past_is_refused():
    memory = typed(definition())

    with pytest.raises(ValueError, match=r"until is 9999-12-31.* never expires, give None"):
        memory(until=datetime(9999, 12, 31, tzinfo=UTC))
    assert Post(until=datetime(9999, 12, 31, tzinfo=UTC)).until.year == 9999


# Requests


@pytest.fixture
def server():
    server = DisguisedLocalMode()
    client = server.client()
    client.schema.create_class(POST)
    client.batch.import_objects([{"n": n, "until": date(2020 + n, 1, 1)} for n in range(4)], Post)
    return server


def requests_of(server, call):
    server.requests.clear()
    call()
    return len(server.requests)


@pytest.mark.parametrize(("given", "more"), [(Post.n < 3, 0), (Post.until < date(2023, 1, 1), 1), (Post.n != 3, 2)])
def test_a_small_delete_pays_only_for_a_date_or_a_negation(server, given, more):
    client = server.client()
    client.batch.delete_objects(Post, Post.n == 9)  # which also asks for the server's limit

    assert requests_of(server, lambda: client.batch.delete_objects(Post, Post.n == 0)) == 2  # the class, and the delete
    assert requests_of(server, lambda: client.batch.delete_objects(Post, given)) == 2 + more


@pytest.mark.parametrize(("api", "first"), [("graphql", 2), ("search", 3)])  # an empty search also reads the class
def test_reads_by_a_range_of_dates_share_their_lookups(server, api, first):
    client = server.client(query_api=api)

    def count():
        return client.query.get(Post).with_where(Post.until < date(2023, 1, 1)).count()

    assert [requests_of(server, count) for _ in range(3)] == [first, 1, 1]


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_a_delete_by_uuid_asks_only_without_a_class_name(server):
    data = server.client().data_object
    for name in "Author", "Topic":
        data.create({"n": 1}, name, uid(len(name)))

    assert requests_of(server, lambda: data.delete(uid(6), "Author")) == 1
    assert requests_of(server, lambda: data.delete(uid(5))) == 5  # the schema, each of three classes, and the delete


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_a_delete_without_a_class_name_is_refused_if_the_client_may_not_check_it(server):
    client = server.client()
    client.data_object.create({"n": 1}, "Author", uid(1))
    server.answers["/v1/schema"] = answer(403, {"error": [{"message": "forbidden"}]})

    with pytest.raises(ValueError, match=r"may not check .* pass class_name"):
        client.data_object.delete(uid(1))

    assert client.data_object.exists(uid(1), "Author")
