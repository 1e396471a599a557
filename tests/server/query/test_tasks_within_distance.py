"""The model of a grouped task reads only the objects that the search returns. The stand-in repeats its prompt."""

import pytest

import weaviate
from tests.search import modules
from tests.support.back_ends import NO_GRAPHQL
from tests.support.definitions import rows, typed, uid
from tests.support.servers import NEWEST

pytestmark = pytest.mark.parametrize(("version", "env"), [("1.37", {}), ("1.39", {}), (NEWEST, NO_GRAPHQL)])

VECTORS = {"first": [1, 0], "second": [1, 0.1], "third": [1, 0.2], "faraway": [0, 1]}


@pytest.fixture
def sources(server, providers, version, env):
    """A client whose class has two vectors. The uuids descend in the order of the ranking."""
    url, _ = providers
    own = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}
    definition = {"class": "Source", "properties": typed(text="text"), "vectorConfig": {"a": own, "b": own}}
    with weaviate.Client(server(version, modules.environment(url) | env).url) as client:
        client.schema.create_class(definition | {"moduleConfig": {"generative-mistral": {"baseURL": url}}})
        for number, (text, vector) in enumerate(VECTORS.items()):
            client.data_object.create({"text": text}, "Source", uid(9 - number), vector={"a": vector, "b": vector})
        yield client
        client.schema.delete_class("Source")


def texts_read(client, limit, **targets):
    """Return the texts in the prompt of a task, in their order."""
    search = client.query.get("Source", "text").with_near_vector([1, 0], distance=0.2, **targets).with_limit(limit)
    first, *_ = rows(search.with_generate(grouped_task="Sum up"))
    prompt = first["_additional"]["generate"]["groupedResult"]
    return sorted((text for text in VECTORS if text in prompt), key=prompt.index)


def test_a_task_reads_the_results_within_its_distance_in_their_order(sources):
    assert texts_read(sources.with_options(repairs=False), 5, target="a") == [*VECTORS]
    assert texts_read(sources, 5, target="a") == texts_read(sources, 3, target="a") == ["first", "second", "third"]


def test_with_several_vectors_the_server_applies_the_distance_first(sources):
    assert texts_read(sources, 5, target=["a", "b"], combine="average") == ["first", "second", "third"]
    assert texts_read(sources, 5, target=["a", "b"], combine="minimum") == ["first", "second", "third"]
