"""Named vectors beside a compressed unnamed one. On Weaviate 1.39, the update that adds them usually stops halfway."""

import httpx2
import pytest

import weaviate
from tests.server.migration.recall import COUNT, UNNAMED, DrawnVectors
from tests.support.client_fixtures import own_server_client
from tests.support.definitions import prop
from tests.support.indexes import assert_searchable
from tests.support.servers import NEWEST, since, wait_until_writable

SETTINGS = {"pq": {"centroids": 16, "segments": 128}, "rq": {"rescoreLimit": 30}, "sq": {"trainingLimit": 500}}
DISTANCE = {"distance": "l2-squared"}
NAMED = {"vectorConfig": {"meaning": {"vectorizer": {"none": {}}, "vectorIndexConfig": DISTANCE}}}
DRAWN = DrawnVectors(seed=1)
NEEDS_COPY = {"invertedIndexConfig": {"indexNullState": True}}
REFILL = {"alias": False, "accept": ["writers"]}
BOTH_VERSIONS = pytest.mark.parametrize("version", since("1.38"))
COMPRESSIONS = pytest.mark.parametrize("compression", SETTINGS)


@pytest.fixture
def url(server, version):
    return server(version, {"CLUSTER_HOSTNAME": "compression"}).url


client = own_server_client()


def note(compression):
    index = DISTANCE | {compression: {"enabled": True, **SETTINGS[compression]}}
    return {"class": "Note", "vectorizer": "none", "vectorIndexConfig": index, "properties": [prop("n", "int")]}


def store_notes(client):
    wait_until_writable(client, "Note")
    DRAWN.store(client, "Note", [UNNAMED, "meaning"])


def check_notes(client, compression):
    settings = client.schema.get("Note")["vectorIndexConfig"][compression]
    assert settings.items() >= {"enabled": True, **SETTINGS[compression]}.items()
    assert len(list(client.data_object.iterate("Note"))) == COUNT
    wait_until_writable(client, "Note")  # until then, the compression may be incomplete
    assert DRAWN.recall(client, "Note", UNNAMED) >= 0.9
    assert DRAWN.recall(client, "Note", "meaning") >= 0.9


@BOTH_VERSIONS
@COMPRESSIONS
def test_a_named_vector_is_added_in_place(client, compression):
    client.schema.ensure(note(compression))

    client.schema.apply(note(compression) | NAMED)

    store_notes(client)
    if compression == "rq":  # it has waited for the values
        client.schema.apply(note(compression) | NAMED)
    check_notes(client, compression)


@BOTH_VERSIONS
@COMPRESSIONS
@pytest.mark.parametrize("options", [REFILL, {"alias": True}], ids=["refill", "alias"])
def test_the_class_is_created_trained_and_migrated(client, compression, options):
    definition = note(compression) | NAMED
    client.schema.ensure(definition)
    store_notes(client)
    client.schema.apply(definition | {"description": "Any update starts the training"})
    wait_until_writable(client, "Note")

    client.schema.apply(definition | NEEDS_COPY, **options)

    check_notes(client, compression)


class InterruptedUpdate(httpx2.HTTPTransport):
    """Presses Ctrl-C after a number of updates of a class, or after an earlier one that the server has applied.

    The bug is a race in the server, so a run may need fewer updates.
    """

    def __init__(self, name, updates):
        super().__init__()
        self.path, self.updates_left = f"/v1/schema/{name}", updates

    def handle_request(self, request):
        response = super().handle_request(request)
        if (request.method, request.url.path) == ("PUT", self.path) and self.updates_left:
            self.updates_left = 0 if response.is_success else self.updates_left - 1
            if self.updates_left == 0:
                response.close()
                raise KeyboardInterrupt
        return response


@pytest.mark.parametrize("version", [NEWEST])
@pytest.mark.parametrize("name", ["Note_v2", "Note"])
@pytest.mark.parametrize(("compression", "updates"), [("rq", 1), ("sq", 1), ("sq", 3)])
def test_an_interrupted_migration_finishes_the_updates(client, url, name, compression, updates):
    definition = note(compression) | NAMED
    client.schema.ensure(definition)
    store_notes(client)
    options = REFILL if name == "Note" else {"alias": True}
    with weaviate.Client(url, transport=InterruptedUpdate(name, updates)) as first, pytest.raises(KeyboardInterrupt):
        first.schema.apply(definition | NEEDS_COPY, **options)

    client.schema.apply(definition | NEEDS_COPY, **options)

    check_notes(client, compression)
    assert_searchable(client, "Note")
