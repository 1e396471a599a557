"""With `embed=`, a repeated import embeds only changed texts, and writes only changed rows."""

from datetime import UTC, datetime

import pytest

from tests.support.declared_models import OWN, Model, assert_vectors_fit, stored_vectors, vector_of
from tests.support.definitions import ONE, TWO, prop
from weaviate import Embed
from weaviate.util import key_uuid


def some_rows(count=120):
    return [{"doc": f"d{number}", "position": 0, "text": f"text {number}"} for number in range(count)]


def update_times(client, name):
    return {item["properties"]["doc"]: item["lastUpdateTimeUnix"] for item in client.data_object.iterate(name)}


@pytest.fixture
def client(declare, class_name, model):
    client = declare()
    client.batch.import_objects(some_rows(), class_name, uuid="doc")
    model.paid()
    return client


@pytest.fixture
def load(client, class_name, model):
    def load(rows, **options):
        """Import the rows, check all stored vectors, and return the texts that were embedded."""
        assert client.batch.import_objects(rows, class_name, uuid="doc", **options).stored == len(rows)
        objects = assert_vectors_fit(client, class_name, prefix=model.prefix)
        assert all(row in [item["properties"] for item in objects] for row in rows)
        return model.paid()

    return load


def test_only_changed_texts_and_a_sample_are_embedded(client, class_name, load):
    rows = some_rows(121)
    rows[7]["text"] = "changed"
    rows[8]["position"] = 1
    before = update_times(client, class_name)

    paid = load(rows)

    assert {"changed", "text 120"} <= set(paid)
    assert len(paid) <= 5
    assert {doc for doc, time in update_times(client, class_name).items() - before.items()} == {"d7", "d8", "d120"}


def test_texts_that_have_moved_to_other_keys_keep_their_vectors(load):
    shifted = [row | {"text": f"text {number - 1}"} for number, row in enumerate(some_rows())]
    assert len(load(shifted)) <= 4


def test_an_object_without_its_vector_gets_one(client, class_name, model, load):
    client.batch.import_objects(some_rows(4)[3:], class_name, uuid="doc", vector=Embed(model, lambda _: None))
    assert "text 3" in load(some_rows())


def test_an_embed_in_the_call_embeds_all_rows(model, load):
    assert len(load(some_rows(), vector=Embed(model, "text"))) == 120


def test_a_changed_model_replaces_all_vectors_although_the_newest_object_has_it(client, class_name, model, load):
    model.prefix = "new "
    client.data_object.update({"text": "text 119"}, class_name, key_uuid(class_name, "d119"))
    model.paid()
    assert 120 <= len(load(some_rows())) <= 123


def test_a_text_that_a_program_without_embed_has_changed_gets_its_vector(client, class_name, load):
    client.data_object.update({"text": "edited"}, class_name, key_uuid(class_name, "d50"), vector=vector_of("text 50"))
    rows = some_rows()
    rows[50]["text"] = "edited"
    assert "edited" in load(rows)


def test_the_last_row_of_a_key_wins_also_if_it_equals_the_stored_object(client, class_name):
    rows = some_rows(1)
    result = client.batch.import_objects([rows[0] | {"text": "overtaken"}, *rows], class_name, uuid="doc")
    assert (result.stored, result.replaced) == (1, 1)
    assert rows[0] in [item["properties"] for item in assert_vectors_fit(client, class_name)]


def test_a_row_is_written_after_the_waiting_item_of_a_block(client, class_name, load):
    with client.batch as batch:
        batch.add_data_object({"doc": "d0", "text": "overtaken"}, class_name, key_uuid(class_name, "d0"))
        load(some_rows(1))


def test_an_unchanged_typed_object_gets_its_uuid(client, chunk):
    (unchanged,) = objects = [chunk(**row) for row in some_rows(1)]
    client.batch.import_objects(objects, chunk, uuid=chunk.doc)
    assert str(unchanged.uuid) == key_uuid(chunk, "d0")


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_rule_against_erasing_still_holds(client, class_name):
    rows = [{"doc": "d0", "text": "text 0"}]
    with pytest.raises(ValueError, match="would erase position"):
        client.batch.import_objects(rows, class_name, uuid="doc")
    client.batch.import_objects(rows, class_name, uuid="doc", if_exists="replace")
    assert rows[0] in [item["properties"] for item in assert_vectors_fit(client, class_name)]


CHANGES = {
    "text[]": (["a", "b"], ["b", "a"]),
    "number": (1.0, 1.0000001),
    "int": (2**40, 2**40 + 1),
    "boolean": (False, None),
    "date": (datetime(2026, 1, 1, tzinfo=UTC), datetime(2026, 1, 1, microsecond=1000, tzinfo=UTC)),
    "geoCoordinates": ({"latitude": 52.1, "longitude": 4.9}, {"latitude": 52.1, "longitude": 4.91}),
    "text": ("", None),
}


def test_equal_values_of_each_type_are_not_written_and_small_changes_are(declare, class_name):
    client = declare()
    names = {kind: f"value{number}" for number, kind in enumerate(CHANGES)}
    for kind, name in names.items():
        client.schema.property.create(class_name, prop(name, kind))
    first = {"text": "tides"} | {names[kind]: old for kind, (old, _) in CHANGES.items()}
    rows = [first | {"doc": kind} for kind in CHANGES]
    client.batch.import_objects(rows, class_name, uuid="doc")
    before = update_times(client, class_name)

    client.batch.import_objects(rows, class_name, uuid="doc")
    assert update_times(client, class_name) == before

    changed = [first | {"doc": kind, names[kind]: new} for kind, (_, new) in CHANGES.items()]
    client.batch.import_objects(changed, class_name, uuid="doc")
    assert not update_times(client, class_name).items() & before.items()


def test_a_row_with_a_cross_reference_is_written_only_if_that_changes(declare, class_name):
    client = declare()
    client.schema.property.create(class_name, prop("follows", class_name))
    for uuid in ONE, TWO:
        client.data_object.create({"doc": uuid}, class_name, uuid)

    def load(target):
        row = {"doc": "x", "text": "tides", "follows": [{"beacon": f"weaviate://localhost/{class_name}/{target}"}]}
        client.batch.import_objects([row], class_name, uuid="doc")
        return update_times(client, class_name)["x"]

    assert load(ONE) == load(ONE) != load(TWO)


def test_a_changed_own_vector_beside_a_declared_one_is_written(declare, class_name, model):
    client = declare({"body": Embed(model, "text")}, vectorConfig={"body": OWN, "image": OWN})

    def load(image):
        client.batch.import_objects(some_rows(1), class_name, uuid="doc", vector={"image": [vector_of(image)]})
        (item,) = client.data_object.iterate(class_name, include=["vector"])
        assert stored_vectors(item) == {"body": vector_of("text 0"), "image": vector_of(image)}
        return item["lastUpdateTimeUnix"]

    assert load("pier") == load("pier") != load("boat")


def test_a_new_tenant_needs_no_objects(declare, class_name, model):
    client = declare(multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(class_name, ["acme"])
    for _ in range(2):
        client.batch.import_objects(some_rows(), class_name, uuid="doc", tenant="acme")
    assert len(model.paid()) <= 123
    assert len(assert_vectors_fit(client, class_name, tenant="acme")) == 120


class TestTheVectorsOfAnExport:
    @pytest.mark.parametrize("job", ["import", "update"])
    def test_an_edited_text_never_gets_its_old_vector_back(self, client, class_name, job):
        table = client.data_object.export(class_name).to_pandas()
        table.loc[table["doc"] == "d7", "text"] = "corrected"
        for _ in range(2):
            if job == "import":
                client.batch.import_objects(table, class_name)
            else:
                client.batch.update_objects(class_name, table)
            assert_vectors_fit(client, class_name)

    def test_an_update_of_one_column_leaves_the_vector_of_a_newer_text(self, client, class_name):
        table = client.data_object.export(class_name).to_pandas()
        client.data_object.update({"text": "newer"}, class_name, key_uuid(class_name, "d7"))
        client.batch.update_objects(class_name, table.drop(columns="text"))
        assert_vectors_fit(client, class_name)

    def test_a_new_model_wins(self, client, class_name, model):
        model.prefix = "new "
        client.batch.import_objects(client.data_object.export(class_name), class_name)
        assert_vectors_fit(client, class_name, prefix="new ")

    @pytest.mark.same_on_all_versions
    @pytest.mark.parametrize("form", ["export", "to_pandas", "to_dicts"])
    @pytest.mark.parametrize("vector", ["vector", {"body": "vectors.body", "image": "vectors.image"}])
    def test_the_note_says_how_to_save_the_embeddings(self, declare, class_name, caplog, form, vector):
        model = Model()
        is_named = isinstance(vector, dict)
        settings = {"vectorConfig": dict.fromkeys(vector, OWN)} if is_named else {}
        client = declare({"body" if is_named else "": Embed(model, "text")}, **settings)
        given = {"image": [vector_of("pier")] * 9} if is_named else None
        client.batch.import_objects(some_rows(9), class_name, uuid="doc", vector=given)
        before = list(map(stored_vectors, client.data_object.iterate(class_name, include=["vector"])))

        def exported():
            export = client.data_object.export(class_name)
            return export if form == "export" else getattr(export, form)()

        client.batch.import_objects(exported(), class_name)
        assert f"save the embeddings by naming their columns: vector={vector!r}" in caplog.text
        model.paid()
        model.prefix = "new "
        client.batch.import_objects(exported(), class_name, vector=vector)

        assert model.paid() == []
        assert list(map(stored_vectors, client.data_object.iterate(class_name, include=["vector"]))) == before


@pytest.mark.stress
@pytest.mark.same_on_all_versions
class TestALookUpWithoutVectors:
    """From 200 rows on, a count in the index stands in for the vectors of unchanged rows."""

    ROWS = tuple(some_rows(220))

    @pytest.fixture(autouse=True)
    def _filled(self, load):
        load(self.ROWS)

    @pytest.mark.not_for("memory", "file")  # two clients of local mode share no objects
    def test_an_object_that_has_lost_its_vector_gets_one_and_no_other_is_written(
        self, client, connect, class_name, load
    ):
        # The newest object checks the model, so its vector is read anyway.
        for writer, row in [(connect(), self.ROWS[7]), (client, self.ROWS[9])]:
            writer.data_object.delete(key_uuid(class_name, row["doc"]), class_name)
            writer.data_object.create(row, class_name, key_uuid(class_name, row["doc"]))
        before = update_times(client, class_name)

        assert "text 7" in load(self.ROWS)

        assert {doc for doc, time in update_times(client, class_name).items() if time != before[doc]} == {"d7"}

    def test_changed_rows_use_the_stored_vectors_of_their_texts(self, load):
        changes = {5: {"position": 1}, 6: {"text": "text 150"}, 7: {"text": ""}, 8: {"text": "edited"}}

        paid = load([row | changes.get(number, {}) for number, row in enumerate(self.ROWS)])

        assert paid[-1] == "edited"
        assert len(paid) <= 4

    def test_another_model_embeds_all_rows(self, load, model):
        model.prefix = "new "

        assert set(load(self.ROWS)) == {row["text"] for row in self.ROWS}
