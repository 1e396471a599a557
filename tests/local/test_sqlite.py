"""Clients with a file: what it keeps, who can open it, and errors."""

import sqlite3
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

import weaviate
from tests.support.definitions import prop, uid
from tests.support.stand_ins import exchange_with
from tests.support.tools import environment, run_python
from weaviate.exceptions import WeaviateBaseError, WeaviateConnectionError
from weaviate.local import LocalTransport

QUERIES = [
    ("GET", "/v1/schema"),
    ("GET", "/v1/aliases"),
    ("GET", "/v1/schema/M/tenants"),
    ("GET", "/v1/objects?class=A&include=vector"),
    ("GET", "/v1/objects?class=N&include=vector"),
    ("GET", "/v1/objects?class=M&tenant=t1"),
    ("GET", "/v1/schema/A/shards"),
]


@pytest.fixture
def path(tmp_path: Path) -> str:
    return str(tmp_path / "library.db")


def fill(transport: LocalTransport) -> None:
    exchange = exchange_with(transport)
    exchange(
        "POST", "/v1/schema", {"class": "A", "vectorizer": "none", "properties": [prop("t", "text"), prop("self", "A")]}
    )
    exchange(
        "POST",
        "/v1/schema",
        {"class": "N", "vectorConfig": {"one": {"vectorizer": {"none": {}}}, "two": {"vectorizer": {"none": {}}}}},
    )
    exchange("POST", "/v1/schema", {"class": "M", "multiTenancyConfig": {"enabled": True}})
    exchange("POST", "/v1/schema", {"class": "Gone"})
    exchange("POST", "/v1/schema/M/tenants", [{"name": "t1"}, {"name": "t2", "activityStatus": "COLD"}, {"name": "t3"}])
    exchange("POST", "/v1/aliases", {"alias": "Other", "class": "A"})
    for number in (3, 1, 2):
        exchange(
            "POST",
            "/v1/objects",
            {"class": "A", "id": uid(number), "properties": {"t": f"t{number}"}, "vector": [number, 0.1]},
        )
    exchange("POST", "/v1/objects", {"class": "N", "id": uid(1), "vectors": {"one": [1, 2], "two": [3, 4, 5]}})
    exchange("POST", "/v1/objects", {"class": "M", "id": uid(1), "tenant": "t1"})
    exchange("POST", "/v1/objects", {"class": "Gone", "id": uid(1)})
    exchange("PATCH", f"/v1/objects/A/{uid(1)}", {"properties": {"t": "changed"}})
    exchange("POST", f"/v1/objects/A/{uid(1)}/references/self", {"beacon": f"weaviate://localhost/A/{uid(2)}"})
    exchange("DELETE", f"/v1/objects/A/{uid(3)}")
    exchange("DELETE", "/v1/schema/Gone")
    exchange("DELETE", "/v1/schema/M/tenants", ["t3"])


def test_a_file_keeps_everything(path: str) -> None:
    first = LocalTransport(path)
    fill(first)
    before = [exchange_with(first)(*query) for query in QUERIES]
    first.close()

    second = LocalTransport(path)
    exchange = exchange_with(second)

    assert [exchange(*query) for query in QUERIES] == before
    assert exchange("GET", "/v1/schema/Gone")[0] == 404
    found = exchange("POST", "/v1/graphql", {"query": "{Get{A(nearVector:{vector:[1,0]}){t}}}"})[1]["data"]["Get"]["A"]
    assert [each["t"] for each in found] == ["t2", "changed"]
    second.close()


def test_new_objects_come_after_those_in_the_file(path: str) -> None:
    first = LocalTransport(path)
    fill(first)
    first.close()
    second = LocalTransport(path)
    exchange = exchange_with(second)

    exchange("POST", "/v1/objects", {"class": "A", "id": uid(0), "properties": {"t": "t2"}})

    found = exchange(
        "POST", "/v1/graphql", {"query": '{Get{A(where:{path:["t"] operator:Equal valueText:"t2"}){_additional{id}}}}'}
    )
    assert [each["_additional"]["id"] for each in found[1]["data"]["Get"]["A"]] == [uid(2), uid(0)]
    second.close()


def test_bm25_scores_are_the_same_after_reopening(path: str) -> None:
    first = LocalTransport(path)
    exchange = exchange_with(first)
    exchange("POST", "/v1/schema", {"class": "A", "properties": [prop("t", "text")]})
    for number, text in enumerate(("sea", "sea and sun", "the long story of the sea", "a short one of the sea")):
        exchange("POST", "/v1/objects", {"class": "A", "id": uid(number), "properties": {"t": text}})
    exchange("DELETE", f"/v1/objects/A/{uid(2)}")
    exchange("PATCH", f"/v1/objects/A/{uid(3)}", {"properties": {"t": "sea"}})
    query = {"query": '{Get{A(bm25:{query:"sea"}){_additional{id score}}}}'}
    before = exchange("POST", "/v1/graphql", query)
    first.close()

    second = LocalTransport(path)

    assert exchange_with(second)("POST", "/v1/graphql", query) == before
    second.close()


def test_classes_keep_their_order(path: str) -> None:
    first = LocalTransport(path)
    exchange = exchange_with(first)
    for name in ("B", "A", "C"):
        exchange("POST", "/v1/schema", {"class": name})
    exchange("POST", "/v1/schema/B/properties", prop("t", "text"))
    first.close()

    second = LocalTransport(path)

    found = exchange_with(second)("GET", "/v1/schema")[1]["classes"]
    assert [each["class"] for each in found] == ["B", "A", "C"]
    second.close()


def test_objects_keep_their_order(path: str) -> None:
    first = LocalTransport(path)
    exchange = exchange_with(first)
    for number in (1, 2):
        exchange(
            "POST", "/v1/objects", {"class": "A", "id": uid(number), "vector": [number, 1], "properties": {"n": 1}}
        )
    exchange("PATCH", f"/v1/objects/A/{uid(1)}", {"vector": [3, 1]})
    query = {"query": '{Get{A(where:{path:["n"] operator:Equal valueNumber:1}){_additional{id vector}}}}'}
    before = exchange("POST", "/v1/graphql", query)
    first.close()

    second = LocalTransport(path)

    assert [each["_additional"]["id"] for each in before[1]["data"]["Get"]["A"]] == [uid(2), uid(1)]
    assert exchange_with(second)("POST", "/v1/graphql", query) == before
    second.close()


def test_clients_of_one_process_share_a_file(path: str) -> None:
    """As after running a notebook cell twice, which does not close the first client."""
    first = weaviate.Client(path=path)
    first.data_object.create({"t": "one"}, "Article", uid(1))

    second = weaviate.Client(path=path)
    second.data_object.create({"t": "two"}, "Article", uid(2))
    second.close()

    assert first.data_object.exists(uid(2), "Article")
    first.close()
    with weaviate.Client(path=path) as third:
        assert third.data_object.exists(uid(1), "Article")


def test_each_client_of_a_file_has_its_own_vectorizer(path: str) -> None:
    first = weaviate.Client(path=path, vectorizer=lambda texts: [[1.0]] * len(texts))
    first.schema.create_class({"class": "Article"})
    second = weaviate.Client(path=path, vectorizer=lambda texts: [[2.0]] * len(texts))

    first.data_object.create({"t": "one"}, "Article", uid(1))
    second.data_object.create({"t": "two"}, "Article", uid(2))

    assert second.data_object.get_by_id(uid(1), class_name="Article", with_vector=True)["vector"] == [1]
    assert first.data_object.get_by_id(uid(2), class_name="Article", with_vector=True)["vector"] == [2]
    first.close()
    second.close()


def test_a_deleted_file_is_created_again(path: str) -> None:
    with weaviate.Client(path=path) as old:
        old.schema.create_class({"class": "Article"})
        for each in Path(path).parent.iterdir():
            each.unlink()

        with weaviate.Client(path=path) as new:
            assert new.schema.get() == {"classes": []}


@pytest.mark.stress
@pytest.mark.each_commit
def test_threads_can_open_and_close_one_file(path: str) -> None:
    def work(first: int) -> None:
        for number in range(first, first + 20):
            with weaviate.Client(path=path) as client:
                client.data_object.create({}, "Article", uid(number))

    with ThreadPoolExecutor(4) as threads:
        assert list(threads.map(work, (0, 100, 200, 300))) == [None] * 4

    with weaviate.Client(path=path) as client:
        assert client.query.aggregate("Article").with_meta_count().do()["data"]["Aggregate"]["Article"] == [
            {"meta": {"count": 80}}
        ]


def test_a_closed_client_says_so(path: str) -> None:
    client = weaviate.Client(path=path)
    client.close()
    client.close()

    with pytest.raises(
        WeaviateBaseError, match=r"this client is closed: open .*library\.db again with weaviate\.Client"
    ):
        client.schema.create_class({"class": "Article"})


@pytest.mark.stress
@pytest.mark.each_commit
def test_another_process_cannot_open_the_file(path: str) -> None:
    owner = LocalTransport(path)
    program = f"from weaviate.local import LocalTransport\nLocalTransport({path!r})"

    run = run_python("-c", program, env=environment())

    assert run.returncode == 1
    assert "is in use by another process: close it there first" in run.stderr
    owner.close()


@pytest.mark.parametrize("statement", ["CREATE TABLE theirs (x)", "PRAGMA application_id = 1196444487"])
def test_a_sqlite_file_of_another_program_is_refused_and_stays_as_it_is(path: str, statement: str) -> None:
    connection = sqlite3.connect(path)
    connection.execute(statement)
    connection.commit()
    connection.close()
    before = Path(path).read_bytes()

    with pytest.raises(WeaviateConnectionError, match="is a SQLite file of another program"):
        LocalTransport(path)

    assert Path(path).read_bytes() == before
    assert [each.name for each in Path(path).parent.iterdir()] == [Path(path).name]


def test_a_file_of_a_later_version_is_refused(path: str) -> None:
    LocalTransport(path).close()
    connection = sqlite3.connect(path)
    connection.execute("PRAGMA user_version = 99")
    connection.close()

    with pytest.raises(WeaviateConnectionError, match="has format 99 of local mode"):
        LocalTransport(path)


def test_a_file_that_is_no_database_is_refused(path: str) -> None:
    Path(path).write_text("a letter, and not a short one\n" * 100)

    with pytest.raises(WeaviateConnectionError, match="can't be opened as a local mode file"):
        LocalTransport(path)

    assert Path(path).read_text().startswith("a letter")


def test_a_missing_folder_is_named(tmp_path: Path) -> None:
    with pytest.raises(WeaviateConnectionError, match="because the folder .*/nowhere does not exist: create it first"):
        weaviate.Client(path=str(tmp_path / "nowhere" / "library.db"))


def test_a_folder_is_no_file(tmp_path: Path) -> None:
    with pytest.raises(WeaviateConnectionError, match="is a folder: give the path of a file in it"):
        weaviate.Client(path=tmp_path)
