"""`vector=` takes vectors as models return them: one for each row, beside the rows."""

import asyncio

import numpy as np
import pandas as pd
import polars as pl
import pyarrow as pa
import pytest

import weaviate
from tests.typing.typed_library import Article
from tests.unit.files.inputs import FORMS, IDS, written

VECTORS = [[0.5, 1.0], [0.25, 2.0], [0.125, 3.0]]
ROWS = [{"id": uuid, "title": title} for uuid, title in zip(IDS, "abc", strict=False)]
SHAPES = {
    "lists": VECTORS,
    "matrix": np.array(VECTORS, "float32"),
    "arrays": list(np.array(VECTORS)),
    "series": pd.Series(VECTORS, index=[2, 1, 0]),
    "frame": pd.DataFrame(VECTORS),
    "polars": pl.Series(VECTORS),
    "arrow": pa.array(VECTORS),
}


def vectors(books, key="vector"):
    objects = books.objects()
    return [objects[uuid].get(key) for uuid in sorted(objects)]


@pytest.mark.parametrize("form", FORMS)
def test_each_row_of_every_source_gets_its_vector(books, form):
    books.load(written(ROWS, form, books.folder), vector=SHAPES["matrix"])

    assert vectors(books) == VECTORS


@pytest.mark.parametrize("shape", SHAPES)
def test_vectors_count_by_their_position(books, shape):
    books.load(ROWS, vector=SHAPES[shape])

    assert vectors(books) == VECTORS


def test_a_dict_creates_named_vectors_from_matrices_and_columns(books):
    rows = [row | {"short": [1.0]} for row in ROWS]

    books.load(rows, vector={"body": SHAPES["matrix"], "notes": [None, [2.0], None], "title": "short"})

    expected = [{"body": vector, "title": [1.0]} for vector in VECTORS]
    expected[1]["notes"] = [2.0]
    assert vectors(books, "vectors") == expected
    assert list(books.types()) == ["title"]


def test_a_third_axis_makes_multi_vectors(books):
    books.load(ROWS[:1], vector={"tokens": np.array([VECTORS])})

    assert vectors(books, "vectors") == [{"tokens": VECTORS}]


def test_failed_skipped_and_empty_rows_shift_no_vector(books):
    books.create(pages="int")
    books.load([{"id": IDS[1]}], vector=[[9.0, 9.0]])
    path = books.file("a.csv", f"id,pages\n{IDS[0]},many\n,\n{IDS[1]},2\n{IDS[2]},3\n")

    books.load(path, vector=VECTORS, if_exists="skip")

    assert vectors(books) == [[9.0, 9.0], VECTORS[2]]


def test_typed_objects_get_their_vectors_in_imports_and_updates(books):
    books.client.schema.create_class({"class": "Article", "vectorizer": "none"})
    articles = [Article(title=title) for title in "abc"]

    def stored():
        read = books.client.data_object.get_by_id
        return [read(each.uuid, class_name="Article", with_vector=True)["vector"] for each in articles]

    books.client.batch.import_objects(articles, Article, vector=SHAPES["matrix"])
    assert stored() == VECTORS

    books.client.batch.update_objects(Article, articles, vector=VECTORS[::-1])
    assert stored() == VECTORS[::-1]


def test_asyncio_imports_and_updates():
    async def rows():
        for row in ROWS:
            yield row

    async def run():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.batch.import_objects(rows(), "Book", vector={"a": SHAPES["matrix"], "b": VECTORS})
            await client.batch.update_objects("Book", ROWS, vector={"b": VECTORS[::-1]})
            with pytest.raises(ValueError, match="number of vectors is 4, and the number of rows is 3"):
                await client.batch.import_objects(rows(), "Other", vector=[*VECTORS, None])
            return [item["vectors"] async for item in client.data_object.iterate("Book", include=["vector"])]

    assert asyncio.run(run()) == [{"a": a, "b": b} for a, b in zip(VECTORS, VECTORS[::-1], strict=True)]


@pytest.mark.parametrize("form", [form for form in FORMS if form != "generator"])
@pytest.mark.parametrize("count", [2, 4])
def test_lengths_that_differ_are_an_error_before_any_write(books, form, count):
    with pytest.raises(ValueError, match=f"number of vectors is {count}, and the number of rows is 3"):
        books.load(written(ROWS, form, books.folder), vector={"body": np.ones((count, 2))})

    assert not books.client.schema.exists("Book")


@pytest.mark.parametrize(("count", "rows"), [(2, "at least 3"), (4, "3")])
def test_the_length_of_a_generator_is_checked_when_it_shows(books, count, rows):
    message = f"number of vectors is {count}, and the number of rows is {rows}:"

    with pytest.raises(ValueError, match=message):
        books.load(iter(ROWS), vector=np.ones((count, 2)))
    with pytest.raises(ValueError, match=message):
        books.client.batch.update_objects("Book", iter(ROWS), vector=np.ones((count, 2)), upsert=True)

    assert all(vectors(books))


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_error_of_an_import_that_has_begun_says_what_was_stored(books):
    rows = [{"key": f"k{number}", "title": "a"} for number in range(3000)]

    with pytest.raises(ValueError, match="number of vectors is 2,999") as in_import:
        books.load(iter(rows), uuid="key", vector=np.ones((2999, 2)))
    stored = len(books.objects())
    with pytest.raises(ValueError, match="number of vectors is 2,") as in_update:
        books.client.batch.update_objects("Book", iter(rows[:3]), uuid="key", vector=VECTORS[:2])

    assert in_import.value.result.stored == stored > 0
    assert in_update.value.result.updated == sum(vector in VECTORS for vector in vectors(books)) == 2


FRAME = pd.DataFrame(ROWS)
SERIES = pd.Series(VECTORS)
SHUFFLED = FRAME.iloc[[2, 0, 1]]


@pytest.mark.parametrize(
    ("frame", "vector"),
    [
        (SHUFFLED, SERIES),
        (SHUFFLED, pd.DataFrame(VECTORS)),
        (SHUFFLED, {"body": SERIES}),
        (FRAME, SERIES.iloc[::-1]),
        (FRAME.set_index("title"), SERIES.set_axis(list("cab"))),
        (FRAME, SERIES.set_axis(pd.Index(list("cab"), name="title"))),
        (FRAME.set_axis([1, 3, 5]), SERIES.set_axis([1, 3, 4])),
    ],
    ids=[
        "shuffled rows",
        "dataframe",
        "named",
        "reversed vectors",
        "keys",
        "keys in a column",
        "another filter",
    ],
)
def test_vectors_with_another_index_are_refused_before_any_write(books, frame, vector):
    with pytest.raises(ValueError, match="has another index than the rows"):
        books.load(frame, vector=vector)
    with pytest.raises(ValueError, match="has another index than the rows"):
        books.client.batch.update_objects("Book", frame, vector=vector, upsert=True)

    assert not books.client.schema.exists("Book")


@pytest.mark.parametrize("given", [SERIES, pd.DataFrame(VECTORS)], ids=["series", "dataframe"])
def test_both_ways_out_of_the_refusal_of_the_index_work(books, given):
    by_position = [VECTORS[1], VECTORS[2], VECTORS[0]]

    with pytest.raises(ValueError, match=r"pass vectors\.loc\[frame\.index\].* pass vectors\.to_numpy\(\)"):
        books.load(SHUFFLED, vector=given)

    books.load(SHUFFLED, vector=given.loc[SHUFFLED.index])
    assert vectors(books) == VECTORS

    books.load(SHUFFLED, vector=given.to_numpy())
    assert vectors(books) == by_position


def test_another_index_is_refused_with_asyncio():
    async def run():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.batch.import_objects(SHUFFLED, "Book", vector=SERIES)

    with pytest.raises(ValueError, match="another index"):
        asyncio.run(run())


@pytest.mark.parametrize("index", [[0, 2, 3], [7, 0, 4], list("cab")])
def test_vectors_that_are_only_numbered_go_to_the_rows_by_position(books, index):
    books.load(FRAME.set_axis(index), vector=SERIES)

    assert vectors(books) == VECTORS


@pytest.mark.parametrize(
    ("frame", "series"),
    [
        (SHUFFLED, SERIES.iloc[[2, 0, 1]]),
        (FRAME.set_axis(pd.Index([0, 1, 2], dtype="Int64")), SERIES),
        (FRAME, SERIES.set_axis(FRAME["title"])),
    ],
    ids=["same index", "same labels", "keys in a column"],
)
def test_vectors_that_are_evidently_in_the_order_of_the_rows_do_not_warn(books, frame, series):
    assert books.load(frame, vector=series).stored == 3


@pytest.mark.parametrize(
    ("vector", "message"),
    [
        ({"a": VECTORS, "b": VECTORS[:2]}, "3 for 'a' and 2 for 'b'"),
        ([0.5, 1.0, 2.0], "its first item is 0.5"),
        (np.ones(3), "its first item is"),
        (["a", "b", "c"], "its first item is 'a'"),
        (iter(VECTORS), "For a generator, use list"),
        ({"a": 5}, "int was given"),
    ],
)
def test_other_values_are_rejected(books, vector, message):
    with pytest.raises((TypeError, ValueError), match=message):
        books.load(ROWS, vector=vector)


@pytest.mark.parametrize(
    "option",
    [
        {"vectors": VECTORS},
        {"vectors": len},
        {"vectors": True},
        {"embeddings": iter(VECTORS)},
        {"vecor": "title"},
        {"embedding_column": "title"},
    ],
    ids=lambda option: next(iter(option)),
)
def test_vectors_under_another_keyword_are_not_lost(books, option):
    with pytest.raises(TypeError, match="pass the vectors as vector="):
        books.load(ROWS, **option)

    assert not books.client.schema.exists("Book")


@pytest.mark.parametrize("option", [{"title_embeddings": "title"}, {"x": SHAPES["matrix"]}])
def test_vectors_under_any_other_keyword_stop_the_import(books, option):
    with pytest.raises(TypeError, match="has no argument"):
        books.load(ROWS, **option)

    assert not books.client.schema.exists("Book")


@pytest.mark.parametrize(
    "option", [{"normalize_embeddings": True}, {"vectorizer": "none"}, {"embedding_model": "small"}]
)
def test_unknown_options_without_vectors_get_no_advice_on_vectors(books, option):
    with pytest.raises(TypeError, match="has no argument") as caught:
        books.load(ROWS, **option)

    assert "pass the vectors" not in str(caught.value)


def test_rows_with_repeated_labels_are_not_advised_to_pair_by_index(books):
    with pytest.raises(ValueError, match="Check their order"):
        books.load(FRAME.set_axis([0, 1, 0]), vector=SERIES.set_axis([1, 0, 2]))


@pytest.mark.parametrize("form", ["dicts", "generator", "pandas", "polars", "parquet", "jsonl"])
@pytest.mark.parametrize("options", [{}, {"vector": "vector"}])
def test_numbers_as_strings_are_a_vector(books, form, options):
    rows = [{"title": "Tides", "vector": ["0.5", "-1.250"]}, {"title": "Eels", "vector": ["2", "sea"]}]

    result = books.load(written(rows, form, books.folder), **options)

    assert list(books.contents().values()) == [({"title": "Tides"}, [0.5, -1.25])]
    assert (books.types(), len(result.failed)) == ({"title": "text"}, 1)


@pytest.mark.parametrize(
    ("value", "options"), [(["tick", "7"], {}), (["0.5", "2"], {"rename": {"vector": "vector"}})], ids=str
)
def test_words_and_renamed_numbers_in_a_column_vector_stay_a_property(books, value, options):
    books.load([{"vector": value}], **options)

    assert list(books.contents().values()) == [({"vector": value}, None)]
