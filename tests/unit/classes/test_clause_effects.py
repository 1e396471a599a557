"""A clause has its effect, or the call says why not. `tests/server/clauses/` has drawn queries."""

from datetime import UTC, datetime

import httpx
import pytest

import weaviate
from tests.support.definitions import prop, uid
from tests.support.expiring_classes import typed
from tests.support.stand_ins import client_of
from tests.support.tools import generated_module
from weaviate.exceptions import QueryValueError

DISH = {
    "class": "Dish",
    "vectorizer": "none",
    "moduleConfig": {"generative-openai": {}},
    "properties": [prop("menuText", "text"), prop("price", "int"), prop("side", "Dish")],
}
Dish = typed(DISH)


@pytest.fixture
def client():
    with weaviate.Client(":memory:", generator=lambda prompt: prompt) as client:
        client.schema.create_class(DISH)
        client.data_object.create(Dish(menu_text="Bread", price=90), vector=[1, 0])
        client.data_object.create(Dish(menu_text="Bread", price=10), vector=[1, 0.2])
        client.data_object.create(Dish(menu_text="Sea salt", price=1), vector=[0, 1])
        yield client


@pytest.fixture
def query(client):
    return client.query.get(Dish)


def test_first_of_a_sorted_vector_search_is_not_the_nearest(query):
    query.with_near_vector([1, 0], distance=0.2).with_sort(Dish.price.asc())

    assert query.first().price == query.do()[0].price == 10


def test_first_of_two_target_vectors_is_the_best_in_both(client):
    vectors = {name: {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"} for name in ("cover", "plot")}
    definition = {"class": "Novel", "vectorConfig": vectors, "properties": [prop("title", "text")]}
    client.schema.create_class(definition)
    for title, cover, plot in [("cover", [1, 0], [0, 1]), ("plot", [0, 1], [1, 0]), ("both", [1, 0.1], [1, 0.1])]:
        client.data_object.create({"title": title}, "Novel", vector={"cover": cover, "plot": plot})
    targets = {"targetVectors": ["cover", "plot"], "combinationMethod": "average"}

    best = client.query.get(typed(definition)).with_near_vector({"vector": [1, 0], "targets": targets}).first()

    assert best.title == "both"


@pytest.mark.parametrize(
    ("where", "subject"),
    [
        (Dish.menu_text.has_words("salt"), "the words of menuText"),
        ((Dish.price > 0) & ~Dish.menu_text.has_words("salt"), "the words of menuText"),
        (Dish.uuid == uid(1), "id"),
        (Dish.menu_text.length > 5, r"len\(menuText\)"),
        (Dish.side.on(Dish).price > 5, "side.Dish.price"),
        (Dish.additional.creation_time > datetime(2024, 1, 1, tzinfo=UTC), "_creationTimeUnix"),
        ({"path": "_id", "operator": "Equal", "valueText": uid(1)}, "_id"),
    ],
)
def test_a_boost_refuses_a_filter_that_needs_an_index(query, where, subject):
    with pytest.raises(QueryValueError, match=rf"conditions\[1\].filter can't match by {subject}:"):
        query.with_boost({"conditions": [{"filter": Dish.price > 5}, {"filter": where}]})


def test_a_boost_by_a_whole_value_works(query):
    boost = {"conditions": [{"filter": Dish.menu_text == "Sea salt"}], "weight": 0.9}

    assert query.with_near_vector([1, 0]).with_boost(boost).first().menu_text == "Sea salt"


def test_a_second_search_is_refused(client, query):
    for each in (query, client.query.get("Dish", ["price"]), client.query.aggregate(Dish).with_meta_count()):
        each.with_hybrid("salt", vector=[0, 1]).with_near_vector([1, 0], distance=0.5)

        with pytest.raises(QueryValueError, match="Dish has hybrid and nearVector"):
            each.do()


def test_a_keyword_search_beside_a_vector_search_is_told_to_be_hybrid(client):
    with pytest.raises(QueryValueError, match=r"Dish has bm25 and nearVector.* use with_hybrid"):
        client.query.get("Dish", ["price"]).with_bm25("salt").with_near_vector([1, 0]).do()


def test_groups_are_refused_until_the_query_has_a_search(query):
    query.with_group_by([Dish.menu_text], 5, 1)

    with pytest.raises(QueryValueError, match="groupBy, which works only with a search"):
        query.do()
    assert [dish.menu_text for dish in query.with_near_vector([1, 0]).do()] == ["Bread", "Sea salt"]


def test_autocut_without_a_search_is_refused_in_multi_get(client, query):
    both = client.query.multi_get([query, query.copy().with_autocut(1).with_alias("cut")])

    with pytest.raises(QueryValueError, match="autocut, which works only with a search"):
        both.do()


def test_autocut_that_is_off_needs_no_search(query):
    assert len(query.with_autocut(0).do()) == 3


def groups_of(*counts):
    return httpx.Response(200, json={"data": {"Aggregate": {"Dish": [{"meta": {"count": n}} for n in counts]}}})


def counts_within_five(*answers):
    """Return the counts of a grouped aggregate with the object limit 5, whose server gives these answers."""
    client, _ = client_of(*answers, definition=httpx.Response(200, json=DISH))
    query = client.query.aggregate(Dish).with_meta_count().with_group_by_filter([Dish.price])
    return [row.count for row in query.with_near_vector([1, 0]).with_object_limit(5).do()]


def test_in_one_shard_only_a_count_above_the_object_limit_is_taken_again():
    nearest = httpx.Response(200, json={"data": {"Get": {"Dish": [{"_additional": {"id": uid(n)}} for n in range(5)]}}})

    assert counts_within_five(groups_of(5, 5), nearest) == [5, 5]
    assert counts_within_five(groups_of(6, 2), nearest, groups_of(4, 1)) == [4, 1]


def test_a_grouped_task_takes_python_names(query):
    dishes = query.with_generate(grouped_task="Why?", grouped_properties=["menu_text"]).do()

    assert "Sea salt" in dishes[0].additional.generate.grouped


@pytest.mark.parametrize("names", [["menu_text"], "menu_text"], ids=repr)
def test_the_groups_of_an_aggregate_take_python_names(client, names):
    rows = client.query.aggregate(Dish).with_group_by_filter(names).do()

    assert {row[Dish.menu_text]: row.count for row in rows} == {"Bread": 2, "Sea salt": 1}


def test_the_name_on_the_server_wins_over_a_python_name(client, tmp_path):
    renames = ["--name=Dish.price=cost", "--name=Dish.menuText=price"]
    models = generated_module(tmp_path / "renamed_dishes.py", DISH, *renames)

    rows = client.query.aggregate(models.Dish).with_group_by_filter(["price"]).do()

    assert {row[models.Dish.cost] for row in rows} == {1, 10, 90}


def test_a_text_is_one_name_in_grouped_properties(query):
    def text(properties):
        return query.copy().with_generate(grouped_task="Sum up", grouped_properties=properties).build()

    assert text("menu_text") == text(["menuText"])
    assert text("") == text([])


def test_no_additional_values_keep_the_default_selection(client, query):
    assert query.with_additional([]).build() == client.query.get(Dish).build()
    assert query.with_additional("id").build() == "{Get{Dish{_additional{id}}}}"


def test_a_query_keeps_a_vector_of_ints_that_the_program_changes(query):
    vector = [0, 1]
    query.with_near_vector(vector)
    vector.reverse()

    assert query.first().price == 1
