"""A key finds its object however it is spelled, or the job stops. A blank key fails, or is reported."""

import asyncio
import re
from datetime import UTC, date, datetime
from uuid import UUID

import pandas
import pytest

import weaviate
from tests.support.definitions import prop, uid
from tests.support.stand_ins import client_behind
from tests.unit.files.inputs import CHECKSUM, FORMS, IDS, written
from weaviate.connect.transport import Response
from weaviate.exceptions import BatchError
from weaviate.util import generate_uuid5

WRITES = {
    "import": lambda batch, rows, name, key: batch.import_objects(rows, name, uuid=key),
    "replace": lambda batch, rows, name, key: batch.import_objects(rows, name, uuid=key, if_exists="replace"),
    "skip": lambda batch, rows, name, key: batch.import_objects(rows, name, uuid=key, if_exists="skip"),
    "upsert": lambda batch, rows, name, key: batch.update_objects(name, rows, uuid=key, upsert=True),
    "update": lambda batch, rows, name, key: batch.update_objects(name, rows, uuid=key),
}
OTHER_UUIDS = "has objects whose uuids are not derived from sku"


def rows_of(keys, title="new"):
    return [{"sku": key, "title": title} for key in keys]


@pytest.mark.parametrize("write", WRITES)
@pytest.mark.parametrize(
    ("first", "second", "form"), [(101, 101.0, "generator"), (101.0, 101, "dicts"), (101, "101.0", "csv")]
)
def test_a_whole_number_is_one_key(books, write, form, first, second):
    books.load(rows_of([first], "old"), uuid="sku")

    WRITES[write](books.client.batch, written(rows_of([second]), form, books.folder), "Book", "sku")

    title = "old" if write == "skip" else "new"
    assert books.contents() == {generate_uuid5(first, "Book"): ({"sku": 101, "title": title}, None)}


def test_a_few_objects_in_another_spelling_are_found_among_many(books):
    books.load(rows_of(range(100)), uuid="sku")
    books.load(rows_of([100.0]), uuid="sku")

    books.load(rows_of(range(101)), uuid="sku")

    assert len(books.objects()) == 101


def test_texts_that_look_like_one_number_stay_two_keys(books):
    books.load(rows_of(["1"]), uuid="sku")

    books.load(rows_of(["1.0"]), uuid="sku")
    books.load(rows_of(["1", "1.0"]), uuid="sku")

    assert books.column("sku") == ["1", "1.0"]


@pytest.mark.parametrize("write", WRITES)
@pytest.mark.parametrize(
    ("first", "second", "key"), [("Book", "Shop", "sku"), ("Shop", "Book", "sku"), ("Shop", "Store", "content")]
)
def test_a_class_and_its_aliases_have_the_same_keys(books, write, key, first, second):
    books.create(sku="text", title="text")
    for alias in "Shop", "Store":
        books.client.alias.create(alias, "Book")
    books.client.batch.import_objects(rows_of("abcde"), first, uuid=key)
    before = books.contents()

    WRITES[write](books.client.batch, rows_of("abcde"), second, key)

    assert books.contents() == before


def test_rows_that_repeat_an_id_are_found_through_an_alias_with_asyncio():
    rows = [{"id": number // 30, "line": number} for number in range(60)]

    async def run():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.batch.import_objects(rows, "Book")
            await client.alias.create("Shop", "Book")
            await client.batch.import_objects(rows, "Shop")
            return [item async for item in client.data_object.iterate("Book")]

    assert len(asyncio.run(run())) == 60


@pytest.mark.parametrize("write", ["import", "replace", "skip", "upsert"])
@pytest.mark.parametrize("keys", [["a", "b"], ["new", "b"]], ids=["known keys", "a new key first"])
def test_rows_for_a_copy_are_refused_before_the_first_write(books, write, keys):
    books.client.batch.import_objects(rows_of("ab", "old"), "Former", uuid="sku")
    books.load(books.client.data_object.export("Former"))
    before = books.contents()

    with pytest.raises(ValueError, match=OTHER_UUIDS):
        WRITES[write](books.client.batch, rows_of(keys), "Book", "sku")

    assert books.contents() == before


@pytest.mark.parametrize("write", ["import", "skip", "upsert"])
@pytest.mark.parametrize(("kind", "key_of"), [("text", "sku-{}".format), ("int", int), ("number", lambda n: n + 0.5)])
def test_a_key_is_refused_also_if_its_object_is_not_in_the_sample(books, write, kind, key_of):
    books.create(sku=kind, title="text")
    for number in range(30):
        books.client.data_object.create({"sku": key_of(number)}, "Book", uid(number))

    with pytest.raises(ValueError, match=f"such as {uid(29)}"):
        WRITES[write](books.client.batch, rows_of([key_of(29)]), "Book", "sku")

    assert len(books.objects()) == 30


def fill_with_other_uuids(client, keys):
    for number, key in enumerate(keys):
        client.data_object.create({"sku": key, "title": "old"}, "Book", uid(number))


@pytest.mark.parametrize("cause", ["no index", "a stopword", "no queries", "too many matches"])
def test_the_class_is_listed_once_if_the_search_for_keys_is_no_answer(cause, monkeypatch):
    lists = []

    def respond(request, send):
        lists.extend(re.findall(r"objects\?after=&class=Book&limit=100$", request.target))
        is_query = request.target.endswith(("/graphql", "/Search"))
        return Response(403, {}, b"") if is_query and cause == "no queries" else send(request)

    if cause == "too many matches":
        monkeypatch.setattr("weaviate.files.steps.uuid_look_up._UUIDS_PER_QUERY", 5)
    indexes = dict.fromkeys(["indexFilterable", "indexSearchable"], cause != "no index")
    new = "the" if cause == "a stopword" else "pen pen"
    with client_behind(respond) as client:
        client.schema.create_class({"class": "Book", "properties": [prop("sku", "text", **indexes)]})
        fill_with_other_uuids(client, [f"pen {number}" for number in range(30)])

        with pytest.raises(ValueError, match=f"such as {uid(29)}"):
            WRITES["upsert"](client.batch, iter(rows_of([new, "pen 29"])), "Book", "sku")
        assert len(lists) == 1
        client.batch.import_objects(rows_of([new, "ink"]), "Book", uuid="sku")

        assert len(list(client.data_object.iterate("Book"))) == 32


@pytest.mark.parametrize(
    ("kind", "stored", "given"),
    [("date", "2024-03-{:02}T00:00:00Z".format, "2024-03-30"), ("int", int, "030")],
    ids=["date", "zeros"],
)
def test_a_random_uuid_is_no_spelling_of_any_key(books, kind, stored, given):
    books.create(sku=kind, title="text")
    fill_with_other_uuids(books.client, map(stored, range(1, 31)))

    with pytest.raises(ValueError, match=f"such as {uid(29)}"):
        books.load(rows_of([given]), uuid="sku")

    assert len(books.objects()) == 30


@pytest.mark.parametrize("write", ["import", "replace", "skip", "upsert"])
@pytest.mark.parametrize("form", ["dicts", "generator", "csv"])
def test_a_compound_key_is_refused_if_an_object_has_it_under_another_uuid(books, form, write):
    books.create(sku="date", title="text")
    fill_with_other_uuids(books.client, [f"2024-03-{day:02}T00:00:00Z" for day in range(1, 31)])
    advice = re.escape('key_uuid("FormerName", row["title"], row["sku"])')
    known, new = (rows_of(["2024-03-30T01:00:00+01:00"], title) for title in ("old", "new"))

    with pytest.raises(ValueError, match=f"derived from title and sku .*such as {uid(29)}.*{advice}"):
        WRITES[write](books.client.batch, written(known, form, books.folder), "Book", ["title", "sku"])
    for _ in range(2):
        WRITES[write](books.client.batch, written(new, form, books.folder), "Book", ["title", "sku"])

    assert len(books.objects()) == 31


@pytest.mark.parametrize("form", [list, iter])
def test_objects_with_the_uuids_of_their_compound_keys_cost_no_search(form, caplog):
    targets = []

    def respond(request, send):
        targets.append(request.target.partition("?")[0].rpartition("/")[2])
        return send(request)

    rows = rows_of([datetime(2024, 3, day, tzinfo=UTC) for day in (1, 2, 3)])
    with client_behind(respond) as client:
        client.batch.import_objects(rows[:2], "Book", uuid=["title", "sku"])
        targets.clear()

        client.batch.import_objects(form(rows), "Book", uuid=["title", "sku"], if_exists="replace")

    assert [each for each in targets if each != "nodes"] == ["Book", "objects", "aliases", "BatchObjects"]
    assert OTHER_UUIDS not in caplog.text


def test_a_rerun_beside_objects_with_other_uuids_is_not_refused_for_the_words_of_a_key(books):
    for number in range(30):
        books.client.data_object.create({"sku": f"blue pen {number}"}, "Book", uid(number))

    for _ in range(2):
        books.load(rows_of(["blue pen", "29 pen blue"]), uuid="sku")

    assert len(books.objects()) == 32


def test_an_update_of_a_copy_fails_its_rows_and_logs_why(books, caplog):
    books.client.data_object.create({"sku": "a", "title": "old"}, "Book")

    with pytest.raises(BatchError):
        books.client.batch.update_objects("Book", rows_of("a"), uuid="sku", raise_on_error=True)

    assert books.column("title") == ["old"]
    assert OTHER_UUIDS in caplog.text


def test_a_sync_replaces_objects_with_other_uuids(books):
    books.client.data_object.create({"sku": "a", "title": "old"}, "Book")

    books.load(rows_of("a"), uuid="sku", delete_missing="all")

    assert list(books.objects()) == [generate_uuid5("a", "Book")]


def test_a_function_adds_a_row_whose_key_another_object_has(books):
    books.client.data_object.create({"sku": "a", "title": "old"}, "Book")

    books.load(rows_of("a"), uuid=lambda row: generate_uuid5(row["sku"], "Book"))

    assert books.column("title") == ["new", "old"]


def test_an_unnamed_id_may_be_that_of_another_source(books):
    books.load([{"id": 1, "title": "Eels"}], uuid="content")

    books.load([{"id": 1, "title": "Rays"}])

    assert books.column("title") == ["Eels", "Rays"]


def test_new_keys_beside_objects_with_other_uuids_are_a_line_in_the_log(books, caplog):
    books.client.data_object.create({"sku": "a"}, "Book")

    assert books.load(rows_of("bc"), uuid="sku").stored == 2
    assert OTHER_UUIDS in caplog.text


def test_a_known_key_is_refused_also_after_new_ones_were_written(books):
    books.client.data_object.create({"sku": "a"}, "Book")

    with pytest.raises(ValueError, match=OTHER_UUIDS):
        WRITES["upsert"](books.client.batch, iter(rows_of("bca")), "Book", "sku")

    assert books.column("sku") == ["a", "b", "c"]


@pytest.mark.parametrize(("kind", "key"), [("date", "2024-03-25"), ("int", "007"), ("number", "2.50")])
def test_a_key_that_an_export_spells_in_another_way_is_refused(books, kind, key):
    books.create(sku=kind)
    books.load(rows_of([key]), uuid="sku")

    with pytest.raises(ValueError, match=OTHER_UUIDS):
        books.load(books.client.data_object.export("Book").to_pandas().drop(columns="id"), uuid="sku")


@pytest.mark.parametrize(
    ("kind", "first", "later"),
    [("date", "2024-03-25", "2024-03-26"), ("int", "007", "008"), ("text", " a ", "b"), ("text", "a", IDS[0])],
)
@pytest.mark.parametrize("form", ["dicts", "csv"])
def test_repeated_and_later_imports_do_not_warn(books, form, kind, first, later):
    books.create(sku=kind)

    for keys in [first], [first, later], [first, later]:
        books.load(written(rows_of(keys), form, books.folder), uuid="sku")

    assert len(books.objects()) == 2


@pytest.mark.parametrize(
    "key_of",
    [
        lambda day: date(2024, 3, day),
        lambda day: datetime(2024, 3, day, tzinfo=UTC),
        "2024-03-0{}T00:00:00.000Z".format,
    ],
    ids=["date", "datetime", "milliseconds"],
)
def test_a_rerun_that_is_keyed_by_dates_reports_no_duplicates(books, key_of, caplog):
    rows = rows_of(map(key_of, [1, 2, 3]))

    for some in rows, rows, rows[:1]:
        books.load(some, uuid="sku")

    assert len(books.objects()) == 3
    assert OTHER_UUIDS not in caplog.text


def test_new_rows_beside_many_with_one_id_do_not_warn(books):
    books.load([{"id": 1, "line": number} for number in range(100)])

    assert books.load([{"id": 2, "line": 0}]).stored == 1


def test_text_keys_cost_two_requests_and_a_refused_look_up_is_reported(caplog):
    targets, refused = [], []

    def respond(request, send):
        targets.append(request.target.partition("?")[0].rpartition("/")[2])
        return Response(403, {}, b"") if targets[-1] in refused else send(request)

    rows = rows_of("abcdefgh")
    with client_behind(respond) as client:
        client.batch.import_objects(rows, "Book", uuid="sku")
        assert not {"objects", "aliases"} & set(targets)
        targets.clear()

        client.batch.import_objects(rows, "Book", uuid="sku", if_exists="replace")
        assert [each for each in targets if each != "nodes"] == ["Book", "objects", "aliases", "BatchObjects"]

        refused.append("objects")
        assert client.batch.import_objects(rows, "Book", uuid="sku", if_exists="replace").stored == 8
        assert "without the permission to read" in caplog.text


@pytest.mark.parametrize("write", ["replace", "upsert"])
@pytest.mark.parametrize(("status", "body"), [(404, b""), (405, b""), (500, b"No handler"), (200, b""), (200, b"{}")])
def test_a_mock_needs_to_answer_no_look_up(write, status, body):
    is_mock = False

    def respond(request, send):
        is_write = request.method in {"PATCH", "POST"} and "objects" in request.target
        is_known = is_write or any(part in request.target for part in ("/schema", "/meta", "/.well-known"))
        return Response(status, {}, body) if is_mock and not is_known else send(request)

    with client_behind(respond) as client:
        client.batch.import_objects(rows_of([1]), "Book", uuid="sku")
        is_mock = True

        assert WRITES[write](client.batch, rows_of([1, 2]), "Book", "sku").failed == []

        is_mock = False
        assert len(client.data_object.get(class_name="Book")["objects"]) == 2


def test_a_key_for_one_tenant_finds_other_spellings(caplog):
    def respond(request, send):
        lists_objects = request.method == "GET" and request.target.startswith("/v1/objects?")
        return Response(403, {}, b"") if lists_objects else send(request)

    with client_behind(respond) as client:
        client.schema.create_class({"class": "Book", "multiTenancyConfig": {"enabled": True}})
        client.schema.add_class_tenants("Book", ["anna"])
        anna = client.with_options(tenant="anna")
        for key in 101, 101.0:
            anna.batch.import_objects(rows_of([key]), "Book", uuid="sku")

        assert [each["id"] for each in anna.data_object.iterate("Book")] == [generate_uuid5(101, "Book")]
    assert "without the permission" not in caplog.text


def test_without_queries_rows_cost_no_request_for_a_spelling_that_no_sampled_object_has():
    methods = []

    def respond(request, send):
        methods.append(request.method)
        is_query = request.target.endswith(("/graphql", "/Search"))
        return Response(403, {}, b"") if is_query else send(request)

    with client_behind(respond) as client:
        client.batch.import_objects(rows_of([0]), "Book", uuid="sku")

        assert client.batch.import_objects(rows_of(range(30)), "Book", uuid="sku").stored == 30
        assert "HEAD" not in methods

        client.batch.import_objects(rows_of([1.0, 2.0]), "Book", uuid="sku")
        assert len(list(client.data_object.iterate("Book"))) == 30


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize(
    ("keys", "uuid"),
    [(["", "a", " ", None, "b"], None), ([" ", IDS[0], "", None, IDS[1]], "id")],
    ids=["texts", "uuids"],
)
def test_rows_with_a_blank_id_are_stored_and_reported(books, form, keys, uuid, caplog):
    result = books.load(written([{"id": key, "title": "new"} for key in keys], form, books.folder), uuid=uuid)

    expected = {key if key in IDS else generate_uuid5(key, "Book") for key in keys[1::3]}
    assert (result.stored, result.without_key, result.rows_without_key) == (5, 3, (0, 2, 3))
    assert expected <= books.objects().keys()
    assert "rows whose key is empty" in caplog.text


@pytest.mark.parametrize("form", FORMS)
def test_a_blank_value_of_a_named_key_fails_its_row(books, form):
    rows = rows_of(["", "a", " ", None, "b"])

    result = books.load(written(rows, form, books.folder), uuid="sku")

    assert [item.index for item in result.failed] == [0, 2, 3]
    assert "the key sku is blank: fill it, or import this row without uuid=" in result.failed[0].reason
    assert books.column("sku") == ["a", "b"]
    assert books.load([rows[item.index] for item in result.failed]).stored == 3
    assert len(books.objects()) == 5


def test_a_blank_id_does_not_replace_the_unrelated_object_of_an_earlier_import(books):
    books.load([{"id": "a", "title": "Eels"}, {"id": "", "title": "Tides"}])

    with pytest.raises(ValueError, match="but another title"):
        books.load([{"id": "b", "title": "Rays"}, {"id": "", "title": "Bread"}])

    assert books.column("title") == ["Eels", "Tides"]


@pytest.mark.parametrize(
    ("rows", "uuid"),
    [
        ([{"title": "a"}, {"id": IDS[0]}], None),
        ([{"id": float("nan")}, {"id": IDS[0]}], None),
        ([{"title": "a"}, {"key": IDS[0]}], lambda row: row.get("key")),
        (("a.csv", f"id,title\n\\N,a\n{IDS[0]},b\n"), None),
    ],
)
def test_other_forms_of_a_missing_key(books, rows, uuid):
    books.create(pages="int")

    result = books.load(books.file(*rows) if isinstance(rows, tuple) else rows, uuid=uuid)

    assert (result.stored, result.rows_without_key) == (2, (0,))


def test_a_null_text_in_a_named_key_of_numbers_is_blank(books):
    books.create(pages="int")

    result = books.load(books.file("a.csv", "pages,title\nNA,a\n7,b\n"), uuid="pages")

    assert ([item.line for item in result.failed], books.column("title")) == ([2], ["b"])


def test_no_run_adds_an_object_for_the_key_none(books):
    rows = [{"sku": "a", "title": "Eels"}, {"sku": None, "title": "Reefs"}]

    books.load(rows, uuid="sku")
    books.load(rows, uuid="sku")

    assert sorted(item["properties"]["title"] for item in books.objects().values()) == ["Eels"]


def test_an_update_applies_all_rows_with_the_same_key_in_order(books):
    books.load([{"sku": "a", "title": "Eels", "pages": 1}], uuid="sku")
    rows = [{"sku": "a", "title": "Reefs", "pages": 2}, {"sku": "a", "title": "Tides"}]

    books.client.batch.update_objects("Book", rows, uuid="sku")

    assert [item["properties"] for item in books.objects().values()] == [{"sku": "a", "title": "Tides", "pages": 2}]


def test_rows_without_any_key_are_not_reported(books, caplog):
    assert (books.load([{"title": "a"}]).without_key, caplog.text) == (0, "")


def test_a_row_with_an_empty_key_leaves_the_object_that_a_release_stored_for_one(books):
    uuid = books.client.data_object.create({"sku": "", "title": "old"}, "Book", generate_uuid5("", "Book"))

    books.load(rows_of(["", "a"]), uuid="sku")

    assert books.objects().keys() == {uuid, generate_uuid5("a", "Book")}
    assert books.column("title") == ["new", "old"]


@pytest.mark.parametrize("write", ["skip", "upsert", "update"])
@pytest.mark.parametrize(("blank", "form"), [("", list), (" ", list), (None, iter), (float("nan"), list)])
def test_a_call_that_needs_keys_fails_a_blank_one_also_in_the_first_row(books, write, form, blank):
    books.load([{"id": IDS[0], "title": "old"}])
    rows = [{"id": key, "title": "new"} for key in (blank, IDS[0], blank)]

    result = WRITES[write](books.client.batch, form(rows), "Book", None)

    assert [(item.index, "the row has no uuid" in item.reason) for item in result.failed] == [(0, True), (2, True)]
    assert (list(books.objects()), list(books.types())) == ([IDS[0]], ["title"])


@pytest.mark.parametrize("form", ["dicts", "generator", "pandas", "parquet", "jsonl"])
@pytest.mark.parametrize(("uuid", "key"), [(None, "a"), (None, IDS[0]), ("id", IDS[0])])
def test_rows_whose_key_is_an_empty_string_have_the_same_uuids_in_every_run(books, form, uuid, key):
    rows = [{"id": each, "title": title} for each, title in [(key, "A"), ("", "B"), ("", "B"), (" ", "C")]]
    books.load(written(rows, form, books.folder), uuid=uuid)
    before = books.contents()

    books.load(written(rows, form, books.folder), uuid=uuid)

    assert books.contents() == before
    assert books.column("title") == ["A", "B", "B", "C"]


@pytest.mark.parametrize("write", ["upsert", "update"])
def test_an_update_finds_the_object_that_a_release_stored_for_an_empty_key(books, write):
    for row in rows_of(["a", ""], "old"):
        books.client.data_object.create(row, "Book", generate_uuid5(row["sku"], "Book"))

    WRITES[write](books.client.batch, rows_of([""]), "Book", "sku")

    titles = {uuid: item["properties"]["title"] for uuid, item in books.objects().items()}
    assert titles == {generate_uuid5("a", "Book"): "old", generate_uuid5("", "Book"): "new"}


def test_an_empty_string_among_uuids_does_not_replace_the_new_object_of_an_earlier_import(books):
    for title in "B", "C":
        books.load([{"id": IDS[0], "title": "A"}, {"id": "", "title": title}])

    assert books.column("title") == ["A", "B", "C"]


def test_an_upsert_says_that_it_does_not_store_its_key(books, caplog):
    books.create(title="text")

    WRITES["upsert"](books.client.batch, [{"id": 4711, "title": "Tides"}], "Book", "id")

    assert "id gives the uuids, but is not stored. To keep it, add the property sourceId to Book" in caplog.text


CHUNKS = [{"text": f"chunk {page}", "page": page, "part": 1, "weight": page / 2} for page in range(1, 6)]


@pytest.mark.parametrize("if_exists", ["replace", "skip"])
@pytest.mark.parametrize("gap_first", [False, True])
@pytest.mark.parametrize("form", [pandas.DataFrame, lambda rows: iter(pandas.DataFrame(rows).to_dict("records"))])
def test_a_content_is_found_after_a_gap_has_turned_its_integers_into_floats(books, form, gap_first, if_exists):
    with_gap = [*CHUNKS, {"text": "appendix", "part": 1, "weight": 1.0}]
    first, second = (with_gap, CHUNKS) if gap_first else (CHUNKS, with_gap)
    books.load(form(first), uuid="content")
    before = books.objects().keys()

    books.load(form(second), uuid="content", if_exists=if_exists)

    assert before <= books.objects().keys()
    assert [text for text in books.column("text") if text != "appendix"] == [row["text"] for row in CHUNKS]


def test_a_new_content_keeps_the_uuid_of_its_own_spelling(books):
    books.load([{"page": 1}], uuid="content")

    books.load([{"page": 2.0}], uuid="content")

    assert books.objects().keys() == {generate_uuid5(f'[["page",{page}]]', "Book//") for page in (1, 2.0)}


@pytest.mark.parametrize("key", [CHECKSUM, CHECKSUM.upper(), IDS[0]])
@pytest.mark.parametrize("write", ["import", "upsert"])
@pytest.mark.parametrize("form", FORMS)
def test_a_new_class_stores_a_key_of_hashes_or_uuids_as_it_is_spelled(books, form, write, key):
    for title in "Tides", "Eels":
        WRITES[write](books.client.batch, written([{"sku": key, "title": title}], form, books.folder), "Book", "sku")

    assert books.types() == {"sku": "text", "title": "text"}
    assert books.contents() == {str(UUID(key)): ({"sku": key, "title": "Eels"}, None)}


def test_an_existing_class_gets_no_property_for_a_key_of_hashes(books):
    books.create(title="text")

    books.load([{"sku": CHECKSUM, "title": "Tides"}], uuid="sku")

    assert books.contents() == {str(UUID(CHECKSUM)): ({"title": "Tides"}, None)}
