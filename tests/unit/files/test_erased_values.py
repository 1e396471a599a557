"""An import says which stored values and vectors it erases, but only if a stored object shows that."""

import asyncio

import pandas as pd
import pytest

import weaviate
from tests.support.definitions import typed, uid
from tests.support.stand_ins import DisguisedLocalMode, answer, disguised
from tests.unit.files.inputs import ARROW_FORMS, FORMS, written
from weaviate.cli.command_line import main
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError
from weaviate.local import HashingVectorizer

BOOK = {"class": "Book", "vectorizer": "none", "properties": typed(title="text", pages="int")}
OWN_VECTOR = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
ROWS = [{"id": uid(number), "title": f"Volume {number}", "pages": number} for number in range(1, 13)]
FILES_AND_TABLES = ["pandas", "polars", "parquet", "jsonl", "csv", "xlsx", *ARROW_FORMS]
CONTAINERS = [*FORMS, *ARROW_FORMS, "dataclass", "pydantic"]


def fill(client, definition=BOOK, vector=(1, 2), **options):
    client.schema.create_class(definition)
    client.batch.import_objects(ROWS, "Book", vector=lambda _: vector, **options)
    return client


def with_named_vectors(*names):
    return {"class": "Book", "properties": BOOK["properties"], "vectorConfig": dict.fromkeys(names, OWN_VECTOR)}


def losses(caplog):
    """Return what each line of the log names as lost, or the whole line if it is about something else."""
    return [line.rpartition(" lose ")[2].partition(", because")[0] for line in caplog.messages]


def is_look_up(request):
    return request.method == "GET" and request.target.startswith("/v1/objects")


def count_look_ups(server):
    return sum(map(is_look_up, server.requests))


@pytest.fixture
def server():
    return DisguisedLocalMode()


@pytest.fixture
def client(server):
    with server.client(query_api="graphql") as client:
        yield client


# Keys that are uuids


@pytest.mark.parametrize("form", FILES_AND_TABLES)
def test_rows_without_a_property_and_the_vector_get_one_note(either_client, tmp_path, caplog, form):
    rows = [{"id": row["id"], "pages": 0} for row in ROWS]

    result = fill(either_client).batch.import_objects(written(rows, form, tmp_path), "Book")

    assert result.stored == len(ROWS)
    assert losses(caplog) == ["title, the vector"]


def test_the_note_costs_one_request_and_precedes_the_first_write(client, server, caplog):
    fill(client).batch.configure(batch_size=2, dynamic=False)
    notes_at_writes = []

    def watch(request, send):
        if request.method == "POST":
            notes_at_writes.append(losses(caplog))
        return disguised(send(request))

    server.script = watch
    client.batch.import_objects(pd.DataFrame(ROWS), "Book")

    assert notes_at_writes[0] == notes_at_writes[-1] == ["the vector"]
    assert count_look_ups(server) == 1


@pytest.mark.parametrize("first_id", [None, uid(99)])
def test_a_new_row_before_the_last_object_of_the_class_hides_no_loss(client, caplog, first_id):
    rows = [{"id": first_id, "title": "New", "pages": 1}, ROWS[-1]]

    fill(client).batch.import_objects(pd.DataFrame(rows), "Book")

    assert "the vector" in losses(caplog)


def test_only_the_objects_of_the_same_tenant_count(client, caplog):
    fill(client, BOOK | {"multiTenancyConfig": {"enabled": True, "autoTenantCreation": True}}, tenant="north")

    client.batch.import_objects(pd.DataFrame(ROWS), "Book", tenant="south")
    assert losses(caplog) == []

    client.batch.import_objects(pd.DataFrame(ROWS), "Book", tenant="north")
    assert losses(caplog) == ["the vector"]


@pytest.mark.parametrize(("kept", "lost"), [("vectors.default", "cover"), ("vectors.cover", "default")])
def test_the_note_names_the_vector_that_the_rows_lack(client, caplog, kept, lost):
    fill(client, with_named_vectors("default", "cover"), {"default": [1, 2], "cover": [3, 4]})

    client.batch.import_objects(pd.DataFrame([ROWS[0] | {kept: [5, 6]}]), "Book")

    assert losses(caplog) == [f"the vector {lost}"]


@pytest.mark.parametrize("flags", [[], ["--dry-run"]])
def test_the_command_prints_the_note(tmp_path, capsys, flags):
    database, export = tmp_path / "books.db", str(tmp_path / "books.jsonl")
    with weaviate.Client(path=database) as client:
        fill(client)
    assert main(["export", "--class=Book", f"--out={export}", f"--url={database}"]) == 0

    assert main(["import", export, "--class=Book", f"--url={database}", *flags]) == 0

    assert "lose the vector" in capsys.readouterr().err


@pytest.mark.parametrize("form", FILES_AND_TABLES)
def test_the_advised_update_keeps_the_rest(books, caplog, form):
    fill(books.client).batch.update_objects("Book", written([{"id": uid(1), "pages": 0}], form, books.folder))

    assert books.contents()[uid(1)] == ({"title": "Volume 1", "pages": 0}, [1, 2])
    assert losses(caplog) == []


@pytest.mark.parametrize("form", CONTAINERS)
@pytest.mark.parametrize(("row", "key"), [({"id": uid(50), "title": "New"}, None), ({"title": "New"}, "title")])
def test_a_first_and_a_repeated_import_get_no_note(books, caplog, form, row, key):
    books.client.schema.create_class(BOOK)
    books.load([{"id": uid(51), "pages": 7, "vector": [1, 2]}])

    for _ in range(2):
        assert books.load(written([row], form, books.folder), uuid=key).stored == 1

    assert losses(caplog) == []


@pytest.mark.parametrize("definition", [BOOK, with_named_vectors("default")])
@pytest.mark.parametrize(
    ("added", "options"),
    [
        ({"vector": [3, 4]}, {}),
        ({"vector": [3, 4]}, {"columns": ["title"]}),
        ({"vector": [3, 4]}, {"rename": {"vector": None, "pages": None}}),
        ({}, {"vector": [[3, 4]]}),
        ({}, {"vector": lambda _: [3, 4]}),
        ({}, {"vector": weaviate.Embed(lambda _: [[3, 4]], "title")}),
        ({}, {"if_exists": "skip"}),
    ],
)
def test_rows_that_lack_nothing_by_accident_cost_no_request(client, server, caplog, definition, added, options):
    result = fill(client, definition).batch.import_objects(pd.DataFrame([ROWS[0] | added]), "Book", **options)

    assert (result.failed, count_look_ups(server), losses(caplog)) == ([], 0, [])


def test_a_new_class_costs_no_request(client, server):
    assert client.batch.import_objects(pd.DataFrame(ROWS), "Book").stored == len(ROWS)
    assert count_look_ups(server) == 0


def test_a_vector_that_the_class_computes_costs_no_request(caplog):
    server = DisguisedLocalMode(vectorizer=HashingVectorizer())
    with server.client() as client:
        fill(client, BOOK | {"vectorizer": "text2vec-transformers"}, vector=None)

        client.batch.import_objects(pd.DataFrame(ROWS), "Book")

    assert (count_look_ups(server), losses(caplog)) == (0, [])


@pytest.mark.parametrize(
    "failure",
    [
        *map(answer, [401, 403, 404, 429, 500, 503]),
        answer(200, {"objects": ["no object"]}),
        WeaviateConnectionError("connection reset"),
        WeaviateTimeoutError("timed out"),
        AssertionError("unexpected request"),
    ],
)
def test_a_failed_look_up_is_not_retried_and_fails_no_import(client, server, caplog, failure):
    def fail(request, send):
        if not is_look_up(request):
            return disguised(send(request))
        if isinstance(failure, Exception):
            raise failure
        return failure

    server.script = fail
    result = fill(client).batch.import_objects(pd.DataFrame(ROWS), "Book")

    assert (result.stored, count_look_ups(server), losses(caplog)) == (len(ROWS), 1, [])


def test_a_client_without_repairs_sends_no_look_up():
    server = DisguisedLocalMode()
    with server.client(repairs=False) as client:
        result = fill(client).batch.import_objects(pd.DataFrame(ROWS), "Book")

    assert (result.stored, count_look_ups(server)) == (len(ROWS), 0)


# Dicts that were read


def queried(client, *additional):
    query = client.query.get("Book", ["title", "pages"]).with_additional(["id", *additional])
    return query.do()["data"]["Get"]["Book"]


READS = {
    "iterate": lambda client: client.data_object.iterate("Book"),
    "list": lambda client: list(client.data_object.iterate("Book")),
    "export": lambda client: list(client.data_object.export("Book")),
    "query": queried,
    "generator": lambda client: (row for row in queried(client)),
}


@pytest.mark.parametrize("read", READS)
def test_dicts_that_were_read_without_their_vectors_get_one_note(books, caplog, read):
    rows = READS[read](fill(books.client))

    result = books.client.batch.import_objects(rows, "Book")

    assert result.stored == len(ROWS)
    assert losses(caplog) == ["the vector"]


def test_dicts_of_an_asynchronous_iteration_get_one_note(caplog):
    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.schema.create_class(BOOK)
            await client.batch.import_objects(ROWS, "Book", vector=lambda _: [1, 2])
            return await client.batch.import_objects(client.data_object.iterate("Book"), "Book")

    assert asyncio.run(main()).stored == len(ROWS)
    assert losses(caplog) == ["the vector"]


@pytest.mark.parametrize("read", READS)
def test_dicts_that_were_read_cost_one_request(client, server, read):
    rows = list(READS[read](fill(client)))
    server.requests.clear()

    client.batch.import_objects(iter(rows), "Book")

    assert count_look_ups(server) == 1


@pytest.mark.parametrize("read", READS)
def test_the_advised_update_keeps_the_vectors_of_dicts_that_were_read(client, caplog, read):
    client.batch.update_objects("Book", READS[read](fill(client)))

    assert [item["vector"] for item in client.data_object.iterate("Book", include=["vector"])] == [[1, 2]] * len(ROWS)
    assert losses(caplog) == []


def test_dicts_that_were_read_with_their_vectors_cost_no_request(client, server, caplog):
    reads = [queried(fill(client), "vector"), list(client.data_object.iterate("Book", include=["vector"]))]
    server.requests.clear()

    for rows in reads:
        client.batch.import_objects(rows, "Book")

    assert (count_look_ups(server), losses(caplog)) == (0, [])


@pytest.mark.parametrize("container", [list, iter])
@pytest.mark.parametrize(
    "row",
    [
        ROWS[0],
        ROWS[0] | {"creationTimeUnix": 1},
        ROWS[0] | {"_additional": 7},
        {"class": "Book", "id": uid(1), "properties": {"title": "Tides"}},
    ],
)
def test_dicts_that_a_program_has_built_cost_no_request(client, server, container, row):
    result = fill(client).batch.import_objects(container([row]), "Book")

    assert (result.stored, count_look_ups(server)) == (1, 0)


# Other keys


@pytest.mark.parametrize("form", CONTAINERS)
def test_a_price_list_names_the_properties_that_it_erases(books, caplog, form):
    books.load([{"isbn": "a", "title": "Tides", "pages": 7, "price": 5}], uuid="isbn")

    books.load(written([{"isbn": "a", "price": 6}], form, books.folder), uuid="isbn")

    assert losses(caplog) == ["pages, title"]


def test_references_that_a_program_adds_after_each_import_get_no_note(books, caplog):
    books.create(title="text", sequel="Book")
    books.load([{"id": uid(1), "title": "Tides", "sequel": [uid(1)]}])

    books.load(pd.DataFrame([{"id": uid(1), "title": "Tides"}]))

    assert losses(caplog) == []


@pytest.mark.parametrize("form", [*FORMS, *ARROW_FORMS])
@pytest.mark.parametrize(("author", "is_other_record"), [("Ada", False), ("Ben", True)])
def test_a_second_source_that_counts_from_one_gets_a_note(books, caplog, form, author, is_other_record):
    books.load(written([{"id": 1, "title": "Tides", "author": "Ada"}], form, books.folder))

    books.load(written([{"id": 1, "title": "Bread", "author": author}], form, books.folder))

    assert ("To add the rows instead: uuid='content'" in caplog.text) is is_other_record


def test_an_edit_of_one_rows_only_text_is_not_taken_for_another_record(books, caplog):
    rows = [{"id": number, "title": f"Part {number}"} for number in range(3)]
    books.load(rows)
    rows[1]["title"] = "Corrected"

    books.load(rows)
    assert "other texts" not in caplog.text

    books.load([row | {"title": "February"} for row in rows])
    assert "other texts" in caplog.text
