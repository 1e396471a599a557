"""Local mode does not warn about everyday calls that the client gets right in production. Warnings are errors here."""

import random
from contextlib import ExitStack
from datetime import UTC, datetime, timedelta

import pytest

import weaviate
from tests.support.definitions import prop
from tests.support.expiring_classes import typed
from weaviate.local import serve

START = datetime(2024, 1, 1, tzinfo=UTC)


def definition(*, has_range_indexes, shards=1):
    return {
        "class": "Post",
        "vectorizer": "none",
        "invertedIndexConfig": {"indexNullState": True},
        "shardingConfig": {"desiredCount": shards},
        "properties": [
            prop("slug", "text", tokenization="field"),
            prop("title", "text"),
            prop("isOpen", "boolean"),
            prop("words", "int", indexRangeFilters=has_range_indexes),
            prop("due", "date", indexRangeFilters=has_range_indexes),
        ],
    }


Post = typed(definition(has_range_indexes=False))
FILTERS = {
    "all": (None, lambda _post: True),
    "flag": (Post.is_open == True, lambda post: post.is_open),  # noqa: E712 - it builds a filter
    "range": (Post.words > 200, lambda post: post.words > 200),
    "prefix": (Post.slug.like("a*"), lambda post: post.slug.startswith("a")),
}
SIZES = [
    12,
    *(pytest.param(size, marks=pytest.mark.exhaustive) for size in (5, 30, 60)),
    pytest.param(1500, marks=pytest.mark.stress),  # more matches than one batch of `iterate` and `export`
]


@pytest.fixture(params=["memory", "http"])
def client(request):
    with ExitStack() as stack:
        url = stack.enter_context(serve(grpc_port=None)).url if request.param == "http" else ":memory:"
        yield stack.enter_context(weaviate.Client(url))


def fill(client, size, **settings):
    """Store posts, and return them. A fifth of them have no date."""
    draw = random.Random(size)
    posts = [
        Post(
            slug=f"{draw.choice('aaab')}{draw.random()}",
            title="tides",
            is_open=number % 4 != 3,
            words=draw.randrange(1000),
            due=None if number % 5 == 1 else START + timedelta(hours=draw.randrange(9999)),
        )
        for number in range(size)
    ]
    client.schema.create_class(definition(**settings))
    client.batch.import_objects(posts, Post, uuid=Post.slug, vector=[[1, draw.random()] for _ in posts])
    return posts


def slugs(posts):
    return sorted(post.slug for post in posts)


def check_some(found, matches, limit):
    assert len(found) == min(limit, len(matches))
    assert set(slugs(found)) <= set(slugs(matches))


def check_pages_and_searches(query, matches):
    assert query.count() == len(matches)
    check_some([query.first()], matches, 1)
    check_some(query.copy().with_offset(0).with_limit(20).do(), matches, 20)
    check_some(query.copy().with_bm25("tides", depth=1000).with_limit(10).do(), matches, 10)
    check_some(query.copy().with_near_vector([1, 0]).with_limit(10).do(), matches, 10)


def check_sorts(query, matches):
    longest = sorted((post.words for post in matches), reverse=True)
    dates = sorted(post.due for post in matches if post.due is not None)
    missing = [None] * (len(matches) - len(dates))
    oldest, newest = dates + missing, dates[::-1] + missing
    page = query.copy().with_offset(0).with_limit(20)

    assert [post.words for post in page.copy().with_sort(Post.words.desc()).do()] == longest[:20]
    assert [post.due for post in page.copy().with_sort(Post.due.asc()).do()] == oldest[:20]
    assert [post.due for post in page.copy().with_sort(Post.due.desc()).do()] == newest[:20]
    assert [post.due for post in query.copy().with_sort(Post.due.desc()).do()] == newest


def check_readers(client, where, matches):
    assert slugs(client.data_object.iterate(Post, where=where)) == slugs(matches)
    assert len(client.data_object.export(Post, where=where).to_dicts()) == len(matches)
    if len(matches) < 100:
        assert slugs(client.data_object.iterate(Post, where=where, batch_size=5)) == slugs(matches)


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("size", SIZES)
@pytest.mark.parametrize("has_range_indexes", [False, True], ids=["default indexes", "range indexes"])
def test_everyday_calls_are_right_without_a_warning(client, size, has_range_indexes):
    posts = fill(client, size, has_range_indexes=has_range_indexes)

    for where, is_match in FILTERS.values():
        query = client.query.get(Post).with_where(where)
        matches = [post for post in posts if is_match(post)]
        check_pages_and_searches(query, matches)
        check_sorts(query, matches)
        check_readers(client, where, matches)
        assert slugs(query.do()) == slugs(matches)
        check_some(query.with_limit(2).do(), matches, 2)


def test_sorted_pages_of_several_shards_are_right_without_a_warning(client):
    posts = fill(client, 30, has_range_indexes=False, shards=3)

    for where, is_match in FILTERS.values():
        check_sorts(client.query.get(Post).with_where(where), [post for post in posts if is_match(post)])
