"""A workaround sends its extra requests to the servers that have its bug, and the others get the plain requests."""

import httpx
import pytest

import weaviate
from tests.search.modules import embedding
from tests.support.definitions import ONE, prop
from tests.support.providers import serving_provider
from tests.support.servers import NEWEST, since
from tests.support.stand_ins import answer
from weaviate._core import server_faults as faults
from weaviate._core.arguments import release_numbers

MODULE = "text2vec-ollama"
OWN = [1.0, 2.0, 3.0, 4.0]


class Recorder(httpx.HTTPTransport):
    def __init__(self):
        super().__init__()
        self.requests = []

    def handle_request(self, request):
        self.requests.append((request.method, request.url.path))
        return super().handle_request(request)


def count_by_a_negation(client):
    where = {"path": ["views"], "operator": "NotEqual", "valueInt": 9}
    client.query.aggregate("Note").with_where(where).with_meta_count().do()


def replace_without_a_vector(client):
    client.data_object.replace({"title": "tides", "note": "secret"}, "Note", ONE, {"head": OWN, "own": []})


def update_a_number(client):
    client.data_object.update({"views": 1}, "Note", ONE)


def update_a_number_in_bulk(client):
    client.batch.update_objects("Note", [{"id": ONE, "views": 1}])


def update_another_text(client):
    client.data_object.update({"note": "public"}, "Note", ONE)


def update_another_text_in_bulk(client):
    client.batch.update_objects("Note", [{"id": ONE, "note": "public"}])


@pytest.fixture
def provider_url():
    with serving_provider(lambda _: answer(200, {"embeddings": [embedding("tides")]})) as url:
        yield url


def store_note(client, provider_url, tenant):
    head = {"vectorizer": {MODULE: {"apiEndpoint": provider_url, "properties": ["title"]}}, "vectorIndexType": "hnsw"}
    client.schema.delete_class("Note")
    client.schema.create_class(
        {
            "class": "Note",
            "properties": [prop("title", "text"), prop("note", "text"), prop("views", "int")],
            "vectorConfig": {"head": head, "own": {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}},
            "multiTenancyConfig": {"enabled": bool(tenant), "autoTenantCreation": bool(tenant)},
        }
    )
    row = {"id": ONE, "title": "tides", "note": "secret", "views": 0, "vectors.head": OWN, "vectors.own": OWN}
    client.batch.import_objects([row], "Note", tenant=tenant)


@pytest.mark.parametrize("version", since("1.39", usually=["1.39", NEWEST]))
@pytest.mark.parametrize(
    ("fault", "call", "tenant", "plain"),
    [
        (faults.NEGATED_COUNT, count_by_a_negation, None, ["POST"]),
        (faults.DEAD_NAMED_VECTOR, replace_without_a_vector, None, ["PUT"]),
        (faults.TENANT_PATCH_EMBEDS, update_a_number, "anna", ["PATCH"]),
        (faults.TENANT_PATCH_EMBEDS, update_a_number_in_bulk, "anna", ["POST", "PATCH"]),  # it compares first
        (faults.WRONG_SOURCES_COMPARED, update_another_text, None, ["PATCH"]),
        (faults.WRONG_SOURCES_COMPARED, update_another_text_in_bulk, None, ["POST", "PATCH"]),
    ],
    ids=["count", "replace", "tenant", "tenant in bulk", "named vector", "named vector in bulk"],
)
def test_only_a_server_with_the_bug_gets_more_than_the_plain_requests(
    server, version, provider_url, fault, call, tenant, plain
):
    url = server(version, {"ENABLE_MODULES": MODULE}).url
    recorder = Recorder()
    with weaviate.Client(url) as other, weaviate.Client(url, transport=recorder) as client:
        has_fault = fault.is_in(release_numbers(other.get_meta()["version"]))
        store_note(other, provider_url, tenant)
        recorder.requests.clear()

        call(client.with_options(tenant=tenant))

    sent = [method for method, path in recorder.requests if path != "/v1/schema/Note"]  # other rules read the class
    if has_fault:
        assert len(sent) > len(plain)
    else:
        assert sent == plain
