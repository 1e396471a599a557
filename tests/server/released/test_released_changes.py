"""v3 programs keep working with what has changed in the releases from 1.40 on."""

import ast
import re

import pytest

import weaviate
from tests.server.released.guide_models import GENERATOR, serving_models
from tests.server.text_model import MODULE, serving_model
from tests.support.definitions import prop, rows
from tests.support.v3_programs import create_classes, functions
from weaviate.exceptions import UnexpectedStatusCodeException

pytestmark = pytest.mark.since("1.40")

NOTE = {"class": "Note", "properties": [prop("title", "text")]}
WITHOUT_VECTOR = NOTE | {"vectorConfig": {}}
NEED_A_DEFAULT_VECTORIZER = {"search_by_text", "search_away_from_a_text", "search_by_keywords"}
"""These search by meaning in a class that names no vectorizer. From 1.40 on, no setting of the server gives it one."""

PROGRAMS = [each for each in functions() if each.values[0].__name__ not in NEED_A_DEFAULT_VECTORIZER]


@pytest.fixture
def client(released):
    with weaviate.Client(released()) as client:
        yield client


def store_and_find_by_vector(client):
    client.data_object.create({"title": "Tides"}, "Note", vector=[1, 2, 3])
    return rows(client.query.get("Note", ["title"]).with_near_vector({"vector": [1, 2, 3]}))


@pytest.mark.filterwarnings("ignore:Dep002")
@pytest.mark.parametrize("program", PROGRAMS)
def test_a_v3_program_runs(client, program, tmp_path, monkeypatch, caplog):
    monkeypatch.chdir(tmp_path)
    create_classes(client)

    program(client)

    assert "answered a query with errors" not in caplog.text


# Classes without vector settings


@pytest.mark.parametrize("method", ["create_class", "ensure", "apply"])
def test_a_class_without_vector_settings_takes_vectors(client, method):
    getattr(client.schema, method)(NOTE)

    assert store_and_find_by_vector(client) == [{"title": "Tides"}]
    assert not client.schema.diff(NOTE)


def test_without_the_repair_such_a_class_refuses_vectors(client):
    client.with_options(repairs=False).schema.create_class(NOTE)

    with pytest.raises(UnexpectedStatusCodeException, match="Note has no vector") as refusal:
        store_and_find_by_vector(client)

    assert refusal.value.status_code == 422


def test_the_class_of_an_import_without_vectors_takes_them_later(client, tmp_path):
    (tmp_path / "notes.csv").write_text("title,pages\nEels,12\n")

    client.batch.import_objects(tmp_path / "notes.csv", "Note", detect_types=True)

    assert store_and_find_by_vector(client) == [{"title": "Tides"}]


def test_a_class_that_wants_no_vector_has_none_after_a_migration(client):
    client.schema.create_class(WITHOUT_VECTOR)
    client.data_object.create({"title": "Tides"}, "Note")

    client.schema.apply(NOTE | {"properties": [prop("title", "text", tokenization="field")]})

    stored = client.schema.get("Note")
    assert stored["properties"][0]["tokenization"] == "field"
    assert [key for key in stored if key.startswith("vector")] == []
    assert rows(client.query.get("Note", ["title"])) == [{"title": "Tides"}]


def test_the_advice_for_a_class_without_a_vector_adds_one(client):
    client.schema.create_class(WITHOUT_VECTOR)
    with pytest.raises(UnexpectedStatusCodeException) as refusal:
        store_and_find_by_vector(client)
    [arguments] = re.findall(r"client\.schema\.update_config(\(.*\))", str(refusal.value))

    client.schema.update_config(*ast.literal_eval(arguments))

    assert store_and_find_by_vector(client) == [{"title": "Tides"}]


def test_an_update_can_not_add_an_unnamed_vector(client):
    client.schema.create_class(WITHOUT_VECTOR)

    with pytest.raises(UnexpectedStatusCodeException) as refusal:
        client.schema.update_config("Note", {"vectorIndexType": "hnsw"})

    assert refusal.value.status_code == 422


def test_the_default_vectorizer_is_ignored_and_the_log_says_so(released, caplog):
    with serving_model() as settings, weaviate.Client(released(DEFAULT_VECTORIZER_MODULE=MODULE, **settings)) as client:
        client.schema.create_class(NOTE | {"moduleConfig": {MODULE: {"vectorizeClassName": False}}})

        assert client.schema.get("Note")["vectorizer"] == "none"
    assert f'create it with "vectorizer": "{MODULE}"' in caplog.text


# The hosts of modules


def test_a_class_may_name_the_stand_in_for_its_provider(released):
    with serving_models() as models, weaviate.Client(released(ENABLE_MODULES=GENERATOR)) as client:
        client.schema.create_class(NOTE | {"moduleConfig": {GENERATOR: {"apiEndpoint": models}}})
        client.data_object.create({"title": "Tides"}, "Note")

        [row] = rows(client.query.get("Note", ["title"]).with_generate("On {title}"))

    assert "On Tides" in row["_additional"]["generate"]["singleResult"]


# The count of a delete

LIMIT, MATCHES = 10, 45
ALL_NOTES = {"path": ["title"], "operator": "Equal", "valueText": "Tides"}


@pytest.fixture(params=["graphql", "search"])
def client_of_many_notes(released, request):
    """A client that deletes by REST, or by messages. Its server has more notes than one request deletes."""
    url = released(QUERY_MAXIMUM_RESULTS=str(LIMIT), QUERY_DEFAULTS_LIMIT=str(LIMIT))
    with weaviate.Client(url, additional_config=weaviate.Config(query_api=request.param)) as client:
        client.schema.create_class(NOTE)
        client.batch.import_objects([{"title": "Tides"}] * MATCHES, "Note")
        yield client


def count_notes(client):
    answer = client.query.aggregate("Note").with_where(ALL_NOTES).with_meta_count().do()
    return answer["data"]["Aggregate"]["Note"][0]["meta"]["count"]


@pytest.mark.parametrize(("repairs", "matches"), [(True, MATCHES), (False, LIMIT + 1)])
def test_a_dry_run_stops_counting_at_the_limit_only_without_repairs(client_of_many_notes, repairs, matches):
    batch = client_of_many_notes.with_options(repairs=repairs).batch

    assert batch.delete_objects("Note", ALL_NOTES, dry_run=True, exact=False)["results"]["matches"] == matches
    assert count_notes(client_of_many_notes) == MATCHES


@pytest.mark.parametrize("exact", [False, True])
def test_a_delete_of_all_matches_goes_beyond_that_count(client_of_many_notes, exact):
    deleted = client_of_many_notes.batch.delete_objects("Note", ALL_NOTES, all=True, exact=exact)

    assert (deleted["results"]["matches"], deleted["results"]["successful"]) == (MATCHES, MATCHES)
    assert count_notes(client_of_many_notes) == 0
