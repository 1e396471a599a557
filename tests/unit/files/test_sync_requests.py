"""`delete_missing` with the limits of a server, its replicas, its roles and its errors."""

from contextlib import nullcontext

import pytest

import weaviate
from tests.support.cluster import CLASS, DELETION, LIST, QUERY, ClusterNode, error
from tests.support.declared_models import chunk_class
from tests.support.definitions import ONE, prop
from tests.support.stand_ins import URL
from weaviate.exceptions import QueryValueError, WeaviateBaseError, WriteRefusedError
from weaviate.local.server_settings import Settings
from weaviate.util import key_uuid

STRAY = "ffffffff-0000-4000-8000-000000000000"
SEA = {"path": ["title"], "operator": "Equal", "valueText": "sea"}


class Notes(ClusterNode):
    """A class with the notes a to f, which have the title "sea"."""

    def __init__(self, settings=None, **definition):
        super().__init__(production_schema=True, settings=settings)
        self.own.ask("POST", "/schema", chunk_class(CLASS, **definition))
        for doc in "abcdef":
            self.put(doc)
        self.client = weaviate.Client(URL, transport=self)

    def put(self, doc, **values):
        self.own.put(key_uuid(CLASS, doc), {"doc": doc, "title": "sea"} | values, None)

    def sync(self, docs, scope="all", uuid="doc"):
        rows = [{"doc": doc, "title": "sea"} for doc in docs]
        return self.client.batch.import_objects(rows, CLASS, uuid=uuid, delete_missing=scope, if_exists="replace")

    def has(self, doc):
        return self.client.data_object.exists(key_uuid(CLASS, doc), CLASS)

    def docs(self):
        return "".join(filter(self.has, "abcdefg"))

    def deletions(self):
        return [each for each in self.asked if each.is_one_of(DELETION) and each.is_write]


def test_the_missing_objects_are_deleted_in_parts(monkeypatch):
    monkeypatch.setattr("weaviate.files.jobs.missing_objects._UUIDS_PER_REQUEST", 2)
    notes = Notes()

    assert notes.sync("a").deleted == 5

    assert (notes.docs(), len(notes.deletions())) == ("a", 3)


def test_more_objects_are_deleted_than_the_server_deletes_at_once():
    notes = Notes(Settings(maximum_results=4))

    assert notes.sync("a").deleted == 5

    assert notes.docs() == "a"


def test_an_expired_object_of_the_scope_is_deleted():
    expiry = {"enabled": True, "deleteOn": "until", "defaultTtl": 0, "filterExpiredObjects": True}
    notes = Notes(properties=[*chunk_class()["properties"], prop("until", "date")], objectTtlConfig=expiry)
    notes.put("b", until="2020-01-01T00:00:00Z")

    assert notes.sync("acdef", SEA).deleted == 1


@pytest.mark.parametrize(("level", "lost"), [(None, 1), ("ONE", 2)])
def test_a_sync_needs_only_the_replicas_of_its_consistency_level(level, lost):
    notes = Notes(replicationConfig={"factor": 3})
    notes.client.batch.configure(consistency_level=level)
    notes.lost = lost

    assert notes.sync("a").deleted == 5

    assert {each.level for each in notes.deletions()} == {level}


def test_a_scope_that_can_not_be_listed_stops_the_import_before_it_writes():
    notes = Notes()
    notes.outage = lambda asked: (
        error(asked, 403, "forbidden") if asked.is_one_of(f"{LIST}|{QUERY}|{DELETION}") else None
    )

    with pytest.raises(WeaviateBaseError, match="forbidden"):
        notes.sync("g")

    assert notes.docs() == "abcdef"


def test_an_unknown_key_does_not_widen_the_scope():
    notes = Notes()

    with pytest.raises(QueryValueError, match=r"^delete_missing\b.*unless"):
        notes.sync("a", SEA | {"unless": "b"})

    assert notes.docs() == "abcdef"


@pytest.mark.parametrize("path", [["title"], ["source", "Book", "title"]])
def test_a_pattern_is_refused_if_the_key_may_not_read_its_tokenization(path):
    notes = Notes()
    notes.key = "role"

    with pytest.raises(ValueError, match="may match single words"):
        notes.sync("a", {"path": path, "operator": "Like", "valueText": "se*"})

    assert notes.docs() == "abcdef"


def test_a_pattern_may_follow_a_reference_to_whole_texts_of_another_class():
    notes = Notes()
    notes.client.schema.create_class({"class": "Book", "properties": [prop("path", "text", tokenization="field")]})
    notes.client.data_object.create({"path": "sea.md"}, "Book", ONE)
    notes.client.schema.property.create(CLASS, prop("source", "Book"))
    source = [{"beacon": f"weaviate://localhost/Book/{ONE}"}]
    notes.put("b", source=source)
    scope = {"path": ["source", "Book", "path"], "operator": "Like", "valueText": "sea*"}

    notes.client.batch.import_objects([{"doc": "g", "source": source}], CLASS, uuid="doc", delete_missing=scope)

    assert notes.docs() == "acdefg"


def notes_with_a_stray(**definition):
    """Return notes with a vector and a text in the note g, whose uuid does not come from its key."""
    notes = Notes(**definition)
    for number in range(20):  # these fill the sample of keys
        notes.put(f"old {number}")
    notes.client.data_object.create({"doc": "g", "text": "mine"}, CLASS, STRAY, vector=[1.0, 0.0])
    return notes


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("factor", [1, 3])
@pytest.mark.parametrize(
    ("values", "options", "lost"),
    [
        ({}, {}, "text, the vector"),
        ({"text": "new"}, {}, "the vector"),
        ({"text": "new", "vector": [0.0, 1.0]}, {"if_exists": "skip"}, "text"),
        ({"text": "new", "vector": [0.0, 1.0]}, {}, None),
        ({"text": "new", "vector": [0.0, 1.0]}, {"rename": {"text": None}}, None),
        ({}, {"if_exists": "replace"}, None),
    ],
)
def test_an_import_deletes_the_object_of_a_row_only_if_it_could_replace_it(factor, values, options, lost):
    notes = notes_with_a_stray(replicationConfig={"factor": factor})
    client = notes.client.with_options(accept=["mass-delete"])

    for _ in range(2):
        with pytest.raises(WriteRefusedError, match=f"{STRAY} with {lost}, although") if lost else nullcontext():
            client.batch.import_objects([{"doc": "g"} | values], CLASS, uuid="doc", delete_missing="all", **options)

    assert client.data_object.exists(STRAY, CLASS) == bool(lost)


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.filterwarnings("ignore:The objects come from one replica")
def test_an_update_keeps_the_object_of_a_row_if_the_key_may_not_read_the_class():
    notes = notes_with_a_stray()
    notes.key = "role"
    batch = weaviate.Client(URL, transport=notes).with_options(accept=["mass-delete"]).batch

    with pytest.raises(WriteRefusedError, match=f"{STRAY} with text, although"):
        batch.update_objects(CLASS, [{"doc": "g"}], uuid="doc", upsert=True, delete_missing="all")

    assert notes.client.data_object.exists(STRAY, CLASS)


def test_a_function_may_give_several_rows_one_uuid():
    notes = Notes()

    assert notes.sync("aab", uuid=lambda row: key_uuid(CLASS, row["doc"])).deleted == 4

    assert notes.docs() == "ab"


def test_a_source_without_rows_is_no_error_if_another_program_has_emptied_the_scope():
    notes = Notes()

    def source():
        for doc in "abcdef":
            notes.put(doc, title="land")
        yield from ()

    assert notes.client.batch.import_objects(source(), CLASS, uuid="doc", delete_missing=SEA).deleted == 0

    assert notes.docs() == "abcdef"
