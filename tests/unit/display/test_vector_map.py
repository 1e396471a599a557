"""`export(...).plot()` keeps the distances of vectors, and colors them by a property."""

import asyncio
import math
import sys
from itertools import combinations
from types import SimpleNamespace

import pytest

import weaviate

pytestmark = [pytest.mark.large_package, pytest.mark.each_commit]


@pytest.fixture
def export(weaviate_local):
    """Store objects, and return an export of them."""

    def store(rows, vectors=None, **options):
        for row, vector in zip(rows, vectors or ([at, 1] for at in range(len(rows))), strict=True):
            weaviate_local.data_object.create(row, "Article", vector=vector)
        return weaviate_local.data_object.export("Article", **options)

    return store


def points(figure):
    return [point for trace in figure.data for point in zip(trace.x, trace.y, strict=True)]


def distances(vectors):
    return sorted(math.dist(*pair) for pair in combinations(vectors, 2))


def legend(figure):
    return {trace.name: len(trace.x) for trace in figure.data}


@pytest.mark.parametrize(
    "vectors",
    [
        [[7, 1, 1], [7, 4, 1], [7, 1, 5], [7, 9, 9]],
        [[1, 2, 3, 4, 5], [5, 4, 3, 2, 1], [0, 9, 0, 0, 1]],
        [[1], [4]],
        [[1, 2], [1, 2]],
        [[1, 2, 3]],
    ],
)
def test_vectors_in_a_plane_keep_their_distances(export, vectors):
    drawn = points(export([{}] * len(vectors), vectors).plot())

    assert len(drawn) == len(vectors)
    assert distances(drawn) == pytest.approx(distances(vectors))


def test_the_ten_most_frequent_values_have_a_color_each(export):
    figure = export([{"section": letter} for letter in "abcdefghijkzz"] + [{}]).plot("section")

    assert legend(figure) == {"z": 2, **dict.fromkeys("abcdefghi", 1), "(other)": 2, "(no value)": 1}


def test_false_is_a_value(export):
    assert legend(export([{"read": False}, {"read": True}]).plot("read")) == {"False": 1, "True": 1}


def test_many_numbers_get_a_scale_and_a_reducer_places_them(export):
    unchanged = SimpleNamespace(fit_transform=lambda vectors: vectors)

    [trace] = export([{"words": number} for number in range(12)]).plot("words", reducer=unchanged).data

    assert sorted(zip(trace.x, trace.marker.color, strict=True)) == [(number, number) for number in range(12)]


def test_texts_are_not_markup(export):
    [trace] = export([{"title": "<i>R&D</i>"}]).plot("title").data

    assert trace.name == "&lt;i&gt;R&amp;D&lt;/i&gt;"
    assert trace.hovertext[0].startswith(f"<b>title</b>: {trace.name}<br><b>id</b>: ")


@pytest.mark.parametrize(
    ("limit", "title"), [(2, "Article: a sample of 2 objects"), (3, "Article: 3 objects, and 1 without a vector")]
)
def test_the_title_says_what_is_left_out(export, limit, title):
    figure = export([{}] * 4, [[1, 2], None, [3, 4], [5, 6]], batch_size=1).plot(limit=limit)

    assert (figure.layout.title.text, len(points(figure))) == (title, limit)


def test_one_of_several_vectors_is_chosen_by_name(weaviate_local, export):
    own = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
    weaviate_local.schema.create_class({"class": "Article", "vectorConfig": {"title": own, "body": own}})
    vectors = [{"title": [1, 1], "body": [1, 1]}, {"title": [1, 2], "body": [1, 6]}]

    assert distances(points(export([{}, {}], vectors).plot(vector="body"))) == pytest.approx([5])
    with pytest.raises(ValueError, match=r"use one of \['body', 'title'\]"):
        export([]).plot()


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"color": "titel"}, r"use one of \['title'\]"),
        ({"vector": "body"}, "leave it out"),
        ({"limit": 0}, "limit"),
        ({"reducer": "umap"}, "must have fit_transform"),
        ({"reducer": SimpleNamespace(fit_transform=lambda _: [[1, 2, 3]])}, "n_components=2"),
    ],
)
def test_wrong_arguments_are_refused(weaviate_local, export, options, message):
    weaviate_local.schema.create_class({"class": "Article", "vectorizer": "none"})

    with pytest.raises((TypeError, ValueError), match=message):
        export([{"title": "Tides"}]).plot(**options)


def test_errors_say_why_there_is_nothing_to_draw(export, monkeypatch):
    articles = export([{}], [None])

    with pytest.raises(ValueError, match="no object of Article has a vector"):
        articles.plot()
    with pytest.raises(ValueError, match="was read already"):
        articles.plot()
    monkeypatch.setitem(sys.modules, "plotly.graph_objects", None)
    with pytest.raises(ImportError, match=r"pip install .*\[plot\]"):
        articles.plot()


def test_asyncio():
    async def plot():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.data_object.create({"section": "sea"}, "Article", vector=[1, 2])
            return await client.data_object.export("Article").plot("section")

    assert legend(asyncio.run(plot())) == {"sea": 1}
