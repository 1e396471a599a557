"""Writes to a typed class take Python's names in all kinds of rows, and add no other field in silence."""

import asyncio
import dataclasses
import json
import runpy

import pydantic
import pytest
from weaviate_codegen.cli import main as codegen

import weaviate
from tests.support.paths import SCHEMA
from tests.support.stand_ins import UUID
from tests.typing.typed_library import Article, verify


def model_of(row):
    return pydantic.create_model("Row", **dict.fromkeys(row, (object, ...)))(**row)


def in_a_batch(client, row, _):
    with client.batch as batch:
        batch.add_data_object(row, Article, UUID)


def from_a_file(client, row, folder):
    folder.joinpath("rows.jsonl").write_text(json.dumps(row | {"id": UUID}))
    return client.batch.import_objects(folder / "rows.jsonl", Article)


def imported(client, item):
    return client.batch.import_objects(iter([item]), Article, uuid=lambda _: UUID)


def created(client, item):
    client.data_object.delete(UUID, Article)
    client.data_object.create(item, Article, UUID)


WRITES = {
    "create": lambda client, row, _: created(client, row),
    "create a pydantic model": lambda client, row, _: created(client, model_of(row)),
    "update": lambda client, row, _: client.data_object.update(row, Article, UUID),
    "replace": lambda client, row, _: client.data_object.replace(row, Article, UUID),
    "batch": in_a_batch,
    "import a dict": lambda client, row, _: client.batch.import_objects([row | {"id": UUID}], Article),
    "import a pydantic model": lambda client, row, _: imported(client, model_of(row)),
    "import a dataclass": lambda client, row, _: imported(client, dataclasses.make_dataclass("Row", row)(**row)),
    "import a file": from_a_file,
}
UPDATES = {
    "update rows": lambda client, row, _: client.batch.update_objects(Article, [row | {"id": UUID}]),
    "update all": lambda client, row, _: client.batch.update_objects(Article, row, all_objects=True),
}
UNKNOWN = [
    ({"word_cont": 3}, "Article has no property 'word_cont', did you mean 'word_count'"),
    ({"details": {"isbm": "9"}}, "Article has no property 'details.isbm', did you mean 'isbn'"),
]


@pytest.fixture(scope="module")
def strict_article(tmp_path_factory):
    out = tmp_path_factory.mktemp("strict") / "strict_rows.py"
    codegen(["classes", "--strict", f"--schema={SCHEMA}", f"--out={out}"])
    return runpy.run_path(out)["Article"]


def client_with(validation="static"):
    client = weaviate.Client(":memory:", additional_config=weaviate.Config(validation=validation))
    client.schema.create(SCHEMA)
    client.data_object.create(Article(), uuid=UUID)
    return client


@pytest.mark.parametrize("write", WRITES | UPDATES)
def test_the_names_of_python_are_written_as_those_of_the_server(write, tmp_path, caplog):
    with client_with() as client:
        (WRITES | UPDATES)[write](client, {"word_count": 3, "chapters": [{"first_page": 7}]}, tmp_path)

        stored = client.data_object.get_by_id(UUID, class_name="Article")["properties"]
        assert stored == {"wordCount": 3, "chapters": [{"firstPage": 7}]}
        assert verify(client) == []
        assert caplog.messages == []


@pytest.mark.parametrize(("row", "message"), UNKNOWN, ids=["own", "nested"])
@pytest.mark.parametrize("write", WRITES)
def test_an_unknown_field_warns_and_is_stored(write, row, message, tmp_path):
    with client_with() as client:
        with pytest.warns(UserWarning, match=message):
            WRITES[write](client, row, tmp_path)

        assert client.data_object.get_by_id(UUID, class_name="Article")["properties"] == row


@pytest.mark.parametrize(("row", "message"), UNKNOWN, ids=["own", "nested"])
@pytest.mark.parametrize("write", WRITES)
def test_with_validation_an_unknown_field_is_an_error_and_the_class_stays(write, row, message, tmp_path):
    with client_with("schema") as client:
        client.batch.configure(raise_on_error=True)
        with pytest.raises((ValueError, weaviate.exceptions.BatchError), match=message):
            WRITES[write](client, row, tmp_path)

        assert verify(client) == []


@pytest.mark.parametrize("write", WRITES | UPDATES)
def test_a_field_that_only_the_server_has_is_written(write, tmp_path):
    with client_with("schema") as client:
        with pytest.raises(ValueError, match="no property 'note'"):
            client.data_object.create({"note": "a"}, Article)
        client.data_object.create({"note": "a"}, "Article")  # auto-schema adds it

        (WRITES | UPDATES)[write](client, {"note": "b"}, tmp_path)

        assert client.data_object.get_by_id(UUID, class_name="Article")["properties"] == {"note": "b"}


def test_two_names_of_one_property_are_refused():
    with client_with() as client, pytest.raises(ValueError, match="two fields of the row are the property wordCount"):
        client.data_object.create({"word_count": 1, "wordCount": 2}, Article)


def test_the_asyncio_client_maps_and_checks_too():
    async def write():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.schema.create(SCHEMA)
            with pytest.warns(UserWarning, match="no property 'note'"):
                await client.data_object.create({"word_count": 1, "note": "a"}, Article)
            async with client.batch as batch:
                await batch.add_data_object({"word_count": 2}, Article)
            return sorted(each.word_count for each in await client.query.get(Article).do())

    assert asyncio.run(write()) == [1, 2]


@pytest.mark.parametrize(("row", "message"), UNKNOWN, ids=["own", "nested"])
@pytest.mark.parametrize("write", WRITES | UPDATES)
def test_a_strict_module_refuses_an_unknown_field(write, row, message, strict_article, tmp_path, monkeypatch):
    monkeypatch.setitem(globals(), "Article", strict_article)
    with client_with() as client:
        client.batch.configure(raise_on_error=True)
        with pytest.raises((ValueError, weaviate.exceptions.BatchError), match=message.partition(",")[0]):
            (WRITES | UPDATES)[write](client, row, tmp_path)

        assert verify(client) == []


@pytest.mark.parametrize("write", WRITES | UPDATES)
def test_a_strict_module_refuses_an_old_name_that_the_server_still_has(write, strict_article, tmp_path, monkeypatch):
    monkeypatch.setitem(globals(), "Article", strict_article)
    with client_with() as client:
        client.schema.property.create("Article", {"name": "headline", "dataType": ["text"]})

        with pytest.raises(
            ValueError, match=r"no property 'headline'.* generate the module again.*(with_extra_properties|rename=)"
        ):
            (WRITES | UPDATES)[write](client, {"headline": "Tides"}, tmp_path)
        (WRITES | UPDATES)[write](client, {"word_count": 3}, tmp_path)

        assert client.data_object.get_by_id(UUID, class_name="Article")["properties"] == {"wordCount": 3}


@pytest.mark.parametrize("write", ["create a pydantic model", "update", "batch", "import a pydantic model"])
def test_a_strict_module_refuses_none_for_an_old_name(write, strict_article, tmp_path, monkeypatch):
    monkeypatch.setitem(globals(), "Article", strict_article)
    with client_with() as client, pytest.raises(ValueError, match="no property 'headline'"):
        WRITES[write](client, {"headline": None}, tmp_path)


def test_a_strict_module_takes_rows_whose_id_and_vector_are_none(strict_article):
    with client_with() as client:
        row = {"id": None, "title": "Tides"}
        client.data_object.create(model_of(row), strict_article)

        rows = [row | {"vector": None}, model_of(row | {"vector": None})]
        assert [client.batch.import_objects([each], strict_article).failed for each in rows] == [[], []]


@pytest.mark.parametrize("row", [{"title": "old", "n": 1, "Title": "new"}, {"Title": "old", "title": "new"}])
def test_with_the_class_as_a_string_two_spellings_with_different_values_are_refused(client, row):
    with pytest.raises(ValueError, match=r"'Title' and 'title' of the row are the property Quiz\.title: leave one out"):
        client.data_object.create(row, "Quiz")

    assert not client.schema.exists("Quiz")


@pytest.mark.parametrize("row", [{"Title": "kept", "title": "kept"}, {"title": "kept", "Title": None}])
def test_two_spellings_pass_if_the_server_has_no_choice(client, row):
    client.schema.create_class({"class": "Quiz", "properties": [{"name": "title", "dataType": ["text"]}]})

    uuid = client.data_object.create(row, "Quiz")

    assert client.data_object.get_by_id(uuid, class_name="Quiz")["properties"] == {"title": "kept"}
