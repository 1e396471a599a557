"""An update of a complete pydantic model writes the computed fields for which its class has a place."""

import pytest
from pydantic import BaseModel, ConfigDict, computed_field, create_model
from pydantic.alias_generators import to_camel

import weaviate
from tests.support.definitions import stored, typed, uid
from tests.support.stand_ins import URL, ScriptedLocalMode, answer
from tests.support.tools import generated_module

KEY = uid(1)
LAMP = {"class": "Lamp", "properties": typed(name="text", color="text", fullText="text")}
WITHOUT_TEXT = {"class": "Lamp", "properties": typed(name="text", color="text")}
RED = {"name": "Desk", "color": "red", "fullText": "Desk, red"}
GREEN = {"name": "Desk", "color": "green", "fullText": "Desk, green"}
FIELDS = {"id": KEY, "name": "Desk", "color": "green"}


class PlainLamp(BaseModel):
    id: str
    name: str = "unnamed"
    color: str


class Lamp(PlainLamp):
    @computed_field
    def full_text(self) -> str:
        return f"{self.name}, {self.color}"


class AliasedLamp(Lamp):
    model_config = ConfigDict(alias_generator=to_camel)


UPDATES = {
    "update": lambda client, kind, lamp: client.data_object.update(lamp, kind, KEY),
    "rows": lambda client, kind, lamp: client.batch.update_objects(kind, [lamp]),
    "stream": lambda client, kind, lamp: client.batch.update_objects(kind, iter([lamp])),
    "upsert": lambda client, kind, lamp: client.batch.update_objects(kind, [lamp], upsert=True),
}


def store_red(client, definition=LAMP):
    client.schema.create_class(definition)
    values = {item["name"]: RED[item["name"]] for item in definition["properties"]}
    client.data_object.create(values, "Lamp", KEY, vector=[1, 1])
    return client


def lengths(texts):
    return [[1, len(text)] for text in texts]


@pytest.mark.parametrize("write", UPDATES)
def test_a_computed_field_is_written_under_its_alias(either_client, write):
    UPDATES[write](store_red(either_client), "Lamp", AliasedLamp(**FIELDS))

    assert stored(either_client, "Lamp") == {KEY: GREEN}


@pytest.mark.parametrize("write", UPDATES)
@pytest.mark.parametrize("may_read_class", [True, False])
def test_a_typed_class_knows_the_property_of_a_computed_field(tmp_path, write, may_read_class):
    kind = generated_module(tmp_path / "lamps.py", LAMP, "--strict").Lamp
    server = ScriptedLocalMode()
    with store_red(weaviate.Client(URL, transport=server)) as client:
        server.answers = {} if may_read_class else {"/schema/Lamp": answer(403)}

        UPDATES[write](client, kind, Lamp(**FIELDS))

        assert client.data_object.get_by_id(KEY, class_name="Lamp")["properties"] == GREEN


@pytest.mark.parametrize("write", UPDATES)
def test_the_class_gains_no_property(books, write):
    client = store_red(books.client, WITHOUT_TEXT)

    UPDATES[write](client, "Lamp", Lamp(**FIELDS))

    assert stored(client, "Lamp") == {KEY: {"name": "Desk", "color": "green"}}
    assert len(client.schema.get("Lamp")["properties"]) == 2


@pytest.mark.parametrize("write", ["update", "rows", "stream"])
def test_a_field_that_a_strict_class_lacks_is_not_even_computed(books, tmp_path, write):
    class BrokenLamp(PlainLamp):
        @computed_field(alias="fullText")
        def text(self) -> str:
            raise RuntimeError

    kind = generated_module(tmp_path / "lamps.py", WITHOUT_TEXT, "--strict").Lamp

    UPDATES[write](store_red(books.client), kind, BrokenLamp(**FIELDS))

    assert stored(books.client, "Lamp") == {KEY: RED | {"color": "green"}}


@pytest.mark.parametrize("write", UPDATES)
def test_a_partial_model_keeps_the_stored_value_and_logs_that_once(books, caplog, write):
    model = create_model(f"LampFor{write.title()}", __base__=AliasedLamp)
    client = store_red(books.client)

    for color in "blue", "green":
        UPDATES[write](client, "Lamp", model(id=KEY, color=color))

    assert stored(client, "Lamp") == {KEY: RED | {"color": "green"}}
    assert caplog.text.count(f"Computed fields of {model.__name__} keep their stored values") == 1


@pytest.mark.parametrize("lamp", [PlainLamp(**FIELDS), Lamp(id=KEY, color="green")])
def test_an_update_without_computed_values_is_one_request(lamp):
    server = ScriptedLocalMode()
    with store_red(weaviate.Client(URL, transport=server)) as client:
        server.requests.clear()

        client.data_object.update(lamp, "Lamp", KEY)

    assert [request.method for request in server.requests] == ["PATCH"]


@pytest.mark.parametrize("upsert", [False, True])
@pytest.mark.parametrize("definition", [LAMP, WITHOUT_TEXT])
def test_a_computed_text_is_embedded_whether_or_not_it_is_stored(books, definition, upsert):
    client = store_red(books.client, definition)

    client.batch.update_objects(
        "Lamp", [AliasedLamp(**FIELDS)], vector=weaviate.Embed(lengths, "fullText"), upsert=upsert
    )

    assert stored(client, "Lamp", "vector") == {KEY: [1, len("Desk, green")]}
    assert len(client.schema.get("Lamp")["properties"]) == len(definition["properties"])


@pytest.mark.parametrize("write", ["rows", "stream", "upsert"])
def test_a_computed_vector_is_written(books, write):
    class EmbeddedLamp(PlainLamp):
        @computed_field
        def vector(self) -> list[float]:
            return [1, len(self.color)]

    UPDATES[write](store_red(books.client), "Lamp", EmbeddedLamp(**FIELDS))

    assert stored(books.client, "Lamp", "vector") == {KEY: [1, 5]}


@pytest.mark.parametrize("upsert", [False, True])
@pytest.mark.parametrize(
    ("model", "options", "text"),
    [
        (Lamp, {"rename": {"full_text": "fullText"}}, "Desk, green"),
        (AliasedLamp, {"columns": ["fullText"]}, "Desk, green"),
        (AliasedLamp, {"columns": ["color"]}, "Desk, red"),
        (AliasedLamp, {"rename": {"fullText": None}}, "Desk, red"),
    ],
)
def test_the_options_for_columns_apply(books, model, options, text, upsert):
    store_red(books.client).batch.update_objects("Lamp", [model(**FIELDS)], upsert=upsert, **options)

    assert stored(books.client, "Lamp")[KEY]["fullText"] == text


def test_an_upsert_that_creates_the_class_updates_its_own_objects(books):
    lamps = [AliasedLamp(id=KEY, name="Desk", color=color) for color in ("red", "green")]

    books.client.batch.update_objects("Lamp", lamps, upsert=True)

    assert stored(books.client, "Lamp") == {KEY: GREEN}


class LampOnShelf(PlainLamp):
    @computed_field
    def place(self) -> list[dict[str, str]]:
        return [{"beacon": f"weaviate://localhost/Shelf/{uid(2 if self.color == 'red' else 3)}"}]


@pytest.mark.parametrize("write", UPDATES)
@pytest.mark.parametrize(("is_typed", "targets"), [(False, ["Shelf"]), (True, ["Shelf"]), (True, ["Shelf", "Lamp"])])
def test_an_update_replaces_a_computed_reference_or_leaves_it_alone(books, tmp_path, write, is_typed, targets):
    lamp = {"class": "Lamp", "properties": [*WITHOUT_TEXT["properties"], {"name": "place", "dataType": targets}]}
    schema = {"classes": [{"class": "Shelf", "properties": typed(name="text")}, lamp]}
    kind = generated_module(tmp_path / "shelved_lamps.py", schema).Lamp if is_typed else "Lamp"
    client = books.client
    client.schema.create(schema)
    client.batch.import_objects([{"id": uid(2)}, {"id": uid(3)}], "Shelf")
    client.data_object.create(LampOnShelf(id=KEY, color="red"), "Lamp")

    UPDATES[write](client, kind, LampOnShelf(**FIELDS))

    would_append = write == "update" and (not is_typed or len(targets) > 1)
    values = client.data_object.get_by_id(KEY, class_name="Lamp")["properties"]
    assert values["color"] == "green"
    assert [item["beacon"][-36:] for item in values["place"]] == [uid(2) if would_append else uid(3)]
