"""Texts that JSON escapes come back as they were stored. tests/unit/query/test_escapes.py has fixed servers."""

from contextlib import nullcontext

import pytest

from tests.support.definitions import prop, rows_in, uid
from weaviate.warnings import WeaviateWarning

pytestmark = pytest.mark.not_for("file", "reopened", reason="the same as other forms")

TEXTS = ["R&D", "R\\u0026D", '27" screen', "docs\\new", "two\nlines", "page\fbreak", "<b>", "x\u2028y", "東京 🙂"]


@pytest.fixture
def store(client, make_class):
    def store(texts, **settings):
        name = make_class(prop("title", "text") | settings, prop("tags", "text[]") | settings, prop("body", "text"))
        for n, text in enumerate(texts):
            client.data_object.create({"title": text, "tags": [text], "body": "sea"}, name, uid(n), vector=[1, n])
        return name

    return store


def facets(aggregate, key="title"):
    (row,) = rows_in(aggregate.with_fields(f"{key} {{ topOccurrences(limit: 20) {{ value }} }}").do())
    return sorted(each["value"] for each in row[key]["topOccurrences"])


def groups(search, key):
    rows = rows_in(search.with_group_by([key], 20, 1).with_additional("group { groupedBy { value } }").do())
    return sorted(row["_additional"]["group"]["groupedBy"]["value"] for row in rows)


@pytest.mark.parametrize(("key", "tokenization"), [("title", "word"), ("tags", "field")])
def test_facets_and_groups(client, store, key, tokenization):
    name = store(TEXTS, tokenization=tokenization)

    assert facets(client.query.aggregate(name), key) == sorted(TEXTS)
    assert groups(client.query.get(name).with_near_vector({"vector": [1, 0]}), key) == sorted(TEXTS)


def test_right_answers_are_not_decoded(client, store):
    name = store(["docs\\new"])

    assert facets(client.query.aggregate(name)) == ["docs\\new"]
    assert facets(client.query.aggregate(name).with_bm25("sea")) == ["docs\\new"]
    assert facets(client.query.aggregate(name).with_group_by_filter(["body"])) == ["docs\\new"]


def test_keyword_and_hybrid_groups_by_a_list(client, store):
    name = store(TEXTS)

    assert groups(client.query.get(name).with_bm25("sea"), "tags") == sorted(TEXTS)
    assert groups(client.query.get(name).with_hybrid("sea", vector=[1, 0]), "tags") == sorted(TEXTS)


def test_the_server_still_has_the_fault(client, store, back_end):
    aggregate = client.with_options(repairs=False).query.aggregate(store(["R&D"]))

    assert facets(aggregate) == ["R&D" if back_end.is_local else "R\\u0026D"]


def test_a_property_without_an_index_and_the_advice(client, store, back_end):
    aggregate = client.query.aggregate(store(["R&D"], indexFilterable=False, indexSearchable=False))

    with nullcontext() if back_end.is_local else pytest.warns(WeaviateWarning, match="escape sequences"):
        facets(aggregate.copy())
    grouped = aggregate.with_group_by_filter(["title"]).with_fields("groupedBy { value }")
    assert rows_in(grouped.do()) == [{"groupedBy": {"value": "R&D"}}]
