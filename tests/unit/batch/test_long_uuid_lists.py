"""Behind a proxy that refuses large requests, a write whose filter lists uuids does what it does without one."""

import json

import pytest

from tests.support.definitions import stored, typed
from tests.support.filtered_writes import joined
from tests.support.server_versions import VersionStandIn
from tests.support.stand_ins import DisguisedLocalMode, answer, disguised
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.local.server_settings import Settings
from weaviate.util import generate_uuid5

UUIDS = sorted(generate_uuid5(number) for number in range(90))
BASEL = {"latitude": 47.5, "longitude": 7.5}
LARGE_REPLY = {"code": "resource_exhausted", "message": "trying to send message larger than max (9 vs. 8)"}


class Proxy(DisguisedLocalMode):
    most_bytes = None
    refusal = answer(413, b"413 Request Entity Too Large")
    refused = 0

    def script(self, request, send):
        if self.most_bytes and len(request.content or b"") > self.most_bytes:
            self.refused += 1
            return self.refusal
        return disguised(VersionStandIn("1.39.0").answer(request, send))  # it gets uuids in place of an area


def depots(proxy, **settings):
    """Return a client of 90 depots. Every third is in Basel, and each of the others has the first as its parent."""
    client = proxy.client(**settings)
    properties = typed(number="int", site="geoCoordinates", kind="text", note="text", parent="Depot")
    client.schema.create_class(
        {"class": "Depot", "properties": properties, "invertedIndexConfig": {"indexNullState": True}}
    )
    rows = [
        {"id": uuid, "number": number, "kind": "cold store"}
        | ({"parent": [UUIDS[0]]} if number % 3 else {"site": BASEL})
        for number, uuid in enumerate(UUIDS)
    ]
    client.batch.import_objects(rows, "Depot")
    proxy.most_bytes = 2500
    return client


def among(uuids, operator="ContainsAny"):
    return {"path": ["id"], "operator": operator, "valueText": uuids}


IN_BASEL = {
    "path": ["site"],
    "operator": "WithinGeoRange",
    "valueGeoRange": {"geoCoordinates": BASEL, "distance": {"max": 1000}},
}
LAST_FIVE = {"path": ["number"], "operator": "GreaterThanEqual", "valueInt": 85}
NO_NOTE = {"path": ["note"], "operator": "IsNull", "valueBoolean": True}
CHILDREN = {"path": ["parent", "Depot", "number"], "operator": "Equal", "valueInt": 0}
CHILDREN_BY_UUID = among([UUIDS[0]]) | {"path": ["parent", "Depot", "id"]}
SOME_NUMBERS = {"path": ["number"], "operator": "ContainsAny", "valueInt": [0, 89]}
FILTERS = {
    "an area": (IN_BASEL, {*UUIDS[::3]}),
    "outside an area": (joined("Not", IN_BASEL), {*UUIDS} - {*UUIDS[::3]}),
    "an area or a range": (joined("Or", IN_BASEL, LAST_FIVE), {*UUIDS[::3], *UUIDS[85:]}),
    "an area and a null": (joined("And", IN_BASEL, NO_NOTE), {*UUIDS[::3]}),
    "a list": (among(UUIDS[:80]), {*UUIDS[:80]}),
    "a list of strings": ({"path": ["id"], "operator": "ContainsAny", "valueString": UUIDS[:80]}, {*UUIDS[:80]}),
    "a list or some numbers": (joined("Or", among(UUIDS[:80]), SOME_NUMBERS), {*UUIDS[:80], UUIDS[89]}),
    "a list or the children of a list": (joined("Or", among(UUIDS[:70]), CHILDREN_BY_UUID), {*UUIDS} - {*UUIDS[72::3]}),
    "lists that overlap": (joined("Or", among(UUIDS[:50]), among(UUIDS[30:80])), {*UUIDS[:80]}),
    "two exclusions": (
        joined("And", among(UUIDS[:30], "ContainsNone"), among(UUIDS[60:], "ContainsNone")),
        {*UUIDS[30:60]},
    ),
    "a parent and its children": (joined("Or", among(UUIDS[:70]), CHILDREN), {*UUIDS} - {*UUIDS[72::3]}),
}


@pytest.mark.parametrize("query_api", ["graphql", "search"])
@pytest.mark.parametrize("name", FILTERS)
def test_a_delete_reaches_and_reports_each_match_once(name, query_api):
    where, matches = FILTERS[name]
    proxy = Proxy()
    with depots(proxy, query_api=query_api) as client:
        preview = client.batch.delete_objects("Depot", where, dry_run=True)
        deletion = client.batch.delete_objects("Depot", where, output="verbose")

        assert proxy.refused
        assert stored(client, "Depot").keys() == {*UUIDS} - matches
    results = deletion["results"]
    assert preview["results"]["matches"] == results["matches"] == results["successful"] == len(matches)
    assert sorted(item["id"] for item in results["objects"]) == sorted(matches)
    assert preview["match"] == deletion["match"]
    assert deletion["match"]["where"]["operator"] == where["operator"]


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("output", ["minimal", "verbose"])
def test_the_parts_of_a_delete_give_the_response_of_one_request(output):
    def response(most_bytes):
        proxy = Proxy()
        with depots(proxy, query_api="graphql") as client:
            proxy.most_bytes = most_bytes
            deletion = client.batch.delete_objects("Depot", among(UUIDS), output=output)
        if output == "verbose":
            deletion["results"]["objects"].sort(key=lambda item: item["id"])
        return deletion["match"]["class"], deletion["output"], deletion["results"]

    assert response(most_bytes=2500) == response(most_bytes=None)


def test_a_failure_in_an_early_part_is_counted():
    class OneFailure(Proxy):
        has_failed = False

        def script(self, request, send):
            response = super().script(request, send)
            if self.has_failed or b'"dryRun":false' not in (request.content or b"") or response.status_code != 200:
                return response
            self.has_failed = True
            body = json.loads(response.content)
            failure = {"id": UUIDS[0], "status": "FAILED", "errors": {"error": [{"message": "disk error"}]}}
            body["results"] |= {"failed": 1, "successful": body["results"]["successful"] - 1, "objects": [failure]}
            return answer(200, body, **response.headers)

    with depots(OneFailure(), query_api="graphql") as client:
        results = client.batch.delete_objects("Depot", among(UUIDS))["results"]

    assert (results["matches"], results["successful"], results["failed"]) == (90, 89, 1)
    assert [item["id"] for item in results["objects"]] == [UUIDS[0]]


@pytest.mark.parametrize("name", FILTERS)
def test_an_update_reaches_each_match_once(name):
    where, matches = FILTERS[name]
    proxy = Proxy()
    with depots(proxy) as client:
        result = client.batch.update_objects("Depot", {"note": "seen"}, where=where)

        assert proxy.refused
        assert {uuid for uuid, values in stored(client, "Depot").items() if "note" in values} == matches
    assert result.updated == len(matches)


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_delete_by_whole_values_is_split_too():
    with depots(Proxy()) as client:
        where = {"path": ["kind"], "operator": "Equal", "valueText": "cold store"}

        assert client.batch.delete_objects("Depot", where, exact=True)["results"]["successful"] == 90


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_lookup_of_a_workaround_joins_the_rows_of_all_its_parts():
    """Old servers can match a former location, so the client reads the places of all matches by their uuids."""
    proxy = Proxy(answers={"/v1/meta": disguised(answer(200, {"version": "1.24.26"}))})
    with depots(proxy) as client:
        proxy.most_bytes = 1000

        client.batch.delete_objects("Depot", IN_BASEL)

        assert stored(client, "Depot").keys() == {*UUIDS} - {*UUIDS[::3]}


def test_an_import_still_looks_up_its_rows_in_bulk():
    proxy = Proxy()
    with depots(proxy, query_api="graphql") as client:
        proxy.requests.clear()
        result = client.batch.import_objects([{"id": uuid} for uuid in UUIDS], "Depot", if_exists="skip")

    assert result.skipped == 90
    assert proxy.refused == 3  # for all, a half and a quarter, but not again for the other parts
    assert sum(request.method == "HEAD" for request in proxy.requests) < 5


def test_all_parts_together_keep_the_limit_of_the_server():
    class LowLimit(Proxy):
        def script(self, request, send):
            response = super().script(request, send)
            if request.method != "DELETE" or response.status_code != 200:
                return response
            body = json.loads(response.content)
            body["results"]["limit"] = 50
            return answer(200, body, **response.headers)

    with depots(LowLimit(), query_api="graphql") as client:
        results = client.batch.delete_objects("Depot", among(UUIDS), all=False)["results"]

        assert (results["matches"], results["successful"], results["failed"]) == (90, 50, 0)
        assert len(stored(client, "Depot")) == 40


def test_a_dry_run_counts_all_matches_although_the_server_stops_counting_in_each_part():
    with depots(Proxy(settings=Settings(maximum_results=20)), query_api="graphql") as client:
        preview = client.batch.delete_objects("Depot", among(UUIDS), dry_run=True)

    assert preview["results"]["matches"] == 90


def test_an_object_that_stops_matching_before_its_part_is_spared():
    class OtherWriter(Proxy):
        def script(self, request, send):
            response = super().script(request, send)
            if request.method == "DELETE" and b'"dryRun":false' in response.content:
                client.data_object.update({"number": 0}, "Depot", UUIDS[-1])
            return response

    with depots(OtherWriter(), query_api="graphql") as client:
        client.batch.delete_objects("Depot", joined("And", among(UUIDS), LAST_FIVE))

        assert stored(client, "Depot").keys() == {*UUIDS[:85], UUIDS[-1]}


def test_a_filter_that_is_too_large_without_its_uuids_raises_and_deletes_nothing():
    numbers = {"path": ["number"], "operator": "ContainsAny", "valueInt": list(range(1000))}
    with depots(Proxy(), query_api="graphql") as client:
        with pytest.raises(UnexpectedStatusCodeException, match="413"):
            client.batch.delete_objects("Depot", joined("And", numbers, among(UUIDS)))

        assert len(stored(client, "Depot")) == 90


@pytest.mark.parametrize("refusal", [answer(400, b"Bad Request"), answer(413, LARGE_REPLY)])
def test_another_refusal_is_not_repeated_in_parts(refusal):
    proxy = Proxy()
    proxy.refusal = refusal
    with depots(proxy, query_api="graphql") as client, pytest.raises(UnexpectedStatusCodeException):
        client.batch.delete_objects("Depot", among(UUIDS))

    assert proxy.refused == 1
