"""An input for each rule of `weaviate/_write/rules.py`, and what must come of it. A new rule needs a case here."""

from __future__ import annotations

from collections.abc import Callable, Collection
from datetime import UTC, datetime
from typing import Any, NamedTuple

import weaviate
from tests.support.definitions import ONE, declare, typed
from tests.unit.write.write_paths import CONTAINERS, ITEM, OBJECTS, OWN, TABLES, TYPED, computed_from, embed
from weaviate._core.definitions import properties_by_name, without_properties
from weaviate._write import classes, exported_vectors, imported_rows, names, open_texts, origins, values, vectors
from weaviate._write.write import ALL, PATCHES, Rule

USUAL = CONTAINERS.keys() - {"selected object"}
DEFAULT_KEYWORDS = {"uuid": None, "if_exists": None}.items()
ROWS = [[1.0, 2.0], [3.0, 4.0]]
MULTIMODAL = {"vectorizer": {"multi2vec-clip": {"textFields": ["note"]}}, "vectorIndexType": "hnsw"}


class Result(NamedTuple):
    """What a write has left: the stored object, the class, and the requests."""

    kind: str
    item: dict
    definition: dict
    requests: list


def has_written_values(case: Case, result: Result) -> bool:
    return all(result.item["properties"].get(name) == value for name, value in case.values.items())


class Case(NamedTuple):
    """A write of `values` and `vector`, by each path of these `kinds`, in each of these `containers`.

    Where the rule runs, the write must fail with a text that matches `refusal`, and change nothing. Without a
    `refusal`, and on the rule's other paths, `is_right` must hold for the result. `may_refuse` matches the errors of
    the containers and jobs that check the input themselves, before the rule can correct it. `options` are further
    keywords of the call, and `earlier_rows` were imported before. `version` is a release that has the rule's bug, if
    the newest one has fixed it.
    """

    rule: Rule
    values: dict
    refusal: str | None = None
    is_right: Callable[[Case, Result], bool] = has_written_values
    vector: Any = None
    containers: Collection[str] = USUAL
    kinds: Collection[str] = ALL
    definition: dict = ITEM
    may_refuse: str | None = None
    options: Collection[tuple[str, Any]] = ()
    earlier_rows: Collection[dict] = ()
    version: str | None = None


def has_own_vector(_, result):
    # A copy can have only the vectors that its original was read with.
    return result.item["vectors"].get("own") == (None if result.kind == "create" else OWN)


def leaves_no_dead_vector(_, result):
    has_lost_it = result.kind != "create" and "own" not in result.item["vectors"]
    return not (has_lost_it and any(each.method == "PUT" for each in result.requests))


def has_no_note_in_its_vector(_, result):
    return "note" not in result.item["properties"] and result.item["vectors"].get("body") != embed(["salary"])[0]


def has_vector_of_new_note(_, result):
    return result.item["vectors"]["body"] == embed([result.item["properties"]["note"]])[0] != embed(["salary"])[0]


def has_declared_tokenization(_, result):
    return properties_by_name(result.definition)["codes"]["tokenization"] == "field"


def with_nested(name, data_type, **fields):
    return ITEM | {"properties": [*ITEM["properties"], declare(name, data_type, *typed(**fields))]}


CASES = {
    "title beside Title": Case(
        names.ONE_SPELLING,
        {"title": "waves", "Title": "storms"},
        "leave one out|both|same property",
        containers=USUAL - OBJECTS,
    ),
    "an integer beyond 2**53": Case(values.ROUNDED_INTEGER, {"count": 2**60 + 1}, "is 1152921504606846977, "),
    "a third field of a place": Case(
        values.PLACE_FIELDS, {"place": {"latitude": 1.5, "longitude": 2.5, "height": 3}}, "height"
    ),
    "a nested pair of texts": Case(
        values.FALSE_COORDINATES,
        {"spot": {"latitude": "52N", "longitude": "4E"}},
        "latitude",
        containers={"dict"},
        definition=with_nested("spot", "object", latitude="text", longitude="text"),
    ),
    "nested objects with a beacon": Case(
        values.FALSE_REFERENCES,
        {"pings": [{"beacon": "north", "label": "weak"}]},
        "lose 'label'",
        containers={"dict"},
        definition=with_nested("pings", "object[]", beacon="text", label="text"),
    ),
    "a hash for a blobHash": Case(values.HASHED_TWICE, {"scan": "ab" * 32}, "has a hash in place of its blob"),
    "a blank text in a field": Case(values.BLANK_TEXT, {"codes": ["a-1", ""]}, "Item.codes has a blank text"),
    "a far date": Case(values.FAR_DATE, {"day": datetime(9999, 12, 31, tzinfo=UTC)}, "Item.day is 9999-12-31"),
    "1.0 for an int": Case(values.WHOLE_FLOATS, {"count": 1.0}, may_refuse="count must be int"),
    "nested lists as the vector": Case(vectors.VECTOR_SHAPE, {"count": 1}, "list of lists|need a name", vector=ROWS),
    "nested lists as a named vector": Case(vectors.VECTOR_SHAPE, {"count": 1}, "list of lists", vector={"own": ROWS}),
    "a selection that is written whole": Case(
        origins.UNREAD_VALUES,
        {"title": "waves"},
        "has only what a query selected",
        containers={"selected object"},
        kinds={"add", "import"},  # `replace` takes no selection at all
    ),
    # Its container needs SQLModel, a large package. So `test_sqlmodel_rows.py` has these writes.
    "a row with a deferred column": Case(origins.UNLOADED_COLUMNS, {}, containers=()),
    "a list that was read in part": Case(
        origins.PARTIAL_LISTS, {}, "would erase remark", containers={"selected object"}, kinds=PATCHES
    ),
    "an object that is written back": Case(
        origins.OWN_VECTORS, {"count": 1}, is_right=has_own_vector, containers={"read object"}
    ),
    "a replacement that changes no text": Case(
        origins.REPLACED_VECTORS,
        {"title": "tides", "note": "salary", "count": 1},
        is_right=has_own_vector,
        containers={"dict", "dict for a typed class", "model"},
        kinds={"replace"},
    ),
    "a reference that was read": Case(
        origins.STORED_REFERENCES,
        {"links": [{"beacon": f"weaviate://localhost/Item/{ONE}", "href": f"/v1/objects/Item/{ONE}"}]},
        is_right=lambda _, result: len(result.item["properties"]["links"]) == 1,
        containers={"dict"},
        kinds={"patch"},
        definition=ITEM | {"properties": [*ITEM["properties"], declare("links", "Item")]},
    ),
    "an object that was read, in a block without a uuid": Case(
        origins.DUPLICATE,
        {"count": 1},
        "stored again under a new uuid",
        containers={"read object"},
        kinds={"add"},
        options={"uuid": None}.items(),
    ),
    # The next rules are about what only an import does unasked: it chooses a uuid, or replaces the object of a key.
    "an object that was read, without a key": Case(
        imported_rows.SECOND_COPY,
        {"count": 1},
        "stored again under a new uuid",
        containers={"read object"},
        kinds={"import"},
        options=DEFAULT_KEYWORDS,
    ),
    "a dump with a column uuid": Case(
        imported_rows.SECOND_COPY,
        {"uuid": ONE, "count": 1},
        'comes from the stored object .* pass uuid="uuid"',
        containers={"dict"},
        kinds={"import"},
        # Without this property, the plan of the import would stop before the rule.
        definition=ITEM | {"properties": [*ITEM["properties"], *typed(uuid="text")]},
        options=DEFAULT_KEYWORDS,
    ),
    "the id of another record": Case(
        imported_rows.OTHER_RECORD,
        {"id": 1, "title": "waves"},
        "has the same id as the stored object",
        containers={"dict", "model", *TABLES},
        kinds={"import"},
        options=DEFAULT_KEYWORDS,
        earlier_rows=[{"id": 1, "title": "tides"}],
    ),
    "a row that lacks stored values": Case(
        imported_rows.ERASURE,
        {"count": 1},
        "would erase",
        containers=USUAL - {"read object"},
        kinds={"import"},
        options={"if_exists": None}.items(),
    ),
    "an export's vector beside an edited text": Case(
        exported_vectors.OLD_EMBEDDINGS,
        {"note": "pay", "vectors.body": embed(["salary"])[0]},
        is_right=has_vector_of_new_note,
        containers={"dict", *TABLES},
        kinds={"import", "bulk patch"},  # other calls take no vector from a column
    ),
    "a write without a named vector": Case(
        vectors.DEAD_VECTOR, {"title": "waves"}, is_right=leaves_no_dead_vector, version="1.39.0"
    ),
    "None for a text of a multimodal vector": Case(
        vectors.KEPT_PART,
        {"title": "waves", "note": None},
        "keep a text in its place in the multimodal vector",
        is_right=has_no_note_in_its_vector,
        containers=USUAL - {"dataframe"},
        definition=ITEM | {"vectorConfig": ITEM["vectorConfig"] | {"body": MULTIMODAL}},
    ),
    "None for an embedded text": Case(
        vectors.KEPT_TEXT,
        {"title": "waves", "note": None},
        "keep it in the vector",
        is_right=has_no_note_in_its_vector,
        containers=USUAL - {"dataframe"},  # its None is an empty cell
    ),
    "the last text of a vector becomes empty": Case(
        vectors.EMPTIED_VECTOR, {"title": "waves", "note": ""}, "leave it in the index"
    ),
    "a number that a vectorizer embeds": Case(
        vectors.KEPT_VALUE,
        {"count": 1},
        "keep the former value of Item.count",
        containers=USUAL & TYPED,
        definition=ITEM | {"vectorConfig": ITEM["vectorConfig"] | {"body": computed_from("note", "count")}},
        version="1.39.0",
    ),
    "an empty list for a named vector": Case(
        vectors.EMPTY_NAMED_VECTOR, {"count": 1}, "can't remove the vector own", vector={"own": []}, kinds={"patch"}
    ),
    "None for the text of an Embed": Case(
        vectors.KEPT_EMBEDDING,
        {"title": None},
        "still find the object by its old one",
        vector=weaviate.Embed(embed, "title"),
        containers=USUAL - TABLES,
        kinds={"bulk patch"},  # other patches take no `Embed`, and a whole write has no old vector
    ),
    "a property that the class lacks": Case(
        classes.DECLARED_CLASS,
        {"codes": ["a-1"]},
        is_right=has_declared_tokenization,
        containers=USUAL & TYPED,
        definition=without_properties(ITEM, ["codes"]),
        may_refuse="Item has no property 'codes'. Correct the name",
    ),
    # `test_extra_properties.py` has these writes, because only a row of `with_extra_properties` has open keys.
    "a hash in an open key": Case(open_texts.OPEN_TEXTS, {}, containers=()),
}
