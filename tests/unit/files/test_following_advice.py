"""The advice in the errors of imports and typed writes leads to the right result."""

import json
import re

import pyarrow as pa
import pytest

import weaviate
from tests.typing.typed_library import Article, Author
from tests.unit.files.inputs import CHECKSUM, IDS
from weaviate.util import generate_uuid5

DETECT = {"detect_types": True}


def properties(books):
    return sorted((item["properties"] for item in books.objects().values()), key=str)


@pytest.mark.parametrize(
    ("name", "content", "options", "right"),
    [
        ("a.csv", "Stock list\nv;w\na;b\nc;d\nEnd\n", {}, [{"v": "a", "w": "b"}, {"v": "c", "w": "d"}]),
        (
            "a.csv",
            "Shop,March\nu,v,w\na,b,c\nd,e,f\n",
            {"columns": None},
            [dict(zip("uvw", it, strict=True)) for it in ("abc", "def")],
        ),
        ("a.csv", "v\na\n", {"skip_lines": -1}, [{"v": "a"}]),
        ("a.csv", "v;w\na;b\n", {"separator": ";;"}, [{"v": "a", "w": "b"}]),
        ("a.tsv", 'w\tv\n2\t"a\n3\tb"\n', {}, [{"v": '"a', "w": 2}, {"v": 'b"', "w": 3}]),
        ("a.csv", "v\nKöln\n", {"encoding": "ascii"}, [{"v": "Köln"}]),
        ("a.csv", "v\na\n", {"encoding": "excel"}, [{"v": "a"}]),
        ("a.csv", "v;w\n1.125;3,4\n", DETECT, [{"v": 1125, "w": 3.4}]),
        ("a.csv", 'v,w\n"1,99",a\n"2,49",b\n', DETECT, [{"v": 1.99, "w": "a"}, {"v": 2.49, "w": "b"}]),
        ("a.csv", "v;w\n1,5;a\n1.234.5;b\n", {"decimal": ";"}, [{"v": "1,5", "w": "a"}, {"v": "1.234.5", "w": "b"}]),
        ("a.csv", "v\n25/03/2024\n", {"date_order": "ymd", **DETECT}, [{"v": "2024-03-25T00:00:00Z"}]),
        ("a.csv", "Word Count,wordCount\na,b\n", {}, [{"wordCount": "a", "wordCount2": "b"}]),
        ("a.csv", "v,%\na,b\n", {}, [{"v": "a", "name": "b"}]),
        ("a.csv", "v,,w\na,b,c\n", {}, [{"v": "a", "name": "b", "w": "c"}]),
        ("a.csv", "v\na\n", {"rename": {"v": "a b"}}, [{"name": "a"}]),
        ("a.csv", "1,a\n2,b\n", {}, [{"name1": 1, "name2": "a"}, {"name1": 2, "name2": "b"}]),
        ("a.csv", "v\na\n", {"if_exists": "skip"}, [{"v": "a"}]),
        ("a.json", json.dumps({"total": 1, "data": [{"v": "a"}]}), {}, [{"v": "a"}]),
        ("a.json", '{"v": ["a", "b"], "w": ["c", "d"]}', {}, [{"v": ["a", "b"], "w": ["c", "d"]}]),
    ],
)
def test_the_option_at_the_end_of_an_error(books, name, content, options, right):
    path = books.file(name, content)
    with pytest.raises(ValueError, match=r": \w+=.+$") as caught:
        books.load(path, **options)
    note = caught.value.note

    books.load(path, **options | {note.option: note.value})

    assert properties(books) == right


def test_the_option_in_the_note_on_mixed_types(books, caplog):
    rows = [{"price": 9.5}, {"price": ""}]
    books.client.batch.import_objects(rows, "First")
    assert "If '' means no value: null=''" in caplog.text

    books.load(rows, null="")

    assert books.types() == {"price": "number"}


def test_the_name_that_an_error_suggests(books):
    path = books.file("a.csv", "sku,title,price\nA,Kettle,19.5\n")
    with pytest.raises(ValueError, match="did you mean") as caught:
        books.load(path, columns=["titel", "price"], **DETECT)

    books.load(path, columns=[*re.findall(r"did you mean '(\w+)'", str(caught.value)), "price"], **DETECT)

    assert properties(books) == [{"title": "Kettle", "price": 19.5}]


@pytest.mark.parametrize(
    ("kind", "given", "advice", "followed", "options", "right"),
    [
        ("date", "03/04/2024", "mdy as date_order", "03/04/2024", {"date_order": "mdy"}, "2024-03-04T00:00:00Z"),
        ("date", "soon", "such as 2024-03-25", "2024-03-25", {}, "2024-03-25T00:00:00Z"),
        ("number", "much", "such as 12.5", "12.5", {}, 12.5),
        ("number[]", ["12,5"], "the option decimal", ["12,5"], {"decimal": ","}, [12.5]),
        ("boolean", "maybe", "true or false", "true", {}, True),
        ("text[]", "sea", 'such as ["sea", "tides"]', '["sea", "tides"]', {}, ["sea", "tides"]),
    ],
)
def test_the_form_that_a_failed_row_is_told(books, kind, given, advice, followed, options, right):
    books.create(v=kind)
    assert advice in books.load([{"v": given}]).failed[0].reason

    books.load([{"v": followed}], **options)

    assert books.column("v") == [right]


@pytest.mark.parametrize(
    ("first", "rows", "advice"),
    [
        ({"v": "int"}, [{"v": str(2**53 + 1)}], "use a property of type text"),
        ({"w": "int"}, [{"v": IDS[0]}] * 60 + [{"v": CHECKSUM}], "create the class before the import"),
    ],
)
def test_a_text_property_holds_the_rows_that_failed(books, first, rows, advice):
    books.create(**first)
    assert advice in books.load(iter(rows)).failed[0].reason
    books.client.schema.delete_all()

    books.create(v="text")
    books.load(iter(rows))

    assert books.column("v") == sorted(row["v"] for row in rows)


ROW = {"isbn": "978", "title": "Tides"}
VECTOR = [0.5, 0.25]


@pytest.mark.parametrize(
    ("wrong", "advice", "right"),
    [
        ({"objects": ROW}, "use [object]", {}),
        ({"uuid": [IDS[0]]}, "return it from a function", {"uuid": lambda _: IDS[0]}),
        ({"vector": VECTOR}, "put its vector into a list", {"vector": [VECTOR]}),
        ({"vector": iter([VECTOR])}, "use list(...)", {"vector": [VECTOR]}),
        ({"vector": []}, "Use None for a row without a vector", {"vector": [None]}),
        ({"vectors": [VECTOR]}, "vector=embeddings", {"vector": [VECTOR]}),
        ({"vectors": {"name": [VECTOR]}}, 'vector={"name": embeddings}', {"vector": {"name": [VECTOR]}}),
        ({"if_exists": "ignore"}, '"replace" or "skip"', {"if_exists": "replace"}),
        ({"rename": ["title"]}, "a dict of columns and their properties", {"rename": {"title": "title"}}),
    ],
)
def test_the_argument_that_an_import_asks_for(books, wrong, advice, right):
    with pytest.raises((TypeError, ValueError), match=re.escape(advice)):
        books.load(**{"objects": [ROW]} | wrong)

    books.load([ROW], **right)

    (stored,) = books.objects().values()
    assert stored["properties"] == ROW
    assert (str(VECTOR) in str(stored)) == (str(VECTOR) in str(right))


def test_the_key_that_an_update_asks_for(books):
    books.load([ROW], uuid="isbn")
    changes = [ROW | {"title": "Waves"}]
    result = books.client.batch.update_objects("Book", changes)

    (failed,) = result.failed
    assert 'name another with uuid="isbn"' in failed.reason

    books.client.batch.update_objects("Book", changes, uuid="isbn")

    assert properties(books) == changes


def test_the_objects_that_an_update_asks_for(books):
    books.load([ROW])
    with pytest.raises(TypeError, match="all_objects=True"):
        books.client.batch.update_objects("Book", {"title": "Waves"})

    books.client.batch.update_objects("Book", {"title": "Waves"}, all_objects=True)

    assert books.column("title") == ["Waves"]


def test_the_function_that_finds_the_objects_of_a_copy(books):
    books.client.batch.import_objects([ROW], "FormerName", uuid="isbn")
    books.load(books.client.data_object.export("FormerName"))
    with pytest.raises(ValueError, match=re.escape('uuid=lambda row: generate_uuid5(row["isbn"], "FormerName")')):
        books.load([ROW], uuid="isbn")

    books.load([ROW], uuid=lambda row: generate_uuid5(row["isbn"], "FormerName"))

    assert properties(books) == [ROW]


# Typed writes


def stored(books, article):
    return books.client.data_object.get_by_id(article.uuid, class_name="Article", with_vector=True)


def test_a_vector_belongs_to_the_write(books):
    books.client.schema.create_class({"class": "Article", "vectorizer": "none"})
    with pytest.raises(TypeError, match=re.escape("import_objects(objects, ..., vector=embeddings)")):
        Article(title="Tides", vector=VECTOR)
    article = Article(title="Tides")

    books.client.batch.import_objects([article], Article, vector=[VECTOR])

    assert stored(books, article)["vector"] == VECTOR


def test_the_property_that_a_typed_write_suggests(books):
    with pytest.raises(TypeError, match="did you mean 'word_count'"):
        Article(word_cont=3)
    with pytest.raises(UserWarning, match="did you mean 'word_count'"):
        books.client.batch.import_objects([{"word_cont": 3}], Article)

    books.client.batch.import_objects([Article(word_count=3), {"word_count": 3}], Article)

    assert [item["properties"] for item in books.client.data_object.iterate("Article")] == [{"wordCount": 3}] * 2


def test_the_key_that_a_typed_import_asks_for(books):
    article = Article(title="Tides")
    with pytest.raises(ValueError, match="give a property of Article"):
        books.client.batch.import_objects([article], Article, uuid=Author.name)

    books.client.batch.import_objects([article], Article, uuid=Article.title)

    assert stored(books, article)["id"] == generate_uuid5("Tides", "Article")


def test_an_object_is_written_before_it_is_updated(books):
    article = Article(title="Tides")
    with pytest.raises(ValueError, match="write it first"):
        books.client.data_object.update(article)

    books.client.data_object.create(article)
    article.title = "Waves"
    books.client.data_object.update(article)

    assert stored(books, article)["properties"] == {"title": "Waves"}


def test_an_object_that_was_read_is_imported_under_its_uuid(books):
    books.client.data_object.create(Article(title="Tides"))
    (article,) = books.client.query.get(Article, [Article.title]).do()
    article.title = "Waves"
    with pytest.raises(ValueError, match=r"pass uuid=lambda item: item\.uuid"):
        books.client.batch.import_objects([article], Article)

    books.client.batch.import_objects([article], Article, uuid=lambda item: item.uuid)

    assert [item["properties"] for item in books.client.data_object.iterate("Article")] == [{"title": "Waves"}]


def test_a_taken_uuid_is_changed_by_an_update(books):
    books.client.data_object.create(Article(title="Tides", uuid=IDS[0]))
    article = Article(title="Waves", uuid=IDS[0])
    with pytest.raises(weaviate.ObjectAlreadyExistsException, match=r"use data_object\.update"):
        books.client.data_object.create(article)

    books.client.data_object.update(article)

    assert stored(books, article)["properties"] == {"title": "Waves"}


def test_a_name_for_a_series_of_multi_vectors_with_gaps(books):
    tokens = [[[1.0, 2.0]], [[3.0, 4.0], [5.0, 6.0]]]
    series = pa.array(tokens).to_pandas().reindex([-1, 0, 1, 2])  # NaN, two arrays of arrays, and NaN
    rows = [{"n": n} for n in range(4)]
    with pytest.raises(ValueError, match="multi-vectors need a name"):
        books.client.batch.import_objects(rows, "Chunk", vector=series)

    books.client.batch.import_objects(rows, "Chunk", vector={"tokens": series})

    stored = books.client.data_object.iterate("Chunk", include=["vector"])
    found = {item["properties"]["n"]: item.get("vectors", {}).get("tokens") for item in stored}
    assert found == {0: None, 1: tokens[0], 2: tokens[1], 3: None}
