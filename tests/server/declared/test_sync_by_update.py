"""An update by key writes and embeds only what has changed, and leaves the application's properties alone."""

import re
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from itertools import cycle

import pytest

from tests.support.declared_models import CHUNK_PROPERTIES, OWN, Model, assert_vectors_fit, vector_of
from tests.support.definitions import prop
from weaviate import Embed
from weaviate.exceptions import BatchError, WriteRefusedError
from weaviate.util import key_uuid

CHECKED_TEXTS = 3  # by which a lookup notices another model


def source(count, **changed):
    """Return rows without `title`, which belongs to the application. `changed` has new texts by key."""
    rows = [{"doc": f"d{number}", "position": number, "text": f"text {number}"} for number in range(count)]
    return [row | {"text": changed.get(row["doc"], row["text"])} for row in rows]


def sync(client, name, rows, **options):
    return client.batch.update_objects(name, rows, **{"uuid": "doc", "upsert": True, "delete_missing": "all"} | options)


def counts(result):
    return result.created, result.updated, result.unchanged, result.deleted


def column(client, name, property_name, **options):
    objects = client.data_object.iterate(name, **options)
    return {item["properties"]["doc"]: item["properties"].get(property_name) for item in objects}


@pytest.fixture
def client(declare, class_name, model):
    """A client whose class has the rows of `source(6)`, with a title in the first."""
    client = declare()
    client.batch.import_objects(source(6), class_name, uuid="doc")
    client.data_object.update({"title": "kim"}, class_name, key_uuid(class_name, "d0"))
    model.paid()
    return client


@pytest.mark.parametrize("container", ["list", "generator", "typed", "file"])
def test_a_sync_creates_changes_skips_and_deletes(client, chunk, class_name, model, container, tmp_path):
    rows = [*source(5, d0="new"), {"doc": "d9", "position": 9, "text": "added"}]
    rows[1]["position"] = 100
    file = tmp_path / "rows.csv"
    file.write_text("doc,position,text\n" + "".join("{doc},{position},{text}\n".format(**row) for row in rows))
    given = {"list": rows, "generator": iter(rows), "typed": (chunk(**row) for row in rows), "file": file}[container]

    assert counts(sync(client, chunk, given, uuid=chunk.doc)) == (1, 2, 3, 1)

    paid = model.paid()
    assert (paid[-2:], len(paid) <= 2 + CHECKED_TEXTS) == (["new", "added"], True)
    stored = {item["properties"]["doc"]: item["properties"] for item in assert_vectors_fit(client, class_name)}
    assert stored == {row["doc"]: row for row in rows} | {"d0": rows[0] | {"title": "kim"}}
    assert [hit.doc for hit in client.query.get(chunk).with_near_vector(vector_of("new")).with_limit(1).do()] == ["d0"]


@pytest.mark.not_for("memory", "file")  # two clients of local mode share no objects
def test_edits_between_the_lookup_and_the_write_stay(connect, client, class_name):
    def editing_model(texts):
        for number in range(6):
            client.data_object.update({"title": texts[0]}, class_name, key_uuid(class_name, f"d{number}"))
        return Model()(texts)

    sync(connect(embed={class_name: Embed(editing_model, "text")}), class_name, source(6, d2="last"))

    assert set(column(client, class_name, "title").values()) == {"last"}
    assert_vectors_fit(client, class_name)


def refilled(objects, rows):
    """Yield the objects in turn, each time with the values of the next row."""
    for item, row in zip(cycle(objects), rows, strict=False):
        for name, value in row.items():
            setattr(item, name, value)
        yield item


@pytest.mark.same_on_all_versions
def test_a_generator_may_reuse_its_typed_object(client, chunk, class_name):
    rows = source(6, d2="new")

    assert counts(sync(client, chunk, refilled([chunk(**rows[0])], rows), uuid=chunk.doc)) == (0, 1, 5, 0)

    assert column(client, class_name, "text") == {row["doc"]: row["text"] for row in rows}


@pytest.mark.same_on_all_versions
def test_typed_objects_that_take_turns_never_get_the_values_of_another_row(client, chunk, class_name):
    rows = source(6)

    with suppress(BatchError):  # a row fails if its object has changed while it waited
        sync(client, chunk, refilled([chunk(**row) for row in rows[:2]], rows), uuid=chunk.doc)

    stored = {item["id"]: item["properties"]["text"] for item in client.data_object.iterate(class_name)}
    assert stored == {key_uuid(class_name, row["doc"]): row["text"] for row in rows}


def test_a_dry_run_counts_the_same_and_pays_nothing(client, class_name, model):
    rows = [*source(5, d0="new"), {"doc": "d9", "text": "added"}]

    assert counts(sync(client, class_name, rows, dry_run=True)) == (1, 1, 4, 1)

    assert model.paid() == []
    assert counts(sync(client, class_name, rows)) == (1, 1, 4, 1)


def test_another_model_replaces_every_vector(client, class_name, model):
    model.prefix = "new "

    assert counts(sync(client, class_name, source(6))) == (0, 6, 0, 0)

    assert_vectors_fit(client, class_name, prefix="new ")


@pytest.mark.since("1.30")
def test_an_equal_row_gives_its_object_the_vector_that_it_lacks(client, class_name):
    client.data_object.update({"title": "ada"}, class_name, key_uuid(class_name, "d0"), vector=[])

    assert counts(sync(client, class_name, source(6))) == (0, 1, 5, 0)

    assert_vectors_fit(client, class_name)


def test_a_vector_also_has_the_text_that_the_application_owns(declare, class_name, model):
    client = declare(Embed(model, ["title", "text"]))
    sync(client, class_name, source(2))
    client.data_object.update({"title": "kim"}, class_name, key_uuid(class_name, "d0"))

    assert counts(sync(client, class_name, source(2))) == (0, 0, 2, 0)
    assert counts(sync(client, class_name, source(2, d0="new"))) == (0, 1, 1, 0)

    assert_vectors_fit(client, class_name, ["title", "text"])


@pytest.mark.since("1.30")
def test_only_the_vector_of_the_changed_text_is_computed(declare, class_name, model):
    of_titles = Model()
    embed = {"short": Embed(of_titles, "title"), "long": Embed(model, ["title", "text"])}
    client = declare(embed, vectorConfig={"short": OWN, "long": OWN})
    rows = [row | {"title": row["doc"]} for row in source(8)]
    sync(client, class_name, rows)
    of_titles.paid()

    sync(client, class_name, [row | {"text": "new"} for row in rows])

    assert len(of_titles.paid()) <= CHECKED_TEXTS
    for item in client.data_object.iterate(class_name, include=["vector"]):
        title = item["properties"]["title"]
        assert item["vectors"] == {"short": vector_of(title), "long": vector_of(f"{title}\nnew")}


@pytest.mark.parametrize("container", [list, iter])
def test_the_last_row_of_a_key_wins_although_it_equals_the_stored_object(client, class_name, container):
    rows = [{"doc": "d1", "position": 7}, {"doc": "d1", "position": 1}, {"doc": "d2", "position": 2}]

    assert counts(client.batch.update_objects(class_name, container(rows), uuid="doc")) == (0, 2, 1, 0)

    assert column(client, class_name, "position")["d1"] == 1


def test_a_vector_of_the_row_is_compared_too(client, class_name):
    vectors = [vector_of("text 0"), vector_of("other")]

    assert counts(client.batch.update_objects(class_name, source(2), uuid="doc", vector=vectors)) == (0, 1, 1, 0)

    changed = client.data_object.get_by_id(key_uuid(class_name, "d1"), class_name=class_name, with_vector=True)
    assert changed["vector"] == vector_of("other")


def test_a_reference_to_a_deleted_object_is_a_difference(client, class_name):
    def link(*docs):
        beacons = [{"beacon": f"weaviate://localhost/{class_name}/{key_uuid(class_name, doc)}"} for doc in docs]
        return counts(client.batch.update_objects(class_name, [{"doc": "d0", "see": beacons}], uuid="doc"))

    client.schema.property.create(class_name, prop("see", class_name))
    assert [link("d1", "d2"), link("d1", "d2")] == [(0, 1, 0, 0), (0, 0, 1, 0)]
    client.data_object.delete(key_uuid(class_name, "d2"), class_name)

    assert link("d1") == (0, 1, 0, 0)

    assert len(column(client, class_name, "see")["d0"]) == 1


NEAR_VALUES = {
    "text": ["", " ", "a", "A", None],
    "text[]": [[], [""], ["a", "b"], ["b", "a"], None],
    "int": [0, 2**40, 2**40 + 1, None],
    "int[]": [[], [2**40], [0], None],
    "number": [0.0, 0.1, 0.1 + 1e-12, None],
    "boolean": [False, True, None],
    "date": ["2024-01-01T12:00:00Z", "2024-01-01T14:00:00+02:00", "2024-01-01T12:00:00.000001Z", None],
    "blob": ["YQ==", "Yg==", None],
    "object": [{"size": 0}, {"size": 2**40}, {"size": 0, "name": ""}, None],
    "object[]": [[], [{"size": 0}], [{"name": "a"}], None],
}


@pytest.mark.stress
@pytest.mark.since("1.30")  # 1.24 rejects a patch of an object without a vector, in a class that has vectors
def test_a_value_is_skipped_only_if_its_write_would_change_nothing(client, class_name):
    rows = {"old": [], "new": []}
    for number, (data_type, values) in enumerate(NEAR_VALUES.items()):
        nested = {"nestedProperties": [prop("size", "int"), prop("name", "text")]} if "object" in data_type else {}
        client.schema.property.create(class_name, prop(f"p{number}", data_type, **nested))
        for place, pair in enumerate((old, new) for old in values for new in values):
            for kind, value in zip(rows, pair, strict=True):
                rows[kind].append({"doc": f"{data_type} {place}", f"p{number}": value})

    def stored():
        return {item["id"]: item["properties"] for item in client.data_object.iterate(class_name)}

    client.batch.import_objects(rows["old"], class_name, uuid="doc")
    result = client.batch.update_objects(class_name, rows["new"], uuid="doc")
    compared = stored()
    for row in rows["new"]:
        client.data_object.update(row, class_name, key_uuid(class_name, row["doc"]))

    assert compared == stored()
    assert result.unchanged >= len(NEAR_VALUES)


@pytest.mark.since("1.39")
def test_a_time_to_live_is_renewed_without_an_embedding(declare, class_name, model):
    client = declare(objectTtlConfig={"enabled": True, "deleteOn": "_lastUpdateTimeUnix", "defaultTtl": 3600})
    sync(client, class_name, source(8))
    model.paid()

    assert counts(sync(client, class_name, source(8))) == (0, 8, 0, 0)

    assert len(model.paid()) <= CHECKED_TEXTS
    assert_vectors_fit(client, class_name)


@pytest.mark.same_on_all_versions
class TestNothingIsDeleted:
    def test_after_a_failed_row(self, client, class_name):
        with pytest.raises(
            BatchError, match="has deleted nothing: correct these rows, and repeat the update"
        ) as caught:
            sync(client, class_name, source(4, d0="rejected"), raise_on_error=False)

        assert counts(caught.value.result) == (0, 0, 3, 0)
        assert len(column(client, class_name, "text")) == 6

    def test_if_the_objects_have_random_uuids(self, declare, class_name):
        client = declare()
        client.batch.import_objects([row | {"title": "kim"} for row in source(3)], class_name)

        with pytest.raises(WriteRefusedError, match="delete_missing deletes those objects"):
            sync(client, class_name, source(3))

        assert column(client, class_name, "title") == {"d0": "kim", "d1": "kim", "d2": "kim"}

    def test_after_a_blank_key(self, client, chunk, class_name):
        with pytest.raises(BatchError, match="the key doc is blank: fill it, or leave this row out"):
            sync(client, chunk, [*source(4), {"doc": None, "text": "without a key"}], uuid=chunk.doc)

        assert len(column(client, class_name, "text")) == 6

    def test_after_an_error_of_the_source(self, client, class_name):
        def cut_off():
            yield from source(4, d0="new")
            raise OSError

        with pytest.raises(OSError) as caught:
            sync(client, class_name, cut_off())

        assert counts(caught.value.result) == (0, 1, 3, 0)
        assert len(column(client, class_name, "text")) == 6

    def test_for_an_empty_source(self, client, class_name):
        with pytest.raises(WriteRefusedError, match="would delete all 6 objects"):
            sync(client, class_name, [])

        assert len(column(client, class_name, "text")) == 6

    def test_for_typed_objects_without_a_key(self, client, chunk, class_name):
        with pytest.raises((BatchError, ValueError), match="uuid"):
            sync(client, chunk, [chunk(**row) for row in source(6)], uuid=None)

        assert column(client, class_name, "title")["d0"] == "kim"

    def test_if_the_objects_have_other_uuids_than_their_keys_give(self, declare, class_name):
        client = declare()
        client.batch.import_objects([row | {"title": "kim"} for row in source(3)], class_name)

        with pytest.raises(ValueError, match="random uuids"):
            sync(client, class_name, source(3))

        assert list(column(client, class_name, "title").values()) == ["kim"] * 3


def test_a_filter_limits_the_deletes(client, chunk, class_name):
    assert counts(sync(client, chunk, source(2), delete_missing=chunk.position < 4)) == (0, 0, 2, 2)

    assert column(client, class_name, "text").keys() == {"d0", "d1", "d4", "d5"}


def test_objects_that_were_read_keep_themselves(client, chunk, class_name):
    kept = list(client.data_object.iterate(chunk, where=chunk.position < 4))
    kept[0].title = "ada"

    assert counts(sync(client, chunk, kept, uuid=None)) == (0, 1, 3, 2)

    assert column(client, class_name, "text").keys() == {"d0", "d1", "d2", "d3"}


@pytest.mark.same_on_all_versions
@pytest.mark.parametrize("job", ["import", "update"])
class TestAShortSource:
    @pytest.fixture
    def run(self, declare, class_name, job):
        """Fill the class with 20 objects, and return a function that syncs it. That returns the number of deletes."""

        def run(rows, scope="all", accept=(), uuid="doc"):
            batch = run.client.with_options(accept=accept).batch
            if job == "import":
                return batch.import_objects(rows, class_name, uuid=uuid, delete_missing=scope).deleted
            return batch.update_objects(class_name, rows, uuid=uuid, upsert=True, delete_missing=scope).deleted

        run.client = declare()
        run.client.batch.import_objects(source(20), class_name, uuid="doc")
        return run

    def test_is_stored_and_deletes_nothing_until_that_is_accepted(self, run, class_name):
        rows = source(9, d0="new")

        with pytest.raises(WriteRefusedError, match=r'delete 11 of the 20 .*incomplete.*accept=\["mass-delete"\]'):
            run(rows)

        texts = column(run.client, class_name, "text")
        assert (len(texts), texts["d0"]) == (20, "new")
        assert run(rows, accept=["mass-delete"]) == 11

    def test_may_halve_a_class_and_empty_a_small_one_but_for_a_row(self, run):
        assert [run(source(10)), run(source(19)), run(source(1))] == [10, 0, 18]

    @pytest.mark.parametrize("container", [list, iter])
    def test_with_other_keys_is_refused_each_night_until_that_is_accepted(self, run, class_name, container):
        before, rows = column(run.client, class_name, "text"), source(50)[11:][:9] + source(50)[20:]

        for _ in range(2):
            with pytest.raises(WriteRefusedError, match=r"11 of the 20 .* key 'd1?\d', .* key 'd20'.*mass-delete"):
                run(container(rows))
            assert column(run.client, class_name, "text") == before

        assert run(container(rows), accept=["mass-delete"]) == 11
        assert_vectors_fit(run.client, class_name)

    def test_with_other_keys_and_a_failed_row_is_refused_after_its_correction_too(self, run, class_name):
        rows = source(50)[20:]

        for first in rows[0] | {"position": "many"}, rows[0]:
            with pytest.raises(WriteRefusedError, match="mass-delete"):
                run([first, *rows[1:]])

        assert len(column(run.client, class_name, "text")) == 20

    def test_may_have_other_uuids_from_a_function_unless_the_class_shrinks(self, run, class_name):
        def of_text(row):
            return key_uuid(class_name, row["text"])

        with pytest.raises(WriteRefusedError, match="from 20 objects to 9"):
            run(source(9), uuid=of_text)
        assert run(source(30), uuid=of_text) == 20

    def test_may_shrink_the_scope_of_a_filter(self, run):
        assert run(source(1), {"path": ["position"], "operator": "GreaterThanEqual", "valueInt": 0}) == 19


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.same_on_all_versions
@pytest.mark.parametrize("job", ["import", "update"])
class TestAnObjectOfTheApplication:
    """It has a uuid of its own, which comes after those of the sample."""

    UUID = "ffffffff-0000-4000-8000-000000000000"

    @pytest.fixture
    def run(self, declare, class_name, job):
        """Return a function that fills the class, adds the object with these values, and returns its sync."""
        client = declare(properties=[*CHUNK_PROPERTIES, prop("day", "date")])
        rows = [row | {"day": f"2026-05-{row['position'] + 1:02}T14:00:00+02:00"} for row in source(25)]

        def prepare(key="doc", **values):
            client.batch.import_objects(rows[:24], class_name, uuid=key)
            client.data_object.create(rows[24] | {"day": "2026-05-25T12:00:00Z"} | values, class_name, self.UUID)

            def synced(accept=(), **more):
                batch = client.with_options(accept=accept).batch
                given = (row | more for row in rows)
                if job == "import":
                    return batch.import_objects(given, class_name, uuid=key, delete_missing="all").deleted
                return batch.update_objects(class_name, given, uuid=key, upsert=True, delete_missing="all").deleted

            return synced

        prepare.client = client
        return prepare

    @pytest.mark.parametrize("key", ["doc", "position", "day", ["doc", "day"]], ids=str)
    def test_stays_with_its_values_if_a_row_has_its_key(self, run, class_name, key):
        synced, objects = run(key, title="kim"), run.client.data_object

        for _ in range(2):
            with pytest.raises(WriteRefusedError, match=f"{self.UUID} with title, although a row") as caught:
                synced()

        assert objects.get_by_id(self.UUID, class_name=class_name)["properties"]["title"] == "kim"
        advised = re.search(r"leads to the uuid ([\w-]+)", str(caught.value))[1]
        assert objects.get_by_id(advised, class_name=class_name)["properties"]["doc"] == "d24"
        assert synced(accept=["erased-values"]) == 1

    def test_is_replaced_if_the_row_has_all_its_values(self, run):
        assert run()() == 1

    def test_is_replaced_if_the_row_removes_its_value(self, run):
        assert run(title="kim")(title=None) == 1

    @pytest.mark.parametrize("doc", ["D24", "d24 ", None])
    def test_is_deleted_if_no_row_has_its_key(self, run, doc):
        assert run(doc=doc, title="kim")() == 1


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.since("1.39")
@pytest.mark.filterwarnings("ignore:Weaviate returns or counts expired objects")
@pytest.mark.not_for("memory", "file", "reopened", "http", "http_without_graphql", reason="it deletes them by itself")
def test_expired_objects_do_not_make_a_source_short(declare, class_name):
    expiry = {"enabled": True, "deleteOn": "ends", "defaultTtl": 0, "filterExpiredObjects": True}
    client = declare(properties=[*CHUNK_PROPERTIES, prop("ends", "date")], objectTtlConfig=expiry)
    rows = [row | {"ends": f"{2100 if row['position'] < 8 else 2020}-01-01T00:00:00Z"} for row in source(20)]
    client.batch.import_objects(rows, class_name, uuid="doc")

    with pytest.raises(WriteRefusedError, match="delete 5 of the 8 objects"):
        sync(client, class_name, rows[:3])
    sync(client, class_name, rows[:8])

    assert column(client, class_name, "position") == {f"d{number}": number for number in range(8)}


def sync_beside_a_writer(syncing, editing, name, model, size):
    """Sync `size` rows with 1% changed, while a thread sets titles, mostly of the changed objects.

    Return the result, the texts that the sync has embedded, and the last acknowledged title of each edited object.
    """
    syncing.batch.import_objects(source(size), name, uuid="doc")
    model.paid()
    changed = {f"d{number}": f"new {number}" for number in range(0, size, 100)}
    titles, has_begun, has_ended = {}, threading.Event(), threading.Event()

    def edit():
        for turn, doc in enumerate(cycle([*changed, "d1", "d2"])):
            editing.data_object.update({"title": f"edit {turn}"}, name, key_uuid(name, doc))
            titles[doc] = f"edit {turn}"
            has_begun.set()
            if has_ended.is_set():
                return

    with ThreadPoolExecutor(1) as pool:
        writer = pool.submit(edit)
        writer.add_done_callback(lambda _: has_begun.set())
        has_begun.wait()
        try:
            result = sync(syncing, name, source(size, **changed))
        finally:
            has_ended.set()
        writer.result()
    return result, model.paid(), titles


@pytest.mark.stress
@pytest.mark.same_on_all_versions
@pytest.mark.not_for("memory", "file")  # two clients of local mode share no objects
def test_a_sync_beside_a_writer_loses_no_edit_and_pays_only_for_the_changes(declare, connect, class_name, model):
    client = declare()

    result, paid, titles = sync_beside_a_writer(client, connect(), class_name, model, 1200)

    assert counts(result) == (0, 12, 1188, 0)
    assert sum(text.startswith("new") for text in paid) == 12
    assert column(client, class_name, "title").items() >= titles.items()
    assert sum(text.startswith("new") for text in column(client, class_name, "text").values()) == 12
