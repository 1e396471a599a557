"""A block holds back the writes whose rules read the stored object, and reads for 100 of them at a time."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from contextvars import ContextVar

import pytest

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.support.cluster import NO_HOST
from tests.support.definitions import prop, stored, uid
from tests.support.stand_ins import URL, AsyncTransport, DisguisedLocalMode, ScriptedLocalMode, answer
from tests.support.tools import generated_module
from weaviate.config import Retry
from weaviate.exceptions import BatchError, WeaviateBaseError, WeaviateTimeoutError

PAPER = {
    "class": "Paper",
    "vectorizer": "none",
    "properties": [prop("title", "text"), prop("likes", "int"), prop("tags", "text[]"), prop("cites", "Paper")],
}
QUICK_RETRIES = weaviate.Config(retry=Retry(base=0.001))


@pytest.fixture(scope="module")
def Paper(tmp_path_factory):
    return generated_module(tmp_path_factory.mktemp("held") / "held_papers.py", {"classes": [PAPER]}).Paper


@pytest.fixture
def server():
    return ScriptedLocalMode()


@pytest.fixture
def admin(server):
    with weaviate.Client(URL, transport=server) as client:
        client.schema.create_class(PAPER)
        yield client


@pytest.fixture(params=["blocking", "asyncio"])
def client(request, server, admin):
    is_blocking = request.param == "blocking"
    connect = weaviate.Client if is_blocking else blocking_client
    transport = server if is_blocking else AsyncTransport(server)
    with connect(url=URL, transport=transport, additional_config=QUICK_RETRIES) as client:
        yield client


@pytest.fixture
def read_papers(admin, server, Paper):
    """Store papers with vectors, and read them without."""

    def read(number):
        with admin.batch as batch:
            for n in range(number):
                batch.add_data_object({"title": "Tides", "likes": 0, "tags": ["sea"]}, "Paper", uid(n), [1, n])
        papers = list(admin.data_object.iterate(Paper))
        server.requests.clear()
        return papers

    return read


def write_back(batch, papers):
    for paper in papers:
        paper.likes += 1
        batch.add_data_object(paper, uuid=paper.uuid)


def likes_and_vectors(admin):
    found = admin.data_object.iterate("Paper", include=["vector"])
    return [(each["properties"]["likes"], each.get("vector")) for each in found]


def is_read(request):
    return request.method == "GET" and "objects" in request.target


@pytest.mark.stress
@pytest.mark.each_commit
def test_343_objects_are_written_back_with_their_vectors_in_a_few_requests(client, admin, server, read_papers):
    papers = read_papers(343)

    with client.batch(batch_size=100, dynamic=False) as batch:
        write_back(batch, papers)

    assert len(server.requests) == 1 + 4 + 4  # the class, the reads and the writes
    assert likes_and_vectors(admin) == [(1, [1, n]) for n in range(343)]


@pytest.mark.parametrize(
    ("shards", "is_trusted"),
    [
        (answer(200, [{"status": "READY"}]), True),
        (answer(500, {"error": [{"message": f"shard aBcDeF: {NO_HOST}"}]}), False),
        (answer(403), False),
    ],
    ids=["all answer", "one is away", "the check is refused"],
)
def test_objects_that_a_list_lacks_are_read_alone_unless_all_shards_answer(Paper, shards, is_trusted):
    server = DisguisedLocalMode(answers={"/shards": shards})
    server.version = "1.39.0"  # later releases fail the list itself
    with server.client() as client:
        client.schema.create_class(PAPER | {"shardingConfig": {"desiredCount": 3}})
        for n in range(5):
            client.data_object.create({"likes": 0}, "Paper", uid(n))
        papers = list(client.with_options(repairs=False).data_object.iterate(Paper))
        for paper in papers:
            client.data_object.delete(paper.uuid, "Paper")
        server.requests.clear()

        with client.batch as batch:
            write_back(batch, papers)

        read = {request.target.partition("?")[0] for request in server.requests if is_read(request)}
        assert len(read - {"/v1/objects"}) == (0 if is_trusted else 5)
        assert batch.failed_objects == []


def test_a_held_write_reads_at_the_consistency_level_of_its_block(client, server, read_papers):
    papers = read_papers(1)

    with client.batch(consistency_level="ALL") as batch:
        write_back(batch, papers)

    assert ["consistency_level=ALL" in request.target for request in server.requests if is_read(request)] == [True]


def test_a_larger_request_reads_100_objects_at_a_time(client, admin, server, read_papers):
    papers = read_papers(250)

    with client.batch(batch_size=1000) as batch:
        write_back(batch, reversed(papers))

    assert sum(map(is_read, server.requests)) == 3
    assert likes_and_vectors(admin) == [(1, [1, n]) for n in range(250)]


def test_objects_that_were_read_with_their_vectors_need_no_read(client, admin, server, read_papers, Paper):
    read_papers(3)
    papers = list(admin.data_object.iterate(Paper, include=["vector"]))
    server.requests.clear()

    with client.batch as batch:
        write_back(batch, papers)

    assert not any(map(is_read, server.requests))


def test_changes_after_the_call_have_no_effect_on_a_held_write(client, admin, read_papers, Paper):
    read_papers(1)
    [paper] = admin.query.get(Paper, [Paper.title, Paper.likes, Paper.tags]).with_additional("id").do()
    vector = [3.0, 4.0]

    with client.batch as batch:
        batch.add_data_object(paper, uuid=uid(0), vector=vector)
        paper.tags.append("moon")
        vector[0] = 5.0

    assert stored(admin, "Paper")[uid(0)]["tags"] == ["sea"]
    assert likes_and_vectors(admin) == [(0, [3, 4])]


def test_an_object_that_is_also_copied_keeps_the_vector_of_its_original(client, admin, read_papers):
    [paper] = read_papers(1)

    with client.batch as batch:
        batch.add_data_object(paper, uuid=uid(0))
        batch.add_data_object(paper, uuid=uid(1))

    assert stored(admin, "Paper", "vector")[uid(0)] == [1, 0]


def test_a_held_write_keeps_the_vector_of_an_earlier_write_in_the_queue(client, admin, read_papers):
    [paper] = read_papers(1)

    with client.batch as batch:
        batch.add_data_object({"likes": 9}, "Paper", uid(0), [7, 7])
        write_back(batch, [paper])

    assert likes_and_vectors(admin) == [(1, [7, 7])]


def test_a_later_write_wins_over_a_held_one(client, admin, read_papers):
    papers = read_papers(1)

    with client.batch as batch:
        write_back(batch, papers)
        batch.add_data_object({"likes": 9}, "Paper", uid(0), [7, 7])

    assert likes_and_vectors(admin) == [(9, [7, 7])]


def test_a_reference_is_sent_after_its_held_object(client, admin, read_papers):
    papers = read_papers(2)

    with client.batch as batch:
        write_back(batch, papers)
        batch.add_reference(uid(0), "Paper", "cites", uid(1), "Paper")

    assert len(stored(admin, "Paper")[uid(0)]["cites"]) == 1


def test_a_refused_write_fails_alone_and_stays_unsaved(client, admin, read_papers, Paper):
    _, whole = read_papers(2)
    hit = admin.query.get(Paper, [Paper.likes]).with_where(Paper.uuid == uid(0)).with_additional("id").first()

    with pytest.raises(BatchError, match="would erase") as raised, client.batch as batch:
        write_back(batch, [hit, whole])

    assert [(each.uuid, each.stored) for each in raised.value.failed] == [(uid(0), False)]
    assert likes_and_vectors(admin) == [(0, [1, 0]), (1, [1, 1])]
    client.data_object.update(hit)
    assert likes_and_vectors(admin) == [(1, [1, 0]), (1, [1, 1])]


def test_a_refusal_that_needs_no_stored_object_fails_its_item(client, read_papers):
    [paper] = read_papers(1)
    paper.likes = 2**60 + 1

    with pytest.raises(BatchError, match="rounded-integer"), client.batch as batch:
        batch.add_data_object(paper, uuid=uid(0))


def test_a_manual_batch_reads_nothing_before_its_flush(client, admin, server, read_papers):
    papers = read_papers(150)
    client.batch.configure(batch_size=None)

    write_back(client.batch, papers)

    assert client.batch.num_objects() == 150
    assert not any(map(is_read, server.requests))
    client.batch.flush()
    assert likes_and_vectors(admin) == [(1, [1, n]) for n in range(150)]


def test_a_block_that_ends_with_an_error_still_sends_its_held_writes(client, admin, read_papers):
    papers = read_papers(2)

    def program():
        with client.batch as batch:
            write_back(batch, papers)
            raise KeyError

    with pytest.raises(KeyError):
        program()

    assert likes_and_vectors(admin) == [(1, [1, 0]), (1, [1, 1])]


@pytest.mark.parametrize("fault", [answer(503), WeaviateTimeoutError("timed out")], ids=["503", "timeout"])
@pytest.mark.parametrize("times", [1, 1000])
def test_nothing_is_written_until_the_read_succeeds(client, admin, server, read_papers, fault, times):
    papers = read_papers(2)
    faults = [fault] * times

    def script(request, send):
        if not (is_read(request) and faults):
            return send(request)
        if isinstance(faults.pop(), WeaviateBaseError):
            raise fault
        return fault

    server.script = script
    try:
        with client.batch(connection_error_retries=2, timeout_retries=2) as batch:
            write_back(batch, papers)
    except WeaviateBaseError:
        faults.clear()

    likes = 1 if times == 1 else 0
    assert likes_and_vectors(admin) == [(likes, [1, 0]), (likes, [1, 1])]
    assert [each.stored for each in client.batch.failed_objects] == ([] if likes else [False, False])


def test_the_kept_vectors_count_toward_the_size_of_a_request(client, admin, server, Paper):
    for n in range(20):
        admin.data_object.create({"likes": 0}, "Paper", uid(n), [0.5] * 500)
    papers = list(admin.data_object.iterate(Paper))
    server.requests.clear()

    with client.batch(max_bytes=10_000) as batch:
        write_back(batch, papers)

    assert max(len(request.content or b"") for request in server.requests) < 10_100
    assert likes_and_vectors(admin) == [(1, [0.5] * 500)] * 20


@pytest.mark.parametrize("workers", [1, 3])
def test_threads_write_back_in_blocks_of_their_own(admin, read_papers, workers):
    papers = read_papers(120)

    def work(part):
        with admin.batch(batch_size=10, num_workers=workers) as batch:
            write_back(batch, papers[part::4])

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(work, range(4)))

    assert likes_and_vectors(admin) == [(1, [1, n]) for n in range(120)]


def test_tasks_read_with_their_own_credentials(admin, server, read_papers):
    papers = read_papers(2)
    key = ContextVar("key", default="nobody")

    async def add(batch, paper):
        key.set(str(paper.uuid))
        await batch.add_data_object(paper, uuid=paper.uuid)

    async def main():
        options = {"transport": AsyncTransport(server), "additional_headers": {"authorization": key.get}}
        async with weaviate.AsyncClient(URL, **options) as client, client.batch as batch:
            await asyncio.gather(*(add(batch, paper) for paper in papers))

    asyncio.run(main())

    reads = [request for request in server.requests if is_read(request)]
    targets = {dict(request.headers)["authorization"]: request.target for request in reads}
    assert len(reads) == 2
    assert all(uuid in targets[uuid] for uuid in (uid(0), uid(1)))  # the tasks may read in any order
