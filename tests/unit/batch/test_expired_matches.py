"""Which of its expired matches a delete or an update reaches.

tests/server/classes/test_expired_writes.py shows this on real servers. Here, local mode imitates them.
"""

from dataclasses import replace

import pytest

import weaviate
from tests.support.cluster import DELETION, Asked, error
from tests.support.definitions import prop, uid
from tests.support.expiring_classes import DAY
from tests.support.filtered_writes import all_of, negated, where
from tests.support.stand_ins import URL, Clock, ScriptedLocalMode
from weaviate.local.server_settings import Settings

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")

BY_UPDATE, BY_CREATION = "_lastUpdateTimeUnix", "_creationTimeUnix"
AT_SEA = where("text", "Equal", "sea")
FAR_AWAY = {"geoCoordinates": {"latitude": 9, "longitude": 9}, "distance": {"max": 1000}}
ON_DOUBTFUL_INDEXES = {
    "IsNull": where("text", "IsNull", False),
    "len": where("len(text)", "Equal", 3),
    "geo": negated({"path": ["place"], "operator": "WithinGeoRange", "valueGeoRange": FAR_AWAY}),
}


class Sessions(ScriptedLocalMode):
    """Local mode that `client` takes for a real server. In the tenant "a", 0 and 1 have expired, and 2 lives.

    The key of `client` may not send the kinds of request in `forbidden`.
    """

    def __init__(self, start, forbidden="", query_api="graphql"):
        clock = Clock(1_500_000_000)
        super().__init__(now=lambda: 1000 * clock(), settings=Settings(expiry_interval=DAY))
        self.forbidden = forbidden
        self.direct = weaviate.Client(URL, transport=self.local)
        self.direct.schema.create_class(
            {
                "class": "Session",
                "properties": [prop("n", "int"), prop("text", "text"), prop("place", "geoCoordinates")],
                "objectTtlConfig": {"enabled": True, "deleteOn": start, "defaultTtl": 90, "filterExpiredObjects": True},
                "multiTenancyConfig": {"enabled": True},
                "invertedIndexConfig": {"indexNullState": True, "indexPropertyLength": True},
            }
        )
        self.direct.schema.add_class_tenants("Session", ["a"])
        for number in range(3):
            session = {"n": number, "text": "sea", "place": {"latitude": 0, "longitude": 0}}
            self.direct.data_object.create(session, "Session", uid(number), tenant="a")
            clock.sleep(60)
        config = weaviate.Config(query_api=query_api, retry=None)
        self.client = weaviate.Client(URL, transport=self, additional_config=config)

    def script(self, request, send):
        asked = Asked.of(request)
        if asked.is_one_of(self.forbidden):
            return error(asked, 403, "forbidden action")
        response = send(request)
        return replace(response, headers={"content-type": response.headers.get("content-type", "")})

    def update(self, client=None, **selection):
        (client or self.client).batch.update_objects("Session", {"n": -1}, tenant="a", **selection)
        return self.changed()

    def delete(self, **selection):
        self.client.batch.delete_objects("Session", tenant="a", **selection)
        return self.changed()

    def changed(self):
        """Return the numbers of the sessions that are updated or gone."""
        stored = self.direct.data_object.get(class_name="Session", tenant="a")["objects"]
        return sorted({0, 1, 2} - {item["properties"]["n"] for item in stored})


SELECTIONS = {"filter": {"where": AT_SEA}, "exact": {"where": AT_SEA, "exact": True}, "all": {"all_objects": True}}
each_selection = pytest.mark.parametrize("selection", SELECTIONS.values(), ids=SELECTIONS)


@each_selection
def test_an_update_reaches_the_expired_matches_that_stay_expired(selection):
    assert Sessions(BY_CREATION).update(**selection) == [0, 1, 2]


@each_selection
def test_it_leaves_out_those_that_it_would_bring_back(selection, caplog):
    assert Sessions(BY_UPDATE).update(**selection) == [2]
    assert "Update of Session: left out 2 expired objects" in caplog.text


def test_only_matches_count_as_left_out(caplog):
    Sessions(BY_UPDATE).update(where=where("n", "GreaterThan", 0))

    assert "left out 1 expired object," in caplog.text


@pytest.mark.filterwarnings("ignore:Without the permissions to read the class")
@pytest.mark.parametrize("selection", [SELECTIONS["filter"], SELECTIONS["all"]], ids=["filter", "all"])
def test_it_leaves_them_out_if_the_key_may_not_read_how_they_expire(selection):
    sessions = Sessions(BY_UPDATE, forbidden="GET /schema.*", query_api="search")

    with pytest.warns(UserWarning, match="Session: this write does not reach 2 .* read_collections"):
        assert sessions.update(**selection) == [2]


@pytest.mark.filterwarnings("ignore:Without the permissions to read the class")
def test_such_a_key_needs_no_graphql_to_update_all_objects():
    sessions = Sessions(BY_CREATION, forbidden="GET /schema.*|POST /graphql")

    assert sessions.update(all_objects=True) == [0, 1, 2]


def test_an_update_leaves_them_out_if_the_key_may_not_list_them():
    sessions = Sessions(BY_CREATION, forbidden=DELETION)

    with pytest.warns(UserWarning, match="does not reach 1 .* delete_data"):
        assert sessions.update(where=where("n", "GreaterThan", 0)) == [2]


def test_an_update_of_all_objects_finds_them_without_that_permission():
    sessions = Sessions(BY_CREATION, forbidden=DELETION, query_api="search")

    assert sessions.update(all_objects=True) == [0, 1, 2]


@pytest.mark.parametrize("name", ON_DOUBTFUL_INDEXES)
def test_an_update_leaves_them_out_if_they_may_match_only_by_a_wrong_index(name):
    sessions, given = Sessions(BY_CREATION), all_of(AT_SEA, ON_DOUBTFUL_INDEXES[name])

    with pytest.warns(UserWarning, match="does not reach 2 .* use another filter"):
        assert sessions.update(where=given) == [2]


def test_local_mode_has_no_wrong_index_and_reaches_them():
    sessions = Sessions(BY_CREATION)

    assert sessions.update(sessions.direct, where=ON_DOUBTFUL_INDEXES["len"]) == [0, 1, 2]


@pytest.mark.parametrize("given", [AT_SEA, all_of(AT_SEA, ON_DOUBTFUL_INDEXES["len"])])
def test_a_delete_reaches_them_all(given):
    assert Sessions(BY_UPDATE).delete(where=given, exact=True) == [0, 1, 2]
