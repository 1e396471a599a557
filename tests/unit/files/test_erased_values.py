"""An import stops before it erases a stored value for which its rows have no column."""

import asyncio
import re
import shlex

import openpyxl
import pandas as pd
import pytest

import weaviate
from tests.support.client_fixtures import scripted_client
from tests.support.cluster import CLASS, ClusterNode
from tests.support.definitions import stored, typed, uid
from tests.support.stand_ins import URL, DisguisedLocalMode, answer, disguised
from tests.unit.files.inputs import ARROW_FORMS, FORMS, written
from weaviate.cli.command_line import main
from weaviate.local import HashingVectorizer, LocalTransport
from weaviate.util import generate_uuid5

BOOK = {"class": "Book", "vectorizer": "none", "properties": typed(title="text", pages="int")}
OWN_VECTOR = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
ROWS = [{"id": uid(number), "title": f"Volume {number}", "pages": number} for number in range(1, 13)]
CONTAINERS = [*FORMS, *ARROW_FORMS, "dataclass", "pydantic"]


def fill(client, definition=BOOK, vector=(1, 2), **options):
    client.schema.create_class(definition)
    client.batch.import_objects(ROWS, "Book", vector=lambda _: vector, **options)
    return client


def with_named_vectors(*names):
    return {"class": "Book", "properties": BOOK["properties"], "vectorConfig": dict.fromkeys(names, OWN_VECTOR)}


def refused(lost):
    return pytest.raises(ValueError, match=f"a row would erase {lost} of the stored object")


def first_book(client):
    found = client.data_object.get_by_id(uid(1), class_name="Book", with_vector=True)
    return found["properties"], found.get("vector")


def is_look_up(request):
    """Return True for a read of stored values. The checks of vector indexes and of large integers are others."""
    content = request.content or b""
    is_query = b"{Get{" in content and b"ContainsAny" in content and b"near" not in content
    return is_query or request.target.startswith("/v1/objects")


def count_look_ups(server):
    return sum(map(is_look_up, server.requests))


def look_ups_of(server, client, rows, **options):
    """Return how many more requests an import takes than the same one with `if_exists="replace"`."""
    counts = []
    for more in {"if_exists": "replace"}, {"if_exists": "replace"}, {}:  # the first one fills the client's caches
        server.requests.clear()
        client.batch.import_objects(rows, "Book", **options, **more)
        counts.append(len(server.requests))
    return counts[2] - counts[1]


@pytest.fixture
def server():
    return DisguisedLocalMode()


client = scripted_client(query_api="graphql")


# The refusal, and its ways out


@pytest.mark.parametrize("form", CONTAINERS)
def test_rows_without_a_property_and_the_vector_are_refused_before_any_write(either_client, tmp_path, form):
    rows = [{"id": uid(50), "pages": 0}, *({"id": row["id"], "pages": 0} for row in ROWS)]
    before = stored(fill(either_client), "Book")

    with refused("title, the vector"):
        either_client.batch.import_objects(written(rows, form, tmp_path), "Book")

    assert stored(either_client, "Book") == before


@pytest.mark.parametrize("form", CONTAINERS)
def test_a_price_list_is_refused_and_both_ways_out_do_what_they_say(books, form):
    books.load([{"isbn": "a", "title": "Tides", "pages": 7, "price": 5}], uuid="isbn")
    prices = [{"isbn": "a", "price": 6}, {"isbn": "b", "price": 2}]
    with refused("pages, title") as raised:
        books.load(written(prices, form, books.folder), uuid="isbn")
    assert re.search(r'batch\.update_objects\(\.\.\., upsert=True\).* pass if_exists="replace"', str(raised.value))

    books.client.batch.update_objects("Book", written(prices, form, books.folder), uuid="isbn", upsert=True)
    assert (books.column("title"), books.column("price")) == ([None, "Tides"], [2, 6])

    books.load(written(prices, form, books.folder), uuid="isbn", if_exists="replace")
    assert (books.column("title"), books.column("price")) == ([None, None], [2, 6])


def test_a_row_that_lacks_a_key_is_refused_although_other_rows_have_it(books):
    books.load([{"isbn": "a", "title": "Tides", "price": 5}], uuid="isbn")

    with refused("title"):
        books.load([{"isbn": "b", "title": "Rays", "price": 1}, {"isbn": "a", "price": 6}], uuid="isbn")


@pytest.mark.parametrize("first", [{"isbn": "b", "price": "many"}, {"isbn": None, "price": 1}, 7])
def test_a_row_is_refused_also_after_one_that_is_invalid_or_has_no_key(books, first):
    books.load([{"isbn": "a", "title": "Tides", "price": 5}], uuid="isbn")

    with refused("title"):
        books.load([first, {"isbn": "a", "price": 6}], uuid="isbn")

    assert books.column("title") == ["Tides"]


def test_the_option_columns_is_no_permission_to_erase(books):
    with refused("pages"):
        fill(books.client, vector=None).batch.import_objects(ROWS, "Book", columns=["title"])


@pytest.mark.parametrize("value", [0, 2**40])
def test_any_integer_is_a_value(books, value):
    client = fill(books.client, vector=None)
    client.data_object.update({"pages": value}, "Book", uid(1))

    with refused("pages"):
        client.batch.import_objects([{"id": uid(1), "title": "Tides"}], "Book")


def test_a_program_that_links_after_each_import_is_refused_and_can_replace(books):
    books.create(title="text", sequel="Book")
    books.load(ROWS[:1])
    books.client.data_object.reference.add(uid(1), "sequel", uid(1), "Book", "Book")

    with refused("sequel"):
        books.load(ROWS[:1])
    books.load(ROWS[:1], if_exists="replace")

    assert not first_book(books.client)[0].get("sequel")


def test_only_the_objects_of_the_same_tenant_count(client):
    fill(client, BOOK | {"multiTenancyConfig": {"enabled": True, "autoTenantCreation": True}}, tenant="north")

    assert client.batch.import_objects(ROWS, "Book", tenant="south").stored == len(ROWS)
    with refused("the vector"):
        client.batch.import_objects(ROWS, "Book", tenant="north")


@pytest.mark.parametrize(("kept", "lost"), [("vectors.default", "cover"), ("vectors.cover", "default")])
def test_the_refusal_names_the_vector_that_the_rows_lack(client, kept, lost):
    fill(client, with_named_vectors("default", "cover"), {"default": [1, 2], "cover": [3, 4]})

    with refused(f"the vector {lost}"):
        client.batch.import_objects(pd.DataFrame([ROWS[0] | {kept: [5, 6]}]), "Book")


@pytest.mark.parametrize(
    ("vector", "lost"),
    [
        ([5, 6], "the vector cover"),
        ({"cover": [5, 6]}, "the vector default"),
        ({}, "the vector cover, the vector default"),
    ],
)
def test_the_refusal_names_the_vectors_that_the_argument_lacks(client, vector, lost):
    fill(client, with_named_vectors("default", "cover"), {"default": [1, 2], "cover": [3, 4]})

    with refused(lost):
        client.batch.import_objects(ROWS[:1], "Book", vector=lambda _: vector)


def test_the_unnamed_vector_stands_for_the_default_one_beside_a_named_one(client):
    fill(client, with_named_vectors("default", "cover"), {"default": [1, 2], "cover": [3, 4]})

    assert client.batch.import_objects([ROWS[0] | {"vector": [5, 6], "vectors.cover": [7, 8]}], "Book").stored == 1


def test_an_empty_mapping_is_no_vector(client):
    with refused("the vector"):
        fill(client).batch.import_objects(ROWS[:1], "Book", vector=lambda _: {})


def test_a_refusal_comes_before_the_model_is_paid(books):
    texts = []
    embed = weaviate.Embed(lambda some: texts.extend(some) or [[3, 4]] * len(some), "title")

    with refused("pages"):
        fill(books.client).batch.import_objects([{"id": uid(1), "title": "Tides"}], "Book", vector=embed)

    assert texts == []


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_late_refusal_accounts_for_every_row(books):
    rows = [*({"id": uid(number)} for number in range(100, 1200)), {"id": uid(1)}]

    with refused("pages, title") as raised:
        fill(books.client, vector=None).batch.import_objects(iter(rows), "Book")

    result = raised.value.result
    assert result.stored + len(result.failed) == result.read == len(rows)
    assert len(books.objects()) == len(ROWS) + result.stored


# The command


@pytest.fixture
def database(tmp_path):
    with weaviate.Client(path=tmp_path / "books.db") as client:
        fill(client)
    return tmp_path / "books.db"


def run(database, *arguments):
    return main([*map(str, arguments), "--class=Book", f"--url={database}"])


@pytest.mark.parametrize("flags", [[], ["--dry-run"]])
def test_the_first_option_in_the_refusal_of_an_edited_spreadsheet_keeps_the_vectors(database, tmp_path, capsys, flags):
    path = tmp_path / "books.xlsx"
    assert run(database, "export", f"--out={path}") == 0
    book = openpyxl.load_workbook(path)
    book.active["B2"] = "Corrected"
    book.active.append([uid(50), "Added", 5])
    book.save(path)
    capsys.readouterr()

    assert run(database, "import", path, *flags) == 1
    option = re.search(r"would erase the vector .*?use (--.*?)\. ", capsys.readouterr().err)[1]
    assert run(database, "import", path, *shlex.split(option), *flags) == 0

    assert re.search(r"(checked|updated) 13 objects in .*, 1 of them new", capsys.readouterr().err)
    with weaviate.Client(path=database) as client:
        assert first_book(client) == ({"title": "Volume 1" if flags else "Corrected", "pages": 1}, [1, 2])
        assert client.data_object.exists(uid(50), "Book") is not bool(flags)


def test_the_command_replaces_on_request(database, tmp_path):
    assert run(database, "import", written([{"id": uid(1), "pages": 0}], "csv", tmp_path), "--if-exists=replace") == 0

    with weaviate.Client(path=database) as client:
        assert first_book(client) == ({"pages": 0}, None)


def test_an_update_by_the_command_stores_the_rest_and_fails_for_a_rejected_row(database, tmp_path, capsys):
    path = written([{"id": uid(2), "pages": "many"}, {"id": uid(1), "pages": 0}], "csv", tmp_path)

    assert run(database, "import", path, "--if-exists=update") == 1

    assert re.fullmatch(
        r"not stored: line 2: pages is 'many'.*\nupdated 1 object .*1 failed\n", capsys.readouterr().err
    )
    with weaviate.Client(path=database) as client:
        assert first_book(client) == ({"title": "Volume 1", "pages": 0}, [1, 2])


@pytest.mark.parametrize("options", [[], ["--class=Book", "--failed=failed.jsonl"]])
def test_an_update_by_the_command_needs_a_class_and_writes_no_file_of_whole_objects(database, tmp_path, options):
    path = written(ROWS, "csv", tmp_path)

    assert main(["import", str(path), "--if-exists=update", f"--url={database}", *options]) == 2


# What is spared


@pytest.mark.parametrize(
    ("rows", "options"),
    [
        ([{"id": uid(1), "title": "Tides", "pages": None}], {}),
        (f"id,title,pages\n{uid(1)},Tides,\n", {}),
        ([{"id": uid(1), "title": "Tides", "pages": 7}], {"rename": {"pages": None}}),
        ([{"id": uid(1), "title": "Tides"}], {"rename": {"pages": None}}),
    ],
)
def test_none_an_empty_cell_and_a_dropped_column_erase_on_purpose(books, rows, options):
    fill(books.client, vector=None)

    books.load(books.file("a.csv", rows) if isinstance(rows, str) else rows, **options)

    assert first_book(books.client) == ({"title": "Tides"}, None)


@pytest.mark.parametrize(
    ("row", "options"),
    [({"vectors.cover": None}, {}), ({}, {"rename": {"vectors.cover": None}})],
)
def test_a_named_vector_is_erased_on_purpose_too(client, row, options):
    fill(client, with_named_vectors("plot", "cover"), {"plot": [1, 2], "cover": [3, 4]})

    client.batch.import_objects([ROWS[0] | {"vectors.plot": [5, 6]} | row], "Book", **options)

    assert client.data_object.get_by_id(uid(1), class_name="Book", with_vector=True)["vectors"] == {"plot": [5, 6]}


def test_a_blank_text_and_an_empty_list_are_no_loss(books):
    books.create(title="text", note="text", tags="text[]")
    books.client.data_object.create({"note": " ", "tags": []}, "Book", uid(1))

    books.load([{"id": uid(1), "title": "Tides"}])

    assert first_book(books.client) == ({"title": "Tides"}, None)


def test_a_client_that_accepts_erased_values_needs_no_second_consent(books):
    fill(books.client).with_options(accept=["erased-values"]).batch.import_objects([{"id": uid(1)}], "Book")

    assert first_book(books.client) == ({}, None)


@pytest.mark.parametrize("form", CONTAINERS)
@pytest.mark.parametrize(("row", "key"), [({"id": uid(50), "title": "New"}, None), ({"title": "New"}, "title")])
def test_values_that_only_other_objects_have_are_no_obstacle(books, form, row, key):
    books.client.schema.create_class(BOOK)
    books.load([{"id": uid(51), "pages": 7, "vector": [1, 2]}])

    for _ in range(2):
        assert books.load(written([row], form, books.folder), uuid=key).stored == 1


def test_the_last_row_of_a_key_wins_also_over_a_row_that_is_stored_by_then(books):
    rows = [{"isbn": "a", "title": "Tides"}, *({"isbn": f"n{number}"} for number in range(1200)), {"isbn": "a"}]
    books.load([{"isbn": "z", "title": "Rays"}], uuid="isbn")

    assert books.load(rows, uuid="isbn").stored == 1201
    assert set(books.column("title")) == {None, "Rays"}


def test_an_object_that_is_deleted_during_the_check_is_no_obstacle(client, server):
    def delete_before_reading(request, send):
        if request.method == "GET" and request.target.startswith(f"/v1/objects/Book/{uid(1)}"):
            server.local.server.answer("DELETE", f"/v1/objects/Book/{uid(1)}", None)
        return disguised(send(request))

    fill(client)
    server.script = delete_before_reading

    client.batch.import_objects([{"id": uid(1), "title": "Tides"}], "Book")

    assert stored(client, "Book")[uid(1)] == {"title": "Tides"}


def test_an_inactive_tenant_keeps_its_error(books):
    fill(books.client, BOOK | {"multiTenancyConfig": {"enabled": True, "autoTenantCreation": True}}, tenant="north")
    books.client.schema.update_class_tenants("Book", [weaviate.Tenant("north", weaviate.TenantActivityStatus.COLD)])

    assert "not active" in books.load(ROWS, tenant="north").failed[0].reason


# Lookups


@pytest.mark.parametrize("definition", [BOOK, with_named_vectors("default")])
@pytest.mark.parametrize(
    ("added", "options"),
    [
        ({"vector": [3, 4]}, {}),
        ({"vector": [3, 4]}, {"rename": {"vector": None, "pages": None}}),
        ({}, {"vector": [[3, 4]]}),
        ({}, {"vector": lambda _: [3, 4]}),
        ({}, {"vector": weaviate.Embed(lambda _: [[3, 4]], "title")}),
    ],
)
def test_rows_that_lack_nothing_by_accident_cost_no_look_up(client, server, definition, added, options):
    fill(client, definition)

    assert look_ups_of(server, client, pd.DataFrame([ROWS[0] | added]), **options) == 0


def test_a_new_class_costs_no_look_up(client, server):
    assert client.batch.import_objects(pd.DataFrame(ROWS), "Book").stored == len(ROWS)
    assert count_look_ups(server) == 0


def test_a_vector_that_the_class_computes_costs_no_look_up():
    server = DisguisedLocalMode(vectorizer=HashingVectorizer())
    with server.client(query_api="graphql") as client:
        fill(client, BOOK | {"vectorizer": "text2vec-transformers"}, vector=None)

        assert look_ups_of(server, client, pd.DataFrame(ROWS)) == 0


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_empty_class_costs_one_look_up_and_a_filled_one_a_query_for_1000_rows(client, server):
    client.schema.create_class(BOOK)
    rows = [{"id": uid(number), "title": "Tides"} for number in range(2100)]

    client.batch.import_objects(rows, "Book")
    assert count_look_ups(server) == 1

    server.requests.clear()
    client.batch.import_objects(rows, "Book")
    assert count_look_ups(server) == 1 + 3


def refuse_requests(server, is_refused):
    forbidden = answer(403, {"error": [{"message": "forbidden"}]})
    server.script = lambda request, send: forbidden if is_refused(request) else disguised(send(request))


def test_a_key_without_queries_is_protected_too(client, server):
    fill(client)
    refuse_requests(server, lambda request: request.target == "/v1/graphql")

    assert client.batch.import_objects([{"id": uid(50)}], "Book").stored == 1
    with refused("the vector"):
        client.batch.import_objects(ROWS, "Book")


@pytest.mark.parametrize("hidden", [is_look_up, lambda request: request.target.startswith("/v1/schema")])
def test_a_key_that_can_not_read_must_say_that_it_replaces(client, server, hidden):
    fill(client)
    refuse_requests(server, hidden)

    with server.client(query_api="graphql") as writer:
        with pytest.raises(ValueError, match=r"can't be read .* To replace them unseen, pass if_exists=\"replace\""):
            writer.batch.import_objects(ROWS, "Book")
        assert writer.batch.import_objects(ROWS, "Book", if_exists="replace").stored == len(ROWS)
        assert writer.batch.import_objects([{"title": "Without a key"}], "Book").stored == 1


def test_a_key_that_reads_no_single_object_must_say_that_it_replaces(client, server):
    fill(client)
    refuse_requests(server, lambda request: request.target.startswith("/v1/objects/"))

    with pytest.raises(
        ValueError, match=r"objects of Book that can't be read \(the key lacks the permission read_data"
    ):
        client.batch.import_objects(ROWS, "Book")


def test_a_key_that_reads_no_class_may_accept_erased_values_and_import_a_dump(client, server):
    fill(client)
    refuse_requests(server, lambda request: request.target.startswith("/v1/schema"))

    with server.client(query_api="graphql") as writer:
        assert writer.with_options(accept=["erased-values"]).batch.import_objects(ROWS, "Book").stored == len(ROWS)
        assert writer.batch.import_objects([{"uuid": uid(50), "title": "Tides"}], "Book").stored == 1


@pytest.mark.parametrize("key", [None, "title"])
def test_an_object_that_one_replica_has_missed_is_not_erased(key):
    node = ClusterNode(LocalTransport(production_schema=True), production_schema=True)
    uuid = generate_uuid5("Tides", CLASS) if key else uid(1)
    for replica in node.own, node.majority:
        replica.ask("POST", "/schema", BOOK | {"class": CLASS, "replicationConfig": {"factor": 3}})
    node.majority.put(uuid, {"title": "Tides", "pages": 7}, None)
    row = {"title": "Tides"} if key else {"id": uuid, "title": "Tides"}

    with weaviate.Client(URL, transport=node) as client, refused("pages"):
        client.batch.import_objects([row], CLASS, uuid=key)


# Dicts that were read


def queried(client, *additional):
    query = client.query.get("Book", ["title", "pages"]).with_additional(["id", *additional])
    return query.do()["data"]["Get"]["Book"]


READS = {
    "iterate": lambda client: client.data_object.iterate("Book"),
    "list": lambda client: list(client.data_object.iterate("Book")),
    "export": lambda client: list(client.data_object.export("Book", vectors=False)),
    "query": queried,
    "generator": lambda client: (row for row in queried(client)),
}


@pytest.mark.parametrize("read", READS)
def test_dicts_that_were_read_without_their_vectors_are_refused_and_an_update_keeps_these(client, read):
    with refused("the vector"):
        fill(client).batch.import_objects(READS[read](client), "Book")

    client.batch.update_objects("Book", READS[read](client), upsert=True)

    assert list(stored(client, "Book", "vector").values()) == [[1, 2]] * len(ROWS)


def test_dicts_of_an_asynchronous_iteration_are_refused():
    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.schema.create_class(BOOK)
            await client.batch.import_objects(ROWS, "Book", vector=lambda _: [1, 2])
            await client.batch.import_objects(client.data_object.iterate("Book"), "Book")

    with refused("the vector"):
        asyncio.run(main())


def test_dicts_that_were_read_with_their_vectors_cost_no_look_up(client, server):
    reads = [queried(fill(client), "vector"), list(client.data_object.iterate("Book", include=["vector"]))]
    server.requests.clear()

    for rows in reads:
        client.batch.import_objects(rows, "Book")

    assert count_look_ups(server) == 0
