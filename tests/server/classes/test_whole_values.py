"""The `==`, `!=` and `contains_...` of a typed class compare whole texts in every call, and `has_words` words."""

from uuid import UUID

import pytest

from tests.support.definitions import prop
from tests.support.expiring_classes import typed
from weaviate.exceptions import QueryValueError

pytestmark = [
    pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms"),
    pytest.mark.filterwarnings("ignore:Weaviate can count a few old versions"),  # for `!=` on 1.30
]
STATUSES = ["Not Verified", "verified", "Verified by staff", "Pending", "Verified"]
VERIFIED = [4, 9, 14, 19]


@pytest.fixture
def filled(client, make_class):
    """Store a numbered object for each value of the property `value`, and return their typed class."""

    def fill(values, data_type="text", **settings):
        properties = [prop("n", "int"), prop("seen", "boolean"), prop("value", data_type, **settings)]
        name = make_class(*properties, vectorizer="none")
        rows = [{"id": UUID(int=n), "n": n, "value": each, "vector": [1, n / 50]} for n, each in enumerate(values)]
        client.batch.import_objects(rows, name)
        return typed({"class": name, "properties": properties, "vectorizer": "none"})

    return fill


def numbers(hits):
    return sorted(hit.n for hit in hits)


def matches(client, model, where):
    """Return the numbers of the matches, on which a list, a count, an iteration and both dry runs must agree."""
    found = numbers(client.query.get(model).with_where(where).do())
    assert client.query.get(model).with_where(where).count() == len(found)
    assert numbers(client.data_object.iterate(model, where=where)) == found
    assert client.batch.update_objects(model, {"seen": True}, where=where, dry_run=True).matches == len(found)
    preview = client.batch.delete_objects(model, where, "verbose", dry_run=True)
    assert sorted(UUID(each["id"]).int for each in preview["results"]["objects"] or ()) == found
    return found


def test_pages_searches_and_aggregates_have_only_the_equal_text(client, filled):
    model = filled(STATUSES * 4)
    query = client.query.get(model).with_where(model.value == "Verified")
    total = model.n.agg.sum

    assert query.copy().with_sort(model.n.asc()).first().n == 4
    assert numbers(query.copy().with_sort(model.n.asc()).with_limit(2).with_offset(2).do()) == [14, 19]
    assert numbers(query.copy().with_near_vector([1, 0]).with_limit(3).do()) == [4, 9, 14]
    assert numbers(query.copy().with_bm25("verified").with_limit(4).do()) == VERIFIED
    assert numbers(query.copy().with_hybrid("staff", vector=[1, 0]).with_limit(4).do()) == VERIFIED
    assert [numbers(each) for each in client.query.multi_get([query.copy()]).do()] == [VERIFIED]
    assert client.query.aggregate(model).with_where(model.value == "Verified").with_fields(total).do()[0][total] == 46


@pytest.mark.parametrize("tokenization", ["word", "lowercase", "whitespace", "trigram"])
def test_case_order_and_other_words_make_a_text_differ(client, filled, tokenization):
    model = filled(["Deep Sea", "deep sea", "Sea Deep", "Deep Sea salt", "Sea", None], tokenization=tokenization)

    assert matches(client, model, model.value == "Deep Sea") == [0]
    assert matches(client, model, model.value != "Deep Sea") == [1, 2, 3, 4, 5]
    assert matches(client, model, model.value.contains_any(["Sea", "deep sea"])) == [1, 4]


def test_whole_texts_combine_with_other_conditions(client, filled):
    model = filled(STATUSES * 2)
    is_verified = model.value == "Verified"

    assert matches(client, model, is_verified & (model.n > 4)) == [9]
    assert matches(client, model, is_verified | (model.n == 0)) == [0, 4, 9]
    assert matches(client, model, is_verified | (model.value == "Pending")) == [3, 4, 8, 9]


@pytest.mark.since("1.33")
def test_a_negation_keeps_the_texts_that_only_share_words(client, filled):
    model = filled(STATUSES)

    assert matches(client, model, ~(model.value == "Verified")) == [0, 1, 2, 3]
    assert matches(client, model, ~(model.value != "Verified")) == [4]
    assert matches(client, model, model.value.contains_none(["Verified", "Pending"])) == [0, 1, 2]


def test_a_stop_word_is_a_value_and_a_shared_word_is_no_equality(client, filled):
    model = filled(["A", "B", "report.pdf", "manual.pdf"])

    assert matches(client, model, model.value.contains_any(["A", "B"])) == [0, 1]
    assert matches(client, model, model.value != "report.pdf") == [0, 1, 3]


def test_a_stop_word_in_a_field_is_a_value_also_on_old_servers(client, filled):
    model = filled(["a", "b", "c"], tokenization="field")

    assert matches(client, model, model.value == "a") == [0]
    assert matches(client, model, model.value.contains_any(["a", "b"])) == [0, 1]


def test_the_items_of_a_list_are_whole_values(client, filled):
    model = filled([["work"], ["after-work"], ["work", "home office"], ["home", "office", "work"]], "text[]")

    assert matches(client, model, model.value.contains_any(["work"])) == [0, 2, 3]
    assert matches(client, model, model.value.contains_all(["work", "home office"])) == [2]


def test_a_text_behind_a_reference_is_a_whole_value(client, filled):
    name = filled(["a.pdf", "b.pdf", None, None]).__collection__
    client.schema.property.create(name, prop("file", name))
    model = typed(client.schema.get(name))
    for n in (0, 1):
        client.data_object.reference.add(UUID(int=n + 2), "file", UUID(int=n), name, name)

    assert matches(client, model, model.file.on(model).value == "a.pdf") == [2]
    assert matches(client, model, model.file.on(model).value != "a.pdf") == [3]


def test_one_of_several_targets_may_have_another_text_or_a_stop_word(client, filled):
    name = filled(["Pro", "Pro Plus", "IT", "it", None, None, None, None]).__collection__
    client.schema.property.create(name, prop("plans", name))
    model = typed(client.schema.get(name))
    for source, target in (4, 0), (4, 1), (5, 1), (5, 3), (6, 2), (7, 0):
        client.data_object.reference.add(UUID(int=source), "plans", UUID(int=target), name, name)
    plan = model.plans.on(model).value

    def found(where):
        return numbers(client.query.get(model).with_where(where).do())

    assert (found(plan == "Pro"), found(plan != "Pro")) == ([4, 7], [4, 5, 6])
    assert (found(plan == "IT"), found(plan != "IT")) == ([6], [4, 5, 7])


@pytest.mark.parametrize("copies", [1, 110], ids=["few", "many"])
def test_an_update_and_a_delete_reach_only_the_equal_text(client, filled, copies):
    model = filled(["a.pdf"] * copies + ["b.pdf", "notes.txt", "old notes.txt"])

    client.batch.update_objects(model, {"seen": True}, where=model.value == "notes.txt")
    client.batch.delete_objects(model, model.value == "a.pdf")

    left = {each.value: each.seen for each in client.data_object.iterate(model)}
    assert left == {"b.pdf": None, "notes.txt": True, "old notes.txt": None}


def test_has_words_and_a_dict_in_a_read_compare_words(client, filled):
    model = filled(STATUSES)
    by_words = {"path": ["value"], "operator": "Equal", "valueText": "Verified"}

    assert matches(client, model, model.value.has_words("verified")) == [0, 1, 2, 4]
    assert numbers(client.query.get(model).with_where(by_words).do()) == [0, 1, 2, 4]
    assert numbers(client.data_object.iterate(model, where=by_words)) == [0, 1, 2, 4]


@pytest.mark.same_on_all_versions
def test_a_typed_pattern_is_refused_in_a_write_that_it_would_widen(client, filled):
    model = filled(["old-17", "contracts/oldham/lease"])

    with pytest.raises(QueryValueError, match="contracts/oldham/lease"):
        client.batch.delete_objects(model, model.value.like("old*"))

    assert client.query.get(model).count() == 2


@pytest.fixture
def tickets(client, make_class):
    """Six active tickets, whose keywords and vectors disagree, and one that is not active and matches worst.

    With that one among the candidates, the keyword scores of the others are closer, so they get another order.
    """
    properties = [prop("n", "int"), prop("state", "text"), prop("body", "text")]
    name = make_class(*properties)
    rows = [{"n": n, "state": "Active", "body": "sea" + " pad" * n, "vector": [1, (5 - n) / 5]} for n in range(6)]
    rows.append({"n": 6, "state": "Not active", "body": "sea" + " pad" * 200, "vector": [1, 1]})
    client.batch.import_objects(rows, name)
    return typed({"class": name, "properties": properties})


def in_pages(query, size):
    return [hit.n for offset in range(0, 8, size) for hit in query.copy().with_limit(size).with_offset(offset).do()]


@pytest.mark.since("1.30")
@pytest.mark.parametrize("depth", [None, 7], ids=["no depth", "a depth"])
def test_a_further_candidate_changes_the_order_of_the_tickets(client, tickets, depth):
    query = client.query.get(tickets).with_hybrid("sea", alpha=0.3, vector=[1, 0], depth=depth)

    among_others = in_pages(query.copy().with_where(tickets.n >= 0), 8)[:6]

    assert among_others != in_pages(query.copy().with_where(tickets.n < 6), 8)


@pytest.mark.same_on_all_versions
@pytest.mark.parametrize("size", [1, 2, 4])
@pytest.mark.parametrize("depth", [None, 7], ids=["no depth", "a depth"])
def test_the_pages_of_a_hybrid_search_have_each_equal_text_once(client, tickets, depth, size):
    query = client.query.get(tickets).with_hybrid("sea", alpha=0.3, vector=[1, 0], depth=depth)

    assert sorted(in_pages(query.with_where(tickets.state == "Active"), size)) == [*range(6)]


@pytest.mark.same_on_all_versions
@pytest.mark.parametrize("size", [1, 2, 4])
def test_the_pages_of_a_hybrid_search_agree_if_the_typed_class_wrongly_declares_a_field(client, tickets, size):
    properties = [prop("n", "int"), prop("state", "text", tokenization="field"), prop("body", "text")]
    model = typed({"class": tickets.__name__, "properties": properties})
    query = client.query.get(model).with_where(model.state == "Active")
    query.copy().do()  # shows the client that the server splits the text

    pages = in_pages(query.with_hybrid("sea", alpha=0.3, vector=[1, 0]), size)

    assert sorted(pages) == [*range(6)]


@pytest.mark.same_on_all_versions
@pytest.mark.parametrize("depth", [3, 7], ids=["only equal texts", "another text"])
def test_the_total_and_the_metrics_of_a_hybrid_search_cover_its_pages(client, tickets, depth):
    where, total = tickets.state == "Active", tickets.n.agg.sum
    query = client.query.get(tickets).with_where(where).with_hybrid("sea", alpha=0.3, vector=[1, 0], depth=depth)
    aggregate = client.query.aggregate(tickets).with_where(where).with_fields(total)
    shown = in_pages(query, 2)

    pages = [query.copy().with_limit(2).with_offset(offset).page(total) for offset in (0, 2, 4)]

    assert len(shown) == min(depth, 6)
    assert [hit.n for page in pages for hit in page.hits] == shown
    assert {(page.total, page[total]) for page in pages} == {(len(shown), sum(shown))}
    assert aggregate.with_hybrid("sea", alpha=0.3, vector=[1, 0], depth=depth).do()[0][total] == sum(shown)


@pytest.mark.stress
@pytest.mark.same_on_all_versions
def test_more_candidates_than_one_request_lists_are_compared_in_every_call(client, make_class):
    properties = [prop("n", "int"), prop("state", "text"), prop("tags", "text[]"), prop("path", "text")]
    name = make_class(*properties, vectorIndexConfig={"skip": True})
    model = typed({"class": name, "properties": properties})
    states = ["active", "Not active", "Will", "", *["Active"] * 10_046]
    rows = ({"n": n, "state": each, "tags": ["sea", f"t{n}"], "path": f"p{n}.txt"} for n, each in enumerate(states))
    client.batch.import_objects(rows, name)
    is_active, total = model.state == "Active", model.n.agg.sum

    def query(where):
        return client.query.get(model).with_where(where)

    assert query(model.tags.contains_any(["sea"])).count() == 10_050
    assert (query(is_active).count(), query(model.state != "Active").count()) == (10_046, 4)
    assert numbers(query(is_active).with_sort(model.n.asc()).with_limit(2).with_offset(2).do()) == [6, 7]
    assert client.query.aggregate(model).with_where(is_active).with_fields(total).do()[0][total] == sum(
        range(4, 10_050)
    )
    assert (numbers(query(model.state == "Will").do()), numbers(query(model.state == "").do())) == ([2], [3])
    assert query(model.path >= "p9998.txt").count() == 2
    assert client.batch.delete_objects(model, is_active)["results"]["successful"] == 10_046
    assert client.batch.delete_objects(model, model.path.like("*.txt"))["results"]["successful"] == 4
