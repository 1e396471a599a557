"""A builder refuses a change that could give one caller the rows of another, and accepts the loops of right programs."""

import asyncio
import copy
import pickle
import random
import threading
from collections import Counter
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from functools import partial

import anyio
import numpy as np
import pytest

import weaviate
from tests.support.definitions import prop, rows
from tests.support.expiring_classes import typed
from tests.support.stand_ins import URL, ScriptedLocalMode
from weaviate import boost
from weaviate.exceptions import QueryValueError, WeaviateGraphQLError
from weaviate.gql.get import GetBuilder

DEFINITION = {
    "class": "Order",
    "vectorizer": "none",
    "multiTenancyConfig": {"enabled": True},
    "properties": [prop("owner", "text", tokenization="field"), prop("title", "text"), prop("n", "int")],
}
Order = typed(DEFINITION)
SMALL = {"path": ["n"], "operator": "LessThan", "valueInt": 3}
POSITIVE = {"path": ["n"], "operator": "GreaterThan", "valueInt": 0}
BY_NUMBER = {"path": ["n"], "order": "asc"}


@dataclass
class Hit:
    n: int | None


@pytest.fixture
def client(client):
    """A client whose default tenant is "anna". Each of two tenants has the numbers 0 to 3."""
    client.schema.create_class(DEFINITION)
    client.schema.add_class_tenants("Order", ["anna", "ben"])
    for name in "anna", "ben":
        orders = [{"owner": name, "title": "sea", "n": n, "vector": [1, n]} for n in range(4)]
        client.batch.import_objects(orders, "Order", tenant=name)
    return client.with_options(tenant="anna")


@pytest.fixture
def query(client):
    return client.query.get("Order", ["owner", "n"])


def values(query, name="n"):
    return [row[name] for row in rows(query)]


def in_new_thread(function, *arguments):
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(function, *arguments).result()


# One filter, one tenant, one search


@pytest.mark.parametrize(
    "start",
    [
        lambda query: query.with_where(SMALL),
        lambda query: query.and_where(SMALL),
        lambda query: query.with_where(SMALL).copy(),
    ],
)
def test_a_second_filter_raises_and_the_first_still_applies(query, start):
    query = start(query)

    with pytest.raises(QueryValueError, match="and_where"):
        query.with_where(POSITIVE)

    assert sorted(values(query)) == [0, 1, 2]


def test_a_part_of_the_filter_is_no_repetition(query):
    query.with_where(SMALL).and_where(POSITIVE)

    with pytest.raises(QueryValueError, match="and_where"):
        query.with_where(SMALL)


def test_a_whole_value_is_no_repetition_of_its_words(client):
    query = client.query.get(Order).with_where(Order.title.has_words("sea"))

    with pytest.raises(QueryValueError, match="and_where"):
        query.with_where(Order.title == "sea")


def test_only_one_of_two_threads_gets_its_tenant_into_a_query(query):
    both_built = threading.Barrier(2, timeout=60)

    def request(name):
        try:
            query.with_tenant(name)
        except QueryValueError as error:
            assert "copy()" in str(error)
            return None
        finally:
            both_built.wait()
        return set(values(query, "owner"))

    with ThreadPoolExecutor(2) as pool:
        assert list(pool.map(request, ["anna", "ben"])) in ([{"anna"}, None], [None, {"ben"}])


def test_the_default_tenant_and_the_tenant_of_a_copy_can_be_replaced(query):
    assert set(values(query.with_tenant("ben"), "owner")) == {"ben"}
    assert set(values(query.copy().with_tenant("anna"), "owner")) == {"anna"}


@pytest.mark.parametrize("method", ["with_bm25", "with_hybrid"])
def test_a_second_search_raises_and_the_first_stays(query, method):
    getattr(query, method)("sea")

    with pytest.raises(QueryValueError, match=rf"copy\(\)\.{method}"):
        getattr(query, method)("bread")

    assert "sea" in query.build()


def test_a_second_boost_or_group_raises_and_only_a_copy_takes_it(client, query):
    query.with_bm25("sea").with_boost(boost.filter(SMALL)).with_group_by(["owner"], 2, 2)
    groups = client.query.aggregate("Order").with_meta_count().with_group_by_filter(["owner"])
    before = query.build(), groups.build()

    with pytest.raises(QueryValueError, match="all conditions to one with_boost"):
        query.with_boost(boost.filter(POSITIVE))
    with pytest.raises(QueryValueError, match="groups by one property"):
        query.with_group_by(["title"], 2, 2)
    with pytest.raises(QueryValueError, match="groups by one property"):
        groups.with_group_by_filter(["title"])

    assert (query.build(), groups.build()) == before
    assert "GreaterThan" in query.copy().with_boost(boost.filter(POSITIVE)).build()
    assert "title" in groups.copy().with_group_by_filter(["title"]).build()


def test_a_search_is_no_second_tenant(query):
    assert set(values(query.with_tenant("ben").with_bm25("sea"), "owner")) == {"ben"}


# After a query was sent

CHANGES = {
    "with_where": lambda query: query.with_where(SMALL),
    "and_where": lambda query: query.and_where(SMALL),
    "tenant": lambda query: query.with_tenant("ben"),
    "keywords": lambda query: query.with_bm25("sea"),
    "vector": lambda query: query.with_near_vector([1, 0]),
    "sort": lambda query: query.with_sort(BY_NUMBER),
    "consistency level": lambda query: query.with_consistency_level("ALL"),
    "additional": lambda query: query.with_additional("vector"),
    "prompt": lambda query: query.with_generate("Say {title}"),
    "reranker": lambda query: query.with_rerank("title", "sea"),
    "alias": lambda query: query.with_alias("mine"),
}
SENDS = {
    "do": lambda _, query: query.do(),
    "first": lambda _, query: query.first(),
    "page": lambda _, query: query.page(),
    "into": lambda _, query: query.into(Hit).do(),
    "multi_get": lambda client, query: client.query.multi_get([query]).do(),
    "into in multi_get": lambda client, query: client.query.multi_get([query.into(Hit)]).do(),
}


@pytest.mark.parametrize("change", CHANGES.values(), ids=CHANGES)
def test_a_sent_query_that_threads_share_refuses_a_change_that_its_copies_take(query, change):
    before = in_new_thread(query.do), query.build()

    with pytest.raises(QueryValueError, match=r"was sent.* query\.copy\(\)"):
        change(query)

    assert (query.do(), query.build()) == before
    for fork in query.copy(), copy.copy(query), copy.deepcopy(query):
        assert change(fork).build() != query.build()


@pytest.mark.parametrize("send", SENDS.values(), ids=SENDS)
def test_the_filter_of_one_request_is_not_added_to_the_next(client, send):
    shared = client.query.get(Order)
    send(client, shared.and_where(Order.n == 1))

    with pytest.raises(QueryValueError, match="was sent"):
        shared.and_where(Order.n == 2)


def test_requests_may_share_a_query_that_they_change_after_into(client):
    shared = client.query.get(Order)

    assert [shared.into(Hit).and_where(Order.n == n).do() for n in (1, 2)] == [[Hit(1)], [Hit(2)]]


def test_a_sent_aggregate_takes_no_other_metrics(client):
    by_name = client.query.aggregate("Order").with_fields("n { sum }")
    of_class = client.query.aggregate(Order).with_fields(Order.n.agg.sum)
    in_new_thread(by_name.do)
    of_class.do()

    by_name.with_fields("n { sum }")
    of_class.with_fields(Order.n.agg.sum)
    for change in by_name.with_meta_count, lambda: of_class.with_fields(Order.n.agg.mean):
        with pytest.raises(QueryValueError, match="its selection can't change"):
            change()


def test_a_loop_over_pages_may_repeat_its_clauses(query):
    both = {"operator": "And", "operands": [SMALL, {**SMALL, "valueInt": 9}]}

    def page(offset):
        query.with_tenant("ben").and_where(both).and_where(POSITIVE).with_sort(BY_NUMBER).with_additional("id")
        return values(query.with_limit(1).with_offset(offset))

    assert [page(offset) for offset in range(3)] == [[1], [2], []]


def test_a_loop_over_pages_may_repeat_its_filter_and_its_search(query):
    def page(offset):
        query.with_where(dict(SMALL)).with_hybrid("sea", vector=np.array([1.0, 0.0]))
        return values(query.with_limit(2).with_offset(offset))

    assert sorted(page(0) + page(2)) == [0, 1, 2]


def test_a_counted_query_can_be_sorted_but_not_filtered(client):
    query = client.query.get(Order).with_where(Order.n > 0)

    assert query.count() == 3

    with pytest.raises(QueryValueError, match="was sent"):
        query.and_where(Order.n > 1)
    assert [order.n for order in query.with_sort(Order.n.desc()).with_limit(2).do()] == [3, 2]


def test_an_unpickled_query_is_a_copy():
    query = GetBuilder("Order", ["n"], None).with_tenant("anna")

    assert "ben" in pickle.loads(pickle.dumps(query)).with_tenant("ben").build()


# The loops of v3 programs


def above(number):
    return {**POSITIVE, "valueInt": number}


def both(*operands):
    return {"operator": "And", "operands": list(operands)}


@pytest.mark.parametrize("change", CHANGES.values(), ids=CHANGES)
def test_its_only_thread_can_change_an_untyped_query_that_was_sent(query, change):
    query.do()
    expected = change(query.copy()).build()

    assert change(query).build() == expected


def test_one_thread_can_loop_over_tenants_keywords_and_the_values_of_a_filter(client, query):
    counts = client.query.aggregate("Order").with_meta_count()

    assert [set(values(query.with_tenant(name), "owner")) for name in ("ben", "anna")] == [{"ben"}, {"anna"}]
    assert [sorted(values(query.with_where(above(n)))) for n in (2, 1, 1, 3)] == [[3], [2, 3], [2, 3], []]
    assert [values(query.with_where(above(2)).with_bm25(word)) for word in ("sea", "bread")] == [[3], []]
    totals = [counts.with_where(above(n)).do()["data"]["Aggregate"]["Order"] for n in (0, 2)]
    assert totals == [[{"meta": {"count": 3}}], [{"meta": {"count": 1}}]]


def test_a_query_of_the_asyncio_client_is_not_reused():
    async def request():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.schema.create_class({"class": "Note", "properties": [prop("title", "text")]})
            query = client.query.get("Note", ["title"])
            await query.with_bm25("sea").do()
            query.with_bm25("bread")

    with pytest.raises(QueryValueError, match="was sent"):
        asyncio.run(request())


def test_one_thread_can_read_pages_by_their_last_value(query):
    pages = [values(query.with_sort(BY_NUMBER).with_limit(2))]
    while pages[-1]:
        pages.append(values(query.with_where(above(pages[-1][-1]))))

    assert pages == [[0, 1], [2, 3], []]


@pytest.mark.parametrize(
    ("start", "change"),
    [
        (lambda query: query.with_where(POSITIVE), lambda query: query.with_where(SMALL)),
        (lambda query: query.with_where(POSITIVE), lambda query: query.with_where({**POSITIVE, "path": ["other"]})),
        (lambda query: query.with_where(POSITIVE), lambda query: query.and_where(SMALL)),
        (lambda query: query.and_where(POSITIVE), lambda query: query.with_where(above(-1))),
        (lambda query: query.with_where(POSITIVE).copy(), lambda query: query.with_where(above(-1))),
        (lambda query: query.with_where(POSITIVE), lambda query: query.with_where(POSITIVE).with_where(above(-1))),
        (lambda query: query.with_where(POSITIVE), lambda query: query.with_tenant("anna").with_tenant("ben")),
        (
            lambda query: query.with_where(POSITIVE).with_sort(BY_NUMBER),
            lambda query: query.with_sort({"path": "title"}),
        ),
    ],
)
def test_a_reused_query_keeps_an_owners_filter_and_takes_one_value_for_each_call(query, start, change):
    query = start(query)
    before = query.do()

    with pytest.raises(QueryValueError):
        change(query)

    assert query.do() == before


def test_a_reused_query_takes_one_new_filter_for_each_call(query):
    query.with_where(above(0)).do()

    with pytest.raises(QueryValueError, match="already has a filter"):
        query.with_where(above(2)).with_where(above(1))

    assert values(query) == [3]


def test_another_thread_can_not_replace_the_values_of_a_filter(query):
    query.with_where(above(2)).do()

    with pytest.raises(QueryValueError, match="already has a filter"):
        in_new_thread(query.with_where, above(0))

    assert values(query) == [3]


def test_a_reused_query_does_not_change_during_its_call():
    server = ScriptedLocalMode()
    client = weaviate.Client(URL, transport=server)
    client.data_object.create({"title": "sea"}, "Note")
    query = client.query.get("Note", ["title"])
    query.do()
    refused = []

    def change(request, send):
        with pytest.raises(QueryValueError, match="was sent"):
            query.with_bm25("bread")
        refused.append(request)
        return send(request)

    server.script = change

    assert (values(query, "title"), bool(refused)) == (["sea"], True)


def test_the_copy_of_a_reused_query_is_reused_too(query):
    first = query.copy()
    query.do()

    for each in first, query.with_tenant("ben").copy():
        assert [set(values(each.with_tenant(name), "owner")) for name in ("ben", "anna")] == [{"ben"}, {"anna"}]


TOUCHES = {
    "the same tenant": lambda _, query: query.with_tenant("ben"),
    "no filter": lambda _, query: query.with_where(None),
    "no cursor": lambda _, query: query.with_after(None),
    "a limit": lambda _, query: query.with_limit(9),
    "copy": lambda _, query: query.copy(),
    "build": lambda _, query: query.build(),
    "do": lambda _, query: query.do(),
    "multi_get": lambda client, query: client.query.multi_get([query]),
}


@pytest.mark.parametrize("touch", TOUCHES.values(), ids=TOUCHES)
def test_any_use_by_another_thread_ends_the_reuse(client, query, touch):
    query.with_tenant("ben").do()

    in_new_thread(touch, client, query)

    with pytest.raises(QueryValueError, match="was sent"):
        query.with_tenant("anna")


def test_a_thread_does_not_inherit_the_query_of_one_that_has_ended(client):
    def first_request():
        query = client.query.get("Order", ["owner"]).with_tenant("ben")
        query.do()
        return query

    query = in_new_thread(first_request)

    with pytest.raises(QueryValueError, match="was sent"):
        in_new_thread(query.with_tenant, "anna")  # usually with the same thread id


def test_a_greenlet_is_another_caller(query):
    greenlet = pytest.importorskip("greenlet")
    greenlet.greenlet(lambda: query.with_tenant("ben").do()).switch()

    with pytest.raises(QueryValueError, match="was sent"):
        query.with_tenant("anna")


@pytest.mark.parametrize("backend", ["asyncio", "trio"])
def test_a_task_is_another_caller(client, backend):
    async def other_request(query):
        query.with_tenant("ben").do()
        with pytest.raises(QueryValueError, match="was sent"):
            query.with_tenant("anna")

    async def request():
        query = client.query.get("Order", ["owner"]).with_tenant("ben")
        async with anyio.create_task_group() as tasks:
            tasks.start_soon(other_request, query)
        return set(values(query, "owner"))

    assert anyio.run(request, backend=backend) == {"ben"}


def test_the_cells_of_a_notebook_can_be_tasks(client):
    async def first_cell():
        query = client.query.get("Order", ["owner"])
        query.do()
        return query

    async def second_cell(query):
        return rows(query.with_additional("vector"))

    with asyncio.Runner() as runner:
        assert "vector" in runner.run(second_cell(runner.run(first_cell())))[0]["_additional"]


def test_a_task_that_has_ended_keeps_its_tenant_for_the_request_that_started_it(client):
    async def first_page():
        query = client.query.get("Order", ["owner"]).with_tenant("anna")
        query.do()
        return query

    async def other_request(query):
        query.with_tenant("ben")

    async def request():
        query = await asyncio.create_task(first_page())
        with pytest.raises(QueryValueError):
            await asyncio.create_task(other_request(query))
        return set(values(query, "owner"))

    assert asyncio.run(request()) == {"anna"}


# A caller that sets nothing

FOR_ANOTHER = r"added for another thread, task or call.*query\.copy\(\)"
ADDITIONS = {
    "tenant": lambda query: query.with_tenant("ben"),
    "with_where": lambda query: query.with_where(SMALL),
    "and_where": lambda query: query.and_where(SMALL),
}
USES = SENDS | {
    "count": lambda _, query: query.count(),
    "copy": lambda _, query: query.copy().copy().do(),
    "copy with a filter": lambda _, query: query.copy().and_where(POSITIVE).do(),
    "text": lambda client, query: client.query.raw(query.build()),
}


@pytest.mark.parametrize("use", USES.values(), ids=USES)
@pytest.mark.parametrize("add", ADDITIONS.values(), ids=ADDITIONS)
def test_a_request_does_not_inherit_the_tenant_or_filter_of_another(client, add, use):
    shared = client.query.get(Order)
    in_new_thread(lambda: add(shared).do())

    with pytest.raises(QueryValueError, match=FOR_ANOTHER):
        in_new_thread(use, client, shared)
    with pytest.raises(QueryValueError, match=FOR_ANOTHER):
        use(client, shared)


@pytest.mark.parametrize("send", [*SENDS, "count", "copy", "text"])
@pytest.mark.parametrize("add", ADDITIONS.values(), ids=ADDITIONS)
def test_the_next_request_of_a_worker_inherits_nothing_but_may_name_the_same(client, add, send):
    shared = client.query.get(Order)

    with ThreadPoolExecutor(1) as worker:
        for _ in range(2):
            worker.submit(lambda: USES[send](client, add(shared))).result()
            with pytest.raises(QueryValueError, match=FOR_ANOTHER):
                worker.submit(USES[send], client, shared).result()


def test_two_requests_that_add_filters_at_once_do_not_get_both(query):
    in_new_thread(query.and_where, SMALL)

    with pytest.raises(QueryValueError, match=FOR_ANOTHER):
        query.and_where(POSITIVE).do()


@pytest.mark.parametrize(
    ("first", "change", "clause"),
    [
        (None, lambda query: query.with_tenant("ben"), "tenant"),
        (None, lambda query: query.with_where(SMALL), "filter"),
        (above(0), lambda query: query.with_where(above(2)), "filter"),
        (both(above(0), above(2)), lambda query: query.with_where(both(above(2), above(2))), "filter"),
    ],
    ids=["tenant", "filter", "another value", "a part of the filter"],
)
@pytest.mark.parametrize("use", ["do", "build"])
def test_another_thread_does_not_inherit_the_value_of_a_loop(query, first, change, clause, use):
    query.with_where(first).do()
    change(query)

    with pytest.raises(QueryValueError, match=f"has a {clause} that was {FOR_ANOTHER}"):
        in_new_thread(getattr(query, use))


def test_the_former_filter_of_a_loop_does_not_stop_its_thread(query):
    def count_above(number):
        return len(values(query.with_where(above(number))))

    assert [count_above(0), count_above(1)] == [3, 2]
    query.with_where(above(2))
    in_new_thread(query.with_limit, 9)

    assert [values(query), values(query)] == [[3], [3]]


def test_a_filter_that_another_thread_adds_to_the_first_is_not_inherited(query):
    query.with_where(POSITIVE)
    in_new_thread(query.and_where, SMALL)

    with pytest.raises(QueryValueError, match=FOR_ANOTHER):
        query.do()


@pytest.mark.parametrize(("method", "where"), [("with_where", both(POSITIVE, SMALL)), ("and_where", SMALL)])
def test_another_thread_may_repeat_the_filter_that_a_query_was_built_with(query, method, where):
    query.with_where(both(POSITIVE, SMALL)).do()

    in_new_thread(getattr(query, method), where)

    assert sorted(values(query)) == [1, 2]


def test_a_request_may_name_at_once_the_filters_that_another_has_added_one_by_one(query):
    in_new_thread(lambda: query.and_where(POSITIVE).and_where(SMALL))

    assert sorted(values(query.with_where(both(POSITIVE, SMALL)))) == [1, 2]


def test_a_pickle_does_not_hand_on_the_tenant_of_another():
    query = GetBuilder("Order", ["n"], None)
    in_new_thread(query.with_tenant, "anna")

    with pytest.raises(QueryValueError, match=FOR_ANOTHER):
        pickle.loads(pickle.dumps(query)).build()


def test_a_copy_with_a_tenant_of_its_own_is_built_whole(query):
    in_new_thread(lambda: query.with_tenant("ben").do())

    for name in "anna", "ben":
        own = query.copy().with_tenant(name)
        assert [set(in_new_thread(values, own, "owner")) for _ in range(2)] == [{name}, {name}]


def test_a_query_that_was_built_whole_is_sent_by_any_thread_or_task(query):
    query.with_tenant("ben").with_where(SMALL)

    async def requests():
        repeating = asyncio.to_thread(lambda: values(query.with_tenant("ben").and_where(SMALL)))
        in_executor = asyncio.get_running_loop().run_in_executor(None, values, query)
        return [await asyncio.to_thread(values, query), *await asyncio.gather(repeating, in_executor), values(query)]

    assert list(map(sorted, asyncio.run(requests()))) == [[0, 1, 2]] * 4


def test_a_handler_may_complete_and_send_a_query_that_was_made_for_it(client):
    async def handler(query, name):
        query.with_tenant(name).with_additional("id")
        found = await asyncio.to_thread(values, query, "owner")
        assert name in query.build()
        return set(found)

    async def requests():
        return await asyncio.gather(*(handler(client.query.get("Order", ["owner"]), name) for name in ("anna", "ben")))

    assert asyncio.run(requests()) == [{"anna"}, {"ben"}]


def test_a_worker_reads_pages_from_its_copy_of_a_query_that_was_made_for_it(client):
    def pages(query):
        query = query.copy().with_tenant("ben").with_sort(Order.n.asc()).with_limit(2)
        return query.count(), [[order.n for order in query.with_offset(offset).do()] for offset in (0, 2)]

    assert in_new_thread(pages, client.query.get(Order)) == (4, [[0, 1], [2, 3]])


def test_a_handler_may_send_a_query_that_was_made_for_it_until_it_returns(client):
    def pages(query):
        query.with_tenant("ben").with_sort(Order.n.asc()).with_limit(2)
        return query.count(), [[order.n for order in query.with_offset(offset).do()] for offset in (0, 2)]

    query = client.query.get(Order)
    with ThreadPoolExecutor(1) as worker:
        assert worker.submit(pages, query).result() == (4, [[0, 1], [2, 3]])

        for use in query.do, query.build:
            with pytest.raises(QueryValueError, match=FOR_ANOTHER):
                worker.submit(use).result()


def test_a_chain_of_threads_hands_on_copies(client):
    scoped = in_new_thread(lambda: client.query.get("Order", ["n"]).with_tenant("ben"))

    filtered = in_new_thread(lambda: scoped.copy().and_where(SMALL))

    assert sorted(in_new_thread(values, filtered)) == [0, 1, 2]


def test_the_tasks_of_the_asyncio_client_inherit_no_tenant():
    async def request(query, name):
        return await (query.with_tenant(name) if name else query).do()

    async def requests():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.schema.create_class(DEFINITION)
            await client.schema.add_class_tenants("Order", ["ben"])
            await client.data_object.create({"n": 1}, "Order", tenant="ben")
            shared = client.query.get(Order)
            return await asyncio.gather(request(shared, "ben"), request(shared, None), return_exceptions=True)

    [order], error = asyncio.run(requests())

    assert (order.n, type(error)) == (1, QueryValueError)


def test_later_cells_of_a_notebook_can_add_a_filter_and_send_it_again(client):
    async def cell(function, *arguments):
        return function(*arguments)

    with asyncio.Runner() as runner:
        query = runner.run(cell(client.query.get, Order))
        runner.run(cell(query.with_where, SMALL))

        assert [runner.run(cell(query.count)) for _ in range(2)] == [3, 3]


@contextmanager
def a_thread():
    """Yield a function that runs a call in one thread, and returns its result."""
    with ThreadPoolExecutor(1) as pool:
        yield lambda *call: pool.submit(*call).result()


@contextmanager
def two_threads():
    with a_thread() as first, a_thread() as second:
        yield first, second


@contextmanager
def two_tasks():
    """Yield two such functions, each for one task. Both tasks are in the same loop."""
    loop, queues = asyncio.new_event_loop(), [asyncio.Queue(), asyncio.Queue()]

    async def serve(queue):
        while job := await queue.get():
            result, function, *arguments = job
            try:
                result.set_result(function(*arguments))
            except Exception as error:
                result.set_exception(error)

    async def serve_both():
        await asyncio.gather(*map(serve, queues))

    def run_in(queue, *call):
        loop.call_soon_threadsafe(queue.put_nowait, (result := Future(), *call))
        return result.result()

    with ExitStack() as stack:
        stack.callback(loop.close)
        stack.enter_context(ThreadPoolExecutor(1)).submit(loop.run_until_complete, serve_both())
        for queue in queues:
            stack.callback(loop.call_soon_threadsafe, queue.put_nowait, None)
        yield [partial(run_in, queue) for queue in queues]


@pytest.mark.stress
@pytest.mark.parametrize("callers", [two_threads, two_tasks])
def test_no_order_of_calls_gives_a_caller_the_rows_of_another(client, callers):
    """The callers take turns, and a request ends with its call. It may set a tenant, a filter, both or nothing.

    Each answer has exactly what the query was built with, and what its request has named. As long as the maker is
    alone, all its calls count as one request.
    """
    clauses = {
        "owner": lambda query, name: query.with_tenant(name),
        "n": lambda query, number: query.with_where({"path": ["n"], "operator": "Equal", "valueInt": number}),
    }
    choices = {"owner": ["anna", "ben"], "n": [1, 2]}
    seen = Counter()
    with callers() as (maker, other):
        for seed in range(400):
            draw = random.Random(seed)
            query = maker(client.query.get, "Order", ["owner", "n"])
            built, named = {"owner": "anna"}, {maker: {}, other: {}}
            is_alone, is_sent = True, False
            share = draw.choice([0.1, 0.3, 0.5])
            for _ in range(14):
                caller = other if draw.random() < share else maker
                is_alone &= caller is maker
                step = draw.choice(["owner", "owner", "n", "n", "do", "do", "do", "copy"])
                if step in clauses:
                    value = draw.choice(choices[step])
                    with suppress(QueryValueError):
                        caller(clauses[step], query, value)
                        seen["changes"] += named[caller].get(step, value) != value
                        (built if is_alone and not is_sent else named[caller])[step] = value
                    continue
                meant = built | named[caller]
                try:
                    found = caller(rows, query if step == "do" else caller(query.copy))
                except QueryValueError:
                    assert not is_alone, seed
                    seen["refused"] += 1
                else:
                    numbers = [meant["n"]] if "n" in meant else range(4)
                    expected = [(meant["owner"], number) for number in numbers]
                    assert sorted((row["owner"], row["n"]) for row in found) == expected, seed
                    is_sent |= step == "do"
                    seen["shared, with own clauses" if named[caller] else "shared, with none"] += not is_alone
                if not is_alone:
                    named[caller] = {}

    assert len(seen) == 4
    assert min(seen.values()) > 50


# After a failure


def test_a_query_whose_answer_has_errors_can_be_corrected(query):
    assert "errors" in query.with_limit(1_000_000).do()

    assert sorted(values(query.with_limit(10).with_where(SMALL))) == [0, 1, 2]


@pytest.mark.parametrize("send", SENDS.values(), ids=SENDS)
def test_the_filter_and_the_sort_of_a_failed_request_are_not_added_to_the_next(client, send):
    shared = client.query.get(Order).with_limit(1_000_000)
    with pytest.raises(WeaviateGraphQLError):
        send(client, shared.and_where(Order.n == 1).with_sort(Order.n.asc()))

    with pytest.raises(QueryValueError, match="was sent"):
        shared.and_where(Order.n == 2)
    with pytest.raises(QueryValueError, match="was sent"):
        shared.with_sort(Order.title.asc())
    assert [order.n for order in shared.with_limit(5).with_consistency_level("ONE").do()] == [1]


def test_a_failed_count_has_sent_no_sort(client):
    query = client.query.get(Order).with_sort(Order.title.asc())
    client.schema.update_class_tenants("Order", [weaviate.Tenant("anna", weaviate.TenantActivityStatus.COLD)])
    with pytest.raises(WeaviateGraphQLError):
        query.count()
    client.schema.update_class_tenants("Order", [weaviate.Tenant("anna", weaviate.TenantActivityStatus.HOT)])

    assert [order.n for order in query.with_sort(Order.n.desc()).do()] == [3, 2, 1, 0]


def test_a_failure_does_not_free_a_query_that_was_answered(query):
    in_new_thread(query.do)
    assert "errors" in query.with_limit(1_000_000).do()

    with pytest.raises(QueryValueError, match="was sent"):
        query.with_where(SMALL)


# The pages of several threads


@pytest.mark.parametrize("send", SENDS.values(), ids=SENDS)
def test_a_thread_does_not_send_the_page_of_another(client, send):
    shared = client.query.get(Order).with_sort(Order.n.asc()).with_limit(1)

    shared.with_offset(1)
    [theirs] = in_new_thread(lambda: shared.with_offset(2).do())

    assert theirs.n == 2
    with pytest.raises(QueryValueError, match=r"another thread has changed the offset.*copy\(\)"):
        send(client, shared)


def test_threads_may_take_turns_with_one_query(query):
    query.with_sort(BY_NUMBER).with_limit(1).with_offset(0)

    def read_and_advance():
        [number] = values(query)
        query.with_offset(number + 1)
        return number

    assert [in_new_thread(read_and_advance), read_and_advance(), in_new_thread(read_and_advance)] == [0, 1, 2]
    assert values(query) == [3]
