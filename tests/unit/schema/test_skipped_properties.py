"""A text with `skip` does not reach the provider: the setting has its effect, or the call refuses it."""

import json

import pytest

import weaviate

pytestmark = pytest.mark.filterwarnings("ignore:Unknown keys")

NAME = {"name": "name", "dataType": ["text"]}
SSN = {"name": "ssn", "dataType": ["text"]}
PATIENT = {"class": "Patient", "vectorizer": "text2vec-cohere", "properties": [NAME]}
ADA = {"name": "Ada", "ssn": "secret"}


def ssn(**skips):
    return SSN | {"moduleConfig": {f"text2vec-{name}": {"skip": value} for name, value in skips.items()}}


MISTAKES = {
    "in the property": (SSN | {"skip": True}, "'skip' in property Patient.ssn"),
    "without a module": (SSN | {"moduleConfig": {"skip": True}}, "'skip' in moduleConfig of property Patient.ssn"),
    "against the module's": (ssn(cohere=False) | {"skip": True}, "'skip' in property Patient.ssn"),
    "of another module": (ssn(openai=True), "Patient.ssn has skip for text2vec-openai.*text2vec-cohere would get"),
}


@pytest.fixture
def embedded():
    return []


@pytest.fixture
def client(embedded):
    def embed(texts):
        embedded.extend(texts)
        return [[1.0, 2.0]] * len(texts)

    with weaviate.Client(":memory:", vectorizer=embed) as client:
        yield client


@pytest.mark.parametrize("mistake", MISTAKES)
@pytest.mark.parametrize("call", ["create_class", "ensure", "apply", "diff", "import"])
def test_a_skip_without_effect_creates_no_class(client, tmp_path, call, mistake):
    item, message = MISTAKES[mistake]
    file = tmp_path / "schema.json"
    file.write_text(json.dumps(PATIENT | {"properties": [NAME, item]}))

    def load(schema):
        client.batch.import_objects([ADA], "Patient", schema=schema)

    with pytest.raises(ValueError, match=message):
        getattr(client.schema, call, load)(file)

    assert not client.schema.exists("Patient")


@pytest.mark.parametrize("mistake", MISTAKES)
@pytest.mark.parametrize(
    "add",
    [
        lambda schema, item: schema.property.create("Patient", item),
        lambda schema, item: schema.ensure({"class": "Patient", "properties": [item]}),
        lambda schema, item: schema.apply({"class": "Patient", "properties": [item]}),
    ],
)
def test_a_skip_without_effect_adds_no_property(client, add, mistake):
    item, message = MISTAKES[mistake]
    client.schema.create_class(PATIENT)

    with pytest.raises(ValueError, match=message):
        add(client.schema, item)

    assert [each["name"] for each in client.schema.get("Patient")["properties"]] == ["name"]


@pytest.mark.parametrize(
    "settings",
    [
        {"properties": [NAME, ssn(openai=True, cohere=True)]},
        {"vectorizer": "none"},
        {"moduleConfig": {"text2vec-cohere": {"properties": ["name"]}}},
    ],
)
def test_a_skip_of_another_module_passes_if_the_text_is_left_out_anyway(client, embedded, settings):
    client.schema.create_class(PATIENT | {"properties": [NAME, ssn(openai=True)]} | settings)

    client.data_object.create(ADA, "Patient")

    assert "secret" not in " ".join(embedded)


def test_a_text_can_be_skipped_for_one_module_and_embedded_by_another(client, embedded):
    client.schema.create_class(PATIENT | {"properties": [NAME, ssn(openai=True, cohere=False)]})

    client.data_object.create(ADA, "Patient")

    assert "secret" in " ".join(embedded)


def test_a_migration_to_another_vectorizer_keeps_a_skip_that_it_does_not_mention(client, embedded):
    client.schema.create_class(PATIENT | {"properties": [NAME, ssn(cohere=True)]})
    client.data_object.create(ADA, "Patient")
    embedded.clear()

    client.schema.apply({"class": "Patient", "vectorizer": "text2vec-openai"}, accept=["vectors"])

    assert embedded
    assert "secret" not in " ".join(embedded)


def test_a_class_whose_mistakes_the_server_has_stored_can_be_sent_again(client):
    properties = [NAME | {"moduleConfig": {"text2vec-cohere": {"skipp": True}}}, ssn(openai=True)]
    modules = {"text2vec-cohere": {"sourceProperties": ["name"], "vectorizeClassName": "false"}}
    client.rest.schema.objects_create(body=PATIENT | {"properties": properties, "moduleConfig": modules})
    stored = client.schema.get("Patient")

    client.schema.ensure(stored)
    client.schema.update_config("Patient", stored)
    client.schema.update_config("Patient", {"moduleConfig": stored["moduleConfig"]})
    client.schema.create_class(stored | {"class": "Copy"})
    client.schema.property.create("Copy", stored["properties"][0] | {"name": "other"})
    client.schema.apply(stored | {"vectorIndexType": "flat", "vectorIndexConfig": {}})

    assert client.schema.get("Copy")["moduleConfig"] == stored["moduleConfig"]
    assert client.schema.get("Patient")["vectorIndexType"] == "flat"


def test_a_skip_that_is_added_to_a_definition_from_the_server_in_the_wrong_place_is_refused(client):
    client.schema.create_class(PATIENT | {"properties": [SSN]})
    edited = client.schema.get("Patient")
    edited["properties"][0]["skip"] = True

    with pytest.raises(ValueError, match="misplaced"):
        client.schema.apply(edited)


@pytest.mark.parametrize("call", ["create_class", "apply"])
def test_a_skip_in_quotes_is_refused_in_a_definition_from_the_server_too(client, call):
    client.schema.create_class(PATIENT | {"properties": [SSN]})
    edited = client.schema.get("Patient") | {"class": "Client"}
    edited["properties"][0] |= ssn(cohere="true")

    with pytest.raises(ValueError, match=r"skip='true' in .*Client.ssn counts as False"):
        getattr(client.schema, call)(edited)

    assert not client.schema.exists("Client")


def test_a_stored_skip_in_quotes_does_not_stop_an_update_of_other_settings(client):
    client.rest.schema.objects_create(body=PATIENT | {"properties": [ssn(cohere="true")]})

    client.schema.update_config("Patient", client.schema.get("Patient") | {"description": "People"})

    assert client.schema.get("Patient")["description"] == "People"


@pytest.mark.parametrize("data_type", ["int", "number[]", "boolean", "geoCoordinates", "Patient"])
@pytest.mark.parametrize("mistake", [{"skip": True}, {"skip_vectorization": True}, {"moduleConfig": {"skip": True}}])
def test_a_misplaced_skip_passes_in_a_property_that_is_never_embedded(client, data_type, mistake):
    item = {"name": "first", "dataType": [data_type], **mistake}

    client.schema.create_class(PATIENT | {"properties": [item]})
    client.schema.property.create("Patient", item | {"name": "second"})

    assert [each["name"] for each in client.schema.get("Patient")["properties"]] == ["first", "second"]


@pytest.mark.parametrize(
    "mistake", [{"dataType": ["date"], "skip": True}, {"dataType": ["int"], "indexFiltrable": False}]
)
def test_a_skip_of_a_date_and_other_mistakes_of_a_number_are_refused(client, mistake):
    with pytest.raises(ValueError, match="misplaced or misspelled"):
        client.schema.create_class(PATIENT | {"properties": [SSN | mistake]})


def test_a_wanted_setting_in_another_case_has_its_effect(client):
    client.schema.create_class(PATIENT)

    client.schema.apply({"class": "Patient", "properties": [NAME | {"Tokenization": "field"}]}, accept=["filters"])

    assert client.schema.get("Patient")["properties"][0]["tokenization"] == "field"
