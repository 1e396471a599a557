"""Imports and updates in a class with a vectorizer: which texts reach the provider, and which vectors stay."""

import json

import pytest

import weaviate
from tests.search.modules import embedding
from tests.support.servers import NEWEST, since
from tests.support.stand_ins import answer, serving
from weaviate.util import generate_uuid5

A, OWN = generate_uuid5("a"), [1.0, 2.0, 3.0, 4.0]
TYPES = {"title": "text", "note": "text", "tags": "text[]", "views": "int"}


class Ollama:
    """Refuses a whole request for one text that is too long."""

    def __init__(self):
        self.url, self.paid = "", []

    def respond(self, request):
        texts = json.loads(request.content)["input"]
        if any("overlong" in text for text in texts):
            return answer(400, {"error": "the input length exceeds the context length"})
        self.paid += [text.split() for text in texts]
        return answer(200, {"embeddings": list(map(embedding, texts))})


@pytest.fixture
def provider():
    ollama = Ollama()
    with serving(ollama.respond) as url:
        ollama.url = url
        yield ollama


class Notes:
    """The class Note. `sources` has the properties of each named vector."""

    def __init__(self, client, provider):
        self.client, self.provider, self.tenant = client, provider, None

    def create(self, tenant=None, **sources):
        module = {"apiEndpoint": self.provider.url, "vectorizeClassName": False}
        named = {
            name: {"vectorizer": {"text2vec-ollama": module | {"properties": names}}, "vectorIndexType": "hnsw"}
            for name, names in sources.items()
        }
        unnamed = {"vectorizer": "text2vec-ollama", "moduleConfig": {"text2vec-ollama": module}}
        properties = [{"name": name, "dataType": [kind]} for name, kind in TYPES.items()]
        tenants = {"multiTenancyConfig": {"enabled": True, "autoTenantCreation": True}} if tenant else {}
        self.client.schema.delete_class("Note")
        self.client.schema.create_class(
            {"class": "Note", "properties": properties, **tenants, **({"vectorConfig": named} if named else unnamed)}
        )
        self.tenant = tenant
        vectors = {f"vectors.{name}": OWN for name in sources} or {"vector": OWN}
        row = {"id": A, "title": "tides", "note": "secret", "tags": ["sea"], "views": 0, **vectors}
        assert self.client.batch.update_objects("Note", [row], tenant=tenant, upsert=True).created == 1

    def update(self, changes):
        """Return the words of each text that was paid for."""
        self.provider.paid.clear()
        assert self.client.batch.update_objects("Note", [{"id": A, **changes}], tenant=self.tenant).updated == 1
        return self.provider.paid

    def read(self):
        return self.client.data_object.get_by_id(A, class_name="Note", with_vector=True, tenant=self.tenant)


@pytest.fixture(params=since("1.30", usually=["1.30", NEWEST]))
def notes(request, server, provider):
    with weaviate.Client(server(request.param, {"ENABLE_MODULES": "text2vec-ollama"}).url) as client:
        client.batch.configure(callback=None)
        yield Notes(client, provider)


@pytest.mark.parametrize("tenant", [None, "anna"])
def test_an_update_pays_only_for_a_text_that_changes_or_is_removed(notes, tenant):
    notes.create(tenant)

    assert notes.update({"views": 1, "title": "tides", "tags": ["sea"]}) == []
    assert notes.client.batch.update_objects("Note", {"views": 2}, all_objects=True, tenant=tenant).updated == 1
    assert (notes.provider.paid, notes.read()["vector"]) == ([], OWN)

    assert notes.update({"title": "waves"}) == [["secret", "sea", "waves"]]
    assert notes.update({"note": None, "tags": None}) == [["waves"]]
    assert notes.update({"note": None}) == []
    assert notes.update({"title": "own", "note": None, "vector": OWN}) == []
    assert (notes.read()["properties"], notes.read()["vector"]) == ({"title": "own", "views": 2}, OWN)


@pytest.mark.parametrize("tenant", [None, "anna"])
def test_only_the_named_vector_of_a_changed_text_is_paid_for(notes, tenant):
    notes.create(tenant, head=["title"], body=["note", "title"], topics=["tags"])

    assert notes.update({"note": "public"}) == [["public", "tides"]]
    assert notes.update({"note": None}) == [["tides"]]

    assert [name for name, vector in notes.read()["vectors"].items() if vector != OWN] == ["body"]
    assert "note" not in notes.read()["properties"]


@pytest.mark.parametrize("tenant", [None, "anna"])
def test_the_only_text_of_a_vector_is_removed(notes, tenant):
    notes.create(tenant, body=["note"], topics=["tags"])

    notes.update({"note": None, "tags": None})

    assert notes.read()["properties"].keys() == {"title", "views"}
    assert OWN not in notes.read().get("vectors", {}).values()


def test_the_old_vector_in_a_result_of_a_query_does_not_keep_a_new_text_from_being_embedded(notes):
    notes.create()

    assert len(notes.update({"title": "waves", "_additional": {"vector": OWN}})) == 1


def test_a_number_in_a_vector_is_not_embedded_again_and_the_update_says_so(notes):
    notes.create(body=["title", "views"])

    with pytest.warns(UserWarning, match="Note.views is part of a vector"):
        assert notes.update({"views": 5}) == []


@pytest.mark.filterwarnings("ignore:.*were not stored")
def test_a_text_that_is_too_long_fails_only_its_row_and_a_second_import_pays_only_for_new_rows(notes):
    notes.create()
    notes.client.data_object.delete(A, "Note")  # it has the first row's key under another uuid
    rows = [{"views": number, "title": "overlong" if number in {7, 31} else f"t{number}"} for number in range(50)]

    first = notes.client.batch.import_objects(rows[:40], "Note", uuid="views")
    second = notes.client.batch.import_objects(rows, "Note", uuid="views", if_exists="skip")

    assert [item.index for item in first.failed] == [item.index for item in second.failed] == [7, 31]
    assert (second.skipped, second.stored, len(notes.provider.paid)) == (38, 10, 48)


@pytest.mark.parametrize("is_update", [False, True])
def test_the_second_column_of_an_export_does_not_keep_an_old_embedding(notes, is_update):
    notes.create(default=["title"])
    batch, frame = notes.client.batch, notes.client.data_object.export("Note", vectors=True).to_pandas()
    edited = frame.drop(columns="vectors.default").assign(title="bread")

    if is_update:
        batch.update_objects("Note", edited)
    else:
        batch.import_objects(edited, "Note")

    assert notes.provider.paid == [["bread"]]
    assert notes.read()["vector"] == pytest.approx(embedding("bread"))
