"""Required properties: every write to a typed class checks them, and so does every read of a value."""

import json
import logging
import re

import pytest
from pydantic import BaseModel

from tests.support.definitions import declare
from tests.support.tools import generated_module
from weaviate.exceptions import BatchError, ResultValueError

pytestmark = [
    pytest.mark.same_on_all_versions,
    pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms"),
]

FIRST, SECOND = "00000000-0000-4000-8000-000000000001", "00000000-0000-4000-8000-000000000002"
LACKS_TITLE = r"Parcel\.title is required, but the object has no value for it"
REMOVES_TITLE = r"Parcel\.title is required, so it can't be None"
LACKS_CITY = r"ParcelStops\.city is required, but the object has no value for it"


PARCEL = {
    "class": "Parcel",
    "vectorizer": "none",
    "properties": [
        declare("title", "text"),
        declare("weightGrams", "int"),
        declare("note", "text"),
        declare("stops", "object[]", declare("city", "text"), declare("street", "text")),
    ],
}
LISTS = {f"{kind}s": f"{kind}[]" for kind in ("text", "int", "number", "boolean", "date", "uuid")}
CRATE = {
    "class": "Crate",
    "vectorizer": "none",
    "properties": [
        *(declare(name, data_type) for name, data_type in LISTS.items()),
        *(declare(name, name) for name in ("text", "int", "number", "boolean")),
        declare("label", "object", declare("color", "text")),
        declare("labels", "object[]", declare("color", "text")),
    ],
}


@pytest.fixture(scope="module")
def post(tmp_path_factory):
    """The generated module."""
    path = tmp_path_factory.mktemp("required") / "required_post.py"
    required = [f"--required={name}" for name in ("Parcel.title", "Parcel.weightGrams", "Parcel.stops.city", "Crate.*")]
    return generated_module(path, {"classes": [PARCEL, CRATE]}, *required)


@pytest.fixture
def client(connect):
    """A client whose server has one complete parcel."""
    with connect() as client:
        client.schema.create_class(PARCEL)
        client.data_object.create({"title": "Books", "weightGrams": 900}, "Parcel", FIRST)
        yield client
        client.schema.delete_class("Parcel")


def stored(client):
    return {item["id"]: item["properties"] for item in client.data_object.iterate("Parcel")}


UNCHANGED = {FIRST: {"title": "Books", "weightGrams": 900}}


class Draft(BaseModel):
    title: str | None = None
    weight_grams: int = 1


def test_a_whole_object_without_a_required_property_is_not_sent(client, post):
    incomplete = [post.Parcel(weight_grams=1), {"weight_grams": 1}, {"title": None, "weightGrams": 1}, Draft()]

    for item in incomplete:
        with pytest.raises(ValueError, match=LACKS_TITLE):
            client.data_object.create(item, post.Parcel)
        with pytest.raises(ValueError, match=LACKS_TITLE):
            client.data_object.replace(item, post.Parcel, FIRST)
        with client.batch as batch, pytest.raises(ValueError, match=LACKS_TITLE):
            batch.add_data_object(item, post.Parcel)
        verdict = client.data_object.validate(item, post.Parcel, SECOND)
        assert not verdict["valid"]
        assert re.match(LACKS_TITLE, verdict["error"][0]["message"])
    with pytest.raises(ValueError, match=LACKS_TITLE):
        client.data_object.create(post.Parcel(weight_grams=1))

    assert stored(client) == UNCHANGED


def test_a_key_with_a_capital_letter_is_the_property(client, post):
    client.data_object.create({"Title": "Tea", "WeightGrams": 5}, post.Parcel, SECOND)

    assert stored(client)[SECOND] == {"title": "Tea", "weightGrams": 5}
    with pytest.raises(ValueError, match=REMOVES_TITLE):
        client.data_object.update({"Title": None}, post.Parcel, SECOND)


def test_an_import_fails_only_the_rows_without_a_required_property(client, post, tmp_path):
    pyarrow = pytest.importorskip("pyarrow")
    rows = [{"title": "Tea", "weight_grams": 1}, {"title": "Air", "weight_grams": None}]
    table, lines = tmp_path / "parcels.csv", tmp_path / "parcels.jsonl"
    table.write_text("title,weight_grams\nTea,1\nAir,\n")
    lines.write_text("\n".join(map(json.dumps, rows)))
    typed = [post.Parcel(title="Tea", weight_grams=1), post.Parcel(title="Air")]
    sources = [rows, iter(rows), table, lines, pyarrow.Table.from_pylist(rows), typed]

    for source in sources:
        with pytest.raises(BatchError, match="1 of 2") as raised:
            client.batch.import_objects(source, "Parcel" if source is typed else post.Parcel)

        result = raised.value.result
        assert (result.stored, [item.index for item in result.failed]) == (1, [1])
        assert "Parcel.weight_grams is required" in result.failed[0].reason
    assert sorted(item["title"] for item in stored(client).values()) == ["Books", *["Tea"] * len(sources)]


def test_an_update_may_leave_out_a_required_property(client, post):
    client.data_object.update({"note": "fragile"}, post.Parcel, FIRST)
    client.data_object.update(post.Parcel(weight_grams=2), uuid=FIRST)
    client.data_object.update(Draft(weight_grams=3), post.Parcel, FIRST)
    result = client.batch.update_objects(post.Parcel, [{"id": FIRST, "note": "dry"}], upsert=True)

    assert not result.failed
    assert stored(client) == {FIRST: {"title": "Books", "weightGrams": 3, "note": "dry"}}


def test_an_update_cannot_remove_a_required_property(client, post):
    parcel = client.data_object.get_by_id(FIRST, class_name=post.Parcel)

    with pytest.raises(ValueError, match=REMOVES_TITLE):
        parcel.title = None
    for changes in {"title": None}, Draft(title=None):
        with pytest.raises(ValueError, match=REMOVES_TITLE):
            client.data_object.update(changes, post.Parcel, FIRST)
    with pytest.raises(ValueError, match=REMOVES_TITLE):
        client.batch.update_objects(post.Parcel, {"title": None}, where=post.Parcel.weight_grams > 0)
    with pytest.raises(BatchError, match=REMOVES_TITLE):
        client.batch.update_objects(post.Parcel, [{"id": FIRST, "title": None}])

    assert stored(client) == UNCHANGED


@pytest.mark.parametrize("dry_run", [False, True])
def test_an_upsert_creates_no_object_without_a_required_property(client, post, dry_run):
    for row in {"id": SECOND, "weight_grams": 1}, post.Parcel(uuid=SECOND, weight_grams=1):
        with pytest.warns(UserWarning, match=LACKS_TITLE) if dry_run else pytest.raises(BatchError, match=LACKS_TITLE):
            client.batch.update_objects(post.Parcel, [row], upsert=True, dry_run=dry_run)

    assert stored(client) == UNCHANGED


def test_each_nested_object_of_a_write_needs_its_required_properties(client, post):
    stops = [{"city": "Kiel"}, {"street": "Quay"}]

    with pytest.raises(ValueError, match=LACKS_CITY):
        client.data_object.create({"title": "Tea", "weightGrams": 1, "stops": stops}, post.Parcel)
    with pytest.raises(ValueError, match=LACKS_CITY):
        client.data_object.update({"stops": stops}, post.Parcel, FIRST)
    with pytest.raises(ValueError, match=LACKS_CITY):
        client.data_object.update(post.Parcel(stops=[post.ParcelStops(street="Quay")]), uuid=FIRST)

    assert stored(client) == UNCHANGED


def test_typed_objects_and_arrays_inside_a_dict_are_checked_too(client, post):
    numpy = pytest.importorskip("numpy")

    for stops in [post.ParcelStops(street="Dam")], numpy.array([{"street": "Dam"}]):
        row = {"title": "Tea", "weight_grams": 1, "stops": stops}
        with pytest.raises(ValueError, match=LACKS_CITY):
            client.data_object.create(row, post.Parcel)
        with pytest.raises(ValueError, match=LACKS_CITY):
            client.data_object.update(row, post.Parcel, FIRST)
        with pytest.raises(BatchError, match=LACKS_CITY):
            client.batch.import_objects([row], post.Parcel)

    assert stored(client) == UNCHANGED


def test_reading_a_stored_none_names_the_object_and_the_property(client, post):
    client.data_object.replace({"weightGrams": 1, "stops": [{"street": "Quay"}]}, "Parcel", FIRST)
    parcels = [
        client.data_object.get_by_id(FIRST, class_name=post.Parcel),
        *client.data_object.iterate(post.Parcel),
        *client.query.get(post.Parcel).do(),
        *client.query.get(post.Parcel, [post.Parcel.title, post.Parcel.stops]).do(),
    ]

    for parcel in parcels:
        with pytest.raises(ResultValueError, match=rf"Parcel\.title is required, but the object {FIRST} has no value"):
            _ = parcel.title
        with pytest.raises(ResultValueError, match=rf"ParcelStops\.city is required, but the object {FIRST} has no"):
            _ = parcel.stops[0].city
        assert parcel.to_dict().get("title") is None
        assert "Quay" in repr(parcel)


def test_an_object_with_a_stored_none_can_be_updated_and_repaired(client, post):
    client.data_object.replace({"weightGrams": 1}, "Parcel", FIRST)
    parcel = client.data_object.get_by_id(FIRST, class_name=post.Parcel)

    parcel.weight_grams = 900
    client.data_object.update(parcel)
    with pytest.raises(ValueError, match=LACKS_TITLE):
        client.data_object.replace(parcel)
    parcel.title = "Books"
    client.data_object.update(parcel)

    assert stored(client) == UNCHANGED


def test_into_follows_the_annotation_for_a_stored_none(client, post):
    client.data_object.replace({"weightGrams": 1}, "Parcel", FIRST)

    assert client.query.get(post.Parcel).into(Draft).do() == [Draft(title=None, weight_grams=1)]


def test_a_required_property_that_was_not_selected_is_an_attribute_error(client, post):
    (parcel,) = client.query.get(post.Parcel, [post.Parcel.note]).do()

    with pytest.raises(AttributeError, match=r"Parcel\.title was not selected"):
        _ = parcel.title


def test_empty_values_are_values(connect, post):
    empty = {name: [] for name in [*LISTS, "labels"]} | {"text": "", "int": 0, "number": 0, "boolean": False}
    empty |= {"label": post.CrateLabel()}
    with connect() as client:
        client.schema.create_class(CRATE)
        client.data_object.create(post.Crate(**empty))
        client.batch.import_objects([post.Crate(**empty)], post.Crate)
        updated = client.data_object.create(post.Crate(**empty | {"texts": ["a"], "ints": [1], "text": "a"}))
        client.data_object.update(post.Crate(**empty), uuid=updated)

        crates = [*client.query.get(post.Crate).do()]
        crates += client.data_object.iterate(post.Crate)
        crates += [client.data_object.get_by_id(crate.uuid, class_name=post.Crate) for crate in crates[:3]]
        client.schema.delete_class("Crate")

    assert len(crates) == 9
    for crate in crates:
        assert {name: getattr(crate, name) for name in empty} | {"label": empty["label"]} == empty
        assert crate.label.color is None


@pytest.mark.parametrize("order", ["asc", "desc"])
def test_a_sort_by_a_required_property_is_the_plain_request(client, post, caplog, order):
    client.data_object.create(post.Parcel(title="Tea", weight_grams=5))
    weight = post.Parcel.weight_grams
    query = client.query.get(post.Parcel, [weight]).with_sort(getattr(weight, order)())
    client.query.get(post.Parcel, [weight]).do()  # the first query finds out which API answers

    with caplog.at_level(logging.DEBUG, "weaviate"):
        alone = query.do()
        (among_others,) = client.query.multi_get([query.copy().with_alias("sorted")]).do()

    assert [parcel.weight_grams for parcel in alone] == sorted([5, 900], reverse=order == "desc")
    assert among_others == alone
    assert "workaround" not in caplog.text
    assert caplog.text.count(" attempt 1") == 2, caplog.text


def test_a_sort_by_an_optional_property_still_finds_the_objects_without_a_value(client, post):
    client.data_object.create({"title": "Air"}, "Parcel")
    query = client.query.get("Parcel", ["title"]).with_sort({"path": ["weightGrams"], "order": "asc"})

    assert query.do()["data"]["Get"]["Parcel"] == [{"title": "Books"}, {"title": "Air"}]
