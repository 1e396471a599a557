"""An import stops before it erases a field of a nested object for which its rows have no key."""

import json

import pytest

from tests.support.definitions import declare, stored, typed, uid
from tests.support.stand_ins import DisguisedLocalMode
from tests.unit.files.inputs import ARROW_FORMS, FORMS, written
from weaviate.files.sources import table_sources

SIZE = declare("size", "object", *typed(width="int", height="int"))
SHELF = declare("shelf", "object", *typed(room="text", row="int", note="text"), SIZE)
LOANS = declare("loans", "object[]", *typed(reader="text", days="int"))
BOOK = {"class": "Book", "vectorizer": "none", "properties": [SHELF, LOANS]}
PLACE = {"room": "Hall", "row": 2, "size": {"width": 3, "height": 4}}
ROW = {"id": uid(1), "shelf": PLACE, "loans": [{"reader": "Ada"}, {"reader": "Ben", "days": 7}]}
CONTAINERS = [*FORMS, *ARROW_FORMS, "dataclass", "pydantic"]


@pytest.fixture(autouse=True)
def _stored_book(books):
    books.client.schema.create_class(BOOK)
    books.load([ROW])


def load(books, form, **values):
    row = ROW | values
    if form in {"csv", "xlsx"}:
        row["shelf"] = json.dumps(row["shelf"])
    return books.load(written([row], form, books.folder))


@pytest.mark.parametrize("form", CONTAINERS)
@pytest.mark.parametrize(
    ("values", "lost"),
    [
        ({"shelf": {"room": "Attic"}}, "shelf.row, shelf.size"),
        ({"shelf": PLACE | {"size": {"width": 1}}}, "shelf.size.height"),
        ({"loans": [{"reader": "Ada"}, {"reader": "Ben"}]}, "loans.days"),
    ],
)
def test_a_row_without_a_stored_field_is_refused(books, form, values, lost):
    before = books.contents()

    with pytest.raises(ValueError, match=f"a row would erase {lost} of the stored object .* with None for those"):
        load(books, form, **values)

    assert books.contents() == before


@pytest.mark.parametrize("form", CONTAINERS)
def test_none_erases_a_field_on_purpose(books, form):
    load(books, form, shelf={"room": "Attic", "row": None, "size": None}, loans=[{"reader": "Cy", "days": None}] * 2)

    (shelf,) = books.column("shelf")
    assert {name: value for name, value in shelf.items() if value is not None} == {"room": "Attic"}


def test_a_row_that_lacks_nothing_but_a_stored_field_is_refused(books):
    with pytest.raises(ValueError, match=r"a row would erase shelf\.row, shelf\.size"):
        books.load([ROW | {"shelf": {"room": "Attic"}}], vector=[[1, 2]])

    assert books.column("shelf") == [PLACE]


def test_a_nested_object_that_was_not_stored_before_may_lack_a_field(books):
    books.load([ROW | {"shelf": PLACE | {"size": None}}])

    books.load([ROW | {"shelf": PLACE | {"size": {"width": 1}}}])

    assert books.column("shelf") == [PLACE | {"size": {"width": 1}}]


def test_none_erases_a_field_in_polars_without_arrow(books, monkeypatch):
    monkeypatch.setattr(table_sources, "_fits_arrow", lambda _: False)

    assert load(books, "polars", shelf=PLACE | {"row": None}).stored == 1


@pytest.mark.parametrize(
    ("values", "options"),
    [
        ({"shelf": PLACE | {"row": 5}}, {}),
        ({"shelf": PLACE | {"row": "n/a"}}, {}),
        ({"shelf": {}, "loans": []}, {}),
        ({"loans": [{"days": 1}, {"reader": "Cy"}]}, {}),
        ({"loans": [{"reader": "Ada"}]}, {}),
        ({"id": uid(2), "shelf": {"room": "Attic"}}, {}),
        ({"shelf": {"room": "Attic"}}, {"if_exists": "replace"}),
        ({}, {"rename": {"shelf.row": None}}),
    ],
    ids=str,
)
def test_rows_that_lose_nothing_unasked_are_stored(books, values, options):
    assert books.load([ROW | values], **options).stored == 1


def test_rows_with_all_fields_take_no_look_up():
    server = DisguisedLocalMode()
    rows = [ROW | {"shelf": PLACE | {"note": None}}]
    counts = []
    with server.client() as client:
        client.schema.create_class(BOOK)
        for options in {"if_exists": "replace"}, {"if_exists": "replace"}, {}:  # the first one fills the caches
            server.requests.clear()
            client.batch.import_objects(rows, "Book", vector=[[1, 2]], **options)
            counts.append(len(server.requests))
        assert len(stored(client, "Book")) == 1

    assert counts[2] == counts[1]
