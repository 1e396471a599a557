"""The argument `embed=`: which declarations are refused, which classes they reach, and what they cost."""

import math

import pytest

import weaviate
from tests.support.declared_models import OWN, Model, assert_vectors_fit, chunk_class, stored_vectors, vector_of
from tests.support.definitions import ONE, rows, typed
from tests.support.stand_ins import URL, ScriptedLocalMode
from tests.support.tools import generated_module, run_python
from weaviate import Config, Embed
from weaviate.classes import with_class_name
from weaviate.exceptions import BatchError, QueryValueError

MODEL = Model()
PAIR = chunk_class(vectorConfig={"head": OWN, "body": OWN})


async def awaited(texts):
    return MODEL(texts)


def create(client, name="Chunk"):
    client.data_object.create({"title": "Sea", "text": "tides"}, name)


def add_in_block(client):
    with client.batch as batch:
        batch.add_data_object({"title": "Sea", "text": "tides"}, "Chunk")


def load(client):
    client.batch.import_objects([{"title": "Sea", "text": "tides"}], "Chunk")


def upsert(client):
    client.batch.update_objects("Chunk", [{"id": ONE, "title": "Sea", "text": "tides"}], upsert=True)


@pytest.fixture(scope="module")
def library(tmp_path_factory):
    chunk = chunk_class() | {"properties": typed(title="text", text="text", firstLine="text")}
    return generated_module(tmp_path_factory.mktemp("models") / "model_library.py", {"classes": [chunk]})


@pytest.mark.parametrize(
    ("embed", "error", "message"),
    [
        (Embed(MODEL, "text"), TypeError, "embed must be a dict"),
        ({"Chunk": MODEL}, TypeError, "embed must have values such as Embed"),
        ({"Chunk": Embed(MODEL, lambda row: row["text"])}, TypeError, "a property or a list of properties"),
        ({"Chunk": Embed(awaited, "text")}, TypeError, "use AsyncClient"),
        ({"Chunk": Embed(MODEL, "text"), "chunk": Embed(MODEL, "title")}, ValueError, "two entries for Chunk"),
    ],
)
def test_the_constructor_refuses_what_is_no_declaration(embed, error, message):
    with pytest.raises(error, match=message):
        weaviate.Client(":memory:", embed=embed)


@pytest.mark.parametrize("write", [create, add_in_block, load, upsert])
@pytest.mark.parametrize(
    ("definition", "wrong", "message", "right"),
    [
        (chunk_class(), "txet", "no such property, did you mean 'text'", "text"),
        (chunk_class(), "position", "has the type int: name only texts", "text"),
        (PAIR, {"bdoy": "text"}, "lacks the vector bdoy", {"body": "text"}),
        (PAIR, "text", "pass a dict with an Embed for each name", {"body": "text"}),
        (chunk_class(vectorConfig={"body": OWN}), {"": "title", "body": "text"}, "Chunk lacks the ", {"body": "text"}),
        (chunk_class(vectorizer="text2vec-openai"), "text", "text2vec-openai computes .* leave it out of embed", {}),
    ],
)
def test_a_declaration_that_does_not_fit_its_class_stores_nothing(write, definition, wrong, message, right):
    server, model = ScriptedLocalMode(vectorizer=Model()), Model()

    def connect(text):
        embed = Embed(model, text) if isinstance(text, str) else {name: Embed(model, it) for name, it in text.items()}
        return weaviate.Client(URL, transport=server, embed={"Chunk": embed})

    client = connect(wrong)
    client.schema.create_class(definition)
    with pytest.raises(ValueError, match=message):
        write(client)
    assert (list(client.data_object.iterate("Chunk")), model.paid()) == ([], [])

    write(connect(right))
    (item,) = client.data_object.iterate("Chunk", include=["vector"])
    assert len(stored_vectors(item)) == 1


def test_a_vectorizer_for_a_server_is_sent_to_embed():
    with pytest.raises(TypeError, match=r'For a server, pass embed={"Article": Embed\(function, "title"\)}'):
        weaviate.Client(URL, vectorizer=MODEL)


def test_a_function_for_lists_is_no_function_for_a_query():
    with weaviate.Client(":memory:", embed={"Chunk": Embed(MODEL, "text", query=MODEL)}) as client:
        create(client)
        with pytest.raises(TypeError, match="query must take one text"):
            client.query.get("Chunk", ["text"]).with_near_text("tides").do()


@pytest.mark.parametrize("write", [create, add_in_block, load, upsert])
def test_a_vector_that_can_not_be_sent_stores_no_text(write):
    with weaviate.Client(":memory:", embed={"Chunk": Embed(lambda _: [[math.nan, 1.0]], "text")}) as client:
        client.schema.create_class(chunk_class())
        client.batch.configure(raise_on_error=True)
        with pytest.raises((BatchError, ValueError)):
            write(client)
        assert list(client.data_object.iterate("Chunk")) == []


@pytest.mark.parametrize("write", [create, add_in_block, load, upsert])
def test_the_function_may_change_its_list_of_texts(write):
    def with_prefix(texts):
        texts[:] = [f"passage: {text}" for text in texts]
        return Model()(texts)

    with weaviate.Client(":memory:", embed={"Chunk": Embed(with_prefix, "text")}) as client:
        client.schema.create_class(chunk_class())
        write(client)
        write(client)
        assert assert_vectors_fit(client, "Chunk", prefix="passage: ")


def test_a_source_may_have_its_python_name(library):
    with weaviate.Client(":memory:", embed={library.Chunk: Embed(MODEL, "first_line")}) as client:
        client.data_object.create(library.Chunk(first_line="tides"))
        assert_vectors_fit(client, "Chunk", ["firstLine"])


def test_a_declaration_follows_with_class_name_unless_that_name_has_its_own(library):
    project, special = (with_class_name(library.Chunk, name) for name in ("Project", "Special"))
    embed = {library.Chunk: Embed(MODEL, "text"), "Special": Embed(MODEL, "title")}
    with weaviate.Client(":memory:", embed=embed) as client:
        for kind in project, special:
            client.data_object.create(kind(title="Sea", text="tides"))
            with client.batch as batch:
                batch.add_data_object(kind(title="Bread", text="flour"))
        assert_vectors_fit(client, "Project", ["text"])
        assert_vectors_fit(client, "Special", ["title"])
        assert client.query.get(project).with_near_text("tides", distance=0.01).first().title == "Sea"


@pytest.mark.parametrize("search", ["with_hybrid", "with_near_text"])
def test_a_search_of_a_vector_that_nothing_embeds_is_sent_to_the_declared_one(search):
    with weaviate.Client(":memory:", embed={"Chunk": {"large": Embed(Model(), "text")}}) as client:
        client.schema.create_class(chunk_class())
        client.schema.update_config("Chunk", {"vectorConfig": {"large": OWN}})
        create(client)
        with pytest.raises(QueryValueError, match=r"no model for the vector of Chunk.*\['large'\] as target="):
            getattr(client.query.get("Chunk", ["text"]), search)("tides").do()

        assert rows(getattr(client.query.get("Chunk", ["text"]), search)("tides", target="large"))


def test_a_declaration_follows_aliases():
    with weaviate.Client(":memory:", embed={"Chunk": Embed(MODEL, "text")}) as client:
        client.schema.create_class(chunk_class("Store"))
        for alias in "Chunk", "Second":
            client.alias.create(alias, "Store")
        for name in "chunk", "Store", "Second":
            create(client, name)
        assert len(assert_vectors_fit(client, "Store")) == 3


def test_an_alias_that_another_program_has_moved_gets_the_model_of_its_new_class():
    server = ScriptedLocalMode()
    embed = {"Old": Embed(MODEL, "text"), "New": Embed(Model("new "), "text")}
    client, deploy = weaviate.Client(URL, transport=server, embed=embed), weaviate.Client(URL, transport=server)
    for name in embed:
        deploy.schema.create_class(chunk_class(name))
    deploy.alias.create("Live", "Old")
    create(client, "Live")

    deploy.alias.update("Live", "New")
    create(client, "Live")

    assert len(assert_vectors_fit(client, "New", prefix="new ")) == 1
    assert len(rows(client.query.get("Live", ["text"]).with_near_text("tides", distance=0.01))) == 1


def test_multi_vectors_and_the_check_against_the_schema_work_with_several_queries():
    embed = {"Chunk": Embed(lambda texts: [MODEL(text.split()) for text in texts], "text")}
    index = OWN | {"vectorIndexConfig": {"multivector": {"enabled": True}}}
    with weaviate.Client(":memory:", embed=embed, additional_config=Config(validation="schema")) as client:
        client.schema.create_class(chunk_class(vectorConfig={"tokens": index}))
        client.batch.import_objects([{"text": "high tides"}, {"text": "flour"}], "Chunk")
        with client.batch as batch:
            batch.add_data_object({"text": "owls"}, "Chunk")
        words = "tides", "flour", "owls"
        queries = [client.query.get("Chunk", ["text"]).with_near_text(it).with_limit(1).with_alias(it) for it in words]
        found = client.query.multi_get(queries).do()["data"]["Get"]
    assert [found[word][0]["text"] for word in words] == ["high tides", "flour", "owls"]


def test_an_update_with_an_empty_vector_removes_the_vector_in_local_mode_too():
    with weaviate.Client(":memory:") as client:
        client.schema.create_class({"class": "Chunk"})  # as on a server, an update can't remove a named vector
        client.data_object.create({"text": "tides"}, "Chunk", ONE, vector_of("tides"))
        client.data_object.update({"text": ""}, "Chunk", ONE, vector=[])
        assert_vectors_fit(client, "Chunk")


@pytest.mark.parametrize("name", ["Chunk", "Other"])
def test_after_the_first_call_writes_and_searches_send_no_more_requests(name):
    def requests_of(embed):
        server = ScriptedLocalMode()
        client = weaviate.Client(URL, transport=server, embed=embed)
        client.schema.create_class(chunk_class(name))
        vector = None if embed and name == "Chunk" else vector_of("tides")
        for _ in range(2):
            server.requests.clear()
            uuid = client.data_object.create({"text": "tides"}, name, vector=vector)
            client.data_object.update({"text": "tides"}, name, uuid, vector=vector)
            with client.batch as batch:
                batch.add_data_object({"text": "tides"}, name, vector=vector)
            client.query.get(name, ["text"]).with_hybrid("tides", vector=vector).do()
        return [each.method for each in server.requests]

    assert requests_of({"Chunk": Embed(MODEL, "text")}) == requests_of(None)


@pytest.mark.tools
def test_a_client_without_embed_does_not_load_its_modules():
    program = """
import sys, weaviate
client = weaviate.Client(":memory:")
client.data_object.create({"text": "tides"}, "Chunk")
client.query.get("Chunk", ["text"]).with_bm25("tides").do()
print([name for name in sys.modules if name.endswith(("declared_vectors", "declared_searches"))])
"""
    assert run_python("-c", program, check=True).stdout == "[]\n"
