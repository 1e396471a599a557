"""A class from `with_class_name` has the model of its original, also in a call that names it by a string."""

import gc

import pytest

import weaviate
from tests.support.definitions import ONE, prop, stored
from tests.support.tools import generated_module
from weaviate import Embed
from weaviate.classes import with_class_name

CLASSES = [{"class": name, "vectorizer": "none", "properties": [prop("text", "text")]} for name in ("Page", "Memo")]


@pytest.fixture(scope="module")
def module(tmp_path_factory):
    return generated_module(tmp_path_factory.mktemp("names") / "named_pages.py", {"classes": CLASSES})


def model(first):
    return Embed(lambda texts: [[first, float(len(text))] for text in texts], "text")


def client_with(name, embed):
    client = weaviate.Client(":memory:", embed=embed)
    client.schema.create_class(CLASSES[0] | {"class": name})
    return client


def vector(client, name):
    return stored(client, name, "vector")[ONE] or None


def in_block(client, values, name):
    with client.batch as batch:
        batch.add_data_object(values, name, ONE)


WRITES = {
    "update": lambda client, values, name: client.data_object.update(values, name, ONE),
    "replace": lambda client, values, name: client.data_object.replace(values, name, ONE),
    "block": in_block,
    "import": lambda client, values, name: client.batch.import_objects([values], name, uuid=lambda _: ONE),
    "rows": lambda client, values, name: client.batch.update_objects(name, [values], uuid=lambda _: ONE),
}


@pytest.mark.parametrize("write", WRITES)
def test_every_write_by_the_name_embeds(module, write):
    client = client_with("Acme", {module.Page: model(1.0)})
    with_class_name(module.Page, "Acme")
    client.data_object.create({"text": "sea"}, "Acme", ONE)

    WRITES[write](client, {"text": "ocean"}, "Acme")

    assert vector(client, "Acme") == [1.0, 5.0]


def test_a_name_that_was_written_to_before_it_was_given_gets_the_model(module):
    client = client_with("Late", {module.Page: model(1.0)})
    client.data_object.create({"text": "sea"}, "Late", ONE)
    with_class_name(module.Page, "Late")

    client.data_object.update({"text": "ocean"}, "Late", ONE)

    assert vector(client, "Late") == [1.0, 5.0]


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_name_keeps_its_model_after_its_typed_class_is_gone(module):
    with_class_name(module.Memo, "Early")
    client = client_with("Early", {module.Memo: model(1.0)})
    for number in range(300):
        with_class_name(module.Memo, f"Later{number}")
    gc.collect()

    for name in "Early", "Later0":
        client.schema.ensure(CLASSES[1] | {"class": name})
        client.data_object.create({"text": "sea"}, name, ONE)
        assert vector(client, name) == [1.0, 3.0]


def test_a_declaration_by_a_string_follows_the_typed_class_of_a_call(module):
    client = client_with("Text", {"Page": model(1.0)})
    client.data_object.create(with_class_name(module.Page, "Text")(text="sea"), uuid=ONE)

    client.data_object.update({"text": "ocean"}, "Text", ONE)

    assert vector(client, "Text") == [1.0, 5.0]


def test_each_client_uses_only_its_own_declarations(module):
    with_class_name(module.Page, "Shared")
    with_class_name(module.Memo, "Shared")
    embeds = [{module.Page: model(1.0)}, {module.Memo: model(2.0)}, {"Other": model(3.0)}, None]
    clients = [client_with("Shared", embed) for embed in embeds]

    for client in clients:
        client.data_object.create({"text": "sea"}, "Shared", ONE)

    assert [vector(client, "Shared") for client in clients] == [[1.0, 3.0], [2.0, 3.0], None, None]


def test_a_name_of_two_declared_classes_needs_its_typed_class_or_its_own_entry(module):
    with_class_name(module.Page, "Both")
    Memo = with_class_name(module.Memo, "Both")
    embed = {module.Page: model(1.0), module.Memo: model(2.0)}
    client, with_entry = client_with("Both", embed), client_with("Both", embed | {"Both": model(3.0)})

    with pytest.raises(ValueError, match="the name Both to Memo and Page"):
        client.data_object.create({"text": "sea"}, "Both", ONE)
    client.data_object.create({"text": "sea"}, Memo, ONE)
    with_entry.data_object.create({"text": "sea"}, "Both", ONE)

    assert (vector(client, "Both"), vector(with_entry, "Both")) == ([2.0, 3.0], [3.0, 3.0])
