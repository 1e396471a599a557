"""A whole write of an object that was read keeps its own vectors and its values, at the cost of few requests."""

from types import SimpleNamespace

import pydantic
import pytest

import weaviate
from tests.support.definitions import ONE, TWO, declare, stored, typed
from tests.support.expiring_classes import typed as typed_class
from tests.support.stand_ins import DisguisedLocalMode, answer
from weaviate.classes import with_class_name
from weaviate.exceptions import BatchError

OLD, NEW = [9.0, 8.0], [7.0, 6.0]
LINES = [{"label": "tea", "remark": "urgent"}]
VALUES = {"title": "tides", "likes": 1, "lines": LINES}
PROPERTIES = [*typed(title="text", likes="int"), declare("lines", "object[]", *typed(label="text", remark="text"))]
GIVEN = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}
REFUSAL = (ValueError, BatchError)


def definition(*names):
    vectors = {"vectorConfig": dict.fromkeys(names, GIVEN)} if names else {"vectorizer": "none"}
    return {"class": "Note", "properties": PROPERTIES, **vectors}


class Row(pydantic.BaseModel):
    title: str | None = None
    likes: int | None = None


class Notes(DisguisedLocalMode):
    """A server with one note, whose vectors of these names are `OLD`. `other` is the client of another program."""

    def __init__(self, *names):
        super().__init__()
        self.names, self.model = names, typed_class(definition(*names))
        self.other = weaviate.Client(":memory:", transport=self.local)
        self.other.schema.create_class(definition(*names))
        self.other.data_object.create(VALUES, "Note", ONE, dict.fromkeys(names, OLD) or OLD)
        self.own = self.client(retry=None)
        self.requests.clear()

    def read(self, **options):
        return self.other.data_object.get_by_id(ONE, class_name=self.model, **options)

    def selected(self, *fields):
        return self.other.query.get(self.model, list(fields)).with_where(self.model.uuid == ONE).first()

    def hide_objects(self):
        self.answers = {"include=vector": answer(403)}

    def vectors(self, uuid=ONE):
        return stored(self.other, "Note", "vectors" if self.names else "vector")[uuid] or None

    def values(self, uuid=ONE):
        return stored(self.other, "Note")[uuid]

    def reads(self, path="/v1/objects"):
        return sum(each.method == "GET" and each.target.startswith(path) for each in self.requests)


def create(client, note, uuid, vector=None):
    client.data_object.create(note, "Note", uuid, vector)


def replace(client, note, uuid, vector=None):
    client.data_object.replace(note, "Note", uuid, vector, upsert=True)


def in_block(client, note, uuid, vector=None):
    with client.batch as batch:
        batch.add_data_object(note, "Note", uuid, vector)


# Own vectors


@pytest.mark.parametrize("names", [(), ("default",), ("head", "body")], ids=str)
@pytest.mark.parametrize("write", [replace, in_block])
def test_the_original_keeps_its_vectors_also_with_another_text(write, names):
    notes = Notes(*names)
    note = notes.read()
    note.title = "waves"

    write(notes.own, note, ONE)

    assert (notes.values()["title"], notes.vectors()) == ("waves", dict.fromkeys(names, OLD) or OLD)


@pytest.mark.parametrize(("names", "vector"), [(("body",), NEW), (("head", "body"), {"body": NEW})])
def test_a_given_vector_replaces_only_the_one_of_its_name(names, vector):
    notes = Notes(*names)

    replace(notes.own, notes.read(), ONE, vector)

    assert notes.vectors() == dict.fromkeys(names, OLD) | {"body": NEW}


def test_a_replacement_keeps_the_vector_that_another_program_has_written_since_the_read():
    notes = Notes()
    note = notes.read(with_vector=True)
    notes.other.data_object.update({}, "Note", ONE, NEW)

    replace(notes.own, note, ONE)

    assert notes.vectors() == NEW


@pytest.mark.parametrize("write", [create, replace, in_block])
@pytest.mark.parametrize("with_vector", [False, True])
def test_a_copy_has_the_vector_that_was_read_and_looks_for_no_other(write, with_vector):
    notes = Notes()

    write(notes.own, notes.read(with_vector=with_vector), TWO)

    assert notes.vectors(TWO) == (OLD if with_vector else None)
    assert bool(notes.reads()) == (write is replace and not with_vector)


@pytest.mark.parametrize("write", [create, in_block])
def test_an_original_that_was_deleted_is_restored_without_a_read(write):
    notes = Notes()
    note = notes.read(with_vector=write is in_block)
    notes.other.data_object.delete(ONE, "Note")

    write(notes.own, note, ONE)

    assert (notes.values(), notes.reads()) == (VALUES, 0)


def test_a_replacement_by_a_model_keeps_the_vector_if_no_text_changes():
    notes = Notes()

    notes.own.data_object.replace(Row(title="tides", likes=2), notes.model, ONE)

    assert notes.vectors() == OLD


def test_a_replacement_by_a_model_with_a_new_text_must_say_what_becomes_of_each_vector():
    notes = Notes("head", "body")

    with pytest.raises(ValueError, match=r'erase its vector body.*vector=\{"body": \[\]\}'):
        notes.own.data_object.replace(Row(title="waves"), notes.model, ONE, {"head": NEW})
    notes.own.data_object.replace(Row(title="waves"), notes.model, ONE, {"head": NEW, "body": []})

    assert notes.vectors() == {"head": NEW}


def test_a_replacement_by_a_model_keeps_a_vector_that_is_newer_than_the_lookup_of_the_class():
    notes = Notes("head")
    notes.own.data_object.replace(Row(title="tides"), notes.model, ONE)
    notes.other.schema.apply(definition("head", "body"))
    notes.other.data_object.update({}, "Note", ONE, {"body": NEW})

    notes.own.data_object.replace(Row(title="tides"), notes.model, ONE)

    assert notes.vectors() == {"head": OLD, "body": NEW}


def test_a_replacement_by_a_dict_keeps_the_vector_of_its_unchanged_texts():
    notes = Notes()

    notes.own.data_object.replace(VALUES, notes.model, ONE)

    assert notes.vectors() == OLD


@pytest.mark.parametrize("name", ["Note", "Template"])
def test_a_vector_that_was_read_does_not_stand_in_for_that_of_the_declared_model(name):
    notes = Notes("head", "body")
    declared = typed_class(definition("head", "body") | {"class": name})
    notes.model = with_class_name(declared, "Note")
    embed = weaviate.Embed(lambda texts: [NEW for _ in texts], "title")
    client = weaviate.Client(":memory:", transport=notes.local, embed={declared: {"body": embed}})
    note = notes.read(with_vector=True)
    note.title = "waves"

    in_block(client, note, ONE)

    assert notes.vectors() == {"head": OLD, "body": NEW}


def test_a_vector_that_the_class_is_dropping_is_not_written_back():
    notes = Notes("head", "body")
    shown = definition("head", "body")
    shown["vectorConfig"]["body"] = GIVEN | {"vectorIndexType": "none"}
    notes.answers = {"/v1/schema/Note": answer(200, shown)}

    replace(notes.own, notes.read(), ONE)

    assert notes.vectors() == {"head": OLD}


def test_the_vectors_of_a_former_class_cause_one_more_lookup():
    note, notes = Notes("head", "gone").read(with_vector=True), Notes("head")

    for _ in range(2):
        in_block(notes.own, note, ONE)

    assert (notes.vectors(), notes.reads("/v1/schema")) == ({"head": OLD}, 2)


def test_the_vectors_of_a_former_class_hide_no_new_vector_of_another_class():
    note, notes = Notes("head", "body").read(with_vector=True), Notes("head")
    memo = definition("head") | {"class": "Memo"}
    model = typed_class(memo)
    notes.other.schema.create_class(memo)
    notes.own.data_object.create(model(title="tides"), uuid=ONE, vector={"head": OLD})
    notes.other.schema.apply(definition("head", "body") | {"class": "Memo"})
    notes.other.data_object.update({}, "Memo", ONE, {"body": NEW})
    in_block(notes.own, note, ONE)

    notes.own.data_object.replace(notes.other.data_object.get_by_id(ONE, class_name=model))

    assert stored(notes.other, "Memo", "vectors") == {ONE: {"head": OLD, "body": NEW}}


@pytest.mark.parametrize("names", [(), ("head", "body")], ids=str)
@pytest.mark.parametrize("is_typed", [False, True])
def test_an_import_restores_an_object_of_a_deleted_class_with_its_vectors(names, is_typed):
    notes = Notes(*names)
    note = notes.read(with_vector=True)
    notes.other.schema.delete_class("Note")

    notes.own.batch.import_objects([note], notes.model if is_typed else "Note", uuid=lambda _: ONE)

    assert notes.vectors() == (dict.fromkeys(names, OLD) or OLD)


def test_a_typed_class_that_declares_no_vector_takes_one_to_a_new_class(client):
    notes = Notes()
    notes.model = typed_class({"class": "Note", "properties": PROPERTIES})

    create(client, notes.read(with_vector=True), ONE)

    assert stored(client, "Note", "vector") == {ONE: OLD}


def test_an_import_that_names_its_vectors_stores_no_others():
    notes = Notes("head", "body")
    embed = weaviate.Embed(lambda texts: [NEW for _ in texts], "title")

    notes.own.batch.import_objects([notes.read(with_vector=True)], "Note", uuid=lambda _: TWO, vector={"body": embed})

    assert notes.vectors(TWO) == {"body": NEW}


def test_a_block_copies_an_object_to_a_tenant_that_has_another_with_its_uuid(client):
    shared = definition() | {"multiTenancyConfig": {"enabled": True, "autoTenantCreation": True}}
    client.schema.create_class(shared)
    for tenant in "anna", "ben":
        client.data_object.create({"title": tenant}, "Note", ONE, tenant=tenant)
    note = client.data_object.get_by_id(ONE, class_name=typed_class(shared), tenant="anna")

    with client.batch as batch:
        uuid = batch.add_data_object(note, tenant="ben")

    assert stored(client, "Note", tenant="ben") == {ONE: {"title": "ben"}, uuid: {"title": "anna"}}


# Keys that may not read objects


def test_a_write_that_could_erase_an_unread_vector_is_refused():
    notes = Notes()
    notes.hide_objects()

    with pytest.raises(ValueError, match="may not read the vectors of Note"):
        replace(notes.own, notes.read(), ONE)

    assert notes.vectors() == OLD


@pytest.mark.parametrize(
    ("with_vector", "uuid", "given", "vector"),
    [(True, ONE, None, OLD), (False, ONE, NEW, NEW), (False, TWO, None, None)],
    ids=["read", "given", "a copy"],
)
def test_a_write_that_erases_no_unread_vector_passes(with_vector, uuid, given, vector):
    notes = Notes()
    notes.hide_objects()

    replace(notes.own, notes.read(with_vector=with_vector), uuid, given)

    assert notes.vectors(uuid) == vector


def test_a_list_that_was_read_in_part_is_not_written_unless_it_is_emptied():
    notes = Notes()
    note = notes.selected(notes.model.lines.label)
    notes.hide_objects()
    note.lines.append(note.lines[0])

    with pytest.raises(ValueError, match=r"would erase the rest\. "):
        notes.own.data_object.update(note)
    assert notes.values() == VALUES

    note.lines.clear()
    notes.own.data_object.update(note)
    assert notes.values()["lines"] == []


# Selections


def test_a_selection_replaces_another_object_as_it_is():
    notes = Notes()
    notes.other.data_object.create(VALUES, "Note", TWO)

    in_block(notes.own, notes.selected(notes.model.title), TWO)

    assert notes.values(TWO) == {"title": "tides"}


def test_a_selection_may_lack_an_empty_list():
    notes = Notes()
    notes.other.data_object.replace({"title": "tides", "lines": []}, "Note", ONE)

    in_block(notes.own, notes.selected(notes.model.title), ONE)

    assert notes.values() == {"title": "tides"}


def test_a_whole_object_removes_a_value_that_another_program_has_added_since():
    notes = Notes()
    notes.other.data_object.replace({"title": "tides"}, "Note", ONE)
    note = notes.read()
    notes.other.data_object.update({"later": 1}, "Note", ONE)

    in_block(notes.own, note, ONE)

    assert notes.values() == {"title": "tides"}


def test_a_whole_write_may_empty_a_list_that_was_read_in_part():
    notes = Notes()
    note = notes.selected(notes.model.title, notes.model.likes, notes.model.lines.label)
    note.lines.clear()

    in_block(notes.own, note, ONE)

    assert notes.values() == VALUES | {"lines": []}


# Rows of SQLModel, which `test_sqlmodel_rows.py` has for real in the long part


class TableRow(Row):
    """A model as SQLAlchemy maps it."""


TableRow._sa_class_manager = None


def with_deferred_title(likes=2):
    row = TableRow(likes=likes)
    mapper = SimpleNamespace(columns={"likes": None, "title": None}, primary_key=["likes"])
    mapper.get_property_by_column = lambda name: SimpleNamespace(key=name)
    state = SimpleNamespace(transient=False, has_identity=True, expired=False, expired_attributes=set(), mapper=mapper)
    vars(row)["_sa_instance_state"] = state
    del vars(row)["title"]
    return row


@pytest.mark.parametrize("write", [replace, in_block])
def test_a_deferred_column_is_left_out_only_if_no_value_is_stored_for_it(write):
    notes = Notes()
    notes.other.data_object.create({"likes": 1, "lines": LINES}, "Note", TWO)

    with pytest.raises(REFUSAL, match=r"TableRow\.title is not loaded"):
        write(notes.own, with_deferred_title(), ONE)
    write(notes.own, with_deferred_title(), TWO)

    assert stored(notes.other, "Note") == {ONE: VALUES, TWO: {"likes": 2}}


def test_a_row_with_a_deferred_column_passes_the_other_rules_too():
    with pytest.raises(ValueError, match="rounded-integer"):
        replace(Notes().own, with_deferred_title(2**60 + 1), TWO)


def test_a_deferred_column_whose_value_the_write_has_passes():
    class Titled(TableRow):
        @pydantic.model_serializer
        def dump(self):
            return {"title": "waves"}

    Titled._sa_class_manager = None
    notes, row = Notes(), with_deferred_title()
    object.__setattr__(row, "__class__", Titled)

    replace(notes.own, row, ONE, NEW)

    assert notes.values() == {"title": "waves"}
