"""The dry run of a delete counts what the same call deletes, although servers stop counting at their limit plus one."""

from datetime import UTC, datetime
from uuid import uuid4

import httpx
import pytest

import weaviate
from tests.support.client_fixtures import own_server_client
from tests.support.definitions import prop
from tests.support.expiring_classes import NO_CLEAN_UP, typed
from tests.support.local_mode import IN_PROCESS

pytestmark = [
    pytest.mark.since("1.37"),
    pytest.mark.not_for(*IN_PROCESS, reason="a server inside the process takes no settings from the environment"),
]

LIMIT = 100
PROPERTIES = [prop("number", "int"), prop("title", "text"), prop("kind", "text", tokenization="field")]
ROWS = [
    {"number": number, "title": "Tides" if number % 5 else "Tides of the sea", "kind": "a" if number % 4 else "b"}
    for number in range(260)
]
TIDES = {"path": ["title"], "operator": "Equal", "valueText": "Tides"}
FROM_TEN = {"path": ["number"], "operator": "GreaterThanEqual", "valueInt": 10}


@pytest.fixture
def url(url_with):
    return url_with({"QUERY_MAXIMUM_RESULTS": str(LIMIT), **NO_CLEAN_UP})


client = own_server_client()


def create(client, *more, **settings):
    definition = {"class": f"Many{uuid4().hex}", "vectorizer": "none", "properties": [*PROPERTIES, *more], **settings}
    client.schema.create_class(definition)
    return typed(definition)


@pytest.fixture
def many(client):
    many = create(client, shardingConfig={"desiredCount": 2})
    client.batch.import_objects(ROWS, many.__collection__)
    return many


def counted_and_deleted(client, name, where, **options):
    preview = client.batch.delete_objects(name, where, dry_run=True, **options)["results"]
    return preview["matches"], client.batch.delete_objects(name, where, **options)["results"]["successful"]


@pytest.mark.parametrize(
    ("where", "exact", "matches"), [(FROM_TEN, None, 250), (TIDES, False, 260), (TIDES, True, 208)]
)
def test_a_filter_dict(client, many, where, exact, matches):
    assert counted_and_deleted(client, many.__collection__, where, exact=exact) == (matches, matches)


@pytest.mark.parametrize(
    ("condition", "matches"),
    [
        (lambda many: many.kind == "a", 195),
        (lambda many: ~(many.number < 10), 250),
        (lambda many: many.number <= LIMIT, LIMIT + 1),
    ],
    ids=["whole value", "negation", "one beyond the limit"],
)
def test_a_typed_filter(client, many, condition, matches):
    assert counted_and_deleted(client, many, condition(many)) == (matches, matches)


def test_only_the_objects_of_the_tenant_count(client):
    name = create(client, multiTenancyConfig={"enabled": True}).__collection__
    client.schema.add_class_tenants(name, ["anna", "ben"])
    client.batch.import_objects(ROWS, name, tenant="anna")
    client.batch.import_objects(ROWS[:150], name, tenant="ben")

    assert counted_and_deleted(client, name, FROM_TEN, tenant="ben") == (140, 140)


def test_expired_objects_count_because_the_delete_reaches_them(client):
    expiry = {"enabled": True, "deleteOn": "until", "filterExpiredObjects": True}
    many = create(client, prop("until", "date"), objectTtlConfig=expiry)
    rows = [row | {"until": datetime(2100 if row["number"] % 2 else 2001, 1, 1, tzinfo=UTC)} for row in ROWS]
    client.batch.import_objects(rows, many.__collection__)

    assert counted_and_deleted(client, many, many.number >= 10) == (250, 250)


class WithoutAggregates(httpx.HTTPTransport):
    """Answers a count with `status`."""

    def __init__(self, status):
        super().__init__()
        self.status = status

    def handle_request(self, request):
        is_count = request.url.path.endswith("/Aggregate") or b"Aggregate" in request.read()
        return httpx.Response(self.status) if is_count else super().handle_request(request)


@pytest.mark.only("1.41")
def test_a_key_that_may_not_count_is_told_that_the_number_is_too_low(url, many):
    with (
        weaviate.Client(url, transport=WithoutAggregates(403)) as restricted,
        pytest.warns(weaviate.warnings.WeaviateWarning, match="at least 101 objects"),
    ):
        preview = restricted.batch.delete_objects(many.__collection__, FROM_TEN, dry_run=True)

    assert preview["results"]["matches"] == LIMIT + 1


@pytest.mark.only("1.41")
def test_a_failed_count_is_no_answer(url, many):
    with (
        weaviate.Client(url, transport=WithoutAggregates(500)) as client,
        pytest.raises(weaviate.UnexpectedStatusCodeException, match="500"),
    ):
        client.batch.delete_objects(many.__collection__, FROM_TEN, dry_run=True)
