"""`has_words` with only stop words finds the texts that have them, and without any word it matches nothing."""

from uuid import UUID

import pytest

from tests.support.definitions import prop
from tests.support.expiring_classes import typed
from weaviate.exceptions import QueryValueError, WriteRefusedError

pytestmark = [pytest.mark.since("1.30"), pytest.mark.not_for("file", "reopened", "http", reason="the same as others")]

TITLES = ["The lamp", "Theory of lamps", "A lamp for the desk", "For a desk", "Lamp & shade", "IT desk", None]
each_index = pytest.mark.parametrize("index", [{}, {"indexFilterable": False}], ids=["filterable", "searchable"])


@pytest.fixture
def filled(client, make_class):
    """Store a numbered object for each title, and return their typed class."""

    def fill(titles=TITLES, data_type="text", stopwords=None, **settings):
        properties = [prop("n", "int"), prop("seen", "boolean"), prop("title", data_type, **settings)]
        more = {"invertedIndexConfig": {"stopwords": stopwords}} if stopwords else {}
        name = make_class(*properties, vectorizer="none", **more)
        rows = [{"id": UUID(int=n), "n": n, "title": each, "vector": [1, n / 50]} for n, each in enumerate(titles)]
        client.batch.import_objects(rows, name)
        return typed({"class": name, "properties": properties, "vectorizer": "none"})

    return fill


def numbers(hits):
    return sorted(hit.n for hit in hits)


def read(client, model, where):
    """Return the numbers of the matches, on which a list, a page, a count, a search and an iteration must agree."""
    query = client.query.get(model).with_where(where)
    found = numbers(query.copy().do())
    page = query.copy().with_sort(model.n.asc()).with_limit(2).with_offset(1).page()
    assert (numbers(page.hits), page.total) == (found[1:3], len(found))
    assert query.copy().count() == len(found)
    assert numbers(query.copy().with_near_vector([1, 0]).with_limit(2).do()) == found[:2]
    assert numbers(client.data_object.iterate(model, where=where)) == found
    return found


def matches(client, model, where):
    """Return what `read` does, on which the dry runs of an update and a delete must agree too."""
    found = read(client, model, where)
    assert client.batch.update_objects(model, {"seen": True}, where=where, dry_run=True).matches == len(found)
    preview = client.batch.delete_objects(model, where, "verbose", dry_run=True)
    assert sorted(UUID(each["id"]).int for each in preview["results"]["objects"] or ()) == found
    return found


@pytest.mark.stress
@pytest.mark.each_commit
@each_index
@pytest.mark.parametrize(("text", "expected"), [("the", [0, 2]), ("For a", [2, 3]), ("it!", [5]), ("into", [])])
def test_only_stop_words_find_the_texts_that_have_all_of_them(client, filled, index, text, expected):
    model = filled(**index)

    assert matches(client, model, model.title.has_words(text)) == expected


@pytest.mark.stress
@pytest.mark.each_commit
@each_index
def test_stop_words_combine_with_other_conditions(client, filled, index):
    model = filled(**index)
    the = model.title.has_words("the")

    assert matches(client, model, the & (model.n > 0)) == [2]
    assert matches(client, model, the | model.title.has_words("it")) == [0, 2, 5]
    assert matches(client, model, the & (model.title != "The lamp")) == [2]
    assert matches(client, model, the | (model.title == "For a desk")) == [0, 2, 3]
    assert matches(client, model, model.title.contains_all(["the", "a"])) == [2]


@each_index
def test_a_write_reaches_only_the_texts_with_the_stop_word(client, filled, index):
    model = filled(**index)

    client.batch.update_objects(model, {"seen": True}, where=model.title.has_words("a"))
    client.batch.delete_objects(model, model.title.has_words("the"))

    left = {each.n: each.seen for each in client.data_object.iterate(model)}
    assert left == {1: None, 3: True, 4: None, 5: None, 6: None}


@pytest.mark.stress
@each_index
def test_a_delete_with_many_matches_spares_longer_words(client, filled, index):
    model = filled(["the end", "then", "other"] * 150, **index)
    assert len(read(client, model, model.title.has_words("the"))) == 150

    client.batch.delete_objects(model, model.title.has_words("the"))

    assert sorted(each.title for each in client.data_object.iterate(model)) == ["other"] * 150 + ["then"] * 150


def test_the_stop_words_may_be_in_different_items_of_a_list(client, filled):
    model = filled([["for you", "a desk"], ["form", "a"], ["for a"]], "text[]")

    assert matches(client, model, model.title.has_words("for a")) == [0, 2]


def test_a_stop_word_behind_a_reference_is_found(client, filled):
    name = filled(["the end", "then", None, None]).__collection__
    client.schema.property.create(name, prop("link", name))
    model = typed(client.schema.get(name))
    for n in (0, 1):
        client.data_object.reference.add(UUID(int=n + 2), "link", UUID(int=n), name, name)

    assert matches(client, model, model.link.on(model).title.has_words("the")) == [2]


def test_the_class_says_what_a_stop_word_is(client, filled):
    model = filled(stopwords={"preset": "none", "additions": ["lamp"]})

    assert matches(client, model, model.title.has_words("lamp")) == [0, 2, 4]
    assert matches(client, model, model.title.has_words("the")) == [0, 2]


@pytest.mark.parametrize(("tokenization", "text"), [("whitespace", "&"), ("lowercase", "&"), ("field", "the")])
def test_the_tokenization_says_what_a_word_is(client, filled, tokenization, text):
    model = filled(["R & D", "the", "them"], tokenization=tokenization)

    assert matches(client, model, model.title.has_words(text)) == [0 if text == "&" else 1]


@pytest.mark.parametrize("text", ["&", "", " "])
def test_a_text_without_a_word_matches_nothing(client, filled, text):
    model = filled()

    assert matches(client, model, model.title.has_words(text)) == []
    assert matches(client, model, model.title.has_words(text) | (model.n == 1)) == [1]


@pytest.mark.since("1.33")
@each_index
def test_the_negation_of_a_stop_word_matches_the_other_objects(client, filled, index):
    model = filled(**index)

    assert matches(client, model, ~model.title.has_words("the")) == [1, 3, 4, 5, 6]


@pytest.mark.since("1.33")
@pytest.mark.parametrize("exact", [None, True, False])
def test_a_write_by_the_negation_of_a_text_without_a_word_is_refused(client, filled, exact):
    model = filled()
    negation = ~model.title.has_words("&")
    assert read(client, model, negation) == [*range(7)]

    for where in negation, negation & (model.title != "IT desk"), ~(model.title.has_words("") | (model.n == 0)):
        with pytest.raises(WriteRefusedError, match=r"has no word, so the negation .* on title"):
            client.batch.delete_objects(model, where, exact=exact)
        with pytest.raises(QueryValueError, match="has no word"):
            client.batch.update_objects(model, {"seen": True}, where=where, exact=exact)

    assert [each.seen for each in client.data_object.iterate(model)] == [None] * 7
