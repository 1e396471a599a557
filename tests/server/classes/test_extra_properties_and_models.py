"""What paid models get of the keys that users choose, and that `with_all_properties` repeats no paid call."""

from collections import Counter

import pytest

import weaviate
from tests.search import modules
from tests.server import text_model
from tests.server.classes.metadata_sets import Note
from tests.support.definitions import prop, uid
from tests.support.servers import NEWEST
from weaviate.classes import extra_properties, with_class_name, with_extra_properties

METADATA = {"owner": "ada", "size": 2**40}
"""Over GraphQL, the large int makes the client send a free query again."""

PAID_QUERIES = {
    "near text": (lambda query: query.with_near_text("sea").with_limit(2), {"embed": 1}),
    "distance": (lambda query: query.with_near_text("sea", distance=1.99), {"embed": 1}),
    "depth": (lambda query: query.with_hybrid("sea", depth=10), {"embed": 1}),
    "sort": (lambda query: query.with_near_text("sea").with_limit(2).with_sort(Note.text.desc()), {"embed": 1}),
    "reranker": (lambda query: query.with_hybrid("sea").with_rerank(Note.text, "sea"), {"embed": 1, "rerank": 2}),
    "single prompt": (lambda query: query.with_bm25("sea").with_generate("By {owner}"), {"generate": 2}),
    "grouped task": (lambda query: query.with_bm25("sea").with_generate(grouped_task="Sum up"), {"generate": 1}),
}


@pytest.fixture(scope="module")
def url(server, providers):
    with text_model.serving_model() as text_settings:
        settings = modules.environment(providers[0])
        enabled = f"{settings['ENABLE_MODULES']},{text_model.MODULE}"
        yield server(NEWEST, settings | text_settings | {"ENABLE_MODULES": enabled}).url


@pytest.fixture(scope="module")
def notes(url, providers):
    settings = {
        "multi2vec-bind": {"textFields": ["text"]},
        "generative-mistral": {"baseURL": providers[0]},
        "reranker-transformers": {},
    }
    properties = [prop("text", "text"), prop("size", "int")]
    with weaviate.Client(url) as client:
        client.schema.create_class(
            {"class": "Note", "vectorizer": "multi2vec-bind", "moduleConfig": settings, "properties": properties}
        )
        for text in "sea one", "sea two":
            client.data_object.create(with_extra_properties(Note(text=text), METADATA), Note)
    return Note


@pytest.fixture(params=["graphql", "search"])
def reader(request, url):
    with weaviate.Client(url, additional_config=weaviate.Config(query_api=request.param)) as client:
        yield client


@pytest.mark.parametrize(("with_clauses", "expected"), PAID_QUERIES.values(), ids=PAID_QUERIES)
def test_no_paid_call_is_repeated(reader, notes, providers, with_clauses, expected):
    _, calls = providers
    calls.clear()

    hits = with_clauses(reader.query.get(notes).with_all_properties()).do()

    assert Counter(calls) == expected
    assert [extra_properties(hit) for hit in hits] == [METADATA, METADATA]


def prompt_of(query):
    return query.with_bm25("sea").do()[0].additional.generate.grouped  # the stand-in answers with its prompt


@pytest.mark.parametrize("properties", [None, []])
def test_a_grouped_task_gets_only_the_declared_properties(reader, notes, properties):
    prompt = prompt_of(reader.query.get(notes).with_generate(None, "Sum up", properties))

    assert "sea one" in prompt
    assert "ada" not in prompt


def test_a_grouped_task_gets_no_key_that_a_workaround_selects(reader, notes):
    query = reader.query.get(notes).with_sort({"path": ["owner"], "order": "desc"}).with_limit(2)

    prompt = query.with_generate(None, "Sum up").do()[0].additional.generate.grouped

    assert "sea one" in prompt
    assert "ada" not in prompt


def test_a_grouped_task_gets_the_keys_that_the_query_selects_or_lists(reader, notes):
    query = reader.query.get(notes)

    assert '"owner":"ada"' in prompt_of(query.copy().with_generate(None, "Sum up").with_all_properties())
    assert '"owner":"ada"' in prompt_of(query.copy().with_all_properties().with_generate(None, "Sum up"))
    assert '"owner":"ada"' in prompt_of(query.copy().with_generate(None, "Sum up", ["owner"]))
    assert "ada" not in prompt_of(query.copy().with_generate(None, "Sum up", [notes.text]).with_all_properties())


@pytest.mark.parametrize(("listed", "last_word"), [({}, "north"), ({"properties": ["text"]}, "sea")])
def test_a_vectorizer_embeds_the_texts_of_the_keys_unless_it_lists_its_properties(url, listed, last_word):
    notes = with_class_name(Note, f"Embedded_{last_word}")
    vector = {"vectorizer": {text_model.MODULE: listed}, "vectorIndexType": "hnsw"}
    definition = {"class": notes.__collection__, "vectorConfig": {"main": vector}, "properties": [prop("text", "text")]}
    with weaviate.Client(url) as client:
        client.schema.create_class(definition)

        client.data_object.create(with_extra_properties(notes(uuid=uid(1), text="sea"), {"zone": "north"}), notes)

        stored = client.data_object.get_by_id(uid(1), class_name=notes.__collection__, with_vector=True)
    assert stored["vectors"]["main"] == text_model.vector_of(last_word)
