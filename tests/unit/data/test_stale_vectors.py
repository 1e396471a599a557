"""A write leaves no vector that is made of a former value, and passes if no vector would be."""

from types import SimpleNamespace

import numpy as np
import pytest

import weaviate
from tests.support.definitions import ONE, TWO, declare, stored, typed
from tests.support.expiring_classes import typed as typed_class
from tests.support.stand_ins import DisguisedLocalMode, answer
from weaviate.exceptions import BatchError, WeaviateBaseError

OWN, OTHER = [9.0, 8.0], [7.0, 6.0]
ROWS = [[1.0, 2.0], [3.0, 4.0]]
VALUES = {"title": "tides", "note": "salary", "likes": 1}
PROPERTIES = [
    *typed(title="text", note="text", remark="text", tags="text[]", likes="int", views="int"),
    declare("meta", "object", *typed(label="text", size="int")),
]
GIVEN = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}
MULTI = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw", "vectorIndexConfig": {"multivector": {"enabled": True}}}


def made_of(*sources):
    settings = {"properties": [*sources], "vectorizeClassName": False}
    return {"vectorizer": {"text2vec-openai": settings}, "vectorIndexType": "flat"}


def embed(texts):
    return [[float(len(text)), 1.0] for text in texts]


class Notes(DisguisedLocalMode):
    """A server with one note, in a class with these named vectors. `other` is the client of another program."""

    def __init__(self, values=VALUES, vector=None, tenant=None, **vectors):
        super().__init__(vectorizer=embed)
        self.tenant = tenant
        self.definition = {"class": "Note", "properties": PROPERTIES}
        self.definition |= {"vectorConfig": vectors} if vectors else {"vectorizer": "none"}
        self.definition["multiTenancyConfig"] = {"enabled": bool(tenant), "autoTenantCreation": bool(tenant)}
        self.other = weaviate.Client(":memory:", transport=self.local)
        self.other.schema.create_class(self.definition)
        self.other.data_object.create(values, "Note", ONE, vector, tenant=tenant)
        self.own = self.client(retry=None)

    def update(self, values, uuid=ONE, **options):
        self.own.data_object.update(values, "Note", uuid, tenant=self.tenant, **options)

    def update_row(self, values, uuid=ONE, **options):
        self.own.batch.update_objects("Note", [{"id": uuid, **values}], tenant=self.tenant, **options)

    def import_row(self, values, uuid=ONE):
        self.own.batch.import_objects([{"id": uuid, **values}], "Note", if_exists="replace")

    def hide_objects(self):
        self.answers = {"include=vector": answer(403)}

    def values(self):
        return stored(self.other, "Note", tenant=self.tenant)[ONE]

    def vectors(self, uuid=ONE):
        return stored(self.other, "Note", "vectors", self.tenant)[uuid] or {}


class OldNotes(Notes):
    """The same on a server that leaves dead vectors in its index, and does not embed again for a changed number."""

    version = "1.39.0"


# A list of lists


@pytest.mark.parametrize(
    ("vector", "refusal"),
    [
        (ROWS, "A multi-vector needs its name"),
        ({"head": OWN, "body": ROWS}, "body of Note must be a list of numbers"),
    ],
)
def test_rows_are_refused_for_a_single_vector(vector, refusal):
    notes = Notes(head=GIVEN, body=GIVEN)

    with pytest.raises(ValueError, match=refusal):
        notes.update({"likes": 2}, vector=vector)

    assert notes.values() == VALUES


def test_rows_are_stored_as_a_multi_vector():
    notes = Notes(head=GIVEN, tokens=MULTI)

    notes.update({}, vector={"head": np.array([OWN]), "tokens": ROWS})

    assert notes.vectors() == {"head": OWN, "tokens": ROWS}


@pytest.mark.parametrize("vectors", [{}, {"tokens": {"vectorizer": {"text2multivec-jinaai": {}}}}], ids=str)
def test_rows_pass_if_the_class_does_not_show_a_single_vector(vectors):
    notes = Notes(tokens=MULTI)
    notes.answers = {"/v1/schema/Note": answer(200, notes.definition | {"vectorConfig": vectors})}

    notes.update({}, vector={"tokens": ROWS})

    assert notes.vectors() == {"tokens": ROWS}


# Replacements. Only a batch takes a removed vector out of its index.


@pytest.mark.parametrize("values", [{"note": None}, {"note": ""}, {"tags": []}], ids=str)
def test_a_replace_that_empties_the_sources_of_a_vector_is_a_batch(values):
    notes = OldNotes(head=made_of("title"), body=made_of("note", "tags"))

    notes.own.data_object.replace({"title": "waves"} | values, "Note", ONE)

    assert notes.requests[-1].target == "/v1/batch/objects"


@pytest.mark.parametrize(("vector", "method"), [(OTHER, "PUT"), ({"body": []}, "POST")])
def test_an_unnamed_vector_replaces_the_only_named_one(vector, method):
    notes = OldNotes(vector={"body": OWN}, body=GIVEN)

    notes.own.data_object.replace(VALUES, "Note", ONE, vector)

    assert notes.requests[-1].method == method


def test_an_unnamed_vector_does_not_replace_a_named_one_beside_it():
    notes = OldNotes(vector=OWN)
    notes.other.schema.update_config("Note", {"vectorConfig": {"body": GIVEN}})
    notes.other.data_object.update({}, "Note", ONE, {"body": OWN})

    client = notes.own.with_options(accept=["erased-vector"])
    client.data_object.replace(VALUES | {"title": "waves"}, "Note", ONE, OTHER)

    assert (notes.requests[-1].target, notes.vectors()) == ("/v1/batch/objects", {})


def test_a_replace_without_repairs_is_the_plain_request():
    notes = Notes(vector={"body": OWN}, body=GIVEN)

    notes.own.with_options(repairs=False).data_object.replace(VALUES, "Note", ONE)

    assert notes.requests[-1].method == "PUT"


# Texts of a vectorizer


@pytest.mark.parametrize("text", [None, ""])
def test_a_text_stays_if_it_would_stay_in_the_only_vector(text):
    notes = Notes(body=made_of("note"))

    with pytest.raises(ValueError, match=r"still find the object by it.*batch\.update_objects"):
        notes.update({"note": text})

    assert notes.values() == VALUES


def test_a_text_stays_if_its_vector_would_stay_in_the_index():
    notes = Notes(head=GIVEN, body=made_of("note"))

    with pytest.raises(ValueError, match=r"delete the vector body of Note but leave it in the index.*update_objects"):
        notes.update({"note": ""})

    assert notes.values() == VALUES


def test_a_text_is_not_removed_if_the_object_cannot_be_read():
    notes = Notes(body=made_of("note"))
    notes.hide_objects()

    with pytest.raises(ValueError, match=r"remove Note\.note but keep it in the vector"):
        notes.update({"note": None})

    assert notes.values() == VALUES


def test_a_text_that_no_vector_has_is_removed_beside_one_that_the_object_lacks():
    notes = Notes(body=made_of("note", "remark"))

    notes.update({"title": None, "remark": None, "note": "rent"})

    assert notes.values() == {"note": "rent", "likes": 1}


@pytest.mark.parametrize(
    ("before", "vector", "vectors"),
    [
        (VALUES, None, {"body": made_of("title", "note")}),
        (VALUES, None, {"body": made_of("title"), "head": GIVEN}),
        ({"note": ""}, {"body": OWN}, {"body": made_of("note")}),
        ({"note": ""}, None, {"body": made_of("note"), "head": GIVEN}),
    ],
    ids=["another text stays", "no source", "empty already", "no vector"],
)
def test_a_text_is_emptied_if_no_vector_keeps_it(before, vector, vectors):
    notes = Notes(before, vector, **vectors)

    notes.update({"note": ""})

    assert notes.values()["note"] == ""


def test_a_text_is_emptied_beside_a_new_vector():
    notes = Notes(body=made_of("note"), head=GIVEN)

    notes.update({"note": ""}, vector={"body": OWN})

    assert (notes.values()["note"], notes.vectors()) == ("", {"body": OWN})


@pytest.mark.parametrize("values", [{"note": ""}, {"likes": None}], ids=str)
def test_an_update_of_a_missing_object_gets_the_error_of_the_server(values):
    notes = Notes(body=made_of("note"), head=made_of("title", "likes"))

    with pytest.raises(WeaviateBaseError, match="404"):
        notes.update(values, TWO)


# Numbers of a vectorizer


@pytest.mark.parametrize(
    ("values", "is_typed"),
    [
        ({"likes": 2}, True),
        ({"likes": None}, False),
        ({"likes": None, "title": "waves"}, False),
        ({"views": 5, "likes": None, "title": "waves"}, False),
    ],
    ids=str,
)
def test_a_single_update_leaves_no_former_number_in_a_vector(values, is_typed):
    notes = OldNotes(body=made_of("title", "likes", "views"))

    with pytest.raises(ValueError, match=r"keep the former value of Note\.likes"):
        notes.own.data_object.update(values, typed_class(notes.definition) if is_typed else "Note", ONE)

    assert notes.values() == VALUES


def test_a_row_leaves_no_former_number_in_a_vector():
    notes = OldNotes(body=made_of("title", "likes"))

    with pytest.raises(BatchError, match=r"keep the former value of Note\.likes"):
        notes.update_row({"likes": 2})

    assert notes.values() == VALUES


def test_a_number_stays_if_the_object_cannot_be_read():
    notes = Notes(body=made_of("title", "likes"))
    notes.hide_objects()

    with pytest.raises(ValueError, match=r"keep the former value of Note\.likes"):
        notes.update({"likes": None})


def test_a_number_changes_in_a_tenant_because_the_server_embeds_each_patch_there():
    notes = Notes(tenant="anna", body=made_of("title", "likes"))

    notes.update_row({"likes": 2})

    assert notes.values()["likes"] == 2


def test_a_number_is_removed_if_the_object_has_only_the_vector_that_the_update_gives():
    notes = Notes({}, {"head": OWN}, head=made_of("title", "likes"), body=made_of("note", "likes"))
    notes.other.data_object.update({"likes": 1}, "Note", ONE, {"head": OWN})
    item = notes.other.data_object.get_by_id(ONE, class_name="Note") | {"vectors": {"head": OWN}}
    notes.answers = {"include=vector": answer(200, item)}

    notes.update({"likes": None}, vector={"head": OTHER})

    assert notes.values() == {}


# Texts of an `Embed`


@pytest.mark.parametrize(
    ("names", "embeds"),
    [
        (["body"], weaviate.Embed(embed, "note")),
        (["head", "body"], {"head": weaviate.Embed(embed, "title"), "body": weaviate.Embed(embed, "note")}),
    ],
    ids=["unnamed for the only one", "named"],
)
def test_a_row_leaves_no_former_text_in_the_vector_of_an_embed(names, embeds):
    notes = Notes(vector=dict.fromkeys(names, OWN), **dict.fromkeys(names, GIVEN))

    with pytest.raises(BatchError, match=r"leaves Note\.note without a text.*import_objects\. If you mean it"):
        notes.update_row({"title": "waves", "note": ""}, vector=embeds)

    assert notes.values() == VALUES


@pytest.mark.parametrize(
    ("vector", "row", "sources"),
    [
        ({"head": OWN}, {"note": ""}, ["note"]),
        ({"body": OWN}, {"title": "waves", "note": ""}, ["title", "note"]),
    ],
    ids=["no such vector", "another text"],
)
def test_a_row_empties_a_text_that_no_vector_of_an_embed_keeps(vector, row, sources):
    notes = Notes(vector=vector, head=GIVEN, body=GIVEN)

    notes.update_row(row, vector={"body": weaviate.Embed(embed, sources)})

    assert notes.values() == VALUES | row


def test_a_row_with_a_text_may_give_the_declared_vector_without_its_name():
    notes = Notes(vector={"body": OWN}, body=GIVEN)
    declared = {"Note": {"body": weaviate.Embed(embed, "note")}}
    notes.own = weaviate.Client(":memory:", transport=notes.local, embed=declared)

    notes.update_row({"note": "rent", "likes": None}, vector=lambda _: OTHER)

    assert (notes.values(), notes.vectors()) == ({"title": "tides", "note": "rent"}, {"body": OTHER})


def test_a_typed_object_that_never_had_the_text_of_an_embed_removes_a_number():
    notes = Notes({"likes": 1}, OWN)
    model = typed_class(notes.definition)
    note = notes.own.data_object.get_by_id(ONE, class_name=model)
    note.likes = None

    notes.own.batch.update_objects(model, [note], vector=weaviate.Embed(embed, model.note))

    assert notes.values() == {}


def test_an_upsert_creates_an_object_without_the_text_of_an_embed():
    notes = Notes(vector=OWN)

    notes.update_row({"note": ""}, TWO, vector=weaviate.Embed(embed, "note"), upsert=True)

    assert notes.other.data_object.exists(TWO, "Note")


def test_a_function_with_a_text_replaces_the_vector_of_a_removed_one():
    notes = Notes(vector={"body": OWN}, body=GIVEN)

    notes.update_row({"note": None}, vector={"body": weaviate.Embed(embed, lambda _: "tides")})

    assert notes.vectors() == {"body": embed(["tides"])[0]}


WITH_PARTS = VALUES | {"tags": ["sea", "sand"], "meta": {"label": "old", "size": 1}, "remark": " "}
NO_TEXT = weaviate.Embed(embed, lambda _: None)


@pytest.mark.parametrize("row", [{"note": None}, {"tags": []}, {"tags": ["sea", ""]}, {"meta": None}], ids=str)
def test_a_function_without_a_text_may_have_read_any_text_that_a_row_removes(row):
    notes = Notes(WITH_PARTS, OWN)

    with pytest.raises(BatchError, match=rf"leaves Note\.{min(row)} without a text.*import_objects\. If the vector is"):
        notes.update_row({"title": "waves", "likes": None} | row, vector=NO_TEXT)

    assert notes.values() == WITH_PARTS


@pytest.mark.parametrize("properties", [typed(note="string"), []], ids=["of the older type", "newer than the class"])
def test_a_function_without_a_text_may_have_read_any_property_with_a_text(properties):
    notes = Notes(vector=OWN)
    notes.answers = {"/v1/schema/Note": answer(200, notes.definition | {"properties": properties})}

    with pytest.raises(BatchError, match=r"leaves Note\.note without a text"):
        notes.update_row({"note": ""}, vector=NO_TEXT, upsert=True)

    assert notes.values() == VALUES


@pytest.mark.parametrize("tags", [["sea"], ["sea", "sand", ""]])
def test_a_function_without_a_text_lets_a_row_pass_that_empties_no_text(tags):
    notes = Notes(WITH_PARTS, OWN)

    notes.update_row({"tags": tags, "remark": None, "meta": {"label": "new", "size": None}}, vector=NO_TEXT)

    assert (notes.values()["tags"], notes.values()["meta"]["label"], notes.values().get("remark")) == (
        tags,
        "new",
        None,
    )


# The vector columns of an export

each_job = pytest.mark.parametrize("write", [Notes.import_row, Notes.update_row])


@each_job
def test_only_the_stored_vector_of_a_changed_text_is_embedded_again(write):
    sources = {"head": "title", "body": "note", "foot": "note"}
    notes = Notes(vector=dict.fromkeys(sources, OWN), **{name: made_of(each) for name, each in sources.items()})

    write(notes, VALUES | {"note": "rent", "vectors.head": OWN, "vectors.body": OWN, "vectors.foot": OTHER})

    assert notes.vectors() == {"head": OWN, "body": embed(["rent"])[0], "foot": OTHER}


@pytest.mark.parametrize(("write", "vector"), [(Notes.import_row, embed(["tides"])[0]), (Notes.update_row, OWN)])
def test_only_an_import_changes_the_text_that_its_row_lacks(write, vector):
    notes = Notes(vector={"body": OWN}, body=made_of("title", "note"))

    write(notes, {"title": "tides", "vectors.body": OWN})

    assert notes.vectors() == {"body": vector}


@pytest.mark.parametrize(("note", "vector"), [("rent", embed(["rent"])[0]), ("salary", OWN)])
def test_the_column_vector_stands_for_the_only_named_vector(note, vector):
    notes = Notes(vector={"body": OWN}, body=made_of("note"))

    notes.import_row({"note": note, "vector": OWN})

    assert notes.vectors() == {"body": vector}


def test_among_several_vectors_the_column_vector_is_dropped_only_as_the_old_default():
    notes = Notes(vector={"default": OWN, "head": OTHER}, default=made_of("note"), head=made_of("title"))

    with pytest.raises(BatchError, match="needs one of their names"):
        notes.import_row(VALUES | {"title": "waves", "vector": OWN})
    notes.import_row(VALUES | {"note": "rent", "vector": OWN})

    assert notes.vectors()["default"] == embed(["rent"])[0]


@each_job
def test_an_empty_column_is_no_vector_beside_a_multi_vector(write):
    notes = Notes(body=made_of("note"), tokens=MULTI)

    write(notes, {"properties": {"note": "rent"}, "class": "Note", "vectors": {"body": None, "tokens": ROWS}})

    assert notes.vectors() == {"body": embed(["rent"])[0], "tokens": ROWS}


def test_the_vector_of_a_new_object_is_stored():
    notes = Notes(body=made_of("note"))

    notes.import_row({"note": "rent", "vectors.body": OWN}, TWO)

    assert notes.vectors(TWO) == {"body": OWN}


@pytest.mark.parametrize(("rows", "is_old"), [(ROWS, True), (ROWS[:1], False), (ROWS[::-1], False)])
def test_a_multi_vector_is_old_only_if_all_its_rows_are(rows, is_old):
    notes = Notes(vector={"tokens": ROWS}, tokens=MULTI)
    computed = MULTI | {"vectorizer": {"text2multivec-jinaai": {}}}
    notes.answers = {"/v1/schema/Note": answer(200, notes.definition | {"vectorConfig": {"tokens": computed}})}

    notes.import_row({"note": "rent", "vectors.tokens": rows})

    assert notes.vectors() == ({} if is_old else {"tokens": rows})


class TestAnEmptyVectorInAnUpdate:
    @pytest.mark.parametrize(
        ("names", "given"), [(["own"], []), (["own"], {"own": []}), (["head", "own"], {"own": np.array([])})], ids=str
    )
    def test_is_refused_for_a_stored_own_vector_with_a_name(self, names, given):
        notes = Notes(vector=dict.fromkeys(names, OWN), **dict.fromkeys(names, GIVEN))

        with pytest.raises(ValueError, match="can't remove the vector own"):
            notes.update({"title": "waves"}, vector=given)

        assert notes.values() == VALUES

    @pytest.mark.parametrize(
        ("vectors", "vector", "given"),
        [
            ({}, OWN, []),
            ({"head": GIVEN, "own": GIVEN}, {"head": OWN}, {"own": []}),
            ({"head": GIVEN, "own": GIVEN}, {"head": OWN}, []),
            ({"head": made_of("note")}, None, {"head": []}),
            ({"own": GIVEN}, {"own": OWN}, {"own": SimpleNamespace(tolist=lambda: OTHER)}),
        ],
        ids=["without a name", "not stored", "none of several", "computed", "an array without a length"],
    )
    def test_passes_for_any_other_vector(self, vectors, vector, given):
        notes = Notes(vector=vector, **vectors)

        notes.update({"title": "waves"}, vector=given)

        assert notes.values()["title"] == "waves"

    def test_passes_without_repairs(self):
        notes = Notes(vector={"own": OWN}, own=GIVEN)

        notes.client(repairs=False).data_object.update({"title": "waves"}, "Note", ONE, vector={"own": []})

        assert notes.values()["title"] == "waves"

    @pytest.mark.parametrize(("uuid", "name", "status"), [(TWO, "own", "404"), (ONE, "typo", "422")])
    def test_of_a_missing_object_or_with_a_wrong_name_gets_the_error_of_the_server(self, uuid, name, status):
        with pytest.raises(WeaviateBaseError, match=status):
            Notes(vector={"own": OWN}, own=GIVEN).update({"title": "waves"}, uuid, vector={name: []})


def test_an_empty_text_for_a_missing_object_fails_only_because_that_is_missing():
    with pytest.raises(BatchError) as raised:
        Notes().update_row({"note": ""}, TWO, vector=weaviate.Embed(embed, "note"))

    assert [item.status for item in raised.value.failed] == [404]
