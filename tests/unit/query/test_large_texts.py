"""A typed condition on a split text is right in a class that one query can't list, and reads no more than it must."""

import json

import pytest

import weaviate
from tests.search.lowered_thresholds import FOR_TEXTS
from tests.search.program_parts import lowered
from tests.support.definitions import prop, stored, uid
from tests.support.expiring_classes import typed
from tests.support.stand_ins import DisguisedLocalMode
from weaviate import boost
from weaviate.classes import any_of
from weaviate.local.server_settings import Settings

pytestmark = [
    pytest.mark.stress,
    pytest.mark.each_commit,
    pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning"),
]

PROPERTIES = [prop("n", "int"), prop("plan", "text"), prop("tags", "text[]")]
ACCOUNT = {"class": "Account", "vectorizer": "none", "properties": PROPERTIES}
Account = typed(ACCOUNT)
MOST = 20
STEP = 10**6


@pytest.fixture(autouse=True)
def low_thresholds():
    with lowered(FOR_TEXTS):
        yield


class Accounts(DisguisedLocalMode):
    """A server that lists at most `MOST` objects, with a numbered account for each value of one property."""

    def __init__(self, values, name="plan"):
        super().__init__(settings=Settings(maximum_results=MOST, default_limit=10, default_query_limit=10))
        self.direct = weaviate.Client(":memory:", transport=self.local)
        self.direct.schema.create_class(ACCOUNT)
        for n, value in enumerate(values):
            self.direct.data_object.create({"n": n, name: value}, "Account", uid(n * STEP), vector=[1, n / 100])
        self.own = self.client(query_api="graphql")

    def query(self, where):
        return self.own.query.get(Account).with_where(where)

    def total(self, where):
        total = Account.n.agg.sum
        return self.own.query.aggregate(Account).with_where(where).with_fields(total).do()[0][total]

    def sent(self, part):
        """Return the queries so far that have this part."""
        queries = [json.loads(each.content)["query"] for each in self.requests if each.target == "/v1/graphql"]
        return [query for query in queries if part in query]


def test_longer_texts_are_excluded_by_their_words():
    accounts = Accounts(["Pro", "Pro Plus"] * MOST)

    assert accounts.total(Account.plan == "Pro") == sum(range(0, 2 * MOST, 2))
    assert accounts.total(Account.plan != "Pro") == sum(range(1, 2 * MOST, 2))
    assert accounts.sent("Get") == []


def test_the_words_of_frequent_texts_exclude_the_rare_ones_too():
    accounts = Accounts(["Pro"] * MOST + [f"Pro Plus {number}" for number in range(MOST)])

    assert accounts.query(Account.plan == "Pro").count() == MOST
    assert accounts.sent("Get") == []


def test_a_text_of_the_words_of_two_wanted_ones_is_excluded():
    accounts = Accounts(["Pro", "Free", "Pro Free"] * MOST)

    assert accounts.query(Account.plan.contains_any(["Pro", "Free"])).count() == 2 * MOST
    assert accounts.sent("Get") == []


@pytest.mark.parametrize("value", ["IT", "to be", "", "?"])
def test_a_text_without_a_searchable_word_is_found_without_reading_the_class(value):
    accounts = Accounts(["US", "IT desk"] * MOST + [value])

    assert accounts.total(Account.plan == value) == 2 * MOST
    assert accounts.query(Account.plan != value).count() == 2 * MOST
    assert accounts.sent("Get") == []


def test_an_object_without_a_text_is_not_taken_for_an_empty_one():
    accounts = Accounts([None] * MOST + [""])

    assert accounts.total(Account.plan == "") == MOST


def test_a_count_beside_another_spelling_comes_from_aggregates():
    accounts = Accounts(["open", "Open", "closed"] * MOST)

    assert accounts.query(Account.plan == "open").count() == MOST
    assert accounts.query((Account.plan != "open") & (Account.n != 2)).count() == 2 * MOST - 1
    assert accounts.sent("Get") == []


@pytest.mark.parametrize(("frequent", "rare"), [("open", "Open"), ("Open", "open")])
def test_a_sum_beside_another_spelling_names_the_fewer_objects(frequent, rare):
    plans = [frequent] * 2 * MOST + [rare]
    accounts = Accounts(plans)

    assert accounts.total(Account.plan == "open") == sum(n for n, plan in enumerate(plans) if plan == "open")
    (query,) = accounts.sent("sum")
    assert uid(2 * MOST * STEP) in query
    assert uid(STEP) not in query


def test_a_sum_names_the_fewer_objects_also_if_they_all_come_first():
    accounts = Accounts(["open"] * 2 * MOST + ["Open"] * 3 * MOST)

    assert accounts.total(Account.plan == "open") == sum(range(2 * MOST))
    (query,) = accounts.sent("sum")
    assert uid(STEP) in query
    assert uid(2 * MOST * STEP) not in query


def test_the_candidates_are_counted_once_before_they_are_read():
    accounts = Accounts(["open", "Open"] * MOST)

    accounts.total(Account.plan == "open")

    assert len(accounts.sent("{meta{count}}")) == 1


def test_both_spellings_may_have_more_objects_than_one_query_lists():
    accounts = Accounts(["open", "Open"] * (MOST + 1))

    assert accounts.total(Account.plan == "open") == sum(range(0, 2 * MOST + 2, 2))


@pytest.mark.parametrize("where", [Account.plan == "open", Account.plan != "Open"], ids=str)
def test_a_page_and_a_search_read_only_their_first_candidates(where):
    accounts = Accounts(["Open", "open"] * MOST)

    assert [each.n for each in accounts.query(where).with_offset(2).with_limit(3).do()] == [5, 7, 9]
    assert [each.n for each in accounts.query(where).with_near_vector([1, 0]).with_limit(3).do()] == [1, 3, 5]
    assert accounts.sent("Aggregate") == []


def test_a_page_beyond_the_candidates_that_one_query_lists_follows_the_earlier_pages():
    accounts = Accounts(["Open", "Open", "open"] * MOST)
    query = accounts.query(Account.plan == "open").with_limit(5)

    pages = [each.n for offset in range(0, MOST, 5) for each in query.with_offset(offset).do()]

    assert pages == [*range(2, 3 * MOST, 3)]


def test_a_range_tells_days_with_the_same_words_apart():
    accounts = Accounts(["2025-01-11"] * 2 * MOST + ["2025-11-01", "2025-12-24"] * 2)
    is_late = Account.plan >= "2025-11-01"

    assert [each.n - 2 * MOST for each in accounts.query(is_late).with_limit(3).do()] == [0, 1, 2]
    assert accounts.query(is_late).count() == 4


def test_a_range_of_unique_texts_is_counted_without_a_list_of_uuids():
    accounts = Accounts([f"2025-01-01 {number:02}" for number in range(2 * MOST)])

    assert accounts.query(Account.plan >= "2025-01-01 15").count() == 2 * MOST - 15
    assert accounts.sent("ContainsAny") == []


def test_a_list_with_many_different_items_is_counted_without_reading_it():
    accounts = Accounts([["staff", f"user{number}"] for number in range(2 * MOST)], "tags")

    assert accounts.query(Account.tags.contains_any(["staff"])).count() == 2 * MOST
    assert accounts.sent("Get") == []


def test_a_repeated_item_does_not_make_up_for_another_spelling():
    lists = [["staff", f"user{number}"] for number in range(2 * MOST)]
    accounts = Accounts([*lists, ["staff", "staff"], ["Staff"]], "tags")

    assert accounts.query(Account.tags.contains_any(["staff"])).count() == 2 * MOST + 1


@pytest.mark.parametrize(("value", "other"), [("docs/guide.pdf", "docs/old/guide.pdf"), ("IS", "is"), ("", "?")])
def test_a_delete_reaches_matches_that_follow_more_candidates_than_one_query_lists(value, other):
    accounts = Accounts([other] * (MOST + 1) + [value] * (MOST + 1))

    preview = accounts.own.batch.delete_objects(Account, Account.plan == value, dry_run=True)
    result = accounts.own.batch.delete_objects(Account, Account.plan == value)

    assert preview["results"]["matches"] == result["results"]["successful"] == MOST + 1
    assert [each["plan"] for each in stored(accounts.direct, "Account").values()] == [other] * (MOST + 1)


def test_a_delete_whose_sample_has_another_text_sends_no_aggregate():
    accounts = Accounts(["docs/guide.pdf"] + [f"docs/v{number}/guide.pdf" for number in range(MOST)])

    result = accounts.own.batch.delete_objects(Account, Account.plan == "docs/guide.pdf")

    assert result["results"]["successful"] == 1
    assert accounts.sent("topOccurrences") == []


def test_any_of_joins_the_equalities_on_one_text():
    plans = [f"plan{number}" for number in range(50)]
    accounts = Accounts(["plan1", "plan49", "plan50"])
    is_first, has_word = Account.n == 0, Account.plan.has_words("plan50")

    assert accounts.query(any_of(Account.plan == plan for plan in plans)).count() == 2
    assert len(accounts.sent("Aggregate")) == 2
    joined = any_of([Account.plan == "a", is_first, has_word, Account.plan == "b"])
    assert joined.content == (Account.plan.contains_any(["a", "b"]) | is_first | has_word).content


def test_a_boost_takes_the_equalities_that_any_of_has_joined():
    client = weaviate.Client(":memory:")
    client.schema.create_class(ACCOUNT)
    for n, plan in enumerate(["Free", "Pro", "Trial", "Team"]):
        client.data_object.create({"n": n, "plan": plan}, "Account", vector=[1, n / 100])
    is_paid = any_of([Account.plan == "Pro", Account.plan == "Team"]) & (Account.n >= 0)

    found = client.query.get(Account).with_near_vector([1, 0]).with_boost(boost.filter(is_paid), weight=0.9).do()

    assert [each.plan for each in found] == ["Pro", "Team", "Free", "Trial"]
