"""With `embed=`, a search by text answers as the same search with that text's vector does."""

import pytest

from tests.support.declared_models import OWN, vector_of
from tests.support.definitions import rows, rows_in
from weaviate import Embed
from weaviate.exceptions import QueryValueError

ANSWER = vector_of("answer to q4")


@pytest.fixture
def questions():
    return []


@pytest.fixture
def client(declare, chunk, model, questions):
    def embed_question(text):
        questions.append(text)
        return vector_of(f"answer to {text}")

    client = declare(Embed(model, "text", query=embed_question))
    client.batch.import_objects(
        [chunk(doc="xy"[number % 2], text=f"answer to q{number}") for number in range(30)], chunk
    )
    model.paid()
    return client


def texts(query):
    return [hit.text for hit in query.with_limit(5).do()]


def test_near_text_embeds_once_when_it_is_sent(client, chunk, model, questions):
    near = client.query.get(chunk).with_near_text("q4").with_where(chunk.doc == "x")
    near.build()
    assert questions == []

    assert texts(near) == texts(client.query.get(chunk).with_near_vector(ANSWER).with_where(chunk.doc == "x"))
    assert texts(client.query.get(chunk).with_near_text("q4", distance=0.01)) == ["answer to q4"]
    assert (questions, model.paid()) == (["q4", "q4"], [])


def test_a_hybrid_search_pays_only_if_it_needs_a_vector(client, chunk, questions):
    get = client.query.get
    expected = texts(get(chunk).with_hybrid("q4", vector=ANSWER))
    assert texts(get(chunk).with_hybrid("q4", alpha=0))[0] == "answer to q4"
    assert questions == []

    assert texts(get(chunk).with_hybrid("q4")) == expected
    assert questions == ["q4"]


@pytest.mark.since("1.30")
def test_the_requests_of_a_deep_search_share_one_embedding(client, chunk, questions):
    assert client.query.get(chunk).with_hybrid("q4", depth=20).count() == 20
    assert questions == ["q4"]


def test_strings_aggregates_and_raw_queries_are_embedded_too(client, class_name):
    plain = client.with_options(repairs=False).query.get(class_name, ["text"])
    count = client.query.aggregate(class_name).with_near_text({"concepts": ["q4"], "distance": 0.01}).with_meta_count()
    raw = f'{{ Get {{ {class_name}(nearText: {{concepts: ["q4"]}}, limit: 1) {{ text }} }} }}'

    assert rows(plain.with_near_text({"concepts": ["q4"]}).with_limit(1)) == [{"text": "answer to q4"}]
    assert rows(count) == [{"meta": {"count": 1}}]
    assert rows_in(client.query.raw(raw)) == [{"text": "answer to q4"}]


@pytest.mark.same_on_all_versions
@pytest.mark.parametrize(
    "content", [{"concepts": ["q1"], "moveTo": {"concepts": ["q2"], "force": 0.5}}, ["q1", "q2"], " "]
)
def test_what_a_vector_can_not_express_is_refused_before_paying(client, chunk, questions, content):
    with pytest.raises(QueryValueError):
        client.query.get(chunk).with_near_text(content).do()
    assert questions == []


class TestNamedVectors:
    @pytest.fixture
    def search(self, declare, class_name, model):
        declared = {"head": Embed(lambda texts: model([f"title: {it}" for it in texts]), "title")}
        client = declare(
            declared | {"body": Embed(model, "text")}, vectorConfig=dict.fromkeys([*declared, "body", "image"], OWN)
        )
        objects = [{"title": "Sea", "text": "waves"}, {"title": "Bread", "text": "flour"}]
        client.batch.import_objects(objects, class_name, vector={"image": [vector_of("pier"), vector_of("loaf")]})
        model.paid()
        return lambda: client.query.get(class_name, ["title"]).with_limit(1)

    def test_the_target_chooses_the_function(self, search, model):
        assert rows(search().with_near_text("Bread", target="head", distance=0.01)) == [{"title": "Bread"}]
        assert rows(search().with_hybrid("waves", alpha=1, target="body")) == [{"title": "Sea"}]
        assert model.paid() == ["title: Bread", "waves"]

    @pytest.mark.since("1.30")
    def test_several_targets_are_each_embedded(self, search, model):
        assert rows(search().with_near_text("waves", target=["head", "body"], combine="minimum")) == [{"title": "Sea"}]
        assert sorted(model.paid()) == ["title: waves", "waves"]

    @pytest.mark.since("1.30")
    def test_the_advice_for_unclear_targets_works(self, search, model):
        with pytest.raises(QueryValueError, match=r"pass one of \['body', 'head', 'image'\] as target="):
            search().with_near_text("waves").do()
        with pytest.raises(QueryValueError, match="pass vectors to with_near_vectors"):
            search().with_near_text("waves", target=["body", "image"]).do()
        with pytest.raises(QueryValueError, match="pass one of them as target="):
            search().with_hybrid("waves", target=["head", "body"]).do()
        assert model.paid() == []

        assert rows(search().with_near_text("waves", target="body")) == [{"title": "Sea"}]
        assert rows(search().with_near_vectors({"body": vector_of("waves"), "image": vector_of("pier")})) == [
            {"title": "Sea"}
        ]
