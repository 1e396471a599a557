"""`batch.update_objects`: kinds of rows, order, faults of the server, and interruptions."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from itertools import count
from uuid import UUID

import httpx
import pandas as pd
import polars as pl
import pyarrow as pa
import pydantic
import pytest

import weaviate
from tests.support.stand_ins import META, URL, AsyncTransport, ScriptedLocalMode, answer
from tests.typing.typed_library import Article
from weaviate.exceptions import BatchError, UnexpectedStatusCodeException, WeaviateConnectionError
from weaviate.local import HashingVectorizer

A, B, C = (str(UUID(int=number)) for number in (1, 2, 3))
ANY_TITLE = {"path": ["title"], "operator": "Like", "valueText": "*"}


class Server(ScriptedLocalMode):
    """Local mode. `fault` may answer a patch in its place."""

    def fault(self):
        return None

    @property
    def patches(self):
        return [request for request in self.requests if request.method == "PATCH"]

    def script(self, request, send):
        return (request.method == "PATCH" and self.fault()) or send(request)


@pytest.fixture
def server():
    return Server()


@pytest.fixture
def client(server):
    config = weaviate.Config(retry=weaviate.Retry(attempts=2, base=1e-6, cap=1e-6))
    with weaviate.Client(URL, transport=server, additional_config=config) as client:
        client.schema.create_class({"class": "Article", "properties": [{"name": "wordCount", "dataType": ["int"]}]})
        client.data_object.create({"title": "a", "wordCount": 1}, "Article", A)
        client.data_object.create({"title": "b", "wordCount": 2}, "Article", B)
        yield client


def values(client, name="title"):
    return [each["properties"].get(name) for each in client.data_object.iterate("Article")]


def endless_rows():
    return ({"id": UUID(int=number), "title": "new"} for number in count(1))


@pytest.mark.parametrize("table", [pd.DataFrame, pl.DataFrame, pa.table])
def test_empty_cells_of_a_table_change_nothing(client, table):
    rows = table({"id": [A, B], "title": ["new", None], "wordCount": [None, 20], "vector": [[1.0, 0.0], None]})

    assert client.batch.update_objects("Article", rows).updated == 2

    assert (values(client), values(client, "wordCount")) == (["new", "b"], [1, 20])
    assert client.data_object.get_by_id(A, class_name="Article", with_vector=True)["vector"] == [1, 0]


def test_the_uuid_comes_from_a_key_or_a_function(client):
    @dataclass
    class Row:
        key: str
        title: str

    client.batch.update_objects("Article", [Row(A, "one")], uuid="key")
    client.batch.update_objects(
        "Article", [{"wordCount": 2, "title": "two"}], uuid=lambda row: UUID(int=row["wordCount"])
    )

    assert (values(client), values(client, "key")) == (["one", "two"], [None, None])


def test_results_of_a_query_and_the_set_fields_of_models_are_rows(client):
    class Row(pydantic.BaseModel):
        id: UUID
        title: str | None = None
        wordCount: int = 0

    rows = client.query.get("Article", ["title"]).with_additional("id").do()["data"]["Get"]["Article"]

    client.batch.update_objects("Article", [row | {"title": row["title"].upper()} for row in rows])
    client.batch.update_objects("Article", [Row(id=A, wordCount=5)])

    assert (values(client), values(client, "wordCount")) == (["A", "B"], [5, 2])


def test_a_reference_that_is_no_beacon_is_explained_and_its_row_changes_nothing(client):
    client.schema.property.create("Article", {"name": "parent", "dataType": ["Article"]})

    result = client.batch.update_objects(
        "Article", [{"id": A, "title": "new", "parent": [{"title": "b"}]}], raise_on_error=False
    )

    assert "in parent is not a beacon" in result.failed[0].reason
    assert (result.failed[0].stored, values(client)) == (False, ["a", "b"])


def test_typed_objects_send_only_their_changes(client, server):
    articles = list(client.data_object.iterate(Article))
    client.data_object.update({"wordCount": 10}, "Article", A)
    articles[0].title = "new"

    result = client.batch.update_objects(Article, articles)

    assert (result.updated, result.unchanged) == (1, 1)
    assert (values(client), values(client, "wordCount")) == (["new", "b"], [10, 2])
    assert client.batch.update_objects(Article, articles).unchanged == 2


def test_an_upsert_creates_a_typed_object_whole_and_never_from_a_part(client):
    whole = client.data_object.get_by_id(A, class_name=Article)
    (part,) = client.query.get(Article, [Article.title, Article.additional.id]).with_where(Article.title == "b").do()
    whole.title = part.title = "new"
    client.batch.delete_objects("Article", ANY_TITLE)

    result = client.batch.update_objects(Article, [whole, part], upsert=True, raise_on_error=False)

    assert [(item.uuid, "only what a query selected" in item.reason) for item in result.failed] == [(B, True)]
    assert (values(client), values(client, "wordCount")) == (["new"], [1])


def test_a_typed_class_takes_typed_values_and_conditions(client, capsys):
    client.batch.update_objects(Article, Article(title="long"), where=Article.word_count > 1, progress=True)

    assert (values(client), values(client, "wordCount")) == (["a", "long"], [1, 2])
    assert "1/1" in capsys.readouterr().err


def test_a_later_row_does_not_overtake_a_slow_row_for_the_same_object(client, server):
    class SlowLink(AsyncTransport):
        async def send(self, request, deadline):
            if request.method == "PATCH" and b"slow" in request.content:
                for _ in range(100):  # other requests can finish meanwhile
                    await asyncio.sleep(0)
            return await super().send(request, deadline)

    async def update(rows):
        async with weaviate.AsyncClient(URL, transport=SlowLink(server)) as other:
            await other.batch.update_objects("Article", rows)

    asyncio.run(update([{"id": A, "title": title} for title in ("first", "slow", "last")]))

    assert values(client) == ["last", "b"]


def test_rows_for_one_object_apply_in_their_order_also_if_a_generator_reuses_them(client):
    def rows():
        row = {"tags": []}
        for number in range(120):
            row["id"], row["tags"][:] = [A, B, C][number % 3], [f"n{number}"]
            yield row

    result = client.batch.update_objects("Article", rows(), upsert=True)

    assert (result.updated, result.created) == (119, 1)
    assert values(client, "tags") == [["n117"], ["n118"], ["n119"]]


@pytest.mark.parametrize(
    ("changes", "options", "message"),
    [
        ({"title": "new"}, {"where": None}, "say which objects"),
        ({"title": "new"}, {"where": {}}, "operator"),
        ({"title": "new"}, {"where": ANY_TITLE, "all_objects": True}, "together"),
        ({"title": "new"}, {"where": ANY_TITLE, "upsert": True}, "are for rows"),
        ({"title": "new"}, {"where": ANY_TITLE, "dry_run": "no"}, "dry_run"),
        ([{"id": A, "title": "new"}], {"where": ANY_TITLE}, "one dict"),
        ({"title": "new"}, {"where": ANY_TITLE | {"operand": []}}, "no key 'operand'"),
        ({}, {"all_objects": True}, "empty"),
        ({"title": "new"}, {"all_objects": True, "dryrun": True}, "no argument 'dryrun', did you mean 'dry_run'"),
        ({"word_cont": 1}, {"all_objects": True}, "no property 'word_cont'"),
        ({"wordCount": float("inf")}, {"all_objects": True}, "wordCount"),
        ({"title": "new", "wordCount": float("nan")}, {"all_objects": True}, "nan as wordCount"),
    ],
)
def test_a_wrong_call_changes_nothing(client, server, changes, options, message):
    with pytest.raises((TypeError, ValueError), match=message):
        client.batch.update_objects(Article, changes, **options)

    assert server.patches == []


@pytest.mark.parametrize("busy", [answer(429), answer(500, b"merge and vectorize: failed with status: 429")])
def test_overload_of_the_server_or_its_vectorizer_is_retried(client, server, busy):
    server.fault = lambda: busy if len(server.patches) < 3 else None

    assert client.batch.update_objects("Article", {"title": "new"}, all_objects=True).failed == []

    assert (values(client), len(server.patches)) == (["new", "new"], 4)


def test_after_a_lost_response_the_object_may_be_updated(client, server):
    def lose():
        raise WeaviateConnectionError("closed")

    server.fault = lose

    with pytest.raises(BatchError) as raised:
        client.batch.configure(raise_on_error=True).update_objects("Article", [{"id": A, "title": "new"}])

    assert [(each.uuid, each.stored, each.attempts) for each in raised.value.failed] == [(A, None, 3)]


@pytest.mark.parametrize("status", [401, 503])
def test_a_server_that_stays_unavailable_ends_the_update_and_no_row_is_lost(client, server, status):
    server.fault = lambda: answer(status) if len(server.patches) > 1 else None

    with pytest.raises(UnexpectedStatusCodeException, match=str(status)) as raised:
        client.batch.update_objects("Article", endless_rows())

    result = raised.value.result
    assert result.updated == 1
    assert [each.index for each in result.failed] == list(range(1, result.matches))
    assert result.matches < 2000


@pytest.mark.parametrize("value", ["many", "", "NA"])
@pytest.mark.parametrize("name", ["wordCount", "WordCount", "cites"])
def test_a_value_that_cannot_be_converted_is_refused_before_any_patch(client, server, name, value):
    client.schema.property.create("Article", {"name": "cites", "dataType": ["Article"]})

    with pytest.raises(ValueError, match=f"{name}|uuid"):
        client.batch.update_objects("Article", {"title": "new", name: value}, all_objects=True)

    assert not server.patches


@pytest.mark.parametrize("changes", [{"id": A}, {"_id": "a"}, {"_additional": {"id": A}}, {"2": 1}])
def test_a_key_that_can_be_no_property_is_refused_before_any_patch(client, server, changes):
    with pytest.raises(ValueError, match=next(iter(changes))):
        client.batch.update_objects("Article", changes | {"title": "new"}, all_objects=True)

    assert not server.patches


def test_a_wrong_vector_does_not_become_a_property(client, server):
    with pytest.raises(TypeError, match="vector must be a list of numbers or an array, 'none' was given"):
        client.batch.update_objects("Article", {"vector": "none"}, all_objects=True)

    assert not server.patches


@pytest.mark.parametrize(
    ("changes", "options"),
    [({"words": "many"}, {"rename": {"words": "wordCount"}}), ({"wordCount": "many", "vector": [1, 2]}, {})],
)
def test_a_value_that_cannot_be_converted_adds_no_property(client, changes, options):
    before = client.schema.get("Article")

    with pytest.raises(ValueError, match="is 'many', expected"):
        client.batch.update_objects("Article", changes, all_objects=True, **options)

    assert client.schema.get("Article") == before


@pytest.mark.stress
def test_a_value_that_no_match_takes_ends_the_update(client, server):
    client.batch.import_objects([{"title": "old"}] * 1200, "Article")

    with pytest.raises(UnexpectedStatusCodeException, match="wordCount"):
        client.batch.update_objects("Article", {"wordCount": 1.5}, all_objects=True)

    assert 1000 <= len(server.patches) < 1200


def test_the_rows_before_an_error_of_the_iterable_are_sent(client):
    rows = ({"id": uuid, "wordCount": 10 // number} for uuid, number in [(A, 1), (B, 2), (C, 0)])

    with pytest.raises(ZeroDivisionError) as raised:
        client.batch.update_objects("Article", rows)

    assert (raised.value.result.updated, values(client, "wordCount")) == (2, [10, 5])


def test_requests_run_in_parallel_until_the_task_is_canceled():
    async def main():
        patches, all_wait = [], asyncio.Event()

        async def handle(request):
            if request.method != "PATCH":
                return httpx.Response(404 if "openid" in request.url.path else 200, json=META)
            patches.append(request)
            if len(patches) == 4:
                all_wait.set()
            return httpx.Response(204) if len(patches) == 1 else await asyncio.Future()

        async def rows():
            for row in endless_rows():
                yield row

        async with weaviate.AsyncClient(URL, transport=httpx.MockTransport(handle)) as client:
            task = asyncio.create_task(client.batch.update_objects("Article", rows(), parallel=3))
            await all_wait.wait()
            task.cancel()
            with pytest.raises(asyncio.CancelledError) as raised:
                await task
        return raised.value.result

    result = asyncio.run(main())

    assert [each.stored for each in result.failed].count(None) == 3
    assert result.updated + len(result.failed) == result.matches


def test_only_an_upsert_takes_a_class_that_does_not_exist(client):
    rows = [{"id": A, "title": "new"}]

    with pytest.raises(UnexpectedStatusCodeException, match="Note does not exist"):
        client.batch.update_objects("Note", rows)
    client.batch.update_objects("Note", rows, upsert=True)

    assert client.data_object.get_by_id(A, class_name="Note")["properties"] == {"title": "new"}


def test_an_object_with_its_metadata_is_a_row(client):
    read = client.data_object.get_by_id(A, class_name="Article")
    read["properties"]["title"] = "new"

    client.batch.update_objects("Article", [read])

    assert values(client) == ["new", "b"]


def test_a_value_that_can_not_be_sent_is_known_to_be_not_stored(client, server):
    (failed,) = client.batch.update_objects("Article", [{"id": A, "title": "\ud800"}], raise_on_error=False).failed

    assert (failed.stored, server.patches) == (False, [])


@pytest.mark.parametrize("hidden", ["/schema/", "/objects/"])
def test_without_the_permission_to_read_an_update_warns_of_embeddings_before_it_writes(hidden):
    def guard(request, send):
        is_refused = server.is_filled and request.method in {"GET", "HEAD"} and hidden in request.target
        return answer(403) if is_refused else send(request)

    server = Server(guard, vectorizer=HashingVectorizer())
    server.is_filled = False
    with weaviate.Client(URL, transport=server) as client:
        client.schema.create_class({"class": "Article", "vectorizer": "text2vec-openai"})
        client.data_object.create({"title": "a", "note": "b"}, "Article", A)
        server.is_filled = True

        with pytest.raises(UserWarning, match="keep a removed text in the vector"):  # warnings are errors in tests
            client.batch.update_objects("Article", [{"id": A, "note": None}])
        assert server.patches == []

        with pytest.warns(UserWarning, match="Without the permissions"):
            assert client.batch.update_objects("Article", [{"id": A, "note": None}]).updated == 1


def test_a_vector_for_all_matches_does_not_become_a_property(client):
    client.batch.update_objects("Article", {"vector": [1.0, 2.0]}, where=ANY_TITLE)

    assert client.data_object.get_by_id(A, class_name="Article", with_vector=True)["vector"] == [1, 2]
    assert values(client, "vector") == [None, None]


def test_the_vector_that_a_patch_keeps_is_read_at_the_level_of_the_update():
    server = Server(vectorizer=HashingVectorizer())
    with weaviate.Client(URL, transport=server) as client:
        client.schema.create_class({"class": "Article", "vectorizer": "text2vec-openai"})
        client.data_object.create({"title": "a", "summary": "b"}, "Article", A)

        client.batch.configure(consistency_level="ALL").update_objects("Article", [{"id": A, "summary": None}])

    reads = [request.target for request in server.requests if request.method == "GET" and A in request.target]
    assert reads
    assert all("consistency_level=ALL" in target for target in reads)


def test_a_removed_text_leaves_the_vector_if_a_number_changes_too():
    with weaviate.Client(":memory:", vectorizer=HashingVectorizer()) as client:
        client.schema.create_class({"class": "Article", "vectorizer": "text2vec-openai"})
        client.data_object.create({"title": "tides", "note": "secret", "views": 1}, "Article", A)
        client.data_object.create({"title": "tides"}, "Article", B)

        client.batch.update_objects("Article", [{"id": A, "note": None, "views": 2}])

        updated, without_note = client.data_object.iterate("Article", include=["vector"])
    assert updated["vector"] == pytest.approx(without_note["vector"])


def test_an_update_reaches_the_objects_that_its_block_has_queued(client):
    with client.batch as batch:
        batch.add_data_object({"title": "c"}, "Article", C)
        batch.update_objects("Article", {"title": "new"}, all_objects=True)

    assert values(client) == ["new"] * 3


def test_an_update_leaves_the_queue_of_another_thread_alone(client):
    with client.batch as batch, ThreadPoolExecutor(1) as pool:
        batch.add_data_object({"title": "c"}, "Article", C)
        pool.submit(client.batch.update_objects, "Article", [{"id": A, "title": "new"}]).result()

        assert values(client) == ["new", "b"]


def test_an_update_in_a_task_of_the_block_reaches_its_queue():
    async def main():
        async with weaviate.AsyncClient(":memory:") as client, client.batch as batch:
            await client.data_object.create({"title": "a"}, "Article")
            await batch.add_data_object({"title": "c"}, "Article", C)
            await asyncio.create_task(client.batch.update_objects("Article", {"title": "new"}, all_objects=True))
            return (await client.data_object.get_by_id(C, class_name="Article"))["properties"]

    assert asyncio.run(main()) == {"title": "new"}


def test_an_update_in_a_callback_leaves_the_queue_alone(client):
    seen = []

    def mark(results):
        if results[0]["id"] == A:
            client.batch.add_data_object({"title": "c"}, "Article", C)
            client.batch.update_objects("Article", [{"id": A, "title": "new"}])
            seen.extend(values(client))

    with client.batch(batch_size=10, callback=mark) as batch:
        batch.add_data_object({"title": "a"}, "Article", A)
        batch.flush()

    assert seen == ["new", "b"]


@pytest.mark.parametrize("call", ["import", "upsert"])
def test_a_job_that_may_create_the_targets_of_the_queue_goes_first(client, call):
    rows = [{"id": A, "title": "new"}]
    with client.batch as batch:
        batch.add_data_object({"title": "c"}, "Article", C)
        if call == "import":
            batch.import_objects(rows, "Article", if_exists="replace")
        else:
            batch.update_objects("Article", rows, upsert=True)

        assert values(client) == ["new", "b"]
