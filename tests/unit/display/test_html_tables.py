"""Notebooks show answers, objects and results as tables, with texts as they are stored."""

from xml.etree import ElementTree

import pytest

from tests.typing.typed_library import Article
from weaviate.display import AnswerTable

MARKUP = '<b class="x">R&D</b></td>'
UUID = "00000000-0000-0000-0000-000000000001"


def shown(value):
    """The lines that a reader sees: paragraphs as texts, and rows as lists."""
    page = ElementTree.fromstring(f"<body>{value._repr_html_()}</body>")
    lines = [element for element in page.iter() if element.tag in ("p", "tr")]
    return ["".join(line.itertext()) if line.tag == "p" else [cell.text for cell in line] for line in lines]


@pytest.fixture
def library(weaviate_local):
    weaviate_local.schema.create_class({"class": "Article"})
    weaviate_local.data_object.create({"title": MARKUP}, "Article", UUID, vector=[0.5] * 7)
    return weaviate_local


def test_a_batch_of_an_export(library):
    batch = next(library.data_object.export("Article", vectors=True))

    assert shown(batch) == ["1 object", ["id", "title", "vector"], [UUID, MARKUP, f"[{'0.5, ' * 5}… 7 in all]"]]


def test_a_typed_object():
    article = Article(title=MARKUP, word_count=0, body="a" * 500)

    assert shown(article) == ["Article", ["title", MARKUP], ["word_count", "0"], ["body", "a" * 200 + "…"]]


def test_the_result_of_an_import_lists_what_failed(library):
    result = library.batch.import_objects([{"title": "Tides"}, {"title": 1}], "Article", raise_on_error=False)

    title, *table = shown(result)
    assert title == f"Stored 1 of 2 objects in {result.seconds:.1f} s, 1 failed"
    assert table == [["index", "uuid", "reason"], ["1", result.failed[0].uuid, result.failed[0].reason]]


def test_answers_as_dicts(library):
    found = library.query.get("Article", ["title"]).with_additional("id").do()
    counted = library.query.aggregate("Article").with_meta_count().do()

    assert shown(AnswerTable(found)) == ["Article: 1 row", ["title", "_additional.id"], [MARKUP, UUID]]
    assert shown(AnswerTable(counted)) == ["Article: 1 row", ["meta.count"], ["1"]]
    assert shown(AnswerTable(library.data_object.get())) == ["1 row", ["id", "title"], [UUID, MARKUP]]


def test_typed_answers(library):
    query = library.query.get(Article, [Article.title, Article.additional.id])
    expected = ["1 row", ["title", "additional.id"], [MARKUP, UUID]]

    assert shown(AnswerTable(query.do())) == shown(AnswerTable(library.query.multi_get([query]).do())) == expected
    assert shown(AnswerTable(library.query.aggregate(Article).with_meta_count().do()))[1:] == [["meta.count"], ["1"]]


def test_errors_are_not_hidden(library):
    answer = library.query.get("Article", ["titel"]).do()

    assert shown(AnswerTable(answer)) == ["Errors: 1 row", ["message"], [answer["errors"][0]["message"]]]


def test_rows_with_different_names_and_more_rows_than_the_limit():
    table = AnswerTable([{MARKUP: 1}, {"b": 2}, {"c": 3}], limit=2)

    assert shown(table) == ["3 rows", [MARKUP, "b"], ["1", None], [None, "2"], "… and 1 more"]
    assert shown(AnswerTable([])) == ["0 rows"]


def test_a_query_that_was_not_sent_is_refused(library):
    with pytest.raises(TypeError, match=r"the result of \.do\(\)"):
        AnswerTable(library.query.get("Article", ["title"]))
